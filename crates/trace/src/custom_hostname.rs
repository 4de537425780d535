//! Reads what a trace needs of a CustomHostname.

use kinds::hooks::custom_hostname::{CustomerRecord, awaited_records, is_active};
use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use kinds::{Key, Resource};
use model::MemberId;

use crate::health::{reason_of, worded};
use crate::state::Health;

/// What a trace needs of a CustomHostname.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CustomHostname {
    pub(super) host: String,
    pub(super) zone: Key,
    /// `None` stands for the zone's fallback origin.
    pub(super) origin: Option<String>,
    pub(super) has_object: bool,
    pub(super) is_active: bool,
    /// Set if it matches its spec, but Cloudflare does not serve it.
    pub(super) validation: Option<Health>,
    /// The records that the customer must create, besides the host's own.
    pub(super) records: Vec<CustomerRecord>,
}

impl CustomHostname {
    pub(super) fn of(resource: &Resource) -> Self {
        let (host, metadata) = (text(&resource.spec, "hostname"), &resource.status["cloudflareMetadata"]);
        let (has_object, mut records) = (metadata["customHostnameID"].is_string(), awaited_records(metadata));
        records.extend(metadata["delegationTarget"].as_str().map(|target| CustomerRecord {
            record_type: "CNAME",
            name: format!("_acme-challenge.{}", host.trim_start_matches("*.")),
            content: target.to_owned(),
            purpose: "gets and renews the certificate, in place of any TXT record of this name",
        }));
        let validation = resource.condition().and_then(|ready| {
            let reason = reason_of(ready).filter(|reason| reason.awaits_activation())?;
            Some(Health::down(reason, worded(ready)))
        });
        let origin = if has_object { metadata } else { &resource.spec }["customOriginServer"].as_str();
        Self {
            host: host.to_owned(),
            zone: Key::new(&resource.metadata.namespace, text(&resource.spec["zoneRef"], "name")),
            origin: origin.filter(|origin| !origin.is_empty()).map(canonical),
            has_object,
            is_active: is_active(text(metadata, "hostnameStatus")),
            validation,
            records,
        }
    }
}

/// A CustomHostname, with what its zone adds.
#[derive(Debug)]
pub(super) struct Customer {
    pub(super) id: MemberId,
    pub(super) health: Health,
    /// Its `origin` is the zone's fallback origin, if it has none of its own and a ZoneSettings names that.
    pub(super) hostname: CustomHostname,
}
