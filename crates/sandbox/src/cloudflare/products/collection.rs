//! Declares a product whose JSON objects are listed, created, read, updated and deleted in the usual way.
//!
//! A declaration starts from [`Collection::PLAIN`], and `collection_calls` answers its requests.

use serde_json::Value;

use super::shape::Shape;
use super::{Context, Handler, Outcome, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{ApiErrors, Reply};
use crate::cloudflare::query::{PageBounds, Query};
use crate::cloudflare::route::{BodyKind, Row};
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

pub struct Collection {
    pub name: &'static str,
    pub permission: PermissionGroup,
    /// The path for list and create, and the path of one object.
    pub path: &'static str,
    pub(super) item: &'static str,
    /// `PUT`, `PATCH`, both or neither.
    pub updates: &'static [&'static str],
    /// A PUT keeps what it leaves out, as a PATCH does.
    pub(super) put_merges: bool,
    /// The members with the ID, and with what a person calls the object.
    pub id: &'static str,
    pub(super) key: &'static str,
    /// Turns 32 hexadecimal digits into an ID.
    pub(super) new_id: fn(&str) -> String,
    /// IDs are JSON numbers, and `new_id` is not used.
    pub(super) has_numeric_id: bool,
    /// A path may have the key in place of the ID.
    pub(super) is_addressed_by_key: bool,
    /// The members with the time of the create and of the last write.
    pub(super) created: Option<&'static str>,
    pub(super) modified: Option<&'static str>,
    /// JSON with the constant members and the defaults of the fields.
    pub(super) defaults: &'static str,
    /// What a request can set. Its other members are ignored.
    pub(super) fields: &'static [Field],
    pub(super) not_found: Error,
    /// The error for a duplicate key, if keys are unique.
    pub exists: Option<Error>,
    /// Without page sizes, one response has all objects.
    pub(super) pages: Option<PageBounds>,
    /// The error for invalid paging. Without it, a page size that is too large is capped.
    pub(super) bad_page: Option<Error>,
    /// The members that a list omits.
    pub(super) unlisted: &'static [&'static str],
    /// A member that a create generates and the dashboard can replace. The history omits it.
    pub(super) secret: Option<&'static str>,
    /// JSON pointers to what only the generic view has. Reads and the history omit it.
    pub(super) hidden: &'static [&'static str],
    /// The members that describe the data in an object. Responses omit them, and the generic view and the history have them.
    pub(super) contents: &'static [&'static str],
    /// Answers the requests, usually through [`Collection::serve`].
    pub(super) handler: fn(&Self, &mut World, &Context<'_>, &Call) -> Outcome,
    /// The content type that a write must have.
    pub(super) body: BodyKind,
    /// Adjusts the envelope and headers of a list.
    pub(super) listed: fn(Reply) -> Reply,
    /// The result of a create or update, from the scope and the stored object.
    pub(super) written: fn(&Self, &World, &str, &Value) -> Value,
    /// Adjusts the result of a create.
    pub(super) announced: fn(&mut Value),
    /// The lag switches hide a new object from lists and reads.
    pub(super) lags: bool,
    /// Filters and sorts a list, which is in the order of the IDs.
    pub(super) select: fn(&Query, &mut Vec<&Value>) -> Outcome<()>,
    /// Checks and completes an object whose fields are valid, before it is stored.
    pub(super) prepare: fn(&mut World, &Write<'_>, &mut Value) -> Outcome<()>,
    /// Runs after an update, with the scope and the old and new key.
    pub(super) updated: fn(&mut World, &str, &str, &str),
    /// Adds what a read reports about other objects of the scope.
    pub(super) related: fn(&World, &str, &mut Value),
    /// Refuses to delete an object of the scope, or returns the result of the deletion.
    pub(super) deleting: fn(&World, &str, &Value) -> Outcome<Value>,
    /// For tests: a valid create and a valid update of it, in the zone `example.com` or its account.
    pub(in crate::cloudflare) example: &'static str,
    pub(in crate::cloudflare) edit: &'static str,
}

impl Collection {
    pub(super) const PLAIN: Self = Self {
        name: "",
        permission: PermissionGroup::account("", "", ""),
        path: "",
        item: "",
        updates: &["PUT"],
        put_merges: false,
        id: "id",
        key: "name",
        new_id: str::to_owned,
        has_numeric_id: false,
        is_addressed_by_key: false,
        created: None,
        modified: None,
        defaults: "{}",
        fields: &[],
        not_found: Error(404, 0, "not found"),
        exists: None,
        pages: None,
        bad_page: None,
        unlisted: &[],
        secret: None,
        hidden: &[],
        contents: &[],
        handler: Self::serve,
        body: BodyKind::Json,
        listed: |reply| reply,
        written: |_, _, _, json| json.clone(),
        announced: |_| {},
        lags: false,
        select: |_, _| Ok(()),
        prepare: |_, _, _| Ok(()),
        updated: |_, _, _, _| {},
        related: |_, _, _| {},
        deleting: |_, _, _| Ok(Value::Null),
        example: "{}",
        edit: "{}",
    };

    /// List, create, read, each of the updates, delete, and `more`.
    pub(super) const fn routes<const N: usize>(&'static self, more: &[Row], handler: Handler) -> [Row; N] {
        let mut rows = [route(&self.permission, "DELETE", self.item, handler); N];
        rows[0] = route(&self.permission, "GET", self.path, handler);
        rows[1] = Row { body: self.body, ..route(&self.permission, "POST", self.path, handler) };
        rows[2] = route(&self.permission, "GET", self.item, handler);
        let mut at = 0;
        while at < self.updates.len() {
            rows[3 + at] =
                Row { body: self.body, ..route(&self.permission, self.updates[at], self.item, handler) };
            at += 1;
        }
        rows.split_at_mut(N - more.len()).1.copy_from_slice(more);
        rows
    }
}

/// The `Product` of a collection and any further routes. It is a macro because a function pointer cannot capture.
macro_rules! product {
    ($it:path) => {
        product!($it, [] as [Row; 0])
    };
    ($it:path, $more:expr) => {
        Product {
            name: $it.name,
            key: $it.key,
            is_zone_scoped: $it.permission.is_zone_scoped,
            permissions: const { &[&$it.permission] },
            routes: &const {
                $it.routes::<{ 4 + $it.updates.len() + $more.len() }>(&$more, |world, context, call| {
                    ($it.handler)($it, world, context, call)
                })
            },
            objects: |world| $it.objects(world),
            put: |world, context, json| {
                Ok($it.id_of(&$it.write(world, context, None, None, json)?).into_owned())
            },
            set: |world, context, it| $it.write(world, context, None, Some(&it.id), &it.json).map(drop),
            delete: |world, context, object| $it.delete(world, context, &object.id).map(drop),
            advance: None,
            collection: Some($it),
        }
    };
}
pub(super) use product;

/// A create or an update.
pub(super) struct Write<'a> {
    pub(super) context: &'a Context<'a>,
    /// `None` for an edit in the dashboard, which replaces the object as a PUT does.
    pub(super) method: Option<&'a str>,
    /// `None` for a create.
    pub(super) before: Option<&'a Value>,
    pub(super) body: &'a Value,
}

impl Write<'_> {
    /// Lets an edit in the dashboard set a member that only Cloudflare writes.
    pub(super) fn report(&self, json: &mut Value, name: &str, shape: &Shape, error: Error) -> Outcome<()> {
        match &self.body[name] {
            value if self.method.is_some() || value.is_null() && !shape.accepts(value) => {}
            value if shape.accepts(value) => json[name] = value.clone(),
            _ => return Err(error.about(name)),
        }
        Ok(())
    }
}

/// An API error: its HTTP status, code and message.
#[derive(Clone, Copy)]
pub struct Error(pub(super) u16, pub(super) u32, pub(super) &'static str);

impl Error {
    /// Replaces `{}` in the message.
    pub(super) fn about(self, subject: &str) -> ApiErrors {
        ApiErrors::single(self.0, self.1, self.2.replace("{}", subject))
    }
}

impl From<Error> for ApiErrors {
    fn from(error: Error) -> Self {
        error.about("")
    }
}

/// A value in a request: its JSON pointer, its use, its shape, and the error, in which `{}` is its name.
pub(super) struct Field(pub(super) &'static str, pub(super) Use, pub(super) Shape, pub(super) Error);

/// Which requests must or can set a field. A PATCH keeps what it leaves out, and a PUT restores the default.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    /// The dashboard fills in its default, if it has one.
    Required,
    Optional,
    /// Optional, and null in a PATCH restores the default.
    Nullable,
    /// Required in a create. An update without it keeps it.
    Kept,
    /// Required in a create, and ignored in an update.
    Fixed,
    /// Optional in a create, and ignored in an update.
    CreateOnly,
    /// Optional, and ignored in a POST.
    UpdateOnly,
}
