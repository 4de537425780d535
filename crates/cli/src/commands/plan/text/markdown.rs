//! Renders a plan as a comment for a pull request.
//!
//! All text from manifests and from Cloudflare is inside code blocks, where it cannot become markup or mention anyone.

use std::fmt::Write as _;

use super::{Document, Section};
use crate::commands::plan::finding::Findings;
use crate::output::page::COLUMNS_MAX;
use crate::output::style::Style;

/// The size of all code blocks together. GitHub rejects a comment of more than 65,536 characters, and the rest leaves
/// room for the headings and for a workflow's own lines.
const BLOCK_BYTES_MAX: usize = 50_000;

/// What a section may use even if the ones before it were long, so that none is left out entirely.
const SECTION_BYTES_MIN: usize = 1_000;

/// The shortest fence that Markdown allows.
const FENCE_MIN: usize = 3;

pub(in crate::commands::plan) fn render(findings: &Findings, verbose: bool) -> String {
    let Document { sections, conclusion } =
        Document::of(findings, Style { verbose, ..Style::default() }, Some(COLUMNS_MAX));
    let mut out = format!("### kflare plan\n\n**{conclusion}**\n");
    let mut left = BLOCK_BYTES_MAX;
    for (section, body) in sections {
        let block = block(&body, left.max(SECTION_BYTES_MIN));
        left = left.saturating_sub(block.len());
        let _ = match heading(section) {
            Some(heading) if section == Section::Details => {
                write!(out, "\n<details><summary>{heading}</summary>\n\n{block}\n</details>\n")
            }
            Some(heading) => write!(out, "\n#### {heading}\n\n{block}"),
            None => write!(out, "\n{block}"),
        };
    }
    out
}

/// The first sections have none, so that the answer comes sooner.
const fn heading(section: Section) -> Option<&'static str> {
    Some(match section {
        Section::Failures | Section::Summary => return None,
        Section::DataLoss => "Destroys data",
        Section::Blocked => "Problems",
        Section::Hosts => "Hosts",
        Section::People => "People",
        Section::Resources => "Resources",
        Section::Anyway => "Also without these manifests",
        Section::Notes => "Notes",
        Section::Details => "Rules, records and requests",
    })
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
