//! Read-only Cloudflare and Kubernetes clients for dry runs. Both reject any request that changes something.
//!
//! The Kubernetes client also serves Secrets and ConfigMaps from the manifest files and from simulated writes, without
//! contacting the cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use cf_api::error::TransportFailure;
use http::header::{ACCEPT, CONTENT_TYPE, HeaderValue};
use http::{Method, Request, Response, StatusCode};
use kinds::Key;
use kube::Client;
use kube::client::Body;
use serde_json::{Value, json};
use tower::util::BoxCloneSyncService;
use tower::{BoxError, ServiceExt};

use crate::cloudflare::transport::{Transport, TransportError};
use crate::reconcile::overlay::SimulatedWrites;

/// The error for an attempted write during a preview.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a dry run is read-only and cannot send a {0} request")]
pub(crate) struct NotARead(Method);

/// Secrets and ConfigMaps in the JSON form of the Kubernetes API, by namespace and name.
#[derive(Clone, Default)]
pub struct Secrets {
    secrets: BTreeMap<Key, Value>,
    config_maps: BTreeMap<Key, Value>,
    /// The Secrets whose values the manifests do not show.
    pub(super) unknown: BTreeSet<Key>,
}

impl fmt::Debug for Secrets {
    /// Prints only the names, never the data.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.secrets.keys()).finish()
    }
}

impl Secrets {
    /// Adds a Secret, replacing any with the same namespace and name.
    pub fn insert(&mut self, key: Key, secret: Value) {
        self.secrets.insert(key, secret);
    }

    /// Adds a Secret whose values are unknown. The dry run treats it like one that it may not read.
    pub fn insert_unknown(&mut self, key: Key) {
        self.unknown.insert(key);
    }

    /// Adds a ConfigMap, replacing any with the same namespace and name.
    pub fn insert_config_map(&mut self, key: Key, config_map: Value) {
        self.config_maps.insert(key, config_map);
    }

    /// Returns true if there is a Secret with this namespace and name.
    #[must_use]
    pub fn contains(&self, key: &Key) -> bool {
        self.secrets.contains_key(key)
    }
}

/// Counts the requests sent over a transport. Clones share the counter.
#[derive(Clone, Debug, Default)]
pub(crate) struct Count(Arc<AtomicUsize>);

impl Count {
    /// Returns the current count.
    #[must_use]
    pub(crate) fn get(&self) -> usize {
        self.0.load(Ordering::Relaxed)
    }
}

/// Wraps a Cloudflare transport so that it allows only GET requests, and counts them. With `validates_rules`, it also
/// allows requests that ask Cloudflare to validate a rule without storing it.
#[must_use]
pub(crate) fn transport(inner: Transport, count: Count, validates_rules: bool) -> Transport {
    BoxCloneSyncService::new(tower::service_fn(move |request: Request<Bytes>| {
        let (inner, count) = (inner.clone(), count.clone());
        async move {
            let is_validation =
                request.uri().path().contains("/rulesets") && request.uri().query() == Some("dry_run=true");
            if request.method() != Method::GET && !(validates_rules && is_validation) {
                let source = Some(NotARead(request.method().clone()).into());
                return Err(TransportError { cause: TransportFailure::Malformed, source });
            }
            count.0.fetch_add(1, Ordering::Relaxed);
            inner.oneshot(request).await
        }
    }))
}

/// Returns a read-only Kubernetes client. It serves the overlay and `secrets` first, then the cluster if there is one.
#[must_use]
pub(crate) fn client(cluster: Option<Client>, secrets: Secrets, overlay: SimulatedWrites) -> Client {
    let namespace = cluster.as_ref().map_or("default", Client::default_namespace).to_owned();
    let (secrets, overlay) = (Arc::new(secrets), overlay);
    let service = tower::service_fn(move |request: Request<Body>| {
        let (cluster, secrets, overlay) = (cluster.clone(), Arc::clone(&secrets), overlay.clone());
        async move {
            if request.method() != Method::GET {
                return Err(BoxError::from(NotARead(request.method().clone())));
            }
            if key_of(request.uri().path(), "/secrets/").is_some_and(|key| secrets.unknown.contains(&key)) {
                return Ok(answer(StatusCode::FORBIDDEN, &unknown_values()));
            }
            match known(&request, &secrets, &overlay) {
                Some(Value::Null) => return Ok(answer(StatusCode::NOT_FOUND, &no_such_object())),
                Some(known) => return Ok(answer(StatusCode::OK, &known)),
                None => {}
            }
            match cluster {
                Some(cluster) => cluster.send(request).await.map_err(BoxError::from),
                None => Ok(answer(StatusCode::NOT_FOUND, &no_such_object())),
            }
        }
    });
    Client::new(service, namespace)
}

/// Answers a Secret or ConfigMap request from the manifest files or the simulated writes. Returns JSON null for a deleted Secret,
/// and `None` if the request has to go to the cluster.
fn known(request: &Request<Body>, secrets: &Secrets, overlay: &SimulatedWrites) -> Option<Value> {
    if let Some(key) = key_of(request.uri().path(), "/configmaps/") {
        return secrets.config_maps.get(&key).cloned();
    }
    let key = key_of(request.uri().path(), "/secrets/")?;
    let accepted = request.headers().get(ACCEPT).and_then(|value| value.to_str().ok()).unwrap_or_default();
    if !accepted.contains("PartialObjectMetadata") {
        return overlay.kept(&key).or_else(|| secrets.secrets.get(&key).cloned());
    }
    let metadata = match overlay.secret(&key) {
        Some(patched) => serde_json::to_value(patched.metadata).ok()?,
        None => secrets.secrets.get(&key)?["metadata"].clone(),
    };
    Some(json!({ "apiVersion": "meta.k8s.io/v1", "kind": "PartialObjectMetadata", "metadata": metadata }))
}

fn key_of(path: &str, resource: &str) -> Option<Key> {
    let (namespace, name) = path.strip_prefix("/api/v1/namespaces/")?.split_once(resource)?;
    Some(Key::new(namespace, name))
}

fn no_such_object() -> Value {
    json!({
        "apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "NotFound", "code": 404,
        "message": "not found in the manifest files, and no cluster is in use",
    })
}

fn unknown_values() -> Value {
    json!({
        "apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Forbidden", "code": 403,
        "message": "the manifests do not show its values",
    })
}

fn answer(status: StatusCode, value: &Value) -> Response<Body> {
    let mut response = Response::new(Body::from(value.to_string().into_bytes()));
    *response.status_mut() = status;
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
    response
}
