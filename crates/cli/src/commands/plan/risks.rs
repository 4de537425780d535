//! Finds the planned writes that publish stored data, make Cloudflare delete it later, or start a bill.

use kinds::{Kind, Resource};
use serde_json::Value;

use super::action::Action;

/// The warnings about the create or update of one object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Risks {
    pub(super) published: Option<String>,
    pub(super) expiring: Vec<String>,
    /// Whether the resource's annotation does not confirm all of that.
    pub(super) has_unconfirmed_expiry: bool,
    pub(super) bills: Vec<String>,
}

impl Risks {
    pub(super) fn of(kind: &Kind, resource: &Resource, actions: &[Action]) -> Self {
        let mut risks = Self::default();
        for action in actions {
            let (body, diffs) = match action {
                Action::Create(body, more) => (Some(body), more),
                Action::Change(diffs) => (None, diffs),
                _ => continue,
            };
            let changed = Value::from_iter(diffs.iter().map(|diff| (diff.field, diff.to.clone())));
            for written in body.into_iter().chain([&changed]) {
                risks.published =
                    risks.published.or((kind.hooks.messages.publishes)(&resource.spec, written));
            }
            let is_create = matches!(action, Action::Create(..));
            let changes = is_create
                .then_some(None)
                .into_iter()
                .chain(diffs.iter().map(|it| Some((it.field, &it.from, &it.to))));
            risks
                .bills
                .extend(changes.filter_map(|change| (kind.hooks.messages.bills)(&resource.spec, change)));
            for diff in diffs {
                let expires = |to: &Value| (kind.hooks.messages.expires)(diff.field, &diff.from, to);
                risks.expiring.extend(expires(&diff.to));
                risks.has_unconfirmed_expiry |=
                    unconfirmed(resource, &diff.to).is_some_and(|rest| !expires(&rest).is_empty());
            }
        }
        risks.bills.dedup();
        risks
    }

    pub(super) fn lines(&self) -> Vec<String> {
        let expiring = self.expiring.iter().map(|what| format!("Cloudflare will delete {what}."));
        let bills = self.bills.iter().map(|charges| format!("This costs money: {charges}."));
        self.published.iter().cloned().chain(expiring).chain(bills).collect()
    }
}

/// Returns the part of a new value that the resource does not confirm. Each item of a list counts by itself.
fn unconfirmed(resource: &Resource, value: &Value) -> Option<Value> {
    match value {
        Value::Array(items) => {
            Some(items.iter().filter(|item| !is_confirmed(resource, item)).cloned().collect())
        }
        _ if is_confirmed(resource, value) => None,
        _ => Some(value.clone()),
    }
}

/// Whether the resource confirms an age or a date in a value.
fn is_confirmed(resource: &Resource, value: &Value) -> bool {
    let text = match value {
        Value::Object(fields) => return fields.values().any(|field| is_confirmed(resource, field)),
        Value::Number(age) => age.to_string(),
        Value::String(date) if !date.is_empty() => date.clone(),
        _ => return false,
    };
    resource.confirms_expiry(&text) || resource.confirms_expiry(&format!("all:{text}"))
}
