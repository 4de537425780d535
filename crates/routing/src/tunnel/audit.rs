//! Describes the changes to the tunnels that serve routes: their rules, and the creation of the default tunnel.
//!
//! Cloudflare replaces all rules of a tunnel in one request. That request gets one record per host whose rules differ,
//! so that each change can be found by hostname and attributed to a route.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::names::routing::{CONFIGURATION_KIND, TUNNEL_KIND};
use model::audit::fields::bounded;
use model::audit::{Action, Cause, ChangeRecord, Fields, confirmation, created_id};
use model::{Outcome, RouteKey};
use serde_json::{Value, json};

use super::change::{differing, fields};
use super::rule::TunnelRule;
use crate::dns::desired::TunnelName;
use crate::source::subject;
use crate::types::{Exposed, NOT_FOUND};

/// The object type of the rules of one host.
const HOST_RULES: &str = "TunnelRule";

/// The name shown for the rules that match every host.
const ANY_HOST: &str = "*";

/// The state of a tunnel before a write of its rules.
pub(crate) struct TunnelState<'a> {
    /// The tunnel.
    pub(crate) tunnel: &'a TunnelName,
    /// Its rules in Cloudflare.
    pub(crate) live: &'a [Value],
    /// The rules that were last in sync. `None` until this process has seen them in sync.
    pub(crate) synced: Option<&'a [TunnelRule]>,
    /// Whether this process took ownership of the tunnel, so that its first write replaces another writer's rules.
    pub(crate) is_newly_owned: bool,
    /// The routes that use the tunnel, including those being deleted.
    pub(crate) exposed: &'a [Arc<Exposed>],
    /// Returns whether a route is deleted or being deleted.
    pub(crate) is_deleted: &'a dyn Fn(&RouteKey) -> bool,
}

/// Returns the changes made by the request that replaced the tunnel's rules with `wanted`.
#[must_use]
pub(crate) fn rule_changes(
    state: &TunnelState<'_>,
    wanted: &[TunnelRule],
    outcome: &Outcome,
) -> Vec<ChangeRecord> {
    let Some(is_confirmed) = confirmation(outcome) else { return Vec::new() };
    let record =
        |route, action, (object_type, object): (&str, &str), from: Value, to: Value, cause| ChangeRecord {
            resource: subject(route),
            action,
            object_type: object_type.to_owned(),
            object: bounded(object),
            id: bounded(&state.tunnel.id),
            fields: Fields::of([("rules", &from, &to)]),
            cause,
            is_confirmed,
        };
    // A tunnel without rules answers every request with 404, so adding that catch-all rule changes nothing.
    let unconfigured = [json!({ "service": NOT_FOUND })];
    let live = if state.live.is_empty() { &unconfigured[..] } else { state.live };
    // Rules become JSON one host at a time, because a tunnel can have thousands.
    let (old, new) = differing(live, wanted);
    let hosts =
        old.iter().map(|rule| rule["hostname"].as_str()).chain(new.iter().map(|rule| rule.host.as_deref()));
    let hosts: BTreeSet<&str> = hosts.map(shown).collect();
    let before = by_host(live, &hosts, |rule| rule["hostname"].as_str());
    let after = by_host(wanted, &hosts, |rule| rule.host.as_deref());
    let synced = state.synced.map(|rules| by_host(rules, &hosts, |rule| rule.host.as_deref()));
    let mut records = Vec::new();
    for host in hosts {
        let from = &Vec::from_iter(rules_of(&before, host).map(|rule| (normalized(rule), None)));
        let to = &with_routes(rules_of(&after, host));
        if is_same(from, to) {
            continue;
        }
        let action = match (from.is_empty(), to.is_empty()) {
            (true, _) => Action::Create,
            (_, true) => Action::Delete,
            _ => Action::Update,
        };
        let synced = synced.as_ref().map(|synced| with_routes(rules_of(synced, host)));
        let (route, cause) = state.cause(host, from, to, synced.as_deref());
        records.push(record(route, action, (HOST_RULES, host), to_json(from), to_json(to), cause));
    }
    if records.is_empty() {
        // No host's rules differ, so the write changed only the order of the hosts.
        let is_drift = state.synced.is_some_and(|synced| {
            synced.iter().map(TunnelRule::to_json).eq(wanted.iter().map(TunnelRule::to_json))
        });
        let from = state.live.iter().map(normalized).collect();
        let to = to_json(&with_routes(wanted.iter()));
        let cause = if is_drift { Cause::Drift } else { Cause::Spec };
        records.push(record(None, Action::Update, (CONFIGURATION_KIND, &state.tunnel.name), from, to, cause));
    }
    records
}

/// Returns the change made by the request that created the default tunnel. `existed` is true if this process has used
/// an earlier tunnel of that name.
#[must_use]
pub(crate) fn creation(name: &str, existed: bool, outcome: &Outcome) -> Vec<ChangeRecord> {
    let record = |is_confirmed| ChangeRecord {
        resource: subject(None),
        action: Action::Create,
        object_type: TUNNEL_KIND.to_owned(),
        object: bounded(name),
        id: created_id(outcome, 0, "/id"),
        fields: Fields::of([("name", &Value::Null, &json!(name))]),
        cause: if existed { Cause::Drift } else { Cause::Spec },
        is_confirmed,
    };
    confirmation(outcome).map(record).into_iter().collect()
}

/// The normalized rules of one host in match order, each with the route that it belongs to, if known.
type Rules<'s, 'r> = &'s [(Value, Option<&'r RouteKey>)];

impl<'a> TunnelState<'a> {
    /// Returns the route that is responsible for the change to a host's rules, and its cause.
    fn cause(
        &self,
        host: &str,
        from: Rules<'_, 'a>,
        to: Rules<'_, 'a>,
        synced: Option<Rules<'_, 'a>>,
    ) -> (Option<&'a RouteKey>, Cause) {
        let lists_host = |one: &&Arc<Exposed>| one.hosts.as_ref().is_some_and(|hosts| hosts.contains(host));
        let route = route_of_extra(to, from)
            .or_else(|| route_of_extra(synced?, to))
            .or_else(|| route_of_extra(to, &[]))
            .or_else(|| self.exposed.iter().find(lists_host).map(|one| &one.route.key));
        let cause = match synced {
            Some(synced) if is_same(synced, to) => Cause::Drift,
            None if self.is_newly_owned && !from.is_empty() && !self.live.is_empty() => Cause::Adoption,
            _ if route.map_or(to.is_empty(), self.is_deleted) => Cause::Deletion,
            _ => Cause::Spec,
        };
        (route, cause)
    }
}

/// Returns the route of the first rule that `other` lacks.
fn route_of_extra<'r>(rules: Rules<'_, 'r>, other: Rules<'_, '_>) -> Option<&'r RouteKey> {
    rules
        .iter()
        .filter(|(rule, _)| other.iter().all(|(other, _)| other != rule))
        .find_map(|(_, route)| *route)
}

fn with_routes<'r>(rules: impl Iterator<Item = &'r TunnelRule>) -> Vec<(Value, Option<&'r RouteKey>)> {
    rules.map(|rule| (normalized(&rule.to_json()), rule.route())).collect()
}

fn shown(host: Option<&str>) -> &str {
    host.filter(|host| !host.is_empty()).unwrap_or(ANY_HOST)
}

fn by_host<'r, R>(
    rules: &'r [R],
    among: &BTreeSet<&str>,
    host: fn(&R) -> Option<&str>,
) -> BTreeMap<&'r str, Vec<&'r R>> {
    let mut hosts: BTreeMap<&str, Vec<&R>> = BTreeMap::new();
    for rule in rules.iter().filter(|rule| among.contains(shown(host(rule)))) {
        hosts.entry(shown(host(rule))).or_default().push(rule);
    }
    hosts
}

fn rules_of<'r, R>(hosts: &BTreeMap<&str, Vec<&'r R>>, host: &str) -> impl Iterator<Item = &'r R> {
    hosts.get(host).into_iter().flatten().copied()
}

fn is_same(one: Rules<'_, '_>, other: Rules<'_, '_>) -> bool {
    one.iter().map(|(rule, _)| rule).eq(other.iter().map(|(rule, _)| rule))
}

fn to_json(rules: Rules<'_, '_>) -> Value {
    rules.iter().map(|(rule, _)| rule.clone()).collect()
}

fn normalized(rule: &Value) -> Value {
    fields(rule).map(|(name, value)| (name, value.clone())).collect()
}
