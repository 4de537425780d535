//! Tracks the test objects that exist in Cloudflare, and decides which writes may be sent.
//!
//! This does not rely on the operator, which is what is being tested. An object belongs to the test only once a response
//! has shown it with the test's name.

use std::collections::{BTreeMap, BTreeSet};

use http::Method;
use kinds::Kind;
use kinds::table::IdFormat;
use serde_json::Value;

use super::case::{self, DESCRIPTION, Target};

/// An object of the test.
struct Owned {
    kind: &'static Kind,
    name: String,
    /// Whether a DELETE was answered since a response last showed it.
    is_deleted: bool,
}

/// Why a write is harmless.
pub(super) enum Permit {
    Create(&'static Kind),
    /// It creates the entry point of a phase, with the test's rule in it.
    CreateEntryPoint(&'static Kind),
    Change,
}

#[derive(Default)]
pub(super) struct Ledger {
    pub(super) target: Target,
    /// The objects by their paths.
    objects: BTreeMap<String, Owned>,
    /// The IDs of the entry points to which each kind may add its rule.
    entry_points: BTreeSet<(&'static str, String)>,
    /// The path of an entry point that the test created, if the last response showed it without rules.
    emptied: Option<(String, Owned)>,
    /// The same for an entry point that existed before.
    pub(super) foreign_emptied: Option<String>,
    /// The kinds with a create that may have taken effect, although no response has shown its object.
    pub(super) unconfirmed: BTreeSet<&'static str>,
}

impl Ledger {
    /// Returns the writable kinds whose collection contains the path, each with the path of that collection.
    fn kinds_at(&self, path: &str) -> Vec<(&'static Kind, String)> {
        let at = |kind: &'static Kind| {
            let root = self.path(kind, kind.routes.collection.split("/{ruleset}").next()?)?;
            is_within(path, &root).then_some((kind, root))
        };
        kinds::KINDS.iter().copied().filter(|it| case::of(it).is_some()).filter_map(at).collect()
    }

    fn path(&self, kind: &Kind, template: &str) -> Option<String> {
        Some(
            template
                .replace("{account}", &self.target.account)
                .replace("{parent}", self.target.parent(kind)?),
        )
    }

    /// Returns `None` for a write that must not be sent.
    pub(super) fn permit(&self, method: &Method, path: &str, body: &Value) -> Option<Permit> {
        let is_harmless = |kind: &Kind, it: &Value| {
            self.target.owns(kind, it) && (!kind.traits().is_ordered || it["enabled"] == false)
        };
        if method == Method::DELETE && self.emptied.as_ref().is_some_and(|(own, _)| own == path) {
            return Some(Permit::Change);
        }
        if let Some((own, Owned { kind, .. })) = self.objects.iter().find(|(own, _)| is_within(path, own)) {
            let keeps_name = own != path || !kind.traits().is_ordered && case::name_of(kind, body).is_none();
            return (method == Method::DELETE || keeps_name || is_harmless(kind, body))
                .then_some(Permit::Change);
        }
        self.kinds_at(path).into_iter().find_map(|(kind, root)| {
            let is_create =
                match (method, kind.traits().is_ordered, &Vec::from_iter(path[root.len()..].split('/'))[1..])
                {
                    (&Method::POST, true, []) => {
                        let [rule] = body["rules"].as_array()?.as_slice() else { return None };
                        let is_own = has_phase(kind, body) && is_harmless(kind, rule);
                        return is_own.then_some(Permit::CreateEntryPoint(kind));
                    }
                    (&Method::POST, true, [ruleset, "rules"]) => {
                        self.entry_points.contains(&(kind.name, (*ruleset).to_owned()))
                            && is_harmless(kind, body)
                    }
                    (&Method::POST, false, []) => is_harmless(kind, body),
                    (&Method::PUT, false, [name]) => {
                        kind.identity.format == IdFormat::Name && *name == self.target.name()
                    }
                    _ => false,
                };
            is_create.then_some(Permit::Create(kind))
        })
    }

    /// Records the test objects in the `result` of a response, and returns them.
    pub(super) fn observe(&mut self, path: &str, result: &Value) -> Vec<Value> {
        (self.emptied, self.foreign_emptied) = (None, None);
        let mut seen = Vec::new();
        for (kind, root) in self.kinds_at(path) {
            let (is_rule, ruleset) = (kind.traits().is_ordered, result["id"].as_str().unwrap_or_default());
            if is_rule && !(has_phase(kind, result) && is_id(ruleset)) {
                continue;
            }
            if is_rule {
                self.observe_entry_point(kind, format!("{root}/{ruleset}"), result);
                self.entry_points.insert((kind.name, ruleset.to_owned()));
            }
            // Rules and buckets are listed in a member of the result.
            let members = result.as_object().filter(|_| is_rule || kind.id_of(result).is_none());
            let lists = members.into_iter().flat_map(|it| it.values()).chain([result]);
            for object in lists.filter_map(Value::as_array).flatten().chain((!is_rule).then_some(result)) {
                let id = kind.id_of(object).filter(|id| is_id(id) && self.target.owns(kind, object));
                let Some((id, item)) = id.zip(self.path(kind, kind.routes.item)) else { continue };
                let name = case::name_of(kind, object).unwrap_or_default().to_owned();
                let is_deleted =
                    kind.routes.tombstone.and_then(|it| object.pointer(it)).is_some_and(|it| !it.is_null());
                let item = item.replace("{ruleset}", ruleset).replace("{id}", id);
                self.objects.insert(item, Owned { kind, name, is_deleted });
                self.unconfirmed.remove(kind.name);
                seen.push(object.clone());
            }
        }
        seen
    }

    fn observe_entry_point(&mut self, kind: &'static Kind, path: String, ruleset: &Value) {
        if !ruleset["rules"].is_null() && !ruleset["rules"].as_array().is_some_and(Vec::is_empty) {
            return;
        }
        match ruleset[DESCRIPTION].as_str().filter(|name| self.target.matches("{name}", name)) {
            Some(name) => {
                self.emptied =
                    Some((path, Owned { kind, name: format!("{name} (empty ruleset)"), is_deleted: false }));
            }
            None => self.foreign_emptied = Some(path),
        }
    }

    pub(super) fn deleted(&mut self, path: &str) {
        if let Some(object) = self.objects.get_mut(path) {
            object.is_deleted = true;
        }
    }

    /// Whether the path is that of a test object, or of a part of one.
    pub(super) fn covers(&self, path: &str) -> bool {
        self.objects.iter().any(|(own, it)| !it.kind.traits().is_ordered && is_within(path, own))
    }

    /// Whether an object of the kind may ever have existed.
    pub(super) fn has_touched(&self, kind: &Kind) -> bool {
        self.unconfirmed.contains(kind.name) || self.objects.values().any(|it| it.kind.name == kind.name)
    }

    /// Returns the path and the name of each object of the kind that is still to be deleted.
    pub(super) fn remaining(&self, kind: &Kind) -> Vec<(String, String)> {
        let all = self.emptied.iter().map(|(path, it)| (path, it)).chain(&self.objects);
        let remaining = all.filter(|(_, it)| it.kind.name == kind.name && !it.is_deleted);
        remaining.map(|(path, it)| (path.clone(), it.name.clone())).collect()
    }
}

fn has_phase(kind: &Kind, ruleset: &Value) -> bool {
    kind.phases().any(|phase| ruleset["phase"] == phase)
}

fn is_within(path: &str, root: &str) -> bool {
    path.strip_prefix(root).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Any other text could make a path address another object.
fn is_id(id: &str) -> bool {
    !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}
