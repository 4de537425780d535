//! The `include`, `exclude` and `require` rules of Access policies and groups, and the objects that they refer to.

use std::net::IpAddr;

use serde_json::Value;

use super::super::Outcome;
use super::super::collection::Collection;
use super::super::shape::Shape::{self, List, NonEmptyText, Object, OneOf, Text, TextThat, Word};
use super::super::shape::{Field, items, optional, required};
use super::applications::APPLICATIONS;
use super::policies::{GROUPS, POLICIES};
use super::providers::PROVIDERS;
use super::tokens::TOKENS;
use super::{all, require_known, text};
use crate::cloudflare::state::{World, digest_of};

const LISTS: [&str; 3] = ["include", "exclude", "require"];

const fn word(name: &'static str) -> Field {
    required(name, NonEmptyText)
}

const PROVIDER: Field = word("identity_provider_id");
const RISKS: Shape = List(&Word(&["low", "medium", "high", "unscored"]));

pub(super) const RULE: Shape = OneOf(&[
    optional("any_valid_service_token", Object(&[])),
    optional("auth_context", Object(&[word("id"), word("ac_id"), PROVIDER])),
    optional("auth_method", Object(&[word("auth_method")])),
    optional("azureAD", Object(&[word("id"), PROVIDER])),
    optional("certificate", Object(&[])),
    optional("cloudflare_account_member", Object(&[optional("account_id", Text)])),
    optional("common_name", Object(&[word("common_name")])),
    optional("device_posture", Object(&[word("integration_uid"), optional("account_id", Text)])),
    optional("email", Object(&[required("email", TextThat(|it| it.contains('@')))])),
    optional("email_domain", Object(&[word("domain")])),
    optional("email_list", Object(&[word("id")])),
    optional("everyone", Object(&[])),
    optional("external_evaluation", Object(&[word("evaluate_url"), word("keys_url")])),
    optional("geo", Object(&[word("country_code")])),
    optional(
        "github-organization",
        Object(&[word("name"), optional("team", Text), optional("id", Text), PROVIDER]),
    ),
    optional("group", Object(&[word("id")])),
    optional("gsuite", Object(&[word("email"), PROVIDER])),
    optional("ip", Object(&[required("ip", TextThat(|it| network(it).is_some()))])),
    optional("ip_list", Object(&[word("id")])),
    optional("linked_app_token", Object(&[word("app_uid")])),
    optional("login_method", Object(&[word("id")])),
    optional("oidc", Object(&[word("claim_name"), word("claim_value"), PROVIDER])),
    optional("okta", Object(&[word("name"), PROVIDER])),
    optional("saml", Object(&[word("attribute_name"), word("attribute_value"), PROVIDER])),
    optional("service_token", Object(&[word("token_id")])),
    optional("user_risk_score", Object(&[required("user_risk_score", RISKS)])),
]);

/// The network of an address or range, always with its prefix length.
fn network(text: &str) -> Option<String> {
    let (address, length) = text.split_once('/').map_or((text, None), |(it, length)| (it, Some(length)));
    let address: IpAddr = address.parse().ok()?;
    let bits: u32 = if address.is_ipv4() { 32 } else { 128 };
    let length = length.map_or(Ok(bits), str::parse).ok()?;
    let host_bits = bits.checked_sub(length)?;
    let network = match address {
        IpAddr::V4(it) => IpAddr::V4((it.to_bits() & u32::MAX.unbounded_shl(host_bits)).into()),
        IpAddr::V6(it) => IpAddr::V6((it.to_bits() & u128::MAX.unbounded_shl(host_bits)).into()),
    };
    Some(format!("{network}/{length}"))
}

/// Zero Trust lists and posture checks are not simulated, so their IDs are left out.
fn references(holder: &Value) -> impl Iterator<Item = (&'static Collection, &Value)> {
    let rules = LISTS.iter().flat_map(|list| items(&holder[*list])).filter_map(Value::as_object).flatten();
    let targets = rules.map(|(name, rule)| match name.as_str() {
        "group" => (GROUPS, &rule["id"]),
        "service_token" => (TOKENS, &rule["token_id"]),
        "linked_app_token" => (APPLICATIONS, &rule["app_uid"]),
        "login_method" => (PROVIDERS, &rule["id"]),
        _ => (PROVIDERS, &rule["identity_provider_id"]),
    });
    targets.filter(|(_, id)| id.is_string())
}

/// Checks the references of a policy or group, and normalises its rules.
pub(super) fn prepare(world: &World, scope: &str, holder: &mut Value) -> Outcome<()> {
    references(holder).try_for_each(|(target, id)| require_known(target, world, scope, id))?;
    for list in LISTS {
        for rule in holder[list].as_array_mut().into_iter().flatten() {
            if let Some(ip) = rule.pointer_mut("/ip/ip") {
                *ip = network(text(ip)).into();
            }
            if let Some(organization) = rule.get_mut("github-organization") {
                organization["id"] = digest_of(&[text(&organization["name"]).as_bytes()])[..8].into();
            }
        }
    }
    Ok(())
}

/// Whether a rule of the account refers to this object.
pub(super) fn is_used(world: &World, scope: &str, object: &Value) -> bool {
    let inline = all(APPLICATIONS, world, scope).flat_map(|it| items(&it["policies"]));
    let holders = all(POLICIES, world, scope).chain(all(GROUPS, world, scope)).chain(inline);
    holders.flat_map(references).any(|(_, id)| *id == object["id"])
}
