//! D1 databases. Queries are not simulated.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, one_of, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Coded, Reply};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::tunnel::uuid_of;

const GROUP: &PermissionGroup = &PermissionGroup {
    read: "D1 Read",
    edit: "D1 Edit",
    is_zone_scoped: false,
    category: "developer_platform",
};
const DATABASES: &str = "/accounts/{account_id}/d1/database";
const DATABASE: &str = "/accounts/{account_id}/d1/database/{database_id_or_name}";
/// Cloudflare API docs: the page sizes of the list.
const PAGES: PageBounds = PageBounds { default: 1000, min: 10, max: 10_000 };
/// Bytes of an empty database: three SQLite pages.
const EMPTY_SIZE: u64 = 12_288;
const HINTS: [&str; 6] = ["wnam", "enam", "weur", "eeur", "apac", "oc"];
const JURISDICTIONS: [&str; 3] = ["eu", "us", "fedramp"];

pub(super) const PRODUCT: Product = Product {
    name: Database::PRODUCT,
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", DATABASES, list),
        route(GROUP, "POST", DATABASES, |world, context, call| {
            Ok(Reply::value(&create(world, context, &call.json()?)?.json()))
        }),
        route(GROUP, "GET", DATABASE, |world, context, call| {
            Ok(Reply::value(&find(world, context, call.id(1))?.json()))
        }),
        route(GROUP, "PUT", DATABASE, update),
        route(GROUP, "PATCH", DATABASE, update),
        route(GROUP, "DELETE", DATABASE, |world, context, call| {
            delete(world, context, call.id(1)).map(|()| Reply::value(&Value::Null))
        }),
    ],
    objects: table::objects::<Database>,
    put: |world, context, json| Ok(create(world, context, json)?.uuid),
    set,
    delete: |world, context, object| delete(world, context, &object.id),
    advance: None,
};

#[derive(Debug, thiserror::Error)]
enum D1Error {
    #[error("Invalid property: {0}")]
    Invalid(&'static str),
    #[error("Invalid property: only read_replication can be changed")]
    Immutable,
    #[error("The database could not be found")]
    NotFound,
    #[error("A database with that name already exists")]
    Exists,
}

impl Coded for D1Error {
    fn code(&self) -> u32 {
        match self {
            Self::Invalid(_) | Self::Immutable => 7400,
            Self::NotFound => 7404,
            Self::Exists => 7502,
        }
    }

    fn status(&self) -> u16 {
        if matches!(self, Self::NotFound) { 404 } else { 400 }
    }
}

#[derive(Clone)]
pub(super) struct Database {
    uuid: String,
    name: String,
    jurisdiction: Option<&'static str>,
    region: String,
    replication: &'static str,
    created: Timestamp,
}

impl Database {
    /// What the list shows, which is less than a read.
    fn row(&self) -> Value {
        json!({
            "uuid": self.uuid,
            "name": self.name,
            "version": "production",
            "created_at": stamp(self.created),
            "jurisdiction": self.jurisdiction,
        })
    }
}

impl Object for Database {
    const PRODUCT: &'static str = "d1";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.databases
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.databases
    }

    fn id(&self) -> &str {
        &self.uuid
    }

    fn key(&self) -> String {
        self.name.clone()
    }

    fn json(&self) -> Value {
        let mut json = self.row();
        json["file_size"] = EMPTY_SIZE.into();
        json["num_tables"] = 0.into();
        json["read_replication"] = json!({ "mode": self.replication });
        json["running_in_region"] = self.region.as_str().into();
        json
    }
}

fn find<'a>(world: &'a World, context: &Context<'_>, id_or_name: &str) -> Result<&'a Database, D1Error> {
    let databases = &world.tables.databases;
    let by_name = || databases.in_scope(context.scope).find(|database| database.name == id_or_name);
    databases.get(context.scope, id_or_name).or_else(by_name).ok_or(D1Error::NotFound)
}

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let page = Page::of(&call.query, PAGES, world.switches.too_large_per_page);
    let page = page.map_err(|_| D1Error::Invalid("page or per_page"))?;
    let search = call.query.get("name").unwrap_or_default().to_lowercase();
    let mut rows: Vec<&Database> = world.tables.databases.in_scope(context.scope).collect();
    rows.retain(|database| database.name.to_lowercase().contains(&search));
    let (rows, info) = page.cut(&rows);
    Ok(Reply::page(rows.iter().map(|database| database.row()).collect::<Value>().to_string(), info))
}

/// The replication mode in a request, if it has one.
fn replication(body: &Value) -> Result<Option<&'static str>, D1Error> {
    let invalid = || D1Error::Invalid("read_replication.mode");
    match &body["read_replication"] {
        Value::Null => Ok(None),
        given => one_of(&given["mode"], &["auto", "disabled"], invalid())?.ok_or_else(invalid).map(Some),
    }
}

fn create(world: &mut World, context: &Context<'_>, body: &Value) -> Outcome<Database> {
    let is_name = |name: &&str| {
        name.starts_with(|first: char| first.is_ascii_alphanumeric())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
    };
    let name = body["name"].as_str().filter(is_name).ok_or(D1Error::Invalid("name"))?;
    let hint = one_of(&body["primary_location_hint"], &HINTS, D1Error::Invalid("primary_location_hint"))?;
    let jurisdiction = one_of(&body["jurisdiction"], &JURISDICTIONS, D1Error::Invalid("jurisdiction"))?;
    let replication = replication(body)?.unwrap_or("disabled");
    if world.tables.databases.in_scope(context.scope).any(|other| other.name == name) {
        return Err(D1Error::Exists.into());
    }
    // The jurisdiction wins over the hint.
    let region = match (jurisdiction, hint) {
        (Some("eu"), _) => "eeur",
        (None, Some(hint)) => hint,
        _ => "enam",
    };
    let database = Database {
        uuid: uuid_of(&world.ids.next()),
        name: name.to_owned(),
        jurisdiction,
        region: region.to_uppercase(),
        replication,
        created: context.now,
    };
    table::store(world, context, database.clone());
    Ok(database)
}

fn update(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (database, body) = (find(world, context, call.id(1))?.clone(), call.json()?);
    let replication = match replication(&body)? {
        Some(mode) => mode,
        None if call.routed.row.method == "PATCH" => database.replication,
        None => return Err(D1Error::Invalid("read_replication").into()),
    };
    Ok(Reply::value(&table::store(world, context, Database { replication, ..database })))
}

fn set(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    let database = find(world, context, &object.id)?.clone();
    let before = database.json();
    if ["name", "jurisdiction", "running_in_region"].iter().any(|field| before[field] != object.json[field]) {
        return Err(D1Error::Immutable.into());
    }
    let replication = replication(&object.json)?.unwrap_or("disabled");
    table::store(world, context, Database { replication, ..database });
    Ok(())
}

fn delete(world: &mut World, context: &Context<'_>, id_or_name: &str) -> Outcome<()> {
    let uuid = find(world, context, id_or_name)?.uuid.clone();
    table::remove::<Database>(world, context, &uuid);
    Ok(())
}
