//! Holds the Kubernetes objects and the public addresses that DNSPublishers and DNSRecords use.
//!
//! A kind is watched only from the time that a resource first uses it. Routing has its own copies, without the labels,
//! annotations and addresses that matter here.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use kinds::hooks::external_dns::PREFIXES;
use kinds::json::{as_items, as_text};
use kinds::table::Lifecycle;
use kinds::{Key, Kind, Resource, names};
use serde_json::{Value, json};

use crate::model::followed::{CONTENT, CONTENT_FROM};
use crate::model::{End, Lookup, Member, MemberId, selector};

use crate::routing::model::{SERVICE, Watched};
use crate::routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use crate::routing::source::ingress::INGRESS;

pub(super) const GRPC_ROUTE: Watched = Watched { kind: "GRPCRoute", plural: "GRPCRoutes", ..HTTP_ROUTE };

pub(super) const DNS_ENDPOINT: Watched = Watched {
    kind: "DNSEndpoint",
    plural: "DNSEndpoints",
    api_version: "externaldns.k8s.io/v1alpha1",
    ..HTTP_ROUTE
};

/// Each kind, with its field in a DNSPublisher's `sources` and in a DNSRecord's `contentFrom`.
pub const KINDS: [(Watched, &str, &str); 6] = [
    (HTTP_ROUTE, "httpRoutes", ""),
    (GRPC_ROUTE, "grpcRoutes", ""),
    (INGRESS, "ingresses", "ingressRef"),
    (SERVICE, "services", "serviceRef"),
    (DNS_ENDPOINT, "dnsEndpoints", ""),
    (GATEWAY, "", "gatewayRef"),
];

/// The record types that can follow the public address. Each stands for a kind with one object.
pub const PUBLIC: [&str; 2] = ["A", "AAAA"];

/// A kind that a resource uses, and the object if it uses only one.
pub type Use = (&'static str, Option<Key>);

#[derive(Clone, Debug)]
struct Row {
    /// The pruned object, without its version.
    json: Box<[u8]>,
    version: u64,
    /// False for a Service without an annotation of external-dns.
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
    /// Counts the changes to objects that may have hosts.
    pub changes: u64,
    /// Whether other objects may exist besides these, as in a plan without a cluster. Nothing is removed then.
    pub is_partial: bool,
}

/// Returns the kind with this name, if it can be a source.
#[must_use]
pub fn kind(name: &str) -> Option<Watched> {
    KINDS.iter().map(|(of, ..)| *of).find(|of| of.kind == name)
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
    let (spec, mut all) = (&resource.spec, Vec::new());
    if kind.lifecycle == Lifecycle::Publishing {
        all.extend(KINDS.iter().filter(|it| spec["sources"][it.1].is_object()).map(|it| (it.0.kind, None)));
        let has_routes = all.iter().any(|(kind, _)| [HTTP_ROUTE.kind, GRPC_ROUTE.kind].contains(kind));
        all.extend(has_routes.then_some((GATEWAY.kind, None)));
    } else if let Some(from) = spec.get(CONTENT_FROM) {
        let key = |field: &str| Some(Key::new(&resource.metadata.namespace, from[field]["name"].as_str()?));
        all.extend(KINDS.iter().filter_map(|it| Some((it.0.kind, Some(key(it.2)?)))));
        let family = PUBLIC.into_iter().find(|it| spec["type"] == *it && from.get("publicIP").is_some());
        all.extend(family.map(|it| (it, None)));
    }
    all
}

/// The value of an annotation of external-dns.
pub(super) fn annotation<'r>(object: &'r Resource, name: &str) -> Option<&'r str> {
    PREFIXES
        .iter()
        .find_map(|prefix| object.metadata.annotations.get(&format!("{prefix}{name}")))
        .map(String::as_str)
}

/// The type of the record that points at a target.
pub(super) fn type_of(target: &str) -> &'static str {
    target.parse().map_or("CNAME", |ip: IpAddr| if ip.is_ipv4() { "A" } else { "AAAA" })
}

/// The IP addresses and hostnames of a Service, Ingress or Gateway.
pub(super) fn addresses(object: &Resource) -> Vec<&str> {
    let balancers = as_items(&object.status["loadBalancer"]["ingress"])
        .iter()
        .flat_map(|it| [&it["ip"], &it["hostname"]]);
    let mut all = Vec::from_iter(as_items(&object.spec["externalIPs"]));
    if all.is_empty() {
        all.extend(balancers.chain(as_items(&object.status["addresses"]).iter().map(|it| &it["value"])));
    }
    all.into_iter().map(as_text).filter(|it| !it.is_empty()).collect()
}

/// Drops what is never read, so that it takes no memory and its changes wake nothing.
fn prune(object: &mut Resource) {
    let keep = |value: &mut Value, names: &[&str]| {
        value.as_object_mut().into_iter().for_each(|it| it.retain(|name, _| names.contains(&&**name)));
    };
    let each = |value: &mut Value, name: &str, change: &dyn Fn(&mut Value)| {
        value.get_mut(name).and_then(Value::as_array_mut).into_iter().flatten().for_each(change);
    };
    let Resource { metadata, spec, status } = object;
    (metadata.resource_version, metadata.generation, metadata.finalizers) = Default::default();
    selector::prune(metadata, |key| {
        key.starts_with(names::GROUP) || PREFIXES.iter().any(|it| key.starts_with(it))
    });
    keep(
        spec,
        &[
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
        ],
    );
    each(spec, "rules", &|rule| keep(rule, &["host"]));
    keep(status, &["addresses", "loadBalancer", "parents"]);
    each(status, "parents", &|parent| {
        let verdict = as_items(&parent["conditions"]).iter().find(|it| it["type"] == "Accepted");
        *parent = json!({ "parentRef": parent["parentRef"], "accepted": verdict.map(|it| &it["status"]) });
    });
}

impl Sources {
    /// Notes what a resource uses now.
    pub fn set_uses(&mut self, member: &MemberId, uses: Vec<Use>) {
        uses.iter().for_each(|(kind, _)| _ = self.stores.entry(kind).or_default());
        _ = if uses.is_empty() { self.users.remove(member) } else { self.users.insert(member.clone(), uses) };
    }

    /// Whether a resource has used a kind since it was last forgotten.
    #[must_use]
    pub fn is_needed(&self, kind: &str) -> bool {
        self.stores.contains_key(kind)
    }

    /// Forgets a kind unless a resource uses it. Returns whether it did.
    pub fn forget(&mut self, kind: &str) -> bool {
        !self.users.values().flatten().any(|it| it.0 == kind) && self.stores.remove(kind).is_some()
    }

    /// Whether every kind in use has been listed, or has failed.
    #[must_use]
    pub fn is_synced(&self) -> bool {
        self.stores.values().all(|store| store.state != Lookup::Unread)
    }

    fn users(&self, kind: &str, is_affected: impl Fn(Option<&Key>) -> bool) -> BTreeSet<MemberId> {
        let is_user = |all: &[Use]| all.iter().any(|(of, key)| *of == kind && is_affected(key.as_ref()));
        self.users.iter().filter(|(_, all)| is_user(all)).map(|(member, _)| member.clone()).collect()
    }

    /// Stores an object, or without one its deletion. Returns the resources to reconcile.
    pub fn take(&mut self, kind: &'static str, key: &Key, object: Option<Resource>) -> BTreeSet<MemberId> {
        let row = object.map(|mut object| {
            let version = object.metadata.resource_version.parse().unwrap_or_default();
            let is_annotated =
                object.metadata.annotations.keys().any(|key| PREFIXES.iter().any(|it| key.starts_with(it)));
            prune(&mut object);
            let json = serde_json::to_vec(&object).unwrap_or_default().into();
            Row { json, version, may_have_hosts: is_annotated || kind != SERVICE.kind }
        });
        let store = self.stores.entry(kind).or_default();
        let before = store.rows.remove(key);
        let is_same = before.as_ref().map(|it| &it.json) == row.as_ref().map(|it| &it.json);
        let may_have_hosts = before.iter().chain(&row).any(|it| it.may_have_hosts);
        store.rows.extend(row.map(|row| (key.clone(), row)));
        if is_same || store.state.found().is_none() {
            return BTreeSet::new();
        }
        self.changes += u64::from(may_have_hosts);
        self.users(kind, |one| one.map_or(may_have_hosts, |one| one == key))
    }

    /// Completes a list that had these objects, or notes why the kind cannot be listed. Returns the resources to reconcile.
    pub fn listed(&mut self, kind: &'static str, held: Result<&BTreeSet<Key>, String>) -> BTreeSet<MemberId> {
        let store = self.stores.entry(kind).or_default();
        let (count, state) = (
            store.rows.len(),
            held.as_ref().map_or_else(|why| Lookup::Unknown(why.clone()), |_| Lookup::Found(())),
        );
        store.rows.retain(|key, _| held.as_ref().map_or(true, |held| held.contains(key)));
        if std::mem::replace(&mut store.state, state) == store.state && count == store.rows.len() {
            return BTreeSet::new();
        }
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
        let (object, uses) = (&member.object, uses(member.kind, &member.object));
        if let Some(content) = object.status[CONTENT].as_str().filter(|_| object.is_deleting()) {
            member.followed = Lookup::Found(content.to_owned());
        } else if member.kind.lifecycle == Lifecycle::Publishing && member.unwatched.is_some() {
            // The operator that watches its account reports on it.
            member.progress.end = Some(End::Stale);
        } else if !object.is_deleting() && uses.iter().any(|(kind, _)| *self.state(kind) == Lookup::Unread) {
            // The end of the first list queues it. Until then, its status is kept.
            member.progress.end = Some(End::Stale);
        } else if let Some(used) = uses.first().filter(|_| object.spec.get(CONTENT_FROM).is_some()) {
            member.followed =
                self.address(used, as_text(&object.spec["type"])).map_or_else(Lookup::Unknown, Lookup::Found);
        }
    }

    fn address(&self, (kind, key): &Use, record_type: &str) -> Result<String, String> {
        let Some(key) = key else { return self.public.get(kind).cloned().unwrap_or(Err(String::new())) };
        if let Lookup::Unknown(why) = self.state(kind) {
            return Err(why.clone());
        }
        let missing = || format!("{kind} {key} does not exist; create it, or correct spec.{CONTENT_FROM}");
        let object = self.get(kind, key).ok_or_else(missing)?;
        let all = addresses(&object);
        match (all.iter().find(|it| type_of(it) == record_type), all.first()) {
            (Some(address), _) => Ok((*address).to_owned()),
            (None, Some(other)) => {
                Err(format!("{kind} {key} has the address {other}, which needs type {}", type_of(other)))
            }
            (None, None) => Err(format!(
                "{kind} {key} has no address in its status; check its controller or load balancer"
            )),
        }
    }
}

/// Reads the answer of a lookup service: an address alone, or in a line `ip=ADDRESS` as in Cloudflare's trace.
/// Fails unless it is a public address for this record type.
pub fn public_address(answer: &str, record_type: &str) -> Result<String, String> {
    let text = answer.lines().find_map(|line| line.strip_prefix("ip=")).unwrap_or(answer).trim();
    let address: IpAddr = text.parse().map_err(|_| "its answer is not an IP address".to_owned())?;
    let is_private = match address.to_canonical() {
        IpAddr::V4(it) => {
            it.is_private()
                || it.is_link_local()
                || matches!(it.octets(), [0 | 127 | 224.., ..] | [100, 64..128, ..])
        }
        // Only 2000::/3 is routed globally.
        IpAddr::V6(it) => it.segments()[0] >> 13 != 1,
    };
    match type_of(text) == record_type {
        _ if is_private => Err(format!("it answers {address}, which is not a public address")),
        false => Err(format!("it answers {address}, which does not fit type {record_type}")),
        true => Ok(address.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_public_address_of_the_right_family_is_followed() {
        assert_eq!(public_address("203.0.113.7\n", "A").unwrap(), "203.0.113.7");
        assert_eq!(public_address("fl=1\nip=2001:DB8:0::1\nts=2\n", "AAAA").unwrap(), "2001:db8::1");
        for answer in
            ["10.0.0.1", "100.64.0.1", "127.0.0.1", "169.254.0.1", "0.0.0.0", "2001:db8::1", "<html>", ""]
        {
            assert!(public_address(answer, "A").is_err(), "{answer}");
        }
        for answer in ["fd00::1", "fe80::1", "::1", "::ffff:10.0.0.1", "203.0.113.7"] {
            assert!(public_address(answer, "AAAA").is_err(), "{answer}");
        }
    }
}
