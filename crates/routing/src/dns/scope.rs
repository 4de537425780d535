//! Defines the inputs for planning the route hosts of one zone.

use std::collections::{BTreeMap, BTreeSet};

use kinds::names::routing as names;
use model::RouteKey;
use model::dns::zone::{Zone, zone_of};
use model::dns::{LiveRecord, Publishers, Standby, ZoneRecords};
use model::host_proof::CnameTarget;
use model::registry::Registry;

use super::desired::{DesiredHosts, TunnelName};
use crate::types::comment::Template;

/// The inputs for planning one zone, other than its live records.
#[derive(Clone, Copy)]
pub struct ZoneScope<'a> {
    /// The zone to plan.
    pub zone: &'a Zone,
    /// Every zone of the account, this one included.
    pub zones: &'a [Zone],
    /// The desired state of all hosts, in any zone.
    pub desired_hosts: &'a DesiredHosts,
    /// The tunnels that this kflare instance serves routes through.
    pub tunnels: &'a [TunnelName],
    /// The lowercase IDs of tunnels that Cloudflare reports as deleted.
    pub deleted_tunnels: &'a BTreeSet<String>,
    /// The template for record comments. With `None`, no comments are written.
    pub comments: Option<&'a Template>,
    /// The maximum comment length, in characters, that the zone's Cloudflare plan allows.
    pub comment_characters_max: usize,
    /// Whether wildcard hosts get a hashed ownership TXT record name, because Cloudflare rejected a `*` inside a name
    /// in this zone.
    pub hashes_wildcards: bool,
}

impl ZoneScope<'_> {
    pub(crate) fn is_here(&self, host: &str) -> bool {
        zone_of(host, self.zones).is_some_and(|zone| zone.id == self.zone.id)
    }

    /// The target of a CNAME, if it is a tunnel that kflare serves or a deleted tunnel.
    pub(super) fn target_of(&self, cname: &LiveRecord) -> Option<CnameTarget> {
        let id = cname.tunnel()?;
        if self.tunnels.iter().any(|tunnel| tunnel.id.eq_ignore_ascii_case(&id)) {
            return Some(CnameTarget::Ours(id));
        }
        self.deleted_tunnels.contains(&id).then_some(CnameTarget::Deleted(id))
    }

    pub(super) fn is_our_name(&self, name: &str) -> bool {
        self.tunnels.iter().any(|tunnel| tunnel.name == name)
    }

    pub(super) fn has_strrl_comment(&self, record: &LiveRecord) -> bool {
        self.tunnels.iter().any(|tunnel| record.comment == names::old_comment(&tunnel.name))
    }
}

/// What decides between the routes and the other writers of a zone. By default, there are none.
#[derive(Default)]
pub struct OtherWriters<'a> {
    pub(crate) registry: Option<&'a Registry>,
    pub(crate) publishers: Publishers,
    /// The hosts that another namespace holds, each with the cause.
    pub(crate) foreign_hosts: BTreeMap<String, String>,
    /// The hosts that their holders share with routes.
    pub(crate) permitted_hosts: BTreeSet<String>,
    /// The value of `kflare.dev/take-from` for each host that has one.
    pub(crate) take_from: BTreeMap<&'a str, String>,
    /// The route whose namespace has each host, if `--host-ownership` applies and there are DNSPublishers.
    pub(crate) claimants: Option<BTreeMap<&'a str, &'a RouteKey>>,
    /// For each host that external-dns or a DNSPublisher has: how a route takes it over, or why it cannot.
    pub(crate) takeovers: BTreeMap<&'a str, Result<Takeover<'a>, String>>,
    /// The hosts that a peer serves through its own tunnel, and those that move between clusters.
    pub(crate) placements: BTreeMap<String, Placement>,
}

/// Where a host is served, if clusters of this owner have different tunnels for it.
pub(crate) enum Placement {
    /// It stays on a peer's tunnel.
    Elsewhere(Standby),
    /// It moves to this cluster's tunnel.
    Take,
    /// It moves to a peer's tunnel, after which the routes are told this.
    Give(TunnelName, Standby),
    /// This cluster has given it up, and no peer that holds it could serve it.
    Abandon,
}

/// A route's take-over of a host from external-dns or a DNSPublisher.
pub(crate) struct Takeover<'a> {
    pub(crate) route: &'a RouteKey,
    /// Their TXT records, which are deleted in the batch that repoints the host.
    pub(crate) txts: Vec<&'a LiveRecord>,
}

/// The zone's records, and the hosts among them that this cluster's routes own.
pub struct LiveRecords<'a> {
    pub(crate) zone: ZoneRecords<'a>,
    pub(crate) owned: BTreeSet<String>,
}

impl<'a> LiveRecords<'a> {
    /// Indexes the records of the zone in `scope`.
    pub fn new(scope: &ZoneScope<'a>, live: &'a [LiveRecord]) -> Self {
        let zone = ZoneRecords::new(scope.zone, live);
        let with_txt = zone.routed_hosts().filter(|(_, tunnel)| scope.is_our_name(tunnel));
        let mut owned = BTreeSet::from_iter(with_txt.map(|(host, _)| host.to_owned()));
        for record in live {
            if record.kind == "CNAME" && record.holder().is_none() && scope.has_strrl_comment(record) {
                owned.insert(record.name.clone());
            }
        }
        Self { zone, owned }
    }
}
