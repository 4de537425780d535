//! Finds what would still serve a route after its finalizer is removed, in a tunnel that kflare may not write.
//!
//! No other reconcile tracks such a tunnel's rules and records, so they are read here, and only for a leaving route.

use kinds::hooks::domain_name::is_below;
use kinds::names::DELETION_POLICY;
use kinds::names::connector::PREDECESSOR;
use kinds::names::routing::TUNNEL_DOMAIN;
use kinds::{Reason, Resource};
use model::dns::{LiveRecord, parse_records, tunnel_target};

use super::step::Flow;
use super::unit::UnitContext;
use super::{Answers, Endpoint};
use crate::dns::desired::TunnelName;
use crate::index::last_sync::KeptBecause;
use crate::index::view::RoutingView;
use crate::index::{ManagedTunnel, TunnelOwnership};
use crate::source::RouteSource;
use crate::tunnel::live::{LiveRule, RuleOfPath, namespace_of};
use crate::tunnel::rules::{live_rules, summary};
use crate::types::Notice;
use crate::types::sources::key::disables_dns;

/// The ways to remove a rule or record of a tunnel that kflare has not taken.
const ADVICE: &str = "delete it in Cloudflare, or set --adopt-tunnel-configuration if all of the tunnel's rules are this cluster's";

/// Returns a tunnel that kflare has refused to take, with its account. Another cluster's tunnel has nothing of this cluster.
fn refused(served: &ManagedTunnel) -> Option<(&TunnelName, &String)> {
    match &served.taken {
        TunnelOwnership::No(
            Notice::TunnelOfOwner { .. }
            | Notice::TunnelInUse { forget: Some(_), .. }
            | Notice::OfSource(_, Reason::Standby, ..),
        ) => None,
        TunnelOwnership::No(_) => served.tunnel.as_ref().zip(served.account.as_ref()),
        _ => None,
    }
}

/// Returns the reason why the finalizer must stay, if there is one. `view` holds only this route.
pub(super) fn find(
    from: &RouteSource,
    object: &Resource,
    view: &RoutingView,
    seen: &Answers,
    cx: &UnitContext<'_>,
) -> Flow<Option<String>> {
    let (index, key) = (&*cx.index, from.key(object.key()));
    if !index.settings().deletion_guards || object.annotation(DELETION_POLICY) == Some("retain") {
        return Ok(None);
    }
    if let Some(KeptBecause::RegistryUnreadable(why)) = index.left_rules(&view.hosts()) {
        return Ok(Some(format!("kflare {why}")));
    }
    let address = (from.address)(object).unwrap_or_default();
    let has_served =
        |one: &ManagedTunnel| one.tunnel.as_ref().is_some_and(|one| tunnel_target(&one.id) == address);
    let last_used = index.memory().served.iter().find(|(_, one)| has_served(one)).map(|(source, _)| source);
    let Some(source) = last_used.or_else(|| view.exposed.first()?.source.as_ref()) else {
        let hidden = view.class_tunnels.get(&key).filter(|tunnel| {
            address.ends_with(TUNNEL_DOMAIN)
                && (index.topology().scope.has_selector || index.topology().scope.excludes(&tunnel.namespace))
        });
        return Ok(hidden.map(|tunnel| {
            format!("Tunnel {tunnel} may still serve this {}; include it in --watch-namespaces and --watch-selector", key.kind)
        }));
    };
    let Some((tunnel, account)) = index.of(source).and_then(refused) else { return Ok(None) };
    let hosts = view.hosts();
    let all = index.view().unwrap_or_default();
    let staying = || all.exposed.iter().flat_map(|one| one.exposed.served());
    let is_its = |rule: &LiveRule<'_>| {
        let namespace = namespace_of(rule.service, &index.settings().config.cluster_domain);
        rule.service.contains("://")
            && rule.host.map_or(last_used.is_some(), |host| hosts.contains(host))
            && namespace.map_or(last_used.is_some(), |namespace| namespace == key.namespace)
            && !staying().any(|other| rule.is_of(other) && rule.service == other.service)
    };
    let answer = seen.get(source, Endpoint::Configuration(tunnel.id.clone()), "read the tunnel's rules")?;
    if let Some(rule) =
        answer.iter().flat_map(|one| live_rules(&one["config"])).map(LiveRule::read).find(is_its)
    {
        let (name, rule) = (&tunnel.name, summary(&[rule.json]));
        return Ok(Some(format!(
            "tunnel {name:?}, which kflare does not manage, still has the rule {rule}; {ADVICE}"
        )));
    }
    let is_its = |record: &LiveRecord| {
        hosts.contains(record.name.as_str())
            && record.tunnel().is_some_and(|id| id.eq_ignore_ascii_case(&tunnel.id))
            && (last_used.is_some() || record.comment.contains(PREDECESSOR))
            && record.holder().is_none()
            && !staying().any(|other| other.host.as_ref() == Some(&record.name))
    };
    let manages_dns = !disables_dns(&object.metadata);
    let zones = index.zone_names(account).into_iter();
    for zone in zones.filter(|zone| manages_dns && hosts.iter().any(|host| is_below(host, &zone.name))) {
        let listed = seen.list(
            source,
            Endpoint::Records(zone.id),
            &format!("list the records of zone {}", zone.name),
        )?;
        if let Some(LiveRecord { name, .. }) = parse_records(listed, cx.resources).into_iter().find(is_its) {
            return Ok(Some(format!(
                "CNAME {name} still points at a tunnel that kflare does not manage; {ADVICE}"
            )));
        }
    }
    Ok(None)
}
