//! Finds the endpoints of one collection in the document, and derives its parent, ID, update method and paging.

use anyhow::{Context as _, Result, bail, ensure};

use crate::kind::openapi::{Document, Endpoint, JsonType, Shape, anonymous};

/// The kind that objects belong to.
pub(super) struct Parent {
    /// The start of its paths.
    prefix: &'static str,
    pub(super) kind: &'static str,
    /// Its name in prose and in permissions.
    pub(super) noun: &'static str,
    /// The prefix of its reasons.
    pub(super) reason: &'static str,
    /// The name of its sample.
    pub(super) sample: &'static str,
}

const PARENTS: [Parent; 2] = [
    Parent {
        prefix: "/accounts/{}/",
        kind: "CloudflareAccount",
        noun: "account",
        reason: "Account",
        sample: "main",
    },
    Parent { prefix: "/zones/{}/", kind: "Zone", noun: "zone", reason: "Zone", sample: "example-com" },
];

/// The endpoints of one type of object.
pub(super) struct Api {
    pub(super) parent: &'static Parent,
    /// The path template of the collection, as tables write it.
    pub(super) collection: String,
    pub(super) list: Option<Endpoint>,
    pub(super) has_read: bool,
    /// The body of a create.
    pub(super) create: Shape,
    /// The table's `update`, and the body of an update.
    pub(super) update: (&'static str, Shape),
    /// The object as a read returns it.
    pub(super) object: Shape,
    /// The property that holds the ID, if the document shows it.
    pub(super) id: Option<String>,
    /// Whether the ID is a name that the user chooses.
    pub(super) is_named: bool,
}

impl Api {
    pub(super) fn find(document: &Document, path: &str) -> Result<Self> {
        let similar = || match document.similar_collections(path).as_slice() {
            [] => "no path in it has a POST".to_owned(),
            paths => format!("the nearest paths that create objects are:\n  {}", paths.join("\n  ")),
        };
        let methods = document.methods(path);
        ensure!(!methods.is_empty(), "the document has no path {path}; {}", similar());
        let Some(create) = document.endpoint("POST", path)? else {
            bail!("{path} has {}, but no POST that creates an object; {}", methods.join(", "), similar());
        };
        let template = anonymous(path);
        let is_below =
            |parent: &&Parent| template.starts_with(parent.prefix) && template.matches("{}").count() == 1;
        let parent = PARENTS.iter().find(is_below).with_context(|| {
            format!("{path} is not directly below an account or a zone; {}", super::BY_HAND)
        })?;
        let item = format!("{}/{{id}}", path.trim_end_matches('/'));
        let parameter = document.item_parameter(path).filter(|_| document.methods(&item).contains(&"DELETE"));
        let parameter = parameter.with_context(|| {
            format!("the document has no DELETE {item}, which a kind needs; {}", similar())
        })?;
        let (list, read) = (document.endpoint("GET", path)?, document.endpoint("GET", &item)?);
        let update = match (document.endpoint("PATCH", &item)?, document.endpoint("PUT", &item)?) {
            (Some(patch), _) => ("patch", patch.body),
            (None, Some(put)) => ("put", put.body),
            (None, None) => ("never", Shape::default()),
        };
        let listed = list.as_ref().and_then(|list| list.result.item.as_deref());
        let shown = read.iter().map(|read| &read.result).chain(listed).chain([&create.result]);
        let object =
            shown.into_iter().find(|shape| !shape.properties.is_empty()).cloned().unwrap_or_default();
        let id = id_property(&object, parameter);
        let is_named = parameter.ends_with("name")
            && id.as_ref().is_some_and(|id| create.body.properties.contains_key(id));
        ensure!(
            list.is_some() || is_named && read.is_some(),
            "{path} has no GET, so kflare could not find an object whose ID it does not know"
        );
        let collection = template.replace("{}", "{parent}");
        Ok(Self {
            parent,
            collection,
            list,
            has_read: read.is_some(),
            create: create.body,
            update,
            object,
            id,
            is_named,
        })
    }

    /// The object as a list shows it.
    pub(super) fn listed(&self) -> &Shape {
        let item = self.list.as_ref().and_then(|list| list.result.item.as_deref());
        item.filter(|item| !item.properties.is_empty()).unwrap_or(&self.object)
    }

    /// The property that holds the time of creation.
    pub(super) fn created(&self) -> Option<&str> {
        let names = ["created_on", "created_at", "creation_date", "created"];
        names.into_iter().find(|name| self.object.properties.contains_key(*name))
    }
}

/// The path parameter is often named after the property: `queue_id` for `queue_id`, `bucket_name` for `name`.
fn id_property(object: &Shape, parameter: &str) -> Option<String> {
    let suffix = parameter.rsplit('_').next().unwrap_or_default();
    let is_text =
        |name: &&str| object.properties.get(*name).is_some_and(|it| it.type_ == Some(JsonType::String));
    [parameter, suffix, "id", "uuid", "uid", "tag"].into_iter().find(is_text).map(str::to_owned)
}
