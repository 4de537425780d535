//! Hooks for AccessApplication.

mod addresses;
mod login;
mod opened;
mod policies;

use std::collections::BTreeMap;

use serde_json::{Value, json};

pub use self::addresses::{covers, split};
use self::addresses::{is_private, is_public, normalized};
pub(crate) use self::login::awaited_login;
pub use self::login::{
    BYPASS_SUFFIX, PATHS_SUFFIX, gives_up_address, new_paths, overlaps, unprotected_hosts, without_addresses,
};
pub use self::login::{ForeignAddresses, is_protected_by, missing_login};
pub use self::policies::is_opaque;
use super::derived::{self, derived_hooks};
use super::{access_rules, hooks, nested};
use crate::export::{Export, Exported, ZONE_SCOPE};
use crate::generated::access_application::KIND;
use crate::generated::access_policy::KIND as POLICY;
use crate::json::{as_items, items, put, text};
use crate::table::{FieldUpdate, Hooks, Parents, SpecError};

const SELF_HOSTED: &str = "self_hosted";

/// The hooks for AccessApplication.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body,
        canonical: |wire, _| canonical(wire),
        key,
        loose_key: key,
        compared,
        preserve,
        applied: policies::applied,
        record,
        export,
    }
    checks { incompatible, blocks }
    adoption {
        rejects_duplicates: |it| it["domain"] != "",
        described: |it| derived::described(&KIND, it).filter(|_| !text(it, "domain").is_empty()),
    }
    deletion {
        // No check shows whether a destination of another type, such as a Worker, would stay closed.
        has_nothing_to_lose: |wire| items(wire, "destinations").iter().all(is_public),
        unmanaged: |it, wire| policies::unmanaged(&it.spec, wire).map(|it| ("policy", it["name"].to_string())).collect(),
    }
    exposure {
        widens,
        serves: |application, _| addresses::public_hosts(&application.spec).collect(),
        opens: Some(opened::opens),
        keeps_closed: Some(login::with_former_addresses),
    }
    tenancy { hosts: addresses::hosts }
    messages { remark: |spec, wire, parents| policies::remark(spec, wire, parents).or_else(|| kept(spec, wire)) }
};

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = nested::body(&KIND, spec, parents)?;
    let domain = normalized(text(spec, "domain"));
    let others = addresses::public(&body).into_iter().filter(|it| it["uri"] != domain);
    let main = (!domain.is_empty()).then(|| addresses::of_uri(&domain));
    body["destinations"] = main.into_iter().chain(others).chain(addresses::private(&body)).collect();
    body["policies"] = policies::body(items(&body, "policies"))?;
    if body.get("allowed_idps").is_some() {
        body["allowed_idps"] = items(&body, "allowed_idps").iter().map(|it| it["id"].clone()).collect();
    }
    body["name"] = spec["name"].as_str().unwrap_or(&domain).into();
    if !domain.is_empty() {
        body["domain"] = domain.into();
    }
    body["type"] = SELF_HOSTED.into();
    Ok(body)
}

fn canonical(wire: &Value) -> Value {
    let mut canonical = nested::canonical(&KIND, wire);
    let (public, private) = (addresses::public(wire), addresses::private(wire));
    // A bookmark only links to its domain, so it is not in the way of an application there.
    let prefix = if wire["type"] == "bookmark" { "bookmark:" } else { "" };
    let domain = if public.is_empty() { "" } else { text(wire, "domain") };
    canonical["domain"] = normalized(&format!("{prefix}{domain}")).into();
    canonical["destinations"] = [public, private].concat().into();
    canonical["policies"] = policies::canonical(wire);
    canonical["allowed_idps"].as_array_mut().into_iter().for_each(nested::sort);
    // Cloudflare omits a 0, as it omits false.
    if let Value::Object(cors) = &mut canonical["cors_headers"] {
        cors.retain(|name, value| name != "max_age" || *value != 0);
        if cors.is_empty() {
            canonical["cors_headers"] = Value::Null;
        }
    }
    if canonical["name"].is_null() {
        canonical["name"] = canonical["domain"].clone();
    }
    canonical
}

/// An application without a public hostname is known by its name.
fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    let field = if canonical["domain"] == "" { "name" } else { "domain" };
    BTreeMap::from([(field, text(canonical, field).to_owned())])
}

/// Whether a spec or an object has a private destination. kflare manages those only if the spec has one.
fn has_private_destinations(application: &Value) -> bool {
    items(application, "destinations").iter().any(is_private)
}

fn compared(wire: &Value, body: &Value) -> Option<[Value; 2]> {
    Some([wire, body].map(|object| {
        let mut canonical = canonical(object);
        canonical["policies"] = policies::compared(object, body);
        if !has_private_destinations(body) {
            canonical["destinations"] = addresses::public(object).into();
        }
        canonical
    }))
}

fn kept(spec: &Value, wire: &Value) -> Option<String> {
    if has_private_destinations(spec) {
        return None;
    }
    let destination = addresses::private(wire).pop()?;
    Some(format!(
        "the private destination {} is not in the spec, and is kept; add it to spec.destinations, or remove it in the dashboard",
        destination.get("cidr").unwrap_or(&destination["hostname"])
    ))
}

fn preserve(body: &mut Value, wire: &Value) {
    derived::preserve(&KIND, body, wire);
    policies::preserve(body, wire);
    let manages_private = has_private_destinations(body);
    let is_kept = |it: &&Value| !(is_public(it) || manages_private && is_private(it));
    if let Some(Value::Array(destinations)) = body.get_mut("destinations") {
        destinations.extend(items(wire, "destinations").iter().filter(is_kept).cloned());
    }
    if addresses::public(body).is_empty() {
        body.as_object_mut().into_iter().for_each(|members| drop(members.remove("domain")));
    }
}

/// Returns the request that applies only those changes of `wanted` that take a policy, a person or a login method away.
#[must_use]
pub fn narrowed(wire: &Value, wanted: &Value, parents: &Parents<'_>) -> Value {
    let mut body = json!({ "type": SELF_HOSTED });
    for field in KIND.fields {
        if let Some(value) = wire.pointer(field.wire).filter(|value| !value.is_null()) {
            put(&mut body, field.wire, value.clone());
        }
    }
    // `preserve` adds the destinations of other types.
    let is_managed = |destination: &&Value| is_public(destination) || is_private(destination);
    body["destinations"] = items(wire, "destinations").iter().filter(is_managed).cloned().collect();
    let denying = parents.values().filter(|parent| parent.spec["decision"] == "deny");
    let denying = Vec::from_iter(denying.filter_map(|policy| POLICY.shown_id(policy)));
    body["policies"] = policies::narrowed(wire, wanted, &denying);
    // An empty list offers every login method.
    let (offered, mut providers) = (items(wire, "allowed_idps"), items(wanted, "allowed_idps").to_vec());
    providers.retain(|provider| offered.is_empty() || offered.contains(provider));
    if !providers.is_empty() {
        body["allowed_idps"] = providers.into();
    }
    body
}

fn blocks(update: &FieldUpdate<'_>) -> Option<String> {
    let is_omitted = update.is_adoption && update.resource.spec["destinations"].is_null();
    let is_further = |it: &Value| it["uri"] != normalized(text(update.wire, "domain"));
    match update.field {
        "policies" => policies::blocks(update),
        "destinations" if is_omitted && as_items(update.from).iter().any(is_further) => {
            Some(access_rules::omitted(update.field))
        }
        _ => None,
    }
}

fn widens(field: &str, stored: &Value, wanted: &Value, _: &Value) -> bool {
    match field {
        "policies" => policies::widens(stored, wanted),
        "domain" | "destinations" => {
            !access_rules::has_all(stored, wanted)
                || as_items(stored).iter().any(|it| it.get("overrides").is_some())
        }
        "allowedIdps" => {
            !as_items(wanted).is_empty()
                && (as_items(stored).is_empty() || !access_rules::has_all(wanted, stored))
        }
        "sessionDuration" => access_rules::lasts_longer(stored, wanted),
        "optionsPreflightBypass" => *stored == true,
        "enableBindingCookie" | "httpOnlyCookieAttribute" => *wanted == true,
        _ => false,
    }
}

fn incompatible(wire: &Value) -> Option<String> {
    let other = wire["type"].as_str().filter(|it| *it != SELF_HOSTED)?;
    Some(format!(
        "the application {} has the type {other:?}, and kflare manages only {SELF_HOSTED}; use another domain, or change \
         that application in the dashboard",
        wire["name"]
    ))
}

fn record(status: &mut Value, wire: &Value, organization: &Value) {
    let is_plain = |text: &&str| !text.is_empty() && !text.contains(char::is_control);
    if let Some(team) = text(organization, "auth_domain").split('.').next().filter(is_plain) {
        put(status, "/cloudflareMetadata/teamName", team.into());
    }
    // An application that `kflare plan` predicts has only a placeholder ID.
    if let Some(aud) = wire["aud"].as_str().or(wire["id"].as_str()).filter(is_plain) {
        let domains = addresses::public(wire).iter().map(|it| text(it, "uri")).filter(is_plain).collect();
        put(status, "/cloudflareMetadata/aud", aud.into());
        put(status, "/cloudflareMetadata/domains", domains);
    } else if let Some(Value::Object(metadata)) = status.get_mut("cloudflareMetadata") {
        metadata.retain(|name, _| name != "aud" && name != "domains");
    }
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let (mut fields, mut public) = (nested::exported_fields(wire, export)?, addresses::public(wire));
    let (domain, private) = (fields["domain"].clone(), addresses::private(wire));
    if domain.is_null() && private.is_empty() {
        return Err("it has neither a public hostname nor a private destination".to_owned());
    }
    if public.iter().any(|it| it.get("overrides").is_some()) {
        return Err("it has overrides that make paths public, which kflare would remove".to_owned());
    }
    public.retain(|it| it["uri"] != domain);
    fields["destinations"] = public.iter().map(|it| json!({ "uri": it["uri"] })).chain(private).collect();
    fields["policies"] = policies::exported(wire);
    fields["allowedIdps"] = items(&fields, "allowedIdps").iter().map(|id| json!({ "id": id })).collect();
    if let Value::Object(fields) = &mut fields {
        fields.retain(|name, value| *value != json!([]) && (name != "name" || *value != domain));
    }
    if let Some(zone) = wire[ZONE_SCOPE].as_str() {
        fields["zoneRef"] = export.reference("Zone", zone).ok_or("its Zone is not exported")?;
    }
    Ok(Some(nested::spec(fields, export).into()))
}
