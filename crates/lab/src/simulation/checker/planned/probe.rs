//! Asks the edge one request before and after an edit, and says which effects a plan must and may name for it.

use harness::checker::excuses::Excuse;
use harness::checker::object::text;
use harness::edge::{EdgeRequest, End, Entry, Route};
use harness::world::World;
use kinds::names::routing::TUNNEL_DOMAIN;
use trace::Effect;

use super::behind_gateway::Behind;

/// The `service` of a rule that kflare has dropped, and of an HTTPRoute's rule without its Service.
const DROPPED: &str = "http_status:500";

/// What a visitor gets who may log in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gets {
    Answer,
    Error,
    /// The name does not resolve, or no rule serves the path.
    Nothing,
}

/// The edge's answer to one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Answer {
    pub(super) gets: Gets,
    entry: Entry,
    is_proxied: bool,
    /// Whether its rule is closed, or refuses the visitor's token.
    pub(super) is_closed: bool,
    /// The `service` of its rule.
    backend: String,
    /// The namespace and the name of its Service. No plan sees that behind a list.
    pub(super) service: Option<(String, String)>,
    /// What a published Gateway has for it, if it goes to one.
    behind: Option<Behind>,
    /// Whether a hand-written list sends it to an ingress controller.
    is_listed: bool,
    /// Whether it passes an ingress controller.
    has_controller: bool,
}

impl Answer {
    pub(super) fn of(world: &World, host: &str, path: &str) -> Self {
        let route = Route::walk_connected(
            &world.kubernetes,
            &world.cloudflare,
            EdgeRequest::new(&host.replace('*', "any"), path),
        );
        let backend = route.rule.as_ref().map(|rule| rule.service.clone()).unwrap_or_default();
        let needs_proxy =
            route.record.as_ref().is_some_and(|record| text(record, "/content").ends_with(TUNNEL_DOMAIN));
        let gets = match route.outcome() {
            _ if backend.starts_with("http_status:4") => Gets::Nothing,
            End::NoZone | End::NoRecord | End::NoAddress(_) | End::Delegated(_) | End::NoConfiguration => {
                Gets::Nothing
            }
            End::TurnedOff(_) => Gets::Nothing,
            End::DnsOnly if needs_proxy => Gets::Error,
            // No plan sees Pods, or what a controller answers.
            End::Reached
            | End::NoEndpoints
            | End::NoIngress
            | End::NoBackend
            | End::Outside
            | End::Cloudflared
            | End::Elsewhere
            | End::Product(_)
            | End::DnsOnly
            | End::Status(..400) => Gets::Answer,
            _ => Gets::Error,
        };
        // The rules of a published class have the host as their server name.
        let has_server_name =
            route.rule.as_ref().is_some_and(|rule| rule.origin.contains_key("originServerName"));
        let is_listed = route.controller.is_some() && !has_server_name;
        let service = if is_listed { None } else { route.service.as_ref() };
        Self {
            gets,
            is_listed,
            has_controller: route.controller.is_some(),
            entry: route.entry(),
            is_proxied: !matches!(route.outcome(), End::DnsOnly),
            is_closed: matches!(route.outcome(), End::TokenRefused | End::OtherTeam(_) | End::Status(503)),
            service: service.map(|service| (service.namespace.clone(), service.name.clone())),
            behind: Behind::of(world, &route, host, path),
            backend,
        }
    }

    fn lets_strangers_in(&self) -> bool {
        [Entry::Public, Entry::Anybody].contains(&self.entry)
    }
}

/// One request, with its answers before and after the edit.
#[derive(Debug)]
pub(super) struct Probe {
    pub(super) path: String,
    pub(super) was: Answer,
    pub(super) will: Answer,
    /// Whether a manifest asks for it afterwards.
    pub(super) is_required: bool,
    /// Whether one asks for any path of its host.
    pub(super) is_host_asked: bool,
    /// Whether a route still names its path and the Service that it reached before.
    pub(super) is_asked_as_before: bool,
    /// Whether a Warning told of a dropped rule before.
    pub(super) had_dropped_rule: bool,
    /// Whether it was closed for an Ingress of another controller that was not published.
    pub(super) was_unpublished: bool,
    /// Whether only routes that are refused its host ask for it afterwards.
    pub(super) is_refused: bool,
}

impl Probe {
    /// The effects of which the view must have one.
    pub(super) fn demands(&self) -> &'static [Effect] {
        let Self { was, will, .. } = self;
        match (was.gets, will.gets, was.entry, will.entry) {
            (Gets::Answer, Gets::Error | Gets::Nothing, ..)
                if self.is_required && will.entry != Entry::Nobody =>
            {
                &[Effect::Down]
            }
            (Gets::Answer, Gets::Error | Gets::Nothing, ..) => &[Effect::Down, Effect::Withdrawn],
            (_, Gets::Error | Gets::Nothing, ..) => &[],
            _ if self.was_unpublished && self.is_required && will.lets_strangers_in() => {
                &[Effect::NewPublic, Effect::Public]
            }
            (Gets::Nothing, ..) if !will.is_proxied => &[],
            (Gets::Nothing, ..) if will.lets_strangers_in() => &[Effect::NewPublic],
            (Gets::Nothing, ..) => &[Effect::New],
            (.., Entry::Anybody | Entry::Login | Entry::Nobody, Entry::Public) => {
                &[Effect::Public, Effect::NewPublic]
            }
            (.., Entry::Login | Entry::Nobody, Entry::Anybody) => &[Effect::AdmitsMore, Effect::NewPublic],
            (Gets::Answer, _, Entry::Public, Entry::Anybody | Entry::Login) => {
                &[Effect::GetsLogin, Effect::New, Effect::NewPublic]
            }
            (Gets::Answer, ..) if self.changes_namespace() => {
                &[Effect::OtherNamespace, Effect::New, Effect::NewPublic]
            }
            _ => &[],
        }
    }

    fn changes_namespace(&self) -> bool {
        self.was
            .service
            .as_ref()
            .zip(self.will.service.as_ref())
            .is_some_and(|((old, _), (new, _))| old != new)
    }

    /// Whether it shows that effect. `is_new_name` says that no rule named its host before, or that a route has changed its controller.
    pub(super) fn shows(&self, effect: Effect, is_new_name: bool) -> bool {
        let Self { was, will, .. } = self;
        // An ingress controller has routes that the tunnel did not lead to so far.
        let has_new_routes =
            is_new_name || self.was_unpublished || will.has_controller && !was.has_controller;
        let is_published = will.gets != Gets::Nothing
            && will.is_proxied
            && (was.gets == Gets::Nothing || has_new_routes && was.backend != will.backend);
        match effect {
            // As for a verdict, a path is down if it gets another Service than its route asks for.
            Effect::Down if self.is_asked_as_before && was.service != will.service => {
                was.gets == Gets::Answer
            }
            Effect::Down | Effect::Withdrawn => was.gets == Gets::Answer && will.gets != Gets::Answer,
            Effect::NewPublic => is_published && will.lets_strangers_in(),
            // A path that was closed for another Ingress of its controller is new too.
            Effect::New => {
                (is_published || was.is_closed && will.has_controller) && !will.lets_strangers_in()
            }
            Effect::Public => will.entry == Entry::Public && (was.entry != Entry::Public || was.is_closed),
            Effect::AdmitsMore => will.entry != Entry::Public && (was.entry != will.entry || was.is_closed),
            Effect::GetsLogin => was.entry == Entry::Public && will.entry != Entry::Public,
            Effect::OtherNamespace => self.changes_namespace() || was.is_listed != will.is_listed,
        }
    }

    /// Whether the edge shows a loss, although a published Gateway had no answer for it.
    pub(super) fn excuses_miss(&self) -> bool {
        let had_no_answer = matches!(self.was.behind, Some(Behind::NoRoute | Behind::MissingService));
        Excuse::PlannedGateway.covers(had_no_answer && self.will.gets != Gets::Answer)
    }

    /// Whether the edge cannot show an effect that may be real.
    pub(super) fn excuses(&self, effect: Effect) -> bool {
        let Self { was, will, .. } = self;
        let is_behind_gateway = match (was.behind, will.behind) {
            (Some(Behind::Service), Some(Behind::MissingService)) => effect == Effect::Down,
            (Some(Behind::NoRoute), Some(Behind::Service | Behind::MissingService)) => {
                effect == if will.lets_strangers_in() { Effect::NewPublic } else { Effect::New }
            }
            _ => false,
        };
        if Excuse::PlannedGateway.covers(is_behind_gateway) {
            return true;
        }
        match effect {
            Effect::Public | Effect::AdmitsMore | Effect::GetsLogin => Excuse::UnseenLogin
                .covers(was.gets != Gets::Answer && will.gets == Gets::Nothing && self.is_host_asked),
            Effect::New | Effect::NewPublic => Excuse::DroppedRule.covers(
                self.had_dropped_rule
                    && was.backend == DROPPED
                    // A new path counts before its Service exists.
&& (will.backend.contains("://") || will.backend == DROPPED && self.is_required)
                    && will.lets_strangers_in() == (effect == Effect::NewPublic),
            ),
            Effect::Down | Effect::Withdrawn | Effect::OtherNamespace => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use harness::checker::excuses::assert_refused;

    use super::*;

    const SERVED: (Gets, &str) = (Gets::Answer, "http://web");

    fn probe(was: (Gets, &str), will: (Gets, &str)) -> Probe {
        let answer = |(gets, backend): (Gets, &str)| Answer {
            gets,
            entry: Entry::Public,
            is_proxied: true,
            is_closed: false,
            backend: backend.to_owned(),
            service: backend.strip_prefix("http://").map(|name| ("default".to_owned(), name.to_owned())),
            behind: None,
            is_listed: false,
            has_controller: false,
        };
        Probe {
            path: "/".to_owned(),
            was: answer(was),
            will: answer(will),
            is_required: true,
            is_host_asked: true,
            is_asked_as_before: true,
            had_dropped_rule: true,
            was_unpublished: false,
            is_refused: false,
        }
    }

    #[test]
    fn only_a_dropped_rule_or_a_missing_record_excuses_an_effect_that_the_edge_does_not_show() {
        let is_excused = |was, will, effect| probe(was, will).excuses(effect);
        let missing = (Gets::Nothing, "");
        assert!(is_excused((Gets::Error, DROPPED), SERVED, Effect::NewPublic));
        assert!(!is_excused((Gets::Error, DROPPED), SERVED, Effect::New));
        assert!(!is_excused((Gets::Error, "http_status:503"), SERVED, Effect::NewPublic));
        let failing = (Gets::Error, DROPPED);
        assert!(!Probe { is_required: false, ..probe(failing, failing) }.excuses(Effect::NewPublic));
        let recovery = Probe { had_dropped_rule: false, ..probe((Gets::Error, DROPPED), SERVED) };
        assert!(!recovery.excuses(Effect::NewPublic));
        assert!(is_excused(missing, missing, Effect::Public));
        assert!(!Probe { is_host_asked: false, ..probe(missing, missing) }.excuses(Effect::Public));
        assert!(
            !is_excused(missing, missing, Effect::NewPublic) && !is_excused(SERVED, SERVED, Effect::Public)
        );
        assert_refused(&[Excuse::DroppedRule, Excuse::UnseenLogin]);
    }

    #[test]
    fn a_path_that_answers_is_down_only_if_its_route_still_asks_for_the_former_service() {
        let taken = || probe(SERVED, (Gets::Answer, "http://other"));
        assert!(taken().shows(Effect::Down, false) && !taken().shows(Effect::Withdrawn, false));
        assert!(!Probe { is_asked_as_before: false, ..taken() }.shows(Effect::Down, false));
        assert!(!probe(SERVED, SERVED).shows(Effect::Down, false));
    }

    #[test]
    fn another_backend_is_new_only_if_it_is_a_controller() {
        let mut moved = probe(SERVED, (Gets::Answer, "http://other"));
        assert!(!moved.shows(Effect::NewPublic, false));
        moved.will.has_controller = true;
        assert!(moved.shows(Effect::NewPublic, false));
        moved.was.has_controller = true;
        assert!(!moved.shows(Effect::NewPublic, false));
    }

    #[test]
    fn a_published_gateway_excuses_only_what_its_routes_say() {
        let behind = |was, will, gets| {
            let mut probe = probe(SERVED, (gets, "http://web"));
            (probe.was.behind, probe.will.behind) = (Some(was), will);
            probe
        };
        let (served, missing) = (Some(Behind::Service), Some(Behind::MissingService));
        assert!(behind(Behind::Service, missing, Gets::Answer).excuses(Effect::Down));
        assert!(behind(Behind::NoRoute, served, Gets::Answer).excuses(Effect::NewPublic));
        assert!(behind(Behind::NoRoute, None, Gets::Error).excuses_miss());
        let unchanged = behind(Behind::Service, served, Gets::Answer);
        assert!(!unchanged.excuses(Effect::Down) && !unchanged.excuses(Effect::NewPublic));
        assert!(!behind(Behind::Service, None, Gets::Error).excuses_miss());
        assert!(!behind(Behind::NoRoute, served, Gets::Answer).excuses_miss());
        assert_refused(&[Excuse::PlannedGateway]);
    }
}
