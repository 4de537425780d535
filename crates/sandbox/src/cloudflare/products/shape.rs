//! Validates JSON against a table of its fields: types, ranges, required fields and entitlements.

use serde_json::Value;

use crate::cloudflare::envelope::{ApiErrors, NO_CODE};
use crate::cloudflare::plan::Plan;

/// Characters of a value that a message repeats, so that a response stays small whatever the request holds.
const QUOTED_MAX: usize = 200;
/// Errors in one response, for the same reason.
const ERRORS_MAX: usize = 50;

/// The values that a field accepts.
pub(super) enum Shape {
    /// Validated elsewhere, or ignored.
    Any,
    Bool,
    True,
    Text,
    NonEmptyText,
    /// A string of 1 to so many bytes.
    TextUpTo(usize),
    /// A string that passes the test.
    TextThat(fn(&str) -> bool),
    Expression,
    Word(&'static [&'static str]),
    /// An integer from the first to the second number.
    Integer(i64, i64),
    /// One or more items.
    List(&'static Shape),
    /// Any number of items.
    Array(&'static Shape),
    /// One or more members of any name.
    Map(&'static Shape),
    Object(&'static [Field]),
    /// An object with at least one of the fields.
    AnyOf(&'static [Field]),
    /// An object with exactly one of the fields.
    OneOf(&'static [Field]),
    /// A shape with a further condition, which is tested only on a value of that shape.
    Where(&'static Shape, Condition),
    /// A field that the API knows and always refuses, with the reason.
    Refused(&'static str),
}

/// An object whose members are not validated.
pub(super) const OBJECT: Shape =
    Shape::Where(&Shape::Any, |it| ensure(it.is_object(), "it must be an object"));

/// Returns the reason if a value is invalid.
pub(super) type Condition = fn(&Value) -> Result<(), &'static str>;

/// A member of an object.
pub(super) struct Field {
    name: &'static str,
    shape: Shape,
    is_required: bool,
    /// The code of its errors, if it is not that of the enclosing field.
    code: Option<u32>,
    /// The smallest plan that may use it.
    plan: Plan,
}

pub(super) const fn optional(name: &'static str, shape: Shape) -> Field {
    Field { name, shape, is_required: false, code: None, plan: Plan::Free }
}

pub(super) const fn required(name: &'static str, shape: Shape) -> Field {
    Field { is_required: true, ..optional(name, shape) }
}

pub(super) const fn flag(name: &'static str) -> Field {
    optional(name, Shape::Bool)
}

impl Field {
    pub(super) const fn code(self, code: u32) -> Self {
        Self { code: Some(code), ..self }
    }

    pub(super) const fn needs(self, plan: Plan) -> Self {
        Self { plan, ..self }
    }
}

pub(super) fn ensure(holds: bool, reason: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(reason) }
}

/// How many of these members an object has.
pub(super) fn count_of(object: &Value, names: &[&str]) -> usize {
    names.iter().filter(|name| !object[**name].is_null()).count()
}

/// The items of an array. Any other value has none.
pub(super) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

impl Shape {
    /// For APIs that do not say why a value is invalid.
    pub(super) fn accepts(&self, value: &Value) -> bool {
        let problems = Problems::default();
        Validator { plan: Plan::Enterprise, problems, expression: |_, _, _| {}, target: () }
            .check(self, NO_CODE, "", value)
    }
}

/// Collects the errors of one request.
pub(super) struct Validator<T> {
    pub(super) plan: Plan,
    pub(super) problems: Problems,
    /// Validates the [`Shape::Expression`] at a pointer.
    pub(super) expression: fn(&mut Self, &str, &Value),
    /// What the request writes to, for the product's own checks.
    pub(super) target: T,
}

impl<T> Validator<T> {
    /// Validates the value at `pointer`, and returns whether it is valid.
    pub(super) fn check(&mut self, shape: &Shape, code: u32, pointer: &str, value: &Value) -> bool {
        let before = self.problems.count();
        if let Err(reason) = self.visit(shape, code, pointer, value) {
            self.problems.invalid(code, pointer, value, &reason);
        }
        self.problems.count() == before
    }

    /// Returns the reason if the value itself is invalid. The errors of its parts are added to `problems`.
    fn visit(&mut self, shape: &Shape, code: u32, pointer: &str, value: &Value) -> Result<(), String> {
        match shape {
            Shape::Any => {}
            Shape::Bool => ensure(value.is_boolean(), "it must be a boolean")?,
            Shape::True => ensure(*value == true, "it can only be true")?,
            Shape::Text => ensure(value.is_string(), "it must be a string")?,
            Shape::NonEmptyText => {
                ensure(value.as_str().is_some_and(|text| !text.is_empty()), "it must be a non-empty string")?;
            }
            Shape::TextUpTo(max) if value.as_str().is_some_and(|it| (1..=*max).contains(&it.len())) => {}
            Shape::TextUpTo(max) => return Err(format!("it must be a string of 1 to {max} bytes")),
            Shape::TextThat(test) => ensure(value.as_str().is_some_and(test), "it has the wrong format")?,
            Shape::Expression => (self.expression)(self, pointer, value),
            Shape::Word(words) if words.iter().any(|word| value == word) => {}
            Shape::Word(words) => return Err(format!("it must be one of {}", words.join(", "))),
            Shape::Integer(min, max) if value.as_i64().is_some_and(|it| (*min..=*max).contains(&it)) => {}
            Shape::Integer(min, max) => return Err(format!("it must be an integer from {min} to {max}")),
            Shape::Array(_) if value.as_array().is_some_and(Vec::is_empty) => {}
            Shape::List(item) | Shape::Array(item) => {
                ensure(!items(value).is_empty(), "it must be a non-empty array")?;
                for (index, value) in items(value).iter().enumerate() {
                    self.check(item, code, &format!("{pointer}/{index}"), value);
                }
            }
            Shape::Map(member) => {
                let members = value.as_object().filter(|members| !members.is_empty());
                for (name, value) in members.ok_or("it must be a non-empty object")? {
                    self.check(member, code, &below(pointer, name), value);
                }
            }
            Shape::Object(fields) => drop(self.object(fields, code, pointer, value)?),
            Shape::AnyOf(fields) => {
                ensure(self.object(fields, code, pointer, value)? > 0, "it cannot be empty")?;
            }
            Shape::OneOf(fields) => {
                if self.object(fields, code, pointer, value)? != 1 {
                    let names: Vec<&str> = fields.iter().map(|field| field.name).collect();
                    return Err(format!("it must have exactly one of {}", names.join(", ")));
                }
            }
            Shape::Where(inner, condition) => {
                if self.check(inner, code, pointer, value) {
                    condition(value)?;
                }
            }
            Shape::Refused(reason) => return Err((*reason).to_owned()),
        }
        Ok(())
    }

    /// Returns the number of members that are not null.
    fn object(&mut self, fields: &[Field], code: u32, pointer: &str, value: &Value) -> Result<usize, String> {
        let members = value.as_object().ok_or("it must be an object")?;
        for name in members.keys().filter(|name| fields.iter().all(|field| field.name != *name)) {
            self.problems.plain(
                NO_CODE,
                &below(pointer, name),
                format!("invalid JSON: unknown field {name:?}"),
            );
        }
        for field in fields {
            let (value, code) = (&value[field.name], field.code.unwrap_or(code));
            if value.is_null() && !field.is_required {
                continue;
            }
            let pointer = below(pointer, field.name);
            if value.is_null() {
                self.problems.invalid(code, &pointer, value, "it is required");
            } else if self.check(&field.shape, code, &pointer, value) && self.plan < field.plan {
                self.problems.plain(NO_CODE, &pointer, format!("not entitled to use {}", field.name));
            }
        }
        Ok(members.values().filter(|member| !member.is_null()).count())
    }
}

fn below(pointer: &str, name: &str) -> String {
    format!("{pointer}/{}", name.replace('~', "~0").replace('/', "~1"))
}

/// An error about the field at `pointer`, in the form that most messages of the Rulesets API have.
pub(super) fn invalid(code: u32, pointer: &str, value: &Value, reason: &str) -> ApiErrors {
    let field = pointer.rsplit('/').find(|step| step.parse::<usize>().is_err()).unwrap_or_default();
    let text = match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    };
    let text: String = text.chars().take(QUOTED_MAX).collect();
    ApiErrors::single(400, code, format!("'{text}' is not a valid value for {field} because {reason}"))
        .pointing_at(pointer.to_owned())
}

/// The validation errors of one request.
#[derive(Default)]
pub(super) struct Problems {
    errors: Option<ApiErrors>,
    /// Includes those beyond [`ERRORS_MAX`].
    count: usize,
}

impl Problems {
    pub(super) fn push(&mut self, error: ApiErrors) {
        self.count += 1;
        match &mut self.errors {
            None => self.errors = Some(error),
            Some(all) if self.count <= ERRORS_MAX => all.errors.extend(error.errors),
            Some(_) => {}
        }
    }

    pub(super) fn invalid(&mut self, code: u32, pointer: &str, value: &Value, reason: &str) {
        self.push(invalid(code, pointer, value, reason));
    }

    /// Adds an error whose message does not repeat the value.
    pub(super) fn plain(&mut self, code: u32, pointer: &str, message: impl Into<String>) {
        self.push(ApiErrors::single(400, code, message).pointing_at(pointer.to_owned()));
    }

    pub(super) fn count(&self) -> usize {
        self.count
    }

    pub(super) fn finish(self) -> Result<(), ApiErrors> {
        self.errors.map_or(Ok(()), Err)
    }
}
