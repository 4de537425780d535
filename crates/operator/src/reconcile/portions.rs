//! Loads the resources of a large unit, such as all DNSRecords of a zone, in chunks (portions) to limit memory use.
//!
//! The list of Cloudflare objects is read once and compared with each portion. Resources that are in sync, usually
//! nearly all, are dropped from the snapshot immediately, so a drift check of 10,000 records never holds them all.
//! The others go through the rest of the reconcile in passes of about one batch. Their responses update the list.
//! Resources with large specs, such as logins with a thousand addresses, make both the portions and the passes smaller.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::table::Grouping;
use kinds::{Key, Reason};
use model::{MemberId, Read, ReadResponse, ReadTarget, UnitKey};
use resources::List;
use tokio::time::Instant;

use super::{Reconcile, settle, token_verdict};
use crate::config::Portions;
use crate::limits::{BACKLOG_TURN, LIST_AGE_MAX, PASS_OBJECTS_MAX, PORTION_MIN};
use crate::queue::{Due, Requeue, Slice, triggers};
use crate::reconcile::{age, gather};

/// The list of Cloudflare objects that all members of a unit share. It is read once, for the first portion.
pub(super) enum Shared {
    Listed(List, Read),
    /// The read failed. The failure applies to every member, so it is recorded after a pass's portions are loaded.
    Failed(Read, ReadResponse, Timestamp),
    /// A write may have changed the list in an unknown way.
    Outdated,
}

type Members<'s> = [(&'s MemberId, &'s Due)];

impl Reconcile<'_> {
    /// Reconciles the slice pass by pass. The members of the last pass stay in the snapshot, to be reported.
    pub(super) async fn passes(&mut self) {
        let (due, began) = (self.by_priority(self.slice), Instant::now());
        let detached = self.context.shared.lock().queue.detached_from(&self.slice.unit);
        let mut rest = self.gather(&due).await;
        self.has_backlog = !rest.is_empty();
        self.add_detached_rules(detached);
        Box::pin(self.publish()).await;
        self.rounds().await;
        while !rest.is_empty() && self.may_go_on(began) {
            let unstarted =
                self.snapshot.members.iter().filter(|(_, it)| resources::shape::is_about_to_create(it));
            let (unstarted, reported) =
                (BTreeSet::from_iter(unstarted.map(|(id, _)| id.clone())), self.left.len());
            self.report().await;
            // Creates that did not fit into the batch must not lose their key or the quota to younger resources.
            if self.left[reported..]
                .iter()
                .any(|(id, next)| matches!(next, Requeue::Now(_)) && unstarted.contains(id))
            {
                break;
            }
            // A rotated token takes effect with the next pass.
            self.tokens.clear();
            self.guard_reads.clear();
            gather::next_pass(&mut self.snapshot, (self.context.clock)());
            rest = self.gather(rest).await;
            let members = self.snapshot.members.len();
            self.snapshot.quota_room = self.snapshot.quota_room.and_then(|room| room.checked_sub(members));
            self.rounds().await;
        }
        self.list = None;
        self.defer(rest);
    }

    fn may_go_on(&self, began: Instant) -> bool {
        let state = self.context.shared.lock();
        let limit = if state.queue.is_awaited(&self.slice.unit) { BACKLOG_TURN } else { LIST_AGE_MAX };
        // The other half of the timeout is for the pass itself.
        began.elapsed() < limit.min(self.context.reconcile_timeout / 2)
            && !state.is_stopping
            && !state.queue.has_urgent(&self.slice.unit)
            && !matches!(self.list, Some(Shared::Outdated))
    }

    /// Fills the snapshot with the members of one pass, except those that turn out to be in sync. Returns the rest.
    async fn gather<'d, 's>(&mut self, mut due: &'d Members<'s>) -> &'d Members<'s> {
        let Portions { size, open: most } = self.context.portions;
        let is_divisible = matches!(self.slice.unit, UnitKey::Children { kind, .. }
            if kinds::kind(kind).is_some_and(|kind| kind.grouping == Grouping::ParentList));
        let (most, mut open) = (if is_divisible { most } else { usize::MAX }, Vec::new());
        let mut room = if is_divisible { PASS_OBJECTS_MAX } else { usize::MAX };
        while !due.is_empty() && open.len() < most {
            let count = (most - open.len()).max(PORTION_MIN).min(size).max(1);
            let count = self.count_fitting(due.iter().take(count).map(|(id, _)| *id), room).0;
            if count == 0 && !open.is_empty() {
                break;
            }
            let portion;
            (portion, due) = due.split_at(count.max(1));
            let portion = self.without_moved(portion);
            self.load_portion(&portion, self.slice).await;
            if self.list.is_none() && open.is_empty() && !due.is_empty() {
                self.list = self.shared_list().await;
            }
            if let Some(Shared::Listed(list, read)) = &self.list {
                list.show(&mut self.snapshot);
                gather::renew_claims(&self.context.shared.lock().cache, &mut self.snapshot);
                token_verdict::note_read(&mut self.snapshot, read);
                self.drop_in_sync();
            }
            room = self.count_fitting(self.snapshot.members.keys(), room).1;
            open.extend(std::mem::take(&mut self.snapshot.members));
        }
        self.snapshot.members = open.into_iter().collect();
        match &self.list {
            Some(Shared::Listed(..)) => {
                gather::renew_claims(&self.context.shared.lock().cache, &mut self.snapshot)
            }
            Some(Shared::Failed(read, answer, began)) => self.fold(&read.clone(), answer.clone(), *began),
            Some(Shared::Outdated) | None => {}
        }
        self.list.take_if(|_| due.is_empty());
        due
    }

    /// Returns how many of these members have `room` for the JSON objects of their specs, and the room that then remains.
    fn count_fitting<'m>(
        &self,
        members: impl Iterator<Item = &'m MemberId>,
        mut room: usize,
    ) -> (usize, usize) {
        let (state, mut count) = (self.context.shared.lock(), 0);
        for member in members {
            let Some(left) = room.checked_sub(state.cache.weight(member)) else { return (count, 0) };
            (count, room) = (count + 1, left);
        }
        (count, room)
    }

    /// Defers the members whose parent has got another object during an earlier pass, because the list is not theirs.
    fn without_moved<'s>(&mut self, portion: &Members<'s>) -> Vec<(&'s MemberId, &'s Due)> {
        let state = self.context.shared.lock();
        let has_moved = |id| self.has_backlog && triggers::unit_of(&state.cache, id) != self.slice.unit;
        let (moved, own): (Vec<_>, _) = portion.iter().partition(|(id, _)| has_moved(id));
        self.defer(&moved);
        own
    }

    /// Sorts the members in the order that `resources` uses: by priority, then by age. The list is thus read at the highest
    /// priority among them, and the older of two conflicting resources comes first.
    fn by_priority<'s>(&self, slice: &'s Slice) -> Vec<(&'s MemberId, &'s Due)> {
        let mut due: Vec<_> = slice.members.iter().collect();
        let state = self.context.shared.lock();
        due.sort_by_cached_key(|(id, due)| (due.class, state.cache.created(id)));
        due
    }

    /// Defers members to the unit's next reconcile.
    fn defer(&mut self, members: &Members<'_>) {
        self.left.extend(members.iter().map(|(id, due)| (MemberId::clone(id), Requeue::Now(due.class))));
    }

    /// Adds a portion to the snapshot, together with its references and tokens from Kubernetes.
    async fn load_portion(&mut self, portion: &[(&MemberId, &Due)], slice: &Slice) {
        let (context, now) = (self.context, self.now());
        self.take_members(portion.iter().copied());
        let protects = |user: &&MemberId| kinds::kind(user.kind).is_some_and(|kind| kind.secret.is_some());
        let users = |secret: &Key| {
            context.shared.lock().cache.users_of_secret(secret).filter(protects).cloned().collect()
        };
        let (credentials, kubernetes) = (&context.credentials, &context.sender.kubernetes);
        let (asked, known) = (gather::asked(slice), &self.tokens);
        let tokens =
            gather::credentials(&mut self.snapshot, users, credentials, kubernetes, asked, known).await;
        let forbidden = gather::inputs(&mut self.snapshot, kubernetes, &context.shared).await;
        match context.effects.overlay() {
            Some(overlay) => {
                self.snapshot.deletions.simulated = Some(overlay.written_ids(&self.snapshot));
                super::assumptions::assume_secrets(overlay, &mut self.snapshot, &forbidden);
            }
            None => gather::crd(&mut self.snapshot, kubernetes).await,
        }
        age::note(&mut self.snapshot, &context.shared.lock(), credentials, &tokens, now);
        self.tokens.extend(tokens);
        self.load_registries().await;
    }

    /// Reads the shared list, if that is the only read that the first portion needs.
    async fn shared_list(&mut self) -> Option<Shared> {
        let read = match <[Read; 1]>::try_from(resources::reads(&self.snapshot)) {
            Ok([read]) if read.what == ReadTarget::List => read,
            _ => return None,
        };
        let (context, account) = (self.context, self.account_of(&read));
        let began = self.now();
        let answer = context.read(&self.snapshot, &read, &account, &self.tokens, &self.time).await;
        Some(match answer {
            ReadResponse::Many { items, one_page } => {
                Shared::Listed(List::of(&self.snapshot, items, one_page, began), read)
            }
            answer => Shared::Failed(read, answer, began),
        })
    }

    /// Removes the members that need neither a write nor a status update from the snapshot, and records when to requeue
    /// them.
    fn drop_in_sync(&mut self) {
        let now = self.now();
        let ids = self.snapshot.members.keys();
        let rested: BTreeMap<MemberId, _> = ids
            .filter_map(|id| Some((id.clone(), resources::is_in_sync(&self.snapshot, id, now)?)))
            .collect();
        let mut state = self.context.shared.lock();
        for (id, report) in rested {
            let Some(member) = self.snapshot.members.remove(&id) else { continue };
            self.is_terminal |= report.reason == Some(Reason::TerminalError);
            let again = settle(&mut state, &id, &member, &report);
            self.left.push((id, again));
        }
    }
}
