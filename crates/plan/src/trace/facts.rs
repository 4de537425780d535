//! Defines [`Facts`], all that a trace knows. They are indexed by hostname, so that tracing one host does not scan all others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use ipnet::IpNet;
use kinds::{Key, Kind, Reason};

use super::health::Standing;
use super::policies::Admission;
use super::result::{Health, Link, State};
use super::warnings::{Warning, Warnings};
use crate::dns::host::covering;
use crate::model::MemberId;
use crate::routing::index::TunnelSource;

/// The kind of cloudflared's workload.
pub const DEPLOYMENT: &str = "Deployment";
/// The kind that lists a Service's Pods.
pub const ENDPOINT_SLICE: &str = "EndpointSlice";
/// The kind that carries findings to the commands.
pub const EVENT: &str = "Event";
/// The kind whose labels decide which routes a Gateway accepts.
pub const NAMESPACE: &str = "Namespace";

/// The key for applications and Worker routes with a wildcard, and for rules without a host.
pub(super) const ANY: &str = "*";

/// Ends a loop of records. Real chains have one or two aliases.
const ALIASES_MAX: usize = 8;

/// Whether a kind attaches one hostname to a product, as the custom domains of Workers, Pages and R2 do.
pub(super) fn is_custom_domain(kind: &Kind) -> bool {
    kind.identity.conflict == Reason::HostnameConflict && kind.identity.fixed_key
}

/// What applies to all hosts.
#[derive(Clone, Debug, Default)]
pub struct Surroundings {
    /// The sandbox runs no Pods, and serves pending zones.
    pub is_sandbox: bool,
    /// Whether the operator runs with `--observe-only`.
    pub observes_only: bool,
    /// Whether the operator has no available Pod.
    pub is_operator_stopped: bool,
    /// The kinds that could not be listed, and so are unknown rather than empty.
    pub unread: BTreeSet<&'static str>,
}

/// All that is known about the way of each host.
#[derive(Debug, Default)]
pub struct Facts {
    pub(super) surroundings: Surroundings,
    /// Boxed, because a B-tree's nodes are about half empty.
    pub(super) hosts: BTreeMap<String, Box<HostFacts>>,
    /// By domain name, each with the name and the health of its resource. A domain has two while it moves to another account.
    pub(super) zones: BTreeMap<String, Vec<(Key, Zone, Health)>>,
    pub(super) tunnels: BTreeMap<TunnelSource, Tunnel>,
    /// The tunnels, by the target of their CNAME records.
    pub(super) tunnel_targets: BTreeMap<String, TunnelSource>,
    /// The target of each host's CNAME.
    pub(super) cnames: BTreeMap<String, String>,
    /// The names that a CNAME points at.
    pub(super) aliases: BTreeSet<String>,
    pub(super) routes: BTreeMap<MemberId, Box<Route>>,
    pub(super) services: BTreeMap<Key, Service>,
    pub(super) private: Vec<PrivateRoute>,
    /// The objects that are being deleted, and so no longer ask for their hosts.
    pub(super) deleted: BTreeSet<MemberId>,
}

/// Everything that names one host.
#[derive(Debug, Default)]
pub(super) struct HostFacts {
    /// Whether kflare is meant to serve the host. Otherwise it is traced only on request.
    pub(super) is_listed: bool,
    /// Whether the tunnel has rules for it that stay for another cluster.
    pub(super) is_kept: bool,
    pub(super) records: Vec<Record>,
    pub(super) balancers: Vec<Balancer>,
    pub(super) publications: Vec<Publication>,
    pub(super) domains: Vec<Domain>,
    /// Each with one of its addresses.
    pub(super) applications: Vec<(String, Arc<Application>)>,
    pub(super) workers: Vec<WorkerRoute>,
    /// Oldest first.
    pub(super) routes: Vec<HostRoute>,
    pub(super) rules: Vec<Rule>,
    /// The objects that name the host but do not serve it, each with whether it seems meant to.
    pub(super) unserved: Vec<(Link, bool)>,
    /// The HTTPRoutes that a published Gateway serves.
    pub(super) published: Vec<Arc<PublishedRoute>>,
}

/// Adds to a list that nearly always has one item. A vector starts with room for four, for each of thousands of hosts.
pub(super) fn push<T>(list: &mut Vec<T>, item: T) {
    list.reserve_exact(list.is_empty().into());
    list.push(item);
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Zone {
    pub(super) state: ZoneState,
    /// Whether another provider has its name servers, and so decides which hosts reach Cloudflare.
    pub(super) is_partial: bool,
    pub(super) has_id: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ZoneState {
    Active,
    Paused,
    Pending { status: String, name_servers: Vec<String> },
}

#[derive(Debug)]
pub(super) struct Record {
    pub(super) id: MemberId,
    pub(super) health: Health,
    /// Unless it is in sync, the record in Cloudflare may differ from the rest of these facts.
    pub(super) standing: Standing,
    pub(super) zone: Option<Key>,
    pub(super) is_proxied: bool,
    /// The tunnel that it references.
    pub(super) tunnel: Option<Key>,
    /// The name or address that it points at.
    pub(super) content: String,
}

/// What one object asks a DNSPublisher for.
#[derive(Debug)]
pub(super) struct Publication {
    pub(super) link: Link,
    /// Empty if its records are left as they are.
    pub(super) targets: Vec<String>,
    pub(super) is_proxied: bool,
}

#[derive(Debug)]
pub(super) struct Domain {
    pub(super) link: Link,
    /// Whether Cloudflare creates the host's record.
    pub(super) has_record: bool,
    pub(super) is_attached: bool,
}

#[derive(Debug)]
pub(super) struct WorkerRoute {
    pub(super) link: Link,
    /// The two parts of its pattern.
    pub(super) host: String,
    pub(super) path: String,
    /// False if it only exempts the path from another route.
    pub(super) has_worker: bool,
}

#[derive(Debug)]
pub(super) struct Balancer {
    pub(super) id: MemberId,
    pub(super) health: Health,
    /// Whether it may differ in Cloudflare from the rest of these facts.
    pub(super) is_outdated: bool,
    pub(super) is_serving: bool,
    pub(super) is_proxied: Option<bool>,
    /// Whether the first healthy pool gets all requests.
    pub(super) takes_first: bool,
    /// In the order of preference, and without repeats.
    pub(super) pools: Vec<Pool>,
}

#[derive(Debug)]
pub(super) struct Pool {
    pub(super) link: Link,
    /// Whether its origins in Cloudflare may differ from these.
    pub(super) is_outdated: bool,
    /// False only if it is known to be drained or unhealthy.
    pub(super) takes_requests: bool,
    /// Whether it gets requests only while no other pool does.
    pub(super) is_fallback: bool,
    /// Its origins that are tunnels of this cluster, each with the Host header that it sets.
    pub(super) tunnels: Vec<(TunnelSource, Option<String>)>,
    /// The addresses of the others.
    pub(super) addresses: Vec<String>,
}

#[derive(Debug)]
pub(super) struct Application {
    pub(super) id: MemberId,
    /// Its own, or that of a policy.
    pub(super) health: Health,
    pub(super) audience: Option<String>,
    /// `None` unless it and its policies are in sync.
    pub(super) admission: Option<Admission>,
    pub(super) has_policy: bool,
    pub(super) is_open_on_purpose: bool,
}

#[derive(Debug)]
pub(super) struct Tunnel {
    pub(super) link: Link,
    /// Its name in Cloudflare.
    pub(super) name: String,
    /// As Cloudflare last reported it.
    pub(super) status: Option<String>,
    /// Whether kflare has stopped reading that status.
    pub(super) is_status_stale: bool,
    pub(super) asks_for_cloudflared: bool,
    /// Whether this cluster writes all of its rules, so that a missing one is an error.
    pub(super) has_known_rules: bool,
    pub(super) connector: Connector,
    /// Whether Cloudflare has just reported a connection, which is newer than all other facts.
    pub(super) is_connected: Option<bool>,
}

/// The cloudflared Deployment of a tunnel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Connector {
    /// The cluster has none that kflare knows, as this text says.
    Unknown(String),
    /// kflare should run it under this name, but it does not exist.
    Missing(Key),
    /// It has no available Pod.
    Unavailable {
        /// Its namespace and name.
        name: String,
        /// The cause and its fix.
        why: String,
    },
    /// It has an available Pod, and so a connection.
    Available {
        /// Its namespace and name.
        name: String,
        /// The number of its Pods, in words.
        pods: String,
        /// The ways in which it does not serve the tunnel's rules as they are meant.
        warnings: Vec<String>,
    },
}

/// An Ingress, HTTPRoute, published Gateway or TunnelConfiguration.
#[derive(Debug, Default)]
pub(super) struct Route {
    pub(super) was_served: bool,
    /// Whether the operator has confirmed its rules and records.
    pub(super) is_synced: bool,
    /// Set if its rules in Cloudflare may differ from its manifest.
    pub(super) held: Option<Health>,
    /// The problems of its manifest.
    pub(super) notices: Warnings,
    /// What the operator has reported.
    pub(super) reports: Warnings,
}

/// A route, as far as one host is concerned.
#[derive(Debug)]
pub(super) struct HostRoute {
    pub(super) id: MemberId,
    pub(super) tunnel: TunnelSource,
    pub(super) manages_dns: bool,
}

/// An HTTPRoute that another controller serves behind a published Gateway.
#[derive(Debug)]
pub(super) struct PublishedRoute {
    pub(super) id: MemberId,
    /// What that controller has against it, each with the name of the Gateway.
    pub(super) failures: Vec<(String, Health)>,
    pub(super) services: Vec<Key>,
}

/// A rule of a tunnel.
#[derive(Debug)]
pub(super) struct Rule {
    pub(super) tunnel: TunnelSource,
    pub(super) position: usize,
    pub(super) route: Option<MemberId>,
    /// Empty if it matches every host.
    pub(super) host: String,
    pub(super) path: Option<String>,
    pub(super) backend: Backend,
    /// The audiences whose tokens cloudflared requires, if it requires one.
    pub(super) audiences: Option<Vec<String>>,
    /// Whether its route asks for Access.
    pub(super) is_protected: bool,
}

/// What a rule does with a request.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Backend {
    /// It answers 404, because no route matches.
    NotFound,
    /// It answers with this status, as its manifest asks.
    Status(String),
    /// It answers with this status in place of a backend.
    Failing(String, Box<Health>),
    Service(Key, Option<u16>),
    /// It passes it to this address outside the cluster.
    Outside(String),
}

#[derive(Debug)]
pub(super) enum Service {
    Unwatched,
    Missing,
    ExternalName(String),
    /// Has the names of its ports, unless it is headless, and its EndpointSlices if they were read.
    Found(Option<Vec<(u16, String)>>, Option<Vec<Slice>>),
}

/// An EndpointSlice.
#[derive(Clone, Debug, Default)]
pub struct Slice {
    /// The names of its ports.
    pub ports: Vec<String>,
    /// The Pod of each endpoint, and whether it is ready.
    pub endpoints: Vec<(String, bool)>,
}

/// A TunnelRoute or a TunnelHostnameRoute.
#[derive(Debug)]
pub(super) struct PrivateRoute {
    pub(super) id: MemberId,
    pub(super) health: Health,
    /// Its network or hostname.
    pub(super) address: String,
    pub(super) network: Option<IpNet>,
    pub(super) tunnel: Option<TunnelSource>,
    pub(super) virtual_network: Option<String>,
}

impl Facts {
    /// The hosts and private networks that kflare is meant to serve.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let public = self.hosts.iter().filter(|(name, host)| host.is_listed && *name != ANY);
        let all = public.map(|(name, _)| name).chain(self.private.iter().map(|route| &route.address));
        BTreeSet::from_iter(all.map(String::as_str)).into_iter()
    }

    /// Counts the hosts for which a tunnel has a rule.
    #[must_use]
    pub fn hosts_through(&self, tunnel: &TunnelSource) -> usize {
        let is_through = |rule: &Rule| rule.tunnel == *tunnel && !rule.host.is_empty();
        self.hosts.values().filter(|host| host.rules.iter().any(is_through)).count()
    }

    /// The facts of a host and of the wildcards above it, most specific first.
    pub(super) fn covering(&self, host: &str) -> impl Iterator<Item = (&str, &HostFacts)> {
        let names = covering(host).skip(host.starts_with("*.").into());
        let found = names.filter_map(|name| self.hosts.get_key_value(&name));
        found.map(|(name, facts)| (name.as_str(), &**facts))
    }

    /// The facts whose rules, applications and Worker routes may match a host.
    pub(super) fn matching(&self, host: &str) -> impl Iterator<Item = &HostFacts> {
        self.covering(host).map(|(_, facts)| facts).chain(self.hosts.get(ANY).map(Box::as_ref))
    }

    /// Returns the unknown state if one of these kinds could not be listed.
    pub(super) fn unknown(&self, kinds: &[&str]) -> Option<Health> {
        let kind = kinds.iter().find(|kind| self.surroundings.unread.contains(**kind))?;
        Some(State::Unknown.because(format!("cannot read the kind {kind}")))
    }

    /// Returns the name at the end of the CNAMEs that start at this one.
    pub(super) fn last_alias<'f>(&'f self, name: &'f str) -> &'f str {
        let chain = std::iter::successors(Some(name), |name| self.cnames.get(*name).map(String::as_str));
        chain.take(ALIASES_MAX).last().unwrap_or(name)
    }

    pub(super) fn was_served(&self, route: &MemberId) -> bool {
        self.routes.get(route).is_some_and(|route| route.was_served)
    }

    pub(super) fn held(&self, route: &MemberId) -> Option<&Health> {
        self.routes.get(route)?.held.as_ref()
    }

    /// The problems of a route's manifest that concern this host.
    pub(super) fn notices(&self, route: &MemberId, host: &str) -> Vec<&Warning> {
        self.routes.get(route).map(|route| route.notices.of(host)).unwrap_or_default()
    }

    /// The same for what the operator has reported.
    pub(super) fn reports(&self, route: &MemberId, host: &str) -> Vec<&Warning> {
        self.routes.get(route).map(|route| route.reports.of(host)).unwrap_or_default()
    }
}
