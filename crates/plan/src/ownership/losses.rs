//! Finds what a deletion would destroy or break besides the resource's own object: the objects inside it, the parts
//! that were added outside kflare, and the Workers that bind it.
//!
//! The deletion guards wait for these losses, and `kflare plan` prints them.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request};
use jiff::Timestamp;
use kinds::Kind;
use kinds::table::Paging;
use serde_json::Value;

use crate::inventory::{self, ObjectList, id_of};
use crate::model::act::CredId;
use crate::model::context::Context;
use crate::model::read::ReadResponse;
use crate::model::request::request;
use crate::model::snapshot::{Lookup, Member, Observed, ReadFault};
use crate::observe::fold::unexpected_response;

/// What a reconcile knows only because members are being deleted.
#[derive(Clone, Debug, Default)]
pub struct DeletionState {
    /// The time at which the reconcile began.
    pub began: Timestamp,
    /// The deletion timestamp of the members' CRD.
    pub crd_deleted: Lookup<Timestamp>,
    /// Set in a dry run: the IDs of the objects that it has deleted or updated, which Cloudflare still shows unchanged.
    pub simulated: Option<BTreeSet<String>>,
    /// The responses by token and URI. Members share them, so ten databases cost no more reads than one.
    pub responses: BTreeMap<(CredId, String), ReadResponse>,
}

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

/// What the deletion of one object affects.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Losses {
    /// What is deleted with it.
    pub objects: Vec<Lost>,
    /// The names of the Workers that bind it.
    pub users: Vec<String>,
    /// The failed reads, each with the name of the kind that is therefore unknown.
    pub unread: Vec<(&'static str, ReadFault)>,
    /// The reads that must be made before the result is complete.
    pub(crate) pending: Vec<(Request, Option<Paging>)>,
}

/// Collects the losses from the responses that have arrived.
struct Search<'s> {
    state: &'s DeletionState,
    member: &'s Member,
    context: &'s Context<'s>,
    external: &'s str,
    losses: Losses,
}

/// Returns what deleting the member's object `external` affects. Its users cost a read for each Worker, so they are
/// optional.
pub(crate) fn find(
    state: &DeletionState,
    member: &Member,
    context: &Context<'_>,
    external: &str,
    with_users: bool,
) -> Losses {
    let live = if member.recorded == Observed::Unread { &member.live } else { &member.recorded };
    // A deletion gets past a failed read of such an object only to repeat a delete that had passed the guards.
    if member.kind.is_seen_first() && live.seen().is_none() {
        return Losses::default();
    }
    let mut search = Search { state, member, context, external, losses: Losses::default() };
    for kind in inventory::children(member.kind) {
        for list in ObjectList::all(kind, context.account, external) {
            search.list(&list).iter().for_each(|object| search.add(kind, object));
        }
    }
    live.seen().into_iter().for_each(|live| search.add_parts(live));
    if with_users {
        search.add_users();
    }
    search.losses.objects.sort();
    search.losses
}

impl Search<'_> {
    fn response(&mut self, kind: &Kind, read: Option<(Request, Option<Paging>)>) -> Option<ReadResponse> {
        let Some(read) = read else {
            self.losses.unread.push((kind.name, unexpected_response()));
            return None;
        };
        let response = self.state.responses.get(&(self.context.cred.clone(), read.0.uri()));
        self.losses.pending.extend(response.is_none().then_some(read));
        response.cloned()
    }

    fn list(&mut self, list: &ObjectList) -> Vec<Value> {
        let Some(response) = self.response(list.kind, list.request()) else { return Vec::new() };
        list.objects(response)
            .map_err(|fault| self.losses.unread.push((list.kind.name, fault)))
            .unwrap_or_default()
    }

    /// Returns the settings of an uploaded object.
    fn settings(&mut self, kind: &Kind, id: &str) -> Option<Value> {
        let context = Context { headers: Vec::new(), ..self.context.clone() };
        let read =
            request(Method::Get, kind.content_routes()?.settings, &context, id).map(|call| (call, None));
        let fault = match self.response(kind, read)? {
            ReadResponse::One(settings) if settings.is_object() => return Some(settings),
            ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => {
                return None;
            }
            ReadResponse::Failed(fault) => fault,
            _ => unexpected_response(),
        };
        self.losses.unread.push((kind.name, fault));
        None
    }

    fn add(&mut self, kind: &Kind, object: &Value) {
        let id = id_of(kind, object).to_owned();
        // A document always exists, and has no description while it is empty.
        let name = if kind.traits().is_part_of_parent {
            (kind.hooks.described)(object)
        } else {
            Some(kind.title(object))
        };
        if !self.state.simulated.as_ref().is_some_and(|simulated| simulated.contains(&id)) {
            self.losses.objects.extend(name.map(|name| Lost { kind: kind.name, name, id }));
        }
    }

    fn add_parts(&mut self, live: &Value) {
        let Member { kind, object: resource, .. } = self.member;
        for (attached, object) in (kind.hooks.attached)(live) {
            kinds::kind(attached).into_iter().for_each(|attached| self.add(attached, &object));
        }
        let settings = self.settings(kind, self.external);
        let parts = (kind.hooks.unmanaged)(resource, settings.as_ref().unwrap_or(live));
        self.losses.objects.extend(parts.into_iter().map(|(kind, name)| Lost {
            kind,
            id: name.clone(),
            name,
        }));
    }

    fn add_users(&mut self) {
        let (Member { kind, object: resource, .. }, account) = (self.member, self.context.account);
        let can_bind = |user: &&&Kind| {
            user.traits().has_bindings && user.references.iter().any(|it| it.kind == kind.name)
        };
        for list in
            kinds::KINDS.iter().filter(can_bind).flat_map(|user| ObjectList::all(user, account, account))
        {
            for user in self.list(&list) {
                let settings = self.settings(list.kind, id_of(list.kind, &user));
                if settings.is_some_and(|it| (list.kind.hooks.binds)(&it, kind.name, resource, self.external))
                {
                    self.losses.users.push(format!("Worker {}", id_of(list.kind, &user)));
                }
            }
        }
    }
}
