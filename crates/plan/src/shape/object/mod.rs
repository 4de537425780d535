//! The lifecycle of a plain JSON object. Start in `apply` to follow a DNSRecord edit.

mod absorb;
mod adoption;
mod apply;
pub(crate) mod balancing;
mod create;
mod delete;
mod displace;
pub(super) mod entries;
pub(super) mod fold;
mod identical;
pub(super) mod listing;
pub(super) mod losses;
pub(super) mod lost;
pub(super) mod need;
mod opening;
mod overriding;
pub(super) mod parent_read;
mod predict;
pub(super) mod read;
pub(super) mod rejection;
mod rename;
pub(crate) mod renewal;
mod rotation;
pub(super) mod sub_resource;
mod surroundings;
pub(super) mod update;

use super::driver::Driver;
use crate::model::difference::differences;
use crate::model::tunnel_names;

pub(super) const DRIVER: Driver = Driver {
    reads: read::reads,
    is_readable: read::is_readable,
    fold: fold::fold,
    apply: apply::step,
    despite_hold: |_, _, _, _| None,
    delete: delete::step,
    arrange: |_, _| (),
    concurrent: sub_resource::one_operation,
    absorb: absorb::absorb,
    claimed: absorb::claimed,
    record: rotation::record,
    remark: |snapshot, member| {
        renewal::remark(member)
            .or_else(|| rotation::remark(member))
            .or_else(|| update::remark(member))
            .or_else(|| tunnel_names::remark(member))
            .or_else(|| balancing::remark(snapshot, member))
    },
    recheck: balancing::recheck,
    next_check: |member, now| update::standby_check(member).or_else(|| renewal::next_check(member, now)),
    predict: predict::predict,
    created: |result, _| Some(result),
    differences: |kind, resource, desired, live, parents| {
        differences(kind, resource, &[], desired, live, parents)
    },
};
