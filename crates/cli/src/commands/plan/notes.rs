//! Builds the notes that a plan prints about repeated, oversized and risky manifests, and about unread kinds.

use kinds::json::{as_items, as_text};
use kinds::{Kind, Resource, names};
use model::MemberId;

use super::overlay::Overlay;
use crate::manifest::{Location, Manifest, apply, validation};
use crate::preview::routing_objects::kind_of;

/// The note for a resource that several manifests define.
pub(super) fn repeated(title: &str, places: &[Location]) -> Option<String> {
    let (last, others) = places.split_last().filter(|(_, others)| !others.is_empty())?;
    let others: Vec<String> = others.iter().map(Location::short).collect();
    Some(format!(
        "{title} is defined in {} and {}; the last definition is used",
        others.join(", "),
        last.short()
    ))
}

/// The note for a manifest that a plain `kubectl apply` would reject because of its size.
pub(super) fn too_large(manifest: &Manifest) -> Option<String> {
    apply::is_too_large(&manifest.object).then(|| {
        format!(
            "{} is too large for a client-side apply; use `kubectl apply --server-side`",
            manifest.title()
        )
    })
}

/// The note for the first manifest with an unrendered variable, which the plan takes literally. Other kinds, such as
/// ConfigMaps, often contain scripts with the same syntax.
pub(super) fn unrendered(manifests: &[Manifest]) -> Option<String> {
    let planned = manifests.iter().filter(|it| validation::is_ours(it) || kind_of(it).is_some());
    planned
        .filter_map(Manifest::unrendered)
        .map(|(location, hint)| format!("{}: {hint}", location.short()))
        .next()
}

/// The note for a manifest that removes the protection from deletion, which is not a change in Cloudflare yet.
pub(super) fn no_longer_retained(member: &MemberId, before: &Resource, after: &Resource) -> Option<String> {
    let is_retained = |it: &Resource| it.annotation(names::DELETION_POLICY) == Some("retain");
    (is_retained(before) && !is_retained(after)).then(|| {
        format!(
            "{member} loses {}: retain, which keeps its object if the resource is deleted",
            names::DELETION_POLICY
        )
    })
}

/// The note for a manifest that starts or stops asking for cloudflared, which is not a change in Cloudflare.
pub(super) fn cloudflared(member: &MemberId, before: Option<&Resource>, after: &Resource) -> Option<String> {
    let asks = kinds::kind(member.kind)?.hooks.tenancy.asks_for_cloudflared;
    match (before.is_some_and(|before| asks(&before.spec)), asks(&after.spec)) {
        (false, true) => {
            Some(format!("{member} gets a cloudflared in its namespace, which can reach every Service"))
        }
        (true, false) => Some(format!(
            "{member} loses spec.cloudflared.managed, so kflare deletes its cloudflared unless a class references the Tunnel"
        )),
        (false, false) | (true, true) => None,
    }
}

/// The reason why Cloudflare may refuse a write that the dry run assumes to succeed.
pub(super) fn doubt(kind: &Kind, before: Option<&Resource>, after: &Resource) -> Option<String> {
    let failure = before.and_then(|before| current_failure(kind, before, after));
    failure.or_else(|| (kind.hooks.messages.likely_refused)(&after.spec).map(str::to_owned))
}

/// The failure of a resource whose spec and way of adoption stay the same. The dry run checks references itself.
fn current_failure(kind: &Kind, before: &Resource, after: &Resource) -> Option<String> {
    let is_unchanged = before.spec == after.spec
        && before.observed_generation() == Some(before.metadata.generation)
        && [names::ADOPTION_POLICY, names::ADOPT_ID, names::RULE_ID, names::MANAGEMENT_POLICY, names::PAUSED]
            .iter()
            .all(|key| before.annotation(key) == after.annotation(key));
    let references = kind.references.iter().flat_map(|it| [it.not_found, it.not_ready]);
    let mut checked = references.chain(kind.inputs.iter().flat_map(kinds::table::Input::reasons));
    let is_failing = before.ready() == Some("False")
        && !before.has_reason(kinds::Reason::PendingValidation)
        && !checked.any(|reason| before.has_reason(reason));
    let condition = before.condition().filter(|_| is_unchanged && is_failing)?;
    let (reason, message) = (condition["reason"].as_str()?, condition["message"].as_str()?);
    Some(format!("currently fails with {reason}, and may fail again: {}", message.trim_end_matches('.')))
}

/// The warning that a load balancer or an application outside the manifests would get, such as that anybody can log in.
pub(super) fn new_warning(member: &MemberId, after: &Resource, overlay: &Overlay) -> Option<String> {
    let kind = kinds::kind(member.kind)?;
    if kind.balancing.is_none() && kind.hooks.exposure.keeps_closed.is_none() {
        return None;
    }
    let warning = resources::report::warning(after)?;
    let before = overlay.before.get(member).and_then(resources::report::warning);
    (before != Some(warning)).then(|| format!("{member}: {warning}"))
}

/// The warnings of a DNSPublisher: all if it is among the manifests, and otherwise those that they cause.
pub(super) fn problems(member: &MemberId, after: Option<&Resource>, overlay: &Overlay) -> Vec<String> {
    let of = |it: Option<&Resource>| it.map_or(&[][..], |it| as_items(&it.status["problems"])).to_vec();
    let known = of(overlay.before.get(member).filter(|_| !overlay.named.contains_key(member)));
    let new = of(after).into_iter().filter(|it| !known.contains(it));
    new.map(|it| {
        format!(
            "{}: {}",
            it["object"]
                .as_str()
                .filter(|it| !it.is_empty())
                .map_or_else(|| member.to_string(), str::to_owned),
            as_text(&it["message"])
        )
    })
    .collect()
}
