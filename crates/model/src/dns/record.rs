//! Defines the live and the desired state of a DNS record.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::items::Items;
use jiff::Timestamp;
use kinds::hooks::dns_record::coexistence::excludes;
pub use kinds::hooks::dns_record::coexistence::is_address;
use kinds::hooks::domain_name::canonical;
use kinds::names::routing::{RECORD_KIND, TUNNEL_DOMAIN};
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value, json};

use super::permit::Holder;
use crate::resources::Resources;
use crate::{Claim, remove};

/// The content of a CNAME to this tunnel.
#[must_use]
pub fn tunnel_target(id: &str) -> String {
    format!("{}.{TUNNEL_DOMAIN}", id.to_ascii_lowercase())
}

/// A DNS record as listed by Cloudflare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveRecord {
    /// The record ID in Cloudflare.
    pub id: String,
    /// The record type, such as `CNAME` or `TXT`.
    pub kind: String,
    /// The fully qualified name, in lower case.
    pub name: String,
    /// The content as returned by Cloudflare.
    pub content: String,
    /// Whether traffic is proxied through Cloudflare.
    pub proxied: bool,
    /// The TTL in seconds, where 1 means automatic.
    pub ttl: u64,
    /// The comment, or an empty string.
    pub comment: String,
    /// The tags, each as `name:value`.
    pub tags: BTreeSet<String>,
    /// The priority of an MX or SRV record.
    pub priority: Option<u16>,
    /// When the record was created. An update does not change that.
    pub created: Option<Timestamp>,
    /// Whether a DNSRecord resource manages this record. If so, it is never modified for another writer.
    pub is_claimed: bool,
    /// Whether a Cloudflare product has created the record, and lets nobody else change it.
    pub is_read_only: bool,
}

/// The fields of a listed record that are of use, whatever their types. The others are not parsed.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Listed {
    id: Value,
    r#type: Value,
    name: Value,
    content: Value,
    proxied: Value,
    ttl: Value,
    comment: Value,
    tags: Value,
    priority: Value,
    created_on: Value,
    meta: Value,
}

impl LiveRecord {
    /// Parses an item of a zone's record list. Returns `None` if it has no ID, type or name.
    #[must_use]
    pub fn read<'de>(item: impl Deserializer<'de>, is_claimed: bool) -> Option<Self> {
        let item = Listed::deserialize(item).ok()?;
        let text = |value| if let Value::String(text) = value { Some(text) } else { None };
        let tags = item.tags.as_array().into_iter().flatten();
        Some(Self {
            id: text(item.id)?,
            kind: text(item.r#type)?,
            name: item.name.as_str()?.to_ascii_lowercase(),
            content: text(item.content).unwrap_or_default(),
            proxied: item.proxied == true,
            ttl: item.ttl.as_u64().unwrap_or(1),
            comment: text(item.comment).unwrap_or_default(),
            tags: tags.filter_map(Value::as_str).map(str::to_owned).collect(),
            priority: item.priority.as_u64().and_then(|it| it.try_into().ok()),
            created: item.created_on.as_str().and_then(|time| time.parse().ok()),
            is_claimed,
            is_read_only: item.meta["read_only"] == true,
        })
    }

    pub fn is_address(&self) -> bool {
        is_address(&self.kind)
    }

    /// Quotes the content for a message. That of a DNSRecord may come from a Secret.
    pub fn shown_content(&self) -> String {
        if self.is_claimed {
            "that of a DNSRecord".to_owned()
        } else {
            format!("{:?}", self.content.trim_matches('"'))
        }
    }

    /// Returns the DNSRecord or product that holds this very record, if any.
    pub const fn holder(&self) -> Option<Holder<'static>> {
        if self.is_claimed {
            Some(Holder::Record)
        } else if self.is_read_only {
            Some(Holder::Product)
        } else {
            None
        }
    }

    /// The ID of the tunnel that the record points at, if any.
    #[must_use]
    pub fn tunnel(&self) -> Option<String> {
        let target = self.content.to_ascii_lowercase();
        let target = target.strip_suffix('.').unwrap_or(&target);
        let id = target.strip_suffix(TUNNEL_DOMAIN)?.strip_suffix('.')?;
        Some(id.to_owned())
    }
}

/// Returns true if a record of one type takes the place of a record of the other, so that only one writer can have them.
///
/// A delegation excludes other records too, but it never replaces them and they never replace it.
pub fn collide(one: &str, other: &str) -> bool {
    one == other || (![one, other].contains(&"NS") && excludes(one, other, false))
}

/// Parses one record, given the claims of DNSRecords by ID.
pub fn parse_record(item: &Value, claims: &BTreeMap<String, Vec<Claim>>) -> Option<LiveRecord> {
    let mut record = LiveRecord::read(item, false)?;
    complete(&mut record, claims);
    Some(record)
}

fn complete(record: &mut LiveRecord, claims: &BTreeMap<String, Vec<Claim>>) {
    record.is_claimed = claims.contains_key(&record.id);
    if !record.name.is_ascii() {
        record.name = canonical(&record.name);
    }
}

/// Parses the listed records, and flags those that a DNSRecord manages.
pub fn parse_records(listed: &Items, resources: &dyn Resources) -> Vec<LiveRecord> {
    let read = |at| LiveRecord::read(&mut serde_json::Deserializer::from_str(listed.text(at)?), false);
    let mut live: Vec<LiveRecord> = (0..listed.len()).filter_map(read).collect();
    let claims = resources.claims(RECORD_KIND, &live.iter().map(|record| &*record.id).collect::<Vec<_>>());
    for record in &mut live {
        complete(record, &claims);
    }
    live
}

/// The desired state of a DNS record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesiredRecord {
    /// The record type.
    pub kind: &'static str,
    /// The fully qualified name.
    pub name: String,
    /// The record content.
    pub content: String,
    /// Whether traffic is proxied through Cloudflare.
    pub proxied: bool,
    /// The comment. `None` leaves the existing comment unchanged.
    pub comment: Option<String>,
    /// The tags. `None` leaves the existing tags unchanged.
    pub tags: Option<BTreeSet<String>>,
    /// The `ttl`, `priority` or `data`, which only a DNSPublisher sets.
    pub other: Map<String, Value>,
}

/// The automatic TTL, used for both the CNAME and the ownership TXT record.
const TTL: u64 = 1;

impl DesiredRecord {
    /// The body of the create request.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let mut body = json!({
            "type": self.kind, "name": self.name, "content": self.content, "proxied": self.proxied, "ttl": TTL,
        });
        if let Some(comment) = &self.comment {
            body["comment"] = json!(comment);
        }
        if let Some(tags) = &self.tags {
            body["tags"] = json!(tags);
        }
        self.other.iter().for_each(|(field, value)| body[field] = value.clone());
        if self.other.contains_key("data") {
            remove(&mut body, "/content");
        }
        body
    }

    /// Like [`Self::difference`] for the same content, but a TTL that is not set stays unless the record gets proxied.
    pub fn changes(&self, live: &LiveRecord) -> Map<String, Value> {
        let mut fields = self.difference(live, true);
        fields.retain(|field, _| field != "ttl" || self.proxied);
        let ttl = self.other.get("ttl").filter(|it| **it != live.ttl);
        fields.extend(ttl.map(|it| ("ttl".to_owned(), it.clone())));
        fields
    }

    /// Returns the fields to patch in the live record. The caller compares the contents and passes the result as
    /// `same_content`.
    pub fn difference(&self, live: &LiveRecord, same_content: bool) -> Map<String, Value> {
        let mut fields = Map::new();
        let mut differs = |name: &str, value: Value| drop(fields.insert(name.to_owned(), value));
        if live.name != self.name {
            differs("name", json!(self.name));
        }
        if !same_content {
            differs("content", json!(self.content));
        }
        if live.proxied != self.proxied {
            differs("proxied", json!(self.proxied));
        }
        if live.ttl != TTL {
            differs("ttl", json!(TTL));
        }
        if let Some(comment) = self.comment.as_ref().filter(|comment| **comment != live.comment) {
            differs("comment", json!(comment));
        }
        if let Some(tags) = self.tags.as_ref().filter(|tags| normalized(tags) != normalized(&live.tags)) {
            differs("tags", json!(tags));
        }
        fields
    }
}

/// Tags as Cloudflare compares them: names are case-insensitive, and a missing value is empty.
fn normalized(tags: &BTreeSet<String>) -> BTreeSet<(String, &str)> {
    let parts = tags.iter().map(|tag| tag.split_once(':').unwrap_or((tag, "")));
    parts.map(|(name, value)| (name.to_ascii_lowercase(), value)).collect()
}
