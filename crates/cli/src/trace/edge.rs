//! The links within Cloudflare: a host's zone, its DNS record and its Worker routes.

use std::collections::BTreeSet;

use kinds::hooks::access_application;
use kinds::hooks::domain_name::canonical;
use kinds::json::{as_items, as_text};
use kinds::names::routing::{PARAMETERS_KIND, RECORD_KIND, TUNNEL_DOMAIN};
use kinds::{Kind, Reason, Resource, names};
use plan::model::resources::zone_kind;
use plan::routing::index::TunnelSource;

use super::balancer::{self, Balanced};
use super::hosts::{Entry, Hosts, WORKER_ROUTE, is_custom_domain, tunnel_address};
use super::paths::Probe;
use super::report::{Health, Link, State, Step};
use super::warnings;
use crate::cluster::{EVENT, Snapshot, legacy, targets};

/// Where DNS sends the requests for a host.
#[derive(Default)]
pub(super) struct Resolution {
    pub(super) links: Vec<Link>,
    /// Whether they pass through Cloudflare, if that is certain.
    pub(super) is_proxied: Option<bool>,
    pub(super) tunnel: Option<TunnelSource>,
    /// The last link, unless there is a tunnel.
    pub(super) origin: Option<Link>,
    /// The operator's failure to configure the tunnel.
    pub(super) sync: Option<Health>,
    /// Whether a load balancer sends the requests past this cluster's tunnel for now.
    pub(super) is_spare: bool,
}

/// What the operator has said about a host in Events and conditions, as reasons and messages.
#[derive(Default)]
struct Reported<'h> {
    current: Vec<(Reason, &'h str)>,
    /// Includes those from before the last sync, which a warning about the zone does not prevent.
    all: Vec<(Reason, &'h str)>,
    is_synced: bool,
    was_served: bool,
}

impl<'h> Reported<'h> {
    fn of(hosts: &'h Hosts<'_>, host: &str, entry: &Entry<'_>) -> Self {
        let Some(route) = entry.routes.first() else { return Self::default() };
        let all = hosts.reports(&route.id, host);
        let current = Vec::from_iter(all.iter().copied().take_while(|it| it.0 != Reason::CloudflareSynced));
        Self { is_synced: current.len() < all.len(), current, all, was_served: route.was_served }
    }

    /// Judges the newest of these reports that has one of the reasons.
    fn find(&self, reports: &[(Reason, &str)], reasons: &[Reason]) -> Option<Health> {
        let found = reports.iter().find(|(reason, _)| reasons.contains(reason))?;
        Some(warnings::health(*found, self.was_served))
    }
}

pub(super) fn resolve(hosts: &Hosts<'_>, host: &str) -> Resolution {
    let (snapshot, none) = (hosts.snapshot, Entry::default());
    let with_record = hosts.covering(host).find(|(_, it)| {
        !it.records.is_empty()
            || it.balancers.iter().copied().any(balancer::is_serving)
            || !it.publications.is_empty()
            || !it.domains.is_empty()
            || it.routes.iter().any(|it| it.manages_dns)
    });
    let found = with_record.or_else(|| hosts.covering(host).next());
    let (name, entry) = found.map_or((host, &none), |(name, it)| (name.as_str(), it));
    let reported = Reported::of(hosts, name, entry);
    let serving = entry.balancers.iter().copied().find(|it| balancer::is_serving(it));
    let mut to = serving.map_or_else(|| dns(hosts, host, entry, &reported), |it| balanced(hosts, host, it));
    if let Some(link) = to.links.first_mut().filter(|_| name != host) {
        link.name = format!("{name}, {}", link.name);
    }
    let sources =
        kinds::KINDS.iter().filter(|it| is_custom_domain(it)).map(|it| it.name).chain([RECORD_KIND]);
    to.links.extend(snapshot.unknown(&Vec::from_iter(sources)).map(|it| Step::DNS.link("other records", it)));
    let (zone, is_active) = zone(hosts, host, &reported);
    to.is_proxied = to.is_proxied.filter(|_| {
        is_active && to.links.iter().all(|it| it.step == Step::Pool || it.health.state <= State::Ok)
    });
    let idle = entry.balancers.iter().filter(|it| !balancer::is_serving(it));
    to.links.extend(idle.map(|it| balancer::idle(snapshot, it, with_record.is_some())));
    let certificate = reported.find(&reported.all, &[Reason::CertificateNotCovering]);
    to.links.insert(0, Link { health: zone.health.or_worse(certificate), ..zone });
    let failures =
        [Reason::CloudflareSyncFailed, Reason::TunnelConfigurationConflict, Reason::TunnelAlreadyConfigured];
    to.sync = reported
        .find(&reported.current, &failures)
        .or_else(|| reported.find(&reported.all, &[Reason::TunnelRenamed]));
    if serving.is_some() {
        // Neither the record nor the cluster that holds it decides where requests go.
        to.sync.take_if(|it| {
            legacy::finding(Reason::CloudflareSyncFailed, &it.message).step == plan::model::finding::Step::DNS
        });
        return to;
    }
    if let Some(record) = to.links.get_mut(1)
        && let Some(failure) = to.sync.take_if(|it| {
            legacy::finding(Reason::CloudflareSyncFailed, &it.message).step == plan::model::finding::Step::DNS
        })
    {
        (record.health, to.is_proxied) = (failure, None);
    }
    to.links.extend(super::clusters::links(hosts, name, entry));
    to
}

fn balanced(hosts: &Hosts<'_>, host: &str, resource: &Resource) -> Resolution {
    let rules = hosts.covering(host).flat_map(|(_, entry)| &entry.rules);
    let with_rules = Vec::from_iter(rules.map(|rule| &rule.tunnel));
    let Balanced { links, tunnel, is_spare } =
        balancer::trace(hosts.snapshot, resource, &hosts.tunnels, &with_rules);
    let elsewhere = Step::Origin.link("outside this cluster", State::Unchecked.because(""));
    let origin = tunnel.is_none().then_some(elsewhere);
    Resolution { links, is_proxied: resource.spec["proxied"].as_bool(), tunnel, origin, sync: None, is_spare }
}

/// Also returns false if visitors may get another provider's records.
fn zone(hosts: &Hosts<'_>, host: &str, reported: &Reported<'_>) -> (Link, bool) {
    let snapshot = hosts.snapshot;
    let missing = reported.find(&reported.current, &[Reason::ZoneNotFound]).map(|it| {
        it.state.because(format!(
            "{}; correct the host, or add the zone to the account and the token",
            it.message
        ))
    });
    let mut domains = std::iter::successors(Some(host), |it| Some(it.split_once('.')?.1));
    let Some((name, zone)) = domains.find_map(|it| hosts.zones.get_key_value(it)) else {
        let inactive = reported.find(&reported.all, &[Reason::ZoneNotActive]);
        // The sandbox serves its zones although they stay pending.
        let inactive =
            inactive.map(|it| if snapshot.is_sandbox { State::Warning.because(it.message) } else { it });
        let problem = missing.or(inactive).or(snapshot.unknown(&[zone_kind()]));
        let name = if snapshot.unread.contains_key(zone_kind()) { "zones" } else { "no Zone resource" };
        let is_active = problem.is_none();
        return (Step::Zone.link(name, problem.unwrap_or(State::Unchecked.because(""))), is_active);
    };
    let mut own = snapshot.health(zone_kind(), zone);
    let is_known = own.state < State::Broken;
    // Routes and publishers need no Zone, so their hosts can work without one.
    if hosts.covering(host).any(|(_, it)| it.records.is_empty() && it.domains.is_empty()) {
        own.state = own.state.min(State::Warning);
    }
    let health = own.or_worse(pending(snapshot, zone)).or_worse(missing);
    let is_active = is_known && health.state < State::Broken && zone.spec["type"] != "partial";
    (Step::Zone.link(name, health), is_active)
}

/// A Zone is Ready while Cloudflare waits for its name servers, and while it is paused there.
pub(super) fn pending(snapshot: &Snapshot, zone: &Resource) -> Option<Health> {
    if zone.condition().is_some_and(|it| as_text(&it["message"]).contains(names::ZONE_IS_PAUSED)) {
        return Some(State::Broken.because(names::ZONE_IS_PAUSED));
    }
    let status = zone.status_str("/status").filter(|it| *it != "active")?;
    let servers =
        Vec::from_iter(as_items(&zone.status["cloudflareMetadata"]["nameServers"]).iter().map(as_text));
    let fix = match servers.is_empty() || zone.spec["type"] == "partial" {
        true => "finish its setup in Cloudflare".to_owned(),
        false => format!("set its name servers at the registrar to {}", servers.join(", ")),
    };
    Some(match snapshot.is_sandbox {
        true => {
            State::Warning.because(format!("{status}, which the sandbox ignores; for a real zone, {fix}"))
        }
        false => State::Broken.because(format!("{status}, so visitors do not reach Cloudflare; {fix}")),
    })
}

fn dns(hosts: &Hosts<'_>, host: &str, entry: &Entry<'_>, reported: &Reported<'_>) -> Resolution {
    let snapshot = hosts.snapshot;
    let conflict = reported.find(&reported.current, &[Reason::DNSRecordConflict]);
    let mut to = Resolution::default();
    if !entry.records.is_empty() {
        to = records(hosts, entry);
    } else if let Some(route) = entry.routes.iter().find(|it| it.manages_dns) {
        let health = conflict.or(snapshot.unknown(&[EVENT])).unwrap_or(match reported.is_synced {
            true => Health::OK,
            false => {
                State::Unchecked.because("no recent Event confirms it; `kflare plan --all` asks Cloudflare")
            }
        });
        to.links.push(Step::DNS.link("CNAME to the tunnel", health));
        to.is_proxied = (!hosts.held.contains_key(&route.id)).then_some(true);
        to.tunnel = Some(route.tunnel.clone());
    }
    published(hosts, entry, &mut to);
    for (kind, domain) in &entry.domains {
        let mut link = custom_domain(snapshot, kind, domain);
        // Cloudflare creates the record for a domain that names its zone.
        let has_record = !targets(kind.name, domain, zone_kind()).is_empty();
        if to.links.is_empty() && has_record {
            let state = if link.health.state == State::Ok { State::Ok } else { State::Unchecked };
            to.links.push(Step::DNS.link("record of the custom domain", state.because("")));
            to.is_proxied = (state == State::Ok).then_some(true);
        } else if !to.links.is_empty()
            && link.health.state != State::Ok
            && (has_record || to.tunnel.is_some())
        {
            link.step = Step::DNS;
            // A domain that is not attached takes no requests from the host's record.
            if kind.shown_id(domain).is_none() {
                link.health = State::Warning.because(format!("it is not attached; {}", link.health.message));
            }
            to.links.push(link);
            continue;
        }
        (to.tunnel, to.origin) = (None, Some(link));
    }
    if to.links.is_empty() {
        to.links.push(Step::DNS.link("no record in this cluster", without_record(hosts, host, entry)));
        to.tunnel = hosts.covering(host).find_map(|(_, it)| it.rules.first()).map(|it| it.tunnel.clone());
    }
    to
}

/// Adds the records of DNSPublishers. Beside a record that takes precedence, they only show their problems.
fn published(hosts: &Hosts<'_>, entry: &Entry<'_>, to: &mut Resolution) {
    let all = entry.publications.iter();
    if !to.links.is_empty() {
        let problems = all.map(|it| it.link.clone()).filter(|it| it.health.state == State::Broken);
        return to
            .links
            .extend(problems.map(|it| Link { health: State::Warning.because(&it.health.message), ..it }));
    }
    to.links.extend(all.clone().map(|it| it.link.clone()));
    let sets = all.filter(|it| it.link.health.state < State::Broken).flat_map(|it| &it.sets);
    let targets = BTreeSet::from_iter(sets.clone().flat_map(|it| &it.targets).map(String::as_str));
    to.is_proxied = sets.map(|it| it.proxied).reduce(|all, it| all && it);
    to.tunnel = targets.iter().find_map(|it| tunnel_at(hosts, it, to.is_proxied == Some(true)));
    let name = if targets.is_empty() { "unknown".to_owned() } else { Vec::from_iter(targets).join(", ") };
    to.origin = (!to.links.is_empty()).then(|| Step::Origin.link(name, State::Unchecked.because("")));
}

/// Returns the tunnel that a record's target stands for. The proxy follows aliases itself.
fn tunnel_at(hosts: &Hosts<'_>, target: &str, is_proxied: bool) -> Option<TunnelSource> {
    hosts.tunnels.get(if is_proxied { hosts.aliases.last(target) } else { target }).cloned()
}

/// Judges a host that has no record. It may be internal on purpose.
fn without_record(hosts: &Hosts<'_>, host: &str, entry: &Entry<'_>) -> Health {
    let has_record = |entry: &Entry<'_>| !entry.records.is_empty() || !entry.publications.is_empty();
    let has_hosts_with_records =
        |domain: &str| hosts.entries.iter().any(|(name, entry)| name.ends_with(domain) && has_record(entry));
    match host.strip_prefix('*') {
        _ if !entry.unserved.is_empty() => State::Unchecked.because(""),
        Some(domain) if has_hosts_with_records(domain) => {
            State::Unchecked.because("only the hosts with a record of their own are public")
        }
        Some(_) => State::Warning
            .because("give each public host a record; a wildcard record would publish all of them"),
        None => State::Warning.because(
            "if the host should be public, create a DNSRecord, unless the record is managed elsewhere",
        ),
    }
}

fn records(hosts: &Hosts<'_>, entry: &Entry<'_>) -> Resolution {
    let (snapshot, mut to) = (hosts.snapshot, Resolution { is_proxied: Some(true), ..Resolution::default() });
    let mut contents = Vec::new();
    for record in &entry.records {
        let key = targets(RECORD_KIND, record, PARAMETERS_KIND).pop();
        let content = record.spec_str("/content").or(record.status_str("/content")).unwrap_or_default();
        let is_proxied = record.spec["proxied"].as_bool().unwrap_or(key.is_some());
        let address = key.as_ref().and_then(|it| tunnel_address(snapshot.get(PARAMETERS_KIND, it)?));
        let tunnel = tunnel_at(hosts, &address.unwrap_or(canonical(content)), is_proxied)
            .or(key.map(TunnelSource::Tunnel));
        // A published Gateway does not show the default tunnel's address.
        let may_be_default =
            content.ends_with(TUNNEL_DOMAIN) && hosts.tunnels.values().all(|it| *it != TunnelSource::Default);
        let mut used = entry.routes.iter().map(|it| it.tunnel.clone());
        let tunnel = tunnel.or(used.find(|it| may_be_default && *it == TunnelSource::Default));
        let is_elsewhere = entry.rules.iter().all(|it| Some(&it.tunnel) != tunnel.as_ref());
        let health = match entry.rules.iter().find_map(|it| it.route.as_ref()).filter(|_| is_elsewhere) {
            Some(route) => snapshot.unknown(&[PARAMETERS_KIND]).unwrap_or(State::Broken.because(format!(
                "it does not point at the tunnel of {route}; point it there, or delete one of the two"
            ))),
            None if is_proxied => State::Ok.because("proxied"),
            None if tunnel.is_some() => {
                State::Broken.because("a tunnel needs Cloudflare's proxy; set spec.proxied to true")
            }
            None => State::Ok.because("not proxied"),
        };
        let name = format!("{RECORD_KIND} {}", record.key());
        to.links.push(Step::DNS.link(name, health.or_worse([snapshot.health(RECORD_KIND, record)])));
        (to.is_proxied, to.tunnel) = (to.is_proxied.map(|all| all && is_proxied), to.tunnel.or(tunnel));
        contents.push(if record.spec["ignoreContentChanges"] == true {
            "set by another updater"
        } else {
            content
        });
    }
    Resolution { origin: Some(Step::Origin.link(contents.join(", "), State::Unchecked.because(""))), ..to }
}

fn custom_domain(snapshot: &Snapshot, kind: &Kind, domain: &Resource) -> Link {
    let disabled =
        (kind.hooks.tenancy.withdraws)(&domain.spec).then(|| State::Warning.because("its spec disables it"));
    Step::Origin
        .link(format!("{} {}", kind.name, domain.key()), attached(snapshot, kind, domain).or_worse(disabled))
}

/// The health of a route or custom domain. Without a problem, the message names its Worker, project or bucket.
fn attached(snapshot: &Snapshot, kind: &Kind, resource: &Resource) -> Health {
    let target = kind.references.iter().filter(|it| it.kind != zone_kind()).find_map(|it| {
        let named = it.plain_name(resource).map(|name| format!("to {name}"));
        named.or_else(|| {
            let key = it.targets(resource).next()?.1;
            let other = snapshot.get(it.kind, &key).and_then(|it| {
                let is_public = it.spec["workersDev"] == true || it.spec["previewsEnabled"] == true;
                it.status_str("/subdomain").or(is_public.then_some("workers.dev"))
            });
            let other = other.map(|it| format!(", which is also reachable at {it}"));
            Some(format!("to {} {key}{}", it.kind, other.unwrap_or_default()))
        })
    });
    State::Ok
        .because(target.as_deref().unwrap_or("runs no Worker"))
        .or_worse([snapshot.health(kind.name, resource)])
}

/// The Worker routes of a host with the paths of their patterns, most specific last.
pub(super) fn worker_routes<'h>(hosts: &'h Hosts<'_>, host: &str) -> Vec<(&'h str, &'h Resource)> {
    let all = hosts.matching(host).flat_map(|it| &it.workers);
    let matching =
        all.filter(|(name, _)| name.strip_prefix('*').map_or(name == host, |end| host.ends_with(end)));
    let mut found = Vec::from_iter(matching.map(|(name, route)| {
        let pattern = as_text(&route.spec["pattern"]);
        let path = access_application::split(pattern.split_once("://").map_or(pattern, |it| it.1)).1;
        ((name == host, name.len()), if path.is_empty() { "/" } else { path }, *route)
    }));
    found.sort_by_key(|(host, path, _)| (*host, !path.ends_with('*'), path.len()));
    found.into_iter().map(|(_, path, route)| (path, route)).collect()
}

pub(super) fn worker(
    snapshot: &Snapshot,
    routes: &[(&str, &Resource)],
    probe: &Probe<'_>,
    to: &Resolution,
) -> Option<Link> {
    if let Some(unknown) = snapshot.unknown(&[WORKER_ROUTE]) {
        return Some(Step::Worker.link("routes", unknown));
    }
    let (_, route) = routes.iter().rfind(|(path, _)| {
        path.strip_suffix('*')
            .map_or(probe.is_exact && probe.start == *path, |start| probe.start.starts_with(start))
    })?;
    let health = attached(snapshot, kinds::kind(WORKER_ROUTE)?, route).or_worse(to.without_proxy());
    Some(Step::Worker.link(format!("{WORKER_ROUTE} {}", route.key()), health))
}

impl Resolution {
    /// The warning for an application or Worker route that requests do not pass.
    pub(super) fn without_proxy(&self) -> Option<Health> {
        let why = "it has no effect, because the record is not proxied; set spec.proxied or the annotation cloudflare-proxied to true";
        (self.is_proxied == Some(false)).then(|| State::Warning.because(why))
    }
}
