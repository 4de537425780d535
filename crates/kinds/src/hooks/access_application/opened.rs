//! Finds the hosts that the deletion or the edit of an application would leave without a login.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::addresses::{covers, split, uris};
use super::login::{admits_everyone, former, is_wide_open, overlaps};
use crate::Resource;
use crate::cloudflared::{LiveRule, RequiredToken};
use crate::generated::access_application::KIND;
use crate::hooks::domain_name::{canonical, is_below, matches_pattern};
use crate::hooks::pool_tunnels::{active, host_of, pools_of, tunnel_of};
use crate::hooks::worker_route;
use crate::json::{items, text};
use crate::names::routing::{
    BALANCER_KIND, CONFIGURATION_KIND, POOL_KIND, RECORD_KIND, TUNNEL_DOMAIN, WORKER_KIND, WORKER_ROUTE_KIND,
};
use crate::table::{Lister, Opened};

/// The domains whose hosts can have an application, although they are in no zone of the account.
const CLOUDFLARE_DOMAINS: [&str; 3] = ["pages.dev", "workers.dev", "cloudflareaccess.com"];

/// An address that an application gives up.
struct Address<'a> {
    pattern: &'a str,
    path: &'a str,
    /// Whether the application is being deleted, and not edited.
    is_deleted: bool,
    /// The audience of the application's tokens.
    audience: Option<&'a str>,
    /// The addresses of the other applications that let everyone through.
    bypassed: &'a [String],
}

/// Names the hosts that are about to lose their only login.
pub(super) fn opens(application: &Resource, list: &mut Lister<'_>) -> Opened {
    let former = former(application);
    if former.is_empty() {
        return Opened::default();
    }
    let is_own = |listed: &Value| KIND.id_of(listed) == KIND.external_id(application);
    let hosts = former.iter().map(|uri| split(uri).0);
    let names = Vec::from_iter(hosts.chain(KIND.external_id(application)));
    let (own, mut others): (Vec<_>, Vec<_>) = list(KIND.name, None, &names).into_iter().partition(is_own);
    // Its addresses are public already.
    if own.iter().any(is_wide_open) {
        return Opened::default();
    }
    others.retain(|other| other["type"] != "bookmark");
    let bypassed = Vec::from_iter(others.iter().filter(|other| is_wide_open(other)).flat_map(uris));
    let protected = Vec::from_iter(others.iter().filter(|other| !admits_everyone(other)).flat_map(uris));
    let (mut open, mut records, mut unseen) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let mut lost = Vec::new();
    for (pattern, path) in former.into_iter().map(split) {
        if protected.iter().any(|other| covers(other, pattern, path)) {
            continue;
        }
        lost.push(pattern.to_owned());
        open.extend(served_outside_zones(pattern, list));
        let mut zones = list("Zone", None, &[]);
        zones.retain(|zone| is_below(pattern, &canonical(text(zone, "name"))));
        if zones.is_empty() && !CLOUDFLARE_DOMAINS.iter().any(|domain| is_below(pattern, domain)) {
            unseen.insert(pattern.to_owned());
        }
        let address = Address {
            pattern,
            path,
            is_deleted: application.is_deleting(),
            audience: application.status_str("/aud"),
            bypassed: &bypassed,
        };
        for zone in &zones {
            open.extend(address.open_balancers(zone, list));
            records.extend(address.open_records(zone, list, &mut open));
        }
    }
    let is_only_records = open.is_empty();
    let hosts = Vec::from_iter(&open | &records).join(", ");
    let problem = (!hosts.is_empty())
        .then(|| format!("{hosts} would be left without a login; the wait ends once nothing serves it"));
    Opened { problem, is_only_records, unseen_hosts: Vec::from_iter(unseen), hosts: lost }
}

impl Address<'_> {
    /// Names the DNS records of a zone through which the address would be served without a token, and adds the Worker
    /// routes behind them to `workers`.
    fn open_records(
        &self,
        zone: &Value,
        list: &mut Lister<'_>,
        workers: &mut BTreeSet<String>,
    ) -> Vec<String> {
        let pattern = self.pattern;
        let mut records = list(RECORD_KIND, zone["id"].as_str(), &[pattern]);
        records.retain(|record| overlaps(pattern, text(record, "name")));
        let own = Vec::from_iter(records.iter().filter(|record| record["name"] == pattern));
        // A wildcard record applies only to a name without records of its own. For a deletion, the record and the rules of
        // the host's route do not count, so that the result is the same if the route is deleted first.
        let may_stay = |record: &&Value| !self.is_deleted || tunnel_id(record).is_none();
        let hides_wildcard = !pattern.contains('*') && own.iter().any(may_stay);
        let mut open = Vec::new();
        for record in records.iter().filter(|record| record["proxied"] == true) {
            let (name, tunnel) = (text(record, "name"), tunnel_id(record));
            if name == pattern || !name.starts_with('*') {
                if !stays_closed(tunnel, name, list, |rules| self.remains_closed(rules, name)) {
                    open.push(format!("the DNS record of {name}"));
                }
                workers.extend(self.open_workers(name, zone, list));
                continue;
            }
            if hides_wildcard {
                continue;
            }
            workers.extend(self.open_workers(pattern, zone, list));
            let is_closed = |rules: &[Value]| {
                let staying = rules.iter().filter(|rule| !self.is_deleted || rule["hostname"] != pattern);
                (!own.is_empty() || self.is_closed(rules, pattern)) && self.is_closed(staying, pattern)
            };
            if !stays_closed(tunnel, pattern, list, is_closed) {
                open.push(format!("{pattern} (through the DNS record of {name})"));
            }
        }
        open
    }

    /// Names the Worker routes that answer at the address on this host. Their requests never reach cloudflared's check.
    fn open_workers(&self, host: &str, zone: &Value, list: &mut Lister<'_>) -> Vec<String> {
        let mut open = Vec::new();
        for route in list(WORKER_ROUTE_KIND, zone["id"].as_str(), &[]) {
            let [_, route_host, route_path] = worker_route::parts(text(&route, "pattern"));
            let start = route_path.trim_end_matches('*');
            let own_start = self.path.trim_end_matches(['*', '/']);
            let shares_host = overlaps(host, &canonical(route_host));
            let shares_path = start.starts_with(own_start) || own_start.starts_with(start);
            let has_worker = !text(&route, "script").is_empty();
            if has_worker && shares_host && shares_path && !self.is_bypassed(host, start) {
                open.push(format!("the Worker route {}", text(&route, "pattern")));
            }
        }
        open
    }

    /// Names the load balancers of a zone that have an origin which would serve the address without a token.
    fn open_balancers(&self, zone: &Value, list: &mut Lister<'_>) -> Vec<String> {
        let mut open = Vec::new();
        for balancer in list(BALANCER_KIND, zone["id"].as_str(), &[]) {
            let name = text(&balancer, "name");
            if balancer["proxied"] != true || !overlaps(self.pattern, name) {
                continue;
            }
            let (pools, host) =
                (list(POOL_KIND, None, &[]), if name.starts_with('*') { self.pattern } else { name });
            let is_checked = |origin: &Value| {
                let asked = host_of(origin).unwrap_or_else(|| host.to_owned());
                stays_closed(tunnel_of(origin).as_deref(), &asked, list, |rules| {
                    self.remains_closed(rules, &asked)
                })
            };
            let is_known = balancer["enabled"] == false || !pools.is_empty();
            if !(is_known && pools_of(&balancer, &pools).flat_map(active).all(is_checked)) {
                open.push(format!("the load balancer {name}"));
            }
        }
        open
    }

    /// Whether the address is closed with these rules, and also once the application's own routes are gone. Those may be deleted or
    /// moved in the same commit, and the host's other rules then get their requests.
    fn remains_closed(&self, rules: &[Value], host: &str) -> bool {
        let is_own = |rule: &LiveRule<'_>| {
            let token = rule.origin.and_then(RequiredToken::of);
            token.is_some_and(|token| token.audiences().any(|audience| Some(audience) == self.audience))
        };
        let of_others = rules.iter().filter(|rule| {
            let rule = LiveRule::read(rule);
            rule.host == Some(host) && !is_own(&rule)
        });
        let last = json!({ "service": "http_status:404" });
        self.is_closed(rules, host) && self.is_closed(of_others.chain([&last]), host)
    }

    /// Whether a tunnel with these rules passes on no request for the address without a token, except those that are public
    /// already.
    fn is_closed<'r>(&self, rules: impl IntoIterator<Item = &'r Value>, host: &str) -> bool {
        let path = self.path.trim_end_matches(['*', '/']);
        for rule in rules.into_iter().map(LiveRule::read) {
            let (name, covers_host) = (rule.host.unwrap_or_default(), rule.covers_host(host));
            let expression = rule.path.unwrap_or_default().replace('\\', "");
            let start = expression.trim_start_matches('^').split(['(', '$', '[']).next().unwrap_or_default();
            let covers_path =
                matches!(&*expression, "" | "/" | "^/") || start.len() > 1 && path.starts_with(start);
            let is_reached = covers_path || !start.starts_with('/') || start.starts_with(path);
            let ends_at_segment = [format!("^{start}(/|$)"), format!("^{start}$")].contains(&expression);
            let is_public = ends_at_segment && name == host && self.is_bypassed(host, start);
            if rule.is_open() && is_reached && !is_public && (covers_host || matches_pattern(host, name, '.'))
            {
                return false;
            }
            if covers_host && covers_path {
                return true;
            }
        }
        false
    }

    /// Whether another application lets everyone through at this path of the host, and wins there because it is narrower.
    fn is_bypassed(&self, host: &str, path: &str) -> bool {
        let depth = |path: &str| path.trim_end_matches(['*', '/']).len();
        self.bypassed.iter().any(|other| {
            let (other_host, other_path) = split(other);
            let is_narrower = other_host == self.pattern && depth(other_path) > depth(self.path);
            is_narrower && covers(other, host, path)
        })
    }
}

fn tunnel_id(record: &Value) -> Option<&str> {
    text(record, "content").strip_suffix(TUNNEL_DOMAIN).map(|id| id.trim_end_matches('.'))
}

/// Whether requests go to a tunnel, and both its rules for the host and those that it is about to get pass this test.
fn stays_closed(
    tunnel: Option<&str>,
    host: &str,
    list: &mut Lister<'_>,
    test: impl Fn(&[Value]) -> bool,
) -> bool {
    let configurations = tunnel.map(|id| list(CONFIGURATION_KIND, Some(id), &[host])).unwrap_or_default();
    !configurations.is_empty()
        && configurations.iter().all(|configuration| test(items(&configuration["config"], "ingress")))
}

/// Names the Pages project or Worker that has this host below one of Cloudflare's own domains.
fn served_outside_zones(host: &str, list: &mut Lister<'_>) -> Option<String> {
    let is_served = if is_below(host, "pages.dev") {
        list("PagesProject", None, &[]).iter().any(|it| is_below(host, text(it, "subdomain")))
    } else {
        is_below(host, "workers.dev") && serves_worker(host.split('.').next().unwrap_or_default(), list)
    };
    is_served.then(|| host.to_owned())
}

/// Whether a Worker or its previews are turned on at a name that starts with this label. An unread switch counts as on.
fn serves_worker(label: &str, list: &mut Lister<'_>) -> bool {
    let mut is_served = false;
    for worker in list(WORKER_KIND, None, &[]) {
        let name = text(&worker, "id");
        for (own, switch) in [(name.to_owned(), "enabled"), (format!("*-{name}"), "previews_enabled")] {
            if matches_pattern(label, &own, '.') {
                is_served |=
                    list(WORKER_KIND, Some(name), &[]).iter().all(|switches| switches[switch] != false);
            }
        }
    }
    is_served
}
