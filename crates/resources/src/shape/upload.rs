//! Handles objects that are uploaded as a whole and whose content is not read back, such as Workers.
//!
//! After an upload, the status stores a receipt with hashes of the content, and the object's modification time. The
//! object is uploaded again if the content no longer matches the receipt, or if Cloudflare reports a later time.

use std::collections::BTreeSet;

use cf_api::request::{File, Form, Method, Request as Call};
use kinds::table::{Field, UploadRoute};
use kinds::upload::{APPLIED_REFERENCES, APPLIED_SECRETS, Existing, Upload};
use kinds::{Reason, Resource, names};
use model::access::allows_binding;
use model::request::request;
use model::{
    Adoption, ApplyTask, CreateIntent, Desired, FieldDiff, Hold, Member, Observed, Part, Proof, Step, Write,
    ensure_update_applied, hold_from_fault, policy, set_fields, unusable_id,
};
use serde_json::{Value, json};

use super::object::need::Need;
use crate::ownership::claim::{is_newer_than_status, proof_of, time};
use crate::ownership::registration;
use crate::shape::object::{entries, update};

/// The field name under which the removal of a secret appears in plans and logs.
const LEFTOVER: &str = "secret";

/// Returns the upload that the object needs, unless it is in sync.
fn outdated<'d>(member: &Member, desired: &'d Desired, live: &Value) -> Option<(UploadRoute, &'d Upload)> {
    let (route, upload) = member.kind.content_routes().zip(desired.upload.as_deref())?;
    let status = &member.object.status;
    let is_same = upload.receipt.iter().all(|(field, value)| status[field] == *value)
        || upload.go_receipt.as_ref().is_some_and(|(field, value)| status[field] == *value);
    // The hash is the same for a default that the spec names and one that it leaves alone.
    let recorded = recorded_fields(member);
    let is_same = is_same && (recorded.is_empty() || recorded.iter().eq(&upload.fields));
    let is_current = member.progress.upload.done
        || is_same && !is_modified(member, &route, live)
        || has_unknown_secrets(member, live)
        || has_same_content(member, live);
    (!is_current).then_some((route, upload))
}

/// Returns the entries of `status.appliedFields` that describe an upload.
fn recorded_fields(member: &Member) -> Vec<&str> {
    member.object.applied_fields().into_iter().filter(|name| member.kind.field(name).is_none()).collect()
}

/// Returns those entries for an object that matches its upload. A status from an earlier version, which has none, stays
/// as it is until the next upload.
pub(crate) fn applied_fields(member: &Member) -> Vec<&str> {
    let is_new = member.progress.upload.done
        || member.kind.uploaded_at(&member.object).is_none()
        || member.cloudflare.live.seen().is_some_and(|live| has_same_content(member, live));
    match member.upload() {
        Some(upload) if is_new => upload.fields.iter().map(String::as_str).collect(),
        Some(_) => recorded_fields(member),
        None => Vec::new(),
    }
}

/// Whether the object counts as uploaded from the spec, although the status says nothing about its last upload.
pub(crate) fn has_same_content(member: &Member, live: &Value) -> bool {
    is_as_exported(member, live)
        || member.upload().is_some_and(|it| it.secrets.is_empty()) && is_from_sibling(member, live)
}

/// Whether the object's writer is a peer that has uploaded the same content, with secrets that cannot be compared.
fn has_unknown_secrets(member: &Member, live: &Value) -> bool {
    member.upload().is_some_and(|it| !it.secrets.is_empty())
        && registration::writer(member).is_some()
        && is_from_sibling(member, live)
}

/// Whether another cluster of this owner made the object's last upload, with the same content as far as that can be compared.
fn is_from_sibling(member: &Member, live: &Value) -> bool {
    let is_registered = || {
        let (registry, kind) = (member.registry.as_deref()?, member.kind);
        let modified = live.pointer(kind.content_routes()?.modified)?.as_str()?;
        let object = registry.upload(
            kind.id_of(live)?,
            modified,
            (kind.upload_hooks().portable_hash)(&member.upload()?.receipt)?,
        )?;
        Some(registry.is_listed_by_sibling(object))
    };
    is_registered() == Some(true)
}

/// Whether the status does not record the object's last upload, and neither the spec nor the object has changed since `kflare export`
/// wrote one from the other. The Secrets are then assumed to hold the values that the object has.
fn is_as_exported(member: &Member, live: &Value) -> bool {
    let hash = || {
        let modified = live.pointer(member.kind.content_routes()?.modified)?.as_str()?;
        Some(member.upload()?.exported_hash(modified))
    };
    let is_unrecorded = member.kind.uploaded_at(&member.object).is_none()
        || member.kind.content_routes().is_some_and(|route| is_modified(member, &route, live))
            && !has_rotated_secret(member);
    is_unrecorded
        && member.object.annotation(names::EXPORTED_HASH).is_some_and(|it| hash().as_deref() == Some(it))
}

/// Whether a Secret has another value than at kflare's last upload.
fn has_rotated_secret(member: &Member) -> bool {
    let hashes = member.upload().and_then(|upload| upload.receipt.get(APPLIED_SECRETS)?.as_object());
    let recorded = &member.object.status[APPLIED_SECRETS];
    hashes.into_iter().flatten().any(|(name, hash)| recorded.get(name).is_some_and(|former| former != hash))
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
    let is_own = |intent: CreateIntent| {
        intent.may_have_created(live, member.kind.identity.created)
            && !(member.kind.hooks.adoption.is_from_other_tool)(live)
    };
    let is_adopted = || {
        member.object.annotation(names::ADOPTED) == Some("true")
            && policy::adoption(&member.object).is_ok_and(|policy| policy != Adoption::Never)
    };
    is_newer_than_status(member, live)
        && !member.progress.create.done
        && !CreateIntent::of(&member.object).is_some_and(is_own)
        && !is_adopted()
}

/// Returns the next read that an upload or the check after it needs, and nothing once all are made. Returns `None` if
/// neither is due.
pub(crate) fn need(member: &Member, desired: &Desired, live: &Value, external: &str) -> Option<Need> {
    let route = member.kind.content_routes()?;
    let is_outdated = outdated(member, desired, live).is_some();
    let is_unread = |path| *member.detail(path) == Observed::Unread;
    let detail = |path| is_unread(path).then(|| Need::Detail(path, external.to_owned(), None));
    if !is_outdated {
        return (!leftovers(member).is_empty()).then(|| detail(route.settings).unwrap_or(Need::Nothing));
    }
    let version = || {
        member
            .detail(route.settings)
            .seen()
            .filter(|it| (member.kind.upload_hooks().needs_version)(live, it))?;
        let latest =
            member.detail(route.versions).seen().and_then(latest).filter(|_| is_unread(route.version));
        detail(route.versions)
            .or(latest.map(|id| Need::Nested(route.version, [external, id].map(str::to_owned))))
    };
    Some(
        detail(route.settings)
            .or_else(version)
            .or_else(|| is_unread(route.build).then(|| Need::Build(route.build, external.to_owned())))
            .or_else(|| entries::need(member, external))
            .unwrap_or(Need::Nothing),
    )
}

fn latest(versions: &Value) -> Option<&str> {
    versions["items"][0]["id"].as_str()
}

/// Returns what an upload replaces, or `None` if some of it must be read first.
fn existing<'m>(
    member: &'m Member,
    route: &UploadRoute,
    wire: &'m Value,
) -> Result<Option<Existing<'m>>, Hold> {
    let Some(settings) = detail(member, route.settings)? else { return Ok(None) };
    let mut version = Some(&Value::Null);
    if (member.kind.upload_hooks().needs_version)(wire, settings) {
        let Some(versions) = detail(member, route.versions)? else { return Ok(None) };
        latest(versions)
            .ok_or_else(|| Hold::new(Reason::APIError, "Cloudflare lists no version of the object"))?;
        version = detail(member, route.version)?;
    }
    let build = match member.detail(route.build) {
        // An object that has never been uploaded has no version.
        Observed::Absent(_) => Some(&Value::Null),
        _ => detail(member, route.build)?,
    };
    let Some(build) = build else { return Ok(None) };
    let is_unmodified =
        member.kind.uploaded_at(&member.object).is_some() && !is_modified(member, route, wire);
    Ok(version.map(|version| Existing {
        resource: &member.object,
        is_unmodified,
        wire,
        settings,
        version,
        build,
    }))
}

/// Returns the settings at this path, or `None` if they must be read first.
fn detail<'m>(member: &'m Member, path: &str) -> Result<Option<&'m Value>, Hold> {
    match member.detail(path) {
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
                .cloudflare
                .details
                .retain(|path, _| member.kind.content_routes().is_none_or(|route| route.settings != *path));
        }
    }
}

/// Applies the write of a separate field. A single setting, such as `workersDev`, changes the modification time, which
/// must be read and recorded so that it does not count as drift.
pub(crate) fn field_written(member: &mut Member, field: &Field) {
    if member.kind.content_routes().is_some() && !field.is_separate_set() {
        member.progress.upload.done = true;
        member.cloudflare.live = Observed::Unread;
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
        (member.kind.upload_hooks().leftovers)(upload, &member.object, member.detail(route.settings).seen());
    names.retain(|name| !member.progress.upload.removed_secrets.contains(name));
    names
}

/// Whether this reconcile has made an upload and everything that must follow it.
pub(crate) fn is_complete(member: &Member) -> bool {
    member.progress.upload.done && leftovers(member).is_empty()
}

/// Uploads an object that is outdated, removes the secrets that outlived the upload, then updates it like any other.
pub(super) fn update(task: &ApplyTask<'_>, live: &Value, external: &str) -> Result<Step, Hold> {
    let ApplyTask { member, context, desired, .. } = *task;
    let proof = proof_of(member, external);
    if let Some((route, upload)) = outdated(member, desired, live) {
        let Some(existing) = existing(member, &route, live)? else { return Ok(Step::Reading) };
        let (call, why) = prepare(task, external, upload, &existing)?;
        if let Some(step) = entries::removal(member, context, external, Some(desired))? {
            return Ok(step);
        }
        ensure_update_applied(member, &[])?;
        let write = Write::Update(external.to_owned(), call.body.clone().unwrap_or_default());
        return Ok(Step::call(context, write, call, why, proof));
    }
    // A secret is deleted after the upload, because the previous version may need it and keeps running if the upload is
    // rejected.
    let Some((route, name)) = member.kind.content_routes().zip(leftovers(member).pop()) else {
        return update::step(task, live, external);
    };
    if detail(member, route.settings)?.is_none() {
        return Ok(Step::Reading);
    }
    let call = Call::new(Method::Delete, route.secret, &[context.parent, external, &name])
        .map_err(|_| unusable_id(&name))?;
    let call = if call.path.contains('%') { call.query("url_encoded", "true") } else { call };
    let why = vec![FieldDiff { field: LEFTOVER, from: json!(name), to: Value::Null }];
    Ok(Step::call(context, Write::Update(external.to_owned(), Value::Null), call, why, proof))
}

/// Plans the upload that creates the object described by `body`.
pub(crate) fn create(task: &ApplyTask<'_>, upload: &Upload, body: Value) -> Result<Step, Hold> {
    let name = task.member.kind.id_of(&body).unwrap_or_default();
    let (resource, null) = (&Resource::default(), &Value::Null);
    let nothing =
        Existing { resource, is_unmodified: false, wire: null, settings: null, version: null, build: null };
    let (call, why) = prepare(task, name, upload, &nothing)?;
    Ok(Step::call(task.context, Write::Create(body), call, why, Proof::NotNeeded))
}

/// Returns the request that uploads the object `name`, and what that changes.
fn prepare(
    task: &ApplyTask<'_>,
    name: &str,
    upload: &Upload,
    existing: &Existing<'_>,
) -> Result<(Call, Vec<FieldDiff>), Hold> {
    let (kind, mut upload) = (task.member.kind, upload.clone());
    ensure_nothing_is_taken(task, existing.wire)?;
    let changes = (kind.upload_hooks().replace)(&mut upload, existing).map_err(refusal)?;
    ensure_may_bind(task.member, &upload, existing.settings)?;
    let why = changes.into_iter().map(|(field, from, to)| FieldDiff { field, from, to }).collect();
    let files = upload.files.into_iter();
    let files =
        files.map(|file| File { name: file.name, content_type: file.content_type, bytes: file.bytes });
    let call = request(Method::Put, kind.routes.item, task.context, name).ok_or_else(|| unusable_id(name))?;
    let call = upload.query.into_iter().fold(call, |call, (name, value)| call.query(name, value));
    Ok((call.body(upload.metadata).form(Form::new(files.collect(), upload.secrets)), why))
}

/// Fails if the upload that creates the object would cross a boundary between tenants.
pub(crate) fn ensure_may_create(task: &ApplyTask<'_>) -> Result<(), Hold> {
    let Some(upload) = &task.desired.upload else {
        return ensure_may_bind(task.member, &Upload::default(), &Value::Null);
    };
    ensure_nothing_is_taken(task, &Value::Null)?;
    ensure_may_bind(task.member, upload, &Value::Null)
}

pub(super) fn ensure_may_bind(member: &Member, upload: &Upload, settings: &Value) -> Result<(), Hold> {
    let mut bindings =
        (member.kind.hooks.tenancy.privileged)(&member.object.spec, upload, settings).into_iter();
    let is_allowed = |of_type| member.related.account.found().is_some_and(|it| allows_binding(it, of_type));
    let Some([name, of_type]) = bindings.find(|[_, of_type]| !is_allowed(*of_type)) else { return Ok(()) };
    Err(refusal(format!(
        "the spec adds or changes the raw binding {name:?}, but the CloudflareAccount is restricted to some \
         namespaces; ask its administrator to add {of_type:?} to its spec.allowedRawBindings"
    )))
}

/// Fails if an upload would move or bind the data of an object that another namespace manages.
fn ensure_nothing_is_taken(task: &ApplyTask<'_>, live: &Value) -> Result<(), Hold> {
    let ApplyTask { snapshot, id, member, .. } = *task;
    let is_foreign = |source: &&str| {
        snapshot.other_holder(id, source).is_some_and(|it| it.key.namespace != id.key.namespace)
    };
    let sources = (member.kind.upload_hooks().takes_from)(&member.object.spec, live);
    let Some(source) = sources.into_iter().find(is_foreign) else { return Ok(()) };
    Err(refusal(format!(
        "the spec transfers or binds a class of {source}, which a {} in another namespace manages; remove it, or move \
         that resource to this namespace",
        member.kind.name
    )))
}

fn refusal(message: String) -> Hold {
    Hold {
        retry_after: Some(model::limits::REFUSED_UPLOAD_RECHECK),
        ..Hold::new(Reason::TerminalError, message)
    }
}

/// Stores the receipt and the references of an upload in the status. Call it only if the object matches the upload.
pub(super) fn record_receipt(member: &Member, status: &mut Value) {
    let (Some(upload), Some(status)) = (member.upload(), status.as_object_mut()) else { return };
    // Without a receipt, this cluster uploads its own secrets once it is the writer.
    if member.cloudflare.live.seen().is_some_and(|live| has_unknown_secrets(member, live)) {
        return;
    }
    let mut references = BTreeSet::new();
    for reference in member.kind.references.iter().filter(|reference| !reference.parent) {
        let targets = reference.targets(&member.object);
        references.extend(targets.map(|(_, key)| format!("{}/{}", reference.kind, key.name)));
    }
    let references = if references.is_empty() { Value::Null } else { json!(references) };
    let mut receipt = upload.receipt.clone();
    // The separate fields may not be written yet, so none of them is forgotten here.
    let mut separate = member.object.applied_fields();
    separate.retain(|name| member.kind.field(name).is_some());
    separate.extend(set_fields(member.kind, &member.object));
    let fields = Vec::from_iter(applied_fields(member).into_iter().chain(separate));
    receipt.insert("appliedFields".to_owned(), json!(Some(fields).filter(|it| !it.is_empty())));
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
