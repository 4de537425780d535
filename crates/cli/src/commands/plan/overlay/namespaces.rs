//! Gives each manifest its namespace, and assumes the namespaces that another tool will create.

use kinds::json::as_text;
use kinds::table::Scope;
use routing::source::gateway::objects::HTTP_ROUTE;
use serde_json::json;

use super::{Intent, Layer};
use crate::flags;
use crate::manifest::Manifest;
use crate::preview::routing_objects;

/// The namespace for manifests that set none, if there is neither `--namespace` nor a cluster.
const DEFAULT_NAMESPACE: &str = "default";

impl Layer<'_> {
    /// The namespace of the manifests that name none.
    pub(super) fn default_namespace(&self) -> String {
        let of_context = self.cluster.map_or(DEFAULT_NAMESPACE, |cluster| cluster.client.default_namespace());
        self.namespace.as_deref().unwrap_or(of_context).to_owned()
    }

    /// Fills in a manifest's namespace, and lets the API server accept objects there.
    pub(super) fn place(&mut self, manifest: &mut Manifest, intent: Intent) {
        let routed = routing_objects::kind_of(manifest);
        if let Some(of) = routed {
            manifest.object["apiVersion"] = json!(of.api_version);
        }
        let own = manifest.object["kind"].as_str().and_then(kinds::kind);
        let Some(metadata) = manifest.object["metadata"].as_object_mut() else { return };
        if routed.is_some_and(|of| of.scope == Scope::Cluster) {
            // kustomize gives a namespace to every kind that it does not know to be cluster-scoped.
            metadata.remove("namespace");
            return;
        }
        if own.is_some_and(|kind| kind.scope == Scope::Cluster) {
            return;
        }
        let namespace = self.overlay.usage.namespace_of(manifest).to_owned();
        self.admission.namespace(&namespace);
        manifest.object["metadata"]["namespace"] = json!(namespace);
        if self.cluster.is_some() && intent == Intent::Apply {
            self.assume_namespace(manifest);
        }
    }

    /// Argo CD creates an application's namespace itself, and with Flux its manifest is usually in another directory.
    fn assume_namespace(&mut self, manifest: &Manifest) {
        let name = as_text(&manifest.object["metadata"]["namespace"]);
        let is_known = self.overlay.world.namespaces.contains_key(name);
        if is_known && !self.assumed_namespaces.contains(name) || !self.overlay.usage.needs(manifest) {
            return;
        }
        if !is_known && flags::scope::namespace(name).is_ok_and(|valid| valid == name) {
            let object = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
            self.namespace(&Manifest { object, ..manifest.clone() }, Intent::Apply);
            self.assumed_namespaces.insert(name.to_owned());
            self.overlay.notes.push(format!(
                "namespace {name} does not exist, so the plan assumes that it is created first; check the name"
            ));
        }
        if manifest.object["kind"] == HTTP_ROUTE.kind && self.overlay.usage.selects_namespaces {
            self.overlay.gaps.push(format!(
                "a Gateway may admit {} by the labels of its namespace, which are unknown; add the Namespace to the manifests",
                manifest.title()
            ));
        }
    }
}
