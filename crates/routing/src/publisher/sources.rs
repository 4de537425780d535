//! Holds the Kubernetes objects and the public addresses that DNSPublishers and DNSRecords use.
//!
//! A kind is watched only from the time that a resource first uses it. Routing has its own copies, without the labels,
//! annotations and addresses that matter here.

use std::collections::{BTreeMap, BTreeSet};

use kinds::address::is_private_text;
use kinds::json::{as_text, items};
use kinds::table::Lifecycle;
use kinds::{Key, Kind, Resource, names};
use model::dns::publisher_filters::type_of;
use model::followed::{CONTENT, CONTENT_FROM};
use model::{End, Lookup, Member, MemberId, selector};
use serde_json::{Value, json};

use super::annotations::{self, is_of_external_dns};
use super::config_maps::ConfigMaps;
use super::source_kinds::{CONFIG_MAPS, KINDS, SourceKind};
use crate::source::gateway::objects::{GATEWAY, GRPC_ROUTE, HTTP_ROUTE};
use crate::types::{SERVICE, Watched};

/// The fields of a spec that are read, in any of these kinds.
const SPEC_FIELDS: [&str; 10] = [
    "endpoints",
    "externalIPs",
    "externalName",
    "hostnames",
    "ingressClassName",
    "listeners",
    "parentRefs",
    "rules",
    "tls",
    "type",
];

/// The labels of each Namespace.
pub(super) type Namespaces = BTreeMap<String, BTreeMap<String, String>>;

/// The record types that can follow the public address. Each stands for a kind with one object.
pub const PUBLIC: [&str; 2] = ["A", "AAAA"];

/// A kind that a resource uses, and the object if it uses only one.
pub type Use = (&'static str, Option<Key>);

#[derive(Clone, Debug)]
struct Row {
    /// The pruned object, without its version.
    json: Box<[u8]>,
    version: u64,
    /// False for a Service without an annotation of external-dns, or an unknown one of kflare.
    may_have_hosts: bool,
}

#[derive(Clone, Debug, Default)]
struct Store {
    rows: BTreeMap<Key, Row>,
    state: Lookup<()>,
}

/// The objects, and the resources that use them.
#[derive(Clone, Debug, Default)]
pub struct Sources {
    stores: BTreeMap<&'static str, Store>,
    users: BTreeMap<MemberId, Vec<Use>>,
    public: BTreeMap<&'static str, Result<String, String>>,
    /// The ConfigMaps of each DNSPublisher, from its last reconcile.
    pub config_maps: BTreeMap<Key, ConfigMaps>,
    /// Counts the changes to objects that may have hosts.
    pub changes: u64,
    /// Whether other objects may exist besides these, as in a plan without a cluster. Nothing is removed then.
    pub is_partial: bool,
}

/// Explains why a kind cannot be listed, given the HTTP status.
#[must_use]
pub fn unlisted(of: Watched, status: u16) -> String {
    let Watched { plural, api_version, .. } = of;
    match status {
        403 => format!("kflare may not list {plural}; upgrade its roles, or grant it list and watch"),
        404 => format!(
            "the cluster has no {plural} in {api_version}; install their CRD, or remove them from the spec"
        ),
        _ => format!("{plural} cannot be listed at the moment"),
    }
}

/// Returns what a resource uses.
#[must_use]
pub fn uses(kind: &Kind, resource: &Resource) -> Vec<Use> {
    let spec = &resource.spec;
    let mut uses = Vec::new();
    if kind.lifecycle == Lifecycle::Publishing {
        for SourceKind { watched, sources_field, .. } in KINDS {
            if sources_field.is_some_and(|field| spec["sources"][field].is_object()) {
                uses.push((watched.kind, None));
            }
        }
        // Routes get their addresses from Gateways.
        if uses.iter().any(|(kind, _)| [HTTP_ROUTE.kind, GRPC_ROUTE.kind].contains(kind)) {
            uses.push((GATEWAY.kind, None));
        }
    } else if let Some(from) = spec.get(CONTENT_FROM) {
        for SourceKind { watched, reference_field, .. } in KINDS {
            if let Some(name) = reference_field.and_then(|field| from[field]["name"].as_str()) {
                uses.push((watched.kind, Some(Key::new(&resource.metadata.namespace, name))));
            }
        }
        if from.get("publicIP").is_some()
            && let Some(family) = PUBLIC.into_iter().find(|family| spec["type"] == *family)
        {
            uses.push((family, None));
        }
    }
    uses
}

/// The IP addresses and hostnames of a Service, Ingress or Gateway.
pub(super) fn addresses(object: &Resource) -> Vec<&str> {
    let mut all = Vec::from_iter(items(&object.spec, "externalIPs"));
    if all.is_empty() {
        for balancer in items(&object.status["loadBalancer"], "ingress") {
            all.extend([&balancer["ip"], &balancer["hostname"]]);
        }
        all.extend(items(&object.status, "addresses").iter().map(|address| &address["value"]));
    }
    all.into_iter().map(as_text).filter(|address| !address.is_empty()).collect()
}

impl Row {
    fn new(kind: &str, mut object: Resource) -> Self {
        let version = object.metadata.resource_version.parse().unwrap_or_default();
        let is_annotated = object.metadata.annotations.keys().any(|key| is_of_external_dns(key))
            || annotations::unknown(&object).next().is_some();
        prune(&mut object);
        let json = serde_json::to_vec(&object).unwrap_or_default().into();
        Self { json, version, may_have_hosts: is_annotated || kind != SERVICE.kind }
    }
}

/// Drops what is never read, so that it takes no memory and its changes wake nothing.
fn prune(Resource { metadata, spec, status }: &mut Resource) {
    (metadata.resource_version, metadata.generation, metadata.finalizers) = Default::default();
    selector::prune(metadata, |key| key.starts_with(names::GROUP) || is_of_external_dns(key));
    keep_fields(spec, &SPEC_FIELDS);
    for rule in items_mut(spec, "rules") {
        keep_fields(rule, &["host"]);
    }
    keep_fields(status, &["addresses", "loadBalancer", "parents"]);
    for parent in items_mut(status, "parents") {
        let condition = items(parent, "conditions").iter().find(|condition| condition["type"] == "Accepted");
        let accepted = condition.map(|condition| &condition["status"]);
        *parent = json!({ "parentRef": parent["parentRef"], "accepted": accepted });
    }
}

fn keep_fields(value: &mut Value, names: &[&str]) {
    if let Some(fields) = value.as_object_mut() {
        fields.retain(|name, _| names.contains(&name.as_str()));
    }
}

fn items_mut<'v>(object: &'v mut Value, field: &str) -> &'v mut [Value] {
    object.get_mut(field).and_then(Value::as_array_mut).map_or(&mut [], Vec::as_mut_slice)
}

impl Sources {
    /// Notes what a resource uses now.
    pub fn set_uses(&mut self, member: &MemberId, uses: Vec<Use>) {
        for (kind, _) in &uses {
            self.stores.entry(kind).or_default();
        }
        if uses.is_empty() {
            self.users.remove(member);
        } else {
            self.users.insert(member.clone(), uses);
        }
    }

    /// Whether a resource has used a kind since it was last forgotten.
    #[must_use]
    pub fn is_needed(&self, kind: &str) -> bool {
        self.stores.contains_key(kind)
    }

    /// Forgets a kind unless a resource uses it. Returns whether it did.
    pub fn forget(&mut self, kind: &str) -> bool {
        !self.users.values().flatten().any(|(used, _)| *used == kind) && self.stores.remove(kind).is_some()
    }

    /// Whether every kind in use has been listed, or has failed.
    #[must_use]
    pub fn is_synced(&self) -> bool {
        self.stores.values().all(|store| store.state != Lookup::Unread)
    }

    /// Whether all that a publisher uses has been read, or has failed.
    #[must_use]
    pub fn is_synced_for(&self, publisher: &Resource) -> bool {
        let has_lists = publisher.spec["sources"][CONFIG_MAPS].is_array();
        self.is_synced() && (!has_lists || self.config_maps.contains_key(&publisher.key()))
    }

    fn users(&self, kind: &str, is_affected: impl Fn(Option<&Key>) -> bool) -> BTreeSet<MemberId> {
        let is_user = |all: &[Use]| all.iter().any(|(of, key)| *of == kind && is_affected(key.as_ref()));
        self.users.iter().filter(|(_, all)| is_user(all)).map(|(member, _)| member.clone()).collect()
    }

    /// Stores an object, or without one its deletion. Returns the resources to reconcile.
    pub fn take(&mut self, kind: &'static str, key: &Key, object: Option<Resource>) -> BTreeSet<MemberId> {
        let rows = &mut self.stores.entry(kind).or_default().rows;
        let (old, new) = (rows.remove(key), object.map(|object| Row::new(kind, object)));
        let is_same = old.as_ref().map(|row| &row.json) == new.as_ref().map(|row| &row.json);
        let may_have_hosts = old.iter().chain(&new).any(|row| row.may_have_hosts);
        if let Some(row) = new {
            rows.insert(key.clone(), row);
        }
        // The end of the first list queues all users at once.
        if is_same || self.state(kind).found().is_none() {
            return BTreeSet::new();
        }
        if may_have_hosts {
            self.changes += 1;
        }
        self.users(kind, |used| used.map_or(may_have_hosts, |used| used == key))
    }

    /// Completes a list that had these objects, or notes why the kind cannot be listed. Returns the resources to reconcile.
    pub fn listed(&mut self, kind: &'static str, keys: Result<&BTreeSet<Key>, String>) -> BTreeSet<MemberId> {
        let store = self.stores.entry(kind).or_default();
        let old_count = store.rows.len();
        let state = match keys {
            Ok(keys) => {
                store.rows.retain(|key, _| keys.contains(key));
                Lookup::Found(())
            }
            Err(why) => Lookup::Unknown(why),
        };
        if store.state == state && store.rows.len() == old_count {
            return BTreeSet::new();
        }
        store.state = state;
        self.changes += 1;
        self.users(kind, |_| true)
    }

    /// Whether a kind has been listed, and its watch has not failed for good since.
    #[must_use]
    pub fn state(&self, kind: &str) -> &Lookup<()> {
        self.stores.get(kind).map_or(&Lookup::Unread, |store| &store.state)
    }

    /// Whether the watch has delivered this version of an object, or a later one.
    #[must_use]
    pub fn has_seen(&self, kind: &str, key: &Key, version: &str) -> bool {
        let row = self.stores.get(kind).and_then(|store| store.rows.get(key));
        row.is_some_and(|row| row.version >= version.parse().unwrap_or_default())
    }

    /// Stores the public address for a type in [`PUBLIC`], or why it is unknown. Returns the resources to reconcile.
    pub fn set_public(&mut self, kind: &'static str, address: Result<String, String>) -> BTreeSet<MemberId> {
        let before = std::mem::replace(&mut self.stores.entry(kind).or_default().state, Lookup::Found(()));
        let is_new = self.public.insert(kind, address.clone()) != Some(address);
        self.users(kind, |_| is_new || before == Lookup::Unread)
    }

    /// One object.
    #[must_use]
    pub fn get(&self, kind: &str, key: &Key) -> Option<Resource> {
        serde_json::from_slice(&self.stores.get(kind)?.rows.get(key)?.json).ok()
    }

    /// The objects of a kind that may have hosts.
    pub(super) fn all(&self, kind: &str) -> impl Iterator<Item = Resource> {
        let rows = self.stores.get(kind).into_iter().flat_map(|store| store.rows.values());
        rows.filter(|row| row.may_have_hosts).filter_map(|row| serde_json::from_slice(&row.json).ok())
    }

    /// Gives a member the address that it follows. One that is being deleted keeps the content that it has.
    pub fn fill(&self, member: &mut Member) {
        let object = &member.object;
        let uses = uses(member.kind, object);
        if object.is_deleting()
            && let Some(content) = object.status[CONTENT].as_str()
        {
            member.related.followed = Lookup::Found(content.to_owned());
        } else if member.kind.lifecycle == Lifecycle::Publishing && member.related.unwatched.is_some() {
            // The operator that watches its account reports on it.
            member.progress.end = Some(End::Stale);
        } else if !object.is_deleting() && uses.iter().any(|(kind, _)| *self.state(kind) == Lookup::Unread) {
            // The end of the first list queues it. Until then, its status is kept.
            member.progress.end = Some(End::Stale);
        } else if object.spec.get(CONTENT_FROM).is_some()
            && let Some(used) = uses.first()
        {
            match self.addresses_for(used, as_text(&object.spec["type"])) {
                Ok(all) => {
                    let (address, remark) = choose(&all, as_text(&object.status[CONTENT]));
                    (member.related.followed, member.related.followed_remark) =
                        (Lookup::Found(address.to_owned()), remark);
                }
                Err(why) => member.related.followed = Lookup::Unknown(why),
            }
        }
    }

    /// Returns the addresses of a source that fit a record type. Fails if there is none.
    fn addresses_for(&self, (kind, key): &Use, record_type: &str) -> Result<Vec<String>, String> {
        let Some(key) = key else {
            return Ok(vec![self.public.get(kind).cloned().unwrap_or(Err(String::new()))?]);
        };
        if let Lookup::Unknown(why) = self.state(kind) {
            return Err(why.clone());
        }
        let missing = || format!("{kind} {key} does not exist; create it, or correct spec.{CONTENT_FROM}");
        let object = self.get(kind, key).ok_or_else(missing)?;
        let (fitting, others): (Vec<_>, Vec<_>) =
            addresses(&object).into_iter().partition(|address| type_of(address) == record_type);
        if !fitting.is_empty() {
            Ok(fitting.into_iter().map(str::to_owned).collect())
        } else if let Some(other) = others.first() {
            Err(format!("{kind} {key} has the address {other}, which needs type {}", type_of(other)))
        } else if *kind == SERVICE.kind && object.spec["type"] != names::routing::LOAD_BALANCER_TYPE {
            Err(format!("{kind} {key} has no load balancer; set its type to LoadBalancer"))
        } else {
            Err(format!("{kind} {key} has no address in its status; check its controller or load balancer"))
        }
    }
}

/// Chooses the first public address, or else the first. A record that has the first keeps it, with a warning.
fn choose<'a>(all: &'a [String], current: &str) -> (&'a str, Option<String>) {
    let first = all.first().map_or("", String::as_str);
    match all.iter().find(|address| !is_private_text(address)) {
        Some(public) if public != first && first == current => {
            let remark = format!(
                "the record keeps the private address {first}, although its source also has {public}; to move it there, \
                 apply it once with that address as spec.content"
            );
            (first, Some(remark))
        }
        Some(public) => (public, None),
        None => (first, None),
    }
}
