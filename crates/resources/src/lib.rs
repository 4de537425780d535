//! The engine of custom resources: it decides what kflare reads, writes and reports for a Zone, a DNSRecord or any other kind.
//!
//! It does no I/O and reads no clock. The `operator` crate gathers a [`model::Snapshot`], sends the requests, and passes in the
//! responses and the time. [`reads`] names what must be read, [`decide()`] returns the next writes, and [`report()`] the status.
//!
//! Start in [`decide`](mod@decide), which shows that loop, to follow an edit of a DNSRecord. [`shape`] knows how each sort of
//! Cloudflare object is read and written, and [`ownership`] proves that an object belongs to its resource.

#![allow(missing_docs, reason = "a comment would often only repeat the name")]

pub mod audit;
pub mod decide;
mod next_check;
pub mod observe;
pub mod ownership;
pub mod predict;
mod remarks;
pub mod report;
pub mod shape;

pub use decide::lifecycle::resume_updates;
pub use decide::stage::decide;
pub use observe::absorb::absorb;
pub use observe::read::{fold, fold_registry, is_guard_read, reads};
pub use predict::predict;
pub use report::{Report, is_in_sync, report};
pub use shape::List;
