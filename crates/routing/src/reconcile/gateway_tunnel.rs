//! Plans the Tunnel of a Gateway that gets its own, and records on the Lease a tunnel that would outlast the Gateway. The
//! Tunnel of the next Gateway with that namespace and name adopts it.

use kinds::names::gateway::TUNNEL_LABEL;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use model::limits::RETAINED_TUNNELS_MAX;
use model::{Act, policy};
use serde_json::Value;

use super::step::Flow;
use super::unit::UnitContext;
use super::{Answers, ClusterQuery, acts};
use crate::source::gateway::objects::GATEWAY;
use crate::source::gateway::{adopt_retained, restored_tunnel, tunnel_manifest};
use crate::types::recorded_tunnels;

/// Returns the write that creates the Gateway's Tunnel, or ties a restored one to it, if one is due.
pub(super) fn create(gateway: &Resource, seen: &Answers, cx: &UnitContext<'_>) -> Flow<Option<Act>> {
    let topology = cx.index.topology();
    let Some(mut manifest) = tunnel_manifest(gateway, topology) else {
        return Ok(restored_tunnel(gateway, topology).map(|patch| acts::create_tunnel(&seen.member, patch)));
    };
    if let Some(id) = recorded_tunnels::of_gateway(seen.cluster(ClusterQuery::Lease)?, &gateway.key()) {
        // The user may have adopted the tunnel for something else meanwhile.
        let has_tunnel = cx.resources.claims(TUNNEL_KIND, &[id]).values().any(|claims| !claims.is_empty());
        if !has_tunnel && cx.index.source_of(id).is_none() {
            adopt_retained(&mut manifest, id);
        }
    }
    Ok(Some(acts::create_tunnel(&seen.member, manifest)))
}

/// Returns the write that records the Gateway's tunnel, if its deletion policy retains it and the Lease lacks it.
///
/// This does not wait for the deletion, because kflare may be stopped then.
pub(super) fn record(gateway: &Key, seen: &Answers, cx: &UnitContext<'_>) -> Flow<Option<Act>> {
    let Some(id) = retained_id(gateway, cx) else { return Ok(None) };
    let annotations = seen.cluster(ClusterQuery::Lease)?;
    let before = recorded_tunnels::of_gateway(annotations, gateway);
    if before == Some(&id) {
        return Ok(None);
    }
    let lease = Key::new(&cx.index.settings().config.namespace, cx.index.settings().config.lease);
    let annotate = |gateway: &Key, value: Option<&str>| {
        let key = recorded_tunnels::gateway_annotation(gateway);
        acts::annotate_lease(&seen.member, lease.clone(), !annotations.is_null(), (&key, value))
    };
    if before.is_none() && is_full(annotations) {
        // The record of a deleted Gateway makes room, and the next reconcile writes this one.
        let mut gateways = recorded_tunnels::of_gateways(annotations).map(|(other, _)| other);
        let deleted = gateways.find(|other| cx.index.row(GATEWAY.kind, other).is_none());
        return Ok(deleted.map(|other| annotate(&other, None)));
    }
    Ok(Some(annotate(gateway, Some(&recorded_tunnels::value(&gateway.to_string(), &id)))))
}

fn is_full(annotations: &Value) -> bool {
    recorded_tunnels::of_gateways(annotations).count() >= RETAINED_TUNNELS_MAX
}

/// The ID of the tunnel that kflare's Tunnel for this Gateway would leave in Cloudflare.
fn retained_id(gateway: &Key, cx: &UnitContext<'_>) -> Option<String> {
    let (kind, tunnel) = (kinds::kind(TUNNEL_KIND)?, cx.resources.get(TUNNEL_KIND, gateway));
    let tunnel = tunnel.found()?;
    if tunnel.label(TUNNEL_LABEL).is_none()
        || !policy::is_retained(kind, tunnel, cx.index.settings().default_deletion)
    {
        return None;
    }
    // Unlike the label, the status has only an ID that kflare has verified.
    tunnel.status_str(kind.identity.status).map(str::to_owned)
}
