//! Matches the items of one Cloudflare list response, such as all DNS records of a zone, to the resources being
//! reconciled.
//!
//! Each resource keeps only its own items, so the list can be dropped afterwards. [`read`](super::read) decides when to
//! request a list, and `shape::reading` handles a failed request.

use std::collections::BTreeMap;

use cf_api::items::Items;
use cf_api::request::Request;
use jiff::Timestamp;
use kinds::Kind;
use serde_json::Value;

use super::rename::{changes_key, is_renaming};
use crate::model::context;
use crate::model::create_intent::CreateIntent;
use crate::model::read::unexpected_response;
use crate::model::request::{full_key, loose_key, reading_context};
use crate::shape::reading::shared_read_failed;
use crate::{Member, Observed, Read, ReadResponse, Snapshot};

/// Adds the kind's fixed query filter, which excludes deleted objects, to a list or lookup request.
pub(crate) fn filtered(call: Request, kind: &Kind) -> Request {
    kind.routes.filter.iter().fold(call, |call, (name, value)| call.query(*name, *value))
}

/// Limits a list request to the objects of one parent, where its path does not.
pub(crate) fn of_parent(call: Request, kind: &Kind, parent: &str) -> Request {
    let parameters = kind.routes.lookup.iter().filter(|(_, pointer)| *pointer == "{parent}");
    parameters.fold(filtered(call, kind), |call, (name, _)| call.query(*name, parent))
}

/// Returns false for a deleted object that Cloudflare still returns.
pub(crate) fn exists(kind: &Kind, object: &Value) -> bool {
    kind.routes.tombstone.and_then(|pointer| object.pointer(pointer)).is_none_or(Value::is_null)
}

/// Applies the response for the shared list to the snapshot.
pub(crate) fn fold_list(snapshot: &mut Snapshot, read: &Read, answer: ReadResponse, began: Timestamp) {
    const DOING: &str = "list the existing objects";
    match answer {
        ReadResponse::Many { items, one_page } => List::of(snapshot, items, one_page, began).show(snapshot),
        ReadResponse::One(_) => shared_read_failed(snapshot, read, &unexpected_response(), DOING),
        ReadResponse::Failed(fault) => shared_read_failed(snapshot, read, &fault, DOING),
    }
}

/// The list that a unit's members share, indexed by Cloudflare ID and by the part of the key that adoption matches. It
/// can be applied to all members at once or to one portion of them at a time.
#[derive(Debug)]
pub struct List {
    /// Only a list of one page proves that an object does not exist, because items can move between pages.
    one_page: bool,
    began: Timestamp,
    items: Items,
    by_id: BTreeMap<String, usize>,
    by_key: BTreeMap<String, Vec<usize>>,
}

impl List {
    /// Indexes the items of a list that was read for members of this snapshot.
    #[must_use]
    pub fn of(snapshot: &Snapshot, items: Items, one_page: bool, began: Timestamp) -> Self {
        let (by_id, by_key) = (BTreeMap::new(), BTreeMap::new());
        let mut list = Self { one_page, began, items, by_id, by_key };
        let Some(member) = snapshot.members.values().find(|member| reading_context(member).is_ok()) else {
            return list;
        };
        let Ok(context) = reading_context(member) else { return list };
        for (position, item) in list.items.iter().enumerate().filter(|(_, item)| exists(member.kind, item)) {
            if let Some(id) = member.kind.id_of(&item) {
                list.by_id.insert(id.to_owned(), position);
            }
            list.by_key.entry(loose_key(member, &item, &context.parents)).or_default().push(position);
        }
        list
    }

    /// The Cloudflare IDs of the listed objects.
    pub fn ids(&self) -> impl Iterator<Item = &str> {
        self.by_id.keys().map(String::as_str)
    }

    /// Stores the matching items on each member that is currently in the snapshot.
    pub fn show(&self, snapshot: &mut Snapshot) {
        snapshot.listing = Observed::Seen((), self.began);
        snapshot.memory.listed = Some(self.items.len());
        for member in snapshot.members.values_mut() {
            member.progress.listed = true;
            self.show_to(member);
        }
    }

    fn show_to(&self, member: &mut Member) {
        let (one_page, began) = (self.one_page, self.began);
        let external = member.kind.external_id(&member.object);
        if let Some(item) = external.and_then(|id| self.by_id.get(id)).and_then(|at| self.items.get(*at)) {
            let is_edited = member.object.observed_generation() != Some(member.object.metadata.generation);
            let has_new_key = if is_edited { changes_key } else { is_renaming };
            let needs_key = CreateIntent::of(&member.object).is_some()
                || reading_context(member).is_ok_and(|context| has_new_key(member, &context, &item));
            if !member.needs_own_read() {
                member.live = Observed::Seen(item, began);
            }
            if !needs_key {
                return;
            }
        } else if external.is_some() && one_page && member.kind.routes.read_by_list {
            member.live = Observed::Absent(began);
        }
        let Ok(context) = reading_context(member) else { return };
        let Ok(desired) = context::desired(member, &context) else { return };
        let former = CreateIntent::former_key(member, desired);
        let positions =
            former.iter().chain([&desired.loose_key]).filter_map(|key| self.by_key.get(key)).flatten();
        let matching: Vec<Value> = positions.filter_map(|at| self.items.get(*at)).collect();
        let intent = CreateIntent::of(&member.object).map(|intent| intent.key);
        let exact = matching.iter().any(|item| {
            let key = full_key(member, item, &context.parents);
            key == desired.key || Some(&key) == intent.as_ref()
        });
        if !matching.is_empty() && (exact || one_page) {
            member.found = Observed::Seen(matching, began);
        } else if one_page {
            member.found = Observed::Absent(began);
        }
    }
}
