//! Builds the structural OpenAPI schema in a kind's CRD: types, limits, defaults and CEL validation rules.

use serde_json::{Map, Value, json};

use crate::names::plain_text;
use crate::project::{Kind, Project};
use crate::table::{Field, Lifecycle, ListType, Table, Type, ValidationRule};

const KEEPS_UNKNOWN: &str = "x-kubernetes-preserve-unknown-fields";

/// `openAPIV3Schema`.
pub(super) fn of(project: &Project, kind: &Kind) -> Value {
    let table = &kind.table;
    let mut spec = object(&table.spec, &cost_of_recreating(table));
    spec.insert("description".to_owned(), json!(format!("The desired state of the {}.", table.kind)));
    rules(&mut spec, &table.rules);
    spec.extend(table.strict.then(|| (KEEPS_UNKNOWN.to_owned(), json!(true))));
    let mut status = object(&table.status, "");
    status.insert("description".to_owned(), json!(format!("The observed state of the {}.", table.kind)));
    // Tools that compute readiness (kstatus) treat an object without a status as ready. Defaulting to a generation that
    // no object has shows that the object has not been reconciled yet.
    status.insert("default".to_owned(), json!({ "observedGeneration": -1 }));
    if let Some(Value::Object(properties)) = status.get_mut("properties") {
        properties.extend(common(table));
    }
    json!({
        "type": "object",
        "description": plain_text(&table.purpose),
        "required": ["spec"],
        "properties": {
            "apiVersion": {
                "type": "string",
                "description": format!("`{}/{}`.", project.manager.group, project.manager.version),
            },
            "kind": { "type": "string", "description": format!("`{}`.", table.kind) },
            "metadata": { "type": "object" },
            "spec": spec,
            "status": status,
        },
    })
}

/// Status fields that every kind has.
fn common(table: &Table) -> Map<String, Value> {
    let mut fields = Map::new();
    let generation = json!({
        "type": "integer",
        "format": "int64",
        "description": "The generation that this status describes, or -1 until kflare first writes the status.",
    });
    fields.insert("observedGeneration".to_owned(), generation);
    if table.has_key() {
        let applied = json!({
            "type": "array",
            "description": "The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.",
            "items": { "type": "string" },
            "x-kubernetes-list-type": "set",
        });
        fields.insert("appliedFields".to_owned(), applied);
    }
    if table.lifecycle == Lifecycle::Managed {
        let adopted = json!({
            "type": "string",
            "description": "The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.",
        });
        fields.insert("adoptedID".to_owned(), adopted);
        let synced = json!({
            "type": "string",
            "description": "A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change.",
        });
        fields.insert("syncedHash".to_owned(), synced);
    }
    fields.insert("conditions".to_owned(), conditions());
    fields
}

// The limits are those of `meta/v1.Condition`, so that a condition of ours fits wherever one of Kubernetes' does.
fn conditions() -> Value {
    let reason = r"^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$";
    let kind = r"^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$";
    json!({
        "type": "array",
        "description": "The `Ready` condition, which reports whether Cloudflare is in sync with the spec, and the `Stalled` condition while a failure needs your action.",
        "x-kubernetes-list-type": "map",
        "x-kubernetes-list-map-keys": ["type"],
        "items": {
            "type": "object",
            "required": ["lastTransitionTime", "message", "reason", "status", "type"],
            "properties": {
                "type": {
                    "type": "string", "description": "The condition type: `Ready` or `Stalled`.", "maxLength": 316, "pattern": kind,
                },
                "status": {
                    "type": "string", "description": "The condition status.", "enum": ["True", "False", "Unknown"],
                },
                "reason": {
                    "type": "string", "description": "A CamelCase reason for the status.",
                    "minLength": 1, "maxLength": 1024, "pattern": reason,
                },
                "message": {
                    "type": "string", "description": "A human-readable explanation.", "maxLength": 32768,
                },
                "lastTransitionTime": {
                    "type": "string", "description": "The time of the last status change.", "format": "date-time",
                },
                "observedGeneration": {
                    "type": "integer", "description": "The generation that this condition describes.",
                    "format": "int64", "minimum": 0,
                },
            },
        },
    })
}

/// Completes the advice to recreate a resource with what that does in Cloudflare.
fn cost_of_recreating(table: &Table) -> String {
    if table.lifecycle != Lifecycle::Managed {
        return String::new();
    }
    let warning =
        table.deletion_warning.as_ref().map_or_else(String::new, |warning| format!(", which {warning}"));
    format!(
        ". That deletes its object in Cloudflare{warning}. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
    )
}

fn object(fields: &[Field], cost: &str) -> Map<String, Value> {
    let mut schema = Map::new();
    schema.insert("type".to_owned(), json!("object"));
    let properties: Map<String, Value> =
        fields.iter().map(|field| (field.name.clone(), property(field, &field.name, cost))).collect();
    schema.insert("properties".to_owned(), Value::Object(properties));
    let mut required: Vec<&str> =
        fields.iter().filter(|field| field.required).map(|field| field.name.as_str()).collect();
    required.sort_unstable();
    if !required.is_empty() {
        schema.insert("required".to_owned(), json!(required));
    }
    // A field's own `self == oldSelf` is not evaluated when the field is added or removed.
    for field in fields.iter().filter(|field| field.immutable && !field.required && field.default.is_none()) {
        let name = &field.name;
        // `namespace` is a reserved word in CEL.
        let escaped = if name == "namespace" { "__namespace__" } else { name };
        let rule = format!("has(self.{escaped}) == has(oldSelf.{escaped})");
        let message =
            format!("{name}: is immutable; delete and recreate the resource to add or remove it{cost}");
        rules(&mut schema, &[ValidationRule { rule, message }]);
    }
    schema
}

/// `name` is the name that messages use. The item of a list or map has none of its own.
fn property(field: &Field, name: &str, cost: &str) -> Value {
    let mut schema = match field.type_ {
        Type::Object => object(&field.fields, cost),
        _ => Map::new(),
    };
    let item = || field.item.as_deref().map_or(Value::Null, |item| property(item, name, cost));
    let mut set = |name: &str, value: Option<Value>| {
        if let Some(value) = value {
            schema.insert(name.to_owned(), value);
        }
    };
    set("type", type_name(field.type_).map(|name| json!(name)));
    set("description", (!field.doc.trim().is_empty()).then(|| json!(plain_text(&field.doc))));
    set("default", field.default.as_ref().map(|default| json!(default)));
    set("enum", (!field.values.is_empty()).then(|| json!(field.values)));
    set("minimum", field.min.map(|bound| json!(bound)));
    set("maximum", field.max.map(|bound| json!(bound)));
    set("minLength", field.min_length.map(|bound| json!(bound)));
    set("maxLength", field.max_length.map(|bound| json!(bound)));
    set("pattern", field.pattern.as_ref().map(|pattern| json!(pattern)));
    set("minItems", field.min_items.map(|bound| json!(bound)));
    set("maxItems", field.max_items.map(|bound| json!(bound)));
    set("maxProperties", field.max_properties.map(|bound| json!(bound)));
    set("minProperties", field.one_of.then(|| json!(1)));
    set("maxProperties", field.one_of.then(|| json!(1)));
    set(KEEPS_UNKNOWN, field.strict.then_some(Value::Bool(true)));
    set("nullable", field.nullable.then_some(Value::Bool(true)));
    let format = field.format.clone().or_else(|| integer_format(field).map(str::to_owned));
    set("format", format.map(|format| json!(format)));
    match field.type_ {
        Type::List => {
            set("items", Some(item()));
            let list = match field.list {
                Some(ListType::Set) => "set",
                Some(ListType::Map) => "map",
                Some(ListType::Ordered) | None => "atomic",
            };
            set("x-kubernetes-list-map-keys", (!field.keys.is_empty()).then(|| json!(field.keys)));
            set("x-kubernetes-list-type", Some(json!(list)));
        }
        Type::Map => set("additionalProperties", Some(item())),
        Type::Free | Type::Any => set(KEEPS_UNKNOWN, Some(json!(true))),
        Type::String | Type::Integer | Type::Number | Type::Boolean | Type::Object => {}
    }
    if field.immutable {
        let message =
            format!("{}: is immutable; delete and recreate the resource to change it{cost}", field.name);
        rules(&mut schema, &[ValidationRule { rule: "self == oldSelf".to_owned(), message }]);
    }
    // The API server's own message for a pattern shows only the regular expression.
    if let Some((pattern, expected)) = field.pattern.as_ref().zip(field.expected.as_ref()) {
        let rule = format!("self.matches({})", json!(pattern));
        rules(&mut schema, &[ValidationRule { rule, message: format!("{name}: must be {expected}") }]);
    }
    rules(&mut schema, &field.rules);
    Value::Object(schema)
}

fn type_name(type_: Type) -> Option<&'static str> {
    match type_ {
        Type::String => Some("string"),
        Type::Integer => Some("integer"),
        Type::Number => Some("number"),
        Type::Boolean => Some("boolean"),
        Type::Object | Type::Map | Type::Free => Some("object"),
        Type::List => Some("array"),
        Type::Any => None,
    }
}

fn integer_format(field: &Field) -> Option<&'static str> {
    let small = matches!((field.min, field.max), (Some(-0x8000_0000..), Some(..=0x7FFF_FFFF)));
    (field.type_ == Type::Integer).then_some(if small { "int32" } else { "int64" })
}

fn rules(schema: &mut Map<String, Value>, rules: &[ValidationRule]) {
    if rules.is_empty() {
        return;
    }
    let entry = schema.entry("x-kubernetes-validations").or_insert_with(|| json!([]));
    if let Value::Array(list) = entry {
        list.extend(rules.iter().map(|rule| json!({ "rule": rule.rule, "message": rule.message })));
    }
}
