//! Keeps protected paths closed where the rules of a tunnel would otherwise leave them open: through a rule that is
//! kept from before the protection, a rule that is not written, or the rule of a public route.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::ACCESS;
use model::RouteKey;
use model::dns::host::{covering, covers};
use model::finding::Scope;
use model::path::{self, Path, PathKind, matches_all};
use serde_json::{Value, json};

use super::dot_segments::BAD_REQUEST;
use super::live::{LiveRule, RuleOfPath};
use super::order::{Candidate, Shadowed, SortKey, settle};
use super::retained::LastRule;
use super::rule::{Assembled, Source, TunnelRule};
use crate::source::gateway::objects::GATEWAY;
use crate::types::access::unprotected_warning;
use crate::types::{
    Exposed, ExternalTargets, FAILED, HoldReason, Notice, Precedence, Refusal, RouteState, UNAVAILABLE,
    forwards, warning,
};

/// The routes of a tunnel, of which at least one is protected.
pub(super) struct Protection<'a> {
    /// A route appears once for each group of Gateways.
    routes: BTreeMap<&'a RouteKey, Vec<&'a Exposed>>,
    pub(super) notices: Vec<(RouteKey, Notice)>,
}

impl Candidate {
    pub(super) fn is_public(&self) -> bool {
        forwards(&self.service) && !self.is_protected
    }

    fn close(&mut self) {
        (self.service, self.origin, self.is_protected) = (UNAVAILABLE.to_owned(), None, true);
        if let Some(rule) = self.kept.as_mut().and_then(|rule| rule.as_object_mut()) {
            rule.remove("originRequest");
            rule.insert("service".to_owned(), json!(UNAVAILABLE));
        }
    }

    fn scope(&self) -> Scope {
        Scope::host(self.host.as_deref().unwrap_or_default())
    }

    fn subject(&self) -> String {
        format!("path {:?} of host {:?}", self.path.text, self.host.as_deref().unwrap_or_default())
    }
}

impl<'a> Protection<'a> {
    pub(super) fn of(all: &'a [Arc<Exposed>]) -> Option<Self> {
        all.iter().find(|one| one.access.is_some())?;
        let mut routes: BTreeMap<_, Vec<_>> = BTreeMap::new();
        all.iter().for_each(|one| routes.entry(&one.route.key).or_default().push(&**one));
        let staying = all.iter().filter(|one| one.standing != RouteState::Going);
        let notices = staying.flat_map(|one| &one.access).flat_map(|access| access.notices.clone()).collect();
        Some(Self { routes, notices })
    }

    fn route(&self, key: &RouteKey, host: Option<&str>) -> Option<&'a Exposed> {
        let names_it = |one: &Exposed| one.named_hosts().any(|own| Some(own) == host);
        match self.routes.get(key)?.as_slice() {
            [only] => Some(only),
            all => all.iter().copied().max_by_key(|one| (names_it(one), one.access.is_some())),
        }
    }

    /// Whether a public rule must give way to a protected one. That of another namespace does not, unless it leads into
    /// the protected one, so that an annotation cannot take a path from another tenant.
    fn yields(&self, public: &Candidate, protected: &Candidate) -> bool {
        let host = public.host.as_deref().unwrap_or_default();
        let [theirs, ours] = [public, protected].map(|rule| {
            &self
                .route(&rule.route.key, Some(host))
                .map_or(&rule.route, |one| one.claimant(host))
                .key
                .namespace
        });
        public.is_public() && (theirs == ours || public.service.contains(&format!(".{ours}.svc.")))
    }

    /// Whether a kept rule may be the former one of a protected route. A held route keeps all that lead to its namespace.
    fn may_be_protected(&self, rule: &Candidate, holder: &Exposed) -> bool {
        let is_named = rule
            .kept
            .iter()
            .map(LiveRule::read)
            .any(|live| holder.named().iter().any(|path| live.is_of(path)));
        let leads_there = |one: &Exposed| matches!(&one.outside, ExternalTargets::Names(all) if all.iter().any(|name| rule.service.contains(&format!("//{name}:"))));
        let mut neighbours = self
            .routes
            .values()
            .flatten()
            .filter(|one| one.route.key.namespace == holder.route.key.namespace);
        !is_named
            && neighbours.any(|one| {
                !one.is_paused()
                    && one.access.iter().any(|access| access.checks.contains_key(&None))
                    && leads_there(one)
            })
    }

    /// Closes the kept rules that lack their route's current check. Those of a paused route stay.
    pub(super) fn close_kept(&self, rules: &mut [Candidate]) {
        for rule in rules.iter_mut().filter(|rule| rule.kept.is_some()) {
            let Some(exposed) = self.route(&rule.route.key, rule.host.as_deref()) else { continue };
            if rule.is_public() && exposed.is_held() && self.may_be_protected(rule, exposed) {
                rule.close();
            }
            let Some(access) = &exposed.access else { continue };
            let Some(check) = access.checks.get(&rule.host).or(access.checks.get(&None)) else { continue };
            let is_current = rule.origin.as_ref().is_some_and(|origin| origin["access"] == json!(check));
            if !(exposed.is_paused() || rule.is_protected && (is_current || access.is_awaited))
                && rule.service != FAILED
            {
                rule.close();
            }
        }
    }

    /// Adds a 503 for each protected path that gets no rule, if another rule would serve its requests.
    pub(super) fn close_gaps(&mut self, rules: &mut Vec<Candidate>, has_last: bool) {
        let mut by_host: BTreeMap<Option<String>, Vec<&Candidate>> = BTreeMap::new();
        rules.iter().for_each(|rule| by_host.entry(rule.host.clone()).or_default().push(rule));
        let nearest = |host: &str| {
            covering(host)
                .map(Some)
                .chain([None])
                .find_map(|name| by_host.get(&name))
                .map_or(&[][..], Vec::as_slice)
        };
        let (mut added, mut copied, mut notices) = (Vec::new(), Vec::new(), Vec::new());
        for exposed in self.routes.values().flatten().filter(|one| one.access.is_some()) {
            let is_ignored =
                exposed.is_elsewhere || exposed.route.is_canary && exposed.standing == RouteState::Served;
            for path in
                exposed.named().iter().filter(|path| path.is_protected && (exposed.is_held() || is_ignored))
            {
                let (rule, others) =
                    (Candidate::of(exposed, path), nearest(path.host.as_deref().unwrap_or_default()));
                let own = others.iter().find(|one| {
                    (&one.route, &one.host, &one.expression) == (&rule.route, &rule.host, &rule.expression)
                });
                let is_open = match own {
                    Some(own) => own.is_public(),
                    None if is_ignored => {
                        let covering = others.iter().filter(|one| {
                            one.host == rule.host
                                && !one.path.is_for_spellings()
                                && (one.path == rule.path || one.path.may_hide(&rule.path))
                        });
                        covering
                            .min_by_key(|one| (&one.place, &one.route))
                            .is_some_and(|first| self.yields(first, &rule))
                    }
                    None => has_last || others.iter().any(|one| forwards(&one.service)),
                };
                let is_closed = is_open || own.is_some_and(|own| !forwards(&own.service));
                let (subject, kind) = (rule.subject(), exposed.route.key.kind);
                let notice = match &exposed.standing {
                    _ if exposed.is_paused() => is_open.then(|| unprotected_warning(rule.scope(), format!("{subject} is not protected, because the {kind} is paused or observed; remove that annotation"))),
                    RouteState::Held(HoldReason::MissingFinalizer) => None,
                    _ => (is_closed && forwards(&path.service)).then(|| warning(rule.scope(), format!("{subject} returns 503 until the other Warnings of the {kind} are resolved"))),
                };
                notices.extend(notice.map(|notice| (exposed.route.key.clone(), notice)));
                added.extend((is_open && !exposed.is_paused()).then_some(rule));
            }
            for (host, paths) in exposed.access.iter().flat_map(|access| &access.paths) {
                if nearest(host)
                    .iter()
                    .any(|one| one.route == exposed.route && one.host.as_ref() != Some(host))
                {
                    copied.extend(below_wildcard(&exposed.route.key, host, paths, nearest(host)));
                }
            }
        }
        added.iter_mut().for_each(Candidate::close);
        rules.extend(added.into_iter().chain(copied));
        self.notices.append(&mut notices);
    }

    /// Drops the parts of a published host whose requests go to another route. They only divide what the Gateway gets.
    pub(super) fn drop_foreign_parts(&self, rules: &mut Vec<Candidate>) {
        let is_root = |rule: &Candidate| matches_all(rule.expression.as_deref());
        let takes = |other: &Candidate, part: &Candidate| {
            let (wide, narrow) = (other.expression.as_deref(), part.expression.as_deref());
            match other.precedence {
                _ if !is_root(other) => {
                    wide == narrow
                        || path::covers(wide, narrow)
                        || forwards(&part.service) && Path::of_expression(wide).may_cover(&part.path)
                }
                _ if other.is_protected && !other.is_default && self.yields(part, other) => true,
                Precedence::Closing => true,
                Precedence::Yielding => false,
                _ => wide.is_some() && other.route < part.route,
            }
        };
        let is_part = |rule: &Candidate| rule.route.key.kind == GATEWAY.kind && !is_root(rule);
        let is_foreign = |part: &&Candidate| {
            is_part(part)
                && rules.iter().any(|one| one.host == part.host && !is_part(one) && takes(one, part))
        };
        let foreign: Vec<Candidate> = rules.iter().filter(is_foreign).cloned().collect();
        rules.retain(|rule| !foreign.contains(rule));
    }

    /// Closes each path that a public rule has won from a protected one.
    pub(super) fn close_contested(&mut self, winners: &mut [Candidate], beaten: &[Shadowed]) {
        for Shadowed { candidate, by } in beaten.iter().filter(|one| one.candidate.is_protected) {
            if self.yields(by, candidate) && (by.is_default || !candidate.is_default) {
                winners
                    .iter_mut()
                    .filter(|one| (&one.host, &one.expression) == (&by.host, &by.expression))
                    .for_each(Candidate::close);
                let [protected, public] = [candidate, by].map(|rule| &rule.route.key);
                let text = format!(
                    "{} returns 503, because {} protects it but {} does not; remove the path from one, or give both annotation {ACCESS}",
                    by.subject(),
                    protected.member(),
                    public.member()
                );
                self.notices
                    .extend([protected, public].map(|to| (to.clone(), warning(by.scope(), text.clone()))));
            }
        }
    }

    /// Warns of the requests that Access admits, but that reach a rule which refuses their token.
    pub(super) fn warn_of_refusals(&mut self, winners: &[Candidate]) {
        for exposed in self.routes.values().flatten() {
            for Refusal { host, path, notice, notice_below } in
                exposed.access.iter().flat_map(|access| &access.refusals)
            {
                let serves = |rule: &&Candidate| {
                    covers(rule.host.as_deref(), host)
                        && (rule.path == *path
                            || path::covers(rule.expression.as_deref(), path.expression().as_deref()))
                };
                let rule = winners
                    .iter()
                    .find(serves)
                    .filter(|rule| rule.route == exposed.route && rule.is_protected);
                let serves_exactly = |rule: &Candidate| {
                    rule.route != exposed.route
                        && covers(rule.host.as_deref(), host)
                        && (rule.path.kind, &rule.path.text) == (PathKind::Exact, &path.text)
                };
                let notice = match notice_below {
                    Some(below) if winners.iter().any(serves_exactly) => below,
                    _ => notice,
                };
                self.notices.extend(rule.map(|rule| (rule.route.key.clone(), notice.clone())));
            }
        }
    }

    /// Moves each protected rule, with the rules below its path, before the public ones that would hide it. Rules are
    /// sorted by length, but a long regular expression can match more than a short prefix.
    pub(super) fn reorder(&self, winners: &mut [Candidate]) {
        for rules in winners.chunk_by_mut(|one, other| one.host == other.host) {
            for at in 1..rules.len() {
                let Some(rule) = rules.get(at).filter(|one| one.is_protected && !one.is_default).cloned()
                else {
                    continue;
                };
                let hides = |one: &Candidate| self.yields(one, &rule) && one.path.may_hide(&rule.path);
                let Some(span) =
                    rules.iter().take(at).position(hides).and_then(|first| rules.get_mut(first..=at))
                else {
                    continue;
                };
                let places: Vec<_> = span.iter().map(|one| one.place.clone()).collect();
                span.sort_by_cached_key(|one| {
                    !one.is_protected && (hides(one) || !rule.path.may_cover(&one.path))
                });
                span.iter_mut().zip(places).for_each(|(one, place)| one.place = place);
            }
        }
    }
}

/// Closes the last rule if it is a protected route's, or a protected route of the same namespace asks for it too.
pub(super) fn close_last(
    last: &mut LastRule,
    winner: &RouteKey,
    all: &[Arc<Exposed>],
) -> Option<(RouteKey, Notice)> {
    let protected = all
        .iter()
        .filter(|one| one.access.is_some() && !one.is_paused() && one.standing != RouteState::Going);
    let mut asking =
        protected.filter(|one| one.route.key == *winner || one.catch_all.is_some()).map(|one| &one.route.key);
    let key = asking.find(|key| key.namespace == winner.namespace).filter(|_| forwards(&last.service))?;
    *last = LastRule { service: UNAVAILABLE.to_owned(), origin: None };
    let text = format!(
        "the default backend returns 503, because {} protects it without a host; give that one a host",
        key.member()
    );
    Some((winner.clone(), warning(Scope::All, text)))
}

/// The rules for a host that a published Gateway gets only through its `wildcard`: the same, with these paths closed.
fn below_wildcard(
    gateway: &RouteKey,
    host: &str,
    closed: &BTreeSet<Path>,
    wildcard: &[&Candidate],
) -> Vec<Candidate> {
    let copy = |rule: &Candidate, path: &Path| {
        let (place, host, expression) =
            (SortKey::new(Some(host), path), Some(host.to_owned()), path.expression());
        Candidate { place, host, path: path.clone(), expression, kept: None, ..rule.clone() }
    };
    let (wildcard, _) = settle(wildcard.iter().copied().cloned().collect());
    let its = |path: &Path| {
        let first = wildcard.iter().find(|one| {
            one.path == *path || path::covers(one.expression.as_deref(), path.expression().as_deref())
        });
        first.filter(|one| one.route.key == *gateway).map(|one| copy(one, path))
    };
    let mut rules: Vec<_> = closed.iter().filter_map(its).collect();
    if rules.is_empty() {
        return rules;
    }
    rules.iter_mut().for_each(Candidate::close);
    let others = wildcard.iter().filter(|one| {
        one.route.key != *gateway || !closed.iter().any(|path| *path == one.path || path.may_cover(&one.path))
    });
    rules.extend(others.map(|one| Candidate { expression: one.expression.clone(), ..copy(one, &one.path) }));
    rules
}

/// Returns a list without the 503s and guards that would make it longer than the `live` one, so that a full tunnel still
/// accepts the rules that close or protect a path in place.
pub(super) fn without_additions(mut list: Assembled, live: &[Value]) -> Assembled {
    let live: BTreeSet<_> = live.iter().map(LiveRule::read).map(|rule| (rule.host, rule.path)).collect();
    list.rules.retain(|rule| {
        live.contains(&(rule.host.as_deref(), rule.path.as_deref())) || matches!(rule.source, Source::Last(_))
    });
    list
}

/// Closes the public rules that would serve a protected path of their namespace, because a shortened list lacks its rule.
pub(super) fn close_in_place(list: &mut Assembled, all: &[Arc<Exposed>]) {
    for exposed in
        all.iter().filter(|one| !one.is_paused() && (one.standing != RouteState::Going || one.is_elsewhere))
    {
        for path in exposed.named().iter().filter(|path| path.is_protected) {
            let host = path.host.as_deref().unwrap_or_default();
            let is_for_it = |rule: &&mut TunnelRule| {
                covers(rule.host.as_deref(), host)
                    && rule.service != BAD_REQUEST
                    && (rule.path == path.expression
                        || Path::of_expression(rule.path.as_deref()).may_cover(&path.path))
            };
            let Some(rule) = list.rules.iter_mut().find(is_for_it) else { continue };
            let is_near = rule.host == path.host || rule.service == path.service && !exposed.is_elsewhere;
            let public = rule.route().filter(|_| is_near && forwards(&rule.service) && !rule.is_protected);
            if let Some(public) = public.filter(|key| key.namespace == exposed.route.key.namespace).cloned() {
                (rule.service, rule.origin, rule.kept) = (UNAVAILABLE.to_owned(), None, None);
                let text = format!(
                    "{} returns 503 on host {host:?}, because Cloudflare refused the rule for the protected path {:?} of {}; make room in the tunnel, or remove that path",
                    public.member(),
                    path.path.text,
                    exposed.route.key.member()
                );
                list.notices.extend(
                    [public, exposed.route.key.clone()]
                        .map(|to| (to, warning(Scope::host(host), text.clone()))),
                );
            }
        }
    }
}
