//! Follows a request from the zone to the Service, and decides what a visitor gets and who may enter. It never decides a write.
//!
//! The metrics, `kflare status`, `check`, `plan` and `sandbox --once` all get their verdict on a host from here, so they agree.
//! [`declared`] collects the [`Facts`] from the cluster, [`live`] adds what was just read from Cloudflare, and [`follow`] passes
//! each request of a host through them.
//!
//! Start in `follow.rs`, which explains the words, the flow and the guarantees. Then read `tracer.rs` for the steps of one request.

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
