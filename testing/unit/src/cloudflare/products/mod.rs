//! Tests of the registered products and of the generic object view, with the helpers that they share.

mod access;
mod contents;
mod lists;
mod managed_transforms;
mod objects;
mod recorded;
mod rule_validation;
mod rulesets;
mod saas;
mod settings;
mod storage;
pub(super) mod tour;
mod traffic;
mod worker_domains;
mod worker_features;
mod workers;

use sandbox::cloudflare::examples;
use sandbox::cloudflare::products::collections;
use serde_json::json;

use super::*;

const MODULE: &str = "application/javascript+module";
const HELLO: &str = "export default { fetch() { return new Response('hello') } }";

fn account(path: &str) -> String {
    format!("/accounts/{ACCOUNT}/{path}")
}

impl Got {
    fn refusal(&self) -> (u16, u64) {
        (self.status, self.code())
    }

    /// The result of a request that must succeed.
    #[track_caller]
    fn ok(&self) -> Value {
        assert!((200..=202).contains(&self.status), "{}", self.text);
        self.result().clone()
    }
}

impl Scene {
    fn path(&self, template: &str) -> String {
        template.replace("{account_id}", ACCOUNT).replace("{zone_id}", &self.zone)
    }

    fn put(&self, product: &str, json: Value) -> String {
        self.cloudflare.put_object(product, ACCOUNT, &json).unwrap()
    }

    /// The generic view of the object with this key.
    fn view(&self, product: &str, key: &str) -> Value {
        self.cloudflare.objects_of(product).into_iter().find(|object| object.key == key).unwrap().json
    }

    /// Leaves the token with this one permission.
    fn grant(&self, permission: &str) {
        self.cloudflare
            .set_token(SECRET, Token::all(ACCOUNT).with_permissions([permission.parse().unwrap()]));
    }

    async fn delete(&self, path: &str) -> Got {
        self.ask("DELETE", path, Value::Null).await
    }

    async fn ask_with(&self, method: &str, path: &str, header: (&'static str, &str), body: &str) -> Got {
        let mut request = self.request(method, path, Bytes::from(body.to_owned()));
        request.headers_mut().insert(header.0, header.1.parse().unwrap());
        self.send(request).await.unwrap()
    }

    /// Sends a form. Each module is a name, a content type and a text.
    async fn form(&self, method: &str, path: &str, metadata: Value, modules: &[(&str, &str, &str)]) -> Got {
        let (metadata, mut body) = (metadata.to_string(), String::new());
        for (name, kind, text) in [("metadata", "application/json", metadata.as_str())].iter().chain(modules)
        {
            body += &format!(
                "--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\nContent-Type: {kind}\r\n\r\n{text}\r\n"
            );
        }
        body += "--b--\r\n";
        self.ask_with(method, path, ("content-type", "multipart/form-data; boundary=b"), &body).await
    }

    /// Uploads a Worker with one module and this further metadata.
    async fn upload(&self, name: &str, mut metadata: Value) -> Got {
        metadata["main_module"] = json!("main.js");
        self.form(
            "PUT",
            &account(&format!("workers/scripts/{name}")),
            metadata,
            &[("main.js", MODULE, HELLO)],
        )
        .await
    }
}
