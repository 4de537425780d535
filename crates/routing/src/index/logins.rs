//! Finds the routes that ask for each login or rely on it, and applies the result to a view.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Key;
use kinds::cloudflared::{LiveRule, RequiredToken};
use kinds::names::{PUBLIC, login_host};
use model::path::matches_all;
use model::{Projection, RouteKey};
use serde_json::Value;

use super::Index;
use super::view::{Routed, RoutingView};
use crate::source::access::declared;
use crate::source::gateway::ROUTES;
use crate::types::login::{Created, LoginRequest};
use crate::types::login_paths::{HostPath, LoginPaths};
use crate::types::{
    Application, Exposed, Exposure, HoldReason, Notice, Required, RouteIdentity, RouteState, TokenCheck,
    Wakes,
};

/// The routes of one login.
#[derive(Debug, Default)]
pub(crate) struct LoginRoutes<'v> {
    /// The routes with the annotation, oldest first.
    pub(crate) asking: Vec<(&'v LoginRequest, &'v Routed)>,
    /// The other routes of the host that its deletion would open, or that must not change.
    pub(crate) relying: Vec<(&'v RouteIdentity, &'v Exposed)>,
    /// The routes of the host that are public by their own word, or have another application.
    pub(crate) others: BTreeSet<&'v RouteKey>,
    pub(crate) paths: Option<&'v LoginPaths>,
}

impl LoginRoutes<'_> {
    /// Whether every protected path is closed, because it lies below a public `/` and Access cannot name it.
    pub(crate) fn have_no_address(&self) -> bool {
        self.paths.is_some_and(|paths| paths.wanted.login.is_empty())
    }

    /// Whether the deletion of the application would open a path that has not said that it is public.
    pub(crate) fn rely_on_login(&self) -> bool {
        !self.have_no_address()
            && (!self.relying.is_empty() || self.paths.is_some_and(|paths| !paths.kept.is_empty()))
    }

    pub(crate) fn need_login(&self) -> bool {
        self.rely_on_login() || !self.have_no_address() && !self.asking.is_empty()
    }
}

fn requests(routed: &Routed) -> impl Iterator<Item = &LoginRequest> {
    let all = routed.exposed.access.iter().flat_map(|access| &access.logins);
    let hosts = routed.exposed.hosts.as_ref();
    all.filter(move |request| hosts.is_none_or(|hosts| hosts.contains(request.application.name.as_str())))
}

impl Index {
    /// Queues the unit `Logins`, if there may be any.
    pub fn wake_logins(&self, wakes: &mut Wakes) {
        if self.memory.logins.is_used {
            wakes.push(Projection::Logins.member(Key::default()));
        }
    }

    /// Queues the unit if no reconcile of a tunnel's rules will. It also warns the routes of other controllers.
    pub(super) fn wake_logins_without_tunnel(&self, wakes: &mut Wakes) {
        if self.memory.served.is_empty() {
            self.wake_logins(wakes);
        }
    }

    /// The applications that kflare has created for logins.
    pub(crate) fn created_applications(&self) -> impl Iterator<Item = (&Key, &Application, &Created)> {
        let all = self.watched.topology.applications.iter().flatten();
        all.filter_map(|(key, application)| Some((key, application, application.created.as_deref()?)))
    }

    /// Returns the routes of each login that is asked for or exists, by the key of its application.
    pub(crate) fn login_routes<'v>(&self, view: &'v RoutingView) -> BTreeMap<Key, LoginRoutes<'v>> {
        let mut all = BTreeMap::<Key, LoginRoutes<'v>>::new();
        for routed in &view.exposed {
            for request in requests(routed) {
                all.entry(request.application.clone()).or_default().asking.push((request, routed));
            }
        }
        let mut by_host = BTreeMap::<&str, Vec<(&Key, &Created)>>::new();
        for (key, _, created) in self.created_applications() {
            let host = login_host(&key.name);
            if host == key.name.as_str() {
                by_host.entry(host).or_default().push((key, created));
            }
            all.entry(Key::new(&key.namespace, host)).or_default();
        }
        for (key, routes) in &mut all {
            routes.paths = view.login_paths.get(key);
        }
        for (position, routed) in view.exposed.iter().enumerate() {
            // The rule for the other spellings of a path is not the route's own.
            let own =
                routed.exposed.named().iter().enumerate().filter(|(_, own)| !own.path.is_for_spellings());
            for (own, exposure) in own {
                let Some((host, keys)) = by_host.get_key_value(exposure.host.as_deref().unwrap_or_default())
                else {
                    continue;
                };
                if requests(routed).any(|request| request.application.name == *host) {
                    continue;
                }
                let route = routed.exposed.claimant(host);
                for (key, created) in keys {
                    let is_listed = route.key.namespace == key.namespace && created.lists(&route.key);
                    let routes = all.entry((*key).clone()).or_default();
                    let is_left_open =
                        routes.paths.is_some_and(|paths| paths.left_open.contains(&(position, own)));
                    if is_left_open || !self.relies_on_login(&routed.exposed, exposure, host, is_listed) {
                        routes.others.insert(&route.key);
                    } else if routes.relying.last().is_none_or(|(last, _)| *last != route) {
                        routes.relying.push((route, &routed.exposed));
                    }
                }
            }
        }
        for routes in all.values_mut() {
            routes.asking.sort_by_key(|(request, _)| {
                (self.is_deleted_with_parents(&request.route.key), &request.route)
            });
        }
        all
    }

    /// The users' applications that take a path from the login of its whole host.
    fn applications_of_path(&self, host: &str, exposure: &Exposure) -> impl Iterator<Item = &Application> {
        let all = self.watched.topology.applications.iter().flat_map(BTreeMap::values);
        all.filter(move |other| {
            other.created.is_none()
                && other.may_cover(host)
                && !other.covers_url(host, "/")
                && other.covers_below(host, &exposure.path)
        })
    }

    /// Whether a path that does not ask for its host's login must keep it all the same. `is_listed` means that its route has asked.
    fn relies_on_login(&self, exposed: &Exposed, exposure: &Exposure, host: &str, is_listed: bool) -> bool {
        let route = &exposed.claimant(host).key;
        let is_frozen =
            matches!(exposed.standing, RouteState::Held(HoldReason::Paused | HoldReason::BadAnnotation));
        // The route's own metadata counts, because a default of its Gateway must not end its login.
        let (false, Some(own)) = (is_frozen, self.object(route.kind, &route.key())) else { return true };
        let has_application = exposed.access.as_ref().is_some_and(|access| access.namespace.is_some());
        match declared(&own) {
            Some(requirement) => !matches!(requirement, Ok(Required::Named(_))),
            None if has_application && !is_listed || own.annotation(PUBLIC) == Some("true") => false,
            None => !self.applications_of_path(host, exposure).any(|other| other.bypass.is_some()),
        }
    }

    /// Closes the routes that disagree with the oldest of their login, and keeps the check of those that have only lost the
    /// annotation. Decides about the paths of each login's host.
    pub(super) fn apply_logins(&self, view: &mut RoutingView) {
        if !self.memory.logins.is_used {
            return;
        }
        let asked = view.exposed.iter().flat_map(requests).map(|request| &request.application);
        let existing = self
            .created_applications()
            .map(|(key, ..)| key)
            .filter(|key| login_host(&key.name) == key.name.as_str());
        let logins = BTreeSet::from_iter(asked.chain(existing));
        view.login_paths = self.login_paths(view, logins.iter().copied());
        let (mut checks, mut waiting) = (BTreeMap::<RouteKey, Vec<_>>::new(), BTreeSet::new());
        let applications = self.watched.topology.applications.as_ref();
        for (key, routes) in self.login_routes(view) {
            let oldest = routes.asking.first().map(|(request, _)| &request.admitted);
            for (request, _) in routes.asking.iter().filter(|(request, _)| Some(&request.admitted) != oldest)
            {
                checks.entry(request.route.key.clone()).or_default().push((key.name.to_string(), None));
            }
            let application = applications.and_then(|all| all.get(&key));
            if application.is_none_or(|application| application.check.is_err()) {
                waiting.extend(
                    self.waiting_routes(&key, &routes, view)
                        .into_iter()
                        .map(|route| (route, key.name.to_string())),
                );
            }
            let Some(application) = application else { continue };
            // Without the check, the guard sees that deleting the application would open the route.
            let Some(created) =
                application.created.as_ref().filter(|created| !created.is_deleting && created.has_object)
            else {
                continue;
            };
            for (route, exposed) in routes.relying {
                if route.key.namespace == key.namespace && created.lists(&route.key) {
                    let check = (key.name.to_string(), application.check.clone().ok());
                    checks.entry(exposed.route.key.clone()).or_default().push(check);
                }
            }
        }
        for routed in &mut view.exposed {
            for (host, check) in checks.get(&routed.exposed.route.key).into_iter().flatten() {
                let exposed = Arc::make_mut(&mut routed.exposed);
                for exposure in exposed.exposures.iter_mut().filter(|path| path.host.as_ref() == Some(host)) {
                    exposure.protect(check.clone());
                }
                let access = exposed.access.get_or_insert_default();
                access.checks.insert(Some(host.clone()), check.clone());
                access.refusals.retain(|refusal| check.is_none() || refusal.host != *host);
            }
        }
        for (route, host) in waiting {
            Arc::make_mut(&mut view.exposed[route].exposed).withheld.push((Some(host), None));
        }
        self.check_login_paths(view);
    }

    /// Returns the positions of the routes that do not ask for it, and whose new paths wait for a login that is yet to exist.
    fn waiting_routes(&self, key: &Key, routes: &LoginRoutes<'_>, view: &RoutingView) -> Vec<usize> {
        let is_coming = routes.asking.iter().any(|(request, routed)| {
            !routed.exposed.is_paused()
                && !self.is_deleted_with_parents(&request.route.key)
                && routed.exposed.closed_logins().any(|host| host == key.name.as_str())
        });
        let (true, Some(paths)) = (is_coming, routes.paths) else { return Vec::new() };
        // A guest's annotation must not hold up the paths of the namespace that has the host.
        let oldest =
            paths.paths.iter().min_by_key(|path| view.exposed[path.position.0].exposed.claimant(&key.name));
        let is_holder = oldest.is_some_and(|oldest| oldest.route.namespace == key.namespace);
        let is_new =
            |path: &HostPath| !self.memory.logins.open_sites.contains(&(key.clone(), path.route.clone()));
        let silent = paths.unasked().filter(|path| is_new(path));
        silent
            .filter(|path| is_holder || path.route.namespace == key.namespace)
            .map(|path| path.position.0)
            .collect()
    }

    /// Remembers the hosts whose rules check a token at a path when kflare starts. In a rebuilt cluster, their login exists
    /// although its application is yet to be created.
    pub(crate) fn note_earlier_logins(&mut self, live: &[Value]) {
        for rule in live.iter().map(LiveRule::read).filter(|rule| !matches_all(rule.path)) {
            let audience = rule.origin.and_then(RequiredToken::of).and_then(|token| token.audiences().next());
            self.memory.logins.earlier.extend(rule.host.map(str::to_owned).zip(audience.map(str::to_owned)));
        }
    }

    /// Forgets those whose application is in the cluster.
    pub(crate) fn forget_known_logins(&mut self) {
        if !self.memory.logins.earlier.is_empty() {
            let all = self.watched.topology.applications.iter().flat_map(BTreeMap::values);
            let known =
                BTreeSet::from_iter(all.flat_map(|application| &application.check).map(TokenCheck::audience));
            self.memory.logins.earlier.retain(|_, audience| !known.contains(audience));
        }
    }

    /// Whether an HTTPRoute without the annotation may keep a login, so that its edits matter to a published Gateway.
    pub(super) fn may_have_lost_login(&self, route: &Key) -> bool {
        let has_warning = self.memory.logins.notices.contains_key(&ROUTES.key(route.clone()));
        has_warning
            || self.created_applications().any(|(key, _, created)| {
                key.namespace == route.namespace && created.lists(&ROUTES.key(route.clone()))
            })
    }

    /// The Warnings about the logins of a route.
    pub(crate) fn login_notices(&self, route: &RouteKey) -> impl Iterator<Item = &Notice> {
        self.memory.logins.notices.get(route).into_iter().flatten()
    }

    /// Whether a route returns 503 only until its login has been created.
    pub(crate) fn awaits_login(&self, exposed: &Exposed) -> bool {
        let lacks_login = exposed.access.as_ref().is_some_and(|access| {
            access.lacks_login
                && access
                    .logins
                    .iter()
                    .any(|request| !exposed.denied_hosts.contains(request.application.name.as_str()))
        });
        lacks_login && !self.login_notices(&exposed.route.key).any(Notice::blocks_sync)
    }
}
