//! Tolerates a value that Cloudflare accepted but stores in another form, so that it blocks nothing and is not written again.
//!
//! The status keeps a hash of these differences. Any other difference, such as a later edit in the dashboard, is written.
//!
//! A write is judged by its response or by the next read. One that has left the old value is not in sync.

use kinds::json::as_items;
use kinds::names;
use model::difference::has_been_in_sync;
use model::finding::{Remark, has_remark};
use model::limits::STORED_VALUE_BYTES_MAX;
use model::member::SYNCED_HASH;
use model::{FieldDiff, Member, policy, shortened};
use serde_json::{Value, json};

use crate::ownership::fingerprint::digest;

/// Starts the last part of the status's hash.
const MARK: &str = "-stored.";

/// Returns what the status's hash ends with while these differences are tolerated.
pub(crate) fn suffix(diffs: &[FieldDiff]) -> String {
    if diffs.is_empty() { String::new() } else { format!("{MARK}{}", digest(&json!(diffs))) }
}

/// Returns the [`suffix`] in the status.
pub(crate) fn recorded(member: &Member) -> &str {
    let hash = member.object.status[SYNCED_HASH].as_str().unwrap_or_default();
    hash.find(MARK).map_or("", |at| &hash[at..])
}

/// Drops the differences that are recorded, or that remain in another form after this reconcile has written their field.
pub(crate) fn tolerate(member: &Member, diffs: &mut Vec<FieldDiff>) {
    if !diffs.is_empty() && !policy::is_observed(member) {
        let is_recorded = !recorded(member).is_empty() && recorded(member) == suffix(diffs);
        diffs.retain(|diff| {
            !(is_recorded
                || member.progress.update.fields.contains(diff.field)
                    && is_other_form(member, diff)
                    && !is_old_value(member, diff))
        });
    }
}

/// Whether the field still has the value from before its write. That proves an ignored write only if the value was in sync
/// with an earlier spec. In a new or adopted object, it may just as well be Cloudflare's form of the wanted one.
fn is_old_value(member: &Member, diff: &FieldDiff) -> bool {
    (member.progress.update.sent.contains(diff) || is_known_to_be_ignored(member))
        && has_been_in_sync(member)
        && recorded(member).is_empty()
        && !differ_in_spelling(&diff.from, &diff.to)
}

/// Whether the status says that Cloudflare has ignored this very spec, which a restart must not forget.
fn is_known_to_be_ignored(member: &Member) -> bool {
    let finding = member.object.condition_of(names::FINDING_CONDITION);
    has_remark(&member.object, Remark::NotApplied)
        && finding
            .is_some_and(|finding| finding["observedGeneration"] == json!(member.object.metadata.generation))
}

/// Whether two values are the same duration, or differ only in case, in white space, or in a final dot or slash.
fn differ_in_spelling(one: &Value, other: &Value) -> bool {
    let duration = |value: &Value| kinds::duration::nanoseconds(value.as_str()?).ok();
    let spelling = |value: &Value| {
        let text = value.to_string().to_lowercase().replace(char::is_whitespace, "");
        text.replace(".\"", "\"").replace("/\"", "\"")
    };
    spelling(one) == spelling(other) || duration(one).is_some() && duration(one) == duration(other)
}

/// A switch, a number or a choice has only one form, so Cloudflare has ignored its write. In a new or adopted object, that is
/// tolerated if other resources would have to wait for it.
fn is_other_form(member: &Member, FieldDiff { field, from, to }: &FieldDiff) -> bool {
    let Member { kind, object, .. } = member;
    let has_one_form =
        to.is_boolean() || to.is_number() || kind.spec_schema()["properties"][field]["enum"].is_array();
    (!has_one_form || kind.is_referenced() && !kind.traits().is_ordered)
        && !(kind.hooks.exposure.widens)(field, from, to, &object.spec)
}

/// Returns the warning for the tolerated differences.
pub(crate) fn remark(diffs: &[FieldDiff]) -> Option<String> {
    let describe = |FieldDiff { field, from, to }: &FieldDiff| {
        let [from, to] = [(from, to), (to, from)].map(|(own, other)| {
            let differing =
                own.as_array().map(|all| all.iter().filter(|it| !as_items(other).contains(it)).cloned());
            shortened(
                &differing.map_or_else(|| own.clone(), Value::from_iter).to_string(),
                STORED_VALUE_BYTES_MAX,
            )
        });
        format!("{field} as {from} instead of {to}")
    };
    let all = Vec::from_iter(diffs.iter().map(describe)).join(", and ");
    (!diffs.is_empty())
        .then(|| format!("Cloudflare stores {all}, and kflare leaves that until the spec changes"))
}
