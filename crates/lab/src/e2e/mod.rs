//! Runs scenarios end to end, with a real Kubernetes API server, a `kflare run` process under its own ServiceAccount,
//! and the sandbox's Cloudflare API. The caller (`cargo xtask e2e`) starts the API servers.

mod ages;
mod audit;
mod clean;
mod cluster;
mod environment;
mod privilege;
mod process;
#[cfg(test)]
mod rehearsal;
mod replica;
mod run;
mod settle;

pub(crate) use self::audit::Audit;
pub(crate) use self::cluster::{ACCOUNT, Cluster};
pub(crate) use self::process::{Process, ProcessOptions};
pub use self::run::{RunOptions, run};
