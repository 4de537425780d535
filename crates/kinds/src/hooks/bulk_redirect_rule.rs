//! Hooks for BulkRedirectRule, whose expression follows from its list unless the spec has one.

use serde_json::{Value, json};

use super::hooks;
use super::nested::ensure_only;
use super::rule::{self, rule_hooks};
use crate::export::{Export, Exported};
use crate::generated::bulk_redirect_rule::KIND;
use crate::json::text;
use crate::table::{Hooks, Parents, SpecError};

pub(crate) static HOOKS: Hooks =
    hooks! { rule_hooks!(KIND); conversion { body, export } tenancy { applied_list } };

fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    ensure_only(
        spec,
        "",
        &KIND.fields.iter().map(|field| field.name).chain(["accountRef", "priority", "position"]),
    )?;
    let mut rule = rule::body(&KIND, spec);
    if rule["expression"].is_null() {
        rule["expression"] = usual_expression(&rule);
    }
    Ok(rule)
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut wire = export.canonical(wire);
    if wire["expression"] == usual_expression(&wire) {
        wire["expression"] = Value::Null;
    }
    rule::export(&wire, export)
}

fn usual_expression(rule: &Value) -> Value {
    let list = &rule["action_parameters"]["from_list"];
    json!(format!("{} in ${}", text(list, "key"), text(list, "name")))
}

fn applied_list(object: &Value) -> Option<&str> {
    object["listName"].as_str().or_else(|| object["action_parameters"]["from_list"]["name"].as_str())
}
