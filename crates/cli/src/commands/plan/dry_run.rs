//! Merges the manifests over the cluster's objects, and runs the operator's reconciles on the result.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use model::MemberId;
use model::resources::zone_kind;
use operator::cloudflare::budgets::Budgets;
use operator::preview::{Ended, Extent, Preview, RoutingObjects, Scope, World, preview_with_end};
use operator::{Config, Transport};

use super::overlay::{Intent, Layer, Overlay, OverlayError};
use super::pauses::Pauses;
use super::routing_inputs::RoutingInputs;
use super::{PlanRequest, attribution, settings};
use crate::cluster::open_zones;
use crate::preview::inventory::Inventory;
use crate::preview::routing_objects::PlannedRoutes;

/// What the dry runs of one plan share.
pub(super) struct Planner<'p> {
    pub(super) inventory: Option<&'p Inventory>,
    pub(super) cloudflare: Transport,
    pub(super) config: &'p Config,
    pub(super) now: Timestamp,
    /// Whether to plan as if nothing were paused or frozen.
    pub(super) resumes: bool,
}

/// One dry run, with its inputs.
pub(super) struct DryRun {
    pub(super) found: Preview,
    pub(super) ended: Ended,
    pub(super) overlay: Overlay,
    /// The routes, if it needed them.
    pub(super) laid: Option<PlannedRoutes>,
    /// The settings that cover the manifests.
    pub(super) config: Config,
    /// The resources that the manifests are about.
    pub(super) concerned: BTreeSet<MemberId>,
    /// How many of the routes' rules and records it has written.
    pub(super) extent: Extent,
    /// What it has resumed.
    pub(super) pauses: Pauses,
    /// Why routes are missing from it.
    pub(super) unread: Vec<String>,
}

impl Planner<'_> {
    pub(super) fn client(&self) -> Option<kube::Client> {
        self.inventory.map(|inventory| inventory.client.clone())
    }

    pub(super) async fn run(
        &self,
        question: &PlanRequest<'_>,
        inputs: RoutingInputs,
    ) -> Result<DryRun, OverlayError> {
        let RoutingInputs { live, extent, unread, unread_gateways, .. } = inputs;
        let layer = Layer::new(self.inventory, self.now)?
            .within(question.namespace)
            .pruning(question.prune)
            .with_traffic(live, self.config.routing.as_ref());
        let mut overlay = layer.over(question.manifests.clone(), question.intent, question.token).await?;
        let config = settings::covering(self.config, &mut overlay);
        let mut laid = overlay.traffic.take();
        if let (Some(laid), Some(location)) = (&mut laid, overlay.publisher_of_routes()) {
            laid.name_published_gateways(location);
        }
        // Also plan the Ingresses that are deleted with their namespace or whose Service changes, as if the manifests
        // contained them.
        let names_routes = laid.as_ref().is_some_and(|laid| !laid.named.is_empty());
        let extent = if extent == Extent::OwnershipOnly && names_routes { Extent::Hosts } else { extent };
        let mut wanted: BTreeSet<MemberId> = overlay.named.keys().chain(&overlay.readers).cloned().collect();
        if let (Some(laid), Some(ingress)) = (&mut laid, &config.routing) {
            if self.inventory.is_none() {
                overlay.notes.extend(laid.assume_class(ingress));
            }
            if extent != Extent::OwnershipOnly {
                wanted.extend(laid.pending_tunnels(ingress, &overlay.world.objects));
            }
        }
        // Ingresses that could not be read are unknown, which differs from there being none.
        let unknown = unread.as_ref().map(|_| RoutingObjects::default());
        overlay.world.traffic = laid.as_ref().map(|laid| laid.traffic(extent)).or(unknown);
        let unread = Vec::from_iter(unread.into_iter().chain(unread_gateways));
        overlay.notes.extend(unread.iter().cloned());
        if config.settings.trusted.is_set() {
            overlay.notes.extend(open_zone_warnings(&overlay, question.all));
        }
        let concerned = attribution::concerned(&overlay, &wanted);
        let scope = if question.all { Scope::Everything } else { Scope::Around(wanted) };
        let mut world =
            World { validates_rules: question.validates_rules, ..std::mem::take(&mut overlay.world) };
        let pauses = if self.resumes { Pauses::lift(&mut world) } else { Pauses::default() };
        let (found, ended) =
            preview_with_end(self.client(), self.cloudflare.clone(), world, &scope, &config).await;
        Ok(DryRun { found, ended, overlay, laid, config: *config, concerned, extent, pauses, unread })
    }

    /// Returns the cluster without the manifests.
    pub(super) async fn unchanged(&self, laid: Option<&PlannedRoutes>) -> Result<Overlay, OverlayError> {
        let mut before = Layer::new(self.inventory, self.now)?.over(Vec::new(), Intent::Apply, None).await?;
        before.world.traffic = laid.map(PlannedRoutes::before);
        if self.resumes {
            before.world.resume();
        }
        Ok(before)
    }

    /// Repeats a dry run without its manifests, for these members. Also returns the cluster that it has started from.
    pub(super) async fn baseline(
        &self,
        run: &DryRun,
        members: BTreeSet<MemberId>,
        validates_rules: bool,
    ) -> Result<(Preview, Ended, Overlay), OverlayError> {
        let mut cluster = self.unchanged(run.laid.as_ref()).await?;
        let mut world = World { validates_rules, ..std::mem::take(&mut cluster.world) };
        if let Some(traffic) = &mut world.traffic {
            traffic.extent = run.extent;
        } else if !run.unread.is_empty() {
            world.traffic = Some(RoutingObjects::default());
        }
        // Nearly all of its reads are replayed, and those must not wait for the rate limit.
        let config = Config { budgets: Arc::new(Budgets::new(0)), ..run.config.clone() };
        let (found, ended) =
            preview_with_end(self.client(), self.cloudflare.clone(), world, &Scope::Only(members), &config)
                .await;
        Ok((found, ended, cluster))
    }
}

/// Returns the warnings about the planned Zones that every tenant may use.
fn open_zone_warnings(overlay: &Overlay, plans_all: bool) -> Vec<String> {
    let mut warnings = Vec::new();
    for (kind, zone) in overlay.world.objects.iter().filter(|(kind, _)| kind.name == zone_kind()) {
        if plans_all || overlay.named.contains_key(&MemberId::new(kind, zone.key())) {
            warnings.extend(open_zones::warning(zone));
        }
    }
    warnings
}
