//! Says whose tunnel an object points at, for the kinds that fail over. `shape::object::failover` decides the moves.

use kinds::Reason;
use kinds::names::routing::TUNNEL_DOMAIN;
use kinds::table::Field;
use model::finding::{self, Remark};
use model::limits::POLL_INTERVAL_MIN;
use model::registry::{Cluster, Note, Registry};
use model::{Context, Hold, Member, context, full_key, is_below, policy};
use serde_json::Value;

use super::lookup;

/// An object whose resource points it at a tunnel of this cluster.
pub(crate) struct Pointer<'m> {
    pub(crate) registry: &'m Registry,
    /// Its `Entry::object`.
    pub(crate) object: u64,
    /// The field that has the tunnel.
    pub(crate) field: &'static Field,
    /// The ID of the tunnel that the resource names.
    pub(crate) own: &'m str,
    /// The ID of the tunnel that it points at. After an edit in the dashboard, this may be any text.
    pub(crate) at: String,
}

/// Whose tunnel an object points at.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Serving<'m> {
    /// The one that the resource names.
    Here,
    /// That of a peer, or of a forgotten one.
    Peer(Option<&'m Cluster>),
    /// None that a cluster asks for, after an edit of a spec or in the dashboard.
    Unknown,
}

/// Returns the registry and the ID of the member's tunnel, if its object follows the traffic.
fn own_tunnel(member: &Member) -> Option<(&Registry, &str)> {
    let (registry, (reference, _)) = (member.registry.as_deref()?, member.kind.tunnel_target()?);
    let id =
        kinds::kind(reference.kind)?.shown_id(member.related.references.get(reference.field)?.found()?)?;
    (!policy::is_observed(member)).then_some((registry, id))
}

impl<'m> Pointer<'m> {
    pub(crate) fn of(member: &'m Member, live: &Value) -> Option<Self> {
        let ((registry, own), (_, field)) = (own_tunnel(member)?, member.kind.tunnel_target()?);
        let target = live.pointer(field.wire)?.as_str()?.to_ascii_lowercase();
        let at = target.strip_suffix(TUNNEL_DOMAIN).unwrap_or(&target).trim_end_matches('.').to_owned();
        Some(Self {
            registry,
            object: lookup::object(registry, member, member.kind.id_of(live)?),
            field,
            own,
            at,
        })
    }

    /// Returns true if a peer notes another tunnel than this cluster's for the member's object. This needs no read.
    pub(crate) fn has_peer_tunnel(member: &Member) -> bool {
        let (Some((registry, own)), Some(id)) = (own_tunnel(member), member.external_id()) else {
            return false;
        };
        let object = lookup::object(registry, member, id);
        let mut tunnels = registry.peers().flat_map(|peer| registry.noted(peer, object, Note::OwnTunnel));
        tunnels.any(|tunnel| tunnel != registry.tunnel(own))
    }

    pub(crate) fn noted(&self, cluster: Option<&Cluster>, note: Note) -> Vec<u64> {
        cluster.map(|cluster| self.registry.noted(cluster, self.object, note).collect()).unwrap_or_default()
    }

    /// The peers that hold the object.
    pub(crate) fn holders(&self) -> impl Iterator<Item = &'m Cluster> + use<'m> {
        let object = self.object;
        self.registry.peers().filter(move |peer| peer.holds(object))
    }

    /// Returns the `Entry::object` of the tunnel that a peer wants the object on, unless that is this cluster's.
    pub(crate) fn tunnel_of(&self, peer: &Cluster) -> Option<u64> {
        self.noted(Some(peer), Note::OwnTunnel)
            .pop()
            .filter(|tunnel| *tunnel != self.registry.tunnel(self.own))
    }

    /// Whether the object pointed at a cluster's own tunnel when that last looked.
    pub(crate) fn was_served_by(&self, cluster: Option<&Cluster>) -> bool {
        !self.noted(cluster, Note::OwnTunnel).is_empty()
            && self.noted(cluster, Note::ServingTunnel).is_empty()
    }

    pub(crate) fn serving(&self) -> Serving<'m> {
        let registry = self.registry;
        if self.at.eq_ignore_ascii_case(self.own) {
            return Serving::Here;
        }
        let (at, own) = (registry.tunnel(&self.at), registry.tunnel(self.own));
        // Between tunnels that both clusters have, the writer chooses.
        if registry.own_entries_for(at).next().is_some() {
            return Serving::Unknown;
        }
        let was_noted = [Note::ServingTunnel, Note::StandbyTunnel]
            .into_iter()
            .any(|note| self.noted(registry.own(), note).contains(&at));
        let is_its = |peer: &&Cluster| match self.noted(Some(peer), Note::OwnTunnel).pop() {
            Some(noted) if noted == at => true,
            // A cluster notes nothing while it is alone.
            noted => peer.holds(at) && (was_noted || (noted.is_none() && peer.manages(self.object))),
        };
        let peers = registry.peers().filter(is_its);
        match peers
            .max_by_key(|peer| (peer.holds(self.object), registry.may_be_serving(peer), peer.seniority()))
        {
            Some(peer) if peer.holds(own) => Serving::Unknown,
            None if !was_noted => Serving::Unknown,
            peer => Serving::Peer(peer),
        }
    }
}

/// Fails if the member's missing object was on the tunnel of a peer that still holds it, unless this cluster was ready to take
/// over. It would get the traffic without a login or a connection, and the traffic would not move back.
pub(crate) fn ensure_may_recreate(member: &Member) -> Result<(), Hold> {
    let (Some((registry, _)), Some(id)) = (own_tunnel(member), member.recorded_id()) else { return Ok(()) };
    let object = lookup::object(registry, member, id);
    let was_standby =
        registry.own().is_some_and(|own| registry.noted(own, object, Note::ServingTunnel).next().is_some());
    let Some(peer) = registry.peers().find(|peer| peer.manages(object)) else { return Ok(()) };
    if !was_standby || finding::has_remark(&member.object, Remark::StandbyReady) {
        return Ok(());
    }
    let message = format!(
        "the object was deleted in Cloudflare, and this standby was not ready to take over, so it waits until cluster {} has \
         created it again; {}",
        peer.name,
        peer.how_to_forget()
    );
    Err(Hold { retry_after: Some(POLL_INTERVAL_MIN), ..Hold::new(Reason::Standby, message) })
}

/// Returns true if the object points at a peer's tunnel, and this owner holds it for the member's kind and namespace.
pub(super) fn is_at_peer(member: &Member, object: &Value) -> bool {
    Pointer::of(member, object).is_some_and(|pointer| matches!(pointer.serving(), Serving::Peer(_)))
        && member.kind.id_of(object).is_some_and(|id| lookup::reclaimable(member, id).is_some())
}

/// Returns true if an object is below the member's parent, or is the member's own below a peer's tunnel.
pub(crate) fn is_in_reach(member: &Member, context: &Context<'_>, object: &Value) -> bool {
    let has_key = || {
        context::desired(member, context)
            .is_ok_and(|desired| full_key(member, object, &context.parents) == desired.key)
    };
    is_below(member.kind, object, context.parent) || (is_at_peer(member, object) && has_key())
}

/// Returns true if the member's object may be below a peer's tunnel, so that a list must not be limited to its parent.
pub(crate) fn lists_all_parents(member: &Member) -> bool {
    member.kind.routes.parent_in_body.is_some()
        && own_tunnel(member).is_some_and(|(registry, _)| registry.peers().next().is_some())
}
