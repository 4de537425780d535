//! The links from a tunnel to a Pod: the tunnel, its connector, the route and the Service.

use std::collections::BTreeMap;

use kinds::json::{as_items, as_text};
use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Reason};
use plan::MemberId;
use plan::connector::{self, Location};
use plan::routing::index::TunnelSource;
use plan::routing::model::{Path, PathOutcome, SERVICE};
use plan::routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use serde_json::Value;

use super::health::failure;
use super::hosts::{Hosts, Rule};
use super::report::{Health, Link, State, Step};
use super::unserved::references;
use crate::cluster::snapshot::{DEPLOYMENT, ENDPOINT_SLICE, Snapshot};
use crate::flags::controllers::Controller;

pub(super) fn tunnel(snapshot: &Snapshot, source: &TunnelSource) -> Link {
    let TunnelSource::Tunnel(key) = source else {
        let name = snapshot.routing().and_then(|it| it.flags.as_ref()).map_or("", |it| &it.name);
        return Step::Tunnel.link(format!("{name} (default tunnel)").trim(), State::Unchecked.because(""));
    };
    let health = snapshot.get(PARAMETERS_KIND, key).map(|it| snapshot.health(PARAMETERS_KIND, it));
    let missing = State::Broken.because("it does not exist; create it, or correct the reference");
    Step::Tunnel.link(key, health.or(snapshot.unknown(&[PARAMETERS_KIND])).unwrap_or(missing))
}

pub(super) fn connector(snapshot: &Snapshot, source: &TunnelSource) -> Link {
    let (location, tunnel) = match source {
        TunnelSource::Default => (
            Location::Flags { namespace: snapshot.installation.lease.namespace.to_string(), owner: None },
            None,
        ),
        TunnelSource::Tunnel(key) => (
            Location::Tunnel { tunnel: key.clone(), uid: String::new(), namespace: None, id: String::new() },
            snapshot.get(PARAMETERS_KIND, key),
        ),
    };
    let key = location.deployment();
    let field = if snapshot.is_sandbox { "replicas" } else { "availableReplicas" };
    let available = |it: &&Value| it["status"][field].as_u64().unwrap_or_default();
    let deployments = snapshot
        .deployments
        .iter()
        .filter(|it| it["metadata"]["namespace"] == *key.namespace && location.is_connector(it));
    if let Some(found) = deployments.max_by_key(available) {
        let health = match available(&found) {
            0 => State::Broken
                .because(format!("cloudflared has no available Pod: {}", connector::cause(found))),
            _ if tunnel.and_then(|it| it.status_str("/status")) == Some("down") => State::Warning.because(
                "its Pods run, but the tunnel was down at its last check; `kflare check` asks Cloudflare",
            ),
            count => State::Ok.because(format!("{count} of {} Pods available", found["spec"]["replicas"])),
        };
        let warnings = snapshot.connector_warnings(found);
        let health = health
            .or_worse((!warnings.is_empty()).then(|| State::Warning.because(warnings.join(". Also, "))));
        return Step::Connector.link(Key::new(key.namespace, as_text(&found["metadata"]["name"])), health);
    }
    let health = match tunnel.and_then(|it| it.status_str("/status")) {
        Some(status @ ("inactive" | "down")) => {
            let fix = match tunnel.is_some_and(|tunnel| tunnel.spec["cloudflared"]["managed"] == true) {
                true => "kflare starts cloudflared once the Tunnel is Ready",
                false => {
                    "set the Tunnel's spec.cloudflared.managed, or run cloudflared with the token in its Secret"
                }
            };
            State::Broken.because(format!("the tunnel was {status} at its last check; {fix}"))
        }
        Some(status) => {
            let state = if status == "healthy" { State::Ok } else { State::Warning };
            state.because(format!("the tunnel was {status} at its last check"))
        }
        None if snapshot.installation.controllers.contains(&Controller::Connector) => {
            State::Broken.because(format!("{DEPLOYMENT} {key} does not exist; run `kflare check`"))
        }
        None if snapshot.installation.deployment.is_none() => {
            State::Unchecked.because(format!("not found in namespace {}", key.namespace))
        }
        None => State::Unchecked.because("not run by kflare"),
    };
    Step::Connector.link("cloudflared", snapshot.unknown(&[DEPLOYMENT]).unwrap_or(health))
}

/// The links for the route of a rule and for its backend.
pub(super) fn route(hosts: &Hosts<'_>, rule: &Rule, route: &MemberId) -> Vec<Link> {
    let (snapshot, host, url) =
        (hosts.snapshot, as_text(&rule.json["hostname"]), as_text(&rule.json["service"]));
    let entry = hosts.entries.get(host);
    let mut health = hosts.held.get(route).cloned().unwrap_or(Health::OK);
    let unapplied = "the operator has no available Pod, so changes are not applied; run `kflare check`";
    health =
        health.or_worse(super::tree::stopped_operator(snapshot).map(|_| State::Warning.because(unapplied)));
    // A route that lost the path or the host has no link of its own.
    for other in entry.iter().flat_map(|it| &it.routes) {
        let notices = hosts.notices(&other.id, host).into_iter();
        let notices =
            notices.filter(|it| ![Reason::BackendUnavailable, Reason::AccessNotReady].contains(&it.0));
        let elsewhere = (other.tunnel != rule.tunnel && other.id != *route).then(|| {
            "it gets no requests, because DNS points at this tunnel; use one class for the host".to_owned()
        });
        health = health.or_worse(
            notices
                .map(|it| it.1.to_owned())
                .chain(elsewhere)
                .map(|why| State::Warning.because(format!("{}: {why}", other.id))),
        );
    }
    let last = match url.strip_prefix("http_status:") {
        Some(status) => fixed_response(hosts, rule, route, status),
        None => backend(snapshot, url, &rule.tunnel),
    };
    let mut links = vec![Step::Route.link(route, health), last];
    for published in entry.iter().filter(|_| route.kind == GATEWAY.kind).flat_map(|it| &it.published) {
        let parents = as_items(&published.status["parents"])
            .iter()
            .filter(|it| it["parentRef"]["name"] == *route.key.name);
        let failures = parents.flat_map(|it| as_items(&it["conditions"]).iter()).filter(|it| {
            it["status"] == "False" && ["Accepted", "ResolvedRefs"].contains(&as_text(&it["type"]))
        });
        links.push(Step::Route.link(
            format!("{} {}", HTTP_ROUTE.kind, published.key()),
            Health::OK.or_worse(failures.map(failure)),
        ));
        let services = references(HTTP_ROUTE.kind, published, SERVICE);
        links.extend(services.iter().map(|it| Step::Service.link(it, service(snapshot, it, None))));
    }
    links
}

/// Explains a rule that cloudflared answers itself.
fn fixed_response(hosts: &Hosts<'_>, rule: &Rule, route: &MemberId, status: &str) -> Link {
    let (host, path) =
        (as_text(&rule.json["hostname"]), Path::of_expression(rule.json["path"].as_str()).text);
    let mut paths =
        hosts.matching(host).flat_map(|it| &it.paths).filter(|(id, it)| id == route && it.host == host);
    let why = match paths
        .find(|(_, it)| it.path.trim_end_matches('/') == path.trim_end_matches('/'))
        .map(|it| &it.1.outcome)
    {
        Some(PathOutcome::Unavailable(why)) => Some(why.to_string()),
        Some(PathOutcome::Failed(why) | PathOutcome::Refused(why) | PathOutcome::Unknown(why)) => {
            Some(why.clone())
        }
        Some(PathOutcome::Leads(_)) => None,
        None => hosts
            .notices(route, host)
            .into_iter()
            .rfind(|it| {
                [Reason::BackendUnavailable, Reason::PathRefused, Reason::RuleSkipped].contains(&it.0)
            })
            .map(|it| it.1.to_owned()),
    };
    let Some(mut why) = why else {
        return Step::Origin.link(format!("HTTP {status}"), State::Unchecked.because(""));
    };
    if !why.contains("; ") {
        why += &format!("; correct the {} or the Service", route.kind);
    }
    match hosts.snapshot.unknown(&[SERVICE.kind]) {
        Some(unknown) => Step::Service.link("backend", unknown),
        None => Step::Service.link(format!("HTTP {status}"), State::Broken.because(why)),
    }
}

/// Shows only the host and port of a URL, which may also contain a password.
fn backend(snapshot: &Snapshot, address: &str, tunnel: &TunnelSource) -> Link {
    let url = url::Url::parse(address).ok();
    let Some((host, port)) = url.as_ref().and_then(|it| Some((it.host_str()?, it.port_or_known_default())))
    else {
        return Step::Origin
            .link(address.rsplit('@').next().unwrap_or_default(), State::Unchecked.because(""));
    };
    let existing = |key: Key| snapshot.get(SERVICE.kind, &key).map(|_| key);
    let domain = snapshot.routing().map_or("", |it| &it.cluster_domain);
    let key = match (Vec::from_iter(host.splitn(4, '.')).as_slice(), tunnel) {
        ([name, namespace, "svc", rest @ ..], _) if rest.iter().all(|it| *it == domain) => {
            Some(Key::new(*namespace, *name))
        }
        ([name, namespace], _) => existing(Key::new(*namespace, *name)),
        ([name], TunnelSource::Tunnel(tunnel)) => existing(Key::new(&tunnel.namespace, *name)),
        _ => None,
    };
    let suffix = port.map(|it| format!(":{it}")).unwrap_or_default();
    match key {
        Some(key) => Step::Service.link(format!("{key}{suffix}"), service(snapshot, &key, port)),
        None => Step::Origin.link(format!("{host}{suffix}"), State::Unchecked.because("")),
    }
}

fn service(snapshot: &Snapshot, key: &Key, port: Option<u16>) -> Health {
    if !snapshot.installation.config.scope.has_namespace(&key.namespace) {
        return State::Unchecked.because("its namespace is not watched");
    }
    let Some(service) = snapshot.get(SERVICE.kind, key) else {
        let missing = State::Broken.because("it does not exist; create it, or correct the route");
        return snapshot.unknown(&[SERVICE.kind]).unwrap_or(missing);
    };
    if let Some(name) = service.spec_str("/externalName") {
        return State::Unchecked.because(format!("an alias of {name}"));
    }
    // The name of a headless Service resolves to its Pods, which can be reached on any port.
    let port = port.filter(|_| service.spec["clusterIP"] != "None");
    let listed = port.and_then(|port| as_items(&service.spec["ports"]).iter().find(|it| it["port"] == port));
    if let (Some(port), None) = (port, listed) {
        return State::Broken.because(format!("it has no port {port}; correct the route or the Service"));
    }
    if let Some(unknown) = snapshot.unknown(&[ENDPOINT_SLICE]) {
        return unknown;
    }
    let slices = snapshot.endpoints.get(key).map_or(&[][..], Vec::as_slice);
    let with_port = slices.iter().filter(|slice| {
        let mut names = slice.ports.iter().flatten().map(|it| it.name.as_deref().unwrap_or_default());
        listed.is_none_or(|port| names.any(|it| it == as_text(&port["name"])))
    });
    // A dual-stack Pod is in two slices.
    let pods = BTreeMap::from_iter(with_port.flat_map(|it| &it.endpoints).map(|it| {
        let pod = it.target_ref.as_ref().and_then(|it| it.name.as_ref()).or(it.addresses.first());
        (pod, it.conditions.as_ref().and_then(|it| it.ready).unwrap_or(true))
    }));
    let fix = match (pods.values().filter(|it| **it).count(), pods.len()) {
        _ if slices.is_empty() && snapshot.is_sandbox => {
            return State::Unchecked.because("the sandbox runs no Pods");
        }
        (_, 0) if slices.iter().any(|it| !it.endpoints.is_empty()) => {
            "its Pods have no port with the name in targetPort; correct it"
        }
        (_, 0) => "start its Pods, or correct its spec.selector",
        (0, _) => "check the readiness probes and Events of its Pods",
        (ready, all) => return State::Ok.because(format!("{ready} of {all} endpoints ready")),
    };
    State::Broken.because(format!("no ready endpoints; {fix}"))
}
