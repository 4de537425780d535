//! Adds the hosts and paths that a route names, but that kflare does not serve for it.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::json::{as_items, as_text};
use kinds::names::routing::{GATEWAY_KIND, TUNNEL_KIND};
use kinds::{Key, Reason, Resource};
use model::MemberId;
use model::finding::Step;
use routing::source::gateway::objects::GATEWAY;
use routing::source::gateway::preview::refusal;
use routing::source::{DeclaredPath, RouteSource, Topology, was_served};
use routing::types::https::HttpsCause;
use routing::types::{Exposed, PathOutcome};
use serde_json::Value;

use crate::facts::{Facts, NAMESPACE, PublishedRoute, push};
use crate::health::worded;
use crate::link::Link;
use crate::rule::{Asks, Unserved};
use crate::state::{Health, State};

/// What routing has made of each route. An HTTPRoute has one result for each of its tunnels.
pub(super) type Resolved<'v> = BTreeMap<MemberId, Vec<&'v Exposed>>;

/// One route, with what is needed to say why a host of it is not served.
pub(super) struct Manifest<'r> {
    pub(super) source: &'r RouteSource,
    pub(super) object: &'r Resource,
    pub(super) topology: &'r Topology,
    pub(super) resolved: &'r Resolved<'r>,
}

/// What has become of one host of a route.
#[derive(Debug, PartialEq, Eq)]
enum Situation {
    /// kflare has rules for it, apart from any path that it has refused.
    Served,
    /// A published Gateway serves it, and passes requests to this route.
    Published,
    /// A published Gateway serves it for other routes, but its controller refuses this one.
    RefusedByGateway(Health),
    /// kflare has no rule for it.
    NoRule,
}

impl Situation {
    /// `gateways` are the route's published Gateways that serve the host.
    fn of(route: &Resource, has_rules: bool, gateways: &[&Key]) -> Self {
        let is_listed = |parent: &&Value| gateways.iter().any(|key| parent["parentRef"]["name"] == *key.name);
        let refusals: Option<Vec<&Value>> =
            as_items(&route.status["parents"]).iter().filter(is_listed).map(refused).collect();
        match refusals.as_deref() {
            // A namespace that may not use the Gateway says nothing about the host.
            Some([condition, ..]) if condition["reason"] == "NotAllowedByListeners" => {
                Self::RefusedByGateway(State::Warning.because(worded(condition)))
            }
            Some([condition, ..]) => {
                Self::RefusedByGateway(Health::down(Reason::NotAccepted, worded(condition)))
            }
            _ if !gateways.is_empty() => Self::Published,
            _ if has_rules => Self::Served,
            _ => Self::NoRule,
        }
    }
}

impl Manifest<'_> {
    fn id(&self) -> MemberId {
        self.source.key(self.object.key()).member()
    }

    fn serves(&self, route: &MemberId, host: &str) -> bool {
        let mut results = self.resolved.get(route).into_iter().flatten();
        results.any(|exposed| exposed.hosts.as_ref().is_some_and(|hosts| hosts.contains(host)))
    }

    /// Whether the route does nothing but redirect a host that another route serves.
    fn only_asks_for_https(&self, facts: &Facts, host: &str) -> bool {
        let redirects = |exposed: &&Exposed| {
            exposed
                .https
                .as_ref()
                .is_some_and(|request| request.by == HttpsCause::Redirect && request.hosts.contains(host))
        };
        facts.hosts.get(host).is_some_and(|named| !named.routes.is_empty())
            && self.resolved.get(&self.id()).is_some_and(|all| all.iter().any(redirects))
    }

    pub(super) fn add(&self, facts: &mut Facts) {
        let (id, parents) = (self.id(), (self.source.references)(self.object, GATEWAY));
        if self.object.is_deleting() {
            facts.deleted.insert(id.clone());
        }
        let (refused_paths, mut published) = (self.refused_paths(), None);
        for (host, mut paths) in (self.source.declared_paths)(self.object) {
            let is_publishing =
                |key: &&Key| self.serves(&MemberId { kind: GATEWAY_KIND, key: (*key).clone() }, host);
            let gateways = Vec::from_iter(parents.iter().filter(is_publishing));
            let (health, asks) = match Situation::of(self.object, self.serves(&id, host), &gateways) {
                Situation::Served => {
                    paths.retain(|path| refused_paths.contains_key(&(host, path.text.as_str())));
                    let Some(first) = paths.first() else { continue };
                    let why = format!(
                        "path {:?} is skipped: {}",
                        first.text,
                        refused_paths[&(host, first.text.as_str())]
                    );
                    (Health::down(Reason::PathRefused, why), Asks::Paths(paths))
                }
                Situation::Published => {
                    facts.routes.entry(id.clone()).or_default().was_served = true;
                    let route = published.get_or_insert_with(|| Arc::new(self.behind_gateway(paths)));
                    push(&mut facts.host_mut(host).published, Arc::clone(route));
                    continue;
                }
                Situation::RefusedByGateway(health) => (health, Asks::for_paths(paths)),
                // The zone redirects in place of such a route, or its Warning says that it does not.
                Situation::NoRule if self.only_asks_for_https(facts, host) => continue,
                Situation::NoRule => {
                    let Some((health, asks)) = self.explain(facts, host, paths) else { continue };
                    let class =
                        if self.source.route.is_optional { NAMESPACE } else { self.source.class.kind };
                    (facts.unknown(&[TUNNEL_KIND, class]).unwrap_or(health), asks)
                }
            };
            let named = facts.hosts.entry(host.to_owned()).or_default();
            if asks == Asks::Nothing
                && let Some(why) = refusal(self.object, self.topology)
            {
                named.refusal = Some(format!("{id} asks for it, but {why}").into());
            }
            named.is_listed |= asks != Asks::Nothing;
            push(&mut named.unserved, Unserved { link: Link::of(Step::Route, &id, health), asks });
        }
    }

    /// Returns why each refused path is invalid, by its host and its text.
    fn refused_paths(&self) -> BTreeMap<(&str, &str), &str> {
        let paths = self.resolved.get(&self.id()).into_iter().flatten().flat_map(|exposed| &exposed.paths);
        let refused = paths.filter_map(|path| match &path.outcome {
            PathOutcome::Refused(why) => Some(((path.host.as_str(), path.path.as_str()), why.as_str())),
            _ => None,
        });
        refused.collect()
    }

    /// Returns why the route has no rule for these `paths` of a host, or `None` if that is no mistake.
    fn explain(&self, facts: &Facts, host: &str, paths: Vec<DeclaredPath>) -> Option<(Health, Asks)> {
        let id = self.id();
        let was_served = facts.was_served(&id) || was_served(id.kind, self.object, std::iter::empty());
        let notices = facts.notices(&id, host);
        let denial = notices.iter().find(|notice| notice.reason == Reason::HostNotAllowed);
        let judged = notices.iter().rev().map(|notice| notice.judge(host, was_served, &notice.message));
        let held = facts.held(&id).filter(|held| held.outage.is_some()).cloned();
        match (denial, judged.chain(held).reduce(|worst, next| worst.or_worse([next]))) {
            // The mistakes of a route do not affect a host that it may not use.
            (Some(denial), _) => {
                let why = format!("{}: {}", denial.reason.name(), denial.message);
                Some((State::Warning.because(why), Asks::OthersHost))
            }
            (None, Some(worst)) => Some((worst, Asks::for_paths(paths))),
            // An Ingress that is served has a notice for each host that it asks for in vain.
            (None, None) if facts.was_served(&id) && !self.source.route.is_optional => None,
            (None, None) => {
                let (why, is_meant) = (self.source.explain_unserved)(self.object, self.topology);
                Some((
                    Health::down(Reason::NotAccepted, why),
                    if is_meant { Asks::for_paths(paths) } else { Asks::Nothing },
                ))
            }
        }
    }

    fn behind_gateway(&self, paths: Vec<DeclaredPath>) -> PublishedRoute {
        let accepted =
            as_items(&self.object.status["parents"]).iter().filter(|parent| refused(parent).is_none());
        let failures = accepted.filter_map(|parent| {
            let condition = failed(parent, "ResolvedRefs")?;
            let gateway = as_text(&parent["parentRef"]["name"]).to_owned();
            Some((gateway, Health::down(Reason::BackendUnavailable, worded(condition))))
        });
        PublishedRoute { id: self.id(), failures: failures.collect(), paths }
    }
}

/// Returns a condition that the controller of a route's parent has set to `False`.
fn failed<'p>(parent: &'p Value, wanted: &str) -> Option<&'p Value> {
    as_items(&parent["conditions"])
        .iter()
        .find(|condition| condition["type"] == wanted && condition["status"] == "False")
}

fn refused(parent: &Value) -> Option<&Value> {
    failed(parent, "Accepted")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_route_is_refused_only_if_all_its_published_gateways_say_so() {
        let parent = |name: &str, status: &str, reason: &str| {
            let condition = json!({ "type": "Accepted", "status": status, "reason": reason, "message": "m" });
            json!({ "parentRef": { "name": name }, "conditions": [condition] })
        };
        let (accepted, refused) = (parent("a", "True", "Accepted"), parent("b", "False", "NoMatchingParent"));
        let down = || Situation::RefusedByGateway(Health::down(Reason::NotAccepted, "NoMatchingParent: m"));
        let stranger = Situation::RefusedByGateway(State::Warning.because("NotAllowedByListeners: m"));
        for (parents, gateways, has_rules, expected) in [
            (json!([]), "", true, Situation::Served),
            (json!([refused]), "", false, Situation::NoRule),
            (json!([]), "a", false, Situation::Published),
            (json!([accepted, refused]), "a b", false, Situation::Published),
            (json!([accepted, refused]), "b", false, down()),
            (json!([parent("b", "False", "NotAllowedByListeners")]), "b", false, stranger),
        ] {
            let route = Resource { status: json!({ "parents": parents }), ..Resource::default() };
            let keys = Vec::from_iter(gateways.split_whitespace().map(|name| Key::new("default", name)));
            assert_eq!(
                Situation::of(&route, has_rules, &Vec::from_iter(&keys)),
                expected,
                "{parents} {gateways}"
            );
        }
    }
}
