//! Shows the order of a phase's rules: as a line for each new or moved rule, and as a table.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use model::{Act, ListedRule, MemberId};
use operator::preview::PhaseOrder;

use crate::commands::plan::phases::rows;
use crate::output::{Style, Tone, harmless};

/// Says where each new or moved rule runs among the others of its phase.
pub(super) fn positions<'p>(phases: &'p [PhaseOrder], acts: &[Act]) -> BTreeMap<&'p MemberId, String> {
    let mut positions = BTreeMap::new();
    for phase in phases {
        for row in rows(phase, acts).into_iter().filter(|row| row.sign != ' ' && row.before != row.after) {
            let (Some(resource), Some(position)) = (&row.rule.resource, row.after) else { continue };
            let neighbour = match (position, phase.after.get(1)) {
                (_, None) => continue,
                (1, Some(next)) => format!("before {}", label(next)),
                _ => format!("after {}", label(&phase.after[position - 2])),
            };
            let former = row.before.map(|before| format!("; it is rule {before} now")).unwrap_or_default();
            let count = phase.after.len();
            positions
                .insert(resource, format!("will run as rule {position} of {count}, {neighbour}{former}"));
        }
    }
    positions
}

/// Renders all rules of one phase.
pub(super) fn table(phase: &PhaseOrder, acts: &[Act], style: Style) -> String {
    let place = if phase.zone.is_empty() { "the account" } else { &phase.zone };
    let title = format!("Rule order in {}, phase {}", harmless(place), phase.phase);
    let mut out = format!("{}\n    before  after\n", Tone::Strong.paint(&title, style.colour));
    let position =
        |position: Option<usize>| position.map_or_else(|| "-".to_owned(), |number| number.to_string());
    for row in rows(phase, acts) {
        let (before, after, label) = (position(row.before), position(row.after), label(row.rule));
        let line = format!("  {} {before:>6} {after:>6}  {}", row.sign, harmless(&label));
        let tone = match row.sign {
            '+' => Tone::Good,
            '-' => Tone::Bad,
            '~' => Tone::Unsure,
            _ => Tone::Faint,
        };
        let _ = writeln!(out, "{}", tone.paint(&line, style.colour));
    }
    out
}

fn label(rule: &ListedRule) -> String {
    let reference = if rule.reference.is_empty() { &rule.id } else { &rule.reference };
    match &rule.resource {
        Some(resource) => resource.to_string(),
        None if rule.description.is_empty() => format!("unmanaged rule {reference}"),
        None => format!("unmanaged rule {:?}", rule.description),
    }
}
