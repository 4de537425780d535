//! Reports on routes that are only observed.
//!
//! Routing leaves their rules and records as they are, as for a paused route. A dry run in which they
//! are managed shows what would change, and this module turns its result into Events.

use std::collections::{BTreeMap, BTreeSet};

use kinds::{Reason, Resource, names};
use model::finding::Scope;
use model::{Event, Lookup, RouteKey, listed, policy};
use serde_json::{Value, json};

use super::Index;
use super::preview::{LiveState, Routes, TunnelRoutes};
use crate::source::RouteSource;
use crate::source::gateway::objects::GATEWAY;
use crate::tunnel::change::{Change, change};
use crate::tunnel::rule::{Source, TunnelRule};
use crate::types::{Exposed, Notice, Objects, Role, Severity, SourceSettings, Watched, is_observed};

impl Index {
    /// Whether this is the operator's own index under `--observe-only`, which only holds the watched objects.
    #[must_use]
    pub fn is_passive(&self) -> bool {
        self.settings.config.observes_only && !self.is_preview()
    }

    /// Returns a number that changes with every route, class or Service, or `None` if no route is observed.
    #[must_use]
    pub fn observed_version(&self) -> Option<u64> {
        let has_any = self.routes().any(|(.., row)| row.is_observed || self.settings.config.observes_only);
        (has_any && self.is_synced()).then(|| self.changes())
    }

    /// Returns the watched objects as if all were managed, and the observed routes as they are.
    #[must_use]
    pub fn as_managed(&self) -> (Objects, BTreeMap<RouteKey, Resource>) {
        let (mut objects, mut observed) = (Objects::new(), BTreeMap::new());
        let is_observed = |parent| self.row(GATEWAY.kind, parent).is_some_and(|row| row.is_observed);
        for of in Watched::all().filter(|of| self.watches(*of)) {
            for (key, row) in self.rows(of) {
                let mut object = row.object();
                if let Some(from) = RouteSource::of(of.kind)
                    && of.role != Role::Class
                    && (self.settings.config.observes_only
                        || row.is_observed
                        || row.parents.iter().any(is_observed))
                {
                    observed.insert(from.key(key.clone()), object.clone());
                    object.metadata.annotations.remove(names::MANAGEMENT_POLICY);
                }
                objects.insert((of.kind, key.clone()), object);
            }
        }
        (objects, observed)
    }
}

/// Returns the Events for each observed route that kflare would serve: the Warnings that it would get, and whether
/// Cloudflare matches it.
#[must_use]
pub fn events(
    routes: &Routes,
    observed: &BTreeMap<RouteKey, Resource>,
    observes_only: bool,
    settings: &SourceSettings,
) -> BTreeMap<RouteKey, Vec<Event>> {
    let mut events: BTreeMap<RouteKey, Vec<Event>> = BTreeMap::new();
    let mut add = |key: &RouteKey, notice: &Notice| {
        if observed.contains_key(key) {
            events.entry(key.clone()).or_default().push(notice.event());
        }
    };
    let is_prepared = |key: &RouteKey| {
        RouteSource::of(key.kind)
            .zip(observed.get(key))
            .is_some_and(|(from, route)| from.is_prepared(route, settings))
    };
    for (key, notice) in routes.notices.iter().flat_map(|(key, all)| all.iter().map(move |one| (key, one))) {
        // The reconcile of a route that has the finalizer reports its mistakes.
        let is_reported = matches!(notice, Notice::Misplaced(_)) && !observes_only && is_prepared(key);
        if !notice.is_normal() && !is_reported {
            add(key, notice);
        }
    }
    let plans = routes.zones.values().flatten().filter(|plan| !plan.writes.is_empty());
    let records: BTreeSet<&str> = plans.map(|plan| plan.host.as_str()).collect();
    for tunnel in routes.tunnels.iter().filter(|tunnel| !tunnel.is_others) {
        let Some(rules) = changed_hosts(tunnel) else { continue };
        for one in tunnel.exposed.iter().filter(|one| !one.is_held()) {
            let (key, kind) = (&one.route.key, one.route.key.kind);
            let is_blocked = routes.notices.get(key).into_iter().flatten().any(Notice::blocks_sync);
            match differences(one, tunnel, &rules, &records) {
                Some(parts) => {
                    let note = format!(
                        "Cloudflare differs in {parts}; nothing is written while the {kind} is observed"
                    );
                    add(key, &Notice::of_source(Severity::Advisory, Reason::DriftDetected, Scope::All, note));
                }
                None if is_blocked || !routes.unread.is_empty() => {}
                None => {
                    let note =
                        format!("the tunnel rules and DNS records match the {kind}, which is only observed");
                    add(key, &Notice::of_source(Severity::Normal, Reason::InSync, Scope::All, note));
                }
            }
        }
    }
    for (key, route) in observed.iter().filter(|(_, route)| is_observed(route)) {
        if let Some(value) =
            route.annotation(names::MANAGEMENT_POLICY).filter(|value| *value != policy::OBSERVE)
        {
            let note = policy::invalid_management(value);
            add(
                key,
                &Notice::of_source(Severity::Advisory, Reason::InvalidManagementPolicy, Scope::All, note),
            );
        }
    }
    // Without the flag, the reconcile of the route reports this.
    for (key, _) in observed.iter().filter(|(_, route)| observes_only && route.is_deleting()) {
        if is_prepared(key) && !routes.foreign.contains(key) {
            let notice = Notice::DeletionFrozen("--observe-only".to_owned());
            add(key, &notice);
        }
    }
    events
}

/// Returns the hosts whose rules would change, with `""` for the rules without a host. `None` if they were not read.
fn changed_hosts(tunnel: &TunnelRoutes) -> Option<BTreeSet<&str>> {
    let LiveState::Known(live) = &tunnel.live else { return None };
    let mut by_host: BTreeMap<&str, (Vec<&Value>, Vec<TunnelRule>)> = BTreeMap::new();
    for rule in live {
        by_host.entry(rule["hostname"].as_str().unwrap_or_default()).or_default().0.push(rule);
    }
    for rule in &tunnel.rules {
        by_host.entry(rule.host.as_deref().unwrap_or_default()).or_default().1.push(rule.clone());
    }
    by_host.retain(|_, (live, wanted)| {
        change(&Lookup::Found(json!({ "ingress": live })), wanted) != Change::Nothing
    });
    Some(by_host.into_keys().collect())
}

fn differences(
    one: &Exposed,
    tunnel: &TunnelRoutes,
    rules: &BTreeSet<&str>,
    records: &BTreeSet<&str>,
) -> Option<String> {
    let among = |changed: &BTreeSet<&str>| -> Vec<String> {
        one.hosts.iter().flatten().filter(|host| changed.contains(host.as_str())).cloned().collect()
    };
    let is_its = |rule: &TunnelRule| {
        rule.host.is_none()
            && matches!(&rule.source, Source::Declared(key) | Source::Last(Some(key)) if *key == one.route.key)
    };
    let mut routed = among(rules);
    routed.extend(
        (rules.contains("") && tunnel.rules.iter().any(is_its)).then(|| "all other hosts".to_owned()),
    );
    let parts = [("the tunnel rules", routed), ("the DNS records", among(records))].into_iter();
    let parts: Vec<String> = parts
        .filter(|(_, hosts)| !hosts.is_empty())
        .map(|(what, hosts)| format!("{what} of {}", listed(&hosts)))
        .collect();
    (!parts.is_empty()).then(|| parts.join(" and "))
}
