//! Loads the resources of a large unit, such as all DNSRecords of a zone, in chunks (portions) to limit memory use.
//!
//! The list of Cloudflare objects is read once and compared with each portion. Resources that are in sync, usually
//! nearly all, are dropped from the snapshot immediately, so a drift check of 10,000 records never holds them all.
//! About one batch of the others goes on to the rest of the reconcile in [`super`].

use std::collections::BTreeMap;

use cf_api::budget::Class;
use jiff::Timestamp;
use kinds::{Key, Reason};
use plan::model::read::ReadTarget;
use plan::{List, MemberId, Read, ReadResponse};

use super::{Reconcile, settle, token_verdict};
use crate::limits::{OUT_OF_SYNC_MAX, PORTION};
use crate::queue::{Due, Requeue, Slice};
use crate::reconcile::{age, gather};

/// Limits on how many members of a large unit are loaded at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Portions {
    /// The number of members in one portion.
    pub size: usize,
    /// Once this many members need work, the remaining portions are deferred to the next reconcile.
    pub open: usize,
}

impl Default for Portions {
    fn default() -> Self {
        Self { size: PORTION, open: OUT_OF_SYNC_MAX }
    }
}

/// The list of Cloudflare objects that all members of a unit share. It is read once, for the first portion.
enum Shared {
    Listed(List, Read),
    /// The read failed. The failure applies to every member, so it is recorded after all portions are loaded.
    Failed(Read, ReadResponse, Timestamp),
}

impl Reconcile<'_> {
    /// Fills the snapshot with the slice's members, except those that turn out to be in sync and those that are
    /// deferred to the next reconcile.
    pub(crate) async fn gather(&mut self, slice: &Slice) {
        let due = self.by_priority(slice);
        let Portions { size, open: most } = self.context.portions;
        let mut open = Vec::new();
        let mut shared = None;
        for (number, portion) in due.chunks(size.max(1)).enumerate() {
            if open.len() >= most && matches!(shared, Some(Shared::Listed(..))) {
                self.defer_portion(portion);
                continue;
            }
            self.load_portion(portion, slice).await;
            if number == 0 && portion.len() < due.len() {
                shared = self.shared_list().await;
            }
            if let Some(Shared::Listed(list, read)) = &shared {
                list.show(&mut self.snapshot);
                token_verdict::note_read(&mut self.snapshot, read);
                self.drop_in_sync();
            }
            open.extend(std::mem::take(&mut self.snapshot.members));
        }
        self.snapshot.members = open.into_iter().collect();
        if let Some(Shared::Failed(read, answer, began)) = shared {
            self.fold(&read, answer, began);
        }
    }

    /// Sorts the members in the order that `plan` uses: by priority, then by age. The list is thus read at the highest
    /// priority among them, and the older of two conflicting resources comes first.
    fn by_priority<'s>(&self, slice: &'s Slice) -> Vec<(&'s MemberId, &'s Due)> {
        let mut due: Vec<_> = slice.members.iter().collect();
        let state = self.context.shared.lock();
        due.sort_by_cached_key(|(id, due)| (due.class, state.cache.created(id)));
        due
    }

    /// Defers members to the unit's next reconcile.
    fn defer_portion(&mut self, portion: &[(&MemberId, &Due)]) {
        self.has_backlog = true;
        self.left.extend(portion.iter().map(|(id, due)| (MemberId::clone(id), Requeue::Now(due.class))));
    }

    /// Leaves the status of newly created objects to a later reconcile while a backlog waits. Statuses and their Events
    /// are half of the Kubernetes writes, and would delay the next batch.
    pub(super) fn postpone_statuses(&mut self) {
        if !self.has_backlog || self.context.effects.overlay().is_some() {
            return;
        }
        let done = self.snapshot.members.extract_if(.., |_, member| plan::lacks_only_status(member));
        self.left.extend(done.map(|(id, _)| (id, Requeue::Now(Class::Retry))));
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
        gather::inputs(&mut self.snapshot, kubernetes, &context.shared).await;
        match context.effects.overlay() {
            Some(overlay) => self.snapshot.deletions.simulated = Some(overlay.written_ids(&self.snapshot)),
            None => gather::crd(&mut self.snapshot, kubernetes).await,
        }
        age::note(&mut self.snapshot, &context.shared.lock(), credentials, &tokens, now);
        self.tokens.extend(tokens);
    }

    /// Reads the shared list, if that is the only read that the first portion needs.
    async fn shared_list(&mut self) -> Option<Shared> {
        let read = match <[Read; 1]>::try_from(plan::reads(&self.snapshot)) {
            Ok([read]) if read.what == ReadTarget::List => read,
            _ => return None,
        };
        let (context, account) = (self.context, self.account_of(&read));
        let began = self.now();
        let answer = context.read(&self.snapshot, &read, &account, &self.tokens, &self.time).await;
        Some(match answer {
            ReadResponse::Many { items, one_page } => {
                let list = List::of(&self.snapshot, items, one_page, began);
                gather::claims_of(&context.shared.lock().cache, &mut self.snapshot, list.ids());
                Shared::Listed(list, read)
            }
            answer => Shared::Failed(read, answer, began),
        })
    }

    /// Removes the members that need neither a write nor a status update from the snapshot, and records when to requeue
    /// them.
    fn drop_in_sync(&mut self) {
        let now = self.now();
        let ids = self.snapshot.members.keys();
        let rested: BTreeMap<MemberId, _> =
            ids.filter_map(|id| Some((id.clone(), plan::is_in_sync(&self.snapshot, id, now)?))).collect();
        let mut state = self.context.shared.lock();
        for (id, report) in rested {
            let Some(member) = self.snapshot.members.remove(&id) else { continue };
            self.is_terminal |= report.reason == Some(Reason::TerminalError);
            let again = settle(&mut state, &id, &member, &report);
            self.left.insert(id, again);
        }
    }
}
