//! One reconcile of a DNSPublisher: takes its snapshot, and chooses the zones to read.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use cf_api::budget::Class;
use cf_api::request::{Method, Request as Call};
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::routing::RECORD_KIND;
use kinds::table::{Lifecycle, Paging};
use kinds::{Reason, Resource, names};

use super::endpoints::{Namespaces, Source, translate};
use super::settings::Settings;
use super::sources::{Sources, uses};
use super::zone::{ZoneMemory, ZoneSync};
use crate::dns::zone::{Zone, zone_of};
use crate::dns::{ZoneInfo, parse_records};
use crate::limits::POLL_INTERVAL_MAX;
use crate::model::{
    Hold, Lookup, Member, MemberId, OwnerKey, Read, ReadResponse, ReadTarget, access, context,
    hold_from_fault, policy,
};
use crate::registry::{Entry, Registry, Request};
use crate::routing::index::{ForeignHosts, Index};
use crate::routing::model::{Moment, Resources, WatchScope};
use crate::routing::reconcile::acts::{RECORDS, Writer};
use crate::routing::reconcile::{PAGE, RECORDS_PAGE};

/// What a publisher remembers between its reconciles. After a restart, it is rebuilt by reading Cloudflare.
#[derive(Debug, Default)]
pub struct Memory {
    /// The account's zones, and when they were listed.
    listed: Option<(Vec<ZoneInfo>, Moment)>,
    pub(super) zones: BTreeMap<String, ZoneMemory>,
    /// The digest of the spec and the account that the zones were listed for.
    listed_for: u64,
    /// The hosts that were in none of the zones then.
    without_zone: BTreeSet<String>,
    /// When the reconcile is due that only some zones need.
    pub(super) recheck: Option<Moment>,
    /// The Warnings that have been published.
    pub(super) reported: BTreeSet<u64>,
}

impl Memory {
    /// The object that each host is published for.
    #[must_use]
    pub fn holders(&self) -> BTreeMap<String, OwnerKey> {
        self.zones
            .values()
            .flat_map(|it| &it.held)
            .filter_map(|(host, it)| Some((host.clone(), it.1.clone()?)))
            .collect()
    }
}

/// The state of the operator that a publisher plans from.
pub struct ClusterState<'a> {
    /// The objects to publish.
    pub sources: &'a Sources,
    /// kflare's resources.
    pub resources: &'a dyn Resources,
    /// The state of routing, if it runs.
    pub routing: Option<&'a Index>,
    /// The labels of each Namespace.
    pub namespaces: &'a Namespaces,
    /// The part of the cluster that is watched.
    pub scope: WatchScope,
    /// The name, type and namespace of each DNSRecord that another record is in the way of.
    pub blocked: BTreeSet<[String; 3]>,
    /// A number that changes when something else than the sources affects the publisher's hosts.
    pub external_changes: u64,
    /// Whether this is a dry run, in which nothing waits.
    pub is_preview: bool,
    /// The current time.
    pub now: Moment,
}

/// The inputs of one reconcile.
pub struct Publication {
    pub(super) settings: Settings,
    /// Oldest first.
    pub(super) sources: Vec<Source>,
    pub(super) zones: Vec<Zone>,
    /// The hosts whose records may be replaced without a TXT record.
    pub(super) adopted: BTreeSet<String>,
    /// The hosts that routes serve through a tunnel, each with its route.
    pub(super) tunnel_hosts: BTreeMap<String, OwnerKey>,
    /// The hosts that belong to the routes of a namespace.
    pub(super) foreign: ForeignHosts,
    pub(super) blocked: BTreeSet<[String; 3]>,
    pub(super) scope: WatchScope,
    /// Whether `--host-ownership` gives each host to one namespace.
    pub(super) has_tenants: bool,
    pub(super) is_observed: bool,
    pub(super) is_preview: bool,
    pub(super) now: Moment,
    pub(super) writer: Writer,
    /// For each host, a digest of what its objects ask for.
    asked: BTreeMap<String, u64>,
    /// A digest of the inputs that concern every zone.
    common: u64,
    infos: Vec<ZoneInfo>,
    /// Whether every zone is read, to find changes that were made outside kflare.
    pub(super) is_drift_check: bool,
    external_changes: u64,
    take_from: Option<String>,
}

pub(super) fn digest(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Fails if the publisher cannot know all that it must, or if an older one has the same records.
fn ensure_ready(member: &Member, settings: &mut Settings, cluster: &ClusterState<'_>) -> Result<(), Hold> {
    for (kind, _) in uses(member.kind, &member.object) {
        if let Lookup::Unknown(why) = cluster.sources.state(kind) {
            return Err(Hold::new(
                Reason::SourceUnavailable,
                format!("all records are left as they are, because {why}"),
            ));
        }
    }
    let age = |it: &Resource| (it.metadata.creation_timestamp, it.key());
    for other in cluster.resources.all(member.kind.name) {
        let Lookup::Found(object) = cluster.resources.get(other.kind, &other.key) else { continue };
        let has_same_owner = || {
            ["/registry/ownerID", "/accountRef/name"]
                .iter()
                .all(|it| object.spec_str(it) == member.object.spec_str(it))
        };
        let is_rival = age(&object) < age(&member.object)
            && Settings::of(&object).map_or_else(|_| has_same_owner(), |it| it.collides_with(settings));
        // The records of one that only observes are not leftovers.
        settings.deletes &= !is_rival;
        if is_rival
            && !policy::is_observed(member)
            && !policy::forbids_writes(object.annotation(names::MANAGEMENT_POLICY))
        {
            let message = format!(
                "{other} has the same spec.registry.ownerID, so each would change the other's records; use another ID or other spec.domains"
            );
            return Err(Hold { may_clear: true, ..Hold::new(Reason::AlreadyConfigured, message) });
        }
    }
    let knows_others =
        cluster.resources.is_ready_for(RECORD_KIND) && cluster.routing.is_none_or(Index::is_synced);
    knows_others
        .then_some(())
        .ok_or_else(|| Hold::new(Reason::APIError, "the DNSRecords and routes have not been listed yet"))
}

impl Publication {
    /// Whether a member is a publisher that has work to do.
    #[must_use]
    pub fn is_due(member: &Member) -> bool {
        let Member { kind, object, progress, .. } = member;
        kind.lifecycle == Lifecycle::Publishing
            && progress.end.is_none()
            && !object.is_deleting()
            && !policy::is_paused(object)
    }

    /// Takes the snapshot. Fails if nothing can be published.
    pub fn begin(member: &Member, cluster: ClusterState<'_>) -> Result<Self, Hold> {
        policy::ensure_valid_management(member)?;
        let (context, object) = (context::for_apply(member)?, &member.object);
        let mut settings = Settings::of(object).map_err(|why| Hold::new(Reason::InvalidSpec, why))?;
        ensure_ready(member, &mut settings, &cluster)?;
        settings.deletes &= !cluster.sources.is_partial;
        let mut sources = translate(&settings, cluster.sources, cluster.namespaces);
        let foreign = cluster.routing.and_then(Index::foreign_hosts).unwrap_or_default();
        let mut asked: BTreeMap<String, u64> = BTreeMap::new();
        for source in &mut sources {
            restrict(source, member, cluster.namespaces);
            for host in source.hosts() {
                let sets = Vec::from_iter(source.sets.iter().filter(|it| it.host == *host));
                let all = asked.entry(host.clone()).or_default();
                *all = digest(&(
                    *all,
                    &source.key,
                    sets,
                    source.kept.get(host),
                    foreign.refusal(&source.key.namespace, host),
                    source.is_observed,
                    &source.grants,
                ));
            }
        }
        let frozen = Vec::from_iter(sources.iter().filter(|it| it.frozen.is_some()).map(|it| &it.key));
        let adopted = object
            .annotation(ADOPT_HOSTS)
            .unwrap_or_default()
            .split([',', ' ', '\n'])
            .map(str::to_ascii_lowercase);
        let is_observed = policy::is_observed(member);
        Ok(Self {
            common: digest(&(
                object.metadata.generation,
                &object.metadata.annotations,
                is_observed,
                frozen,
                cluster.external_changes,
                member.awaited.len(),
            )),
            adopted: adopted.collect(),
            tunnel_hosts: cluster.routing.map(Index::tunnel_hosts).unwrap_or_default(),
            has_tenants: member.settings.has_tenants,
            writer: Writer {
                member: member.id(),
                account: context.account.to_owned(),
                cred: context.cred.clone(),
            },
            take_from: object.annotation(names::TAKE_FROM).map(str::to_owned),
            zones: Vec::new(),
            infos: Vec::new(),
            is_drift_check: false,
            external_changes: cluster.external_changes,
            blocked: cluster.blocked,
            scope: cluster.scope,
            is_preview: cluster.is_preview,
            now: cluster.now,
            is_observed,
            foreign,
            settings,
            sources,
            asked,
        })
    }

    /// The Cloudflare account ID.
    #[must_use]
    pub fn account(&self) -> &str {
        &self.writer.account
    }

    /// The hosts that objects name.
    pub fn hosts(&self) -> impl Iterator<Item = &String> {
        self.asked.keys()
    }

    pub(super) fn key(&self) -> OwnerKey {
        let MemberId { kind, key } = self.writer.member.clone();
        OwnerKey { namespace: key.namespace, name: key.name, kind }
    }

    pub(super) fn asked(&self, host: &str) -> u64 {
        digest(&(self.asked.get(host), &self.settings.types))
    }

    /// Hashes the inputs that a zone's records are planned from.
    pub(super) fn digest(&self, zone: &ZoneInfo) -> u64 {
        let here = self.asked.iter().filter(|(host, _)| host.ends_with(&zone.zone.name));
        let here = Vec::from_iter(here.map(|(host, asked)| (host, asked, self.tunnel_hosts.get(host))));
        digest(&(self.common, here, &self.blocked, self.zones.len()))
    }

    pub(super) fn entry(&self, registry: &Registry, host: &str) -> Entry {
        let (object, MemberId { kind, key }) = (registry.host(host), &self.writer.member);
        let own = kinds::kind(kind).map(|kind| registry.entry(kind, key)).unwrap_or_default();
        Entry { object, is_taken: registry.is_taken(object, self.take_from.as_deref()), ..own }
    }

    fn read(&self, member: &Member, request: Call, page: u32) -> Read {
        let (cred, members) = (self.writer.cred.clone(), vec![member.id()]);
        Read {
            cred,
            members,
            what: ReadTarget::List,
            request,
            paging: Some(Paging::Pages(page)),
            class: member.class,
        }
    }

    fn without_zone(&self) -> impl Iterator<Item = &String> {
        self.hosts().filter(|host| zone_of(host, &self.zones).is_none())
    }

    fn set_zones(&mut self, memory: &Memory) {
        self.infos = memory.listed.iter().flat_map(|(zones, _)| zones).cloned().collect();
        self.zones = self.infos.iter().map(|it| it.zone.clone()).collect();
    }

    /// Returns the read of the zones, unless the last list will do.
    pub fn zones_read(&mut self, member: &Member, memory: &mut Memory) -> Option<Read> {
        self.set_zones(memory);
        self.is_drift_check =
            member.class == Class::Drift && memory.recheck.take().is_none_or(|at| self.now < at);
        let listed_for = digest(&(
            &member.object.metadata.uid,
            member.object.metadata.generation,
            self.account(),
            self.external_changes,
        ));
        let is_current = std::mem::replace(&mut memory.listed_for, listed_for) == listed_for
            && !self.is_drift_check
            && memory.listed.as_ref().is_some_and(|(_, at)| self.now < *at + POLL_INTERVAL_MAX)
            && self.without_zone().all(|host| memory.without_zone.contains(host));
        memory.listed.take_if(|_| !is_current);
        let request = Call::new(Method::Get, member.kind.routes.collection, &[])
            .ok()?
            .query("account.id", self.account());
        (!is_current).then(|| self.read(member, request, PAGE))
    }

    /// Applies the response to that read.
    pub fn fold_zones(
        &mut self,
        member: &Member,
        memory: &mut Memory,
        response: &ReadResponse,
    ) -> Result<(), Hold> {
        let mut zones = ZoneInfo::parse(items(member, response, "list the zones")?);
        let ids = &self.settings.spec.zone_ids;
        zones.retain(|it| {
            self.settings.domains.overlaps(&it.zone.name) && (ids.is_empty() || ids.contains(&it.zone.id))
        });
        memory.zones.retain(|id, _| zones.iter().any(|it| it.zone.id == *id));
        memory.listed = Some((zones, self.now));
        self.set_zones(memory);
        memory.without_zone = self.without_zone().cloned().collect();
        Ok(())
    }

    /// Returns the ID of each zone that needs a reconcile, with the read of its records.
    #[must_use]
    pub fn due(&self, member: &Member, memory: &Memory) -> Vec<(String, Read)> {
        let is_due = |zone: &&ZoneInfo| {
            let Some(last) = memory.zones.get(&zone.zone.id) else { return true };
            self.is_drift_check
                || last.digest != Some(self.digest(zone))
                || last.due.is_some_and(|it| it <= self.now)
        };
        let read = |it: &ZoneInfo| {
            Some((
                it.zone.id.clone(),
                self.read(member, Call::new(Method::Get, RECORDS, &[&it.zone.id]).ok()?, RECORDS_PAGE),
            ))
        };
        self.infos.iter().filter(is_due).filter_map(read).collect()
    }

    /// Begins the reconcile of a zone, given its records. Returns `None` if there is nothing to do for now.
    pub fn sync<'p>(
        &'p self,
        member: &'p Member,
        memory: &'p mut Memory,
        (id, response): (&str, ReadResponse),
        resources: &dyn Resources,
    ) -> Result<Option<ZoneSync<'p>>, Hold> {
        let Some(zone) = self.infos.iter().find(|it| it.zone.id == id) else { return Ok(None) };
        let memory = memory.zones.entry(id.to_owned()).or_default();
        let is_needed =
            !memory.held.is_empty() || self.hosts().any(|it| zone_of(it, &self.zones) == Some(&zone.zone));
        let live = match items(member, &response, &format!("list the DNS records of zone {}", zone.zone.name))
        {
            // A token may see more zones than it can edit.
            Err(hold) if hold.token_rejected && !is_needed => Vec::new(),
            listed => parse_records(listed.inspect_err(|_| memory.digest = None)?, resources),
        };
        drop(response);
        Ok(ZoneSync::begin(self, member, zone, memory, live))
    }

    /// Returns the request that gives up the hosts which the publisher no longer has, if there are any.
    #[must_use]
    pub fn deregistration(&self, memory: &Memory, registry: &Registry) -> Option<Request> {
        if self.is_observed
            || self.infos.iter().any(|it| memory.zones.get(&it.zone.id).is_none_or(|it| it.digest.is_none()))
        {
            return None;
        }
        let held = BTreeSet::from_iter(
            memory.zones.values().flat_map(|it| it.held.keys()).map(|host| registry.host(host)),
        );
        let own = self.entry(registry, "");
        let entries =
            registry.own()?.entries.iter().filter(|it| (it.holder, it.name) == (own.holder, own.name));
        let remove = Vec::from_iter(entries.filter(|it| !held.contains(&it.object)).copied());
        (!remove.is_empty()).then(|| Request { remove, ..Request::default() })
    }
}

/// Keeps an object from changing anything unless its namespace may use the account.
fn restrict(source: &mut Source, member: &Member, namespaces: &Namespaces) {
    let labels = namespaces.get(&*source.key.namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
    let Some(account) =
        member.account.found().filter(|it| !access::lists(it, &source.key.namespace, &labels))
    else {
        return;
    };
    if source.hosts().next().is_some() {
        let message = format!(
            "it is not published, because CloudflareAccount {} does not list its namespace in spec.allowedNamespaces",
            account.key()
        );
        source.problems = vec![source.problem("", Reason::NamespaceNotAllowed, message)];
    }
    // Its own records stay, but it holds on to no others.
    source.freeze("");
    source.kept.clear();
}

fn items<'r>(
    member: &Member,
    response: &'r ReadResponse,
    doing: &str,
) -> Result<&'r cf_api::items::Items, Hold> {
    match response {
        ReadResponse::Many { items, .. } => Ok(items),
        ReadResponse::Failed(fault) => Err(hold_from_fault(member, fault, doing)),
        ReadResponse::One(_) => Err(Hold::new(Reason::APIError, format!("cannot {doing}"))),
    }
}
