//! Lists what `kflare uninstall` removes: tunnel rules and DNS records, Ingress finalizers, the cloudflared objects of
//! tunnels that no Ingress needs any more, the resources that kflare created, and kflare's ownership annotation on Tunnel resources.

use std::collections::BTreeSet;

use kinds::names::TUNNEL_TAKEN;
use kinds::{Key, Resource};
use model::{Act, MemberId, Projection, Request, RouteKey, Target, Write};
use operator::preview::uninstall::ConnectorObject;
use routing::index::preview::{Routes, TunnelRoutes};
use routing::reconcile::acts::annotate_tunnel;
use routing::source::ingress::INGRESS;
use routing::tunnel::attribution::OF_OTHER_CLUSTERS;
use routing::tunnel::rule::{Source, TunnelRule};
use routing::types::RouteState;

use crate::output::terminal;
use crate::preview::leftovers::{Leftovers, shown};

/// Everything to remove, in the order of removal.
pub(super) struct Removals {
    pub(super) routes: Routes,
    /// Writes that remove tunnel rules and DNS records.
    pub(super) cloudflare_writes: Vec<Act>,
    /// Patches that remove kflare's finalizer from Ingresses.
    pub(super) finalizers: Vec<Act>,
    pub(super) connectors: Vec<ConnectorObject>,
    /// Patches that remove the `kflare.dev/tunnel-taken` annotation from Tunnels.
    pub(super) notes: Vec<Act>,
    /// The Tunnels that kflare created for Gateways.
    pub(super) own_tunnels: Vec<Resource>,
    /// The AccessApplications that kflare created for routes.
    pub(super) logins: Vec<Resource>,
    /// The Gateways and routes that have kflare's finalizer.
    pub(super) held: BTreeSet<RouteKey>,
    /// The default tunnel's cloudflared objects, if the flags do not name that tunnel. They are kept, because they may
    /// still serve rules that were not checked.
    spared: Vec<ConnectorObject>,
}

impl Removals {
    pub(super) fn of(
        Leftovers { acts, routes, tunnels, held, mut own_tunnels, mut logins, .. }: Leftovers,
        mut connectors: Vec<ConnectorObject>,
        spared: Vec<ConnectorObject>,
    ) -> Self {
        // The dry run plans to create the default tunnel if it is missing. Skip that write.
        let makes = |act: &Act| act.parts.iter().any(|part| part.member.kind == Projection::Tunnel.name());
        let (mut cloudflare_writes, mut finalizers) = (Vec::new(), Vec::new());
        for act in acts {
            match &act.request {
                Request::Cloudflare { .. } if !makes(&act) => cloudflare_writes.push(act),
                Request::Kubernetes(patch)
                    if matches!(patch.target, Target::Route(_)) && removes_finalizer(&act) =>
                {
                    finalizers.push(act);
                }
                Request::Cloudflare { .. } | Request::Kubernetes(_) => {}
            }
        }
        let is_kept = |object: Option<&Key>| {
            routes.tunnels.iter().any(|tunnel| tunnel.object.as_ref() == object && keeps_rules(tunnel))
        };
        connectors.retain(|object| !is_kept(object.tunnel.as_ref()));
        own_tunnels.retain(|tunnel| !is_kept(Some(&tunnel.key())));
        logins.retain(|login| !may_stay_served(&routes, login));
        let held = held.into_iter().filter(|key| key.kind != INGRESS.kind).collect();
        let noted = tunnels.iter().filter(|(_, tunnel)| tunnel.annotation(TUNNEL_TAKEN).is_some());
        let notes = noted.filter(|(key, _)| !is_kept(Some(key))).map(|(key, tunnel)| {
            annotate_tunnel(&Projection::Tunnel.member(key.clone()), tunnel, (TUNNEL_TAKEN, None))
        });
        let notes = notes.collect();
        Self { routes, cloudflare_writes, finalizers, connectors, notes, own_tunnels, logins, held, spared }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.cloudflare_writes.is_empty()
            && self.finalizers.is_empty()
            && self.connectors.is_empty()
            && self.notes.is_empty()
            && self.own_tunnels.is_empty()
            && self.logins.is_empty()
    }

    /// Describes the removals for the confirmation prompt.
    pub(super) fn described(&self) -> String {
        let stays = |ConnectorObject { target, key, .. }: &ConnectorObject| {
            let name = key.to_string();
            format!(
                "{target} {} will be kept. To delete it, pass the same --cloudflare-* flags as to kflare run.\n",
                terminal::harmless(&name)
            )
        };
        let spared: String = self.spared.iter().map(stays).collect();
        if self.is_empty() {
            return format!("Nothing to remove.\n{spared}");
        }
        let mut text = shown(self.routes.clone(), terminal::size().map(|(columns, _)| columns));
        let kinds = if self.held.is_empty() { "Ingress" } else { "Ingress, Gateway and HTTPRoute" };
        text.push_str(&format!("\n{kinds} finalizers to remove: {}.\n", self.finalizers.len()));
        for ConnectorObject { target, key, .. } in &self.connectors {
            text.push_str(&format!("{target} {} will be deleted.\n", terminal::harmless(&key.to_string())));
        }
        for tunnel in &self.own_tunnels {
            let name = tunnel.key().to_string();
            text.push_str(&format!(
                "Tunnel {} will be deleted, because kflare created it for its Gateway.\n",
                terminal::harmless(&name)
            ));
        }
        for login in &self.logins {
            text.push_str(&format!(
                "AccessApplication {} will be deleted, because kflare created it for its routes.\n",
                terminal::harmless(&login.key().to_string())
            ));
        }
        let noted = self.notes.iter().flat_map(|act| &act.parts).map(|part| &part.member);
        for MemberId { key, .. } in noted.filter(|it| self.own_tunnels.iter().all(|own| own.key() != it.key))
        {
            let name = key.to_string();
            text.push_str(&format!(
                "Tunnel {} will be kept, but kflare will stop managing its rules.\n",
                terminal::harmless(&name)
            ));
        }
        text + &spared
    }
}

fn removes_finalizer(act: &Act) -> bool {
    act.parts.iter().all(|part| part.write == Write::Release)
}

/// Whether the tunnel keeps rules for an Ingress that is left in place. If so, its cloudflared is kept too.
fn keeps_rules(tunnel: &TunnelRoutes) -> bool {
    tunnel.rules.iter().any(is_kept_rule)
}

fn is_kept_rule(rule: &TunnelRule) -> bool {
    matches!(&rule.source, Source::Kept(key) | Source::Last(Some(key)) if key.name != OF_OTHER_CLUSTERS)
}

/// Whether a route that is left in place may serve the host of a login, which is the application's name.
fn may_stay_served(routes: &Routes, login: &Resource) -> bool {
    let mut rules = routes.tunnels.iter().flat_map(|tunnel| &tunnel.rules);
    // The rules of a route on an unknown tunnel were not read.
    routes.foreign.iter().any(|route| *route.namespace == *login.metadata.namespace)
        || rules.any(|rule| {
            is_kept_rule(rule) && rule.host.as_deref() == Some(kinds::names::login_host(&login.metadata.name))
        })
}

/// The routes that the uninstall leaves in place, given the Gateways and routes that it could not release.
pub(super) fn stays(routes: &Routes, unreleased: &BTreeSet<RouteKey>) -> Vec<RouteKey> {
    let exposed = routes.tunnels.iter().flat_map(|tunnel| &tunnel.exposed);
    let held = exposed.filter(|one| one.standing != RouteState::Going).map(|one| &one.route.key);
    let all: BTreeSet<&RouteKey> = held.chain(&routes.foreign).chain(unreleased).collect();
    all.into_iter().filter(|key| key.name != OF_OTHER_CLUSTERS).cloned().collect()
}
