//! The `kflare clusters` command: lists the ownership registry, and deletes the records of a lost cluster.

mod left_objects;

use std::collections::BTreeMap;
use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use clap::builder::BoolishValueParser;
use clap::{Args, ValueEnum};
use kinds::Key;
use operator::Config;
use operator::registry::Opened;
use operator::telemetry::log;
use plan::registry::{Cluster, Identity, Registry, Relation};
use serde_json::json;

use crate::cluster::installation::{Installation, OperatorArguments, Secrets};
use crate::flags::{ClusterArguments, cloudflare_url, operator_flags, trimmed};
use crate::output::{Cell, Format, Progress, TableStyle, confirmed, format, harmless, print, table};

/// The version of the JSON output. It changes only if a member is removed or changes its meaning.
const FORMAT_VERSION: u32 = 1;

/// Arguments of `kflare clusters`.
#[derive(Args, Debug)]
#[command(after_help = operator_flags::noted(EXAMPLES), mut_arg("cloudflare_account_id", |flag| flag.alias("account-id")))]
#[command(mut_args(|flag| operator_flags::hide(flag, &["cloudflare_account_id", "registry_zone"])))]
pub struct ClustersArguments {
    /// What to do instead of listing the clusters
    #[arg(value_name = "ACTION", requires = "name")]
    pub action: Option<Action>,

    /// Name of the cluster, as listed
    #[arg(value_name = "CLUSTER", value_parser = trimmed)]
    pub name: Option<String>,

    /// Do not ask for confirmation
    #[arg(long, env = "KFLARE_YES", value_parser = BoolishValueParser::new())]
    pub yes: bool,

    /// Use CLOUDFLARE_API_TOKEN, CLOUDFLARE_ACCOUNT_ID and --registry-zone instead of a cluster
    #[arg(long, env = "KFLARE_NO_CLUSTER", value_parser = BoolishValueParser::new())]
    pub no_cluster: bool,

    /// Output format of the list
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Format,

    /// The flags --kubeconfig and --context.
    #[command(flatten)]
    pub cluster: ClusterArguments,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,

    /// The operator whose accounts are read.
    #[command(flatten)]
    pub operator: OperatorArguments,
}

/// A change to the registry.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Action {
    /// Delete the records of a cluster that is gone
    Forget,
}

const EXAMPLES: &str = "\
Of the clusters with one owner ID, the writer changes the objects that several hold, and the others are standbys. A cluster is
silent 15 minutes after it last wrote its records, and no longer alive after 24 hours. A predecessor has not written since this
cluster was installed. Until a cluster is forgotten, its owner can reclaim its objects, and no other deletes those that hold data.

Examples:
  kflare clusters
  kflare clusters forget blue-3fa9c1

  # Without a cluster, given CLOUDFLARE_API_TOKEN and CLOUDFLARE_ACCOUNT_ID
  kflare clusters --no-cluster --registry-zone example.com";

/// Runs the command.
/// Fails if a registry cannot be read or written, or if the user does not confirm.
pub fn execute(arguments: &ClustersArguments) -> anyhow::Result<()> {
    log::begin(log::Level::Error, log::Format::Text);
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let done = runtime.block_on(async {
        let mut all = Box::pin(open(arguments)).await?;
        match &arguments.name {
            Some(name) => forget(&mut all, name, arguments.yes).await?,
            None => print(&listed(&all, arguments.output).await)?,
        }
        all.iter().find_map(|it| it.registry.read_error()).map_or(Ok(()), |why| bail!("{why}"))
    });
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    done
}

async fn open(arguments: &ClustersArguments) -> anyhow::Result<Vec<Opened>> {
    let (cloudflare, given) =
        (cloudflare_url::transport(&arguments.cloudflare_api_url)?, &arguments.operator);
    if arguments.no_cluster {
        let (Some(token), Some(account), Some(zone)) = (
            &given.ingress.cloudflare_api_token,
            &given.ingress.cloudflare_account_id,
            &given.scope.registry.registry_zone,
        ) else {
            bail!(
                "--no-cluster needs all of CLOUDFLARE_API_TOKEN, CLOUDFLARE_ACCOUNT_ID and --registry-zone"
            );
        };
        let tokens = vec![Secret::parse(token.as_bytes()).context("CLOUDFLARE_API_TOKEN")?];
        let (config, place) = (Config::new(Arc::new(operator::clock::now)), (account.clone(), zone.clone()));
        return Ok(vec![Opened::read(&cloudflare, &config, Identity::default(), place, tokens).await]);
    }
    let (client, server) = arguments.cluster.connect().await?;
    let found = Installation::find(&client, &server, given, Secrets::Read).await?;
    let flags =
        found.config.registry.clone().or_else(|| given.scope.registry.config(Key::clone(&found.lease)));
    let flags = flags
        .with_context(|| format!("{}, and no registry is named: pass --registry-zone", found.summary))?;
    let all = Opened::all(&client, &cloudflare, &found.config, &flags).await.map_err(anyhow::Error::msg)?;
    anyhow::ensure!(
        !all.is_empty(),
        "the cluster has no CloudflareAccount and no default tunnel: use --no-cluster"
    );
    Ok(all)
}

fn clusters(all: &[Opened]) -> impl Iterator<Item = (&Registry, &Cluster)> {
    all.iter().flat_map(|it| it.registry.clusters.iter().map(|cluster| (&it.registry, cluster)))
}

/// One cluster in one registry.
struct Row<'r> {
    registry: &'r Registry,
    cluster: &'r Cluster,
    state: &'static str,
    role: &'static str,
    /// The names of the tunnels that its routes use.
    tunnels: Vec<String>,
    /// Whether it has routes, but no tunnel could be listed. A token without the permission gets an empty list.
    tunnels_unread: bool,
}

async fn rows(all: &[Opened]) -> Vec<Row<'_>> {
    let mut rows = Vec::new();
    for opened @ Opened { registry, .. } in all {
        let has_routes = registry.clusters.iter().flat_map(|it| &it.entries).any(|entry| entry.is_route);
        let tunnels = if has_routes { opened.tunnels().await } else { BTreeMap::new() };
        for cluster in &registry.clusters {
            let view = registry.view_of_owner(&cluster.owner);
            let state = state(registry, &view, cluster);
            let role = match state {
                "this cluster" | "alive" if cluster.header.is_none() => "writer (older release)",
                "this cluster" | "alive" if view.senior() == Some(cluster) => "writer",
                "this cluster" | "alive" => "standby",
                _ => "",
            };
            let used = tunnels.iter().filter(|(id, _)| registry.has_tunnel(cluster, id));
            rows.push(Row {
                registry,
                cluster,
                state,
                role,
                tunnels: used.map(|(_, name)| name.clone()).collect(),
                tunnels_unread: tunnels.is_empty() && cluster.entries.iter().any(|entry| entry.is_route),
            });
        }
    }
    rows
}

/// `view` is the registry as a cluster of the same owner sees it.
fn state(registry: &Registry, view: &Registry, cluster: &Cluster) -> &'static str {
    if cluster.id == registry.identity.id {
        "this cluster"
    } else if cluster.owner.is_empty() {
        "unreadable"
    } else if !registry.has_written_recently(cluster) {
        "not alive"
    } else if cluster.id == view.identity.id {
        "alive"
    } else if view.relation(cluster) == Relation::Predecessor {
        "predecessor"
    } else if view.is_silent(cluster) {
        "silent"
    } else {
        "alive"
    }
}

async fn listed(all: &[Opened], output: Format) -> String {
    let rows = rows(all).await;
    if output == Format::Json {
        let item = |Row { registry, cluster: it, state, role, tunnels, tunnels_unread }: &Row<'_>| {
            json!({
                "account": registry.account, "zone": registry.zone, "id": it.id, "name": it.name, "owner": it.owner,
                "lastSeen": it.alive.to_string(), "alive": registry.has_written_recently(it),
                "current": it.id == registry.identity.id, "entries": it.entries.len(),
                "priority": it.priority(), "state": state, "writer": role.starts_with("writer"), "tunnels": tunnels,
                "tunnelsUnread": tunnels_unread, "failover": it.fails_over(),
            })
        };
        return format::json(
            &json!({ "version": FORMAT_VERSION, "clusters": Vec::from_iter(rows.iter().map(item)) }),
        );
    }
    let cells = |Row { registry, cluster: it, state, role, tunnels, tunnels_unread }: &Row<'_>| {
        let tunnels = if *tunnels_unread { "(could not be read)".to_owned() } else { tunnels.join(", ") };
        let (seen, priority, entries) =
            (it.alive.to_string(), it.priority().to_string(), it.entries.len().to_string());
        let failover = it.fails_over().map_or("unknown", |is_on| if is_on { "yes" } else { "no" });
        [&*registry.zone, &it.name, &it.owner, &priority, failover, &seen, state, role, &tunnels, &entries]
            .map(Cell::from)
    };
    match Vec::from_iter(rows.iter().map(cells)) {
        rows if rows.is_empty() && all.iter().any(|it| it.registry.unread.is_some()) => String::new(),
        rows if rows.is_empty() => "The ownership registry lists no cluster.\n".to_owned(),
        rows => {
            let heading = [
                "ZONE",
                "CLUSTER",
                "OWNER",
                "PRIORITY",
                "FAILOVER",
                "LAST SEEN",
                "STATE",
                "ROLE",
                "TUNNELS",
                "ENTRIES",
            ];
            table::lines(heading, &rows, TableStyle::default()).join("\n") + "\n"
        }
    }
}

async fn forget(all: &mut [Opened], name: &str, is_confirmed: bool) -> anyhow::Result<()> {
    if let Some(why) =
        all.iter().filter(|it| it.registry.unread.is_some()).find_map(|it| it.registry.read_error())
    {
        bail!("nothing was removed: {why}");
    }
    let found = clusters(all).find(|(_, cluster)| cluster.name == name || cluster.id == name);
    let Some(id) = found.map(|(_, cluster)| cluster.id.clone()) else {
        let names = Vec::from_iter(clusters(all).map(|(_, it)| it.name.clone()));
        bail!("the registry has no cluster {}; it has: {}", harmless(name), harmless(&names.join(", ")));
    };
    if all.iter().any(|it| it.registry.identity.id == id) {
        bail!("{name} is the cluster that you are connected to: use another --context, or --no-cluster");
    }
    for opened @ Opened { registry, .. } in &*all {
        let Some(cluster) = registry.clusters.iter().find(|cluster| cluster.id == id) else { continue };
        let zone = &registry.zone;
        let minutes = registry.now.duration_since(cluster.alive).as_mins().max(0);
        print(&format!(
            "The records of {} in zone {zone} will be deleted. It was last seen at {}, {minutes} min ago.\n",
            harmless(&cluster.to_string()),
            cluster.alive
        ))?;
        let progress = Progress::begin("reading");
        let left = left_objects::find(opened, cluster, &progress.handle()).await;
        drop(progress);
        print(&left.render())?;
        if registry.has_written_recently(cluster) {
            print(
                "If it still runs, other clusters may delete its objects until it has written its records again.\n",
            )?;
        }
    }
    if !is_confirmed && !confirmed("Forget this cluster?")? {
        bail!("cancelled; nothing was removed");
    }
    for opened in all {
        opened.forget(&id).await.map_err(anyhow::Error::msg)?;
    }
    print("The cluster is forgotten.\n")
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
            assert_eq!(listed(&all, Format::Text).await.matches("(could not be read)").count(), 2);
        });
    }

    #[test]
    fn the_list_shows_who_fails_over() {
        beside_serving_cluster(&STANDBY.replace("tunnel=green", "tunnel=green failover=on"), async |world| {
            let (client, cloudflare, config) = world.ways();
            let all =
                Opened::all(&client, &cloudflare, &config, config.registry.as_ref().unwrap()).await.unwrap();
            let text = listed(&all, Format::Text).await;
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
                    format!("{} {} {} {}", row.cluster.priority(), row.state, row.role, row.tunnels.concat())
                });
                assert_eq!(Vec::from_iter(shown), expected, "{steps}");
            });
        }
    }
}
