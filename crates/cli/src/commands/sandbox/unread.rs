//! Takes the encrypted manifests out of the user's, and makes up the Secrets that resources need from them.

use std::collections::BTreeMap;

use anyhow::bail;
use kinds::json::as_text;
use kinds::table::{Input, Source};
use kinds::{Key, Kind, Resource, names};
use model::assumed_secrets::assumed_value;
use operator::cache::object::token_place;
use serde_json::{Map, Value, json};

use super::registration;
use crate::manifest::left_out::{Unreadable, rendered_releases};
use crate::manifest::usage::Usage;
use crate::manifest::{self, Manifest, encrypted, skipped};

/// Returns notes about what was replaced or removed. Fails if kflare needs an encrypted object that is no Secret.
pub(super) fn replace(manifests: &mut Vec<Manifest>) -> anyhow::Result<Vec<String>> {
    let (usage, rendered) = (Usage::without_cluster(manifests), rendered_releases(manifests));
    let (mut notes, mut errors, mut unused) = (Vec::new(), Vec::new(), Vec::new());
    let mut readable = Vec::new();
    for manifest in manifests.iter() {
        let names = encrypted::unknown_secrets(&manifest.object).into_iter();
        let mut secrets = Vec::from_iter(names.map(|name| Key::new(usage.namespace_of(manifest), name)));
        secrets.retain(|key| usage.uses(Source::Secret.name(), key));
        for key in &secrets {
            readable.push(made_up(key, manifest, manifests, &usage)?);
            notes.push(format!(
                "Secret {key} {}, so the sandbox makes up its values",
                skipped::secret_origin(manifest)
            ));
        }
        match usage.unreadable(manifest, &rendered) {
            Some(why @ Unreadable::Encrypted) => errors.push(why.sentence(manifest)),
            Some(why) => notes.push(why.sentence(manifest)),
            None if !secrets.is_empty() => {}
            None if encrypted::is_encrypted(&manifest.object) => unused.push(skipped::title(manifest)),
            None => readable.push(manifest.clone()),
        }
    }
    if !errors.is_empty() {
        bail!(errors.join("\n"));
    }
    notes.extend(skipped::encrypted_note(&unused));
    *manifests = readable;
    Ok(notes)
}

/// Returns a Secret with each entry that the resources select.
fn made_up(key: &Key, origin: &Manifest, manifests: &[Manifest], usage: &Usage) -> anyhow::Result<Manifest> {
    let (samples, mut entries) = (manifest::samples()?, Map::new());
    for (kind, resource) in resources(manifests, usage) {
        if let Some((secret, entry)) = kind.secret.and_then(|reference| token_place(&reference, &resource))
            && secret == *key
        {
            entries.insert(entry, json!(names::TOKEN_PLACEHOLDER));
        }
        for input in kind.inputs.iter().filter(|input| input.source == Source::Secret) {
            for (_, entry) in selected(input, &resource).into_iter().filter(|(secret, _)| secret == key) {
                let value = sample_value(kind, input, &samples, usage);
                let value =
                    value.unwrap_or_else(|| assumed_value(as_text(&resource.spec["type"])).to_owned());
                entries.entry(entry).or_insert(json!(value));
            }
        }
    }
    let labels = json!({ names::PUBLISH_IN_DNS: "true" });
    let metadata = json!({ "name": key.name, "namespace": key.namespace, "labels": labels });
    let entries = Value::Object(entries);
    let object = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": entries });
    Ok(Manifest { object, ..origin.clone() })
}

/// Returns the value that the kind's sample has for an input, because Cloudflare checks the form of some.
fn sample_value(kind: &Kind, input: &Input, samples: &[Manifest], usage: &Usage) -> Option<String> {
    let mut values: BTreeMap<_, _> = registration::secrets(samples);
    let (_, sample) = resources(samples, usage).find(|(of, _)| of.name == kind.name)?;
    let (secret, entry) = selected(input, &sample).pop()?;
    values.remove(&(secret.namespace.to_string(), secret.name.to_string(), entry))
}

fn resources(manifests: &[Manifest], usage: &Usage) -> impl Iterator<Item = (&'static Kind, Resource)> {
    let all = manifests.iter().filter_map(|manifest| usage.read(manifest));
    all.filter_map(|(kind, resource)| Some((kinds::kind(kind)?, resource)))
}

/// Returns each Secret and entry that a resource selects for an input.
fn selected(input: &Input, resource: &Resource) -> Vec<(Key, String)> {
    let mut all = Vec::new();
    for (place, secret) in input.targets(resource) {
        for (_, entry) in input.required_keys(resource, &place) {
            all.push((secret.clone(), entry.to_owned()));
        }
    }
    all
}
