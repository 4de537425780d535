//! The Kubernetes objects that the edge reads: those of the sandbox's API server, or a copy.

use std::collections::BTreeMap;

use sandbox::kubernetes::ApiServer;
use serde_json::Value;

/// Read access to the objects of a cluster.
pub trait Objects {
    /// One object. A kind without namespaces takes `None`.
    fn get(&self, kind: &str, namespace: Option<&str>, name: &str) -> Option<Value>;

    /// All objects of a kind.
    fn list(&self, kind: &str) -> Vec<Value>;
}

impl Objects for ApiServer {
    fn get(&self, kind: &str, namespace: Option<&str>, name: &str) -> Option<Value> {
        Self::get(self, kind, namespace, name)
    }

    fn list(&self, kind: &str) -> Vec<Value> {
        Self::list(self, kind)
    }
}

/// Objects by kind, copied from a real API server or from an earlier time.
#[derive(Debug, Default)]
pub(crate) struct Copied(pub(crate) BTreeMap<&'static str, Vec<Value>>);

impl Copied {
    /// The kinds that decide where a request ends in the cluster, apart from endpoints.
    pub(crate) const KINDS: [&str; 4] = ["Namespace", "Service", "IngressClass", "Ingress"];
}

impl Objects for Copied {
    fn get(&self, kind: &str, namespace: Option<&str>, name: &str) -> Option<Value> {
        let is_named = |object: &&Value| {
            object["metadata"]["name"] == name && object["metadata"]["namespace"].as_str() == namespace
        };
        self.0.get(kind)?.iter().find(is_named).cloned()
    }

    fn list(&self, kind: &str) -> Vec<Value> {
        self.0.get(kind).cloned().unwrap_or_default()
    }
}
