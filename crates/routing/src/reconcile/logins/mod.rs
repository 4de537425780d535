//! Creates, changes and deletes the AccessApplications that routes ask for with `kflare.dev/login`.
//!
//! This unit writes only to Kubernetes. Each application is then reconciled like any other, which is also where the rights
//! of its namespace and the applications in Cloudflare are checked. Until it has an audience tag, its routes return 503.

mod decide;
mod new;
mod paths;
mod room;
mod spec;
mod warnings;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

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

#[derive(Default)]
pub(super) struct Logins {
    writes: VecDeque<ApplicationWrite>,
    notices: BTreeMap<RouteKey, Vec<Notice>>,
    /// The zones to list, each with the change counter that the list must have seen.
    zones: BTreeMap<String, u64>,
    /// The routes for whose sake a login is refused.
    open_sites: BTreeSet<(Key, RouteKey)>,
    /// When to reconcile again without an event.
    due: Option<Moment>,
    /// The change counter of the routes that the writes were planned for.
    routes_changed: u64,
    failure: Option<ReconcileError>,
}

impl Logins {
    pub(super) fn begin(cx: &mut UnitContext<'_>) -> Flow<Self> {
        let (false, Some(view)) = (cx.index.settings().config.observes_only, cx.index.view()) else {
            return end(NextCheck::Wait);
        };
        cx.index.forget_known_logins();
        let mut planner = Planner::new(cx, &view);
        for (key, routes) in cx.index.login_routes(&view) {
            planner.plan(&key, &routes);
        }
        let (mut logins, unneeded_since) = planner.finish();
        for (route, warning) in &view.unmet_logins {
            logins.warn(route, warning.clone());
        }
        cx.index.memory_mut().logins.unneeded_since = unneeded_since;
        cx.index.memory_mut().logins.open_sites = std::mem::take(&mut logins.open_sites);
        logins.ask_zones(cx);
        Ok(Self { routes_changed: cx.index.objects_changed(), ..logins })
    }

    /// Has the zones listed in which a login waits for another tool's record, because no event shows that.
    fn ask_zones(&mut self, cx: &mut UnitContext<'_>) {
        let mut before = std::mem::take(&mut cx.index.memory_mut().logins.asked_zones);
        for (zone, since) in std::mem::take(&mut self.zones) {
            let asked = match before.remove(&zone) {
                Some((counter, at)) if counter >= since && cx.now < at + FOREIGN_RECORD_RECHECK => {
                    (counter, at)
                }
                _ => {
                    cx.wakes.push(Projection::HostRecords.member(Key::new("", &zone)));
                    (since, cx.now)
                }
            };
            self.recheck_at(asked.1 + FOREIGN_RECORD_RECHECK);
            cx.index.memory_mut().logins.asked_zones.insert(zone, asked);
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

    fn close(&mut self, route: &RouteKey, host: &str, why: &str) {
        self.warn(route, closed(host, why));
    }

    /// Warns of something that does not keep a login from working.
    fn advise(&mut self, route: &RouteKey, host: &str, text: String) {
        self.warn(route, advice(host, text));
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

impl Unit for Logins {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        while let Some(ApplicationWrite { verb, key, body, .. }) = self.writes.front_mut() {
            // A route that has arrived meanwhile may need the application.
            if *verb != Verb::Delete || self.routes_changed == cx.index.objects_changed() {
                return send(acts::write_application(&seen.member, *verb, key.clone(), body.take()));
            }
            self.writes.pop_front();
            self.recheck_at(cx.now);
        }
        let notices = std::mem::take(&mut self.notices);
        cx.wakes.extend(changed(&cx.index.memory().logins.notices, &notices).iter().filter_map(member_of));
        cx.index.memory_mut().logins.notices = notices;
        match (self.failure.take(), self.due) {
            (Some(failure), _) => Err(failure.into()),
            (None, Some(due)) if due <= cx.now => Ok(NextCheck::Now(Class::User)),
            (None, Some(due)) => Ok(NextCheck::After(due.saturating_sub(cx.now), Class::Retry)),
            (None, None) => Ok(NextCheck::Resync),
        }
    }

    /// A write that fails, for example at a namespace's quota, does not hold up the others.
    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let Some(ApplicationWrite { verb, key, routes, .. }) = self.writes.pop_front() else { return Ok(()) };
        let applications = cx.index.topology().applications.as_ref();
        let is_shown = match (verb, applications.and_then(|all| all.get(&key))) {
            (Verb::Delete, shown) => {
                shown.and_then(|shown| shown.created.as_ref()).is_none_or(|created| created.is_deleting)
            }
            (_, shown) => shown.is_some(),
        };
        let unseen = &mut cx.index.memory_mut().logins.unseen_writes;
        match (verb, &outcome) {
            (Verb::Create | Verb::Patch, Outcome::Done(_)) | (Verb::Delete, Outcome::Gone) if is_shown => {}
            (Verb::Create, Outcome::Done(_)) | (Verb::Delete, Outcome::Gone) => {
                unseen.insert(key, cx.now);
                self.recheck_at(cx.now + LOGIN_WRITE_SHOWS_WITHIN);
            }
            (Verb::Create, Outcome::Stale) if !is_shown && unseen.contains_key(&key) => {
                let why = format!(
                    "{APPLICATION_KIND} {key} exists, but this operator does not watch it; delete it"
                );
                routes.iter().for_each(|route| self.close(route, &key.name, &why));
                self.failure = Some(ReconcileError::fault(why));
            }
            (Verb::Create, Outcome::Stale) if !is_shown => {
                unseen.insert(key, cx.now);
                self.recheck_at(cx.now + LOGIN_WRITE_SHOWS_WITHIN);
            }
            (_, Outcome::Stale) | (Verb::Patch, Outcome::Gone) => self.recheck_at(cx.now + CATCH_UP_DELAY),
            (_, Outcome::NotSent(_) | Outcome::Unknown(_)) => {
                return Err(seen.failed(&outcome, &format!("write {APPLICATION_KIND} {key}")).into());
            }
            _ => {
                let failure = seen.failed(&outcome, &format!("write {APPLICATION_KIND} {key}"));
                let host = login_host(&key.name);
                for route in &routes {
                    match verb {
                        Verb::Create if host == key.name.as_str() => {
                            self.close(route, host, &format!("kflare {}", failure.message))
                        }
                        _ => {
                            self.advise(route, host, format!("the login stays as it is: {}", failure.message))
                        }
                    }
                }
                self.failure = Some(failure);
            }
        }
        Ok(())
    }
}
