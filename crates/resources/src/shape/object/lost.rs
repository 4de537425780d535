//! Defines [`Losses`]: what a deletion would destroy or break, and what of that is unknown.

use std::collections::BTreeSet;

use cf_api::error::Class as ErrorClass;
use cf_api::request::Request;
use kinds::table::Paging;
use kinds::{Kind, Reason, names};
use model::hold::Detail;
use model::resources::zone_kind;
use model::{Event, Hold, NEEDS_PERMISSION, ReadFault, limits, listed, shortened};
use serde_json::Value;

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
    /// Whether it is the login of hosts that only a deleted route served.
    pub(super) is_of_deleted_route: bool,
    /// The reads that must be made before the result is complete.
    pub(crate) pending: Vec<(Request, Option<Paging>)>,
}

impl Losses {
    /// Returns the Event for a write that goes ahead, if the token may not read everything that it affects.
    pub(crate) fn skipped_checks(&self) -> Option<Event> {
        let failed = self.unread.iter().chain(&self.skipped).filter(|(_, fault)| is_refusal(fault));
        let names = BTreeSet::from_iter(failed.map(|(name, _)| *name));
        let kinds = names.iter().filter_map(|name| kinds::kind(name));
        let permissions = BTreeSet::from_iter(kinds.map(|kind| format!("{:?}", kind.permissions.read.reads)));
        // Only these reads show that the route was all that served the host.
        let needed = [
            zone_kind(),
            names::routing::RECORD_KIND,
            names::routing::APPLICATION_KIND,
            names::routing::CONFIGURATION_KIND,
        ];
        let normal = self.is_of_deleted_route
            && self.unseen_hosts.is_empty()
            && !needed.iter().any(|kind| names.contains(kind));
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
        let note = format!("the deletion guards did not check {}", gaps.join(", or "));
        (!gaps.is_empty()).then(|| Event { normal, ..Event::warning(Reason::GuardSkipped, &note) })
    }
}

/// Whether a read failed for lack of a permission.
pub(super) fn is_refusal(fault: &ReadFault) -> bool {
    matches!(fault, ReadFault::Api(error) if error.may_lack_permission())
}

/// Returns the hold for a deletion with these losses, if it must wait.
pub(super) fn objection(deleted: &Kind, losses: &Losses) -> Option<Hold> {
    let in_use = |message: String| Some(Hold::new(Reason::InUse, message));
    if !losses.objects.is_empty() {
        let names = losses.objects.iter().map(|lost| format!("{} {}", lost.kind, lost.name));
        let names: Vec<String> = names.map(|name| shortened(&name, limits::LOST_NAME_BYTES_MAX)).collect();
        return in_use(format!("the deletion would also destroy {}", listed(&names)));
    }
    if !losses.users.is_empty() {
        return in_use(format!("the deletion would destroy data that is bound by {}", listed(&losses.users)));
    }
    if !losses.referrers.is_empty() {
        return in_use(format!("the object is still used in Cloudflare by {}", listed(&losses.referrers)));
    }
    failed_reads(deleted, losses).next().or_else(|| in_use(losses.opened.clone()?))
}

/// Returns a hold for each failed read that leaves the losses unknown.
pub(super) fn failed_reads(deleted: &Kind, losses: &Losses) -> impl Iterator<Item = Hold> {
    losses.unread.iter().filter_map(|(name, fault)| {
        let doing = format!("check which {name} objects the deletion would affect");
        match fault {
            // Few tokens may read every product, but every zone in use has DNS records, and an object that exists
            // only to be used by zones is likely to be.
            ReadFault::Api(error) if error.may_lack_permission() => {
                let is_needed = |kind: &&Kind| {
                    kind.must_be_read || (deleted.hooks.deletion.used_in_zones_by)(&Value::Null).is_some()
                };
                let permission = kinds::kind(name).filter(is_needed)?.permissions.read;
                let message = format!("cannot {doing}{NEEDS_PERMISSION}{permission}: {}", error.text());
                Some(Hold::new(Reason::InUse, message))
            }
            ReadFault::Api(error) => {
                let reason = if error.class() == ErrorClass::RateLimited {
                    Reason::RateLimited
                } else {
                    Reason::APIError
                };
                let hold = Hold::new(reason, format!("cannot {doing}: {}", error.text()));
                Some(Hold {
                    retry_after: error.retry_after,
                    detail: error.blocked_until.is_some().then_some(Detail::RateLimited),
                    ..hold
                })
            }
            ReadFault::Cause(cause) => Some(Hold::from_cause(cause, &doing)),
        }
    })
}
