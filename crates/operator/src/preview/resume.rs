//! Takes the pauses off the input of a dry run, so that it shows the writes that wait for them.

use kinds::Resource;
use model::policy::is_frozen_account;
use model::protective::{self, Protection};

use super::World;

impl World {
    /// Resumes every paused resource and route, and every frozen account.
    pub fn resume(&mut self) {
        for (kind, resource) in &mut self.objects {
            remove(resource, Protection::Pause);
            if kind.secret.is_some() && is_frozen_account(resource) {
                remove(resource, Protection::Observe);
            }
        }
        if let Some(traffic) = &mut self.traffic {
            let objects = traffic.objects.iter_mut().flatten().chain(&mut traffic.replaced);
            objects.for_each(|(_, object)| remove(object, Protection::Pause));
        }
    }
}

/// Removes the annotation that asks for a protection, also if it is misspelled.
fn remove(resource: &mut Resource, protection: Protection) {
    let metadata = &mut resource.metadata;
    metadata.annotations.remove(protection.form().0);
    while let Some(attempt) = protective::attempt(metadata, protection) {
        metadata.annotations.remove(&attempt.key);
        metadata.labels.remove(&attempt.key);
    }
}
