//! Answers "may this person enter this path?" with yes, no or "depends".
//!
//! The applications that cover the path each judge the address (`gate`). Their common answer holds, unless there is a [`Doubt`]
//! about whether they decide at all. What was not read never gives "no". `verdict` puts the reasons into words.
//!
//! The operator builds a [`People`] for each path at each scrape and asks it nothing, so building one copies no policy.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use crate::access_rules::{Rules, Selector};
use crate::gate::{Answer, Gate, Guard, Judgment};
use crate::verdict::{Deciding, Verdict};

/// Who may enter one path.
#[derive(Clone, Debug, Default)]
pub struct People {
    /// The applications that decide. There are several only if their addresses overlap, and none if the path is public.
    deciding: Vec<Deciding>,
    doubt: Option<Doubt>,
}

/// A reason why the applications alone do not decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Doubt {
    /// The login was not read. The text names it.
    Unread(&'static str),
    /// The requests may go past Cloudflare's proxy, and so past the login.
    MayBeUnproxied,
    /// No application covers the path and the organization denies such requests, or its rule is closed.
    DeniedByDefault,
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

    /// The people whom these applications admit. They act only on the requests that pass Cloudflare's proxy, and `is_proxied`
    /// is `None` if that is not known.
    pub(super) fn behind(applications: impl Iterator<Item = Deciding>, is_proxied: Option<bool>) -> Self {
        if is_proxied == Some(false) {
            return Self::PUBLIC;
        }
        let mut deciding: Vec<Deciding> = Vec::new();
        for application in applications {
            // Several addresses of one application may cover a path.
            let is_repeated = deciding.iter().any(|known| Arc::ptr_eq(&known.gate, &application.gate));
            if !is_repeated {
                // There is one of these for each path, and nearly all have one application.
                deciding.reserve_exact(1);
                deciding.push(application);
            }
        }
        let may_be_bypassed = is_proxied.is_none() && !deciding.is_empty();
        Self { deciding, doubt: may_be_bypassed.then_some(Doubt::MayBeUnproxied) }
    }

    /// The same people, on the assumption that the requests pass Cloudflare's proxy.
    pub(super) fn if_proxied(mut self) -> Self {
        if self.doubt == Some(Doubt::MayBeUnproxied) {
            self.doubt = None;
        }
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
        let judgments: Vec<Judgment<'_>> = self.gates().map(|gate| gate.judge(&address)).collect();
        let answers: BTreeSet<Answer> = judgments.iter().map(|judgment| judgment.answer).collect();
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

    /// Like [`Self::admits`], without the reasons.
    #[must_use]
    pub fn answer(&self, address: &str) -> Answer {
        let address = address.trim().to_lowercase();
        self.overall(self.gates().map(|gate| gate.judge(&address).answer))
    }

    /// Combines the answers of the applications. Without any application, the path is public.
    fn overall(&self, answers: impl Iterator<Item = Answer>) -> Answer {
        let common = answers.reduce(|so_far, next| if so_far == next { so_far } else { Answer::Depends });
        match self.doubt {
            Some(Doubt::Unread(_)) => Answer::Depends,
            Some(Doubt::DeniedByDefault) => Answer::No,
            // Somebody whom the login keeps out may not meet it.
            Some(Doubt::MayBeUnproxied) if common == Some(Answer::No) => Answer::Depends,
            Some(Doubt::MayBeUnproxied) | None => common.unwrap_or(Answer::Yes),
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

    /// Returns the addresses and domains in the policies and their groups.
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

    /// A hash of all that an answer depends on. Two logins with the same digest give the same answer for every address.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        self.doubt.hash(&mut hasher);
        for gate in self.gates() {
            hash_application(gate, &mut hasher);
        }
        hasher.finish()
    }
}

fn hash_application(gate: &Gate, hasher: &mut DefaultHasher) {
    gate.guard.hash(hasher);
    for (_, policy) in gate.policies() {
        policy.is_some().hash(hasher);
        if let Some(policy) = policy {
            (policy.decision, policy.needs_approval, gate.needs_account(policy)).hash(hasher);
            hash_rules(&policy.rules, hasher);
        }
    }
    for (group, rules) in gate.groups() {
        (group, rules.is_some()).hash(hasher);
        if let Some(rules) = rules {
            hash_rules(rules, hasher);
        }
    }
}

fn hash_rules(rules: &Rules, hasher: &mut DefaultHasher) {
    (rules.lists(), rules.unmeetable.is_some()).hash(hasher);
}
