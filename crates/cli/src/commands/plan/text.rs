//! Renders a plan as text, in the style of `terraform plan`: one entry per resource with a symbol and its changed
//! fields, then a summary. The input contains no secrets, so nothing is redacted here.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use kinds::table::Traits;
use plan::predict::shown;
use plan::trace::Effect;
use plan::{Act, MemberId, Request};

use super::action::{Action, MetadataChanges};
use super::finding::{Finding, Findings};
use super::{fields, phase_table, visitors};
use crate::output::{Style, Tone, harmless};
use crate::preview::routes;

/// Indentation of the detail lines under a resource.
const INDENT: &str = "      ";

/// If more resources than these are blocked with the same details, one entry counts them. Otherwise a quota that
/// blocks thousands would bury the rest of the plan.
const REPEATS_SHOWN: usize = 3;

/// Renders the whole plan, followed by the number of API requests.
pub(super) fn render(findings: &Findings, style: Style) -> String {
    format!("{}{}\n", changes(findings, style), request_counts(findings))
}

pub(super) fn request_counts(findings: &Findings) -> String {
    let counts = findings.counts();
    format!(
        "kflare would send {} to Cloudflare and {} to Kubernetes. Planning took {}.",
        number(counts.calls, "write"),
        number(counts.patches, "patch"),
        number(findings.reads, "read")
    )
}

/// Renders the changes, blocked resources, notes and summary, without the request counts.
pub(super) fn changes(findings: &Findings, style: Style) -> String {
    let mut out = frozen(findings, style);
    out.extend(entries(findings, style).map(|(_, entry)| entry));
    if !out.is_empty() {
        out.push('\n');
    }
    out.extend([rule_order(findings, style), ingresses(findings, style), notes(findings)]);
    let view = visitors::text(findings, style);
    if !view.is_empty() {
        let gap = if out.is_empty() || out.ends_with("\n\n") { "" } else { "\n" };
        let _ = writeln!(out, "{gap}{}\n{view}", paint(Tone::Strong, "Visitors", style));
    }
    let _ = writeln!(out, "{}.", paint(Tone::Strong, &summary(findings), style));
    out
}

/// Renders each resource that the style shows. Only the verbose style repeats the same blocked entry many times.
pub(super) fn entries(findings: &Findings, style: Style) -> impl Iterator<Item = (&Finding, String)> {
    let requests = if style.verbose { requests(&findings.acts) } else { BTreeMap::new() };
    let mut entries = Vec::new();
    let mut repeats: BTreeMap<(&str, String), Vec<usize>> = BTreeMap::new();
    for object in findings.objects.iter().filter(|object| style.verbose || !object.is_at_rest()) {
        let mut details = String::new();
        detail_lines(&mut details, object, findings, style);
        for act in requests.get(&object.member).into_iter().flatten() {
            let _ = writeln!(details, "{INDENT}{}", paint(Tone::Faint, &request(act), style));
        }
        if object.blocker.is_some() && !style.verbose {
            repeats.entry((object.member.kind, details.clone())).or_default().push(entries.len());
        }
        entries.push(Some((object, heading(object, style), details)));
    }
    for same in repeats.into_values().filter(|same| same.len() > REPEATS_SHOWN) {
        same[1..].iter().for_each(|at| entries[*at] = None);
        if let Some((_, heading, _)) = &mut entries[same[0]] {
            let _ =
                write!(heading, "  and {} more with the same message (--verbose lists them)", same.len() - 1);
        }
    }
    entries.into_iter().flatten().map(|(object, heading, details)| (object, format!("{heading}\n{details}")))
}

pub(super) fn frozen(findings: &Findings, style: Style) -> String {
    let lines = findings.frozen.iter().map(|line| format!("{}.\n", paint(Tone::Bad, &harmless(line), style)));
    lines.collect()
}

pub(super) fn rule_order(findings: &Findings, style: Style) -> String {
    let mut out = String::new();
    findings.phases.iter().for_each(|phase| phase_table::write(&mut out, phase, &findings.acts, style));
    out
}

pub(super) fn ingresses(findings: &Findings, style: Style) -> String {
    let Some(served) = &findings.served else { return String::new() };
    let mut out = routes::text::render(served, style);
    if !out.is_empty() {
        out.push('\n');
    }
    if style.verbose {
        sent(&mut out, &findings.acts, style);
    }
    out
}

pub(super) fn notes(findings: &Findings) -> String {
    findings.notes.iter().map(|note| format!("Note: {}.\n", harmless(note))).collect()
}

fn paint(tone: Tone, text: &str, style: Style) -> String {
    tone.paint(text, style.colour)
}

/// The symbol and colour for a resource. Being blocked takes precedence over any action.
fn sign(object: &Finding) -> (char, Tone) {
    match object {
        _ if object.blocker.is_some() => ('!', Tone::Unsure),
        _ if object.paused.is_some() => ('|', Tone::Faint),
        _ if object.has(|deed| matches!(deed, Action::Delete(_))) => ('-', Tone::Bad),
        _ if object.has(|deed| matches!(deed, Action::Create(..))) => ('+', Tone::Good),
        _ if object.has(|deed| matches!(deed, Action::Adopt(_) | Action::Claim(_))) => ('=', Tone::Good),
        _ if object.has(|deed| matches!(deed, Action::Change(_) | Action::Record(..))) => ('~', Tone::Unsure),
        _ => (' ', Tone::Faint),
    }
}

fn heading(object: &Finding, style: Style) -> String {
    let (sign, tone) = sign(object);
    let title = harmless(&object.member.to_string()).into_owned();
    let mut out = format!("{} {}", paint(tone, &sign.to_string(), style), paint(Tone::Strong, &title, style));
    if let Some(location) = &object.location {
        let _ = write!(out, "  {}", paint(Tone::Faint, &location.short(), style));
    }
    if object.is_anyway {
        let _ = write!(out, "  ({})", routes::ANYWAY);
    }
    out
}

fn detail_lines(out: &mut String, object: &Finding, findings: &Findings, style: Style) {
    for deed in &object.actions {
        let has_fields = matches!(deed, Action::Create(..) | Action::Change(_));
        for line in lines(deed, object, style) {
            let line = if has_fields { with_owners(line, &findings.owners) } else { line };
            let _ = writeln!(out, "{INDENT}{line}");
        }
    }
    for warning in object.risks.lines() {
        let _ = writeln!(out, "{INDENT}{}", paint(Tone::Bad, &harmless(&warning), style));
    }
    if let Some(blocker) = &object.blocker {
        let text = format!("{}: {}", harmless(&blocker.reason), harmless(&shown(&blocker.message)));
        let _ = writeln!(out, "{INDENT}{}", paint(sign(object).1, &text, style));
    }
    if let Some(message) = &object.paused {
        let _ = writeln!(out, "{INDENT}{}", harmless(&shown(message)));
    }
}

/// Replaces each ID of another resource's object, such as a tunnel's in a CNAME, with `<ID of Kind namespace/name>`.
fn with_owners(line: String, owners: &BTreeMap<String, MemberId>) -> String {
    let words = line.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    let known: Vec<(&String, &MemberId)> = words.filter_map(|word| owners.get_key_value(word)).collect();
    known.into_iter().fold(line, |line, (id, owner)| {
        line.replace(id, &format!("<ID of {}>", harmless(&owner.to_string())))
    })
}

/// The lines that describe one action. A document, such as a tunnel's configuration, has the ID of its parent, so
/// deleting it is shown as clearing it: the parent is not deleted.
fn lines(deed: &Action, object: &Finding, style: Style) -> Vec<String> {
    let kind = kinds::kind(object.member.kind);
    let traits = kind.map_or(Traits::PLAIN, kinds::Kind::traits);
    let title = |id: &str| title(object, id, style);
    match deed {
        Action::Create(body, more) => std::iter::once(format!("will be {} in Cloudflare", traits.created))
            .chain(fields::created(kind, body, more))
            .collect(),
        Action::Change(diffs) => {
            let mut lines: Vec<String> = diffs.iter().flat_map(|diff| fields::changed(kind, diff)).collect();
            lines.extend(object.change_warning().map(str::to_owned));
            // The losses of an object that is also deleted are shown with the deletion.
            if object.is_changed() {
                lines.extend(object.losses.lines(style.verbose));
            }
            lines
        }
        Action::Delete(id) => std::iter::once(format!("will {}", (traits.deletion)(&title(id))))
            .chain(object.deletion_warning())
            .chain(object.losses.lines(style.verbose))
            .collect(),
        Action::Record(change, body) => vec![harmless(&fields::record(change, body)).into_owned()],
        Action::Adopt(id) if traits.has_settings => {
            vec![format!("will manage the named settings of {}", title(id))]
        }
        Action::Adopt(id) if traits.is_part_of_parent => {
            vec![format!("will adopt the existing settings of {}", title(id))]
        }
        Action::Adopt(id) => vec![format!("will adopt existing object {}", title(id))],
        Action::Observe(id) => vec![format!("will observe {} without changing it", title(id))],
        Action::Claim(id) => vec![format!("will recover {}, which it already manages", title(id))],
        Action::Assume(id) => {
            vec![format!(
                "assumed to own existing object {} (cannot be checked without a cluster)",
                title(id)
            )]
        }
        Action::Release => vec!["will be deleted from Kubernetes and retained in Cloudflare".to_owned()],
        Action::HandOver(successor) => {
            vec![format!("will hand its Cloudflare object over to {}", harmless(successor))]
        }
        Action::DeleteEntryPoint(_) => {
            vec!["will delete the phase's empty ruleset, which restores Cloudflare's default".to_owned()]
        }
        Action::Protect(secret) => vec![format!("will protect Secret {} from deletion", harmless(secret))],
        Action::Unprotect(secret) => {
            vec![format!("will remove the deletion protection from Secret {}", harmless(secret))]
        }
        Action::Issue(secret) => {
            vec![format!("will write its credentials to Secret {}", harmless(secret))]
        }
        Action::Withdraw(secret) => {
            vec![format!("will delete Secret {}, which it no longer needs", harmless(secret))]
        }
        Action::Metadata(marks) => vec![format!("{} (Kubernetes only)", harmless(&noted(marks)))],
    }
}

/// Formats metadata changes, for example `set finalizer kflare.dev/finalizer`.
fn noted(marks: &MetadataChanges) -> String {
    let words = [("set", &marks.set), ("remove", &marks.removed)];
    let known: Vec<String> = words
        .into_iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(verb, names)| format!("{verb} {}", names.join(", ")))
        .collect();
    if known.is_empty() { "update metadata".to_owned() } else { known.join("; ") }
}

/// Formats a Cloudflare object by its name, or by its ID if it has no other. The verbose style shows both.
fn title(object: &Finding, id: &str, style: Style) -> String {
    let title = match object.name.as_deref().filter(|name| *name != id && !name.is_empty()) {
        Some(name) if style.verbose => format!("{name} ({id})"),
        name => name.unwrap_or(id).to_owned(),
    };
    harmless(&shown(&title)).into_owned()
}

/// Groups the planned writes by resource. A batch request is listed under each resource in it.
fn requests(acts: &[Act]) -> BTreeMap<&MemberId, Vec<&Act>> {
    let mut requests: BTreeMap<&MemberId, Vec<&Act>> = BTreeMap::new();
    for act in acts {
        for part in &act.parts {
            requests.entry(&part.member).or_default().push(act);
        }
    }
    requests
}

/// Appends the requests that would be sent for Ingresses.
fn sent(out: &mut String, acts: &[Act], style: Style) {
    for act in acts.iter().filter(|act| routes::is_for_routes(act)) {
        let _ = writeln!(out, "{INDENT}{}", paint(Tone::Faint, &request(act), style));
    }
}

/// Formats a planned write as its method and target.
fn request(act: &Act) -> String {
    match &act.request {
        Request::Cloudflare { call, .. } => {
            let others = act.parts.len() - 1;
            let shared = match others {
                0 => String::new(),
                1 => " (with 1 other)".to_owned(),
                others => format!(" (with {others} others)"),
            };
            let headers = call.headers.iter().map(|(name, value)| format!(" [{name}: {value}]"));
            let files = call.form.iter().flat_map(|form| &form.files).map(|file| format!(" [{file}]"));
            let parts: String = headers.chain(files).collect();
            harmless(&shown(&format!("{} {}{parts}{shared}", call.method, call.uri()))).into_owned()
        }
        Request::Kubernetes(patch) => {
            let verbs: Vec<&str> = act.parts.iter().map(|part| part.write.verb()).collect();
            harmless(&format!(
                "{} {} {} ({})",
                patch.verb.method(),
                patch.target.name(),
                patch.key,
                verbs.join(", ")
            ))
            .into_owned()
        }
    }
}

/// The summary line. It contains no text from users.
pub(super) fn summary(findings: &Findings) -> String {
    let counts = findings.counts();
    let mut text = if findings.is_at_rest() {
        "No changes".to_owned()
    } else {
        let mut text = format!("Plan: {} to create, {} to change", counts.create, counts.change);
        let rest = [
            (counts.delete, "to delete", true),
            (Some(counts.adopt), "to adopt", false),
            (Some(counts.observe), "to observe", false),
            (counts.release, "to retain", false),
            (Some(counts.mark), "to update in Kubernetes only", false),
            (Some(counts.held), "blocked", false),
        ];
        for (count, words, is_always_told) in rest {
            if let Some(count) = count.filter(|count| *count > 0 || is_always_told) {
                let _ = write!(text, ", {count} {words}");
            }
        }
        text
    };
    let lost: usize = findings.objects.iter().map(|object| object.losses.count()).sum();
    if lost > 0 {
        let _ = write!(text, ", {} lost", number(lost, "more object"));
    }
    if counts.paused > 0 {
        let _ = write!(text, ", {} paused", counts.paused);
    }
    text.push_str(&visitors::summary(findings));
    let is_counted = findings.visitors.view.changes.iter().any(|change| change.effect == Effect::Public);
    match findings.served.as_ref().map_or(0, |served| served.routes.opened.len()) {
        0 => {}
        _ if is_counted => {}
        count if findings.visitors.has_read && findings.visitors.unread.is_empty() => {
            let _ = write!(text, "; cloudflared stops checking the login of {}", number(count, "path"));
        }
        1 => text.push_str("; 1 path becomes public"),
        count => _ = write!(text, "; {count} paths become public"),
    }
    let exposure = |object: &Finding| {
        let is_private = kinds::kind(object.member.kind)?.hooks.tenancy.reach.is_some();
        let what =
            if is_private { "; private addresses become reachable" } else { "; stored data becomes public" };
        object.risks.published.as_ref().map(|_| what)
    };
    text.extend(std::collections::BTreeSet::from_iter(findings.objects.iter().filter_map(exposure)));
    if findings.objects.iter().any(|object| !object.risks.expiring.is_empty()) {
        text.push_str("; stored data will expire");
    }
    match findings.objects.iter().filter(|object| !object.risks.bills.is_empty()).count() {
        0 => {}
        1 => text.push_str("; 1 change costs money"),
        count => _ = write!(text, "; {count} changes cost money"),
    }
    if findings.lacks_routes {
        text.push_str(if findings.served.is_some() { "; Gateways" } else { "; Ingresses" });
        text.push_str(" could not be read");
    }
    if findings.has_uncompared() {
        text.push_str(&format!(
            "; {} are not compared without --cloudflare-tunnel-name",
            findings.routes_title()
        ));
    }
    if !findings.has_cluster {
        text.push_str("; deletions are unknown without a cluster");
    }
    text
}

fn number(count: usize, word: &str) -> String {
    let end = match (count, word.ends_with("ch")) {
        (1, _) => "",
        (_, true) => "es",
        (_, false) => "s",
    };
    format!("{count} {word}{end}")
}
