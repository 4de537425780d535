//! Says which of a plan's writes wait for a pause or a freeze. The dry run itself resumes everything.

use std::collections::BTreeSet;

use kinds::names::{MANAGEMENT_POLICY, PAUSED};
use model::policy::{is_frozen_account, is_paused};
use model::resources::account_kind;
use model::{MemberId, RouteKey, listed};
use operator::preview::World;

use super::finding::Findings;
use crate::preview::routing_objects::all_routes;

/// What is paused or frozen once the manifests are applied.
#[derive(Debug, Default)]
pub(super) struct Pauses {
    resources: BTreeSet<MemberId>,
    routes: BTreeSet<RouteKey>,
    accounts: Vec<String>,
}

impl Pauses {
    /// Resumes the input of a dry run, and returns what was paused.
    pub(super) fn lift(world: &mut World) -> Self {
        let mut pauses = Self::default();
        for (kind, resource) in &world.objects {
            if is_paused(resource) {
                pauses.resources.insert(MemberId::new(kind, resource.key()));
            }
            if kind.name == account_kind() && is_frozen_account(resource) {
                pauses.accounts.push(resource.metadata.name.clone());
            }
        }
        let routes = world.traffic.iter().flat_map(|traffic| &traffic.objects).flat_map(all_routes);
        let paused = routes.filter(|(_, route)| is_paused(route));
        pauses.routes = paused.map(|(source, route)| source.key(route.key())).collect();
        world.resume();
        pauses
    }

    /// Marks the paused resources, and adds the notes about routes and accounts.
    pub(super) fn mark(&self, findings: &mut Findings) {
        for object in findings.objects.iter_mut().filter(|object| self.resources.contains(&object.member)) {
            object.paused = Some(if object.is_at_rest() {
                format!("paused by annotation {PAUSED}; resuming would change nothing")
            } else {
                format!("paused by annotation {PAUSED}, so this takes effect only once you remove it")
            });
        }
        if let Some(served) = &findings.served {
            let shown = self.routes.iter().filter(|route| served.is_shown(route));
            let names = Vec::from_iter(shown.map(|route| route.member().to_string()));
            if !names.is_empty() {
                findings.notes.push(format!(
                    "annotation {PAUSED} pauses {}; the plan shows what resuming would write",
                    listed(&names)
                ));
            }
        }
        findings.frozen = Vec::from_iter(self.accounts.iter().map(|name| {
            format!(
                "CloudflareAccount {name} is frozen by annotation {MANAGEMENT_POLICY}, so its writes and deletions wait, and \
                 failover is off; the plan shows what resuming would write"
            )
        }));
    }
}
