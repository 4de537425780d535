//! Defines how the holders of shared hosts are stored on kflare's Lease.

use std::collections::BTreeMap;

use kinds::names::HOST_HOLDERS;
use model::limits::HOST_HOLDERS_MAX;
use serde_json::Value;

use crate::tunnel::host_ownership::{SharedHosts, StoredHolders};

#[derive(Debug, Default)]
pub(crate) struct RouteHolders {
    pub(crate) stored: StoredHolders,
    /// Whether the Lease has been read. After that, the holders in memory are the newer ones.
    pub(crate) is_loaded: bool,
    /// The shared hosts for which the zones were last queued.
    pub(super) announced: SharedHosts,
}

impl RouteHolders {
    /// Reads the annotations of the Lease.
    pub(crate) fn load(&mut self, annotations: &Value) -> Result<(), String> {
        self.load_value(annotations[HOST_HOLDERS].as_str())
    }

    /// Reads the value of the annotation.
    pub(super) fn load_value(&mut self, value: Option<&str>) -> Result<(), String> {
        self.stored = serde_json::from_str(value.unwrap_or("{}")).map_err(|error| {
            format!("annotation {HOST_HOLDERS} of kflare's Lease is malformed: {error}; correct or remove it")
        })?;
        self.is_loaded = true;
        Ok(())
    }

    /// The value for the Lease.
    pub(crate) fn annotation(&self) -> Option<String> {
        let first = BTreeMap::from_iter(self.stored.iter().take(HOST_HOLDERS_MAX));
        if first.is_empty() { None } else { serde_json::to_string(&first).ok() }
    }
}
