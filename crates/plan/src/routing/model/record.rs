//! Defines the live and desired DNS records of route hosts, and the writes that can be applied to them.
//!
//! An update or deletion cannot be constructed without a [`Proof`] that kflare may modify the record.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use cf_api::items::Items;
use kinds::hooks::domain_name::canonical;
use kinds::names::routing::{RECORD_KIND, TUNNEL_DOMAIN};
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value, json};

use super::resources::Resources;
use crate::model::host_proof::{CnameTarget, Ownership, Proof};
use crate::model::remove;

/// The content of a CNAME to this tunnel.
#[must_use]
pub fn tunnel_target(id: &str) -> String {
    format!("{}.{TUNNEL_DOMAIN}", id.to_ascii_lowercase())
}

/// The comment and tags that a route sets for the DNS records of its hosts.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RecordAttributes {
    /// The comment, which replaces the one from the comment template.
    pub comment: Option<String>,
    /// The tags. `None` leaves the existing tags unchanged.
    pub tags: Option<BTreeSet<String>>,
    /// The owner ID of the external-dns whose records may be taken over.
    pub predecessor: Option<String>,
}

impl RecordAttributes {
    /// Takes each attribute that is not set from `other`.
    pub(crate) fn or(&self, other: &Self) -> Self {
        Self {
            comment: self.comment.as_ref().or(other.comment.as_ref()).cloned(),
            tags: self.tags.as_ref().or(other.tags.as_ref()).cloned(),
            predecessor: self.predecessor.as_ref().or(other.predecessor.as_ref()).cloned(),
        }
    }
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
    /// Whether a DNSRecord resource manages this record. If so, it is never modified for a route.
    pub is_claimed: bool,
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
            is_claimed,
        })
    }

    pub(crate) fn is_address(&self) -> bool {
        is_address(&self.kind)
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

/// Whether records of this type decide where a host's requests go.
pub(crate) fn is_address(kind: &str) -> bool {
    ["A", "AAAA", "CNAME"].contains(&kind)
}

/// Parses the listed records, and flags those that a DNSRecord manages.
pub(crate) fn parse_records(listed: &Items, resources: &dyn Resources) -> Vec<LiveRecord> {
    let read = |at| LiveRecord::read(&mut serde_json::Deserializer::from_str(listed.text(at)?), false);
    let mut live: Vec<LiveRecord> = (0..listed.len()).filter_map(read).collect();
    let claims = resources.claims(RECORD_KIND, &live.iter().map(|record| &*record.id).collect::<Vec<_>>());
    for record in &mut live {
        record.is_claimed = claims.contains_key(&record.id);
        if !record.name.is_ascii() {
            record.name = canonical(&record.name);
        }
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
    pub(crate) fn changes(&self, live: &LiveRecord) -> Map<String, Value> {
        let mut fields = self.difference(live, true);
        fields.retain(|field, _| field != "ttl" || self.proxied);
        let ttl = self.other.get("ttl").filter(|it| **it != live.ttl);
        fields.extend(ttl.map(|it| ("ttl".to_owned(), it.clone())));
        fields
    }

    /// Returns the fields to patch in the live record. The caller compares the contents and passes the result as
    /// `same_content`.
    pub(crate) fn difference(&self, live: &LiveRecord, same_content: bool) -> Map<String, Value> {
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

/// One write to a record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordWrite {
    /// Creates a record.
    Create(DesiredRecord),
    /// Updates fields of a record.
    Update {
        /// The record ID.
        id: String,
        /// The record type.
        kind: String,
        /// The record name.
        name: String,
        /// The fields that differ from the live record.
        fields: Map<String, Value>,
        /// The proof that kflare may update the record.
        proof: Proof,
    },
    /// Deletes a record.
    Delete {
        /// The record ID.
        id: String,
        /// The record type.
        kind: String,
        /// The record name.
        name: String,
        /// The proof that kflare may delete the record.
        proof: Proof,
    },
}

impl RecordWrite {
    /// Returns the update of these fields, if there are any.
    pub(crate) fn update(record: &LiveRecord, fields: Map<String, Value>, proof: &Proof) -> Option<Self> {
        let LiveRecord { id, kind, name, .. } = (!fields.is_empty()).then(|| record.clone())?;
        Some(Self::Update { id, kind, name, fields, proof: proof.clone() })
    }

    pub(crate) fn delete(record: &LiveRecord, proof: Proof) -> Self {
        let LiveRecord { id, kind, name, .. } = record.clone();
        Self::Delete { id, kind, name, proof }
    }

    pub(crate) const fn proof(&self) -> Option<&Proof> {
        match self {
            Self::Create(_) => None,
            Self::Update { proof, .. } | Self::Delete { proof, .. } => Some(proof),
        }
    }

    pub(crate) fn name(&self) -> &str {
        match self {
            Self::Create(DesiredRecord { name, .. })
            | Self::Update { name, .. }
            | Self::Delete { name, .. } => name,
        }
    }

    pub(crate) fn effect(&self) -> WriteEffect {
        match self {
            Self::Create(wanted) => WriteEffect::Created { name: wanted.name.as_str().into() },
            Self::Delete { id, .. } => WriteEffect::Deleted { id: id.as_str().into() },
            // Only addresses are compared. Cloudflare reformats TXT contents, and an ownership TXT record changes only
            // together with its address.
            Self::Update { id, kind, fields, .. } => WriteEffect::Updated {
                id: id.as_str().into(),
                address: fields
                    .get("content")
                    .and_then(Value::as_str)
                    .filter(|_| is_address(kind))
                    .map(Box::from),
            },
        }
    }

    /// Describes the write to a user.
    pub(crate) fn summary(&self) -> String {
        match self {
            Self::Create(wanted) => format!("create {} {}", wanted.kind, wanted.name),
            Self::Update { kind, name, fields, .. } => {
                format!(
                    "change {} of {kind} {name}",
                    Vec::from_iter(fields.keys().map(String::as_str)).join(" and ")
                )
            }
            Self::Delete { kind, name, .. } => format!("delete {kind} {name}"),
        }
    }

    /// The sort key for the order in which Cloudflare executes a batch and reports its results.
    pub(crate) const fn batch_order(&self) -> u8 {
        match self {
            Self::Delete { .. } => 0,
            Self::Update { .. } => 1,
            Self::Create(_) => 2,
        }
    }
}

/// Returns a predicate that checks whether the `live` list reflects a completed write, to detect stale lists.
pub(crate) fn reflected_in(live: &[LiveRecord]) -> impl Fn(&WriteEffect) -> bool {
    let by_id = LazyCell::new(|| BTreeMap::from_iter(live.iter().map(|record| (record.id.as_str(), record))));
    let names = LazyCell::new(|| BTreeSet::from_iter(live.iter().map(|record| record.name.as_str())));
    move |effect| match effect {
        WriteEffect::Created { name } => names.contains(&**name),
        WriteEffect::Deleted { id } => !by_id.contains_key(&**id),
        WriteEffect::Updated { id, address } => {
            by_id.get(&**id).is_some_and(|record| address.as_ref().is_none_or(|it| **it == record.content))
        }
    }
}

/// The part of a [`RecordWrite`] by which a later list is known to include it.
#[derive(Clone, Debug)]
pub(crate) enum WriteEffect {
    Created { name: Box<str> },
    Updated { id: Box<str>, address: Option<Box<str>> },
    Deleted { id: Box<str> },
}

impl fmt::Display for Ownership {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Record(id) => write!(f, "owned through TXT record {id}"),
            Self::LegacyComment => write!(f, "has the comment of STRRL's ingress controller"),
        }
    }
}

impl fmt::Display for Proof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unneeded(ownership, CnameTarget::Ours(id)) => write!(f, "{ownership}, points at {id}"),
            Self::Unneeded(ownership, CnameTarget::Deleted(id)) => {
                write!(f, "{ownership}, points at deleted tunnel {id}")
            }
            Self::Owned(ownership) => ownership.fmt(f),
            Self::OwnerRecord => write!(f, "names a managed tunnel"),
            Self::PointsAtManagedTunnel => write!(f, "points at a managed tunnel"),
            Self::Adoption(key) => write!(f, "adopted by {key}"),
        }
    }
}

impl fmt::Display for RecordWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Create(wanted) => write!(f, "create {}", wanted.to_json()),
            Self::Update { id, kind, name, fields, proof } => {
                write!(f, "update {id} {kind} {name} {} ({proof})", Value::Object(fields.clone()))
            }
            Self::Delete { id, kind, name, proof } => write!(f, "delete {id} {kind} {name} ({proof})"),
        }
    }
}
