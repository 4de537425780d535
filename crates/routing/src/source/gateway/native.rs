//! Assigns an HTTPRoute to the tunnels of its native Gateways, and builds its exposures for each.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::Timestamp;
use kinds::json::as_items;
use kinds::names::gateway::ADOPT_HOSTS;
use kinds::names::{ACCESS, LOGIN, MANAGEMENT_POLICY, PAUSED, PUBLIC};
use kinds::resource::Meta;
use kinds::{Key, Reason, Resource};
use model::dns::host::covers;
use model::finding::Scope;

use super::attach::{Listener, attachments, parents, possible_hosts};
use super::class::{self, Mode};
use super::conditions::Problem;
use super::objects::{GATEWAY, HTTP_ROUTE};
use super::rules::{self, HttpRouteRule, RulePath};
use super::{GATEWAYS, ROUTES, access, grant};
use crate::source::interface::Inputs;
use crate::source::{Topology, annotations, restriction};
use crate::types::https::{HttpsCause, HttpsRequest};
use crate::types::notice::Severity::{Advisory, Blocking};
use crate::types::sources::key::forms;
use crate::types::{
    Assignment, Exposed, Exposure, FAILED, HoldReason, Notice, Options, OriginSettings, PathOutcome,
    PathReport, Precedence, Reach, Role, RouteState, SERVICE, Selection, Watched, is_frozen, is_observed,
};

/// The Gateways or the Services of a route.
pub(super) fn references(route: &Resource, of: Watched) -> BTreeSet<Key> {
    let backends = as_items(&route.spec["rules"]).iter().flat_map(|rule| as_items(&rule["backendRefs"]));
    match of.role {
        Role::Parent => parents(route).map(|(key, _)| key).collect(),
        Role::Backend => backends.filter_map(|one| grant::target(route, one, SERVICE.kind)).collect(),
        Role::Route | Role::Class => BTreeSet::new(),
    }
}

/// The Gateways of a route that are native, or were until recently, oldest first.
fn gateways<'t>(route: &Resource, topology: &'t Topology) -> Vec<&'t Resource> {
    let is_ours = |gateway: &&Resource| match class::mode(gateway, topology) {
        Mode::Native if !gateway.is_deleting() => true,
        Mode::Native | Mode::Foreign => GATEWAYS.is_prepared(gateway, &topology.settings),
        Mode::Published => false,
    };
    let all = references(route, GATEWAY).into_iter().filter_map(|key| topology.get(GATEWAY, key));
    let mut all: Vec<_> = all.filter(is_ours).collect();
    all.sort_by_key(|gateway| gateway.metadata.creation_timestamp.unwrap_or(Timestamp::MAX));
    all
}

/// Groups a route's Gateways by tunnel and annotations. The oldest comes first, and so gets the DNS records.
pub(super) fn select(route: &Resource, topology: &Topology) -> Vec<Assignment> {
    let (gateways, mut all) = (gateways(route, topology), Vec::<Assignment>::new());
    // A Gateway that has only ever been observed has no rules to keep.
    let may_serve =
        |gateway: &Resource| !is_observed(gateway) || GATEWAYS.is_prepared(gateway, &topology.settings);
    for gateway in
        gateways.iter().filter(|one| may_serve(one) && !attachments(route, one, topology).is_empty())
    {
        let is_alike = |key: &Key| {
            topology
                .get(GATEWAY, key.clone())
                .is_some_and(|other| other.metadata.annotations == gateway.metadata.annotations)
        };
        let selection =
            if gateway.is_deleting() { Selection::Foreign } else { class::select(gateway, topology) };
        match all.iter_mut().find(|one| one.selection == selection && one.parents.iter().all(is_alike)) {
            Some(same) => same.parents.push(gateway.key()),
            None => all.push(Assignment { selection, parents: vec![gateway.key()] }),
        }
    }
    if all.is_empty() {
        let unwatched = parents(route).find(|(key, _)| topology.scope.excludes(&key.namespace));
        let selection = match unwatched.filter(|_| ROUTES.is_prepared(route, &topology.settings)) {
            Some((key, _)) => {
                Selection::NoTunnel(format!("Gateway {key} is outside --watch-namespaces; add its namespace"))
            }
            None => Selection::Foreign,
        };
        all.push(Assignment { selection, parents: gateways.iter().map(|gateway| gateway.key()).collect() });
    }
    all
}

/// Makes a Gateway's annotations the defaults of its routes. They cannot override its pause or its deletion.
pub(super) fn inherit(route: &mut Meta, gateway: &Meta) {
    if is_frozen(|key| gateway.raw_annotation(key)) {
        route.annotations.retain(|key, _| key != PAUSED && key != MANAGEMENT_POLICY);
    }
    // The name of an application is valid only in its own namespace, and a route's own login is no conflict with a default.
    let has_login = route.raw_annotation(LOGIN).is_some();
    // A route of another namespace could name any record of the zone, and replace it.
    let is_guest = route.namespace != gateway.namespace;
    let is_default = |key: &&str| match *key {
        ACCESS | LOGIN => false,
        PUBLIC => !has_login,
        kinds::names::ADOPTION_POLICY => !is_guest,
        _ => true,
    };
    for key in annotations::known().filter(is_default) {
        // Either form on the route overrides both forms on the Gateway.
        if forms(route, key).next().is_none() {
            route
                .annotations
                .extend(forms(gateway, key).map(|(key, value)| (key.to_owned(), value.to_owned())));
        }
    }
    route.deletion_timestamp = route.deletion_timestamp.or(gateway.deletion_timestamp);
}

/// The hosts whose existing DNS records a Gateway allows replacing.
pub(super) fn adopted_hosts(gateway: &Resource) -> impl Iterator<Item = String> {
    let list = gateway.annotation(ADOPT_HOSTS).unwrap_or_default();
    list.split([',', ' ', '\n']).filter(|host| !host.is_empty()).map(str::to_ascii_lowercase)
}

/// Resolves a route for the Gateways of one tunnel.
pub(super) fn expose(route: &Resource, assignment: &Assignment, inputs: &Inputs<'_>) -> Exposed {
    let topology = inputs.topology;
    let its: Vec<&Resource> =
        assignment.parents.iter().filter_map(|key| topology.get(GATEWAY, key.clone())).collect();
    let (mut exposed, options) = annotations::begin(&ROUTES, route, inputs.around);
    exposed.reach = Reach::Granted(grant::granted((HTTP_ROUTE, route), SERVICE.kind, topology).collect());
    exposed.address = its.iter().find_map(|gateway| class::tunnel_address(gateway)).map(str::to_owned);
    exposed.adopted_hosts = its.iter().flat_map(|gateway| adopted_hosts(gateway)).collect();
    let hosts = hosts(route, &its, topology, &mut exposed);
    match rules::translate(route, inputs) {
        Ok(mut rules) => {
            close_for_client_certificates(&mut rules, &its);
            add_rules(&mut exposed, &rules, &hosts, &options);
        }
        Err(why) if exposed.standing == RouteState::Served => {
            (exposed.standing, exposed.hosts) = (RouteState::Held(HoldReason::Unreadable), None);
            exposed.notices.push(Notice::Invalid(why));
        }
        Err(_) => exposed.hosts = Some(hosts.keys().flatten().cloned().collect()),
    }
    annotations::warn_of_unknown(&mut exposed, &route.metadata, &[]);
    withhold_if_restricted(&mut exposed, &route.metadata);
    let mut possible = possible_hosts(route, gateways(route, topology));
    match assignment.selection {
        Selection::Foreign if hosts.is_empty() => exposed.hosts = Some(possible.clone()),
        Selection::Foreign => {}
        _ => possible.retain(|host| !hosts.contains_key(&Some(host.clone()))),
    }
    if !route.is_deleting() && parents(route).any(|(key, _)| topology.get(GATEWAY, key).is_none()) {
        exposed.awaited_hosts.clone_from(&possible);
    }
    exposed.withdrawn_hosts = possible;
    exposed.allowed_hosts = allowed_hosts(route, topology);
    if exposed.is_held() {
        let refused: BTreeSet<String> =
            exposed.named_hosts().filter(|host| !exposed.may_keep(Some(host))).map(str::to_owned).collect();
        exposed.without_hosts(|host| refused.contains(host));
    }
    exposed.protected(&route.metadata, access::of_route(route, &its, topology), inputs)
}

/// Controllers such as Kong read their restrictions from the annotations of an HTTPRoute too.
fn withhold_if_restricted(exposed: &mut Exposed, route: &Meta) {
    let keys = restriction::keys(route).join(", ");
    if !keys.is_empty() {
        let text = format!(
            "not enforced: access restrictions; publish the Gateway of the controller that implements these annotations, or \
             remove them if you can do without: {keys}"
        );
        exposed.notice(Blocking, Reason::AnnotationNotEnforced, text);
        restriction::withhold(exposed, route);
    }
}

/// The listener that gets the requests for a host. Of several, the smallest does.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct HostListener {
    precedence: Precedence,
    /// Why the rules are closed on it.
    problem: Option<String>,
    /// Whether the route is on any HTTP listener for the host.
    allows_http: bool,
}

/// The hosts of a route on these Gateways, each with its listener.
fn hosts(
    route: &Resource,
    gateways: &[&Resource],
    topology: &Topology,
    exposed: &mut Exposed,
) -> BTreeMap<Option<String>, HostListener> {
    let (mut hosts, mut shadowed, mut plain) = (BTreeMap::new(), BTreeSet::new(), BTreeSet::new());
    for gateway in gateways {
        for one in attachments(route, gateway, topology) {
            if one.is_shadowed(gateway) {
                shadowed.insert(one.host);
                continue;
            }
            let others =
                one.listener.more_specific(gateway).filter(|other| covers(one.host.as_deref(), other));
            exposed.isolated_hosts.extend(others.map(str::to_owned));
            let precedence = if one.listener.is_https() { Precedence::Https } else { Precedence::Http };
            let listener = HostListener {
                precedence,
                problem: one.listener.filter_problem(gateway),
                allows_http: false,
            };
            if precedence == Precedence::Http {
                plain.insert(one.host.clone());
            }
            if hosts.get(&one.host).is_none_or(|best| listener < *best) {
                hosts.insert(one.host, listener);
            }
        }
    }
    hosts.iter_mut().for_each(|(host, listener)| listener.allows_http = plain.contains(host));
    for host in shadowed.into_iter().filter(|host| !hosts.contains_key(host)).flatten() {
        let text = format!(
            "host {host:?} is not served, because a listener with a more specific hostname gets its requests; attach the route to that listener"
        );
        exposed.notice_about(Scope::host(&host), Blocking, Reason::RuleSkipped, text);
    }
    hosts
}

/// The hostnames of the listeners that allow a route's namespace, so that pausing a route does not outlast that
/// permission. If it names no Gateway of kflare any more, all of them count. `None` if that cannot be told.
fn allowed_hosts(route: &Resource, topology: &Topology) -> Option<Vec<Option<String>>> {
    let is_unknown = |key: Key| {
        topology.scope.excludes(&key.namespace)
            || topology.get(GATEWAY, key).is_some_and(|one| class::own_class(one, topology).is_none())
    };
    let mut all = gateways(route, topology);
    if all.is_empty() {
        all.extend(topology.all(GATEWAY).filter(|one| class::mode(one, topology) == Mode::Native));
    }
    if all.is_empty()
        || parents(route).any(|(key, _)| is_unknown(key))
        || all.iter().any(|one| is_frozen(|key| one.annotation(key)))
    {
        return None;
    }
    let allowing = all.into_iter().flat_map(|gateway| {
        Listener::all(gateway)
            .filter(move |one| one.takes_routes() && one.allows(&route.metadata.namespace, gateway, topology))
    });
    Some(allowing.map(|one| one.host().map(str::to_owned)).collect())
}

/// Drops every rule if a Gateway requires client certificates, which cloudflared never sees.
pub(super) fn close_for_client_certificates(rules: &mut [HttpRouteRule], gateways: &[&Resource]) {
    let Some(gateway) = gateways.iter().find(|gateway| !gateway.spec["tls"]["frontend"].is_null()) else {
        return;
    };
    let why = "cloudflared cannot verify client certificates, so the rule is not served; remove it, and require them in Cloudflare";
    drop_all(rules, &format!("spec.tls.frontend of Gateway {}: {why}", gateway.key()));
}

pub(super) fn drop_all(rules: &mut [HttpRouteRule], why: &str) {
    for rule in rules {
        (rule.origin, rule.dropped) = (None, Some(why.to_owned()));
    }
}

fn add_rules(
    exposed: &mut Exposed,
    rules: &[HttpRouteRule],
    hosts: &BTreeMap<Option<String>, HostListener>,
    options: &Options,
) {
    let mut best: BTreeMap<(&Option<String>, &Option<String>), Exposure> = BTreeMap::new();
    for (host, listener) in hosts {
        if let Some(why) = &listener.problem {
            let scope = host.as_deref().map_or(Scope::All, Scope::host);
            exposed.notice_about(scope, Blocking, Reason::RuleSkipped, why.clone());
        }
    }
    exposed.https = https_request(rules, hosts);
    // Beside other rules, a redirect has only the Warning about plain HTTP, which ends once the zone redirects.
    let only_redirects = rules.iter().all(|rule| rule.redirects_to_https);
    for rule in rules.iter().filter(|rule| only_redirects || !rule.redirects_to_https) {
        let own = destination(exposed, rule, options);
        for (host, listener) in hosts {
            let closed =
                listener.problem.clone().map(|why| (PathOutcome::Dropped(why), OriginSettings::none()));
            let (outcome, origin) = closed.as_ref().unwrap_or(&own);
            let service = if let PathOutcome::Leads(url) = outcome { url } else { FAILED };
            for RulePath { path, expression, precedence } in &rule.paths {
                let new = Exposure {
                    expression: expression.clone(),
                    precedence: precedence.unwrap_or(listener.precedence),
                    is_dropped: rule.dropped.is_some() || closed.is_some(),
                    ..Exposure::new(host.clone(), path.clone(), service.to_owned(), origin.clone())
                };
                // Among equal matches, the first rule wins.
                if best.get(&(host, expression)).is_none_or(|first| new.precedence < first.precedence) {
                    best.insert((host, expression), new);
                }
                let (host, path) = (host.clone().unwrap_or_default(), path.text.clone());
                exposed.paths.push(PathReport { host, path, outcome: outcome.clone() });
            }
        }
    }
    exposed.hosts = Some(best.keys().filter_map(|(host, _)| (*host).clone()).collect());
    exposed.exposures = best.into_values().collect();
    exposed.exposures.shrink_to_fit();
    let served = || rules.iter().filter(|rule| rule.origin.is_some());
    for text in served().filter_map(|rule| rule.unsplit.as_ref()) {
        exposed.notice(Advisory, Reason::FieldIgnored, text);
    }
    let ignored: Vec<&str> = served().flat_map(|rule| &rule.ignored).map(String::as_str).collect();
    if !ignored.is_empty() {
        let text =
            format!("the route is served without {}, which cloudflared does not support", ignored.join(", "));
        exposed.notice(Advisory, Reason::FieldIgnored, text);
    }
}

fn https_request(
    rules: &[HttpRouteRule],
    hosts: &BTreeMap<Option<String>, HostListener>,
) -> Option<Box<HttpsRequest>> {
    if rules.iter().any(|rule| rule.redirects_to_https) {
        return HttpsRequest::new(HttpsCause::Redirect, hosts.keys().flatten().cloned());
    }
    let only_https = hosts.iter().filter(|(_, listener)| !listener.allows_http);
    HttpsRequest::new(HttpsCause::Listener, only_https.filter_map(|(host, _)| host.clone()))
}

/// Returns where a rule's requests go, and adds its Warnings.
fn destination(
    exposed: &mut Exposed,
    rule: &HttpRouteRule,
    options: &Options,
) -> (PathOutcome, Arc<OriginSettings>) {
    if let Some(to) = &rule.origin {
        let is_https = ["https", "kubernetes.io/wss"].contains(&&*to.app_protocol.to_ascii_lowercase());
        let (url, mut origin) = exposed.connect(to, is_https, options);
        if to.looks_like_tls && url.starts_with("http:") && !options.names_scheme {
            let text = format!(
                "{url} is accessed over plain HTTP; set the appProtocol of the Service's port to \"https\" if it expects TLS, \
                 or else to \"http\""
            );
            exposed.doubt_protocol(&url, Reason::PlainHTTP, text);
        }
        if let Some(host) = &rule.host_header {
            Arc::make_mut(&mut origin).http_host_header = Some(host.clone());
        }
        return (PathOutcome::Leads(url), origin);
    }
    let outcome = match (&rule.dropped, &rule.unresolved, &rule.closed_by) {
        (Some(why), ..) => {
            exposed.notice(Blocking, Reason::RuleSkipped, why);
            PathOutcome::Dropped(why.clone())
        }
        (None, Some(Problem(_, why)), _) => {
            exposed.notice(Blocking, Reason::BackendUnavailable, format!("a rule returns 500: {why}"));
            PathOutcome::Failed(why.clone())
        }
        (None, None, Some(why)) => PathOutcome::Dropped(why.clone()),
        (None, None, None) => PathOutcome::Failed("the rule reaches no backend".to_owned()),
    };
    (outcome, OriginSettings::none())
}
