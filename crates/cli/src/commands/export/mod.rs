//! The `kflare export` command: writes manifests that adopt the objects of a Cloudflare account, or the records of a
//! zone file.
//!
//! It lists the objects (`read`, or `zone_file`), names them (`names`), sets aside those that another tool owns
//! (`foreign`), turns each into a resource and checks that applying it would write nothing (`convert`), and prints the
//! result (`files`, `summary`) with what no kind covers (`coverage`). Nearly all of this follows the kind tables.
//! It sends only reads. `files` and `summary` are in this module, and the others in `crate::export`.

mod files;
mod summary;
#[cfg(test)]
pub(crate) mod tests;

use std::io::{self, Write};
use std::sync::Arc;

use anyhow::{Context, anyhow, bail};
use cf_api::token::Secret;
use operator::Config;
use operator::reader::Reader;
use operator::telemetry::log;

use crate::cloudflare::calls::{Calls, is_cloudflare};
use crate::cloudflare::{TOKEN, account_of};
use crate::cluster::{Installation, Snapshot};
use crate::export::arguments::{ExportArguments, account_id};
use crate::export::object::Inventory;
use crate::export::{Converted, changed, cloudflared, convert, external_dns, in_cluster, read, zone_file};
use crate::flags::cloudflare_url;
use crate::flags::manifests::ManifestArguments;
use crate::manifest::{self, source};
use crate::output::{Progress, ProgressHandle, escaped};

/// Writes the manifests, and a summary to standard error.
/// Fails, without writing anything, if the input cannot be read, nothing can be exported or a file already exists.
pub(crate) fn execute(arguments: &ExportArguments, calls: &Arc<Calls>) -> anyhow::Result<()> {
    log::begin(log::Level::Error, log::Format::Text);
    let (account, namespace) =
        (arguments.account_ref.as_deref().unwrap_or("main"), arguments.namespace.as_deref());
    if arguments.changed {
        return print(&read_changes(arguments, calls)?);
    }
    if let Some(path) = &arguments.from_external_dns {
        let manifests = manifest::read(std::slice::from_ref(path), &ManifestArguments::default())?;
        let objects = Vec::from_iter(manifests.into_iter().map(|it| it.object));
        return print(&external_dns::publishers(&objects, account, namespace)?);
    }
    if let Some(path) = &arguments.from_cloudflared {
        let name = escaped(&source::name(path));
        if path.as_os_str() != "-" && (path.is_dir() || !path.exists()) {
            bail!("{name} is not a file: pass cloudflared's configuration file, or - for standard input");
        }
        let converted = cloudflared::convert(&manifest::read_text(path)?, account, namespace);
        return print(
            &converted
                .map_err(|error| anyhow!("cannot convert {name}: {}", escaped(&format!("{error:#}"))))?,
        );
    }
    if let Some(directory) = arguments.output.as_ref().filter(|_| !arguments.force) {
        files::ensure_new(directory, [files::KUSTOMIZATION])?;
    }
    let progress = Progress::begin("reading");
    let mut inventory = match &arguments.from_zone_file {
        Some(path) if path.as_os_str() != "-" && (path.is_dir() || !path.exists()) => {
            bail!("{} is not a file: pass a zone file, or - for standard input", escaped(&source::name(path)))
        }
        Some(path) => zone_file::read(path, &manifest::read_text(path)?, arguments.only_zone()?)?,
        None => read_account(arguments, calls, &progress.handle())?,
    };
    let documents = convert::all(&mut inventory, arguments, &progress.handle())?;
    drop(progress);
    if documents.is_empty() {
        crate::output::tell(&(summary::problems(&inventory, arguments) + &summary::notes(&inventory.notes)));
        let is_account_unread =
            arguments.account_id.is_some() && inventory.unread.iter().any(|it| it.parent.is_none());
        let hint = ": check that --account-id is the ID of an account that the token may read, not of a zone";
        bail!("found nothing to export{}", if is_account_unread { hint } else { "" });
    }
    let mut summary = summary::render(&inventory, &documents, arguments);
    match &arguments.output {
        Some(directory) => summary
            .insert_str(0, &files::write(directory, &documents, &inventory.page_rules, arguments.force)?),
        None => {
            let mut out = io::stdout().lock();
            let written = documents.iter().try_for_each(|document| out.write_all(document.text.as_bytes()));
            written.context("cannot write to standard output")?;
        }
    }
    crate::output::tell(&summary);
    Ok(())
}

fn print(converted: &Converted) -> anyhow::Result<()> {
    io::stdout()
        .lock()
        .write_all(converted.manifests.as_bytes())
        .context("cannot write to standard output")?;
    crate::output::tell(&converted.summary);
    Ok(())
}

/// Parses the text of a zone file into the records that can be exported, in the form in which Cloudflare returns them.
/// `$INCLUDE` reads from the directory of `path`, and nothing if that is no file.
///
/// # Errors
/// Returns the message that a user would see for an invalid zone file.
pub fn records_of(
    path: &std::path::Path,
    text: &str,
    zone: Option<&str>,
) -> Result<Vec<serde_json::Value>, String> {
    let inventory = zone_file::read(path, text, zone).map_err(|error| format!("{error:#}"))?;
    Ok(inventory.objects.into_iter().filter(|it| it.is_exportable()).map(|it| it.wire).collect())
}

fn read_changes(arguments: &ExportArguments, calls: &Arc<Calls>) -> anyhow::Result<Converted> {
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let transport = calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?;
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let progress = Progress::begin("comparing the cluster with Cloudflare");
    let converted = runtime.block_on(Box::pin(async {
        let (client, server) = arguments.cluster.connect().await?;
        let operator =
            Installation::in_namespace(&client, &server, arguments.operator_namespace.as_deref()).await?;
        let snapshot =
            Snapshot::read(&client, &server, operator).await?.with_sources(&client, &server).await?;
        if snapshot.is_sandbox && is_cloudflare(&arguments.cloudflare_api_url) {
            bail!("this is the sandbox; set CLOUDFLARE_API_URL as it shows");
        }
        changed::patches(&client, transport, &snapshot).await
    }));
    drop(progress);
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    calls.check()?;
    converted
}

fn read_account(
    arguments: &ExportArguments,
    calls: &Arc<Calls>,
    progress: &ProgressHandle,
) -> anyhow::Result<Inventory> {
    let given = arguments.account_id.as_deref().map(account_id).transpose()?;
    let Some(token) = std::env::var_os(TOKEN).filter(|token| !token.is_empty()) else {
        bail!("{TOKEN} is not set: put an API token that may read the account into this variable");
    };
    let secret = Secret::parse(token.as_encoded_bytes()).with_context(|| format!("{TOKEN} is invalid"))?;
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let transport = calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?;
    let runtime = tokio::runtime::Runtime::new().context("cannot start the runtime")?;
    let inventory = runtime.block_on(async {
        let (config, line) = (Config::new(Arc::new(operator::clock::now)), progress.clone());
        let reader = Reader::new(transport, secret, &config)
            .on_long_wait(move |error| line.set_message(|| format!("waiting, because {error}")));
        let account = &match given {
            Some(id) => id.to_owned(),
            None => account_of(&reader, arguments.zone.first().map(String::as_str)).await?,
        };
        let mut inventory = read::account(&reader, account, arguments, progress).await?;
        progress.set_message(|| "asking the cluster and the registry".to_owned());
        in_cluster::mark(&mut inventory, &reader, account, arguments.cluster.connect()).await;
        Ok(inventory)
    });
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    calls.check()?;
    inventory
}
