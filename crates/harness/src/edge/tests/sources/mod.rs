//! Holds each rule of the simulated edge to the facts of its source, which the test's comment names.

mod access;
mod cloudflared;
mod dns;
mod products;

use sandbox::cloudflare::Plan;
use serde_json::{Value, json};

use super::{ACCOUNT, Edge, edge, facts};

/// The shared fixture with the empty zone `example.org`, whose records each test adds.
struct Site {
    edge: Edge,
    zone: String,
    /// The ID of a connected tunnel, which sends every request to a Service.
    tunnel: String,
}

impl Site {
    fn new() -> Self {
        let edge = edge();
        let zone = edge.cloudflare.add_zone(ACCOUNT, "example.org", Plan::Pro);
        edge.cloudflare.activate_zone(&zone);
        let tunnel = json!({ "name": "site", "config_src": "cloudflare" });
        let tunnel = edge.cloudflare.put_tunnel(ACCOUNT, &tunnel).unwrap();
        edge.cloudflare.connect_tunnel(&tunnel, 4).unwrap();
        let site = Self { edge, zone, tunnel };
        site.configure(&json!({ "ingress": [{ "service": "http://web.app.svc" }] }));
        site
    }

    fn configure(&self, configuration: &Value) {
        self.edge.cloudflare.configure_tunnel(&self.tunnel, configuration).unwrap();
    }

    fn record(&self, name: &str, kind: &str, content: &str, proxied: bool) {
        let record = json!({ "name": name, "type": kind, "content": content, "proxied": proxied, "ttl": 1 });
        self.edge.cloudflare.put_record(&self.zone, record).unwrap();
    }

    /// Adds a proxied record that points at the tunnel.
    fn publish(&self, name: &str) {
        self.record(name, "CNAME", &format!("{}.cfargotunnel.com", self.tunnel), true);
    }

    fn put(&self, product: &str, object: &Value) -> String {
        let scope = if sandbox::cloudflare::is_zone_scoped(product) { &self.zone } else { ACCOUNT };
        self.edge.cloudflare.put_object(product, scope, object).unwrap()
    }

    /// The response to a URL without a scheme.
    fn facts(&self, url: &str) -> Value {
        let (host, path) = url.split_once('/').unwrap_or((url, ""));
        facts(&self.edge, &format!("/{path}"), host)
    }

    /// The status, the outcome and any error code that a visitor gets who may log in.
    fn outcome(&self, url: &str) -> String {
        let facts = self.facts(url);
        let last = if facts["behind"].is_null() { &facts } else { &facts["behind"] };
        let error = last["error"].as_u64().map(|error| format!(" {error}")).unwrap_or_default();
        format!("{} {}{error}", last["status"], last["end"].as_str().unwrap())
    }

    #[track_caller]
    fn expect(&self, cases: &[(&str, &str)]) {
        for (url, expected) in cases {
            assert_eq!(self.outcome(url), *expected, "{url}");
        }
    }
}

fn policy(decision: &str, include: &Value) -> Value {
    json!({ "name": decision, "decision": decision, "include": [include] })
}

/// A policy that admits the addresses of one domain.
fn staff() -> Value {
    policy("allow", &json!({ "email_domain": { "domain": "example.org" } }))
}
