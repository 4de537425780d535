//! Checks that a Cloudflare write that was answered or refused is not repeated without backoff.
//!
//! Writes are the same if their method, path, body and token are, so the halves of a bisected batch are different writes.

use std::collections::BTreeMap;

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, after, before, cluster_named_in};
use harness::checker::object::annotation;
use harness::world::World;
use jiff::Timestamp;
use kinds::names::ADOPTION_POLICY;
use sandbox::cloudflare::OUT_OF_BAND;
use sandbox::fault::Fault;
use sandbox::kubernetes::Author;
use sandbox::request_log::Line;

use super::oracle::MODELS;

/// Periods in seconds, and how often one write may be sent in each. A backoff that starts at one second and doubles sends
/// it 2, 5 and 8 times. The rest allows for a resource that its parent wakes, and for a standby replica that takes over.
const SENDS_MAX: [(i64, usize); 3] = [(2, 3), (15, 7), (120, 14)];

/// Seconds in which a trigger leads to its write: the longest batching delay, and some slow requests.
const TRIGGER_LAG: i64 = 15;

/// Describes each write that was repeated too often.
pub(super) fn repeated_writes(world: &World, facts: &History) -> Vec<String> {
    let mut requests = world.cloudflare.log().lines();
    requests.retain(|line| cluster_named_in(&line.who) == world.name);
    let repeated = |mut triggers: Vec<Timestamp>| {
        triggers.sort_unstable();
        triggers.dedup();
        too_frequent(&requests, &triggers, |line| senders(facts, line))
    };
    let triggers = triggers(world, facts);
    if repeated(triggers.clone()).is_empty() {
        return Vec::new();
    }
    // A stale read hides a write's result, and a fault in Kubernetes can lose its status.
    let stale_reads = requests.iter().filter(|line| line.fault == Some(Fault::StaleRead)).map(|line| line.at);
    let faults =
        world.kubernetes.log().lines().into_iter().filter(|line| line.fault.is_some()).map(|line| line.at);
    let unexcused = repeated(triggers.into_iter().chain(stale_reads).chain(faults).collect());
    Excuse::Race.covers(unexcused.is_empty());
    unexcused
}

/// The most resources that ask for one object of the kind that a request creates. Each has its own backoff. A domain that
/// may replace DNS records counts twice, because each attempt sends its create before and after it has looked at them.
pub(super) fn senders(facts: &History, line: &Line) -> usize {
    let models = MODELS.iter().filter(|model| line.path.ends_with(model.path));
    let keys = models.flat_map(|model| {
        facts.of_kind(model.kind).filter_map(|life| life.at(line.at)).flat_map(|it| {
            let replaces =
                model.kind.ends_with("CustomDomain") && annotation(it, ADOPTION_POLICY) == "adopt-or-create";
            vec![model.key(&it["spec"]); 1 + usize::from(replaces)]
        })
    });
    let zones = facts.of_kind("Zone").filter(|_| line.path.ends_with("/zones"));
    let zones = zones.filter_map(|life| Some(life.at(line.at)?["spec"]["name"].to_string()));
    let records = facts.of_kind("DNSRecord").filter(|_| line.path.ends_with("/dns_records"));
    let records = records.filter_map(|life| Some(life.at(line.at)?["spec"].to_string()));
    // Buckets of one name in two jurisdictions have the same path.
    let buckets =
        facts.of_kind("R2Bucket").filter_map(|life| life.at(before(line.at, 1))?["spec"]["name"].as_str());
    let buckets = buckets.map(|name| format!("/r2/buckets/{name}")).filter(|path| line.path.ends_with(path));
    let keys: Vec<String> = keys.chain(zones).chain(records).chain(buckets).collect();
    keys.iter().map(|key| keys.iter().filter(|other| *other == key).count()).max().unwrap_or(1)
}

/// The times of everything that rightly makes the operator try again at once.
fn triggers(world: &World, facts: &History) -> Vec<Timestamp> {
    let versions = world.kubernetes.history_of(|kind| kind != "Lease" && kind != "Event");
    let edits = versions.iter().filter(|version| version.author == Author::Scene).map(|version| version.at);
    let dashboard = facts.changes.iter().filter(|change| change.who == OUT_OF_BAND).map(|change| change.at);
    // A new process has no backoff state, and begins by opening its watches.
    let watches = world.kubernetes.log().lines().into_iter().filter(|line| line.method == "WATCH");
    edits.chain(dashboard).chain(watches.map(|line| line.at)).collect()
}

pub(super) fn too_frequent(
    requests: &[Line],
    triggers: &[Timestamp],
    senders: impl Fn(&Line) -> usize,
) -> Vec<String> {
    let mut sends: BTreeMap<_, Vec<&Line>> = BTreeMap::new();
    for line in requests.iter().filter(|line| line.is_write() && is_answered(line)) {
        sends.entry((&line.method, &line.path, &line.body, &line.who)).or_default().push(line);
    }
    let described = sends.into_iter().filter_map(|((method, path, ..), lines)| {
        let times: Vec<Timestamp> = lines.iter().map(|line| line.at).collect();
        let senders = lines.into_iter().map(&senders).max()?;
        let (first, seconds, count) = first_excess(&times, triggers, senders)?;
        Some(format!(
            "{method} {path} is sent {count} times in the {seconds} s from {first}, without backoff"
        ))
    });
    described.collect()
}

fn is_answered(line: &Line) -> bool {
    line.status != 0 && !matches!(line.fault, Some(Fault::CutBody | Fault::SlowBody))
}

/// The start, the length and the number of sends of the first period that has too many. Each trigger restarts the backoff.
fn first_excess(
    times: &[Timestamp],
    triggers: &[Timestamp],
    senders: usize,
) -> Option<(Timestamp, i64, usize)> {
    let between = |sorted: &[Timestamp], from: Timestamp, to: Timestamp| {
        sorted.partition_point(|at| *at <= to) - sorted.partition_point(|at| *at < from)
    };
    times.iter().find_map(|&first| {
        SENDS_MAX.into_iter().find_map(|(seconds, most)| {
            let end = after(first, seconds);
            let count = between(times, first, end);
            let restarts = between(triggers, before(first, TRIGGER_LAG), end);
            (count > most * (senders + restarts)).then_some((first, seconds, count))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: i64) -> Timestamp {
        after(Timestamp::UNIX_EPOCH, seconds)
    }

    fn writes(seconds: impl IntoIterator<Item = i64>, status: u16) -> Vec<Line> {
        let line = |seconds| Line {
            at: at(seconds),
            method: "PUT".to_owned(),
            route: "/zones/{zone_id}/subscription".to_owned(),
            path: "/zones/1/subscription".to_owned(),
            status,
            body: "pro".to_owned(),
            who: "token".to_owned(),
            subject: "user".to_owned(),
            fault: None,
        };
        seconds.into_iter().map(line).collect()
    }

    #[test]
    fn a_loop_is_found_at_any_status_and_at_a_steady_pace() {
        for (status, pause) in [(404, 0), (200, 0), (403, 1), (500, 5)] {
            let after_one_edit =
                too_frequent(&writes((0..24).map(|round| round * pause), status), &[at(0)], |_| 1);
            assert_eq!(after_one_edit.len(), 1, "{status} every {pause} s");
            assert!(after_one_edit[0].starts_with("PUT /zones/1/subscription is sent"), "{after_one_edit:?}");
        }
    }

    #[test]
    fn two_resources_for_one_object_may_each_retry_but_not_loop() {
        assert_eq!(too_frequent(&writes([0, 0, 1, 1, 3, 3], 400), &[], |_| 2).len(), 0);
        assert_eq!(too_frequent(&writes(0..24, 400), &[], |_| 2).len(), 1);
    }

    #[test]
    fn backoff_triggers_lost_answers_and_bisection_are_no_loop() {
        let doubling = writes((0..10).map(|round| (1 << round) - 1), 500);
        let mut bisected = writes([0; 12], 400);
        for (half, line) in bisected.iter_mut().enumerate() {
            line.body = half.to_string();
        }
        for requests in [doubling, bisected, writes([0; 12], 0)] {
            assert_eq!(too_frequent(&requests, &[], |_| 1), Vec::<String>::new());
        }
        let edits: Vec<Timestamp> = (0..24).map(at).collect();
        assert_eq!(too_frequent(&writes(0..24, 400), &edits, |_| 1), Vec::<String>::new());
    }
}
