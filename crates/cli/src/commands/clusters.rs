//! The `kflare clusters` command: lists the ownership registry, and deletes the records of a lost cluster.

use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use clap::builder::BoolishValueParser;
use clap::{Args, ValueEnum};
use kinds::Key;
use operator::Config;
use operator::registry::Opened;
use operator::telemetry::log;
use plan::registry::{Cluster, Identity, Registry};
use serde_json::json;

use crate::cluster::installation::{Installation, OperatorArguments, Secrets};
use crate::flags::{ClusterArguments, cloudflare_url, trimmed};
use crate::output::{Cell, Format, TableStyle, confirmed, format, harmless, print, table};

/// The version of the JSON output. It changes only if a member is removed or changes its meaning.
const FORMAT_VERSION: u32 = 1;

/// Arguments of `kflare clusters`.
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES, mut_arg("cloudflare_account_id", |flag| flag.alias("account-id")))]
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
A cluster counts as alive for 24 hours after it last wrote its records. Until it is forgotten, its owner can reclaim its
objects, and no other cluster deletes those that hold data.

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
            None => print(&listed(&all, arguments.output))?,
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

fn listed(all: &[Opened], output: Format) -> String {
    if output == Format::Json {
        let item = |(registry, it): (&Registry, &Cluster)| {
            json!({
                "account": registry.account, "zone": registry.zone, "id": it.id, "name": it.name, "owner": it.owner,
                "lastSeen": it.alive.to_string(), "alive": registry.is_alive(it), "current": it.id == registry.identity.id,
                "entries": it.entries.len(),
            })
        };
        return format::json(
            &json!({ "version": FORMAT_VERSION, "clusters": Vec::from_iter(clusters(all).map(item)) }),
        );
    }
    let row = |(registry, it): (&Registry, &Cluster)| {
        let state = match registry.is_alive(it) {
            _ if it.id == registry.identity.id => "this cluster",
            _ if it.owner.is_empty() => "unreadable",
            true => "alive",
            false => "not alive",
        };
        [&*registry.zone, &it.name, &it.owner, &it.alive.to_string(), state, &it.entries.len().to_string()]
            .map(Cell::from)
    };
    match Vec::from_iter(clusters(all).map(row)) {
        rows if rows.is_empty() && all.iter().any(|it| it.registry.unread.is_some()) => String::new(),
        rows if rows.is_empty() => "The ownership registry lists no cluster.\n".to_owned(),
        rows => {
            table::lines(
                ["ZONE", "CLUSTER", "OWNER", "LAST SEEN", "STATE", "ENTRIES"],
                &rows,
                TableStyle::default(),
            )
            .join("\n")
                + "\n"
        }
    }
}

async fn forget(all: &mut [Opened], name: &str, is_confirmed: bool) -> anyhow::Result<()> {
    if let Some(why) =
        all.iter().filter(|it| it.registry.unread.is_some()).find_map(|it| it.registry.read_error())
    {
        bail!("nothing was removed: {why}");
    }
    let found = Vec::from_iter(clusters(all).filter(|(_, it)| it.name == name || it.id == name));
    let Some(id) = found.first().map(|(_, it)| it.id.clone()) else {
        let names = Vec::from_iter(clusters(all).map(|(_, it)| it.name.clone()));
        bail!("the registry has no cluster {}; it has: {}", harmless(name), harmless(&names.join(", ")));
    };
    if all.iter().any(|it| it.registry.identity.id == id) {
        bail!("{name} is the cluster that you are connected to: use another --context, or --no-cluster");
    }
    for (registry, cluster) in found.into_iter().filter(|(_, it)| it.id == id) {
        let (zone, lone) = (&registry.zone, registry.held_only_by(cluster));
        print(&format!(
            "The records of {} in zone {zone} will be deleted. It was last seen at {}.\n\
             Objects that no other cluster holds: {lone}. Such objects stay in Cloudflare, but can then only be adopted.\n",
            harmless(&cluster.to_string()),
            cluster.alive
        ))?;
        if registry.is_alive(cluster) {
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
