//! The library behind the `kflare` binary: command-line parsing, the [`commands`], and the modules that they share.
//!
//! The commands do not decide what to write to Cloudflare. The `plan` crate decides that, and the `operator` crate
//! carries it out.

mod cloudflare;
mod cluster;
pub mod command_line;
pub mod commands;
pub mod export;
mod failure;
pub mod flags;
mod manifest;
pub mod output;
mod preview;
pub mod process;
mod trace;
