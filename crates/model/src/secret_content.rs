//! Keeps the content that a record takes from a Secret, and the credentials in headers, out of everything that kflare shows or
//! stores.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cf_api::request::{Form, Request as Call};
use kinds::hash::short_hash;
use kinds::hooks::dns_record::FROM_SECRET;
use kinds::hooks::header_credentials;
use kinds::json::{as_text, text};
use kinds::table::{Parents, Source};
use kinds::upload::Data;
use kinds::{Kind, names};
use serde_json::Value;

use crate::Member;
use crate::act::{Act, FieldDiff, HIDDEN, Request, Write};
use crate::snapshot::Snapshot;

/// The field of `contentFrom` that names a Secret.
pub(super) const SECRET_KEY_REF: &str = "secretKeyRef";

/// The member of a record that holds its value as text.
const CONTENT: &str = "content";

/// That member, and the one that holds the value split into fields.
pub(super) const VALUE_FIELDS: [&str; 2] = [CONTENT, "data"];

/// A shorter value is likely to occur in a message by chance, and replacing it would garble the message.
const REPLACED_BYTES_MIN: usize = 4;

fn reference(member: &Member) -> Option<&Value> {
    member.object.spec.get("contentFrom")?.get(SECRET_KEY_REF)
}

/// Whether the member takes its content from a Secret.
pub(crate) fn applies(member: &Member) -> bool {
    reference(member).is_some()
}

/// Whether the content in Cloudflare may be from a Secret, which the spec may no longer name.
fn may_hold_secret(member: &Member) -> bool {
    applies(member)
        || member.kind.name == names::routing::RECORD_KIND
            && member.object.applied_fields().contains(FROM_SECRET)
}

/// Names a record without its content.
#[must_use]
pub fn hidden_title(record: &Value) -> String {
    format!("{} {} {HIDDEN}", text(record, "type"), text(record, "name"))
}

/// Names an object that may be another cluster's, whose registry entries say whether it has a value from a Secret.
pub fn title_of_other(member: &Member, kind: &Kind, object: &Value) -> String {
    let is_marked = member
        .registry
        .as_deref()
        .zip(kind.id_of(object))
        .is_some_and(|(registry, id)| registry.is_secret(id));
    if is_marked { hidden_title(object) } else { kind.title(object) }
}

/// Returns the Secret that the member takes its content from, once it has been read.
pub(super) fn secret(member: &Member) -> Option<&Data> {
    let name = as_text(&reference(member)?["name"]);
    Some(member.stored.inputs.get(&(Source::Secret, name.to_owned()))?.found()?)
}

/// Returns what may be stored in place of a text that depends on the content. For a content from a Secret, that is a hash with
/// the Secret's UID, so that a reader of the resource cannot test guesses.
pub fn salted(member: &Member, text: String) -> String {
    if !applies(member) {
        return text;
    }
    let uid = secret(member).map_or("", |secret| &secret.metadata.uid);
    short_hash([uid.as_bytes(), text.as_bytes()])
}

/// Salts the content in a key, because the creating annotation stores the key.
pub(super) fn hide_in_key(
    member: &Member,
    mut key: BTreeMap<&'static str, String>,
) -> BTreeMap<&'static str, String> {
    if let Some(content) = key.get_mut(CONTENT) {
        *content = salted(member, std::mem::take(content));
    }
    key
}

/// Returns the content that a write sends, if it comes from a Secret.
pub fn sent_by(member: &Member, write: &Write) -> Option<String> {
    let (Write::Create(record) | Write::Update(_, record)) = write else { return None };
    record[CONTENT].as_str().filter(|_| applies(member)).map(str::to_owned)
}

/// Marks the credentials in headers as secrets, and these contents, each with the JSON pointer of its record. Cloudflare's
/// error may quote one, and is logged.
pub fn hide_in_errors(call: Call, contents: impl IntoIterator<Item = (String, String)>) -> Call {
    let mut secrets =
        Vec::from_iter(contents.into_iter().map(|(at, content)| (format!("{at}/{CONTENT}"), content)));
    if let (Some(body), None) = (&call.body, &call.form) {
        let credentials = header_credentials::find("", body).into_iter();
        secrets.extend(credentials.map(|found| (found.pointer, found.value.to_owned())));
    }
    if secrets.is_empty() { call } else { call.form(Form::json(secrets)) }
}

/// Replaces the values of the content in a list of changes.
pub fn hide_in_diffs(member: &Member, diffs: &mut [FieldDiff]) {
    for diff in diffs.iter_mut().filter(|diff| VALUE_FIELDS.contains(&diff.field) && may_hold_secret(member))
    {
        if !diff.from.is_null() {
            diff.from = HIDDEN.into();
        }
        if applies(member) {
            diff.to = "(from its Secret)".into();
        }
    }
}

/// Replaces the content in a record or a request body.
pub fn hide_in_record(member: &Member, record: &mut Value) {
    for field in VALUE_FIELDS.into_iter().filter(|_| may_hold_secret(member)) {
        if let Some(value) = record.get_mut(field).filter(|value| !value.is_null()) {
            *value = HIDDEN.into();
        }
    }
}

/// Replaces each form of the content, and each credential in a header, in a message. An earlier value may still be in
/// Cloudflare, so that is replaced too.
pub fn hide_in_text(member: &Member, mut text: String) -> String {
    let desired = member.desired.get().and_then(|desired| desired.as_ref().ok()).map(|desired| &desired.body);
    let objects = member.cloudflare.live.seen().into_iter().chain(desired);
    let credentials = objects.flat_map(|object| header_credentials::find("", object));
    let mut forms = Vec::from_iter(credentials.map(|found| found.value.to_owned()));
    if may_hold_secret(member) {
        forms.extend(forms_of_content(member, desired));
    }
    // One form may contain another.
    forms.sort_by_key(|form| Reverse(form.len()));
    for form in forms.iter().filter(|form| form.len() >= REPLACED_BYTES_MIN) {
        text = text.replace(form, HIDDEN);
    }
    text
}

fn forms_of_content(member: &Member, desired: Option<&Value>) -> Vec<String> {
    let key = reference(member).map_or("", |reference| as_text(&reference["key"]));
    let in_secret = secret(member).and_then(|secret| secret.entries.get(key));
    let mut forms = Vec::from_iter(in_secret.map(|bytes| String::from_utf8_lossy(bytes).trim().to_owned()));
    let found = member.cloudflare.found.seen().into_iter().flatten();
    let conversion = &member.kind.hooks.conversion;
    for record in
        found.chain(member.cloudflare.live.seen()).chain(member.cloudflare.recorded.seen()).chain(desired)
    {
        let canonical = (conversion.canonical)(record, &Parents::new());
        let key = (conversion.key)(&canonical);
        forms.extend(key.get(CONTENT).cloned());
        forms.extend(hide_in_key(member, key).remove(CONTENT));
        for value in VALUE_FIELDS.into_iter().flat_map(|field| [&record[field], &canonical[field]]) {
            forms.extend(value.as_str().map(str::to_owned));
            forms.extend((!value.is_null()).then(|| value.to_string()));
        }
    }
    forms
}

/// Returns a copy of an act that a plan can show.
#[must_use]
pub fn shown_act(snapshot: &Snapshot, act: &Act) -> Act {
    let mut shown = act.clone();
    if let Request::Cloudflare { call: Call { body: Some(body), .. }, .. } = &mut shown.request {
        header_credentials::hide("", body);
    }
    for part in &mut shown.parts {
        if let Write::Create(body) | Write::Update(_, body) = &mut part.write {
            header_credentials::hide("", body);
        }
        for FieldDiff { field, from, to } in &mut part.why {
            header_credentials::hide_in_change(field, from, to);
        }
        let Some(member) = snapshot.members.get(&part.member).filter(|member| applies(member)) else {
            continue;
        };
        match (&mut shown.request, &mut part.write) {
            (Request::Cloudflare { call, .. }, Write::Create(record) | Write::Update(_, record)) => {
                if let Some(body) = &mut call.body {
                    hide_in_body(member, body, record);
                }
                hide_in_record(member, record);
            }
            (Request::Kubernetes(patch), _) => {
                let annotations = patch.body.pointer_mut("/metadata/annotations");
                if let Some(Value::String(mark)) = annotations.and_then(|all| all.get_mut(names::CREATING)) {
                    HIDDEN.clone_into(mark);
                }
            }
            _ => {}
        }
    }
    shown
}

/// Replaces the content of `record` in the body of a single request or of a batch.
fn hide_in_body(member: &Member, body: &mut Value, record: &Value) {
    if VALUE_FIELDS.iter().any(|field| !record[field].is_null() && body.get(field) == record.get(field)) {
        hide_in_record(member, body);
        return;
    }
    let lists = body.as_object_mut().into_iter().flat_map(|batch| batch.values_mut());
    for item in lists.filter_map(Value::as_array_mut).flatten() {
        hide_in_body(member, item, record);
    }
}
