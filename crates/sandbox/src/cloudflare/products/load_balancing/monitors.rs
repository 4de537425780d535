//! The monitors of load balancer pools. They have no name, and send no probes here.

use serde_json::{Value, json};

use super::pools::POOLS;
use super::{BASE, INVALID, LISTS, REFUSED, deleted, reference};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::collection::{Collection, Error, Field, Use, Write, product};
use crate::cloudflare::products::shape::Shape::{Bool, Integer, Text, Word};
use crate::cloudflare::products::{Context, Outcome, Product, fill, route};
use crate::cloudflare::state::World;

const REFERENCES: &str = "/accounts/{account_id}/load_balancers/monitors/{monitor_id}/references";
/// Every account has the shortest interval of the Enterprise plan here.
const INTERVAL: Error = Error(400, 1002, "interval is not in range [10, 3600]: validation failed");
const TYPES: &[&str] = &["http", "https", "tcp", "udp_icmp", "icmp_ping", "smtp"];

pub(in crate::cloudflare::products) const PRODUCT: Product =
    product!(MONITORS, [route(&MONITORS.permission, "GET", REFERENCES, references)]);

pub(super) const MONITORS: &Collection = &Collection {
    name: "load-balancer-monitor",
    path: "/accounts/{account_id}/load_balancers/monitors",
    item: "/accounts/{account_id}/load_balancers/monitors/{monitor_id}",
    key: "description",
    defaults: r#"{"type": "http", "description": "", "interval": 60, "retries": 2, "timeout": 5, "header": {},
        "expected_body": "", "expected_codes": "", "follow_redirects": false, "allow_insecure": false,
        "probe_zone": ""}"#,
    fields: &[
        Field("/type", Use::Optional, Word(TYPES), INVALID),
        Field("/description", Use::Optional, Text, INVALID),
        Field("/method", Use::Optional, Text, INVALID),
        Field("/path", Use::Optional, Text, INVALID),
        Field("/header", Use::Optional, LISTS, INVALID),
        Field("/port", Use::Nullable, Integer(0, 65_535), INVALID),
        Field("/interval", Use::Optional, Integer(10, 3600), INTERVAL),
        Field("/retries", Use::Optional, Integer(0, 5), INVALID),
        Field("/timeout", Use::Optional, Integer(1, 10), INVALID),
        Field("/consecutive_up", Use::Optional, Integer(0, i64::MAX), INVALID),
        Field("/consecutive_down", Use::Optional, Integer(0, i64::MAX), INVALID),
        Field("/expected_body", Use::Optional, Text, INVALID),
        Field("/expected_codes", Use::Optional, Text, INVALID),
        Field("/follow_redirects", Use::Optional, Bool, INVALID),
        Field("/allow_insecure", Use::Optional, Bool, INVALID),
        Field("/probe_zone", Use::Optional, Text, INVALID),
    ],
    prepare,
    deleting: |world, scope, json| deleted(json, &pools_with(world, scope, json)),
    example: r#"{"description": "shop", "type": "https", "path": "/healthz", "expected_codes": "200",
        "header": {"Host": ["shop.example.com"]}}"#,
    edit: r#"{"description": "store", "type": "https", "expected_codes": "2xx", "port": 8443, "retries": 1}"#,
    ..BASE
};

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    if world.switches.not_entitled.load_balancing {
        return Err(REFUSED.about("interval is not in range [1, 1]"));
    }
    // Recorded responses omit these members instead of showing zero.
    for name in ["port", "consecutive_up", "consecutive_down"] {
        if json[name] == 0 {
            json_patch::merge(json, &json!({ name: null }));
        }
    }
    if json["port"].is_null() && matches!(json["type"].as_str(), Some("tcp" | "udp_icmp" | "smtp")) {
        return Err(INVALID.about("port"));
    }
    let defaults = |json: &Value| match json["type"].as_str() {
        Some("http" | "https") => json!({ "method": "GET", "path": "/" }),
        Some("tcp") => json!({ "method": "connection_established", "path": "" }),
        _ => json!({ "method": "", "path": "" }),
    };
    if write.body["method"].is_null() && write.before.is_some_and(|it| defaults(it) != defaults(json)) {
        json["method"] = Value::Null;
    }
    fill(json, defaults(json));
    Ok(())
}

fn pools_with(world: &World, account: &str, monitor: &Value) -> Vec<Value> {
    let pools = POOLS.table(world).in_scope(account).filter(|it| it.json["monitor"] == monitor["id"]);
    pools.map(|it| reference("referrer", "pool", &it.json["id"], &it.json["name"])).collect()
}

fn references(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let monitor = &MONITORS.find(world, context.scope, call.id(1))?.json;
    Ok(Reply::value(&pools_with(world, context.scope, monitor).into()))
}
