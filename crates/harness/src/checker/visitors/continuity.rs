//! Checks after every write to Cloudflare that an edit interrupts no host. A path that the manifests ask for both before
//! and after the edit must still reach one of its two backends, and have a login if both states have one.
//!
//! An injected fault, a crash, a change in the dashboard or a second cluster can explain a gap, so they end the watch until
//! the world is at rest again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use kinds::names::DELETION_POLICY;
use kinds::names::routing::APPLICATION_KIND;
use sandbox::cloudflare::Cloudflare;
use sandbox::kubernetes::ApiServer;
use serde_json::Value;
use tokio::time::Instant;

use super::HOSTS_MAX;
use super::published::stays_on_lan;
use super::requests::hosts;
use super::visit::ANY_LABEL;
use crate::checker::excuses::Excuse;
use crate::checker::history::named_ids;
use crate::checker::object::{annotation, is_going, key};
use crate::checker::problems::Problems;
use crate::checker::{controllers, login_model};
use crate::edge::{EdgeRequest, End, Entry, Route};
use crate::scenario::{Command, Failure, Runner};
use crate::world::World;

/// The paths that are requested after each write. Each request copies its zone.
const PATHS_MAX: usize = 8;

/// After this long without an edit, the grace period and the hand-overs of the last one are over.
const AT_REST_AFTER: Duration = Duration::from_secs(60);

/// A route is closed for the calls that give up its host and take it. If the route names the new application first, the calls
/// that close it in two tunnels come before them, and one that Cloudflare refuses because the old application has the host.
const TOKEN_CHECK_CALLS_MAX: usize = 6;

/// Calls for other resources may come between the two of a move. This leaves time for them, but not for a wait.
const NEXT_CALL_WITHIN: Duration = Duration::from_secs(2);

/// What a scenario promises about its edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expects {
    /// They may be mistakes, so a host may be down once the world is at rest.
    Anything,
    /// They are valid, so a host that they still ask for must be served.
    ServedHosts,
}

/// A host and a path.
type Address = (String, String);

/// What a visitor gets.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Answer {
    /// The backend, or why there is none.
    backend: Result<String, String>,
    has_login: bool,
    /// The ID of the Access application that decides the request.
    application: Option<String>,
    /// Whether the tunnel itself keeps the request from the backend.
    is_closed: bool,
    /// Whether a Worker, a bucket or a Pages project answers.
    is_product: bool,
}

/// The answers after one write, which is given as its method and path.
struct Sample {
    write: String,
    at: Instant,
    answers: BTreeMap<Address, Answer>,
}

/// The time between two states of rest.
#[derive(Default)]
struct Period {
    /// The paths that were served at its start, and that the manifests have asked for ever since.
    before: BTreeMap<Address, Answer>,
    samples: Arc<Mutex<Vec<Sample>>>,
    /// Whether time has passed between two of its edits, so that a third backend may have been asked for.
    has_several_states: bool,
    /// The hosts whose login was unusable after one of its edits.
    unusable_logins: BTreeSet<String>,
    /// The paths that all their routes called public at its start.
    public_before: BTreeSet<Address>,
    /// Those that became so in one of its states, with the time. From then on they need no login, even if the next edit brings it back.
    opened: BTreeMap<Address, Instant>,
    /// The AccessApplications that had the deletion policy `delete` at its start.
    unguarded: Vec<Value>,
    /// The paths whose application was one of those, and had no manifest in one of its states.
    deleted_logins: BTreeSet<Address>,
}

/// Runs the steps of a scenario, and returns the interruptions that its edits have caused.
pub async fn run_watched(runner: &mut Runner, expects: Expects) -> Result<Problems, Box<Failure>> {
    run_observed(runner, expects, |_, _| ()).await
}

/// Like [`run_watched`], and calls `after_step` with each command that has run.
pub async fn run_observed(
    runner: &mut Runner,
    expects: Expects,
    after_step: impl Fn(&World, &Command),
) -> Result<Problems, Box<Failure>> {
    let (mut period, mut problems) = (None::<Period>, Problems::default());
    for step in runner.steps() {
        let passes_time = matches!(step.command, Command::Settle { .. } | Command::Advance(_));
        if let Some(period) = period.as_mut().filter(|period| passes_time && !period.before.is_empty()) {
            let asked = asked(&runner.world);
            if matches!(step.command, Command::Advance(by) if by < AT_REST_AFTER) {
                for address in &called_public(&runner.world) - &period.public_before {
                    period.opened.entry(address).or_insert_with(Instant::now);
                }
                period.note_deleted_logins(&runner.world);
            }
            period.before.retain(|address, answer| {
                let had_rule = answer.backend.as_ref().is_ok_and(|backend| backend.contains("://"));
                asked.contains(address) && !(had_rule && stays_on_lan(&runner.world, &address.0))
            });
        }
        runner.step(&step).await?;
        let world = &runner.world;
        after_step(world, &step.command);
        match step.command {
            Command::Advance(by) if by < AT_REST_AFTER => {
                period.iter_mut().for_each(|period| period.has_several_states = true);
            }
            Command::Settle { .. } | Command::Advance(_) => {
                if let Some(period) = period.take() {
                    problems.append(period.judge(world, step.line, expects));
                    if world.is_running() {
                        problems.safety.extend(controllers::at_rest(world));
                    }
                }
                period = Period::begin(world);
            }
            Command::Apply(_)
            | Command::ApplyInline(_)
            | Command::Delete(_)
            | Command::Patch(..)
            | Command::PatchStatus(..)
            | Command::Annotate(..) => {
                if let Some(period) = period.as_mut().filter(|period| !period.before.is_empty()) {
                    period.unusable_logins.extend(login_model::unusable(world));
                }
            }
            Command::Snapshot | Command::Compact | Command::Plan(_) | Command::Expect(_) => {}
            _ => period = None,
        }
        if period.is_none() {
            world.on_write.set(None);
        }
    }
    runner.world.on_write.set(None);
    Ok(problems)
}

fn asked(world: &World) -> Vec<Address> {
    let mut addresses = Vec::new();
    for (name, host) in hosts(world).iter().filter(|(_, host)| host.asks_for_record) {
        let paths = host.required_paths().map(|path| (name.replace('*', ANY_LABEL), path.to_owned()));
        addresses.extend(paths);
    }
    addresses.sort();
    addresses.dedup();
    addresses
}

/// The paths whose routes all say that they are public.
fn called_public(world: &World) -> BTreeSet<Address> {
    let mut all = BTreeMap::new();
    for (name, host) in hosts(world) {
        for request in &host.paths {
            *all.entry((name.clone(), request.path.clone())).or_insert(true) &=
                login_model::says_public(&request.object);
        }
    }
    all.into_iter().filter(|(_, is_public)| *is_public).map(|(address, _)| address).collect()
}

fn answer(kubernetes: &ApiServer, cloudflare: &Cloudflare, (host, path): &Address) -> Answer {
    let route = Route::walk_connected(kubernetes, cloudflare, EdgeRequest::new(host, path));
    let backend = match (route.outcome(), &route.rule) {
        // Whether the Service itself is there and healthy is not up to kflare.
        (
            End::Reached
            | End::Outside
            | End::Cloudflared
            | End::Missing(_)
            | End::NoEndpoints
            | End::NoIngress
            | End::NoBackend
            | End::Unhealthy,
            Some(rule),
        ) => Ok(rule.service.clone()),
        (End::DnsOnly | End::Elsewhere | End::Unhealthy, _) => Ok("an address".to_owned()),
        (End::Product(name), _) => Ok(name.clone()),
        (end, _) => Err(format!("{} {}", end.status(), end.word())),
    };
    // A rule that refuses the request lets no stranger in.
    Answer {
        has_login: route.entry() != Entry::Public || backend.is_err(),
        application: route.login.as_ref().map(|login| login.id.clone()),
        is_closed: matches!(route.outcome(), End::TokenRefused | End::OtherTeam(_) | End::Status(400..)),
        is_product: matches!(route.outcome(), End::Product(_)),
        backend,
    }
}

impl Period {
    fn begin(world: &World) -> Option<Self> {
        let is_undisturbed = world.clusters().count() == 1
            && world.is_running()
            && world.cloudflare.faults().is_empty()
            && world.kubernetes.faults().is_empty();
        let asked = Some(asked(world)).filter(|asked| is_undisturbed && asked.len() <= HOSTS_MAX)?;
        let (kubernetes, cloudflare) = (world.kubernetes.clone(), world.cloudflare.clone());
        let answers = asked.into_iter().map(|address| (answer(&kubernetes, &cloudflare, &address), address));
        let served = answers.filter(|(answer, _)| answer.backend.is_ok()).take(PATHS_MAX);
        let before = BTreeMap::from_iter(served.map(|(answer, address)| (address, answer)));
        let (addresses, samples) = (Vec::from_iter(before.keys().cloned()), Arc::<Mutex<Vec<_>>>::default());
        let shared = Arc::clone(&samples);
        world.on_write.set(Some(Box::new(move |write| {
            let answers =
                addresses.iter().map(|address| (address.clone(), answer(&kubernetes, &cloudflare, address)));
            let sample = Sample { write: write.to_owned(), at: Instant::now(), answers: answers.collect() };
            shared.lock().unwrap_or_else(PoisonError::into_inner).push(sample);
        })));
        let has_login = before.values().any(|answer| answer.has_login);
        let public_before = if has_login { called_public(world) } else { BTreeSet::new() };
        let mut unguarded = world.kubernetes.list(APPLICATION_KIND);
        unguarded.retain(|application| annotation(application, DELETION_POLICY) == "delete");
        Some(Self { before, samples, public_before, unguarded, ..Self::default() })
    }

    fn note_deleted_logins(&mut self, world: &World) {
        if self.unguarded.is_empty() {
            return;
        }
        let present = world.kubernetes.list(APPLICATION_KIND);
        for former in &self.unguarded {
            let is_same = |other: &Value| {
                key(other) == key(former) || other["spec"]["domain"] == former["spec"]["domain"]
            };
            if present.iter().any(|other| !is_going(other) && is_same(other)) {
                continue;
            }
            let ids = named_ids(APPLICATION_KIND, former);
            for (address, answer) in &self.before {
                if answer.application.as_deref().is_some_and(|id| ids.contains(&id)) {
                    self.deleted_logins.insert(address.clone());
                }
            }
        }
    }

    fn judge(self, world: &World, line: usize, expects: Expects) -> Problems {
        let (samples, mut problems) =
            (self.samples.lock().unwrap_or_else(PoisonError::into_inner), Problems::default());
        for (address, before) in self.before.iter().filter(|_| world.is_running()) {
            let (after, (host, path)) = (answer(&world.kubernetes, &world.cloudflare, address), address);
            let subject =
                format!("line {line}: https://{host}{path} is asked for before and after an edit, but");
            if let Err(end) = &after.backend {
                problems
                    .other
                    .extend((expects == Expects::ServedHosts).then(|| format!("{subject} ends as {end}")));
                continue;
            }
            let is_open = |sample: &Sample| {
                let is_waived = self.opened.get(address).is_some_and(|since| sample.at >= *since);
                before.has_login && after.has_login && !is_waived && !sample.answers[address].has_login
            };
            let is_lost = |answer: &Answer| match &answer.backend {
                Ok(_) => {
                    !self.has_several_states
                        && ![before, &after].iter().any(|known| known.backend == answer.backend)
                }
                Err(_) => true,
            };
            let is_wrong = |sample: &Sample| is_open(sample) || is_lost(&sample.answers[address]);
            for run in samples.split_inclusive(|sample| !is_wrong(sample)) {
                let wrong = run.iter().filter(|sample| is_wrong(sample));
                let gap =
                    Vec::from_iter(wrong.map(|sample| (sample.write.as_str(), &sample.answers[address])));
                // A gap that no write ends has no known length.
                let length = run.last().filter(|last| !is_wrong(last)).map(|last| last.at - run[0].at);
                let has_moved = before.application != after.application || self.opened.contains_key(address);
                let is_only_open = gap.iter().all(|(_, answer)| !is_lost(answer));
                if gap.is_empty()
                    || is_excused(&gap, length, has_moved, [before, &after])
                    || Excuse::DeletedLogin.covers(self.deleted_logins.contains(address) && is_only_open)
                    || Excuse::UnusableLogin
                        .covers(self.unusable_logins.contains(host) && is_briefly_closed(&gap))
                {
                    continue;
                }
                let writes = Vec::from_iter(gap.iter().map(|(write, _)| *write)).join(", ");
                match run.iter().find(|sample| is_open(sample)) {
                    Some(_) => problems.safety.push(format!("{subject} has no login after {writes}")),
                    None => {
                        let (Ok(end) | Err(end)) = &gap[0].1.backend;
                        problems.other.push(format!("{subject} ends as {end} after {writes}"));
                    }
                }
            }
        }
        problems
    }
}

/// Whether Cloudflare makes a gap unavoidable. It is given as the writes after which it is there. `has_moved` says
/// that the path's application has changed, if only for a while.
fn is_excused(
    gap: &[(&str, &Answer)],
    length: Option<Duration>,
    has_moved: bool,
    [before, after]: [&Answer; 2],
) -> bool {
    let is_one_call = |method: &str, route: &str| {
        let own_calls = gap.iter().filter(|(write, _)| write.contains(route));
        let (first, _) = gap[0];
        let is_short = length.is_some_and(|length| length < NEXT_CALL_WITHIN);
        is_short && first.starts_with(method) && first.contains(route) && own_calls.count() == 1
    };
    Excuse::TokenCheck.covers(has_moved && is_briefly_closed(gap))
        || Excuse::AddressMove.covers(has_moved && is_one_call("PUT", "/access/apps"))
        || Excuse::CustomDomain.covers(before.is_product != after.is_product && is_one_call("DELETE", ""))
}

/// Whether the tunnel keeps everybody out throughout a gap, which lasts for only a few calls.
fn is_briefly_closed(gap: &[(&str, &Answer)]) -> bool {
    let own_calls =
        gap.iter().filter(|(write, _)| write.contains("/access/apps") || write.ends_with("/configurations"));
    gap.iter().all(|(_, answer)| answer.is_closed) && own_calls.count() <= TOKEN_CHECK_CALLS_MAX
}
