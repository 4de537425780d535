//! Reads kflare's Events, which are all that an Ingress or a published Gateway tells about its problems.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::events::v1::Event;
use kinds::{Key, Reason, Resource, names};
use kube::{Api, Client, ResourceExt};
use operator::limits::NEW_LEADER_PERIOD;
use plan::routing::index::blocked_hosts;
use plan::routing::model::events::{host_of, is_state_of_standby, resolved};

use super::list::list;
use super::{ClusterError, timed_request};

/// What the commands say while [`Events::is_leader_new`].
pub(crate) const JUST_STARTED: &str =
    "the operator has just started, so its Warnings about Ingresses may be outdated; look again in a minute";

/// kflare's Events that may still apply.
#[derive(Default)]
pub(crate) struct Events {
    /// By the UID of their object, newest first.
    by_uid: BTreeMap<String, Vec<Event>>,
    /// Whether the leader is so new that it may not have reported its Warnings yet.
    pub(crate) is_leader_new: bool,
    /// The value of `kflare.dev/kept-hosts` on the Lease, which is read for the leader anyway.
    pub(crate) kept_hosts: String,
    /// The hosts of published Gateways that the Lease lists as kept out of DNS.
    pub(crate) blocked_hosts: BTreeSet<String>,
}

impl Events {
    /// Leaves out the Warnings that were resolved. Those of earlier leaders count until the new one has had time to
    /// repeat them, and no longer, since the restart may have been the fix.
    pub(crate) async fn read(
        client: &Client,
        server: &str,
        apis: &[Api<Event>],
        lease: &Key,
    ) -> Result<Self, ClusterError> {
        let leases = Api::<Lease>::namespaced(client.clone(), &lease.namespace);
        let lease = timed_request(server, format!("Lease {lease}"), leases.get_opt(&lease.name)).await;
        let lease = match lease {
            // The Lease only refines the Events, so a user need not have access to the operator's namespace.
            Err(ClusterError::Forbidden { .. }) => None,
            lease => lease?,
        };
        let kept_hosts = lease
            .as_ref()
            .and_then(|it| it.annotations().get(names::KEPT_HOSTS))
            .cloned()
            .unwrap_or_default();
        let marks = lease.as_ref().and_then(|lease| lease.annotations().get(names::gateway::GATEWAY_MARKS));
        let blocked_hosts = marks.map(|marks| blocked_hosts(marks)).unwrap_or_default();
        let held =
            lease.and_then(|it| it.spec).filter(|it| it.holder_identity.iter().any(|name| !name.is_empty()));
        // Both times are from the operator's clock, which may differ from this machine's.
        let (acquired, renewed) = held.and_then(|it| it.acquire_time.zip(it.renew_time)).unzip();
        let term =
            acquired.as_ref().zip(renewed).map(|(from, to)| to.0.duration_since(from.0).unsigned_abs());
        let is_leader_new = term.is_some_and(|it| it < NEW_LEADER_PERIOD);
        let (since, mut found) = (acquired.filter(|_| !is_leader_new), list(apis, server, "events").await?);
        found.retain(|it| {
            it.reporting_controller.as_deref() == Some(names::EVENT_CONTROLLER) && it.event_time >= since
        });
        found.sort_by_key(|it| (it.event_time.clone(), it.resource_version().map(|it| (it.len(), it))));
        let mut by_uid = BTreeMap::<_, Vec<Event>>::new();
        let mut newer = BTreeSet::new();
        for event in found.into_iter().rev() {
            let uid = event.regarding.as_ref().and_then(|it| it.uid.clone()).unwrap_or_default();
            let note = event.note.clone().unwrap_or_default();
            if !newer.contains(&(uid.clone(), resolved(&note).note)) {
                by_uid.entry(uid.clone()).or_default().push(event);
                newer.insert((uid, note));
            }
        }
        Ok(Self { by_uid, is_leader_new, kept_hosts, blocked_hosts })
    }

    /// The reasons and notes of an object's Warnings and of its Events for being in sync, newest first.
    pub(crate) fn of(&self, object: &Resource) -> impl Iterator<Item = (&str, &str)> + use<'_> {
        let all = self.by_uid.get(&object.metadata.uid).into_iter().flatten();
        let all = all
            .filter(|it| it.type_.as_deref() == Some("Warning") || it.reason.as_deref().is_some_and(is_sync));
        all.filter_map(|it| it.reason.as_deref().zip(it.note.as_deref()))
    }

    /// Returns whether the standby of a route's host is ready, and the note that says so and names where it is served.
    pub(crate) fn standby(&self, route: &Resource, host: &str) -> Option<(bool, &str)> {
        // An Event that says that a state has ended hides only that state, and not the older ones.
        self.by_uid.get(&route.metadata.uid)?.iter().find_map(|event| {
            let (reason, note) = event.reason.as_deref().zip(event.note.as_deref())?;
            match reason {
                _ if host_of(note) != Some(host) => None,
                _ if reason == Reason::StandbyReady.name() => Some(Some((true, note))),
                _ if reason == Reason::StandbyNotReady.name() => Some(Some((false, note))),
                _ if reason == Reason::WarningResolved.name() && is_state_of_standby(note) => Some(None),
                _ => None,
            }
        })?
    }
}

/// Whether this is the reason for being in sync, which ends all earlier Warnings that block a sync.
pub(crate) fn is_sync(reason: &str) -> bool {
    reason == Reason::CloudflareSynced.name()
}
