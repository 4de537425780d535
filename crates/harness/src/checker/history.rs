//! The history of a simulated run, for the checkers to query: every version of every Kubernetes object, and every
//! change in Cloudflare. It is built from the sandbox's own logs, independently of kflare.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use sandbox::kubernetes::{Author, Version};
use serde_json::{Value, json};

use super::disturbances::Disturbances;
use super::excuses::Excuse;
use super::object::{annotation, items, label, path, text};
use crate::world::{FIRST_CLUSTER, World};

/// Seconds for which a request may still take effect after its manifest has changed. It times out after two and a half minutes.
pub const UNDER_WAY: i64 = 180;

/// Seconds for which a hung watch can hide an edit, and for which an unconfirmed create is looked for.
pub const UNHEARD: i64 = 900;

/// All that happened.
#[derive(Debug)]
pub struct History {
    /// Objects of our kinds by uid.
    pub lives: BTreeMap<String, Versions>,
    /// Other objects by kind, namespace and name.
    others: BTreeMap<(String, String, String), Versions>,
    /// Changes at Cloudflare, oldest first.
    pub changes: Vec<Change>,
    /// By the ID of each object at Cloudflare: who made it, and when.
    makers: BTreeMap<String, (String, Timestamp)>,
    /// The domains of all zones that ever were, by ID.
    pub domains: BTreeMap<String, String>,
    /// Without a policy, objects stay.
    pub keeps_by_default: bool,
    pub disturbances: Disturbances,
    /// The kind and ID of each object that a resource in another cluster has named. `None` with only one cluster.
    elsewhere: Option<BTreeSet<(String, String)>>,
}

/// The versions of one object, oldest first.
#[derive(Debug, Default)]
pub struct Versions {
    pub kind: String,
    pub versions: Vec<Version>,
}

/// A resource that named an object of Cloudflare's, in its label or status.
#[derive(Clone, Copy, Debug)]
pub struct Claim<'f> {
    pub life: &'f Versions,
    /// The first version that did.
    pub first: &'f Version,
}

/// A record's zone, name and type.
pub type RecordKey = (String, String, String);

impl Versions {
    /// The object as it was then; none before it was made and after it went.
    pub fn at(&self, time: Timestamp) -> Option<&Value> {
        let end = self.versions.partition_point(|version| version.at <= time);
        let last = self.versions[..end].last()?;
        (!last.is_last).then_some(&last.object)
    }

    /// The object as it was last.
    pub fn last(&self) -> &Value {
        self.versions.last().map_or(&Value::Null, |version| &version.object)
    }

    /// When the object was created.
    pub fn began(&self) -> Timestamp {
        self.versions.first().map_or(Timestamp::MAX, |version| version.at)
    }

    /// When the object was removed, if it was.
    pub fn ended(&self) -> Option<Timestamp> {
        self.versions.last().filter(|version| version.is_last).map(|version| version.at)
    }

    /// Every version that counted at some time between the two.
    pub fn between(&self, from: Timestamp, to: Timestamp) -> impl Iterator<Item = &Version> {
        let first = self.versions.partition_point(|version| version.at <= from).saturating_sub(1);
        self.versions[first..].iter().take_while(move |version| version.at <= to)
    }

    /// `namespace/name`, for messages.
    pub fn name(&self) -> String {
        let object = self.last();
        let (namespace, name) = (text(object, "/metadata/namespace"), text(object, "/metadata/name"));
        format!("{} {namespace}/{name}", self.kind)
    }

    /// The versions in which a person changed what kflare relies on: the label, the status, its annotations or the finalizer.
    fn hand_edits(&self) -> impl Iterator<Item = (usize, &Version)> {
        let relied_on = |object: &Value| {
            let notes = [names::CREATING, names::ADOPTED, names::DELETING].map(|key| annotation(object, key));
            json!([object["metadata"]["labels"], object["status"], notes, has_finalizer(object)])
        };
        let is_edit = move |old: &Version, new: &Version| match new.is_last {
            true => has_finalizer(&old.object),
            false => relied_on(&old.object) != relied_on(&new.object),
        };
        let pairs = self.versions.windows(2).enumerate();
        pairs
            .filter(move |(_, it)| it[1].author == Author::Scene && is_edit(&it[0], &it[1]))
            .map(|(at, it)| (at + 1, &it[1]))
    }

    /// Asks for [`Excuse::HandEdit`], for an edit between two times.
    pub fn was_edited(&self, from: Timestamp, to: Timestamp) -> bool {
        Excuse::HandEdit.covers(self.hand_edits().any(|(_, edit)| (from..=to).contains(&edit.at)))
    }

    /// Asks for [`Excuse::HandEdit`], for an edit after kflare last wrote a version that `records` something.
    pub fn was_edited_since(&self, records: impl Fn(&Value) -> bool) -> bool {
        let last = self.versions.iter().rposition(|it| it.author == Author::Client && records(&it.object));
        Excuse::HandEdit.covers(self.hand_edits().any(|(position, _)| Some(position) > last))
    }
}

/// Whether an object has kflare's finalizer.
pub fn has_finalizer(object: &Value) -> bool {
    items(object, "/metadata/finalizers").iter().any(|finalizer| finalizer == names::FINALIZER)
}

impl History {
    /// What a world remembers; one that keeps its history.
    pub fn of(world: &World) -> Self {
        let has_ingresses = world.options().ingress.is_some();
        let mut versions = world.kubernetes.history_of(|kind| has_ingresses && kind == "Lease");
        // The Lease is renewed every two seconds, and only its annotations matter.
        versions.dedup_by_key(|lease| lease.object["metadata"]["annotations"].clone());
        versions.extend(world.kubernetes.history_of(|kind| kind != "Lease"));
        // The record of a custom domain changes only with the domain, which is checked in its place.
        let mut changes = world.cloudflare.history();
        changes.retain(|it| it.before.iter().chain(&it.after).all(|json| json["meta"]["read_only"] != true));
        changes.retain(|it| !it.before.iter().chain(&it.after).any(is_of_registry));
        disown_returned_records(&mut changes);
        let (keeps_by_default, disturbances) = (world.options().retain, Disturbances::of(world));
        Self { keeps_by_default, disturbances, ..Self::new(versions, changes) }
    }

    /// The same for each of several clusters, to which the writes of the others are like edits in the dashboard. What those have
    /// created or adopted is not foreign.
    pub fn of_each_cluster(world: &World) -> Vec<(&World, Self)> {
        let mut all = Vec::from_iter(world.clusters().map(|cluster| (cluster, Self::of(cluster))));
        let mut named = Vec::from_iter(all.iter().map(|(_, facts)| facts.named_objects()));
        named.extend(world.forgotten.iter().map(|cluster| Self::of(cluster).named_objects()));
        for (position, (cluster, facts)) in all.iter_mut().enumerate() {
            for change in facts.changes.iter_mut().filter(|change| cluster_of(change) != Some(&cluster.name))
            {
                OUT_OF_BAND.clone_into(&mut change.who);
            }
            let others = named.iter().enumerate().filter(|(other, _)| *other != position);
            facts.elsewhere = Some(others.flat_map(|(_, named)| named).cloned().collect());
        }
        all
    }

    /// The kind and ID of each object that a resource has named, and of the default tunnel once it is taken.
    fn named_objects(&self) -> BTreeSet<(String, String)> {
        let mut named = BTreeSet::new();
        for life in self.lives.values() {
            let ids = BTreeSet::from_iter(
                life.versions.iter().flat_map(|version| named_ids(&life.kind, &version.object)),
            );
            named.extend(ids.into_iter().map(|id| (life.kind.clone(), id.to_owned())));
        }
        let leases = self.others_of("Lease").flat_map(|life| &life.versions);
        let taken = leases.map(|lease| annotation(&lease.object, names::TUNNEL_TAKEN));
        named.extend(taken.filter(|id| !id.is_empty()).map(|id| ("Tunnel".to_owned(), id.to_owned())));
        named
    }

    /// Whether a resource of this kind in another cluster has named an object, so that this cluster may reclaim it.
    pub fn is_named_elsewhere(&self, kind: &str, id: &str) -> bool {
        self.elsewhere.as_ref().is_some_and(|named| named.contains(&(kind.to_owned(), id.to_owned())))
    }

    /// Puts in order what happened, oldest first.
    pub fn new(versions: Vec<Version>, changes: Vec<Change>) -> Self {
        let mut facts = Self {
            lives: BTreeMap::new(),
            others: BTreeMap::new(),
            changes,
            makers: BTreeMap::new(),
            domains: BTreeMap::new(),
            keeps_by_default: false,
            disturbances: Disturbances::default(),
            elsewhere: None,
        };
        for version in versions {
            let key = |pointer| text(&version.object, pointer).to_owned();
            let life = if kinds::kind(&version.kind).is_some() {
                facts.lives.entry(key("/metadata/uid")).or_default()
            } else {
                let place = (version.kind.clone(), key("/metadata/namespace"), key("/metadata/name"));
                facts.others.entry(place).or_default()
            };
            life.kind.clone_from(&version.kind);
            life.versions.push(version);
        }
        for change in facts.changes.iter().filter(|change| change.kind == ChangeKind::Create) {
            // A tunnel's configuration has the tunnel's ID, and comes after it.
            let maker = (change.who.clone(), change.at);
            facts.makers.entry(change.id.clone()).or_insert(maker);
            if let (ObjectKind::Zone, Some(zone)) = (change.object, &change.after) {
                facts.domains.insert(change.id.clone(), text(zone, "/name").to_owned());
            }
        }
        facts
    }

    /// Objects of a kind that is not ours.
    pub fn others_of(&self, kind: &str) -> impl Iterator<Item = &Versions> {
        self.others.values().filter(move |life| life.kind == kind)
    }

    /// The object of another kind with this kind, namespace and name.
    pub(super) fn other(&self, name: [&str; 3]) -> Option<&Versions> {
        self.others.get(&name.map(str::to_owned).into())
    }

    /// Objects of one of our kinds.
    pub fn of_kind<'f>(&'f self, kind: &'f str) -> impl Iterator<Item = &'f Versions> {
        self.lives.values().filter(move |life| life.kind == kind)
    }

    /// An object that is named rather than known by its uid, as it was then.
    pub fn named<'f>(
        &'f self,
        kind: &str,
        namespace: &str,
        name: &str,
        time: Timestamp,
    ) -> Option<&'f Value> {
        if kinds::kind(kind).is_none() {
            let place = (kind.to_owned(), namespace.to_owned(), name.to_owned());
            return self.others.get(&place)?.at(time);
        }
        let of_kind = self.lives.values().filter(|life| life.kind == kind);
        of_kind.filter_map(|life| life.at(time)).find(|object| {
            text(object, "/metadata/name") == name && text(object, "/metadata/namespace") == namespace
        })
    }

    /// The resource that names a resource's account at that time: its Zone, or the resource itself.
    pub fn account_holder<'f>(&'f self, object: &'f Value, time: Timestamp) -> Option<&'f Value> {
        if path(object, "/spec/accountRef").is_some() {
            return Some(object);
        }
        if let Some(project) = object["spec"]["projectRef"]["name"].as_str() {
            return self.named("PagesProject", text(object, "/metadata/namespace"), project, time);
        }
        self.named("Zone", text(object, "/metadata/namespace"), text(object, "/spec/zoneRef/name"), time)
    }

    /// True when somebody else than kflare made this object of Cloudflare's.
    pub fn is_foreign(&self, id: &str) -> bool {
        self.makers.get(id).is_none_or(|(who, _)| who == OUT_OF_BAND)
            && self.elsewhere.iter().flatten().all(|(_, named)| named != id)
    }

    /// When an object of Cloudflare's was made.
    pub fn made(&self, id: &str) -> Option<Timestamp> {
        self.makers.get(id).map(|(_, at)| *at)
    }

    /// Asks for [`Excuse::Race`], for something that happened before a write.
    pub fn could_miss(&self, happened: Timestamp, write: Timestamp) -> bool {
        // Two clusters that get one commit write at the same moment.
        let is_simultaneous = self.elsewhere.is_some() && before(write, 1) <= happened;
        Excuse::Race.covers(
            is_simultaneous || self.disturbances.unseen_since(write).is_some_and(|since| since <= happened),
        )
    }

    /// Like [`Self::could_miss`], for the last dashboard edit of the object that `write` changed.
    pub fn raced(&self, write: &Change) -> bool {
        let earlier = self.changes.iter().take_while(|it| !std::ptr::eq(*it, write));
        let previous = earlier
            .filter(|it| it.object == write.object && it.id == write.id && it.who == OUT_OF_BAND)
            .last();
        previous.is_some_and(|it| self.could_miss(it.at, write.at))
    }

    /// Asks for [`Excuse::WrongClock`], for an object that no resource ever named. kflare recognises the result of its
    /// unconfirmed create by the time at which Cloudflare made it.
    pub fn was_unrecognisable(&self, create: &Change, wanting: &[&Versions]) -> bool {
        let mut versions =
            wanting.iter().flat_map(|life| life.between(before(create.at, UNDER_WAY), create.at));
        Excuse::WrongClock.covers(
            self.claims(&create.id).iter().all(|claim| claim.life.ended().is_some_and(|end| end < create.at))
                && versions.any(|version| !annotation(&version.object, names::CREATING).is_empty())
                && self.disturbances.clock_was_wrong(create.at, after(create.at, UNHEARD)),
        )
    }

    /// The Events, each with its versions.
    pub fn events(&self) -> impl Iterator<Item = &Versions> {
        self.others.iter().filter(|((kind, _, _), _)| kind == "Event").map(|(_, life)| life)
    }

    /// When anything changed in Kubernetes between two times, and those two.
    pub fn moments(&self, from: Timestamp, to: Timestamp) -> Vec<Timestamp> {
        let versions = self.lives.values().chain(self.others.values()).flat_map(|life| &life.versions);
        let mut moments: Vec<Timestamp> =
            versions.map(|version| version.at).filter(|at| from < *at && *at < to).collect();
        moments.extend([from, to]);
        moments.sort_unstable();
        moments.dedup();
        moments
    }

    /// Who ever named this object of Cloudflare's.
    pub fn claims(&self, id: &str) -> Vec<Claim<'_>> {
        let claim = |life| -> Option<Claim<'_>> {
            let life: &Versions = life;
            let first =
                life.versions.iter().find(|version| named_ids(&life.kind, &version.object).contains(&id))?;
            Some(Claim { life, first })
        };
        // These kinds name a zone's ID, but do not claim the zone.
        let of_zone = ["ManagedTransform", "ZoneSettings", "BotManagement", "EmailRouting"];
        self.lives.values().filter(|life| !of_zone.contains(&life.kind.as_str())).filter_map(claim).collect()
    }

    /// Where a DNSRecord's record is or would be: its domain, its name and its type.
    pub(super) fn wanted_place(&self, object: &Value, time: Timestamp) -> Option<RecordKey> {
        let namespace = text(object, "/metadata/namespace");
        let zone = self.named("Zone", namespace, text(object, "/spec/zoneRef/name"), time)?;
        let domain = text(zone, "/spec/name").to_lowercase();
        Some((
            domain.clone(),
            full_name(text(object, "/spec/name"), &domain),
            text(object, "/spec/type").to_owned(),
        ))
    }

    /// Where a record at Cloudflare stands.
    pub fn place(&self, change: &Change) -> Option<RecordKey> {
        let record = change.after.as_ref().or(change.before.as_ref())?;
        let domain = self.domains.get(&change.zone_id)?.clone();
        Some((domain, text(record, "/name").to_owned(), text(record, "/type").to_owned()))
    }

    /// The resources that wanted this place at some time up to then.
    pub fn wanting(&self, place: &RecordKey, until: Timestamp) -> Vec<&Versions> {
        let wants = |life: &&Versions| {
            let versions = life.versions.iter().take_while(|version| version.at <= until);
            // The parent may have come, or gone, between two versions.
            let times = |version: &Version| [version.at, until];
            versions
                .flat_map(|version| times(version).map(|time| (version, time)))
                .any(|(version, time)| self.wanted_place(&version.object, time).as_ref() == Some(place))
        };
        self.of_kind("DNSRecord").filter(wants).collect()
    }
}

/// The name of the cluster whose operator made a change, if any did.
pub(super) fn cluster_of(change: &Change) -> Option<&str> {
    (change.who != OUT_OF_BAND).then(|| cluster_named_in(&change.who))
}

/// The name of the cluster that the author of a request or change belongs to.
pub fn cluster_named_in(who: &str) -> &str {
    who.split_once('@').map_or(FIRST_CLUSTER, |(_, name)| name)
}

/// Whether an object is a record of the ownership registry.
pub fn is_of_registry(json: &Value) -> bool {
    text(json, "/name").contains(&format!(".{}.", names::REGISTRY_LABEL))
}

/// The IDs that an object of this kind names: in its label and in its status.
pub fn named_ids<'o>(kind: &str, object: &'o Value) -> Vec<&'o str> {
    let Some(identity) = kinds::kind(kind).map(|kind| &kind.identity) else { return Vec::new() };
    let by_label = identity.label.map(|key| label(object, key)).map(|value| {
        // The label of a long hostname is its hash.
        let domain = object["spec"]["domain"].as_str().filter(|it| names::id_to_label(it) == value);
        domain.unwrap_or(names::id_from_label(value))
    });
    let status = path(object, "/status").unwrap_or(&Value::Null);
    let by_status = if identity.status.is_empty() { "" } else { text(status, identity.status) };
    by_label.into_iter().chain([by_status]).filter(|id| !id.is_empty()).collect()
}

/// A name as specs have it, in full and in lower case.
pub fn full_name(name: &str, domain: &str) -> String {
    let name = name.to_lowercase();
    if name == "@" {
        return domain.to_owned();
    }
    match name.strip_suffix('.') {
        Some(full) => full.to_owned(),
        None if name == domain || name.ends_with(&format!(".{domain}")) => name,
        None => format!("{name}.{domain}"),
    }
}

/// A while before a time.
pub fn before(time: Timestamp, seconds: i64) -> Timestamp {
    time.checked_sub(SignedDuration::from_secs(seconds)).unwrap_or(time)
}

/// A while after a time.
pub fn after(time: Timestamp, seconds: i64) -> Timestamp {
    time.checked_add(SignedDuration::from_secs(seconds)).unwrap_or(time)
}

/// A person's record that an adoption has replaced is that person's again when it returns with the end of the route's mark.
fn disown_returned_records(changes: &mut [Change]) {
    let value = |record: &Value| ["name", "type", "content"].map(|field| record[field].to_string());
    let (mut of_people, mut replaced, mut unmarked) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for change in changes.iter().filter(|change| change.kind == ChangeKind::Delete) {
        let host = change
            .before
            .as_ref()
            .and_then(|record| text(record, "/name").strip_prefix(names::ingress::MARK_PREFIX));
        unmarked.extend(host.map(|host| (change.at, host.to_owned())));
    }
    for change in changes.iter_mut().filter(|change| change.object == ObjectKind::DnsRecord) {
        match (&change.before, &change.after) {
            (Some(record), None) if change.who != OUT_OF_BAND && of_people.contains(&change.id) => {
                replaced.insert(value(record));
            }
            (None, Some(record)) => {
                if unmarked.contains(&(change.at, text(record, "/name").to_owned()))
                    && replaced.remove(&value(record))
                {
                    OUT_OF_BAND.clone_into(&mut change.who);
                }
                of_people.extend((change.who == OUT_OF_BAND).then(|| change.id.clone()));
            }
            _ => {}
        }
    }
}
