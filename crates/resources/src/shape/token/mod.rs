//! Keeps a Secret supplied with an API token that has the rights of the spec, and no right without a grant.
//!
//! A resource can have several tokens at once, because a rotation makes a second one. They are found by their `name`, which
//! only the holder of the account's token can write, and never by a label or a status that a tenant could forge.
//!
//! | Module | Job |
//! |---|---|
//! | `apply` | Chooses the next step: store, revoke, create or update. Start here |
//! | `revoke` | Chooses the tokens to revoke, also for a resource that is held or deleted |
//! | `held` | Renews the token of a resource whose spec cannot be applied |
//! | `observe`, `absorb` | Plan the reads, and apply the responses to reads and writes |
//! | `desired`, `lifetime` | Translate the spec into a request body and an expiry |
//! | `rights`, `grants` | Read the rights of a spec or a token, and check them against the account's grants |
//! | `groups` | Finds the permission group that a right names, also after Cloudflare has renamed it |
//! | `name`, `secret` | The formats of a token's name and of its Secret |

mod absorb;
mod apply;
mod desired;
mod grants;
mod groups;
mod held;
mod lifetime;
mod name;
mod observe;
mod revoke;
mod rights;
mod secret;

pub use self::apply::replaces_working_token;
pub(super) use self::secret::has_unrecorded_token;
use super::driver::Driver;
use super::object;

pub(super) const DRIVER: Driver = Driver {
    reads: observe::reads,
    is_readable: |_, member| observe::next_read(member).is_some(),
    fold: observe::fold,
    apply: apply::step,
    despite_hold: held::despite_hold,
    delete: revoke::delete,
    absorb: absorb::absorb,
    claimed: |_| (),
    record: secret::record,
    remark: |_, member| groups::remark(member).or_else(|| revoke::remark(member)),
    next_check: apply::next_check,
    predict: absorb::predict,
    ..object::DRIVER
};
