//! Hooks for BulkRedirectList. Items are compared as a set, with every option spelled out.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::derived::derived_hooks;
use super::domain_name::url_host;
use super::hooks;
use super::ip_list::other_type;
use super::nested::{ensure_only, exported_fields};
use crate::export::{Export, Exported};
use crate::generated::bulk_redirect_list::KIND;
use crate::json::{items, present, text};
use crate::table::{FieldUpdate, Hooks, Parents, SpecError, invalid};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, export }
    checks { incompatible: |wire| other_type(wire, REDIRECT), uncreatable, blocks }
    tenancy { hosts }
};

/// Cloudflare's `kind` of the list, which is also the member that holds an item's value.
const REDIRECT: &str = "redirect";

/// The options of a redirect: the name in the spec, Cloudflare's name, and the default.
fn options() -> [(&'static str, &'static str, Value); 5] {
    [
        ("statusCode", "status_code", json!(301)),
        ("includeSubdomains", "include_subdomains", json!(false)),
        ("subpathMatching", "subpath_matching", json!(false)),
        ("preservePathSuffix", "preserve_path_suffix", json!(false)),
        ("preserveQueryString", "preserve_query_string", json!(false)),
    ]
}

fn option<'s>(spec: &'s Value, entry: &'s Value, name: &str) -> Option<&'s Value> {
    present(entry, name).or_else(|| present(&spec["defaults"], name))
}

fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    let names = options().map(|(name, ..)| name).into_iter();
    ensure_only(spec, "", &KIND.fields.iter().map(|field| field.name).chain(["accountRef", "defaults"]))?;
    ensure_only(&spec["defaults"], "defaults.", &names)?;
    let names = ["sourceURL", "targetURL", "comment"].into_iter().chain(names);
    let (mut positions, mut sent) = (BTreeMap::new(), Vec::new());
    for (position, entry) in items(spec, "items").iter().enumerate() {
        ensure_only(entry, &format!("items[{position}]."), &names)?;
        let wrong = |field, problem: &str| invalid(&format!("items[{position}].{field}"), problem);
        let source = normalize(text(entry, "sourceURL")).ok_or_else(|| {
            wrong("sourceURL", "must be like example.com/old or https://example.com/old, with no port, query, fragment or wildcard host")
        })?;
        if let Some(first) = positions.insert(decoded(&source), position) {
            return Err(wrong(
                "sourceURL",
                &format!("is the same as items[{first}].sourceURL; remove one of the two"),
            ));
        }
        let target = text(entry, "targetURL");
        if !target.split('/').next().is_some_and(|start| start.contains(':')) {
            return Err(wrong("targetURL", "must be a whole URL, such as https://example.com/new"));
        }
        sent.push(item(&source, target, entry, |name, _| option(spec, entry, name)));
    }
    Ok(list(spec, REDIRECT, sent))
}

/// The escapes of `?`, `#` and `%`. Cloudflare stores them decoded, and then refuses that form in a write.
const UNSTORABLE: [&str; 3] = ["%3F", "%23", "%25"];

/// Refuses the first of these source URLs that Cloudflare cannot store.
fn unstorable<'u>(mut sources: impl Iterator<Item = &'u str>) -> Option<SpecError> {
    let source =
        sources.find(|it| UNSTORABLE.iter().any(|escape| it.to_ascii_uppercase().contains(escape)))?;
    let problem = format!(
        "Cloudflare cannot store %3F, %23 or %25 in the sourceURL {source:?}; use a RedirectRule for it"
    );
    Some(invalid("items", problem))
}

fn uncreatable(body: &Value) -> Option<SpecError> {
    unstorable(items(body, "items").iter().map(|it| text(&it[REDIRECT], "source_url")))
}

fn blocks(update: &FieldUpdate<'_>) -> Option<String> {
    let sources = items(&update.resource.spec, "items").iter().map(|it| text(it, "sourceURL"));
    unstorable(sources).filter(|_| update.field == "items").map(|error| error.to_string())
}

/// Decodes the escapes of a source URL, as Cloudflare does. That of `%` stays, so that decoding twice changes nothing.
fn decoded(url: &str) -> String {
    let parts = url.split("%25").map(|part| percent_encoding::percent_decode_str(part).decode_utf8().ok());
    parts.collect::<Option<Vec<_>>>().map_or_else(|| url.to_owned(), |parts| parts.join("%25"))
}

fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    let mut all = Vec::from_iter(items(wire, "items").iter().map(|entry| {
        let (redirect, source) = (&entry[REDIRECT], text(&entry[REDIRECT], "source_url"));
        let source = decoded(&normalize(source).unwrap_or_else(|| source.to_owned()));
        item(&source, text(redirect, "target_url"), entry, |_, name| present(redirect, name))
    }));
    all.sort_by_cached_key(|entry| text(&entry[REDIRECT], "source_url").to_owned());
    list(wire, text(wire, "kind"), all)
}

fn list(of: &Value, kind: &str, items: Vec<Value>) -> Value {
    let mut list = json!({ "name": text(of, "name"), "kind": kind, "description": text(of, "description") });
    list["items"] = items.into();
    list
}

/// Sends the defaults too, because Cloudflare's manual and its API schema disagree on that of `preserve_path_suffix`.
fn item<'v>(
    source: &str,
    target: &str,
    entry: &Value,
    given: impl Fn(&str, &str) -> Option<&'v Value>,
) -> Value {
    let mut item = json!({ REDIRECT: { "source_url": source, "target_url": target } });
    for (name, wire, default) in options() {
        item[REDIRECT][wire] = given(name, wire).cloned().unwrap_or(default);
    }
    if !text(entry, "comment").is_empty() {
        item["comment"] = entry["comment"].clone();
    }
    item
}

/// Splits a source URL into its scheme, its host, and its path without the first slash.
fn split(url: &str) -> [&str; 3] {
    let is_start = |scheme: &&str| url.get(..scheme.len()).is_some_and(|it| it.eq_ignore_ascii_case(scheme));
    let scheme = ["https://", "http://"].into_iter().find(is_start).unwrap_or_default();
    let rest = &url[scheme.len()..];
    let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
    [scheme, host, path]
}

fn plain_host(written: &str) -> Option<String> {
    url_host(written).filter(|host| !host.contains('*') && !host.split('.').any(str::is_empty))
}

/// Returns a source URL with the host that is checked against the grants. Cloudflare stores an empty path as `/`.
fn normalize(url: &str) -> Option<String> {
    let [scheme, host, path] = split(url);
    plain_host(host).filter(|_| !path.contains(['?', '#'])).map(|host| format!("{scheme}{host}/{path}"))
}

/// A list in Cloudflare may cover any host if its items are unread or not understood. An invalid spec is never sent.
fn hosts(object: &Value) -> Vec<String> {
    let is_live = object["kind"] == REDIRECT && object.get("accountRef").is_none();
    let written = BTreeSet::from_iter(items(object, "items").iter().map(|entry| {
        let (url, subdomains) = match is_live {
            true => (text(&entry[REDIRECT], "source_url"), entry[REDIRECT].get("include_subdomains")),
            false => (text(entry, "sourceURL"), option(object, entry, "includeSubdomains")),
        };
        (split(url)[1], subdomains == Some(&Value::Bool(true)))
    }));
    let mut is_unknown = written.is_empty() && object["num_items"] != 0;
    let mut hosts = Vec::new();
    for (host, subdomains) in written {
        let host = plain_host(host);
        is_unknown |= host.is_none();
        hosts.extend(host.iter().filter(|_| subdomains).map(|host| format!("*.{host}")));
        hosts.extend(host);
    }
    hosts.extend((is_live && is_unknown).then(|| "*".to_owned()));
    hosts
}

/// Moves the options that most items share to `defaults`, so that a long list fits in a resource.
fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut spec = exported_fields(wire, export)?;
    let Value::Array(live) = spec["items"].take() else { return Ok(None) };
    let mut entries = Vec::from_iter(live.iter().map(|it| {
        let urls = [
            ("sourceURL", "/redirect/source_url"),
            ("targetURL", "/redirect/target_url"),
            ("comment", "/comment"),
        ];
        Value::from_iter(urls.into_iter().filter_map(|(name, at)| Some((name, it.pointer(at)?.clone()))))
    }));
    for (name, member, default) in options() {
        let values = || live.iter().map(|it| &it[REDIRECT][member]);
        let distinct = BTreeMap::from_iter(values().map(|value| (value.to_string(), value)));
        let is_common = |value: &&Value| values().filter(|it| it == value).count() > (live.len() / 2).max(1);
        let common = distinct.into_values().find(is_common).unwrap_or(&default);
        if *common != default {
            spec["defaults"][name] = common.clone();
        }
        for (entry, value) in entries.iter_mut().zip(values()).filter(|(_, value)| *value != common) {
            entry[name] = value.clone();
        }
    }
    spec["items"] = entries.into();
    Ok(Some(spec.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_is_sent_with_the_host_that_was_checked_or_not_at_all() {
        for (source, sent) in [
            ("HTTPS://A.Example.", Some("https://a.example/")),
            ("a\u{3002}example/Go/https://b.example", Some("a.example/Go/https://b.example")),
            ("a.example@b.example/", None),
            ("b.example#.a.example/", None),
            ("b.example\\.a.example/", None),
            ("b.example\u{ff0f}.a.example/", None),
            ("%62.example/", None),
            ("a.example:443/", None),
            ("//b.example/", None),
            ("https:/b.example/", None),
            ("*.example/", None),
            ("a.example/?page=1", None),
        ] {
            let items = json!([{ "sourceURL": source, "targetURL": "https://c.example" }]);
            let spec = json!({ "defaults": { "includeSubdomains": true }, "items": items });
            let body = body(&spec, &Parents::new()).unwrap_or_default();
            assert_eq!(body["items"][0][REDIRECT]["source_url"].as_str(), sent, "{source}");
            if sent.is_some() {
                assert_eq!([hosts(&spec), hosts(&body)], [["*.a.example", "a.example"]; 2]);
            }
        }
    }
}
