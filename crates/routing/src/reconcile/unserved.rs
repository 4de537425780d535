//! Finds the hosts that a failed sync leaves without a rule or a record, although their route has an address.
//!
//! It goes only by what this process has read or written, so after a restart during an outage it finds none.

use std::collections::BTreeSet;

use cf_api::sanitize::one_line;
use kinds::names::routing::GATEWAY_KIND;
use model::dns::host::covering;
use model::dns::zone::zone_of;
use model::finding::{Impact, Step, is_unwritten};
use model::limits::{NAMES_SHOWN, NOTE_BYTES_MAX};
use model::{Event, RouteKey};

use crate::index::view::RoutingView;
use crate::index::{Index, Routed};
use crate::tunnel::rule::TunnelRule;
use crate::types::NOT_FOUND;
use crate::types::notice::name_hosts;

impl Index {
    /// The rules that were last known to be in Cloudflare.
    pub(super) fn written_rules(&self) -> impl Iterator<Item = &TunnelRule> {
        self.memory().served.values().filter_map(|tunnel| tunnel.rules.synced.as_deref()).flatten()
    }

    /// Adds to each failed sync of a route the hosts that it leaves unserved.
    pub(super) fn name_unserved(&self, key: &RouteKey, view: &RoutingView, events: &mut [Event]) {
        let own = Vec::from_iter(view.exposed.iter().filter(|one| one.exposed.route.key == *key));
        // A route without an address is down as a whole. The address of a published Gateway or Ingress is another controller's.
        if key.kind != GATEWAY_KIND
            && own.iter().all(|one| one.exposed.address.is_none() && !one.exposed.is_published)
        {
            return;
        }
        for Event { note, finding, .. } in events {
            let Some(finding) = finding else { continue };
            if !is_unwritten(finding.reason) || finding.impact != Impact::Unapplied {
                continue;
            }
            let hosts = match finding.step {
                Step::DNS => self.hosts_without_record(&own),
                _ => self.hosts_without_rule(key, &own),
            };
            finding.unserved =
                hosts.into_iter().filter(|host| finding.scope.includes(host)).cloned().collect();
            if let Some(shown) = finding.unserved.chunks(NAMES_SHOWN).next() {
                let more = if finding.unserved.len() > NAMES_SHOWN { " and more" } else { "" };
                let text = format!("no request arrives yet for {}{more}: {note}", name_hosts(shown));
                *note = one_line(&text, NOTE_BYTES_MAX);
            }
        }
    }

    fn hosts_without_rule<'v>(&self, key: &RouteKey, own: &[&'v Routed]) -> BTreeSet<&'v String> {
        // A new HTTPRoute has the address of its Gateway, and may share its hosts with routes that have rules.
        let is_new = key.kind != GATEWAY_KIND
            && !self.is_unchanged_since_start(key)
            && self.written_rules().next().is_some()
            && self.written_rules().all(|rule| rule.route() != Some(key));
        if is_new {
            return own.iter().flat_map(|one| one.exposed.hosts.iter().flatten()).collect();
        }
        // The rules of all tunnels count, because a host that moves is served by its previous one.
        let has_rule = |host: &str| {
            let names = Vec::from_iter(covering(host));
            let is_for_host = |rule: &&TunnelRule| rule.host.as_ref().is_none_or(|name| names.contains(name));
            self.written_rules().filter(is_for_host).any(|rule| rule.service != NOT_FOUND)
        };
        let mut hosts: BTreeSet<&String> = BTreeSet::new();
        for Routed { source, exposed } in own {
            let tunnel = source.as_ref().and_then(|source| self.of(source));
            if tunnel.is_some_and(|tunnel| tunnel.rules.synced.is_some()) {
                hosts.extend(exposed.served().iter().filter_map(|path| path.host.as_ref()));
            }
        }
        hosts.retain(|host| !has_rule(host));
        hosts
    }

    fn hosts_without_record<'v>(&self, own: &[&'v Routed]) -> BTreeSet<&'v String> {
        let mut hosts = BTreeSet::new();
        for Routed { source, exposed } in own {
            let tunnel = source.as_ref().and_then(|source| self.of(source));
            let Some(account) = tunnel.and_then(|tunnel| tunnel.account.as_ref()) else { continue };
            let zones = self.zone_names(account);
            for host in exposed.served().iter().filter_map(|path| path.host.as_ref()) {
                let Some(last) = zone_of(host, &zones).and_then(|zone| self.memory().records.get(&zone.id))
                else {
                    continue;
                };
                if exposed.wants_record(host) && !last.marked.contains(host) && last.synced.lacks_record(host)
                {
                    hosts.insert(host);
                }
            }
        }
        hosts
    }
}
