//! Runs the operator against the simulated APIs, for `kflare sandbox` and for the tests.
//!
//! Start in [`world`], which wires an operator to both simulations. [`scenario`] plays a text file of steps in such a world,
//! [`edge`] answers a visitor's request as Cloudflare would, and [`checker`] compares that with what kflare says.
//!
//! This crate is part of the shipped binary. Seeds, sweeps and benchmarks are not, and live in the crate `lab`.

#![allow(missing_docs, reason = "much is public only for `lab`, and a comment would repeat its name")]

pub mod checker;
pub mod edge;
pub mod random;
pub mod scenario;
pub mod text_file;
pub mod world;
