//! Handles objects that are uploaded as a whole and cannot be read back, such as Workers.
//!
//! After an upload, the status stores a receipt with hashes of the content, and the object's modification time. The
//! object is uploaded again if the content no longer matches the receipt, or if Cloudflare reports a later time.

use std::collections::BTreeSet;

use cf_api::request::{File, Form, Method};
use jiff::Timestamp;
use kinds::table::UploadRoute;
use kinds::upload::{APPLIED_REFERENCES, Upload};
use kinds::{Reason, Resource};
use serde_json::{Value, json};

use crate::decide::api_error::hold_from_fault;
use crate::decide::lifecycle::unusable_id;
use crate::model::act::{FieldDiff, Proof, Write};
use crate::model::context::{Context, Desired};
use crate::model::hold::Hold;
use crate::model::request::request;
use crate::model::snapshot::{Member, Observed};
use crate::model::step::{Planned, Step};
use crate::observe::read::Need;

/// Returns the upload that the object needs, unless it is in sync.
fn outdated<'d>(member: &Member, desired: &'d Desired, live: &Value) -> Option<(UploadRoute, &'d Upload)> {
    let (route, upload) = member.kind.routes.upload.zip(desired.upload.as_deref())?;
    let is_same = upload.receipt.iter().all(|(field, value)| member.object.status[field] == *value);
    let is_current = member.progress.uploaded || is_same && !is_modified(member, &route, live);
    (!is_current).then_some((route, upload))
}

/// Whether the object was modified after kflare's last upload. An earlier time comes from a read that lags behind.
fn is_modified(member: &Member, route: &UploadRoute, live: &Value) -> bool {
    let field = member.kind.status.iter().find(|field| field.wire == route.modified);
    let recorded = field.and_then(|field| member.object.status_str(field.status));
    let observed = live.pointer(route.modified).and_then(Value::as_str);
    let time = |text: Option<&str>| text?.parse::<Timestamp>().ok();
    time(observed)
        .zip(time(recorded))
        .map_or(observed != recorded, |(observed, recorded)| observed > recorded)
}

/// Returns the read of the object's settings if an upload is due, and nothing once they are known. Returns `None` if no
/// upload is due.
pub(crate) fn need(member: &Member, desired: &Desired, live: &Value, external: &str) -> Option<Need> {
    let (route, _) = outdated(member, desired, live)?;
    Some(match member.detail(route.settings) {
        Observed::Unread => Need::Detail(route.settings, external.to_owned(), None),
        _ => Need::Nothing,
    })
}

/// Plans the upload that replaces an object that the member owns. Returns `None` if the object is in sync.
pub(crate) fn replace(
    member: &Member,
    context: &Context<'_>,
    desired: &Desired,
    live: &Value,
    external: &str,
    proof: &Proof,
) -> Result<Option<Step>, Hold> {
    let Some((route, upload)) = outdated(member, desired, live) else { return Ok(None) };
    let settings = match member.detail(route.settings) {
        Observed::Unread => return Ok(Some(Step::Reading)),
        Observed::Failed(fault) => return Err(hold_from_fault(member, fault, "read the object's settings")),
        Observed::Absent(_) => {
            let message = "Cloudflare did not find the object's settings; it may have just been deleted";
            return Err(Hold::new(Reason::APIError, message));
        }
        Observed::Seen(settings, _) => settings,
    };
    let mut upload = upload.clone();
    let why = changes(member, &mut upload, &member.object, live, settings);
    let write = Write::Update(external.to_owned(), upload.metadata.clone());
    step(member, context, external, upload, write, why, proof.clone()).map(Some)
}

/// Plans the upload that creates the object described by `body`.
pub(crate) fn create(
    member: &Member,
    context: &Context<'_>,
    upload: &Upload,
    body: Value,
) -> Result<Step, Hold> {
    let name = body.pointer(member.kind.identity.wire).and_then(Value::as_str).unwrap_or_default().to_owned();
    let mut upload = upload.clone();
    let why = changes(member, &mut upload, &Resource::default(), &Value::Null, &Value::Null);
    step(member, context, &name, upload, Write::Create(body), why, Proof::NotNeeded)
}

fn changes(
    member: &Member,
    upload: &mut Upload,
    resource: &Resource,
    live: &Value,
    settings: &Value,
) -> Vec<FieldDiff> {
    let changes = (member.kind.hooks.replace)(upload, resource, live, settings);
    changes.into_iter().map(|(field, from, to)| FieldDiff { field, from, to }).collect()
}

fn step(
    member: &Member,
    context: &Context<'_>,
    name: &str,
    upload: Upload,
    write: Write,
    why: Vec<FieldDiff>,
    proof: Proof,
) -> Result<Step, Hold> {
    let files = upload.files.into_iter();
    let files =
        files.map(|file| File { name: file.name, content_type: file.content_type, bytes: file.bytes });
    let call =
        request(Method::Put, member.kind.routes.item, context, name).ok_or_else(|| unusable_id(name))?;
    let call = call.body(upload.metadata).form(Form::new(files.collect(), upload.secrets));
    Ok(Step::Cloudflare(context.cred.clone(), vec![Planned { write, call, batchable: false, why, proof }]))
}

/// Stores the receipt and the references of an upload in the status. Call it only if the object matches the upload.
pub(crate) fn record_receipt(member: &Member, status: &mut Value) {
    let (Some(upload), Some(status)) = (member.upload(), status.as_object_mut()) else { return };
    let mut references = BTreeSet::new();
    for reference in member.kind.references.iter().filter(|reference| !reference.parent) {
        let targets = reference.targets(&member.object);
        references.extend(targets.map(|(_, key)| format!("{}/{}", reference.kind, key.name)));
    }
    let references = if references.is_empty() { Value::Null } else { json!(references) };
    for (field, value) in
        upload.receipt.clone().into_iter().chain([(APPLIED_REFERENCES.to_owned(), references)])
    {
        match value {
            Value::Null => status.remove(&field),
            value => status.insert(field, value),
        };
    }
}
