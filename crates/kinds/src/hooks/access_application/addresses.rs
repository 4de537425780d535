//! The addresses of an application. Cloudflare has three fields for them, which change each other.

use serde_json::{Value, json};

use crate::hooks::{domain_name, nested};
use crate::json::{items, text};

/// The members that make up a private destination, besides its type.
const PRIVATE: [&str; 5] = ["cidr", "hostname", "l4_protocol", "port_range", "vnet_id"];

/// Splits an address into its host and path.
#[must_use]
pub fn split(uri: &str) -> (&str, &str) {
    uri.split_at(uri.find('/').unwrap_or(uri.len()))
}

/// Returns true if an address of an application covers the URL with this host and path.
///
/// `/admin` covers itself and everything below it. `/admin/*` covers `/admin/` and everything below, but not `/admin`.
#[must_use]
pub fn covers(address: &str, host: &str, path: &str) -> bool {
    let address = address.to_ascii_lowercase();
    let (own_host, own_path) = split(&address);
    let path = if path.is_empty() { "/".to_owned() } else { path.to_ascii_lowercase() };
    let parents = path.match_indices('/').flat_map(|(slash, _)| [&path[..slash], &path[..=slash]]);
    domain_name::matches_pattern(own_host, host, '.')
        && parents.chain([&*path]).any(|parent| domain_name::matches_pattern(own_path, parent, '/'))
}

/// Normalizes the host of an address. The case of its path matters.
pub(super) fn normalized(uri: &str) -> String {
    let (host, path) = split(uri);
    domain_name::canonical(host) + if path == "/" { "" } else { path }
}

pub(super) fn of_uri(uri: &str) -> Value {
    json!({ "type": "public", "uri": normalized(uri) })
}

pub(super) fn is_public(destination: &Value) -> bool {
    matches!(text(destination, "type"), "" | "public")
}

pub(super) fn is_private(destination: &Value) -> bool {
    destination["type"] == "private"
}

/// Returns the public destinations. Their overrides make paths public, so they are kept, and count as drift.
pub(super) fn public(wire: &Value) -> Vec<Value> {
    let mut all = Vec::new();
    for given in items(wire, "destinations").iter().filter(|it| is_public(it)) {
        let mut destination = of_uri(text(given, "uri"));
        if !items(given, "overrides").is_empty() {
            destination["overrides"] = given["overrides"].clone();
        }
        all.push(destination);
    }
    if items(wire, "destinations").is_empty() {
        let older = items(wire, "self_hosted_domains").iter().chain([&wire["domain"]]);
        all.extend(older.filter_map(Value::as_str).map(of_uri));
    }
    all.retain(|it| it["uri"] != "");
    nested::sort(&mut all);
    all
}

/// Returns the private destinations, with the members that a spec can set.
pub(super) fn private(wire: &Value) -> Vec<Value> {
    let known = |it: &Value| {
        let set = PRIVATE.into_iter().chain(["type"]).filter(|name| !text(it, name).is_empty());
        set.map(|name| (name, it[name].clone())).collect()
    };
    let mut all = Vec::from_iter(items(wire, "destinations").iter().filter(|it| is_private(it)).map(known));
    nested::sort(&mut all);
    all
}

/// Returns the public addresses of a spec or an object.
pub(super) fn uris(object: &Value) -> Vec<String> {
    let listed = public(object);
    let all = listed.iter().map(|it| text(it, "uri")).chain([text(object, "domain")]);
    all.filter(|it| !it.is_empty()).map(normalized).collect()
}

/// An address that cannot be parsed could be any host. A private network or a Worker is in no zone.
pub(super) fn hosts(object: &Value) -> Vec<String> {
    let others = items(object, "destinations").iter().filter(|it| !is_public(it));
    let others = others.map(|_| "a destination that is not public".to_owned());
    public_hosts(object).chain(others).collect()
}

pub(super) fn public_hosts(object: &Value) -> impl Iterator<Item = String> {
    uris(object).into_iter().map(|uri| domain_name::url_host(split(&uri).0).unwrap_or_else(|| "*".to_owned()))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_final_wildcard_does_not_cover_its_own_parent() {
        let paths = ["", "/admin", "/admin/", "/Admin/users", "/administrator"];
        for (address, expected) in [
            ("app.example.com", [true, true, true, true, true]),
            ("*.example.com/*", [true, true, true, true, true]),
            ("app.example.com/admin", [false, true, true, true, false]),
            ("app.example.com/admin/*", [false, false, true, true, false]),
            ("example.com", [false; 5]),
        ] {
            assert_eq!(
                paths.map(|path| super::covers(address, "app.example.com", path)),
                expected,
                "{address}"
            );
        }
    }
}
