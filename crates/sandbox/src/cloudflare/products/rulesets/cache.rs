//! The parameters of the actions in the two cache phases.

use serde_json::Value;

use super::error;
use super::parameters::{PORT, TEXTS};
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::Shape::{
    AnyOf, Bool, Expression, Integer, List, Map, NonEmptyText, Object, OneOf, Refused, True, Where, Word,
};
use crate::cloudflare::products::shape::{Field, Shape, count_of, ensure, flag, items, optional, required};

/// Cloudflare API docs: the headers of `vary`, and the media types and languages of one header.
const VARY_HEADERS_MAX: usize = 50;
const MEDIA_TYPES_MAX: usize = 10;
const LANGUAGES_MAX: usize = 20;

const DEFAULT_TTL: Field = optional("default", Integer(0, i64::MAX));
const BROWSER_TTL: Shape = Object(&[
    required("mode", Word(&["respect_origin", "bypass_by_default", "override_origin", "bypass"])),
    DEFAULT_TTL,
]);
const STATUS: Shape = Integer(100, 999);
const STATUS_RANGE: Shape = Where(&AnyOf(&[optional("from", STATUS), optional("to", STATUS)]), |range| {
    let bounds = range["from"].as_u64().zip(range["to"].as_u64());
    ensure(bounds.is_none_or(|(from, to)| from < to), "from must be less than to")
});
const STATUS_CODE_TTL: Shape = Where(
    &Object(&[
        optional("status_code", STATUS),
        optional("status_code_range", STATUS_RANGE),
        // -1 means no-store, and 0 means no-cache.
        required("value", Integer(-1, i64::MAX)),
    ]),
    |ttl| {
        let reason = "it must have exactly one of status_code, status_code_range";
        ensure(count_of(ttl, &["status_code", "status_code_range"]) == 1, reason)
    },
);
const EDGE_TTL: Shape = Object(&[
    required("mode", Word(&["respect_origin", "bypass_by_default", "override_origin"])),
    DEFAULT_TTL,
    optional("status_code_ttl", Where(&List(&STATUS_CODE_TTL), disjoint_codes)).code(error::STATUS_CODE_TTL),
]);

const INCLUDE: Field = optional("include", TEXTS);
const CHECK_PRESENCE: Field = optional("check_presence", TEXTS);
const ALL: Field = optional("all", True);
const QUERY_STRING: Shape = Where(&SELECTIONS, |query| {
    ensure(count_of(query, &["include", "exclude"]) < 2, "it cannot have both include and exclude")
});
const SELECTIONS: Shape = Object(&[
    optional("include", OneOf(&[ALL, optional("list", TEXTS)])).needs(Plan::Enterprise),
    optional("exclude", OneOf(&[ALL, optional("list", TEXTS).needs(Plan::Enterprise)])),
]);
const KEY_HEADER: Shape =
    Object(&[INCLUDE, CHECK_PRESENCE, optional("contains", Map(&TEXTS)), flag("exclude_origin")]);
const CUSTOM_KEY: Shape = Object(&[
    optional("cookie", Object(&[INCLUDE, CHECK_PRESENCE])).needs(Plan::Enterprise),
    optional("header", KEY_HEADER).needs(Plan::Enterprise),
    optional("host", Object(&[flag("resolved")])).needs(Plan::Enterprise),
    optional("query_string", QUERY_STRING),
    optional("user", Object(&[flag("device_type"), flag("geo"), flag("lang")])).needs(Plan::Enterprise),
]);
const CACHE_KEY: Shape = Object(&[
    flag("cache_by_device_type"),
    flag("cache_deception_armor"),
    flag("ignore_query_strings_order"),
    optional("custom_key", CUSTOM_KEY),
]);

const CACHE_RESERVE: Shape = Where(
    &Object(&[required("eligible", Bool), optional("minimum_file_size", Integer(0, i64::MAX))]),
    |reserve| {
        let reason = "minimum_file_size needs eligible to be true";
        ensure(reserve["eligible"] == true || reserve["minimum_file_size"].is_null(), reason)
    },
);

const VARY_ACTION: Field = required("action", Word(&["bypass", "passthrough", "normalize"]));
const PRINTABLE: Shape =
    List(&Shape::TextThat(|text| !text.is_empty() && text.bytes().all(|byte| matches!(byte, b' '..=b'~'))));
const VARY_HEADER: Shape =
    Object(&[VARY_ACTION, optional("media_types", PRINTABLE), optional("languages", PRINTABLE)]);
const VARY: Shape = Object(&[
    required("default", Object(&[VARY_ACTION])),
    optional("headers", Where(&Map(&VARY_HEADER), vary_headers)),
]);

const fn response_only(name: &'static str) -> Field {
    optional(name, Refused("it belongs to the http_response_cache_settings phase"))
        .code(error::STRIP_IN_REQUEST)
}

pub(super) const SETTINGS: Shape = AnyOf(&[
    optional("additional_cacheable_ports", List(&PORT)),
    optional("browser_ttl", Where(&BROWSER_TTL, default_ttl)).code(error::BROWSER_TTL),
    flag("cache"),
    optional("cache_key", CACHE_KEY),
    optional("cache_reserve", CACHE_RESERVE),
    optional("edge_ttl", Where(&EDGE_TTL, default_ttl)).code(error::EDGE_TTL),
    flag("origin_cache_control"),
    flag("origin_error_page_passthru"),
    optional("origin_range_requests", Object(&[required("mode", Word(&["on", "off", "default"]))])),
    optional("read_timeout", Integer(100, 6000)).needs(Plan::Enterprise),
    flag("respect_strong_etags"),
    optional("serve_stale", Object(&[flag("disable_stale_while_updating")])),
    optional("shared_dictionary", Object(&[required("match_pattern", NonEmptyText)])).needs(Plan::Pro),
    response_only("strip_etags"),
    response_only("strip_last_modified"),
    response_only("strip_set_cookie"),
    optional("vary", VARY).code(error::VARY),
]);

pub(super) const RESPONSE_SETTINGS: Shape =
    AnyOf(&[flag("strip_etags"), flag("strip_last_modified"), flag("strip_set_cookie")]);

pub(super) const TAGS: Shape = Where(
    &Object(&[
        required("operation", Word(&["add", "remove", "set"])),
        optional("values", TEXTS),
        optional("expression", Expression),
    ]),
    |tags| ensure(count_of(tags, &["values", "expression"]) == 1, "it needs either values or an expression"),
);

const OPERATION: Field = required("operation", Word(&["set", "remove"]));
const HIDDEN: Field = flag("cloudflare_only");
const DIRECTIVE: Shape = Object(&[OPERATION, HIDDEN]);
const QUALIFIED: Shape = Object(&[OPERATION, HIDDEN, optional("qualifiers", TEXTS)]);
const TIMED: Shape = Where(&Object(&[OPERATION, HIDDEN, optional("value", Integer(0, i64::MAX))]), |it| {
    ensure((it["operation"] == "remove") == it["value"].is_null(), "set needs a value, and remove takes none")
});
pub(super) const CONTROL: Shape = AnyOf(&[
    optional("immutable", DIRECTIVE),
    optional("max-age", TIMED),
    optional("must-revalidate", DIRECTIVE),
    optional("must-understand", DIRECTIVE),
    optional("no-cache", QUALIFIED),
    optional("no-store", DIRECTIVE),
    optional("no-transform", DIRECTIVE),
    optional("private", QUALIFIED),
    optional("proxy-revalidate", DIRECTIVE),
    optional("public", DIRECTIVE),
    optional("s-maxage", TIMED),
    optional("stale-if-error", TIMED),
    optional("stale-while-revalidate", TIMED),
]);

fn default_ttl(ttl: &Value) -> Result<(), &'static str> {
    match ttl["mode"] == "override_origin" {
        true => ensure(!ttl["default"].is_null(), "the mode override_origin needs a default"),
        false => ensure(ttl["default"].is_null(), "a default is useless in this mode"),
    }
}

fn disjoint_codes(ttls: &Value) -> Result<(), &'static str> {
    let bounds = |ttl: &Value| {
        let bound = |name: &str| ttl["status_code"].as_u64().or(ttl["status_code_range"][name].as_u64());
        (bound("from").unwrap_or(0), bound("to").unwrap_or(u64::MAX))
    };
    let mut ranges: Vec<(u64, u64)> = items(ttls).iter().map(bounds).collect();
    ranges.sort_unstable();
    ensure(ranges.windows(2).all(|pair| pair[0].1 < pair[1].0), "status_code ranges should not overlap")
}

fn vary_headers(headers: &Value) -> Result<(), &'static str> {
    for (index, (name, header)) in headers.as_object().into_iter().flatten().enumerate() {
        ensure(index < VARY_HEADERS_MAX, "it has too many headers")?;
        ensure(!name.contains(char::is_uppercase), "header names must be in lower case")?;
        let media_types = if name == "accept" { MEDIA_TYPES_MAX } else { 0 };
        let languages = if name == "accept-language" { LANGUAGES_MAX } else { 0 };
        ensure(items(&header["media_types"]).len() <= media_types, "a header has too many media_types")?;
        ensure(items(&header["languages"]).len() <= languages, "a header has too many languages")?;
    }
    Ok(())
}
