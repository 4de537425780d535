//! What kflare says about the hosts of one cluster. The comparison with the edge learns nothing else from
//! kflare.

use std::collections::BTreeMap;
use std::rc::Rc;

use futures::future::LocalBoxFuture;
use trace::{Facts, Summary, follow};

use crate::edge::Entry;
use crate::world::World;

/// Gets a cluster's verdicts from another source than its operator, such as `kflare status`.
pub type Reporter = for<'a> fn(&'a World) -> LocalBoxFuture<'a, anyhow::Result<Verdicts>>;

/// Says who may enter at a host and path, or `None` if that is unknown.
type EntryOf = dyn Fn(&str, &str) -> Option<Entry>;

/// Says whether strangers get at another address what a host and path keep behind a login.
type GapOf = dyn Fn(&str, &str) -> bool;

/// kflare's verdicts. A wildcard host is named as in its manifest.
pub struct Verdicts {
    /// The reason and message of each host that is down.
    pub down: BTreeMap<String, String>,
    /// Who may enter at a host and path, or `None` if that is unknown.
    pub entry: Box<EntryOf>,
    /// Whether a host and path are partly public, because their site has an open address.
    pub has_login_gap: Box<GapOf>,
}

impl Verdicts {
    /// The verdicts behind the metrics of a cluster's operator.
    #[must_use]
    pub fn of_operator(cluster: &World) -> Self {
        Self::of_facts(cluster.operator().map(|operator| operator.shared().facts(true)).unwrap_or_default())
    }

    /// The verdicts of a trace with these facts.
    #[must_use]
    pub fn of_facts(facts: Facts) -> Self {
        let mut down = BTreeMap::new();
        let summary = Summary::of(&facts);
        for host in summary.down.into_iter().chain(summary.without_endpoints) {
            down.entry(host.host).or_insert(format!("{:?}: {}", host.reason, host.message));
        }
        let facts = Rc::new(facts);
        let same = Rc::clone(&facts);
        let has_login_gap = move |host: &str, path: &str| {
            follow(&same, host, Some(path)).paths.iter().any(trace::Trace::has_login_gap)
        };
        let entry = move |host: &str, path: &str| {
            let traced = facts.knows(host).then(|| follow(&facts, host, Some(path)))?;
            Self::entry_at_edge(traced.paths.first()?.entry)
        };
        Self { down, entry: Box::new(entry), has_login_gap: Box::new(has_login_gap) }
    }

    /// Translates who may enter into the edge's words.
    #[must_use]
    pub const fn entry_at_edge(entry: trace::Entry) -> Option<Entry> {
        match entry {
            trace::Entry::Public => Some(Entry::Public),
            trace::Entry::Anybody => Some(Entry::Anybody),
            trace::Entry::Login => Some(Entry::Login),
            trace::Entry::Nobody => Some(Entry::Nobody),
            trace::Entry::Unknown => None,
        }
    }
}

impl std::fmt::Debug for Verdicts {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Verdicts").field("down", &self.down).finish_non_exhaustive()
    }
}
