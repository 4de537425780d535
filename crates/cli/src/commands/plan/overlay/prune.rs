//! Deletes the cluster's objects that match the selector of `--prune` and that no manifest defines.

use std::collections::{BTreeMap, BTreeSet};

use kinds::table::Scope;
use kinds::{Key, names};
use model::MemberId;
use model::namespace_lists::selects;
use serde_json::Value;

use super::Layer;
use crate::manifest::{Location, Manifest, validation};
use crate::preview::routing_objects::{key_of, kind_of};

/// The kind and key of each object that the manifests define.
pub(super) type Defined = BTreeSet<(String, Key)>;

const NAMESPACE: &str = "Namespace";

/// Returns a manifest's entry in [`Defined`]. Another project's kind of the same name gets one that matches nothing.
pub(super) fn name_of(manifest: &Manifest) -> (String, Key) {
    let (kind, key) = (manifest.object["kind"].as_str().unwrap_or_default(), key_of(manifest));
    let scope = match kind_of(manifest) {
        Some(of) => of.scope,
        None if super::is(manifest, "v1", NAMESPACE) => Scope::Cluster,
        None => match kinds::kind(kind).filter(|_| validation::is_ours(manifest)) {
            Some(kind) => kind.scope,
            None => return Default::default(),
        },
    };
    // kustomize gives a namespace to every kind that it does not know to be cluster-scoped.
    (kind.to_owned(), if scope == Scope::Cluster { Key::new("", key.name) } else { key })
}

impl<'c> Layer<'c> {
    /// Sets the label selector of the objects to prune.
    pub(in crate::commands::plan) fn pruning(self, selector: Option<&'c Value>) -> Self {
        Self { prune: selector, ..self }
    }

    /// Whether the selector matches one of the manifests.
    pub(super) fn selects_any(&self, manifests: &[Manifest]) -> bool {
        let labels = |manifest: &Manifest| {
            serde_json::from_value(manifest.object["metadata"]["labels"].clone()).unwrap_or_default()
        };
        self.prune
            .is_some_and(|selector| manifests.iter().any(|manifest| selects(selector, &labels(manifest))))
    }

    /// `--namespace` limits the pruning. So a gate would not see the day on which a manifest of another namespace is removed.
    pub(super) fn check_pruned_namespace(&mut self, manifests: &[Manifest]) {
        let Some((_, only)) = self.prune.zip(self.namespace.as_deref()) else { return };
        let is_elsewhere = |manifest: &&Manifest| {
            let (_, key) = name_of(manifest);
            !["", only].contains(&key.namespace.as_str()) && self.overlay.usage.needs(manifest)
        };
        let Some(manifest) = manifests.iter().find(is_elsewhere) else { return };
        let gap = format!(
            "--namespace limits --prune to {only}, but {} is elsewhere, so its removal would go unseen; name the namespace in \
             each manifest, and leave out the flag",
            manifest.title()
        );
        self.overlay.notes.push(gap.clone());
        self.overlay.gaps.push(gap);
    }

    /// `has_selected` says that the selector matches one of the manifests.
    pub(super) fn prune(&mut self, defined: &Defined, has_selected: bool) {
        let Some(selector) = self.prune else { return };
        let (only, kept, mut has_match) = (self.namespace.clone(), self.kept.clone(), false);
        let mut is_pruned = |kind: &str, key: &Key, labels: &BTreeMap<String, String>| {
            let is_in_scope =
                key.namespace.is_empty() || only.as_ref().is_none_or(|only| *only == key.namespace);
            let is_selected = is_in_scope && selects(selector, labels);
            has_match |= is_selected;
            is_selected
                && !defined.contains(&(kind.to_owned(), key.clone()))
                && !kept.iter().any(|(of, own)| *of == kind && own == key)
        };
        // The application of a login annotation has no manifest, and goes only with its routes.
        let applied = self.overlay.before.iter().filter(|(_, resource)| !names::is_login(resource));
        let resources =
            applied.filter(|(id, resource)| is_pruned(id.kind, &id.key, &resource.metadata.labels));
        let resources: Vec<MemberId> = resources.map(|(id, _)| id.clone()).collect();
        for member in resources {
            self.end(&member, Location::PRUNED);
        }
        if let Some(laid) = &mut self.overlay.traffic {
            laid.prune(&mut is_pruned, self.now);
        }
        for (name, labels) in self.cluster.iter().flat_map(|cluster| &cluster.namespaces).collect::<Vec<_>>()
        {
            if is_pruned(NAMESPACE, &Key::new("", name), labels) {
                self.overlay.notes.push(format!("Namespace {name} is pruned, with everything in it"));
                self.delete_namespace(name, &Location::PRUNED);
            }
        }
        if !has_match {
            let note = "no object in the cluster matches --selector, so nothing is pruned; check its labels";
            self.overlay.notes.push(note.to_owned());
            // The manifests that bring the label must be able to pass.
            if !has_selected && !(defined.is_empty() && self.kept.is_empty()) {
                let gap = "--selector matches no object and no manifest, so it cannot see what is removed";
                self.overlay.gaps.push(gap.to_owned());
            }
        }
    }
}
