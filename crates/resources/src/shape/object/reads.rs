//! Gives a check the other objects that it needs, from the responses that have arrived, and collects the reads that are missing.

use cf_api::error::Class as ErrorClass;
use cf_api::request::{Method, Request};
use kinds::table::Paging;
use kinds::{Kind, Reason};
use model::placeholder::is_placeholder_id;
use model::request::request;
use model::{
    Context, Hold, Lookup, Member, NEEDS_PERMISSION, ReadFault, ReadResponse, Snapshot, Step,
    hold_from_other_read, unexpected_response,
};
use serde_json::Value;

use crate::shape::inventory::{ObjectList, ensure_permitted};

/// The reads of one check.
pub(super) struct Reads<'s> {
    pub(super) snapshot: &'s Snapshot,
    pub(super) member: &'s Member,
    pub(super) context: &'s Context<'s>,
    /// The reads that must be made before the result counts.
    pub(super) pending: Vec<(Request, Option<Paging>)>,
    /// The first failure, which also voids the result.
    pub(super) failed: Option<Hold>,
    /// Says what was not checked, because the token lacks an optional permission.
    pub(super) skipped: Option<String>,
}

impl<'s> Reads<'s> {
    pub(super) const fn new(snapshot: &'s Snapshot, member: &'s Member, context: &'s Context<'s>) -> Self {
        Self { snapshot, member, context, pending: Vec::new(), failed: None, skipped: None }
    }

    fn response(&mut self, kind: &Kind, read: Option<(Request, Option<Paging>)>) -> Option<ReadResponse> {
        let Some(read) = read else {
            self.fail(kind, &unexpected_response());
            return None;
        };
        // Such an object exists only in a dry run.
        if read.0.path.split('/').any(is_placeholder_id) {
            return None;
        }
        let response =
            self.snapshot.deletions.responses.get(&(self.context.cred.clone(), read.0.to_string()));
        if response.is_none() && !self.pending.contains(&read) {
            self.pending.push(read);
        }
        response.cloned()
    }

    fn fail(&mut self, kind: &Kind, fault: &ReadFault) {
        self.failed.get_or_insert_with(|| hold_from_other_read(self.member, fault, kind));
    }

    /// Like [`Self::get`], for one object that may not exist. It is then null.
    pub(super) fn find(&mut self, path: &'static str, id: &str) -> Value {
        let kind = self.member.kind;
        match self.response(kind, request(Method::Get, path, self.context, id).map(|call| (call, None))) {
            Some(ReadResponse::One(result)) => return result,
            Some(ReadResponse::Failed(ReadFault::Api(error))) if error.class() == ErrorClass::NotFound => {}
            Some(ReadResponse::Failed(fault)) => self.fail(kind, &fault),
            Some(ReadResponse::Many { .. }) => self.fail(kind, &unexpected_response()),
            None => {}
        }
        Value::Null
    }

    /// Returns the objects of a list, or none while a response is missing. Fails if the list hides them from the token.
    pub(super) fn objects(&mut self, list: &ObjectList) -> Result<Vec<Value>, ReadFault> {
        let Some(response) = self.response(list.kind, list.request()) else { return Ok(Vec::new()) };
        let objects = list.objects(response)?;
        if objects.is_empty()
            && let Some(probe) = list.permission_probe()
            && let Some(response) = self.response(list.kind, Some((probe, None)))
        {
            ensure_permitted(response)?;
        }
        Ok(objects)
    }

    /// Returns the step to take while an answer is missing. Fails if a read has failed.
    pub(super) fn wait(&mut self) -> Result<Option<Step>, Hold> {
        match self.failed.take() {
            Some(hold) => Err(hold),
            None if self.pending.is_empty() => Ok(None),
            None => Ok(Some(Step::Reading)),
        }
    }

    /// Lists the objects of a kind, below the parent with this ID or else below the account.
    pub(super) fn list(&mut self, kind: &str, parent: Option<&str>) -> Vec<Value> {
        let (account, mut objects) = (self.context.account, Vec::new());
        let Some(kind) = kinds::kind(kind) else { return objects };
        for list in ObjectList::all(kind, account, parent.unwrap_or(account)) {
            match self.objects(&list) {
                Ok(found) => objects.extend(found),
                Err(fault) => self.fail(kind, &fault),
            }
        }
        objects
    }

    /// Lists the account's objects of a kind that the token need not be able to read. Without the permission, `skipped` gets a
    /// message in which `doing` follows "cannot".
    pub(super) fn list_if_permitted(&mut self, kind: &str, doing: &str) -> Vec<Value> {
        let (account, mut objects) = (self.context.account, Vec::new());
        let Some(kind) = kinds::kind(kind) else { return objects };
        for list in ObjectList::all(kind, account, account) {
            match self.objects(&list) {
                Ok(found) => objects.extend(found),
                Err(ReadFault::Api(error)) if error.lacks_zero_trust() => {}
                Err(ReadFault::Api(error)) if error.may_lack_permission() => {
                    let permission = kind.permissions.read;
                    let (name, on) = (permission.reads, permission.on);
                    self.skipped = Some(format!(
                        "cannot {doing}{NEEDS_PERMISSION}{name:?} on the {on}; add it to the token"
                    ));
                }
                Err(fault) => self.fail(kind, &fault),
            }
        }
        objects
    }

    /// Returns the result of a GET of this path template.
    pub(super) fn get(&mut self, path: &'static str, id: &str) -> Value {
        let kind = self.member.kind;
        let read = request(Method::Get, path, self.context, id).map(|call| (call, Some(Paging::Single)));
        match self.response(kind, read) {
            Some(ReadResponse::One(result)) => return result,
            Some(ReadResponse::Many { items, .. }) => return items.iter().collect(),
            Some(ReadResponse::Failed(fault)) => self.fail(kind, &fault),
            None => {}
        }
        Value::Null
    }

    /// Returns the rules of each tunnel through which this cluster's routes ask to serve a host.
    pub(super) fn own_rules(&mut self, host: &str) -> Vec<Vec<Value>> {
        match &self.member.related.host_owners.routes {
            Lookup::Found(routes) => return routes.rules(host),
            Lookup::Unknown(why) => {
                self.failed.get_or_insert(Hold::new(
                    Reason::APIError,
                    format!("cannot check the routes of {host}: {why}"),
                ));
            }
            Lookup::Missing | Lookup::Unread => {}
        }
        Vec::new()
    }
}
