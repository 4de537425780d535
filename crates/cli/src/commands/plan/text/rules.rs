//! Says what changes in the tunnel rules of one host, in the terms of its routes: paths, Services and origin settings.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kinds::cloudflared::LiveRule;
use kinds::json::without;
use model::path::{Path, PathKind, matches_all};
use routing::tunnel::dot_segments;
use routing::types::NOT_FOUND;
use serde_json::{Value, json};

use super::block::Line;
use super::{difference, yaml};
use crate::output::Tone;
use crate::preview::routes::backend_name;

const ROOT: &str = "/";

/// The label of the lines about a login.
pub(super) const LOGIN: &str = "Login";

/// The rules of one host in all tunnels, in match order. Each has the name of its tunnel.
#[derive(Default)]
pub(super) struct HostRules<'r> {
    pub(super) before: Vec<(&'r str, LiveRule<'r>)>,
    pub(super) after: Vec<(&'r str, LiveRule<'r>)>,
}

/// The part of a rule that matters to its requests.
type Meaning<'r> = (Option<&'r str>, &'r str, Option<&'r Value>);

fn meaning<'r>(rule: &LiveRule<'r>) -> Meaning<'r> {
    (rule.path, rule.service, rule.origin)
}

/// Whether kflare adds the rule by itself, to refuse `..`, another spelling of a path, or the paths that no route has.
fn is_guard(rule: &LiveRule<'_>) -> bool {
    dot_segments::is_guard(rule)
        || Path::of_expression(rule.path).is_for_spellings()
        || rule.path.is_none() && rule.service == NOT_FOUND
}

/// The path as its route has it.
fn path_of(rule: &LiveRule<'_>) -> String {
    let Path { kind, text, .. } = Path::of_expression(rule.path);
    match kind {
        _ if matches_all(rule.path) => ROOT.to_owned(),
        PathKind::Prefix => text,
        PathKind::Exact => format!("{text} (exact)"),
        PathKind::Expression => format!("{text} (regex)"),
    }
}

/// The settings for the origin. The check of the login has lines of its own.
fn settings(rule: Option<&LiveRule<'_>>) -> Value {
    rule.and_then(|rule| rule.origin).map_or_else(|| json!({}), |origin| without(origin, &["access"]))
}

/// One path before and after the change.
struct Pair<'r> {
    path: String,
    old: Option<LiveRule<'r>>,
    new: Option<LiveRule<'r>>,
}

impl<'r> HostRules<'r> {
    /// Says that a host gets its first rule, or loses its last.
    pub(super) fn verb(&self) -> Option<&'static str> {
        match (self.before.is_empty(), self.after.is_empty()) {
            (true, false) => Some("gets a route"),
            (false, true) => Some("loses its route"),
            _ => None,
        }
    }

    fn has_changes(&self) -> bool {
        let place = |(tunnel, rule): &(&'r str, LiveRule<'r>)| (*tunnel, meaning(rule));
        !self.before.iter().map(place).eq(self.after.iter().map(place))
    }

    /// Returns at least one line if anything changes, unless that is only the 404 at the end of a tunnel's rules.
    pub(super) fn lines(&self) -> Vec<Line> {
        let is_last_404 = |(_, rule): &(_, LiveRule<'_>)| rule.is_last() && rule.service == NOT_FOUND;
        if !self.has_changes() || self.before.iter().chain(&self.after).all(is_last_404) {
            return Vec::new();
        }
        let (pairs, [old, new]) = (self.pairs(), [&self.before, &self.after].map(|rules| tunnels(rules)));
        let mut lines = Vec::new();
        match (pairs.first(), old.is_empty(), new.is_empty()) {
            (Some(Pair { path, new: Some(rule), .. }), true, _) if path == ROOT => {
                lines.push(Line::labelled(
                    "Goes to",
                    format!("{}, through {new}", backend_name(rule.service)),
                ));
            }
            (Some(Pair { path, old: Some(rule), .. }), _, true) if path == ROOT => {
                lines.push(Line::labelled(
                    "Went to",
                    format!("{}, through {old}", backend_name(rule.service)),
                ));
            }
            _ => {}
        }
        let has_root_line = !lines.is_empty();
        let others = pairs.iter().skip(usize::from(has_root_line));
        lines.extend(others.filter_map(|pair| pair.destination(old.is_empty(), new.is_empty())));
        match (old.as_str(), new.as_str()) {
            _ if has_root_line || old == new => {}
            ("", tunnel) | (tunnel, "") => lines.push(Line::labelled("Through", tunnel)),
            _ => lines.push(Line::labelled("Through", format!("{new}, in place of {old}"))),
        }
        lines.extend(pairs.iter().flat_map(Pair::origin));
        lines.extend(checks(&pairs));
        if self.stops_refusing_dots() {
            lines
                .push(Line::labelled("Path", "requests with .. are no longer refused").in_tone(Tone::Unsure));
        }
        if lines.is_empty() {
            let declared = |rules: &[(&'r str, LiveRule<'r>)]| {
                Vec::from_iter(
                    rules.iter().filter(|(_, rule)| !is_guard(rule)).map(|(_, rule)| meaning(rule)),
                )
            };
            let what = if declared(&self.before) == declared(&self.after) {
                "kflare changes its own, which refuse paths that no route serves"
            } else {
                "its paths are matched in another order"
            };
            lines.push(Line::labelled("Rules", what));
        }
        lines
    }

    /// Pairs the rules that differ by their paths. The root comes first.
    fn pairs(&self) -> Vec<Pair<'r>> {
        let mut paths = BTreeMap::<_, [VecDeque<LiveRule<'r>>; 2]>::new();
        for (side, rules) in [&self.before, &self.after].into_iter().enumerate() {
            for (_, rule) in rules.iter().filter(|(_, rule)| !is_guard(rule)) {
                let path = path_of(rule);
                paths.entry((path != ROOT, path)).or_default()[side].push_back(*rule);
            }
        }
        let mut pairs = Vec::new();
        for ((_, path), [mut old, mut new]) in paths {
            let is_in =
                |rules: &VecDeque<_>, rule: &_| rules.iter().any(|other| meaning(other) == meaning(rule));
            let all_old = old.clone();
            old.retain(|rule| !is_in(&new, rule));
            new.retain(|rule| !is_in(&all_old, rule));
            while !(old.is_empty() && new.is_empty()) {
                pairs.push(Pair { path: path.clone(), old: old.pop_front(), new: new.pop_front() });
            }
        }
        pairs
    }

    /// Without paths of their own, `..` leads the requests of a host nowhere else.
    fn stops_refusing_dots(&self) -> bool {
        let refuses =
            |rules: &[(_, LiveRule<'_>)]| rules.iter().any(|(_, rule)| dot_segments::is_guard(rule));
        let has_paths = self.after.iter().any(|(_, rule)| rule.forwards() && !matches_all(rule.path));
        has_paths && refuses(&self.before) && !refuses(&self.after)
    }
}

/// Names the tunnels that have one of these rules.
fn tunnels(rules: &[(&str, LiveRule<'_>)]) -> String {
    let declared = rules.iter().filter(|(_, rule)| !is_guard(rule));
    Vec::from_iter(BTreeSet::from_iter(declared.map(|(tunnel, _)| *tunnel))).join(" and ")
}

impl Pair<'_> {
    fn destination(&self, is_new_host: bool, is_removed_host: bool) -> Option<Line> {
        let (path, backend) = (&self.path, |rule: &LiveRule<'_>| backend_name(rule.service));
        let text = match (&self.old, &self.new) {
            (None, Some(new)) if is_new_host => format!("{path} goes to {}", backend(new)),
            (None, Some(new)) => format!("{path} is new, and goes to {}", backend(new)),
            (Some(old), None) if is_removed_host => format!("{path} went to {}", backend(old)),
            (Some(old), None) => format!("{path} is removed, and went to {}", backend(old)),
            (Some(old), Some(new)) if old.service != new.service => {
                // Two URLs can name one Service, as with another cluster domain.
                let change = if backend(old) == backend(new) {
                    format!("{}, in place of {}", new.service, old.service)
                } else {
                    format!("{}, in place of {}", backend(new), backend(old))
                };
                if path == ROOT {
                    return Some(Line::labelled("Goes to", change));
                }
                format!("{path} goes to {change}")
            }
            (Some(old), Some(new)) if old.path != new.path && path != ROOT => {
                let [old, new] = [old, new].map(|rule| rule.path.unwrap_or_default());
                format!("{path} is matched by {new}, in place of {old}")
            }
            _ => return None,
        };
        Some(Line::labelled("Path", text))
    }

    fn origin(&self) -> Vec<Line> {
        let (old, new) = (settings(self.old.as_ref()), settings(self.new.as_ref()));
        let changes = match (&self.old, &self.new) {
            (None, Some(_)) => {
                yaml::members(&new).map(|(name, value)| format!("{name}: {}", yaml::inline(value))).collect()
            }
            (Some(_), Some(rule)) if rule.forwards() => difference::members("", &old, &new),
            _ => Vec::new(),
        };
        let place = if self.path == ROOT { String::new() } else { format!("at {}, ", self.path) };
        changes.into_iter().map(|change| Line::labelled("Origin", format!("{place}{change}"))).collect()
    }

    /// What changes in cloudflared's check of the login, for a path that is served before and after.
    fn check(&self) -> Option<&'static str> {
        let (old, new) = self.old.zip(self.new).filter(|(_, new)| new.forwards())?;
        let access = |rule: LiveRule<'_>| rule.origin.map(|origin| origin["access"].clone());
        match (old.has_check(), new.has_check()) {
            (false, true) => Some("cloudflared starts to check it"),
            (true, false) => Some("cloudflared stops checking it"),
            (true, true) if access(old) != access(new) => {
                Some("cloudflared checks that of another application")
            }
            _ => None,
        }
    }
}

fn checks(pairs: &[Pair<'_>]) -> Vec<Line> {
    let mut paths = BTreeMap::<_, Vec<_>>::new();
    for pair in pairs {
        if let Some(change) = pair.check() {
            paths.entry(change).or_default().push(pair.path.as_str());
        }
    }
    let line = |(change, paths): (&str, Vec<&str>)| match paths.as_slice() {
        [ROOT] => Line::labelled(LOGIN, change),
        _ => Line::labelled(LOGIN, format!("{change} at {}", paths.join(", "))),
    };
    paths.into_iter().map(line).collect()
}
