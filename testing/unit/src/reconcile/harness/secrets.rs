//! Fakes the Secrets that kflare maintains for resources, such as tunnel token Secrets, and applies writes to them.

use cf_api::token::Secret;
use kinds::{Key, Resource};
use model::placeholder::is_placeholder_id;
use model::{ExistingSecret, Lookup, Outcome, Patch, ReadFault, ReadResponse, Reply};
use serde::Deserialize;
use serde_json::{Value, json};

use super::World;

/// A Secret that is kept for a resource.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(in crate::reconcile) struct Kept {
    /// The uid of its owner; empty: it has none.
    pub(in crate::reconcile) owner: String,
    /// What it holds under the kind's key.
    pub(in crate::reconcile) value: String,
}

impl World {
    /// What Cloudflare issues for the object with this ID, while it exists.
    pub(super) fn issue(&self, id: &str) -> ReadResponse {
        let is_live = |item: &&Value| item["id"] == *id && item["deleted_at"].is_null();
        if is_placeholder_id(id) || self.live.iter().any(|item| is_live(&item)) {
            return ReadResponse::One(json!(self.issued));
        }
        ReadResponse::Failed(ReadFault::Api(super::error(404, 1054, "Tunnel token not found")))
    }

    pub(super) fn kept(&self, key: &Key) -> Lookup<ExistingSecret> {
        self.kept.get(key.name.as_str()).map_or(Lookup::Missing, |kept| {
            let mut secret = Resource::default();
            secret.metadata.name = key.name.to_string();
            secret.metadata.namespace = key.namespace.to_string();
            secret.metadata.uid = format!("uid-of-secret-{}", key.name);
            let owners = vec![kept.owner.clone()];
            Lookup::Found(ExistingSecret {
                secret,
                owners,
                has_namespace_owner: false,
                id: None,
                checksums: std::collections::BTreeMap::new(),
                is_immutable: false,
                value: Secret::parse(kept.value.as_bytes()).ok(),
            })
        })
    }

    /// A write of a Secret that is kept for a resource.
    pub(super) fn keep(&mut self, patch: &Patch) -> Outcome {
        let owner = patch.body["metadata"]["ownerReferences"][0]["uid"].as_str();
        match &patch.value {
            Some(value) => {
                let kept = self.kept.entry(patch.key.name.to_string()).or_default();
                kept.owner = owner.unwrap_or(&kept.owner).to_owned();
                kept.value = String::from_utf8(value.expose().to_vec()).expect("a token");
            }
            None => drop(self.kept.remove(patch.key.name.as_str())),
        }
        let secret = self.kept(&patch.key).found().map(|kept| kept.secret.clone());
        Outcome::Done(Reply::Kubernetes(Box::new(secret.unwrap_or_default())))
    }
}
