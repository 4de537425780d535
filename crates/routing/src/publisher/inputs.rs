//! Takes the snapshot of the cluster that one reconcile of a DNSPublisher plans from.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::address::is_private_text;
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::routing::RECORD_KIND;
use kinds::{Reason, Resource, names};
use model::dns::namespaces::HostHolders;
use model::dns::zone::Zone;
use model::dns::{Publishers, list_publishers};
use model::former_holders::Leaving;
use model::private_network::ensure_origin_granted;
use model::published::WhyKept;
use model::resources::Resources;
use model::{Hold, Lookup, Member, RouteKey, namespace_lists, policy};

use super::annotations::FilteredAnnotations;
use super::config_maps::ConfigMaps;
use super::endpoints::translate;
use super::hidden::Hidden;
use super::memory::digest;
use super::settings::PublisherSettings;
use super::source::Source;
use super::sources::{Namespaces, Sources, uses};
use super::{listed, tenants, unmatched};
use crate::index::Index;
use crate::source::gateway::objects::GATEWAY;
use crate::types::{Moment, WatchScope};

/// The state of the operator that a publisher plans from.
pub struct ClusterState<'a> {
    /// The objects to publish.
    pub sources: &'a Sources,
    /// kflare's resources.
    pub resources: &'a dyn Resources,
    /// The state of routing, if it runs.
    pub routing: Option<&'a Index>,
    /// The resources that hold hosts. `None` until they have been listed.
    pub holders: Option<HostHolders>,
    /// The labels of each Namespace.
    pub namespaces: &'a Namespaces,
    /// The part of the cluster that is watched.
    pub scope: WatchScope,
    /// A number that changes when something else than the sources affects the publisher's hosts.
    pub external_changes: u64,
    /// Whether this is a dry run, in which nothing waits.
    pub is_preview: bool,
    /// The current time.
    pub now: Moment,
}

/// The inputs of one reconcile, apart from what it reads in Cloudflare.
pub(super) struct Inputs {
    pub(super) publisher: RouteKey,
    pub(super) settings: PublisherSettings,
    /// Oldest first.
    pub(super) sources: Vec<Source>,
    /// The warnings about filters that name something that the cluster does not have.
    pub(super) unmatched: Vec<String>,
    pub(super) hidden: Hidden,
    /// Why one of the publisher's ConfigMaps cannot be used.
    pub(super) unreadable: Option<String>,
    /// The hosts whose records may be replaced without a TXT record.
    pub(super) adopted: BTreeSet<String>,
    /// The value of `kflare.dev/take-from`.
    pub(super) take_from: Option<String>,
    /// The hosts that routes serve through a tunnel, each with its route.
    pub(super) route_hosts: BTreeMap<String, RouteKey>,
    /// The resources and routes that hold hosts.
    pub(super) holders: HostHolders,
    /// The cluster's other DNSPublishers.
    pub(super) publishers: Publishers,
    /// The records that other writers have offered.
    pub(super) leaving: Leaving,
    pub(super) scope: WatchScope,
    /// Whether `--host-ownership` gives each host to one namespace.
    pub(super) has_tenants: bool,
    pub(super) is_observed: bool,
    pub(super) is_preview: bool,
    pub(super) now: Moment,
    pub(super) external_changes: u64,
    /// For each host, a digest of what its objects ask for.
    host_digests: BTreeMap<String, u64>,
    /// A digest of the inputs that concern every zone.
    common_digest: u64,
}

impl Inputs {
    /// Fails if nothing can be published.
    pub(super) fn new(member: &Member, cluster: ClusterState<'_>) -> Result<Self, Hold> {
        let object = &member.object;
        let mut settings =
            PublisherSettings::of(object).map_err(|why| Hold::new(Reason::InvalidSpec, why))?;
        ensure_sources_are_listed(member, &cluster)?;
        let shares_records = check_older_publishers(member, &settings, &cluster)?;
        let holders = holders(&cluster)?;
        let filters = unmatched::in_cluster(&settings, cluster.sources, cluster.namespaces);
        let mut unmatched = unmatched::on_publisher(object, &settings);
        unmatched.extend(filters.into_iter().map(|filter| filter.message));
        let config_maps = cluster.sources.config_maps.get(&object.key());
        let unreadable = config_maps.and_then(ConfigMaps::failure).cloned();
        let may_miss_objects = shares_records || cluster.sources.is_partial || unreadable.is_some();
        if may_miss_objects {
            // A record that no object asks for here may still be needed.
            settings.deletes = false;
        }
        let publishers = list_publishers(cluster.resources);
        let filtered = FilteredAnnotations::of(&publishers, cluster.sources.all(GATEWAY.kind));
        let mut sources =
            translate(&mut settings, cluster.sources, config_maps, cluster.namespaces, &filtered);
        let hidden = Hidden::find(object, &settings, &sources, cluster.sources, cluster.namespaces);
        for source in &mut sources {
            check_account(source, member, cluster.namespaces);
        }
        let is_observed = policy::is_observed(member);
        let frozen =
            Vec::from_iter(sources.iter().filter(|source| source.frozen.is_some()).map(|source| &source.key));
        let metadata = (object.metadata.generation, &object.metadata.annotations);
        let adopted = object.annotation(ADOPT_HOSTS).unwrap_or_default().split([',', ' ', '\n']);
        let (key, (route_hosts, leaving)) = (object.key(), other_writers(&cluster, &sources));
        Ok(Self {
            publisher: RouteKey { namespace: key.namespace, name: key.name, kind: member.kind.name },
            common_digest: digest(&(
                metadata,
                is_observed,
                frozen,
                settings.deletes,
                &hidden,
                cluster.external_changes,
                member.related.awaited.len(),
            )),
            host_digests: host_digests(&sources, &holders),
            adopted: adopted.map(str::to_ascii_lowercase).collect(),
            take_from: object.annotation(names::TAKE_FROM).map(str::to_owned),
            has_tenants: member.settings.has_tenants,
            external_changes: cluster.external_changes,
            publishers: Publishers::new(publishers).without_owner(&settings.spec.registry.owner),
            leaving,
            route_hosts,
            scope: cluster.scope,
            is_preview: cluster.is_preview,
            now: cluster.now,
            unmatched,
            hidden,
            unreadable,
            is_observed,
            holders,
            settings,
            sources,
        })
    }

    /// Checks the names of the lists, given every zone that the token can access.
    pub(super) fn check_names(&mut self, zones: &[Zone]) {
        for source in &mut self.sources {
            listed::check_zones(source, zones);
            if source.has_unknown_name {
                self.common_digest = digest(&(self.common_digest, &source.key));
            }
        }
    }

    /// The hosts that objects name.
    pub(super) fn hosts(&self) -> impl Iterator<Item = &String> {
        self.host_digests.keys()
    }

    /// Hashes what the objects of a host ask for.
    pub(super) fn host_digest(&self, host: &str) -> u64 {
        digest(&(self.host_digests.get(host), &self.settings.types))
    }

    /// Hashes the inputs that the records of one of these `zones` are planned from.
    pub(super) fn zone_digest(&self, zone: &Zone, zones: &[Zone]) -> u64 {
        let hosts = self.host_digests.iter().filter(|(host, _)| host.ends_with(&zone.name));
        let hosts = Vec::from_iter(hosts.map(|(host, asked)| (host, asked, self.route_hosts.get(host))));
        let is_here = |source: &&Source| source.hosts().any(|host| host.ends_with(&zone.name));
        let annotated = self.sources.iter().filter(|source| source.reconcile_at.is_some()).filter(is_here);
        let rechecks = Vec::from_iter(annotated.map(|source| &source.reconcile_at));
        digest(&(self.common_digest, hosts, rechecks, &self.leaving.records, zones.len()))
    }
}

fn holders(cluster: &ClusterState<'_>) -> Result<HostHolders, Hold> {
    let routes = cluster.routing.map_or_else(|| Some(Arc::default()), Index::routes_as_holders);
    let is_listed =
        cluster.resources.is_ready_for(RECORD_KIND) && cluster.routing.is_none_or(Index::is_synced);
    match (&cluster.holders, routes) {
        (Some(holders), Some(routes)) if is_listed => {
            Ok(HostHolders { routes, published: Arc::default(), ..holders.clone() })
        }
        _ => Err(Hold::new(Reason::APIError, "the DNSRecords and routes have not been listed yet")),
    }
}

/// Returns the hosts that routes keep, and the records that are offered. A route does not hand its host to itself.
fn other_writers(cluster: &ClusterState<'_>, sources: &[Source]) -> (BTreeMap<String, RouteKey>, Leaving) {
    let mut kept = cluster.routing.map(Index::tunnel_hosts).unwrap_or_default();
    let mut offered = cluster.routing.map(Index::offered_hosts).unwrap_or_default();
    offered.retain(|host, _| {
        sources.iter().any(|source| source.asks_for(host) && kept.get(host) != Some(&source.key))
    });
    kept.retain(|host, _| !offered.contains_key(host));
    (kept, Leaving { records: cluster.resources.offered_records(), route_hosts: offered })
}

fn host_digests(sources: &[Source], holders: &HostHolders) -> BTreeMap<String, u64> {
    let mut digests: BTreeMap<String, u64> = BTreeMap::new();
    for source in sources {
        for host in source.hosts() {
            let asked = (Vec::from_iter(source.sets_of(host)), source.kept.get(host), source.is_observed);
            let rights = (tenants::refusal(holders, source, host), &source.grants);
            let of_host = digests.entry(host.clone()).or_default();
            *of_host = digest(&(*of_host, &source.key, asked, rights));
        }
    }
    digests
}

fn ensure_sources_are_listed(member: &Member, cluster: &ClusterState<'_>) -> Result<(), Hold> {
    for (kind, _) in uses(member.kind, &member.object) {
        if let Lookup::Unknown(why) = cluster.sources.state(kind) {
            let message = format!("all records are left as they are, because {why}");
            return Err(Hold::new(Reason::SourceUnavailable, message));
        }
    }
    Ok(())
}

/// Returns true if an older publisher has the same records. Fails if both would write them.
fn check_older_publishers(
    member: &Member,
    settings: &PublisherSettings,
    cluster: &ClusterState<'_>,
) -> Result<bool, Hold> {
    let age = |publisher: &Resource| (publisher.metadata.creation_timestamp, publisher.key());
    let mut shares_records = false;
    for id in cluster.resources.all(member.kind.name) {
        let Lookup::Found(other) = cluster.resources.get(id.kind, &id.key) else { continue };
        if age(&other) >= age(&member.object) {
            continue;
        }
        let collides = match PublisherSettings::of(&other) {
            Ok(theirs) => theirs.collides_with(settings),
            // The domains of an invalid spec are unknown, so they may be the same.
            Err(_) => ["/registry/ownerID", "/accountRef/name"]
                .iter()
                .all(|field| other.spec_str(field) == member.object.spec_str(field)),
        };
        let both_write = !policy::is_observed(member)
            && !policy::forbids_writes(other.annotation(names::MANAGEMENT_POLICY));
        if collides && both_write {
            let message = format!(
                "{id} has the same spec.registry.ownerID, so each would change the other's records; use another ID or other spec.domains"
            );
            return Err(Hold { may_clear: true, ..Hold::new(Reason::AlreadyConfigured, message) });
        }
        shares_records |= collides;
    }
    Ok(shares_records)
}

/// Keeps an object from changing anything unless its namespace may use the account.
fn check_account(source: &mut Source, member: &Member, namespaces: &Namespaces) {
    let Some(account) = member.related.account.found() else { return };
    let labels = namespaces.get(source.namespace()).cloned().map_or(Lookup::Missing, Lookup::Found);
    if namespace_lists::lists(account, source.namespace(), &labels) {
        return check_private_origins(source, account, &labels);
    }
    if source.hosts().next().is_some() {
        let message = format!(
            "it is not published, because CloudflareAccount {} does not list its namespace in spec.allowedNamespaces",
            account.key()
        );
        source.problems = vec![source.problem("", Reason::NamespaceNotAllowed, &message)];
    }
    // The records that were made for it stay, but it has no claim to any other host.
    source.freeze();
    source.kept.clear();
}

/// Leaves a host as it is if the proxy would lead it to a private address that its namespace was not granted.
fn check_private_origins(source: &mut Source, account: &Resource, labels: &Lookup<BTreeMap<String, String>>) {
    let mut refused = BTreeMap::new();
    for set in source.sets.iter().filter(|set| set.proxied) {
        for address in set.targets.iter().filter(|target| is_private_text(target)) {
            if let Err(hold) = ensure_origin_granted(account, (source.namespace(), labels), address) {
                refused.insert(set.host.clone(), hold);
            }
        }
    }
    source.sets.retain(|set| !refused.contains_key(&set.host));
    for (host, hold) in refused {
        source.warn(
            &host,
            hold.reason,
            &format!("its records are left as they are, because {}", hold.message),
        );
        source.kept.insert(host, WhyKept::Known);
    }
}
