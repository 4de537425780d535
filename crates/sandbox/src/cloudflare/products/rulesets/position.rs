//! The order of rules: the `position` of a request, and which rules a replacement moves.

use std::sync::Arc;

use serde_json::Value;

use super::error::invalid;
use super::store::RuleVersion;
use crate::cloudflare::envelope::{ApiErrors, NO_CODE};

/// The index at which `position` inserts a rule among the `others`.
pub(super) fn index(position: &Value, others: &[Arc<RuleVersion>]) -> Result<usize, ApiErrors> {
    let mut members = position.as_object().into_iter().flatten().filter(|(_, value)| !value.is_null());
    let not_one =
        || invalid(NO_CODE, "/position", position, "it must have exactly one of before, after, index");
    let (Some((name, value)), None) = (members.next(), members.next()) else { return Err(not_one()) };
    let refuse = |reason: &str| invalid(NO_CODE, &format!("/position/{name}"), value, reason);
    let anchor = || {
        let found = others.iter().position(|rule| *value == rule.id);
        found.ok_or_else(|| refuse("the ruleset has no other rule with this ID"))
    };
    match name.as_str() {
        "before" if value == "" => Ok(0),
        "after" if value == "" => Ok(others.len()),
        "before" => anchor(),
        "after" => Ok(anchor()? + 1),
        "index" => {
            let index = value.as_u64().and_then(|number| usize::try_from(number).ok()?.checked_sub(1));
            let reason = format!("it must be an integer from 1 to {}", others.len() + 1);
            index.filter(|index| *index <= others.len()).ok_or_else(|| refuse(&reason))
        }
        _ => Err(not_one()),
    }
}

/// Given the old indexes of rules in their new order, returns the most that can have stayed in place, sorted.
pub(super) fn unmoved(old_indexes: &[usize]) -> Vec<usize> {
    // The longest increasing subsequence: `tails[n]` ends the best one of length n + 1.
    let mut tails: Vec<usize> = Vec::new();
    let mut previous = Vec::with_capacity(old_indexes.len());
    for (at, index) in old_indexes.iter().enumerate() {
        let length = tails.partition_point(|tail| old_indexes[*tail] < *index);
        previous.push(length.checked_sub(1).map(|shorter| tails[shorter]));
        match tails.get_mut(length) {
            Some(tail) => *tail = at,
            None => tails.push(at),
        }
    }
    let chain = std::iter::successors(tails.last().copied(), |at| previous[*at]);
    let mut unmoved: Vec<usize> = chain.map(|at| old_indexes[at]).collect();
    unmoved.reverse();
    unmoved
}
