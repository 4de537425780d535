//! The phases after a scenario with a pair of clusters. It is judged as the incident has left it. Then everything recovers,
//! both clusters must stop writing, and the hosts must return to the primary. Then both delete everything, which must leave nothing.

use std::time::Duration;

use harness::checker::excuses::Excuse;
use harness::checker::object::text;
use harness::checker::problems::Problems;
use harness::checker::visitors;
use harness::world::{ClusterSpec, World};
use kinds::names;
use sandbox::kubernetes::Status;
use serde_json::json;

use super::checker::{self, failover, logins};
use super::idle::CALM;
use super::logins::delete_routes;
use super::phases::{delete_all, hanging, patch_all};
use super::replacement::written_at_rest;

/// Long enough for a peer's renewal, and for a move by priority.
const RENEWAL: Duration = Duration::from_secs(7 * 60);

pub(super) async fn run(world: &mut World) -> Result<Problems, Status> {
    let mut problems = Problems::default();
    world.advance(CALM).await;
    for cluster in world.clusters().filter(|cluster| cluster.is_running()) {
        problems.append(failover::misplaced(world, cluster));
    }

    let clusters = Vec::from_iter(world.clusters().map(|cluster| ClusterSpec::named(&cluster.name)));
    for cluster in &clusters {
        world.enter(cluster)?;
        if !world.is_running() {
            world.start();
        }
        for tunnel in tunnels(world) {
            // A cluster without routes has taken no default tunnel.
            let _ = world.cloudflare.connect_tunnel(&tunnel, 1);
        }
    }
    world.advance(RENEWAL).await;
    problems.other.extend(written_at_rest(world).await);
    for cluster in world.clusters() {
        problems.append(failover::misplaced(world, cluster));
    }
    problems.other.extend(failover::left_on_standby(world));
    problems.other.extend(Box::pin(visitors::disagreements(world, None)).await);
    if world.clusters().any(logins::were_asked_for) {
        problems.append(Box::pin(judge_logins(world, &clusters)).await?);
    }

    for cluster in &clusters {
        world.enter(cluster)?;
        // Otherwise adopted objects would stay, and so would the logins of hosts that only a forgotten cluster held.
        let policy = json!({ "metadata": { "annotations": { names::DELETION_POLICY: "delete" } } });
        patch_all(world, |resource| (resource["kind"] != "Zone").then(|| policy.clone()));
        delete_all(world);
        world.advance(RENEWAL).await;
    }
    problems.other.extend(world.clusters().flat_map(|cluster| hanging(cluster, |_| false)));
    problems.other.extend(left_behind(world));
    problems.safety.extend(failover::harmful_moves(world));
    problems.append(checker::broken_promises(world));
    Ok(problems)
}

/// Judges the logins of `kflare.dev/login`, and then deletes the routes of one cluster after the other.
async fn judge_logins(world: &mut World, clusters: &[ClusterSpec]) -> Result<Problems, Status> {
    let mut problems = Problems::default();
    // Otherwise the login in Cloudflare is that of one cluster, and differs from the other's annotation.
    if failover::have_same_manifests(world) {
        for cluster in world.clusters() {
            problems.append(logins::excessive(cluster));
            problems.other.extend(logins::locked_out(cluster));
        }
    }
    for cluster in clusters {
        world.enter(cluster)?;
        delete_routes(world);
        world.advance(RENEWAL).await;
    }
    world.advance(RENEWAL).await;
    problems.other.extend(logins::left_behind(world));
    problems.append(checker::wrongful_logins(world));
    Ok(problems)
}

/// The records and private routes that still point at a tunnel.
pub(super) fn left_behind(world: &World) -> Vec<String> {
    let forgotten = Vec::from_iter(world.forgotten.iter().flat_map(tunnels));
    let mut objects = world.cloudflare.objects();
    objects.retain(|object| {
        let Some(tunnel) = harness::checker::object::tunnel_target(&object.json) else { return false };
        !Excuse::ForgottenHolder.covers(forgotten.iter().any(|id| id == tunnel))
    });
    objects.iter().map(|object| format!("{} is left", object.key)).collect()
}

/// The IDs of a cluster's tunnels.
fn tunnels(cluster: &World) -> Vec<String> {
    let named = cluster
        .kubernetes
        .list("Tunnel")
        .into_iter()
        .map(|tunnel| text(&tunnel, "/status/tunnelID").to_owned());
    named.chain(failover::default_tunnels(cluster)).collect()
}
