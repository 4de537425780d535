//! Warns the routes of a host that get something else from its login than they say.

use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, LOGIN, PUBLIC};
use kinds::{Key, Reason};
use model::RouteKey;
use model::finding::{Finding, Scope};
use model::limits::LOGIN_DESTINATIONS_MAX;

use super::decide::Planner;
use crate::index::logins::LoginRoutes;
use crate::types::login::Created;
use crate::types::login_paths::{HostPath, InVain, LoginPaths, Says};
use crate::types::{Application, Notice, RouteState, Severity, forwards};

/// The Warning for one path that answers 503.
fn closed_path(host: &str, path: &HostPath, why: &str) -> Notice {
    let text = format!("path {:?} of host {host:?} returns 503, because {why}", path.text);
    let finding = Finding::new(Reason::AccessNotReady, Scope::host(host));
    let finding = Finding { path: Some(path.text.clone()), ..finding };
    Notice::OfSource(Severity::Blocking, finding.reason, text, Box::new(finding))
}

/// What to do about a path that the login covers without its asking.
fn fix_for(path: &HostPath) -> String {
    match path.says {
        Says::PublicInVain(why) => format!("its annotation {PUBLIC} cannot open it, because {}", cause(why)),
        _ => format!(
            "give that route annotation {PUBLIC}: \"true\" for anyone to enter, or {LOGIN} for a login"
        ),
    }
}

fn cause(why: InVain) -> String {
    match why {
        InVain::OtherNamespace => {
            "the login is another namespace's; move the route there, or use another host".to_owned()
        }
        InVain::HostNotNamed => "the route does not name the host; add it to spec.hostnames".to_owned(),
        InVain::PublishedGateway => {
            "a published Gateway has one login for a whole host; use another host".to_owned()
        }
        InVain::NoAddress => {
            "Access has no address for it; use a prefix without special characters".to_owned()
        }
        InVain::AddressTaken => format!(
            "a protected route has the same path, or the host has over {LOGIN_DESTINATIONS_MAX} public ones; remove one"
        ),
    }
}

impl Planner<'_, '_> {
    /// Returns the route whose rule passes on the requests for a path without a token.
    fn open_server(&self, path: &HostPath) -> Option<&RouteKey> {
        let exposure = &self.view.exposed[path.position.0].exposed.named()[path.position.1];
        let mut rules = self.tunnels(path).filter_map(|tunnel| tunnel.rules.synced.as_deref()).flatten();
        let rule = rules.find(|rule| {
            (&rule.host, &rule.path) == (&exposure.host, &exposure.expression)
                && forwards(&rule.service)
                && !rule.is_protected
        });
        rule?.route()
    }

    fn was_open_site(&self, key: &Key, path: &HostPath) -> bool {
        self.cx.index.memory().logins.open_sites.contains(&(key.clone(), path.route.clone()))
    }

    /// Notes the routes that a login which is asked for would lock.
    pub(super) fn remember_open_sites(&mut self, key: &Key, routes: &LoginRoutes<'_>) {
        for path in routes.paths.iter().flat_map(|paths| paths.outside()) {
            if !routes.asking.is_empty()
                && (self.open_server(path) == Some(&path.route) || self.was_open_site(key, path))
            {
                self.logins.open_sites.insert((key.clone(), path.route.clone()));
            }
        }
    }

    /// Whether a new login is known to lock no path that visitors use without one. If it would, its own paths get a Warning.
    pub(super) fn locks_no_site(&mut self, key: &Key, paths: &LoginPaths) -> bool {
        if self.cx.index.memory().logins.earlier.contains_key(key.name.as_str()) {
            return true;
        }
        if !paths.outside().all(|path| self.has_rules(path)) {
            return false;
        }
        let Some(served) =
            paths.outside().find(|path| self.open_server(path).is_some() || self.was_open_site(key, path))
        else {
            return true;
        };
        let is_held = self.view.exposed[served.position.0].exposed.is_held();
        let why = format!(
            "its login would also lock path {:?} of {}, which is served without one; {}{}",
            served.text,
            served.route.member(),
            fix_for(served),
            if is_held { ", and see that it is neither paused nor invalid" } else { "" }
        );
        for path in paths.paths.iter().filter(|path| path.says == Says::Login) {
            self.logins.warn(&path.route, closed_path(&key.name, path, &why));
        }
        false
    }

    /// Warns the new paths that do not ask for a login, if a Warning shows that the login for which they wait is not about to come.
    pub(super) fn warn_of_withheld(&mut self, key: &Key, routes: &LoginRoutes<'_>) {
        let is_blocked =
            |route| self.logins.notices.get(route).into_iter().flatten().any(Notice::blocks_sync);
        let Some(asking) =
            routes.asking.iter().map(|(request, _)| &request.route.key).find(|route| is_blocked(*route))
        else {
            return;
        };
        let why = format!(
            "{} asks for a login that would cover it, and that does not exist yet; see its Warning",
            asking.member()
        );
        for path in routes.paths.iter().flat_map(|paths| paths.unasked()) {
            let route = &self.view.exposed[path.position.0].exposed;
            let is_withheld =
                route.withheld.iter().any(|(host, _)| host.as_deref() == Some(key.name.as_str()));
            if is_withheld
                && route.standing == RouteState::Served
                && self.has_rules(path)
                && self.open_server(path).is_none()
            {
                self.logins.warn(&path.route, closed_path(&key.name, path, &why));
            }
        }
    }

    /// Warns the protected paths for which Access would show no login. One that says nothing is closed only once that exists.
    pub(super) fn warn_of_closed(&mut self, key: &Key, paths: &LoginPaths, exists: bool) {
        for path in paths.closed().filter(|path| exists || path.says == Says::Login) {
            let why = match path.address {
                Some(_) => format!(
                    "a login has room for {LOGIN_DESTINATIONS_MAX} paths; put them below a common prefix"
                ),
                None => format!(
                    "it lies below a public path, and the login can have no address for it; use a prefix without special \
                     characters that no other {APPLICATION_KIND} covers, or annotation {ACCESS}"
                ),
            };
            if !self.view.exposed[path.position.0].exposed.is_paused() {
                self.logins.warn(&path.route, closed_path(&key.name, path, &why));
            }
        }
    }

    /// Warns of the paths that a working login treats otherwise than their routes say.
    pub(super) fn warn_of_paths(&mut self, key: &Key, created: &Created, routes: &LoginRoutes<'_>) {
        let (host, Some(paths)) = (key.name.as_str(), routes.paths) else { return };
        let mut warnings = Vec::new();
        let has_asked = |path: &HostPath| path.route.namespace == key.namespace && created.lists(&path.route);
        if let Some(path) = paths.outside().find(|path| path.says == Says::Nothing && !has_asked(path)) {
            let text = format!(
                "the login of host {host:?} also covers path {:?} of {}; {}",
                path.text,
                path.route.member(),
                fix_for(path)
            );
            warnings.extend(routes.asking.iter().map(|(request, _)| (&request.route.key, text.clone())));
        }
        for path in paths.paths.iter().filter(|path| routes.need_login() && paths.wanted.protect(&path.start))
        {
            if matches!(path.says, Says::PublicInVain(_)) {
                let text =
                    format!("path {:?} of host {host:?} needs the login: {}", path.text, fix_for(path));
                warnings.push((&path.route, text));
            }
        }
        for path in
            paths.paths.iter().filter(|path| routes.need_login() && paths.left_open.contains(&path.position))
        {
            let text = format!(
                "its paths stay public beside the login of host {host:?}; set annotation {PUBLIC} to \"true\" to keep that, \
                 or {LOGIN} to protect them"
            );
            warnings.push((&path.route, text));
        }
        for (route, text) in warnings {
            if self.stays(route) {
                self.logins.advise(route, host, text);
            }
        }
        for (address, route) in &paths.kept {
            let text = format!(
                "{:?} keeps the login of its former route, because this route would serve it from the same Service; to open \
                 it, give it a route in namespace {:?} with annotation {PUBLIC}: \"true\"",
                format!("{host}{address}"),
                key.namespace
            );
            if self.stays(route) {
                self.logins.advise(route, host, text);
            }
        }
    }

    /// Warns the routes that are behind a login although they do not ask for it. Beside a route that does, that is expected.
    pub(super) fn warn_of_remaining(
        &mut self,
        key: &Key,
        application: &Application,
        created: &Created,
        routes: &LoginRoutes<'_>,
    ) {
        let host = &key.name;
        for (route, exposed) in &routes.relying {
            let is_former = route.key.namespace == key.namespace && created.lists(&route.key);
            // A route with a mistake in its annotation has a Warning about that.
            let has_mistake = self
                .cx
                .index
                .row(route.key.kind, &route.key.key())
                .is_none_or(|row| row.application.is_some());
            let is_behind =
                application.check.is_ok() || is_former && created.has_object && !application.is_pending;
            if !(is_former || routes.asking.is_empty())
                || has_mistake
                || !is_behind
                || exposed.standing != RouteState::Served
                || !self.stays(&route.key)
            {
                continue;
            }
            let text = format!(
                "host {host:?} still needs the login of {APPLICATION_KIND} {key}; set annotation {LOGIN} to keep it, or \
                 {PUBLIC} to \"true\" to open this route"
            );
            if routes.asking.is_empty() {
                self.logins.warn(&route.key, Notice::LoginUnasked { host: host.to_string(), text });
            } else {
                self.logins.advise(&route.key, host, text);
            }
        }
    }
}
