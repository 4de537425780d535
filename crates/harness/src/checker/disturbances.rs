//! Tells when injected faults, latency or a wrong clock could mislead the operator.

use std::cell::OnceCell;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use sandbox::cloudflare::STALE_FOR;
use sandbox::request_log::{Line, RequestLog};

use crate::world::World;

/// How long a fault can have an effect: a request times out after two and a half minutes, and a hung watch is reopened later.
const FAULT_LASTS: SignedDuration = SignedDuration::from_mins(15);

/// The one-way trips from an edit to the last write that can miss it: a delayed watch event, a few requests, and the write.
const TRIPS: u32 = 16;

/// The clock error that the creating annotation tolerates.
const SKEW_MAX: SignedDuration = SignedDuration::from_mins(5);

/// The faults, latency and clock jumps of one cluster.
#[derive(Debug, Default)]
pub struct Disturbances {
    logs: Vec<RequestLog>,
    /// The requests that a fault hit. Most checks never ask, and copying a log is slow.
    faulted: OnceCell<Vec<Line>>,
    watch_hits: Vec<Timestamp>,
    jumps: Vec<(Timestamp, SignedDuration)>,
    /// The start and the end of each time in which no operator ran.
    stops: Vec<[Timestamp; 2]>,
    latency: Duration,
    /// How long a new object may be missing from Cloudflare's lists.
    lag: Duration,
}

impl Disturbances {
    pub fn of(world: &World) -> Self {
        Self {
            logs: vec![world.kubernetes.log().clone(), world.cloudflare.log().clone()],
            faulted: OnceCell::new(),
            watch_hits: world.kubernetes.faults().watch_hits(),
            jumps: world.jumps.clone(),
            stops: world.stops.clone(),
            latency: world.options().latency,
            lag: world.cloudflare.switches().lag.list_after_create,
        }
    }

    /// The requests whose fault can still have an effect at that time.
    fn recent(&self, at: Timestamp) -> impl Iterator<Item = &Line> {
        let lines = || self.logs.iter().flat_map(RequestLog::lines).filter(|it| it.fault.is_some()).collect();
        self.faulted.get_or_init(lines).iter().filter(move |line| lasts(line.at, at))
    }

    fn first_recent_fault(&self, at: Timestamp) -> Option<Timestamp> {
        let hits = self.watch_hits.iter().copied().filter(|hit| lasts(*hit, at));
        self.recent(at).map(|line| line.at).chain(hits).min()
    }

    /// Whether a fault can still hide an edit or delay a write.
    pub fn had_recent_fault(&self, at: Timestamp) -> bool {
        self.first_recent_fault(at).is_some()
    }

    /// The time from which a write may have missed edits in Kubernetes. A fault cannot hide an edit that came before it.
    pub fn edits_unseen_since(&self, write: Timestamp) -> Timestamp {
        self.first_recent_fault(write).unwrap_or(write) - self.latency * TRIPS
    }

    /// The time from which a write may have missed changes in either API. None if the reads before it were exact.
    pub fn unseen_since(&self, write: Timestamp) -> Option<Timestamp> {
        let delay = self.latency * TRIPS + self.lag;
        let stale = self.first_recent_fault(write).map(|at| at - STALE_FOR);
        stale.or((!delay.is_zero()).then_some(write)).map(|since| since - delay)
    }

    /// When the operator stopped, if it did not run at some time and has started since. Otherwise that time.
    pub(super) fn stopped_since(&self, at: Timestamp) -> Timestamp {
        self.stops.iter().find(|[stop, start]| (*stop..=*start).contains(&at)).map_or(at, |[stop, _]| *stop)
    }

    /// Whether the operator's clock was too wrong at some point between two times to compare it with Cloudflare's.
    pub fn clock_was_wrong(&self, from: Timestamp, to: Timestamp) -> bool {
        let error = |at| self.jumps.iter().filter(|it| it.0 <= at).map(|it| it.1).sum::<SignedDuration>();
        let jumps = self.jumps.iter().map(|it| it.0).filter(|at| (from..=to).contains(at));
        jumps.chain([from - Duration::from_millis(1)]).any(|at| error(at).abs() > SKEW_MAX)
    }
}

fn lasts(fault: Timestamp, at: Timestamp) -> bool {
    (at - FAULT_LASTS..=at).contains(&fault)
}
