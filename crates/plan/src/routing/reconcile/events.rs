//! Turns the notices of a route into Events, and remembers which of them apply and which hosts they take down.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::sanitize::one_line;
use kinds::names::routing::GATEWAY_KIND;
use kinds::resource::Meta;
use kinds::{Reason, Resource};

use super::status::Status;
use super::unit::UnitContext;
use crate::limits::NOTE_BYTES_MAX;
use crate::model::verdict::NO_REQUEST_ARRIVES;
use crate::model::{DownHost, Event, RouteKey, Verdict, gitops};
use crate::routing::index::Index;
use crate::routing::index::view::RoutingView;
use crate::routing::model::backend::{FAILED, UNAVAILABLE};
use crate::routing::model::events::{concerns, host_of, hosts_of, is_about_standby, resolved, subject};
use crate::routing::model::{Exposed, Notice, RouteState};
use crate::routing::source::{declared_hosts, was_served};
use crate::routing::tunnel::rules::Rule;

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
        if let Some(predicted) = &mut cx.index.predicted {
            predicted.notices.insert(key.clone(), notices);
            return;
        }
        let is_unchanged = cx.index.is_unchanged_since_start(key);
        let own =
            Vec::from_iter(view.exposed.iter().map(|one| &*one.exposed).filter(|it| it.route.key == *key));
        let advised = |event: Event| Event {
            note: one_line(&gitops::advise(&object.metadata, event.reason, event.note), NOTE_BYTES_MAX),
            ..event
        };
        let mut current = Vec::from_iter(notices.iter().map(event).map(advised));
        cx.index.mark_unserved(key, &own, &mut current);
        let unwritten = cx.index.unwritten_fixes(key, &own, &current);
        let is_blocked = !unwritten.is_empty() || notices.iter().any(Notice::blocks_sync);
        self.settled.take_if(|_| !unwritten.is_empty());
        current.extend(unwritten);
        let reported = cx.index.reported.entry(key.clone()).or_default();
        let (before, now) = (BTreeSet::from_iter(&reported.notices), BTreeSet::from_iter(&current));
        let (old_states, ended): (Vec<_>, Vec<_>) = reported
            .notices
            .iter()
            .filter(|it| !now.contains(it))
            .partition(|it| is_about_standby(it.reason));
        reported.ended.extend(ended.into_iter().filter(|it| !it.normal).cloned());
        reported.has_recovered |= !reported.ended.is_empty();
        let states = BTreeSet::from_iter(
            current.iter().filter(|it| is_about_standby(it.reason)).map(|it| host_of(&it.note)),
        );
        cx.effects.may_repeat_events = reported.has_recovered || !old_states.is_empty() || !states.is_empty();
        let is_done = self.settled.is_some()
            && reported.settled != self.settled
            && (reported.has_recovered || !(is_unchanged && reported.settled.is_none()));
        let new = Vec::from_iter(current.iter().filter(|it| !before.contains(it)));
        let subjects = BTreeSet::from_iter(new.iter().map(|it| subject(it)));
        let mut events = Vec::from_iter(new.into_iter().cloned());
        // Being in sync says nothing about the zone's name servers, so only an Event of its own ends that Warning.
        let activated = reported.ended.extract_if(.., |old| old.reason == Reason::ZoneNotActive);
        events.splice(..0, activated.map(|old| resolved(&old.note)));
        reported.ended.retain(|old| !is_done && !subjects.contains(&subject(old)));
        // Otherwise the Event for being in sync follows, and ends all Warnings at once.
        if is_blocked {
            events.extend(reported.ended.drain(..).map(|warning| resolved(&warning.note)));
        }
        // Being in sync does not end the state of a standby either, but another state does.
        let ended_states = old_states.iter().filter(|old| !states.contains(&host_of(&old.note)));
        events.extend(ended_states.map(|old| resolved(&old.note)));
        events.extend(reported.queued.drain(..).map(|notice| event(&notice)));
        events.extend(is_done.then(|| event(&Notice::Synced)));
        reported.down = down(key, object, &own, &current);
        (reported.notices, reported.settled) = (current, self.settled);
        cx.effects.events.extend(events.into_iter().map(|event| (regarding(object), event)));
    }
}

/// Returns the hosts of a route that these Events take down, each with the position of the first that does.
fn down(key: &RouteKey, object: &Resource, own: &[&Exposed], events: &[Event]) -> Box<[(String, usize)]> {
    let was_served = was_served(key.kind, object, own.iter().copied());
    let is_down = |event: &Event| {
        !event.normal
            && !object.is_deleting()
            && Verdict::of_warning(event.reason, &event.note, was_served) == Verdict::Down
    };
    let refusals = events.iter().filter(|it| it.reason == Reason::HostNotAllowed);
    let refused = BTreeSet::from_iter(refusals.filter_map(|it| host_of(&it.note)));
    let mut down = BTreeMap::new();
    let mut causes = Vec::from_iter(events.iter().enumerate().filter(|(_, it)| is_down(it)));
    // A cause that a whole zone or tunnel shares must not hide the route's own.
    causes.sort_by_key(|(_, it)| [Reason::ConnectorUnavailable, Reason::ZoneNotActive].contains(&it.reason));
    for (position, Event { note, .. }) in causes {
        let mut hosts = Vec::from_iter(hosts_of(note));
        if hosts.is_empty() {
            let all = own.iter().flat_map(|it| it.named_hosts()).chain(declared_hosts(object));
            hosts.extend(all.filter(|host| concerns(note, host)));
        }
        // The mistakes of a route do not affect a host that it may not use.
        hosts.retain(|host| !refused.contains(host));
        for host in hosts {
            down.entry(host).or_insert(position);
        }
    }
    down.into_iter().map(|(host, position)| (host.to_owned(), position)).collect()
}

impl Index {
    /// The rules that were last known to be in Cloudflare.
    fn written_rules(&self) -> impl Iterator<Item = &Rule> {
        self.served.values().filter_map(|tunnel| tunnel.rules.synced.as_deref()).flatten()
    }

    /// Returns the earlier Warnings whose cause is gone, while the rules that answer with an error are still in Cloudflare.
    fn unwritten_fixes(&self, key: &RouteKey, own: &[&Exposed], current: &[Event]) -> Vec<Event> {
        const CLOSING: [Reason; 2] = [Reason::AccessNotReady, Reason::BackendUnavailable];
        let subjects = BTreeSet::from_iter(current.iter().map(subject));
        let earlier = self.reported.get(key).into_iter().flat_map(|it| &it.notices);
        let gone = Vec::from_iter(
            earlier.filter(|it| CLOSING.contains(&it.reason) && !subjects.contains(&subject(it))),
        );
        if gone.is_empty() || own.iter().all(|it| it.standing == RouteState::Going) {
            return Vec::new();
        }
        let is_closed = |service: &str| [UNAVAILABLE, FAILED].contains(&service);
        let written =
            self.written_rules().filter(|rule| rule.route() == Some(key) && is_closed(&rule.service));
        let wanted = own.iter().flat_map(|it| it.served()).filter(|path| is_closed(&path.service));
        let wanted = BTreeSet::from_iter(wanted.map(|path| (&path.host, &path.expression)));
        let unwanted = written.filter(|rule| !wanted.contains(&(&rule.host, &rule.path)));
        let hosts = BTreeSet::from_iter(unwanted.filter_map(|rule| rule.host.as_deref()));
        let remains =
            |event: &&Event| host_of(&event.note).map_or(!hosts.is_empty(), |host| hosts.contains(host));
        gone.into_iter().filter(remains).cloned().collect()
    }

    /// Adds to the failures of a new HTTPRoute that it has no rule. Its Gateway's address would suggest that it is served.
    fn mark_unserved(&self, key: &RouteKey, own: &[&Exposed], events: &mut [Event]) {
        let is_failure = |it: &Event| it.reason == Reason::CloudflareSyncFailed;
        let is_unserved = key.kind != GATEWAY_KIND
            && events.iter().any(is_failure)
            && own.iter().any(|it| it.address.is_some())
            && !self.is_unchanged_since_start(key)
            && self.written_rules().next().is_some()
            && self.written_rules().all(|rule| rule.route() != Some(key));
        for event in events
            .iter_mut()
            .filter(|it| is_unserved && is_failure(it) && !it.note.contains(NO_REQUEST_ARRIVES))
        {
            event.note = one_line(&format!("{NO_REQUEST_ARRIVES} yet: {}", event.note), NOTE_BYTES_MAX);
        }
    }

    /// Returns the published Warnings and states of standbys that still apply, each with the kind and the object that it is about.
    pub fn standing_warnings(&self) -> impl Iterator<Item = (&'static str, Resource, &Event)> {
        self.reported.iter().flat_map(move |(route, reported)| {
            let warnings = Vec::from_iter(
                reported.notices.iter().filter(|it| !it.normal || is_about_standby(it.reason)),
            );
            let object = warnings.first().and_then(|_| self.object(route.kind, &route.member().key));
            warnings
                .into_iter()
                .filter_map(move |event| Some((route.kind, regarding(object.as_ref()?), event)))
        })
    }

    /// Returns the hosts of routes that are down.
    pub fn down_hosts(&self) -> impl Iterator<Item = DownHost> {
        self.reported.iter().flat_map(|(route, reported)| {
            reported.down.iter().filter_map(|(host, position)| {
                let Event { reason, note, .. } = reported.notices.get(*position)?;
                Some(DownHost {
                    object: route.member(),
                    host: host.clone(),
                    reason: *reason,
                    message: note.clone(),
                })
            })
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

pub(super) fn event(notice: &Notice) -> Event {
    Event {
        normal: notice.is_normal(),
        reason: notice.reason(),
        note: one_line(&notice.to_string(), NOTE_BYTES_MAX),
    }
}
