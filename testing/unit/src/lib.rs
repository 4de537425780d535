//! The larger unit tests of the crates that the test profile optimises.
//!
//! Cargo compiles a crate a second time for the tests within it, and would optimise all that they reach again. This package is
//! not optimised, and links the libraries. Tests that need many private names stay in their crates.

#![cfg(test)]

mod cloudflare;
mod connector;
mod hooks;
mod ingress;
mod kubernetes;
mod reconcile;
mod tables;
