//! Renders the order of the rules in each phase that a plan writes to, before and after, with the rules that kflare
//! does not manage.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use operator::preview::PhaseOrder;
use plan::decide::deletion::listed;
use plan::predict::shown;
use plan::shape::ruleset::{ListedRule, POSITION};
use plan::{Act, MemberId, Request};
use serde_json::{Value, json};

use super::action::Action;
use super::finding::Finding;
use super::json::name;
use super::text::{Style, is_in_context};
use crate::output::terminal::{Tone, harmless};

/// One line of the table. Positions count from 1.
struct Row<'p> {
    before: Option<usize>,
    after: Option<usize>,
    sign: char,
    rule: &'p ListedRule,
}

/// Returns true if one of the acts writes a rule of the phase.
pub(super) fn is_written(phase: &PhaseOrder, acts: &[Act]) -> bool {
    rows(phase, acts).iter().any(|row| row.sign != ' ')
}

/// Makes each move show the positions before and after the whole plan, instead of those around its own request.
pub(super) fn renumber(objects: &mut [Finding], phases: &[PhaseOrder], acts: &[Act]) {
    let rows = phases.iter().flat_map(|phase| rows(phase, acts));
    let rows: BTreeMap<&MemberId, Row<'_>> =
        rows.filter_map(|row| Some((row.rule.resource.as_ref()?, row))).collect();
    for Finding { member, actions, .. } in objects {
        for action in actions {
            if let (Action::Change(diffs), Some(row)) = (action, rows.get(member))
                && let Some(diff) = diffs.iter_mut().find(|diff| diff.field == POSITION)
            {
                (diff.from, diff.to) = (json!(row.before), json!(row.after));
            }
        }
    }
}

/// Returns the rules in their new order. A deleted one follows the rule that it follows now.
fn rows<'p>(phase: &'p PhaseOrder, acts: &[Act]) -> Vec<Row<'p>> {
    let writes = acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
    let written: BTreeSet<&MemberId> = writes.flat_map(|act| &act.parts).map(|part| &part.member).collect();
    let positions = |rules: &'p [ListedRule]| -> BTreeMap<&str, usize> {
        rules.iter().zip(1..).map(|(rule, position)| (rule.id.as_str(), position)).collect()
    };
    let (before, after) = (positions(&phase.before), positions(&phase.after));
    let row = |rule: &'p ListedRule| {
        let (before, after) = (before.get(rule.id.as_str()).copied(), after.get(rule.id.as_str()).copied());
        let sign = match (before, after) {
            _ if !rule.resource.as_ref().is_some_and(|resource| written.contains(resource)) => ' ',
            (None, _) => '+',
            (_, None) => '-',
            _ => '~',
        };
        Row { before, after, sign, rule }
    };
    let mut rows: Vec<Row<'_>> = phase.after.iter().map(row).collect();
    for deleted in phase.before.iter().map(row).filter(|row| row.after.is_none()) {
        let previous = rows.iter().position(|row| row.before.map(|before| before + 1) == deleted.before);
        rows.insert(previous.map_or(0, |previous| previous + 1), deleted);
    }
    rows
}

/// Appends the table of one phase.
pub(super) fn text(out: &mut String, phase: &PhaseOrder, acts: &[Act], style: Style) {
    let title = format!("Rule order in {}, phase {}", harmless(&phase.zone), phase.phase);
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

/// Returns the note about rules that `--validate-rules` could not cover.
pub(super) fn unvalidated_note(rules: &[MemberId]) -> Option<String> {
    let names: Vec<String> = rules.iter().map(ToString::to_string).collect();
    let why =
        "Cloudflare cannot validate a rule that depends on a zone, a list or a deletion in the same plan";
    (!names.is_empty()).then(|| format!("{why}, so these were not validated: {}", listed(&names)))
}

/// Renders one phase as JSON.
pub(super) fn json(phase: &PhaseOrder) -> Value {
    let rule = |rule: &ListedRule| {
        let resource = rule.resource.as_ref().map(name);
        json!({ "id": shown(&rule.id), "ref": rule.reference, "description": rule.description, "resource": resource })
    };
    let rules = |rules: &[ListedRule]| rules.iter().map(rule).collect::<Value>();
    json!({ "zone": phase.zone, "phase": phase.phase, "before": rules(&phase.before), "after": rules(&phase.after) })
}
