//! The stored entry point rulesets and their rules, with their JSON representations.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::phase::Phase;
use crate::cloudflare::state::stamp;

/// The entry points of all zones and accounts, by their ID and the phase.
#[derive(Default)]
pub(in crate::cloudflare::products) struct Rulesets(BTreeMap<String, BTreeMap<Phase, Ruleset>>);

impl Rulesets {
    pub(super) fn get(&self, zone: &str, phase: Phase) -> Option<&Ruleset> {
        self.0.get(zone)?.get(&phase)
    }

    pub(super) fn in_zone(&self, zone: &str) -> impl Iterator<Item = &Ruleset> + use<'_> {
        self.0.get(zone).into_iter().flat_map(BTreeMap::values)
    }

    /// Every entry point with the ID of its zone.
    pub(super) fn all(&self) -> impl Iterator<Item = (&String, &Ruleset)> {
        self.0.iter().flat_map(|(zone, rulesets)| rulesets.values().map(move |ruleset| (zone, ruleset)))
    }

    pub(super) fn insert(&mut self, zone: &str, ruleset: Ruleset) {
        self.0.entry(zone.to_owned()).or_default().insert(ruleset.phase, ruleset);
    }

    pub(super) fn remove(&mut self, zone: &str, phase: Phase) -> Option<Ruleset> {
        self.0.get_mut(zone)?.remove(&phase)
    }
}

/// The entry point of one phase in one zone.
#[derive(Clone)]
pub(super) struct Ruleset {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) description: String,
    pub(super) phase: Phase,
    pub(super) version: u64,
    pub(super) updated: Timestamp,
    pub(super) rules: Vec<Arc<RuleVersion>>,
}

impl Ruleset {
    /// The ruleset as a list returns it.
    pub(super) fn summary(&self) -> Value {
        json!({
            "id": self.id,
            "name": self.name,
            "description": self.description,
            "kind": self.phase.kind(),
            "phase": self.phase.name(),
            "version": self.version.to_string(),
            "last_updated": stamp(self.updated),
        })
    }

    /// The ruleset as a read returns it. Every write returns this too, so the rules are not serialised again.
    pub(super) fn text(&self) -> String {
        let summary = self.summary().to_string();
        let members = summary.strip_suffix('}').unwrap_or_default();
        if self.rules.is_empty() {
            return format!(r#"{members},"rules":null}}"#);
        }
        let rules: Vec<&str> = self.rules.iter().map(|rule| rule.text.as_str()).collect();
        format!(r#"{members},"rules":[{}]}}"#, rules.join(","))
    }

    pub(super) fn json(&self) -> Value {
        serde_json::from_str(&self.text()).unwrap_or_default()
    }

    pub(super) fn index_of(&self, rule_id: &str) -> Option<usize> {
        self.rules.iter().position(|rule| rule.id == rule_id)
    }
}

/// One version of a rule.
pub(super) struct RuleVersion {
    pub(super) id: String,
    pub(super) reference: String,
    pub(super) version: u64,
    /// The members that a client sets, apart from the ref.
    pub(super) definition: Value,
    /// The names of the lists in its expressions.
    pub(super) lists: BTreeSet<String>,
    /// The rule as the API returns it.
    text: String,
}

impl RuleVersion {
    pub(super) fn new(
        id: String,
        reference: String,
        version: u64,
        definition: Value,
        lists: BTreeSet<String>,
        now: Timestamp,
    ) -> Self {
        let mut json =
            json!({ "id": id, "ref": reference, "version": version.to_string(), "last_updated": stamp(now) });
        json_patch::merge(&mut json, &definition);
        Self { id, reference, version, definition, lists, text: json.to_string() }
    }

    /// The rule as the API returns it, plus its phase.
    pub(super) fn view(&self, phase: Phase) -> Value {
        let mut view: Value = serde_json::from_str(&self.text).unwrap_or_default();
        view["phase"] = phase.name().into();
        view
    }

    /// The ID of the managed ruleset that the rule deploys.
    pub(super) fn deploys(&self) -> Option<&str> {
        self.definition["action_parameters"]["id"].as_str()
    }
}
