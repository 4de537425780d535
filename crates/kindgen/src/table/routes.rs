//! The sections of a kind table that describe the Cloudflare API endpoints for the kind and how to call them.

use serde::Deserialize;

/// A call before a delete.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BeforeDelete {
    /// Path template.
    pub path: String,
    /// What it does, after "cannot".
    pub doing: String,
}

/// How an update is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Update {
    /// Nothing can be changed.
    Never,
    /// One PATCH of what differs.
    Patch,
    /// One PATCH per field.
    PatchEach,
    /// One JSON merge patch.
    Merge,
    /// One PUT of everything.
    Put,
}

/// Cloudflare's routes.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Routes {
    /// List and create.
    pub collection: String,
    /// Read, update and delete.
    pub item: String,
    /// How updates are sent.
    pub update: Update,
    /// Whether a PUT to `collection` both creates an object and replaces the one with the same key.
    #[serde(default)]
    pub upsert: bool,
    /// Batched writes.
    pub batch: Option<Batch>,
    /// The paging of `collection`.
    #[serde(default)]
    pub list: List,
    /// `per_page` of a list with pages.
    pub page_size: Option<u32>,
    /// The endpoint from which one object is read.
    #[serde(default)]
    pub read: ReadBy,
    /// Headers of every request, as (header, spec field).
    #[serde(default)]
    pub headers: Vec<(String, String)>,
    /// Set if the object is written by a multipart upload.
    pub upload: Option<Upload>,
    /// Query parameter and JSON pointer into the key.
    #[serde(default)]
    pub lookup: Vec<(String, String)>,
    /// Query parameters of every list and look-up.
    #[serde(default)]
    pub filter: Vec<(String, String)>,
    /// JSON pointer to the time of deletion.
    pub tombstone: Option<String>,
    /// JSON pointer to a secret in a create's body that is made up while sending.
    pub generated: Option<String>,
    /// A call before a delete.
    pub before_delete: Option<BeforeDelete>,
    /// Where a create's body names the parent.
    pub parent_in_body: Option<String>,
    /// Cloudflare answers 403 for an object that is gone.
    #[serde(default)]
    pub absent_is_forbidden: bool,
    /// A token without the permission gets an empty list.
    #[serde(default)]
    pub list_is_filtered: bool,
    /// The response to a create or an update has only the ID.
    #[serde(default)]
    pub writes_return_id: bool,
    /// The paths for a resource whose scope is a zone.
    pub zone: Option<ZoneRoutes>,
    /// The members that Cloudflare sets itself. If they are given, a PUT repeats all others that the table lacks.
    #[serde(default)]
    pub read_only: Vec<String>,
    /// The ruleset to which each resource adds a rule, for `parent-document` kinds.
    pub ruleset: Option<Ruleset>,
    /// The document of one resource, for `parent-document` kinds.
    pub whole: Option<Singleton>,
    /// The settings of the parent, for `parent-document` kinds.
    pub settings: Option<super::SettingsRoutes>,
    /// Set if the objects are API tokens.
    pub token: Option<Token>,
}

/// The `[routes.token]` section.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Token {
    /// Path template of the list of permission groups.
    pub groups: String,
    /// The account's spec field that grants rights.
    pub grants: String,
}

/// The entry point rulesets that hold a kind's rules.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ruleset {
    /// The phase of every rule.
    pub phase: Option<String>,
    /// The spec field that selects one of `phases`.
    pub phase_field: Option<String>,
    /// The phases, as (value of `phase_field`, phase).
    #[serde(default)]
    pub phases: Vec<(String, String)>,
    /// The action of every rule, if the spec does not choose one.
    pub action: Option<String>,
    /// Whether the entry point is deleted with its last rule.
    #[serde(default)]
    pub deletes_emptied: bool,
    /// Whether the rules are exceptions to those of another kind in the phase.
    #[serde(default)]
    pub exempts: bool,
    /// The values that make a rule come last among those of its priority, as (JSON pointer in the rule, JSON).
    #[serde(default)]
    pub comes_last: Vec<(String, String)>,
    /// JSON pointer to a value that only one rule of the entry point may have.
    pub exclusive: Option<String>,
}

/// A document that one resource defines: either one list in it, or switches.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Singleton {
    /// JSON pointer to the list that it defines.
    pub entries: Option<String>,
    /// The list when no resource defines it, as JSON.
    pub empty: Option<String>,
    /// Whether every field is a list of `{id, enabled}`.
    #[serde(default)]
    pub switches: bool,
}

/// Batched writes.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Batch {
    /// Path template.
    pub path: String,
    /// JSON pointer to the plan in the parent's status.
    pub plan: String,
    /// Name of a function in `kinds::limits`.
    pub limit: String,
    /// How full the parent is.
    pub usage: Option<Usage>,
}

/// The call that says how full a parent is.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Usage {
    /// Path template.
    pub path: String,
    /// JSON pointer to the most it may hold.
    pub most: String,
    /// JSON pointer to how many it holds.
    pub held: String,
}

/// The paging of a kind's list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum List {
    /// Numbered pages.
    #[default]
    Pages,
    /// Pages with cursors.
    Cursor,
    /// One response with all objects.
    Single,
    /// Objects are never listed, but read by their name.
    None,
}

/// The endpoint from which one object is read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReadBy {
    /// The object's own path.
    #[default]
    Item,
    /// The list of all objects.
    List,
}

/// An object that is written by a multipart upload and is not compared with its content.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Upload {
    /// Path template of its settings.
    pub settings: String,
    /// Path template of its files, which `kflare export` downloads.
    pub content: String,
    /// Path template for deleting one of its secrets.
    pub secret: String,
    /// Path template of its versions.
    pub versions: String,
    /// Path template of one version.
    pub version: String,
    /// Path template of the files and package dependencies of one version.
    pub build: String,
    /// The error code of its settings while it has no version.
    pub no_version: i64,
    /// JSON pointer to its modification time.
    pub modified: String,
}

/// A type of request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Call {
    /// Any read.
    Read,
    /// A create.
    Create,
    /// An update.
    Update,
    /// A delete.
    Delete,
}

/// The meaning of a Cloudflare error for one kind.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ErrorRule {
    /// The requests that it applies to.
    pub on: Vec<Call>,
    /// The HTTP status.
    pub status: Option<u16>,
    /// Cloudflare's error code.
    pub code: Option<i64>,
    /// Text that Cloudflare's message must contain.
    pub says: Option<String>,
    /// A spec field that must be set for the rule to apply.
    pub if_set: Option<String>,
    /// The reason to report.
    pub reason: String,
    /// Advice to add to the message.
    pub advice: Option<String>,
    /// Seconds until the request is tried again.
    pub recheck: Option<u64>,
    /// The public source that shows this refusal.
    pub source: Option<String>,
    /// Without a source: what is unknown.
    pub guess: Option<String>,
}

/// What kflare expects of a kind's API, which depends on its shape.
#[derive(Debug)]
pub struct ApiUse<'t> {
    /// The fields are members of one object, unless they have an `own_call`.
    pub has_one_body: bool,
    /// `collection` is listed.
    pub lists: bool,
    /// `collection` takes a POST, or the PUT of an upsert.
    pub creates: bool,
    /// `item` is read. A rule is read only as part of its ruleset.
    pub reads: bool,
    /// `item` takes a DELETE.
    pub deletes: bool,
    /// The body of an update is JSON.
    pub updates_with_json: bool,
    /// An object has an ID of its own. To switches kflare adds the parent's, which is all that the status shows.
    pub has_id: bool,
    /// Other kinds use the same body, so most of its properties are theirs, and shared hooks build it.
    pub shares_body: bool,
    /// Further requests, as (place in the table, method, path).
    pub requests: Vec<(&'static str, &'static str, &'t String)>,
    /// Further values that an object must have, as (place in the table, JSON pointer).
    pub pointers: Vec<(&'static str, &'t String)>,
}

impl super::Table {
    /// Returns what kflare expects of the kind's API.
    #[must_use]
    pub fn api_use(&self) -> ApiUse<'_> {
        let Routes { list, read, whole, upload, settings, .. } = &self.routes;
        let is_document = whole.is_some() || settings.is_some();
        let has_objects = self.lifecycle == super::Lifecycle::Managed && !is_document;
        let is_switches = whole.as_ref().is_some_and(|whole| whole.switches);
        let requests = upload.iter().flat_map(|it| {
            let reads = [&it.settings, &it.content, &it.versions, &it.version].map(|path| ("GET", path));
            reads.into_iter().chain([("DELETE", &it.secret)])
        });
        let of_settings = settings.iter().flat_map(|it| {
            let own = it
                .endpoints
                .iter()
                .map(|it| (if it.read_only.is_empty() { "PATCH" } else { "PUT" }, &it.path));
            let removable = it.endpoints.iter().filter(|endpoint| endpoint.absent_code.is_some());
            let own = own.chain(removable.map(|endpoint| ("DELETE", &endpoint.path)));
            own.chain(it.toggles.iter().flat_map(|(_, path)| [("POST", path), ("DELETE", path)]))
        });
        let of_settings = of_settings.map(|(method, path)| ("routes.settings", method, path));
        ApiUse {
            has_one_body: settings.as_ref().is_none_or(|it| it.endpoints.is_empty()),
            lists: *list != List::None && !self.is_rule() && !is_document,
            creates: has_objects && upload.is_none(),
            reads: *read == ReadBy::Item && !self.is_rule(),
            deletes: has_objects || is_switches,
            updates_with_json: upload.is_none(),
            has_id: !is_switches && settings.is_none(),
            shares_body: self.is_rule(),
            requests: requests
                .map(|(method, path)| ("routes.upload", method, path))
                .chain(of_settings)
                .collect(),
            pointers: upload.iter().map(|it| ("routes.upload", &it.modified)).collect(),
        }
    }
}

/// The paths below a zone that replace those below the account.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ZoneRoutes {
    /// The optional reference that selects them.
    pub reference: String,
    /// Path template for list and create.
    pub collection: String,
    /// Path template for read, update and delete.
    pub item: String,
    /// Whether the kind's permission must be granted on the zone for these paths.
    #[serde(default)]
    pub needs_zone_permission: bool,
}

/// A document of the parent, which is read once for all its resources.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ParentRead {
    /// Path template.
    pub path: String,
    /// Describes the read after "cannot".
    pub doing: String,
    /// The name of one of the table's permissions.
    pub permission: String,
    /// A failed read is no error.
    #[serde(default)]
    pub optional: bool,
}
