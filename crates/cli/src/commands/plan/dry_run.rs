//! Merges the manifests over the cluster's objects, and runs the operator's reconciles on the result.

use std::collections::BTreeSet;

use jiff::Timestamp;
use operator::preview::{Ended, Extent, Preview, RoutingObjects, Scope, Visitors, World, preview_with_end};
use operator::{Config, Transport};
use plan::model::resources::zone_kind;
use plan::trace::{Effect, VisitorChange};
use plan::{Act, MemberId, Request};

use super::overlay::{Intent, Layer, Overlay, OverlayError};
use super::routing_inputs::RoutingInputs;
use super::{PlanRequest, attribution, settings};
use crate::cluster::open_zones;
use crate::preview::inventory::Inventory;
use crate::preview::routing_objects::{Live, Overlaid};

/// What the dry runs of one plan share.
pub(super) struct Planner<'p> {
    pub(super) inventory: Option<&'p Inventory>,
    pub(super) cloudflare: Transport,
    pub(super) config: &'p Config,
    pub(super) now: Timestamp,
}

/// One dry run, with its inputs.
pub(super) struct DryRun {
    pub(super) found: Preview,
    pub(super) ended: Ended,
    pub(super) overlay: Overlay,
    /// The routes, if it needed them.
    pub(super) laid: Option<Overlaid>,
    /// The settings that cover the manifests.
    pub(super) config: Config,
    /// The resources that the manifests are about.
    pub(super) concerned: BTreeSet<MemberId>,
    /// Whether it has written the rules and records of routes.
    pub(super) has_hosts: bool,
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
        let world = World { validates_rules: question.validates_rules, ..std::mem::take(&mut overlay.world) };
        let (found, ended) =
            preview_with_end(self.client(), self.cloudflare.clone(), world, &scope, &config).await;
        let has_hosts = extent != Extent::OwnershipOnly;
        Ok(DryRun { found, ended, overlay, laid, config: *config, concerned, has_hosts, unread })
    }

    /// Returns the cluster without the manifests.
    pub(super) async fn unchanged(&self, laid: Option<&Overlaid>) -> Result<Overlay, OverlayError> {
        let mut before = Layer::new(self.inventory, self.now)?.over(Vec::new(), Intent::Apply, None).await?;
        before.world.traffic = laid.map(Overlaid::before);
        Ok(before)
    }

    /// Says what a dry run changes for visitors. If that has left out the cluster's routes, it runs again with them, because
    /// they follow a tunnel and take over a host that a record gives up.
    pub(super) async fn visitors(
        &self,
        question: &PlanRequest<'_>,
        (ended, laid, config): (Ended, Option<&Overlaid>, &Config),
        has_hosts: bool,
    ) -> Result<Visitors, OverlayError> {
        let question = PlanRequest { is_for_visitors: true, validates_rules: false, ..question.clone() };
        let mut inputs = RoutingInputs::default();
        if !has_hosts {
            inputs = RoutingInputs::read(&question, self.inventory, self.config).await?;
        }
        if inputs.live.as_ref().is_some_and(Live::has_routes) {
            let again = self.run(&question, inputs).await?;
            let before = self.unchanged(again.laid.as_ref()).await?.world;
            let mut visitors = again.ended.visitors(before, &again.config).await;
            visitors.unread.extend(again.unread);
            return Ok(Visitors { reads: visitors.reads + again.found.reads, ..visitors });
        }
        let mut visitors = ended.visitors(self.unchanged(laid).await?.world, config).await;
        visitors.unread.extend(inputs.unread.into_iter().chain(inputs.unread_gateways));
        Ok(visitors)
    }

    /// Drops the new hosts that a dry run without the manifests publishes too, such as that of a custom domain which waits
    /// for its Worker. Only the hosts of resources outside `concerned` are in question, and only if none of the `acts` writes a
    /// kind that they can wait for. No dry run predicts that Cloudflare refuses a domain until then.
    pub(super) async fn drop_unrelated_hosts(
        &self,
        visitors: &mut Visitors,
        (laid, config): (Option<&Overlaid>, &Config),
        concerned: &BTreeSet<MemberId>,
        acts: &[Act],
    ) -> Result<(), OverlayError> {
        let writes = acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
        let written = BTreeSet::from_iter(writes.flat_map(|act| &act.parts).map(|part| part.member.kind));
        let is_unrelated = |server: &MemberId| {
            let Some(kind) = kinds::kind(server.kind) else { return false };
            !concerned.contains(server)
                && !kind.references.iter().any(|reference| written.contains(reference.kind))
        };
        let is_in_question = |change: &VisitorChange| {
            matches!(change.effect, Effect::New | Effect::NewPublic)
                && change.server.as_ref().is_some_and(is_unrelated)
        };
        let changes = visitors.view.changes.iter().filter(|change| is_in_question(change));
        let others = BTreeSet::from_iter(changes.filter_map(|change| change.server.clone()));
        if others.is_empty() {
            return Ok(());
        }
        let (world, scope) = (self.unchanged(laid).await?.world, Scope::Around(others));
        let (found, ended) =
            preview_with_end(self.client(), self.cloudflare.clone(), world, &scope, config).await;
        let anyway = ended.visitors(self.unchanged(laid).await?.world, config).await;
        visitors.reads += found.reads + anyway.reads;
        visitors
            .view
            .changes
            .retain(|change| !is_in_question(change) || !anyway.view.changes.contains(change));
        Ok(())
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
