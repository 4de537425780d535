//! Plans the Kubernetes objects that run cloudflared (the connector) for a tunnel.
//!
//! A connector consists of a Secret with the tunnel token, a Deployment and, for a Tunnel resource, a
//! PodDisruptionBudget. They are built from [`ConnectorSettings`] and written with server-side apply. The functions here are
//! pure: they take the settings and the live objects and return one step. The caller executes the step, replaces the
//! live object with the response, and calls again until no step is left.
//!
//! ```text
//! loop { decide(settings, token, live) -> Done | Hold(why) | Step: migrate, apply or delete one object }
//! loop { remove(location, live)        -> the same, until all objects are deleted }
//! ```
//!
//! This module sees only token hashes. The caller inserts the token when it applies the Secret. The caller must also
//! check beforehand that kflare manages the tunnel and that STRRL's ingress controller is not running
//! ([`predecessor`]).

mod arguments;
mod availability;
mod config;
mod contention;
mod customization;
mod decide;
mod hold;
mod image;
pub mod interim;
mod lag;
mod live;
mod managers;
mod manifests;
mod migration;
mod predecessor;
mod removal;
mod revision;
pub mod settings;
mod step;
mod subset;
mod template;
mod warnings;

pub use self::arguments::ArgumentError;
pub use self::availability::{Availability, Pods, cause};
pub use self::config::{ConfigError, ConnectorConfig};
pub use self::contention::Contention;
pub(crate) use self::customization::FileSource;
pub use self::customization::{Customization, CustomizationError};
pub use self::decide::{Decision, decide};
pub use self::hold::Hold;
pub use self::lag::Lag;
pub use self::live::{LiveObjects, LiveSecret, TokenHash};
pub use self::predecessor::{inline_token, predecessor};
pub use self::removal::{remove, stop};
pub use self::settings::{ConnectorSettings, Location, Owner, Replicas};
pub use self::step::{Apply, Difference, Migration, Removal, Step, Target};
pub use self::subset::quantity;
pub use self::warnings::{lag_warning, maintenance_warnings, normalization_warning, unmanaged_warning};
