//! Compares kflare's verdicts with what a stranger gets at the addresses that Cloudflare gives to Workers, Pages projects and buckets.

use kinds::names::routing::{BUCKET_KIND, PAGES_KIND, WORKER_KIND};

use super::verdicts::Verdicts;
use super::visit::{ANY_LABEL, Visit};
use crate::checker::object::{is_going, ready, text};
use crate::edge::{EdgeRequest, End, Entry, GivenAddress, Route};
use crate::world::World;

/// The paths that are requested. Generated applications cover either all, or only the second.
const PATHS: [&str; 2] = ["/", "/admin"];

/// The kinds that name a site, each with the field of the name and with the edge's word for the site.
const NAMING: [(&str, &str, &str); 5] = [
    (WORKER_KIND, "/spec/name", "Worker"),
    ("WorkerCustomDomain", "/spec/workerName", "Worker"),
    ("WorkerRoute", "/spec/workerName", "Worker"),
    (PAGES_KIND, "/spec/name", "Pages project"),
    (BUCKET_KIND, "/spec/name", "R2 bucket"),
];

/// The addresses that are turned on, of the sites that a Ready resource of a cluster names.
pub struct OpenAddresses<'w> {
    cluster: &'w World,
    all: Vec<GivenAddress>,
    /// The sites, as the edge names them.
    products: Vec<String>,
}

impl<'w> OpenAddresses<'w> {
    pub fn of(cluster: &'w World) -> Self {
        let mut products = Vec::new();
        for (kind, field, word) in NAMING {
            let resources = cluster.kubernetes.list(kind);
            let in_sync =
                resources.iter().filter(|resource| ready(resource).1 == "Synced" && !is_going(resource));
            products.extend(in_sync.map(|resource| format!("the {word} {}", text(resource, field))));
        }
        let accounts = cluster.kubernetes.list("CloudflareAccount");
        let is_used = |id: &str| accounts.iter().any(|account| text(account, "/spec/accountID") == id);
        let mut all = GivenAddress::all(&cluster.cloudflare);
        all.retain(|address| {
            address.is_on && products.contains(&address.product) && is_used(&address.account)
        });
        Self { cluster, all, products }
    }

    pub fn hosts(&self) -> impl Iterator<Item = &str> {
        self.all.iter().map(|address| address.host.as_str())
    }

    fn entry(&self, address: &GivenAddress, path: &str) -> Entry {
        let asked = EdgeRequest::new(&address.host.replace('*', ANY_LABEL), path);
        Route::walk(&self.cluster.kubernetes, &self.cluster.cloudflare, asked).entry()
    }

    /// Each must be a host that is not down, and kflare must know who may enter.
    pub(super) fn misjudged(&self, verdicts: &Verdicts) -> Vec<String> {
        let mut found = Vec::new();
        for address @ GivenAddress { host, product, .. } in &self.all {
            found.extend(
                verdicts.down.get(host).map(|why| format!("{host} serves {product}, but is down: {why}")),
            );
            for path in PATHS {
                let (actual, said) = (self.entry(address, path), (verdicts.entry)(host, path));
                if said != Some(actual) {
                    let (actual, said) = (actual.word(), said.map_or("unknown", Entry::word));
                    found.push(format!(
                        "{host}{path} serves {product}; its entry is {actual}, but kflare says {said}"
                    ));
                }
            }
        }
        found
    }

    /// Behind a login, a site must be called partly public exactly where strangers get it at one of its addresses.
    pub(super) fn wrong_login_gap(&self, visit: &Visit<'_>, verdicts: &Verdicts) -> Option<String> {
        let host = visit.name.replace('*', ANY_LABEL);
        for path in PATHS.into_iter().chain([visit.request.path.as_str()]) {
            let route = Route::walk(
                &self.cluster.kubernetes,
                &self.cluster.cloudflare,
                EdgeRequest::new(&host, path),
            );
            let End::Product(product) = route.outcome() else { continue };
            // The rest says nothing about a site that this cluster does not send the request to.
            if route.entry() != Entry::Login
                || !self.products.contains(product)
                || ready(&visit.request.object).1 != "Synced"
            {
                continue;
            }
            let mut own = self.all.iter().filter(|address| address.product == *product);
            let open =
                own.find(|address| [Entry::Public, Entry::Anybody].contains(&self.entry(address, path)));
            match (open, (verdicts.has_login_gap)(visit.name, path)) {
                (Some(open), false) => {
                    return Some(format!(
                        "{host}{path} is behind a login, but kflare misses that {} is not",
                        open.host
                    ));
                }
                (None, true) => {
                    return Some(format!(
                        "kflare calls {host}{path} partly public, but {product} has no open address"
                    ));
                }
                (Some(_), true) | (None, false) => {}
            }
        }
        None
    }
}
