//! Summarizes the cached resources for metrics.

use std::collections::{BTreeMap, BTreeSet};

use kinds::{Kind, Reason, Resource};
use model::{CredId, MemberId};
use serde_json::Value;

use super::{Cache, object};

/// The status and reason of a `Ready` condition. Any client can write a status, so both are reduced to known values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Readiness {
    ready: Option<bool>,
    reason: KnownReason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum KnownReason {
    Unset,
    Known(Reason),
    Other,
}

impl Readiness {
    pub(super) fn of(resource: &Resource) -> Self {
        let ready = match resource.ready() {
            Some("True") => Some(true),
            Some("False") => Some(false),
            _ => None,
        };
        let name = resource.condition().and_then(|condition| condition.get("reason")).and_then(Value::as_str);
        let reason = name.map_or(KnownReason::Unset, |name| {
            Reason::named(name).map_or(KnownReason::Other, KnownReason::Known)
        });
        Self { ready, reason }
    }

    /// Returns the condition's status, which is `Unknown` if there is no condition yet.
    #[must_use]
    pub const fn status(self) -> &'static str {
        match self.ready {
            Some(true) => "True",
            Some(false) => "False",
            None => "Unknown",
        }
    }

    /// Returns the condition's reason: empty if there is none, and `Other` if it is not one of kflare's.
    #[must_use]
    pub const fn reason(self) -> &'static str {
        match self.reason {
            KnownReason::Unset => "",
            KnownReason::Known(reason) => reason.name(),
            KnownReason::Other => "Other",
        }
    }
}

impl Cache {
    /// Counts the resources by kind and readiness, without parsing them. Kinds that are still being listed are omitted.
    #[must_use]
    pub fn census(&self) -> BTreeMap<(&'static str, Readiness), usize> {
        let mut census = BTreeMap::new();
        for store in self.stores.values().filter(|store| store.synced) {
            for row in store.rows.values() {
                *census.entry((store.kind.name, row.readiness)).or_default() += 1;
            }
        }
        census
    }

    /// Returns what Cloudflare's probes have found, for each resource whose status has that.
    pub(crate) fn health(&self) -> Vec<(MemberId, bool)> {
        let all = self.kinds().filter(|kind| kind.has_health).flat_map(|kind| self.all(kind.name));
        let is_healthy = |id: &MemberId| self.get(id.kind, &id.key).found()?.status["healthy"].as_bool();
        all.filter_map(|id| is_healthy(&id).map(|is_healthy| (id, is_healthy))).collect()
    }

    /// Returns the resources whose reason may end when another cluster of this owner changes what it holds.
    pub(crate) fn waiting_for_peers(&self) -> impl Iterator<Item = MemberId> {
        const REASONS: [Reason; 4] =
            [Reason::Standby, Reason::AlreadyExists, Reason::InUse, Reason::RegistryUnavailable];
        self.stores.values().flat_map(|store| {
            let waits = |reason| REASONS.map(KnownReason::Known).contains(&reason);
            let rows = store.rows.iter().filter(move |(_, row)| waits(row.readiness.reason));
            rows.map(|(key, _)| MemberId::new(store.kind, key.clone()))
        })
    }

    /// Returns the resources that may have secrets which only the writer sends. A standby's are Ready without that.
    pub(crate) fn with_secrets(&self) -> impl Iterator<Item = MemberId> {
        let has_secrets =
            |kind: &Kind| kind.content_routes().is_some() || kind.once().is_some() || !kind.inputs.is_empty();
        let stores = self.stores.values().filter(move |store| has_secrets(store.kind));
        stores.flat_map(|store| store.rows.keys().map(|key| MemberId::new(store.kind, key.clone())))
    }

    /// Returns the resources whose objects may move between the tunnels of two clusters.
    pub(crate) fn pointing_at_tunnels(&self) -> impl Iterator<Item = MemberId> {
        self.stores.values().filter(|store| store.kind.tunnel_target().is_some()).flat_map(|store| {
            let rows = store.rows.iter().filter(|(_, row)| row.points_at_tunnel(store.kind));
            rows.map(|(key, _)| MemberId::new(store.kind, key.clone()))
        })
    }

    /// Returns the IDs of the DNS records that have their content from a Secret.
    pub(crate) fn secret_records(&self) -> BTreeSet<String> {
        let rows = self
            .stores
            .values()
            .flat_map(|store| store.rows.values().filter(|row| row.has_secret_content(store.kind)));
        rows.filter_map(|row| row.external.as_deref().map(str::to_owned)).collect()
    }

    /// Returns each account, and where its API token is stored.
    #[must_use]
    pub fn account_tokens(&self) -> Vec<(Resource, CredId)> {
        let mut accounts = Vec::new();
        for store in self.stores.values() {
            let Some(secret) = &store.kind.secret else { continue };
            accounts.extend(store.rows.values().filter_map(|row| {
                let account = row.object(store.example.as_deref()).ok()?;
                let (secret, entry) = object::token_place(secret, &account)?;
                Some((account, CredId::new(&secret, &entry)))
            }));
        }
        accounts
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_status_written_by_another_client_adds_no_label_values() {
        let labels = |status| {
            let readiness = Readiness::of(&Resource { status, ..Resource::default() });
            (readiness.status(), readiness.reason())
        };
        assert_eq!(labels(Value::Null), ("Unknown", ""));
        let foreign = json!({"conditions": [{"type": "Ready", "status": "Maybe", "reason": "a\"b"}]});
        assert_eq!(labels(foreign), ("Unknown", "Other"));
    }
}
