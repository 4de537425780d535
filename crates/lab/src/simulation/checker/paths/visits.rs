//! Sends requests for the paths of a host to the simulated edge, also in the spellings with which a stranger could get around a rule.

use std::collections::BTreeSet;

use harness::edge::{EdgeRequest, End, Entry, Route};
use sandbox::cloudflare::Cloudflare;
use sandbox::kubernetes::ApiServer;

use super::model::{Path, Says, Shape};

/// A request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Probe {
    pub(super) host: String,
    /// The path as an application may read it.
    pub(super) meant: String,
    pub(super) sent: String,
}

/// The names of the Services that a request reaches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Answer {
    pub(super) stranger: Option<String>,
    /// For a person whom the login admits.
    pub(super) member: Option<String>,
}

/// Returns the requests for all paths that routes have had so far.
pub(super) fn probes(paths: &[Path]) -> BTreeSet<Probe> {
    let mut probes = BTreeSet::new();
    for path in paths.iter().filter(|path| !path.host.starts_with('*')) {
        let mut add = |meant: &str, sent: &str| {
            probes.insert(Probe { host: path.host.clone(), meant: meant.to_owned(), sent: sent.to_owned() });
        };
        let own = path.sample();
        let below = format!("{}/x", own.trim_end_matches('/'));
        add(&own, &own);
        if path.shape == Shape::Expression {
            continue;
        }
        add(&below, &below);
        add(&format!("{own}x"), &format!("{own}x"));
        if path.says == Says::Public {
            continue;
        }
        let others = paths.iter().filter(|other| other.host == path.host && other.says == Says::Public);
        for other in others.filter(|other| other.shape == Shape::Prefix && other.text != "/") {
            add(&own, &format!("{}{}{own}", other.text, "/..".repeat(other.text.matches('/').count())));
        }
        let Some((parent, last)) = own.rsplit_once('/').filter(|(_, last)| !last.is_empty()) else {
            continue;
        };
        add(&own, &own.to_uppercase());
        add(&own, &format!("{parent}/{}", last.to_uppercase()));
        add(&own, &format!("{own};x"));
        add(&below, &format!("{own}\\x"));
        add(&own, &format!("{parent}//{last}"));
        add(&own, &format!("{parent}/./{last}"));
    }
    probes
}

impl Probe {
    pub(super) fn is_plain(&self) -> bool {
        self.meant == self.sent
    }

    pub(super) fn send(&self, kubernetes: &ApiServer, cloudflare: &Cloudflare) -> Answer {
        let walk =
            |path: &str| Route::walk_connected(kubernetes, cloudflare, EdgeRequest::new(&self.host, path));
        let route = walk(&self.sent);
        let (End::Reached, Some(rule), Some(service)) = (route.outcome(), &route.rule, &route.service) else {
            return Answer::default();
        };
        let has_token_check = rule.origin.get("access").is_some_and(|access| access["required"] == true);
        // No source says that Access ignores case, so it must not matter if Access takes this for another path.
        let misses_login = || {
            let other = self.sent.replace(|letter: char| letter.is_ascii_uppercase(), "_");
            other != self.sent && walk(&other).entry() == Entry::Public
        };
        let is_open = !has_token_check && (route.entry() == Entry::Public || misses_login());
        Answer { stranger: is_open.then(|| service.name.clone()), member: Some(service.name.clone()) }
    }
}

impl std::fmt::Display for Probe {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}", self.host, self.sent)
    }
}
