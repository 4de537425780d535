//! In-memory simulations of the Kubernetes API and the Cloudflare API. They decide how each API answers, faults included.
//!
//! Start in [`kubernetes`] or [`cloudflare`]. Each is a tower service, and both share one [`clock`]. [`fault`] makes a request fail,
//! and [`serve`] puts a simulation on a loopback port.
//!
//! This crate imports nothing else from the workspace. It is written from the behaviour of the two real APIs, so that it does not
//! repeat kflare's mistakes.

pub mod clock;
pub mod cloudflare;
pub mod fault;
pub mod kubernetes;
pub mod request_log;
pub mod serve;
mod stale_reads;
