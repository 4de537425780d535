//! Runs the operator against simulated or real APIs: scenarios, seeded simulation, runs against a real Kubernetes API
//! server, and benchmarks.
//!
//! `kflare sandbox` and the integration tests are built on this crate. It does not depend on the command line.

pub mod bench;
pub mod budget;
pub mod e2e;
pub mod edge;
pub mod random;
pub mod scenario;
pub mod simulation;
pub mod text_file;
pub mod usage;
pub mod world;
