//! The benchmark target for the calls that each zone adds to `kflare export`.

use std::process::Command;

use harness::world::{ACCOUNT_ID, TOKEN};
use sandbox::cloudflare::Plan;

use super::environment::{Environment, Server};
use super::rows::seconds;
use super::table::Row;
use super::{BenchError, margin};
use crate::usage;

/// One read per list, phase and setting. Above 114, fewer than ten zones would fit in one window of the rate limit.
const ZONE_CALLS_MAX: u64 = margin::calls(91);

pub(super) async fn measure() -> Result<Row, BenchError> {
    let place = Environment::new(Server::Sandbox).await?;
    let cpu = usage::children_cpu();
    let first = calls(&place, "example.com")?;
    let zone = calls(&place, "example.org")?.saturating_sub(first);
    let (account, writes) = (first.saturating_sub(zone), place.counts()?.writes);
    Ok(Row {
        name: "export",
        what: "kflare export of an account with one new zone".to_owned(),
        counts: format!("{account} calls for the account, {zone} for the zone, {writes} writes"),
        cost: format!("{} of CPU time for two exports", seconds(usage::children_cpu().saturating_sub(cpu))),
        target: format!("<= {ZONE_CALLS_MAX} calls for the zone, 0 writes"),
        before: "",
        met: (1..=ZONE_CALLS_MAX).contains(&zone) && writes == 0,
        in_time: true,
    })
}

/// Adds a zone and runs an export. The runtime's other threads serve it meanwhile.
fn calls(place: &Environment, zone: &str) -> Result<u64, BenchError> {
    let failed = |why| BenchError::Process(format!("cannot run kflare export: {why}"));
    place.cloudflare.activate_zone(&place.cloudflare.add_zone(ACCOUNT_ID, zone, Plan::Free));
    let before = place.counts()?;
    let output = crate::product::path().and_then(|program| {
        Command::new(program)
            .args(["export", "--account-id", ACCOUNT_ID, "--cloudflare-api-url", &place.cloudflare_url()])
            .env("CLOUDFLARE_API_TOKEN", TOKEN)
            .output()
    });
    match output.map_err(|error| failed(error.to_string()))? {
        output if output.status.success() => Ok((place.counts()? - before).calls()),
        output => Err(failed(String::from_utf8_lossy(&output.stderr).into_owned())),
    }
}
