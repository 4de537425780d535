//! Handles objects that are uploaded as a whole and whose content is not read back, such as Workers.
//!
//! After an upload, the status stores a receipt with hashes of the content, and the object's modification time. The
//! object is uploaded again if the content no longer matches the receipt, or if Cloudflare reports a later time.

use std::collections::BTreeSet;

use cf_api::request::{File, Form, Method, Request as Call};
use kinds::table::UploadRoute;
use kinds::upload::{APPLIED_REFERENCES, Upload};
use kinds::{Reason, Resource, names};
use serde_json::{Value, json};

use crate::model::act::Part;
use crate::model::api_error::hold_from_fault;
use crate::model::context::Desired;
use crate::model::create_intent::CreateIntent;
use crate::model::policy::{self, Adoption};
use crate::model::request::{request, unusable_id};
use crate::model::step::{ApplyTask, Step};
use crate::ownership::claim::{is_newer_than_status, proof_of, time};
use crate::shape::Driver;
use crate::shape::object::read::Need;
use crate::shape::object::{self, update};
use crate::{FieldDiff, Hold, Member, Observed, Proof, Write};

pub(super) const DRIVER: Driver = Driver { update, record: record_receipt, ..object::DRIVER };

/// The field name under which the removal of a secret appears in plans and logs.
const LEFTOVER: &str = "secret";

/// Returns the upload that the object needs, unless it is in sync.
fn outdated<'d>(member: &Member, desired: &'d Desired, live: &Value) -> Option<(UploadRoute, &'d Upload)> {
    let (route, upload) = member.kind.content_routes().zip(desired.upload.as_deref())?;
    let status = &member.object.status;
    let is_same = upload.receipt.iter().all(|(field, value)| status[field] == *value)
        || upload.go_receipt.as_ref().is_some_and(|(field, value)| status[field] == *value);
    let is_current = member.progress.upload.done
        || is_same && !is_modified(member, &route, live)
        || is_as_exported(member, live);
    (!is_current).then_some((route, upload))
}

/// Whether the status records no upload yet, and neither the spec nor the object has changed since `kflare export`
/// wrote one from the other. The Secrets are then assumed to hold the values that the object has.
pub(crate) fn is_as_exported(member: &Member, live: &Value) -> bool {
    let hash = || {
        let modified = live.pointer(member.kind.content_routes()?.modified)?.as_str()?;
        Some(member.upload()?.exported_hash(modified))
    };
    member.kind.uploaded_at(&member.object).is_none()
        && member.object.annotation(names::EXPORTED_HASH).is_some_and(|it| hash().as_deref() == Some(it))
}

/// Whether the object was modified after kflare's last upload. An earlier time comes from a read that lags behind.
fn is_modified(member: &Member, route: &UploadRoute, live: &Value) -> bool {
    let (observed, recorded) =
        (live.pointer(route.modified).and_then(Value::as_str), member.kind.uploaded_at(&member.object));
    time(observed)
        .zip(time(recorded))
        .map_or(observed != recorded, |(observed, recorded)| observed > recorded)
}

/// Whether someone else deleted the member's object and created another with the same name, which the member has not
/// adopted.
pub(crate) fn is_replaced(member: &Member, live: &Value) -> bool {
    let is_own = |intent: CreateIntent| intent.may_have_created(live, member.kind.identity.created);
    let is_adopted = || {
        member.object.annotation(names::ADOPTED) == Some("true")
            && policy::adoption(&member.object).is_ok_and(|policy| policy != Adoption::Never)
    };
    is_newer_than_status(member, live)
        && !member.progress.create.done
        && !CreateIntent::of(&member.object).is_some_and(is_own)
        && !is_adopted()
}

/// Returns the read of the object's settings if an upload or the check after it needs them, and nothing once they are
/// known. Returns `None` if neither is due.
pub(crate) fn need(member: &Member, desired: &Desired, live: &Value, external: &str) -> Option<Need> {
    let route = member.kind.content_routes()?;
    let is_due = outdated(member, desired, live).is_some() || !leftovers(member).is_empty();
    is_due.then(|| match member.detail(route.settings) {
        Observed::Unread => Need::Detail(route.settings, external.to_owned(), None),
        _ => Need::Nothing,
    })
}

/// Returns the object's settings, or `None` if they must be read first.
fn settings<'m>(member: &'m Member, route: &UploadRoute) -> Result<Option<&'m Value>, Hold> {
    match member.detail(route.settings) {
        Observed::Unread => Ok(None),
        Observed::Seen(settings, _) => Ok(Some(settings)),
        Observed::Failed(fault) => Err(hold_from_fault(member, fault, "read the object's settings")),
        Observed::Absent(_) => {
            let message = "Cloudflare did not find the object's settings; it may have just been deleted";
            Err(Hold::new(Reason::APIError, message))
        }
    }
}

/// Applies a successful upload to an existing object, or the removal of one of its secrets.
pub(crate) fn written(member: &mut Member, part: &Part) {
    match part.why.first().filter(|diff| diff.field == LEFTOVER).and_then(|diff| diff.from.as_str()) {
        Some(name) => drop(member.progress.upload.removed_secrets.insert(name.to_owned())),
        None => {
            member.progress.upload.done = true;
            member
                .details
                .retain(|path, _| member.kind.content_routes().is_none_or(|route| route.settings != *path));
        }
    }
}

/// Returns the secrets that this reconcile's upload omitted and that the object may still have.
fn leftovers(member: &Member) -> Vec<String> {
    let is_update = member.progress.upload.done && !member.progress.create.done;
    let Some((route, upload)) = member.kind.content_routes().zip(member.upload()).filter(|_| is_update)
    else {
        return Vec::new();
    };
    let mut names =
        (member.kind.hooks.leftovers)(upload, &member.object, member.detail(route.settings).seen());
    names.retain(|name| !member.progress.upload.removed_secrets.contains(name));
    names
}

/// Whether this reconcile has made an upload and everything that must follow it.
pub(crate) fn is_complete(member: &Member) -> bool {
    member.progress.upload.done && leftovers(member).is_empty()
}

/// Uploads an object that is outdated, removes the secrets that outlived the upload, then updates it like any other.
fn update(task: &ApplyTask<'_>, live: &Value, external: &str) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    let proof = proof_of(member, external);
    if let Some((route, upload)) = outdated(member, desired, live) {
        let Some(settings) = settings(member, &route)? else { return Ok(Step::Reading) };
        let (call, why) = prepare(task, external, upload, &member.object, [live, settings])?;
        let write = Write::Update(external.to_owned(), call.body.clone().unwrap_or_default());
        return Ok(Step::call(context, write, call, why, proof));
    }
    // A secret is deleted after the upload, because the previous version may need it and keeps running if the upload is
    // rejected.
    let Some((route, name)) = member.kind.content_routes().zip(leftovers(member).pop()) else {
        return update::step(task, live, external);
    };
    if settings(member, &route)?.is_none() {
        return Ok(Step::Reading);
    }
    let call = Call::new(Method::Delete, route.secret, &[context.parent, external, &name])
        .map_err(|_| unusable_id(&name))?;
    let why = vec![FieldDiff { field: LEFTOVER, from: json!(name), to: Value::Null }];
    Ok(Step::call(context, Write::Update(external.to_owned(), Value::Null), call, why, proof))
}

/// Plans the upload that creates the object described by `body`.
pub(crate) fn create(task: &ApplyTask<'_>, upload: &Upload, body: Value) -> Result<Step, Hold> {
    let name = task.member.kind.id_of(&body).unwrap_or_default();
    let (call, why) = prepare(task, name, upload, &Resource::default(), [&Value::Null; 2])?;
    Ok(Step::call(task.context, Write::Create(body), call, why, Proof::NotNeeded))
}

/// Returns the request that uploads the object `name`, and what that changes.
fn prepare(
    task: &ApplyTask<'_>,
    name: &str,
    upload: &Upload,
    resource: &Resource,
    [live, settings]: [&Value; 2],
) -> Result<(Call, Vec<FieldDiff>), Hold> {
    let (kind, mut upload) = (task.member.kind, upload.clone());
    let changes = (kind.hooks.replace)(&mut upload, resource, live, settings);
    let why = changes.into_iter().map(|(field, from, to)| FieldDiff { field, from, to }).collect();
    let files = upload.files.into_iter();
    let files =
        files.map(|file| File { name: file.name, content_type: file.content_type, bytes: file.bytes });
    let call = request(Method::Put, kind.routes.item, task.context, name).ok_or_else(|| unusable_id(name))?;
    Ok((call.body(upload.metadata).form(Form::new(files.collect(), upload.secrets)), why))
}

/// Stores the receipt and the references of an upload in the status. Call it only if the object matches the upload.
fn record_receipt(member: &Member, status: &mut Value) {
    let (Some(upload), Some(status)) = (member.upload(), status.as_object_mut()) else { return };
    let mut references = BTreeSet::new();
    for reference in member.kind.references.iter().filter(|reference| !reference.parent) {
        let targets = reference.targets(&member.object);
        references.extend(targets.map(|(_, key)| format!("{}/{}", reference.kind, key.name)));
    }
    let references = if references.is_empty() { Value::Null } else { json!(references) };
    let mut receipt = upload.receipt.clone();
    // The Go kflare's hash stays until the next upload, so that it uploads nothing after a rollback.
    if let Some((field, hash)) = &upload.go_receipt
        && !member.progress.upload.done
        && member.object.status[field] == *hash
    {
        receipt.remove(*field);
    }
    for (field, value) in receipt.into_iter().chain([(APPLIED_REFERENCES.to_owned(), references)]) {
        match value {
            Value::Null => status.remove(&field),
            value => status.insert(field, value),
        };
    }
}
