//! Fuzzes the spec of a DNSPublisher and the objects that it reads. The input is JSON, with `spec` and `objects`. Whatever a
//! tenant writes into an object, only valid records may result, and none that could pass for an ownership record.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, Ipv6Addr};

use kinds::Resource;
use kinds::hooks::external_dns::HERITAGE;
use kinds::json::{items, text};
use model::registry::is_reserved;
use routing::publisher::{RecordSet, Sources, source_kinds, sources_of, validate};
use serde_json::Value;

pub(crate) fn run(input: &[u8]) {
    let Ok(input) = serde_json::from_slice::<Value>(input) else { return };
    let publisher = Resource { spec: input["spec"].clone(), ..Resource::default() };
    let mut all = Sources::default();
    for object in items(&input, "objects") {
        if let (Some(of), Ok(object)) =
            (source_kinds::kind(text(object, "kind")), serde_json::from_value::<Resource>(object.clone()))
        {
            all.take(of.kind, &object.key(), Some(object));
        }
    }
    let found = sources_of(&publisher, &all, &BTreeMap::new());
    if let Err(error) = validate(&publisher) {
        assert!(error.starts_with("spec") && found.is_empty(), "{error}");
    }
    found.iter().flat_map(|source| &source.sets).for_each(check);
}

fn check(set: &RecordSet) {
    let is_name = |name: &str| {
        !name.is_empty()
            && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'_' | b'.' | b'*'))
    };
    assert!(is_name(&set.host) && !is_reserved(&set.host), "{set:?}");
    for target in &set.targets {
        let is_valid = match set.kind {
            "A" => target.parse::<Ipv4Addr>().is_ok(),
            "AAAA" => target.parse::<Ipv6Addr>().is_ok(),
            "TXT" => !target.contains(HERITAGE),
            _ => target.split(' ').all(is_name),
        };
        assert!(is_valid, "{set:?}");
    }
}
