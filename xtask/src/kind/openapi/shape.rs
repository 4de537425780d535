//! Flattens a schema into a [`Shape`] by resolving `$ref`, `allOf`, `anyOf` and `oneOf`.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result};
pub(in crate::kind) use oas3::spec::SchemaType as JsonType;
use oas3::spec::{ObjectOrReference, ObjectSchema, Schema, SchemaTypeSet};
use serde_json::{Number, Value};

use super::{Document, repair};

/// The values that a schema allows.
#[derive(Clone, Debug, Default)]
pub(in crate::kind) struct Shape {
    /// `None` if the document gives no type, or allows several.
    pub(in crate::kind) type_: Option<JsonType>,
    pub(in crate::kind) description: Option<String>,
    pub(in crate::kind) read_only: bool,
    pub(in crate::kind) write_only: bool,
    pub(in crate::kind) deprecated: bool,
    pub(in crate::kind) default: Option<Value>,
    pub(in crate::kind) example: Option<Value>,
    /// The only values, if there are any.
    pub(in crate::kind) values: Vec<Value>,
    pub(in crate::kind) pattern: Option<String>,
    pub(in crate::kind) format: Option<String>,
    /// The inclusive bounds of a number, of a string's length or of a list's length.
    pub(in crate::kind) min: Option<i64>,
    pub(in crate::kind) max: Option<i64>,
    pub(in crate::kind) unique: bool,
    pub(in crate::kind) properties: BTreeMap<String, Shape>,
    pub(in crate::kind) required: BTreeSet<String>,
    /// The items of a list, or the values of a map.
    pub(in crate::kind) item: Option<Box<Shape>>,
}

/// A property that has no properties of its own.
pub(in crate::kind) struct Leaf<'s> {
    pub(in crate::kind) pointer: String,
    pub(in crate::kind) shape: &'s Shape,
    /// Whether it and every object around it are required.
    pub(in crate::kind) required: bool,
}

impl Shape {
    pub(super) fn of(document: &Document, schema: &Schema) -> Result<Self> {
        Resolver { document, open: Vec::new() }.schema(schema)
    }

    /// The shape at a JSON pointer.
    pub(in crate::kind) fn at(&self, pointer: &str) -> Option<&Self> {
        pointer.split('/').skip(1).try_fold(self, |shape, name| shape.properties.get(name))
    }

    /// The properties at any depth of nested objects that a request may set.
    pub(in crate::kind) fn writable_leaves(&self) -> Vec<Leaf<'_>> {
        let mut leaves = Vec::new();
        for (name, shape) in self.properties.iter().filter(|(_, shape)| !shape.read_only) {
            let required = self.required.contains(name);
            if shape.properties.is_empty() {
                leaves.push(Leaf { pointer: format!("/{name}"), shape, required });
            }
            leaves.extend(shape.writable_leaves().into_iter().map(|leaf| Leaf {
                pointer: format!("/{name}{}", leaf.pointer),
                required: required && leaf.required,
                shape: leaf.shape,
            }));
        }
        leaves
    }

    /// Some request bodies are described by an example only.
    pub(super) fn completed_from_example(self) -> Self {
        match &self.example {
            Some(example @ Value::Object(_)) if self.properties.is_empty() => Self::like(example),
            _ => self,
        }
    }

    fn like(example: &Value) -> Self {
        let members = example.as_object().into_iter().flatten();
        Self {
            type_: type_of(example),
            example: Some(example.clone()),
            properties: members.map(|(name, value)| (name.clone(), Self::like(value))).collect(),
            item: example.get(0).map(|first| Box::new(Self::like(first))),
            ..Self::default()
        }
    }

    /// Combines the parts of an `allOf`. Where they contradict each other the later one wins, because Cloudflare uses
    /// `allOf` to override the `result` of a shared envelope.
    pub(in crate::kind) fn and(self, later: Self) -> Self {
        Self {
            type_: later.type_.or(self.type_),
            description: later.description.or(self.description),
            read_only: self.read_only || later.read_only,
            write_only: self.write_only || later.write_only,
            deprecated: self.deprecated || later.deprecated,
            default: later.default.or(self.default),
            example: later.example.or(self.example),
            values: if later.values.is_empty() { self.values } else { later.values },
            pattern: later.pattern.or(self.pattern),
            format: later.format.or(self.format),
            min: self.min.max(later.min),
            max: self.max.into_iter().chain(later.max).min(),
            unique: self.unique || later.unique,
            properties: merged(self.properties, later.properties, Self::and),
            required: &self.required | &later.required,
            item: self.item.into_iter().chain(later.item).reduce(|a, b| Box::new(a.and(*b))),
        }
    }

    /// Combines alternatives into a shape that allows the values of both.
    fn or(self, other: Self) -> Self {
        let mut values = Vec::new();
        if !self.values.is_empty() && !other.values.is_empty() {
            values.extend(self.values.iter().filter(|value| !other.values.contains(value)).cloned());
            values.extend(other.values);
        }
        let type_ = match (self.type_, other.type_) {
            (Some(JsonType::Integer), Some(JsonType::Number))
            | (Some(JsonType::Number), Some(JsonType::Integer)) => Some(JsonType::Number),
            (one, another) => one.filter(|_| one == another),
        };
        Self {
            type_,
            description: self.description.or(other.description),
            read_only: self.read_only && other.read_only,
            write_only: self.write_only && other.write_only,
            deprecated: self.deprecated && other.deprecated,
            default: self.default.filter(|default| other.default.as_ref() == Some(default)),
            example: self.example.or(other.example),
            values,
            pattern: self.pattern.filter(|pattern| other.pattern.as_ref() == Some(pattern)),
            format: self.format.filter(|format| other.format.as_ref() == Some(format)),
            min: self.min.zip(other.min).map(|(a, b)| a.min(b)),
            max: self.max.zip(other.max).map(|(a, b)| a.max(b)),
            unique: self.unique && other.unique,
            properties: merged(self.properties, other.properties, Self::or),
            required: &self.required & &other.required,
            item: self.item.into_iter().chain(other.item).reduce(|a, b| Box::new(a.or(*b))),
        }
    }
}

fn merged(
    mut into: BTreeMap<String, Shape>,
    from: BTreeMap<String, Shape>,
    combine: fn(Shape, Shape) -> Shape,
) -> BTreeMap<String, Shape> {
    for (name, shape) in from {
        let combined = into.remove(&name).into_iter().chain([shape]).reduce(combine);
        into.extend(combined.map(|shape| (name, shape)));
    }
    into
}

fn type_of(value: &Value) -> Option<JsonType> {
    Some(match value {
        Value::Null => return None,
        Value::Bool(_) => JsonType::Boolean,
        Value::Number(number) if number.is_f64() => JsonType::Number,
        Value::Number(_) => JsonType::Integer,
        Value::String(_) => JsonType::String,
        Value::Array(_) => JsonType::Array,
        Value::Object(_) => JsonType::Object,
    })
}

struct Resolver<'d> {
    document: &'d Document,
    /// The references that are being resolved. A schema that contains itself is cut off where it repeats.
    open: Vec<String>,
}

impl Resolver<'_> {
    fn schema(&mut self, schema: &Schema) -> Result<Shape> {
        let Schema::Object(schema) = schema else { return Ok(Shape::default()) };
        match schema.as_ref() {
            ObjectOrReference::Object(schema) => self.object(schema),
            ObjectOrReference::Ref { ref_path, .. } if self.open.contains(ref_path) => {
                Ok(Shape { type_: Some(JsonType::Object), ..Shape::default() })
            }
            ObjectOrReference::Ref { ref_path, .. } => {
                let target = repair::schema(self.document.target(ref_path)?);
                let target = serde_json::from_value(target).with_context(|| ref_path.clone())?;
                self.open.push(ref_path.clone());
                let shape = self.schema(&target);
                self.open.pop();
                shape
            }
        }
    }

    fn object(&mut self, schema: &ObjectSchema) -> Result<Shape> {
        let mut shape = Shape::default();
        for part in &schema.all_of {
            shape = shape.and(self.schema(part)?);
        }
        let alternatives = schema.any_of.iter().chain(&schema.one_of).map(|part| self.schema(part));
        let mut alternatives = alternatives.collect::<Result<Vec<_>>>()?;
        alternatives.retain(|shape| shape.type_ != Some(JsonType::Null));
        shape = shape.and(alternatives.into_iter().reduce(Shape::or).unwrap_or_default());
        let mut own = keywords(schema);
        for (name, property) in &schema.properties {
            own.properties.insert(name.clone(), self.schema(property)?);
        }
        if let Some(item) = schema.items.as_deref().or(schema.additional_properties.as_ref()) {
            own.item = Some(Box::new(self.schema(item)?));
        }
        Ok(shape.and(own))
    }
}

/// The keywords of a schema that do not contain other schemas.
fn keywords(schema: &ObjectSchema) -> Shape {
    let values = schema.enum_values.iter().chain(&schema.const_value).filter(|value| !value.is_null());
    let values: Vec<Value> = values.cloned().collect();
    let type_ = match &schema.schema_type {
        Some(SchemaTypeSet::Single(type_)) => Some(*type_),
        Some(SchemaTypeSet::Multiple(types)) => {
            let mut types = types.iter().copied().filter(|type_| *type_ != JsonType::Null);
            types.next().filter(|_| types.next().is_none())
        }
        None if !schema.properties.is_empty() => Some(JsonType::Object),
        None if schema.items.is_some() => Some(JsonType::Array),
        None => values.first().and_then(type_of),
    };
    let whole =
        |number: &Option<Number>| number.as_ref().and_then(Number::as_f64).map(|number| number as i64);
    let size = |size: Option<u64>| size.and_then(|size| i64::try_from(size).ok());
    let numbers = || values.iter().filter_map(Value::as_i64);
    let min =
        whole(&schema.minimum).or(whole(&schema.exclusive_minimum).map(|bound| bound.saturating_add(1)));
    let max =
        whole(&schema.maximum).or(whole(&schema.exclusive_maximum).map(|bound| bound.saturating_sub(1)));
    Shape {
        type_,
        description: schema.description.clone(),
        read_only: schema.read_only == Some(true),
        write_only: schema.write_only == Some(true),
        deprecated: schema.deprecated == Some(true),
        default: schema.default.clone(),
        example: schema.example.clone().or_else(|| schema.examples.first().cloned()),
        pattern: schema.pattern.clone(),
        format: schema.format.clone(),
        // Cloudflare also bounds lists with `maxLength`.
        min: min.or(size(schema.min_items.or(schema.min_length))).or(numbers().min()),
        max: max
            .or(size(schema.max_items.or(schema.max_length).or(schema.max_properties)))
            .or(numbers().max()),
        unique: schema.unique_items == Some(true),
        required: schema.required.iter().cloned().collect(),
        values,
        ..Shape::default()
    }
}
