//! Turns the notices of a route into Events, and remembers which of them apply.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use cf_api::sanitize::one_line;
use kinds::resource::Meta;
use kinds::{Reason, Resource};
use model::finding::{Finding, Scope};
use model::limits::NOTE_BYTES_MAX;
use model::{Event, RouteKey, gitops};

use super::status::Status;
use super::unit::UnitContext;
use crate::index::Index;
use crate::index::view::RoutingView;
use crate::types::events::{
    annotations, is_about_plain_http, is_about_standby, is_advice_for_host, resolved,
};
use crate::types::{Exposed, FAILED, Notice, RouteState, UNAVAILABLE, is_observed};

impl Status {
    /// Publishes the notices that are new. An Ingress unchanged since startup gets no Event for being in sync.
    pub(super) fn publish(
        &mut self,
        key: &RouteKey,
        object: &Resource,
        view: &RoutingView,
        cx: &mut UnitContext<'_>,
    ) {
        let mut notices = std::mem::take(&mut self.notices);
        let mut texts = BTreeSet::from_iter(notices.iter().map(Notice::to_string));
        notices.extend(cx.index.access_notices(key).filter(|it| texts.insert(it.to_string())).cloned());
        let own = Vec::from_iter(
            view.exposed.iter().map(|one| &*one.exposed).filter(|entry| entry.route.key == *key),
        );
        keep_own_hosts(&mut notices, &own);
        if let Some(predicted) = &mut cx.index.memory_mut().predicted {
            predicted.notices.insert(key.clone(), notices);
            return;
        }
        // Its class publishes an Ingress without changing it.
        let is_newly_published = view.exposed.iter().any(|routed| routed.exposed.is_published)
            && cx.index.has_class_changed_since_start();
        let is_unchanged = cx.index.is_unchanged_since_start(key) && !is_newly_published;
        own.iter()
            .flat_map(|entry| entry.named_hosts())
            .for_each(|host| cx.index.memory_mut().remember_host(host));
        let advised = |event: Event| Event {
            note: one_line(&gitops::advise(&object.metadata, event.reason, event.note), NOTE_BYTES_MAX),
            ..event
        };
        let mut current = Vec::from_iter(notices.iter().map(Notice::event).map(advised));
        cx.index.name_unserved(key, view, &mut current);
        let unwritten = cx.index.unwritten_fixes(key, &own, &current);
        let is_blocked = !unwritten.is_empty() || notices.iter().any(Notice::blocks_sync);
        self.settled.take_if(|_| !unwritten.is_empty());
        current.extend(unwritten);
        let reported = cx.index.memory_mut().reported.entry(key.clone()).or_default();
        let (before, now) = (BTreeSet::from_iter(&reported.notices), BTreeSet::from_iter(&current));
        let (old_states, ended): (Vec<_>, Vec<_>) = reported
            .notices
            .iter()
            .filter(|it| !now.contains(it))
            .partition(|it| is_about_standby(it.reason));
        reported.ended.extend(ended.into_iter().filter(|it| !it.normal).cloned());
        reported.has_recovered |= !reported.ended.is_empty();
        let states =
            BTreeSet::from_iter(current.iter().filter(|event| is_about_standby(event.reason)).map(scope));
        // An earlier process may have published the same Warning, and an Event that ends it.
        reported.predates_start |= is_unchanged;
        let may_have_returned = reported.predates_start && (!is_unchanged || reported.settled.is_some());
        cx.effects.may_repeat_events =
            reported.has_recovered || may_have_returned || !old_states.is_empty() || !states.is_empty();
        let is_done = self.settled.is_some()
            && reported.settled != self.settled
            && (reported.has_recovered || !(is_unchanged && reported.settled.is_none()));
        let new = Vec::from_iter(current.iter().filter(|it| !before.contains(it)));
        let subjects = BTreeSet::from_iter(new.iter().map(|it| subject(it)));
        let mut events = Vec::from_iter(new.into_iter().cloned());
        let standing = LazyCell::new(|| annotations(&current));
        // Being in sync says nothing about the zone's name servers or settings, or about a login, so only an Event of its own ends such a Warning.
        let activated = reported.ended.extract_if(.., |old| {
            old.reason == Reason::ZoneNotActive || is_about_plain_http(old) || is_advice_for_host(old)
        });
        events.splice(..0, activated.map(|old| resolved(&old, &standing)));
        reported.ended.retain(|old| !is_done && !subjects.contains(&subject(old)));
        // The Event for being in sync ends all Warnings at once, so they wait for it if it is still to come.
        let is_sync_pending = self.settled.is_none() && !is_blocked && can_settle(object, &own);
        if !is_sync_pending && (is_blocked || !object.is_deleting()) {
            events.extend(reported.ended.drain(..).map(|warning| resolved(&warning, &standing)));
        }
        // Being in sync does not end the state of a standby either, but another state does.
        let ended_states = old_states.iter().filter(|old| !states.contains(&scope(old)));
        events.extend(ended_states.map(|old| resolved(old, &standing)));
        events.extend(reported.queued.drain(..).map(|notice| notice.event()));
        events.extend(is_done.then(|| Notice::Synced.event()));
        drop(standing);
        (reported.notices, reported.settled) = (current, self.settled);
        cx.effects.events.extend(events.into_iter().map(|event| (regarding(object), event)));
    }
}

/// Takes the hosts of other routes out of a notice that all routes of a tunnel get.
fn keep_own_hosts(notices: &mut [Notice], own: &[&Exposed]) {
    for notice in notices {
        if let Notice::TunnelInUse { served, .. } = notice {
            let hosts = own.iter().flat_map(|entry| entry.named_hosts());
            *served = Arc::new(hosts.filter(|host| served.contains(*host)).map(str::to_owned).collect());
        }
    }
}

/// Whether a route gets an Event once it is in sync. The route of a published Gateway, for example, has no rules of its own.
fn can_settle(object: &Resource, own: &[&Exposed]) -> bool {
    !own.is_empty() && !is_observed(object) && own.iter().all(|entry| entry.standing == RouteState::Served)
}

/// A Warning replaces an older one with the same subject, which then needs no Event to end it.
fn subject(warning: &Event) -> Option<&Finding> {
    warning.finding.as_deref()
}

fn scope(event: &Event) -> Option<&Scope> {
    subject(event).map(|finding| &finding.scope)
}

impl Index {
    /// Returns the earlier Warnings whose cause is gone, while the rules that answer with an error are still in Cloudflare.
    fn unwritten_fixes(&self, key: &RouteKey, own: &[&Exposed], current: &[Event]) -> Vec<Event> {
        const CLOSING: [Reason; 2] = [Reason::AccessNotReady, Reason::BackendUnavailable];
        let subjects = BTreeSet::from_iter(current.iter().map(subject));
        let earlier = self.memory().reported.get(key).into_iter().flat_map(|it| &it.notices);
        let gone = Vec::from_iter(
            earlier.filter(|it| CLOSING.contains(&it.reason) && !subjects.contains(&subject(it))),
        );
        if gone.is_empty() || own.iter().all(|entry| entry.standing == RouteState::Going) {
            return Vec::new();
        }
        let is_closed = |service: &str| [UNAVAILABLE, FAILED].contains(&service);
        let written =
            self.written_rules().filter(|rule| rule.route() == Some(key) && is_closed(&rule.service));
        let wanted = own.iter().flat_map(|it| it.served()).filter(|path| is_closed(&path.service));
        let wanted = BTreeSet::from_iter(wanted.map(|path| (&path.host, &path.expression)));
        // A path that is closed for another controller's route is not among those of this one.
        let declared = BTreeSet::from_iter(
            own.iter().flat_map(|it| it.named()).map(|path| (&path.host, &path.expression)),
        );
        let unwanted = written.filter(|rule| {
            let place = (&rule.host, &rule.path);
            !wanted.contains(&place) && (rule.service == FAILED || declared.contains(&place))
        });
        let hosts = BTreeSet::from_iter(unwanted.filter_map(|rule| rule.host.as_deref()));
        let remains = |event: &&Event| match scope(event) {
            Some(Scope::Hosts(named)) => named.iter().any(|host| hosts.contains(host.as_str())),
            _ => !hosts.is_empty(),
        };
        gone.into_iter().filter(remains).cloned().collect()
    }

    /// Returns each route with its published Events that still apply, and whether it is in sync.
    pub fn standing_events(&self) -> impl Iterator<Item = (&RouteKey, &[Event], bool)> {
        self.memory()
            .reported
            .iter()
            .map(|(route, reported)| (route, reported.notices.as_slice(), reported.settled.is_some()))
    }

    /// Returns the published Events of one route that still apply.
    #[must_use]
    pub fn standing_events_of(&self, route: &RouteKey) -> &[Event] {
        self.memory().reported.get(route).map_or(&[], |reported| &reported.notices)
    }

    /// Returns the published Warnings and states of standbys that still apply, each with the kind and the object that it is about.
    pub fn standing_warnings(&self) -> impl Iterator<Item = (&'static str, Resource, &Event)> {
        self.memory().reported.iter().flat_map(move |(route, reported)| {
            let warnings = Vec::from_iter(
                reported.notices.iter().filter(|it| !it.normal || is_about_standby(it.reason)),
            );
            let object = warnings.first().and_then(|_| self.object(route.kind, &route.member().key));
            warnings
                .into_iter()
                .filter_map(move |event| Some((route.kind, regarding(object.as_ref()?), event)))
        })
    }
}

/// Copies what an Event needs of its route. A route with thousands of hosts can get an Event for each.
pub(super) fn regarding(Resource { metadata, .. }: &Resource) -> Resource {
    let metadata = Meta {
        name: metadata.name.clone(),
        namespace: metadata.namespace.clone(),
        uid: metadata.uid.clone(),
        resource_version: metadata.resource_version.clone(),
        ..Meta::default()
    };
    Resource { metadata, ..Resource::default() }
}
