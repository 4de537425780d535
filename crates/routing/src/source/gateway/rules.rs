//! Translates the rules of an HTTPRoute into paths and backends.
//!
//! cloudflared routes only by host and path. A rule that needs more is *dropped*: it keeps its paths and answers 500,
//! because its requests would otherwise reach a backend without the filter or match that was meant to protect it.
//! What can be left out without harm, such as a mirror or a split by weight, only causes a Warning.

use std::cmp::Reverse;

use kinds::Resource;
use kinds::json::as_items;
use kinds::names::gateway::PUBLISH_THROUGH;
use model::path::{Compiles, Matching, Path, PathKind, SPECIAL, decoded};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

use super::conditions::Problem;
use super::grant;
use super::objects::{HTTP_ROUTE, text};
use crate::source::interface::Inputs;
use crate::types::backend::resolve;
use crate::types::{BackendPort, Origin, Precedence, Resolved, SERVICE, Unavailable, parse};

/// Regular expressions that match the whole of every path.
const EVERY_PATH: [&str; 6] = [".*", "/.*", "/(.*)", "^/.*", "^/.*$", "^.*$"];

/// The filters without which a request still reaches the same backend unchanged, and no visitor is allowed more.
const OPTIONAL_FILTERS: [&str; 2] = ["RequestMirror", "CORS"];

/// The way to keep a rule that cloudflared cannot serve.
const OTHER_CONTROLLER: &str = "use another controller's Gateway and publish that with annotation";

#[derive(Default, Deserialize)]
#[serde(default)]
struct Spec {
    /// Parsed so that a malformed list is not mistaken for a route that matches every host.
    #[serde(rename = "hostnames")]
    _hostnames: Vec<String>,
    rules: Vec<RuleSpec>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct RuleSpec {
    matches: Vec<Match>,
    filters: Vec<Value>,
    backend_refs: Vec<Value>,
    timeouts: Option<IgnoredAny>,
    retry: Option<IgnoredAny>,
    session_persistence: Option<IgnoredAny>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Match {
    path: PathMatch,
    headers: Vec<IgnoredAny>,
    query_params: Vec<IgnoredAny>,
    method: Option<IgnoredAny>,
}

impl Match {
    /// Returns the first field with which it asks for more than a path.
    fn beyond_path(&self) -> Option<&'static str> {
        let fields = [
            ("headers", !self.headers.is_empty()),
            ("queryParams", !self.query_params.is_empty()),
            ("method", self.method.is_some()),
        ];
        fields.into_iter().find_map(|(field, is_set)| is_set.then_some(field))
    }
}

impl RuleSpec {
    /// Returns the position of the backend that gets all requests: the first of those with the highest weight. The weights
    /// of entries for one backend add up.
    fn heaviest(&self) -> Option<usize> {
        let weighted = self.backend_refs.iter().enumerate().filter(|(_, backend)| weight(backend) > 0);
        let total = |backend: &Value| {
            let is_same = |other: &&Value| {
                ["kind", "namespace", "name", "port"].iter().all(|field| other[field] == backend[field])
            };
            self.backend_refs.iter().filter(is_same).map(weight).fold(0, i64::saturating_add)
        };
        weighted.min_by_key(|(_, backend)| Reverse(total(backend))).map(|(number, _)| number)
    }

    /// Returns each filter that the requests pass, after its field.
    fn all_filters(&self) -> impl Iterator<Item = (String, &Value)> {
        let own =
            self.filters.iter().enumerate().map(|(number, filter)| (format!("filters[{number}]"), filter));
        let of_backend = self.heaviest().into_iter().flat_map(|backend| {
            let filters = as_items(&self.backend_refs[backend]["filters"]).iter().enumerate();
            filters.map(move |(number, filter)| (format!("backendRefs[{backend}].filters[{number}]"), filter))
        });
        own.chain(of_backend)
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct PathMatch {
    r#type: Option<String>,
    value: Option<String>,
}

/// One match of a rule.
pub(super) struct RulePath {
    pub(super) path: Path,
    pub(super) expression: Option<String>,
    /// Set for a match that needs more than the path.
    pub(super) precedence: Option<Precedence>,
}

/// One rule of a route.
#[derive(Default)]
pub(super) struct HttpRouteRule {
    pub(super) paths: Vec<RulePath>,
    /// `None` if the rule answers 500.
    pub(super) origin: Option<Origin>,
    pub(super) host_header: Option<String>,
    /// The reason why it is dropped, starting with the field.
    pub(super) dropped: Option<String>,
    /// The reason why a rule of the same route is dropped, if that closes all of them.
    pub(super) closed_by: Option<String>,
    /// A backend that cannot be used: the one that gets the requests, or else the first.
    pub(super) unresolved: Option<Problem>,
    /// The fields that it is served without.
    pub(super) ignored: Vec<String>,
    /// The Warning for a rule that splits its requests by weight.
    pub(super) unsplit: Option<String>,
    /// Whether it does nothing but redirect to HTTPS, which the zone may do in its place.
    pub(super) redirects_to_https: bool,
    has_invalid_path: bool,
}

/// Translates all rules. Fails if the route or one of its Services cannot be parsed.
pub(super) fn translate(route: &Resource, inputs: &Inputs<'_>) -> Result<Vec<HttpRouteRule>, String> {
    let Spec { rules: mut specs, .. } = parse::spec(route)?;
    if specs.is_empty() {
        specs.push(RuleSpec::default());
    }
    let mut rules = Vec::new();
    for (number, mut spec) in specs.into_iter().enumerate() {
        let at = format!("spec.rules[{number}]");
        if spec.matches.is_empty() {
            spec.matches.push(Match::default());
        }
        if redirects_to_https(&spec.filters) {
            // A 500 would hide the site, because both listeners share the tunnel's rules.
            let why = format!(
                "{at}.filters: cloudflared cannot redirect to HTTPS, so the rule has no effect; remove the rule, or the HTTPRoute if it has no other, and turn on Always Use HTTPS for the zone"
            );
            rules.push(HttpRouteRule {
                dropped: Some(why),
                redirects_to_https: true,
                ..HttpRouteRule::default()
            });
            continue;
        }
        // One match is enough for a request, so those that need only a path are served as a rule of their own.
        let (plain, others): (Vec<_>, Vec<_>) =
            spec.matches.iter().enumerate().partition(|(_, entry)| entry.beyond_path().is_none());
        for matches in [plain, others].iter().filter(|matches| !matches.is_empty()) {
            let mut rule = HttpRouteRule::default();
            rule.read_matches(&at, &spec, matches, inputs.around.compiles);
            rule.read_filters(&at, &spec, matches);
            rule.read_backends(&at, &spec, route, inputs)?;
            rules.push(rule);
        }
    }
    // The requests that an invalid expression was meant for could match any other path.
    let closed_by = rules.iter().find(|rule| rule.has_invalid_path).and_then(|rule| rule.dropped.clone());
    for rule in rules.iter_mut().filter(|rule| closed_by.is_some() || rule.dropped.is_some()) {
        (rule.origin, rule.closed_by) = (None, closed_by.clone());
    }
    Ok(rules)
}

/// Whether the filters of a rule do nothing but redirect to HTTPS.
pub(super) fn redirects_to_https(filters: &[Value]) -> bool {
    let [filter] = filters else { return false };
    let to = &filter["requestRedirect"];
    to["scheme"] == "https"
        && to["hostname"].is_null()
        && to["path"].is_null()
        && to["port"].as_i64().is_none_or(|port| port == 443)
}

impl HttpRouteRule {
    fn drop_for(&mut self, field: String, what: &str) {
        self.dropped.get_or_insert_with(|| not_served(&field, what, "rule"));
    }

    fn read_matches(
        &mut self,
        at: &str,
        spec: &RuleSpec,
        matches: &[(usize, &Match)],
        compiles: Compiles<'_>,
    ) {
        let is_canary =
            spec.heaviest().is_some() && spec.all_filters().all(|(_, filter)| is_optional(filter));
        let part = if matches.len() == spec.matches.len() { "rule" } else { "match" };
        for (number, entry) in matches {
            let precedence = entry.beyond_path().map(|field| {
                let field = format!("{at}.matches[{number}].{field}");
                self.dropped
                    .get_or_insert_with(|| not_served(&field, "match more than the host and path", part));
                if is_canary { Precedence::Yielding } else { Precedence::Closing }
            });
            let value = entry.path.value.as_deref().unwrap_or("/");
            let (path, expression) = match path(entry.path.r#type.as_deref(), value, compiles) {
                Ok(path) => (path.clone(), path.expression()),
                Err(why) => {
                    self.has_invalid_path = true;
                    self.dropped = Some(format!(
                        "{at}.matches[{number}].path: {why}; all paths of the route return 500 until it is corrected"
                    ));
                    let (path, expression) =
                        Path::covering_invalid(value.trim_start_matches('^'), Matching::Start, compiles);
                    (path, Some(expression))
                }
            };
            self.paths.push(RulePath { path, expression, precedence });
        }
    }

    fn read_filters(&mut self, at: &str, spec: &RuleSpec, matches: &[(usize, &Match)]) {
        for (field, filter) in spec.all_filters() {
            let (kind, rewrite) = (text(filter, "type", ""), &filter["urlRewrite"]);
            if kind == "URLRewrite"
                && matches.iter().all(|(_, entry)| keeps_path(&rewrite["path"], &entry.path))
            {
                self.host_header =
                    rewrite["hostname"].as_str().map(str::to_owned).or(self.host_header.take());
            } else if is_optional(filter) {
                self.ignored.push(format!("{at}.{field} ({kind})"));
            } else if !changes_no_header(filter) {
                self.drop_for(format!("{at}.{field}"), &format!("apply this {kind} filter"));
            }
        }
        let optional = [
            ("timeouts", spec.timeouts),
            ("retry", spec.retry),
            ("sessionPersistence", spec.session_persistence),
        ];
        let unsupported = optional.iter().filter(|(_, value)| value.is_some());
        self.ignored.extend(unsupported.map(|(field, _)| format!("{at}.{field}")));
    }

    fn read_backends(
        &mut self,
        at: &str,
        spec: &RuleSpec,
        route: &Resource,
        inputs: &Inputs<'_>,
    ) -> Result<(), String> {
        let heaviest = spec.heaviest();
        if let Some(number) = heaviest
            && spec.backend_refs.iter().filter(|backend| weight(backend) > 0).count() > 1
        {
            self.unsplit = Some(format!(
                "{at}.backendRefs: cloudflared cannot split requests by weight, so the heaviest backend, {:?}, gets all of them; \
                 to split them, {OTHER_CONTROLLER} {PUBLISH_THROUGH}",
                text(&spec.backend_refs[number], "name", "")
            ));
        }
        for (number, reference) in spec.backend_refs.iter().enumerate() {
            let (at, is_used) = (format!("{at}.backendRefs[{number}]"), heaviest == Some(number));
            let Problem(reason, why) = match backend(route, reference, inputs)? {
                Ok(_) if !is_used => continue,
                Ok(origin) if origin.is_h2c() => {
                    self.drop_for(at.clone(), "speak HTTP/2 without TLS (appProtocol kubernetes.io/h2c)");
                    Problem(
                        "UnsupportedProtocol",
                        "appProtocol kubernetes.io/h2c is not supported".to_owned(),
                    )
                }
                Ok(origin) => {
                    self.origin = Some(origin);
                    continue;
                }
                Err(problem) => problem,
            };
            if is_used || self.unresolved.is_none() {
                self.unresolved = Some(Problem(reason, format!("{at}: {why}")));
            }
        }
        Ok(())
    }
}

fn not_served(field: &str, what: &str, part: &str) -> String {
    format!(
        "{field}: cloudflared cannot {what}, so the {part} is not served; remove it, or {OTHER_CONTROLLER} {PUBLISH_THROUGH}"
    )
}

fn weight(backend: &Value) -> i64 {
    backend["weight"].as_i64().unwrap_or(1)
}

fn is_optional(filter: &Value) -> bool {
    OPTIONAL_FILTERS.contains(&text(filter, "type", ""))
}

/// Whether a filter is a header modifier without an entry, as a chart renders it for an empty value.
fn changes_no_header(filter: &Value) -> bool {
    let modifier = match text(filter, "type", "") {
        "RequestHeaderModifier" => &filter["requestHeaderModifier"],
        "ResponseHeaderModifier" => &filter["responseHeaderModifier"],
        _ => return false,
    };
    modifier.as_object().is_some_and(|lists| lists.values().all(|list| as_items(list).is_empty()))
}

/// Whether the `path` of a rewrite is missing, or replaces a matched prefix with itself.
fn keeps_path(rewrite: &Value, matched: &PathMatch) -> bool {
    let is_prefix = matched.r#type.as_deref().is_none_or(|kind| kind == "PathPrefix");
    let prefix = matched.value.as_deref().unwrap_or("/").trim_end_matches('/');
    let replacement = rewrite["replacePrefixMatch"].as_str().map(|text| text.trim_end_matches('/'));
    rewrite.is_null() || is_prefix && replacement == Some(prefix)
}

pub(super) fn path(kind: Option<&str>, value: &str, compiles: Compiles<'_>) -> Result<Path, String> {
    let check = |one: &str| {
        compiles(one).map_err(|why| format!("it is not a valid regular expression for cloudflared: {why}"))
    };
    let path = match kind.unwrap_or("PathPrefix") {
        "Exact" => Path::new(PathKind::Exact, &decoded(value, "")),
        "PathPrefix" => Path::new(PathKind::Prefix, &decoded(value, "")),
        "RegularExpression" if EVERY_PATH.contains(&value) => Path::new(PathKind::Prefix, "/"),
        "RegularExpression" => {
            // The group around it can make an invalid expression, such as `/a)|(/b`, valid.
            check(value)?;
            // Decoding after a backslash would change what the backslash escapes.
            let text = if value.contains(r"\%") { value.to_owned() } else { decoded(value, SPECIAL) };
            Path::regex(&text, Matching::Whole)
        }
        other => return Err(format!("its type is {other:?}; use Exact, PathPrefix or RegularExpression")),
    };
    path.expression().as_deref().map_or(Ok(()), check).map(|()| path)
}

/// Resolves a backend. The outer error means that its Service cannot be read.
fn backend(
    route: &Resource,
    reference: &Value,
    Inputs { topology, around, .. }: &Inputs<'_>,
) -> Result<Result<Origin, Problem>, String> {
    let Some(key) = grant::target(route, reference, SERVICE.kind) else {
        return Ok(Err(Problem("InvalidKind", "only a Service can be a backend".to_owned())));
    };
    if let Err(problem) = grant::check((HTTP_ROUTE, route), SERVICE.kind, &key, topology) {
        return Ok(Err(problem));
    }
    let port = BackendPort { name: String::new(), number: reference["port"].as_i64().unwrap_or_default() };
    Ok(match resolve(key.clone(), &port, around.services, around.cluster_domain, around.may_reach) {
        Resolved::Reached(origin)
            if !origin.is_granted
                && namespace_of(&origin.host, around.cluster_domain)
                    .is_some_and(|other| other != key.namespace) =>
        {
            let fix = "reference that Service directly, with a ReferenceGrant";
            Err(Problem(
                "RefNotPermitted",
                format!("the externalName of Service {key} is in another namespace; {fix}"),
            ))
        }
        Resolved::Reached(origin) => Ok(origin),
        Resolved::Unavailable(why @ Unavailable::NotTcp { .. }) => {
            Err(Problem("UnsupportedProtocol", why.to_string()))
        }
        Resolved::Unavailable(why) => Err(Problem("BackendNotFound", why.to_string())),
        Resolved::Unknown(why) => return Err(why),
    })
}

/// The namespace in the cluster DNS name of a Service.
fn namespace_of<'h>(host: &'h str, cluster_domain: &str) -> Option<&'h str> {
    let short = host.strip_suffix(cluster_domain).unwrap_or(host).trim_end_matches('.');
    Some(short.strip_suffix(".svc")?.rsplit_once('.')?.1)
}
