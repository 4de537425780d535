//! Keeps what routing needs of each CustomHostname, and finds the one that holds a host.

use std::collections::BTreeMap;

use jiff::Timestamp;
use kinds::hooks::custom_hostname::is_active;
use kinds::json::text;
use kinds::names::MANAGEMENT_POLICY;
use kinds::names::routing::CUSTOM_HOSTNAME_KIND;
use kinds::{Key, Reason, Resource};
use model::dns::AllowedNamespaces;
use model::dns::host::{covers, is_wildcard};
use model::policy::forbids_writes;
use model::resources::Resources;

/// What routing reads of a CustomHostname. The order of the fields is the order of precedence.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Claim {
    /// Any namespace can create a resource for any host, so one without an object holds nothing.
    pub(super) lacks_object: bool,
    is_observed: bool,
    /// Until it is active, nobody has proved control of the host.
    pub(super) is_unproven: bool,
    created: Timestamp,
    pub(super) key: Key,
    allowed: AllowedNamespaces,
    /// Whether Cloudflare has refused to create its hostname.
    pub(super) is_rejected: bool,
    /// Whether this process has seen its hostname pending, until it is active and no route is refused for it. No visitor can then
    /// depend on the rule of an earlier route.
    pub(super) was_pending: bool,
}

impl Claim {
    fn of(resource: &Resource) -> Self {
        let status = resource.status_str("/cloudflareMetadata/hostnameStatus");
        let lacks_object = resource.status_str("/cloudflareMetadata/customHostnameID").is_none();
        Self {
            lacks_object,
            is_rejected: lacks_object && resource.has_reason(Reason::TerminalError),
            is_observed: forbids_writes(resource.annotation(MANAGEMENT_POLICY)),
            is_unproven: !status.is_some_and(is_active),
            created: resource.metadata.creation_timestamp.unwrap_or(Timestamp::MAX),
            key: resource.key(),
            allowed: AllowedNamespaces::of(resource).unwrap_or_default(),
            // The object of a dry run has no status.
            was_pending: resource.has_reason(Reason::PendingValidation)
                && status.is_none_or(|status| status == "pending"),
        }
    }
}

/// The CustomHostnames of the cluster.
#[derive(Debug, Default)]
pub(super) struct CustomHostnames {
    pub(super) are_listed: bool,
    /// Each list is sorted.
    pub(super) by_host: BTreeMap<String, Vec<Claim>>,
    hosts: BTreeMap<Key, String>,
}

impl CustomHostnames {
    /// Reads one resource again, and returns the hosts that this affects.
    pub(super) fn update(&mut self, key: &Key, cache: &dyn Resources) -> Vec<String> {
        let resource = cache.get(CUSTOM_HOSTNAME_KIND, key);
        let mut now =
            resource.found().map(|found| (text(&found.spec, "hostname").to_owned(), Claim::of(found)));
        let before = self.hosts.remove(key).and_then(|host| {
            let mut claims = self.by_host.remove(&host)?;
            let claim = claims.remove(claims.iter().position(|claim| claim.key == *key)?);
            self.by_host.extend((!claims.is_empty()).then(|| (host.clone(), claims)));
            Some((host, claim))
        });
        if let Some((host, claim)) = &mut now {
            // A share that is withdrawn later leaves the served paths, as on any other host.
            let earlier =
                before.as_ref().filter(|(was, earlier)| was == host && earlier.allowed == claim.allowed);
            claim.was_pending |= earlier.is_some_and(|(_, earlier)| earlier.was_pending);
            self.hosts.insert(key.clone(), host.clone());
            let claims = self.by_host.entry(host.clone()).or_default();
            claims.push(claim.clone());
            claims.sort();
        }
        if before == now { Vec::new() } else { before.into_iter().chain(now).map(|(host, _)| host).collect() }
    }

    /// The claims to a host, the holder first. A wildcard covers one level of names, and yields to a hostname that is as far along.
    pub(super) fn of(&self, host: &str) -> &[Claim] {
        let wildcard = host.split_once('.').and_then(|(_, domain)| self.by_host.get(&format!("*.{domain}")));
        let named = self.by_host.get(host).into_iter().chain(wildcard);
        named.min_by_key(|claims| (claims[0].lacks_object, claims[0].is_unproven)).map_or(&[], Vec::as_slice)
    }

    /// The claims that decide about a route's host, by their own host. A wildcard gets the requests of the hostnames below it.
    pub(super) fn concerning<'c: 'h, 'h>(&'c self, host: &'h str) -> Vec<(&'h str, &'c [Claim])> {
        match self.of(host) {
            [] if is_wildcard(host) => {
                let below = self.by_host.iter().filter(|(name, _)| covers(Some(host), name));
                below.map(|(name, claims)| (name.as_str(), claims.as_slice())).collect()
            }
            [] => Vec::new(),
            claims => vec![(host, claims)],
        }
    }
}

/// Whether the holder's namespace is this one, or any of its CustomHostnames shares the host with it.
pub(super) fn permits(claims: &[Claim], namespace: &str) -> bool {
    let mut of_holder = claims.iter().filter(|claim| claim.key.namespace == claims[0].key.namespace);
    of_holder.any(|claim| claim.key.namespace == namespace || claim.allowed.includes(namespace))
}
