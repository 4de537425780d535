//! Defines how a DNSPublisher's status marks the hosts that are down. It has room for a hash of each, but not for each problem.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use kinds::Resource;
use serde_json::Value;

use super::published::{HASH_BYTES, hash};
use crate::limits::DOWN_HASHES_MAX;
use crate::published::Problem;
use crate::{MemberId, remove};

const FIELD: &str = "hostsDown";

/// The hosts that a publisher has called down.
pub struct HostsDown(BTreeSet<[u8; HASH_BYTES]>);

impl HostsDown {
    /// Reads a DNSPublisher's status. `None` if it has no problem, or if an earlier release has written it.
    #[must_use]
    pub fn of(publisher: &Resource) -> Option<Self> {
        let bytes = STANDARD.decode(publisher.status[FIELD].as_str()?).ok()?;
        Some(Self(bytes.as_chunks().0.iter().copied().collect()))
    }

    /// Whether a host of an object is down. `None` if too many are to know that.
    #[must_use]
    pub fn has(&self, object: &MemberId, host: &str) -> Option<bool> {
        let is_listed = self.0.contains(&hash(&[&object.to_string(), host]));
        (is_listed || self.0.len() < DOWN_HASHES_MAX).then_some(is_listed)
    }

    pub fn record(problems: &[Problem], status: &mut Value) {
        if problems.is_empty() {
            return drop(remove(status, &format!("/{FIELD}")));
        }
        let down = problems.iter().filter(|problem| problem.is_down);
        let hashes = down.filter_map(|it| Some(hash(&[&it.object.as_ref()?.to_string(), &it.host])));
        let bytes = Vec::from_iter(BTreeSet::from_iter(hashes).into_iter().take(DOWN_HASHES_MAX).flatten());
        status[FIELD] = STANDARD.encode(bytes).into();
    }
}
