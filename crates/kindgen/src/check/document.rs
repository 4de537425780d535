//! Validates the sections of `parent-document` kinds: `[routes.ruleset]`, `[routes.settings]` and `[routes.whole]`.

use serde_json::Value;

use crate::TableError;
use crate::project::Kind;
use crate::table::{Grouping, Ruleset, SettingsRoutes, Singleton, Update};

/// Checks that the table has the section that its grouping needs, and that the section is consistent.
pub(super) fn all(kind: &Kind) -> Result<(), TableError> {
    let routes = &kind.table.routes;
    if let Some(section) = &routes.settings {
        return settings(kind, section);
    }
    let (file, place) = (kind.path.clone(), "routes".to_owned());
    match (kind.table.grouping == Grouping::ParentDocument, &routes.ruleset, &routes.whole) {
        (false, None, None) => Ok(()),
        (true, Some(section), None) => ruleset(kind, section),
        (true, None, Some(section)) => whole(kind, section),
        (true, None, None) => {
            let fix = "add it if each resource is a rule, or `whole` if one resource defines the document";
            Err(TableError::Missing { file, place, missing: "ruleset", fix })
        }
        (true, Some(_), Some(_)) => {
            let fix = "a resource is either a rule or a whole document; drop one of the two";
            Err(TableError::Misplaced { file, place, extra: "whole", fix })
        }
        (false, ruleset, _) => {
            let fix = "it is for kinds with grouping = \"parent-document\"";
            let extra = if ruleset.is_some() { "ruleset" } else { "whole" };
            Err(TableError::Misplaced { file, place, extra, fix })
        }
    }
}

fn ruleset(kind: &Kind, ruleset: &Ruleset) -> Result<(), TableError> {
    let table = &kind.table;
    let selector = table.spec.iter().find(|field| Some(&field.name) == ruleset.phase_field.as_ref());
    let has_phase = match selector {
        Some(field) => {
            let covers = field.values.iter().eq(ruleset.phases.iter().map(|(value, _)| value));
            field.required && field.immutable && covers && ruleset.phase.is_none()
        }
        None => ruleset.phase.is_some() && ruleset.phase_field.is_none() && ruleset.phases.is_empty(),
    };
    let chooses_action = table.spec.iter().any(|field| field.wire.as_deref() == Some("/action"));
    let problems = [
        (
            !has_phase,
            "set `phase`, or a required and immutable `phase_field` with one of `phases` for each of its values",
        ),
        (
            ruleset.action.is_some() == chooses_action,
            "set either `action` or a field with wire = \"/action\"",
        ),
        (
            ruleset.exclusive.is_some() != table.identity.conflict.is_some(),
            "`exclusive` and identity.conflict go together",
        ),
        (
            table.identity.label.is_some() || !table.identity.key.is_empty(),
            "a rule is found by its ref; remove identity.label and identity.key",
        ),
    ];
    first(kind, "routes.ruleset", problems)
}

fn settings(kind: &Kind, settings: &SettingsRoutes) -> Result<(), TableError> {
    let (table, routes) = (&kind.table, &kind.table.routes);
    let position =
        |name: &String| table.spec.iter().filter(|it| it.wire.is_some()).position(|it| it.name == *name);
    let ordered = settings.after.iter().flat_map(|(later, earlier)| [later, earlier]);
    let mut named = settings.endpoints.iter().map(|it| &it.field).chain(ordered);
    let problems = [
        (
            table.grouping != Grouping::ParentDocument || routes.ruleset.is_some() || routes.whole.is_some(),
            "settings need grouping = \"parent-document\", without `ruleset` or `whole`",
        ),
        (named.any(|name| position(name).is_none()), "`endpoints` and `after` must name spec fields"),
        (
            settings.toggles.iter().enumerate().any(|(at, (name, _))| position(name) != Some(at)),
            "`toggles` must name the first spec fields, in order",
        ),
        (
            settings
                .endpoints
                .iter()
                .any(|it| table.permissions.iter().all(|known| known.name != it.permission)),
            "the `permission` of each endpoint must be one of the table's",
        ),
        (
            (routes.update == Update::Put) == routes.read_only.is_empty(),
            "update = \"put\" and `read_only` go together",
        ),
    ];
    first(kind, "routes.settings", problems)
}

fn whole(kind: &Kind, whole: &Singleton) -> Result<(), TableError> {
    let is_list = |json: &String| serde_json::from_str(json).is_ok_and(|json: Value| json.is_array());
    let problems = [
        (
            whole.entries.is_some() == whole.switches || whole.empty.is_some() == whole.switches,
            "set either `entries` and `empty`, or switches = true",
        ),
        (kind.table.routes.upload.is_some(), "a document is not uploaded; remove this or routes.upload"),
        (!whole.empty.iter().all(is_list), "`empty` must be a JSON list, such as '[]'"),
        (whole.switches && kind.table.routes.update != Update::Patch, "switches need update = \"patch\""),
    ];
    first(kind, "routes.whole", problems)
}

/// Returns the first problem that applies as an error.
fn first<const N: usize>(kind: &Kind, place: &str, problems: [(bool, &str); N]) -> Result<(), TableError> {
    problems.into_iter().find(|(is_wrong, _)| *is_wrong).map_or(Ok(()), |(_, problem)| {
        Err(TableError::BadValue {
            file: kind.path.clone(),
            place: place.to_owned(),
            problem: problem.to_owned(),
        })
    })
}
