//! Runs cloudflared (the *connector*) in the cluster for each tunnel that kflare owns.
//!
//! The reconcile reads the connector's Kubernetes objects every 10 seconds and on watch events, and applies the steps
//! that `plan::connector` returns. This module decides whether a tunnel needs a connector, and fetches its token.

mod health;
pub(crate) mod objects;
pub(crate) mod watch;

use std::fmt;
use std::time::Duration;

use cf_api::budget::Class;
use cf_api::request::{Method, Request};
use kinds::names::ingress::PARAMETERS_KIND;
use kinds::{Key, Resource};
use kube::core::ApiResource;
use plan::connector::{
    Customization, Decision, Hold, Location, Owner, Pods, Replicas, Settings, Target, TokenHash, decide_with,
    predecessor, remove,
};
use plan::ingress::Selection;
use plan::ingress::acts::TUNNEL_TOKEN;
use plan::ingress::class::of_class;
use plan::ingress::objects::IngressClass;
use plan::limits::{CONNECTOR_POLL_INTERVAL, POLL_INTERVAL_MIN};
use plan::{Event, Lookup, MemberId};
use serde_json::Value;
use tokio::time::Instant;

use self::health::Observed;
use self::objects::{ConnectorObjects, api_resource, deployments};
use super::Index;
use super::index::last_sync::TunnelOwnership;
use super::index::snapshot::json;
use super::index::tunnels::TunnelSource;
use super::reconcile::context::{ReadFailure, ReconcileContext, ReconcileError};
use crate::cache::{Cache, object};
use crate::queue::Requeue;
use crate::state::State;
use crate::telemetry::metrics::Operation;

/// The maximum number of steps per reconcile. The longest cases are migrating and applying two objects and then
/// updating the Deployment for a new token, or deleting and recreating the three objects of a replaced tunnel. A final
/// step confirms the result. Needing more means that the API server is not keeping what was applied.
const STEPS_MAX: usize = 7;

/// Settings for the cloudflared Deployment.
#[derive(Clone, Debug)]
pub struct ConnectorConfig {
    /// The cloudflared container image, if the user chose one.
    pub image: Option<String>,
    /// The image pull policy.
    pub pull_policy: String,
    /// The protocol that cloudflared uses to connect to Cloudflare.
    pub protocol: String,
    /// Extra command-line arguments for cloudflared.
    pub extra_args: Vec<String>,
    /// The number of Pods.
    pub replicas: Replicas,
    /// The contents of the customization file.
    pub customization: Option<Customization>,
    /// The name of the Deployment that owns the default connector's objects.
    pub owner: Option<String>,
    /// How long a tunnel token is cached before it is fetched again.
    pub token_interval: Duration,
    /// Whether the cluster runs Pods.
    pub pods: Pods,
}

/// The token that cloudflared runs with. Its `Debug` output omits the value.
#[derive(Clone)]
pub(crate) struct TunnelToken(pub(super) String);

impl fmt::Debug for TunnelToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TunnelToken")
    }
}

pub(super) async fn run(work: &mut ReconcileContext<'_>) -> Result<Requeue, ReconcileError> {
    let Some(config) = work.config.connector.clone() else { return Ok(Requeue::Forget) };
    let tunnel = work.member.key.name.clone();
    let (need, at) = {
        let state = work.context.shared.lock();
        (Need::of(&state, &tunnel), state.ingress.as_ref().map_or(0, Index::changes))
    };
    if !matches!(need, Need::Run(_)) {
        // Forget the last warning, so that it is published again if the problem returns.
        work.index(|index, _| index.fingerprints.is_news(&tunnel, None));
        health::forget(work, &tunnel);
    }
    match need {
        Need::None => Ok(Requeue::Forget),
        Need::Later => Ok(Requeue::After(work.pause(CONNECTOR_POLL_INTERVAL), Class::Retry)),
        Need::Untaken => Ok(Requeue::OnChange),
        Need::Run(source) => {
            work.open(&source).await?;
            let token = token(work, &source, &tunnel, config.token_interval).await?;
            let mut observed = None;
            let done = apply_steps(work, &config, (&source, &tunnel), token, &mut observed).await;
            if let Some(observed) = &observed {
                let blocked = done.as_ref().err().map(|failure| failure.message.as_str());
                health::report(work, (&source, &tunnel), observed, config.pods, blocked);
            }
            done
        }
        Need::End(key, location) => end(work, &key, &location, at).await,
    }
}

/// Applies steps until the connector's objects are in sync. Leaves the last state that it read in `observed`, also on
/// failure.
async fn apply_steps(
    work: &ReconcileContext<'_>,
    config: &ConnectorConfig,
    (source, tunnel): (&TunnelSource, &str),
    (token, hash): (Option<TunnelToken>, Lookup<TokenHash>),
    observed: &mut Option<Observed>,
) -> Result<Requeue, ReconcileError> {
    for _ in 0..STEPS_MAX {
        let (location, parts, listed, about) = match source {
            TunnelSource::Default => default_tunnel(work, config).await?,
            TunnelSource::Tunnel(key) => of_tunnel(work, key, tunnel)?,
        };
        let settings = settings(config, location);
        let live = parts.standing(listed).await?;
        let Observed { live, about, .. } =
            observed.insert(Observed { location: settings.location.clone(), live, about });
        match decide_with(&settings, &hash, live, &health::contention(work, tunnel)) {
            Decision::Done => {
                work.index(|index, _| index.fingerprints.is_news(tunnel, None));
                return Ok(Requeue::After(work.pause(CONNECTOR_POLL_INTERVAL), Class::Drift));
            }
            Decision::Hold(hold) => return Err(held(work, tunnel, &hold, about.clone())),
            Decision::Step(step) => {
                parts.send(&step, token.as_ref()).await?;
                health::sent(work, tunnel, &step, about);
            }
        }
    }
    Err(ReconcileError::fault(
        "the connector's objects keep differing from what was applied; check for a webhook or controller that modifies them",
    ))
}

/// Deletes a connector that is no longer needed. Rules out a stale cache first, because this stops its Pods.
async fn end(
    work: &ReconcileContext<'_>,
    key: &Key,
    location: &Location,
    at: u64,
) -> Result<Requeue, ReconcileError> {
    if !work.is_confirmed(at).await? {
        return Ok(Requeue::After(work.pause(CONNECTOR_POLL_INTERVAL), Class::Retry));
    }
    let parts = ConnectorObjects::of_tunnel(work, key);
    for _ in 0..STEPS_MAX {
        match remove(location, &parts.standing(None).await?) {
            Decision::Done => return Ok(Requeue::Forget),
            Decision::Hold(hold) => return Err(ReconcileError::fault(hold.to_string())),
            Decision::Step(step) => parts.send(&step, None).await?,
        }
    }
    Err(ReconcileError::fault(
        "the connector's objects keep reappearing after deletion; check for a controller that recreates them",
    ))
}

/// The object on which Events about a connector are published.
type EventTarget = Option<(ApiResource, Resource)>;

/// A connector's location, its objects, the Deployments in its namespace if they were listed, and its Event target.
type ConnectorState<'w> = (Location, ConnectorObjects<'w>, Option<Vec<Value>>, EventTarget);

async fn default_tunnel<'w>(
    work: &'w ReconcileContext<'w>,
    config: &ConnectorConfig,
) -> Result<ConnectorState<'w>, ReconcileError> {
    let deployments = deployments(work).await?;
    if let Some(name) = predecessor(&deployments) {
        let message = format!(
            "Deployment {name} runs STRRL's ingress controller; scale it to 0 so that only kflare writes to the tunnel"
        );
        return Err(ReconcileError::until(message, CONNECTOR_POLL_INTERVAL));
    }
    let named = config.owner.as_ref();
    let found = named.and_then(|name| deployments.iter().find(|one| one["metadata"]["name"] == **name));
    let owner = named.map(|name| {
        let uid = found.and_then(|found| found["metadata"]["uid"].as_str());
        uid.map_or(Lookup::Missing, |uid| Lookup::Found(Owner { name: name.clone(), uid: uid.to_owned() }))
    });
    let about = found.and_then(|object| serde_json::from_value::<Resource>(object.clone()).ok());
    let about = about.map(|object| (api_resource(Target::Deployment), object));
    let location = Location::Flags { namespace: work.config.namespace.clone(), owner };
    Ok((location, ConnectorObjects::default_tunnel(work), Some(deployments), about))
}

fn of_tunnel<'w>(
    work: &'w ReconcileContext<'w>,
    key: &Key,
    id: &str,
) -> Result<ConnectorState<'w>, ReconcileError> {
    let found = work.context.shared.lock().cache.get(PARAMETERS_KIND, key);
    let Lookup::Found(object) = found else {
        return Err(ReconcileError::fault(format!("{PARAMETERS_KIND} {key} no longer exists")));
    };
    let location = location(key, &object, id);
    let about = kinds::kind(PARAMETERS_KIND).map(|kind| (object::api_resource(kind), object));
    Ok((location, ConnectorObjects::of_tunnel(work, key), None, about))
}

fn location(key: &Key, tunnel: &Resource, id: &str) -> Location {
    Location::Tunnel { tunnel: key.clone(), uid: tunnel.metadata.uid.clone(), id: id.to_owned() }
}

/// Whether a tunnel needs a connector.
enum Need {
    /// Run a connector for this tunnel.
    Run(TunnelSource),
    /// The tunnel's ownership is unknown, or kflare does not own it.
    Untaken,
    /// Delete this Tunnel's connector.
    End(Key, Location),
    /// Change nothing and check again later, for example because the managed tunnels are not known yet.
    Later,
    /// There is no connector to manage.
    None,
}

impl Need {
    fn of(state: &State, tunnel: &str) -> Self {
        let Some(index) = &state.ingress else { return Self::None };
        let source = index.source_of(tunnel).cloned();
        let is_needed = match &source {
            Some(TunnelSource::Default) => true,
            Some(source @ TunnelSource::Tunnel(key)) => index.is_needed(source, key, &state.cache),
            None => false,
        };
        match source {
            Some(source) if is_needed && index.taken(&source) == TunnelOwnership::Yes => Self::Run(source),
            Some(_) if is_needed => Self::Untaken,
            Some(TunnelSource::Tunnel(key)) => Self::ended(index, key, tunnel, &state.cache),
            Some(TunnelSource::Default) => Self::None,
            None => match index.fingerprints.tunnel_of(tunnel) {
                Some(_) if index.leads.is_none() => Self::Later,
                Some(key) => Self::ended(index, key, tunnel, &state.cache),
                None => Self::None,
            },
        }
    }

    /// Handles a connector that may be obsolete. If its Tunnel is already deleted, garbage collection removes it.
    fn ended(index: &Index, key: Key, id: &str, cache: &Cache) -> Self {
        let Lookup::Found(object) = cache.get(PARAMETERS_KIND, &key) else { return Self::None };
        let kind = kinds::kind(PARAMETERS_KIND);
        let stands_for = kind.and_then(|kind| object.status_str(kind.identity.status));
        if stands_for != Some(id) || index.is_needed(&TunnelSource::Tunnel(key.clone()), &key, cache) {
            return Self::None;
        }
        let member = MemberId { kind: PARAMETERS_KIND, key: key.clone() };
        // Hosts that are moving away still point to this tunnel. Keep the existing objects, but create no new ones.
        let waits = object.is_deleting() && !index.dependents(&member, cache).is_empty();
        if waits || object.annotation(kinds::names::PAUSED) == Some("true") {
            return Self::Later;
        }
        let location = location(&key, &object, id);
        Self::End(key, location)
    }
}

impl Index {
    /// Whether a Tunnel needs its connector, which it does if any IngressClass references it, whatever the controller.
    /// A Tunnel that is being deleted needs it only while Ingresses use it, because a running connector blocks the
    /// deletion.
    fn is_needed(&self, source: &TunnelSource, key: &Key, cache: &Cache) -> bool {
        let is_named = |(name, class): (&Key, Resource)| {
            let controller = class.spec_str("/controller").unwrap_or_default();
            let Ok(read) = IngressClass::read(&json(&class)) else { return true };
            of_class(&name.name, &read, controller) == Selection::Tunnel(key.clone())
        };
        let is_going = cache.get(PARAMETERS_KIND, key).found().is_some_and(Resource::is_deleting);
        if !self.classes().any(is_named) {
            // The class may be recreated shortly. Keep the connector for as long as hosts may point to the tunnel.
            return !is_going && self.of(source).is_some_and(|served| served.ours().is_some());
        }
        let view = self.snapshot().filter(|_| is_going).map(|snapshot| snapshot.view(&self.config));
        view.is_none_or(|view| view.exposed.iter().any(|one| self.may_use(&view, one, source)))
    }
}

/// Publishes one Event for a blocked connector, and returns an error that schedules a retry.
fn held(work: &ReconcileContext<'_>, tunnel: &str, hold: &Hold, about: EventTarget) -> ReconcileError {
    let note = hold.to_string();
    let told = hold.reason().map(|reason| (reason, note.clone()));
    let is_news = work.index(|index, _| index.fingerprints.is_news(tunnel, told)) == Some(true);
    if let (Some((of, object)), Some(reason)) = (about.filter(|_| is_news), hold.reason()) {
        work.context.publish(&of, &object, &Event { normal: false, reason, note });
    }
    // Retry less often if the problem needs manual action.
    let pause = if hold.needs_user_action() { POLL_INTERVAL_MIN } else { CONNECTOR_POLL_INTERVAL };
    ReconcileError::until(hold.to_string(), pause)
}

fn settings(config: &ConnectorConfig, location: Location) -> Settings {
    Settings {
        location,
        image: config.image.clone(),
        pull_policy: config.pull_policy.clone(),
        protocol: config.protocol.clone(),
        extra_args: config.extra_args.clone(),
        replicas: config.replicas,
        customization: config.customization.clone(),
    }
}

/// Returns the tunnel token and its hash, fetching it if the cached one is older than `interval`. If the request fails,
/// the reconcile continues with the cached token, or with an unknown one.
async fn token(
    work: &ReconcileContext<'_>,
    source: &TunnelSource,
    tunnel: &str,
    interval: Duration,
) -> Result<(Option<TunnelToken>, Lookup<TokenHash>), ReconcileError> {
    let index = work.index(|index, _| index.of(source)?.token.clone()).flatten();
    let is_fresh = index.as_ref().is_some_and(|(_, at)| at.elapsed() < work.pause(interval));
    let index = index.map(|(token, _)| token);
    if let Some(token) = index.clone().filter(|_| is_fresh) {
        return Ok(with_hash(token));
    }
    let request = Request::new(Method::Get, TUNNEL_TOKEN, &[work.account(), tunnel])
        .map_err(|error| ReconcileError::fault(error.to_string()))?;
    match work.get(Operation::Tunnel, request, "read the tunnel's token").await {
        Ok(answer) => {
            let token = answer.as_str().map(|token| TunnelToken(token.to_owned()));
            let token = token
                .ok_or_else(|| ReconcileError::fault("Cloudflare's response contains no tunnel token"))?;
            keep(work, source, Some(token.clone()));
            Ok(with_hash(Some(token)))
        }
        Err(ReadFailure::Missing(_)) => {
            // Report this only once. The tunnel's reconcile queues the connector, so repeating it would loop.
            if work.index(|index, _| index.served.get_mut(source)?.token.take()).flatten().is_some() {
                work.report_tunnel_missing(source);
            }
            Ok((None, Lookup::Missing))
        }
        Err(ReadFailure::Error(failure)) => {
            if matches!(failure.again, Requeue::After(..)) {
                // The API token was rejected, so retrying every few seconds would not help.
                keep(work, source, index.clone().flatten());
            }
            tracing::warn!("{}", failure.message);
            Ok(with_hash(index.flatten()))
        }
    }
}

fn keep(work: &ReconcileContext<'_>, source: &TunnelSource, token: Option<TunnelToken>) {
    work.index(|index, _| {
        if let Some(served) = index.served.get_mut(source) {
            served.token = Some((token, Instant::now()));
        }
    });
}

fn with_hash(token: Option<TunnelToken>) -> (Option<TunnelToken>, Lookup<TokenHash>) {
    let unknown = || Lookup::Unknown("Cloudflare did not return the token".to_owned());
    let hash = token.as_ref().map_or_else(unknown, |token| Lookup::Found(TokenHash::of(&token.0)));
    (token, hash)
}
