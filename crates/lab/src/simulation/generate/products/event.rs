//! Generates random changes to the resources of kinds that have a `Model`, and to their objects in Cloudflare.

use kinds::names;
use serde_json::json;

use super::Products;
use crate::simulation::checker::{INPUT_NAME, Planned, config_map, secret};

/// Draws the lines of one event that concerns the resource with this index.
pub(super) type Event = fn(&mut Products<'_>, usize);

/// The events that a world has or lacks. Edits happen in every world.
pub(super) const EVENTS: &[Event] =
    &[rename, change_input, adopt, keep, pause, delete, drift, replace_object, tamper, lose_write];

/// The versions of a Worker's ConfigMap and Secret. They are few, so that a value sometimes comes back.
const INPUT_VERSIONS: usize = 4;

/// `kvnamespace/kv-0 -n apps`.
fn word(resource: &Planned) -> String {
    format!("{}/{} -n {}", resource.model.kind.to_lowercase(), resource.name, resource.namespace)
}

fn apply(products: &mut Products<'_>, index: usize) {
    products.lines.push(format!("apply {}", products.resources[index].manifest()));
}

fn annotate(products: &mut Products<'_>, index: usize, key: &str, values: &[&'static str]) {
    let value = products.pick(values);
    products.lines.push(format!("annotate {} {key}{value}", word(&products.resources[index])));
}

pub(super) fn edit(products: &mut Products<'_>, index: usize) {
    products.draw_spec(index);
    apply(products, index);
}

fn rename(products: &mut Products<'_>, index: usize) {
    let model = products.resources[index].model;
    if model.renames {
        let key = products.random.below(model.keys.len());
        products.resources[index].key = products.key(model, key);
    }
    edit(products, index);
}

/// The ConfigMap or Secret that resources read changes, loses its key or is deleted.
fn change_input(products: &mut Products<'_>, _: usize) {
    let Some(namespace) = products.random.pick(&products.input_namespaces()).copied() else { return };
    let version = products.random.below(INPUT_VERSIONS);
    let (kind, key, manifest) = match products.random.chance(50) {
        true => ("configmap", "index.js", config_map(namespace, version)),
        false => ("secret", "key", secret(namespace, version)),
    };
    let word = format!("{kind}/{INPUT_NAME} -n {namespace}");
    products.lines.push(match products.random.below(8) {
        0 => format!("delete {word}"),
        1 => format!("patch {word} {}", json!({ "data": { key: null } })),
        _ => format!("apply {manifest}"),
    });
}

fn adopt(products: &mut Products<'_>, index: usize) {
    let resource = products.resources[index].clone();
    match products.random.below(6) {
        0 => {
            let key = products.random.below(resource.model.keys.len());
            let (product, key) = (resource.model.product, products.key(resource.model, key));
            products.lines.push(format!(
                "point {} annotation {} {product} {key}",
                word(&resource),
                names::ADOPT_ID
            ));
        }
        1 => annotate(products, index, names::ADOPT_ID, &["-"]),
        _ => {
            annotate(products, index, names::ADOPTION_POLICY, &["=adopt", "=adopt-or-create", "=Adopt", "-"])
        }
    }
}

fn keep(products: &mut Products<'_>, index: usize) {
    annotate(products, index, names::DELETION_POLICY, &["=retain", "=delete", "=delete", "=keep", "-"]);
}

fn pause(products: &mut Products<'_>, index: usize) {
    annotate(products, index, names::PAUSED, &["=true", "=true", "-"]);
}

fn delete(products: &mut Products<'_>, index: usize) {
    products.lines.push(format!("delete {}", word(&products.resources[index])));
    if products.random.chance(60) {
        products.time();
        apply(products, index);
    }
}

/// Somebody edits the object in the dashboard.
fn drift(products: &mut Products<'_>, index: usize) {
    let Planned { model, key, .. } = products.resources[index].clone();
    let edit = products.pick(model.drift);
    products.lines.push(format!("cf set {} {key} {edit}", model.product));
    look(products, index);
}

/// Somebody deletes the object in the dashboard, creates one with its key, or does both.
fn replace_object(products: &mut Products<'_>, index: usize) {
    let Planned { model, key, .. } = products.resources[index].clone();
    for verb in products.pick(&["delete", "delete", "create", "delete create"]).split(' ') {
        products.lines.push(if verb == "create" {
            model.create(&key)
        } else {
            format!("cf delete {} {key}", model.product)
        });
    }
    look(products, index);
}

/// Without a drift check, kflare notices a change in Cloudflare only at the resource's next reconcile.
fn look(products: &mut Products<'_>, index: usize) {
    if products.random.chance(50) {
        annotate(products, index, names::RECONCILE_AT, &["=1", "=2", "=3"]);
    }
}

/// Somebody removes what kflare relies on, as a restored backup does.
fn tamper(products: &mut Products<'_>, index: usize) {
    let patch = products.pick(&[
        r#"{"metadata": {"labels": null}}"#,
        r#"{"metadata": {"finalizers": null}}"#,
        r#"status {"cloudflareMetadata": null, "conditions": null, "observedGeneration": null, "appliedHash": null}"#,
    ]);
    products.lines.push(format!("patch {} {patch}", word(&products.resources[index])));
}

/// The outcome of the next write is lost, to a fault or a crash. The other faults of a world rarely hit these kinds.
fn lose_write(products: &mut Products<'_>, index: usize) {
    let fault =
        products.pick(&["504", "500", "reset-after-commit", "timeout-after-commit", "late-commit", "", ""]);
    if fault.is_empty() {
        products.lines.push("crash at cf write 1".to_owned());
    } else {
        let (method, path) =
            (products.pick(&["POST", "PUT", "DELETE"]), products.resources[index].model.path);
        products.lines.push(format!("fault cf {fault} {method} at {path}"));
    }
    match products.random.below(3) {
        0 => delete(products, index),
        _ => rename(products, index),
    }
    products.time();
    if fault.is_empty() {
        products.lines.push("start".to_owned());
    }
}
