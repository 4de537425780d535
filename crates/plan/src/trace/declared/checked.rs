//! Adds the result of the last host check.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::Key;

use crate::trace::checked::{ACTIVE, Checked, Findings, HostCheck, PAUSED, TunnelState};
use crate::trace::facts::{Facts, Zone, ZoneState};
use crate::trace::origin;
use crate::trace::result::Health;

pub(super) fn add(facts: &mut Facts, check: Arc<Checked>) {
    if let Some(summary) = &check.summary {
        add_zones(facts, summary);
        add_tunnels(facts, summary);
    }
    let mut by_host: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (position, (object, event)) in check.findings.iter().enumerate() {
        let hosts = event.finding.iter().flat_map(|finding| finding.scope.named());
        // The object may have given up the host since, or be a stranger's.
        for host in hosts.filter(|host| facts.is_on_way(object, host)) {
            by_host.entry(host.clone()).or_default().push(position);
        }
    }
    facts.checked = Findings { check, by_host };
}

fn add_zones(facts: &mut Facts, summary: &HostCheck) {
    for (name, state) in &summary.zones {
        let state = match state.as_str() {
            ACTIVE => ZoneState::Active,
            PAUSED => ZoneState::Paused,
            status => ZoneState::Pending { status: status.to_owned(), name_servers: Vec::new() },
        };
        let zones = facts.zones.entry(name.clone()).or_default();
        if zones.is_empty() {
            let zone = Zone { state, is_partial: false, has_id: true };
            zones.push((Key::default(), zone, Health::OK));
            continue;
        }
        // Of two Zones with one name, the check has judged the one that serves.
        let is_pending = |zone: &Zone| matches!(zone.state, ZoneState::Pending { .. });
        let serving = zones.iter_mut().map(|(_, zone, _)| zone).min_by_key(|zone| is_pending(zone));
        if let Some(zone) = serving.filter(|zone| zone.state.name() != state.name()) {
            zone.state = state;
        }
    }
}

fn add_tunnels(facts: &mut Facts, summary: &HostCheck) {
    for tunnel in facts.tunnels.values_mut() {
        match tunnel.id.as_ref().and_then(|id| summary.tunnels.get(id)) {
            // A Deployment without a Pod is watched, and so stays the newer fact.
            Some(TunnelState::Connected) => tunnel.status = Some("healthy".to_owned()),
            Some(TunnelState::Down) => tunnel.is_connected = tunnel.is_connected.or(Some(false)),
            Some(TunnelState::Deleted) => {
                tunnel.link.health = tunnel.link.health.clone().or_worse([origin::deleted_tunnel()]);
            }
            None => {}
        }
    }
}
