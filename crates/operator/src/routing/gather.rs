//! Answers the reads of a routing reconcile, from Cloudflare, the API server and the watch cache.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::ByteString;
use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::core::v1::{ConfigMap, Secret};
use kinds::names::connector;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use kube::Api;
use kube::api::ListParams;
use model::resources::{Resources, account_kind};
use model::{Claim, Lookup, MemberId, Read, ReadFault, ReadResponse};
use routing::connector::{inline_token, predecessor};
use routing::index::TunnelSource;
use routing::reconcile::{
    Access, Answer, Answers, ClusterQuery, Endpoint, Flow, NO_CONFIGURATION, NextStep, Query, ReconcileError,
    RegistryStage,
};
use routing::source::RouteSource;
use routing::types::{DefaultTunnelAccess, Role, Watched};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::connector::objects::deployments;
use super::context::ReconcileContext;
use crate::cache::Cache;
use crate::cache::object::{Object, watched_resource};
use crate::cache::scope::routing_apis;
use crate::credentials::{Tokens, flag_token};
use crate::limits::KUBERNETES_PAGE;
use crate::reconcile::gather::{self, AccessSource};
use crate::telemetry::metrics::Operation;

impl ReconcileContext<'_> {
    pub(super) async fn read(&mut self, query: Query) -> Answer {
        match query {
            Query::Access(source) => Answer::Access(self.access(&source).await),
            Query::Cloudflare(endpoint, read) => {
                Answer::Cloudflare(endpoint.clone(), self.cloudflare(&endpoint, &read).await)
            }
            Query::Registry(account, stage, request) => {
                let (context, time) = (self.context, &self.time);
                Answer::Registry(
                    stage,
                    match (&context.registrar, stage) {
                        (Some(registrar), RegistryStage::Cached) => {
                            registrar.cached(context, &account, time).await
                        }
                        (Some(registrar), _) => registrar.sync(context, &account, &request, time).await,
                        (None, _) => std::sync::Arc::default(),
                    },
                )
            }
            Query::Cluster(query) => {
                match (self.cluster(query.clone()).await, self.context.effects.overlay()) {
                    // The user of a preview may lack access to objects such as the operator's Lease.
                    (Err(error), Some(overlay)) => {
                        overlay.predicted(|predicted| predicted.unread.insert(error.message));
                        Answer::Cluster(query, Ok(Value::Null))
                    }
                    (value, _) => Answer::Cluster(query, value),
                }
            }
        }
    }

    /// Performs the reads that `look` asks for until it has its value.
    pub(super) async fn resolve<T>(
        &mut self,
        observed: &mut Answers,
        look: impl Fn(&Answers) -> Flow<T>,
    ) -> Result<T, ReconcileError> {
        loop {
            let query = match look(observed) {
                Ok(value) => return Ok(value),
                Err(NextStep::Read(query)) => query,
                Err(NextStep::Done(Err(error))) => return Err(error),
                Err(step) => return Err(ReconcileError::fault(format!("a read ended with {step:?}"))),
            };
            observed.fold(self.read(query).await);
        }
    }

    async fn access(&mut self, source: &TunnelSource) -> Result<Access, ReconcileError> {
        let (asked, context) = (Instant::now(), self.context);
        let of = |kind, key: Key| async move {
            let place =
                access_source(&context.shared.lock().cache, kind, &key).map_err(ReconcileError::waits)?;
            Ok::<_, ReconcileError>(gather::access(place, &context.credentials, asked).await?)
        };
        let gather::Access { account, cred, token, whose } =
            match (source, self.config.flags.as_ref().map(|flags| &flags.access)) {
                (TunnelSource::Tunnel(key), _) => of(TUNNEL_KIND, key.clone()).await?,
                (_, Some(DefaultTunnelAccess::Account(name))) => {
                    of(account_kind(), Key::new("", name)).await?
                }
                (_, Some(DefaultTunnelAccess::Given { account, token })) => gather::Access {
                    account: account.clone(),
                    cred: flag_token(),
                    token: token.clone(),
                    whose: match context.reloads_token {
                        true if context.credentials.caller().is_some_and(|caller| caller.has_default_tunnel) => {
                            "the token from CLOUDFLARE_API_TOKEN".to_owned()
                        }
                        true => "the default tunnel's token".to_owned(),
                        false => "the token from CLOUDFLARE_API_TOKEN, which kflare reads again only when it is restarted".to_owned(),
                    },
                },
                _ => {
                    return Err(ReconcileError::fault(
                        "no default tunnel is configured; set --cloudflare-tunnel-name",
                    ));
                }
            };
        (self.account, self.tokens) = (account.clone(), Tokens::from([(cred.clone(), token)]));
        if let Some(overlay) = context.effects.overlay() {
            overlay.predicted(|predicted| predicted.tokens.extend(self.tokens.clone()));
        }
        Ok(Access { account, cred, whose })
    }

    async fn cloudflare(&self, endpoint: &Endpoint, read: &Read) -> ReadResponse {
        let operation = match endpoint {
            Endpoint::Configuration(_) => Operation::GetTunnelConfiguration,
            Endpoint::Zones | Endpoint::AlwaysHttps(_) => Operation::ListZones,
            Endpoint::Records(_) => Operation::ListDnsRecords,
            Endpoint::Tunnels(_)
            | Endpoint::AllTunnels
            | Endpoint::Tunnel(_)
            | Endpoint::Connections(_)
            | Endpoint::PrivateNetworks(_)
            | Endpoint::PrivateHostnames(_)
            | Endpoint::Token(_) => Operation::Tunnel,
        };
        let response =
            self.context.read_at(&self.place(operation), read, &self.account, &self.tokens, &self.time).await;
        match &response {
            ReadResponse::Failed(ReadFault::Api(error)) if error.has_code(NO_CONFIGURATION) => {}
            // Routes work without the permission to read it.
            ReadResponse::Failed(_) if matches!(endpoint, Endpoint::AlwaysHttps(_)) => {}
            ReadResponse::Failed(_) => self.metrics().failed(operation),
            ReadResponse::One(_) | ReadResponse::Many { .. } => {}
        }
        response
    }

    async fn cluster(&self, query: ClusterQuery) -> Result<Value, ReconcileError> {
        let (client, namespace) = (self.context.sender.kubernetes.clone(), &self.config.namespace);
        Ok(match query {
            ClusterQuery::Predecessor => json!(predecessor(&deployments(self).await?)),
            ClusterQuery::IsCacheCurrent(at) => json!(self.is_cache_current(at).await?),
            ClusterQuery::Lease => {
                let api: Api<Lease> = Api::namespaced(client, namespace);
                let lease =
                    with_kubernetes_timeout(self, "read the Lease", api.get_opt(self.config.lease)).await?;
                json!(lease.map(|lease| lease.metadata.annotations.unwrap_or_default()))
            }
            ClusterQuery::StrrlTunnel => {
                let api: Api<Secret> = Api::namespaced(client, namespace);
                let doing = "read the connector Secret of STRRL's ingress controller";
                let secret = with_kubernetes_timeout(self, doing, api.get_opt(connector::SECRET)).await?;
                json!(match secret.and_then(|secret| secret.data?.remove(connector::TOKEN_KEY)) {
                    Some(token) => tunnel_of_token(&String::from_utf8_lossy(&token.0)),
                    None => inline_token(&deployments(self).await?).and_then(tunnel_of_token),
                })
            }
            ClusterQuery::HasCertificate(key) => {
                let allowed = self.context.shared.lock().cache.secret_namespaces().clone();
                if !allowed.is_empty() && !allowed.contains(key.namespace.as_str()) {
                    return Ok(Value::Null);
                }
                let api: Api<Secret> = Api::namespaced(client, &key.namespace);
                let read = unless_unavailable(api.get_opt(&key.name));
                let secret = with_kubernetes_timeout(self, &format!("read Secret {key}"), read).await?;
                json!(secret.map(|secret| secret.as_ref().is_some_and(has_certificate)))
            }
            ClusterQuery::Keys(kind, key) => self.keys(kind, &key).await?,
            ClusterQuery::ManagedFields => {
                let Some(source) = RouteSource::of_member(&self.member) else { return Ok(Value::Null) };
                let (Key { namespace, name }, of) = (&self.member.key, watched_resource(source.route));
                let api: Api<Object> = Api::namespaced_with(client, namespace, &of);
                let doing = format!("read the {}", of.kind);
                let route = with_kubernetes_timeout(self, &doing, api.get_metadata_opt(name)).await?;
                json!(route.map(|route| route.metadata.managed_fields))
            }
        })
    }

    /// Answers [`ClusterQuery::Keys`].
    async fn keys(&self, kind: &str, key: &Key) -> Result<Value, ReconcileError> {
        let (client, doing) = (self.context.sender.kubernetes.clone(), format!("read {kind} {key}"));
        let keys: Option<Option<Vec<String>>> = if kind == "Secret" {
            if !self.context.shared.lock().cache.settings.allows_secrets_in(&key.namespace) {
                return Ok(Value::Null);
            }
            let api: Api<Secret> = Api::namespaced(client, &key.namespace);
            let secret =
                with_kubernetes_timeout(self, &doing, unless_unavailable(api.get_opt(&key.name))).await?;
            secret.map(|secret| Some(secret?.data.unwrap_or_default().into_keys().collect()))
        } else {
            let api: Api<ConfigMap> = Api::namespaced(client, &key.namespace);
            let map =
                with_kubernetes_timeout(self, &doing, unless_unavailable(api.get_opt(&key.name))).await?;
            map.map(|map| {
                let ConfigMap { data, binary_data, .. } = map?;
                Some(
                    data.unwrap_or_default()
                        .into_keys()
                        .chain(binary_data.unwrap_or_default().into_keys())
                        .collect(),
                )
            })
        };
        Ok(keys.map_or(Value::Null, |keys| keys.map_or(Value::Bool(false), Value::from)))
    }

    /// Whether an uncached list of routes and classes matches the cache, and neither has changed since the
    /// change counter was `at`.
    pub(super) async fn is_cache_current(&self, at: u64) -> Result<bool, ReconcileError> {
        for of in Watched::all().filter(|of| of.role != Role::Backend) {
            if of.is_optional && !self.is_listable(of).await? {
                // When Gateway API is turned off, Helm deletes the GatewayClass and the roles before this process ends.
                let state = self.context.shared.lock();
                if state.routing.as_ref().is_some_and(|index| index.watches(of) && index.has_lost_a_class()) {
                    return Ok(false);
                }
                continue;
            }
            let listed = self.versions(of).await?;
            let state = self.context.shared.lock();
            if !state
                .routing
                .as_ref()
                .is_some_and(|index| index.objects_changed() <= at && index.versions(of) == listed)
            {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Whether a kind is watched, and neither its CRD nor the right to list it has been removed since.
    async fn is_listable(&self, of: Watched) -> Result<bool, ReconcileError> {
        let api = {
            let state = self.context.shared.lock();
            let is_watched = state.routing.as_ref().is_some_and(|index| index.watches(of));
            routing_apis(&self.context.sender.kubernetes, of, &state.cache.scope.namespaces)
                .pop()
                .filter(|_| is_watched)
        };
        let (Some(api), one) = (api, ListParams::default().limit(1)) else { return Ok(false) };
        let list = unless_unavailable(api.list_metadata(&one));
        Ok(with_kubernetes_timeout(self, &format!("list {}", of.plural), list).await?.is_some())
    }

    async fn versions(&self, of: Watched) -> Result<BTreeMap<Key, String>, ReconcileError> {
        let client = &self.context.sender.kubernetes;
        let apis = routing_apis(client, of, &self.context.shared.lock().cache.scope.namespaces);
        let version = |one| {
            let one = Resource::from(one);
            (one.key(), one.metadata.resource_version)
        };
        let mut versions = BTreeMap::new();
        for api in apis {
            versions
                .append(&mut self.list(&api, &format!("list objects of kind {}", of.kind), version).await?);
        }
        Ok(versions)
    }

    /// Lists all pages, and keeps only what `keep` returns for each object.
    pub(super) async fn list<T, C: Default + Extend<T>>(
        &self,
        api: &Api<Object>,
        doing: &str,
        keep: impl Fn(Object) -> T,
    ) -> Result<C, ReconcileError> {
        let (mut all, mut params) = (C::default(), ListParams::default().limit(KUBERNETES_PAGE));
        loop {
            let page = with_kubernetes_timeout(self, doing, api.list(&params)).await?;
            all.extend(page.items.into_iter().map(&keep));
            let Some(next) = page.metadata.continue_.filter(|next| !next.is_empty()) else { return Ok(all) };
            params = params.continue_token(&next);
        }
    }
}

/// Returns `None` if a read is forbidden or its kind is not served.
async fn unless_unavailable<T>(read: impl Future<Output = kube::Result<T>>) -> kube::Result<Option<T>> {
    match read.await {
        Err(kube::Error::Api(status)) if [403, 404].contains(&status.code) => Ok(None),
        result => result.map(Some),
    }
}

/// The certificate is never used, so only its form is checked.
fn has_certificate(secret: &Secret) -> bool {
    [("tls.crt", "-----BEGIN CERTIFICATE-----"), ("tls.key", "PRIVATE KEY-----")].iter().all(|(key, mark)| {
        let value = secret.data.as_ref().and_then(|data| data.get(*key));
        value.is_some_and(|value| String::from_utf8_lossy(&value.0).contains(mark))
    })
}

/// The tunnel ID in a connector's token, which is base64-encoded JSON.
pub(super) fn tunnel_of_token(text: &str) -> Option<String> {
    let decoded: ByteString = serde_json::from_value(json!(text.trim())).ok()?;
    Some(serde_json::from_slice::<Value>(&decoded.0).ok()?["t"].as_str()?.to_owned())
}

/// Runs a Kubernetes call with the configured timeout.
pub(super) async fn with_kubernetes_timeout<T>(
    work: &ReconcileContext<'_>,
    doing: &str,
    call: impl Future<Output = Result<T, kube::Error>>,
) -> Result<T, ReconcileError> {
    let why = match tokio::time::timeout(work.context.sender.kubernetes_timeout, call).await {
        Ok(Ok(answer)) => return Ok(answer),
        Ok(Err(kube::Error::Api(status))) => status.message,
        Ok(Err(_)) => "no valid response from the API server".to_owned(),
        Err(_) => "request timed out".to_owned(),
    };
    Err(ReconcileError::fault(format!("cannot {doing}: {why}")))
}

fn access_source(cache: &Cache, kind: &str, key: &Key) -> Result<AccessSource, String> {
    gather::place(cache, kinds::kind(kind).ok_or_else(|| format!("the kind {kind} is not registered"))?, key)
}

impl Resources for Cache {
    fn has_kinds(&self) -> bool {
        self.kinds().next().is_some()
    }
    fn offered_records(&self) -> BTreeSet<String> {
        self.offered_records.values().map(|(id, _)| id.clone()).collect()
    }
    fn watches(&self, kind: &str) -> bool {
        self.kinds().any(|one| one.name == kind)
    }
    fn is_ready_for(&self, kind: &'static str) -> bool {
        self.is_ready_for(kind)
    }
    fn all(&self, kind: &'static str) -> Vec<MemberId> {
        self.all(kind).collect()
    }
    fn get(&self, kind: &'static str, key: &Key) -> Lookup<Resource> {
        self.get(kind, key)
    }
    fn is_frozen(&self, account: &str) -> bool {
        self.frozen_by(account).is_some()
    }
    fn is_going(&self, member: &MemberId) -> bool {
        self.is_going(member)
    }
    fn external_id(&self, kind: &str, key: &Key) -> Option<&str> {
        self.external_id(kind, key)
    }
    fn references(&self, member: &MemberId) -> &[(&'static str, Key)] {
        self.references(member)
    }
    fn claims(&self, kind: &'static str, ids: &[&str]) -> BTreeMap<String, Vec<Claim>> {
        self.claims(kind, ids.iter().copied())
    }
    fn account_id(&self, kind: &'static str, key: &Key) -> Result<String, String> {
        access_source(self, kind, key).map(|place| place.account)
    }
}
