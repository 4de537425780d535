//! Performs the writes of `kflare uninstall`: sends the planned cleanup for routes and deletes the Kubernetes
//! objects that run cloudflared (the connectors).
//!
//! It holds both kflare's Lease and that of STRRL's ingress controller, so neither can write at the same time. The
//! caller plans the writes, including their proof of ownership. Connector objects are selected by label and deleted
//! with a UID precondition.

use std::sync::Arc;
use std::time::Duration;

use cf_api::budget::Class;
use k8s_openapi::api::coordination::v1::Lease as LeaseObject;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use kinds::names::ingress::OLD_LEASE;
use kinds::names::{self, connector};
use kinds::{Key, Kind, Resource};
use kube::api::{ApiResource, DeleteParams, ListParams, PostParams, Preconditions};
use kube::{Api, Client};
use model::{Act, Outcome};
use routing::connector::Target;
use tokio::sync::watch;
use tokio::task::JoinSet;

use crate::cache::object::{self, Object, connector_resource};
use crate::cache::scope;
use crate::cloudflare::transport::Transport;
use crate::config::Config;
use crate::credentials::Tokens;
use crate::leader::{self, Candidate, LeaderConfig, Leadership, Lease};
use crate::preview::sender;
use crate::reconcile::send::Sender;
use crate::telemetry::metrics::Metrics;
use crate::timings::deadline::{Parked, ReconcileTimer};
use crate::watch::timeout::bounded;

/// How long to wait for a Lease. This is longer than it takes an abandoned Lease to expire.
const LEASE_WAIT: Duration = Duration::from_secs(40);

/// An error during uninstall.
#[derive(Debug, thiserror::Error)]
pub enum UninstallError {
    /// Another process holds the Lease.
    #[error("another process holds the Lease {0}: scale the operator to 0 replicas first")]
    Held(String),
    /// The operator's Lease is in a namespace other than `--namespace`.
    #[error(
        "an operator holds its Lease in namespace {0}, not in --namespace: use --namespace {0}, or stop that operator"
    )]
    Elsewhere(String),
    /// A request failed or got no response.
    #[error("cannot {doing}: {why}")]
    Failed {
        /// The operation, as a phrase that follows "cannot".
        doing: String,
        /// The cause. If there was no response, the operation may still have succeeded.
        why: String,
    },
}

/// A Kubernetes object that belongs to a connector (a cloudflared deployment).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConnectorObject {
    /// The object's kind.
    pub target: Target,
    /// The object's namespace and name.
    pub key: Key,
    /// The Tunnel that the connector belongs to, or `None` for the default tunnel.
    pub tunnel: Option<Key>,
    uid: String,
}

/// Performs the uninstall while holding both Leases.
pub struct Uninstaller {
    kube: Client,
    sender: Sender,
    old: Lease,
    config: Config,
    leaders: [LeaderConfig; 2],
    candidates: JoinSet<()>,
}

impl Uninstaller {
    /// Acquires both Leases.
    ///
    /// # Errors
    /// Fails if another process holds either Lease, or if the namespace cannot be the operator's.
    pub async fn begin(
        kube: Client,
        cloudflare: Transport,
        config: Config,
        leader: LeaderConfig,
    ) -> Result<Self, UninstallError> {
        let metrics = Arc::new(Metrics::default());
        let kube = bounded(kube, config.timings.kubernetes_request, Arc::clone(&metrics));
        check_namespace(&kube, &leader).await?;
        let leaders = [leader.clone(), LeaderConfig { name: OLD_LEASE, ..leader }];
        let (mut candidates, mut leases) = (JoinSet::new(), Vec::new());
        for leader in &leaders {
            let (told, leadership) = watch::channel(Leadership::Waiting);
            let (timings, clock) = (config.timings.clone(), Arc::clone(&config.clock));
            let (metrics, seed) = (Arc::clone(&metrics), config.seed);
            let candidate = Candidate::new(kube.clone(), leader.clone(), timings, clock, seed, metrics, told);
            candidates.spawn(candidate.run());
            let lease = Lease::of(leadership);
            if tokio::time::timeout(LEASE_WAIT, lease.won()).await.is_err() {
                candidates.shutdown().await;
                return Err(UninstallError::Held(format!("{}/{}", leader.namespace, leader.name)));
            }
            leases.push(lease);
        }
        let own = leases.first().cloned().unwrap_or_else(Lease::unneeded);
        let old = leases.pop().unwrap_or_else(Lease::unneeded);
        let sender = sender(kube.clone(), cloudflare, &config, &metrics, own);
        Ok(Self { kube, sender, old, config, leaders, candidates })
    }

    /// Sends the acts in order, using these tokens, and stops at the first failure.
    pub async fn send(&self, acts: &[Act], tokens: &Tokens) -> Result<(), UninstallError> {
        let time = ReconcileTimer::start(self.config.reconcile_timeout, Parked::default());
        for act in acts {
            let doing = || match &act.request {
                model::Request::Cloudflare { call, .. } => format!("{} {}", call.method, call.uri()),
                model::Request::Kubernetes(patch) => {
                    format!("remove the finalizer from {} {}", patch.target.name(), patch.key)
                }
            };
            let failed = |why: String| UninstallError::Failed { doing: doing(), why };
            if !self.old.may_send() {
                return Err(failed("lost the Lease of STRRL's ingress controller".to_owned()));
            }
            match self.sender.act(act, Class::User, tokens, &time, &|| None).await {
                Outcome::Done(_) | Outcome::Gone => {}
                Outcome::Refused(error) => return Err(failed(error.text())),
                Outcome::NotSent(cause) | Outcome::Unknown(cause) => return Err(failed(cause.to_string())),
                Outcome::KubernetesFailed(why) => return Err(failed(why)),
                Outcome::Stale => {
                    return Err(failed("the object was modified concurrently; try again".to_owned()));
                }
            }
        }
        Ok(())
    }

    /// Deletes a connector object. Fails if the object was recreated after it was listed.
    pub async fn remove(&self, object: &ConnectorObject) -> Result<(), UninstallError> {
        self.delete(&connector_resource(object.target), &object.key, &object.uid).await
    }

    /// Like [`Self::remove`], for a resource that kflare created, such as the Tunnel of a Gateway.
    pub async fn remove_resource(&self, kind: &Kind, resource: &Resource) -> Result<(), UninstallError> {
        self.delete(&object::api_resource(kind), &resource.key(), &resource.metadata.uid).await
    }

    async fn delete(&self, of: &ApiResource, key: &Key, uid: &str) -> Result<(), UninstallError> {
        let failed = |why: String| UninstallError::Failed { doing: format!("delete {} {key}", of.kind), why };
        if !self.sender.lease.may_send() || !self.old.may_send() {
            return Err(failed("lost a leader election Lease".to_owned()));
        }
        let preconditions = Preconditions { uid: Some(uid.to_owned()), resource_version: None };
        let params = DeleteParams { preconditions: Some(preconditions), ..DeleteParams::background() };
        let api: Api<Object> = Api::namespaced_with(self.kube.clone(), &key.namespace, of);
        match api.delete(&key.name, &params).await {
            Err(kube::Error::Api(status)) if status.code != 404 => Err(failed(status.message.clone())),
            Ok(_) | Err(kube::Error::Api(_)) => Ok(()),
            Err(error) => Err(failed(error.to_string())),
        }
    }

    /// Releases both Leases.
    pub async fn end(mut self) {
        self.candidates.shutdown().await;
        for leader in self.leaders.iter().rev() {
            let limit = self.config.timings.lease_renew_deadline;
            leader::release(self.kube.clone(), leader, &self.config.clock, limit).await;
        }
    }
}

/// Checks that `--namespace` can be the operator's namespace, because a Lease only excludes operators in the same
/// namespace. If it has no Lease, none may be held in another namespace, and creating one must be possible.
async fn check_namespace(kube: &Client, leader: &LeaderConfig) -> Result<(), UninstallError> {
    let failed = |doing: &str, error: kube::Error| {
        let why = match error {
            kube::Error::Api(status) => status.message.clone(),
            error => error.to_string(),
        };
        UninstallError::Failed { doing: doing.to_owned(), why }
    };
    let here: Api<LeaseObject> = Api::namespaced(kube.clone(), &leader.namespace);
    if here.get_opt(leader.name).await.map_err(|error| failed("read the Lease", error))?.is_some() {
        return Ok(());
    }
    let named = ListParams::default().fields(&format!("metadata.name={}", leader.name));
    let all = Api::<LeaseObject>::all(kube.clone()).list(&named).await;
    let all =
        all.map_err(|error| failed("search other namespaces for the Lease (--namespace has none)", error))?;
    let held_in = |lease: LeaseObject| {
        lease.spec?.holder_identity.filter(|holder| !holder.is_empty()).and(lease.metadata.namespace)
    };
    if let Some(namespace) = all.into_iter().find_map(held_in) {
        return Err(UninstallError::Elsewhere(namespace));
    }
    let metadata = ObjectMeta { name: Some(leader.name.to_owned()), ..ObjectMeta::default() };
    let dry = PostParams { dry_run: true, ..PostParams::default() };
    let made = here.create(&dry, &LeaseObject { metadata, spec: None }).await;
    made.map(drop).map_err(|error| {
        failed("create a Lease in --namespace (if it was deleted, use another namespace)", error)
    })
}

/// Lists the objects of the default tunnel's connector by label, regardless of their names. Deployments come first,
/// because their Pods use the Secret.
///
/// `secret` limits the list of Secrets to that name, which needs no permission for the namespace's other Secrets.
pub async fn default_tunnel_connector(
    kube: &Client,
    namespace: &str,
    secret: Option<&str>,
) -> Result<Vec<ConnectorObject>, UninstallError> {
    let selector = format!("{}={}", connector::CONNECTOR_LABEL, connector::DEPLOYMENT);
    let mut found = Vec::new();
    for (target, name) in [(Target::Deployment, None), (Target::Secret, secret)] {
        let api = Api::namespaced_with(kube.clone(), namespace, &connector_resource(target));
        found.extend(labelled(api, target, &selector, name).await?);
    }
    Ok(found)
}

/// Lists the connector objects of Tunnels in the operator's namespaces: those with the Tunnel label
/// and the connector name suffix.
pub async fn connectors_of_tunnels(
    kube: &Client,
    config: &Config,
) -> Result<Vec<ConnectorObject>, UninstallError> {
    let mut found = Vec::new();
    for target in [Target::Deployment, Target::Budget, Target::Secret] {
        let namespaces = match target {
            Target::Secret => config.scope.for_secrets(&config.settings.secret_namespaces),
            _ => &config.scope.namespaces,
        };
        for api in scope::apis(kube, &connector_resource(target), namespaces) {
            let named =
                labelled(api, target, names::TUNNEL_LABEL, None).await?.into_iter().filter_map(|object| {
                    let name = object.key.name.strip_suffix(connector::SUFFIX)?;
                    let tunnel = Some(Key::new(object.key.namespace.clone(), name));
                    Some(ConnectorObject { tunnel, ..object })
                });
            found.extend(named);
        }
    }
    Ok(found)
}

async fn labelled(
    api: Api<Object>,
    target: Target,
    selector: &str,
    name: Option<&str>,
) -> Result<Vec<ConnectorObject>, UninstallError> {
    let doing = || format!("list {target} objects with label {selector}");
    let field_selector = name.map(|name| format!("metadata.name={name}"));
    let listed =
        api.list_metadata(&ListParams { field_selector, ..ListParams::default() }.labels(selector)).await;
    let listed = listed.map_err(|error| UninstallError::Failed { doing: doing(), why: error.to_string() })?;
    let read = |ObjectMeta { name, namespace, uid, .. }| {
        let key = Key::new(namespace.unwrap_or_default(), name?);
        Some(ConnectorObject { target, key, tunnel: None, uid: uid? })
    };
    // An API server always sets both. Without the UID, a delete could hit another object with the same name.
    let no_name =
        || UninstallError::Failed { doing: doing(), why: "an object has no name or UID".to_owned() };
    listed.items.into_iter().map(|one| read(one.metadata).ok_or_else(no_name)).collect()
}
