//! Plans writes to a singleton document: an object that exists once per parent and is managed by one resource, such as
//! a tunnel's configuration.
//!
//! The resource manages one list in the document, or some of its `switches`, and the rest is preserved. `object`
//! treats the document like any other object: the first write is its create, and a reset is its delete.

use std::borrow::Cow;

use cf_api::request::Method;
use kinds::Reason;
use kinds::json::put;
use kinds::table::{Shape, Singleton};
use model::request::request;
use model::{
    Adoption, ApplyTask, Context, Desired, Hold, Lookup, Member, Proof, Snapshot, Step, Write, context,
    policy,
};
use serde_json::{Map, Value};

use crate::ownership::claim::ensure_no_conflict;
use crate::shape::switches;

/// Returns the object ID that the resource records, unless it identifies the document of a previous parent.
pub(crate) fn named_id<'m>(member: &'m Member, context: &Context<'_>) -> Option<&'m str> {
    let external = member.external_id()?;
    is_of(member, context, external).then_some(external)
}

/// Returns `false` if the kind is a singleton and `external` identifies another parent's document.
pub(crate) fn is_of(member: &Member, context: &Context<'_>, external: &str) -> bool {
    !member.kind.traits().is_part_of_parent || external == context.parent
}

/// Checks that this member may manage the document: either it holds the claim, or the document is unclaimed and this is
/// the oldest eligible member.
/// An object that is no document fails if another resource claims its name, even while the object is missing.
pub(crate) fn ensure_may_manage(
    snapshot: &Snapshot,
    member: &Member,
    context: &Context<'_>,
) -> Result<(), Hold> {
    let id = &member.id();
    if !matches!(member.kind.shape, Shape::Singleton(_) | Shape::Settings(_)) {
        return member
            .kind
            .name_id(&member.object)
            .map_or(Ok(()), |name| ensure_no_conflict(snapshot, id, name));
    }
    ensure_no_conflict(snapshot, id, context.parent)?;
    if policy::is_observed(member)
        || snapshot.claims.get(context.parent).is_some_and(|claims| !claims.is_empty())
    {
        return Ok(());
    }
    if !snapshot.complete {
        // A member missing from the snapshot might hold the claim, or be older.
        return Err(Hold::new(Reason::APIError, "waiting until all resources for this document are loaded"));
    }
    match &snapshot.rival {
        Lookup::Missing => {}
        // Something other than a resource of this kind may already manage the document.
        Lookup::Unread => {
            return Err(Hold::new(
                Reason::APIError,
                "it is not yet known which resource manages the document",
            ));
        }
        Lookup::Found(rival) => {
            let message = format!("{rival}; delete this resource, or reference another {}", parent(member));
            return Err(Hold::new(member.kind.identity.conflict, message));
        }
        Lookup::Unknown(why) => {
            return Err(Hold::new(
                Reason::APIError,
                format!("cannot determine which resource manages the document: {why}"),
            ));
        }
    }
    let wants = |other: &Member| {
        let is_its = context::for_apply(other).is_ok_and(|other| other.parent == context.parent);
        let is_passive = policy::is_paused(&other.object) || policy::is_observed(other);
        is_its && !other.object.is_deleting() && !is_passive
    };
    let contenders = snapshot.members.iter().filter(|(_, other)| wants(other));
    let oldest = contenders.min_by_key(|(other, member)| (member.object.metadata.creation_timestamp, *other));
    match oldest {
        Some((other, _)) if other != id => Err(Hold::new(
            member.kind.identity.conflict,
            format!("{other} is older and takes precedence; change or delete one of the two resources"),
        )),
        _ => Ok(()),
    }
}

fn parent(member: &Member) -> &'static str {
    member.kind.parent().map_or("parent", |parent| parent.kind)
}

/// Returns the adoption candidates in `found`. A singleton counts only if someone has configured it.
pub(crate) fn adoption_candidates<'f>(
    member: &Member,
    desired: &Desired,
    found: &'f [Value],
) -> Cow<'f, [Value]> {
    // A list as short as the empty one, such as a single catch-all rule, need not be adopted, but can be if it is in sync.
    let adopts = || {
        policy::is_observed(member) || policy::adoption(&member.object).is_ok_and(|it| it != Adoption::Never)
    };
    let is_in_sync = |live: &Value| {
        (member.kind.hooks.conversion.compared)(live, &desired.body).is_some_and(|[a, b]| a == b)
    };
    let is_configured = |shape: &Singleton, live: &Value| match shape {
        Singleton::List { entries, empty } => {
            length(live.pointer(entries)) > length(Some(&parsed(empty))) || adopts() && is_in_sync(live)
        }
        Singleton::Switches => switches::is_any_on(member.kind, live),
    };
    match &member.kind.shape {
        Shape::Singleton(shape) => found.iter().filter(|live| is_configured(shape, live)).cloned().collect(),
        _ => Cow::Borrowed(found),
    }
}

fn length(list: Option<&Value>) -> usize {
    list.and_then(Value::as_array).map_or(0, Vec::len)
}

fn parsed(json: &str) -> Value {
    serde_json::from_str(json).unwrap_or_default()
}

/// Returns true if the switches of an unconfigured parent already match the spec, so that claiming them is enough.
pub(crate) fn needs_no_write(task: &ApplyTask<'_>) -> Result<bool, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    let Some(live) = seen(member).filter(|_| switches::is_switches(member.kind)) else { return Ok(false) };
    let compared = switches::compared(member.kind, desired, live)?;
    Ok((member.kind.hooks.conversion.canonical)(&compared, &context.parents) == desired.canonical)
}

/// Returns the method and the body of a write: the desired state plus what must be preserved. `None` for other shapes.
pub(crate) fn write(member: &Member, desired: &Desired) -> Option<(Method, Value)> {
    let Shape::Singleton(singleton) = member.kind.shape else { return None };
    Some(match singleton {
        Singleton::List { entries, .. } => {
            let wanted = desired.body.pointer(entries).cloned().unwrap_or_default();
            let mut body = with_entries(entries, seen(member), wanted);
            (member.kind.hooks.conversion.preserve)(&mut body, seen(member).unwrap_or(&Value::Null));
            (Method::Put, body)
        }
        Singleton::Switches => (Method::Patch, switches::body(member.kind, desired, seen(member))),
    })
}

/// Returns the document as it was read in this reconcile.
fn seen(member: &Member) -> Option<&Value> {
    member
        .cloudflare
        .live
        .seen()
        .or_else(|| member.cloudflare.recorded.seen())
        .or_else(|| member.cloudflare.found.seen()?.first())
}

fn with_entries(pointer: &str, live: Option<&Value>, entries: Value) -> Value {
    let beside = pointer.rsplit_once('/').map_or("", |(above, _)| above);
    let mut whole = Value::Object(Map::new());
    if let Some(kept) = live.and_then(|live| live.pointer(beside)).filter(|kept| kept.is_object()) {
        put(&mut whole, beside, kept.clone());
    }
    put(&mut whole, pointer, entries);
    whole
}

/// Plans the write that resets the document. Returns `None` if there is nothing to reset.
pub(crate) fn reset(
    member: &Member,
    context: &Context<'_>,
    shape: &Singleton,
    external: &str,
    proof: Proof,
) -> Option<Step> {
    let live = seen(member).filter(|_| external == context.parent)?;
    let call = |method| request(method, member.kind.routes.item, context, external);
    let (call, proof) = match shape {
        Singleton::List { entries, empty } => {
            let body = with_entries(entries, Some(live), parsed(empty));
            let canonical = |whole: &Value| (member.kind.hooks.conversion.canonical)(whole, &context.parents);
            (call(Method::Put).filter(|_| canonical(live) != canonical(&body))?.body(body), proof)
        }
        Singleton::Switches => {
            let call = call(Method::Delete).filter(|_| switches::is_any_on(member.kind, live))?;
            (call, Proof::SettingsHolder(external.to_owned()))
        }
    };
    Some(Step::call(context, Write::Delete(external.to_owned()), call, Vec::new(), proof))
}
