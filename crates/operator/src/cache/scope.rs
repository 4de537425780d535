//! Defines [`Scope`], the part of the cluster that one operator watches.

use std::collections::BTreeSet;

use kinds::json::{items, text};
use kinds::{Kind, Resource};
use kube::core::{ApiResource, DynamicResourceScope, PartialObjectMeta};
use kube::{Api, Client};
use model::namespace_lists::selects;
use routing::types::{WatchScope, Watched};
use serde_json::Value;

use super::object::watched_resource;
use crate::cache::object::{Object, api_resource, token_place};

/// The set of namespaces that stands for the whole cluster.
pub static EVERYWHERE: BTreeSet<String> = BTreeSet::new();

/// The namespaces and labels of the resources that an operator reconciles.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scope {
    /// The watched namespaces. Empty means all.
    pub namespaces: BTreeSet<String>,
    /// A label selector for kflare's kinds, in the form of the Kubernetes API. Null matches everything.
    ///
    /// kflare applies it, not the API server, so that a reference to an excluded resource is not reported as missing.
    pub selector: Value,
}

impl Scope {
    /// Whether the resources of a namespace are watched. Cluster-scoped ones always are.
    #[must_use]
    pub fn has_namespace(&self, namespace: &str) -> bool {
        self.namespaces.is_empty() || namespace.is_empty() || self.namespaces.contains(namespace)
    }

    /// Whether a watched resource is this operator's. An account also needs its token Secret in a watched namespace.
    #[must_use]
    pub fn includes(&self, kind: &Kind, resource: &Resource) -> bool {
        let token = kind.secret.and_then(|secret| token_place(&secret, resource));
        selects(&self.selector, &resource.metadata.labels)
            && token.is_none_or(|(secret, _)| self.has_namespace(&secret.namespace))
    }

    pub(crate) fn for_routing(&self) -> WatchScope {
        let equal =
            self.selector["matchLabels"].as_object().into_iter().flatten().map(|(key, _)| key.as_str());
        let others =
            items(&self.selector, "matchExpressions").iter().map(|expression| text(expression, "key"));
        let selector_keys = equal.chain(others).map(str::to_owned).collect();
        WatchScope {
            namespaces: self.namespaces.clone(),
            has_selector: !self.selector.is_null(),
            selector_keys,
        }
    }

    /// Returns the namespaces whose Secrets are watched, given `--secret-namespaces`. Empty means all.
    #[must_use]
    pub fn for_secrets<'s>(&'s self, secret_namespaces: &'s BTreeSet<String>) -> &'s BTreeSet<String> {
        if secret_namespaces.is_empty() { &self.namespaces } else { secret_namespaces }
    }
}

/// Returns one API for each namespace, or one for the whole cluster if there are none.
#[must_use]
pub fn apis<K>(client: &Client, of: &ApiResource, namespaces: &BTreeSet<String>) -> Vec<Api<K>>
where
    K: kube::Resource<DynamicType = ApiResource, Scope = DynamicResourceScope>,
{
    if namespaces.is_empty() {
        return vec![Api::all_with(client.clone(), of)];
    }
    namespaces.iter().map(|namespace| Api::namespaced_with(client.clone(), namespace, of)).collect()
}

/// Like [`apis`], for one of kflare's kinds, which may be cluster-scoped.
#[must_use]
pub fn kind_apis(client: &Client, kind: &Kind, namespaces: &BTreeSet<String>) -> Vec<Api<Object>> {
    let is_namespaced = kind.scope == kinds::table::Scope::Namespaced;
    apis(client, &api_resource(kind), if is_namespaced { namespaces } else { &EVERYWHERE })
}

/// Like [`apis`], for a kind that routing watches.
#[must_use]
pub fn routing_apis(client: &Client, of: Watched, namespaces: &BTreeSet<String>) -> Vec<Api<Object>> {
    let is_global = of.scope == kinds::table::Scope::Cluster;
    apis(client, &watched_resource(of), if is_global { &EVERYWHERE } else { namespaces })
}

/// Like [`apis`], for the metadata of a core kind such as Secret.
#[must_use]
pub fn metadata_apis<K>(client: &Client, namespaces: &BTreeSet<String>) -> Vec<Api<PartialObjectMeta<Object>>>
where
    K: kube::Resource<DynamicType = ()>,
{
    apis(client, &ApiResource::erase::<K>(&()), namespaces)
}
