//! Proposes the spec and the code of a Worker that was uploaded outside kflare.
//!
//! Cloudflare has no hash of an upload, so no dry run can compare the two. The proposal therefore takes everything that an upload
//! sends from Cloudflare, and says so to the operator in the annotation of an export.

use std::sync::Arc;

use kinds::json::{as_items, items, text};
use kinds::table::{Parents, Source};
use kinds::upload::{Data, Inputs};
use kinds::{Key, Kind, Resource};
use kube::Client;
use operator::reconcile::gather::read_input;
use serde_json::{Value, json};

use super::candidates::{Candidate, set, with_indirect};
use super::live::Found;
use crate::cluster::Snapshot;
use crate::export::convert::config_map;

const REFERENCE: &str = "scriptConfigMapRef";

/// The fields that say how the files are uploaded.
const OF_CODE: [&str; 4] = ["format", "mainModule", "modules", REFERENCE];

/// The fields that an upload changes only if the spec has them.
const IF_MANAGED: [&str; 4] = ["compatibilityDate", "compatibilityFlags", "logpush", "observability"];

/// The files of a Worker in their ConfigMap.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Code {
    pub(super) key: Key,
    /// All entries, also those of other Workers.
    all: Arc<Data>,
    /// Those that differ from the cluster's.
    changed: Data,
}

impl Code {
    pub(super) fn whole(&self) -> Value {
        config_map(self.metadata(), &self.all)
    }

    pub(super) fn patch(&self) -> Option<Value> {
        (!self.changed.entries.is_empty()).then(|| config_map(self.metadata(), &self.changed))
    }

    fn metadata(&self) -> Value {
        json!({ "name": self.key.name, "namespace": self.key.namespace })
    }
}

/// Completes `spec`, which already has the fields that Cloudflare sets apart from an upload.
pub(super) async fn candidate(
    client: &Client,
    snapshot: &Snapshot,
    (kind, resource): (&'static Kind, &Resource),
    mut spec: Value,
    found: &Found,
) -> Option<Candidate> {
    let (own, live) = (&resource.spec, &found.exported.spec);
    for name in OF_CODE.into_iter().chain(IF_MANAGED.into_iter().filter(|name| !own[name].is_null())) {
        set(&mut spec, name, live[name].clone());
    }
    set(&mut spec, "bindings", bindings(own, found));
    let files = found.exported.inputs.iter().find(|((source, _), _)| *source == Source::ConfigMap);
    let mut files = files.map(|(_, data)| Data::clone(data)).unwrap_or_default();
    let is_single = files.entries.len() == 1 && items(own, "modules").is_empty();
    set(&mut spec, "script", Value::Null);
    if is_single {
        let (_, content) = files.entries.pop_first()?;
        set(&mut spec, REFERENCE, own[REFERENCE].clone());
        match own[REFERENCE]["key"].as_str() {
            Some(key) => drop(files.entries.insert(key.to_owned(), content)),
            None => spec["script"] = json!(std::str::from_utf8(&content).ok()?),
        }
    } else if spec[REFERENCE].is_object() && own[REFERENCE].is_object() {
        spec[REFERENCE]["name"] = own[REFERENCE]["name"].clone();
    }
    let mut code = None;
    if let Some(name) = spec[REFERENCE]["name"].as_str() {
        let key = Key::new(&resource.metadata.namespace, name);
        let stored = read_input(client, Source::ConfigMap, &key).await;
        let mut all = stored.found().map(|data| Data::clone(data)).unwrap_or_default();
        files.entries.retain(|name, content| all.entries.get(name) != Some(content));
        all.entries.extend(files.entries.clone());
        code = Some(Code { key, all: Arc::new(all), changed: files });
    }
    let proposed = Resource { spec, ..resource.clone() };
    let exported_hash = Some(hash(snapshot, kind, &proposed, code.as_ref(), found)?);
    Some(Candidate { spec: proposed.spec, code, exported_hash })
}

/// Returns Cloudflare's bindings, in the order of the spec. One that Cloudflare does not show in full stays as it is.
fn bindings(own: &Value, found: &Found) -> Value {
    let live = with_indirect(&found.exported.spec["bindings"], &own["bindings"]);
    let exists = |name: &str| {
        let mut all = found.object.download.iter().flat_map(|download| items(&download.settings, "bindings"));
        all.any(|binding| binding["name"] == name)
    };
    let named =
        |list: &Value, name: &str| as_items(list).iter().find(|binding| binding["name"] == name).cloned();
    let mut all = Vec::new();
    for binding in items(own, "bindings").iter().filter(|binding| exists(text(binding, "name"))) {
        all.push(named(&live, text(binding, "name")).unwrap_or_else(|| binding.clone()));
    }
    all.extend(
        as_items(&live)
            .iter()
            .filter(|binding| named(&own["bindings"], text(binding, "name")).is_none())
            .cloned(),
    );
    if all.is_empty() { Value::Null } else { all.into() }
}

fn hash(
    snapshot: &Snapshot,
    kind: &Kind,
    resource: &Resource,
    code: Option<&Code>,
    found: &Found,
) -> Option<String> {
    let mut inputs = Inputs::new();
    inputs.extend(code.map(|code| ((Source::ConfigMap, code.key.name.to_string()), Arc::clone(&code.all))));
    // The hash does not depend on the values of secrets.
    for secret in items(&resource.spec, "bindings").iter().filter_map(|binding| binding.get("secretKeyRef")) {
        let data = inputs.entry((Source::Secret, text(secret, "name").to_owned())).or_default();
        Arc::make_mut(data).entries.insert(text(secret, "key").to_owned(), Arc::default());
    }
    let targets = kind.references.iter().flat_map(|reference| {
        reference.targets(resource).filter_map(|(at, key)| Some((at, snapshot.get(reference.kind, &key)?)))
    });
    let targets = Vec::from_iter(targets);
    let parents: Parents<'_> = targets.iter().map(|(at, target)| (at.as_ref(), *target)).collect();
    let upload = (kind.upload_hooks().upload)(&resource.spec, &parents, &inputs).ok()?;
    Some(upload.exported_hash(found.object.wire.pointer(kind.content_routes()?.modified)?.as_str()?))
}
