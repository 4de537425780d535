//! Summarizes the simulated Cloudflare's Workers, storage and other products for the inventory.
//!
//! A summary is built from selected fields, because the whole object includes a Worker's code and secret values.

use sandbox::cloudflare::{CloudObject, Cloudflare, PRODUCTS};
use serde::Serialize;
use serde_json::Value;

/// The products that have their own table in the inventory.
const WITH_OWN_TABLE: [&str; 4] = ["zone", "record", "tunnel", "tunnel-configuration"];
const RULE: &str = "rule";

/// One Cloudflare object, in a form that is safe to print.
#[derive(Debug, Serialize)]
pub(super) struct Summary {
    pub(super) product: &'static str,
    /// The ID of its account or zone.
    scope: String,
    id: String,
    /// Its name, title, pattern, phase or ref.
    pub(super) name: String,
    pub(super) details: String,
}

/// Returns the objects of every product that has no table of its own. Rules follow their ruleset, in its order.
pub(super) fn summaries(cloudflare: &Cloudflare) -> Vec<Summary> {
    let products = PRODUCTS.iter().filter(|product| !WITH_OWN_TABLE.contains(product) && **product != RULE);
    let mut summaries = Vec::new();
    for object in products.flat_map(|product| cloudflare.objects_of(product)) {
        let (details, rules) = (details(&object), rules(&object));
        let CloudObject { product, scope, id, key, .. } = object;
        summaries.push(Summary { product, scope, id, name: key, details });
        summaries.extend(rules);
    }
    summaries
}

/// Returns the rules of a ruleset. Other objects have none.
fn rules(ruleset: &CloudObject) -> Vec<Summary> {
    let summary = |(rule, number): (&Value, usize)| {
        let text = |field: &str| rule[field].as_str().unwrap_or_default();
        let state = if rule["enabled"] == false { "(disabled) " } else { "" };
        Summary {
            product: RULE,
            scope: ruleset.scope.clone(),
            id: text("id").to_owned(),
            name: text("ref").to_owned(),
            details: format!("{number}. {state}{} if {}", text("action"), text("expression")),
        }
    };
    ruleset.json["rules"].as_array().into_iter().flatten().zip(1..).map(summary).collect()
}

fn details(CloudObject { product, id, json, .. }: &CloudObject) -> String {
    let text = |field: &str| json[field].as_str().unwrap_or_default();
    let entries = |field: &str| json[field].as_array().map_or(&[][..], Vec::as_slice);
    match *product {
        "r2" => format!("{} in {}", text("storage_class"), text("location")),
        "list" => format!("items: {}", entries("items").len()),
        "ruleset" => format!("rules: {}", entries("rules").len()),
        "managed-transforms" => {
            labelled("enabled", entries("enabled").iter().filter_map(Value::as_str)).unwrap_or_default()
        }
        "worker-route" => format!("Worker: {}", json["script"].as_str().unwrap_or("none")),
        "worker-domain" => format!("Worker: {}", text("service")),
        "access-application" => {
            labelled("policies", entries("policies").iter().filter_map(|it| it["name"].as_str()))
                .unwrap_or_default()
        }
        "zone-settings" => format!("SSL: {}; minimum TLS: {}", text("ssl"), text("min_tls_version")),
        "bot-management" => format!("AI bots: {}", text("ai_bots_protection")),
        "r2-domain" => format!("bucket: {}", text("bucket")),
        "email-routing" => format!("enabled: {}", json["enabled"]),
        "email-address" => format!("verified: {}", json["verified"].is_string()),
        "email-rule" => {
            let action = &json["actions"][0];
            Vec::from_iter([&action["type"], &action["value"][0]].into_iter().filter_map(Value::as_str))
                .join(" ")
        }
        "pages-project" => text("subdomain").to_owned(),
        "pages-domain" | "custom-hostname" | "fallback-origin" => text("status").to_owned(),
        "access-policy" => text("decision").to_owned(),
        "access-identity-provider" => text("type").to_owned(),
        "worker" => {
            let modules = json["modules"].as_object().into_iter().flatten().map(|(name, _)| name.as_str());
            let parts = [
                labelled("modules", modules),
                labelled("bindings", entries("bindings").iter().filter_map(|it| it["name"].as_str())),
                labelled("crons", entries("schedules").iter().filter_map(Value::as_str)),
            ];
            parts.into_iter().flatten().collect::<Vec<_>>().join("; ")
        }
        _ => format!("ID: {id}"),
    }
}

fn labelled<'w>(label: &str, words: impl Iterator<Item = &'w str>) -> Option<String> {
    let words: Vec<&str> = words.collect();
    (!words.is_empty()).then(|| format!("{label}: {}", words.join(", ")))
}
