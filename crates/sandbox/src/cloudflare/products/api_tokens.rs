//! The generic view of the tokens that were made for an account through the API. Their routes are in `token_calls`.

use serde_json::{Value, json};

use super::{Context, Product, table};
use crate::cloudflare::objects::CloudObject;
use crate::cloudflare::state::World;
use crate::cloudflare::token::TokenKind;
use crate::cloudflare::token_calls;

pub(super) const PRODUCT: Product = Product {
    name: "api-token",
    key: "name",
    is_zone_scoped: false,
    permissions: &[],
    routes: &[],
    objects,
    put: |world, context, json| {
        let mut body =
            json!({ "policies": [{ "effect": "allow", "resources": {}, "permission_groups": [] }] });
        json_patch::merge(&mut body, json);
        let kind = TokenKind::Account { account_id: context.scope.to_owned() };
        let token = token_calls::issue(world, context.now, context.actor, kind, &body)?;
        Ok(token["id"].as_str().unwrap_or_default().to_owned())
    },
    set: |world, context, it| {
        token_calls::change(world, context.now, context.actor, &it.id, Some(&it.json)).map(drop)
    },
    delete: |world, context, it| {
        token_calls::change(world, context.now, context.actor, &it.id, None).map(drop)
    },
    advance: None,
    collection: None,
};

fn objects(world: &World) -> Vec<CloudObject> {
    let view = |credential| {
        let mut json = token_calls::object(credential, jiff::Timestamp::MIN);
        let TokenKind::Account { account_id } = &credential.token.kind else { return None };
        json["s3_secret"] = credential.s3_secret.clone()?.into();
        // People call a token by the start of its name, before any tag in brackets.
        let key = credential.name.split(" [").next()?.to_owned();
        Some(CloudObject {
            product: PRODUCT.name,
            scope: account_id.clone(),
            id: credential.id.to_string(),
            key,
            json,
        })
    };
    world.credentials.values().filter_map(view).collect()
}

/// Adds the change of a token to the history.
pub(in crate::cloudflare) fn record(
    world: &mut World,
    context: &Context<'_>,
    before: Option<&Value>,
    after: Option<&Value>,
) {
    let id = before.or(after).and_then(|token| token["id"].as_str()).unwrap_or_default();
    table::record(world, context, PRODUCT.name, id.to_owned(), before, after);
}
