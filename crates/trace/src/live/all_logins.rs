//! What only the question about one person needs of [`Live`].

use kinds::hooks::access_application::split;
use kinds::names::routing::APPLICATION_KIND;
use model::dns::host::matches_pattern;

use super::state::{Live, Logins, Zone};
use crate::facts::{ANY, Application};

impl Live {
    /// The zones of the applications that were read so far, whose records say whether visitors pass them.
    pub(super) fn zones_of_applications(&self) -> Vec<&Zone> {
        if !self.has_all_logins {
            return Vec::new();
        }
        let applications = self.logins.values().flat_map(|logins| logins.applications.values());
        let addresses = applications.flat_map(|application| application.addresses.keys());
        addresses.flat_map(|address| self.zones_of(split(address).0)).collect()
    }

    /// Finds the account of a host outside the known zones, such as one at `workers.dev`, by an application that names it.
    pub(super) fn logins_naming(&self, host: &str) -> Option<&Logins> {
        if !self.has_all_logins {
            return None;
        }
        self.logins.values().find(|logins| {
            let mut addresses = [host, ANY].into_iter().filter_map(|name| logins.by_host.get(name)).flatten();
            addresses.any(|address| matches_pattern(split(&address.text).0, host, '.'))
        })
    }

    /// The hosts and wildcards that the judged applications name.
    pub(crate) fn hosts_of_applications(&self) -> impl Iterator<Item = &str> {
        let addresses = self.logins.values().flat_map(|logins| logins.by_host.values().flatten());
        addresses.map(|address| split(&address.text).0)
    }

    /// The judged applications that protect no public host.
    pub(crate) fn applications_without_host(&self) -> impl Iterator<Item = &Application> {
        self.logins.values().flat_map(|logins| &logins.without_host).map(|application| &**application)
    }

    /// Whether there was a token to ask Cloudflare with.
    #[must_use]
    pub fn was_asked(&self) -> bool {
        !self.asked.is_empty()
    }

    /// The accounts whose list of applications was empty, as it also is for a token without the permission.
    pub fn accounts_without_applications(&self) -> impl Iterator<Item = &str> {
        let lists = self.asked.iter().filter(|(subject, is_read)| {
            **is_read && subject.kind == APPLICATION_KIND && subject.id.is_none()
        });
        let is_empty =
            |account: &&str| self.logins.get(*account).is_none_or(|logins| logins.by_host.is_empty());
        lists.map(|(subject, _)| subject.parent.as_str()).filter(is_empty)
    }
}
