//! Chooses the Cloudflare reads that a reconcile needs, and applies read and write responses to the snapshot.

pub mod absorb;
pub mod fold;
pub(crate) mod lag;
pub mod listing;
pub mod read;
pub(crate) mod rejection;
