//! Finds the tunnels that this cluster has taken for earlier values of `--cloudflare-tunnel-name`, and must move its hosts from.

use std::collections::BTreeSet;

use cf_api::error::Class as ErrorClass;
use kinds::json::as_items;
use kinds::names::routing::TUNNEL_KIND;
use model::registry::{Cluster, RegistryRequest, Relation};
use model::{NextCheck, is_id_of};

use super::step::{Flow, NextStep, end};
use super::unit::UnitContext;
use super::{Answers, ClusterQuery, Endpoint, ReconcileError, RegistryStage, takeover};
use crate::dns::desired::TunnelName;
use crate::index::TunnelSource;
use crate::types::recorded_tunnels;

/// Returns the previous tunnels that the index lacks, given the `default` one.
pub(super) fn find(default: &TunnelName, seen: &Answers, cx: &UnitContext<'_>) -> Flow<Vec<TunnelName>> {
    let (source, lease) = (&TunnelSource::Default, seen.cluster(ClusterQuery::Lease)?);
    let mut recorded = Vec::from_iter(recorded_tunnels::previous(lease).map(|(name, id)| (Some(name), id)));
    // Until the new tunnel is taken, the Lease still has the last one as the default tunnel.
    let taken = takeover::recorded(source, seen, cx)?;
    recorded.extend(taken.as_deref().map(|id| (recorded_tunnels::name_of_taken(lease, id), id)));
    let mut previous = Vec::new();
    for (name, id) in recorded {
        // A tunnel with the same name was deleted, and has been created again.
        let is_replaced = name == Some(&default.name);
        if id == default.id || is_replaced || !is_tunnel_id(id) || cx.index.source_of(id).is_some() {
            continue;
        }
        // A deleted tunnel counts, because its name proves whose records they are. One of another account does not.
        let Some(live) =
            seen.get(source, Endpoint::Tunnel(id.to_owned()), "read the previous default tunnel")?
        else {
            continue;
        };
        let Some(name) = name.or(live["name"].as_str()).filter(|name| *name != default.name) else {
            continue;
        };
        if taken.as_deref() != Some(id) || !stays_with_another_cluster(id, seen, cx)? {
            previous.push(TunnelName { id: id.to_owned(), name: name.to_owned() });
        }
    }
    Ok(previous)
}

/// Returns the ID that the Lease records as taken for the default tunnel `id`. That may be a previous one that is back.
pub(super) fn recorded_for(id: &str, seen: &Answers, cx: &UnitContext<'_>) -> Flow<Option<String>> {
    if recorded_tunnels::previous(seen.cluster(ClusterQuery::Lease)?).any(|(_, previous)| previous == id) {
        return Ok(Some(id.to_owned()));
    }
    takeover::recorded(&TunnelSource::Default, seen, cx)
}

/// Whether the hosts of a tunnel are another cluster's to move. This cluster then only leaves a shared tunnel, or has its Lease
/// from that cluster's backup.
fn stays_with_another_cluster(id: &str, seen: &Answers, cx: &UnitContext<'_>) -> Flow<bool> {
    if !cx.index.settings().has_registry {
        return has_only_foreign_hosts(id, seen, cx);
    }
    let account = &seen.access(&TunnelSource::Default)?.account;
    let registry = seen.registry(account, RegistryStage::Read, RegistryRequest::fresh())?;
    if let Some(why) = registry.read_error() {
        return Err(ReconcileError::fault(why).into());
    }
    let is_own = registry.own().is_some_and(|own| registry.has_tunnel(own, id));
    // A cluster that this one has replaced is still listed until it is forgotten.
    let has_run_since = |other: &Cluster| registry.relation(other) == Relation::Partner;
    let mut users = registry.others().filter(|other| registry.has_tunnel(other, id));
    Ok(users.any(|other| !is_own || has_run_since(other)))
}

/// Whether a tunnel has hosts, of which this cluster's routes name none. Without a registry, only that shows that another
/// cluster has begun to use it too.
fn has_only_foreign_hosts(id: &str, seen: &Answers, cx: &UnitContext<'_>) -> Flow<bool> {
    // The hosts of routes that kflare cannot see stay where they are, and need this cluster's cloudflared.
    if cx.index.keeps_unwatched() {
        return Ok(false);
    }
    let Some(view) = cx.index.view() else { return end(NextCheck::Wait) };
    let endpoint = Endpoint::Configuration(id.to_owned());
    let stored = seen.get(&TunnelSource::Default, endpoint, "read the previous default tunnel's rules")?;
    let hosts = takeover::hosts_of(stored.map_or(&[], |stored| as_items(&stored["config"]["ingress"])));
    let named = BTreeSet::from_iter(view.exposed.iter().flat_map(|route| route.exposed.named_hosts()));
    Ok(!hosts.is_empty() && hosts.iter().all(|host| !named.contains(host.as_str())))
}

/// Returns the cause and its fix if enrolled devices reach a network or a hostname through a tunnel, or may do so.
pub(super) fn why_cloudflared_stays(id: &str, seen: &Answers) -> Flow<Option<&'static str>> {
    for endpoint in [Endpoint::PrivateNetworks(id.to_owned()), Endpoint::PrivateHostnames(id.to_owned())] {
        let doing = "list the private routes of the previous default tunnel";
        match seen.list(&TunnelSource::Default, endpoint, doing) {
            Ok(routes) if routes.is_empty() => {}
            Ok(_) => {
                return Ok(Some("it has private routes; to finish the move, point them at another tunnel"));
            }
            Err(NextStep::Done(Err(error))) if error.class == Some(ErrorClass::Forbidden) => {
                return Ok(Some(
                    "kflare may not check it for private routes; give the token Cloudflare One Networks: Read on the account",
                ));
            }
            Err(step) => return Err(step),
        }
    }
    Ok(None)
}

/// A user may have edited the Lease, and other text could address another endpoint.
pub(super) fn is_tunnel_id(text: &str) -> bool {
    kinds::kind(TUNNEL_KIND).is_some_and(|kind| is_id_of(kind, text))
}
