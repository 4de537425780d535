//! Runs kflare: it watches Kubernetes, calls Cloudflare, and writes status, Events and metrics.
//!
//! It decides when something is reconciled, and never what is written to Cloudflare. That is left to the engines, `resources` and
//! `routing`, which get a snapshot and return requests.
//!
//! Start in `operator`, which starts all tasks. `watch` fills the cache, `queue` says which unit is due, and `dispatcher` runs it:
//! custom resources in `reconcile`, and routes in `routing`. `preview` runs the same loops without their writes, for `kflare plan`.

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
