//! The integration tests of the workspace, in one binary because each binary has to be linked. The scenarios have their own:
//! `tests/scenarios.rs`.

#![expect(clippy::unwrap_used, reason = "what fails in a test's own scaffolding fails the test")]

mod architecture;
mod book;
mod cases;
mod changes;
mod configurations;
mod connector;
mod crowds;
mod demo;
mod edges;
mod election;
mod flags;
mod go_kflare;
mod guards;
mod host_holders;
mod hostile;
mod imports;
mod large_logins;
mod manual;
mod portions;
mod records;
mod replica_faults;
mod repository;
mod scenarios;
mod secrets;
mod suggestions;
mod takeover;
mod told;
mod typed;
mod urgent;
mod workflow;
