//! Predicts how a dry run's writes affect objects that they do not name: those that are lost with a deleted parent, and
//! those that keep a new object from being created.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use cf_api::items::Items;
use kinds::hooks::dns_record::has_secret;
use kinds::json::put;
use kinds::names::routing::CONFIGURATION_KIND;
use kinds::table::Parents;
use kinds::{Kind, Resource};
use model::registry::Registry;
use model::secret_content::hidden_title;
use model::{Act, MemberId, Read, ReadResponse, Request, Snapshot, Write};
use resources::shape::Losses;
use serde_json::Value;

use super::{Collection, Inner, SimulatedWrites, absent, place};

/// What the overlay remembers for these predictions.
#[derive(Debug, Default)]
pub(super) struct Neighbours {
    /// The last list of each collection, as Cloudflare returned it.
    pub(super) lists: BTreeMap<Collection, Items>,
    /// The simulated creates of each collection, in order.
    creates: BTreeMap<Collection, Vec<Create>>,
    lost: BTreeMap<MemberId, Losses>,
    /// The settings of each written Worker by its path, or `None` once it is deleted.
    settings: BTreeMap<String, Option<Value>>,
}

#[derive(Debug)]
struct Create {
    member: MemberId,
    parent: Arc<Resource>,
    id: String,
    has_secret: bool,
    registry: Option<Arc<Registry>>,
}

impl SimulatedWrites {
    /// Returns the IDs of the objects that the plan has deleted or updated, such as a route that got another Worker. Only
    /// a snapshot with a deletion needs them.
    pub(crate) fn written_ids(&self, snapshot: &Snapshot) -> BTreeSet<String> {
        if !snapshot.members.values().any(|member| member.object.is_deleting()) {
            return BTreeSet::new();
        }
        let inner = self.lock();
        let ids = inner.acts.iter().flat_map(|(_, act)| &act.parts).filter_map(|part| match &part.write {
            Write::Delete(id) | Write::Update(id, _) => Some(id.clone()),
            Write::Displace(_, record) => record["id"].as_str().map(str::to_owned),
            _ => None,
        });
        ids.collect()
    }

    /// Returns what is lost with each deleted object, except for what a later step of the plan deletes or updates.
    #[must_use]
    pub fn lost(&self) -> BTreeMap<MemberId, Losses> {
        let inner = self.lock();
        let mut lost = inner.neighbours.lost.clone();
        for part in inner.acts.iter().flat_map(|(_, act)| &act.parts) {
            let (Write::Delete(id) | Write::Update(id, _)) = &part.write else { continue };
            for losses in lost.values_mut() {
                losses.objects.retain(|it| it.kind != part.member.kind || it.id != *id);
            }
        }
        lost
    }

    /// Returns the members whose create Cloudflare would reject because of another object, each with that object's title.
    /// The title has no content for the `secret_records`.
    #[must_use]
    pub fn clashes(&self, secret_records: &BTreeSet<String>) -> BTreeMap<MemberId, String> {
        let inner = self.lock();
        let collections = inner.neighbours.creates.iter();
        let collections =
            collections.filter_map(|(place, creates)| Some((kinds::kind(place.0)?, place, creates)));
        let mut titles = BTreeMap::new();
        for (kind, place, creates) in collections {
            for (create, other) in inner.clashes(kind, place, creates) {
                let id = kind.id_of(&other).unwrap_or_default();
                let is_secret = secret_records.contains(id)
                    || creates.iter().any(|new| new.has_secret && new.id == id)
                    || create.registry.as_ref().is_some_and(|registry| registry.is_secret(id));
                titles.insert(
                    create.member.clone(),
                    if is_secret { hidden_title(&other) } else { kind.title(&other) },
                );
            }
        }
        titles
    }

    /// Takes back the creates that Cloudflare would reject, and returns their members.
    pub(crate) fn undo_clashes(&self) -> Vec<MemberId> {
        let clashes = self.clashes(&BTreeSet::new());
        let Inner { objects, neighbours, .. } = &mut *self.lock();
        for (place, creates) in &neighbours.creates {
            let Some(written) = objects.get_mut(place) else { continue };
            for create in creates.iter().filter(|create| clashes.contains_key(&create.member)) {
                written.remove(&create.id);
            }
        }
        clashes.into_keys().collect()
    }
}

impl Inner {
    /// Remembers what is lost with the objects that an act deletes or updates.
    pub(super) fn note_losses(&mut self, snapshot: &Snapshot, act: &Act) {
        let lost = act.parts.iter().filter_map(|part| {
            let member = snapshot.members.get(&part.member)?;
            Some((part.member.clone(), resources::shape::losses_of_write(snapshot, member, &part.write)))
        });
        self.neighbours.lost.extend(lost.filter(|(_, losses)| *losses != Losses::default()));
    }

    /// Remembers the settings of a Worker that an act uploads or deletes.
    pub(super) fn note_settings(&mut self, snapshot: &Snapshot, act: &Act) {
        let (Request::Cloudflare { call, .. }, [part]) = (&act.request, act.parts.as_slice()) else { return };
        let Some(member) = snapshot.members.get(&part.member) else { return };
        let Some(routes) = member.kind.content_routes() else { return };
        let before =
            member.cloudflare.details.get(routes.settings).and_then(|it| it.seen()?["bindings"].as_array());
        let mut settings = call.body.clone();
        let bindings = settings.as_mut().and_then(|it| it.get_mut("bindings")?.as_array_mut());
        for binding in bindings.into_iter().flatten().filter(|it| it["type"] == "inherit") {
            let inherited = before.into_iter().flatten().find(|it| it["name"] == binding["name"]);
            *binding = inherited.cloned().unwrap_or_default();
        }
        self.neighbours.settings.insert(call.path.clone(), settings);
    }

    /// Answers the read of those settings.
    pub(super) fn written_settings(&self, read: &Read) -> Option<ReadResponse> {
        let settings = self.neighbours.settings.get(read.request.path.strip_suffix("/settings")?)?;
        Some(settings.clone().map_or_else(absent, ReadResponse::One))
    }

    /// Answers a guard's read of the rules of a tunnel, if the dry run has written them.
    pub(super) fn written_rules(&self, read: &Read) -> Option<ReadResponse> {
        let (_, tunnel) = read.request.path.strip_suffix("/configurations")?.rsplit_once('/')?;
        let written = self.objects.get(&(CONFIGURATION_KIND, tunnel.to_owned()))?.get(tunnel)?;
        written.clone().map(ReadResponse::One)
    }

    /// Remembers a simulated create of an object that has a hostname.
    pub(super) fn note_create(&mut self, member: &model::member::Member, id: &str, object: &Value) {
        let parent = member.kind.parent().and_then(|it| member.related.references.get(it.field)?.found());
        if let Some(parent) =
            parent.filter(|parent| (member.kind.hooks.tenancy.host)(object, parent).is_some())
        {
            let (parent, id) = (Arc::clone(parent), id.to_owned());
            let create = Create {
                member: MemberId::new(member.kind, member.object.key()),
                parent,
                id,
                has_secret: has_secret(&member.object.spec),
                registry: member.registry.clone(),
            };
            self.neighbours.creates.entry(place(member)).or_default().push(create);
        }
    }

    /// Returns the IDs of the creates that a read of routing must not see, because they would only succeed once a route has deleted
    /// its own record.
    pub(super) fn rejected_so_far(&self, place: &Collection, read: &Read) -> BTreeSet<&str> {
        let is_of_routing = read.members.iter().all(|member| kinds::kind(member.kind).is_none());
        let (Some(kind), Some(creates), true) =
            (kinds::kind(place.0), self.neighbours.creates.get(place), is_of_routing)
        else {
            return BTreeSet::new();
        };
        self.clashes(kind, place, creates).into_iter().map(|(create, _)| create.id.as_str()).collect()
    }

    /// Compares each create with the objects that remain at the end of the plan, and with the earlier creates.
    fn clashes<'c>(
        &self,
        kind: &Kind,
        place: &Collection,
        creates: &'c [Create],
    ) -> Vec<(&'c Create, Value)> {
        let (Some(first), Some(written)) = (creates.first(), self.objects.get(place)) else {
            return Vec::new();
        };
        let (hooks, parent) = (&kind.hooks, &first.parent);
        let hosted = |it: &Value| {
            let mut canonical = (hooks.conversion.canonical)(it, &Parents::new());
            put(&mut canonical, kind.identity.wire, kind.id_of(it).into());
            Some(((hooks.tenancy.host)(it, parent)?, canonical))
        };
        let is_new: BTreeSet<&str> = creates.iter().map(|create| create.id.as_str()).collect();
        let listed = self.neighbours.lists.get(place).into_iter().flat_map(Items::iter);
        let listed = listed.filter(|object| !written.contains_key(kind.id_of(object).unwrap_or_default()));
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
            match beside.iter().find(|other| (hooks.tenancy.excludes)(&new, other, parent)) {
                Some(other) => clashes.push((create, other.clone())),
                None => beside.push(new),
            }
        }
        clashes
    }
}
