//! Writes what a resource's status says about its Cloudflare object.

use std::borrow::Cow;

use cf_api::sanitize::one_line;
use kinds::Reason;
use kinds::json::put;
use kinds::table::{Call, JsonType, Lifecycle};
use model::difference::{remove, set_names};
use model::hold::Applied;
use model::request::reading_context;
use model::{
    FieldDiff, Hold, Member, Observed, Snapshot, context, lag, limits, merge_patch, policy, secret_input,
    unresolved,
};
use serde_json::{Value, json};

use crate::ownership::{registration, stored_form};
use crate::shape::object::{parent_read, rotation, sub_resource};
use crate::shape::{self, reading, settings, switches, token, upload};

pub(crate) fn record_object(member: &Member, hold: Option<&Hold>, status: &mut Value) {
    // With these holds, the object itself is in sync.
    let hold = hold.filter(|hold| hold.applied != Applied::All);
    let hold = hold.filter(|hold| parent_read::finish(member).err().as_ref() != Some(hold));
    let hold = hold.filter(|hold| rotation::ensure_served(member).err().as_ref() != Some(hold));
    if member.kind.traits().has_settings {
        // A spec that names no setting reads nothing, but still holds its parent.
        if let Some(parent) = member.label().filter(|_| hold.is_none()) {
            put(status, member.kind.identity.status, json!(parent));
        }
        // One failed setting does not hide the state of the others.
        return mirror_object(member, status);
    }
    if policy::is_observed(member) {
        // The object is recorded as soon as it is found, so that it is not looked up and annotated again.
        if hold.is_none_or(|hold| hold.reason == Reason::DriftDetected)
            || member.progress.observed.is_some()
            || reading::id_to_refresh(member).is_some()
        {
            mirror_object(member, status);
        }
        return sub_resource::record_operation(member, status);
    }
    // An upload or an operation must be recorded even if a later step failed, or it would be repeated.
    if hold.is_none() || upload::is_complete(member) || member.progress.update.operation.is_some() {
        mirror_object(member, status);
        (shape::of(member.kind).record)(member, status);
    } else if needs_id_despite_rejection(member)
        || reading::id_to_refresh(member).is_some()
        || member.kind.traits().is_credential && token::has_unrecorded_token(member)
    {
        mirror_object(member, status);
    }
    secret_input::record(member, registration::writer(member).is_some(), hold.is_none(), status);
    merge_patch::record(member, hold, status);
    if hold.is_none() {
        record_applied_fields(member, status);
    }
    sub_resource::record_operation(member, status);
}

/// Returns the differences that are left in a member whose reconcile has succeeded. They are all [`stored_form`]s.
pub(crate) fn stored_forms(member: &Member) -> Vec<FieldDiff> {
    let may_have_some = !member.progress.update.fields.is_empty()
        || !stored_form::recorded(member).is_empty()
        || sub_resource::has_operation(member);
    let find = || {
        let context = context::for_apply(member).ok()?;
        let desired = context::desired(member, &context).ok()?;
        let live = sub_resource::merged(member, member.cloudflare.live.seen()?).ok()??;
        let live = switches::compared(member.kind, desired, &live).ok()?;
        Some((shape::of(member.kind).differences)(
            member.kind,
            &member.object,
            desired,
            &live,
            &context.parents,
        ))
    };
    let mut diffs = may_have_some.then(find).flatten().unwrap_or_default();
    if let Some(pointer) =
        member.cloudflare.live.seen().and_then(|live| registration::Pointer::of(member, live))
    {
        diffs.retain(|diff| diff.field != pointer.field.name);
    }
    diffs
}

/// Whether the first update of an adopted object was rejected. Its label proves ownership only until the key is edited, so
/// the status must have the ID by then.
fn needs_id_despite_rejection(member: &Member) -> bool {
    let kind = member.kind;
    // With the ID, the secrets of an earlier object would count as this one's, and routes would trust its old policies.
    let implies_more = kind.hosts.is_some()
        || member.recorded_id().is_some() && (kind.issued.is_some() || !kind.inputs.is_empty());
    kind.identity.renames
        && member.progress.rejected == Some(Call::Update)
        && member.recorded_id() != member.label()
        && !implies_more
}

/// Calls the `record` hook if this reconcile has learned the state of the object that `status` names.
pub(crate) fn record_last_seen(snapshot: &Snapshot, member: &Member, status: &mut Value) {
    let kind = member.kind;
    let recorded = status.pointer(kind.identity.status).and_then(Value::as_str);
    let live = match &member.cloudflare.live {
        _ if recorded.is_none() || policy::is_paused(&member.object) => return,
        Observed::Seen(live, _) if kind.id_of(live) == recorded => live,
        Observed::Absent(began)
            if member.external_id() == recorded
                && lag::recently_written(snapshot, &member.id(), *began).is_ok() =>
        {
            &Value::Null
        }
        _ => return,
    };
    let parent = kind.parent_read.and_then(|read| member.detail(read.path).seen());
    (kind.hooks.conversion.record)(status, live, parent.unwrap_or(&Value::Null));
}

/// Writes the status fields that mirror the Cloudflare object.
fn mirror_object(member: &Member, status: &mut Value) {
    let Some(live) = member.cloudflare.live.seen() else { return };
    let live = sub_resource::merged(member, live).ok().flatten().unwrap_or(Cow::Borrowed(live));
    let identity = &member.kind.identity;
    if let (Some(external), true) = (live.pointer(identity.wire), identity.spec.is_none()) {
        put(status, identity.status, external.clone());
    }
    let parent = reading_context(member).map(|context| context.parent.to_owned()).unwrap_or_default();
    // The status of an uploaded object describes kflare's last upload. A list may still show an earlier one.
    let is_current = member.kind.content_routes().is_none()
        || member.progress.upload.done
        || !policy::is_observed(member) && upload::has_same_content(member, &live);
    for field in member.kind.status.iter().filter(|it| is_current && !settings::is_unread(member, it.wire)) {
        let shown = match field.wire {
            "{parent}" => Some(Value::String(parent.clone())),
            pointer => live.pointer(pointer).and_then(|value| fit(field.json_type, value)),
        };
        match shown {
            Some(value) => put(status, field.status, value),
            None => drop(remove(status, field.status)),
        }
    }
    if member.kind.lifecycle == Lifecycle::Managed {
        let external = live.pointer(identity.wire).and_then(Value::as_str);
        match external.filter(|external| policy::is_still_adopted(member, external)) {
            Some(external) => put(status, policy::ADOPTED_ID, json!(external)),
            None => drop(remove(status, policy::ADOPTED_ID)),
        }
    }
}

/// Records which optional fields the spec sets.
fn record_applied_fields(member: &Member, status: &mut Value) {
    if member.kind.lifecycle == Lifecycle::Managed && member.cloudflare.live.seen().is_some() {
        let (mut set, names) = (upload::applied_fields(member), set_names(member));
        set.extend(names.iter().map(AsRef::<str>::as_ref));
        set.extend((member.kind.hooks.conversion.applied)(&member.object.spec));
        let references = unresolved::entries(member);
        set.extend(references.iter().map(String::as_str));
        match set.is_empty() {
            true => drop(remove(status, "/appliedFields")),
            false => put(status, "/appliedFields", json!(set)),
        }
    }
}

/// Converts a Cloudflare value for use in a status: checks its type, limits its length and removes control characters.
fn fit(json_type: JsonType, value: &Value) -> Option<Value> {
    let line = |text: &Value| text.as_str().map(|text| one_line(text, limits::SHOWN_CHARACTERS_MAX));
    match json_type {
        JsonType::Text => line(value).map(Value::from),
        JsonType::Texts => {
            let texts = value.as_array()?.iter().take(limits::SHOWN_TEXTS_MAX);
            texts.map(line).collect::<Option<Vec<_>>>().map(Value::from)
        }
        JsonType::Flag => value.as_bool().map(Value::from),
        JsonType::Number => value.as_i64().map(Value::from),
    }
}
