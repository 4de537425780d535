//! Hooks for TunnelConfiguration: builds a tunnel's rules from the spec and normalizes them for comparison. Also
//! rejects configurations that cloudflared would not load, because they would block updates for every host of the
//! tunnel.

mod overrides;
mod warnings;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use self::overrides::{compared, is_known, is_set, preserve};
use super::domain_name;
use super::json_field::count;
use crate::Resource;
use crate::cloudflared::{Configuration, ValidationError};
use crate::export::{Export, Exported};
use crate::hooks::access_application::awaited_login;
use crate::hooks::hooks;
use crate::json::{items, present, text};
use crate::listing::abridged;
use crate::table::{Hooks, Parents, SpecError, invalid};

/// The hooks for TunnelConfiguration. A tunnel has exactly one configuration, so duplicates are impossible.
pub static HOOKS: Hooks = hooks! {
    Hooks::NONE;
    conversion { body, canonical, key, loose_key: key, export, compared, preserve }
    checks { refused }
    adoption { described }
    deletion { unmanaged }
    exposure {
        // Any other difference can send a request to another rule than the one that checks its token.
        widens: |_, _, wanted, _| wanted.to_string().contains("\"access\""),
        serves: |configuration, _| {
            let hosts = items(&configuration.spec, "ingress").iter().filter_map(|rule| rule["hostname"].as_str());
            hosts.map(str::to_ascii_lowercase).collect()
        },
        waits: |wanted, live, other| {
            let hosts = |it| items(it, "ingress").iter().map(|rule| text(rule, "hostname"));
            let mut added = hosts(&wanted["config"]).filter(|new| hosts(&live["config"]).all(|old| old != *new));
            added.find_map(|host| awaited_login(host, "", other))
        },
    }
    messages { remark: |spec, _, _| warnings::of(spec) }
};

/// The spec field that references the Tunnel.
const TUNNEL: &str = "tunnelRef";

/// The rule fields that select requests.
const MATCHES: [&str; 2] = ["hostname", "path"];
/// String-valued origin settings. cloudflared has its own defaults for those that are unset.
const TEXTS: [&str; 5] = ["originServerName", "httpHostHeader", "caPool", "proxyType", "proxyAddress"];
const NUMBERS: [&str; 5] =
    ["connectTimeout", "tlsTimeout", "tcpKeepAlive", "keepAliveTimeout", "keepAliveConnections"];
/// Boolean origin settings, which default to false.
const FLAGS: [&str; 6] = [
    "noHappyEyeballs",
    "noTLSVerify",
    "http2Origin",
    "disableChunkedEncoding",
    "matchSNItoHost",
    "bastionMode",
];
/// Origin settings for which 0 or an empty list is the default.
const OTHERS: [&str; 2] = ["proxyPort", "ipRules"];

fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    let rules = spec.get("ingress").and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default();
    if let Some(index) = rules.iter().position(lacks_domain) {
        let problem = "has no domain, so the rule would match every host; add the domain, or write * to match every host";
        return Err(invalid(&format!("ingress[{index}].hostname"), problem));
    }
    let last = json!({ "service": text(spec, "defaultService") });
    let mut rules: Vec<Value> = rules.iter().map(as_written).collect();
    if let Some(index) = rules.iter().rev().skip(1).rposition(is_catch_all) {
        let problem =
            "matches every request, so the rules after it are never used; move it to the end, or add a path";
        return Err(invalid(&format!("ingress[{}].hostname", rules.len() - 2 - index), problem));
    }
    // cloudflared rejects a configuration with a rule after the catch-all rule.
    rules.extend((!rules.last().is_some_and(is_catch_all)).then_some(last));
    Ok(json!({ "config": { "ingress": rules } }))
}

/// Whether the hostname is what a template leaves of `*.DOMAIN` when the domain is empty.
fn lacks_domain(rule: &Value) -> bool {
    rule["hostname"]
        .as_str()
        .is_some_and(|host| !["", "*"].contains(&host) && matches!(&*domain_name::canonical(host), "" | "*"))
}

fn is_catch_all(rule: &Value) -> bool {
    rule["hostname"] == "*" && rule.get("path").is_none()
}

/// Copies a rule without its null and empty fields. cloudflared compares hostnames as text, and requests have them in
/// lower case, in punycode and without a trailing dot.
fn as_written(rule: &Value) -> Value {
    let says_something = |value: &Value| match value {
        Value::Null => false,
        Value::String(text) => !text.is_empty(),
        Value::Object(members) => !members.is_empty(),
        _ => true,
    };
    let members = rule.as_object().into_iter().flatten().filter(|(_, value)| says_something(value));
    let written = |(name, value): (&String, &Value)| match (name.as_str(), value) {
        ("hostname", Value::String(host)) => (name.clone(), json!(domain_name::canonical(host))),
        _ => (name.clone(), value.clone()),
    };
    Value::Object(members.map(written).collect())
}

// Keeps only the fields that a spec can set. Cloudflare and the dashboard add empty fields and settings that are false.
// `overrides` adds those that have an effect.
fn canonical(wire: &Value, parents: &Parents<'_>) -> Value {
    let rules = wire.pointer("/config/ingress").and_then(Value::as_array);
    let rules: Vec<Value> = rules.into_iter().flatten().map(rule).collect();
    json!({ "tunnel_id": tunnel(wire, parents), "config": { "ingress": rules } })
}

fn tunnel<'v>(wire: &'v Value, parents: &Parents<'v>) -> &'v str {
    match (text(wire, "tunnel_id"), parents.get(TUNNEL)) {
        ("", Some(tunnel)) => tunnel.status_str("/tunnelID").unwrap_or_default(),
        (named, _) => named,
    }
}

fn rule(wire: &Value) -> Value {
    let mut rule = Map::new();
    copy_texts(&mut rule, wire, &MATCHES);
    rule.insert("service".to_owned(), json!(text(wire, "service")));
    let origin = wire.get("originRequest").map(origin).filter(|origin| !origin.is_empty());
    rule.extend(origin.map(|origin| ("originRequest".to_owned(), Value::Object(origin))));
    Value::Object(rule)
}

fn origin(wire: &Value) -> Map<String, Value> {
    let mut origin = Map::new();
    copy_texts(&mut origin, wire, &TEXTS);
    for name in NUMBERS {
        // An unparsable value is kept unchanged, so that it never equals a number.
        let value = present(wire, name).map(|value| count(value).map_or_else(|| value.clone(), Value::from));
        origin.extend(value.map(|value| (name.to_owned(), value)));
    }
    copy_flags(&mut origin, wire, &FLAGS);
    origin.extend(
        OTHERS
            .into_iter()
            .filter(|name| is_set(&wire[name]))
            .map(|name| (name.to_owned(), wire[name].clone())),
    );
    if let Some(access) = present(wire, "access") {
        let mut said = Map::new();
        copy_flags(&mut said, access, &["required"]);
        copy_texts(&mut said, access, &["teamName"]);
        let tags = access.get("audTag").and_then(Value::as_array).filter(|tags| !tags.is_empty());
        said.extend(tags.map(|tags| ("audTag".to_owned(), json!(tags))));
        origin.extend((!said.is_empty()).then(|| ("access".to_owned(), Value::Object(said))));
    }
    origin
}

fn copy_texts(into: &mut Map<String, Value>, from: &Value, names: &[&str]) {
    let said = names.iter().map(|name| (*name, text(from, name))).filter(|(_, text)| !text.is_empty());
    into.extend(said.map(|(name, text)| (name.to_owned(), json!(text))));
}

fn copy_flags(into: &mut Map<String, Value>, from: &Value, names: &[&str]) {
    let on = names.iter().filter(|name| from.get(**name).and_then(Value::as_bool) == Some(true));
    into.extend(on.map(|name| ((*name).to_owned(), json!(true))));
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let rules = items(&wire["config"], "ingress");
    let mut settings = rules.iter().filter_map(|rule| rule["originRequest"].as_object()).flatten();
    if let Some((name, _)) = settings.find(|(name, value)| !is_known(name) && is_set(value)) {
        return Err(format!(
            "a rule has the origin setting {name:?}, which a TunnelConfiguration cannot hold"
        ));
    }
    let mut rules = overrides::exported(wire);
    let mut last = rules.pop_if(|last| last.as_object().is_some_and(|members| members.len() == 1));
    if rules.is_empty() {
        let default = &export.schema["properties"]["defaultService"]["default"];
        let Some(only) = last.take().filter(|it| it["service"] != *default) else { return Ok(None) };
        rules.push(json!({ "hostname": "*", "service": only["service"] }));
    }
    let mut spec = json!({ "ingress": rules });
    if let Some(last) = last {
        spec["defaultService"] = last["service"].clone();
    }
    Ok(Some(spec.into()))
}

/// Maximum number of rules listed in a message. The rest become "and N more".
const RULES_SHOWN: usize = 5;

/// Summarizes all rules except the final catch-all.
fn described(wire: &Value) -> Option<String> {
    let rules = wire.pointer("/config/ingress").and_then(Value::as_array)?;
    let (_, rules) = rules.split_last()?;
    let shown = |rule: &Value| {
        let (host, path, service) = (text(rule, "hostname"), text(rule, "path"), text(rule, "service"));
        format!("{host}{path} -> {service}")
    };
    (!rules.is_empty()).then(|| abridged(rules.iter().map(shown), RULES_SHOWN, ", "))
}

/// Returns the hostnames that the tunnel serves although the spec does not name them.
fn unmanaged(resource: &Resource, wire: &Value) -> Vec<(&'static str, String)> {
    let hosts = |of: &Value| -> BTreeSet<String> {
        items(of, "ingress").iter().map(|rule| domain_name::canonical(text(rule, "hostname"))).collect()
    };
    let others = &hosts(&wire["config"]) - &hosts(&resource.spec);
    others
        .into_iter()
        .filter(|host| !["", "*"].contains(&host.as_str()))
        .map(|host| ("tunnel rule", host))
        .collect()
}

fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    BTreeMap::from([("tunnel", text(canonical, "tunnel_id").to_owned())])
}

/// Validates the rules as cloudflared does. One invalid rule makes connectors keep their previous configuration.
fn refused(canonical: &Value, _parents: &Parents<'_>) -> Option<SpecError> {
    let config = canonical.get("config")?;
    let rules = config.get("ingress").and_then(Value::as_array).map_or(0, Vec::len);
    Configuration::read(config).err().map(|refusal| named(&refusal, rules))
}

/// Maps a cloudflared validation error to the spec field that caused it.
fn named(ValidationError { place, cause }: &ValidationError, rules: usize) -> SpecError {
    let field = match place.rule {
        Some(index) if index + 1 == rules => "defaultService".to_owned(),
        Some(index) if place.field.is_empty() => format!("ingress[{index}]"),
        Some(index) => format!("ingress[{index}].{}", place.field),
        None => "ingress".to_owned(),
    };
    invalid(
        &field,
        format!("{cause}; cloudflared would reject the whole configuration, so it is not written"),
    )
}

#[cfg(test)]
mod tests {
    use super::warnings::local_or_empty as remark;
    use super::*;

    fn of(spec: Value) -> Value {
        (HOOKS.conversion.canonical)(
            &(HOOKS.conversion.body)(&spec, &Parents::new()).unwrap(),
            &Parents::new(),
        )
    }

    fn refusal(ingress: Value, default: &str) -> Option<String> {
        let form = of(json!({ "ingress": ingress, "defaultService": default }));
        (HOOKS.checks.refused)(&form, &Parents::new()).map(|invalid| invalid.to_string())
    }

    #[test]
    fn what_cloudflare_adds_and_how_it_writes_numbers_makes_no_difference() {
        let wanted = of(json!({
            "ingress": [{
                "hostname": "a.example.com", "service": "http://a.apps:80",
                "originRequest": { "connectTimeout": 30, "noTLSVerify": true, "http2Origin": false },
            }],
            "defaultService": "http_status:404",
        }));
        let shown = json!({
            "tunnel_id": "", "version": 4, "source": "cloudflare",
            "config": {
                "ingress": [
                    {
                        "id": "1", "hostname": "a.example.com", "path": "", "service": "http://a.apps:80",
                        "originRequest": { "connectTimeout": 30.0, "noTLSVerify": true, "access": { "audTag": [] } },
                    },
                    { "service": "http_status:404", "originRequest": {} },
                ],
                "warp-routing": { "enabled": false },
            },
        });
        assert_eq!((HOOKS.conversion.canonical)(&shown, &Parents::new()), wanted);
        assert_eq!((HOOKS.conversion.canonical)(&wanted, &Parents::new()), wanted, "idempotent");
    }

    #[test]
    fn every_setting_of_a_spec_counts() {
        let rule = |origin: Value| {
            let ingress = json!([{ "path": "^/x", "service": "https://a:1", "originRequest": origin }]);
            of(json!({ "ingress": ingress, "defaultService": "http_status:404" }))
        };
        let plain = rule(json!({}));
        let texts = TEXTS.map(|name| json!({ name: "x" }));
        let numbers = NUMBERS.map(|name| json!({ name: 7 }));
        let flags = FLAGS.map(|name| json!({ name: true }));
        let access = [
            json!({ "access": { "required": true } }),
            json!({ "access": { "teamName": "x" } }),
            json!({ "access": { "audTag": ["x"] } }),
        ];
        for origin in [texts.to_vec(), numbers.to_vec(), flags.to_vec(), access.to_vec()].concat() {
            assert_ne!(rule(origin.clone()), plain, "{origin}");
        }
    }

    #[test]
    fn an_empty_setting_counts_and_is_exported_only_where_it_overrides_the_tunnel() {
        let access = |required| json!({ "required": required, "teamName": if required { "a" } else { "" }, "audTag": [] });
        let texts = TEXTS.map(|name| (name, json!("x"), json!("")));
        let numbers = NUMBERS.map(|name| (name, json!(7), json!(0)));
        let flags = FLAGS.map(|name| (name, json!(true), json!(false)));
        for (name, on, off) in
            [&texts[..], &numbers, &flags, &[("access", access(true), access(false))]].concat()
        {
            let config = |wide: &Value, own: &Value| {
                let rule = json!({ "hostname": "a", "service": "https://a", "originRequest": { name: own } });
                json!({ "config": { "originRequest": { name: wide }, "ingress": [rule] } })
            };
            let unset = Value::Null;
            let differs = |wide, live, spec| {
                compared(&config(wide, live), &config(&unset, spec)).is_some_and(|[a, b]| a != b)
            };
            let is_kept = ["bastionMode", "proxyAddress"].contains(&name);
            assert_eq!(differs(&on, &off, &unset), !is_kept, "{name}");
            assert!(differs(&unset, &off, &on) && differs(&unset, &on, &off), "an edit of {name} is drift");
            assert!(differs(&on, &unset, &off), "{name}");
            assert!(!differs(&on, &off, &off) && !differs(&off, &off, &unset), "{name}");
            assert_eq!(differs(&on, &unset, &on), name == "access", "{name}");
            assert_eq!(overrides::exported(&config(&on, &off))[0]["originRequest"][name], off);
        }
    }

    #[test]
    fn a_proxy_setting_that_the_spec_omits_stays_with_its_rule_or_shows_as_lost() {
        let config = |rule| json!({ "config": { "ingress": [rule] } });
        let live = config(json!({ "service": "tcp://a:1", "originRequest": { "proxyPort": 9 } }));
        let mut same = config(json!({ "service": "tcp://a:1" }));
        assert!(compared(&live, &same).is_some_and(|[live, wanted]| live == wanted));
        preserve(&mut same, &live);
        assert_eq!(same, live);
        let other = config(json!({ "service": "tcp://b:1" }));
        assert_eq!(compared(&live, &other), Some([live, other]));
    }

    #[test]
    fn a_rule_for_everything_stands_last_and_once() {
        assert_eq!(
            refusal(json!([{ "hostname": "a.example.com", "service": "http://a:80" }]), "http_status:404"),
            None
        );
        let (all, one) = (
            json!({ "hostname": "*", "service": "http://a:80" }),
            json!({ "hostname": "b.example.com", "service": "http://b:80" }),
        );
        let said = refusal(json!([{ "service": "http://a:80" }, one]), "http_status:404");
        assert!(said.as_deref().is_some_and(|said| said.starts_with("spec.ingress[0]: ")), "{said:?}");
        let first = body(&json!({ "ingress": [all, one, one] }), &Parents::new()).unwrap_err();
        assert_eq!(first.field, "ingress[0].hostname");
        let last = of(json!({ "ingress": [one, all], "defaultService": "http_status:404" }));
        assert_eq!(last["config"]["ingress"], json!([one, all]));
    }

    #[test]
    fn an_origin_beside_the_connector_is_remarked_on_and_not_refused() {
        let spec = |service: &str, last: &str| {
            let ingress = json!([
                { "hostname": "web.example.com", "service": "http://web.apps.svc:80" },
                { "hostname": "deploy.example.com", "service": service },
            ]);
            json!({ "ingress": ingress, "defaultService": last })
        };
        let last = "http_status:404";
        for service in [
            "http://localhost:9000",
            "https://LOCALHOST",
            "tcp://127.0.0.1:22",
            "http://[::1]:80",
            "http://0.0.0.0:80",
            "unix:/run/web.sock",
        ] {
            let said = remark(&spec(service, last)).unwrap();
            assert!(said.starts_with(&format!("spec.ingress[1].service {service} is ")), "{said}");
            assert_eq!((HOOKS.checks.refused)(&of(spec(service, last)), &Parents::new()), None, "{service}");
        }
        for service in ["http://localhost.example.com:80", "http://10.0.0.1:80", "hello_world", last] {
            assert_eq!(remark(&spec(service, last)), None, "{service}");
        }
        let said = remark(&spec(last, "http://localhost")).unwrap();
        assert!(said.starts_with("spec.defaultService http://localhost is "), "{said}");
    }

    #[test]
    fn a_refusal_names_the_field_and_the_fix() {
        for (ingress, default, field) in [
            (
                json!([{ "hostname": "a.example.com:443", "service": "http://a:80" }]),
                "http_status:404",
                "spec.ingress[0].hostname: ",
            ),
            (json!([{ "path": "(", "service": "http://a:80" }]), "http_status:404", "spec.ingress[0].path: "),
            (
                json!([{ "path": "/x", "service": "http://a:80/x" }]),
                "http_status:404",
                "spec.ingress[0].service: ",
            ),
            (json!([{ "path": "/x", "service": "http://a:80" }]), "http_status:99", "spec.defaultService: "),
        ] {
            let said = refusal(ingress, default).unwrap();
            assert!(said.starts_with(field), "{said}");
        }
    }

    #[test]
    fn a_wrong_type_in_any_member_is_survived() {
        let whole = json!({
            "tunnel_id": "t", "ingress": [], "defaultService": "x",
            "config": { "ingress": [{ "service": "x", "originRequest": { "access": {} } }] },
        });
        for hostile in
            [json!(null), json!(5), json!("\u{0}…ü"), json!([[]]), json!({ "ingress": {}, "access": [] })]
        {
            for member in ["tunnel_id", "config", "ingress", "defaultService"] {
                let mut wire = whole.clone();
                wire[member] = hostile.clone();
                let form = (HOOKS.conversion.canonical)(&wire, &Parents::new());
                assert_eq!((HOOKS.conversion.canonical)(&form, &Parents::new()), form, "{wire}");
                let _ = (
                    (HOOKS.conversion.body)(&wire, &Parents::new()),
                    (HOOKS.conversion.key)(&form),
                    (HOOKS.checks.refused)(&form, &Parents::new()),
                    remark(&wire),
                );
            }
            for place in [
                "/config/ingress/0",
                "/config/ingress/0/originRequest",
                "/config/ingress/0/originRequest/access",
            ] {
                let mut wire = whole.clone();
                *wire.pointer_mut(place).unwrap() = hostile.clone();
                let form = (HOOKS.conversion.canonical)(&wire, &Parents::new());
                assert_eq!((HOOKS.conversion.canonical)(&form, &Parents::new()), form, "{wire}");
                let _ = (HOOKS.checks.refused)(&form, &Parents::new());
            }
        }
    }
}
