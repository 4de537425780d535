//! Creates, changes and deletes the AccessApplications that routes ask for with `kflare.dev/login`.
//!
//! A reconcile plans all writes and warnings at its start (`decide`), and then sends the writes one by one. It writes only to
//! Kubernetes.
//!
//! Each application is then reconciled like any other, which is also where the rights of its namespace and the applications in
//! Cloudflare are checked. Until it has an audience tag, its routes return 503.

mod decide;
mod new;
mod paths;
mod room;
mod spec;
mod warnings;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::mem;

use cf_api::budget::Class;
use kinds::names::login_host;
use kinds::names::routing::APPLICATION_KIND;
use kinds::{Key, Reason};
use model::finding::{Finding, Scope, Step};
use model::limits::{CATCH_UP_DELAY, FOREIGN_RECORD_RECHECK, LOGIN_WRITE_SHOWS_WITHIN};
use model::{NextCheck, Outcome, Projection, RouteKey, Verb};
use serde_json::Value;

use self::decide::Planner;
use super::progress::changed;
use super::step::{Flow, end, send};
use super::unit::{Unit, UnitContext};
use super::{Answers, ReconcileError, acts};
use crate::source::member_of;
use crate::types::{Moment, Notice, Severity, warning};

/// A write to the application of a login.
struct ApplicationWrite {
    verb: Verb,
    key: Key,
    body: Value,
    /// The routes to warn if it fails.
    routes: Vec<RouteKey>,
}

/// One reconcile of all logins.
#[derive(Default)]
pub(super) struct Logins {
    /// The writes that are still to be sent.
    writes: VecDeque<ApplicationWrite>,
    /// The warnings for each route.
    notices: BTreeMap<RouteKey, Vec<Notice>>,
    /// The zones in which a login waits for another tool's record, each with the change counter that its list must have seen.
    zones: BTreeMap<String, u64>,
    /// The routes for whose sake a login is refused.
    open_sites: BTreeSet<(Key, RouteKey)>,
    /// When to reconcile again without an event.
    due: Option<Moment>,
    /// The index's change counter when the writes were planned.
    planned_at: u64,
    /// The last write that failed. It is reported once the others are sent.
    failure: Option<ReconcileError>,
}

impl Logins {
    /// Plans the writes and warnings for all routes.
    pub(super) fn begin(cx: &mut UnitContext<'_>) -> Flow<Self> {
        if cx.index.settings().config.observes_only {
            return end(NextCheck::Wait);
        }
        let Some(view) = cx.index.view() else { return end(NextCheck::Wait) };
        cx.index.forget_known_logins();
        let mut planner = Planner::new(cx, &view);
        for (key, routes) in cx.index.login_routes(&view) {
            planner.plan(&key, &routes);
        }
        let (mut logins, unneeded_since) = planner.finish();
        for (route, warning) in &view.unmet_logins {
            logins.warn(route, warning.clone());
        }
        let memory = &mut cx.index.memory_mut().logins;
        memory.unneeded_since = unneeded_since;
        memory.open_sites = mem::take(&mut logins.open_sites);
        logins.queue_zones(cx);
        logins.planned_at = cx.index.objects_changed();
        Ok(logins)
    }

    /// Has each of `zones` listed now and then, because no event shows that another tool has changed a record.
    fn queue_zones(&mut self, cx: &mut UnitContext<'_>) {
        let earlier = mem::take(&mut cx.index.memory_mut().logins.asked_zones);
        for (zone, needed_counter) in mem::take(&mut self.zones) {
            let (counter, queued_at) = match earlier.get(&zone) {
                Some(&(counter, at)) if counter >= needed_counter && cx.now < at + FOREIGN_RECORD_RECHECK => {
                    (counter, at)
                }
                _ => {
                    cx.wakes.push(Projection::HostRecords.member(Key::new("", &zone)));
                    (needed_counter, cx.now)
                }
            };
            self.recheck_at(queued_at + FOREIGN_RECORD_RECHECK);
            cx.index.memory_mut().logins.asked_zones.insert(zone, (counter, queued_at));
        }
    }

    fn recheck_at(&mut self, moment: Moment) {
        self.due = Some(self.due.map_or(moment, |due| due.min(moment)));
    }

    fn warn(&mut self, route: &RouteKey, notice: Notice) {
        let notices = self.notices.entry(route.clone()).or_default();
        if !notices.contains(&notice) {
            notices.push(notice);
        }
    }

    /// Warns that a host returns 503.
    fn close(&mut self, route: &RouteKey, host: &str, why: &str) {
        self.warn(route, closed(host, why));
    }

    /// Warns of something that does not keep a login from working.
    fn advise(&mut self, route: &RouteKey, host: &str, text: String) {
        self.warn(route, advice(host, text));
    }

    /// Stores the warnings, wakes the routes whose warnings have changed, and says when to reconcile again.
    fn finish(&mut self, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let notices = mem::take(&mut self.notices);
        let changed_routes = changed(&cx.index.memory().logins.notices, &notices);
        cx.wakes.extend(changed_routes.iter().filter_map(member_of));
        cx.index.memory_mut().logins.notices = notices;
        if let Some(failure) = self.failure.take() {
            return Err(failure.into());
        }
        match self.due {
            Some(due) if due <= cx.now => Ok(NextCheck::Now(Class::User)),
            Some(due) => Ok(NextCheck::After(due.saturating_sub(cx.now), Class::Retry)),
            None => Ok(NextCheck::Resync),
        }
    }

    /// Remembers a create or a delete that the watch has yet to show, so that the next reconcile does not repeat it.
    fn await_watch(&mut self, key: Key, cx: &mut UnitContext<'_>) {
        cx.index.memory_mut().logins.unseen_writes.insert(key, cx.now);
        self.recheck_at(cx.now + LOGIN_WRITE_SHOWS_WITHIN);
    }

    /// Handles a create that has met an application of the same name, which the watch does not show.
    fn create_conflicted(&mut self, write: ApplicationWrite, cx: &mut UnitContext<'_>) {
        let ApplicationWrite { key, routes, .. } = write;
        let has_waited = cx.index.memory().logins.unseen_writes.contains_key(&key);
        if !has_waited {
            return self.await_watch(key, cx);
        }
        let why = format!("{APPLICATION_KIND} {key} exists, but this operator does not watch it; delete it");
        for route in &routes {
            self.close(route, &key.name, &why);
        }
        self.failure = Some(ReconcileError::fault(why));
    }

    /// Warns the routes of a write that the API server has refused.
    fn refused(&mut self, write: &ApplicationWrite, failure: ReconcileError) {
        let host = login_host(&write.key.name);
        // A host still works with an outdated login, and without the bypass for its public paths.
        let lacks_login = write.verb == Verb::Create && host == write.key.name.as_str();
        for route in &write.routes {
            if lacks_login {
                self.close(route, host, &format!("kflare {}", failure.message));
            } else {
                self.advise(route, host, format!("the login stays as it is: {}", failure.message));
            }
        }
        self.failure = Some(failure);
    }
}

fn closed(host: &str, why: &str) -> Notice {
    warning(Scope::host(host), format!("host {host:?} returns 503, because {why}"))
}

fn advice(host: &str, text: String) -> Notice {
    Notice::of_source(Severity::Advisory, Reason::AnnotationNotEnforced, Scope::host(host), text)
}

/// `why` is the message of the application's condition.
fn paused(host: &str, why: &str) -> Notice {
    let finding = Finding { step: Step::Access, ..Finding::new(Reason::Paused, Scope::host(host)) };
    let text = format!("the login of host {host:?} stays as it is: {why}");
    Notice::OfSource(Severity::Blocking, Reason::Paused, text, Box::new(finding))
}

/// Whether the watch already shows that the application exists or, for a delete, that it is going.
fn is_shown(write: &ApplicationWrite, cx: &UnitContext<'_>) -> bool {
    let applications = cx.index.topology().applications.as_ref();
    let Some(application) = applications.and_then(|all| all.get(&write.key)) else {
        return write.verb == Verb::Delete;
    };
    write.verb != Verb::Delete || application.created.as_ref().is_none_or(|created| created.is_deleting)
}

impl Unit for Logins {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        let is_plan_outdated = self.planned_at != cx.index.objects_changed();
        while let Some(write) = self.writes.front_mut() {
            // A route that has arrived meanwhile may need the application, so its deletion is planned again.
            if write.verb == Verb::Delete && is_plan_outdated {
                self.writes.pop_front();
                self.recheck_at(cx.now);
                continue;
            }
            return send(acts::write_application(
                &seen.member,
                write.verb,
                write.key.clone(),
                write.body.take(),
            ));
        }
        self.finish(cx)
    }

    /// A write that is refused, for example at a namespace's quota, does not hold up the others.
    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let Some(write) = self.writes.pop_front() else { return Ok(()) };
        let is_shown = is_shown(&write, cx);
        let failure = |key: &Key| seen.failed(&outcome, &format!("write {APPLICATION_KIND} {key}"));
        match (write.verb, &outcome) {
            // A delete that has worked answers `Gone`.
            (Verb::Create, Outcome::Done(_)) | (Verb::Delete, Outcome::Gone) => {
                if !is_shown {
                    self.await_watch(write.key, cx);
                }
            }
            (Verb::Patch, Outcome::Done(_)) if is_shown => {}
            (Verb::Create, Outcome::Stale) if !is_shown => self.create_conflicted(write, cx),
            // The write was planned from an outdated copy.
            (_, Outcome::Stale) | (Verb::Patch, Outcome::Gone) => self.recheck_at(cx.now + CATCH_UP_DELAY),
            // The API server does not answer, so the other writes would fail too.
            (_, Outcome::NotSent(_) | Outcome::Unknown(_)) => return Err(failure(&write.key).into()),
            _ => self.refused(&write, failure(&write.key)),
        }
        Ok(())
    }
}
