//! Adds the result of the last host check.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::Key;

use crate::checked::{ACTIVE, Checked, Findings, HostCheck, PAUSED, TunnelState};
use crate::facts::{Facts, Zone, ZoneState};
use crate::site_addresses::ReadAt;
use crate::state::Health;
use crate::tunnel::deleted_tunnel;

pub(super) fn add(facts: &mut Facts, check: Arc<Checked>) {
    if let Some(summary) = &check.summary {
        add_zones(facts, summary);
        add_tunnels(facts, summary);
    }
    let seen = check.summary.as_ref().map_or(&[][..], |summary| &summary.sites);
    facts.set_addresses(seen, ReadAt::LastHostCheck);
    let mut by_host: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (position, (_, event)) in check.findings.iter().enumerate() {
        for host in event.finding.iter().flat_map(|finding| finding.scope.named()) {
            by_host.entry(host.clone()).or_default().push(position);
        }
    }
    // The object may have given up the host since, or be a stranger's.
    for (host, positions) in &mut by_host {
        let on_way = facts.on_way(host);
        positions.retain(|position| on_way.contains(&check.findings[*position].0));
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
            let zone = Zone { state, is_partial: false, has_id: true, certificates: Vec::new() };
            zones.push((Key::default(), zone, Health::OK));
            continue;
        }
        // The check has judged the zone that serves. Several namespaces may have a Zone for it, and another may wait to take over.
        let has_active = zones.iter().any(|(_, zone, _)| zone.has_id && !zone.is_awaited());
        for (_, zone, _) in zones {
            if !(has_active && zone.is_awaited()) && zone.state.name() != state.name() {
                zone.state = state.clone();
            }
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
                tunnel.link.health = tunnel.link.health.clone().or_worse([deleted_tunnel()]);
            }
            None => {}
        }
    }
}
