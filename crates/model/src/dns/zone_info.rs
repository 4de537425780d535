//! Reads what matters about a zone from Cloudflare's list of zones.

use cf_api::items::Items;
use kinds::hooks::domain_name::canonical;
use kinds::json::{as_items, as_text};
use serde_json::Value;

use crate::dns::zone::Zone;

/// A Cloudflare zone and its plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZoneInfo {
    pub zone: Zone,
    /// The zone's Cloudflare plan, which limits batch size and comment length.
    pub plan: String,
    pub inactive: Option<InactiveZone>,
}

/// A zone that Cloudflare does not proxy.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct InactiveZone {
    /// Its name.
    pub name: String,
    /// Whether it is paused. Otherwise its setup is not finished.
    pub is_paused: bool,
    /// The warning for its hosts.
    pub warning: String,
}

impl ZoneInfo {
    /// Parses a list of zones. It can have several of one name: the last gets the records, and the others are only
    /// cleaned up.
    pub fn parse(listed: &Items) -> Vec<Self> {
        let mut listed: Vec<Value> = listed.iter().collect();
        listed.sort_by_key(|item| {
            (item["status"] == "active", item["status"] != "moved", item["id"].to_string())
        });
        listed.iter().filter_map(zone_info).collect()
    }

    /// Whether records can have tags. Cloudflare rejects a tagged record in a Free zone.
    pub fn allows_tags(&self) -> bool {
        self.plan != "free"
    }
}

fn zone_info(item: &Value) -> Option<ZoneInfo> {
    // Cloudflare lists an international zone in Unicode, while hosts are in punycode.
    let zone = Zone { id: item["id"].as_str()?.to_owned(), name: canonical(item["name"].as_str()?) };
    Some(ZoneInfo {
        inactive: inactive(&zone.name, item),
        zone,
        plan: as_text(&item["plan"]["legacy_id"]).to_owned(),
    })
}

fn inactive(name: &str, item: &Value) -> Option<InactiveZone> {
    let servers: Vec<&str> = as_items(&item["name_servers"]).iter().filter_map(Value::as_str).collect();
    let (state, fix) = match item["status"].as_str()? {
        "active" if item["paused"] == true => ("paused", "resume it in Cloudflare".to_owned()),
        "active" => return None,
        status if servers.is_empty() || item["type"] == "partial" => {
            (status, "finish its setup in Cloudflare".to_owned())
        }
        status => (status, format!("set its name servers at the registrar to {}", servers.join(", "))),
    };
    Some(InactiveZone {
        name: name.to_owned(),
        is_paused: item["status"] == "active",
        warning: format!("zone {name:?} is {state}, so visitors do not reach the tunnel; {fix}"),
    })
}
