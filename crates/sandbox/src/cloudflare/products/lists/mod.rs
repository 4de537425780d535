//! Custom lists and their items.

mod error;
mod items;
mod operations;

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jiff::Timestamp;
use serde_json::{Value, json};

use self::error::ListError;
use self::items::Item;
pub(super) use self::operations::Operations;
use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, one_of, route, rulesets};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::{World, digest_of, stamp};
use crate::cloudflare::token::PermissionGroup;

const GROUP: &PermissionGroup = &PermissionGroup::account(
    "Account Filter Lists Read",
    "Account Filter Lists Edit",
    "rules_and_configuration",
);
const LISTS: &str = "/accounts/{account_id}/rules/lists";
const LIST: &str = "/accounts/{account_id}/rules/lists/{list_id}";
const ITEMS: &str = "/accounts/{account_id}/rules/lists/{list_id}/items";
const OPERATION: &str = "/accounts/{account_id}/rules/lists/bulk_operations/{operation_id}";
/// The page sizes of a list's items.
const PAGES: PageBounds = PageBounds { default: 25, min: 1, max: 500 };
/// Cloudflare API docs: characters of a name, and of a description or comment.
const NAME_MAX: usize = 50;
const TEXT_MAX: usize = 500;
const KINDS: [&str; 4] = ["ip", "redirect", "hostname", "asn"];

pub(super) const PRODUCT: Product = Product {
    name: List::PRODUCT,
    key: "name",
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", OPERATION, operations::get),
        route(GROUP, "GET", LISTS, |world, context, _| {
            Ok(Reply::value(&world.tables.lists.in_scope(context.scope).map(List::json).collect()))
        }),
        route(GROUP, "POST", LISTS, |world, context, call| {
            let list = new_list(world, context, &call.json()?)?;
            Ok(Reply::value(&table::store(world, context, list)))
        }),
        route(GROUP, "GET", LIST, |world, context, call| {
            Ok(Reply::value(&find(world, context, call.id(1))?.json()))
        }),
        route(GROUP, "PUT", LIST, |world, context, call| {
            let list = find(world, context, call.id(1))?.updated(context.now, &call.json()?)?;
            Ok(Reply::value(&table::store(world, context, list)))
        }),
        route(GROUP, "DELETE", LIST, |world, context, call| {
            delete(world, context, call.id(1)).map(|()| Reply::value(&json!({ "id": call.id(1) })))
        }),
        route(GROUP, "GET", ITEMS, list_items),
        route(GROUP, "PUT", ITEMS, operations::write_items),
        route(GROUP, "POST", ITEMS, operations::write_items),
    ],
    objects: table::objects::<List>,
    put,
    set,
    delete: |world, context, object| delete(world, context, &object.id),
    advance: Some(operations::advance),
    collection: None,
};

#[derive(Clone)]
pub(super) struct List {
    id: String,
    name: String,
    kind: &'static str,
    description: Option<String>,
    items: Arc<[Item]>,
    items_written: Timestamp,
    /// The count that the API reports, which lags behind the items.
    num_items: usize,
    /// Stands for a rule that refers to the list and is not simulated, such as one of the account.
    is_in_use: bool,
    created: Timestamp,
    modified: Timestamp,
}

impl Object for List {
    const PRODUCT: &'static str = "list";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.lists
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.lists
    }

    fn id(&self) -> &str {
        &self.id
    }

    fn key(&self) -> String {
        self.name.clone()
    }

    fn json(&self) -> Value {
        json!({
            "id": self.id,
            "name": self.name,
            "kind": self.kind,
            "description": self.description,
            "num_items": self.num_items,
            // The API counts only the retired firewall filters here, not the rules that use the list.
            "num_referencing_filters": 0,
            "created_on": stamp(self.created),
            "modified_on": stamp(self.modified),
        })
    }

    fn view(&self) -> Value {
        let mut view = self.json();
        view["items"] =
            self.items.iter().map(|item| json!({ self.kind: item.value, "comment": item.comment })).collect();
        view["in_use"] = self.is_in_use.into();
        view
    }
}

impl List {
    fn updated(&self, now: Timestamp, body: &Value) -> Result<Self, ListError> {
        let differs = |field: &str, own: &str| !body[field].is_null() && body[field] != own;
        if differs("name", &self.name) || differs("kind", self.kind) {
            return Err(ListError::Immutable);
        }
        Ok(Self { description: optional_text(body, "description")?, modified: now, ..self.clone() })
    }

    fn parse_items(&self, body: &Value) -> Result<Arc<[Item]>, ListError> {
        items::parse(self.kind, body)
    }

    /// Applies `items` and `in_use` of a dashboard edit, which takes effect at once.
    fn edited(mut self, now: Timestamp, json: &Value) -> Result<Self, ListError> {
        let items = self.parse_items(json.get("items").unwrap_or(&json!([])))?;
        if items != self.items {
            (self.num_items, self.items, self.items_written) = (items.len(), items, now);
        }
        self.is_in_use =
            json.get("in_use").map_or(Some(false), Value::as_bool).ok_or(ListError::Invalid("in_use"))?;
        Ok(self)
    }
}

/// A description or comment. The API stores an empty one as null.
fn optional_text(body: &Value, field: &'static str) -> Result<Option<String>, ListError> {
    match &body[field] {
        Value::Null => Ok(None),
        Value::String(text) if text.chars().count() <= TEXT_MAX => {
            Ok((!text.is_empty()).then(|| text.clone()))
        }
        _ => Err(ListError::Invalid(field)),
    }
}

fn find<'a>(world: &'a World, context: &Context<'_>, id: &str) -> Result<&'a List, ListError> {
    world.tables.lists.get(context.scope, id).ok_or(ListError::NotFound)
}

/// The kind of the account's list with this name.
pub(super) fn kind_of(world: &World, account: &str, name: &str) -> Option<&'static str> {
    world.tables.lists.in_scope(account).find(|list| list.name == name).map(|list| list.kind)
}

/// Validates a create request.
fn new_list(world: &mut World, context: &Context<'_>, body: &Value) -> Result<List, ListError> {
    let is_name = |name: &&str| {
        (1..=NAME_MAX).contains(&name.len())
            && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))
    };
    let name = body["name"].as_str().filter(is_name).ok_or(ListError::Name)?;
    let kind =
        one_of(&body["kind"], &KINDS, ListError::Invalid("kind"))?.ok_or(ListError::Invalid("kind"))?;
    let description = optional_text(body, "description")?;
    let others = || world.tables.lists.in_scope(context.scope);
    if others().any(|other| other.name == name) {
        return Err(ListError::Exists);
    }
    if others().filter(|other| other.kind == kind).count() >= quota(world, context.scope, kind) {
        return Err(ListError::TooManyLists);
    }
    Ok(List {
        id: world.ids.next(),
        name: name.to_owned(),
        kind,
        description,
        items: Arc::default(),
        items_written: context.now,
        num_items: 0,
        is_in_use: false,
        created: context.now,
        modified: context.now,
    })
}

/// Deleting an unknown list succeeds.
fn delete(world: &mut World, context: &Context<'_>, id: &str) -> Outcome<()> {
    let is_used = |list: &List| list.is_in_use || rulesets::use_list(world, context.scope, &list.name);
    if find(world, context, id).is_ok_and(is_used) {
        return Err(ListError::InUse.into());
    }
    table::remove::<List>(world, context, id);
    Ok(())
}

fn list_items(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let list = find(world, context, call.id(1))?;
    let page = Page::of(&call.query, PAGES, world.switches.too_large_per_page);
    let per_page = page.map_err(|_| ListError::Paging)?.size();
    let offset_of =
        |cursor| Some(usize::from_be_bytes(URL_SAFE_NO_PAD.decode(cursor).ok()?.try_into().ok()?));
    let cursor = call.query.get("cursor").filter(|cursor| !cursor.is_empty());
    let offset = cursor.map_or(Some(0), offset_of).ok_or(ListError::Paging)?;
    let search = call.query.get("search").unwrap_or_default();
    let mut rest = list.items.iter().filter(|item| item.key.starts_with(search)).skip(offset);
    let written = stamp(list.items_written);
    let row = |item: &Item| {
        let id = digest_of(&[list.id.as_bytes(), written.as_bytes(), item.key.as_bytes()]);
        json!({
            "id": id.get(..32),
            list.kind: item.value,
            "comment": item.comment,
            "created_on": written,
            "modified_on": written,
        })
    };
    let rows: Value = rest.by_ref().take(per_page).map(row).collect();
    if rest.next().is_none() {
        return Ok(Reply::value(&rows));
    }
    let info = json!({ "cursors": { "after": URL_SAFE_NO_PAD.encode((offset + per_page).to_be_bytes()) } });
    Ok(Reply::value(&rows).with(Extra::Member { name: "result_info", json: info.to_string() }))
}

/// The kind defaults to `ip`.
fn put(world: &mut World, context: &Context<'_>, json: &Value) -> Outcome<String> {
    let mut body = json!({ "kind": "ip" });
    json_patch::merge(&mut body, json);
    let list = new_list(world, context, &body)?.edited(context.now, json)?;
    let id = list.id.clone();
    table::store(world, context, list);
    Ok(id)
}

fn set(world: &mut World, context: &Context<'_>, object: &CloudObject) -> Outcome<()> {
    let list = find(world, context, &object.id)?.updated(context.now, &object.json)?;
    table::store(world, context, list.edited(context.now, &object.json)?);
    Ok(())
}

/// How many lists of this kind an account may have.
fn quota(world: &World, account: &str, kind: &str) -> usize {
    // Bulk redirects have quotas of their own, which are not simulated.
    let plan = if kind == "redirect" || world.accounts[account].is_enterprise() {
        Plan::Enterprise
    } else {
        let zones = world.zones.values().filter(|zone| zone.account_id == account);
        zones.map(|zone| zone.plan).max().unwrap_or_default()
    };
    world.switches.list_quota.unwrap_or(plan.list_quota())
}
