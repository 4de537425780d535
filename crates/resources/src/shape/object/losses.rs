//! Finds what a deletion would destroy or break besides the resource's own object: the objects inside it, the parts
//! that were added outside kflare, and the objects that use it.
//!
//! A guarded deletion waits for these losses, and `kflare plan` prints them. Every deletion waits for those that
//! another cluster holds.

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request};
use kinds::table::{Paging, Parents};
use kinds::{Kind, Reason, names};
use model::request::request;
use model::secret_content::title_of_other;
use model::{
    Context, DeleteTask, DeletionState, Hold, Member, Observed, Obstacle, ReadFault, ReadResponse, Snapshot,
    Step, Write, is_guarded, is_id_of, limits, next_poll_delay, policy, reading_context, registry, shortened,
    unexpected_response,
};
use serde_json::Value;

use super::doomed::object_to_delete;
use super::lost::{Losses, Lost, failed_reads, is_refusal, objection};
use super::mentions::Mentions;
use super::{left_behind, opening, protected_data};
use crate::ownership::registration;
use crate::shape::inventory::{ObjectList, ensure_permitted};

/// Collects the losses from the responses that have arrived.
struct Search<'s> {
    state: &'s DeletionState,
    member: &'s Member,
    context: &'s Context<'s>,
    external: &'s str,
    losses: Losses,
}

/// Returns what deleting the member's object `external` affects. Its users cost a read for each Worker, so they are
/// optional.
fn find(
    state: &DeletionState,
    member: &Member,
    context: &Context<'_>,
    external: &str,
    with_users: bool,
) -> Losses {
    let live = if member.cloudflare.recorded == Observed::Unread {
        &member.cloudflare.live
    } else {
        &member.cloudflare.recorded
    };
    // A deletion gets past a failed read of such an object only to repeat a delete that had passed the guards.
    if member.kind.is_seen_first() && live.seen().is_none() {
        return Losses::default();
    }
    let mut search = Search { state, member, context, external, losses: Losses::default() };
    search.add_children();
    live.seen().into_iter().for_each(|live| search.add_parts(live));
    search.add_followers();
    if with_users {
        search.add_users();
        search.add_referrers();
        search.add_opened();
        search.add_users_in_zones(live.seen().unwrap_or(&Value::Null));
    } else if registration::has_other_clusters(member) {
        let known = search.losses.unread.len();
        search.add_users_in_zones(live.seen().unwrap_or(&Value::Null));
        search.skip_refusals(known);
    }
    search.losses.objects.sort();
    search.losses
}

impl<'s> Search<'s> {
    fn response(&mut self, kind: &Kind, read: Option<(Request, Option<Paging>)>) -> Option<ReadResponse> {
        self.stored(kind, read).cloned()
    }

    fn stored(&mut self, kind: &Kind, read: Option<(Request, Option<Paging>)>) -> Option<&'s ReadResponse> {
        let Some(read) = read else {
            self.losses.unread.push((kind.name, unexpected_response()));
            return None;
        };
        let response = self.state.responses.get(&(self.context.cred.clone(), read.0.to_string()));
        // The kinds of one phase ask for the same read.
        if response.is_none() && !self.losses.pending.contains(&read) {
            self.losses.pending.push(read);
        }
        response
    }

    fn list(&mut self, list: &ObjectList) -> Vec<Value> {
        self.list_mentioning(list, &Mentions::default())
    }

    fn list_mentioning(&mut self, list: &ObjectList, mentions: &Mentions) -> Vec<Value> {
        let Some(response) = self.stored(list.kind, list.request()) else { return Vec::new() };
        let is_hidden = || {
            list.permission_probe().is_some()
                && list.objects(response.clone()).is_ok_and(|all| all.is_empty())
        };
        match list.objects(mentions.narrow(response)) {
            Ok(objects) if objects.is_empty() && is_hidden() => self.probe_permission(list),
            Ok(objects) => return objects,
            Err(fault) => self.add_unread(list.kind, fault),
        }
        Vec::new()
    }

    /// Finds out whether a list is empty only because it hides its objects from the token.
    fn probe_permission(&mut self, list: &ObjectList) {
        let Some(probe) = list.permission_probe() else { return };
        let known = self.losses.unread.len();
        if let Some(Err(fault)) = self.response(list.kind, Some((probe, None))).map(ensure_permitted) {
            self.add_unread(list.kind, fault);
        }
        self.skip_refusals(known);
    }

    fn add_unread(&mut self, kind: &Kind, fault: ReadFault) {
        if !matches!(&fault, ReadFault::Api(error) if error.lacks_product()) {
            self.losses.unread.push((kind.name, fault));
        }
    }

    /// Returns the settings of an uploaded object.
    fn settings(&mut self, kind: &Kind, id: &str) -> Option<Value> {
        let context = Context { headers: Vec::new(), ..self.context.clone() };
        let read =
            request(Method::Get, kind.content_routes()?.settings, &context, id).map(|call| (call, None));
        let fault = match self.response(kind, read)? {
            ReadResponse::One(settings) if settings.is_object() => return Some(settings),
            ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => {
                return None;
            }
            ReadResponse::Failed(fault) => fault,
            _ => unexpected_response(),
        };
        self.losses.unread.push((kind.name, fault));
        None
    }

    /// Returns the switches for a Worker's addresses at `workers.dev`, if they could be read.
    fn switches(&mut self, worker: &str) -> Option<Value> {
        let (kind, account) = (kinds::kind(names::routing::WORKER_KIND)?, self.context.account);
        let path = kind.field(names::routing::WORKERS_DEV)?.separate_call()?.path;
        let read = Request::new(Method::Get, path, &[account, worker]).ok().map(|call| (call, None));
        match self.response(kind, read)? {
            ReadResponse::One(switches) => Some(switches),
            ReadResponse::Many { .. } | ReadResponse::Failed(_) => None,
        }
    }

    fn add(&mut self, kind: &Kind, object: &Value) {
        let id = kind.id_of(object).unwrap_or_default().to_owned();
        // A document always exists, and has no description while it is empty.
        let name = if kind.traits().is_part_of_parent {
            (kind.hooks.adoption.described)(object)
        } else {
            Some(title_of_other(self.member, kind, object))
        };
        let is_written =
            |id: &str| self.state.simulated.as_ref().is_some_and(|simulated| simulated.contains(id));
        if !is_written(&id) && !(kind.hooks.deletion.made_by)(object).is_some_and(is_written) {
            self.losses.objects.extend(name.map(|name| Lost { kind: kind.name, name, id }));
            self.add_holder(kind, object, self.external);
        }
    }

    /// Skips the reads that failed for lack of a permission, except among the first `known` failures.
    fn skip_refusals(&mut self, known: usize) {
        let Losses { unread, skipped, .. } = &mut self.losses;
        skipped.extend(unread.extract_if(known.., |(_, fault)| is_refusal(fault)));
    }

    fn add_holder(&mut self, kind: &Kind, object: &Value, parent: &str) {
        let settings = (kind.hooks.deletion.setting_of)(object).and_then(kinds::kind);
        let (holder, id) = settings.map_or((kind, kind.id_of(object).unwrap_or_default()), |it| (it, parent));
        if let Some(other) = registration::holder_of_affected(self.member, holder, id) {
            let name = shortened(&title_of_other(self.member, kind, object), limits::LOST_NAME_BYTES_MAX);
            self.losses.is_held_by_peer |= registration::is_live_peer(self.member, other);
            self.losses.held.get_or_insert_with(|| {
                format!("{} {name}, which {other} holds; {}", kind.name, other.how_to_forget())
            });
        }
    }

    fn add_children(&mut self) {
        let (context, mut implied) = (self.context, Vec::new());
        for list in ObjectList::below(self.member.kind, context.account, self.external) {
            let kind = list.kind;
            for object in self.list(&list.inheriting(context.headers.iter().copied())) {
                if kind.covers(&object) {
                    self.add(kind, &object);
                } else if (kind.hooks.adoption.ignores)(&object)
                    && !(kind.hooks.tenancy.dns_name)(&object)
                        .is_some_and(|(name, _)| registry::is_reserved(name))
                {
                    implied.push((kind, object));
                }
            }
        }
        // If the email rules cannot be read, the records of Email Routing are the only sign that there may be some.
        if self.losses.unread.iter().filter_map(|(name, _)| kinds::kind(name)).any(|kind| kind.allows_no_gap)
        {
            implied.iter().for_each(|(kind, object)| self.add(kind, object));
        }
    }

    fn add_parts(&mut self, live: &Value) {
        let Member { kind, object: resource, .. } = self.member;
        for (attached, object) in (kind.hooks.deletion.attached)(live) {
            kinds::kind(attached).into_iter().for_each(|attached| self.add(attached, &object));
        }
        let mut whole = live.clone();
        super::predict::replace(&mut whole, &self.settings(kind, self.external).unwrap_or_default());
        let parts = (kind.hooks.deletion.unmanaged)(resource, &whole);
        self.losses.objects.extend(parts.into_iter().map(Lost::part));
    }

    /// Adds the objects that name this one and are deleted with it, for the kinds that one list of the account covers.
    fn add_followers(&mut self) {
        let (name, external) = (self.member.kind.name, self.external);
        for kind in kinds::KINDS.iter().filter(|kind| !kind.routes.collection.contains("{parent}")) {
            let reference = kind.named_reference().filter(|it| it.kind == name && !it.blocks_deletion);
            let Some(field) = reference.and_then(|it| kind.field(it.field)) else { continue };
            let call = request(Method::Get, kind.routes.collection, self.context, "");
            let follows = |object: &Value| object.pointer(field.wire).is_some_and(|it| it == external);
            match self.response(kind, call.map(|call| (call, kind.routes.list))) {
                Some(ReadResponse::Many { items, .. }) => {
                    items.iter().filter(follows).for_each(|it| self.add(kind, &it))
                }
                Some(ReadResponse::Failed(fault)) => self.losses.unread.push((kind.name, fault)),
                Some(ReadResponse::One(_)) => self.losses.unread.push((kind.name, unexpected_response())),
                None => {}
            }
        }
    }

    /// Adds the objects that refer to this one by its ID, except those for which Cloudflare itself refuses to delete it.
    fn add_referrers(&mut self) {
        let (kind, account) = (self.member.kind, self.context.account);
        let is_refused_in_use = kind.errors.iter().any(|rule| rule.reason == Reason::InUse);
        // A pool has a tunnel's ID in an address, also if its spec has only the name.
        let can_refer = |other: &&&Kind| {
            let has_origins = other.balancing.is_some();
            other.references.iter().any(|reference| {
                let needs_target = (reference.by_id.is_some() || has_origins) && !is_refused_in_use;
                reference.kind == kind.name && !reference.parent && (reference.guards_target || needs_target)
            })
        };
        for list in
            kinds::KINDS.iter().filter(can_refer).flat_map(|other| ObjectList::all(other, account, account))
        {
            for other in self.list(&list) {
                let id = list.kind.id_of(&other).unwrap_or_default();
                if !self.is_written(id)
                    && (list.kind.hooks.conversion.canonical)(&other, &Parents::new())
                        .to_string()
                        .contains(self.external)
                {
                    let name = format!("{} {}", list.kind.name, list.kind.title(&other));
                    self.losses.referrers.push(shortened(&name, limits::LOST_NAME_BYTES_MAX));
                }
            }
        }
    }

    /// Whether a dry run has already changed or deleted a listed object.
    fn is_written(&self, id: &str) -> bool {
        self.state.simulated.as_ref().is_some_and(|written| written.contains(id))
    }

    /// Adds the objects that use this one from any zone of the account.
    fn add_users_in_zones(&mut self, live: &Value) {
        let (Member { kind, object: resource, .. }, account) = (self.member, self.context.account);
        let Some(user) = (kind.hooks.deletion.used_in_zones_by)(live).and_then(kinds::kind) else { return };
        let Some(zones) = user.parent().and_then(|it| kinds::kind(it.kind)) else { return };
        let lists = ObjectList::all(zones, account, account);
        for zone in Vec::from_iter(lists.iter().flat_map(|list| self.list(list))) {
            for list in ObjectList::all(user, account, zones.id_of(&zone).unwrap_or_default()) {
                for object in self.list(&list) {
                    let is_written = user.id_of(&object).is_some_and(|id| self.is_written(id));
                    if !is_written && (user.hooks.deletion.binds)(&object, kind.name, resource, self.external)
                    {
                        let name = format!("{} in {}", user.title(&object), zones.title(&zone));
                        self.add_holder(user, &object, zones.id_of(&zone).unwrap_or_default());
                        self.losses.referrers.push(shortened(&name, limits::LOST_NAME_BYTES_MAX));
                    }
                }
            }
        }
    }

    fn add_opened(&mut self) {
        let (Member { kind, object: resource, .. }, account) = (self.member, self.context.account);
        let Some(opens) = kind.hooks.exposure.opens else { return };
        let known = self.losses.unread.len();
        let opened = opens(resource, &mut |kind, parent, names| {
            if let (names::routing::WORKER_KIND, Some(worker)) = (kind, parent) {
                return Vec::from_iter(self.switches(worker));
            }
            let lists =
                kinds::kind(kind).map(|kind| ObjectList::all(kind, account, parent.unwrap_or(account)));
            let (mentions, mut objects) = (Mentions::of(names), Vec::new());
            for list in lists.into_iter().flatten() {
                let (kind, mut found) = (list.kind, self.list_mentioning(&list, &mentions));
                // The records that show who has left one behind do not mention what it points at.
                if self.member.kind.ignores_left_records
                    && found.iter().any(|record| {
                        record["type"] == "CNAME" && !self.is_written(kinds::json::text(record, "id"))
                    })
                {
                    found = self.list(&list);
                }
                let stays = |it: &Value| {
                    kind.traits().is_part_of_parent || !kind.id_of(it).is_some_and(|id| self.is_written(id))
                };
                let found = Vec::from_iter(found.into_iter().filter(stays));
                objects.extend(left_behind::without(self.state, self.member, (kind, parent), found));
            }
            if kind == names::routing::CONFIGURATION_KIND && !objects.is_empty() {
                objects.extend(
                    parent
                        .and_then(|tunnel| opening::next_rules(self.member, tunnel))
                        .map(|rules| mentions.configuration(rules)),
                );
            }
            objects
        });
        // A token often sees zones whose records it may not read.
        self.skip_refusals(known);
        let problem = opening::problem(self.member, &opened);
        self.losses.opened = problem.map(|why| shortened(&why, limits::NOTE_BYTES_MAX));
        self.losses.is_of_deleted_route = opening::is_of_deleted_route(self.member, &opened);
        self.losses.unseen_hosts = opened.unseen_hosts;
    }

    fn add_users(&mut self) {
        let (Member { kind, object: resource, .. }, account) = (self.member, self.context.account);
        // Cloudflare refuses to delete a bound Worker, but by then its entries would be gone.
        let has_entries = super::entries::lists(self.member).next().is_some();
        let can_bind = |user: &&&Kind| {
            user.traits().has_bindings
                && (has_entries || user.references.iter().any(|it| it.kind == kind.name))
        };
        for list in
            kinds::KINDS.iter().filter(can_bind).flat_map(|user| ObjectList::all(user, account, account))
        {
            for user in self.list(&list) {
                let id = list.kind.id_of(&user).unwrap_or_default();
                let is_other = (list.kind.name, id) != (kind.name, self.external);
                let (word, settings) = match list.kind.content_routes() {
                    Some(_) => ("Worker", self.settings(list.kind, id).filter(|_| is_other)),
                    None => (list.kind.name, (!self.is_written(id)).then(|| user.clone())),
                };
                if settings.is_some_and(|it| {
                    (list.kind.hooks.deletion.binds)(&it, kind.name, resource, self.external)
                }) {
                    self.losses.users.push(format!("{word} {id}"));
                }
            }
        }
    }
}

/// Returns what deleting the member's object affects, or what its update would open. The losses of an unguarded deletion
/// matter only to a dry run and to other clusters.
#[must_use]
pub fn losses(snapshot: &Snapshot, member: &Member) -> Losses {
    if opening::is_guarded_edit(member)
        && let (Ok(context), Some(external)) = (reading_context(member), member.recorded_id())
    {
        let (state, losses) = (&snapshot.deletions, Losses::default());
        let mut search = Search { state, member, context: &context, external, losses };
        search.add_opened();
        return search.losses;
    }
    let is_wanted = member.object.is_deleting()
        && (is_guarded(member)
            || snapshot.deletions.simulated.is_some()
            || registration::has_other_clusters(member));
    let search = || {
        let (context, external) = (reading_context(member).ok()?, object_to_delete(member)?);
        Some(find(&snapshot.deletions, member, &context, &external, is_guarded(member)))
    };
    is_wanted.then(search).flatten().unwrap_or_default()
}

/// Returns what a write destroys, and what its guards could not check. The write must not have been absorbed yet.
#[must_use]
pub fn of_write(snapshot: &Snapshot, member: &Member, write: &Write) -> Losses {
    match write {
        Write::Delete(_) => {
            let (is_empty, mut losses) =
                (protected_data::is_empty(snapshot, member), losses(snapshot, member));
            if !is_empty {
                losses.objects.extend(protected_data::unmanaged_entries(member));
            }
            Losses { is_empty, ..losses }
        }
        Write::Update(_, body) => {
            let objects = (member.kind.upload_hooks().destroys)(body).into_iter().map(Lost::part).collect();
            let Losses { skipped, unseen_hosts, .. } =
                if opening::is_guarded_edit(member) { losses(snapshot, member) } else { Losses::default() };
            Losses { objects, skipped, unseen_hosts, ..Losses::default() }
        }
        _ => Losses::default(),
    }
}

/// Returns the ID of the member's object if its deletion waits for its data, or for others that use or want it. The
/// object must be read to see whether anything is left to guard.
pub(crate) fn guarded_for_others<'m>(snapshot: &Snapshot, member: &'m Member) -> Option<&'m str> {
    let is_used = || {
        let losses = losses(snapshot, member);
        !(losses.users.is_empty() && losses.referrers.is_empty() && losses.opened.is_none())
    };
    member.recorded_id().filter(|external| {
        (!member.users.wanted_by_unready.is_empty()
            || member.is_wanted_balancer()
            || member.users.host_successor.is_some()
            || policy::protected(member).is_some()
            || !snapshot.deletions.responses.is_empty() && is_used())
            && is_guarded(member)
            && member.kind.hands_over()
            && member.users.tenants.is_empty()
            && member.external_id() == Some(external)
            && is_id_of(member.kind, external)
            && member.object.annotation(names::CREATING).is_none()
    })
}

/// Fails if the delete would, or might, destroy or break something else. Returns a step if that must be read first.
pub(crate) fn ensure_nothing_else_is_lost(task: &DeleteTask<'_>) -> Result<Option<Step>, Hold> {
    let DeleteTask { snapshot, member, now, .. } = *task;
    let mut losses = losses(snapshot, member);
    losses
        .objects
        .retain(|lost| !member.users.followers.iter().any(|follower| restores(snapshot, follower, &lost.id)));
    if !losses.pending.is_empty() {
        return Ok(Some(Step::Reading));
    }
    let objection = match &losses.held {
        Some(held) => Some(Hold::new(Reason::InUse, format!("the deletion would destroy or break {held}"))),
        None if is_guarded(member) => objection(member.kind, &losses),
        // The policy `delete` is the way past a list that the token may not read.
        None if registration::has_other_clusters(member) => {
            failed_reads(member.kind, &losses).find(|hold| hold.reason != Reason::InUse)
        }
        None => None,
    };
    let with_advice = |hold: Hold| {
        let can_be_forced = losses.held.is_none()
            && (hold.reason == Reason::InUse || !registration::has_other_clusters(member));
        let policy = names::DELETION_POLICY;
        let or_force =
            if can_be_forced { &format!(", or with {policy}: delete to delete it anyway") } else { "" };
        let message = format!(
            "{}; annotate the {} with {policy}: retain to keep everything in Cloudflare{or_force}",
            hold.message, member.kind.name
        );
        Hold { message, obstacle: Obstacle::temporary_if(losses.is_held_by_peer), ..hold }
    };
    let mut hold = match objection.map(with_advice).map_or_else(|| protected_data::ensure_empty(task), Err) {
        Ok(step) => return Ok(step),
        Err(hold) => hold,
    };
    if hold.reason == Reason::InUse && hold.retry_after.is_none() {
        let reads = u32::try_from(snapshot.deletions.responses.len()).unwrap_or(u32::MAX);
        hold.retry_after =
            Some(next_poll_delay(&member.object, now).max(limits::GUARD_PAUSE_PER_READ * reads));
    }
    Err(hold)
}

/// Whether a resource manages the object without protecting it, and recreates it once that is possible.
fn restores(snapshot: &Snapshot, member: &Member, external: &str) -> bool {
    member.external_id() == Some(external)
        && policy::retains_object(member, snapshot.deletion_default) == Ok(false)
        && !(policy::is_observed(member) || policy::is_paused(&member.object))
}
