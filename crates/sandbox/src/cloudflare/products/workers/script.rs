//! A stored Worker, and the JSON that the API returns for it.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::code::Code;
use super::durable_objects::Classes;
use super::error::WorkerError;
use super::schedules::Schedule;
use super::{bindings, dashboard, settings};
use crate::cloudflare::products::Tables;
use crate::cloudflare::products::table::{Object, Table};
use crate::cloudflare::state::stamp;

/// The versions that are kept beside the deployed one. Cloudflare keeps more, and lists this many on a page.
pub(super) const VERSIONS_MAX: usize = 10;
/// The versioned settings that both the list of Workers and a Worker's settings report.
const SHOWN: [&str; 5] =
    ["cache_options", "compatibility_date", "compatibility_flags", "placement", "usage_model"];

/// What an upload replaces. The default stands for no version.
#[derive(Clone, Default)]
pub(super) struct Version {
    pub(super) id: String,
    pub(super) number: u64,
    pub(super) created: Timestamp,
    pub(super) code: Arc<Code>,
    /// Sorted by name, with the values of secrets.
    pub(super) bindings: Vec<Value>,
    /// An object with the versioned settings, such as the compatibility date.
    pub(super) runtime: Value,
    /// The `files` and `config` of its static assets, or null.
    pub(super) assets: Value,
    /// The tool that uploaded it.
    pub(super) source: &'static str,
}

impl Version {
    pub(super) fn exists(&self) -> bool {
        self.number > 0
    }

    pub(super) fn shown_bindings(&self) -> Value {
        self.bindings.iter().map(bindings::redacted).collect()
    }

    pub(super) fn annotations(&self) -> Value {
        overlaid(json!({ "workers/triggered_by": "upload" }), &[&self.runtime["annotations"]])
    }
}

#[derive(Clone, Default)]
pub(in crate::cloudflare::products) struct Script {
    pub(super) name: String,
    /// The immutable ID. A Worker that is deleted and uploaded again gets a new one.
    pub(super) tag: String,
    /// The deployed version.
    pub(super) version: Version,
    /// The other versions, by number.
    undeployed: BTreeMap<u64, Version>,
    /// An object with the settings that are not versioned: Logpush, observability, tags and tail consumers.
    pub(super) settings: Value,
    pub(super) classes: Classes,
    pub(super) migration_tag: String,
    pub(super) schedules: Vec<Schedule>,
    pub(super) is_on_workers_dev: bool,
    pub(super) has_previews: bool,
    pub(in crate::cloudflare::products) created: Timestamp,
    pub(super) modified: Timestamp,
}

impl Script {
    /// A Worker without a version or a tag.
    pub(super) fn new(name: &str, now: Timestamp) -> Result<Self, WorkerError> {
        let is_allowed = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b'-');
        if name.is_empty() || name.starts_with('-') || !name.bytes().all(is_allowed) {
            return Err(WorkerError::Name);
        }
        let settings = json!({ "logpush": false, "tags": [], "tail_consumers": [] });
        Ok(Self { name: name.to_owned(), settings, created: now, modified: now, ..Self::default() })
    }

    /// Moves `modified_on`, by at least the microsecond that the API shows, even if virtual time stands still.
    pub(super) fn touch(&mut self, now: Timestamp) {
        self.modified = now.max(self.modified + SignedDuration::from_micros(1));
    }

    /// Oldest first.
    pub(super) fn versions(&self) -> impl DoubleEndedIterator<Item = &Version> {
        let older = self.undeployed.range(..self.version.number).map(|(_, version)| version);
        let newer = self.undeployed.range(self.version.number..).map(|(_, version)| version);
        older.chain([&self.version]).chain(newer).filter(|version| version.exists())
    }

    /// The version that an upload inherits from, whether or not it is deployed.
    pub(super) fn latest(&self) -> &Version {
        self.versions().next_back().unwrap_or(&self.version)
    }

    pub(super) fn version_with(&self, id: &str) -> Result<&Version, WorkerError> {
        self.versions().find(|version| version.id == id).ok_or(WorkerError::NoVersion)
    }

    /// Keeps a version without deploying it.
    pub(super) fn shelve(&mut self, version: Version) {
        self.undeployed.insert(version.number, version);
        self.undeployed.remove(&self.version.number);
        if self.undeployed.len() > VERSIONS_MAX {
            self.undeployed.pop_first();
        }
    }

    pub(super) fn deploy(&mut self, version: Version) {
        let replaced = std::mem::replace(&mut self.version, version);
        self.shelve(replaced);
    }

    /// What the list of Workers and the response to an upload have in common.
    pub(super) fn entry(&self) -> Value {
        let Version { id, code, runtime, assets, source, .. } = &self.version;
        let entry = json!({
            "id": self.name,
            "tag": self.tag,
            "etag": code.etag,
            "deployment_id": id.replace('-', ""),
            "created_on": stamp(self.created),
            "modified_on": stamp(self.modified),
            "handlers": code.handlers,
            "has_assets": !assets.is_null(),
            "has_modules": code.is_module,
            "last_deployed_from": source,
            "tags": null,
            "tail_consumers": null,
        });
        let handler = |class| json!({ "name": class, "handlers": ["class"] });
        let optional = json!({
            "migration_tag": self.migration_tag,
            "named_handlers": self.classes.keys().map(handler).collect::<Value>(),
            "placement_mode": runtime["placement"]["mode"],
        });
        let mut optional =
            overlaid(optional, &[&only(runtime, &SHOWN), &only(runtime, &["exports"]), &self.settings]);
        if let Some(members) = optional.as_object_mut() {
            members.retain(|_, value| !value.is_null() && *value != "" && *value != json!([]));
        }
        overlaid(entry, &[&optional])
    }

    /// The settings of the Worker and of its deployed version.
    pub(super) fn all_settings(&self) -> Value {
        let version = &self.version;
        let always = json!({ "bindings": version.shown_bindings(), "annotations": version.annotations(), "placement": {} });
        let (shown, limits) = (only(&version.runtime, &SHOWN), only(&version.runtime, &["limits"]));
        settings::with_defaults(overlaid(always, &[&shown, &limits, &self.settings]))
    }

    pub(super) fn subdomain(&self) -> Value {
        json!({ "enabled": self.is_on_workers_dev, "previews_enabled": self.has_previews })
    }
}

/// An object with those of the named members that are not null.
pub(super) fn only(object: &Value, names: &[&str]) -> Value {
    names.iter().map(|name| (*name, object[name].clone())).filter(|(_, value)| !value.is_null()).collect()
}

/// Copies the members of other objects into one.
pub(super) fn overlaid(mut object: Value, others: &[&Value]) -> Value {
    for (name, value) in others.iter().filter_map(|other| other.as_object()).flatten() {
        object[name] = value.clone();
    }
    object
}

impl Object for Script {
    const PRODUCT: &'static str = "worker";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.scripts
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.scripts
    }

    fn id(&self) -> &str {
        &self.name
    }

    fn key(&self) -> String {
        self.name.clone()
    }

    fn json(&self) -> Value {
        let mut json = overlaid(self.entry(), &[&self.version.runtime, &self.settings]);
        json["bindings"] = self.version.shown_bindings();
        json["schedules"] = self.schedules.iter().map(|schedule| schedule.cron.as_str()).collect();
        json
    }

    fn view(&self) -> Value {
        let Version { code, bindings, assets, .. } = &self.version;
        let mut view = self.json();
        view["subdomain"] = self.subdomain();
        if !self.version.exists() {
            return view;
        }
        view["bindings"] = bindings.clone().into();
        if !assets.is_null() {
            view["assets"] = assets.clone();
        }
        if !self.classes.is_empty() {
            view["durable_objects"] = json!(self.classes);
        }
        if !code.modules.is_empty() {
            view[code.entry_field()] = code.entry.as_str().into();
        }
        view["modules"] =
            code.modules.iter().map(|(name, part)| (name, dashboard::module_json(part))).collect();
        view
    }
}
