//! Exports one object and compares the result with the spec that it was created from, for `kflare selftest`.

use std::rc::Rc;

use anyhow::{Context, anyhow, bail};
use operator::reader::Reader;
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use super::arguments::ExportArguments;
use super::object::{Inventory, Object, State};
use super::{convert, details};
use crate::output::progress::ProgressHandle;
use crate::{cloudflare, manifest};

/// A Cloudflare object, and the list that it is in.
pub(crate) type Listed = (ObjectList, Value);

/// Fails unless the object's manifest has every value of `spec`. It may refer to the `others`, which come parents first.
/// All resources have the same `name`. Returns the object with the fields that its list omits.
pub(crate) async fn compare(
    reader: &Reader,
    listed: &Listed,
    others: &[Listed],
    name: &str,
    mut spec: Value,
) -> anyhow::Result<Value> {
    let (kind, mut inventory) = (listed.0.kind, Inventory::default());
    for (list, wire) in others.iter().chain([listed]) {
        let is_parent = |it: &Object| list.kind.parent().is_some_and(|parent| parent.kind == it.kind().name);
        let parent = inventory.objects.iter().position(is_parent);
        let mut object = Object::new(&Rc::new(list.clone()), parent, 1, wire.clone(), State::Assumed);
        if list.kind.name == kind.name {
            object.state = State::Selected;
            details::details(reader, &mut object)
                .await
                .map_err(|fault| anyhow!(cloudflare::described(&fault)))?;
        } else if let [field] = list.kind.identity.key
            && wire.get(field).is_none()
        {
            // An assumed object stands in for its own spec.
            object.wire[field] = list.kind.title(wire).into();
        }
        inventory.objects.push(Object { name: name.to_owned(), ..object });
    }
    let wire = inventory.objects[others.len()].wire.clone();
    let documents = convert::all(&mut inventory, &ExportArguments::default(), &ProgressHandle::default())?;
    if let State::Skipped(why) = &inventory.objects[others.len()].state {
        bail!("cannot export the object: {why}");
    }
    let manifests = manifest::parse("export.yaml", &documents.first().context("the object is empty")?.text)?;
    let (resource, config_maps) = manifests.split_last().context("the manifest is empty")?;
    let files = config_maps.iter().filter_map(|it| it.object["data"].as_object()).flat_map(|it| it.values());
    let (files, schema) = (Vec::from_iter(files), kind.spec_schema());
    let fields = Vec::from_iter(spec.as_object().into_iter().flat_map(|it| it.keys().cloned()));
    convert::strip_defaults(&mut spec, &schema);
    for field in fields.iter().filter(|it| !kind.field(it).is_some_and(|it| it.write_only)) {
        let (wanted, found) = (&spec[field], &resource.object["spec"][field]);
        let starts_on = schema["properties"][field]["default"] == true
            || kind.field(field).is_some_and(|it| it.initial == Some("true"));
        // An export leaves out a switch that has its initial value, and moves a Worker's code to a ConfigMap.
        let found = match (found, wanted) {
            (Value::Null, Value::Bool(_)) => &Value::Bool(starts_on),
            (Value::Null, Value::String(_)) => files.first().copied().unwrap_or(found),
            _ => found,
        };
        if !includes(found, wanted) {
            bail!("Cloudflare has {found} for {field}, but the spec has {wanted}");
        }
    }
    Ok(wire)
}

/// Cloudflare may add members to an object, and reorder a list.
fn includes(found: &Value, wanted: &Value) -> bool {
    match (found, wanted) {
        (_, Value::Object(members)) => members.iter().all(|(name, value)| includes(&found[name], value)),
        (Value::Array(found), Value::Array(wanted)) => {
            found.len() == wanted.len() && wanted.iter().all(|item| found.iter().any(|it| includes(it, item)))
        }
        _ => found == wanted,
    }
}
