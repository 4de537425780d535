//! [`Kind`] and its parts: a constant description of everything the reconciler needs to know about one kind. The values
//! are generated from the kind tables in `kinds/*.toml`. Logic that a table cannot express is in [`Hooks`].

mod contents;
mod field;
pub mod hooks;
mod permission;
mod references;
mod routes;
mod settings;
mod shape;

use serde_json::Value;

pub use self::contents::{Contents, ContentsRead};
pub use self::field::{
    Entries, Field, Form, JsonType, KeptMembers, Member, Operation, OwnCall, OwnMethod, OwnRead, Sent,
    StatusField, WhenUnset,
};
pub(crate) use self::hooks::invalid;
pub use self::hooks::{FieldUpdate, Hooks, Lister, Opened, Parents, SpecError};
pub use self::permission::{ConditionalPermission, GrantedOn, Permission, Scope};
pub use self::references::{Hosts, Input, IssuedSecret, Once, Reference, SecretReference, Source};
pub use self::routes::{
    Batch, BeforeDelete, Call, ErrorRule, Paging, ParentRead, Routes, Update, Usage, ZoneRoutes,
};
pub use self::settings::{Endpoint, SettingsRoutes};
pub use self::shape::{Ruleset, Shape, Singleton, TokenRoute, Traits, UploadRoute};
use crate::upload::APPLIED_REFERENCES;
use crate::{Key, Reason, Resource};

/// Whether kflare only reads the Cloudflare object or also writes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifecycle {
    /// kflare only reads the object. Used for accounts.
    Observed,
    /// kflare creates, updates and deletes the object.
    Managed,
    /// The resource has no object of its own. kflare writes DNS records for the Kubernetes objects that it selects.
    Publishing,
}

/// Determines which resources of a kind are reconciled together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grouping {
    /// Each resource is reconciled on its own.
    Object,
    /// Resources with the same Cloudflare parent share one list call and batched writes. Any subset can be written.
    ParentList,
    /// Resources with the same parent map to one document that is read as a whole. They either each contribute a
    /// rule or compete to define all of it.
    ParentDocument,
}

/// The form of a kind's Cloudflare IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdFormat {
    /// Cloudflare chooses the ID.
    Opaque,
    /// Cloudflare chooses a UUID, and other text in its place may address an object too.
    Uuid,
    /// Cloudflare chooses a JSON number, which the client converts to text.
    Number,
    /// The ID is the name in the spec. It is unique only within the parent and [`Routes::headers`].
    Name,
}

/// Describes how a resource is linked to its Cloudflare object.
#[derive(Clone, Copy, Debug)]
pub struct Identity {
    /// JSON pointer to the ID in Cloudflare's object.
    pub wire: &'static str,
    /// The form of the ID.
    pub format: IdFormat,
    /// The spec fields that identify an object.
    pub key: &'static [&'static str],
    /// Whether editing the spec can give an existing object another key, such as a new title.
    pub renames: bool,
    /// JSON pointer to the time of its creation in Cloudflare's object.
    pub created: &'static str,
    /// JSON pointer to the ID in the resource's status. Empty if the user sets the ID in the spec.
    pub status: &'static str,
    /// JSON pointer to the ID in the spec, for kinds where the user sets it (accounts).
    pub spec: Option<&'static str>,
    /// The label that carries the ID.
    pub label: Option<&'static str>,
    /// Whether the label is an exclusive claim, so that no other resource of the kind may have the same ID. Otherwise
    /// it is informational (zones).
    pub claims: bool,
    /// The reason when another resource holds the claim.
    pub conflict: Reason,
    /// Whether an object's key is immutable in Cloudflare. If so, an object with a different key never belongs to the
    /// resource, even if the label or status has its ID, and the key is checked before a delete.
    pub fixed_key: bool,
    /// Whether Cloudflare rejects a second object with the same key, unless a hook decides that.
    pub unique: bool,
}

/// The token permissions that a kind's API calls require. See also [`OwnCall::permission`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Permissions {
    /// Required to read objects.
    pub read: Permission,
    /// Required to create objects. `None` for read-only kinds.
    pub create: Option<Permission>,
    /// Required to update or delete objects. `None` for read-only kinds.
    pub change: Option<Permission>,
    /// Required for every write, besides the other two.
    pub write: Option<Permission>,
    /// Required besides the others, for some specs.
    pub conditional: Option<ConditionalPermission>,
}

/// The part that a kind has in sending a host's requests to tunnels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Balancing {
    /// It has a host, and names pools.
    Balancer,
    /// It has origins, and gets the hosts of the load balancers that name it.
    Pool,
}

/// The description of one custom resource kind, generated from its kind table.
#[derive(Clone, Copy, Debug)]
pub struct Kind {
    /// The name used in a manifest's `kind:` field.
    pub name: &'static str,
    /// The plural name used in API paths.
    pub plural: &'static str,
    /// The singular name used by kubectl.
    pub singular: &'static str,
    /// kubectl's short names.
    pub short_names: &'static [&'static str],
    /// Cluster or namespaced.
    pub scope: Scope,
    /// Whether kflare only reads the Cloudflare object or also writes it.
    pub lifecycle: Lifecycle,
    /// Determines which resources are reconciled together.
    pub grouping: Grouping,
    /// References to other objects, the parent first.
    pub references: &'static [Reference],
    /// The ConfigMaps and Secrets whose data the spec uses.
    pub inputs: &'static [Input],
    /// The token Secret, for the kind that holds credentials.
    pub secret: Option<SecretReference>,
    /// The Secret that kflare maintains for each resource, if any.
    pub issued: Option<IssuedSecret>,
    /// The way in which Cloudflare stores the objects.
    pub shape: Shape,
    /// The Cloudflare API paths.
    pub routes: Routes,
    /// The link between a resource and its Cloudflare object.
    pub identity: Identity,
    /// The Cloudflare errors that have a special meaning for this kind.
    pub errors: &'static [ErrorRule],
    /// Completes the sentence "Deleting the object ..." if more than the object itself is lost.
    pub deletion_warning: Option<&'static str>,
    /// Whether the object holds data that its spec cannot restore.
    pub holds_data: bool,
    /// What a deletion destroys and the same spec would not bring back. `--protect-data` holds the deletion for it.
    pub loses: Option<&'static str>,
    /// Where to look for what [`Self::loses`] names. Without an entry, every object has it.
    pub contents: &'static [Contents],
    /// Whether every namespace that may use the object's account may use it too, unless it is a tenant.
    pub open_to_account: bool,
    /// Whether the parent's deletion waits even if the token may not list these objects.
    pub must_be_read: bool,
    /// The spec field under whose value rule expressions use the object, as `$name`.
    pub list_name: Option<&'static str>,
    /// The required token permissions.
    pub permissions: Permissions,
    /// The kind that admits the object's hostnames, if the spec does not name a zone.
    pub hosts: Option<Hosts>,
    /// A document of the parent that the status draws on.
    pub parent_read: Option<ParentRead>,
    /// Fields of the Cloudflare object that are set from the spec.
    pub fields: &'static [Field],
    /// Fields that are copied from the Cloudflare object to the status.
    pub status: &'static [StatusField],
    /// The reason of `Ready=True`.
    pub ready: Reason,
    /// For a kind that only administrators may write: the account's spec field that lists their namespaces.
    pub restricted_to: Option<&'static str>,
    /// The location of a field whose empty value a create must send, because it means something or is required.
    pub creates_empty: Option<&'static str>,
    /// A list in the spec whose items may have a `tunnelName`. `body` gets the `tunnelID` beside it, once that is known.
    pub tunnel_names: Option<&'static str>,
    /// A path template that is read for an `unusable` object. The hook `is_usable` judges the response.
    pub second_read: Option<&'static str>,
    /// Whether another tool can make an object `incompatible`. A deletion then reads it, and leaves it to that tool.
    pub may_be_taken_over: bool,
    /// Whether something is lost for good while the object is missing, so that a resource which is refused cannot succeed it.
    pub allows_no_gap: bool,
    /// Whether Cloudflare answers the deletion of a missing object with a server error, so that it is read first.
    pub fails_if_absent: bool,
    /// Whether `opens` is not shown the DNS records that deleted resources have left behind, so that a prune finishes.
    pub ignores_left_records: bool,
    /// The kind whose resources may have to be in place first, and the reason to report until they are.
    pub after: Option<(&'static str, Reason)>,
    /// Whether only one object, of any kind with this flag, can have a hostname.
    pub takes_host: bool,
    /// Whether Cloudflare creates a DNS record for the hostname in the key, and refuses to replace another.
    pub brings_record: bool,
    /// Whether the object answers for its host in place of the DNS records, which Cloudflare does not check.
    pub overrides_records: bool,
    /// Set if a write can send a host's requests to other tunnels.
    pub balancing: Option<Balancing>,
    /// Whether the hook `record` writes `status.healthy`, which is also a metric.
    pub has_health: bool,
    /// Kind-specific logic.
    pub hooks: Hooks,
}

impl Kind {
    /// The reference that leads to the account, if the kind has one.
    #[must_use]
    pub fn parent(&self) -> Option<&'static Reference> {
        self.references.iter().find(|reference| reference.parent)
    }

    /// The reference to a Tunnel that [fails over](Reference::fails_over), and the field that has the tunnel.
    #[must_use]
    pub fn tunnel_target(&self) -> Option<(&'static Reference, &'static Field)> {
        self.references.iter().find_map(|reference| Some((reference, self.field(reference.fails_over?)?)))
    }

    /// The parent's kind if its ID is a name, which other accounts and partitions can have too.
    #[must_use]
    pub fn named_parent(&self) -> Option<&'static Self> {
        crate::kind(self.parent()?.kind).filter(|parent| parent.identity.format == IdFormat::Name)
    }

    /// Returns every resource that a resource depends on: those that its spec references, followed by those that only
    /// its last upload still references.
    #[must_use]
    pub fn dependencies(&self, resource: &Resource) -> Vec<(&'static str, Key)> {
        let of_spec =
            self.references.iter().flat_map(|it| it.targets(resource).map(|(_, key)| (it.kind, key)));
        let applied = resource.status[APPLIED_REFERENCES].as_array().into_iter().flatten();
        let applied = applied.filter_map(|entry| {
            let (kind, name) = entry.as_str()?.split_once('/')?;
            let reference = self.references.iter().find(|it| it.kind == kind && !it.parent)?;
            Some((reference.kind, Key::new(&resource.metadata.namespace, name)))
        });
        of_spec.chain(applied).collect()
    }

    /// Returns the other kinds whose resources a reconcile of this one reads.
    pub fn needed_kinds(&self) -> impl Iterator<Item = &'static str> + use<> {
        let named = self.references.iter().map(|it| it.kind).chain(self.hosts.map(|it| it.kind));
        let named = named.chain(crate::KINDS.iter().filter(|it| self.applies(it)).map(|it| it.name));
        std::collections::BTreeSet::from_iter(named.filter(|it| *it != self.name)).into_iter()
    }

    /// Returns the ID that the spec determines, for a kind whose name is its ID.
    #[must_use]
    pub fn name_id<'r>(&self, resource: &'r Resource) -> Option<&'r str> {
        let field = self.identity.key.first().filter(|_| self.identity.format == IdFormat::Name)?;
        resource.spec.get(field)?.as_str()
    }

    /// Returns the phase of a resource's rule. `None` for other kinds, and if the spec selects no phase.
    #[must_use]
    pub fn phase(&self, resource: &Resource) -> Option<&'static str> {
        let ruleset = self.shape.ruleset()?;
        let selected = ruleset.phase_field.map_or(Some(""), |field| resource.spec.get(field)?.as_str())?;
        ruleset.phases.iter().find(|(value, _)| *value == selected).map(|(_, phase)| *phase)
    }

    /// Returns the name of the list that a resource defines, or the names of those that its rule uses, sorted and
    /// without the `$`.
    #[must_use]
    pub fn lists(&self, resource: &Resource) -> Vec<String> {
        if self.traits().uses_lists {
            let mut names = std::collections::BTreeSet::from_iter(crate::hooks::rule::lists(&resource.spec));
            names.extend((self.hooks.tenancy.applied_list)(&resource.spec).map(str::to_owned));
            return Vec::from_iter(names);
        }
        let name = self.list_name.and_then(|field| resource.spec.get(field)?.as_str());
        name.map(str::to_owned).into_iter().collect()
    }

    /// Whether the spec identifies an object among those of its parent.
    #[must_use]
    pub const fn has_key(&self) -> bool {
        !self.identity.key.is_empty()
    }

    /// Describes the kind's credential, if Cloudflare shows it only once.
    #[must_use]
    pub fn once(&self) -> Option<Once> {
        self.issued?.once
    }

    /// Returns one of the kind's permissions with the scope in which this spec needs it.
    #[must_use]
    pub fn scoped(&self, permission: Permission, spec: &Value) -> Permission {
        let zone =
            self.routes.zone.filter(|zone| zone.needs_zone_permission && spec.get(zone.reference).is_some());
        Permission { on: zone.map_or(permission.on, |_| GrantedOn::Zone), ..permission }
    }

    /// Whether Cloudflare's objects contain the value of a Secret.
    #[must_use]
    pub fn returns_secret(&self) -> bool {
        self.inputs.iter().any(|input| input.returned)
    }

    /// Returns the ID of a Cloudflare object.
    #[must_use]
    pub fn id_of<'o>(&self, object: &'o Value) -> Option<&'o str> {
        object.pointer(self.identity.wire)?.as_str()
    }

    /// Looks up a field by its name in the spec.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<&'static Field> {
        self.fields.iter().find(|field| field.name == name)
    }

    /// The reference that a spec may replace with the name of a Cloudflare object.
    #[must_use]
    pub fn named_reference(&self) -> Option<&'static Reference> {
        self.references.iter().find(|reference| reference.by_name.is_some())
    }

    /// Returns the fields that apply to a resource. Of a reference and its plain name, only one does.
    pub fn fields_of(&self, resource: &Resource) -> impl Iterator<Item = &'static Field> {
        let unused = |it: &Reference| it.plain_name(resource).map_or(it.by_name, |_| Some(it.field));
        let unused = self.named_reference().and_then(unused);
        self.fields.iter().filter(move |field| Some(field.name) != unused)
    }

    /// Returns the [`Routes::headers`] with a resource's values.
    pub fn headers<'r>(&self, resource: &'r Resource) -> impl Iterator<Item = (&'static str, &'r str)> {
        let headers = self.routes.headers.iter();
        headers.filter_map(|(header, field)| Some((*header, resource.spec.get(field)?.as_str()?)))
    }

    /// Returns a suffix for the parent's ID that separates objects with different [`Routes::headers`], such as `/eu`.
    /// It is empty for most kinds.
    #[must_use]
    pub fn partition(&self, resource: &Resource) -> String {
        self.headers(resource).flat_map(|(_, value)| ["/", value]).collect()
    }

    /// The Cloudflare ID of a resource's object. It comes from the spec if the user sets it there, else from the label,
    /// else from the status. The label takes precedence because it is written first: when a lost object is recreated,
    /// only the label has the new ID until the status is updated.
    #[must_use]
    pub fn external_id<'r>(&self, resource: &'r Resource) -> Option<&'r str> {
        if let Some(pointer) = self.identity.spec {
            return resource.spec_str(pointer);
        }
        let labelled =
            self.identity.label.and_then(|label| resource.label(label)).filter(|id| !id.is_empty());
        // The Go kflare may have recorded an upload by its time alone.
        let uploaded = || self.uploaded_at(resource).and_then(|_| self.name_id(resource));
        labelled.or_else(|| resource.status_str(self.identity.status)).or_else(uploaded)
    }

    /// The label that an adoption writes the object's ID to.
    #[must_use]
    pub fn adoption_label(&self) -> Option<&'static str> {
        self.identity.label.or(self.traits().has_ref.then_some(crate::names::RULE_ID))
    }

    /// Names a Cloudflare object for people, such as `A www.example.com 192.0.2.1`.
    #[must_use]
    pub fn title(&self, wire: &Value) -> String {
        let canonical = (self.hooks.conversion.canonical)(wire, &Parents::new());
        let of_key = || Vec::from_iter((self.hooks.conversion.key)(&canonical).into_values()).join(" ");
        (self.hooks.messages.title)(&canonical).unwrap_or_else(of_key)
    }

    /// Parses the OpenAPI schema of the spec from the kind's CRD.
    #[must_use]
    pub fn spec_schema(&self) -> Value {
        let crd = crate::KINDS.iter().zip(crate::CRDS).find(|(kind, _)| kind.name == self.name);
        let mut crd: Value = crd.and_then(|(_, crd)| serde_json::from_str(crd).ok()).unwrap_or_default();
        crd["spec"]["versions"]
            .get_mut(0)
            .map_or(Value::Null, |version| version["schema"]["openAPIV3Schema"]["properties"]["spec"].take())
    }

    /// The modification time of the resource's last upload, from its status.
    #[must_use]
    pub fn uploaded_at<'r>(&self, resource: &'r Resource) -> Option<&'r str> {
        let route = self.content_routes()?;
        resource.status_str(self.status.iter().find(|field| field.wire == route.modified)?.status)
    }

    /// Whether its objects are part of Access, and so say who may log in.
    #[must_use]
    pub fn is_of_access(&self) -> bool {
        self.routes.collection.contains("/access/")
    }

    /// Whether resources of any kind can reference this one.
    #[must_use]
    pub fn is_referenced(&self) -> bool {
        crate::KINDS.iter().any(|other| other.references.iter().any(|reference| reference.kind == self.name))
    }

    /// Whether a deleted resource gives its object to another resource that describes the same one.
    #[must_use]
    pub const fn hands_over(&self) -> bool {
        self.identity.label.is_some()
    }

    /// The Cloudflare ID that dependent resources use. Prefers the status, which only kflare writes, over the label, so
    /// that editing the label cannot redirect dependents to another object.
    #[must_use]
    pub fn shown_id<'r>(&self, resource: &'r Resource) -> Option<&'r str> {
        match self.identity.spec {
            Some(pointer) => resource.spec_str(pointer),
            None => resource.status_str(self.identity.status).or_else(|| self.external_id(resource)),
        }
    }

    /// Whether an object must be read before it is updated or deleted, to verify its immutable key or, for a singleton
    /// document, its current content.
    #[must_use]
    pub const fn is_seen_first(&self) -> bool {
        self.identity.fixed_key || self.traits().is_part_of_parent
    }

    /// Whether objects are found by listing them. Otherwise the spec determines the only possible ID, which is read.
    #[must_use]
    pub const fn is_listed(&self) -> bool {
        self.routes.list.is_some() && !self.traits().is_part_of_parent
    }

    /// Whether several resources may refer to the same Cloudflare object, because the ID label is not an exclusive
    /// claim.
    #[must_use]
    pub const fn is_shared(&self) -> bool {
        self.identity.label.is_some() && !self.identity.claims
    }

    /// Whether only the label, which a user may have edited, links the resource to the given Cloudflare ID.
    #[must_use]
    pub fn only_labelled(&self, resource: &Resource, external: &str) -> bool {
        self.identity.spec.is_none() && resource.status_str(self.identity.status) != Some(external)
    }

    /// Returns the field whose entries are all of an object's contents, such as the items of a list.
    #[must_use]
    pub fn contents_field(&self) -> Option<&'static Field> {
        let [contents] = self.contents else { return None };
        self.fields.iter().find(|field| field.own_call.is_some_and(|call| call.path == contents.path))
    }

    /// Returns what the deletion of a resource's object may destroy for good. Contents that the spec sets come back with it.
    #[must_use]
    pub fn loss_for(&self, resource: &Resource) -> Option<&'static str> {
        match self.contents_field() {
            Some(field) if !resource.spec[field.name].is_null() => None,
            _ => self.loses,
        }
    }
}
