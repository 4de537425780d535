//! What only a plan needs of [`Live`].

use std::collections::{BTreeMap, BTreeSet};

use kinds::hooks::domain_name::canonical;
use kinds::names::routing::RECORD_KIND;
use kinds::{Kind, Resource};
use model::MemberId;
use model::resources::zone_kind;

use super::state::{ListedApplication, Live, Logins, ReadRecord, TunnelStatus, digest};
use super::wanted::Wanted;
use crate::access_rules::{Reference, Rules};
use crate::aliases::ALIASES_MAX;
use crate::facts::{Domain, Facts};
use crate::policies::Listed;

/// Where the records of a host end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Resolution<'l> {
    Public,
    /// At addresses that the internet does not reach.
    Private,
    /// At addresses that are reserved for examples, as for a host that only a Worker serves.
    Placeholder,
    /// At this name, whose addresses are not known.
    Outside(&'l str),
}

/// Returns a custom domain that a host loses in a dry run. One that is retained causes no write, and stays.
pub(crate) fn lost_domain<'f>(
    host: &str,
    before: &'f Facts,
    after: &Facts,
    written: &BTreeSet<MemberId>,
) -> Option<&'f Domain> {
    let is_written =
        |domain: &Domain| domain.link.object.as_ref().is_some_and(|object| written.contains(object));
    let lost =
        before.hosts.get(host)?.domains.iter().find(|domain| domain.is_attached && is_written(domain))?;
    let mut remaining = after.hosts.get(host).into_iter().flat_map(|named| &named.domains);
    remaining.all(|domain| !domain.is_attached).then_some(lost)
}

impl Wanted {
    /// Adds the zones of the MX records that a dry run has `written`, because those need not have any host.
    pub fn add_mail(&mut self, resources: &[(&'static Kind, Resource)], written: &BTreeSet<MemberId>) {
        let mut zones = BTreeSet::new();
        for (kind, resource) in resources {
            let is_mail = kind.name == RECORD_KIND && resource.spec["type"] == "MX";
            if is_mail && written.contains(&MemberId::new(kind, resource.key())) {
                let references = kind.references.iter().filter(|reference| reference.kind == zone_kind());
                zones
                    .extend(references.flat_map(|reference| reference.targets(resource)).map(|(_, key)| key));
            }
        }
        for (kind, resource) in resources {
            if kind.name == zone_kind() && zones.contains(&resource.key()) {
                self.hosts.extend(resource.spec_str("/name").map(|name| (canonical(name).into(), true)));
            }
        }
    }
}

impl Live {
    /// Adds what follows from a dry run without a write of its own: Cloudflare deletes the record of a custom domain, and a tunnel
    /// without cloudflared has no connection. `written` has the resources whose objects the dry run has changed.
    pub fn add_side_effects(&mut self, before: &Facts, after: &Facts, written: &BTreeSet<MemberId>) {
        for host in before.hosts.keys() {
            let is_replaced = after.hosts.get(host).is_some_and(|named| named.asks_for_record());
            if lost_domain(host, before, after, written).is_some_and(|domain| domain.has_record)
                && !is_replaced
            {
                for records in self.records.values_mut() {
                    records.addresses.remove(host.as_str());
                    records.names.remove(&digest(host.as_str()));
                }
            }
        }
        for (source, earlier) in &before.tunnels {
            let later = after.tunnels.get(source);
            let tunnel = later.unwrap_or(earlier);
            // The cloudflared of a deleted Tunnel goes with it, also if its tunnel is retained.
            let is_taken_over = || after.tunnels.values().any(|other| other.id == tunnel.id);
            let keeps_cloudflared =
                later.map_or_else(is_taken_over, |later| later.asks_for_cloudflared || later.has_routes);
            if earlier.asks_for_cloudflared
                && !keeps_cloudflared
                && let Some(actual) = tunnel.id.as_ref().and_then(|id| self.tunnels.get_mut(id))
            {
                actual.status = TunnelStatus::Stopped;
            }
        }
    }

    /// The names whose requests pass the proxy, whether a manifest asks for them or not.
    pub(crate) fn proxied_hosts(&self) -> impl Iterator<Item = &str> {
        let names = self.records.values().flat_map(|records| records.addresses.keys().map(|name| &**name));
        names.filter(|name| {
            self.zone_of(name).is_some_and(|zone| self.resolve(zone, name).is_proxied == Some(true))
        })
    }

    /// The names that have a mail server now, and none at a `later` moment at which their records are known.
    pub(crate) fn lost_mail<'l>(&'l self, later: &'l Self) -> impl Iterator<Item = &'l str> {
        let known = self.records.iter().filter(|(zone, _)| later.records.contains_key(*zone));
        let names =
            BTreeSet::from_iter(known.flat_map(|(_, records)| records.mail.iter().map(String::as_str)));
        names.into_iter().filter(|name| later.records.values().all(|records| !records.mail.contains(*name)))
    }

    /// Whether the tokens see no zone at all.
    pub(crate) fn has_no_zones(&self) -> bool {
        self.has_all_zones && self.zones.is_empty()
    }

    /// Whether the same record answers for a host as at another moment.
    pub(crate) fn has_same_record(&self, other: &Self, host: &str) -> bool {
        self.record(host) == other.record(host)
    }

    fn record(&self, host: &str) -> Option<(&str, &ReadRecord)> {
        self.records.get(&self.zone_of(host)?.id)?.answering(host)
    }

    /// Whether a wildcard record answers for a host.
    pub(crate) fn is_below_wildcard(&self, host: &str) -> bool {
        self.record(host).is_some_and(|(name, _)| name != host)
    }

    /// Follows the records of a host as a resolver does.
    pub(crate) fn resolution(&self, host: &str) -> Resolution<'_> {
        let mut alias = None;
        for _ in 0..=ALIASES_MAX {
            match self.record(alias.unwrap_or(host)) {
                Some((_, ReadRecord { target: Some(target), .. })) => alias = Some(&**target),
                Some((_, record)) if record.is_private => return Resolution::Private,
                Some((_, record)) if record.is_placeholder => return Resolution::Placeholder,
                Some(_) => return Resolution::Public,
                None => break,
            }
        }
        alias.map_or(Resolution::Public, Resolution::Outside)
    }

    /// Returns the addresses of the applications that use a policy or a group, each with its application's audience.
    pub(crate) fn addresses_using(&self, id: &str) -> Vec<(&str, Option<&str>)> {
        let applications = self.logins.values().flat_map(|logins| logins.applications_using(id));
        let addresses = applications.flat_map(|application| {
            application.addresses.keys().map(|address| (address.as_str(), application.audience.as_deref()))
        });
        addresses.collect()
    }
}

impl Logins {
    fn applications_using(&self, id: &str) -> Vec<&ListedApplication> {
        let mut parents = BTreeMap::<&str, Vec<&str>>::new();
        for (parent, known) in &self.directory.groups {
            for group in known.value.rules.groups().filter_map(Reference::id) {
                parents.entry(group).or_default().extend(parent.id());
            }
        }
        let (mut used, mut stack) = (BTreeSet::new(), vec![id]);
        while let Some(next) = stack.pop() {
            if used.insert(next) {
                stack.extend(parents.get(next).into_iter().flatten());
            }
        }
        let names_one =
            |rules: &Rules| rules.groups().filter_map(Reference::id).any(|group| used.contains(group));
        let uses = |listed: &Listed| match listed {
            Listed::Own(policy) => names_one(&policy.rules),
            Listed::Reusable(reference) => {
                reference.id() == Some(id)
                    || self.directory.policy(reference).is_some_and(|policy| names_one(&policy.rules))
            }
        };
        self.applications
            .values()
            .filter(|application| application.policies.listed.iter().any(uses))
            .collect()
    }
}
