//! Tells whether Cloudflare Access would accept the service token in a Kubernetes Secret.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sandbox::cloudflare::Cloudflare;
use serde_json::Value;

/// `current`, `previous` during the overlap of a rotation, or `refused`. The Secret's keys can have any names.
pub(crate) fn state(api: &Cloudflare, secret: &Value) -> &'static str {
    let holds = |value: &Value| {
        let encoded = value.as_str().map(|text| STANDARD.encode(text));
        secret["data"].as_object().into_iter().flatten().any(|(_, held)| held.as_str() == encoded.as_deref())
    };
    let mut tokens = api.objects_of("access-service-token").into_iter().map(|token| token.json);
    let token = tokens.find(|token| holds(&token["client_id"])).unwrap_or_default();
    match token["accepted_versions"].as_array().map_or(0, Vec::len) {
        1.. if holds(&token["client_secret"]) => "current",
        2 if holds(&token["previous_client_secret"]) => "previous",
        _ => "refused",
    }
}
