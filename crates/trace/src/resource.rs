//! Reduces one resource to the facts that a trace needs. They depend on no other object, so the operator builds them
//! only when that resource changes.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::cloudflared::RequiredToken;
use kinds::hooks::access_application::split;
use kinds::hooks::domain_name::{canonical, matches_pattern};
use kinds::json::{as_items, as_text};
use kinds::names::routing::{
    APPLICATION_KIND, CONFIGURATION_KIND, CUSTOM_HOSTNAME_KIND, GROUP_KIND, POLICY_KIND, POOL_KIND,
    PROVIDER_KIND, PUBLISHER_KIND, RECORD_KIND, SETTINGS_KIND, TUNNEL_KIND,
};
use kinds::{Key, Kind, Reason, Resource, names};
use model::MemberId;
use model::finding::{self, Remark};
use model::policy::{forbids_writes, is_paused};
use model::resources::zone_kind;
use serde_json::Value;

use crate::access_rules::{LoginMethod, Reference, Rules};
use crate::custom_hostname::CustomHostname;
use crate::facts::{Zone, ZoneState, is_attachment};
use crate::health::{Problem, Standby, Standing};
use crate::policies::{Group, Policies, Policy};
use crate::site::{Product, SiteResource};

/// What a trace needs of one resource. It holds no secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResourceFacts {
    pub(super) id: MemberId,
    pub(super) problem: Option<Box<Problem>>,
    pub(super) standby: Option<Box<Standby>>,
    pub(super) details: Details,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Details {
    /// Only its health matters, to the resources that wait for it.
    Other,
    Zone {
        name: Box<str>,
        /// The name of its CloudflareAccount.
        account: Box<str>,
        zone: Box<Zone>,
    },
    Record(DeclaredRecord),
    Tunnel(Box<Tunnel>),
    Configuration(Box<Configuration>),
    Balancer(Box<Balancer>),
    Pool(Box<Pool>),
    Application(Box<Application>),
    /// Each of these three has the ID of its object, by which a policy can name it.
    Policy(Option<String>, Arc<Policy>),
    Group(Option<String>, Arc<Group>),
    Provider(Option<String>, LoginMethod),
    /// A custom domain or a Worker route.
    Attachment(Box<Attachment>),
    CustomHostname(Box<CustomHostname>),
    /// The settings of a Zone that name its fallback origin. An empty one removes it.
    FallbackOrigin {
        zone: Key,
        origin: String,
    },
    /// A Worker, a Pages project or a bucket.
    Site(Box<SiteResource>),
    /// A private route, with its network or hostname.
    Private(Box<Private>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DeclaredRecord {
    /// Relative to the zone, if the record was never written.
    pub(super) name: Box<str>,
    pub(super) is_absolute: bool,
    pub(super) zone: Option<Key>,
    pub(super) target: Target,
    pub(super) is_proxied: bool,
}

/// What a record points at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Tunnel(Key),
    Name(Box<str>),
    /// Only to be shown.
    Address(Box<str>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tunnel {
    pub(super) name: String,
    pub(super) id: Option<String>,
    /// As Cloudflare last reported it.
    pub(super) status: Option<String>,
    /// Whether kflare has stopped reading that status.
    pub(super) is_status_stale: bool,
    pub(super) asks_for_cloudflared: bool,
    /// Whether routes own all of its rules.
    pub(super) is_taken: bool,
    pub(super) kept_hosts: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Configuration {
    pub(super) tunnel: Key,
    /// In cloudflared's order, with the last one.
    pub(super) rules: Vec<WrittenRule>,
    /// Whether something else configures the tunnel.
    pub(super) is_beaten: bool,
}

/// A tunnel rule, before its service is looked up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct WrittenRule {
    pub(super) host: String,
    pub(super) path: Option<String>,
    /// Without the user and the password that a URL may have.
    pub(super) service: String,
    /// The audiences whose tokens cloudflared requires, if it requires one.
    pub(super) audiences: Option<Vec<String>>,
    /// The team that must have issued them.
    pub(super) team: Option<Box<str>>,
}

impl WrittenRule {
    pub(super) fn new(host: &str, path: Option<&str>, service: &str, origin: &Value) -> Self {
        let token = RequiredToken::of(origin);
        let service = match (service.split_once("://"), service.rsplit_once('@')) {
            (Some((scheme, _)), Some((_, address))) => format!("{scheme}://{address}"),
            (None, Some((_, address))) => address.to_owned(),
            (_, None) => service.to_owned(),
        };
        Self {
            host: host.to_owned(),
            path: path.map(str::to_owned),
            service,
            audiences: token.map(|token| token.audiences().map(str::to_owned).collect()),
            team: token.map(|token| token.team().into()),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Balancer {
    pub(super) host: String,
    pub(super) is_serving: bool,
    /// What its spec asks for, unless that leaves it to the dashboard.
    pub(super) enabled: Option<bool>,
    pub(super) is_proxied: Option<bool>,
    /// Whether the first healthy pool gets all requests.
    pub(super) takes_first: bool,
    pub(super) pools: Vec<Reference>,
    pub(super) fallback: Reference,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pool {
    pub(super) id: Option<String>,
    pub(super) is_drained: bool,
    pub(super) is_healthy: Option<bool>,
    /// Whether one of its origins may be healthy although the pool is not, because that needs several.
    pub(super) may_have_healthy_origin: bool,
    pub(super) has_monitor: bool,
    /// Those that get requests, each with the Host header that it sets.
    pub(super) origins: Vec<(PoolOrigin, Option<String>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum PoolOrigin {
    Tunnel(Key),
    TunnelNamed(String),
    Address(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Application {
    /// Those that it should have, and those that it had in Cloudflare when it was last read.
    pub(super) addresses: BTreeSet<String>,
    /// The name of its CloudflareAccount.
    pub(super) account: String,
    pub(super) audience: Option<String>,
    pub(super) policies: Arc<Policies>,
    pub(super) is_open_on_purpose: bool,
    pub(super) is_observed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Attachment {
    pub(super) host: String,
    /// The path of a Worker route's pattern.
    pub(super) path: Option<String>,
    /// Whether that pattern starts with `http://`, and so matches no request over HTTPS.
    pub(super) is_http_only: bool,
    pub(super) site: Option<SiteRef>,
    /// Set unless it is a Pages domain, which also is the only one whose record Cloudflare does not create.
    pub(super) zone: Option<Key>,
    pub(super) is_attached: bool,
    /// Whether its spec takes it offline.
    pub(super) is_disabled: bool,
    /// Whether somebody has done so in Cloudflare.
    pub(super) is_offline: bool,
}

/// The Worker, project or bucket behind a custom domain or a Worker route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SiteRef {
    Resource(MemberId),
    Named(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Private {
    pub(super) address: String,
    pub(super) tunnel: Option<Key>,
    pub(super) virtual_network: Option<String>,
}

impl ResourceFacts {
    /// Returns `None` for a resource that is on no host's way, and that none waits for.
    #[must_use]
    pub fn of(kind: &'static Kind, key: &Key, resource: &Resource) -> Option<Self> {
        let details = match details(kind, resource) {
            Some(details) => details,
            None if kind.name == PUBLISHER_KIND || kind.is_referenced() => Details::Other,
            None => return None,
        };
        let problem = Problem::of(kind, resource).map(Box::new);
        Some(Self {
            id: MemberId::new(kind, key.clone()),
            problem,
            standby: Standby::of(resource).map(Box::new),
            details,
        })
    }

    /// Whether a change from `before` to `after` may change the [warning](super::declared::login_warnings) of this application.
    #[must_use]
    pub fn is_login_affected(&self, before: Option<&Self>, after: Option<&Self>) -> bool {
        let Details::Application(application) = &self.details else { return false };
        let is_covered = |name: &str| application.addresses.iter().any(|address| split(address).0 == name);
        [before, after].into_iter().flatten().any(|other| match other.proxying() {
            Some((host, _)) => is_covered(host),
            None => other.may_affect_login(),
        })
    }

    /// Whether it is an application with an address at this host.
    #[must_use]
    pub fn is_login_for(&self, host: &str) -> bool {
        let Details::Application(application) = &self.details else { return false };
        application.addresses.iter().any(|address| matches_pattern(split(address).0, host, '.'))
    }

    /// Whether a change from `before` to `after` may change the warning of any application.
    #[must_use]
    pub fn may_affect_logins(before: Option<&Self>, after: Option<&Self>) -> bool {
        fn part(facts: Option<&ResourceFacts>) -> (Option<(&str, bool)>, Option<&Details>) {
            let Some(facts) = facts else { return (None, None) };
            (facts.proxying(), facts.may_affect_login().then_some(&facts.details))
        }
        part(before) != part(after)
    }

    /// Whether it is a policy, a group or a provider through which a stranger may enter, or that may keep everybody out.
    fn may_affect_login(&self) -> bool {
        match &self.details {
            Details::Policy(_, policy) => policy.rules.may_cause_warning(),
            Details::Group(_, group) => group.rules.may_cause_warning(),
            Details::Provider(_, method) => *method != LoginMethod::Closed,
            _ => false,
        }
    }

    /// Whether its object in Cloudflare matches its spec.
    pub(super) fn is_in_sync(&self) -> bool {
        self.standing() == Standing::InSync
    }

    pub(super) fn standing(&self) -> Standing {
        self.problem.as_ref().map_or(Standing::InSync, |problem| problem.standing)
    }

    /// Returns the host of an unproxied record or of a load balancer, and whether its requests pass Cloudflare's proxy.
    pub(super) fn proxying(&self) -> Option<(&str, bool)> {
        match &self.details {
            Details::Record(record) if self.is_in_sync() && !record.is_proxied => Some((&record.name, false)),
            Details::Balancer(balancer) if balancer.is_serving => {
                Some((&balancer.host, !self.is_in_sync() || balancer.is_proxied != Some(false)))
            }
            _ => None,
        }
    }
}

/// The first resource of the kind `wanted` that a resource references.
fn target(kind: &Kind, resource: &Resource, wanted: &str) -> Option<Key> {
    let mut references = kind.references.iter().filter(|reference| reference.kind == wanted);
    references.find_map(|reference| Some(reference.targets(resource).next()?.1))
}

fn details(kind: &'static Kind, resource: &Resource) -> Option<Details> {
    let (spec, namespace) = (&resource.spec, resource.metadata.namespace.as_str());
    let id = || resource.status_str(kind.identity.status).map(str::to_owned);
    let host = || (kind.hooks.exposure.serves)(resource, &Resource::default()).pop();
    Some(match kind.name {
        RECORD_KIND => Details::Record(record(kind, resource, &host()?)),
        TUNNEL_KIND => Details::Tunnel(Box::new(Tunnel {
            name: as_text(&spec["name"]).to_owned(),
            id: resource.status_str("/tunnelID").map(str::to_owned),
            status: resource.status_str("/status").map(str::to_owned),
            is_status_stale: is_paused(resource) || resource.is_deleting(),
            asks_for_cloudflared: (kind.hooks.tenancy.asks_for_cloudflared)(spec),
            is_taken: resource.annotation(names::TUNNEL_TAKEN).is_some(),
            kept_hosts: resource.annotation(names::KEPT_HOSTS).unwrap_or_default().to_owned(),
        })),
        CONFIGURATION_KIND => Details::Configuration(Box::new(configuration(kind, resource)?)),
        POOL_KIND => Details::Pool(Box::new(pool(resource, id()))),
        APPLICATION_KIND => Details::Application(Box::new(application(resource))),
        POLICY_KIND => {
            let title = format!("{POLICY_KIND} {}", resource.key());
            Details::Policy(id(), Arc::new(Policy::read(title, spec, namespace)))
        }
        GROUP_KIND => {
            let title = format!("{GROUP_KIND} {}", resource.key());
            Details::Group(id(), Arc::new(Group { title, rules: Rules::read(spec, namespace) }))
        }
        PROVIDER_KIND => Details::Provider(id(), LoginMethod::read(spec)),
        CUSTOM_HOSTNAME_KIND => Details::CustomHostname(Box::new(CustomHostname::of(resource))),
        SETTINGS_KIND if resource.has_reason(kind.identity.conflict) => return None,
        SETTINGS_KIND => Details::FallbackOrigin {
            zone: target(kind, resource, zone_kind())?,
            origin: spec["fallbackOrigin"].as_str()?.to_owned(),
        },
        name if name == zone_kind() => Details::Zone {
            name: canonical(as_text(&spec["name"])).into(),
            account: as_text(&spec["accountRef"]["name"]).into(),
            zone: Box::new(zone(resource)),
        },
        _ if kind.overrides_records => Details::Balancer(Box::new(balancer(resource))),
        _ if is_attachment(kind) => Details::Attachment(Box::new(attachment(kind, resource, host()?))),
        _ if kind.hooks.tenancy.reach.is_some() => Details::Private(Box::new(Private {
            address: host()?,
            tunnel: target(kind, resource, TUNNEL_KIND),
            virtual_network: resource.spec_str("/virtualNetworkRef/name").map(str::to_owned),
        })),
        name => Details::Site(Box::new(SiteResource::of(Product::of(name)?, kind, resource))),
    })
}

pub(super) fn zone(resource: &Resource) -> Zone {
    let is_partial = resource.spec["type"] == "partial";
    let servers = as_items(&resource.status["cloudflareMetadata"]["nameServers"]);
    let state = match resource.status_str("/status") {
        _ if matches!(finding::of_resource(resource), Some((Remark::ZonePaused, _))) => ZoneState::Paused,
        None | Some("active") => ZoneState::Active,
        Some(status) => ZoneState::Pending {
            status: status.to_owned(),
            name_servers: servers.iter().map(|server| as_text(server).to_owned()).collect(),
        },
    };
    let listed = resource.annotation(names::EDGE_CERTIFICATES).unwrap_or_default().split([',', ' ', '\n']);
    let certificates = listed.filter(|name| !name.is_empty()).map(canonical).collect();
    Zone { state, is_partial, has_id: resource.status_str("/zoneID").is_some(), certificates }
}

fn record(kind: &Kind, resource: &Resource, name: &str) -> DeclaredRecord {
    let content = resource.spec_str("/content").or(resource.status_str("/content")).unwrap_or_default();
    let target = match target(kind, resource, TUNNEL_KIND) {
        Some(tunnel) => Target::Tunnel(tunnel),
        None if resource.spec["ignoreContentChanges"] == true => {
            Target::Address("set by another updater".into())
        }
        None if resource.spec["type"] == "CNAME" => Target::Name(canonical(content).into()),
        None => Target::Address(content.into()),
    };
    let is_proxied = resource.spec["proxied"].as_bool().unwrap_or(matches!(target, Target::Tunnel(_)));
    let is_absolute = as_text(&resource.spec["name"]).ends_with('.');
    let zone = self::target(kind, resource, zone_kind());
    DeclaredRecord { name: name.into(), is_absolute, zone, target, is_proxied }
}

fn configuration(kind: &Kind, resource: &Resource) -> Option<Configuration> {
    let read = |rule: &Value| {
        let (host, service) = (as_text(&rule["hostname"]), as_text(&rule["service"]));
        WrittenRule::new(host, rule["path"].as_str(), service, &rule["originRequest"])
    };
    let last = WrittenRule::new("", None, as_text(&resource.spec["defaultService"]), &Value::Null);
    Some(Configuration {
        tunnel: target(kind, resource, TUNNEL_KIND)?,
        rules: as_items(&resource.spec["ingress"]).iter().map(read).chain([last]).collect(),
        is_beaten: resource.has_reason(Reason::TunnelAlreadyConfigured),
    })
}

fn balancer(resource: &Resource) -> Balancer {
    let spec = &resource.spec;
    let pool = |entry: &Value| Reference::read(entry, "poolRef", &resource.metadata.namespace);
    Balancer {
        host: canonical(as_text(&spec["name"])),
        is_serving: resource.status["cloudflareMetadata"]["enabled"] == true,
        enabled: spec["enabled"].as_bool(),
        is_proxied: Some(spec["proxied"] != false),
        takes_first: spec["steeringPolicy"].as_str().is_none_or(|policy| policy == "off"),
        pools: as_items(&spec["defaultPools"]).iter().map(pool).collect(),
        fallback: pool(&spec["fallbackPool"]),
    }
}

fn pool(resource: &Resource, id: Option<String>) -> Pool {
    let gets_requests =
        |origin: &&Value| origin["enabled"] != false && origin["weight"].as_f64() != Some(0.0);
    let read = |origin: &Value| {
        let place = match (origin["tunnelRef"]["name"].as_str(), origin["tunnelName"].as_str()) {
            (Some(name), _) => PoolOrigin::Tunnel(Key::new(&resource.metadata.namespace, name)),
            (None, Some(name)) => PoolOrigin::TunnelNamed(name.to_owned()),
            (None, None) => PoolOrigin::Address(canonical(as_text(&origin["address"]))),
        };
        (place, origin["host"].as_str().map(canonical))
    };
    Pool {
        id,
        is_drained: resource.status["cloudflareMetadata"]["enabled"] == false,
        is_healthy: resource.status["healthy"].as_bool(),
        may_have_healthy_origin: resource.spec["minimumOrigins"].as_u64().is_some_and(|needed| needed > 1),
        has_monitor: resource.spec.get("monitorRef").is_some(),
        origins: as_items(&resource.spec["origins"]).iter().filter(gets_requests).map(read).collect(),
    }
}

fn application(resource: &Resource) -> Application {
    let destinations = as_items(&resource.spec["destinations"]).iter().map(|destination| &destination["uri"]);
    let stored = as_items(&resource.status["cloudflareMetadata"]["domains"]);
    let addresses = destinations.chain([&resource.spec["domain"]]).chain(stored).filter_map(Value::as_str);
    Application {
        addresses: addresses.map(str::to_ascii_lowercase).collect(),
        account: as_text(&resource.spec["accountRef"]["name"]).to_owned(),
        audience: resource.status_str("/aud").map(str::to_owned),
        policies: Arc::new(Policies::of(resource)),
        is_open_on_purpose: resource.annotation(names::OPEN_LOGIN) == Some("true"),
        is_observed: forbids_writes(resource.annotation(names::MANAGEMENT_POLICY)),
    }
}

fn attachment(kind: &Kind, resource: &Resource, host: String) -> Attachment {
    let mut references = kind.references.iter().filter(|reference| reference.kind != zone_kind());
    let site = references.find_map(|reference| match reference.plain_name(resource) {
        Some(name) => Some(SiteRef::Named(name.to_owned())),
        None => Some(SiteRef::Resource(MemberId {
            kind: reference.kind,
            key: reference.targets(resource).next()?.1,
        })),
    });
    let path = resource.spec_str("/pattern").map(|pattern| {
        let (_, path) = split(pattern.split_once("://").map_or(pattern, |(_, rest)| rest));
        if path.is_empty() { "/" } else { path }.to_owned()
    });
    Attachment {
        host,
        path,
        is_http_only: as_text(&resource.spec["pattern"]).starts_with("http://"),
        site,
        zone: target(kind, resource, zone_kind()),
        is_attached: kind.shown_id(resource).is_some(),
        is_disabled: (kind.hooks.tenancy.withdraws)(&resource.spec),
        is_offline: finding::has_remark(resource, Remark::DomainDisabled),
    }
}
