//! Decides whether the rules of a policy or a group match a stranger, who is somebody whom no rule names, or one person.
//!
//! A rule names nobody if anybody can meet it: by signing up with a login method or a mail provider, by being in a country, by
//! having a risk score, or by installing an app.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use kinds::hooks::access_require::Unmeetable;

use crate::access_rules::{LoginMethod, Reference, Rules, Selector, Selectors};

/// Finds what rules refer to. `None` means that it is not known.
pub(super) trait Lookup {
    fn group(&self, reference: &Reference) -> Option<&Rules>;
    fn login_method(&self, provider: &Reference) -> Option<LoginMethod>;
}

/// The visitors that rules match, from none to all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Matched {
    Nobody,
    /// The rules refer to a group or a provider that is not known, or have an unknown type.
    Unknown,
    /// Those in a country, with an address at a mail provider, or with an app. Of one person, some of their visits.
    Part,
    All,
}

impl Matched {
    /// Returns the visitors that are left if these are excluded.
    const fn others(self) -> Self {
        match self {
            Self::Nobody => Self::All,
            Self::Unknown | Self::Part => Self::Part,
            Self::All => Self::Nobody,
        }
    }
}

/// A rule, with the group that has it unless the policy does.
pub(super) struct Located<'r> {
    pub(super) group: Option<&'r Reference>,
    pub(super) rule: &'r Selector,
}

/// A step of the walk over nested groups.
enum GroupStep<'r> {
    Enter(&'r Reference),
    Judge(&'r Reference, &'r Rules),
}

/// How far the visitors are among those that rules name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Named<'r> {
    Never,
    /// Some of them use a network that a rule names.
    ByAddress,
    /// They are all visitors, so some of them meet any one rule.
    Always,
    /// They are the visits of the person with this address, from any place and with any device.
    Person(&'r str),
}

/// The visitors who have logged in with one method, or who have not logged in.
pub(super) struct Visitors<'r> {
    method: Option<LoginMethod>,
    named: Named<'r>,
    lookup: &'r dyn Lookup,
    /// Who of them is in each group that was judged so far.
    groups: BTreeMap<&'r Reference, Matched>,
    /// For each of those groups that is empty because of a contradiction, that contradiction.
    unmeetable: BTreeMap<&'r Reference, Unmeetable>,
}

impl<'r> Visitors<'r> {
    pub(super) fn new(method: Option<LoginMethod>, lookup: &'r dyn Lookup) -> Self {
        Self { method, named: Named::Never, lookup, groups: BTreeMap::new(), unmeetable: BTreeMap::new() }
    }

    /// Those who have not logged in, but may use a network that a rule names.
    pub(super) fn inside(lookup: &'r dyn Lookup) -> Self {
        Self { named: Named::ByAddress, ..Self::new(None, lookup) }
    }

    /// All visitors, including the users that rules name.
    pub(super) fn and_users(lookup: &'r dyn Lookup) -> Self {
        Self { named: Named::Always, ..Self::new(None, lookup) }
    }

    /// The person with an address in lower case. Before they have logged in, no rule about their identity matches.
    pub(super) fn person(address: &'r str, is_logged_in: bool, lookup: &'r dyn Lookup) -> Self {
        Self {
            named: Named::Person(address),
            ..Self::new(is_logged_in.then_some(LoginMethod::Closed), lookup)
        }
    }

    fn deciding<'s>(&self, list: &'s Selectors) -> impl Iterator<Item = &'s Selector> + use<'s> {
        list.deciding(if let Named::Person(address) = self.named { address } else { "" })
    }

    /// Returns the contradiction that keeps all of them from matching, and whether a group has it instead of the `rules`.
    pub(super) fn contradiction(&mut self, rules: &'r Rules) -> Option<(Unmeetable, bool)> {
        if self.matched_by(rules) != Matched::Nobody {
            return None;
        }
        Some((self.cause(rules)?, rules.unmeetable.is_none()))
    }

    /// Returns the contradiction in rules that match nobody, or in a group that they need.
    fn cause(&self, rules: &Rules) -> Option<Unmeetable> {
        let of_group = |selector: &Selector| match selector {
            Selector::Group(group) => self.unmeetable.get(&**group).copied(),
            _ => None,
        };
        rules
            .unmeetable
            .or_else(|| self.deciding(&rules.require).chain(self.deciding(&rules.include)).find_map(of_group))
    }

    /// Judges each group once, after the groups that it names. Any namespace can write groups, so the walk keeps its own stack.
    pub(super) fn matched_by(&mut self, rules: &'r Rules) -> Matched {
        let mut stack = Vec::from_iter(rules.groups().map(GroupStep::Enter));
        while let Some(step) = stack.pop() {
            match step {
                GroupStep::Enter(group) if self.groups.contains_key(group) => {}
                GroupStep::Enter(group) => {
                    let Some(rules) = self.lookup.group(group) else { continue };
                    // In a cycle, a group that is still being judged adds nothing.
                    self.groups.insert(group, Matched::Nobody);
                    stack.push(GroupStep::Judge(group, rules));
                    stack.extend(rules.groups().map(GroupStep::Enter));
                }
                GroupStep::Judge(group, rules) => {
                    let matched = self.judge(rules);
                    self.groups.insert(group, matched);
                    if let (Matched::Nobody, Some(cause)) = (matched, self.cause(rules)) {
                        self.unmeetable.insert(group, cause);
                    }
                }
            }
        }
        self.judge(rules)
    }

    /// Returns a group that some of them are in, among those that the judged `rules` include.
    pub(super) fn group_in(&self, rules: &'r Rules) -> Option<&'r Key> {
        self.deciding(&rules.include).find_map(|selector| match selector {
            Selector::Group(group) if self.meeting(selector) >= Matched::Part => match &**group {
                Reference::Resource(key) => Some(key),
                Reference::Id(_) => None,
            },
            _ => None,
        })
    }

    /// Returns the rules that let `at_least` some or all of them match the judged `rules`, each with the group that has it.
    pub(super) fn ways_in(&self, rules: &'r Rules, at_least: Matched) -> Vec<Located<'r>> {
        self.walk(rules, |rules| {
            let is_met = |selector: &&Selector| self.meeting(selector) >= at_least;
            let included = Vec::from_iter(self.deciding(&rules.include).filter(is_met));
            let required = Vec::from_iter(self.deciding(&rules.require).filter(|rule| rule.names_people()));
            // A common policy includes everyone or a login method, and requires the group.
            if required.is_empty() || included.iter().any(|rule| rule.names_people()) {
                included
            } else {
                required
            }
        })
    }

    /// Returns the rules that leave it open whether they match the judged `rules`.
    pub(super) fn undecided(&self, rules: &'r Rules) -> Vec<Located<'r>> {
        self.walk(rules, |rules| {
            let is_included = self.deciding(&rules.include).any(|rule| self.meeting(rule) == Matched::All);
            let lists = rules.lists().into_iter().skip(is_included.into());
            let is_open = |rule: &&Selector| [Matched::Unknown, Matched::Part].contains(&self.meeting(rule));
            lists.flat_map(|list| self.deciding(list)).filter(is_open).collect()
        })
    }

    /// Collects the `chosen` rules, with those of each known group in its place.
    fn walk(&self, rules: &'r Rules, chosen: impl Fn(&'r Rules) -> Vec<&'r Selector>) -> Vec<Located<'r>> {
        let (mut found, mut visited, mut stack) = (Vec::new(), BTreeSet::new(), vec![(None, rules)]);
        while let Some((group, rules)) = stack.pop() {
            for rule in chosen(rules) {
                if let Selector::Group(inner) = rule
                    && let Some(rules) = self.lookup.group(inner)
                {
                    stack.extend(visited.insert(inner).then_some((Some(&**inner), rules)));
                } else {
                    found.push(Located { group, rule });
                }
            }
        }
        found
    }

    /// One rule of `include` is enough, but all of `require` and none of `exclude` must match.
    fn judge(&self, rules: &Rules) -> Matched {
        if rules.unmeetable.is_some() {
            return Matched::Nobody;
        }
        let included = self.deciding(&rules.include).map(|selector| self.meeting(selector)).max();
        let required = self.deciding(&rules.require).map(|selector| self.meeting(selector));
        let not_excluded = self.deciding(&rules.exclude).map(|selector| self.meeting(selector).others());
        required.chain(not_excluded).fold(included.unwrap_or(Matched::Nobody), Matched::min)
    }

    fn meeting(&self, selector: &Selector) -> Matched {
        match (selector, self.method) {
            (Selector::Everyone, _) => Matched::All,
            (Selector::Group(group), _) => self.groups.get(&**group).copied().unwrap_or(Matched::Unknown),
            _ if let Named::Person(address) = self.named => {
                meeting_person(selector, self.method.is_some().then_some(address))
            }
            _ if self.named == Named::Always => Matched::Part,
            (Selector::Place | Selector::Device, _)
            | (Selector::MailProvider(_) | Selector::Risk, Some(_)) => Matched::Part,
            (Selector::Other, _) => Matched::Unknown,
            (Selector::Address, _) if self.named == Named::ByAddress => Matched::Part,
            // A one-time PIN has no second factor.
            (Selector::Assurance, Some(own)) if own != LoginMethod::PIN => Matched::Part,
            (Selector::LoginMethod(provider), Some(own)) => match self.lookup.login_method(provider) {
                Some(method) if method == own => Matched::All,
                Some(_) => Matched::Nobody,
                None => Matched::Unknown,
            },
            _ => Matched::Nobody,
        }
    }
}

/// Judges a rule other than a group for a person, who has an `address` once they have logged in.
fn meeting_person(selector: &Selector, address: Option<&str>) -> Matched {
    use Selector::*;
    let certain = |is_met: bool| if is_met { Matched::All } else { Matched::Nobody };
    match (selector, address) {
        (Everyone, _) => Matched::All,
        (Group(_) | Other, _) => Matched::Unknown,
        (Place | Device | Address | Certificate, _) => Matched::Part,
        (Token, _) | (_, None) => Matched::Nobody,
        (LoginMethod(_) | Assurance | Risk | Claim(_), Some(_)) => Matched::Part,
        (Email(named), Some(address)) => certain(**named == *address),
        (MailProvider(_) | Domain(_), Some(address)) => {
            certain(address.rsplit_once('@').map(|(_, domain)| domain) == selector.domain())
        }
    }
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

    impl Lookup for Groups {
        fn group(&self, reference: &Reference) -> Option<&Rules> {
            self.lookups.set(self.lookups.get() + 1);
            assert!(self.lookups.get() <= self.rules.len(), "a group is visited twice");
            self.rules.get(reference.id()?.parse::<usize>().ok()?)
        }

        fn login_method(&self, _: &Reference) -> Option<LoginMethod> {
            None
        }
    }

    #[test]
    fn groups_that_include_each_other_are_visited_once() {
        let groups = Groups::new(14, |own| (0..14).filter(|other| *other != own).collect());
        assert_eq!(Visitors::new(None, &groups).matched_by(&groups.rules[0]), Matched::All);
    }

    #[test]
    fn a_long_chain_of_groups_is_followed_to_its_end() {
        let count = 20_000;
        let groups = Groups::new(count, |own| Vec::from_iter((own + 1 < count).then_some(own + 1)));
        assert_eq!(Visitors::new(None, &groups).matched_by(&groups.rules[0]), Matched::All);
    }
}
