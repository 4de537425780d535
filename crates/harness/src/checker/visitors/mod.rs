//! Compares kflare's verdict on each host with what a visitor gets from the simulated edge:
//!
//! 1. If the edge fails a path that a manifest asks for, the host is down.
//! 2. If the host is down, some path does not reach its backend.
//! 3. Both agree on who may enter.
//! 4. Both agree on whether strangers get the same at an address that Cloudflare gives to the site.
//! 5. Both agree on whether a person gets in.

pub mod addresses;
mod continuity;
pub mod host;
mod people;
mod published;
pub mod requests;
pub mod unseen;
mod verdicts;
mod visit;

use std::time::Duration;

use self::addresses::OpenAddresses;
pub use self::continuity::{Expects, run_observed, run_watched};
use self::host::{Backend, Host};
pub use self::people::{Demand, misjudged_people};
use self::requests::hosts;
pub use self::verdicts::{Reporter, Verdicts};
use self::visit::{Outcome, Visit};
use super::controllers;
use crate::checker::object::text;
use crate::edge::{End, Entry};
use crate::world::World;
use crate::world::values::HOST_CHECK_INTERVAL;

/// The hosts that are compared in each cluster. More would repeat the same cases, and each visit copies its
/// zone.
const HOSTS_MAX: usize = 50;

/// The operator reads a tunnel without connections again within ten minutes.
const NOTICED_WITHIN: Duration = Duration::from_secs(11 * 60);

/// The first findings take two checks, which come after one and two minutes.
const CHECKED_WITHIN: Duration = Duration::from_secs(3 * 60 + 30);

/// A tunnel that is created once the faults have ended needs a second round to be connected.
const ROUNDS_MAX: usize = 2;

/// cloudflared opens this many connections.
pub const CONNECTIONS: usize = 4;

/// Ends the faults, connects each tunnel that never had a connection, and returns where the edge disagrees
/// with the operator or with another reporter. It lets time pass, and disconnects those tunnels again.
pub async fn disagreements(world: &mut World, other: Option<Reporter>) -> Vec<String> {
    if judged(world).all(|cluster| hosts(cluster).is_empty()) {
        return Vec::new();
    }
    let connected = prepare(world).await;
    let mut found = Vec::new();
    if world.is_running() {
        found.extend(controllers::at_rest(world));
    }
    for cluster in judged(world) {
        found.extend(compare(world, cluster, &Verdicts::of_operator(cluster)));
        found.extend(Box::pin(misjudged_people(cluster, Demand::Nothing)).await.all());
        let Some(other) = other else { continue };
        match other(cluster).await {
            Ok(verdicts) => found.extend(compare(world, cluster, &verdicts)),
            Err(error) => found.push(format!("in cluster {}: no verdicts: {error:#}", cluster.name)),
        }
    }
    for cluster in world.clusters() {
        cluster.set_host_check_interval(cluster.options().operator.host_check_interval);
    }
    for tunnel in connected {
        // A tunnel that was deleted meanwhile has no connections left.
        let _ = world.cloudflare.set_tunnel_connections(&tunnel, None, 0);
    }
    found
}

/// The clusters that have a verdict. An observer serves nothing.
fn judged(world: &World) -> impl Iterator<Item = &World> {
    world
        .clusters()
        .filter(|cluster| cluster.is_running() && !cluster.options().operator.settings.observes_only)
}

/// Brings the world to rest without faults, runs the host check, and returns the IDs of the tunnels that it has connected.
pub async fn prepare(world: &mut World) -> Vec<String> {
    world.cloudflare.faults().clear();
    for cluster in world.clusters() {
        cluster.disarm();
        cluster.kubernetes.faults().clear();
    }
    let mut connected = Vec::new();
    for round in 0..ROUNDS_MAX {
        let new = connect(world);
        if new.is_empty() && round > 0 {
            break;
        }
        connected.extend(new);
        world.advance(NOTICED_WITHIN).await;
    }
    world.clusters().for_each(|cluster| cluster.set_host_check_interval(Some(HOST_CHECK_INTERVAL)));
    world.advance(CHECKED_WITHIN).await;
    connected
}

fn connect(world: &World) -> Vec<String> {
    // Such a world says that cloudflared cannot start, and the sandbox cannot make its Pods available.
    if world.options().pending {
        return Vec::new();
    }
    let tunnels = world.cloudflare.tunnels();
    let inactive =
        tunnels.iter().filter(|tunnel| tunnel["status"] == "inactive").map(|tunnel| text(tunnel, "/id"));
    inactive
        .filter(|id| world.cloudflare.connect_tunnel(id, CONNECTIONS).is_ok())
        .map(str::to_owned)
        .collect()
}

/// Returns where the edge disagrees with these verdicts of one of the world's clusters, as the world is now.
#[must_use]
pub fn compare(world: &World, cluster: &World, verdicts: &Verdicts) -> Vec<String> {
    let mut hosts = hosts(cluster);
    // A private network is no host of the edge.
    for name in verdicts.down.keys().filter(|name| !name.contains(['/', ':'])) {
        hosts.entry(name.clone()).or_insert_with(Host::unrequested);
    }
    let addresses = OpenAddresses::of(cluster);
    let mut found = addresses.misjudged(verdicts);
    for (name, host) in hosts.iter().take(HOSTS_MAX) {
        let visits =
            Vec::from_iter(host.requests().map(|request| Visit::new(world, cluster, name, host, request)));
        found.extend(match verdicts.down.get(name) {
            Some(verdict) => wrongly_down(&visits, verdict),
            None => wrongly_up(&visits),
        });
        found.extend(visits.iter().find_map(|visit| wrong_entry(visit, verdicts)));
        let mut at_sites = visits.iter().filter(|visit| matches!(visit.route.outcome(), End::Product(_)));
        found.extend(at_sites.find_map(|visit| addresses.wrong_login_gap(visit, verdicts)));
    }
    found.iter().map(|problem| format!("in cluster {}: {problem}", cluster.name)).collect()
}

/// Returns the requests that the current cluster's manifests ask for, and that do not reach their backend. It skips the
/// hosts whose records are left to others.
#[must_use]
pub fn unserved(world: &World) -> Vec<String> {
    let mut found = Vec::new();
    for (name, host) in hosts(world).iter().filter(|(_, host)| host.asks_for_record) {
        let required = host.requests().filter(|request| request.is_required);
        let visits = required.map(|request| Visit::new(world, world, name, host, request));
        found.extend(
            visits.filter(|visit| visit.outcome() != Outcome::Reaches).map(|visit| visit.to_string()),
        );
    }
    found
}

fn wrongly_up(visits: &[Visit<'_>]) -> Option<String> {
    // A login without any policy may be meant to close a part of the host.
    let is_closed = visits.iter().all(|visit| visit.outcome() == Outcome::NoPolicy);
    let fails =
        |visit: &&Visit<'_>| visit.request.is_required && (is_closed || visit.outcome() == Outcome::Fails);
    let visit = visits.iter().filter(fails).find(|visit| !unseen::excuses_failure(visit))?;
    Some(format!("{visit}, but kflare does not call the host down"))
}

fn wrongly_down(visits: &[Visit<'_>], verdict: &str) -> Option<String> {
    let mut own = visits.iter().filter(|visit| visit.request.backend != Backend::OfOtherRoute);
    let is_served =
        own.all(|visit| visit.outcome() == Outcome::Reaches && !visit.lacks_service_behind_gateway());
    let first = visits.first()?;
    if !is_served || unseen::excuses_outage(first, verdict) {
        return None;
    }
    Some(format!("{first}, and no other path fails, but kflare calls the host down: {verdict}"))
}

fn wrong_entry(visit: &Visit<'_>, verdicts: &Verdicts) -> Option<String> {
    let (actual, said) = (visit.entry()?, (verdicts.entry)(visit.name, &visit.request.path));
    // kflare may not trace a path that no manifest requires, and nobody enters through a closed rule.
    let may_be_unknown = !visit.request.is_required || matches!(visit.route.outcome(), End::Status(400..));
    let is_closed = matches!(visit.route.outcome(), End::Status(503));
    let is_right = |said| said == actual || is_closed && said == Entry::Nobody;
    if said.map_or(may_be_unknown, is_right) || unseen::excuses_entry(visit) {
        return None;
    }
    if said.is_none() && unseen::excuses_unknown_entry(visit) {
        return None;
    }
    let said = said.map_or("unknown", Entry::word);
    Some(format!("{visit}; its entry is {}, but kflare says {said}", actual.word()))
}
