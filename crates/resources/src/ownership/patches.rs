//! Builds the Kubernetes patches that precede and follow Cloudflare requests: finalizer, annotations and ID label.
//!
//! Every patch includes the resource's UID. Patches that must not race with other writers also include its
//! `resourceVersion`.

use kinds::names;
use model::{CreateIntent, Desired, Intent, Member, Patch, Step, Target, Write, policy};
use serde_json::{Value, json};

use crate::ownership::claim::awaits_status;

/// Builds the conditional patch that precedes a create: adds the finalizer and sets the given annotations, and the
/// label if the resource already has it.
pub(crate) fn prepare(
    member: &Member,
    annotations: Vec<(&str, Value)>,
    label: Option<(&str, Value)>,
) -> Step {
    let mut body = json!({"metadata": {"resourceVersion": member.object.metadata.resource_version}});
    add_finalizer(member, &mut body);
    for (name, value) in annotations {
        body["metadata"]["annotations"][name] = value;
    }
    if let Some((name, value)) = label.filter(|(name, _)| member.object.label(name).is_some()) {
        body["metadata"]["labels"][name] = value;
    }
    Step::Kubernetes(Write::Prepare, patch(member, body))
}

/// Builds the conditional patch that adopts an object: sets the ID label, the adopted annotation and the finalizer.
pub(crate) fn adopt(member: &Member, external: &str) -> Step {
    take(member, external, true)
}

/// Like [`adopt`], also for an object that kflare created in another cluster, which does not count as adopted.
pub(crate) fn take(member: &Member, external: &str, is_adopted: bool) -> Step {
    if policy::is_observed(member) {
        return observe(member, Some(external), is_adopted);
    }
    let mut body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "annotations": {names::CREATING: null},
    }});
    if is_adopted {
        body["metadata"]["annotations"][names::ADOPTED] = json!("true");
    }
    add_finalizer(member, &mut body);
    if let Some(label) = member.kind.adoption_label() {
        body["metadata"]["labels"][label] = names::id_to_label(external).into();
    }
    Step::Kubernetes(Write::Prepare, patch(member, body))
}

/// Builds the patch that records the ID of the member's own object in the ID label.
///
/// Unless it also adds the finalizer, the patch is not conditional on `resourceVersion`, because kflare owns the object
/// regardless of later edits. The UID keeps the patch from applying to a recreated resource of the same name.
pub(crate) fn claim(member: &Member, desired: &Desired, external: &str) -> Step {
    if policy::is_observed(member) {
        return observe(member, Some(external), false);
    }
    // Keep the creating annotation if an earlier attempt could still produce a duplicate. That is ruled out if
    // Cloudflare rejects duplicates, or if this reconcile sent the first attempt and got a response.
    let may_duplicate = !desired.rejects_duplicates && member.progress.create.intent != Intent::First;
    let keeps_intent =
        may_duplicate || member.kind.identity.label.is_some() && awaits_status(member, external);
    let mut body = json!({"metadata": {}});
    match CreateIntent::of(&member.object) {
        Some(_) if !keeps_intent => body["metadata"]["annotations"][names::CREATING] = Value::Null,
        Some(intent) if !may_duplicate && !desired.rejects_duplicates => {
            body["metadata"]["annotations"][names::CREATING] = json!(intent.answered().to_string());
        }
        _ => {}
    }
    // The status records an adoption, but the annotation was lost, for example when the manifest was replaced.
    if policy::is_still_adopted(member, external) && member.object.annotation(names::ADOPTED).is_none() {
        body["metadata"]["annotations"][names::ADOPTED] = json!("true");
    }
    if let Some(label) = member.kind.identity.label {
        body["metadata"]["labels"][label] = names::id_to_label(external).into();
    }
    if !member.object.has_finalizer() {
        body["metadata"]["resourceVersion"] = Value::String(member.object.metadata.resource_version.clone());
        add_finalizer(member, &mut body);
    }
    Step::Kubernetes(Write::Claim, patch(member, body))
}

/// Returns true for an observed member that others can reference and that lacks the finalizer. Its deletion must wait
/// for them, or they could no longer delete their own objects.
pub(crate) fn lacks_parent_finalizer(member: &Member) -> bool {
    !member.object.has_finalizer() && member.kind.is_referenced()
}

/// Builds the conditional patch for an observed member that has found its object. It gets no ID label, because it does
/// not claim the object.
pub(crate) fn observe(member: &Member, external: Option<&str>, is_adopted: bool) -> Step {
    let mut body = json!({"metadata": {"resourceVersion": member.object.metadata.resource_version}});
    if lacks_parent_finalizer(member) {
        add_finalizer(member, &mut body);
    }
    if is_adopted {
        body["metadata"]["annotations"][names::ADOPTED] = json!("true");
    }
    // The label of an object that no longer exists would hide the ID in the status.
    let is_outdated = external.is_some() && member.label().is_some_and(|label| Some(label) != external);
    if let Some(label) = member.kind.identity.label.filter(|_| is_outdated) {
        body["metadata"]["labels"][label] = Value::Null;
    }
    Step::Kubernetes(Write::Observe(external.map(str::to_owned)), patch(member, body))
}

/// Builds the patch that rewrites the creating annotation, to correct its expiry time.
pub(crate) fn renew_create_intent(member: &Member, intent: &CreateIntent) -> Step {
    let body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "annotations": {names::CREATING: intent.to_string()},
    }});
    Step::Kubernetes(Write::UpdateAnnotations, patch(member, body))
}

/// Builds the patch that removes the creating annotation once it is no longer needed as proof of ownership.
pub(crate) fn clear_create_intent(member: &Member) -> Step {
    remove_annotation(member, names::CREATING)
}

fn add_finalizer(member: &Member, body: &mut Value) {
    if !member.object.has_finalizer() {
        let mut finalizers = member.object.metadata.finalizers.clone();
        finalizers.push(names::FINALIZER.to_owned());
        body["metadata"]["finalizers"] = json!(finalizers);
    }
}

/// Builds a merge patch for the member's resource, with its UID as a precondition.
pub(crate) fn patch(member: &Member, mut body: Value) -> Patch {
    body["metadata"]["uid"] = Value::String(member.object.metadata.uid.clone());
    Patch::merge(Target::Kind(member.kind.name), member.object.key(), body)
}

/// Writes the deleting annotation before the delete is sent.
///
/// For some kinds Cloudflare answers 403 for an object that has been deleted. After a restart, only this annotation
/// lets kflare tell that response from a missing permission.
pub(crate) fn annotate_deleting(member: &Member, external: &str) -> Step {
    let body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "annotations": {names::DELETING: external},
    }});
    Step::Kubernetes(Write::AnnotateDeleting, patch(member, body))
}

pub(crate) fn annotate(member: &Member, (name, value): (&str, &str)) -> Step {
    let body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "annotations": {name: value},
    }});
    Step::Kubernetes(Write::UpdateAnnotations, patch(member, body))
}

pub(crate) fn clear_deleting(member: &Member) -> Step {
    remove_annotation(member, names::DELETING)
}

pub(crate) fn remove_annotation(member: &Member, name: &str) -> Step {
    let body = json!({"metadata": {"annotations": {name: null}}});
    Step::Kubernetes(Write::UpdateAnnotations, patch(member, body))
}

/// Removes kflare's finalizer. The patch is conditional on `resourceVersion`, because a merge patch replaces the whole
/// list.
pub(crate) fn release(member: &Member) -> Step {
    let others: Vec<&String> =
        member.object.metadata.finalizers.iter().filter(|finalizer| *finalizer != names::FINALIZER).collect();
    let body = json!({"metadata": {
        "resourceVersion": member.object.metadata.resource_version,
        "finalizers": if others.is_empty() { Value::Null } else { json!(others) },
    }});
    Step::Kubernetes(Write::Release, patch(member, body))
}
