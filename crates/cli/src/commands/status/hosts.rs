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
use plan::routing::index::TunnelSource;
use plan::routing::index::view::{Routed, RoutingView};
use plan::routing::model::events::concerns;
use plan::routing::model::{HoldReason, Notice, OwnerState, PathReport, SERVICE, covering, zone_kind};
use plan::routing::source::ingress::INGRESS;
use plan::routing::tunnel::rules::assemble;
use plan::{MemberId, OwnerKey};
use serde_json::{Value, json};

use super::health::NOT_RECONCILED;
use super::published::{self, Publication};
use super::report::{Health, Link, State, Step};
use super::{access, clusters, unserved};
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
    pub(super) publications: Vec<Publication>,
    pub(super) domains: Vec<(&'static Kind, &'s Resource)>,
    /// Each with one of its addresses.
    pub(super) applications: Vec<(String, &'s Resource)>,
    /// Each with the host of its pattern.
    pub(super) workers: Vec<(String, &'s Resource)>,
    /// Oldest first.
    pub(super) owners: Vec<Owner>,
    pub(super) paths: Vec<(MemberId, PathReport)>,
    pub(super) rules: Vec<Rule>,
    /// The Ingresses and routes that kflare does not serve, each with whether it seems meant to.
    pub(super) unserved: Vec<(Link, bool)>,
    /// The HTTPRoutes that a published Gateway serves.
    pub(super) published: Vec<&'s Resource>,
}

/// An Ingress, HTTPRoute or published Gateway that kflare serves.
pub(super) struct Owner {
    pub(super) id: MemberId,
    pub(super) tunnel: TunnelSource,
    pub(super) manages_dns: bool,
}

/// A rule of a tunnel.
pub(super) struct Rule {
    pub(super) tunnel: TunnelSource,
    pub(super) position: usize,
    pub(super) owner: Option<MemberId>,
    /// The rule in cloudflared's format.
    pub(super) json: Value,
    /// Whether its owner asks for Access.
    pub(super) is_protected: bool,
}

pub(super) struct Hosts<'s> {
    pub(super) snapshot: &'s Snapshot,
    pub(super) entries: BTreeMap<String, Entry<'s>>,
    /// By domain name.
    pub(super) zones: BTreeMap<String, &'s Resource>,
    /// By the target of their CNAME records.
    pub(super) tunnels: BTreeMap<String, TunnelSource>,
    pub(super) notices: BTreeMap<MemberId, Vec<Notice>>,
    /// The owners whose rules in Cloudflare may differ from their manifests.
    pub(super) held: BTreeMap<MemberId, Health>,
}

/// Whether a kind attaches one hostname to a product, as the custom domains of Workers, Pages and R2 do.
pub(super) fn is_custom_domain(kind: &Kind) -> bool {
    kind.identity.conflict == Reason::HostnameConflict && kind.identity.fixed_key
}

impl<'s> Hosts<'s> {
    pub(super) fn of(snapshot: &'s Snapshot) -> Self {
        let mut zones = Vec::from_iter(snapshot.all(zone_kind()));
        // Of two Zones for one domain, only one has its ID.
        zones.sort_by_key(|it| it.status_str("/zoneID").is_some());
        let tunnel = |it: &Resource| Some((tunnel_address(it)?, TunnelSource::Tunnel(it.key())));
        let mut hosts = Self {
            snapshot,
            entries: BTreeMap::new(),
            zones: zones.into_iter().map(|it| (canonical(as_text(&it.spec["name"])), it)).collect(),
            tunnels: snapshot.all(PARAMETERS_KIND).filter_map(tunnel).collect(),
            notices: BTreeMap::new(),
            held: BTreeMap::new(),
        };
        for kind in kinds::KINDS {
            snapshot.all(kind.name).for_each(|it| hosts.add_resource(kind, it));
        }
        hosts.add_configurations();
        hosts.add_owners(snapshot.view());
        published::add(&mut hosts);
        unserved::add(&mut hosts);
        clusters::add_kept(&mut hosts);
        hosts
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.entries.iter().filter(|(name, it)| it.is_listed && *name != ANY).map(|(name, _)| name.as_str())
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
        let zone = targets(kind.name, resource, zone_kind())
            .pop()
            .and_then(|it| self.snapshot.get(zone_kind(), &it));
        let host = (kind.hooks.tenancy.host)(&resource.spec, zone.unwrap_or(&Resource::default()))
            .or_else(|| (kind.hooks.tenancy.hosts)(&resource.spec).pop())
            // Without its Zone, a record is known only by its full name.
            .or_else(|| {
                resource
                    .status_str("/name")
                    .or(resource.spec_str("/name"))
                    .filter(|it| it.contains('.'))
                    .map(canonical)
            });
        // Names such as those of DKIM keys get no requests.
        let Some(host) = host.filter(|it| !it.split('.').any(|label| label.starts_with('_'))) else { return };
        match kind.name {
            RECORD_KIND if ["A", "AAAA", "CNAME"].contains(&as_text(&resource.spec["type"])) => {
                self.entry(&host).records.push(resource);
            }
            WORKER_ROUTE => self.pattern_entry(&host).workers.push((host, resource)),
            _ if is_custom_domain(kind) => self.entry(&host).domains.push((kind, resource)),
            _ => {}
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
                    let (tunnel, owner) = (TunnelSource::Tunnel(tunnel.clone()), Some(id.clone()));
                    self.add_rule(Rule { tunnel, position, owner, json, is_protected: false });
                }
            }
            self.held.insert(id, health);
        }
    }

    fn add_notices(&mut self, notices: impl IntoIterator<Item = (OwnerKey, Notice)>) {
        for (owner, notice) in notices.into_iter().filter(|(_, it)| it.blocks_sync()) {
            self.notices.entry(owner.member()).or_default().push(notice);
        }
    }

    fn add_owners(&mut self, mut view: RoutingView) {
        self.add_notices(view.apart.drain(..));
        view.exposed.sort_by(|a, b| a.exposed.owner.cmp(&b.exposed.owner));
        let mut tunnels = BTreeSet::new();
        for Routed { source, exposed } in &mut view.exposed {
            let exposed = Arc::make_mut(exposed);
            let (key, id) = (&exposed.owner.key, exposed.owner.key.member());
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
            // Only Cloudflare has the rules of a held owner, so those of its manifest are shown.
            let standing = std::mem::replace(&mut exposed.standing, OwnerState::Served);
            let held = self.hold(&id, &standing, id.kind == INGRESS.kind && exposed.address.is_none());
            self.held.extend(held.map(|it| (id.clone(), it)));
            let manages_dns = exposed.options.as_ref().is_none_or(|it| it.manages_dns);
            for host in exposed.hosts.iter().flatten() {
                self.entry(host).owners.push(Owner { id: id.clone(), tunnel: tunnel.clone(), manages_dns });
            }
            exposed.paths.iter().for_each(|it| self.entry(&it.host).paths.push((id.clone(), it.clone())));
        }
        let domain = self.snapshot.routing().map_or("", |it| &it.cluster_domain);
        for tunnel in tunnels {
            let assembled = assemble(&view.through(&tunnel), &[], &BTreeMap::new(), domain);
            self.add_notices(assembled.notices);
            for (position, rule) in assembled.rules.iter().enumerate() {
                let (owner, json) = (rule.owner().map(OwnerKey::member), rule.to_json());
                self.add_rule(Rule {
                    tunnel: tunnel.clone(),
                    position,
                    owner,
                    json,
                    is_protected: rule.is_protected,
                });
            }
        }
    }

    fn hold(&self, owner: &MemberId, standing: &OwnerState, lacks_address: bool) -> Option<Health> {
        let state = if lacks_address { State::Broken } else { State::Warning };
        Some(match standing {
            _ if self.snapshot.installation.config.settings.observes_only => State::Warning
                .because("changes are not applied, because the operator runs with --observe-only"),
            OwnerState::Served if lacks_address => state.because(NOT_RECONCILED),
            OwnerState::Served => return None,
            OwnerState::Going => State::Warning.because("being deleted"),
            OwnerState::Held(HoldReason::Paused) => state.because(format!(
                "paused or observed, so changes are not applied; remove annotation {} or {}",
                names::PAUSED,
                names::MANAGEMENT_POLICY
            )),
            OwnerState::Held(HoldReason::MissingFinalizer) => State::Broken.because(NOT_RECONCILED),
            OwnerState::Held(_) => {
                self.snapshot.unknown(&[PARAMETERS_KIND, SERVICE.kind]).unwrap_or_else(|| {
                    let notice = self.notices.get(owner).and_then(|it| it.first());
                    State::Broken.because(notice.map_or(NOT_RECONCILED.to_owned(), Notice::to_string))
                })
            }
        })
    }

    /// The problems of an owner's manifest that concern this host, or no particular one.
    pub(super) fn notices(&self, owner: &MemberId, host: &str) -> Vec<(Reason, String)> {
        let all = self.notices.get(owner).into_iter().flatten().map(|it| (it.reason(), it.to_string()));
        all.filter(|(_, text)| concerns(text, host)).collect()
    }
}

pub(super) fn tunnel_address(tunnel: &Resource) -> Option<String> {
    Some(format!("{}.{TUNNEL_DOMAIN}", tunnel.status_str("/tunnelID")?))
}
