//! Tests reconciling hundreds of DNSRecords at once.

use std::time::Duration;

use harness::scenario::simulate;
use harness::world::{CrashPoint, CrashSide, Options, World};
use serde_json::{Value, json};

use super::{changes, patch, record, unready, with_zone};

/// SRV records: Cloudflare takes a second one that is equal, so a doubled create would show.
const SRV: usize = 20;

async fn twenty_srv_with_a_crash(point: CrashPoint) -> World {
    let (mut world, _) = with_zone(Options::default()).await;
    for n in 0..SRV {
        let data = json!({ "priority": 1, "weight": 1, "port": 5060, "target": "sip.example.net" });
        let spec = json!({ "type": "SRV", "name": format!("_s{n}._tcp"), "data": data });
        world.kubernetes.apply(record(&format!("s{n}"), &spec)).unwrap();
    }
    world.crash_at(point);
    let settled = world.settle().await;
    assert!(settled.crashed, "{point:?} is not reached");
    world.start();
    world.recover().await;
    world
}

#[test]
fn killed_anywhere_between_mark_and_status_each_record_is_made_once() {
    // 20 marks, one batch, 20 claims, 20 statuses.
    let writes = [1, 10, 20, 21, 22, 31, 41, 42, 51, 60];
    for point in lab::budget::sample(&writes, 4).into_iter().flat_map(|&write| {
        [CrashSide::Before, CrashSide::After].map(|side| CrashPoint { write, whose: None, side })
    }) {
        let world = simulate(twenty_srv_with_a_crash(point)).unwrap();
        let mut names: Vec<Value> = world
            .cloudflare
            .records_anywhere()
            .into_iter()
            .map(|(_, record)| record["name"].clone())
            .collect();
        names.sort_by_key(ToString::to_string);
        names.dedup();
        assert_eq!((names.len(), world.cloudflare.records_anywhere().len()), (SRV, SRV), "{point:?}");
        assert_eq!(unready(&world, "DNSRecord"), [""; 0], "{point:?}");
        let refused = |event: &Value| event["reason"] == "AlreadyExists";
        assert!(!world.kubernetes.list("Event").iter().any(refused), "{point:?}");
    }
}

#[test]
fn one_record_whose_writes_hang_holds_up_neither_the_others_nor_later_edits() {
    simulate(async {
        let mut options = Options::default();
        options.switches.hang_record = Some("h250.example.com".to_owned());
        let (mut world, zone) = with_zone(options).await;
        for n in 0..500 {
            let spec = json!({ "type": "A", "name": format!("h{n}"), "content": "192.0.2.1" });
            world.kubernetes.apply(record(&format!("h{n}"), &spec)).unwrap();
        }
        world.advance(Duration::from_mins(5)).await;
        assert_eq!(unready(&world, "DNSRecord"), ["\"h250\""]);
        for ttl in 120..120 + lab::budget::runs(8, 40) {
            patch(&world, "h1", &json!({ "ttl": ttl }));
            world.advance(Duration::from_secs(15)).await;
            assert!(world.cloudflare.records(&zone).iter().any(|record| record["ttl"] == ttl), "{ttl}");
        }
    })
    .unwrap();
}

#[test]
fn a_backlog_sees_the_writes_of_its_earlier_passes_until_the_list_is_old() {
    // Each twin comes passes after its record. Only the updated list shows who manages that.
    for (latency, lists) in [(Duration::ZERO, 1..=1), (Duration::from_secs(2), 2..=8)] {
        simulate(async {
            let portions = operator::config::Portions { size: 4, open: 4 };
            let (mut world, zone) = with_zone(Options { portions, latency, ..Options::default() }).await;
            world.crash();
            for (prefix, n) in (0..100).map(|n| ("h", n)).chain((0..4).map(|n| ("twin", n))) {
                let spec = json!({ "type": "A", "name": format!("h{n}"), "content": "192.0.2.1" });
                world.kubernetes.apply(record(&format!("{prefix}{n}"), &spec)).unwrap();
            }
            world.cloudflare.log().reset();
            world.start();
            world.settle().await;
            assert_eq!((world.cloudflare.records(&zone).len(), unready(&world, "DNSRecord").len()), (100, 4));
            assert_eq!(world.cloudflare.log().writes(), 25);
            let listed = super::ingresses::calls(&world, "GET", "/zones/{zone_id}/dns_records");
            assert!(lists.contains(&listed), "{listed}");
        })
        .unwrap();
    }
}

/// Records whose target changes.
const TARGETS: usize = 300;

#[test]
fn three_hundred_changed_targets_are_changed_in_place() {
    simulate(async {
        let (mut world, zone) = with_zone(Options::default()).await;
        for n in 0..TARGETS {
            let spec = json!({ "type": "CNAME", "name": format!("h{n}"), "content": "old.example.net" });
            world.kubernetes.apply(record(&format!("h{n}"), &spec)).unwrap();
        }
        world.settle().await;
        let ids = |world: &World| -> Vec<Value> {
            world.cloudflare.records(&zone).iter().map(|record| record["id"].clone()).collect()
        };
        let (before, from) = (ids(&world), world.cloudflare.history().len());
        assert_eq!(before.len(), TARGETS);
        for n in 0..TARGETS {
            patch(&world, &format!("h{n}"), &json!({ "content": "new.example.net" }));
        }
        world.settle().await;
        // Whoever asks for a name at any moment finds it: no record was deleted or made.
        assert_eq!(changes(&world, from), [("Update".to_owned(), TARGETS)].into());
        assert_eq!(ids(&world), before);
        assert!(world.cloudflare.records(&zone).iter().all(|record| record["content"] == "new.example.net"));
        assert_eq!(unready(&world, "DNSRecord"), [""; 0]);
    })
    .unwrap();
}

/// Records that are touched, each by a change of an annotation.
const TOUCHED: usize = 30;

#[test]
fn touched_records_cost_no_write_and_few_reads() {
    simulate(async {
        let (mut world, _) = with_zone(Options::default()).await;
        for n in 0..TOUCHED {
            let spec = json!({ "type": "A", "name": format!("h{n}"), "content": "192.0.2.10" });
            world.kubernetes.apply(record(&format!("h{n}"), &spec)).unwrap();
        }
        world.settle().await;
        world.advance(Duration::from_secs(300)).await;
        let (writes, calls) = (world.writes(), world.cloudflare.log().total());
        for n in 0..TOUCHED {
            let touch = json!({ "metadata": { "annotations": { "example.com/touched": "yes" } } });
            world.kubernetes.patch("DNSRecord", Some("default"), &format!("h{n}"), touch).unwrap();
        }
        world.advance(Duration::from_secs(60)).await;
        assert_eq!(world.writes(), writes, "neither to Cloudflare nor to Kubernetes");
        let calls = world.cloudflare.log().total() - calls;
        assert!((1..=2).contains(&calls), "lists serve all: {calls}");
    })
    .unwrap();
}
