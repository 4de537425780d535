//! The destination addresses of Email Routing. A dashboard edit of `verified` stands for the confirmation mail.

use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use super::{COMMON, INVALID, is_address, rules};
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::collection::{Collection, Error, Field, Use, Write};
use crate::cloudflare::products::shape::Shape::TextThat;
use crate::cloudflare::products::{Context, Outcome};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::token::PermissionGroup;

/// Stands for the address of the account's owner, which needs no confirmation.
const OWNER: &str = "owner@";
const TOO_RECENT: Error = Error(400, 2032, "Destination address has been created too recently");
/// How long a new address gets [`TOO_RECENT`]. Cloudflare does not document it.
const COOLDOWN: SignedDuration = SignedDuration::from_mins(15);

pub(super) const ADDRESSES: &Collection = &Collection {
    name: "email-address",
    permission: PermissionGroup::account(
        "Email Routing Addresses Read",
        "Email Routing Addresses Edit",
        "email_and_messaging",
    ),
    path: "/accounts/{account_id}/email/routing/addresses",
    item: "/accounts/{account_id}/email/routing/addresses/{address_id}",
    updates: &[],
    key: "email",
    created: Some("created"),
    modified: Some("modified"),
    fields: &[Field("/email", Use::Fixed, TextThat(is_address), INVALID)],
    not_found: Error(404, 2015, "Destination address not found"),
    // The status and code are assumed.
    exists: Some(Error(409, 2007, "Destination address {} already exists")),
    handler: |it, world, context, call| match call.routed.row.method {
        "DELETE" => Ok(Reply::value(&delete(world, context, call.id(1))?)),
        _ => it.serve(world, context, call),
    },
    select: |query, rows| {
        rows.retain(|row| {
            query.get("verified").is_none_or(|it| row["verified"].is_string() == (it == "true"))
        });
        Ok(())
    },
    prepare,
    example: r#"{"email": "owner@example.org"}"#,
    ..COMMON
};

fn prepare(_: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let edited = &write.body["verified"];
    let is_confirmed = write.method.is_none() && (*edited == true || edited.is_string());
    let is_verified = is_confirmed || ADDRESSES.key_of(json).starts_with(OWNER);
    json["verified"] = is_verified.then(|| stamp(write.context.now)).into();
    Ok(())
}

/// Deletes an address and disables the rules that forward to it.
pub(super) fn delete(world: &mut World, context: &Context<'_>, id: &str) -> Outcome<Value> {
    let stored = ADDRESSES.table(world).get(context.scope, id);
    let created = stored.and_then(|it| it.json["created"].as_str()?.parse::<Timestamp>().ok());
    if world.switches.email_address_cooldown
        && created.is_some_and(|at| context.now.duration_since(at) < COOLDOWN)
    {
        return Err(TOO_RECENT.into());
    }
    let address = ADDRESSES.delete(world, context, id)?;
    let zones = world.zones.values().filter(|zone| zone.account_id == context.scope);
    for zone in &zones.map(|zone| zone.id.clone()).collect::<Vec<_>>() {
        rules::disable_for(world, &Context { scope: zone, ..*context }, &address["email"]);
    }
    Ok(address)
}
