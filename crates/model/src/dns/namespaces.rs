//! Says which namespace has a host, for `--host-ownership=namespace`. Every guard asks [`HostHolders::holder`], through
//! [`HostHolders::refusal`] or [`HostHolders::for_route`].
//!
//! A guard refuses only a new claim. What is live stays with a Warning, because anyone could otherwise have it removed by
//! claiming its host.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use jiff::Timestamp;
use kinds::Key;
use kinds::names::ALLOWED_NAMESPACES;

use super::allowed_namespaces::AllowedNamespaces;
use super::host::{covering, matches_pattern};
use crate::trusted::TrustedNamespaces;

/// The aliases that are followed from one record. It also ends a loop.
const ALIASES_MAX: usize = 8;

/// The domain of every Pages project.
const PAGES_DOMAIN: &str = ".pages.dev";

/// The kinds of holders. The first that a host has decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rank {
    /// An enabled load balancer.
    Balancer,
    /// A DNSRecord with an address or an alias, unless it is a wildcard.
    Record,
    CustomDomain,
    /// An object whose address a DNSPublisher has published. A route gets such a host only if the object shares it.
    PublishedAddress,
    Route,
    /// Any other object that a DNSPublisher reads.
    Published,
}

/// Where a record sends its requests, or where a route or a custom domain receives them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    Tunnel(Key),
    Name(String),
    /// Cloudflare gives a host to only one Pages project, so they need not be told apart.
    Pages,
}

impl Target {
    /// The target of a CNAME with this normalized content.
    pub fn of_alias(name: String) -> Self {
        if name.ends_with(PAGES_DOMAIN) { Self::Pages } else { Self::Name(name) }
    }
}

/// An object that has a host. The order of the fields is the order of precedence.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct HostHolder {
    pub rank: Rank,
    /// Whether it is a canary or only observes, and so comes after the others of its rank.
    pub is_secondary: bool,
    pub created: Timestamp,
    pub key: Key,
    pub kind: &'static str,
    pub allowed: AllowedNamespaces,
    pub targets: Vec<Target>,
}

impl HostHolder {
    /// Its kind and key.
    #[must_use]
    pub const fn id(&self) -> (&'static str, &Key) {
        (self.kind, &self.key)
    }

    pub fn namespace(&self) -> &str {
        &self.key.namespace
    }

    const fn is_record(&self) -> bool {
        matches!(self.rank, Rank::Record | Rank::PublishedAddress)
    }

    /// Tells a namespace how to get the host.
    pub fn how_to_share(&self, namespace: &str) -> String {
        format!(
            "use another host, or ask that namespace to list {namespace} in annotation {ALLOWED_NAMESPACES}"
        )
    }
}

impl fmt::Display for HostHolder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind, self.key)?;
        if self.rank == Rank::PublishedAddress {
            write!(f, ", which a DNSPublisher publishes for namespace {}", self.namespace())?;
        }
        Ok(())
    }
}

/// Holders by host.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HolderTable(BTreeMap<String, Vec<HostHolder>>);

impl HolderTable {
    /// Adds a holder.
    pub fn insert(&mut self, host: &str, holder: HostHolder) {
        let all = self.0.entry(host.to_owned()).or_default();
        // Nearly every host has one holder, and a vector starts with room for four.
        all.reserve_exact(1);
        all.push(holder);
    }

    /// Removes an object from a host.
    pub fn remove(&mut self, host: &str, kind: &str, key: &Key) {
        let Some(all) = self.0.get_mut(host) else { return };
        all.retain(|holder| (holder.kind, &holder.key) != (kind, key));
        if all.is_empty() {
            self.0.remove(host);
        }
    }

    /// The holders of exactly this host.
    #[must_use]
    pub fn at(&self, host: &str) -> &[HostHolder] {
        self.0.get(host).map_or(&[], Vec::as_slice)
    }

    /// Returns the hosts whose holders differ in the other table, each with the namespaces of those holders.
    #[must_use]
    pub fn difference(&self, other: &Self) -> BTreeMap<String, BTreeSet<String>> {
        let mut changed = BTreeMap::new();
        for host in self.0.keys().chain(other.0.keys()).filter(|host| self.at(host) != other.at(host)) {
            let holders = self.at(host).iter().chain(other.at(host));
            changed.insert(host.clone(), holders.map(|holder| holder.namespace().to_owned()).collect());
        }
        changed
    }

    /// Drops the objects of DNSPublishers that have no address in DNS.
    pub fn retain_published_addresses(&mut self) {
        self.0.values_mut().for_each(|all| all.retain(|holder| holder.rank == Rank::PublishedAddress));
        self.0.retain(|_, all| !all.is_empty());
    }
}

/// The holders of all hosts. It is empty unless hosts belong to namespaces.
#[derive(Clone, Debug, Default)]
pub struct HostHolders {
    /// The load balancers, DNSRecords and custom domains.
    pub resources: Arc<HolderTable>,
    /// The routes.
    pub routes: Arc<HolderTable>,
    /// The objects of DNSPublishers.
    pub published: Arc<HolderTable>,
    /// A tenant gets none of the exceptions that keep older manifests working.
    pub trusted: TrustedNamespaces,
}

/// What a namespace wants to do with a host.
#[derive(Clone, Debug)]
pub struct HostClaim<'a> {
    pub namespace: &'a str,
    pub host: &'a str,
    pub extent: Extent,
    /// Whether it gets a name of its own in DNS, and so none of the requests of a wildcard load balancer above it.
    pub has_own_name: bool,
    pub pages: Option<PagesPart>,
}

/// The two objects that a Pages site needs at its host. They may be in different namespaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PagesPart {
    Record,
    Domain,
}

impl<'a> HostClaim<'a> {
    pub const fn new(namespace: &'a str, host: &'a str, extent: Extent) -> Self {
        Self { namespace, host, extent, has_own_name: false, pages: None }
    }
}

/// The holders whose consent a claim needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// Only the resources with exactly its name, because a DNSRecord may take the host of a route or a DNSPublisher.
    Record,
    /// The holder of its name. A wildcard also needs the routes and published objects that it matches.
    Name,
    /// The holder of every host that it matches as a pattern of Access.
    Pattern,
    /// The holder of every host that ends like it after a leading `*`.
    Suffix,
}

/// The answer to a claim on the host of another namespace.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HostRefusal {
    pub rank: Rank,
    /// The holder and the fix.
    pub message: String,
}

/// What the holders other than routes say to a route.
#[derive(Clone, Copy, Debug)]
pub enum RouteVerdict<'h> {
    /// There is none, so the routes decide among themselves.
    Free,
    /// The host is the route's namespace's, or shared with it.
    Permitted,
    Refused(&'h HostHolder),
}

/// Whether a record sends its requests to a target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Leads {
    There,
    Elsewhere,
    /// It is an alias for a name that the cluster does not describe.
    Unknown,
}

impl HostHolders {
    /// Returns the object whose namespace has a host, among the holders that count.
    ///
    /// A record that only sends the host to a route's tunnel, or to a Pages domain, leaves it to that one. A central namespace
    /// can therefore keep the DNS records of all teams.
    pub(crate) fn holder(&self, host: &str, counts: impl Fn(&HostHolder) -> bool) -> Option<&HostHolder> {
        let mut all = Vec::from_iter(self.at(host).filter(|holder| counts(holder)));
        // In DNS, a name of its own wins over a wildcard.
        let has_own_name = all.iter().any(|holder| holder.rank <= Rank::Route);
        for wildcard in covering(host).skip(1) {
            let above = self.at(&wildcard).filter(|holder| counts(holder));
            all.extend(above.filter(|holder| !has_own_name || holder.rank >= Rank::Route));
        }
        let receivers = all.iter().filter(|holder| matches!(holder.rank, Rank::CustomDomain | Rank::Route));
        if let Some(receiver) = receivers.min().copied() {
            all.retain(|holder| self.leads(holder, &receiver.targets) != Leads::There);
        }
        all.into_iter().min()
    }

    /// Returns why a namespace may not make a claim.
    pub fn refusal(&self, claim: &HostClaim<'_>) -> Option<HostRefusal> {
        let HostClaim { namespace, host: pattern, extent, has_own_name, pages } = claim;
        let is_tenant = self.trusted.is_tenant(namespace);
        let passes_wildcard = *has_own_name && !is_tenant;
        let counts = |host: &str, holder: &HostHolder| {
            let is_counterpart = match pages {
                Some(PagesPart::Record) => {
                    !is_tenant && holder.rank == Rank::CustomDomain && holder.targets == [Target::Pages]
                }
                Some(PagesPart::Domain) => self.leads(holder, &[Target::Pages]) == Leads::There,
                None => false,
            };
            let is_needed = match extent {
                Extent::Record => self.resources.at(host).contains(holder),
                Extent::Name => host == *pattern || holder.rank >= Rank::PublishedAddress,
                Extent::Pattern | Extent::Suffix => true,
            };
            is_needed && !is_counterpart && !(passes_wildcard && self.is_wildcard_balancer(holder, host))
        };
        self.matching(pattern, *extent).into_iter().chain([*pattern]).find_map(|host| {
            let holder = self.holder(host, |holder| counts(host, holder))?;
            if self.permits(holder, host, namespace) {
                return None;
            }
            let message = format!("host {host:?} belongs to {holder}; {}", holder.how_to_share(namespace));
            Some(HostRefusal { rank: holder.rank, message })
        })
    }

    /// Judges a route, given the names of its tunnel. Unless it is a tenant's, one that wants no record may rely on an alias that
    /// kflare cannot follow.
    pub fn for_route(
        &self,
        host: &str,
        namespace: &str,
        tunnel: &[Target],
        wants_record: bool,
    ) -> RouteVerdict<'_> {
        let is_tenant = self.trusted.is_tenant(namespace);
        let passes_wildcard = wants_record && !is_tenant;
        let counts = |holder: &HostHolder| match self.leads(holder, tunnel) {
            Leads::There => false,
            Leads::Unknown => wants_record || is_tenant || holder.namespace() == namespace,
            Leads::Elsewhere => {
                holder.rank < Rank::Route && !(passes_wildcard && self.is_wildcard_balancer(holder, host))
            }
        };
        match self.holder(host, counts) {
            None => RouteVerdict::Free,
            Some(holder) if self.permits(holder, host, namespace) => RouteVerdict::Permitted,
            Some(holder) => RouteVerdict::Refused(holder),
        }
    }

    /// Whether another namespace has a host, and shares it with this one.
    pub(crate) fn is_shared_with(&self, host: &str, namespace: &str) -> bool {
        let holder = self.holder(host, |_| true);
        holder.is_some_and(|holder| holder.namespace() != namespace && self.permits(holder, host, namespace))
    }

    /// The objects that name exactly this host.
    pub fn at<'h>(&'h self, host: &str) -> impl Iterator<Item = &'h HostHolder> + use<'h> {
        [&self.resources, &self.routes, &self.published].map(|table| table.at(host)).into_iter().flatten()
    }

    /// Every host that an object names.
    pub fn hosts(&self) -> impl Iterator<Item = &str> {
        let tables = [&self.resources, &self.routes, &self.published];
        tables.into_iter().flat_map(|table| table.0.keys()).map(String::as_str)
    }

    fn is_wildcard_balancer(&self, holder: &HostHolder, host: &str) -> bool {
        holder.rank == Rank::Balancer && !self.resources.at(host).contains(holder)
    }

    fn matching(&self, pattern: &str, extent: Extent) -> BTreeSet<&str> {
        match (extent, pattern.strip_prefix('*')) {
            (Extent::Suffix, Some(suffix)) => self.hosts().filter(|host| host.ends_with(suffix)).collect(),
            (Extent::Name | Extent::Pattern, _) if pattern.contains('*') => {
                self.hosts().filter(|host| matches_pattern(pattern, host, '.')).collect()
            }
            _ => BTreeSet::new(),
        }
    }

    /// Any object of the holder's namespace can share a host. If routes have it, so can all that were admitted to it.
    fn permits(&self, holder: &HostHolder, host: &str, namespace: &str) -> bool {
        let is_route = |one: &HostHolder| one.rank == Rank::Route;
        covering(host).any(|name| {
            let has_admitted = is_route(holder) && (name == host || self.routes.at(&name).contains(holder));
            self.at(&name)
                .filter(|one| one.namespace() == holder.namespace() || has_admitted && is_route(one))
                .any(|one| one.namespace() == namespace || one.allowed.includes(namespace))
        })
    }

    fn leads(&self, record: &HostHolder, wanted: &[Target]) -> Leads {
        if !record.is_record() {
            return Leads::Elsewhere;
        }
        // A tenant can name any host, including one whose requests never reach it.
        let is_only_named = |next: &HostHolder| {
            next.rank >= Rank::Route
                && next.namespace() != record.namespace()
                && self.trusted.is_tenant(next.namespace())
        };
        let mut current = record;
        for _ in 0..ALIASES_MAX {
            if current.targets.iter().any(|target| wanted.contains(target)) {
                return Leads::There;
            }
            let (true, Some(Target::Name(alias))) = (current.is_record(), current.targets.first()) else {
                return Leads::Elsewhere;
            };
            match covering(alias).find_map(|name| self.at(&name).min()) {
                Some(next) if next.rank != Rank::Balancer && !is_only_named(next) => current = next,
                _ => return Leads::Unknown,
            }
        }
        Leads::Elsewhere
    }
}

/// Returns the host that a name with an underscore label speaks for, such as `example.com` for `s1._domainkey.example.com`.
pub fn spoken_for(name: &str) -> Option<&str> {
    let from_label = match name.rsplit_once("._") {
        Some((_, rest)) => rest,
        None => name.strip_prefix('_')?,
    };
    Some(from_label.split_once('.')?.1)
}
