//! Decides which addresses of each site are open, and makes them hosts.

use std::collections::BTreeMap;

use kinds::hooks::access_application::split;
use kinds::hooks::domain_name::matches_pattern;
use model::finding::Step;

use crate::facts::{ANY, Facts};
use crate::link::Link;
use crate::site::{OpenAddress, Product, SeenSite, Site, SiteId, subdomain_in};
use crate::state::{Health, State};
use crate::way::Way;

/// When the addresses were read from Cloudflare.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadAt {
    Now,
    LastHostCheck,
}

/// One address in a read of Cloudflare.
#[derive(Clone, Copy)]
struct Sighting {
    is_open: bool,
    /// What the manifest said then.
    switch: Option<bool>,
}

/// `switch` is what the manifest says now. An address of which nothing is known counts as closed, because that is no fault.
fn is_open(site: &Site, switch: Option<bool>, seen: Option<Sighting>, read_at: ReadAt) -> bool {
    match seen {
        Some(seen) if read_at == ReadAt::Now => seen.is_open,
        _ if switch == Some(true) => true,
        // An edit that has been applied since then has closed it.
        Some(seen) => seen.is_open && (seen.switch == switch || !site.is_in_sync),
        None => false,
    }
}

impl Facts {
    /// Replaces the open addresses of all sites.
    pub(super) fn set_addresses(&mut self, seen: &[SeenSite], read_at: ReadAt) {
        let by_id = BTreeMap::from_iter(seen.iter().map(|site| (&site.id, site)));
        let mut subdomains = self.subdomains.clone();
        subdomains.extend(seen.iter().filter_map(|site| {
            Some((site.id.account.clone(), subdomain_in(site.host.as_deref()?)?.to_owned()))
        }));
        self.addresses.clear();
        for (id, site) in &mut self.sites {
            // A project that is known only from a record may have another name than its address, so a read may miss it.
            let is_guessed = id.product == Product::Pages && !site.has_resource();
            let seen = by_id.get(id).filter(|seen| seen.is_open || !is_guessed);
            let host = seen.and_then(|seen| seen.host.clone()).or_else(|| site.host.clone());
            let host =
                host.unwrap_or_else(|| id.assumed_host(subdomains.get(&id.account).map(String::as_str)));
            let previews = id.previews_at(&host);
            let seen_own = seen.map(|seen| Sighting { is_open: seen.is_open, switch: seen.switches.address });
            let seen_previews =
                seen.map(|seen| Sighting { is_open: seen.has_previews, switch: seen.switches.previews });
            site.open.clear();
            for (host, is_preview, switch, seen) in [
                (host, false, site.switches.address, seen_own),
                (previews, true, site.switches.previews, seen_previews),
            ] {
                if is_open(site, switch, seen, read_at) {
                    self.addresses.insert(host.clone(), id.clone());
                    site.open.push(OpenAddress { host, is_preview, should_be_closed: switch == Some(false) });
                }
            }
        }
    }

    /// Adds the sites that only the other moment of an edit has. A site keeps its addresses when a manifest adopts or releases it.
    pub fn add_sites_of(&mut self, other: &Self) {
        for (id, site) in &other.sites {
            let unnamed = || Site { host: site.host.clone(), ..Site::new(site.object.clone()) };
            self.sites.entry(id.clone()).or_insert_with(unnamed);
        }
    }

    /// Returns the site that is served at one of Cloudflare's own addresses, or at one of its previews.
    pub(super) fn site_at(&self, host: &str) -> Option<(&SiteId, &Site)> {
        Product::at(host)?;
        let (label, _) = host.split_once('.')?;
        let starts = label.match_indices('-').map(|(position, _)| position).chain([label.len()]);
        let mut previews = starts.filter_map(|start| self.addresses.get(&format!("*{}", &host[start..])));
        self.sites.get_key_value(self.addresses.get(host).or_else(|| previews.next())?)
    }

    /// Whether a host is an address of Cloudflare's own, open or not. A route or a record that asks for such a name is a mistake.
    pub(super) fn is_site_address(&self, host: &str) -> bool {
        let is_asked_for = || {
            self.covering(host).any(|(_, named)| {
                named.holders().next().is_some() || !named.rules.is_empty() || !named.unserved.is_empty()
            })
        };
        Product::at(host).is_some() && (self.site_at(host).is_some() || !is_asked_for())
    }

    /// Whether an application of the cluster names a host of a site, or may name one of its addresses.
    pub(super) fn has_login(&self, id: &SiteId, site: &Site) -> bool {
        let own = site.host.clone();
        let own =
            own.unwrap_or_else(|| id.assumed_host(self.subdomains.get(&id.account).map(String::as_str)));
        site.attached.iter().chain([&own]).any(|host| {
            let named = [host.as_str(), ANY].into_iter().filter_map(|name| self.hosts.get(name));
            let mut addresses = named.flat_map(|named| &named.applications);
            // A Worker route with a wildcard may serve the host of any application.
            host.contains('*') || addresses.any(|(address, _)| matches_pattern(split(address).0, host, '.'))
        })
    }
}

/// Returns the way of such an address. It needs neither a zone nor a record, and always passes the proxy.
pub(super) fn way(facts: &Facts, host: &str) -> Way {
    let domain = Product::at(host).map_or("", Product::domain);
    let mut way = Way { is_proxied: Some(true), is_site_address: true, ..Way::default() };
    let Some((id, site)) = facts.site_at(host) else {
        let why = "no Worker, Pages project or bucket of this cluster is known to be served there";
        way.links.push(Link::new(Step::DNS, domain, State::Unchecked.because(why)));
        return way;
    };
    way.links.push(Link::new(Step::DNS, domain, Health::OK));
    let name = match id.product {
        _ if site.has_resource() => site.object.to_string(),
        Product::Pages => format!("Pages project {}", id.name),
        Product::Worker | Product::Bucket => format!("Worker {}", id.name),
    };
    way.origin = Some(Link { name, ..Link::of(Step::Origin, &site.object, Health::OK) });
    way.asked_by = Some(site.object.clone());
    way
}
