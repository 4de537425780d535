//! Workers KV namespaces. A namespace can be deleted even while a Worker binds it.

use super::collection::{Collection, Error, Field, Use};
use super::contents::{COUNT, Names};
use super::shape::Shape::{NonEmptyText, TextUpTo};
use crate::cloudflare::envelope::Extra;
use crate::cloudflare::query::PageBounds;
use crate::cloudflare::token::PermissionGroup;

const BAD_QUERY: Error = Error(
    400,
    10008,
    "invalid list parameters: per_page is 1 to 1000, order is id or title, direction is asc or desc",
);

/// The code is assumed.
pub(super) const INVALID: Error = Error(400, 10012, "invalid {}");
pub(super) const KEYS: Names = Names { count: "keys", list: "key_names", prefix: "key" };
/// The number of expired or deleted keys that the list still pages through.
pub(super) const EXPIRED_KEYS: &str = "expired_keys";

/// The limits are from Cloudflare's API docs.
pub(super) const NAMESPACES: &Collection = &Collection {
    name: "kv",
    permission: PermissionGroup::account(
        "Workers KV Storage Read",
        "Workers KV Storage Edit",
        "developer_platform",
    ),
    path: "/accounts/{account_id}/storage/kv/namespaces",
    item: "/accounts/{account_id}/storage/kv/namespaces/{namespace_id}",
    key: "title",
    defaults: r#"{"supports_url_encoding": true}"#,
    fields: &[
        Field(
            "/title",
            Use::Required,
            NonEmptyText,
            Error(400, 10019, "request is missing a title definition"),
        ),
        Field(
            "/title",
            Use::Required,
            TextUpTo(512),
            Error(400, 10012, "the title is longer than 512 bytes"),
        ),
    ],
    not_found: Error(404, 10013, "namespace not found"),
    exists: Some(Error(400, 10014, "a namespace with this account ID and title already exists")),
    pages: Some(PageBounds { default: 20, min: 1, max: 1000 }),
    bad_page: Some(BAD_QUERY),
    listed: |reply| reply.with(Extra::NoRateLimitHeaders),
    lags: true,
    select: |query, rows| Ok(query.sort(rows, &["id", "title"]).ok_or(BAD_QUERY)?),
    contents: &[KEYS.count, KEYS.list, EXPIRED_KEYS],
    prepare: |_, write, json| {
        write.report(json, EXPIRED_KEYS, &COUNT, INVALID)?;
        KEYS.resize(write, json, KEYS.count, INVALID)
    },
    example: r#"{"title": "倉庫"}"#,
    edit: r#"{"title": "renamed"}"#,
    ..Collection::PLAIN
};
