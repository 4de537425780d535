//! Gives a dry run placeholders for the Secrets that a spec uses and that its user may not read.
//!
//! The values then count as those that kflare has last sent, and every other field is compared as usual.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::json::as_text;
use kinds::table::Source;
use kinds::upload::Data;
use kinds::{Key, names};

use crate::followed::placeholder;
use crate::secret_input::APPLIED;
use crate::{Lookup, Member};

/// Returns what stands for an unknown value, given the `type` of the resource that uses it. A record's content must be valid
/// for its type. No other kind checks the value.
#[must_use]
pub fn assumed_value(record_type: &str) -> &'static str {
    match record_type {
        "SRV" => "0 0 0 unknown.invalid",
        _ => placeholder(record_type),
    }
}

impl Member {
    /// Replaces those of the `forbidden` Secrets that the member has tried to read, and returns them.
    pub fn assume_secrets(&mut self, forbidden: &BTreeSet<Key>) -> Vec<Key> {
        let value: Arc<[u8]> = assumed_value(as_text(&self.object.spec["type"])).as_bytes().into();
        let mut secrets: BTreeMap<Key, Data> = BTreeMap::new();
        for input in self.kind.inputs.iter().filter(|input| input.source == Source::Secret) {
            for (place, key) in input.targets(&self.object).filter(|(_, key)| forbidden.contains(key)) {
                let entries = input.required_keys(&self.object, &place).into_iter();
                let entries = entries.map(|(_, entry)| (entry.to_owned(), Arc::clone(&value)));
                secrets.entry(key).or_default().entries.extend(entries);
            }
        }
        let mut replaced = Vec::new();
        for (key, mut data) in secrets {
            let Some(input) = self.stored.inputs.get_mut(&(Source::Secret, key.name.to_string())) else {
                continue;
            };
            data.assumed = Some(self.object.status[APPLIED].clone());
            data.metadata.labels.insert(names::PUBLISH_IN_DNS.to_owned(), "true".to_owned());
            *input = Lookup::Found(Arc::new(data));
            replaced.push(key);
        }
        replaced
    }
}
