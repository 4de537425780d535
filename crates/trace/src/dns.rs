//! Finds where the requests for a host go: through its load balancer, or else its records and their aliases.

use std::collections::BTreeSet;

use kinds::Reason;
use kinds::names::routing::{
    BALANCER_KIND, CUSTOM_HOSTNAME_KIND, PUBLISHER_KIND, RECORD_KIND, TUNNEL_DOMAIN, TUNNEL_KIND,
};
use model::MemberId;
use model::finding::{Impact, Step, is_unwritten};
use routing::index::TunnelSource;
use routing::source::SOURCES;

use crate::aliases::Endless;
use crate::facts::{EVENT, Facts, HostFacts, HostRecord, Publication, is_custom_domain};
use crate::health::Standing;
use crate::link::Link;
use crate::state::{Health, State};
use crate::way::{Instead, Reported, Through, Way};
use crate::{balancer, site_addresses, zone};

/// Returns the links from the zone to the tunnel or the origin.
pub(super) fn resolve(facts: &Facts, host: &str) -> Way {
    if facts.is_site_address(host) {
        return site_addresses::way(facts, host);
    }
    let none = HostFacts::default();
    let with_record = facts.covering(host).find(|(_, named)| {
        !named.records.is_empty()
            || named.balancers.iter().any(|balancer| balancer.is_serving)
            || !named.publications.is_empty()
            || !named.domains.is_empty()
            || named.routes.iter().any(|route| route.manages_dns)
    });
    let (name, named) = with_record.or_else(|| facts.covering(host).next()).unwrap_or((host, &none));
    let reported = Reported::of(facts, name, named);
    let mut way = match named.balancers.iter().find(|balancer| balancer.is_serving) {
        Some(serving) => balancer::way(facts, host, serving, |origin| leads_to_tunnel(facts, origin)),
        None => through_alias(facts, host, named)
            .unwrap_or_else(|| through_records(facts, host, named, &reported)),
    };
    way.asks_for_record = named.asks_for_record();
    if let (Some(link), Some(endless)) = (way.links.first_mut(), endless_aliases(facts, name)) {
        link.health = link.health.clone().or_worse([endless]);
    }
    if name != host
        && let Some(link) = way.links.first_mut()
    {
        link.name = format!("{name}, {}", link.name);
    }
    if !facts.surroundings.unread.is_empty()
        && way.links.iter().all(|link| link.health.state != State::Unknown)
    {
        let domains = kinds::KINDS.iter().filter(|kind| is_custom_domain(kind)).map(|kind| kind.name);
        let unknown =
            facts.unknown(&Vec::from_iter(domains.chain([RECORD_KIND, BALANCER_KIND, CUSTOM_HOSTNAME_KIND])));
        way.links.extend(unknown.map(|health| Link::new(Step::DNS, "other records", health)));
    }
    let (zone, is_active) = zone::link(facts, host, named, &reported, &way);
    let certificate = zone::declared_certificate(facts, host, named, &reported, &way);
    way.advice.extend(way.asked_by.clone().zip(certificate.as_ref().map(|doubt| doubt.message.clone())));
    let is_in_doubt = way.links.iter().any(|link| link.step != Step::Pool && link.health.state > State::Ok);
    // A remark on an unproxied load balancer is often that very fact.
    if way.is_proxied == Some(true) && (!is_active || is_in_doubt) {
        way.is_proxied = None;
    }
    let idle = named.balancers.iter().filter(|balancer| !balancer.is_serving);
    way.links.extend(
        idle.map(|balancer| balancer::idle(facts, balancer, &named.balancers, with_record.is_some())),
    );
    way.links.insert(0, Link { health: zone.health.clone().or_worse(certificate), ..zone });
    way.sync = reported.at(Step::Tunnel);
    // Behind a load balancer, neither the record nor the cluster that holds it decides where requests go.
    if !way.is_balanced {
        if let (Some(record), Some(failure)) = (way.links.get_mut(1), reported.failed_records()) {
            (record.health, way.is_proxied) = (record.health.clone().or_worse([failure]), None);
        }
        add_clusters(&mut way, &reported);
    }
    way
}

/// Judges CNAME records that lead to no address.
fn endless_aliases(facts: &Facts, host: &str) -> Option<Health> {
    // A load balancer answers in place of the record, and one that is not in sync may point elsewhere.
    let has_its_record = |named: &HostFacts| {
        named.balancers.iter().all(|balancer| !balancer.is_serving)
            && named.records.iter().all(|record| record.standing == Standing::InSync)
    };
    let target = |name: &str| {
        let target = facts.cnames.get(name)?;
        has_its_record(facts.hosts.get(name)?).then_some(target.as_str())
    };
    Some(match Endless::of(host, target)? {
        circle @ Endless::Circle(_) => Health::down(Reason::HostNotServed, circle.message()),
        too_many @ Endless::TooMany => State::Warning.because(too_many.message()),
    })
}

/// Adds where the host is served if other clusters hold it too, and the changes that this cluster leaves to them.
fn add_clusters(way: &mut Way, reported: &Reported<'_>) {
    let states = [Reason::StandbyReady, Reason::StandbyNotReady];
    if let Some(state) = reported.warnings.iter().find(|warning| states.contains(&warning.reason)) {
        let is_ready = state.reason == Reason::StandbyReady;
        let health = match state.finding.impact {
            Impact::Error => Health::down(state.finding.reason, &state.message),
            _ if is_ready => State::Ok.because(&state.message),
            _ => State::Warning.because(&state.message),
        };
        let is_elsewhere = matches!(state.finding.impact, Impact::Elsewhere | Impact::Error);
        way.links.push(Link::new(
            Step::Cluster,
            if is_elsewhere { "another cluster" } else { "this cluster" },
            health,
        ));
        way.standby_problem = (!is_ready).then(|| state.message.clone());
        for through in &mut way.tunnels {
            through.instead = is_elsewhere.then_some(Instead::Cluster);
        }
    }
    if reported.is_served_by_other_connector() {
        way.links.push(Link::new(
            Step::Cluster,
            "another cluster",
            State::Ok.because("it serves the host through this tunnel"),
        ));
        for through in &mut way.tunnels {
            through.instead = Some(Instead::Connector);
        }
    }
    if let Some(waiting) = reported.warnings.iter().find(|warning| warning.reason == Reason::Standby) {
        way.links.push(Link::new(Step::Cluster, "standby", State::Warning.because(&waiting.message)));
    }
}

fn leads_to_tunnel(facts: &Facts, host: &str) -> bool {
    facts.tunnel_targets.contains_key(facts.last_alias(host)) && !host.ends_with(TUNNEL_DOMAIN)
        || route_tunnel(facts, facts.last_alias(host)).is_some()
}

/// Returns the tunnel that a route points a host at.
pub(super) fn route_tunnel<'f>(facts: &'f Facts, host: &str) -> Option<&'f TunnelSource> {
    let named = facts.hosts.get(host).filter(|named| named.records.is_empty())?;
    Some(&named.routes.iter().find(|route| route.manages_dns)?.tunnel)
}

/// Whether the requests for a record's target pass the proxy. One proxied record among its aliases is enough.
fn is_proxied_alias(facts: &Facts, target: &str) -> bool {
    facts.cname_chain(target).filter_map(|name| facts.hosts.get(name)).any(|named| {
        match named.records.as_slice() {
            [] => {
                named.routes.iter().any(|route| route.manages_dns)
                    || named.publications.iter().any(|published| published.is_proxied)
            }
            records => records.iter().any(|record| record.is_proxied && record.standing == Standing::InSync),
        }
    })
}

fn through_records(facts: &Facts, host: &str, named: &HostFacts, reported: &Reported<'_>) -> Way {
    let route = named.routes.iter().find(|route| route.manages_dns);
    let has_other = route.is_some()
        || named.publications.iter().any(|publication| publication.link.health.state < State::Broken)
        || named.domains.iter().any(|domain| domain.is_attached);
    let (absent, written): (Vec<&HostRecord>, Vec<&HostRecord>) = named.records.iter().partition(|record| {
        record.health.outage.is_some() || has_other && record.standing == Standing::Waiting
    });
    // A record that does not exist takes no requests from one that does.
    let (records, beside) =
        if written.is_empty() && !has_other { (absent, Vec::new()) } else { (written, absent) };
    let mut way = Way::default();
    if !records.is_empty() {
        way = of_records(facts, host, named, &records);
        // A record that is being deleted asks for nothing, but one that waits for its place does.
        let staying = records.iter().chain(&beside).find(|record| !facts.deleted.contains(&record.id));
        way.asked_by = staying.or(records.first()).map(|record| record.id.clone());
    } else if let Some(route) = route {
        let unconfirmed = "no recent Event confirms it; `kflare check` asks Cloudflare";
        let is_confirmed = reported.is_synced || facts.checked.confirms(Step::DNS, host) == Some(true);
        let confirmed = if is_confirmed { Health::OK } else { State::Unchecked.because(unconfirmed) };
        let health =
            reported.with(Reason::DNSRecordConflict).or(facts.unknown(&[EVENT])).unwrap_or(confirmed);
        way.links.push(Link::new(Step::DNS, "CNAME to the tunnel", health));
        way.is_proxied = facts.held(&route.id).is_none().then_some(true);
        // A route with a Warning about one host never gets in sync, but its other hosts have been judged, unless a call failed.
        let reports = facts.routes.get(&route.id).map_or(&[][..], |route| route.reports.all());
        let is_judged = !reports.is_empty() && reports.iter().all(|report| !is_unwritten(report.reason));
        way.is_unconfirmed = !reported.is_synced && !is_judged && facts.held(&route.id).is_none();
        way.tunnels.push(Through::only(route.tunnel.clone()));
        way.asked_by = Some(route.id.clone());
    }
    add_publications(facts, host, named, &mut way);
    add_domains(named, &mut way);
    for record in beside {
        way.links.push(Link::new(
            Step::DNS,
            &record.id,
            record.health.clone().at_most_warning("it is not written; "),
        ));
    }
    if way.links.is_empty() {
        let routes = SOURCES.iter().flat_map(|source| [source.route.kind, source.class.kind]);
        way.links.push(
            match facts.unknown(&Vec::from_iter([RECORD_KIND, PUBLISHER_KIND].into_iter().chain(routes))) {
                Some(unknown) => Link::new(Step::DNS, "records", unknown),
                None => Link::new(Step::DNS, "no record in this cluster", without_record(facts, host, named)),
            },
        );
        let rule = facts.covering(host).find_map(|(_, named)| named.rules.first());
        way.tunnels.extend(rule.map(|rule| Through::only(rule.tunnel.clone())));
    }
    way
}

fn of_records(facts: &Facts, host: &str, named: &HostFacts, records: &[&HostRecord]) -> Way {
    let mut way = Way { is_proxied: Some(true), ..Way::default() };
    let mut origin = Health::UNCHECKED;
    for record in records {
        let referenced = record.tunnel.clone().map(TunnelSource::Tunnel);
        let is_proxied = record.is_proxied || is_proxied_alias(facts, &record.content);
        let tunnel = tunnel_at(facts, host, &record.content, is_proxied).or(referenced);
        // A published Gateway does not show the default tunnel's address.
        let may_be_default = record.content.ends_with(TUNNEL_DOMAIN)
            && facts.tunnel_targets.values().all(|known| *known != TunnelSource::Default)
            && named.routes.iter().any(|route| route.tunnel == TunnelSource::Default);
        let tunnel = tunnel.or(may_be_default.then_some(TunnelSource::Default));
        way.links.push(record_link(facts, named, record, tunnel.as_ref()));
        way.is_outdated |= record.standing == Standing::Outdated;
        way.is_unwritten |= record.standing == Standing::Waiting;
        way.is_proxied = match record.standing {
            Standing::InSync | Standing::Absent(_) => way.is_proxied.map(|all| all && is_proxied),
            Standing::Outdated | Standing::Waiting | Standing::Standby => None,
        };
        if tunnel.is_none() && is_proxied && route_tunnel(facts, facts.last_alias(&record.content)).is_some()
        {
            origin = State::Warning.because(
                "its tunnel has no rule for this host, so visitors get 404 unless a redirect answers; add a route for the host, \
                 or, for a redirect, point the record at the placeholder 192.0.2.1",
            );
        }
        if way.tunnels.is_empty() {
            let is_elsewhere = record.standing == Standing::Standby || record.standby.is_some();
            let instead = is_elsewhere.then_some(Instead::Cluster);
            way.tunnels.extend(tunnel.map(|tunnel| Through { instead, ..Through::only(tunnel) }));
        }
        if let Some(standby) = &record.standby {
            way.links.push(Link::new(Step::Cluster, "another cluster", standby.health.clone()));
            way.standby_problem = standby.has_problem.then(|| standby.health.message.clone());
        }
    }
    let contents = Vec::from_iter(records.iter().map(|record| record.content.as_str()));
    way.origin = Some(Link::new(Step::Origin, contents.join(", "), origin));
    way.is_unconfirmed = records.iter().all(|record| record.standing == Standing::Waiting);
    way
}

fn record_link(facts: &Facts, named: &HostFacts, record: &HostRecord, tunnel: Option<&TunnelSource>) -> Link {
    if record.standing != Standing::InSync {
        // The object that asks for the host is the record only if the problem is its own.
        let object = record.health.outage.map(|_| record.id.clone());
        return Link { object, ..Link::new(Step::DNS, &record.id, record.health.clone()) };
    }
    let is_served = named.rules.iter().any(|rule| Some(&rule.tunnel) == tunnel);
    let passed = if is_served { None } else { named.rules.iter().find_map(|rule| rule.route.as_ref()) };
    let health = match passed {
        Some(route) => facts.unknown(&[TUNNEL_KIND]).unwrap_or_else(|| beside_rule(named, record, route)),
        None if record.is_proxied => State::Ok.because("proxied"),
        None if is_proxied_alias(facts, &record.content) => State::Ok.because("proxied through its alias"),
        None if tunnel.is_some() || record.content.ends_with(TUNNEL_DOMAIN) => {
            Health::down(Reason::HostNotServed, "a tunnel needs Cloudflare's proxy; set spec.proxied to true")
        }
        None => State::Ok.because("not proxied"),
    };
    // The link of the cluster has the message of a standby.
    let remark = record.standby.is_none().then(|| record.health.clone());
    Link { object: passed.cloned(), ..Link::new(Step::DNS, &record.id, health.or_worse(remark)) }
}

/// Judges a record that sends its host past the tunnel of a route. Visitors get the record's target, and no error.
fn beside_rule(named: &HostFacts, record: &HostRecord, route: &MemberId) -> Health {
    let why = format!("it does not point at the tunnel of {route}; point it there, or delete one of the two");
    if named.routes.iter().any(|other| other.id == *route && other.manages_dns) {
        Health::down(Reason::DNSRecordConflict, why)
    } else if route.key.namespace == record.id.key.namespace {
        State::Broken.because(why)
    } else {
        State::Warning.because(why)
    }
}

/// Follows a proxied CNAME into a load balancer. Without a rule for the host, it is likely there for a redirect.
fn through_alias(facts: &Facts, host: &str, named: &HostFacts) -> Option<Way> {
    let record =
        named.records.iter().find(|record| record.is_proxied && record.standing == Standing::InSync)?;
    let target = facts.hosts.get(facts.last_alias(&record.content))?;
    let serving = target.balancers.iter().find(|balancer| balancer.is_serving)?;
    let mut way = balancer::way(facts, host, serving, |origin| leads_to_tunnel(facts, origin));
    if !named.rules.iter().any(|rule| way.tunnels.iter().any(|through| through.tunnel == rule.tunnel)) {
        return None;
    }
    way.links.insert(
        0,
        Link::new(Step::DNS, &record.id, State::Ok.because("proxied").or_worse([record.health.clone()])),
    );
    Some(Way { is_proxied: Some(true), asked_by: Some(record.id.clone()), ..way })
}

/// Returns the tunnel that the target of a host's record stands for. The proxy follows aliases itself.
fn tunnel_at(facts: &Facts, host: &str, target: &str, is_proxied: bool) -> Option<TunnelSource> {
    if !is_proxied {
        return facts.tunnel_targets.get(target).cloned();
    }
    let last = facts.last_alias(target);
    // A CNAME to a route's host is often there for a redirect, which is not traced. A rule shows that it is not.
    let has_rule = |tunnel: &&TunnelSource| {
        facts.covering(host).flat_map(|(_, named)| &named.rules).any(|rule| rule.tunnel == **tunnel)
    };
    facts.tunnel_targets.get(last).or_else(|| route_tunnel(facts, last).filter(has_rule)).cloned()
}

/// Adds the records of DNSPublishers. Beside a record that takes precedence, they only show their problems.
fn add_publications(facts: &Facts, host: &str, named: &HostFacts, way: &mut Way) {
    let is_beside = !way.links.is_empty();
    let (failed, working): (Vec<_>, Vec<_>) =
        named.publications.iter().partition(|publication| publication.link.health.state == State::Broken);
    if is_beside {
        let warned = |link: &Link| Link { health: link.health.clone().at_most_warning(""), ..link.clone() };
        way.links.extend(failed.iter().map(|publication| warned(&publication.link)));
        return;
    }
    way.links.extend(named.publications.iter().map(|publication| publication.link.clone()));
    way.asked_by = working.first().and_then(|publication| publication.link.object.clone());
    let with_records = working.iter().filter(|publication| !publication.targets.is_empty());
    let is_proxied = |publication: &&Publication| {
        publication.is_proxied || publication.targets.iter().any(|target| is_proxied_alias(facts, target))
    };
    way.is_proxied = with_records.map(is_proxied).reduce(|all, next| all && next);
    let targets = working.iter().flat_map(|publication| &publication.targets);
    let targets = BTreeSet::from_iter(targets.map(String::as_str));
    let is_proxied = way.is_proxied == Some(true);
    way.tunnels.extend(
        targets.iter().find_map(|target| tunnel_at(facts, host, target, is_proxied)).map(Through::only),
    );
    if !way.links.is_empty() {
        let name = if targets.is_empty() { "unknown".to_owned() } else { Vec::from_iter(targets).join(", ") };
        way.origin = Some(Link::new(Step::Origin, name, Health::UNCHECKED));
    }
}

fn add_domains(named: &HostFacts, way: &mut Way) {
    // One that is attached gets the requests, whatever the others say.
    let (attached, others): (Vec<_>, Vec<_>) = named.domains.iter().partition(|domain| domain.is_attached);
    for domain in attached.into_iter().chain(others) {
        let (mut link, is_ok) = (domain.link.clone(), domain.link.health.state == State::Ok);
        if way.links.is_empty() && domain.has_record {
            let health = if is_ok { Health::OK } else { Health::UNCHECKED };
            way.links.push(Link::new(Step::DNS, "record of the custom domain", health));
            way.is_proxied = is_ok.then_some(true);
        } else if !way.links.is_empty() && !is_ok && (domain.has_record || !way.tunnels.is_empty()) {
            link.step = Step::DNS;
            // A domain that is not attached takes no requests from the host's record.
            if !domain.is_attached {
                link.health = State::Warning.because(format!("it is not attached; {}", link.health.message));
            }
            way.links.push(link);
            continue;
        }
        way.tunnels.clear();
        way.asked_by.clone_from(&link.object);
        way.origin = Some(link);
    }
}

/// Judges a host that has no record. It may be internal on purpose.
fn without_record(facts: &Facts, host: &str, named: &HostFacts) -> Health {
    let has_record = |named: &HostFacts| !named.records.is_empty() || !named.publications.is_empty();
    let has_hosts_with_records =
        |domain: &str| facts.hosts.iter().any(|(name, named)| name.ends_with(domain) && has_record(named));
    match host.strip_prefix('*') {
        _ if !named.unserved.is_empty() => Health::UNCHECKED,
        Some(domain) if has_hosts_with_records(domain) => {
            State::Unchecked.because("only the hosts with a record of their own are public")
        }
        Some(_) => State::Warning
            .because("give each public host a record; a wildcard record would publish all of them"),
        None => State::Warning.because(
            "if the host should be public, create a route or a DNSRecord, unless the record is managed elsewhere",
        ),
    }
}
