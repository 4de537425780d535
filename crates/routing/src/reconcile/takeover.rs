//! Decides whether kflare may replace all rules of a tunnel, and records that decision.
//!
//! The record is the annotation `kflare.dev/tunnel-taken`, which holds the tunnel's ID. It is on kflare's Lease for the
//! default tunnel, and otherwise on the Tunnel. Only that annotation yields the [`OwnedTunnel`] that a write needs.
//!
//! Nothing in a tunnel says which cluster wrote its rules. A tunnel with hosts is therefore taken only by a cluster that can
//! serve them: its routes name all of them, or name one while no cloudflared is connected, as after the loss of a cluster.

use std::collections::BTreeSet;
use std::sync::Arc;

use cf_api::budget::Class;
use kinds::Key;
use kinds::listing::abridged;
use kinds::names::routing::{CONFIGURATION_KIND, TUNNEL_KIND};
use kinds::names::{DEFAULT_TUNNEL, TUNNEL_TAKEN};
use model::limits::NAMES_SHOWN;
use model::{Act, Lookup, NextCheck, Request, holder};
use serde_json::Value;

use super::step::{Flow, end, send};
use super::unit::UnitContext;
use super::{Answers, ClusterQuery, Endpoint, ReconcileError, acts};
use crate::index::view::RoutingView;
use crate::index::{OwnedTunnel, TunnelOwnership, TunnelSource};
use crate::tunnel::dot_segments::is_guard;
use crate::tunnel::live::LiveRule;
use crate::tunnel::rules::summary;
use crate::types::{NOT_FOUND, Notice, forwards, recorded_tunnels};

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

/// Which clusters' routes have used a tunnel that this cluster has not taken, according to the ownership registry.
pub(crate) enum Users {
    /// None that this cluster trusts, or there is no registry.
    Unknown,
    /// This cluster's own, so only the annotation was lost.
    ThisCluster,
    /// Those of a cluster that was forgotten while this one waited for the tunnel.
    Forgotten,
    /// Those of a peer, or of the owner that the tunnel is taken from. The text says how to forget that cluster.
    Other(String),
}

/// Returns the proof that kflare owns the tunnel. Otherwise takes the tunnel if adoption is enabled, STRRL's connector in this
/// cluster runs it, or its `rules` are only a catch-all rule. Any other tunnel needs routes for its hosts, and the registry or
/// its DNS records must show that routes used it.
pub(super) fn owned(
    (source, id, users): (&TunnelSource, &str, Users),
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
    if matches!(source, TunnelSource::Previous(_)) {
        // Something else has had it in the meantime, so it is about to be released.
        return end(NextCheck::Wait);
    }
    let is_specific = |rule: &&Value| text(rule, "hostname").or(text(rule, "path")).is_some();
    let foreign: Vec<&Value> = rules.iter().filter(is_specific).collect();
    let is_strrl = |tunnel: &Value| tunnel.as_str().is_some_and(|tunnel| tunnel.eq_ignore_ascii_case(id));
    // A catch-all rule can be all that another cluster has, such as its own ingress controller behind a default backend.
    let is_declared = |service: &str| view.exposed.iter().any(|one| one.exposed.has_default_backend(service));
    let is_in_use = |service: &&str| forwards(service) && !is_declared(service);
    let last = if foreign.is_empty() { rules.last() } else { None };
    let default_backend = last.and_then(|rule| text(rule, "service")).filter(is_in_use);
    if foreign.is_empty() && default_backend.is_none()
        || cx.index.settings().config.adopts_configuration
        || matches!(users, Users::ThisCluster | Users::Forgotten)
        || *source == TunnelSource::Default && is_strrl(seen.cluster(ClusterQuery::StrrlTunnel)?)
    {
        return send(record(source, Some(id), seen, cx)?);
    }
    let (hosts, named) = (hosts_of(rules), view.hosts_for(source));
    let mut missing = Vec::from_iter(hosts.iter().filter(|host| !named.contains(host.as_str())).cloned());
    let names_none = !hosts.is_empty() && missing.len() == hosts.len();
    missing.extend(default_backend.map(|service| format!("* -> {service}")));
    let forget = if let Users::Other(forget) = users { Some(forget) } else { None };
    if names_none || !missing.is_empty() && is_connected(source, id, seen)? {
        let served = Arc::new(hosts.into_iter().filter(|host| named.contains(host.as_str())).collect());
        let hosts = abridged(missing.into_iter(), NAMES_SHOWN, ", ");
        cx.index.refuse_tunnel(source, Notice::TunnelInUse { hosts, forget, served }, view.at, cx.wakes);
        return end(NextCheck::Wait);
    }
    let refusal = Notice::ForeignRules(summary(&foreign));
    let zones = served.account.as_ref().and_then(|account| cx.index.memory().zones.get(account));
    let now = match (&served.taken, zones) {
        _ if foreign.is_empty() || forget.is_some() => return send(record(source, Some(id), seen, cx)?),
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

/// The hosts that a tunnel serves. A rule that only keeps requests from a wildcard serves none.
pub(super) fn hosts_of(rules: &[Value]) -> BTreeSet<String> {
    let serving =
        rules.iter().map(LiveRule::read).filter(|rule| rule.service != NOT_FOUND && !is_guard(rule));
    serving.filter_map(|rule| rule.host).map(str::to_ascii_lowercase).collect()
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
    match source {
        // Its key in the index comes from the Lease.
        TunnelSource::Previous(id) => Ok(Some(id.clone())),
        TunnelSource::Default | TunnelSource::Tunnel(_) => annotation(source, TUNNEL_TAKEN, seen, cx),
    }
}

/// The write that sets the ownership annotation of `source` to this tunnel ID, or removes it.
pub(super) fn record(
    source: &TunnelSource,
    id: Option<&str>,
    seen: &Answers,
    cx: &UnitContext<'_>,
) -> Flow<Act> {
    if let (TunnelSource::Previous(previous), None) = (source, id) {
        return annotate(source, (&recorded_tunnels::previous_annotation(previous), None), seen, cx);
    }
    let mut act = annotate(source, (TUNNEL_TAKEN, id), seen, cx)?;
    let Request::Kubernetes(patch) = &mut act.request else { return Ok(act) };
    // The name is in the same write, so that no crash leaves the default tunnel's ID without it.
    if let (TunnelSource::Default, Some(flags)) = (source, &cx.index.settings().config.flags) {
        let value = id.map(|id| recorded_tunnels::value(&flags.name, id));
        let annotations = &mut patch.body["metadata"]["annotations"];
        annotations[DEFAULT_TUNNEL] = value.into();
        // So are the tunnels that it replaces, of which the Lease would otherwise lose track.
        for (_, recorded) in recorded_tunnels::previous(seen.cluster(ClusterQuery::Lease)?) {
            annotations[recorded_tunnels::previous_annotation(recorded)] = Value::Null;
        }
        for tunnel in cx.index.previous_defaults() {
            let value = recorded_tunnels::value(&tunnel.name, &tunnel.id);
            annotations[recorded_tunnels::previous_annotation(&tunnel.id)] = value.into();
        }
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
    match cx.resources.get(TUNNEL_KIND, key) {
        Lookup::Unknown(why) => {
            Err(ReconcileError::fault(format!("cannot read {TUNNEL_KIND} {key}: {why}")).into())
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
        let lease = Key::new(&cx.index.settings().config.namespace, cx.index.settings().config.lease);
        return Ok(acts::annotate_lease(&seen.member, lease, exists, annotation));
    };
    match cx.resources.get(TUNNEL_KIND, key) {
        Lookup::Found(object) => Ok(acts::annotate_tunnel(&seen.member, &object, annotation)),
        _ => Err(ReconcileError::fault(format!("{TUNNEL_KIND} {key} no longer exists")).into()),
    }
}
