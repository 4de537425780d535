//! The format of the `[[spec]]` and `[[status]]` sections of a kind table.

use serde::Deserialize;
use serde_json::{Map, Value};

use super::{List, ValidationRule, yes};

/// The type of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Type {
    /// Text.
    String,
    /// A whole number.
    Integer,
    /// A number that may have a fraction.
    Number,
    /// True or false.
    Boolean,
    /// An object with named fields.
    Object,
    /// A list of `item`.
    List,
    /// An object with free names and values of `item`.
    Map,
    /// An object of which the schema knows nothing.
    Free,
    /// Any JSON value.
    Any,
}

/// How a list merges and compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ListType {
    /// Order does not count, each item once.
    Set,
    /// Order counts.
    Ordered,
    /// Items are objects that `keys` identifies.
    Map,
}

/// What the spec's silence about a field means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Unset {
    /// Cannot happen: required, guarded by a rule, or part of the key.
    Required,
    /// Left alone, unless we once wrote it: then `clear` is sent.
    Clear,
    /// Left alone, always.
    Keep,
    /// The hook gives it a value by what else the spec says.
    Derived,
}

/// The exceptions among the members that an update repeats.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct KeptMembers {
    /// Pairs of members that exclude each other, by their names in Cloudflare.
    pub alternatives: Vec<(String, String)>,
    /// The spec field that decides which members exist.
    pub depends_on: Option<String>,
}

/// A field of spec or status, or the item of a list or map.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Field {
    /// As written in manifests; an item has none.
    #[serde(default)]
    pub name: String,
    /// Its type.
    #[serde(rename = "type")]
    pub type_: Type,
    /// Prose; an item has none.
    #[serde(default)]
    pub doc: String,
    /// Must be given.
    #[serde(default)]
    pub required: bool,
    /// Filled in by the API server.
    pub default: Option<Value>,
    /// The value that Cloudflare gives a new object, which `kflare export` leaves out.
    pub initial: Option<Value>,
    /// Cannot change once set.
    #[serde(default)]
    pub immutable: bool,
    /// Cloudflare never shows it again, so it is not compared.
    #[serde(default)]
    pub write_only: bool,
    /// For a hint that counts only at creation: JSON pointer to what Cloudflare made of it.
    pub outcome: Option<String>,
    /// Least value.
    pub min: Option<i64>,
    /// Greatest value.
    pub max: Option<i64>,
    /// Least length.
    pub min_length: Option<u64>,
    /// Greatest length.
    pub max_length: Option<u64>,
    /// Regular expression (RE2).
    pub pattern: Option<String>,
    /// The pattern in words, for the error message. It follows "must be".
    pub expected: Option<String>,
    /// A format that the API server checks.
    pub format: Option<String>,
    /// The only values.
    #[serde(rename = "enum", default)]
    pub values: Vec<Value>,
    /// Fields of an object.
    #[serde(default)]
    pub fields: Vec<Field>,
    /// Item of a list or map.
    pub item: Option<Box<Field>>,
    /// How a list merges.
    pub list: Option<ListType>,
    /// The fields that identify an item of a `map` list.
    #[serde(default)]
    pub keys: Vec<String>,
    /// Fewest items.
    pub min_items: Option<u64>,
    /// Most items.
    pub max_items: Option<u64>,
    /// Most names of a map.
    pub max_properties: Option<u64>,
    /// CEL rules over this field.
    #[serde(default)]
    pub rules: Vec<ValidationRule>,
    /// JSON pointer in Cloudflare's object.
    pub wire: Option<String>,
    /// JSON pointer in a request body, if it differs from `wire`.
    pub wire_in: Option<String>,
    /// The header that carries the value in an update.
    pub update_header: Option<String>,
    /// The requests that can set it.
    #[serde(default)]
    pub sent: Sent,
    /// Whether a list of objects shows it.
    #[serde(default = "yes")]
    pub listed: bool,
    /// What leaving it out means.
    pub unset: Option<Unset>,
    /// JSON that clears it.
    pub clear: Option<String>,
    /// Set if Cloudflare replaces the value whole, so that kflare repeats the members that the spec has never set.
    pub kept_members: Option<KeptMembers>,
    /// Written by a request of its own.
    pub own_call: Option<OwnCall>,
    /// In a rule: the value that Cloudflare treats as absent.
    pub absent: Option<Value>,
    /// In a rule: whether a `map` list is sent as an object, with each item under its key.
    #[serde(default)]
    pub as_object: bool,
    /// In a rule: whether a `set` list is sent in the spec's order instead of sorted.
    #[serde(default)]
    pub keep_order: bool,
    /// For a nested ID: the name of a reference that may replace it.
    pub or_reference: Option<String>,
    /// For a list: an earlier spec field whose `item` it shares.
    pub like: Option<String>,
    /// It was copied from another kind, whose reference page describes it.
    #[serde(skip)]
    pub is_embedded: bool,
    /// Whether an object has exactly one of its fields.
    #[serde(default)]
    pub one_of: bool,
    /// Whether the API server keeps an object's unknown fields, so that kflare can refuse them.
    #[serde(default)]
    pub strict: bool,
    /// Whether the API server keeps a null, so that kflare can warn of a key without a value.
    #[serde(default)]
    pub nullable: bool,
}

impl Field {
    /// The value that the field has under a spec: the given one, the default, or the one that clears it.
    pub(crate) fn value_in(&self, spec: &Map<String, Value>) -> Option<Value> {
        let given = spec.get(&self.name).or(self.default.as_ref()).cloned();
        given.or_else(|| serde_json::from_str(self.clear.as_ref()?).ok())
    }
}

/// A request of its own.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OwnCall {
    /// Path template.
    pub path: String,
    /// The method of the write.
    #[serde(default)]
    pub method: OwnMethod,
    /// Set if each entry of the list is written by itself.
    pub entries: Option<Entries>,
    /// Where the value stands in the body.
    pub body: String,
    /// The name of one of the table's permissions.
    pub permission: String,
    /// What a new object has before the call.
    pub initial: Value,
    /// Whether the first change from `initial` is a POST.
    #[serde(default)]
    pub first_by_post: bool,
    /// A boolean spec field whose `false` clears this field too, while it is unset.
    pub off_with: Option<String>,
    /// Set if the field is read from the same path.
    pub read: Option<OwnRead>,
    /// Set if the write is asynchronous.
    pub operation: Option<Operation>,
}

/// The method of a field's own write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum OwnMethod {
    /// PUT.
    #[default]
    Put,
    /// POST.
    Post,
    /// PATCH.
    Patch,
}

/// The routes that write single entries of a list.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entries {
    /// Path template for creating an entry.
    pub collection: String,
    /// Path template for updating and deleting an entry.
    pub item: String,
    /// The members of an entry that are not sent.
    pub read_only: Vec<String>,
}

/// The requests that can set a field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Sent {
    /// Creates and updates.
    #[default]
    Always,
    /// Only a create.
    Create,
    /// Only an update.
    Update,
}

/// The read of a field that has its own endpoint.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OwnRead {
    /// The page size, if the response is a list with several pages.
    pub page_size: Option<u32>,
    /// The paging, if it does not use cursors.
    pub list: Option<List>,
    /// JSON pointer to the list in the response.
    #[serde(default)]
    pub at: String,
    /// JSON pointer in Cloudflare's object to replace with the length of the list.
    pub count: Option<String>,
    /// Whether the response may omit an empty list.
    #[serde(default)]
    pub omits_empty: bool,
    /// The error code that stands for an empty list.
    pub empty_code: Option<i64>,
    /// The members of the response that a write does not repeat.
    #[serde(default)]
    pub read_only: Vec<String>,
    /// The warning while the spec does not manage the field, and it differs from its initial value.
    pub warning: Option<String>,
}

/// An asynchronous write.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Operation {
    /// Path template of the request that polls it.
    pub path: String,
    /// JSON pointer to the status field for its ID.
    pub status: String,
    /// JSON pointer to the status field for the generation that it writes.
    pub generation: String,
    /// The reason reported while it runs.
    pub reason: String,
}
