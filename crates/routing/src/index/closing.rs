//! Finds the units whose next reconcile takes access away.

use kinds::Key;
use model::{MemberId, Projection};

use super::Index;
use super::view::RoutingView;
use crate::source::member_of;
use crate::tunnel::closing::closes;
use crate::tunnel::handover::RetainedRules;
use crate::tunnel::rule::TunnelRule;
use crate::tunnel::rules::assemble;

impl Index {
    /// The units of the tunnels whose rules have not been reconciled since the last change.
    pub fn outdated_rules(&self) -> impl Iterator<Item = MemberId> {
        let outdated = self.memory.served.values().filter(|served| served.rules.at < Some(self.changes()));
        outdated.filter_map(|served| {
            Some(Projection::TunnelRules.member(Key::new("", served.tunnel.as_ref()?.id.clone())))
        })
    }

    /// Returns those of these units whose write would close a path. It judges by the last write, and so needs no call.
    #[must_use]
    pub fn rules_that_close(&self, units: &[MemberId]) -> Vec<MemberId> {
        if units.is_empty() {
            return Vec::new();
        }
        let Some(view) = self.view() else { return Vec::new() };
        units.iter().filter(|unit| self.closes_a_path(&unit.key.name, &view)).cloned().collect()
    }

    fn closes_a_path(&self, tunnel: &str, view: &RoutingView) -> bool {
        let Some(source) = self.source_of(tunnel) else { return false };
        let Some(written) = self.of(source).and_then(|served| served.rules.synced.as_deref()) else {
            return false;
        };
        let live = Vec::from_iter(written.iter().map(TunnelRule::to_json));
        let domain = &self.settings.config.cluster_domain;
        closes(written, &assemble(&view.through(source), &live, &RetainedRules::new(), domain).rules)
    }

    /// The units of the deleted routes that are still served. Their reconciles begin and end the grace period.
    pub fn routes_in_grace(&self) -> impl Iterator<Item = MemberId> {
        self.lingering_routes().filter_map(|route| member_of(&route))
    }
}
