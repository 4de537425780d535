//! Reads and writes objects in the way that their kind's [`Shape`] requires.
//!
//! [`of`] chooses a [`Driver`], through which the rest of the crate reaches a shape. `object` has the lifecycle of a plain
//! JSON object. `singleton` and `upload` change parts of it, and `ruleset`, `settings` and `token` replace it.

mod driver;
pub mod inventory;
pub(crate) mod object;
mod publisher;
mod reading;
mod ruleset;
mod settings;
mod singleton;
mod status;
mod switches;
mod token;
pub mod under_attack;
mod upload;

use kinds::Kind;
use kinds::table::{Lifecycle, Shape};
use model::{Member, Part, Snapshot};
use serde_json::Value;

use self::driver::Driver;
pub use self::object::contents::has_user_tables;
pub use self::object::listing::List;
pub(crate) use self::object::losses::guarded_for_others;
pub use self::object::losses::{losses, of_write as losses_of_write};
pub use self::object::lost::{Losses, Lost};
pub use self::object::read::is_about_to_create;
pub use self::object::replace::{address_name, host_successor};
pub use self::object::sub_resource::means_empty;
pub(crate) use self::object::{address_move, failover, group_uses, kept_sweep, protected_data, renewal};
pub(crate) use self::publisher::{record as record_publication, record_filters};
pub use self::ruleset::{POSITION, lacks_first_items, validation_request};
pub(crate) use self::singleton::ensure_may_manage;
pub(crate) use self::status::{record_last_seen, record_object, stored_forms};
pub use self::token::replaces_working_token;

/// Returns the driver for a kind.
#[must_use]
pub const fn of(kind: &Kind) -> &'static Driver {
    match kind.shape {
        _ if matches!(kind.lifecycle, Lifecycle::Publishing) => &publisher::DRIVER,
        Shape::Object | Shape::Singleton(_) => &object::DRIVER,
        Shape::Settings(_) => &settings::DRIVER,
        Shape::Ruleset(_) => &ruleset::DRIVER,
        Shape::Token(_) => &token::DRIVER,
        Shape::Upload(_) => &Driver { record: upload::record_receipt, ..object::DRIVER },
    }
}

/// Returns the driver for a unit, whose members are all of one kind.
pub(crate) fn of_unit(snapshot: &Snapshot) -> &'static Driver {
    snapshot.members.values().next().map_or(&object::DRIVER, |member| of(member.kind))
}

/// Predicts the response of a field's own endpoint for a new object.
#[must_use]
pub fn initial_detail(kind: &Kind, path: &str) -> Option<Value> {
    settings::initial_detail(kind, path).or_else(|| object::sub_resource::initial_detail(kind, path))
}

/// For the write of a field that has its own endpoint, returns the path template of its read, and predicts the response.
#[must_use]
pub fn detail_after(member: &Member, part: &Part) -> Option<(&'static str, Value)> {
    settings::detail_after(member, part).or_else(|| object::sub_resource::detail_after(member, part))
}

pub(crate) use self::object::pending_checks;
