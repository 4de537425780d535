//! Chooses the Cloudflare reads that a reconcile needs, and applies read and write responses to the snapshot.

pub mod absorb;
pub(crate) mod quota;
pub mod read;
