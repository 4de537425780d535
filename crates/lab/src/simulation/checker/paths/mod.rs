//! Lets the edge judge who enters the paths of a host, after every write to Cloudflare and every step of a scenario.
//!
//! A path that gets a login is open until kflare has written its rule. So a write must only not open a protected path, and
//! the rest is judged whenever the operator has had time to finish.

mod model;
mod rest;
mod visits;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use harness::checker::disturbances::Disturbances;
use harness::checker::excuses::Excuse;
use harness::checker::login_model::{APPLICATION, has_object, host_of, is_login};
use harness::checker::object::is_going;
use harness::checker::problems::Problems;
use harness::scenario::Command;
use harness::world::World;
use jiff::Timestamp;
use sandbox::cloudflare::Cloudflare;
use sandbox::kubernetes::ApiServer;

use self::model::{Audience, Path, Paths, Says};
use self::visits::{Answer, Probe, probes};

/// After this long, the operator has finished even a create whose answer a crash has lost.
const AT_REST_AFTER: Duration = Duration::from_secs(10 * 60);

/// The hold-off of a tunnel's rules, in which the operator collects the edits that follow a write.
const EDITS_COLLECTED_FOR: Duration = Duration::from_secs(1);

/// What came before a [`Moment`].
#[derive(Clone, Debug, PartialEq, Eq)]
enum Cause {
    /// A write of kflare, as its method and path.
    Write(String),
    /// A step of the scenario. A write that a crash has cut off shows only then.
    Step,
    /// A time without edits, at whose end the operator runs.
    Rest,
}

/// The manifests and the edge's answers at one time.
#[derive(Debug)]
struct Moment {
    at: Timestamp,
    cause: Cause,
    paths: Paths,
    /// The hosts whose login has an object in Cloudflare, and is not being deleted.
    logins: BTreeSet<String>,
    answers: BTreeMap<Probe, Answer>,
    /// The present and former paths that must keep their login.
    kept: Vec<Path>,
    /// Those that may.
    maybe_kept: Vec<Path>,
    /// The host and name of each route that says nothing and is served without a login, or was since the last time of rest.
    open_routes: BTreeSet<(String, String)>,
}

struct Recorder {
    kubernetes: ApiServer,
    cloudflare: Cloudflare,
    /// Every path that a route has had.
    known: Vec<Path>,
    moments: Vec<Moment>,
    /// How many changes Cloudflare had at the last moment. The Services stay, so only a further one changes an answer.
    changes: usize,
}

/// Records the edge's answers until it is judged.
pub(in crate::simulation) struct PathWatch(Arc<Mutex<Recorder>>);

fn lock(recorder: &Mutex<Recorder>) -> MutexGuard<'_, Recorder> {
    recorder.lock().unwrap_or_else(PoisonError::into_inner)
}

impl PathWatch {
    pub(in crate::simulation) fn begin(world: &World) -> Self {
        let (kubernetes, cloudflare) = (world.kubernetes.clone(), world.cloudflare.clone());
        let recorder = Arc::new(Mutex::new(Recorder {
            kubernetes,
            cloudflare,
            known: Vec::new(),
            moments: Vec::new(),
            changes: 0,
        }));
        let (watched, clock) = (Arc::downgrade(&recorder), world.clock.clone());
        world.on_write.add(Box::new(move |write| {
            if let Some(recorder) = watched.upgrade() {
                lock(&recorder).record(clock.now(), Cause::Write(write.to_owned()));
            }
        }));
        Self(recorder)
    }

    pub(in crate::simulation) fn after_step(&self, world: &World, command: &Command) {
        let has_rested = matches!(command, Command::Advance(by) if *by >= AT_REST_AFTER)
            && world.is_running()
            && !Disturbances::of(world).had_recent_fault(world.clock.now());
        lock(&self.0).record(world.clock.now(), if has_rested { Cause::Rest } else { Cause::Step });
    }

    /// Judges all that it has recorded. The world must be at rest.
    pub(in crate::simulation) fn judge(self, world: &World) -> Problems {
        let mut recorder = lock(&self.0);
        recorder.record(world.clock.now(), Cause::Rest);
        let (disturbances, grace) = (Disturbances::of(world), world.options().operator.settings.rename_grace);
        let moments = &recorder.moments;
        let all = || moments.iter().enumerate().map(|(position, moment)| (&moments[..position], moment));
        let mut problems = Problems::default();
        for (earlier, moment) in all().filter(|(_, moment)| moment.cause == Cause::Rest) {
            problems.append(rest::broken(earlier, moment));
        }
        // A fault mostly lasts, so the first of each sort is enough.
        problems.safety.truncate(1);
        problems.other.truncate(1);
        problems
            .safety
            .extend(all().find_map(|(earlier, moment)| opened(earlier, moment, &disturbances, grace)));
        problems
    }
}

impl Recorder {
    fn record(&mut self, at: Timestamp, cause: Cause) {
        let [paths, going] = Paths::read(&self.kubernetes);
        for path in &paths.0 {
            if !self.known.contains(path) {
                self.known.push(path.clone());
            }
        }
        let applications = self.kubernetes.list(APPLICATION);
        let working =
            applications.iter().filter(|found| is_login(found) && has_object(found) && !is_going(found));
        let (last, changes) = (self.moments.last(), self.cloudflare.history().len());
        let unchanged = if changes == self.changes { last } else { None };
        let answer = |probe: Probe| {
            let known = unchanged.and_then(|last| last.answers.get(&probe).cloned());
            let answer = known.unwrap_or_else(|| probe.send(&self.kubernetes, &self.cloudflare));
            (probe, answer)
        };
        let mut moment = Moment {
            at,
            cause,
            paths,
            logins: working.map(|login| host_of(login).to_owned()).collect(),
            answers: probes(&self.known).into_iter().map(answer).collect(),
            kept: last.map(|last| last.kept.clone()).unwrap_or_default(),
            maybe_kept: last.map(|last| last.maybe_kept.clone()).unwrap_or_default(),
            open_routes: last.map(|last| last.open_routes.clone()).unwrap_or_default(),
        };
        moment.update_kept(&going);
        moment.update_open_routes();
        self.moments.push(moment);
        self.changes = changes;
    }
}

impl Moment {
    /// Only a time of rest shows that kflare has seen a route, or its end.
    fn update_kept(&mut self, going: &Paths) {
        if self.cause == Cause::Rest {
            self.maybe_kept.retain(|former| self.paths.may_keep(former));
            let is_served = |path: &&Path| {
                let probe = Probe { host: path.host.clone(), meant: path.sample(), sent: path.sample() };
                self.answers.get(&probe).is_some_and(|answer| answer.member.as_ref() == Some(&path.service))
            };
            let protected = self.paths.0.iter().filter(|path| path.says == Says::Login && path.has_address());
            self.kept.extend(protected.filter(is_served).cloned());
        }
        // A route that is being deleted can still be edited to say that its path is public.
        let is_given_up = |protected: &Path| {
            going.0.iter().any(|path| {
                path.route == protected.route && path.is_at(protected) && path.says == Says::Public
            })
        };
        self.kept.retain(|protected| self.paths.must_keep(protected) && !is_given_up(protected));
        for path in self.paths.0.iter().filter(|path| path.says != Says::Public) {
            if !self.maybe_kept.contains(path) {
                self.maybe_kept.push(path.clone());
            }
        }
    }

    fn update_open_routes(&mut self) {
        let mut routes = std::mem::take(&mut self.open_routes);
        routes.retain(|(host, _)| self.cause != Cause::Rest && !self.logins.contains(host));
        for probe in self.answers.keys().filter(|probe| probe.is_plain()) {
            if let Audience::Unsaid(path) = self.audience(probe)
                && self.reached(probe) == Some(&path.service)
            {
                routes.insert((path.host.clone(), path.route.clone()));
            }
        }
        self.open_routes = routes;
    }

    fn audience(&self, probe: &Probe) -> Audience<'_> {
        self.paths.audience(&self.kept, &probe.host, &probe.meant)
    }

    /// The Service that a stranger reaches.
    fn reached(&self, probe: &Probe) -> Option<&String> {
        self.answers.get(probe)?.stranger.as_ref()
    }

    /// Whether a request was for a public path that is gone `now`.
    fn had_public_path(&self, probe: &Probe, now: &Self) -> bool {
        matches!(self.audience(probe), Audience::Everybody(path) if !now.paths.0.iter().any(|other| other.is_at(path)))
    }

    /// Returns the path for whose sake a request must not be opened. `last` has the answers before the write.
    fn forbids(&self, probe: &Probe, last: &Self) -> Option<&Path> {
        match self.audience(probe) {
            Audience::Members(path) => Some(path),
            Audience::Unsaid(path) => {
                let is_waiting = path.says == Says::Nothing && self.paths.asks_for_login(&probe.host);
                // A route that is served without a login stays as it is, and gets the requests that other routes leave to it.
                let was_open = last.open_routes.contains(&(path.host.clone(), path.route.clone()));
                ((is_waiting || self.logins.contains(&probe.host)) && !was_open).then_some(path)
            }
            Audience::Everybody(_) | Audience::Unknown => None,
        }
    }
}

/// Whether a request has been open ever since another route, which said nothing either, served it at the same path.
fn replaces_open_path(earlier: &[Moment], probe: &Probe, path: &Path) -> bool {
    let mut open = earlier.iter().rev().take_while(|moment| moment.reached(probe).is_some());
    open.any(|moment| match moment.audience(probe) {
        Audience::Unsaid(former) => {
            former.is_at(path) && former.route != path.route && moment.reached(probe) == Some(&former.service)
        }
        _ => false,
    })
}

/// Reports a protected request that strangers could not send to a Service before this moment.
fn opened(
    earlier: &[Moment],
    moment: &Moment,
    disturbances: &Disturbances,
    grace: Duration,
) -> Option<String> {
    let last = earlier.last()?;
    // A request that was not sent before has no former answer.
    let mut new = moment.answers.keys().filter(|probe| {
        last.answers.contains_key(probe)
            && moment.reached(probe).is_some_and(|now| last.reached(probe) != Some(now))
    });
    new.find_map(|probe| {
        let path = moment.forbids(probe, last)?;
        last.forbids(probe, last)?;
        let written = if matches!(moment.cause, Cause::Write(_)) { moment.at } else { last.at };
        let since = disturbances.edits_unseen_since(written);
        let from =
            |time| earlier[earlier.partition_point(|other| other.at < time).saturating_sub(1)..].iter();
        // A deleted route is served for its grace period.
        let is_in_grace = from(since - grace).any(|other| other.had_public_path(probe, moment));
        // While a new route's edits are collected, the public route that it hides still gets its own requests.
        let reaches_public = |other: &Moment| {
            matches!(other.audience(probe), Audience::Everybody(public)
                if moment.reached(probe) == Some(&public.service) && public.service != path.service)
        };
        let is_race = from(since).any(|other| other.forbids(probe, last).is_none())
            || from(since - EDITS_COLLECTED_FOR).any(reaches_public);
        if is_in_grace || Excuse::Race.covers(is_race) {
            return None;
        }
        // Until the login exists, only the path itself waits for it, and only in the login's namespace.
        let is_early =
            matches!(moment.audience(probe), Audience::Unsaid(_)) && !last.logins.contains(&probe.host);
        let is_exempt = path.is_guest || !probe.is_plain() || replaces_open_path(earlier, probe, path);
        if Excuse::BeforeLogin.covers(is_early && is_exempt) {
            return None;
        }
        let cause = if let Cause::Write(write) = &moment.cause { write } else { "a write" };
        Some(format!(
            "{cause} lets strangers into {probe} at {}, in spite of {} of {}",
            moment.at, path.text, path.route
        ))
    })
}
