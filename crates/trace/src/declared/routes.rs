//! Adds the routes, with the rules that they ask for and what the operator has reported about them.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::names::routing::{TUNNEL_DOMAIN, TUNNEL_KIND};
use kinds::{Reason, Resource, names};
use model::dns::tunnel_target;
use model::finding::{Impact, Scope, Step, is_unwritten};
use model::policy::BEFORE_RESUMING;
use model::{Event, MemberId, RouteKey};
use routing::index::view::{Routed, RoutingView};
use routing::index::{Index, TunnelSource};
use routing::source::{RouteSource, SOURCES, Topology, was_served};
use routing::tunnel::ungranted::close_reported;
use routing::types::{
    Exposed, HoldReason, HostOwnership, Notice, Objects, PathOutcome, Role, RouteState, RoutingConfig,
    SERVICE, Severity, Unshared, WatchScope,
};

use super::directory::Resources;
use super::rules::{self, Withheld, add_notices};
use super::{https, refusals, unserved};
use crate::facts::{self, Connector, Facts, HostRoute, Route, push};
use crate::health::NOT_RECONCILED;
use crate::link::Link;
use crate::resource::Details;
use crate::state::{Health, State};
use crate::warnings::Warning;

/// The routes of a cluster.
#[derive(Debug)]
pub struct Routes {
    config: Arc<RoutingConfig>,
    view: RoutingView,
    topology: Topology,
    /// Every Ingress and HTTPRoute as JSON, also those of other controllers, and whether it has kflare's finalizer.
    objects: Vec<(RouteKey, Arc<[u8]>, bool)>,
    /// The deleted routes that the operator's view still serves, until their grace period ends.
    lingering: Vec<RouteKey>,
    /// For each route, the Events that still apply, and whether it is in sync.
    pub reports: Vec<(MemberId, Vec<Event>, bool)>,
    /// The ID of the default tunnel, if it is known apart from the routes.
    pub default_tunnel: Option<String>,
    /// The hosts that the default tunnel serves only for another cluster, separated by commas.
    pub kept_hosts: String,
    /// The hosts of published Gateways that are kept out of DNS.
    pub blocked_hosts: BTreeSet<String>,
}

impl Routes {
    /// Takes the objects that a command has listed, and their view.
    #[must_use]
    pub fn new(config: &RoutingConfig, scope: WatchScope, view: RoutingView, objects: &Objects) -> Self {
        let stored = objects.iter().filter_map(|((kind, key), object)| {
            let source = RouteSource::of(kind).filter(|source| source.route.role == Role::Route)?;
            let is_prepared = source.is_prepared(object, &config.sources);
            Some((source.key(key.clone()), serde_json::to_vec(object).ok()?.into(), is_prepared))
        });
        Self {
            config: Arc::new(config.clone()),
            view,
            topology: Topology { scope, ..Topology::of(config, objects) },
            objects: stored.collect(),
            lingering: Vec::new(),
            reports: Vec::new(),
            default_tunnel: None,
            kept_hosts: String::new(),
            blocked_hosts: BTreeSet::new(),
        }
    }

    /// Shares the operator's routes. Returns `None` until they have been listed.
    #[must_use]
    pub fn of_index(index: &Index) -> Option<Self> {
        let routes = index.routes().filter(|(source, ..)| source.route.role == Role::Route);
        let default = index.of(&TunnelSource::Default);
        let reports = index
            .standing_events()
            .map(|(route, events, is_synced)| (route.member(), events.to_vec(), is_synced));
        Some(Self {
            config: Arc::clone(&index.settings().config),
            view: index.view()?,
            topology: Topology {
                scope: index.topology().scope.clone(),
                ..Topology::of(&index.settings().config, &index.topology().objects)
            },
            objects: routes
                .map(|(source, key, row)| (source.key(key.clone()), Arc::clone(&row.bytes), row.is_prepared))
                .collect(),
            lingering: index.lingering_routes().collect(),
            reports: reports.collect(),
            default_tunnel: index.default_tunnel_id().map(str::to_owned),
            kept_hosts: default.and_then(|served| served.rules.noted_hosts.clone()).unwrap_or_default(),
            blocked_hosts: index.memory().marks.blocked_hosts(),
        })
    }

    /// Whether each host belongs to one namespace.
    pub(super) fn has_host_owners(&self) -> bool {
        self.config.host_ownership == HostOwnership::Namespace
    }

    /// Returns the Ingresses that keep paths on another namespace's host only because they are live.
    #[must_use]
    pub fn unshared(mut self) -> Vec<Unshared> {
        refusals::apply(&mut self.view, &self.reports);
        self.view.unshared
    }

    pub(super) fn cluster_domain(&self) -> &str {
        &self.config.cluster_domain
    }
}

pub(super) fn add(facts: &mut Facts, routes: Routes, all: &Resources<'_>) {
    let Routes {
        config,
        mut view,
        topology,
        objects,
        lingering,
        reports,
        default_tunnel,
        kept_hosts,
        blocked_hosts,
    } = routes;
    if let Some(flags) = &config.flags {
        add_default_tunnel(facts, all, &flags.name, default_tunnel.as_deref());
    }
    if config.host_ownership == HostOwnership::Routes {
        refusals::apply(&mut view, &reports);
    }
    facts.keep_hosts(&kept_hosts);
    facts.deleted.extend(lingering.iter().map(RouteKey::member));
    for (id, events, is_synced) in reports {
        let route = facts.routes.entry(id).or_default();
        route.is_synced = is_synced;
        for Event { reason, note, finding, .. } in events {
            if let Some(finding) = finding {
                route.reports.add(Warning { reason, finding: *finding, message: note });
            }
        }
    }
    // An HTTPRoute has its address from its Gateway. After a move to a Gateway that waits, only its finalizer remains.
    for (key, ..) in objects.iter().filter(|(key, _, is_prepared)| *is_prepared && !has_address(key.kind)) {
        facts.routes.entry(key.member()).or_default().was_served = true;
    }
    add_notices(facts, view.apart.iter().map(|(route, notice)| (route, notice)));
    view.exposed.sort_by(|a, b| a.exposed.route.cmp(&b.exposed.route));
    for Routed { source, exposed } in &mut view.exposed {
        // The commands know only the default tunnel that the flags name, and all traces must agree.
        source.take_if(|source| matches!(source, TunnelSource::Previous(_)));
        let of_class = view.class_tunnels.get(&exposed.route.key).cloned();
        let tunnel = source.get_or_insert(of_class.map_or(TunnelSource::Default, TunnelSource::Tunnel));
        if exposed.restrictions.is_some() {
            apply_restrictions(facts, Arc::make_mut(exposed));
        }
        add_route(facts, exposed, tunnel, &blocked_hosts);
    }
    let incomplete = leave_shared_hosts(facts, &mut view);
    add_tunnels(facts, &mut view, all);
    let mut resolved = unserved::Resolved::new();
    for Routed { exposed, .. } in &view.exposed {
        https::add(facts, exposed);
        push(resolved.entry(exposed.route.key.member()).or_default(), exposed);
    }
    for (key, stored, _) in objects {
        let Some(source) = RouteSource::of(key.kind) else { continue };
        // The view has all that most Ingresses ask for, which then need not be parsed. A listener may drop hosts of an HTTPRoute.
        let is_complete = resolved
            .get(&key.member())
            .is_some_and(|all| all.iter().all(|exposed| has_all_requests(exposed)));
        if source.route.is_optional || !is_complete || incomplete.contains(&key) {
            let object: Resource = serde_json::from_slice(&stored).unwrap_or_default();
            unserved::Manifest { source, object: &object, topology: &topology, resolved: &resolved }
                .add(facts);
        }
    }
}

/// Whether no host and no path of a route was left out.
fn has_all_requests(exposed: &Exposed) -> bool {
    exposed.hosts.is_some()
        && exposed.skipped_hosts.is_empty()
        && exposed.denied_hosts.is_empty()
        && exposed.paths.iter().all(|path| !matches!(path.outcome, PathOutcome::Refused(_)))
}

/// Takes from each invalid route that has never been served the hosts that other routes serve, and returns those routes. Its
/// rules are not in the tunnel, so its requests meet theirs. A protected route keeps them, because its paths are closed.
fn leave_shared_hosts(facts: &mut Facts, view: &mut RoutingView) -> BTreeSet<RouteKey> {
    let mut changed = BTreeSet::new();
    for Routed { exposed, .. } in &mut view.exposed {
        let is_unwritten = |route: &MemberId| facts.held(route).is_some_and(|held| held.outage.is_some());
        let id = exposed.route.key.member();
        if exposed.standing != RouteState::Held(HoldReason::BadAnnotation)
            || exposed.access.is_some()
            || !is_unwritten(&id)
        {
            continue;
        }
        let is_shared = |host: &&String| {
            facts.covering(host).flat_map(|(_, named)| &named.routes).any(|route| !is_unwritten(&route.id))
        };
        let shared = BTreeSet::from_iter(exposed.hosts.iter().flatten().filter(is_shared).cloned());
        for host in &shared {
            facts.host_mut(host).routes.retain(|route| route.id != id);
            changed.insert(exposed.route.key.clone());
        }
        Arc::make_mut(exposed).without_hosts(|host| shared.contains(host));
    }
    changed
}

/// Adds the rules of each tunnel.
fn add_tunnels(facts: &mut Facts, view: &mut RoutingView, all: &Resources<'_>) {
    let (mut tunnels, mut withheld) = (BTreeSet::new(), Withheld::new());
    for Routed { source, exposed } in &mut view.exposed {
        tunnels.extend(source.clone());
        // Only Cloudflare has the rules of a held route, so those of its manifest are shown. Whether a path is withheld depends
        // on the live rules too.
        if exposed.standing != RouteState::Served || !exposed.withheld.is_empty() {
            let exposed = Arc::make_mut(exposed);
            exposed.standing = RouteState::Served;
            withheld.entry(exposed.route.key.clone()).or_default().append(&mut exposed.withheld);
        }
    }
    view.addresses =
        facts.tunnel_targets.iter().map(|(address, tunnel)| (tunnel.clone(), address.clone())).collect();
    view.balanced.clear();
    for (tunnel, host) in super::resources::tunnel_origins(facts, all) {
        view.balanced.entry(tunnel).or_default().insert(host);
    }
    tunnels
        .extend(view.balanced.keys().filter(|tunnel| !view.kept_for_balancers(tunnel).is_empty()).cloned());
    put_waiting_routes_last(facts);
    for tunnel in tunnels {
        for route in view.kept_for_shared_hosts(&tunnel) {
            for host in route.hosts.iter().flatten() {
                let entries = facts.host_mut(host).routes.iter_mut();
                entries
                    .filter(|entry| entry.id == route.route.key.member())
                    .for_each(|entry| entry.tunnel = tunnel.clone());
            }
        }
        rules::add(facts, &view.through(&tunnel), &tunnel, &withheld);
    }
}

/// Leaves a route with the rules that visitors can reach. Which restrictions apply depends on the live rules, so the operator's
/// Warnings decide.
fn apply_restrictions(facts: &Facts, route: &mut Exposed) {
    let id = route.route.key.member();
    let is_closed = |host: &str| {
        facts.reports(&id, host).iter().any(|warning| warning.reason == Reason::BackendUnavailable)
    };
    close_reported(route, is_closed);
    let idle = route.restrictions.take().map(|restrictions| restrictions.idle_hosts).unwrap_or_default();
    route.deny_hosts(|host, _| {
        Some(Notice::of_source(
            Severity::Blocking,
            Reason::HostNotAllowed,
            Scope::host(host),
            idle.get(host)?.clone(),
        ))
    });
}

/// The first route of a host decides its tunnel. That is the oldest, unless the operator reports that it waits for another.
fn put_waiting_routes_last(facts: &mut Facts) {
    let Facts { hosts, routes, .. } = facts;
    for (host, named) in hosts.iter_mut().filter(|(_, named)| named.routes.len() > 1) {
        let waits = |warning: &&Warning| {
            warning.reason == Reason::DNSRecordConflict && warning.finding.impact == Impact::Waits
        };
        named.routes.sort_by_cached_key(|entry| {
            routes.get(&entry.id).is_some_and(|route| route.reports.of(host).iter().any(waits))
        });
    }
}

fn add_default_tunnel(facts: &mut Facts, all: &Resources<'_>, name: &str, id: Option<&str>) {
    // A Tunnel that stands for the default tunnel shows what Cloudflare last said about it.
    let status = all.iter().find_map(|resource| match &resource.details {
        Details::Tunnel(tunnel) if id.is_some() && tunnel.id.as_deref() == id && !tunnel.is_status_stale => {
            tunnel.status.clone()
        }
        _ => None,
    });
    // Without its class, a route may use any tunnel.
    let classes = Vec::from_iter(SOURCES.iter().map(|source| source.class.kind));
    let link = match facts.unknown(&classes) {
        Some(unknown) if facts.surroundings.is_confined => Link::new(Step::Tunnel, "(of the class)", unknown),
        _ => Link::new(Step::Tunnel, format!("{name} (default tunnel)").trim(), Health::UNCHECKED),
    };
    let tunnel = facts::Tunnel {
        link,
        name: name.to_owned(),
        id: id.map(str::to_owned),
        status,
        is_status_stale: false,
        asks_for_cloudflared: false,
        has_routes: false,
        has_known_rules: !name.is_empty(),
        connector: Connector::Unknown(String::new()),
        is_connected: None,
    };
    facts.tunnels.insert(TunnelSource::Default, tunnel);
    facts.tunnel_targets.extend(id.map(|id| (tunnel_target(id), TunnelSource::Default)));
}

fn add_route(facts: &mut Facts, exposed: &Exposed, tunnel: &TunnelSource, blocked_hosts: &BTreeSet<String>) {
    let (key, id) = (&exposed.route.key, exposed.route.key.member());
    add_notices(facts, exposed.notices.iter().map(|notice| (key, notice)));
    if let Some(address) = exposed.address.as_ref().filter(|address| address.ends_with(TUNNEL_DOMAIN))
        && *tunnel == TunnelSource::Default
        && facts.tunnel_targets.values().all(|known| known != tunnel)
    {
        facts.tunnel_targets.insert(address.clone(), TunnelSource::Default);
        if let Some(known) = facts.tunnels.get_mut(tunnel) {
            known.id = address.split('.').next().map(str::to_owned);
        }
    }
    facts.closed_logins.extend(exposed.closed_logins().map(|host| (id.clone(), host.to_owned())));
    if exposed.standing == RouteState::Going {
        facts.deleted.insert(id.clone());
    }
    if exposed.standing == RouteState::Held(HoldReason::Paused) {
        facts.paused.insert(id.clone());
    }
    let unread = facts.unknown(&[TUNNEL_KIND, SERVICE.kind]);
    let route = facts.routes.entry(id.clone()).or_default();
    route.was_served |= was_served(key.kind, &Resource::default(), std::iter::once(exposed));
    let held = if facts.surroundings.observes_only {
        Some(State::Warning.because("changes are not applied, because the operator runs with --observe-only"))
    } else {
        hold(route, exposed, unread)
    };
    route.held = held.or(route.held.take());
    for host in exposed.hosts.iter().flatten() {
        let manages_dns = exposed.wants_record(host) && !blocked_hosts.contains(host);
        push(
            &mut facts.host_mut(host).routes,
            HostRoute { id: id.clone(), tunnel: tunnel.clone(), manages_dns },
        );
    }
}

/// Whether kflare writes an address into the status of each route of this kind that it serves.
fn has_address(kind: &str) -> bool {
    RouteSource::of(kind).is_some_and(|source| !source.route.is_optional)
}

/// Returns why the rules of a route in Cloudflare may differ from its manifest.
fn hold(route: &Route, exposed: &Exposed, unread: Option<Health>) -> Option<Health> {
    // Of the routes that kflare gives an address, one without has never been served.
    let is_new = has_address(exposed.route.key.kind) && !route.was_served;
    let unreconciled = || {
        let blocking = |warning: &&Warning| {
            is_unwritten(warning.reason)
                || warning.reason == Reason::Standby
                || !warning.finding.elsewhere.is_empty()
        };
        match route.reports.all().iter().find(blocking) {
            Some(failure) => failure.health("", route.was_served),
            None => Health::down(Reason::NotReconciled, NOT_RECONCILED),
        }
    };
    Some(match &exposed.standing {
        RouteState::Served if !is_new => return None,
        RouteState::Served | RouteState::Held(HoldReason::MissingFinalizer) => unreconciled(),
        RouteState::Going => State::Warning.because("being deleted"),
        RouteState::Held(HoldReason::Paused) => {
            let why = "paused or observed, so changes are not applied";
            if is_new {
                let fix = format!("remove annotation {} or {}", names::PAUSED, names::MANAGEMENT_POLICY);
                Health::down(Reason::Paused, format!("{why}; {fix}"))
            } else {
                State::Warning.because(format!("{why}; {BEFORE_RESUMING}"))
            }
        }
        RouteState::Held(_) => unread.unwrap_or_else(|| match route.notices.all().first() {
            Some(notice) => notice.judge("", route.was_served, &notice.message),
            None if route.was_served => {
                State::Warning.because(format!("the last change is {NOT_RECONCILED}"))
            }
            None => unreconciled(),
        }),
    })
}
