//! Adds the routes, with the rules that they ask for and what the operator has reported about them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::routing::{PARAMETERS_KIND, TUNNEL_DOMAIN};
use kinds::{Reason, Resource, names};
use serde_json::Value;

use super::directory::Resources;
use super::unserved;
use crate::dns::tunnel_target;
use crate::model::finding::{Impact, Scope, Step};
use crate::model::{Event, MemberId, RouteKey};
use crate::routing::index::view::{Routed, RoutingView};
use crate::routing::index::{Index, TunnelSource};
use crate::routing::model::{
    Exposed, HoldReason, HostOwnership, Notice, Objects, Path, PathOutcome, Role, RouteState, RoutingConfig,
    SERVICE, Severity, WatchScope,
};
use crate::routing::source::{RouteSource, Topology, was_served};
use crate::routing::tunnel::rules::assemble;
use crate::routing::tunnel::ungranted::close_reported;
use crate::trace::facts::{self, Connector, Facts, HostRoute, Route, Rule, push};
use crate::trace::health::NOT_RECONCILED;
use crate::trace::resource::{Details, WrittenRule};
use crate::trace::result::{Health, State};
use crate::trace::services::Backend;
use crate::trace::warnings::Warning;

/// The routes of a cluster.
#[derive(Debug)]
pub struct Routes {
    config: Arc<RoutingConfig>,
    view: RoutingView,
    topology: Topology,
    /// Every Ingress and HTTPRoute as JSON, also those of other controllers, and whether it has kflare's finalizer.
    objects: Vec<(RouteKey, Arc<[u8]>, bool)>,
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
            config: Arc::clone(&index.config),
            view: index.view()?,
            topology: Topology {
                scope: index.topology.scope.clone(),
                ..Topology::of(&index.config, &index.topology.objects)
            },
            objects: routes
                .map(|(source, key, row)| (source.key(key.clone()), Arc::clone(&row.bytes), row.is_prepared))
                .collect(),
            reports: reports.collect(),
            default_tunnel: index.default_tunnel_id().map(str::to_owned),
            kept_hosts: default.and_then(|served| served.rules.noted_hosts.clone()).unwrap_or_default(),
            blocked_hosts: index.marks.blocked_hosts(),
        })
    }

    /// Whether each host belongs to one namespace.
    pub(super) fn has_host_owners(&self) -> bool {
        self.config.host_ownership == HostOwnership::Namespace
    }

    pub(super) fn cluster_domain(&self) -> &str {
        &self.config.cluster_domain
    }
}

pub(super) fn add(facts: &mut Facts, routes: Routes, all: &Resources<'_>) {
    let Routes { config, mut view, topology, objects, reports, default_tunnel, kept_hosts, blocked_hosts } =
        routes;
    if let Some(flags) = &config.flags {
        add_default_tunnel(facts, all, &flags.name, default_tunnel.as_deref());
    }
    facts.keep_hosts(&kept_hosts);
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
    let (mut tunnels, mut complete) = (BTreeSet::new(), BTreeSet::new());
    for Routed { source, exposed } in &mut view.exposed {
        let of_class = view.class_tunnels.get(&exposed.route.key).cloned();
        let tunnel = source.get_or_insert(of_class.map_or(TunnelSource::Default, TunnelSource::Tunnel));
        tunnels.insert(tunnel.clone());
        if exposed.restrictions.is_some() {
            apply_restrictions(facts, Arc::make_mut(exposed));
        }
        add_route(facts, exposed, tunnel, &blocked_hosts);
        // Only Cloudflare has the rules of a held route, so those of its manifest are shown. Whether a path is withheld
        // depends on the live rules too, and so is left to the operator's Warning.
        if exposed.standing != RouteState::Served || !exposed.withheld.is_empty() {
            let exposed = Arc::make_mut(exposed);
            exposed.standing = RouteState::Served;
            exposed.withheld.clear();
        }
        if exposed.hosts.is_some() && exposed.skipped_hosts.is_empty() && exposed.denied_hosts.is_empty() {
            complete.insert(exposed.route.key.clone());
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
        add_rules(facts, &view.through(&tunnel), &tunnel);
    }
    for (key, stored, _) in objects {
        // The view has all hosts of most Ingresses, which then need not be parsed. A listener may drop those of an HTTPRoute.
        let Some(source) = RouteSource::of(key.kind) else { continue };
        if source.route.is_optional || !complete.contains(&key) {
            let object: Resource = serde_json::from_slice(&stored).unwrap_or_default();
            unserved::add(facts, source, &object, &topology);
        }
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
        named.routes.sort_by_key(|entry| {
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
    let tunnel = facts::Tunnel {
        link: Step::Tunnel.link(format!("{name} (default tunnel)").trim(), Health::UNCHECKED),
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

fn add_notices<'n>(facts: &mut Facts, notices: impl Iterator<Item = (&'n RouteKey, &'n Notice)>) {
    for (route, notice) in notices.filter(|(_, notice)| notice.blocks_sync()) {
        let warning =
            Warning { reason: notice.reason(), finding: notice.finding(), message: notice.to_string() };
        facts.routes.entry(route.member()).or_default().notices.add(warning);
    }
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
    if exposed.standing == RouteState::Going {
        facts.deleted.insert(id.clone());
    }
    if exposed.standing == RouteState::Held(HoldReason::Paused) {
        facts.paused.insert(id.clone());
    }
    let unread = facts.unknown(&[PARAMETERS_KIND, SERVICE.kind]);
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
        let blocking =
            |warning: &&Warning| [Reason::CloudflareSyncFailed, Reason::Standby].contains(&warning.reason);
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
            let why = format!(
                "paused or observed, so changes are not applied; remove annotation {} or {}",
                names::PAUSED,
                names::MANAGEMENT_POLICY
            );
            if is_new { Health::down(Reason::Paused, why) } else { State::Warning.because(why) }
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

/// Why the paths of routes have no backend, by route, host and path.
type Failures<'e> = BTreeMap<(&'e RouteKey, &'e str, &'e str), Option<(Reason, String)>>;

fn failures(all: &[Arc<Exposed>]) -> Failures<'_> {
    let mut failures = Failures::new();
    let has_failure = |exposed: &&Arc<Exposed>| {
        !exposed.notices.is_empty()
            || exposed.paths.iter().any(|path| !matches!(path.outcome, PathOutcome::Leads(_)))
    };
    for exposed in all.iter().filter(has_failure) {
        for path in &exposed.paths {
            let failure = match &path.outcome {
                PathOutcome::Leads(_) => None,
                PathOutcome::Unavailable(why) => Some((Reason::BackendUnavailable, why.to_string())),
                PathOutcome::Failed(why) | PathOutcome::Unknown(why) => {
                    Some((Reason::BackendUnavailable, why.clone()))
                }
                PathOutcome::Refused(why) => Some((Reason::PathRefused, why.clone())),
            };
            failures
                .entry((&exposed.route.key, &path.host, path.path.trim_end_matches('/')))
                .or_insert(failure);
        }
    }
    failures
}

fn add_rules(facts: &mut Facts, all: &[Arc<Exposed>], tunnel: &TunnelSource) {
    let assembled = assemble(all, &[], &BTreeMap::new(), &facts.backends.cluster_domain);
    add_notices(facts, assembled.notices.iter().map(|(route, notice)| (route, notice)));
    if let Some(known) = facts.tunnels.get_mut(tunnel) {
        (known.has_routes, known.has_known_rules) = (true, true);
    }
    let failures = failures(all);
    for (position, rule) in assembled.rules.into_iter().enumerate() {
        let origin = rule.origin.as_ref().unwrap_or(&Value::Null);
        let host = rule.host.as_deref().unwrap_or_default();
        let WrittenRule { host, path, service, audiences } =
            WrittenRule::new(host, rule.path.as_deref(), &rule.service, origin);
        let backend = match (facts.backends.resolve(&service, tunnel), rule.route()) {
            (Backend::Status(status), Some(route)) => {
                match failure(facts, &failures, route, &host, path.as_deref()) {
                    Some(health) => Backend::Failing(status, Box::new(health)),
                    None => Backend::Status(status),
                }
            }
            (backend, _) => backend,
        };
        let (route, is_protected) = (rule.route().map(RouteKey::member), rule.is_protected);
        let rules = &mut facts.host_mut(&host).rules;
        push(
            rules,
            Rule {
                tunnel: tunnel.clone(),
                position,
                route,
                host,
                path,
                service,
                backend,
                audiences,
                is_protected,
            },
        );
    }
}

/// Explains a rule of a route that cloudflared answers itself. One that only waits for its login is explained there.
fn failure(
    facts: &Facts,
    failures: &Failures<'_>,
    route: &RouteKey,
    host: &str,
    expression: Option<&str>,
) -> Option<Health> {
    const CAUSES: [Reason; 3] = [Reason::BackendUnavailable, Reason::PathRefused, Reason::RuleSkipped];
    let path = Path::of_expression(expression).text;
    let (reason, why) = match failures.get(&(route, host, path.trim_end_matches('/'))) {
        Some(known) => known.clone()?,
        None => {
            let notices = facts.notices(&route.member(), host);
            let notice = notices.into_iter().rfind(|notice| CAUSES.contains(&notice.reason))?;
            return Some(Health::down(notice.reason, &notice.message));
        }
    };
    Some(Health::down(reason, format!("{why}; correct the {} or the Service", route.kind)))
}
