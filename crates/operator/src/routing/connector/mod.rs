//! Runs cloudflared (the *connector*) in the cluster for each tunnel that serves routes or asks for it.
//!
//! The reconcile reads the connector's Kubernetes objects every 10 seconds and on watch events, and applies the steps
//! that `routing::connector` returns. It also fetches the tunnel's token.

pub(crate) mod health;
pub(crate) mod objects;

use std::time::Duration;

use cf_api::budget::Class;
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Resource};
use kube::core::ApiResource;
use model::limits::{CONNECTOR_POLL_INTERVAL, POLL_INTERVAL_MIN};
use model::{Event, Lookup, MemberId, NextCheck, namespace_owner};
use routing::connector::{
    ConnectorConfig, ConnectorSettings, Decision, Hold, Location, Owner, Step, Target, TokenHash, decide,
    interim, predecessor, remove, stop,
};
use routing::index::previous::{ConnectorPlace, RunningTunnels};
use routing::index::{ConnectorNeed, TunnelSource, TunnelToken};
use routing::reconcile::{Answers, Endpoint, ReconcileError};
use routing::types::sources::CLASS;
use serde_json::Value;

use self::health::Observed;
use self::objects::{ConnectorObjects, WriteError, deployments};
use super::context::ReconcileContext;
use crate::cache::object::{self, connector_resource};

/// The maximum number of steps per reconcile. The longest cases are migrating and applying two objects and then
/// updating the Deployment for a new token, or deleting and recreating the three objects of a replaced tunnel. A final
/// step confirms the result. Needing more means that the API server is not keeping what was applied.
const STEPS_MAX: usize = 7;

pub(super) async fn run(work: &mut ReconcileContext<'_>) -> Result<NextCheck, ReconcileError> {
    let Some(config) = work.config.connector.clone() else { return Ok(NextCheck::Forget) };
    let tunnel = work.member.key.name.clone();
    let (need, at) = {
        let state = work.context.shared.lock();
        let Some(index) = &state.routing else { return Ok(NextCheck::Forget) };
        let has_usual_deployment = match index.source_of(&tunnel) {
            Some(TunnelSource::Default) => index.previous_defaults().next().is_none(),
            Some(TunnelSource::Previous(_)) => true,
            Some(TunnelSource::Tunnel(_)) | None => false,
        };
        let exists = state.connectors.has_deployment(&tunnel, has_usual_deployment);
        let is_watched =
            |key: &Key| !state.cache.is_unwatched(&MemberId { kind: TUNNEL_KIND, key: key.clone() });
        let labelled =
            state.connectors.tunnels_of(&tunnel, |key| state.cache.get(TUNNEL_KIND, key).found().is_some());
        let labelled = Vec::from_iter(labelled.into_iter().filter(is_watched));
        (index.connector_need(&tunnel, &labelled, exists, &state.cache), index.changes())
    };
    if !matches!(need, ConnectorNeed::Run(_)) {
        // Forget the last warning, so that it is published again if the problem returns.
        work.context.shared.lock().connectors.is_news(&tunnel, None);
        health::forget(work, &tunnel);
    }
    match need {
        ConnectorNeed::None => Ok(NextCheck::Forget),
        ConnectorNeed::Later => Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Retry)),
        ConnectorNeed::Keep => Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Drift)),
        ConnectorNeed::Untaken => Ok(NextCheck::Wait),
        ConnectorNeed::Run(source) => {
            let place = place(work, &source).await?;
            if place == ConnectorPlace::Nowhere {
                return Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Drift));
            }
            let connector = Connector { source: &source, tunnel: &tunnel, place };
            match is_spare(work, &source, &tunnel).await? {
                Some(false) => {}
                Some(true) => return stand_down(work, &config, connector).await,
                None => return Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Retry)),
            }
            let token = token(work, &source, &tunnel, config.token_interval).await?;
            let is_lagging = health::is_lagging(work, &source, &tunnel).await;
            let mut observed = None;
            let done = apply_steps(work, &config, connector, token, is_lagging, &mut observed).await;
            if let Some(observed) = &observed {
                let blocked = done.as_ref().err().map(|failure| failure.message.as_str());
                health::report(work, &tunnel, observed, config.pods, blocked);
            }
            done
        }
        ConnectorNeed::End(key) => {
            let location = Location::Tunnel {
                tunnel: key.clone(),
                uid: String::new(),
                namespace: None,
                id: tunnel.to_string(),
            };
            end(work, &key, &location, at).await
        }
    }
}

/// The connector that a reconcile runs.
#[derive(Clone, Copy)]
struct Connector<'a> {
    source: &'a TunnelSource,
    /// The tunnel's ID.
    tunnel: &'a str,
    place: ConnectorPlace,
}

impl Connector<'_> {
    async fn state<'w>(
        self,
        work: &'w ReconcileContext<'w>,
        config: &ConnectorConfig,
    ) -> Result<ConnectorState<'w>, ReconcileError> {
        match self.source {
            TunnelSource::Default | TunnelSource::Previous(_) => {
                default_tunnel(work, config, self.place).await
            }
            TunnelSource::Tunnel(key) => of_tunnel(work, key, self.tunnel),
        }
    }

    /// Leaves out the other one of the usual and the interim Deployment, which have the same ownership label.
    fn own(self, listed: Option<&[Value]>) -> Option<Vec<Value>> {
        let is_own =
            |deployment: &&Value| interim::is_interim(deployment) == (self.place == ConnectorPlace::Interim);
        listed.map(|listed| listed.iter().filter(is_own).cloned().collect())
    }
}

fn is_moving(work: &ReconcileContext<'_>) -> bool {
    work.plan(|cx| cx.index.previous_defaults().next().is_some()) != Some(false)
}

/// See [`routing::index::Index::connector_place`]. The Secret is read only while hosts move to a new default tunnel.
async fn place(work: &ReconcileContext<'_>, source: &TunnelSource) -> Result<ConnectorPlace, ReconcileError> {
    let running = match source {
        TunnelSource::Default | TunnelSource::Previous(_) if is_moving(work) => {
            ConnectorObjects::default_tunnel(work).running_tunnels().await?
        }
        _ => RunningTunnels::default(),
    };
    Ok(work.plan(|cx| cx.index.connector_place(source, &running)).unwrap_or(ConnectorPlace::Nowhere))
}

/// See [`routing::index::Index::is_connector_spare`].
async fn is_spare(
    work: &mut ReconcileContext<'_>,
    source: &TunnelSource,
    tunnel: &str,
) -> Result<Option<bool>, ReconcileError> {
    let Some(registrar) = &work.context.registrar else { return Ok(Some(false)) };
    let mut answers = Answers::new(work.member.clone(), work.class);
    let account = work.resolve(&mut answers, |answers| Ok(answers.access(source)?.account.clone())).await?;
    let registry = registrar.cached(work.context, &account, &work.time).await;
    Ok(work.plan(|cx| cx.index.is_connector_spare(tunnel, &registry, cx.resources)).flatten())
}

/// Keeps a connector from running while only another cluster can answer the tunnel's requests.
async fn stand_down(
    work: &ReconcileContext<'_>,
    config: &ConnectorConfig,
    connector: Connector<'_>,
) -> Result<NextCheck, ReconcileError> {
    let tunnel = connector.tunnel;
    health::forget(work, tunnel);
    // A GitOps tool may wait for a Gateway before it applies the routes that would start the connector.
    work.plan(|cx| cx.index.set_connector_available(tunnel, Some(true), cx.resources, cx.wakes));
    let (location, parts, listed, _) = connector.state(work, config).await?;
    match stop(&location, &parts.standing(connector.own(listed.as_deref())).await?) {
        Decision::Done => {}
        Decision::Hold(hold) => return Err(ReconcileError::fault(hold.to_string())),
        Decision::Step(step) => parts.send(&step, None).await?,
    }
    Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Drift))
}

/// Applies steps until the connector's objects are in sync. Leaves the last state that it read in `observed`, also on
/// failure.
async fn apply_steps(
    work: &ReconcileContext<'_>,
    config: &ConnectorConfig,
    connector: Connector<'_>,
    (token, hash): (Option<TunnelToken>, Lookup<TokenHash>),
    is_lagging: Option<bool>,
    observed: &mut Option<Observed>,
) -> Result<NextCheck, ReconcileError> {
    let Connector { source, tunnel, place } = connector;
    let serves_routes = work.plan(|cx| cx.index.serves_routes(tunnel)) == Some(true);
    for _ in 0..STEPS_MAX {
        let (location, parts, listed, about) = connector.state(work, config).await?;
        let mut settings = ConnectorSettings { is_lagging, ..settings(config, location, serves_routes) };
        let live = parts.standing(connector.own(listed.as_deref())).await?;
        let listed = listed.unwrap_or_default();
        if place == ConnectorPlace::Interim {
            interim::inherit(&mut settings, &listed);
        }
        let Observed { live, about, .. } =
            observed.insert(Observed { location: settings.location.clone(), live, about });
        match decide(&settings, &hash, live, &health::contention(work, tunnel)) {
            Decision::Done => {
                work.context.shared.lock().connectors.is_news(tunnel, None);
                // With an unknown token, the usual Deployment may still have that of the previous tunnel.
                if (source, place) == (&TunnelSource::Default, ConnectorPlace::Usual)
                    && token.is_some()
                    && let Some(removal) = interim::obsolete(&settings.location, &listed, config.pods)
                    && !is_moving(work)
                {
                    // The token goes first, because only the Deployment shows that anything is left to remove.
                    parts.set_interim_token(None).await?;
                    parts.send(&Step::Remove(removal), None).await?;
                }
                return Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Drift));
            }
            Decision::Hold(hold) => return Err(held(work, tunnel, &hold, about.clone())),
            Decision::Step(step) => match parts.send(&step, token.as_ref()).await {
                Ok(()) => health::sent(work, tunnel, &step, about),
                Err(WriteError::Held(hold)) => return Err(held(work, tunnel, &hold, about.clone())),
                Err(WriteError::Failed(error)) => return Err(error),
            },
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
) -> Result<NextCheck, ReconcileError> {
    if !work.is_cache_current(at).await? {
        return Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Retry));
    }
    let parts = ConnectorObjects::of_tunnel(work, key);
    for _ in 0..STEPS_MAX {
        match remove(location, &parts.standing(None).await?, CLASS) {
            // The tunnel may have a successor's connector too.
            Decision::Done => return Ok(NextCheck::After(CONNECTOR_POLL_INTERVAL, Class::Drift)),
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
    place: ConnectorPlace,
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
    let about = about.map(|object| (connector_resource(Target::Deployment), object));
    let namespace = work.config.namespace.clone();
    let (location, objects) = if place == ConnectorPlace::Interim {
        (Location::Interim { namespace, owner }, ConnectorObjects::interim(work))
    } else {
        (Location::Flags { namespace, owner }, ConnectorObjects::default_tunnel(work))
    };
    Ok((location, objects, Some(deployments), about))
}

fn of_tunnel<'w>(
    work: &'w ReconcileContext<'w>,
    key: &Key,
    id: &str,
) -> Result<ConnectorState<'w>, ReconcileError> {
    let found = work.context.shared.lock().cache.get(TUNNEL_KIND, key);
    let Lookup::Found(object) = found else {
        return Err(ReconcileError::fault(format!("{TUNNEL_KIND} {key} no longer exists")));
    };
    let labels = work.context.shared.lock().cache.namespace_labels(&key.namespace);
    let (uid, namespace) =
        (object.metadata.uid.clone(), namespace_owner::reference(&key.namespace, labels.found()));
    let location = Location::Tunnel { tunnel: key.clone(), uid, namespace, id: id.to_owned() };
    let about = kinds::kind(TUNNEL_KIND).map(|kind| (object::api_resource(kind), object));
    Ok((location, ConnectorObjects::of_tunnel(work, key), None, about))
}

/// Publishes one Event for a blocked connector, and returns an error that schedules a retry.
fn held(work: &ReconcileContext<'_>, tunnel: &str, hold: &Hold, about: EventTarget) -> ReconcileError {
    let note = hold.to_string();
    let told = hold.reason().map(|reason| (reason, note.clone()));
    let is_news = work.context.shared.lock().connectors.is_news(tunnel, told);
    if let (Some((of, object)), Some(reason)) = (about.filter(|_| is_news), hold.reason()) {
        work.context.publish(&of, &object, &Event { normal: false, reason, note, finding: None }, false);
    }
    // Retry less often if the problem needs manual action.
    let pause = if hold.needs_user_action() { POLL_INTERVAL_MIN } else { CONNECTOR_POLL_INTERVAL };
    ReconcileError::until(hold.to_string(), pause)
}

fn settings(config: &ConnectorConfig, location: Location, serves_routes: bool) -> ConnectorSettings {
    ConnectorSettings {
        location,
        image: config.image.clone(),
        pull_policy: config.pull_policy.clone(),
        protocol: config.protocol.clone(),
        extra_args: config.extra_args.clone(),
        replicas: config.replicas,
        customization: config.customization.clone(),
        serves_routes,
        is_lagging: None,
    }
}

/// Returns the tunnel token and its hash, fetching it if the cached one is older than `interval`. If the request fails,
/// the reconcile continues with the cached token, or with an unknown one.
async fn token(
    work: &mut ReconcileContext<'_>,
    source: &TunnelSource,
    tunnel: &str,
    interval: Duration,
) -> Result<(Option<TunnelToken>, Lookup<TokenHash>), ReconcileError> {
    let mut answers = Answers::new(work.member.clone(), work.class);
    work.resolve(&mut answers, |answers| answers.access(source).map(drop)).await?;
    let (cached, now) =
        work.plan(|cx| (cx.index.token(source).and_then(|token| token.clone()), cx.now)).unwrap_or_default();
    let is_fresh = cached.as_ref().is_some_and(|(_, at)| now < *at + interval);
    let cached = cached.and_then(|(token, _)| token);
    if is_fresh {
        return Ok(with_hash(cached));
    }
    let read = |answers: &Answers| {
        Ok(answers.get(source, Endpoint::Token(tunnel.to_owned()), "read the tunnel's token")?.cloned())
    };
    let answer = work.resolve(&mut answers, read).await;
    let keep = |token| work.plan(|cx| cx.index.token(source).map(|cached| *cached = Some((token, cx.now))));
    match answer {
        Ok(Some(answer)) => {
            let token = answer.as_str().map(|token| TunnelToken(token.to_owned()));
            let token = token
                .ok_or_else(|| ReconcileError::fault("Cloudflare's response contains no tunnel token"))?;
            keep(Some(token.clone()));
            Ok(with_hash(Some(token)))
        }
        Ok(None) => {
            // Report this only once. The tunnel's reconcile queues the connector, so repeating it would loop.
            work.plan(|cx| {
                cx.index.token(source)?.take().map(|_| cx.index.tunnel_is_missing(source, cx.wakes))
            });
            Ok((None, Lookup::Missing))
        }
        Err(failure) => {
            if failure.is_about_credentials() {
                // The API token was rejected, so retrying every few seconds would not help.
                keep(cached.clone());
            }
            tracing::warn!("{}", failure.message);
            Ok(with_hash(cached))
        }
    }
}

fn with_hash(token: Option<TunnelToken>) -> (Option<TunnelToken>, Lookup<TokenHash>) {
    let unknown = || Lookup::Unknown("Cloudflare did not return the token".to_owned());
    let hash = token.as_ref().map_or_else(unknown, |token| Lookup::Found(TokenHash::of(&token.0)));
    (token, hash)
}
