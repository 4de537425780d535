//! Remembers which names of a zone resolved when it was last listed, so that a failed sync can name the hosts that it leaves
//! without a record.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use super::LiveRecord;
use super::host::covering;

/// The sorted hashes of the names with an address record. The names themselves would take ten times the memory.
#[derive(Clone, Debug)]
pub struct ListedAddresses(Box<[u64]>);

fn hash(name: &str) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(name)
}

impl ListedAddresses {
    pub fn of(live: &[LiveRecord]) -> Self {
        let addresses = live.iter().filter(|record| record.is_address());
        let mut hashes = Vec::from_iter(addresses.map(|record| hash(&record.name)));
        hashes.sort_unstable();
        Self(hashes.into())
    }

    /// Whether the host, or a wildcard above it, had an address record.
    pub fn resolves(&self, host: &str) -> bool {
        covering(host).any(|name| self.0.binary_search(&hash(&name)).is_ok())
    }
}
