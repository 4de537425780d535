//! Finds the changes of a Service that neither an effect nor a tunnel's rule shows.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Key;
use model::finding::Entry;

use super::change::BackendChange;
use super::place::Place;
use super::visit::{Gets, Visit};

/// What the requests of all hosts reach, before and after an edit.
#[derive(Default)]
pub(super) struct Backends {
    replaced: BTreeSet<BackendChange>,
    /// The Services that strangers reach now.
    was_open: BTreeSet<Key>,
    /// Those that they reach afterwards, each with a host.
    open: BTreeSet<(Key, String)>,
    /// Those that a login protects afterwards, each with one such host and path.
    protected: BTreeMap<Key, String>,
}

fn is_open(visit: &Visit) -> bool {
    visit.entry < Entry::Unknown && !visit.is_closed && [Gets::Answer, Gets::Error].contains(&visit.gets)
}

impl Backends {
    pub(super) fn add(&mut self, host: &str, place: &Place, was: &Visit, will: &Visit) {
        if is_open(was) {
            self.was_open.extend(was.server.service.clone());
        }
        let Some(new) = &will.server.service else { return };
        if is_open(will) {
            self.open.insert((new.clone(), host.to_owned()));
        } else if will.entry == Entry::Login {
            self.protected.entry(new.clone()).or_insert_with(|| format!("{host}{}", place.pattern()));
        }
        // Another controller chooses the Service, so the tunnel's rule stays as it is.
        if let Some(old) = &was.server.service
            && old != new
            && was.server.url == will.server.url
            && !will.server.follows_list(&was.server)
            && !was.server.follows_list(&will.server)
        {
            let (host, path, old, new) = (host.to_owned(), place.pattern(), old.clone(), new.clone());
            self.replaced.insert(BackendChange::Replaced { host, path, old, new });
        }
    }

    pub(super) fn changes(self) -> Vec<BackendChange> {
        let mut changes = Vec::from_iter(self.replaced);
        for (service, host) in self.open.into_iter().filter(|(service, _)| !self.was_open.contains(service)) {
            if let Some(protected) = self.protected.get(&service) {
                changes.push(BackendChange::Shared { host, service, protected: protected.clone() });
            }
        }
        changes
    }
}
