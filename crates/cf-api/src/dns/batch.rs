//! Types for Cloudflare's DNS batch endpoint, which applies many record changes to one zone in a single transaction.
//!
//! This module matches the records in a response to the operations that were sent. `model::dns` groups changes into
//! batches, builds the request and handles a rejected batch.

use crate::envelope::ApiResponse;
use serde_json::Value;

/// The changes of a batch. Cloudflare runs deletes, patches, puts, posts, in this order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BatchBody {
    /// The IDs of the records to delete.
    pub deletes: Vec<String>,
    /// The ID of each record to patch, with the fields to change.
    pub patches: Vec<(String, Value)>,
    /// The ID of each record to overwrite, with the complete new record.
    pub puts: Vec<(String, Value)>,
    /// The type of each record to create.
    pub posts: Vec<Value>,
}

/// The records in a batch response, each at the same index as its operation in the [`BatchBody`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BatchResponse {
    /// The deleted records (at least their `id`).
    pub deletes: Vec<Value>,
    /// The patched records.
    pub patches: Vec<Value>,
    /// The overwritten records.
    pub puts: Vec<Value>,
    /// The created records.
    pub posts: Vec<Value>,
}

/// A batch response does not match the request. The changes were probably applied, so read the records again before the
/// next write.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BatchError {
    /// The number of records in the response differs from the number of operations.
    #[error("the batch response has {got} records in {list}, expected {wanted}")]
    Count {
        /// `deletes`, `patches`, `puts` or `posts`.
        list: &'static str,
        /// Operations sent.
        wanted: usize,
        /// Records returned.
        got: usize,
    },
    /// A record in the response matches no operation.
    #[error("record {at} in {list} of the batch response matches no requested operation")]
    Foreign {
        /// `deletes`, `patches`, `puts` or `posts`.
        list: &'static str,
        /// The zero-based index in the list.
        at: usize,
    },
}

impl BatchResponse {
    /// Matches the records in a response to the operations of its batch. Created records are matched by position and
    /// must have the requested record type. All others are matched by ID.
    ///
    /// # Errors
    /// [`BatchError::Count`] or [`BatchError::Foreign`] if they cannot be matched unambiguously.
    pub fn read(body: &BatchBody, mut answer: ApiResponse) -> Result<BatchResponse, BatchError> {
        let answer = &mut answer;
        let ids = |changes: &[(String, Value)]| changes.iter().map(|(id, _)| id.clone()).collect::<Vec<_>>();
        Ok(BatchResponse {
            deletes: by_id("deletes", &body.deletes, answer)?,
            patches: by_id("patches", &ids(&body.patches), answer)?,
            puts: by_id("puts", &ids(&body.puts), answer)?,
            posts: by_place(&body.posts, answer)?,
        })
    }

    /// The records in the order in which Cloudflare ran the operations: deletes, patches, puts, posts.
    pub fn in_order(self) -> impl Iterator<Item = Value> {
        self.deletes.into_iter().chain(self.patches).chain(self.puts).chain(self.posts)
    }
}

/// Moves the records out of the response, because a copy of a full batch takes megabytes.
fn records(list: &'static str, wanted: usize, answer: &mut ApiResponse) -> Result<Vec<Value>, BatchError> {
    let records =
        answer.result.get_mut(list).and_then(Value::as_array_mut).map(std::mem::take).unwrap_or_default();
    if records.len() == wanted {
        Ok(records)
    } else {
        Err(BatchError::Count { list, wanted, got: records.len() })
    }
}

fn by_id(list: &'static str, ids: &[String], answer: &mut ApiResponse) -> Result<Vec<Value>, BatchError> {
    let mut records = records(list, ids.len(), answer)?;
    let id_of = |record: &Value, id: &str| record.get("id").and_then(Value::as_str) == Some(id);
    let mut sorted = Vec::with_capacity(ids.len());
    for (at, id) in ids.iter().enumerate() {
        // The record is nearly always at the same index. The search handles a response in a different order.
        let found = Some(at).filter(|at| id_of(&records[*at], id));
        let found = found.or_else(|| records.iter().position(|record| id_of(record, id)));
        sorted.push(records[found.ok_or(BatchError::Foreign { list, at })?].take());
    }
    Ok(sorted)
}

fn by_place(posts: &[Value], answer: &mut ApiResponse) -> Result<Vec<Value>, BatchError> {
    let records = records("posts", posts.len(), answer)?;
    for (at, (post, record)) in posts.iter().zip(&records).enumerate() {
        let has_id = record.get("id").and_then(Value::as_str).is_some_and(|id| !id.is_empty());
        if !has_id || *post != record["type"] {
            return Err(BatchError::Foreign { list: "posts", at });
        }
    }
    Ok(records)
}
