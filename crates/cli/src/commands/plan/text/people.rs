//! Says who loses, gains and keeps which hosts.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::SignedDuration;
use kinds::listing::abridged;
use operator::preview::Visitors;
use trace::{Direction, Effect, PersonChange, VisitorsView};

use super::block::{Block, Line};
use super::marked;
use super::topic::Topic;
use crate::commands::plan::visitors::longest_session;
use crate::output::Tone;

/// The removed people, and the added ones, who get a line. `--verbose` and JSON list all.
const PEOPLE_SHOWN: usize = 25;

/// The hosts that are named in one part of a line.
const HOSTS_SHOWN: usize = 5;

/// The hosts that are named for a policy or a group.
const PROTECTED_SHOWN: usize = 10;

pub(super) fn blocks(visitors: &Visitors, is_verbose: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    for (view, is_anyway) in [(&visitors.view, false), (&visitors.anyway, true)] {
        for direction in [Direction::Removed, Direction::Added] {
            blocks.extend(of_direction(view, direction, visitors, is_verbose, is_anyway));
        }
        for (policy, hosts) in &view.protected {
            let most = if is_verbose { usize::MAX } else { PROTECTED_SHOWN };
            let hosts =
                if hosts.is_empty() { "no host".to_owned() } else { abridged(hosts.iter(), most, ", ") };
            let text = marked(format!("{policy} changes, and protects {hosts}"), is_anyway);
            let topic = if is_anyway { Topic::Anyway } else { Topic::Audience };
            blocks.push(Block::remark(topic, Line::heading((' ', Tone::Faint), text)));
        }
    }
    blocks
}

/// Returns one line for each person, and one about sessions.
fn of_direction(
    view: &VisitorsView,
    direction: Direction,
    visitors: &Visitors,
    is_verbose: bool,
    is_anyway: bool,
) -> Option<Block> {
    let mut all = Vec::from_iter(view.people.iter().filter(|person| person.direction == direction));
    let (own, word) = match direction {
        Direction::Removed => {
            // Those who still get in must not be the ones that are cut off.
            all.sort_by_key(|person| (person.keeps.is_empty(), person.may_keep.is_empty()));
            (Topic::Loses, "removed")
        }
        Direction::Added => {
            // The lines of a new host say whom it admits.
            let new = view.changes.iter().filter(|change| change.effect == Effect::New);
            let new = BTreeSet::from_iter(new.map(|change| change.host.as_str()));
            let is_new = |place: &Arc<str>| new.contains(place.split('/').next().unwrap_or_default());
            all.retain(|person| {
                is_verbose || !person.has_effect() || !person.gains.iter().chain(&person.may_gain).all(is_new)
            });
            (Topic::Gains, "added")
        }
    };
    if all.is_empty() {
        return None;
    }
    let (named, rest) = all.split_at(if is_verbose { all.len() } else { all.len().min(PEOPLE_SHOWN) });
    let line = |person: &&PersonChange| {
        Line::heading(own.sign(), marked(sentence(person, visitors, is_verbose), is_anyway))
    };
    let mut lines = Vec::from_iter(named.iter().map(line));
    if !rest.is_empty() {
        let others = format!("and {} more who are {word} (--verbose lists them)", rest.len());
        lines.push(Line::heading((own.sign().0, Tone::Plain), others));
    }
    if all.iter().any(|person| person.may_have_session) {
        let lasts = match longest_session(&view.people).map(SignedDuration::try_from) {
            Some(Ok(duration)) => format!("can last up to {duration:#}"),
            _ => "lasts until it expires".to_owned(),
        };
        lines.push(Line::detail(&format!("an open session {lasts}, unless you revoke it in the dashboard")));
    }
    let topic = if is_anyway { Topic::Anyway } else { own };
    let counted = all.iter().filter(|person| !is_anyway && person.has_effect());
    let subject = |person: &&PersonChange| match (person.address.starts_with('@'), direction) {
        (true, Direction::Removed) => (Topic::DomainLoses, person.address.clone()),
        (true, Direction::Added) => (Topic::DomainGains, person.address.clone()),
        (false, _) => (own, person.address.clone()),
    };
    Some(Block { topic, subjects: counted.map(subject).collect(), lines })
}

/// Formats, for example, `bob@example.com loses wiki.example.com, and keeps crm.example.com`.
fn sentence(person: &PersonChange, visitors: &Visitors, is_verbose: bool) -> String {
    let PersonChange { address, loses, gains, may_gain, keeps, may_keep, .. } = person;
    let lists = [
        ("loses", loses),
        ("gains", gains),
        ("may gain", may_gain),
        ("keeps", keeps),
        ("may keep", may_keep),
    ];
    let mut parts = Vec::new();
    for (verb, hosts) in lists.into_iter().filter(|(_, hosts)| !hosts.is_empty()) {
        parts.push(format!("{verb} {}", host_list(hosts, is_verbose)));
    }
    let is_complete = visitors.unread.is_empty() && visitors.skipped.is_none();
    let start = match person.direction {
        Direction::Removed => {
            let still_enters = !(keeps.is_empty() && may_keep.is_empty());
            if !is_complete {
                parts.push("may keep what could not be read".to_owned());
            } else if !still_enters {
                parts.push("keeps no host".to_owned());
            }
            match (person.has_effect(), still_enters) {
                (true, _) => "",
                (false, true) => "is removed from a rule, but ",
                (false, false) => "is removed, and ",
            }
        }
        Direction::Added if person.has_effect() => "",
        Direction::Added => {
            parts.insert(0, "gains no host".to_owned());
            "is added, but "
        }
    };
    match parts.split_last() {
        Some((last, others)) if !others.is_empty() => {
            format!("{address} {start}{}, and {last}", others.join(", "))
        }
        _ => format!("{address} {start}{}", parts.concat()),
    }
}

fn host_list(hosts: &[Arc<str>], is_verbose: bool) -> String {
    match hosts.split_last() {
        Some((last, others)) if !others.is_empty() && (is_verbose || hosts.len() <= HOSTS_SHOWN) => {
            format!("{} and {last}", others.join(", "))
        }
        _ => abridged(hosts.iter(), HOSTS_SHOWN, ", "),
    }
}
