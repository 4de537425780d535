//! Lists what the cached resources hold, for the ownership registry.

use std::collections::BTreeSet;

use kinds::names::issued::LAST_REQUEST;
use kinds::{Key, Kind, Resource};
use model::MemberId;
use model::registry::{Entry, Holdings, Registry, Role};
use model::resources::account_kind;

use super::Cache;
use crate::limits::CHAIN_MAX;

impl Cache {
    /// Follows a resource's parents up to its CloudflareAccount, which need not exist.
    pub(crate) fn account_of(&self, member: &MemberId) -> Option<Key> {
        let mut at = member.clone();
        for _ in 0..CHAIN_MAX {
            if at.kind == account_kind() {
                return Some(at.key);
            }
            let parent = kinds::kind(at.kind)?.parent()?.kind;
            let (kind, key) = self.references(&at).iter().find(|(kind, _)| *kind == parent)?;
            at = MemberId { kind, key: key.clone() };
        }
        None
    }

    /// Returns what the resources of a registry's account hold.
    pub(crate) fn holdings(&self, registry: &Registry) -> Holdings {
        let (mut recorded, mut unsettled, mut targets) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
        for store in self.stores.values().filter(|store| store.kind.parent().is_some()) {
            let kind = store.kind;
            for (key, row) in &store.rows {
                let account = self.account_of(&MemberId::new(kind, key.clone()));
                let account = account.and_then(|account| self.external_id(account_kind(), &account));
                if account.is_some_and(|account| account != registry.account) {
                    continue;
                }
                let entry = registry.entry(kind, key);
                let id = row.seen.claim.as_deref();
                if let Some(id) = id.filter(|_| row.points_at_tunnel(kind)) {
                    targets.insert(registry.target_notes(registry.object(kind, "", id)));
                }
                let id =
                    id.filter(|id| row.recorded.as_deref() == Some(id) || row.role == Some(Role::Refers));
                let Some((id, role)) = id.zip(row.role).filter(|_| account.is_some() && !row.going) else {
                    unsettled.insert((entry.holder, entry.name));
                    continue;
                };
                let is_needed = !kind.routes.headers.is_empty()
                    || kind.traits().has_opaque_content
                    || kind.once().is_some();
                let resource = is_needed
                    .then(|| self.get(kind.name, key).found().cloned())
                    .flatten()
                    .unwrap_or_default();
                let entry = Entry { object: registry.object(kind, &kind.partition(&resource), id), ..entry };
                recorded.push(Entry { role, is_taken: row.takes, ..entry });
                // This one remains if another owner manages the object.
                recorded.extend(kind.is_shared().then_some(Entry { role: Role::Refers, ..entry }));
                let rotated = kind.once().and_then(|_| resource.status[LAST_REQUEST].as_u64());
                recorded.extend(
                    rotated
                        .filter(|request| *request > 0)
                        .map(|request| registry.rotation(entry.object, request)),
                );
                let balanced = self.balanced_host(kind, key).map(|host| registry.balanced(&host));
                let secret = row.has_secret_content(kind).then(|| registry.secret(id));
                let login = row.is_login.then(|| registry.created_for_login(id));
                let notes =
                    [upload(registry, kind, &resource, id), balanced, secret, login].into_iter().flatten();
                recorded.extend(notes.map(|object| Entry { object, role: Role::Refers, ..entry }));
            }
        }
        Holdings {
            recorded,
            targets,
            unsettled: self.is_synced().then_some(unsettled),
            ..Holdings::default()
        }
    }
}

fn upload(registry: &Registry, kind: &Kind, resource: &Resource, id: &str) -> Option<u64> {
    registry.upload(
        id,
        kind.uploaded_at(resource)?,
        (kind.upload_hooks().portable_hash)(resource.status.as_object()?)?,
    )
}
