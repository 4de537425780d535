//! Builds the routing part of `kflare plan`: each tunnel's desired and live rules, the DNS changes, and each route's
//! notices.
//!
//! It summarizes the state that the dry-run reconciles left in the index, and does not affect them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::token::Secret;
use kinds::cloudflared::Configuration;
use kinds::{Key, Reason};
use model::dns::zone::zone_of;
use model::dns::{HostOutcome, HostPlan, Standby};
use model::placeholder::placeholder_id;
use model::{Act, CredId, Lookup, MemberId, Projection, RouteKey};
use serde_json::{Value, json};

use super::Index;
use super::attribution::unwatched;
use super::last_sync::{Predicted, TunnelOwnership};
use super::tunnel_source::TunnelSource;
use super::tunnels::ManagedTunnel;
use super::view::RoutingView;
use crate::dns::desired::{TunnelName, desired_hosts};
use crate::source::gateway::GATEWAYS;
use crate::source::member_of;
use crate::tunnel::change::{Change, NewConfig, change};
use crate::tunnel::handover::RetainedRules;
use crate::tunnel::host_ownership;
use crate::tunnel::migration::{RoutingChange, routing_changes};
use crate::tunnel::opened::{Opened, Protected, checked, opened, protected};
use crate::tunnel::rule::TunnelRule;
use crate::tunnel::rules::{assemble, live_rules};
use crate::types::{DefaultTunnelAccess, Exposed, Notice, Selection};

/// The result of reading something from Cloudflare for a preview.
#[derive(Clone, Debug, PartialEq)]
pub enum LiveState<T> {
    /// No read was attempted.
    Unasked,
    /// The read failed for this reason, so nothing would be written there.
    Unread(String),
    /// The live value.
    Known(T),
}

/// The predicted state of one tunnel.
#[derive(Clone, Debug, PartialEq)]
pub struct TunnelRoutes {
    /// The Tunnel resource, or `None` for the default tunnel.
    pub object: Option<Key>,
    /// How the tunnel is configured.
    pub source: TunnelSource,
    /// The tunnel. Its ID is a placeholder if it does not exist yet, and its name is empty if none was given.
    pub tunnel: TunnelName,
    /// The IDs of deleted tunnels that had the same name, or that kflare's DNS records still point to.
    pub deleted: BTreeSet<String>,
    /// The routes routed through the tunnel, each with the result for its paths.
    pub exposed: Vec<Arc<Exposed>>,
    /// The desired rules, in order.
    pub rules: Vec<TunnelRule>,
    /// The current rules in Cloudflare.
    pub live: LiveState<Vec<Value>>,
    /// Whether the live rules are managed by something else. They are then kept, and the tunnel's routes get a warning.
    pub is_others: bool,
    /// The TunnelConfiguration that manages the rules, if any.
    pub holder: Option<MemberId>,
    /// The name of the cluster for which rules are kept, if any are.
    pub kept_for: Option<String>,
    /// The changes in routing that its routes get without an edit.
    pub rerouted: Vec<(RouteKey, RoutingChange)>,
    /// The full predicted configuration, used to check that cloudflared would accept it.
    config: Value,
}

/// The predicted result of reconciling all routes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Routes {
    /// The predicted state of each tunnel, with the default tunnel first.
    pub tunnels: Vec<TunnelRoutes>,
    /// The DNS plan for each host, by zone name.
    pub zones: BTreeMap<String, Vec<HostPlan>>,
    /// The Events that each route would get.
    pub notices: BTreeMap<RouteKey, Vec<Notice>>,
    /// The paths that need an Access token now, but would not afterwards.
    pub opened: BTreeSet<Opened>,
    /// The Ingresses whose class kflare does not serve.
    pub foreign: BTreeSet<RouteKey>,
    /// Errors from the dry-run reconciles, such as failed Cloudflare reads. Nothing would be written where they occur.
    pub unread: Vec<String>,
    /// Errors from reading Kubernetes objects, which the preview then assumed to be absent.
    pub assumed: Vec<String>,
    /// The API tokens that the planned writes would be sent with.
    pub tokens: BTreeMap<CredId, Secret>,
    /// The Deployment that runs STRRL's ingress controller. Nothing is written while it runs.
    pub rival: Option<String>,
    /// The routes that would use the default tunnel, if none was configured.
    unsaid: BTreeSet<MemberId>,
}

impl Routes {
    /// Says for each host why its record would not be written. Only the operator reports that to the trace.
    #[must_use]
    pub fn dns_obstacles(&self) -> BTreeMap<&str, &'static str> {
        let mut obstacles = BTreeMap::new();
        for plan in self.zones.values().flatten() {
            let why = match plan.outcome {
                HostOutcome::Conflict(_) => "the host has a conflicting DNS record",
                HostOutcome::Standby(Standby {
                    reason: Reason::StandbyReady | Reason::StandbyNotReady,
                    ..
                }) => "another cluster serves the host through its own tunnel",
                _ => continue,
            };
            obstacles.insert(plan.host.as_str(), why);
        }
        for notice in self.notices.values().flatten() {
            if let Notice::NoZone { host } = notice {
                obstacles.insert(host.as_str(), "the host is in no zone that the token can access");
            }
        }
        obstacles
    }

    /// Collects the results of the dry-run reconciles. Members in `restless` did not settle, and are reported as
    /// errors.
    pub fn of(index: &mut Index, restless: &BTreeSet<MemberId>) -> Self {
        let mut predicted = index.memory.predicted.as_mut().map(std::mem::take).unwrap_or_default();
        let Some(view) = index.view() else { return Self::default() };
        let mut routes = Self::default();
        for (key, tunnel) in std::mem::take(&mut predicted.left) {
            index
                .memory
                .served
                .entry(TunnelSource::Tunnel(key))
                .or_insert_with(|| ManagedTunnel { tunnel: Some(tunnel), ..ManagedTunnel::default() });
        }
        for (source, served) in &index.memory.served {
            let (tunnel, notices) = TunnelRoutes::of((source, served), &view, &mut predicted, index);
            for (key, notice) in notices {
                predicted.notices.entry(key).or_default().push(notice);
            }
            routes.tunnels.push(tunnel);
        }
        routes.opened = opened_in(&routes.tunnels, predicted.protected, index.settings.is_partial);
        routes.zones =
            predicted.hosts.into_iter().map(|(zone, hosts)| (zone, hosts.into_values().collect())).collect();
        if index.is_unsaid() {
            let default_tunnel = view.exposed.iter().filter(|one| one.source == Some(TunnelSource::Default));
            routes.unsaid = default_tunnel.filter_map(|one| member_of(&one.exposed.route.key)).collect();
        }
        if index.settings.config.flags.is_none() {
            for gateway in index.watched.topology.gateways_through(|one| *one == Selection::DefaultTunnel) {
                routes.unsaid.insert(GATEWAYS.member(&gateway));
                routes.unsaid.extend(index.children(gateway).map(|(from, key, _)| from.member(key)));
            }
        }
        let is_there = |key: &RouteKey| index.row(key.kind, &key.key()).is_some();
        routes.notices = predicted.notices.into_iter().filter(|(key, _)| is_there(key)).collect();
        let served = view.exposed.iter().map(|one| &one.exposed.route.key);
        let ours: BTreeSet<&RouteKey> = served.chain(view.apart.iter().map(|(key, _)| key)).collect();
        let all = index
            .routes()
            .filter(|(from, ..)| !from.route.is_optional)
            .map(|(from, key, _)| from.key(key.clone()));
        routes.foreign = all.filter(|key| !ours.contains(key)).collect();
        routes.rival = index.memory.rival.clone();
        let restless = restless.iter().filter(|member| kinds::kind(member.kind).is_none());
        let restless =
            restless.map(|member| format!("{member} does not settle; please report this as a bug"));
        routes.unread =
            predicted.errors.into_values().chain(restless).collect::<BTreeSet<_>>().into_iter().collect();
        routes
    }

    /// Whether an `Act` is for a route that needs a default tunnel when none was configured. It is then unknown
    /// whether `kflare run` would serve that route.
    #[must_use]
    pub fn is_unsaid(&self, act: &Act) -> bool {
        act.parts.iter().any(|part| self.unsaid.contains(&part.member))
    }
}

impl Index {
    /// Whether the default tunnel is only a placeholder, because the preview was not given one.
    pub(crate) fn is_unsaid(&self) -> bool {
        self.settings
            .config
            .flags
            .as_ref()
            .is_some_and(|flags| matches!(flags.access, DefaultTunnelAccess::Unsaid))
    }

    /// Whether any route is served, is being released, or is waiting for a tunnel. Any Gateway counts, because its
    /// refused HTTPRoutes get Warnings too.
    #[must_use]
    pub fn is_used(&self) -> bool {
        let view = self.view();
        self.watched.topology.has_gateways()
            // A route that has left its class is released only once its tunnel is known.
            || self.routes().any(|(.., row)| row.is_prepared)
            // Another controller's route has no finalizer to show that it was published.
            || self.routes().any(|(.., row)| row.is_public || row.application.is_some())
            || self.settings.replaces_request
            || view.is_some_and(|view| {
                !(view.exposed.is_empty() && view.released.is_empty() && view.apart.is_empty())
            })
    }

    /// Whether a preview must read a zone's records. It must if a route or a live rule has a host there, or if the
    /// records are needed to prove ownership of a tunnel or to release one. A skipped zone is queued again if that
    /// changes.
    pub fn needs_zone_records(&mut self, zone: &str) -> bool {
        let Some((account, _)) = self.zone(zone) else { return true };
        let zones = self.zone_names(account);
        let is_here = |host: &str| zone_of(host, &zones).is_some_and(|one| one.id == zone);
        let is_open = |served: &ManagedTunnel| {
            matches!(served.taken, TunnelOwnership::Asked { .. }) || !served.is_named
        };
        let view = self.view();
        let exposed = view.iter().flat_map(|view| &view.exposed).filter_map(|one| one.exposed.hosts.as_ref());
        let released = view.iter().flat_map(|view| view.released.values());
        let speaks = self.within(account).any(|(_, served)| is_open(served))
            || exposed.chain(released).flatten().any(|host| is_here(host))
            || self.memory.predicted.as_ref().is_some_and(|predicted| predicted.has_live_host(is_here));
        if let Some(seen) = self.memory.records.get_mut(zone).filter(|_| !speaks) {
            seen.due_for = None;
        }
        speaks
    }
}

/// The paths that become public in any tunnel. Without all routes, only the rules that replace a live one count.
fn opened_in(
    tunnels: &[TunnelRoutes],
    mut lifted: BTreeSet<Protected>,
    is_partial: bool,
) -> BTreeSet<Opened> {
    let ours = tunnels.iter().filter(|one| !one.is_others);
    let all =
        ours.map(|one| (if let LiveState::Known(live) = &one.live { &live[..] } else { &[] }, &one.rules));
    lifted.extend(all.clone().filter(|_| !is_partial).flat_map(|(live, _)| checked(live)));
    all.clone().flat_map(|(_, rules)| protected(rules)).for_each(|rule| _ = lifted.remove(&rule));
    all.flat_map(|(live, rules)| opened(live, rules, &lifted)).collect()
}

/// Returns the Tunnel resource of a tunnel, if it has one, and the key of the tunnel's reconcile.
fn object_and_place(source: &TunnelSource, index: &Index) -> (Option<Key>, Key) {
    match (source, &index.settings.config.flags) {
        (TunnelSource::Tunnel(key), _) => (Some(key.clone()), key.clone()),
        (TunnelSource::Previous(id), _) => (None, TunnelSource::place_of_previous(id)),
        (TunnelSource::Default, flags) => {
            (None, Key::new("", flags.as_ref().map(|flags| flags.name.clone()).unwrap_or_default()))
        }
    }
}

impl TunnelRoutes {
    /// Builds the prediction for a tunnel. Also returns the conflicts between its routes, if no reconcile ran to
    /// report them.
    fn of(
        (source, served): (&TunnelSource, &ManagedTunnel),
        view: &RoutingView,
        predicted: &mut Predicted,
        index: &Index,
    ) -> (Self, Vec<(RouteKey, Notice)>) {
        let (object, place) = object_and_place(source, index);
        let to_come = || TunnelName {
            id: placeholder_id(&Projection::Tunnel.member(place.clone())),
            name: place.name.to_string(),
        };
        let tunnel = served.tunnel.clone().unwrap_or_else(to_come);
        let rules_reconcile = Projection::TunnelRules.member(Key::new("", tunnel.id.clone()));
        let looked_for = Projection::Tunnel.member(place);
        let failure =
            predicted.errors.remove(&rules_reconcile).or_else(|| predicted.errors.remove(&looked_for));
        let failure = failure.or_else(|| served.failure.as_ref().map(ToString::to_string));
        let found = predicted.configurations.remove(&tunnel.id);
        let standing = found.as_ref().and_then(Lookup::found).map(live_rules).unwrap_or_default();
        let mut narrowed = view.clone();
        narrowed.keep_only_live(source, standing);
        let mut exposed = narrowed.through(source);
        let known = exposed.len();
        exposed.extend(unwatched(standing, &BTreeMap::new(), view, index));
        let mut assembled =
            assemble(&exposed, standing, &RetainedRules::new(), &index.settings.config.cluster_domain);
        let mut kept_for = None;
        if let Some(shared) = predicted.shared.remove(&tunnel.id) {
            (assembled.rules, kept_for) = (shared.rules, shared.kept_for);
        }
        exposed.truncate(known);
        exposed.retain(|one| !one.is_elsewhere);
        let config = match (change(found.as_ref().unwrap_or(&Lookup::Missing), &assembled.rules), &found) {
            (Change::Nothing, Some(Lookup::Found(config))) => config.clone(),
            _ => json!(NewConfig::new(found.as_ref().and_then(Lookup::found), &assembled.rules)),
        };
        let live = match (&found, failure) {
            (Some(_), failure) => {
                // A configuration that cloudflared would reject is reported with the rules instead.
                let other = failure.filter(|_| Configuration::read(&config).is_ok());
                predicted.errors.extend(other.map(|failure| (rules_reconcile, failure)));
                LiveState::Known(standing.to_vec())
            }
            (None, Some(failure)) => LiveState::Unread(failure),
            (None, None) => LiveState::Unasked,
        };
        let is_alone = *source == TunnelSource::Default && index.is_unsaid();
        let notices = assembled
            .notices
            .into_iter()
            .chain(host_ownership::notices(&exposed))
            .filter(|_| is_alone)
            .collect();
        let (is_others, holder) = match &served.taken {
            TunnelOwnership::Held(holder) => (true, Some(holder.clone())),
            taken => (matches!(taken, TunnelOwnership::No(_)), None),
        };
        let (rules, deleted) = (assembled.rules, &served.deleted_tunnels | &predicted.deleted_tunnels);
        let edited = index.settings.replaced_rules.clone().unwrap_or_default();
        let rerouted = routing_changes(&exposed, if is_others { &[] } else { standing }, &rules, &edited);
        (
            Self {
                object,
                source: source.clone(),
                tunnel,
                deleted,
                exposed,
                rules,
                live,
                is_others,
                holder,
                kept_for,
                rerouted,
                config,
            },
            notices,
        )
    }

    /// The reason that cloudflared would reject the configuration, in which case it is not written.
    #[must_use]
    pub fn refusal(&self) -> Option<String> {
        Configuration::read(&self.config).err().map(|refusal| refusal.to_string())
    }

    /// The hosts for which the tunnel's routes need DNS records.
    #[must_use]
    pub fn hosts(&self) -> Vec<String> {
        let all: Vec<(&Exposed, &TunnelName)> =
            self.exposed.iter().map(|one| (&**one, &self.tunnel)).collect();
        desired_hosts(&all, &BTreeSet::new(), &BTreeMap::new()).hosts.into_keys().collect()
    }
}
