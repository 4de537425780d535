//! The `kflare status` command: shows the resources and the way of each request, from the cluster alone.
//!
//! `cluster::snapshot` reads the cluster, and `trace` judges it. `text` and `html` print the report. Only
//! `user`, which answers `--user`, also reads Cloudflare.

mod arguments;
mod html;
mod lookup;
#[cfg(test)]
pub(crate) mod tests;
mod text;
mod user;
mod watch;

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::Context;
use kinds::names::routing::TUNNEL_KIND;
use operator::telemetry::log;
use trace::{State, follow};

pub use self::arguments::StatusArguments;
use self::arguments::{Format, Request};
use crate::cloudflare::calls::Calls;
use crate::cluster::{Installation, JUST_STARTED, Secrets, Snapshot};
use crate::diagnosis::report::Report;
use crate::diagnosis::{self, tree};
use crate::output::{Page, Progress, format, print};

/// Reads the cluster and prints its status.
/// Fails if the cluster cannot be reached, or if nothing in it names the requested host.
pub(crate) fn execute(arguments: &StatusArguments, calls: &Arc<Calls>) -> anyhow::Result<ExitCode> {
    log::begin(log::Level::Error, log::Format::Text);
    if arguments.watch && arguments.output != Format::Text {
        anyhow::bail!("--watch prints only text; leave out -o, or KFLARE_OUTPUT");
    }
    let request = arguments.host.as_deref().map(Request::parse).transpose()?;
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let exit_code = match &arguments.user {
        Some(address) => runtime.block_on(Box::pin(user::show(arguments, address, request.as_ref(), calls))),
        None => runtime.block_on(Box::pin(show(arguments, request.as_ref()))),
    };
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    Ok(exit_code?.into())
}

async fn show(arguments: &StatusArguments, request: Option<&Request>) -> anyhow::Result<u8> {
    let progress = Progress::begin("reading the cluster");
    let (client, server) = arguments.cluster.connect().await?;
    let read = async || {
        let installation = Installation::find(&client, &server, &arguments.operator, Secrets::Skip).await?;
        let snapshot =
            Snapshot::read(&client, &server, installation).await?.with_health(&client, &server).await?;
        let cluster = arguments.cluster.context_name().unwrap_or_else(|| server.clone());
        anyhow::Ok(Report { cluster, ..report(&snapshot, request)? })
    };
    let report = read().await?;
    drop(progress);
    if arguments.watch {
        return watch::run(report, read, request.is_some()).await;
    }
    let text = match arguments.output {
        Format::Text => text::render(&report, request.is_some(), Page::of_stdout()),
        Format::Json => serde_json::to_string_pretty(&report)? + "\n",
        Format::Yaml => format::yaml(&serde_json::to_value(&report)?)?,
        Format::Html => html::render(&report)?,
    };
    print(&text)?;
    if report.lacks_kflare && arguments.output != Format::Text {
        crate::output::tell(&format!("{}\n", report.verdict()));
    }
    Ok(report.exit_code())
}

fn report(snapshot: &Snapshot, request: Option<&Request>) -> anyhow::Result<Report> {
    let facts = diagnosis::declared(snapshot).into_facts();
    let lacks_kflare = lookup::lacks_kflare(snapshot, &facts);
    let (tree, hosts) = match request {
        Some(_) if lacks_kflare => anyhow::bail!(lookup::NO_KFLARE),
        Some(Request { host, .. }) if !facts.knows(host) && snapshot.unread.is_empty() => {
            return Err(lookup::unknown_host(host, &facts));
        }
        Some(Request { host, path }) => (Vec::new(), vec![follow(&facts, host, path.as_deref())]),
        None => (tree::of(snapshot, &facts), facts.names().map(|host| follow(&facts, host, None)).collect()),
    };
    let time = (snapshot.installation.config.clock)().strftime("%FT%TZ").to_string();
    let unread = snapshot.unread.iter().map(|(kind, error)| (*kind, error.to_string())).collect();
    let state = match &snapshot.installation {
        found if found.is_elsewhere || snapshot.events.is_leader_new => State::Warning,
        found if found.deployment.is_some() => State::Ok,
        _ => State::Unchecked,
    };
    let mut operator = state.because(&snapshot.installation.summary);
    operator.message.extend(snapshot.events.is_leader_new.then(|| format!("; {JUST_STARTED}")));
    let host_check = diagnosis::host_check::last_check(snapshot);
    // Without the Tunnels, this cluster's own would look like another.
    let other_tunnels = if snapshot.unread.contains_key(TUNNEL_KIND) {
        BTreeMap::new()
    } else {
        diagnosis::other_tunnels::of(&facts, &hosts)
    };
    let cluster = String::new();
    Ok(Report {
        version: 1,
        time,
        cluster,
        frozen_accounts: snapshot.frozen_accounts(),
        operator,
        host_check,
        unread,
        own_namespaces: snapshot.own_namespaces.iter().cloned().collect(),
        needs_namespace: snapshot.forbidden_routes().is_some() && !snapshot.is_confined(),
        tree,
        hosts,
        other_tunnels,
        lacks_kflare,
    })
}
