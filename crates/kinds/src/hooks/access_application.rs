//! Hooks for AccessApplication. Cloudflare has three fields for its addresses, which change each other, and returns its
//! policies expanded.

use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::{domain_name, hooks, nested};
use crate::export::{Export, Exported};
use crate::generated::access_application::KIND;
use crate::json::{items, put, text};
use crate::table::{Hooks, Parents, SpecError, invalid};

const SELF_HOSTED: &str = "self_hosted";

/// The hooks for AccessApplication.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, preserve, record, export }
    checks { incompatible, unsafe_to_update }
    deletion {
        unmanaged: |it, wire| {
            unlisted_policies(&it.spec, wire).map(|it| ("policy", it["name"].to_string())).collect()
        },
    }
    tenancy { hosts }
    messages { remark }
};

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = nested::body(&KIND, spec, parents)?;
    let domain = normalized(text(spec, "domain"));
    let mut others: Vec<_> = items(spec, "destinations").iter().map(|it| public(text(it, "uri"))).collect();
    others.retain(|it| it["uri"] != domain);
    nested::sort(&mut others);
    body["destinations"] = [public(&domain)].into_iter().chain(others).collect();
    let policies = ids(&body, "policies");
    if let Some(at) =
        (0..policies.len()).find(|at| policies[*at] != "" && policies[..*at].contains(&policies[*at]))
    {
        return Err(invalid(&format!("policies[{at}]"), "repeats an earlier policy; remove it"));
    }
    body["policies"] =
        policies.iter().zip(1..).map(|(id, at)| json!({ "id": id, "precedence": at })).collect();
    if body.get("allowed_idps").is_some() {
        body["allowed_idps"] = ids(&body, "allowed_idps").into();
    }
    body["name"] = spec["name"].as_str().unwrap_or(&domain).into();
    body["domain"] = domain.into();
    body["type"] = SELF_HOSTED.into();
    Ok(body)
}

/// Access denies every request that no policy admits. A policy that is given by its ID may admit anyone.
fn remark(spec: &Value, parents: &Parents<'_>) -> Option<String> {
    let denies = |at: usize| {
        let policy = parents.get(format!("policies[{at}].policyRef").as_str()).copied();
        policy.is_some_and(|policy| policy.spec["decision"] == "deny")
    };
    (0..items(spec, "policies").len()).all(denies).then(|| {
        "no policy admits anyone, so every request is denied; add an AccessPolicy with the decision allow to \
         spec.policies"
            .to_owned()
    })
}

/// Normalizes the host of an address. The case of its path matters.
fn normalized(uri: &str) -> String {
    let (host, path) = uri.split_at(uri.find('/').unwrap_or(uri.len()));
    domain_name::canonical(host) + if path == "/" { "" } else { path }
}

fn public(uri: &str) -> Value {
    json!({ "type": "public", "uri": normalized(uri) })
}

fn is_public(destination: &Value) -> bool {
    matches!(text(destination, "type"), "" | "public")
}

/// Returns the IDs in a list of objects or of IDs, in order of precedence.
fn ids(object: &Value, list: &str) -> Vec<Value> {
    let mut entries = Vec::from_iter(items(object, list));
    entries.sort_by_key(|it| it["precedence"].as_i64());
    entries.into_iter().map(|it| it.get("id").unwrap_or(it).clone()).collect()
}

/// Returns the public destinations. Their overrides make paths public, so they are kept, and count as drift.
fn destinations(wire: &Value) -> Vec<Value> {
    let mut all = Vec::new();
    for given in items(wire, "destinations").iter().filter(|it| is_public(it)) {
        let mut destination = public(text(given, "uri"));
        if !items(given, "overrides").is_empty() {
            destination["overrides"] = given["overrides"].clone();
        }
        all.push(destination);
    }
    if all.is_empty() {
        let older = items(wire, "self_hosted_domains").iter().chain([&wire["domain"]]);
        all.extend(older.filter_map(Value::as_str).map(public));
    }
    all.retain(|it| it["uri"] != "");
    nested::sort(&mut all);
    all
}

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut canonical = nested::canonical(&KIND, wire);
    // A bookmark only links to its domain, so it is not in the way of an application there.
    let prefix = if wire["type"] == "bookmark" { "bookmark:" } else { "" };
    canonical["domain"] = normalized(&format!("{prefix}{}", text(wire, "domain"))).into();
    canonical["destinations"] = destinations(wire).into();
    canonical["policies"] = ids(wire, "policies").into();
    canonical["allowed_idps"].as_array_mut().into_iter().for_each(nested::sort);
    if canonical["name"].is_null() {
        canonical["name"] = canonical["domain"].clone();
    }
    canonical
}

fn preserve(body: &mut Value, wire: &Value) {
    derived::preserve(&KIND, body, wire);
    if let Some(Value::Array(destinations)) = body.get_mut("destinations") {
        destinations.extend(items(wire, "destinations").iter().filter(|it| !is_public(it)).cloned());
    }
}

/// An address that cannot be parsed could be any host. A private network or a Worker is in no zone.
fn hosts(object: &Value) -> Vec<String> {
    let listed = destinations(object);
    let uris =
        listed.iter().map(|it| text(it, "uri")).chain([text(object, "domain")]).filter(|it| !it.is_empty());
    let host =
        |uri: &str| uri.split('/').next().and_then(domain_name::url_host).unwrap_or_else(|| "*".to_owned());
    let others = items(object, "destinations").iter().filter(|it| !is_public(it));
    uris.map(host).chain(others.map(|_| "a destination that is not public".to_owned())).collect()
}

fn incompatible(wire: &Value) -> Option<String> {
    let other = wire["type"].as_str().filter(|it| *it != SELF_HOSTED)?;
    Some(format!(
        "the application {} has the type {other:?}, and kflare manages only {SELF_HOSTED}; use another domain, or change \
         that application in the dashboard",
        wire["name"]
    ))
}

/// Returns the policies that exist only within the application, and that a spec or a request does not list.
fn unlisted_policies<'w>(wanted: &Value, wire: &'w Value) -> impl Iterator<Item = &'w Value> + use<'w> {
    let listed = ids(wanted, "policies");
    let own =
        items(wire, "policies").iter().filter(|it| it.get("decision").is_some() && it["reusable"] != true);
    own.filter(move |it| !listed.contains(&it["id"]))
}

fn unsafe_to_update(body: &Value, wire: &Value) -> Option<String> {
    let policy = unlisted_policies(body, wire).next()?;
    Some(format!(
        "the policy {} exists only within this application, and an update would destroy it; add {{id: {}}} to \
         spec.policies to keep it, or delete it in the dashboard",
        policy["name"],
        text(policy, "id")
    ))
}

fn record(status: &mut Value, wire: &Value, organization: &Value) {
    let is_plain = |text: &&str| !text.is_empty() && !text.contains(char::is_control);
    if let Some(team) = text(organization, "auth_domain").split('.').next().filter(is_plain) {
        put(status, "/cloudflareMetadata/teamName", team.into());
    }
    // An application that `kflare plan` predicts has only a placeholder ID.
    if let Some(aud) = wire["aud"].as_str().or(wire["id"].as_str()).filter(is_plain) {
        let domains = destinations(wire).iter().map(|it| text(it, "uri")).filter(is_plain).collect();
        put(status, "/cloudflareMetadata/aud", aud.into());
        put(status, "/cloudflareMetadata/domains", domains);
    } else if let Some(Value::Object(metadata)) = status.get_mut("cloudflareMetadata") {
        metadata.retain(|name, _| name != "aud" && name != "domains");
    }
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let (mut fields, mut others) = (nested::exported_fields(wire, export)?, destinations(wire));
    let domain = fields.get("domain").cloned().ok_or("it has no public hostname")?;
    if others.iter().any(|it| it.get("overrides").is_some()) {
        return Err("it has overrides that make paths public, which kflare would remove".to_owned());
    }
    others.retain(|it| it["uri"] != domain);
    fields["destinations"] = others.into();
    for list in ["policies", "allowedIdps"] {
        fields[list] = items(&fields, list).iter().map(|id| json!({ "id": id })).collect();
    }
    if let Value::Object(fields) = &mut fields {
        fields.retain(|name, value| *value != json!([]) && (name != "name" || *value != domain));
    }
    Ok(Some(nested::spec(fields, export).into()))
}
