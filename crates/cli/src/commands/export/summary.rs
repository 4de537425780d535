//! Tells the user what was exported, what was not, and what to do before applying it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use kinds::names::{SECRET_NAME, SECRET_NAMESPACE};

use super::files;
use crate::cloudflare::token_form::TokenForm;
use crate::export::arguments::ExportArguments;
use crate::export::convert::Document;
use crate::export::coverage;
use crate::export::object::{Inventory, PageRules, State, Unread, ZONE};
use crate::output::shell::quoted;
use crate::output::terminal::{cut, harmless};

/// The maximum length of a reason, which may quote a whole setting.
const REASON_CHARACTERS: usize = 300;

pub(super) fn render(inventory: &Inventory, documents: &[Document], arguments: &ExportArguments) -> String {
    let mut out = format!(
        "Exported {}:\n",
        if documents.len() == 1 { "1 resource".to_owned() } else { format!("{} resources", documents.len()) }
    );
    for kind in kinds::KINDS {
        let count = documents.iter().filter(|document| document.kind.name == kind.name).count();
        if count > 0 {
            let _ = writeln!(out, "{count:>7}  {}", kind.name);
        }
    }
    out.push_str(&problems(inventory, arguments));
    out.push_str(&page_rules(&inventory.page_rules, arguments));
    out.push_str(&secrets(documents, arguments));
    let mut notes = inventory.notes.clone();
    for zone in inventory.objects.iter().filter(|it| it.kind().name == ZONE && it.state == State::Assumed) {
        let (name, domain) = (&zone.name, inventory.title(zone));
        notes.push(format!("the records need a Zone named {name} for {domain} in their namespace"));
    }
    if documents.iter().any(|document| document.kind.secret.is_some()) {
        let admitted = match &arguments.namespace {
            Some(namespace) => format!("only the namespace {namespace}"),
            None => "all namespaces, unless you pass -n".to_owned(),
        };
        notes.push(format!(
            "the CloudflareAccount admits {admitted}; if you already have one, pass --account-ref"
        ));
    }
    if documents.iter().any(|document| document.is_large) {
        notes.push(
            "some manifests are too large for a client-side apply; use `kubectl apply --server-side`"
                .to_owned(),
        );
    }
    out.push_str(&self::notes(&notes));
    let source = match arguments.output.as_ref().map(|directory| directory.display().to_string()) {
        Some(path) => format!("-k {}", quoted(&path)),
        None => "-f FILE".to_owned(),
    };
    let _ = writeln!(out, "\nNext, check what applying would do: kflare plan {source}");
    out
}

pub(super) fn notes(notes: &[String]) -> String {
    let body: String = notes.iter().map(|note| format!("Note: {}.\n", harmless(note))).collect();
    if body.is_empty() { body } else { format!("\n{body}") }
}

/// Lists everything that has no manifest.
pub(super) fn problems(inventory: &Inventory, arguments: &ExportArguments) -> String {
    let mut skipped = Vec::new();
    for object in &inventory.objects {
        let State::Skipped(why) = &object.state else { continue };
        let place = match inventory.zone_of(object).filter(|_| !object.kind().has_key()) {
            Some(zone) => format!(" in {}", inventory.title(zone)),
            None if object.kind().name == ZONE => " and everything in it".to_owned(),
            None => {
                inventory.lines.iter().map(|lines| format!(" ({})", lines.name(object.position))).collect()
            }
        };
        skipped.push(format!(
            "{} {}{place}: {}",
            object.kind().name,
            inventory.title(object),
            cut(why, REASON_CHARACTERS)
        ));
    }
    let mut unread: BTreeMap<(&str, &str), Vec<String>> = BTreeMap::new();
    let relevant = inventory.relevant.borrow();
    for Unread { list, parent, why, .. } in
        inventory.unread.iter().filter(|it| relevant.contains(it.list.kind.name))
    {
        let parent = parent.map(|at| &inventory.objects[at]).filter(|parent| parent.parent.is_some());
        let variant = || Some(list.fields.values().next()?.as_str()?.to_owned());
        let places = unread.entry((list.kind.name, why)).or_default();
        places.extend(parent.map(|parent| inventory.title(parent)).or_else(variant));
        places.dedup();
    }
    // Several kinds can need the same permission.
    let mut kinds_by_cause: BTreeMap<(&str, Vec<String>), Vec<&str>> = BTreeMap::new();
    for ((kind, why), places) in unread {
        kinds_by_cause.entry((why, places)).or_default().push(kind);
    }
    let mut unread =
        Vec::from_iter(kinds_by_cause.into_iter().map(|((why, places), kinds)| match places.is_empty() {
            true => format!("{}: {why}", kinds.join(", ")),
            false => format!("{} in {}: {why}", kinds.join(", "), places.join(", ")),
        }));
    unread.sort();
    let page_rules = inventory.page_rules.unread.iter();
    let page_rules = page_rules.map(|(why, zones)| format!("Page Rules in {}: {why}", zones.join(", ")));
    let parts =
        inventory.unread_parts.iter().map(|(what, places)| format!("In {}: {what}", places.join(", ")));
    section("Skipped:", skipped)
        + &section("Could not be read:", unread.into_iter().chain(page_rules).chain(parts).collect())
        + &token_link(inventory, arguments)
        + &left_out(inventory, arguments)
}

/// Links to a token that may read every selected kind, if this one lacks a permission.
fn token_link(inventory: &Inventory, arguments: &ExportArguments) -> String {
    let relevant = inventory.relevant.borrow();
    if !inventory
        .unread
        .iter()
        .any(|unread| unread.lacks_permission && relevant.contains(unread.list.kind.name))
    {
        return String::new();
    }
    let kinds = kinds::KINDS.iter().filter(|kind| arguments.includes(kind) && !kind.traits().is_credential);
    let of_kind = |kind: &&kinds::Kind| {
        let of_fields = kind.fields.iter().filter_map(|field| Some(field.own_call?.permission));
        let of_settings = kind.settings().endpoints.iter().map(|endpoint| endpoint.permission);
        Vec::from_iter(of_fields.chain(of_settings).chain([kind.permissions.read]))
    };
    // A permission that has no level for reading would also let the token write.
    let readable = kinds.flat_map(of_kind).filter(|permission| permission.reads.ends_with(": Read"));
    let mut needed = Vec::new();
    for permission in readable.map(|permission| (permission.reads, permission.on)) {
        if !needed.contains(&permission) {
            needed.push(permission);
        }
    }
    let form = TokenForm::of(needed);
    let mut lines = vec![form.url];
    if !form.by_hand.is_empty() {
        lines.push(format!("Add these yourself: {}", form.by_hand.join(", ")));
    }
    section("To export those too, create a token that only reads:", lines)
}

/// Says which files replace Page Rules, and why the other Page Rules have no replacement.
fn page_rules(rules: &PageRules, arguments: &ExportArguments) -> String {
    let heading = match arguments.output {
        Some(_) => {
            "Page Rules converted to new rules, which are not applied with the rest. Review each file, then drop its .proposed and apply it:"
        }
        None => "Page Rules that can be converted to new rules. Pass -o DIR to get these files:",
    };
    let file = |(zone, texts): (&String, &Vec<String>)| {
        let path = arguments.output.clone().unwrap_or_default().join(files::proposal(zone));
        format!("{:>5}  {}", texts.len(), path.display())
    };
    let skipped = rules.skipped.iter().map(|(rule, why)| format!("{rule}: {}", cut(why, REASON_CHARACTERS)));
    section(heading, rules.converted.iter().map(file).collect())
        + &section("Page Rules that were not converted:", skipped.collect())
}

/// Lists what the flags exclude from an account, and what no kind covers.
fn left_out(inventory: &Inventory, arguments: &ExportArguments) -> String {
    if inventory.lines.is_some() {
        return String::new();
    }
    let mut unselected: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for object in inventory
        .objects
        .iter()
        .filter(|it| it.state == State::Unselected && !it.kind().traits().is_part_of_parent)
    {
        unselected.entry(object.kind().name).or_default().push(inventory.title(object));
    }
    let unselected = unselected.iter().map(|(kind, titles)| format!("{kind} {}", titles.join(", ")));
    let kinds = Vec::from_iter(
        kinds::KINDS
            .iter()
            .filter(|it| !arguments.includes(it) && it.lifecycle != kinds::table::Lifecycle::Publishing)
            .filter(|it| !it.traits().is_credential)
            .map(|it| it.name),
    );
    let kinds = (!arguments.kinds.is_empty())
        .then(|| [kinds, vec!["Page Rules", "rules in other phases"]].concat().join(", "));
    let found = inventory.uncovered.iter().map(|(what, places)| format!("In {}: {what}", places.join(", ")));
    section("Left out by --zone:", unselected.collect())
        + &section("Left out by --kinds:", Vec::from_iter(kinds))
        + &section("Not exported, because no kind or field covers it:", found.collect())
        + &section("Not covered by kflare, and not read:", coverage::PRODUCTS.map(str::to_owned).into())
}

/// Prints the commands that create the missing Secrets. Each fails while its variables are not set.
fn secrets(documents: &[Document], arguments: &ExportArguments) -> String {
    let namespace =
        arguments.namespace.as_ref().map(|name| format!(" -n {}", quoted(name))).unwrap_or_default();
    let command = |(document, (name, keys)): (&Document, &(String, Vec<String>))| {
        // All resources of a kind other than Workers have the same keys, so their variables need the Secret's name.
        let prefix =
            if document.kind.content_routes().is_some() { String::new() } else { format!("{name}_") };
        let literal = |key: &String| {
            format!(
                " --from-literal={}=\"${{SECRET_{}:?}}\"",
                quoted(key),
                format!("{prefix}{key}").replace(|letter: char| !letter.is_ascii_alphanumeric(), "_")
            )
        };
        format!(
            "kubectl{namespace} create secret generic {}{}",
            quoted(name),
            keys.iter().map(literal).collect::<String>()
        )
    };
    let token = documents.iter().filter_map(|document| document.kind.secret).map(|secret| {
        let key = secret.default_key;
        format!("kubectl -n {SECRET_NAMESPACE} create secret generic {SECRET_NAME} --from-literal={key}=\"${{CLOUDFLARE_API_TOKEN:?}}\"")
    });
    let others = "An export has no secret values. Create these Secrets with the current ones. kflare sends those that \
                  it cannot check, for a Worker with its next upload:";
    section(
        "The CloudflareAccount needs a token in this Secret, unless you have created it already:",
        token.collect(),
    ) + &section(
        others,
        documents
            .iter()
            .flat_map(|it| it.secrets.iter().map(move |secret| (it, secret)))
            .map(command)
            .collect(),
    )
}

fn section(heading: &str, lines: Vec<String>) -> String {
    let body: String = lines.iter().map(|line| format!("  {}\n", harmless(line))).collect();
    if body.is_empty() { body } else { format!("\n{heading}\n{body}") }
}
