//! Decides whether `--fail-on` fails a plan for what its visitors' view shows.

use std::collections::BTreeSet;
use std::ffi::OsStr;

use clap::builder::{EnumValueParser, PossibleValue, TypedValueParser};
use clap::{Arg, Command, ValueEnum};
use kinds::names::{LOGIN, PUBLIC};
use model::finding::Entry;
use model::listed;
use trace::{Effect, Question, VisitorChange};

use super::allowed::Allowed;
use super::finding::Findings;
use crate::preview::routes::RoutingPlan;

/// An effect on a host that can fail a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum FailOn {
    /// A host goes down
    Down,
    /// A host loses its login, or its login opens to strangers, also under a new name of the same route, Worker or bucket
    Public,
    /// A host was unreachable, and strangers will get in
    NewPublic,
    /// A host is no longer served, because no manifest asks for it or its login admits nobody
    Withdrawn,
}

/// Parses an effect with spaces around it, as in `down, public`.
#[derive(Clone)]
pub(super) struct EffectParser;

impl TypedValueParser for EffectParser {
    type Value = FailOn;

    fn parse_ref(&self, command: &Command, arg: Option<&Arg>, value: &OsStr) -> Result<FailOn, clap::Error> {
        EnumValueParser::new().parse_ref(command, arg, value.to_string_lossy().trim().as_ref())
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(FailOn::value_variants().iter().filter_map(ValueEnum::to_possible_value)))
    }
}

impl FailOn {
    fn applies_to(self, change: &VisitorChange) -> bool {
        match (self, change.effect) {
            (Self::Down, Effect::Down)
            | (Self::Public, Effect::Public)
            | (Self::NewPublic, Effect::NewPublic)
            | (Self::Withdrawn, Effect::Withdrawn) => true,
            (Self::Public, Effect::AdmitsMore) => change.entry_after == Entry::Anybody,
            (Self::Public, Effect::NewPublic) => change.former_host.is_some(),
            _ => false,
        }
    }

    /// Says why these hosts fail the plan, and what to do.
    fn failure(self, hosts: &str) -> String {
        let fix = "require a login that names its users, or pass --allow-public for a host or path that is meant to be public";
        match self {
            Self::Down => format!("--fail-on down: {hosts} would go down"),
            Self::Public => {
                format!("--fail-on public: strangers would no longer be kept out of {hosts}; {fix}")
            }
            Self::NewPublic => format!("--fail-on new-public: strangers would reach {hosts}; {fix}"),
            Self::Withdrawn => format!(
                "--fail-on withdrawn: {hosts} would no longer be served; restore what is missing, or pass --allow-withdrawn for \
                 a host that is meant to go"
            ),
        }
    }
}

/// The flags that say which changes for visitors fail a plan.
#[derive(Debug, Default)]
pub(super) struct Gate {
    pub(super) effects: BTreeSet<FailOn>,
    pub(super) public: Allowed,
    pub(super) withdrawn: Allowed,
}

impl Gate {
    /// Returns why the plan fails.
    pub(super) fn failures(&self, findings: &Findings) -> Vec<String> {
        let view = &findings.visitors.view;
        let named = |hosts: BTreeSet<String>| (!hosts.is_empty()).then(|| listed(&Vec::from_iter(hosts)));
        let (mut failures, mut unjudged) = (Vec::new(), BTreeSet::new());
        for effect in self.effects.iter().copied() {
            let (allowed, question) = match effect {
                FailOn::Down | FailOn::Withdrawn => (&self.withdrawn, Question::Served),
                FailOn::Public | FailOn::NewPublic => (&self.public, Question::Entry),
            };
            let changes = view.changes.iter().filter(|change| effect.applies_to(change));
            let (of_mail, of_visitors): (Vec<_>, Vec<_>) = changes.partition(|change| change.is_mail);
            let places = |changes: Vec<_>| {
                named(changes.into_iter().flat_map(|change| unexcused(change, allowed)).collect())
            };
            failures.extend(places(of_visitors).map(|hosts| effect.failure(&hosts)));
            failures.extend(places(of_mail).map(|names| {
                format!(
                    "--fail-on withdrawn: mail to {names} would no longer arrive; keep an MX record, or pass --allow-withdrawn \
                     for a name that needs no mail"
                )
            }));
            let open = view.unjudged.iter().filter(|open| open.question == question);
            unjudged.extend(open.map(|open| open.host.clone()).filter(|host| !allowed.covers(host, "/")));
        }
        if self.effects.contains(&FailOn::Public) {
            let hosts = findings.served.as_ref().map(RoutingPlan::dropped_logins).unwrap_or_default();
            failures.extend(named(hosts).map(|hosts| {
                format!(
                    "--fail-on public: no route would ask for the login of {hosts} any more; restore annotation {LOGIN}, or set \
                     {PUBLIC} to \"true\" and pass --allow-public"
                )
            }));
        }
        if self.effects.contains(&FailOn::Down) {
            failures.extend(named(self.locked_paths(&view.changes)).map(|paths| {
                format!(
                    "--fail-on down: callers of {paths} would have to log in; if you mean it, remove the entry from --allow-public"
                )
            }));
        }
        failures.extend(
            named(unjudged)
                .map(|hosts| format!("--fail-on: the plan changes {hosts}, and cannot judge the result")),
        );
        if !self.effects.is_empty() {
            let unread = if findings.touches_hosts { findings.visitors.unread.first() } else { None };
            let gaps = unread.into_iter().chain(&findings.gaps);
            failures.extend(gaps.map(|why| format!("--fail-on: the plan cannot judge all hosts: {why}")));
        }
        failures
    }

    /// The paths that get a login, although an entry of their own says that they are public, as for a webhook.
    fn locked_paths(&self, changes: &[VisitorChange]) -> BTreeSet<String> {
        let mut locked = BTreeSet::new();
        for VisitorChange { host, paths, .. } in
            changes.iter().filter(|change| change.effect == Effect::GetsLogin)
        {
            let listed = paths.iter().filter(|path| self.public.names_path(host, path));
            locked.extend(listed.map(|path| format!("{host}{path}")));
        }
        locked
    }
}

/// Returns the entries that a list lacks to excuse a change.
fn unexcused(change: &VisitorChange, allowed: &Allowed) -> Vec<String> {
    let VisitorChange { host, paths, .. } = change;
    // An outage is never meant while a manifest asks for the host.
    if change.effect == Effect::Down && change.is_listed {
        return vec![format!("{host}{}", change.path.as_deref().unwrap_or_default())];
    }
    let lacking = Vec::from_iter(paths.iter().filter(|path| !allowed.covers(host, path)));
    let is_whole_host =
        change.path.is_none() && (change.effect == Effect::Withdrawn || paths.iter().any(|path| path == "/"));
    match lacking.as_slice() {
        [_, ..] if is_whole_host => vec![host.clone()],
        _ => lacking.iter().map(|path| format!("{host}{path}")).collect(),
    }
}
