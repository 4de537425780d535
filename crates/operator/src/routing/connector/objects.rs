//! Reads and writes the Kubernetes objects of one cloudflared connector: its Secret, Deployment and
//! PodDisruptionBudget.
//!
//! `routing::connector` chooses the steps. The response to each patch is fingerprinted, so that the resulting watch event
//! does not trigger another reconcile.

use k8s_openapi::ByteString;
use k8s_openapi::api::core::v1::Secret;
use kinds::Key;
use kinds::names::{FIELD_MANAGER, connector as key};
use kube::Api;
use kube::api::{DeleteParams, Patch, PatchParams, Preconditions};
use kube::core::{PartialObjectMeta, Status};
use model::Lookup;
use model::limits::CONNECTOR_POLL_INTERVAL;
use routing::connector::{Apply, Hold, LiveObjects, LiveSecret, Migration, Removal, Step, Target, TokenHash};
use routing::index::TunnelToken;
use routing::index::previous::RunningTunnels;
use routing::reconcile::ReconcileError;
use serde_json::{Value, json};

use crate::cache::object::{Object, connector_resource};
use crate::routing::context::ReconcileContext;
use crate::routing::gather::{tunnel_of_token, with_kubernetes_timeout};
use crate::state::connector::{ConnectorWatch, WatchScope};

/// The reason why a write has failed.
pub(crate) enum WriteError {
    /// Sending the same manifest again does not help.
    Held(Hold),
    Failed(ReconcileError),
}

impl From<ReconcileError> for WriteError {
    fn from(error: ReconcileError) -> Self {
        Self::Failed(error)
    }
}

impl From<WriteError> for ReconcileError {
    fn from(error: WriteError) -> Self {
        match error {
            WriteError::Held(hold) => Self::fault(hold.to_string()),
            WriteError::Failed(error) => error,
        }
    }
}

/// A client for one connector's Kubernetes objects.
pub(crate) struct ConnectorObjects<'w> {
    work: &'w ReconcileContext<'w>,
    whose: WatchScope,
    namespace: String,
    secret: String,
    token_key: &'static str,
    /// The name shared by all of its objects, or `None` for the default connector, whose Deployment is found by label.
    name: Option<String>,
}

impl<'w> ConnectorObjects<'w> {
    /// The objects of the default tunnel's connector.
    pub(crate) fn default_tunnel(work: &'w ReconcileContext<'w>) -> Self {
        let (namespace, secret) = (work.config.namespace.clone(), key::SECRET.to_owned());
        Self { work, whose: WatchScope::Flags, namespace, secret, token_key: key::TOKEN_KEY, name: None }
    }

    /// The objects of the interim connector of the default tunnel.
    pub(crate) fn interim(work: &'w ReconcileContext<'w>) -> Self {
        Self { token_key: key::INTERIM_TOKEN_KEY, ..Self::default_tunnel(work) }
    }

    /// The objects of a Tunnel's connector.
    pub(crate) fn of_tunnel(work: &'w ReconcileContext<'w>, tunnel: &Key) -> Self {
        let name = format!("{}{}", tunnel.name, key::SUFFIX);
        let namespace = tunnel.namespace.to_string();
        Self {
            work,
            whose: WatchScope::Tunnels,
            namespace,
            secret: name.clone(),
            token_key: key::TOKEN_KEY,
            name: Some(name),
        }
    }

    /// Reads the live objects. Uses the Deployments in `listed` if given, and otherwise gets the Deployment by name.
    pub(crate) async fn standing(&self, listed: Option<Vec<Value>>) -> Result<LiveObjects, ReconcileError> {
        let deployments = match listed {
            Some(listed) => listed,
            None => self.named(Target::Deployment).await?.found().into_iter().cloned().collect(),
        };
        let (budget, secret) = (self.named(Target::Budget).await?, self.secret().await?);
        Ok(LiveObjects { secret, deployments: Lookup::Found(deployments), budget })
    }

    async fn named(&self, target: Target) -> Result<Lookup<Value>, ReconcileError> {
        let Some(name) = &self.name else { return Ok(Lookup::Unread) };
        let (api, doing) = (self.api(target), format!("read the connector's {target}"));
        let found = with_kubernetes_timeout(self.work, &doing, api.get_opt(name)).await?;
        Ok(found.map_or(Lookup::Missing, |found| Lookup::Found(json!(found))))
    }

    async fn read_secret(&self) -> Result<Option<Secret>, ReconcileError> {
        let client = self.work.context.sender.kubernetes.clone();
        let api: Api<Secret> = Api::namespaced(client, &self.namespace);
        with_kubernetes_timeout(self.work, "read the connector's Secret", api.get_opt(&self.secret)).await
    }

    /// Reads which tunnels the tokens in the Secret are for.
    pub(crate) async fn running_tunnels(&self) -> Result<RunningTunnels, ReconcileError> {
        let data = self.read_secret().await?.and_then(|secret| secret.data).unwrap_or_default();
        let tunnel = |key: &str| tunnel_of_token(&String::from_utf8_lossy(&data.get(key)?.0));
        Ok(RunningTunnels { usual: tunnel(key::TOKEN_KEY), interim: tunnel(key::INTERIM_TOKEN_KEY) })
    }

    /// Sets or removes the interim token. An apply would remove the usual token, which it lacks.
    pub(crate) async fn set_interim_token(&self, token: Option<&TunnelToken>) -> Result<(), WriteError> {
        if !self.work.context.sender.lease.may_send() {
            return Err(ReconcileError::fault("this replica is no longer the leader").into());
        }
        let token = token.map(|token| ByteString(token.0.clone().into_bytes()));
        let patch = Patch::Merge(json!({ "data": { key::INTERIM_TOKEN_KEY: token } }));
        let params = PatchParams { field_manager: Some(FIELD_MANAGER.to_owned()), ..PatchParams::default() };
        self.patch(Target::Secret, &Key::new(&self.namespace, &self.secret), &params, &patch).await
    }

    /// Reads the Secret, and keeps only its metadata and a hash of the token.
    async fn secret(&self) -> Result<Lookup<LiveSecret>, ReconcileError> {
        Ok(self.read_secret().await?.map_or(Lookup::Missing, |mut secret| {
            let token = secret.data.as_mut().and_then(|data| data.remove(self.token_key));
            let token =
                token.and_then(|token| String::from_utf8(token.0).ok()).map(|token| TokenHash::of(&token));
            let object = json!({ "metadata": secret.metadata });
            Lookup::Found(LiveSecret { object, token })
        }))
    }

    /// Executes a step against the Kubernetes API.
    pub(crate) async fn send(&self, step: &Step, token: Option<&TunnelToken>) -> Result<(), WriteError> {
        if !self.work.context.sender.lease.may_send() {
            return Err(ReconcileError::fault("this replica is no longer the leader").into());
        }
        tracing::info!("{}", step.to_string().trim_end().replace('\n', ";"));
        match step {
            Step::Migrate(Migration { target, key, resource_version, managed_fields }) => {
                let metadata =
                    json!({ "managedFields": managed_fields, "resourceVersion": resource_version });
                let patch = Patch::Merge(json!({ "metadata": metadata }));
                let params =
                    PatchParams { field_manager: Some(FIELD_MANAGER.to_owned()), ..PatchParams::default() };
                self.patch(*target, key, &params, &patch).await
            }
            Step::Apply(Apply { target: Target::Secret, .. }) if self.token_key == key::INTERIM_TOKEN_KEY => {
                self.set_interim_token(token).await
            }
            Step::Apply(Apply { target, key, object, token: slot, force, .. }) => {
                let mut object = object.clone();
                if let (Some(_), Some(token)) = (slot, token) {
                    object["data"] = json!({ key::TOKEN_KEY: ByteString(token.0.clone().into_bytes()) });
                }
                let params = PatchParams { force: *force, ..PatchParams::apply(FIELD_MANAGER) };
                self.patch(*target, key, &params, &Patch::Apply(object)).await
            }
            Step::Remove(removal) => Ok(self.delete(removal).await?),
        }
    }

    async fn patch(
        &self,
        target: Target,
        key: &Key,
        params: &PatchParams,
        patch: &Patch<Value>,
    ) -> Result<(), WriteError> {
        let doing = format!("write the connector's {target}");
        let api = self.api(target);
        let call = async {
            match api.patch_metadata(&key.name, params, patch).await {
                Err(kube::Error::Api(status)) if target == Target::Deployment && is_refusal(&status) => {
                    Ok(Err(WriteError::Held(Hold::Refused(status.message))))
                }
                answer => answer.map(Ok),
            }
        };
        let answer: PartialObjectMeta<Object> = with_kubernetes_timeout(self.work, &doing, call).await??;
        let mut state = self.work.context.shared.lock();
        let fresh = state.queue.timings().pause(CONNECTOR_POLL_INTERVAL);
        state.connectors.wrote(
            ConnectorWatch { target, whose: self.whose },
            key.clone(),
            &answer.metadata,
            fresh,
        );
        Ok(())
    }

    /// Deletes an object only if its UID and `resourceVersion` are unchanged. Otherwise the next reconcile decides
    /// again.
    async fn delete(&self, removal: &Removal) -> Result<(), ReconcileError> {
        let Removal { target, key, uid, resource_version, .. } = removal;
        let preconditions =
            Preconditions { uid: Some(uid.clone()), resource_version: Some(resource_version.clone()) };
        let params = DeleteParams { preconditions: Some(preconditions), ..DeleteParams::background() };
        let api = self.api(*target);
        let call = async {
            match api.delete(&key.name, &params).await {
                Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
                Err(error) => Err(error),
                Ok(_) => Ok(()),
            }
        };
        with_kubernetes_timeout(self.work, &format!("delete the connector's {target}"), call).await
    }

    fn api(&self, target: Target) -> Api<Object> {
        let client = self.work.context.sender.kubernetes.clone();
        Api::namespaced_with(client, &self.namespace, &connector_resource(target))
    }
}

/// Returns whether the API server objects to the content of a write. A missing permission has no causes, and a namespace that is
/// being deleted needs no action.
fn is_refusal(status: &Status) -> bool {
    let mut causes = status.details.iter().flat_map(|details| &details.causes);
    matches!(status.code, 403 | 422) && causes.any(|cause| cause.reason != "NamespaceTerminating")
}

/// Lists the Deployments in `--namespace`, to find the connector, its owner and STRRL's ingress controller.
pub(crate) async fn deployments(work: &ReconcileContext<'_>) -> Result<Vec<Value>, ReconcileError> {
    let client = work.context.sender.kubernetes.clone();
    let api: Api<Object> =
        Api::namespaced_with(client, &work.config.namespace, &connector_resource(Target::Deployment));
    work.list(&api, "list the Deployments in --namespace", |object| json!(object)).await
}
