//! Builds [`Facts`] from what the cluster declares: manifests, statuses and the operator's findings.

mod checked;
mod customers;
mod directory;
mod https;
mod owners;
mod published;
mod refusals;
mod resources;
mod routes;
mod rules;
mod sites;
mod unserved;
mod warnings;

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::Key;
use kinds::hooks::access_application::split;
use model::MemberId;
use model::finding::Entry;
use model::published::PublishedHost;
use routing::index::TunnelSource;

use self::directory::Resources;
pub use self::routes::Routes;
use crate::checked::Checked;
use crate::facts::{ANY, Connector, Facts, HostFacts, Surroundings};
use crate::login::{open_warning, unproxied_warning};
use crate::policies;
use crate::resource::{Details, ResourceFacts};
use crate::services::Backends;
pub use crate::services::Services;

/// What a cluster declares. The operator and the commands fill it from their own copies of the cluster.
#[derive(Default)]
pub struct Declared {
    /// What applies to all hosts.
    pub surroundings: Surroundings,
    /// kflare's resources.
    pub resources: Vec<Arc<ResourceFacts>>,
    /// The Ingresses and Gateway API routes, unless routing is off.
    pub routes: Option<Routes>,
    /// The Services, unless they are not watched.
    pub services: Option<Services>,
    /// The hosts of each DNSPublisher.
    pub published: Vec<(Key, Arc<[PublishedHost]>)>,
    /// The cloudflared of each tunnel, as far as it is known.
    pub connectors: BTreeMap<TunnelSource, Connector>,
    /// Whether a tunnel has a connection, if Cloudflare has just been asked.
    pub connections: BTreeMap<TunnelSource, bool>,
    /// The result of the last host check.
    pub checked: Arc<Checked>,
}

impl Declared {
    /// Indexes it by hostname.
    #[must_use]
    pub fn into_facts(self) -> Facts {
        let all = Resources::new(&self.resources);
        let cluster_domain = self.routes.as_ref().map_or("", Routes::cluster_domain).to_owned();
        let backends = Backends { services: self.services, cluster_domain };
        let mut facts = Facts { surroundings: self.surroundings, backends, ..Facts::default() };
        let has_owners = self.routes.as_ref().is_some_and(Routes::has_host_owners);
        facts.directory = Arc::clone(&all.access);
        resources::add_tunnels(&mut facts, &all);
        if let Some(routes) = self.routes {
            routes::add(&mut facts, routes, &all);
        }
        for (publisher, hosts) in &self.published {
            published::add(&mut facts, &all, publisher, hosts);
        }
        resources::add(&mut facts, &all, has_owners);
        customers::add(&mut facts, &all);
        if has_owners {
            owners::excuse_strangers(&mut facts);
        }
        sites::add(&mut facts, &all);
        warnings::attach(&mut facts);
        facts.aliases.extend(facts.cnames.values().cloned());
        let pools =
            facts.hosts.values().flat_map(|named| &named.balancers).flat_map(|balancer| &balancer.pools);
        facts.origin_hosts =
            pools.flat_map(|pool| &pool.tunnels).filter_map(|(_, host)| host.clone()).collect();
        for (source, tunnel) in &mut facts.tunnels {
            if let Some(connector) = self.connectors.get(source) {
                tunnel.connector = connector.clone();
            }
            tunnel.is_connected = self.connections.get(source).copied();
        }
        checked::add(&mut facts, self.checked);
        facts
    }
}

impl Facts {
    /// Returns the facts of a host that kflare is meant to serve. Without a name, those of the rules without a host.
    fn host_mut(&mut self, host: &str) -> &mut HostFacts {
        let named =
            self.hosts.entry(if host.is_empty() { ANY } else { host }.to_ascii_lowercase()).or_default();
        named.is_listed = true;
        named
    }

    fn keep_hosts(&mut self, list: &str) {
        for host in list.split(',').filter(|host| !host.is_empty()) {
            self.host_mut(host).is_kept = true;
        }
    }
}

/// Returns the warning for each of these applications that lets strangers in or has a policy that nobody can meet, as far as the `resources` show.
#[must_use]
pub fn login_warnings<'m>(
    resources: &[Arc<ResourceFacts>],
    applications: impl Iterator<Item = &'m MemberId>,
) -> BTreeMap<MemberId, String> {
    let all = Resources::new(resources);
    let mut is_proxied: BTreeMap<&str, bool> = BTreeMap::new();
    for (host, own) in resources.iter().filter_map(|facts| facts.proxying()) {
        // A load balancer that is proxied answers in place of the records.
        *is_proxied.entry(host).or_default() |= own;
    }
    let warning = |id: &MemberId| {
        let Details::Application(application) = &all.get(id)?.details else { return None };
        let admission = policies::admission(&application.policies, &all.access);
        // A wildcard may cover hosts that are unproxied on purpose, such as a mail server.
        let mut hosts = application.addresses.iter().map(|address| split(address).0);
        match hosts.find(|host| is_proxied.get(host) == Some(&false)) {
            Some(host) if admission.entry != Entry::Public => Some(unproxied_warning(host)),
            _ if admission.is_open && !application.is_open_on_purpose => Some(open_warning(&admission)),
            _ => admission.unmeetable,
        }
    };
    applications.filter_map(|id| Some((id.clone(), warning(id)?))).collect()
}
