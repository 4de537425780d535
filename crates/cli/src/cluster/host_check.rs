//! Puts the last host check together from its summary on the Lease and from its Events.

use std::collections::BTreeSet;

use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::events::v1::Event;
use kinds::{Key, Reason, names};
use kube::ResourceExt;
use model::MemberId;
use model::finding::Finding;
use routing::publisher::source_kinds;
use routing::types::Watched;
use trace::{Checked, HostCheck};

/// Returns the summary on the Lease, unless the present leader makes no checks.
pub(super) fn summary(lease: &Lease) -> Option<HostCheck> {
    let check = HostCheck::from_annotation(lease.annotations().get(names::HOST_CHECK)?)?;
    let spec = lease.spec.as_ref();
    // Even a check that can read nothing writes its summary.
    let is_turned_off = spec
        .and_then(|spec| spec.acquire_time.as_ref().zip(spec.renew_time.as_ref()))
        .is_some_and(|(acquired, renewed)| {
            check.time < acquired.0 && renewed.0.duration_since(acquired.0).unsigned_abs() > check.lifetime()
        });
    (!is_turned_off).then_some(check)
}

pub(super) fn is_of_host_check(event: &Event) -> bool {
    finding(event).is_some_and(|finding| finding.is_of_host_check)
}

fn finding(event: &Event) -> Option<Finding> {
    Finding::from_annotation(event.annotations().get(names::FINDING)?)
}

/// Takes a host check's Events from the oldest to the newest, and returns the findings that have not ended. They go by the name
/// of their object, because they outlast one that is created again.
pub(super) fn findings(events: Vec<Event>) -> Vec<(MemberId, model::Event)> {
    let mut seen = BTreeSet::new();
    let read = |event: Event| {
        let (regarding, finding) = (event.regarding.as_ref()?, finding(&event)?);
        let (kind, namespace) = (regarding.kind.as_deref()?, regarding.namespace.as_deref()?);
        let watched = Watched::of(kind).or_else(|| source_kinds::kind(kind)).map(|of| of.kind);
        let kind = kinds::kind(kind).map(|kind| kind.name).or(watched)?;
        let object = MemberId { kind, key: Key::new(namespace, regarding.name.as_deref()?) };
        // Anyone who may create Events in another namespace could have written it.
        let is_newest = event.namespace()? == namespace && seen.insert((object.clone(), finding.clone()));
        let (reason, normal) = (Reason::HostDiffers, event.type_.as_deref() != Some("Warning"));
        let stands = is_newest && event.reason.as_deref() == Some(reason.name());
        let (note, finding) = (event.note.unwrap_or_default(), Some(Box::new(finding)));
        stands.then_some((object, model::Event { normal, reason, note, finding }))
    };
    events.into_iter().rev().filter_map(read).collect()
}

/// Says how far the summary and the findings can be trusted at that time.
pub(crate) fn judged(
    summary: Option<&HostCheck>,
    findings: &[(MemberId, model::Event)],
    now: Timestamp,
) -> Checked {
    let mut checked = Checked { summary: summary.cloned(), findings: findings.to_vec(), is_in_doubt: false };
    let Some(summary) = summary else { return checked };
    if summary.findings == 0 {
        // The Event that ends a finding can be lost.
        checked.findings.retain(|(_, event)| event.normal);
    }
    let seen = checked.findings.iter().filter(|(_, event)| !event.normal).count();
    checked.is_in_doubt =
        summary.age(now) > summary.lifetime() || summary.truncated || seen < summary.findings;
    checked
}
