//! The tests that run seeds, sweeps and the promises of every kind.

#![expect(clippy::unwrap_used, reason = "what fails in a test's own scaffolding fails the test")]

mod faults;
mod promises;
#[path = "../../../cli/tests/it/repository.rs"]
mod repository;
mod simulation;
