//! Decides which paths of a host are behind its login, and which are public.
//!
//! At Cloudflare the longest address decides. So the login lists each protected path that lies below a public one, and the bypass
//! each public path that lies below a protected one. An address is a path without its final slash, and is empty for `/`.

use std::collections::{BTreeMap, BTreeSet};

use model::RouteKey;
use model::limits::LOGIN_DESTINATIONS_MAX;

use super::login::StoredPath;

/// What a route says about one of its paths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Says {
    Login,
    /// It is public, and its route has the right to open it.
    Public,
    /// It is public, but for this reason its route cannot open it.
    PublicInVain(InVain),
    Nothing,
}

/// Why a route cannot open a path of a login's host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InVain {
    OtherNamespace,
    /// The route has the host from a listener.
    HostNotNamed,
    PublishedGateway,
    /// Access has no address for the path.
    NoAddress,
    /// A protected path has the same address, or the bypass is full.
    AddressTaken,
}

/// One path of a route on the host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HostPath {
    pub(crate) route: RouteKey,
    /// The path as its route writes it.
    pub(crate) text: String,
    /// `None` if Access cannot name it.
    pub(crate) address: Option<String>,
    /// The text that its requests start with.
    pub(crate) start: String,
    pub(crate) says: Says,
    /// The position of its route in the view, and its own in the route.
    pub(crate) position: (usize, usize),
}

/// The addresses of a host's two applications.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Addresses {
    pub(crate) login: Vec<String>,
    pub(crate) bypass: Vec<String>,
}

/// What the routes of a host ask of its login.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LoginPaths {
    /// Without those that a user's application decides about.
    pub(crate) paths: Vec<HostPath>,
    pub(crate) wanted: Addresses,
    /// What the login is to remember.
    pub(crate) stored: BTreeMap<String, StoredPath>,
    /// The protected addresses whose route is gone, each with the public route that would serve it.
    pub(crate) kept: BTreeMap<String, RouteKey>,
    /// The positions of the paths that stay open although they no longer say that they are public.
    pub(crate) left_open: BTreeSet<(usize, usize)>,
}

/// Whether a path is an address or lies below it. Access ignores case.
pub(crate) fn is_within(path: &str, address: &str) -> bool {
    path.split_at_checked(address.len()).is_some_and(|(start, rest)| {
        start.eq_ignore_ascii_case(address) && (rest.is_empty() || rest.starts_with('/'))
    })
}

/// The length of the longest address that covers a path.
fn depth(addresses: &[String], path: &str) -> Option<usize> {
    addresses.iter().filter(|address| is_within(path, address)).map(String::len).max()
}

impl Addresses {
    /// Derives them from the `public` and the `protected` addresses. A protected one below the `present` bypass is listed too,
    /// because that may still be in force when the login is written.
    pub(crate) fn of(public: &[&str], protected: &[&str], present: &[String]) -> Self {
        // Where two routes disagree about an address, the later entry wins, and so the login.
        let mut all = BTreeMap::from([(String::new(), ("", false))]);
        all.extend(public.iter().map(|address| (address.to_ascii_lowercase(), (*address, true))));
        all.extend(protected.iter().map(|address| (address.to_ascii_lowercase(), (*address, false))));
        let mut addresses = Self::default();
        for (key, (address, is_public)) in &all {
            let parent = key.rmatch_indices('/').find_map(|(slash, _)| all.get(&key[..slash]));
            let is_parent_public = parent.is_none_or(|(_, is_public)| *is_public);
            let is_bypassed = depth(present, key).is_some_and(|length| length < key.len());
            if *is_public && !is_parent_public {
                addresses.bypass.push((*address).to_owned());
            } else if !is_public && (is_parent_public || is_bypassed) {
                addresses.login.push((*address).to_owned());
            }
        }
        addresses.login.truncate(LOGIN_DESTINATIONS_MAX);
        addresses.bypass.truncate(LOGIN_DESTINATIONS_MAX);
        addresses
    }

    /// Whether Access shows the login for a path.
    pub(crate) fn protect(&self, path: &str) -> bool {
        depth(&self.login, path).is_some_and(|length| depth(&self.bypass, path) <= Some(length))
    }

    /// Whether a request for this path can be spelled so that Access lets it through.
    pub(crate) fn adjoin_public(&self, path: &str) -> bool {
        let path = path.to_ascii_lowercase();
        let overlaps = |address: String| address.starts_with(&path) || path.starts_with(&address);
        !self.protect("") || self.bypass.iter().map(|address| address.to_ascii_lowercase()).any(overlaps)
    }
}

impl HostPath {
    pub(crate) const fn is_protected(&self) -> bool {
        matches!(self.says, Says::Login | Says::Nothing)
    }
}

impl LoginPaths {
    /// The protected paths for which Access would show no login. They answer 503.
    pub(crate) fn closed(&self) -> impl Iterator<Item = &HostPath> {
        self.paths.iter().filter(|path| path.is_protected() && !self.wanted.protect(&path.start))
    }

    /// The paths that the login covers although they do not ask for it. A new one waits until it exists.
    pub(crate) fn unasked(&self) -> impl Iterator<Item = &HostPath> {
        self.paths.iter().filter(|path| match path.says {
            Says::Nothing => true,
            Says::PublicInVain(_) => self.wanted.protect(&path.start),
            Says::Login | Says::Public => false,
        })
    }

    /// Those of them that lie below no path that asks.
    pub(crate) fn outside(&self) -> impl Iterator<Item = &HostPath> {
        let asking = self.paths.iter().filter(|path| path.says == Says::Login);
        let asking = Vec::from_iter(asking.map(|path| path.start.clone()));
        self.unasked().filter(move |path| depth(&asking, &path.start).is_none())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn derived(public: &[&str], protected: &[&str], present: &[&str]) -> String {
        let present = Vec::from_iter(present.iter().map(|address| (*address).to_owned()));
        let Addresses { login, bypass } = Addresses::of(public, protected, &present);
        format!("{login:?} {bypass:?}")
    }

    #[test]
    fn an_address_is_listed_where_it_differs_from_its_parent() {
        assert_eq!(derived(&[], &["", "/api"], &[]), r#"[""] []"#);
        assert_eq!(derived(&["/hook", "/hook/a"], &["/admin"], &[]), r#"[""] ["/hook"]"#);
        assert_eq!(derived(&["", "/blog"], &["/admin", "/admin/a"], &[]), r#"["/admin"] []"#);
        assert_eq!(derived(&["/api"], &["", "/api/admin", "/apis"], &[]), r#"["", "/api/admin"] ["/api"]"#);
        assert_eq!(derived(&["", "/a/b"], &["/a", "/a/b/c"], &[]), r#"["/a", "/a/b/c"] ["/a/b"]"#);
    }

    #[test]
    fn the_login_wins_an_address_in_any_case() {
        assert_eq!(derived(&["/Admin"], &["/admin"], &[]), r#"[""] []"#);
        assert_eq!(derived(&[""], &[""], &[]), r#"[""] []"#);
    }

    #[test]
    fn a_path_stays_listed_until_the_bypass_above_it_is_gone() {
        assert_eq!(derived(&[], &["/api", "/api/admin"], &["/api"]), r#"["", "/api/admin"] []"#);
    }
}
