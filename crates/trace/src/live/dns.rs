//! Corrects the way of a host by the zone, the records and the load balancer that Cloudflare has.

use kinds::Reason;
use model::dns::neighbours::is_web_only;
use model::dns::tunnel_target;
use model::finding::Step;
use model::listed;
use routing::index::TunnelSource;

use super::state::{Destination, Live, Resolved, Zone, tunnel_of};
use crate::aliases::Endless;
use crate::facts::{self, Facts, ZoneState, foreign_tunnel, is_foreign};
use crate::link::{Link, Repair};
use crate::resource::{Balancer, PoolOrigin};
use crate::state::{Health, State};
use crate::way::{Instead, Through, Way};
use crate::{balancer, dns, zone};

/// The way of a host in Cloudflare.
pub(crate) struct LiveWay {
    pub(crate) way: Way,
    /// Set if its record leads to another tunnel than the manifests say, as this text says.
    pub(crate) moved: Option<String>,
    /// The object that puts the records right.
    pub(crate) repair: Repair,
    /// Whether the name does not resolve.
    pub(crate) is_unresolved: bool,
}

struct Corrector<'c> {
    facts: &'c Facts,
    live: &'c Live,
    host: &'c str,
    declared: &'c Way,
    result: LiveWay,
}

pub(crate) fn correct(facts: &Facts, live: &Live, host: &str, declared: &Way) -> LiveWay {
    let mut result =
        LiveWay { way: declared.clone(), moved: None, repair: Repair::Own, is_unresolved: false };
    let Some(zone) = live.zone_of(host) else {
        if let Some(link) = result.way.links.first_mut()
            && declared.asks_for_record
            && live.has_all_zones
        {
            let why = "Cloudflare shows no zone for it; restore the zone, or add it to the token";
            link.add_fault(Reason::ZoneNotFound, Health::down(Reason::ZoneNotFound, why));
        }
        return result;
    };
    let mut corrector = Corrector { facts, live, host, declared, result };
    corrector.add_delegation(zone);
    corrector.follow(zone);
    corrector.add_dependent(zone);
    corrector.add_zone(zone);
    corrector.result
}

fn source_of(facts: &Facts, id: &str) -> TunnelSource {
    facts.tunnel_targets.get(&tunnel_target(id)).cloned().unwrap_or_else(|| foreign_tunnel(id))
}

impl Corrector<'_> {
    fn add_zone(&mut self, zone: &Zone) {
        let way = &mut self.result.way;
        let mut inactive = zone::inactive(&zone.facts, self.facts.surroundings.is_sandbox);
        // A paused zone still answers with its records.
        if zone.facts.state == ZoneState::Paused && way.is_proxied == Some(false) {
            inactive = inactive.map(|paused| paused.at_most_warning(""));
        }
        let is_bypassed = inactive.as_ref().is_some_and(|health| health.state == State::Broken);
        if way.is_proxied == Some(true) && (is_bypassed || zone.facts.is_partial) {
            way.is_proxied = None;
        }
        let Some(link) = way.links.first_mut() else { return };
        let remark = link.health.outage.is_none().then(|| link.health.clone());
        *link = Link::new(Step::Zone, &zone.name, inactive.unwrap_or(Health::OK).or_worse(remark));
        // Without a Zone, the cluster does not know how deep the host is.
        if link.health.state == State::Ok
            && way.is_proxied == Some(true)
            && self.declared.asks_for_record
            && let Some(doubt) = zone::certificate(self.facts, self.host, &zone.name, &zone.facts)
        {
            link.add_fault(Reason::CertificateNotCovering, doubt);
        }
    }

    /// Resolvers never see the records below a delegation. Those of a partial zone ask its own name servers.
    fn add_delegation(&mut self, zone: &Zone) {
        let records = self.live.records.get(&zone.id);
        if let Some((name, servers)) = records.and_then(|records| records.delegation(&zone.name, self.host))
            && !zone.facts.is_partial
        {
            let why = format!(
                "NS records delegate {name} to {}, so Cloudflare does not answer for it; delete them, or use another host",
                listed(&Vec::from_iter(servers.iter().cloned()))
            );
            self.result.repair = Repair::None;
            self.report(&why, true);
        }
    }

    /// Warns of a record that needs the address of a host which is a tunnel's or a Worker's.
    fn add_dependent(&mut self, zone: &Zone) {
        let Some(records) = self.live.records.get(&zone.id) else { return };
        let Some(dependent) = records.dependent(self.host) else { return };
        let target = records.answering(self.host).and_then(|(_, record)| record.target.as_deref());
        let mut domains = self.facts.hosts.get(self.host).into_iter().flat_map(|named| &named.domains);
        let is_lost = target.is_some_and(|target| is_web_only("CNAME", target))
            || domains.any(|domain| domain.is_attached && domain.has_record)
            || self.result.way.is_balanced && !self.result.way.tunnels.is_empty();
        if let Some(link) = self.result.way.links.get_mut(1).filter(|link| link.found.is_none())
            && is_lost
        {
            link.add_fault(Reason::DNSRecordConflict, State::Warning.because(dependent.message(self.host)));
        }
    }

    fn follow(&mut self, zone: &Zone) {
        let (declared, resolved) = (self.declared, self.live.resolve(zone, self.host));
        let domains = self.facts.hosts.get(self.host).map_or(&[][..], |named| &named.domains);
        // A dry run does not see the record that Cloudflare creates for a custom domain. A Pages domain gets none.
        let is_unseen =
            self.live.is_predicted && domains.iter().any(|domain| domain.has_record && domain.is_attached);
        let has_balancers = self.live.balancers.contains_key(&zone.id);
        // Without the ID of a tunnel, nothing tells its address from another's.
        let lacks_id = declared.tunnels.iter().any(|through| self.facts.tunnel_id(&through.tunnel).is_none());
        if is_unseen || declared.is_balanced && !has_balancers || lacks_id {
            return;
        }
        if let Some(alias) = self.declared_alias(resolved) {
            let holder = self.facts.hosts.get(alias).and_then(|named| named.holders().next());
            self.result.repair = holder.cloned().map_or(Repair::None, Repair::Other);
        }
        if let Some(endless) = self.live.endless_aliases(self.host) {
            self.endless(&endless);
        }
        match resolved.destination {
            Destination::Unknown(_) => return,
            Destination::Nowhere => return self.unresolved(zone),
            Destination::Balancer(balancer) if resolved.alias.is_none() || declared.is_balanced => {
                if !self.balanced(zone, balancer) {
                    return;
                }
            }
            // A CNAME to a route's host is often there for a redirect, which is not traced.
            Destination::Tunnel(_) if self.may_redirect(resolved) => {}
            Destination::Tunnel(id) => self.through_tunnel(id, resolved),
            Destination::Balancer(_) | Destination::Elsewhere(_) => self.elsewhere(resolved),
        }
        let way = &mut self.result.way;
        (way.is_proxied, way.is_outdated, way.is_unwritten) = (resolved.is_proxied, false, false);
        // Pages also answers through a record that is not proxied.
        let has_domain = domains.iter().any(|domain| domain.has_record);
        let needs_proxy = !way.tunnels.is_empty() || has_domain && declared.asks_for_record;
        if resolved.is_proxied == Some(false) && needs_proxy {
            let why = "it is not proxied in Cloudflare, but its target needs the proxy";
            self.report(why, true);
        }
    }

    fn endless(&mut self, endless: &Endless<'_>) {
        let Endless::Circle(names) = endless else {
            if self.declared.links.get(1).is_some_and(|record| record.health.state <= State::Ok) {
                self.result.repair = Repair::None;
                self.report(&endless.message(), false);
            }
            return;
        };
        let is_changed =
            |pair: &&[&str]| self.facts.cnames.get(pair[0]).is_none_or(|target| target != pair[1]);
        let holder = names
            .windows(2)
            .filter(is_changed)
            .find_map(|pair| self.facts.hosts.get(pair[0])?.holders().next());
        self.result.repair = holder.cloned().map_or(Repair::None, Repair::Other);
        self.report(&format!("in Cloudflare, {}", endless.message()), true);
    }

    /// Returns the alias at which the records end, if the manifests lead there too. The host's own record is then right.
    fn declared_alias<'r>(&self, resolved: Resolved<'r>) -> Option<&'r str> {
        resolved.alias.filter(|alias| self.facts.cname_chain(self.host).any(|name| name == *alias))
    }

    /// Whether a name lacks the record that a manifest asks for. Any other name may be delegated, or a load balancer's.
    fn is_missing(&self, name: &str) -> bool {
        self.facts.hosts.get(name).is_some_and(|named| named.asks_for_record())
            && self.live.missing_alias(self.host) == Some(name)
    }

    fn may_redirect(&self, resolved: Resolved<'_>) -> bool {
        let is_route = |alias| dns::route_tunnel(self.facts, alias).is_some();
        self.declared.tunnels.is_empty() && resolved.alias.is_some_and(is_route)
    }

    /// Adds a difference to the link of the record or the load balancer. One that no manifest asks for is not judged.
    fn report(&mut self, why: &str, is_outage: bool) {
        let declared = self.declared;
        let is_waiting = declared.is_outdated || declared.is_unwritten;
        let reason = if declared.is_balanced { Reason::BalancerChanged } else { Reason::RecordChanged };
        let Some(link) = self.result.way.links.get_mut(1).filter(|link| link.health.outage.is_none()) else {
            return;
        };
        if declared.asks_for_record && (is_outage || !is_waiting) {
            let health = if is_outage { Health::down(reason, why) } else { State::Warning.because(why) };
            link.add_found(reason, health, self.result.repair.clone());
            link.object.clone_from(&declared.asked_by);
        }
    }

    fn unresolved(&mut self, zone: &Zone) {
        self.result.is_unresolved = true;
        let mut actual = self.live.balancers.get(&zone.id).into_iter().flatten();
        let mut own = self.facts.hosts.get(self.host).into_iter().flat_map(|named| &named.balancers);
        if actual.any(|balancer| balancer.host == self.host)
            && own.any(|balancer| balancer.enabled.is_none())
            && let Some(link) = self.result.way.links.iter_mut().find(|link| link.step == Step::Balancer)
        {
            let why = "it is disabled in Cloudflare, and the host has no record; enable it there, or set spec.enabled";
            return link.add_fault(Reason::BalancerChanged, Health::down(Reason::BalancerChanged, why));
        }
        let why = match self.declared.is_balanced {
            true => "Cloudflare has no enabled load balancer for it, and no record",
            false => "Cloudflare has no record for it",
        };
        self.report(why, true);
    }

    fn elsewhere(&mut self, resolved: Resolved<'_>) {
        let declared = self.declared;
        let target = match resolved.destination {
            Destination::Elsewhere(Some(name)) => name,
            _ => resolved.alias.unwrap_or("an address"),
        };
        if declared.is_balanced {
            self.report(
                &format!("Cloudflare has no enabled load balancer for it, so it leads to {target}"),
                false,
            );
        } else if let Some(alias) = self.declared_alias(resolved).filter(|alias| self.is_missing(alias)) {
            self.report(&format!("Cloudflare has no record for its alias {alias}"), true);
        } else if declared.tunnels.is_empty() {
            return;
        } else {
            // The record may be the earlier one, which still works, of an edit that waits.
            let is_waiting = declared.is_outdated || declared.is_unwritten;
            let why = match self.declared_alias(resolved) {
                Some(alias) => format!("in Cloudflare, its alias {alias} does not lead to the tunnel"),
                None => format!(
                    "in Cloudflare, it leads to {target} and not to the tunnel; if that record is a new one, delete it"
                ),
            };
            self.report(&why, !is_waiting);
        }
        let way = &mut self.result.way;
        way.tunnels.clear();
        way.origin = Some(Link::new(Step::Origin, target, Health::UNCHECKED));
    }

    fn through_tunnel(&mut self, id: &str, resolved: Resolved<'_>) {
        let (facts, declared) = (self.facts, self.declared);
        let is_it = |through: &&Through| facts.tunnel_id(&through.tunnel) == Some(id);
        let expected = if declared.is_balanced { None } else { declared.tunnels.iter().find(is_it) };
        let source = expected.map_or_else(|| source_of(facts, id), |through| through.tunnel.clone());
        let way = &mut self.result.way;
        // What a standby has reported may be older than these facts.
        for link in way.links.iter_mut().filter(|link| link.step == Step::Cluster) {
            if expected.is_some() || self.live.tunnel(id).is_some() {
                link.health = link.health.clone().at_most_warning("");
            }
        }
        // A record does not show whose cloudflared runs a tunnel.
        let instead =
            expected.and_then(|through| through.instead).filter(|other| *other == Instead::Connector);
        way.tunnels = vec![Through { instead, ..Through::only(source.clone()) }];
        if expected.is_some() || declared.tunnels.is_empty() && !declared.is_balanced {
            return;
        }
        if is_foreign(&source) && !declared.is_balanced {
            let spare = |through: &Through| Through { instead: Some(Instead::Cluster), ..through.clone() };
            way.tunnels.extend(declared.tunnels.iter().map(spare));
            if declared.tunnels.iter().all(|through| through.instead.is_some()) {
                return;
            }
        }
        let name = self.live.tunnel(id).map_or(id, |tunnel| &tunnel.name);
        let moved = match (declared.is_balanced, resolved.alias) {
            (true, _) => {
                format!("Cloudflare has no enabled load balancer for it, so it leads to tunnel {name}")
            }
            (false, Some(alias)) => format!("in Cloudflare, it leads through {alias} to tunnel {name}"),
            (false, None) => format!("in Cloudflare, it points at tunnel {name}"),
        };
        self.report(&moved, false);
        self.result.moved = declared.asks_for_record.then_some(moved);
    }

    /// Returns false if the pools are not known.
    fn balanced(&mut self, zone: &Zone, balancer: &Balancer) -> bool {
        let (facts, declared) = (self.facts, self.declared);
        let own = facts.hosts.get(&balancer.host).and_then(|named| named.balancers.first());
        let Some(id) = own.map(|own| &own.id).or(declared.asked_by.as_ref()) else { return false };
        let mut pools: Vec<facts::Pool> = Vec::new();
        let listed = balancer.pools.iter().map(|reference| (reference, false));
        for (reference, is_fallback) in listed.chain([(&balancer.fallback, true)]) {
            let Some(pool) = reference.id().and_then(|id| self.pool(zone, id, own)) else { return false };
            balancer::add_pool(&mut pools, pool, is_fallback);
        }
        let actual = facts::Balancer {
            id: id.clone(),
            health: own.map_or(Health::OK, |own| own.health.clone().at_most_warning("")),
            is_outdated: false,
            is_serving: true,
            enabled: Some(true),
            is_proxied: balancer.is_proxied,
            takes_first: balancer.takes_first,
            pools,
        };
        let Way { mut links, mut tunnels, origin, .. } = balancer::way(facts, self.host, &actual, |_| false);
        if let Some(link) = links.first_mut().filter(|link| link.health.outage.is_some()) {
            link.add_fault(Reason::NoHealthyPool, link.health.clone());
        }
        // The spare pools of other clusters are theirs to watch.
        tunnels.retain(|through| through.instead.is_none() || !is_foreign(&through.tunnel));
        let way = &mut self.result.way;
        way.links.retain(|link| ![Step::Balancer, Step::Pool].contains(&link.step));
        way.links.append(&mut links);
        let origin =
            origin.or_else(|| Some(Link::new(Step::Origin, "outside this cluster", Health::UNCHECKED)));
        (way.tunnels, way.origin, way.is_balanced) = (tunnels, origin, true);
        true
    }

    fn pool(&self, zone: &Zone, id: &str, balancer: Option<&facts::Balancer>) -> Option<facts::Pool> {
        let (name, pool) = self.live.pools.get(&zone.account)?.get(id)?;
        let takes_requests = !pool.is_drained && pool.is_healthy != Some(false);
        let mut declared = balancer.iter().flat_map(|balancer| &balancer.pools);
        let link: Link = match declared.find(|declared| declared.id.as_deref() == Some(id)) {
            Some(declared) if declared.takes_requests == takes_requests => declared.link.clone(),
            _ if takes_requests => Link::new(Step::Pool, name, Health::OK),
            _ => Link::new(Step::Pool, name, State::Warning.because("drained or unhealthy")),
        };
        let tunnels = pool.origins.iter().filter_map(|(origin, host)| match origin {
            PoolOrigin::Address(address) => Some((source_of(self.facts, tunnel_of(address)?), host.clone())),
            PoolOrigin::Tunnel(_) | PoolOrigin::TunnelNamed(_) => None,
        });
        Some(facts::Pool {
            link,
            id: Some(id.to_owned()),
            is_outdated: false,
            takes_requests,
            may_serve: !pool.is_drained && pool.may_have_healthy_origin,
            is_fallback: false,
            tunnels: tunnels.collect(),
            addresses: Vec::new(),
        })
    }
}
