//! Derives the progress of one route from the latest reconciles of its tunnel and zones: whether its rules and
//! records are written or removed, and which warnings apply.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use kinds::hooks::domain_name::is_below;
use model::dns::zone::{Zone, zone_of};
use model::finding::Scope;

use crate::dns::host_notices;
use crate::index::view::RoutingView;
use crate::index::{AccountZones, Index, ManagedTunnel, TunnelSource};
use crate::types::events::is_about_standby;
use crate::types::{Exposed, Notice, RouteState, Severity};

/// The keys whose values differ between two maps.
pub(super) fn changed<K: Ord + Clone, V: PartialEq>(
    before: &BTreeMap<K, V>,
    after: &BTreeMap<K, V>,
) -> BTreeSet<K> {
    before.keys().chain(after.keys()).filter(|key| before.get(*key) != after.get(*key)).cloned().collect()
}

impl Index {
    /// Whether the rules and records of these hosts are confirmed removed, or kflare never owned the tunnel. Checks
    /// every tunnel if `source` is `None`.
    pub(super) fn is_gone(
        &self,
        source: Option<&TunnelSource>,
        hosts: &BTreeSet<String>,
        since: u64,
    ) -> bool {
        let is_gone = |served: &ManagedTunnel| {
            let is_seen = served.rules.at >= Some(since)
                && self.records_in_sync(served, hosts, since)
                && !hosts.iter().any(|host| served.rules.is_leaving(host));
            served.was_never_ours()
                || is_seen && !self.memory().records.values().any(|seen| seen.may_keep(hosts))
        };
        match source {
            Some(source) => self.of(source).is_none_or(is_gone),
            None => self.memory().served.values().all(is_gone),
        }
    }

    /// Whether the rules and records of all routes that are leaving in `view` are confirmed removed. Unlike
    /// [`Self::is_gone`], this does not wait for the rules of tunnels that are known not to serve them.
    pub(super) fn has_left(&self, view: &RoutingView) -> bool {
        let going = view.exposed.iter().filter(|one| one.exposed.standing == RouteState::Going);
        let retained =
            going.clone().filter(|one| one.exposed.retains).filter_map(|one| one.exposed.hosts.as_ref());
        let going = going.filter_map(|one| {
            Some((&one.exposed.route.key, one.exposed.hosts.as_ref()?, one.source.as_ref()))
        });
        let mut all = going.chain(view.released.iter().map(|(key, hosts)| (key, hosts, None)));
        all.all(|(key, hosts, own)| {
            let since = self.since(key);
            self.memory().served.iter().all(|(source, served)| {
                match own == Some(source) || served.rules.may_have(key) {
                    true => self.is_gone(Some(source), hosts, since),
                    false => {
                        served.ours().is_none()
                            || served.account.is_none()
                            || self.records_in_sync(served, hosts, since)
                    }
                }
            }) && !self.memory().records.values().any(|seen| seen.may_keep(hosts))
        }) && !retained.chain([&view.retained]).any(|hosts| self.may_have_unlisted_owner_records(hosts))
    }

    /// Whether the records of these hosts are as declared.
    pub(super) fn has_records(&self, served: &ManagedTunnel, hosts: &BTreeSet<String>, since: u64) -> bool {
        self.records_in_sync(served, hosts, since)
            && self.memory().records.values().all(|seen| seen.frozen.is_disjoint(hosts))
    }

    /// Whether `notices` show that other routes keep all of these hosts on the tunnel `source`.
    pub(super) fn is_kept_at(
        &self,
        source: &TunnelSource,
        hosts: &BTreeSet<String>,
        notices: &[Notice],
    ) -> bool {
        let name = self.of(source).and_then(ManagedTunnel::ours).map(|tunnel| &tunnel.name);
        let kept = notices.iter().filter_map(|notice| match notice {
            Notice::HostElsewhere { host, tunnel, .. } if Some(tunnel) == name => Some(host),
            _ => None,
        });
        let kept: BTreeSet<&String> = kept.collect();
        !kept.is_empty() && hosts.iter().all(|host| kept.contains(host))
    }

    /// Whether an in-flight write may still create ownership TXT records for these hosts. If one appeared after the
    /// route was deleted, the retained CNAME would be cleaned up with it.
    pub(super) fn may_have_unlisted_owner_records(&self, hosts: &BTreeSet<String>) -> bool {
        let holds = |id| {
            self.zone(id).is_some_and(|(_, facts)| hosts.iter().any(|host| is_below(host, &facts.zone.name)))
        };
        self.memory()
            .records
            .iter()
            .any(|(id, seen)| (seen.may_inherit_a_write || self.may_land(id)) && holds(id))
    }

    /// Warnings for the hosts whose records could not be deleted. They do not block other routes.
    pub(super) fn not_removed(&self, hosts: &BTreeSet<String>) -> impl Iterator<Item = Notice> {
        let refused = self.memory().records.values().flat_map(|seen| &seen.not_removed);
        refused.filter(|(host, _)| hosts.contains(*host)).map(|(_, notice)| notice.clone())
    }

    /// Whether the records are in sync in every zone that may contain these hosts.
    pub(super) fn records_in_sync(
        &self,
        served: &ManagedTunnel,
        hosts: &BTreeSet<String>,
        since: u64,
    ) -> bool {
        let zones = served.account.as_ref().and_then(|account| self.memory().zones.get(account));
        let Some(AccountZones { zones, .. }) = zones else { return hosts.is_empty() };
        let since = since.max(served.since);
        let holds = |zone: &str| hosts.iter().any(|host| is_below(host, zone));
        let looked_at =
            |id: &String| self.memory().records.get(id).is_some_and(|seen| seen.is_in_sync(hosts, since));
        zones.iter().filter(|facts| holds(&facts.zone.name)).all(|facts| looked_at(&facts.zone.id))
    }

    /// All notices for a route.
    pub(super) fn notices(
        &self,
        view: &RoutingView,
        served: Option<&ManagedTunnel>,
        one: &Exposed,
        since: u64,
    ) -> Vec<Notice> {
        let served = served.filter(|_| !one.is_held());
        let mut seen = served.map(|served| self.sync_notices(view, served, one, since)).unwrap_or_default();
        seen.extend(self.https_notices(served.and_then(|served| served.account.as_deref()), one));
        if one.is_held() {
            let of_zones =
                self.memory().records.values().filter_map(|zone| zone.beaten.get(&one.route.key)).flatten();
            seen.extend(of_zones.filter(|notice| is_about_standby(notice.reason())).cloned());
        }
        // A route that is being deleted gets only the sync errors that block its deletion.
        seen.retain(|notice| {
            one.standing != RouteState::Going
                || matches!(
                    notice,
                    Notice::NotWritten(_) | Notice::SyncFailed { .. } | Notice::AccountFrozen { .. }
                )
        });
        one.notices.iter().chain(self.login_notices(&one.route.key)).cloned().chain(seen).collect()
    }

    /// The notices for a route from the reconciles of its tunnel and zones.
    fn sync_notices(
        &self,
        view: &RoutingView,
        served: &ManagedTunnel,
        one: &Exposed,
        since: u64,
    ) -> Vec<Notice> {
        if served.may_have_got_routes(since) {
            return Vec::new();
        }
        if let Some(notice) = served.blocking_notice() {
            return vec![notice];
        }
        if let Some(tunnel) =
            served.tunnel.as_ref().filter(|_| served.rules.is_deleted && one.standing == RouteState::Served)
        {
            return vec![Notice::TunnelDeleted(tunnel.name.clone())];
        }
        let (key, mut notices) = (&one.route.key, Vec::new());
        notices.extend(served.connector.clone());
        let renamed = served.warning.clone();
        notices.extend(
            renamed
                .map(|text| Notice::of_source(Severity::Advisory, Reason::TunnelRenamed, Scope::All, text)),
        );
        if self.of(&TunnelSource::Default).is_some_and(|default| default.tunnel == served.tunnel) {
            for text in self.previous_warnings() {
                notices.push(Notice::of_source(
                    Severity::Advisory,
                    Reason::ObjectKept,
                    Scope::All,
                    text.clone(),
                ));
            }
        }
        notices.extend(served.rules.notices.get(key).into_iter().flatten().cloned());
        notices.extend(served.rules.failure.clone().filter(|_| served.rules.at < Some(since)));
        let Some(account) = &served.account else { return notices };
        notices.extend(self.memory().unlisted.get(account).cloned());
        let hosts = one.hosts.clone().unwrap_or_default();
        if self.is_preview() || self.memory().zones.get(account).is_some_and(|listed| listed.at >= since) {
            let inactive: BTreeSet<_> =
                hosts.iter().filter_map(|host| self.inactive_zone(account, host)).collect();
            notices.extend(inactive.into_iter().cloned().map(Notice::ZoneInactive));
        }
        let zones = self.zones_of(account).iter();
        let ours = zones.filter(|facts| hosts.iter().any(|host| is_below(host, &facts.zone.name)));
        for seen in ours.filter_map(|facts| self.memory().records.get(&facts.zone.id)) {
            notices.extend(
                seen.failure
                    .clone()
                    .filter(|_| !seen.is_in_sync(&hosts, since) || !seen.frozen.is_disjoint(&hosts)),
            );
            notices.extend(seen.beaten.get(key).into_iter().flatten().cloned());
        }
        if let Some(desired_hosts) =
            self.declared(view, account).filter(|_| self.memory().zones.contains_key(account))
        {
            let conflict = |zone: &Zone, host: &str| self.memory().records.get(&zone.id)?.conflicts.get(host);
            let names = self.zone_names(account);
            let reported = host_notices(&desired_hosts, &names, &self.settings().config.trusted, conflict);
            let tags = one
                .options
                .as_ref()
                .filter(|options| options.manages_dns)
                .and_then(|options| options.attributes.tags.as_ref());
            let is_its = |zone: &Zone| hosts.iter().any(|host| zone_of(host, &names) == Some(zone));
            let untagged = self.zones_of(account).iter().filter(|facts| {
                tags.is_some_and(|tags| !tags.is_empty()) && !facts.allows_tags() && is_its(&facts.zone)
            });
            notices.extend(untagged.map(|facts| Notice::TagsIgnored(facts.zone.name.clone())));
            notices.extend(reported.into_iter().map(|(_, notice)| notice));
        }
        notices
    }
}
