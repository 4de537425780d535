//! Keeps a hostname from being served without its login: before its application exists, and after that is edited or deleted.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::addresses::{covers, split, uris};
use crate::generated::access_application::KIND;
use crate::hooks::domain_name::{canonical, is_below, matches_pattern};
use crate::hooks::pool_tunnels::{active, host_of, pools_of, tunnel_of};
use crate::json::{as_text, items, text};
use crate::names::routing::{BALANCER_KIND, CONFIGURATION_KIND, POOL_KIND, RECORD_KIND, TUNNEL_DOMAIN};
use crate::table::{Lister, Opened};
use crate::{Reason, Resource};

/// The domains whose hosts can have an application, although they are in no zone of the account.
const CLOUDFLARE_DOMAINS: [&str; 3] = ["pages.dev", "workers.dev", "cloudflareaccess.com"];

/// The addresses that an application had in Cloudflare when it was last read.
fn stored(application: &Resource) -> impl Iterator<Item = &str> {
    items(&application.status["cloudflareMetadata"], "domains").iter().map(as_text)
}

/// Returns the host patterns that an application should protect, but does not yet.
#[must_use]
pub fn unprotected_hosts(application: &Resource) -> BTreeSet<String> {
    // After a conflict, another application has one of the addresses, but nothing says which.
    let has_conflict =
        application.has_reason(Reason::AlreadyExists) || application.has_reason(Reason::HostnameConflict);
    if has_conflict && items(&application.spec, "destinations").is_empty() {
        return BTreeSet::new();
    }
    let missing = uris(&application.spec)
        .into_iter()
        .filter(|uri| stored(application).all(|it| !it.eq_ignore_ascii_case(uri)));
    missing.map(|uri| split(&uri).0.to_owned()).collect()
}

/// Whether a pattern of Access matches a name that a host serves. The host may be a wildcard, which covers any depth.
#[must_use]
pub fn overlaps(pattern: &str, host: &str) -> bool {
    matches_pattern(pattern, host, '.') || host.strip_prefix('*').is_some_and(|end| pattern.ends_with(end))
}

/// Whether an application in Cloudflare has an address on this host.
#[must_use]
pub fn is_protected_by(application: &Value, host: &str) -> bool {
    application["type"] != "bookmark" && uris(application).iter().any(|uri| overlaps(split(uri).0, host))
}

/// Returns the name of an application that asks for a login at a path of `original`, but not at that of its `alias`.
#[must_use]
pub fn missing_login<'a>(alias: &str, original: &str, applications: &'a [Value]) -> Option<&'a str> {
    let is_missing = |application: &&Value| {
        let addresses = uris(application);
        let mut protected =
            addresses.iter().map(|uri| split(uri)).filter(|(pattern, _)| overlaps(pattern, original));
        let has_alias = |path: &str| addresses.iter().any(|uri| covers(uri, alias, path));
        application["type"] != "bookmark"
            && !admits_everyone(application)
            && protected.any(|(_, path)| !has_alias(path))
    };
    applications.iter().find(is_missing).map(|application| text(application, "name"))
}

/// Returns a message if a write publishes `host` in place of `before`, and the application does not protect it yet.
pub(crate) fn awaited_login(host: &str, before: &str, application: &Resource) -> Option<String> {
    (host != before && unprotected_hosts(application).iter().any(|pattern| overlaps(pattern, host)))
        .then(|| format!("{host} would be public without its login"))
}

/// Returns the addresses that an application is about to give up. That is all of them if it is being deleted.
fn former(application: &Resource) -> Vec<&str> {
    let kept = if application.is_deleting() { Vec::new() } else { uris(&application.spec) };
    let is_kept = |uri: &str| {
        let (pattern, path) = split(uri);
        kept.iter().any(|it| it.eq_ignore_ascii_case(uri) || covers(it, pattern, path))
    };
    stored(application).filter(|uri| !is_kept(uri)).collect()
}

/// Returns the spec with the former addresses as further destinations.
pub(super) fn with_former_addresses(application: &Resource, successors: &[&Resource]) -> Value {
    let mut spec = application.spec.clone();
    let taken = Vec::from_iter(successors.iter().flat_map(|other| uris(&other.spec)));
    let is_taken = |uri: &&str| taken.iter().any(|it| it.eq_ignore_ascii_case(uri));
    let added = former(application).into_iter().filter(|uri| !is_taken(uri)).map(|uri| json!({ "uri": uri }));
    spec["destinations"] = items(&application.spec, "destinations").iter().cloned().chain(added).collect();
    spec
}

/// Names the hosts that are about to lose their only login.
pub(super) fn opens(application: &Resource, list: &mut Lister<'_>) -> Opened {
    let former = former(application);
    if former.is_empty() {
        return Opened::default();
    }
    let mut others = list(KIND.name, None);
    others.retain(|it| {
        KIND.id_of(it) != KIND.external_id(application) && it["type"] != "bookmark" && !admits_everyone(it)
    });
    let others = Vec::from_iter(others.iter().flat_map(uris));
    let (mut open, mut unseen) = (BTreeSet::new(), BTreeSet::new());
    for (pattern, path) in former.into_iter().map(split) {
        if others.iter().any(|other| covers(other, pattern, path)) {
            continue;
        }
        open.extend(served_outside_zones(pattern, list));
        let mut zones = list("Zone", None);
        zones.retain(|zone| is_below(pattern, &canonical(text(zone, "name"))));
        if zones.is_empty() && !CLOUDFLARE_DOMAINS.iter().any(|domain| is_below(pattern, domain)) {
            unseen.insert(pattern.to_owned());
        }
        for zone in &zones {
            open.extend(balanced(pattern, path, zone, list));
            let mut records = list(RECORD_KIND, zone["id"].as_str());
            records.retain(|it| overlaps(pattern, text(it, "name")));
            // A wildcard record applies only to a name without records of its own.
            let has_own = records.iter().any(|it| it["name"] == pattern) && !pattern.contains('*');
            for record in
                records.iter().filter(|it| it["proxied"] == true && (!has_own || it["name"] == pattern))
            {
                let name = text(record, "name");
                let tunnel =
                    text(record, "content").strip_suffix(TUNNEL_DOMAIN).map(|id| id.trim_end_matches('.'));
                let configuration = tunnel.and_then(|id| list(CONFIGURATION_KIND, Some(id)).pop());
                let host = if name.starts_with('*') { pattern } else { name };
                if !configuration.is_some_and(|live| is_closed(items(&live["config"], "ingress"), host, path))
                {
                    open.insert(format!("the DNS record of {name}"));
                }
            }
        }
    }
    let hosts = Vec::from_iter(open).join(", ");
    let problem = (!hosts.is_empty())
        .then(|| format!("{hosts} would be left without a login; delete what serves it first"));
    Opened { problem, unseen_hosts: Vec::from_iter(unseen) }
}

/// Names the load balancers of a zone that have an origin which would serve the address without a token.
fn balanced(pattern: &str, path: &str, zone: &Value, list: &mut Lister<'_>) -> Vec<String> {
    let mut open = Vec::new();
    for balancer in list(BALANCER_KIND, zone["id"].as_str()) {
        let name = text(&balancer, "name");
        if balancer["proxied"] != true || !overlaps(pattern, name) {
            continue;
        }
        let (pools, host) = (list(POOL_KIND, None), if name.starts_with('*') { pattern } else { name });
        let is_checked = |origin: &Value| {
            let configuration = tunnel_of(origin).and_then(|id| list(CONFIGURATION_KIND, Some(&id)).pop());
            let asked = host_of(origin).unwrap_or_else(|| host.to_owned());
            configuration.is_some_and(|live| is_closed(items(&live["config"], "ingress"), &asked, path))
        };
        let is_known = balancer["enabled"] == false || !pools.is_empty();
        if !(is_known && pools_of(&balancer, &pools).flat_map(active).all(is_checked)) {
            open.push(format!("the load balancer {name}"));
        }
    }
    open
}

fn admits_everyone(application: &Value) -> bool {
    let mut bypasses = items(application, "policies").iter().filter(|it| it["decision"] == "bypass");
    bypasses.any(|policy| items(policy, "include").iter().any(|rule| rule.get("everyone").is_some()))
}

/// Names the Pages project or Worker that has this host below one of Cloudflare's own domains.
fn served_outside_zones(host: &str, list: &mut Lister<'_>) -> Option<String> {
    let is_served = if is_below(host, "pages.dev") {
        list("PagesProject", None).iter().any(|it| is_below(host, text(it, "subdomain")))
    } else {
        is_below(host, "workers.dev")
            && list("WorkerScript", None).iter().any(|it| it["id"].as_str() == host.split('.').next())
    };
    is_served.then(|| host.to_owned())
}

/// Whether a tunnel with these rules passes on no request for the address without a token.
fn is_closed(rules: &[Value], host: &str, path: &str) -> bool {
    let path = path.trim_end_matches(['*', '/']);
    for rule in rules {
        let name = text(rule, "hostname");
        let covers_host =
            name.is_empty() || name == host || name.strip_prefix('*').is_some_and(|end| host.ends_with(end));
        let expression = text(rule, "path").replace('\\', "");
        let start = expression.trim_start_matches('^').split(['(', '$', '[']).next().unwrap_or_default();
        let covers_path =
            matches!(&*expression, "" | "/" | "^/") || start.len() > 1 && path.starts_with(start);
        let is_checked = rule["originRequest"]["access"]["required"] == true;
        let is_open = !is_checked && !text(rule, "service").starts_with("http_status:");
        let is_reached = covers_path || !start.starts_with('/') || start.starts_with(path);
        if is_open && is_reached && (covers_host || matches_pattern(host, name, '.')) {
            return false;
        }
        if covers_host && covers_path {
            return true;
        }
    }
    false
}
