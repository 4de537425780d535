//! Sends planned reads and writes (acts) to Cloudflare and Kubernetes, and converts the responses into outcomes for the
//! `resources` crate. This module makes no decisions: each act already contains its exact request.

use std::borrow::Cow;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::dns::{self, BatchBody, BatchResponse, TokenKind};
use cf_api::envelope::ApiResponse;
use cf_api::error::{Class as ErrorClass, TransportFailure};
use cf_api::page::Pages;
use cf_api::request::Request as Call;
use cf_api::token::Secret;
use k8s_openapi::api::coordination;
use k8s_openapi::api::core::v1;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use k8s_openapi::{ByteString, NamespaceResourceScope};
use kinds::{Resource, names};
use kube::api::{DeleteParams, GetParams, Patch as KubePatch, PatchParams, PostParams, Preconditions};
use kube::{Api, Client};
use model::{Act, Outcome, Patch, Read, ReadFault, ReadResponse, ReadTarget, Reply, Request, Target, Verb};
use routing::types::Watched;
use serde_json::{Value, json};

use crate::cache::object::{self, Object, watched_resource};
use crate::cloudflare::{CallError, CallOptions, Cloudflare, pages};
use crate::credentials::Tokens;
use crate::leader::Lease;
use crate::timings::deadline::ReconcileTimer;

/// The name of the status subresource.
const STATUS: &str = "status";

/// The API clients for Cloudflare and Kubernetes.
pub struct Sender {
    /// The Cloudflare client.
    pub cloudflare: Cloudflare,
    /// The Kubernetes client.
    pub kubernetes: Client,
    /// The timeout for one Kubernetes request.
    pub kubernetes_timeout: Duration,
    /// The leader election Lease. Writes are sent only while it is held.
    pub lease: Lease,
}

/// The error of a write to Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WriteError {
    /// The object was modified or recreated after it was read.
    #[error("the object was modified after it was read")]
    Stale,
    /// The object does not exist.
    #[error("the object does not exist")]
    Gone,
    /// The API server returned an error.
    #[error("{0}")]
    Failed(String),
    /// No response arrived, so the write may have been applied.
    #[error("no response from the API server")]
    Unknown(TransportFailure),
    /// The request was not sent.
    #[error("the request was not sent")]
    NotSent(TransportFailure),
}

impl WriteError {
    /// Returns true if the write may have been applied, or may still be, despite the error.
    #[must_use]
    pub const fn may_have_happened(&self) -> bool {
        matches!(self, Self::Unknown(_))
    }
}

impl Sender {
    /// Performs a read, fetching all pages of a list. `account` is the Cloudflare ID of the member's account.
    pub async fn read(
        &self,
        read: &Read,
        account: &str,
        tokens: &Tokens,
        time: &ReconcileTimer,
    ) -> ReadResponse {
        let controller = read.members.first().map_or("", |member| member.kind);
        let terms = CallOptions {
            class: read.class,
            time,
            send_by: None,
            veto: &|| None,
            controller,
            cred: &read.cred,
        };
        let no_answer = |cause| ReadResponse::Failed(ReadFault::Cause(cause));
        let Some(secret) = tokens.get(&read.cred) else { return no_answer(TransportFailure::NoCredentials) };
        let answer = match read.paging {
            Some(paging) => self.list(secret, pages(read.request.clone(), paging), terms).await,
            None if read.what == ReadTarget::Verify => self.verify(secret, account, terms).await,
            None => self.one(secret, &read.request, terms).await,
        };
        answer.unwrap_or_else(|error| {
            ReadResponse::Failed(match error {
                CallError::Api(error) => ReadFault::Api(error),
                CallError::NoAnswer(cause) => ReadFault::Cause(cause),
            })
        })
    }

    async fn one(
        &self,
        secret: &Secret,
        request: &Call,
        terms: CallOptions<'_>,
    ) -> Result<ReadResponse, CallError> {
        self.cloudflare.call(secret, request, terms).await.map(|answer| ReadResponse::One(answer.result))
    }

    /// Verifies a token. Users' and accounts' tokens have different endpoints, and older tokens do not show their owner.
    async fn verify(
        &self,
        secret: &Secret,
        account: &str,
        terms: CallOptions<'_>,
    ) -> Result<ReadResponse, CallError> {
        let at = |owner| async move {
            let request =
                dns::verify(owner, account).map_err(|_| CallError::NoAnswer(TransportFailure::Malformed))?;
            self.one(secret, &request, terms).await
        };
        let is_refused = |answer: &Result<ReadResponse, CallError>| matches!(answer, Err(CallError::Api(error)) if !matches!(error.class(), ErrorClass::Transient | ErrorClass::RateLimited));
        let first = at(secret.kind()).await;
        if secret.kind() == TokenKind::Account || !is_refused(&first) {
            return first;
        }
        let second = at(TokenKind::Account).await;
        if is_refused(&second) { first } else { second }
    }

    async fn list(
        &self,
        secret: &Secret,
        mut pages: Pages,
        terms: CallOptions<'_>,
    ) -> Result<ReadResponse, CallError> {
        let mut request = pages.first();
        loop {
            let answer = self.cloudflare.list(secret, &request, terms).await?;
            match pages.next(answer) {
                Ok(Some(next)) => request = next,
                Ok(None) => break,
                Err(error) => {
                    tracing::warn!(route = request.route, %error, "cannot read all pages of a list");
                    return Err(CallError::Api(error.into()));
                }
            }
        }
        let listed = pages.finish();
        // If the response suggests that items are missing, the list cannot prove that an object does not exist.
        let one_page = listed.one_page && listed.complete;
        Ok(ReadResponse::Many { items: listed.items, one_page })
    }

    /// Sends an act and returns its outcome. See [`CallOptions::veto`] for the last argument.
    pub async fn act(
        &self,
        act: &Act,
        class: Class,
        tokens: &Tokens,
        time: &ReconcileTimer,
        veto: &(dyn Fn() -> Option<TransportFailure> + Sync),
    ) -> Outcome {
        match &act.request {
            Request::Cloudflare { cred, call } => {
                let Some(secret) = tokens.get(cred) else {
                    return Outcome::NotSent(TransportFailure::NoCredentials);
                };
                let controller = act.parts.first().map_or("", |part| part.member.kind);
                let terms = CallOptions { class, time, send_by: act.send_by, veto, controller, cred };
                match self.cloudflare.call(secret, call, terms).await {
                    Ok(answer) if act.parts.len() > 1 => batch_reply(call, answer),
                    Ok(answer) => Outcome::Done(Reply::Cloudflare(answer.result)),
                    Err(CallError::Api(error)) => Outcome::Refused(error),
                    Err(CallError::NoAnswer(cause)) if cause.may_have_happened() => Outcome::Unknown(cause),
                    Err(CallError::NoAnswer(cause)) => Outcome::NotSent(cause),
                }
            }
            Request::Kubernetes(patch) => match self.write(patch, time).await {
                Ok(object) => Outcome::Done(Reply::Kubernetes(Box::new(object))),
                Err(WriteError::Stale) => Outcome::Stale,
                Err(WriteError::Gone) => Outcome::Gone,
                Err(WriteError::Failed(why)) => Outcome::KubernetesFailed(why),
                Err(WriteError::Unknown(cause)) => Outcome::Unknown(cause),
                Err(WriteError::NotSent(cause)) => Outcome::NotSent(cause),
            },
        }
    }

    async fn write(&self, patch: &Patch, time: &ReconcileTimer) -> Result<Resource, WriteError> {
        if time.is_over() {
            return Err(WriteError::NotSent(TransportFailure::OutOfTime));
        }
        tokio::select! {
            biased;
            changed = self.changed(patch) => changed,
            () = time.over() => Err(WriteError::Unknown(TransportFailure::Cancelled)),
        }
    }

    async fn changed(&self, patch: &Patch) -> Result<Resource, WriteError> {
        let whole = filled(patch);
        let (params, body) = (params(), KubePatch::Merge(whole.as_ref()));
        match patch.target {
            Target::Kind(name) => {
                let kind = kinds::kind(name).ok_or(WriteError::NotSent(TransportFailure::Malformed))?;
                let api = object::api(&self.kubernetes, kind, &patch.key);
                if patch.verb == Verb::Create {
                    let request = kube::core::Request::new(api.resource_url())
                        .create(&post_params(), whole.to_string().into_bytes());
                    let request = request.map_err(|_| WriteError::NotSent(TransportFailure::Malformed))?;
                    return self
                        .written(self.kubernetes.request::<Object>(request))
                        .await
                        .map(Resource::from);
                }
                if patch.verb == Verb::Delete {
                    self.written(api.delete(&patch.key.name, &delete_params(&patch.body))).await?;
                    // The watch shows whether a finalizer still holds the resource.
                    return Err(WriteError::Gone);
                }
                self.written(api.patch(&patch.key.name, &params, &body)).await.map(Resource::from)
            }
            Target::KindStatus(name) => {
                let kind = kinds::kind(name).ok_or(WriteError::NotSent(TransportFailure::Malformed))?;
                self.patch_status(kind, &patch.key, &patch.body).await
            }
            Target::Secret => self.changed_metadata::<v1::Secret>(patch, &whole).await,
            Target::Lease if patch.verb == Verb::Patch => self.patch_lease(patch).await,
            Target::Lease => self.changed_metadata::<coordination::v1::Lease>(patch, &whole).await,
            Target::Route(_) => self.changed_route(patch, None).await,
            Target::RouteStatus(_) => self.changed_route(patch, Some(STATUS)).await,
        }
    }

    /// Patches the annotations of the Lease, or updates them if the role allows only that, as one without Ingresses does.
    async fn patch_lease(&self, patch: &Patch) -> Result<Resource, WriteError> {
        let api: Api<coordination::v1::Lease> =
            Api::namespaced(self.kubernetes.clone(), &patch.key.namespace);
        let write = async {
            match api.patch_metadata(&patch.key.name, &params(), &KubePatch::Merge(&patch.body)).await {
                Err(error) if is_forbidden(&error) => {
                    let annotations = &patch.body["metadata"]["annotations"];
                    Box::pin(super::lease::update(&self.kubernetes, &patch.key, annotations)).await?;
                    Ok(ObjectMeta::default())
                }
                patched => patched.map(|lease| lease.metadata),
            }
        };
        Ok(Resource { metadata: object::meta(self.written(write).await?), ..Resource::default() })
    }

    /// Patches a route, and falls back to an update if the patch is forbidden. The RBAC roles of STRRL's ingress
    /// controller allow `update` but not `patch`. The patch includes a `resourceVersion`, so updating the merged object
    /// has the same effect and the same conflicts.
    async fn changed_route(&self, patch: &Patch, part: Option<&str>) -> Result<Resource, WriteError> {
        let of = Watched::of(patch.target.name()).ok_or(WriteError::NotSent(TransportFailure::Malformed))?;
        let (of, name) = (watched_resource(of), &patch.key.name);
        let api: Api<Object> = match patch.key.namespace.as_str() {
            "" => Api::all_with(self.kubernetes.clone(), &of),
            namespace => Api::namespaced_with(self.kubernetes.clone(), namespace, &of),
        };
        let (params, body) = (params(), KubePatch::Merge(&patch.body));
        let patched = async {
            let patched = match part {
                Some(part) => api.patch_subresource(part, name, &params, &body).await,
                None => api.patch(name, &params, &body).await,
            };
            if patched.as_ref().is_err_and(is_forbidden) { Ok(None) } else { patched.map(Some) }
        };
        if let Some(object) = self.written(patched).await? {
            return Ok(object.into());
        }
        // Use raw JSON to preserve fields that our types do not define.
        let requests = kube::core::Request::new(api.resource_url());
        let malformed = |_| WriteError::NotSent(TransportFailure::Malformed);
        let get = requests.get(name, &GetParams::default()).map_err(malformed)?;
        let mut whole: Value =
            self.written(self.kubernetes.request(get)).await.map_err(|error| match error {
                WriteError::Unknown(cause) => WriteError::NotSent(cause),
                error => error,
            })?;
        if whole["metadata"]["resourceVersion"] != patch.body["metadata"]["resourceVersion"] {
            // Merging would give a stale object the patch's resource version, and the update would accept it.
            return Err(WriteError::Stale);
        }
        json_patch::merge(&mut whole, &patch.body);
        let (params, whole) = (post_params(), whole.to_string().into_bytes());
        let put = match part {
            Some(part) => requests.replace_subresource(part, name, &params, whole),
            None => requests.replace(name, &params, whole),
        };
        self.written(self.kubernetes.request::<Object>(put.map_err(malformed)?)).await.map(Resource::from)
    }

    /// Writes a Secret or a Lease, and returns only its metadata.
    async fn changed_metadata<K>(&self, patch: &Patch, whole: &Value) -> Result<Resource, WriteError>
    where
        K: kube::Resource<Scope = NamespaceResourceScope, DynamicType = ()>,
        K: Clone + std::fmt::Debug + serde::Serialize + serde::de::DeserializeOwned,
    {
        let api: Api<K> = Api::namespaced(self.kubernetes.clone(), &patch.key.namespace);
        let name = &patch.key.name;
        let metadata = match patch.verb {
            // Request only metadata, so that the response does not contain the data of a user's Secret.
            Verb::Patch => {
                self.written(api.patch_metadata(name, &params(), &KubePatch::Merge(whole))).await?.metadata
            }
            Verb::Create | Verb::DryRunCreate => {
                let params = PostParams { dry_run: patch.verb == Verb::DryRunCreate, ..post_params() };
                let object = serde_json::from_value(whole.clone());
                let object = object.map_err(|_| WriteError::NotSent(TransportFailure::Malformed))?;
                self.written(api.create(&params, &object)).await?.meta().clone()
            }
            Verb::Delete => {
                self.written(api.delete(name, &delete_params(&patch.body))).await?;
                ObjectMeta::default()
            }
        };
        Ok(Resource { metadata: object::meta(metadata), ..Resource::default() })
    }

    /// Writes an object's status.
    ///
    /// # Errors
    /// Returns a [`WriteError`] if the write fails or its result is unknown.
    pub async fn patch_status(
        &self,
        kind: &kinds::Kind,
        key: &kinds::Key,
        body: &Value,
    ) -> Result<Resource, WriteError> {
        let api = object::api(&self.kubernetes, kind, key);
        self.written(api.patch_status(&key.name, &params(), &KubePatch::Merge(body)))
            .await
            .map(Resource::from)
    }

    async fn written<T>(&self, write: impl Future<Output = Result<T, kube::Error>>) -> Result<T, WriteError> {
        if !self.lease.may_send() {
            return Err(WriteError::NotSent(TransportFailure::NotLeader));
        }
        match tokio::time::timeout(self.kubernetes_timeout, write).await {
            Ok(Ok(object)) => Ok(object),
            Ok(Err(error)) => Err(write_error(&error)),
            Err(_) => Err(WriteError::Unknown(TransportFailure::Timeout)),
        }
    }
}

/// Returns the patch body with the placeholder replaced by the secret value, if the patch has one.
fn filled(patch: &Patch) -> Cow<'_, Value> {
    if patch.value.is_none() {
        return Cow::Borrowed(&patch.body);
    }
    let mut body = patch.body.clone();
    for entry in
        body.get_mut("data").and_then(Value::as_object_mut).into_iter().flat_map(|data| data.values_mut())
    {
        if let Some(value) = patch.revealed(entry) {
            *entry = json!(ByteString(value));
        }
    }
    Cow::Owned(body)
}

fn delete_params(body: &Value) -> DeleteParams {
    let text = |name: &str| body["metadata"][name].as_str().map(str::to_owned);
    let preconditions = Preconditions { uid: text("uid"), resource_version: text("resourceVersion") };
    DeleteParams { preconditions: Some(preconditions), ..DeleteParams::default() }
}

fn params() -> PatchParams {
    PatchParams { field_manager: Some(names::FIELD_MANAGER.to_owned()), ..PatchParams::default() }
}

pub(crate) fn post_params() -> PostParams {
    PostParams { field_manager: params().field_manager, ..PostParams::default() }
}

/// Returns true if RBAC denied the request. Such a 403 has no `causes`, unlike the 403 for a terminating namespace.
pub(crate) fn is_forbidden(error: &kube::Error) -> bool {
    let kube::Error::Api(status) = error else { return false };
    status.code == 403 && status.details.iter().all(|details| details.causes.is_empty())
}

/// Matches the results of a batch to the act's parts, which are in Cloudflare's execution order.
fn batch_reply(call: &Call, answer: ApiResponse) -> Outcome {
    let read = BatchResponse::read(&batch_body(call), answer);
    match read {
        Ok(read) => Outcome::Done(Reply::Batch(read.in_order().collect())),
        Err(error) => {
            tracing::warn!(route = call.route, %error, "the batch response does not match the request");
            // The batch was probably applied, but only a read can confirm that.
            Outcome::Unknown(TransportFailure::Reset)
        }
    }
}

fn batch_body(call: &Call) -> BatchBody {
    let list = |name: &str| {
        let items = call.body.as_ref().and_then(|body| body.get(name)).and_then(Value::as_array);
        items.map_or(&[][..], Vec::as_slice)
    };
    let id = |item: &Value| item.get("id").and_then(Value::as_str).unwrap_or_default().to_owned();
    let with_ids = |items: &[Value]| items.iter().map(|item| (id(item), item.clone())).collect();
    BatchBody {
        deletes: list("deletes").iter().map(id).collect(),
        patches: with_ids(list("patches")),
        puts: with_ids(list("puts")),
        posts: list("posts").iter().map(|record| record["type"].clone()).collect(),
    }
}

fn write_error(error: &kube::Error) -> WriteError {
    let kube::Error::Api(status) = error else {
        // After a transport or decoding error, the server may still have applied the write.
        return WriteError::Unknown(TransportFailure::Reset);
    };
    let about_uid = || {
        let causes = status.details.iter().flat_map(|details| &details.causes);
        causes.into_iter().any(|cause| cause.field == "metadata.uid")
    };
    match status.code {
        404 => WriteError::Gone,
        409 => WriteError::Stale,
        // A recreated object has a different UID, and a patch cannot change the UID.
        422 if about_uid() => WriteError::Stale,
        _ => WriteError::Failed(status.message.clone()),
    }
}
