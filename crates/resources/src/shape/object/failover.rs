//! Moves an object that points at this cluster's own tunnel between the tunnels of a pair, as `crate::failover` decides.
//!
//! A DNSRecord is judged by all rules of both tunnels, and a private route by their connections alone. A move writes only the
//! target, and the object's writer never does.

use std::collections::BTreeSet;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::request::{Method, Request};
use kinds::Reason;
use kinds::json::{put, text};
use kinds::names::routing::TUNNEL_KIND;
use kinds::table::Paging;
use model::dns::{Served, Standby};
use model::failover::{self, Connection, FailoverRule, Move, Notes, Rules, Site, Tunnel, Withdrawal};
use model::limits::{MOVE_RECHECK, POLL_INTERVAL_MAX};
use model::registry::{Cluster, Note, RegistryRequest};
use model::request::request;
use model::{
    Adoption, ApplyTask, Context, DeleteTask, Event, FieldDiff, Hold, Member, Observed, Planned, Proof,
    Snapshot, Step, Write, hold_from_fault, policy, reading_context, unusable_id,
};
use serde_json::{Value, json};

use super::reads::Reads;
use crate::ownership::registration::{self, Peers, Pointer, Serving};
use crate::shape::reading::is_idle;

const TUNNEL: &str = "/accounts/{account}/cfd_tunnel/{id}";
const CONFIGURATION: &str = "/accounts/{account}/cfd_tunnel/{id}/configurations";

/// Who sets the target of an object.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Target {
    /// Its writer, like any other field.
    Writer,
    /// A peer. This cluster leaves it as it is.
    Peer,
    /// This cluster, for this cause.
    Take(String),
}

/// What follows for a member from the tunnels.
struct Placement {
    target: Target,
    /// What this cluster should note about the object. `None` leaves its notes as they are.
    notes: Option<Vec<(Note, u64)>>,
    /// Set if a peer's tunnel gets the traffic.
    state: Option<Standby>,
}

/// Reads the tunnels of one object.
struct Sites<'s> {
    reads: Reads<'s>,
    pointer: Pointer<'s>,
}

impl<'s> Sites<'s> {
    fn of(snapshot: &'s Snapshot, member: &'s Member, context: &'s Context<'s>) -> Option<Self> {
        let live =
            member.cloudflare.live.seen().filter(|live| member.kind.id_of(live) == member.external_id())?;
        Some(Self { pointer: Pointer::of(member, live)?, reads: Reads::new(snapshot, member, context) })
    }

    fn is_read(&self) -> bool {
        self.reads.pending.is_empty() && self.reads.failed.is_none()
    }

    fn tunnel(&mut self, id: &str) -> Tunnel {
        let listed = self.reads.list(TUNNEL_KIND, None).into_iter().find(|tunnel| tunnel["id"] == id);
        let found = match listed {
            Some(listed) => listed,
            None if self.is_read() => self.reads.find(TUNNEL, id),
            None => Value::Null,
        };
        let connection = Connection::of(&found, self.reads.snapshot.deletions.began);
        let rules = if self.reads.member.kind.hooks.tenancy.reach.is_some() {
            Rules::unneeded()
        } else if connection == Connection::Deleted {
            Rules::default()
        } else {
            let answer = self.reads.find(CONFIGURATION, id);
            let list =
                FailoverRule::read_all(self.pointer.registry, id, &answer["config"]).map(|(rule, _)| rule);
            // The rules of a tunnel that is configured by a file cannot be read.
            if answer["source"] == "local" {
                Rules::unneeded()
            } else {
                Rules { list: list.collect(), namespaces: None }
            }
        };
        Tunnel { id: id.to_owned(), name: found["name"].as_str().unwrap_or(id).to_owned(), connection, rules }
    }

    fn own(&mut self) -> Site {
        let (registry, tunnel) = (self.pointer.registry, self.tunnel(self.pointer.own));
        let missing = self.pointer.noted(registry.own(), Note::MissingService);
        let notes =
            Notes { adopts: adopts(self.reads.member), has_missing_service: &|note| missing.contains(&note) };
        Site::own(registry, tunnel, &notes)
    }

    fn peer(&mut self, peer: Option<&Cluster>, id: &str) -> Site {
        let (tunnel, pointer) = (self.tunnel(id), &self.pointer);
        let missing = pointer.noted(peer, Note::MissingService);
        let adopts = !pointer.noted(peer, Note::Adoption).is_empty();
        let notes = Notes { adopts, has_missing_service: &|note| missing.contains(&note) };
        Site::of_peer(pointer.registry, (peer, pointer.object), tunnel, &notes)
    }

    /// The notes that do not depend on where the object points.
    fn own_notes(&self) -> Vec<(Note, u64)> {
        let own = (Note::OwnTunnel, self.pointer.registry.tunnel(self.pointer.own));
        [own].into_iter().chain(adopts(self.reads.member).then_some((Note::Adoption, 0))).collect()
    }

    fn place(&mut self) -> Placement {
        match self.pointer.serving() {
            Serving::Here => Placement { target: Target::Writer, notes: self.serving_notes(), state: None },
            Serving::Peer(peer) => self.place_standby(peer),
            Serving::Unknown => Placement { target: self.repairer(), notes: None, state: None },
        }
    }

    fn serving_notes(&mut self) -> Option<Vec<(Note, u64)>> {
        if self.pointer.holders().next().is_none() {
            return Some(Vec::new());
        }
        let mut notes = self.own_notes();
        let standbys = self.pointer.holders().filter_map(|peer| self.pointer.tunnel_of(peer));
        notes.extend(standbys.map(|tunnel| (Note::StandbyTunnel, tunnel)));
        if !self.pointer.noted(self.pointer.registry.own(), Note::MissingService).is_empty() {
            notes.extend(self.own().registered_missing_services().map(|note| (Note::MissingService, note)));
        }
        self.is_read().then_some(notes)
    }

    /// A target that no cluster asks for is corrected by the one that had the traffic.
    fn repairer(&self) -> Target {
        let (pointer, registry) = (&self.pointer, self.pointer.registry);
        let others = Vec::from_iter(pointer.holders().filter(|peer| pointer.tunnel_of(peer).is_some()));
        if others.iter().any(|peer| registry.is_running_partner(peer) && pointer.was_served_by(Some(peer))) {
            Target::Peer
        } else if !others.is_empty() && pointer.was_served_by(registry.own()) {
            Target::Take("it pointed at no cluster's tunnel".to_owned())
        } else {
            Target::Writer
        }
    }

    fn place_standby(&mut self, peer: Option<&Cluster>) -> Placement {
        let (registry, at) = (self.pointer.registry, self.pointer.at.clone());
        let (serving, mut standby) = (self.peer(peer, &at), self.own());
        let noted = self.pointer.noted(registry.own(), Note::MissingLogin);
        let mut notes = self.own_notes();
        notes.push((Note::ServingTunnel, registry.tunnel(&at)));
        if !self.is_read() {
            notes.extend(noted.into_iter().map(|note| (Note::MissingLogin, note)));
            return Placement { target: Target::Peer, notes: Some(notes), state: None };
        }
        // The rules belong to another resource, so kflare cannot keep them closed when the host is withdrawn.
        let missing_logins = standby.tunnel.rules.missing_logins(&serving.tunnel.rules, registry, &noted);
        standby.has_missing_login = !missing_logins.is_empty();
        notes.extend(missing_logins.into_iter().map(|note| (Note::MissingLogin, note)));
        let why = failover::reason_to_move(&serving, &standby, registry.identity.fails_over);
        if why.is_some() {
            notes.extend(
                standby
                    .missing_services_beyond(&serving)
                    .into_iter()
                    .map(|note| (Note::MissingService, note)),
            );
        }
        // A running holder would write the target back unless both clusters know each other's tunnel.
        let is_registered =
            self.pointer.noted(registry.own(), Note::OwnTunnel) == [registry.tunnel(self.pointer.own)];
        let is_unaware = peer.is_some_and(|peer| {
            peer.manages(self.pointer.object)
                && registry.is_running_partner(peer)
                && self.pointer.tunnel_of(peer).is_none()
        });
        let target = match why {
            Some(why) if is_registered && (!is_unaware || serving.is_down()) => Target::Take(why.cause()),
            _ => Target::Peer,
        };
        Placement {
            target,
            notes: Some(notes),
            state: Some(failover::standby_state(registry, &serving, &standby)),
        }
    }

    /// Decides about the object of a deleted member that points at this cluster's tunnel. Returns the standby that gets it, or
    /// else whether the peers protect it.
    fn withdraw(&mut self) -> Result<Site, Peers> {
        let (registry, holders) = (self.pointer.registry, Vec::from_iter(self.pointer.holders()));
        let tunnels: Option<Vec<u64>> = holders.iter().map(|peer| self.pointer.tunnel_of(peer)).collect();
        let (Serving::Here, Some(tunnels), false) = (self.pointer.serving(), tunnels, holders.is_empty())
        else {
            return Err(Peers::Protect);
        };
        let listed = self.reads.list(TUNNEL_KIND, None);
        let mut serving = self.own();
        serving.has_given_up = true;
        let mut standbys = Vec::new();
        for (peer, tunnel) in holders.into_iter().zip(tunnels) {
            let id = listed.iter().map(|listed| text(listed, "id")).find(|id| registry.tunnel(id) == tunnel);
            let Some(id) = id else { continue };
            let mut standby = self.peer(Some(peer), id);
            standby.has_missing_login = !self.pointer.noted(Some(peer), Note::MissingLogin).is_empty();
            standbys.push(standby);
        }
        let is_ready =
            |standby: &Site| failover::reason_to_move(&serving, standby, false) == Some(Move::GivenUp);
        match standbys.iter().position(is_ready) {
            Some(position) => Ok(standbys.swap_remove(position)),
            None if failover::withdrawal(&serving, &standbys) == Withdrawal::Delete => {
                Err(Peers::CannotServe)
            }
            None if standbys.iter().any(|standby| standby.tunnel.connection == Connection::Down) => {
                Err(Peers::Undecided)
            }
            None => Err(Peers::Protect),
        }
    }

    /// Plans the write that points the object at the tunnel with this ID.
    fn point_at(&self, tunnel: &str, cause: String) -> Result<Step, Hold> {
        let (Reads { member, context, .. }, field) = (&self.reads, self.pointer.field);
        let external = member.external_id().unwrap_or_default();
        let from = member
            .cloudflare
            .live
            .seen()
            .and_then(|live| live.pointer(field.wire))
            .cloned()
            .unwrap_or_default();
        let to =
            json!(from.as_str().unwrap_or_default().to_ascii_lowercase().replace(&self.pointer.at, tunnel));
        let mut body = json!({});
        put(&mut body, field.wire, to.clone());
        let call = request(Method::Patch, member.kind.routes.item, context, external)
            .ok_or_else(|| unusable_id(external))?;
        let planned = Planned {
            write: Write::Update(external.to_owned(), body.clone()),
            call: call.body(body),
            batchable: true,
            why: vec![FieldDiff { field: field.name, from, to }],
            proof: Proof::Failover(cause),
        };
        Ok(Step::Cloudflare(context.cred.clone(), vec![planned]))
    }
}

fn adopts(member: &Member) -> bool {
    policy::adoption(&member.object).is_ok_and(|policy| policy != Adoption::Never)
}

/// Returns the reads that the member's placement waits for.
pub(super) fn pending(snapshot: &Snapshot, member: &Member) -> Vec<(Request, Option<Paging>)> {
    if member.kind.tunnel_target().is_none() || member.registry.is_none() || is_idle(snapshot, member) {
        return Vec::new();
    }
    let Ok(context) = reading_context(member) else { return Vec::new() };
    let Some(mut sites) = Sites::of(snapshot, member, &context) else { return Vec::new() };
    if member.is_in_teardown() {
        drop(sites.withdraw());
    } else {
        sites.place();
    }
    sites.reads.pending
}

/// What the placement of an object means for its update.
pub(super) enum Update {
    /// The tunnels must be read first.
    Reading,
    /// The differences are written as usual.
    Fields,
    /// This cluster writes only the target, for this cause, even if it is a standby.
    Move(String),
}

/// Removes the differences that this cluster may not write now.
pub(super) fn select(task: &ApplyTask<'_>, diffs: &mut Vec<FieldDiff>) -> Update {
    let Some(mut sites) = Sites::of(task.snapshot, task.member, task.context) else { return Update::Fields };
    let (placement, field) = (sites.place(), sites.pointer.field.name);
    match placement.target {
        _ if !sites.reads.pending.is_empty() && sites.reads.failed.is_none() => Update::Reading,
        Target::Writer => Update::Fields,
        Target::Take(cause) if !task.member.object.is_deleting() => {
            diffs.retain(|diff| diff.field == field);
            Update::Move(cause)
        }
        Target::Peer | Target::Take(_) => {
            diffs.retain(|diff| diff.field != field);
            Update::Fields
        }
    }
}

/// Returns the change to the member's notes that must precede this step.
pub(crate) fn notes(task: &ApplyTask<'_>, step: &Result<Step, Hold>) -> RegistryRequest {
    let is_used = matches!(step, Ok(Step::Done | Step::Cloudflare(..)));
    let sites = is_used.then(|| Sites::of(task.snapshot, task.member, task.context)).flatten();
    let Some(mut sites) = sites else { return RegistryRequest::default() };
    let Some(notes) = sites.place().notes else { return RegistryRequest::default() };
    let Pointer { registry, object, .. } = sites.pointer;
    let wanted =
        BTreeSet::from_iter(notes.into_iter().map(|(note, value)| registry.note(object, note, value)));
    let listed = BTreeSet::from_iter(registry.own_entries_for(registry.target_notes(object)).copied());
    RegistryRequest {
        add: wanted.difference(&listed).copied().collect(),
        remove: listed.difference(&wanted).copied().collect(),
        ..RegistryRequest::default()
    }
}

/// Like [`registration::before_deletion`], but first gives the object to a standby that is ready. A peer that cannot serve it
/// does not keep it from being deleted.
pub(crate) fn before_deletion(
    task: &DeleteTask<'_>,
    context: Option<&Context<'_>>,
) -> Result<Option<Step>, Hold> {
    let member = task.member;
    let is_due = member.progress.registry.is_fresh
        && member.progress.registry.moved_because.is_none()
        && Pointer::has_peer_tunnel(member);
    let Some(context) = context.filter(|_| is_due) else {
        return registration::before_deletion(member, Peers::Protect);
    };
    match &member.cloudflare.live {
        Observed::Unread => return Ok(Some(Step::Reading)),
        Observed::Failed(fault) => {
            return Err(hold_from_fault(member, fault, "read the object before deleting it"));
        }
        Observed::Seen(..) | Observed::Absent(_) => {}
    }
    // A label alone proves nothing about the object, so it moves none.
    let sites =
        Sites::of(task.snapshot, member, context).filter(|_| member.recorded_id() == member.external_id());
    let Some(mut sites) = sites else { return registration::before_deletion(member, Peers::Protect) };
    match sites.withdraw() {
        _ if let Some(hold) = sites.reads.failed.take() => Err(hold),
        _ if !sites.reads.pending.is_empty() => Ok(Some(Step::Reading)),
        Ok(standby) => sites.point_at(&standby.tunnel.id, Move::GivenUp.cause()).map(Some),
        Err(peers) => registration::before_deletion(member, peers),
    }
}

/// Says where the object of a member that is in sync is served, if a peer's tunnel gets its traffic.
pub(crate) fn state(snapshot: &Snapshot, member: &Member) -> Option<Standby> {
    member.kind.tunnel_target()?;
    let context = reading_context(member).ok()?;
    let mut sites = Sites::of(snapshot, member, &context)?;
    let Serving::Peer(peer) = sites.pointer.serving() else { return None };
    let state = sites.place_standby(peer).state.or_else(|| {
        let text = format!("is served by another cluster, and kflare {}", sites.reads.failed?.message);
        Some(Standby::new(Reason::StandbyNotReady, text))
    })?;
    // The failing rules of a tunnel may be those of other hosts.
    let served =
        if state.served == Served::Nowhere(Reason::TunnelDown) { state.served } else { Served::Elsewhere };
    Some(Standby { served, text: format!("it {}", state.text), ..state })
}

/// Returns when a standby looks at the rules again. A change of a tunnel's connection or of the registry queues it sooner, but
/// a peer registers a change before it writes it.
pub(crate) fn recheck(member: &Member, state: &Standby) -> Duration {
    if member.class == Class::Drift && state.served == Served::Elsewhere {
        POLL_INTERVAL_MAX
    } else {
        MOVE_RECHECK
    }
}

/// Returns the Event for a move in this reconcile.
pub(crate) fn event(member: &Member) -> Option<Event> {
    let note = format!(
        "it has moved to this cluster's tunnel, because {}",
        member.progress.registry.moved_because.as_ref()?
    );
    Some(Event { normal: true, reason: Reason::HostMoved, note, finding: None })
}
