//! Finds the facts of kflare's resources by their name, or by the ID of their object.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::Key;
use model::MemberId;

use crate::access_rules::Reference;
use crate::health::{Problem, Standing};
use crate::policies::{Directory, Known};
use crate::resource::{Details, ResourceFacts};
use crate::state::Health;

/// The number of references that are followed to the cause of a failure. Access groups can form a cycle.
const CAUSES_MAX: usize = 8;

pub(super) struct Resources<'r> {
    all: &'r [Arc<ResourceFacts>],
    /// Leaves out records, which nothing refers to, and of which there can be thousands.
    by_name: BTreeMap<&'r MemberId, &'r ResourceFacts>,
    by_id: BTreeMap<&'r str, &'r ResourceFacts>,
    pub(super) access: Arc<Directory>,
}

impl<'r> Resources<'r> {
    pub(super) fn new(all: &'r [Arc<ResourceFacts>]) -> Self {
        let (mut by_name, mut by_id) = (BTreeMap::new(), BTreeMap::new());
        let mut access = Directory::default();
        for facts in all {
            let id = match &facts.details {
                Details::Record(_) => continue,
                Details::Policy(id, policy) => {
                    let known = Known { value: Arc::clone(policy), is_in_sync: facts.is_in_sync() };
                    list(&mut access.policies, facts, id.as_deref(), known);
                    id.as_deref()
                }
                Details::Group(id, group) => {
                    let known = Known { value: Arc::clone(group), is_in_sync: facts.is_in_sync() };
                    list(&mut access.groups, facts, id.as_deref(), known);
                    None
                }
                Details::Provider(id, method) => {
                    list(&mut access.providers, facts, id.as_deref(), *method);
                    None
                }
                Details::Pool(pool) => pool.id.as_deref(),
                _ => None,
            };
            by_name.insert(&facts.id, &**facts);
            by_id.extend(id.map(|id| (id, &**facts)));
        }
        Self { all, by_name, by_id, access: Arc::new(access) }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &'r ResourceFacts> + use<'r> {
        self.all.iter().map(Arc::as_ref)
    }

    pub(super) fn get(&self, id: &MemberId) -> Option<&'r ResourceFacts> {
        self.by_name.get(id).copied()
    }

    pub(super) fn named(&self, kind: &'static str, key: &Key) -> Option<&'r ResourceFacts> {
        self.get(&MemberId { kind, key: key.clone() })
    }

    pub(super) fn find(&self, kind: &'static str, reference: &Reference) -> Option<&'r ResourceFacts> {
        match reference {
            Reference::Resource(key) => self.named(kind, key),
            Reference::Id(id) => self.by_id.get(id.as_str()).copied().filter(|facts| facts.id.kind == kind),
        }
    }

    /// What a resource means for the hosts that need it. If it waits for another, the message is that of the root cause.
    pub(super) fn health(&self, facts: &ResourceFacts) -> Health {
        let Some(problem) = facts.problem.as_deref() else { return Health::OK };
        let awaited = |problem: &Problem| {
            let found = problem.awaits.iter().filter_map(|id| self.get(id));
            let mut failing = found.filter_map(|other| Some((&other.id, other.problem.as_deref()?)));
            failing.find(|(_, problem)| problem.standing != Standing::InSync)
        };
        let chain = std::iter::successors(awaited(problem), |(_, problem)| awaited(problem));
        problem.health(chain.take(CAUSES_MAX).last())
    }
}

/// Adds a resource under both references that can name it.
fn list<T: Clone>(all: &mut BTreeMap<Reference, T>, facts: &ResourceFacts, id: Option<&str>, value: T) {
    all.extend(id.map(|id| (Reference::Id(id.to_owned()), value.clone())));
    all.insert(Reference::Resource(facts.id.key.clone()), value);
}
