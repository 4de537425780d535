//! Derives the checks of the values that a spec takes from Secrets.

use serde_json::json;

use super::Checklist;
use super::manifests::{Manifest, values_at};
use super::scene::{Scene, field_scene};
use super::values::removable_fields;
use crate::table::{Input, Sent, Source};

/// A scene whose resource selects a key of one of its Secrets.
struct Selection<'p> {
    scene: Scene<'p>,
    secret: Manifest<'p>,
    key: String,
}

fn secret_inputs<'p>(list: &Checklist<'p>) -> impl Iterator<Item = &'p Input> + use<'p> {
    list.kind.table.inputs.iter().filter(|input| input.kind == Source::Secret)
}

/// Returns the first scene of a sample or a field that uses this input.
fn selection<'p>(list: &Checklist<'p>, input: &Input) -> Result<Selection<'p>, String> {
    let table = &list.kind.table;
    let of_samples =
        table.samples.iter().rev().map(|sample| Scene::new(list, sample, &[&json!(sample.spec)]));
    let of_fields = removable_fields(table).into_iter().map(|path| Ok(field_scene(list, &path)?.0));
    let found = of_samples.chain(of_fields).filter_map(Result::ok).find_map(|scene| {
        let selectors = values_at(&scene.resource.object["spec"], &input.field);
        let selector = selectors.into_iter().find(|selector| selector.is_object())?;
        let secret = scene.needs.manifests.iter().find(|manifest| {
            manifest.object["kind"] == "Secret" && manifest.object["metadata"]["name"] == selector["name"]
        });
        let (secret, key) = (secret?.clone(), selector["key"].as_str()?.to_owned());
        Some(Selection { scene, secret, key })
    });
    found.ok_or_else(|| format!("make a sample or a value in promises.fields set {}", input.field))
}

pub(super) fn token(list: &mut Checklist<'_>) {
    let Some(accounts) = list.project.kinds.iter().find(|kind| kind.table.secret.is_some()) else { return };
    for input in secret_inputs(list) {
        let scenario = selection(list, input).map(|Selection { scene, secret, key }| {
            let reference =
                json!({ "name": secret.object["metadata"]["name"], "namespace": "default", "key": key });
            let spec = json!({ "accountID": "f".repeat(32), "tokenSecretRef": reference });
            let account = Manifest::new(list.project, accounts, "other", &spec);
            scene.fill(include_str!("token.in"), &[("apply account", account.apply())])
        });
        list.add(&input.field, scenario);
    }
}

pub(super) fn new_value(list: &mut Checklist<'_>) {
    let table = &list.kind.table;
    // A field without a Secret needs no scenario: the API server refuses its edit, or kflare reports what became of the hint.
    for field in table.spec.iter().filter(|field| field.sent == Sent::Create) {
        let is_immutable = field.immutable || field.fields.iter().any(|inner| inner.immutable);
        if !is_immutable && field.outcome.is_none() && !list.is_exempt(&field.name) {
            list.gap(&format!("only a create sets {}; make it immutable, or give it an outcome", field.name));
        }
    }
    // Cloudflare does not keep a proof.
    for input in secret_inputs(list).filter(|input| input.proves.is_none()) {
        let scenario = selection(list, input).map(|Selection { scene, secret, key }| {
            let mut changed = secret.clone();
            let value = secret.object["stringData"][&key].as_str().unwrap_or_default();
            changed.object["stringData"][&key] = json!(format!("{value}2"));
            let (ready, afterwards) = match input.fixed {
                Some(_) => ("Ready=False TerminalError", "same"),
                None => ("Ready=True", "differs"),
            };
            let words = [
                ("apply changed", changed.apply()),
                ("apply former", secret.apply()),
                ("ready", ready.to_owned()),
                ("afterwards", afterwards.to_owned()),
            ];
            scene.fill(include_str!("new_value.in"), &words)
        });
        list.add(&input.field, scenario);
    }
}
