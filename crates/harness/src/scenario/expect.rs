//! Evaluates the `expect` commands of a scenario. A failed check reports the actual state.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinds::json::as_text;
use sandbox::cloudflare::{CloudObject, Cloudflare};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::environment::{Environment, resources};
use super::perform::records;
use super::run::Runner;
use super::script::{Expectation, ObjectName, RecordName};
use super::{objects, rules, transcript, tunnels, visit};
use crate::checker::end_state::EndState;
use crate::checker::history::is_of_registry;
use crate::world::{Side, credentials, gateway};

/// Between two looks at what is not yet as expected.
const LOOK: Duration = Duration::from_millis(20);

const NO_SNAPSHOT: &str = "there is no snapshot; add the command `snapshot` before this line";

/// Checks, and looks again for as long as something may take to become so. What was counted does not change by looking.
pub(super) async fn check<S: Environment>(
    runner: &Runner<S>,
    expectation: &Expectation,
) -> Result<(), String> {
    let counted = matches!(expectation, Expectation::Calls { .. } | Expectation::Writes(..));
    let patience = if counted { Duration::ZERO } else { runner.world.patience() };
    let began = Instant::now();
    loop {
        match check_once(runner, expectation).await {
            Err(_) if began.elapsed() < patience => tokio::time::sleep(LOOK).await,
            outcome => return outcome,
        }
    }
}

async fn check_once<S: Environment>(runner: &Runner<S>, expectation: &Expectation) -> Result<(), String> {
    let world = &runner.world;
    match expectation {
        Expectation::Condition { object, name, status, reason, message } => {
            let found = world.find(object).await?;
            condition(found, name, status, reason.as_deref(), message.as_deref())
        }
        Expectation::Gone(object, gone) => match (world.find(object).await?, gone) {
            (Some(found), true) => Err(format!("the object still exists: {}", shown(&found))),
            (None, false) => Err("the object does not exist".to_owned()),
            _ => Ok(()),
        },
        Expectation::Field(object, pointer, wanted) => {
            let object = world.find(object).await?.ok_or("the object does not exist")?;
            equal(object.pointer(pointer), wanted.as_ref())
        }
        Expectation::Credentials(secret, wanted) => {
            let secret = world.find(secret).await?.ok_or("the object does not exist")?;
            let found = credentials::state(world.cloudflare(), &secret);
            if found == wanted { Ok(()) } else { Err(format!("found credentials={found}")) }
        }
        Expectation::Record { record, count, fields } => {
            record_is(world.cloudflare(), record, *count, fields)
        }
        Expectation::Zone { name, count, fields } => {
            let zones = world.cloudflare().zones();
            let found: Vec<Value> = zones.into_iter().filter(|zone| zone["name"] == name.as_str()).collect();
            counted(&found, *count, fields)
        }
        Expectation::Tunnel { name, count, fields } => {
            counted(&tunnels::found(world.cloudflare(), name), *count, fields)
        }
        Expectation::Objects { selector, count, fields } => {
            objects::check(world.cloudflare(), selector, *count, fields)
        }
        Expectation::Rules { tunnel, rules } => same_rules(tunnels::rules(world.cloudflare(), tunnel), rules),
        Expectation::Url { tunnel, url, service, application, is_public } => {
            let access = token_check(world, application.as_ref()).await?.or(is_public.then_some(Value::Null));
            tunnels::check_url(world.cloudflare(), tunnel, url, service, access.as_ref())
        }
        Expectation::Visit { host, path, fields } => visit::check(world, host, path, fields).await,
        Expectation::Order { phase, rules, .. } if phase == sandbox::cloudflare::ACCOUNT_PHASE => {
            rules::check_order(world.cloudflare(), crate::world::ACCOUNT_ID, phase, rules)
        }
        Expectation::Order { phase, zone, rules } => {
            let api = world.cloudflare();
            rules::check_order(api, &objects::zone_or_only(api, zone.as_deref())?, phase, rules)
        }
        Expectation::Calls { method, route, count } => calls(&runner.window.calls, method, route, *count),
        Expectation::Writes(side, count) => {
            let writes = runner.window.writes;
            let found = match side {
                Side::Kubernetes => writes.kubernetes,
                Side::Cloudflare => writes.cloudflare,
            };
            if found == *count { Ok(()) } else { Err(format!("found {found} writes")) }
        }
        Expectation::Events(object, reason, count) => {
            events(&world.list("Event").await?, object, reason, *count)
        }
        Expectation::Snapshot(is_same) => snapshot(runner.snapshot.as_ref(), world.cloudflare(), *is_same),
        Expectation::SnapshotIds => same_ids(runner.snapshot.as_ref(), world.cloudflare()),
        Expectation::EmptyValues(allowed) => empty_values(&runner.window.empty_values, allowed),
        Expectation::Kept(count) => kept(world, *count).await,
        Expectation::NoFinalizers => no_finalizers(world).await,
    }
}

/// Path guards count only if the scenario lists one.
fn same_rules(mut found: Vec<String>, wanted: &[String]) -> Result<(), String> {
    if !wanted.iter().any(|rule| tunnels::is_path_guard(rule)) {
        found.retain(|rule| !tunnels::is_path_guard(rule));
    }
    if found == wanted { Ok(()) } else { Err(format!("the tunnel's rules are: {}", found.join(" "))) }
}

/// Cloudflare's objects at the command `snapshot`.
#[derive(Debug)]
pub(super) struct Snapshot {
    values: EndState,
    ids: BTreeSet<String>,
}

impl Snapshot {
    pub(super) fn of(api: &Cloudflare) -> Self {
        Self { values: EndState::of_values(api), ids: ids(api) }
    }
}

fn ids(api: &Cloudflare) -> BTreeSet<String> {
    // An object whose ID is its name differs from its replacement only in the time of its creation.
    let created = |json: &Value| {
        ["created_on", "creation_date", "created_at", "created"]
            .into_iter()
            .find_map(|name| json[name].as_str().map(str::to_owned))
    };
    let describe = |object: CloudObject| {
        format!(
            "{} {} {} {}",
            object.product,
            object.key,
            object.id,
            created(&object.json).unwrap_or_default()
        )
    };
    // The registry replaces its records whenever a claim changes.
    api.objects().into_iter().filter(|object| !is_of_registry(&object.json)).map(describe).collect()
}

fn same_ids(snapshot: Option<&Snapshot>, api: &Cloudflare) -> Result<(), String> {
    let changed = Vec::from_iter(snapshot.ok_or(NO_SNAPSHOT)?.ids.symmetric_difference(&ids(api)).cloned());
    if changed.is_empty() {
        Ok(())
    } else {
        Err(format!("these were deleted or created: {}", changed.join(", ")))
    }
}

fn snapshot(snapshot: Option<&Snapshot>, api: &Cloudflare, is_same: bool) -> Result<(), String> {
    match (snapshot.ok_or(NO_SNAPSHOT)?.values.difference(&EndState::of_values(api)), is_same) {
        (Some(difference), true) => Err(format!("Cloudflare differs from the snapshot:\n{difference}")),
        (None, false) => Err("nothing has changed in Cloudflare since the snapshot".to_owned()),
        _ => Ok(()),
    }
}

fn empty_values(sent: &BTreeSet<String>, allowed: &[String]) -> Result<(), String> {
    let found = Vec::from_iter(sent.iter().filter(|it| !allowed.contains(it)).map(String::as_str));
    if found.is_empty() { Ok(()) } else { Err(format!("found empty values at {}", found.join(" "))) }
}

/// The `access` setting of a rule that this AccessApplication protects.
async fn token_check(
    world: &impl Environment,
    application: Option<&ObjectName>,
) -> Result<Option<Value>, String> {
    let Some(application) = application else { return Ok(None) };
    let resource = world.find(application).await?.ok_or("the AccessApplication does not exist")?;
    let status = &resource["status"]["cloudflareMetadata"];
    let mut all = world.cloudflare().objects_of("access-application").into_iter();
    let live =
        all.find(|one| status["applicationID"] == one.id).ok_or("the application is not in Cloudflare")?;
    Ok(Some(json!({ "required": true, "teamName": status["teamName"], "audTag": [live.json["aud"]] })))
}

fn calls(all: &BTreeMap<(String, String), u64>, method: &str, route: &str, count: u64) -> Result<(), String> {
    let found = all.get(&(method.to_owned(), route.to_owned())).copied().unwrap_or(0);
    if found == count {
        return Ok(());
    }
    let all: Vec<String> = all.iter().map(|((method, route), n)| format!("{method} {route}={n}")).collect();
    Err(format!("found {found} calls; all calls: {}", all.join(", ")))
}

fn shown(object: &Value) -> String {
    let finalizers = &object["metadata"]["finalizers"];
    let Some(condition) = transcript::ready(object) else {
        return format!("{}; finalizers {finalizers}", transcript::other_conditions(object));
    };
    format!(
        "Ready={} {}: {}; finalizers {finalizers}",
        condition["status"], condition["reason"], condition["message"]
    )
}

fn condition(
    found: Option<Value>,
    name: &str,
    status: &str,
    reason: Option<&str>,
    message: Option<&str>,
) -> Result<(), String> {
    let found = found.ok_or("the object does not exist")?;
    let condition = gateway::conditions(&found).take(1).flatten().find(|condition| condition["type"] == name);
    let condition = condition.ok_or_else(|| format!("the object has no {name} condition"))?;
    let text = |field: &str| condition[field].as_str().unwrap_or_default();
    let fits = text("status") == status
        && reason.is_none_or(|reason| text("reason") == reason)
        && message.is_none_or(|part| text("message").contains(part));
    if fits { Ok(()) } else { Err(format!("found {}", shown(&found))) }
}

fn equal(found: Option<&Value>, wanted: Option<&Value>) -> Result<(), String> {
    // A label's value is text even where it looks like a number.
    let same = match (found, wanted) {
        (Some(Value::String(found)), Some(wanted)) if !wanted.is_string() => {
            serde_json::from_str::<Value>(found).is_ok_and(|found| found == *wanted)
        }
        (found, wanted) => found == wanted,
    };
    match found {
        _ if same => Ok(()),
        None => Err("the field is absent".to_owned()),
        Some(found) => Err(format!("the field's value is {found}")),
    }
}

fn record_is(
    api: &Cloudflare,
    record: &RecordName,
    count: Option<usize>,
    fields: &BTreeMap<String, Value>,
) -> Result<(), String> {
    let found: Vec<Value> = match records(api, record) {
        Ok(found) => found.into_iter().map(|(_, record)| record).collect(),
        // Without a zone there is no record.
        Err(_) if count == Some(0) => Vec::new(),
        Err(message) => return Err(message),
    };
    let mut fields = fields.clone();
    if let Some(content) = fields.get_mut("content") {
        objects::resolve_tunnel(api, content)?;
    }
    counted(&found, count, &fields)
}

fn counted(found: &[Value], count: Option<usize>, fields: &BTreeMap<String, Value>) -> Result<(), String> {
    let right_count = count.map_or(!found.is_empty(), |count| found.len() == count);
    let fits = |object: &Value| {
        fields.iter().all(|(name, wanted)| {
            let pointer = format!("/{}", name.replace('.', "/"));
            let found = object.pointer(&pointer);
            // A CNAME without settings reports this, and `settings="{}"` expects such a record.
            let is_unset = found == Some(&json!({ "flatten_cname": false }));
            equal(found, Some(wanted)).is_ok() || is_unset && *wanted == json!({})
        })
    };
    if right_count && found.iter().all(fits) {
        return Ok(());
    }
    let found: Vec<String> = found.iter().map(ToString::to_string).collect();
    Err(format!("found {} in Cloudflare: {}", found.len(), found.join(", ")))
}

fn events(events: &[Value], object: &ObjectName, reason: &str, count: usize) -> Result<(), String> {
    let about = |event: &&Value| {
        let regarding =
            if event["regarding"].is_object() { &event["regarding"] } else { &event["involvedObject"] };
        regarding["kind"] == object.resource.kind.as_str() && regarding["name"] == object.name.as_str()
    };
    let name = |event: &Value| format!("{}/{}", as_text(&event["type"]), as_text(&event["reason"]));
    let reasons = Vec::from_iter(events.iter().filter(about).map(name));
    let found = reasons
        .iter()
        .filter(|found| *found == reason || found.split('/').any(|part| part == reason))
        .count();
    if found == count {
        Ok(())
    } else {
        Err(format!("found {found} Events with this reason; all reasons: {}", reasons.join(", ")))
    }
}

async fn kept<S: Environment>(world: &S, count: usize) -> Result<(), String> {
    let leases = world.list("Lease").await?;
    let annotations =
        leases.iter().filter_map(|lease| lease["metadata"]["annotations"].as_object()).flatten();
    let entries = annotations.filter(|(key, _)| key.starts_with(kinds::names::KEPT_OBJECT_PREFIX));
    let found = Vec::from_iter(entries.filter_map(|(_, entry)| entry.as_str()));
    if found.len() == count {
        Ok(())
    } else {
        Err(format!("the Lease has {}: {}", found.len(), found.join(", ")))
    }
}

async fn no_finalizers<S: Environment>(world: &S) -> Result<(), String> {
    let secrets = world.list("Secret").await?.into_iter().map(|secret| ("Secret", secret));
    let ingresses = world.list("Ingress").await?.into_iter().map(|ingress| ("Ingress", ingress));
    let is_ours =
        |name: &str| name.starts_with(kinds::names::GROUP) || name == kinds::names::ingress::FINALIZER;
    let held: Vec<String> = resources(world)
        .await?
        .into_iter()
        .chain(secrets)
        .chain(ingresses)
        .filter(|(_, object)| {
            let finalizers = object["metadata"]["finalizers"].as_array().into_iter().flatten();
            finalizers.filter_map(Value::as_str).any(is_ours)
        })
        .map(|(kind, object)| format!("{kind} {}", object["metadata"]["name"]))
        .collect();
    if held.is_empty() { Ok(()) } else { Err(format!("kflare finalizers remain on {}", held.join(", "))) }
}
