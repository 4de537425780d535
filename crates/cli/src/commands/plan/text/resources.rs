//! Says what happens to each resource: the fields that differ, what is lost, and why it is blocked.

use std::collections::BTreeMap;

use kinds::table::Traits;
use model::{Act, MemberId, audit};
use resources::shape::POSITION;
use serde_json::Value;

use super::block::{Block, Line};
use super::fields::{self, Fields};
use super::hosts::folded_login;
use super::topic::Topic;
use super::{located, marked, phase_table, requests};
use crate::commands::plan::action::{Action, MetadataChanges};
use crate::commands::plan::finding::{Finding, Findings};
use crate::output::Tone;

/// If more resources than these are blocked with the same details, one entry counts them. Otherwise a quota that
/// blocks thousands would bury the rest of the plan.
const REPEATS_SHOWN: usize = 3;

/// What the entries of one plan share.
struct Context<'f> {
    findings: &'f Findings,
    verbose: bool,
    /// The schema of each kind's spec, which takes long to parse.
    schemas: BTreeMap<&'static str, Value>,
    positions: BTreeMap<&'f MemberId, String>,
    requests: BTreeMap<&'f MemberId, Vec<&'f Act>>,
}

/// Returns an entry for each resource that changes. The verbose plan has all resources.
pub(super) fn blocks(findings: &Findings, verbose: bool) -> Vec<Block> {
    let mut context = Context {
        findings,
        verbose,
        schemas: BTreeMap::new(),
        positions: phase_table::positions(&findings.phases, &findings.acts),
        requests: if verbose { requests::by_resource(&findings.acts) } else { BTreeMap::new() },
    };
    let mut blocks: Vec<Block> = Vec::new();
    let mut repeats: BTreeMap<(&str, Vec<Line>), Vec<usize>> = BTreeMap::new();
    for object in &findings.objects {
        let is_folded = folded_login(object, findings).is_some();
        let is_quiet =
            object.blocker.is_none() && object.paused.is_none() && object.actions.iter().all(is_bookkeeping);
        if (is_folded || is_quiet) && !verbose {
            continue;
        }
        let mut block = context.block(object);
        if is_folded {
            block.subjects.clear();
        }
        if object.blocker.is_some() && !verbose {
            repeats.entry((object.member.kind, block.lines[1..].to_vec())).or_default().push(blocks.len());
        }
        blocks.push(block);
    }
    for same in repeats.into_values().filter(|same| same.len() > REPEATS_SHOWN) {
        same[1..].iter().for_each(|at| blocks[*at].lines.clear());
        let others = format!("and {} more with the same message (--verbose lists them)", same.len() - 1);
        blocks[same[0]].lines.insert(1, Line::heading(Topic::Blocked.sign(), others));
    }
    blocks
}

/// Whether an action only keeps kflare's own finalizers, labels and annotations up to date.
const fn is_bookkeeping(action: &Action) -> bool {
    matches!(action, Action::Metadata(_) | Action::Protect(_) | Action::Unprotect(_))
}

fn traits(object: &Finding) -> Traits {
    kinds::kind(object.member.kind).map_or(Traits::PLAIN, kinds::Kind::traits)
}

/// Returns the topic of a resource, and the end of its heading. Being blocked takes precedence over any action.
fn verdict(object: &Finding) -> (Topic, String) {
    let (topic, verb) = match object {
        _ if object.is_at_rest() => (Topic::Other, " is in sync"),
        _ if object.blocker.is_some() => (Topic::Blocked, " is blocked"),
        _ if object.paused.is_some() => (Topic::Paused, " is paused"),
        _ if object.has(|action| matches!(action, Action::Delete(_))) => (Topic::Deleted, " is deleted"),
        _ if object.has(|action| matches!(action, Action::Create(..))) => {
            return (Topic::Created, format!(" is {}", traits(object).created));
        }
        _ if object.has(|action| matches!(action, Action::Adopt(_) | Action::Claim(_))) => {
            (Topic::Adopted, " is adopted")
        }
        _ if object.has(|action| matches!(action, Action::Change(_) | Action::Record(..))) => {
            (Topic::Changed, " changes")
        }
        _ if object.has(|action| matches!(action, Action::Observe(_))) => (Topic::Observed, " is observed"),
        _ if object.has(|action| matches!(action, Action::Release)) => (Topic::Retained, " is removed"),
        _ if object
            .actions
            .iter()
            .all(|action| is_bookkeeping(action) || matches!(action, Action::Assume(_))) =>
        {
            (Topic::Other, "")
        }
        _ => (Topic::Changed, ""),
    };
    (topic, verb.to_owned())
}

/// Returns what the summary counts a resource as.
fn topics(object: &Finding, own: Topic) -> Vec<Topic> {
    let is_deleted = object.has(|action| matches!(action, Action::Delete(_)));
    let destroys = is_deleted && object.destroys_data()
        || object.change_warning().is_some()
        || !object.risks.expiring.is_empty();
    let mut topics = Vec::new();
    if destroys {
        topics.push(Topic::Destroys);
    }
    if object.risks.published.is_some() {
        topics.push(Topic::Publishes);
    }
    if !object.risks.bills.is_empty() {
        topics.push(Topic::Costs);
    }
    topics.push(if object.is_anyway && ![Topic::Blocked, Topic::Paused].contains(&own) {
        Topic::Anyway
    } else {
        own
    });
    topics.sort();
    topics
}

/// One DNSPublisher can write thousands of records, so the summary counts those.
fn record_subject(action: &Action) -> Option<(Topic, String)> {
    let Action::Record(change, _) = action else { return None };
    let topic = match change.action {
        _ if fields::is_ownership(change) => return None,
        audit::Action::Create => Topic::RecordCreated,
        audit::Action::Update => Topic::RecordChanged,
        audit::Action::Delete => Topic::RecordDeleted,
    };
    Some((topic, format!("{} {}", change.object_type, change.object)))
}

impl Context<'_> {
    fn block(&mut self, object: &Finding) -> Block {
        let (own, verb) = verdict(object);
        let heading = located(format!("{}{verb}", object.member), object.location.as_ref());
        let mut lines = vec![Line::heading(own.sign(), marked(heading, object.is_anyway))];
        // The fields of a new object can be many, so all that matters more comes before them.
        if let Some(blocker) = &object.blocker {
            lines.push(
                Line::detail(&format!("{}: {}", blocker.reason, blocker.message)).in_tone(Tone::Unsure),
            );
        }
        lines.extend(object.paused.iter().map(|message| Line::detail(message)));
        lines.extend(object.risks.lines().iter().map(|warning| Line::detail(warning).in_tone(Tone::Bad)));
        let is_ownership =
            |action: &Action| matches!(action, Action::Record(change, _) if fields::is_ownership(change));
        let is_minor = |action: &Action| is_bookkeeping(action) || is_ownership(action);
        let shows_minor = self.verbose || own == Topic::Changed && object.actions.iter().all(is_minor);
        for action in object.actions.iter().filter(|action| shows_minor || !is_minor(action)) {
            if matches!(action, Action::Create(..)) && own != Topic::Created {
                lines.push(Line::detail(&format!("will be {} in Cloudflare:", traits(object).created)));
            }
            lines.extend(self.lines(action, object).iter().map(|line| Line::detail(line)));
        }
        lines.extend(self.positions.get(&object.member).map(|position| Line::detail(position)));
        for act in self.requests.get(&object.member).into_iter().flatten() {
            lines.push(Line::detail(&requests::line(act)).in_tone(Tone::Faint));
        }
        let topics = topics(object, own);
        let mut subjects = Vec::from_iter(topics.iter().map(|topic| (*topic, object.member.to_string())));
        let records = Vec::from_iter(object.actions.iter().filter_map(record_subject));
        if !records.is_empty() && !object.is_anyway {
            subjects.retain(|(topic, _)| *topic != Topic::Changed);
            subjects.extend(records);
        }
        Block { topic: topics[0], subjects, lines }
    }

    fn fields<'c>(&'c mut self, object: &'c Finding) -> Option<Fields<'c>> {
        let kind = kinds::kind(object.member.kind)?;
        let schema = self.schemas.entry(kind.name).or_insert_with(|| kind.spec_schema());
        let (namespace, owners) = (&object.member.key.namespace, &self.findings.owners);
        Some(Fields { kind, schema, specs: &object.specs, namespace, owners })
    }

    /// The lines that describe one action. A document, such as a tunnel's configuration, has the ID of its parent, so
    /// deleting it is shown as clearing it: the parent is not deleted.
    fn lines(&mut self, action: &Action, object: &Finding) -> Vec<String> {
        let (traits, verbose) = (traits(object), self.verbose);
        let title = |id: &str| title(object, id, verbose);
        let line = match action {
            Action::Create(body, more) => {
                return self.fields(object).map(|fields| fields.created(body, more)).unwrap_or_default();
            }
            Action::Change(diffs) => {
                let mut lines = Vec::from_iter(object.change_warning().map(str::to_owned));
                // A rule's place in its phase is no field of the manifest, and has a line of its own.
                let has_position = self.positions.contains_key(&object.member);
                let diffs = diffs.iter().filter(|diff| !(has_position && diff.field == POSITION));
                if let Some(fields) = self.fields(object) {
                    lines.extend(diffs.flat_map(|diff| fields.changed(diff)));
                }
                // The losses of an object that is also deleted are shown with the deletion.
                if object.is_changed() {
                    lines.extend(object.losses.lines(verbose));
                }
                return lines;
            }
            Action::Delete(id) => {
                let first = std::iter::once(format!("will {}", (traits.deletion)(&title(id))));
                return first.chain(object.deletion_warning()).chain(object.losses.lines(verbose)).collect();
            }
            Action::Record(change, body) => fields::record(change, body),
            Action::Adopt(id) if traits.has_settings => {
                format!("will manage the named settings of {}", title(id))
            }
            Action::Adopt(id) if traits.is_part_of_parent => {
                format!("will adopt the existing settings of {}", title(id))
            }
            Action::Adopt(id) => format!("will adopt existing object {}", title(id)),
            Action::Observe(id) => format!("will observe {} without changing it", title(id)),
            Action::Claim(id) => format!("will recover {}, which it already manages", title(id)),
            Action::Assume(id) => {
                format!("assumed to own existing object {} (cannot be checked without a cluster)", title(id))
            }
            Action::Release => "will be deleted from Kubernetes and retained in Cloudflare".to_owned(),
            Action::HandOver(successor) => format!("will hand its Cloudflare object over to {successor}"),
            Action::DeleteEntryPoint(_) => {
                "will delete the phase's empty ruleset, which restores Cloudflare's default".to_owned()
            }
            Action::Protect(secret) => format!("will protect Secret {secret} from deletion"),
            Action::Unprotect(secret) => format!("will remove the deletion protection from Secret {secret}"),
            Action::Issue(secret) => format!("will write its credentials to Secret {secret}"),
            Action::Withdraw(secret) => format!("will delete Secret {secret}, which it no longer needs"),
            Action::Metadata(marks) => format!("{} (Kubernetes only)", noted(marks)),
        };
        vec![line]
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

/// Formats a Cloudflare object by its name, or by its ID if it has no other. The verbose plan shows both.
fn title(object: &Finding, id: &str, verbose: bool) -> String {
    match object.name.as_deref().filter(|name| *name != id && !name.is_empty()) {
        Some(name) if verbose => format!("{name} ({id})"),
        name => name.unwrap_or(id).to_owned(),
    }
}
