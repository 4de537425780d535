//! The links that other clusters of this owner add to a host: where it is served, and what stays public for them.

use kinds::Reason;
use kinds::names::KEPT_HOSTS;
use kinds::names::routing::PARAMETERS_KIND;
use plan::routing::model::events::is_about_standby;

use super::hosts::{Entry, Hosts};
use super::report::{Link, State, Step};

/// Lists the hosts whose rules stay although this cluster's routes no longer ask for them.
pub(super) fn add_kept(hosts: &mut Hosts<'_>) {
    let snapshot = hosts.snapshot;
    let of_tunnels = snapshot.all(PARAMETERS_KIND).filter_map(|tunnel| tunnel.annotation(KEPT_HOSTS));
    for host in of_tunnels
        .chain([&*snapshot.events.kept_hosts])
        .flat_map(|list| list.split(','))
        .filter(|it| !it.is_empty())
    {
        hosts.entry(host).is_kept = true;
    }
}

/// Returns the link for the rules of a host that stay for another cluster.
pub(super) fn kept() -> Link {
    let why = "the tunnel still serves paths that no route here asks for, because another cluster holds them; if that cluster is \
               gone, see `kflare clusters` and forget it";
    Step::Route.link("kept for another cluster", State::Warning.because(why))
}

/// Returns what the operator has said about a host's standby, and about changes that it leaves to another cluster.
pub(super) fn links(hosts: &Hosts<'_>, host: &str, entry: &Entry<'_>) -> Vec<Link> {
    let Some(id) = entry.routes.first().map(|route| &route.id) else { return Vec::new() };
    let mut links = Vec::new();
    if let Some((reason, note)) =
        hosts.reports(id, host).into_iter().find(|(reason, _)| is_about_standby(*reason))
    {
        let state = if reason == Reason::StandbyReady { State::Ok } else { State::Warning };
        // The note begins with the host, which the report shows anyway.
        let text = note.split_once("\" is ").map_or(note, |(_, rest)| rest);
        let (place, readiness) = text.split_once("; ").unwrap_or((text, ""));
        links.push(Step::Cluster.link(place, state.because(readiness)));
    }
    let mut current = hosts.reports(id, host).into_iter().take_while(|it| it.0 != Reason::CloudflareSynced);
    if let Some((_, note)) = current.find(|it| it.0 == Reason::Standby) {
        links.push(Step::Cluster.link("standby", State::Warning.because(note)));
    }
    links
}
