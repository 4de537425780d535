//! Applies the edits of a login while one of its references is unresolved, so that removing a person never waits for a token
//! or a group.
//!
//! Such a reference keeps its last ID. Without one, its rule is left out if that admits fewer people. Otherwise nothing is
//! written. The target may be gone, so `status.appliedFields` records the ID of each reference.

use std::borrow::Cow;

use kinds::Key;
use kinds::hooks::access_references::{admitting_policy, loosens, with_ids};
use kinds::names::routing::GROUP_KIND;
use kinds::spelling::nearest;
use kinds::table::Reference;
use kinds::{Reason, Resource};
use serde_json::Value;

use super::context::Context;
use super::desired::Desired;
use super::hold::Hold;
use super::snapshot::{Lookup, Member, Observed};

/// What was sent for a reference. It is stored as `Kind/namespace/name=ID`, followed by ` in POLICY` if it has one.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Sent<'m> {
    /// `Kind/namespace/name`.
    target: Cow<'m, str>,
    /// Empty if the rule was left out.
    id: &'m str,
    /// The name of the [`admitting_policy`].
    policy: Option<&'m str>,
}

impl<'m> Sent<'m> {
    fn parse(entry: &'m str) -> Option<Self> {
        let (target, rest) = entry.split_once('=')?;
        let (id, policy) = rest.split_once(" in ").map_or((rest, None), |(id, policy)| (id, Some(policy)));
        Some(Self { target: target.into(), id, policy })
    }

    fn entry(&self) -> String {
        let policy = self.policy.map(|name| format!(" in {name}")).unwrap_or_default();
        format!("{}={}{policy}", self.target, self.id)
    }

    fn name(&self) -> &str {
        self.target.rsplit('/').next().unwrap_or_default()
    }

    /// Whether both have the same kind, and are included by the same policy.
    fn is_in_place_of(&self, other: &Self) -> bool {
        self.target.split('/').next() == other.target.split('/').next() && self.policy == other.policy
    }
}

/// A reference of the spec. `sent` is `None` if it is unresolved, and can neither be kept nor left out.
struct Used<'m> {
    reference: &'static Reference,
    place: Cow<'static, str>,
    sent: Option<Sent<'m>>,
}

fn target(reference: &Reference, key: &Key) -> Cow<'static, str> {
    format!("{}/{key}", reference.kind).into()
}

/// Decides what is sent for each reference that may keep its last ID.
fn uses<'m>(member: &'m Member, context: &Context<'_>, live: &Value) -> Vec<Used<'m>> {
    let references = member.kind.references.iter().filter(|reference| reference.keeps_last_id);
    let named = Vec::from_iter(references.flat_map(|reference| {
        reference.targets(&member.object).map(move |(place, key)| (reference, place, target(reference, &key)))
    }));
    let (mut recorded, mut dropped, mut live_text) = (Vec::new(), Vec::<Sent<'_>>::new(), String::new());
    if !context.unresolved.is_empty() {
        (recorded, dropped) = (member.object.applied_fields().into_iter().filter_map(Sent::parse))
            .partition(|sent| named.iter().any(|(.., target)| *target == sent.target));
        live_text = live.to_string();
        dropped.retain(|old| !old.id.is_empty() && live_text.contains(old.id));
    }
    let decide = |(reference, place, target): (&'static Reference, Cow<'static, str>, Cow<'static, str>)| {
        let lookup = member.references.get(&place);
        let found = lookup.and_then(Lookup::found);
        let own_id = found.and_then(|resource| kinds::kind(reference.kind)?.shown_id(resource));
        let policy = admitting_policy(&member.object.spec, &place);
        let mut sent = Sent { target, id: own_id.unwrap_or_default(), policy };
        if !context.unresolved.contains_key(&place) {
            return Used { reference, place, sent: Some(sent) };
        }
        // A target that is not Ready may have outdated rules, so it gets into no object that lacks it.
        let earlier = recorded.iter().find(|earlier| earlier.target == sent.target);
        let mut ids = own_id.into_iter().chain(earlier.map(|earlier| earlier.id));
        sent.id = ids.find(|id| !id.is_empty() && live_text.contains(id)).unwrap_or_default();
        let sent = match lookup {
            _ if !sent.id.is_empty() => Some(sent),
            _ if policy.is_none() => None,
            // A target that has just been applied is about to get its ID.
            Some(Lookup::Found(resource)) if resource.ready().is_none() => None,
            Some(Lookup::Found(resource)) if !awaits_hand_over(reference, resource) => Some(sent),
            Some(Lookup::Found(_) | Lookup::Missing) if earlier.is_some() => Some(sent),
            Some(Lookup::Found(_)) => Some(renamed(&sent, &dropped).unwrap_or(sent)),
            Some(Lookup::Missing) => Some(mistyped(&sent, &dropped).unwrap_or(sent)),
            Some(Lookup::Unread | Lookup::Unknown(_)) | None => None,
        };
        Used { reference, place, sent }
    };
    named.into_iter().map(decide).collect()
}

/// Whether another resource still has the object that this one asks for, as during a rename.
fn awaits_hand_over(reference: &Reference, resource: &Resource) -> bool {
    resource.has_reason(Reason::AlreadyExists)
        || kinds::kind(reference.kind).is_some_and(|kind| resource.has_reason(kind.identity.conflict))
}

/// Returns the one reference that was dropped for that of a renamed resource. Its ID stays, so that nobody is locked out.
fn renamed<'m>(new: &Sent<'m>, dropped: &[Sent<'m>]) -> Option<Sent<'m>> {
    let mut candidates = dropped.iter().filter(|old| old.is_in_place_of(new));
    let (only, None) = (candidates.next()?, candidates.next()) else { return None };
    Some(only.clone())
}

/// The same for a reference that differs from a dropped one only by a slip in its name.
fn mistyped<'m>(new: &Sent<'m>, dropped: &[Sent<'m>]) -> Option<Sent<'m>> {
    let is_meant = |old: &&Sent<'_>| old.is_in_place_of(new) && nearest(new.name(), [old.name()]).is_some();
    dropped.iter().find(is_meant).cloned()
}

/// Returns the hold of the first unresolved reference.
pub(crate) fn hold(context: &Context<'_>) -> Option<Hold> {
    context.unresolved.values().next().cloned()
}

/// Returns the desired state of a member with unresolved references, once its object has been read.
pub(crate) fn desired(member: &Member, context: &Context<'_>) -> Result<Option<Desired>, Hold> {
    let live = match (&member.live, hold(context)) {
        (Observed::Seen(live, _), Some(_)) => live,
        (Observed::Absent(_), Some(hold)) => return Err(hold),
        _ => return Ok(None),
    };
    let frozen = |hold: &Hold| {
        let message = format!("{}; until then, no edit of this {} applies", hold.message, member.kind.name);
        Hold { message, ..hold.clone() }
    };
    let (uses, mut ids, mut outdated) = (uses(member, context, live), Vec::new(), None);
    for Used { reference, place, sent } in &uses {
        let id = sent.as_ref().map(|sent| sent.id).filter(|id| !id.is_empty());
        match (context.unresolved.get(place), sent) {
            (Some(hold), None) => return Err(frozen(hold)),
            (Some(hold), Some(_)) if id.is_some() && reference.kind == GROUP_KIND => outdated = Some(hold),
            _ => {}
        }
        ids.push((*reference, &**place, id));
    }
    let desired = Desired::of(member.kind, &with_ids(&member.object.spec, &ids), &context.parents);
    let desired = desired.map_err(|invalid| Hold::new(Reason::InvalidSpec, invalid.to_string()))?;
    let canonical = (member.kind.hooks.conversion.canonical)(live, &context.parents);
    // A group that keeps its ID may have members that its spec lacks, and they must gain nothing.
    match outdated {
        Some(hold) if loosens(&canonical, &desired.canonical) => Err(frozen(hold)),
        _ => Ok(Some(desired)),
    }
}

/// Returns the hold to report for a member with unresolved references whose object is otherwise in sync.
pub(crate) fn when_in_sync(member: &Member, context: &Context<'_>) -> Option<Hold> {
    let (place, hold) = context.unresolved.first_key_value()?;
    let uses = uses(member, context, member.live.seen()?);
    let sent = uses.into_iter().find(|used| used.place == *place)?.sent?;
    let effect = if sent.id.is_empty() { "its rule is left out" } else { "the reference keeps its last ID" };
    let message = format!("{}; {effect}, and the rest of the spec is applied", hold.message);
    Some(Hold { message, is_in_sync: true, ..hold.clone() })
}

/// Returns the entries of `status.appliedFields` for the references of a member that is in sync.
pub(crate) fn entries(member: &Member) -> Vec<String> {
    if !member.kind.references.iter().any(|reference| reference.keeps_last_id) {
        return Vec::new();
    }
    let (Ok(context), Some(live)) = (super::context::for_apply(member), member.live.seen()) else {
        return Vec::new();
    };
    let uses = uses(member, &context, live);
    let mut entries = Vec::from_iter(uses.iter().filter_map(|used| used.sent.as_ref().map(Sent::entry)));
    entries.sort();
    entries.dedup();
    entries
}
