//! Follows the requests of an object that has no rule for them, such as a refused route, and judges it by what they meet.

use kinds::names::routing::GATEWAY_KIND;

use super::facts::HostFacts;
use super::request::Request;
use super::result::{Link, State, Trace};
use super::rule::{Asks, Rule, Unserved};
use super::services::Backend;
use super::tracer::{Taker, Tracer};
use crate::model::finding::Step;
use crate::routing::source::DeclaredPath;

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
    /// No rule matches, or the host does not lead to a tunnel.
    NoRule,
}

impl Meets {
    const fn fails(self) -> bool {
        matches!(self, Self::OtherBackend | Self::NoRule)
    }

    /// Judges a rule that takes the requests for a path of `host`.
    fn at_rule(rule: &Rule, host: &str, asked: &DeclaredPath) -> Self {
        let own = Request::of_rule(rule);
        let is_asked = |(service, port): &(_, Option<u16>)| matches!(&rule.backend, Backend::Service(key, own) if key == service && (port.is_none() || port == own));
        if asked.services.iter().any(is_asked) {
            Self::OwnBackend
        } else if rule.host == host
            && own.start.trim_end_matches('~') == asked.start
            && (asked.is_exact || !own.is_exact)
        {
            Self::RuleForItsPath
        } else {
            Self::OtherBackend
        }
    }

    /// Judges a published Gateway, which passes the requests to one of the paths that it has accepted for the host.
    fn at_gateway<'p>(accepted: impl Iterator<Item = &'p DeclaredPath>, asked: &DeclaredPath) -> Self {
        let covering =
            accepted.filter(|path| covers(path, &asked.start) && (asked.is_exact || !path.is_exact));
        match covering.max_by_key(|path| path.start.len()) {
            Some(path) if asked.services.iter().any(|service| path.services.contains(service)) => {
                Self::OwnBackend
            }
            Some(path) if path.start == asked.start => Self::RuleForItsPath,
            Some(_) => Self::OtherBackend,
            None => Self::NoRule,
        }
    }
}

fn covers(path: &DeclaredPath, url: &str) -> bool {
    let rest = url.strip_prefix(path.start.trim_end_matches('/'));
    if path.is_exact {
        url == path.start
    } else {
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}

/// The objects that name one host without serving it.
struct OfHost<'t, 'f> {
    tracer: &'t Tracer<'f>,
    /// The host, or the wildcard that covers it.
    name: &'f str,
    named: &'f HostFacts,
}

impl OfHost<'_, '_> {
    /// Follows the requests for a path, or the one for `url` below it.
    fn meets(&self, asked: &DeclaredPath, url: Option<&str>) -> Meets {
        let below = format!("{}/", asked.start.trim_end_matches('/'));
        let path = url.unwrap_or(if asked.is_exact { &asked.start } else { &below });
        match self.tracer.taker(path) {
            Taker::Worker | Taker::OtherCluster => Meets::SomethingEarlier,
            Taker::Rule(rule) if rule.route.as_ref().is_some_and(|route| route.kind == GATEWAY_KIND) => {
                Meets::at_gateway(self.named.published.iter().flat_map(|route| &route.paths), asked)
            }
            Taker::Rule(rule) => Meets::at_rule(rule, self.name, asked),
            Taker::None => Meets::NoRule,
        }
    }

    /// Returns the label of the first request of an object that fails although the host is served.
    fn failing<'u>(&self, unserved: &'u Unserved, url: Option<&str>) -> Option<&'u str> {
        unserved.link.health.outage?;
        match &unserved.asks {
            Asks::Nothing | Asks::Host => None,
            Asks::Worker => url.is_none().then_some("not served"),
            Asks::Paths(paths) => {
                let mut asked = paths.iter().filter(|path| url.is_none_or(|url| covers(path, url)));
                asked.find(|path| self.meets(path, url).fails()).map(|path| path.text.as_str())
            }
        }
    }
}

/// Adds the unserved objects to the traces of a host or of one `url`. `is_served` says that a rule or a server takes some of
/// those requests.
pub(super) fn add(tracer: &Tracer<'_>, url: Option<&str>, is_served: bool, traces: &mut Vec<Trace>) {
    let Some((name, named)) = tracer.facts.covering(tracer.host).next() else { return };
    let host = OfHost { tracer, name, named };
    match (url, is_served) {
        (None, true) => {
            for unserved in named.unserved.iter().filter(|unserved| unserved.asks != Asks::Nothing) {
                match (host.failing(unserved, None), traces.first_mut()) {
                    (Some(path), _) => traces.push(Trace::apart(path, unserved.link.clone())),
                    (None, Some(first)) => first.links.push(harmless(&unserved.link)),
                    (None, None) => {}
                }
            }
        }
        (None, false) => explain(named.unserved.iter(), traces),
        (Some(_), _) => {
            let failing = named.unserved.iter().find(|unserved| host.failing(unserved, url).is_some());
            explain(failing.or(named.unserved.first().filter(|_| !is_served)).into_iter(), traces);
        }
    }
    if named.is_kept && (url.is_none() || !is_served) {
        let why = "it stays public with paths that no route here asks for, because another cluster holds them; if that \
                   cluster is gone, see `kflare clusters` and forget it";
        if !is_served {
            traces.clear();
        }
        traces.push(Trace::apart(
            "kept",
            Step::Route.link("kept for another cluster", State::Warning.because(why)),
        ));
    }
}

fn harmless(link: &Link) -> Link {
    Link { health: link.health.clone().at_most_warning(""), ..link.clone() }
}

/// Adds to the first trace why these objects do not serve it.
fn explain<'u>(all: impl Iterator<Item = &'u Unserved>, traces: &mut [Trace]) {
    let Some(Trace { links, .. }) = traces.first_mut() else { return };
    let explained = links.iter().find(|link| link.step == Step::Route).and_then(|link| link.object.clone());
    for Unserved { link, asks } in all.filter(|unserved| unserved.link.object != explained) {
        let mut link = link.clone();
        if *asks == Asks::Nothing {
            link.health.outage = None;
        }
        links.push(link);
    }
}

#[cfg(test)]
mod tests {
    use kinds::Key;

    use super::Meets::*;
    use super::*;
    use crate::routing::index::TunnelSource;

    fn path(text: &str, path_type: &str, service: &str) -> DeclaredPath {
        DeclaredPath::new(text, path_type, vec![(Key::new("default", service), Some(80))])
    }

    #[test]
    fn a_request_without_its_rule_fails_only_at_a_backend_that_does_not_expect_it() {
        for (host, expression, asked, expected) in [
            ("a", "/", path("/api", "Prefix", "web"), OwnBackend),
            ("*", "/", path("/", "Prefix", "web"), OwnBackend),
            ("a", "/", path("/", "Prefix", "api"), RuleForItsPath),
            ("a", "^/api(/|$)", path("/api/", "Prefix", "api"), RuleForItsPath),
            ("a", "^/api", path("/api(/|$)(.*)", "ImplementationSpecific", "api"), RuleForItsPath),
            ("a", "^/$", path("/", "Prefix", "api"), OtherBackend),
            ("a", "/", path("/api", "Exact", "api"), OtherBackend),
            ("*", "/", path("/", "Prefix", "api"), OtherBackend),
        ] {
            let rule = Rule {
                tunnel: TunnelSource::Default,
                position: 0,
                route: None,
                host: host.to_owned(),
                path: Some(expression.to_owned()),
                service: String::new(),
                backend: Backend::Service(Key::new("default", "web"), Some(80)),
                audiences: None,
                is_protected: false,
                warnings: None,
            };
            assert_eq!(Meets::at_rule(&rule, "a", &asked), expected, "{host} {expression} {asked:?}");
        }
    }

    #[test]
    fn a_published_gateway_passes_it_to_the_longest_path_that_it_has_accepted() {
        let accepted = [path("/app", "PathPrefix", "web"), path("/app/api", "PathPrefix", "api")];
        for (asked, expected) in [
            (path("/app/api/v2", "PathPrefix", "api"), OwnBackend),
            (path("/app/api", "PathPrefix", "new"), RuleForItsPath),
            (path("/app/api/v2", "PathPrefix", "web"), OtherBackend),
            (path("/apple", "PathPrefix", "web"), NoRule),
        ] {
            assert_eq!(Meets::at_gateway(accepted.iter(), &asked), expected, "{asked:?}");
        }
    }
}
