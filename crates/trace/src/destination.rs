//! Says what takes the request for one URL, for `kflare plan --url`.

use std::collections::BTreeMap;

use kinds::Reason;
use model::finding::Step;
use routing::types::{ANY_ROUTE, forwards};

use crate::address::{LoginAt, login_at};
use crate::end::{End, MatchedRule};
use crate::facts::Facts;
use crate::follow::{Follower, follow};
use crate::link::Link;
use crate::result::Trace;
use crate::tunnel::tunnel_link;

/// What takes a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A rule of a tunnel.
    Rule {
        /// The rule.
        rule: MatchedRule,
        /// The ID of its tunnel, if that is known, and its name.
        tunnel: (Option<String>, String),
        /// Whether cloudflared answers 403, because Access gives the request no token that the rule accepts.
        is_refused: bool,
    },
    /// The Worker of the route with this name.
    Worker(String),
    /// Neither, for this reason.
    Other(String),
}

/// Follows requests through what the cluster declares, without repeating what those of one host share.
pub struct Destinations<'f> {
    facts: &'f Facts,
    followers: BTreeMap<&'f str, Follower<'f>>,
}

impl std::fmt::Debug for Destinations<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Destinations").finish_non_exhaustive()
    }
}

impl<'f> Destinations<'f> {
    /// Starts without a host.
    #[must_use]
    pub const fn new(facts: &'f Facts) -> Self {
        Self { facts, followers: BTreeMap::new() }
    }

    /// Also returns the application that decides about the request.
    pub fn of(&mut self, host: &str, path: &str) -> (Destination, Option<LoginAt>) {
        let (facts, login) = (self.facts, login_at(self.facts, host, path));
        let followed = match facts.hosts.get_key_value(host) {
            Some((host, _)) => {
                self.followers.entry(host).or_insert_with(|| Follower::start(facts, None, host).0).at(path)
            }
            None => follow(facts, host, Some(path)),
        };
        let trace = followed.paths.into_iter().next();
        (trace.map_or_else(unserved, |trace| destination(facts, trace, login.is_some())), login)
    }
}

fn unserved() -> Destination {
    Destination::Other(format!("no {ANY_ROUTE} serves this host"))
}

fn destination(facts: &Facts, Trace { links, end, .. }: Trace, has_login: bool) -> Destination {
    let last = |step: Step| links.iter().rfind(|link| link.step == step);
    let is_obstacle =
        |link: &&Link| [Step::Zone, Step::DNS].contains(&link.step) && link.health.outage.is_some();
    match (links.iter().find(is_obstacle), end) {
        (Some(link), _) => Destination::Other(link.health.message.clone()),
        (None, End::Worker) => {
            Destination::Worker(last(Step::Worker).map(|link| link.name.clone()).unwrap_or_default())
        }
        (None, End::Rule(rule)) => {
            let is_refused = rule.checks_token && forwards(&rule.service) && !has_login
                || links.iter().any(|link| link.health.outage == Some(Reason::AccessTokenRefused));
            let tunnel =
                (facts.tunnel_id(&rule.tunnel).map(str::to_owned), tunnel_link(facts, &rule.tunnel).name);
            Destination::Rule { rule: *rule, tunnel, is_refused }
        }
        (None, End::Origin | End::DnsOnly) => match (last(Step::Cluster), last(Step::Origin)) {
            (Some(_), _) => {
                Destination::Other("another cluster serves the host through its own tunnel".to_owned())
            }
            (None, Some(origin)) => Destination::Other(format!("the host leads to {}", origin.name)),
            (None, None) => unserved(),
        },
        (None, End::Unresolved | End::NoRule | End::Unrouted | End::Unknown) => unserved(),
    }
}
