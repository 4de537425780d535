//! Decides whether a plan depends on routes, and reads them if so.

use std::collections::BTreeSet;

use kinds::names::gateway::CONTROLLER_PREFIX;
use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND, PUBLISHER_KIND, TUNNEL_KIND};
use model::resources::names_tunnels;
use operator::Config;
use operator::cache::scope::EVERYWHERE;
use operator::preview::Extent;
use routing::types::{DefaultTunnelAccess, Role, RoutingConfig, SERVICE};
use serde_json::{Value, json};

use super::PlanRequest;
use crate::cluster::{ClusterError, Gateways};
use crate::manifest::left_out::is_release;
use crate::manifest::usage::CHART_CLASS;
use crate::output::progress::ProgressHandle;
use crate::preview::inventory::Inventory;
use crate::preview::routing_objects::{Live, kind_of};

/// Whether an object of Gateway API has the class, the controller name, an annotation or the finalizer of kflare.
fn mentions_kflare(object: &Value) -> bool {
    let (metadata, spec) = (&object["metadata"], &object["spec"]);
    let keys = metadata["annotations"].as_object().into_iter().flatten().map(|(key, _)| key.as_str());
    let names = metadata["finalizers"].as_array().into_iter().flatten().chain([&spec["controllerName"]]);
    spec["gatewayClassName"] == CHART_CLASS
        || names.filter_map(Value::as_str).chain(keys).any(|name| name.starts_with(CONTROLLER_PREFIX))
}

/// How much of the Ingress state the plan needs, or `None` if it does not depend on Ingresses.
fn need(
    question: &PlanRequest<'_>,
    inventory: Option<&Inventory>,
    ingress: &RoutingConfig,
    has_gateways: bool,
) -> Option<Extent> {
    if question.is_for_visitors {
        return Some(Extent::Hosts);
    }
    let named = question.manifests.iter().filter_map(|manifest| manifest.object["kind"].as_str());
    let named: BTreeSet<&str> = named.collect();
    let is_about_tunnels = |kind: &str| [TUNNEL_KIND, CONFIGURATION_KIND].contains(&kind);
    let there = inventory.into_iter().flat_map(|inventory| inventory.objects.keys());
    let present = BTreeSet::from_iter(there.map(|member| member.kind).chain(named.iter().copied()));
    let has_tunnels = present.iter().copied().any(is_about_tunnels);
    let access = ingress.flags.as_ref().map(|flags| &flags.access);
    let is_served = access.is_some_and(|access| !matches!(access, DefaultTunnelAccess::Unsaid));
    let mut kinds = question.manifests.iter().filter_map(kind_of);
    if kinds.any(|of| of.role != Role::Backend && (has_gateways || !of.is_optional))
        || !question.urls.is_empty()
        || (question.all || named.contains(APPLICATION_KIND)) && (is_served || has_tunnels || has_gateways)
    {
        return Some(if question.all { Extent::Everywhere } else { Extent::Hosts });
    }
    // Deleting a namespace deletes its Ingresses, and a Service may be the backend of an Ingress.
    let is_beneath = |kind: &&str| ["Namespace", SERVICE.kind].contains(kind);
    let speaks = |kind: &&str| is_about_tunnels(kind) || names_tunnels(kind) || is_beneath(kind);
    let is_used = has_tunnels
        || matches!(access, Some(DefaultTunnelAccess::Account(_)))
        || is_served && named.iter().any(is_beneath);
    // A DNSPublisher leaves the hosts of tunnels alone.
    (is_used && named.iter().any(speaks)
        || present.contains(PUBLISHER_KIND)
        // The cluster's classes and Gateways say whether a chart's values ask for kflare.
        || question.manifests.iter().any(is_release)
        || question.prune.is_some()
        || question.all)
        .then_some(Extent::OwnershipOnly)
}

/// The Ingress state that was read for a plan.
#[derive(Debug, Default)]
pub(super) struct RoutingInputs {
    pub(super) live: Option<Live>,
    pub(super) extent: Extent,
    /// A note with the reason, if Ingresses were needed but could not be read.
    pub(super) unread: Option<String>,
    /// Ingresses or Gateways could not be read, and the plan was meant to show them.
    pub(super) is_lacking: bool,
    /// A note with the reason, if Gateways are left out although they may matter.
    pub(super) unread_gateways: Option<String>,
}

impl RoutingInputs {
    /// Reads the Ingress state that the plan needs. If it is forbidden or not served, the rest is still planned.
    ///
    /// # Errors
    /// Returns a [`ClusterError`] for any other failure.
    pub(super) async fn read(
        question: &PlanRequest<'_>,
        inventory: Option<&Inventory>,
        config: &Config,
    ) -> Result<Self, ClusterError> {
        let Some(ingress) =
            config.routing.as_ref().filter(|it| need(question, inventory, it, true).is_some())
        else {
            return Ok(Self::default());
        };
        let gateways = match inventory {
            Some(it) => Gateways::read(&it.client, &it.server, &EVERYWHERE, Some(ingress)).await?,
            None => Gateways::default(),
        };
        let given: Vec<_> =
            question.manifests.iter().filter(|it| kind_of(it).is_some_and(|of| of.is_optional)).collect();
        // Otherwise they are all other controllers' objects, and as unrelated as a Deployment.
        let has_gateways = gateways.are_served
            || given.iter().any(|it| mentions_kflare(&it.object))
            || gateways.objects.values().any(|it| mentions_kflare(&json!(it)));
        let is_hidden =
            has_gateways && matches!(gateways.obstacle, Some(ClusterError::ReadOnlyForbidden { .. }));
        let unread_gateways = match &gateways.obstacle {
            Some(error) if is_hidden => Some(format!("the plan excludes Gateways, and keeps the rules that may be theirs: {error}")),
            Some(error) if has_gateways => Some(format!("{error}; install the CRDs of Gateway API")),
            None if inventory.is_none() && !has_gateways && !given.is_empty() => Some(
                "with --no-cluster, a route is planned only if its Gateway and GatewayClass are among the manifests".to_owned(),
            ),
            _ => None,
        };
        let Some(extent) = need(question, inventory, ingress, has_gateways) else {
            return Ok(Self { unread_gateways, ..Self::default() });
        };
        let live = match inventory {
            Some(it) => Live::read(&it.client, &it.server, &EVERYWHERE, &ProgressHandle::default()).await,
            None => Ok(Live::default()),
        };
        match live {
            Ok(mut live) => {
                // The operator also keeps their rules while the CRDs are missing.
                live.hides_gateways = is_hidden
                    || gateways.are_kept
                    || gateways.are_served && gateways.obstacle.is_some() && given.is_empty();
                let live =
                    Some(if has_gateways && !live.hides_gateways { live.with(gateways) } else { live });
                let is_lacking = is_hidden && (!given.is_empty() || question.all || question.prune.is_some());
                let extent =
                    if is_lacking && extent == Extent::OwnershipOnly { Extent::Hosts } else { extent };
                Ok(Self { live, extent, unread: None, is_lacking, unread_gateways })
            }
            Err(error @ (ClusterError::ReadOnlyForbidden { .. } | ClusterError::MissingCrds(_))) => {
                let unread =
                    Some(format!("the plan excludes Ingresses and everything that depends on them: {error}"));
                let is_lacking = extent != Extent::OwnershipOnly || question.prune.is_some();
                Ok(Self { unread, is_lacking, ..Self::default() })
            }
            Err(error) => Err(error),
        }
    }
}
