//! Decides whether kflare may replace all rules of a tunnel, and records that decision.
//!
//! The record is the annotation `kflare.dev/tunnel-taken`, which holds the tunnel's ID. It is on kflare's Lease for the
//! default tunnel, and otherwise on the Tunnel. Only that annotation yields the [`OwnedTunnel`] that a write needs.

use cf_api::budget::Class;
use kinds::Key;
use kinds::names::routing::{CONFIGURATION_KIND, PARAMETERS_KIND};
use kinds::names::{DEFAULT_TUNNEL, TUNNEL_TAKEN};
use serde_json::Value;

use super::step::{Flow, end, send};
use super::unit::UnitContext;
use super::{Answers, ClusterQuery, Endpoint, ReconcileError, acts};
use crate::model::holder;
use crate::routing::index::TunnelSource;
use crate::routing::index::last_sync::{OwnedTunnel, TunnelOwnership};
use crate::routing::index::view::RoutingView;
use crate::routing::model::notice::Notice;
use crate::routing::model::recorded_tunnels;
use crate::routing::tunnel::rules::summary;
use crate::{Act, Lookup, NextCheck, Request};

/// Describes the write of the annotation in an error message.
pub(super) const RECORDING: &str = "record the tunnel's ownership";

/// Ends the reconcile if a TunnelConfiguration manages the tunnel. Ownership is evaluated again once it lets go.
pub(super) fn yield_to_resource(
    source: &TunnelSource,
    id: &str,
    seen: &Answers,
    cx: &mut UnitContext<'_>,
) -> Flow<()> {
    let claims = cx.resources.claims(CONFIGURATION_KIND, &[id]);
    if let Some(holder) = claims.values().next().and_then(|claims| holder(claims)) {
        cx.index.set_ownership(source, TunnelOwnership::Held(holder.clone()), cx.wakes);
        return end(NextCheck::Wait);
    }
    if cx.index.of(source).is_some_and(|served| matches!(served.taken, TunnelOwnership::Held(_))) {
        let owned = OwnedTunnel::recorded(recorded(source, seen, cx)?.as_deref(), id);
        cx.index.set_ownership(
            source,
            owned.map_or(TunnelOwnership::Unknown, TunnelOwnership::Yes),
            cx.wakes,
        );
    }
    Ok(())
}

/// Returns the proof that kflare owns the tunnel. Otherwise takes the tunnel if its `rules` are only a catch-all rule,
/// adoption is enabled, STRRL's connector in this cluster runs it, or the registry or its DNS records show that routes
/// used it.
pub(super) fn owned(
    (source, id, is_registered): (&TunnelSource, &str, bool),
    rules: &[Value],
    view: &RoutingView,
    seen: &Answers,
    cx: &mut UnitContext<'_>,
) -> Flow<OwnedTunnel> {
    // Do not take back a tunnel that was released while its rules were being read.
    let served = cx.index.of(source).filter(|served| served.tunnel.as_ref().is_some_and(|one| one.id == id));
    let Some(served) = served else { return end(NextCheck::Wait) };
    if let TunnelOwnership::Yes(owned) = &served.taken {
        return Ok(owned.clone());
    }
    let is_specific = |rule: &&Value| text(rule, "hostname").or(text(rule, "path")).is_some();
    let foreign: Vec<&Value> = rules.iter().filter(is_specific).collect();
    let is_strrl = |tunnel: &Value| tunnel.as_str().is_some_and(|tunnel| tunnel.eq_ignore_ascii_case(id));
    // A catch-all rule can be all that another cluster has, such as its own ingress controller behind a default backend.
    let is_declared = |service: &str| view.exposed.iter().any(|one| one.exposed.has_default_backend(service));
    let is_in_use = |rule: &&Value| {
        text(rule, "service").is_some_and(|one| !one.starts_with("http_status:") && !is_declared(one))
    };
    let last = rules.last().filter(|_| foreign.is_empty()).filter(is_in_use);
    if foreign.is_empty() && last.is_none()
        || cx.index.settings.config.adopts_configuration
        || is_registered
        || *source == TunnelSource::Default && is_strrl(seen.cluster(ClusterQuery::StrrlTunnel)?)
    {
        return send(record(source, Some(id), seen, cx)?);
    }
    // A ownership TXT record does not say which cluster wrote it, so it is not enough while another one may be serving.
    let named = view.hosts();
    let is_unnamed = |rule: &&Value| text(rule, "hostname").is_some_and(|host| !named.contains(host));
    let unnamed: Vec<&Value> = foreign.iter().copied().filter(is_unnamed).chain(last).collect();
    let refusal = Notice::ForeignRules(summary(&foreign));
    let zones = served.account.as_ref().and_then(|account| cx.index.memory.zones.get(account));
    let now = match (&served.taken, zones) {
        _ if !unnamed.is_empty() && is_connected(source, id, seen)? => {
            TunnelOwnership::No(Notice::TunnelInUse(summary(&unnamed)))
        }
        _ if foreign.is_empty() => return send(record(source, Some(id), seen, cx)?),
        (TunnelOwnership::Proven, _) => return send(record(source, Some(id), seen, cx)?),
        (TunnelOwnership::Asked { .. }, _) | (_, None) => return end(NextCheck::Wait),
        (TunnelOwnership::No(before), _) if *before == refusal && seen.class != Class::Drift => {
            return end(NextCheck::Wait);
        }
        (_, Some(listed)) if listed.zones.is_empty() => TunnelOwnership::No(refusal),
        (_, Some(listed)) => TunnelOwnership::Asked {
            zones: listed.zones.iter().map(|one| one.zone.id.clone()).collect(),
            refusal,
        },
    };
    cx.index.set_ownership(source, now, cx.wakes);
    end(NextCheck::Wait)
}

fn text<'r>(rule: &'r Value, field: &str) -> Option<&'r str> {
    rule[field].as_str().filter(|text| !text.is_empty())
}

/// Whether any cloudflared process is connected to the tunnel. An answer that is not a list counts as connected.
pub(super) fn is_connected(source: &TunnelSource, id: &str, seen: &Answers) -> Flow<bool> {
    let connectors =
        seen.get(source, Endpoint::Connections(id.to_owned()), "list the tunnel's connectors")?;
    let is_up = |connector: &Value| connector["conns"].as_array().is_none_or(|conns| !conns.is_empty());
    Ok(connectors.and_then(Value::as_array).is_none_or(|connectors| connectors.iter().any(is_up)))
}

/// The tunnel ID in the ownership annotation of `source`, if there is one.
pub(super) fn recorded(source: &TunnelSource, seen: &Answers, cx: &UnitContext<'_>) -> Flow<Option<String>> {
    annotation(source, TUNNEL_TAKEN, seen, cx)
}

/// The write that sets the ownership annotation of `source` to this tunnel ID, or removes it.
pub(super) fn record(
    source: &TunnelSource,
    id: Option<&str>,
    seen: &Answers,
    cx: &UnitContext<'_>,
) -> Flow<Act> {
    let mut act = annotate(source, (TUNNEL_TAKEN, id), seen, cx)?;
    let Request::Kubernetes(patch) = &mut act.request else { return Ok(act) };
    // The name is in the same write, so that no crash leaves the default tunnel's ID without it.
    if let (TunnelSource::Default, Some(flags)) = (source, &cx.index.settings.config.flags) {
        let value = id.map(|id| recorded_tunnels::value(&flags.name, id));
        patch.body["metadata"]["annotations"][DEFAULT_TUNNEL] = value.into();
    }
    Ok(act)
}

/// The value of an annotation on the Lease or Tunnel of `source`.
pub(super) fn annotation(
    source: &TunnelSource,
    name: &str,
    seen: &Answers,
    cx: &UnitContext<'_>,
) -> Flow<Option<String>> {
    let TunnelSource::Tunnel(key) = source else {
        return Ok(seen.cluster(ClusterQuery::Lease)?[name].as_str().map(str::to_owned));
    };
    match cx.resources.get(PARAMETERS_KIND, key) {
        Lookup::Unknown(why) => {
            Err(ReconcileError::fault(format!("cannot read {PARAMETERS_KIND} {key}: {why}")).into())
        }
        tunnel => Ok(tunnel.found().and_then(|tunnel| tunnel.annotation(name)).map(str::to_owned)),
    }
}

/// The write that sets or removes an annotation on the Lease or Tunnel of `source`.
pub(super) fn annotate(
    source: &TunnelSource,
    annotation: (&str, Option<&str>),
    seen: &Answers,
    cx: &UnitContext<'_>,
) -> Flow<Act> {
    let TunnelSource::Tunnel(key) = source else {
        // Without leader election, the Lease may not exist.
        let exists = !seen.cluster(ClusterQuery::Lease)?.is_null();
        let lease = Key::new(&cx.index.settings.config.namespace, cx.index.settings.config.lease);
        return Ok(acts::annotate_lease(&seen.member, lease, exists, annotation));
    };
    match cx.resources.get(PARAMETERS_KIND, key) {
        Lookup::Found(object) => Ok(acts::annotate_tunnel(&seen.member, &object, annotation)),
        _ => Err(ReconcileError::fault(format!("{PARAMETERS_KIND} {key} no longer exists")).into()),
    }
}
