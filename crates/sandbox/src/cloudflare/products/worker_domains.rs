//! Custom domains of Workers: hostnames whose origin is a Worker. Each owns a read-only DNS record.
//!
//! The routes are below the account, but a domain is stored in its zone and deleted with it.

use serde_json::{Value, json};

use super::collection::Error;
use super::table::{self, Object, Table};
use super::workers::GROUP;
use super::{Context, Outcome, Product, Tables, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::dns::error::DnsRefusal;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::state::{World, digest_of};
use crate::cloudflare::token::Permission;
use crate::cloudflare::tunnel::uuid_of;
use crate::cloudflare::zone::Zone;

const DOMAINS: &str = "/accounts/{account_id}/workers/domains";
const DOMAIN: &str = "/accounts/{account_id}/workers/domains/{domain}";
const CHANGESET: &str = "/accounts/{account_id}/workers/scripts/{script_name}/domains/changeset";
const OF_SCRIPT: &str = "/accounts/{account_id}/workers/scripts/{script_name}/domains/records";
/// A recorded ID has this many hexadecimal digits, not the usual 32.
const ID_DIGITS: usize = 40;

const NO_WORKER: Error = Error(404, 10007, "This Worker does not exist on your account.");
const NOT_FOUND: Error = Error(404, 100_114, "Origin '{}' not found.");
const IN_USE: Error = Error(409, 100_116, "Hostname '{}' already in use by other custom domain.");
const HAS_RECORDS: Error =
    Error(409, 100_117, "Hostname '{}' already has externally managed DNS records (A, CNAME, etc).");
/// The code is not verified.
const BAD_HOSTNAME: Error = Error(400, 100_113, "'{}' is not a hostname in the zone.");

pub(super) const PRODUCT: Product = Product {
    name: Domain::PRODUCT,
    key: "hostname",
    is_zone_scoped: true,
    permissions: &[],
    routes: &[
        route(GROUP, "GET", DOMAINS, list),
        route(GROUP, "PUT", DOMAINS, |world, context, call| {
            call.actor.require(Permission::Edit(&super::worker_routes::ROUTES.permission))?;
            let body = call.json()?;
            let domain = prepare(world, context.scope, &body, body["override_existing_origin"] == true)?;
            Ok(Reply::value(&attach(world, context, domain)?))
        }),
        route(GROUP, "GET", "/accounts/{account_id}/workers/domains/records", list),
        route(GROUP, "GET", "/accounts/{account_id}/workers/domains/records/{domain}", get),
        route(GROUP, "GET", DOMAIN, get),
        route(GROUP, "DELETE", DOMAIN, |world, context, call| {
            let domain = find(world, context.scope, call.id(1))?.clone();
            detach(world, context, &domain);
            Ok(Reply::begun())
        }),
        route(GROUP, "POST", CHANGESET, changeset),
        route(GROUP, "PUT", OF_SCRIPT, replace),
    ],
    objects: table::objects::<Domain>,
    put: |world, context, json| edit(world, context, json, None),
    set: |world, context, object| edit(world, context, &object.json, Some(&object.id)).map(drop),
    delete: |world, context, object| {
        detach(world, context, &object.json);
        Ok(())
    },
    advance: None,
    collection: None,
};

pub(super) struct Domain(Value);

impl Object for Domain {
    const PRODUCT: &'static str = "worker-domain";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.domains
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.domains
    }

    fn id(&self) -> &str {
        text(&self.0, "id")
    }

    fn key(&self) -> String {
        text(&self.0, "hostname").to_owned()
    }

    fn json(&self) -> Value {
        self.0.clone()
    }
}

fn text<'j>(json: &'j Value, member: &str) -> &'j str {
    json[member].as_str().unwrap_or_default()
}

fn of_account<'w>(world: &'w World, account: &'w str) -> impl Iterator<Item = &'w Value> {
    let zones = world.zones.values().filter(move |zone| zone.account_id == account);
    zones.flat_map(|zone| world.tables.domains.in_scope(&zone.id)).map(|domain| &domain.0)
}

fn find<'w>(world: &'w World, account: &'w str, id: &str) -> Outcome<&'w Value> {
    of_account(world, account).find(|domain| domain["id"] == id).ok_or_else(|| NOT_FOUND.about(id))
}

fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    find(world, context.scope, call.id(1)).map(Reply::value)
}

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let filters = ["environment", "hostname", "service", "zone_id", "zone_name"];
    let matches =
        |it: &&Value| filters.iter().all(|by| call.query.get(by).is_none_or(|value| it[by] == value));
    let rows: Vec<&Value> = of_account(world, context.scope).filter(matches).collect();
    let info = json!({ "page": 1, "per_page": rows.len(), "count": rows.len(), "total_count": rows.len() });
    Ok(Reply::value(&json!(rows)).with(Extra::Member { name: "result_info", json: info.to_string() }))
}

/// Validates a request, and returns the domain that it asks for. Only an existing one has an ID.
fn prepare(world: &World, account: &str, body: &Value, may_move: bool) -> Outcome<Value> {
    let hostname = text(body, "hostname").to_lowercase();
    let holds = |zone: &&Zone| {
        zone.account_id == account
            && ["", &zone.id].contains(&text(body, "zone_id"))
            && ["", &zone.name].contains(&text(body, "zone_name"))
            && format!(".{hostname}").ends_with(&format!(".{}", zone.name))
    };
    let zone = world.zones.values().filter(holds).max_by_key(|zone| zone.name.len());
    let zone =
        zone.filter(|_| !hostname.contains(['*', '/'])).ok_or_else(|| BAD_HOSTNAME.about(&hostname))?;
    world.tables.scripts.get(account, text(body, "service")).ok_or(NO_WORKER)?;
    let mut domain = match of_account(world, account).find(|domain| domain["hostname"] == hostname) {
        Some(old) if old["zone_id"] == zone.id && (may_move || old["service"] == body["service"]) => {
            old.clone()
        }
        Some(_) => return Err(IN_USE.about(&hostname)),
        // Users report this also with `override_existing_dns_record`, which Wrangler sends in CI.
        None if zone.records.resolves(&hostname) => return Err(HAS_RECORDS.about(&hostname)),
        None => json!({ "hostname": hostname, "zone_id": zone.id, "zone_name": *zone.name }),
    };
    domain["environment"] = body["environment"].as_str().unwrap_or("production").into();
    json_patch::merge(&mut domain, &json!({ "service": body["service"] }));
    domain["enabled"] = body["enabled"].as_bool().unwrap_or(true).into();
    domain["previews_enabled"] = body["previews_enabled"].as_bool().unwrap_or(false).into();
    Ok(domain)
}

fn attach(world: &mut World, context: &Context<'_>, mut domain: Value) -> Outcome<Value> {
    let zone = text(&domain, "zone_id").to_owned();
    if domain["id"].is_null() {
        domain["id"] = digest_of(&[world.ids.next().as_bytes()])[..ID_DIGITS].into();
        domain["cert_id"] = uuid_of(&world.ids.next()).into();
        let (hostname, id) = (text(&domain, "hostname"), text(&domain, "id"));
        world.at_desk(&zone, context.now, context.actor, |desk| desk.create_for_domain(hostname, id))?;
    }
    Ok(table::store(world, &Context { scope: &zone, ..*context }, Domain(domain)))
}

fn detach(world: &mut World, context: &Context<'_>, domain: &Value) {
    let (scope, hostname) = (text(domain, "zone_id"), text(domain, "hostname"));
    // The zone and the record exist as long as the domain does.
    let _: Result<_, DnsRefusal> =
        world.at_desk(scope, context.now, context.actor, |desk| desk.remove_for_domain(hostname));
    table::remove::<Domain>(world, &Context { scope, ..*context }, text(domain, "id"));
}

/// The dashboard adds a domain, or changes the one with this ID. It cannot change a hostname.
fn edit(world: &mut World, context: &Context<'_>, json: &Value, id: Option<&str>) -> Outcome<String> {
    let account = &world.zones.get(context.scope).ok_or(NOT_FOUND)?.account_id;
    // Generated scenarios give only the hostname.
    let mut body = json!({ "service": world.tables.scripts.in_scope(account).next().map(Object::id) });
    json_patch::merge(&mut body, json);
    let domain = prepare(world, account, &body, true)?;
    if domain["id"].as_str() != id {
        return Err(IN_USE.about(text(json, "hostname")));
    }
    Ok(text(&attach(world, context, domain)?, "id").to_owned())
}

/// Completes each of Wrangler's origins to a request for the Worker in the path.
fn requests(origins: &Value, script: &str) -> Vec<Value> {
    let mut origins = origins.as_array().cloned().unwrap_or_default();
    origins.iter_mut().for_each(|origin| json_patch::merge(origin, &json!({ "service": script })));
    origins
}

/// The Worker's domains that `kept` does not list.
fn unlisted(world: &World, account: &str, script: &str, kept: &[Value]) -> Vec<Value> {
    let is_kept = |it: &Value| kept.iter().any(|kept| kept["id"] == it["id"]);
    of_account(world, account).filter(|it| it["service"] == script && !is_kept(it)).cloned().collect()
}

/// Deletes the domains of a Worker of the account in `context`, except for `kept`.
pub(super) fn remove_of_script(world: &mut World, context: &Context<'_>, script: &str, kept: &[Value]) {
    for domain in unlisted(world, context.scope, script, kept) {
        detach(world, context, &domain);
    }
}

/// What [`replace`] would do. Wrangler asks for it only on a terminal.
fn changeset(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (mut added, mut updated, mut conflicting) = (Vec::new(), Vec::new(), Vec::new());
    for body in requests(&call.json()?, call.id(1)) {
        match prepare(world, context.scope, &body, true) {
            Ok(domain) if domain["id"].is_null() => added.push(domain),
            Ok(mut domain) => {
                domain["modified"] = prepare(world, context.scope, &body, false).is_err().into();
                updated.push(domain);
            }
            Err(error) if error.code() == HAS_RECORDS.1 => conflicting.push(body),
            Err(error) => return Err(error),
        }
    }
    let removed = unlisted(world, context.scope, call.id(1), &updated);
    let result =
        json!({ "added": added, "removed": removed, "updated": updated, "conflicting": conflicting });
    Ok(Reply::value(&result))
}

/// Sets the domains of a Worker, as `wrangler deploy` does.
fn replace(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let body = call.json()?;
    let (wanted, may_move) =
        (requests(&body["origins"], call.id(1)), body["override_existing_origin"] == true);
    wanted.iter().try_for_each(|it| prepare(world, context.scope, it, may_move).map(drop))?;
    let mut attached = Vec::new();
    for request in &wanted {
        let domain = prepare(world, context.scope, request, may_move)?;
        attached.push(attach(world, context, domain)?);
    }
    if body["override_scope"] == true {
        remove_of_script(world, context, call.id(1), &attached);
    }
    Ok(Reply::value(&attached.into()))
}
