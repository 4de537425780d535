//! Tells whether Cloudflare would accept the service token or the API token in a Kubernetes Secret.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;
use sandbox::cloudflare::Cloudflare;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

/// `current`, `previous` during the overlap of a rotation, or `refused`. The Secret's keys can have any names.
pub fn state(api: &Cloudflare, secret: &Value) -> &'static str {
    if !secret["data"]["CF_API_TOKEN"].is_null() {
        let has_expired = |token: &Value| {
            token["expires_on"]
                .as_str()
                .and_then(|it| it.parse::<Timestamp>().ok())
                .is_some_and(|end| end <= api.now())
        };
        return if api_token(api, secret).is_some_and(|it| it["status"] == "active" && !has_expired(&it)) {
            "current"
        } else {
            "refused"
        };
    }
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

/// The API token that a Secret holds, provided that any S3 keys in it are those of that token.
pub fn api_token(api: &Cloudflare, secret: &Value) -> Option<Value> {
    let entry = |key: &str| STANDARD.decode(secret["data"][key].as_str()?).ok();
    let hash = hex::encode(Sha256::digest(entry("CF_API_TOKEN")?));
    let token = api.objects_of("api-token").into_iter().find(|it| it.json["s3_secret"] == hash)?;
    let keys = [entry("AWS_ACCESS_KEY_ID"), entry("AWS_SECRET_ACCESS_KEY")];
    (keys == [None, None] || keys == [Some(token.id.into_bytes()), Some(hash.into_bytes())])
        .then_some(token.json)
}
