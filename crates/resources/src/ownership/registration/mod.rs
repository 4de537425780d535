//! Applies the ownership registry to resources of every kind. Without `--owner-id`, only the check for
//! reserved names has an effect.
//!
//! `reclaim` finds a resource's object again, `apply` registers it, `standby` leaves changes to a peer that writes them, and
//! `deletion` keeps the objects that another cluster holds. `pointer` says whose tunnel an object points at. All act on the situation that `registry` reports.
//!
//! Before kflare creates an object, it looks for the one that it has recorded, whatever that is called now. Routes do the
//! same in `routing::types::recorded_tunnels`, and the promise `rebuild` tests every kind.

mod apply;
mod deletion;
mod lookup;
mod pointer;
mod reclaim;
mod standby;

use model::{Credential, Member};

pub(crate) use self::apply::guard;
pub(crate) use self::deletion::{
    Peers, before_deletion, event, has_other_clusters, holder_of_affected, is_held_elsewhere, is_live_peer,
    last_update, withdraw_entries,
};
pub(crate) use self::lookup::{
    is_registered, is_shared, other_manager, reclaimable, rotated_by_peers, take_from,
};
pub(crate) use self::pointer::{Pointer, Serving, ensure_may_recreate, is_in_reach, lists_all_parents};
pub(crate) use self::reclaim::{former_objects, is_left_behind, is_own_with_other_key, left_beside, reclaim};
pub(crate) use self::standby::{await_senior, guard_move, writer};

/// Returns an account's warning about its registry.
pub(crate) fn remark(account: &Member) -> Option<String> {
    let Some(registry) = account.registry.as_deref() else {
        return account.related.ignored_registry.as_deref().map(str::to_owned);
    };
    // Other kinds share the registry, but only the kind with the token reports on it.
    account.kind.secret?;
    match registry.failure().or_else(|| registry.loss()) {
        None if !account.settings.observes_only => registry
            .sibling_warning()
            .or_else(|| account.related.ignored_registry.as_deref().map(str::to_owned)),
        failure => failure,
    }
}

/// Returns true if an account can read its registry, but not write it.
pub(crate) fn is_unwritable(account: &Member) -> bool {
    let Some(registry) = account.registry.as_deref() else { return false };
    account.kind.secret.is_some() && registry.read_error().is_none() && registry.failure().is_some()
}

/// Returns true if an account's status must say that this cluster has a peer. A process that cannot read the registry learns
/// it from there.
pub(crate) fn has_peers(account: &Member) -> bool {
    match &account.registry {
        _ if account.kind.secret.is_none() => false,
        Some(registry) => registry.has_peers(),
        None if matches!(account.token.credential, Credential::Usable(_)) => false,
        None => account.object.condition_of(kinds::names::HAS_PEERS).is_some(),
    }
}
