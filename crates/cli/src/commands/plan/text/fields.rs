//! Formats the fields of a created or changed Cloudflare object, with the names and in the form of its manifest.

use std::collections::{BTreeMap, BTreeSet};

use kinds::export::Export;
use kinds::hooks::external_dns::HERITAGE;
use kinds::json::as_items;
use kinds::names::routing::TUNNEL_DOMAIN;
use kinds::spec_form::{self, BINDINGS};
use kinds::upload::HIDDEN;
use kinds::{Kind, Resource};
use model::audit::{Action, ChangeRecord};
use model::{FieldDiff, MemberId};
use serde_json::Value;

use super::{difference, yaml};
use crate::commands::plan::specs::Specs;

/// What is needed to show the values of one resource.
pub(in crate::commands::plan) struct Fields<'f> {
    pub(in crate::commands::plan) kind: &'static Kind,
    pub(in crate::commands::plan) schema: &'f Value,
    pub(in crate::commands::plan) specs: &'f Specs,
    pub(in crate::commands::plan) namespace: &'f str,
    /// The resource of each Cloudflare ID.
    pub(in crate::commands::plan) owners: &'f BTreeMap<String, MemberId>,
}

impl Fields<'_> {
    /// Returns the lines for a new object: the fields in the request body, and then `more`.
    pub(in crate::commands::plan) fn created(&self, body: &Value, more: &[FieldDiff]) -> Vec<String> {
        let (mut diffs, mut rest) = (Vec::new(), body.clone());
        for field in self.kind.fields {
            let Some(value) = body.pointer(field.wire) else { continue };
            rest.pointer_mut(field.wire).map(Value::take);
            // A reference is sent as the plain name, which has its own field.
            let is_repeated = self.kind.named_reference().is_some_and(|named| named.field == field.name);
            let is_empty = is_blank(value) && self.specs.after.get(field.name).is_none();
            if !is_repeated && !is_empty {
                diffs.push(FieldDiff { field: field.name, from: Value::Null, to: value.clone() });
            }
        }
        diffs.extend_from_slice(more);
        let (mut lines, mut is_from_manifest) = (Vec::new(), false);
        for diff in &diffs {
            let (value, spec) =
                (self.pruned(self.shown(diff.field, &diff.to)), &self.specs.after[diff.field]);
            let takes_spec = !spec.is_null() && self.needs_manifest(diff.field, &value);
            is_from_manifest |= takes_spec;
            let value = if takes_spec { spec } else { &value };
            if self.is_set(diff) {
                lines.extend(difference::of_set(diff.field, &Value::Null, value));
            } else {
                lines.extend(yaml::field(diff.field, value, '+'));
            }
        }
        // The other members of a request are kflare's own, unless the manifest has them too.
        let mut others = self.with_export(|export| spec_form::of_others(export, &rest));
        if is_from_manifest {
            // A field such as the defaults of a list completes what the manifest's entries say.
            others = self.specs.after.clone();
        }
        for (name, value) in yaml::members(&others) {
            let is_said = diffs.iter().any(|diff| diff.field == name)
                || self.kind.parent().is_some_and(|parent| parent.field == name);
            if !is_said && self.specs.after.get(name).is_some() && self.kind.field(name).is_none() {
                lines.extend(yaml::field(name, &self.with_owners(value), '+'));
            }
        }
        lines
    }

    /// Formats a changed field, for example `ttl: 120 -> 300`. A list gets one line per entry that differs.
    pub(in crate::commands::plan) fn changed(&self, diff: &FieldDiff) -> Vec<String> {
        let exact = [&diff.from, &diff.to].map(|value| self.shown(diff.field, value));
        let has_settings = self.kind.traits().has_settings;
        let pruned = exact.clone().map(|value| if has_settings { value } else { self.pruned(value) });
        if pruned.iter().any(|value| self.needs_manifest(diff.field, value))
            && !diff.to_string().contains(HIDDEN)
            && self.follows_from_edit(diff)
        {
            return difference::lines(
                diff.field,
                &self.specs.before[diff.field],
                &self.specs.after[diff.field],
            );
        }
        // No simplification may hide the difference itself.
        let raw = [diff.from.clone(), diff.to.clone()];
        let [from, to] = [pruned, exact].into_iter().find(|[from, to]| from != to).unwrap_or(raw);
        if self.is_set(diff) {
            difference::of_set(diff.field, &from, &to)
        } else if has_settings {
            members(diff.field, &from, &to)
        } else {
            difference::lines(diff.field, &from, &to)
        }
    }

    /// Whether a value has another structure than its field, so that only the manifest has the user's words for it. A
    /// credential that the plan hides must not come back that way.
    fn needs_manifest(&self, field: &str, value: &Value) -> bool {
        !spec_form::fits(value, &self.schema["properties"][field]) && !value.to_string().contains(HIDDEN)
    }

    /// Whether the edit of a field in the manifest is all that changes it. Drift or another field would be hidden otherwise.
    fn follows_from_edit(&self, diff: &FieldDiff) -> bool {
        let Specs { before, object_before, after } = self.specs;
        let mut names = [before, after].into_iter().filter_map(Value::as_object).flat_map(|spec| spec.keys());
        let has_other_cause =
            names.any(|name| self.kind.field(name).is_none() && before[name] != after[name]);
        let Some(field) = self.kind.field(diff.field) else { return false };
        if has_other_cause || before.is_null() || before[diff.field] == after[diff.field] {
            return false;
        }
        let declared = object_before.pointer(field.wire).unwrap_or(&Value::Null);
        if !self.is_set(diff) {
            return *declared == diff.from;
        }
        let declared = BTreeSet::from_iter(as_items(declared).iter().map(Value::to_string));
        let is_declared = |entry: &Value| declared.contains(&entry.to_string());
        as_items(&diff.from).iter().all(is_declared) && !as_items(&diff.to).iter().any(is_declared)
    }

    fn with_export(&self, convert: impl FnOnce(&Export<'_>) -> Value) -> Value {
        let find = |kind: &'static str, id: &str| {
            let key = &self.owners.get(id).filter(|owner| owner.kind == kind)?.key;
            Some(if key.namespace == self.namespace { key.name.to_string() } else { key.to_string() })
        };
        let parent = &Resource::default();
        convert(&Export {
            kind: self.kind,
            schema: self.schema,
            name: "",
            parent,
            find: &find,
            download: None,
        })
    }

    fn shown(&self, field: &str, wire: &Value) -> Value {
        self.with_owners(&self.with_export(|export| spec_form::of_field(export, field, wire)))
    }

    /// Names the resource of each remaining ID, such as a tunnel's in a CNAME.
    fn with_owners(&self, value: &Value) -> Value {
        match value {
            Value::String(text) => {
                let tunnel = text.strip_suffix(TUNNEL_DOMAIN).and_then(|id| id.strip_suffix('.'));
                let id = tunnel.unwrap_or(text);
                match self.owners.get(id) {
                    Some(owner) => text.replace(id, &format!("<ID of {owner}>")).into(),
                    None => value.clone(),
                }
            }
            Value::Array(items) => items.iter().map(|item| self.with_owners(item)).collect(),
            Value::Object(members) => {
                members.iter().map(|(name, member)| (name, self.with_owners(member))).collect()
            }
            _ => value.clone(),
        }
    }

    /// Drops the members that are empty or off, and that neither manifest names. Cloudflare returns many of those.
    fn pruned(&self, mut value: Value) -> Value {
        let mut named = BTreeSet::new();
        add_names(&self.specs.before, &mut named);
        add_names(&self.specs.after, &mut named);
        prune(&mut value, &named);
        value
    }

    fn is_set(&self, diff: &FieldDiff) -> bool {
        match self.kind.field(diff.field) {
            Some(field) => field.is_separate_set(),
            None => self.kind.traits().has_bindings && diff.field == BINDINGS,
        }
    }
}

fn is_blank(value: &Value) -> bool {
    value.is_null() || *value == "" || value.as_array().is_some_and(Vec::is_empty)
}

fn add_names<'v>(value: &'v Value, names: &mut BTreeSet<&'v str>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| add_names(item, names)),
        Value::Object(members) => {
            for (name, member) in members {
                names.insert(name);
                add_names(member, names);
            }
        }
        _ => {}
    }
}

fn prune(value: &mut Value, named: &BTreeSet<&str>) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| prune(item, named)),
        Value::Object(members) => {
            members.values_mut().for_each(|member| prune(member, named));
            let matters = |name: &String, member: &Value| {
                // These are on unless they say otherwise.
                let is_off = *member == false && name != "enabled";
                named.contains(name.as_str()) || !(is_blank(member) || is_off)
            };
            // An object that has only such members is there for their sake.
            if members.iter().any(|(name, member)| matters(name, member)) {
                members.retain(|name, member| matters(name, member));
            }
        }
        _ => {}
    }
}

/// Returns one line for each member of a setting that differs.
fn members(path: &str, from: &Value, to: &Value) -> Vec<String> {
    match to {
        _ if from == to => Vec::new(),
        Value::Object(all) => {
            all.iter().flat_map(|(name, to)| members(&format!("{path}.{name}"), &from[name], to)).collect()
        }
        _ => difference::lines(path, from, to),
    }
}

/// Whether the write of a DNSPublisher is for the TXT record that marks another as its own.
pub(super) fn is_ownership(change: &ChangeRecord) -> bool {
    change.fields.text.contains(HERITAGE) && change.action != Action::Update
}

/// Formats the write of a DNSPublisher, for example `+ A www.example.com: 192.0.2.1, proxied`.
pub(super) fn record(change: &ChangeRecord, body: &Value) -> String {
    let (sign, details) = match change.action {
        _ if is_ownership(change) => (if body.is_null() { '-' } else { '+' }, " (ownership)".to_owned()),
        Action::Create => {
            let proxied = if body["proxied"] == true { ", proxied" } else { "" };
            (
                '+',
                format!(
                    ": {}{proxied}",
                    body["content"].as_str().map_or_else(|| body["data"].to_string(), str::to_owned)
                ),
            )
        }
        Action::Update => ('~', format!(": {}", change.fields.text)),
        Action::Delete => {
            let content = change
                .fields
                .text
                .split("; ")
                .find_map(|it| it.strip_prefix("content: ")?.strip_suffix(" -> null"));
            ('-', content.map(|it| format!(": {}", it.trim_matches('"'))).unwrap_or_default())
        }
    };
    format!("{sign} {} {}{details}", change.object_type, change.object)
}
