//! Builds the simulated edge's HTTP response: the status code that Cloudflare or cloudflared would return, and a body
//! that explains the route as text or JSON.

use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use http::{HeaderName, HeaderValue, Response, StatusCode};
use kinds::names::edge::RAY_SUFFIX;
use kinds::names::ingress::TUNNEL_DOMAIN;
use serde_json::{Value, json};

use super::access::Entry;
use super::route::{End, MatchedRule, Route, member};

/// Cloudflare's error code and HTTP status for a tunnel that cannot be reached (docs,
/// `cloudflare-1xxx-errors/error-1033`). The page on a tunnel's DNS records names 1016 instead. No source gives a code for
/// a tunnel that is deleted or in another account.
const TUNNEL_ERROR: u16 = 1033;
const TUNNEL_STATUS: u16 = 530;

/// Cloudflare's error code for an origin that does not resolve (docs, `cloudflare-1xxx-errors/error-1016`), such as a load
/// balancer without a pool. The HTTP status is the same. No source names a circle of CNAMEs, but it does not resolve either.
const ORIGIN_ERROR: u16 = 1016;

/// Cloudflare's error code for a request without an Access application (docs,
/// `access-controls/access-settings/require-access-protection`). The page names no HTTP status.
const UNMATCHED_ERROR: u16 = 1050;

/// The width of the label column in the text body.
const NAMES: usize = 8;

impl End {
    /// The HTTP status code of the response.
    ///
    /// cloudflared answers 403 for a missing token or another audience (`ingress/middleware/jwtvalidator.go`), and 503
    /// without rules (`ingress/origin_service.go`). Every error becomes a 502 (`connection/http2.go`), including a token
    /// of another issuer (`proxy/proxy.go`). The other codes are the sandbox's own: 403 stands for the redirect to the
    /// login page, and 404 for a request that it cannot follow.
    pub fn status(&self) -> u16 {
        match self {
            Self::Unasked(unasked) => unasked.status(),
            Self::Path(_) => 400,
            Self::Protected | Self::Denied | Self::TokenRefused | Self::Unmatched => 403,
            Self::NoZone
            | Self::NoRecord
            | Self::NoAddress(_)
            | Self::Delegated(_)
            | Self::Circle { is_proxied: false, .. }
            | Self::DnsOnly
            | Self::Elsewhere
            | Self::TurnedOff(_)
            | Self::NoIngress
            | Self::Unsupported => 404,
            Self::NoTunnel(_)
            | Self::Deleted
            | Self::Foreign
            | Self::NoConnection
            | Self::NoPool
            | Self::Circle { is_proxied: true, .. } => TUNNEL_STATUS,
            Self::NoConfiguration | Self::Refused(_) | Self::Unhealthy | Self::NoBackend => 503,
            // A 1xx status is not a final response, so the request eventually fails.
            Self::Status(..200) => 502,
            Self::Status(status) => *status,
            Self::Missing(_) | Self::NoEndpoints | Self::OtherTeam(_) => 502,
            Self::Outside | Self::Cloudflared | Self::Reached | Self::Product(_) => 200,
        }
    }

    /// Whether the status stands for an answer of Cloudflare, and not for a request that the sandbox cannot follow.
    const fn is_simulated(&self) -> bool {
        !matches!(
            self,
            Self::Unasked(_)
                | Self::NoZone
                | Self::NoRecord
                | Self::NoAddress(_)
                | Self::Delegated(_)
                | Self::Circle { is_proxied: false, .. }
                | Self::DnsOnly
                | Self::Elsewhere
                | Self::Unsupported
        )
    }

    /// The error code that Cloudflare's error page would show.
    fn error(&self) -> Option<u16> {
        match self {
            Self::Status(_) => None,
            Self::NoPool | Self::Circle { is_proxied: true, .. } => Some(ORIGIN_ERROR),
            Self::Unmatched => Some(UNMATCHED_ERROR),
            _ => (self.status() == TUNNEL_STATUS).then_some(TUNNEL_ERROR),
        }
    }

    /// The value of `end` in the JSON body.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Unasked(_) => "unasked",
            Self::NoZone => "no-zone",
            Self::NoRecord => "no-record",
            Self::Delegated(_) => "delegated",
            Self::NoAddress(_) => "no-address",
            Self::Circle { .. } => "cname-circle",
            Self::DnsOnly => "dns-only",
            Self::Elsewhere => "elsewhere",
            Self::Product(_) => "product",
            Self::TurnedOff(_) => "turned-off",
            Self::NoPool => "no-pool",
            Self::Unhealthy => "unhealthy",
            Self::Unsupported => "unsupported",
            Self::NoTunnel(_) => "no-tunnel",
            Self::Deleted => "deleted-tunnel",
            Self::Foreign => "foreign-tunnel",
            Self::NoConnection => "no-connection",
            Self::NoConfiguration => "no-configuration",
            Self::Refused(_) => "refused-configuration",
            Self::Path(_) => "bad-path",
            Self::Status(_) => "status",
            Self::Missing(_) => "no-service",
            Self::NoEndpoints => "no-endpoints",
            Self::NoIngress => "no-ingress",
            Self::NoBackend => "no-backend",
            Self::Outside => "outside",
            Self::Cloudflared => "cloudflared",
            Self::Protected => "protected",
            Self::Unmatched => "no-application",
            Self::Denied => "denied",
            Self::OtherTeam(_) => "other-team",
            Self::TokenRefused => "token-refused",
            Self::Reached => "reached",
        }
    }
}

impl Route {
    /// Describes the outcome of the request and, where known, the fix.
    pub fn sentence(&self, end: &End) -> String {
        let host = &self.asked.host;
        let field = |value: &Option<Value>, name: &str| {
            value.as_ref().and_then(|value| value[name].as_str()).unwrap_or_default().to_owned()
        };
        let zone = field(&self.zone, "name");
        let content = field(&self.record, "content");
        let status = field(&self.tunnel, "status");
        let service = self.service.as_ref().map(ToString::to_string).unwrap_or_default();
        match end {
            End::Unasked(unasked) => unasked.to_string(),
            End::NoZone => format!("no zone in the simulated Cloudflare contains {host}"),
            End::NoRecord => format!("zone {zone} has no record or wildcard for {host}, so the name does not resolve"),
            End::Delegated(name) => format!("zone {zone} delegates {name} to other name servers, which answer for {host}"),
            End::NoAddress(types) => {
                format!("zone {zone} has no CNAME, A or AAAA record for {host}, only {}", types.join(", "))
            }
            End::Circle { names, .. } => format!("the CNAMEs form a circle, and give no address: {}", names.join(", ")),
            End::DnsOnly if content.ends_with(TUNNEL_DOMAIN) => {
                "the record is not proxied, and a tunnel can only be reached through the proxy: set proxied to true"
                    .to_owned()
            }
            End::DnsOnly => format!(
                "the record is not proxied: clients connect directly to {content} and bypass Cloudflare, which may be intended"
            ),
            End::Elsewhere => {
                format!("the record is proxied to {content}, which is not a tunnel: the sandbox cannot simulate that origin")
            }
            End::Product(product) => format!("a request would go to {product}, which the sandbox does not run"),
            End::TurnedOff(product) => format!("{product} is not served at this address"),
            End::NoPool => "the load balancer has no enabled pool with an enabled origin".to_owned(),
            End::Unhealthy => format!("the load balancer has no healthy origin, and {content} fails its health check"),
            End::Unsupported => {
                format!("the load balancer's origin {content} is a proxied hostname: the sandbox cannot simulate that")
            }
            End::NoTunnel(id) => format!("the record points at tunnel {id}, which does not exist"),
            End::Deleted => "the record points at a tunnel that was deleted".to_owned(),
            End::Foreign => {
                "the record points at a tunnel in a different account than the zone, which Cloudflare does not allow".to_owned()
            }
            End::NoConnection => {
                format!("the tunnel is {status}: no cloudflared is connected to handle the request")
            }
            End::NoConfiguration => {
                "the tunnel has no configuration: cloudflared returns 503 for every request".to_owned()
            }
            End::Refused(refusal) => format!(
                "cloudflared rejects the tunnel's configuration: {refusal}. A running cloudflared keeps its previous \
                 configuration, and a new one returns 503"
            ),
            End::Path(error) => format!("the path is invalid: {error}"),
            End::Status(status) => format!("the rule returns the fixed status {status}"),
            End::Missing(missing) => format!("{missing}: cloudflared cannot connect"),
            End::NoEndpoints => format!("Service {service} has no ready endpoint: cloudflared cannot connect"),
            End::Outside => "a request would go to a host outside the cluster, which the sandbox does not check".to_owned(),
            End::Cloudflared => "cloudflared handles this service itself, or picks the destination for each request".to_owned(),
            End::Protected => self.entry().refusal().to_owned(),
            End::Unmatched => format!("the account requires an Access application: add one, or exempt zone {zone}"),
            End::OtherTeam(team) => {
                let issuer = said(&self.organization["auth_domain"]);
                format!("cloudflared cannot verify the token: the rule names the team {team}, but {issuer} issues it")
            }
            End::Denied => "every login is denied: add a policy that allows someone".to_owned(),
            End::TokenRefused => {
                "cloudflared refuses the request, because Access gives it no token of the rule's application".to_owned()
            }
            End::NoIngress | End::NoBackend | End::Reached => self.sentence_in_cluster(end, &service),
        }
    }

    /// Describes what becomes of a request that cloudflared has passed to a Service.
    fn sentence_in_cluster(&self, end: &End, service: &str) -> String {
        let Some(controller) = &self.controller else {
            return format!("a request would reach Service {service}");
        };
        let Some((namespace, name)) = &controller.ingress else {
            return format!("{controller} has no Ingress for this host and path");
        };
        let ingress = format!("Ingress {namespace}/{name}");
        match end {
            End::Reached => {
                format!("a request would reach Service {service}, through {controller} and {ingress}")
            }
            _ => format!("{controller} chooses {ingress}, which lacks its Service, port or endpoints"),
        }
    }

    fn facts(&self) -> Value {
        let id = |zone: &Value| json!({ "id": zone["id"], "name": zone["name"], "status": zone["status"] });
        let rule = self.rule.as_ref();
        json!({
            "status": self.end.status(),
            "end": self.end.word(),
            "error": self.end.error(),
            "message": self.sentence(&self.end),
            "host": self.asked.host,
            "path": self.asked.path,
            "zone": self.zone.as_ref().map(id),
            "record": self.record,
            "tunnel": self.tunnel.as_ref().map(id),
            "rule": rule.map(|hit| json!({ "index": hit.index, "of": hit.of, "rule": hit.rule })),
            "service": rule.map(|hit| &hit.service),
            "origin": rule.map(|hit| &hit.origin),
            "controller": self.controller.as_ref().map(|passage| {
                let ingress = passage.ingress.as_ref().map(|(namespace, name)| json!({ "namespace": namespace, "name": name }));
                json!({ "service": passage.service.facts(), "ingress": ingress })
            }),
            "kubernetes": self.service.as_ref().map(|service| service.facts()),
            "entry": self.entry().word(),
            "application": self.login.as_ref().map(|login| json!({ "id": login.id, "name": login.name })),
            "behind": self.behind.as_ref().map(|end| {
                json!({ "status": end.status(), "end": end.word(), "error": end.error(), "message": self.sentence(end) })
            }),
            "notes": self.notes,
        })
    }

    fn text(&self) -> String {
        let mut lines = vec![self.headline(&self.end), String::new()];
        let mut line = |name: &str, value: String| lines.push(format!("  {name:NAMES$}  {value}"));
        if !self.asked.host.is_empty() {
            line("request", format!("{}{}", self.asked.host, self.asked.path));
        }
        if let Some(zone) = &self.zone {
            line("zone", format!("{}, {}", said(&zone["name"]), said(&zone["status"])));
        }
        if let Some(record) = &self.record {
            let [name, kind, content] = ["name", "type", "content"].map(|field| said(&record[field]));
            let proxied = if record["proxied"] == true { "proxied" } else { "DNS only" };
            line("record", format!("{name} {kind} {content}, {proxied}"));
        }
        if let Some(login) = &self.login {
            line("access", format!("{}, {}", login.name, login.entry.word()));
        }
        if let Some(tunnel) = &self.tunnel {
            let [name, id, status] = ["name", "id", "status"].map(|field| said(&tunnel[field]));
            line("tunnel", format!("{name} ({id}), {status}"));
        }
        if let Some(hit) = &self.rule {
            line("rule", hit.sentence());
            line("service", hit.service.clone());
            if !hit.origin.is_empty() {
                line("origin", Value::Object(hit.origin.clone()).to_string());
            }
        }
        if let Some((namespace, name)) = self.controller.as_ref().and_then(|passage| passage.ingress.as_ref())
        {
            line("ingress", format!("{namespace}/{name}"));
        }
        if let Some(end) = &self.behind {
            line("behind", self.headline(end));
        }
        for note in &self.notes {
            line("note", note.clone());
        }
        let text = lines.iter().map(|line| harmless(line)).collect::<Vec<_>>().join("\n");
        format!("{text}\n")
    }

    fn headline(&self, end: &End) -> String {
        let error = end.error().map(|error| format!(" (error {error})")).unwrap_or_default();
        format!("{}{error}: {}", end.status(), self.sentence(end))
    }
}

impl MatchedRule {
    /// Describes the rule by its 1-based position, its index in the configuration and what it matches.
    fn sentence(&self) -> String {
        let part = |name: &str| member(&self.rule, name).as_str().filter(|text| !text.is_empty());
        let parts: Vec<String> =
            ["hostname", "path"].iter().filter_map(|name| Some(format!("{name} {}", part(name)?))).collect();
        let what = if parts.is_empty() { "everything else".to_owned() } else { parts.join(", ") };
        format!("{} of {} (index {}): {what}", self.index + 1, self.of, self.index)
    }
}

/// Escapes the characters that a terminal would interpret, because names and rules come from manifests.
fn harmless(line: &str) -> String {
    let mut shown = String::with_capacity(line.len());
    for character in line.chars() {
        if character.is_ascii_graphic() {
            shown.push(character);
        } else {
            shown.extend(character.escape_debug());
        }
    }
    shown
}

fn said(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Builds the response for a route.
pub(super) fn response(way: &Route, as_json: bool) -> Response<String> {
    let (kind, body) = match as_json {
        true => ("application/json", format!("{:#}\n", way.facts())),
        false => ("text/plain; charset=utf-8", way.text()),
    };
    let mut response = Response::new(body);
    // The status is always valid, because the cloudflared model has validated those that come from rules.
    *response.status_mut() = StatusCode::from_u16(way.end.status()).unwrap_or(StatusCode::BAD_GATEWAY);
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    for (name, value) in cloudflare_headers(way) {
        headers.extend(HeaderValue::try_from(value).map(|value| (HeaderName::from_static(name), value)));
    }
    response
}

/// Docs, "Cloudflare error diagnostic headers", for `cf-error-type`. No page names `cf-access-domain`, but published responses
/// of Access have it.
fn cloudflare_headers(way: &Route) -> Vec<(&'static str, String)> {
    let mut headers = Vec::new();
    if way.end.is_simulated() {
        headers.push(("cf-ray", format!("0000000000000000{RAY_SUFFIX}")));
    }
    if matches!(way.end, End::Protected) && way.entry() != Entry::Public {
        headers.push(("cf-access-domain", way.asked.host.clone()));
    }
    if way.end.status() == TUNNEL_STATUS {
        headers.extend(way.end.error().map(|error| ("cf-error-type", error.to_string())));
    }
    headers
}
