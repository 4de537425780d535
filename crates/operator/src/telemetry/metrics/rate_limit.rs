//! Rate limit metrics: the remaining request budget, 429 responses and delayed requests.
//!
//! They are recorded for the Secret key that holds a token, so they survive its rotation, and exported for each
//! CloudflareAccount that references that key. No label is derived from the token.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use cf_api::budget::Budget;
use model::CredId;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use tokio::time::Instant;

use super::gauge_value;
use crate::credentials::flag_token;
use crate::limits::TOKEN_IDLE_EXPIRY;

/// The `account` label of the token that is given as a flag. No CloudflareAccount can have this name.
const FLAG_ACCOUNT: &str = "--cloudflare-api-token";

/// The reason why a request had to wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deferral {
    /// Cloudflare responded with 429, or reported that its rate limit is nearly used up.
    Hold,
    /// kflare's own request budget is used up.
    Budget,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
pub(super) struct Account {
    pub(super) account: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct AccountReason {
    account: String,
    reason: &'static str,
}

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    rate_limited: u64,
    held: u64,
    out_of_budget: u64,
}

#[derive(Debug)]
struct TokenUse {
    budget: Arc<Mutex<Budget>>,
    /// The instant from which `budget` counts time.
    epoch: Instant,
    last_used: Instant,
    counts: Counts,
}

/// The rate limit metrics of each API token.
#[derive(Debug, Default)]
pub struct RateLimitMetrics {
    tokens: Mutex<BTreeMap<CredId, TokenUse>>,
}

impl RateLimitMetrics {
    /// Records that the token stored at `cred` is about to be used. Its `budget` counts time from `epoch`.
    pub fn uses(&self, cred: &CredId, budget: &Arc<Mutex<Budget>>, epoch: Instant) {
        let (mut tokens, now) = (self.lock(), Instant::now());
        let counts = tokens.get(cred).map(|token| token.counts);
        if counts.is_none() {
            tokens.retain(|_, token| now - token.last_used < TOKEN_IDLE_EXPIRY);
        }
        let (budget, counts) = (Arc::clone(budget), counts.unwrap_or_default());
        tokens.insert(cred.clone(), TokenUse { budget, epoch, last_used: now, counts });
    }

    /// Counts a 429 response.
    pub fn rate_limited(&self, cred: &CredId) {
        if let Some(token) = self.lock().get_mut(cred) {
            token.counts.rate_limited += 1;
        }
    }

    /// Counts a request that has to wait.
    pub fn deferred(&self, cred: &CredId, why: Deferral) {
        if let Some(token) = self.lock().get_mut(cred) {
            match why {
                Deferral::Hold => token.counts.held += 1,
                Deferral::Budget => token.counts.out_of_budget += 1,
            }
        }
    }

    /// Registers the current values for these accounts, and for the token given as a flag if it is in use.
    pub(super) fn register(&self, registry: &mut Registry, accounts: &[(String, CredId)]) {
        let remaining = Family::<Account, Gauge>::default();
        let limited = Family::<Account, Counter>::default();
        let deferred = Family::<AccountReason, Counter>::default();
        let tokens = self.lock();
        let flag =
            Some((FLAG_ACCOUNT.to_owned(), flag_token())).filter(|(_, cred)| tokens.contains_key(cred));
        for (account, cred) in accounts.iter().chain(&flag) {
            let (label, token) = (Account { account: account.clone() }, tokens.get(cred));
            if let Some(token) = token {
                let budget = token.budget.lock().unwrap_or_else(PoisonError::into_inner);
                remaining.get_or_create(&label).set(gauge_value(budget.left(token.epoch.elapsed())));
            }
            // The counters start at 0, so that `increase()` sees the first 429.
            let counts = token.map(|token| token.counts).unwrap_or_default();
            limited.get_or_create(&label).inc_by(counts.rate_limited);
            for (reason, count) in [("hold", counts.held), ("budget", counts.out_of_budget)] {
                deferred.get_or_create(&AccountReason { account: account.clone(), reason }).inc_by(count);
            }
        }
        let help = "Requests that the account's token could send now without waiting";
        registry.register("kflare_cloudflare_api_budget_remaining", help, remaining);
        registry.register("kflare_cloudflare_api_rate_limited", "Responses with status 429", limited);
        registry.register(
            "kflare_cloudflare_reconciles_deferred",
            "Requests delayed by rate limiting",
            deferred,
        );
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<CredId, TokenUse>> {
        self.tokens.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
