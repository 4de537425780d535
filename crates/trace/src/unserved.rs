//! Follows the requests of an object that has no rule for them, such as a refused route, and judges it by what they meet.
//!
//! A host is down only if a request fails. A Warning overrules the trace only if it says that Cloudflare lacks something,
//! which `unwritten` handles.

use std::cell::Cell;

use kinds::names::routing::GATEWAY_KIND;
use model::finding::Step;
use model::path::{Path, PathKind};
use routing::source::DeclaredPath;

use crate::facts::HostFacts;
use crate::link::Link;
use crate::result::Trace;
use crate::rule::{Asks, TracedRule, Unserved};
use crate::services::{Backend, Backends};
use crate::state::State;
use crate::tracer::{Taker, Tracer};

/// The paths without a rule that are followed for one host. Each may be tried against every regular expression of the host, and
/// any namespace can write both. The others count as failing.
const PATHS_MAX: usize = 100;

/// What a request meets in place of the rule that was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Meets {
    /// Another rule leads to the same backend.
    OwnBackend,
    /// Another route asks for this very path. That is a conflict, which one of them loses anyway.
    RuleForItsPath,
    /// A Worker or another cluster takes it, as they would with the rule.
    SomethingEarlier,
    /// The rule of a shorter path or of a wildcard leads to a backend that does not expect it.
    OtherBackend,
    /// No rule matches, the one that does is closed, or the host does not lead to a tunnel.
    NoBackend,
}

impl Meets {
    const fn fails(self) -> bool {
        matches!(self, Self::OtherBackend | Self::NoBackend)
    }

    /// Judges a rule that takes the requests for a path of `host`.
    fn at_rule(rule: &TracedRule, host: &str, asked: &DeclaredPath, backends: &Backends) -> Self {
        let Path { text, kind, .. } = Path::of_expression(rule.path.as_deref());
        let is_same_path =
            rule.host == host && asked.is_same_path(&DeclaredPath::new(&text, kind, Vec::new()));
        match &rule.backend {
            // kflare closes the paths of a protected route that it cannot serve.
            Backend::Status(status) if status.starts_with('5') => Self::NoBackend,
            Backend::Closed(_) => Self::NoBackend,
            Backend::Service(key, Some(number))
                if asked
                    .services
                    .iter()
                    .any(|(service, port)| service == key && backends.is_port(key, port, *number)) =>
            {
                Self::OwnBackend
            }
            _ if is_same_path => Self::RuleForItsPath,
            _ => Self::OtherBackend,
        }
    }

    /// Judges a published Gateway, which passes the requests to one of the paths that it has accepted for the host.
    fn at_gateway<'p>(accepted: impl Iterator<Item = &'p DeclaredPath>, asked: &DeclaredPath) -> Self {
        let covering = accepted.filter(|path| {
            asked.is_same_path(path) || path.kind == PathKind::Prefix && path.covers(&asked.start)
        });
        match covering.max_by_key(|path| (asked.is_same_path(path), path.start.len())) {
            Some(path) if asked.services.iter().any(|service| path.services.contains(service)) => {
                Self::OwnBackend
            }
            Some(path) if asked.is_same_path(path) => Self::RuleForItsPath,
            Some(_) => Self::OtherBackend,
            None => Self::NoBackend,
        }
    }
}

/// The objects that name one host without serving it.
struct OfHost<'t, 'f> {
    tracer: &'t Tracer<'f>,
    /// The host, or the wildcard that covers it.
    name: &'f str,
    named: &'f HostFacts,
    /// The number of paths that were followed so far.
    followed: Cell<usize>,
}

impl OfHost<'_, '_> {
    /// Follows the requests for a path, or the one for `url` below it.
    fn meets(&self, asked: &DeclaredPath, url: Option<&str>) -> Meets {
        if self.followed.replace(self.followed.get() + 1) >= PATHS_MAX {
            return Meets::NoBackend;
        }
        let below = format!("{}/", asked.start.trim_end_matches('/'));
        match self.tracer.taker(url.unwrap_or(if asked.kind == PathKind::Exact {
            &asked.start
        } else {
            &below
        })) {
            Taker::Worker | Taker::OtherCluster => Meets::SomethingEarlier,
            Taker::Rule(rule) if rule.route.as_ref().is_some_and(|route| route.kind == GATEWAY_KIND) => {
                Meets::at_gateway(self.named.published.iter().flat_map(|route| &route.paths), asked)
            }
            Taker::Rule(rule) => Meets::at_rule(rule, self.name, asked, &self.tracer.facts.backends),
            Taker::None => Meets::NoBackend,
        }
    }

    /// Returns the first request of an object that fails although the host is served, as its label and its link.
    fn failing<'u>(&self, unserved: &'u Unserved, url: Option<&str>) -> Option<(&'u str, Link)> {
        unserved.link.health.outage?;
        let (label, meets) = match &unserved.asks {
            Asks::Worker if url.is_none() => ("not served", Meets::NoBackend),
            Asks::Nothing | Asks::Host | Asks::OthersHost | Asks::Worker => return None,
            Asks::Paths(paths) => {
                let asked = paths.iter().filter(|path| url.is_none_or(|url| path.covers(url)));
                asked
                    .map(|path| (path.text.as_str(), self.meets(path, url)))
                    .find(|(_, meets)| meets.fails())?
            }
        };
        let mut link = unserved.link.clone();
        if meets == Meets::OtherBackend {
            link.health.message.insert_str(0, "its requests reach another route's backend, because ");
        }
        Some((label, link))
    }
}

/// Adds the unserved objects to the traces of a host or of one `url`. `is_served` says that a rule or a server takes some of
/// those requests.
pub(super) fn add(tracer: &Tracer<'_>, url: Option<&str>, is_served: bool, traces: &mut Vec<Trace>) {
    let Some((name, named)) = tracer.facts.covering(tracer.host).next() else { return };
    let host = OfHost { tracer, name, named, followed: Cell::new(0) };
    // An Ingress that keeps its host on the LAN is not to blame if another namespace asks for it.
    let is_refused = named.unserved.iter().any(|unserved| unserved.asks == Asks::OthersHost);
    let causes =
        named.unserved.iter().filter(|unserved| !is_refused || unserved.asks != Asks::Nothing).map(cause);
    match (url, is_served) {
        (None, true) => {
            for unserved in named.unserved.iter().filter(|unserved| unserved.asks != Asks::Nothing) {
                match (host.failing(unserved, None), traces.first_mut()) {
                    (Some((path, link)), _) => traces.push(Trace::apart(path, link)),
                    (None, Some(first)) => first.links.push(without_outage(unserved, named)),
                    (None, None) => {}
                }
            }
        }
        (None, false) => explain(causes, traces),
        (Some(_), _) => match named.unserved.iter().find_map(|unserved| host.failing(unserved, url)) {
            Some((_, link)) => explain([link].into_iter(), traces),
            None if !is_served => explain(causes.take(1), traces),
            None => {}
        },
    }
    if named.is_kept && (url.is_none() || !is_served) {
        let why = "it stays public with paths that no route here asks for, because another cluster holds them; if that \
                   cluster is gone, see `kflare clusters` and forget it";
        if !is_served {
            traces.clear();
        }
        traces.push(Trace::apart(
            "kept",
            Link::new(Step::Route, "kept for another cluster", State::Warning.because(why)),
        ));
    }
}

/// Returns the link of an object whose requests do not count as failing.
fn without_outage(Unserved { link, asks }: &Unserved, named: &HostFacts) -> Link {
    // Another namespace's wildcard gets the visitors. That pages nobody, because any tenant can ask for such a name.
    let health = if *asks == Asks::OthersHost && named.holders().next().is_none() {
        State::Broken.because(&link.health.message)
    } else {
        link.health.clone().at_most_warning("")
    };
    Link { health, ..link.clone() }
}

/// Returns the link of an object whose host is not served. That is no outage if it asks kflare for nothing.
fn cause(Unserved { link, asks }: &Unserved) -> Link {
    let mut link = link.clone();
    if *asks == Asks::Nothing {
        link.health.outage = None;
    }
    link
}

/// Adds these links to the first trace, except that of an object whose outage it shows already.
fn explain(added: impl Iterator<Item = Link>, traces: &mut [Trace]) {
    let Some(Trace { links, .. }) = traces.first_mut() else { return };
    let shown = links.iter().find(|link| link.step == Step::Route && link.health.outage.is_some());
    let shown = shown.and_then(|link| link.object.clone());
    links.extend(added.filter(|link| link.object != shown));
}

#[cfg(test)]
mod tests {
    use kinds::Key;
    use model::path::PathKind::{Exact, Expression, Prefix};
    use routing::index::TunnelSource;
    use routing::source::Port;

    use super::Meets::*;
    use super::*;

    fn path(text: &str, kind: PathKind, service: &str) -> DeclaredPath {
        DeclaredPath::new(text, kind, vec![(Key::new("default", service), Port::Number(80))])
    }

    #[test]
    fn a_request_without_its_rule_fails_only_at_a_backend_that_does_not_expect_it() {
        for (host, expression, asked, expected) in [
            ("a", "/", path("/api", Prefix, "web"), OwnBackend),
            ("*", "/", path("/", Prefix, "web"), OwnBackend),
            ("a", "/", path("/", Prefix, "api"), RuleForItsPath),
            ("a", "/", path("/", Expression, "api"), RuleForItsPath),
            ("a", "^/api(/|$)", path("/api/", Prefix, "api"), RuleForItsPath),
            ("a", "^/v[12]", path("/v[12]", Expression, "api"), RuleForItsPath),
            ("a", "^/$", path("/", Prefix, "api"), OtherBackend),
            ("a", "/", path("/", Exact, "api"), OtherBackend),
            ("a", "/", path("/(api|auth)/.*", Expression, "api"), OtherBackend),
            ("*", "/", path("/", Prefix, "api"), OtherBackend),
        ] {
            let rule = TracedRule {
                tunnel: TunnelSource::Default,
                position: 0,
                route: None,
                host: host.to_owned(),
                path: Some(expression.to_owned()),
                service: String::new(),
                backend: Backend::Service(Key::new("default", "web"), Some(80)),
                behind: None,
                audiences: None,
                is_protected: false,
                warnings: None,
            };
            assert_eq!(
                Meets::at_rule(&rule, "a", &asked, &Backends::default()),
                expected,
                "{host} {expression} {asked:?}"
            );
        }
    }

    #[test]
    fn a_published_gateway_passes_it_to_the_longest_path_that_it_has_accepted() {
        let accepted = [path("/app", Prefix, "web"), path("/app/api", Prefix, "api")];
        for (asked, expected) in [
            (path("/app/api/v2", Prefix, "api"), OwnBackend),
            (path("/app/api", Prefix, "new"), RuleForItsPath),
            (path("/app/api", Exact, "new"), OtherBackend),
            (path("/app/api/v2", Prefix, "web"), OtherBackend),
            (path("/apple", Prefix, "web"), NoBackend),
        ] {
            assert_eq!(Meets::at_gateway(accepted.iter(), &asked), expected, "{asked:?}");
        }
    }
}
