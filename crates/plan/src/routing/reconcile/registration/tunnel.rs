//! Registers a tunnel and its rules, refuses the tunnel of another owner, and keeps the rules of other clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::budget::Class;
use kinds::names::TAKE_FROM;
use kinds::names::routing::{CONFIGURATION_KIND, PARAMETERS_KIND};
use serde_json::Value;

use super::entries::{self, register};
use crate::NextCheck;
use crate::limits::POLL_INTERVAL_MAX;
use crate::registry::{Entry, Expiry, Query, Registry, Request, Situation};
use crate::routing::index::TunnelSource;
use crate::routing::index::last_sync::{KeptBecause, LeftRules, TunnelOwnership};
use crate::routing::index::tunnels::ManagedTunnel;
use crate::routing::model::{Exposed, NOT_FOUND, Notice};
use crate::routing::reconcile::error::ReconcileError;
use crate::routing::reconcile::observed::{Answers, RegistryStage};
use crate::routing::reconcile::step::{Flow, end};
use crate::routing::reconcile::unit::UnitContext;
use crate::routing::tunnel::attribution;
use crate::routing::tunnel::live::LiveRule;
use crate::routing::tunnel::rules::Rule;

/// The kinds whose resources could hold the tunnel too. Routes register it as both.
const TUNNEL_KINDS: [&str; 2] = [CONFIGURATION_KIND, PARAMETERS_KIND];

/// The registry as one tunnel's reconcile uses it.
pub(crate) struct TunnelRegistry<'a> {
    answers: &'a Answers,
    registry: &'a Registry,
    source: TunnelSource,
    tunnel_id: String,
    take_from: Option<String>,
}

impl<'a> TunnelRegistry<'a> {
    /// Returns `None` without a registry.
    pub(crate) fn of(
        source: &TunnelSource,
        tunnel_id: &str,
        answers: &'a Answers,
        cx: &UnitContext<'_>,
    ) -> Flow<Option<Self>> {
        if !cx.index.has_registry {
            return Ok(None);
        }
        let Some(account) = cx.index.of(source).and_then(|served| served.account.as_ref()) else {
            return Ok(None);
        };
        let registry = answers.registry(account, RegistryStage::Cached, Request::default())?;
        let take_from = match source {
            TunnelSource::Tunnel(key) => {
                let tunnel = cx.resources.get(PARAMETERS_KIND, key);
                tunnel.found().and_then(|tunnel| tunnel.annotation(TAKE_FROM)).map(str::to_owned)
            }
            TunnelSource::Default => None,
        };
        Ok(Some(Self {
            answers,
            registry,
            source: source.clone(),
            tunnel_id: tunnel_id.to_owned(),
            take_from,
        }))
    }

    fn query(&self, kind: &str) -> Query<'_> {
        let object = entries::object(self.registry, kind, &self.tunnel_id);
        Query { take_from: self.take_from.as_deref(), ..Query::new(object, Expiry::WithRoutes) }
    }

    fn situation(&self) -> Situation<'a> {
        match self.registry.before_change(self.query(CONFIGURATION_KIND)) {
            situation @ Situation::OtherOwner(_) => situation,
            _ => self.registry.before_change(self.query(PARAMETERS_KIND)),
        }
    }

    /// Ends the reconcile if another owner holds the tunnel. Returns whether this owner's routes have used it before.
    pub(crate) fn ensure_free(&self, live: &[Value], cx: &mut UnitContext<'_>) -> Flow<bool> {
        let situation = self.situation();
        let is_managed = cx.index.of(&self.source).and_then(ManagedTunnel::ours).is_some();
        if !is_managed || matches!(situation, Situation::OtherOwner(_)) {
            // Neither taking a tunnel nor giving it up may rely on the cached registry.
            self.answers.registry(&self.registry.account, RegistryStage::Read, Request::fresh())?;
        }
        // An unused tunnel has only its catch-all rule.
        let has_rules = live.len() > 1;
        match situation {
            Situation::OtherOwner(other) => {
                let notice = Notice::TunnelOfOwner(other.to_string());
                cx.index.set_ownership(&self.source, TunnelOwnership::No(notice), cx.wakes);
                end(NextCheck::After(POLL_INTERVAL_MAX, Class::Drift))
            }
            Situation::Unknown(why) if !is_managed && has_rules => Err(ReconcileError::fault(why).into()),
            Situation::Unknown(_)
            | Situation::Nobody
            | Situation::ThisCluster
            | Situation::SameOwner(_)
            | Situation::UsedByOtherOwner(_) => {
                Ok(self.registry.was_used_by_routes(self.query(CONFIGURATION_KIND)))
            }
        }
    }

    fn rule_object(&self, host: Option<&str>, path: Option<&str>) -> u64 {
        self.registry.hash(&[
            "tunnel rule",
            &self.tunnel_id,
            host.unwrap_or_default(),
            path.unwrap_or_default(),
        ])
    }

    /// Returns the entries for the tunnel and for the rules with these objects.
    fn entries(&self, rules: &BTreeSet<u64>) -> Vec<Entry> {
        let (registry, id) = (self.registry, &*self.tunnel_id);
        let of_tunnel = TUNNEL_KINDS
            .map(|kind| entries::entry(registry, id, self.query(kind).object, self.take_from.as_deref()));
        let of_rule = Entry { name: registry.name(id), ..of_tunnel[0] }.referring();
        rules.iter().map(|object| Entry { object: *object, ..of_rule }).chain(of_tunnel).collect()
    }

    /// Registers the tunnel with this cluster's `own` rules. Returns a placeholder for the other `live` rules that must stay,
    /// if there are any. `differs` says whether the two lists differ.
    pub(crate) fn keep_rules(
        &self,
        own: &[Rule],
        live: &[Value],
        differs: bool,
    ) -> Flow<Option<(Arc<Exposed>, LeftRules)>> {
        // The catch-all rule is not registered, unless a route has asked for it.
        let own: BTreeSet<u64> = own
            .iter()
            .filter(|rule| rule.owner().is_some() || rule.host.is_some())
            .map(|rule| self.rule_object(rule.host.as_deref(), rule.path.as_deref()))
            .collect();
        let registry = register(self.answers, self.registry, &self.tunnel_id, self.entries(&own), differs)?;

        let (mut kept, mut first_cause) = (Vec::new(), None);
        for rule in live.iter().map(LiveRule::read) {
            let object = self.rule_object(rule.host, rule.path);
            let is_catch_all = rule.service == NOT_FOUND && rule.host.is_none();
            if is_catch_all || own.contains(&object) {
                continue;
            }
            let cause = match registry.before_deletion(Query::new(object, Expiry::WithRoutes)) {
                Situation::Nobody | Situation::ThisCluster => continue,
                Situation::SameOwner(other)
                | Situation::UsedByOtherOwner(other)
                | Situation::OtherOwner(other) => {
                    KeptBecause::OtherCluster(other.keeps("tunnel rules and DNS records stay"))
                }
                Situation::Unknown(why) => KeptBecause::RegistryUnreadable(why),
            };
            first_cause.get_or_insert(cause);
            kept.push(rule);
        }
        let Some(why) = first_cause else { return Ok(None) };
        let hosts = kept.iter().filter_map(|rule| rule.host.map(str::to_owned)).collect();
        Ok(Some((attribution::of_other_clusters(&kept), LeftRules { hosts, why })))
    }
}

/// Puts the rules that stay for other clusters back in their `live` order, which their expressions alone do not determine.
pub(crate) fn restore_order(rules: &mut [Rule], live: &[Value]) {
    let mut positions = BTreeMap::new();
    for (position, rule) in live.iter().map(LiveRule::read).enumerate() {
        positions.insert((rule.host, rule.path), position);
    }
    let is_theirs = |rule: &Rule| rule.owner().is_some_and(|key| key.name == attribution::OF_OTHER_CLUSTERS);
    for of_host in rules.chunk_by_mut(|one, other| one.host == other.host) {
        let mut sorted = Vec::from_iter(of_host.iter().filter(|rule| is_theirs(rule)).cloned());
        sorted
            .sort_by_cached_key(|rule| positions.get(&(rule.host.as_deref(), rule.path.as_deref())).copied());
        for (slot, rule) in of_host.iter_mut().filter(|rule| is_theirs(rule)).zip(sorted) {
            *slot = rule;
        }
    }
}
