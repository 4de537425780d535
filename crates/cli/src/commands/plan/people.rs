//! The part of the visitors' view that says who loses, gains and keeps which hosts.

use std::sync::Arc;
use std::time::Duration;

use jiff::SignedDuration;
use kinds::listing::abridged;
use operator::preview::Visitors;
use plan::predict::shown;
use plan::trace::{Direction, PersonChange};
use serde_json::{Value, json};

use crate::output::Tone;

/// The removed people, and the added ones, who get a line. `--verbose` and JSON list all.
const PEOPLE_SHOWN: usize = 25;

/// The hosts that are named in one part of a line.
const HOSTS_SHOWN: usize = 5;

/// Returns one line for each person, and one about sessions.
pub(super) fn lines(people: &[PersonChange], visitors: &Visitors, is_verbose: bool) -> Vec<(String, Tone)> {
    let mut lines = Vec::new();
    for (direction, sign, word, tone) in
        [(Direction::Removed, '-', "removed", Tone::Unsure), (Direction::Added, '+', "added", Tone::Good)]
    {
        let mut all = Vec::from_iter(people.iter().filter(|person| person.direction == direction));
        if direction == Direction::Removed {
            // Those who still get in must not be the ones that are cut off.
            all.sort_by_key(|person| (person.keeps.is_empty(), person.may_keep.is_empty()));
        }
        let (named, rest) = all.split_at(if is_verbose { all.len() } else { all.len().min(PEOPLE_SHOWN) });
        for person in named {
            lines.push((format!("{sign} {}", sentence(person, visitors, is_verbose)), tone));
        }
        if !rest.is_empty() {
            lines.push((
                format!("{sign} and {} more who are {word} (--verbose lists them)", rest.len()),
                Tone::Plain,
            ));
        }
        if all.iter().any(|person| person.may_have_session) {
            let lasts = match longest_session(people).map(SignedDuration::try_from) {
                Some(Ok(duration)) => format!("can last up to {duration:#}"),
                _ => "lasts until it expires".to_owned(),
            };
            lines.push((
                format!("      an open session {lasts}, unless you revoke it in the dashboard"),
                Tone::Plain,
            ));
        }
    }
    lines
}

/// How long a session can last at a host that somebody loses.
pub(super) fn longest_session(people: &[PersonChange]) -> Option<Duration> {
    people.iter().filter_map(|person| person.longest_session).max()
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
                (false, true) => "is removed, but ",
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

pub(super) fn json(person: &PersonChange) -> Value {
    let hosts = |hosts: &[Arc<str>]| Value::from_iter(hosts.iter().map(|host| shown(host).into_owned()));
    json!({
        "address": person.address,
        "change": person.direction,
        "loses": hosts(&person.loses),
        "gains": hosts(&person.gains),
        "mayGain": hosts(&person.may_gain),
        "keeps": hosts(&person.keeps),
        "mayKeep": hosts(&person.may_keep),
    })
}
