//! Defines [`Losses`]: what a deletion would destroy or break, and what of that is unknown.

use std::collections::BTreeSet;

use cf_api::request::Request;
use kinds::table::Paging;

use crate::model::{ReadFault, listed};

/// One thing that is deleted together with an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lost {
    /// The name of its kind, or a word such as `secret`.
    pub kind: &'static str,
    /// Its name for people.
    pub name: String,
    /// Its Cloudflare ID.
    pub id: String,
}

impl Lost {
    pub(super) fn part((kind, name): (&'static str, String)) -> Self {
        Self { kind, id: name.clone(), name }
    }
}

/// What the deletion of one object affects.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Losses {
    /// What is deleted with it.
    pub objects: Vec<Lost>,
    /// The names of the Workers and other objects that bind it.
    pub users: Vec<String>,
    /// The kinds and names of the objects that have its ID in their settings.
    pub(super) referrers: Vec<String>,
    /// What would be left open to anyone.
    pub(super) opened: Option<String>,
    /// An affected object that another cluster holds, with that cluster.
    pub(super) held: Option<String>,
    /// Whether a live peer holds such an object.
    pub(super) is_held_by_peer: bool,
    /// Whether a read has shown that the object itself has nothing to lose.
    pub is_empty: bool,
    /// The failed reads, each with the name of the kind that is therefore unknown.
    pub unread: Vec<(&'static str, ReadFault)>,
    /// Likewise, the reads that the token may not make, and that few tokens may. They never stop a deletion.
    pub skipped: Vec<(&'static str, ReadFault)>,
    /// The hosts that would lose a login, and for which the token sees no zone.
    pub unseen_hosts: Vec<String>,
    /// The reads that must be made before the result is complete.
    pub(crate) pending: Vec<(Request, Option<Paging>)>,
}

impl Losses {
    /// Returns the warning for a write that goes ahead, if the token may not read everything that it affects.
    pub(crate) fn skipped_checks(&self) -> Option<String> {
        let failed = self.unread.iter().chain(&self.skipped).filter(|(_, fault)| is_refusal(fault));
        let names = BTreeSet::from_iter(failed.map(|(name, _)| *name));
        let kinds = names.iter().filter_map(|name| kinds::kind(name));
        let permissions = BTreeSet::from_iter(kinds.map(|kind| format!("{:?}", kind.permissions.read.reads)));
        let mut gaps = Vec::new();
        if !self.unseen_hosts.is_empty() {
            gaps.push(format!(
                "what serves {}, because the token sees no zone for it",
                listed(&self.unseen_hosts)
            ));
        }
        if !names.is_empty() {
            let (names, permissions) =
                (Vec::from_iter(names).join(", "), Vec::from_iter(permissions).join(", "));
            gaps.push(format!("whether this affects any {names}, because the token lacks {permissions}"));
        }
        (!gaps.is_empty()).then(|| format!("the deletion guards did not check {}", gaps.join(", or ")))
    }
}

/// Whether a read failed for lack of a permission.
pub(super) fn is_refusal(fault: &ReadFault) -> bool {
    matches!(fault, ReadFault::Api(error) if error.may_lack_permission())
}
