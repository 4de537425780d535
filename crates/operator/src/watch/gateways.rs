//! Starts the watches of Gateway API once its CRDs are installed and kflare may list them.

use std::collections::BTreeSet;
use std::sync::Arc;

use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::core::v1::Namespace;
use kinds::names::gateway::SERVES_GATEWAYS;
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt};
use routing::source::gateway::objects::{GATEWAY, GRPC_ROUTE};
use routing::types::{RoutingConfig, Watched};

use super::informer::{watch_grpc_routes, watch_namespaces, watch_routing};
use crate::Config;
use crate::cache::scope::routing_apis;
use crate::limits::{GATEWAY_API_DENIED_INTERVAL, GATEWAY_API_POLL_INTERVAL};
use crate::state::Shared;

/// Ends the warnings about rules that are kept.
fn how_to_remove() -> String {
    format!(
        "to remove them, let kflare serve Gateway API again and delete the Gateways, or remove annotation {SERVES_GATEWAYS} from kflare's Lease"
    )
}

/// The reason why Gateway API cannot be watched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Obstacle {
    NotInstalled,
    Forbidden,
    Failed,
}

impl From<kube::Error> for Obstacle {
    fn from(error: kube::Error) -> Self {
        match error {
            kube::Error::Api(status) if status.code == 404 => Self::NotInstalled,
            kube::Error::Api(status) if status.code == 403 => Self::Forbidden,
            _ => Self::Failed,
        }
    }
}

/// Runs until the future is dropped.
pub async fn watch(client: Client, config: Config, shared: Arc<Shared>) {
    let Config { routing: Some(routing), timings, seed, .. } = &config else { return };
    let mut last = None;
    while let Err(obstacle) = probe(&client, &config.scope.namespaces).await {
        // No Gateway can appear while the CRDs stay absent.
        let is_unused = last == Some((Obstacle::NotInstalled, false)) && obstacle != Obstacle::Forbidden;
        let may_be_served =
            !is_unused && (obstacle == Obstacle::Failed || may_serve_gateways(&client, routing).await);
        if !is_unused && last.replace((obstacle, may_be_served)) != last {
            log(obstacle, may_be_served);
            shared
                .lock()
                .update_routing_index(|index, wakes| index.gateways_are_unreadable(may_be_served, wakes));
            shared.notify();
        }
        let pause = if obstacle == Obstacle::Forbidden {
            GATEWAY_API_DENIED_INTERVAL
        } else {
            GATEWAY_API_POLL_INTERVAL
        };
        tokio::time::sleep(timings.pause(pause)).await;
    }
    tracing::info!("watching Gateway API");
    let kinds = Watched::all().filter(|of| of.is_optional);
    let watches: Vec<_> = kinds
        .map(|of| watch_routing(client.clone(), of, Arc::clone(&shared), timings.clone(), *seed))
        .collect();
    // The installed Gateway API may lack GRPCRoutes. Routing does not need them.
    let grpc_routes = async {
        if may_list(&client, GRPC_ROUTE, &config.scope.namespaces).await.is_ok() {
            Box::pin(watch_grpc_routes(client.clone(), Arc::clone(&shared), timings.clone(), *seed)).await;
        }
    };
    // Otherwise the resources controller watches them.
    let namespaces = config
        .kinds
        .is_empty()
        .then(|| watch_namespaces(client.clone(), Arc::clone(&shared), timings.clone(), *seed));
    futures::future::join3(
        grpc_routes,
        futures::future::join_all(watches),
        futures::future::OptionFuture::from(namespaces),
    )
    .await;
}

/// Keeps the rules and records of Gateways while Gateway API is off, for as long as the Lease says that any were served. Runs
/// until the future is dropped.
pub async fn keep_served(client: Client, config: Config, shared: Arc<Shared>) {
    let Config { routing: Some(routing), timings, .. } = &config else { return };
    let mut has_warned = false;
    loop {
        let may_be_served = may_serve_gateways(&client, routing).await;
        shared
            .lock()
            .update_routing_index(|index, wakes| index.gateways_are_unreadable(may_be_served, wakes));
        shared.notify();
        if !may_be_served {
            return std::future::pending().await;
        }
        if !std::mem::replace(&mut has_warned, true) {
            tracing::warn!(
                "Gateway API is off, so tunnel rules and DNS records that may belong to Gateways are kept; {}",
                how_to_remove()
            );
        }
        tokio::time::sleep(timings.pause(GATEWAY_API_POLL_INTERVAL)).await;
    }
}

async fn probe(client: &Client, namespaces: &BTreeSet<String>) -> Result<(), Obstacle> {
    // Discovery comes first, because denied lists fill the cluster's audit log.
    client.list_api_group_resources(GATEWAY.api_version).await?;
    for of in Watched::all().filter(|of| of.is_optional) {
        may_list(client, of, namespaces).await?;
    }
    Api::<Namespace>::all(client.clone()).list_metadata(&ListParams::default().limit(1)).await?;
    Ok(())
}

async fn may_list(client: &Client, of: Watched, namespaces: &BTreeSet<String>) -> Result<(), Obstacle> {
    for api in routing_apis(client, of, namespaces) {
        api.list_metadata(&ListParams::default().limit(1)).await?;
    }
    Ok(())
}

/// Whether kflare's Lease says that Gateways are served, or cannot be read at the moment.
pub async fn may_serve_gateways(client: &Client, routing: &RoutingConfig) -> bool {
    match Api::<Lease>::namespaced(client.clone(), &routing.namespace).get(routing.lease).await {
        Ok(lease) => lease.annotations().contains_key(SERVES_GATEWAYS),
        Err(error) => Obstacle::from(error) != Obstacle::NotInstalled,
    }
}

fn log(obstacle: Obstacle, may_be_served: bool) {
    let why = match obstacle {
        Obstacle::NotInstalled => "the CRDs of Gateway API v1 are not installed",
        Obstacle::Forbidden => {
            "kflare may not list Gateway API objects or Namespaces (see the chart's gatewayAPI.enabled)"
        }
        Obstacle::Failed => "Gateway API objects cannot be listed at the moment",
    };
    if may_be_served {
        tracing::warn!("{why}, so tunnel rules that may belong to Gateways are kept; {}", how_to_remove());
    } else {
        tracing::info!("{why}, so no Gateway is served");
    }
}
