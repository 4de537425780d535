//! The parts of a kind table that map spec and status fields to Cloudflare's JSON.

use super::{Paging, Permission};
use crate::Reason;

/// The meaning of omitting a field from the spec.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhenUnset {
    /// The default from the kind table applies.
    Default(&'static str),
    /// The field is not managed. If kflare wrote it earlier, kflare clears it.
    Unmanaged {
        /// The JSON value that clears the field in Cloudflare.
        clear: &'static str,
    },
    /// The field is not managed and is never cleared, even if kflare wrote it earlier. Used for a zone's plan, where a
    /// change affects billing.
    Kept,
    /// The field is always managed. It is required, enforced by a CRD rule, part of the key, or part of a rule, which
    /// is always sent whole.
    Required,
}

/// A field of the Cloudflare object that is set from the spec.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    /// Its name in the spec (top level) and in `status.appliedFields`.
    pub name: &'static str,
    /// JSON pointer in Cloudflare's object.
    pub wire: &'static str,
    /// The meaning of omitting the field.
    pub unset: WhenUnset,
    /// The JSON value that Cloudflare gives a new object, if the spec has no default for it.
    pub initial: Option<&'static str>,
    /// Whether the field is immutable. Adoption requires immutable fields to match.
    pub immutable: bool,
    /// Set if the field is written by a separate request instead of in the object's body.
    pub own_call: Option<OwnCall>,
    /// The requests that can set the field.
    pub sent: Sent,
    /// Set if Cloudflare replaces the value whole, so that kflare repeats the members that the spec has never set.
    pub kept_members: Option<KeptMembers>,
    /// JSON pointer in a request body, if it differs from `wire`.
    pub wire_in: Option<&'static str>,
    /// The header that carries the value in an update, if the body does not.
    pub update_header: Option<&'static str>,
    /// Whether Cloudflare never returns the field, so that it is not compared.
    pub write_only: bool,
    /// For a hint that counts only at creation: JSON pointer to what Cloudflare made of it.
    pub outcome: Option<&'static str>,
    /// Whether a list shows the field. If not, an object whose spec sets it is read on its own.
    pub listed: bool,
    /// The conversion of the value. Kinds other than rules have only [`Form::Verbatim`] and [`Form::Set`].
    pub form: Form,
}

/// The exceptions among the members that an update repeats.
#[derive(Clone, Copy, Debug)]
pub struct KeptMembers {
    /// Pairs of members that exclude each other, by their names in Cloudflare. A spec that sets one removes the other.
    pub alternatives: &'static [(&'static str, &'static str)],
    /// The spec field that decides which members exist. An update of it keeps none.
    pub depends_on: Option<&'static str>,
}

/// The conversion between a value in the spec and its form in Cloudflare's JSON.
#[derive(Clone, Copy, Debug)]
pub enum Form {
    /// The value is the same in both.
    Verbatim,
    /// The same, except that Cloudflare treats this JSON value as absent. It is neither sent nor compared.
    AbsentIf(&'static str),
    /// A list that is compared regardless of order.
    Set {
        /// Whether it is sent in the spec's order instead of sorted.
        keep_order: bool,
    },
    /// An object.
    Object(&'static [Member]),
    /// An ordered list of objects.
    List(&'static [Member]),
    /// A list of objects in the spec, and an object of objects in Cloudflare.
    Keyed {
        /// The spec field of an item that becomes its name in Cloudflare.
        key: &'static str,
        /// The item's other fields.
        members: &'static [Member],
    },
    /// An object with free names, whose values all have one form.
    Map(&'static Form),
}

/// A field of a nested object.
#[derive(Clone, Copy, Debug)]
pub struct Member {
    /// Its name in the spec.
    pub name: &'static str,
    /// JSON pointer relative to the enclosing object in Cloudflare.
    pub wire: &'static str,
    /// The conversion of its value.
    pub form: Form,
}

impl Field {
    /// Whether a spec turns the field off through [`OwnCall::off_with`].
    #[must_use]
    pub fn is_turned_off(&self, spec: &serde_json::Value) -> bool {
        self.own_call.and_then(|call| call.off_with).is_some_and(|other| spec[other] == false)
    }

    /// Whether the field is a list with its own endpoint for reading and writing. It is compared as a set, and a
    /// difference shows only the entries that differ.
    #[must_use]
    pub fn is_separate_set(&self) -> bool {
        self.separate_call().is_some_and(|call| call.initial.starts_with('['))
    }

    /// Returns the field's own request if the object does not show the field, so that it is also read separately.
    #[must_use]
    pub fn separate_call(&self) -> Option<OwnCall> {
        self.own_call.filter(|call| call.read.is_some())
    }
}

/// The requests that can set a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sent {
    /// Creates and updates.
    Always,
    /// Only a create.
    Create,
    /// Only an update, which follows the create if necessary.
    Update,
}

/// A separate API request that writes one field, such as a zone's plan.
#[derive(Clone, Copy, Debug)]
pub struct OwnCall {
    /// Path template with `{id}`.
    pub path: &'static str,
    /// The method of the write.
    pub method: OwnMethod,
    /// Set if each entry of the list is written by itself. `path` is then only read.
    pub entries: Option<Entries>,
    /// JSON pointer of the value in the body.
    pub body: &'static str,
    /// The permission that the request requires.
    pub permission: Permission,
    /// The field's JSON value in a new object. The create request cannot set it.
    pub initial: &'static str,
    /// Whether the first change from `initial` creates something, such as a subscription, and is therefore a POST.
    pub first_by_post: bool,
    /// A boolean spec field whose `false` clears this field too, while it is unset.
    pub off_with: Option<&'static str>,
    /// Set if the object does not show the field, and a GET of `path` returns it.
    pub read: Option<OwnRead>,
    /// Set if the write is asynchronous.
    pub operation: Option<Operation>,
}

/// The method of a field's own write.
#[derive(Clone, Copy, Debug)]
pub enum OwnMethod {
    /// PUT.
    Put,
    /// POST.
    Post,
    /// PATCH.
    Patch,
}

/// The routes that write single entries of a list. A placeholder other than `{account}`, `{parent}` and `{id}` names a
/// member of the entry.
#[derive(Clone, Copy, Debug)]
pub struct Entries {
    /// Path template of the POST that creates an entry.
    pub collection: &'static str,
    /// Path template for updating and deleting an entry. An entry that cannot fill it is new.
    pub item: &'static str,
    /// The members of an entry that are not sent.
    pub read_only: &'static [&'static str],
}

/// The read of a field that has its own endpoint, such as the items of an IP list.
#[derive(Clone, Copy, Debug)]
pub struct OwnRead {
    /// The paging, if the response is a list with several pages.
    pub paging: Option<Paging>,
    /// JSON pointer to the value in the response's `result`.
    pub at: &'static str,
    /// JSON pointer in Cloudflare's object to replace with the length of the list.
    pub count: Option<&'static str>,
    /// Whether a response may omit an empty list.
    pub omits_empty: bool,
    /// The error code that stands for an empty list. Such a list is emptied with a DELETE.
    pub empty_code: Option<i64>,
    /// The members of the response that a write does not repeat.
    pub read_only: &'static [&'static str],
    /// If set, the field is read even while the spec does not manage it. This is the warning if it is not as in a new object.
    pub warning: Option<&'static str>,
}

/// An asynchronous write. Its response has an `operation_id`, which is polled until its `status` is `completed` or
/// `failed`.
#[derive(Clone, Copy, Debug)]
pub struct Operation {
    /// Path template of the GET request, in which `{id}` is the operation's ID.
    pub path: &'static str,
    /// JSON pointer to the status field that holds the ID while the operation runs.
    pub status: &'static str,
    /// JSON pointer to the status field that holds the generation that the operation writes.
    pub generation: &'static str,
    /// The reason reported while the operation runs.
    pub reason: Reason,
}

/// A status field copied from Cloudflare's object.
#[derive(Clone, Copy, Debug)]
pub struct StatusField {
    /// JSON pointer below `status`.
    pub status: &'static str,
    /// JSON pointer in Cloudflare's object, or `{parent}` for the parent's Cloudflare ID.
    pub wire: &'static str,
    /// The type that the CRD requires. A value of another type is omitted, because the API server would reject the
    /// whole status.
    pub json_type: JsonType,
}

/// The JSON type of a status field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JsonType {
    /// A string.
    Text,
    /// A list of strings.
    Texts,
    /// A boolean.
    Flag,
    /// An integer.
    Number,
}
