//! Computes a tunnel's ordered list of rules. Start at [`rules::assemble`].

mod access;
pub mod attribution;
pub(crate) mod audit;
pub mod change;
mod closed;
pub(crate) mod closing;
pub mod dot_segments;
pub(crate) mod fallback;
pub mod handover;
pub mod host_ownership;
pub mod live;
pub(crate) mod live_paths;
pub mod migration;
pub mod opened;
pub(crate) mod order;
pub(crate) mod retained;
pub mod rule;
pub mod rules;
pub(crate) mod shared;
pub mod ungranted;
mod withheld;
