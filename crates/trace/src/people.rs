//! Says which people the login of a path admits, and why. What was not read never gives "no".
//!
//! The operator builds a [`People`] for each path at each scrape and asks it nothing, so it only shares the policies.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use kinds::names;
use kinds::names::routing::{APPLICATION_KIND, GROUP_KIND, POLICY_KIND};
use serde::Serialize;

use crate::access_rules::{Reference, Rules, Selector};
use crate::gate::{Answer, Applied, Gate, Guard, Judgment};
use crate::policies::{Decision, Directory, Listed, Policy};
use crate::strangers::{Located, Matched};

/// Who may enter one path.
#[derive(Clone, Debug, Default)]
pub struct People {
    /// The applications that decide. There are several only if their addresses overlap, and none if the path is public.
    deciding: Vec<Deciding>,
    doubt: Option<Doubt>,
}

/// What keeps the applications from having the last word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Doubt {
    /// The login is not known, as this text says.
    Unread(&'static str),
    /// The requests may not pass the login.
    MayBeUnproxied,
    /// No application covers the path and the organization denies such requests, or its rule is closed.
    DeniedByDefault,
}

/// An application, with the cluster's names for what Cloudflare has.
#[derive(Clone, Debug)]
pub(super) struct Deciding {
    pub(super) gate: Arc<Gate>,
    /// That of its resource, unless it was made in the dashboard.
    pub(super) declared: Option<Arc<Gate>>,
    pub(super) cluster: Arc<Directory>,
}

/// An answer, with its reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Whether the address is admitted.
    pub answer: Answer,
    /// Every way in. If the answer is yes, only the certain ones.
    pub through: Vec<Grant>,
    /// What else decides, if the answer depends on something.
    pub depends_on: Vec<String>,
}

/// A rule that lets somebody in.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Grant {
    /// The application.
    pub application: String,
    /// Its policy, or the annotation that the policy is written from.
    pub policy: String,
    /// The group that has the rule, unless the policy itself does.
    pub group: Option<String>,
    /// Whom the rule names, such as an address, `@example.com` or `everyone`.
    pub rule: String,
}

impl fmt::Display for Grant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.group {
            Some(group) => write!(f, "{group} in {}", self.policy),
            None => f.write_str(&self.policy),
        }
    }
}

/// What the rules of a login name, in lower case, whether they admit it or keep it out.
#[derive(Debug, Default)]
pub struct Names<'p> {
    /// The mail addresses.
    pub addresses: BTreeSet<&'p str>,
    /// The mail domains, without an `@`.
    pub domains: BTreeSet<&'p str>,
}

impl People {
    pub(super) const PUBLIC: Self = Self { deciding: Vec::new(), doubt: None };

    pub(super) const DENIED: Self = Self { deciding: Vec::new(), doubt: Some(Doubt::DeniedByDefault) };

    /// `what` names the login that was not read.
    pub(super) const fn unread(what: &'static str) -> Self {
        Self { deciding: Vec::new(), doubt: Some(Doubt::Unread(what)) }
    }

    /// Applications act only on the requests that pass Cloudflare's proxy.
    pub(super) fn behind(applications: impl Iterator<Item = Deciding>, is_proxied: Option<bool>) -> Self {
        let mut deciding: Vec<Deciding> = Vec::new();
        for next in applications {
            // Several addresses of one application may cover a path.
            if deciding.iter().all(|known| !Arc::ptr_eq(&known.gate, &next.gate)) {
                deciding.reserve_exact(1);
                deciding.push(next);
            }
        }
        match is_proxied {
            Some(false) => Self::PUBLIC,
            None if !deciding.is_empty() => Self { deciding, doubt: Some(Doubt::MayBeUnproxied) },
            _ => Self { deciding, doubt: None },
        }
    }

    /// Leaves only the applications to decide.
    pub(super) fn if_proxied(mut self) -> Self {
        self.doubt.take_if(|doubt| *doubt == Doubt::MayBeUnproxied);
        self
    }

    fn gates(&self) -> impl Iterator<Item = &Gate> {
        self.deciding.iter().map(|deciding| &*deciding.gate)
    }

    /// Says whether the login admits an address, and why. `@example.com` stands for somebody at that domain whom no rule
    /// names, and the empty text for a stranger.
    #[must_use]
    pub fn admits(&self, address: &str) -> Verdict {
        let address = address.trim().to_lowercase();
        let judgments = Vec::from_iter(self.gates().map(|gate| gate.judge(&address)));
        let answers = BTreeSet::from_iter(judgments.iter().map(|judgment| judgment.answer));
        let answer = self.overall(answers.iter().copied());
        let mut verdict = Verdict { answer, through: Vec::new(), depends_on: Vec::new() };
        for (deciding, judgment) in self.deciding.iter().zip(&judgments) {
            deciding.explain(judgment, &mut verdict);
        }
        if answers.len() > 1 {
            verdict.depend_on("which of the applications that cover the path takes precedence".to_owned());
        }
        match self.doubt {
            Some(Doubt::Unread(what)) => verdict.depend_on(what.to_owned()),
            Some(Doubt::MayBeUnproxied) if answers.contains(&Answer::No) => {
                verdict.depend_on("whether the zone is active and the record is proxied".to_owned());
            }
            _ => {}
        }
        verdict
    }

    /// Returns the answer of [`Self::admits`] alone.
    #[must_use]
    pub fn answer(&self, address: &str) -> Answer {
        let address = address.trim().to_lowercase();
        self.overall(self.gates().map(|gate| gate.judge(&address).answer))
    }

    fn overall(&self, answers: impl Iterator<Item = Answer>) -> Answer {
        let agreed = answers.reduce(|all, next| if all == next { all } else { Answer::Depends });
        match (self.doubt, agreed) {
            (Some(Doubt::Unread(_)), _) | (Some(Doubt::MayBeUnproxied), Some(Answer::No)) => Answer::Depends,
            (Some(Doubt::DeniedByDefault), _) => Answer::No,
            (_, agreed) => agreed.unwrap_or(Answer::Yes),
        }
    }

    /// Whether every visitor gets in without a login.
    #[must_use]
    pub fn is_public(&self) -> bool {
        matches!(self.doubt, None | Some(Doubt::MayBeUnproxied)) && self.gates().all(Gate::is_public)
    }

    /// Whether the login itself was read. One of its policies or groups may still be missing.
    #[must_use]
    pub fn is_known(&self) -> bool {
        !matches!(self.doubt, Some(Doubt::Unread(_)))
            && self.gates().all(|gate| gate.guard != Guard::NotInSync)
    }

    /// Returns what its policies and their groups name.
    #[must_use]
    pub fn names(&self) -> Names<'_> {
        let (mut addresses, mut domains) = (Vec::new(), BTreeSet::new());
        for gate in self.gates() {
            let of_policies = gate.policies().filter_map(|(_, policy)| Some(&policy?.rules));
            let of_groups = gate.groups().into_iter().filter_map(|(_, rules)| rules);
            for selector in of_policies.chain(of_groups).flat_map(Rules::all) {
                match selector {
                    Selector::Email(address) => addresses.push(&**address),
                    other => domains.extend(other.domain()),
                }
            }
        }
        Names { addresses: addresses.into_iter().collect(), domains }
    }

    /// Returns how long a session can last, unless there is none or a policy was not read.
    #[must_use]
    pub fn longest_session(&self) -> Option<Duration> {
        self.gates().map(Gate::longest_session).max().flatten()
    }

    /// Two logins with the same digest give the same answer for every address.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.doubt.hash(&mut hasher);
        for gate in self.gates() {
            gate.guard.hash(&mut hasher);
            for (_, policy) in gate.policies() {
                let deciding = |policy: &Policy| {
                    (
                        policy.decision,
                        policy.needs_approval,
                        gate.needs_account(policy),
                        policy.rules.unmeetable.is_some(),
                    )
                };
                policy.map(|policy| (deciding(policy), policy.rules.lists())).hash(&mut hasher);
            }
            for (group, rules) in gate.groups() {
                (group, rules.map(|rules| (rules.lists(), rules.unmeetable.is_some()))).hash(&mut hasher);
            }
        }
        hasher.finish()
    }
}

impl Verdict {
    fn depend_on(&mut self, what: String) {
        if self.answer == Answer::Depends && !self.depends_on.contains(&what) {
            self.depends_on.push(what);
        }
    }
}

impl Deciding {
    fn explain(&self, judgment: &Judgment<'_>, verdict: &mut Verdict) {
        if self.gate.guard == Guard::NotInSync {
            verdict.depend_on(format!("{}, which is not in sync", self.application()));
        }
        let is_certain = judgment.answer == Answer::Yes;
        for applied in judgment.applied.iter().filter(|applied| applied.is_certain == is_certain) {
            let Some(policy) = applied.policy else {
                verdict.depend_on(self.policy(applied));
                continue;
            };
            let visitors = judgment.visitors(policy);
            if policy.decision != Decision::Deny {
                let at_least = if applied.matched == Matched::All { Matched::All } else { Matched::Unknown };
                verdict.through.extend(visitors.ways_in(&policy.rules, at_least).iter().map(|found| Grant {
                    application: self.application(),
                    policy: self.policy(applied),
                    group: found.group.map(|group| self.group(group)),
                    rule: self.rule(found),
                }));
            }
            for found in visitors.undecided(&policy.rules) {
                verdict.depend_on(self.rule(&found));
            }
            if policy.decision == Decision::Allow && policy.needs_approval {
                verdict.depend_on("an approval".to_owned());
            }
            if policy.decision == Decision::Allow && self.gate.needs_account(policy) {
                verdict.depend_on("an account at the identity provider".to_owned());
            }
        }
    }

    fn application(&self) -> String {
        match &self.declared {
            Some(declared) => format!("{APPLICATION_KIND} {}", declared.application),
            None => format!("application {:?} in the dashboard", &*self.gate.application.name),
        }
    }

    /// Calls a policy by the name under which the user can edit it.
    fn policy(&self, applied: &Applied<'_>) -> String {
        match applied.listed {
            Listed::Own(policy) => {
                let is_same =
                    |listed: &Listed| matches!(listed, Listed::Own(own) if own.title == policy.title);
                let mut policies = self.declared.iter().map(|declared| &declared.policies);
                if policies.any(|own| own.are_from_route && own.listed.iter().any(is_same)) {
                    format!("annotation {}", names::LOGIN)
                } else {
                    policy.title.clone()
                }
            }
            Listed::Reusable(reference) => {
                let named = self.cluster.policy(reference).or(applied.policy);
                title(POLICY_KIND, reference, named.map(|policy| &policy.title), applied.policy.is_some())
            }
        }
    }

    fn group(&self, reference: &Reference) -> String {
        let own = self.gate.directory.groups.get(reference);
        let named = self.cluster.groups.get(reference).or(own).map(|known| &known.value.title);
        title(GROUP_KIND, reference, named, own.is_some_and(|known| known.is_in_sync))
    }

    fn rule(&self, found: &Located<'_>) -> String {
        match found.rule {
            Selector::Group(group) => self.group(group),
            other => other.to_string(),
        }
    }
}

fn title(kind: &str, reference: &Reference, known: Option<&String>, is_read: bool) -> String {
    match (known, reference) {
        (Some(title), _) if is_read => title.clone(),
        (Some(title), _) => format!("{title}, which is not in sync or was not read"),
        (None, Reference::Resource(key)) => format!("{kind} {key}, which was not found"),
        (None, Reference::Id(id)) => format!("the {kind} with ID {id}, which was not read"),
    }
}
