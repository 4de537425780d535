//! The `kflare selftest` command: runs the operator against a real account, on objects that it creates and deletes.
//!
//! The kind tables define the objects (`case`). `steps` applies them to an in-memory Kubernetes API (`cluster`) and
//! checks Cloudflare (`account`). Every call passes through `guard`, which sends only the writes that `ledger` permits.

mod account;
mod arguments;
mod assumptions;
mod case;
mod cluster;
mod guard;
mod ledger;
mod outcome;
mod probes;
mod report;
mod steps;
#[cfg(test)]
mod tests;

use std::cell::Cell;
use std::fs::File;
use std::io::{self, IsTerminal, Write};
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::{Context, bail, ensure};
use cf_api::token::Secret;
use operator::Config;
use tokio::sync::Notify;

use self::account::Account;
pub use self::arguments::SelftestArguments;
use self::guard::Guard;
use self::outcome::{Leftover, Outcome, listed};
use self::steps::Event;
use crate::cloudflare::TOKEN;
use crate::cloudflare::calls::Calls;
use crate::failure::FAILED;
use crate::flags::cloudflare_url;
use crate::output::{Format, Progress, ProgressHandle, format, tell, terminal};
use crate::process::environment::random_number;
use crate::process::signals::ShutdownSignals;

/// Runs the test or the cleanup, and prints its result.
/// Fails if the zone cannot be read, the user does not confirm, or the output cannot be written.
pub(crate) fn execute(arguments: &SelftestArguments, calls: &Arc<Calls>) -> anyhow::Result<ExitCode> {
    if let Some(id) = &arguments.account_id {
        crate::export::arguments::account_id(id)?;
    }
    cloudflare_url::check(&arguments.cloudflare_api_url)?;
    let Some(token) = std::env::var_os(TOKEN).filter(|token| !token.is_empty()) else {
        bail!("{TOKEN} is not set: put the API token to test with into this variable");
    };
    let secret = Secret::parse(token.as_encoded_bytes()).with_context(|| format!("{TOKEN} is invalid"))?;
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .context("cannot start the runtime")?;
    let has_passed = runtime.block_on(run(arguments, secret, calls));
    // A lookup in the system's DNS resolver cannot be cancelled, so do not wait for it.
    runtime.shutdown_background();
    Ok(if has_passed? { ExitCode::SUCCESS } else { ExitCode::from(FAILED) })
}

async fn run(arguments: &SelftestArguments, secret: Secret, calls: &Arc<Calls>) -> anyhow::Result<bool> {
    let guard =
        Guard::new(calls.transport(&arguments.cloudflare_api_url, ProgressHandle::default())?, secret);
    let config = Config::new(Arc::new(operator::clock::now));
    let account = Account::open(guard, &config, arguments, random_number() as u32).await;
    calls.check()?;
    let (account, mut file) = (account?, None);
    calls.keep_trying();
    let outcome = if arguments.cleanup {
        clean(&account, arguments.yes).await?
    } else {
        confirm(&announcement(&account), arguments.yes)?;
        file = arguments
            .report
            .as_ref()
            .map(File::create)
            .transpose()
            .context("cannot create the file of --report")?;
        Box::pin(test(&account, config)).await?
    };
    let reported =
        file.map(|mut it| it.write_all(format::json(&report::render(&outcome, &account.target)).as_bytes()));
    let text = match arguments.output {
        Format::Text => outcome.text(terminal::wants_colour(&io::stdout())),
        Format::Json => format::json(&outcome.json()),
    };
    io::stdout().write_all(text.as_bytes()).context("cannot write to standard output")?;
    reported.transpose().context("cannot write the file of --report")?;
    Ok(outcome.has_passed())
}

async fn clean(account: &Account, yes: bool) -> anyhow::Result<Outcome> {
    let progress = Progress::begin("looking for test objects");
    let mut outcome = account.leftovers().await;
    drop(progress);
    if !outcome.left.is_empty() {
        confirm(&format!("kflare will delete these test objects:\n{}", listed(&outcome.left)), yes)?;
    }
    let _progress = Progress::begin("deleting");
    account.clean(&mut outcome).await;
    Ok(outcome)
}

async fn test(account: &Account, config: Config) -> anyhow::Result<Outcome> {
    let mut signals = ShutdownSignals::listen().context("cannot listen for signals")?;
    let (progress, stop) = (Progress::begin("starting"), Notify::new());
    let (done, total) = (Cell::new(0), account.kinds.len() + [case::ACCOUNT, case::ZONE].len());
    let show = |event: Event<'_>| match event {
        Event::Step(kind, step) => {
            progress.set_message(|| format!("[{}/{total}] {}: {step}", done.get(), kind.name))
        }
        Event::Tested(row) => {
            done.set(done.get() + 1);
            if !terminal::can_redraw(&io::stderr()) {
                tell(&format!("[{}/{total}] {} {}\n", done.get(), row.kind, row.result));
            }
        }
    };
    let aborted = async {
        signals.next().await;
        progress.suspend(|| tell("Deleting the test objects. Press Ctrl-C again to leave them.\n"));
        stop.notify_one();
        // A closing terminal sends SIGHUP more than once.
        while signals.next().await != "SIGINT" {}
    };
    tokio::select! {
        outcome = steps::run(account, config, stop.notified(), &show) => outcome,
        () = aborted => bail!("test objects may be left: run this command with --cleanup"),
    }
}

fn announcement(account: &Account) -> String {
    let (mut written, mut read) = (Vec::new(), vec![case::ACCOUNT, case::ZONE]);
    for kind in account.kinds.iter().filter(|kind| !account.spares(kind)) {
        match account.target.title(kind) {
            Some(name) => written.push(Leftover { kind: kind.name, name: name + case::note(kind) }),
            None => read.push(kind.name),
        }
    }
    let has_rules = account.kinds.iter().any(|kind| kind.traits().is_ordered && case::of(kind).is_some());
    let mut written = if written.is_empty() { "  none\n".to_owned() } else { listed(&written) };
    if has_rules {
        written += "A rule whose phase has no ruleset yet also gets one, until the rule is deleted.\n";
    }
    let probes = assumptions::objects(account);
    if !probes.is_empty() {
        written += "To test its assumptions about the API, it then creates and deletes:\n";
        written += &listed(&probes);
    }
    format!(
        "kflare will create, edit and delete these objects in the zone {} and its account:\n{written}\
         It will only read: {}.\nIt changes nothing else, and keeps below the rate limit.\n",
        account.target.zone,
        read.join(", ")
    )
}

fn confirm(announcement: &str, yes: bool) -> anyhow::Result<()> {
    tell(&format!("{announcement}\n"));
    if yes {
        return Ok(());
    }
    ensure!(
        io::stdin().is_terminal(),
        "nothing was changed: cannot ask for confirmation without a terminal; review the list above and pass --yes"
    );
    tell("Enter 'yes' to continue: ");
    let mut answer = String::new();
    io::stdin().read_line(&mut answer).context("cannot read the answer")?;
    ensure!(answer.trim() == "yes", "nothing was changed, because the answer was not 'yes'");
    Ok(())
}
