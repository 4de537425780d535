//! Traces a request through the simulated edge: from hostname to zone, DNS record, tunnel, rule and Service.
//!
//! The `response` module formats the result.

use kinds::cloudflared::{AddressError, Configuration, ValidationError};
use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use kinds::listing::abridged;
use kinds::names::ingress::TUNNEL_DOMAIN;
use sandbox::cloudflare::Cloudflare;
use sandbox::kubernetes::ApiServer;
use serde_json::{Map, Value};

use super::origin::{Missing, ServicePort, Target};
use super::request::{BadRequest, EdgeRequest};
use super::{balancer, dns};

/// The record types that resolve a hostname to an address.
const ADDRESSES: [&str; 3] = ["CNAME", "A", "AAAA"];

/// The `config_src` of a tunnel whose configuration is stored in Cloudflare.
const FROM_CLOUDFLARE: &str = "cloudflare";

/// The maximum number of hostnames suggested when the requested one is not found.
const HOSTS_SHOWN: usize = 20;

/// The objects that a request matched, up to the step at which routing ended.
#[derive(Debug)]
pub(super) struct Route {
    pub(super) asked: EdgeRequest,
    pub(super) zone: Option<Value>,
    pub(super) record: Option<Value>,
    pub(super) tunnel: Option<Value>,
    pub(super) rule: Option<MatchedRule>,
    pub(super) service: Option<ServicePort>,
    /// Additional remarks for the user.
    pub(super) notes: Vec<String>,
    pub(super) end: End,
}

/// The tunnel rule that matches a request.
#[derive(Debug)]
pub(super) struct MatchedRule {
    /// The 0-based index in the configuration.
    pub(super) index: usize,
    pub(super) of: usize,
    /// The rule as written in the configuration.
    pub(super) rule: Value,
    pub(super) service: String,
    /// The tunnel's `originRequest` settings, overridden by those of the rule.
    pub(super) origin: Map<String, Value>,
}

/// The outcome of routing a request.
#[derive(Debug)]
pub(super) enum End {
    /// The request has no usable host or path.
    Unasked(BadRequest),
    /// No zone contains the host.
    NoZone,
    /// The zone has no record for the host.
    NoRecord,
    /// The host has records, but only of these types, none of which gives an address.
    NoAddress(Vec<String>),
    /// The record is not proxied, so clients bypass the edge.
    DnsOnly,
    /// The record is proxied to an origin that is not a tunnel.
    Elsewhere,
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
    /// The rule points to a host outside the cluster.
    Outside,
    /// cloudflared handles the request itself.
    Cloudflared,
    /// The request would reach its origin only with an Access token.
    Protected,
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
            tunnel: None,
            rule: None,
            service: None,
            notes: Vec::new(),
            end,
        }
    }

    pub(super) fn walk(kubernetes: &ApiServer, cloudflare: &Cloudflare, asked: EdgeRequest) -> Self {
        let mut way = Self { asked, ..Self::empty_route(End::Reached) };
        if way.asked.had_capitals {
            way.notes.push(
                "the host was converted to lower case, as browsers do: cloudflared would not match upper case"
                    .to_owned(),
            );
        }
        let steps = way.find_record(cloudflare).and_then(|()| way.find_tunnel(cloudflare));
        let steps =
            steps.and_then(|()| way.find_rule(cloudflare)).and_then(|hit| way.find_origin(kubernetes, hit));
        match steps {
            Ok(()) => {}
            Err(end) => {
                if matches!(end, End::NoZone | End::NoRecord) {
                    way.suggest_hosts(cloudflare);
                }
                way.end = end;
            }
        }
        // cloudflared ignores `access` in the settings of the whole tunnel.
        let access = way.rule.as_ref().map(|hit| member(member(&hit.rule, "originRequest"), "access"));
        if way.end.status() == 200 && access.is_some_and(|access| *member(access, "required") == true) {
            way.end = End::Protected;
        }
        way
    }

    fn find_record(&mut self, cloudflare: &Cloudflare) -> Result<(), End> {
        let host = self.asked.host.clone();
        let zone = dns::zone_of(cloudflare.zones(), &host).ok_or(End::NoZone)?;
        let (id, name) = (text(&zone, "id").to_owned(), text(&zone, "name").to_owned());
        let status = text(&zone, "status");
        if status != "active" {
            self.notes.push(format!(
                "the zone is {status}, not active: it resolves only after the registrar delegates it to Cloudflare"
            ));
        }
        let is_paused = zone["paused"] == true;
        self.zone = Some(zone);
        let mut answering = dns::answering(cloudflare.records(&id), &name, &host);
        let address = answering.iter().find(|record| ADDRESSES.contains(&text(record, "type")));
        if let Some((record, note)) =
            balancer::answering(cloudflare, &id, &host, address.map_or("", |it| text(it, "name")))
        {
            answering = vec![record];
            self.notes.push(note);
        }
        let kinds: Vec<String> = answering.iter().map(|record| text(record, "type").to_owned()).collect();
        let Some(record) = answering.into_iter().find(|record| ADDRESSES.contains(&text(record, "type")))
        else {
            return Err(if kinds.is_empty() { End::NoRecord } else { End::NoAddress(kinds) });
        };
        let is_proxied = record["proxied"] == true && !is_paused;
        if is_paused {
            self.notes.push(
                "the zone is paused: Cloudflare serves its DNS records but proxies no traffic".to_owned(),
            );
        }
        self.record = Some(record);
        if is_proxied { Ok(()) } else { Err(End::DnsOnly) }
    }

    /// Returns the ID of the tunnel that the record points at, directly or through other CNAMEs of the zone's account.
    fn follow_aliases(&mut self, cloudflare: &Cloudflare) -> Option<String> {
        let (mut record, account) = (self.record.clone()?, self.zone.as_ref()?["account"]["id"].clone());
        let zones =
            Vec::from_iter(cloudflare.zones().into_iter().filter(|zone| zone["account"]["id"] == account));
        let mut aliases = Vec::new();
        while tunnel_of(&record).is_none() {
            let alias = canonical(text(&record, "content"));
            if record["type"] != "CNAME" || aliases.contains(&alias) {
                return None;
            }
            let zone = dns::zone_of(zones.clone(), &alias)?;
            let answering =
                dns::answering(cloudflare.records(text(&zone, "id")), text(&zone, "name"), &alias);
            record = answering.into_iter().find(|record| record["type"] == "CNAME")?;
            aliases.push(alias);
        }
        if !aliases.is_empty() {
            self.notes.push(format!("the record leads to the tunnel through {}", aliases.join(", ")));
        }
        tunnel_of(&record)
    }

    fn find_tunnel(&mut self, cloudflare: &Cloudflare) -> Result<(), End> {
        let id = self.follow_aliases(cloudflare).ok_or(End::Elsewhere)?;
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
            _ => Err(End::NoConnection),
        }
    }

    fn find_rule(&mut self, cloudflare: &Cloudflare) -> Result<MatchedRule, End> {
        let tunnel = self.tunnel.as_ref().ok_or(End::NoConfiguration)?;
        let config = cloudflare.tunnel_configuration(text(tunnel, "id"));
        if config.as_ref().map_or(text(tunnel, "config_src"), |it| text(it, "source")) != FROM_CLOUDFLARE {
            self.notes.push(
                "the tunnel uses cloudflared's local configuration file, unless a configuration is stored in Cloudflare"
                    .to_owned(),
            );
        }
        let config = config.ok_or(End::NoConfiguration)?;
        let config = &config["config"];
        let configuration = Configuration::read(config).map_err(End::Refused)?;
        let url = format!("https://{}{}", self.asked.host, self.asked.path);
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

    fn find_origin(&mut self, kubernetes: &ApiServer, hit: MatchedRule) -> Result<(), End> {
        let status = hit.service.strip_prefix("http_status:").and_then(|code| code.parse().ok());
        let target = Target::read(&hit.service, kubernetes);
        self.rule = Some(hit);
        if let Some(status) = status {
            return Err(End::Status(status));
        }
        match target {
            Target::Cloudflared => Err(End::Cloudflared),
            Target::Outside => Err(End::Outside),
            Target::Service(service) => {
                let looked = service.look(kubernetes);
                self.service = Some(service);
                self.notes.extend(looked.map_err(End::Missing)?);
                Ok(())
            }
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

/// Looks up a JSON field case-insensitively, as cloudflared does.
pub(super) fn member<'v>(value: &'v Value, name: &str) -> &'v Value {
    let found = value.as_object().and_then(|map| map.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)));
    found.map_or(&Value::Null, |(_, value)| value)
}
