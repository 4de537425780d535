//! Keeps serving a deleted route for `--rename-grace-period`, because Argo CD prunes it before it applies the successor.

use std::time::Duration;

use jiff::Timestamp;
use kinds::Resource;

use super::Index;
use crate::RouteKey;
use crate::routing::model::{Moment, Role, Wakes};
use crate::routing::source::RouteSource;

/// How far the grace period of a deleted route has got. It begins again after a restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Grace {
    #[default]
    NotBegun,
    Until(Moment),
    Over,
}

impl Index {
    fn is_in_grace(&self, from: &RouteSource, object: &Resource) -> bool {
        let is_over = |key: RouteKey| {
            self.reported.get(&key).is_some_and(|it| it.uid == object.metadata.uid && it.grace == Grace::Over)
        };
        object.is_deleting()
            && !self.rename_grace.is_zero()
            && from.route.role == Role::Route
            && from.is_prepared(object, &self.config.sources)
            && !is_over(from.key(object.key()))
    }

    /// Returns a deleted route as it is served in its grace period: as the youngest, so that a successor takes precedence.
    pub(super) fn lingering(&self, from: &RouteSource, object: &Resource) -> Option<Resource> {
        let mut object = self.is_in_grace(from, object).then(|| object.clone())?;
        (object.metadata.deletion_timestamp, object.metadata.creation_timestamp) =
            (None, Some(Timestamp::MAX));
        Some(object)
    }

    /// Returns how long a deleted route is still served, and queues its removal once that is over.
    pub(crate) fn grace_left(
        &mut self,
        from: &RouteSource,
        object: &Resource,
        now: Moment,
        wakes: &mut Wakes,
    ) -> Option<Duration> {
        let key = self.is_in_grace(from, object).then(|| object.key())?;
        let grace = &mut self.reported.get_mut(&from.key(key.clone()))?.grace;
        let until = if let Grace::Until(until) = *grace { until } else { now + self.rename_grace };
        if now < until {
            *grace = Grace::Until(until);
            return Some(until - now);
        }
        *grace = Grace::Over;
        // Its finalizer must wait for reconciles that begin after this.
        let count = self.changes + 1;
        self.store_mut(from.route).rows.get_mut(&key)?.changed = count;
        self.changed(Role::Route, from.route.kind, &key, wakes);
        None
    }
}
