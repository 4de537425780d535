//! Prints what Cloudflare deletes together with an object, such as the records of a zone that no resource manages.

use std::collections::BTreeMap;

use model::ReadFault;
use serde_json::{Value, json};

use crate::output::{harmless, title};

/// The most lost objects that the text lists without `--verbose`. JSON output has all of them.
const OBJECTS_SHOWN: usize = 50;

/// The objects that are lost with a deleted one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Losses {
    /// The kind, name and ID of each object.
    objects: Vec<(&'static str, String, String)>,
    /// The kinds that could not be listed, by the reason.
    unread: BTreeMap<String, Vec<&'static str>>,
    /// Whether such a kind may have objects that are destroyed or broken, and not only left open.
    is_incomplete: bool,
    /// The hosts that lose a login, and for which the token sees no zone.
    unseen_hosts: Vec<String>,
    /// Whether a read has shown that the deleted object itself has nothing to lose.
    pub(super) is_empty: bool,
}

impl Losses {
    pub(super) fn of(found: &resources::shape::Losses) -> Self {
        let objects = found.objects.iter().map(|lost| (lost.kind, title::cut(&lost.name), lost.id.clone()));
        let mut losses = Self {
            objects: objects.collect(),
            unread: BTreeMap::new(),
            is_incomplete: !found.unread.is_empty(),
            unseen_hosts: found.unseen_hosts.clone(),
            is_empty: found.is_empty,
        };
        for (kind, fault) in BTreeMap::from_iter(found.skipped.iter().chain(&found.unread).cloned()) {
            let why = match fault {
                ReadFault::Api(error) if error.may_lack_permission() => {
                    "the token may not read them".to_owned()
                }
                ReadFault::Api(error) => error.text(),
                ReadFault::Cause(cause) => cause.to_string(),
            };
            losses.unread.entry(why).or_default().push(kind);
        }
        losses
    }

    pub(super) fn count(&self) -> usize {
        self.objects.len()
    }

    /// An empty store has no data to lose, whatever is bound to it.
    pub(super) fn may_destroy_data(&self) -> bool {
        self.count() > 0 || self.is_incomplete && !self.is_empty
    }

    /// The lines below the deletion in the text output.
    pub(super) fn lines(&self, verbose: bool) -> Vec<String> {
        let shown = if verbose { usize::MAX } else { OBJECTS_SHOWN };
        let mut lines = Vec::from_iter((self.count() > 0).then(|| "Lost with it:".to_owned()));
        lines.extend(
            self.objects.iter().take(shown).map(|(kind, name, _)| format!("  - {kind} {}", harmless(name))),
        );
        if self.count() > shown {
            lines.push(format!("  - and {} more; --verbose shows all", self.count() - shown));
        }
        let unread = self.unread.iter();
        lines.extend(unread.map(|(why, kinds)| {
            format!("Not checked: whether this affects any {} ({})", kinds.join(", "), harmless(why))
        }));
        lines.extend(self.unseen_hosts.iter().map(|host| {
            format!("Not checked: what serves {} (the token sees no zone for it)", harmless(host))
        }));
        lines
    }

    /// Adds the keys `lost`, `unread` and `unreadHosts` to an action in the JSON output, where they are not empty.
    pub(super) fn add_to(&self, action: &mut Value) {
        if self.count() > 0 {
            action["lost"] = self
                .objects
                .iter()
                .map(|(kind, name, id)| json!({ "kind": kind, "name": name, "id": id }))
                .collect();
        }
        if !self.unread.is_empty() {
            action["unread"] = self.unread.values().flatten().copied().collect();
        }
        if !self.unseen_hosts.is_empty() {
            action["unreadHosts"] = json!(self.unseen_hosts);
        }
    }
}
