//! Executes the scenario commands that do not advance time: Kubernetes edits, direct changes in Cloudflare, and fault
//! injection.

use std::collections::BTreeMap;

use jiff::SignedDuration;
use operator::registry::Opened;
use sandbox::cloudflare::{Cloudflare, Permission, Plan, Scope, Token, TokenStatus, UnknownPermission};
use sandbox::fault::{Faults, Target};
use serde_json::{Value, json};

use super::environment::{Environment, NeedsSandbox};
use super::run::Runner;
use super::script::{CloudflareEdit, Command, FaultSpec, IdField, ObjectName, RecordName};
use super::{objects, switches, tunnels};
use crate::text_file;
use crate::world::{ACCOUNT_ID, ResourceType, Side, TOKEN};

/// Bytes of a file that a script applies: far above any fixture.
const FILE_BYTES_MAX: u64 = 4 * 1024 * 1024;

pub(super) async fn at_once<S: Environment>(runner: &mut Runner<S>, command: &Command) -> Result<(), String> {
    let folder = &runner.script.folder;
    let world = &mut runner.world;
    match command {
        Command::Apply(files) => {
            for file in files {
                for object in manifests(&folder.join(file))? {
                    world.apply(object).await?;
                }
            }
            Ok(())
        }
        Command::ApplyInline(object) => world.apply(objects::with_ids(world.cloudflare(), object)?).await,
        Command::Delete(object) if object.name == "*" => delete_all(world, object).await,
        Command::Delete(object) => world.delete(object).await,
        Command::Patch(object, patch) => {
            world.patch(object, objects::with_ids(world.cloudflare(), patch)?).await
        }
        Command::PatchStatus(object, patch) => {
            world.patch_status(object, objects::with_ids(world.cloudflare(), patch)?).await
        }
        Command::Point(object, pointing, record) => {
            let patch = pointed(world.cloudflare(), pointing, record)?;
            world.patch(object, patch).await
        }
        Command::PointAtObject(object, pointing, product, key) => {
            let id = objects::id_of(world.cloudflare(), product, key)?;
            world.patch(object, id_patch(pointing, &id)).await
        }
        Command::Annotate(object, key, value) => {
            world.patch(object, json!({ "metadata": { "annotations": { key: value } } })).await
        }
        Command::Cloudflare(edit) => cloudflare(world.cloudflare(), edit),
        Command::Fault(order) if order.side == Side::Kubernetes => world.unreal(NeedsSandbox::Fault(order)),
        Command::Fault(order) => {
            arm(world.cloudflare().faults(), order);
            Ok(())
        }
        Command::FaultClear => {
            world.cloudflare().faults().clear();
            world.unreal(NeedsSandbox::NoFaults)
        }
        Command::Crash(None) => world.crash().await,
        Command::Crash(Some(point)) => world.crash_at(*point),
        Command::Start => world.start().await,
        Command::Jump { by, back } => {
            let by = SignedDuration::try_from(*by).map_err(|error| error.to_string())?;
            world.unreal(NeedsSandbox::Jump(if *back { -by } else { by }))
        }
        Command::Cluster(spec) => world.unreal(NeedsSandbox::Enter(spec)),
        Command::Forget(name) => Box::pin(forget(world, name)).await,
        Command::Compact => world.unreal(NeedsSandbox::Compact),
        Command::Rollback(object, fields) => roll_back(world, object, fields).await,
        Command::Settle { .. }
        | Command::Advance(_)
        | Command::Plan(_)
        | Command::Snapshot
        | Command::Expect(_) => Ok(()),
    }
}

/// Installs a CRD without these spec fields, and then the current one again. The object is written under each: the first
/// write drops the fields, and the second stores the defaults with which Kubernetes would read it.
async fn roll_back(world: &impl Environment, object: &ObjectName, fields: &[String]) -> Result<(), String> {
    let kind = kinds::kind(&object.resource.kind).ok_or("only kflare's own kinds can be rolled back")?;
    let resource = ResourceType::named("crd").ok_or("the sandbox has no CRDs")?;
    let name = format!("{}.{}", kind.plural, kinds::names::GROUP);
    let crd = ObjectName { resource, namespace: String::new(), name };
    let current = world.find(&crd).await?.ok_or("the CRD is not installed")?["spec"]["versions"].take();
    let mut older = current.clone();
    let schema = &mut older[0]["schema"]["openAPIV3Schema"]["properties"]["spec"];
    // The rules may name the fields, and a spec that keeps unknown fields would lose nothing.
    if let Some(schema) = schema.as_object_mut() {
        schema.remove("x-kubernetes-validations");
        schema.remove("x-kubernetes-preserve-unknown-fields");
    }
    for field in fields {
        let removed = schema["properties"].as_object_mut().and_then(|all| all.remove(field));
        removed.ok_or_else(|| format!("{} has no spec field {field}", kind.name))?;
    }
    for (versions, mark) in [(older, json!("true")), (current, Value::Null)] {
        world.patch(&crd, json!({ "spec": { "versions": versions } })).await?;
        world
            .patch(object, json!({ "metadata": { "annotations": { "example.com/written": mark } } }))
            .await?;
    }
    Ok(())
}

/// Does what `kflare clusters forget` does.
pub async fn forget(world: &mut impl Environment, name: &str) -> Result<(), String> {
    let (client, transport, config) = world.ways();
    let flags = config.registry.as_ref().ok_or("the cluster has no registry; set owner=ID")?;
    for mut opened in Opened::all(&client, &transport, &config, flags).await? {
        let mut clusters = opened.registry.clusters.iter();
        let found = clusters.find(|it| it.name.rsplit_once('-').is_some_and(|(given, _)| given == name));
        let id = found.ok_or_else(|| format!("the registry has no cluster {name}"))?.id.clone();
        opened.forget(&id).await?;
    }
    world.unreal(NeedsSandbox::Discard(name))
}

async fn delete_all(world: &impl Environment, pattern: &ObjectName) -> Result<(), String> {
    for object in world.list(&pattern.resource.kind).await? {
        let metadata = &object["metadata"];
        if text(metadata, "namespace") == pattern.namespace {
            world.delete(&ObjectName { name: text(metadata, "name").to_owned(), ..pattern.clone() }).await?;
        }
    }
    Ok(())
}

fn pointed(api: &Cloudflare, at: &IdField, record: &RecordName) -> Result<Value, String> {
    let found = records(api, record)?;
    let (_, first) =
        found.first().ok_or_else(|| format!("record {} not found in Cloudflare", record.name))?;
    Ok(id_patch(at, text(first, "id")))
}

fn id_patch(at: &IdField, id: &str) -> Value {
    let (place, key, id) = match at {
        IdField::Annotation(key) => ("annotations", key, id.to_owned()),
        IdField::Label(key) => ("labels", key, kinds::names::id_to_label(id)),
    };
    json!({ "metadata": { place: { key: id } } })
}

fn manifests(path: &std::path::Path) -> Result<Vec<Value>, String> {
    let failed = |error: &dyn std::fmt::Display| format!("{}: {error}", path.display());
    let text = text_file::read(path, FILE_BYTES_MAX).map_err(|error| failed(&error))?;
    documents(&text).map_err(|error| failed(&error))
}

/// Parses a YAML stream. The size of the file bounds the number of its documents, which the parser would limit to 1,024.
fn documents(text: &str) -> Result<Vec<Value>, serde_saphyr::Error> {
    let options = serde_saphyr::options! {
        budget: serde_saphyr::budget! { max_documents: text.len(), max_events: usize::MAX, max_nodes: usize::MAX },
    };
    serde_saphyr::from_multiple_with_options(text, options)
}

pub(super) fn arm(faults: &Faults, order: &FaultSpec) {
    let target = Target { method: order.method.clone(), path: order.path.clone(), writes: None };
    faults.arm(order.fault, target, order.after, order.times);
}

fn cloudflare(api: &Cloudflare, edit: &CloudflareEdit) -> Result<(), String> {
    match edit {
        CloudflareEdit::CreateRecord(record, fields) => {
            let (zone, name) = place(api, record)?;
            let mut body = object_of(fields);
            body["name"] = json!(name);
            body["type"] = json!(record.kind);
            if let Some(content) = body.get_mut("content") {
                objects::resolve_tunnel(api, content)?;
            }
            api.put_record(&zone, body).map(drop).map_err(|errors| refusal(&errors))
        }
        CloudflareEdit::SetRecord(record, fields) => each_record(api, record, |zone, id| {
            let mut body = object_of(fields);
            if let Some(content) = body.get_mut("content") {
                objects::resolve_tunnel(api, content)?;
            }
            api.try_edit_record(zone, id, body).map_err(|errors| refusal(&errors))
        }),
        CloudflareEdit::DeleteRecord(record) => each_record(api, record, |zone, id| {
            if api.remove_record(zone, id) {
                Ok(())
            } else {
                Err(format!("record {id} not found in Cloudflare"))
            }
        }),
        CloudflareEdit::CreateZone(name, fields) => {
            let account = fields.get("account").and_then(Value::as_str).unwrap_or(ACCOUNT_ID);
            let id = api.add_zone(account, name, plan(fields)?.unwrap_or_default());
            set_zone(api, &id, fields)
        }
        CloudflareEdit::SetZone(name, fields) => {
            let id = zone_id(api, name)?;
            if let Some(plan) = plan(fields)? {
                api.set_plan(&id, plan);
            }
            set_zone(api, &id, fields)
        }
        CloudflareEdit::DeleteZone(name) => {
            let id = zone_id(api, name)?;
            if api.remove_zone(&id) { Ok(()) } else { Err(format!("zone {name} not found in Cloudflare")) }
        }
        CloudflareEdit::IssueToken(secret, fields) => {
            let token = token(api, fields)?;
            if !api.set_token(secret, token.clone()) {
                api.add_token(secret, token);
            }
            Ok(())
        }
        CloudflareEdit::TokenStatus(secret, status) => {
            let status = match status.as_str() {
                "active" => TokenStatus::Active,
                "disabled" => TokenStatus::Disabled,
                _ => TokenStatus::Expired,
            };
            token_found(api.set_token_status(secret.as_deref().unwrap_or(TOKEN), status))
        }
        CloudflareEdit::TokenExpiry(secret, left) => {
            token_found(api.expire_token_in(secret.as_deref().unwrap_or(TOKEN), *left))
        }
        CloudflareEdit::TokenPermissions(names) => {
            let token =
                Token::all(ACCOUNT_ID).with_permissions(permissions(names.iter().map(String::as_str))?);
            api.set_token(TOKEN, token);
            Ok(())
        }
        CloudflareEdit::Tunnel(edit) => tunnels::perform(api, edit),
        CloudflareEdit::Object(selector, edit) => objects::perform(api, selector, edit),
        CloudflareEdit::Switch(name, value) => switches::change(api, name, value),
    }
}

fn token_found(is_found: bool) -> Result<(), String> {
    if is_found { Ok(()) } else { Err("token not found in Cloudflare".to_owned()) }
}

fn permissions<'n>(names: impl Iterator<Item = &'n str>) -> Result<Vec<Permission>, String> {
    // One name has commas of its own, at which the list was split.
    const WITH_COMMAS: &str = "Organizations, Identity Providers, and Groups";
    let names = Vec::from_iter(names.map(str::trim)).join("\n");
    let names = names.replace(&WITH_COMMAS.replace(", ", "\n"), WITH_COMMAS);
    names.lines().map(|name| name.parse().map_err(|error: UnknownPermission| error.to_string())).collect()
}

/// A token that may do everything in the account, but for what the fields take from it.
fn token(api: &Cloudflare, fields: &BTreeMap<String, Value>) -> Result<Token, String> {
    let mut token = Token::all(ACCOUNT_ID);
    for (field, value) in fields {
        match (field.as_str(), value.as_str().unwrap_or_default()) {
            ("permissions", names) => token = token.with_permissions(permissions(names.split(','))?),
            ("zone", name) => token.zones = Scope::Only([zone_id(api, name)?].into()),
            ("owner", "account") => {
                let owner = fields.get("account").and_then(Value::as_str).unwrap_or(ACCOUNT_ID);
                token.kind = Token::account_owned(owner).kind;
            }
            ("account", id) => {
                if !api.accounts().iter().any(|account| account["id"] == id) {
                    api.add_account(id, "Another");
                }
                token.accounts = Token::all(id).accounts;
            }
            _ => {
                return Err(format!(
                    "unknown token option {field}={value}; expected permissions, zone, account or owner=account"
                ));
            }
        }
    }
    Ok(token)
}

pub(super) fn refusal(errors: &sandbox::cloudflare::ApiErrors) -> String {
    let texts: Vec<String> =
        errors.errors.iter().map(|error| format!("{} ({})", error.message, error.code)).collect();
    format!("Cloudflare rejected the request: {}", texts.join("; "))
}

fn object_of(fields: &BTreeMap<String, Value>) -> Value {
    Value::Object(fields.iter().map(|(name, value)| (name.clone(), value.clone())).collect())
}

fn plan(fields: &BTreeMap<String, Value>) -> Result<Option<Plan>, String> {
    let Some(word) = fields.get("plan") else { return Ok(None) };
    let found = Plan::ALL.into_iter().find(|plan| word == plan.name());
    found
        .map(Some)
        .ok_or_else(|| format!("unknown plan {word}; expected one of: free, pro, business, enterprise"))
}

fn set_zone(api: &Cloudflare, id: &str, fields: &BTreeMap<String, Value>) -> Result<(), String> {
    if let Some(paused) = fields.get("paused") {
        api.pause_zone(
            id,
            paused.as_bool().ok_or_else(|| format!("paused is {paused}; expected true or false"))?,
        );
    }
    match fields.get("status").and_then(Value::as_str) {
        None => {}
        Some("pending") => drop(api.deactivate_zone(id)),
        Some("active") => drop(api.activate_zone(id)),
        Some("moved") => drop(api.move_zone(id)),
        Some(other) => {
            return Err(format!(
                "cannot set the zone status to {other:?}; expected active, moved or pending"
            ));
        }
    }
    Ok(())
}

fn text<'v>(value: &'v Value, field: &str) -> &'v str {
    value[field].as_str().unwrap_or_default()
}

pub(super) fn zone_id(api: &Cloudflare, name: &str) -> Result<String, String> {
    let zones = api.zones();
    let zone = zones.iter().find(|zone| text(zone, "name") == name);
    zone.map(|zone| text(zone, "id").to_owned()).ok_or_else(|| format!("zone {name} not found in Cloudflare"))
}

/// The zone of a record and its full name: by the zone's name at its end, else, without a final dot, below the
/// only zone.
pub(super) fn place(api: &Cloudflare, record: &RecordName) -> Result<(String, String), String> {
    let zones = api.zones();
    let full = record.name.trim_end_matches('.');
    let holds = |zone: &&Value| {
        let zone = text(zone, "name");
        full == zone || full.strip_suffix(zone).is_some_and(|rest| rest.ends_with('.'))
    };
    if let Some(zone) = zones.iter().filter(holds).max_by_key(|zone| text(zone, "name").len()) {
        return Ok((text(zone, "id").to_owned(), full.to_owned()));
    }
    match zones.as_slice() {
        _ if record.name.ends_with('.') => Err(format!("no zone in Cloudflare contains {}", record.name)),
        [zone] if record.name == "@" => Ok((text(zone, "id").to_owned(), text(zone, "name").to_owned())),
        [zone] => Ok((text(zone, "id").to_owned(), format!("{}.{}", record.name, text(zone, "name")))),
        zones => Err(format!(
            "there are {} zones in Cloudflare: write the full name of the record {:?}",
            zones.len(),
            record.name
        )),
    }
}

/// The records of this name and type, as Cloudflare's API answers them.
pub(super) fn records(api: &Cloudflare, record: &RecordName) -> Result<Vec<(String, Value)>, String> {
    let (zone, name) = place(api, record)?;
    let fits = |found: &Value| {
        text(found, "name") == name && record.kind.as_ref().is_none_or(|kind| text(found, "type") == kind)
    };
    Ok(api.records(&zone).into_iter().filter(fits).map(|found| (zone.clone(), found)).collect())
}

fn each_record(
    api: &Cloudflare,
    record: &RecordName,
    change: impl Fn(&str, &str) -> Result<(), String>,
) -> Result<(), String> {
    let found = records(api, record)?;
    if found.is_empty() {
        return Err(format!("record {} not found in Cloudflare", record.name));
    }
    found.iter().try_for_each(|(zone, found)| change(zone, text(found, "id")))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_file_may_have_thousands_of_documents() {
        assert_eq!(super::documents(&"---\nkind: A\n".repeat(5_000)).unwrap().len(), 5_000);
    }
}
