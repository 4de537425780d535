//! Turns a snapshot of the cluster into the input of `trace`.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::Key;
use kinds::json::as_text;
use kinds::names::routing::TUNNEL_KIND;
use model::MemberId;
use routing::connector::{self, Location};
use routing::index::TunnelSource;
use routing::source::RouteSource;
use routing::types::{RoutingConfig, SERVICE, WatchScope};
use serde_json::Value;
use trace::declared::{Declared, Routes, Services};
use trace::{Connector, ResourceFacts, Surroundings};

use super::published;
use crate::cluster::Snapshot;
use crate::flags::controllers::Controller;

pub(crate) fn declared(snapshot: &Snapshot) -> Declared {
    let config = &snapshot.installation.config;
    let scope = WatchScope { namespaces: config.scope.namespaces.clone(), ..WatchScope::default() };
    let resources = snapshot.objects.iter().filter_map(|((kind, key), resource)| {
        ResourceFacts::of(kinds::kind(kind)?, key, resource).map(Arc::new)
    });
    let tunnels = snapshot.all(TUNNEL_KIND).map(|tunnel| TunnelSource::Tunnel(tunnel.key()));
    let connectors = tunnels.chain([TunnelSource::Default]).map(|source| {
        let connector = connector(snapshot, &source);
        (source, connector)
    });
    Declared {
        surroundings: Surroundings {
            is_sandbox: snapshot.is_sandbox,
            observes_only: config.settings.observes_only,
            has_frozen_account: !snapshot.frozen_accounts().is_empty(),
            is_operator_stopped: snapshot.stopped_operator().is_some(),
            unread: snapshot.unread.keys().copied().collect(),
            is_confined: snapshot.is_confined(),
        },
        resources: resources.collect(),
        routes: snapshot.assumed_routing().map(|routing| routes(snapshot, &routing, scope)),
        services: Some(Services::new(
            snapshot.all(SERVICE.kind),
            WatchScope { namespaces: snapshot.read_namespaces().clone(), ..WatchScope::default() },
            snapshot.endpoints.clone(),
            snapshot.namespace_labels().into_keys().collect(),
        )),
        published: published::all(snapshot),
        connectors: connectors.collect(),
        connections: BTreeMap::new(),
        checked: Arc::new(snapshot.events.checked((config.clock)())),
    }
}

fn routes(snapshot: &Snapshot, routing: &RoutingConfig, scope: WatchScope) -> Routes {
    let mut routes = Routes::new(routing, scope, snapshot.view(), &snapshot.objects);
    for ((kind, key), route) in
        snapshot.objects.iter().filter(|((kind, _), _)| RouteSource::of(kind).is_some())
    {
        let (events, is_synced) = snapshot.events.standing(route, &snapshot.conditions(route));
        routes.reports.push((MemberId { kind, key: key.clone() }, events, is_synced));
    }
    routes.default_tunnel.clone_from(&snapshot.events.default_tunnel);
    routes.kept_hosts.clone_from(&snapshot.events.kept_hosts);
    routes.blocked_hosts.clone_from(&snapshot.events.blocked_hosts);
    routes
}

fn connector(snapshot: &Snapshot, source: &TunnelSource) -> Connector {
    let installation = &snapshot.installation;
    let location = match source {
        TunnelSource::Default | TunnelSource::Previous(_) => {
            Location::Flags { namespace: installation.lease.namespace.to_string(), owner: None }
        }
        TunnelSource::Tunnel(key) => {
            Location::Tunnel { tunnel: key.clone(), uid: String::new(), namespace: None, id: String::new() }
        }
    };
    let key = location.deployment();
    let field = if snapshot.is_sandbox { "replicas" } else { "availableReplicas" };
    let available = |deployment: &&Value| deployment["status"][field].as_u64().unwrap_or_default();
    let is_its = |deployment: &&Value| {
        deployment["metadata"]["namespace"] == *key.namespace && location.is_connector(deployment)
    };
    let Some(found) = snapshot.deployments.iter().filter(is_its).max_by_key(available) else {
        return if installation.controllers.contains(&Controller::Connector) {
            Connector::Missing(key)
        } else if installation.deployment.is_none() {
            Connector::Unknown(format!("not found in namespace {}", key.namespace))
        } else {
            Connector::Unknown("not run by kflare".to_owned())
        };
    };
    let name = Key::new(key.namespace, as_text(&found["metadata"]["name"])).to_string();
    match available(&found) {
        0 => Connector::Unavailable {
            name,
            why: format!("cloudflared has no available Pod: {}", connector::cause(found)),
        },
        count => Connector::Available {
            name,
            pods: format!("{count} of {} Pods available", found["spec"]["replicas"]),
            warnings: snapshot.connector_warnings(found),
        },
    }
}
