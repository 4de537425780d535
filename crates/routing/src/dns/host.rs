//! Plans the CNAME and the ownership TXT record of one host.

use std::collections::BTreeSet;

use kinds::Reason;
use kinds::names::routing::RECORD_KIND;
use model::RouteKey;
use model::dns::owner_record::{self, OwnerRecord};
use model::dns::permit::{Permit, permit};
use model::dns::{
    Action, Cause, Conflict, DesiredRecord, Holder, Holders, HostOutcome, HostPlan, LiveRecord,
    PermitRequest, RecordWrite, Refusal, Standby, Writer, host_object, tunnel_target,
};
use model::host_proof::{CnameTarget, HostProof, Ownership};
use model::registry::{Note, Registry};
use serde_json::{Map, Value};

use super::desired::{DesiredHost, TunnelName};
use super::scope::{LiveRecords, OtherWriters, Placement, Takeover, ZoneScope};
use crate::types::comment::{Variables, truncated};
use crate::types::{RecordAttributes, Watched};

/// Why a host gets no records.
enum Obstacle {
    /// It has records that the routes cannot prove to be theirs. An adoption would replace them.
    Unproven(String),
    /// Another holder objects.
    Refused(Refusal),
}

impl From<Refusal> for Obstacle {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

pub(super) struct HostPlanner<'a> {
    pub(super) scope: &'a ZoneScope<'a>,
    pub(super) standing: &'a LiveRecords<'a>,
    pub(super) others: &'a OtherWriters<'a>,
    /// The IDs of `scope.tunnels`.
    pub(super) tunnel_ids: &'a [&'a str],
    pub(super) host: &'a String,
    /// The host's A, AAAA and CNAME records.
    pub(super) addresses: Vec<&'a LiveRecord>,
}

impl<'a> HostPlanner<'a> {
    pub(super) fn plan(&self) -> HostPlan {
        let desired = self.scope.desired_hosts.hosts.get(self.host);
        let has_dns_record = self.addresses.iter().any(|record| record.holder() == Some(Holder::Record));
        let (outcome, writes) = match desired {
            Some(DesiredHost::Freeze) => (HostOutcome::Frozen, Ok(Vec::new())),
            // Never clean up a host that is in use, even if its leftover records are in a parent zone.
            Some(DesiredHost::Serve { .. }) if !self.scope.is_here(self.host) => {
                (HostOutcome::Frozen, Ok(Vec::new()))
            }
            _ if has_dns_record => {
                let is_elsewhere =
                    matches!(desired, Some(DesiredHost::Serve { tunnel, .. }) if !self.leads_to(tunnel));
                let action =
                    if desired == Some(&DesiredHost::Retain) { Action::Disown } else { Action::Delete };
                (HostOutcome::Claimed { is_elsewhere }, self.delete_owner_records(action))
            }
            Some(DesiredHost::Serve { tunnel, adopter, .. }) => match self.placement() {
                Some(Placement::Elsewhere(standby)) => {
                    let permitted = self.permit(Action::Serve, "CNAME", &self.addresses);
                    self.outcome(
                        HostOutcome::Standby(standby.clone()),
                        permitted.map(|_| Vec::new()).map_err(Obstacle::from),
                    )
                }
                Some(Placement::Give(to, standby)) => {
                    self.outcome(HostOutcome::Standby(standby.clone()), self.serve(to, None))
                }
                Some(Placement::Take | Placement::Abandon) | None => {
                    self.outcome(HostOutcome::Served, self.serve(tunnel, adopter.as_ref()))
                }
            },
            _ if !self.scope.desired_hosts.is_complete => (HostOutcome::Waiting, Ok(Vec::new())),
            _ if let Some(Placement::Give(to, _)) = self.placement() => {
                // The host goes on working, so this needs no confirmation even if it is only inferred.
                self.outcome(HostOutcome::LetGo { is_derived: false }, self.serve(to, None))
            }
            Some(DesiredHost::Retain) => {
                (HostOutcome::LetGo { is_derived: false }, self.delete_owner_records(Action::Disown))
            }
            Some(DesiredHost::LetGo) => (HostOutcome::LetGo { is_derived: false }, self.let_go()),
            None => (HostOutcome::LetGo { is_derived: true }, self.let_go()),
        };
        let (writes, refusal) = match writes {
            Ok(writes) => (writes, None),
            Err(refusal) => (Vec::new(), Some(Box::new(refusal))),
        };
        HostPlan { host: self.host.clone(), outcome, writes, is_owned: self.is_owned(), refusal }
    }

    /// Returns the `intended` outcome with its writes, or else that of the obstacle.
    fn outcome(
        &self,
        intended: HostOutcome,
        writes: Result<Vec<RecordWrite>, Obstacle>,
    ) -> (HostOutcome, Result<Vec<RecordWrite>, Refusal>) {
        match writes {
            Ok(writes) => (intended, Ok(writes)),
            Err(Obstacle::Unproven(why)) => (HostOutcome::Conflict(Conflict::adoptable(why)), Ok(Vec::new())),
            // The host is served, only not with the records that this cluster would write.
            Err(Obstacle::Refused(refusal))
                if self.is_owned() && matches!(refusal.cause, Cause::Standby | Cause::RegistryUnreadable) =>
            {
                let text = format!("stays as it is: {}", refusal.message);
                (HostOutcome::Standby(Standby::new(Reason::Standby, text)), Err(refusal))
            }
            Err(Obstacle::Refused(refusal)) => {
                (HostOutcome::Conflict(Conflict::refused(&*refusal.message)), Err(refusal))
            }
        }
    }

    fn placement(&self) -> Option<&'a Placement> {
        self.others.placements.get(self.host)
    }

    /// Returns the proof for a host that moves between two clusters.
    fn moving(&self) -> Option<HostProof> {
        matches!(self.placement()?, Placement::Take | Placement::Give(..))
            .then_some(HostProof::BetweenClusters)
    }

    fn is_owned(&self) -> bool {
        self.standing.owned.contains(self.host)
    }

    /// Asks for permission to write a record of this type, as far as these records are concerned.
    fn permit(&self, action: Action, kind: &str, records: &[&LiveRecord]) -> Result<Permit, Refusal> {
        let (host, others) = (self.host.as_str(), self.others);
        let action = match (action, self.placement()) {
            (Action::Change, Some(Placement::Take | Placement::Give(..)))
            | (Action::Delete, Some(Placement::Abandon)) => Action::Move,
            _ => action,
        };
        let request = PermitRequest {
            has_host: self.is_owned(),
            namespace: match &others.claimants {
                Some(all) if !others.permitted_hosts.contains(host) => {
                    Some(all.get(host).map_or("", |route| &route.namespace))
                }
                _ => None,
            },
            take_from: others.take_from.get(host).map(String::as_str),
            tunnels: Some(self.tunnel_ids),
            ..PermitRequest::new(Writer::Route, action, host, kind)
        };
        let holders =
            Holders { zone: &self.standing.zone, publishers: &others.publishers, registry: others.registry };
        let mut holders = holders.find(&request, records);
        holders.extend(others.foreign_hosts.get(host).cloned().map(Holder::OtherNamespace));
        permit(&request, &holders)
    }

    /// Returns the update of a served host's record, unless there are no fields to change.
    fn update(
        &self,
        record: &LiveRecord,
        fields: Map<String, Value>,
        proof: &HostProof,
    ) -> Result<Option<RecordWrite>, Refusal> {
        if fields.is_empty() {
            return Ok(None);
        }
        let permit = self.permit(Action::Change, &record.kind, &[record])?;
        Ok(Some(RecordWrite::update(permit, record, fields, proof.clone())))
    }

    fn delete(&self, action: Action, record: &LiveRecord, proof: HostProof) -> Result<RecordWrite, Refusal> {
        Ok(RecordWrite::delete(self.permit(action, &record.kind, &[record])?, record, proof))
    }

    fn cname(&self) -> Option<&'a LiveRecord> {
        self.addresses.iter().copied().find(|record| record.kind == "CNAME")
    }

    /// Whether a record points at the tunnel, or would after a failover.
    fn leads_to(&self, tunnel: &TunnelName) -> bool {
        let id = tunnel.id.to_ascii_lowercase();
        let stands_by = |record: &LiveRecord, registry: &Registry| {
            let object = registry.object_of_kind(RECORD_KIND, &record.id);
            let note = registry.note(object, Note::OwnTunnel, registry.tunnel(&id));
            registry.own().is_some_and(|own| own.entries.contains(&note))
        };
        self.addresses.iter().any(|record| {
            record.tunnel().as_deref() == Some(&id)
                || self.others.registry.is_some_and(|registry| stands_by(record, registry))
        })
    }

    fn owner_records(&self) -> &[(&'a LiveRecord, OwnerRecord)] {
        self.standing.zone.route_txts(self.host)
    }

    fn own_owner_records(&self) -> impl Iterator<Item = &'a LiveRecord> {
        let own = |(_, txt): &&(&'a LiveRecord, OwnerRecord)| self.scope.is_our_name(&txt.tunnel);
        self.owner_records().iter().filter(own).map(|(record, _)| *record)
    }

    fn ownership(&self, cname: &LiveRecord) -> Option<Ownership> {
        let marked = self.own_owner_records().next().map(|txt| Ownership::Record(txt.id.clone()));
        marked.or_else(|| self.scope.has_strrl_comment(cname).then_some(Ownership::LegacyComment))
    }

    /// Whether external-dns may have pointed a route's host at the tunnel. Its TXT names contain the host's first label,
    /// whatever their prefix. A route takes such a CNAME, as it does with STRRL's ingress controller.
    fn may_be_of_external_dns(&self) -> bool {
        let mut routes = self.scope.desired_hosts.named_by.get(self.host).into_iter().flatten();
        let label = self.host.split(['*', '.']).next().unwrap_or_default();
        routes.all(|route| Watched::of(route.kind).is_some_and(|of| of.is_optional))
            && self.standing.zone.publisher_txts().any(|txt| txt.record.name.contains(label))
    }

    /// Returns the proof that kflare may manage the existing CNAME of a served host, or a description of the conflict.
    fn claim(&self, cname: &LiveRecord, adopter: Option<&RouteKey>) -> Result<HostProof, String> {
        let aim = self.scope.target_of(cname);
        let is_foreign_tunnel = cname.tunnel().is_some() && aim.is_none();
        let proof = match (self.ownership(cname), &aim) {
            (Some(ownership), _) if !is_foreign_tunnel => Some(HostProof::Owned(ownership)),
            (None, Some(CnameTarget::Ours(_))) if !self.may_be_of_external_dns() => {
                Some(HostProof::PointsAtManagedTunnel)
            }
            _ => None,
        };
        self.moving().or(proof).or_else(|| adopter.cloned().map(HostProof::Adoption)).ok_or_else(|| {
            if is_foreign_tunnel {
                "its CNAME points at a tunnel that kflare does not manage".to_owned()
            } else {
                "it has a CNAME that kflare did not create".to_owned()
            }
        })
    }

    fn serve(&self, tunnel: &TunnelName, adopter: Option<&RouteKey>) -> Result<Vec<RecordWrite>, Obstacle> {
        self.permit(Action::Serve, "CNAME", &self.addresses)?;
        let takeover = match self.others.takeovers.get(self.host.as_str()) {
            Some(Ok(takeover)) => Some(takeover),
            Some(Err(why)) if !self.is_owned() => return Err(Obstacle::Unproven(why.clone())),
            Some(Err(_)) | None => None,
        };
        let adopter = takeover.map(|takeover| takeover.route).or(adopter);
        let desired = DesiredRecord {
            kind: "CNAME",
            name: self.host.clone(),
            content: tunnel_target(&tunnel.id),
            proxied: true,
            comment: self.comment(tunnel, self.host),
            tags: self.tags(),
            other: Map::new(),
        };
        let mut writes = Vec::new();
        let proof = if let Some(cname) = self.cname() {
            let proof = self.claim(cname, adopter).map_err(Obstacle::Unproven)?;
            let points_there = cname.tunnel().as_deref() == Some(&tunnel.id.to_ascii_lowercase());
            writes.extend(self.update(cname, desired.difference(cname, points_there), &proof)?);
            proof
        } else {
            let proof = self.free(adopter).map_err(Obstacle::Unproven)?;
            // A new host gets two records, and a vector would start with room for four.
            writes.reserve_exact(2);
            for record in &self.addresses {
                writes.push(self.delete(Action::Change, record, proof.clone())?);
            }
            writes.push(RecordWrite::Create(desired));
            proof
        };
        writes.extend(self.owner_record_writes(tunnel, &proof)?);
        if let Some(Takeover { route, txts }) = takeover {
            for txt in txts {
                writes.push(self.delete(Action::Change, txt, HostProof::Adoption((*route).clone()))?);
            }
        }
        Ok(writes)
    }

    /// Returns the proof that a CNAME may be created for a host that has none, in place of its other addresses.
    fn free(&self, adopter: Option<&RouteKey>) -> Result<HostProof, String> {
        if let Some(proof) = self.moving().or_else(|| adopter.cloned().map(HostProof::Adoption)) {
            return Ok(proof);
        }
        if let Some(address) = self.addresses.first() {
            return Err(format!("it has a record of type {} that kflare did not create", address.kind));
        }
        match (self.own_owner_records().next(), self.owner_records().first()) {
            (Some(own), _) => Ok(HostProof::Owned(Ownership::Record(own.id.clone()))),
            (None, Some((_, txt))) => Err(format!(
                "its ownership TXT record names tunnel {:?}, which kflare does not manage",
                txt.tunnel
            )),
            (None, None) => Ok(HostProof::OwnerRecord),
        }
    }

    /// Returns the writes that leave the host with exactly one ownership TXT record of kflare's.
    fn owner_record_writes(
        &self,
        tunnel: &TunnelName,
        proof: &HostProof,
    ) -> Result<Vec<RecordWrite>, Refusal> {
        let hashed = self.scope.hashes_wildcards && self.host.starts_with("*.");
        let name = owner_record::name(self.host, &self.scope.zone.name, hashed);
        let content = owner_record::content(&name, self.host, &tunnel.name);
        let comment = self.unregistered_mark(tunnel).or_else(|| self.comment(tunnel, &name));
        let wanted = DesiredRecord {
            kind: "TXT",
            name,
            content,
            proxied: false,
            comment,
            tags: self.tags(),
            other: Map::new(),
        };
        let fields = |record: &LiveRecord, txt: &OwnerRecord| {
            wanted.difference(record, txt.tunnel == tunnel.name && record.name == wanted.name)
        };
        let own = |txt: &OwnerRecord| self.scope.is_our_name(&txt.tunnel);
        // Keep kflare's record that needs the fewest changes. If there is none, take over another owner's record
        // together with its CNAME.
        let best = self
            .owner_records()
            .iter()
            .min_by_key(|(record, txt)| (!own(txt), fields(record, txt).len(), record.id.clone()));
        let Some((kept, txt)) = best else { return Ok(vec![RecordWrite::Create(wanted)]) };
        let proof = if own(txt) { &HostProof::OwnerRecord } else { proof };
        let mut writes = Vec::from_iter(self.update(kept, fields(kept, txt), proof)?);
        for duplicate in self.own_owner_records().filter(|record| record.id != kept.id) {
            writes.push(self.delete(Action::Change, duplicate, HostProof::OwnerRecord)?);
        }
        Ok(writes)
    }

    /// Returns the comment by which a peer knows this cluster's tunnel although the zone has no room to register it. The host
    /// could otherwise never move back.
    fn unregistered_mark(&self, tunnel: &TunnelName) -> Option<String> {
        let registry = self.others.registry.filter(|registry| registry.is_full)?;
        let is_unknown = registry.clusters.iter().all(|cluster| !registry.has_tunnel(cluster, &tunnel.id));
        (is_unknown && registry.is_listed_by_sibling(host_object(registry, self.host)))
            .then(|| format!("{}{}", registry.unregistered_mark(&tunnel.id), registry.identity.priority))
    }

    fn delete_owner_records(&self, action: Action) -> Result<Vec<RecordWrite>, Refusal> {
        self.own_owner_records().map(|record| self.delete(action, record, HostProof::OwnerRecord)).collect()
    }

    fn let_go(&self) -> Result<Vec<RecordWrite>, Refusal> {
        let mut writes = Vec::new();
        if let Some(cname) = self.cname()
            && let (Some(ownership), Some(target)) = (self.ownership(cname), self.scope.target_of(cname))
        {
            writes.push(self.delete(Action::Delete, cname, HostProof::Unneeded(ownership, target))?);
        }
        writes.extend(self.delete_owner_records(Action::Delete)?);
        Ok(writes)
    }

    fn attributes(&self) -> Option<&RecordAttributes> {
        match self.scope.desired_hosts.hosts.get(self.host)? {
            DesiredHost::Serve { attributes, .. } => Some(attributes),
            DesiredHost::LetGo | DesiredHost::Retain | DesiredHost::Freeze => None,
        }
    }

    fn tags(&self) -> Option<BTreeSet<String>> {
        self.attributes()?.tags.clone()
    }

    fn comment(&self, tunnel: &TunnelName, name: &str) -> Option<String> {
        if let Some(own) = self.attributes().and_then(|attributes| attributes.comment.clone()) {
            return Some(truncated(own, self.scope.comment_characters_max));
        }
        let variables = Variables { tunnel_name: &tunnel.name, tunnel_id: &tunnel.id, hostname: name };
        self.scope.comments.map(|template| template.render(variables, self.scope.comment_characters_max))
    }
}
