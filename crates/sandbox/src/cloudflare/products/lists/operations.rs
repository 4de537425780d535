//! Bulk operations, which replace the items of a list asynchronously on the sandbox's clock.
//!
//! An operation is pending, then running, then completed or failed. The items change only on completion.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use super::error::ListError;
use super::items::Item;
use super::{List, find};
use crate::cloudflare::call::{Actor, Call};
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::{Context, Outcome, table};
use crate::cloudflare::state::{World, stamp};

/// How long an operation is pending, and how long it takes in all: a client that polls every 2 s sees it unfinished.
const PENDING_FOR: SignedDuration = SignedDuration::from_secs(1);
const TAKES: SignedDuration = SignedDuration::from_secs(3);
/// How long `num_items` lags behind the items: long enough to mislead a client that reads it right after completion.
const COUNT_LAG: SignedDuration = SignedDuration::from_secs(5);
/// Finished operations that can still be polled: ten for each list of an account at its default quota.
const FINISHED_MAX: usize = 10_000;

struct Operation {
    id: String,
    account: String,
    list_id: String,
    actor: Actor,
    submitted: Timestamp,
    /// Why it will fail, or has failed.
    error: Option<String>,
}

/// The operations of all accounts. They all take equally long, so they finish in the order of their submission.
#[derive(Default)]
pub(in crate::cloudflare::products) struct Operations {
    open: VecDeque<(Operation, Arc<[Item]>)>,
    finished: VecDeque<Operation>,
    /// When to update `num_items`, with the account and the list's ID.
    recounts: VecDeque<(Timestamp, String, String)>,
}

/// A PUT replaces all items. A POST adds to them, and replaces only those with the same key.
pub(super) fn write_items(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let list = find(world, context, call.id(1))?;
    let mut items = list.parse_items(&call.json()?)?;
    if call.routed.row.method == "POST" {
        let added = BTreeSet::from_iter(items.iter().map(|item| &item.key));
        let all = list.items.iter().filter(|old| !added.contains(&old.key)).chain(&*items);
        items =
            list.parse_items(&all.map(|it| json!({ list.kind: it.value, "comment": it.comment })).collect())?;
    }
    let is_busy = world.tables.list_operations.open.iter().any(|(open, _)| open.account == context.scope);
    if is_busy && world.switches.list_operations_exclusive {
        return Err(ListError::Busy.into());
    }
    let operation = Operation {
        id: world.ids.next(),
        account: context.scope.to_owned(),
        list_id: call.id(1).to_owned(),
        actor: context.actor.clone(),
        submitted: context.now,
        error: world.switches.list_operation_error.take(),
    };
    let result = json!({ "operation_id": operation.id });
    world.tables.list_operations.open.push_back((operation, items));
    Ok(Reply::value(&result))
}

pub(super) fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let Operations { open, finished, .. } = &world.tables.list_operations;
    let is_asked = |operation: &&Operation| operation.id == call.id(1) && operation.account == context.scope;
    if let Some(operation) = open.iter().map(|(operation, _)| operation).find(is_asked) {
        let status = if context.now < operation.submitted + PENDING_FOR { "pending" } else { "running" };
        return Ok(Reply::value(&json!({ "id": operation.id, "status": status })));
    }
    let operation = finished.iter().rfind(is_asked).ok_or(ListError::NoOperation)?;
    let mut result =
        json!({ "id": operation.id, "status": "completed", "completed": stamp(operation.submitted + TAKES) });
    if let Some(error) = &operation.error {
        result["status"] = "failed".into();
        result["error"] = error.as_str().into();
    }
    Ok(Reply::value(&result))
}

/// Finishes the operations and updates the counts that are due.
pub(super) fn advance(world: &mut World, now: Timestamp) {
    let is_due = |(operation, _): &mut (Operation, _)| operation.submitted + TAKES <= now;
    while let Some((mut operation, items)) = world.tables.list_operations.open.pop_front_if(is_due) {
        if operation.error.is_none() {
            operation.error = complete(world, &operation, items).err().map(|error| error.to_string());
        }
        let finished = &mut world.tables.list_operations.finished;
        if finished.len() == FINISHED_MAX {
            finished.pop_front();
        }
        finished.push_back(operation);
    }
    while let Some((_, account, id)) =
        world.tables.list_operations.recounts.pop_front_if(|(at, ..)| *at <= now)
    {
        if let Some(list) = world.tables.lists.in_scope_mut(&account).find(|list| list.id == id) {
            list.num_items = list.items.len();
        }
    }
}

fn complete(world: &mut World, operation: &Operation, items: Arc<[Item]>) -> Result<(), ListError> {
    let now = operation.submitted + TAKES;
    let context = Context { now, actor: &operation.actor, scope: &operation.account };
    let list = find(world, &context, &operation.list_id)?.clone();
    world.tables.list_operations.recounts.push_back((
        now + COUNT_LAG,
        operation.account.clone(),
        list.id.clone(),
    ));
    table::store(world, &context, List { items, items_written: now, modified: now, ..list });
    Ok(())
}
