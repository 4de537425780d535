//! Decides which rules one host of a published class needs besides its own, so that only what asked is reachable.
//!
//! The controller routes each request again, and knows nothing of what is published. Controllers match a prefix by characters, and
//! some ignore case, so each added rule takes all that starts with its path, in any case.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use kinds::Reason;
use kinds::cloudflared::PathExpression;
use kinds::names::{LOGIN, PUBLIC};
use model::finding::{Finding, Scope};
use model::path::{Matching, Path, PathKind, compiles, decoded, escaped, matches_all};

use crate::source::Outline;
use crate::source::ingress::{Comparison, Controller, ControllerPath};
use crate::types::{Closure, Exposed, Exposure, Notice, Severity, forwards};

/// Certificate authorities ask for tokens below this path, which cert-manager serves with an Ingress of its own.
const ACME_CHALLENGES: &str = "/.well-known/acme-challenge/";

/// The characters that make a path look like a regular expression.
const PATTERN_CHARACTERS: [char; 10] = ['\\', '*', '+', '?', '(', '[', '{', '|', '^', '$'];

/// A path of a published Ingress.
pub(super) struct PublishedPath<'v> {
    /// The position of its route in the view.
    position: usize,
    outline: &'v Outline,
    path: ControllerPath<'v>,
    exposure: &'v Exposure,
    is_held: bool,
    /// The text that its requests start with, in lower case.
    start: String,
}

impl<'v> PublishedPath<'v> {
    /// Returns `None` if the route has no rule for the path.
    pub(super) fn find(
        position: usize,
        route: &'v Exposed,
        outline: &'v Outline,
        host: &str,
        path: ControllerPath<'v>,
    ) -> Option<Self> {
        let (_, expression) = path.rule(&compiles).ok()?;
        let is_its = |own: &&Exposure| own.host.as_deref() == Some(host) && own.expression == expression;
        let exposure = route.named().iter().find(is_its)?;
        let start = exposure.path.text.to_lowercase();
        Some(Self { position, outline, path, exposure, is_held: route.is_held(), start })
    }

    /// Whether this text names a longer path, whose requests its rule may send to the controller.
    fn is_above(&self, start: &str) -> bool {
        self.has_paths_below() && start != self.start && start.starts_with(&self.start)
    }

    /// A held route may keep a rule that forwards, whatever its manifest says now.
    fn has_paths_below(&self) -> bool {
        self.path.comparison != Comparison::Exact && (self.is_held || forwards(&self.exposure.service))
    }

    /// Returns its rule for other requests of its host.
    fn at(&self, (path, expression): (Path, String)) -> Exposure {
        Exposure { path, expression: Some(expression), former: Vec::new(), ..self.exposure.clone() }
    }
}

/// A path of an Ingress that the controller may serve for the same host, and that is not published.
pub(super) struct Neighbour<'v> {
    pub(super) outline: &'v Outline,
    pub(super) path: ControllerPath<'v>,
}

/// The requests that a neighbour may get.
struct Requests {
    /// The text that they start with, in lower case.
    start: String,
    /// Set for a regular expression.
    pattern: Option<(String, PathExpression)>,
}

impl Requests {
    fn of(ControllerPath { text, comparison, controller }: ControllerPath<'_>) -> Self {
        let matching = match (controller, comparison) {
            (Controller::Traefik, Comparison::Expression) => Matching::Anywhere,
            (Controller::Traefik, _) | (_, Comparison::Exact) => return Self::literal(&decoded(text, "")),
            // One Ingress with regular expressions makes ingress-nginx read all paths of its host as such.
            (Controller::Other, _) if text.contains(PATTERN_CHARACTERS) => Matching::StartIgnoringCase,
            (Controller::Other, _) => return Self::literal(&decoded(text, "")),
        };
        let path = Path::regex(text, matching);
        let expression = path.expression().unwrap_or_default();
        match PathExpression::parse(&expression) {
            Ok(parsed) => {
                Self { pattern: Some((expression, parsed)), ..Self::literal(&path.literal_start()) }
            }
            Err(_) => Self::literal(&Path::covering_invalid(text, Matching::Start, &compiles).0.text),
        }
    }

    fn literal(text: &str) -> Self {
        Self { start: format!("/{}", text.trim_matches('/').to_lowercase()), pattern: None }
    }

    /// Whether they include the path that a published one names.
    fn include(&self, published: &PublishedPath<'_>) -> bool {
        match &self.pattern {
            Some((_, parsed)) => parsed.matches(published.exposure.path.text.as_bytes()),
            None => published.start.starts_with(&self.start),
        }
    }
}

/// The position and expression of a rule for all that starts with a text. It follows a published path of the same length.
pub(in crate::index) fn starting_with(start: &str) -> (Path, String) {
    (Path::regex(start, Matching::StartIgnoringCase), format!("(?i)^{}", escaped(start)))
}

/// Returns the rules to add or replace, each with the position of its route.
pub(super) fn additions(
    published: &[PublishedPath<'_>],
    neighbours: &[Neighbour<'_>],
) -> Vec<(usize, Exposure)> {
    let (mut closing, mut forwarding, mut closed_starts) = (Vec::new(), Vec::new(), Vec::new());
    for neighbour in neighbours.iter().filter(|neighbour| !neighbour.path.text.starts_with(ACME_CHALLENGES)) {
        let requests = Requests::of(neighbour.path);
        for taken in published.iter().filter(|path| neighbour.takes(&requests, path)) {
            closing.push((taken.position, taken.exposure.closed(neighbour.conflict(taken, false))));
        }
        let Some((above, rule)) = neighbour.rule(&requests, published) else { continue };
        let why = format!("closed, because Ingress {} is not published", neighbour.outline.route.key);
        closing.push((above.position, above.at(rule).closed(Closure::Unpublished(why))));
        if above.is_above(&requests.start) && ACME_CHALLENGES.starts_with(&requests.start) {
            forwarding.push((above.position, above.at(starting_with(ACME_CHALLENGES))));
        }
        if requests.pattern.is_none() && above.is_above(&requests.start) {
            closed_starts.push(requests.start);
        }
    }
    let public = Vec::from_iter(published.iter().filter(|path| !path.exposure.is_protected));
    for protected in published.iter().filter(|path| path.exposure.is_protected) {
        let has_other_login = |other: &PublishedPath<'_>| {
            other.is_above(&protected.start)
                && (!other.exposure.is_protected
                    || other.exposure.origin.access != protected.exposure.origin.access)
        };
        // Below a closed path, the other spellings must stay closed.
        let closed =
            closed_starts.iter().filter(|start| protected.start.starts_with(*start)).map(String::len).max();
        let is_nearer = |other: &PublishedPath<'_>| closed < Some(other.start.len());
        if protected.path.comparison != Comparison::Expression
            && published.iter().any(|other| has_other_login(other) && is_nearer(other))
        {
            forwarding.push((protected.position, protected.at(starting_with(&protected.start))));
        }
        let neighbour = Neighbour { outline: protected.outline, path: protected.path };
        let requests = LazyCell::new(|| Requests::of(protected.path));
        for taken in public.iter().filter(|path| neighbour.takes(&requests, path)) {
            closing.push((taken.position, taken.exposure.closed(neighbour.conflict(taken, true))));
        }
    }
    // Of two rules for the same requests, the one that closes them counts.
    let mut expressions = BTreeSet::from_iter(closing.iter().map(|(_, rule)| rule.expression.clone()));
    forwarding.retain(|(_, rule)| expressions.insert(rule.expression.clone()));
    closing.append(&mut forwarding);
    closing
}

impl Neighbour<'_> {
    /// Another namespace or class may not close a path that is published, or anybody could take a host down.
    fn may_close(&self, published: &PublishedPath<'_>) -> bool {
        self.outline.route.key.namespace == published.outline.route.key.namespace
            && self.outline.class.key().is_none_or(|class| published.outline.class.key() == Some(class))
    }

    /// Whether the controller may give it all requests for a published path.
    fn takes(&self, requests: &Requests, published: &PublishedPath<'_>) -> bool {
        let is_only_start =
            self.path.comparison == Comparison::Exact && published.path.comparison != Comparison::Exact;
        self.may_close(published)
            && !is_only_start
            && self.path.priority() >= published.path.priority()
            && requests.include(published)
    }

    fn conflict(&self, taken: &PublishedPath<'_>, has_login: bool) -> Closure {
        let host = taken.exposure.host.as_deref().unwrap_or_default();
        let is_exact =
            taken.path.comparison == Comparison::Exact && taken.path.text.len() > self.path.text.len();
        let change = if is_exact { "make it a Prefix" } else { "change either path" };
        let rest = match has_login {
            true => format!("has a login; {change}"),
            false => format!(
                "is not published; {change}, or give that Ingress annotation {LOGIN}, or {PUBLIC}: \"true\""
            ),
        };
        let text = format!(
            "path {:?} of host {host:?} returns 503, because the controller may give it to path {:?} of Ingress {}, which {rest}",
            taken.path.text, self.path.text, self.outline.route.key
        );
        let path = Some(taken.exposure.path.text.clone());
        let finding = Finding { path, ..Finding::new(Reason::AccessNotReady, Scope::host(host)) };
        Closure::Taken(Notice::OfSource(Severity::Blocking, finding.reason, text, Box::new(finding)))
    }

    /// Returns the published path that would let its requests through, and the rule that closes them.
    fn rule<'p, 'v>(
        &self,
        requests: &Requests,
        published: &'p [PublishedPath<'v>],
    ) -> Option<(&'p PublishedPath<'v>, (Path, String))> {
        let closest = |sends: &dyn Fn(&PublishedPath<'_>) -> bool| {
            let sending = published.iter().filter(|path| sends(path) && !self.takes(requests, path));
            sending.max_by_key(|path| (!path.is_held, path.start.len()))
        };
        let start = &requests.start;
        let Some((expression, _)) = &requests.pattern else {
            let has_same_start = |path: &PublishedPath<'_>| path.has_paths_below() && path.start == *start;
            return match closest(&|path| has_same_start(path) && self.may_close(path)) {
                // All that starts with this path is published, so only the path itself is closed.
                Some(same) if self.path.comparison == Comparison::Exact => {
                    let expression = format!("(?i)^{}/?$", escaped(start.trim_end_matches('/')));
                    Some((same, (Path::new(PathKind::Exact, start), expression)))
                }
                _ => Some((closest(&|path| path.is_above(start))?, starting_with(start))),
            };
        };
        if matches_all(Some(expression))
            || published.iter().any(|path| requests.include(path) && !self.may_close(path))
        {
            return None;
        }
        let is_beaten = |path: &PublishedPath<'_>| {
            path.has_paths_below()
                && path.start.starts_with(start)
                && path.path.priority() <= self.path.priority()
        };
        let above = closest(&|path| path.is_above(start) || is_beaten(path))?;
        // Rules are sorted by length, and it must follow the published paths that the controller prefers to it.
        let is_overruled = published.iter().any(|path| path.start.starts_with(start) && !is_beaten(path));
        let position = if is_overruled { start } else { self.path.text };
        Some((above, (Path::regex(position, Matching::Start), expression.clone())))
    }
}
