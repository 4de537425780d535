//! The Cloudflare API client: adds the token, applies rate limits and timeouts, and parses the response envelope.
//!
//! Each token has a request budget, a client-side rate limit that is shared by all reconciles. While Cloudflare blocks a
//! token for long, its requests fail with that 429 unsent. The client repeats a request only if Cloudflare may have refused
//! its API version; otherwise the engine decides whether that is safe.

pub mod budgets;
mod recent_writes;
pub mod transport;

use std::borrow::Cow;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use cf_api::budget::{Class, Decision};
use cf_api::envelope::{self, ApiResponse, ListResponse, RateLimit};
use cf_api::error::{self, ApiError, TransportFailure};
use cf_api::page::Pages;
use cf_api::request::Request;
use cf_api::token::Secret;
use cf_api::version::{self, Negotiation};
use http::HeaderMap;
use http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE, HeaderValue, USER_AGENT};
use jiff::{RoundMode, Timestamp, TimestampRound, Unit};
use kinds::table::Paging;
use model::limits::SILENT_WAIT_MAX;
use model::{CredId, received};
use tokio::time::Instant;
use tower::ServiceExt;

use self::budgets::{Budgets, Token, lock};
use self::recent_writes::RecentWrites;
use self::transport::{Transport, TransportError};
use crate::clock::Clock;
use crate::credentials::entropy::Entropy;
use crate::leader::Lease;
use crate::telemetry::error_chain::ErrorChain;
use crate::telemetry::metrics::{Deferral, Metrics};
use crate::timings::deadline::ReconcileTimer;

/// The `User-Agent` header, for Cloudflare and Kubernetes.
pub const AGENT: &str = concat!("kflare/", env!("CARGO_PKG_VERSION"));

/// An error from a Cloudflare request.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum CallError {
    /// Cloudflare returned an error.
    #[error("Cloudflare rejected the request")]
    Api(#[source] ApiError),
    /// There was no response. The cause indicates whether the request may have taken effect.
    #[error("no response from Cloudflare")]
    NoAnswer(#[from] TransportFailure),
}

/// The priority, deadlines and metric labels of a request.
#[derive(Clone, Copy)]
pub struct CallOptions<'p> {
    /// The budget class that the request is charged to.
    pub class: Class,
    /// The reconcile's timer, which is paused while the request waits for budget.
    pub time: &'p ReconcileTimer,
    /// The latest time at which to send the request. After it, the creating annotation would not prove that kflare
    /// created the object.
    pub send_by: Option<Timestamp>,
    /// Returns the reason not to send the request after all. It is asked last, after any wait for the budget.
    pub veto: &'p (dyn Fn() -> Option<TransportFailure> + Sync),
    /// The kind or projection that the request is made for.
    pub controller: &'static str,
    /// Where the request's token is stored.
    pub cred: &'p CredId,
}

/// The Cloudflare API client, shared by all reconciles.
pub struct Cloudflare {
    transport: Transport,
    clock: Clock,
    metrics: Arc<Metrics>,
    request_timeout: Duration,
    lease: Lease,
    entropy: Entropy,
    budgets: Arc<Budgets>,
    is_read_only: bool,
    silent_wait_max: Duration,
    writes: Mutex<RecentWrites>,
    version: Negotiation,
}

impl Cloudflare {
    /// Creates a client that uses `transport`, with fresh request budgets.
    #[must_use]
    pub fn new(
        transport: Transport,
        clock: Clock,
        metrics: Arc<Metrics>,
        request_timeout: Duration,
        lease: Lease,
    ) -> Self {
        let (entropy, budgets) = (Entropy::default(), Arc::default());
        Self {
            transport,
            clock,
            metrics,
            request_timeout,
            lease,
            entropy,
            budgets,
            is_read_only: false,
            silent_wait_max: SILENT_WAIT_MAX,
            writes: Mutex::default(),
            version: Negotiation::default(),
        }
    }

    /// Replaces the request budgets with ones that other clients share.
    #[must_use]
    pub fn with_budgets(self, budgets: Arc<Budgets>) -> Self {
        Self { budgets, ..self }
    }

    /// Makes the client refuse every write. It backs up the engines, which plan none under `--observe-only`.
    #[must_use]
    pub fn read_only(self, is_read_only: bool) -> Self {
        Self { is_read_only, ..self }
    }

    /// Makes every request fail at once while Cloudflare blocks its token.
    #[must_use]
    pub fn impatient(self) -> Self {
        Self { silent_wait_max: Duration::ZERO, ..self }
    }

    /// Replaces the source of the random secrets that are generated when a request is sent.
    #[must_use]
    pub fn with_entropy(mut self, entropy: Entropy) -> Self {
        self.entropy = entropy;
        self
    }

    /// The number of writes that have ended so far.
    pub(crate) fn writes(&self) -> u64 {
        lock(&self.writes).count()
    }

    /// Whether a write after the first `known` ones may have changed what a read returns.
    pub(crate) fn may_have_changed(&self, read: &Request, known: u64) -> bool {
        lock(&self.writes).may_have_changed(read, known)
    }

    /// Sends one request, waiting first until the token's budget allows it.
    pub async fn call(
        &self,
        secret: &Secret,
        request: &Request,
        terms: CallOptions<'_>,
    ) -> Result<ApiResponse, CallError> {
        let parse = |status, headers: &_, body: &_, now| {
            envelope::parse_only(request.needed, status, headers, body, now)
        };
        self.exchange(secret, request, terms, parse).await
    }

    /// Like [`Self::call`], for a request that returns a list or one page of a list.
    pub async fn list(
        &self,
        secret: &Secret,
        request: &Request,
        terms: CallOptions<'_>,
    ) -> Result<ListResponse, CallError> {
        self.exchange(secret, request, terms, envelope::parse_list).await
    }

    /// Sends a request with the API version, and again without it if that may be why Cloudflare refused.
    pub(crate) async fn exchange<T>(
        &self,
        secret: &Secret,
        request: &Request,
        terms: CallOptions<'_>,
        parse: impl Fn(u16, &HeaderMap, &[u8], Timestamp) -> Result<T, ApiError>,
    ) -> Result<T, CallError> {
        let mut doubted: Option<Box<ApiError>> = None;
        loop {
            let names_version = doubted.is_none() && self.version.is_named();
            let result = self.attempt(secret, request, names_version, terms, &parse).await;
            match (&result, doubted) {
                (Err(CallError::Api(error)), _) if names_version && self.version.doubts(error) => {
                    doubted = Some(Box::new(error.clone()));
                    continue;
                }
                (Ok(_), None) if names_version => self.version.accept(),
                (Err(CallError::Api(second)), Some(first))
                    if second.errors == first.errors || second.status >= 429 => {}
                (Ok(_) | Err(CallError::Api(_)), Some(error)) => {
                    tracing::warn!(%error, "Cloudflare refuses the API version {}, so kflare names none", version::VERSION);
                    self.version.refuse();
                }
                _ => {}
            }
            return result;
        }
    }

    async fn attempt<T>(
        &self,
        secret: &Secret,
        request: &Request,
        names_version: bool,
        terms: CallOptions<'_>,
        parse: impl Fn(u16, &HeaderMap, &[u8], Timestamp) -> Result<T, ApiError>,
    ) -> Result<T, CallError> {
        let message = self.message(secret, request).filter(|_| !(self.is_read_only && request.is_write()));
        let mut message = message.ok_or(CallError::NoAnswer(TransportFailure::Malformed))?;
        if names_version {
            message.headers_mut().insert(version::HEADER, HeaderValue::from_static(version::VERSION));
        }
        let token = self.budgets.token(secret, terms.cred);
        self.metrics.rate_limit.uses(terms.cred, &token.budget, self.budgets.began);
        let _place = self.acquire_slot_and_budget(&token, terms).await?;
        if !self.lease.may_send() {
            return Err(CallError::NoAnswer(TransportFailure::NotLeader));
        }
        let sent = Instant::now();
        let exchange = self.transport.clone().oneshot(message);
        let answer = tokio::select! {
            biased;
            answer = tokio::time::timeout(self.request_timeout, exchange) => {
                answer.unwrap_or_else(|_| Err(TransportError::new(TransportFailure::Timeout)))
            }
            () = terms.time.over() => Err(TransportError::new(TransportFailure::Cancelled)),
        };
        if request.is_write() {
            lock(&self.writes).add(request);
        }
        let status = answer.as_ref().map_or(0, |response| response.status().as_u16());
        self.metrics.called(terms.controller, request.method.as_str(), request.route, status, sent.elapsed());
        let response = answer.map_err(|error| {
            let (method, route) = (request.method.as_str(), request.route);
            tracing::warn!(method, route, error = %ErrorChain(&error), "no response from Cloudflare");
            CallError::NoAnswer(error.cause)
        })?;
        let read = |body: &[u8]| parse(status, response.headers(), body, (self.clock)());
        let rewritten =
            (status / 100 == 2).then(|| received::rewritten(request.route, response.body())).flatten();
        let mut parsed = match read(rewritten.as_deref().unwrap_or(response.body())) {
            // Error messages are shown to users, and a proxy may echo the Authorization header in them. Parse the error
            // again with all secrets removed, and drop the body if that fails.
            Err(error) => Err(match without_secrets(secret, request, response.body()) {
                Some(body) => read(&body).err().or_else(|| read(&[]).err()).unwrap_or(error),
                None => error,
            }),
            read => read,
        };
        let ratelimit = RateLimit::from_headers(response.headers());
        self.record_rate_limit(&token, terms.cred, ratelimit, parsed.as_mut().err());
        log_request(request, status, sent.elapsed(), parsed.as_ref().err());
        parsed.map_err(CallError::Api)
    }

    fn message(&self, secret: &Secret, request: &Request) -> Option<http::Request<Bytes>> {
        let mut message = http::Request::builder()
            .method(http::Method::from(request.method))
            .uri(request.uri())
            .header(AUTHORIZATION, secret.header_value())
            .header(ACCEPT, HeaderValue::from_static("application/json"))
            .header(USER_AGENT, HeaderValue::from_static(AGENT));
        for (name, value) in &request.headers {
            message = message.header(*name, value);
        }
        let body = match (&request.body, &request.form) {
            (Some(body), Some(form)) => {
                let (content_type, encoded) = form.encode(body)?;
                message = message.header(CONTENT_TYPE, content_type);
                encoded.into()
            }
            (Some(body), None) => {
                let mut body = Cow::Borrowed(body);
                if let Some(pointer) = request.generated {
                    *body.to_mut().pointer_mut(pointer)? = self.entropy.secret()?;
                }
                message = message.header(CONTENT_TYPE, HeaderValue::from_static("application/json"));
                serde_json::to_vec(body.as_ref()).ok()?.into()
            }
            (None, _) if let Some(text) = &request.encoded => {
                message = message.header(CONTENT_TYPE, HeaderValue::from_static("application/json"));
                Bytes::copy_from_slice(text.as_bytes())
            }
            (None, _) => Bytes::new(),
        };
        message.body(body).ok()
    }

    /// Waits for a concurrency slot and for budget. The slot is acquired first, so that a request is sent as soon as it
    /// is charged. It is released while waiting for budget, so that a throttled drift check does not delay a user's
    /// edit.
    async fn acquire_slot_and_budget<'t>(
        &self,
        token: &'t Token,
        terms: CallOptions<'_>,
    ) -> Result<tokio::sync::SemaphorePermit<'t>, CallError> {
        let began = Instant::now();
        // Also track the deadline on the monotonic clock, so that setting the wall clock back cannot extend it.
        let deadline = terms.send_by.map(|send_by| {
            let left = send_by.duration_since((self.clock)());
            began + Duration::try_from(left).unwrap_or_default()
        });
        let is_late = || {
            deadline.is_some_and(|deadline| Instant::now() >= deadline)
                || terms.send_by.is_some_and(|send_by| (self.clock)() >= send_by)
        };
        let (mut throttled, mut class) = (false, terms.class);
        loop {
            let place = tokio::select! {
                biased;
                () = sleep_until_deadline(deadline) => return Err(TransportFailure::BudgetExhausted.into()),
                () = terms.time.over() => return Err(TransportFailure::OutOfTime.into()),
                place = token.in_flight.acquire() => place.map_err(|_| TransportFailure::OutOfTime)?,
            };
            // This takes milliseconds, so the slot is kept. Otherwise each request would wake all that wait, only to let one pass.
            self.budgets.wait_for_pace().await;
            // There is no further wait between these checks and sending the request.
            if let Some(cause) = (terms.veto)() {
                return Err(cause.into());
            }
            if is_late() {
                return Err(TransportFailure::BudgetExhausted.into());
            }
            match self.budgets.try_charge(token, class) {
                Decision::Go => {
                    if throttled {
                        self.metrics.throttled(began.elapsed());
                    }
                    return Ok(place);
                }
                Decision::WaitUntil(at) => {
                    drop(place);
                    if !std::mem::replace(&mut throttled, true) {
                        self.count_deferral(token, terms);
                    }
                    if let Some(error) = self.long_block(token) {
                        return Err(CallError::Api(error));
                    }
                    // Sleep at least a millisecond, tokio's timer resolution, to avoid a busy loop.
                    let at = (self.budgets.began + at).max(Instant::now() + Duration::from_millis(1));
                    // Pause the reconcile timer only here. Waiting for a slot counts towards the timeout, which bounds
                    // it.
                    class = terms
                        .time
                        .wait_for_budget(class, deadline.map_or(at, |deadline| at.min(deadline)))
                        .await;
                }
            }
        }
    }

    /// Returns the 429 that blocks the token, unless it ends soon.
    fn long_block(&self, token: &Token) -> Option<ApiError> {
        let left = lock(&token.budget).blocked_for(self.budgets.began.elapsed());
        let error = lock(&token.blocked_by).clone().filter(|_| left > self.silent_wait_max)?;
        Some(ApiError { retry_after: Some(left), ..error })
    }

    fn count_deferral(&self, token: &Token, terms: CallOptions<'_>) {
        let is_held = lock(&token.budget).is_held(terms.class, self.budgets.began.elapsed());
        self.metrics.rate_limit.deferred(terms.cred, if is_held { Deferral::Hold } else { Deferral::Budget });
    }

    fn record_rate_limit(
        &self,
        token: &Token,
        cred: &CredId,
        ratelimit: Option<RateLimit>,
        error: Option<&mut ApiError>,
    ) {
        let now = self.budgets.began.elapsed();
        let mut budget = lock(&token.budget);
        budget.answered(ratelimit, now);
        if let Some(error) = error.filter(|error| error.class() == error::Class::RateLimited) {
            if error.blocks_token() {
                budget.too_many(error.retry_after, now);
                let left = budget.blocked_for(now);
                let rounding = TimestampRound::new().smallest(Unit::Second).mode(RoundMode::Ceil);
                error.blocked_until =
                    (self.clock)().checked_add(left).and_then(|end| end.round(rounding)).ok().map(Box::new);
                error.retry_after = Some(left);
                *lock(&token.blocked_by) = Some(error.clone());
            }
            // A scrape locks the metrics first and the budget second.
            drop(budget);
            self.metrics.rate_limit.rate_limited(cred);
        }
    }
}

/// Starts reading a list in the way that its endpoint divides it.
pub(crate) fn pages(request: Request, paging: Paging) -> Pages {
    match paging {
        Paging::Pages(size) => Pages::new(request, size),
        Paging::Cursor(size) => Pages::cursor(request.query("per_page", size.to_string())),
        // A response without a cursor is the last page.
        Paging::Single => Pages::cursor(request),
        Paging::First => Pages::first_only(request),
    }
}

/// Returns an error response without the token and the request's secret values, or `None` if it has none of them.
fn without_secrets(token: &Secret, request: &Request, body: &[u8]) -> Option<Vec<u8>> {
    let erased = token.erased_from(body);
    match &request.form {
        Some(form) => Some(form.erased_from(erased.as_deref().unwrap_or(body))),
        None => erased,
    }
}

/// Completes at `deadline`, or never if there is none.
async fn sleep_until_deadline(deadline: Option<Instant>) {
    match deadline {
        Some(deadline) => tokio::time::sleep_until(deadline).await,
        None => std::future::pending().await,
    }
}

/// Logs a request: failures as warnings, writes at info level and reads at debug level. A condition has only
/// Cloudflare's message and code, so the log adds the method and route.
fn log_request(request: &Request, status: u16, took: Duration, error: Option<&ApiError>) {
    let (method, route) = (request.method.as_str(), request.route);
    let millis = u64::try_from(took.as_millis()).unwrap_or(u64::MAX);
    // "Not found" is a normal result for many reads, and an older account token is first tried as a user's.
    let is_normal = |error: &&ApiError| match error.class() {
        error::Class::NotFound => !request.is_write(),
        error::Class::Unauthorized => route.starts_with("/user/"),
        _ => false,
    };
    if let Some(error) = error.filter(|error| !is_normal(error)) {
        let ray = error.ray.as_deref();
        tracing::warn!(method, route, status, millis, ray, %error, "Cloudflare rejected the request");
    } else if request.is_write() {
        tracing::debug!(method, route, status, millis, "sent a write request to Cloudflare");
    } else {
        tracing::debug!(method, route, status, millis, "sent a read request to Cloudflare");
    }
}

#[cfg(test)]
mod tests;
