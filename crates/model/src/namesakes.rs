//! Keeps a resource from using a Cloudflare object by name, such as the Worker of a route, while another namespace
//! manages that object.

use kinds::table::Reference;
use kinds::{Reason, Resource};

use crate::access::is_barred;
use crate::claims::{Claim, Labelled, holder};
use crate::member::has_managed;
use crate::parents::account_id;
use crate::{Hold, Member, policy};

/// Returns the reference and the name of the object that the member uses. A referenced resource does not prove that the
/// namespace manages the object, because it may only observe it.
#[must_use]
pub fn used(member: &Member) -> Option<(&'static Reference, &str)> {
    let reference = member.kind.named_reference()?;
    let of_target = || {
        let (place, _) = reference.targets(&member.object).next()?;
        kinds::kind(reference.kind)?.shown_id(member.related.references.get(&place)?.found()?)
    };
    Some((reference, reference.plain_name(&member.object).or_else(of_target)?))
}

/// Fails if a resource in another namespace holds the claim on the object, or is about to get it.
pub(crate) fn ensure_not_foreign(member: &Member, account: &Resource) -> Result<(), Hold> {
    let Some((reference, name)) = used(member) else { return Ok(()) };
    let counts = |other: &&Member| {
        other.related.account.found().is_none_or(|other| account_id(other) == account_id(account))
            && (other.label().is_some() || !policy::is_observed(other))
            && (other.recorded_id().is_some() || is_barred(other) == Ok(false))
    };
    let others = || member.related.namesakes.iter().filter(counts);
    let claims: Vec<Claim> = others().filter_map(|other| claim(other, name)).collect();
    let is_using = is_using(member, reference, name);
    // Such a resource may create the object between this check and the member's write. It does not displace a member
    // that uses an existing object.
    let may_create =
        |other: &&Member| claims.is_empty() && !is_using && !other.object.has_reason(Reason::AlreadyExists);
    let mut managers =
        holder(&claims).cloned().into_iter().chain(others().filter(may_create).map(Member::id));
    let Some(manager) = managers.find(|it| it.key.namespace != member.object.metadata.namespace) else {
        return Ok(());
    };
    let field = reference.plain_name(&member.object).and(reference.by_name).unwrap_or(reference.field);
    let kept = member.external_id().map_or("", |_| "; its own object stays in Cloudflare until then");
    let message = format!(
        "spec.{field} names {name:?}, which {manager} manages, so only that namespace may use it; change or delete \
         this resource{kept}"
    );
    Err(Hold::new(Reason::ReferenceNotAllowed, message))
}

fn claim(other: &Member, name: &str) -> Option<Claim> {
    let recorded = other.recorded_id() == Some(name);
    (recorded || other.external_id() == Some(name)).then(|| Claim {
        member: other.id(),
        recorded,
        managed: recorded && has_managed(other.kind, &other.object),
        label: Labelled::of(other.label(), name),
        created: other.object.metadata.creation_timestamp,
    })
}

/// Whether the status shows that the member's object already has this name in the reference's place.
fn is_using(member: &Member, reference: &Reference, name: &str) -> bool {
    let Member { kind, object, .. } = member;
    let wire = kind.field(reference.field).map(|field| field.wire);
    kind.status.iter().any(|field| Some(field.wire) == wire && object.status_str(field.status) == Some(name))
        && !(object.has_reason(Reason::WorkerNotFound) || object.has_reason(Reason::ReferenceNotAllowed))
}
