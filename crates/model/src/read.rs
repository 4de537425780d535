//! Defines a planned read from the Cloudflare API ([`Read`]) and its result ([`ReadResponse`]).

use cf_api::budget::Class;
use cf_api::error::ApiError;
use cf_api::items::Items;
use cf_api::request::Request;
use kinds::table::Paging;
use serde_json::Value;

use crate::ReadFault;
use crate::act::CredId;
use crate::unit::MemberId;

/// A read request to Cloudflare and the members that need its result.
#[derive(Clone, Debug, PartialEq)]
pub struct Read {
    /// The API token to use.
    pub cred: CredId,
    /// The members that need the result. For the shared list, these are all members in the snapshot.
    pub members: Vec<MemberId>,
    /// The data to read.
    pub what: ReadTarget,
    /// The request. For a list, this is the request for the first page, without pagination parameters.
    pub request: Request,
    /// The paging, if the request is a list whose pages must all be read.
    pub paging: Option<Paging>,
    /// The class of the API call budget that the read is charged to.
    pub class: Class,
}

/// The data that a [`Read`] fetches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReadTarget {
    /// The object with the ID that the resource refers to.
    Item,
    /// The object whose ID is recorded only in the resource's status. It is read before it is deleted.
    Recorded,
    /// The object that the `adopt-id` annotation names, if the member records another ID.
    ToAdopt,
    /// The objects that match the resource's key, such as a DNS record's name and type.
    Lookup,
    /// All objects under the unit's parent, such as all DNS records of a zone.
    List,
    /// The ruleset that holds the rules of the unit's phase.
    EntryPoint,
    /// The status of the API token.
    Verify,
    /// The quota usage of the unit's parent.
    Usage,
    /// Objects that a deletion may destroy or break, or that a write is checked against.
    Losses,
    /// The secret that Cloudflare issues for the object, such as a tunnel token.
    Issued,
    /// More data about the object from the endpoint with this path template: a separate list, the settings of an
    /// upload, or the state of an asynchronous write.
    Detail(&'static str),
}

/// The result of a [`Read`].
#[derive(Clone, Debug, PartialEq)]
pub enum ReadResponse {
    /// The `result` field of the response to a single call.
    One(Value),
    /// The items from all pages of a list.
    Many {
        /// The items.
        items: Items,
        /// Whether the list fit on one page. Only then does a missing item prove that the object does not exist.
        one_page: bool,
    },
    /// The read failed.
    Failed(ReadFault),
}

/// The error for a response that has an unexpected shape.
#[must_use]
pub fn unexpected_response() -> ReadFault {
    ReadFault::Api(ApiError::new(200, Vec::new()))
}
