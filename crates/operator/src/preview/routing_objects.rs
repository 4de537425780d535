//! Supplies a dry run with the routes, classes and Services that the operator would get from its watches.

use std::collections::BTreeSet;

use kinds::{Key, Resource};
use model::Source;
use routing::types::{Objects, SERVICE, Watched};

use crate::state::Shared;

/// The routing input of a preview.
#[derive(Clone, Debug, Default)]
pub struct RoutingObjects {
    /// The objects with their kinds. `None` means that they could not be read, which must not be treated as an empty
    /// list.
    pub objects: Option<Objects>,
    /// The cluster's versions of the routes that the manifests affect.
    pub replaced: Objects,
    /// How much of the routing configuration to preview.
    pub extent: Extent,
    /// Whether Gateways may be served although they could not be read.
    pub hides_gateways: bool,
    /// The value of `kflare.dev/host-holders` on the Lease. A dry run reads it by itself.
    pub holders: Option<String>,
}

/// Selects how much of the routing configuration a preview reconciles.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Extent {
    /// None of it. Routes are used only to determine tunnel ownership and which resources must wait for them.
    #[default]
    OwnershipOnly,
    /// The tunnel rules, and the DNS records of the zones that contain a current or former host.
    Hosts,
    /// Also the DNS records of all other zones, which may contain leftovers of deleted routes.
    Everywhere,
}

impl RoutingObjects {
    /// Fills the caches as if every kind that routing watches had been listed.
    pub(crate) fn fill(self, shared: &Shared) {
        let Some(mut objects) = self.objects else { return };
        let mut state = shared.lock();
        let scope = state.cache.scope.clone();
        objects.retain(|(_, key), _| scope.has_namespace(&key.namespace));
        let (namespaces, guards) =
            (state.cache.namespaces().clone(), !state.cache.settings.skips_deletion_guards);
        state.update_routing_index(|known, wakes| {
            known.configure(Some(scope.for_routing()), |settings| settings.deletion_guards = guards);
            namespaces.iter().for_each(|(name, labels)| known.take_namespace(name, Some(labels), wakes));
            known.namespaces_listed(wakes);
            if self.hides_gateways {
                known.gateways_are_unreadable(true, wakes);
            }
        });
        let of_kind = |of: Watched| {
            objects.iter().filter(move |((kind, _), _)| *kind == of.kind).map(|(_, object)| object)
        };
        // Services are stored first, because each one that arrives is looked for in all known routes.
        state.update_routing_index(|known, wakes| {
            of_kind(SERVICE).for_each(|object| known.take(SERVICE, object.clone(), Source::List, wakes));
        });
        for of in Watched::all().filter(|of| !(of.is_optional && self.hides_gateways)) {
            let held: BTreeSet<Key> = of_kind(of).map(Resource::key).collect();
            state.update_routing_index(|known, wakes| {
                if of.kind != SERVICE.kind {
                    of_kind(of).for_each(|object| known.take(of, object.clone(), Source::List, wakes));
                }
                known.take_list(of, &held, wakes);
            });
        }
        state.update_routing_index(|known, _| {
            if let Some(holders) = &self.holders {
                known.take_holders(holders);
            }
            known.take_replaced(self.replaced);
        });
    }
}
