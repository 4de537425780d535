//! Finds what an account has but no kind covers, so that an export does not look more complete than it is.

use futures::{StreamExt, stream};
use kinds::hooks::access_application::is_opaque;
use kinds::json::{as_items, as_text};
use kinds::names::routing::CONFIGURATION_KIND;
use kinds::table::Paging;
use model::{ReadFault, unexpected_response};
use operator::reader::Reader;
use resources::shape::inventory::ObjectList;
use serde_json::{Value, json};

use super::object::{Inventory, Object, RECORD, ZONE};
use super::read::CONCURRENT_READS;
use crate::cloudflare::described;

/// The products that the export does not read.
pub(crate) const PRODUCTS: [&str; 5] = [
    "In zones: certificates, Snippets, Waiting Rooms, Spectrum, Argo Smart Routing, which you can add to a ZoneSettings, the headers of probes other than Host",
    "In the account: Zero Trust other than Access, Pages deployments, Vectorize, internal zones, members",
    "API tokens, which kflare cannot adopt: write an APIToken for each, move its consumers, and then delete the old token",
    "In Workers, though uploads keep them: keys, unknown bindings, settings without a field, consumers if one queue is not exported",
    "The locks and notifications of buckets, all stored data, and any other product that has no kind",
];

/// The settings that no spec has: the kind, their location, and their name in the summary.
const SETTINGS: [(&str, &str, &str); 31] = [
    (ZONE, "/paused", "paused"),
    (ZONE, "/vanity_name_servers", "vanity_name_servers"),
    (RECORD, "/private_routing", "private_routing"),
    (CONFIGURATION_KIND, "/config/originRequest", "the tunnel-wide originRequest"),
    (CONFIGURATION_KIND, "/config/warp-routing/enabled", "warp-routing"),
    ("AccessIdentityProvider", "/scim_config/enabled", "SCIM"),
    ("AccessIdentityProvider", "/config/enable_encryption", "SAML encryption"),
    ("KVNamespace", "/jurisdiction", "jurisdiction"),
    ("Queue", "/jurisdiction", "jurisdiction"),
    ("Queue", "/settings/delivery_paused", "delivery_paused"),
    ("AccessApplication", "/tags", "tags"),
    ("AccessApplication", "/custom_pages", "custom_pages"),
    ("AccessApplication", "/mfa_config", "mfa_config"),
    ("AccessApplication", "/scim_config", "scim_config"),
    ("AccessPolicy", "/mfa_config", "mfa_config"),
    ("AccessPolicy", "/connection_rules", "connection_rules"),
    ("AccessGroup", "/is_default", "is_default"),
    ("LoadBalancer", "/rules", "rules"),
    ("LoadBalancer", "/region_pools", "region_pools"),
    ("LoadBalancer", "/country_pools", "country_pools"),
    ("LoadBalancer", "/pop_pools", "pop_pools"),
    ("LoadBalancer", "/random_steering/pool_weights", "pool_weights"),
    ("LoadBalancerPool", "/monitor_group", "monitor_group"),
    ("LoadBalancerPool", "/load_shedding", "load_shedding"),
    ("LoadBalancerPool", "/latitude", "its coordinates"),
    ("LoadBalancerPool", "/notification_email", "notification_email"),
    ("HealthCheck", "/notification", "notification"),
    ("NotificationPolicy", "/mechanisms/pagerduty", "PagerDuty"),
    ("LogpushJob", "/logpull_options", "logpull_options"),
    ("Hyperdrive", "/mtls", "mtls"),
    ("WorkerScript", "/has_assets", "its upload of static assets"),
];

/// The most rulesets that Cloudflare returns in one page.
const PAGE_SIZE: u32 = 50;

/// Names the settings of an object that its manifest leaves out.
pub(super) fn settings(object: &Object) -> Vec<&'static str> {
    let is_set =
        |value: &Value| ![json!(null), json!(false), json!(""), json!([]), json!({})].contains(value);
    let set = SETTINGS
        .iter()
        .filter(|(kind, at, _)| *kind == object.kind().name && object.wire.pointer(at).is_some_and(is_set));
    let entries = |list: &str| as_items(&object.wire[list]).iter();
    let configs = ["production", "preview"].map(|it| &object.wire["deployment_configs"][it]);
    let mut variables = configs.iter().filter_map(|it| it["env_vars"].as_object()).flatten();
    let parts = [
        variables.any(|(_, it)| it["type"] == "secret_text").then_some("each secret variable"),
        configs
            .iter()
            .any(|it| is_set(&it["wrangler_config_hash"]))
            .then_some("the configuration from Wrangler's file"),
        entries("origins")
            .any(|origin| is_set(&origin["virtual_network_id"]))
            .then_some("the virtual_network_id of an origin"),
        entries("consumers").any(|it| it["type"] == "http_pull").then_some("its http_pull consumer"),
        entries("policies")
            .any(is_opaque)
            .then_some("the rules of a policy that is not reusable and has an unknown rule"),
        entries("policies")
            .any(|it| it["reusable"] != true && is_set(&it["mfa_config"]))
            .then_some("the mfa_config of a policy"),
        entries("destinations")
            .any(|it| it["uri"].is_null() && it["type"] != "private")
            .then_some("a destination that is neither public nor private"),
    ];
    set.map(|(_, _, name)| *name).chain(parts.into_iter().flatten()).collect()
}

/// Records the internal zones, which Cloudflare lists only on request.
pub(super) async fn read_internal_zones(reader: &Reader, account: &str, inventory: &mut Inventory) {
    let list = kinds::kind(ZONE).and_then(|kind| ObjectList::all(kind, account, account).pop()?.request());
    let Some((request, Some(paging))) = list else { return };
    let zones = match reader.list(&request.query("type", "internal"), paging).await {
        Ok(zones) => zones,
        Err(fault) => {
            let what = format!("internal zones ({})", described(&fault));
            return inventory.unread_parts.entry(what).or_default().push("the account".to_owned());
        }
    };
    for zone in zones.iter().filter(|zone| zone["type"] == "internal") {
        let what = format!("the internal zone {} and its records; a Zone must be public", zone["name"]);
        inventory.uncovered.entry(what).or_default().push("the account".to_owned());
    }
}

/// Records the rulesets of the account and of the exported zones that no kind covers. No manifest depends on these
/// reads, so a failure is only reported.
pub(super) async fn read_rulesets(reader: &Reader, inventory: &mut Inventory) {
    let scopes = inventory
        .objects
        .iter()
        .filter(|it| it.parent.is_none() || it.kind().name == ZONE && it.is_exportable());
    let read = async |scope: &Object| {
        let place = scope.parent.map_or_else(|| "the account".to_owned(), |_| inventory.title(scope));
        let found = rulesets(reader, scope).await.unwrap_or_else(|fault| {
            vec![format!(
                "any rules in phases that have no kind; the rulesets could not be listed ({})",
                described(&fault)
            )]
        });
        Vec::from_iter(found.into_iter().map(|what| (what, place.clone())))
    };
    let found = stream::iter(scopes).map(read).buffered(CONCURRENT_READS).concat().await;
    for (what, place) in found {
        inventory.uncovered.entry(what).or_default().push(place);
    }
}

async fn rulesets(reader: &Reader, scope: &Object) -> Result<Vec<String>, ReadFault> {
    let (all, one) = match scope.parent {
        Some(_) => ("/zones/{parent}/rulesets", "/zones/{parent}/rulesets/{id}"),
        None => ("/accounts/{parent}/rulesets", "/accounts/{parent}/rulesets/{id}"),
    };
    let mut list = (*scope.list).clone();
    scope.id().clone_into(&mut list.parent);
    let listed =
        reader.list(&list.get(all, "").ok_or_else(unexpected_response)?, Paging::Cursor(PAGE_SIZE)).await?;
    let mut found = Vec::new();
    for ruleset in listed.iter() {
        let [id, kind, phase, name] = ["id", "kind", "phase", "name"].map(|it| as_text(&ruleset[it]));
        let mut phases = resources::shape::inventory::children(scope.kind()).flat_map(|it| it.phases());
        let what = match kind {
            // Cloudflare's own rulesets are listed whether or not they are used.
            "managed" => continue,
            "zone" | "root" if phases.any(|covered| covered == phase) => continue,
            "custom" => format!("the custom ruleset {name:?} of the phase {phase}"),
            _ => format!("the phase {phase}"),
        };
        let read = reader.one(&list.get(one, id).ok_or_else(unexpected_response)?).await;
        found.push(match read.map(|it| it["rules"].as_array().map_or(0, Vec::len)) {
            Ok(0) => continue,
            Ok(1) => format!("1 rule in {what}"),
            Ok(count) => format!("{count} rules in {what}"),
            Err(fault) => format!("any rules in {what}, which could not be read ({})", described(&fault)),
        });
    }
    Ok(found)
}
