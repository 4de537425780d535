//! R2 buckets. A bucket is identified by its name and jurisdiction. Of its objects only the number is simulated.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, is_dns_label, one_of, r2_domains, r2_rules, route};
use crate::cloudflare::addresses::bucket_id;
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Coded, Extra, Reply};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::World;
use crate::cloudflare::switches::Switches;
use crate::cloudflare::token::PermissionGroup;

pub(super) const GROUP: &PermissionGroup =
    &PermissionGroup::account("Workers R2 Storage Read", "Workers R2 Storage Edit", "developer_platform");
const BUCKETS: &str = "/accounts/{account_id}/r2/buckets";
const BUCKET: &str = "/accounts/{account_id}/r2/buckets/{bucket_name}";
const CORS: &str = "/accounts/{account_id}/r2/buckets/{bucket_name}/cors";
const LIFECYCLE: &str = "/accounts/{account_id}/r2/buckets/{bucket_name}/lifecycle";
const MANAGED_DOMAIN: &str = "/accounts/{account_id}/r2/buckets/{bucket_name}/domains/managed";
/// Cloudflare API docs: the page sizes of the list.
const PAGES: PageBounds = PageBounds { default: 20, min: 1, max: 1000 };
/// Cloudflare API docs: characters of the shortest name.
const NAME_MIN: usize = 3;
const DEFAULT_JURISDICTION: &str = "default";
const HINTS: [&str; 6] = ["apac", "eeur", "enam", "weur", "wnam", "oc"];
const STORAGE_CLASSES: [&str; 2] = ["Standard", "InfrequentAccess"];
const BAD_RULES: R2Error = R2Error::Invalid("list of rules");
const BAD_SWITCH: R2Error = R2Error::Invalid("value of enabled");

pub(super) const PRODUCT: Product = Product {
    name: Bucket::PRODUCT,
    key: "name",
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", BUCKETS, list),
        route(GROUP, "POST", BUCKETS, |world, context, call| {
            let bucket = new_bucket(world, context, jurisdiction_of(call)?, &call.json()?)?;
            Ok(Reply::value(&table::store(world, context, bucket)))
        }),
        route(GROUP, "GET", BUCKET, |world, context, call| {
            Ok(Reply::value(&find(world, context, &addressed(call)?)?.json()))
        }),
        route(GROUP, "PATCH", BUCKET, patch),
        route(GROUP, "DELETE", BUCKET, |world, context, call| {
            delete(world, context, &addressed(call)?).map(|()| Reply::value(&json!({})))
        }),
        route(GROUP, "GET", CORS, |world, context, call| {
            let rules = Some(&requested(world, context, call)?.cors).filter(|it| !it.is_empty());
            Ok(Reply::value(&json!({ "rules": rules.ok_or(R2Error::NoCors)? })))
        }),
        route(GROUP, "PUT", CORS, |world, context, call| {
            let cors = r2_rules::cors(&call.json()?["rules"]).filter(|it| !it.is_empty()).ok_or(BAD_RULES)?;
            edit(world, context, call, |bucket| bucket.cors = cors)
        }),
        route(GROUP, "DELETE", CORS, |world, context, call| {
            edit(world, context, call, |bucket| bucket.cors.clear())
        }),
        route(GROUP, "GET", LIFECYCLE, |world, context, call| {
            let rules = &requested(world, context, call)?.lifecycle;
            Ok(Reply::value(&if rules.is_empty() { json!({}) } else { json!({ "rules": rules }) }))
        }),
        route(GROUP, "PUT", LIFECYCLE, |world, context, call| {
            let rules = r2_rules::lifecycle(&call.json()?["rules"]).ok_or(BAD_RULES)?;
            edit(world, context, call, |bucket| bucket.lifecycle = rules)
        }),
        route(GROUP, "GET", MANAGED_DOMAIN, |world, context, call| {
            Ok(Reply::value(&requested(world, context, call)?.managed_domain(context.scope)))
        }),
        route(GROUP, "PUT", MANAGED_DOMAIN, |world, context, call| {
            let enabled = call.json()?["enabled"].as_bool().ok_or(BAD_SWITCH)?;
            edit(world, context, call, |bucket| bucket.has_r2_dev = enabled)?;
            Ok(Reply::value(&requested(world, context, call)?.managed_domain(context.scope)))
        }),
    ],
    objects: table::objects::<Bucket>,
    put,
    set,
    delete: |world, context, object| delete(world, context, &object.key),
    advance: None,
    collection: None,
};

#[derive(Debug, thiserror::Error)]
enum R2Error {
    #[error("Access Denied: the account may not use this jurisdiction.")]
    Forbidden,
    #[error("The bucket you tried to create already exists, and you own it.")]
    Exists,
    #[error("Bucket was deleted at {deleted:.3}; same-name recreation is blocked until {until:.3}")]
    RecentlyDeleted { deleted: Timestamp, until: Timestamp },
    #[error("The specified bucket name is not valid.")]
    Name,
    #[error("The specified bucket does not exist.")]
    NotFound,
    #[error("The bucket you tried to delete is not empty.")]
    NotEmpty,
    #[error("The CORS configuration does not exist.")]
    NoCors,
    #[error("The specified location hint is not valid.")]
    Hint,
    #[error("The specified storage class is not valid.")]
    StorageClass,
    #[error("The {0} is not valid.")]
    Invalid(&'static str),
    #[error("The name, jurisdiction and location of a bucket cannot be changed.")]
    Immutable,
}

impl Coded for R2Error {
    fn code(&self) -> u32 {
        match self {
            Self::Forbidden => 10003,
            Self::Exists => 10004,
            Self::Name => 10005,
            Self::NotFound => 10006,
            Self::NotEmpty => 10008,
            Self::Hint => 10044,
            Self::NoCors => 10059,
            Self::StorageClass => 10062,
            Self::RecentlyDeleted { .. } => 10073,
            Self::Invalid(_) | Self::Immutable => 10040,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::Forbidden => 403,
            Self::NotFound | Self::NoCors => 404,
            Self::Exists | Self::NotEmpty | Self::RecentlyDeleted { .. } => 409,
            _ => 400,
        }
    }
}

#[derive(Clone)]
pub(super) struct Bucket {
    name: String,
    jurisdiction: &'static str,
    location: String,
    storage_class: &'static str,
    created: Timestamp,
    objects: u64,
    cors: Vec<Value>,
    lifecycle: Vec<Value>,
    has_r2_dev: bool,
}

impl Bucket {
    /// R2 reports milliseconds, where the other products report microseconds.
    fn creation_date(&self) -> String {
        format!("{:.3}", self.created)
    }

    /// The `r2.dev` address.
    fn managed_domain(&self, account: &str) -> Value {
        let id = bucket_id(account, &self.key());
        json!({ "bucketId": id, "domain": format!("pub-{id}.r2.dev"), "enabled": self.has_r2_dev })
    }
}

impl Object for Bucket {
    const PRODUCT: &'static str = "r2";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.buckets
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.buckets
    }

    fn id(&self) -> &str {
        &self.name
    }

    fn key(&self) -> String {
        key(self.jurisdiction, &self.name)
    }

    fn slot(&self) -> String {
        self.key()
    }

    fn json(&self) -> Value {
        json!({
            "name": self.name,
            "creation_date": self.creation_date(),
            "location": self.location,
            "storage_class": self.storage_class,
            "jurisdiction": self.jurisdiction,
        })
    }

    fn view(&self) -> Value {
        let mut view = self.json();
        view["objects"] = self.objects.into();
        view["cors"] = json!(self.cors);
        view["lifecycle"] = json!(self.lifecycle);
        view["r2_dev"] = self.has_r2_dev.into();
        view
    }
}

/// The key of a bucket: its name, after its jurisdiction unless that is the default.
pub(super) fn key(jurisdiction: &str, name: &str) -> String {
    if jurisdiction == DEFAULT_JURISDICTION { name.to_owned() } else { format!("{jurisdiction}/{name}") }
}

fn jurisdiction(word: Option<&str>) -> Result<&'static str, R2Error> {
    match word {
        None | Some(DEFAULT_JURISDICTION) => Ok(DEFAULT_JURISDICTION),
        Some("eu") => Ok("eu"),
        Some("us") => Ok("us"),
        // These need a contract that ordinary accounts lack.
        Some("fedramp" | "fedramp-high") => Err(R2Error::Forbidden),
        Some(_) => Err(R2Error::Invalid("jurisdiction")),
    }
}

fn jurisdiction_of(call: &Call) -> Result<&'static str, R2Error> {
    jurisdiction(call.header("cf-r2-jurisdiction"))
}

/// The key of the bucket that a request is about.
fn addressed(call: &Call) -> Result<String, R2Error> {
    Ok(key(jurisdiction_of(call)?, call.id(1)))
}

fn find<'a>(world: &'a World, context: &Context<'_>, key: &str) -> Result<&'a Bucket, R2Error> {
    world.tables.buckets.get(context.scope, key).ok_or(R2Error::NotFound)
}

/// The bucket that a request is about.
pub(super) fn requested<'a>(world: &'a World, context: &Context<'_>, call: &Call) -> Outcome<&'a Bucket> {
    Ok(find(world, context, &addressed(call)?)?)
}

fn edit(world: &mut World, context: &Context<'_>, call: &Call, change: impl FnOnce(&mut Bucket)) -> Outcome {
    let mut bucket = requested(world, context, call)?.clone();
    change(&mut bucket);
    table::store(world, context, bucket);
    Ok(Reply::value(&json!({})))
}

/// Applies the fields that only [`Object::view`] has.
fn with_view(mut bucket: Bucket, json: &Value) -> Result<Bucket, R2Error> {
    bucket.objects =
        json.get("objects").map_or(Some(0), Value::as_u64).ok_or(R2Error::Invalid("number of objects"))?;
    bucket.cors = json.get("cors").map_or(Some(Vec::new()), r2_rules::cors).ok_or(BAD_RULES)?;
    bucket.has_r2_dev = json.get("r2_dev").map_or(Some(false), Value::as_bool).ok_or(BAD_SWITCH)?;
    if let Some(rules) = json.get("lifecycle") {
        bucket.lifecycle = r2_rules::lifecycle(rules).ok_or(BAD_RULES)?;
    }
    Ok(bucket)
}

fn storage_class(value: &Value) -> Result<&'static str, R2Error> {
    Ok(one_of(value, &STORAGE_CLASSES, R2Error::StorageClass)?.unwrap_or("Standard"))
}

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let jurisdiction = jurisdiction_of(call)?;
    let per_page = Page::of(&call.query, PAGES, world.switches.too_large_per_page)?.size();
    let is_descending = call.query.get("direction") == Some("desc");
    let after = match call.query.get("cursor").filter(|cursor| !cursor.is_empty()) {
        Some(cursor) => Some(URL_SAFE_NO_PAD.decode(cursor).map_err(|_| R2Error::Invalid("cursor"))?),
        None => call.query.get("start_after").map(Vec::from),
    };
    let is_after = |name: &[u8], after: &[u8]| if is_descending { name < after } else { name > after };
    let mut rows: Vec<&Bucket> = world
        .tables
        .buckets
        .in_scope(context.scope)
        .filter(|bucket| bucket.jurisdiction == jurisdiction)
        .filter(|bucket| call.query.get("name_contains").is_none_or(|part| bucket.name.contains(part)))
        .filter(|bucket| after.as_ref().is_none_or(|after| is_after(bucket.name.as_bytes(), after)))
        .collect();
    if is_descending {
        rows.reverse();
    }
    let has_more = rows.len() > per_page;
    rows.truncate(per_page);
    let mut info = json!({ "per_page": per_page });
    if let Some(last) = rows.last().filter(|_| has_more) {
        info["cursor"] = URL_SAFE_NO_PAD.encode(&last.name).into();
    }
    let row = |bucket: &Bucket| json!({ "name": bucket.name, "creation_date": bucket.creation_date() });
    let result = json!({ "buckets": rows.into_iter().map(row).collect::<Value>() });
    let info = Extra::Member { name: "result_info", json: info.to_string() };
    Ok(Reply::value(&result).with(if has_more { info } else { Extra::Nothing }))
}

/// Validates a create request.
fn new_bucket(
    world: &World,
    context: &Context<'_>,
    jurisdiction: &'static str,
    body: &Value,
) -> Outcome<Bucket> {
    let name = body["name"].as_str().filter(|name| name.len() >= NAME_MIN && is_dns_label(name));
    let name = name.ok_or(R2Error::Name)?.to_owned();
    // The Terraform provider sends the hint in capitals.
    let hint =
        body["locationHint"].as_str().map_or(body["locationHint"].clone(), |it| it.to_lowercase().into());
    let hint = one_of(&hint, &HINTS, R2Error::Hint)?;
    let storage_class = storage_class(&body["storageClass"])?;
    if find(world, context, &key(jurisdiction, &name)).is_ok() {
        return Err(R2Error::Exists.into());
    }
    let slot = (context.scope.to_owned(), key(jurisdiction, &name));
    if let Some(&deleted) = world.tables.deleted_buckets.get(&slot) {
        let until = name_is_free_at(deleted, &world.switches);
        if context.now < until {
            return Err(R2Error::RecentlyDeleted { deleted, until }.into());
        }
    }
    // The jurisdiction wins over the hint.
    let location = match (jurisdiction, hint) {
        ("eu", _) => "eeur",
        (DEFAULT_JURISDICTION, Some(hint)) => hint,
        _ => "enam",
    };
    let location = location.to_uppercase();
    let (cors, lifecycle) = (Vec::new(), vec![r2_rules::default_rule()]);
    Ok(Bucket {
        name,
        jurisdiction,
        location,
        storage_class,
        created: context.now,
        objects: 0,
        cors,
        lifecycle,
        has_r2_dev: false,
    })
}

fn patch(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let bucket = find(world, context, &addressed(call)?)?.clone();
    let storage_class = storage_class(&call.header("cf-r2-storage-class").unwrap_or_default().into())?;
    Ok(Reply::value(&table::store(world, context, Bucket { storage_class, ..bucket })))
}

fn delete(world: &mut World, context: &Context<'_>, key: &str) -> Outcome<()> {
    if find(world, context, key)?.objects > 0 {
        return Err(R2Error::NotEmpty.into());
    }
    r2_domains::remove_of_bucket(world, context, key);
    table::remove::<Bucket>(world, context, key);
    let deletions = &mut world.tables.deleted_buckets;
    deletions.insert((context.scope.to_owned(), key.to_owned()), context.now);
    deletions.retain(|_, deleted| context.now < name_is_free_at(*deleted, &world.switches));
    Ok(())
}

fn name_is_free_at(deleted: Timestamp, switches: &Switches) -> Timestamp {
    deleted.checked_add(switches.bucket_name_after_delete).unwrap_or(Timestamp::MAX)
}

/// Accepts the field names of a read as well as those of a create request, and a key as the name.
fn put(world: &mut World, context: &Context<'_>, json: &Value) -> Outcome<String> {
    let (prefix, name) = match json["name"].as_str().and_then(|key| key.split_once('/')) {
        Some((prefix, name)) => (Some(prefix), Some(name)),
        None => (json["jurisdiction"].as_str(), json["name"].as_str()),
    };
    let body = json!({
        "name": name,
        "locationHint": json["location"].as_str().or(json["locationHint"].as_str()).map(str::to_lowercase),
        "storageClass": json.get("storage_class").or(json.get("storageClass")),
    });
    let bucket = new_bucket(world, context, jurisdiction(prefix)?, &body)?;
    let name = bucket.name.clone();
    table::store(world, context, with_view(bucket, json)?);
    Ok(name)
}

fn set(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    let bucket = find(world, context, &object.key)?.clone();
    let before = bucket.json();
    if ["name", "jurisdiction", "location"].iter().any(|field| before[field] != object.json[field]) {
        return Err(R2Error::Immutable.into());
    }
    let storage_class = storage_class(&object.json["storage_class"])?;
    table::store(world, context, with_view(Bucket { storage_class, ..bucket }, &object.json)?);
    Ok(())
}
