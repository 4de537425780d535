//! The `kflare clusters` command: lists the ownership registry, and deletes the records of a lost cluster.

mod left_objects;
mod list;

use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use clap::builder::BoolishValueParser;
use clap::{Args, ValueEnum};
use kinds::Key;
use model::registry::{Cluster, Identity, Registry};
use operator::Config;
use operator::registry::Opened;
use operator::telemetry::log;

use crate::cloudflare::calls::Calls;
use crate::cluster::installation::{Installation, OperatorArguments, Secrets};
use crate::flags::{ClusterArguments, OperatorFlags, cloudflare_url, trimmed};
use crate::output::{Format, Progress, ProgressHandle, confirmed, harmless, print};

/// Arguments of `kflare clusters`.
#[derive(Args, Debug)]
#[command(operator_flags(&["cloudflare_account_id", "registry_zone"], EXAMPLES))]
#[command(mut_arg("cloudflare_account_id", |flag| flag.alias("account-id")))]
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
pub(crate) fn execute(arguments: &ClustersArguments, calls: &Arc<Calls>) -> anyhow::Result<()> {
    log::begin(log::Level::Error, log::Format::Text);
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let done = runtime.block_on(async {
        let mut all = Box::pin(open(arguments, calls)).await?;
        match &arguments.name {
            Some(name) => forget(&mut all, name, arguments.yes).await?,
            None => print(&list::render(&all, arguments.output).await)?,
        }
        all.iter().find_map(|it| it.registry.read_error()).map_or(Ok(()), |why| bail!("{why}"))
    });
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    done
}

async fn open(arguments: &ClustersArguments, calls: &Arc<Calls>) -> anyhow::Result<Vec<Opened>> {
    let (cloudflare, given) =
        (calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?, &arguments.operator);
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
    found.notes().for_each(|note| crate::output::tell(&format!("Note: {}.\n", harmless(&note))));
    anyhow::ensure!(
        !all.is_empty(),
        "the cluster has no CloudflareAccount and no default tunnel: use --no-cluster"
    );
    Ok(all)
}

fn clusters(all: &[Opened]) -> impl Iterator<Item = (&Registry, &Cluster)> {
    all.iter().flat_map(|it| it.registry.clusters.iter().map(|cluster| (&it.registry, cluster)))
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
