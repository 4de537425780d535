//! Connects the resources that use a Cloudflare object by its plain name with those that describe that object.

use kinds::json::{items, text};
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Kind, Resource};
use model::MemberId;

use super::{Cache, Change, ObjectSummary};

impl Cache {
    /// Returns the scope in which the name of a resource's object is unique, such as an account and a jurisdiction.
    pub(crate) fn scope(&self, kind: &Kind, resource: &Resource) -> Option<String> {
        let (_, key) = kind.parent()?.targets(resource).next()?;
        Some(self.parent_id(kind, &key)? + &kind.partition(resource))
    }

    /// Identifies the object of a kind's parent resource across accounts: by its ID, or by its name and scope.
    pub(crate) fn parent_id(&self, kind: &Kind, parent: &Key) -> Option<String> {
        let id = self.external_id(kind.parent()?.kind, parent)?;
        let Some(named) = kind.named_parent() else { return Some(id.to_owned()) };
        Some(format!("{id}/{}", self.scope(named, self.get(named.name, parent).found()?)?))
    }

    /// Returns the resources of a kind that have this [`ObjectSummary::name`], in any namespace.
    pub(crate) fn with_name(&self, kind: &'static str, name: &str) -> Vec<MemberId> {
        let rows = self.stores.get(kind).into_iter().flat_map(|store| &store.rows);
        let rows = rows.filter(|(_, row)| row.seen.name.as_deref() == Some(name));
        rows.map(|(key, _)| MemberId { kind, key: key.clone() }).collect()
    }

    /// Returns the resources that have this `tunnelName`.
    pub(crate) fn naming_tunnel(&self, name: &str) -> Vec<MemberId> {
        let mut users = Vec::new();
        for (kind, list) in self.kinds().filter_map(|kind| Some((kind.name, kind.tunnel_names?))) {
            let names_it =
                |user: &Resource| items(&user.spec, list).iter().any(|item| item["tunnelName"] == name);
            users.extend(
                self.all(kind).filter(|user| self.get(kind, &user.key).found().is_some_and(names_it)),
            );
        }
        users
    }

    /// Returns the resources that name the tunnel of a Tunnel resource which has just got it.
    pub(crate) fn naming_new_tunnel(&self, change: &Change) -> Vec<MemberId> {
        let claim = |seen: &Option<ObjectSummary>| seen.as_ref()?.claim.clone();
        if change.member.kind != TUNNEL_KIND || claim(&change.before) == claim(&change.after) {
            return Vec::new();
        }
        let tunnel = self.get(TUNNEL_KIND, &change.member.key);
        tunnel.found().map(|tunnel| self.naming_tunnel(text(&tunnel.spec, "name"))).unwrap_or_default()
    }

    /// Returns the resources that a change affects through a name: the users of an object whose resource changed, or
    /// the resources whose deletion waits for a user.
    pub(crate) fn affected_by_name(&self, change: &Change) -> Vec<MemberId> {
        let visible = |seen: &Option<ObjectSummary>| seen.as_ref().map(|seen| seen.visible);
        let name = change.before.iter().chain(&change.after).find_map(|seen| seen.name.as_deref());
        let Some(name) = name.filter(|_| visible(&change.before) != visible(&change.after)) else {
            return Vec::new();
        };
        let mut affected = Vec::new();
        for (user, target) in self.kinds().filter_map(|it| Some((it.name, it.named_reference()?.kind))) {
            if change.member.kind == target {
                affected.extend(self.with_name(user, name));
            } else if change.member.kind == user {
                affected.extend(self.with_name(target, name).into_iter().filter(|it| self.is_going(it)));
            }
        }
        affected
    }
}
