//! Traces a request through the simulated edge: from hostname to zone, DNS record, login, tunnel, rule, ingress
//! controller and Service.
//!
//! The `response` module formats the result.

use kinds::cloudflared::{AddressError, Configuration, ValidationError};
use kinds::json::{as_items, text};
use kinds::listing::abridged;
use kinds::names::ingress::TUNNEL_DOMAIN;
use sandbox::cloudflare::Cloudflare;
use serde_json::{Map, Value};

use super::access::{self, Entry, Login};
use super::addresses::GivenAddress;
use super::balancer::Choice;
use super::controller::{Controller, Passage};
use super::dns::Chain;
use super::objects::Objects;
use super::origin::{Missing, ServicePort, Target};
use super::people::Door;
use super::request::{BadRequest, EdgeRequest};
use super::{balancer, customer, dns, product};

/// The `config_src` of a tunnel whose configuration is stored in Cloudflare.
const FROM_CLOUDFLARE: &str = "cloudflare";

/// The maximum number of hostnames suggested when the requested one is not found.
const HOSTS_SHOWN: usize = 20;

/// The objects that a request matched, up to the step at which routing ended.
#[derive(Debug)]
pub struct Route {
    pub(super) asked: EdgeRequest,
    pub(crate) zone: Option<Value>,
    pub record: Option<Value>,
    /// The choice of the load balancer that answers in place of DNS.
    pub(crate) balancer: Option<Choice>,
    /// The Access application that decides the request.
    pub login: Option<Login>,
    /// The Zero Trust organization of the zone's account, or null.
    pub(super) organization: Value,
    pub(crate) tunnel: Option<Value>,
    pub rule: Option<MatchedRule>,
    /// The ingress controller that the rule leads to.
    pub controller: Option<Passage>,
    /// The Service that the rule names, or that the controller has chosen.
    pub service: Option<ServicePort>,
    /// Additional remarks for the user.
    pub(super) notes: Vec<String>,
    /// What an anonymous visitor gets.
    pub(super) end: End,
    /// If that is [`End::Protected`], what a visitor gets who may log in.
    pub(super) behind: Option<End>,
    /// Whether a tunnel without a cloudflared counts as connected.
    assumes_connection: bool,
}

/// The tunnel rule that matches a request.
#[derive(Debug)]
pub struct MatchedRule {
    /// The 0-based index in the configuration.
    pub(crate) index: usize,
    pub(crate) of: usize,
    /// The rule as written in the configuration.
    pub(super) rule: Value,
    pub service: String,
    /// The tunnel's `originRequest` settings, overridden by those of the rule.
    pub origin: Map<String, Value>,
}

/// The outcome of routing a request.
#[derive(Debug)]
pub enum End {
    /// The request has no usable host or path.
    Unasked(BadRequest),
    /// No zone contains the host.
    NoZone,
    /// The zone has no record for the host.
    NoRecord,
    /// The host has records, but only of these types, none of which gives an address.
    NoAddress(Vec<String>),
    /// The NS records of this name leave the host to other name servers.
    Delegated(String),
    /// The host's CNAMEs lead through these names in a circle.
    Circle { names: Vec<String>, is_proxied: bool },
    /// The record is not proxied, so clients bypass the edge.
    DnsOnly,
    /// The record is proxied to an origin that is not a tunnel.
    Elsewhere,
    /// The request leaves for the Worker, Pages project or R2 bucket that the text names.
    Product(String),
    /// The host is an address of that Worker, Pages project or R2 bucket, which is turned off.
    TurnedOff(String),
    /// The load balancer has no enabled pool with an enabled origin.
    NoPool,
    /// The load balancer has only an unhealthy origin left.
    Unhealthy,
    /// The load balancer's origin is itself a proxied hostname, which the sandbox does not follow.
    Unsupported,
    /// The record points to a tunnel that never existed.
    NoTunnel(String),
    /// The tunnel was deleted.
    Deleted,
    /// The tunnel and the zone belong to different accounts.
    Foreign,
    /// No cloudflared is connected to the tunnel.
    NoConnection,
    /// The tunnel has no configuration.
    NoConfiguration,
    /// cloudflared would reject the tunnel's configuration.
    Refused(ValidationError),
    /// The path cannot be decoded.
    Path(AddressError),
    /// The rule returns a fixed HTTP status.
    Status(u16),
    /// The rule's Service or port does not exist.
    Missing(Missing),
    /// The rule's Service has EndpointSlices, but no ready endpoint.
    NoEndpoints,
    /// The ingress controller has no Ingress for the request.
    NoIngress,
    /// The Ingress that the controller has chosen lacks its Service, its port or a ready endpoint.
    NoBackend,
    /// The rule points to a host outside the cluster.
    Outside,
    /// cloudflared handles the request itself.
    Cloudflared,
    /// Access, or the rule's token check, stops an anonymous visitor.
    Protected,
    /// The organization requires an Access application, and none covers the request.
    Unmatched,
    /// The application has no policy that could admit anyone.
    Denied,
    /// cloudflared refuses the request, because Access gives it no token that the rule accepts.
    TokenRefused,
    /// cloudflared cannot verify the token, because the rule names this team and not the organization's.
    OtherTeam(String),
    /// The request reaches a Service.
    Reached,
}

impl Route {
    pub(super) fn empty_route(end: End) -> Self {
        let asked = EdgeRequest::default();
        Self {
            asked,
            zone: None,
            record: None,
            balancer: None,
            login: None,
            organization: Value::Null,
            tunnel: None,
            rule: None,
            controller: None,
            service: None,
            notes: Vec::new(),
            end,
            behind: None,
            assumes_connection: false,
        }
    }

    pub(crate) fn walk(kubernetes: &dyn Objects, cloudflare: &Cloudflare, asked: EdgeRequest) -> Self {
        Self { asked, ..Self::empty_route(End::Reached) }.complete(kubernetes, cloudflare)
    }

    /// Like [`Self::walk`], as if every tunnel had a cloudflared.
    pub fn walk_connected(kubernetes: &dyn Objects, cloudflare: &Cloudflare, asked: EdgeRequest) -> Self {
        Self { asked, assumes_connection: true, ..Self::empty_route(End::Reached) }
            .complete(kubernetes, cloudflare)
    }

    fn complete(self, kubernetes: &dyn Objects, cloudflare: &Cloudflare) -> Self {
        let mut way = self;
        if way.asked.had_capitals {
            way.notes.push(
                "the host was converted to lower case, as browsers do: cloudflared would not match upper case"
                    .to_owned(),
            );
        }
        let end = way.follow(kubernetes, cloudflare).err().unwrap_or(End::Reached);
        if matches!(end, End::NoZone | End::NoRecord) {
            way.suggest_hosts(cloudflare);
        }
        let end = way.with_health(end);
        (way.end, way.behind) = way.with_login(end);
        way
    }

    /// Who may enter.
    pub fn entry(&self) -> Entry {
        self.login.as_ref().map_or(Entry::Public, |login| login.entry)
    }

    /// The policies of the application that decides the request, unless it needs no login.
    pub(crate) fn door(&self, cloudflare: &Cloudflare) -> Option<Door> {
        let login = self.login.as_ref().filter(|login| login.entry != Entry::Public)?;
        Door::of(cloudflare, &login.id)
    }

    /// What a visitor gets who may log in.
    pub fn outcome(&self) -> &End {
        self.behind.as_ref().unwrap_or(&self.end)
    }

    /// The host that the tunnel's rules see, which the origin of a load balancer can replace.
    pub(crate) fn origin_host(&self) -> &str {
        self.balancer.as_ref().and_then(Choice::host_header).unwrap_or(&self.asked.host)
    }

    /// Follows the request as if neither a login nor a health check could stop it.
    fn follow(&mut self, kubernetes: &dyn Objects, cloudflare: &Cloudflare) -> Result<(), End> {
        self.find_given_address(cloudflare)?;
        let chain = self.find_record(cloudflare)?;
        self.find_login(cloudflare)?;
        self.find_product(cloudflare)?;
        self.find_tunnel(cloudflare, chain)?;
        let hit = self.find_rule(cloudflare)?;
        self.find_origin(kubernetes, hit)
    }

    /// Applies the state of the load balancer's origin. An error further on stays, because it is the more precise cause.
    ///
    /// Docs, `load-balancing/understand-basics/health-details`: Cloudflare sends the request to an unhealthy fallback
    /// pool too. No source says what such an origin answers, so it is taken to fail.
    fn with_health(&self, end: End) -> End {
        let Some(choice) = &self.balancer else { return end };
        let Some(origin) = &choice.origin else {
            return if matches!(end, End::Product(_) | End::Unmatched) { end } else { End::NoPool };
        };
        match end {
            End::Reached | End::Outside | End::Cloudflared | End::Elsewhere if origin["healthy"] == false => {
                End::Unhealthy
            }
            end => end,
        }
    }

    /// Returns what an anonymous visitor gets, and what lies behind that if it is a refusal.
    fn with_login(&self, end: End) -> (End, Option<End>) {
        match (self.entry(), self.token_error()) {
            (Entry::Nobody, _) => (End::Protected, Some(End::Denied)),
            (_, Some(error)) => (End::Protected, Some(error)),
            (Entry::Anybody | Entry::Login, None) => (End::Protected, Some(end)),
            (Entry::Public, None) => (end, None),
        }
    }

    /// Returns why cloudflared does not accept the token that the deciding application issues, if the rule requires one.
    ///
    /// cloudflared, `ingress/middleware/jwtvalidator.go`: it needs a token, then verifies the issuer by the rule's team
    /// name, and then looks for one of the rule's audiences.
    fn token_error(&self) -> Option<End> {
        // `access` in the settings of the whole tunnel has no effect (cloudflared, `ingress/ingress.go`).
        let access = member(member(&self.rule.as_ref()?.rule, "originRequest"), "access");
        if *member(access, "required") != true {
            return None;
        }
        let Some(audience) = self.login.as_ref().and_then(|login| login.audience.as_deref()) else {
            return Some(End::TokenRefused);
        };
        let team = member(access, "teamName").as_str().unwrap_or_default();
        if self.organization["auth_domain"] != format!("{team}.cloudflareaccess.com") {
            return Some(End::OtherTeam(team.to_owned()));
        }
        let is_accepted = as_items(member(access, "audTag")).iter().any(|tag| tag == audience);
        (!is_accepted).then_some(End::TokenRefused)
    }

    /// Ends the request if its host is an address that Cloudflare gives to a Worker, a Pages project or a bucket.
    fn find_given_address(&mut self, cloudflare: &Cloudflare) -> Result<(), End> {
        let Some(address) = GivenAddress::at(cloudflare, &self.asked.host) else { return Ok(()) };
        if !address.is_on {
            return Err(End::TurnedOff(address.product));
        }
        if address.passes_access {
            self.login = Login::deciding(cloudflare, &address.account, &self.asked);
        }
        Err(End::Product(address.product))
    }

    /// Finds the host's record, and returns where it leads if the request reaches Cloudflare's proxy.
    fn find_record(&mut self, cloudflare: &Cloudflare) -> Result<Chain, End> {
        let (zone, host) = match customer::entry(cloudflare, &self.asked.host) {
            Some((zone, origin)) => {
                self.notes
                    .push(format!("it is a custom hostname, whose requests follow the record of {origin}"));
                (zone, origin)
            }
            None => {
                let host = self.asked.host.clone();
                (dns::zone_of(cloudflare, cloudflare.zones(), &host).ok_or(End::NoZone)?, host)
            }
        };
        let zone = &*self.zone.insert(zone);
        let (id, status) = (text(zone, "id"), text(zone, "status"));
        // Cloudflare proxies only active zones (docs, `dns/zone-setups/reference/domain-status`). The edge serves the
        // others too, because no registrar activates a zone in the sandbox.
        if status != "active" {
            self.notes.push(format!(
                "the zone is {status}, not active: it resolves only after the registrar delegates it to Cloudflare"
            ));
        }
        let records = cloudflare.records(id);
        if let Some(name) = dns::delegation(&records, text(zone, "name"), &host) {
            return Err(End::Delegated(name.to_owned()));
        }
        let mut answering = dns::answering(records, text(zone, "name"), &host);
        let record_name = dns::address(&answering).map_or("", |record| text(record, "name"));
        self.balancer = balancer::choose(cloudflare, id, &host, record_name);
        if let Some(choice) = &self.balancer {
            answering = vec![choice.record()];
            self.notes.push(choice.note());
        }
        let Some(record) = dns::address(&answering) else {
            let kinds = Vec::from_iter(answering.iter().map(|record| text(record, "type").to_owned()));
            return Err(if kinds.is_empty() { End::NoRecord } else { End::NoAddress(kinds) });
        };
        let chain = Chain::of(cloudflare, text(&zone["account"], "id"), record);
        // The edge does not follow a load balancer to a proxied origin.
        let mut is_proxied =
            if self.balancer.is_some() { record["proxied"] == true } else { chain.is_proxied };
        // Docs, `fundamentals/manage-domains/pause-cloudflare`.
        if zone["paused"] == true {
            is_proxied = false;
            self.notes.push(
                "the zone is paused: Cloudflare serves its DNS records but proxies no traffic".to_owned(),
            );
        }
        if is_proxied && record["proxied"] != true {
            self.notes.push("the request is proxied, because the record leads to a proxied one".to_owned());
        }
        self.record = Some(record.clone());
        if is_proxied {
            Ok(chain)
        } else if chain.is_circle {
            Err(End::Circle { names: chain.aliases, is_proxied })
        } else {
            Err(End::DnsOnly)
        }
    }

    fn find_login(&mut self, cloudflare: &Cloudflare) -> Result<(), End> {
        let Some(zone) = &self.zone else { return Ok(()) };
        let account = text(&zone["account"], "id");
        self.login = Login::deciding(cloudflare, account, &self.asked);
        self.organization = cloudflare.access_organization(account).unwrap_or_default();
        if self.login.is_none() && access::requires_application(&self.organization, text(zone, "name")) {
            return Err(End::Unmatched);
        }
        Ok(())
    }

    /// Ends the request if something in Cloudflare takes it before the record's target does.
    fn find_product(&self, cloudflare: &Cloudflare) -> Result<(), End> {
        let (Some(zone), Some(record)) = (&self.zone, &self.record) else { return Ok(()) };
        if let Some(product) = product::answering(cloudflare, text(zone, "id"), record, &self.asked) {
            return Err(End::Product(product));
        }
        if self.balancer.is_some() && balancer::is_proxied(cloudflare, text(record, "content")) {
            return Err(End::Unsupported);
        }
        Ok(())
    }

    /// Docs, `cloudflare-tunnel/routing-to-tunnel/dns`: a tunnel serves only the records of its own account, and only
    /// while it runs.
    fn find_tunnel(&mut self, cloudflare: &Cloudflare, chain: Chain) -> Result<(), End> {
        if chain.is_circle {
            return Err(End::Circle { names: chain.aliases, is_proxied: true });
        }
        let id = tunnel_of(&chain.last).ok_or(End::Elsewhere)?;
        if !chain.aliases.is_empty() {
            self.notes.push(format!("the record leads to the tunnel through {}", chain.aliases.join(", ")));
        }
        let tunnel = cloudflare.tunnels().into_iter().find(|tunnel| text(tunnel, "id") == id);
        let tunnel = tunnel.ok_or(End::NoTunnel(id))?;
        let account = self.zone.as_ref().map(|zone| text(&zone["account"], "id").to_owned());
        let is_foreign = account.as_deref() != Some(text(&tunnel, "account_tag"));
        let is_deleted = !tunnel["deleted_at"].is_null();
        let status = text(&tunnel, "status").to_owned();
        self.tunnel = Some(tunnel);
        match status.as_str() {
            _ if is_foreign => Err(End::Foreign),
            _ if is_deleted => Err(End::Deleted),
            "healthy" | "degraded" => Ok(()),
            _ if self.assumes_connection => Ok(()),
            _ => Err(End::NoConnection),
        }
    }

    /// cloudflared, `ingress/ingress.go` and `ingress/rule.go`: the first rule wins whose host fits and whose expression
    /// occurs anywhere in the path. The rule's settings override those of the tunnel.
    fn find_rule(&mut self, cloudflare: &Cloudflare) -> Result<MatchedRule, End> {
        let tunnel = self.tunnel.as_ref().ok_or(End::NoConfiguration)?;
        let config = cloudflare.tunnel_configuration(text(tunnel, "id"));
        if config.as_ref().map_or(text(tunnel, "config_src"), |stored| text(stored, "source"))
            != FROM_CLOUDFLARE
        {
            self.notes.push(
                "the tunnel uses cloudflared's local configuration file, unless a configuration is stored in Cloudflare"
                    .to_owned(),
            );
        }
        let config = config.ok_or(End::NoConfiguration)?;
        let config = &config["config"];
        let configuration = Configuration::read(config).map_err(End::Refused)?;
        let url = format!("https://{}{}", self.origin_host(), self.asked.path);
        let index = configuration.rule_for_url(&url).map_err(End::Path)?;
        let rules = member(config, "ingress").as_array().map(Vec::as_slice).unwrap_or_default();
        let rule = rules.get(index).cloned().unwrap_or_default();
        let mut origin = Map::new();
        for settings in [member(config, "originRequest"), member(&rule, "originRequest")] {
            let settings = settings.as_object().into_iter().flatten().filter(|(_, value)| !value.is_null());
            origin.extend(settings.map(|(name, value)| (name.clone(), value.clone())));
        }
        let service = member(&rule, "service").as_str().unwrap_or_default().to_owned();
        Ok(MatchedRule { index, of: rules.len(), service, origin, rule })
    }

    fn find_origin(&mut self, kubernetes: &dyn Objects, hit: MatchedRule) -> Result<(), End> {
        let status = hit.service.strip_prefix("http_status:").and_then(|code| code.parse().ok());
        // In bastion mode the rule's address is not used (cloudflared, `ingress/ingress.go`).
        let is_bastion = hit.origin.get("bastionMode").is_some_and(|mode| *mode == true);
        let target = if is_bastion { Target::Cloudflared } else { Target::read(&hit.service, kubernetes) };
        self.rule = Some(hit);
        if let Some(status) = status {
            return Err(End::Status(status));
        }
        match target {
            Target::Cloudflared => Err(End::Cloudflared),
            Target::Outside => Err(End::Outside),
            Target::Service(service) => {
                let looked = service.look(kubernetes);
                let lacks_endpoints = service.lacks_endpoints(kubernetes);
                self.service = Some(service.clone());
                self.notes.extend(looked.map_err(End::Missing)?);
                if lacks_endpoints { Err(End::NoEndpoints) } else { self.find_ingress(kubernetes, service) }
            }
        }
    }

    /// Follows the request through the ingress controller, if the Service is one's.
    fn find_ingress(&mut self, kubernetes: &dyn Objects, service: ServicePort) -> Result<(), End> {
        let Some(controller) = Controller::behind(kubernetes, &service.namespace, &service.name) else {
            return Ok(());
        };
        // cloudflared, `ingress/origin_proxy.go`: `httpHostHeader` replaces the visitor's host.
        let header = self.rule.as_ref().and_then(|rule| rule.origin.get("httpHostHeader")?.as_str());
        let host = header.filter(|header| !header.is_empty()).unwrap_or(self.origin_host());
        let path =
            Configuration::path_of_url(&format!("https://{host}{}", self.asked.path)).map_err(End::Path)?;
        let ingresses = controller.ingresses(kubernetes);
        let chosen = controller.choose(kubernetes, &ingresses, host, &path);
        let name =
            |ingress: &Value| ["namespace", "name"].map(|field| text(&ingress["metadata"], field).to_owned());
        self.controller =
            Some(Passage { service, ingress: chosen.map(|chosen| name(chosen.ingress).into()) });
        self.service = chosen.and_then(|chosen| chosen.service(kubernetes));
        match (chosen, &self.service) {
            (None, _) => Err(End::NoIngress),
            (Some(_), Some(backend)) if !backend.lacks_endpoints(kubernetes) => Ok(()),
            (Some(_), _) => Err(End::NoBackend),
        }
    }

    /// Adds a note that lists the hostnames routed to a tunnel, in case the user mistyped one.
    fn suggest_hosts(&mut self, cloudflare: &Cloudflare) {
        let records = cloudflare.records_anywhere();
        let leads = |record: &&Value| record["proxied"] == true && tunnel_of(record).is_some();
        let hosts: Vec<&str> = records
            .iter()
            .map(|(_, record)| record)
            .filter(leads)
            .map(|record| text(record, "name"))
            .collect();
        self.notes.push(match hosts.is_empty() {
            true => "no host is routed to a tunnel yet".to_owned(),
            false => format!("hosts routed to a tunnel: {}", abridged(hosts.iter(), HOSTS_SHOWN, ", ")),
        });
    }
}

/// The ID of the tunnel that a record points at.
fn tunnel_of(record: &Value) -> Option<String> {
    let content = text(record, "content").to_ascii_lowercase();
    let id = content.trim_end_matches('.').strip_suffix(TUNNEL_DOMAIN)?.strip_suffix('.')?;
    (text(record, "type") == "CNAME").then(|| id.to_owned())
}

/// Looks up a JSON field case-insensitively, as Go's decoder does for cloudflared.
pub(super) fn member<'v>(value: &'v Value, name: &str) -> &'v Value {
    let found = value.as_object().and_then(|map| map.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)));
    found.map_or(&Value::Null, |(_, value)| value)
}
