//! Plans writes to the rules of one zone and phase. They share one ruleset, the phase's entry point, with rules that
//! others own.
//!
//! # Flow
//! 1. `observe` reads the entry point once, and gives each resource the rule that has its ref, or that `adoption`
//!    assigns to it.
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
mod entry_point;
mod lifecycle;
mod lists;
mod observe;
pub(crate) mod order;
mod predict;
mod request;

pub(crate) use self::arrange::{arrange, first_write, record_priority};
pub use self::difference::differences;
pub use self::entry_point::{EntryPoint, ListedRule, Phase};
pub(crate) use self::lifecycle::{apply, delete};
pub use self::lists::lacks_first_items;
pub(crate) use self::observe::{absorb, fold, needs_entry_point, read};
pub(crate) use self::predict::predict;
pub(crate) use self::request::ENTRY_POINT;
pub use self::request::{POSITION, validation_request};
