//! The serde types that define the format of the kind tables (`kinds/*.toml`). Unknown keys are rejected.
//!
//! The `check` module validates constraints across fields and tables. `docs/dev/kind-tables.md` documents the format.

mod contents;
mod field;
mod issued;
mod manager;
mod permission;
mod promises;
mod routes;
mod samples;
mod settings;

use serde::Deserialize;

pub use self::contents::{Contents, ContentsRead};
pub use self::field::{
    Entries, Field, KeptMembers, ListType, Operation, OwnCall, OwnMethod, OwnRead, Sent, Type, Unset,
};
pub use self::issued::{Issued, Once};
pub use self::manager::{AccessRule, Alone, Manager, SharedReasons};
pub use self::permission::{Condition, GrantedOn, Permission, Purpose};
pub use self::promises::{Awaits, FieldCase, Promises, Protects};
pub use self::routes::{
    ApiUse, Batch, BeforeDelete, Call, ErrorRule, List, ParentRead, ReadBy, Routes, Ruleset, Singleton,
    Update, Upload, Usage,
};
pub use self::samples::{Invalid, Sample, Scenarios, Selftest};
pub use self::settings::SettingsRoutes;

const fn yes() -> bool {
    true
}

/// One kind.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Table {
    /// As written in `kind:`.
    pub kind: String,
    /// As written in paths.
    pub plural: String,
    /// As written by kubectl.
    pub singular: String,
    /// kubectl's short names.
    #[serde(default)]
    pub short_names: Vec<String>,
    /// The types of Terraform's Cloudflare provider that the kind replaces, without `cloudflare_`.
    #[serde(default)]
    pub terraform: Vec<String>,
    /// The types that only version 4 of the provider has.
    #[serde(default)]
    pub terraform_v4: Vec<String>,
    /// Cluster or namespaced.
    pub scope: Scope,
    /// Observed or managed.
    pub lifecycle: Lifecycle,
    /// What is read and written together.
    pub grouping: Grouping,
    /// The reason of `Ready=True`.
    pub ready: String,
    /// The reasons that only its hooks report, for the reference.
    #[serde(default)]
    pub hook_reasons: Vec<String>,
    /// Whether the kind has a module in `kinds::hooks`. Otherwise its hooks follow from the table.
    #[serde(default)]
    pub hooks: bool,
    /// Whether nested fields are converted as those of a rule are.
    #[serde(default)]
    pub nested: bool,
    /// Whether the API server keeps the spec's unknown fields, so that kflare can refuse them.
    #[serde(default)]
    pub strict: bool,
    /// The kind that admits the object's hostnames.
    pub hosts: Option<Hosts>,
    /// What the kind's requests, and the sandbox's responses to them, have been checked against.
    #[serde(default)]
    pub checked_against: Vec<Evidence>,
    /// A document of the parent that the status draws on.
    pub parent_read: Option<ParentRead>,
    /// Completes the sentence "Deleting the object ..." if more than the object itself is lost.
    pub deletion_warning: Option<String>,
    /// Whether the object holds data that its spec cannot restore.
    #[serde(default)]
    pub holds_data: bool,
    /// What `--protect-data` keeps a deletion from destroying.
    pub loses: Option<String>,
    /// Where to look for that. Without an entry, every object has it.
    #[serde(default)]
    pub contents: Vec<Contents>,
    /// Whether every namespace that may use the object's account may use it too, unless it is a tenant.
    #[serde(default)]
    pub open_to_account: bool,
    /// Whether the parent's deletion waits even if the token may not list these objects.
    #[serde(default)]
    pub must_be_read: bool,
    /// The spec field under whose value rule expressions use the object, as `$name`.
    pub list_name: Option<String>,
    /// For a kind that only administrators may write: the account's spec field that lists their namespaces.
    pub restricted_to: Option<String>,
    /// The location of a field whose empty value a create must send, because it means something or is required.
    pub creates_empty: Option<String>,
    /// A list in the spec whose items may have a `tunnelName`. `body` gets the `tunnelID` beside it, once that is known.
    pub tunnel_names: Option<String>,
    /// A path template that is read for an `unusable` object. The hook `is_usable` judges the response.
    pub second_read: Option<String>,
    /// Whether another tool can make an object `incompatible`. A deletion then reads it, and leaves it to that tool.
    #[serde(default)]
    pub may_be_taken_over: bool,
    /// Whether something is lost for good while the object is missing, so that a resource which is refused cannot succeed it.
    #[serde(default)]
    pub allows_no_gap: bool,
    /// Whether Cloudflare answers the deletion of a missing object with a server error, so that it is read first.
    #[serde(default)]
    pub fails_if_absent: bool,
    /// Whether `opens` is not shown the DNS records that deleted resources have left behind, so that a prune finishes.
    #[serde(default)]
    pub ignores_left_records: bool,
    /// The kind whose resources may have to be in place first, and the reason to report until they are.
    pub after: Option<After>,
    /// Whether only one object, of any kind with this flag, can have a hostname.
    #[serde(default)]
    pub takes_host: bool,
    /// Whether Cloudflare creates a DNS record for the hostname in the key, and refuses to replace another.
    #[serde(default)]
    pub brings_record: bool,
    /// Whether the object answers for its host in place of the DNS records, which Cloudflare does not check.
    #[serde(default)]
    pub overrides_records: bool,
    /// Set if a write can send a host's requests to other tunnels.
    pub balancing: Option<Balancing>,
    /// Whether the hook `record` writes `status.healthy`, which is also a metric.
    #[serde(default)]
    pub has_health: bool,
    /// One line for lists.
    pub summary: String,
    /// One paragraph: what it is and what `Ready` promises.
    pub purpose: String,
    /// References to other kinds, the parent first.
    #[serde(default)]
    pub references: Vec<Reference>,
    /// The ConfigMaps and Secrets whose data the spec uses.
    #[serde(default)]
    pub inputs: Vec<Input>,
    /// The token Secret, for the kind that holds credentials.
    pub secret: Option<Secret>,
    /// The Secret that is kept for each resource.
    pub issued: Option<Issued>,
    /// Cloudflare's routes.
    pub routes: Routes,
    /// How resource and object are tied.
    pub identity: Identity,
    /// The Cloudflare errors that have a special meaning for this kind.
    #[serde(default)]
    pub errors: Vec<ErrorRule>,
    /// What a token must be allowed.
    pub permissions: Vec<Permission>,
    /// CEL rules over the whole spec.
    #[serde(default)]
    pub rules: Vec<ValidationRule>,
    /// Spec fields, in the order of the reference page.
    pub spec: Vec<Field>,
    /// Status fields; `observedGeneration`, `conditions`, `appliedFields`, `adoptedID` and `syncedHash` are added.
    #[serde(default)]
    pub status: Vec<Field>,
    /// kubectl's columns; Ready, Reason, Age and Message are added.
    #[serde(default)]
    pub columns: Vec<Column>,
    /// Fields that `--field-selector` knows.
    #[serde(default)]
    pub selectable: Selectable,
    /// How-to notes for the reference page.
    #[serde(default)]
    pub notes: Vec<Note>,
    /// Manifests that work, for `deploy/samples`.
    pub samples: Vec<Sample>,
    /// Set if the kind has stock scenarios.
    pub scenarios: Option<Scenarios>,
    /// Edits that the CRD must reject.
    #[serde(default)]
    pub invalid: Vec<Invalid>,
    /// Set if `kflare selftest` may create an object in a production account.
    pub selftest: Option<Selftest>,
    /// What the checks of the promises cannot derive, and the exemptions from them.
    #[serde(default)]
    pub promises: Promises,
}

impl Table {
    /// Whether each resource is one rule of a ruleset.
    pub(crate) const fn is_rule(&self) -> bool {
        self.routes.ruleset.is_some()
    }

    /// Whether a resource finds an existing object by its key, and manages only some of its fields. A rule has no key
    /// and is written whole.
    pub(crate) fn has_key(&self) -> bool {
        self.lifecycle == Lifecycle::Managed && !self.is_rule() && self.routes.token.is_none()
    }
}

/// Where objects of a kind live.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Scope {
    /// One per name in the cluster.
    Cluster,
    /// One per name in a namespace.
    Namespaced,
}

/// What kflare does with the Cloudflare object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Lifecycle {
    /// Reads it only.
    Observed,
    /// Creates, changes and deletes it.
    Managed,
    /// Has none, and writes DNS records for Kubernetes objects.
    Publishing,
}

/// What is read and written together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Grouping {
    /// Each object by itself.
    Object,
    /// One list and its batches below each parent.
    ParentList,
    /// One document below each parent.
    ParentDocument,
}

/// The kind whose resources may have to be in place first.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct After {
    /// Its name.
    pub kind: String,
    /// The reason to report until they are.
    pub reason: String,
}

/// The part that a kind has in load balancing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Balancing {
    /// It has a host, and names pools.
    Balancer,
    /// It has origins.
    Pool,
}

/// The kind whose resources admit hostnames.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hosts {
    /// Its name.
    pub kind: String,
    /// Its spec field that admits other namespaces.
    pub grants: String,
}

/// A spec field that names an object of another kind.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Reference {
    /// The spec field, an object with `name`.
    pub field: String,
    /// The kind it names.
    pub kind: String,
    /// It leads to the account.
    #[serde(default)]
    pub parent: bool,
    /// The spec may leave it out.
    #[serde(default)]
    pub optional: bool,
    /// It must lead to the account that the parent leads to.
    #[serde(default)]
    pub same_account: bool,
    /// The reasons with which a target that has its object still counts as Ready.
    #[serde(default)]
    pub tolerates: Vec<String>,
    /// Whether the target's deletion waits until nothing references it.
    #[serde(default = "yes")]
    pub blocks_deletion: bool,
    /// Whether the target's deletion also waits for the objects in Cloudflare that have its ID.
    #[serde(default)]
    pub guards_target: bool,
    /// Whether the other edits of an existing object apply while the reference is unresolved.
    #[serde(default)]
    pub keeps_last_id: bool,
    /// The target's spec field that admits other namespaces. Without it, the reference cannot leave its namespace.
    pub grants: Option<String>,
    /// A spec field that gives the name of the Cloudflare object instead.
    pub by_name: Option<String>,
    /// The field beside it that gives the ID instead. It follows from that field's `or_reference`.
    #[serde(skip)]
    pub by_id: Option<String>,
    /// For a reference to a Tunnel: the field whose value it decides, which moves between the tunnels of two clusters.
    pub fails_over: Option<String>,
    /// The reason while the object does not exist.
    pub not_found: String,
    /// The reason while the object is not Ready.
    pub not_ready: String,
}

/// A spec field that selects a value of a ConfigMap or Secret.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Input {
    /// The spec field, an object with `name` and `key`.
    pub field: String,
    /// The type of the object that it names.
    pub kind: Source,
    /// A spec field with further keys that the object must have.
    pub keys: Option<String>,
    /// The location of the value in a JSON body.
    pub wire: Option<String>,
    /// A location in the body. No write that has a value there is sent without this input.
    pub required_with: Option<String>,
    /// Whether a read returns the value.
    #[serde(default)]
    pub returned: bool,
    /// The advice if Cloudflare keeps the value of an existing object.
    pub fixed: Option<String>,
    /// The input that this one is a proof for.
    pub proves: Option<String>,
    /// The reason while the object does not exist.
    pub not_found: String,
    /// The reason while the object lacks a key.
    pub key_missing: String,
}

/// The type of object that an [`Input`] names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Source {
    /// A ConfigMap.
    ConfigMap,
    /// A Secret.
    Secret,
}

/// A public source of what Cloudflare's API does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Evidence {
    /// Cloudflare's OpenAPI document.
    Schema,
    /// The types of Cloudflare's TypeScript SDK.
    Sdk,
    /// Responses that others have recorded from the real API.
    Recordings,
}

/// The form of a kind's Cloudflare IDs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum IdFormat {
    /// Cloudflare chooses the ID.
    #[default]
    Opaque,
    /// Cloudflare chooses a UUID.
    Uuid,
    /// Cloudflare chooses a JSON number.
    Number,
    /// The ID is the name in the spec.
    Name,
}

/// The spec field that names the token Secret.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Secret {
    /// An object with `name`, `namespace` and `key`.
    pub field: String,
    /// The key when there is none.
    pub default_key: String,
    /// Route that says what a token is worth.
    pub verify: String,
    /// The status field that records the protected Secret.
    pub protected_status: String,
}

/// Most of Cloudflare's objects say it there.
fn created_on() -> String {
    "/created_on".to_owned()
}

/// How a resource and its object are tied.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Identity {
    /// The ID in Cloudflare's object.
    pub wire: String,
    /// The form of the ID.
    #[serde(default)]
    pub format: IdFormat,
    /// The time of its creation in Cloudflare's object.
    #[serde(default = "created_on")]
    pub created: String,
    /// The ID in the status.
    pub status: Option<String>,
    /// The ID in the spec, where users name the object by it.
    pub spec: Option<String>,
    /// The label that carries the ID.
    pub label: Option<String>,
    /// The label is a claim.
    #[serde(default)]
    pub claims: bool,
    /// The reason when another resource holds the claim.
    pub conflict: Option<String>,
    /// Spec fields that adoption and the creating mark go by (the hook `key` builds it).
    #[serde(default)]
    pub key: Vec<String>,
    /// The part of the key that an adoption may differ in.
    #[serde(default)]
    pub loose_key: Vec<String>,
    /// Nobody can change the key of an object at Cloudflare.
    #[serde(default)]
    pub fixed_key: bool,
    /// Cloudflare rejects a second object with the same key.
    #[serde(default = "yes")]
    pub unique: bool,
}

/// A CEL rule.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ValidationRule {
    /// The expression.
    pub rule: String,
    /// What the user reads: the field and the fix.
    pub message: String,
}

/// A column of `kubectl get`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Column {
    /// Its head.
    pub name: String,
    /// JSON path. Of a union such as `.spec['a','b']`, kubectl shows the first field that is set.
    pub path: String,
    /// The column's type, if it is not `string`.
    #[serde(rename = "type")]
    pub type_: Option<String>,
    /// Whether only `-o wide` shows it.
    #[serde(default)]
    pub wide: bool,
}

/// Fields for field selectors.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Selectable {
    /// JSON paths.
    #[serde(default)]
    pub fields: Vec<String>,
}

/// A how-to note.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Note {
    /// What the reader wants to do.
    pub title: String,
    /// How.
    pub text: String,
}
