//! Holds the few objects that decide which tunnel serves a route, parsed once for all routes.

use std::collections::BTreeMap;

use kinds::resource::Meta;
use kinds::{Key, Resource};

use super::gateway::route_filters::RouteFilters;
use crate::types::{Application, Objects, SourceSettings, WatchScope, Watched};

/// The classes, Gateways, grants and Namespaces of the cluster.
#[derive(Debug, Default)]
pub struct Topology {
    /// The flags that select the objects to serve.
    pub settings: SourceSettings,
    /// The part of the cluster that the objects come from.
    pub scope: WatchScope,
    pub has_default_tunnel: bool,
    /// Whether the default tunnel and the Namespaces may exist without being known, as in a preview.
    pub is_incomplete: bool,
    /// The objects of the kinds that are [shared](Watched::is_shared).
    pub objects: Objects,
    /// The labels of each Namespace.
    pub namespaces: BTreeMap<String, BTreeMap<String, String>>,
    /// The labels and deletion times of the resources that a class can reference. `None` until they are listed.
    pub parameters: Option<BTreeMap<(&'static str, Key), Meta>>,
    /// The applications that can protect routes. `None` if their kind is not watched, or not listed yet.
    pub applications: Option<BTreeMap<Key, Application>>,
    /// The `networkGrants` of all CloudflareAccounts, if there are tenants.
    pub network_grants: Vec<serde_json::Value>,
    /// The filters of the DNSPublishers, which published Gateways follow.
    pub publishers: RouteFilters,
}

impl Topology {
    /// Stores all Tunnels and CloudflareAccounts, and returns whether a class or Gateway may be affected.
    pub fn set_parameters(&mut self, all: impl Iterator<Item = (&'static str, Resource)>) -> bool {
        let pruned = all.map(|(kind, one)| {
            let (key, Meta { labels, deletion_timestamp, .. }) = (one.key(), one.metadata);
            ((kind, key), Meta { labels, deletion_timestamp, ..Meta::default() })
        });
        self.parameters.replace(pruned.collect()) != self.parameters
    }

    pub(crate) fn get(&self, of: Watched, key: Key) -> Option<&Resource> {
        self.objects.get(&(of.kind, key))
    }

    pub(crate) fn all(&self, of: Watched) -> impl Iterator<Item = &Resource> {
        let from = self.objects.range((of.kind, Key::default())..);
        from.take_while(move |((kind, _), _)| *kind == of.kind).map(|(_, object)| object)
    }
}
