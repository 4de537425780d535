//! Defines [`Facts`], all that a trace knows. They are indexed by hostname, so that tracing one host does not scan all others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use ipnet::IpNet;
use kinds::names::routing::{CUSTOM_HOSTNAME_KIND, WORKER_ROUTE_KIND};
use kinds::{Key, Kind, Reason};
use model::MemberId;
use model::dns::host::covering;
use routing::index::TunnelSource;
use routing::source::DeclaredPath;

use crate::aliases::ALIASES_MAX;
use crate::checked::{ACTIVE, Findings, PAUSED};
use crate::custom_hostname::Customer;
use crate::gate::Gate;
use crate::health::{Standby, Standing};
use crate::link::Link;
use crate::policies::{Admission, Directory};
use crate::rule::{TracedRule, Unserved};
use crate::services::Backends;
use crate::site::{Site, SiteId};
use crate::state::{Health, State};
use crate::warnings::{Warning, Warnings};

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

/// Whether a kind attaches one hostname to a product, as the custom domains of Workers, Pages and R2 do.
pub(super) fn is_custom_domain(kind: &Kind) -> bool {
    kind.identity.conflict == Reason::HostnameConflict
        && kind.identity.fixed_key
        && kind.name != CUSTOM_HOSTNAME_KIND
}

/// Whether a kind is a custom domain or a Worker route.
pub(super) fn is_attachment(kind: &Kind) -> bool {
    kind.name == WORKER_ROUTE_KIND || is_custom_domain(kind)
}

/// Whether an attachment can refer to a kind, as to a Worker.
pub(super) fn is_site(kind: &Kind) -> bool {
    let attachments = kinds::KINDS.iter().filter(|other| is_attachment(other));
    attachments.flat_map(|attachment| attachment.references).any(|reference| reference.kind == kind.name)
}

/// What applies to all hosts.
#[derive(Clone, Debug, Default)]
pub struct Surroundings {
    /// The sandbox runs no Pods, and serves pending zones.
    pub is_sandbox: bool,
    /// Whether the operator runs with `--observe-only`.
    pub observes_only: bool,
    /// Whether any account is frozen.
    pub has_frozen_account: bool,
    /// Whether the operator has no available Pod.
    pub is_operator_stopped: bool,
    /// The kinds that could not be listed, and so are unknown rather than empty.
    pub unread: BTreeSet<&'static str>,
    /// Whether only the user's own namespaces were read. Their objects are known even if the kind is `unread`.
    pub is_confined: bool,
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
    /// The names that a CNAME points at, and the origins of customers' hosts.
    pub(super) aliases: BTreeSet<String>,
    /// The Host headers that load balancers send to tunnels in place of the visitor's.
    pub(super) origin_hosts: BTreeSet<String>,
    pub(super) routes: BTreeMap<MemberId, Box<Route>>,
    pub(super) backends: Backends,
    pub(super) directory: Arc<Directory>,
    pub(super) private: Vec<PrivateRoute>,
    pub(super) sites: BTreeMap<SiteId, Site>,
    /// The site of each Worker, project and bucket, and of each of their custom domains and routes.
    pub(super) site_of: BTreeMap<MemberId, SiteId>,
    /// The open addresses of the sites, which are hosts too.
    pub(super) addresses: BTreeMap<String, SiteId>,
    /// The subdomain at `workers.dev` of each CloudflareAccount, if an application shows it.
    pub(super) subdomains: BTreeMap<String, String>,
    /// The objects that are being deleted, and so no longer ask for their hosts.
    pub(super) deleted: BTreeSet<MemberId>,
    /// The routes whose login annotation is not in effect, each with the host that is closed for that.
    pub(super) closed_logins: BTreeSet<(MemberId, String)>,
    /// The objects that `kflare.dev/reconcile-at` does not wake.
    pub(super) paused: BTreeSet<MemberId>,
    /// What the last host check has found.
    pub(super) checked: Findings,
}

/// Everything that names one host.
#[derive(Debug, Default)]
pub(super) struct HostFacts {
    /// Whether kflare is meant to serve the host. Otherwise it is traced only on request.
    pub(super) is_listed: bool,
    /// Whether the tunnel has rules for it that stay for another cluster.
    pub(super) is_kept: bool,
    pub(super) records: Vec<HostRecord>,
    pub(super) balancers: Vec<Balancer>,
    pub(super) publications: Vec<Publication>,
    pub(super) domains: Vec<Domain>,
    pub(super) customers: Vec<Customer>,
    /// Each with one of its addresses.
    pub(super) applications: Vec<(String, Arc<Application>)>,
    pub(super) workers: Vec<WorkerRoute>,
    /// Oldest first.
    pub(super) routes: Vec<HostRoute>,
    pub(super) rules: Vec<TracedRule>,
    pub(super) unserved: Vec<Unserved>,
    /// The HTTPRoutes that a published Gateway serves.
    pub(super) published: Vec<Arc<PublishedRoute>>,
    /// Set if a route asks for HTTPS, with what the operator says about plain HTTP.
    pub(super) https: Option<Box<Health>>,
    /// Set if a route asks a Gateway of kflare for it in vain. That is no outage, because any namespace can do so.
    pub(super) refusal: Option<Box<str>>,
}

impl HostFacts {
    /// The objects that serve the host.
    pub(super) fn holders(&self) -> impl Iterator<Item = &MemberId> {
        let of_links = self.publications.iter().map(|publication| &publication.link);
        let of_links = of_links.chain(self.domains.iter().map(|domain| &domain.link));
        let routes = self.routes.iter().map(|route| &route.id);
        let ids = routes.chain(self.published.iter().map(|route| &route.id));
        let ids = ids.chain(self.records.iter().map(|record| &record.id));
        let ids = ids.chain(self.balancers.iter().map(|balancer| &balancer.id));
        let ids = ids.chain(self.customers.iter().map(|customer| &customer.id));
        ids.chain(of_links.filter_map(|link| link.object.as_ref()))
    }

    /// Whether a manifest asks for the name to resolve.
    pub(super) fn asks_for_record(&self) -> bool {
        !self.records.is_empty()
            || self.balancers.iter().any(|balancer| balancer.is_serving)
            || self.publications.iter().any(|publication| !publication.targets.is_empty())
            || self.domains.iter().any(|domain| domain.has_record && domain.is_attached)
            || self.routes.iter().any(|route| route.manages_dns)
    }
}

/// Stands for a tunnel that is not this cluster's. No Tunnel has an empty namespace.
pub(super) fn foreign_tunnel(id: &str) -> TunnelSource {
    TunnelSource::Tunnel(Key::new("", id))
}

pub(super) fn is_foreign(tunnel: &TunnelSource) -> bool {
    matches!(tunnel, TunnelSource::Tunnel(key) if key.namespace.is_empty())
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
    /// The names that its Zone says have an edge certificate.
    pub(super) certificates: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ZoneState {
    Active,
    Paused,
    Pending { status: String, name_servers: Vec<String> },
}

impl ZoneState {
    /// What a host check calls it.
    pub(super) fn name(&self) -> &str {
        match self {
            Self::Active => ACTIVE,
            Self::Paused => PAUSED,
            Self::Pending { status, .. } => status,
        }
    }
}

#[derive(Debug)]
pub(super) struct HostRecord {
    pub(super) id: MemberId,
    pub(super) health: Health,
    /// Unless it is in sync, the record in Cloudflare may differ from the rest of these facts.
    pub(super) standing: Standing,
    pub(super) standby: Option<Box<Standby>>,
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
    pub(super) is_disabled: bool,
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
    /// What its spec asks for, unless that leaves it to the dashboard.
    pub(super) enabled: Option<bool>,
    pub(super) is_proxied: Option<bool>,
    /// Whether the first healthy pool gets all requests.
    pub(super) takes_first: bool,
    /// In the order of preference, and without repeats.
    pub(super) pools: Vec<Pool>,
}

#[derive(Debug)]
pub(super) struct Pool {
    pub(super) link: Link,
    pub(super) id: Option<String>,
    /// Whether its origins in Cloudflare may differ from these.
    pub(super) is_outdated: bool,
    /// False only if it is known to be drained or unhealthy.
    pub(super) takes_requests: bool,
    /// Whether it may serve as the fallback pool, which gets requests whatever its health.
    pub(super) may_serve: bool,
    /// Whether it gets requests only while no other pool does.
    pub(super) is_fallback: bool,
    /// Its origins that are tunnels of this cluster, each with the Host header that it sets.
    pub(super) tunnels: Vec<(TunnelSource, Option<String>)>,
    /// The addresses of the others.
    pub(super) addresses: Vec<String>,
}

#[derive(Clone, Debug)]
pub(super) struct Application {
    pub(super) id: MemberId,
    /// Its own, or that of a policy.
    pub(super) health: Health,
    pub(super) audience: Option<String>,
    /// `None` unless it and its policies are in sync.
    pub(super) admission: Option<Admission>,
    /// Whom its manifests admit, whether they are in sync or not. `None` if they only observe it.
    pub(super) intended: Option<Admission>,
    pub(super) gate: Arc<Gate>,
    pub(super) has_policy: bool,
    /// Whether it may have a policy that exists only within it.
    pub(super) has_own_policy: bool,
    pub(super) is_open_on_purpose: bool,
}

#[derive(Debug)]
pub(super) struct Tunnel {
    pub(super) link: Link,
    /// Its name and its ID in Cloudflare.
    pub(super) name: String,
    pub(super) id: Option<String>,
    /// As Cloudflare last reported it.
    pub(super) status: Option<String>,
    /// Whether kflare has stopped reading that status.
    pub(super) is_status_stale: bool,
    pub(super) asks_for_cloudflared: bool,
    /// Whether routes use it, so that kflare runs its cloudflared.
    pub(super) has_routes: bool,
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
    pub(super) paths: Vec<DeclaredPath>,
}

/// A TunnelRoute or a TunnelHostnameRoute.
#[derive(Debug)]
pub(super) struct PrivateRoute {
    pub(super) id: MemberId,
    pub(super) health: Health,
    pub(super) standby: Option<Box<Standby>>,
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
        BTreeSet::from_iter(all.chain(self.addresses.keys()).map(String::as_str)).into_iter()
    }

    /// Counts the hosts for which a tunnel has a rule.
    #[must_use]
    pub fn hosts_through(&self, tunnel: &TunnelSource) -> usize {
        let is_through = |rule: &TracedRule| rule.tunnel == *tunnel && !rule.host.is_empty();
        self.hosts.values().filter(|host| host.rules.iter().any(is_through)).count()
    }

    /// Whether any tunnel has a rule for exactly this host.
    pub(super) fn has_rule(&self, host: &str) -> bool {
        self.hosts.get(host).is_some_and(|named| !named.rules.is_empty())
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
        let place = if self.surroundings.is_confined { " outside your namespace" } else { "" };
        Some(State::Unknown.because(format!("cannot read the kind {kind}{place}")))
    }

    /// Returns the name at the end of the CNAMEs that start at this one.
    pub(super) fn last_alias<'f>(&'f self, name: &'f str) -> &'f str {
        self.cname_chain(name).last().unwrap_or(name)
    }

    /// Returns this name, and each one that its CNAMEs lead to. The link of a host says if they have no end.
    pub(super) fn cname_chain<'f>(&'f self, name: &'f str) -> impl Iterator<Item = &'f str> {
        std::iter::successors(Some(name), |name| self.cnames.get(*name).map(String::as_str))
            .take(ALIASES_MAX + 1)
    }

    /// Returns the ID of a tunnel, once it has one.
    pub(super) fn tunnel_id<'f>(&'f self, tunnel: &'f TunnelSource) -> Option<&'f str> {
        match tunnel {
            TunnelSource::Tunnel(key) if is_foreign(tunnel) => Some(key.name.as_str()),
            _ => self.tunnels.get(tunnel)?.id.as_deref(),
        }
    }

    /// The objects that serve a host, have a rule for it or cover it with their login, and the sites behind it.
    pub(super) fn on_way(&self, host: &str) -> BTreeSet<&MemberId> {
        let mut objects = BTreeSet::new();
        for named in self.matching(host) {
            objects.extend(named.holders());
            objects.extend(named.rules.iter().filter_map(|rule| rule.route.as_ref()));
            objects.extend(named.applications.iter().map(|(_, application)| &application.id));
            objects.extend(named.workers.iter().filter_map(|route| route.link.object.as_ref()));
        }
        let attached = objects.iter().filter_map(|object| self.site_of.get(*object));
        let sites = attached.chain(self.addresses.get(host)).filter_map(|id| self.sites.get(id));
        objects.extend(Vec::from_iter(sites.map(|site| &site.object)));
        objects
    }

    /// Whether a name is only there for other hosts to point at.
    pub(super) fn is_only_alias(&self, host: &str) -> bool {
        self.aliases.contains(host) && !self.has_rule(host)
    }

    /// Whether the operator has confirmed the rules and records of a route.
    #[must_use]
    pub fn is_synced(&self, route: &MemberId) -> bool {
        self.routes.get(route).is_some_and(|route| route.is_synced)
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
