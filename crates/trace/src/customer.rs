//! Finds the way of a customer's host. It enters the zone of its CustomHostname, and then follows the record of the origin.

use kinds::Reason;
use kinds::hooks::custom_hostname::CustomerRecord;
use kinds::names::routing::{CUSTOM_HOSTNAME_KIND, TUNNEL_DOMAIN};
use model::finding::Step;

use crate::custom_hostname::Customer;
use crate::dns;
use crate::facts::Facts;
use crate::link::Link;
use crate::state::{Health, State};
use crate::way::{Reported, Through, Way};

impl Facts {
    /// Returns the CustomHostname that takes the requests for a host.
    pub(super) fn customer(&self, host: &str) -> Option<&Customer> {
        let named = self.hosts.get(host);
        let wildcard = host.split_once('.').and_then(|(_, domain)| self.hosts.get(&format!("*.{domain}")));
        let all = named.into_iter().chain(wildcard).flat_map(|named| &named.customers);
        let customer = all.min_by_key(|customer| !customer.hostname.has_object)?;
        // A host in one of our own zones follows its record, unless that is the customer's CNAME.
        let is_alias = self.cnames.get(host).is_some_and(|target| !target.ends_with(TUNNEL_DOMAIN));
        let has_own_record = named.is_some_and(|named| named.asks_for_record());
        if has_own_record && !(is_alias && customer.hostname.is_active) {
            return None;
        }
        Some(customer)
    }
}

impl Customer {
    /// The name whose record the requests follow. Empty if it is not known.
    pub(super) fn origin(&self) -> &str {
        self.hostname.origin.as_deref().unwrap_or_default()
    }

    /// Whether a manifest asks for the record of its origin.
    pub(super) fn has_declared_origin(&self, facts: &Facts) -> bool {
        facts.covering(self.origin()).any(|(_, named)| named.asks_for_record())
    }

    /// Returns the records that the customer must create, or keep.
    pub(super) fn records(&self) -> Vec<CustomerRecord> {
        let own = CustomerRecord {
            record_type: "CNAME",
            name: self.hostname.host.clone(),
            content: self
                .hostname
                .origin
                .clone()
                .unwrap_or_else(|| "(your zone's fallback origin)".to_owned()),
            purpose: "sends the visitors to you",
        };
        [own].into_iter().chain(self.hostname.records.iter().cloned()).collect()
    }

    /// Returns the way of the origin, as it is for the requests of `host`.
    pub(super) fn way_to_origin(&self, facts: &Facts, host: &str) -> Way {
        let (origin, rule) = (self.origin(), facts.covering(host).find_map(|(_, named)| named.rules.first()));
        let is_declared = self.has_declared_origin(facts);
        let mut way =
            if is_declared { dns::resolve(facts, origin) } else { self.undeclared(facts, rule.is_some()) };
        if way.tunnels.is_empty() {
            let of_alias = dns::route_tunnel(facts, facts.last_alias(origin));
            let tunnel = if is_declared { of_alias } else { rule.map(|rule| &rule.tunnel) };
            way.tunnels.extend(tunnel.cloned().map(Through::only));
        }
        let route = rule.and_then(|rule| rule.route.as_ref());
        let problem = match route {
            _ if way.is_proxied == Some(false) => Some("it is not proxied; set proxied to true".to_owned()),
            Some(route) if way.tunnels.is_empty() && !way.is_balanced => Some(format!(
                "it does not lead to the tunnel of {route}; point it there, or choose another origin"
            )),
            _ => None,
        };
        if is_declared && let Some(record) = way.links.get_mut(1) {
            record.name = format!("origin {origin}, {}", record.name);
            record.health =
                record.health.clone().or_worse(problem.map(|why| Health::down(Reason::HostNotServed, why)));
        }
        if let Some(named) = facts.hosts.get(host) {
            way.sync = way.sync.or_else(|| Reported::of(facts, host, named).at(Step::Tunnel));
        }
        Way { asks_for_record: !origin.is_empty(), ..way }
    }

    /// Returns the way of an origin whose record no manifest describes.
    fn undeclared(&self, facts: &Facts, has_rule: bool) -> Way {
        let (name, fix) = match &self.hostname.origin {
            Some(origin) => (
                format!("origin {origin}"),
                "it has no record in this cluster; give it one with a route or a DNSRecord",
            ),
            None => (
                "the zone's fallback origin".to_owned(),
                "no manifest names it; set spec.fallbackOrigin of a ZoneSettings",
            ),
        };
        // Only a route depends on where the origin leads.
        let health = if has_rule { State::Warning } else { State::Unchecked }.because(fix);
        let unread =
            facts.unknown(&[kinds::names::routing::SETTINGS_KIND, kinds::names::routing::RECORD_KIND]);
        let links = vec![
            Link::new(Step::Zone, "", Health::UNCHECKED),
            Link::new(Step::DNS, &name, health.or_worse(unread)),
        ];
        Way { links, origin: Some(Link::new(Step::Origin, name, Health::UNCHECKED)), ..Way::default() }
    }

    /// Puts the CustomHostname in front of the way of its origin.
    pub(super) fn enter(&self, way: &mut Way) {
        if let Some(zone) = way.links.first_mut() {
            let name = format!("{CUSTOM_HOSTNAME_KIND} {}", self.id.key);
            let health = self.health.clone().or_worse([zone.health.clone()]);
            *zone = Link { name, health, object: Some(self.id.clone()), ..zone.clone() };
        }
        // Access does not apply if the customer's zone is in the same account, which no manifest shows.
        way.is_proxied = None;
        way.is_of_customer = true;
        way.asked_by = Some(self.id.clone());
        way.advice.clear();
    }
}
