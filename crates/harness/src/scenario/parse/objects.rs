//! Parses the forms of `cf` and `expect cf` that work for the objects of any Cloudflare product.

use std::collections::BTreeMap;

use sandbox::cloudflare::PRODUCTS;
use serde_json::{Value, json};

use super::super::error::Problem;
use super::super::script::{CloudflareEdit, Expectation, ObjectEdit, ObjectSelector};
use super::expectation::counted;
use super::value::fields_with_json;
use super::words::Words;

pub(super) fn product(word: &str) -> Option<&'static str> {
    PRODUCTS.into_iter().find(|product| *product == word)
}

/// Parses what follows `cf create|set|delete PRODUCT`.
pub(super) fn edit(verb: &str, product: &'static str, words: &mut Words) -> Result<CloudflareEdit, Problem> {
    let key = if verb == "create" && words.has_json() { words.next() } else { Some(words.need("the key")?) };
    let mut fields = fields_with_json(words)?;
    let selector = selector(product, key, &mut fields);
    let edit = match (verb, fields.keys().next()) {
        ("create", _) => ObjectEdit::Create(nested(fields)),
        ("set", _) => ObjectEdit::Set(nested(fields)),
        (_, None) => ObjectEdit::Delete,
        (_, Some(field)) => return Err(words.surplus(field.clone())),
    };
    Ok(CloudflareEdit::Object(selector, edit))
}

/// Parses what follows `expect cf PRODUCT`. `first` is a key, or begins the count of all the product's objects.
pub(super) fn expectation(
    product: &'static str,
    first: String,
    words: &mut Words,
) -> Result<Expectation, Problem> {
    let (key, mut rest) = match first.as_str() {
        "count" => (None, vec![format!("count={}", words.need("the number")?)]),
        word if is_count(word) => (None, vec![first]),
        _ => (Some(first), Vec::new()),
    };
    rest.extend(words.rest());
    let (count, mut fields) = counted(rest)?;
    fields.extend(fields_with_json(words)?);
    Ok(Expectation::Objects { selector: selector(product, key, &mut fields), count, fields })
}

pub(super) fn is_count(word: &str) -> bool {
    word == "count" || word.starts_with("count=")
}

/// Takes `account` and `zone` out of the fields.
fn selector(
    product: &'static str,
    key: Option<String>,
    fields: &mut BTreeMap<String, Value>,
) -> ObjectSelector {
    let text = |value: Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let (account, zone) = (fields.remove("account").map(text), fields.remove("zone").map(text));
    ObjectSelector { product, key, account, zone }
}

/// Builds an object from fields whose names are dotted paths.
fn nested(fields: BTreeMap<String, Value>) -> Value {
    let mut object = json!({});
    for (path, value) in fields {
        let member = path.split('.').fold(&mut object, |parent, name| {
            if !parent.is_object() {
                *parent = json!({});
            }
            &mut parent[name]
        });
        *member = value;
    }
    object
}
