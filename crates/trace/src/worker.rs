//! The link of the Worker route that takes a request.

use kinds::names::routing::WORKER_ROUTE_KIND;
use model::finding::Step;

use crate::facts::{Facts, WorkerRoute};
use crate::link::Link;
use crate::request::Request;
use crate::way::Way;

/// The Worker routes of a host, most specific last.
pub(super) fn routes<'f>(facts: &'f Facts, host: &str) -> Vec<&'f WorkerRoute> {
    let is_for_host = |route: &&WorkerRoute| match route.host.strip_prefix('*') {
        Some(end) => host.ends_with(end),
        None => route.host == host,
    };
    let mut routes =
        Vec::from_iter(facts.matching(host).flat_map(|named| &named.workers).filter(is_for_host));
    routes.sort_by_key(|route| {
        (route.host == host, route.host.len(), !route.path.ends_with('*'), route.path.len())
    });
    routes
}

/// Also returns whether a Worker is known to answer.
pub(super) fn link(
    facts: &Facts,
    routes: &[&WorkerRoute],
    request: &Request<'_>,
    way: &Way,
) -> Option<(Link, bool)> {
    if let Some(unknown) = facts.unknown(&[WORKER_ROUTE_KIND]) {
        return Some((Link::new(Step::Worker, "routes", unknown), false));
    }
    let route = routes.iter().rfind(|route| match route.path.strip_suffix('*') {
        Some(start) => request.start.starts_with(start),
        None => request.is_exact && request.start == route.path,
    })?;
    let health = route.link.health.clone().or_worse(way.without_proxy());
    Some((Link { health, ..route.link.clone() }, route.has_worker))
}
