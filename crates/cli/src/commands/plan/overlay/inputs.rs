//! Merges the Secrets and ConfigMaps among the manifests over the cluster's, and finds the resources that use them.

use std::collections::{BTreeMap, BTreeSet};

use kinds::table::Source;
use kinds::{Key, names};
use model::MemberId;
use model::placeholder::placeholder_id;
use operator::cache::object;
use serde_json::{Value, json};

use super::{Intent, Layer, OverlayError, is};
use crate::cluster::ClusterError;
use crate::manifest::Manifest;
use crate::preview::routing_objects::key_of;

/// Returns the type of a manifest that is a Secret or a ConfigMap.
pub(super) fn source_of(manifest: &Manifest) -> Option<Source> {
    [Source::ConfigMap, Source::Secret].into_iter().find(|source| is(manifest, "v1", source.name()))
}

impl Layer<'_> {
    /// Applies or deletes the Secrets and ConfigMaps. Each comes with its title for the note about skipped objects.
    pub(super) async fn inputs(
        &mut self,
        inputs: Vec<(Source, Manifest, String)>,
        intent: Intent,
    ) -> Result<(), OverlayError> {
        let readers = self.readers();
        for (source, manifest, title) in inputs {
            let readers = readers.get(&(source, key_of(&manifest)));
            // Any Secret may hold an API token. Unused ConfigMaps are not read, so they need no permission.
            if readers.is_none() && (source, intent) != (Source::Secret, Intent::Apply) {
                self.others.push(title);
                continue;
            }
            self.overlay.readers.extend(readers.into_iter().flatten().cloned());
            self.input(source, &manifest, intent).await?;
        }
        Ok(())
    }

    /// Returns the resources that read each Secret and ConfigMap, such as Workers.
    fn readers(&self) -> BTreeMap<(Source, Key), BTreeSet<MemberId>> {
        let mut readers: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        let staying = self.objects.iter().filter(|(_, (_, resource))| !resource.is_deleting());
        for (member, (kind, resource)) in staying {
            for input in kind.inputs {
                for (_, key) in input.targets(resource) {
                    readers.entry((input.source, key)).or_default().insert(member.clone());
                }
            }
        }
        readers
    }

    /// Applies a Secret or ConfigMap over the one in the cluster, or deletes it.
    async fn input(
        &mut self,
        source: Source,
        manifest: &Manifest,
        intent: Intent,
    ) -> Result<(), OverlayError> {
        let key = key_of(manifest);
        let live = match self.cluster {
            Some(cluster) => match cluster.input(source, &key).await {
                // Its hashes depend on its UID. Without that, the dry run must treat it like any forbidden Secret.
                Err(ClusterError::ReadOnlyForbidden { .. }) if source == Source::Secret => {
                    match intent {
                        Intent::Apply => drop(self.applied(source, manifest, None)),
                        Intent::Delete => self.overlay.world.secrets.insert(key, Value::Null),
                    }
                    return Ok(());
                }
                live => live?,
            },
            None => None,
        };
        let stored = match intent {
            Intent::Apply => self.applied(source, manifest, live.as_ref()),
            // An object with a finalizer stays readable. Null stands for one that is gone.
            Intent::Delete => {
                live.filter(|live| live["metadata"]["finalizers"][0].is_null()).map(|_| Value::Null)
            }
        };
        match (source, stored) {
            (Source::Secret, Some(stored)) => self.overlay.world.secrets.insert(key, stored),
            (Source::ConfigMap, Some(stored)) => self.overlay.world.secrets.insert_config_map(key, stored),
            (_, None) => {}
        }
        Ok(())
    }

    /// Returns the object as the cluster would store it, or records why the manifest is rejected.
    fn applied(&mut self, source: Source, manifest: &Manifest, live: Option<&Value>) -> Option<Value> {
        let key = key_of(manifest);
        let new = placeholder_id(&MemberId { kind: source.name(), key: key.clone() });
        // The UID must be kept, because it is the key of the hashes that show whether a Worker's secrets changed.
        let text = |field: &str| live.and_then(|live| live["metadata"][field].as_str()).unwrap_or(&new);
        let (uid, version) = (text("uid"), text("resourceVersion"));
        if live.is_some() && !self.fits(manifest, uid, version) {
            return None;
        }
        let mut stored =
            self.admission.apply(manifest, live).map_err(|error| self.refuse(manifest, error)).ok()?;
        stored["metadata"] = json!({
            "name": key.name, "namespace": key.namespace, "uid": uid, "resourceVersion": version,
            "labels": stored["metadata"]["labels"], "annotations": stored["metadata"]["annotations"],
            "creationTimestamp": live.map(|live| &live["metadata"]["creationTimestamp"]),
            "finalizers": live.and_then(|live| live["metadata"].get("finalizers")).unwrap_or(&json!([])),
        });
        Some(stored)
    }

    /// Lets the dry run treat each used Secret whose values are unknown like one that it may not read. A token is needed to plan
    /// at all, so the cluster's stays in use. Afterwards, `unknown_secrets` has only those with a token that the cluster lacks.
    pub(super) async fn unknown_secrets(&mut self) -> Result<(), OverlayError> {
        if self.unknown_secrets.is_empty() {
            return Ok(());
        }
        let readers = self.readers();
        let places =
            self.objects.values().filter_map(|(kind, resource)| object::token_place(&kind.secret?, resource));
        let tokens = BTreeSet::from_iter(places.map(|(secret, _)| secret));
        for (key, why) in std::mem::take(&mut self.unknown_secrets) {
            self.overlay
                .readers
                .extend(readers.get(&(Source::Secret, key.clone())).into_iter().flatten().cloned());
            let mut assumption = "the plan assumes that it exists and has no new value".to_owned();
            if !tokens.contains(&key) {
                self.overlay.world.secrets.insert_unknown(key.clone());
            } else if !self.may_have_secret(&key).await? {
                assumption = format!("{} is used instead", names::TOKEN_VARIABLE);
                self.unknown_secrets.insert(key.clone(), why.clone());
            }
            self.overlay.notes.push(format!("Secret {key} {why}, so {assumption}"));
        }
        Ok(())
    }

    async fn may_have_secret(&self, key: &Key) -> Result<bool, ClusterError> {
        let Some(cluster) = self.cluster else { return Ok(false) };
        match cluster.input(Source::Secret, key).await {
            Err(ClusterError::ReadOnlyForbidden { .. }) => Ok(true),
            live => Ok(live?.is_some()),
        }
    }

    /// Creates a placeholder with the environment's token for each token Secret that the manifests do not show and that no
    /// cluster has. Beside a cluster, a Secret that no manifest defines is missing.
    pub(super) fn tokens(&mut self, token: Option<&str>) -> Result<(), OverlayError> {
        let mut missing: BTreeMap<Key, BTreeMap<String, &str>> = BTreeMap::new();
        for (member, (kind, resource)) in &self.objects {
            let location = kind.secret.and_then(|reference| object::token_place(&reference, resource));
            let Some((secret, entry)) = location else { continue };
            let unknown = self.unknown_secrets.get(&secret);
            if self.overlay.world.secrets.contains(&secret) || self.cluster.is_some() && unknown.is_none() {
                continue;
            }
            let Some(token) = token else {
                let location = self.overlay.named.get(member).cloned();
                let title = format!("{} {}", kind.name, member.key);
                let advice = match unknown {
                    Some(why) => format!("because Secret {secret} {why}"),
                    None => format!("or add the Secret {secret} to the manifests"),
                };
                return Err(OverlayError::NoToken { location, title, advice });
            };
            missing.entry(secret).or_default().insert(entry, token);
        }
        for (key, entries) in missing {
            let secret = placeholder_secret(&key, &entries);
            self.overlay.stand_ins.push(key.clone());
            self.overlay.world.secrets.insert(key, secret);
        }
        Ok(())
    }
}

/// Builds a placeholder token Secret. It already has the protection finalizer, so that no write is planned for it.
fn placeholder_secret(key: &Key, entries: &BTreeMap<String, &str>) -> Value {
    use base64::Engine as _;
    let encoded = |(entry, token): (&String, &&str)| {
        (entry.clone(), json!(base64::engine::general_purpose::STANDARD.encode(token)))
    };
    json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {
            "name": key.name, "namespace": key.namespace, "uid": "", "resourceVersion": "",
            "finalizers": [names::TOKEN_PROTECTION_FINALIZER],
        },
        "data": entries.iter().map(encoded).collect::<serde_json::Map<_, _>>(),
    })
}
