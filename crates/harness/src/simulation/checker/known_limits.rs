//! Excuses the faults of kflare that the manual lists as limits, and records which of them a run needed.
//!
//! A checker asks only after it has found a violation, so each recorded limit stands for a real one.

use std::collections::BTreeSet;

use jiff::Timestamp;
use sandbox::cloudflare::{Change, ChangeKind, CloudObject, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use super::access_model::access_keys;
use super::gateway_model::refers_to;
use super::ingress_model::is_controlled;
use crate::simulation::history::{History, Versions, before, named_ids};
use crate::simulation::object::{is_going, text};
use crate::world::World;

/// The limits that have excused a violation.
#[derive(Debug, Default)]
pub(in crate::simulation) struct KnownLimits(pub(in crate::simulation) BTreeSet<&'static str>);

impl KnownLimits {
    fn excuses(&mut self, applies: bool, limit: &'static str) -> bool {
        self.0.extend(applies.then_some(limit));
        applies
    }

    /// After a crash, the status can still say that an object of this name was adopted.
    pub(super) fn looks_adopted(&mut self, world: &World, owner: &Versions, live: &CloudObject) -> bool {
        let applies =
            world.has_restarted() && live.id == live.key && owner.last()["status"]["adoptedID"] == live.id;
        self.excuses(applies, "a recreated object counts as adopted")
    }

    /// If a crash keeps a write out of the status, and its edit is undone before the restart, Cloudflare keeps the
    /// optional field or the secret.
    pub(super) fn missed_a_revert(
        &mut self,
        world: &World,
        facts: &History,
        resource: &Value,
        lie: &str,
    ) -> bool {
        let ids = named_ids(text(resource, "/kind"), resource);
        let write = facts.changes.iter().rfind(|it| it.who != OUT_OF_BAND && ids.contains(&it.id.as_str()));
        let is_unrecorded = |(life, write): (&Versions, &Change)| {
            life.between(before(write.at, 1), Timestamp::MAX).all(|version| {
                ["appliedFields", "appliedSecrets"]
                    .iter()
                    .all(|it| version.object["status"][it] == resource["status"][it])
            })
        };
        self.excuses(
            world.has_restarted()
                && (lie.contains("although the spec dropped it") || lie.contains("secret_text"))
                && facts.lives.get(text(resource, "/metadata/uid")).zip(write).is_some_and(is_unrecorded),
            "an edit that is undone during a crash stays",
        )
    }

    /// The records of a deleted tunnel are cleaned up only through its replacement, unless a TunnelConfiguration has that.
    pub(super) fn tunnel_was_replaced(&mut self, facts: &History) -> bool {
        let mut deletes =
            facts.changes.iter().filter(|it| it.kind == ChangeKind::Delete && it.who == OUT_OF_BAND);
        self.excuses(
            deletes.any(|it| it.object == ObjectKind::Tunnel),
            "the records of a deleted tunnel stay",
        )
    }

    /// A route has one application on a tunnel, even if each of its Gateways names another.
    pub(super) fn has_two_applications(&mut self, world: &World, route: &Value) -> bool {
        let gateways = world.kubernetes.list("Gateway");
        let asking = gateways.iter().filter(|it| refers_to(route, it) && access_keys(it).next().is_some());
        self.excuses(
            access_keys(route).next().is_none() && asking.count() > 1,
            "a route uses the application of its first Gateway",
        )
    }

    /// [`Self::keeps_finalizer`] for an Ingress that is being deleted.
    pub(in crate::simulation) fn cannot_be_deleted(&mut self, world: &World, owner: &Value) -> bool {
        let class = |name: &str| world.kubernetes.get("IngressClass", None, name);
        owner["kind"] == "Ingress" && !is_controlled(owner, class) && self.keeps_finalizer(world, owner)
    }

    /// After a restart, the finalizer on an Ingress of another class may be another installation's, unless it has
    /// the address of a tunnel that still exists.
    pub(super) fn keeps_finalizer(&mut self, world: &World, ingress: &Value) -> bool {
        let address = text(ingress, "/status/loadBalancer/ingress/0/hostname");
        let is_deleted =
            |tunnel: &Value| address.starts_with(text(tunnel, "/id")) && !tunnel["deleted_at"].is_null();
        self.excuses(
            world.has_restarted()
                && (address.is_empty() && !is_going(ingress)
                    || world.cloudflare.tunnels().iter().any(is_deleted)),
            "an Ingress of another class keeps its finalizer",
        )
    }
}
