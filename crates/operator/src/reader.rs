//! A read-only Cloudflare client for commands that run without a cluster, such as `kflare export`.
//!
//! Unlike a reconcile, such a command has no later attempt, so this client repeats reads that fail temporarily.

use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::envelope;
use cf_api::error::{ApiError, Class as ErrorClass, TransportFailure};
use cf_api::items::Items;
use cf_api::page::ListResult;
use cf_api::request::{Method, Request};
use cf_api::token::Secret;
use http::HeaderMap;
use jiff::Timestamp;
use kinds::Key;
use kinds::table::Paging;
use model::{CredId, ReadFault, unexpected_response};
use serde_json::Value;

use crate::cloudflare::budgets::Budgets;
use crate::cloudflare::transport::Transport;
use crate::cloudflare::{CallError, CallOptions, Cloudflare, pages};
use crate::config::Config;
use crate::credentials::Credentials;
use crate::credentials::caller::AccountRead;
use crate::leader::Lease;
use crate::timings::deadline::{Parked, ReconcileTimer};

/// The waits before each repetition of a read. They outlast a brief outage without making a wrong URL slow to report.
/// After a 429, a read also waits for as long as Cloudflare asks.
const RETRY_DELAYS: [Duration; 3] =
    [Duration::from_millis(500), Duration::from_secs(1), Duration::from_secs(4)];

/// A wait that a user does not wonder about.
const BRIEF_WAIT: Duration = Duration::from_secs(1);

/// How often a list is read before giving up, if it keeps changing between its pages.
const LIST_ATTEMPTS: usize = 3;

/// Reads Cloudflare with one token, within its rate limit.
pub struct Reader {
    cloudflare: Cloudflare,
    secret: Secret,
    cred: CredId,
    timeout: Duration,
    /// The longest wait before a read is repeated.
    patience: Duration,
    on_long_wait: Box<dyn Fn(&ApiError) + Send + Sync>,
}

impl Reader {
    /// Creates a client that refuses every write. It has a budget of its own, with the limit of `config`.
    #[must_use]
    pub fn new(transport: Transport, secret: Secret, config: &Config) -> Self {
        let (clock, timeout) = (Arc::clone(&config.clock), config.timings.cloudflare_request);
        let cloudflare = Cloudflare::new(transport, clock, Arc::default(), timeout, Lease::unneeded());
        let cred = CredId::new(&Key::default(), "");
        let cloudflare = cloudflare.with_budgets(Arc::new(Budgets::new(config.budgets.limit_of(&cred))));
        let (cloudflare, timeout) = (cloudflare.read_only(true).impatient(), config.reconcile_timeout);
        Self { cloudflare, secret, cred, timeout, patience: Duration::MAX, on_long_wait: Box::new(|_| {}) }
    }

    /// Gives up on a read after a brief wait, for a command that must report an outage rather than outlast it.
    #[must_use]
    pub fn impatient(self) -> Self {
        Self { patience: BRIEF_WAIT, ..self }
    }

    /// Sets the function that tells the user why a read waits.
    #[must_use]
    pub fn on_long_wait(self, tell: impl Fn(&ApiError) + Send + Sync + 'static) -> Self {
        Self { on_long_wait: Box::new(tell), ..self }
    }

    /// Returns the `result` of a response.
    ///
    /// # Errors
    /// Returns the last failure.
    pub async fn one(&self, request: &Request) -> Result<Value, ReadFault> {
        Ok(self.send(request, envelope::parse).await?.result)
    }

    /// Returns the headers and the body of a response that is not JSON.
    ///
    /// # Errors
    /// Returns the last failure.
    pub async fn download(&self, request: &Request) -> Result<(HeaderMap, Vec<u8>), ReadFault> {
        let parse = |status, headers: &HeaderMap, body: &[u8], now| match status {
            200 | 204 => Ok((headers.clone(), body.to_vec())),
            _ => Err(envelope::parse(status, headers, body, now)
                .err()
                .unwrap_or(ApiError::new(status, Vec::new()))),
        };
        self.send(request, parse).await
    }

    /// Returns the items of all pages of a list.
    ///
    /// # Errors
    /// Fails if a page cannot be read, or if items may be missing.
    pub async fn list(&self, request: &Request, paging: Paging) -> Result<Items, ReadFault> {
        let mut listed = self.list_once(request, paging).await?;
        for _ in 1..LIST_ATTEMPTS {
            if listed.complete {
                break;
            }
            listed = self.list_once(request, paging).await?;
        }
        listed.whole().map_err(ReadFault::Api)
    }

    async fn list_once(&self, request: &Request, paging: Paging) -> Result<ListResult, ReadFault> {
        let mut pages = pages(request.clone(), paging);
        let mut next = Some(pages.first());
        while let Some(request) = next {
            let page = self.send(&request, envelope::parse_list).await?;
            next = pages.next(page).map_err(|error| ReadFault::Api(error.into()))?;
        }
        Ok(pages.finish())
    }

    async fn send<T>(
        &self,
        request: &Request,
        parse: impl Fn(u16, &HeaderMap, &[u8], Timestamp) -> Result<T, ApiError>,
    ) -> Result<T, ReadFault> {
        let mut delays = RETRY_DELAYS.into_iter();
        loop {
            let time = &ReconcileTimer::start(self.timeout, Parked::default());
            let (class, cred) = (Class::User, &self.cred);
            let terms = CallOptions { class, time, send_by: None, veto: &|| None, controller: "", cred };
            let fault = match self.cloudflare.exchange(&self.secret, request, terms, &parse).await {
                Ok(response) => return Ok(response),
                Err(CallError::Api(error)) => ReadFault::Api(error),
                // The user has already waited for a minute, and each repetition could take as long.
                Err(CallError::NoAnswer(cause @ TransportFailure::Timeout)) => {
                    return Err(ReadFault::Cause(cause));
                }
                Err(CallError::NoAnswer(cause)) => ReadFault::Cause(cause),
            };
            let error = if let ReadFault::Api(error) = &fault { Some(error) } else { None };
            let asked = error.and_then(|error| error.retry_after).unwrap_or_default();
            let delay = delays.next().map(|delay| delay.max(asked));
            let Some(delay) = delay.filter(|delay| is_temporary(&fault) && *delay <= self.patience) else {
                return Err(fault);
            };
            if let Some(error) = error.filter(|_| asked > BRIEF_WAIT) {
                (self.on_long_wait)(error);
            }
            tokio::time::sleep(delay).await;
        }
    }
}

/// Returns the reader of token Secrets for a dry run or a command. No token counts as new, because only the operator knows that.
#[must_use]
pub fn credentials(cluster: kube::Client, cloudflare: &Transport, config: &Config) -> Credentials {
    let credentials = Credentials::new(cluster, config.timings.kubernetes_request, None);
    let Some(caller) = config.caller_token.clone() else { return credentials };
    let (cloudflare, config) = (cloudflare.clone(), config.clone());
    let read_account: AccountRead = Box::new(move |token, account| {
        let reader = Reader::new(cloudflare.clone(), token, &config);
        Box::pin(async move {
            let answer = match Request::new(Method::Get, "/accounts/{account_id}", &[&account]) {
                Ok(request) => reader.one(&request).await,
                Err(_) => Err(unexpected_response()),
            };
            answer.map(drop).map_err(|fault| match fault {
                ReadFault::Api(error) => error.text(),
                ReadFault::Cause(cause) => cause.to_string(),
            })
        })
    });
    credentials.with_caller(caller, read_account)
}

/// Whether a read may succeed if it is repeated.
#[must_use]
pub fn is_temporary(fault: &ReadFault) -> bool {
    match fault {
        ReadFault::Api(error) => matches!(error.class(), ErrorClass::Transient | ErrorClass::RateLimited),
        ReadFault::Cause(_) => true,
    }
}
