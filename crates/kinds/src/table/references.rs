//! The parts of a kind table that name other Kubernetes objects: references to kflare resources, and the Secrets and
//! ConfigMaps that a resource reads or writes.

use std::borrow::Cow;

use serde_json::Value;

use super::Scope;
use crate::{Key, Reason, Resource};

/// A spec field that references another Kubernetes resource.
#[derive(Clone, Copy, Debug)]
pub struct Reference {
    /// Path of the spec field, such as `zoneRef` or `bindings[].kvNamespaceRef`. Its value is an object with `name`.
    pub field: &'static str,
    /// The kind of the referenced resource.
    pub kind: &'static str,
    /// Whether this is the parent reference, which leads to the account and its credentials. The parent's Cloudflare ID
    /// replaces `{parent}` in paths.
    pub parent: bool,
    /// Whether the spec may omit the reference.
    pub optional: bool,
    /// Whether the referenced resource must belong to the same account as the parent.
    pub same_account: bool,
    /// The reasons with which a target that has its object still counts as Ready.
    pub tolerates: &'static [Reason],
    /// Whether the deletion of the referenced resource waits until nothing references it.
    pub blocks_deletion: bool,
    /// Whether it also waits for the objects in Cloudflare that have the target's ID, although no resource describes them.
    pub guards_target: bool,
    /// Whether the other edits of an existing object apply while the reference is unresolved. It then keeps its last ID.
    pub keeps_last_id: bool,
    /// The target's spec field that admits other namespaces. If set, the reference may have a `namespace`.
    pub grants: Option<&'static str>,
    /// A spec field that gives the name of the Cloudflare object instead, so that it needs no resource.
    pub by_name: Option<&'static str>,
    /// A field beside a nested reference that gives the ID of the Cloudflare object instead.
    pub by_id: Option<&'static str>,
    /// For a reference to a Tunnel: the field whose value it decides. That value moves between the tunnels of two clusters.
    pub fails_over: Option<&'static str>,
    /// Whether the API server refuses an edit of the reference.
    pub immutable: bool,
    /// The reason reported while the referenced resource does not exist.
    pub not_found: Reason,
    /// The reason reported while the referenced resource is not Ready or has no ID.
    pub not_ready: Reason,
}

/// The kind whose resources admit the [hostnames](super::hooks::Tenancy::hosts) of an object. They are found by their domain.
#[derive(Clone, Copy, Debug)]
pub struct Hosts {
    /// Its name.
    pub kind: &'static str,
    /// Its spec field that admits other namespaces.
    pub grants: &'static str,
}

/// A spec field that references a Secret with an API token.
#[derive(Clone, Copy, Debug)]
pub struct SecretReference {
    /// The spec field, an object with `name`, `namespace` and `key`.
    pub field: &'static str,
    /// The Secret key to use if the field sets none.
    pub default_key: &'static str,
    /// API path that verifies a token. Account-owned tokens are verified under the account's path instead.
    pub verify: &'static str,
    /// JSON pointer to the status field that records which Secret has kflare's finalizer.
    pub protected_status: &'static str,
}

impl SecretReference {
    /// The Secret that has kflare's finalizer according to the status. Earlier releases stored it as `namespace/name`.
    #[must_use]
    pub fn protected(&self, resource: &Resource) -> Option<Key> {
        let stored = resource.status.pointer(self.protected_status)?;
        let (namespace, name) = match stored.as_str() {
            Some(text) => text.split_once('/')?,
            None => (stored["namespace"].as_str()?, stored["name"].as_str()?),
        };
        Some(Key::new(namespace, name))
    }
}

/// A Secret that kflare maintains for each resource, holding a credential that Cloudflare issues, such as a tunnel
/// token.
#[derive(Clone, Copy, Debug)]
pub struct IssuedSecret {
    /// The spec field, an object with `name`. If it is unset, the Secret is named after the resource.
    pub field: &'static str,
    /// The key of the Secret's data.
    pub key: &'static str,
    /// Path template of the GET that returns the credential or, with `once`, of the POST that rotates it.
    pub path: &'static str,
    /// The member that holds the credential, if the response is the object instead of a string.
    pub member: Option<&'static str>,
    /// A second key of the Secret's data, for the object's ID.
    pub id_key: Option<&'static str>,
    /// The status field that records the Secret's name.
    pub status: &'static str,
    /// The reason reported when a Secret with that name exists and does not belong to the resource.
    pub conflict: Reason,
    /// Set if the credential cannot be read again.
    pub once: Option<Once>,
}

/// A credential that only a create or a rotation returns.
#[derive(Clone, Copy, Debug)]
pub struct Once {
    /// JSON pointer to the value for [`IssuedSecret::id_key`] in Cloudflare's object.
    pub id: &'static str,
    /// JSON pointer to the number that each rotation raises.
    pub version: &'static str,
    /// JSON pointer to the previous credential's expiry time in a rotation's request.
    pub overlap: &'static str,
    /// Path template of the POST that extends the object's life.
    pub renew: &'static str,
    /// JSON pointer to the object's expiry time.
    pub expires: &'static str,
    /// JSON pointer to the object's lifetime, a duration.
    pub lifetime: &'static str,
}

impl IssuedSecret {
    /// The desired Secret: the one named in the spec, or else one named after the resource.
    #[must_use]
    pub fn wanted(&self, resource: &Resource) -> Key {
        let named = resource.spec_str(&format!("/{}/name", self.field)).filter(|name| !name.is_empty());
        Key::new(&resource.metadata.namespace, named.unwrap_or(&resource.metadata.name))
    }

    /// The Secret recorded in the resource's status, or else the one that its predecessor left.
    #[must_use]
    pub fn recorded(&self, resource: &Resource) -> Option<Key> {
        let inherited = || self.once.and(resource.annotation(crate::names::issued::PREVIOUS_SECRET));
        let name = resource.status_str(&format!("/{}", self.status)).or_else(inherited)?;
        Some(Key::new(&resource.metadata.namespace, name))
    }
}

/// The type of a Kubernetes object whose data a resource reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Source {
    /// A ConfigMap.
    ConfigMap,
    /// A Secret.
    Secret,
}

impl Source {
    /// The kind, as written in `kind:`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ConfigMap => "ConfigMap",
            Self::Secret => "Secret",
        }
    }
}

/// A spec field that selects a value of a ConfigMap or Secret in the resource's namespace. In a cluster-scoped kind, the
/// field also names the namespace.
#[derive(Clone, Copy, Debug)]
pub struct Input {
    /// Path of the spec field, in the form of [`Reference::field`]. Its value is an object with `name` and `key`.
    pub field: &'static str,
    /// The type of the object that it names.
    pub source: Source,
    /// Path of a spec field with further keys that the object must have.
    pub keys: Option<&'static str>,
    /// JSON pointer to the value in a JSON body. In a list, `{name}` stands for the `name` of the item.
    pub wire: Option<&'static str>,
    /// JSON pointer into the body. No write that has a value there is sent without this input.
    pub required_with: Option<&'static str>,
    /// Whether a read returns the value. The client replaces it with its digest, which is compared.
    pub returned: bool,
    /// Set if Cloudflare keeps the value of an existing object, so that a change is refused. A returned value then counts only
    /// if it is the sent one, or that without its key. The text is the advice.
    pub fixed: Option<&'static str>,
    /// The input that this one is a proof for. Both are sent only while that one is new or has changed.
    pub proves: Option<&'static str>,
    /// The reason reported while the object does not exist.
    pub not_found: Reason,
    /// The reason reported while the object lacks a key.
    pub key_missing: Reason,
}

impl Input {
    /// Whether only a create sends the value, and no read returns it.
    #[must_use]
    pub const fn is_create_only(&self) -> bool {
        self.fixed.is_some() && !self.returned
    }

    /// The reasons that a resource reports while it cannot use the value.
    #[must_use]
    pub const fn reasons(&self) -> [Reason; 3] {
        [self.not_found, self.key_missing, Reason::BindingSecretNotAllowed]
    }

    /// Returns each place where the spec sets this field, with the object that it names.
    pub fn targets(&self, resource: &Resource) -> impl Iterator<Item = (Cow<'static, str>, Key)> {
        let namespace = &resource.metadata.namespace;
        named(&resource.spec, self.field, namespace, namespace.is_empty())
    }

    /// Returns the keys that the object named at `place` must have, each with the spec field that requires it.
    pub fn required_keys<'r>(&self, resource: &'r Resource, place: &str) -> Vec<(String, &'r str)> {
        let own = places(&resource.spec, self.field).filter(|(at, _)| at == place);
        let own = own.filter_map(|(at, value)| Some((format!("{at}.key"), value.get("key")?.as_str()?)));
        let further = self.keys.into_iter().flat_map(|keys| places(&resource.spec, keys));
        own.chain(further.filter_map(|(at, key)| Some((at.into_owned(), key.as_str()?)))).collect()
    }
}

impl Reference {
    /// Returns each place where the spec sets this reference, such as `zoneRef` or `bindings[2].kvNamespaceRef`, with
    /// the resource that it names.
    pub fn targets(&self, resource: &Resource) -> impl Iterator<Item = (Cow<'static, str>, Key)> {
        let is_cluster_wide = crate::kind(self.kind).is_some_and(|kind| kind.scope == Scope::Cluster);
        let namespace = &resource.metadata.namespace;
        named(&resource.spec, self.field, if is_cluster_wide { "" } else { namespace }, self.grants.is_some())
    }

    /// Returns the objects of a spec that have either this reference or [`Self::by_id`], each with its path.
    pub fn holders<'s>(
        &self,
        spec: &'s Value,
    ) -> impl Iterator<Item = (Cow<'static, str>, &'s Value)> + use<'s> {
        self.by_id.and(self.field.rsplit_once('.')).into_iter().flat_map(|(outer, _)| places(spec, outer))
    }

    /// Returns the values of [`Self::by_id`], each with the path of the object that has it.
    pub fn plain_ids<'s>(&self, spec: &'s Value) -> impl Iterator<Item = (Cow<'static, str>, &'s str)> {
        self.holders(spec).filter_map(|(place, holder)| Some((place, holder[self.by_id?].as_str()?)))
    }

    /// Returns the value of [`Self::by_name`], which may be a list of one.
    #[must_use]
    pub fn plain_name<'r>(&self, resource: &'r Resource) -> Option<&'r str> {
        let (_, value) = places(&resource.spec, self.by_name?).next()?;
        value.get(0).unwrap_or(value).as_str()
    }

    /// Returns the target's namespace if it is not the resource's own.
    #[must_use]
    pub fn other_namespace<'r>(&self, resource: &'r Resource) -> Option<&'r str> {
        let namespace = self.grants.and_then(|_| resource.spec[self.field]["namespace"].as_str());
        namespace.filter(|namespace| !namespace.is_empty() && *namespace != resource.metadata.namespace)
    }
}

fn named(
    spec: &Value,
    path: &'static str,
    namespace: &str,
    may_leave: bool,
) -> impl Iterator<Item = (Cow<'static, str>, Key)> {
    places(spec, path).filter_map(move |(place, value)| {
        let name = value.get("name")?.as_str().filter(|name| !name.is_empty())?;
        let other = value["namespace"].as_str().filter(|other| may_leave && !other.is_empty());
        Some((place, Key::new(other.unwrap_or(namespace), name)))
    })
}

/// Returns the values at a path such as `field`, `outer.list[]` or `list[].inner[].field`, each with its concrete path.
fn places<'s>(spec: &'s Value, path: &'static str) -> impl Iterator<Item = (Cow<'static, str>, &'s Value)> {
    let listed = if path.contains(['[', '.']) { in_lists(spec, path) } else { Vec::new() };
    let listed = listed.into_iter().map(|(place, value)| (place.into(), value));
    spec.get(path).map(|value| (Cow::Borrowed(path), value)).into_iter().chain(listed)
}

fn in_lists<'s>(outer: &'s Value, path: &str) -> Vec<(String, &'s Value)> {
    let at = |path: &str| path.split('.').filter(|name| !name.is_empty()).try_fold(outer, Value::get);
    let Some((list, rest)) = path.split_once("[]") else {
        return Vec::from_iter(at(path).map(|value| (path.to_owned(), value)));
    };
    let items = at(list).and_then(Value::as_array).into_iter().flatten().enumerate();
    let found = items.flat_map(|(at, item)| {
        in_lists(item, rest).into_iter().map(move |(place, value)| (format!("{list}[{at}]{place}"), value))
    });
    found.collect()
}
