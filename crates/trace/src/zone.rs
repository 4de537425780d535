//! The link of a host's zone.

use kinds::{Key, Reason, Resource, names};
use model::dns::host::matches_pattern;
use model::dns::zone::is_deeper_than_certificate;
use model::finding::{Impact, Step};
use model::resources::zone_kind;

use crate::facts::{Facts, HostFacts, Zone, ZoneState};
use crate::health::own_health;
use crate::link::Link;
use crate::resource;
use crate::state::{Health, State};
use crate::way::{Reported, Way};

/// Returns the state of a Zone itself. It is Ready while Cloudflare waits for its name servers, and while it is paused there.
#[must_use]
pub fn zone_health(zone: &Resource, is_sandbox: bool) -> Health {
    own_health(zone).or_worse(inactive(&resource::zone(zone), is_sandbox))
}

pub(super) fn inactive(zone: &Zone, is_sandbox: bool) -> Option<Health> {
    let (status, servers) = match &zone.state {
        ZoneState::Active => return None,
        ZoneState::Paused => return Some(Health::down(Reason::ZoneNotActive, names::ZONE_IS_PAUSED)),
        ZoneState::Pending { status, name_servers } => (status, name_servers),
    };
    let fix = if servers.is_empty() || zone.is_partial {
        "finish its setup in Cloudflare".to_owned()
    } else {
        format!("set its name servers at the registrar to {}", servers.join(", "))
    };
    Some(if is_sandbox && zone.is_awaited() {
        State::Warning.because(format!("{status}, which the sandbox ignores; for a real zone, {fix}"))
    } else {
        Health::down(Reason::ZoneNotActive, format!("{status}, so visitors do not reach Cloudflare; {fix}"))
    })
}

impl Zone {
    /// Whether it has never had the domain's name servers.
    pub(super) fn is_awaited(&self) -> bool {
        matches!(&self.state, ZoneState::Pending { status, .. } if status != "moved")
    }
}

/// Returns the domain and the Zone that serve a host. Several can cover it: one that waits for its name servers leaves the host
/// to one that has them, unless only the former has the host's records.
fn serving<'f>(
    facts: &'f Facts,
    host: &str,
    named: &HostFacts,
) -> Option<(&'f str, &'f (Key, Zone, Health))> {
    let domains = std::iter::successors(Some(host), |name| Some(name.split_once('.')?.1));
    let covering = domains.filter_map(|name| facts.zones.get_key_value(name));
    let all = covering.flat_map(|(name, zones)| zones.iter().map(move |zone| (name.as_str(), zone)));
    all.min_by_key(|(_, (key, zone, _))| {
        let has_record = named.records.iter().any(|record| record.zone.as_ref() == Some(key));
        (!has_record, !zone.has_id, matches!(zone.state, ZoneState::Pending { .. }), zone.is_awaited())
    })
}

/// Also returns false if visitors may get past Cloudflare, or get another provider's records.
pub(super) fn link(
    facts: &Facts,
    host: &str,
    named: &HostFacts,
    reported: &Reported<'_>,
    way: &Way,
) -> (Link, bool) {
    let is_sandbox = facts.surroundings.is_sandbox;
    let missing = reported.with(Reason::ZoneNotFound).map(|health| Health {
        message: format!(
            "{}; correct the host, add the zone to the account and the token, or give a customer's host a CustomHostname",
            health.message
        ),
        ..health
    });
    // Routing reads the zones by itself, and may know of a pause before the Zone's next drift check does.
    let warning = reported.warnings.iter().find(|warning| warning.reason == Reason::ZoneNotActive);
    let reported_inactive = warning.map(|warning| match reported.health(warning) {
        health if is_sandbox && warning.finding.impact == Impact::ZonePending => health.at_most_warning(""),
        health => health,
    });
    let Some((name, (_, zone, own))) = serving(facts, host, named) else {
        let unknown = facts.unknown(&[zone_kind()]);
        let name = if unknown.is_some() { "zones" } else { "no Zone resource" };
        let problem = missing.or(reported_inactive).or(unknown);
        let is_active = problem.is_none();
        return (
            Link::new(Step::Zone, name, with_https(problem.unwrap_or(Health::UNCHECKED), named)),
            is_active,
        );
    };
    let is_known = own.state < State::Broken;
    // Routes and publishers need no Zone, so their hosts can work without one.
    let needs_none =
        facts.covering(host).any(|(_, named)| named.records.is_empty() && named.domains.is_empty());
    let own = if needs_none { own.clone().at_most_warning("") } else { own.clone() };
    let inactive = match inactive(zone, is_sandbox) {
        // A paused zone still answers with its records.
        Some(paused) if zone.state == ZoneState::Paused && way.is_proxied == Some(false) => {
            Some(paused.at_most_warning(""))
        }
        // A route that is in sync has found its zone active, so this Zone is a second one that waits to take over.
        Some(pending) if reported.is_synced && zone.is_awaited() => Some(pending.at_most_warning("")),
        inactive => inactive,
    };
    let health = own.or_worse(inactive).or_worse(missing).or_worse(reported_inactive);
    let is_active = is_known && health.state < State::Broken && !zone.is_partial;
    (Link::new(Step::Zone, name, with_https(health, named)), is_active)
}

/// Adds that a host answers plain HTTP, unless the zone has more to say.
fn with_https(zone: Health, named: &HostFacts) -> Health {
    match named.https.as_deref() {
        Some(https) if https.state == State::Warning => zone.or_worse([https.clone()]),
        Some(advice) if zone.message.is_empty() => Health { message: advice.message.clone(), ..zone },
        _ => zone,
    }
}

/// Returns the doubt whether a browser can connect to a host. Without a Zone, only a route's Warning knows the zone.
pub(super) fn declared_certificate(
    facts: &Facts,
    host: &str,
    named: &HostFacts,
    reported: &Reported<'_>,
    way: &Way,
) -> Option<Health> {
    let warning = reported.with(Reason::CertificateNotCovering);
    match serving(facts, host, named) {
        Some((name, (_, zone, _))) if way.is_proxied == Some(true) || warning.is_some() => {
            certificate(facts, host, name, zone)
        }
        _ => warning,
    }
}

/// Returns the doubt whether the zone with this name has a certificate for a proxied host. kflare reads no certificates.
pub(super) fn certificate(facts: &Facts, host: &str, name: &str, zone: &Zone) -> Option<Health> {
    if !is_deeper_than_certificate(host, name) {
        return None;
    }
    let mut listed = facts.zones.get(name).into_iter().flatten().flat_map(|(_, zone, _)| &zone.certificates);
    // A custom domain gets a certificate of its own, and so does each host of a partial zone.
    let has_one = zone.is_partial
        || facts.hosts.get(host).is_some_and(|named| !named.domains.is_empty())
        || listed.any(|pattern| pattern == "*" || matches_pattern(pattern, host, '.'));
    let why = format!(
        "the host is more than one level below {name}, so the zone's universal certificate does not cover it; use another host, or \
         order an edge certificate and list its names in annotation {} of the Zone",
        names::EDGE_CERTIFICATES
    );
    (!has_one && !facts.is_only_alias(host)).then(|| State::Warning.because(why))
}
