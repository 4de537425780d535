//! Decides whether the rules of a policy or a group match a stranger: somebody whom no rule names.
//!
//! A rule names nobody if anybody can meet it: by signing up with a login method or a mail provider, by being in a country, or
//! by installing an app.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use kinds::hooks::access_require::{Unmeetable, unmeetable};
use kinds::json::{as_items, as_text};
use serde_json::Value;

/// The domains of the large providers that give a mail address to anybody.
const MAIL_PROVIDERS: &str = "\
    126.com 163.com aol.com duck.com fastmail.com foxmail.com free.fr gmail.com gmx.at gmx.ch gmx.com gmx.de gmx.net \
    googlemail.com hey.com hotmail.co.uk hotmail.com hotmail.de hotmail.es hotmail.fr hotmail.it icloud.com libero.it live.co.uk \
    live.com live.de live.fr mac.com mail.com mail.ru mailbox.org me.com msn.com naver.com orange.fr outlook.com outlook.de \
    outlook.es outlook.fr pm.me posteo.de proton.me protonmail.ch protonmail.com qq.com seznam.cz t-online.de tuta.com tuta.io \
    tutanota.com web.de wp.pl yahoo.co.jp yahoo.co.uk yahoo.com yahoo.de yahoo.fr yandex.com yandex.ru ymail.com zoho.com \
    zohomail.com";

/// The types of identity provider at which anybody can sign up, each with what that takes.
const OPEN_METHODS: [(&str, &str); 7] = [
    ("onetimepin", "a mail address"),
    ("cloudflare", "a Cloudflare account"),
    ("facebook", "a Facebook account"),
    ("github", "a GitHub account"),
    ("google", "a Google account"),
    ("linkedin", "a LinkedIn account"),
    ("yandex", "a Yandex account"),
];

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

/// Who can log in with an identity provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LoginMethod {
    /// Anybody who has what the text says.
    Open(&'static str),
    /// Only the users of an organization.
    Closed,
}

impl LoginMethod {
    pub(super) const PIN: Self = Self::Open(OPEN_METHODS[0].1);

    /// Reads a spec, or an object of Cloudflare.
    pub(super) fn read(provider: &Value) -> Self {
        let config = &provider["config"];
        let is_restricted =
            config["restrictToAccountMembers"] == true || config["restrict_to_account_members"] == true;
        match OPEN_METHODS.iter().find(|(name, _)| provider["type"] == *name) {
            Some(("cloudflare", _)) if is_restricted => Self::Closed,
            Some((_, needed)) => Self::Open(needed),
            None => Self::Closed,
        }
    }
}

/// A rule of a policy or a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Selector {
    Everyone,
    LoginMethod(Reference),
    Group(Reference),
    /// A country, or a network that has all addresses.
    Place,
    MailProvider(&'static str),
    /// The way in which a user has logged in, such as with a second factor, or their risk score.
    Assurance,
    /// A posture check. kflare cannot read its type, and the free WARP app passes the most common one.
    Device,
    /// It names networks. A stranger is in none, but a request can come from one without any credential.
    Address,
    /// It names people or credentials, and so matches no stranger.
    Named,
}

impl Selector {
    fn read(rule: &Value, namespace: &str) -> Self {
        let field = |in_spec: &str, in_cloudflare: &str| rule.get(in_spec).or(rule.get(in_cloudflare));
        if rule.get("everyone").is_some() {
            Self::Everyone
        } else if let Some(method) = field("loginMethod", "login_method") {
            Self::LoginMethod(Reference::read(method, "identityProviderRef", namespace))
        } else if let Some(group) = rule.get("group") {
            Self::Group(Reference::read(group, "groupRef", namespace))
        } else if rule.get("geo").is_some() || as_text(&rule["ip"]["ip"]).ends_with("/0") {
            Self::Place
        } else if field("devicePosture", "device_posture").is_some() {
            Self::Device
        } else if rule.get("ip").or(field("ipList", "ip_list")).is_some() {
            Self::Address
        } else if field("authMethod", "auth_method").or(field("userRiskScore", "user_risk_score")).is_some() {
            Self::Assurance
        } else if let Some(mail) = field("emailDomain", "email_domain") {
            let domain = as_text(&mail["domain"]).trim().trim_start_matches('@');
            let provider = MAIL_PROVIDERS.split(' ').find(|known| known.eq_ignore_ascii_case(domain));
            provider.map_or(Self::Named, Self::MailProvider)
        } else {
            Self::Named
        }
    }
}

/// The rules of a policy or a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Rules {
    include: Vec<Selector>,
    require: Vec<Selector>,
    exclude: Vec<Selector>,
    /// Set if they contradict each other.
    unmeetable: Option<Unmeetable>,
}

/// Finds what rules refer to. `None` means that it is not known.
pub(super) trait Lookup {
    fn group(&self, reference: &Reference) -> Option<&Rules>;
    fn login_method(&self, provider: &Reference) -> Option<LoginMethod>;
    /// Those of all known identity providers.
    fn login_methods(&self) -> BTreeSet<LoginMethod>;
}

/// The strangers that rules match, from none to all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Matched {
    Nobody,
    /// The rules refer to a group or a provider that is not known.
    Unknown,
    /// Those in a country, with an address at a mail provider, or with an app.
    Part,
    All,
}

impl Matched {
    /// Returns the strangers that are left if these are excluded.
    const fn others(self) -> Self {
        match self {
            Self::Nobody => Self::All,
            Self::Unknown | Self::Part => Self::Part,
            Self::All => Self::Nobody,
        }
    }
}

/// A step of the walk over nested groups.
enum GroupStep<'r> {
    Enter(&'r Reference),
    Judge(&'r Reference, &'r Rules),
}

/// How far the visitors are among those that rules name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Named {
    Never,
    /// Some of them use a network that a rule names.
    ByAddress,
    /// They are all visitors, so some of them meet any one rule.
    Always,
}

/// The strangers who have logged in with one method, or who have not logged in.
pub(super) struct Strangers<'r> {
    method: Option<LoginMethod>,
    named: Named,
    lookup: &'r dyn Lookup,
    /// Who of them is in each group that was judged so far.
    groups: BTreeMap<&'r Reference, Matched>,
    /// For each of those groups that is empty because of a contradiction, that contradiction.
    unmeetable: BTreeMap<&'r Reference, Unmeetable>,
}

impl Rules {
    /// Reads a spec, or an object of Cloudflare.
    pub(super) fn read(spec: &Value, namespace: &str) -> Self {
        let [include, require, exclude] = ["include", "require", "exclude"].map(|list| {
            let mut selectors =
                Vec::from_iter(as_items(&spec[list]).iter().map(|rule| Selector::read(rule, namespace)));
            selectors.sort();
            selectors.dedup();
            selectors.shrink_to_fit();
            selectors
        });
        Self { include, require, exclude, unmeetable: unmeetable(spec) }
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = &Reference> {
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

    pub(super) const fn has_exceptions(&self) -> bool {
        !self.exclude.is_empty()
    }

    /// Whether it may match a stranger, or can match nobody.
    pub(super) fn may_cause_warning(&self) -> bool {
        self.unmeetable.is_some()
            || self.groups().next().is_some()
            || self.include.iter().any(|selector| !matches!(selector, Selector::Address | Selector::Named))
    }

    /// Whether it includes or requires a posture check.
    pub(super) fn checks_device(&self) -> bool {
        self.include.contains(&Selector::Device) || self.require.contains(&Selector::Device)
    }

    /// Returns the first public mail provider that it includes.
    pub(super) fn mail_provider(&self) -> Option<&'static str> {
        self.include.iter().find_map(|selector| match selector {
            Selector::MailProvider(domain) => Some(*domain),
            _ => None,
        })
    }
}

impl<'r> Strangers<'r> {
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
            Selector::Group(group) => self.unmeetable.get(group).copied(),
            _ => None,
        };
        rules.unmeetable.or_else(|| rules.require.iter().chain(&rules.include).find_map(of_group))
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
        rules.include.iter().find_map(|selector| match selector {
            Selector::Group(Reference::Resource(key)) if self.meeting(selector) >= Matched::Part => Some(key),
            _ => None,
        })
    }

    /// One rule of `include` is enough, but all of `require` and none of `exclude` must match.
    fn judge(&self, rules: &Rules) -> Matched {
        if rules.unmeetable.is_some() {
            return Matched::Nobody;
        }
        let included = rules.include.iter().map(|selector| self.meeting(selector)).max();
        let required = rules.require.iter().map(|selector| self.meeting(selector));
        let not_excluded = rules.exclude.iter().map(|selector| self.meeting(selector).others());
        required.chain(not_excluded).fold(included.unwrap_or(Matched::Nobody), Matched::min)
    }

    fn meeting(&self, selector: &Selector) -> Matched {
        match (selector, self.method) {
            (Selector::Everyone, _) => Matched::All,
            (Selector::Group(group), _) => self.groups.get(group).copied().unwrap_or(Matched::Unknown),
            _ if self.named == Named::Always => Matched::Part,
            (Selector::Place | Selector::Device, _) | (Selector::MailProvider(_), Some(_)) => Matched::Part,
            (Selector::Address, _) if self.named == Named::ByAddress => Matched::Part,
            // A one-time PIN has no second factor.
            (Selector::Assurance, Some(own)) if own != LoginMethod::PIN => Matched::Part,
            (Selector::LoginMethod(provider), Some(own)) => match self.lookup.login_method(provider) {
                Some(method) if method == own => Matched::All,
                Some(_) => Matched::Nobody,
                None => Matched::Unknown,
            },
            (Selector::Address | Selector::Assurance | Selector::Named, _)
            | (Selector::MailProvider(_) | Selector::LoginMethod(_), None) => Matched::Nobody,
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

        fn login_methods(&self) -> BTreeSet<LoginMethod> {
            BTreeSet::new()
        }
    }

    #[test]
    fn groups_that_include_each_other_are_visited_once() {
        let groups = Groups::new(14, |own| (0..14).filter(|other| *other != own).collect());
        assert_eq!(Strangers::new(None, &groups).matched_by(&groups.rules[0]), Matched::All);
    }

    #[test]
    fn a_long_chain_of_groups_is_followed_to_its_end() {
        let count = 20_000;
        let groups = Groups::new(count, |own| Vec::from_iter((own + 1 < count).then_some(own + 1)));
        assert_eq!(Strangers::new(None, &groups).matched_by(&groups.rules[0]), Matched::All);
    }
}
