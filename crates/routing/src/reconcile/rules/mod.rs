//! Reconciles a tunnel's rules: reads them, assembles the list for all of its routes, and writes it if it differs.
//!
//! Cloudflare does not say which rule it rejects, so a rejected list is followed by shorter ones.

mod ca_files;
mod grace;
mod live;
mod login_marks;
mod other_clusters;
mod placeholders;
mod served_hosts;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use kinds::names::TUNNEL_TAKEN;
use model::limits::{CATCH_UP_DELAY, OVERWRITES_REPORTED};
use model::{Lookup, NextCheck, Outcome, Projection, Reply, RouteKey};
use serde_json::Value;

use self::login_marks::LoginMarks;
use self::other_clusters::Others;
use super::registration::TunnelRegistry;
use super::step::{Flow, end, may_land, send};
use super::takeover::{self, Users};
use super::unit::{Unit, UnitContext};
use super::{Answers, ReconcileError};
use crate::dns::desired::TunnelName;
use crate::index::view::RoutingView;
use crate::index::{Index, LastRulesSync, OwnedTunnel, Removal, Routed, TunnelOwnership, TunnelSource};
use crate::tunnel::audit::{TunnelState, rule_changes};
use crate::tunnel::change::{Change, NewConfig, change, derived, differs};
use crate::tunnel::handover::{RetainedRules, RoutedRules, live_routed_rules, routed, routed_rules};
use crate::tunnel::host_ownership;
use crate::tunnel::rule::{Assembled, TunnelRule};
use crate::tunnel::rules::{assemble, assemble_without_suspects, live_rules};
use crate::types::{Exposed, HoldReason, Notice, RouteState};

pub(super) struct Rules {
    source: TunnelSource,
    tunnel: TunnelName,
    view: RoutingView,
    /// The routes that the rules are assembled from.
    exposed: Vec<Arc<Exposed>>,
    /// Whether `exposed` and `staying` reflect the live rules.
    is_attributed: bool,
    /// What other clusters mean for the rules. The placeholder for those that stay is the last of `exposed`.
    others: Others,
    /// Whether the write that is being sent is that of `kflare.dev/kept-hosts`.
    is_noting: bool,
    /// The response with the live configuration, if the tunnel has one.
    live: Option<Arc<Value>>,
    version: i64,
    login_marks: LoginMarks,
    /// The live rules to retain for handovers.
    staying: RetainedRules,
    /// When to reconcile again if the rules end up in sync.
    next: NextCheck,
    write: Option<PendingWrite>,
    /// The lists to try if Cloudflare rejects this one, last first.
    fallback: Fallback,
    /// Whether a write was answered with 404. On reads, a deleted tunnel can look like one that has no rules yet.
    not_found: Option<ReconcileError>,
}

struct PendingWrite {
    assembled: Assembled,
    /// The removal of rules whose host no route mentions.
    removal: Option<Removal>,
}

enum Fallback {
    /// The list without the old rules of handovers. If both do not fit, a brief outage beats never applying the new.
    WithoutHandovers,
    /// The lists without the changes of some routes, so that the others can still change.
    WithoutSuspects,
    /// Those of these lists that remain. The error is reported even if one succeeds, so that the full list is retried.
    Remaining(Vec<Assembled>, ReconcileError),
}

impl Unit for Rules {
    fn decide(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<NextCheck> {
        if let Some(error) = self.not_found.clone() {
            self.stop_if_deleted(seen, cx)?;
            return Err(error.into());
        }
        takeover::yield_to_resource(&self.source, &self.tunnel.id, seen, cx)?;
        if self.write.is_none() {
            self.read(seen, cx)?;
            self.learn_served_hosts(seen, cx)?;
            self.check_ca_files(seen, cx)?;
            self.keep_for_balancers(cx);
        }
        let registry = TunnelRegistry::of(&self.source, &self.tunnel.id, seen, cx)?;
        let users =
            registry.as_ref().map_or(Ok(Users::Unknown), |own| own.ensure_free(self.live_rules(), cx))?;
        let tunnel = (&self.source, &*self.tunnel.id, users);
        let owned = takeover::owned(tunnel, self.live_rules(), &self.view, seen, cx)?;
        if !std::mem::replace(&mut self.is_attributed, true) {
            if self.last(cx.index).is_some_and(|last| last.at.is_none()) {
                cx.index.note_earlier_logins(self.live_rules());
            }
            self.compare_with_last(registry.as_ref().is_some_and(TunnelRegistry::is_shared), seen, cx);
            self.attribute(cx);
            self.await_lost_class(cx);
            self.withhold_lost_rules(cx.index);
        }
        if self.write.is_none() {
            self.plan(registry.as_ref(), seen, cx)?;
        }
        let Some(write) = &mut self.write else { return Ok(self.next) };
        if !matches!(self.fallback, Fallback::Remaining(..)) {
            cx.confirm(write.removal.as_ref(), self.view.at, seen)?;
        }
        write.removal = None;
        cx.wait_for_predecessor(seen)?;
        let (live, writer) = (self.live.as_ref().map(|answer| &answer["config"]), seen.writer(&self.source)?);
        let (rules, marks) = (&write.assembled.rules, &self.login_marks);
        if rules.iter().any(|rule| marks.is_needed(rule)) {
            let rules = Vec::from_iter(rules.iter().map(|rule| marks.json(rule)));
            return send(writer.configuration(
                &owned,
                &NewConfig::new(live, &rules),
                cx.index.is_preview(),
            )?);
        }
        send(writer.configuration(&owned, &NewConfig::new(live, rules), cx.index.is_preview())?)
    }

    fn absorb(&mut self, outcome: Outcome, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        if std::mem::take(&mut self.is_noting) {
            // Only `kflare status` reads the annotation, so a failure must not hold up the rules.
            if let Some(last) = self.last(cx.index).filter(|_| !matches!(outcome, Outcome::Done(_))) {
                last.noted_hosts = None;
            }
            return Ok(());
        }
        let Some(PendingWrite { assembled, .. }) = self.write.take() else {
            let Outcome::Done(Reply::Kubernetes(object)) = &outcome else {
                return Err(seen.failed(&outcome, takeover::RECORDING).into());
            };
            let owned = OwnedTunnel::recorded(object.annotation(TUNNEL_TAKEN), &self.tunnel.id);
            let owned = owned.ok_or_else(|| seen.failed(&outcome, takeover::RECORDING))?;
            cx.index.set_ownership(&self.source, TunnelOwnership::Yes(owned), cx.wakes);
            return Ok(());
        };
        self.audit(&assembled, &outcome, cx);
        if let Outcome::Done(Reply::Cloudflare(answer)) = outcome {
            self.version = answer["version"].as_i64().unwrap_or(self.version);
            cx.index.report_opened(&self.source, self.live_rules(), &assembled.rules, cx.wakes);
            self.after_write(cx);
            return self.in_sync(assembled, seen, cx);
        }
        self.start_connector_despite_freeze(&outcome, cx);
        let error = seen.failed(&outcome, "write the tunnel's rules");
        match error.class {
            _ if may_land(&outcome) => {
                if matches!(self.fallback, Fallback::WithoutSuspects) {
                    // Only now: had this list been rejected too, the old rules would still need their records.
                    self.forget_dropped_routes(&assembled, cx);
                }
                Err(error.into())
            }
            Some(ErrorClass::Invalid) => self.fall_back(error, seen, cx),
            Some(ErrorClass::NotFound) => {
                cx.index.tunnel_is_missing(&self.source, cx.wakes);
                self.not_found = Some(error);
                Ok(())
            }
            _ => Err(error.into()),
        }
    }

    fn report(&mut self, done: &mut Result<NextCheck, ReconcileError>, cx: &mut UnitContext<'_>) {
        if let Fallback::Remaining(_, rejection) = &self.fallback {
            *done = Err(rejection.clone());
            cx.effects.served_paths = None;
        }
        if let (Err(error), Some(last)) = (done, self.last(cx.index)) {
            (last.failure, last.is_locked_out) = (Some(error.notice()), error.is_about_credentials());
            cx.index.wake_routes([], cx.wakes);
        }
    }
}

impl Rules {
    pub(super) fn begin(id: &str, class: Class, cx: &mut UnitContext<'_>) -> Flow<Self> {
        cx.index.refresh_balancers(cx.resources, cx.wakes);
        let (Some(source), Some(view)) = (cx.index.source_of(id).cloned(), cx.index.view()) else {
            return end(NextCheck::Forget);
        };
        let view = cx.index.store_holders(view, cx.wakes);
        cx.index.expect_customers(&view);
        let Some(served) = cx.index.memory_mut().served.get_mut(&source) else {
            return end(NextCheck::Forget);
        };
        let Some(tunnel) = served.tunnel.clone() else { return end(NextCheck::Forget) };
        served.rules.settled = None;
        served.may_hold = !served.rules.awaited.is_empty()
            || served.rules.keeps_for_balancers
            || view.exposed.iter().any(|one| one.exposed.is_held() && one.is_prepared());
        cx.wait_for_finalizers(Projection::TunnelRules, id, &view)?;
        // Queue changed zones right away, so that an unreadable tunnel does not block DNS records.
        cx.index.compare_desired(&view, cx.wakes);
        let is_served =
            |one: &Routed| one.source.as_ref() == Some(&source) && one.exposed.standing == RouteState::Served;
        if view.exposed.iter().any(is_served) && cx.may_be_deleting(id) {
            return end(NextCheck::After(CATCH_UP_DELAY, class));
        }
        Ok(Self {
            exposed: view.through(&source),
            source,
            tunnel,
            view,
            is_attributed: false,
            others: Others::default(),
            is_noting: false,
            live: None,
            version: 0,
            login_marks: LoginMarks::default(),
            staying: RetainedRules::new(),
            next: NextCheck::Drift,
            write: None,
            fallback: Fallback::WithoutHandovers,
            not_found: None,
        })
    }

    /// The tunnel's state in the index, or `None` if the source has switched to another tunnel in the meantime.
    fn last<'k>(&self, index: &'k mut Index) -> Option<&'k mut LastRulesSync> {
        let served = index.memory_mut().served.get_mut(&self.source)?;
        (served.tunnel.as_ref() == Some(&self.tunnel)).then_some(&mut served.rules)
    }

    /// Narrows what is kept for LoadBalancers to the hosts that the live rules have.
    fn keep_for_balancers(&mut self, cx: &mut UnitContext<'_>) {
        if !self.is_attributed && self.view.balanced.contains_key(&self.source) {
            let live = self.live.as_ref().map_or(&[][..], |answer| live_rules(&answer["config"]));
            self.view.keep_only_live(&self.source, live);
            self.exposed = self.view.through(&self.source);
        }
        let keeps = !self.view.kept_for_balancers(&self.source).is_empty();
        if let Some(last) = self.last(cx.index) {
            last.keeps_for_balancers = keeps;
        }
    }

    fn config(&self) -> Lookup<&Value> {
        self.live.as_ref().map_or(Lookup::Missing, |answer| Lookup::Found(&answer["config"]))
    }

    fn live_rules(&self) -> &[Value] {
        self.live.as_ref().map_or(&[], |answer| live_rules(&answer["config"]))
    }

    fn differs(&self, wanted: &[TunnelRule]) -> bool {
        differs(self.live.as_ref().map(|_| self.live_rules()), wanted)
    }

    /// Notices another writer unless the tunnel `is_shared` with a peer, and finds the rules to retain for handovers. A preview
    /// retains none.
    fn compare_with_last(&mut self, is_shared: bool, seen: &Answers, cx: &mut UnitContext<'_>) {
        let is_own_write = cx.index.memory().unanswered.contains_key(&seen.member);
        if !cx.index.is_preview()
            && let Some(last) = self.last(cx.index)
        {
            let is_replaced = |synced| self.version > last.version && self.differs(synced);
            if !is_own_write && !is_shared && last.synced.as_deref().is_some_and(is_replaced) {
                let is_new =
                    last.overwrites.len() < OVERWRITES_REPORTED && last.overwrites.insert(self.version);
                cx.effects.is_overwritten = last.overwrites.len() == OVERWRITES_REPORTED;
                if is_new && cx.effects.is_overwritten {
                    cx.effects.warnings.push(Notice::RulesOverwritten.to_string());
                }
            } else if seen.class == Class::Drift {
                last.overwrites.clear();
            }
            let mut before = last.routed.take().unwrap_or_default();
            std::mem::take(&mut last.going)
                .into_iter()
                .for_each(|(url, old)| _ = before.entry(url).or_insert(old));
            last.routed = Some(live_routed_rules(self.live_rules(), &before));
            let (staying, left) = cx.index.stay(&self.view, &self.source, cx.now);
            (self.staying, self.next) =
                (staying, left.map_or(self.next, |left| NextCheck::After(left, Class::Drift)));
        }
    }

    /// Assembles the rules of all routes, plus those retained for handovers and for other clusters.
    fn plan(
        &mut self,
        registry: Option<&TunnelRegistry<'_>>,
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<()> {
        let whole = match registry {
            Some(registry) => self.assemble_beside_others(registry, seen, cx)?,
            None => assemble(
                &self.exposed,
                &self.keepable_rules(cx.index),
                &self.staying,
                &cx.index.settings().config.cluster_domain,
            ),
        };
        let is_new = |one: &Arc<Exposed>| one.standing == RouteState::Held(HoldReason::MissingFinalizer);
        let is_unused = self.live_rules().is_empty() && self.view.released.is_empty();
        if is_unused && !self.exposed.is_empty() && self.exposed.iter().all(is_new) && !cx.index.is_preview()
        {
            // The first finalizer queues the rules again, so cloudflared does not start with only the 404.
            cx.index.wake_routes([], cx.wakes);
            return end(NextCheck::Wait);
        }
        self.forget_dropped_routes(&whole, cx);
        self.propose(whole, seen, cx)
    }

    /// Makes `assembled` the next write. Ends the reconcile if the tunnel has these rules already.
    fn propose(&mut self, mut assembled: Assembled, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        self.give_way(&mut assembled, cx);
        let (removed, changed) = match change(&self.config(), &assembled.rules) {
            Change::Put { removed, changed } => (removed, changed),
            // cloudflared that starts without a configuration may never load a later one.
            Change::Nothing if self.live.is_none() && cx.index.settings().config.connector.is_some() => {
                (Vec::new(), 0..1)
            }
            Change::Nothing if self.login_marks.differ(&assembled.rules) => (Vec::new(), 0..1),
            Change::Nothing => return self.in_sync(assembled, seen, cx),
            Change::Unknown(why) => {
                return Err(ReconcileError::fault(format!("cannot read the tunnel's rules: {why}")).into());
            }
        };
        // cloudflared would keep its previous configuration, which would block updates for every host of the tunnel.
        NewConfig::new(self.config().found().copied(), &assembled.rules).validate(&changed).map_err(
            |refusal| {
                ReconcileError::fault(format!(
                    "the tunnel's rules were not written because cloudflared would reject them: {refusal}"
                ))
            },
        )?;
        if !removed.is_empty() && cx.index.settings().is_partial {
            // The rules may belong to routes that are not in the index.
            return self.in_sync(assembled, seen, cx);
        }
        let host = |rule: &Value| rule["hostname"].as_str().unwrap_or_default().to_owned();
        let standing = self.live_rules().iter().filter(|_| !removed.is_empty());
        let standing = standing.map(host).collect::<BTreeSet<_>>().len();
        let hosts = derived(&removed, &self.exposed).into_iter().map(host);
        // The hosts of a missing class have had their delay.
        let hosts = hosts.filter(|host| !self.view.without_class.contains(host)).collect();
        let removal = Removal::of(hosts, standing, &self.view);
        self.write = Some(PendingWrite { assembled, removal });
        Ok(())
    }

    /// Proposes the next shorter list after Cloudflare rejected one as invalid.
    fn fall_back(&mut self, error: ReconcileError, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let domain = &cx.index.settings().config.cluster_domain;
        if matches!(self.fallback, Fallback::WithoutHandovers) {
            self.fallback = Fallback::WithoutSuspects;
            let least = cx.index.required_rules(&self.view, &self.source, &self.staying);
            if let Some(least) = least.filter(|least| *least != self.staying) {
                return self.propose(
                    assemble(&self.exposed, &self.keepable_rules(cx.index), &least, domain),
                    seen,
                    cx,
                );
            }
        }
        if matches!(self.fallback, Fallback::WithoutSuspects) {
            let last = cx
                .index
                .of(&self.source)
                .map(|entry| entry.rules.routed.iter().flatten().chain(&entry.rules.going));
            let by_url: RoutedRules =
                last.into_iter().flatten().map(|(url, one)| (url.clone(), one.clone())).collect();
            let live = (&*self.keepable_rules(cx.index), &by_url);
            let lists =
                assemble_without_suspects(&self.exposed, live, &self.staying, domain, &error.notice());
            self.fallback = Fallback::Remaining(lists, error.clone());
        }
        match &mut self.fallback {
            Fallback::Remaining(lists, _) if !lists.is_empty() => {
                let list = lists.remove(0);
                self.propose(list, seen, cx)
            }
            _ => Err(error.into()),
        }
    }

    /// Stops counting the rules of hosts that `assembled` drops, so that no DNS record is pointed here while the write
    /// may take effect. Hosts that only change paths are kept.
    fn forget_dropped_routes(&self, assembled: &Assembled, cx: &mut UnitContext<'_>) {
        let hosts: BTreeSet<&String> =
            assembled.rules.iter().filter_map(|rule| Some(routed(rule)?.0)).collect();
        if let Some(LastRulesSync { routed: Some(by_url), going, .. }) = self.last(cx.index) {
            going.extend(by_url.extract_if(.., |(host, _), _| !hosts.contains(host)));
        }
        cx.index.compare_desired(&self.view, cx.wakes);
    }

    fn audit(&self, assembled: &Assembled, outcome: &Outcome, cx: &mut UnitContext<'_>) {
        let served = cx.index.of(&self.source);
        let state = TunnelState {
            tunnel: &self.tunnel,
            live: self.live_rules(),
            synced: served.and_then(|served| served.rules.synced.as_deref()),
            is_newly_owned: served.is_some_and(|served| !served.is_inherited()),
            exposed: &self.exposed,
            is_deleted: &|key| cx.index.is_deleted(key),
        };
        cx.effects.changes.extend(rule_changes(&state, &assembled.rules, outcome));
    }

    /// Records that the rules are in sync with the view, queues the reconciles that were waiting for that, and ends
    /// this one.
    fn in_sync(&self, assembled: Assembled, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        let by_url = (!cx.index.is_preview()).then(|| routed_rules(&assembled.rules));
        let served_hosts = self.served_hosts(cx.index);
        self.preview_evictions(served_hosts.as_ref(), cx);
        let (left, balanced) =
            (self.others.left.as_ref(), self.view.balancer_notices(&self.source, &self.tunnel.name));
        let waits = self.next != NextCheck::Drift
            || left.is_some()
            || !assembled.kept_hosts.is_empty()
            || matches!(self.fallback, Fallback::Remaining(..));
        let inputs =
            if waits { None } else { cx.index.rule_inputs(&self.view, &self.source, &assembled.rules) };
        let Some(last) = self.last(cx.index) else { return end(self.next) };
        let (outdone, is_first) = (assembled.outdone(), last.at.is_none());
        let is_overwritten = last.overwrites.len() == OVERWRITES_REPORTED;
        let warned = self.exposed.iter().filter(|one| is_overwritten && one.standing == RouteState::Served);
        let warned = warned.map(|one| (one.route.key.clone(), Notice::RulesOverwritten));
        let mut notices: BTreeMap<RouteKey, Vec<Notice>> = BTreeMap::new();
        for (key, notice) in assembled
            .notices
            .into_iter()
            .chain(host_ownership::notices(&self.exposed))
            .chain(warned)
            .chain(balanced)
        {
            notices.entry(key).or_default().push(notice);
        }
        let news = super::progress::changed(&last.notices, &notices);
        let kept = left.filter(|_| last.left.as_ref() != left).and_then(|left| left.why.warning());
        *last = LastRulesSync {
            at: Some(self.view.at),
            kept_hosts: assembled.kept_hosts,
            routed: by_url,
            notices,
            outdone,
            failure: None,
            is_locked_out: false,
            served_hosts,
            first_paths: BTreeSet::new(),
            left: left.cloned(),
            version: self.version,
            held: self.exposed.iter().filter(|one| one.is_held()).map(|one| one.route.key.clone()).collect(),
            settled: if last.awaited.is_empty() && last.leaving.is_empty() && last.withdrawn.is_empty() {
                inputs
            } else {
                None
            },
            synced: Some(assembled.rules.into()),
            ..std::mem::take(last)
        };
        last.forget_answers();
        cx.effects.warnings.extend(kept);
        let UnitContext { index, wakes, .. } = cx;
        // If a delayed removal was cancelled and is later planned again, its delay starts over.
        index.memory_mut().pending_removals.delay(&seen.member, None, cx.now);
        index.forget_former_hosts();
        index.compare_desired(&self.view, wakes);
        index.wake_routes(news, wakes);
        index.wake_handed_over(wakes);
        index.wake_unreferenced_tunnels(wakes);
        if is_first {
            index.wake_connector(&self.source, wakes);
        }
        cx.effects.served_paths = Some(self.view.exposed.iter().map(|one| one.exposed.served().len()).sum());
        end(self.next)
    }
}
