//! Defines the observed state of a phase: its entry point, and the resource that each rule belongs to.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::text;
use serde_json::Value;

use crate::Observed;
use crate::hold::Hold;
use crate::unit::MemberId;

/// The state that the members of a [`UnitKey::Phase`](crate::UnitKey::Phase) share within one reconcile.
#[derive(Clone, Debug, Default)]
pub struct Phase {
    /// The entry point, from the last read or write response.
    pub entry_point: Observed<EntryPoint>,
    /// The member that each ref belongs to.
    pub owners: BTreeMap<String, MemberId>,
    /// The member that each adopted rule belongs to, by the rule's ID.
    pub adopted: BTreeMap<String, MemberId>,
    /// The IDs of the rules that this reconcile deleted. A read that lags may still show them.
    pub deleted: BTreeSet<String>,
    /// Set once Cloudflare has rejected a create because the phase is full, which applies to every other create too.
    pub full: Option<Hold>,
    /// The member whose write may have been rejected because the entry point had changed since it was read, and the
    /// revision that the write was planned from.
    pub doubted: Option<(MemberId, Option<(String, u64)>)>,
}

/// The ruleset that a zone runs in one phase.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryPoint {
    /// The ruleset's ID.
    pub id: String,
    /// The version, which every write increments.
    pub version: u64,
    /// The rules, in the order in which they run.
    pub rules: Vec<Value>,
}

/// A summary of one rule, for showing the order of a phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedRule {
    /// The rule's ID.
    pub id: String,
    /// The rule's ref.
    pub reference: String,
    /// The rule's description, which the dashboard shows as its name.
    pub description: String,
    /// The resource that manages the rule, if any.
    pub resource: Option<MemberId>,
}

impl EntryPoint {
    /// Parses a response. Returns `None` if it is not a ruleset, so that it is never mistaken for an empty one.
    #[must_use]
    pub fn parse(mut ruleset: Value) -> Option<Self> {
        let id = Some(text(&ruleset, "id").to_owned()).filter(|id| !id.is_empty())?;
        let version = ruleset["version"].as_str()?.parse().unwrap_or_default();
        let rules = match ruleset["rules"].take() {
            Value::Null => Vec::new(),
            Value::Array(rules) if rules.iter().all(|rule| !text(rule, "id").is_empty()) => rules,
            _ => return None,
        };
        Some(Self { id, version, rules })
    }

    /// Identifies this state of the entry point.
    pub fn revision(&self) -> (String, u64) {
        (self.id.clone(), self.version)
    }
}

impl Phase {
    /// Returns the rules in order, or none if there is no entry point.
    pub fn rules(&self) -> &[Value] {
        self.entry_point.seen().map_or(&[], |entry_point| &entry_point.rules)
    }

    /// Returns the resource that a rule belongs to.
    pub fn owner(&self, rule: &Value) -> Option<&MemberId> {
        self.owners.get(text(rule, "ref")).or_else(|| self.adopted.get(text(rule, "id")))
    }

    /// Summarizes the rules of an entry point of this phase.
    #[must_use]
    pub fn list(&self, entry_point: Option<&EntryPoint>) -> Vec<ListedRule> {
        let listed = |rule: &Value| ListedRule {
            id: text(rule, "id").to_owned(),
            reference: text(rule, "ref").to_owned(),
            description: text(rule, "description").to_owned(),
            resource: self.owner(rule).cloned(),
        };
        entry_point.into_iter().flat_map(|entry_point| &entry_point.rules).map(listed).collect()
    }
}
