//! Workers KV namespaces. Keys and values are not simulated.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Coded, Extra, Reply};
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::zone::is_younger;

const GROUP: &PermissionGroup = &PermissionGroup {
    read: "Workers KV Storage Read",
    edit: "Workers KV Storage Edit",
    is_zone_scoped: false,
    category: "developer_platform",
};
const NAMESPACES: &str = "/accounts/{account_id}/storage/kv/namespaces";
const NAMESPACE: &str = "/accounts/{account_id}/storage/kv/namespaces/{namespace_id}";
/// Cloudflare API docs: the page sizes of the list.
const PAGES: PageBounds = PageBounds { default: 20, min: 1, max: 1000 };
/// Cloudflare API docs: bytes of a title.
const TITLE_MAX: usize = 512;

pub(super) const PRODUCT: Product = Product {
    name: Namespace::PRODUCT,
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", NAMESPACES, list),
        route(GROUP, "POST", NAMESPACES, |world, context, call| {
            Ok(Reply::value(&create(world, context, &call.json()?)?.json()))
        }),
        route(GROUP, "GET", NAMESPACE, get),
        route(GROUP, "PUT", NAMESPACE, |world, context, call| {
            Ok(Reply::value(&rename(world, context, call.id(1), &call.json()?)?))
        }),
        route(GROUP, "DELETE", NAMESPACE, |world, context, call| {
            delete(world, context, call.id(1)).map(|()| Reply::value(&Value::Null))
        }),
    ],
    objects: table::objects::<Namespace>,
    put: |world, context, json| Ok(create(world, context, json)?.id),
    set: |world, context, object| rename(world, context, &object.id, &object.json).map(drop),
    delete: |world, context, object| delete(world, context, &object.id),
    advance: None,
};

#[derive(Debug, thiserror::Error)]
enum KvError {
    #[error("namespace not found")]
    NotFound,
    #[error("a namespace with this account ID and title already exists")]
    Exists,
    #[error("request is missing a title definition")]
    NoTitle,
    #[error("the title is longer than {TITLE_MAX} bytes")]
    LongTitle,
    #[error("invalid list parameters: per_page is 1 to 1000, order is id or title, direction is asc or desc")]
    Query,
}

impl Coded for KvError {
    fn code(&self) -> u32 {
        match self {
            Self::NotFound => 10013,
            Self::Exists => 10014,
            Self::NoTitle => 10019,
            Self::LongTitle => 10012,
            Self::Query => 10008,
        }
    }

    fn status(&self) -> u16 {
        if matches!(self, Self::NotFound) { 404 } else { 400 }
    }
}

#[derive(Clone)]
pub(super) struct Namespace {
    id: String,
    title: String,
    created: Timestamp,
}

impl Object for Namespace {
    const PRODUCT: &'static str = "kv";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.namespaces
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.namespaces
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn key(&self) -> String {
        self.title.clone()
    }

    fn json(&self) -> Value {
        json!({ "id": self.id, "title": self.title, "supports_url_encoding": true })
    }
}

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let page = Page::of(&call.query, PAGES, world.switches.too_large_per_page).map_err(|_| KvError::Query)?;
    let lag = world.switches.lag.list_after_create;
    let mut rows: Vec<&Namespace> = world.tables.namespaces.in_scope(context.scope).collect();
    rows.retain(|namespace| !is_younger(namespace.created, context.now, lag, context.actor));
    match call.query.get("order") {
        None | Some("id") => {}
        Some("title") => rows.sort_by(|a, b| a.title.cmp(&b.title)),
        Some(_) => return Err(KvError::Query.into()),
    }
    match call.query.get("direction") {
        None | Some("asc") => {}
        Some("desc") => rows.reverse(),
        Some(_) => return Err(KvError::Query.into()),
    }
    let (rows, info) = page.cut(&rows);
    Ok(Reply::page(rows.iter().map(|row| row.json()).collect::<Value>().to_string(), info)
        .with(Extra::NoRateLimitHeaders))
}

fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let lag = world.switches.lag.read_after_create;
    let found = world.tables.namespaces.get(context.scope, call.id(1));
    let visible = found.filter(|namespace| !is_younger(namespace.created, context.now, lag, context.actor));
    Ok(Reply::value(&visible.ok_or(KvError::NotFound)?.json()))
}

/// The title in a request, if no namespace other than `own_id` has it.
fn free_title(world: &World, context: &Context<'_>, own_id: &str, body: &Value) -> Result<String, KvError> {
    let title = body["title"].as_str().filter(|title| !title.is_empty()).ok_or(KvError::NoTitle)?;
    if title.len() > TITLE_MAX {
        return Err(KvError::LongTitle);
    }
    if world.tables.namespaces.in_scope(context.scope).any(|other| other.title == title && other.id != own_id)
    {
        return Err(KvError::Exists);
    }
    Ok(title.to_owned())
}

fn create(world: &mut World, context: &Context<'_>, body: &Value) -> Outcome<Namespace> {
    let title = free_title(world, context, "", body)?;
    let namespace = Namespace { id: world.ids.next(), title, created: context.now };
    table::store(world, context, namespace.clone());
    Ok(namespace)
}

fn rename(world: &mut World, context: &Context<'_>, id: &str, body: &Value) -> Outcome<Value> {
    let namespace = world.tables.namespaces.get(context.scope, id).ok_or(KvError::NotFound)?.clone();
    let title = free_title(world, context, id, body)?;
    Ok(table::store(world, context, Namespace { title, ..namespace }))
}

/// Cloudflare deletes a namespace even while a Worker binds it.
fn delete(world: &mut World, context: &Context<'_>, id: &str) -> Outcome<()> {
    table::remove::<Namespace>(world, context, id).ok_or(KvError::NotFound)?;
    Ok(())
}
