//! Adds kflare's own resources to the hosts that they name.

use std::sync::Arc;

use kinds::hooks::access_application::split;
use kinds::hooks::domain_name::{in_zone, is_below};
use kinds::hooks::worker_custom_domain::IS_DISABLED;
use kinds::names::routing::{GROUP_KIND, POLICY_KIND, POOL_KIND, PROVIDER_KIND, TUNNEL_KIND};
use kinds::{Key, Reason};
use model::dns::tunnel_target;
use model::finding::Step;
use model::path::PathKind;
use model::resources::zone_kind;
use routing::index::TunnelSource;
use routing::source::{DeclaredPath, Port};

use super::directory::Resources;
use super::owners::is_held_by_others;
use crate::access_rules::Reference;
use crate::balancer::add_pool;
use crate::facts::{self, ANY, Connector, Domain, Facts, HostFacts, PrivateRoute, Route, WorkerRoute, push};
use crate::gate::{Gate, Guard};
use crate::link::Link;
use crate::policies::{self, Listed};
use crate::resource::{self, Details, PoolOrigin, ResourceFacts, SiteRef, Target};
use crate::rule::{Asks, TracedRule, Unserved};
use crate::services::Backend;
use crate::state::{Health, State};

pub(super) fn add_tunnels(facts: &mut Facts, all: &Resources<'_>) {
    for resource in all.iter() {
        let Details::Tunnel(tunnel) = &resource.details else { continue };
        let source = TunnelSource::Tunnel(resource.id.key.clone());
        facts.tunnel_targets.extend(tunnel.id.as_deref().map(|id| (tunnel_target(id), source.clone())));
        facts.keep_hosts(&tunnel.kept_hosts);
        let known = facts::Tunnel {
            link: Link::new(Step::Tunnel, &resource.id.key, all.health(resource)),
            name: tunnel.name.clone(),
            id: tunnel.id.clone(),
            status: tunnel.status.clone(),
            is_status_stale: tunnel.is_status_stale,
            asks_for_cloudflared: tunnel.asks_for_cloudflared,
            has_routes: false,
            has_known_rules: tunnel.is_taken,
            connector: Connector::Unknown(String::new()),
            is_connected: None,
        };
        facts.tunnels.insert(source, known);
    }
}

/// Adds all others. The routes and the published hosts must be there already. If hosts belong to namespaces, a resource
/// without an object counts as refused.
pub(super) fn add(facts: &mut Facts, all: &Resources<'_>, has_owners: bool) {
    let is_refused = |resource: &&ResourceFacts| {
        resource
            .problem
            .as_ref()
            .is_some_and(|problem| problem.is_refusal() || has_owners && problem.is_absent())
    };
    for resource in all.iter().filter(|resource| !is_refused(resource)) {
        add_one(facts, all, resource);
    }
    for resource in all.iter().filter(is_refused) {
        let hosts = hosts_of(all, resource);
        // A pattern may cover the hosts of any namespace.
        let is_pattern =
            |host: &str| host.contains('*') && matches!(resource.details, Details::Application(_));
        if hosts.iter().any(|host| is_pattern(host) || is_held_by_others(facts, host, &resource.id)) {
            let link = Link::of(Step::Route, &resource.id, all.health(resource).at_most_warning(""));
            for host in hosts.iter().filter(|host| !host.contains('*')) {
                facts
                    .hosts
                    .entry(host.clone())
                    .or_default()
                    .unserved
                    .push(Unserved { link: link.clone(), asks: Asks::Host });
            }
        } else {
            add_one(facts, all, resource);
        }
    }
}

fn hosts_of(all: &Resources<'_>, resource: &ResourceFacts) -> Vec<String> {
    match &resource.details {
        Details::Record(record) => vec![host_of(all, record)],
        Details::Balancer(balancer) => vec![balancer.host.clone()],
        Details::Attachment(attachment) => vec![attachment.host.clone()],
        Details::Application(application) => {
            application.addresses.iter().map(|address| split(address).0.to_owned()).collect()
        }
        _ => Vec::new(),
    }
}

fn add_one(facts: &mut Facts, all: &Resources<'_>, resource: &ResourceFacts) {
    let id = &resource.id;
    if resource.problem.as_ref().is_some_and(|problem| problem.is_deleting) {
        facts.deleted.insert(id.clone());
    }
    if resource.problem.as_ref().is_some_and(|problem| problem.is_paused) {
        facts.paused.insert(id.clone());
    }
    match &resource.details {
        Details::Zone { name, zone, .. } => {
            let known = (id.key.clone(), facts::Zone::clone(zone), all.health(resource));
            push(facts.zones.entry(name.to_string()).or_default(), known);
        }
        Details::Record(record) => add_record(facts, all, resource, record),
        Details::Configuration(configuration) => add_configuration(facts, all, resource, configuration),
        Details::Balancer(balancer) => {
            let known = self::balancer(facts, all, resource, balancer);
            push(&mut facts.host_mut(&balancer.host).balancers, known);
        }
        Details::Application(application) => {
            let known = Arc::new(self::application(facts, all, resource, application));
            for address in &application.addresses {
                push(
                    &mut pattern_mut(facts, split(address).0).applications,
                    (address.clone(), Arc::clone(&known)),
                );
            }
        }
        Details::Attachment(attachment) => add_attachment(facts, all, resource, attachment),
        Details::Private(route) => facts.private.push(PrivateRoute {
            id: id.clone(),
            health: all.health(resource),
            standby: resource.standby.clone(),
            address: route.address.clone(),
            network: route.address.parse().ok(),
            tunnel: route.tunnel.clone().map(TunnelSource::Tunnel),
            virtual_network: route.virtual_network.clone(),
        }),
        Details::Other
        | Details::Tunnel(_)
        | Details::Pool(_)
        | Details::Policy(..)
        | Details::Group(..)
        | Details::Provider(..)
        | Details::CustomHostname(_)
        | Details::FallbackOrigin { .. }
        | Details::Site(_) => {}
    }
}

fn pattern_mut<'f>(facts: &'f mut Facts, pattern: &str) -> &'f mut HostFacts {
    facts.host_mut(if pattern.contains('*') { ANY } else { pattern })
}

fn host_of(all: &Resources<'_>, record: &resource::DeclaredRecord) -> String {
    let zone = record.zone.as_ref().and_then(|key| all.named(zone_kind(), key));
    match zone.map(|zone| &zone.details) {
        Some(Details::Zone { name: zone, .. }) if !record.is_absolute && !is_below(&record.name, zone) => {
            in_zone(&record.name, zone).unwrap_or_else(|_| record.name.to_string())
        }
        _ => record.name.to_string(),
    }
}

/// Returns the target of the CNAME records for a Tunnel, once it has an ID.
fn target_of(all: &Resources<'_>, tunnel: &Key) -> Option<String> {
    match &all.named(TUNNEL_KIND, tunnel)?.details {
        Details::Tunnel(tunnel) => tunnel.id.as_deref().map(tunnel_target),
        _ => None,
    }
}

fn add_record(
    facts: &mut Facts,
    all: &Resources<'_>,
    resource: &ResourceFacts,
    record: &resource::DeclaredRecord,
) {
    let (host, health) = (host_of(all, record), all.health(resource));
    let (tunnel, content) = match &record.target {
        Target::Tunnel(key) => (Some(key.clone()), target_of(all, key).unwrap_or_default()),
        Target::Name(content) | Target::Address(content) => (None, content.to_string()),
    };
    // A DNSRecord takes precedence over a publisher's record.
    if matches!(record.target, Target::Address(_)) {
        if health.outage.is_none() {
            facts.cnames.remove(&host);
        }
    } else if !content.is_empty() && (health.outage.is_none() || !facts.cnames.contains_key(&host)) {
        facts.cnames.insert(host.clone(), content.clone());
    }
    let known = facts::HostRecord {
        id: resource.id.clone(),
        health,
        standing: resource.standing(),
        standby: resource.standby.clone(),
        zone: record.zone.clone(),
        is_proxied: record.is_proxied,
        tunnel,
        content,
    };
    push(&mut facts.host_mut(&host).records, known);
}

fn add_configuration(
    facts: &mut Facts,
    all: &Resources<'_>,
    resource: &ResourceFacts,
    configuration: &resource::Configuration,
) {
    let (id, health) = (&resource.id, all.health(resource));
    let own = TunnelSource::Tunnel(configuration.tunnel.clone());
    // A Tunnel may stand for the default tunnel.
    let tunnel =
        target_of(all, &configuration.tunnel).and_then(|target| facts.tunnel_targets.get(&target).cloned());
    let tunnel = tunnel.unwrap_or(own);
    for (position, rule) in configuration.rules.iter().enumerate() {
        let backend = facts.backends.resolve(&rule.service, &tunnel);
        if configuration.is_beaten {
            let path = |services| {
                DeclaredPath::new(rule.path.as_deref().unwrap_or("/"), PathKind::Expression, services)
            };
            let asks = match backend {
                Backend::NotFound => Asks::Host,
                Backend::Service(key, Some(port)) => {
                    Asks::Paths(vec![path(vec![(key, Port::Number(port.into()))])])
                }
                _ => Asks::Paths(vec![path(Vec::new())]),
            };
            facts
                .host_mut(&rule.host)
                .unserved
                .push(Unserved { link: Link::of(Step::Route, id, health.clone()), asks });
            continue;
        }
        let known = TracedRule {
            tunnel: tunnel.clone(),
            position,
            route: Some(id.clone()),
            host: rule.host.to_ascii_lowercase(),
            path: rule.path.clone(),
            service: rule.service.clone(),
            backend,
            behind: None,
            audiences: rule.audiences.clone(),
            is_protected: false,
            warnings: None,
        };
        push(&mut facts.host_mut(&rule.host).rules, known);
    }
    if resource.is_in_sync()
        && let Some(tunnel) = facts.tunnels.get_mut(&tunnel)
    {
        tunnel.has_known_rules = true;
    }
    facts.routes.insert(id.clone(), Box::new(Route { held: Some(health), ..Route::default() }));
}

fn balancer(
    facts: &Facts,
    all: &Resources<'_>,
    resource: &ResourceFacts,
    balancer: &resource::Balancer,
) -> facts::Balancer {
    let mut pools: Vec<facts::Pool> = Vec::new();
    let listed = balancer.pools.iter().map(|reference| (reference, false));
    for (reference, is_fallback) in listed.chain([(&balancer.fallback, true)]) {
        add_pool(&mut pools, pool(facts, all, reference), is_fallback);
    }
    facts::Balancer {
        id: resource.id.clone(),
        health: all.health(resource),
        is_outdated: !resource.is_in_sync(),
        is_serving: balancer.is_serving,
        enabled: balancer.enabled,
        is_proxied: balancer.is_proxied,
        takes_first: balancer.takes_first,
        pools,
    }
}

/// Returns each tunnel of routes to which a load balancer sends requests, with the host that it gets. A load balancer that has a
/// problem is left out, because that may be a missing rule.
pub(super) fn tunnel_origins(facts: &Facts, all: &Resources<'_>) -> Vec<(TunnelSource, String)> {
    let has_routes = |tunnel: &TunnelSource| match tunnel {
        TunnelSource::Default | TunnelSource::Previous(_) => true,
        TunnelSource::Tunnel(key) => {
            let resource = all.find(TUNNEL_KIND, &Reference::Resource(key.clone()));
            resource.is_some_and(
                |resource| matches!(&resource.details, Details::Tunnel(tunnel) if tunnel.is_taken),
            )
        }
    };
    let mut origins = Vec::new();
    for resource in all.iter() {
        let Details::Balancer(balancer) = &resource.details else { continue };
        if !balancer.is_serving || all.health(resource).state > State::Ok {
            continue;
        }
        for reference in balancer.pools.iter().chain([&balancer.fallback]) {
            let tunnels =
                pool(facts, all, reference).tunnels.into_iter().filter(|(tunnel, _)| has_routes(tunnel));
            origins.extend(
                tunnels.map(|(tunnel, host)| (tunnel, host.unwrap_or_else(|| balancer.host.clone()))),
            );
        }
    }
    origins
}

fn pool(facts: &Facts, all: &Resources<'_>, reference: &Reference) -> facts::Pool {
    let unknown = |link: Link| facts::Pool {
        link,
        id: None,
        is_outdated: false,
        takes_requests: true,
        may_serve: true,
        is_fallback: false,
        tunnels: Vec::new(),
        addresses: Vec::new(),
    };
    let (resource, pool) = match (all.find(POOL_KIND, reference), reference) {
        (Some(resource @ ResourceFacts { details: Details::Pool(pool), .. }), _) => (resource, pool),
        (_, Reference::Id(id)) => {
            return unknown(Link::new(Step::Pool, id, State::Unchecked.because("not in this cluster")));
        }
        (_, Reference::Resource(key)) => {
            let missing = facts.unknown(&[POOL_KIND]).unwrap_or(State::Warning.because("it does not exist"));
            return unknown(Link::new(Step::Pool, key, missing));
        }
    };
    let probed = match pool.is_healthy {
        _ if pool.is_drained => State::Warning.because("drained"),
        Some(true) => State::Ok.because("healthy"),
        Some(false) => State::Warning.because("unhealthy; `kflare check` traces the probe"),
        None if pool.has_monitor => State::Unchecked.because("no result of a probe yet"),
        None => State::Unchecked.because("without a monitor, nothing fails over"),
    };
    // One pool takes no host down, so its worst state is a warning.
    let own = all.health(resource).at_most_warning("");
    let link = Link::of(Step::Pool, &resource.id, if own.state > State::Ok { own } else { probed });
    let mut known = facts::Pool {
        id: pool.id.clone(),
        is_outdated: !resource.is_in_sync(),
        takes_requests: !pool.is_drained && pool.is_healthy != Some(false),
        may_serve: !pool.is_drained && pool.may_have_healthy_origin,
        ..unknown(Link { name: resource.id.key.to_string(), ..link })
    };
    for (origin, host) in &pool.origins {
        let tunnel = match origin {
            PoolOrigin::Tunnel(key) => {
                let known = target_of(all, key).and_then(|target| facts.tunnel_targets.get(&target).cloned());
                known.or(Some(TunnelSource::Tunnel(key.clone())))
            }
            PoolOrigin::TunnelNamed(name) => facts
                .tunnels
                .iter()
                .find(|(_, tunnel)| tunnel.name == *name)
                .map(|(source, _)| source.clone()),
            PoolOrigin::Address(address) => facts.tunnel_targets.get(address).cloned(),
        };
        match (tunnel, origin) {
            (Some(tunnel), _) => known.tunnels.push((tunnel, host.clone())),
            (None, PoolOrigin::Address(address)) => known.addresses.push(address.clone()),
            (None, _) => {}
        }
    }
    known
}

fn application(
    facts: &Facts,
    all: &Resources<'_>,
    resource: &ResourceFacts,
    application: &resource::Application,
) -> facts::Application {
    let reusable = application.policies.listed.iter().filter_map(|listed| match listed {
        Listed::Reusable(reference) => all.find(POLICY_KIND, reference),
        Listed::Own(_) => None,
    });
    let reusable = Vec::from_iter(reusable);
    let of_policies = reusable.iter().filter(|policy| policy.problem.is_some()).map(|policy| {
        let health = all.health(policy);
        Health { message: format!("{}: {}", policy.id, health.message), ..health }
    });
    let unread = facts.unknown(&[POLICY_KIND, GROUP_KIND, PROVIDER_KIND]);
    let is_known =
        unread.is_none() && resource.is_in_sync() && reusable.iter().all(|policy| policy.is_in_sync());
    let mut health = all.health(resource).or_worse(unread);
    if resource.is_in_sync() {
        health = health.or_worse(of_policies);
    }
    let admission = policies::admission(&application.policies, &all.access);
    let guard = if resource.is_in_sync() { Guard::Policies } else { Guard::NotInSync };
    let (policies, directory) = (Arc::clone(&application.policies), Arc::clone(&all.access));
    facts::Application {
        id: resource.id.clone(),
        // Without its application, a host is open, unless its route closes it.
        health: Health { outage: None, ..health },
        audience: application.audience.clone(),
        admission: is_known.then(|| admission.clone()),
        intended: (is_known || !application.is_observed).then_some(admission),
        gate: Arc::new(Gate { application: resource.id.key.clone(), guard, policies, directory }),
        has_policy: !application.policies.listed.is_empty(),
        has_own_policy: application.policies.listed.iter().any(|listed| match listed {
            Listed::Own(_) => true,
            Listed::Reusable(reference) => reference.id().is_some(),
        }),
        is_open_on_purpose: application.is_open_on_purpose,
    }
}

fn add_attachment(
    facts: &mut Facts,
    all: &Resources<'_>,
    resource: &ResourceFacts,
    attachment: &resource::Attachment,
) {
    let site = match &attachment.site {
        None => "runs no Worker".to_owned(),
        Some(SiteRef::Named(name)) => format!("to {name}"),
        Some(SiteRef::Resource(id)) => format!("to {id}"),
    };
    let health = State::Ok.because(site).or_worse([all.health(resource)]);
    if let Some(path) = &attachment.path {
        let link = Link::of(Step::Worker, &resource.id, health);
        // The requests go on as if a route that does not exist had not been declared.
        if link.health.outage.is_some() {
            push(&mut facts.host_mut(&attachment.host).unserved, Unserved { link, asks: Asks::Worker });
            return;
        }
        if attachment.is_http_only {
            return;
        }
        let (host, path, has_worker) = (attachment.host.clone(), path.clone(), attachment.site.is_some());
        let route = WorkerRoute { link, host, path, has_worker };
        push(&mut pattern_mut(facts, &attachment.host).workers, route);
    } else {
        let disabled = attachment.is_disabled.then(|| State::Warning.because("its spec disables it"));
        let offline = attachment.is_offline.then(|| Health::down(Reason::HostNotServed, IS_DISABLED));
        let link = Link::of(Step::Origin, &resource.id, health.or_worse(disabled).or_worse(offline));
        let resource::Attachment { is_attached, is_disabled, .. } = *attachment;
        let domain = Domain { link, has_record: attachment.zone.is_some(), is_attached, is_disabled };
        push(&mut facts.host_mut(&attachment.host).domains, domain);
    }
}
