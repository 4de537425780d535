//! Assigns each cached route to a tunnel. The resulting [`RoutingView`] is the snapshot that a reconcile works from.
//!
//! A route is *held* when its rules and records must stay as they are, for example because it is paused. It is
//! *released* when it still has kflare's finalizer but kflare should stop serving it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::{Key, Resource};
use model::RouteKey;
use model::dns::AllowedNamespaces;
use model::dns::host::covers;

use super::Index;
use super::tunnel_source::TunnelSource;
use super::tunnels::ManagedTunnel;
use crate::source::RouteSource;
use crate::source::access::declared;
use crate::source::gateway::objects::HTTP_ROUTE;
use crate::source::interface::Inputs;
use crate::tunnel::host_ownership::SharedHosts;
use crate::types::login_paths::LoginPaths;
use crate::types::{
    Assignment, Exposed, HoldReason, Notice, RouteState, Selection, Unshared, is_frozen, is_observed,
};

/// A route that is served or held, with its tunnel.
#[derive(Clone, Debug, PartialEq)]
pub struct Routed {
    /// `None` if the tunnel cannot be determined. The route's rules are then kept in every tunnel.
    pub source: Option<TunnelSource>,
    /// Its hosts, paths and origins. Reconciles share them, because a copy for each would take most of the memory.
    pub exposed: Arc<Exposed>,
}

impl Routed {
    fn new(source: Option<TunnelSource>, exposed: Exposed) -> Self {
        Self { source, exposed: Arc::new(exposed) }
    }

    /// Whether the route has kflare's finalizer, and so may have rules or records in Cloudflare.
    pub(crate) fn is_prepared(&self) -> bool {
        self.exposed.standing != RouteState::Held(HoldReason::MissingFinalizer)
    }
}

/// The assignment of routes to tunnels at one point in time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RoutingView {
    /// The change counter at that time.
    pub(crate) at: u64,
    /// The routes that are served or held.
    pub exposed: Vec<Routed>,
    /// The Tunnel that each route's class references, if any.
    pub class_tunnels: BTreeMap<RouteKey, Key>,
    /// Warnings for routes whose class does not resolve to a usable tunnel.
    pub apart: Vec<(RouteKey, Notice)>,
    /// Routes that have kflare's finalizer but should no longer be served, with their hosts.
    pub(crate) released: BTreeMap<RouteKey, BTreeSet<String>>,
    /// The released routes that are being deleted. Their rules are not retained on behalf of another, held route.
    pub(crate) deleted: Vec<Exposed>,
    /// The protected routes whose class or Tunnel is missing. Their paths must not fall to a public rule.
    pub(super) unrouted: Vec<Exposed>,
    /// The hosts of released routes that are being deleted but retain their CNAMEs.
    pub(crate) retained: BTreeSet<String>,
    /// The hosts that HTTPRoutes have lost by being detached. They are removed without delay or handover.
    pub(crate) withdrawn: BTreeSet<String>,
    /// The hosts whose removal waits briefly for the new Gateway of their HTTPRoute.
    pub(crate) awaited: BTreeSet<String>,
    /// The hosts of the Ingresses that were published until their class or its annotation went missing. That may be reinstalled.
    pub(crate) without_class: BTreeSet<String>,
    /// The Warnings for the routes of other controllers that ask for a login, which they cannot get.
    pub unmet_logins: Vec<(RouteKey, Notice)>,
    /// What the routes of each login's host say about their paths. A host that only has a login for `/` is left out.
    pub(crate) login_paths: BTreeMap<Key, LoginPaths>,
    /// The name of each published IngressClass that has a mistake, with its cause. Only a command's view has them.
    pub class_problems: Vec<(String, String)>,
    /// The value of `kflare.dev/allowed-namespaces` for the routes that set it.
    pub(super) grants: BTreeMap<RouteKey, AllowedNamespaces>,
    /// The hosts that routes of several namespaces name, or have named.
    pub shared_hosts: SharedHosts,
    /// The hosts about which a CustomHostname decides, in place of the routes that name them, each with the namespaces that it permits.
    pub customer_hosts: BTreeMap<String, BTreeSet<String>>,
    /// The CustomHostnames whose host a route names without a share, so that the live rules decide.
    pub(super) objecting_hostnames: BTreeSet<Key>,
    /// The Ingresses that have paths on another namespace's host without a share.
    pub unshared: Vec<Unshared>,
    /// The hosts that another namespace holds against their routes, each with the cause. They get no new record.
    pub(crate) foreign_hosts: BTreeMap<String, String>,
    /// The hosts whose holder, which is no route, permits a route.
    pub(crate) permitted_hosts: BTreeSet<String>,
    /// The hosts whose requests a LoadBalancer may send to each tunnel, or a CNAME to a previous default tunnel.
    pub balanced: BTreeMap<TunnelSource, BTreeSet<String>>,
    /// Those of them that will leave a previous default tunnel without the user, as far as is known.
    pub(super) moving_by_themselves: BTreeSet<String>,
    /// The content of a CNAME to each tunnel.
    pub addresses: BTreeMap<TunnelSource, String>,
    /// Whether a released route references a class that does not exist.
    pub(crate) is_class_gone: bool,
    /// Tunnels last used by released Ingresses that have moved to another controller. They must stay managed, because
    /// only the tunnel's address in the status shows that the finalizer on such an Ingress is kflare's.
    pub(crate) left_for_other_controller: BTreeSet<TunnelSource>,
}

impl RoutingView {
    /// The hosts of all its routes, including the released ones.
    pub(crate) fn hosts(&self) -> BTreeSet<&str> {
        let exposed = self.exposed.iter().filter_map(|one| one.exposed.hosts.as_ref());
        exposed.chain(self.released.values()).flatten().map(String::as_str).collect()
    }

    /// The hosts of the routes that may be meant for a tunnel. A route that waits for it is held on its previous one.
    pub(crate) fn hosts_for(&self, source: &TunnelSource) -> BTreeSet<&str> {
        let may_be_for_it = |route: &&Routed| {
            route.exposed.is_held() || route.source.as_ref().is_none_or(|its| its == source)
        };
        let named = self.exposed.iter().filter(may_be_for_it).flat_map(|route| route.exposed.named_hosts());
        named.chain(self.released.values().flatten().map(String::as_str)).collect()
    }

    /// The hosts that routes want DNS records for, each with the oldest route that names it.
    pub(crate) fn claimants(&self) -> BTreeMap<&str, &RouteKey> {
        let mut all = Vec::new();
        for one in self.exposed.iter().map(|one| &one.exposed).filter(|it| {
            matches!(it.standing, RouteState::Served | RouteState::Held(HoldReason::MissingFinalizer))
        }) {
            let has_dns = |host: &&String| one.options.is_some() && one.wants_record(host);
            all.extend(one.hosts.iter().flatten().filter(has_dns).map(|host| (one.claimant(host), &**host)));
        }
        all.sort();
        all.into_iter().rev().map(|(route, host)| (host, &route.key)).collect()
    }
}

/// Most routes have one path, and a vector starts with room for four.
fn shrink(exposed: &mut Exposed) {
    exposed.exposures.shrink_to_fit();
    exposed.paths.shrink_to_fit();
}

impl RoutingView {
    fn add_unrouted(&mut self, route: Exposed) {
        if !route.is_paused() {
            // Without hosts, it neither claims one nor confirms its removal.
            self.unrouted.push(Exposed { hosts: Some(BTreeSet::new()), ..route.elsewhere() });
        }
    }

    /// Adds a route to a view of its own. [`Self::extend`] must merge each field that this sets.
    pub(super) fn add(
        &mut self,
        from: &RouteSource,
        object: &Resource,
        assignment: &Assignment,
        index: &Index,
        inputs: &Inputs<'_>,
    ) {
        let selection = assignment.selection.clone();
        let is_prepared = may_route(from, object, &selection, index, inputs);
        let is_class_gone = selection == Selection::ClassMissing;
        let is_unsaid = index.is_unsaid() && selection == Selection::DefaultTunnel;
        let destination = index.follow(from, selection);
        if (is_class_gone || !is_prepared && matches!(destination, Destination::Nowhere(_)))
            && declared(object).is_some()
        {
            self.add_unrouted((from.expose)(object, assignment, inputs));
        }
        // Unless the class selects kflare, only the finalizer shows that kflare manages the route.
        if !is_prepared && !matches!(destination, Destination::To(_) | Destination::Nowhere(_)) {
            return;
        }
        let tunnel = if let Destination::To(source) = &destination { index.of(source) } else { None };
        let lingering = index.lingering(from, object);
        let object = lingering.as_ref().unwrap_or(object);
        let account = tunnel.and_then(|tunnel| tunnel.account.as_deref());
        let mut exposed = (from.expose)(object, assignment, &Inputs { account, ..*inputs });
        exposed.check_applications(inputs.topology);
        if let Some(tunnel) = tunnel {
            tunnel.rules.ca_files.hold_if_refused(&mut exposed, &index.settings.config.trusted);
        }
        shrink(&mut exposed);
        self.awaited.extend(exposed.awaited_hosts.iter().cloned());
        self.withdrawn.extend(exposed.withdrawn_hosts.iter().cloned());
        let before = index.previous_tunnel(&exposed, None).cloned();
        let is_others = match destination {
            Destination::Others => before.is_none(),
            // For Gateway API, each installation has its own finalizer.
            Destination::Away => {
                !is_class_gone
                    && !from.route.is_optional
                    && index.is_of_another_installation(object, &exposed)
            }
            _ => false,
        };
        if is_others {
            return;
        }
        // Pausing takes precedence: the route keeps its rules and records whatever happens to its class.
        if is_prepared && is_frozen(|key| object.annotation(key)) {
            return self.hold(exposed);
        }
        // An observed route that no tunnel has served has nothing to keep, and must not hold up others of its hosts.
        if is_observed(object) && !exposed.was_served_elsewhere(None) {
            return;
        }
        match if is_unsaid && before.is_some() { Destination::Others } else { destination } {
            Destination::To(source) if is_prepared => self.lead(from, exposed, source, index),
            Destination::To(_) if object.is_deleting() => {}
            Destination::To(source) => self.lead(from, exposed.without_finalizer(), source, index),
            // Its class was deleted with it.
            _ if lingering.is_some() => self.exposed.push(Routed::new(before, exposed.without_tunnel())),
            Destination::Unknown(None) => self.hold(exposed),
            Destination::Unknown(Some(why)) => self.hold(exposed.without_class(why)),
            Destination::Others if !is_prepared => {}
            Destination::Others => {
                self.left_for_other_controller.extend(before);
                self.release(exposed, object.is_deleting());
            }
            Destination::Nowhere(why) => {
                let notice = why.map(|why| Notice::NoTunnel(from.route.kind, why));
                self.apart.extend(notice.map(|notice| (exposed.route.key.clone(), notice)));
                if is_prepared && object.is_deleting() {
                    self.release(exposed, true);
                } else if is_prepared {
                    // The Tunnel may be created after its class, or its name may be misspelt. Keep the hosts in both
                    // cases.
                    self.exposed.push(Routed::new(before, exposed.without_tunnel()));
                }
            }
            Destination::Away => {
                self.is_class_gone |= is_class_gone;
                self.release(exposed, object.is_deleting());
            }
        }
    }

    /// Keeps a route's rules in every tunnel.
    fn hold(&mut self, exposed: Exposed) {
        self.exposed.push(Routed::new(None, exposed));
    }

    /// Assigns a route to its class's tunnel. It stays on its previous tunnel if the new one is not usable yet or is
    /// being deleted.
    fn lead(&mut self, from: &RouteSource, exposed: Exposed, source: TunnelSource, index: &Index) {
        let served = index.of(&source);
        if let TunnelSource::Tunnel(tunnel) = &source
            && exposed.standing == RouteState::Served
            && let Some(going) = served.filter(|served| served.is_going)
            && exposed.was_served_elsewhere(going.tunnel.as_ref().map(|tunnel| tunnel.id.as_str()))
        {
            // The tunnel's delete request may already be in flight. Freeze any partial move, in both tunnels.
            let why = format!(
                "the {} references Tunnel {tunnel}, which is being deleted, so the hosts are not moved; use another class or Tunnel",
                from.class.kind
            );
            self.apart.push((exposed.route.key.clone(), Notice::NoTunnel(from.route.kind, why)));
            return self.hold(exposed.without_tunnel());
        }
        let is_usable = served.and_then(ManagedTunnel::ours).is_some();
        let old = index.previous_tunnel(&exposed, None).filter(|_| !is_usable).cloned();
        let routed = match (&exposed.standing, old) {
            // Its class may have referenced another tunnel when its rules and records were written.
            (RouteState::Held(HoldReason::BadAnnotation), _) => Routed::new(None, exposed),
            (RouteState::Served, Some(old)) => {
                let why = served.and_then(ManagedTunnel::blocking_notice);
                self.apart.extend(why.map(|why| (exposed.route.key.clone(), why)));
                Routed::new(Some(old), exposed.without_tunnel())
            }
            (RouteState::Served, None) if exposed.access.as_ref().is_some_and(|access| access.is_awaited) => {
                Routed::new(Some(source), exposed.without_tunnel())
            }
            (_, old) => Routed::new(old.or(Some(source)), exposed),
        };
        self.exposed.push(routed);
    }

    /// Schedules the removal of a route's rules and records, unless it is held. An invalid annotation blocks this
    /// only for a route that is being deleted, because the annotation may be its deletion policy.
    fn release(&mut self, exposed: Exposed, is_deleting: bool) {
        if exposed.is_held()
            && (is_deleting || exposed.standing != RouteState::Held(HoldReason::BadAnnotation))
        {
            return self.hold(exposed);
        }
        let (key, hosts) = (exposed.route.key.clone(), exposed.hosts.clone().unwrap_or_default());
        if exposed.standing == RouteState::Going {
            if exposed.retains {
                self.retained.extend(hosts.iter().cloned());
            }
            self.deleted.push(exposed);
        }
        self.released.entry(key).or_default().extend(hosts);
    }

    /// The routes assigned to a tunnel, plus those whose tunnel is unknown. If any of them is held, routes of
    /// other tunnels are included too, so that their rules are not mistaken for the held one's. So are protected
    /// ones, whose requests can still arrive here, and the parts of those that are still served here.
    pub fn through(&self, source: &TunnelSource) -> Vec<Arc<Exposed>> {
        let (its, others): (Vec<&Routed>, Vec<&Routed>) =
            self.exposed.iter().partition(|one| one.source.as_ref().is_none_or(|one| one == source));
        let is_any_held = its.iter().any(|one| one.exposed.is_held() && one.is_prepared());
        let is_protected =
            |one: &Exposed| one.access.is_some() && one.standing != RouteState::Going && !one.is_paused();
        let others = others
            .into_iter()
            .filter(|one| is_any_held && !one.exposed.is_held() || is_protected(&one.exposed));
        // An HTTPRoute that is held for one Gateway and served for another keeps only the hosts that the other lacks.
        let narrowed = |Routed { exposed, .. }: &&Routed| {
            let siblings =
                its.iter().take_while(|_| exposed.is_held() && exposed.route.key.kind == HTTP_ROUTE.kind);
            let served: Vec<_> = siblings
                .filter(|one| one.exposed.route == exposed.route)
                .flat_map(|one| one.exposed.served())
                .collect();
            let is_free = |host: &Option<String>| {
                !served.iter().any(|path| covers(host.as_deref(), path.host.as_deref().unwrap_or_default()))
            };
            let mut narrowed = Arc::clone(exposed);
            if !served.is_empty() {
                let own = exposed.named().iter().map(|path| path.host.clone()).filter(is_free).collect();
                Arc::make_mut(&mut narrowed).allowed_hosts = Some(own);
            }
            narrowed
        };
        let others = others.map(|one| Exposed::clone(&one.exposed).elsewhere());
        let others = self.deleted.iter().chain(&self.unrouted).cloned().chain(others);
        let kept = self.kept_in(source);
        // Such a route has only its other hosts elsewhere.
        let others = others.map(|mut other| {
            if let Some(part) = kept.iter().find(|part| part.route == other.route) {
                other.without_hosts(|name| part.named_hosts().any(|host| host == name));
            }
            other
        });
        its.iter().map(narrowed).chain(kept.iter().cloned().chain(others).map(Arc::new)).collect()
    }
}

/// The result of resolving a route's class to a tunnel.
pub(crate) enum Destination {
    To(TunnelSource),
    /// Another controller serves the route. Its finalizer and status are left alone unless it last used a kflare
    /// tunnel.
    Others,
    /// The class does not select kflare. If kflare served the route before, it is released.
    Away,
    /// The class resolves to no tunnel, for this reason. Without a reason, the tunnel is about to be created.
    Nowhere(Option<String>),
    /// The tunnel cannot be determined yet. The reason is that of [`Selection::Unknown`].
    Unknown(Option<String>),
}

impl Index {
    /// The hosts that routes serve through a tunnel, each with its oldest route.
    #[must_use]
    pub fn tunnel_hosts(&self) -> BTreeMap<String, RouteKey> {
        let view = (!self.memory.served.is_empty()).then(|| self.view()).flatten().unwrap_or_default();
        view.claimants().into_iter().map(|(host, route)| (host.to_owned(), route.clone())).collect()
    }

    /// Whether the finalizer on an Ingress of another class may be that of another kflare installation, which uses the
    /// same name for it. Until the Ingress has an address, that is assumed unless this process has served it.
    fn is_of_another_installation(&self, object: &Resource, exposed: &Exposed) -> bool {
        if let Some(is_ours) =
            self.memory.reported.get(&exposed.route.key).and_then(|reported| reported.is_ours)
        {
            return !is_ours;
        }
        let mut tunnels =
            self.memory.served.values().flat_map(|served| {
                served.tunnel.iter().map(|tunnel| &tunnel.id).chain(&served.deleted_tunnels)
            });
        let is_unclaimed = exposed.address.is_none() && !object.is_deleting();
        is_unclaimed
            || exposed.was_served_elsewhere(None) && !tunnels.any(|id| exposed.was_served_through(id))
    }

    pub(crate) fn follow(&self, from: &RouteSource, selection: Selection) -> Destination {
        match selection {
            Selection::DefaultTunnel if self.settings.config.flags.is_some() => {
                Destination::To(TunnelSource::Default)
            }
            Selection::DefaultTunnel => Destination::Others,
            Selection::Foreign | Selection::ClassMissing => Destination::Away,
            Selection::NoTunnel(why) => Destination::Nowhere(Some(why)),
            Selection::Pending => Destination::Nowhere(None),
            Selection::Unknown(why) => Destination::Unknown(why),
            Selection::Tunnel(tunnel) => match self.watched.leads.as_ref().map(|leads| leads.get(&tunnel)) {
                Some(Some(source)) => Destination::To(source.clone()),
                Some(None) => Destination::Nowhere(Some(format!(
                    "the {} references Tunnel {tunnel}, which does not exist; create it, and check that --controllers includes resources and that kflare watches it",
                    from.class.kind
                ))),
                None => Destination::Unknown(Some(format!("Tunnel {tunnel} has not been listed yet"))),
            },
        }
    }
}

/// Whether a route may have rules. It needs its finalizer first, unless it is another controller's.
fn may_route(
    from: &RouteSource,
    object: &Resource,
    selection: &Selection,
    index: &Index,
    inputs: &Inputs<'_>,
) -> bool {
    from.is_prepared(object, &index.settings.config.sources)
        || (from.is_published)(object, inputs.topology)
        // An Ingress that has just left a published class has no rule meanwhile, so it does not wait.
        || index.has_left_published_class(&from.key(object.key()), selection)
}
