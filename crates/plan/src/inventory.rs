//! Builds the requests that list every object of a kind, whoever manages it, and interprets their responses.
//!
//! `kflare export` reads an account with them, and a deletion the objects that would be lost with their parent.

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request};
use kinds::Kind;
use kinds::hooks::put;
use kinds::table::Paging;
use serde_json::{Map, Value, json};

use crate::model::read::ReadResponse;
use crate::model::snapshot::ReadFault;
use crate::observe::fold::unexpected_response;
use crate::observe::listing::{exists, filtered};
use crate::shape::ruleset::{ENTRY_POINT, EntryPoint};

/// The objects of one kind and parent that one list returns. A kind has one for each phase and each value of a header.
#[derive(Clone, Debug)]
pub struct ObjectList {
    /// The kind of the objects.
    pub kind: &'static Kind,
    /// The Cloudflare ID of their account.
    pub account: String,
    /// The Cloudflare ID of their parent.
    pub parent: String,
    /// The spec fields whose values follow from the list, such as a bucket's jurisdiction.
    pub fields: Map<String, Value>,
    phase: Option<&'static str>,
}

impl ObjectList {
    /// Returns the lists that together hold all objects of a kind under a parent.
    #[must_use]
    pub fn all(kind: &'static Kind, account: &str, parent: &str) -> Vec<Self> {
        let (account, parent) = (account.to_owned(), parent.to_owned());
        let mut lists = vec![Self { kind, account, parent, fields: Map::new(), phase: None }];
        if let Some(ruleset) = kind.shape.ruleset() {
            let of_phase = |(value, phase): &(&str, &'static str)| {
                let fields = ruleset.phase_field.map(|field| (field.to_owned(), json!(value)));
                Self { fields: fields.into_iter().collect(), phase: Some(phase), ..lists[0].clone() }
            };
            return ruleset.phases.iter().map(of_phase).collect();
        }
        for (_, field) in kind.routes.headers {
            let schema = kind.spec_schema();
            let values = schema["properties"][field]["enum"].as_array().into_iter().flatten();
            let variants = values.flat_map(|value| {
                lists.iter().cloned().map(move |mut list| {
                    list.fields.insert((*field).to_owned(), value.clone());
                    list
                })
            });
            lists = variants.collect();
        }
        lists
    }

    /// Builds a GET request from one of the kind's path templates.
    #[must_use]
    pub fn get(&self, template: &'static str, id: &str) -> Option<Request> {
        let names = template.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'));
        let value = |name| match name {
            "account" => self.account.as_str(),
            "parent" => self.parent.as_str(),
            _ => id,
        };
        let request = Request::new(Method::Get, template, &Vec::from_iter(names.map(value))).ok()?;
        let headers = self.kind.routes.headers.iter();
        let headers =
            headers.filter_map(|(header, field)| Some((*header, self.fields.get(*field)?.as_str()?)));
        Some(headers.fold(request, |request, (header, value)| request.header(header, value)))
    }

    /// Returns the request for the list, and its paging unless the result is a single document.
    #[must_use]
    pub fn request(&self) -> Option<(Request, Option<Paging>)> {
        let routes = &self.kind.routes;
        match self.phase {
            Some(phase) => Some((self.get(ENTRY_POINT, phase)?, None)),
            None if self.kind.traits().is_part_of_parent => {
                Some((self.get(routes.item, &self.parent)?, None))
            }
            None => {
                let mut request = filtered(self.get(routes.collection, "")?, self.kind);
                for (parameter, _) in routes.lookup.iter().filter(|(_, pointer)| *pointer == "{parent}") {
                    request = request.query(*parameter, self.parent.as_str());
                }
                Some((request, routes.list))
            }
        }
    }

    /// Returns the objects in the response. Rules are in the order in which they run.
    ///
    /// # Errors
    /// Fails if the read failed, except for an entry point or a document that does not exist.
    pub fn objects(&self, response: ReadResponse) -> Result<Vec<Value>, ReadFault> {
        let (routes, identity) = (&self.kind.routes, &self.kind.identity);
        let is_document = self.phase.is_some() || self.kind.traits().is_part_of_parent;
        match response {
            ReadResponse::Failed(ReadFault::Api(error))
                if is_document && error.class() == ErrorClass::NotFound =>
            {
                Ok(Vec::new())
            }
            ReadResponse::Failed(fault) => Err(fault),
            ReadResponse::One(ruleset) if self.phase.is_some() => EntryPoint::parse(ruleset)
                .map(|entry_point| entry_point.rules)
                .ok_or_else(unexpected_response),
            ReadResponse::One(mut document) if is_document && document.is_object() => {
                put(&mut document, identity.wire, json!(self.parent));
                Ok(vec![document])
            }
            ReadResponse::One(_) => Err(unexpected_response()),
            ReadResponse::Many { items, .. } => {
                let is_below = |item: &Value| {
                    routes
                        .parent_in_body
                        .and_then(|pointer| item.pointer(pointer))
                        .is_none_or(|id| *id == self.parent)
                };
                Ok(items.iter().filter(|item| exists(self.kind, item) && is_below(item)).collect())
            }
        }
    }
}

/// Returns the kinds whose objects have an object of this kind as their parent.
pub fn children(kind: &Kind) -> impl Iterator<Item = &'static Kind> {
    kinds::KINDS.iter().copied().filter(|child| child.parent().is_some_and(|parent| parent.kind == kind.name))
}

/// Returns the ID of a Cloudflare object.
#[must_use]
pub fn id_of<'o>(kind: &Kind, object: &'o Value) -> &'o str {
    object.pointer(kind.identity.wire).and_then(Value::as_str).unwrap_or_default()
}
