//! Builds the requests that list every object of a kind, whoever manages it, and interprets their responses.
//!
//! `kflare export` reads an account with them, and a deletion the objects that would be lost with their parent.

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request};
use kinds::Kind;
use kinds::json::{as_items, put};
use kinds::table::{Paging, Shape};
use model::request::fill;
use model::{EntryPoint, KeptObject, ReadFault, ReadResponse, is_below, unexpected_response};
use serde_json::{Map, Value, json};

use crate::shape::object::listing::{exists, of_parent};
use crate::shape::ruleset::request::level;

/// The page size for a kind that the operator reads by name. It is the most that R2 allows.
const PAGE_SIZE: u32 = 1_000;

/// A well-formed ID that no object has.
const NO_SUCH_ID: &str = "00000000-0000-4000-8000-000000000000";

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
    /// The path template of the list.
    collection: &'static str,
    /// The parent's headers, which its children need too.
    inherited: Vec<(&'static str, String)>,
    /// The path template and the ID of the document that holds the objects, if they are not in a collection.
    document: Option<(&'static str, String)>,
}

impl ObjectList {
    /// Returns the lists that together hold all objects of a kind under a parent.
    #[must_use]
    pub fn all(kind: &'static Kind, account: &str, parent: &str) -> Vec<Self> {
        let (account, parent) = (account.to_owned(), parent.to_owned());
        let collection = kind.routes.collection;
        let all = Self {
            kind,
            account,
            parent,
            collection,
            fields: Map::new(),
            inherited: Vec::new(),
            document: None,
        };
        match kind.shape {
            Shape::Object | Shape::Upload(_) | Shape::Token(_) => all.per_header(),
            Shape::Singleton(_) => vec![all.in_document(kind.routes.item, &all.parent)],
            Shape::Settings(_) => vec![all.in_document(kind.routes.collection, "")],
            Shape::Ruleset(ruleset) => {
                let of_phase = |(value, phase): &(&str, &str)| {
                    let mut list = all.in_document(level(kind).entry_point, phase);
                    list.fields.extend(ruleset.phase_field.map(|field| (field.to_owned(), json!(value))));
                    list
                };
                ruleset.phases.iter().map(of_phase).collect()
            }
        }
    }

    /// Returns the lists of the objects that are deleted with a parent, apart from its settings.
    #[must_use]
    pub fn below(parent: &Kind, account: &str, id: &str) -> Vec<Self> {
        let children = children(parent).filter(|kind| !kind.traits().has_settings);
        let mut lists = Vec::from_iter(children.flat_map(|kind| Self::all(kind, account, id)));
        for kind in kinds::KINDS {
            let Some(zone) = kind.routes.zone.filter(|zone| zone.needs_zone_permission) else { continue };
            if kind.references.iter().any(|it| it.field == zone.reference && it.kind == parent.name) {
                lists.extend(Self::of_zone(kind, account, id));
            }
        }
        lists
    }

    /// Returns the lists of the objects whose scope is this zone, for a kind that can also have the account as its scope.
    #[must_use]
    pub fn of_zone(kind: &'static Kind, account: &str, zone: &str) -> Vec<Self> {
        let Some(routes) = kind.routes.zone else { return Vec::new() };
        let all = Self::all(kind, account, zone).into_iter();
        all.map(|list| Self { collection: routes.collection, ..list }).collect()
    }

    /// Returns the lists of which one has a kept object, if it still exists.
    #[must_use]
    pub fn of_kept(kind: &'static Kind, kept: &KeptObject) -> Vec<Self> {
        let mut lists = match &kept.zone {
            Some(zone) => Self::of_zone(kind, &kept.account, zone),
            None => Self::all(kind, &kept.account, kept.parent.as_ref().unwrap_or(&kept.account)),
        };
        // The partition has the values of the headers, so it selects one of the lists.
        if !kind.routes.headers.is_empty() {
            lists.truncate(1);
            lists.iter_mut().for_each(|list| list.fields.clear());
        }
        let names = kind.named_parent().unwrap_or(kind).routes.headers.iter().map(|(name, _)| *name);
        let headers = names.zip(kept.partition.split('/').skip(1));
        lists.into_iter().map(|list| list.inheriting(headers.clone())).collect()
    }

    /// Returns the request for the objects whose scope is this zone, if the kind can have such.
    #[must_use]
    pub fn in_zone(&self, zone: &str) -> Option<(Request, Paging)> {
        let routes = &self.kind.routes;
        fill(Method::Get, routes.zone?.collection, [&self.account, zone, ""]).zip(routes.list)
    }

    /// Adds the headers of the parent, such as a bucket's jurisdiction.
    #[must_use]
    pub fn inheriting<'h>(self, headers: impl Iterator<Item = (&'static str, &'h str)>) -> Self {
        Self { inherited: headers.map(|(name, value)| (name, value.to_owned())).collect(), ..self }
    }

    /// Returns the headers of every request for these objects.
    pub fn headers(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let own = self.kind.routes.headers.iter();
        let own = own.filter_map(|(header, field)| Some((*header, self.fields.get(*field)?.as_str()?)));
        own.chain(self.inherited.iter().map(|(header, value)| (*header, value.as_str())))
    }

    /// Returns the list of the objects in one document.
    fn in_document(&self, template: &'static str, id: &str) -> Self {
        Self { document: Some((template, id.to_owned())), ..self.clone() }
    }

    /// Returns one list for each value of the kind's headers.
    fn per_header(self) -> Vec<Self> {
        let (kind, mut lists) = (self.kind, vec![self]);
        for (_, field) in kind.routes.headers {
            let schema = kind.spec_schema();
            let values = as_items(&schema["properties"][field]["enum"]).iter();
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
        let request = fill(Method::Get, template, [&self.account, &self.parent, id])?;
        Some(self.headers().fold(request, |request, (header, value)| request.header(header, value)))
    }

    /// Returns the request for the list, and its paging unless the result is a single document.
    #[must_use]
    pub fn request(&self) -> Option<(Request, Option<Paging>)> {
        let routes = &self.kind.routes;
        if let Some((template, id)) = &self.document {
            return Some((self.get(template, id)?, None));
        }
        let paging = routes.list.unwrap_or(Paging::Cursor(PAGE_SIZE));
        Some((of_parent(self.get(self.collection, "")?, self.kind, &self.parent), Some(paging)))
    }

    /// Returns the read that tells an empty list from one that hides its objects from the token, if this list can do that.
    /// [`ensure_permitted`] interprets the response.
    #[must_use]
    pub fn permission_probe(&self) -> Option<Request> {
        let routes = &self.kind.routes;
        if routes.list_is_filtered { self.get(routes.item, NO_SUCH_ID) } else { None }
    }

    /// Returns the objects in the response. Rules are in the order in which they run.
    ///
    /// # Errors
    /// Fails if the read failed, except for an entry point or a document that does not exist.
    pub fn objects(&self, response: ReadResponse) -> Result<Vec<Value>, ReadFault> {
        match response {
            ReadResponse::Failed(ReadFault::Api(error))
                if self.document.is_some() && error.class() == ErrorClass::NotFound =>
            {
                Ok(Vec::new())
            }
            ReadResponse::Failed(fault) => Err(fault),
            ReadResponse::One(document) => self.objects_in(document).ok_or_else(unexpected_response),
            ReadResponse::Many { items, .. } => Ok(items
                .iter()
                .filter(|item| exists(self.kind, item) && is_below(self.kind, item, &self.parent))
                .collect()),
        }
    }

    /// Returns the objects in the list's document, or `None` if it is malformed.
    fn objects_in(&self, response: Value) -> Option<Vec<Value>> {
        let (kind, mut document) = (self.kind, Value::Null);
        match kind.shape {
            Shape::Object | Shape::Upload(_) | Shape::Token(_) => return None,
            Shape::Ruleset(_) => return Some(EntryPoint::parse(response)?.rules),
            Shape::Singleton(_) => document = Some(response).filter(Value::is_object)?,
            Shape::Settings(_) => {
                let endpoint = kind.settings().endpoints.iter().find(|it| it.path == kind.routes.collection);
                endpoint.filter(|it| it.accepts(&response))?.read(&response, &mut document);
            }
        }
        put(&mut document, kind.identity.wire, self.parent.as_str().into());
        Some(vec![document])
    }
}

/// Interprets the response to an [`ObjectList::permission_probe`].
///
/// # Errors
/// Fails unless the token may read the kind. Without the permission, it gets 403 instead of 404.
pub fn ensure_permitted(response: ReadResponse) -> Result<(), ReadFault> {
    match response {
        ReadResponse::Failed(ReadFault::Api(error))
            if matches!(error.class(), ErrorClass::NotFound | ErrorClass::Invalid) =>
        {
            Ok(())
        }
        ReadResponse::Failed(fault) => Err(fault),
        ReadResponse::One(_) | ReadResponse::Many { .. } => Ok(()),
    }
}

/// Returns the kinds whose objects have an object of this kind as their parent.
pub fn children(kind: &Kind) -> impl Iterator<Item = &'static Kind> {
    kinds::KINDS.iter().copied().filter(|child| child.parent().is_some_and(|parent| parent.kind == kind.name))
}
