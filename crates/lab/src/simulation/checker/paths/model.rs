//! A reference model of who may enter the paths of a host. It follows the manual and does not use the planner.
//!
//! It covers what the seeds about paths draw: routes of kflare's own classes, each with one host and one Service, and logins only
//! in the namespace `default`.

use harness::checker::access_model::includes;
use harness::checker::login_model::{Items, is_annotated, says_public};
use harness::checker::object::{is_going, items, key, text};
use kinds::cloudflared::PathExpression;
use sandbox::kubernetes::ApiServer;
use serde_json::Value;

/// The namespace of the logins.
pub(super) const HOME: &str = "default";

/// What the annotations of a route say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Says {
    Login,
    Public,
    Nothing,
}

/// How a path matches. Among equal paths, the first of these wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Shape {
    Exact,
    Prefix,
    /// `ImplementationSpecific` without a pattern, which also matches within a segment.
    Start,
    Expression,
}

/// One path of an Ingress or HTTPRoute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Path {
    /// The kind, namespace and name.
    pub(super) route: String,
    pub(super) is_guest: bool,
    pub(super) host: String,
    pub(super) text: String,
    pub(super) shape: Shape,
    pub(super) service: String,
    pub(super) says: Says,
    pub(super) has_mistake: bool,
}

/// The paths that the manifests declare at one time.
#[derive(Clone, Debug, Default)]
pub(super) struct Paths(pub(super) Vec<Path>);

/// Who may send a request.
#[derive(Clone, Copy, Debug)]
pub(super) enum Audience<'p> {
    /// Only the people of the login, because of this present or former path.
    Members(&'p Path),
    /// Everybody, because this path says so.
    Everybody(&'p Path),
    /// The people of the login if the host has one, although this path does not ask for it.
    Unsaid(&'p Path),
    /// No route serves it, or the manual does not say which.
    Unknown,
}

/// Whether a request is for a path or below it, by whole segments.
pub(super) fn is_within(request: &str, path: &str) -> bool {
    request
        .strip_prefix(path.trim_end_matches('/'))
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

impl Path {
    fn all_of(route: &Value) -> Vec<Self> {
        let (namespace, name) = key(route);
        let says = match (is_annotated(route), says_public(route)) {
            (true, _) => Says::Login,
            (false, true) => Says::Public,
            (false, false) => Says::Nothing,
        };
        let path = |written: &str, kind: &str, service: &str| Self {
            route: format!("{} {namespace}/{name}", text(route, "/kind")),
            is_guest: namespace != HOME,
            host: ["/spec/rules/0/host", "/spec/hostnames/0"].map(|field| text(route, field)).concat(),
            text: written.to_owned(),
            shape: match kind {
                "Exact" => Shape::Exact,
                "Prefix" | "PathPrefix" => Shape::Prefix,
                _ if written.contains('[') => Shape::Expression,
                _ => Shape::Start,
            },
            service: service.to_owned(),
            says,
            has_mistake: says == Says::Login && Items::of(route).is_malformed,
        };
        let of_ingress = items(route, "/spec/rules/0/http/paths").iter().map(|entry| {
            path(text(entry, "/path"), text(entry, "/pathType"), text(entry, "/backend/service/name"))
        });
        let service = text(route, "/spec/rules/0/backendRefs/0/name");
        let matches = items(route, "/spec/rules/0/matches").iter();
        of_ingress
            .chain(matches.map(|entry| path(text(entry, "/path/value"), text(entry, "/path/type"), service)))
            .collect()
    }

    /// A request that it matches.
    pub(super) fn sample(&self) -> String {
        self.text.replace("[0-9]+", "1")
    }

    pub(super) fn matches(&self, request: &str) -> bool {
        match self.shape {
            Shape::Exact => request == self.text,
            Shape::Prefix => is_within(request, &self.text),
            Shape::Start => request.starts_with(&self.text),
            // Compiling the expression is slow, so the text before its pattern is compared first.
            Shape::Expression => {
                self.text.split('[').next().is_some_and(|start| request.starts_with(start))
                    && PathExpression::parse(&format!("^{}$", self.text))
                        .is_ok_and(|expression| expression.matches(request.as_bytes()))
            }
        }
    }

    /// Whether an Access application for it would cover a request, or it matches that itself.
    pub(super) fn affects(&self, request: &str) -> bool {
        is_within(request, &self.text) || self.matches(request)
    }

    /// Whether it serves whatever the host's other paths leave.
    pub(super) fn is_root(&self) -> bool {
        self.text == "/" && self.shape != Shape::Exact
    }

    /// Whether the address of an Access application can name it. Access knows only prefixes.
    pub(super) fn has_address(&self) -> bool {
        self.shape != Shape::Expression && (self.text != "/" || self.is_root())
    }

    pub(super) fn is_at(&self, other: &Self) -> bool {
        (&self.host, &self.text) == (&other.host, &other.text)
    }
}

impl Paths {
    /// Returns the paths of the routes that stay, and of those that are being deleted.
    pub(super) fn read(kubernetes: &ApiServer) -> [Self; 2] {
        let routes = ["Ingress", "HTTPRoute"].map(|kind| kubernetes.list(kind)).concat();
        let (going, staying): (Vec<_>, Vec<_>) = routes.iter().partition(|route| is_going(route));
        [staying, going].map(|routes| Self(routes.into_iter().flat_map(Path::all_of).collect()))
    }

    /// The paths of the routes that name exactly this host.
    pub(super) fn of<'p>(&'p self, host: &str) -> impl Iterator<Item = &'p Path> {
        self.0.iter().filter(move |path| path.host == host)
    }

    pub(super) fn asks_for_login(&self, host: &str) -> bool {
        self.of(host).any(|path| path.says == Says::Login)
    }

    /// The longest paths that match a request. A wildcard serves only a host that no route names.
    pub(super) fn serving(&self, host: &str, request: &str) -> Vec<&Path> {
        let is_named = self.of(host).next().is_some();
        let of_host =
            self.0.iter().filter(|path| path.host == host || !is_named && includes(&path.host, host));
        let mut matching = Vec::from_iter(of_host.filter(|path| path.matches(request)));
        let order = |path: &Path| (std::cmp::Reverse(path.text.len()), path.shape);
        let first = matching.iter().map(|path| order(path)).min();
        matching.retain(|path| Some(order(path)) == first);
        matching
    }

    /// Whether a path that had its login a moment ago must still have it. Its route may be deleted or moved, while a public
    /// route of the same Service would serve it. Only a route for that path that says public ends that.
    pub(super) fn must_keep(&self, protected: &Path) -> bool {
        let declared = Vec::from_iter(self.0.iter().filter(|path| path.is_at(protected)));
        if !declared.is_empty() {
            return declared.iter().all(|path| {
                path.says != Says::Public
                    && (path.shape, &path.service) == (protected.shape, &protected.service)
            });
        }
        let serving = self.serving(&protected.host, &protected.sample());
        !serving.is_empty()
            && serving.iter().all(|path| path.says == Says::Public && path.service == protected.service)
    }

    /// Whether a former path that was not public may still have its login.
    pub(super) fn may_keep(&self, former: &Path) -> bool {
        let is_opened = |path: &Path| {
            path.is_at(former)
                && path.says == Says::Public
                && (path.shape != Shape::Exact || former.shape == Shape::Exact)
        };
        let would_serve = |path: &Path| {
            path.service == former.service
                && includes(&path.host, &former.host)
                && path.affects(&former.sample())
        };
        !self.0.iter().any(is_opened) && self.0.iter().any(would_serve)
    }

    /// Who may send a request, if the `kept` paths have their login.
    pub(super) fn audience<'p>(&'p self, kept: &'p [Path], host: &str, request: &str) -> Audience<'p> {
        let serving = self.serving(host, request);
        let outranks = |former: &&Path| {
            let is_covered = if former.shape == Shape::Exact {
                former.matches(request)
            } else {
                is_within(request, &former.text)
            };
            former.host == host
                && is_covered
                && serving.iter().all(|path| path.host != host || path.text.len() < former.text.len())
        };
        let protected = serving.iter().copied().find(|path| path.says == Says::Login);
        match (protected.or_else(|| kept.iter().find(outranks)), serving.as_slice()) {
            (Some(path), _) => Audience::Members(path),
            (None, [path]) if path.says == Says::Nothing => Audience::Unsaid(path),
            (None, [path]) if !path.is_guest => Audience::Everybody(path),
            // Another namespace opens nothing, but it may lie below a path that the login's namespace has opened.
            (None, [path])
                if !self
                    .of(host)
                    .any(|other| !other.is_guest && other.says != Says::Login && other.affects(request)) =>
            {
                Audience::Unsaid(path)
            }
            (None, _) => Audience::Unknown,
        }
    }
}
