//! The lifecycle of a plain JSON object. Start in `apply` to follow a DNSRecord edit.

mod absorb;
pub(crate) mod address_move;
mod adoption;
mod apply;
pub(crate) mod balancing;
pub(super) mod contents;
mod covered;
mod create;
mod delete;
mod displace;
mod doomed;
pub(super) mod entries;
mod expiry;
pub(crate) mod failover;
pub(super) mod fold;
pub(crate) mod group_uses;
mod identical;
pub(crate) mod kept_sweep;
mod left_behind;
pub(super) mod listing;
pub(super) mod losses;
pub(super) mod lost;
mod mentions;
pub(super) mod need;
mod neighbours;
mod opening;
pub(super) mod parent_read;
mod predict;
pub(crate) mod protected_data;
pub(super) mod read;
mod reads;
pub(super) mod rejection;
mod rename;
pub(crate) mod renewal;
pub(super) mod replace;
pub(super) mod rotation;
pub(super) mod sub_resource;
pub(super) mod update;

use cf_api::request::Request;
use kinds::table::Paging;
use model::difference::differences;
use model::{Member, Snapshot, tunnel_names};

use super::driver::Driver;

/// Returns the reads of other objects that the member's next write waits for.
pub(crate) fn pending_checks(snapshot: &Snapshot, member: &Member) -> Vec<(Request, Option<Paging>)> {
    let mut reads = balancing::pending(snapshot, member);
    reads.extend(replace::pending(snapshot, member));
    reads.extend(failover::pending(snapshot, member));
    reads.extend(protected_data::pending(snapshot, member));
    reads.extend(group_uses::pending(snapshot, member));
    reads.extend(kept_sweep::pending(snapshot, member));
    reads
}

pub(super) const DRIVER: Driver = Driver {
    reads: read::reads,
    is_readable: read::is_readable,
    fold: fold::fold,
    apply: apply::step,
    despite_hold: renewal::despite_freeze,
    delete: delete::step,
    arrange: address_move::arrange,
    concurrent: sub_resource::one_operation,
    absorb: absorb::absorb,
    claimed: absorb::claimed,
    record: rotation::record,
    remark: |snapshot, member| {
        renewal::remark(member)
            .or_else(|| sub_resource::remark(member))
            .or_else(|| rotation::remark(member))
            .or_else(|| update::remark(member))
            .or_else(|| covered::remark(member))
            .or_else(|| tunnel_names::remark(member))
            .or_else(|| balancing::remark(snapshot, member))
            .or_else(|| neighbours::remark(snapshot, member))
    },
    recheck: balancing::recheck,
    next_check: |member, now| update::standby_check(member).or_else(|| renewal::next_check(member, now)),
    predict: predict::predict,
    created: |result, _| Some(result),
    differences: |kind, resource, desired, live, parents| {
        differences(kind, resource, &[], desired, live, parents)
    },
};
