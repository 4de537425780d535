//! Defines [`Entry`], one line of the registry, and its binary form.

use std::collections::BTreeSet;

use sha2::{Digest as _, Sha256};

/// The size of an encoded entry: two hashes of 64 bits, a hash of 20 bits and four flags.
pub(super) const ENTRY_BYTES: usize = 19;

/// The bits of [`Entry::name`]. It only tells apart a namespace's resources that could have the same object.
const NAME_BITS: u32 = 20;

/// The bits of the four flags, which come before the name.
const ROLE_MASK: u32 = 0b0011;
const TAKEN_FLAG: u32 = 0b0100;
const ROUTE_FLAG: u32 = 0b1000;

/// How a cluster holds an object.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// It manages an object that kflare did not create.
    #[default]
    Adopted,
    /// It manages an object that kflare created.
    Created,
    /// It only relies on the object, so another owner may manage it.
    Refers,
}

/// States that a cluster holds an object. It consists of hashes, because DNS is public.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The object.
    pub object: u64,
    /// The resource's kind and namespace. For a route, its tunnel or zone.
    pub holder: u64,
    /// The resource's name. For a rule or a host, its tunnel.
    pub name: u32,
    /// How the object is held.
    pub role: Role,
    /// Whether the object was taken from another owner, which must then let go.
    pub is_taken: bool,
    /// Whether routes hold the object, and not a resource.
    pub is_route: bool,
}

impl Entry {
    /// Returns true unless the holder only refers to the object.
    pub fn manages(&self) -> bool {
        self.role != Role::Refers
    }

    /// The `holder` and `name`, which together identify a resource.
    #[must_use]
    pub const fn resource(&self) -> (u64, u32) {
        (self.holder, self.name)
    }

    /// The same entry, for a holder that only refers to the object.
    pub const fn referring(self) -> Self {
        Self { role: Role::Refers, is_taken: false, ..self }
    }

    pub(super) fn encode(self) -> impl Iterator<Item = u8> {
        let mut flags = self.role as u32;
        if self.is_taken {
            flags |= TAKEN_FLAG;
        }
        if self.is_route {
            flags |= ROUTE_FLAG;
        }
        let [_, tail @ ..] = (flags << NAME_BITS | self.name).to_be_bytes();
        self.object.to_be_bytes().into_iter().chain(self.holder.to_be_bytes()).chain(tail)
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let (object, rest) = bytes.split_first_chunk()?;
        let (holder, &[first, second, third]) = rest.split_first_chunk()? else { return None };
        let tail = u32::from_be_bytes([0, first, second, third]);
        let flags = tail >> NAME_BITS;
        let role = match flags & ROLE_MASK {
            0 => Role::Adopted,
            1 => Role::Created,
            2 => Role::Refers,
            _ => return None,
        };
        Some(Self {
            object: u64::from_be_bytes(*object),
            holder: u64::from_be_bytes(*holder),
            name: tail & ((1 << NAME_BITS) - 1),
            role,
            is_taken: flags & TAKEN_FLAG != 0,
            is_route: flags & ROUTE_FLAG != 0,
        })
    }
}

/// Returns the entries for one object. They are adjacent, because entries are sorted by their object first.
pub(super) fn for_object(entries: &BTreeSet<Entry>, object: u64) -> impl Iterator<Item = &Entry> {
    entries.range(Entry { object, ..Entry::default() }..).take_while(move |entry| entry.object == object)
}

/// Returns the first 64 bits of the SHA-256 hash of the parts, each of which is followed by a zero byte.
pub(super) fn hash<'p>(parts: impl IntoIterator<Item = &'p str>) -> u64 {
    let hasher =
        parts.into_iter().fold(Sha256::new(), |hasher, part| hasher.chain_update(part).chain_update([0]));
    hasher.finalize().first_chunk().map_or(0, |bytes| u64::from_be_bytes(*bytes))
}

/// Returns the first 64 bits of the SHA-256 hash of the encoded entries.
pub(super) fn digest(entries: &BTreeSet<Entry>) -> u64 {
    let bytes = Vec::from_iter(entries.iter().flat_map(|entry| entry.encode()));
    Sha256::digest(bytes).first_chunk().map_or(0, |bytes| u64::from_be_bytes(*bytes))
}

/// Shortens a hash for [`Entry::name`]. The result is never zero, which marks the entries of a tunnel itself.
pub(super) fn short(hash: u64) -> u32 {
    ((hash >> (u64::BITS - NAME_BITS)) as u32).max(1)
}
