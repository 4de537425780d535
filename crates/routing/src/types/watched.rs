//! Defines the kinds that routing watches, and the choice of a tunnel for their objects.

use std::collections::{BTreeMap, BTreeSet};

use kinds::table::Scope;
use kinds::{Key, Resource};

/// Watched objects, by kind and key.
pub type Objects = BTreeMap<(&'static str, Key), Resource>;

/// A kind that is watched for routing.
#[derive(Clone, Copy, Debug)]
pub struct Watched {
    /// The kind, as written in `kind:`.
    pub kind: &'static str,
    /// Its plural. In lower case, this is the name of its API resource.
    pub plural: &'static str,
    /// Its `apiVersion`.
    pub api_version: &'static str,
    /// Whether its objects have a namespace.
    pub scope: Scope,
    /// The effect of a change to one of its objects.
    pub role: Role,
    /// Whether a CRD defines it, so that a cluster may lack it.
    pub is_optional: bool,
    /// Drops the fields that are never read.
    pub prune: fn(&mut Resource),
}

/// The part that a watched kind has in routing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It declares hosts, and gets a finalizer, a status and Events.
    Route,
    /// It is a route that others attach to.
    Parent,
    /// It can affect every route.
    Class,
    /// It affects the routes that reference it.
    Backend,
}

impl Watched {
    /// Whether its objects affect many routes, and so are part of the `source::Topology`.
    #[must_use]
    pub const fn is_shared(self) -> bool {
        matches!(self.role, Role::Parent | Role::Class)
    }
}

/// Whether kflare serves a route, and through which tunnel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    /// It is served through the default tunnel.
    DefaultTunnel,
    /// It is served through the tunnel of this Tunnel resource.
    Tunnel(Key),
    /// It is not served by kflare. If it was before, its rules and records are removed.
    Foreign,
    /// Like [`Self::Foreign`], because its class does not exist.
    ClassMissing,
    /// The parameters of its class are not a valid reference to a Tunnel.
    NoTunnel(String),
    /// kflare is about to create its Tunnel.
    Pending,
    /// Its class cannot be parsed for this reason. Without a reason, the route itself cannot be parsed.
    Unknown(Option<String>),
}

/// The part of a route that one tunnel serves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The tunnel.
    pub selection: Selection,
    /// The parents through which the route reaches it, oldest first.
    pub parents: Vec<Key>,
}

impl From<Selection> for Assignment {
    fn from(selection: Selection) -> Self {
        Self { selection, parents: Vec::new() }
    }
}

/// The part of the cluster that the operator watches. What is outside it is unknown rather than absent.
#[derive(Clone, Debug, Default)]
pub struct WatchScope {
    /// The watched namespaces. Empty means all.
    pub namespaces: BTreeSet<String>,
    /// Whether a label selector may hide Tunnels. It does not apply to routes.
    pub has_selector: bool,
    /// The labels that it reads.
    pub selector_keys: BTreeSet<String>,
}

impl WatchScope {
    /// Whether the objects of a namespace are not watched.
    #[must_use]
    pub fn excludes(&self, namespace: &str) -> bool {
        !self.namespaces.is_empty() && !self.namespaces.contains(namespace)
    }
}
