//! The library behind the `kflare` binary: command-line parsing, the [`commands`], and the modules that they share.
//!
//! The commands do not decide what to write to Cloudflare. The engines decide that, and the `operator` crate
//! carries it out.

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
