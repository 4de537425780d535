//! Cloudflare's managed rulesets, each with a few of its rules, and the validation of rules that deploy them.

use serde_json::{Value, json};

use super::error;
use super::phase::Phase;
use super::validator::Validator;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::{count_of, items};

/// The sandbox never updates a managed ruleset.
const UPDATED: &str = "2026-01-01T00:00:00.000000Z";

/// A ruleset that Cloudflare maintains.
pub(super) struct ManagedRuleset {
    pub(super) id: &'static str,
    name: &'static str,
    /// The smallest plan that may deploy it.
    plan: Plan,
    /// The ID and categories of each rule.
    rules: &'static [(&'static str, &'static [&'static str])],
}

const CATALOGUE: [ManagedRuleset; 4] = [
    ManagedRuleset {
        id: "77454fe2d30c4220b5701f6fdfb893ba",
        name: "Cloudflare Managed Free Ruleset",
        plan: Plan::Free,
        rules: &[
            ("f0000000000000000000000000000001", &["log4j", "remote-code-execution"]),
            ("f0000000000000000000000000000002", &["shellshock", "remote-code-execution"]),
            ("f0000000000000000000000000000003", &["wordpress"]),
        ],
    },
    ManagedRuleset {
        id: "efb7b8c949ac4650a09736fc376e9aee",
        name: "Cloudflare Managed Ruleset",
        plan: Plan::Pro,
        rules: &[
            ("5de7edfa648c4d6891dc3e7f84534ffa", &["wordpress", "xss"]),
            ("e3a567afc347477d9702d9047e97d760", &["drupal", "sqli"]),
            ("c0000000000000000000000000000003", &["joomla", "log4j"]),
        ],
    },
    ManagedRuleset {
        id: "4814384a9e5d4991b9815dcfc25d2f1f",
        name: "Cloudflare OWASP Core Ruleset",
        plan: Plan::Pro,
        rules: &[
            ("a0000000000000000000000000000001", &["paranoia-level-1"]),
            ("a0000000000000000000000000000002", &["paranoia-level-2"]),
            ("a0000000000000000000000000000003", &["paranoia-level-3"]),
            ("a0000000000000000000000000000004", &["paranoia-level-4"]),
            ("6179ae15870a4bb7b2d480d4843b323c", &["anomaly-score"]),
        ],
    },
    ManagedRuleset {
        id: "c2e184081120413c86c3ab7e14069605",
        name: "Cloudflare Exposed Credentials Check Ruleset",
        plan: Plan::Pro,
        rules: &[("e0000000000000000000000000000001", &["wordpress"])],
    },
];

/// The managed rulesets that a plan includes.
pub(super) fn of_plan(plan: Plan) -> impl Iterator<Item = &'static ManagedRuleset> {
    CATALOGUE.iter().filter(move |ruleset| ruleset.plan <= plan)
}

impl ManagedRuleset {
    /// The ruleset as a list returns it.
    pub(super) fn summary(&self) -> Value {
        json!({
            "id": self.id,
            "name": self.name,
            "description": "",
            "kind": "managed",
            "phase": Phase::Managed.name(),
            "version": "1",
            "last_updated": UPDATED,
        })
    }

    pub(super) fn json(&self) -> Value {
        let rule = |(id, categories): &(&str, &[&str])| {
            json!({
                "id": id,
                "ref": id,
                "version": "1",
                "last_updated": UPDATED,
                "action": "block",
                "categories": categories,
                "enabled": true,
            })
        };
        let mut json = self.summary();
        json["rules"] = self.rules.iter().map(rule).collect();
        json
    }
}

/// The real rules change weekly, so any ID counts that is not a placeholder of one repeated digit.
fn may_be_rule(id: &Value) -> bool {
    let id = id.as_str().unwrap_or_default().as_bytes();
    id.len() == 32 && id.iter().all(u8::is_ascii_hexdigit) && id.iter().any(|digit| *digit != id[0])
}

fn may_be_category(name: &Value) -> bool {
    name.as_str().is_some_and(|name| !name.contains(|it: char| it.is_uppercase() || it.is_whitespace()))
}

impl Validator<'_> {
    /// Checks the IDs and categories in the parameters of an `execute` rule.
    pub(super) fn deployment(&mut self, pointer: &str, parameters: &Value) {
        let (id, id_pointer) = (&parameters["id"], format!("{pointer}/id"));
        let Some(ruleset) = self.managed_ruleset(&id_pointer, id) else { return };
        if self.plan < ruleset.plan {
            let message =
                format!("'{}' is not allowed for id because not entitled to execute it", ruleset.id);
            self.problems.plain(error::NOT_ENTITLED, &id_pointer, message);
        }
        // What paid plans answer is not known.
        if let Some(level) = parameters["overrides"].get("sensitivity_level")
            && self.plan == Plan::Free
        {
            let (pointer, reason) =
                (format!("{pointer}/overrides/sensitivity_level"), "the ruleset has no sensitivity");
            self.problems.invalid(error::RULESET_SENSITIVITY, &pointer, level, reason);
        }
        type Exists = fn(&Value) -> bool;
        let lists: [(&str, &str, Exists, u32, u32); 2] = [
            ("categories", "category", may_be_category, error::UNKNOWN_CATEGORY, error::CATEGORY_TWICE),
            ("rules", "id", may_be_rule, error::UNKNOWN_RULE, error::RULE_TWICE),
        ];
        for (list, key, exists, unknown, twice) in lists {
            let mut seen = Vec::new();
            for (index, item) in items(&parameters["overrides"][list]).iter().enumerate() {
                let (pointer, name) = (format!("{pointer}/overrides/{list}/{index}/{key}"), &item[key]);
                if !exists(name) {
                    self.problems.invalid(unknown, &pointer, name, "the ruleset does not contain it");
                } else if seen.contains(&name) {
                    self.problems.invalid(twice, &pointer, name, "it is overridden more than once");
                } else {
                    seen.push(name);
                }
                if count_of(item, &["action", "enabled", "score_threshold", "sensitivity_level"]) == 0 {
                    self.problems.invalid(error::EMPTY_OVERRIDE, &pointer, name, "its override is empty");
                }
            }
        }
    }

    /// Checks the IDs in the parameters of a `skip` rule.
    pub(super) fn skipped_rules(&mut self, pointer: &str, parameters: &Value) {
        for (index, id) in items(&parameters["rulesets"]).iter().enumerate() {
            self.managed_ruleset(&format!("{pointer}/rulesets/{index}"), id);
        }
        let pointer = format!("{pointer}/rules");
        for (id, rules) in parameters["rules"].as_object().into_iter().flatten() {
            self.managed_ruleset(&pointer, &id.as_str().into());
            for rule in items(rules).iter().filter(|rule| !may_be_rule(rule)) {
                self.problems.invalid(error::UNKNOWN_RULE, &pointer, rule, "the ruleset does not contain it");
            }
        }
    }

    fn managed_ruleset(&mut self, pointer: &str, id: &Value) -> Option<&'static ManagedRuleset> {
        let found = CATALOGUE.iter().find(|ruleset| id == ruleset.id);
        // The catalogue has no rulesets of the other phases.
        if found.is_none() && self.target.phase == Phase::Managed {
            self.problems.invalid(error::UNKNOWN_RULESET, pointer, id, "the ruleset does not exist");
        }
        found
    }
}
