//! Finds the tunnel and rule that would serve a URL.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use kinds::Reason;
use kinds::cloudflared::Configuration;
use kinds::hooks::access_application::split;
use serde_json::json;

use super::{Routes, TunnelRoutes};
use crate::dns::{HostOutcome, Standby, host};
use crate::routing::model::{ANY_ROUTE, ANY_ROUTES, Application, NOT_FOUND, Notice, forwards};
use crate::routing::tunnel::rules::Rule;

/// The tunnel and rule that would serve a URL.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct UrlMatch<'r> {
    /// The tunnel that receives the request.
    pub tunnel: &'r TunnelRoutes,
    /// The first rule that matches.
    pub rule: &'r Rule,
    /// The rule's position in the list, starting at 1.
    pub number: usize,
    /// Whether cloudflared answers 403, because the rule requires the token of an application that does not cover the URL.
    pub is_refused: bool,
}

/// Indexes the predicted routes once, because a plan may match a URL for each of thousands.
#[derive(Debug)]
pub struct UrlMatcher<'r> {
    routes: &'r Routes,
    /// The configuration of each tunnel, parsed when a URL first reaches it.
    configurations: Vec<OnceCell<Result<Configuration, String>>>,
    /// For each host, the position of the first tunnel that has a rule for it.
    ruled_hosts: BTreeMap<&'r str, usize>,
    /// For each host, why its desired DNS record would not be written, in which case requests never reach its rule.
    dns_obstacles: BTreeMap<&'r str, Option<&'static str>>,
    /// The applications, by the JSON of the token check that a rule has for them.
    applications: BTreeMap<String, &'r Application>,
}

impl<'r> UrlMatcher<'r> {
    /// Builds the index.
    #[must_use]
    pub fn new(routes: &'r Routes) -> Self {
        let mut ruled_hosts = BTreeMap::new();
        for (position, tunnel) in routes.tunnels.iter().enumerate() {
            for host in tunnel.rules.iter().filter_map(|rule| rule.host.as_deref()) {
                ruled_hosts.entry(host).or_insert(position);
            }
        }
        let mut dns_obstacles = BTreeMap::new();
        for plan in routes.zones.values().flatten() {
            dns_obstacles.entry(plan.host.as_str()).or_insert(dns_obstacle(&plan.outcome));
        }
        for notice in routes.notices.values().flatten() {
            if let Notice::NoZone { host } = notice {
                dns_obstacles.insert(host.as_str(), Some("the host is in no zone that the token can access"));
            }
        }
        let mut applications = BTreeMap::new();
        for application in &routes.applications {
            if let Ok(check) = &application.check {
                applications.entry(json!(check).to_string()).or_insert(application);
            }
        }
        let configurations = routes.tunnels.iter().map(|_| OnceCell::new()).collect();
        Self { routes, configurations, ruled_hosts, dns_obstacles, applications }
    }

    /// Finds the rule that would serve a URL.
    ///
    /// # Errors
    /// Returns a message if the URL is invalid or no rule managed by kflare would serve it.
    pub fn reached(&self, url: &str) -> Result<UrlMatch<'r>, String> {
        let host = Configuration::host_of_url(url).map_err(|error| error.to_string())?;
        let position = self.tunnel_of(&host).ok_or_else(|| format!("no {ANY_ROUTE} serves this host"))?;
        let tunnel = &self.routes.tunnels[position];
        if tunnel.is_others {
            return Err(format!(
                "the rules of tunnel {} are not managed for {ANY_ROUTES} and will not change",
                tunnel.tunnel.name
            ));
        }
        let record = host::covering(&host).find(|name| self.routes.leads.contains_key(name));
        if let Some(why) = record.and_then(|name| *self.dns_obstacles.get(name.as_str())?) {
            return Err(why.to_owned());
        }
        let read = || Configuration::read(&tunnel.config).map_err(|refusal| refusal.to_string());
        let configuration =
            self.configurations[position].get_or_init(read).as_ref().map_err(String::clone)?;
        // A client requests `/` for an empty path, which no rule with a path would match.
        let url = url.split(['?', '#']).next().unwrap_or(url);
        let root = if url.matches('/').count() == "//".len() { "/" } else { "" };
        let index = configuration.rule_for_url(&format!("{url}{root}")).map_err(|error| error.to_string())?;
        let rule = tunnel.rules.get(index).ok_or("the URL matches a rule that kflare did not plan")?;
        let (_, path) = split(url.split_once("//").map_or(url, |(_, rest)| rest));
        let required =
            rule.origin.as_ref().and_then(|origin| self.applications.get(&origin["access"].to_string()));
        let is_refused = forwards(&rule.service)
            && required.is_some_and(|application| !application.covers_url(&host, path));
        Ok(UrlMatch { tunnel, rule, number: index + 1, is_refused })
    }

    /// The position of the tunnel for a host: the one its record points to, else one with a rule for it, else the only
    /// tunnel if it serves unknown hosts.
    fn tunnel_of(&self, host: &str) -> Option<usize> {
        let Routes { tunnels, leads, .. } = self.routes;
        let names: Vec<String> = host::covering(host).collect();
        let led = names.iter().find_map(|name| leads.get(name));
        let ruled = || names.iter().filter_map(|name| self.ruled_hosts.get(name.as_str()).copied()).min();
        let serves_any = |rule: &Rule| rule.host.is_none() && rule.service != NOT_FOUND;
        let only = || matches!(&tunnels[..], [only] if only.rules.iter().any(serves_any)).then_some(0);
        tunnels.iter().position(|one| led == Some(&one.tunnel.id)).or_else(ruled).or_else(only)
    }
}

fn dns_obstacle(outcome: &HostOutcome) -> Option<&'static str> {
    match outcome {
        HostOutcome::Conflict(_) => Some("the host has a conflicting DNS record"),
        HostOutcome::Standby(Standby { reason: Reason::StandbyReady | Reason::StandbyNotReady, .. }) => {
            Some("another cluster serves the host through its own tunnel")
        }
        HostOutcome::Claimed { is_elsewhere: true } => Some("a DNSRecord points the host elsewhere"),
        _ => None,
    }
}
