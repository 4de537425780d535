//! The merge step of server-side apply: sets the fields of the applied configuration and keeps all other stored fields.
//!
//! The schema decides how deep a merge goes. Maps merge by name, lists with keys merge by key ([`KeyedMerge`]), and anything
//! atomic is replaced as a whole. `change` then removes the fields that the field manager has stopped applying.
//!
//! An error begins with the path to the value that could not be merged, such as `.spec.ports`.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde_json::{Map, Value};

use super::element::Element;
use super::schema::{Kind, Schema};

/// Returns `live` with what `applied` sets.
pub(crate) fn merge(schema: Schema<'_>, live: &Value, applied: &Value) -> Result<Value, String> {
    let kind = schema.kind(applied);
    let changes_kind = !live.is_null() && schema.kind(live) != kind;
    if schema.is_atomic(kind) || changes_kind || (has_no_members(live) && has_no_members(applied)) {
        return Ok(applied.clone());
    }
    match kind {
        Kind::Scalar => Ok(applied.clone()),
        Kind::Map => merge_maps(schema, live, applied).map(Value::Object),
        Kind::List => KeyedMerge::new(schema, items(live), items(applied))?.run().map(Value::Array),
    }
}

fn has_no_members(value: &Value) -> bool {
    match value {
        Value::Object(entries) => entries.is_empty(),
        Value::Array(items) => items.is_empty(),
        _ => true,
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn merge_maps(schema: Schema<'_>, live: &Value, applied: &Value) -> Result<Map<String, Value>, String> {
    let mut merged = live.as_object().cloned().unwrap_or_default();
    for (name, value) in applied.as_object().into_iter().flatten() {
        let member_schema = schema.member(name).schema().unwrap_or(Schema::Deduced);
        let value = merge(member_schema, &live[name], value).map_err(|why| format!(".{name}{why}"))?;
        merged.insert(name.clone(), value);
    }
    Ok(merged)
}

/// The merge of two lists whose items have keys, such as containers by name.
///
/// The applied items come in the applied order. An item that only the stored list has keeps its place among them as far as
/// possible: stored `a x b` and applied `a b c` give `a x b c`.
struct KeyedMerge<'a> {
    schema: Schema<'a>,
    /// The items that have not been handled yet, each after its key.
    live: VecDeque<(Element, &'a Value)>,
    applied: VecDeque<(Element, &'a Value)>,
    /// What each key has in the stored list. That is null if the key occurs twice, so that neither item is merged.
    live_by_key: BTreeMap<Element, &'a Value>,
    applied_by_key: BTreeMap<Element, &'a Value>,
    /// The keys of both lists that are yet to come, in the applied order.
    shared: VecDeque<Element>,
    /// The applied keys that are in `merged`.
    done: BTreeSet<Element>,
    merged: Vec<Value>,
}

impl<'a> KeyedMerge<'a> {
    fn new(schema: Schema<'a>, live: &'a [Value], applied: &'a [Value]) -> Result<Self, String> {
        let (live, applied) = (with_keys(schema, live)?, with_keys(schema, applied)?);
        let mut live_by_key = BTreeMap::new();
        for (key, item) in &live {
            let is_repeated = live_by_key.contains_key(key);
            live_by_key.insert(key.clone(), if is_repeated { &Value::Null } else { *item });
        }
        let applied_by_key = applied.iter().cloned().collect();
        let applied_keys = applied.iter().map(|(key, _)| key.clone());
        let shared = applied_keys.filter(|key| live_by_key.contains_key(key)).collect();
        let (done, merged) = (BTreeSet::new(), Vec::new());
        Ok(Self { schema, live, applied, live_by_key, applied_by_key, shared, done, merged })
    }

    fn run(mut self) -> Result<Vec<Value>, String> {
        while let Some((key, item)) = self.live.front().cloned() {
            if !self.applied_by_key.contains_key(&key) {
                self.merged.push(item.clone());
                self.live.pop_front();
            } else if self.applied.front().is_some_and(|(next, _)| *next == key) {
                self.live.pop_front();
                self.take_applied()?;
            } else if self.shared.front().is_some_and(|next| *next != key) {
                // The applied list has this item at another place, and brings it there.
                self.live.pop_front();
            } else {
                if self.done.contains(&key) {
                    self.live.pop_front();
                }
                self.take_applied()?;
            }
        }
        while !self.applied.is_empty() {
            self.take_applied()?;
        }
        Ok(self.merged)
    }

    /// Adds the next applied item, merged with the stored one of the same key.
    fn take_applied(&mut self) -> Result<(), String> {
        let Some((key, _)) = self.applied.pop_front() else { return Ok(()) };
        let live = self.live_by_key.get(&key).copied().unwrap_or(&Value::Null);
        let item = merge(self.schema.item(), live, self.applied_by_key[&key]);
        self.merged.push(item.map_err(|why| format!("{key}{why}"))?);
        if self.shared.front() == Some(&key) {
            self.shared.pop_front();
        }
        self.done.insert(key);
        Ok(())
    }
}

fn with_keys<'a>(schema: Schema<'_>, items: &'a [Value]) -> Result<VecDeque<(Element, &'a Value)>, String> {
    let mut keyed = VecDeque::new();
    for (index, item) in items.iter().enumerate() {
        let key = schema.element(item).map_err(|why| format!(": element {index}: {why}"))?;
        keyed.push_back((key, item));
    }
    Ok(keyed)
}
