//! Defines a source of routes: the kinds that it watches, and how its objects become exposures and get their status.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use kinds::resource::Meta;
use kinds::table::Scope;
use kinds::{Key, Resource};
use serde_json::Value;

use super::{DEFAULT_SOURCE, SOURCES, SourceSettings};
use crate::model::unit::Projection;
use crate::routing::backend::SERVICE;
use crate::routing::{Exposed, ExposureContext};
use crate::{MemberId, OwnerKey, UnitKey};

/// Watched objects, by kind and key.
pub type Objects = BTreeMap<(&'static str, Key), Resource>;

/// A Kubernetes API through which users ask for routes.
#[derive(Debug)]
pub struct RouteSource {
    /// The kinds to watch, other than Services.
    pub watched: &'static [Watched],
    /// The kind that declares hosts.
    pub owner: Watched,
    /// The kind that chooses the tunnel.
    pub class: Watched,
    /// The name, in logs and metrics, of the unit that reconciles one owner.
    pub(crate) unit: &'static str,
    /// The finalizer that stays on an owner until its rules and records are removed.
    pub(crate) finalizer: &'static str,
    /// For messages: the fields that determine an owner's class.
    pub(crate) class_fields: &'static str,
    /// For messages: the flags that determine which classes are served.
    pub(crate) class_flags: &'static str,
    /// Corrects an owner's misspelled protective annotations, given the value of `--deletion-guards`.
    pub(crate) correct: fn(&mut Meta, bool),
    /// Returns the objects of a kind that an owner references.
    pub references: fn(&Resource, Watched) -> BTreeSet<Key>,
    /// Selects an owner, given all objects with [`Role::Class`].
    pub select: fn(&Resource, &Objects, &SourceSettings) -> Selection,
    /// Selects all owners of a class. Without settings, a class of any controller counts as served.
    pub(crate) select_class: fn(&Resource, Option<&SourceSettings>) -> Selection,
    /// Resolves an owner into its hosts, paths and origins. One that cannot be parsed is returned as held.
    pub(crate) expose: fn(&Resource, &ExposureContext<'_>) -> Exposed,
    /// Returns the address in an owner's status, whichever controller wrote it.
    pub address: fn(&Resource) -> Option<&str>,
    /// Returns the status that shows whether an owner is served at an address, or `None` if it already has it.
    pub(crate) status: fn(&Resource, &str, bool) -> Option<Value>,
}

impl RouteSource {
    /// The source whose owners have this kind.
    #[must_use]
    pub fn of(kind: &str) -> Option<&'static Self> {
        SOURCES.iter().copied().find(|source| source.owner.kind == kind)
    }

    /// The source of the owner that this member of the work queue stands for.
    #[must_use]
    pub fn of_member(member: &MemberId) -> Option<&'static Self> {
        SOURCES.iter().copied().find(|source| source.unit == member.kind)
    }

    /// Whether an owner has kflare's finalizer.
    #[must_use]
    pub fn is_prepared(&self, owner: &Resource) -> bool {
        owner.metadata.finalizers.iter().any(|name| name == self.finalizer)
    }

    /// Identifies an owner.
    #[must_use]
    pub fn key(&self, Key { namespace, name }: Key) -> OwnerKey {
        OwnerKey { namespace, name, kind: self.owner.kind }
    }

    /// The member that stands for an owner in the work queue.
    pub(crate) fn member(&self, key: &Key) -> MemberId {
        Projection::Owner(self.unit).member(key.clone())
    }
}

/// The member that stands for an owner of any source in the work queue.
pub(crate) fn member_of(owner: &OwnerKey) -> Option<MemberId> {
    Some(RouteSource::of(owner.kind)?.member(&owner.key()))
}

/// The subject of an entry in the change log. Its key is empty if no single owner is responsible.
pub(crate) fn subject(owner: Option<&OwnerKey>) -> MemberId {
    owner.map_or_else(|| DEFAULT_SOURCE.key(Key::default()).member(), OwnerKey::member)
}

/// Returns the unit of a projection's member, or `None` if the member does not belong to a projection.
#[must_use]
pub fn unit_of(member: &MemberId) -> Option<UnitKey> {
    let mut all = SOURCES.iter().map(|source| Projection::Owner(source.unit)).chain(Projection::SHARED);
    Some(all.find(|of| of.name() == member.kind)?.unit(member.key.clone()))
}

/// A kind that is watched for routing.
#[derive(Clone, Copy, Debug)]
pub struct Watched {
    /// The kind, as written in `kind:`.
    pub kind: &'static str,
    /// Its plural. In lower case, this is the name of its API resource.
    pub plural: &'static str,
    /// Its `apiVersion`.
    pub api_version: &'static str,
    /// Whether its objects have a namespace.
    pub scope: Scope,
    /// The effect of a change to one of its objects.
    pub role: Role,
    /// Drops the fields that are never read.
    pub(crate) prune: fn(&mut Resource),
}

/// The part that a watched kind has in routing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It declares hosts, and gets a finalizer, a status and Events.
    Owner,
    /// It can affect every owner.
    Class,
    /// It affects the owners that reference it.
    Backend,
}

impl Watched {
    /// The kinds of all sources, then Services.
    pub fn all() -> impl Iterator<Item = Self> {
        SOURCES.iter().copied().flat_map(|source| source.watched).copied().chain([SERVICE])
    }

    /// The watched kind with this name.
    #[must_use]
    pub fn of(kind: &str) -> Option<Self> {
        Self::all().find(|of| of.kind == kind)
    }
}

/// Whether kflare serves an owner, and through which tunnel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    /// It is served through the default tunnel.
    DefaultTunnel,
    /// It is served through the tunnel of this Tunnel resource.
    Tunnel(Key),
    /// It is not served by kflare. If it was before, its rules and records are removed.
    Foreign,
    /// Like [`Self::Foreign`], because its class does not exist.
    ClassMissing,
    /// The parameters of its class are not a valid reference to a Tunnel.
    NoTunnel(String),
    /// Its class cannot be parsed for this reason. Without a reason, the owner itself cannot be parsed.
    Unknown(Option<String>),
}

/// The result of `select_class` for each class among the objects.
pub(crate) fn class_selections(
    objects: &Objects,
    settings: Option<&SourceSettings>,
) -> impl Iterator<Item = Selection> {
    objects.iter().filter_map(move |((kind, _), class)| {
        let source = SOURCES.iter().find(|source| source.class.kind == *kind)?;
        Some((source.select_class)(class, settings))
    })
}

/// The Tunnels that this controller's classes reference.
#[must_use]
pub fn class_tunnels(objects: &Objects, settings: &SourceSettings) -> BTreeSet<Key> {
    let tunnel = |selection| if let Selection::Tunnel(key) = selection { Some(key) } else { None };
    class_selections(objects, Some(settings)).filter_map(tunnel).collect()
}

/// Names a kind of every source, for a message that is about no particular object.
#[derive(Debug)]
pub struct Noun(fn(&RouteSource) -> &'static str);

pub(crate) const OWNER: Noun = Noun(|source| source.owner.kind);
pub(crate) const OWNERS: Noun = Noun(|source| source.owner.plural);
/// A class of any source.
pub const CLASS: Noun = Noun(|source| source.class.kind);
pub(crate) const CLASSES: Noun = Noun(|source| source.class.plural);

impl fmt::Display for Noun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&SOURCES.iter().copied().map(self.0).collect::<Vec<_>>().join(" or "))
    }
}
