//! Defines a source of routes: the kinds that it watches, and how its objects become exposures and get their status.

use std::collections::BTreeSet;

use jiff::Timestamp;
use kinds::resource::Meta;
use kinds::{Key, Resource};
use model::{MemberId, Projection, RouteKey};
use serde_json::Value;

use super::Topology;
use super::declared_paths::DeclaredPaths;
use crate::types::{
    Assignment, Exposed, ExposureContext, Notice, RouteIdentity, Selection, SourceSettings, Watched,
};

/// A Kubernetes API through which users ask for routes.
#[derive(Debug)]
pub struct RouteSource {
    /// The kinds to watch, other than Services.
    pub watched: &'static [Watched],
    /// The kind that declares hosts.
    pub route: Watched,
    /// The kind that chooses the tunnel.
    pub class: Watched,
    /// The name, in logs and metrics, of the unit that reconciles one route.
    pub(crate) unit: &'static str,
    /// The finalizer that stays on a route until its rules and records are removed.
    pub(crate) finalizer: fn(&SourceSettings) -> &str,
    /// For messages: the fields that determine a route's class.
    pub(crate) class_fields: &'static str,
    /// For messages: the flags that determine which classes are served.
    pub(crate) class_flags: &'static str,
    /// The scheme of a route's origins unless an annotation sets it. Empty if each origin has its own.
    pub(crate) scheme: &'static str,
    /// Whether a new path needs a share of the host by default. A Gateway's listeners say who may attach routes.
    pub(crate) needs_share: bool,
    /// Corrects a route's misspelled protective annotations, given the value of `--deletion-guards`.
    pub(crate) correct: fn(&mut Meta, bool),
    /// Returns the objects of a kind that a route references.
    pub references: fn(&Resource, Watched) -> BTreeSet<Key>,
    /// Assigns a route to its tunnels.
    pub select: fn(&Resource, &Topology) -> Vec<Assignment>,
    /// See [`Topology::selections`].
    pub(crate) tunnels: fn(&Topology, bool) -> Vec<Selection>,
    /// Completes a route's metadata from that of a parent.
    pub(crate) inherit: fn(&mut Meta, &Meta),
    /// Resolves a route into its hosts, paths and origins. One that cannot be parsed is returned as held.
    pub(crate) expose: fn(&Resource, &Assignment, &Inputs<'_>) -> Exposed,
    /// Returns the requests that a route asks for.
    pub declared_paths: fn(&Resource) -> DeclaredPaths<'_>,
    /// Returns the address in a route's status, whichever controller wrote it.
    pub address: fn(&Resource) -> Option<&str>,
    /// Says why kflare does not serve a route, and whether the route seems meant for kflare.
    pub explain_unserved: fn(&Resource, &Topology) -> (String, bool),
    /// Whether a route is served without a finalizer, because it stays another controller's.
    pub is_published: fn(&Resource, &Topology) -> bool,
    /// Says how a route of another controller can get its login, and whether it certainly is another's. `None` if it is kflare's.
    pub(crate) login_advice: fn(&Resource, &Topology) -> Option<(String, bool)>,
    pub(crate) status: StatusForm,
}

/// The way in which the routes of a source show their state.
#[derive(Debug)]
pub(crate) enum StatusForm {
    /// Returns the status that shows whether a route is served at an address, or `None` if it already has it.
    Address(fn(&Resource, &str, bool) -> Option<Value>),
    Conditions(Reporter),
}

pub(crate) type Reporter = fn(&Resource, &Results<'_>) -> Report;

/// What a source may read besides the route.
pub(crate) struct Inputs<'a> {
    pub(crate) topology: &'a Topology,
    pub(crate) around: &'a ExposureContext<'a>,
    pub(crate) children: &'a dyn Children,
    /// The Cloudflare account of the route's tunnel, if it is known.
    pub(crate) account: Option<&'a str>,
}

/// Finds the routes that reference a parent.
pub(crate) trait Children {
    fn of(&self, parent: Key) -> Box<dyn Iterator<Item = Resource> + '_>;
    /// Whether one of them asks for Access.
    fn any_protected(&self, parent: Key) -> bool;
    /// The routes that may reference a ListenerSet.
    fn on_listener_sets(&self) -> Vec<Resource>;
    /// All GRPCRoutes, without their specs.
    fn grpc_routes(&self) -> Vec<&Resource>;
}

/// What the conditions of an object are computed from.
pub(crate) struct Results<'a> {
    pub(crate) inputs: &'a Inputs<'a>,
    pub(crate) time: Timestamp,
    /// The referenced Secrets that are missing or hold no certificate.
    pub(crate) invalid_certificates: &'a BTreeSet<Key>,
    /// Returns the state of the object's rules and records in a tunnel.
    pub(crate) synced: &'a dyn Fn(Selection) -> Progress,
    /// Returns the address of a tunnel, and whether requests can pass through it.
    pub(crate) tunnel: &'a dyn Fn(Selection) -> (Option<String>, Progress),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    Pending,
    Blocked(Notice),
    Done,
}

/// What an object should show.
#[derive(Debug, Default)]
pub(crate) struct Report {
    /// The fields of the status to write, if any has changed.
    pub(crate) status: Option<Value>,
    /// Whether the status is about to change again.
    pub(crate) is_pending: bool,
    /// Whether the object needs the finalizer even without hosts.
    pub(crate) needs_finalizer: bool,
    pub(crate) notices: Vec<Notice>,
}

impl RouteSource {
    /// Whether a route has kflare's finalizer.
    #[must_use]
    pub fn is_prepared(&self, route: &Resource, settings: &SourceSettings) -> bool {
        route.metadata.finalizers.iter().any(|name| name == (self.finalizer)(settings))
    }

    /// Identifies a route.
    #[must_use]
    pub fn key(&self, Key { namespace, name }: Key) -> RouteKey {
        RouteKey { namespace, name, kind: self.route.kind }
    }

    /// The identity and age of a route. One without a creation time is treated as the newest.
    pub(crate) fn identity_of(&self, object: &Resource) -> RouteIdentity {
        let created = object.metadata.creation_timestamp.unwrap_or(Timestamp::MAX);
        RouteIdentity { is_canary: false, created, key: self.key(object.key()) }
    }

    /// The member that stands for a route in the work queue.
    pub(crate) fn member(&self, key: &Key) -> MemberId {
        Projection::Route(self.unit).member(key.clone())
    }
}
