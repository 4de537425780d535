//! Defines [`Act`], one planned write to Cloudflare or Kubernetes, and [`Outcome`], the result of sending it.
//!
//! An act contains the exact request, the field differences that caused it and the proof of ownership that allows it.
//! The caller sends it without making further decisions. Acts are returned in stages, and the acts of one stage are
//! independent of each other.

use std::fmt;
use std::sync::Arc;

use cf_api::error::{ApiError, TransportFailure};
use cf_api::request::Request as Call;
use cf_api::token::Secret;
use jiff::Timestamp;
pub use kinds::upload::HIDDEN;
use kinds::{Key, Resource};
use serde::Serialize;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

use crate::dns::permit::Permit;
use crate::unit::MemberId;

/// Identifies an API token by the Secret and key that store it. Does not contain the token itself.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CredId(Arc<str>);

impl CredId {
    /// Identifies the token stored under `key` in the given Secret.
    #[must_use]
    pub fn new(secret: &Key, key: &str) -> Self {
        Self(format!("{secret}/{key}").into())
    }

    /// Identifies the token that the caller of a command has given in place of a Secret's.
    #[must_use]
    pub fn of_caller() -> Self {
        Self(format!("the variable {}", kinds::names::TOKEN_VARIABLE).into())
    }
}

impl fmt::Display for CredId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The result of `resources::decide`: the next writes for a unit, if any.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// This reconcile has nothing left to write.
    Done,
    /// Send these acts, in any order or concurrently, then decide again.
    Stage(Vec<Act>),
    /// Read the kept objects from kflare's Lease into the snapshot, then decide again.
    ReadLease,
    /// Meet this request to the ownership registry, in which these members have entries, then decide again.
    Registry(crate::registry::RegistryRequest, Vec<MemberId>),
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => f.write_str("done\n"),
            Self::ReadLease => f.write_str("read the Lease\n"),
            Self::Registry(..) => f.write_str("registry\n"),
            Self::Stage(acts) => {
                f.write_str("stage\n")?;
                acts.iter().try_for_each(|act| write!(f, "{act}"))
            }
        }
    }
}

/// One planned write: a request and its justification.
#[derive(Clone, Debug, PartialEq)]
pub struct Act {
    /// The exact request to send.
    pub request: Request,
    /// One entry for each affected member, in request order. There is only one entry unless the request is a batch.
    pub parts: Vec<Part>,
    /// The deadline for sending a create. If sent later, it could take effect after its creating annotation expires.
    pub send_by: Option<Timestamp>,
}

/// Describes the effect of an act on one member.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The member.
    pub member: MemberId,
    /// The operation performed for the member.
    pub write: Write,
    /// The field differences that caused the write. Empty for deletes, and for creates other than uploads.
    pub why: Vec<FieldDiff>,
    /// The proof of ownership that allows the write.
    pub proof: Proof,
}

/// The request of an act.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// A call to the Cloudflare API.
    Cloudflare {
        /// The API token to use.
        cred: CredId,
        /// The request.
        call: Call,
    },
    /// A write to a Kubernetes object.
    Kubernetes(Patch),
}

/// A patch, create or delete of a Kubernetes object.
#[derive(Clone, Debug, PartialEq)]
pub struct Patch {
    /// The operation to perform.
    pub verb: Verb,
    /// The type of the object.
    pub target: Target,
    /// Namespace and name.
    pub key: Key,
    /// The request body. For a patch, this is a JSON merge patch with `metadata.uid`, plus `metadata.resourceVersion`
    /// if the patch must fail on a concurrent change. For a create, it is the whole object. For a delete, it contains
    /// the same two metadata fields as preconditions.
    pub body: Value,
    /// The secret value that replaces [`HIDDEN`] in the body's data when the request is sent.
    pub value: Option<Secret>,
}

impl Patch {
    /// Creates a merge patch that contains no secret value.
    #[must_use]
    pub const fn merge(target: Target, key: Key, body: Value) -> Self {
        Self { verb: Verb::Patch, target, key, body, value: None }
    }

    /// Returns what stands for a placeholder in the body's data.
    #[must_use]
    pub fn revealed(&self, placeholder: &Value) -> Option<Vec<u8>> {
        let value = self.value.as_ref()?.expose();
        match placeholder.as_str()? {
            HIDDEN => Some(value.to_vec()),
            HIDDEN_HASH => Some(hex::encode(Sha256::digest(value)).into_bytes()),
            _ => None,
        }
    }
}

/// The operation that a [`Patch`] performs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verb {
    /// Applies a JSON merge patch.
    Patch,
    /// Creates the object. An existing object is left unchanged.
    Create,
    /// Checks that the object could be created.
    DryRunCreate,
    /// Deletes the object.
    Delete,
}

impl Verb {
    /// The HTTP method of the request.
    #[must_use]
    pub const fn method(self) -> &'static str {
        match self {
            Self::Patch => "PATCH",
            Self::Create | Self::DryRunCreate => "POST",
            Self::Delete => "DELETE",
        }
    }
}

/// Placeholder in a Secret's data for the SHA-256 of the patch's value, which is the S3 secret of a token.
pub const HIDDEN_HASH: &str = "(hidden hash)";

/// Placeholder in a request body for a secret value that is generated when the request is sent.
pub const GENERATED: &str = "(generated)";

/// The types of Kubernetes object that an act can write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    /// A kflare custom resource, identified by its kind name.
    Kind(&'static str),
    /// The status of such a resource.
    KindStatus(&'static str),
    /// A core/v1 Secret. For a Secret that a user provides, kflare changes only the metadata.
    Secret,
    /// An object of this kind that declares hosts, such as an Ingress.
    Route(&'static str),
    /// The status of such an object.
    RouteStatus(&'static str),
    /// kflare's Lease, which records the ownership of the default tunnel, and the kept objects.
    Lease,
}

impl Target {
    /// The kind, as written in `kind:`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Kind(kind) | Self::KindStatus(kind) | Self::Route(kind) | Self::RouteStatus(kind) => kind,
            Self::Secret => "Secret",
            Self::Lease => "Lease",
        }
    }
}

/// The operation that an act performs for a member.
#[derive(Clone, Debug, PartialEq)]
pub enum Write {
    /// Adds kflare's finalizer, together with any labels and annotations that the next step requires.
    Prepare,
    /// Records the ID of the resource's Cloudflare object and removes the creating annotation.
    Claim,
    /// Notes that an observed resource has found the object with this ID. Without an ID, only adds the finalizer.
    Observe(Option<String>),
    /// Gives the object to the resource's successor, by writing the successor's status or ID label.
    HandOver,
    /// Adds the Namespace to the owners of the Secret with the object's token, or gives that Secret to a successor.
    SetSecretOwners,
    /// Removes a creating or deleting annotation that no longer applies, corrects the former's expiry time, or
    /// adds a sync option for Argo CD.
    UpdateAnnotations,
    /// Records the ID of the Cloudflare object that is about to be deleted in the deleting annotation.
    AnnotateDeleting,
    /// Removes kflare's finalizer, so that Kubernetes can finish deleting the resource.
    Release,
    /// Records on the Lease that the resource's object stays, for this cause.
    Remember(crate::kept_objects::Cause),
    /// Removes such records.
    Forget,
    /// Adds or removes the deletion protection of an API token Secret.
    Protect,
    /// Writes the secret that Cloudflare issued for the object, such as a tunnel token, to the resource's Secret.
    Issue,
    /// Checks that the resource's Secret could be created, before the secret for it is rotated.
    CheckSecret,
    /// Deletes the resource's previous Secret after the Secret's name has changed, or its credential has become useless.
    Withdraw,
    /// Makes the call that must precede the deletion of the object with this ID, such as disconnecting a tunnel's
    /// connectors. The text describes the call and follows "cannot" in error messages.
    BeforeDelete(String, &'static str),
    /// Deletes this DNS record, whose hostname the resource takes over.
    Displace(Permit, Value),
    /// Creates the Cloudflare object from this body.
    Create(Value),
    /// Updates the Cloudflare object with this ID, using this body.
    Update(String, Value),
    /// Deletes the Cloudflare object with this ID.
    Delete(String),
    /// Moves the rule with this ID within its phase, without changing it.
    Move(String),
    /// Deletes the entry point with this ID, which the member's deletion has left without rules.
    DeleteEntryPoint(String),
}

/// The proof of ownership that allows kflare to change or delete an object. Every planned write has one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Proof {
    /// No proof is needed, because the write changes no existing Cloudflare object.
    NotNeeded,
    /// The resource's status records the object's ID.
    StatusId(String),
    /// The resource's claim label contains the object's ID.
    ClaimLabel(String),
    /// The object matches the resource's creating annotation, so kflare created it.
    CreateIntent(String),
    /// The resource's adoption policy requests adoption of the object.
    AdoptionPolicy(String),
    /// The rule has this ref, which is derived from the resource's kind, namespace and name.
    RuleRef(String),
    /// The entry point with this ID has no rules. It may be deleted even if kflare did not create it, because it holds
    /// nothing, and can keep Cloudflare's default protection turned off.
    EmptyEntryPoint(String),
    /// The resource manages the settings of the parent with this ID, so it may reset all of them, listed or not.
    SettingsHolder(String),
    /// The Secret has an owner reference or annotation for the resource with this UID.
    OwnerReference(String),
    /// The object is a duplicate that only a delayed create request from kflare can explain. It was created while the
    /// creating annotation was valid.
    LateDuplicate(String),
    /// The name of the token with this ID shows that it was made for the resource, or for one that it replaces.
    TokenName(String),
    /// The resource holds the object, whose traffic moves between the tunnels of two clusters for this cause.
    Failover(String),
    /// The proof for a DNS record of a route's host.
    Host(crate::host_proof::HostProof),
    /// This tunnel is recorded as managed by kflare, so kflare owns its whole configuration.
    ManagedTunnel(String),
}

/// A field whose observed value differs from the spec, as shown in plans and logs. For a set, the two values hold only
/// the entries that the other lacks.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct FieldDiff {
    /// The spec field.
    pub field: &'static str,
    /// The current value in Cloudflare.
    pub from: Value,
    /// The desired value.
    pub to: Value,
}

impl fmt::Display for FieldDiff {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {} -> {}", self.field, self.from, self.to)
    }
}

impl fmt::Display for Act {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.request {
            Request::Cloudflare { cred, call } => writeln!(f, "  {call} as {cred}")?,
            Request::Kubernetes(patch) => {
                writeln!(
                    f,
                    "  {} {} {} {}",
                    patch.verb.method(),
                    patch.target.name(),
                    patch.key,
                    patch.body
                )?;
            }
        }
        for part in &self.parts {
            write!(f, "    {} {}", part.member, part.write.verb())?;
            for diff in &part.why {
                write!(f, " [{diff}]")?;
            }
            writeln!(f, " ({})", part.proof)?;
        }
        Ok(())
    }
}

impl Write {
    /// A short name for the operation, as shown in plans and logs.
    #[must_use]
    pub const fn verb(&self) -> &'static str {
        match self {
            Self::Prepare => "prepare",
            Self::Claim => "claim",
            Self::Observe(_) => "observe",
            Self::HandOver => "hand over",
            Self::SetSecretOwners => "set the ownerReferences of its Secret",
            Self::UpdateAnnotations => "update annotations",
            Self::AnnotateDeleting => "annotate as deleting",
            Self::Release => "release",
            Self::Remember(_) => "remember",
            Self::Forget => "forget",
            Self::Protect => "protect",
            Self::Issue => "write its Secret",
            Self::CheckSecret => "complete a dry run of creating its Secret",
            Self::Withdraw => "delete its Secret",
            Self::BeforeDelete(..) => "prepare for deletion",
            Self::Displace(..) => "delete the DNS record in its way",
            Self::Create(_) => "create",
            Self::Update(..) => "update",
            Self::Delete(_) => "delete",
            Self::Move(_) => "move",
            Self::DeleteEntryPoint(_) => "delete the empty entry point",
        }
    }

    /// Describes the operation in a form that follows "cannot" in an error message.
    #[must_use]
    pub fn doing(&self) -> String {
        match self {
            Self::DeleteEntryPoint(_)
            | Self::Displace(..)
            | Self::Issue
            | Self::CheckSecret
            | Self::Withdraw
            | Self::SetSecretOwners => self.verb().to_owned(),
            Self::BeforeDelete(_, doing) => (*doing).to_owned(),
            _ => format!("{} the object", self.verb()),
        }
    }
}

impl fmt::Display for Proof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotNeeded => f.write_str("no ownership proof needed"),
            Self::StatusId(id) => write!(f, "status records {id}"),
            Self::ClaimLabel(id) => write!(f, "label claims {id}"),
            Self::CreateIntent(id) => write!(f, "creating annotation matches {id}"),
            Self::AdoptionPolicy(id) => write!(f, "adoption policy selects {id}"),
            Self::RuleRef(reference) => write!(f, "rule has ref {reference}"),
            Self::EmptyEntryPoint(id) => write!(f, "entry point {id} has no rules"),
            Self::SettingsHolder(id) => write!(f, "resource manages the settings of {id}"),
            Self::OwnerReference(uid) => write!(f, "owned by the resource with UID {uid}"),
            Self::LateDuplicate(id) => write!(f, "{id} is a duplicate from a delayed create"),
            Self::TokenName(id) => write!(f, "the name of {id} has the resource's tag"),
            Self::Failover(cause) => write!(f, "it moves between clusters, because {cause}"),
            Self::Host(proof) => proof.fmt(f),
            Self::ManagedTunnel(id) => write!(f, "tunnel {id} is managed by kflare"),
        }
    }
}

/// The result of sending an act.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The request succeeded.
    Done(Reply),
    /// Cloudflare responded with an error.
    Refused(ApiError),
    /// Kubernetes reported a conflict (409): the cached copy is outdated, or the object was deleted and recreated.
    Stale,
    /// Kubernetes reported that the object does not exist.
    Gone,
    /// Kubernetes rejected or failed the request. Contains the error message.
    KubernetesFailed(String),
    /// The request definitely did not reach the server.
    NotSent(TransportFailure),
    /// No response arrived. The request may have taken effect, or may still do so.
    Unknown(TransportFailure),
}

impl Outcome {
    /// Returns Cloudflare's result for the write at `position` of the request, if it succeeded.
    pub fn result(&self, position: usize) -> Option<&Value> {
        match self {
            Self::Done(Reply::Cloudflare(result)) => Some(result),
            Self::Done(Reply::Batch(results)) => results.get(position),
            _ => None,
        }
    }
}

/// The response to a successful act.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// The `result` field of Cloudflare's response to a single call.
    Cloudflare(Value),
    /// One result for each part of a batch, in the same order as the parts.
    Batch(Vec<Value>),
    /// The patched object.
    Kubernetes(Box<Resource>),
}
