//! Validates and compares the targets of records. A target is a record's value, with the priority in front if it has one.

use std::net::IpAddr;

use kinds::hooks::domain_name::canonical;
use kinds::spelling::lookalike;
pub(super) use model::dns::publisher_filters::type_of;
use model::dns::{DesiredRecord, LiveRecord, host, is_reserved_text};
use model::followed::implausible;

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

/// Says why a valid, normalized target is more likely a mistake. The text follows the target in a message.
pub(super) fn likely_mistake(kind: &str, target: &str) -> Option<String> {
    if kind != "TXT" {
        // The hostname of an MX or SRV record follows its numbers.
        return implausible(kind, target.rsplit(' ').next()?).map(str::to_owned);
    }
    // Cloudflare would store each of these, and a policy such as SPF would stop working.
    if target.starts_with(' ') {
        return Some("starts with a space; remove it".to_owned());
    }
    if target.contains(|character: char| character.is_control() && !character.is_whitespace()) {
        return Some("has a control character; remove it".to_owned());
    }
    // Within a text, a typographic quote is an apostrophe.
    let mut suspects = target
        .char_indices()
        .filter(|(at, character)| *at == 0 || !matches!(character, '\u{2018}'..='\u{201f}'));
    match suspects.find_map(|(_, character)| lookalike(character)) {
        Some(what) => Some(format!("has {what}")),
        None => implausible(kind, target).map(str::to_owned),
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_traces_of_pasting_and_of_failed_jobs_are_mistakes() {
        for text in [" v=spf1", "v=spf1\u{a0}-all", "\u{1b}[32mv=spf1", "\u{201c}v=spf1\u{201d}", "null"] {
            assert!(likely_mistake("TXT", text).is_some(), "{text:?}");
        }
        assert!(likely_mistake("MX", "10 none").is_some());
        for (kind, target) in
            [("TXT", "it\u{2019}s ours\n"), ("TXT", "\"null\""), ("MX", "0 ."), ("MX", "0 localhost")]
        {
            assert_eq!(likely_mistake(kind, target), None, "{target:?}");
        }
    }
}
