//! The Rulesets API of zones and accounts: one entry point ruleset for each phase, and the ordered rules in it.
//!
//! Entry points and rules are two products, so that the change history shows which rule a write touched.

mod cache;
mod calls;
mod catalogue;
mod dashboard;
mod definition;
mod draft;
mod error;
mod expression;
mod parameters;
mod phase;
mod position;
mod ratelimit;
mod store;
mod validator;

pub(super) use self::calls::{authorise, is_dry_run};
pub(super) use self::error::bad_request;
pub(super) use self::store::Rulesets;
use super::{Product, open_route};
use crate::cloudflare::state::World;

const RULESET: &str = "ruleset";
const RULE: &str = "rule";

const RULESETS_PATH: &str = "/zones/{zone_id}/rulesets";
const RULESET_PATH: &str = "/zones/{zone_id}/rulesets/{ruleset_id}";
const ENTRY_POINT_PATH: &str = "/zones/{zone_id}/rulesets/phases/{ruleset_phase}/entrypoint";
const ACCOUNT_ENTRY_POINT_PATH: &str = "/accounts/{account_id}/rulesets/phases/{ruleset_phase}/entrypoint";
const RULES_PATH: &str = "/zones/{zone_id}/rulesets/{ruleset_id}/rules";
const RULE_PATH: &str = "/zones/{zone_id}/rulesets/{ruleset_id}/rules/{rule_id}";

pub(super) const RULESET_PRODUCT: Product = Product {
    name: RULESET,
    key: "phase",
    is_zone_scoped: true,
    permissions: phase::GROUPS,
    routes: &[
        open_route("GET", "/accounts/{account_id}/rulesets", calls::list),
        open_route("POST", "/accounts/{account_id}/rulesets", calls::create),
        open_route("GET", ACCOUNT_ENTRY_POINT_PATH, calls::get_entry_point),
        open_route("PUT", ACCOUNT_ENTRY_POINT_PATH, calls::put_entry_point),
        open_route("GET", "/accounts/{account_id}/rulesets/{ruleset_id}", calls::get),
        open_route("DELETE", "/accounts/{account_id}/rulesets/{ruleset_id}", calls::delete),
        open_route("GET", RULESETS_PATH, calls::list),
        open_route("POST", RULESETS_PATH, calls::create),
        open_route("GET", ENTRY_POINT_PATH, calls::get_entry_point),
        open_route("PUT", ENTRY_POINT_PATH, calls::put_entry_point),
        open_route("GET", RULESET_PATH, calls::get),
        open_route("PUT", RULESET_PATH, calls::replace),
        open_route("DELETE", RULESET_PATH, calls::delete),
    ],
    objects: dashboard::rulesets,
    put: dashboard::put_ruleset,
    set: dashboard::set_ruleset,
    delete: dashboard::delete_ruleset,
    advance: None,
    collection: None,
};

pub(super) const RULE_PRODUCT: Product = Product {
    name: RULE,
    key: "ref",
    is_zone_scoped: true,
    permissions: &[],
    routes: &[
        open_route("POST", RULES_PATH, calls::add_rule),
        open_route("PATCH", RULE_PATH, calls::edit_rule),
        open_route("DELETE", RULE_PATH, calls::delete_rule),
        open_route("POST", "/accounts/{account_id}/rulesets/{ruleset_id}/rules", calls::add_rule),
        open_route("PATCH", "/accounts/{account_id}/rulesets/{ruleset_id}/rules/{rule_id}", calls::edit_rule),
        open_route(
            "DELETE",
            "/accounts/{account_id}/rulesets/{ruleset_id}/rules/{rule_id}",
            calls::delete_rule,
        ),
    ],
    objects: dashboard::rules,
    put: dashboard::put_rule,
    set: dashboard::set_rule,
    delete: dashboard::delete_rule,
    advance: None,
    collection: None,
};

/// Whether a rule of the account or its zones uses the list with this name.
pub(super) fn use_list(world: &World, account: &str, name: &str) -> bool {
    world.tables.rulesets.all().any(|(scope, ruleset)| {
        world.zones.get(scope).map_or(scope, |zone| &zone.account_id) == account
            && ruleset.rules.iter().any(|rule| rule.lists.contains(name))
    })
}
