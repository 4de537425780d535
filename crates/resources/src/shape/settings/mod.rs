//! Manages the settings of a parent that a spec names. They always exist, so nothing is created or deleted.
//!
//! Each endpoint is read and written by itself. Failures are collected, and reported once the other settings are written.

mod apply;
mod guard;
mod observe;

pub(super) use self::observe::{detail_after, initial_detail, is_unread};
use super::driver::Driver;
use crate::ownership::patches::release;
use crate::shape::object;

pub(super) const DRIVER: Driver = Driver {
    reads: observe::reads,
    is_readable: |_, _| true,
    fold: observe::fold,
    apply: apply::step,
    delete: |task, _| Ok(release(task.member)),
    absorb: observe::absorb,
    claimed: |_| (),
    predict: |snapshot, part, _, _| {
        snapshot.members.get(&part.member).and_then(|member| detail_after(member, part)).unwrap_or_default().1
    },
    differences: apply::differences,
    ..object::DRIVER
};
