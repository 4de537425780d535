//! Keeps one request budget for each API token, at the limit that the flag or the token's accounts set.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use cf_api::budget::{Budget, Class, Decision};
use cf_api::error::ApiError;
use cf_api::ip_limit::IpRateLimiter;
use cf_api::limits::OWN_LIMIT;
use cf_api::token::{Fingerprint, Secret};
use kinds::Resource;
use model::CredId;
use tokio::sync::Semaphore;
use tokio::time::Instant;

use crate::limits::{MAX_CONCURRENT_CALLS, TOKEN_IDLE_EXPIRY};

/// The request budgets of a process. A limit is a number of calls in five minutes, and 0 is none.
#[derive(Debug)]
pub struct Budgets {
    pub(super) began: Instant,
    default_limit: u64,
    /// The lowest limit among the accounts that read their token from each Secret key.
    limits: Mutex<BTreeMap<CredId, u64>>,
    pub(super) tokens: Mutex<BTreeMap<Fingerprint, Arc<Token>>>,
    pace: Mutex<IpRateLimiter>,
}

#[derive(Debug)]
pub(super) struct Token {
    pub(super) budget: Arc<Mutex<Budget>>,
    pub(super) in_flight: Semaphore,
    /// The last 429 that has blocked the token.
    pub(super) blocked_by: Mutex<Option<ApiError>>,
    used: Mutex<Instant>,
    /// The Secret keys that the token has been read from.
    creds: Mutex<BTreeSet<CredId>>,
}

impl Default for Budgets {
    fn default() -> Self {
        Self::new(OWN_LIMIT)
    }
}

impl Budgets {
    /// Creates fresh budgets, with this limit for tokens whose accounts set none.
    #[must_use]
    pub fn new(default_limit: u64) -> Self {
        let (limits, tokens, pace) = Default::default();
        Self { began: Instant::now(), default_limit, limits, tokens, pace }
    }

    /// Takes the limits from the accounts, each given with the place of its token.
    pub(crate) fn set_accounts(&self, accounts: &[(Resource, CredId)]) {
        let mut limits = BTreeMap::new();
        for (account, cred) in accounts {
            let limit =
                account.spec["rateLimit"]["requestsPerFiveMinutes"].as_u64().unwrap_or(self.default_limit);
            limits.entry(cred.clone()).and_modify(|other| *other = lower(*other, limit)).or_insert(limit);
        }
        *lock(&self.limits) = limits;
        lock(&self.tokens).values().for_each(|token| self.apply_limit(token));
    }

    /// Returns the limit for the token in one Secret key.
    pub(crate) fn limit_of(&self, cred: &CredId) -> u64 {
        lock(&self.limits).get(cred).copied().unwrap_or(self.default_limit)
    }

    fn apply_limit(&self, token: &Token) {
        let limit = lock(&token.creds).iter().map(|cred| self.limit_of(cred)).reduce(lower);
        lock(&token.budget).set_limit(limit.unwrap_or(self.default_limit));
    }

    /// Returns the state of a token that is about to be used.
    pub(super) fn token(&self, secret: &Secret, cred: &CredId) -> Arc<Token> {
        let (now, fingerprint, mut tokens) = (Instant::now(), secret.fingerprint(), lock(&self.tokens));
        if !tokens.contains_key(&fingerprint) {
            tokens.retain(|_, token| {
                Arc::strong_count(token) > 1 || now - *lock(&token.used) < TOKEN_IDLE_EXPIRY
            });
        }
        let token = tokens.entry(fingerprint).or_insert_with(|| {
            Arc::new(Token {
                budget: Arc::new(Mutex::new(Budget::new(self.began.elapsed()))),
                in_flight: Semaphore::new(MAX_CONCURRENT_CALLS),
                blocked_by: Mutex::default(),
                used: Mutex::new(now),
                creds: Mutex::default(),
            })
        });
        *lock(&token.used) = now;
        let is_new = lock(&token.creds).insert(cred.clone());
        if is_new {
            self.apply_limit(token);
        }
        Arc::clone(token)
    }

    /// Waits until the per-IP rate limit allows a request.
    pub(super) async fn wait_for_pace(&self) {
        loop {
            let Some(at) = lock(&self.pace).wait_until(self.began.elapsed()) else { return };
            tokio::time::sleep_until(self.began + at).await;
        }
    }

    /// Checks the per-IP rate limit and the token's budget. If both allow the request, charges it to both.
    pub(super) fn try_charge(&self, token: &Token, class: Class) -> Decision {
        let now = self.began.elapsed();
        let mut pace = lock(&self.pace);
        if let Some(at) = pace.wait_until(now) {
            return Decision::WaitUntil(at);
        }
        let decision = lock(&token.budget).ask(class, now);
        if decision == Decision::Go {
            pace.went(now);
        }
        decision
    }
}

fn lower(one: u64, other: u64) -> u64 {
    if one == 0 || other == 0 { one.max(other) } else { one.min(other) }
}

/// Locks a mutex, ignoring poisoning. The reconcile that panicked reports the bug, and the counters remain usable.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
