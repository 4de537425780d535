//! The library behind the `kflare` binary: command-line parsing and one module for each command.
//!
//! The commands do not decide what to write to Cloudflare. The `plan` crate decides that, and the `operator` crate
//! carries it out.

pub mod check;
mod cluster;
pub mod clusters;
pub mod command_line;
pub mod completions;
pub mod crds;
pub mod export;
mod failure;
pub mod flags;
mod manifest;
pub mod output;
pub mod plan;
pub mod process;
pub mod run;
pub mod sandbox;
pub mod selftest;
pub mod status;
pub mod uninstall;
