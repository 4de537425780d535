//! Validates and compares the targets of records. A target is a record's value, with the priority in front if it has one.

use std::net::IpAddr;

use kinds::hooks::domain_name::canonical;

pub(super) use crate::dns::publisher_filters::type_of;
use crate::dns::{DesiredRecord, LiveRecord, host, is_reserved_text};

/// A target with the type of its record.
#[derive(Clone, Copy)]
pub(super) struct Target<'t> {
    pub(super) kind: &'static str,
    pub(super) value: &'t str,
}

impl<'t> Target<'t> {
    /// An IP address or a hostname, whose form determines the type.
    pub(super) fn address(value: &'t str) -> Self {
        Self { kind: type_of(value), value }
    }
}

/// Returns a target in the form in which it is compared. `None` if it is invalid.
pub(super) fn normalized(kind: &str, target: &str) -> Option<String> {
    match kind {
        // An object must not be able to forge an ownership TXT record.
        "TXT" if target.is_empty() || is_reserved_text(target) => None,
        "TXT" => Some(target.to_owned()),
        "A" | "AAAA" if type_of(target) == kind => Some(target.parse::<IpAddr>().ok()?.to_string()),
        "A" | "AAAA" => None,
        "MX" => numbers_and_name(target, 1),
        "SRV" => numbers_and_name(target, 3),
        _ => numbers_and_name(target, 0),
    }
}

/// Normalizes a hostname that follows `count` numbers, as in `10 mail.example.com`.
fn numbers_and_name(target: &str, count: usize) -> Option<String> {
    let (numbers, name) = target.trim().rsplit_once(' ').unwrap_or(("", target.trim()));
    let mut words = Vec::new();
    for number in numbers.split_whitespace() {
        words.push(number.parse::<u16>().ok()?.to_string());
    }
    // In an MX or SRV record, a dot says that there is no such service.
    let name = if name == "." && count > 0 { name.to_owned() } else { host::read(&canonical(name))? };
    // No top-level domain is a number, so this is a mistyped address.
    let is_address = name.rsplit('.').next().is_some_and(|label| label.parse::<u64>().is_ok());
    if words.len() != count || is_address {
        return None;
    }
    words.push(name);
    Some(words.join(" "))
}

/// Returns the target of a live record in the form in which it is compared.
pub(super) fn target_of(record: &LiveRecord) -> Option<String> {
    match (&*record.kind, record.priority) {
        ("TXT", _) => Some(comparable("TXT", &record.content)),
        (kind @ ("MX" | "SRV"), Some(priority)) => {
            normalized(kind, &format!("{priority} {}", record.content))
        }
        (kind, _) => normalized(kind, &record.content),
    }
}

/// Returns a normalized target as [`target_of`] would return it. Cloudflare may add quotes to a text, and split a long one.
pub(super) fn comparable(kind: &str, target: &str) -> String {
    if kind == "TXT" { target.trim_matches('"').replace("\" \"", "") } else { target.to_owned() }
}

/// Returns true if a live record has this normalized target.
pub(super) fn has_target(record: &LiveRecord, target: &str) -> bool {
    target_of(record) == Some(comparable(&record.kind, target))
}

/// Returns the target of a record that is to be created, as [`target_of`] will return it.
pub(super) fn desired_target(desired: &DesiredRecord) -> String {
    match (desired.kind, desired.other.get("priority")) {
        ("MX", Some(priority)) => format!("{priority} {}", desired.content),
        (kind, _) => comparable(kind, &desired.content),
    }
}
