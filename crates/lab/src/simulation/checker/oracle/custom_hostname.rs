//! The model of CustomHostname.

use serde_json::json;

use super::Subject;
use super::model::{Model, same};

pub(super) const CUSTOM_HOSTNAME: Model = Model {
    kind: "CustomHostname",
    product: "custom-hostname",
    path: "/custom_hostnames",
    key_field: "hostname",
    keys: &["shop.customer.net", "*.agency.net"],
    is_in_zone: true,
    conflict: "HostnameConflict",
    drift: &["ssl.method=http", "ssl.settings.http2=off", "status=blocked", "ssl.status=pending_issuance"],
    draw: |draw| {
        let with_settings = json!({ "method": "txt", "settings": { "http2": "on" } });
        json!({ "ssl": draw.one_of(&json!([null, { "method": "http" }, with_settings])) })
    },
    matches: |subject, live| {
        same("status", &live["status"], &json!("active"))?;
        same("ssl.status", &live["ssl"]["status"], &json!("active"))?;
        for pointer in ["/ssl/method", "/ssl/settings/http2"] {
            if let Some(wanted) = subject.object["spec"].pointer(pointer) {
                same(pointer, live.pointer(pointer).unwrap_or_default(), wanted)?;
            }
        }
        Ok(())
    },
    explains,
    ..Model::PLAIN
};

fn explains(subject: &Subject<'_>, reason: &str) -> bool {
    let own = CUSTOM_HOSTNAME.own(subject).map(|live| &live.json);
    match reason {
        "ValidationFailed" => own.is_some_and(|live| live["status"] == "blocked"),
        "PendingValidation" => own.is_some_and(|live| live["ssl"]["status"] != "active"),
        // Cloudflare answers for a deleted zone as it does for one that the token may not see.
        "TerminalError" => !subject.live.iter().any(|live| live.id == subject.scope(true)),
        _ => false,
    }
}
