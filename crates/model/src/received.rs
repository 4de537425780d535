//! Rewrites Cloudflare's responses as they arrive, so that no other code sees a secret that Cloudflare returns, or an ID
//! that is not text.

use cf_api::sanitize::{plain_words, without_keys_of};
use kinds::Kind;
use kinds::secret_input::digest;
use kinds::table::IdFormat;
use serde_json::Value;

/// Returns the body to use in place of a successful response from this route, if its kind needs that.
#[must_use]
pub fn rewritten(route: &str, body: &[u8]) -> Option<Vec<u8>> {
    let mut kinds =
        kinds::KINDS.iter().filter(|it| it.identity.format == IdFormat::Number || it.returns_secret());
    let kind = kinds.find(|kind| has_route(kind, route))?;
    let mut response: Value = serde_json::from_slice(body).ok()?;
    match response.get_mut("result")? {
        Value::Array(objects) => objects.iter_mut().for_each(|object| rewrite(kind, object)),
        object => rewrite(kind, object),
    }
    serde_json::to_vec(&response).ok()
}

fn has_route(kind: &Kind, route: &str) -> bool {
    let routes = &kind.routes;
    [routes.collection, routes.item].contains(&route)
        || routes.zone.is_some_and(|zone| [zone.collection, zone.item].contains(&route))
}

fn rewrite(kind: &Kind, object: &mut Value) {
    if let Some(id) = object.pointer_mut(kind.identity.wire).filter(|id| id.is_number()) {
        *id = id.to_string().into();
    }
    for wire in kind.inputs.iter().filter(|input| input.returned).filter_map(|input| input.wire) {
        let Some(Value::String(secret)) = object.pointer_mut(wire).map(Value::take) else { continue };
        // The description of a failed delivery can quote the destination, also a former one.
        if let Some(Value::String(error)) = object.get_mut("error_message") {
            *error = plain_words(&without_keys_of(&secret, error));
        }
        kinds::json::put(object, wire, digest(&secret).into());
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_job_arrives_with_a_text_id_and_without_its_keys() {
        let destination = "https://logs.example.com/in?header_Authorization=Basic%20aHVudGVyMg&tags=a";
        let job = json!({"id": 7, "destination_conf": destination, "error_message": "401 for Basic aHVudGVyMg, or Old/key1"});
        let response = json!({"success": true, "result": [job]}).to_string();
        let rewritten = rewritten("/zones/{parent}/logpush/jobs", response.as_bytes()).unwrap();
        let expected = json!({"id": "7", "destination_conf": digest(destination), "error_message": "401 for Basic (hidden), or (hidden)"});
        assert_eq!(serde_json::from_slice::<Value>(&rewritten).unwrap()["result"], json!([expected]));
    }
}
