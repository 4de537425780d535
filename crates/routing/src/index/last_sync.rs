//! The results of the latest zone, rule, record and status reconciles, which other routing reconciles and previews read.
//!
//! This state is held only in memory. After a restart it is rebuilt by reading Cloudflare again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::Key;
use model::dns::batches::{FullZone, HostRejection};
use model::dns::{HostOutcome, HostPlan, RecentWrites, ZoneInfo};
use model::failover::Connection;
use model::{Lookup, MemberId, RouteKey};
use serde_json::Value;

use super::Routed;
use super::tunnel_source::TunnelSource;
use crate::dns::audit::SyncedHosts;
use crate::dns::desired::{DesiredHost, DesiredHosts, TunnelName};
use crate::tunnel::handover::{LeavingHost, PendingHost, RoutedRules};
use crate::tunnel::host_ownership::Served;
use crate::tunnel::live::Url;
use crate::tunnel::live_paths::LivePath;
use crate::tunnel::opened::Protected;
use crate::tunnel::rule::TunnelRule;
use crate::tunnel::rules::live_rules;
use crate::types::ca_files::CaFiles;
use crate::types::{Exposed, Moment, Notice, forwards};

/// The zones of an account.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AccountZones {
    /// Sorted by status and then by ID, with active zones last.
    pub(crate) zones: Vec<ZoneInfo>,
    /// The change counter when the list was requested.
    pub(crate) at: u64,
}

/// The hosts that were last declared in an account, with what they were computed from. Each edit needs them several times.
#[derive(Debug)]
pub(crate) struct Declared {
    pub(super) routes: Vec<Routed>,
    pub(super) inputs: u64,
    pub(super) hosts: Arc<DesiredHosts>,
}

/// Whether routing owns a tunnel's entire configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum TunnelOwnership {
    /// The tunnel's rules have not been read yet.
    #[default]
    Unknown,
    /// The tunnel already has rules. kflare is searching for DNS records that prove that it may replace them.
    Asked {
        /// The zones that remain to be searched.
        zones: BTreeSet<String>,
        /// The warning for the routes if no zone has such records.
        refusal: Notice,
    },
    /// A host has a CNAME to the tunnel and a ownership TXT record that names it.
    Proven,
    /// kflare owns the tunnel and has recorded that in an annotation.
    Yes(OwnedTunnel),
    /// The tunnel has rules that kflare may not replace, as this warning explains.
    No(Notice),
    /// This TunnelConfiguration manages all of the tunnel's rules.
    Held(MemberId),
    /// Rules would have no effect in this tunnel, so kflare has written none.
    Useless,
}

/// The routes that a tunnel's rules depend on, each with its tunnel and the counter of its last change.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RuleInputs(pub(super) Vec<(Option<TunnelSource>, Arc<Exposed>, u64)>);

/// The result of the last reconcile of a tunnel's rules.
#[derive(Clone, Debug, Default)]
pub struct LastRulesSync {
    /// Whether the last reconcile that read the rules has kept any for a LoadBalancer.
    pub(crate) keeps_for_balancers: bool,
    /// The change counter up to which the rules are in sync.
    pub(crate) at: Option<u64>,
    /// The hosts of rules that are retained for held routes or for a handover.
    pub(crate) kept_hosts: BTreeSet<String>,
    /// The live routes, except those about to be removed. `None` until the rules have been read.
    pub(crate) routed: Option<RoutedRules>,
    /// The hosts that the tunnel serves, unless `--host-ownership` is `shared`. `None` until the rules have been read.
    pub(crate) served_hosts: Option<Served>,
    /// With `--host-ownership=routes`, the paths that it served when its rules were first read, until they are in sync.
    pub(crate) first_paths: BTreeSet<LivePath>,
    /// The files in `kflare.dev/ca-pool` that may not be used.
    pub(crate) ca_files: CaFiles,
    /// The rules about to be removed, kept so that their routes are still known if the write fails.
    pub(crate) going: RoutedRules,
    /// The hosts whose handovers the retained rules are waiting for.
    pub(crate) awaited: Vec<PendingHost>,
    /// For each retained rule that no route declares, when its retention began.
    pub(crate) unwanted_since: BTreeMap<Url, Moment>,
    /// Warnings for each route, such as conflicts with other routes.
    pub(crate) notices: BTreeMap<RouteKey, Vec<Notice>>,
    /// Routes that have no rule, because older routes hold all their paths or the tunnel is full.
    pub(crate) outdone: BTreeSet<RouteKey>,
    /// The error of the last reconcile, if it failed.
    pub(crate) failure: Option<Notice>,
    /// Whether that error was a missing or rejected API token.
    pub(crate) is_locked_out: bool,
    /// Whether Cloudflare reports the tunnel as deleted. It then has no rules and accepts none.
    pub(crate) is_deleted: bool,
    /// The versions with which another writer replaced the rules, since a drift check last found them intact.
    pub(crate) overwrites: BTreeSet<i64>,
    /// The configuration version last written or confirmed. A response with a lower version is stale.
    pub(crate) version: i64,
    /// The rules that were last in sync, used to tell drift from an edit.
    pub(crate) synced: Option<Box<[TunnelRule]>>,
    /// What they were assembled from, if the tunnel is [settled](super::affected).
    pub(crate) settled: Option<RuleInputs>,
    /// The routes that were held then.
    pub(crate) held: BTreeSet<RouteKey>,
    /// The rules that were kept then because of the ownership registry.
    pub(crate) left: Option<LeftRules>,
    /// The hosts that this cluster no longer serves in full, and that a peer holds on another tunnel.
    pub(crate) leaving: BTreeMap<String, Leaving>,
    /// The hosts that this cluster has given up, and that stay in DNS for a peer with another tunnel.
    pub(crate) withdrawn: BTreeSet<String>,
    /// Whether a route has a backend. `None` until the rules have been assembled.
    pub(crate) has_backend: Option<bool>,
    /// The value of `kflare.dev/kept-hosts` that this process has last read or written. Empty if there is none.
    pub noted_hosts: Option<String>,
}

/// Whether the rules of a host may stop serving, which its zone's reconcile decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Leaving {
    /// It has not decided yet.
    Asked,
    /// They stay as they are, because the host may still be needed in this tunnel.
    Stays,
    /// They stay closed, because a peer would serve the host without their login.
    Closed,
    /// The host is still asked for. Its rules may lose backends and paths, but not all go.
    Served,
    /// They may.
    Free,
}

/// Rules that this cluster no longer wants, but may not remove.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LeftRules {
    pub(crate) hosts: BTreeSet<String>,
    pub(crate) why: KeptBecause,
}

/// Why rules are not removed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum KeptBecause {
    /// The cluster with this name holds them, as the warning says.
    OtherCluster { name: String, warning: String },
    /// It is unknown whether one does, because of this error.
    RegistryUnreadable(String),
}

impl KeptBecause {
    /// The warning, if the rules stay for good.
    pub(crate) fn warning(&self) -> Option<String> {
        match self {
            Self::OtherCluster { warning, .. } => Some(warning.clone()),
            Self::RegistryUnreadable(_) => None,
        }
    }
}

impl LastRulesSync {
    /// Whether the rules of a host that is `leaving` have yet to become what its zone decides.
    pub(crate) fn is_leaving(&self, host: &str) -> bool {
        let serves = |rule: &TunnelRule| rule.host.as_deref() == Some(host) && forwards(&rule.service);
        match self.leaving.get(host) {
            Some(Leaving::Asked | Leaving::Served | Leaving::Free) => true,
            Some(Leaving::Closed) => self.synced.iter().flatten().any(serves),
            Some(Leaving::Stays) | None => false,
        }
    }

    /// Drops the zones' answers that the rules now follow.
    pub(crate) fn forget_answers(&mut self) {
        self.leaving.retain(|host, answer| match answer {
            Leaving::Free => false,
            Leaving::Served => self.left.as_ref().is_some_and(|left| left.hosts.contains(host)),
            Leaving::Asked | Leaving::Stays | Leaving::Closed => true,
        });
    }

    /// Whether the tunnel may have a rule of this route.
    pub(crate) fn may_have(&self, route: &RouteKey) -> bool {
        self.synced.as_ref().is_none_or(|rules| rules.iter().any(|rule| rule.route() == Some(route)))
    }
}

/// The result of the last reconcile of a zone's DNS records.
#[derive(Clone, Debug, Default)]
pub(crate) struct LastRecordsSync {
    /// The ID of the tunnel that each host points at, for the hosts whose routes name different tunnels.
    pub(crate) present_tunnels: BTreeMap<String, String>,
    /// The names of the CNAMEs that point at a previous default tunnel, each with its ID. `None` until the zone has been read.
    pub(crate) at_previous: Option<BTreeMap<String, String>>,
    /// The hosts that no route names any more, and whose records have yet to be deleted.
    pub(crate) unnamed: BTreeMap<String, UnnamedHost>,
    /// Whether the Lease is known to have no replaced records of this zone, so that it need not be read.
    pub(crate) has_nothing_replaced: bool,
    /// The hosts that are served without their adoption annotation, each with the time at which its replaced records are forgotten.
    pub(crate) no_longer_adopted: BTreeMap<String, Moment>,
    /// The number of hosts that this cluster serves although a peer with a higher priority holds them.
    pub(crate) on_standby: usize,
    /// The change counter up to which the records are in sync.
    pub(crate) at: Option<u64>,
    /// A later change counter that applies to all hosts except these, which were being written.
    partly_at: Option<(u64, BTreeSet<String>)>,
    /// The reconciles that wait for a slow write, each with the plans in that write.
    pub(crate) detached: BTreeMap<MemberId, Vec<HostPlan>>,
    /// The digest of the desired hosts that the records are in sync with.
    pub(crate) desired_digest: Option<u64>,
    /// The digest of the desired hosts for the queued or running reconcile.
    pub(crate) due_for: Option<u64>,
    /// The IDs of the tunnels that the records may point to.
    pub(crate) tunnels: BTreeSet<String>,
    /// For each host, the ID of the tunnel that its records were pointed to, as far as kflare could change them.
    led: BTreeMap<String, String>,
    /// The tunnels that kflare owned when `led` was updated. Records for any other tunnel were treated as foreign.
    led_among: Vec<TunnelName>,
    /// Hosts whose records differ from the declared state because they wait for a handover or a slow write.
    pub(crate) frozen: BTreeSet<String>,
    /// The frozen hosts that are waiting for a tunnel's rules to be read.
    pub(crate) postponed: Vec<LeavingHost>,
    /// A write sent by the previous kflare process may still take effect in this zone.
    pub(crate) may_inherit_a_write: bool,
    /// Hosts that are not served, each with the conflict that blocks it, and those that another tool also claims.
    pub(crate) conflicts: BTreeMap<String, HostOutcome>,
    /// The hosts of routes whose record belongs to a DNSRecord.
    pub(crate) claimed: BTreeSet<String>,
    /// The change counter at the last list, and the tunnel to which it showed each host to lead by a record that is not a route's.
    pub(crate) foreign_targets: (u64, BTreeMap<String, String>),
    /// The IDs of the records at the hosts of routes.
    pub(crate) addresses: BTreeSet<String>,
    /// The names of the CNAMEs that have been reported as left behind.
    pub(crate) orphans: BTreeSet<String>,
    /// Hosts whose records could not be deleted, each with the warning that says why.
    pub(crate) not_removed: BTreeMap<String, Notice>,
    /// The connections of the tunnels between which the zone's hosts can move, as they were last listed.
    pub(crate) connections: BTreeMap<String, Connection>,
    /// Hosts whose records were left unchanged, for any reason, by the last complete reconcile.
    pub(crate) untouched: BTreeSet<String>,
    /// The hosts that get no record because of the marks of their Gateway.
    pub(crate) marked: BTreeSet<String>,
    /// The writes that a list may not show yet.
    pub(crate) written: RecentWrites,
    /// Notices for routes that have a host on another tunnel than their own, or that have a standby.
    pub(crate) beaten: BTreeMap<RouteKey, Vec<Notice>>,
    /// The hosts that have been in sync, used to tell drift from an edit.
    pub(crate) synced: SyncedHosts,
    /// The error of the last reconcile, if it failed.
    pub(crate) failure: Option<Notice>,
    /// Cloudflare rejected a `*` inside a record name here, so the TXT records of wildcard hosts use hashed names.
    pub(crate) hashes_wildcards: bool,
    /// For each host, the hash of writes that Cloudflare rejected in a way that suggests the record list was stale. If
    /// the same writes are rejected again, the host moves to `refused`.
    pub(crate) doubted: BTreeMap<String, u64>,
    /// For each host whose last batch hung, the number of writes in that batch.
    pub(crate) hung: BTreeMap<String, usize>,
    /// Hosts whose writes Cloudflare rejected. They are skipped until their writes change or a retry is due.
    pub(crate) refused: BTreeMap<String, HostRejection>,
    pub(crate) full: Option<FullZone>,
    /// When Cloudflare last rejected a host's writes.
    pub(crate) refused_at: Option<Moment>,
}

impl LastRecordsSync {
    /// Starts a reconcile towards `desired_hosts`. Invalidates the results for any other desired state, so that
    /// reverting an edit does not make half-written records count as in sync.
    pub(crate) fn begin(
        &mut self,
        desired_hosts: &DesiredHosts,
        desired_digest: u64,
        tunnels: BTreeSet<String>,
    ) {
        self.led.retain(|host, led| match desired_hosts.hosts.get(host) {
            Some(DesiredHost::Serve { tunnel, .. }) => tunnel.id == *led,
            desired_host => desired_host == Some(&DesiredHost::Freeze),
        });
        self.tunnels.extend(tunnels);
        self.desired_digest = self.desired_digest.filter(|before| *before == desired_digest);
        self.due_for = self.due_for.and(Some(desired_digest));
    }

    /// Notes that all hosts but `skipped` are in sync up to the change counter `at`.
    pub(crate) fn in_sync_except(&mut self, skipped: &BTreeSet<String>, at: u64) {
        self.at = self.at.max(skipped.is_empty().then_some(at));
        self.partly_at = (!skipped.is_empty()).then(|| (at, skipped.clone()));
    }

    /// Whether the records of these hosts are in sync with the change `since`.
    pub(crate) fn is_in_sync(&self, hosts: &BTreeSet<String>, since: u64) -> bool {
        self.at >= Some(since)
            || self.partly_at.as_ref().is_some_and(|(at, skipped)| *at >= since && skipped.is_disjoint(hosts))
    }

    /// Whether records of these hosts still need deleting: Cloudflare rejected the delete, or they were kept for rules
    /// that have since been removed.
    pub(crate) fn may_keep(&self, hosts: &BTreeSet<String>) -> bool {
        let is_due = self.desired_digest.is_none() || self.due_for.is_some();
        hosts
            .iter()
            .any(|host| self.not_removed.contains_key(host) || is_due && self.untouched.contains(host))
    }

    /// Records which tunnel each host points to after these plans were applied.
    pub(crate) fn lead<'p>(
        &mut self,
        plans: impl Iterator<Item = &'p HostPlan>,
        desired_hosts: &DesiredHosts,
        ours: &[TunnelName],
    ) {
        if ours.iter().any(|one| !self.led_among.contains(one)) {
            // A host missing from the plans may have been skipped for a record that only looked foreign.
            self.led.clear();
        }
        self.led.extend(plans.filter_map(|plan| match desired_hosts.hosts.get(&plan.host)? {
            DesiredHost::Serve { tunnel, .. } => Some((plan.host.clone(), tunnel.id.clone())),
            DesiredHost::LetGo | DesiredHost::Retain | DesiredHost::Freeze => None,
        }));
        self.led_among = ours.to_vec();
    }

    /// Whether the host's record is that of a route, in this cluster or in a peer.
    pub(crate) fn is_of_route(&self, host: &str) -> bool {
        let has_conflict = !matches!(
            self.conflicts.get(host),
            None | Some(HostOutcome::Standby(_) | HostOutcome::Shared(_))
        );
        self.led.contains_key(host) && !has_conflict && !self.claimed.contains(host)
    }

    /// Whether a reconcile that knew every tunnel in `ours` pointed the host to this tunnel, as far as it could.
    pub(crate) fn has_led(&self, host: &str, tunnel: &str, ours: &[TunnelName]) -> bool {
        (self.marked.contains(host) || self.led.get(host).is_some_and(|led| led == tunnel))
            && ours.iter().all(|one| self.led_among.contains(one))
    }
}

/// How far the grace period of a deleted route has got. It begins again after a restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Grace {
    #[default]
    NotBegun,
    Until(Moment),
    /// It ends soon, so a DNSRecord or a DNSPublisher that waits for one of its hosts may replace the records.
    Offering(Moment),
    Over,
}

/// A host that has left its route. Its grace period begins again after a restart.
#[derive(Clone, Debug)]
pub(crate) struct UnnamedHost {
    /// When its records are deleted.
    pub(crate) until: Moment,
    /// The ID of the tunnel that its CNAME points at.
    pub(crate) tunnel: String,
    /// Whether a DNSRecord or a DNSPublisher may replace the records.
    pub(crate) is_offered: bool,
}

/// The Events already published for a route, used to avoid duplicates.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reported {
    /// The Events about past writes that are still to be published.
    pub(crate) queued: Vec<Notice>,
    /// The route's UID. A recreated route starts with no history.
    pub(crate) uid: String,
    pub(crate) grace: Grace,
    /// The published Events that still apply.
    pub(crate) notices: Vec<model::Event>,
    /// Whether a published Warning has ceased to apply.
    pub(crate) has_recovered: bool,
    /// Whether this process has reported on the route as it found it at its start.
    pub(crate) predates_start: bool,
    /// The Warnings that have ceased to apply, until an Event says so.
    pub(crate) ended: Vec<model::Event>,
    /// Whether this process last served the route or last released it. `None` if it has done neither.
    pub(crate) is_ours: Option<bool>,
    /// The recent writes of its address. More than one means that another writer undid them.
    pub(crate) address: Option<AddressWrites>,
    /// The change counter of the route's last change, if its rules and records were in sync with that change.
    pub(crate) settled: Option<u64>,
    /// When its conditions were last computed, and the change counter of its last change then.
    pub(crate) assessed: Option<(Moment, u64)>,
    /// Since when a write of its conditions has waited for its rules and records.
    pub(crate) pending_since: Option<Moment>,
    /// For a Gateway: since when its own Tunnel has been known to exist without being in the cache.
    pub(crate) tunnel_unseen_since: Option<Moment>,
}

/// Consecutive writes of the same status.
#[derive(Clone, Debug)]
pub(crate) struct AddressWrites {
    /// The ID of the tunnel in an address, or a digest of conditions.
    pub(crate) value: String,
    pub(crate) count: u32,
    pub(crate) last: Moment,
    /// The warning about the other writer, once there is one.
    pub(crate) notice: Option<Box<Notice>>,
}

/// The proof that kflare owns all rules of the tunnel with this ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OwnedTunnel(String);

impl OwnedTunnel {
    /// Returns the proof if `annotation`, the stored value of `kflare.dev/tunnel-taken`, names the tunnel.
    #[must_use]
    pub(crate) fn recorded(annotation: Option<&str>, id: &str) -> Option<Self> {
        (annotation == Some(id)).then(|| Self(id.to_owned()))
    }

    pub(crate) fn id(&self) -> &str {
        &self.0
    }
}

/// The predicted rules of a tunnel that other clusters have a say in.
#[derive(Debug)]
pub(crate) struct SharedRules {
    pub(crate) rules: Vec<TunnelRule>,
    /// The name of the cluster for which rules are kept.
    pub(crate) kept_for: Option<String>,
}

/// The details that the reconciles of a preview collect. The planned writes alone do not explain why a tunnel rule exists
/// or a DNS record is kept.
#[derive(Debug, Default)]
pub(crate) struct Predicted {
    /// Each tunnel's configuration before any write, by tunnel ID.
    pub(crate) configurations: BTreeMap<String, Lookup<Value>>,
    /// The rules of each tunnel that other clusters have a say in, by tunnel ID.
    pub(crate) shared: BTreeMap<String, SharedRules>,
    /// The Tunnel resources that no class refers to any more, each with the Cloudflare tunnel it released.
    pub(crate) left: BTreeMap<Key, TunnelName>,
    /// The tunnels that kflare's DNS records point to and that were found to be deleted.
    pub(crate) deleted_tunnels: BTreeSet<String>,
    /// The DNS plan for each host, by zone name and hostname.
    pub(super) hosts: BTreeMap<String, BTreeMap<String, HostPlan>>,
    /// The notices for each route.
    pub(crate) notices: BTreeMap<RouteKey, Vec<Notice>>,
    /// The protected rules of the routes as they are without the manifests.
    pub(crate) protected: BTreeSet<Protected>,
    /// The errors that stopped a reconcile.
    pub(crate) errors: BTreeMap<MemberId, String>,
}

impl Predicted {
    /// Records host plans for a zone. A later plan for a host assumes that the earlier writes were applied, so the
    /// writes of both are kept.
    pub(crate) fn add_hosts(&mut self, zone: &str, plans: &[HostPlan]) {
        let known = self.hosts.entry(zone.to_owned()).or_default();
        for plan in plans {
            let writes = known.remove(&plan.host).map(|before| before.writes).unwrap_or_default();
            let writes = writes.into_iter().chain(plan.writes.iter().cloned()).collect();
            known.insert(plan.host.clone(), HostPlan { writes, ..plan.clone() });
        }
    }

    /// Whether any live rule has a host that matches.
    pub(crate) fn has_live_host(&self, matches: impl Fn(&str) -> bool) -> bool {
        let rules = self.configurations.values().filter_map(Lookup::found).flat_map(live_rules);
        rules.filter_map(|rule| rule["hostname"].as_str()).any(matches)
    }
}
