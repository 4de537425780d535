//! Assembles a tunnel's rules with regard to the other clusters, and reports what stays public for them.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use cf_api::budget::Class;
use kinds::Reason;
use kinds::listing::abridged;
use kinds::names::KEPT_HOSTS;
use kinds::names::gateway::TUNNEL_LABEL;
use kinds::names::routing::TUNNEL_KIND;
use model::finding::Scope;
use model::limits::{KEPT_HOSTS_NOTED_MAX, NAMES_SHOWN, READS_MAY_LAG};
use model::{NextCheck, RouteKey};
use serde_json::Value;

use super::Rules;
use crate::index::last_sync::{KeptBecause, Leaving, SharedRules};
use crate::index::{LastRulesSync, LeftRules, TunnelSource};
use crate::reconcile::registration::{Left, TunnelRegistry};
use crate::reconcile::step::{Flow, send};
use crate::reconcile::unit::UnitContext;
use crate::reconcile::{Answers, takeover};
use crate::tunnel::attribution::of_other_clusters;
use crate::tunnel::live::LiveRule;
use crate::tunnel::rule::{Assembled, Source};
use crate::tunnel::rules::assemble;
use crate::tunnel::shared::{Sharing, restore_order};
use crate::types::{Notice, RouteState, Severity, UNAVAILABLE, forwards};

/// What the other clusters mean for a tunnel's rules.
#[derive(Default)]
pub(super) struct Others {
    /// The rules that stay for them.
    pub(super) left: Option<LeftRules>,
    sharing: Sharing,
    /// The Warnings about rules that stay public.
    notices: Vec<(RouteKey, Notice)>,
    has_peers: bool,
    /// Whether this reconcile has written `kflare.dev/kept-hosts`.
    has_noted: bool,
}

impl Rules {
    /// Assembles and registers the rules of all routes, plus those that stay for other clusters.
    pub(super) fn assemble_beside_others(
        &mut self,
        registry: &TunnelRegistry<'_>,
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<Assembled> {
        let (mut live, domain) = (self.keepable_rules(cx.index), &cx.index.settings().config.cluster_domain);
        let leaving =
            cx.index.of(&self.source).map(|served| served.rules.leaving.clone()).unwrap_or_default();
        close(&mut live, &leaving);
        let mut whole = assemble(&self.exposed, &live, &self.staying, domain);
        let has_backend = whole.rules.iter().any(|rule| rule.route().is_some() && forwards(&rule.service));
        let differs = self.differs(&whole.rules);
        let mut left = registry.left(&whole.rules, &live, &leaving);
        let mut all = self.exposed.clone();
        if !left.rules.is_empty() {
            all.push(of_other_clusters(&Vec::from_iter(left.rules.iter().map(|(rule, _)| *rule))));
            // The registry protects the records of these rules. This cluster is done with their hosts.
            whole =
                Assembled { kept_hosts: whole.kept_hosts, ..assemble(&all, &live, &self.staying, domain) };
            restore_order(&mut whole.rules, &live);
        }
        let sharing = registry.sharing(&whole.rules, &self.exposed, &live, &leaving, &mut left);
        let logins = registry.register(&whole.rules, &self.exposed, &live, &left, differs)?;

        let (mut notices, public_hosts) = (self.still_public(&left), public_hosts(&left));
        notices.extend(self.shared_by_accident(registry, cx));
        let hosts = left.rules.iter().filter_map(|(rule, _)| rule.host.map(str::to_owned)).collect();
        let kept = left.rules.first().map(|(_, why)| LeftRules { hosts, why: why.clone() });
        let leaving = left.leaving;
        self.login_marks.set_logins(logins, &whole.rules, registry);
        self.note_kept_hosts(public_hosts, registry, seen, cx)?;
        self.store_for_other_units(leaving, has_backend, cx);
        let has_peers = registry.registry.peers().next().is_some();
        (self.exposed, self.others) =
            (all, Others { left: kept, sharing, notices, has_peers, has_noted: true });
        Ok(whole)
    }

    /// Returns a Warning for each route that has the host or the Service of a rule which stays, since it may have given that up.
    fn still_public(&self, left: &Left<'_>) -> Vec<(RouteKey, Notice)> {
        let mut by_key: BTreeMap<&str, Vec<&(LiveRule<'_>, KeptBecause)>> = BTreeMap::new();
        for kept in left.rules.iter().filter(|(rule, _)| forwards(rule.service)) {
            for key in kept.0.host.into_iter().chain([kept.0.service]) {
                by_key.entry(key).or_default().push(kept);
            }
        }
        let mut notices = Vec::new();
        for exposed in
            self.exposed.iter().filter(|one| !by_key.is_empty() && one.standing == RouteState::Served)
        {
            let keys = exposed.named_hosts().chain(exposed.served().iter().map(|path| &*path.service));
            let kept = Vec::from_iter(keys.filter_map(|key| by_key.get(key)).flatten());
            let Some((_, why)) = kept.first() else { continue };
            let urls = BTreeSet::from_iter(
                kept.iter()
                    .map(|(rule, _)| format!("{} {}", rule.host.unwrap_or("*"), rule.path.unwrap_or("/"))),
            );
            let why = match why {
                KeptBecause::OtherCluster { warning, .. } => warning.clone(),
                KeptBecause::RegistryUnreadable(why) => format!("kflare {why}"),
            };
            let urls = abridged(urls.into_iter(), NAMES_SHOWN, ", ");
            let text = format!("the tunnel still serves {urls}, which no route here asks for: {why}");
            notices.push((
                exposed.route.key.clone(),
                Notice::of_source(Severity::Advisory, Reason::ObjectKept, Scope::All, text),
            ));
        }
        notices
    }

    /// Returns a Warning for each route if a peer runs the tunnel too, although kflare has chosen its name.
    fn shared_by_accident(
        &self,
        registry: &TunnelRegistry<'_>,
        cx: &UnitContext<'_>,
    ) -> Vec<(RouteKey, Notice)> {
        let (TunnelSource::Tunnel(key), Some(peer)) = (&self.source, registry.sharing_partner()) else {
            return Vec::new();
        };
        if cx
            .resources
            .get(TUNNEL_KIND, key)
            .found()
            .is_none_or(|tunnel| tunnel.label(TUNNEL_LABEL).is_none())
        {
            return Vec::new();
        }
        let text = format!(
            "cluster {} uses tunnel {:?} too, so both clusters get visitors and neither is a standby; let the GatewayClass \
             reference a Tunnel with another name in each cluster, or remove its parametersRef to use each cluster's default tunnel",
            peer.name, self.tunnel.name
        );
        let notice = Notice::of_source(Severity::Advisory, Reason::TunnelShared, Scope::All, text);
        let served = self.exposed.iter().filter(|one| one.standing == RouteState::Served);
        served.map(|one| (one.route.key.clone(), notice.clone())).collect()
    }

    /// Keeps `kflare.dev/kept-hosts` up to date, given the hosts of the rules that stay. A deleted route leaves no other trace
    /// in the cluster.
    fn note_kept_hosts(
        &mut self,
        mut hosts: BTreeSet<String>,
        registry: &TunnelRegistry<'_>,
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<()> {
        // The Lease has room for the hosts of one tunnel.
        if cx.index.is_preview() || self.others.has_noted || matches!(self.source, TunnelSource::Previous(_))
        {
            return Ok(());
        }
        let (noted, is_first) = match self.last(cx.index).and_then(|last| last.noted_hosts.clone()) {
            Some(noted) => (noted, false),
            None => (takeover::annotation(&self.source, KEPT_HOSTS, seen, cx)?.unwrap_or_default(), true),
        };
        if let Some(LastRulesSync { withdrawn, .. }) = self.last(cx.index) {
            if is_first {
                withdrawn.extend(noted.split(',').filter(|host| !host.is_empty()).map(str::to_owned));
            }
            withdrawn.retain(|host| {
                registry.standby_for(host).is_some() || registry.registry.read_error().is_some()
            });
            hosts.extend(withdrawn.iter().cloned());
            if is_first && !withdrawn.is_empty() {
                self.wake_zones_of_account(cx);
            }
        }
        let hosts = Vec::from_iter(hosts.into_iter().take(KEPT_HOSTS_NOTED_MAX)).join(",");
        let value = Some(hosts.as_str()).filter(|hosts| !hosts.is_empty());
        let act = if noted == hosts {
            None
        } else {
            Some(takeover::annotate(&self.source, (KEPT_HOSTS, value), seen, cx)?)
        };
        if let Some(last) = self.last(cx.index) {
            last.noted_hosts = Some(hosts);
        }
        (self.others.has_noted, self.is_noting) = (true, act.is_some());
        act.map_or(Ok(()), send)
    }

    /// Asks the zones about the hosts that are `leaving`, and tells the connector whether it has anything to serve.
    fn store_for_other_units(&self, leaving: BTreeSet<String>, has_backend: bool, cx: &mut UnitContext<'_>) {
        let Some(last) = self.last(cx.index) else { return };
        let before = std::mem::take(&mut last.leaving);
        let is_new = leaving.iter().any(|host| !before.contains_key(host));
        for host in leaving {
            let state = before.get(&host).copied().unwrap_or(Leaving::Asked);
            last.leaving.insert(host, state);
        }
        if last.has_backend.replace(has_backend).is_some_and(|before| before != has_backend) {
            cx.index.wake_connector(&self.source, cx.wakes);
        }
        if is_new {
            self.wake_zones_of_account(cx);
        }
    }

    fn wake_zones_of_account(&self, cx: &mut UnitContext<'_>) {
        if let Some(account) = cx.index.of(&self.source).and_then(|served| served.account.as_ref()) {
            cx.index.wake_records(account, cx.wakes);
        }
    }

    /// Makes a list give way to the other clusters, and adds the Warnings about that.
    pub(super) fn give_way(&mut self, assembled: &mut Assembled, cx: &mut UnitContext<'_>) {
        let Others { left, sharing, notices, .. } = &self.others;
        for rule in assembled
            .rules
            .iter()
            .filter(|rule| !sharing.overrides.is_empty() && rule.source != Source::Guard)
        {
            let notice = sharing.overrides.get(&rule.place()).and_then(|found| found.notice.clone());
            assembled.notices.extend(rule.route().cloned().zip(notice));
        }
        assembled.notices.extend(notices.iter().cloned());
        sharing.apply(&mut assembled.rules, self.live_rules());
        if let Some(predicted) =
            cx.index.memory_mut().predicted.as_mut().filter(|_| self.others.has_peers || left.is_some())
        {
            let kept_for = match left {
                Some(LeftRules { why: KeptBecause::OtherCluster { name, .. }, .. }) => Some(name.clone()),
                _ => None,
            };
            predicted
                .shared
                .insert(self.tunnel.id.clone(), SharedRules { rules: assembled.rules.clone(), kept_for });
        }
        // The registry does not show when the writer changes a rule.
        if sharing.overrides.values().any(|found| found.notice.is_some()) {
            self.recheck_soon();
        }
    }

    /// A peer may have written the list at the same moment, and new rules can make this cluster a ready standby.
    pub(super) fn after_write(&mut self, cx: &mut UnitContext<'_>) {
        if self.others.has_peers {
            self.recheck_soon();
            // A zone that is due may be judging its first host right now, by the rules before this write.
            if cx
                .index
                .memory()
                .records
                .values()
                .any(|zone| !zone.connections.is_empty() || zone.due_for.is_some())
            {
                self.wake_zones_of_account(cx);
            }
        }
    }

    fn recheck_soon(&mut self) {
        let delay = match self.next {
            NextCheck::After(delay, _) => delay.min(READS_MAY_LAG),
            _ => READS_MAY_LAG,
        };
        self.next = NextCheck::After(delay, Class::Drift);
    }
}

/// Takes the backends from the rules of the hosts that stay closed. Their logins stay, for the standby to see.
fn close(live: &mut Cow<'_, [Value]>, leaving: &BTreeMap<String, Leaving>) {
    let is_closed = |rule: &Value| {
        let rule = LiveRule::read(rule);
        forwards(rule.service) && rule.host.is_some_and(|host| leaving.get(host) == Some(&Leaving::Closed))
    };
    if !leaving.is_empty() && live.iter().any(is_closed) {
        for rule in live.to_mut().iter_mut().filter(|rule| is_closed(rule)) {
            rule["service"] = UNAVAILABLE.into();
        }
    }
}

/// Returns the hosts that the tunnel serves only for another cluster.
fn public_hosts(left: &Left<'_>) -> BTreeSet<String> {
    let is_public =
        |(rule, why): &&(LiveRule<'_>, KeptBecause)| forwards(rule.service) && why.warning().is_some();
    left.rules.iter().filter(is_public).filter_map(|(rule, _)| rule.host.map(str::to_owned)).collect()
}
