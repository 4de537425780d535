//! Lists the objects of Gateway API, whose CRDs a cluster may lack and which the user may not be allowed to read.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use kinds::names::gateway::GROUP;
use kube::api::{ApiResource, GroupVersionKind};
use kube::{Api, Client, ResourceExt};
use operator::cache::object::{Object, watched_resource};
use operator::watch::gateways::may_serve_gateways;
use routing::source::gateway::objects::GATEWAY;
use routing::types::{RoutingConfig, Watched};
use serde_json::{Value, json};

use super::preflight::REQUEST_TIMEOUT;
use super::{ClusterError, leader, list, timed_request};

/// The advice for missing rights.
pub(crate) const RIGHTS: &str =
    "the chart's gatewayAPI.enabled and deploy/gateway/rbac.yaml grant the rights to Gateway API";

/// What could be read of Gateway API.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gateways {
    pub(crate) objects: BTreeMap<(&'static str, Key), Object>,
    /// The missing CRD or permission that leaves `objects` incomplete.
    pub(crate) obstacle: Option<ClusterError>,
    /// Whether the operator's Lease says that it serves Gateways.
    pub(crate) are_served: bool,
    /// Whether it says so although Gateway API is off, so that the operator keeps their rules.
    pub(crate) are_kept: bool,
    /// The annotations of that Lease, which record the retained tunnels of Gateways. Null if it cannot be read.
    pub(crate) lease: Value,
}

impl Gateways {
    /// Lists the objects in these namespaces, or in all if there are none.
    pub(crate) async fn read(
        client: &Client,
        server: &str,
        namespaces: &BTreeSet<String>,
        routing: Option<&RoutingConfig>,
    ) -> Result<Self, ClusterError> {
        let mut found = Self::default();
        let Some(routing) = routing else { return Ok(found) };
        let may_be_served =
            tokio::time::timeout(REQUEST_TIMEOUT, may_serve_gateways(client, routing)).await.unwrap_or(true);
        if routing.sources.gateway_controller.is_none() {
            return Ok(Self { are_kept: may_be_served, ..found });
        }
        found.are_served = may_be_served;
        // Discovery comes first, because the API server also forbids lists of kinds that it does not have.
        let discovery =
            timed_request(server, GROUP.to_owned(), client.list_api_group_resources(GATEWAY.api_version));
        if let Err(error @ ClusterError::MissingCrds(_)) = discovery.await {
            return Ok(Self { obstacle: Some(error), ..found });
        }
        let lease = Key::new(&routing.namespace, routing.lease);
        found.lease = leader::annotations(client, server, &lease).await.unwrap_or_default();
        for of in Watched::all().filter(|of| of.is_optional) {
            let name = |it: &Object| (of.kind, Key::new(it.namespace().unwrap_or_default(), it.name_any()));
            match list::watched(client, server, of, namespaces).await {
                Ok(all) => found.objects.extend(all.into_iter().map(|it| (name(&it), it))),
                Err(error @ ClusterError::MissingCrds(_)) => found.obstacle = Some(error),
                Err(error @ ClusterError::ReadOnlyForbidden { .. }) => {
                    return Ok(Self { obstacle: Some(error), ..found });
                }
                Err(error) => return Err(error),
            }
        }
        Ok(found)
    }

    /// For an uninstall: fails if Gateways are served but may not be listed. Where another installation may have the same
    /// finalizer (`is_shared`), the objects count only if the Lease says that this one serves any.
    pub(crate) fn for_uninstall(self, is_shared: bool) -> anyhow::Result<Self> {
        match &self.obstacle {
            Some(error @ ClusterError::ReadOnlyForbidden { .. }) if self.are_served => {
                anyhow::bail!("the uninstall was stopped, because kflare serves Gateways: {error}; {RIGHTS}")
            }
            Some(ClusterError::ReadOnlyForbidden { .. }) => Ok(Self::default()),
            _ if is_shared && !self.are_served => Ok(Self::default()),
            _ => Ok(self),
        }
    }
}

fn crd_name(of: Watched) -> String {
    format!("{}.{GROUP}", watched_resource(of).plural)
}

/// The cluster's CRD of a kind, if the user may read it.
pub(crate) async fn crd(client: &Client, server: &str, of: Watched) -> Option<Value> {
    let kind = ApiResource::from_gvk(&GroupVersionKind::gvk(
        "apiextensions.k8s.io",
        "v1",
        "CustomResourceDefinition",
    ));
    let (api, name) = (Api::<Object>::all_with(client.clone(), &kind), crd_name(of));
    let found = json!(timed_request(server, name.clone(), api.get(&name)).await.ok()?);
    Some(
        json!({ "apiVersion": kind.api_version, "kind": kind.kind, "metadata": { "name": name }, "spec": found["spec"] }),
    )
}
