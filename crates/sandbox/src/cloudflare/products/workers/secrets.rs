//! The endpoints that list, set and delete single secrets of a Worker. A write deploys a new version.

use serde_json::Value;

use super::bindings::{self, Target, is_secret, redacted};
use super::error::{WorkerError, invalid};
use super::script::{Script, Version};
use super::{find, find_deployed};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::{Context, Outcome, table};
use crate::cloudflare::state::World;
use crate::cloudflare::tunnel::uuid_of;

pub(super) fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let bindings = &find(world, context, call.id(1))?.version.bindings;
    Ok(Reply::value(&bindings.iter().filter(|binding| is_secret(binding)).map(redacted).collect()))
}

pub(super) fn put(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (script, body) = (find_deployed(world, context, call.id(1))?.clone(), call.json()?);
    if !is_secret(&body) {
        return Err(invalid("The type of a secret is secret_text or secret_key.").into());
    }
    let secret =
        bindings::checked(&Target { world, account: context.scope, script: &script, is_edit: false }, body)?;
    let mut bindings = script.version.bindings.clone();
    if bindings.iter().any(|other| other["name"] == secret["name"] && !is_secret(other)) {
        return Err(invalid(format!("The binding name {} is already in use.", secret["name"])).into());
    }
    let result = redacted(&secret);
    bindings.retain(|other| other["name"] != secret["name"]);
    bindings.push(secret);
    bindings::check_count(&bindings)?;
    redeploy(world, context, script, bindings);
    Ok(Reply::value(&result))
}

pub(super) fn delete(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let script = find(world, context, call.id(1))?.clone();
    let name = percent_encoding::percent_decode_str(call.id(2)).decode_utf8_lossy();
    let mut bindings = script.version.bindings.clone();
    let position = bindings.iter().position(|binding| is_secret(binding) && binding["name"] == *name);
    bindings.remove(position.ok_or(WorkerError::NoSecret)?);
    redeploy(world, context, script, bindings);
    Ok(Reply::value(&Value::Null))
}

fn redeploy(world: &mut World, context: &Context<'_>, mut script: Script, mut bindings: Vec<Value>) {
    bindings::sort(&mut bindings);
    let (id, number) = (uuid_of(&world.ids.next()), script.latest().number + 1);
    script.deploy(Version { id, number, created: context.now, bindings, ..script.version.clone() });
    script.touch(context.now);
    table::store(world, context, script);
}
