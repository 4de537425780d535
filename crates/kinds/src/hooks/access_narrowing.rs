//! Finds the part of an edit of a policy or a group that takes access away, for when the rest must wait.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::access_policy::with_duration;
use super::access_rules::{self, LISTS};
use crate::generated::access_policy::KIND as POLICY;
use crate::json::{items, put, text};

/// What being matched by a policy or a group does to a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// It lets them in, or does nothing.
    Admits,
    /// It keeps them out.
    KeepsOut,
    /// It lets them in at one place, and keeps them out of another.
    Both,
}

impl Effect {
    /// Returns the effect of a policy, from its spec or its object.
    #[must_use]
    pub fn of_policy(policy: &Value) -> Self {
        if policy["decision"] == "deny" { Self::KeepsOut } else { Self::Admits }
    }

    /// Returns the effect of the group with this ID, given the account's groups, reusable policies and applications.
    #[must_use]
    pub fn of_group(id: &str, objects: &[Value]) -> Self {
        let mut users = BTreeMap::<&str, Vec<(&Value, bool)>>::new();
        for holder in objects.iter().flat_map(|object| items(object, "policies").iter().chain([object])) {
            for list in LISTS {
                for group in items(holder, list).iter().filter_map(|rule| rule["group"]["id"].as_str()) {
                    users.entry(group).or_default().push((holder, list == "exclude"));
                }
            }
        }
        let (mut effects, mut visited, mut open) = (BTreeSet::new(), BTreeSet::new(), vec![(id, false)]);
        while let Some((group, is_negated)) = open.pop() {
            if !visited.insert((group, is_negated)) {
                continue;
            }
            for (user, excludes) in users.get(group).into_iter().flatten() {
                let is_negated = is_negated != *excludes;
                if user["decision"].is_null() {
                    open.push((text(user, "id"), is_negated));
                } else if is_negated == (user["decision"] == "deny") {
                    effects.insert(Self::Admits);
                } else {
                    effects.insert(Self::KeepsOut);
                }
            }
        }
        if effects.len() > 1 { Self::Both } else { effects.pop_first().unwrap_or(Self::Admits) }
    }
}

/// A rule that stands in where Cloudflare requires one. No request comes from this address.
pub(super) fn nobody() -> Value {
    json!({ "ip": { "ip": "0.0.0.0/32" } })
}

/// Returns the request that leaves a policy or a group as it is.
pub(super) fn unchanged(stored: &Value) -> Value {
    let mut body = json!({});
    for field in POLICY.fields {
        if let Some(value) = stored.pointer(field.wire).filter(|value| !value.is_null()) {
            put(&mut body, field.wire, value.clone());
        }
    }
    if stored["decision"].is_null() { body } else { with_duration(body) }
}

/// Returns the request that applies only those changes of `wanted` that let nobody in. `effect` is that of the stored object.
#[must_use]
pub fn narrowed(stored: &Value, wanted: &Value, effect: Effect) -> Value {
    let mut body = unchanged(stored);
    let is_same_sort = Effect::of_policy(stored) == Effect::of_policy(wanted);
    match effect {
        // A policy that denies admits nobody, whatever its rules are.
        Effect::Admits if !is_same_sort => return wanted.clone(),
        Effect::Admits => {
            let mut include = common(stored, wanted, "include");
            if include.is_empty() {
                include.push(nobody());
            }
            body["include"] = include.into();
            body["require"] = joined(stored, wanted, "require").into();
            body["exclude"] = joined(stored, wanted, "exclude").into();
            if wanted["decision"] == "allow" {
                body["decision"] = "allow".into();
            }
        }
        // `require` stays, because a typo in it would otherwise keep out everybody who is included.
        Effect::KeepsOut if is_same_sort => {
            body["include"] = joined(stored, wanted, "include").into();
            body["exclude"] = common(stored, wanted, "exclude").into();
        }
        Effect::KeepsOut | Effect::Both => {}
    }
    body
}

/// Returns one text for all spellings of a rule.
fn spelling(rule: &Value) -> String {
    access_rules::canonical(&POLICY, &json!({ "include": [rule] }))["include"].to_string()
}

/// The rules of a list that both have.
fn common(stored: &Value, wanted: &Value, list: &str) -> Vec<Value> {
    let wanted = BTreeSet::from_iter(items(wanted, list).iter().map(spelling));
    items(stored, list).iter().filter(|rule| wanted.contains(&spelling(rule))).cloned().collect()
}

/// The rules of a list that either has.
fn joined(stored: &Value, wanted: &Value, list: &str) -> Vec<Value> {
    let known = BTreeSet::from_iter(items(stored, list).iter().chain([&nobody()]).map(spelling));
    let added = items(wanted, list).iter().filter(|rule| !known.contains(&spelling(rule)));
    items(stored, list).iter().chain(added).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_exclusion_and_each_denial_turns_the_effect_of_a_group_around() {
        let user = |id: &str, decision: Option<&str>, list: &str, group: &str| {
            let rules = json!([{ "group": { "id": group } }]);
            json!({ "id": id, "decision": decision, list: rules })
        };
        let (allow, deny) = (Some("allow"), Some("deny"));
        for (objects, expected) in [
            (vec![], Effect::Admits),
            (vec![user("p", allow, "require", "g"), user("q", deny, "exclude", "g")], Effect::Admits),
            (vec![user("p", allow, "exclude", "g"), user("q", deny, "include", "g")], Effect::KeepsOut),
            (vec![json!({ "policies": [user("p", deny, "require", "g")] })], Effect::KeepsOut),
            (
                vec![user("outer", None, "exclude", "g"), user("p", allow, "include", "outer")],
                Effect::KeepsOut,
            ),
            (vec![user("outer", None, "exclude", "g"), user("p", deny, "include", "outer")], Effect::Admits),
            (vec![user("p", allow, "include", "g"), user("q", allow, "exclude", "g")], Effect::Both),
            (vec![user("g", None, "exclude", "g"), user("p", allow, "include", "g")], Effect::Both),
        ] {
            assert_eq!(Effect::of_group("g", &objects), expected, "{objects:?}");
        }
    }
}
