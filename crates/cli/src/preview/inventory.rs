//! Takes a snapshot of a cluster for a dry run: all kflare resources and all namespaces. Secrets and ConfigMaps are
//! never listed. They are read by name when needed.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::core::v1;
use kinds::table::Source;
use kinds::{Key, Kind, Resource};
use kube::Client;
use kube::api::{Api, ApiResource, DynamicObject};
use model::MemberId;
use operator::cache::object::{self, Object};
use operator::cache::scope::EVERYWHERE;
use serde_json::{Value, json};

use crate::cluster::list::{self, list};
use crate::cluster::{ClusterError, OutdatedCrd, crds, timed_request};
use crate::output::progress::ProgressHandle;

/// A snapshot of a cluster.
pub(crate) struct Inventory {
    pub(crate) client: Client,
    pub(crate) server: String,
    /// All kflare resources, including the annotations that kubectl stores on them.
    pub(crate) objects: BTreeMap<MemberId, Object>,
    /// The kinds whose CRD is not installed, so that they have no objects.
    missing: Vec<&'static Kind>,
    /// Installed CRDs that lack parts of this version's schema.
    pub(crate) older: Vec<OutdatedCrd>,
    /// The reason why `older` may be incomplete.
    pub(crate) uncompared: Option<ClusterError>,
    /// The labels of every namespace.
    pub(crate) namespaces: BTreeMap<String, BTreeMap<String, String>>,
    /// The metadata of every namespace, as the base for merging a Namespace manifest.
    pub(crate) bases: BTreeMap<String, Value>,
    /// Namespaces that are being deleted, and so accept no new objects.
    pub(crate) terminating: BTreeSet<String>,
}

impl Inventory {
    /// Reads the snapshot. Some of kflare's CRDs must be installed.
    ///
    /// # Errors
    /// Returns a [`ClusterError`] that names the missing CRD or permission, or the failed request.
    pub(crate) async fn read(
        client: Client,
        server: String,
        handle: &ProgressHandle,
    ) -> Result<Self, ClusterError> {
        Self::read_with(client, server, &EVERYWHERE, handle, false).await
    }

    /// Like [`Self::read`], but accepts a cluster without kflare's CRDs, because routes work without them. Reads
    /// only the `watched` namespaces, or all if there are none.
    pub(crate) async fn read_for_routes(
        client: Client,
        server: String,
        watched: &BTreeSet<String>,
        handle: &ProgressHandle,
    ) -> Result<Self, ClusterError> {
        Self::read_with(client, server, watched, handle, true).await
    }

    async fn read_with(
        client: Client,
        server: String,
        watched: &BTreeSet<String>,
        handle: &ProgressHandle,
        may_lack: bool,
    ) -> Result<Self, ClusterError> {
        let (mut objects, mut missing) = (BTreeMap::new(), Vec::new());
        for kind in kinds::KINDS.iter().copied() {
            let Some(found) = list::resources(&client, &server, kind, watched).await? else {
                missing.push(kind);
                continue;
            };
            for object in found {
                let key = Resource::from(object.clone()).key();
                objects.insert(MemberId::new(kind, key), object);
            }
            handle.set_message(|| format!("reading the cluster: {} objects", objects.len()));
        }
        if missing.len() == kinds::KINDS.len() {
            match crds::absent(&client, &server, missing.iter().map(|kind| crds::name(kind)).collect()).await
            {
                ClusterError::MissingCrds(_) if may_lack => {}
                error => return Err(error),
            }
        }
        let (older, error) = crds::compared(&client, &server).await;
        // A cluster without the CRDs answers 404.
        let uncompared = error.filter(|error| !matches!(error, ClusterError::MissingCrds(_)));
        let api: Api<v1::Namespace> = Api::all(client.clone());
        let namespaces = list(&[api], &server, "namespaces").await?;
        let terminating =
            namespaces.iter().filter(|namespace| namespace.metadata.deletion_timestamp.is_some());
        let terminating = terminating.filter_map(|namespace| namespace.metadata.name.clone()).collect();
        let base = |namespace: &v1::Namespace| {
            let name = namespace.metadata.name.clone().unwrap_or_default();
            (name, json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": namespace.metadata }))
        };
        let bases = namespaces.iter().map(base).collect();
        let named = |namespace: v1::Namespace| {
            let labels = object::namespace_labels(&namespace.metadata);
            (namespace.metadata.name.unwrap_or_default(), labels)
        };
        let namespaces = namespaces.into_iter().map(named).collect();
        Ok(Self { client, server, objects, missing, older, uncompared, namespaces, bases, terminating })
    }

    /// Checks that the CRDs of these kinds are installed.
    ///
    /// # Errors
    /// Returns a [`ClusterError`] that names those that are not.
    pub(crate) fn covering(self, kinds: &BTreeSet<&str>) -> Result<Self, ClusterError> {
        let needed = self.missing.iter().filter(|kind| kinds.contains(kind.name));
        let names = Vec::from_iter(needed.map(|kind| crds::name(kind)));
        if names.is_empty() { Ok(self) } else { Err(ClusterError::MissingCrds(names)) }
    }

    /// Reads a Secret or ConfigMap, or returns `None` if it does not exist.
    pub(crate) async fn input(&self, source: Source, key: &Key) -> Result<Option<Value>, ClusterError> {
        // No object has such a name, and the validation of its manifest says so.
        let is_valid =
            |name: &str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte));
        if !is_valid(&key.namespace) || !is_valid(&key.name) {
            return Ok(None);
        }
        let resource = match source {
            Source::ConfigMap => ApiResource::erase::<v1::ConfigMap>(&()),
            Source::Secret => ApiResource::erase::<v1::Secret>(&()),
        };
        // Untyped, because an error from decoding the data could quote it.
        let api: Api<DynamicObject> = Api::namespaced_with(self.client.clone(), &key.namespace, &resource);
        let found =
            timed_request(&self.server, format!("{} {key}", source.name()), api.get_opt(&key.name)).await;
        Ok(found.map_err(ClusterError::for_read_only)?.map(|object| json!(object)))
    }
}
