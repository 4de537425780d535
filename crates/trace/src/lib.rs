//! Follows a request from the zone to the Service, and says what a visitor gets and who may enter.
//!
//! The metrics, `kflare status`, `kflare check`, `kflare plan` and `kflare sandbox --once` all ask [`follow`]. It never decides a write.
//!
//! # Words
//!
//! | Word | Meaning |
//! | --- | --- |
//! | Request | A path that stands for all requests of a host that are treated alike |
//! | Way | The steps that all requests of a host share: the zone, the records or the load balancer, and the tunnel |
//! | Link | One step of one request, with its health. A [`Trace`] is the links of one request |
//! | Outage | A health with which visitors get an error. A host is *down* if one of its links has one |
//! | Doubt | A suspected outage. It is a warning, which the user can settle |
//! | Site | A Worker, a Pages project or a bucket. Each open address that Cloudflare gives to it is a host |
//! | Declared, live | Known from the cluster, or just read from Cloudflare |
//! | Notice, report | A Warning about a route that follows from its manifest, or that the operator has published |
//! | Unserved | An object that names a host, but has no rule for what it asks |
//!
//! # Flow
//!
//! 1. [`ResourceFacts`] reduces one resource to what the trace needs. The operator keeps these in its cache.
//! 2. [`declared`] combines them with the routes and their Warnings into [`Facts`], indexed by hostname.
//! 3. The `tracer` passes each request through the `zone` or its `customer`'s hostname, the `balancer` or the `dns` records, the `login`, the `worker` routes and
//!    the `tunnel`. [`follow`] adds what is `unserved` or `unwritten` and the `login_gap` of its site, and gives the verdict on the host.
//! 4. [`live`] holds what was just read from Cloudflare. [`compare`] follows a host with and without it, for `kflare check` and for
//!    [`HostChecks`], whose result returns to step 2. An [`Edit`] follows each host before and after a dry run.
//!    [`Targets`] chooses the URLs that a real request can confirm.
//! 5. The [`People`] of each path say whether its login admits an address. [`Logins`] asks that of all hosts.
//!
//! # Guarantees
//!
//! - Only a request decides. A Warning about a manifest takes no host down by itself: the request that it is about is followed.
//! - No result depends on the text of a message. What is unknown is neither down nor protected.
//! - The work for a host is proportional to its paths, and a limit that is reached gives a warning.

#![allow(missing_docs, reason = "a comment would often only repeat the name")]

mod access;
mod access_rules;
mod actual;
mod address;
mod admitted;
mod aliases;
mod balancer;
mod causes;
mod checked;
mod compare;
mod custom_hostname;
mod customer;
pub mod declared;
mod destination;
mod dns;
mod end;
mod facts;
mod follow;
mod gate;
mod health;
mod host_check;
mod kinds_read;
pub mod link;
pub mod live;
mod login;
mod login_gap;
mod matcher;
mod passage;
mod people;
#[cfg(test)]
mod people_tests;
mod policies;
mod private;
mod reach;
mod request;
mod resource;
mod result;
mod rule;
mod services;
mod site;
mod site_addresses;
pub mod state;
mod strangers;
mod summary;
mod targets;
mod tracer;
mod tunnel;
mod unserved;
mod unwritten;
mod verdict;
mod visitors;
mod warnings;
mod way;
mod worker;
mod zone;

pub use model::finding::{Entry, Step};

pub use self::address::LoginAt;
pub use self::checked::{Checked, HostCheck, TunnelState, Unread};
pub use self::compare::{Comparison, Difference, compare};
pub use self::destination::{Destination, Destinations};
pub use self::end::MatchedRule;
pub use self::facts::{Connector, DEPLOYMENT, ENDPOINT_SLICE, EVENT, Facts, NAMESPACE, Surroundings};
pub use self::follow::{follow, follow_live};
pub use self::gate::Answer;
pub use self::health::{awaited, is_in_sync, own_health};
pub use self::host_check::{HostChecks, shortest_pause};
pub use self::kinds_read::is_read;
pub use self::link::Link;
pub use self::people::{Names, People};
pub use self::reach::{HostReach, Logins, PathReach, Reach};
pub use self::resource::ResourceFacts;
pub use self::result::{Access, Affected, Host, Outcome, Trace};
pub use self::services::Slice;
pub use self::site::SeenSite;
pub use self::state::{Health, State};
pub use self::summary::{HostState, Summary};
pub use self::targets::{Promise, Skip, Target, Targets, is_public_name};
pub use self::tunnel::{connector_link, tunnel_link};
pub use self::verdict::{Grant, Verdict};
pub use self::visitors::{
    BackendChange, Direction, Edit, Effect, Moment, NAMED_USERS, PersonChange, Question, Unjudged,
    VisitorChange, VisitorsView, split_by_cause,
};
pub use self::zone::zone_health;
