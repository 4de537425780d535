//! Finds what a plan has left out or assumed about the hosts that its manifests change. The gate fails for each gap.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing::{CUSTOM_HOSTNAME_KIND, SETTINGS_KIND};
use model::{MemberId, RouteKey, listed};
use routing::source::Topology;
use routing::types::{Objects, Role, RoutingConfig, Selection, Watched};
use trace::is_read;

use super::finding::{Blocker, Findings};
use super::overlay::Overlay;
use crate::manifest::{Manifest, validation};
use crate::preview::routing_objects::{PlannedRoutes, all_routes, kind_of};

/// The start of the controller names that kflare's own files and guides use.
const KFLARE: &str = kinds::names::gateway::CONTROLLER_PREFIX;

/// Whether a resource can change what visitors get.
pub(super) fn may_affect_hosts(member: &MemberId, overlay: &Overlay) -> bool {
    is_traced(member, overlay) || kinds::kind(member.kind).is_some_and(|kind| kind.secret.is_some())
}

/// Whether a trace reads a member. Those without a kind belong to routing.
pub(super) fn is_traced(member: &MemberId, overlay: &Overlay) -> bool {
    match kinds::kind(member.kind) {
        None => true,
        // A zone's settings matter only to customers' hosts, through its fallback origin.
        Some(kind) if kind.name == SETTINGS_KIND => {
            overlay.before.keys().any(|member| member.kind == CUSTOM_HOSTNAME_KIND)
        }
        Some(kind) => is_read(kind),
    }
}

/// The gap for the first manifest on the way of a host that has an unrendered variable.
pub(super) fn unrendered(manifests: &[Manifest]) -> Option<String> {
    let is_on_the_way = |manifest: &&Manifest| {
        let kind = manifest.object["kind"].as_str().and_then(kinds::kind);
        kind_of(manifest).is_some() || validation::is_ours(manifest) && kind.is_some_and(is_read)
    };
    let (location, hint) = manifests.iter().filter(is_on_the_way).find_map(Manifest::unrendered)?;
    Some(format!("{}: {hint}", location.short()))
}

/// The gap for the first edited resource whose present state the `baseline` could not read, although the plan shows no error.
pub(super) fn of_baseline(findings: &Findings, baseline: &Findings) -> Option<String> {
    let edited = findings.objects.iter().filter(|object| object.is_edited && object.blocker.is_none());
    let edited = BTreeSet::from_iter(edited.map(|object| &object.member));
    baseline.objects.iter().filter(|object| edited.contains(&object.member)).find_map(|object| {
        let Blocker { message, .. } = object.blocker.as_ref().filter(|blocker| blocker.is_error())?;
        Some(format!("cannot compare {} with its manifest in the cluster: {message}", object.member))
    })
}

/// The edited routes that other controllers serve, before or after the edit, by the name of the controller.
#[derive(Debug, Default)]
pub(super) struct ForeignRoutes(BTreeMap<String, BTreeSet<RouteKey>>);

impl ForeignRoutes {
    pub(super) fn of(laid: &PlannedRoutes, config: &RoutingConfig) -> Self {
        let mut found = Self::default();
        if !laid.edited.is_empty() {
            found.add(&laid.objects, &laid.edited, config);
            found.add(&laid.before().objects.unwrap_or_default(), &laid.edited, config);
        }
        found
    }

    fn add(&mut self, objects: &Objects, edited: &BTreeSet<RouteKey>, config: &RoutingConfig) {
        let is_class = |kind: &str| Watched::of(kind).is_some_and(|of| of.role == Role::Class);
        for ((_, key), class) in objects.iter().filter(|((kind, _), _)| is_class(kind)) {
            let Some(controller) = class.spec_str("/controller").or(class.spec_str("/controllerName")) else {
                continue;
            };
            let own = &config.sources;
            if controller == own.controller_class || Some(controller) == own.gateway_controller.as_deref() {
                continue;
            }
            let mut other = config.clone();
            other.sources.ingress_class = key.name.to_string();
            controller.clone_into(&mut other.sources.controller_class);
            other.sources.gateway_controller = Some(controller.to_owned());
            let topology = Topology::of(&other, objects);
            for (source, route) in all_routes(objects) {
                let route_key = source.key(route.key());
                let is_served =
                    |selection| !matches!(selection, Selection::Foreign | Selection::ClassMissing);
                if edited.contains(&route_key)
                    && (source.select)(route, &topology).into_iter().any(|part| is_served(part.selection))
                {
                    self.0.entry(controller.to_owned()).or_default().insert(route_key);
                }
            }
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The gaps for the routes of other kflare installations. `controllers` has the names that those are known to use.
    pub(super) fn of_other_operators(&self, controllers: &BTreeSet<String>) -> Vec<String> {
        let mut gaps = Vec::new();
        for (controller, routes) in &self.0 {
            if controller.starts_with(KFLARE) || controllers.contains(controller) {
                gaps.push(format!(
                    "it leaves out {}, because another kflare serves the class, as {controller}; select that one with \
                     --operator-namespace",
                    listed(&Vec::from_iter(routes.iter().map(|route| route.member().to_string())))
                ));
            }
        }
        gaps
    }
}
