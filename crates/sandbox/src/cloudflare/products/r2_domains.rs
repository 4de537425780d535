//! Custom domains of R2 buckets. Each owns a read-only DNS record, and is deleted with its bucket or its zone.
//!
//! A new domain is active at once. Edit its `status` to simulate anything else.

use serde_json::{Value, json};

use super::collection::Error;
use super::r2::{GROUP, requested};
use super::shape::{Shape, flag, optional};
use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::dns::error::DnsRefusal;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::state::World;

const DOMAINS: &str = "/accounts/{account_id}/r2/buckets/{bucket_name}/domains/custom";
const DOMAIN: &str = "/accounts/{account_id}/r2/buckets/{bucket_name}/domains/custom/{domain}";

const NO_BUCKET: Error = Error(404, 10006, "The specified bucket does not exist.");
const NOT_FOUND: Error = Error(404, 10053, "The specified custom domain does not exist.");
const INVALID: Error = Error(400, 10040, "The {} is not valid.");
/// The code is not verified, nor is it known whether a DNS record causes the same error.
const IN_USE: Error = Error(409, 10052, "The domain {} is already in use.");

const SETTINGS: Shape = Shape::Object(&[
    flag("enabled"),
    optional("minTLS", Shape::Word(&["1.0", "1.1", "1.2", "1.3"])),
    optional("ciphers", Shape::Array(&Shape::NonEmptyText)),
]);

pub(super) const PRODUCT: Product = Product {
    name: Domain::PRODUCT,
    key: "domain",
    is_zone_scoped: true,
    permissions: &[],
    routes: &[
        route(GROUP, "GET", DOMAINS, |world, context, call| {
            let domains = of_bucket(world, context.scope, &requested(world, context, call)?.key());
            Ok(Reply::value(&json!({ "domains": Value::from_iter(domains.iter().map(shown)) })))
        }),
        route(GROUP, "POST", DOMAINS, |world, context, call| {
            let bucket = requested(world, context, call)?.key();
            let domain = create(world, context, &bucket, &call.json()?)?;
            Ok(Reply::value(&only(&domain, &["domain", "enabled", "zoneId", "minTLS", "ciphers"])))
        }),
        route(GROUP, "GET", DOMAIN, |world, context, call| {
            Ok(Reply::value(&shown(&find(world, context, call)?)))
        }),
        route(GROUP, "PUT", DOMAIN, |world, context, call| {
            let domain = with_settings(find(world, context, call)?, &call.json()?)?;
            Ok(Reply::value(&only(
                &store(world, context, domain),
                &["domain", "enabled", "minTLS", "ciphers"],
            )))
        }),
        route(GROUP, "DELETE", DOMAIN, |world, context, call| {
            let domain = find(world, context, call)?;
            remove(world, context, &domain);
            Ok(Reply::value(&only(&domain, &["domain"])))
        }),
    ],
    objects: table::objects::<Domain>,
    put,
    set: |world, context, object| {
        let old = world.tables.bucket_domains.get(context.scope, &object.id).ok_or(NOT_FOUND)?;
        let mut domain = with_settings(old.json(), &object.json)?;
        domain["status"] = object.json["status"].clone();
        store(world, context, domain);
        Ok(())
    },
    delete: |world, context, object| {
        remove(world, context, &object.json);
        Ok(())
    },
    advance: None,
    collection: None,
};

/// What a read returns, and the key of the `bucket`.
pub(super) struct Domain(Value);

impl Object for Domain {
    const PRODUCT: &'static str = "r2-domain";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.bucket_domains
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.bucket_domains
    }

    fn id(&self) -> &str {
        text(&self.0, "domain")
    }

    fn key(&self) -> String {
        self.id().to_owned()
    }

    fn json(&self) -> Value {
        self.0.clone()
    }
}

fn text<'j>(json: &'j Value, member: &str) -> &'j str {
    json[member].as_str().unwrap_or_default()
}

fn only(json: &Value, members: &[&str]) -> Value {
    members.iter().filter(|name| !json[**name].is_null()).map(|name| (*name, json[*name].clone())).collect()
}

/// During a fault of the service behind R2, a read succeeds without the settings that this service holds.
fn shown(domain: &Value) -> Value {
    match domain["status"]["ownership"] == "unknown" {
        true => only(domain, &["domain", "enabled", "status"]),
        false => only(domain, &["domain", "enabled", "status", "zoneId", "zoneName", "minTLS", "ciphers"]),
    }
}

fn of_bucket(world: &World, account: &str, bucket: &str) -> Vec<Value> {
    let zones = world.zones.values().filter(|zone| zone.account_id == account);
    let all = zones.flat_map(|zone| world.tables.bucket_domains.in_scope(&zone.id));
    all.filter(|it| it.0["bucket"] == bucket).map(Object::json).collect()
}

fn find(world: &World, context: &Context<'_>, call: &Call) -> Outcome<Value> {
    let domains = of_bucket(world, context.scope, &requested(world, context, call)?.key());
    Ok(domains.into_iter().find(|it| it["domain"] == call.id(2)).ok_or(NOT_FOUND)?)
}

/// A setting that the request omits keeps its value.
fn with_settings(mut domain: Value, body: &Value) -> Outcome<Value> {
    let settings = only(body, &["enabled", "minTLS", "ciphers"]);
    json_patch::merge(&mut domain, &settings);
    if SETTINGS.accepts(&settings) { Ok(domain) } else { Err(INVALID.about("request")) }
}

fn create(world: &mut World, context: &Context<'_>, bucket: &str, body: &Value) -> Outcome<Value> {
    let (name, zone_id) = (text(body, "domain").to_lowercase(), text(body, "zoneId"));
    let zone = world.zones.get(zone_id).filter(|zone| zone.account_id == context.scope);
    let zone = zone.ok_or_else(|| INVALID.about("specified zone id"))?;
    if name.contains(['*', '/']) || !format!(".{name}").ends_with(&format!(".{}", zone.name)) {
        return Err(INVALID.about("domain"));
    }
    // Requests name a domain without its zone, so two zones of one name cannot both have it.
    let is_connected = |zone: &str| world.tables.bucket_domains.get(zone, &name).is_some();
    if zone.records.resolves(&name)
        || world.zones.values().any(|it| it.account_id == context.scope && is_connected(&it.id))
    {
        return Err(IN_USE.about(&name));
    }
    let domain = json!({ "domain": name, "bucket": bucket, "zoneId": zone_id, "zoneName": *zone.name,
        "enabled": true, "minTLS": "1.0", "status": { "ownership": "active", "ssl": "active" } });
    let domain = with_settings(domain, body)?;
    let bucket = bucket.rsplit('/').next().unwrap_or(bucket);
    world.at_desk(zone_id, context.now, context.actor, |desk| desk.create_for_bucket(&name, bucket))?;
    Ok(store(world, context, domain))
}

/// The dashboard connects a domain to its `bucket`, or else to the account's first.
fn put(world: &mut World, context: &Context<'_>, json: &Value) -> Outcome<String> {
    let account = world.zones.get(context.scope).ok_or(NOT_FOUND)?.account_id.clone();
    let is_meant = |key: &String| json["bucket"].as_str().is_none_or(|it| it == key);
    let bucket = world.tables.buckets.in_scope(&account).map(Object::key).find(is_meant).ok_or(NO_BUCKET)?;
    let mut body = json.clone();
    json_patch::merge(&mut body, &json!({ "zoneId": context.scope }));
    let domain = create(world, &Context { scope: &account, ..*context }, &bucket, &body)?;
    Ok(text(&domain, "domain").to_owned())
}

fn store(world: &mut World, context: &Context<'_>, domain: Value) -> Value {
    let zone = text(&domain, "zoneId").to_owned();
    table::store(world, &Context { scope: &zone, ..*context }, Domain(domain))
}

fn remove(world: &mut World, context: &Context<'_>, domain: &Value) {
    let (scope, name) = (text(domain, "zoneId"), text(domain, "domain"));
    // The zone and the record exist as long as the domain does.
    let _: Result<_, DnsRefusal> =
        world.at_desk(scope, context.now, context.actor, |desk| desk.remove_for_domain(name));
    table::remove::<Domain>(world, &Context { scope, ..*context }, name);
}

pub(super) fn remove_of_bucket(world: &mut World, context: &Context<'_>, bucket: &str) {
    for domain in of_bucket(world, context.scope, bucket) {
        remove(world, context, &domain);
    }
}
