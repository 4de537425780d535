//! Cloudflare for SaaS: the hostnames of a zone's customers, with their certificates.
//!
//! The customers' DNS is not simulated. They create their records at once, so only the answer to a write shows a pending
//! hostname. With the switch `slow_customers`, it stays pending until `status` and `ssl.status` are edited.

use serde_json::{Value, json};

use super::collection::{Collection, Error, Field, Use, Write, product};
use super::shape::Shape::{self, Array, Bool, NonEmptyText, Object, Text, TextThat, Word};
use super::shape::required;
use super::{Context, Outcome, Product, is_dns_label, is_in_zone, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::{Extra, Reply};
use crate::cloudflare::plan::Plan;
use crate::cloudflare::query::{PageBounds, Query};
use crate::cloudflare::state::{World, digest_of};
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::tunnel::uuid_of;

pub(super) const GROUP: PermissionGroup =
    PermissionGroup::zone("SSL and Certificates Read", "SSL and Certificates Edit", "app_security");

/// The hostnames that the Free plan includes, and the most that the other plans can buy without a contract.
const FREE_QUOTA: usize = 100;
const PAID_QUOTA: usize = 50_000;
/// Characters of a hostname.
const NAME_MAX: usize = 255;

// Cloudflare's documentation lists these errors.
const NOT_ENABLED: Error = Error(403, 1404, "No quota has been allocated for this zone or for this account.");
const QUOTA: Error = Error(403, 1405, "Quota exceeded.");
const HOSTNAME: Error = Error(400, 1407, "Invalid custom hostname.");
const RESERVED: Error = Error(400, 1409, "Reserved top domain custom hostnames are not supported.");
const EXAMPLE: Error =
    Error(400, 1411, "Custom hostnames ending in example.com, example.net, or example.org are prohibited.");
const ORIGIN: Error = Error(400, 1415, "Invalid custom origin hostname.");
const NO_RECORD: Error = Error(
    400,
    1421,
    "The custom origin hostname you specified does not exist on Cloudflare as a DNS record (A, AAAA or CNAME) in your zone.",
);
const SSL: Error = Error(400, 1434, "The SSL attribute {} is invalid.");
const INCOMPLETE: Error = Error(400, 1440, "Both validation type and validation method are required.");
/// No source has the codes of these.
const INVALID: Error = Error(400, 1400, "Invalid {}.");
const NO_SNI: Error =
    Error(403, 1414, "Access to setting a custom origin SNI has not been granted for this zone.");

const ON_OFF: Shape = Word(&["on", "off"]);
const STATUS: Shape = TextThat(|status| {
    "active pending active_redeploying moved pending_deletion deleted pending_blocked pending_migration \
     pending_provisioned test_pending test_active test_active_apex test_blocked test_failed provisioned blocked"
        .split(' ')
        .any(|known| known == status)
});
const SSL_STATUS: Shape = TextThat(|status| {
    "initializing pending_validation deleted pending_issuance pending_deployment pending_deletion pending_expiration \
     expired active initializing_timed_out validation_timed_out issuance_timed_out deployment_timed_out \
     deletion_timed_out pending_cleanup staging_deployment staging_active deactivating inactive backup_issued \
     holding_deployment"
        .split(' ')
        .any(|known| known == status)
});

pub(super) const PRODUCT: Product =
    product!(HOSTNAMES, [route(&GROUP, "GET", "/zones/{zone_id}/dcv_delegation/uuid", delegation)]);

const HOSTNAMES: &Collection = &Collection {
    name: "custom-hostname",
    permission: GROUP,
    path: "/zones/{zone_id}/custom_hostnames",
    item: "/zones/{zone_id}/custom_hostnames/{custom_hostname}",
    updates: &["PATCH"],
    key: "hostname",
    new_id: uuid_of,
    created: Some("created_at"),
    defaults: r#"{"status": "pending", "ssl": {"type": "dv", "method": "txt", "status": "pending_validation",
        "bundle_method": "ubiquitous", "certificate_authority": "google", "wildcard": false}}"#,
    fields: &[
        Field("/hostname", Use::Fixed, TextThat(is_custom_hostname), HOSTNAME),
        Field("/custom_origin_server", Use::Nullable, Text, ORIGIN),
        Field("/custom_origin_sni", Use::Nullable, Text, INVALID),
        Field("/ssl/type", Use::Optional, Word(&["dv"]), SSL),
        Field("/ssl/method", Use::Optional, Word(&["http", "txt", "email"]), SSL),
        Field("/ssl/bundle_method", Use::Optional, Word(&["ubiquitous", "optimal", "force"]), SSL),
        Field("/ssl/certificate_authority", Use::Optional, Word(&["google", "lets_encrypt", "ssl_com"]), SSL),
        Field("/ssl/wildcard", Use::Optional, Bool, SSL),
        Field("/ssl/settings/min_tls_version", Use::Optional, Word(&["1.0", "1.1", "1.2", "1.3"]), SSL),
        Field("/ssl/settings/http2", Use::Optional, ON_OFF, SSL),
        Field("/ssl/settings/tls_1_3", Use::Optional, ON_OFF, SSL),
        Field("/ssl/settings/early_hints", Use::Optional, ON_OFF, SSL),
        Field("/ssl/settings/ciphers", Use::Optional, Array(&NonEmptyText), SSL),
    ],
    not_found: Error(404, 1436, "The custom hostname was not found."),
    exists: Some(Error(409, 1406, "Duplicate custom hostname found.")),
    pages: Some(PageBounds { default: 20, min: 5, max: 1000 }),
    handler,
    announced: |json| {
        json["status"] = "pending".into();
        json["ssl"]["status"] = "initializing".into();
        add_records(json);
    },
    select,
    prepare,
    related: |_, _, json| add_records(json),
    deleting: |_, _, json| Ok(json!({ "id": json["id"] })),
    example: r#"{"hostname": "shop.customer.net", "ssl": {"type": "dv", "method": "txt"}}"#,
    edit: r#"{"ssl": {"type": "dv", "method": "http", "settings": {"min_tls_version": "1.2", "http2": "on"}}}"#,
    ..Collection::PLAIN
};

pub(super) fn is_hostname(name: &str) -> bool {
    name.len() <= NAME_MAX
        && name.contains('.')
        && name.parse::<std::net::Ipv4Addr>().is_err()
        && name.to_ascii_lowercase().split('.').all(is_dns_label)
}

fn is_custom_hostname(name: &str) -> bool {
    is_hostname(name.strip_prefix("*.").unwrap_or(name))
}

fn handler(hostnames: &Collection, world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    if world.switches.not_entitled.saas {
        return Err(NOT_ENABLED.into());
    }
    match call.routed.row.method {
        "POST" => Ok(hostnames.serve(world, context, call)?.with(Extra::Status(201))),
        "PATCH" => {
            let body = call.json()?;
            let mut json = hostnames.write(world, context, Some("PATCH"), Some(call.id(1)), &body)?;
            // Even a prompt customer needs longer than the request does.
            if !body["ssl"].is_null() {
                json["ssl"]["status"] = "pending_validation".into();
            }
            add_records(&mut json);
            Ok(Reply::value(&json).with(Extra::Status(202)))
        }
        _ => hostnames.serve(world, context, call),
    }
}

fn select(query: &Query, rows: &mut Vec<&Value>) -> Outcome<()> {
    for (parameter, wanted) in query.pairs() {
        rows.retain(|row| {
            let hostname = HOSTNAMES.key_of(row);
            match parameter {
                "hostname" | "hostname.exact" => hostname.eq_ignore_ascii_case(wanted),
                "hostname.startsWith" => hostname.starts_with(wanted),
                "hostname.contain" => hostname.contains(wanted),
                "id" | "custom_origin_server" => row[parameter] == wanted,
                "hostname_status" => row["status"] == wanted,
                "ssl_status" => row["ssl"]["status"] == wanted,
                _ => true,
            }
        });
    }
    Ok(())
}

fn prepare(world: &mut World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    let (ssl, is_new) = (&write.body["ssl"], write.before.is_none());
    if is_new {
        json["hostname"] = HOSTNAMES.key_of(json).to_ascii_lowercase().into();
        admit(world, write.context.scope, HOSTNAMES.key_of(json))?;
    }
    check_origin(world, write, json)?;
    let starts_validation = write.method.is_some() && !ssl.is_null();
    if starts_validation && (ssl["type"].is_null() || ssl["method"].is_null()) {
        return Err(INCOMPLETE.into());
    }
    let is_slow = world.switches.slow_customers;
    if is_new && !is_slow {
        json["status"] = "active".into();
    }
    if is_new || starts_validation {
        // The validation records follow from this ID, so a new validation needs new ones from the customer.
        json["ssl"]["id"] = uuid_of(&world.ids.next()).into();
        json["ssl"]["status"] = if is_slow { "pending_validation" } else { "active" }.into();
    }
    write.report(json, "status", &STATUS, INVALID)?;
    write.report(json, "verification_errors", &Array(&Text), INVALID)?;
    let certificate = Write { body: ssl, ..*write };
    certificate.report(&mut json["ssl"], "status", &SSL_STATUS, SSL)?;
    const ERRORS: Shape = Array(&Object(&[required("message", Text)]));
    certificate.report(&mut json["ssl"], "validation_errors", &ERRORS, SSL)
}

fn admit(world: &World, zone: &str, hostname: &str) -> Outcome<()> {
    let is_below = |domains: &[&str]| domains.iter().any(|domain| is_in_zone(hostname, domain));
    if is_below(&["test", "example", "invalid", "localhost"]) {
        return Err(RESERVED.into());
    }
    if is_below(&["example.com", "example.net", "example.org"]) {
        return Err(EXAMPLE.into());
    }
    let quota = if world.zones[zone].plan == Plan::Free { FREE_QUOTA } else { PAID_QUOTA };
    if HOSTNAMES.table(world).in_scope(zone).count() >= quota {
        return Err(QUOTA.into());
    }
    Ok(())
}

/// Checks only what a write changes, because the origin's record can be deleted later.
fn check_origin(world: &World, write: &Write<'_>, json: &mut Value) -> Outcome<()> {
    for name in ["custom_origin_server", "custom_origin_sni"] {
        if json[name] == "" {
            json_patch::merge(json, &json!({ name: null }));
        }
    }
    let changed = |name: &str| {
        let is_kept = write.before.is_some_and(|before| before[name] == json[name]);
        if is_kept { None } else { json[name].as_str() }
    };
    if let Some(origin) = changed("custom_origin_server") {
        if !is_hostname(origin) {
            return Err(ORIGIN.into());
        }
        if !world.zones[write.context.scope].records.is_proxied(&origin.to_ascii_lowercase()) {
            return Err(NO_RECORD.into());
        }
    }
    if changed("custom_origin_sni").is_some() {
        if world.switches.not_entitled.origin_sni {
            return Err(NO_SNI.into());
        }
        if json["custom_origin_server"].is_null() || HOSTNAMES.key_of(json).starts_with('*') {
            return Err(INVALID.about("custom_origin_sni"));
        }
    }
    Ok(())
}

/// Adds the records that the customer has yet to create, and removes the errors of what is active.
fn add_records(json: &mut Value) {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let (id, certificate) = (text(&json["id"]), text(&json["ssl"]["id"]));
    let host = HOSTNAMES.key_of(json).trim_start_matches("*.").to_owned();
    let token = digest_of(&[id.as_bytes()]);
    let ownership = if json["status"] == "active" || json["status"] == "active_redeploying" {
        json!({ "verification_errors": null })
    } else {
        json!({
            "ownership_verification":
                { "type": "txt", "name": format!("_cf-custom-hostname.{host}"), "value": uuid_of(&token) },
            "ownership_verification_http": {
                "http_url": format!("http://{host}/.well-known/cf-custom-hostname-challenge/{id}"),
                "http_body": uuid_of(&token),
            },
        })
    };
    json_patch::merge(json, &ownership);
    let token = &digest_of(&[certificate.as_bytes()])[..43];
    let validation = match (json["ssl"]["status"].as_str(), json["ssl"]["method"].as_str()) {
        (Some("active"), _) => json!({ "validation_errors": null }),
        (Some("pending_validation"), Some("txt")) => json!({ "validation_records": [
            { "status": "pending", "txt_name": format!("_acme-challenge.{host}"), "txt_value": token },
        ] }),
        (Some("pending_validation"), Some("http")) => json!({ "validation_records": [{
            "status": "pending",
            "http_url": format!("http://{host}/.well-known/acme-challenge/{certificate}"),
            "http_body": token,
        }] }),
        _ => json!({}),
    };
    json_patch::merge(&mut json["ssl"], &validation);
}

/// A customer delegates validation with a CNAME from `_acme-challenge.HOST` to `HOST.UUID.dcv.cloudflare.com`.
fn delegation(_: &mut World, context: &Context<'_>, _: &Call) -> Outcome {
    Ok(Reply::value(&json!({ "uuid": digest_of(&[context.scope.as_bytes()])[..16] })))
}
