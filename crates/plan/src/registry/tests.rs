use serde_json::{Value, json};

use super::*;
use crate::limits::REGISTRY_NAME_MAX;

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
    registry.changes(wanted).into_iter().map(|change| change.item).collect()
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
    assert_eq!(
        format!("{:016x}", crate::dns::host_entry(&registry(""), "example.com", None).object),
        "41c7ebe7f4af3ca1"
    );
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
        let error = seen_by_another(vec![json!({"name": "1.0123._kflare.example.com", "content": content})])
            .read_error();
        assert!(error.unwrap().contains(advice), "{content}");
    }
}

/// The registry as cluster `own` of owner `prod` sees it. Each cluster has one entry for the object 1.
fn with_holders(holders: &[(&str, &str, Role, bool)]) -> Registry {
    let record = |&(id, owner, role, is_taken): &(&str, &str, Role, bool)| {
        let mut writer = registry(id);
        writer.identity.owner = owner.into();
        written(&writer, &[Entry { object: 1, role, is_taken, ..Entry::default() }].into())
    };
    let mut own = registry("own");
    own.fold(holders.iter().flat_map(record), false);
    own
}

fn name(situation: &Situation<'_>) -> String {
    format!("{situation:?}").split('(').next().unwrap().to_owned()
}

#[test]
fn each_set_of_entries_has_its_situation() {
    let (own, peer) = (("own", "prod", Role::Created, false), ("peer", "prod", Role::Created, false));
    let other = |role, is_taken| ("other", "staging", role, is_taken);
    for (holders, take_from, expected) in [
        (vec![], None, "Nobody"),
        (vec![own], None, "ThisCluster"),
        (vec![own, peer], None, "SameOwner"),
        (vec![own, other(Role::Refers, false)], None, "UsedByOtherOwner"),
        (vec![own, peer, other(Role::Created, false)], None, "OtherOwner"),
        (vec![other(Role::Created, false)], Some("staging"), "UsedByOtherOwner"),
        (vec![other(Role::Created, false)], Some("typo"), "OtherOwner"),
        (vec![other(Role::Created, true)], Some("staging"), "OtherOwner"),
        (vec![("own", "prod", Role::Adopted, true), other(Role::Created, false)], None, "UsedByOtherOwner"),
    ] {
        let query = Query { take_from, ..Query::new(1, Expiry::WithCluster) };
        assert_eq!(name(&with_holders(&holders).before_change(query)), expected, "{holders:?} {take_from:?}");
    }
}

#[test]
fn only_data_and_other_owners_outlast_a_cluster() {
    for (owner, expiry, expected) in [
        ("prod", Expiry::WithCluster, "Nobody"),
        ("prod", Expiry::WithRoutes, "Nobody"),
        ("prod", Expiry::Never, "SameOwner"),
        ("staging", Expiry::WithCluster, "OtherOwner"),
    ] {
        let mut registry = with_holders(&[("other", owner, Role::Created, false)]);
        registry.now += REGISTRY_ALIVE;
        assert_eq!(name(&registry.before_deletion(Query::new(1, expiry))), expected, "{owner} {expiry:?}");
    }
}

#[test]
fn a_failed_read_gives_no_new_right() {
    for (owner, change) in [("prod", "Unknown"), ("staging", "OtherOwner")] {
        let mut registry = with_holders(&[("other", owner, Role::Created, false)]);
        registry.unread = Some("403".into());
        let query = Query::new(1, Expiry::WithCluster);
        assert_eq!(name(&registry.before_change(query)), change);
        assert_eq!(name(&registry.before_deletion(query)), "Unknown");
    }
}
