//! Builds a resource's Cloudflare requests from its kind's route templates, and computes the keys that identify a
//! Cloudflare object.

use cf_api::request::{Method, Request};
use kinds::table::{IdFormat, Parents};
use kinds::{Kind, Reason};
use serde_json::Value;

use crate::context::{self, Context, Teardown};
use crate::desired::render_key;
use crate::hold::Hold;
use crate::placeholder::is_placeholder_id;
use crate::{Member, secret_content};

/// Returns true if `text` can be a Cloudflare ID: a dry-run placeholder, or letters, digits, `-` and `_` with at least
/// one digit. A plain word could address another route (`/dns_records/export`), and dots could change the path.
#[must_use]
pub fn can_be_id(text: &str) -> bool {
    is_placeholder_id(text) || text.bytes().all(is_id_byte) && text.bytes().any(|byte| byte.is_ascii_digit())
}

/// Returns true if `text` can be the ID of an object of this kind.
pub fn is_id_of(kind: &Kind, text: &str) -> bool {
    match kind.identity.format {
        IdFormat::Opaque => can_be_id(text),
        IdFormat::Number => is_placeholder_id(text) || text.parse::<u64>().is_ok(),
        IdFormat::Uuid => {
            let is_hex = |group: &str| group.bytes().all(|byte| byte.is_ascii_hexdigit());
            let groups = text.split('-');
            is_placeholder_id(text) || groups.clone().all(is_hex) && groups.map(str::len).eq([8, 4, 4, 4, 12])
        }
        IdFormat::Name => text.split('.').all(|label| !label.is_empty() && label.bytes().all(is_id_byte)),
    }
}

const fn is_id_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_'
}

/// Builds a request from a route template by filling in `{account}`, `{parent}` and `{id}`.
pub fn fill(method: Method, template: &'static str, [account, parent, id]: [&str; 3]) -> Option<Request> {
    let names = template.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'));
    let value = |name| match name {
        "account" => account,
        "parent" => parent,
        _ => id,
    };
    Request::new(method, template, &Vec::from_iter(names.map(value))).ok()
}

/// Builds a member's request from a route template.
pub fn request(method: Method, template: &'static str, context: &Context<'_>, id: &str) -> Option<Request> {
    let in_zone = context.zone.and_then(|(routes, zone)| {
        let paths = [(routes.collection, routes.zone?.collection), (routes.item, routes.zone?.item)];
        paths.into_iter().find_map(|(usual, own)| (usual == template).then_some((own, zone)))
    });
    let (template, parent) = in_zone.unwrap_or((template, context.parent));
    let request = fill(method, template, [context.account, parent, id])?;
    Some(context.headers.iter().fold(request, |request, (name, value)| request.header(name, *value)))
}

/// Returns true unless a list item names a different parent. For example, a list of zones can include a zone with the
/// same name from another account.
pub fn is_below(kind: &Kind, item: &Value, parent: &str) -> bool {
    let named = kind.routes.parent_in_body.and_then(|pointer| item.pointer(pointer));
    named.is_none_or(|named| named.as_str() == Some(parent))
}

/// Renders the part of a Cloudflare object's key that is used to find candidates for adoption.
pub fn loose_key(member: &Member, item: &Value, parents: &Parents<'_>) -> String {
    let hooks = &member.kind.hooks;
    render_key(&(hooks.conversion.loose_key)(&(hooks.conversion.canonical)(item, parents)))
}

/// Renders the full key of a Cloudflare object.
pub fn full_key(member: &Member, item: &Value, parents: &Parents<'_>) -> String {
    let hooks = &member.kind.hooks;
    let key = (hooks.conversion.key)(&(hooks.conversion.canonical)(item, parents));
    render_key(&secret_content::hide_in_key(member, key))
}

/// Returns the context for a member's reads. A member that is being deleted has fewer prerequisites, and so has a
/// token, which may have to be revoked at any time.
pub fn reading_context(member: &Member) -> Result<Context<'_>, Hold> {
    if member.is_in_teardown() || member.kind.traits().is_credential {
        return match context::for_deletion(member) {
            Teardown::Able(context) => Ok(context),
            Teardown::Held(hold) => Err(hold),
            Teardown::ParentGone => Err(Hold::new(Reason::NotFound, "the parent no longer exists")),
        };
    }
    context::for_apply(member)
}

pub fn unusable_id(external: &str) -> Hold {
    Hold::new(Reason::TerminalError, format!("{external:?} is not a valid Cloudflare ID"))
}
