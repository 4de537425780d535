//! Prepares manifests that were copied from a cluster with `kubectl get -o yaml`.
//!
//! They record Cloudflare objects that the sandbox's empty account does not have, and they lack the token Secrets.

use std::collections::BTreeMap;

use kinds::names;
use serde_json::{Map, Value, json};

use super::registration::{is_account, secrets, token_secret_ref};
use crate::manifest::Manifest;
use crate::manifest::apply::strip_server_fields;

/// The annotations that refer to an existing Cloudflare object.
const ANNOTATIONS: [&str; 10] = [
    names::ADOPTED,
    names::ADOPT_ID,
    names::RULE_ID,
    names::ADOPTION_POLICY,
    names::MANAGEMENT_POLICY,
    names::CREATING,
    names::DELETING,
    names::SPEC_STAMP,
    names::TUNNEL_TAKEN,
    names::KEPT_HOSTS,
];

/// Removes the cluster's state from the copied manifests, and adds a Secret with a dummy token where a copied account
/// has none. Returns a note if any manifest was copied.
pub(super) fn reset(manifests: &mut Vec<Manifest>) -> Option<String> {
    let known = secrets(manifests);
    let (mut count, mut missing) = (0, BTreeMap::<_, (Manifest, Map<String, Value>)>::new());
    for manifest in manifests.iter_mut().filter(|manifest| manifest.object["metadata"]["uid"].is_string()) {
        count += 1;
        let secret = token_secret_ref(&manifest.object)
            .filter(|it| is_account(&manifest.object) && !known.contains_key(it));
        if let Some((namespace, name, key)) = secret {
            let (_, data) =
                missing.entry((namespace, name)).or_insert_with(|| (manifest.clone(), Map::new()));
            data.insert(key, json!(names::TOKEN_PLACEHOLDER));
        }
        manifest.object = without_state(manifest.object.take());
    }
    for ((namespace, name), (account, data)) in missing {
        let metadata = json!({ "name": name, "namespace": namespace });
        let object =
            json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": data });
        manifests.insert(0, Manifest { object, ..account });
    }
    let objects = if count == 1 { "1 object was".to_owned() } else { format!("{count} objects were") };
    (count > 0).then(|| {
        format!("{objects} copied from a cluster; their status, IDs and adoption annotations are ignored")
    })
}

fn without_state(object: Value) -> Value {
    let mut object = strip_server_fields(object);
    let label = object["kind"].as_str().and_then(kinds::kind).and_then(kinds::Kind::adoption_label);
    let Some(metadata) = object["metadata"].as_object_mut() else { return object };
    metadata.retain(|field, _| field != "finalizers" && field != "ownerReferences");
    for (field, names) in [("labels", label.as_slice()), ("annotations", ANNOTATIONS.as_slice())] {
        if let Some(entries) = metadata.get_mut(field).and_then(Value::as_object_mut) {
            entries.retain(|name, _| !names.contains(&name.as_str()));
        }
    }
    object
}
