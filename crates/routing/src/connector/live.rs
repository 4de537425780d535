//! The observed state of a cloudflared connector: its Kubernetes objects as read from the cluster.

use std::fmt;

use kinds::json::as_items;
use kinds::names::{self, connector as key};
use model::Lookup;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

/// A connector's objects as returned by the API server, including `managedFields`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LiveObjects {
    /// The Secret with the connector's name.
    pub secret: Lookup<LiveSecret>,
    /// All Deployments in the namespace that have the connector's label or its name.
    pub deployments: Lookup<Vec<Value>>,
    /// The PodDisruptionBudget with the connector's name. Not read for the default tunnel, which has none.
    pub budget: Lookup<Value>,
}

/// A Secret with its token replaced by a hash.
#[derive(Clone, Debug, PartialEq)]
pub struct LiveSecret {
    /// The Secret object. Only its metadata is used.
    pub object: Value,
    /// The hash of the token, or `None` if the Secret has no token key.
    pub token: Option<TokenHash>,
}

/// The SHA-256 hash of a tunnel token. A token contains 32 random bytes, so it cannot be recovered from the hash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenHash(String);

impl TokenHash {
    /// Hashes a token as issued by Cloudflare.
    #[must_use]
    pub fn of(token: &str) -> Self {
        Self(hex(token.as_bytes()))
    }

    /// Wraps a hash that was read from an annotation.
    pub(super) fn written(hash: &str) -> Self {
        Self(hash.to_owned())
    }
}

impl fmt::Display for TokenHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Returns the SHA-256 hash of `bytes` in hexadecimal.
pub(super) fn hex(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

pub(super) fn resource_version(object: &Value) -> Option<&str> {
    object["metadata"]["resourceVersion"].as_str()
}

pub(super) fn is_terminating(object: &Value) -> bool {
    object["metadata"]["deletionTimestamp"].is_string()
}

/// Returns the hash of the token that the Deployment's Pods use, from the annotation that kflare wrote.
pub(super) fn running(deployment: &Value) -> Option<TokenHash> {
    deployment["metadata"]["annotations"][names::TOKEN_HASH].as_str().map(TokenHash::written)
}

/// Returns the `resourceVersion` of the Secret that the Pods were started with.
pub(super) fn token_version(deployment: &Value) -> Option<&str> {
    let annotations = &deployment["spec"]["template"]["metadata"]["annotations"];
    annotations[key::TOKEN_VERSION].as_str().filter(|version| !version.is_empty())
}

/// Returns the container with this name, or null.
pub(super) fn container_of<'d>(deployment: &'d Value, name: &str) -> &'d Value {
    let mut containers = as_items(&deployment["spec"]["template"]["spec"]["containers"]).iter();
    containers.find(|container| container["name"] == name).unwrap_or(&Value::Null)
}

/// Returns whether the Deployment records that a connector is behind the tunnel's configuration.
pub(super) fn is_lagging(deployment: &Value) -> bool {
    deployment["metadata"]["annotations"][names::CONFIGURATION_APPLIED] == "false"
}
