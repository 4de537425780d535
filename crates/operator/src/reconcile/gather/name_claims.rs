//! Selects the claims that concern an object whose name is its ID. Unlike an ID that Cloudflare chooses, a name is
//! unique only within a scope, and anyone can put it into a label before the object exists.

use cf_api::budget::Class;
use kinds::{Kind, Reason};
use model::access::account_of;
use model::{Claim, Lookup, Member};

use super::CacheView;
use crate::cache::Cache;

/// Returns the claims on the object of a member's parent, if its ID is a name.
pub(super) fn on_parent(cache: &Cache, member: &Member) -> Option<(String, Vec<Claim>)> {
    let (kind, parent) = member.named_parent()?;
    let (name, mut claims) = cache.claims(kind.name, kind.shown_id(parent)).pop_first()?;
    let scope = cache.scope(kind, parent);
    claims.retain(|claim| claim.recorded && counts(cache, kind, claim, &name, scope.as_deref()));
    Some((name, claims))
}

/// Returns true if a claim on `name` is in the scope `within`, and is backed by the status or by a spec with that name
/// in a namespace that may use the account.
pub(super) fn counts(
    cache: &Cache,
    kind: &'static Kind,
    claim: &Claim,
    name: &str,
    within: Option<&str>,
) -> bool {
    let Lookup::Found(claimant) = cache.get(kind.name, &claim.member.key) else { return true };
    if cache.scope(kind, &claimant).as_deref() != within {
        return false;
    }
    if claim.recorded {
        return true;
    }
    let mut member = Member::new(kind, claimant, Class::User);
    CacheView::new(cache).fill(&mut member);
    let is_barred = account_of(&member).is_err_and(|hold| hold.reason == Reason::AccountNotAllowed);
    kind.name_id(&member.object) == Some(name) && !is_barred
}
