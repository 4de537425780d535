//! Validates the definition of one rule, and normalises it as Cloudflare stores it.

use serde_json::{Map, Value, json};

use super::error;
use super::phase::Phase;
use super::validator::Validator;
use crate::cloudflare::envelope::NO_CODE;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::Shape::{Any, Bool, Expression, NonEmptyText, Object, Text, Where};
use crate::cloudflare::products::shape::{Shape, ensure, flag, optional, required};

/// Bytes of a ref.
const REF_MAX: usize = 128;
/// Characters of a description.
const DESCRIPTION_MAX: usize = 4096;
/// The members of a request that are not part of the definition.
const NOT_DEFINITION: [&str; 6] = ["id", "ref", "version", "last_updated", "categories", "position"];

const REF: Shape = Where(&NonEmptyText, |reference| {
    ensure(reference.as_str().is_some_and(|text| text.len() <= REF_MAX), "it is too long")
});
const DESCRIPTION: Shape = Where(&Text, |description| {
    ensure(description.as_str().is_some_and(|text| text.chars().count() <= DESCRIPTION_MAX), "it is too long")
});
const CREDENTIAL_CHECK: Shape =
    Object(&[required("username_expression", Expression), required("password_expression", Expression)]);
const RULE: Shape = Object(&[
    optional("id", Text),
    optional("ref", REF).code(error::REF_TOO_LONG),
    optional("version", Any),
    optional("last_updated", Any),
    optional("categories", Any),
    optional("position", Any),
    optional("action", Any),
    optional("action_parameters", Any),
    optional("expression", Any),
    optional("ratelimit", Any),
    optional("description", DESCRIPTION).code(error::DESCRIPTION),
    flag("enabled"),
    optional("logging", Object(&[required("enabled", Bool)])),
    optional("exposed_credential_check", CREDENTIAL_CHECK).needs(Plan::Enterprise),
]);

impl Validator<'_> {
    /// Validates the rule at `pointer`, and returns its definition. That is complete only if no error was added.
    pub(super) fn definition(&mut self, pointer: &str, body: &Value) -> Value {
        self.check(&RULE, NO_CODE, pointer, body);
        let Some(members) = body.as_object() else { return json!({}) };
        let rule = normalised(members.clone());
        let at = |field: &str| format!("{pointer}/{field}");
        self.expression(&at("expression"), &rule["expression"]);
        let action = rule["action"].as_str().unwrap_or_default();
        if self.action(&at("action"), &rule) {
            let parameters = rule.get("action_parameters");
            self.parameters(action, &at("action_parameters"), parameters.unwrap_or(&json!({})));
        }
        if self.target.phase == Phase::BulkRedirect {
            self.redirect_list(
                &at("action_parameters/from_list/name"),
                &rule["action_parameters"]["from_list"]["name"],
            );
        }
        if self.target.phase == Phase::RateLimit {
            self.ratelimit_fields(&at("expression"), &rule["expression"]);
            self.ratelimit(action, &at("ratelimit"), &rule["ratelimit"]);
        }
        let restricted = [
            ("logging", action == "skip", error::LOGGING_NOT_ALLOWED, "with the skip action"),
            (
                "ratelimit",
                self.target.phase == Phase::RateLimit,
                error::RATELIMIT_NOT_ALLOWED,
                "in rate limiting rules",
            ),
            ("exposed_credential_check", self.target.phase == Phase::Custom, NO_CODE, "in custom rules"),
        ];
        for (field, is_allowed, code, place) in restricted {
            if !is_allowed && !rule[field].is_null() {
                self.problems.invalid(
                    code,
                    &at(field),
                    &rule[field],
                    &format!("it can only be used {place}"),
                );
            }
        }
        rule
    }

    /// Returns whether the phase has the rule's action.
    fn action(&mut self, pointer: &str, rule: &Value) -> bool {
        let Some(action) = self.target.phase.actions().iter().find(|known| rule["action"] == **known) else {
            if rule["action"].is_null() && !rule["action_parameters"].is_null() {
                self.problems.plain(NO_CODE, pointer, "action is required for action parameters");
            } else {
                let reason = format!("the phase {} does not allow it", self.target.phase.name());
                self.problems.invalid(NO_CODE, pointer, &rule["action"], &reason);
            }
            return false;
        };
        let plan = match (*action, self.target.phase) {
            ("log" | "log_custom_field", _) => Plan::Enterprise,
            ("serve_error", _) => Plan::Pro,
            ("challenge" | "js_challenge" | "managed_challenge", Phase::RateLimit) => Plan::Pro,
            _ => Plan::Free,
        };
        if self.plan < plan {
            self.problems.plain(
                error::NOT_ENTITLED,
                pointer,
                format!("not entitled to use the {action} action"),
            );
        }
        true
    }
}

/// Adds Cloudflare's defaults and removes the values that it does not store.
fn normalised(mut members: Map<String, Value>) -> Value {
    members.retain(|name, _| !NOT_DEFINITION.contains(&name.as_str()));
    let mut rule = Value::Object(members);
    remove_nulls(&mut rule);
    remove_if(&mut rule, "description", &json!(""));
    remove_if(&mut rule, "action_parameters", &json!({}));
    if let Some(limit) = rule.get_mut("ratelimit") {
        remove_if(limit, "requests_to_origin", &json!(false));
        remove_if(limit, "counting_expression", &json!(""));
        remove_if(limit, "mitigation_timeout", &json!(0));
    }
    add_default(&mut rule, "enabled", json!(true));
    if rule["action"] == "skip" {
        add_default(&mut rule, "logging", json!({ "enabled": true }));
    }
    if rule["action"] == "execute"
        && let Some(parameters) = rule.get_mut("action_parameters")
    {
        add_default(parameters, "version", json!("latest"));
    }
    rule
}

fn remove_nulls(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.retain(|_, member| !member.is_null());
            members.values_mut().for_each(remove_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        _ => {}
    }
}

fn remove_if(object: &mut Value, name: &str, empty: &Value) {
    if let Some(members) = object.as_object_mut().filter(|members| members.get(name) == Some(empty)) {
        members.remove(name);
    }
}

fn add_default(object: &mut Value, name: &str, default: Value) {
    if let Some(members) = object.as_object_mut() {
        members.entry(name).or_insert(default);
    }
}
