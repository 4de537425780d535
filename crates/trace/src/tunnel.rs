//! The links from a tunnel to a Pod: the tunnel, its connector, the route and the Service.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::{CONFIGURATION_KIND, GATEWAY_KIND, TUNNEL_KIND};
use kinds::{Key, Reason};
use model::MemberId;
use model::finding::{Impact, Step};
use routing::index::TunnelSource;
use routing::types::SERVICE;

use crate::facts::{Connector, DEPLOYMENT, ENDPOINT_SLICE, Facts, Tunnel};
use crate::link::Link;
use crate::rule::{Closed, TracedRule};
use crate::services::{Backend, Service, Slice};
use crate::state::{Health, State};

/// Returns the link of a tunnel.
#[must_use]
pub fn tunnel_link(facts: &Facts, source: &TunnelSource) -> Link {
    match (facts.tunnels.get(source), source) {
        (Some(tunnel), _) => tunnel.link.clone(),
        (None, TunnelSource::Default | TunnelSource::Previous(_)) => {
            Link::new(Step::Tunnel, "(default tunnel)", Health::UNCHECKED)
        }
        (None, TunnelSource::Tunnel(key)) => {
            let missing = "it does not exist; create it, or correct the reference";
            let health =
                facts.unknown(&[TUNNEL_KIND]).unwrap_or(Health::down(Reason::TunnelNotFound, missing));
            Link::new(Step::Tunnel, key, health)
        }
    }
}

pub(super) fn deleted_tunnel() -> Health {
    let why =
        "it does not exist in Cloudflare; point the host at another tunnel, or let kflare create it again";
    Health::down(Reason::TunnelNotFound, why)
}

/// Returns the link of a tunnel's cloudflared. If the Deployment and Cloudflare disagree, the newer fact wins.
#[must_use]
pub fn connector_link(facts: &Facts, source: &TunnelSource) -> Link {
    match facts.tunnels.get(source) {
        Some(tunnel) => connector_of(facts, tunnel, tunnel.is_connected),
        None => Link::new(Step::Connector, "cloudflared", Health::UNCHECKED),
    }
}

pub(super) const NO_CONNECTION: &str =
    "the tunnel has no connection; check that cloudflared runs, and may connect to Cloudflare on port 7844";

/// The same, with what Cloudflare has just said about the tunnel's connections.
pub(super) fn connector_of(facts: &Facts, tunnel: &Tunnel, is_connected: Option<bool>) -> Link {
    let (name, health) = match &tunnel.connector {
        // The Deployment is watched, and so is newer than the tunnel's status.
        Connector::Unavailable { name, why } => {
            (name.as_str(), Health::down(Reason::ConnectorUnavailable, why))
        }
        Connector::Available { name, pods, warnings } => {
            let health = if tunnel.status.as_deref() == Some("down") && is_connected.is_none() {
                State::Warning.because(
                    "its Pods run, but the tunnel was down at its last check; `kflare check` asks Cloudflare",
                )
            } else if warnings.is_empty() {
                State::Ok.because(pods)
            } else {
                State::Warning.because(warnings.join(". Also, "))
            };
            (name.as_str(), health)
        }
        Connector::Unknown(_) | Connector::Missing(_) => {
            ("cloudflared", facts.unknown(&[DEPLOYMENT]).unwrap_or_else(|| without_deployment(tunnel)))
        }
    };
    let health = match is_connected {
        Some(true) if health.state == State::Broken => State::Ok.because("the tunnel is connected"),
        Some(false) => health.or_worse([Health::down(Reason::TunnelDown, NO_CONNECTION)]),
        _ => health,
    };
    let tunnel = health.outage.map(|_| tunnel.name.clone());
    Link { tunnel, ..Link::new(Step::Connector, name, health) }
}

fn without_deployment(tunnel: &Tunnel) -> Health {
    match (tunnel.status.as_deref(), &tunnel.connector) {
        (Some(status @ ("inactive" | "down")), _) if !tunnel.is_status_stale => {
            let fix = if tunnel.asks_for_cloudflared {
                "kflare starts cloudflared once the Tunnel is Ready"
            } else {
                "set the Tunnel's spec.cloudflared.managed, or run cloudflared with the token in its Secret"
            };
            Health::down(Reason::TunnelDown, format!("the tunnel was {status} at its last check; {fix}"))
        }
        (Some(status), _) => {
            let state = if status == "healthy" { State::Ok } else { State::Warning };
            state.because(format!("the tunnel was {status} at its last check"))
        }
        (None, Connector::Missing(key)) => Health::down(
            Reason::ConnectorUnavailable,
            format!("{DEPLOYMENT} {key} does not exist; run `kflare check`"),
        ),
        (None, Connector::Unknown(why)) => State::Unchecked.because(why),
        (None, _) => Health::UNCHECKED,
    }
}

/// The links for the route of a rule and for its backend.
pub(super) fn route_links(facts: &Facts, rule: &TracedRule, route: &MemberId) -> Vec<Link> {
    let mut health = facts.held(route).cloned().unwrap_or(Health::OK);
    if facts.surroundings.is_operator_stopped {
        let why = "the operator has no available Pod, so changes are not applied; run `kflare check`";
        health = health.or_worse([State::Warning.because(why)]);
    }
    health = health.or_worse(rule.warnings.as_ref().and_then(|warnings| warnings.harmless.clone()));
    let mut links = vec![Link::of(Step::Route, route, health), backend_link(facts, &rule.backend)];
    links.extend(
        rule.behind.iter().map(|key| Link::new(Step::Service, key, service_health(facts, key, None))),
    );
    if route.kind == GATEWAY_KIND {
        add_published(facts, rule, route, &mut links);
    }
    links
}

/// Adds the error that the operator reports of a rule to its [links](route_links).
pub(super) fn with_reported_error(rule: &TracedRule, mut links: Vec<Link>) -> Vec<Link> {
    if let (Some(Closed::InCloudflare(error)), Some(route)) = (rule.closed(), links.first_mut()) {
        route.health = error.clone();
    }
    links
}

/// Adds the links of the HTTPRoutes to which a published Gateway passes the requests for a host.
fn add_published(facts: &Facts, rule: &TracedRule, gateway: &MemberId, links: &mut Vec<Link>) {
    let is_closed = matches!(rule.closed(), Some(Closed::ForLogin(health)) if health.outage.is_some());
    for published in facts.hosts.get(&rule.host).iter().flat_map(|named| &named.published) {
        let failures = published.failures.iter().filter(|(name, _)| *name == *gateway.key.name);
        let mut health = Health::OK.or_worse(failures.map(|(_, failure)| failure.clone()));
        if is_closed {
            let notices = facts.notices(&published.id, &rule.host);
            let lacks_login = notices.iter().filter(|notice| notice.reason == Reason::AccessNotReady);
            health =
                health.or_worse(lacks_login.map(|notice| notice.judge(&rule.host, true, &notice.message)));
        }
        links.push(Link::of(Step::Route, &published.id, health));
        let services = published.paths.iter().flat_map(|path| &path.services).map(|(key, _)| key);
        links.extend(BTreeSet::from_iter(services).into_iter().map(|key| Link {
            object: Some(published.id.clone()),
            ..Link::new(Step::Service, key, service_health(facts, key, None))
        }));
    }
}

pub(super) fn backend_link(facts: &Facts, backend: &Backend) -> Link {
    match backend {
        Backend::NotFound => Link::new(Step::Origin, "HTTP 404", Health::UNCHECKED),
        Backend::Status(status) => Link::new(Step::Origin, format!("HTTP {status}"), Health::UNCHECKED),
        Backend::Failing(status, health) => match facts.unknown(&[SERVICE.kind]) {
            Some(unknown) => Link::new(Step::Service, "backend", unknown),
            None => Link::new(
                Step::Service,
                format!("unavailable, so visitors get {status}"),
                Health::clone(health),
            ),
        },
        Backend::Closed(health) => Link::new(Step::Origin, "HTTP 503", Health::clone(health)),
        Backend::Service(key, Some(port)) => {
            Link::new(Step::Service, format!("{key}:{port}"), service_health(facts, key, Some(*port)))
        }
        Backend::Service(key, None) => Link::new(Step::Service, key, service_health(facts, key, None)),
        Backend::Outside(address) => Link::new(Step::Origin, address, Health::UNCHECKED),
        Backend::Ambiguous { address, service, is_likely } => {
            let state = if *is_likely { State::Warning } else { State::Unchecked };
            let advice = format!(
                "no Service {service} is known; if you mean one, write {}.{}.svc, and if you mean another server, write its full name with a final dot",
                service.name, service.namespace
            );
            Link::new(Step::Origin, address, state.because(advice))
        }
    }
}

fn service_health(facts: &Facts, key: &Key, port: Option<u16>) -> Health {
    let down = |why: &str| Health::down(Reason::BackendUnavailable, why);
    let (ports, slices) = match facts.backends.service(key) {
        Service::Unwatched if facts.surroundings.is_confined => {
            return State::Unknown.because("cannot read its namespace");
        }
        Service::Unwatched => return State::Unchecked.because("its namespace is not watched"),
        Service::Missing => {
            return facts
                .unknown(&[SERVICE.kind])
                .unwrap_or(down("it does not exist; create it, or correct the route"));
        }
        Service::ExternalName(name) => return State::Unchecked.because(format!("an alias of {name}")),
        Service::Found(ports, slices) => (ports, slices),
    };
    // The name of a headless Service resolves to its Pods, which can be reached on any port.
    let port_name = match ports.as_ref().zip(port) {
        Some((ports, port)) => match ports.iter().find(|(number, _)| *number == port) {
            Some((_, name)) => Some(name),
            None => return down(&format!("it has no port {port}; correct the route or the Service")),
        },
        None => None,
    };
    match (facts.unknown(&[ENDPOINT_SLICE]), slices) {
        (Some(unknown), _) => unknown,
        (None, None) => Health::UNCHECKED,
        (None, Some(slices)) if slices.is_empty() && facts.surroundings.is_sandbox => {
            State::Unchecked.because("the sandbox runs no Pods")
        }
        (None, Some(slices)) => endpoints_health(slices, port_name),
    }
}

fn endpoints_health(slices: &[Slice], port: Option<&String>) -> Health {
    let with_port = slices.iter().filter(|slice| port.is_none_or(|name| slice.ports.contains(name)));
    // A dual-stack Pod is in two slices.
    let mut pods: BTreeMap<&str, bool> = BTreeMap::new();
    for (pod, is_ready) in with_port.flat_map(|slice| &slice.endpoints) {
        *pods.entry(pod).or_default() |= is_ready;
    }
    let (reason, fix) = match (pods.values().filter(|is_ready| **is_ready).count(), pods.len()) {
        (_, 0) if slices.iter().any(|slice| !slice.endpoints.is_empty()) => {
            (Reason::EndpointsNotReady, "its Pods have no port with the name in targetPort; correct it")
        }
        (_, 0) => (
            Reason::NoEndpoints,
            "see whether its Pods are Pending or scaled to zero, or correct its spec.selector",
        ),
        (0, _) => (Reason::EndpointsNotReady, "check the readiness probes, Events and nodes of its Pods"),
        (ready, all) => return State::Ok.because(format!("{ready} of {all} endpoints ready")),
    };
    Health::down(reason, format!("no ready endpoints; {fix}"))
}

/// Explains why no rule of a tunnel serves a request. `rules` are those that the host can reach. `are_all` says that the
/// tunnel has no others, wherever they are managed.
pub(super) fn no_route(
    facts: &Facts,
    host: &str,
    tunnel: &TunnelSource,
    rules: &[&TracedRule],
    are_all: bool,
) -> Link {
    let named = facts.hosts.get(host);
    let routes = named.map_or(&[][..], |named| &named.routes);
    for route in routes.iter().filter(|route| route.tunnel == *tunnel) {
        let notices = facts.notices(&route.id, host);
        if let Some(notice) = notices.iter().find(|notice| notice.finding.step != Step::Service) {
            let why = format!("{}: {}", route.id, notice.message);
            let health = match notice.finding.impact {
                Impact::Waits | Impact::Unapplied => notice.judge(host, facts.was_served(&route.id), &why),
                _ => Health::down(notice.reason, why),
            };
            return Link { object: Some(route.id.clone()), ..Link::new(Step::Route, "none", health) };
        }
    }
    let is_configured = |rule: &&TracedRule| {
        rule.host == host && rule.route.as_ref().is_some_and(|route| route.kind == CONFIGURATION_KIND)
    };
    let has_rule = rules.iter().any(|rule| rule.host == host);
    let health = if facts.is_only_alias(host) {
        State::Unchecked.because("an alias for other hosts needs none")
    } else if host.starts_with('*') && !has_rule && routes.is_empty() {
        State::Unchecked.because("a wildcard record needs none; the hosts below it have their own")
    } else if rules.last().is_some_and(is_configured) {
        State::Unchecked.because("the TunnelConfiguration asks for HTTP 404")
    } else if !are_all && !facts.tunnels.get(tunnel).is_some_and(|tunnel| tunnel.has_known_rules) {
        State::Warning
            .because("create a TunnelConfiguration, unless the tunnel's rules are managed elsewhere")
    } else if let Some(route) = routes.iter().find(|route| route.tunnel != *tunnel) {
        let why = format!(
            "the tunnel answers 404, because {} uses another tunnel; send the host there, or give it a route through this tunnel",
            route.id
        );
        Health::down(Reason::HostNotServed, why)
    } else {
        let why = "no route of the tunnel matches this host and path; add one";
        // A wildcard record sends every name to the tunnel, but asks for none of them.
        let is_asked_for = has_rule
            || named.is_some_and(|named| {
                !(named.records.is_empty() && named.balancers.is_empty() && named.publications.is_empty())
            });
        if is_asked_for || !routes.is_empty() || facts.origin_hosts.contains(host) {
            Health::down(Reason::HostNotServed, why)
        } else {
            State::Broken.because(why)
        }
    };
    Link::new(Step::Route, "none", health)
}
