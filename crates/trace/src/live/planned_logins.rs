//! What a plan needs of the logins in [`Live`] to say who gains or loses a host.

use std::collections::BTreeSet;

use super::state::{Destination, JudgedAddress, Live};
use crate::address::{self, Address};
use crate::facts::{ANY, Application, Facts};
use crate::login;
use crate::people::People;
use crate::policies::Directory;

impl Live {
    /// Each application, once for each of its addresses.
    pub(crate) fn applications(&self) -> impl Iterator<Item = &Application> {
        let addresses = self.logins.values().flat_map(|logins| logins.by_host.values().flatten());
        addresses.map(|address| &*address.application)
    }

    /// The policies and groups that were read in each account.
    pub(crate) fn directories(&self) -> impl Iterator<Item = &Directory> {
        self.logins.values().map(|logins| &*logins.directory)
    }

    /// Returns `None` if the applications of the host's account are not known.
    fn addresses_at(&self, facts: &Facts, host: &str) -> Option<Vec<Address<'_>>> {
        if let Some(settings) = self.access_settings(facts, host) {
            return Some(settings.addresses);
        }
        if self.zone_of(host).is_some() {
            return None;
        }
        // A token may see an application, but not its zone.
        let accounts = self.logins.values();
        let all =
            accounts.flat_map(|logins| [host, ANY].map(|name| logins.by_host.get(name))).flatten().flatten();
        let found = Vec::from_iter(all.filter_map(|JudgedAddress { text, application, overrides }| {
            Some(Address::of(text, application, host)?.with_overrides(overrides))
        }));
        if found.is_empty() { None } else { Some(found) }
    }

    /// Returns the patterns of the paths at which another application decides about a host.
    pub(crate) fn login_paths(&self, facts: &Facts, host: &str) -> BTreeSet<&str> {
        self.addresses_at(facts, host).iter().flatten().flat_map(Address::paths).collect()
    }

    /// Returns who may enter a path. Unlike in a trace, a login also counts while its host is not served.
    pub(crate) fn people_at(&self, facts: &Facts, host: &str, path: &str) -> People {
        let Some(addresses) = self.addresses_at(facts, host) else {
            let is_declared = !address::deciding(&address::declared(facts, host), host, path).is_empty();
            return if is_declared { People::unread("the Access applications") } else { People::PUBLIC };
        };
        let is_dns_only = self.zone_of(host).map(|zone| self.resolve(zone, host)).is_some_and(|resolved| {
            resolved.is_proxied == Some(false) && !matches!(resolved.destination, Destination::Nowhere)
        });
        login::people(facts, &address::deciding(&addresses, host, path), &[], Some(!is_dns_only))
    }
}
