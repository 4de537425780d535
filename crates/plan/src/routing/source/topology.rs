//! Holds the few objects that decide which tunnel serves an owner, parsed once for all owners.

use std::collections::{BTreeMap, BTreeSet};

use kinds::resource::Meta;
use kinds::{Key, Resource};

use super::{Objects, SOURCES, Selection, SourceSettings, Watched};
use crate::routing::RoutingConfig;
use crate::routing::access::Application;
use crate::routing::tunnel::attribution::WatchScope;

/// The classes, Gateways, grants and Namespaces of the cluster.
#[derive(Debug, Default)]
pub struct Topology {
    /// The flags that select the objects to serve.
    pub settings: SourceSettings,
    /// The part of the cluster that the objects come from.
    pub scope: WatchScope,
    pub(crate) has_default_tunnel: bool,
    /// Whether the default tunnel and the Namespaces may exist without being known, as in a preview.
    pub(crate) is_incomplete: bool,
    /// The objects of the kinds that are [shared](Watched::is_shared).
    pub(crate) objects: Objects,
    /// The labels of each Namespace.
    pub(crate) namespaces: BTreeMap<String, BTreeMap<String, String>>,
    /// The labels and deletion times of the resources that a class can reference. `None` until they are listed.
    pub(crate) parameters: Option<BTreeMap<(&'static str, Key), Meta>>,
    /// The applications that can protect routes. `None` if their kind is not watched, or not listed yet.
    pub(crate) applications: Option<BTreeMap<Key, Application>>,
}

impl Topology {
    /// Builds the topology of a preview.
    #[must_use]
    pub fn of(config: &RoutingConfig, objects: &Objects) -> Self {
        let shared =
            objects.iter().filter(|((kind, _), _)| Watched::of(kind).is_some_and(Watched::is_shared));
        Self {
            settings: config.sources.clone(),
            has_default_tunnel: config.flags.is_some(),
            is_incomplete: true,
            objects: shared.map(|(name, object)| (name.clone(), object.clone())).collect(),
            ..Self::default()
        }
    }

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

    /// The selections of this controller's classes, and with `any_controller` also of those that another may serve.
    pub(crate) fn selections(&self, any_controller: bool) -> impl Iterator<Item = Selection> {
        SOURCES.iter().flat_map(move |source| (source.tunnels)(self, any_controller))
    }

    /// The Tunnels that this controller's classes and Gateways use.
    #[must_use]
    pub fn tunnels(&self) -> BTreeSet<Key> {
        let tunnel = |selection| if let Selection::Tunnel(key) = selection { Some(key) } else { None };
        self.selections(false).filter_map(tunnel).collect()
    }
}
