//! Formats the difference between two values of a field.
//!
//! A plan shows the difference, and not both values: at any depth, it leaves out the entries of a list and the members of an
//! object that stay.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::as_items;
use model::audit::ListDifference;
use resources::predict::shown;
use serde_json::Value;

use super::yaml::{self, INLINE_MAX, inline};
use crate::output::terminal::{harmless, width};

/// The most removed, added, edited or moved entries of one list that are printed. JSON output has all of them.
const ENTRIES_SHOWN: usize = 50;

/// The members by which people know an entry of a list.
const NAMES: [&str; 3] = ["name", "id", "hostname"];

/// The lists in which an earlier entry takes precedence, so that it matters where a new one goes.
const RANKED: [&str; 4] = ["algorithms", "defaultPools", "ingress", "policies"];

/// Returns the lines for a value that changes, for example `data.port: 5060 -> 5061`.
pub(super) fn lines(path: &str, from: &Value, to: &Value) -> Vec<String> {
    let is_list = |value: &Value| value.is_array() || value.is_null();
    let details = if from.is_object() && to.is_object() {
        members(&format!("{path}."), from, to)
    } else if is_list(from) && is_list(to) {
        let (from, to) = (as_items(from), as_items(to));
        let mut difference = ListDifference::of(from, to);
        join_versions(&mut difference, from, to, name_key);
        entries(path, difference, from, to)
    } else {
        Vec::new()
    };
    if !details.is_empty() {
        return details;
    }
    let (path, old, new) = (harmless(&shown(path)).into_owned(), inline(from), inline(to));
    if width(&old) + width(&new) <= INLINE_MAX {
        return vec![format!("{path}: {old} -> {new}")];
    }
    // Long values are easier to compare one below the other.
    let versions = [(from, '-'), (to, '+')].into_iter().filter(|(value, _)| !value.is_null());
    let versions = versions.flat_map(|(value, sign)| yaml::entry(value, sign)).collect();
    std::iter::once(format!("{path}:")).chain(indented(versions, "  ")).collect()
}

/// Returns the lines for a set, whose values have only the entries that differ.
pub(super) fn of_set(path: &str, from: &Value, to: &Value) -> Vec<String> {
    let (from, to) = (as_items(from), as_items(to));
    entries(path, ListDifference::of(from, to), from, to)
}

/// Returns the lines for the members that differ between two objects.
pub(super) fn members(prefix: &str, from: &Value, to: &Value) -> Vec<String> {
    let names = [from, to].into_iter().filter_map(Value::as_object).flat_map(|object| object.keys());
    let differing = BTreeSet::from_iter(names.filter(|name| from[name] != to[name]));
    differing.into_iter().flat_map(|name| lines(&format!("{prefix}{name}"), &from[name], &to[name])).collect()
}

/// Returns a heading and the entries that differ, or nothing if none does.
fn entries(path: &str, mut difference: ListDifference, from: &[Value], to: &[Value]) -> Vec<String> {
    join_versions(&mut difference, from, to, nested_entries);
    let last_common = difference.common.values().max();
    let added = |new: &usize| {
        let mut lines = yaml::entry(&to[*new], '+');
        if last_common.is_some_and(|last| new < last) && RANKED.contains(&path) {
            lines[0] = format!("{}  # at position {}", lines[0], new + 1);
        }
        lines
    };
    let edited = |(old, new): (&usize, &usize)| {
        let details = indented(members("", &from[*old], &to[*new]), "    ");
        std::iter::once(format!("~ {}", title(&from[*old], &to[*new]))).chain(details).collect()
    };
    let moved = |(old, new): (usize, usize)| {
        vec![format!("~ {} moves from position {} to {}", title(&from[old], &to[new]), old + 1, new + 1)]
    };
    let edits = Vec::from_iter(difference.common.iter().filter(|(old, new)| from[**old] != to[**new]));
    let all = [
        first('-', difference.removed.iter().map(|old| yaml::entry(&from[*old], '-'))),
        first('+', difference.added.iter().map(added)),
        first('~', edits.into_iter().map(edited)),
        first('~', difference.moved().into_iter().map(moved)),
    ]
    .concat();
    if all.is_empty() {
        return all;
    }
    std::iter::once(format!("{}:", harmless(&shown(path)))).chain(indented(all, "  ")).collect()
}

/// Returns the lines of the first entries, and counts the others.
fn first(sign: char, entries: impl ExactSizeIterator<Item = Vec<String>>) -> Vec<String> {
    let more = entries.len().saturating_sub(ENTRIES_SHOWN);
    let mut lines = Vec::from_iter(entries.take(ENTRIES_SHOWN).flatten());
    if more > 0 {
        lines.push(format!("{sign} and {} more", with_commas(more)));
    }
    lines
}

fn indented(lines: Vec<String>, indent: &str) -> impl Iterator<Item = String> {
    lines.into_iter().map(move |line| format!("{indent}{line}"))
}

/// Joins each added entry with a removed one that has one of its `keys`, so that only their difference is shown.
fn join_versions(
    difference: &mut ListDifference,
    from: &[Value],
    to: &[Value],
    keys: fn(&Value) -> Vec<String>,
) {
    let mut removed = BTreeMap::<String, BTreeSet<usize>>::new();
    for &old in &difference.removed {
        for key in keys(&from[old]) {
            removed.entry(key).or_default().insert(old);
        }
    }
    for new in difference.added.clone() {
        let candidates = keys(&to[new]).into_iter().filter_map(|key| removed.get(&key));
        // The rarest key says most about which entry it was.
        let rarest =
            candidates.filter(|positions| !positions.is_empty()).min_by_key(|positions| positions.len());
        let Some(&old) = rarest.and_then(BTreeSet::first) else { continue };
        for key in keys(&from[old]) {
            removed.entry(key).or_default().remove(&old);
        }
        difference.join(old, new);
    }
}

fn name_key(entry: &Value) -> Vec<String> {
    Vec::from_iter(NAMES.iter().find_map(|name| Some(format!("{name}={}", entry.get(name)?))))
}

/// Returns the entries of all lists inside an object, each with its path.
fn nested_entries(entry: &Value) -> Vec<String> {
    let mut all = Vec::new();
    for (name, member) in entry.as_object().into_iter().flatten() {
        let items = as_items(member).iter();
        let inside = items.flat_map(|item| nested_entries(item).into_iter().chain([item.to_string()]));
        all.extend(inside.chain(nested_entries(member)).map(|key| format!("{name}/{key}")));
    }
    all
}

/// Identifies an entry that is edited or moved: by its name, or else by the plain members that it keeps.
fn title(from: &Value, to: &Value) -> String {
    let Some(all) = to.as_object() else { return inline(to) };
    let kept = Vec::from_iter(
        all.iter()
            .filter(|(name, member)| !member.is_array() && !member.is_object() && from[name] == **member),
    );
    let has_name = kept.iter().any(|(name, _)| NAMES.contains(&name.as_str()));
    // The rules of one hostname differ in their paths.
    let chosen =
        kept.into_iter().filter(|(name, _)| !has_name || NAMES.contains(&name.as_str()) || *name == "path");
    let mut parts = Vec::from_iter(chosen.map(|(name, member)| format!("{name}: {}", inline(member))));
    if parts.is_empty() && from == to {
        return inline(to);
    }
    if parts.len() < all.len() {
        parts.push("...".to_owned());
    }
    format!("{{{}}}", parts.join(", "))
}

fn with_commas(number: usize) -> String {
    match number / 1_000 {
        0 => number.to_string(),
        thousands => format!("{},{:03}", with_commas(thousands), number % 1_000),
    }
}
