//! Middleware between the operator and the simulated APIs. It counts writes, adds latency, and simulates a crash by
//! disconnecting the operator at a chosen write. API faults are injected by the sandbox, not here.

use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll};
use std::time::Duration;

use futures::{FutureExt, StreamExt};
use http::Request;
use http_body_util::{BodyExt, BodyStream, StreamBody};
use sandbox::request_log;
use sandbox::serve::ResponseBody;
use tokio::sync::Notify;
use tower::Service;

use crate::random::Random;

/// How many ways an event may take: it goes through etcd's watch and the API server's cache before it is sent.
const EVENT_WAYS: u32 = 3;

/// Events that wait travel together, or their ways would add up; more than these rarely wait.
const EVENTS_TOGETHER: usize = 64;

/// One of the two APIs that the operator calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    /// The Kubernetes API.
    Kubernetes,
    /// The Cloudflare API.
    Cloudflare,
}

/// Whether the operator crashes before or after the chosen write is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CrashSide {
    /// It never arrives.
    Before,
    /// It is carried out, and nobody hears of it.
    After,
}

/// The write at which the operator is killed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CrashPoint {
    /// Counted from 1, the next write.
    pub write: u64,
    /// Whose writes count; absent: those to both.
    pub whose: Option<Side>,
    /// Before or after it is carried out.
    pub side: CrashSide,
}

/// The number of writes that the operator made to each API, excluding Lease updates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Writes {
    /// To Kubernetes.
    pub kubernetes: u64,
    /// To Cloudflare.
    pub cloudflare: u64,
}

impl Writes {
    /// To both.
    #[must_use]
    pub const fn total(self) -> u64 {
        self.kubernetes + self.cloudflare
    }

    /// Those of both counts.
    #[must_use]
    pub const fn plus(self, other: Self) -> Self {
        Self {
            kubernetes: self.kubernetes + other.kubernetes,
            cloudflare: self.cloudflare + other.cloudflare,
        }
    }

    /// Those to one side, or to both.
    #[must_use]
    pub const fn of(self, whose: Option<Side>) -> u64 {
        match whose {
            None => self.total(),
            Some(Side::Kubernetes) => self.kubernetes,
            Some(Side::Cloudflare) => self.cloudflare,
        }
    }

    /// Those since an earlier count.
    #[must_use]
    pub const fn since(self, earlier: Self) -> Self {
        Self {
            kubernetes: self.kubernetes - earlier.kubernetes,
            cloudflare: self.cloudflare - earlier.cloudflare,
        }
    }
}

#[derive(Debug, Default)]
struct Inner {
    writes: Writes,
    /// The number of the write, counted over all, at which the gate closes.
    armed: Option<CrashPoint>,
    closed: bool,
    /// The longest way of a request or an answer, and what draws each.
    latency: Duration,
    random: Random,
}

/// Runs after each write to Cloudflare, with the write's method and path.
pub(crate) type OnWrite = Box<dyn FnMut(&str) + Send>;

/// Holds each [`OnWrite`] of a cluster, across the restarts of its operator. Clones share them.
#[derive(Clone, Default)]
pub struct WriteHook(Arc<Mutex<Hooks>>);

#[derive(Default)]
struct Hooks {
    current: Option<OnWrite>,
    lasting: Vec<OnWrite>,
}

impl WriteHook {
    /// Replaces the hook that was set last.
    pub(crate) fn set(&self, hook: Option<OnWrite>) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).current = hook;
    }

    /// Adds a hook that stays.
    pub fn add(&self, hook: OnWrite) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).lasting.push(hook);
    }

    fn run(&self, write: &str) {
        let Hooks { current, lasting } = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        for hook in current.iter_mut().chain(lasting) {
            hook(write);
        }
    }
}

impl std::fmt::Debug for WriteHook {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("WriteHook")
    }
}

/// Counts, delays and cuts off the requests of one operator replica. Clones share their state.
#[derive(Clone, Debug, Default)]
pub struct Gate {
    inner: Arc<Mutex<Inner>>,
    fell: Arc<Notify>,
    hook: WriteHook,
}

enum Passage {
    Open,
    /// The last request that passes.
    Last,
    Closed,
}

impl Gate {
    /// A gate behind which each request, and each answer, is on its way for up to `latency`.
    #[must_use]
    pub fn with_latency(latency: Duration, seed: u64) -> Self {
        let inner = Inner { latency, random: Random::new(seed), ..Inner::default() };
        Self { inner: Arc::new(Mutex::new(inner)), ..Self::default() }
    }

    pub(super) fn with_hook(self, hook: WriteHook) -> Self {
        Self { hook, ..self }
    }

    /// Cuts the operator off: what it sends from now on is never answered.
    pub fn close(&self) {
        self.lock().closed = true;
    }

    /// True after [`Gate::close`] or an armed write.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.lock().closed
    }

    /// Closes at a write.
    pub fn arm(&self, point: CrashPoint) {
        let mut inner = self.lock();
        let write = inner.writes.of(point.whose) + point.write;
        inner.armed = Some(CrashPoint { write, ..point });
    }

    /// Forgets the armed write.
    pub fn disarm(&self) {
        self.lock().armed = None;
    }

    /// The writes so far.
    #[must_use]
    pub fn writes(&self) -> Writes {
        self.lock().writes
    }

    /// Ends when an armed write closes the gate.
    pub async fn fallen(&self) {
        self.fell.notified().await;
    }

    /// A service behind the gate.
    pub fn before<S>(&self, side: Side, service: S) -> Gated<S> {
        Gated { gate: self.clone(), side, service }
    }

    /// A body each part of which has a way of its own, so that the events of watches overtake answers and each other.
    pub(super) fn trickle(&self, body: ResponseBody) -> ResponseBody {
        let (gate, latency) = (self.clone(), self.lock().latency);
        if latency.is_zero() {
            return body;
        }
        let mut is_first = true;
        let parts = BodyStream::new(body).ready_chunks(EVENTS_TOGETHER).then(move |parts| {
            // The first comes with the answer.
            let most = if std::mem::take(&mut is_first) { Duration::ZERO } else { latency * EVENT_WAYS };
            tokio::time::sleep(gate.lock().random.up_to(most)).map(|()| futures::stream::iter(parts))
        });
        StreamBody::new(parts.flatten()).boxed_unsync()
    }

    fn enter(&self, side: Side, is_write: bool) -> Passage {
        let mut inner = self.lock();
        if inner.closed {
            return Passage::Closed;
        }
        if !is_write {
            return Passage::Open;
        }
        match side {
            Side::Kubernetes => inner.writes.kubernetes += 1,
            Side::Cloudflare => inner.writes.cloudflare += 1,
        }
        let is_reached = |point: &CrashPoint| {
            point.whose.is_none_or(|whose| whose == side) && point.write <= inner.writes.of(point.whose)
        };
        let Some(point) = inner.armed.filter(is_reached) else { return Passage::Open };
        inner.armed = None;
        inner.closed = true;
        self.fell.notify_one();
        match point.side {
            CrashSide::Before => Passage::Closed,
            CrashSide::After => Passage::Last,
        }
    }

    /// How long the next request takes there, and its answer back; nothing where ways take no time.
    fn ways(&self) -> Option<[Duration; 2]> {
        let Inner { latency, random, .. } = &mut *self.lock();
        (!latency.is_zero()).then(|| [random.up_to(*latency), random.up_to(*latency)])
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A service whose requests go through a [`Gate`].
#[derive(Clone, Debug)]
pub struct Gated<S> {
    gate: Gate,
    side: Side,
    service: S,
}

impl<S, B> Service<Request<B>> for Gated<S>
where
    S: Service<Request<B>>,
    S::Future: Send + 'static,
    S::Response: Send + 'static,
    S::Error: Send + 'static,
{
    type Response = S::Response;
    type Error = S::Error;
    type Future = Pin<Box<dyn Future<Output = Result<S::Response, S::Error>> + Send>>;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.service.poll_ready(cx)
    }

    fn call(&mut self, request: Request<B>) -> Self::Future {
        let is_lease = request.uri().path().contains("/leases");
        let is_write = request_log::is_write(request.method().as_str(), request.uri().path()) && !is_lease;
        match self.gate.enter(self.side, is_write) {
            Passage::Open => {
                let is_watched = is_write && self.side == Side::Cloudflare;
                let write = is_watched.then(|| {
                    (self.gate.hook.clone(), format!("{} {}", request.method(), request.uri().path()))
                });
                let carried_out = self.service.call(request).inspect(move |_| {
                    if let Some((hook, write)) = write {
                        hook.run(&write);
                    }
                });
                let Some([there, back]) = self.gate.ways() else { return Box::pin(carried_out) };
                Box::pin(async move {
                    tokio::time::sleep(there).await;
                    let answer = carried_out.await;
                    tokio::time::sleep(back).await;
                    answer
                })
            }
            Passage::Closed => Box::pin(std::future::pending()),
            Passage::Last => {
                let mut carried_out = Box::pin(self.service.call(request));
                Box::pin(async move {
                    // Both worlds carry a request out when they are first polled. Its answer is lost: a fault may
                    // even keep it from ever coming.
                    let _ = futures::poll!(carried_out.as_mut());
                    std::future::pending().await
                })
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use http::Method;
    use std::convert::Infallible;
    use std::sync::atomic::{AtomicU64, Ordering};

    use futures::FutureExt;

    use super::*;

    #[derive(Clone, Default)]
    struct Counter(Arc<AtomicU64>);

    impl Service<Request<()>> for Counter {
        type Response = u64;
        type Error = Infallible;
        type Future = std::future::Ready<Result<u64, Infallible>>;

        fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
            Poll::Ready(Ok(()))
        }

        fn call(&mut self, _: Request<()>) -> Self::Future {
            std::future::ready(Ok(self.0.fetch_add(1, Ordering::Relaxed) + 1))
        }
    }

    fn send(gated: &mut Gated<Counter>, method: Method, path: &str) -> Option<u64> {
        let request = Request::builder().method(method).uri(path).body(()).unwrap();
        gated.call(request).now_or_never().map(Result::unwrap)
    }

    fn crash(side: CrashSide, whose: Option<Side>) -> (u64, Writes) {
        let (gate, counter) = (Gate::default(), Counter::default());
        let mut kubernetes = gate.before(Side::Kubernetes, counter.clone());
        let mut gated = gate.before(Side::Cloudflare, counter.clone());
        gate.arm(CrashPoint { write: 2, whose, side });
        assert_eq!(send(&mut gated, Method::POST, "/a"), Some(1));
        assert_eq!(send(&mut gated, Method::GET, "/a"), Some(2));
        assert_eq!(send(&mut gated, Method::POST, "/apis/x/leases/y"), Some(3));
        if whose.is_some() {
            assert_eq!(send(&mut kubernetes, Method::PATCH, "/apis/x"), Some(4));
        }
        assert_eq!(send(&mut gated, Method::POST, "/a"), None);
        assert_eq!(send(&mut gated, Method::GET, "/a"), None);
        (counter.0.load(Ordering::Relaxed), gate.writes())
    }

    #[test]
    fn the_armed_write_is_the_last_and_is_carried_out_or_not() {
        let writes = Writes { kubernetes: 0, cloudflare: 2 };
        assert_eq!(crash(CrashSide::Before, None), (3, writes));
        assert_eq!(crash(CrashSide::After, None), (4, writes));
        let writes = Writes { kubernetes: 1, ..writes };
        assert_eq!(crash(CrashSide::Before, Some(Side::Cloudflare)), (4, writes));
        assert_eq!(crash(CrashSide::After, Some(Side::Cloudflare)), (5, writes));
    }
}
