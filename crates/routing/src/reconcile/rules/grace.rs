//! Limits a route in its grace period to the rules that the tunnel has.
//!
//! Its rules may be gone already: an earlier controller or process has removed them, but not yet the finalizer.

use std::collections::BTreeSet;
use std::sync::Arc;

use cf_api::budget::Class;
use model::NextCheck;

use super::Rules;
use crate::index::Index;
use crate::tunnel::live::{LiveRule, RuleOfPath};
use crate::tunnel::rules::live_rules;
use crate::types::{Exposure, NOT_FOUND};

impl Rules {
    /// Takes from such routes the paths that have no live rule.
    pub(super) fn withhold_lost_rules(&mut self, index: &Index) {
        let lingering = BTreeSet::from_iter(index.lingering_routes());
        if lingering.is_empty() {
            return;
        }
        let live = self.live.as_ref().map_or(&[][..], |answer| live_rules(&answer["config"]));
        let live = Vec::from_iter(live.iter().map(LiveRule::read).filter(|rule| rule.service != NOT_FOUND));
        let has_last = live.iter().any(LiveRule::is_last);
        let stays = |path: &Exposure| {
            // Without its rule, a closed or protected path would fall to another.
            let closes = path.is_protected || path.is_dropped || path.closure().is_some();
            let is_reached = |rule: &LiveRule<'_>| {
                rule.is_open() && path.host.as_deref().is_none_or(|host| rule.covers_host(host))
            };
            path.is_default && has_last
                || live.iter().any(|rule| rule.is_of(path) || closes && is_reached(rule))
        };
        let mut has_withheld = false;
        for route in self.exposed.iter_mut().filter(|route| lingering.contains(&route.route.key)) {
            if !route.served().iter().all(stays) || route.served_catch_all().is_some() && !has_last {
                let route = Arc::make_mut(route);
                route.exposures.retain(stays);
                if !has_last {
                    route.catch_all = None;
                }
                has_withheld = true;
            }
        }
        // A new Gateway can end the grace period of its routes without changing them.
        if has_withheld && self.next == NextCheck::Drift {
            self.next = NextCheck::After(index.settings().rename_grace, Class::Drift);
        }
    }
}
