//! Builds the spec of an existing rule, by reversing the conversions of `body`.

use serde_json::{Map, Value, json};

use crate::export::{Export, Exported};
use crate::hooks::header_credentials;
use crate::json::text;
use crate::table::{Form, Member};

pub(crate) fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let (kind, action) = (export.kind, text(wire, "action"));
    if kind.shape.ruleset().and_then(|ruleset| ruleset.action).is_some_and(|only| only != action) {
        return Err(format!("its action is {action:?}, which {} does not support", kind.name));
    }
    if let Some(found) = header_credentials::find("", wire).first() {
        return Err(format!("its header {} has a credential, which does not belong in Git", found.header));
    }
    let fields = kind.fields.iter().map(|it| Member { name: it.name, wire: it.wire, form: it.form });
    Ok(Some(object(&Vec::from_iter(fields), &export.canonical(wire), export.schema).into()))
}

/// A rule goes by its description, as in the dashboard, or else by its expression.
pub(crate) fn title(canonical: &Value) -> Option<String> {
    let name = ["description", "expression"].into_iter().find_map(|field| canonical[field].as_str())?;
    Some(format!("{name:?}"))
}

fn object(members: &[Member], wire: &Value, schema: &Value) -> Value {
    let mut spec = Map::new();
    for member in members {
        let is_required = || schema["required"].as_array().is_some_and(|it| it.contains(&json!(member.name)));
        let value = match (wire.pointer(member.wire), member.form) {
            (Some(value), form) => Some(convert(form, value, &schema["properties"][member.name])),
            (None, Form::AbsentIf(absent)) if is_required() => serde_json::from_str(absent).ok(),
            (None, _) => None,
        };
        spec.extend(value.map(|value| (member.name.to_owned(), value)));
    }
    Value::Object(spec)
}

pub(crate) fn convert(form: Form, wire: &Value, schema: &Value) -> Value {
    match (form, wire) {
        (Form::Object(members), _) => object(members, wire, schema),
        (Form::List(members), Value::Array(items)) => {
            items.iter().map(|item| object(members, item, &schema["items"])).collect()
        }
        (Form::Keyed { key, members }, Value::Object(entries)) => {
            let item = |(name, entry): (&String, &Value)| {
                let mut item = object(members, entry, &schema["items"]);
                item[key] = json!(name);
                item
            };
            entries.iter().map(item).collect()
        }
        (Form::Map(form), Value::Object(entries)) => entries
            .iter()
            .map(|(name, it)| (name, convert(*form, it, &schema["additionalProperties"])))
            .collect(),
        _ => wire.clone(),
    }
}
