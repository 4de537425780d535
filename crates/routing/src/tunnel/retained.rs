//! Determines which live tunnel rules are kept even though no served route declares them.
//!
//! A rule is kept if it leads to the namespace or ExternalName of a held route, such as one that is paused or
//! invalid. Rules are also kept during a handover, and for a route whose new rules Cloudflare rejected. The last
//! valid rules are read from the live configuration, so they survive a restart.

use std::sync::Arc;

use kinds::cloudflared::Configuration;
use model::path::Path;
use serde_json::{Value, json};

use super::attribution::{self, may_be_of, may_name};
use super::closed::close;
use super::dot_segments;
use super::handover::{RetainedRules, RoutedRules};
use super::live::{LiveRule, RuleOfPath, Target, namespace_of, target};
use super::order::{Candidate, SortKey};
use crate::types::{
    DefaultBackend, Exposed, Exposure, FAILED, HoldReason, NOT_FOUND, Precedence, Reach, RouteIdentity,
    RouteState, forwards,
};

/// Returns whether a rule leads to a route that may not use its host. Such a rule is never kept.
fn denied<'a>(
    all: impl Iterator<Item = &'a Exposed>,
    cluster_domain: &'a str,
) -> impl Fn(&LiveRule<'_>) -> bool {
    let all: Vec<&Exposed> = all.filter(|one| !one.denied_hosts.is_empty()).collect();
    move |rule| {
        let is_its = |one: &&Exposed| {
            rule.host.is_some_and(|host| one.denied_hosts.contains(host))
                && may_be_of(rule, one, cluster_domain)
        };
        all.iter().any(is_its)
    }
}

/// The live rules to keep.
#[derive(Debug, Default)]
pub(crate) struct Retained {
    pub(crate) rules: Vec<Candidate>,
    pub(crate) last: Option<(RouteIdentity, LastRule)>,
}

/// The catch-all rule at the end of the list.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LastRule {
    pub(crate) service: String,
    pub(crate) origin: Option<Value>,
}

impl From<&LiveRule<'_>> for LastRule {
    fn from(rule: &LiveRule<'_>) -> Self {
        Self { service: rule.service.to_owned(), origin: rule.origin.cloned() }
    }
}

impl From<&DefaultBackend> for LastRule {
    fn from(last: &DefaultBackend) -> Self {
        Self { service: last.service.clone(), origin: last.origin.to_json() }
    }
}

/// Returns the live rules to keep for held routes and for handovers.
pub(crate) fn kept(
    live: &[Value],
    all: &[Arc<Exposed>],
    staying: &RetainedRules,
    cluster_domain: &str,
) -> Retained {
    let held: Vec<&Exposed> = all.iter().map(Arc::as_ref).filter(|one| one.is_held()).collect();
    if held.is_empty() && staying.is_empty() {
        return Retained::default();
    }
    let rules: Vec<LiveRule<'_>> = live.iter().map(LiveRule::read).collect();
    let (mut kept, is_denied) = (Retained::default(), denied(all.iter().map(Arc::as_ref), cluster_domain));
    for rule in rules.iter().filter(|rule| !is_denied(rule)) {
        let holders = held
            .iter()
            .copied()
            .filter(|one| may_be_of(rule, one, cluster_domain) || succeeds(rule, one, all));
        let may_stay =
            holders.clone().next().is_some() || rule.url().is_some_and(|url| staying.contains_key(&url));
        if !may_stay || is_guard(rule, &rules, holders.clone()) || !is_taken(rule) {
            continue;
        }
        let names_it = |one: &Exposed| match rule.is_last() {
            true => one.declares_default_backend(),
            false => one.named().iter().any(|exposure| rule.is_of(exposure)),
        };
        let writes_it = |one: &Exposed| match rule.is_last() {
            true => one.catch_all.is_some(),
            false => one.named().iter().any(|exposure| rule.is_by(exposure)),
        };
        let Some(holder) = holders
            .min_by_key(|one| (!writes_it(one), !names_it(one), !may_name(one, rule.host), &one.route))
        else {
            kept.rules.extend(handed_over(rule, all, staying));
            continue;
        };
        // If the held route declares this host and path, only an older route can take the rule over.
        let is_named = names_it(holder);
        let mut others = all
            .iter()
            .filter(|one| !one.is_held() && (!is_named || !one.is_elsewhere && one.route < holder.route));
        // A rule of an earlier controller is ambiguous: `/` can be Exact or Prefix, and the last rule can be any default
        // backend. So such a match does not take over a rule that the held route itself would write.
        let stands_for_it = |one: &Exposed| names_it(one) && (!writes_it(holder) || writes_it(one));
        let is_anothers = others.any(|other| may_be_of(rule, other, cluster_domain) && stands_for_it(other));
        if is_anothers
            && holder.route.key.name != attribution::OF_OTHER_CLUSTERS
            && !succeeds(rule, holder, all)
        {
            kept.rules.extend(handed_over(rule, all, staying));
            continue;
        }
        if rule.is_last() {
            kept.last = Some((holder.route.clone(), rule.into()));
        } else {
            // The rule is kept either way. Prefer the route that the handover recorded: it is more accurate, and the
            // handover needs it when the hold ends.
            // It only guesses the route of a rule that kflare cannot see.
            let is_certain = is_named || holder.standing == RouteState::Held(HoldReason::Unwatched);
            let stay = if is_certain { None } else { rule.url().and_then(|url| staying.get(&url)) };
            kept.rules.push(candidate(
                rule,
                holder.named(),
                stay.map_or(&holder.route, |stay| &stay.until.route),
            ));
        }
    }
    for route in held {
        close(&mut kept.rules, route, live);
        protect_early(&mut kept.rules, route, &rules, cluster_domain);
    }
    keep_spellings(&mut kept.rules, &rules, all);
    kept
}

/// Gives a new route its protected rules before it has its finalizer, on the hosts that its namespace serves already. Those paths
/// would otherwise be closed until then.
fn protect_early(kept: &mut Vec<Candidate>, new: &Exposed, live: &[LiveRule<'_>], cluster_domain: &str) {
    if new.standing != RouteState::Held(HoldReason::MissingFinalizer) || new.route.is_canary {
        return;
    }
    let is_own = |service: &str| namespace_of(service, cluster_domain) == Some(&new.route.key.namespace);
    for path in new.named().iter().filter(|path| path.is_protected && is_own(&path.service)) {
        let Some(host) = path.host.as_deref() else { continue };
        if !live.iter().any(|rule| rule.host == Some(host) && is_own(rule.service)) {
            continue;
        }
        let rule = Candidate::of(new, path);
        let mut json = json!({ "hostname": host, "service": rule.service, "originRequest": rule.origin });
        if let Some(expression) = &rule.expression {
            json["path"] = json!(expression);
        }
        kept.retain(|other| {
            (&other.route, &other.host, &other.expression) != (&rule.route, &rule.host, &rule.expression)
        });
        kept.push(Candidate { kept: Some(json), ..rule });
    }
}

/// Keeps the rules for the other spellings of protected paths on each host that keeps a public rule, which would get those requests.
fn keep_spellings(kept: &mut Vec<Candidate>, live: &[LiveRule<'_>], all: &[Arc<Exposed>]) {
    for rule in live.iter().filter(|rule| Path::of_expression(rule.path).is_for_spellings()) {
        let of_host = || kept.iter().filter(|other| other.host.as_deref() == rule.host);
        let has_rule = of_host().any(|other| other.expression.as_deref() == rule.path)
            || all.iter().flat_map(|route| route.served()).any(|path| rule.is_by(path));
        let public = of_host().find(|other| other.is_public() && !has_rule).map(|other| other.route.clone());
        kept.extend(public.map(|route| candidate(rule, &[], &route)));
    }
}

/// Whether a new route declares the rule of a deleted one, as in a rename. The rule stays until it has its finalizer.
fn succeeds(rule: &LiveRule<'_>, new: &Exposed, all: &[Arc<Exposed>]) -> bool {
    let declares_it = |one: &Exposed| match rule.is_last() {
        true => one.catch_all.is_some(),
        false => one.named().iter().any(|exposure| rule.is_by(exposure)),
    };
    new.standing == RouteState::Held(HoldReason::MissingFinalizer)
        && declares_it(new)
        && all.iter().any(|old| old.standing == RouteState::Going && !old.is_elsewhere && declares_it(old))
}

/// Returns the live rules to keep for routes whose new rules Cloudflare `refused`, except rules that only `others`
/// declare.
///
/// Unlike a held route, such a route never keeps a rule that another route has removed, because `routed` records
/// the route of each rule. After a restart the route is inferred from the host, unless the rule leads to another
/// namespace or its service does not distinguish it from another route with that host.
pub(crate) fn kept_for_rejected(
    live: &[Value],
    routed: &RoutedRules,
    (refused, others): (&[Arc<Exposed>], &[Arc<Exposed>]),
    cluster_domain: &str,
) -> Retained {
    let rules: Vec<LiveRule<'_>> = live.iter().map(LiveRule::read).collect();
    let kept = |rule: &LiveRule<'_>| {
        let names_it = |one: &Exposed| one.named().iter().any(|exposure| rule.is_of(exposure));
        let is_at_host = |one: &Exposed| {
            let is_near = match target(rule.service, cluster_domain) {
                Target::Namespace(namespace) => {
                    namespace == one.route.key.namespace
                        || one.reach != Reach::Namespace && may_be_of(rule, one, cluster_domain)
                }
                Target::Name(_) | Target::Nowhere503 | Target::Other => true,
            };
            is_near && one.named().iter().any(|exposure| exposure.host.as_deref() == rule.host)
        };
        let leads_there = |one: &Exposed| one.named().iter().any(|exposure| exposure.service == rule.service);
        let route = rule.url().and_then(|url| routed.get(&url)?.route.as_ref());
        let routes = refused.iter().filter(|one| match route {
            Some(route) => *route == one.route.key,
            None => {
                let mut rivals = others.iter().filter(|other| is_at_host(other));
                is_at_host(one)
                    && (names_it(one) || rivals.all(|rival| leads_there(one) && !leads_there(rival)))
            }
        });
        let its = routes.min_by_key(|one| !names_it(one))?;
        // If this route declares the host and path too, keep the rule. The conflict is resolved later by age.
        let is_free = names_it(its) || !others.iter().any(|one| names_it(one));
        let stays = is_free && !rule.is_last() && !is_guard(rule, &rules, [&**its]) && is_taken(rule);
        stays.then(|| candidate(rule, its.named(), &its.route))
    };
    let last = rules.last().filter(|rule| rule.is_last() && is_taken(rule)).and_then(|rule| {
        let routes = refused.iter().filter(|one| one.declares_default_backend());
        let routes = routes.filter(|one| may_be_of(rule, one, cluster_domain));
        let exposed = routes.min_by_key(|one| (one.catch_all.is_none(), &one.route))?;
        // A default backend for hosts owns the last rule only if an earlier version wrote it, so it yields to any other.
        let is_anothers = exposed.catch_all.is_none() && others.iter().any(|one| one.catch_all.is_some());
        (!is_anothers).then(|| (exposed.route.clone(), rule.into()))
    });
    let is_denied = denied(refused.iter().map(Arc::as_ref), cluster_domain);
    let mut rules = rules.iter().filter(|rule| !is_denied(rule)).filter_map(kept).collect();
    refused.iter().for_each(|one| close(&mut rules, one, live));
    Retained { rules, last }
}

/// Returns the rule, or its narrowed parts, if a handover keeps it. Hosts and paths that a route of this tunnel
/// declares are omitted.
fn handed_over(rule: &LiveRule<'_>, all: &[Arc<Exposed>], staying: &RetainedRules) -> Vec<Candidate> {
    let Some(stay) = rule.url().and_then(|url| staying.get(&url)) else { return Vec::new() };
    let with_path = |path: &Option<String>| {
        let mut narrower = rule.json.clone();
        narrower["path"] = json!(path.as_deref().unwrap_or_default());
        narrower
    };
    let narrowed: Vec<Value> = stay.narrowed.iter().map(with_path).collect();
    let rules = narrowed.iter().map(LiveRule::read).chain(narrowed.is_empty().then_some(*rule));
    // The rule of a deleted route stays if another route is taking the same host, path and service to its own tunnel.
    let declares =
        |one: &&Arc<Exposed>| !(one.is_elsewhere || stay.is_wanted && one.standing == RouteState::Going);
    let named = || all.iter().filter(declares).flat_map(|one| one.named());
    let is_free = |rule: &LiveRule<'_>| !named().any(|exposure| rule.is_by(exposure));
    rules.filter(is_free).map(|rule| candidate(&rule, &[], &stay.until.route)).collect()
}

/// Whether cloudflared accepts the rule. An invalid rule has never served traffic, and blocks all other rules until it
/// is removed.
fn is_taken(rule: &LiveRule<'_>) -> bool {
    let last = json!({"service": NOT_FOUND});
    let rules = if rule.is_last() { vec![rule.json.clone()] } else { vec![rule.json.clone(), last] };
    Configuration::read(&json!({ "ingress": rules })).is_ok()
}

/// Whether the rule is a guard: it rejects `..` segments, or has a host and no path and answers 404 or has the same
/// origin as the last rule. Guards are never kept, because they are regenerated where needed. A rule that one of its
/// possible `routes` declares, such as a default backend, is not a guard.
fn is_guard<'e>(
    rule: &LiveRule<'_>,
    rules: &[LiveRule<'_>],
    routes: impl IntoIterator<Item = &'e Exposed>,
) -> bool {
    let leads_as_last = rules
        .last()
        .is_some_and(|last| last.is_last() && (rule.service, rule.origin) == (last.service, last.origin));
    // Another cluster would write its rule again, whether a route declares it or not.
    let declares = |one: &Exposed| {
        one.route.key.name == attribution::OF_OTHER_CLUSTERS
            || one.named().iter().any(|name| rule.is_by(name))
    };
    let is_declared = || routes.into_iter().any(declares);
    dot_segments::is_guard(rule)
        || rule.host.is_some()
            && rule.path.is_none()
            && (rule.service == NOT_FOUND || leads_as_last && !is_declared())
}

fn candidate(rule: &LiveRule<'_>, named: &[Exposure], route: &RouteIdentity) -> Candidate {
    let expression = rule.path.map(str::to_owned);
    let own = named
        .iter()
        .find(|exposure| exposure.host.as_deref() == rule.host && exposure.expression == expression);
    let path = own.map_or_else(|| Path::of_expression(rule.path), |exposure| exposure.path.clone());
    Candidate {
        place: SortKey::new(rule.host, &path),
        host: rule.host.map(str::to_owned),
        path,
        expression,
        service: rule.service.to_owned(),
        origin: rule.origin.cloned(),
        route: route.clone(),
        is_default: own.is_some_and(|exposure| exposure.is_default),
        kept: Some(rule.json.clone()),
        precedence: own
            .filter(|one| (one.service == FAILED) == (rule.service == FAILED))
            .map_or(Precedence::Normal, |one| one.precedence),
        is_dropped: false,
        is_protected: rule.has_check() || !forwards(rule.service) && own.is_some_and(|one| one.is_protected),
    }
}
