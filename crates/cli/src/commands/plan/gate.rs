//! Decides whether `--fail-on` fails a plan for what its visitors' view shows.

use std::collections::BTreeSet;

use clap::ValueEnum;
use kinds::hooks::domain_name::matches_pattern;
use operator::preview::Visitors;
use plan::model::listed;
use plan::trace::{Effect, Entry, Question, VisitorChange};

/// An effect on a host that can fail a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum FailOn {
    /// A host goes down
    Down,
    /// A host loses its login, or its login opens to strangers, also under a new name of the same route, Worker or bucket
    Public,
    /// A host was unreachable, and strangers will get in
    NewPublic,
}

impl FailOn {
    fn applies_to(self, change: &VisitorChange) -> bool {
        match (self, change.effect) {
            (Self::Down, Effect::Down)
            | (Self::Public, Effect::Public)
            | (Self::NewPublic, Effect::NewPublic) => true,
            (Self::Public, Effect::AdmitsMore) => change.entry_after == Entry::Anybody,
            (Self::Public, Effect::NewPublic) => change.former_host.is_some(),
            _ => false,
        }
    }

    /// Says why these hosts fail the plan, and what to do.
    fn failure(self, hosts: &str) -> String {
        let fix = "require a login that names its users, or pass --allow-public for a host that is meant to be public";
        match self {
            Self::Down => format!("--fail-on down: {hosts} would go down"),
            Self::Public => {
                format!("--fail-on public: strangers would no longer be kept out of {hosts}; {fix}")
            }
            Self::NewPublic => format!("--fail-on new-public: strangers would reach {hosts}; {fix}"),
        }
    }
}

/// Returns why the plan fails. `allowed` has the patterns of the hosts that may be public.
pub(super) fn failures(visitors: &Visitors, effects: &[FailOn], allowed: &[String]) -> Vec<String> {
    let is_excused = |effect: FailOn, host: &str| {
        effect != FailOn::Down && allowed.iter().any(|pattern| matches_pattern(pattern, host, '.'))
    };
    let named = |hosts: BTreeSet<String>| (!hosts.is_empty()).then(|| listed(&Vec::from_iter(hosts)));
    let (mut failures, mut unjudged) = (Vec::new(), BTreeSet::new());
    for effect in BTreeSet::from_iter(effects.iter().copied()) {
        let changes = visitors.view.changes.iter().filter(|change| effect.applies_to(change));
        let places = changes
            .filter(|change| !is_excused(effect, &change.host))
            .map(|change| format!("{}{}", change.host, change.path.as_deref().unwrap_or_default()));
        failures.extend(named(places.collect()).map(|hosts| effect.failure(&hosts)));
        let question = if effect == FailOn::Down { Question::Served } else { Question::Entry };
        let open = visitors
            .view
            .unjudged
            .iter()
            .filter(|host| host.question == question && !is_excused(effect, &host.host));
        unjudged.extend(open.map(|host| host.host.clone()));
    }
    failures.extend(
        named(unjudged)
            .map(|hosts| format!("--fail-on: the plan changes {hosts}, and cannot judge the result")),
    );
    if !effects.is_empty()
        && let Some(why) = visitors.unread.first()
    {
        failures.push(format!("--fail-on: the plan cannot judge all hosts: {why}"));
    }
    failures
}

/// Checks a value of `--allow-public`.
pub(super) fn parse_host(text: &str) -> Result<String, &'static str> {
    let host = text.trim().trim_end_matches('.').to_ascii_lowercase();
    let is_label = |label: &str| {
        !label.is_empty() && label.chars().all(|c| c.is_ascii_alphanumeric() || "-_*".contains(c))
    };
    // The list of a workflow may be empty, or end with a comma.
    if host.is_empty() || host.contains('.') && host.split('.').all(is_label) {
        Ok(host)
    } else {
        Err(
            "use a hostname such as www.example.com, or a wildcard such as *.preview.example.com, without a scheme or a path; separate several with commas",
        )
    }
}
