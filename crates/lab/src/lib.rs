//! What only kflare's developers run: seeded simulations, sweeps, the load test, benchmarks, and scenarios against real API
//! servers. None of it is in the binary that users install.
//!
//! The binary `kflare-lab` has a command for each, and `cargo xtask` builds and calls it. Start in [`commands`].
//! [`simulation`] draws a scenario from a seed and judges its run. [`bench`] and [`e2e`] start the shipped binary as a process
//! of its own.

pub mod bench;
pub mod budget;
pub mod commands;
pub mod e2e;
pub mod planner;
mod product;
pub mod simulation;
pub mod usage;
