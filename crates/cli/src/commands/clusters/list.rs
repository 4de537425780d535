//! Lists the clusters of the ownership registry, each with its state, its role and its tunnels.

use std::collections::BTreeMap;

use model::registry::{Cluster, Registry, Relation};
use operator::registry::Opened;
use serde_json::{Value, json};

use crate::output::{Cell, Format, TableStyle, format, table};

/// The version of the JSON output. It changes only if a member is removed or changes its meaning.
const FORMAT_VERSION: u32 = 1;

const HEADING: [&str; 10] =
    ["ZONE", "CLUSTER", "OWNER", "PRIORITY", "FAILOVER", "LAST SEEN", "STATE", "ROLE", "TUNNELS", "ENTRIES"];

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    ThisCluster,
    Alive,
    /// It has not written since a newer cluster of its owner was installed.
    Predecessor,
    /// It has missed its last writes, but still counts as alive.
    Silent,
    NotAlive,
    /// Its records are damaged, or are those of a later release.
    Unreadable,
}

impl State {
    /// `view` is the registry as a cluster of the same owner sees it.
    fn of(cluster: &Cluster, registry: &Registry, view: &Registry) -> Self {
        if cluster.id == registry.identity.id {
            Self::ThisCluster
        } else if cluster.owner.is_empty() {
            Self::Unreadable
        } else if !registry.has_written_recently(cluster) {
            Self::NotAlive
        } else if cluster.id == view.identity.id {
            Self::Alive
        } else if view.relation(cluster) == Relation::Predecessor {
            Self::Predecessor
        } else if view.is_silent(cluster) {
            Self::Silent
        } else {
            Self::Alive
        }
    }

    /// Scripts read these words in the JSON output.
    const fn name(self) -> &'static str {
        match self {
            Self::ThisCluster => "this cluster",
            Self::Alive => "alive",
            Self::Predecessor => "predecessor",
            Self::Silent => "silent",
            Self::NotAlive => "not alive",
            Self::Unreadable => "unreadable",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Writer,
    Standby,
    /// It does not run.
    None,
}

impl Role {
    fn of(cluster: &Cluster, state: State, view: &Registry) -> Self {
        match state {
            State::ThisCluster | State::Alive if view.senior() == Some(cluster) => Self::Writer,
            State::ThisCluster | State::Alive => Self::Standby,
            State::Predecessor | State::Silent | State::NotAlive | State::Unreadable => Self::None,
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Writer => "writer",
            Self::Standby => "standby",
            Self::None => "",
        }
    }
}

/// One cluster in one registry.
struct Row<'r> {
    registry: &'r Registry,
    cluster: &'r Cluster,
    state: State,
    role: Role,
    /// The names of the tunnels that its routes use.
    tunnels: Vec<String>,
    /// Whether it has routes, but no tunnel could be listed. A token without the permission gets an empty list.
    tunnels_unread: bool,
}

impl Row<'_> {
    fn json(&self) -> Value {
        let Self { registry, cluster, .. } = self;
        json!({
            "account": registry.account, "zone": registry.zone, "id": cluster.id, "name": cluster.name, "owner": cluster.owner,
            "lastSeen": cluster.alive.to_string(), "alive": registry.has_written_recently(cluster),
            "current": cluster.id == registry.identity.id, "entries": cluster.entries.len(),
            "priority": cluster.priority(), "state": self.state.name(), "writer": self.role == Role::Writer,
            "tunnels": self.tunnels, "tunnelsUnread": self.tunnels_unread, "failover": cluster.fails_over(),
        })
    }

    fn cells(&self) -> [Cell; 10] {
        let cluster = self.cluster;
        let failover = match cluster.fails_over() {
            Some(true) => "yes",
            Some(false) => "no",
            None => "unknown",
        };
        let tunnels =
            if self.tunnels_unread { "(could not be read)".to_owned() } else { self.tunnels.join(", ") };
        [
            self.registry.zone.as_str(),
            &cluster.name,
            &cluster.owner,
            &cluster.priority().to_string(),
            failover,
            &cluster.alive.to_string(),
            self.state.name(),
            self.role.name(),
            &tunnels,
            &cluster.entries.len().to_string(),
        ]
        .map(Cell::from)
    }
}

fn has_routes(cluster: &Cluster) -> bool {
    cluster.entries.iter().any(|entry| entry.is_route)
}

async fn rows(all: &[Opened]) -> Vec<Row<'_>> {
    let mut rows = Vec::new();
    for opened @ Opened { registry, .. } in all {
        let tunnels =
            if registry.clusters.iter().any(has_routes) { opened.tunnels().await } else { BTreeMap::new() };
        for cluster in &registry.clusters {
            let view = registry.view_of_owner(&cluster.owner);
            let state = State::of(cluster, registry, &view);
            let used = tunnels.iter().filter(|(id, _)| registry.has_tunnel(cluster, id));
            rows.push(Row {
                registry,
                cluster,
                state,
                role: Role::of(cluster, state, &view),
                tunnels: used.map(|(_, name)| name.clone()).collect(),
                tunnels_unread: tunnels.is_empty() && has_routes(cluster),
            });
        }
    }
    rows
}

pub(super) async fn render(all: &[Opened], output: Format) -> String {
    let rows = rows(all).await;
    if output == Format::Json {
        let clusters = Vec::from_iter(rows.iter().map(Row::json));
        return format::json(&json!({ "version": FORMAT_VERSION, "clusters": clusters }));
    }
    if !rows.is_empty() {
        let cells = Vec::from_iter(rows.iter().map(Row::cells));
        table::lines(HEADING, &cells, TableStyle::default()).join("\n") + "\n"
    } else if all.iter().any(|opened| opened.registry.unread.is_some()) {
        // The caller reports the failed read, which does not show that there is no cluster.
        String::new()
    } else {
        "The ownership registry lists no cluster.\n".to_owned()
    }
}

#[cfg(test)]
mod tests {
    use sandbox::fault::{Fault, Target};

    use super::*;
    use crate::commands::plan::tests::clusters::{STANDBY, beside_serving_cluster};

    #[test]
    fn tunnels_that_cannot_be_listed_are_not_shown_as_none() {
        beside_serving_cluster(STANDBY, async |world| {
            let (client, cloudflare, config) = world.ways();
            let all =
                Opened::all(&client, &cloudflare, &config, config.registry.as_ref().unwrap()).await.unwrap();
            world.cloudflare.faults().arm(Fault::Forbidden, Target::default(), 0, u32::MAX);
            assert_eq!(render(&all, Format::Text).await.matches("(could not be read)").count(), 2);
        });
    }

    #[test]
    fn the_list_shows_who_fails_over() {
        beside_serving_cluster(&STANDBY.replace("tunnel=green", "tunnel=green failover=on"), async |world| {
            let (client, cloudflare, config) = world.ways();
            let all =
                Opened::all(&client, &cloudflare, &config, config.registry.as_ref().unwrap()).await.unwrap();
            let text = render(&all, Format::Text).await;
            for (name, failover) in [(" main-", " no "), (" green-", " yes ")] {
                assert!(text.lines().any(|line| line.contains(name) && line.contains(failover)), "{text}");
            }
        });
    }

    #[test]
    fn each_cluster_is_listed_with_its_state_role_and_tunnel() {
        let senior_standby = STANDBY.replace("tunnel=green", "tunnel=green priority=1");
        for (steps, expected) in [
            (STANDBY.to_owned(), ["0 alive writer edge", "0 this cluster standby green"]),
            (senior_standby, ["0 alive standby edge", "1 this cluster writer green"]),
            (format!("crash\n{STANDBY}\nadvance 5m"), ["0 predecessor  edge", "0 this cluster writer green"]),
            (
                format!("{STANDBY}\ncluster main\ncrash\ncluster green\nadvance 20m"),
                ["0 silent  edge", "0 this cluster writer green"],
            ),
        ] {
            beside_serving_cluster(&steps, async |world| {
                let (client, cloudflare, config) = world.ways();
                let all = Opened::all(&client, &cloudflare, &config, config.registry.as_ref().unwrap())
                    .await
                    .unwrap();
                let mut rows = rows(&all).await;
                rows.sort_by_key(|row| row.tunnels.clone());
                let shown = rows.iter().map(|row| {
                    format!(
                        "{} {} {} {}",
                        row.cluster.priority(),
                        row.state.name(),
                        row.role.name(),
                        row.tunnels.concat()
                    )
                });
                assert_eq!(Vec::from_iter(shown), expected, "{steps}");
            });
        }
    }
}
