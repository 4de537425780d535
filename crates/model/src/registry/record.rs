//! Parses and renders the registry's TXT records. `docs/reference/registry.md` specifies the format.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cf_api::items::Items;
use jiff::Timestamp;
use serde_json::Value;

use super::entry::{ENTRY_BYTES, Entry};
use crate::limits::REGISTRY_NAME_MAX;

/// The version of the format.
const VERSION: &str = "1";

/// The maximum length of one string in a TXT record (RFC 1035, section 3.3).
const STRING_BYTES_MAX: usize = 255;

const MALFORMED: &str = "is malformed; delete it in Cloudflare";

/// Returns true if text can name an owner or a cluster. Other characters would have a meaning in a record or in a shell.
#[must_use]
pub fn is_valid_name(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    text.len() <= REGISTRY_NAME_MAX
        && text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text.bytes().all(is_allowed)
}

/// Returns a warning if these DNS records of a zone show a registry that the operator does not use. `own_zone` has its own
/// registry, if it has an owner ID.
#[must_use]
pub fn ignored_warning(records: &Items, own_zone: Option<&str>) -> Option<String> {
    const LABEL: &str = "._kflare.";
    let candidates = (0..records.len()).filter(|at| records.text(*at).is_some_and(|it| it.contains(LABEL)));
    let found = candidates.filter_map(|at| {
        let RegistryRecord { name, content, .. } = RegistryRecord::parse(&records.get(at)?);
        Some((name.split_once(LABEL)?.1.to_owned(), content.ok()?.owner))
    });
    let (zone, owner) =
        found.filter(|(zone, _)| own_zone.is_none_or(|own| !own.eq_ignore_ascii_case(zone))).min()?;
    if let Some(own_zone) = own_zone {
        return Some(format!(
            "zone {zone} has the ownership registry of owner {owner}, but this operator uses the one in zone {own_zone}, and so \
             may delete what other clusters hold; give every cluster the same --registry-zone (chart: registryZone)"
        ));
    }
    Some(format!(
        "zone {zone} has the ownership registry of owner {owner}, but this operator has no owner ID, and so may delete what \
         other clusters hold; set --owner-id and --registry-zone (chart: ownerID and registryZone)"
    ))
}

/// One TXT record of the registry, named `NUMBER.CLUSTER_ID._kflare.ZONE`.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct RegistryRecord {
    pub(super) id: String,
    pub(super) name: String,
    /// The error says why the record cannot be parsed, and follows its name in a message.
    pub(super) content: Result<Content, &'static str>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Content {
    pub(super) owner: String,
    pub(super) cluster: String,
    pub(super) alive: Timestamp,
    pub(super) header: Option<Header>,
    pub(super) entries: Vec<Entry>,
}

/// The fields that only a cluster's first record has. A release without standbys does not write them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Header {
    /// The value of `--cluster-priority`.
    pub priority: i32,
    /// When the cluster first registered.
    pub since: Timestamp,
    /// Since when it has been in touch with the registry without a gap.
    pub up: Timestamp,
    /// A hash of the entries in all of its records.
    pub(super) digest: u64,
    /// The value of `--failover`. `None` if the cluster runs a release in which only the CNAMEs of routes fail over.
    pub fails_over: Option<bool>,
}

impl Header {
    fn from_fields(fields: &BTreeMap<&str, &str>) -> Option<Self> {
        Some(Self {
            priority: fields.get("priority")?.parse().ok()?,
            since: fields.get("since")?.parse().ok()?,
            up: fields.get("up")?.parse().ok()?,
            digest: u64::from_str_radix(fields.get("digest")?, 16).ok()?,
            fails_over: fields.get("failover").and_then(|value| value.parse().ok()),
        })
    }
}

impl RegistryRecord {
    /// Parses a record as Cloudflare returns it.
    pub(super) fn parse(record: &Value) -> Self {
        let name = record["name"].as_str().unwrap_or_default();
        // A record that a dry run has only simulated has no ID.
        let id = record["id"].as_str().unwrap_or(name);
        let content = Content::parse(record["content"].as_str().unwrap_or_default());
        Self { id: id.to_owned(), name: name.to_owned(), content }
    }

    pub(super) fn number(&self) -> &str {
        self.name.split('.').next().unwrap_or_default()
    }

    pub(super) fn is_first(&self) -> bool {
        self.number() == "1"
    }

    pub(super) fn cluster_id(&self) -> &str {
        self.name.split('.').nth(1).unwrap_or_default()
    }
}

impl Content {
    fn parse(text: &str) -> Result<Self, &'static str> {
        let text = text.replace(['"', ' '], "");
        let fields: BTreeMap<&str, &str> =
            text.split(';').filter_map(|field| field.split_once('=')).collect();
        match fields.get("kflare").copied() {
            Some(VERSION) => Self::from_fields(&fields).ok_or(MALFORMED),
            Some(_) => Err("has a newer format; upgrade kflare"),
            None => Err(MALFORMED),
        }
    }

    fn from_fields(fields: &BTreeMap<&str, &str>) -> Option<Self> {
        let (owner, cluster) = (*fields.get("owner")?, *fields.get("cluster")?);
        if !is_valid_name(owner) || !is_valid_name(cluster) {
            return None;
        }
        let bytes = STANDARD.decode(fields.get("entries")?).ok()?;
        Some(Self {
            owner: owner.to_owned(),
            cluster: cluster.to_owned(),
            alive: fields.get("alive")?.parse().ok()?,
            header: Header::from_fields(fields),
            entries: bytes.chunks(ENTRY_BYTES).map(Entry::decode).collect::<Option<_>>()?,
        })
    }

    pub(super) fn render(&self) -> String {
        let Self { owner, cluster, alive, header, entries } = self;
        let header = header.map_or_else(String::new, |Header { priority, since, up, digest, fails_over }| {
            let failover = fails_over.map(|value| format!("failover={value};")).unwrap_or_default();
            format!("priority={priority};since={since:.0};up={up:.0};digest={digest:016x};{failover}")
        });
        let entries = STANDARD.encode(Vec::from_iter(entries.iter().flat_map(|entry| entry.encode())));
        let text = format!(
            "kflare={VERSION};owner={owner};cluster={cluster};alive={alive:.0};{header}entries={entries}"
        );
        let strings = text.as_bytes().chunks(STRING_BYTES_MAX).map(String::from_utf8_lossy);
        format!("\"{}\"", Vec::from_iter(strings).join("\" \""))
    }
}
