//! Generates the `kinds::table::Form` of a rule's field, which drives its conversion to Cloudflare's JSON.

use super::code::Code;
use crate::names::snake_case;
use crate::table::{Field, ListType, Type};

/// The form of a value that needs no conversion.
pub(super) const VERBATIM: &str = "Form::Verbatim";

pub(super) fn of(field: &Field) -> Code {
    let wrapped = |open, inner| Code::Wrapped(open, Box::new(inner));
    match (field.type_, field.item.as_deref()) {
        (Type::Object, _) => wrapped("Form::Object(", members(field, &[])),
        (Type::Map, Some(item)) => wrapped("Form::Map(&", of(item)),
        (Type::List, Some(item)) if field.as_object => Code::Struct(
            "Form::Keyed",
            vec![("key", Code::text(&field.keys.concat())), ("members", members(item, &field.keys))],
        ),
        (Type::List, Some(item)) if item.type_ == Type::Object => wrapped("Form::List(", members(item, &[])),
        (Type::List, _) if field.list == Some(ListType::Set) => {
            Code::atom(format!("Form::Set {{ keep_order: {} }}", field.keep_order))
        }
        _ => match &field.absent {
            Some(absent) => wrapped("Form::AbsentIf(", Code::text(&absent.to_string())),
            None => Code::atom(VERBATIM),
        },
    }
}

fn members(object: &Field, except: &[String]) -> Code {
    let member = |field: &Field| {
        let wire = field.wire.clone().unwrap_or_else(|| format!("/{}", snake_case(&field.name)));
        Code::Struct(
            "Member",
            vec![("name", Code::text(&field.name)), ("wire", Code::text(&wire)), ("form", of(field))],
        )
    };
    // A reference is replaced with its ID before the conversion.
    let is_reference = |name| object.fields.iter().any(|id| id.or_reference.as_ref() == Some(name));
    Code::Slice(
        object
            .fields
            .iter()
            .filter(|field| !except.contains(&field.name) && !is_reference(&field.name))
            .map(member)
            .collect(),
    )
}
