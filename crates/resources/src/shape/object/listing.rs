//! Matches the items of one Cloudflare list response, such as all DNS records of a zone, to the resources being
//! reconciled.
//!
//! Each resource keeps only its own items, so the list can be dropped afterwards. [`read`](super::read) decides when to
//! request a list, and `shape::reading` handles a failed request.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::OnceLock;

use cf_api::error::Class as ErrorClass;
use cf_api::items::Items;
use cf_api::request::Request;
use jiff::Timestamp;
use kinds::Kind;
use kinds::hooks::access_application::ForeignAddresses;
use model::dns::neighbours::Dependents;
use model::dns::parse_record;
use model::request::{full_key, loose_key, reading_context};
use model::{
    Act, Adoption, CreateIntent, Member, Observed, Outcome, Snapshot, Write, context, followed, parents,
    policy,
};
use serde_json::Value;

use super::need::needs_no_lookup;
use super::rename::{changes_key, is_renaming};
use super::{covered, neighbours};
use crate::ownership::registration;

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

/// Keeps the objects of a whole list that a lost cluster held for the member, unless the lookup by key has found one.
pub(super) fn note_former_objects(member: &mut Member, list: impl Iterator<Item = Value>) {
    if member.cloudflare.live.seen().is_some()
        || member.cloudflare.found.seen().into_iter().flatten().any(|item| is_held(member, item))
    {
        return;
    }
    let former = registration::former_objects(member, list.filter(|item| exists(member.kind, item)));
    member.progress.registry.former_objects = former;
}

/// Returns true if this owner holds the object for a resource with the member's namespace and name.
fn is_held(member: &Member, object: &Value) -> bool {
    let held = member.kind.id_of(object).and_then(|id| registration::reclaimable(member, id));
    held.is_some_and(|held| held.has_same_name)
}

/// The list that a unit's members share, indexed by Cloudflare ID and by the part of the key that adoption matches. It
/// can be applied to all members at once or to one portion of them at a time.
#[derive(Debug)]
pub struct List {
    /// Only a list of one page proves that an object does not exist, because items can move between pages.
    one_page: bool,
    /// Whether it may be empty only because its token lacks a permission, which another member's token may have.
    is_doubtful: bool,
    began: Timestamp,
    items: Items,
    /// Lacks the items that a write has replaced or deleted.
    by_id: Positions,
    by_key: Positions,
    /// The warnings about items that another tool has marked, by ID.
    rivals: OnceLock<BTreeMap<String, String>>,
    /// For DNS records: the names whose addresses other records need.
    dependents: OnceLock<Dependents>,
    /// For applications: the addresses that a login must not override.
    addresses: OnceLock<ForeignAddresses>,
}

/// The positions of items, by a hash of their ID or key. The texts would take as much memory as the items.
#[derive(Debug, Default)]
struct Positions(BTreeSet<(u64, usize)>);

fn hash(text: &str) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(text)
}

impl Positions {
    /// The caller must compare each item, because hashes can collide.
    fn candidates(&self, text: &str) -> impl Iterator<Item = usize> + use<'_> {
        self.0.range((hash(text), 0)..=(hash(text), usize::MAX)).map(|(_, at)| *at)
    }
}

impl List {
    /// Indexes the items of a list that was read for members of this snapshot.
    #[must_use]
    pub fn of(snapshot: &Snapshot, items: Items, one_page: bool, began: Timestamp) -> Self {
        let filtered = snapshot.members.values().filter(|member| member.kind.routes.list_is_filtered);
        let tokens =
            BTreeSet::from_iter(filtered.filter_map(|member| Some(reading_context(member).ok()?.cred)));
        let mut list = Self {
            is_doubtful: items.is_empty() && tokens.len() > 1,
            one_page,
            began,
            items,
            by_id: Positions::default(),
            by_key: Positions::default(),
            rivals: OnceLock::new(),
            dependents: OnceLock::new(),
            addresses: OnceLock::new(),
        };
        if let Some(member) = snapshot.members.values().find(|member| reading_context(member).is_ok()) {
            list.index(member, 0);
        }
        list
    }

    fn index(&mut self, member: &Member, from: usize) -> Option<()> {
        let context = reading_context(member).ok()?;
        for at in from..self.items.len() {
            let Some(item) = self.items.get(at).filter(|item| exists(member.kind, item)) else { continue };
            self.by_id.0.insert((hash(member.kind.id_of(&item).unwrap_or_default()), at));
            self.by_key.0.insert((hash(&loose_key(member, &item, &context.parents)), at));
        }
        Some(())
    }

    fn find(&self, kind: &Kind, id: &str) -> Option<(usize, Value)> {
        let items = self.by_id.candidates(id).filter_map(|at| Some((at, self.items.get(at)?)));
        items.filter(|(_, item)| kind.id_of(item) == Some(id)).last()
    }

    /// Absorbs an outcome with `absorb`, and updates the list. Returns `None` if the write's effect is not known.
    #[must_use]
    pub fn after(
        mut self,
        snapshot: &mut Snapshot,
        act: &Act,
        outcome: Outcome,
        absorb: impl FnOnce(&mut Snapshot, Outcome),
    ) -> Option<Self> {
        let is_done = matches!(outcome, Outcome::Done(_));
        let is_rejected = matches!(&outcome, Outcome::Refused(error)
            if matches!(error.class(), ErrorClass::Invalid | ErrorClass::AlreadyExists));
        absorb(snapshot, outcome);
        if is_rejected || matches!(act.request, model::Request::Kubernetes(_)) {
            return Some(self);
        }
        for part in &act.parts {
            let member = snapshot.members.get(&part.member).filter(|_| is_done)?;
            if let Write::Update(id, _) | Write::Delete(id) = &part.write {
                while let Some((at, _)) = self.find(member.kind, id) {
                    self.by_id.0.remove(&(hash(id), at));
                }
            }
            if matches!(part.write, Write::Create(_) | Write::Update(..)) {
                self.items.push(&member.cloudflare.live.seen()?.to_string());
                self.index(member, self.items.len() - 1)?;
            }
        }
        Some(self)
    }

    /// Stores the matching items on each member that is currently in the snapshot. After a doubtful list, each
    /// member reads with its own token.
    pub fn show(&self, snapshot: &mut Snapshot) {
        snapshot.listing = Observed::Seen((), self.began);
        snapshot.memory.listed = Some(self.by_id.0.len());
        for member in snapshot.members.values_mut().filter(|_| !self.is_doubtful) {
            member.progress.listed = true;
            self.show_to(member);
            self.show_rivals(member);
            if covered::applies(member) {
                covered::note(member, self.addresses.get_or_init(|| ForeignAddresses::of(self.items.iter())));
            }
            if neighbours::needs_list(member) {
                let dependents = self.dependents.get_or_init(|| {
                    let records = self.items.iter().filter_map(|item| parse_record(&item, &BTreeMap::new()));
                    Dependents::of(&neighbours::zone_name(member), &Vec::from_iter(records))
                });
                neighbours::note_dependent(member, dependents);
            }
        }
    }

    fn show_rivals(&self, member: &mut Member) {
        let Member { kind, object, .. } = &*member;
        let may_be_adopted =
            policy::is_adopted(kind, object) || policy::adoption(object) != Ok(Adoption::Never);
        if !may_be_adopted && member.cloudflare.found.seen().is_none() {
            return;
        }
        let all = self.rivals.get_or_init(|| {
            let texts = Vec::from_iter((0..self.items.len()).filter_map(|at| self.items.text(at)));
            (kind.hooks.adoption.rivals)(&texts, &parents::found_parents(member))
        });
        let found = member.cloudflare.found.seen().into_iter().flatten().filter_map(|it| kind.id_of(it));
        let own = kind.external_id(object);
        let ids = found.chain(own).chain(object.annotation(kinds::names::ADOPT_ID));
        let ids = ids.filter(|id| may_be_adopted || Some(*id) != own);
        member.progress.rivals = ids.filter_map(|id| Some((id.to_owned(), all.get(id)?.clone()))).collect();
    }

    /// Whether the member's DNS record may share its name and type with another.
    fn has_neighbours(&self, member: &Member) -> bool {
        followed::follows_address(member)
            || neighbours::desired(member)
                .is_some_and(|desired| self.by_key.candidates(&desired.loose_key).nth(1).is_some())
    }

    fn show_to(&self, member: &mut Member) {
        let (one_page, began) = (self.one_page, self.began);
        let external = member.kind.external_id(&member.object);
        if let Some((_, item)) = external.and_then(|id| self.find(member.kind, id)) {
            let is_edited = member.object.observed_generation() != Some(member.object.metadata.generation);
            let has_new_key = if is_edited { changes_key } else { is_renaming };
            let needs_key = CreateIntent::of(&member.object).is_some()
                || self.has_neighbours(member)
                || reading_context(member).is_ok_and(|context| has_new_key(member, &context, &item));
            if !member.needs_own_read() {
                member.cloudflare.live = Observed::Seen(item, began);
            }
            if !needs_key {
                return;
            }
        } else if external.is_some() && one_page && member.kind.routes.read_by_list {
            member.cloudflare.live = Observed::Absent(began);
        }
        let Ok(context) = reading_context(member) else { return };
        let Ok(desired) = context::desired(member, &context) else { return };
        let former = CreateIntent::former_key(member, desired);
        let current = |key: &str, at| {
            let item = self.items.get(at).filter(|item| loose_key(member, item, &context.parents) == key)?;
            self.by_id.0.contains(&(hash(member.kind.id_of(&item).unwrap_or_default()), at)).then_some(item)
        };
        let keys = former.iter().chain([&desired.loose_key]);
        let mut matching = Vec::from_iter(
            keys.flat_map(|key| self.by_key.candidates(key).filter_map(|at| current(key, at))),
        );
        if member.kind.tunnel_target().is_some() {
            matching.retain(|item| registration::is_in_reach(member, &context, item));
        }
        let intent = CreateIntent::of(&member.object).map(|intent| intent.key);
        let exact = matching.iter().any(|item| {
            let key = full_key(member, item, &context.parents);
            key == desired.key
                || Some(&key) == intent.as_ref()
                || is_held(member, item)
                || registration::is_left_behind(member, item)
        });
        if !matching.is_empty() && (exact || one_page || needs_no_lookup(member, desired)) {
            member.cloudflare.found = Observed::Seen(matching, began);
        } else if one_page {
            member.cloudflare.found = Observed::Absent(began);
        }
        note_former_objects(member, self.by_id.0.iter().filter_map(|(_, at)| self.items.get(*at)));
    }
}
