//! The models of the Access kinds.

use harness::checker::account::decoded;
use harness::checker::history::named_ids;
use harness::checker::ingress_model::hosts;
use harness::checker::login_model::{is_bypass, is_login};
use harness::checker::object::{annotation, is_ready, items, key, path, text};
use harness::world::credentials;
use kinds::names;
use sandbox::cloudflare::CloudObject;
use serde_json::{Value, json};

use super::model::{Draw, Field, Model, same, same_set};
use super::{INPUT_NAME, Subject};

const COMMON: Model = Model { renames: true, explains: explains_reference, undeletable, ..Model::PLAIN };

pub(super) const PROVIDER: Model = Model {
    kind: "AccessIdentityProvider",
    product: "access-identity-provider",
    path: "/access/identity_providers",
    keys: &["github", "enterprise"],
    created_with: " type=github config.client_id=one",
    drift: &["config.client_id=theirs", "name=renamed", "scim_config.enabled=true"],
    draw: |draw| {
        let config = json!({ "clientID": draw.one_of(&json!(["one", "two"])) });
        json!({ "type": "github", "config": config, "clientSecretRef": { "name": INPUT_NAME, "key": "key" } })
    },
    matches: provider_matches,
    explains: |subject, reason| {
        client_secret(subject).is_err_and(|cause| cause == reason) || explains_reference(subject, reason)
    },
    // Only kflare's guard keeps a provider that is in use.
    undeletable: |subject, own| {
        undeletable(subject, own)
            .filter(|_| subject.object["metadata"]["annotations"][names::DELETION_POLICY] != "delete")
    },
    ..COMMON
};

pub(super) const TOKEN: Model = Model {
    kind: "AccessServiceToken",
    product: "access-service-token",
    path: "/access/service_tokens",
    keys: &["ci", "CI", "monitor"],
    fields: &[
        Field { spec: "duration", live: "/duration", values: r#"[null, "720h", "forever"]"# },
        Field { spec: "enabled", live: "/enabled", values: "[null, true, true, false]" },
    ],
    true_by_default: &["enabled"],
    drift: &[
        "enabled=false",
        "duration=2000h",
        "name=renamed",
        "client_secret_version=9",
        "last_seen_at=2026-01-01T00:00:00Z",
    ],
    draw: |draw| json!({ "rotation": { "request": draw.random.below(3) } }),
    matches: token_matches,
    explains: |subject, reason| match reason {
        "CredentialsSecretConflict" => {
            issued(subject).is_some_and(|secret| !is_for_own_token(subject, &secret))
        }
        "TokenDisabled" => is_disabled_unasked(subject),
        _ => explains_reference(subject, reason),
    },
    ..COMMON
};

pub(super) const GROUP: Model = Model {
    kind: "AccessGroup",
    product: "access-group",
    path: "/access/groups",
    keys: &["admins", "Admins", "partners"],
    drift: &[r#"{"include": [{"everyone": {}}]}"#, "require=[]", "exclude=[]", "name=renamed"],
    draw: draw_rules,
    matches: rules_match,
    ..COMMON
};

pub(super) const POLICY: Model = Model {
    kind: "AccessPolicy",
    product: "access-policy",
    path: "/access/policies",
    keys: &["staff", "Staff", "bots"],
    fields: &[
        Field { spec: "decision", live: "/decision", values: r#"["allow", "deny", "non_identity"]"# },
        Field { spec: "sessionDuration", live: "/session_duration", values: r#"[null, "1h"]"# },
    ],
    drift: &[r#"{"include": [{"everyone": {}}]}"#, "require=[]", "decision=bypass", "name=renamed"],
    ..GROUP
};

pub(super) const APPLICATION: Model = Model {
    kind: "AccessApplication",
    product: "access-application",
    path: "/access/apps",
    key_field: "domain",
    keys: &["login.{domain}", "login.{domain}/admin", "*.wiki.{domain}"],
    conflict: "HostnameConflict",
    fields: &[Field { spec: "sessionDuration", live: "/session_duration", values: r#"[null, "8h"]"# }],
    drift: &["policies=[]", r#"{"policies": ["@access-policy/staff"]}"#, "domain=moved.example.com"],
    draw: |draw| {
        let mut policies = Vec::from_iter((0..2).filter_map(|_| draw.reference(POLICY.kind)));
        policies.dedup();
        json!({ "policies": Value::from_iter(policies.iter().map(|it| json!({ "policyRef": it }))) })
    },
    matches: application_matches,
    explains: explains_application,
    undeletable: |subject, own| {
        undeletable(subject, own).or(guards_a_record(subject, own).then_some("InUse"))
    },
    ..COMMON
};

const LISTS: [&str; 3] = ["include", "exclude", "require"];

/// The rules that refer to a resource: its kind, and where the spec has the reference and Cloudflare the ID.
const REFERRING: [(&str, [&str; 2], [&str; 2]); 3] = [
    ("AccessGroup", ["group", "groupRef"], ["group", "id"]),
    ("AccessServiceToken", ["serviceToken", "tokenRef"], ["service_token", "token_id"]),
    ("AccessIdentityProvider", ["loginMethod", "identityProviderRef"], ["login_method", "id"]),
];

/// The other rules that are drawn, each in the spec and in Cloudflare.
fn plain_rules() -> Value {
    json!([
        [{ "emailDomain": { "domain": "example.com" } }, { "email_domain": { "domain": "example.com" } }],
        [{ "ip": { "ip": "192.0.2.1" } }, { "ip": { "ip": "192.0.2.1/32" } }],
        [{ "anyValidServiceToken": {} }, { "any_valid_service_token": {} }],
    ])
}

fn draw_rules(draw: &mut Draw<'_>) -> Value {
    let mut lists = [vec![draw.one_of(&plain_rules())[0].take()], Vec::new(), Vec::new()];
    for (kind, [rule, field], _) in REFERRING {
        // A group refers only to those before it, so that there is no cycle.
        let target = draw
            .reference(kind)
            .filter(|it| kind != draw.resource.model.kind || text(it, "/name") < draw.resource.name.as_str());
        if let Some(target) = target.filter(|_| draw.random.chance(50)) {
            lists[draw.random.below(LISTS.len())].push(json!({ rule: { field: target } }));
        }
    }
    LISTS.into_iter().zip(lists).filter(|(_, rules)| !rules.is_empty()).collect()
}

/// The references in a resource's spec, each with its kind.
fn references(resource: &Value) -> Vec<(&'static str, &Value)> {
    let rules = LISTS.iter().filter_map(|list| resource["spec"][*list].as_array()).flatten();
    let in_rules = rules.flat_map(|it| REFERRING.map(|(kind, [rule, field], _)| (kind, &it[rule][field])));
    let policies = items(resource, "/spec/policies").iter().map(|it| (POLICY.kind, &it["policyRef"]));
    in_rules.chain(policies).filter(|(_, reference)| reference.is_object()).collect()
}

/// The ID that a reference stands for, or the reason why it is unknown.
fn id_of(subject: &Subject<'_>, kind: &str, reference: &Value) -> Result<Value, String> {
    let lacks_only_its_secret = |it: &Value| {
        let reasons =
            ["ClientSecretNotFound", "ClientSecretKeyMissing", "CredentialsSecretConflict", "TokenDisabled"];
        reasons.contains(&text(&it["status"]["conditions"][0], "/reason"))
            && it["status"]["syncedHash"].is_string()
    };
    let target = subject.referenced(kind, reference).filter(lacks_only_its_secret);
    Ok(named_ids(kind, &target.map_or_else(|| subject.dependency(kind, reference), Ok)?).pop().into())
}

fn rules_match(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    same_rules(subject, &subject.object["spec"], live)
}

/// Compares the rules of a group or a policy with those in Cloudflare.
fn same_rules(subject: &Subject<'_>, spec: &Value, live: &Value) -> Result<(), String> {
    LISTS.into_iter().try_for_each(|list| {
        let wanted: Result<Vec<_>, String> =
            items(&spec[list], "").iter().map(|rule| sent(subject, rule)).collect();
        same_set(list, items(&live[list], ""), &wanted?)
    })
}

/// A rule of a spec, as Cloudflare must have it.
fn sent(subject: &Subject<'_>, rule: &Value) -> Result<Value, String> {
    if let Some((kind, [selector, field], [name, id])) =
        REFERRING.into_iter().find(|(_, [selector, _], _)| rule[*selector].is_object())
    {
        return Ok(json!({ name: { id: id_of(subject, kind, &rule[selector][field])? } }));
    }
    if let Some(domain) = rule.get("emailDomain") {
        return Ok(json!({ "email_domain": domain }));
    }
    Ok(items(&plain_rules(), "").iter().find(|pair| pair[0] == *rule).map_or(rule, |pair| &pair[1]).clone())
}

fn explains_reference(subject: &Subject<'_>, reason: &str) -> bool {
    let (namespace, name) = key(subject.object);
    let refers = |other: &Value| {
        references(other).iter().any(|(kind, reference)| {
            let home = reference["namespace"].as_str().unwrap_or(text(other, "/metadata/namespace"));
            *kind == subject.kind && reference["name"] == name && home == namespace
        })
    };
    let fails = |(kind, reference): (&str, &Value)| match id_of(subject, kind, reference) {
        Err(cause) => cause == reason,
        // A paused resource stays Ready after its object is deleted. A missing policy looks like a new one.
        Ok(id) => {
            (["ApplicationRejected", "TerminalError"].contains(&reason)
                || (kind, reason) == ("AccessPolicy", "APIError"))
                && subject.live.iter().all(|it| id != it.id)
        }
    };
    reason == "InUse" && subject.world.resources().iter().any(|(_, other)| refers(other))
        || references(subject.object).into_iter().any(fails)
}

fn undeletable(subject: &Subject<'_>, own: &CloudObject) -> Option<&'static str> {
    let mut others = subject.live.iter().filter(|it| it.product.starts_with("access-") && it.id != own.id);
    others.any(|it| it.json.to_string().contains(&own.id)).then_some("InUse")
}

fn addresses(application: &Value) -> Vec<Value> {
    let more = items(application, "/spec/destinations").iter().map(|it| &it["uri"]);
    more.chain([&application["spec"]["domain"]]).cloned().collect()
}

fn is_in_zone(subject: &Subject<'_>, domain: &str) -> bool {
    let host = text(subject.object, "/spec/domain").split('/').next().unwrap_or_default();
    format!(".{host}").ends_with(&format!(".{domain}"))
}

fn application_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let foreign = subject.foreign_zones(|zone| is_in_zone(subject, zone), |_| true);
    if let Some(zone) = foreign.iter().find(|zone| is_ready(zone)) {
        return Err(format!("its host is in the Zone {:?}", key(zone)));
    }
    let (status, addresses) = (&subject.object["status"]["cloudflareMetadata"], addresses(subject.object));
    let public = Vec::from_iter(addresses.iter().map(|uri| json!({ "type": "public", "uri": uri })));
    same_set("destinations", items(live, "/destinations"), &public)?;
    same_set("domains", &addresses, items(status, "/domains"))?;
    same("aud", &live["aud"], &status["aud"])?;
    let (listed, found) = (items(subject.object, "/spec/policies"), items(live, "/policies"));
    same("policies", &found.len().into(), &listed.len().into())?;
    listed.iter().zip(found).try_for_each(|(entry, policy)| match entry.get("policyRef") {
        Some(reference) => same("policies", &policy["id"], &id_of(subject, POLICY.kind, reference)?),
        None => {
            same("decision", &policy["decision"], &entry["decision"]).and(same_rules(subject, entry, policy))
        }
    })
}

fn explains_application(subject: &Subject<'_>, reason: &str) -> bool {
    let has_zone = subject.live.iter().any(|it| it.product == "zone" && is_in_zone(subject, &it.key));
    reason == "ApplicationRejected" && !has_zone
        || reason == "ZoneReferenceNotAllowed"
            && !subject.foreign_zones(|zone| is_in_zone(subject, zone), is_ready).is_empty()
        || reason == "HostNotAllowed" && is_host_of_others(subject)
        || explains_reference(subject, reason)
}

/// Whether a route of another namespace has an application's host. That of `kflare.dev/login` also yields to an application that
/// covers the host.
fn is_host_of_others(subject: &Subject<'_>) -> bool {
    let host = text(subject.object, "/spec/domain").split('/').next().unwrap_or_default();
    let wildcard = format!("*.{}", host.split_once('.').unwrap_or_default().1);
    let covers = |other: &CloudObject| {
        let mut uris = items(&other.json, "/destinations").iter().map(|address| text(address, "/uri"));
        let is_own = named_ids(APPLICATION.kind, subject.object).contains(&other.id.as_str());
        other.product == APPLICATION.product && !is_own && uris.any(|uri| uri == host || uri == wildcard)
    };
    let routes = ["Ingress", "HTTPRoute"].map(|kind| subject.world.kubernetes.list(kind)).concat();
    let has_host = |route: &Value| key(route).0 != key(subject.object).0 && hosts(route).contains(host);
    (is_login(subject.object) || is_bypass(subject.object)) && subject.live.iter().any(covers)
        || !subject.world.options().shares_hosts() && routes.iter().any(has_host)
}

/// Whether a proxied record serves one of the application's hosts, and its manifest does not say to delete it anyway.
fn guards_a_record(subject: &Subject<'_>, own: &CloudObject) -> bool {
    let covers = |pattern: &str, name: &str| {
        pattern == name || pattern.strip_prefix('*').is_some_and(|end| name.ends_with(end))
    };
    let records = subject.live.iter().filter(|it| it.product == "record" && it.json["proxied"] == true);
    let is_served = records.map(|it| text(&it.json, "/name")).any(|name| {
        let uris = items(&own.json, "/destinations").iter().map(|it| text(it, "/uri"));
        uris.filter_map(|uri| uri.split('/').next()).any(|host| covers(host, name) || covers(name, host))
    });
    is_served && annotation(subject.object, names::DELETION_POLICY) != "delete"
}

/// The provider's client secret, or the reason why it may not be sent.
fn client_secret(subject: &Subject<'_>) -> Result<Value, &'static str> {
    if subject.account_object().is_some_and(|it| path(&it, "/spec/allowedNamespaces").is_some()) {
        return Err("AccountNotAllowed");
    }
    let reference = &subject.object["spec"]["clientSecretRef"];
    let secret = subject.referenced("Secret", reference).ok_or("ClientSecretNotFound")?;
    Ok(decoded(secret["data"][text(reference, "/key")].as_str().ok_or("ClientSecretKeyMissing")?).into())
}

fn provider_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    same("clientID", &live["config"]["client_id"], &subject.object["spec"]["config"]["clientID"])?;
    same("client secret", &live["config"]["client_secret"], &client_secret(subject)?)
}

fn issued(subject: &Subject<'_>) -> Option<Value> {
    subject.referenced("Secret", &subject.object["metadata"])
}

/// Whether someone has disabled the token, while the spec leaves `enabled` to Cloudflare.
fn is_disabled_unasked(subject: &Subject<'_>) -> bool {
    subject.object["spec"]["enabled"].is_null()
        && TOKEN.own(subject).is_some_and(|it| it.json["enabled"] == false)
}

fn is_for_own_token(subject: &Subject<'_>, secret: &Value) -> bool {
    TOKEN
        .own(subject)
        .is_some_and(|it| it.json["client_id"] == decoded(text(secret, "/data/CF_ACCESS_CLIENT_ID")))
}

/// Only a token that the resource created is rotated unasked, so only then must the Secret work.
fn token_matches(subject: &Subject<'_>, live: &Value) -> Result<(), String> {
    let life = subject.facts.lives.get(text(subject.object, "/metadata/uid"));
    let is_creator = annotation(subject.object, names::ADOPTED).is_empty();
    let made = subject.facts.made(text(live, "/id")).unwrap_or_default();
    let was_edited = || life.is_some_and(|it| it.was_edited(made, subject.world.clock.now()));
    match credentials::state(&subject.world.cloudflare, &issued(subject).unwrap_or_default()) {
        state if is_creator && live["enabled"] != false && state != "current" && !was_edited() => {
            Err(format!("its Secret's credentials are {state}"))
        }
        _ => Ok(()),
    }
}
