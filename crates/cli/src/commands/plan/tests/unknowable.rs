//! Removes from a request what a plan cannot know, so that the rest can be compared with what the operator sends.

use kinds::table::IdFormat;
use model::placeholder::{is_placeholder_id, placeholder_id};
use model::{Act, MemberId, Request as Asked};
use serde_json::Value;

use super::*;

/// A rule that waits for its list is created after new rules that follow it, so it needs a position that the plan, whose
/// lists fill at once, does not. The second plan checks the resulting order.
pub(super) fn drop_late_position(line: &mut String) {
    let Some((request, body)) = line.split_once("/rules ") else { return };
    let mut body: Value = serde_json::from_str(body).unwrap();
    if body["expression"].to_string().contains('$')
        && body["position"]["before"].as_str().is_some_and(is_placeholder_id)
    {
        body.as_object_mut().unwrap().remove("position");
        *line = format!("{request}/rules {body}");
    }
}

/// A plan does not know which bot settings a new zone will have, so its write repeats the defaults of all.
pub(super) fn drop_settings_of_other_plans(line: &mut String, sent: &[String]) {
    let Some((zone, body)) = line.split_once("/bot_management ") else { return };
    let request = format!("{zone}/bot_management ");
    let is_new = zone.rsplit('/').next().is_some_and(is_placeholder_id);
    let Some(sent) = sent.iter().find_map(|it| it.strip_prefix(&request)).filter(|_| is_new) else { return };
    let [mut body, sent]: [serde_json::Map<String, Value>; 2] =
        [body, sent].map(|it| serde_json::from_str(it).unwrap());
    body.retain(|name, _| sent.contains_key(name));
    *line = format!("{request}{}", Value::from(body));
}

/// The update of a new object repeats the nested defaults that its create returned, which a plan does not know.
pub(super) fn drop_defaults(line: &mut String, id: &str, created: &Value) {
    let Some((request, body)) = line.split_once(&format!("/{id} ")) else { return };
    let mut body: Value = serde_json::from_str(body).unwrap();
    for (name, nested) in body.as_object_mut().into_iter().flatten() {
        nested
            .as_object_mut()
            .into_iter()
            .for_each(|it| it.retain(|key, value| created[name][key] != *value));
    }
    *line = format!("{request}/{id} {body}");
}

/// A recorded request with stand-ins for the IDs that were not known before.
pub(super) fn known(planned: &Findings, world: &World, mut line: String) -> String {
    for namespace in world.kubernetes.list("Namespace") {
        let text = |field: &str| namespace["metadata"][field].as_str().unwrap();
        let stand_in = placeholder_id(&MemberId { kind: "Namespace", key: Key::new("", text("name")) });
        if planned.acts.iter().any(|act| act_names(act, &stand_in)) {
            line = line.replace(text("uid"), &stand_in);
        }
    }
    for object in &planned.objects {
        let member = &object.member;
        let Some(kind) = kinds::kind(member.kind) else { continue };
        let namespace = Some(member.key.namespace.as_str()).filter(|namespace| !namespace.is_empty());
        let Some(stored) = world.kubernetes.get(member.kind, namespace, &member.key.name) else { continue };
        let is_new = planned.acts.iter().any(|act| act_names(act, &placeholder_id(member)));
        let made = object.has(|deed| matches!(deed, Action::Create(..)));
        let resource: kinds::Resource = serde_json::from_value(stored).unwrap_or_default();
        if is_new {
            line = line.replace(&resource.metadata.uid, &placeholder_id(member));
        }
        let has_new_id = made && kind.identity.format != IdFormat::Name && !kind.traits().is_part_of_parent;
        if let Some(id) = kind.external_id(&resource).filter(|_| has_new_id) {
            line = line.replace(&kinds::names::id_to_label(id), id).replace(id, &placeholder_id(member));
        }
    }
    for kind in ["Ingress", "Gateway", "HTTPRoute"] {
        for object in world.kubernetes.list(kind) {
            let object: kinds::Resource = serde_json::from_value(object).unwrap_or_default();
            let new = placeholder_id(&MemberId { kind, key: object.key() });
            if planned.acts.iter().any(|act| act_names(act, &new)) {
                line = line.replace(&object.metadata.uid, &new);
            }
        }
    }
    line
}

/// Whether a request creates the Tunnel of a Gateway, which a plan shows as a new resource and not as a request.
pub(super) fn creates_planned_tunnel(planned: &Findings, line: &str) -> bool {
    planned.objects.iter().any(|object| {
        object.member.kind == "Tunnel"
            && object.has(|deed| matches!(deed, Action::Create(..)))
            && line.starts_with(&format!("POST tunnels {} ", object.member.key.name))
    })
}

fn act_names(act: &Act, uid: &str) -> bool {
    matches!(&act.request, Asked::Kubernetes(patch) if patch.body["metadata"]["uid"] == uid
        || patch.body["metadata"]["ownerReferences"][1]["uid"] == uid)
}
