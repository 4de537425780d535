//! Turns the writes of a dry run into the actions that a plan shows for each resource.

use kinds::names;
use model::audit::ChangeRecord;
use model::{Act, FieldDiff, Part, Request, Write};
use serde_json::Value;

use super::overlay::Overlay;

/// A change planned for one resource.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    /// Create the Cloudflare object from this request body. The fields are those that the body does not show, such as a
    /// Worker's code, or that a second request sets.
    Create(Value, Vec<FieldDiff>),
    /// Update these fields of the Cloudflare object.
    Change(Vec<FieldDiff>),
    /// Delete the Cloudflare object with this ID.
    Delete(String),
    /// Create, update or delete one of a DNSPublisher's records. A create comes with its request body.
    Record(Box<ChangeRecord>, Value),
    /// Adopt the Cloudflare object with this ID, which kflare did not create.
    Adopt(String),
    /// Record the ID of a Cloudflare object that the resource already owns.
    Claim(String),
    /// Assume that the resource owns the object with this ID. Ownership cannot be checked without a cluster.
    Assume(String),
    /// Record the ID of a Cloudflare object that the resource only observes.
    Observe(String),
    /// Let the resource be deleted, but keep its Cloudflare object.
    Release,
    /// Give the Cloudflare object to the resource with this name.
    HandOver(String),
    /// Delete the entry point with this ID, which has no rules left.
    DeleteEntryPoint(String),
    /// Add the finalizer that protects this token Secret from deletion.
    Protect(String),
    /// Remove that finalizer from a Secret that is not used any more.
    Unprotect(String),
    /// Write the credential that Cloudflare issues for the object to this Secret.
    Issue(String),
    /// Delete the Secret that held the credential under a previous name.
    Withdraw(String),
    /// Change only kflare's finalizer, labels or annotations on the resource.
    Metadata(MetadataChanges),
}

/// The names of the finalizers, labels and annotations that kflare sets on a resource or removes from it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct MetadataChanges {
    pub(super) set: Vec<String>,
    pub(super) removed: Vec<String>,
}

/// Returns the spec fields that a request sends as headers, such as a bucket's jurisdiction.
fn header_fields<'a>(act: &'a Act, part: &Part) -> impl Iterator<Item = FieldDiff> + use<'a> {
    let sent = match &act.request {
        Request::Cloudflare { call, .. } => call.headers.as_slice(),
        Request::Kubernetes(_) => &[],
    };
    let headers = kinds::kind(part.member.kind).map_or(&[][..], |kind| kind.routes.headers);
    headers.iter().filter_map(|(header, field)| {
        let (_, value) = sent.iter().find(|(name, _)| name == header)?;
        Some(FieldDiff { field, from: Value::Null, to: value.as_str().into() })
    })
}

/// Returns the action for a DNSPublisher's write. Placeholder IDs are dropped, so that two plans can be compared.
pub(super) fn record(change: &ChangeRecord, part: &Part) -> Action {
    match &part.write {
        Write::Create(body) => {
            Action::Record(Box::new(ChangeRecord { id: String::new(), ..change.clone() }), body.clone())
        }
        _ => Action::Record(Box::new(change.clone()), Value::Null),
    }
}

/// Adds the action for one resource's part of a planned write.
pub(super) fn add(actions: &mut Vec<Action>, act: &Act, part: &Part, overlay: &Overlay) {
    let made = actions.iter().any(|deed| matches!(deed, Action::Create(..)));
    let deleted = actions.iter().any(|deed| matches!(deed, Action::Delete(_)));
    let deed = match &part.write {
        Write::Create(body) => {
            Action::Create(body.clone(), header_fields(act, part).chain(part.why.clone()).collect())
        }
        Write::Update(..) | Write::Move(_) => {
            let known = actions.iter_mut().find_map(|deed| match deed {
                Action::Create(_, known) | Action::Change(known) => Some(known),
                _ => None,
            });
            if let Some(known) = known {
                known.extend(part.why.iter().cloned());
                return;
            }
            Action::Change(part.why.clone())
        }
        Write::Delete(id) => Action::Delete(id.clone()),
        Write::DeleteEntryPoint(id) => Action::DeleteEntryPoint(id.clone()),
        // Covered by the write that it prepares.
        Write::BeforeDelete(..) | Write::Displace(..) | Write::CheckSecret => return,
        // A dry run does not write to the Lease.
        Write::Remember(_) | Write::Forget => return,
        // Only the garbage collector reads these.
        Write::SetSecretOwners => return,
        Write::Issue => Action::Issue(patched(act)),
        Write::Withdraw => Action::Withdraw(patched(act)),
        Write::Protect => protection(act),
        Write::Prepare => match label(act, part) {
            Some(id) if !adopts(act) => Action::Claim(id),
            Some(id) if overlay.assumed.contains(&part.member) => Action::Assume(id),
            // The dry run has created this resource itself, such as the application of a login annotation.
            Some(id) if !overlay.has_cluster && !overlay.named.contains_key(&part.member) => {
                Action::Assume(id)
            }
            Some(id) => Action::Adopt(id),
            None => Action::Metadata(marks(act)),
        },
        Write::Claim => match label(act, part).filter(|_| !made) {
            Some(id) => Action::Claim(id),
            None => Action::Metadata(marks(act)),
        },
        Write::Release if deleted => Action::Metadata(marks(act)),
        Write::Release => Action::Release,
        Write::HandOver => Action::HandOver(patched(act)),
        Write::Observe(Some(id)) => Action::Observe(id.clone()),
        Write::UpdateAnnotations | Write::AnnotateDeleting | Write::Observe(None) => {
            Action::Metadata(marks(act))
        }
    };
    if !actions.contains(&deed) {
        actions.push(deed);
    }
}

/// The namespace and name of the Kubernetes object that an act writes.
fn patched(act: &Act) -> String {
    match &act.request {
        Request::Kubernetes(patch) => patch.key.to_string(),
        Request::Cloudflare { .. } => String::new(),
    }
}

fn body(act: &Act) -> Option<&Value> {
    match &act.request {
        Request::Kubernetes(patch) => Some(&patch.body["metadata"]),
        Request::Cloudflare { .. } => None,
    }
}

/// The metadata that a patch sets and removes.
fn marks(act: &Act) -> MetadataChanges {
    let mut marks = MetadataChanges::default();
    let Some(metadata) = body(act) else { return marks };
    if let Some(finalizers) = metadata["finalizers"].as_array() {
        let name = format!("finalizer {}", names::FINALIZER);
        let is_set = finalizers.iter().any(|finalizer| finalizer == names::FINALIZER);
        if is_set { marks.set.push(name) } else { marks.removed.push(name) }
    }
    for (field, word) in [("labels", "label"), ("annotations", "annotation")] {
        for (name, value) in metadata[field].as_object().into_iter().flatten() {
            let name = format!("{word} {name}");
            if value.is_null() { marks.removed.push(name) } else { marks.set.push(name) }
        }
    }
    marks
}

fn adopts(act: &Act) -> bool {
    body(act).is_some_and(|metadata| metadata["annotations"][names::ADOPTED] == "true")
}

/// The Cloudflare ID that a patch writes to the kind's ID label.
fn label(act: &Act, part: &Part) -> Option<String> {
    let label = kinds::kind(part.member.kind)?.adoption_label()?;
    body(act)?["labels"][label].as_str().map(|value| names::id_from_label(value).to_owned())
}

fn protection(act: &Act) -> Action {
    let Request::Kubernetes(patch) = &act.request else {
        return Action::Metadata(MetadataChanges::default());
    };
    let finalizers = patch.body["metadata"]["finalizers"].as_array();
    let protects = finalizers.into_iter().flatten().any(|name| name == names::TOKEN_PROTECTION_FINALIZER);
    if protects { Action::Protect(patch.key.to_string()) } else { Action::Unprotect(patch.key.to_string()) }
}
