//! A stored Worker, and the JSON that the API returns for it.

use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::bindings;
use super::code::Code;
use super::dashboard;
use super::schedules::Schedule;
use crate::cloudflare::products::Tables;
use crate::cloudflare::products::table::{Object, Table};
use crate::cloudflare::state::stamp;

/// What an upload replaces.
#[derive(Clone)]
pub(super) struct Version {
    pub(super) id: String,
    pub(super) code: Arc<Code>,
    /// In the order of the upload, with the values of secrets.
    pub(super) bindings: Vec<Value>,
    /// An object with the compatibility date and flags, usage model, placement and limits.
    pub(super) runtime: Value,
    pub(super) has_assets: bool,
    /// The tool that uploaded it.
    pub(super) source: &'static str,
}

#[derive(Clone)]
pub(in crate::cloudflare::products) struct Script {
    pub(super) name: String,
    /// The immutable ID. A Worker that is deleted and uploaded again gets a new one.
    pub(super) tag: String,
    pub(super) version: Version,
    /// The last version that was uploaded without being deployed.
    pub(super) undeployed: Option<Version>,
    /// An object with the settings that are not versioned: Logpush, observability, tags and tail consumers.
    pub(super) settings: Value,
    pub(super) schedules: Vec<Schedule>,
    pub(super) is_on_workers_dev: bool,
    pub(super) has_previews: bool,
    pub(in crate::cloudflare::products) created: Timestamp,
    pub(super) modified: Timestamp,
}

impl Script {
    /// Moves `modified_on`, by at least the microsecond that the API shows, even if virtual time stands still.
    pub(super) fn touch(&mut self, now: Timestamp) {
        self.modified = now.max(self.modified + SignedDuration::from_micros(1));
    }

    /// Its entry in the list of Workers.
    pub(super) fn entry(&self) -> Value {
        let Version { id, code, runtime, has_assets, source, .. } = &self.version;
        let entry = json!({
            "id": self.name,
            "tag": self.tag,
            "etag": code.etag,
            "deployment_id": id.replace('-', ""),
            "created_on": stamp(self.created),
            "modified_on": stamp(self.modified),
            "handlers": code.handlers,
            "has_assets": has_assets,
            "has_modules": code.is_module,
            "last_deployed_from": source,
        });
        overlaid(entry, &[runtime, &self.settings])
    }

    /// Its settings. The bindings are reversed, because the API does not keep the order of the upload.
    pub(super) fn all_settings(&self) -> Value {
        let bindings: Value = self.version.bindings.iter().rev().map(bindings::redacted).collect();
        overlaid(json!({ "bindings": bindings }), &[&self.version.runtime, &self.settings])
    }
}

/// Copies the members of other objects into one.
fn overlaid(mut object: Value, others: &[&Value]) -> Value {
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
        let mut json = overlaid(self.entry(), &[&self.all_settings()]);
        json["schedules"] = self.schedules.iter().map(|schedule| schedule.cron.as_str()).collect();
        json
    }

    fn view(&self) -> Value {
        let Version { code, bindings, .. } = &self.version;
        let mut bindings = bindings.clone();
        bindings.sort_by(|a, b| a["name"].as_str().cmp(&b["name"].as_str()));
        let mut view = self.json();
        view["bindings"] = bindings.into();
        view[code.entry_field()] = code.entry.as_str().into();
        view["modules"] =
            code.modules.iter().map(|(name, part)| (name, dashboard::module_json(part))).collect();
        view
    }
}
