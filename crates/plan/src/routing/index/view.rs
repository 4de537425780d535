//! Assigns each cached Ingress to a tunnel. The resulting [`RoutingView`] is the snapshot that a reconcile works from.
//!
//! An Ingress is *held* when its rules and records must stay as they are, for example because it is paused. It is
//! *released* when it still has kflare's finalizer but kflare should stop serving it.

use std::collections::{BTreeMap, BTreeSet};

use super::Index;
use super::store::Row;
use super::tunnels::{ManagedTunnel, TunnelSource};
use crate::OwnerKey;
use crate::model::snapshot::Lookup;
use crate::protective::on_class;
use crate::routing::backend::Services;
use crate::routing::exposure::{HoldReason, IngressState};
use crate::routing::host_ownership::{self, HostOwnership};
use crate::routing::observation::{is_frozen, is_observed};
use crate::routing::source::ingress::class::{ClassNames, Classes};
use crate::routing::source::ingress::objects::{Ingress, IngressClass, Service};
use crate::routing::source::ingress::protection;
use crate::routing::{ExposedIngress, ExposureContext, Notice, Selection, expose, select};
use kinds::cloudflared::PathExpression;
use kinds::names::ingress::ALLOWED_NAMESPACES;
use kinds::{Key, Resource};
use serde_json::Value;

/// An Ingress that is served or held, with its tunnel.
#[derive(Clone, Debug)]
pub(crate) struct Routed {
    /// `None` if the tunnel cannot be determined. The Ingress's rules are then kept in every tunnel.
    pub(crate) source: Option<TunnelSource>,
    pub(crate) exposed: ExposedIngress,
}

impl Routed {
    /// Whether the Ingress has kflare's finalizer, and so may have rules or records in Cloudflare.
    pub(crate) fn is_prepared(&self) -> bool {
        self.exposed.standing != IngressState::Held(HoldReason::MissingFinalizer)
    }
}

/// The assignment of Ingresses to tunnels at one point in time.
#[derive(Clone, Debug, Default)]
pub(crate) struct RoutingView {
    /// The change counter at that time.
    pub(crate) at: u64,
    /// The Ingresses that are served or held.
    pub(crate) exposed: Vec<Routed>,
    /// The Tunnel that each Ingress's class references, if any.
    pub(crate) class_tunnels: BTreeMap<OwnerKey, Key>,
    /// Warnings for Ingresses whose class does not resolve to a usable tunnel.
    pub(crate) apart: Vec<(OwnerKey, Notice)>,
    /// Ingresses that have kflare's finalizer but should no longer be served, with their hosts.
    pub(crate) released: BTreeMap<OwnerKey, BTreeSet<String>>,
    /// The released Ingresses that are being deleted. Their rules are not retained on behalf of another, held Ingress.
    deleted: Vec<ExposedIngress>,
    /// The hosts of released Ingresses that are being deleted but retain their CNAMEs.
    pub(crate) retained: BTreeSet<String>,
    /// The value of `kflare.dev/allowed-namespaces` for the Ingresses that set it.
    grants: BTreeMap<OwnerKey, String>,
    /// Whether a released Ingress references an IngressClass that does not exist.
    pub(crate) is_class_gone: bool,
    /// Tunnels last used by released Ingresses that have moved to another controller. They must stay managed, because
    /// only the tunnel's address in the status shows that the finalizer on such an Ingress is kflare's.
    pub(crate) left_for_other_controller: BTreeSet<TunnelSource>,
}

impl Index {
    /// Assigns every Ingress to a tunnel. Returns `None` until the caches are synced.
    pub(crate) fn view(&self) -> Option<RoutingView> {
        let mut view = self.view_without_host_ownership()?;
        if self.config.host_ownership == HostOwnership::Namespace {
            let served: Vec<_> =
                self.served.values().filter_map(|one| one.rules.served_hosts.as_ref()).collect();
            let mut all: Vec<_> = view.exposed.iter_mut().map(|one| &mut one.exposed).collect();
            host_ownership::restrict(&mut all, &view.grants, &served);
        }
        Some(view)
    }

    /// Like [`Self::view`], but every Ingress keeps the hosts of other namespaces.
    pub(crate) fn view_without_host_ownership(&self) -> Option<RoutingView> {
        self.view_of(self.ingresses.rows.iter())
    }

    /// Assigns one Ingress to a tunnel. Conflicts with other Ingresses are not applied.
    pub(crate) fn view_of_one(&self, key: &Key) -> Option<RoutingView> {
        self.view_of(self.ingresses.rows.get_key_value(key).into_iter())
    }

    pub(crate) fn view_of<'r>(
        &self,
        rows: impl Iterator<Item = (&'r Key, &'r Row)> + Clone,
    ) -> Option<RoutingView> {
        if !self.is_synced() {
            return None;
        }
        let named = rows.clone().flat_map(|(_, row)| row.services.iter());
        let services: Services =
            named.map(|key| (key.clone(), look_up(&self.services.rows, key, Service::read))).collect();
        let around = ExposureContext {
            services: &services,
            connector: self.config.connector.as_ref(),
            cluster_domain: &self.config.cluster_domain,
            compiles: &|expression| {
                PathExpression::parse(expression).map(drop).map_err(|error| error.to_string())
            },
        };
        let (mut view, mut classes) =
            (RoutingView { at: self.changes, ..RoutingView::default() }, Classes::new());
        let on_classes: BTreeMap<&str, Vec<_>> = self
            .classes()
            .map(|(key, class)| (key.name.as_str(), on_class(&class.metadata).collect()))
            .collect();
        for (key, row) in rows {
            let (key, mut object) = (&OwnerKey::ingress(key.clone()), row.object());
            let of_class = object.spec_str("/ingressClassName").and_then(|name| on_classes.get(name));
            for attempt in of_class.into_iter().chain(self.namespaces.get(&key.namespace)).flatten() {
                protection::inherit(&mut object.metadata, attempt, self.deletion_guards);
            }
            if let Some(name) = object.spec_str("/ingressClassName") {
                let read = || look_up(&self.classes.rows, &Key::new("", name), IngressClass::read);
                classes.entry(name.to_owned()).or_insert_with(read);
            }
            view.add((key, &object, row.is_prepared), &classes, self, &around);
            view.grants
                .extend(object.annotation(ALLOWED_NAMESPACES).map(|list| (key.clone(), list.to_owned())));
        }
        for held in view.exposed.iter_mut().filter(|one| one.exposed.is_held()) {
            held.exposed.known_rules.clone_from(&self.replaced_rules);
        }
        view.exposed.iter_mut().for_each(|one| self.config.domains.restrict(&mut one.exposed));
        Some(view)
    }
}

fn look_up<T, E: ToString>(
    rows: &BTreeMap<Key, Row>,
    key: &Key,
    read: impl Fn(&Value) -> Result<T, E>,
) -> Lookup<T> {
    match rows.get(key).map(|row| read(&json(&row.object()))) {
        None => Lookup::Missing,
        Some(Ok(object)) => Lookup::Found(object),
        Some(Err(error)) => Lookup::Unknown(error.to_string()),
    }
}

pub(crate) fn json(object: &Resource) -> Value {
    serde_json::to_value(object).unwrap_or_default()
}

impl RoutingView {
    fn add(
        &mut self,
        (key, object, is_prepared): (&OwnerKey, &Resource, bool),
        classes: &Classes,
        index: &Index,
        around: &ExposureContext<'_>,
    ) {
        let (json, config) = (json(object), &index.config);
        let flags =
            ClassNames { ingress_class: &config.ingress_class, controller_class: &config.controller_class };
        let selection = match Ingress::read(&json) {
            Ok(ingress) => select(&ingress, classes, flags),
            // The Ingress cannot be parsed, so only the finalizer shows that kflare manages it.
            Err(_) if is_prepared => Selection::Unknown(String::new()),
            Err(_) => return,
        };
        if let Selection::Tunnel(tunnel) = &selection {
            self.class_tunnels.insert(key.clone(), tunnel.clone());
        }
        let is_class_gone = object
            .spec_str("/ingressClassName")
            .is_some_and(|class| classes.get(class) == Some(&Lookup::Missing));
        // Pausing takes precedence: the Ingress keeps its rules and records whatever happens to its class.
        if is_prepared && is_frozen(|key| object.annotation(key)) {
            // The exception is an Ingress that another controller serves.
            let exposed = expose(&json, around);
            let is_others = match selection {
                Selection::Flags => config.flags.is_none() && index.before(&exposed).is_none(),
                Selection::Foreign => !is_class_gone && index.is_of_another_installation(object, &exposed),
                _ => false,
            };
            if !is_others {
                self.exposed.push(Routed { source: None, exposed });
            }
            return;
        }
        // An observed Ingress that no tunnel has served has nothing to keep, and must not hold up others of its hosts.
        if is_observed(object) && !expose(&json, around).was_served_elsewhere(None) {
            return;
        }
        let leaves = index.is_unsaid()
            && selection == Selection::Flags
            && index.before(&expose(&json, around)).is_some();
        match if leaves { Destination::Others } else { index.follow(selection) } {
            Destination::To(_) if object.is_deleting() && !is_prepared => {}
            Destination::To(source) => {
                let exposed = expose(&json, around);
                let exposed = if is_prepared { exposed } else { exposed.without_finalizer() };
                self.lead(exposed, source, index);
            }
            Destination::Unknown(why) if is_prepared => {
                let exposed = expose(&json, around);
                let exposed = if why.is_empty() { exposed } else { exposed.without_class(why) };
                self.exposed.push(Routed { source: None, exposed });
            }
            Destination::Others if is_prepared => {
                if let Some(old) = index.before(&expose(&json, around)) {
                    self.left_for_other_controller.insert(old);
                    self.release(key, &json, around, is_prepared);
                }
            }
            Destination::Unknown(_) | Destination::Others => {}
            Destination::Nowhere(why) => {
                self.apart.push((key.clone(), Notice::NoTunnel(why)));
                if object.is_deleting() {
                    self.release(key, &json, around, is_prepared);
                } else if is_prepared {
                    // The Tunnel may be created after its class, or its name may be misspelt. Keep the hosts in both
                    // cases.
                    let exposed = expose(&json, around).without_tunnel();
                    self.exposed.push(Routed { source: index.before(&exposed), exposed });
                }
            }
            Destination::Away => {
                self.is_class_gone |= is_prepared && is_class_gone;
                if is_prepared
                    && (is_class_gone || !index.is_of_another_installation(object, &expose(&json, around)))
                {
                    self.release(key, &json, around, is_prepared);
                }
            }
        }
    }

    /// Assigns an Ingress to its class's tunnel. It stays on its previous tunnel if the new one is not usable yet or is
    /// being deleted.
    fn lead(&mut self, exposed: ExposedIngress, source: TunnelSource, index: &Index) {
        let served = index.of(&source);
        if let TunnelSource::Tunnel(tunnel) = &source
            && exposed.standing == IngressState::Served
            && let Some(going) = served.filter(|served| served.is_going)
            && exposed.was_served_elsewhere(going.tunnel.as_ref().map(|tunnel| tunnel.id.as_str()))
        {
            // The tunnel's delete request may already be in flight. Freeze any partial move, in both tunnels.
            let why = format!(
                "the IngressClass references Tunnel {tunnel}, which is being deleted, so the hosts are not moved; use another class or Tunnel"
            );
            self.apart.push((exposed.owner.key.clone(), Notice::NoTunnel(why)));
            self.exposed.push(Routed { source: None, exposed: exposed.without_tunnel() });
            return;
        }
        let old = if served.and_then(ManagedTunnel::ours).is_some() { None } else { index.before(&exposed) };
        let routed = match (&exposed.standing, old) {
            // Its class may have referenced another tunnel when its rules and records were written.
            (IngressState::Held(HoldReason::BadAnnotation), _) => Routed { source: None, exposed },
            (IngressState::Served, Some(old)) => {
                let why = served.and_then(ManagedTunnel::blocking_notice);
                self.apart.extend(why.map(|why| (exposed.owner.key.clone(), why)));
                Routed { source: Some(old), exposed: exposed.without_tunnel() }
            }
            (_, old) => Routed { source: old.or(Some(source)), exposed },
        };
        self.exposed.push(routed);
    }

    /// Schedules the removal of an Ingress's rules and records, unless it is held. An invalid annotation blocks this
    /// only for an Ingress that is being deleted, because the annotation may be its deletion policy.
    fn release(&mut self, key: &OwnerKey, json: &Value, around: &ExposureContext<'_>, is_prepared: bool) {
        if !is_prepared {
            return;
        }
        let exposed = expose(json, around);
        let is_deleting = !json["metadata"]["deletionTimestamp"].is_null();
        if exposed.is_held()
            && (is_deleting || exposed.standing != IngressState::Held(HoldReason::BadAnnotation))
        {
            self.exposed.push(Routed { source: None, exposed });
            return;
        }
        let hosts = exposed.hosts.clone().unwrap_or_default();
        if exposed.standing == IngressState::Going {
            if exposed.retains {
                self.retained.extend(hosts.iter().cloned());
            }
            self.deleted.push(exposed);
        }
        self.released.insert(key.clone(), hosts);
    }

    /// The Ingresses assigned to a tunnel, plus those whose tunnel is unknown. If any of them is held, Ingresses of
    /// other tunnels are included too, so that their rules are not mistaken for the held one's.
    pub(crate) fn through(&self, source: &TunnelSource) -> Vec<ExposedIngress> {
        let (its, others): (Vec<&Routed>, Vec<&Routed>) =
            self.exposed.iter().partition(|one| one.source.as_ref().is_none_or(|one| one == source));
        let is_any_held = its.iter().any(|one| one.exposed.is_held() && one.is_prepared());
        let others = others.into_iter().filter(|one| is_any_held && !one.exposed.is_held());
        let its = its.into_iter().map(|one| &one.exposed).chain(&self.deleted).cloned();
        its.chain(others.map(|one| one.exposed.clone().elsewhere())).collect()
    }
}

/// The result of resolving an Ingress's class to a tunnel.
enum Destination {
    To(TunnelSource),
    /// Another controller serves the Ingress. Its finalizer and status are left alone unless it last used a kflare
    /// tunnel.
    Others,
    /// The class does not select kflare. If kflare served the Ingress before, it is released.
    Away,
    /// The class resolves to no tunnel, for this reason.
    Nowhere(String),
    /// The tunnel cannot be determined yet, for this reason.
    Unknown(String),
}

impl Index {
    /// The tunnel that the Ingress's status address points to, if kflare owns it.
    fn before(&self, exposed: &ExposedIngress) -> Option<TunnelSource> {
        self.previous_tunnel(exposed, None).cloned()
    }

    /// Whether the finalizer on an Ingress of another class may be that of another kflare installation, which uses the
    /// same name for it. Until the Ingress has an address, that is assumed unless this process has served it.
    fn is_of_another_installation(&self, object: &Resource, exposed: &ExposedIngress) -> bool {
        if let Some(is_ours) = self.told.get(&exposed.owner.key).and_then(|told| told.is_ours) {
            return !is_ours;
        }
        let mut tunnels = self
            .served
            .values()
            .flat_map(|served| served.tunnel.iter().map(|tunnel| &tunnel.id).chain(&served.deleted_tunnels));
        let is_unclaimed = object.status["loadBalancer"]["ingress"][0].is_null() && !object.is_deleting();
        is_unclaimed
            || exposed.was_served_elsewhere(None) && !tunnels.any(|id| exposed.was_served_through(id))
    }

    fn follow(&self, selection: Selection) -> Destination {
        match selection {
            Selection::Flags if self.config.flags.is_some() => Destination::To(TunnelSource::Default),
            Selection::Flags => Destination::Others,
            Selection::Foreign => Destination::Away,
            Selection::NoTunnel(why) => Destination::Nowhere(why),
            Selection::Unknown(why) => Destination::Unknown(why),
            Selection::Tunnel(tunnel) => match self.leads.as_ref().map(|leads| leads.get(&tunnel)) {
                Some(Some(source)) => Destination::To(source.clone()),
                Some(None) => Destination::Nowhere(format!(
                    "the IngressClass references Tunnel {tunnel}, which does not exist; create it, and check that --controllers includes resources and that kflare watches it"
                )),
                None => Destination::Unknown(format!("Tunnel {tunnel} has not been listed yet")),
            },
        }
    }
}
