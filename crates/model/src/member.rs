//! Defines [`Member`]: one resource of a unit, with all that a reconcile knows about it. Its fields are grouped by who writes them.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use cf_api::budget::Class;
use cf_api::token::Secret;
use jiff::Timestamp;
use kinds::table::{Field, Source};
use kinds::upload::{Data, Upload};
use kinds::{Key, Kind, Resource};
use serde_json::Value;

use crate::act::CredId;
use crate::claims::Claim;
use crate::desired::Desired;
use crate::existing_secret::ExistingSecret;
use crate::hold::Hold;
use crate::host_owners::HostOwners;
use crate::progress::Progress;
use crate::published::Published;
use crate::registry::Registry;
use crate::settings::ResourceSettings;
use crate::unit::MemberId;
use crate::{Lookup, Observed};

/// The status field that stores a hash of the desired state that was last in sync.
pub const SYNCED_HASH: &str = "syncedHash";

/// Whether a resource's status has a field that an observed resource never gets.
#[must_use]
pub fn has_managed(kind: &Kind, resource: &Resource) -> bool {
    resource.status.get(SYNCED_HASH).is_some() || kind.uploaded_at(resource).is_some()
}

/// The result of reading a member's API token from its Secret.
#[derive(Clone, Debug, PartialEq, Default)]
pub enum Credential {
    /// The Secret has not been read yet.
    #[default]
    Unread,
    /// The Secret contains a well-formed token.
    Usable(CredId),
    /// The Secret does not exist.
    SecretMissing(Key),
    /// The Secret has no such key, or the value is empty.
    KeyMissing(Key, String),
    /// The value is not a well-formed token. The message describes the problem and never includes the value.
    Malformed(Key, String),
    /// Reading the Secret failed with this error message.
    Unknown(String),
}

/// The metadata of an API token Secret, used to manage its deletion protection.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct SecretMetadata {
    /// The Secret's metadata. Spec and status are null.
    pub secret: Lookup<Resource>,
    /// Whether another resource also references the Secret.
    pub shared: bool,
}

/// One Kubernetes resource within a unit, together with the related Kubernetes and Cloudflare state.
#[derive(Clone, Debug)]
pub struct Member {
    /// The description of the resource's kind.
    pub kind: &'static Kind,
    /// The resource, as last read or as returned by kflare's last patch.
    pub object: Resource,
    /// The class of the API call budget that its calls are charged to. It depends on what triggered the reconcile.
    pub class: Class,
    /// False for a rule that is in the snapshot only because another rule of its phase is due.
    pub is_due: bool,
    /// For a DNSPublisher: the result of publishing its records.
    pub published: Option<Box<Published>>,
    /// The operator's flags.
    pub settings: Arc<ResourceSettings>,
    /// The ownership registry of the member's account. `None` without `--owner-id`, and without a usable token.
    pub registry: Option<Arc<Registry>>,
    /// The latest of these times: when kflare created the member's Cloudflare object, when it created the parent's, and
    /// when this process first saw the token.
    pub newest: Option<Timestamp>,
    /// Whether `newest` is so recent that the change may not have propagated within Cloudflare yet.
    pub is_young: bool,
    /// The resources around it, from the cache.
    pub related: Related,
    /// Its API token.
    pub token: TokenState,
    /// Its ConfigMaps and Secrets, from the API server.
    pub stored: StoredData,
    /// What holds up its deletion, or takes over its object.
    pub users: Users,
    /// What Cloudflare has answered.
    pub cloudflare: Observations,
    /// The member's progress in this reconcile.
    pub progress: Progress,
    /// The desired state. It is derived from the spec on first use and cached for the rest of the reconcile.
    pub desired: OnceLock<Result<Desired, Hold>>,
}

/// What the cache knows about the resources around a member. The operator fills it in before the first read.
#[derive(Clone, Debug, Default)]
pub struct Related {
    /// The referenced resources, by the path of the reference in the spec.
    pub references: BTreeMap<Cow<'static, str>, Lookup<Arc<Resource>>>,
    /// The CloudflareAccount of each referenced resource that must be in the member's own account, by the same path.
    pub accounts: BTreeMap<Cow<'static, str>, Lookup<Arc<Resource>>>,
    /// For a kind with bindings or a named parent: the claims on the objects of the referenced resources, by Cloudflare ID.
    /// For a kind that brings a DNS record, also those on the records in its way.
    pub bound_claims: BTreeMap<String, Vec<Claim>>,
    /// The resources that manage the objects in [`grants::used_ids`](super::grants::used_ids), by Cloudflare ID.
    pub managers: BTreeMap<String, Arc<Resource>>,
    /// A chain of references that leads from this resource back to it. Of a long one, only the beginning.
    pub cycle: Vec<Key>,
    /// For a kind with [`Kind::hosts`]: the Zones and routes that admit its hostnames.
    pub host_owners: HostOwners,
    /// For a rule: the list resources of each name that it uses, if one of them lacks its first items.
    pub lists: Vec<Arc<Member>>,
    /// The resources that are not in sync, of the kind that this one may have to wait for.
    pub awaited: Arc<[Member]>,
    /// For a new private route in an account with grants: all resources of its kind.
    pub neighbours: Arc<[Member]>,
    /// The address that the spec's `contentFrom` stands for.
    pub followed: Lookup<String>,
    /// A warning about the choice of that address.
    pub followed_remark: Option<String>,
    /// For an application: why it does not keep strangers out, which other resources decide.
    pub login_warning: Option<String>,
    /// The CloudflareAccount at the end of the chain of parents. For a CloudflareAccount, the resource itself.
    pub account: Lookup<Arc<Resource>>,
    /// The CloudflareAccount that freezes the member's account. It may be another than `account`, with the same account ID.
    pub frozen_by: Option<Box<Key>>,
    /// The labels of the resource's namespace.
    pub namespace: Lookup<BTreeMap<String, String>>,
    /// The labels of the parent's namespace, if that is another one.
    pub parent_namespace: Lookup<BTreeMap<String, String>>,
    /// A resource outside the operator's scope that this one references, directly or through its parent.
    pub unwatched: Option<Box<MemberId>>,
    /// For each missing reference, the name of the resource that was probably meant.
    pub meant: BTreeMap<Cow<'static, str>, String>,
    /// For an account: the warning that its zones have a registry, although the operator has no owner ID.
    pub ignored_registry: Option<Box<str>>,
    /// The resources that describe the object which this one uses by name, if any of them is in another namespace.
    pub namesakes: Vec<Member>,
    /// Other resources of the same kind that refer to the same Cloudflare object, for kinds that allow this (Zones).
    pub sharers: BTreeMap<MemberId, Lookup<Member>>,
}

/// A member's API token. The operator fills it in from the account's Secret.
#[derive(Clone, Debug, Default)]
pub struct TokenState {
    /// The resource's API token.
    pub credential: Credential,
    /// Whether the token is the placeholder from the sample manifests, which the sandbox accepts and Cloudflare
    /// rejects.
    pub has_placeholder: bool,
    /// The token Secrets that the resource protects or should protect: those from `protection::referenced` and
    /// `protection::recorded`, plus any that are still protected although no resource references them.
    pub secrets: BTreeMap<Key, SecretMetadata>,
}

/// The ConfigMaps and Secrets of a member. The operator reads them from the API server, because the cache has no data.
#[derive(Clone, Debug, Default)]
pub struct StoredData {
    /// The ConfigMaps and Secrets whose data the spec uses, by type and name.
    pub inputs: BTreeMap<(Source, String), Lookup<Arc<Data>>>,
    /// The keys that the spec selects although they hold one of kflare's API tokens, each after its Secret.
    pub token_keys: Vec<(Key, String)>,
    /// The Secrets named by `issued_secret::wanted` and `issued_secret::recorded`, with their values.
    pub kept: BTreeMap<Key, Lookup<ExistingSecret>>,
    /// The Secrets of `kept` that the API server has forbidden to read.
    pub forbidden_secrets: Vec<Key>,
}

/// What still uses a member's object, or wants it. The operator fills it in for a member that is being deleted.
#[derive(Clone, Debug, Default)]
pub struct Users {
    /// Display names of the resources that still depend on this one.
    pub dependents: Vec<String>,
    /// How many of `dependents` no longer reference this resource in their spec, but still use its object.
    pub former_dependents: usize,
    /// How many of `dependents` were created after this resource was deleted, as by the revert of a prune.
    pub new_dependents: usize,
    /// Whether one of `dependents` is a credential that must be revoked.
    pub has_dependent_credential: bool,
    /// Whether one of `dependents` or `tenants` is being deleted itself.
    pub has_leaving_users: bool,
    /// For a member that a Namespace's deletion may let go: whether kflare is still deleting other objects of that Namespace.
    pub has_leaving_neighbours: bool,
    /// The Deployment of the cloudflared that must stop before the object of this resource can be deleted.
    pub connector: Option<Key>,
    /// The resource that takes over the object of this one, which is being deleted.
    pub successor: Option<Box<Successor>>,
    /// Display names of the other resources that ask for the object of this one, which is being deleted.
    pub wanted_by: Vec<String>,
    /// Those of `wanted_by` that are in another namespace, and cannot create an object until their parent has one.
    pub wanted_by_unready: Vec<String>,
    /// The resources that reference this one without holding up its deletion, such as the routes of a Worker.
    pub followers: Vec<Member>,
    /// For a deleted DNSRecord: the resource or object that waits to give its name another record.
    pub host_successor: Option<crate::former_holders::HostSuccessor>,
    /// Display names of objects that are not child resources but would lose data if the Cloudflare object were deleted,
    /// such as routes with hosts in a zone.
    pub tenants: Vec<String>,
}

/// What Cloudflare has answered about a member. `resources::fold` and `resources::absorb` write it.
#[derive(Clone, Debug, Default)]
pub struct Observations {
    /// The Cloudflare object with the ID that the resource records.
    pub live: Observed<Value>,
    /// The Cloudflare object with the ID in the status. Read when a deletion relies on the status alone.
    pub recorded: Observed<Value>,
    /// The Cloudflare object that `adopt-id` names. Read when the resource records another ID, whose object is gone.
    pub to_adopt: Observed<Value>,
    /// The Cloudflare objects that match the resource's key.
    pub found: Observed<Vec<Value>>,
    /// Data about the object from other endpoints, by path template.
    pub details: BTreeMap<&'static str, Observed<Value>>,
    /// The result of verifying the token, for a kind that holds credentials.
    pub verified: Observed<Value>,
    /// The secret that Cloudflare issues for the object, for a kind that stores it in a Secret.
    pub issued: Observed<Secret>,
}

impl Member {
    /// Creates a member with no related state. The caller then fills in the Kubernetes state.
    #[must_use]
    pub fn new(kind: &'static Kind, object: Resource, class: Class) -> Self {
        Self {
            kind,
            object,
            class,
            is_due: true,
            published: None,
            settings: Arc::default(),
            registry: None,
            newest: None,
            is_young: false,
            related: Related::default(),
            token: TokenState::default(),
            stored: StoredData::default(),
            users: Users::default(),
            cloudflare: Observations::default(),
            progress: Progress::default(),
            desired: OnceLock::new(),
        }
    }

    pub fn id(&self) -> MemberId {
        MemberId::new(self.kind, self.object.key())
    }

    /// Returns the ID of the member's Cloudflare object, including one that it has only just observed.
    pub fn external_id(&self) -> Option<&str> {
        self.progress.observed.as_deref().or_else(|| self.kind.external_id(&self.object))
    }

    /// Returns the [`Kind::named_parent`] and its resource.
    #[must_use]
    pub fn named_parent(&self) -> Option<(&'static Kind, &Resource)> {
        Some((self.kind.named_parent()?, self.related.references.get(self.kind.parent()?.field)?.found()?))
    }

    /// Returns the [`Kind::partition`] of the member's object, which may be its parent's.
    pub fn partition(&self) -> String {
        let (kind, resource) = self.named_parent().unwrap_or((self.kind, &self.object));
        kind.partition(resource)
    }

    /// Whether the reconcile works on the member's deletion. That ends when it turns to the edits of one that waits.
    pub fn is_in_teardown(&self) -> bool {
        self.object.is_deleting() && self.progress.held_deletion.is_none()
    }

    /// Whether another resource asks for the member's object, which answers for a host in place of its records.
    pub const fn is_wanted_balancer(&self) -> bool {
        self.kind.overrides_records && !self.users.wanted_by.is_empty()
    }

    /// Returns the Cloudflare ID in the status.
    pub fn recorded_id(&self) -> Option<&str> {
        self.object.status_str(self.kind.identity.status)
    }

    /// Returns the value of the ID label.
    pub fn label(&self) -> Option<&str> {
        self.object.label(self.kind.identity.label?)
    }

    /// Returns the data from the endpoint with this path template.
    pub fn detail(&self, path: &str) -> &Observed<Value> {
        self.cloudflare.details.get(path).unwrap_or(&Observed::Unread)
    }

    /// Returns the upload that the spec describes, once the desired state has been derived.
    pub fn upload(&self) -> Option<&Upload> {
        self.desired.get()?.as_ref().ok()?.upload.as_deref()
    }

    /// Returns true if lists do not show all that matters: a field of the spec is missing there.
    pub fn needs_own_read(&self) -> bool {
        let is_set = |field: &Field| !field.listed && self.object.spec.get(field.name).is_some();
        self.kind.fields.iter().any(is_set) || self.edited_hints().next().is_some()
    }

    /// Returns the hints that may have been edited since the object was created, each with its value.
    pub fn edited_hints(&self) -> impl Iterator<Item = (&'static Field, &str)> {
        let is_edited = self.object.metadata.generation > 1 && !self.object.is_deleting();
        // A jurisdiction takes precedence, so the object need never have matched its hint.
        let applies = is_edited && matches!(self.object.spec_str("/jurisdiction"), None | Some("default"));
        let hints = self.kind.fields.iter().filter(move |field| applies && field.outcome.is_some());
        hints.filter_map(|field| Some((field, self.object.spec.get(field.name)?.as_str()?)))
    }
}

/// A resource that can take over an object.
#[derive(Clone, Debug, PartialEq)]
pub struct Successor {
    pub key: Key,
    pub uid: String,
    pub version: String,
    pub finalizers: Vec<String>,
    pub created: Option<Timestamp>,
    /// The ID of the object that it has already.
    pub external: Option<String>,
    pub has_label: bool,
    /// The Secret in which it wants the object's token.
    pub secret: Option<Key>,
    pub is_observed: bool,
    /// Whether it may have created an object of its own.
    pub is_creating: bool,
    /// Whether its namespace may not use the account.
    pub is_barred: bool,
    /// Whether its parent or list has no object, as when a Zone in another namespace has not adopted the zone yet.
    pub lacks_parent: bool,
    /// Whether it is a rule that can be created only once its predecessor is gone, and is ready for that.
    pub needs_the_place: bool,
    /// Its policies, if it is the application of a login annotation.
    pub login: Option<String>,
}
