//! Reads which requests an HTTPRoute asks for, whether or not kflare can serve them.

use kinds::Resource;
use kinds::json::{as_text, items};
use model::path::PathKind;
use serde_json::Value;

use super::grant;
use super::rules::redirects_to_https;
use crate::source::{DeclaredPath, DeclaredPaths, Port};
use crate::types::SERVICE;

pub(super) fn read(route: &Resource) -> DeclaredPaths<'_> {
    let service = |backend: &Value| {
        let port = Port::Number(backend["port"].as_u64().unwrap_or_default());
        Some((grant::target(route, backend, SERVICE.kind)?, port))
    };
    let mut all = Vec::new();
    for rule in items(&route.spec, "rules").iter().filter(|rule| !redirects_to_https(items(rule, "filters")))
    {
        let backends = items(rule, "backendRefs").iter().filter(|backend| backend["weight"] != 0);
        let services = Vec::from_iter(backends.filter_map(service));
        let paths = items(rule, "matches").iter().map(|entry| &entry["path"]);
        let without_match = items(rule, "matches").is_empty().then_some(&Value::Null);
        for path in paths.chain(without_match) {
            let kind = match as_text(&path["type"]) {
                "Exact" => PathKind::Exact,
                "PathPrefix" | "" => PathKind::Prefix,
                _ => PathKind::Expression,
            };
            all.push(DeclaredPath::new(path["value"].as_str().unwrap_or("/"), kind, services.clone()));
        }
    }
    let hosts = items(&route.spec, "hostnames").iter().filter_map(Value::as_str);
    hosts.filter(|host| !host.is_empty()).map(|host| (host, all.clone())).collect()
}
