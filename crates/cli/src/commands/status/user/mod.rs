//! `kflare status --user`: lists what one address can enter, by the cluster and by the logins that Cloudflare has.

pub(super) mod report;

use std::sync::Arc;

use anyhow::{Context, bail};
use cf_api::token::Secret;
use kube::Client;
use model::finding::Step;
use model::message::listed;
use operator::Transport;
use operator::cloudflare::transport::BASE_URL;
use operator::preview::{GivenToken, read_logins};
use trace::live::Live;
use trace::{Health, Logins, State};

pub(super) use self::report::UserReport;
use super::arguments::{self, Format, Request, StatusArguments};
use super::lookup;
use crate::cloudflare::calls::Calls;
use crate::cluster::{Installation, Secrets, Snapshot};
use crate::diagnosis;
use crate::flags::cloudflare_url;
use crate::output::{Page, Progress, ProgressHandle, format, harmless, print, tell};

const UNSEEN: &str = "cannot see the logins that were made or changed there";
const PERMISSIONS: &str = "the permissions \"Access: Apps and Policies: Read\" and \"Access: Organizations, Identity Providers, and Groups: Read\"";

/// How Cloudflare is read.
pub(super) struct Dashboard {
    pub(super) clients: (Client, Transport),
    /// Without one, the cluster's tokens are used.
    pub(super) token: Option<GivenToken>,
}

pub(super) async fn show(
    arguments: &StatusArguments,
    address: &str,
    request: Option<&Request>,
    calls: &Arc<Calls>,
) -> anyhow::Result<u8> {
    let address = arguments::address(address)?;
    if arguments.watch || arguments.output == Format::Html {
        bail!("--user prints once, as text, JSON or YAML; leave out --watch and -o html");
    }
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let token = given_token(arguments)?;
    let progress = Progress::begin("reading the logins");
    let (client, server) = arguments.cluster.connect().await?;
    let secrets = if token.is_some() { Secrets::Skip } else { Secrets::Read };
    let installation = Installation::find(&client, &server, &arguments.operator, secrets).await?;
    let snapshot =
        Snapshot::read(&client, &server, installation).await?.with_health(&client, &server).await?;
    // The real Cloudflare knows nothing of the sandbox, and must not get its token.
    let dashboard = if snapshot.is_sandbox && arguments.cloudflare_api_url == BASE_URL {
        None
    } else {
        let cloudflare = calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?;
        Some(Dashboard { clients: (client, cloudflare), token })
    };
    let cluster = arguments.cluster.context_name().unwrap_or(server);
    let report = UserReport { cluster, ..report(&snapshot, dashboard, address, request).await? };
    drop(progress);
    snapshot.installation.notes().for_each(|note| tell(&format!("Note: {}.\n", harmless(&note))));
    print(&match arguments.output {
        Format::Json => serde_json::to_string_pretty(&report)? + "\n",
        Format::Yaml => format::yaml(&serde_json::to_value(&report)?)?,
        Format::Text | Format::Html => report.render(Page::of_stdout()),
    })?;
    Ok(report.exit_code())
}

fn given_token(arguments: &StatusArguments) -> anyhow::Result<Option<GivenToken>> {
    let flags = &arguments.operator.ingress;
    let Some(token) = flags.cloudflare_api_token.as_deref().filter(|token| !token.is_empty()) else {
        return Ok(None);
    };
    let token = Secret::parse(token.as_bytes()).context("CLOUDFLARE_API_TOKEN")?;
    Ok(Some(GivenToken { token, account: flags.cloudflare_account_id.clone().filter(|id| !id.is_empty()) }))
}

pub(super) async fn report(
    snapshot: &Snapshot,
    dashboard: Option<Dashboard>,
    user: String,
    request: Option<&Request>,
) -> anyhow::Result<UserReport> {
    let (facts, config) = (diagnosis::declared(snapshot).into_facts(), &snapshot.installation.config);
    if lookup::lacks_kflare(snapshot, &facts) {
        bail!(lookup::NO_KFLARE);
    }
    let in_sandbox = format!("{UNSEEN}, because this is the sandbox; set CLOUDFLARE_API_URL as it shows");
    let (mut live, mut health) = (None, State::Unchecked.because(in_sandbox));
    if let Some(Dashboard { clients, token }) = dashboard {
        let read = read_logins(clients, snapshot.world(), config, &facts, token.as_ref()).await;
        health = completeness(&read, token.is_some());
        live = Some(read);
    }
    let logins = Logins { facts: &facts, live: live.as_ref() };
    let reach = match request {
        None => logins.reach(&user),
        Some(Request { host, .. })
            if !facts.knows(host)
                && !logins.hosts().contains(host.as_str())
                && snapshot.unread.is_empty() =>
        {
            return Err(lookup::unknown_host(host, &facts));
        }
        Some(Request { host, path }) => logins.reach_at(&user, host, path.as_deref()),
    };
    let time = (config.clock)().strftime("%FT%TZ").to_string();
    let unread = snapshot.unread.iter().map(|(kind, error)| (*kind, error.to_string())).collect();
    Ok(UserReport { version: 1, time, cluster: String::new(), user, reach, dashboard: health, unread })
}

/// Says whether all logins were read.
fn completeness(live: &Live, is_token_given: bool) -> Health {
    let token = if is_token_given { "CLOUDFLARE_API_TOKEN" } else { "the cluster's token" };
    // Without a zone or its records, the answers for its hosts say what is missing.
    let mut failures = live.unread.iter().filter(|unread| [Step::Access, Step::Zone].contains(&unread.step));
    let failure = failures.next().map(|unread| &unread.message).or(live.skipped.as_ref());
    let empty = Vec::from_iter(live.accounts_without_applications().map(str::to_owned));
    match failure {
        _ if !live.was_asked() && is_token_given => State::Unknown.because(format!(
            "{UNSEEN}, because the cluster does not show its account; set CLOUDFLARE_ACCOUNT_ID"
        )),
        _ if !live.was_asked() => State::Unchecked
            .because(format!("{UNSEEN} without a token; set CLOUDFLARE_API_TOKEN to one with {PERMISSIONS}")),
        Some(why) => State::Unknown.because(format!("not fully read with {token}: {why}")),
        None if !empty.is_empty() => State::Warning.because(format!(
            "account {} has no login, or {token} lacks the permission \"Access: Apps and Policies: Read\"",
            listed(&empty)
        )),
        None => State::Ok.because(format!("read with {token}")),
    }
}
