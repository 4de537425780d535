//! Adds what follows from Gateway API manifests outside the dry run: other controllers accept routes, kflare creates a
//! Gateway's Tunnel, and the garbage collector deletes it.

use kinds::names::gateway::PUBLISH_THROUGH;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use model::MemberId;
use routing::source::Topology;
use routing::source::gateway::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE};
use routing::source::gateway::{adopt_retained, preview, tunnel_manifest};
use routing::types::{RoutingConfig, Watched};
use serde_json::json;

use super::{Layer, OverlayError};
use crate::cluster::gateways::crd;
use crate::manifest::Manifest;
use crate::manifest::usage::CHART_CLASS;
use crate::preview::routing_objects::{PlannedRoutes, kind_of, route_key};

impl Layer<'_> {
    /// Prepares the admission of Gateway API manifests. Only the cluster's own CRDs can validate and default them.
    pub(super) async fn install_gateway_crds(&mut self, manifests: &[Manifest]) -> Result<(), OverlayError> {
        if !self.overlay.traffic.as_ref().is_some_and(|laid| laid.covers(GATEWAY)) {
            return Ok(());
        }
        self.admission.install(&sandbox::kubernetes::gateway_crds::CRDS).map_err(OverlayError::Crds)?;
        let Some(cluster) = self.cluster else { return Ok(()) };
        let is_given = |of: &Watched| manifests.iter().filter_map(kind_of).any(|it| it.kind == of.kind);
        for of in Watched::all().filter(|of| of.is_optional).filter(is_given) {
            let found = crd(&cluster.client, &cluster.server, of).await;
            if found.is_none_or(|found| self.admission.install(&[found]).is_err()) {
                self.overlay
                    .notes
                    .push(format!("{} are not validated, because their CRD could not be read", of.plural));
            }
        }
        Ok(())
    }

    /// Runs once all manifests are merged.
    pub(super) fn complete_gateways(&mut self) {
        let Some(routing) = self.routing else { return };
        let Some(mut laid) = self.overlay.traffic.take_if(|laid| laid.covers(GATEWAY)) else { return };
        if self.cluster.is_none() {
            self.overlay.notes.extend(assume_class(&mut laid, routing));
        }
        let mut topology =
            Topology::of(routing, &laid.objects).with_namespaces(self.overlay.world.namespaces.clone());
        let bare = |it: &Resource| Resource { metadata: it.metadata.clone(), ..Resource::default() };
        topology.set_parameters(self.objects.values().map(|(kind, it)| (kind.name, bare(it))));
        for route in laid.named.keys() {
            let name = (route.kind, route.key());
            let is_new_gateway = route.kind == GATEWAY.kind && laid.in_cluster(GATEWAY, &name.1).is_none();
            let Some(object) = laid.objects.get_mut(&name).filter(|it| !it.is_deleting()) else { continue };
            if route.kind == GATEWAY.kind {
                self.overlay.notes.extend(preview::gateway_note(object, &topology));
                if is_new_gateway && preview::assume_address(object, &topology) {
                    self.overlay
                        .notes
                        .push(format!("assuming that the controller of Gateway {route} gives it an address"));
                }
            } else if route.kind == HTTP_ROUTE.kind {
                let is_changed = |key: &Key| {
                    laid.changed.contains(&name) || laid.changed.contains(&(GATEWAY.kind, key.clone()))
                };
                for gateway in preview::assume_accepted(object, &topology, is_changed) {
                    self.overlay.notes.push(format!(
                        "assuming that the controller of Gateway {gateway} accepts HTTPRoute {route}"
                    ));
                }
                self.overlay.notes.extend(preview::route_notes(object, &topology));
            }
        }
        self.own_tunnels(&laid, &topology);
        self.overlay.traffic = Some(laid);
    }

    fn own_tunnels(&mut self, laid: &PlannedRoutes, topology: &Topology) {
        let Some(kind) = kinds::kind(TUNNEL_KIND) else { return };
        for gateway in topology.gateways() {
            let Some(mut manifest) = tunnel_manifest(gateway, topology) else { continue };
            let tunnels = self.objects.values().filter(|(of, _)| of.name == kind.name);
            let mut claimed = tunnels.filter_map(|(_, tunnel)| kind.external_id(tunnel));
            if let Some(id) = laid.retained_tunnel(&gateway.key())
                && !claimed.any(|other| other == id)
            {
                adopt_retained(&mut manifest, id);
            }
            let Ok(tunnel) = serde_json::from_value::<Resource>(manifest) else { continue };
            let member = MemberId::new(kind, tunnel.key());
            let mut tunnel = self.merge_into_existing(&member, tunnel);
            tunnel.metadata.generation = 1;
            if self.cluster.is_none() {
                self.assume(&member, &mut tunnel);
                self.overlay.world.namespaces.entry(member.key.namespace.to_string()).or_default();
            }
            let location = laid.named.get(&route_key(GATEWAY, tunnel.key()));
            self.overlay.named.extend(location.map(|it| (member.clone(), it.clone())));
            self.objects.insert(member, (kind, tunnel));
        }
        for (route, location) in laid.named.iter().filter(|(route, _)| route.kind == GATEWAY.kind) {
            let member = MemberId::new(kind, route.key());
            if laid.objects.get(&(route.kind, route.key())).is_none_or(Resource::is_deleting)
                && let Some(gateway) = laid.in_cluster(GATEWAY, &member.key)
                && self
                    .objects
                    .get(&member)
                    .is_some_and(|(_, tunnel)| preview::is_deleted_with(tunnel, &gateway))
            {
                self.end(&member, location.clone());
            }
        }
        // Without a finalizer, the Tunnel of a Gateway that is already being deleted goes before anything is created.
        self.objects.retain(|member, (_, tunnel)| {
            let gateway = laid.objects.get(&(GATEWAY.kind, member.key.clone())).filter(|it| it.is_deleting());
            !tunnel.metadata.finalizers.is_empty()
                || !gateway.is_some_and(|it| preview::is_deleted_with(tunnel, it))
        });
    }
}

/// For `--no-cluster`: adds the chart's class if a Gateway uses it and no manifest defines it. Returns a note if it did.
fn assume_class(laid: &mut PlannedRoutes, routing: &RoutingConfig) -> Option<String> {
    let name = (GATEWAY_CLASS.kind, Key::new("", CHART_CLASS));
    let uses = |it: &Resource| {
        it.spec["gatewayClassName"] == CHART_CLASS || it.annotation(PUBLISH_THROUGH) == Some(CHART_CLASS)
    };
    if laid.objects.contains_key(&name) || !laid.objects.values().any(uses) {
        return None;
    }
    let class = laid.objects.entry(name).or_default();
    class.spec = json!({ "controllerName": routing.sources.gateway_controller });
    CHART_CLASS.clone_into(&mut class.metadata.name);
    Some(format!(
        "GatewayClass {CHART_CLASS} is not among the manifests; assuming that it uses the default tunnel"
    ))
}
