//! What routing has learned from its own reconciles, and a restart forgets.
//!
//! A restart can come at any moment, so each field says how it is rebuilt, or what losing it costs. A fact that must
//! outlast the process belongs on the Lease or on an object instead.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Key;
use model::limits::NAMED_HOSTS_MAX;
use model::{MemberId, RouteKey};

use super::holders::OtherHolders;
use super::last_sync::{AccountZones, LastRecordsSync, Predicted, Reported};
use super::mass_removal::PendingRemovals;
use super::requested::Requests;
use super::stored_marks::GatewayMarks;
use super::tunnel_source::TunnelSource;
use super::tunnels::ManagedTunnel;
use crate::types::https::HttpsSettings;
use crate::types::{Moment, Notice};

/// The hosts that a published Ingress had before its last change.
#[derive(Debug)]
pub(super) struct FormerHosts {
    pub(super) hosts: BTreeSet<String>,
    /// The change counter at that change.
    pub(super) since: u64,
}

/// The state of routing that no list of objects brings back. Each process starts with the default.
#[derive(Debug, Default)]
pub struct Memory {
    /// The tunnels that serve routes. The flags and classes name them again, the Lease or the Tunnel says which ones
    /// kflare has taken, and each one's first reconcile reads its rules and token.
    pub(crate) served: BTreeMap<TunnelSource, ManagedTunnel>,
    /// The Tunnels that ask for a connector. They are found again in the cache, and each connector's first reconcile
    /// reads its token and Deployment.
    pub(super) requests: Requests,
    /// The Deployment that runs STRRL's ingress controller. Nothing is written while this is set. Each reconcile of a
    /// tunnel, its rules or a zone's records looks for it again first.
    pub(crate) rival: Option<String>,
    /// The zones, by account ID. They are listed again, and no record is written before that.
    pub(crate) zones: BTreeMap<String, AccountZones>,
    /// The setting Always Use HTTPS of some of them. It is read again with the list.
    pub(crate) https: HttpsSettings,
    /// The error for each account whose zones could not be listed. It returns if the next list fails too.
    pub(crate) unlisted: BTreeMap<String, Notice>,
    /// The last reconcile of each zone's records. A zone without one is listed again, and its hosts count as not in sync
    /// until then.
    pub(crate) records: BTreeMap<String, LastRecordsSync>,
    /// The Events and the grace period of each route. A Warning that still applies is published once more, and a grace
    /// period begins again. The Events about past writes and ended Warnings are lost, but no write depends on them. Boxed,
    /// because a B-tree's nodes are about half empty.
    pub(crate) reported: BTreeMap<RouteKey, Box<Reported>>,
    /// Up to [`NAMED_HOSTS_MAX`] hosts that routes name or have named. Losing one only makes `GuardSkipped` a Warning.
    pub(super) named_hosts: Arc<BTreeSet<String>>,
    /// The published hosts that keep their CNAMEs, each with the change counter at its route's deletion. Such a route has no
    /// finalizer, so this cannot be rebuilt: a restart before the zone's next reconcile deletes the CNAME, as
    /// `known_cases.md` says.
    pub(crate) retained: BTreeMap<String, u64>,
    /// The hosts that published Ingresses had before their last change, until the rules are in sync with it. After a restart, their
    /// removal is confirmed like that of any host that no route names.
    pub(super) former_hosts: BTreeMap<RouteKey, FormerHosts>,
    /// The hosts that an edit has added to an Ingress of a published class, although another namespace already named them.
    pub(super) late_hosts: BTreeMap<RouteKey, BTreeSet<String>>,
    /// The deleted routes of published Gateways that are still cached, each with the end of its grace period once that has
    /// begun. A restart ends that period early, so the host is withdrawn like that of any route that is missing.
    pub(super) last_copies: BTreeMap<Key, Option<Moment>>,
    /// The hosts of such routes, each with the time at which that period ended. Without this, their records get a second one.
    pub(super) past_grace: BTreeMap<String, Moment>,
    /// Whether a deleted route has just begun to offer its hosts. It offers them again when its new grace period ends.
    pub(super) has_new_offer: bool,
    /// The holders of hosts. Those that are routes are read from the Lease, which has room for `HOST_HOLDERS_MAX`. The
    /// others are collected from the cache again, and the rules wait up to `PUBLISHERS_WAIT` for those of DNSPublishers.
    pub holders: OtherHolders,
    /// The routes whose zones are to be listed again because of `kflare.dev/reconcile-at`. A start lists every zone anyway.
    pub(super) rechecks: BTreeSet<RouteKey>,
    /// The marks of published Gateways. They are read from the Lease, and the wait after a Gateway's deletion begins again.
    pub marks: GatewayMarks,
    /// The state of the unit `Logins`. Its first reconcile finds the Warnings again, and a grace period begins again.
    pub(crate) logins: LoginMemory,
    /// The units that wait for finalizers, each with the number that were missing. The wait only saves writes, and it
    /// begins again.
    pub(super) waiting_units: BTreeMap<MemberId, usize>,
    /// The large removals that await their confirmation. The wait begins again, so nothing is removed earlier.
    pub(crate) pending_removals: PendingRemovals,
    /// When each member last sent a write whose outcome is unknown. A process that has inherited a tunnel assumes such a
    /// write for every member, at the time of `first_reconcile`.
    pub(crate) unanswered: BTreeMap<MemberId, Moment>,
    /// When this process first reconciled rules or records. Each process sets its own.
    pub(crate) first_reconcile: Option<Moment>,
    /// The details that `kflare plan` shows. Only a preview has them, and it never restarts.
    pub(crate) predicted: Option<Predicted>,
}

impl Memory {
    pub(crate) fn remember_host(&mut self, host: &str) {
        if !self.named_hosts.contains(host) {
            let hosts = Arc::make_mut(&mut self.named_hosts);
            if hosts.len() >= NAMED_HOSTS_MAX {
                hosts.pop_first();
            }
            hosts.insert(host.to_owned());
        }
    }
}

/// What the unit `Logins` remembers.
#[derive(Debug, Default)]
pub(crate) struct LoginMemory {
    /// Whether a route has asked for Access, or an application has been a login, since the start. Until then, the unit does not run.
    pub(super) is_used: bool,
    pub(crate) notices: BTreeMap<RouteKey, Vec<Notice>>,
    /// Since when no route has needed each application.
    pub(crate) unneeded_since: BTreeMap<Key, Moment>,
    /// When each application was created or deleted, until the watch shows a change of it.
    pub(crate) unseen_writes: BTreeMap<Key, Moment>,
    /// The routes that were served without a login when one was refused for their sake, by the key of that login. An outage of
    /// their Service then does not make them look new.
    pub(crate) open_sites: BTreeSet<(Key, RouteKey)>,
    /// The audience that a path of each host required at the start, until an application of the cluster has it.
    pub(crate) earlier: BTreeMap<String, String>,
    /// The change counter and the time at which each zone was last queued, to see where another tool's record leads.
    pub(crate) asked_zones: BTreeMap<String, (u64, Moment)>,
}
