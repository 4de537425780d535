//! The parts of a kind table that describe Cloudflare's API: endpoints, paging and the meaning of error codes.

use std::time::Duration;

use crate::Reason;

/// An API call that must be made before an object can be deleted.
#[derive(Clone, Copy, Debug)]
pub struct BeforeDelete {
    /// Path template; the method is DELETE.
    pub path: &'static str,
    /// Description of the call for messages, such as `disconnect its connectors`.
    pub doing: &'static str,
}

/// A document of the parent. A reconcile reads it once, and passes it to [`super::hooks::Conversion::record`].
#[derive(Clone, Copy, Debug)]
pub struct ParentRead {
    /// Path template; the method is GET.
    pub path: &'static str,
    /// Describes the read after "cannot".
    pub doing: &'static str,
    /// The permission that the read requires.
    pub permission: super::Permission,
    /// Whether the document only serves a warning, so that a failed read is no error.
    pub optional: bool,
}

/// The paths below a zone, for a resource of an account that chooses a zone as its scope.
#[derive(Clone, Copy, Debug)]
pub struct ZoneRoutes {
    /// The reference to the Zone, whose ID is `{parent}` in these paths.
    pub reference: &'static str,
    /// Replaces [`Routes::collection`].
    pub collection: &'static str,
    /// Replaces [`Routes::item`].
    pub item: &'static str,
    /// Whether the kind's permission must be granted on the zone for these paths.
    pub needs_zone_permission: bool,
}

/// The way in which updates are sent to Cloudflare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Update {
    /// The object is never updated.
    Never,
    /// One PATCH with the fields that differ.
    Patch,
    /// One PATCH per changed field, for APIs that accept one property per call (zones).
    PatchEach,
    /// One JSON merge patch. At any depth, only what the spec names is compared.
    Merge,
    /// One PUT of the whole object.
    Put,
}

/// An API endpoint that writes many objects in one request.
#[derive(Clone, Copy, Debug)]
pub struct Batch {
    /// Path template below the parent.
    pub path: &'static str,
    /// JSON pointer to the Cloudflare plan in the parent's status. The plan determines the batch size.
    pub plan: &'static str,
    /// Returns the maximum number of writes per request for a plan.
    pub limit: fn(plan: &str) -> usize,
    /// The endpoint that reports the parent's quota, if the API has one.
    pub usage: Option<Usage>,
}

/// An API endpoint that reports a parent's object quota and current usage.
#[derive(Clone, Copy, Debug)]
pub struct Usage {
    /// Path template below the parent.
    pub path: &'static str,
    /// JSON pointer to the quota. The value is null if there is no quota.
    pub most: &'static str,
    /// JSON pointer to the current number of objects.
    pub held: &'static str,
}

/// The Cloudflare API paths of a kind. In path templates, `{account}` is the account ID, `{parent}` is the parent's
/// Cloudflare ID, and `{id}` is the object's ID.
#[derive(Clone, Copy, Debug)]
pub struct Routes {
    /// List (GET) and create (POST).
    pub collection: &'static str,
    /// Read, update and delete.
    pub item: &'static str,
    /// The way in which updates are sent to `item`.
    pub update: Update,
    /// Whether a PUT to `collection` both creates an object and replaces the one with the same key.
    pub upsert: bool,
    /// Batched writes, where the API has them.
    pub batch: Option<Batch>,
    /// The paging of `collection`. `None` if objects are never listed, but read by their name.
    pub list: Option<Paging>,
    /// Whether `item` cannot be read, so that an object is read by listing `collection`.
    pub read_by_list: bool,
    /// Headers of every request, as (header, spec field). Objects with different values are unrelated, even if they
    /// have the same name.
    pub headers: &'static [(&'static str, &'static str)],
    /// Query parameters that find objects by key, as (parameter, JSON pointer into the result of [`super::hooks::Conversion::key`]). The
    /// pointer `{parent}` means the parent's Cloudflare ID.
    pub lookup: &'static [(&'static str, &'static str)],
    /// Fixed query parameters added to every list and lookup.
    pub filter: &'static [(&'static str, &'static str)],
    /// JSON pointer to the deletion time, for APIs that still return deleted objects. If the value is not null, the
    /// object is treated as nonexistent.
    pub tombstone: Option<&'static str>,
    /// JSON pointer to a secret in the create body that is generated when the request is sent.
    pub generated: Option<&'static str>,
    /// A call that must be made before a delete.
    pub before_delete: Option<BeforeDelete>,
    /// JSON pointer to the parent's ID in the create body (`/account/id`), if the body needs it.
    pub parent_in_body: Option<&'static str>,
    /// Whether Cloudflare returns 403 instead of 404 for a deleted object (zones). If so, a 403 on delete does not show
    /// whether the object exists.
    pub absent_is_forbidden: bool,
    /// Whether a token without the permission gets an empty list instead of an error.
    pub list_is_filtered: bool,
    /// Whether the response to a create or an update has only the ID.
    pub writes_return_id: bool,
    /// The paths for a resource whose scope is a zone.
    pub zone: Option<ZoneRoutes>,
    /// The members that Cloudflare sets itself. If they are given, a PUT repeats all others that the table lacks.
    pub read_only: &'static [&'static str],
}

/// The way in which Cloudflare divides a list into pages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paging {
    /// Numbered pages of this size.
    Pages(u32),
    /// Pages of this size, each with a cursor to the next.
    Cursor(u32),
    /// One response with all items.
    Single,
    /// Only the first page, which tells whether the list is empty.
    First,
}

impl Paging {
    /// The number of requests that a list of `items` objects takes.
    #[must_use]
    pub fn requests(self, items: usize) -> usize {
        match self {
            Self::Pages(size) | Self::Cursor(size) => items.div_ceil(size.max(1) as usize).max(1),
            Self::Single | Self::First => 1,
        }
    }
}

/// The type of request that an [`ErrorRule`] applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Call {
    /// Any read.
    Read,
    /// A create.
    Create,
    /// An update.
    Update,
    /// A delete.
    Delete,
}

/// The meaning of a Cloudflare error for one kind. Products use the same code for different errors.
#[derive(Clone, Copy, Debug)]
pub struct ErrorRule {
    /// The requests that it applies to.
    pub on: &'static [Call],
    /// The HTTP status, or `None` to match any.
    pub status: Option<u16>,
    /// Cloudflare's error code, or `None` to match any.
    pub code: Option<i64>,
    /// Lowercase text that Cloudflare's message must contain, where one code has several meanings.
    pub says: Option<&'static str>,
    /// A spec field that must be set for the rule to apply.
    pub if_set: Option<&'static str>,
    /// The reason to report. With `AlreadyExists`, kflare first looks up the object that has the same key.
    pub reason: Reason,
    /// Advice to add to the message.
    pub advice: Option<&'static str>,
    /// The delay before the request is tried again, if it differs from the reason's.
    pub recheck: Option<Duration>,
}
