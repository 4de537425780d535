//! Indexes the objects and tunnel rules by hostname, so that tracing one host does not scan all others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::hooks::access_application;
use kinds::hooks::domain_name::canonical;
use kinds::json::{as_items, as_text};
use kinds::names::routing::{
    APPLICATION_KIND, CONFIGURATION_KIND, PARAMETERS_KIND, RECORD_KIND, TUNNEL_DOMAIN,
};
use kinds::{Kind, Reason, Resource, names};
use plan::model::Verdict;
use plan::routing::index::TunnelSource;
use plan::routing::index::view::{Routed, RoutingView};
use plan::routing::model::{HoldReason, Notice, PathReport, RouteState, SERVICE, covering, zone_kind};
use plan::routing::source::ingress::INGRESS;
use plan::routing::source::was_served;
use plan::routing::tunnel::rules::assemble;
use plan::{MemberId, RouteKey};
use serde_json::{Value, json};

use super::aliases::Aliases;
use super::health::{NOT_RECONCILED, judged};
use super::private::{self, PrivateRoute};
use super::published::{self, Publication};
use super::report::{Health, Link, State, Step};
use super::warnings::{self, Warnings};
use super::{access, clusters, unserved};
use crate::cluster::legacy;
use crate::cluster::snapshot::{Snapshot, targets};

pub(super) const WORKER_ROUTE: &str = "WorkerRoute";

/// The key of the entry for applications and Worker routes with a wildcard, and for rules without a host.
const ANY: &str = "*";

/// Everything that names one host.
#[derive(Default)]
pub(super) struct Entry<'s> {
    /// Whether kflare is meant to serve the host. Otherwise it is traced only on request.
    pub(super) is_listed: bool,
    /// Whether the tunnel has rules for it that stay for another cluster.
    pub(super) is_kept: bool,
    pub(super) records: Vec<&'s Resource>,
    pub(super) balancers: Vec<&'s Resource>,
    pub(super) publications: Vec<Publication>,
    pub(super) domains: Vec<(&'static Kind, &'s Resource)>,
    /// Each with one of its addresses.
    pub(super) applications: Vec<(String, &'s Resource)>,
    /// Each with the host of its pattern.
    pub(super) workers: Vec<(String, &'s Resource)>,
    /// Oldest first.
    pub(super) routes: Vec<HostRoute>,
    pub(super) paths: Vec<(MemberId, PathReport)>,
    pub(super) rules: Vec<Rule>,
    /// The Ingresses and routes that kflare does not serve, each with whether it seems meant to.
    pub(super) unserved: Vec<(Link, bool)>,
    /// The HTTPRoutes that a published Gateway serves.
    pub(super) published: Vec<&'s Resource>,
}

/// An Ingress, HTTPRoute or published Gateway that kflare serves.
pub(super) struct HostRoute {
    pub(super) id: MemberId,
    pub(super) tunnel: TunnelSource,
    pub(super) manages_dns: bool,
    pub(super) was_served: bool,
}

/// A rule of a tunnel.
pub(super) struct Rule {
    pub(super) tunnel: TunnelSource,
    pub(super) position: usize,
    pub(super) route: Option<MemberId>,
    /// The rule in cloudflared's format.
    pub(super) json: Value,
    /// Whether its route asks for Access.
    pub(super) is_protected: bool,
}

pub(crate) struct Hosts<'s> {
    pub(super) snapshot: &'s Snapshot,
    pub(super) entries: BTreeMap<String, Entry<'s>>,
    /// By domain name.
    pub(super) zones: BTreeMap<String, &'s Resource>,
    /// By the target of their CNAME records.
    pub(super) tunnels: BTreeMap<String, TunnelSource>,
    pub(super) aliases: Aliases,
    pub(super) private: Vec<PrivateRoute<'s>>,
    /// The problems of each route's manifest.
    notices: BTreeMap<MemberId, Warnings>,
    /// What the operator has said about each route in conditions and Events, newest first.
    reports: BTreeMap<MemberId, Warnings>,
    /// The routes whose rules in Cloudflare may differ from their manifests.
    pub(super) held: BTreeMap<MemberId, Health>,
}

/// Whether a kind attaches one hostname to a product, as the custom domains of Workers, Pages and R2 do.
pub(super) fn is_custom_domain(kind: &Kind) -> bool {
    kind.identity.conflict == Reason::HostnameConflict && kind.identity.fixed_key
}

impl<'s> Hosts<'s> {
    pub(crate) fn of(snapshot: &'s Snapshot) -> Self {
        let mut zones = Vec::from_iter(snapshot.all(zone_kind()));
        // Of two Zones for one domain, only one has its ID.
        zones.sort_by_key(|it| it.status_str("/zoneID").is_some());
        let tunnel = |it: &Resource| Some((tunnel_address(it)?, TunnelSource::Tunnel(it.key())));
        let mut hosts = Self {
            snapshot,
            entries: BTreeMap::new(),
            zones: zones.into_iter().map(|it| (canonical(as_text(&it.spec["name"])), it)).collect(),
            tunnels: snapshot.all(PARAMETERS_KIND).filter_map(tunnel).collect(),
            aliases: Aliases::default(),
            private: Vec::new(),
            notices: BTreeMap::new(),
            reports: BTreeMap::new(),
            held: BTreeMap::new(),
        };
        for kind in kinds::KINDS {
            snapshot.all(kind.name).for_each(|it| hosts.add_resource(kind, it));
        }
        hosts.add_configurations();
        hosts.add_routes(snapshot.view());
        published::add(&mut hosts);
        let with_target = |(host, entry): (&String, _)| Some((host.clone(), cname_target(snapshot, entry)?));
        hosts.aliases = Aliases::new(hosts.entries.iter().filter_map(with_target).collect());
        unserved::add(&mut hosts);
        clusters::add_kept(&mut hosts);
        hosts
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let public = self.entries.iter().filter(|(name, it)| it.is_listed && *name != ANY);
        let all = public.map(|(name, _)| name).chain(self.private.iter().map(|it| &it.address));
        BTreeSet::from_iter(all.map(String::as_str)).into_iter()
    }

    /// Whether anything names or covers a host.
    pub(crate) fn knows(&self, host: &str) -> bool {
        self.covering(host).next().is_some() || !private::traces(self, host).is_empty()
    }

    /// The entries of a host and of the wildcards above it, most specific first.
    pub(super) fn covering(&self, host: &str) -> impl Iterator<Item = (&String, &Entry<'s>)> {
        covering(host)
            .skip(host.starts_with("*.").into())
            .filter_map(|name| self.entries.get_key_value(&name))
    }

    /// The entries whose rules, applications and Worker routes may match a host.
    pub(super) fn matching(&self, host: &str) -> impl Iterator<Item = &Entry<'s>> {
        self.covering(host).map(|(_, it)| it).chain(self.entries.get(ANY))
    }

    pub(super) fn entry(&mut self, host: &str) -> &mut Entry<'s> {
        let entry =
            self.entries.entry(if host.is_empty() { ANY } else { host }.to_ascii_lowercase()).or_default();
        entry.is_listed = true;
        entry
    }

    fn pattern_entry(&mut self, host: &str) -> &mut Entry<'s> {
        self.entry(if host.contains('*') { ANY } else { host })
    }

    fn add_resource(&mut self, kind: &'static Kind, resource: &'s Resource) {
        if kind.name == APPLICATION_KIND {
            for address in access::addresses(resource) {
                self.pattern_entry(access_application::split(&address).0)
                    .applications
                    .push((address, resource));
            }
            return;
        }
        if kind.hooks.exposure.overrides_records {
            return self.entry(&canonical(as_text(&resource.spec["name"]))).balancers.push(resource);
        }
        let zone = targets(kind.name, resource, zone_kind())
            .pop()
            .and_then(|it| self.snapshot.get(zone_kind(), &it));
        for host in (kind.hooks.exposure.serves)(resource, zone.unwrap_or(&Resource::default())) {
            match kind.name {
                RECORD_KIND => self.entry(&host).records.push(resource),
                WORKER_ROUTE => self.pattern_entry(&host).workers.push((host, resource)),
                _ if is_custom_domain(kind) => self.entry(&host).domains.push((kind, resource)),
                _ if kind.hooks.tenancy.reach.is_some() => {
                    self.private.push(PrivateRoute { address: host, kind, resource });
                }
                _ => {}
            }
        }
    }

    fn add_rule(&mut self, rule: Rule) {
        self.entry(as_text(&rule.json["hostname"])).rules.push(rule);
    }

    fn add_configurations(&mut self) {
        let snapshot = self.snapshot;
        for resource in snapshot.all(CONFIGURATION_KIND) {
            let Some(tunnel) = targets(CONFIGURATION_KIND, resource, PARAMETERS_KIND).pop() else { continue };
            let id = MemberId { kind: CONFIGURATION_KIND, key: resource.key() };
            let health = snapshot.health(CONFIGURATION_KIND, resource);
            let last = json!({ "service": resource.spec["defaultService"] });
            for (position, json) in
                as_items(&resource.spec["ingress"]).iter().cloned().chain([last]).enumerate()
            {
                if resource.has_reason(Reason::TunnelAlreadyConfigured) {
                    let link = Step::Route.link(&id, health.clone());
                    self.entry(as_text(&json["hostname"])).unserved.push((link, true));
                } else {
                    let (tunnel, route) = (TunnelSource::Tunnel(tunnel.clone()), Some(id.clone()));
                    self.add_rule(Rule { tunnel, position, route, json, is_protected: false });
                }
            }
            self.held.insert(id, health);
        }
    }

    fn add_notices(&mut self, notices: impl IntoIterator<Item = (RouteKey, Notice)>) {
        for (route, notice) in notices.into_iter().filter(|(_, it)| it.blocks_sync()) {
            self.notices.entry(route.member()).or_default().add(notice.reason(), notice.to_string());
        }
    }

    fn add_reports(&mut self, id: &MemberId, route: &Resource) {
        let (mut events, is_synced) = self.snapshot.events.standing(route, &self.snapshot.conditions(route));
        events.sort_by_key(|event| plan::routing::model::events::is_about_standby(event.reason));
        let mut reports = Warnings::default();
        for event in events.into_iter().chain(is_synced.then(|| Notice::Synced.event())) {
            reports.add(event.reason, event.note);
        }
        self.reports.insert(id.clone(), reports);
    }

    fn add_routes(&mut self, mut view: RoutingView) {
        self.add_notices(view.apart.drain(..));
        view.exposed.sort_by(|a, b| a.exposed.route.cmp(&b.exposed.route));
        let mut tunnels = BTreeSet::new();
        for Routed { source, exposed } in &mut view.exposed {
            let exposed = Arc::make_mut(exposed);
            let (key, id) = (&exposed.route.key, exposed.route.key.member());
            self.add_notices(exposed.notices.iter().map(|it| (key.clone(), it.clone())));
            let of_class =
                view.class_tunnels.get(key).cloned().map_or(TunnelSource::Default, TunnelSource::Tunnel);
            let tunnel = &*source.get_or_insert(of_class);
            tunnels.insert(tunnel.clone());
            if let Some(address) = exposed
                .address
                .clone()
                .filter(|it| *tunnel == TunnelSource::Default && it.ends_with(TUNNEL_DOMAIN))
            {
                self.tunnels.insert(address, TunnelSource::Default);
            }
            // Only Cloudflare has the rules of a held route, so those of its manifest are shown.
            let standing = std::mem::replace(&mut exposed.standing, RouteState::Served);
            let object = self.snapshot.get(id.kind, &id.key);
            let was_served = object.is_some_and(|it| was_served(id.kind, it, std::iter::once(&*exposed)));
            object.iter().for_each(|it| self.add_reports(&id, it));
            let held = self.hold(&id, &standing, was_served);
            self.held.extend(held.map(|it| (id.clone(), it)));
            for host in exposed.hosts.iter().flatten() {
                let manages_dns =
                    exposed.wants_record(host) && !self.snapshot.events.blocked_hosts.contains(host);
                self.entry(host).routes.push(HostRoute {
                    id: id.clone(),
                    tunnel: tunnel.clone(),
                    manages_dns,
                    was_served,
                });
            }
            exposed.paths.iter().for_each(|it| self.entry(&it.host).paths.push((id.clone(), it.clone())));
        }
        let domain = self.snapshot.routing().map_or("", |it| &it.cluster_domain);
        for tunnel in tunnels {
            let assembled = assemble(&view.through(&tunnel), &[], &BTreeMap::new(), domain);
            self.add_notices(assembled.notices);
            for (position, rule) in assembled.rules.iter().enumerate() {
                let (route, json) = (rule.route().map(RouteKey::member), rule.to_json());
                self.add_rule(Rule {
                    tunnel: tunnel.clone(),
                    position,
                    route,
                    json,
                    is_protected: rule.is_protected,
                });
            }
        }
    }

    fn hold(&self, route: &MemberId, standing: &RouteState, was_served: bool) -> Option<Health> {
        let lacks_address = route.kind == INGRESS.kind && !was_served;
        let reported = self.reports.get(route).and_then(Warnings::first);
        let failure = reported.filter(|(reason, _)| *reason == Reason::CloudflareSyncFailed);
        let unreconciled =
            failure.map_or(State::Broken.because(NOT_RECONCILED), |it| warnings::health(it, was_served));
        let state = if lacks_address { State::Broken } else { State::Warning };
        Some(match standing {
            _ if self.snapshot.installation.config.settings.observes_only => State::Warning
                .because("changes are not applied, because the operator runs with --observe-only"),
            RouteState::Served if lacks_address => unreconciled,
            RouteState::Served => return None,
            RouteState::Going => State::Warning.because("being deleted"),
            RouteState::Held(HoldReason::Paused) => state.because(format!(
                "paused or observed, so changes are not applied; remove annotation {} or {}",
                names::PAUSED,
                names::MANAGEMENT_POLICY
            )),
            RouteState::Held(HoldReason::MissingFinalizer) => unreconciled,
            RouteState::Held(_) => {
                self.snapshot.unknown(&[PARAMETERS_KIND, SERVICE.kind]).unwrap_or_else(|| {
                    let notice = self.notices.get(route).and_then(Warnings::first);
                    notice.map_or(unreconciled, |(reason, why)| {
                        judged(
                            Verdict::of_warning(&legacy::finding(reason, why), was_served),
                            was_served,
                            why,
                        )
                    })
                })
            }
        })
    }

    /// The problems of a route's manifest that concern this host, or no particular one.
    pub(super) fn notices(&self, route: &MemberId, host: &str) -> Vec<(Reason, &str)> {
        self.notices.get(route).map(|it| it.of(host)).unwrap_or_default()
    }

    /// The same for what the operator has reported, newest first. It includes the Events for being in sync.
    pub(super) fn reports(&self, route: &MemberId, host: &str) -> Vec<(Reason, &str)> {
        self.reports.get(route).map(|it| it.of(host)).unwrap_or_default()
    }
}

pub(super) fn tunnel_address(tunnel: &Resource) -> Option<String> {
    Some(format!("{}.{TUNNEL_DOMAIN}", tunnel.status_str("/tunnelID")?))
}

/// Returns the target of a host's CNAME. A DNSRecord takes precedence over a publisher's record.
fn cname_target(snapshot: &Snapshot, entry: &Entry<'_>) -> Option<String> {
    let Some(record) = entry.records.first() else {
        let mut sets = entry.publications.iter().flat_map(|publication| &publication.sets);
        return sets.find(|set| set.kind == "CNAME")?.targets.first().cloned();
    };
    if let Some(tunnel) = targets(RECORD_KIND, record, PARAMETERS_KIND).pop() {
        return tunnel_address(snapshot.get(PARAMETERS_KIND, &tunnel)?);
    }
    let content = record.spec_str("/content").or(record.status_str("/content"));
    content.filter(|_| record.spec["type"] == "CNAME").map(canonical)
}
