//! Follows a request from the zone to the Service, and says what a visitor gets and who may enter.
//!
//! The metrics, `kflare status`, `kflare check`, `kflare plan` and `kflare sandbox --once` all ask [`follow`]. It never decides a write.
//!
//! # Flow
//!
//! 1. [`ResourceFacts`] reduces one resource to what the trace needs. The operator keeps these in its cache.
//! 2. [`declared`] combines them with the routes and their findings into [`Facts`], indexed by hostname.
//! 3. [`follow`] passes the `zone`, the `balancer` or the `dns` records, the `login`, the `worker` routes, and the tunnel with
//!    its connector, rule and Service in `origin`.
//! 4. [`live`] holds what was just read from Cloudflare. [`compare`] follows a host with and without it, for `kflare check` and for
//!    [`HostChecks`], whose result returns to step 2. [`visitor_changes`] follows each host before and after a dry run.
//!
//! # Guarantees
//!
//! No result depends on the text of a message. What is unknown is neither down nor protected.

mod balancer;
mod checked;
mod compare;
pub mod declared;
mod dns;
mod facts;
mod follow;
mod health;
mod host_check;
pub mod live;
mod login;
mod origin;
mod policies;
mod private;
mod probe;
mod resource;
mod result;
mod services;
mod summary;
mod visit;
mod visitors;
mod warnings;
mod way;
mod worker;
mod zone;

pub use self::checked::{Checked, HostCheck, TunnelState, Unread};
pub use self::compare::{Comparison, Difference, compare};
pub use self::facts::{Connector, DEPLOYMENT, ENDPOINT_SLICE, EVENT, Facts, NAMESPACE, Surroundings};
pub use self::follow::follow;
pub use self::health::{awaited, is_in_sync, own_health};
pub use self::host_check::{HostChecks, shortest_pause};
pub use self::login::{LoginAt, login_at};
pub use self::origin::{connector_link, tunnel_link};
pub use self::resource::ResourceFacts;
pub use self::result::{Access, Affected, Health, Host, Link, Outcome, State, Trace};
pub use self::services::Slice;
pub use self::summary::Summary;
pub use self::visitors::{Effect, Moment, VisitorChange, visitor_changes};
pub use self::zone::zone_health;
pub use crate::model::finding::{Entry, Step};
