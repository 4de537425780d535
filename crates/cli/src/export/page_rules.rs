//! Reads the Page Rules of the exported zones, and proposes the rules that replace them.
//!
//! Only the first matching Page Rule applies, while newer rules add up. Each proposed rule therefore excludes the URLs
//! of the active Page Rules before it. A Page Rule is converted as a whole or not at all.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use futures::{StreamExt, stream};
use kinds::json::{as_text, items, put, text};
use kinds::names::API_VERSION;
use kinds::table::Paging;
use model::{ReadFault, unexpected_response};
use operator::reader::Reader;
use serde_json::{Value, json};

use super::object::{Inventory, Object, ZONE};
use super::read::CONCURRENT_READS;
use super::url_pattern::Pattern;
use super::verify::Verifier;
use super::yaml;
use crate::cloudflare::described;

/// Cloudflare's error code for an account-owned token, which no permission helps.
const ACCOUNT_TOKEN: i64 = 1011;

/// Cloudflare's limit on a rule's expression.
const EXPRESSION_BYTES_MAX: usize = 4096;

/// A zone's newer rules take precedence over its Page Rules. The first redirect wins, so a proposed one gets this
/// priority, which is above any exported one. The last setting wins, so the other kinds get its negative.
const PRIORITY: i64 = 1_000_000;

const REDIRECT: &str = "RedirectRule";
const CACHE: &str = "CacheRule";
const CONFIGURATION: &str = "ConfigurationRule";

/// The settings whose value carries over, with the kind and the field that take it.
const SETTINGS: [(&str, &str, &str); 14] = [
    ("automatic_https_rewrites", CONFIGURATION, "/automaticHTTPSRewrites"),
    ("browser_check", CONFIGURATION, "/bic"),
    ("cache_by_device_type", CACHE, "/cacheKey/cacheByDeviceType"),
    ("cache_deception_armor", CACHE, "/cacheKey/cacheDeceptionArmor"),
    ("email_obfuscation", CONFIGURATION, "/emailObfuscation"),
    ("explicit_cache_control", CACHE, "/originCacheControl"),
    ("opportunistic_encryption", CONFIGURATION, "/opportunisticEncryption"),
    ("origin_error_page_pass_thru", CACHE, "/originErrorPagePassthru"),
    ("polish", CONFIGURATION, "/polish"),
    ("respect_strong_etag", CACHE, "/respectStrongEtags"),
    ("rocket_loader", CONFIGURATION, "/rocketLoader"),
    ("security_level", CONFIGURATION, "/securityLevel"),
    ("sort_query_string_for_cache", CACHE, "/cacheKey/ignoreQueryStringsOrder"),
    ("ssl", CONFIGURATION, "/ssl"),
];

/// Reads the Page Rules. No manifest of the export depends on them, so a failure is only reported.
pub(super) async fn read(reader: &Reader, inventory: &mut Inventory) {
    let zones = inventory.objects.iter().enumerate();
    let zones = zones.filter(|(_, it)| it.kind().name == ZONE && it.is_exportable());
    let read = async |(at, zone): (usize, &Object)| {
        let rules = match zone.list.get("/zones/{id}/pagerules", zone.id()) {
            Some(request) => reader.list(&request, Paging::Single).await,
            None => Err(unexpected_response()),
        };
        (at, rules.map(|rules| Vec::from_iter(rules.iter())))
    };
    let found: Vec<_> = stream::iter(zones).map(read).buffered(CONCURRENT_READS).collect().await;
    for (at, rules) in found {
        let why = match rules {
            Ok(rules) => {
                inventory.page_rules.found.push((at, rules));
                continue;
            }
            Err(ReadFault::Api(error)) if error.has_code(ACCOUNT_TOKEN) => {
                "an account-owned token cannot read them; use a user's token with \"Page Rules: Read\""
                    .to_owned()
            }
            Err(ReadFault::Api(error)) if error.may_lack_permission() => {
                format!("the token needs \"Page Rules: Read\" on the zone ({})", error.text())
            }
            Err(fault) => described(&fault),
        };
        let zone = inventory.title(&inventory.objects[at]);
        inventory.page_rules.unread.entry(why).or_default().push(zone);
    }
}

/// Converts the Page Rules of the zones that have a manifest.
pub(super) fn convert(inventory: &mut Inventory, verifier: &Verifier, namespace: Option<&str>) {
    for (at, mut rules) in std::mem::take(&mut inventory.page_rules.found) {
        let zone = &inventory.objects[at];
        if !zone.is_exportable() {
            continue;
        }
        rules.sort_by_key(|rule| Reverse(rule["priority"].as_i64()));
        let (domain, mut earlier) = (inventory.title(zone), Vec::new());
        for rule in &rules {
            let url = as_text(&rule["targets"][0]["constraint"]["value"]);
            let document = |(kind, mut spec): (&str, Value)| {
                spec["zoneRef"] = json!({ "name": zone.name });
                spec["description"] = json!(format!("Page Rule {url}"));
                let mut metadata = json!({ "name": format!("{}-page-rule-{}", zone.name, text(rule, "id")) });
                if let Some(namespace) = namespace {
                    metadata["namespace"] = json!(namespace);
                }
                let manifest =
                    json!({ "apiVersion": API_VERSION, "kind": kind, "metadata": metadata, "spec": spec });
                verifier.admitted(&manifest)?;
                yaml::document(&manifest)
            };
            let converted = specs_of(rule, &mut earlier)
                .and_then(|specs| within_plan(specs, &zone.wire))
                .and_then(|specs| specs.into_iter().map(document).collect::<Result<String, _>>());
            match converted {
                Ok(text) => inventory.page_rules.converted.entry(zone.name.clone()).or_default().push(text),
                Err(why) => inventory.page_rules.skipped.push((format!("{url} in {domain}"), why)),
            }
        }
    }
}

/// Leaves out Origin Cache Control below Enterprise. A Page Rule can set it on every plan, but a cache rule cannot.
fn within_plan(
    mut specs: BTreeMap<&'static str, Value>,
    zone: &Value,
) -> Result<BTreeMap<&'static str, Value>, String> {
    let cache = specs.get_mut(CACHE).and_then(Value::as_object_mut);
    let Some(cache) = cache.filter(|_| zone["plan"]["legacy_id"] != "enterprise") else { return Ok(specs) };
    if cache.remove("originCacheControl") == Some(json!(false)) {
        return Err("below Enterprise, a CacheRule cannot turn Origin Cache Control off".to_owned());
    }
    if cache.keys().all(|field| matches!(field.as_str(), "expression" | "priority")) {
        specs.remove(CACHE);
    }
    if specs.is_empty() {
        return Err(
            "below Enterprise, Origin Cache Control is always on, and it has no other setting".to_owned()
        );
    }
    Ok(specs)
}

/// Returns the spec of each kind that a Page Rule needs, and adds the rule to the `earlier` ones.
///
/// # Errors
/// Returns the reason why it cannot be converted.
pub fn specs_of<'r>(
    rule: &'r Value,
    earlier: &mut Vec<(&'r str, Option<Pattern>)>,
) -> Result<BTreeMap<&'static str, Value>, String> {
    if rule["status"] != "active" {
        return Err("it is disabled".to_owned());
    }
    let url = as_text(&rule["targets"][0]["constraint"]["value"]);
    let is_plain = matches!(items(rule, "targets"), [it] if it["constraint"]["operator"] == "matches");
    let pattern = Pattern::parse(url).filter(|_| is_plain);
    let specs = specs(rule, pattern.as_ref(), earlier);
    earlier.push((url, pattern));
    specs
}

fn specs(
    rule: &Value,
    pattern: Option<&Pattern>,
    earlier: &[(&str, Option<Pattern>)],
) -> Result<BTreeMap<&'static str, Value>, String> {
    let pattern = pattern.ok_or("it is not known which URLs it matches")?;
    let mut specs = BTreeMap::new();
    for action in items(rule, "actions") {
        let (kind, field, value) = setting(action, pattern)?;
        put(specs.entry(kind).or_insert_with(|| json!({})), field, value);
    }
    let mut expression = pattern.expression();
    for (url, other) in earlier {
        let other =
            other.as_ref().ok_or_else(|| format!("it is not known which of its URLs {url} takes first"))?;
        if other.may_overlap(pattern) {
            expression += &format!(" and not ({})", other.expression());
        }
    }
    let only_http = items(rule, "actions").iter().any(|it| it["id"] == "always_use_https");
    for (kind, spec) in &mut specs {
        let expression =
            expression.clone() + if only_http && *kind == REDIRECT { " and not ssl" } else { "" };
        if expression.len() > EXPRESSION_BYTES_MAX {
            return Err(format!(
                "excluding the Page Rules before it takes an expression of more than {EXPRESSION_BYTES_MAX} characters"
            ));
        }
        spec["expression"] = json!(expression);
        spec["priority"] = json!(if *kind == REDIRECT { PRIORITY } else { -PRIORITY });
    }
    if specs.is_empty() { Err("it has no setting".to_owned()) } else { Ok(specs) }
}

/// Returns the kind, the field and the value that replace one setting.
fn setting(action: &Value, pattern: &Pattern) -> Result<(&'static str, &'static str, Value), String> {
    let (id, value) = (text(action, "id"), &action["value"]);
    let ttl = json!({ "mode": "override_origin", "default": value });
    Ok(match (id, as_text(value)) {
        ("forwarding_url", _) => {
            let target = pattern.target(text(value, "url"))?;
            (REDIRECT, "/fromValue", json!({ "targetURL": target, "statusCode": value["status_code"] }))
        }
        ("always_use_https", _) => {
            let target = json!({ "expression": r#"concat("https://", http.host, http.request.uri.path)"# });
            (
                REDIRECT,
                "/fromValue",
                json!({ "targetURL": target, "statusCode": 301, "preserveQueryString": true }),
            )
        }
        // `cache: true` caches every type of file, so no other setting may bring it along.
        ("cache_level", "cache_everything") => (CACHE, "/cache", json!(true)),
        ("cache_level", "bypass") => (CACHE, "/cache", json!(false)),
        ("cache_level", level) => return Err(format!("a CacheRule cannot set the cache level {level}")),
        ("browser_cache_ttl", _) if *value == 0 => {
            (CACHE, "/browserTTL", json!({ "mode": "respect_origin" }))
        }
        ("browser_cache_ttl", _) => (CACHE, "/browserTTL", ttl),
        ("edge_cache_ttl", _) => (CACHE, "/edgeTTL", ttl),
        ("disable_zaraz", _) => (CONFIGURATION, "/disableZaraz", json!(true)),
        ("host_header_override" | "resolve_override", _) => {
            return Err(format!("its setting {id} needs an OriginRule"));
        }
        (_, word) => {
            let known = SETTINGS.into_iter().find(|it| it.0 == id);
            let (_, kind, field) =
                known.ok_or_else(|| format!("kflare knows no exact equivalent of its setting {id}"))?;
            let is_switch =
                matches!(word, "on" | "off") && !matches!(id, "polish" | "security_level" | "ssl");
            (kind, field, if is_switch { json!(word == "on") } else { value.clone() })
        }
    })
}
