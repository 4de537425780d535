//! Finds the holders of a hostname, in the zone's records, this cluster's resources and the ownership registry.

use kinds::names::routing::RECORD_KIND;

use super::permit::{Action, Holder, Permit, PermitRequest, Refusal, Writer, permit};
use super::publishers::Publishers;
use super::record::{LiveRecord, collide, is_address};
use super::zone_records::ZoneRecords;
use crate::registry::{Entry, Expiry, Query, Registry, Situation};

/// Everything that tells who holds the hosts of one zone.
#[derive(Clone, Copy)]
pub struct Holders<'a> {
    pub zone: &'a ZoneRecords<'a>,
    /// This cluster's DNSPublishers, except the one that asks.
    pub publishers: &'a Publishers,
    pub registry: Option<&'a Registry>,
}

impl<'a> Holders<'a> {
    /// Asks [`permit`] about a request that concerns these records.
    pub fn permit(&self, request: &PermitRequest<'_>, records: &[&LiveRecord]) -> Result<Permit, Refusal> {
        permit(request, &self.find(request, records))
    }

    /// Returns the holders of the request's host and of these records of it. Those that `take-from` cannot override come
    /// first, so that a refusal does not advise it in vain.
    pub fn find(&self, request: &PermitRequest<'_>, records: &[&LiveRecord]) -> Vec<Holder<'a>> {
        let is_for_address = is_address(request.kind);
        let mut holders = Vec::new();
        for record in records {
            let collides = collide(&record.kind, request.kind);
            if record.is_claimed && collides {
                holders.push(Holder::Record);
            } else if record.is_read_only && (collides || (is_for_address && record.is_address())) {
                holders.push(Holder::Product);
            }
        }
        if is_for_address && self.zone.is_routed(request.host) {
            holders.push(Holder::Route);
        }
        if is_for_address {
            holders.extend(self.zone.dependents.objection(request.host).map(Holder::Dependent));
        }
        if is_for_address && request.namespace.is_some() {
            // Only a route or a load balancer is kept out by a wildcard. The objects of DNSPublishers can share theirs.
            let follows_wildcards = matches!(request.writer, Writer::Route | Writer::LoadBalancer);
            holders.extend(self.publishers.holders(self.zone, request.host, follows_wildcards));
        }
        if let Some(registry) = self.registry {
            holders.extend(in_registry(registry, request, records));
        }
        holders
    }
}

/// Returns what the registry says about the request's host and about these records. A DNSRecord registers only its record,
/// and a route or a DNSPublisher only its host, so both must be looked up.
pub fn in_registry<'r>(
    registry: &'r Registry,
    request: &PermitRequest<'_>,
    records: &[&LiveRecord],
) -> Vec<Holder<'r>> {
    if registry.others().next().is_none() && registry.unread.is_none() && registry.vanished.is_none() {
        // This saves two hashes for each host of a single cluster.
        return Vec::new();
    }
    // Routes and DNSPublishers infer a deletion from what their cluster lacks, and have no finalizer that could wait.
    let is_inferred =
        matches!(request.action, Action::Delete | Action::Disown) && request.writer != Writer::Record;
    let expiry = if is_inferred { Expiry::WithRoutes } else { Expiry::WithCluster };
    let query = |object| Query {
        take_from: request.take_from,
        tunnels: request.tunnels,
        ..Query::new(object, expiry)
    };

    let mut holders = Vec::new();
    if let Some(kind) = kinds::kind(RECORD_KIND) {
        for record in records {
            holders
                .push(Holder::RecordEntry(registry.last_known(query(registry.object(kind, "", &record.id)))));
        }
    }
    let host = query(host_object(registry, request.host));
    holders.push(Holder::HostEntry(match request.action {
        Action::Serve | Action::Change | Action::Move => registry.before_change(host),
        Action::Delete => registry.before_deletion(host),
        Action::Disown => registry.last_known(host),
    }));
    let balanced = Query::new(registry.balanced(request.host), Expiry::WithCluster);
    if let Situation::UsedByOtherOwner(other) = registry.last_known(balanced) {
        holders.push(Holder::ForeignBalancer(other));
    }
    holders
}

/// Returns the `Entry::object` for the DNS records of a host.
#[must_use]
pub fn host_object(registry: &Registry, host: &str) -> u64 {
    registry.hash(&["host", host])
}

/// Returns the entry with which a route or a DNSPublisher registers a host. The caller adds its `holder` and `name`.
pub fn host_entry(registry: &Registry, host: &str, take_from: Option<&str>) -> Entry {
    let object = host_object(registry, host);
    Entry { object, is_taken: registry.is_taken(object, take_from), ..Entry::default() }
}
