//! The keys of a KV namespace and the tables of a database, of which only the names are simulated.
//!
//! A dashboard edit sets their number, and the names are then generated. Requests add and remove single names.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::Outcome;
use super::collection::{Error, Write};
use super::shape::Shape;

/// Names in one object. Each request lists them all, and the history keeps every version of the list.
pub(super) const NAMES_MAX: usize = 10_000;
pub(super) const COUNT: Shape = Shape::Integer(0, NAMES_MAX as i64);

/// Where an object stores a set of names.
pub(super) struct Names {
    /// The member with their number.
    pub(super) count: &'static str,
    /// The member with the names, which is absent while they are generated.
    pub(super) list: &'static str,
    /// What a generated name begins with.
    pub(super) prefix: &'static str,
}

impl Names {
    pub(super) fn of(&self, json: &Value) -> BTreeSet<String> {
        match json[self.list].as_array() {
            Some(names) => names.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
            None => {
                let count = json[self.count].as_u64().unwrap_or_default();
                (1..=count).map(|number| format!("{}_{number}", self.prefix)).collect()
            }
        }
    }

    pub(super) fn store(&self, json: &mut Value, names: &BTreeSet<String>) {
        json[self.count] = names.len().into();
        json[self.list] = json!(names);
    }

    /// Applies a dashboard edit of the member `edited`, whose new value becomes the number of names.
    pub(super) fn resize(
        &self,
        write: &Write<'_>,
        json: &mut Value,
        edited: &str,
        error: Error,
    ) -> Outcome<()> {
        write.report(json, edited, &COUNT, error)?;
        let is_unchanged = write.before.is_some_and(|before| before[edited] == json[edited]);
        if write.method.is_none() && !write.body[edited].is_null() && !is_unchanged {
            let patch = json!({ self.count: json[edited], self.list: null });
            json_patch::merge(json, &patch);
        }
        Ok(())
    }
}
