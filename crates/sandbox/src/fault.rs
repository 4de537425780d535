//! Fault injection: the named faults (error statuses, timeouts, broken watches) and the rules that trigger them.
//!
//! This module selects which request gets which fault, and how often. Each simulated API applies the fault itself.

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};

use jiff::Timestamp;

/// A failure that can be injected into one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// 401; the request is not carried out.
    Unauthorized,
    /// 403; the request is not carried out.
    Forbidden,
    /// 403 with an HTML page, as from a firewall in front of the API; the request is not carried out.
    ForbiddenPage,
    /// 429 with `Retry-After`; the request is not carried out.
    TooManyRequests,
    /// 429 with an error page from the edge and without `Retry-After`; the request is not carried out.
    TooManyRequestsBare,
    /// 500; the request is not carried out.
    InternalError,
    /// 502 with an HTML body, as from a proxy; the request is not carried out.
    BadGateway,
    /// 503; the request is not carried out.
    Unavailable,
    /// 504, as from a proxy that timed out; the request is carried out.
    GatewayTimeout,
    /// 200 with an HTML page, as from a proxy that asks the user to sign in; the request is not carried out.
    Page,
    /// The request never arrives and is never answered: the client's own timeout ends it.
    TimeoutBeforeCommit,
    /// The request is carried out and never answered.
    TimeoutAfterCommit,
    /// Never answered, and carried out only after the next list of that collection.
    LateCommit,
    /// The connection breaks before the request is carried out.
    ResetBeforeCommit,
    /// The request is carried out, then the connection breaks.
    ResetAfterCommit,
    /// The response headers arrive at once, but the body never ends.
    SlowBody,
    /// The request is carried out, and the response body is truncated.
    CutBody,
    /// A read gets an earlier response to the same request, if there is one, as from a lagging server.
    StaleRead,
    /// Kubernetes: 409 Conflict on a write; the request is not carried out.
    WriteConflict,
    /// Kubernetes: a running watch ends without an error event.
    WatchCut,
    /// Kubernetes: a running watch stays open and delivers nothing more (half-open connection).
    WatchStale,
    /// Kubernetes: a running watch delays an event, and any that arrive in the meantime, by two seconds.
    WatchLate,
    /// Kubernetes: the next watch from an old version is answered 410 Expired.
    WatchGap,
}

impl Fault {
    /// Every fault, in the order in which error messages list them.
    pub const ALL: [Self; 23] = [
        Self::Unauthorized,
        Self::Forbidden,
        Self::ForbiddenPage,
        Self::TooManyRequests,
        Self::TooManyRequestsBare,
        Self::InternalError,
        Self::BadGateway,
        Self::Unavailable,
        Self::GatewayTimeout,
        Self::Page,
        Self::TimeoutBeforeCommit,
        Self::TimeoutAfterCommit,
        Self::LateCommit,
        Self::ResetBeforeCommit,
        Self::ResetAfterCommit,
        Self::SlowBody,
        Self::CutBody,
        Self::StaleRead,
        Self::WriteConflict,
        Self::WatchCut,
        Self::WatchStale,
        Self::WatchLate,
        Self::WatchGap,
    ];

    /// True for what only an API server of Kubernetes can do.
    #[must_use]
    pub const fn is_of_kubernetes(self) -> bool {
        matches!(
            self,
            Self::WriteConflict | Self::WatchCut | Self::WatchStale | Self::WatchLate | Self::WatchGap
        )
    }

    /// Whether it does anything to a request with this method; that of a watch is `WATCH`.
    #[must_use]
    pub fn meets(self, method: &str) -> bool {
        let (is_watch, is_read) = (method == "WATCH", matches!(method, "GET" | "WATCH"));
        match self {
            Self::WatchCut | Self::WatchStale | Self::WatchLate | Self::WatchGap => is_watch,
            Self::WriteConflict | Self::LateCommit => !is_read,
            Self::StaleRead => is_read && !is_watch,
            _ => true,
        }
    }

    /// The name that scenarios use.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unauthorized => "401",
            Self::Forbidden => "403",
            Self::ForbiddenPage => "403-page",
            Self::TooManyRequests => "429",
            Self::TooManyRequestsBare => "429-bare",
            Self::InternalError => "500",
            Self::BadGateway => "502",
            Self::Unavailable => "503",
            Self::GatewayTimeout => "504",
            Self::Page => "page",
            Self::TimeoutBeforeCommit => "timeout-before-commit",
            Self::TimeoutAfterCommit => "timeout-after-commit",
            Self::LateCommit => "late-commit",
            Self::ResetBeforeCommit => "reset-before-commit",
            Self::ResetAfterCommit => "reset-after-commit",
            Self::SlowBody => "slow-body",
            Self::CutBody => "cut-body",
            Self::StaleRead => "stale-read",
            Self::WriteConflict => "write-conflict",
            Self::WatchCut => "watch-cut",
            Self::WatchStale => "watch-stale",
            Self::WatchLate => "watch-late",
            Self::WatchGap => "watch-gap",
        }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A fault's name that is not one of [`Fault::ALL`].
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
#[error("unknown fault {name:?}; valid faults: {}", Fault::ALL.map(Fault::name).join(", "))]
pub struct UnknownFault {
    name: String,
}

impl FromStr for Fault {
    type Err = UnknownFault;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        Self::ALL
            .into_iter()
            .find(|fault| fault.name() == name)
            .ok_or_else(|| UnknownFault { name: name.to_owned() })
    }
}

/// Which requests an armed fault hits: all parts must match.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Target {
    /// `GET`, `POST`, …; absent: any.
    pub method: Option<String>,
    /// A part of the path; absent: any.
    pub path: Option<String>,
    /// Absent: reads and writes. `Some(true)`: only requests that change something.
    pub writes: Option<bool>,
}

impl Target {
    fn hits(&self, method: &str, path: &str) -> bool {
        let is_write = crate::request_log::is_write(method, path);
        // Scenarios that are older than ZoneSettings name only Zones with `zones`.
        let is_in_path =
            |part: &str| path.contains(part) && !(part.ends_with("zones") && path.contains("/zonesettings"));
        self.method.as_deref().is_none_or(|wanted| wanted == method)
            && self.path.as_deref().is_none_or(is_in_path)
            && self.writes.is_none_or(|writes| writes == is_write)
    }
}

/// Methods that are counted: more than HTTP has, since a client may make up others.
const METHODS_MAX: usize = 16;

/// Faults in running watches whose time is kept. A simulation has a few.
const WATCH_HITS_MAX: usize = 1_000;

#[derive(Debug)]
struct Armed {
    fault: Fault,
    target: Target,
    /// Matching requests that still pass before the fault begins.
    skip: u32,
    /// Matching requests that are hit after that.
    times: u32,
}

#[derive(Debug, Default)]
struct Inner {
    armed: VecDeque<Armed>,
    /// Requests that asked, by method.
    asked: BTreeMap<String, u32>,
    /// Requests to which each fault did something.
    hits: BTreeMap<Fault, u32>,
    watch_hits: Vec<Timestamp>,
}

/// The faults that are armed on one world. Clones share one list.
#[derive(Clone, Debug, Default)]
pub struct Faults(Arc<Mutex<Inner>>);

impl Faults {
    /// Arms `fault` for the `times` matching requests after the first `skip`.
    pub fn arm(&self, fault: Fault, target: Target, skip: u32, times: u32) {
        self.lock().armed.push_back(Armed { fault, target, skip, times });
    }

    /// Disarms everything.
    pub fn clear(&self) {
        self.lock().armed.clear();
    }

    /// True when nothing is armed.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.lock().armed.is_empty()
    }

    /// How many requests with this method could have been hit so far: every request, and every event of a watch.
    #[must_use]
    pub fn asked(&self, method: &str) -> u32 {
        self.lock().asked.get(method).copied().unwrap_or(0)
    }

    /// To how many requests this fault did something so far. What is armed may be used up by one to which it means nothing.
    #[must_use]
    pub fn hits(&self, fault: Fault) -> u32 {
        self.lock().hits.get(&fault).copied().unwrap_or(0)
    }

    /// Notes that this fault did something to a request.
    pub(crate) fn has_hit(&self, fault: Fault) {
        *self.lock().hits.entry(fault).or_default() += 1;
    }

    /// The times at which a fault hit a running watch. The request log does not show these.
    #[must_use]
    pub fn watch_hits(&self) -> Vec<Timestamp> {
        self.lock().watch_hits.clone()
    }

    pub(crate) fn has_hit_watch(&self, fault: Fault, at: Timestamp) {
        self.has_hit(fault);
        let times = &mut self.lock().watch_hits;
        times.extend((times.len() < WATCH_HITS_MAX).then_some(at));
    }

    /// The fault that is to hit this request, if any; it is used up by the answer. A watch asks with method `WATCH`.
    #[must_use]
    pub fn take(&self, method: &str, path: &str) -> Option<Fault> {
        let mut inner = self.lock();
        let Inner { armed, asked, .. } = &mut *inner;
        if asked.len() < METHODS_MAX || asked.contains_key(method) {
            *asked.entry(method.to_owned()).or_default() += 1;
        }
        let position = armed.iter_mut().position(|candidate| {
            if !candidate.target.hits(method, path) {
                return false;
            }
            if candidate.skip > 0 {
                candidate.skip -= 1;
                return false;
            }
            true
        })?;
        let hit = armed.get_mut(position)?;
        hit.times = hit.times.saturating_sub(1);
        let fault = hit.fault;
        if hit.times == 0 {
            armed.remove(position);
        }
        Some(fault)
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Inner> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// What a client sees when a connection breaks.
#[derive(Debug, thiserror::Error, Clone, Copy, PartialEq, Eq)]
#[error("connection reset by peer")]
pub struct ConnectionReset;
