//! Gives each optional field a spec that sets it to a value with an effect, and a spec without it.

use serde_json::{Map, Value, json};

use crate::table::{Field, FieldCase, Sample, Table, Type};

/// Two specs that differ in one field.
pub(super) struct Specs {
    pub(super) with: Value,
    pub(super) without: Value,
}

pub(super) fn optional_fields(table: &Table) -> impl Iterator<Item = &Field> {
    table.spec.iter().filter(|field| !field.required)
}

/// Returns the sample that the checks start from.
pub(super) fn sample(table: &Table) -> Result<&Sample, String> {
    let name = table.promises.sample.as_ref();
    let found = table.samples.iter().rfind(|sample| name.is_none_or(|name| *name == sample.name));
    found.ok_or_else(|| "the table lacks the sample to start from; add it".to_owned())
}

/// Applies a JSON merge patch.
pub(super) fn patched(mut spec: Value, patch: Option<&String>) -> Result<Value, String> {
    if let Some(text) = patch {
        let patch =
            serde_json::from_str(text).map_err(|error| format!("{text} is no JSON: {error}; correct it"))?;
        json_patch::merge(&mut spec, &patch);
    }
    Ok(spec)
}

pub(super) fn specs(table: &Table, field: &Field) -> Result<Specs, String> {
    let usual = FieldCase::default();
    let case = table.promises.fields.get(&field.name).unwrap_or(&usual);
    let base = patched(json!(sample(table)?.spec), case.base.as_ref())?;
    let edit = table.scenarios.as_ref().and_then(|it| it.edit.get(&field.name));
    let known = [base.get(&field.name), edit].into_iter().flatten().find(|value| has_effect(field, value));
    let value = case.value.as_ref().or(known).cloned().or_else(|| derived(field));
    let value = value.ok_or_else(|| format!("set promises.fields.{}.value", field.name))?;

    let (mut with, mut without) = (patched(base.clone(), case.with.as_ref())?, base);
    json_patch::merge(&mut without, &json!({ &field.name: null }));
    with[&field.name] = value;
    Ok(Specs { with, without })
}

/// Whether a value differs from what the field has when it is not set.
fn has_effect(field: &Field, value: &Value) -> bool {
    let cleared = field.clear.as_ref().and_then(|it| serde_json::from_str(it).ok());
    ![&field.default, &field.absent, &cleared].iter().any(|it| it.as_ref() == Some(value))
        && (field.default.is_some() || field.initial.as_ref() != Some(value))
}

/// Makes up the smallest value that the field's type allows. A string with a pattern or a format has none.
fn derived(field: &Field) -> Option<Value> {
    let candidates = match field.type_ {
        _ if !field.values.is_empty() => field.values.clone(),
        Type::Boolean => vec![json!(true), json!(false)],
        Type::Integer | Type::Number => {
            let least = field.min.unwrap_or_default().max(1);
            vec![json!(least), json!(least + 1)]
        }
        Type::String if field.pattern.is_none() && field.format.is_none() => vec![json!("example")],
        Type::List => vec![json!([derived(field.item.as_ref()?)?])],
        Type::Object => {
            let mut members = Vec::from_iter(field.fields.iter().filter(|it| it.required));
            if members.is_empty() {
                members.extend(field.fields.first());
            }
            let members = members.iter().map(|it| Some((it.name.clone(), derived(it)?)));
            vec![Value::Object(members.collect::<Option<Map<_, _>>>()?)]
        }
        Type::String | Type::Map | Type::Free | Type::Any => Vec::new(),
    };
    candidates.into_iter().find(|value| has_effect(field, value))
}
