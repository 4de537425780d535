//! Separates the effects of the manifests from problems and drift that exist without them, by comparing with the baseline:
//! a plan of the unmodified cluster.
//!
//! For example, another team's blocked record in the same zone should not fail your plan.

use std::collections::{BTreeMap, BTreeSet};

use kinds::listing::abridged;
use model::MemberId;

use super::finding::{Blocker, Finding, Findings};
use super::overlay::Overlay;
use super::phases;

/// The maximum number of resources that the note lists.
const SHOWN: usize = 5;

/// The selected resources and all resources that they refer to, directly or indirectly.
pub(super) fn concerned(overlay: &Overlay, wanted: &BTreeSet<MemberId>) -> BTreeSet<MemberId> {
    let objects: BTreeMap<MemberId, _> = overlay
        .world
        .objects
        .iter()
        .map(|(kind, resource)| (MemberId::new(kind, resource.key()), (kind, resource)))
        .collect();
    let mut reached = wanted.clone();
    let mut open: Vec<MemberId> = reached.iter().cloned().collect();
    while let Some(member) = open.pop() {
        let Some((kind, resource)) = objects.get(&member) else { continue };
        let targets =
            kind.references.iter().flat_map(|it| it.targets(resource).map(move |(_, key)| (it, key)));
        for (reference, key) in targets {
            let above = MemberId { kind: reference.kind, key };
            if reached.insert(above.clone()) {
                open.push(above);
            }
        }
    }
    reached
}

/// Marks the resources that have the same result in the `baseline`.
pub(super) fn mark(findings: &mut Findings, baseline: &Findings) {
    let baseline = BTreeMap::from_iter(baseline.objects.iter().map(|object| (&object.member, object)));
    for object in findings.objects.iter_mut().filter(|object| !object.is_at_rest()) {
        // A blocker hides what an edit would do.
        let hides_edit = object.is_edited && object.blocker.is_some();
        object.is_anyway =
            !hides_edit && baseline.get(&object.member).is_some_and(|then| is_same(object, then));
    }
}

/// Whether the baseline assumes that a write succeeds which fails now, and the manifests change that resource or a kind that it
/// can wait for. No dry run predicts that Cloudflare refuses a custom domain until its Worker exists, for example.
pub(super) fn may_repair(findings: &Findings, baseline: &Findings) -> bool {
    let own = findings
        .objects
        .iter()
        .filter(|object| object.is_edited || !object.is_anyway && !object.is_at_rest());
    let own = BTreeSet::from_iter(own.map(|object| &object.member));
    let own_kinds = BTreeSet::from_iter(own.iter().map(|member| member.kind));
    baseline.objects.iter().filter(|object| object.doubt.is_some()).any(|object| {
        let mut references = kinds::kind(object.member.kind).into_iter().flat_map(|kind| kind.references);
        own.contains(&object.member) || references.any(|reference| own_kinds.contains(reference.kind))
    })
}

/// Moves the resources outside `concerned` whose result does not depend on the manifests to `findings.apart`. Drops the writes
/// that are only for them.
pub(super) fn set_apart(findings: &mut Findings, concerned: &BTreeSet<MemberId>) {
    let is_apart = |object: &Finding| {
        !concerned.contains(&object.member)
            && (object.is_anyway
                || object.paused.is_some() && object.actions.is_empty() && object.blocker.is_none())
    };
    let (apart, objects) = std::mem::take(&mut findings.objects).into_iter().partition(is_apart);
    (findings.objects, findings.apart) = (objects, apart);
    let apart: BTreeSet<&MemberId> = findings.apart.iter().map(|object| &object.member).collect();
    findings.acts.retain(|act| !act.parts.iter().all(|part| apart.contains(&part.member)));
    findings.phases.retain(|phase| phases::is_written(phase, &findings.acts));
    let is_failing = |object: &&Finding| object.blocker.as_ref().is_some_and(Blocker::is_error);
    let (failing, known): (Vec<_>, Vec<_>) = findings.apart.iter().partition(is_failing);
    findings.notes.extend(note(&known).into_iter().chain(error_note(&failing)));
}

/// Whether both have the same actions and blocking reason. Messages are not compared, because they may
/// contain counts.
fn is_same(now: &Finding, then: &Finding) -> bool {
    let reason = |object: &Finding| object.blocker.as_ref().map(|blocker| blocker.reason.clone());
    now.actions == then.actions && reason(now) == reason(then)
}

fn error_note(apart: &[&Finding]) -> Option<String> {
    let shown = abridged(apart.iter().map(|object| &object.member), SHOWN, ", ");
    let cause = &apart.first()?.blocker.as_ref()?.message;
    Some(format!(
        "the effect of these manifests on {shown} is unknown, because of an error that also occurs without them: {cause}"
    ))
}

fn note(apart: &[&Finding]) -> Option<String> {
    let shown = abridged(apart.iter().map(|object| &object.member), SHOWN, ", ");
    let (are, them) = match apart.len() {
        0 => return None,
        1 => ("is left out, because it is blocked, paused or out of sync even without these manifests", "it"),
        _ => (
            "are left out, because they are blocked, paused or out of sync even without these manifests",
            "them",
        ),
    };
    Some(format!("{shown} {are}; kflare plan --all shows {them}"))
}
