//! Tests what kflare assumes about Cloudflare's API, with objects that reveal it.
//!
//! These calls do not pass through the operator, which copes with either answer. A refuted assumption fails no test.

use std::collections::BTreeMap;

use anyhow::Context;
use bytes::Bytes;
use http::Request;
use http::header::CONTENT_TYPE;
use kinds::json::{as_items, as_text};
use kinds::names::routing::TUNNEL_KIND;
use serde::Serialize;
use serde_json::{Value, json};

use super::account::{Account, PAUSES, pause};
use super::case::{self, ACCOUNT};
use super::outcome::{Leftover, Outcome};
use super::probes::{HEALTH_CHECK, PROBES, Probe, SERVICE_TOKEN};

/// What became of one assumption.
#[derive(Serialize)]
pub(super) struct Assumption {
    id: &'static str,
    pub(super) kind: &'static str,
    pub(super) statement: &'static str,
    /// `confirmed`, `refuted` or `untested`.
    pub(super) result: &'static str,
}

/// Returns the objects that the probes may create, for the list that the user confirms.
pub(super) fn objects(account: &Account) -> Vec<Leftover> {
    let selected = |probe: &&Probe| account.kinds.iter().find(|kind| kind.name == probe.kind);
    let probes = PROBES.iter().filter(|probe| selected(probe).is_some_and(|kind| !account.spares(kind)));
    let mut counts = BTreeMap::<_, usize>::new();
    for object in probes.flat_map(|probe| probe.creates) {
        *counts.entry(*object).or_default() += 1;
    }
    let object = |((kind, name), count): ((&'static str, &str), usize)| {
        let times = if count > 1 { format!(" (up to {count} times)") } else { String::new() };
        let note = kinds::kind(kind).map_or("", case::note);
        Leftover { kind, name: account.target.fill(name) + note + &times }
    };
    counts.into_iter().map(object).collect()
}

/// Runs the probes of the kinds that have passed. `open` has the kinds whose objects may exist.
pub(super) async fn test(account: &Account, outcome: &mut Outcome, open: &mut Vec<&'static kinds::Kind>) {
    for Probe { kind: name, creates, calls, checks } in PROBES {
        let mut responses = None;
        if has_passed(outcome, name) && outcome.left.is_empty() {
            open.extend(creates.iter().filter_map(|(kind, _)| kinds::kind(kind)));
            open.dedup_by_key(|kind| kind.name);
            responses = send(account, calls).await.ok();
            account.guard.lock().is_cleaning = true;
            while let Some(kind) = open.last().copied() {
                // The ledger takes an object for deleted even if Cloudflare has refused that, so a list must tell.
                if account.guard.lock().ledger.has_touched(kind) {
                    outcome.left.extend(account.sweep(kind).await);
                }
                open.pop();
            }
            account.guard.lock().is_cleaning = false;
        }
        outcome.assumptions.extend(checks.iter().map(|(id, statement, holds)| {
            let result = verdict(responses.as_deref().map(holds));
            Assumption { id, kind: name, statement, result }
        }));
    }
    let check = outcome.kinds.iter().find(|row| row.kind == HEALTH_CHECK);
    let check = check.filter(|row| row.reason.is_none() || row.has_failed());
    let accepts_host = check.map(|row| row.exchanges.iter().any(|(_, exchange)| exchange.has_written()));
    let names_version = account.guard.lock().names_version();
    let reports_version = if has_passed(outcome, TUNNEL_KIND) {
        connectors_report_applied_version(account).await
    } else {
        None
    };
    let shows_use =
        if has_passed(outcome, SERVICE_TOKEN) { a_token_shows_its_use(account).await } else { None };
    let zone = &account.target.zone_object;
    let shows_activation = (zone["status"] == "active").then(|| zone["activated_on"].is_string());
    for (id, kind, statement, holds) in [
        ("token-use", SERVICE_TOKEN, "a token that has been used shows when", shows_use),
        ("zone-activation", case::ZONE, "an active zone shows when it was activated", shows_activation),
        (
            "unresolved-host",
            HEALTH_CHECK,
            "a suspended check may have a host that does not resolve",
            accepts_host,
        ),
        ("api-version", ACCOUNT, "Cloudflare accepts the API version that kflare names", Some(names_version)),
        (
            "connector-version",
            TUNNEL_KIND,
            "a connected cloudflared shows the version of the configuration that it has applied",
            reports_version,
        ),
    ] {
        outcome.assumptions.push(Assumption { id, kind, statement, result: verdict(holds) });
    }
}

fn has_passed(outcome: &Outcome, kind: &str) -> bool {
    outcome.kinds.iter().any(|row| row.kind == kind && row.reason.is_none())
}

const fn verdict(holds: Option<bool>) -> &'static str {
    match holds {
        Some(true) => "confirmed",
        Some(false) => "refuted",
        None => "untested",
    }
}

/// Reads one of the account's own tunnels, because no cloudflared connects to a test tunnel. Returns `None` if no tunnel
/// is both connected and configured.
async fn connectors_report_applied_version(account: &Account) -> Option<bool> {
    const TUNNELS: &str = "GET /accounts/{account}/cfd_tunnel";
    let get = async |line: String| send(account, &[(&line, "")]).await.ok()?.pop();
    let tunnels = get(format!("{TUNNELS}?is_deleted=false&status=healthy")).await?;
    let is_remote = |tunnel: &&Value| tunnel["config_src"] == "cloudflare" || tunnel["remote_config"] == true;
    let id = as_items(&tunnels).iter().find(is_remote)?["id"].as_str()?;
    let configuration = get(format!("{TUNNELS}/{id}/configurations")).await?;
    let version = configuration["version"].as_i64().filter(|version| *version > 0)?;
    let connectors = get(format!("{TUNNELS}/{id}/connections")).await?;
    let connectors = as_items(&connectors);
    (!connectors.is_empty())
        .then(|| connectors.iter().any(|connector| connector["config_version"] == version))
}

/// Reads the account's own service tokens, because nothing uses a test token. Returns `None` unless one shows a use, since
/// all may be unused.
async fn a_token_shows_its_use(account: &Account) -> Option<bool> {
    let tokens = send(account, &[("GET /accounts/{account}/access/service_tokens", "")]).await.ok()?.pop()?;
    as_items(&tokens).iter().any(|token| token["last_seen_at"].is_string()).then_some(true)
}

/// Returns the result of each call. That of an expected refusal is the error's codes.
async fn send(account: &Account, calls: &[(&str, &str)]) -> anyhow::Result<Vec<Value>> {
    let (target, mut responses) = (&account.target, Vec::<Value>::new());
    for (at, (line, body)) in calls.iter().enumerate() {
        let (may_be_refused, line) = (line.starts_with('?'), line.trim_start_matches('?'));
        let second = responses.get(1).map_or("", |response| as_text(&response["id"]));
        let first = responses.first().unwrap_or(&Value::Null);
        let object = as_items(first).iter().find(|it| it["type"] == "github").unwrap_or(first);
        let id = ["id", "uuid", "queue_id"].into_iter().find_map(|name| object[name].as_str());
        let id =
            id.or((!format!("{line}{body}").contains("{id}")).then_some("")).context("no such object")?;
        let fill = |text: &str| {
            let text = target.fill(text).replace("{account}", &target.account);
            text.replace("{zone_id}", as_text(&target.zone_object["id"]))
                .replace("{id}", id)
                .replace("{second}", second)
        };
        let (method, path) = line.split_once(' ').context("a call has no path")?;
        let format = if body.starts_with("--part") {
            "multipart/form-data; boundary=part"
        } else {
            "application/json"
        };
        let request = Request::builder().method(method).uri(fill(path)).header(CONTENT_TYPE, format);
        let request = request.body(Bytes::from(fill(body)))?;
        let mut result = account.guard.send(request.clone()).await?;
        // The items that earlier calls have written may appear only after a while.
        for seconds in
            PAUSES.into_iter().skip(1).filter(|_| method == "GET" && at > 0 && at + 1 == calls.len())
        {
            if result.as_ref().is_ok_and(|it| *it == json!([])) {
                pause(seconds).await;
                result = account.guard.send(request.clone()).await?;
            }
        }
        responses.push(match result {
            Err(error) if may_be_refused => {
                json!({ "refused": error.codes() })
            }
            result => result?,
        });
    }
    Ok(responses)
}
