//! Renders a plan for people. It leads with the answer: what fails or destroys data, then the hosts, then the other resources.
//!
//! Each submodule turns one part of the findings into blocks, whose [`topic`] decides their order and the summary. The input
//! contains no secrets, so nothing is redacted here.

mod block;
mod difference;
pub(super) mod fields;
mod hosts;
pub(super) mod markdown;
mod people;
mod phase_table;
mod records;
mod requests;
mod resources;
mod routes;
mod rules;
mod summary;
mod topic;
mod yaml;

use std::collections::BTreeMap;
use std::fmt::Write as _;

use model::{MemberId, listed};

use self::block::{Block, Line};
pub(super) use self::topic::Section;
use self::topic::{Topic, number};
use super::finding::Findings;
use super::visitors::unjudged_rules;
use crate::manifest::Location;
use crate::output::page::COLUMNS_MAX;
use crate::output::{Style, Tone};
use crate::preview::routes::{ANYWAY, is_for_routes};

/// The narrowest lines. In a terminal that is narrower still, the indentation would leave no room.
const COLUMNS_MIN: usize = 40;

/// A plan as text.
pub(super) struct Document {
    /// The sections that are not empty.
    pub(super) sections: BTreeMap<Section, String>,
    /// The last line, which is not wrapped yet.
    pub(super) conclusion: String,
}

/// Renders the whole plan, in lines that fit the terminal.
pub(super) fn render(findings: &Findings, style: Style) -> String {
    let columns = style.columns.map_or(COLUMNS_MAX, |columns| columns.clamp(COLUMNS_MIN, COLUMNS_MAX));
    let mut out = Document::of(findings, style, Some(columns)).joined(Some(columns), style.colour);
    if style.verbose {
        let _ = writeln!(out, "{}", request_counts(findings));
    }
    out
}

/// Renders the plan without wrapping its lines, as the transcript of a scenario has all messages.
pub(super) fn changes(findings: &Findings, style: Style) -> String {
    Document::of(findings, style, None).joined(None, style.colour)
}

fn request_counts(findings: &Findings) -> String {
    let (patches, reads) = (number(findings.counts().patches, "patch"), number(findings.reads, "read"));
    format!("kflare would send {patches} to Kubernetes. Planning took {reads}.")
}

impl Document {
    pub(super) fn of(findings: &Findings, style: Style, columns: Option<usize>) -> Self {
        let mut blocks = failures(findings);
        blocks.extend(hosts::blocks(findings, style.verbose));
        blocks.extend(people::blocks(&findings.visitors, style.verbose));
        blocks.extend(resources::blocks(findings, style.verbose));
        blocks.extend(findings.served.iter().flat_map(routes::blocks));
        blocks.extend(notes(findings, style.verbose));
        blocks.sort_by_key(|block| block.topic);
        let overview = summary::overview(&blocks, columns.unwrap_or(COLUMNS_MAX));
        let lines =
            blocks.iter().flat_map(|block| block.lines.iter().map(|line| (block.topic.section(), line)));
        let mut sections = BTreeMap::<Section, String>::new();
        for (section, line) in lines.chain(overview.iter().map(|line| (Section::Summary, line))) {
            sections.entry(section).or_default().push_str(&line.render(columns, style.colour));
        }
        let details = if style.verbose { details(findings, style) } else { String::new() };
        if !details.is_empty() {
            sections.insert(Section::Details, details);
        }
        Self { sections, conclusion: summary::conclusion(findings, &blocks) }
    }

    fn joined(self, columns: Option<usize>, colour: bool) -> String {
        let mut parts = Vec::new();
        for (section, text) in self.sections {
            parts.push(match section {
                Section::Summary => format!("{}\n{text}", Tone::Strong.paint("Summary", colour)),
                _ => text,
            });
        }
        parts.push(Line::sentence(self.conclusion).in_tone(Tone::Strong).render(columns, colour));
        parts.join("\n")
    }
}

/// Says why the gate fails, and why the plan may not be what happens.
fn failures(findings: &Findings) -> Vec<Block> {
    let failures = findings.gate_failures.iter().chain(&findings.refusals).chain(&findings.frozen);
    let mut lines = Vec::from_iter(failures.map(|why| Line::heading(Topic::Failure.sign(), why)));
    for why in &findings.visitors.unread {
        lines.push(Line::heading(Topic::Unjudged.sign(), format!("The plan may miss hosts: {why}")));
    }
    lines.into_iter().map(|line| Block::remark(Topic::Failure, line)).collect()
}

fn notes(findings: &Findings, verbose: bool) -> Vec<Block> {
    let mut notes = findings.notes.clone();
    notes.retain(|note| verbose || !findings.routine_notes.contains(note));
    let rules = Vec::from_iter(unjudged_rules(findings).into_iter().map(MemberId::to_string));
    if !rules.is_empty() {
        notes.push(format!(
            "the plan cannot tell which visitors are stopped or redirected by {}",
            listed(&rules)
        ));
    }
    notes.extend(findings.visitors.skipped.clone());
    notes.iter().map(|note| Block::remark(Topic::Note, Line::sentence(format!("Note: {note}.")))).collect()
}

/// The tables of rules and records, and the requests for routes.
fn details(findings: &Findings, style: Style) -> String {
    let mut parts =
        Vec::from_iter(findings.phases.iter().map(|phase| phase_table::table(phase, &findings.acts, style)));
    parts.extend(findings.served.iter().map(|served| crate::preview::routes::text::tables(served, style)));
    let sent = findings.acts.iter().filter(|act| is_for_routes(act));
    parts.push(
        sent.map(|act| Line::detail(&requests::line(act)).in_tone(Tone::Faint).render(None, style.colour))
            .collect(),
    );
    parts.retain(|part| !part.is_empty());
    parts.join("\n")
}

/// Adds the place of a manifest to a heading.
fn located(heading: String, location: Option<&Location>) -> String {
    match location {
        Some(location) if *location == Location::PRUNED => format!("{heading} {}", location.short()),
        Some(location) => format!("{heading} ({})", location.short()),
        None => heading,
    }
}

fn marked(text: String, is_anyway: bool) -> String {
    if is_anyway { format!("{text} ({ANYWAY})") } else { text }
}
