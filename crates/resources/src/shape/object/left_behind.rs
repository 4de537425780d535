//! Keeps the DNS records that a deleted resource has left behind from holding up another deletion, so that a prune finishes.

use kinds::Kind;
use kinds::names::routing::RECORD_KIND;
use model::dns::zone::Zone;
use model::dns::{ZoneRecords, parse_record};
use model::{DeletionState, Member};
use serde_json::Value;

/// Removes such records from a list of the objects of a kind and parent, if the member's kind ignores them.
pub(super) fn without(
    state: &DeletionState,
    member: &Member,
    (kind, parent): (&Kind, Option<&str>),
    mut listed: Vec<Value>,
) -> Vec<Value> {
    if !member.kind.ignores_left_records || kind.name != RECORD_KIND {
        return listed;
    }
    // The zone's name matters only for the hashed TXT records of routes, whose CNAMEs have a comment too.
    let zone = Zone { id: parent.unwrap_or_default().to_owned(), name: String::new() };
    let live =
        Vec::from_iter(listed.iter().filter_map(|item| parse_record(item, &member.related.bound_claims)));
    let records = ZoneRecords::new(&zone, &live);
    let own = member.external_id().map(str::to_ascii_lowercase);
    for record in live.iter().filter(|record| record.tunnel() == own) {
        if state.former_holders.is_left_behind(&records, record) {
            listed.retain(|item| item["id"] != record.id);
        }
    }
    listed
}
