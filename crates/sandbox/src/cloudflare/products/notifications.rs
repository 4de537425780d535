//! Notification policies and their webhooks. Nothing is sent: the test of a webhook fails if its host ends in `.invalid`.

use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write, product};
use super::shape::Shape::{self, Array, Bool, NonEmptyText, Object, Text, TextThat};
use super::shape::{OBJECT, items, optional, required};
use super::{Context, Outcome, Product, fill};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Extra;
use crate::cloudflare::route::Row;
use crate::cloudflare::state::World;
use crate::cloudflare::token::PermissionGroup;

pub(super) const WEBHOOK_PRODUCT: Product = Product { permissions: &[], ..product!(WEBHOOKS) };

/// The codes and messages of these two are assumed.
const INVALID: Error = Error(400, 17000, "{} is missing or invalid");
const NOT_ENTITLED: Error = Error(403, 17200, "Account is not entitled to use webhooks");
const BAD_TYPE: Error = Error(400, 17004, "Invalid alert type");
const NO_DESTINATION: Error =
    Error(400, 17102, "At least one mechanism must be provided to create a policy.");
const NO_FILTERS: Error = Error(400, 17103, "Filters selection must be provided to create a policy.");
/// The code is unknown.
const TEST_FAILED: Error = Error(422, 0, "Webhook test request failed");

/// The types of the OpenAPI document. Cloudflare has more.
const TYPES: &str = "\
    abuse_report_alert access_custom_certificate_expiration_type advanced_ddos_attack_l4_alert \
    advanced_ddos_attack_l7_alert advanced_http_alert_error attack_lifecycle bgp_advertisement_change \
    bgp_hijack_notification billing_budget_alert billing_usage_alert block_notification_block_removed \
    block_notification_new_block block_notification_review_rejected bot_traffic_basic_alert brand_protection_alert \
    brand_protection_digest casb_weekly_digest clickhouse_alert_fw_anomaly clickhouse_alert_fw_ent_anomaly \
    closed_port_scan_alert cloudforce_one_request_notification cmd_managed_defense_notification \
    cni_maintenance_notification containers_security_alert custom_analytics custom_bot_detection_alert \
    custom_ssl_certificate_event_type dedicated_ssl_certificate_event_type device_connectivity_anomaly_alert \
    dex_device_connectivity_alert dex_synthetic_test_availability_alert dex_synthetic_test_latency_alert \
    dos_attack_l4 dos_attack_l7 executive_communications expiring_service_token_alert \
    failing_logpush_job_disabled_alert fbm_auto_advertisement fbm_dosd_attack fbm_volumetric_attack \
    health_check_status_notification hostname_aop_custom_certificate_expiration_type http_alert_edge_error \
    http_alert_origin_error image_notification image_resizing_notification incident_alert leaked_service_token_alert \
    load_balancing_health_alert load_balancing_pool_enablement_alert log_explorer_ingest_rate_limit \
    log_explorer_scheduled_query_results_alert logo_match_alert magic_endpoint_healthcheck_alert \
    magic_tunnel_health_check_event magic_wan_tunnel_health maintenance_event_notification \
    mtls_certificate_store_certificate_expiration_type open_port_scan_alert pages_event_alert radar_notification \
    real_origin_monitoring scriptmonitor_alert_new_code_change_detections scriptmonitor_alert_new_hosts \
    scriptmonitor_alert_new_malicious_hosts scriptmonitor_alert_new_malicious_scripts \
    scriptmonitor_alert_new_malicious_url scriptmonitor_alert_new_max_length_resource_url \
    scriptmonitor_alert_new_resources secondary_dns_all_primaries_failing secondary_dns_primaries_failing \
    secondary_dns_warning secondary_dns_zone_successfully_updated secondary_dns_zone_validation_warning \
    security_insights_alert sentinel_alert stakeout_credential_leak_alert stakeout_saved_query_daily_digest_alert \
    stakeout_saved_query_immediate_alert stream_live_notifications synthetic_test_latency_alert \
    synthetic_test_low_availability_alert traffic_anomalies_alert tunnel_health_event tunnel_update_event \
    universal_ssl_event_type web_analytics_metrics_update workers_for_platforms_security_alert \
    workers_observability_alert workers_observability_real_time_issue zone_aop_custom_certificate_expiration_type";
/// Cloudflare says only per account which types need filters. These are assumed to.
const FILTERED: [&str; 8] = [
    "billing_usage_alert",
    "health_check_status_notification",
    "http_alert_edge_error",
    "http_alert_origin_error",
    "load_balancing_health_alert",
    "load_balancing_pool_enablement_alert",
    "pages_event_alert",
    "tunnel_health_event",
];
const TARGETS: Shape = Array(&Object(&[required("id", NonEmptyText)]));
const MECHANISMS: Shape =
    Object(&[optional("email", TARGETS), optional("webhooks", TARGETS), optional("pagerduty", TARGETS)]);
/// The services whose URL holds a secret: the host, the type, and the character that the secret follows.
const SERVICES: [(&str, &str, char); 4] = [
    ("hooks.slack.com", "slack", '/'),
    ("discord.com", "discord", '/'),
    ("open.feishu.cn", "feishu", '/'),
    ("chat.googleapis.com", "gchat", '?'),
];

const BASE: Collection = Collection {
    permission: PermissionGroup::account("Notifications Read", "Notifications Edit", "account_and_billing"),
    written: |_, _, _, json| json!({ "id": json["id"] }),
    ..Collection::PLAIN
};

pub(super) const POLICIES: &Collection = &Collection {
    name: "notification-policy",
    path: "/accounts/{account_id}/alerting/v3/policies",
    item: "/accounts/{account_id}/alerting/v3/policies/{notification_id}",
    created: Some("created"),
    modified: Some("modified"),
    defaults: r#"{"alert_type": "universal_ssl_event_type", "enabled": true, "description": "", "filters": {},
        "conditions": {}, "mechanisms": {"email": [{"id": "owner@example.com"}]}}"#,
    fields: &[
        Field("/name", Use::Required, NonEmptyText, INVALID),
        Field("/alert_type", Use::Required, TextThat(|it| TYPES.split(' ').any(|own| own == it)), BAD_TYPE),
        Field("/mechanisms", Use::Required, MECHANISMS, NO_DESTINATION),
        Field("/enabled", Use::Required, Bool, INVALID),
        Field("/description", Use::Optional, Text, INVALID),
        Field("/alert_interval", Use::Optional, Text, INVALID),
        Field("/filters", Use::Optional, OBJECT, INVALID),
    ],
    not_found: Error(404, 0, "Policy not found"),
    prepare: prepare_policy,
    example: r#"{"name": "Errors", "alert_type": "custom_analytics", "enabled": true,
        "mechanisms": {"email": [{"id": "ops@example.com"}]}}"#,
    edit: r#"{"name": "Queries", "alert_type": "custom_analytics", "enabled": false,
        "mechanisms": {"email": [{"id": "oncall@example.com"}]}, "filters": {"execution_interval": ["5m"]}}"#,
    ..BASE
};

const WEBHOOKS: &Collection = &Collection {
    name: "notification-webhook",
    path: "/accounts/{account_id}/alerting/v3/destinations/webhooks",
    item: "/accounts/{account_id}/alerting/v3/destinations/webhooks/{webhook_id}",
    created: Some("created_at"),
    defaults: r#"{"url": "https://hooks.example.net/alerts", "last_success": null, "last_failure": null}"#,
    fields: &[
        Field("/name", Use::Required, NonEmptyText, INVALID),
        Field("/url", Use::Kept, TextThat(|it| host_of(it).is_some()), INVALID),
        Field("/secret", Use::Optional, Text, INVALID),
    ],
    not_found: Error(404, 0, "Webhook not found"),
    hidden: &["/secret"],
    handler: serve_webhook,
    prepare: prepare_webhook,
    example: r#"{"name": "Pager", "url": "https://hooks.example.net/pager", "secret": "first"}"#,
    edit: r#"{"name": "Chat", "url": "https://hooks.example.net/chat"}"#,
    ..BASE
};

fn prepare_policy(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let is_empty = |map: &Value| map.as_object().is_none_or(|it| it.values().all(|it| items(it).is_empty()));
    if is_empty(&json["mechanisms"]) {
        return Err(NO_DESTINATION.into());
    }
    let mut filters = json["filters"].as_object().into_iter().flatten();
    if filters.any(|(_, values)| !values.is_null() && !Array(&Text).accepts(values)) {
        return Err(INVALID.about("filters"));
    }
    if is_empty(&json["filters"]) && FILTERED.iter().any(|it| json["alert_type"] == *it) {
        return Err(NO_FILTERS.into());
    }
    if json["alert_type"] == "custom_analytics" {
        fill(json, json!({ "filters": { "execution_interval": ["1m"] } }));
    }
    let mut webhooks = items(&json["mechanisms"]["webhooks"]).iter().filter_map(|it| it["id"].as_str());
    match webhooks.find(|id| WEBHOOKS.table(world).get(write.context.scope, id).is_none()) {
        Some(id) => Err(INVALID.about(&format!("webhook {id}"))),
        None => Ok(()),
    }
}

/// Each method reports a missing webhook differently. The statuses are assumed.
fn serve_webhook(webhooks: &Collection, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let is_missing = webhooks.table(world).get(context.scope, call.id(1)).is_none();
    match call.routed.row.method {
        "PUT" if is_missing => Err(Error(400, 0, "invalid Webhook ID").into()),
        "DELETE" if is_missing => Err(Error(500, 15000, "Internal server error").into()),
        "POST" => Ok(webhooks.serve(world, context, call)?.with(Extra::Status(201))),
        _ => webhooks.serve(world, context, call),
    }
}

fn host_of(url: &str) -> Option<&str> {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"))?;
    rest.split(['/', '?', ':']).next().filter(|host| !host.is_empty())
}

fn prepare_webhook(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    if world.switches.not_entitled.webhooks {
        return Err(NOT_ENTITLED.into());
    }
    // An edit in the dashboard starts from a URL whose secret has already been moved.
    if write.method.is_none() && write.before.is_some_and(|it| it["url"] == json["url"]) {
        return Ok(());
    }
    let url = json["url"].as_str().unwrap_or_default().to_owned();
    let host = host_of(&url).filter(|it| !it.ends_with(".invalid")).ok_or(TEST_FAILED)?;
    let service = SERVICES.iter().find(|it| it.0 == host);
    json["type"] = service.map_or("generic", |it| it.1).into();
    if let Some((.., separator)) = service {
        let (public, secret) =
            url.rsplit_once(*separator).filter(|it| it.0.contains(host)).ok_or(TEST_FAILED)?;
        (json["url"], json["secret"]) = (public.into(), secret.into());
    }
    // Users report that a PUT is accepted, but leaves the URL as it is. The OpenAPI document calls the secret immutable.
    if let (Some(before), Some(_), Some(webhook)) = (write.before, &write.method, json.as_object_mut()) {
        for name in ["url", "type", "secret"] {
            match before.get(name) {
                Some(value) => webhook.insert(name.to_owned(), value.clone()),
                None => webhook.remove(name),
            };
        }
    }
    Ok(())
}
