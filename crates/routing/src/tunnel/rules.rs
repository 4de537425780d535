//! Assembles the ordered rule list of a tunnel from all its routes.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::listing::abridged;
use model::RouteKey;
use model::limits::NAMES_SHOWN;
use model::path::{Path, matches_all};
use serde_json::Value;

use super::access::{Protection, close_in_place, close_last, without_additions};
use super::fallback::{Guard, guards, whole_hosts};
use super::handover::{RetainReason, RetainedRules, RoutedRules};
use super::live::LiveRule;
use super::order::{Candidate, Shadowed, SortKey, settle};
use super::retained::{LastRule, Retained, kept, kept_for_rejected};
use super::rule::{Assembled, Source, TunnelRule};
use super::{dot_segments, ungranted, withheld};
use crate::source::gateway::objects::HTTP_ROUTE;
use crate::types::{Exposed, NOT_FOUND, Notice, OriginSettings, Precedence, RouteIdentity};

/// Assembles the desired rules from `all` routes, the `live` rules, and the rules `staying` for a handover.
#[must_use]
pub fn assemble(
    all: &[Arc<Exposed>],
    live: &[Value],
    staying: &RetainedRules,
    cluster_domain: &str,
) -> Assembled {
    assemble_with(all, &BTreeSet::new(), live, kept(live, all, staying, cluster_domain))
}

fn assemble_with(
    all: &[Arc<Exposed>],
    rejected: &BTreeSet<RouteKey>,
    live: &[Value],
    Retained { rules: kept_rules, last: kept_last }: Retained,
) -> Assembled {
    let mut notices = Vec::new();
    let mut all = withheld::closed(all, live, &mut notices);
    ungranted::close(&mut all, live, &mut notices);
    let all = &all[..];
    let wanted = all.iter().flat_map(|one| one.served().iter().map(|exposure| Candidate::of(one, exposure)));
    let mut candidates =
        Vec::with_capacity(all.iter().map(|one| one.served().len()).sum::<usize>() + kept_rules.len());
    candidates.extend(wanted.chain(kept_rules));
    notices.append(&mut drop_canaries(&mut candidates));
    let mut protection = Protection::of(all);
    if let Some(protection) = &mut protection {
        protection.close_kept(&mut candidates);
        protection.close_gaps(
            &mut candidates,
            kept_last.is_some() || all.iter().any(|one| one.served_catch_all().is_some()),
        );
        protection.drop_foreign_parts(&mut candidates);
    }
    let (mut winners, beaten) = settle(candidates);
    if let Some(mut protection) = protection {
        protection.close_contested(&mut winners, &beaten);
        protection.reorder(&mut winners);
        protection.warn_of_refusals(&winners);
        notices.append(&mut protection.notices);
    }
    let whole = LazyCell::new(|| whole_hosts(winners.iter().filter(|rule| !rule.is_default)));
    notices.extend(beaten.into_iter().filter_map(|shadowed| shadow_notice(shadowed, &whole)));
    // Losing rules are sorted by route, so duplicate notices for one route are adjacent.
    notices.dedup();
    let (last, last_route) = last_rule(all, kept_last, &mut notices);
    let guards = guards(&winners, last_route.as_ref(), (all, rejected), live);
    let kept = winners.iter().filter(|rule| rule.kept.is_some());
    let kept_hosts = kept.filter_map(|rule| rule.host.clone()).collect();
    let routed_by_path = dot_segments::guarded(&winners, last_route.is_some(), (all, rejected), live);
    let guards = guard_rules(&guards, &routed_by_path, &last);
    Assembled {
        rules: list(winners, guards, last.rule(None, Source::Last(last_route))),
        kept_hosts,
        empty: all.iter().filter(|one| one.is_empty()).map(|one| one.route.key.clone()).collect(),
        notices,
    }
}

/// Removes the rules of canaries for hosts that another route serves. Even with a different path, such a rule would
/// take all of its requests from the stable route.
fn drop_canaries(candidates: &mut Vec<Candidate>) -> Vec<(RouteKey, Notice)> {
    let canaries: Vec<Candidate> =
        candidates.extract_if(.., |rule| rule.route.is_canary && rule.kept.is_none()).collect();
    let mut stable: BTreeMap<Option<&str>, &RouteIdentity> = BTreeMap::new();
    for rule in candidates.iter().filter(|rule| !canaries.is_empty() && !rule.route.is_canary) {
        let oldest = stable.entry(rule.host.as_deref()).or_insert(&rule.route);
        *oldest = (*oldest).min(&rule.route);
    }
    let (mut alone, mut notices) = (Vec::new(), Vec::new());
    for rule in canaries {
        match stable.get(&rule.host.as_deref()) {
            None => alone.push(rule),
            Some(route) => {
                let kind = rule.route.key.kind;
                let (host, stable) = (rule.host.clone().unwrap_or_default(), route.key.clone());
                notices.push((rule.route.key, Notice::CanaryIgnored { kind, host, stable }));
            }
        }
    }
    candidates.extend(alone);
    notices
}

/// Returns fallback lists to try, in order, if Cloudflare rejects the list from [`assemble`] without naming a rule.
///
/// One list lacks the paths without a host. In the next, routes that add a host, path or default backend keep their live
/// rules, so that the others can still be changed and deleted. In the last, routes that change any rule also keep theirs,
/// so that deletions still succeed. Each route that is held back gets the notice `why`.
#[must_use]
pub fn assemble_without_suspects(
    all: &[Arc<Exposed>],
    (live, routed): (&[Value], &RoutedRules),
    staying: &RetainedRules,
    cluster_domain: &str,
    why: &Notice,
) -> Vec<Assembled> {
    let place = |rule: &LiveRule<'_>| (rule.host.map(str::to_owned), rule.path.map(str::to_owned));
    let declared = live.iter().map(LiveRule::read).filter(|rule| rule.service != NOT_FOUND);
    let standing: BTreeMap<_, _> = declared.map(|rule| (place(&rule), rule)).collect();
    let without = |changes_count: bool| {
        let differs = |place, service: &str, origin: &OriginSettings| {
            standing.get(&place).is_none_or(|rule| {
                changes_count && (rule.service != service || rule.origin != origin.to_json().as_ref())
            })
        };
        let is_suspect = |one: &Arc<Exposed>| {
            let mut paths = one.served().iter();
            paths.any(|path| {
                let adds_guard = !matches_all(path.expression.as_deref())
                    && !dot_segments::are_allowed(one)
                    && !standing
                        .contains_key(&(path.host.clone(), Some(dot_segments::EXPRESSION.to_owned())));
                adds_guard
                    || differs((path.host.clone(), path.expression.clone()), &path.service, &path.origin)
            }) || one
                .served_catch_all()
                .is_some_and(|last| differs((None, None), &last.service, &last.origin))
        };
        let (suspects, mut all): (Vec<_>, Vec<_>) = all.iter().cloned().partition(is_suspect);
        if suspects.is_empty() {
            return None;
        }
        let theirs = kept_for_rejected(live, routed, (&suspects, &all), cluster_domain);
        all.extend(suspects.iter().map(|one| Arc::new(one.without_rules())));
        // Do not narrow a suspect's rule: it keeps the original too, so the list would grow.
        let unsplit = |stay: &RetainReason| match suspects.iter().any(|one| one.route == stay.until.route) {
            true => RetainReason { narrowed: Vec::new(), ..stay.clone() },
            false => stay.clone().unsplit(),
        };
        let staying = staying.iter().map(|(url, stay)| (url.clone(), unsplit(stay))).collect();
        let mut kept = kept(live, &all, &staying, cluster_domain);
        kept.rules.extend(theirs.rules);
        kept.last = kept.last.or(theirs.last);
        let rejected = suspects.iter().map(|one| one.route.key.clone()).collect();
        let mut assembled = assemble_with(&all, &rejected, live, kept);
        assembled.notices.extend(suspects.into_iter().map(|one| (one.route.key.clone(), why.clone())));
        Some(assembled)
    };
    let least = without(true);
    let in_place = all.iter().any(|one| one.access.is_some()).then(|| {
        without_additions(least.clone().unwrap_or_else(|| assemble(all, live, staying, cluster_domain)), live)
    });
    let hostless = assemble_without_hostless(all, live, staying, cluster_domain, why);
    let mut lists: Vec<_> = [hostless, without(false), least, in_place].into_iter().flatten().collect();
    lists.iter_mut().for_each(|list| close_in_place(list, all));
    lists.dedup_by(|one, other| {
        one.rules.iter().map(TunnelRule::to_json).eq(other.rules.iter().map(TunnelRule::to_json))
    });
    lists
}

/// Returns the list without the paths that have no host, unless the tunnel already has such a rule. Cloudflare may
/// refuse them, which must not hold back any other change.
fn assemble_without_hostless(
    all: &[Arc<Exposed>],
    live: &[Value],
    staying: &RetainedRules,
    cluster_domain: &str,
    why: &Notice,
) -> Option<Assembled> {
    let hostless = || all.iter().filter(|one| one.served().iter().any(|path| path.host.is_none()));
    hostless()
        .next()
        .filter(|_| live.iter().map(LiveRule::read).all(|rule| rule.host.is_some() || rule.is_last()))?;
    let mut others = all.to_vec();
    others.iter_mut().for_each(|one| Arc::make_mut(one).exposures.retain(|path| path.host.is_some()));
    let mut assembled = assemble(&others, live, staying, cluster_domain);
    let why = Notice::NotWritten(format!(
        "the paths without a host are not served, so give them a hostname: {why}"
    ));
    assembled.notices.extend(hostless().map(|one| (one.route.key.clone(), why.clone())));
    Some(assembled)
}

/// The notice for a shadowed rule. A default backend is not missed on the `whole` hosts, whose paths match everything.
fn shadow_notice(Shadowed { candidate, by }: Shadowed, whole: &BTreeSet<&str>) -> Option<(RouteKey, Notice)> {
    if candidate.kept.is_some() || candidate.precedence == Precedence::Yielding {
        return None;
    }
    let differs = (&candidate.service, &candidate.origin) != (&by.service, &by.origin);
    let is_older = candidate.route < by.route;
    let (host, path, winner) = (candidate.host.unwrap_or_default(), candidate.path.text, by.route.key);
    let notice = if candidate.is_default {
        (differs && !whole.contains(host.as_str())).then_some(Notice::HostDefaultConflict { host, winner })?
    } else if winner == candidate.route.key {
        // An HTTPRoute repeats its paths for Gateways with different annotations.
        (winner.kind != HTTP_ROUTE.kind).then_some(Notice::DuplicatePath {
            kind: winner.kind,
            host,
            path,
            differs,
        })?
    } else if is_older {
        Notice::PathOverruled { host, path, winner }
    } else {
        Notice::PathConflict { host, path, winner }
    };
    Some((candidate.route.key, notice))
}

/// Selects the catch-all rule. The oldest route that asks for it wins, and the others get a notice.
fn last_rule(
    all: &[Arc<Exposed>],
    kept: Option<(RouteIdentity, LastRule)>,
    notices: &mut Vec<(RouteKey, Notice)>,
) -> (LastRule, Option<RouteKey>) {
    let mut wanting: Vec<(RouteIdentity, LastRule, bool)> = all
        .iter()
        .filter_map(|one| one.served_catch_all().map(|last| (one.route.clone(), LastRule::from(last), true)))
        .chain(kept.map(|(route, last)| (route, last, false)))
        .collect();
    wanting.sort_by(|one, other| one.0.cmp(&other.0));
    let mut wanting = wanting.into_iter();
    let Some((winner, mut last, _)) = wanting.next() else {
        return (LastRule { service: NOT_FOUND.to_owned(), origin: None }, None);
    };
    let losers = wanting.filter(|(_, _, is_declared)| *is_declared);
    notices.extend(
        losers.map(|(route, _, _)| (route.key, Notice::DefaultConflict { winner: winner.key.clone() })),
    );
    notices.extend(close_last(&mut last, &winner.key, all));
    (last, Some(winner.key))
}

fn guard_rules(
    guards: &BTreeMap<&str, Guard>,
    routed_by_path: &BTreeSet<(Option<&str>, &str)>,
    last: &LastRule,
) -> Vec<(SortKey, TunnelRule)> {
    let [not_found, bad_request] = [NOT_FOUND, dot_segments::BAD_REQUEST]
        .map(|service| LastRule { service: service.to_owned(), origin: None });
    let guards = guards.iter().map(|(host, guard)| {
        let to = if *guard == Guard::Last { last } else { &not_found };
        (SortKey::new(Some(host), &Path::of_expression(None)), to.rule(Some(host), Source::Guard))
    });
    let first = routed_by_path.iter().rev().map(|(host, path)| {
        let path = Some((*path).to_owned());
        (SortKey::first(*host), TunnelRule { path, ..bad_request.rule(*host, Source::Guard) })
    });
    guards.chain(first).collect()
}

/// Builds the final list. A host's rules are adjacent, between its guards.
fn list(winners: Vec<Candidate>, guards: Vec<(SortKey, TunnelRule)>, last: TunnelRule) -> Vec<TunnelRule> {
    let declared = winners.into_iter().map(|rule| {
        let Candidate { place, host, expression, service, origin, route, kept, is_protected, .. } = rule;
        let source = if kept.is_some() { Source::Kept(route.key) } else { Source::Declared(route.key) };
        (place, TunnelRule { host, path: expression, service, origin, source, is_protected, kept })
    });
    // Without a chain, the vector's memory is reused.
    let mut rules: Vec<(SortKey, TunnelRule)> = declared.collect();
    rules.extend(guards);
    rules.sort_by(|one, other| one.0.cmp(&other.0));
    rules.into_iter().map(|(_, rule)| rule).chain([last]).collect()
}

impl LastRule {
    fn rule(&self, host: Option<&str>, source: Source) -> TunnelRule {
        let (host, Self { service, origin }) = (host.map(str::to_owned), self.clone());
        TunnelRule { host, path: None, service, origin, source, is_protected: false, kept: None }
    }
}

/// The rules of a configuration.
#[must_use]
pub fn live_rules(config: &Value) -> &[Value] {
    config.get("ingress").and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Lists the first few live rules for a message.
#[must_use]
pub fn summary(rules: &[&Value]) -> String {
    let shown = |rule: &&Value| {
        let text = |name| rule.get(name).and_then(Value::as_str).unwrap_or_default();
        format!("{}{} -> {}", text("hostname"), text("path"), text("service"))
    };
    abridged(rules.iter().map(shown), NAMES_SHOWN, ", ")
}
