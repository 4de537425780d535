//! Keeps the hosts of published Ingresses for a minute after their class or its annotation goes missing, as in a reinstall.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::Key;
use model::MemberId;
use serde_json::Value;

use crate::index::Index;
use crate::index::mass_removal::{Delay, Removal};
use crate::index::store::Row;
use crate::index::view::RoutingView;
use crate::source::Outline;
use crate::source::ingress::{ClassName, INGRESS, INGRESS_CLASS, PublishedClass, SOURCE};
use crate::tunnel::attribution::{id, placeholder};
use crate::tunnel::live::LiveRule;
use crate::types::{Exposed, KnownRules, Moment, UNAVAILABLE, forwards};

/// The name of the placeholder that keeps their rules. No Kubernetes object can have it.
const WITHOUT_CLASS: &str = "without its class";

impl Index {
    /// Finds the hosts of the Ingresses that still ask to be published, but whose class no longer is.
    pub(in crate::index) fn note_lost_class(&self, view: &mut RoutingView) {
        let is_asking = |row: &Row| !row.is_prepared && (row.is_public || row.application.is_some());
        let asking = self.rows(INGRESS).filter(|(_, row)| is_asking(row)).map(|(_, row)| row.outline());
        let lost = Vec::from_iter(
            asking.filter(|outline| PublishedClass::named(&outline.class, self.topology()).is_none()),
        );
        if lost.is_empty() {
            return;
        }
        let tunnels = || self.memory.served.values().filter(|tunnel| tunnel.ours().is_some());
        // A new process cannot tell whose the rules were.
        let may_have_any = tunnels().any(|tunnel| tunnel.rules.synced.is_none());
        let (mut with_rules, mut kept) = (BTreeSet::new(), BTreeSet::new());
        for rule in tunnels().filter_map(|tunnel| tunnel.rules.synced.as_deref()).flatten() {
            match rule.route() {
                Some(route) if route.name == WITHOUT_CLASS => kept.extend(&rule.host),
                route => with_rules.extend(route),
            }
        }
        let mut excluded =
            BTreeSet::from_iter(view.exposed.iter().flat_map(|routed| routed.exposed.named_hosts()));
        // Without the class, nothing closes a new path of another Ingress, so a host that is edited goes at once.
        let synced = tunnels().filter_map(|tunnel| tunnel.rules.at).min().unwrap_or(self.watched.first);
        let edited = self.rows(INGRESS).filter(|(_, row)| row.changed > synced);
        excluded.extend(edited.flat_map(|(_, row)| &row.outline().rules).map(|rule| rule.host.as_str()));
        excluded.extend(self.hosts_with_fallback(&lost));
        for outline in
            lost.iter().filter(|outline| !self.memory.former_hosts.contains_key(&outline.route.key))
        {
            // If a published class has its controller, it has more likely moved from there to a class of the LAN.
            let has_moved =
                || PublishedClass::all(self.topology()).any(|class| class.may_serve(&outline.class));
            let had_rules = may_have_any && !has_moved() || with_rules.contains(&outline.route.key);
            let hosts =
                outline.rules.iter().map(|rule| &rule.host).filter(|host| !excluded.contains(host.as_str()));
            view.without_class.extend(hosts.filter(|host| had_rules || kept.contains(host)).cloned());
        }
    }

    /// A controller drops the Ingresses of a deleted class, and gives their requests to the others of their host that have no
    /// `ingressClassName`. Returns the hosts at which that can happen.
    fn hosts_with_fallback<'i>(&'i self, lost: &[&'i Outline]) -> BTreeSet<&'i str> {
        let (mut dropped, mut served) = (BTreeSet::new(), BTreeSet::new());
        for outline in lost {
            if let ClassName::Field(class) = &outline.class
                && self.topology().get(INGRESS_CLASS, class.clone()).is_none()
            {
                dropped.extend(outline.rules.iter().map(|rule| rule.host.as_str()));
            }
        }
        for outline in self.rows(INGRESS).map(|(_, row)| row.outline()) {
            if !matches!(outline.class, ClassName::Field(_)) {
                served.extend(outline.rules.iter().map(|rule| rule.host.as_str()));
            }
        }
        &dropped & &served
    }

    /// Whether a tunnel keeps the rules of such hosts, so that the edit of any Ingress may end that.
    pub(super) fn awaits_lost_class(&self) -> bool {
        let placeholder = SOURCE.key(Key::new("", WITHOUT_CLASS));
        self.memory.served.values().any(|tunnel| tunnel.rules.held.contains(&placeholder))
    }

    /// Returns a placeholder that keeps the `live` rules of those hosts, and for how long. Other hosts need not wait for that.
    pub(crate) fn keep_without_class(
        &mut self,
        tunnel: &str,
        live: &[Value],
        view: &RoutingView,
        now: Moment,
    ) -> Option<(Arc<Exposed>, Delay)> {
        let is_lost = |rule: &LiveRule<'_>| {
            rule.host.is_some_and(|host| view.without_class.contains(host))
                && (forwards(rule.service) || rule.service == UNAVAILABLE)
        };
        let live = live.iter().filter(|_| !view.without_class.is_empty() && !self.is_preview());
        let rules =
            KnownRules::from_iter(live.map(LiveRule::read).filter(is_lost).map(|rule| (id(&rule), true)));
        let removal = Removal::of(rules.keys().filter_map(|(host, ..)| host.clone()).collect(), 0, view);
        let unit = MemberId { kind: WITHOUT_CLASS, key: Key::new("", tunnel) };
        let delay = self.memory.pending_removals.delay(&unit, removal.as_ref(), now)?;
        Some((placeholder(Key::new("", WITHOUT_CLASS), rules, &KnownRules::new()), delay))
    }
}
