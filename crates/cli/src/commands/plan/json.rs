//! Renders a plan as one JSON object. The format is versioned and described in docs/reference/plan-json.md. Values that are not known
//! yet appear as the string `(known after apply)`.

use cf_api::request::File;
use kinds::names;
use model::{Act, FieldDiff, ListedRule, MemberId, Request};
use operator::preview::PhaseOrder;
use resources::predict::{KNOWN_AFTER_APPLY, shown, shown_value};
use routing::source::RouteSource;
use serde_json::{Value, json};

use super::action::Action;
use super::finding::{Finding, Findings};
use crate::manifest::Location;
use crate::preview::routes;

/// The version of the JSON format. Increase it when a change could break existing scripts, but not for new keys.
const FORMAT_VERSION: u32 = 1;

/// Precedes the expiry time in the creating annotation.
const UNTIL: &str = " until ";

/// Renders the plan as JSON.
pub(super) fn render(findings: &Findings) -> Value {
    let counts = findings.counts();
    let mut plan = json!({
        "version": FORMAT_VERSION,
        "summary": {
            "create": counts.create,
            "change": counts.change,
            "delete": counts.delete,
            "adopt": counts.adopt,
            "observe": counts.observe,
            "release": counts.release,
            "mark": counts.mark,
            "paused": counts.paused,
            "held": counts.held,
            "unchanged": counts.unchanged,
            "calls": counts.calls,
            "patches": counts.patches,
            "reads": findings.reads,
        },
        "objects": findings.objects.iter().map(object).collect::<Vec<_>>(),
        "apart": findings.apart.iter().map(object).collect::<Vec<_>>(),
        "requests": findings.acts.iter().map(request).collect::<Vec<_>>(),
        "notes": Vec::from_iter(findings.frozen.iter().chain(&findings.notes).chain(&findings.refusals)),
        "visitors": super::visitors::json(findings),
    });
    if !findings.phases.is_empty() {
        plan["phases"] = findings.phases.iter().map(phase).collect();
    }
    if let Some(served) = &findings.served {
        plan["ingresses"] = routes::json::render(served);
    }
    plan
}

fn object(object: &Finding) -> Value {
    let mut value = name(&object.member);
    if object.location == Some(Location::PRUNED) {
        value["pruned"] = json!(true);
    } else if let Some(location) = &object.location {
        value["file"] = json!(location.file);
        value = with(value, "line", location.line_in_file().map(Value::from));
    }
    value["actions"] = object.actions.iter().map(|deed| action(deed, object)).collect();
    value =
        with(value, "bills", Some(object.risks.bills.clone()).filter(|it| !it.is_empty()).map(Value::from));
    value = with(value, "warnings", Some(object.risks.lines()).filter(|it| !it.is_empty()).map(Value::from));
    if let Some(blocker) = &object.blocker {
        value["held"] = json!({ "reason": blocker.reason, "message": shown(&blocker.message) });
    }
    if object.is_anyway {
        value["withoutManifests"] = json!(true);
    }
    if let Some(message) = &object.paused {
        value["paused"] = json!({ "message": shown(message) });
    }
    value
}

/// Identifies a resource by kind, namespace and name.
pub(super) fn name(member: &MemberId) -> Value {
    // Ingresses have an internal member kind. Report them under their Kubernetes kind.
    let kind = RouteSource::of_member(member).map_or(member.kind, |source| source.route.kind);
    let mut value = json!({ "kind": kind, "name": member.key.name });
    if !member.key.namespace.is_empty() {
        value["namespace"] = json!(member.key.namespace);
    }
    value
}

fn action(deed: &Action, object: &Finding) -> Value {
    let with_id = |action: &str, id: &str| {
        with(
            json!({ "action": action, "id": shown(id) }),
            "name",
            object.name.as_deref().map(|name| json!(shown(name))),
        )
    };
    let fields = |diffs: &[FieldDiff]| diffs.iter().map(difference).collect::<Value>();
    match deed {
        Action::Create(body, more) => {
            let more = (!more.is_empty()).then(|| fields(more));
            with(json!({ "action": "create", "object": shown_value(body) }), "fields", more)
        }
        Action::Change(diffs) => {
            let mut action = json!({ "action": "change", "fields": fields(diffs) });
            if let Some(warning) = object.change_warning() {
                action["warning"] = json!(warning);
            }
            if object.is_changed() {
                object.losses.add_to(&mut action);
            }
            action
        }
        Action::Delete(id) => {
            let mut action =
                with(with_id("delete", id), "warning", object.deletion_warning().map(Value::from));
            object.losses.add_to(&mut action);
            action
        }
        Action::Record(change, body) => {
            let action = json!({
                "action": format!("{}-record", change.action.name()), "type": change.object_type, "name": change.object,
                "for": name(&change.resource), "changes": change.fields.text,
            });
            with(action, "object", Some(body.clone()).filter(Value::is_object))
        }
        Action::Adopt(id) => with_id("adopt", id),
        Action::Claim(id) => with_id("claim", id),
        Action::Assume(id) => with_id("assume", id),
        Action::Observe(id) => with_id("observe", id),
        Action::Release => json!({ "action": "release" }),
        Action::HandOver(successor) => json!({ "action": "hand-over", "successor": successor }),
        Action::DeleteEntryPoint(id) => json!({ "action": "delete-entry-point", "id": shown(id) }),
        Action::Protect(secret) => json!({ "action": "protect", "secret": secret }),
        Action::Unprotect(secret) => json!({ "action": "unprotect", "secret": secret }),
        Action::Issue(secret) => json!({ "action": "write-secret", "secret": secret }),
        Action::Withdraw(secret) => json!({ "action": "delete-secret", "secret": secret }),
        Action::Metadata(marks) => json!({ "action": "mark", "set": marks.set, "remove": marks.removed }),
    }
}

/// Adds a key to an object, if there is a value for it.
fn with(mut object: Value, key: &str, value: Option<Value>) -> Value {
    if let Some(value) = value {
        object[key] = value;
    }
    object
}

fn difference(diff: &FieldDiff) -> Value {
    json!({ "field": diff.field, "from": shown_value(&diff.from), "to": shown_value(&diff.to) })
}

fn request(act: &Act) -> Value {
    let objects: Vec<Value> = act.parts.iter().map(|part| name(&part.member)).collect();
    match &act.request {
        Request::Cloudflare { call, .. } => {
            let request = json!({
                "target": "cloudflare",
                "method": call.method.as_str(),
                "path": shown(&call.uri()),
                "body": call.body.as_ref().map(shown_value),
                "objects": objects,
            });
            let headers = (!call.headers.is_empty()).then(|| call.headers.iter().cloned().collect());
            let file =
                |it: &File| json!({ "name": it.name, "type": it.content_type, "size": it.bytes.len() });
            let files = call.form.as_ref().map(|form| form.files.iter().map(file).collect());
            with(with(request, "headers", headers), "files", files)
        }
        Request::Kubernetes(patch) => json!({
            "target": "kubernetes",
            "method": patch.verb.method(),
            "kind": patch.target.name(),
            "namespace": patch.key.namespace,
            "name": patch.key.name,
            "body": mask_expiry(shown_value(&patch.body)),
            "objects": objects,
        }),
    }
}

/// Replaces the expiry time in the creating annotation with `(known after apply)`. The operator sets that time, and it
/// would otherwise differ between identical plans.
fn mask_expiry(mut body: Value) -> Value {
    let mark = body.get_mut("metadata").and_then(|metadata| metadata.get_mut("annotations"));
    if let Some(Value::String(mark)) = mark.and_then(|annotations| annotations.get_mut(names::CREATING))
        && let Some((before, _)) = mark.rsplit_once(UNTIL)
    {
        *mark = format!("{before}{UNTIL}{KNOWN_AFTER_APPLY}");
    }
    body
}

fn phase(phase: &PhaseOrder) -> Value {
    let rule = |rule: &ListedRule| {
        let resource = rule.resource.as_ref().map(name);
        json!({ "id": shown(&rule.id), "ref": rule.reference, "description": rule.description, "resource": resource })
    };
    let rules = |rules: &[ListedRule]| rules.iter().map(rule).collect::<Value>();
    json!({ "zone": phase.zone, "phase": phase.phase, "before": rules(&phase.before), "after": rules(&phase.after) })
}
