//! The kflare operator: watches Kubernetes, runs reconciles, and sends the resulting requests to Cloudflare and
//! Kubernetes.
//!
//! The `plan` crate decides what to read, write and report, and this crate performs the I/O.
//!
//! A *unit* is a group of resources that are reconciled together, such as the DNSRecords of one zone. A *member* is one
//! Kubernetes resource within a unit.
//!
//! [`operator`] starts and stops all tasks, so begin reading there. ARCHITECTURE.md lists the modules in their order.

pub mod cache;
pub mod clock;
pub mod cloudflare;
pub mod config;
pub mod credentials;
pub mod dispatcher;
pub mod health;
mod hosts;
pub mod leader;
pub mod limits;
pub mod operator;
pub mod preview;
pub mod queue;
pub mod reader;
pub mod reconcile;
pub mod registry;
pub mod routing;
pub mod state;
pub mod telemetry;
pub mod timings;
pub mod tls;
pub mod watch;

pub use clock::Clock;
pub use cloudflare::transport::Transport;
pub use config::{Config, Portions};
pub use leader::{LeaderConfig, Leadership};
pub use operator::{Activity, Operator};
pub use timings::Timings;
