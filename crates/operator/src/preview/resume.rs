//! Takes the pauses off the input of a dry run, so that it shows the writes that wait for them.

use kinds::{Resource, names};
use plan::model::policy::is_frozen_account;
use plan::protective::{self, Protection};

use super::World;

impl World {
    /// Resumes every paused resource and route, and every frozen account.
    pub fn resume(&mut self) {
        for (kind, resource) in &mut self.objects {
            unpause(resource);
            if kind.traits().is_credential && is_frozen_account(resource) {
                resource.metadata.annotations.remove(names::MANAGEMENT_POLICY);
            }
        }
        if let Some(traffic) = &mut self.traffic {
            let objects = traffic.objects.iter_mut().flatten().chain(&mut traffic.replaced);
            objects.for_each(|(_, object)| unpause(object));
        }
    }
}

/// Removes the pause, also if it is misspelled.
fn unpause(resource: &mut Resource) {
    let metadata = &mut resource.metadata;
    metadata.annotations.remove(names::PAUSED);
    while let Some(attempt) = protective::attempt(metadata, Protection::Pause) {
        metadata.annotations.remove(&attempt.key);
        metadata.labels.remove(&attempt.key);
    }
}
