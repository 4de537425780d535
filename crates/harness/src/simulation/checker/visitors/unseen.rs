//! Recognises the causes of a wrong verdict that kflare cannot see without reading Cloudflare again, and asks
//! for their excuses. Each needs its cause on the way of the request itself.

use jiff::Timestamp;
use kinds::hooks::domain_name::is_below;
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, ObjectKind};
use serde_json::Value;

use super::super::access_model::includes;
use super::super::products::json;
use super::visit::Visit;
use crate::edge::{End, covers_host};
use crate::simulation::excuses::Excuse;
use crate::simulation::history::{cluster_named_in, cluster_of, named_ids};
use crate::simulation::object::{annotation, is_ready, items, ready, text};

/// The part of a request's way that an object or an error belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Dns,
    Login,
    Tunnel,
    Rule,
}

/// Whether kflare may miss that this request fails.
pub(super) fn excuses_failure(visit: &Visit<'_>) -> bool {
    let end = visit.route.outcome();
    let step = match end {
        End::Denied | End::TokenRefused => Step::Login,
        End::NoTunnel(_) | End::Deleted | End::Foreign | End::NoConnection => Step::Tunnel,
        End::NoConfiguration | End::Refused(_) | End::Status(_) | End::Missing(_) | End::NoEndpoints => {
            Step::Rule
        }
        _ => Step::Dns,
    };
    let is_unresolved = matches!(end, End::NoZone | End::NoRecord | End::NoAddress(_));
    // An edited record explains a later error too, because it has sent the request there.
    let explains = |change: &Change, at: Step| {
        at == step || change.kind == ChangeKind::Update && visit.record()["id"] == change.id
    };
    Excuse::Endpoints.covers(matches!(end, End::NoEndpoints))
        || Excuse::UnmanagedRecord.covers(is_unresolved && !visit.host.asks_for_record)
        || Excuse::OtherRules.covers(step == Step::Rule && !visit.is_local())
        || Excuse::UnreadTunnel.covers(matches!(end, End::NoConnection) && has_dropped_unread(visit))
        || Excuse::UnknownTunnel
            .covers(matches!(end, End::NoTunnel(_)) && has_bare_address(&visit.request.object))
        || Excuse::UnreadEdit.covers(has_unread_edit(visit, explains))
        || Excuse::UnappliedEdit
            .covers(is_unapplied(&visit.request.object) || is_unresolved && has_unapplied_record(visit))
}

/// Whether a failing DNSRecord of the host names a record, which kflare then takes to answer for the others too.
fn has_unapplied_record(visit: &Visit<'_>) -> bool {
    let mut objects = visit.host.requests().map(|request| &request.object);
    objects.any(|object| object["kind"] == names::routing::RECORD_KIND && is_unapplied(object))
}

/// Whether kflare may miss that this request works again.
pub(super) fn excuses_recovery(visit: &Visit<'_>) -> bool {
    Excuse::UnreadEdit.covers(has_unread_edit(visit, |change, _| change.kind != ChangeKind::Create))
}

/// Whether kflare may be wrong about who may enter here.
pub(super) fn excuses_entry(visit: &Visit<'_>) -> bool {
    let logins =
        ["AccessApplication", "AccessPolicy", "AccessGroup"].map(|kind| visit.cluster.kubernetes.list(kind));
    let is_stale = |resource: &Value| is_unapplied(resource) && is_on_login(visit, resource);
    Excuse::UnreadEdit.covers(has_unread_edit(visit, |_, at| at <= Step::Login))
        || Excuse::UnappliedEdit.covers(logins.iter().flatten().any(is_stale))
}

/// Whether an Access resource's object takes part in the login of the request's host.
fn is_on_login(visit: &Visit<'_>, resource: &Value) -> bool {
    let ids = named_ids(text(resource, "/kind"), resource);
    covers_host(text(resource, "/spec/domain"), visit.name)
        || ids.iter().any(|id| is_used_by_login(visit, id))
}

/// Whether an object that kflare has once written is paused, or has failed to get its latest edit.
fn is_unapplied(object: &Value) -> bool {
    let was_served = !named_ids(text(object, "/kind"), object).is_empty()
        || ["/status/loadBalancer/ingress", "/status/parents"]
            .iter()
            .any(|field| !items(object, field).is_empty());
    was_served && (annotation(object, names::PAUSED) == "true" || ready(object).0 == "False")
}

/// Whether a DNSRecord gives a tunnel's address as plain content, which kflare does not look up.
fn has_bare_address(object: &Value) -> bool {
    object["kind"] == names::routing::RECORD_KIND && object["spec"]["tunnelRef"].is_null() && is_ready(object)
}

/// Whether the tunnel has lost its connections since the cluster last read it.
fn has_dropped_unread(visit: &Visit<'_>) -> bool {
    let (tunnel, dropped) = (visit.tunnel(), text(visit.tunnel(), "/conns_inactive_at"));
    let own = format!("/{}", text(tunnel, "/id"));
    // A standby watches the tunnels of the other clusters in the list of all.
    let shows_it = |path: &str| path.ends_with(&own) || !visit.is_local() && path.ends_with("/cfd_tunnel");
    tunnel["status"] == "down" && dropped.parse().is_ok_and(|since| !has_read(visit, since, shows_it))
}

/// Whether someone else has made the last change to an object on the request's way, and the cluster has not
/// read it since.
fn has_unread_edit(visit: &Visit<'_>, explains: impl Fn(&Change, Step) -> bool) -> bool {
    let changes = visit.cluster.cloudflare.history();
    changes.iter().enumerate().any(|(position, change)| {
        let is_later = |later: &Change| {
            let replaces =
                is_address(change) && is_address(later) && json(later)["name"] == json(change)["name"];
            replaces || later.object == change.object && later.id == change.id
        };
        let shows_it = |path: &str| match change.object {
            ObjectKind::Zone => path.ends_with(&change.id) || path.ends_with("/zones"),
            ObjectKind::TunnelConfiguration => path.ends_with(&format!("{}/configurations", change.id)),
            ObjectKind::Product("load-balancer-pool") => path.ends_with("/pools"),
            _ => path.ends_with(&change.id),
        };
        cluster_of(change) != Some(&visit.cluster.name)
            && step_of(visit, change).is_some_and(|step| explains(change, step))
            && !changes[position + 1..].iter().any(is_later)
            && !has_read(visit, change.at, shows_it)
    })
}

/// Whether the cluster has had an answer for such a path after that time.
fn has_read(visit: &Visit<'_>, since: Timestamp, is_meant: impl Fn(&str) -> bool) -> bool {
    visit.cluster.cloudflare.log().lines().iter().any(|line| {
        line.at > since
            && line.method == "GET"
            && [200, 404].contains(&line.status)
            && cluster_named_in(&line.who) == visit.cluster.name
            && is_meant(line.path.split('?').next().unwrap_or_default())
    })
}

/// The step at which a changed object is or was on the request's way.
fn step_of(visit: &Visit<'_>, change: &Change) -> Option<Step> {
    let states = || change.before.iter().chain(&change.after);
    let names_host = |field| {
        states().any(|state| !text(state, field).is_empty() && includes(text(state, field), visit.name))
    };
    let is_tunnel = visit.tunnel()["id"] == change.id;
    let (step, is_on_way) = match change.object {
        ObjectKind::Zone => {
            // The edge serves a pending zone too, so neither its creation nor its activation explains
            // anything.
            let serves = |zone: &Value| zone["paused"] != true && zone["status"] != "moved";
            let matters = change
                .before
                .as_ref()
                .is_some_and(|before| serves(before) != change.after.as_ref().is_some_and(serves));
            (Step::Dns, matters && is_below(visit.name, text(json(change), "/name")))
        }
        ObjectKind::DnsRecord => {
            let is_alias_target = visit.record()["content"] == json(change)["name"];
            (Step::Dns, is_address(change) && (names_host("/name") || is_alias_target))
        }
        ObjectKind::Tunnel => (Step::Tunnel, is_tunnel && change.kind == ChangeKind::Delete),
        ObjectKind::TunnelConfiguration => (Step::Rule, is_tunnel),
        ObjectKind::Product("load-balancer") => (Step::Dns, names_host("/name")),
        ObjectKind::Product("load-balancer-pool") => {
            let choice = visit.route.balancer.as_ref();
            (Step::Dns, choice.is_some_and(|choice| choice.balancer.json.to_string().contains(&change.id)))
        }
        ObjectKind::Product("worker-domain") => (Step::Dns, names_host("/hostname")),
        ObjectKind::Product("r2-domain") => (Step::Dns, names_host("/domain")),
        ObjectKind::Product("access-application") => {
            (Step::Login, states().any(|state| covers(state, visit)))
        }
        ObjectKind::Product("access-policy" | "access-group" | "access-identity-provider") => {
            (Step::Login, is_used_by_login(visit, &change.id))
        }
        ObjectKind::Product(_) => return None,
    };
    is_on_way.then_some(step)
}

fn is_address(change: &Change) -> bool {
    change.object == ObjectKind::DnsRecord && ["A", "AAAA", "CNAME"].contains(&text(json(change), "/type"))
}

fn covers(application: &Value, visit: &Visit<'_>) -> bool {
    items(application, "/destinations")
        .iter()
        .any(|destination| covers_host(text(destination, "/uri"), visit.name))
}

/// Whether an application of the host refers to a policy, group or provider, directly or through one group.
fn is_used_by_login(visit: &Visit<'_>, id: &str) -> bool {
    let cloudflare = &visit.cluster.cloudflare;
    let mut applications = cloudflare.objects_of("access-application");
    applications.retain(|application| covers(&application.json, visit));
    let used = String::from_iter(applications.iter().map(|application| application.json.to_string()));
    let groups = cloudflare.objects_of("access-group");
    used.contains(id)
        || groups.iter().any(|group| used.contains(&group.id) && group.json.to_string().contains(id))
}
