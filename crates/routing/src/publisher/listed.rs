//! Translates the list of records in a ConfigMap into the record sets that it asks for.

use std::collections::{BTreeMap, BTreeSet};

use kinds::Reason;
use kinds::hooks::domain_name::canonical;
use model::dns::is_address;
use model::dns::publisher_filters::type_of;
use model::dns::zone::{Zone, zone_of};

use super::annotations::attributes;
use super::config_maps::{CONFIG_MAP, ListedRecord, RecordList};
use super::settings::{PublisherSettings, TYPES};
use super::source::{RecordSet, Source};
use super::targets::Target;

/// Returns what a ConfigMap asks for. If its list is unknown, the records that were made for it stay.
pub(super) fn translate(list: &RecordList, settings: &PublisherSettings) -> Source {
    let mut source = Source::new(CONFIG_MAP.kind, &list.object);
    let records = match &list.records {
        Ok(records) => records,
        Err(why) => {
            source.warn_object(
                Reason::SourceUnavailable,
                &format!("its records are left as they are, because {why}"),
            );
            source.freeze();
            return source;
        }
    };
    let mut sets: BTreeMap<_, Vec<&ListedRecord>> = BTreeMap::new();
    for record in records {
        sets.entry((canonical(&record.name), record.kind.to_ascii_uppercase())).or_default().push(record);
    }
    for ((host, kind), records) in &sets {
        if let Err(why) = add(&mut source, settings, host, kind, records) {
            source.refuse(host, &why);
        }
    }
    source.finish(&list.object)
}

/// Keeps all records of a list that has a name in none of these zones, such as a name without its domain.
pub(super) fn check_zones(source: &mut Source, zones: &[Zone]) {
    if source.key.kind != CONFIG_MAP.kind {
        return;
    }
    let unknown = BTreeSet::from_iter(source.hosts().filter(|host| zone_of(host, zones).is_none()).cloned());
    for host in unknown {
        let why = "is in no zone that the token can access; write the full name, or remove it";
        source.keep_for_unknown_name(format!("the list's name {host:?} {why}"));
        source.warn(
            &host,
            Reason::ZoneNotFound,
            &format!("no record of the list is deleted, because this name {why}"),
        );
    }
}

/// Adds the records of one name and type.
fn add(
    source: &mut Source,
    settings: &PublisherSettings,
    host: &str,
    kind: &str,
    records: &[&ListedRecord],
) -> Result<(), String> {
    if !settings.includes(host) {
        let message = "it is not published, because it is outside the DNSPublisher's domains; write the full name, such as www.example.com";
        source.warn(host, Reason::ZoneNotFound, message);
        source.keep_for_unknown_name(format!(
            "the list has the name {host:?} outside the domains; correct or remove it"
        ));
        return Ok(());
    }
    let Some(kind) = TYPES.into_iter().find(|known| *known == kind) else {
        return Err(format!(
            "a list cannot have type {kind:?}; use one of {}, or a DNSRecord",
            TYPES.join(", ")
        ));
    };
    if !settings.types.contains(&kind) {
        let message = format!("type {kind} is not published; add it to spec.recordTypes of the DNSPublisher");
        source.warn(host, Reason::AnnotationNotEnforced, &message);
        return Ok(());
    }
    let mut values = Vec::new();
    for record in records {
        match (&record.content, &record.priority) {
            (Some(content), Some(priority)) if matches!(kind, "MX" | "SRV") => {
                values.push(format!("{priority} {content}"));
            }
            (Some(content), None) if kind == "MX" && !content.contains(' ') => {
                return Err("its MX record has no priority; add it".to_owned());
            }
            (Some(content), _) => values.push(content.clone()),
            (None, _) => values.extend(default_targets(settings, kind)?),
        }
    }
    let targets = values.iter().map(|value| Target { kind, value }).collect();
    source.add(settings, host, targets, &common_attributes(records, settings));
    Ok(())
}

/// Returns the default targets for a record without content.
fn default_targets(settings: &PublisherSettings, kind: &str) -> Result<Vec<String>, String> {
    let mut targets = settings.spec.default_targets.clone();
    targets.retain(|target| type_of(target) == kind);
    if targets.is_empty() {
        let fix =
            if is_address(kind) { ", or give the DNSPublisher a default target of that type" } else { "" };
        return Err(format!("its {kind} record has no content; add it{fix}"));
    }
    Ok(targets)
}

/// Returns the TTL and the proxy setting, which all records of one name and type must share, and the first one's comment.
fn common_attributes(records: &[&ListedRecord], settings: &PublisherSettings) -> Result<RecordSet, String> {
    let mut common: Option<RecordSet> = None;
    for record in records {
        let value_of = |name: &str| match name {
            "cloudflare-proxied" => record.proxied.as_deref(),
            "cloudflare-record-comment" => record.comment.as_deref(),
            _ => None,
        };
        let own = attributes(value_of, record.ttl.as_deref(), settings)
            .map_err(|why| why.replace("cloudflare-proxied", "proxied"))?;
        let first = common.get_or_insert_with(|| own.clone());
        first.is_proxied_blank |= record.is_proxied_blank;
        if (first.ttl, first.proxied) != (own.ttl, own.proxied) {
            return Err(format!("its {} records differ in ttl or proxied; give all the same", record.kind));
        }
    }
    Ok(common.unwrap_or_default())
}
