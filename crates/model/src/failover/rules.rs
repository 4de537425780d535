//! Reduces a tunnel's rules to what decides a move, and compares the logins of two tunnels.

use std::collections::BTreeSet;

use kinds::cloudflared::LiveRule;
use kinds::json::items;
use serde_json::Value;

use super::login_mark;
use crate::dns::host;
use crate::limits::MISSING_LOGINS_MAX;
use crate::path::{Path, PathKind, covers};
use crate::registry::Registry;

/// The host and the path expression of a rule. `None` matches all.
pub(crate) type Place<'r> = (Option<&'r str>, Option<&'r str>);

/// What a rule answers with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Backend,
    /// An error, because it has no backend.
    Failure,
    /// An error on purpose, such as the 404 for a path that no route has.
    Refusal,
}

/// What keeps strangers from a rule's backend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Login {
    None,
    /// A cluster has registered a login, but the rule still forwards without it.
    Pending,
    /// The rule is closed, and only the registry says that this is for a login.
    Registered,
    /// The rule has a token check or the [`login_mark`], or forbids its requests.
    Written,
}

/// One rule of a tunnel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailoverRule {
    pub host: Option<String>,
    path: Option<String>,
    answer: Answer,
    login: Login,
}

impl FailoverRule {
    /// Reads the rules of the configuration of the tunnel with this ID, each with its service.
    pub fn read_all<'c>(
        registry: &'c Registry,
        tunnel: &'c str,
        config: &'c Value,
    ) -> impl Iterator<Item = (Self, &'c str)> {
        items(config, "ingress").iter().map(move |json| {
            let rule = LiveRule::read(json);
            let (host, path, service) = (rule.host.filter(|host| *host != "*"), rule.path, rule.service);
            let status = rule.status();
            let answer = match status {
                None if !registry.lacks_backend(registry.rule(tunnel, host, path)) => Answer::Backend,
                Some(_) if !login_mark::is_failure(service) => Answer::Refusal,
                _ => Answer::Failure,
            };
            let login = match answer {
                Answer::Refusal if matches!(status, Some("401" | "403")) => Login::Written,
                Answer::Refusal => Login::None,
                _ if rule.has_check() || login_mark::is_marked(json) => Login::Written,
                _ if !registry.asks_for_login(tunnel, host, path) => Login::None,
                _ if status.is_some() => Login::Registered,
                _ => Login::Pending,
            };
            (Self { host: host.map(str::to_owned), path: path.map(str::to_owned), answer, login }, service)
        })
    }

    fn is_protected(&self) -> bool {
        matches!(self.login, Login::Registered | Login::Written)
    }

    fn is_public(&self) -> bool {
        self.answer != Answer::Refusal && !self.is_protected()
    }

    fn place(&self) -> Place<'_> {
        (self.host.as_deref(), self.path.as_deref())
    }

    /// Whether it matches every request that the other matches. If in doubt, it does not.
    fn covers(&self, other: &Self) -> bool {
        self.covers_host(other)
            && (self.path == other.path || covers(self.path.as_deref(), other.path.as_deref()))
    }

    fn covers_host(&self, other: &Self) -> bool {
        host::covers(self.host.as_deref(), other.host.as_deref().unwrap_or_default())
    }

    /// Whether a request may match both. If in doubt, one may.
    fn may_overlap(&self, other: &Self) -> bool {
        if !self.covers_host(other) && !other.covers_host(self) {
            return false;
        }
        let (one, two) = (self.path.as_deref(), other.path.as_deref());
        let paths = [one, two].map(Path::of_expression);
        if paths.iter().all(|path| path.kind != PathKind::Expression) {
            return one == two || covers(one, two) || covers(two, one);
        }
        // A dot in an expression may stand for any character, and the expression may ignore case.
        let [one, two] =
            paths.map(|path| path.literal_start().split('.').next().unwrap_or_default().to_lowercase());
        one.starts_with(&two) || two.starts_with(&one)
    }
}

/// The rules of one tunnel for the traffic that moves together, in cloudflared's order.
#[derive(Clone, Debug, Default)]
pub struct Rules {
    pub list: Vec<FailoverRule>,
    /// The namespaces of the backends. `None` unless hosts belong to namespaces.
    pub namespaces: Option<BTreeSet<String>>,
}

impl Rules {
    /// Stands for traffic that no rule decides, such as that of a private route.
    pub fn unneeded() -> Self {
        let all = FailoverRule { host: None, path: None, answer: Answer::Backend, login: Login::None };
        Self { list: vec![all], namespaces: None }
    }

    fn with(&self, answer: Answer) -> BTreeSet<Place<'_>> {
        self.list.iter().filter(|rule| rule.answer == answer).map(FailoverRule::place).collect()
    }

    /// The places that have a backend.
    pub(crate) fn served(&self) -> BTreeSet<Place<'_>> {
        self.with(Answer::Backend)
    }

    /// The places that should have one.
    pub(crate) fn failing(&self) -> BTreeSet<Place<'_>> {
        self.with(Answer::Failure)
    }

    /// The places whose login would be lost with the registry records of their cluster.
    pub fn unwritten_logins(&self) -> impl Iterator<Item = Place<'_>> {
        self.list
            .iter()
            .filter(|rule| matches!(rule.login, Login::Pending | Login::Registered))
            .map(FailoverRule::place)
    }

    /// Returns the rules that may answer a request without the login that the `serving` ones ask for. A failing rule counts,
    /// because its Service can appear at any time.
    fn without_login_of(&self, serving: &Self) -> impl Iterator<Item = &FailoverRule> {
        let protected =
            Vec::from_iter(serving.list.iter().enumerate().filter(|(_, rule)| rule.login != Login::None));
        let candidates = if self.list == serving.list { &[] } else { self.list.as_slice() };
        let opens = move |(own_position, public): &(usize, &FailoverRule)| {
            protected.iter().any(|(position, protected)| {
                // An earlier rule of either tunnel that gets all of their common requests is judged in its own turn.
                let mut earlier = serving.list[..*position].iter().chain(&self.list[..*own_position]);
                public.may_overlap(protected)
                    && !earlier.any(|rule| rule.covers(protected) || rule.covers(public))
            })
        };
        candidates.iter().enumerate().filter(|(_, rule)| rule.is_public()).filter(opens).map(|(_, rule)| rule)
    }

    pub(crate) fn lack_login_of(&self, serving: &Self) -> bool {
        self.without_login_of(serving).next().is_some()
    }

    /// Returns the [`Registry::missing_login`] of each rule that lacks a login of the `serving` ones. One that is `noted` still
    /// counts after the serving tunnel has withdrawn its requests, until these rules get another login.
    pub fn missing_logins(&self, serving: &Self, registry: &Registry, noted: &[u64]) -> BTreeSet<u64> {
        let protected = self.list.iter().filter(|rule| rule.is_protected()).map(FailoverRule::place);
        let logins = BTreeSet::from_iter(protected);
        let hash = |rule: &FailoverRule| {
            registry.missing_login([rule.place()].into_iter().chain(logins.iter().copied()))
        };
        let mut missing =
            BTreeSet::from_iter(self.without_login_of(serving).take(MISSING_LOGINS_MAX).map(hash));
        for rule in self.list.iter().filter(|rule| !noted.is_empty() && rule.is_public()) {
            let is_served =
                || serving.list.iter().any(|other| other.answer == Answer::Backend && other.covers(rule));
            missing.extend(Some(hash(rule)).filter(|hash| noted.contains(hash) && !is_served()));
        }
        missing
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Reads rules such as `a.test/admin!`, where `!` stands for a login and `~` begins an expression.
    fn rules(text: &str) -> Rules {
        let rule = |word: &str| {
            let (host, path) = word.split_at(word.find(['/', '~']).unwrap());
            let path = path.trim_end_matches('!');
            let prefix = || Path::new(PathKind::Prefix, path).expression().unwrap();
            let path = path.strip_prefix('~').map_or_else(prefix, str::to_owned);
            let origin = json!({ "access": { "required": word.ends_with('!') } });
            json!({ "hostname": host, "path": path, "service": "http://web", "originRequest": origin })
        };
        let (config, registry) =
            (json!({ "ingress": Vec::from_iter(text.split(' ').map(rule)) }), Registry::default());
        Rules {
            list: FailoverRule::read_all(&registry, "t", &config).map(|(rule, _)| rule).collect(),
            namespaces: None,
        }
    }

    #[test]
    fn logins_are_compared_by_the_requests_that_they_cover() {
        for (serving, standby, lacks_login) in [
            ("/admin! /", "/reports /admin! /", false),
            ("/admin! /", "/!", false),
            ("/admin!", "/admin! /", false),
            ("/admin/ping /admin! /", "/admin/ping /reports /admin! /", false),
            ("/admin! /", "/", true),
            ("/admin! /", "/admin/ping /admin! /", true),
            ("/admin! /", "/admin/users! /", true),
            ("/admin! /", "/ /admin!", true),
            ("/!", "/hooks /!", true),
            ("/admin! /", "~^/api/v[0-9]+ /admin! /", false),
            ("/admin! /", "~(?i)^/ADMIN/x /admin! /", true),
            ("/admin! /", "~[.]png$ /admin! /", true),
            ("a.test/! b.test/", "b.test/", false),
            ("a.test/! *.test/", "*.test/", true),
            ("*.test/!", "a.test/ *.test/!", true),
            ("a.test/!", "/", true),
        ] {
            assert_eq!(rules(standby).lack_login_of(&rules(serving)), lacks_login, "{serving} -> {standby}");
        }
    }
}
