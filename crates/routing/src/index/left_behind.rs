//! Closes a path that another controller's route restricts, if a served route would publish it. That happens when only one Ingress
//! of a host is moved, or when a list sends whole hosts to the controller.
//!
//! A restriction is an annotation of that controller, or kflare's own login, which only a route that kflare serves can get.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::hooks::access_application::overlaps;
use kinds::names::{ACCESS, LOGIN, PUBLIC};
use kinds::{Reason, Resource};
use model::dns::host::covering;
use model::finding::{Finding, Impact, Scope};
use model::path::{Matching, Path, PathKind, compiles, matches_all};
use model::{RouteKey, listed};

use super::Index;
use super::published::starting_with;
use super::view::RoutingView;
use crate::source::{DeclaredPath, RouteSource, restriction};
use crate::types::{Application, Behind, Closure, Exposed, Exposure, Notice, RouteState, Severity, forwards};

/// A route that keeps visitors out, at hosts that kflare does not serve for it.
struct Restricted {
    route: RouteKey,
    annotation: String,
    asks: Asks,
    paths: Vec<(String, DeclaredPath)>,
}

/// How a route keeps visitors out.
enum Asks {
    /// With an annotation of its controller.
    Restriction,
    /// With one of kflare's.
    Login {
        /// The application that it names, in its own namespace.
        application: Option<String>,
        /// How it can get the login.
        advice: String,
        /// Whether it has no Warning of its own, because kflare serves it nowhere.
        is_foreign: bool,
    },
}

/// What visitors get at a path of a route that asks for a login, from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    /// The application that the route names.
    OwnLogin,
    OtherLogin,
    Closed,
    /// kflare does not know, because none of its rules is meant for the route.
    Ignored,
}

/// A path of a served route, with the position of that route in the view.
type Served<'v> = (usize, &'v Exposed, &'v Exposure);

impl Index {
    pub(super) fn close_restricted_paths(&self, view: &mut RoutingView) {
        let restricted = self.restricted_routes(view);
        if restricted.is_empty() {
            return;
        }
        let mut by_host = BTreeMap::<&str, Vec<Served<'_>>>::new();
        for (position, routed) in view.exposed.iter().enumerate() {
            let route = &*routed.exposed;
            for exposure in route.named().iter().filter(|_| route.standing != RouteState::Going) {
                let Some(host) = exposure.host.as_deref() else { continue };
                by_host.entry(host).or_default().push((position, route, exposure));
            }
        }
        let (mut changes, mut warnings) = (Vec::new(), Vec::new());
        for route in &restricted {
            let mut outcomes = BTreeMap::<Outcome, Vec<String>>::new();
            for (host, path) in &route.paths {
                let outcome = self.judge(route, host, path, &by_host, &mut changes);
                outcomes.entry(outcome).or_default().push(format!("{host}{}", path.text));
            }
            warnings.extend(route.warning(outcomes).map(|warning| (route.route.clone(), warning)));
        }
        view.unmet_logins = warnings;
        for (position, exposure) in changes {
            Arc::make_mut(&mut view.exposed[position].exposed).put(exposure);
        }
    }

    /// Decides what visitors get at one path, and adds the rules that it needs to `changes`.
    fn judge(
        &self,
        route: &Restricted,
        host: &str,
        path: &DeclaredPath,
        by_host: &BTreeMap<&str, Vec<Served<'_>>>,
        changes: &mut Vec<(usize, Exposure)>,
    ) -> Outcome {
        let is_login = matches!(route.asks, Asks::Login { .. });
        // The rules of a host come before those of its wildcards.
        let mut of_hosts = covering(host).filter_map(|name| by_host.get(name.as_str()));
        let mut publishing = of_hosts.find_map(|served| takers(path, served, is_login)).unwrap_or_default();
        let is_list = |(_, list, exposure): &Served<'_>| {
            is_login && exposure.is_default && self.lists(list, exposure.host.as_deref().unwrap_or_default())
        };
        publishing.retain(|taker| is_list(taker) || shares_service(taker, &route.route, path));
        publishing.sort_by_key(|(.., exposure)| exposure.is_protected);
        // A longer path to the same Service would lead around the login, unless its route says that it is public.
        let mut below = by_host.get(host).filter(|_| is_login).cloned().unwrap_or_default();
        below.retain(|served @ (_, own, exposure)| {
            let is_public = own.options.as_ref().is_some_and(|options| options.is_public);
            !is_public
                && !exposure.is_protected
                && path.covers(&exposure.path.literal_start())
                && shares_service(served, &route.route, path)
        });
        let Some(first @ (position, served, exposure)) = publishing.first().or(below.first()) else {
            return Outcome::Ignored;
        };
        let login = self.login_at(route, host, path);
        let outcome = match &login {
            Some((outcome, _)) => *outcome,
            None if exposure.is_protected => Outcome::OtherLogin,
            None => Outcome::Closed,
        };
        if exposure.is_protected
            || login.as_ref().is_some_and(|(_, application)| application.covers_url(host, "/"))
        {
            return outcome;
        }
        let closure = route.closure(if is_list(first) { Some(host) } else { exposure.host.as_deref() }, path);
        // Access reads a path more narrowly than a controller does, so cloudflared must check the token of a path's login.
        let guarded = |rule: &Exposure| match &login {
            Some((_, application)) => {
                let mut rule = Exposure { is_default: false, ..rule.clone() };
                rule.protect(application.check.clone().ok());
                rule
            }
            None => rule.closed(closure.clone()),
        };
        changes.extend(below.iter().map(|(position, _, exposure)| (*position, guarded(exposure))));
        if publishing.is_empty() {
            return outcome;
        }
        let (position, mut rule) = (*position, (*exposure).clone());
        (rule.path, rule.expression) =
            if is_list(first) { behind_controller(path) } else { as_declared(path) };
        if is_list(first) && !self.lists(served, host) {
            // The other hosts of a wildcard stay open, and so do the other paths of this one.
            rule.host = Some(host.to_owned());
            changes.push((position, Exposure { host: rule.host.clone(), ..(*exposure).clone() }));
        }
        changes.push((position, guarded(&rule)));
        outcome
    }

    /// Returns the login that decides about a path, if any does.
    fn login_at(
        &self,
        route: &Restricted,
        host: &str,
        path: &DeclaredPath,
    ) -> Option<(Outcome, &Application)> {
        let Asks::Login { application: named, .. } = &route.asks else { return None };
        let below = Path::new(PathKind::Prefix, &path.start);
        let covering = self.topology().applications.iter().flatten().filter(|(_, application)| {
            application.check.is_ok() && application.may_cover(host) && application.covers_below(host, &below)
        });
        let longest = |application: &Application| {
            let addresses = application
                .addresses()
                .filter(|(name, path)| overlaps(name, host) && below.text.to_lowercase().starts_with(path));
            addresses.map(|(name, path)| (path.len(), !name.contains('*'))).max()
        };
        let (key, application) = covering.max_by_key(|(_, application)| longest(application))?;
        let is_named = key.namespace == route.route.namespace && named.as_deref() == Some(&*key.name);
        let outcome = if is_named { Outcome::OwnLogin } else { Outcome::OtherLogin };
        application.bypass.is_none().then_some((outcome, application))
    }

    /// Of the routes with another controller's annotation, only those that share a Service with one of kflare's are parsed.
    fn restricted_routes(&self, view: &RoutingView) -> Vec<Restricted> {
        let own = LazyCell::new(|| {
            let prepared = view.exposed.iter().filter(|routed| routed.is_prepared());
            BTreeMap::from_iter(prepared.map(|routed| (&routed.exposed.route.key, &routed.exposed)))
        });
        let services = LazyCell::new(|| {
            let own_rows = own.keys().filter_map(|key| self.row(key.kind, &key.key()));
            BTreeSet::from_iter(own_rows.flat_map(|row| &row.services))
        });
        let mut restricted = Vec::new();
        for (from, key, row) in self.routes().filter(|(.., row)| row.was_restricted) {
            let route = from.key(key.clone());
            let served = own.get(&route);
            let published = served.filter(|served| served.is_published);
            // A published Ingress may have a wildcard, or be refused a host.
            let is_left = |host: &str| {
                published.is_none_or(|own| own.hosts.as_ref().is_none_or(|hosts| !hosts.contains(host)))
            };
            let may_be_ignored = row.application.is_some()
                && (!row.is_prepared || published.is_some())
                && (served.is_none()
                    || published.is_some() && row.outline().rules.iter().any(|rule| is_left(&rule.host)))
                && !self.has_parent_of_kflare(row);
            if !may_be_ignored && (served.is_some() || !row.services.iter().any(|key| services.contains(key)))
            {
                continue;
            }
            let object = row.object();
            let login = if may_be_ignored { self.login_of(from, &object, served.is_none()) } else { None };
            let restriction =
                || Some((restriction::keys(&object.metadata).first()?.to_string(), Asks::Restriction));
            let Some((annotation, asks)) = login.or_else(restriction) else { continue };
            let mut paths = Vec::new();
            for (host, of_host) in (from.declared_paths)(&object) {
                if is_left(host) {
                    paths.extend(of_host.into_iter().map(|path| (host.to_owned(), path)));
                }
            }
            restricted.push(Restricted { route, annotation, asks, paths });
        }
        restricted
    }

    /// Returns the annotation with which a route of another controller asks for a login.
    fn login_of(&self, from: &RouteSource, route: &Resource, is_unserved: bool) -> Option<(String, Asks)> {
        let (advice, is_certain) = (from.login_advice)(route, self.topology())?;
        let application = route.annotation(ACCESS).map(str::to_owned);
        let annotation = if application.is_some() { ACCESS } else { LOGIN };
        Some((
            annotation.to_owned(),
            Asks::Login { application, advice, is_foreign: is_unserved && is_certain },
        ))
    }
}

/// Returns the longest served paths that may match the requests for a restricted one. A served route that names this very path is
/// meant to get them, so the list is then empty, unless the restricted one asks for a login.
fn takers<'v>(restricted: &DeclaredPath, served: &[Served<'v>], is_login: bool) -> Option<Vec<Served<'v>>> {
    let request = match restricted.kind {
        PathKind::Exact => restricted.start.clone(),
        PathKind::Prefix | PathKind::Expression => format!("{}/", restricted.start.trim_end_matches('/')),
    };
    let mut by_length = BTreeMap::<_, Vec<_>>::new();
    for &taker @ (.., exposure) in served {
        let path = DeclaredPath::new(&exposure.path.text, exposure.path.kind, Vec::new());
        if path.covers(&request) || path.kind == PathKind::Expression && request.starts_with(&path.start) {
            if !is_login && (path.text == restricted.text || path.is_same_path(restricted)) {
                return Some(Vec::new());
            }
            by_length.entry((path.start.len(), !exposure.is_default)).or_default().push(taker);
        }
    }
    by_length.into_values().next_back()
}

/// Whether a served path leads to a Service of the restricted one. Any HTTPRoute can name another namespace's, so that does not count.
fn shares_service((_, served, exposure): &Served<'_>, route: &RouteKey, restricted: &DeclaredPath) -> bool {
    restricted.services.iter().any(|(key, _)| {
        let leads_there = match exposure.behind.as_deref() {
            Some(Behind::Controller(service)) => service == key,
            _ => exposure.service.contains(&format!("//{}.{}.svc.", key.name, key.namespace)),
        };
        leads_there
            && forwards(&exposure.service)
            && [&key.namespace, &served.route.key.namespace].contains(&&route.namespace)
    })
}

/// The position and expression of a rule for a path, as kflare would serve it.
fn as_declared(DeclaredPath { text, kind, .. }: &DeclaredPath) -> (Path, Option<String>) {
    let path = Path::new(*kind, text);
    match path.expression() {
        Some(expression) if compiles(&expression).is_err() => {
            let (covering, valid) = Path::covering_invalid(text, Matching::Start, &compiles);
            (covering, Some(valid))
        }
        expression if matches_all(expression.as_deref()) => {
            (Path::new(PathKind::Prefix, "/"), Some("/".to_owned()))
        }
        expression => (path, expression),
    }
}

/// The same for all that a controller may give to the path. Some match a prefix by characters, and some ignore case.
fn behind_controller(path: &DeclaredPath) -> (Path, Option<String>) {
    let start = Path::regex(&path.text, Matching::Start).literal_start();
    match path.kind {
        PathKind::Exact if start.is_empty() => as_declared(path),
        _ if start.is_empty() => (Path::new(PathKind::Prefix, "/"), Some("/".to_owned())),
        _ => {
            let (path, expression) = starting_with(&start);
            (path, Some(expression))
        }
    }
}

impl Restricted {
    /// Returns why a path is closed, for the route whose rule that is.
    fn closure(&self, host: Option<&str>, DeclaredPath { text, start, .. }: &DeclaredPath) -> Closure {
        let (Self { route, annotation, .. }, kind) = (self, self.route.kind);
        let text = match &self.asks {
            Asks::Restriction => format!(
                "path {text:?} returns 503, because {kind} {route} restricts it with annotation {annotation}, which kflare cannot enforce; \
                 move that {kind} too and give it annotation {LOGIN}, or set its annotation {PUBLIC} to \"true\" if anyone may reach the path",
            ),
            Asks::Login { advice, .. } => format!(
                "path {text:?} of host {:?} returns 503, because {kind} {route} has annotation {annotation}, but kflare does \
                 not publish that {kind}; to give it the login, {advice}",
                host.unwrap_or_default()
            ),
        };
        let scope = host.map_or(Scope::All, Scope::host);
        let finding = Finding { path: Some(start.clone()), ..Finding::new(Reason::AccessNotReady, scope) };
        Closure::Restricted(Notice::OfSource(Severity::Blocking, finding.reason, text, Box::new(finding)))
    }

    /// Returns the Warning for a route that does not get its login, given the addresses that have each outcome.
    fn warning(&self, mut outcomes: BTreeMap<Outcome, Vec<String>>) -> Option<Notice> {
        let Asks::Login { advice, is_foreign, .. } = &self.asks else { return None };
        let (annotation, kind) = (&self.annotation, self.route.kind);
        let cause = format_args!(
            "annotation {annotation} has no effect, because kflare does not publish this {kind}"
        );
        let (severity, text) = match (outcomes.remove(&Outcome::Closed), outcomes.pop_last()) {
            (Some(closed), _) => (
                Severity::Blocking,
                format!("requests for {} return 503: {cause}; {advice}", listed(&closed)),
            ),
            _ if !is_foreign => return None,
            (None, Some((Outcome::OwnLogin, _))) => return None,
            (None, Some((Outcome::OtherLogin, covered))) => (
                Severity::Advisory,
                format!("another login decides who may enter {}: {cause}; {advice}", listed(&covered)),
            ),
            (None, _) => (Severity::Blocking, format!("{cause}; {advice}")),
        };
        // Any namespace can create such a route, so it must not make a host count as down.
        let impact = if severity == Severity::Blocking { Impact::Waits } else { Impact::Advice };
        let finding = Finding { impact, ..Finding::new(Reason::AccessNotReady, Scope::All) };
        Some(Notice::OfSource(severity, finding.reason, text, Box::new(finding)))
    }
}
