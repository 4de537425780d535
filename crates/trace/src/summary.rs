//! Follows every host, and keeps only its problems and whether it is up.

use kinds::Reason;

use crate::facts::Facts;
use crate::follow::follow;
use crate::result::{Access, Affected};

/// The little that is kept of every host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostState {
    /// The hostname, or the network of a private route.
    pub name: String,
    /// Whether its requests must pass Access.
    pub access: Access,
    /// Whether one of its paths works.
    pub is_up: bool,
}

/// The state of all hosts. Each list of problems is sorted by its objects.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    /// Every host but the addresses that Cloudflare gives to sites, sorted by name.
    pub all: Vec<HostState>,
    /// The hosts that are down.
    pub down: Vec<Affected>,
    /// The hosts whose Service has no endpoints. They are not among `down`, because scaling to zero is usually meant.
    pub without_endpoints: Vec<Affected>,
    /// The hosts whose visitors do not pass a login that is declared for them.
    pub open: Vec<Affected>,
    /// The hosts whose standby could not take over.
    pub standbys: Vec<Affected>,
}

impl Summary {
    /// Follows every host that kflare is meant to serve.
    #[must_use]
    pub fn of(facts: &Facts) -> Self {
        let mut summary = Self::default();
        for mut host in facts.names().map(|name| follow(facts, name, None)) {
            summary.open.append(&mut host.open);
            // Such an address may be closed at any time, which must fire no alert.
            if facts.is_site_address(&host.name) {
                continue;
            }
            let is_idle = |affected: &mut Affected| affected.reason == Reason::NoEndpoints;
            summary.without_endpoints.extend(host.down.extract_if(.., is_idle));
            summary.down.append(&mut host.down);
            summary.standbys.append(&mut host.standbys);
            summary.all.push(HostState { name: host.name, access: host.access, is_up: host.is_up });
        }
        for list in
            [&mut summary.down, &mut summary.without_endpoints, &mut summary.open, &mut summary.standbys]
        {
            list.sort();
        }
        summary
    }
}
