//! Keeps a deletion from destroying anything that does not belong to its resource alone.
//!
//! [`BEFORE_READING`] needs only the cluster's state. [`ensure_nothing_else_is_lost`] reads Cloudflare, and runs just
//! before the delete.

use cf_api::error::Class as ErrorClass;
use jiff::Timestamp;
use kinds::{Reason, names};

use crate::decide::deletion::{listed, object_to_delete};
use crate::decide::lifecycle;
use crate::limits;
use crate::model::hold::Hold;
use crate::model::policy;
use crate::model::read::{Read, ReadTarget};
use crate::model::request::reading_context;
use crate::model::snapshot::{Lookup, Member, ReadFault, Snapshot};
use crate::model::step::Step;
use crate::model::unit::MemberId;
use crate::ownership::losses::{self, Losses};
use crate::ownership::successor;
use crate::report::{next_poll_delay, shortened};

type Guard = fn(&Snapshot, &MemberId, &Member, Timestamp) -> Result<(), Hold>;

/// The guards for an object that is not retained, in the order in which they are reported.
pub(crate) const BEFORE_READING: [Guard; 5] = [
    ensure_crd_was_read,
    ensure_no_tenants,
    ensure_not_wanted,
    successor::ensure_rule_is_replaced,
    successor::ensure_grace_is_over,
];

/// Whether the deletion waits for losses: neither the flag nor the resource has accepted them.
pub(crate) fn is_guarded(member: &Member) -> bool {
    !member.settings.skips_deletion_guards
        && member.object.annotation(names::DELETION_POLICY) != Some("delete")
}

/// Whether the member's deletion depends on the state of its CRD.
#[must_use]
pub fn needs_crd(member: &Member) -> bool {
    member.object.is_deleting()
        && member.object.has_finalizer()
        && member.kind.parent().is_some()
        && !member.settings.skips_deletion_guards
}

/// Whether Kubernetes deletes the member only because its CRD is being deleted, which says nothing about its object.
pub(crate) fn is_deleted_with_crd(snapshot: &Snapshot, member: &Member) -> bool {
    let crd = snapshot.deletions.crd_deleted.found();
    crd.zip(member.object.metadata.deletion_timestamp)
        .is_some_and(|(crd, own)| own >= *crd - limits::CRD_CLOCK_SKEW)
}

fn ensure_crd_was_read(snapshot: &Snapshot, _: &MemberId, _: &Member, _: Timestamp) -> Result<(), Hold> {
    let Lookup::Unknown(why) = &snapshot.deletions.crd_deleted else { return Ok(()) };
    Err(Hold::new(
        Reason::APIError,
        format!("cannot check whether the CRD is being deleted, and will retry: {why}"),
    ))
}

/// Fails for an object that still contains other resources' data, such as a zone with the DNS records of Ingresses.
fn ensure_no_tenants(_: &Snapshot, _: &MemberId, member: &Member, _: Timestamp) -> Result<(), Hold> {
    if member.tenants.is_empty() {
        return Ok(());
    }
    let (tenants, kind, policy) = (listed(&member.tenants), member.kind.name, names::DELETION_POLICY);
    let message = format!(
        "waiting for {tenants}: deleting this {kind} would also delete their data in Cloudflare; annotate it with \
         {policy}: retain to delete the resource now and keep the {kind} in Cloudflare"
    );
    Err(Hold::new(Reason::InUse, message))
}

/// Fails while a resource that cannot be a successor asks for the object. It would get an empty one, or none.
fn ensure_not_wanted(snapshot: &Snapshot, id: &MemberId, member: &Member, _: Timestamp) -> Result<(), Hold> {
    let has_object = || !member.kind.hands_over() || successor::owned(snapshot, id, member).is_some();
    if member.wanted_by.is_empty() || !is_guarded(member) || !has_object() {
        return Ok(());
    }
    let (deletion, adoption) = (names::DELETION_POLICY, names::ADOPTION_POLICY);
    if let Some(parent) = member.kind.parent().filter(|_| !successor::is_irreplaceable(member.kind)) {
        let message = format!(
            "{} asks for the same object, but cannot replace it until its {} is Ready; to go on without it, annotate \
             this resource with {deletion}: retain to keep the object, or with {deletion}: delete",
            listed(&member.wanted_by),
            parent.kind
        );
        return Err(Hold::new(Reason::InUse, message));
    }
    let message = format!(
        "{} asks for the same object, and deleting it {}; to move it, annotate this resource with {deletion}: retain, \
         then that one with {adoption}: adopt; to destroy it, annotate this resource with {deletion}: delete",
        listed(&member.wanted_by),
        member.kind.deletion_warning.unwrap_or("breaks whatever uses its ID or token"),
    );
    Err(Hold::new(Reason::InUse, message))
}

/// Returns what deleting the member's object affects. Only a dry run looks for the losses of an unguarded deletion.
#[must_use]
pub fn losses(snapshot: &Snapshot, member: &Member) -> Losses {
    let is_wanted =
        member.object.is_deleting() && (is_guarded(member) || snapshot.deletions.simulated.is_some());
    let find = || {
        let (context, external) = (reading_context(member).ok()?, object_to_delete(member)?);
        Some(losses::find(&snapshot.deletions, member, &context, &external, is_guarded(member)))
    };
    is_wanted.then(find).flatten().unwrap_or_default()
}

/// Returns the reads for the members whose deletion waits for nothing else.
pub(crate) fn reads(snapshot: &Snapshot) -> Vec<Read> {
    let mut reads: Vec<Read> = Vec::new();
    for (id, member) in &snapshot.members {
        let pending = losses(snapshot, member).pending;
        if pending.is_empty()
            || lifecycle::step(snapshot, id, member, snapshot.deletions.began) != Step::Reading
        {
            continue;
        }
        let Ok(context) = reading_context(member) else { continue };
        for (request, paging) in pending {
            if !reads.iter().any(|read| read.request == request && read.cred == *context.cred) {
                let (cred, members) = (context.cred.clone(), vec![id.clone()]);
                reads.push(Read {
                    cred,
                    members,
                    what: ReadTarget::Losses,
                    request,
                    paging,
                    class: member.class,
                });
            }
        }
    }
    reads
}

/// Fails if the delete would, or might, destroy or break something else. Returns a step if that must be read first.
pub(crate) fn ensure_nothing_else_is_lost(
    snapshot: &Snapshot,
    member: &Member,
    now: Timestamp,
) -> Result<Option<Step>, Hold> {
    let mut losses = losses(snapshot, member);
    losses
        .objects
        .retain(|lost| !member.followers.iter().any(|follower| restores(snapshot, follower, &lost.id)));
    if !losses.pending.is_empty() {
        return Ok(Some(Step::Reading));
    }
    let Some(mut hold) = objection(&losses).filter(|_| is_guarded(member)) else { return Ok(None) };
    let policy = names::DELETION_POLICY;
    hold.message = format!(
        "{}; annotate the {} with {policy}: retain to keep everything in Cloudflare, or with {policy}: delete to \
         delete it anyway",
        hold.message, member.kind.name
    );
    if hold.reason == Reason::InUse {
        let reads = u32::try_from(snapshot.deletions.responses.len()).unwrap_or(u32::MAX);
        hold.retry_after = Some(next_poll_delay(member, now).max(limits::GUARD_PAUSE_PER_READ * reads));
    }
    Err(hold)
}

/// Whether a resource manages the object without protecting it, and recreates it once that is possible.
fn restores(snapshot: &Snapshot, member: &Member, external: &str) -> bool {
    member.external_id() == Some(external)
        && policy::retains_object(member, snapshot.deletion_default) == Ok(false)
        && !(policy::is_observed(member) || policy::is_paused(&member.object))
}

fn objection(losses: &Losses) -> Option<Hold> {
    let in_use = |message: String| Some(Hold::new(Reason::InUse, message));
    if !losses.objects.is_empty() {
        let names = losses.objects.iter().map(|lost| format!("{} {}", lost.kind, lost.name));
        let names: Vec<String> = names.map(|name| shortened(&name, limits::LOST_NAME_BYTES_MAX)).collect();
        return in_use(format!("the deletion would also destroy {}", listed(&names)));
    }
    if !losses.users.is_empty() {
        return in_use(format!("the deletion would destroy data that is bound by {}", listed(&losses.users)));
    }
    losses.unread.iter().find_map(|(name, fault)| {
        let doing = format!("check which {name} objects the deletion would affect");
        match fault {
            // Few tokens may read every product, but every zone in use has DNS records.
            ReadFault::Api(error) if error.may_lack_permission() => {
                let permission = kinds::kind(name).filter(|kind| kind.must_be_read)?.permissions.read;
                in_use(format!("cannot {doing}, which needs the permission {permission}: {}", error.text()))
            }
            ReadFault::Api(error) => {
                let reason = if error.class() == ErrorClass::RateLimited {
                    Reason::RateLimited
                } else {
                    Reason::APIError
                };
                let hold = Hold::new(reason, format!("cannot {doing}: {}", error.text()));
                Some(Hold { retry_after: error.retry_after, ..hold })
            }
            ReadFault::Cause(cause) => Some(Hold::from_cause(cause, &doing)),
        }
    })
}
