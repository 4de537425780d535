//! Plans writes to the rules of one phase in a zone or an account. They share one ruleset, the phase's entry point, with rules that
//! others own.
//!
//! # Flow
//! 1. `observe` reads the entry point once, and gives each resource the rule that has its ref (`instance`), or that
//!    `adoption` assigns to it.
//! 2. `lifecycle` compares one resource with its rule, and plans its create, update or delete.
//! 3. `arrange` compares the order, using `order`. It adds positions to these writes, and plans moves.
//! 4. One write is sent. Its response is the whole entry point, from which the next write is planned.
//!
//! # Guarantees
//! A rule that has no resource's ref and is not adopted is never changed, moved or deleted, and the entry point is never
//! replaced.

mod adoption;
mod arrange;
mod difference;
mod exception;
mod instance;
mod lifecycle;
mod lists;
mod observe;
mod order;
mod predict;
pub(super) mod request;

pub use self::lists::lacks_first_items;
pub use self::request::{POSITION, validation_request};
use super::driver::Driver;

pub(super) const DRIVER: Driver = Driver {
    reads: |snapshot| observe::read(snapshot).into_iter().collect(),
    is_readable: |_, _| true,
    fold: observe::fold,
    apply: lifecycle::apply,
    despite_hold: |_, _, _, _| None,
    delete: lifecycle::delete,
    arrange: arrange::arrange,
    concurrent: arrange::first_write,
    absorb: observe::absorb,
    // A rule is assigned to its member when the phase is read.
    claimed: |_| (),
    record: arrange::record_priority,
    remark: |snapshot, member| instance::remark(member).or_else(|| exception::remark(snapshot, member)),
    recheck: arrange::recheck,
    next_check: |_, _| None,
    predict: predict::predict,
    created: |entry_point, rule| entry_point["rules"].as_array()?.iter().find(|it| it["ref"] == rule["ref"]),
    differences: |kind, resource, desired, live, parents| {
        let desired = super::under_attack::desired(kind, resource, desired, live);
        difference::differences(kind, &(kind.hooks.conversion.canonical)(live, parents), &desired.canonical)
    },
};
