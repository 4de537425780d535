//! The kflare operator: watches Kubernetes, runs reconciles, and sends the resulting requests to Cloudflare and
//! Kubernetes.
//!
//! For kflare's own kinds, the `plan` crate decides what to read, write and report, and this crate performs the I/O.
//! For Ingresses, `plan::routing` computes the desired tunnel rules and DNS records, but [`ingress`] still makes some
//! decisions itself.
//!
//! A *unit* is a group of resources that are reconciled together, such as the DNSRecords of one zone. A *member* is one
//! Kubernetes resource within a unit.
//!
//! # Modules
//! - [`operator`] starts and stops all tasks. Begin reading there.
//! - [`watch`] lists and watches Kubernetes objects.
//! - [`cache`] stores and indexes the watched objects.
//! - [`queue`] is the work queue, and maps each change to the members that must be reconciled.
//! - [`state`] keeps the cache, the queue and the state kept between reconciles behind one lock.
//! - [`reconcile`] reconciles one unit: it gathers the inputs, calls `plan`, sends the writes and updates the status.
//! - [`ingress`] is the Ingress controller: tunnels, tunnel rules, DNS records for hostnames, and cloudflared.
//! - [`registry`] reads and writes the ownership registry.
//! - [`preview`] runs reconciles without writing, for `kflare plan`, and also implements `kflare uninstall`.
//! - [`cloudflare`] is the rate-limited HTTP client for the Cloudflare API.
//! - [`credentials`] reads API tokens from Secrets and tracks the tokens that Cloudflare has rejected.
//! - [`leader`] implements leader election.
//! - [`telemetry`] provides logs and metrics, and [`health`] serves the probes and `/metrics`.
//! - [`limits`], [`timings`] and [`clock`] define size limits, durations and the source of wall-clock time.

pub mod cache;
pub mod clock;
pub mod cloudflare;
pub mod credentials;
pub mod health;
pub mod ingress;
pub mod leader;
pub mod limits;
pub mod operator;
pub mod preview;
pub mod queue;
pub mod reconcile;
pub mod registry;
pub mod state;
pub mod telemetry;
pub mod timings;
pub mod watch;

pub use clock::Clock;
pub use cloudflare::transport::Transport;
pub use leader::{LeaderConfig, Leadership};
pub use operator::{Activity, Config, Operator};
pub use reconcile::Portions;
pub use timings::Timings;
