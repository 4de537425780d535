use serde_json::{Value, json};

use super::*;

/// A record as the first release with a registry wrote it. Every later release must read it.
const VERSION_1: &str = "\"kflare=1;owner=prod;cluster=blue-0123ab;alive=2026-01-01T00:00:00Z;entries=AAAAAAAAAAEAAAAAAAAAAtAAAw==\"";

fn registry(id: &str) -> Registry {
    let identity =
        Identity { owner: "prod".into(), id: id.into(), name: "blue-0123ab".into(), ..Identity::default() };
    Registry {
        account: "a".into(),
        zone: "example.com".into(),
        identity,
        now: "2026-01-01T00:00:00Z".parse().unwrap(),
        ..Registry::default()
    }
}

fn entries(objects: std::ops::Range<u64>) -> BTreeSet<Entry> {
    objects
        .map(|object| Entry {
            object,
            holder: 2,
            name: 3,
            role: Role::Created,
            is_taken: true,
            is_route: true,
        })
        .collect()
}

fn seen_by_another(records: Vec<Value>) -> Registry {
    let mut other = registry("other");
    other.fold(records.into_iter(), false);
    other
}

fn written(registry: &Registry, wanted: &BTreeSet<Entry>) -> Vec<Value> {
    registry.changes(wanted).into_iter().map(|(_, item)| item).collect()
}

#[test]
fn format_version_1_does_not_change() {
    let records = written(&registry("0123"), &entries(1..2));
    assert_eq!(
        (&records[0]["name"], &records[0]["content"]),
        (&json!("1.0123._kflare.example.com"), &json!(VERSION_1))
    );
    assert_eq!(seen_by_another(records).clusters[0].entries, entries(1..2));
    // printf 'a\0host\0example.com\0' | sha256sum
    assert_eq!(format!("{:016x}", registry("").host("example.com")), "41c7ebe7f4af3ca1");
}

#[test]
fn ten_thousand_entries_fit_in_150_records_and_one_more_rewrites_one() {
    let mut own = registry("0123");
    (own.identity.owner, own.identity.name) = ("o".repeat(REGISTRY_NAME_MAX), "n".repeat(REGISTRY_NAME_MAX));
    let records = written(&own, &entries(1..10_001));
    assert!(records.len() <= 150 && records.iter().all(|it| it["content"].as_str().unwrap().len() <= 2_048));
    assert_eq!(seen_by_another(records.clone()).clusters[0].entries, entries(1..10_001));
    own.fold(records.into_iter(), false);
    assert_eq!([1..10_001, 0..10_001, 2..10_001].map(|it| own.changes(&entries(it)).len()), [0, 1, 1]);
}

#[test]
fn a_record_that_cannot_be_read_may_hold_anything() {
    for (content, advice) in [
        (VERSION_1.replace("kflare=1", "kflare=2"), "upgrade kflare"),
        (VERSION_1.replace("Aw==", ""), "malformed"),
        (VERSION_1.replace("prod", "a\u{1b}b"), "malformed"),
        (String::new(), "malformed"),
    ] {
        let doubt =
            seen_by_another(vec![json!({"name": "1.0123._kflare.example.com", "content": content})]).doubt();
        assert!(doubt.unwrap().contains(advice), "{content}");
    }
}
