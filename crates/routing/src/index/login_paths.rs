//! Collects what the routes of a login's host say about their paths, and gives the protected ones cloudflared's check.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Key;
use kinds::names::PUBLIC;
use model::dns::host::{covers, is_wildcard};
use model::limits::LOGIN_SERVICES_MAX;
use model::path::{Path, PathKind};

use super::Index;
use super::view::RoutingView;
use crate::source::declared_hosts;
use crate::source::gateway::objects::GATEWAY;
use crate::types::login::{Created, StoredPath, bypass_of, route_entry};
use crate::types::login_paths::{Addresses, HostPath, InVain, LoginPaths, Says, is_within};
use crate::types::{Application, Exposed, Exposure, HoldReason, RouteState, forwards};

/// A path of a route in a view.
#[derive(Clone, Copy)]
struct Found<'v> {
    route: &'v Exposed,
    exposure: &'v Exposure,
    position: (usize, usize),
}

impl Found<'_> {
    fn is_of_gateway(&self) -> bool {
        self.route.route.key.kind == GATEWAY.kind
    }

    fn is_root(&self) -> bool {
        self.exposure.path.address() == Some("")
    }

    /// Whether it leads to the Service that a protected path had.
    fn leads_to(&self, service: &str) -> bool {
        self.exposure.backend().is_some_and(|own| own == service)
    }
}

/// A protected address whose route is gone.
struct Orphan<'v> {
    /// What to remember of it.
    stored: StoredPath,
    /// The public route that would serve it.
    taker: Option<&'v Exposed>,
}

/// One login, and all that decides about its paths.
struct Host<'h> {
    index: &'h Index,
    key: &'h Key,
    login: Option<(&'h Application, &'h Created)>,
    /// The addresses in the specs of its applications.
    present: Addresses,
    /// The users' applications that may have an address on the host.
    written: Vec<(&'h Key, &'h Application)>,
    /// The public paths of the wildcards that cover the host.
    wildcards: Vec<Found<'h>>,
}

impl Index {
    /// Returns the paths of each of these logins, unless all say the same about `/` and nothing else matters.
    pub(super) fn login_paths<'k>(
        &self,
        view: &RoutingView,
        logins: impl Iterator<Item = &'k Key> + Clone,
    ) -> BTreeMap<Key, LoginPaths> {
        let mut by_host = BTreeMap::from_iter(logins.clone().map(|key| (key.name.as_str(), Vec::new())));
        let mut wildcards = Vec::new();
        for (position, route) in view.exposed.iter().map(|routed| &*routed.exposed).enumerate() {
            let paths = if route.standing == RouteState::Going { &[] } else { route.named() };
            for (own, exposure) in paths.iter().enumerate() {
                let found = Found { route, exposure, position: (position, own) };
                let host = exposure.host.as_deref().unwrap_or_default();
                if let Some(of_host) = by_host.get_mut(host) {
                    of_host.push(found);
                } else if is_wildcard(host) && !exposure.is_protected && !found.is_of_gateway() {
                    wildcards.push(found);
                }
            }
        }
        let applications = self.topology().applications.as_ref();
        let written =
            Vec::from_iter(applications.into_iter().flatten().filter(|(_, other)| other.created.is_none()));
        let derived = |key: &Key| {
            let application = applications?.get(key)?;
            Some((application, application.created.as_deref()?))
        };
        let addresses =
            |key: &Key| derived(key).map(|(_, created)| created.addresses.clone()).unwrap_or_default();
        let mut all = BTreeMap::new();
        for key in logins {
            let (name, login) = (key.name.as_str(), derived(key));
            let found = by_host.get(name).map_or(&[][..], Vec::as_slice);
            let wildcards = wildcards.iter().filter(|path| covers(path.exposure.host.as_deref(), name));
            let wildcards = Vec::from_iter(wildcards.copied());
            let is_plain = found.iter().all(|path| path.is_root() && path.exposure.is_protected)
                && wildcards.is_empty()
                && login.is_none_or(|(_, created)| created.stored.is_empty());
            if !is_plain {
                let present = Addresses { login: addresses(key), bypass: addresses(&bypass_of(key)) };
                let written = written
                    .iter()
                    .filter(|(_, other)| other.may_cover(name) || other.wanted_domain.is_some());
                let host =
                    Host { index: self, key, login, present, written: written.copied().collect(), wildcards };
                all.insert(key.clone(), host.paths(found));
            }
        }
        all
    }

    /// Gives a path that says nothing the check of its host's login if a public path adjoins it, because Access alone does not
    /// refuse `/HOOK` or what is below an exact path. Closes the protected paths for which Access shows no login.
    pub(super) fn check_login_paths(&self, view: &mut RoutingView) {
        let Some(applications) = &self.topology().applications else { return };
        for (key, paths) in &view.login_paths {
            let login = applications.get(key).filter(|login| login.created.is_some());
            let Some((login, Ok(check))) = login.map(|login| (login, &login.check)) else { continue };
            // A bypass opens the addresses in its spec at any moment, even if they are no longer wanted.
            let bypass = applications.get(&bypass_of(key)).map(|bypass| bypass.paths_or_coming(&key.name));
            let live = Addresses { login: login.paths_at(&key.name), bypass: bypass.unwrap_or_default() };
            for path in paths.paths.iter().filter(|path| path.is_protected()) {
                let check = match path.says {
                    _ if !paths.wanted.protect(&path.start) => None,
                    Says::Nothing
                        if paths.wanted.adjoin_public(&path.start) || live.adjoin_public(&path.start) =>
                    {
                        Some(check.clone())
                    }
                    _ => continue,
                };
                let route = Arc::make_mut(&mut view.exposed[path.position.0].exposed);
                route.exposures[path.position.1].protect(check);
                route.access.get_or_insert_default();
            }
        }
    }
}

impl Host<'_> {
    fn paths(&self, found: &[Found<'_>]) -> LoginPaths {
        let has_gateway = found.iter().any(Found::is_of_gateway);
        let has_root = found.iter().any(|path| path.is_root() && !path.exposure.is_default);
        let mut paths = Vec::new();
        for path in found.iter().filter(|path| !(has_root && path.exposure.is_default)) {
            let says =
                self.says(path, has_gateway).filter(|_| !is_shadowed(path, found, &self.key.namespace));
            paths.extend(says.map(|says| (*path, self.describe(path, says))));
        }
        let left_open = self.leave_open(&mut paths);
        let addresses = |paths: &[(Found<'_>, HostPath)], is_public: bool| {
            let chosen = paths.iter().map(|(_, path)| path).filter(|path| match path.says {
                Says::Public => is_public,
                Says::Login | Says::Nothing => !is_public,
                Says::PublicInVain(_) => false,
            });
            Vec::from_iter(chosen.filter_map(|path| path.address.clone()))
        };
        let (public, mut protected) = (addresses(&paths, true), addresses(&paths, false));
        let derive = |protected: &[String]| {
            let [public, protected] =
                [&public[..], protected].map(|all| Vec::from_iter(all.iter().map(String::as_str)));
            Addresses::of(&public, &protected, &self.present.bypass)
        };
        let mut stored = self.to_store(&paths);
        let (without_kept, mut kept) = (derive(&protected), BTreeMap::new());
        for (address, path) in self.login.iter().flat_map(|(_, created)| &created.stored) {
            let Some(Orphan { stored: remembered, taker }) =
                self.orphan(address, path, found, &paths, &without_kept)
            else {
                continue;
            };
            stored.insert(address.clone(), remembered);
            if let Some(route) = taker {
                kept.insert(address.clone(), route.route.key.clone());
                protected.push(address.clone());
            }
        }
        let mut wanted = derive(&protected);
        let says = |says: Says| paths.iter().any(|(_, path)| path.says == says);
        // Only the whole host can keep a path behind the login that has no address, and that no annotation closes.
        if wanted.login.is_empty() && says(Says::Nothing) && !says(Says::Login) {
            wanted = derive(&[String::new()]);
        }
        if stored.len() > LOGIN_SERVICES_MAX {
            stored.retain(|address, _| address.is_empty() || wanted.login.contains(address));
        }
        let mut paths = Vec::from_iter(paths.into_iter().map(|(_, path)| path));
        for path in paths.iter_mut().filter(|path| path.says == Says::Public && wanted.protect(&path.start)) {
            path.says = Says::PublicInVain(InVain::AddressTaken);
        }
        LoginPaths { paths, wanted, stored, kept, left_open }
    }

    /// Returns `None` for a path that the login has no say about.
    fn says(&self, found: &Found<'_>, has_gateway: bool) -> Option<Says> {
        let (Found { route, exposure, .. }, host) = (found, self.key.name.as_str());
        let mut requests = route.access.iter().flat_map(|access| &access.logins);
        if requests.any(|request| request.application == *self.key) {
            return Some(Says::Login);
        }
        let own = &route.claimant(host).key;
        let row = self.index.row(own.kind, &own.key());
        let names_application = route.access.as_ref().is_some_and(|access| access.namespace.is_some());
        if names_application || route.route.is_canary || self.is_decided(&exposure.path) {
            return None;
        }
        let is_own = own.namespace == self.key.namespace;
        if is_own
            && matches!(route.standing, RouteState::Held(HoldReason::Paused | HoldReason::BadAnnotation))
        {
            let is_open =
                !self.present.login.is_empty() && !self.present.protect(&exposure.path.literal_start());
            if is_open {
                return Some(Says::Public);
            }
            return Some(Says::Nothing);
        }
        let Some(row) = row.filter(|row| row.is_public && !exposure.is_protected) else {
            return Some(Says::Nothing);
        };
        Some(match exposure.path.address() {
            _ if has_gateway => Says::PublicInVain(InVain::PublishedGateway),
            _ if !is_own => Says::PublicInVain(InVain::OtherNamespace),
            _ if !declared_hosts(&row.object()).any(|name| name.eq_ignore_ascii_case(host)) => {
                Says::PublicInVain(InVain::HostNotNamed)
            }
            None => Says::PublicInVain(InVain::NoAddress),
            Some(address) if self.is_asked_for(address) => return None,
            Some(_) => Says::Public,
        })
    }

    fn describe(&self, found: &Found<'_>, says: Says) -> HostPath {
        let path = &found.exposure.path;
        let address = path.address().filter(|_| says != Says::Login || !self.is_decided(path));
        HostPath {
            route: found.route.claimant(&self.key.name).key.clone(),
            text: if found.is_root() { "/".to_owned() } else { path.text.clone() },
            start: path.address().map_or_else(|| path.literal_start(), str::to_owned),
            address: address.map(str::to_owned),
            says,
            position: found.position,
        }
    }

    /// Whether a user's application has an address at or above a path, other than `/`.
    fn is_decided(&self, path: &Path) -> bool {
        let host = &self.key.name;
        self.written.iter().any(|(_, other)| !other.covers_url(host, "/") && other.covers_below(host, path))
    }

    /// Whether an application of the login's namespace is about to get such an address.
    fn is_asked_for(&self, address: &str) -> bool {
        let near = self.written.iter().filter(|(key, _)| key.namespace == self.key.namespace);
        let mut paths =
            near.filter_map(|(_, other)| other.wanted_domain.as_ref()?.strip_prefix(self.key.name.as_str()));
        paths.any(|path| path.len() > 1 && path.starts_with('/') && is_within(address, path))
    }

    fn stored(&self, address: &str) -> Option<&StoredPath> {
        self.login?.1.stored.get(address)
    }

    /// Keeps `/` open if its route has only lost its annotation, so that an old manifest does not lock a site. The other paths
    /// that were public stay so with it. Returns their positions.
    fn leave_open(&self, paths: &mut [(Found<'_>, HostPath)]) -> BTreeSet<(usize, usize)> {
        let is_silent = |found: &Found<'_>, path: &HostPath| {
            path.says == Says::Nothing
                && path.route.namespace == self.key.namespace
                && !found.exposure.is_protected
                && self
                    .index
                    .object(path.route.kind, &path.route.key())
                    .is_some_and(|own| own.annotation(PUBLIC).is_none())
        };
        let was_public = |path: &HostPath, address: &str| matches!(self.stored(address), Some(StoredPath::Public(route)) if *route == route_entry(&path.route));
        let is_narrow = self.login.is_some_and(|(login, _)| !login.covers_url(&self.key.name, "/"));
        let mut left_open = BTreeSet::new();
        if !is_narrow
            || !paths
                .iter()
                .any(|(found, path)| found.is_root() && was_public(path, "") && is_silent(found, path))
        {
            return left_open;
        }
        for (found, path) in paths {
            // A pattern is not stored, and goes with the `/` of its route.
            if was_public(path, path.address.as_deref().unwrap_or_default()) && is_silent(found, path) {
                path.says =
                    if path.address.is_some() { Says::Public } else { Says::PublicInVain(InVain::NoAddress) };
                left_open.insert(path.position);
            }
        }
        left_open
    }

    /// Returns what to remember of the paths that have a route. The Service of `/` matters only if a wildcard leads there too.
    fn to_store(&self, paths: &[(Found<'_>, HostPath)]) -> BTreeMap<String, StoredPath> {
        let is_site_public = paths.iter().any(|(found, path)| found.is_root() && path.says == Says::Public);
        let mut stored = BTreeMap::new();
        for (found, path) in paths {
            let Some(address) = &path.address else { continue };
            if path.says == Says::Public && is_site_public {
                stored.entry(address.clone()).or_insert_with(|| StoredPath::Public(route_entry(&path.route)));
            } else if path.is_protected() {
                let service = match (found.exposure.backend(), self.stored(address)) {
                    (Some(service), _) => service,
                    (None, Some(StoredPath::Protected(service) | StoredPath::Kept(service))) => {
                        service.clone()
                    }
                    (None, _) => continue,
                };
                if !address.is_empty() || self.wildcards.iter().any(|wildcard| wildcard.leads_to(&service)) {
                    stored.insert(address.clone(), StoredPath::Protected(service));
                }
            }
        }
        stored
    }

    /// Judges a stored protected address. Returns `None` if it has a route, or can be forgotten.
    fn orphan<'f>(
        &'f self,
        address: &str,
        stored: &StoredPath,
        found: &[Found<'_>],
        paths: &[(Found<'f>, HostPath)],
        addresses: &Addresses,
    ) -> Option<Orphan<'f>> {
        let (service, was_kept) = match stored {
            StoredPath::Protected(service) => (service, false),
            StoredPath::Kept(service) => (service, true),
            StoredPath::Public(_) => return None,
        };
        let in_vain = paths.iter().filter(|(_, path)| matches!(path.says, Says::PublicInVain(_)));
        let in_vain = BTreeSet::from_iter(in_vain.map(|(found, _)| found.position));
        let names_it = |path: &Found<'_>| {
            !in_vain.contains(&path.position)
                && path.exposure.path.address().is_some_and(|own| own.eq_ignore_ascii_case(address))
        };
        let former = Path::new(PathKind::Prefix, if address.is_empty() { "/" } else { address });
        if found.iter().any(names_it) || self.is_decided(&former) {
            return None;
        }
        let mut above = paths
            .iter()
            .filter(|(found, path)| {
                path.start.len() < address.len() && found.exposure.path.may_cover(&former)
            })
            .peekable();
        if above.peek().is_none() {
            return self
                .wildcards
                .iter()
                .find(|path| path.leads_to(service))
                .map(|path| Orphan { stored: stored.clone(), taker: Some(path.route) });
        }
        if addresses.protect(address) {
            // A login for the whole site may be reverted.
            return was_kept.then(|| Orphan { stored: stored.clone(), taker: None });
        }
        // Renaming the Service does not open a kept path. A public route whose Service is missing may be about to get it back.
        let (taker, _) = above.find(|(found, path)| {
            !path.is_protected()
                && (was_kept || found.leads_to(service) || !forwards(&found.exposure.service))
        })?;
        let stored = taker.exposure.backend().map_or_else(|| stored.clone(), StoredPath::Kept);
        Some(Orphan { stored, taker: Some(taker.route) })
    }
}

/// Whether a path of another namespace loses its requests to an older route of the login's namespace.
fn is_shadowed(path: &Found<'_>, all: &[Found<'_>], namespace: &str) -> bool {
    let is_own = |found: &Found<'_>| found.route.route.key.namespace == namespace;
    !is_own(path)
        && !path.is_of_gateway()
        && all.iter().any(|other| {
            is_own(other)
                && other.exposure.expression == path.exposure.expression
                && other.route.route < path.route.route
        })
}
