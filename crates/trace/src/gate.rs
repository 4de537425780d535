//! Decides whether one application admits an address, in the order in which Cloudflare tries its policies.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use kinds::Key;
use serde::Serialize;

use crate::access_rules::{LoginMethod, Reference, Rules};
use crate::policies::{Decision, Directory, Listed, Policies, Policy};
use crate::strangers::{Lookup, Matched, Visitors};

/// The session duration of an application that sets none.
const DEFAULT_SESSION: Duration = Duration::from_hours(24);

/// Whether a login admits an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Answer {
    /// It does not, wherever the person is and whatever their identity provider says.
    No,
    /// That depends on more than the address, or on something that was not read.
    Depends,
    /// It does, if the person can log in with that address.
    Yes,
}

/// An application's policies, with all that they refer to.
#[derive(Clone, Debug, Default)]
pub(super) struct Gate {
    /// It has no namespace if it was read from Cloudflare.
    pub(super) application: Key,
    pub(super) guard: Guard,
    pub(super) policies: Arc<Policies>,
    pub(super) directory: Arc<Directory>,
}

/// What decides in Cloudflare.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Guard {
    Policies,
    /// Other policies may.
    #[default]
    NotInSync,
    /// An override makes the path public.
    Overridden,
}

/// A policy that has a part in an answer.
#[derive(Clone, Copy)]
pub(super) struct Applied<'g> {
    pub(super) listed: &'g Listed,
    /// `None` if it was not read.
    pub(super) policy: Option<&'g Policy>,
    pub(super) matched: Matched,
    /// Whether it admits the person whatever else is true of them.
    pub(super) is_certain: bool,
}

/// An answer, with what it follows from.
pub(super) struct Judgment<'g> {
    pub(super) answer: Answer,
    /// The policies that admit the person or may, and those that may deny them before one of these.
    pub(super) applied: Vec<Applied<'g>>,
    anonymous: Visitors<'g>,
    user: Visitors<'g>,
}

impl<'g> Judgment<'g> {
    /// The person as a policy sees them.
    pub(super) const fn visitors(&self, policy: &Policy) -> &Visitors<'g> {
        if policy.decision.needs_login() { &self.user } else { &self.anonymous }
    }
}

impl Decision {
    pub(super) const fn needs_login(self) -> bool {
        matches!(self, Self::Allow | Self::Deny)
    }
}

/// A manifest that is not in sync does not say whom Cloudflare admits, so it counts as not read.
impl Lookup for Gate {
    fn group(&self, reference: &Reference) -> Option<&Rules> {
        self.directory.groups.get(reference).filter(|known| known.is_in_sync).map(|known| &known.value.rules)
    }

    fn login_method(&self, provider: &Reference) -> Option<LoginMethod> {
        self.directory.login_method(provider)
    }
}

impl Gate {
    /// The policies that apply, by precedence. One that was not read is `None`.
    pub(super) fn policies(&self) -> impl Iterator<Item = (&Listed, Option<&Policy>)> {
        let listed = if self.guard == Guard::Policies { &self.policies.listed[..] } else { &[] };
        listed.iter().map(|listed| match listed {
            Listed::Own(policy) => (listed, Some(policy)),
            Listed::Reusable(reference) => {
                let known = self.directory.policies.get(reference).filter(|known| known.is_in_sync);
                (listed, known.map(|known| &*known.value))
            }
        })
    }

    /// Judges an address in lower case. Cloudflare first tries the policies that need no login. Of the others, the first that
    /// matches decides, and without one it denies.
    pub(super) fn judge<'g>(&'g self, address: &'g str) -> Judgment<'g> {
        let [mut anonymous, mut user] =
            [false, true].map(|is_logged_in| Visitors::person(address, is_logged_in, self));
        let (mut applied, mut obstacles) = (Vec::new(), Vec::new());
        let (mut is_denied, mut may_be_denied) = (false, false);
        for (listed, policy) in self.policies() {
            let mut next = Applied { listed, policy, matched: Matched::Unknown, is_certain: false };
            let Some(policy) = policy else {
                // It may be a bypass as well as a denial.
                may_be_denied = true;
                applied.push(next);
                continue;
            };
            let visitors = if policy.decision.needs_login() { &mut user } else { &mut anonymous };
            next.matched = visitors.matched_by(&policy.rules);
            match (policy.decision, next.matched) {
                (_, Matched::Nobody) => {}
                (Decision::Bypass | Decision::ServiceAuth, matched) => {
                    applied.push(Applied { is_certain: matched == Matched::All, ..next });
                }
                _ if is_denied => {}
                (Decision::Deny, Matched::All) => is_denied = true,
                (Decision::Deny, _) => {
                    may_be_denied = true;
                    obstacles.push(next);
                }
                (Decision::Allow, matched) => {
                    may_be_denied |= policy.needs_approval;
                    let is_certain = matched == Matched::All && !may_be_denied && !self.needs_account(policy);
                    applied.append(&mut obstacles);
                    applied.push(Applied { is_certain, ..next });
                }
            }
        }
        let answer = match self.guard {
            Guard::Overridden => Answer::Yes,
            Guard::NotInSync => Answer::Depends,
            Guard::Policies if applied.iter().any(|policy| policy.is_certain) => Answer::Yes,
            Guard::Policies if applied.is_empty() => Answer::No,
            Guard::Policies => Answer::Depends,
        };
        Judgment { answer, applied, anonymous, user }
    }

    /// Whether a policy names nobody, and leaves it to identity providers at which strangers may have no account.
    pub(super) fn needs_account(&self, policy: &Policy) -> bool {
        let is_open =
            |provider: &Reference| matches!(self.login_method(provider), Some(LoginMethod::Open(_)));
        let providers = &self.policies.providers;
        !providers.is_empty()
            && !providers.iter().any(is_open)
            && Visitors::person("", true, self).matched_by(&policy.rules) == Matched::All
    }

    /// Whether every visitor gets in without a login.
    pub(super) fn is_public(&self) -> bool {
        let mut anonymous = Visitors::person("", false, self);
        let mut known = self.policies().filter_map(|(_, policy)| policy);
        self.guard == Guard::Overridden
            || known.any(|policy| {
                !policy.decision.needs_login() && anonymous.matched_by(&policy.rules) == Matched::All
            })
    }

    /// Each group that its policies reach, once. One that was not read has no rules.
    pub(super) fn groups(&self) -> Vec<(&Reference, Option<&Rules>)> {
        let known = self.policies().filter_map(|(_, policy)| policy);
        let mut stack = Vec::from_iter(known.flat_map(|policy| policy.rules.groups()));
        let (mut all, mut visited) = (Vec::new(), BTreeSet::new());
        while let Some(group) = stack.pop() {
            if visited.insert(group) {
                let rules = self.group(group);
                stack.extend(rules.into_iter().flat_map(Rules::groups));
                all.push((group, rules));
            }
        }
        all
    }

    /// Returns `None` if no policy gives a session, or if one was not read.
    pub(super) fn longest_session(&self) -> Option<Duration> {
        let policies: Vec<&Policy> = self.policies().map(|(_, policy)| policy).collect::<Option<_>>()?;
        let allowing = policies.into_iter().filter(|policy| policy.decision == Decision::Allow);
        allowing.map(|policy| policy.session.or(self.policies.session).unwrap_or(DEFAULT_SESSION)).max()
    }
}
