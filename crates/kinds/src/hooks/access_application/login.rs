//! Keeps a hostname from being served without its login: before its application exists, and while that is edited.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::addresses::{covers, split, uris};
use crate::hooks::domain_name::matches_pattern;
use crate::json::{as_text, items, text};
use crate::{Reason, Resource};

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

/// Follows the host in the name of a login that lists paths.
pub const PATHS_SUFFIX: &str = " (protected paths)";
/// Follows the host in the name of the bypass for a login's public paths.
pub const BYPASS_SUFFIX: &str = " (public paths)";

/// The addresses at which the application of a route's annotation would override another.
#[derive(Debug, Default)]
pub struct ForeignAddresses {
    hosts: BTreeSet<String>,
    wildcards: Vec<String>,
    /// The hosts that are an application's domain. That may be the host's own login.
    domains: BTreeSet<String>,
    /// The addresses with a path, by host.
    paths: BTreeMap<String, Vec<String>>,
}

impl ForeignAddresses {
    /// Collects them from the applications in Cloudflare.
    #[must_use]
    pub fn of(applications: impl Iterator<Item = Value>) -> Self {
        let mut all = Self::default();
        for application in applications.filter(|application| application["type"] != "bookmark") {
            for uri in uris(&application) {
                let (host, path) = split(&uri);
                let is_whole = path.trim_end_matches(['/', '*']).is_empty();
                if host.contains('*') {
                    // Cloudflare does not document whether a wildcard's path wins over an exact host.
                    all.wildcards.extend((is_whole || !is_wide_open(&application)).then_some(uri));
                } else if is_whole && (!path.is_empty() || application["domain"] != host) {
                    all.hosts.insert(host.to_owned());
                } else if is_whole {
                    all.domains.insert(host.to_owned());
                } else if !text(&application, "name")
                    .strip_prefix(host)
                    .is_some_and(|suffix| [PATHS_SUFFIX, BYPASS_SUFFIX].contains(&suffix))
                {
                    all.paths.entry(host.to_owned()).or_default().push(uri.clone());
                }
            }
        }
        all
    }

    /// Returns an address that covers the host.
    #[must_use]
    pub fn covering(&self, host: &str) -> Option<&str> {
        let wildcard = || self.wildcards.iter().find(|uri| matches_pattern(split(uri).0, host, '.'));
        self.hosts.get(host).or_else(wildcard).map(String::as_str)
    }

    /// Returns each of the [`new_paths`] of an application that would override another, with that one's address.
    #[must_use]
    pub fn overridden(&self, application: &Resource) -> Vec<(String, String)> {
        let is_bypass = admits_everyone(&application.spec);
        let other = |uri: &str| {
            let (host, path) = split(uri);
            let of_path = self.paths.get(host).into_iter().flatten().find(|other| covers(other, host, path));
            let wider = if is_bypass {
                self.covering(host)
            } else if stored(application).any(|own| covers(own, host, path)) {
                None
            } else {
                self.covering(host).or(self.domains.get(host).map(String::as_str))
            };
            of_path.map(String::as_str).or(wider).map(str::to_owned)
        };
        new_paths(application).into_iter().filter_map(|uri| other(&uri).map(|other| (uri, other))).collect()
    }
}

/// Returns the addresses with a path that an application asks for, and does not have in Cloudflare yet.
#[must_use]
pub fn new_paths(application: &Resource) -> Vec<String> {
    let mut all = uris(&application.spec);
    all.retain(|uri| uri.contains('/') && stored(application).all(|own| !own.eq_ignore_ascii_case(uri)));
    all
}

/// Returns the spec without these addresses, or `None` if it has no other.
#[must_use]
pub fn without_addresses(spec: &Value, is_dropped: impl Fn(&str) -> bool) -> Option<Value> {
    let main = json!({ "uri": spec["domain"] });
    let mut rest = [&main]
        .into_iter()
        .chain(items(spec, "destinations"))
        .filter(|address| !is_dropped(text(address, "uri")));
    let mut narrower = spec.clone();
    narrower["domain"] = rest.next()?["uri"].clone();
    narrower["destinations"] = rest.cloned().collect();
    Some(narrower)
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
pub(super) fn former(application: &Resource) -> Vec<&str> {
    let kept = if application.is_deleting() { Vec::new() } else { uris(&application.spec) };
    let is_kept = |uri: &str| {
        let (pattern, path) = split(uri);
        kept.iter().any(|it| it.eq_ignore_ascii_case(uri) || covers(it, pattern, path))
    };
    stored(application).filter(|uri| !is_kept(uri)).collect()
}

/// Whether an application is about to give up an address.
#[must_use]
pub fn gives_up_address(application: &Resource) -> bool {
    !former(application).is_empty()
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

fn bypasses_for_everyone(application: &Value) -> impl Iterator<Item = &Value> {
    let bypasses = items(application, "policies").iter().filter(|policy| policy["decision"] == "bypass");
    bypasses.filter(|policy| items(policy, "include").iter().any(|rule| rule.get("everyone").is_some()))
}

pub(super) fn admits_everyone(application: &Value) -> bool {
    bypasses_for_everyone(application).next().is_some()
}

/// Whether an application lets every request through, without an exception.
pub(super) fn is_wide_open(application: &Value) -> bool {
    bypasses_for_everyone(application)
        .any(|policy| items(policy, "require").is_empty() && items(policy, "exclude").is_empty())
}
