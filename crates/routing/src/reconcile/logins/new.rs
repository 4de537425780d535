//! Decides whether a login may get an application, and writes its manifest.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use kinds::hooks::access_application::overlaps;
use kinds::json::text;
use kinds::names::routing::{APPLICATION_KIND, TUNNEL_KIND};
use kinds::names::{ACCESS, API_VERSION, CREATED_FOR, CREATED_FOR_LOGIN, LOGIN};
use kinds::{Key, Resource};
use model::dns::zone::zone_of;
use model::resources::account_kind;
use model::{Lookup, namespace_lists};
use serde_json::{Value, json};

use crate::index::customer_hosts::no_login;
use crate::index::view::RoutingView;
use crate::index::{ManagedTunnel, Routed, TunnelSource};
use crate::reconcile::UnitContext;
use crate::types::login::LoginRequest;
use crate::types::{Application, DefaultTunnelAccess, RouteIdentity, RouteState};

/// Why a login gets no application for now.
pub(super) enum Obstacle {
    /// Something is still to be reconciled, or another Warning has the cause.
    Pending,
    /// The cause and its fix.
    Refused(String),
    /// Another tool's record must lead to the tunnel. The zone with this ID is to be listed, and may have shown that it does not.
    ForeignRecord { zone: String, refusal: Option<String> },
}

/// The checks for the new logins of one reconcile.
pub(super) struct NewLogins<'a, 'c> {
    cx: &'a UnitContext<'c>,
    view: &'a RoutingView,
    oldest_routes: OnceCell<BTreeMap<&'a str, &'a RouteIdentity>>,
    /// The users' applications that are not in Cloudflare yet.
    coming: OnceCell<Vec<(&'a Key, &'a Application)>>,
    /// The whole hosts that the users' applications have in Cloudflare, as far as their statuses know.
    taken: OnceCell<BTreeMap<&'a str, &'a Key>>,
}

impl<'a, 'c> NewLogins<'a, 'c> {
    pub(super) const fn new(cx: &'a UnitContext<'c>, view: &'a RoutingView) -> Self {
        Self { cx, view, oldest_routes: OnceCell::new(), coming: OnceCell::new(), taken: OnceCell::new() }
    }

    /// Returns the manifest of the application, with these fields in its spec.
    pub(super) fn manifest(
        &self,
        request: &LoginRequest,
        routed: &Routed,
        mut spec: Value,
    ) -> Result<Value, Obstacle> {
        let (key, index) = (&request.application, &*self.cx.index);
        if routed.exposed.is_customers(&key.name) {
            return Err(Obstacle::Refused(no_login()));
        }
        let source = routed.source.as_ref().ok_or(Obstacle::Pending)?;
        let tunnel = index.of(source).ok_or(Obstacle::Pending)?;
        let account = self.account(source, tunnel, &key.namespace)?;
        self.ensure_holds(key)?;
        self.ensure_record_is_of_route(request, routed, tunnel)?;
        self.ensure_none_is_coming(key)?;
        self.ensure_is_no_destination(key)?;
        // The account matches --watch-selector, so its labels make the application match too. Any other might get it pruned.
        let mut labels = account.metadata.labels.clone();
        labels.retain(|label, _| index.topology().scope.selector_keys.contains(label));
        labels.insert(CREATED_FOR.to_owned(), CREATED_FOR_LOGIN.to_owned());
        spec["accountRef"] = json!({ "name": account.metadata.name });
        let metadata = json!({ "namespace": key.namespace, "name": key.name, "labels": labels });
        Ok(json!({ "apiVersion": API_VERSION, "kind": APPLICATION_KIND, "metadata": metadata, "spec": spec }))
    }

    /// Returns the tunnel's CloudflareAccount. For a tunnel that the flags give by its account's ID, that is one with this ID.
    fn account(
        &self,
        source: &TunnelSource,
        tunnel: &ManagedTunnel,
        namespace: &str,
    ) -> Result<Resource, Obstacle> {
        let UnitContext { index, resources, .. } = self.cx;
        let name = match (source, index.settings().config.flags.as_ref().map(|flags| &flags.access)) {
            (TunnelSource::Tunnel(key), _) => {
                let tunnel = resources.get(TUNNEL_KIND, key);
                Some(text(&tunnel.found().ok_or(Obstacle::Pending)?.spec["accountRef"], "name").to_owned())
            }
            (_, Some(DefaultTunnelAccess::Account(name))) => Some(name.clone()),
            _ => None,
        };
        let mut candidates = Vec::new();
        for member in resources.all(account_kind()) {
            let Lookup::Found(account) = resources.get(member.kind, &member.key) else { continue };
            let is_of_tunnel = match (&name, &tunnel.account) {
                (Some(name), _) => account.metadata.name == *name,
                (None, Some(id)) => {
                    account.spec["accountID"] == *id
                        || resources.account_id(member.kind, &member.key).as_ref() == Ok(id)
                }
                (None, None) => index.is_unsaid(),
            };
            candidates.extend(is_of_tunnel.then_some(account));
        }
        let labels =
            index.topology().namespaces.get(namespace).cloned().map_or(Lookup::Missing, Lookup::Found);
        let best = candidates.into_iter().min_by_key(|account| {
            (account.is_deleting(), !namespace_lists::lists(account, namespace, &labels))
        });
        match best {
            Some(account) => Ok(account),
            None if name.is_some() || index.settings().is_partial => Err(Obstacle::Pending),
            None => Err(Obstacle::Refused(format!(
                "annotation {LOGIN} needs a CloudflareAccount for the tunnel's account; ask an administrator to create one"
            ))),
        }
    }

    /// Fails unless the application's namespace holds its host. A guest must not put a login in front of the holder's paths.
    fn ensure_holds(&self, application: &Key) -> Result<(), Obstacle> {
        let oldest_routes = self.oldest_routes.get_or_init(|| {
            let mut oldest = BTreeMap::<&str, &RouteIdentity>::new();
            let routes = self.view.exposed.iter().map(|routed| &routed.exposed);
            for route in routes.filter(|route| route.standing != RouteState::Going) {
                for host in route.hosts.iter().flatten() {
                    let known = oldest.entry(host).or_insert(route.claimant(host));
                    *known = route.claimant(host).min(known);
                }
            }
            oldest
        });
        let host = application.name.as_str();
        let stored =
            self.view.shared_hosts.get(host).and_then(|shared| {
                shared.holder.as_deref().filter(|holder| shared.namespaces.contains(*holder))
            });
        match stored.or_else(|| Some(oldest_routes.get(host)?.key.namespace.as_str())) {
            Some(holder) if holder == application.namespace => Ok(()),
            Some(holder) => Err(Obstacle::Refused(format!(
                "annotation {LOGIN} protects a whole host, and namespace {holder:?} holds this one; use another host, or \
                 annotation {ACCESS} with an {APPLICATION_KIND} for the path"
            ))),
            None => Err(Obstacle::Pending),
        }
    }

    /// Fails unless the host's DNS record leads to its route. Otherwise the login would stand in front of somebody else's site.
    fn ensure_record_is_of_route(
        &self,
        request: &LoginRequest,
        routed: &Routed,
        tunnel: &ManagedTunnel,
    ) -> Result<(), Obstacle> {
        let (index, host) = (&*self.cx.index, request.application.name.as_str());
        let zones = tunnel.account.as_ref().map(|account| index.zone_names(account)).unwrap_or_default();
        let zone = zone_of(host, &zones);
        let records = zone.and_then(|zone| index.memory().records.get(&zone.id));
        let since = index.since(&routed.exposed.route.key);
        let listed = records
            .filter(|records| records.foreign_targets.0 >= since)
            .map(|records| &records.foreign_targets.1);
        let leads_here = listed.and_then(|targets| targets.get(host)).zip(tunnel.tunnel.as_ref());
        if records.is_some_and(|records| records.is_of_route(host))
            || leads_here.is_some_and(|(target, own)| target.eq_ignore_ascii_case(&own.id))
        {
            return Ok(());
        }
        let is_unread = index.is_preview()
            && tunnel.account.as_ref().is_none_or(|account| !index.memory().zones.contains_key(account));
        if is_unread && routed.exposed.wants_record(host) {
            return Ok(());
        }
        let hosts = BTreeSet::from([host.to_owned()]);
        let is_known = routed.exposed.standing == RouteState::Served
            && tunnel.rules.at >= Some(since)
            && index.has_records(tunnel, &hosts, since);
        if !is_known && routed.exposed.wants_record(host) {
            return Err(Obstacle::Pending);
        }
        let refusal = format!(
            "annotation {LOGIN} protects only a host whose DNS record leads to the route's tunnel; let the route have the \
             record, or use annotation {ACCESS} with an {APPLICATION_KIND}"
        );
        match zone {
            Some(zone) if listed.is_none() || !routed.exposed.wants_record(host) => {
                let has_failed = records.is_some_and(|records| records.failure.is_some());
                let refusal = (listed.is_some() || has_failed).then_some(refusal);
                Err(Obstacle::ForeignRecord { zone: zone.id.clone(), refusal })
            }
            _ => Err(Obstacle::Refused(refusal)),
        }
    }

    /// Fails if another application has the whole host, as a destination or as `host/*`. That may have just been deleted in the
    /// dashboard, and could then not be restored. One whose `spec.domain` is the host holds its object, and can hand it over.
    fn ensure_is_no_destination(&self, own: &Key) -> Result<(), Obstacle> {
        let taken = self.taken.get_or_init(|| {
            let mut taken = BTreeMap::new();
            let all = self.cx.index.topology().applications.iter().flatten();
            for (key, other) in all.filter(|(_, other)| other.created.is_none()) {
                taken.extend(
                    other.addresses().filter(|(_, path)| path.is_empty()).map(|(host, _)| (host, key)),
                );
            }
            taken
        });
        let Some(other) = taken.get(own.name.as_str()) else { return Ok(()) };
        let resource = self.cx.resources.get(APPLICATION_KIND, other);
        if resource
            .found()
            .is_some_and(|resource| text(&resource.spec, "domain").eq_ignore_ascii_case(&own.name))
        {
            return Ok(());
        }
        Err(Obstacle::Refused(if other.namespace == own.namespace {
            format!(
                "{APPLICATION_KIND} {other} already covers it; name that in annotation {ACCESS} in place of {LOGIN}"
            )
        } else {
            format!("an {APPLICATION_KIND} of another namespace already covers it; use another host")
        }))
    }

    /// Fails while an application that would cover the host is on its way to Cloudflare, so that the order of an apply does not
    /// decide which of them applies. One that a tenant cannot get holds up no other namespace.
    fn ensure_none_is_coming(&self, own: &Key) -> Result<(), Obstacle> {
        let index = &*self.cx.index;
        let coming = self.coming.get_or_init(|| {
            let all = index.topology().applications.iter().flatten();
            all.filter(|(_, other)| other.created.is_none() && !other.unprotected.is_empty()).collect()
        });
        for (key, other) in coming {
            let covers = other.wanted_domain.as_deref() == Some(&own.name)
                || other
                    .unprotected
                    .iter()
                    .any(|pattern| pattern.contains('*') && overlaps(pattern, &own.name));
            if covers && other.is_pending {
                return Err(Obstacle::Pending);
            }
            if covers
                && (key.namespace == own.namespace
                    || !index.settings().config.trusted.is_tenant(&key.namespace))
            {
                return Err(Obstacle::Refused(format!(
                    "{APPLICATION_KIND} {key} is meant to cover it; use another host, or annotation {ACCESS} in place of {LOGIN}"
                )));
            }
        }
        Ok(())
    }
}
