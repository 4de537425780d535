//! Decides whom the policies of an application admit, by trying them on visitors whom no policy names.

use std::collections::BTreeMap;

use kinds::json::{as_items, as_text};
use kinds::names::routing::GROUP_KIND;
use kinds::{Key, Resource};
use serde_json::Value;

use super::result::Access;
use crate::model::finding::Entry;

/// Names a resource, or an object in Cloudflare that a resource may stand for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reference {
    Resource(Key),
    Id(String),
}

impl Reference {
    pub(super) fn id(&self) -> Option<&str> {
        match self {
            Self::Id(id) => Some(id),
            Self::Resource(_) => None,
        }
    }

    /// Reads an object that has either an `id` or the reference `field`.
    pub(super) fn read(holder: &Value, field: &str, namespace: &str) -> Self {
        match holder[field]["name"].as_str() {
            Some(name) => {
                Self::Resource(Key::new(holder[field]["namespace"].as_str().unwrap_or(namespace), name))
            }
            None => Self::Id(as_text(&holder["id"]).to_owned()),
        }
    }
}

/// A rule of a policy or a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Selector {
    Everyone,
    LoginMethod(Reference),
    Group(Reference),
    Country,
    /// It names people, devices or networks, and so matches no stranger.
    Named,
}

/// The rules of a policy or a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Rules {
    include: Vec<Selector>,
    require: Vec<Selector>,
    exclude: Vec<Selector>,
}

impl Rules {
    /// Reads a spec, or an object of Cloudflare.
    pub(super) fn read(spec: &Value, namespace: &str) -> Self {
        let selector = |rule: &Value| {
            if rule.get("everyone").is_some() {
                Selector::Everyone
            } else if let Some(method) = rule.get("loginMethod").or(rule.get("login_method")) {
                Selector::LoginMethod(Reference::read(method, "identityProviderRef", namespace))
            } else if let Some(group) = rule.get("group") {
                Selector::Group(Reference::read(group, "groupRef", namespace))
            } else if rule.get("geo").is_some() {
                Selector::Country
            } else {
                Selector::Named
            }
        };
        let [include, require, exclude] = ["include", "require", "exclude"].map(|list| {
            let mut selectors = Vec::from_iter(as_items(&spec[list]).iter().map(selector));
            selectors.sort();
            selectors.dedup();
            selectors.shrink_to_fit();
            selectors
        });
        Self { include, require, exclude }
    }

    pub(super) fn names_group(&self) -> bool {
        self.groups().next().is_some()
    }

    fn groups(&self) -> impl Iterator<Item = &Reference> {
        self.selectors().filter_map(|selector| match selector {
            Selector::Group(group) => Some(group),
            _ => None,
        })
    }

    pub(super) fn names_provider(&self) -> bool {
        self.selectors().any(|selector| matches!(selector, Selector::LoginMethod(_)))
    }

    fn selectors(&self) -> impl Iterator<Item = &Selector> {
        self.include.iter().chain(&self.require).chain(&self.exclude)
    }

    /// Whether it may match a stranger.
    pub(super) fn may_be_open(&self) -> bool {
        self.include.iter().any(|selector| *selector != Selector::Named)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Decision {
    Allow,
    Deny,
    Bypass,
    ServiceAuth,
}

/// A reusable policy, or one that belongs to an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Policy {
    /// How a message calls it.
    title: String,
    decision: Decision,
    pub(super) rules: Rules,
}

impl Policy {
    pub(super) fn read(title: String, spec: &Value, namespace: &str) -> Self {
        let decision = match as_text(&spec["decision"]) {
            "deny" => Decision::Deny,
            "bypass" => Decision::Bypass,
            "non_identity" => Decision::ServiceAuth,
            _ => Decision::Allow,
        };
        Self { title, decision, rules: Rules::read(spec, namespace) }
    }
}

/// An entry of an application's list of policies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Listed {
    Own(Policy),
    Reusable(Reference),
}

/// What an application says about who may enter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Policies {
    pub(super) listed: Vec<Listed>,
    /// The providers that it offers. Empty means all.
    pub(super) providers: Vec<Reference>,
}

impl Policies {
    pub(super) fn of(application: &Resource) -> Self {
        let namespace = &application.metadata.namespace;
        let listed = |entry: &Value| match entry["name"].as_str() {
            Some(name) if entry.get("decision").is_some() => {
                Listed::Own(Policy::read(format!("its policy {name:?}"), entry, namespace))
            }
            _ => Listed::Reusable(Reference::read(entry, "policyRef", namespace)),
        };
        let providers = as_items(&application.spec["allowedIdps"]).iter();
        Self {
            listed: as_items(&application.spec["policies"]).iter().map(listed).collect(),
            providers: providers
                .map(|entry| Reference::read(entry, "identityProviderRef", namespace))
                .collect(),
        }
    }
}

/// Finds what policies refer to. `None` means that the cluster does not have it.
pub(super) trait Directory {
    fn policy(&self, reference: &Reference) -> Option<&Policy>;
    fn group(&self, reference: &Reference) -> Option<&Rules>;
    /// Whether a provider lets anybody log in with a PIN that it mails.
    fn is_pin(&self, reference: &Reference) -> Option<bool>;
}

/// Whom an application admits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Admission {
    pub(super) entry: Entry,
    pub(super) access: Access,
    /// Names the policy that decides. Empty if there is nothing to say.
    pub(super) why: String,
    /// Whether strangers get through a policy that looks as if it kept them out.
    pub(super) is_open: bool,
}

/// Whether a rule matches a visitor, from no to yes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    No,
    /// It refers to a group or a provider that the cluster does not have.
    Maybe,
    Yes,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Visitor {
    /// Has not logged in.
    Anonymous,
    /// Has logged in with a one-time PIN, for a mail address that no policy names.
    Stranger,
    /// A stranger in a country that a rule of `include` names.
    Resident,
}

fn is_pin(provider: &Reference, directory: &dyn Directory) -> Match {
    match directory.is_pin(provider) {
        Some(true) => Match::Yes,
        Some(false) => Match::No,
        None => Match::Maybe,
    }
}

fn matches(rules: &Rules, visitor: Visitor, directory: &dyn Directory) -> Match {
    matches_given(&judge_groups(rules, visitor, directory), rules, visitor, directory)
}

/// Judges each group once, after the groups that it names. Any namespace can write groups, so the walk keeps its own stack.
fn judge_groups<'r>(
    rules: &'r Rules,
    visitor: Visitor,
    directory: &'r dyn Directory,
) -> BTreeMap<&'r Reference, Match> {
    let mut groups = BTreeMap::new();
    let mut stack = Vec::from_iter(rules.groups().map(GroupStep::Enter));
    while let Some(step) = stack.pop() {
        match step {
            GroupStep::Enter(group) if groups.contains_key(group) => {}
            GroupStep::Enter(group) => {
                let Some(rules) = directory.group(group) else { continue };
                // In a cycle, a group that is still being judged adds nothing.
                groups.insert(group, Match::No);
                stack.push(GroupStep::Judge(group, rules));
                stack.extend(rules.groups().map(GroupStep::Enter));
            }
            GroupStep::Judge(group, rules) => {
                let matched = matches_given(&groups, rules, visitor, directory);
                groups.insert(group, matched);
            }
        }
    }
    groups
}

/// A step of the walk over nested groups.
enum GroupStep<'r> {
    Enter(&'r Reference),
    Judge(&'r Reference, &'r Rules),
}

/// Judges rules by the results of their groups. A group without a result is not in the cluster.
fn matches_given(
    groups: &BTreeMap<&Reference, Match>,
    rules: &Rules,
    visitor: Visitor,
    directory: &dyn Directory,
) -> Match {
    let of_selector = |selector: &Selector| match selector {
        Selector::Everyone => Match::Yes,
        Selector::LoginMethod(provider) if visitor != Visitor::Anonymous => is_pin(provider, directory),
        Selector::Group(group) => groups.get(group).copied().unwrap_or(Match::Maybe),
        Selector::LoginMethod(_) | Selector::Country | Selector::Named => Match::No,
    };
    if rules.exclude.iter().any(|selector| of_selector(selector) == Match::Yes) {
        return Match::No;
    }
    // One rule of `include` is enough, but all of `require` must match.
    let mut included = rules.include.iter().map(of_selector).max().unwrap_or(Match::No);
    if visitor == Visitor::Resident && rules.include.contains(&Selector::Country) {
        included = Match::Yes;
    }
    rules.require.iter().map(of_selector).fold(included, Match::min)
}

/// Returns whom one policy admits. `can_log_in` says whether a stranger gets as far as this policy.
fn admitted(policy: &Policy, can_log_in: Match, directory: &dyn Directory) -> Admission {
    let matched_by = |visitor| matches(&policy.rules, visitor, directory);
    let matched = match policy.decision {
        Decision::Allow => matched_by(Visitor::Stranger).max(matched_by(Visitor::Resident)).min(can_log_in),
        _ => matched_by(Visitor::Anonymous),
    };
    let (entry, access, effect) = match (policy.decision, matched) {
        (Decision::Deny, _) => (Entry::Nobody, Access::Protected, ""),
        (_, Match::Maybe) => (
            Entry::Unknown,
            Access::Unknown,
            "depends on a group or a login method that is not in this cluster, and may admit anybody",
        ),
        (Decision::Bypass, Match::Yes) if policy.rules.exclude.is_empty() => {
            (Entry::Public, Access::Public, "lets everyone bypass Access")
        }
        (Decision::Bypass, Match::Yes) => {
            (Entry::Public, Access::Partial, "lets most visitors bypass Access")
        }
        (Decision::Bypass, Match::No) => (Entry::Login, Access::Partial, "lets some visitors bypass Access"),
        (Decision::ServiceAuth, Match::Yes) => {
            (Entry::Public, Access::Partial, "admits everyone without a login")
        }
        (Decision::Allow, Match::Yes) => {
            (Entry::Anybody, Access::Partial, "admits anybody with a mail address")
        }
        (Decision::Allow | Decision::ServiceAuth, Match::No) => (Entry::Login, Access::Protected, ""),
    };
    let mut why = if effect.is_empty() { String::new() } else { format!("{} {effect}", policy.title) };
    if entry == Entry::Anybody
        && let Some(group) = open_group(&policy.rules, directory)
    {
        why = format!("{why} through {GROUP_KIND} {group}");
    }
    let is_open =
        matched == Match::Yes && [Decision::Allow, Decision::ServiceAuth].contains(&policy.decision);
    Admission { entry, access, why, is_open }
}

/// Returns an included group that strangers belong to.
fn open_group<'r>(rules: &'r Rules, directory: &dyn Directory) -> Option<&'r Key> {
    let groups = judge_groups(rules, Visitor::Resident, directory);
    rules.include.iter().find_map(|selector| {
        let Selector::Group(group @ Reference::Resource(key)) = selector else { return None };
        (groups.get(group) == Some(&Match::Yes)).then_some(key)
    })
}

/// Returns whom the most open policy of an application admits.
pub(super) fn admission(policies: &Policies, directory: &dyn Directory) -> Admission {
    let offers_pin = policies.providers.iter().map(|provider| is_pin(provider, directory)).max();
    let mut can_log_in = offers_pin.unwrap_or(Match::Yes);
    let mut most_open =
        Admission { entry: Entry::Nobody, access: Access::Protected, why: String::new(), is_open: false };
    for listed in &policies.listed {
        let policy = match listed {
            Listed::Own(policy) => Some(policy),
            Listed::Reusable(reference) => directory.policy(reference),
        };
        let next = match policy {
            Some(policy) => admitted(policy, can_log_in, directory),
            None => Admission {
                entry: Entry::Unknown,
                access: Access::Unknown,
                why: "one of its policies is not in this cluster, and may be a bypass".to_owned(),
                is_open: false,
            },
        };
        if (next.entry, next.access) < (most_open.entry, most_open.access) {
            most_open = next;
        }
        // The first policy that matches a user decides.
        let denies_strangers = |policy: &Policy| {
            policy.decision == Decision::Deny
                && matches(&policy.rules, Visitor::Stranger, directory) == Match::Yes
        };
        if policy.is_some_and(denies_strangers) {
            can_log_in = Match::No;
        }
    }
    most_open
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use serde_json::json;

    use super::*;

    /// Groups whose IDs are their positions.
    struct Groups {
        rules: Vec<Rules>,
        lookups: Cell<usize>,
    }

    impl Groups {
        /// Each group includes the groups that `included` names, and the last one also everyone.
        fn new(count: usize, included: impl Fn(usize) -> Vec<usize>) -> Self {
            let group = |number: usize| {
                let groups =
                    included(number).into_iter().map(|id| json!({ "group": { "id": id.to_string() } }));
                let everyone = (number + 1 == count).then(|| json!({ "everyone": {} }));
                Rules::read(&json!({ "include": Vec::from_iter(groups.chain(everyone)) }), "")
            };
            Self { rules: (0..count).map(group).collect(), lookups: Cell::new(0) }
        }
    }

    impl Directory for Groups {
        fn policy(&self, _: &Reference) -> Option<&Policy> {
            None
        }

        fn group(&self, reference: &Reference) -> Option<&Rules> {
            self.lookups.set(self.lookups.get() + 1);
            assert!(self.lookups.get() <= self.rules.len(), "a group is visited twice");
            self.rules.get(reference.id()?.parse::<usize>().ok()?)
        }

        fn is_pin(&self, _: &Reference) -> Option<bool> {
            None
        }
    }

    #[test]
    fn groups_that_include_each_other_are_visited_once() {
        let groups = Groups::new(14, |own| (0..14).filter(|other| *other != own).collect());
        assert_eq!(matches(&groups.rules[0], Visitor::Stranger, &groups), Match::Yes);
    }

    #[test]
    fn a_long_chain_of_groups_is_followed_to_its_end() {
        let count = 20_000;
        let groups = Groups::new(count, |own| Vec::from_iter((own + 1 < count).then_some(own + 1)));
        assert_eq!(matches(&groups.rules[0], Visitor::Stranger, &groups), Match::Yes);
    }
}
