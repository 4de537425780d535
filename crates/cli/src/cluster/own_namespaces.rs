//! Reads the user's own namespaces if the cluster as a whole is forbidden, as it is with the role `edit` in one namespace.
//!
//! Any other namespace can have a route, record or login for the same host, so those kinds stay unread.

use std::collections::BTreeSet;

use kinds::table::Scope;
use kinds::{Key, Resource};
use kube::Client;
use routing::source::RouteSource;
use routing::source::gateway::objects::HTTP_ROUTE;
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::types::{SERVICE, Watched};
use serde_json::json;
use trace::DEPLOYMENT;

use super::{ClusterError, Snapshot, list};

/// The advice for a user whose namespace is not known.
pub(crate) const NAME_YOUR_NAMESPACE: &str = "if you have rights in one namespace, name it with --namespace";

impl Snapshot {
    /// Returns the error if the user may not list the Ingresses of the whole cluster.
    pub(crate) fn forbidden_routes(&self) -> Option<&ClusterError> {
        self.unread.get(INGRESS.kind).filter(|error| matches!(error, ClusterError::ReadOnlyForbidden { .. }))
    }

    /// Whether only the user's own namespaces were read.
    pub(crate) fn is_confined(&self) -> bool {
        !self.own_namespaces.is_empty()
    }

    /// Names the user's own namespaces.
    pub(crate) fn own_place(&self) -> String {
        let names = Vec::from_iter(self.own_namespaces.iter().map(String::as_str));
        format!("namespace {}", names.join(" and "))
    }

    /// Adds the objects in the namespaces of `--namespace` and of the kubeconfig's context, if the whole cluster is forbidden.
    pub(super) async fn read_own_namespaces(&mut self, client: &Client, server: &str) {
        let Some(forbidden) = self.forbidden_routes().cloned() else { return };
        // If no operator was found, the Lease is assumed in the namespace of the flag.
        let candidates =
            [self.installation.lease.namespace.as_str(), client.default_namespace()].map(str::to_owned);
        for namespace in BTreeSet::from(candidates) {
            if self.add_watched(client, server, INGRESS, &BTreeSet::from([namespace.clone()])).await {
                self.own_namespaces.insert(namespace);
            }
        }
        if !self.is_confined() {
            return;
        }
        let own = self.own_namespaces.clone();
        // An Ingress has its backends in its own namespace.
        if self.add_watched(client, server, SERVICE, &own).await {
            self.unread.remove(SERVICE.kind);
        }
        self.add_watched(client, server, HTTP_ROUTE, &own).await;
        for kind in kinds::KINDS.iter().filter(|kind| kind.scope == Scope::Namespaced) {
            if self.unread.contains_key(kind.name)
                && let Ok(Some(found)) = list::resources(client, server, kind, &own).await
            {
                self.objects
                    .extend(found.into_iter().map(Resource::from).map(|one| ((kind.name, one.key()), one)));
            }
        }
        // cloudflared runs beside its tunnel, which may be anywhere.
        self.unread.insert(DEPLOYMENT, forbidden);
        if self.unread.contains_key(INGRESS_CLASS.kind) {
            self.infer_classes();
        }
    }

    /// Returns false if the objects could not be listed. Their kind then stays unread.
    async fn add_watched(
        &mut self,
        client: &Client,
        server: &str,
        of: Watched,
        namespaces: &BTreeSet<String>,
    ) -> bool {
        let Ok(found) = list::watched(client, server, of, namespaces).await else { return false };
        self.objects.extend(found.into_iter().map(Resource::from).map(|one| ((of.kind, one.key()), one)));
        true
    }

    /// Adds each class that an Ingress with kflare's finalizer names. Its tunnel and its annotations remain unknown.
    fn infer_classes(&mut self) {
        let (Some(routing), Some(source)) = (self.routing(), RouteSource::of(INGRESS.kind)) else { return };
        let mut classes = Vec::new();
        for ingress in self.all(INGRESS.kind).filter(|ingress| source.is_prepared(ingress, &routing.sources))
        {
            let Some(name) = ingress.spec_str("/ingressClassName") else { continue };
            let mut class = Resource {
                spec: json!({ "controller": routing.sources.controller_class }),
                ..Resource::default()
            };
            name.clone_into(&mut class.metadata.name);
            classes.push(((INGRESS_CLASS.kind, Key::new("", name)), class));
        }
        self.objects.extend(classes);
    }
}
