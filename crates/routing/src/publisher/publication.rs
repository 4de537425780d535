//! One reconcile of a DNSPublisher: lists the zones, and chooses those whose records must be read.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use cf_api::items::Items;
use cf_api::request::{Method, Request as Call};
use kinds::Reason;
use kinds::table::{Lifecycle, Paging, Permission};
use model::dns::zone::{Zone, zone_of};
use model::dns::{ZoneInfo, host_entry};
use model::limits::POLL_INTERVAL_MAX;
use model::registry::{Entry, Registry, RegistryRequest};
use model::{Hold, Member, Read, ReadResponse, ReadTarget, context, hold_from_read_with, policy};

use super::inputs::{ClusterState, Inputs};
use super::memory::{Memory, ZoneList, digest};
use crate::reconcile::acts::{RECORDS, Writer};
use crate::reconcile::{PAGE, RECORDS_PAGE};

/// One reconcile of a DNSPublisher.
pub struct Publication {
    pub(super) inputs: Inputs,
    pub(super) writer: Writer,
    /// The zones that the spec includes, once they are listed.
    pub(super) zones: Vec<Zone>,
    /// The same zones with their plans.
    pub(super) infos: Vec<ZoneInfo>,
    /// Whether every zone is read, to find changes that were made outside kflare.
    pub(super) is_drift_check: bool,
}

impl Publication {
    /// Whether a member is a publisher that has work to do.
    #[must_use]
    pub fn is_due(member: &Member) -> bool {
        let Member { kind, object, progress, .. } = member;
        kind.lifecycle == Lifecycle::Publishing
            && progress.end.is_none()
            && !progress.deferred
            && progress.hold.is_none()
            && !object.is_deleting()
            && !policy::is_paused(object)
    }

    /// Takes the snapshot. Fails if nothing can be published.
    pub fn begin(member: &Member, cluster: ClusterState<'_>) -> Result<Self, Hold> {
        policy::ensure_valid_management(member)?;
        let context = context::for_apply(member)?;
        Ok(Self {
            inputs: Inputs::new(member, cluster)?,
            writer: Writer {
                member: member.id(),
                account: context.account.to_owned(),
                cred: context.cred.clone(),
            },
            zones: Vec::new(),
            infos: Vec::new(),
            is_drift_check: false,
        })
    }

    /// The Cloudflare account ID.
    #[must_use]
    pub fn account(&self) -> &str {
        &self.writer.account
    }

    /// The hosts that objects name.
    pub fn hosts(&self) -> impl Iterator<Item = &String> {
        self.inputs.hosts()
    }

    pub(super) fn zone_digest(&self, zone: &Zone) -> u64 {
        self.inputs.zone_digest(zone, &self.zones)
    }

    fn list(&self, member: &Member, request: Call, page_size: u32) -> Read {
        Read {
            cred: self.writer.cred.clone(),
            members: vec![member.id()],
            what: ReadTarget::List,
            request,
            paging: Some(Paging::Pages(page_size)),
            class: member.class,
        }
    }

    fn hosts_without_zone(&self) -> impl Iterator<Item = &String> {
        self.hosts().filter(|host| zone_of(host, &self.zones).is_none())
    }

    fn set_zones(&mut self, infos: &[ZoneInfo]) {
        self.zones = infos.iter().map(|info| info.zone.clone()).collect();
        self.infos = infos.to_vec();
    }

    /// Hashes what the list of zones depends on.
    fn zone_list_digest(&self, member: &Member) -> u64 {
        let metadata = &member.object.metadata;
        digest(&(&metadata.uid, metadata.generation, self.account(), self.inputs.external_changes))
    }

    /// Returns the read of the zones, unless the last list is still current.
    pub fn zones_read(&mut self, member: &Member, memory: &mut Memory) -> Option<Read> {
        let now = self.inputs.now;
        if member.class == Class::Drift {
            // The recheck of single zones has this class too.
            let is_recheck = memory.recheck.take().is_some_and(|due| due <= now);
            self.is_drift_check = !is_recheck;
        }
        if let Some(list) = &memory.zone_list {
            self.set_zones(&list.zones);
            let is_current = !self.is_drift_check
                && list.inputs == self.zone_list_digest(member)
                && now < list.listed_at + POLL_INTERVAL_MAX
                && self.hosts_without_zone().all(|host| list.hosts_without_zone.contains(host));
            if is_current {
                self.inputs.check_names(&list.accessible);
                return None;
            }
        }
        memory.zone_list = None;
        let request = Call::new(Method::Get, member.kind.routes.collection, &[]).ok()?;
        Some(self.list(member, request.query("account.id", self.account()), PAGE))
    }

    /// Applies the response to that read.
    pub fn fold_zones(
        &mut self,
        member: &Member,
        memory: &mut Memory,
        response: &ReadResponse,
    ) -> Result<(), Hold> {
        let mut zones =
            ZoneInfo::parse(items(member, response, "list the zones", Some(member.kind.permissions.read))?);
        let accessible = Vec::from_iter(zones.iter().map(|info| info.zone.clone()));
        self.inputs.check_names(&accessible);
        let (domains, ids) = (&self.inputs.settings.domains, &self.inputs.settings.spec.zone_ids);
        zones.retain(|info| {
            domains.overlaps(&info.zone.name) && (ids.is_empty() || ids.contains(&info.zone.id))
        });
        self.set_zones(&zones);
        memory.zones.retain(|id, _| self.zones.iter().any(|zone| zone.id == *id));
        memory.zone_list = Some(ZoneList {
            zones,
            accessible,
            listed_at: self.inputs.now,
            inputs: self.zone_list_digest(member),
            hosts_without_zone: self.hosts_without_zone().cloned().collect(),
        });
        Ok(())
    }

    /// Returns the ID of each zone that needs a reconcile, with the read of its records.
    #[must_use]
    pub fn due(&self, member: &Member, memory: &Memory) -> Vec<(String, Read)> {
        let mut reads = Vec::new();
        for zone in self.zones.iter().filter(|zone| self.needs_reconcile(zone, memory)) {
            if let Ok(request) = Call::new(Method::Get, RECORDS, &[&zone.id]) {
                reads.push((zone.id.clone(), self.list(member, request, RECORDS_PAGE)));
            }
        }
        reads
    }

    fn needs_reconcile(&self, zone: &Zone, memory: &Memory) -> bool {
        let Some(last) = memory.zones.get(&zone.id) else { return true };
        self.is_drift_check
            || last.digest != Some(self.zone_digest(zone))
            || last.due.is_some_and(|due| due <= self.inputs.now)
    }

    /// Returns the request that removes from the registry the hosts which the publisher no longer has, if there are any.
    #[must_use]
    pub fn deregistration(
        &self,
        member: &Member,
        memory: &Memory,
        registry: &Registry,
    ) -> Option<RegistryRequest> {
        let is_in_sync = |zone: &Zone| memory.zones.get(&zone.id).is_some_and(|last| last.digest.is_some());
        if self.inputs.is_observed || !self.zones.iter().all(is_in_sync) {
            return None;
        }
        let hosts = memory.zones.values().flat_map(|zone| zone.held.keys());
        let held = BTreeSet::from_iter(hosts.map(|host| host_entry(registry, host, None).object));
        let publisher = registry.entry(member.kind, &member.object.key()).resource();
        let remove: Vec<Entry> = registry
            .own_entries()
            .filter(|entry| entry.resource() == publisher && !held.contains(&entry.object))
            .copied()
            .collect();
        (!remove.is_empty()).then(|| RegistryRequest { remove, ..RegistryRequest::default() })
    }
}

/// Returns the items of a list. In the message for a failure, `doing` follows "cannot", and the token `needs` this permission.
pub(super) fn items<'r>(
    member: &Member,
    response: &'r ReadResponse,
    doing: &str,
    needs: Option<Permission>,
) -> Result<&'r Items, Hold> {
    match response {
        ReadResponse::Many { items, .. } => Ok(items),
        ReadResponse::Failed(fault) => Err(hold_from_read_with(member, fault, doing, needs)),
        ReadResponse::One(_) => Err(Hold::new(Reason::APIError, format!("cannot {doing}"))),
    }
}
