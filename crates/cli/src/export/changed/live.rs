//! Reads the object of a resource, and converts it to the spec that describes it now.

use std::collections::BTreeMap;
use std::rc::Rc;

use cf_api::token::Secret;
use kinds::export::{Export, Exported, ZONE_SCOPE};
use kinds::json::text;
use kinds::table::Scope;
use kinds::{Key, Kind, Resource};
use model::ReadFault;
use operator::Transport;
use operator::reader::Reader;
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use crate::cloudflare::{described, objects};
use crate::cluster::Snapshot;
use crate::export::object::{Object, State, ZONE};
use crate::export::{details, settings};
use crate::preview::drift::{account_id, parent};

/// An object as Cloudflare has it.
pub(super) struct Found {
    pub(super) object: Object,
    pub(super) exported: Exported,
}

/// The objects of a list by their ID, each with its position.
type Listed = BTreeMap<String, (usize, Value)>;

pub(super) struct LiveObjects<'l> {
    cloudflare: &'l Transport,
    snapshot: &'l Snapshot,
    /// The resources that a spec can refer to, by their kind and by the ID or name of their object.
    targets: BTreeMap<(&'static str, String), Vec<Key>>,
    /// The lists that were read, by their kind and request.
    lists: BTreeMap<String, Listed>,
    readers: Vec<(Secret, Rc<Reader>)>,
}

impl<'l> LiveObjects<'l> {
    pub(super) fn new(cloudflare: &'l Transport, snapshot: &'l Snapshot) -> Self {
        let mut targets = BTreeMap::<_, Vec<Key>>::new();
        for kind in kinds::KINDS.iter().filter(|kind| kind.is_referenced()) {
            for resource in snapshot.all(kind.name) {
                for word in kind.shown_id(resource).into_iter().chain(resource.spec_str("/name")) {
                    let word = format!("{word}{}", kind.partition(resource));
                    targets.entry((kind.name, word)).or_default().push(resource.key());
                }
            }
        }
        Self { cloudflare, snapshot, targets, lists: BTreeMap::new(), readers: Vec::new() }
    }

    /// Fails with the reason why no spec describes the object.
    pub(super) async fn export(
        &mut self,
        kind: &'static Kind,
        resource: &Resource,
        token: Option<&Secret>,
    ) -> Result<Found, String> {
        let cannot_read = |fault: ReadFault| format!("cannot read it: {}", described(&fault));
        let (Some((_, owner)), Some(token), false) =
            (parent(self.snapshot, kind, resource), token, kind.traits().is_credential)
        else {
            return Err("this kind cannot be exported".to_owned());
        };
        let reader = self.reader(token);
        let mut object =
            self.find(&reader, kind, resource).await.map_err(cannot_read)?.ok_or("no list shows it")?;
        details::details(&reader, &mut object).await.map_err(cannot_read)?;
        settings::read(&reader, &mut object, || {}).await.map_err(cannot_read)?;
        let namespace = &resource.metadata.namespace;
        let find = |kind: &'static str, word: &str| {
            let keys = self.targets.get(&(kind, word.to_owned()))?;
            let key = keys.iter().find(|key| key.namespace == *namespace).or(keys.first())?;
            let is_near = key.namespace == *namespace || kinds::kind(kind)?.scope == Scope::Cluster;
            Some(if is_near { key.name.to_string() } else { format!("{key}") })
        };
        let (schema, download) = (&kind.spec_schema(), object.download.as_ref());
        let export =
            Export { kind, schema, name: &resource.metadata.name, parent: owner, find: &find, download };
        let mut exported = (kind.hooks.conversion.export)(&object.wire, &export)?.unwrap_or_default();
        split_namespaces(&mut exported.spec, false);
        Ok(Found { object, exported })
    }

    /// All reads with one token share its rate limit.
    fn reader(&mut self, token: &Secret) -> Rc<Reader> {
        if let Some((_, reader)) =
            self.readers.iter().find(|(known, _)| known.fingerprint() == token.fingerprint())
        {
            return Rc::clone(reader);
        }
        let reader =
            Rc::new(Reader::new(self.cloudflare.clone(), token.clone(), &self.snapshot.installation.config));
        self.readers.push((token.clone(), Rc::clone(&reader)));
        reader
    }

    async fn find(
        &mut self,
        reader: &Reader,
        kind: &'static Kind,
        resource: &Resource,
    ) -> Result<Option<Object>, ReadFault> {
        let Some(list) = list_of(self.snapshot, kind, resource) else { return Ok(None) };
        let zone = kind.routes.zone.and_then(|scope| {
            let reference = kind.references.iter().find(|reference| reference.field == scope.reference)?;
            let (_, key) = reference.targets(resource).next()?;
            kinds::kind(ZONE)?.shown_id(self.snapshot.get(ZONE, &key)?)
        });
        let name = format!(
            "{} {} {} {zone:?} {:?}",
            kind.name,
            list.parent,
            kind.partition(resource),
            list.request()
        );
        if !self.lists.contains_key(&name) {
            let found = match zone.and_then(|zone| Some((zone, list.in_zone(zone)?))) {
                Some((zone, (request, paging))) => {
                    let mut found = Vec::from_iter(reader.list(&request, paging).await?.iter());
                    found.iter_mut().for_each(|wire| wire[ZONE_SCOPE] = zone.into());
                    found
                }
                None => objects(reader, &list).await?,
            };
            let entry = |(wire, position): (Value, usize)| {
                (kind.id_of(&wire).unwrap_or_default().to_owned(), (position, wire))
            };
            self.lists.insert(name.clone(), found.into_iter().zip(1..).map(entry).collect());
        }
        let listed = &self.lists[&name];
        let found = match kind.shown_id(resource) {
            _ if kind.traits().is_part_of_parent => listed.values().next(),
            id => id.and_then(|id| listed.get(id)),
        };
        let list = Rc::new(list);
        Ok(found.map(|(position, wire)| Object::new(&list, None, *position, wire.clone(), State::Selected)))
    }
}

/// Returns the list that has a resource's object.
fn list_of(snapshot: &Snapshot, kind: &'static Kind, resource: &Resource) -> Option<ObjectList> {
    let ((parent_kind, owner), account) =
        (parent(snapshot, kind, resource)?, account_id(snapshot, kind, resource)?);
    let mut lists = ObjectList::all(kind, account, parent_kind.shown_id(owner)?);
    let is_own = |list: &ObjectList| list.fields.iter().all(|(field, value)| resource.spec[field] == *value);
    // A spec may leave out the value of the first list, such as the default jurisdiction.
    let position = lists.iter().rposition(is_own).unwrap_or_default();
    (position < lists.len()).then(|| lists.swap_remove(position).inheriting(parent_kind.headers(owner)))
}

/// Turns each reference to `namespace/name` into its two fields. The kinds' conversions know only names.
fn split_namespaces(value: &mut Value, is_reference: bool) {
    if is_reference && let Some((namespace, name)) = text(value, "name").split_once('/') {
        *value = serde_json::json!({ "name": name, "namespace": namespace });
    }
    match value {
        Value::Object(members) => {
            for (name, member) in members {
                split_namespaces(member, name.ends_with("Ref") || name.ends_with("Refs"));
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| split_namespaces(item, is_reference)),
        _ => {}
    }
}
