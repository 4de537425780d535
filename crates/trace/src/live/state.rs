//! Defines [`Live`], and looks up a host's zone, record, rules and applications in it.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, OnceLock};

use kinds::names::routing::TUNNEL_DOMAIN;
use model::dns::host::covering;
use model::dns::neighbours::Dependent;

use crate::address::{Address, Override};
use crate::aliases::{ALIASES_MAX, Endless};
use crate::checked::Unread;
use crate::facts::{self, ANY, Application, Facts, ZoneState};
use crate::policies::{Directory, Policies};
use crate::resource::{Balancer, Pool, WrittenRule};
use crate::site::{Product, SiteId};

/// What Cloudflare has on the way of some hosts.
#[derive(Debug, Default)]
pub struct Live {
    /// What could not be read.
    pub unread: Vec<Unread>,
    /// Says what the token may not read of Access, although the check does not depend on it, and which address was not read.
    pub skipped: Option<String>,
    /// The first failure to read the addresses of a site, until it is part of `skipped`.
    pub(super) skipped_site: Option<String>,
    /// The part of `unread` that says nothing about the token's permissions, and so may end by itself.
    pub(crate) interrupted: Vec<Unread>,
    /// Whether it shows the writes of a dry run, which has neither connections nor the records of custom domains.
    pub(super) is_predicted: bool,
    /// Whether each read that was made has succeeded.
    pub(super) asked: BTreeMap<Subject, bool>,
    /// Whether a zone that is missing here is in none of the accounts.
    pub(super) has_all_zones: bool,
    /// Whether the logins of the hosts that the cluster does not know are wanted too.
    pub(super) has_all_logins: bool,
    /// By name.
    pub(super) zones: BTreeMap<String, Vec<Zone>>,
    /// Each of these two is by the ID of a zone.
    pub(super) records: BTreeMap<String, Records>,
    pub(super) balancers: BTreeMap<String, Vec<Balancer>>,
    /// By account and ID, each with its name.
    pub(super) pools: BTreeMap<String, BTreeMap<String, (String, Pool)>>,
    /// Each of these two is by the ID of a tunnel.
    pub(super) tunnels: BTreeMap<String, Tunnel>,
    pub(super) rules: BTreeMap<String, TunnelRules>,
    /// By account.
    pub(super) logins: BTreeMap<String, Logins>,
    /// The ID of each CloudflareAccount, by its name.
    pub(super) accounts: BTreeMap<String, String>,
    /// The result of each read of a site or of an account's subdomain, which is `None` if it has failed.
    pub(super) sites: BTreeMap<Subject, Option<LiveSite>>,
}

/// How much a verdict depends on the read of a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SiteNeed {
    /// It has a login, or an edit changes it. It is always read.
    Required,
    /// One of its hosts may have a login that was made in the dashboard.
    Attached,
    Unattached,
}

/// The addresses of a site. One that does not exist has none.
#[derive(Clone, Debug, Default)]
pub(crate) struct LiveSite {
    /// Its host, or the account's subdomain. The response for a Worker has neither.
    pub(super) name: Option<String>,
    pub(super) is_open: bool,
    pub(super) has_previews: bool,
}

/// A list of a kind's objects below a parent, or one object in it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Subject {
    pub(super) kind: &'static str,
    pub(super) parent: String,
    pub(super) id: Option<String>,
    /// The position of the credential, for the zones. Each token may see different ones.
    pub(super) credential: Option<usize>,
}

impl Subject {
    /// Its parent is none that a dry run writes to, so that the read always shows the state before.
    pub(super) fn site(account: &str, site: &SiteId) -> Self {
        let parent = format!("{account}/addresses/{}", site.jurisdiction.as_deref().unwrap_or_default());
        Self { kind: site.product.kind(), parent, id: Some(site.name.clone()), credential: None }
    }

    pub(super) fn subdomain(account: &str) -> Self {
        Self {
            kind: Product::Worker.kind(),
            parent: format!("{account}/addresses"),
            id: None,
            credential: None,
        }
    }
}

#[derive(Debug)]
pub(crate) struct Zone {
    pub(super) id: String,
    pub(crate) name: String,
    pub(super) account: String,
    pub(crate) facts: facts::Zone,
    /// The positions of the credentials that see it.
    pub(super) credentials: Vec<usize>,
}

/// The records of a zone.
#[derive(Debug, Default)]
pub(super) struct Records {
    pub(super) addresses: BTreeMap<Box<str>, ReadRecord>,
    /// The digests of all names with a record of any type.
    pub(super) names: BTreeSet<u64>,
    /// The names that a CNAME points at. Thousands of records share one.
    pub(super) targets: BTreeSet<Arc<str>>,
    /// The names with NS records, each with its name servers.
    pub(super) delegations: BTreeMap<String, BTreeSet<String>>,
    /// The names with an MX record that accepts mail.
    pub(super) mail: BTreeSet<String>,
    /// The records that need the address of a name.
    pub(super) dependents: Vec<Dependent>,
    /// The position of one of those for each name on its way.
    needed: OnceLock<BTreeMap<String, usize>>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct ReadRecord {
    /// `None` for an address.
    pub(super) target: Option<Arc<str>>,
    pub(super) is_proxied: bool,
    /// Whether the internet reaches none of its addresses.
    pub(super) is_private: bool,
    /// Whether all are those that Cloudflare recommends for a host without an origin.
    pub(super) is_placeholder: bool,
}

#[derive(Debug)]
pub(crate) struct Tunnel {
    pub(super) account: String,
    pub(super) name: String,
    pub(crate) status: TunnelStatus,
    /// Whether cloudflared reads its rules from a file.
    pub(super) is_local: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TunnelStatus {
    Connected,
    /// It has never had a connection.
    Inactive,
    Down,
    /// A dry run has deleted its cloudflared.
    Stopped,
    /// It was deleted, or the account never had it.
    Missing,
}

/// The rules of a tunnel with their positions, sorted by their host.
#[derive(Debug, Default)]
pub(super) struct TunnelRules(pub(super) Vec<(usize, WrittenRule)>);

/// The Access objects of an account.
#[derive(Debug, Default)]
pub(super) struct Logins {
    /// By ID. Once they are judged, only a dry run keeps them.
    pub(super) applications: BTreeMap<String, ListedApplication>,
    pub(super) directory: Arc<Directory>,
    pub(super) organization: Option<Organization>,
    /// The addresses of the judged applications, by their host.
    pub(super) by_host: BTreeMap<String, Vec<JudgedAddress>>,
    /// The judged applications that protect no public host, such as those of SaaS products and private networks.
    pub(super) without_host: Vec<Arc<Application>>,
}

/// The Zero Trust organization of an account.
#[derive(Debug)]
pub(super) struct Organization {
    pub(super) team: String,
    /// Set if it denies the requests that no application covers. Has the names of the zones that are exempt.
    pub(super) denies_outside: Option<Vec<String>>,
}

#[derive(Debug)]
pub(super) struct JudgedAddress {
    pub(super) text: String,
    pub(super) application: Arc<Application>,
    pub(super) overrides: Vec<Override>,
}

/// What decides in Cloudflare who may enter a host.
pub(crate) struct AccessSettings<'l> {
    pub(crate) addresses: Vec<Address<'l>>,
    /// The team that issues the tokens, if the organization is known.
    pub(super) team: Option<&'l str>,
    /// Whether the organization denies the requests that no application covers.
    pub(super) denies_uncovered: bool,
}

#[derive(Clone, Debug)]
pub(super) struct ListedApplication {
    pub(super) name: String,
    /// Each with the patterns of the paths that its overrides make public.
    pub(super) addresses: BTreeMap<String, Vec<String>>,
    pub(super) audience: Option<String>,
    pub(super) policies: Arc<Policies>,
}

/// What answers for a host.
#[derive(Clone, Copy)]
pub(super) enum Destination<'l> {
    /// The records of this zone are not known.
    Unknown(&'l Zone),
    Nowhere,
    /// An address, or a name that leads to no tunnel.
    Elsewhere(Option<&'l str>),
    /// The tunnel with this ID.
    Tunnel(&'l str),
    Balancer(&'l Balancer),
}

/// Where the records send a host's requests.
#[derive(Clone, Copy)]
pub(super) struct Resolved<'l> {
    pub(super) destination: Destination<'l>,
    pub(super) is_proxied: Option<bool>,
    /// The last name on the way, if the host's own record points at another.
    pub(super) alias: Option<&'l str>,
}

pub(crate) fn digest(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// The name itself, then each domain above it.
pub(super) fn domains(name: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(name), |name| Some(name.split_once('.')?.1))
}

/// Returns the ID of the tunnel that a name stands for.
pub(super) fn tunnel_of(target: &str) -> Option<&str> {
    target.strip_suffix(TUNNEL_DOMAIN)?.strip_suffix('.')
}

impl Records {
    /// Returns the record that answers for a host, with its name. A record of any type hides the wildcards above it, but on
    /// Cloudflare's standard name servers, a name that only has records below it does not.
    pub(super) fn answering(&self, host: &str) -> Option<(&str, &ReadRecord)> {
        let exists = |name: &str| self.names.contains(&digest(name));
        let mut name = host.to_owned();
        if !exists(host) {
            let closest =
                domains(host).skip(1).find(|domain| exists(&format!("*.{domain}")) || exists(domain))?;
            name = format!("*.{closest}");
        }
        self.addresses.get_key_value(name.as_str()).map(|(name, record)| (&**name, record))
    }

    /// Returns the name below the zone's apex that leaves a host to other name servers, with those. Their own addresses stay here.
    pub(super) fn delegation<'r>(
        &'r self,
        zone: &str,
        host: &'r str,
    ) -> Option<(&'r str, &'r BTreeSet<String>)> {
        let mut names = domains(host).take_while(|name| *name != zone);
        let (name, servers) = names.find_map(|name| Some((name, self.delegations.get(name)?)))?;
        (!servers.contains(host)).then_some((name, servers))
    }

    /// Returns a record that needs a host's address.
    pub(super) fn dependent(&self, host: &str) -> Option<&Dependent> {
        let needed = self.needed.get_or_init(|| {
            let answering = |name: &str| {
                let (name, record) = self.answering(name)?;
                Some((name.to_owned(), record.target.as_deref().map(str::to_owned)))
            };
            let ways = self.dependents.iter().map(|dependent| dependent.way(answering)).enumerate().rev();
            ways.flat_map(|(position, way)| way.into_iter().map(move |name| (name, position))).collect()
        });
        self.dependents.get(*needed.get(host)?)
    }
}

impl TunnelRules {
    /// The rules that requests for a host can reach, in the order of cloudflared.
    pub(super) fn of(&self, host: &str) -> Vec<&WrittenRule> {
        let mut all = Vec::new();
        for name in covering(host).chain([String::new()]) {
            let first = self.0.partition_point(|(_, rule)| rule.host < name);
            all.extend(self.0[first..].iter().take_while(|(_, rule)| rule.host == name));
        }
        all.sort_by_key(|(position, _)| *position);
        all.into_iter().map(|(_, rule)| rule).collect()
    }
}

impl Live {
    /// The zones that contain a host, the innermost first.
    pub(super) fn zones_of<'l>(&'l self, host: &str) -> Vec<&'l Zone> {
        domains(host).filter_map(|name| self.zones.get(name)).flatten().collect()
    }

    /// Returns the zone that serves a host. One that waits for its name servers leaves the host to one that has them, unless
    /// only the former has a record for it.
    pub(crate) fn zone_of(&self, host: &str) -> Option<&Zone> {
        let zones = self.zones_of(host);
        if zones.len() <= 1 {
            return zones.first().copied();
        }
        let is_pending = |zone: &&Zone| matches!(zone.facts.state, ZoneState::Pending { .. });
        let has_record = |zone: &&Zone| {
            self.records.get(&zone.id).is_some_and(|records| records.answering(host).is_some())
        };
        let delegated = zones.iter().copied().find(|zone| !is_pending(zone));
        let mut pending = Vec::from_iter(zones.iter().copied().filter(is_pending));
        pending.sort_by_key(|zone| !zone.facts.is_awaited());
        let with_record = delegated.into_iter().chain(pending.iter().copied()).find(has_record);
        with_record.or(delegated).or(pending.first().copied())
    }

    /// Follows a host's load balancer, or else its record. If any record on the way is proxied, the proxy gets the requests,
    /// and follows the aliases in the zone's account itself.
    pub(super) fn resolve<'l>(&'l self, zone: &'l Zone, host: &str) -> Resolved<'l> {
        let (destination, is_proxied) = self.answer(zone, host);
        let own = Resolved { destination, is_proxied, alias: None };
        let mut last = own;
        for _ in 0..ALIASES_MAX {
            let Destination::Elsewhere(Some(name)) = last.destination else { break };
            let Some(next) = self.zone_of(name).filter(|next| next.account == zone.account) else { break };
            let (destination, is_proxied) = self.answer(next, name);
            last.alias = Some(name);
            if is_proxied == Some(true) && next.facts.state != ZoneState::Paused {
                last.is_proxied = is_proxied;
            }
            match destination {
                Destination::Nowhere | Destination::Elsewhere(None) => break,
                next => last.destination = next,
            }
        }
        if last.is_proxied == Some(true) { last } else { own }
    }

    fn answer<'l>(&'l self, zone: &'l Zone, host: &str) -> (Destination<'l>, Option<bool>) {
        let records = self.records.get(&zone.id);
        let record = records.and_then(|records| records.answering(host));
        if let Some(balancers) = self.balancers.get(&zone.id) {
            // Only a more specific record takes a host from a load balancer.
            for name in covering(host) {
                let serving = balancers.iter().find(|balancer| balancer.is_serving && balancer.host == name);
                match serving {
                    Some(balancer) if name == host || records.is_some() => {
                        return (Destination::Balancer(balancer), balancer.is_proxied);
                    }
                    _ if record.is_some_and(|(own, _)| own == name) => break,
                    _ => {}
                }
            }
        }
        match (records, record) {
            (None, _) => (Destination::Unknown(zone), None),
            (Some(_), None) => (Destination::Nowhere, None),
            (Some(_), Some((_, ReadRecord { target, is_proxied, .. }))) => {
                let tunnel = target.as_deref().and_then(tunnel_of).map(Destination::Tunnel);
                (tunnel.unwrap_or(Destination::Elsewhere(target.as_deref())), Some(*is_proxied))
            }
        }
    }

    /// Returns why the CNAME records of a host lead to no address, whether they are proxied or not.
    pub(super) fn endless_aliases<'l>(&'l self, host: &'l str) -> Option<Endless<'l>> {
        Endless::of(host, |name| match self.answer(self.zone_of(name)?, name).0 {
            Destination::Elsewhere(target) => target,
            _ => None,
        })
    }

    /// Returns the alias at which the records of a host end, if that has no record.
    pub(crate) fn missing_alias(&self, host: &str) -> Option<&str> {
        let alias = self.resolve(self.zone_of(host)?, host).alias?;
        matches!(self.resolve(self.zone_of(alias)?, alias).destination, Destination::Nowhere).then_some(alias)
    }

    /// Whether a host is in none of the zones. A token that sees no zone at all says nothing about that.
    pub(crate) fn lacks_zone(&self, host: &str) -> bool {
        self.has_all_zones
            && !self.zones.is_empty()
            && !domains(host).any(|name| self.zones.contains_key(name))
    }

    /// Whether a host has a proxied record in an active zone, if that could be read. The sandbox also serves pending zones.
    pub(crate) fn is_proxied(&self, host: &str, is_sandbox: bool) -> Option<bool> {
        let Some(zone) = self.zone_of(host) else { return self.has_all_zones.then_some(false) };
        if zone.facts.state != ZoneState::Active && !(is_sandbox && zone.facts.is_awaited()) {
            return Some(false);
        }
        let resolved = self.resolve(zone, host);
        match resolved.destination {
            Destination::Unknown(_) => None,
            _ => Some(resolved.is_proxied == Some(true)),
        }
    }

    /// Whether a CNAME points at this name.
    pub(super) fn is_alias(&self, name: &str) -> bool {
        self.records.values().any(|records| records.targets.contains(name))
    }

    pub(crate) fn tunnel(&self, id: &str) -> Option<&Tunnel> {
        self.tunnels.get(id)
    }

    /// Returns what decides who may enter a host, if the applications of its account are known.
    pub(crate) fn access_settings(&self, facts: &Facts, host: &str) -> Option<AccessSettings<'_>> {
        let zone = self.zone_of(host);
        let logins = match zone {
            Some(zone) => self.logins.get(&zone.account)?,
            None if let Some((site, _)) = facts.site_at(host) => {
                self.logins.get(self.accounts.get(&site.account)?)?
            }
            // A token for Access alone sees no zone.
            None if self.zones.is_empty() && self.logins.len() == 1 => self.logins.values().next()?,
            None => self.logins_naming(host)?,
        };
        let all = [host, ANY].into_iter().filter_map(|name| logins.by_host.get(name)).flatten();
        let addresses = all.filter_map(|JudgedAddress { text, application, overrides }| {
            Some(Address::of(text, application, host)?.with_overrides(overrides))
        });
        let organization = logins.organization.as_ref();
        let exempt = organization.and_then(|organization| organization.denies_outside.as_ref());
        Some(AccessSettings {
            addresses: addresses.collect(),
            team: organization.map(|organization| organization.team.as_str()).filter(|team| !team.is_empty()),
            denies_uncovered: exempt.zip(zone).is_some_and(|(exempt, zone)| !exempt.contains(&zone.name)),
        })
    }

    /// Whether Cloudflare has answered: no read has failed except for lack of a permission, and not all have.
    #[must_use]
    pub fn is_answered(&self) -> bool {
        self.interrupted.is_empty() && (self.unread.is_empty() || self.asked.values().any(|is_read| *is_read))
    }
}
