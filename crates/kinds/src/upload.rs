//! The data types of an upload: the ConfigMaps and Secrets that it is built from, and its metadata and files.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use serde_json::{Map, Value};

use crate::Resource;
use crate::hash::short_hash;
use crate::resource::Meta;
use crate::table::Source;

/// Placeholder in a request body for a secret value that is filled in when the request is sent.
pub const HIDDEN: &str = "(hidden)";

/// The status field that lists the resources that the last upload references, as `Kind/name`. They stay in use until
/// an upload without them succeeds.
pub const APPLIED_REFERENCES: &str = "appliedReferences";

/// The status field with a hash of each secret of the last upload.
pub const APPLIED_SECRETS: &str = "appliedSecrets";

/// The status field with the [named entries](crate::table::hooks::Conversion::named_entries) that kflare manages.
pub const APPLIED_ENTRIES: &str = "appliedEntries";

/// The data of a ConfigMap or Secret.
#[derive(Clone, Default, PartialEq)]
pub struct Data {
    /// The metadata, without kubectl's copy of the last manifest.
    pub metadata: Meta,
    /// The values by key.
    pub entries: BTreeMap<String, Arc<[u8]>>,
    /// Set if the values are placeholders, because a dry run may not read the Secret. It then has the hashes that the resource's
    /// status records of its secrets, which count as current.
    pub assumed: Option<Value>,
}

impl fmt::Debug for Data {
    /// Prints only the keys, never the values.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.entries.keys()).finish()
    }
}

/// The ConfigMaps and Secrets that a spec uses, by type and name.
pub type Inputs = BTreeMap<(Source, String), Arc<Data>>;

/// One file of an upload.
#[derive(Clone, PartialEq, Eq)]
pub struct File {
    /// The file name.
    pub name: String,
    /// The media type.
    pub content_type: &'static str,
    /// The content.
    pub bytes: Arc<[u8]>,
}

impl File {
    /// The parts of the file that a hash covers.
    pub(crate) fn pieces(&self) -> [&[u8]; 3] {
        [self.name.as_bytes(), self.content_type.as_bytes(), &self.bytes]
    }
}

/// Everything that one upload sends.
#[derive(Clone, Default, PartialEq)]
pub struct Upload {
    /// The JSON part, with a placeholder for each secret.
    pub metadata: Value,
    /// The secret values, each with the JSON pointer of its placeholder in `metadata`.
    pub secrets: Vec<(String, String)>,
    /// The files.
    pub files: Vec<File>,
    /// The query parameter of the request.
    pub query: Option<(&'static str, &'static str)>,
    /// What the spec names, for `status.appliedFields`. A later upload may remove only these. It is never empty.
    pub fields: BTreeSet<String>,
    /// The status fields to store after the upload. They contain no secret, and differ whenever the content differs.
    pub receipt: Map<String, Value>,
    /// The status field and value that the Go kflare stored after the same upload, if it could make it.
    pub go_receipt: Option<(&'static str, String)>,
}

impl Upload {
    /// Returns the value of [`EXPORTED_HASH`](crate::names::EXPORTED_HASH) for an object that has this content and was last
    /// modified at this time. It does not depend on the values of secrets.
    #[must_use]
    pub fn exported_hash(&self, modified: &str) -> String {
        let mut metadata = self.metadata.clone();
        metadata.sort_all_objects();
        let metadata = metadata.to_string();
        let files = self.files.iter().flat_map(File::pieces);
        short_hash([modified.as_bytes(), metadata.as_bytes()].into_iter().chain(files))
    }
}

impl fmt::Debug for Upload {
    /// Omits the secrets and the files.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Upload").field("metadata", &self.metadata).finish_non_exhaustive()
    }
}

/// What is known about the object that an upload replaces. Its JSON values are null before a create.
#[derive(Clone, Copy, Debug)]
pub struct Existing<'e> {
    /// The resource, whose status describes kflare's last upload.
    pub resource: &'e Resource,
    /// Whether the object is still as that upload left it.
    pub is_unmodified: bool,
    /// The object, as a list shows it.
    pub wire: &'e Value,
    /// Its settings.
    pub settings: &'e Value,
    /// Its latest version, if that was needed.
    pub version: &'e Value,
    /// The files and package dependencies of its latest version.
    pub build: &'e Value,
}

/// A change that an upload makes, as (spec field, old value, new value).
pub type Change = (&'static str, Value, Value);
