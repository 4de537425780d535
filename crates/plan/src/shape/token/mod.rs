//! Keeps a Secret supplied with an API token that has the rights of the spec, and no right without a grant.
//!
//! A resource can have several tokens at once, because a rotation makes a second one. They are found by their `name`, which
//! only the holder of the account's token can write, and never by a label or a status that a tenant could forge.

mod apply;
mod name;
mod observe;
mod revoke;
mod rights;
mod secret;

use super::driver::Driver;
use super::object;

pub(super) const DRIVER: Driver = Driver {
    reads: observe::reads,
    is_readable: |_, member| observe::need(member).is_some(),
    fold: observe::fold,
    apply: apply::step,
    despite_hold: revoke::despite_hold,
    delete: revoke::delete,
    absorb: observe::absorb,
    claimed: |_| (),
    record: secret::record,
    remark: |_, member| revoke::remark(member),
    next_check: apply::next_check,
    predict: observe::predict,
    ..object::DRIVER
};
