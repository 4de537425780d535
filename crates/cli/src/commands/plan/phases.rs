//! Lists the order of the rules in each phase that a plan writes to, before and after, with the rules that kflare
//! does not manage.

use std::collections::{BTreeMap, BTreeSet};

use model::{Act, ListedRule, MemberId, Request, listed};
use operator::preview::PhaseOrder;
use resources::shape::POSITION;
use serde_json::json;

use super::action::Action;

/// One line of the table. Positions count from 1.
pub(super) struct Row<'p> {
    pub(super) before: Option<usize>,
    pub(super) after: Option<usize>,
    pub(super) sign: char,
    pub(super) rule: &'p ListedRule,
}

/// Returns true if one of the acts writes a rule of the phase.
pub(super) fn is_written(phase: &PhaseOrder, acts: &[Act]) -> bool {
    rows(phase, acts).iter().any(|row| row.sign != ' ')
}

/// Makes each move show the positions before and after the whole plan, instead of those around its own request.
pub(super) fn renumber(actions: &mut BTreeMap<&MemberId, Vec<Action>>, phases: &[PhaseOrder], acts: &[Act]) {
    let rows = phases.iter().flat_map(|phase| rows(phase, acts));
    let rows: BTreeMap<&MemberId, Row<'_>> =
        rows.filter_map(|row| Some((row.rule.resource.as_ref()?, row))).collect();
    for (member, actions) in actions {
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
pub(super) fn rows<'p>(phase: &'p PhaseOrder, acts: &[Act]) -> Vec<Row<'p>> {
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

/// Returns the note about rules that `--validate-rules` could not cover.
pub(super) fn unvalidated_note(rules: &[MemberId]) -> Option<String> {
    let names: Vec<String> = rules.iter().map(ToString::to_string).collect();
    let why =
        "Cloudflare cannot validate a rule that depends on a zone, a list or a deletion in the same plan";
    (!names.is_empty()).then(|| format!("{why}, so these were not validated: {}", listed(&names)))
}
