//! Simulates Cloudflare Access for a person who has a mail address.
//!
//! The address settles some rules. The others, such as a country or a group at the identity provider, depend on
//! circumstances, so the policies are evaluated once for each combination of them.

use std::collections::BTreeSet;

use kinds::json::{items, text};
use sandbox::cloudflare::{CloudObject, Cloudflare};
use serde_json::Value;

const LISTS: [&str; 3] = ["include", "require", "exclude"];

/// The rules that only a machine's credentials meet (docs, `access-controls/policies`).
const OF_MACHINES: [&str; 5] =
    ["service_token", "any_valid_service_token", "certificate", "common_name", "linked_app_token"];

/// The rules that an address settles.
const SETTLED: [&str; 4] = ["everyone", "email", "email_domain", "group"];

/// A visit has one country and one login method.
const EXCLUSIVE: [&str; 2] = ["geo", "login_method"];

/// The most conditions whose combinations are tried.
const CONDITIONS_MAX: usize = 8;

/// An address that no rule names.
const STRANGER: &str = "stranger@elsewhere.example";

/// When a person gets in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// In all circumstances.
    Always,
    /// In some circumstances.
    Sometimes,
    /// In none.
    Never,
}

/// The policies of an application, and the groups that they use.
#[derive(Debug)]
pub struct Door {
    /// In order of precedence, the reusable ones with their content.
    policies: Vec<Value>,
    groups: Vec<CloudObject>,
}

impl Door {
    /// Reads the application with this ID. Returns `None` if there is none, or if it has too many conditions.
    pub fn of(cloudflare: &Cloudflare, id: &str) -> Option<Self> {
        let application =
            cloudflare.objects_of("access-application").into_iter().find(|found| found.id == id)?;
        let mut door = Self { policies: items(&application.json, "policies").to_vec(), groups: Vec::new() };
        let mut unused = cloudflare.objects_of("access-group");
        while let Some(position) =
            unused.iter().position(|group| door.rules().any(|rule| rule["group"]["id"] == group.id))
        {
            door.groups.push(unused.swap_remove(position));
        }
        (door.conditions().len() <= CONDITIONS_MAX).then_some(door)
    }

    fn rules(&self) -> impl Iterator<Item = &Value> {
        let holders = self.policies.iter().chain(self.groups.iter().map(|group| &group.json));
        holders.flat_map(|holder| LISTS.map(|list| items(holder, list))).flatten()
    }

    /// The different rules that depend on circumstances.
    fn conditions(&self) -> Vec<&Value> {
        let mut conditions = Vec::new();
        for rule in self.rules() {
            let is_settled = SETTLED.iter().chain(&OF_MACHINES).any(|selector| rule[selector].is_object());
            if !is_settled && !conditions.contains(&rule) {
                conditions.push(rule);
            }
        }
        conditions
    }

    /// Whether all of its rules are about addresses, so that every answer is certain.
    pub(crate) fn goes_by_address(&self) -> bool {
        self.rules().all(|rule| SETTLED.iter().any(|selector| rule[selector].is_object()))
    }

    /// The addresses that its rules name, one more in each domain that they name, and a stranger's.
    pub fn sample_addresses(&self) -> BTreeSet<String> {
        let mut addresses = BTreeSet::from([STRANGER.to_owned()]);
        for rule in self.rules() {
            addresses.extend(rule["email"]["email"].as_str().map(str::to_lowercase));
            if let Some(domain) = rule["email_domain"]["domain"].as_str() {
                let domain = domain.trim_start_matches('@').to_lowercase();
                addresses.extend([format!("someone@{domain}"), format!("someone@below.{domain}")]);
            }
        }
        addresses
    }

    /// Returns when the person with this address gets in.
    pub fn admits(&self, address: &str) -> Admission {
        let conditions = self.conditions();
        let mut outcomes = BTreeSet::new();
        for combination in 0..1_usize << conditions.len() {
            let met = conditions.iter().enumerate().filter(|(bit, _)| combination >> bit & 1 == 1);
            let met = Vec::from_iter(met.map(|(_, rule)| *rule));
            let count = |selector: &str| met.iter().filter(|rule| rule[selector].is_object()).count();
            if EXCLUSIVE.iter().all(|selector| count(selector) <= 1) {
                outcomes.insert(self.lets_in(address, &met));
            }
        }
        match (outcomes.contains(&true), outcomes.contains(&false)) {
            (true, false) => Admission::Always,
            (true, true) => Admission::Sometimes,
            (false, _) => Admission::Never,
        }
    }

    /// Docs, `access-controls/policies`: bypass and service policies come first, and need no login. Then the first matching
    /// allow or block policy decides, and without a match Access denies.
    fn lets_in(&self, address: &str, met: &[&Value]) -> bool {
        let first = |address: Option<&str>, decisions: [&str; 2]| {
            let visit = Visit { groups: &self.groups, address, met };
            let mut policies =
                self.policies.iter().filter(|policy| decisions.contains(&text(policy, "decision")));
            policies
                .find(|policy| visit.matches(policy, self.groups.len()))
                .map(|policy| text(policy, "decision"))
        };
        first(None, ["bypass", "non_identity"]).is_some()
            || first(Some(address), ["allow", "deny"]) == Some("allow")
    }
}

/// One person in one set of circumstances.
struct Visit<'v> {
    groups: &'v [CloudObject],
    /// `None` before the login.
    address: Option<&'v str>,
    /// The conditions that hold.
    met: &'v [&'v Value],
}

impl Visit<'_> {
    /// Whether a policy or group applies: one `include` rule, every `require` rule and no `exclude` rule must match (docs,
    /// `access-controls/policies`). `depth` ends a circle of groups, which no source covers.
    fn matches(&self, holder: &Value, depth: usize) -> bool {
        let meets = |rule: &Value| self.meets(rule, depth);
        items(holder, "include").iter().any(meets)
            && items(holder, "require").iter().all(meets)
            && !items(holder, "exclude").iter().any(meets)
    }

    /// No source says that the case of an address is ignored, or that a domain leaves out its subdomains.
    fn meets(&self, rule: &Value, depth: usize) -> bool {
        if let Some(id) = rule["group"]["id"].as_str() {
            let group = self.groups.iter().find(|group| group.id == id);
            return depth > 0 && group.is_some_and(|group| self.matches(&group.json, depth - 1));
        }
        let has_address = |address: &str| {
            let domain = address.rsplit('@').next().unwrap_or_default();
            text(&rule["email"], "email").eq_ignore_ascii_case(address)
                || text(&rule["email_domain"], "domain").trim_start_matches('@').eq_ignore_ascii_case(domain)
        };
        rule["everyone"].is_object() || self.met.contains(&rule) || self.address.is_some_and(has_address)
    }
}

#[test]
fn order_lists_groups_and_circumstances_decide_who_gets_in() {
    use serde_json::json;

    let (bob, staff) = (
        json!({ "email": { "email": "Bob@example.com" } }),
        json!({ "email_domain": { "domain": "example.com" } }),
    );
    let [germany, france] = ["DE", "FR"].map(|country| json!({ "geo": { "country_code": country } }));
    let policy = |decision: &str, include: &Value| json!({ "decision": decision, "include": [include] });
    let narrowed = |list: &str, rules: Value| json!({ "decision": "allow", "include": [staff], list: rules });
    for (policies, admission) in [
        (vec![], Admission::Never),
        (vec![policy("allow", &staff)], Admission::Always),
        (vec![policy("allow", &staff), policy("deny", &bob)], Admission::Always),
        (vec![policy("deny", &bob), policy("allow", &staff)], Admission::Never),
        (vec![policy("deny", &germany), policy("allow", &staff)], Admission::Sometimes),
        (vec![policy("deny", &bob), policy("bypass", &germany)], Admission::Sometimes),
        (vec![policy("non_identity", &json!({ "any_valid_service_token": {} }))], Admission::Never),
        (vec![narrowed("exclude", json!([bob]))], Admission::Never),
        (vec![narrowed("require", json!([germany]))], Admission::Sometimes),
        (vec![narrowed("require", json!([germany, france]))], Admission::Never),
        (vec![narrowed("require", json!([{ "group": { "id": "missing" } }]))], Admission::Never),
    ] {
        let door = Door { policies, groups: Vec::new() };
        assert_eq!(door.admits("bob@example.com"), admission, "{door:?}");
    }
}
