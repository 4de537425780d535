//! Renders a plan as a comment for a pull request.
//!
//! All text from manifests and from Cloudflare is inside code blocks, where it cannot become markup or mention anyone.

use std::fmt::Write as _;

use super::action::Action;
use super::finding::{Finding, Findings};
use super::{text, visitors};
use crate::output::style::Style;

/// The size of all code blocks together. GitHub rejects a comment of more than 65,536 characters, and the rest leaves
/// room for the headings and for a workflow's own lines.
const BLOCK_BYTES_MAX: usize = 56_000;

/// What a section may use even if the ones before it were long, so that none is left out entirely.
const SECTION_BYTES_MIN: usize = 1_000;

/// The shortest fence that Markdown allows.
const FENCE_MIN: usize = 3;

/// The sections that list resources, most urgent first, each with whether it is collapsed.
const SECTIONS: [(&str, bool); 4] =
    [("Deletions", false), ("Blocked", false), ("Changes", false), ("No write to Cloudflare", true)];

pub(super) fn render(findings: &Findings, verbose: bool) -> String {
    let style = Style { verbose, ..Style::default() };
    let mut bodies = SECTIONS.map(|_| String::new());
    for (object, entry) in text::entries(findings, style) {
        bodies[section_of(object)].push_str(&entry);
    }
    let mut sections: Vec<_> = SECTIONS.into_iter().zip(bodies).collect();
    let collapsed = sections.pop();
    // This section may hold deletions, so a long list of changes must not crowd it out.
    sections.insert(sections.len() - 1, ((findings.routes_title(), false), text::ingresses(findings, style)));
    sections.extend([
        (("Rule order", false), text::rule_order(findings, style)),
        (("Notes", false), text::notes(findings)),
    ]);
    // It is what a reviewer must not miss, so it comes first and is never crowded out.
    sections.insert(0, (("Visitors", false), visitors::text(findings, style)));
    sections.insert(0, (("Frozen", false), text::frozen(findings, style)));
    let mut out = format!("### kflare plan\n\n**{}.**\n", text::summary(findings));
    let mut left = BLOCK_BYTES_MAX;
    for ((heading, is_collapsed), body) in
        sections.into_iter().chain(collapsed).filter(|(_, body)| !body.is_empty())
    {
        let block = block(&body, left.max(SECTION_BYTES_MIN));
        left = left.saturating_sub(block.len());
        let _ = match is_collapsed {
            true => write!(out, "\n<details><summary>{heading}</summary>\n\n{block}\n</details>\n"),
            false => write!(out, "\n#### {heading}\n\n{block}"),
        };
    }
    let _ = writeln!(out, "\n{}", text::request_counts(findings));
    out
}

/// The index in [`SECTIONS`].
fn section_of(object: &Finding) -> usize {
    match object {
        _ if object.change_warning().is_some() => 0,
        _ if object.has(|deed| matches!(deed, Action::Delete(_) | Action::DeleteEntryPoint(_))) => 0,
        _ if object.blocker.is_some() => 1,
        _ if object.paused.is_some()
            || object.has(|deed| matches!(deed, Action::Create(..) | Action::Change(_))) =>
        {
            2
        }
        _ => 3,
    }
}

/// Puts as many lines as fit into a code block. Its fence is longer than any run of backticks in them.
fn block(body: &str, bytes_max: usize) -> String {
    let (mut shown, mut fence, mut omitted) = (String::new(), FENCE_MIN, 0);
    for line in body.trim_end().lines() {
        let longest = line.split(|c| c != '`').map(str::len).max().unwrap_or(0);
        let needed = fence.max(longest + 1);
        if omitted > 0 || shown.len() + line.len() + 2 * needed > bytes_max {
            omitted += 1;
        } else {
            shown.extend([line, "\n"]);
            fence = needed;
        }
    }
    let fence = "`".repeat(fence);
    let rest = match omitted {
        0 => String::new(),
        _ => {
            format!("\n**{omitted} more lines do not fit into a comment.** Run `kflare plan` to see them.\n")
        }
    };
    format!("{fence}diff\n{shown}{fence}\n{rest}")
}
