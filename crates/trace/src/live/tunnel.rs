//! The links of a tunnel and of its rule, as Cloudflare has them.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use kinds::cloudflared::error_status;
use model::finding::Step;
use model::path::matches_all;
use routing::index::TunnelSource;
use routing::types::forwards;

use super::state::{Live, TunnelStatus};
use crate::facts::{Facts, is_foreign};
use crate::link::Link;
use crate::matcher::Matcher;
use crate::request::{DeclaredRules, Request};
use crate::resource::WrittenRule;
use crate::rule::{Closed, TracedRule};
use crate::services::Backend;
use crate::state::{Health, State};
use crate::tunnel::{self, NO_CONNECTION};

/// What a tunnel in Cloudflare does with a request.
#[derive(Clone, Copy)]
pub(crate) enum Served<'l> {
    /// Its rules are not known.
    Unknown,
    /// It has no rule that matches.
    Unmatched,
    By(&'l WrittenRule),
}

/// Returns the links of a tunnel and of its connector, if Cloudflare was asked about it.
pub(crate) fn links(facts: &Facts, live: &Live, host: &str, source: &TunnelSource) -> Option<Vec<Link>> {
    let own = facts.tunnels.get(source);
    let Some(tunnel) = facts.tunnel_id(source).and_then(|id| live.tunnel(id)) else {
        let id = if is_foreign(source) { facts.tunnel_id(source) } else { None };
        return id.map(|id| vec![Link::new(Step::Tunnel, id, Health::UNCHECKED)]);
    };
    let mut link = match own {
        Some(own) => Link { health: own.link.health.clone().at_most_warning(""), ..own.link.clone() },
        None => Link::new(Step::Tunnel, &tunnel.name, Health::OK),
    };
    link.tunnel = Some(tunnel.name.clone());
    if tunnel.is_missing() {
        return Some(vec![Link { health: tunnel::deleted_tunnel(), ..link }]);
    }
    if live.zone_of(host).is_some_and(|zone| zone.account != tunnel.account) {
        let why = "it belongs to another account than the zone; use a tunnel of the zone's account";
        link.add_fault(Reason::TunnelNotFound, Health::down(Reason::TunnelNotFound, why));
    }
    let is_connected = match (tunnel.status, own) {
        // kflare starts its cloudflared once the planned writes are made.
        (TunnelStatus::Inactive, Some(own)) if live.is_predicted => {
            own.asks_for_cloudflared || own.has_routes
        }
        (status, _) => status == TunnelStatus::Connected,
    };
    let connector = match own {
        _ if tunnel.status == TunnelStatus::Stopped => {
            let why = "kflare deletes it, because the Tunnel loses spec.cloudflared.managed; keep that, unless another cloudflared runs";
            Link::new(Step::Connector, "cloudflared", Health::down(Reason::TunnelDown, why))
        }
        Some(own) => tunnel::connector_of(facts, own, Some(is_connected)),
        None if is_connected => Link::new(Step::Connector, "cloudflared", Health::OK),
        None => Link::new(Step::Connector, "cloudflared", Health::down(Reason::TunnelDown, NO_CONNECTION)),
    };
    Some(vec![link, Link { tunnel: Some(tunnel.name.clone()), ..connector }])
}

/// The host and the path of a rule, with one spelling for all expressions that match every path.
type Place<'r> = (&'r str, Option<&'r str>);

fn place<'r>(host: &'r str, path: Option<&'r str>) -> Place<'r> {
    (host, path.filter(|path| !matches_all(Some(path))))
}

fn has_same_key(declared: &TracedRule, live: &WrittenRule) -> bool {
    place(&declared.host, declared.path.as_deref()) == place(&live.host, live.path.as_deref())
}

/// The rules of a tunnel in Cloudflare that the requests for a host can reach.
pub(crate) struct LiveRules<'l> {
    /// In the order of cloudflared.
    all: Vec<&'l WrittenRule>,
    positions: BTreeMap<Place<'l>, usize>,
    /// Finds among those that no manifest has.
    added: OnceCell<Matcher>,
    matcher: OnceCell<Matcher>,
}

impl<'l> LiveRules<'l> {
    /// Returns `None` unless they were read.
    pub(crate) fn of(live: &'l Live, tunnel: &str, host: &str) -> Option<Self> {
        let all = live.rules.get(tunnel)?.of(host);
        let places = all.iter().map(|rule| place(&rule.host, rule.path.as_deref()));
        let positions = places.zip(0..all.len()).rev().collect();
        Some(Self { all, positions, added: OnceCell::new(), matcher: OnceCell::new() })
    }

    fn matcher(&self, is_included: impl Fn(&WrittenRule) -> bool) -> Matcher {
        let included = self.all.iter().enumerate().filter(|(_, rule)| is_included(rule));
        Matcher::new(included.map(|(position, rule)| (position, rule.path.as_deref())))
    }

    /// Finds the rule that takes a request. `declared` are the manifests' rules for the host.
    pub(crate) fn served(&self, request: &Request<'_>, declared: &DeclaredRules<'_>) -> Served<'l> {
        let same = request
            .rule
            .and_then(|asked| self.positions.get(&place(&asked.host, asked.path.as_deref())).copied());
        let position = match same {
            // A request stands for those that the manifests' earlier rules leave to its own.
            Some(own) => {
                let added = self.added.get_or_init(|| {
                    let places = BTreeSet::from_iter(
                        declared.all.iter().map(|rule| place(&rule.host, rule.path.as_deref())),
                    );
                    self.matcher(|rule| !places.contains(&place(&rule.host, rule.path.as_deref())))
                });
                Some(added.first(&request.start).map_or(own, |first| first.min(own)))
            }
            None => self.matcher.get_or_init(|| self.matcher(|_| true)).first(&request.start),
        };
        position.map_or(Served::Unmatched, |position| Served::By(self.all[position]))
    }
}

/// One request at a tunnel whose rules are known.
pub(crate) struct Arrival<'a, 'f> {
    pub(crate) tunnel: &'a TunnelSource,
    /// The Host header that cloudflared gets.
    pub(crate) host: &'a str,
    /// The manifests' rules for the host, and the one of them that asks for the request.
    pub(crate) rules: &'a DeclaredRules<'f>,
    pub(crate) asked: Option<&'a TracedRule>,
    /// The rules in Cloudflare, and the one of them that matches.
    pub(crate) live_rules: &'a LiveRules<'f>,
    pub(crate) actual: Option<&'a WrittenRule>,
    /// Whether the operator has reported that it cannot write the tunnel's rules.
    pub(crate) is_unsynced: bool,
}

/// Returns the links of the rule and of its backend.
pub(crate) fn route_links(facts: &Facts, live: &Live, arrival: &Arrival<'_, '_>) -> Vec<Link> {
    let Arrival { tunnel, actual, .. } = *arrival;
    let Some((asked, route)) = arrival.asked.and_then(|rule| Some((rule, rule.route.as_ref()?))) else {
        return unasked(facts, live, arrival);
    };
    let is_own = facts.tunnel_id(&asked.tunnel) == facts.tunnel_id(tunnel);
    let is_same =
        actual.is_some_and(|rule| rule.service == asked.service && rule.audiences == asked.audiences);
    let mut links = tunnel::route_links(facts, asked, route);
    // A rule that the manifests close is closed or about to be, and they know the cause.
    if is_own && !forwards(&asked.service) {
        return tunnel::with_reported_error(asked, links);
    }
    if is_own && is_same {
        return links;
    }
    // kflare itself closes such a rule, so that is no difference.
    if is_own
        && actual.is_some_and(|rule| !is_answer(rule) && has_same_key(asked, rule))
        && let Some(Closed::InCloudflare(cause) | Closed::IfNew(cause)) = asked.closed()
    {
        links[0].health = cause.clone();
        return links;
    }
    if !is_own {
        links = vec![Link::of(Step::Route, route, Health::OK)];
    }
    let is_waiting = arrival.is_unsynced || facts.held(route).is_some_and(|held| held.state > State::Ok);
    let reason = if is_own { Reason::RuleChanged } else { Reason::HostNotServed };
    let difference = match actual {
        _ if !forwards(&asked.service) => None,
        Some(rule) if is_answer(rule) => {
            let is_replaced = rule.service != asked.service;
            links.truncate(if is_replaced { 1 } else { links.len() });
            links.extend((is_replaced || !is_own).then(|| backend_link(facts, rule, tunnel)));
            // The rule of another host may be another tenant's.
            let why = match rule.host == asked.host {
                true => format!("in Cloudflare, the tunnel sends it to {}", rule.service),
                false => "the tunnel has no rule for it in Cloudflare, so a wider one takes it".to_owned(),
            };
            if !is_own || is_waiting {
                None
            } else if !is_replaced {
                Some(State::Warning.because("in Cloudflare, its rule checks other Access tokens, or none"))
            } else if has_same_key(asked, rule) && links.iter().all(|link| link.health.outage.is_none()) {
                Some(State::Warning.because(why))
            } else {
                Some(Health::down(reason, why))
            }
        }
        Some(rule) if !rule.host.is_empty() && has_same_key(asked, rule) => {
            Some(Health::down(reason, format!("in Cloudflare, its rule answers with {}", rule.service)))
        }
        _ => Some(Health::down(reason, "the tunnel has no rule for it in Cloudflare")),
    };
    if let Some(health) = difference {
        links[0].add_change(reason, health);
    } else if let [route, .., backend] = links.as_mut_slice()
        && let Some(reason) = backend.health.outage
        && actual.is_some_and(|rule| rule.service != asked.service)
    {
        route.add_fault(reason, Health::down(reason, format!("its earlier rule fails: {}", backend.cause())));
    }
    links
}

/// Whether a rule passes requests on, or answers them without an error.
fn is_answer(rule: &WrittenRule) -> bool {
    error_status(&rule.service).is_none()
}

fn backend_link(facts: &Facts, rule: &WrittenRule, tunnel: &TunnelSource) -> Link {
    // Another's cloudflared reaches the Services of another cluster.
    let backend = match is_foreign(tunnel) {
        true => Backend::Outside(rule.service.clone()),
        false => facts.backends.resolve(&rule.service, tunnel),
    };
    tunnel::backend_link(facts, &backend)
}

/// Judges a request for which no manifest has a rule.
fn unasked(facts: &Facts, live: &Live, arrival: &Arrival<'_, '_>) -> Vec<Link> {
    let Arrival { tunnel, host, rules, live_rules, actual, .. } = *arrival;
    if let Some(rule) = actual.filter(|rule| is_answer(rule)) {
        let mut backend = backend_link(facts, rule, tunnel);
        if let Some(reason) = backend.health.outage {
            backend.add_fault(reason, backend.health.clone());
        }
        return vec![Link::new(Step::Route, "rule in Cloudflare", Health::OK), backend];
    }
    // Nothing asks for `/` if the host's rules are for other paths, or close it.
    if rules.all.iter().all(|rule| rule.host.is_empty())
        && live_rules.all.iter().any(|rule| !rule.host.is_empty())
    {
        return vec![Link::new(Step::Route, "rules in Cloudflare", Health::UNCHECKED)];
    }
    let mut link =
        rules.no_route.get_or_init(|| tunnel::no_route(facts, host, tunnel, &rules.all, true)).clone();
    if live.is_alias(host) && !facts.has_rule(host) {
        link.health = State::Unchecked.because("an alias for other hosts needs none");
    } else if let Some(reason) = link.health.outage {
        link.add_fault(reason, link.health.clone());
    }
    vec![link]
}
