//! Applies the edits of a login while one of its references is unresolved, so that removing a person never waits for a token
//! or a group.
//!
//! Such a reference keeps its last ID. Without one, its rule is left out if that admits fewer people. Otherwise only the
//! edits that take access away are written. The target may be gone, so `status.appliedFields` records the ID of each reference.

use std::borrow::Cow;

use kinds::hooks::access_application;
use kinds::hooks::access_narrowing::{self, Effect};
use kinds::hooks::access_references::{admitting_policy, is_included, loosens, with_ids};
use kinds::names::routing::{APPLICATION_KIND, GROUP_KIND};
use kinds::spelling::nearest;
use kinds::table::{Reference, SpecError};
use kinds::{Key, Reason, Resource};
use serde_json::Value;

use crate::context::Context;
use crate::desired::Desired;
use crate::difference::is_set;
use crate::hold::{Applied, Hold};
use crate::{Lookup, Member, Observed};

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

/// What is known of the ID of a reference.
#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Resolved,
    /// The reference is unresolved, and keeps the ID that the object has.
    Kept,
    /// It has no ID. It is left out, or gets that of the reference that it replaces by a rename or a typo.
    WithoutId,
    /// Its target is about to get an ID, or could not be read.
    Pending,
}

/// A reference of the spec.
struct Used<'m> {
    reference: &'static Reference,
    place: Cow<'static, str>,
    sent: Sent<'m>,
    state: State,
}

fn target(reference: &Reference, key: &Key) -> Cow<'static, str> {
    format!("{}/{key}", reference.kind).into()
}

/// Whether a resource has recorded an ID for its reference to this target.
pub fn has_last_id(resource: &Resource, kind: &str, key: &Key) -> bool {
    let target = format!("{kind}/{key}");
    let mut recorded = resource.applied_fields().into_iter().filter_map(Sent::parse);
    recorded.any(|sent| sent.target == target && !sent.id.is_empty())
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
        // The entries of a group do not say in which list they were, and an excluded ID must not become an included one.
        let candidates =
            if member.kind.name == GROUP_KIND { live["include"].to_string() } else { live_text.clone() };
        dropped.retain(|old| !old.id.is_empty() && candidates.contains(old.id));
    }
    let decide = |(reference, place, target): (&'static Reference, Cow<'static, str>, Cow<'static, str>)| {
        let lookup = member.related.references.get(&place);
        let found = lookup.and_then(Lookup::found);
        let own_id = found.and_then(|resource| kinds::kind(reference.kind)?.shown_id(resource));
        let policy = admitting_policy(&member.object.spec, &place);
        let mut sent = Sent { target, id: own_id.unwrap_or_default(), policy };
        if !context.unresolved.contains_key(&place) {
            return Used { reference, place, sent, state: State::Resolved };
        }
        // A target that is not Ready may have outdated rules, so it gets into no object that lacks it.
        let earlier = recorded.iter().find(|earlier| earlier.target == sent.target);
        let mut ids = own_id.into_iter().chain(earlier.map(|earlier| earlier.id));
        sent.id = ids.find(|id| !id.is_empty() && live_text.contains(id)).unwrap_or_default();
        let (state, replaced) = match lookup {
            _ if !sent.id.is_empty() => (State::Kept, None),
            // A target that has just been applied is about to get its ID.
            Some(Lookup::Found(resource)) if resource.ready().is_none() => (State::Pending, None),
            Some(Lookup::Found(resource)) if !awaits_hand_over(reference, resource) => {
                (State::WithoutId, None)
            }
            Some(Lookup::Found(_) | Lookup::Missing) if earlier.is_some() => (State::WithoutId, None),
            Some(Lookup::Found(_)) => (State::WithoutId, renamed(&sent, &dropped)),
            Some(Lookup::Missing) => (State::WithoutId, mistyped(&sent, &dropped)),
            Some(Lookup::Unread | Lookup::Unknown(_)) | None => (State::Pending, None),
        };
        Used { reference, place, sent: replaced.unwrap_or(sent), state }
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
pub fn hold(context: &Context<'_>) -> Option<Hold> {
    context.unresolved.values().next().cloned()
}

/// What a member with unresolved references writes.
pub struct Completed {
    pub desired: Desired,
    /// What it reports once its object has that.
    pub hold: Hold,
}

fn invalid(error: &SpecError) -> Hold {
    Hold::new(Reason::InvalidSpec, error.to_string())
}

/// Returns the desired state of a spec with these IDs, whomever it admits.
fn with_uses(
    member: &Member,
    context: &Context<'_>,
    spec: &Value,
    uses: &[Used<'_>],
) -> Result<Desired, Hold> {
    let ids = Vec::from_iter(
        uses.iter()
            .map(|used| (used.reference, &*used.place, Some(used.sent.id).filter(|id| !id.is_empty()))),
    );
    Desired::of(member.kind, &with_ids(spec, &ids), &context.parents).map_err(|error| invalid(&error))
}

/// Whether a reference is to a group that may have members that its spec lacks. They must gain nothing.
fn is_outdated(used: &Used<'_>) -> bool {
    used.state != State::Resolved && !used.sent.id.is_empty() && used.reference.kind == GROUP_KIND
}

/// Whether the member is a group with an edit that may let somebody in, depending on how policies use the group.
pub fn depends_on_uses(member: &Member, context: &Context<'_>) -> bool {
    if member.kind.name != GROUP_KIND || context.unresolved.is_empty() {
        return false;
    }
    let Some(live) = member.cloudflare.live.seen() else { return false };
    let uses = uses(member, context, live);
    let Ok(desired) = with_uses(member, context, &member.object.spec, &uses) else { return false };
    let stored = (member.kind.hooks.conversion.canonical)(live, &context.parents);
    let is_loosened = loosens(&stored, &desired.canonical);
    stored != desired.canonical
        && uses.iter().all(|used| used.state != State::Pending)
        && uses.iter().any(|used| used.state == State::WithoutId || is_loosened && is_outdated(used))
}

/// Completes a spec that has the member's references, if one is unresolved and the object has been read. `effect` is that of a
/// policy or a group.
pub fn complete(
    member: &Member,
    context: &Context<'_>,
    spec: &Value,
    effect: Effect,
) -> Result<Option<Completed>, Hold> {
    let live = match (&member.cloudflare.live, hold(context)) {
        (Observed::Seen(live, _), Some(_)) => live,
        (Observed::Absent(_), Some(hold)) => return Err(hold),
        _ => return Ok(None),
    };
    let (kind, uses) = (member.kind, uses(member, context, live));
    let unresolved =
        Vec::from_iter(uses.iter().filter_map(|used| Some((used, context.unresolved.get(&used.place)?))));
    let saying =
        |hold: &Hold, result: &str| Hold { message: format!("{}; {result}", hold.message), ..hold.clone() };
    let frozen = |hold: &Hold| saying(hold, &format!("until then, no edit of this {} applies", kind.name));
    if let Some((_, hold)) = unresolved.iter().find(|(used, _)| used.state == State::Pending) {
        return Err(frozen(hold));
    }
    let desired = with_uses(member, context, spec, &uses)?;
    let stored = (kind.hooks.conversion.canonical)(live, &context.parents);
    let is_loosened = loosens(&stored, &desired.canonical);
    let may_admit = |used: &Used<'_>| {
        let only_admits = admitting_policy(spec, &used.place).is_some()
            || kind.name == GROUP_KIND && effect == Effect::Admits && is_included(&used.place);
        used.state == State::WithoutId && !only_admits || is_loosened && is_outdated(used)
    };
    let Some((_, hold)) = unresolved.iter().find(|(used, _)| may_admit(used)) else {
        let Some((used, hold)) = unresolved.iter().min_by(|(one, _), (other, _)| one.place.cmp(&other.place))
        else {
            return Ok(None);
        };
        let result =
            if used.sent.id.is_empty() { "its rule is left out" } else { "the reference keeps its last ID" };
        let hold = saying(hold, &format!("{result}, and the rest of the spec is applied"));
        return Ok(Some(Completed { desired, hold: Hold { applied: Applied::All, ..hold } }));
    };
    // Every update clears a field that the spec has dropped, such as the need for an approval.
    let is_dropped = |name: &&str| kind.field(name).is_some() && !is_set(&member.object, name);
    if effect == Effect::Both || member.object.applied_fields().iter().any(is_dropped) {
        return Err(frozen(hold));
    }
    let body = if kind.name == APPLICATION_KIND {
        access_application::narrowed(live, &desired.body, &context.parents)
    } else {
        access_narrowing::narrowed(live, &desired.body, effect)
    };
    let desired = Desired::of_body(kind, body, &context.parents).map_err(|error| invalid(&error))?;
    Ok(Some(Completed {
        desired,
        hold: saying(hold, "until then, only the edits that take access away apply"),
    }))
}

/// Returns the entries of `status.appliedFields` for the references of a member that is in sync.
pub fn entries(member: &Member) -> Vec<String> {
    if !member.kind.references.iter().any(|reference| reference.keeps_last_id) {
        return Vec::new();
    }
    let (Ok(context), Some(live)) = (crate::context::for_apply(member), member.cloudflare.live.seen()) else {
        return Vec::new();
    };
    let uses = uses(member, &context, live);
    let mut entries = Vec::from_iter(uses.iter().map(|used| used.sent.entry()));
    entries.sort();
    entries.dedup();
    entries
}
