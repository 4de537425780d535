//! Sorts the rules of a tunnel and resolves conflicts between rules with the same host and path.
//!
//! cloudflared uses the first rule that matches, so more specific rules come first. The order is total and does not
//! depend on the order of the input. Rules are sorted by the declared path, not by the regular expression built from it.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use model::dns::host::is_wildcard;
use model::path::{Path, PathKind, matches_all};
use serde_json::Value;

use crate::types::{Exposed, Exposure, Precedence, RouteIdentity};

/// The position of a rule. Exact hosts come first, then wildcards (most dots first), then rules without a host. Ties
/// are broken by hostname, path length (longest first), path and path type.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct SortKey {
    group: Group,
    dots: Reverse<usize>,
    host: String,
    length: Reverse<usize>,
    /// The rule for the other spellings of a path follows that of the path, whatever its type is.
    is_for_spellings: bool,
    text: String,
    kind: PathKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    Host,
    Wildcard,
    Any,
}

impl SortKey {
    /// The position before all paths of a host.
    pub(crate) fn first(host: Option<&str>) -> Self {
        Self { length: Reverse(usize::MAX), ..Self::new(host, &Path::of_expression(None)) }
    }

    pub(crate) fn new(host: Option<&str>, path: &Path) -> Self {
        let name = host.unwrap_or_default();
        let (group, dots) = match host {
            None => (Group::Any, 0),
            Some(host) if is_wildcard(host) => (Group::Wildcard, host.matches('.').count()),
            Some(_) => (Group::Host, 0),
        };
        let (kind, text) = (path.kind, path.sort_text().to_owned());
        Self {
            group,
            dots: Reverse(dots),
            host: name.to_owned(),
            length: Reverse(text.len()),
            is_for_spellings: path.is_for_spellings(),
            text,
            kind,
        }
    }
}

/// A desired or kept rule, before conflicts are resolved.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Candidate {
    pub(crate) place: SortKey,
    pub(crate) host: Option<String>,
    pub(crate) path: Path,
    pub(crate) expression: Option<String>,
    pub(crate) service: String,
    pub(crate) origin: Option<Value>,
    pub(crate) route: RouteIdentity,
    /// Whether it is a default backend, which loses to a declared path of any route.
    pub(crate) is_default: bool,
    /// The unchanged live rule, if this candidate is a kept rule.
    pub(crate) kept: Option<Value>,
    pub(crate) precedence: Precedence,
    pub(crate) is_dropped: bool,
    pub(crate) is_protected: bool,
}

impl Candidate {
    pub(crate) fn of(exposed: &Exposed, exposure: &Exposure) -> Self {
        let Exposure { host, path, expression, service, origin, is_default, precedence, is_dropped, .. } =
            exposure.clone();
        let (place, origin, route) =
            (SortKey::new(host.as_deref(), &path), origin.to_json(), exposed.route.clone());
        Self {
            place,
            host,
            path,
            expression,
            service,
            origin,
            route,
            is_default,
            kept: None,
            precedence,
            is_dropped,
            is_protected: exposure.is_protected,
        }
    }
}

/// A rule that is unreachable because another rule has the same host and path.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shadowed {
    pub(crate) candidate: Candidate,
    pub(crate) by: Candidate,
}

/// Returns the winning candidates in match order, and the shadowed ones. Among candidates with the same host and
/// expression, [`Precedence`] decides and then the oldest route wins. Within one route, the first in sort order wins.
pub(crate) fn settle(mut candidates: Vec<Candidate>) -> (Vec<Candidate>, Vec<Shadowed>) {
    // Comparing the hosts first saves most checks of the expressions.
    candidates
        .sort_by(|one, other| one.host.cmp(&other.host).then_with(|| requests(one).cmp(&requests(other))));
    let mut beaten = Vec::new();
    for same in candidates.chunk_by_mut(|one, other| requests(one) == requests(other)) {
        // Listeners decide only between HTTPRoutes.
        let has_https = same.iter().any(|one| one.precedence == Precedence::Https);
        let normal = if has_https { Precedence::Https } else { Precedence::Http };
        same.iter_mut()
            .filter(|one| one.precedence == normal)
            .for_each(|one| one.precedence = Precedence::Normal);
        same.sort_by(|one, other| rank(one).cmp(&rank(other)));
        if let [winner, losers @ ..] = same {
            beaten
                .extend(losers.iter().map(|loser| Shadowed { candidate: loser.clone(), by: winner.clone() }));
        }
    }
    let mut winners = candidates;
    winners.dedup_by(|one, other| requests(one) == requests(other));
    // In Gateway API an exact path always wins, but a regular expression that matches it can be longer.
    let hosts: BTreeSet<_> =
        winners.iter().filter(|one| one.path.is_whole_expression()).map(|one| one.host.clone()).collect();
    // The rule that closes an invalid expression only sorts like an exact path.
    let is_exact =
        |one: &Candidate| one.path.kind == PathKind::Exact && one.expression == one.path.expression();
    for exact in winners.iter_mut().filter(|one| hosts.contains(&one.host) && is_exact(one)) {
        exact.place.length = Reverse(usize::MAX - 1);
    }
    winners.sort_by(|one, other| {
        (&one.place, &one.expression, &one.service).cmp(&(&other.place, &other.expression, &other.service))
    });
    beaten.sort_by(|one, other| rank(&one.candidate).cmp(&rank(&other.candidate)));
    (winners, beaten)
}

/// The host and expression of a candidate, with one spelling for all expressions that match every path.
fn requests(Candidate { host, expression, .. }: &Candidate) -> (Option<&str>, Option<&str>) {
    (host.as_deref(), expression.as_deref().map(|one| if matches_all(Some(one)) { "/" } else { one }))
}

fn rank(candidate: &Candidate) -> (bool, Precedence, &RouteIdentity, &SortKey, &str, String) {
    let origin = candidate.origin.as_ref().map(Value::to_string).unwrap_or_default();
    (
        candidate.is_default,
        candidate.precedence,
        &candidate.route,
        &candidate.place,
        &candidate.service,
        origin,
    )
}
