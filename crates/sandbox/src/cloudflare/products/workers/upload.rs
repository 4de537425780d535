//! Turns an upload into a version of a Worker. Nothing is stored until all of the upload is valid.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use super::bindings::{self, Target, array};
use super::code::Code;
use super::error::{WorkerError, invalid};
use super::script::{Script, Version};
use crate::cloudflare::call::Call;
use crate::cloudflare::multipart::{self, Part};
use crate::cloudflare::products::{Context, one_of};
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
        if !call.content_type.to_lowercase().starts_with("multipart/form-data") {
            return Err(WorkerError::ContentType(call.content_type.clone()));
        }
        let parts = multipart::typed_parts(&call.content_type, &call.body);
        let mut modules = parts.ok_or_else(|| invalid("The body is not a valid multipart form."))?;
        let metadata = modules.remove("metadata").and_then(|part| serde_json::from_slice(&part.content).ok());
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

    /// The version that this upload makes of the Worker `name`.
    pub(super) fn version(
        &self,
        world: &mut World,
        account: &str,
        name: &str,
    ) -> Result<Version, WorkerError> {
        let metadata = &self.metadata;
        let previous = world.tables.scripts.get(account, name).map(|script| &script.version);
        let code = Code::new(metadata, self.modules.clone(), world.switches.worker_size_max)?;
        let target = Target { world, account, script: name };
        let old_bindings = previous.map(|version| version.bindings.as_slice()).unwrap_or_default();
        let bindings = bindings::resolve(&target, metadata, old_bindings, self.is_strict)?;
        let keeps_assets =
            metadata["keep_assets"] == true && previous.is_some_and(|version| version.has_assets);
        Ok(Version {
            runtime: runtime(metadata)?,
            id: uuid_of(&world.ids.next()),
            code: Arc::new(code),
            bindings,
            has_assets: keeps_assets || metadata["assets"].is_object(),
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
        let is_allowed = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b'-');
        if name.is_empty() || name.starts_with('-') || !name.bytes().all(is_allowed) {
            return Err(WorkerError::Name);
        }
        let version = self.version(world, context.scope, name)?;
        let mut script = match world.tables.scripts.get(context.scope, name).cloned() {
            Some(mut script) => {
                script.touch(context.now);
                Script { version, undeployed: None, ..script }
            }
            None => Script {
                name: name.to_owned(),
                tag: world.ids.next(),
                version,
                undeployed: None,
                settings: json!({ "logpush": false, "tags": [], "tail_consumers": [] }),
                schedules: Vec::new(),
                is_on_workers_dev: false,
                has_previews: false,
                created: context.now,
                modified: context.now,
            },
        };
        // An upload that does not mention observability turns it off.
        if let Some(settings) = script.settings.as_object_mut() {
            settings.remove("observability");
        }
        apply_settings(&mut script.settings, &self.metadata)?;
        Ok(script)
    }
}

fn texts(metadata: &Value, name: &str) -> Result<Value, WorkerError> {
    let items = array(metadata, name)?;
    if items.iter().all(Value::is_string) {
        Ok(items.into())
    } else {
        Err(invalid(format!("{name} must hold strings.")))
    }
}

fn runtime(metadata: &Value) -> Result<Value, WorkerError> {
    let models = ["standard", "bundled", "unbound"];
    let usage_model = one_of(&metadata["usage_model"], &models, invalid("usage_model is not valid."))?;
    let mut runtime = json!({
        "compatibility_flags": texts(metadata, "compatibility_flags")?,
        "usage_model": usage_model.unwrap_or("standard"),
    });
    let date = &metadata["compatibility_date"];
    let is_date = |text: &str| text.parse::<jiff::civil::Date>().is_ok_and(|date| date.to_string() == text);
    if !date.is_null() && !date.as_str().is_some_and(is_date) {
        return Err(invalid(format!("Invalid compatibility date: {date}")));
    }
    for name in ["compatibility_date", "placement", "limits"] {
        if !metadata[name].is_null() {
            runtime[name] = metadata[name].clone();
        }
    }
    Ok(runtime)
}

/// Applies the unversioned settings that `given` has, and keeps the others.
pub(super) fn apply_settings(settings: &mut Value, given: &Value) -> Result<(), WorkerError> {
    if !given["logpush"].is_null() {
        settings["logpush"] =
            given["logpush"].as_bool().ok_or_else(|| invalid("logpush must be a boolean."))?.into();
    }
    if given.get("tags").is_some() {
        settings["tags"] = texts(given, "tags")?;
    }
    if given.get("tail_consumers").is_some() {
        settings["tail_consumers"] = array(given, "tail_consumers")?.into();
    }
    let mut observability = given["observability"].clone();
    if observability.is_null() {
        return Ok(());
    }
    if !observability["enabled"].is_boolean() {
        return Err(invalid("observability.enabled must be a boolean."));
    }
    let rate = &mut observability["head_sampling_rate"];
    if rate.is_null() {
        *rate = 1.into();
    }
    if !rate.as_f64().is_some_and(|rate| (0.0..=1.0).contains(&rate)) {
        return Err(invalid("observability.head_sampling_rate must be between 0 and 1."));
    }
    settings["observability"] = observability;
    Ok(())
}
