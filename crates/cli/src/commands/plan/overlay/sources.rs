//! Merges manifests over the objects that DNSPublishers and DNSRecords use, and finds the resources that this affects.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::as_items;
use kinds::table::Lifecycle;
use kinds::{Key, Resource};
use model::MemberId;
use model::followed::{CONTENT, placeholder};
use model::namespace_lists::selects;
use model::published::WhyKept;
use operator::cache::object::{self, Object};
use operator::cache::scope::EVERYWHERE;
use routing::publisher::sources::{PUBLIC, uses};
use routing::publisher::{source_kinds, sources_of};
use routing::types::Watched;
use serde_json::{Value, json};

use super::{Intent, Layer, Overlay, OverlayError};
use crate::cluster::sources::Used;
use crate::manifest::{Location, Manifest};
use crate::preview::routing_objects::key_of;

/// The annotation in which `kubectl apply` remembers the last manifest.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// The manifest's kind, if it can be a source. The API server converts between the versions of a group.
pub(super) fn kind_of(manifest: &Manifest) -> Option<Watched> {
    let group = |version: &str| version.rsplit_once('/').map(|it| it.0.to_owned());
    let of = source_kinds::kind(manifest.object["kind"].as_str()?)?;
    (group(manifest.object["apiVersion"].as_str()?) == group(of.api_version)).then_some(of)
}

impl Overlay {
    /// Returns the manifest of a DNSPublisher that reads HTTPRoutes, before or after the change.
    pub(crate) fn publisher_of_routes(&self) -> Option<&Location> {
        let after =
            self.world.objects.iter().map(|(kind, resource)| (MemberId::new(kind, resource.key()), resource));
        let mut all = self.before.iter().map(|(member, resource)| (member.clone(), resource)).chain(after);
        all.find_map(|(member, resource)| {
            self.named.get(&member).filter(|_| resource.spec["sources"]["httpRoutes"].is_object())
        })
    }
}

impl Layer<'_> {
    /// Runs once the other manifests are merged. Each of those `given` comes with its title for the note about skipped objects.
    pub(super) async fn sources(
        &mut self,
        given: &[(Watched, Manifest, String)],
        intent: Intent,
    ) -> Result<(), OverlayError> {
        let resources = Vec::from_iter(self.objects.values().map(|(kind, it)| (*kind, it)));
        let cluster = self.cluster.map(|it| (&it.client, it.server.as_str()));
        let Used { mut sources, objects } = Used::read(cluster, &EVERYWHERE, &resources).await?;
        let mut changes = BTreeMap::new();
        let only = self.namespace.clone();
        for (name @ (_, key), live) in &objects {
            let is_in_scope =
                only.as_ref().is_none_or(|only| *only == key.namespace) && !self.kept.contains(name);
            let is_pruned =
                is_in_scope && self.prune.is_some_and(|it| selects(it, &object::labels(&live.metadata)));
            if is_pruned || self.ended.contains(key.namespace.as_str()) {
                changes.insert(name.clone(), None);
            }
        }
        for (of, manifest, title) in given.iter().filter(|(of, ..)| sources.is_needed(of.kind)) {
            let name = (of.kind, key_of(manifest));
            self.others.retain(|it| it != title);
            let applied = (intent == Intent::Apply).then(|| self.merged(manifest, objects.get(&name)));
            changes.insert(name, applied);
        }
        let named = BTreeSet::from_iter(changes.keys().cloned());
        for ((kind, key), object) in changes {
            self.overlay.readers.extend(sources.take(kind, &key, object));
        }
        for (member, (kind, resource)) in &self.objects {
            if kind.lifecycle == Lifecycle::Publishing {
                let all = sources_of(resource, &sources, &self.overlay.world.namespaces);
                for source in all.iter().filter(|it| named.contains(&(it.key.kind, it.key.key()))) {
                    for (host, why) in &source.kept {
                        if let WhyKept::Because(why) = why {
                            let object = source.key.member();
                            self.overlay
                                .notes
                                .push(format!("{member} leaves {host} of {object} as it is, because {why}"));
                        }
                    }
                }
            } else if let Some((family, _)) = uses(kind, resource).pop().filter(|it| PUBLIC.contains(&it.0))
                && resource.status[CONTENT].is_null()
            {
                self.overlay.notes.push(format!(
                    "only the operator looks up the address for {member}; until then, {} stands for it",
                    placeholder(family)
                ));
            }
        }
        self.overlay.world.sources = sources;
        Ok(())
    }

    /// Returns the object after `kubectl apply`. Its Gateways are assumed to accept a route whose spec changes.
    fn merged(&self, manifest: &Manifest, live: Option<&Object>) -> Resource {
        let annotations = live.and_then(|it| it.metadata.annotations.as_ref());
        let last: Value =
            annotations.and_then(|it| serde_json::from_str(it.get(LAST_APPLIED)?).ok()).unwrap_or_default();
        let mut object = live.cloned().map(Resource::from).unwrap_or_default();
        let Key { namespace, name } = key_of(manifest);
        let metadata = &mut object.metadata;
        (metadata.namespace, metadata.name) = (namespace.to_string(), name.to_string());
        metadata.creation_timestamp.get_or_insert(self.now);
        for (field, all) in [("labels", &mut metadata.labels), ("annotations", &mut metadata.annotations)] {
            all.retain(|key, _| last["metadata"][field].get(key).is_none());
            let given = manifest.object["metadata"][field].as_object().into_iter().flatten();
            all.extend(given.filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned()))));
        }
        let spec = &manifest.object["spec"];
        if spec.get("parentRefs").is_some() && (live.is_none() || last["spec"] != *spec) {
            let accepted =
                |it| json!({ "parentRef": it, "conditions": [{ "type": "Accepted", "status": "True" }] });
            object.status =
                json!({ "parents": Vec::from_iter(as_items(&spec["parentRefs"]).iter().map(accepted)) });
        }
        Resource { spec: spec.clone(), ..object }
    }
}
