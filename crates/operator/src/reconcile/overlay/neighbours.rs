//! Predicts how a dry run's writes affect objects that they do not name: those that are lost with a deleted parent, and
//! those that keep a new object from being created.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::items::Items;
use kinds::table::Parents;
use kinds::{Kind, Resource};
use plan::inventory::{self, ObjectList};
use plan::model::context::account_of;
use plan::model::read::ReadTarget;
use plan::model::snapshot::ReadFault;
use plan::{Act, MemberId, Read, Request, Snapshot, Write};
use serde_json::Value;

use super::{Collection, Inner, Overlay, place};
use crate::credentials::Tokens;
use crate::reconcile::send::Sender;
use crate::timings::deadline::ReconcileTimer;

/// The objects that Cloudflare deletes together with their parent, such as the records of a zone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Contents {
    /// Each object with the name of its kind.
    pub objects: Vec<(&'static str, Value)>,
    /// The kinds that could not be listed, each with the failure.
    pub unread: BTreeMap<&'static str, ReadFault>,
}

/// What the overlay remembers for these predictions.
#[derive(Debug, Default)]
pub(super) struct Neighbours {
    /// The last list of each collection, as Cloudflare returned it.
    pub(super) lists: BTreeMap<Collection, Items>,
    /// The simulated creates of each collection, in order.
    creates: BTreeMap<Collection, Vec<Create>>,
    contents: BTreeMap<MemberId, Contents>,
}

#[derive(Debug)]
struct Create {
    member: MemberId,
    parent: Arc<Resource>,
    id: String,
}

impl Overlay {
    /// Reads the contents of the object that an act deletes.
    pub(crate) async fn read_contents(
        &self,
        snapshot: &Snapshot,
        act: &Act,
        (sender, tokens, time): (&Sender, &Tokens, &ReconcileTimer),
    ) {
        let (Request::Cloudflare { cred, .. }, [part]) = (&act.request, act.parts.as_slice()) else { return };
        let (Write::Delete(id), Some(member)) = (&part.write, snapshot.members.get(&part.member)) else {
            return;
        };
        let account = account_of(member).unwrap_or_default();
        let objects = member.live.seen().map(member.kind.hooks.attached).unwrap_or_default();
        let mut contents = Contents { objects, ..Contents::default() };
        for list in inventory::children(member.kind).flat_map(|kind| ObjectList::all(kind, account, id)) {
            let Some((request, paging)) = list.request() else { continue };
            let (cred, members) = (cred.clone(), vec![part.member.clone()]);
            let read = Read { cred, members, what: ReadTarget::List, request, paging, class: member.class };
            match list.objects(sender.read(&read, account, tokens, time).await) {
                Ok(objects) => contents.objects.extend(objects.into_iter().map(|it| (list.kind.name, it))),
                Err(fault) => drop(contents.unread.insert(list.kind.name, fault)),
            }
        }
        self.lock().neighbours.contents.insert(part.member.clone(), contents);
    }

    /// Returns the contents of each deleted object, except for those that the plan deletes by themselves or updates, such
    /// as a route that gets another Worker.
    #[must_use]
    pub fn lost(&self) -> BTreeMap<MemberId, Contents> {
        let inner = self.lock();
        let mut lost = inner.neighbours.contents.clone();
        lost.retain(|_, contents| *contents != Contents::default());
        let parts = inner.acts.iter().flat_map(|(_, act)| &act.parts);
        // A document has the ID of its parent, so the parent's own delete must not count.
        let written: BTreeSet<&str> = parts
            .filter(|part| !lost.contains_key(&part.member))
            .filter_map(|part| match &part.write {
                Write::Delete(id) | Write::Update(id, _) => Some(id.as_str()),
                _ => None,
            })
            .collect();
        for contents in lost.values_mut() {
            contents.objects.retain(|(kind, object)| {
                kinds::kind(kind).is_some_and(|kind| !written.contains(inventory::id_of(kind, object)))
            });
        }
        lost
    }

    /// Returns the members whose create Cloudflare would reject because of another object, each with that object's title.
    #[must_use]
    pub fn clashes(&self) -> BTreeMap<MemberId, String> {
        let inner = self.lock();
        let collections = inner.neighbours.creates.iter();
        let collections =
            collections.filter_map(|(place, creates)| Some((kinds::kind(place.0)?, place, creates)));
        collections.flat_map(|(kind, place, creates)| inner.clashes(kind, place, creates)).collect()
    }
}

impl Inner {
    /// Remembers a simulated create of an object that has a hostname.
    pub(super) fn note_create(&mut self, member: &plan::Member, id: &str, object: &Value) {
        let parent = member.kind.parent().and_then(|it| member.references.get(it.field)?.found());
        if let Some(parent) = parent.filter(|parent| (member.kind.hooks.host)(object, parent).is_some()) {
            let (parent, id) = (Arc::clone(parent), id.to_owned());
            let create = Create { member: MemberId::new(member.kind, member.object.key()), parent, id };
            self.neighbours.creates.entry(place(member)).or_default().push(create);
        }
    }

    /// Compares each create with the objects that remain at the end of the plan, and with the earlier creates.
    fn clashes(&self, kind: &Kind, place: &Collection, creates: &[Create]) -> Vec<(MemberId, String)> {
        let (Some(first), Some(written)) = (creates.first(), self.objects.get(place)) else {
            return Vec::new();
        };
        let (hooks, parent) = (&kind.hooks, &first.parent);
        let hosted = |it: &Value| Some(((hooks.host)(it, parent)?, (hooks.canonical)(it, &Parents::new())));
        let is_new: BTreeSet<&str> = creates.iter().map(|create| create.id.as_str()).collect();
        let listed = self.neighbours.lists.get(place).into_iter().flat_map(Items::iter);
        let listed = listed.filter(|object| !written.contains_key(inventory::id_of(kind, object)));
        let others =
            written.iter().filter(|(id, _)| !is_new.contains(id.as_str())).filter_map(|(_, it)| it.clone());
        let mut by_host: BTreeMap<String, Vec<Value>> = BTreeMap::new();
        for (host, object) in listed.chain(others).filter_map(|object| hosted(&object)) {
            by_host.entry(host).or_default().push(object);
        }
        let mut clashes = Vec::new();
        for create in creates {
            let Some((host, new)) = written.get(&create.id).and_then(|it| hosted(it.as_ref()?)) else {
                continue;
            };
            let beside = by_host.entry(host).or_default();
            match beside.iter().find(|other| (hooks.excludes)(&new, other, parent)) {
                Some(other) => clashes.push((create.member.clone(), kind.title(other))),
                None => beside.push(new),
            }
        }
        clashes
    }
}
