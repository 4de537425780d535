//! The context of one Ingress reconcile: credentials, calls to Cloudflare and Kubernetes, and access to the index.
//!
//! A failed call becomes a [`ReconcileError`], which also says when to retry.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::error::{ApiError, Class as ErrorClass};
use cf_api::items::Items;
use cf_api::request::Request;
use kinds::names::ingress::{CONFIGURATION_KIND, PARAMETERS_KIND, RECORD_KIND};
use kinds::reason::Retry;
use kinds::{Key, Kind, Resource};
use kube::Api;
use plan::ingress::Notice;
use plan::ingress::acts::Writer;
use plan::limits::REJECTED_TOKEN_RECHECK;
use plan::model::read::ReadTarget;
use plan::model::snapshot::ReadFault;
use plan::{Act, CredId, MemberId, Outcome, Read, ReadResponse};
use serde_json::Value;
use tokio::time::Instant;

use super::rules::NO_CONFIGURATION;
use crate::cache::object::Object;
use crate::credentials::{Tokens, flag_token};
use crate::ingress::index::store::Watched;
use crate::ingress::index::tunnels::{TunnelSource, account_kind};
use crate::ingress::{DefaultTunnelAccess, Index, IngressConfig, zone_kind};
use crate::limits::KUBERNETES_PAGE;
use crate::queue::{Queue, Requeue};
use crate::reconcile::Context;
use crate::reconcile::gather::{self, Access};
use crate::reconcile::overlay::{Collection, Overlay};
use crate::telemetry::metrics::{IngressMetrics, Operation};
use crate::timings::deadline::ReconcileTimer;

/// The state and clients of one Ingress reconcile.
pub(crate) struct ReconcileContext<'c> {
    pub(crate) context: &'c Context,
    pub(crate) config: Arc<IngressConfig>,
    pub(crate) member: MemberId,
    pub(crate) class: Class,
    time: ReconcileTimer,
    /// The credentials, set by `open` before any call to Cloudflare.
    access: Option<Access>,
    tokens: Tokens,
}

/// The reason a reconcile failed, and when to retry it.
#[derive(Clone, Debug)]
pub(crate) struct ReconcileError {
    pub(crate) message: String,
    pub(crate) again: Requeue,
    /// The requested object may have been deleted. Includes 403, which Cloudflare often returns for a deleted object.
    pub(crate) may_be_gone: bool,
}

impl ReconcileError {
    pub(crate) fn fault(message: impl Into<String>) -> Self {
        Self { message: message.into(), again: Requeue::Fault(None), may_be_gone: false }
    }

    /// An error that a change in the cluster will fix. The retry waits for a watch event.
    fn waits(message: impl Into<String>) -> Self {
        Self { again: Requeue::OnChange, ..Self::fault(message) }
    }

    /// An error that is retried after a fixed delay, without backoff.
    pub(crate) fn until(message: impl Into<String>, pause: Duration) -> Self {
        Self { again: Requeue::After(pause, Class::Retry), ..Self::fault(message) }
    }

    /// Converts a Cloudflare API error. `whose` describes the token that was used.
    fn refused(error: &ApiError, doing: &str, whose: &str) -> Self {
        let text = error.text();
        let may_be_gone = matches!(error.class(), ErrorClass::Forbidden | ErrorClass::NotFound);
        let failure = Self { may_be_gone, ..Self::fault(format!("cannot {doing}: {text}")) };
        match error.class() {
            ErrorClass::Unauthorized | ErrorClass::Forbidden => Self {
                message: format!("cannot {doing} with {whose}: {text}"),
                again: Requeue::After(REJECTED_TOKEN_RECHECK, Class::Retry),
                ..failure
            },
            ErrorClass::RateLimited | ErrorClass::Transient => {
                Self { again: Requeue::Fault(error.retry_after), ..failure }
            }
            ErrorClass::NotFound | ErrorClass::AlreadyExists | ErrorClass::Invalid => failure,
        }
    }

    /// The warning to publish on affected Ingresses.
    pub(crate) fn notice(&self) -> Notice {
        Notice::NotWritten(format!("{}; will retry", self.message))
    }
}

/// Whether a write that did not report success may still take effect.
pub(crate) fn may_land(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Unknown(_))
        || matches!(outcome, Outcome::Refused(error) if error.may_have_happened())
}

/// The failure to read an object that may not exist.
pub(crate) enum ReadFailure {
    /// Cloudflare reports that the object does not exist.
    Missing(ApiError),
    /// The read failed, so it is unknown whether the object exists.
    Error(ReconcileError),
}

impl<'c> ReconcileContext<'c> {
    /// Creates the context for a member. Returns `None` if the Ingress controller is disabled.
    pub(crate) fn begin(context: &'c Context, member: MemberId, class: Class) -> Option<Self> {
        let config = Arc::clone(&context.shared.lock().ingress.as_ref()?.config);
        let time = ReconcileTimer::start(context.reconcile_timeout, context.parked.clone());
        Some(Self { context, config, member, class, time, access: None, tokens: Tokens::new() })
    }

    /// Loads the credentials of a tunnel. There is no fallback to another tunnel's token.
    pub(crate) async fn open(&mut self, source: &TunnelSource) -> Result<(), ReconcileError> {
        let access = match (source, self.config.flags.as_ref().map(|flags| &flags.access)) {
            (TunnelSource::Default, Some(DefaultTunnelAccess::Given { account, token })) => Access {
                account: account.clone(),
                cred: flag_token(),
                token: token.clone(),
                whose: "the token from --cloudflare-api-token".to_owned(),
            },
            (TunnelSource::Default, Some(DefaultTunnelAccess::Account(name))) => {
                self.access_of(account_kind(), Key::new("", name.clone())).await?
            }
            (TunnelSource::Default, Some(DefaultTunnelAccess::Unsaid) | None) => {
                return Err(ReconcileError::fault(
                    "no default tunnel is configured; set --cloudflare-tunnel-name",
                ));
            }
            (TunnelSource::Tunnel(key), _) => {
                self.access_of(kinds::kind(PARAMETERS_KIND), key.clone()).await?
            }
        };
        self.tokens = Tokens::from([(access.cred.clone(), access.token.clone())]);
        if let Some(overlay) = self.overlay() {
            overlay.predicted(|predicted| predicted.tokens.extend(self.tokens.clone()));
        }
        self.access = Some(access);
        Ok(())
    }

    async fn access_of(&self, kind: Option<&'static Kind>, key: Key) -> Result<Access, ReconcileError> {
        let asked = Instant::now();
        let kind = kind.ok_or_else(|| ReconcileError::fault("the resource kind is not registered"))?;
        let place =
            gather::place(&self.context.shared.lock().cache, kind, &key).map_err(ReconcileError::waits)?;
        gather::access(place, &self.context.credentials, asked).await.map_err(|hold| {
            // A problem with the Secret itself is fixed by editing it, which triggers a watch event.
            match hold.reason.retry() {
                Retry::Fault => ReconcileError::fault(hold.message),
                Retry::None | Retry::Wait | Retry::Look | Retry::Rejected => {
                    ReconcileError::waits(hold.message)
                }
            }
        })
    }

    /// The account ID of the loaded credentials.
    pub(crate) fn account(&self) -> &str {
        self.access.as_ref().map_or("", |access| &access.account)
    }

    /// The Cloudflare collection that an operation addresses: a kind and a parent ID.
    fn place(&self, of: Operation) -> Collection {
        let here = || self.member.key.name.clone();
        match of {
            Operation::Tunnel => (PARAMETERS_KIND, self.account().to_owned()),
            Operation::ListZones => (zone_kind(), self.account().to_owned()),
            Operation::GetTunnelConfiguration | Operation::UpdateTunnelConfiguration => {
                (CONFIGURATION_KIND, here())
            }
            Operation::ListDnsRecords
            | Operation::CreateDnsRecord
            | Operation::UpdateDnsRecord
            | Operation::DeleteDnsRecord => (RECORD_KIND, here()),
        }
    }

    /// The dry-run overlay, or `None` if this is not a preview.
    pub(crate) fn overlay(&self) -> Option<&Overlay> {
        self.context.effects.overlay()
    }

    /// Makes a Kubernetes read optional in a preview, whose user may lack access to objects such as the operator's
    /// Lease. The preview reports the error and continues with the default value.
    pub(crate) fn beside<T: Default>(&self, answer: Result<T, ReconcileError>) -> Result<T, ReconcileError> {
        match (answer, self.overlay()) {
            (Err(failure), Some(overlay)) => {
                overlay.predicted(|predicted| predicted.unread.insert(failure.message));
                Ok(T::default())
            }
            (answer, _) => answer,
        }
    }

    fn cred(&self) -> CredId {
        let access = self.access.as_ref();
        access.map_or_else(|| CredId::new(&Key::default(), ""), |access| access.cred.clone())
    }

    /// Converts a Cloudflare API error, naming the token in use if it was rejected.
    pub(crate) fn refused(&self, error: &ApiError, doing: &str) -> ReconcileError {
        let whose = self.access.as_ref().map_or("no token", |access| &access.whose);
        ReconcileError::refused(error, doing, whose)
    }

    /// Converts the outcome of an `Act` that failed, or may have failed, to an error.
    pub(crate) fn failed(&self, outcome: &Outcome, doing: &str) -> ReconcileError {
        match outcome {
            Outcome::Refused(error) => self.refused(error, doing),
            Outcome::NotSent(cause) | Outcome::Unknown(cause) => {
                ReconcileError::fault(format!("cannot {doing}: {cause}"))
            }
            Outcome::KubernetesFailed(why) => ReconcileError::fault(format!("cannot {doing}: {why}")),
            Outcome::Stale | Outcome::Gone | Outcome::Done(_) => {
                ReconcileError::fault(format!("cannot {doing}"))
            }
        }
    }

    /// Runs a closure on the index and the queue under the state lock.
    pub(crate) fn index<T>(&self, look: impl FnOnce(&mut Index, &mut Queue) -> T) -> Option<T> {
        let mut state = self.context.shared.lock();
        let state = &mut *state;
        state.ingress.as_mut().map(|index| look(index, &mut state.queue))
    }

    /// Reports that a tunnel is missing in Cloudflare, by queueing the reconcile that creates it.
    pub(crate) fn report_tunnel_missing(&self, source: &TunnelSource) {
        match source {
            TunnelSource::Default => _ = self.index(|index, queue| index.wake_tunnel(source, queue)),
            TunnelSource::Tunnel(key) => self.context.shared.lock().wake(PARAMETERS_KIND, key),
        }
    }

    /// Whether this tunnel is no longer managed, or a running reconcile of its Tunnel may be deleting it. That
    /// reconcile may have checked for Ingresses before the current ones appeared. Any later one sees them and waits for
    /// them.
    pub(crate) fn may_be_deleting(&self, tunnel: &str) -> bool {
        let state = self.context.shared.lock();
        match state.ingress.as_ref().and_then(|index| index.source_of(tunnel)) {
            // In a preview, all Ingresses are known from the start.
            _ if self.overlay().is_some() => false,
            Some(TunnelSource::Tunnel(key)) => {
                let member = MemberId { kind: PARAMETERS_KIND, key: key.clone() };
                state.cache.is_going(&member) && state.queue.is_running(&member)
            }
            Some(TunnelSource::Default) => false,
            None => true,
        }
    }

    /// Recomputes the set of managed tunnels.
    pub(crate) fn survey(&self) {
        self.context.shared.lock().survey();
    }

    /// Scales a delay by the operator's timing configuration.
    pub(crate) fn pause(&self, said: Duration) -> Duration {
        self.context.shared.lock().queue.timings().pause(said)
    }

    pub(crate) fn writer(&self) -> Writer {
        Writer { member: self.member.clone(), cred: self.cred() }
    }

    /// Reads one object from Cloudflare.
    pub(crate) async fn get(
        &self,
        of: Operation,
        request: Request,
        doing: &str,
    ) -> Result<Value, ReadFailure> {
        match self.read(of, ReadTarget::Item, request, None).await {
            ReadResponse::One(value) => Ok(value),
            ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => {
                Err(ReadFailure::Missing(error))
            }
            other => Err(ReadFailure::Error(self.unread(&other, doing))),
        }
    }

    /// Reads all pages of a Cloudflare list.
    pub(crate) async fn list(
        &self,
        of: Operation,
        request: Request,
        per_page: u32,
        doing: &str,
    ) -> Result<Items, ReconcileError> {
        match self.read(of, ReadTarget::List, request, Some(per_page)).await {
            ReadResponse::Many { items, .. } => Ok(items),
            other => Err(self.unread(&other, doing)),
        }
    }

    async fn read(
        &self,
        of: Operation,
        what: ReadTarget,
        request: Request,
        per_page: Option<u32>,
    ) -> ReadResponse {
        let (cred, members) = (self.cred(), vec![self.member.clone()]);
        let read = Read {
            cred,
            members,
            what,
            request,
            paging: per_page.map(kinds::table::Paging::Pages),
            class: self.class,
        };
        let place = self.place(of);
        let answer = self.context.read_at(&place, &read, self.account(), &self.tokens, &self.time).await;
        let is_empty = matches!(&answer, ReadResponse::Failed(ReadFault::Api(error)) if error.has_code(NO_CONFIGURATION));
        if matches!(answer, ReadResponse::Failed(_)) && !is_empty {
            self.metrics().failed(of);
        }
        answer
    }

    fn unread(&self, answer: &ReadResponse, doing: &str) -> ReconcileError {
        match answer {
            ReadResponse::Failed(ReadFault::Api(error)) => self.refused(error, doing),
            ReadResponse::Failed(ReadFault::Cause(cause)) => {
                ReconcileError::fault(format!("cannot {doing}: {cause}"))
            }
            ReadResponse::One(_) | ReadResponse::Many { .. } => {
                ReconcileError::fault(format!("cannot {doing}"))
            }
        }
    }

    /// Sends an `Act`. `of` is its Cloudflare operation, or `None` for a write to Kubernetes.
    pub(crate) async fn send(&self, of: Option<Operation>, act: &Act) -> Outcome {
        let place = of.map(|of| self.place(of)).unwrap_or_default();
        let outcome = self.context.act_at(&place, act, self.class, &self.tokens, &self.time).await;
        if !matches!(outcome, Outcome::Done(_))
            && let Some(of) = of
        {
            self.metrics().failed(of);
        }
        if of.is_some() && may_land(&outcome) {
            self.index(|index, _| index.unanswered.insert(self.member.clone(), Instant::now()));
        }
        outcome
    }

    pub(crate) fn metrics(&self) -> &IngressMetrics {
        &self.context.shared.metrics.ingress
    }

    /// Rules out a stale cache before a removal. Returns true if an uncached list of Ingresses and IngressClasses
    /// matches the cache, and neither has changed since the change counter was `at`.
    pub(crate) async fn is_confirmed(&self, at: u64) -> Result<bool, ReconcileError> {
        if self.overlay().is_some() {
            // A preview works only from the objects that it was given.
            return Ok(true);
        }
        for of in [Watched::Ingress, Watched::Class] {
            let listed = self.versions(of).await?;
            if self.index(|index, _| index.versions(of)) != Some(listed) {
                return Ok(false);
            }
        }
        Ok(self.index(|index, _| index.objects_changed()) <= Some(at))
    }

    async fn versions(&self, of: Watched) -> Result<BTreeMap<Key, String>, ReconcileError> {
        let api: Api<Object> = Api::all_with(self.context.sender.kubernetes.clone(), &of.api_resource());
        let mut versions = BTreeMap::new();
        let mut params = kube::api::ListParams::default().limit(KUBERNETES_PAGE);
        loop {
            let page = tokio::time::timeout(self.context.sender.kubernetes_timeout, api.list(&params)).await;
            let page = match page {
                Ok(Ok(page)) => page,
                Ok(Err(error)) => return Err(unlisted(of, &error.to_string())),
                Err(_) => return Err(unlisted(of, "request timed out")),
            };
            let next = page.metadata.continue_.filter(|next| !next.is_empty());
            for object in page.items {
                let object = Resource::from(object);
                versions.insert(object.key(), object.metadata.resource_version.clone());
            }
            let Some(next) = next else { return Ok(versions) };
            params = params.continue_token(&next);
        }
    }
}

fn unlisted(of: Watched, why: &str) -> ReconcileError {
    ReconcileError::fault(format!("cannot list objects of kind {}: {why}", of.kind()))
}

/// Runs a Kubernetes call with the configured timeout.
pub(crate) async fn with_kubernetes_timeout<T>(
    work: &ReconcileContext<'_>,
    doing: &str,
    call: impl Future<Output = Result<T, kube::Error>>,
) -> Result<T, ReconcileError> {
    match tokio::time::timeout(work.context.sender.kubernetes_timeout, call).await {
        Ok(Ok(answer)) => Ok(answer),
        Ok(Err(kube::Error::Api(status))) => {
            Err(ReconcileError::fault(format!("cannot {doing}: {}", status.message)))
        }
        Ok(Err(_)) => {
            Err(ReconcileError::fault(format!("cannot {doing}: no valid response from the API server")))
        }
        Err(_) => Err(ReconcileError::fault(format!("cannot {doing}: request timed out"))),
    }
}
