//! Plans all hosts of one zone: those that objects name, and those that have records of the publisher.

use std::collections::{BTreeMap, BTreeSet};

use model::dns::external_dns::{OwnershipTxt, resource};
use model::dns::published::{Fact, PublishedRecords};
use model::dns::zone::{Zone, zone_of};
use model::dns::{Holders, LiveRecord, ZoneInfo, ZoneRecords};
use model::published::Problem;
use model::registry::Registry;

use super::host::{HostPlanner, PlannedHost};
use super::inputs::Inputs;
use super::live::LiveZone;
use super::memory::ZoneMemory;
use super::own_records::Survey;
use super::source::Source;
use super::tenants::{self, Admitted, Requesters};

/// The plans of a zone's hosts, sorted by name, and the warnings.
#[derive(Default)]
pub(super) struct Planned<'s> {
    pub(super) hosts: Vec<PlannedHost<'s>>,
    pub(super) problems: Vec<Problem>,
    /// The warnings about values that others have added. Nothing waits for those to go, so they cause no polling.
    pub(super) foreign_values: Vec<Problem>,
    /// The hosts whose records stay because a filter matches nothing.
    pub(super) hidden: Vec<String>,
    /// What the publisher knows about its records, before any of the writes.
    pub(super) published: PublishedRecords,
}

/// `zones` are all zones of the publisher, because a host belongs only to the one with the longest name.
pub(super) fn plan<'s>(
    inputs: &'s Inputs,
    zone: &ZoneInfo,
    zones: &[Zone],
    live: &[LiveRecord],
    registry: Option<&Registry>,
    (memory, known): (&ZoneMemory, &PublishedRecords),
) -> Planned<'s> {
    let records = &ZoneRecords::new(&zone.zone, live);
    let live = &LiveZone { settings: &inputs.settings, zone: records };
    let holders = Holders { zone: records, publishers: &inputs.publishers, registry };
    let is_in_zone = |host: &&str| inputs.settings.includes(host) && zone_of(host, zones) == Some(&zone.zone);
    let mut planned = Planned::default();

    let mut requesters = Requesters::new();
    for source in &inputs.sources {
        for host in BTreeSet::from_iter(source.hosts().map(String::as_str).filter(is_in_zone)) {
            requesters.entry(host).or_default().push(source);
        }
    }
    let Admitted { requesters, kept } =
        tenants::restrict(requesters, inputs, live, registry, &mut planned.problems);

    let mut hosts = BTreeSet::from_iter(live.published_hosts().filter(is_in_zone));
    hosts.extend(requesters.keys());
    let is_settled = memory.unsettled_until <= inputs.now;
    let published =
        Survey { inputs, live, registry, known, kept: &kept }.run(&hosts, &requesters, is_settled);
    let vacated = vacated_hosts(live, &published, &hosts);
    hosts.extend(vacated.iter().map(String::as_str).filter(is_in_zone));

    let protectors = Protectors::new(&inputs.sources, memory);
    for host in hosts {
        let txt = if vacated.contains(host) { live.any_own_txt(host) } else { live.published_txt(host) };
        let protector = txt.and_then(|txt| protectors.of(host, txt));
        let requesters = requesters.get(host).map_or(&[][..], Vec::as_slice);
        let (published, refused) = (&published, kept.get(host).map_or(&[][..], Vec::as_slice));
        let mut own = live.records(host).iter().filter(|record| published.has(Fact::Record(&record.id)));
        let is_hidden = txt.is_some() && own.any(|record| inputs.hidden.needs(record, requesters));
        if is_hidden {
            planned.hidden.push(host.to_owned());
        }
        let planner = HostPlanner {
            inputs,
            zone,
            live,
            published,
            holders,
            host,
            requesters,
            txt,
            protector,
            refused,
            is_hidden,
        };
        let host = planner.plan(&mut planned.problems);
        planned.foreign_values.extend(planner.foreign_values(&host));
        planned.hosts.push(host);
    }
    let routed = inputs.hidden.route_hosts.iter().filter(|host| !records.route_txts(host).is_empty());
    planned.hidden.extend(routed.cloned());
    planned.published = published;
    planned
}

/// Returns the hosts that have lost their records and objects, but still have a TXT record that the publisher has used. It
/// would make a record that someone creates there look like the publisher's.
fn vacated_hosts(
    live: &LiveZone<'_>,
    published: &PublishedRecords,
    in_use: &BTreeSet<&str>,
) -> BTreeSet<String> {
    let mut vacated = BTreeSet::new();
    if !live.settings.deletes {
        return vacated;
    }
    // Deriving hosts from a name is slow, so the TXT records of the hosts in use are ruled out first.
    let sets = in_use.iter().flat_map(|host| live.settings.types.iter().map(move |kind| (host, kind)));
    let needed =
        BTreeSet::from_iter(sets.flat_map(|(host, kind)| live.txts(host, kind)).map(|txt| &txt.record.id));
    for txt in live.zone.publisher_txts().filter(|txt| !needed.contains(&txt.record.id)) {
        if live.is_own(&txt) && published.has(Fact::UsedTxt(&txt.record.id)) {
            let hosts = Vec::from_iter(live.sets_of_txt(txt.record).into_iter().map(|(host, _)| host));
            if !hosts.iter().any(|host| in_use.contains(host.as_str())) {
                vacated.extend(hosts);
            }
        }
    }
    vacated
}

/// The objects that are frozen or observed. They protect their records even for hosts that they no longer name.
struct Protectors<'s, 'm> {
    /// By their name in a TXT record.
    by_resource: BTreeMap<String, &'s Source>,
    memory: &'m ZoneMemory,
}

impl<'s, 'm> Protectors<'s, 'm> {
    fn new(sources: &'s [Source], memory: &'m ZoneMemory) -> Self {
        let protecting = sources.iter().filter(|source| source.frozen.is_some() || source.is_observed);
        Self { by_resource: protecting.map(|source| (resource(&source.key), source)).collect(), memory }
    }

    fn of(&self, host: &str, txt: OwnershipTxt<'_>) -> Option<&'s Source> {
        // After a rename, the TXT record still has the old name.
        match self.memory.held.get(host).and_then(|held| held.source.as_ref()) {
            Some(last) => self.by_resource.get(&resource(last)).copied(),
            None => self.by_resource.get(txt.resource).copied(),
        }
    }
}
