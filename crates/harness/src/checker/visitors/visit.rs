//! Sends one request to the simulated edge, and decides whether it has failed or has reached its backend.

use std::fmt;

use kinds::names::routing::{RECORD_KIND, TUNNEL_DOMAIN, TUNNEL_KIND};
use serde_json::Value;

use super::super::access_model::includes;
use super::host::{Backend, Host, Request};
use crate::checker::history::named_ids;
use crate::checker::object::{items, key, ready, text};
use crate::edge::{Choice, EdgeRequest, End, Entry, Route};
use crate::world::World;

/// The label that stands for the `*` of a wildcard host.
pub(super) const ANY_LABEL: &str = "any-name";

/// What a request means for the verdict on its host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// It reaches what its manifest names.
    Reaches,
    /// It ends in an error that no manifest asks for.
    Fails,
    /// An application without any policy denies it.
    NoPolicy,
    /// It reaches something else, gets an error that was asked for, or goes where the sandbox cannot follow.
    Other,
}

/// A request and its way through the edge.
pub(super) struct Visit<'a> {
    /// The cluster whose verdict is judged.
    pub(super) cluster: &'a World,
    /// The cluster that runs the tunnel's cloudflared, if the request gets that far and any does.
    pub(super) serving: Option<&'a World>,
    /// The host as manifests name it.
    pub(super) name: &'a str,
    pub(super) host: &'a Host,
    pub(super) request: &'a Request,
    pub(super) route: Route,
}

impl<'a> Visit<'a> {
    pub(super) fn new(
        world: &'a World,
        cluster: &'a World,
        name: &'a str,
        host: &'a Host,
        request: &'a Request,
    ) -> Self {
        let asked = EdgeRequest::new(&name.replace('*', ANY_LABEL), &request.path);
        let mut route = Route::walk(&cluster.kubernetes, &world.cloudflare, asked.clone());
        let mut clusters = std::iter::once(cluster).chain(world.clusters());
        let serving =
            clusters.find(|other| route.tunnel.as_ref().is_some_and(|tunnel| has_tunnel(other, tunnel)));
        if let Some(other) = serving
            && other.name != cluster.name
        {
            route = Route::walk(&other.kubernetes, &world.cloudflare, asked);
        }
        Self { cluster, serving, name, host, request, route }
    }

    /// Whether the request goes through a tunnel of the cluster that is judged.
    pub(super) fn is_local(&self) -> bool {
        self.serving.is_some_and(|serving| serving.name == self.cluster.name)
    }

    /// Whether it goes through a tunnel of that cluster's owner. Another owner may have a Service of the same name.
    pub(super) fn is_at_owner(&self) -> bool {
        let owner =
            |cluster: &World| cluster.options().operator.registry.as_ref().map(|flags| flags.owner.clone());
        self.serving.is_some_and(|serving| owner(serving) == owner(self.cluster))
    }

    /// Who may enter, if the request gets as far as Access or leaves for an address.
    pub(super) fn entry(&self) -> Option<Entry> {
        let is_lost = self.route.record.is_none()
            || self.is_unproxied_in_vain()
            || matches!(self.route.outcome(), End::Unmatched | End::Circle { is_proxied: false, .. });
        (!is_lost && self.request.backend != Backend::Unreachable).then(|| self.route.entry())
    }

    /// The edge serves every zone, but the name servers of such a zone are no longer Cloudflare's.
    pub(super) fn is_in_moved_zone(&self) -> bool {
        self.route.zone.as_ref().is_some_and(|zone| zone["status"] == "moved")
    }

    pub(super) fn outcome(&self) -> Outcome {
        if self.is_in_moved_zone() {
            return Outcome::Fails;
        }
        match self.route.outcome() {
            End::Product(_) if self.request.backend == Backend::Worker => Outcome::Reaches,
            End::TurnedOff(_) => Outcome::Other,
            End::DnsOnly if self.is_unproxied_in_vain() => Outcome::Fails,
            End::DnsOnly if self.route.balancer.as_ref().is_some_and(Choice::is_unhealthy) => Outcome::Fails,
            End::Elsewhere if self.is_at_disabled_worker_domain() => Outcome::Fails,
            End::DnsOnly | End::Elsewhere | End::Product(_) => reaches(self.request.backend == Backend::Host),
            // Nothing says where the cloudflared of a tunnel runs that no cluster has.
            End::Reached | End::Outside | End::Cloudflared => {
                reaches(self.is_at_owner() && self.is_at_backend())
            }
            // A route that names the controller's Service asks for nothing beyond it.
            End::NoIngress | End::NoBackend => reaches(self.is_at_owner() && self.is_at_backend()),
            End::Denied if self.route.login.as_ref().is_some_and(|login| !login.has_policies) => {
                Outcome::NoPolicy
            }
            End::Status(400..) if self.lacks_rule() => Outcome::Fails,
            End::Missing(_) | End::NoEndpoints if !self.is_local() => Outcome::Other,
            // The rules are in a file that the sandbox does not have.
            End::NoConfiguration if self.tunnel()["config_src"] == "local" && !self.host.has_rules => {
                Outcome::Other
            }
            End::NoConfiguration if !self.needs_rule() => Outcome::Other,
            End::Status(_)
            | End::Denied
            | End::Unsupported
            | End::Protected
            | End::Unasked(_)
            | End::Path(_) => Outcome::Other,
            End::NoZone
            | End::NoRecord
            | End::NoAddress(_)
            | End::Delegated(_)
            | End::Circle { .. }
            | End::Unmatched
            | End::NoPool
            | End::Unhealthy
            | End::NoTunnel(_)
            | End::Deleted
            | End::Foreign
            | End::NoConnection
            | End::NoConfiguration
            | End::Refused(_)
            | End::TokenRefused
            | End::OtherTeam(_)
            | End::Missing(_)
            | End::NoEndpoints => Outcome::Fails,
        }
    }

    /// Whether a published Gateway gets the request, and its route sends some to a Service that does not exist. The edge ends at the
    /// Gateway, which answers those with 500.
    pub(super) fn lacks_service_behind_gateway(&self) -> bool {
        let route = &*self.request.object;
        if route["kind"] != "HTTPRoute"
            || !matches!(self.request.backend, Backend::Address(_) | Backend::Rule)
        {
            return false;
        }
        let mut backends = items(route, "/spec/rules").iter().flat_map(|rule| items(rule, "/backendRefs"));
        backends.any(|backend| {
            let namespace = backend.get("namespace").unwrap_or(&route["metadata"]["namespace"]).as_str();
            backend["weight"] != 0
                && self.cluster.kubernetes.get("Service", namespace, text(backend, "/name")).is_none()
        })
    }

    pub(super) fn tunnel(&self) -> &Value {
        self.route.tunnel.as_ref().unwrap_or(&Value::Null)
    }

    pub(super) fn record(&self) -> &Value {
        self.route.record.as_ref().unwrap_or(&Value::Null)
    }

    /// Whether the request bypasses the proxy, although only the proxy can reach the record's target.
    fn is_unproxied_in_vain(&self) -> bool {
        let record = self.record();
        matches!(self.route.outcome(), End::DnsOnly)
            && (text(record, "/content").ends_with(TUNNEL_DOMAIN) || record["meta"]["read_only"] == true)
    }

    /// The record of such a domain stays, and points at a placeholder.
    fn is_at_disabled_worker_domain(&self) -> bool {
        let domains = self.cluster.cloudflare.objects_of("worker-domain");
        domains.iter().any(|domain| domain.key == self.name && domain.json["enabled"] == false)
    }

    fn is_at_backend(&self) -> bool {
        let controller = self.route.controller.as_ref().map(|passage| &passage.service);
        match (&self.request.backend, controller.or(self.route.service.as_ref())) {
            (Backend::Services(named), Some(first)) => {
                let mut reached = std::iter::once(first).chain(&self.route.service);
                reached.any(|service| named.contains(&(service.namespace.clone(), service.name.clone())))
            }
            (Backend::Services(named), None) => named.iter().any(|(namespace, name)| {
                let service = self.cluster.kubernetes.get("Service", Some(namespace), name);
                service.is_some_and(|service| service["spec"]["type"] == "ExternalName")
            }),
            (Backend::Address(address), _) => {
                self.route.rule.as_ref().is_some_and(|rule| rule.service.contains(address.as_str()))
            }
            (Backend::Rule | Backend::Host | Backend::OfOtherRoute, _) => true,
            (Backend::Worker | Backend::Unreachable, _) => false,
        }
    }

    /// Aliases and wildcards lead many names to a tunnel, and not each of them is meant to be served.
    fn needs_rule(&self) -> bool {
        let is_alias = self.request.object["kind"] == RECORD_KIND
            && !text(self.record(), "/content").ends_with(TUNNEL_DOMAIN);
        matches!(self.request.backend, Backend::Services(_) | Backend::Address(_) | Backend::Rule)
            || !(is_alias || self.name.starts_with('*'))
    }

    /// Whether the fixed status of the rule that matched is one that no manifest has asked for.
    fn lacks_rule(&self) -> bool {
        let is_last = self.route.rule.as_ref().is_some_and(|rule| rule.index + 1 == rule.of);
        match self.request.backend {
            Backend::Services(_) | Backend::Address(_) => true,
            Backend::OfOtherRoute => false,
            // An earlier rule of a TunnelConfiguration may close the path on purpose.
            Backend::Rule => is_last || self.request.object["kind"] == "HTTPRoute",
            Backend::Host | Backend::Worker | Backend::Unreachable => {
                let stored = self.cluster.cloudflare.tunnel_configuration(text(self.tunnel(), "/id"));
                let stored = stored.unwrap_or_default();
                let mut hosts = items(&stored, "/config/ingress").iter().map(|rule| text(rule, "/hostname"));
                let is_named = hosts.any(|host| !host.is_empty() && includes(host, self.route.origin_host()));
                is_last && !is_named && self.needs_rule()
            }
        }
    }
}

const fn reaches(is_at_backend: bool) -> Outcome {
    if is_at_backend { Outcome::Reaches } else { Outcome::Other }
}

/// Whether a tunnel is a cluster's default tunnel, or that of one of its resources.
fn has_tunnel(cluster: &World, tunnel: &Value) -> bool {
    let options = cluster.options();
    let is_named = |resource: &Value| named_ids(TUNNEL_KIND, resource).contains(&text(tunnel, "/id"));
    options.ingress.is_some() && tunnel["name"] == options.operator.tunnel()
        || cluster.kubernetes.list(TUNNEL_KIND).iter().any(is_named)
}

impl fmt::Display for Visit<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (end, object) = (self.route.outcome(), &self.request.object);
        write!(f, "https://{}{}", self.name, self.request.path)?;
        if !object.is_null() {
            let (namespace, name) = key(object);
            write!(f, " of {} {namespace}/{name}", text(object, "/kind"))?;
            if let ("False", reason, message) = ready(object) {
                write!(f, " ({reason}: {message})")?;
            }
        }
        write!(f, " ends as {} {} ({})", end.status(), end.word(), self.route.sentence(end))?;
        match &self.route.zone {
            Some(zone) if zone["paused"] == true => write!(f, " in a paused zone")?,
            Some(zone) if zone["status"] != "active" => write!(f, " in a {} zone", text(zone, "/status"))?,
            _ => {}
        }
        match self.serving {
            Some(other) if !self.is_local() => write!(f, " in cluster {}", other.name),
            _ => Ok(()),
        }
    }
}
