//! Tests the DNSRecord hooks in the order that the reconciler calls them: from spec to request body, and from
//! Cloudflare's response to the normalized record.

mod body;
mod canonical;
mod random;
mod refusal;
mod spelling;
mod totality;

use kinds::Resource;
use kinds::hooks::dns_record::HOOKS;
use kinds::table::{Parents, SpecError};
use serde_json::{Value, json};

/// A Zone resource. An empty plan means that the plan is not known yet.
fn zone(name: &str, plan: &str) -> Resource {
    Resource {
        spec: json!({ "name": name }),
        status: json!({ "cloudflareMetadata": { "zoneID": "z1", "plan": plan, "status": "active" } }),
        ..Resource::default()
    }
}

fn body_in(spec: &Value, zone: &Resource) -> Result<Value, SpecError> {
    (HOOKS.conversion.body)(spec, &Parents::from([("zoneRef", zone)]))
}

/// The body of a spec in example.com.
fn body(spec: &Value) -> Result<Value, SpecError> {
    body_in(spec, &zone("example.com", "free"))
}

fn canonical(wire: &Value) -> Value {
    (HOOKS.conversion.canonical)(wire, &Parents::new())
}

/// The normalized record for a spec in example.com, or the name of the invalid field.
fn desired(spec: &Value) -> Result<Value, String> {
    body(spec).map(|body| canonical(&body)).map_err(|invalid| invalid.field)
}

/// The result of the `refused` hook for a spec in a zone with the given plan.
fn refused(spec: &Value, plan: &str) -> Option<SpecError> {
    let zone = zone("example.com", plan);
    let parents = Parents::from([("zoneRef", &zone)]);
    let body = body(spec).unwrap_or_else(|invalid| panic!("{spec}: {invalid}"));
    (HOOKS.checks.refused)(&(HOOKS.conversion.canonical)(&body, &parents), &parents)
}

/// `members` laid over `base`.
fn with(base: &Value, members: &Value) -> Value {
    let mut record = base.clone();
    if let (Some(record), Some(members)) = (record.as_object_mut(), members.as_object()) {
        record.extend(members.clone());
    }
    record
}
