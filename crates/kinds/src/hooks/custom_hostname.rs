//! Hooks for CustomHostname: it works only once the customer has created some records, and each write of `ssl` may need new ones.

use std::fmt;

use serde::Serialize;
use serde_json::{Map, Value, json};

use super::derived::derived_hooks;
use super::{domain_name, hooks, nested};
use crate::Reason;
use crate::export::{Export, Exported};
use crate::generated::custom_hostname::KIND;
use crate::json::{as_text, items, overlay, text};
use crate::limits::{VALIDATION_ENTRIES_MAX, VALIDATION_TEXT_MAX};
use crate::table::{Hooks, Parents, SpecError};

const ORIGIN: &str = "custom_origin_server";
const SNI: &str = "custom_origin_sni";
const SETTINGS: [&str; 4] = ["min_tls_version", "http2", "tls_1_3", "early_hints"];

/// The states that Cloudflare does not leave without a person.
const FAILED: [&str; 5] = ["blocked", "pending_blocked", "moved", "test_blocked", "test_failed"];

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical: |wire, _| canonical(wire), compared, preserve, record, export }
    checks { failing }
    deletion { has_nothing_to_lose: |wire| !is_active(text(wire, "status")) }
    exposure {
        serves: |resource, _| vec![text(&resource.spec, "hostname").to_owned()],
        stays_public: |spec| Some(format!("the host {} still leads to its origin", text(spec, "hostname"))),
    }
    tenancy { host: |object, _| Some(domain_name::canonical(object["hostname"].as_str()?)) }
};

/// Whether a hostname with this status gets the customer's requests.
#[must_use]
pub fn is_active(status: &str) -> bool {
    ["active", "active_redeploying"].contains(&status)
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = nested::body(&KIND, spec, parents)?;
    let mut ssl = json!({ "method": "txt", "type": "dv" });
    if body["ssl"].is_object() {
        overlay(&mut ssl, &body["ssl"]);
    }
    body["ssl"] = ssl;
    Ok(body)
}

/// Copies the members with these names that have a value.
fn pick(object: &Value, names: &[&str]) -> Value {
    let present = names.iter().filter(|name| !object[name].is_null() && object[name] != "");
    Value::Object(present.map(|name| ((*name).to_owned(), object[name].clone())).collect())
}

fn canonical(wire: &Value) -> Value {
    let mut ssl = pick(&wire["ssl"], &["method", "bundle_method", "certificate_authority"]);
    let settings = pick(&wire["ssl"]["settings"], &SETTINGS);
    if settings != json!({}) {
        ssl["settings"] = settings;
    }
    let name = |member| domain_name::canonical(text(wire, member));
    json!({ "hostname": name("hostname"), ORIGIN: name(ORIGIN), SNI: text(wire, SNI), "ssl": ssl })
}

/// Cloudflare fills in the parts of `ssl` that the spec leaves out, so those are not compared.
fn compared(wire: &Value, body: &Value) -> Option<[Value; 2]> {
    let (live, mut wanted) = (canonical(wire), canonical(body));
    let mut ssl = live["ssl"].clone();
    overlay(&mut ssl, &wanted["ssl"]);
    wanted["ssl"] = ssl;
    Some([live, wanted])
}

fn preserve(body: &mut Value, wire: &Value) {
    // The name for the handshake cannot outlive its origin.
    if body[ORIGIN] == "" && !text(wire, SNI).is_empty() {
        body[SNI] = json!("");
    }
    // Cloudflare replaces `ssl` whole. The authority is not repeated, because not every plan may name one.
    if body["ssl"].is_object() {
        let mut ssl = pick(&wire["ssl"], &["bundle_method", "wildcard", "cloudflare_branding", "settings"]);
        overlay(&mut ssl, &body["ssl"]);
        body["ssl"] = ssl;
    }
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut fields = nested::exported_fields(wire, export)?;
    if let Some(ssl) = fields["ssl"].as_object_mut() {
        // Cloudflare chooses the authority, and the usual bundle needs no mention.
        ssl.retain(|name, value| name != "certificate_authority" && *value != "ubiquitous");
    }
    // An uploaded certificate has no method, and `ssl` in the spec would replace it with an issued one.
    if !["txt", "http"].contains(&text(&fields["ssl"], "method"))
        && let Some(fields) = fields.as_object_mut()
    {
        fields.remove("ssl");
    }
    Ok(Some(nested::spec(fields, export).into()))
}

fn shown(value: &Value) -> String {
    as_text(value).chars().filter(|character| !character.is_control()).take(VALIDATION_TEXT_MAX).collect()
}

/// Builds a status object from pairs of its field and Cloudflare's member. Returns `None` if it would be empty.
fn renamed(object: &Value, names: &[(&str, &str)]) -> Option<Value> {
    let present = names.iter().filter(|(_, member)| !text(object, member).is_empty());
    let fields =
        Map::from_iter(present.map(|(field, member)| ((*field).into(), shown(&object[member]).into())));
    (!fields.is_empty()).then_some(Value::Object(fields))
}

/// Returns the fields of `status.cloudflareMetadata` that say what Cloudflare waits for.
fn validation(wire: &Value) -> [(&'static str, Option<Value>); 4] {
    const PROOF: [(&str, &str); 5] = [
        ("txtName", "txt_name"),
        ("txtValue", "txt_value"),
        ("httpURL", "http_url"),
        ("httpBody", "http_body"),
        ("status", "status"),
    ];
    let entries = |member| items(&wire["ssl"], member).iter().take(VALIDATION_ENTRIES_MAX);
    let list = |entries: Vec<Value>| (!entries.is_empty()).then_some(Value::Array(entries));
    let proofs = entries("validation_records").filter_map(|proof| renamed(proof, &PROOF));
    let errors = entries("validation_errors").map(|error| shown(&error["message"]).into());
    let record = [("type", "type"), ("name", "name"), ("value", "value")];
    let page = [("url", "http_url"), ("body", "http_body")];
    [
        ("ownershipVerification", renamed(&wire["ownership_verification"], &record)),
        ("ownershipVerificationHTTP", renamed(&wire["ownership_verification_http"], &page)),
        ("sslValidationRecords", list(proofs.collect())),
        ("sslValidationErrors", list(errors.collect())),
    ]
}

fn record(status: &mut Value, wire: &Value, delegation: &Value) {
    let Some(metadata) = status.get_mut("cloudflareMetadata").and_then(Value::as_object_mut) else { return };
    for (field, value) in validation(wire) {
        match value {
            Some(value) => metadata.insert(field.to_owned(), value),
            None => metadata.remove(field),
        };
    }
    if wire["ssl"]["method"] != "txt" {
        metadata.remove("delegationTarget");
    } else if delegation["uuid"].is_string() {
        let (host, uuid) = (shown(&wire["hostname"]), shown(&delegation["uuid"]));
        let target = format!("{}.{uuid}.dcv.cloudflare.com", host.trim_start_matches("*."));
        metadata.insert("delegationTarget".to_owned(), target.into());
    }
}

/// A DNS record that the customer creates at its own provider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CustomerRecord {
    /// `CNAME` or `TXT`.
    #[serde(rename = "type")]
    pub record_type: &'static str,
    /// Its full name.
    pub name: String,
    /// Its content.
    pub content: String,
    /// What it is for, in words.
    pub purpose: &'static str,
}

impl fmt::Display for CustomerRecord {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.name, self.record_type, self.content)
    }
}

/// Returns the TXT records that a hostname with this `status.cloudflareMetadata` still waits for.
#[must_use]
pub fn awaited_records(metadata: &Value) -> Vec<CustomerRecord> {
    let record = |name: &Value, content: &Value, purpose| {
        let (name, content) = (name.as_str()?.to_owned(), content.as_str()?.to_owned());
        Some(CustomerRecord { record_type: "TXT", name, content, purpose })
    };
    let (ownership, mut records) = (&metadata["ownershipVerification"], Vec::new());
    if !is_active(text(metadata, "hostnameStatus")) {
        let purpose = "proves ownership, if the CNAME record is to come last";
        records.extend(record(&ownership["name"], &ownership["value"], purpose));
    }
    if metadata["sslStatus"] != "active" {
        let proofs = items(metadata, "sslValidationRecords").iter();
        records.extend(
            proofs.filter_map(|proof| record(&proof["txtName"], &proof["txtValue"], "gets the certificate")),
        );
    }
    records
}

fn failing(spec: &Value, wire: &Value) -> Option<(Reason, String)> {
    let (status, ssl) = (text(wire, "status"), text(&wire["ssl"], "status"));
    if is_active(status) && ssl == "active" {
        return None;
    }
    // Only a dry run has no status.
    let word = |status: &Value| if status.is_null() { "new".to_owned() } else { shown(status) };
    let mut parts = vec![format!(
        "the hostname is {}, and its certificate is {}",
        word(&wire["status"]),
        word(&wire["ssl"]["status"])
    )];
    let reason = if FAILED.contains(&status) || ssl == "expired" || ssl.ends_with("_timed_out") {
        parts.push(
            "check the customer's records, then refresh the hostname in Cloudflare's dashboard".to_owned(),
        );
        Reason::ValidationFailed
    } else {
        parts.extend(awaited(spec, wire));
        Reason::PendingValidation
    };
    let of_certificate = items(&wire["ssl"], "validation_errors").iter().map(|error| &error["message"]);
    let errors = items(wire, "verification_errors").iter().chain(of_certificate);
    parts.extend(
        errors.take(VALIDATION_ENTRIES_MAX).map(|error| format!("Cloudflare says: {}", shown(error))),
    );
    Some((reason, parts.join("; ")))
}

/// Names the records that the customer has yet to create.
fn awaited(spec: &Value, wire: &Value) -> Option<String> {
    let mut metadata = json!({ "hostnameStatus": wire["status"], "sslStatus": wire["ssl"]["status"] });
    for (field, value) in validation(wire) {
        metadata[field] = value.unwrap_or_default();
    }
    // With `http`, the CNAME record proves everything.
    let is_http = wire["ssl"]["method"] == "http";
    let proofs = if is_http { Vec::new() } else { awaited_records(&metadata) };
    let mut records = Vec::from_iter(proofs.iter().map(ToString::to_string));
    if is_http || !is_active(text(wire, "status")) {
        let origin = wire[ORIGIN].as_str().filter(|origin| !origin.is_empty());
        let target = origin.unwrap_or("to your zone's fallback origin");
        records.insert(0, format!("{} CNAME {target}", text(spec, "hostname")));
    }
    (!records.is_empty()).then(|| format!("the customer must create these records: {}", records.join(", ")))
}
