//! Sums a plan up: in its last line, and in an overview before a long one.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use kinds::listing::abridged;
use trace::Effect;

use super::block::{Block, Line};
use super::topic::{Topic, number};
use crate::commands::plan::finding::Findings;
use crate::output::terminal::width;

/// A reviewer reads this many lines first. A plan whose last heading comes later gets an overview.
const FIRST_LINES: usize = 10;

/// The most names in one line of the overview.
const NAMES_SHOWN: usize = 8;

fn subjects(blocks: &[Block]) -> BTreeMap<Topic, BTreeSet<&str>> {
    let mut subjects = BTreeMap::<_, BTreeSet<_>>::new();
    for (topic, name) in blocks.iter().flat_map(|block| &block.subjects) {
        subjects.entry(*topic).or_default().insert(name.as_str());
    }
    subjects
}

/// Returns one line for each topic, with as many names as fit, or nothing if the plan is short.
pub(super) fn overview(blocks: &[Block], columns: usize) -> Vec<Line> {
    let is_counted = |block: &Block| block.subjects.iter().any(|(topic, _)| topic.counted(1).is_some());
    let Some(last) = blocks.iter().rposition(is_counted) else { return Vec::new() };
    let before_last: usize = blocks[..last].iter().map(|block| block.lines.len() + 1).sum();
    if before_last + blocks[last].subjects.len() <= FIRST_LINES {
        return Vec::new();
    }
    let mut lines = Vec::new();
    for (topic, names) in subjects(blocks) {
        let Some(mut counted) = topic.counted(names.len()) else { continue };
        if matches!(topic, Topic::Visitors(Effect::New, _)) {
            counted.push_str(" behind a login");
        }
        let with_names = |most| format!("{counted}: {}", abridged(names.iter(), most, ", "));
        let fitting = (2..=NAMES_SHOWN).rev().map(with_names).find(|text| width(text) + 2 <= columns);
        lines.push(Line::heading(topic.sign(), fitting.unwrap_or_else(|| with_names(1))));
    }
    lines
}

/// The last line. It contains no text from users.
pub(super) fn conclusion(findings: &Findings, blocks: &[Block]) -> String {
    let counted = subjects(blocks).into_iter().filter_map(|(topic, names)| topic.counted(names.len()));
    let mut parts = Vec::from_iter(counted);
    let lost: usize = findings.objects.iter().map(|object| object.losses.count()).sum();
    if lost > 0 {
        parts.push(format!("{} lost", number(lost, "more object")));
    }
    let writes = format!("{} to Cloudflare.", number(findings.counts().calls, "write"));
    let mut text = match (findings.is_at_rest(), parts.join(", ").as_str()) {
        (true, "") => "No changes.".to_owned(),
        (true, counted) => format!("No changes, but {counted}."),
        (false, "") if findings.acts.is_empty() => format!("Plan: incomplete. {writes}"),
        (false, "") => format!("Plan: only kflare's own bookkeeping, which --verbose shows. {writes}"),
        (false, counted) => format!("Plan: {counted}. {writes}"),
    };
    if !findings.unread.is_empty() {
        let _ = write!(text, " {} could not be read.", number(findings.unread.len(), "manifest"));
    }
    if findings.lacks_routes {
        let kinds = if findings.served.is_some() { "Gateways" } else { "Ingresses" };
        let _ = write!(text, " {kinds} could not be read.");
    }
    if findings.has_uncompared() {
        let _ =
            write!(text, " {} are not compared without --cloudflare-tunnel-name.", findings.routes_title());
    }
    if !findings.has_cluster {
        text.push_str(" Deletions are unknown without a cluster.");
    }
    text
}
