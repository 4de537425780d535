//! The Cloudflare objects of an export, and what became of each.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use kinds::export::Download;
use kinds::table::Parents;
use kinds::{Kind, Resource};
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use super::zone_file::Lines;
use crate::output::title;

/// The kinds that the flags and the ownership records of other tools refer to.
pub(crate) const ZONE: &str = "Zone";
pub(super) const RECORD: &str = "DNSRecord";
pub(super) const TUNNEL: &str = "Tunnel";

/// What becomes of an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// It gets a manifest.
    Selected,
    /// It gets none, unless another exported object turns out to refer to it.
    Unselected,
    /// It gets none, but others refer to it as if its resource existed.
    Assumed,
    /// It is selected but cannot be exported, for this reason.
    Skipped(String),
}

/// One Cloudflare object.
#[derive(Clone, Debug)]
pub(crate) struct Object {
    /// The list that it came from.
    pub(super) list: Rc<ObjectList>,
    /// The index of its parent in [`Inventory::objects`].
    pub(crate) parent: Option<usize>,
    /// Its position in the list or its line in a zone file, starting at 1.
    pub(crate) position: usize,
    /// The object as Cloudflare returns it.
    pub(crate) wire: Value,
    pub(super) download: Option<Download>,
    /// The name of its resource.
    pub(crate) name: String,
    pub(crate) state: State,
    /// Why it cannot be exported. This counts only once it is selected.
    pub(super) obstacle: Option<String>,
}

impl Object {
    pub(super) fn new(
        list: &Rc<ObjectList>,
        parent: Option<usize>,
        position: usize,
        wire: Value,
        state: State,
    ) -> Self {
        let hooks = &list.kind.hooks;
        let other_type = (hooks.checks.incompatible)(&wire)
            .map(|_| format!("it is of a type that {} does not cover", list.kind.name));
        let obstacle = (hooks.checks.unusable)(&wire).or(other_type);
        Self {
            list: Rc::clone(list),
            parent,
            position,
            wire,
            download: None,
            name: String::new(),
            state,
            obstacle,
        }
    }

    pub(crate) fn kind(&self) -> &'static Kind {
        self.list.kind
    }

    pub(super) fn id(&self) -> &str {
        self.kind().id_of(&self.wire).unwrap_or_default()
    }

    pub(super) fn canonical(&self) -> Value {
        (self.kind().hooks.conversion.canonical)(&self.wire, &Parents::new())
    }

    /// The values of its key, by which adoption finds it.
    pub(super) fn key(&self) -> BTreeMap<&'static str, String> {
        (self.kind().hooks.conversion.key)(&self.canonical())
    }

    /// The suffix that separates it from objects of the same name, such as a bucket's `/eu`.
    pub(super) fn partition(&self) -> String {
        self.kind().partition(&Resource { spec: self.list.fields.clone().into(), ..Resource::default() })
    }

    pub(crate) fn is_exportable(&self) -> bool {
        self.state == State::Selected && self.obstacle.is_none()
    }
}

/// A list that Cloudflare refused.
#[derive(Debug)]
pub(crate) struct Unread {
    pub(crate) list: Rc<ObjectList>,
    pub(crate) parent: Option<usize>,
    pub(crate) why: String,
    /// Whether a permission would help.
    pub(crate) lacks_permission: bool,
}

/// The Page Rules of the exported zones, which have no kind.
#[derive(Debug, Default)]
pub(crate) struct PageRules {
    /// The index of each zone, and its Page Rules until they are converted.
    pub(super) found: Vec<(usize, Vec<Value>)>,
    /// The zones whose Page Rules could not be read, by the reason.
    pub(crate) unread: BTreeMap<String, Vec<String>>,
    /// The manifests of each converted Page Rule, by the resource name of the zone.
    pub(crate) converted: BTreeMap<String, Vec<String>>,
    /// The others, each with the reason.
    pub(crate) skipped: Vec<(String, String)>,
}

/// Everything that was read.
#[derive(Debug, Default)]
pub(crate) struct Inventory {
    /// The objects in the order of [`kinds::KINDS`], so that each comes after those that it can refer to.
    pub(crate) objects: Vec<Object>,
    pub(crate) unread: Vec<Unread>,
    /// The records of the ownership registry, if its zone was read.
    pub(super) registry: Vec<Value>,
    /// The fields and other details that could not be read, each with the reason, and where.
    pub(crate) unread_parts: BTreeMap<String, Vec<String>>,
    /// The kinds that are selected, or that an exported object asked for.
    pub(crate) relevant: RefCell<BTreeSet<&'static str>>,
    /// The lines of the zone file, if the objects come from one and so may not exist in Cloudflare.
    pub(crate) lines: Option<Lines>,
    /// The rules and settings that no manifest can hold, and where each was found.
    pub(crate) uncovered: BTreeMap<String, Vec<String>>,
    pub(crate) page_rules: PageRules,
    pub(crate) notes: Vec<String>,
}

impl Inventory {
    /// Returns the objects that others can refer to, by their kind and by their ID or name.
    pub(super) fn targets(&self) -> BTreeMap<(&'static str, String), usize> {
        let referenced: BTreeSet<&str> =
            kinds::KINDS.iter().filter(|it| it.is_referenced()).map(|it| it.name).collect();
        let objects =
            || self.objects.iter().enumerate().filter(|(_, it)| referenced.contains(it.kind().name));
        let entry = |at, object: &Object, word: &str| {
            ((object.kind().name, format!("{word}{}", object.partition())), at)
        };
        let by_name = objects().map(|(at, object)| entry(at, object, &object.kind().title(&object.wire)));
        by_name.chain(objects().map(|(at, object)| entry(at, object, object.id()))).collect()
    }

    /// Applies `--zone` to the objects that are in a zone but have another parent, such as a bucket's domains.
    pub(super) fn select_by_zone(&mut self) {
        let targets = self.targets();
        let zone_of = |object: &Object| {
            let reference = object.kind().references.iter().find(|it| it.kind == ZONE && !it.parent)?;
            let id = object.wire.pointer(object.kind().field(reference.field)?.wire)?.as_str()?;
            targets.get(&(ZONE, id.to_owned())).copied().zip(object.parent)
        };
        for at in 0..self.objects.len() {
            let Some((zone, parent)) = zone_of(&self.objects[at]) else { continue };
            self.objects[at].state = self.objects[zone].state.clone();
            if self.objects[at].state == State::Selected {
                self.objects[parent].state = State::Selected;
            }
        }
    }

    /// Names an object in a message. A document, such as a tunnel's configuration, goes by its parent.
    pub(crate) fn title(&self, object: &Object) -> String {
        match object.parent.filter(|_| object.kind().traits().is_part_of_parent) {
            Some(parent) => self.title(&self.objects[parent]),
            None => title::of_object(object.kind(), &object.wire) + &object.partition(),
        }
    }

    /// The zone that an object is, or belongs to.
    pub(crate) fn zone_of<'i>(&'i self, object: &'i Object) -> Option<&'i Object> {
        [Some(object), object.parent.map(|at| &self.objects[at])]
            .into_iter()
            .flatten()
            .find(|it| it.kind().name == ZONE)
    }
}
