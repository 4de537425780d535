//! What kflare says about the hosts of one cluster. The comparison with the edge learns nothing else from
//! kflare.

use std::collections::BTreeMap;

use futures::future::LocalBoxFuture;
use kinds::Reason;
use kinds::hooks::domain_name::is_below;

use crate::edge::Entry;
use crate::simulation::object::text;
use crate::world::World;

/// Gets a cluster's verdicts from another source than its operator, such as `kflare status`.
pub type Reporter = for<'a> fn(&'a World) -> LocalBoxFuture<'a, anyhow::Result<Verdicts>>;

/// Says who may enter at a host and path, or `None` if that is unknown.
type EntryOf = dyn Fn(&str, &str) -> Option<Entry>;

/// kflare's verdicts. A wildcard host is named as in its manifest.
pub struct Verdicts {
    /// The reason and message of each host that is down.
    pub down: BTreeMap<String, String>,
    /// Who may enter at a host and path, or `None` if that is unknown.
    pub entry: Box<EntryOf>,
}

impl Verdicts {
    /// The verdicts behind the metrics of a cluster's operator.
    #[must_use]
    pub fn of_operator(cluster: &World) -> Self {
        let hosts = cluster.operator().map(|operator| operator.shared().lock().down_hosts());
        let mut down = BTreeMap::new();
        for host in hosts.unwrap_or_default() {
            if host.reason != Reason::ZoneNotActive || !Self::is_pending(cluster, &host.host) {
                down.entry(host.host).or_insert(format!("{:?}: {}", host.reason, host.message));
            }
        }
        Self { down, entry: Box::new(|_, _| None) }
    }

    /// Returns true if the host's zone waits for its name servers. The sandbox serves it anyway, so leave out
    /// that verdict.
    #[must_use]
    pub fn is_pending(cluster: &World, host: &str) -> bool {
        cluster.cloudflare.zones().iter().any(|zone| {
            is_below(host, text(zone, "/name"))
                && ["initializing", "pending"].contains(&text(zone, "/status"))
        })
    }
}

impl std::fmt::Debug for Verdicts {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Verdicts").field("down", &self.down).finish_non_exhaustive()
    }
}
