//! Makes an edit wait for a confirmation if Cloudflare would then delete the contents of an object sooner, as with a shorter
//! retention period of a queue. An object that a read shows to be empty needs none.

use jiff::Timestamp;
use kinds::table::{Contents, ContentsRead};
use kinds::{Reason, names};
use model::member::SYNCED_HASH;
use model::{Hold, Member, Observed, Step, hold_from_fault, policy};
use serde_json::Value;

use super::need::Need;
use crate::ownership::synced::was_in_sync;

/// An edit that is not confirmed.
struct Expiry {
    field: &'static str,
    /// What Cloudflare would delete.
    lost: String,
    /// The value of the annotation that confirms it.
    confirmation: String,
    /// The read that shows whether there is anything to delete.
    contents: &'static Contents,
}

/// Whether the spec asks for something new of an object that may be in use.
pub(super) fn is_edit(member: &Member, live: &Value) -> bool {
    let Member { kind, object, .. } = member;
    let created =
        live.pointer(kind.identity.created).and_then(|time| time.as_str()?.parse::<Timestamp>().ok());
    // The writes that follow a create may take several reconciles. An object from a rename or a restore is older than its
    // resource.
    let is_unfinished = object.status[SYNCED_HASH].is_null()
        && !policy::is_adopted(kind, object)
        && created >= object.metadata.creation_timestamp;
    !(member.progress.create.done || is_unfinished || was_in_sync(member))
}

fn unconfirmed(member: &Member, live: &Value) -> Option<Expiry> {
    let Member { kind, object, .. } = member;
    let [contents @ Contents { read: ContentsRead::Value, .. }] = kind.contents else { return None };
    let expiry = kind.fields.iter().find_map(|field| {
        let wanted = object.spec.get(field.name)?;
        let lost = (kind.hooks.messages.expires)(field.name, live.pointer(field.wire)?, wanted).pop()?;
        Some(Expiry { field: field.name, lost, confirmation: wanted.to_string(), contents })
    })?;
    let waits = !object.confirms_expiry(&expiry.confirmation)
        && !policy::is_observed(member)
        && is_edit(member, live);
    waits.then_some(expiry)
}

/// Returns the read that [`ensure_confirmed`] waits for.
pub(super) fn need(member: &Member, live: &Value, external: &str) -> Option<Need> {
    let path = unconfirmed(member, live)?.contents.path;
    (*member.detail(path) == Observed::Unread).then(|| Need::Detail(path, external.to_owned(), None))
}

/// Fails if the update would make data expire without a confirmation. Returns a step if that must be read first.
pub(super) fn ensure_confirmed(member: &Member, live: &Value) -> Result<Option<Step>, Hold> {
    let Some(Expiry { field, lost, confirmation, contents }) = unconfirmed(member, live) else {
        return Ok(None);
    };
    let advice = format!(
        "if you mean it, annotate the {} with {}: {confirmation:?}",
        member.kind.name,
        names::CONFIRM_EXPIRY
    );
    match member.detail(contents.path) {
        Observed::Unread => Ok(Some(Step::Reading)),
        Observed::Seen(result, _) if contents.is_empty_in(result) => Ok(None),
        Observed::Failed(fault) => {
            let hold =
                hold_from_fault(member, fault, &format!("check whether spec.{field} would destroy data"));
            Err(Hold { message: format!("{}; {advice}", hold.message), ..hold })
        }
        Observed::Seen(..) | Observed::Absent(_) => {
            let message = format!("spec.{field} is not written: Cloudflare would delete {lost}; {advice}");
            Err(Hold::new(Reason::UpdateBlocked, message))
        }
    }
}
