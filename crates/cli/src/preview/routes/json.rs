//! Renders the routing part of a plan as JSON. The format is described in docs/reference/plan-json.md.

use model::dns::{HostOutcome, HostPlan, RecordWrite};
use resources::predict::{shown, shown_value};
use routing::index::preview::TunnelRoutes;
use routing::tunnel::opened::Opened;
use routing::tunnel::rule::{Source, TunnelRule};
use serde_json::{Value, json};

use super::urls::{NumberedRule, Served, UrlMatch};
use super::{Difference, RoutingPlan, differences, refusal};

/// Renders the value of the plan's `ingresses` key.
pub(crate) fn render(served: &RoutingPlan) -> Value {
    let opened = served.routes.opened.iter().map(|Opened { url, route, .. }| {
        json!({ "url": url, "kind": route.kind, "namespace": route.namespace, "name": route.name })
    });
    json!({
        "becomesPublic": opened.collect::<Vec<_>>(),
        "tunnels": served.tunnels().map(|one| tunnel(one, served)).collect::<Vec<_>>(),
        "unread": served.unread(),
        "hosts": hosts(served),
        "urls": served.reached(true).iter().map(reached).collect::<Vec<_>>(),
        "told": told(served),
    })
}

fn tunnel(tunnel: &TunnelRoutes, served: &RoutingPlan) -> Value {
    let object = tunnel.object.as_ref().map(|key| json!({ "namespace": key.namespace, "name": key.name }));
    let rerouted = tunnel.rerouted.iter().map(|(key, change)| {
        json!({ "namespace": key.namespace, "name": key.name, "message": change.to_string() })
    });
    json!({
        "name": tunnel.tunnel.name,
        "id": shown(&tunnel.tunnel.id),
        "object": object,
        "others": tunnel.is_others,
        "keptFor": tunnel.kept_for,
        "rules": tunnel.rules.iter().zip(differences(tunnel)).map(rule).collect::<Vec<_>>(),
        "removed": served.removed(tunnel),
        "refused": refusal(tunnel),
        "rerouted": rerouted.collect::<Vec<_>>(),
    })
}

fn rule((rule, difference): (&TunnelRule, Difference)) -> Value {
    let (why, ingress) = match &rule.source {
        Source::Declared(key) => ("ingress", Some(key)),
        Source::Kept(key) => ("kept", Some(key)),
        Source::Guard => ("guard", None),
        Source::Last(key) => ("last", key.as_ref()),
    };
    let stands = match difference {
        Difference::Unchanged => Some(true),
        Difference::New => Some(false),
        Difference::Unknown => None,
    };
    let kind = ingress.filter(|key| !key.namespace.is_empty()).map(|key| key.kind);
    let ingress = ingress.map(|key| json!({ "namespace": key.namespace, "name": key.name }));
    json!({ "rule": shown_value(&rule.to_json()), "why": why, "kind": kind, "ingress": ingress, "stands": stands })
}

fn hosts(served: &RoutingPlan) -> Vec<Value> {
    let zones = served.routes.zones.iter();
    zones.flat_map(|(zone, plans)| plans.iter().map(|plan| host(zone, plan))).collect()
}

fn host(zone: &str, plan: &HostPlan) -> Value {
    let (outcome, why) = match &plan.outcome {
        HostOutcome::Served | HostOutcome::Shared(_) => ("served", None),
        HostOutcome::Conflict(model::dns::Conflict { why, .. }) | HostOutcome::Rejected { why, .. } => {
            ("conflict", Some(why))
        }
        HostOutcome::Standby(standby) => ("standby", Some(&standby.text)),
        HostOutcome::Claimed { .. } => ("claimed", None),
        HostOutcome::Frozen => ("frozen", None),
        HostOutcome::LetGo { .. } => ("let-go", None),
        HostOutcome::Waiting => ("waiting", None),
    };
    let write = |write: &RecordWrite| match write {
        RecordWrite::Create(wanted) => {
            json!({ "action": "create", "record": shown_value(&wanted.to_json()) })
        }
        RecordWrite::Update { id, kind, name, fields, proof, .. } => json!({
            "action": "change", "id": id, "type": kind, "name": name,
            "fields": shown_value(&Value::Object(fields.clone())), "proof": proof.to_string(),
        }),
        RecordWrite::Delete { id, kind, name, proof, .. } => {
            json!({ "action": "delete", "id": id, "type": kind, "name": name, "proof": proof.to_string() })
        }
    };
    let writes: Vec<Value> = plan.writes.iter().map(write).collect();
    json!({ "host": plan.host, "zone": zone, "outcome": outcome, "why": why, "writes": writes })
}

fn reached(UrlMatch { url, served, login }: &UrlMatch) -> Value {
    let mut json = match served {
        Served::ByRule(NumberedRule { tunnel: (id, _), number, service, is_protected, .. }) => {
            json!({ "url": url, "tunnel": shown(id), "rule": number, "service": service, "protected": is_protected })
        }
        // Scripts expect either a rule or `unknown`.
        Served::ByWorker(route) => {
            json!({ "url": url, "worker": route, "unknown": format!("the Worker of {route} answers") })
        }
        Served::Otherwise(why) => return json!({ "url": url, "unknown": why }),
    };
    if let Some(login) = login {
        json["entry"] = json!(login.entry);
    }
    if matches!(served, Served::ByRule(rule) if rule.is_refused) {
        json["refused"] = true.into();
    }
    json
}

fn told(served: &RoutingPlan) -> Vec<Value> {
    let one = |notice: &routing::types::notice::Notice| json!({ "reason": notice.reason().name(), "message": notice.to_string(), "held": notice.blocks_sync() });
    let ingress = |(key, notices): (&model::RouteKey, &Vec<routing::types::notice::Notice>)| {
        let told: Vec<Value> = notices.iter().map(one).collect();
        json!({ "kind": key.kind, "namespace": key.namespace, "name": key.name, "notices": told })
    };
    served.told().map(ingress).collect()
}
