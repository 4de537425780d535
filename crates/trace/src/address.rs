//! Finds the Access application that decides about a URL.

use std::sync::Arc;

use kinds::Key;
use kinds::hooks::access_application::{covers, split};
use model::dns::host::matches_pattern;
use model::finding::Entry;

use crate::facts::{Application, Facts};

/// A pattern of paths that a destination makes public, with the application as it then acts.
pub(super) type Override = (String, Arc<Application>);

/// An address of an application that matches a host.
pub(super) struct Address<'f> {
    text: &'f str,
    pub(super) host: &'f str,
    path: &'f str,
    pub(super) application: &'f Application,
    /// Only Cloudflare can have any.
    overrides: &'f [Override],
}

impl<'f> Address<'f> {
    /// Returns `None` unless it matches the host with this name.
    pub(super) fn of(text: &'f str, application: &'f Application, name: &str) -> Option<Self> {
        let (host, path) = split(text);
        matches_pattern(host, name, '.').then_some(Self { text, host, path, application, overrides: &[] })
    }

    pub(super) const fn with_overrides(self, overrides: &'f [Override]) -> Self {
        Self { overrides, ..self }
    }

    /// The paths at which it changes who may enter.
    pub(super) fn paths(&self) -> impl Iterator<Item = &'f str> + use<'f> {
        self.overrides.iter().map(|(pattern, _)| pattern.as_str()).chain([self.path])
    }

    /// The slash of `/admin/*` counts, so that this wins over `/admin` for everything below it.
    fn is_more_specific_than(&self, other: &Self) -> bool {
        let [own, other] = [self, other].map(|address| {
            (!address.host.contains('*'), address.path.trim_end_matches('/').replace('*', "").len())
        });
        own != other && own.0 >= other.0 && own.1 >= other.1
    }

    /// Returns its application as that acts at a path.
    fn at(&self, path: &str) -> &'f Application {
        let public = self.overrides.iter().find(|(pattern, _)| is_overridden(pattern, path));
        public.map_or(self.application, |(_, application)| application)
    }
}

/// Unlike an address, the pattern of an override covers the paths below it only if it ends with a wildcard.
fn is_overridden(pattern: &str, path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    let mut parents = path.match_indices('/').map(|(slash, _)| &path[..slash]);
    matches_pattern(pattern, &path, '/')
        || pattern.ends_with('*') && parents.any(|parent| matches_pattern(pattern, parent, '/'))
}

pub(super) fn declared<'f>(facts: &'f Facts, name: &str) -> Vec<Address<'f>> {
    let all = facts.matching(name).flat_map(|named| &named.applications);
    all.filter_map(|(text, application)| Address::of(text, application, name)).collect()
}

/// Returns the most specific applications that cover a URL. There are several only if their addresses overlap.
pub(super) fn deciding<'f>(addresses: &[Address<'f>], host: &str, path: &str) -> Vec<&'f Application> {
    let covering = Vec::from_iter(addresses.iter().filter(|address| covers(address.text, host, path)));
    let best =
        covering.iter().filter(|address| !covering.iter().any(|other| other.is_more_specific_than(address)));
    best.map(|address| address.at(path)).collect()
}

/// Whether these applications admit the same visitors, so that it does not matter which of them decides.
pub(super) fn agree(applications: &[&Application]) -> bool {
    let admitted =
        |application: &Application| application.admission.as_ref().map(|admission| admission.access);
    applications.windows(2).all(|pair| admitted(pair[0]) == admitted(pair[1]))
}

/// The application that decides about a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoginAt {
    /// Its namespace and name.
    pub application: Key,
    /// Whom it admits.
    pub entry: Entry,
}

/// Returns the application that decides about a URL, if one covers it.
pub(super) fn login_at(facts: &Facts, host: &str, path: &str) -> Option<LoginAt> {
    let all = deciding(&declared(facts, host), host, path).into_iter().map(|application| LoginAt {
        application: application.id.key.clone(),
        entry: application.admission.as_ref().map_or(Entry::Unknown, |admission| admission.entry),
    });
    all.min_by_key(|login| login.entry)
}

#[cfg(test)]
mod tests {
    use model::MemberId;

    use super::*;
    use crate::state::Health;

    fn application(name: &str) -> Application {
        Application {
            id: MemberId { kind: "AccessApplication", key: Key::new("", name) },
            health: Health::OK,
            audience: None,
            admission: None,
            intended: None,
            gate: Arc::default(),
            has_policy: true,
            has_own_policy: false,
            is_open_on_purpose: false,
        }
    }

    #[test]
    fn the_most_specific_address_decides() {
        for (addresses, path, expected) in [
            (["a.com", "a.com/admin"], "/admin/users", "a.com/admin"),
            (["a.com", "a.com/admin"], "/administrator", "a.com"),
            (["a.com/admin", "a.com/admin/*"], "/admin/users", "a.com/admin/*"),
            (["a.com/admin", "a.com/admin/*"], "/admin", "a.com/admin"),
            (["a.com/admin/*", "a.com/admin/hook"], "/admin/hook", "a.com/admin/hook"),
            (["*.com", "a.com"], "/", "a.com"),
            (["*.com/admin", "a.com"], "/admin", "*.com/admin a.com"),
        ] {
            let applications = addresses.map(application);
            let all =
                addresses.iter().zip(&applications).filter_map(|(text, own)| Address::of(text, own, "a.com"));
            let found = deciding(&Vec::from_iter(all), "a.com", path);
            assert_eq!(
                Vec::from_iter(found.iter().map(|found| found.id.key.name.as_str())).join(" "),
                expected,
                "{path}"
            );
        }
    }

    #[test]
    fn an_override_covers_the_paths_below_it_only_with_a_wildcard() {
        for (pattern, path, expected) in [
            ("/*", "/", true),
            ("/*", "/admin/users", true),
            ("/health", "/Health", true),
            ("/health", "/health/details", false),
            ("/api/*", "/api/v1/users", true),
            ("/api/*", "/api", false),
            ("/*/public", "/v1/public", true),
        ] {
            assert_eq!(is_overridden(pattern, path), expected, "{pattern} {path}");
        }
    }
}
