//! Simulated tunnel connectors: records that represent cloudflared processes and their connections.
//!
//! No process runs. Tests connect and disconnect them through the methods in `direct`.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::object::uuid_of;
use crate::cloudflare::state::stamp;

/// Reports of users: a tunnel cannot be deleted for some half a minute after its last connection dropped.
const TRACKED_FOR: SignedDuration = SignedDuration::from_secs(30);

/// What the connectors of this world say of themselves.
const VERSION: &str = "2026.10.0";
const ARCHITECTURE: &str = "linux_amd64";
const FEATURES: [&str; 3] = ["allow_remote_config", "serialized_headers", "support_datagram_v2"];
const ADDRESS: &str = "198.51.100.7";
/// Cloudflared takes two places, and two machines in each.
const PLACES: [&str; 4] = ["fra03", "ams01", "fra07", "ams04"];

/// A time in which a tunnel had connections.
#[derive(Debug, Clone)]
pub(super) struct Span {
    pub(super) since: Timestamp,
    /// None: still.
    pub(super) until: Option<Timestamp>,
}

impl Span {
    pub(super) fn holds(&self, at: Timestamp) -> bool {
        self.since <= at && self.until.is_none_or(|until| at < until)
    }
}

/// One process.
#[derive(Debug, Clone)]
pub(super) struct Connector {
    pub(super) id: String,
    pub(super) run_at: Timestamp,
    pub(super) connections: usize,
    /// None while its connections stand.
    pub(super) dropped_at: Option<Timestamp>,
    /// The configuration version that it stays at. With `None`, it applies every version at once.
    pub(super) applied_version: Option<i64>,
}

impl Connector {
    pub(super) fn is_tracked(&self, now: Timestamp) -> bool {
        self.dropped_at.is_none_or(|dropped| now.duration_since(dropped) < TRACKED_FOR)
    }

    /// As the API answers it; `config_version` is the tunnel's.
    pub(super) fn object(&self, config_version: u64) -> Value {
        let mut object = json!({
            "id": self.id,
            "arch": ARCHITECTURE,
            "ha_status": null,
            "conns": self.connection_objects(),
            "features": FEATURES,
            "run_at": stamp(self.run_at),
            "version": VERSION,
        });
        if let Some(version) = self.applied_version {
            object["config_version"] = version.into();
        } else if config_version > 0 {
            object["config_version"] = config_version.into();
        }
        object
    }

    /// Its connections, as the API answers them.
    pub(super) fn connection_objects(&self) -> Vec<Value> {
        let object = |(at, place): (usize, &&str)| {
            let id = uuid_of(&crate::cloudflare::state::digest_of(&[self.id.as_bytes(), &at.to_be_bytes()]));
            json!({
                "id": id,
                "uuid": id,
                "client_id": self.id,
                "client_version": VERSION,
                "colo_name": place,
                "is_pending_reconnect": false,
                "opened_at": stamp(self.run_at),
                "origin_ip": ADDRESS,
            })
        };
        PLACES.iter().cycle().take(self.connections).enumerate().map(object).collect()
    }
}
