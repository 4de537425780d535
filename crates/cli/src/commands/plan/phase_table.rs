//! Renders the order of a phase's rules as a table.

use std::fmt::Write as _;

use operator::preview::PhaseOrder;
use plan::model::{Act, ListedRule};

use super::phases::rows;
use crate::output::{Style, Tone, harmless, is_in_context};

/// Appends the table of one phase.
pub(super) fn write(out: &mut String, phase: &PhaseOrder, acts: &[Act], style: Style) {
    let place = if phase.zone.is_empty() { "the account" } else { &phase.zone };
    let title = format!("Rule order in {}, phase {}", harmless(place), phase.phase);
    let _ = writeln!(out, "{}\n    before  after", Tone::Strong.paint(&title, style.colour));
    let rows = rows(phase, acts);
    let is_shown = |at: usize| style.verbose || is_in_context(at, &rows, |row| row.sign != ' ');
    let position = |position: Option<usize>| position.map_or_else(|| "-".to_owned(), |it| it.to_string());
    for (at, row) in rows.iter().enumerate() {
        if is_shown(at) {
            let (before, after, label) = (position(row.before), position(row.after), label(row.rule));
            let line = format!("  {} {before:>6} {after:>6}  {}", row.sign, harmless(&label));
            let tone = match row.sign {
                '+' => Tone::Good,
                '-' => Tone::Bad,
                '~' => Tone::Unsure,
                _ => Tone::Faint,
            };
            let _ = writeln!(out, "{}", tone.paint(&line, style.colour));
        } else if at == 0 || is_shown(at - 1) {
            let hidden = (at..rows.len()).take_while(|at| !is_shown(*at)).count();
            let _ = writeln!(out, "{:19}({hidden} more; --verbose shows all)", "");
        }
    }
    out.push('\n');
}

fn label(rule: &ListedRule) -> String {
    let reference = if rule.reference.is_empty() { &rule.id } else { &rule.reference };
    match &rule.resource {
        Some(resource) => resource.to_string(),
        None if rule.description.is_empty() => format!("unmanaged rule {reference}"),
        None => format!("unmanaged rule {reference} {:?}", rule.description),
    }
}
