//! Writes and reads the name of a token, which says whose it is: `kflare NAMESPACE/NAME [ORIGIN.CLUSTER.RESOURCE.SERIAL]`.

use kinds::hash::short_hash;
use kinds::json::text;
use model::Member;
use serde_json::Value;

/// The characters before the tag. Cloudflare allows 120 in all, and the tag takes up to 64.
const READABLE_MAX: usize = 56;

/// The part of a name that is in brackets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tag {
    /// A hash of the owner ID, the namespace and the name, which a rebuilt cluster has too.
    origin: String,
    /// A hash of the CloudflareAccount's UID, which tells clusters apart even without an owner ID.
    pub(super) cluster: String,
    /// A hash of the resource's UID.
    resource: String,
    /// Counts the resource's tokens, so that their names differ.
    pub(super) serial: u32,
}

impl Tag {
    /// Returns the tag for one of the member's tokens.
    pub(super) fn new(member: &Member, serial: u32) -> Self {
        let hash = |parts: &[&str]| short_hash(parts.iter().map(|part| part.as_bytes()));
        let metadata = &member.object.metadata;
        let owner = member.registry.as_ref().map_or("", |registry| &registry.identity.owner);
        Self {
            origin: hash(&[owner, &metadata.namespace, &metadata.name]),
            cluster: hash(&[member.related.account.found().map_or("", |account| &account.metadata.uid)]),
            resource: hash(&[&metadata.uid, &metadata.namespace, &metadata.name]),
            serial,
        }
    }

    /// Reads the tag of a token, if kflare made it.
    pub(super) fn of(token: &Value) -> Option<Self> {
        let (_, tag) = text(token, "name").strip_suffix(']')?.rsplit_once(" [")?;
        let [origin, cluster, resource, serial] = Vec::from_iter(tag.split('.')).try_into().ok()?;
        let (origin, cluster, resource) = (origin.to_owned(), cluster.to_owned(), resource.to_owned());
        Some(Self { origin, cluster, resource, serial: serial.parse().ok()? })
    }

    /// Whether both are of one resource, or of resources that have taken each other's place.
    pub(super) fn is_related(&self, other: &Self) -> bool {
        self.resource == other.resource || self.origin == other.origin
    }
}

/// Returns the name for one of the member's tokens.
pub(super) fn of(member: &Member, serial: u32) -> String {
    let readable: String = format!("kflare {}", member.object.key()).chars().take(READABLE_MAX).collect();
    let Tag { origin, cluster, resource, .. } = Tag::new(member, serial);
    format!("{readable} [{origin}.{cluster}.{resource}.{serial}]")
}

/// Returns the serial number of a token that was made for this very resource.
pub(super) fn serial(member: &Member, token: &Value) -> Option<u32> {
    Tag::of(token).filter(|tag| tag.resource == Tag::new(member, 0).resource).map(|tag| tag.serial)
}
