//! Hooks for AccessIdentityProvider. Only the members of `config` that the table knows are compared.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::derived::{self, derived_hooks};
use super::{access_rules, hooks, nested, rule};
use crate::generated::access_identity_provider::KIND;
use crate::json::{put, text};
use crate::table::{Form, Hooks, SpecError};

/// The nested members that Cloudflare sets or redacts, and that an update must therefore not repeat.
const NOT_REPEATED: [(&str, [&str; 2]); 2] =
    [("config", ["client_secret", "redirect_url"]), ("scim_config", ["secret", "scim_base_url"])];

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body: |spec, _| body(spec),
        canonical: |wire, _| canonical(wire),
        key,
        loose_key: key,
        preserve,
        export: rule::export,
    }
    exposure { widens: |field, stored, wanted, _| field != "name" && !access_rules::has_all(stored, wanted) }
};

fn body(spec: &Value) -> Result<Value, SpecError> {
    KIND.fields
        .iter()
        .try_for_each(|field| nested::ensure_convertible(field.form, &spec[field.name], field.name))?;
    let mut body = rule::body(&KIND, spec);
    if body["config"].is_null() {
        body["config"] = json!({});
    }
    Ok(body)
}

fn config(wire: &Value) -> impl Iterator<Item = (&String, &Value)> {
    wire["config"].as_object().into_iter().flatten()
}

fn is_known(name: &str) -> bool {
    let Some(Form::Object(members)) = KIND.field("config").map(|field| field.form) else { return false };
    members.iter().any(|member| member.wire.strip_prefix('/') == Some(name))
}

fn canonical(wire: &Value) -> Value {
    let unset = [json!(null), json!(false), json!(0), json!(""), json!([])];
    let set = config(wire).filter(|(name, value)| is_known(name) && !unset.contains(value));
    let config: Map<_, _> = set.map(|(name, value)| (name.clone(), value.clone())).collect();
    json!({ "name": text(wire, "name"), "type": text(wire, "type"), "config": config })
}

/// An account has at most one provider of each built-in type, so its name does not identify it.
fn key(canonical: &Value) -> BTreeMap<&'static str, String> {
    let mut key = derived::key(&KIND, canonical);
    if matches!(text(canonical, "type"), "onetimepin" | "cloudflare") {
        key.remove("name");
    }
    key
}

fn preserve(body: &mut Value, wire: &Value) {
    derived::preserve(&KIND, body, wire);
    for (name, value) in config(wire).filter(|(name, _)| !is_known(name)) {
        put(body, &format!("/config/{name}"), value.clone());
    }
    for (outer, names) in NOT_REPEATED {
        if let Some(Value::Object(members)) = body.get_mut(outer) {
            members.retain(|name, _| !names.contains(&name.as_str()));
        }
    }
}
