//! Plans writes to a shared document: one Cloudflare object to which several resources each contribute an entry.
//!
//! The document is written only after it has been read and all of its members are known. Entries that kflare does not
//! manage, and those of waiting, held or paused members, keep their position and content.

use cf_api::request::Method;
use kinds::Reason;
use kinds::hooks::put;
use kinds::table::Document;
use serde_json::Value;

use crate::decide::api_error::hold_from_fault;
use crate::decide::patches::prepare;
use crate::model::act::{Act, CredId, Part, Proof, Request, Write};
use crate::model::context::Context;
use crate::model::hold::Hold;
use crate::model::request::request;
use crate::model::snapshot::{Member, Observed, Snapshot};
use crate::model::step::Step;
use crate::model::unit::MemberId;

/// Returns the step that sets the member's entry to `body`, or removes it if `body` is `None`. Returns `Done` if the
/// entry is already in sync.
pub(crate) fn entry_step(
    snapshot: &Snapshot,
    id: &MemberId,
    member: &Member,
    context: &Context<'_>,
    document: &Document,
    body: Option<&Value>,
) -> Result<Step, Hold> {
    let live = match &snapshot.document {
        Observed::Unread => return Ok(Step::Reading),
        Observed::Failed(fault) => return Err(hold_from_fault(member, fault, "read the shared document")),
        Observed::Absent(_) => &Value::Null,
        Observed::Seen(live, _) => live,
    };
    if !snapshot.complete {
        // A member missing from the snapshot might have an entry that a write would drop.
        return Err(Hold::new(Reason::APIError, "waiting until all resources for this document are loaded"));
    }
    if body.is_some() && !member.object.has_finalizer() {
        return Ok(prepare(member, Vec::new(), None));
    }
    let wanted = body.map(|body| marked(body, document, id));
    let canonical = |entry: &Value| (member.kind.hooks.canonical)(entry, &context.parents);
    let has = entry(live, document, id);
    let same = match (has, &wanted) {
        (None, None) => true,
        (Some(has), Some(wanted)) => canonical(has) == canonical(wanted),
        _ => false,
    };
    Ok(if same { Step::Done } else { Step::Entry(context.cred.clone(), wanted) })
}

/// Builds one write of the whole document that includes all changed entries. Returns `None` if there are no changes.
pub(crate) fn write(snapshot: &Snapshot, changes: Vec<(&MemberId, CredId, Option<Value>)>) -> Option<Act> {
    let (first, cred, _) = changes.first()?;
    let member = snapshot.members.get(*first)?;
    let document = member.kind.routes.document?;
    let mut whole = match &snapshot.document {
        Observed::Seen(live, _) => live.clone(),
        _ => Value::Null,
    };
    let mut list = entries(&whole, &document).to_vec();
    let mut parts = Vec::new();
    let cred = cred.clone();
    for (id, _, entry) in changes {
        let place = list.iter().position(|other| is_of(other, &document, id));
        let proof = if place.is_some() { Proof::EntryMarker(mark(id)) } else { Proof::NotNeeded };
        match (place, entry) {
            (Some(place), Some(entry)) => list[place] = entry,
            (Some(place), None) => drop(list.remove(place)),
            (None, Some(entry)) => list.push(entry),
            (None, None) => continue,
        }
        parts.push(Part { member: id.clone(), write: Write::Entry, why: Vec::new(), proof });
    }
    put(&mut whole, document.entries, Value::Array(list));
    let context = crate::model::request::reading_context(member).ok()?;
    let call = request(Method::Put, member.kind.routes.collection, &context, "")?.body(whole);
    Some(Act { request: Request::Cloudflare { cred, call }, parts, send_by: None })
}

/// Returns whether the act writes a shared document.
pub(crate) fn is_write(act: &Act) -> bool {
    act.parts.first().is_some_and(|part| part.write == Write::Entry)
}

/// Returns the tag that links an entry to its resource. It uses the name because a UID would not survive a restore from
/// backup.
fn mark(id: &MemberId) -> String {
    format!("kflare-{}/{}", id.kind, id.key)
}

/// Returns a member's entry in a document.
pub(crate) fn entry<'d>(whole: &'d Value, document: &Document, id: &MemberId) -> Option<&'d Value> {
    entries(whole, document).iter().find(|entry| is_of(entry, document, id))
}

fn is_of(entry: &Value, document: &Document, id: &MemberId) -> bool {
    entry.get(document.mark).and_then(Value::as_str) == Some(mark(id).as_str())
}

fn marked(body: &Value, document: &Document, id: &MemberId) -> Value {
    let mut entry = body.clone();
    put(&mut entry, &format!("/{}", document.mark), Value::String(mark(id)));
    entry
}

fn entries<'d>(document: &'d Value, shape: &Document) -> &'d [Value] {
    document.pointer(shape.entries).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default()
}
