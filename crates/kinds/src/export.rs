//! The input and the result of [`Conversion::export`](crate::table::hooks::Conversion::export), which turns a Cloudflare object into a spec.

use std::sync::Arc;

use serde_json::{Value, json};

use crate::table::{Parents, Source};
use crate::upload::Inputs;
use crate::{Kind, Resource};

/// What a hook needs to know, besides the object.
#[derive(Clone, Copy)]
pub struct Export<'e> {
    /// The object's kind.
    pub kind: &'static Kind,
    /// The OpenAPI schema of the kind's spec.
    pub schema: &'e Value,
    /// The name of the new resource.
    pub name: &'e str,
    /// The parent resource.
    pub parent: &'e Resource,
    /// Returns the name of the exported resource of a kind, given the ID or the name of its object. A bucket's name is
    /// followed by its [`Kind::partition`].
    pub find: &'e dyn Fn(&'static str, &str) -> Option<String>,
    /// The settings and files, for a kind with [`Shape::Upload`](crate::table::Shape::Upload).
    pub download: Option<&'e Download>,
}

impl Export<'_> {
    /// Normalizes the object.
    #[must_use]
    pub fn canonical(&self, wire: &Value) -> Value {
        let parents = self.kind.parent().map(|reference| (reference.field, self.parent));
        (self.kind.hooks.conversion.canonical)(wire, &Parents::from_iter(parents))
    }

    /// Returns a reference to the resource that [`Self::find`] finds.
    #[must_use]
    pub fn reference(&self, kind: &'static str, object: &str) -> Option<Value> {
        (self.find)(kind, object).map(|name| json!({ "name": name }))
    }
}

/// The content of an uploaded object, as Cloudflare returns it.
#[derive(Clone, Debug, Default)]
pub struct Download {
    /// The response of [`UploadRoute::settings`](crate::table::UploadRoute::settings).
    pub settings: Value,
    /// The name of the main module. `None` if the response is a single script.
    pub entry: Option<String>,
    /// The files.
    pub files: Vec<DownloadedFile>,
}

/// One file of a [`Download`].
#[derive(Clone, Debug)]
pub struct DownloadedFile {
    /// The file name.
    pub name: String,
    /// The media type, without parameters.
    pub content_type: String,
    /// The content.
    pub bytes: Vec<u8>,
}

/// A spec that describes an existing object.
#[derive(Clone, Debug, Default)]
pub struct Exported {
    /// The spec. It may still contain defaults.
    pub spec: Value,
    /// The ConfigMaps and Secrets that the spec uses. The values of a Secret are unknown, and therefore empty.
    pub inputs: Inputs,
}

impl Exported {
    /// Makes a spec field select a key of a Secret that the user must create.
    pub(crate) fn with_secret(mut self, export: &Export<'_>, field: &str, key: &str) -> Self {
        // Resources of different kinds can have the same name.
        let name = format!("{}-{}", export.name, export.kind.singular);
        self.spec[field] = json!({ "name": name, "key": key });
        let data = self.inputs.entry((Source::Secret, name)).or_default();
        Arc::make_mut(data).entries.insert(key.to_owned(), Arc::default());
        self
    }
}

impl From<Value> for Exported {
    fn from(spec: Value) -> Self {
        Self { spec, inputs: Inputs::new() }
    }
}

/// Returns the name of the Secret that the user creates for an exported upload.
#[must_use]
pub fn secret_name(resource: &str) -> String {
    format!("{resource}-secrets")
}

/// The member that an export adds to an object which only the list of a zone shows. It has that zone's ID.
pub const ZONE_SCOPE: &str = "kflare_zone";
