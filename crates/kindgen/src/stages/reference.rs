//! Generates each kind's page in `docs/reference`: an example, spec and status fields, validation rules, ownership,
//! reasons, token permissions and usage notes.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use serde_json::Value;

use super::{File, origin, sample};
use crate::names::paragraphs;
use crate::project::{Kind, Project};
use crate::table::{
    Evidence, Field, GrantedOn, Input, Lifecycle, ListType, Scope, Source, Table, Type, Unset,
};

pub(super) fn files(project: &Project) -> Vec<File> {
    let file = |kind: &Kind| File {
        path: format!("docs/reference/{}.md", kind.stem.replace('_', "-")),
        text: page(project, kind),
    };
    project.kinds.iter().map(file).collect()
}

fn page(project: &Project, kind: &Kind) -> String {
    let table = &kind.table;
    let mut text = format!("<!-- {} -->\n\n# {}\n\n", origin(kind), table.kind);
    let _ = writeln!(text, "{}\n", paragraphs(&table.purpose));
    names(&mut text, project, kind);
    examples(&mut text, project, kind);
    text.push_str("\n## Spec\n\n| Field | Type | Default | Description |\n| --- | --- | --- | --- |\n");
    table.spec.iter().for_each(|field| spec_row(&mut text, table, "", field));
    rules(&mut text, kind);
    text.push_str("\n## Status\n\n| Field | Type | Description |\n| --- | --- | --- |\n");
    table.status.iter().for_each(|field| status_row(&mut text, "", field));
    let has_settings = table.routes.settings.is_some();
    if table.has_key() && !has_settings {
        text.push_str("| `appliedFields` | set of strings | The optional spec fields that kflare has written to Cloudflare. If you remove one from the spec, kflare resets it in Cloudflare. |\n");
    }
    if table.lifecycle == Lifecycle::Managed && !has_settings {
        text.push_str("| `adoptedID` | string | The ID of the Cloudflare object, if kflare adopted it instead of creating it. Deleting this resource keeps an adopted object, unless the resource is annotated with `kflare.dev/deletion-policy: delete`. |\n");
    }
    if table.lifecycle == Lifecycle::Managed {
        text.push_str("| `syncedHash` | string | A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change. |\n");
    }
    text.push_str("| `observedGeneration` | integer | The `metadata.generation` that this status describes. It is -1 until kflare first writes the status, and 0 if the resource has been paused since it was created. |\n");
    text.push_str(
        "| `conditions` | list | Contains `Ready`, and `Stalled` while a failure needs your action. |\n",
    );
    ownership(&mut text, project, kind);
    reasons(&mut text, project, kind);
    permissions(&mut text, project, kind);
    for note in &table.notes {
        let _ = write!(text, "\n## {}\n\n{}\n", note.title, paragraphs(&note.text));
    }
    text
}

/// Shows the last sample, which is the typical one, and those that come with other objects. A rule kind
/// shows all of them.
fn examples(text: &mut String, project: &Project, kind: &Kind) {
    let Some((last, others)) = kind.table.samples.split_last() else { return };
    let typical = sample::documents(project, kind, last).pop().unwrap_or_default();
    let _ = write!(text, "\n## Example\n\n```yaml\n{typical}```\n");
    if kind.table.is_rule() && !others.is_empty() {
        let documents: Vec<_> =
            others.iter().flat_map(|other| sample::documents(project, kind, other)).collect();
        let _ = write!(text, "\nOther uses:\n\n```yaml\n{}```\n", documents.join("---\n"));
        return;
    }
    for other in others.iter().filter(|other| other.requires.is_some()) {
        let documents = sample::documents(project, kind, other).join("---\n");
        let _ = write!(text, "\nA larger example, which uses other objects:\n\n```yaml\n{documents}```\n");
    }
}

/// The kind and its parents, the account first.
fn lineage<'p>(project: &'p Project, kind: &'p Kind) -> Vec<&'p Kind> {
    let mut lineage = vec![kind];
    while let Some(parent) = lineage.last().and_then(|kind| project.parent(kind)) {
        lineage.push(parent);
    }
    lineage.reverse();
    lineage
}

fn names(text: &mut String, project: &Project, kind: &Kind) {
    let table = &kind.table;
    let scope = match table.scope {
        Scope::Cluster => "cluster-scoped",
        Scope::Namespaced => "namespaced",
    };
    let columns = |wide: bool| -> String {
        table.columns.iter().filter(|it| it.wide == wide).flat_map(|it| [it.name.as_str(), ", "]).collect()
    };
    let short = table.short_names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ");
    let manager = &project.manager;
    let _ = write!(
        text,
        "| | |\n| --- | --- |\n| API | `{}/{}`, {scope} |\n| kubectl | `{}`, {short}; categories `{}` |\n| Columns | {}Ready, Age, Message; with `-o wide` also {}Reason |\n",
        manager.group,
        manager.version,
        table.plural,
        manager.categories.join("`, `"),
        columns(false),
        columns(true),
    );
    let _ = writeln!(text, "| Checked against | {} |", evidence(&table.checked_against));
    if !table.selectable.fields.is_empty() {
        let fields: Vec<String> = table
            .selectable
            .fields
            .iter()
            .map(|path| format!("`{}`", path.trim_start_matches('.')))
            .collect();
        let _ = writeln!(text, "| Field selectors | {} |", fields.join(", "));
    }
}

fn evidence(sources: &[Evidence]) -> String {
    let names = BTreeSet::from_iter(sources).into_iter().map(|source| match source {
        Evidence::Schema => "Cloudflare's OpenAPI schema",
        Evidence::Sdk => "Cloudflare's TypeScript SDK",
        Evidence::Recordings => "responses that others have recorded",
    });
    let names = match Vec::from_iter(names).as_slice() {
        [] => "Nothing".to_owned(),
        [only] => (*only).to_owned(),
        [others @ .., last] => format!("{} and {last}", others.join(", ")),
    };
    format!("{names}. It has not run against a real account; see [the self-test](../selftest.md)")
}

/// Says what kflare cannot learn about the value of a Secret that it sends.
fn secret_note(table: &Table, path: &str) -> Option<&'static str> {
    let is_sent = |input: &&Input| {
        input.wire.is_some() || table.routes.upload.is_some() && input.kind == Source::Secret
    };
    let input = table.inputs.iter().filter(is_sent).find(|input| input.field == path)?;
    (!input.returned && input.proves.is_none() && input.fixed.is_none()).then_some(
        " Cloudflare never returns this value, so kflare notices neither drift nor a write that was ignored.",
    )
}

fn spec_row(text: &mut String, table: &Table, above: &str, field: &Field) {
    let path = format!("{above}{}", field.name);
    let default = match (&field.default, field.required) {
        (Some(default), _) => literal(default),
        (None, true) => "required".to_owned(),
        (None, false) => String::new(),
    };
    let mut meaning = cell(&field.doc);
    if field.immutable {
        meaning.push_str(" Immutable.");
    }
    if field.outcome.is_some() {
        meaning.push_str(" It counts only at creation. A later edit is reported, and moves nothing.");
    } else if field.write_only {
        meaning.push_str(" Cloudflare never returns this value, so kflare cannot detect drift in it.");
    }
    meaning.extend(secret_note(table, &path));
    if field.kept_members.is_some() {
        meaning.push_str(" A part that the spec has never set keeps its value in Cloudflare.");
    }
    if field.unset == Some(Unset::Keep) {
        meaning.push_str(" Removing this field leaves the value in Cloudflare unchanged.");
    }
    let _ = writeln!(text, "| `{path}` | {} | {default} | {meaning} |", describe(field));
    if field.like.is_none() {
        inner(field)
            .iter()
            .filter(|it| !it.is_embedded)
            .for_each(|inner| spec_row(text, table, &below(&path, field), inner));
    }
}

fn status_row(text: &mut String, above: &str, field: &Field) {
    let path = format!("{above}{}", field.name);
    let _ = writeln!(text, "| `{path}` | {} | {} |", describe(field), cell(&field.doc));
    inner(field).iter().for_each(|inner| status_row(text, &below(&path, field), inner));
}

fn inner(field: &Field) -> &[Field] {
    field.item.as_deref().map_or(&field.fields, |item| &item.fields)
}

fn below(path: &str, field: &Field) -> String {
    if field.type_ == Type::List { format!("{path}[].") } else { format!("{path}.") }
}

fn cell(text: &str) -> String {
    paragraphs(text).replace("\n\n", "<br>").replace('|', "\\|")
}

fn literal(value: &Value) -> String {
    format!("`{}`", value.as_str().map_or(value.to_string(), str::to_owned))
}

fn describe(field: &Field) -> String {
    if !field.values.is_empty() {
        return field.values.iter().map(literal).collect::<Vec<_>>().join(", ");
    }
    let item = || field.item.as_deref().map_or_else(String::new, plural);
    let mut text = match field.type_ {
        Type::String => "string".to_owned(),
        Type::Integer => "integer".to_owned(),
        Type::Number => "number".to_owned(),
        Type::Boolean => "boolean".to_owned(),
        Type::Object => "object".to_owned(),
        Type::Free => "free-form object".to_owned(),
        Type::Any => "any".to_owned(),
        Type::Map => format!("map of {}", item()),
        Type::List if field.list == Some(ListType::Set) => format!("set of {}", item()),
        Type::List => format!("list of {}", item()),
    };
    if !field.keys.is_empty() {
        let _ = write!(text, ", unique by `{}`", field.keys.join("`, `"));
    }
    match (field.min, field.max) {
        // These bounds only select the format int32.
        (Some(-0x8000_0000), Some(0x7FFF_FFFF)) | (None, None) => {}
        (Some(min), Some(max)) => _ = write!(text, " {min} to {max}"),
        (Some(min), None) => _ = write!(text, " from {min}"),
        (None, Some(max)) => _ = write!(text, " to {max}"),
    }
    if let Some(most) = field.max_items.or(field.max_properties) {
        let _ = write!(text, ", at most {most}");
    }
    if let Some(most) = field.max_length {
        let _ = write!(text, ", at most {most} characters");
    }
    text
}

fn plural(item: &Field) -> String {
    match item.type_ {
        Type::String => "strings".to_owned(),
        Type::Integer => "integers".to_owned(),
        Type::Number => "numbers".to_owned(),
        Type::Boolean => "booleans".to_owned(),
        Type::Object | Type::Free | Type::Any => "objects".to_owned(),
        Type::List | Type::Map => "lists".to_owned(),
    }
}

fn rules(text: &mut String, kind: &Kind) {
    let mut messages: Vec<&str> = kind.table.rules.iter().map(|rule| rule.message.as_str()).collect();
    field_rules(&kind.table.spec, &mut messages);
    let mut seen = BTreeSet::new();
    messages.retain(|message| seen.insert(*message));
    if messages.is_empty() {
        return;
    }
    text.push_str("\nThe API server rejects an invalid spec with one of these messages:\n\n");
    for message in messages {
        let _ = writeln!(text, "- {message}");
    }
}

fn field_rules<'f>(fields: &'f [Field], messages: &mut Vec<&'f str>) {
    for field in fields {
        messages.extend(field.rules.iter().map(|rule| rule.message.as_str()));
        field_rules(&field.fields, messages);
        if let Some(item) = field.item.as_deref() {
            messages.extend(item.rules.iter().map(|rule| rule.message.as_str()));
            field_rules(&item.fields, messages);
        }
    }
}

fn ownership(text: &mut String, project: &Project, kind: &Kind) {
    let identity = &kind.table.identity;
    text.push_str("\n## Management and deletion\n\n");
    text.push_str(match kind.table.lifecycle {
        Lifecycle::Observed => "This kind is read-only: kflare does not create, update or delete anything in Cloudflare.\n",
        Lifecycle::Publishing => "kflare changes or deletes a record only if its TXT record names `spec.registry.ownerID`, or `kflare.dev/adopt-hosts` lists its host.\n",
        Lifecycle::Managed => "",
    });
    if kind.table.is_rule() {
        text.push_str(
            "kflare finds this resource's rule by its ref, which is derived from the kind, namespace and name. It never \
             changes, moves or deletes a rule that no resource manages. To [adopt](../rules.md#adopt-a-rule) one, set \
             `kflare.dev/adopt-id`. Deleting this resource deletes the rule, unless it was adopted or the deletion \
             policy is `retain`.\n",
        );
    }
    if kind.table.routes.token.is_some() {
        text.push_str(
            "kflare finds this resource's tokens by a tag in their names, which is derived from its namespace, name and \
             UID. It never adopts or exports a token.\n",
        );
    }
    if !identity.key.is_empty() {
        let key = identity.key.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ");
        let _ = writeln!(text, "kflare matches this resource to an existing Cloudflare object by {key}.");
    }
    match (&identity.label, identity.claims) {
        (Some(label), true) => {
            let _ = writeln!(
                text,
                "The label `{label}` records which Cloudflare object this resource manages. No other {} in any namespace \
                 can manage the same object.",
                kind.table.kind
            );
        }
        (Some(label), false) => {
            let _ = writeln!(
                text,
                "The label `{label}` contains the Cloudflare ID. Several {}s can share one Cloudflare object, which is \
                 not deleted before the last of them is (reason `InUse` until then).",
                kind.table.kind
            );
        }
        (None, _) => {}
    }
    deletion(text, project, kind);
}

fn deletion(text: &mut String, project: &Project, kind: &Kind) {
    let dependents: Vec<&str> =
        project.dependents(&kind.table.kind).map(|kind| kind.table.kind.as_str()).collect();
    if let Some((last, others)) = dependents.split_last() {
        let kinds =
            if others.is_empty() { (*last).to_owned() } else { format!("{} or {last}", others.join(", ")) };
        let _ =
            writeln!(text, "Deleting this resource waits until no {kinds} references it (reason `InUse`).");
    }
    if let Some(warning) = &kind.table.deletion_warning {
        let _ = writeln!(text, "Deleting the object in Cloudflare {warning}.");
    }
    if let Some(loses) = &kind.table.loses {
        let _ =
            writeln!(text, "The deletion [waits](../deletion.md#protect-data) if it would destroy {loses}.");
    }
    if let Some(secret) = &kind.table.secret {
        let _ = writeln!(text, "The Secret named in `{}` cannot be deleted while in use.", secret.field);
    }
    if let Some(issued) = &kind.table.issued {
        let keys = issued.id_key.as_ref().map_or("key".to_owned(), |id| format!("keys `{id}` and"));
        let _ = writeln!(
            text,
            "kflare maintains the Secret named in `{}`, with the {keys} `{}`. The Secret is deleted with the {}.",
            issued.field,
            issued.key,
            if issued.once.is_some() { "object in Cloudflare" } else { &kind.table.kind }
        );
    }
}

fn permissions(text: &mut String, project: &Project, kind: &Kind) {
    text.push_str("\n## API token permissions\n\n");
    text.push_str("| Permission | Granted on | Purpose |\n| --- | --- | --- |\n");
    for permission in lineage(project, kind).iter().flat_map(|holder| &holder.table.permissions) {
        let on = match permission.on {
            GrantedOn::Account => "the account",
            GrantedOn::Zone => "the zone",
        };
        let _ = writeln!(text, "| {} | {on} | {} |", permission.name, permission.why);
    }
}

fn reasons(text: &mut String, project: &Project, kind: &Kind) {
    let mut names = vec![kind.table.ready.as_str()];
    for holder in lineage(project, kind).into_iter().rev() {
        let references = holder.table.references.iter();
        names.extend(references.flat_map(|reference| {
            let mismatch = reference.same_account.then_some("AccountMismatch");
            let refusal =
                reference.grants.as_ref().filter(|_| reference.parent).map(|_| "ZoneReferenceNotAllowed");
            let foreign =
                reference.by_name.as_ref().or(reference.by_id.as_ref()).map(|_| "ReferenceNotAllowed");
            [
                Some(reference.not_found.as_str()),
                Some(reference.not_ready.as_str()),
                mismatch,
                refusal,
                foreign,
            ]
            .into_iter()
            .flatten()
        }));
    }
    names.extend(
        kind.table.hosts.iter().flat_map(|_| ["ZoneNotReady", "ZoneReferenceNotAllowed", "HostNotAllowed"]),
    );
    let shared = &project.manager.reasons;
    names.extend(shared.credentials.iter().map(String::as_str));
    names.extend(kind.table.identity.conflict.as_deref());
    names.extend(kind.table.inputs.iter().flat_map(|input| [&*input.not_found, &*input.key_missing]));
    if kind.table.inputs.iter().any(|input| input.kind == Source::Secret) {
        names.push("BindingSecretNotAllowed");
    }
    names.extend(kind.table.errors.iter().map(|rule| rule.reason.as_str()));
    let operations = kind.table.spec.iter().filter_map(|field| field.own_call.as_ref()?.operation.as_ref());
    names.extend(operations.map(|operation| operation.reason.as_str()));
    names.extend(kind.table.hook_reasons.iter().map(String::as_str));
    names.extend(kind.table.issued.iter().map(|issued| issued.conflict.as_str()));
    if kind.table.lifecycle == Lifecycle::Managed {
        names.extend(["AccountNotAllowed", "RateLimited"]);
        names.extend(shared.managed.iter().map(String::as_str));
    } else if kind.table.lifecycle == Lifecycle::Publishing {
        names.extend(["InvalidSpec", "RateLimited"]);
    } else {
        names.push("InvalidAllowedNamespaces");
    }
    if kind.table.has_key() && kind.table.routes.settings.is_none() {
        names.extend(shared.adoption.iter().map(String::as_str));
    }
    if kind.table.is_rule() {
        names.extend(shared.rules.iter().map(String::as_str));
        names.extend(kind.table.hosts.iter().flat_map(|_| ["ListNotReady", "ReferenceNotAllowed"]));
    }
    if project.dependents(&kind.table.kind).next().is_some() {
        names.extend(shared.parents.iter().map(String::as_str));
    }
    names.extend(shared.every.iter().map(String::as_str));
    let mut seen = BTreeSet::new();
    names.retain(|name| seen.insert(*name));
    text.push_str("\n## Reasons\n\nThe `Ready` condition has one of these reasons: ");
    let link = |name: &&str| format!("[`{name}`](reasons.md#{})", name.to_lowercase());
    text.push_str(&names.iter().map(link).collect::<Vec<_>>().join(", "));
    text.push_str(".\n");
}
