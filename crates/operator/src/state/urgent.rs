//! Puts the changes of routes that take access away first, while calls wait for the rate limit.
//!
//! Any route, Gateway, class or Namespace can close a path, so their edits are not classified one by one. The rules that a
//! tunnel should have are compared with those that it has. That costs time, and is done only while there is a queue to jump.

use std::collections::{BTreeMap, BTreeSet};

use model::MemberId;
use routing::source::unit_of;
use tokio::time::Instant;

use super::State;
use crate::cache::Change;
use crate::limits::{THROTTLED_FOR, URGENT_CHECK_INTERVAL, URGENT_LOGIN_PERIOD, URGENT_LOGINS_MAX};
use crate::queue::triggers;

/// What is remembered between two looks for urgent work.
#[derive(Debug, Default)]
pub(super) struct Urgency {
    /// Until when calls count as throttled.
    throttled_until: Option<Instant>,
    next_check: Option<Instant>,
    /// The change counter of the routes for which the logins were last queued.
    routes_changed: u64,
    /// The change counter for which `harmless` holds.
    changes: u64,
    /// The units of tunnel rules whose write would take nothing away.
    harmless: BTreeSet<MemberId>,
    /// The applications of logins that are being created or deleted, each with the end of its urgency.
    logins: BTreeMap<MemberId, Instant>,
}

impl Urgency {
    fn is_throttled(&self, now: Instant) -> bool {
        self.throttled_until.is_some_and(|until| now < until)
    }
}

impl State {
    /// Promotes the queued and running work that takes access away. Returns when to call it again at the latest.
    pub(crate) fn promote_urgent(&mut self, has_waiting_calls: bool, now: Instant) -> Option<Instant> {
        if has_waiting_calls {
            self.urgency.throttled_until = Some(now + THROTTLED_FOR);
        }
        if !self.urgency.is_throttled(now) || self.active_index().is_none() {
            return None;
        }
        self.urgency.logins.retain(|_, until| now < *until);
        for login in self.urgency.logins.keys() {
            self.queue.promote(&triggers::unit_of(&self.cache, login), login, now);
        }
        if self.urgency.next_check.is_none_or(|next| next <= now) {
            self.urgency.next_check = Some(now + URGENT_CHECK_INTERVAL);
            self.promote_routing(now);
        }
        self.urgency.next_check
    }

    fn promote_routing(&mut self, now: Instant) {
        let Self { routing: Some(index), queue, urgency, .. } = self else { return };
        if std::mem::replace(&mut urgency.changes, index.changes()) != index.changes() {
            urgency.harmless.clear();
        }
        let is_open = |rules: &MemberId| queue.is_busy(rules) && !urgency.harmless.contains(rules);
        let open = Vec::from_iter(index.outdated_rules().filter(is_open));
        let closing = index.rules_that_close(&open);
        urgency.harmless.extend(open.into_iter().filter(|rules| !closing.contains(rules)));
        for member in closing.into_iter().chain(index.routes_in_grace()) {
            if let Some(unit) = unit_of(&member) {
                queue.promote(&unit, &member, now);
            }
        }
        if std::mem::replace(&mut urgency.routes_changed, index.objects_changed()) != index.objects_changed()
        {
            // Otherwise the edit of a login would wait for the read of the tunnel's rules, after which that unit is queued.
            self.update_routing_index(|index, wakes| index.wake_logins(wakes));
        }
    }

    /// Notes that an application that kflare derives from routes is new or deleted. Its edits are urgent like any other's.
    pub(super) fn note_urgent_login(&mut self, change: &Change, now: Instant) {
        let is_new_or_deleted =
            change.before.is_none() || change.foreign && self.cache.is_going(&change.member);
        let logins = &self.urgency.logins;
        let has_room = logins.len() < URGENT_LOGINS_MAX || logins.contains_key(&change.member);
        if is_new_or_deleted
            && has_room
            && self.urgency.is_throttled(now)
            && self.cache.is_login(&change.member)
        {
            self.urgency.logins.insert(change.member.clone(), now + URGENT_LOGIN_PERIOD);
        }
    }
}
