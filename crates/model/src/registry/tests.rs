use std::time::Duration;

use serde_json::{Value, json};

use super::*;
use crate::limits::{PEER_ANSWERS_WITHIN, PEER_SILENT_AFTER, REGISTRY_ALIVE, REGISTRY_NAME_MAX};

/// A record as the first release with a registry wrote it. Every later release must read it.
const VERSION_1: &str = "\"kflare=1;owner=prod;cluster=blue-0123ab;alive=2026-01-01T00:00:00Z;entries=AAAAAAAAAAEAAAAAAAAAAtAAAw==\"";

fn registry(id: &str) -> Registry {
    let identity =
        Identity { owner: "prod".into(), id: id.into(), name: "blue-0123ab".into(), ..Identity::default() };
    let now = "2026-01-01T00:00:00Z".parse().unwrap();
    Registry {
        account: "a".into(),
        zone: "example.com".into(),
        identity,
        now,
        since: now,
        up: now,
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
    registry.changes(wanted, usize::MAX).into_iter().map(|change| change.item).collect()
}

#[test]
fn format_version_1_does_not_change() {
    let name = "1.0123._kflare.example.com";
    let stored = seen_by_another(vec![json!({"name": name, "content": VERSION_1})]);
    assert_eq!((&stored.clusters[0].entries, stored.read_error()), (&entries(1..2), None));

    // Earlier releases skip the fields that they do not know.
    let header = "priority=0;since=2026-01-01T00:00:00Z;up=2026-01-01T00:00:00Z;digest=ac9e13ddff3e9ea5;failover=false;";
    let content = VERSION_1.replace("entries=", &format!("{header}entries="));
    let records = written(&registry("0123"), &entries(1..2));
    assert_eq!((&records[0]["name"], &records[0]["content"]), (&json!(name), &json!(content)));
    assert_eq!(seen_by_another(records).clusters[0].entries, entries(1..2));
    // printf 'a\0host\0example.com\0' | sha256sum
    assert_eq!(
        format!("{:016x}", crate::dns::host_entry(&registry(""), "example.com", None).object),
        "41c7ebe7f4af3ca1"
    );
}

#[test]
fn ten_thousand_entries_fit_in_150_records_and_one_more_rewrites_two_at_most() {
    let mut own = registry("0123");
    (own.identity.owner, own.identity.name) = ("o".repeat(REGISTRY_NAME_MAX), "n".repeat(REGISTRY_NAME_MAX));
    let records = written(&own, &entries(1..10_001));
    assert!(records.len() <= 150 && records.iter().all(|it| it["content"].as_str().unwrap().len() <= 2_048));
    assert_eq!(seen_by_another(records.clone()).clusters[0].entries, entries(1..10_001));
    own.fold(records.into_iter(), false);
    // The first record has the digest, so it changes with every other one.
    assert_eq!(
        [1..10_001, 0..10_001, 2..10_001].map(|it| own.changes(&entries(it), usize::MAX).len()),
        [0, 2, 1]
    );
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

/// Lets time pass, in which nothing in the registry changes.
fn read_after(registry: &mut Registry, time: Duration) {
    registry.now += time;
    registry.read_at = Some(registry.now);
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
        (vec![own, peer], None, "MayBeLost"),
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
        ("prod", Expiry::Never, "MayBeLost"),
        ("staging", Expiry::WithCluster, "OtherOwner"),
    ] {
        let mut registry = with_holders(&[("other", owner, Role::Created, false)]);
        read_after(&mut registry, REGISTRY_ALIVE);
        assert_eq!(name(&registry.before_deletion(Query::new(1, expiry))), expected, "{owner} {expiry:?}");
    }
}

#[test]
fn a_failed_read_gives_no_new_right() {
    for (owner, change) in [("prod", "OutOfTouch"), ("staging", "OtherOwner")] {
        let mut registry = with_holders(&[("other", owner, Role::Created, false)]);
        registry.unread = Some("403".into());
        let query = Query::new(1, Expiry::WithCluster);
        assert_eq!(name(&registry.before_change(query)), change);
        assert_eq!(name(&registry.before_deletion(query)), "Unknown");
    }
}

/// This cluster and an older peer, which both manage the object 1 unless this one is a newcomer.
fn beside_older_peer(own_priority: i32, is_newcomer: bool, has_answered: bool) -> Registry {
    let entries = BTreeSet::from([Entry { object: 1, role: Role::Created, ..Entry::default() }]);
    let (mut own, mut peer) = (registry("own"), registry("peer"));
    own.identity.priority = own_priority;
    peer.since -= Duration::from_hours(1);
    if has_answered {
        peer.now += Duration::from_secs(1);
    }
    let mut records = written(&peer, &entries);
    if !is_newcomer {
        records.extend(written(&own, &entries));
    }
    own.fold(records.into_iter(), false);
    own
}

#[test]
fn the_senior_holder_writes_while_it_runs() {
    let silent = PEER_SILENT_AFTER + Duration::from_secs(1);
    let (answered, unanswered) = (true, false);
    // The columns of the result: an ordinary change, a newcomer's change, and a change that destroys data.
    for (priority, has_answered, time, is_standby) in [
        (0, answered, Duration::ZERO, [true, true, true]),
        (1, answered, Duration::ZERO, [false, false, false]),
        (0, answered, silent, [false, true, true]),
        (0, unanswered, Duration::ZERO, [true, true, true]),
        (0, unanswered, PEER_ANSWERS_WITHIN, [false, false, true]),
    ] {
        let found = [(false, false), (true, false), (false, true)].map(|(is_newcomer, destroys_data)| {
            let mut registry = beside_older_peer(priority, is_newcomer, has_answered);
            read_after(&mut registry, time);
            let query = Query { destroys_data, ..Query::new(1, Expiry::WithCluster) };
            matches!(registry.before_change(query), Situation::Standby(_))
        });
        assert_eq!(found, is_standby, "priority {priority}, answered {has_answered}, after {time:?}");
    }
}

#[test]
fn a_deletion_is_left_only_to_a_partner_that_runs() {
    let silent = PEER_SILENT_AFTER + Duration::from_secs(1);
    for (has_answered, time, expiry, expected) in [
        (true, Duration::ZERO, Expiry::WithCluster, "SameOwner"),
        (true, silent, Expiry::WithCluster, "MayBeLost"),
        (true, silent, Expiry::WithRoutes, "SameOwner"),
        (false, Duration::ZERO, Expiry::WithRoutes, "MayBeLost"),
        (false, PEER_ANSWERS_WITHIN, Expiry::WithRoutes, "ThisCluster"),
        (false, PEER_ANSWERS_WITHIN, Expiry::WithCluster, "MayBeLost"),
    ] {
        let mut registry = beside_older_peer(0, false, has_answered);
        read_after(&mut registry, time);
        let found = name(&registry.before_deletion(Query::new(1, expiry)));
        assert_eq!(found, expected, "answered {has_answered}, after {time:?}, {expiry:?}");
    }
}
