//! Applies the ownership registry to resources of every kind. Without `--owner-id`, only the check for
//! reserved names has an effect.
//!
//! `apply` reclaims and registers objects, and `deletion` keeps those that another cluster holds. Both act on the
//! situation that `registry` reports.

mod apply;
mod deletion;
mod lookup;

pub(crate) use self::apply::{guard, reclaim};
pub(crate) use self::deletion::{
    before_deletion, event, has_other_clusters, holder_of_affected, last_update,
};
pub(crate) use self::lookup::{is_shared, reclaimable, take_from};
use crate::Member;

/// Returns an account's warning about its registry.
pub(crate) fn remark(account: &Member) -> Option<String> {
    let registry = account.registry.as_deref()?;
    // Other kinds share the registry, but only the kind with the token reports on it.
    account.kind.secret?;
    match registry.failure() {
        None if !account.settings.observes_only => registry.sibling_warning(),
        failure => failure,
    }
}
