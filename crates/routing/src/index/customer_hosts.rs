//! Applies the CustomHostnames to a view. A customer's host needs no zone and no record, belongs to the namespace of its
//! CustomHostname, and cannot have a login.

use std::collections::BTreeSet;
use std::sync::Arc;

use kinds::names::LOGIN;
use kinds::names::routing::CUSTOM_HOSTNAME_KIND;
use kinds::{Key, Reason};
use model::RouteKey;
use model::dns::host::is_wildcard;
use model::finding::{Finding, Impact, Scope};
use model::resources::Resources;

use super::Index;
use super::custom_hostnames::{Claim, permits};
use super::new_paths::{keep_live_paths, shares};
use super::view::{Routed, RoutingView};
use super::wakes::{may_name, texts_of_host};
use crate::source::RouteSource;
use crate::tunnel::host_ownership::routes_of;
use crate::tunnel::live_paths::LivePath;
use crate::types::login_paths::Says;
use crate::types::{HostOwnership, Notice, OptOut, RouteState, Severity, Wakes, warning};

/// A route's host that the CustomHostname of another namespace holds.
struct Objection<'c> {
    /// The position of the route in the view.
    position: usize,
    host: String,
    holder: &'c Claim,
    /// False while only the list of zones is missing. Until then, the route gains no rule and loses none.
    is_sure: bool,
}

impl Index {
    /// Reads all CustomHostnames once they have been listed.
    pub(super) fn load_custom_hostnames(&mut self, cache: &dyn Resources) {
        let all = &mut self.watched.custom_hostnames;
        if !all.are_listed && cache.is_ready_for(CUSTOM_HOSTNAME_KIND) {
            all.are_listed = true;
            for member in cache.all(CUSTOM_HOSTNAME_KIND) {
                all.update(&member.key, cache);
            }
        }
    }

    /// Reads one CustomHostname again, and queues the routes that may name its host if that matters to them.
    pub fn custom_hostname_changed(&mut self, key: &Key, cache: &dyn Resources, wakes: &mut Wakes) {
        if !self.watched.custom_hostnames.are_listed {
            return;
        }
        let hosts = self.watched.custom_hostnames.update(key, cache);
        let texts = BTreeSet::from_iter(hosts.iter().flat_map(|host| texts_of_host(host)));
        if !texts.is_empty() {
            self.wake_routes_where(wakes, |_, _, row| may_name(row, &texts));
        }
    }

    /// Whether a CustomHostname names a host, so that no zone is likely to appear for it.
    pub(crate) fn has_custom_hostname(&self, host: &str) -> bool {
        !self.watched.custom_hostnames.of(host).is_empty()
    }

    /// Whether a host is in a zone of its route's account, where it can have visitors without a custom hostname. `None` until
    /// the zones have been listed.
    fn is_in_own_zone(&self, routed: &Routed, host: &str) -> Option<bool> {
        let account = self.of(routed.source.as_ref()?)?.account.as_ref()?;
        let mut zones = self.memory.zones.get(account)?.zones.iter();
        Some(zones.any(|facts| kinds::hooks::domain_name::is_below(host, &facts.zone.name)))
    }

    /// Takes the record from each host of a route that is a customer's.
    pub(super) fn mark_customer_hosts(&self, view: &mut RoutingView) {
        if self.watched.custom_hostnames.by_host.is_empty() {
            return;
        }
        for routed in &mut view.exposed {
            let is_customers = |host: &&String| {
                let claims = self.watched.custom_hostnames.of(host);
                let Some(first) = claims.first() else { return false };
                let namespace = &routed.exposed.claimant(host).key.namespace;
                if let Some(own) = claims.iter().find(|claim| claim.key.namespace == *namespace) {
                    return !own.is_rejected || self.is_in_own_zone(routed, host) == Some(false);
                }
                // Another namespace must not be able to take the record or the login from an ordinary host.
                match self.is_in_own_zone(routed, host) {
                    Some(false) => !first.lacks_object || permits(claims, namespace),
                    Some(true) | None => !first.is_unproven && permits(claims, namespace),
                }
            };
            for host in Vec::from_iter(routed.exposed.hosts.iter().flatten().filter(is_customers).cloned()) {
                Arc::make_mut(&mut routed.exposed).without_dns.insert(host, OptOut::Customer);
            }
        }
    }

    /// Removes from each route the customers' hosts that another namespace holds and does not share.
    pub(super) fn refuse_customer_hosts(&self, view: &mut RoutingView) {
        let (all, ownership) = (&self.watched.custom_hostnames, self.settings.config.host_ownership);
        if all.by_host.is_empty() || ownership == HostOwnership::Shared {
            return;
        }
        let (of_routes, mut objections) = (shares(view), Vec::new());
        let routes = view.exposed.iter().enumerate();
        for (position, routed) in routes.filter(|(_, routed)| routed.exposed.standing != RouteState::Going) {
            for host in routed.exposed.named_hosts() {
                let namespace = &routed.exposed.claimant(host).key.namespace;
                for (name, claims) in
                    all.concerning(host).into_iter().filter(|(_, claims)| !claims[0].lacks_object)
                {
                    // In our own zones, a claim holds only its own host, and only once it is proven.
                    let is_sure = if name == host && !claims[0].is_unproven {
                        true
                    } else {
                        match self.is_in_own_zone(routed, host) {
                            Some(true) => break,
                            Some(false) => true,
                            None => false,
                        }
                    };
                    let share = of_routes.get(&(name.to_owned(), claims[0].key.namespace.to_string()));
                    if !permits(claims, namespace) && !share.is_some_and(|list| list.includes(namespace)) {
                        objections.push(Objection {
                            position,
                            host: host.to_owned(),
                            holder: &claims[0],
                            is_sure,
                        });
                        break;
                    }
                    if is_sure && name == host {
                        view.customer_hosts.entry(host.to_owned()).or_default().insert(namespace.to_string());
                    }
                }
            }
        }
        if objections.is_empty() {
            return;
        }
        let hosts = BTreeSet::from_iter(objections.iter().map(|objection| objection.host.as_str()));
        let live = self.live_paths(|host| hosts.contains(host));
        for objection in &objections {
            if objection.is_sure {
                view.customer_hosts.entry(objection.host.clone()).or_default();
            }
            view.objecting_hostnames.insert(objection.holder.key.clone());
            self.object_to(&mut view.exposed[objection.position], objection, &live);
        }
    }

    /// Refuses a host to a route, except for the rules on which visitors may already depend.
    fn object_to(&self, routed: &mut Routed, objection: &Objection<'_>, live: &BTreeSet<LivePath>) {
        let (Objection { host, holder, is_sure, .. }, ownership) =
            (objection, self.settings.config.host_ownership);
        let namespace = routed.exposed.claimant(host).key.namespace.clone();
        let mut served = self.memory.served.values().filter_map(|tunnel| tunnel.rules.served_hosts.as_ref());
        let are_rules_known = self.is_live_without_rules(routed) == Some(false);
        let has_rules = !are_rules_known
            || served.any(|served| routes_of(served, host).any(|(_, route)| route.namespace == namespace));
        // Otherwise a namespace could name a host ahead of time, and get the customer's requests once they arrive.
        let has_no_visitors = holder.was_pending && self.is_in_own_zone(routed, host) == Some(false);
        let cause = format!(
            "it belongs to {CUSTOM_HOSTNAME_KIND} {}; use another host, or ask that namespace to list {namespace} in annotation {}",
            holder.key,
            kinds::names::ALLOWED_NAMESPACES
        );
        let route = Arc::make_mut(&mut routed.exposed);
        if !has_rules || has_no_visitors {
            let text = format!("host {host:?} is not served because {cause}");
            let notice =
                Notice::of_source(Severity::Blocking, Reason::HostNotAllowed, Scope::host(host), text);
            return route.deny_hosts(|name, _| (name == host).then(|| notice.clone()));
        }
        if ownership != HostOwnership::Routes {
            return;
        }
        let needs_share = RouteSource::of(route.route.key.kind).is_some_and(|source| source.needs_share);
        if are_rules_known && needs_share && !is_wildcard(host) {
            let Key { namespace, name } = holder.key.clone();
            keep_live_paths(route, host, &RouteKey { namespace, name, kind: CUSTOM_HOSTNAME_KIND }, live);
        }
        if *is_sure && route.standing == RouteState::Served && route.named_hosts().any(|name| name == host) {
            let text = format!(
                "host {host:?} keeps its rules, but would be refused if it were new, because {cause}"
            );
            let finding =
                Finding { impact: Impact::Advice, ..Finding::new(Reason::HostNotAllowed, Scope::host(host)) };
            route.notices.push(Notice::OfSource(
                Severity::Advisory,
                Reason::HostNotAllowed,
                text,
                Box::new(finding),
            ));
        }
    }

    /// Notes that the routes in a view may have visitors from now on, at each active hostname that refuses none of them.
    pub(crate) fn expect_customers(&mut self, view: &RoutingView) {
        for claim in self.watched.custom_hostnames.by_host.values_mut().flatten() {
            claim.was_pending &= claim.is_unproven || view.objecting_hostnames.contains(&claim.key);
        }
    }

    /// Queues the rules if they may depend on the list of zones, which says whether a host can only be a customer's.
    pub(crate) fn wake_customer_rules(&self, wakes: &mut Wakes) {
        if !self.watched.custom_hostnames.by_host.is_empty() {
            self.wake_rules(wakes);
        }
    }

    /// Closes the paths of a customer's host that rely on a login from before it became one. No new login is created there.
    pub(super) fn close_customer_logins(&self, view: &mut RoutingView) {
        for (login, ..) in self.created_applications().filter(|(key, ..)| self.has_custom_hostname(&key.name))
        {
            let (host, paths) = (login.name.as_str(), view.login_paths.get(login));
            for (position, routed) in view.exposed.iter_mut().enumerate() {
                if !routed.exposed.is_customers(host) {
                    continue;
                }
                let route = Arc::make_mut(&mut routed.exposed);
                let is_protected = |own: usize| match paths {
                    Some(paths) => paths.paths.iter().any(|path| {
                        path.position == (position, own) && matches!(path.says, Says::Login | Says::Nothing)
                    }),
                    None => true,
                };
                let mut is_closed = false;
                for (own, exposure) in route.exposures.iter_mut().enumerate() {
                    if exposure.host.as_deref() == Some(host) && (exposure.is_protected || is_protected(own))
                    {
                        exposure.protect(None);
                        is_closed = true;
                    }
                }
                if is_closed {
                    route.access.get_or_insert_default().checks.insert(Some(host.to_owned()), None);
                    route.notices.push(warning(
                        Scope::host(host),
                        format!("host {host:?} returns 503, because {}", no_login()),
                    ));
                }
            }
        }
    }
}

/// Says why a customer's host gets no login.
pub(crate) fn no_login() -> String {
    format!(
        "annotation {LOGIN} cannot protect the host of a {CUSTOM_HOSTNAME_KIND}, whose requests may not pass Access; give the \
         protected paths a host in your own zone"
    )
}
