//! Finds the planned writes that deserve a warning, although they work as asked:
//!
//! - one that publishes stored data, such as a public address for a bucket;
//! - one that makes Cloudflare delete data later, such as a lifecycle rule;
//! - one that starts a bill, or raises it.
//!
//! The hooks of each kind know which of its fields do that.

use kinds::{Kind, Resource};
use model::FieldDiff;
use serde_json::Value;

use super::action::Action;

/// The warnings about the create or update of one object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Risks {
    /// A sentence that says what becomes public.
    pub(super) published: Option<String>,
    /// The data that Cloudflare will delete.
    pub(super) expiring: Vec<String>,
    /// Whether `kflare.dev/confirm-expiry` leaves some of `expiring` unconfirmed.
    pub(super) has_unconfirmed_expiry: bool,
    /// What Cloudflare will charge for.
    pub(super) bills: Vec<String>,
}

impl Risks {
    pub(super) fn of(kind: &Kind, resource: &Resource, actions: &[Action]) -> Self {
        let mut risks = Self::default();
        for action in actions {
            match action {
                Action::Create(body, further_fields) => {
                    risks.add_create(kind, resource, body);
                    risks.add_changes(kind, resource, further_fields);
                }
                Action::Change(diffs) => risks.add_changes(kind, resource, diffs),
                _ => {}
            }
        }
        risks.bills.dedup();
        risks
    }

    fn add_create(&mut self, kind: &Kind, resource: &Resource, body: &Value) {
        let hooks = &kind.hooks.messages;
        if self.published.is_none() {
            self.published = (hooks.publishes)(&resource.spec, body);
        }
        self.bills.extend((hooks.bills)(&resource.spec, None));
    }

    fn add_changes(&mut self, kind: &Kind, resource: &Resource, diffs: &[FieldDiff]) {
        let hooks = &kind.hooks.messages;
        if self.published.is_none() {
            let new_values = diffs.iter().map(|diff| (diff.field, diff.to.clone())).collect();
            self.published = (hooks.publishes)(&resource.spec, &new_values);
        }
        for FieldDiff { field, from, to, .. } in diffs {
            self.bills.extend((hooks.bills)(&resource.spec, Some((field, from, to))));
            self.expiring.extend((hooks.expires)(field, from, to));
            if let Some(rest) = unconfirmed_part(resource, to)
                && !(hooks.expires)(field, from, &rest).is_empty()
            {
                self.has_unconfirmed_expiry = true;
            }
        }
    }

    /// One sentence for each warning.
    pub(super) fn lines(&self) -> Vec<String> {
        let mut lines = Vec::from_iter(self.published.clone());
        lines.extend(self.expiring.iter().map(|what| format!("Cloudflare will delete {what}.")));
        lines.extend(self.bills.iter().map(|charges| format!("This costs money: {charges}.")));
        lines
    }
}

/// Returns a field's new value without what the resource confirms. Of a list of rules, each must be confirmed by itself.
fn unconfirmed_part(resource: &Resource, value: &Value) -> Option<Value> {
    match value {
        Value::Array(rules) => {
            Some(rules.iter().filter(|rule| !is_confirmed(resource, rule)).cloned().collect())
        }
        _ if is_confirmed(resource, value) => None,
        _ => Some(value.clone()),
    }
}

/// Whether the annotation names an age or a date that stands somewhere in this value, such as `30` for `{"days": 30}`.
fn is_confirmed(resource: &Resource, value: &Value) -> bool {
    let age_or_date = match value {
        Value::Object(fields) => return fields.values().any(|field| is_confirmed(resource, field)),
        Value::Number(age) => age.to_string(),
        Value::String(date) if !date.is_empty() => date.clone(),
        _ => return false,
    };
    resource.confirms_expiry(&age_or_date) || resource.confirms_expiry(&format!("all:{age_or_date}"))
}
