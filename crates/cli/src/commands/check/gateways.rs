//! Checks that Gateway API can be read, and that kflare's classes, Gateways and routes are accepted and synced.

use std::collections::BTreeSet;

use kinds::Resource;
use model::policy::{forbids_writes, is_paused};
use routing::source::gateway::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE};
use routing::source::gateway::unserved::current_conditions;
use routing::source::{RouteSource, Topology};
use routing::types::{RoutingConfig, Selection};
use serde_json::Value;
use trace::Host;

use super::causes::{all_work, working};
use super::groups::Groups;
use super::report::{Report, Verdict};
use super::traffic;
use crate::cluster::{ClusterError, RIGHTS, Snapshot};

const SUBJECT: &str = "Gateway API";

/// The objects that further checks need.
#[derive(Default)]
pub(super) struct Served {
    /// The published Gateways, which show their problems only in Events.
    pub(super) published: Vec<Resource>,
    /// The routes with a dropped rule, each with that problem. Only their hosts show whether it fails a request.
    pub(super) dropping: Vec<(Resource, String)>,
    /// The routes, each with a tunnel that serves it.
    pub(super) routes: Vec<(Selection, Resource)>,
}

/// Reports each problem once, with its objects. Reports nothing if kflare has no part in Gateway API.
pub(super) fn check(
    report: &mut Report,
    snapshot: &Snapshot,
    routing: &RoutingConfig,
    tunnels: &[Selection],
) -> Served {
    let (found, objects) = (&snapshot.gateways, &snapshot.objects);
    let (topology, mut served) = (Topology::of(routing, objects), Served::default());
    if !found.are_served && !topology.has_gateways() {
        return served;
    }
    if let Some(error) = &found.obstacle {
        let fix = if matches!(error, ClusterError::MissingCrds(_)) { "install its CRDs" } else { RIGHTS };
        report.add(Verdict::Failed, SUBJECT, format!("{error}; {fix}"));
        return served;
    }
    let (native, published): (Vec<_>, Vec<_>) = topology.gateways().partition(|it| topology.is_native(it));
    served.published = published.into_iter().cloned().collect();
    let active: BTreeSet<_> = native.iter().filter(|it| !is_frozen(it)).map(|it| it.key()).collect();
    let through =
        Vec::from_iter(tunnels.iter().map(|tunnel| (tunnel, topology.gateways_through(|it| it == tunnel))));
    let mut checked: Vec<_> = topology.gateway_classes().map(|it| (GATEWAY_CLASS.kind, it)).collect();
    checked.extend(native.into_iter().map(|it| (GATEWAY.kind, it)));
    for ((kind, _), route) in objects.iter().filter(|((kind, _), _)| *kind == HTTP_ROUTE.kind) {
        let parents = RouteSource::of(kind).map(|it| (it.references)(route, GATEWAY)).unwrap_or_default();
        checked.extend((!parents.is_disjoint(&active)).then_some((*kind, route)));
        let tunnels = through.iter().filter(|(_, gateways)| !parents.is_disjoint(gateways));
        served.routes.extend(tunnels.map(|(tunnel, _)| ((*tunnel).clone(), route.clone())));
    }
    let (mut causes, mut frozen) = (Groups::default(), Groups::default());
    for (kind, object) in &checked {
        if snapshot.installation.config.settings.observes_only || is_frozen(object) {
            frozen.add(kind, object.key(), "paused or observed".to_owned(), 0);
        } else if let Some(problem) = problem(object, routing) {
            if *kind == HTTP_ROUTE.kind && only_drops_rules(object, routing) {
                served.dropping.push(((*object).clone(), problem));
            } else {
                causes.add(kind, object.key(), problem, 0);
            }
        }
    }
    if causes.is_empty() && served.dropping.is_empty() {
        report.add(Verdict::Passed, SUBJECT, format!("none of {} objects is failing", checked.len()));
    }
    frozen.report(report, Verdict::Warning);
    causes.report(report, Verdict::Failed);
    served
}

/// Reports the routes with a dropped rule. That fails the check only if one of their hosts does not work.
pub(super) fn report_dropping(report: &mut Report, routes: Vec<(Resource, String)>, hosts: &[Host]) {
    let (working, mut failing, mut doubtful) = (working(hosts), Groups::default(), Groups::default());
    for (route, problem) in routes {
        let groups = if all_work(traffic::hosts(&route), &working) { &mut doubtful } else { &mut failing };
        groups.add(HTTP_ROUTE.kind, route.key(), problem, 0);
    }
    doubtful.report(report, Verdict::Warning);
    failing.report(report, Verdict::Failed);
}

fn only_drops_rules(route: &Resource, routing: &RoutingConfig) -> bool {
    let conditions = current_conditions(route, routing.sources.gateway_controller.as_deref());
    let is_dropping = |condition: &&Value| {
        ["UnsupportedValue", kinds::Reason::RuleSkipped.name()]
            .iter()
            .any(|reason| condition["reason"] == *reason)
    };
    let mut failing = conditions
        .into_iter()
        .filter(|condition| (condition["status"] == "True") == (condition["type"] == "PartiallyInvalid"))
        .peekable();
    !route.is_deleting() && failing.peek().is_some() && failing.all(|condition| is_dropping(&condition))
}

fn is_frozen(object: &Resource) -> bool {
    is_paused(object) || forbids_writes(object.annotation(kinds::names::MANAGEMENT_POLICY))
}

/// The first condition of kflare that reports a problem. An operator that lacks its rights leaves none that is current.
fn problem(object: &Resource, routing: &RoutingConfig) -> Option<String> {
    if object.is_deleting() {
        return Some("its deletion has not finished; see its Events".to_owned());
    }
    let parents = object.status["parents"].as_array().into_iter().flatten();
    let ours =
        parents.filter(|it| it["controllerName"].as_str() == routing.sources.gateway_controller.as_deref());
    let conditions = ours.chain([&object.status]).filter_map(|it| it["conditions"].as_array()).flatten();
    let current: Vec<&Value> =
        conditions.filter(|it| it["observedGeneration"] == object.metadata.generation).collect();
    if current.is_empty() {
        return Some(format!(
            "not reconciled; check that the operator has gateway in --controllers, and its roles: {RIGHTS}"
        ));
    }
    // The check of cloudflared reports this reason once, as a warning.
    let failing = current
        .into_iter()
        .filter(|condition| condition["reason"] != kinds::Reason::ConfigurationNotApplied.name())
        .find(|it| (it["status"] == "True") == (it["type"] == "PartiallyInvalid"))?;
    Some(["reason", "message"].map(|field| failing[field].as_str().unwrap_or_default()).join(": "))
}
