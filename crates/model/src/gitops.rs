//! Knows the habits of Argo CD and Flux that would otherwise stall a rename or undo a user's annotation.

use jiff::Timestamp;
use kinds::resource::Meta;
use kinds::{Kind, Reason, Resource};

use crate::limits::AWAITING_PRUNE_MAX;

const ARGO_TRACKING: &str = "argocd.argoproj.io/tracking-id";
/// The labels by which Argo CD 2 tracks a resource.
const ARGO_LABELS: [&str; 2] = ["app.kubernetes.io/instance", "argocd.argoproj.io/instance"];
const ARGO_WAVE: &str = "argocd.argoproj.io/sync-wave";
const ARGO_OPTIONS: &str = "argocd.argoproj.io/sync-options";
const FLUX_LABEL: &str = "kustomize.toolkit.fluxcd.io/name";
const FLUX_ADVICE: &str =
    "under Flux, commit any annotation that you add, or set it with --field-manager=flux-client-side-apply";

/// Returns the annotation that makes Argo CD prune a resource only after it has applied the successor. Otherwise it prunes
/// waves in reverse order, and waits for each deletion to finish. Options from Git are left alone.
pub fn prune_last(kind: &Kind, resource: &Resource) -> Option<(&'static str, &'static str)> {
    let has = |name| resource.metadata.annotations.contains_key(name);
    let is_needed =
        (kind.holds_data || kind.loss_for(resource).is_some()) && has(ARGO_WAVE) && !has(ARGO_OPTIONS);
    is_needed.then_some((ARGO_OPTIONS, "PruneLast=true"))
}

/// Whether Argo CD manages an object.
pub fn is_from_argo(metadata: &Meta) -> bool {
    metadata.annotations.contains_key(ARGO_TRACKING)
        || ARGO_LABELS.iter().any(|label| metadata.labels.contains_key(*label))
}

/// Whether the sync that has left a resource unready may still be waiting to prune another.
pub fn may_await_prune(resource: &Resource, now: Timestamp) -> bool {
    let unready = resource.condition().filter(|_| resource.ready() == Some("False"));
    let since = unready.and_then(|it| it["lastTransitionTime"].as_str()?.parse::<Timestamp>().ok());
    is_from_argo(&resource.metadata) && since.is_none_or(|since| since > now - AWAITING_PRUNE_MAX)
}

/// Removes a route's labels and the annotations that are not `relevant`, except the marks of Flux and Argo CD.
pub fn prune(metadata: &mut Meta, relevant: impl Fn(&str) -> bool) {
    metadata.labels.retain(|name, _| name == FLUX_LABEL || ARGO_LABELS.contains(&name.as_str()));
    metadata.annotations.retain(|name, _| name == ARGO_TRACKING || relevant(name));
}

/// The reasons whose usual fix is to add an annotation, such as an adoption or a deletion policy.
const FIXED_BY_ANNOTATION: [Reason; 22] = [
    Reason::AccessNotReady,
    Reason::AdoptionAmbiguous,
    Reason::AlreadyExists,
    Reason::AwaitingSuccessor,
    Reason::BecamePublic,
    Reason::BucketNotEmpty,
    Reason::DNSRecordConflict,
    Reason::DeletionBlocked,
    Reason::HostNotAllowed,
    Reason::HostnameConflict,
    Reason::InUse,
    Reason::ListInUse,
    Reason::NameConflict,
    Reason::OwnerConflict,
    Reason::PatternConflict,
    Reason::RecordConflict,
    Reason::RegistryUnavailable,
    Reason::RouteConflict,
    Reason::RulesetConflict,
    Reason::TitleConflict,
    Reason::TunnelConflict,
    Reason::UpdateBlocked,
];

/// Completes the message for a reason that an annotation may fix. Flux removes what a plain `kubectl annotate` has set.
pub fn advise(metadata: &Meta, reason: Reason, message: String) -> String {
    if FIXED_BY_ANNOTATION.contains(&reason) && metadata.labels.contains_key(FLUX_LABEL) {
        format!("{message}; {FLUX_ADVICE}")
    } else {
        message
    }
}
