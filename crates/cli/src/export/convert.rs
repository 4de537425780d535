//! Turns each selected object into the documents of its resource.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::anyhow;
use base64::Engine as _;
use kinds::Resource;
use kinds::export::{Export, Exported};
use kinds::json::put;
use kinds::names::{self, SECRET_NAME, SECRET_NAMESPACE};
use kinds::table::{Scope, Source};
use kinds::upload::Data;
use serde_json::{Map, Value, json};

use super::arguments::ExportArguments;
use super::object::{Inventory, Object, State};
use super::verify::Verifier;
use super::{coverage, page_rules, yaml};
use crate::manifest::apply::is_too_large;
use crate::output::progress::ProgressHandle;

/// The distance between the priorities of neighbouring rules, which leaves room to insert others.
pub(super) const PRIORITY_STEP: usize = 10;

/// The manifest of one resource, preceded by that of its ConfigMap if it has one.
#[derive(Debug)]
pub(crate) struct Document {
    pub(crate) kind: &'static kinds::Kind,
    /// The resource name of the zone that it belongs to.
    pub(crate) zone: Option<String>,
    /// The position of a rule, and the name. Documents are sorted by these.
    pub(crate) order: (usize, String),
    pub(crate) text: String,
    /// The name and the keys of each Secret that the user must create for it.
    pub(crate) secrets: Vec<(String, Vec<String>)>,
    /// Whether it needs `kubectl apply --server-side`.
    pub(crate) is_large: bool,
}

/// Converts the selected objects. Those that cannot be exported become [`State::Skipped`].
pub(crate) fn all(
    inventory: &mut Inventory,
    arguments: &ExportArguments,
    progress: &ProgressHandle,
) -> anyhow::Result<Vec<Document>> {
    let verifier = Verifier::new(arguments.namespace.as_deref()).map_err(|status| anyhow!(status.message))?;
    let present =
        kinds::KINDS.iter().filter(|kind| inventory.objects.iter().any(|it| it.kind().name == kind.name));
    let schemas = present.map(|kind| (kind.name, kind.spec_schema())).collect();
    let mut keys = BTreeMap::new();
    for object in inventory.objects.iter().filter(|_| inventory.lines.is_none()) {
        *keys.entry(scoped_key(object)).or_default() += 1;
    }
    let uploads = inventory.objects.iter().filter(|it| it.kind().content_routes().is_some());
    let secrets =
        uploads.map(|it| kinds::export::secret_name(&it.name)).chain([SECRET_NAME.to_owned()]).collect();
    let mut converter =
        Converter { arguments, verifier, schemas, keys, targets: inventory.targets(), secrets };
    let (mut documents, total) = (Vec::new(), inventory.objects.len());
    for (done, at) in targets_first(inventory).into_iter().enumerate() {
        progress.set_message(|| format!("checking manifests: {done} of {total}"));
        let object = &inventory.objects[at];
        match object.state {
            State::Assumed => converter.verifier.assume(object),
            State::Selected => match converter.convert(inventory, object) {
                Ok(document) => {
                    documents.extend(document);
                    finish(inventory, at);
                }
                Err(why) => inventory.objects[at].state = State::Skipped(why),
            },
            State::Unselected | State::Skipped(_) => {}
        }
    }
    page_rules::convert(inventory, &converter.verifier, arguments.namespace.as_deref());
    // An account alone means that nothing was found, unless it was asked for.
    if documents.iter().all(|it| it.kind.parent().is_none())
        && arguments.kinds.iter().all(|it| it.parent().is_some())
    {
        documents.clear();
    }
    let rank = |name| kinds::KINDS.iter().position(|kind| kind.name == name);
    documents.sort_by_cached_key(|it| (it.zone.clone(), rank(it.kind.name), it.order.clone()));
    Ok(documents)
}

/// Returns the positions of the objects, each after those of its own kind that it refers to, unless they form a cycle.
fn targets_first(inventory: &Inventory) -> Vec<usize> {
    let (objects, mut order) = (&inventory.objects, Vec::new());
    let (mut open, mut seen) =
        (Vec::from_iter((0..objects.len()).rev().map(|at| (at, false))), BTreeSet::new());
    while let Some((at, is_expanded)) = open.pop() {
        let kind = objects[at].kind();
        if is_expanded || kind.references.iter().all(|it| it.kind != kind.name) {
            order.push(at);
        } else if seen.insert(at) {
            let text = objects[at].wire.to_string();
            let is_target =
                |it: &usize| objects[*it].kind().name == kind.name && text.contains(objects[*it].id());
            open.push((at, true));
            open.extend((0..objects.len()).filter(is_target).map(|it| (it, false)));
        }
    }
    order
}

/// Records what the manifest of an object leaves out, and frees the object unless others need it.
fn finish(inventory: &mut Inventory, at: usize) {
    let object = &inventory.objects[at];
    for setting in coverage::settings(object) {
        let place = format!("{} {}", object.kind().name, inventory.title(object));
        inventory
            .uncovered
            .entry(format!("{setting}, which kflare leaves as it is"))
            .or_default()
            .push(place);
    }
    if !object.kind().is_referenced() {
        inventory.objects[at].wire = Value::Null;
    }
}

/// The kind, parent and key of an object.
type ScopedKey = (&'static str, Option<usize>, String, BTreeMap<&'static str, String>);

fn scoped_key(object: &Object) -> ScopedKey {
    (object.kind().name, object.parent, object.partition(), object.key())
}

struct Converter<'c> {
    arguments: &'c ExportArguments,
    verifier: Verifier,
    schemas: BTreeMap<&'static str, Value>,
    /// The number of objects with each key.
    keys: BTreeMap<ScopedKey, usize>,
    targets: BTreeMap<(&'static str, String), usize>,
    /// The names of the Secrets that are taken.
    secrets: BTreeSet<String>,
}

impl Converter<'_> {
    /// Returns `None` if the object has nothing to manage, and the reason if it cannot be exported.
    fn convert(&mut self, inventory: &Inventory, object: &Object) -> Result<Option<Document>, String> {
        if let Some(obstacle) = &object.obstacle {
            return Err(obstacle.clone());
        }
        let kind = object.kind();
        let Some(Exported { mut spec, inputs }) = self.spec(inventory, object)? else { return Ok(None) };
        strip_defaults(&mut spec, &self.schemas[kind.name]);
        if let Some(issued) = kind.issued {
            // Resources of different kinds can have the same name, which is the default for their Secrets.
            let mut name = object.name.clone();
            while !self.secrets.insert(name.clone()) {
                name = format!("{name}-{}", kind.singular);
                spec[issued.field] = json!({ "name": name });
            }
        }
        let metadata = self.metadata(&object.name, kind.scope);
        let mut manifest = json!({ "apiVersion": names::API_VERSION, "kind": kind.name, "metadata": metadata, "spec": spec });
        let mut annotations = self.annotations(inventory, object);
        let (mut manifests, mut secrets) = (Vec::new(), Vec::new());
        for ((source, name), data) in &inputs {
            match source {
                Source::ConfigMap => manifests.push(config_map(self.metadata(name, Scope::Namespaced), data)),
                Source::Secret => secrets.push((name.clone(), data.entries.keys().cloned().collect())),
            }
        }
        let mut text: String = manifests.iter().map(yaml::document).collect::<Result<_, _>>()?;
        let hash = self.verifier.check(object, &manifest, &inputs)?;
        annotations.extend(hash.map(|hash| (names::EXPORTED_HASH.to_owned(), json!(hash))));
        if !annotations.is_empty() {
            manifest["metadata"]["annotations"] = annotations.into();
        }
        text.push_str(&yaml::document(&manifest).inspect_err(|_| self.verifier.forget(object))?);
        let is_large = manifests.iter().chain([&manifest]).any(is_too_large);
        let order = (if kind.traits().is_ordered { object.position } else { 0 }, object.name.clone());
        let zone = inventory.zone_of(object).map(|zone| zone.name.clone());
        Ok(Some(Document { kind, zone, order, text, secrets, is_large }))
    }

    fn spec(&self, inventory: &Inventory, object: &Object) -> Result<Option<Exported>, String> {
        let kind = object.kind();
        let Some((reference, parent)) = kind.parent().zip(object.parent.map(|at| &inventory.objects[at]))
        else {
            return Ok(Some(account_spec(inventory, object, self.arguments.namespace.as_deref()).into()));
        };
        let resource = self.verifier.resource(parent);
        let find = |kind: &'static str, word: &str| {
            let target = &inventory.objects[*self.targets.get(&(kind, word.to_owned()))?];
            self.verifier.resource(target).map(|_| target.name.clone())
        };
        let (schema, download, missing) =
            (&self.schemas[kind.name], object.download.as_ref(), Resource::default());
        let export = Export {
            kind,
            schema,
            name: &object.name,
            parent: resource.unwrap_or(&missing),
            find: &find,
            download,
        };
        let Some(mut exported) = (kind.hooks.conversion.export)(&object.wire, &export)? else {
            return Ok(None);
        };
        resource.ok_or_else(|| format!("its {} is not exported", reference.kind))?;
        exported.spec[reference.field] = json!({ "name": parent.name });
        for (field, value) in &object.list.fields {
            exported.spec[field] = value.clone();
        }
        if kind.traits().is_ordered {
            exported.spec["priority"] = json!(object.position * PRIORITY_STEP);
        }
        Ok(Some(exported))
    }

    fn metadata(&self, name: &str, scope: Scope) -> Value {
        match self.arguments.namespace.as_ref().filter(|_| scope == Scope::Namespaced) {
            Some(namespace) => json!({ "name": name, "namespace": namespace }),
            None => json!({ "name": name }),
        }
    }

    fn annotations(&self, inventory: &Inventory, object: &Object) -> Map<String, Value> {
        let holds_data = object.kind().holds_data;
        let policy = match (self.arguments.observe, holds_data) {
            _ if object.parent.is_none() => return Map::new(),
            (true, _) => (names::MANAGEMENT_POLICY, "observe"),
            (false, false) => (names::ADOPTION_POLICY, "adopt-or-create"),
            // An empty replacement would hide that the data is lost.
            (false, true) => (names::ADOPTION_POLICY, "adopt"),
        };
        let is_ambiguous = || !object.kind().has_key() || self.keys[&scoped_key(object)] > 1;
        let id = (inventory.lines.is_none() && is_ambiguous()).then(|| (names::ADOPT_ID, object.id()));
        // The manifest may replace that of the resource that created the object, which then does not count as adopted.
        let retain = holds_data.then_some((names::DELETION_POLICY, "retain"));
        [policy]
            .into_iter()
            .chain(id)
            .chain(retain)
            .map(|(name, value)| (name.to_owned(), json!(value)))
            .collect()
    }
}

/// The spec of an account. It names the token Secret that the manual and the samples use.
fn account_spec(inventory: &Inventory, account: &Object, namespace: Option<&str>) -> Value {
    let (kind, mut spec) = (account.kind(), json!({}));
    if let Some((pointer, secret)) = kind.identity.spec.zip(kind.secret) {
        put(&mut spec, pointer, json!(account.id()));
        spec[secret.field] = json!({ "name": SECRET_NAME, "namespace": SECRET_NAMESPACE });
    }
    if let Some(namespace) = namespace {
        spec["allowedNamespaces"] = json!({ "names": [namespace] });
        for kind in inventory.objects.iter().filter(|it| it.is_exportable()).map(Object::kind) {
            match kind.restricted_to.filter(|field| spec[field].is_null()) {
                Some(field) if kind.hooks.tenancy.reach.is_some() => {
                    spec[field] = network_grants(inventory, namespace)
                }
                Some(field) => spec[field] = json!([namespace]),
                None => {}
            }
        }
    }
    spec
}

/// Grants the only allowed namespace every network, and the exported virtual networks and hostnames.
fn network_grants(inventory: &Inventory, namespace: &str) -> Value {
    let all = json!({ "namespaces": { "names": [namespace] }, "networks": ["0.0.0.0/0", "::/0"] });
    let (mut grants, mut hostnames) = (vec![all.clone()], BTreeSet::new());
    for object in inventory.objects.iter().filter(|it| it.is_exportable()) {
        let Some(reach) = object.kind().hooks.tenancy.reach else { continue };
        // These objects have the members that their specs have.
        let reach = reach(&object.wire, &kinds::table::Parents::new());
        hostnames.extend(reach.address.filter(|address| !address.contains('/')));
        if let Some(name) = reach.virtual_network {
            grants.push(json!({ "virtualNetwork": name, "namespaces": all["namespaces"], "networks": all["networks"] }));
        }
    }
    if !hostnames.is_empty() {
        grants[0]["hostnames"] = json!(hostnames);
    }
    grants.into()
}

pub(super) fn config_map(metadata: Value, data: &Data) -> Value {
    let mut config_map = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata });
    for (key, bytes) in &data.entries {
        match std::str::from_utf8(bytes).ok().filter(|text| yaml::is_printable(text)) {
            Some(text) => config_map["data"][key] = json!(text),
            None => {
                config_map["binaryData"][key] = json!(base64::engine::general_purpose::STANDARD.encode(bytes))
            }
        }
    }
    config_map
}

/// Removes the values that the API server fills in by itself.
pub(super) fn strip_defaults(value: &mut Value, schema: &Value) {
    match value {
        Value::Object(members) => members.retain(|name, member| {
            let schema = &schema["properties"][name];
            strip_defaults(member, schema);
            schema.get("default") != Some(member)
        }),
        Value::Array(items) => items.iter_mut().for_each(|item| strip_defaults(item, &schema["items"])),
        _ => {}
    }
}
