//! Endpoints for a zone's subscription, through which a client changes the zone's plan.
//!
//! Cloudflare has deprecated the alternative, setting `plan` in a PATCH of the zone. The limits of each plan are in
//! `plan`.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::call::Call;
use super::envelope::{ApiErrors, Reply};
use super::plan::Plan;
use super::state::{World, stamp};
use super::zone::{Zone, ZoneRefusal};

/// Cloudflare API docs: billing frequencies.
const FREQUENCIES: [&str; 5] = ["weekly", "monthly", "quarterly", "yearly", "not-applicable"];
/// A period of 30 days; this world sends no bills.
const PERIOD: SignedDuration = SignedDuration::from_hours(30 * 24);

fn object(zone: &Zone) -> Value {
    let plan = zone.ordered_plan();
    let frequency = zone.frequency.as_deref().unwrap_or(plan.frequency());
    json!({
        "id": zone.subscription_id,
        "currency": "USD",
        "price": plan.price(),
        "frequency": if frequency.is_empty() { "not-applicable" } else { frequency },
        "state": if plan == Plan::Free { "Provisioned" } else { "Paid" },
        "current_period_start": stamp(zone.created_on),
        "current_period_end": stamp(zone.created_on + PERIOD),
        "rate_plan": {
            "id": plan.name(),
            "public_name": plan.object()["name"],
            "currency": "USD",
            "scope": "zone",
            "sets": [],
            "is_contract": plan == Plan::Enterprise,
            "externally_managed": false,
        },
    })
}

/// The zone of a call, if it has a subscription. A Free zone has none.
fn subscribed<'a>(world: &'a World, now: Timestamp, call: &Call) -> Result<&'a Zone, ApiErrors> {
    let zone = world.zone_of(now, call)?;
    if zone.ordered_plan() == Plan::Free { Err(ZoneRefusal::NoSubscription.into()) } else { Ok(zone) }
}

pub(super) fn get(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    Ok(Reply::value(&object(subscribed(world, now, call)?)))
}

pub(super) fn create(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    if subscribed(world, now, call).is_ok() {
        return Err(ZoneRefusal::SubscriptionExists.into());
    }
    write(world, now, call)
}

pub(super) fn update(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    subscribed(world, now, call)?;
    write(world, now, call)
}

fn write(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let zone = world.zone_of(now, call)?;
    let (id, current) = (zone.id.clone(), zone.ordered_plan());
    let body = call.json()?;
    let plan = match body.pointer("/rate_plan/id") {
        None | Some(Value::Null) => current,
        Some(word) => word.as_str().and_then(Plan::of_rate_plan).ok_or(ZoneRefusal::RatePlan)?,
    };
    let frequency = match body.get("frequency") {
        None | Some(Value::Null) => None,
        Some(word) => {
            let known = word.as_str().filter(|word| FREQUENCIES.contains(word));
            Some(known.ok_or(ZoneRefusal::InvalidField { field: "frequency" })?.to_owned())
        }
    };
    world.change_zone(now, &call.actor, &id, |zone| {
        zone.order_plan(plan);
        zone.frequency = frequency;
    });
    Ok(Reply::value(&object(world.zone_of(now, call)?)))
}
