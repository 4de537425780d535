//! The library behind the `kflare` binary. It decides what each command reads, what it prints and how it exits.
//!
//! Start in [`command_line`], which parses the arguments and calls one module of [`commands`]. The other modules are what the
//! commands share: `manifest` reads files, `cluster` and `cloudflare` read the two APIs, and [`output`] prints.
//!
//! The commands do not decide what is written for a manifest. `kflare plan` asks the same engines as the operator, through
//! `preview`, and `diagnosis` asks the crate `trace` for the verdict on a host.

// These macros panic if their stream is closed.
#![cfg_attr(not(test), warn(clippy::print_stderr, clippy::print_stdout))]

mod cloudflare;
mod cluster;
pub mod command_line;
pub mod commands;
mod diagnosis;
pub mod export;
mod failure;
pub mod flags;
mod manifest;
pub mod output;
mod preview;
pub mod process;
#[cfg(test)]
mod tests;

// Cargo.toml says why these are dependencies.
use {getrandom as _, heck as _};
