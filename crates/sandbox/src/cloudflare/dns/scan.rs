//! Stub endpoints for Cloudflare's scan for existing DNS records. The simulated scan never finds any.
//!
//! They exist so that clients that call them get a well-formed response.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::super::call::Call;
use super::super::envelope::{ApiErrors, Reply};
use super::error::DnsRefusal;
use crate::cloudflare::state::World;

pub(in crate::cloudflare) fn answer(
    world: &mut World,
    now: Timestamp,
    call: &Call,
) -> Result<Reply, ApiErrors> {
    world.zone_of(now, call)?;
    match call.routed.row.action() {
        ("POST", "scan") => Ok(Reply::value(&json!({ "recs_added": 0, "total_records_parsed": 0 }))),
        ("GET", "review") => Ok(Reply::value(&json!([]))),
        ("POST", "review") => {
            let body = call.json()?;
            for field in ["accepts", "rejects"] {
                match body.get(field) {
                    None | Some(Value::Null | Value::Array(_)) => {}
                    Some(_) => return Err(DnsRefusal::field(field).into()),
                }
            }
            // What was not found cannot be accepted or rejected.
            Ok(Reply::value(&json!({ "accepts": [], "rejects": [] })))
        }
        _ => Ok(Reply::begun()),
    }
}
