//! Says which hosts to read in Cloudflare, and with which tokens.

use std::collections::{BTreeMap, BTreeSet};

use kinds::hooks::access_application::split;
use routing::index::TunnelSource;

use super::state::SiteNeed;
use crate::facts::{ANY, Facts};
use crate::site::SiteId;

/// What the cluster manages with one token.
#[derive(Clone, Debug, Default)]
pub struct Credential {
    /// The ID of its account.
    pub account: String,
    /// The names of the CloudflareAccounts that have it.
    pub accounts: BTreeSet<String>,
    /// Whether it has nothing but Workers, Pages projects and buckets, and so need not see any zone.
    pub has_only_sites: bool,
    /// The IDs of the tunnels.
    pub tunnels: BTreeSet<String>,
    /// The IDs of the applications, each with that of its zone if it belongs to one.
    pub applications: BTreeMap<String, Option<String>>,
    /// Whether it is the default tunnel's.
    pub has_default_tunnel: bool,
    /// Whether it has pools.
    pub has_pools: bool,
}

/// What to read.
#[derive(Debug, Default)]
pub struct Wanted {
    /// The tokens that may be used.
    pub credentials: Vec<Credential>,
    /// Why a token is missing from them.
    pub unusable: Vec<String>,
    /// Whether to read the policies and groups of all applications, and not only of those that cover the hosts.
    pub has_all_policies: bool,
    /// Whether to read the logins of all hosts in their accounts, in place of the tunnels and sites.
    pub has_all_logins: bool,
    /// Each with whether a manifest asks for its record.
    pub(super) hosts: BTreeMap<Box<str>, bool>,
    /// The hosts that have a LoadBalancer.
    pub(super) balanced: BTreeSet<String>,
    /// Those that have an AccessApplication.
    pub(super) with_login: BTreeSet<Box<str>>,
    /// The IDs of the tunnels for which the cluster has rules.
    pub(super) tunnels: BTreeSet<String>,
    /// The ID of the default tunnel.
    pub(super) default_tunnel: Option<String>,
    pub(super) sites: BTreeMap<SiteId, SiteNeed>,
    /// The names of the CloudflareAccounts whose manifests open an address of a site.
    pub(super) accounts_with_addresses: BTreeSet<String>,
}

impl Wanted {
    /// Adds the hosts that kflare is meant to serve.
    pub fn add(&mut self, facts: &Facts) {
        let default_tunnel = facts.tunnel_id(&TunnelSource::Default).map(str::to_owned);
        self.default_tunnel = self.default_tunnel.take().or(default_tunnel);
        for (name, named) in facts.hosts.iter().filter(|(name, named)| named.is_listed && *name != ANY) {
            *self.hosts.entry(name.as_str().into()).or_default() |= named.asks_for_record();
            for origin in named.customers.iter().filter_map(|customer| customer.hostname.origin.as_deref()) {
                self.hosts.insert(origin.into(), true);
            }
            if !named.balancers.is_empty() {
                self.balanced.insert(name.clone());
            }
            if !named.applications.is_empty() {
                self.with_login.insert(name.as_str().into());
            }
            for id in named.rules.iter().filter_map(|rule| facts.tunnel_id(&rule.tunnel)) {
                if !self.tunnels.contains(id) {
                    self.tunnels.insert(id.to_owned());
                }
            }
        }
    }

    /// Adds the wildcards of applications, because they also cover the hosts that were made in the dashboard.
    pub fn add_wildcards(&mut self, facts: &Facts) {
        for (address, _) in facts.hosts.get(ANY).iter().flat_map(|named| &named.applications) {
            self.hosts.entry(split(address).0.into()).or_default();
        }
    }

    /// Whether there is no host and no site.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.hosts.is_empty() && self.sites.is_empty() && !self.has_all_logins
    }

    /// The positions of an account's credentials. Those that the cluster uses for the same thing come first, because
    /// Cloudflare shows the others an empty list.
    pub(super) fn of_account(&self, account: &str, is_used: impl Fn(&Credential) -> bool) -> Vec<usize> {
        let all = self.credentials.iter().enumerate().filter(|(_, credential)| credential.account == account);
        let mut all = Vec::from_iter(all);
        all.sort_by_key(|(_, credential)| !is_used(credential));
        all.into_iter().map(|(position, _)| position).collect()
    }
}
