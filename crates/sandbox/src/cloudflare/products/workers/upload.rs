//! Turns an upload into a version of a Worker. Nothing is stored until all of the upload is valid.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::bindings::{self, Target, array};
use super::code::Code;
use super::error::{WorkerError, invalid};
use super::script::{Script, Version};
use super::{assets, durable_objects, settings};
use crate::cloudflare::call::Call;
use crate::cloudflare::multipart::{self, Part};
use crate::cloudflare::products::{Context, queue_consumers};
use crate::cloudflare::state::World;
use crate::cloudflare::tunnel::uuid_of;

pub(super) struct Upload {
    pub(super) metadata: Value,
    pub(super) modules: BTreeMap<String, Part>,
    /// Refuse an `inherit` binding that finds nothing.
    pub(super) is_strict: bool,
    /// The tool that sent it, as `last_deployed_from` names it.
    pub(super) source: &'static str,
}

impl Upload {
    pub(super) fn of(call: &Call) -> Result<Self, WorkerError> {
        let content_type = call.content_type.split(';').next().unwrap_or_default().trim().to_lowercase();
        let (metadata, modules) = match content_type.as_str() {
            "multipart/form-data" => {
                let parts = multipart::typed_parts(&call.content_type, &call.body);
                let mut modules = parts.ok_or_else(|| invalid("The body is not a valid multipart form."))?;
                (
                    modules.remove("metadata").and_then(|part| serde_json::from_slice(&part.content).ok()),
                    modules,
                )
            }
            // A service worker without bindings or settings.
            "application/javascript" | "text/javascript" => {
                let part = Part { content_type, content: call.body.clone() };
                (Some(json!({ "body_part": "script" })), BTreeMap::from([("script".to_owned(), part)]))
            }
            _ => return Err(WorkerError::ContentType(call.content_type.clone())),
        };
        let metadata = metadata.filter(Value::is_object);
        let is_wrangler = call.header("user-agent").is_some_and(|agent| agent.starts_with("wrangler"));
        Ok(Self {
            metadata: metadata
                .ok_or_else(|| invalid("The metadata part is missing or is not a JSON object."))?,
            modules,
            is_strict: call.query.get("bindings_inherit") == Some("strict"),
            source: if is_wrangler { "wrangler" } else { "api" },
        })
    }

    /// Keeps the Worker's secrets, whether or not the upload asks for that.
    pub(super) fn keeping_secrets(mut self) -> Result<Self, WorkerError> {
        let kept = array(&self.metadata, "keep_bindings")?.iter().cloned();
        self.metadata["keep_bindings"] = kept.chain(bindings::SECRET_TYPES.map(Value::from)).collect();
        Ok(self)
    }

    /// The version that this upload makes of a Worker. `script` is a copy, whose classes are changed.
    pub(super) fn version(
        &self,
        world: &mut World,
        context: &Context<'_>,
        script: &mut Script,
    ) -> Result<Version, WorkerError> {
        let (metadata, account, is_edit) = (&self.metadata, context.scope, context.actor.token.is_none());
        let session = world.tables.asset_sessions.get(account, &script.name);
        let assets = assets::resolve(session, metadata, &script.latest().assets)?;
        let has_entry = !metadata["main_module"].is_null() || !metadata["body_part"].is_null();
        let code = match has_entry || !self.modules.is_empty() || assets.is_null() {
            true => Code::new(metadata, self.modules.clone(), world.switches.worker_size_max)?,
            false => Code::default(),
        };
        durable_objects::reconcile(world, script, metadata)?;
        if !metadata["migrations"].is_null() {
            durable_objects::migrate(world, account, script, &metadata["migrations"])?;
        } else if is_edit {
            durable_objects::imply(world, script, metadata);
        }
        let target = Target { world, account, script, is_edit };
        let bindings = bindings::resolve(&target, metadata, self.is_strict)?;
        if !is_edit {
            durable_objects::check(&target, &code)?;
            let is_consumer = queue_consumers::with(world, account, "script", &script.name).is_some();
            if is_consumer && script.version.code.mentions("queue") && !code.mentions("queue") {
                return Err(WorkerError::NoQueueHandler);
            }
            if assets.is_null() && bindings.iter().any(|binding| binding["type"] == "assets") {
                return Err(invalid("A Worker without assets cannot have an assets binding."));
            }
        }
        Ok(Version {
            runtime: settings::versioned(metadata)?,
            id: uuid_of(&world.ids.next()),
            number: script.latest().number + 1,
            created: context.now,
            code: Arc::new(code),
            bindings,
            assets,
            source: self.source,
        })
    }

    /// The Worker as it is after this upload is deployed.
    pub(super) fn deployed(
        &self,
        world: &mut World,
        context: &Context<'_>,
        name: &str,
    ) -> Result<Script, WorkerError> {
        let existing = world.tables.scripts.get(context.scope, name).cloned();
        let is_new = existing.is_none();
        let mut script = existing.map_or_else(|| Script::new(name, context.now), Ok)?;
        let version = self.version(world, context, &mut script)?;
        script.deploy(version);
        if is_new {
            script.tag = world.ids.next();
        } else {
            script.touch(context.now);
        }
        // An upload that does not mention observability turns it off.
        if let Some(settings) = script.settings.as_object_mut() {
            settings.remove("observability");
        }
        settings::apply(&mut script.settings, &self.metadata)?;
        Ok(script)
    }
}
