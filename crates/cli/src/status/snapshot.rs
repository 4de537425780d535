//! Reads everything that `kflare status` shows, and judges single resources by their conditions.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::Namespace;
use k8s_openapi::api::discovery::v1::EndpointSlice;
use k8s_openapi::api::events::v1::Event;
use kinds::names::routing::PARAMETERS_KIND;
use kinds::{Key, Reason, Resource, names};
use kube::core::NamespaceResourceScope;
use kube::{Api, Client, ResourceExt};
use operator::cache::object::namespace_labels;
use operator::preview::{IngressObjects, World, routing_view};
use plan::model::policy::is_paused;
use plan::routing::index::view::RoutingView;
use plan::routing::source::gateway::HTTP_ROUTE;
use plan::routing::source::{Objects, Watched};
use plan::routing::{DefaultTunnel, DefaultTunnelAccess, RoutingConfig};
use serde_json::{Value, json};

use super::report::{Health, State};
use crate::cluster::gateways::Gateways;
use crate::cluster::installation::Installation;
use crate::cluster::list::{self, list};
use crate::cluster::{ClusterError, timed_request};
use crate::run::Controller;

pub(super) const DEPLOYMENT: &str = "Deployment";
pub(super) const ENDPOINT_SLICE: &str = "EndpointSlice";
pub(super) const EVENT: &str = "Event";
pub(super) const NAMESPACE: &str = "Namespace";

/// The number of references that are followed to the cause of a failure. Access groups can form a cycle.
const CAUSES_MAX: usize = 8;

pub(super) struct Snapshot {
    pub(super) installation: Box<Installation>,
    /// The sandbox runs no Pods, and serves pending zones.
    pub(super) is_sandbox: bool,
    /// kflare's resources, and the objects that routing watches.
    objects: Objects,
    namespaces: Vec<Namespace>,
    /// The Deployments of the namespaces that can have a connector.
    pub(super) deployments: Vec<Value>,
    /// By Service.
    pub(super) endpoints: BTreeMap<Key, Vec<EndpointSlice>>,
    /// kflare's Events by the UID of their object, newest first.
    pub(super) events: BTreeMap<String, Vec<Event>>,
    pub(super) unread: BTreeMap<&'static str, String>,
}

/// Records a failed read. An unreachable server is an error, because every further list would wait for it too.
fn noted<T: Default>(
    unread: &mut BTreeMap<&'static str, String>,
    kind: &'static str,
    outcome: Result<T, ClusterError>,
) -> Result<T, ClusterError> {
    match outcome {
        Ok(_) | Err(ClusterError::Timeout { .. }) => outcome,
        Err(error) => {
            unread.insert(kind, error.to_string());
            Ok(T::default())
        }
    }
}

fn apis<K>(client: &Client, namespaces: &BTreeSet<String>) -> Vec<Api<K>>
where
    K: kube::Resource<Scope = NamespaceResourceScope, DynamicType = ()>,
{
    let each = namespaces.iter().map(|it| Api::namespaced(client.clone(), it));
    each.chain(namespaces.is_empty().then(|| Api::all(client.clone()))).collect()
}

impl Snapshot {
    pub(super) async fn read(
        client: &Client,
        server: &str,
        installation: Box<Installation>,
    ) -> Result<Self, ClusterError> {
        let version = timed_request(server, "version".to_owned(), client.apiserver_version()).await;
        let is_sandbox = version.is_ok_and(|it| it.git_version.ends_with("+sandbox"));
        let (scope, mut unread, mut objects) = (&installation.config.scope, BTreeMap::new(), Objects::new());
        let watched = &scope.namespaces;
        for kind in kinds::KINDS {
            let found = noted(&mut unread, kind.name, list::resources(client, server, kind, watched).await)?;
            let found = found.into_iter().flatten().filter(|it| scope.includes(kind, it));
            objects.extend(found.map(|it| ((kind.name, it.key()), it)));
        }
        for of in Watched::all().filter(|of| !of.is_optional) {
            let found = noted(&mut unread, of.kind, list::watched(client, server, of, watched).await)?;
            objects.extend(found.into_iter().map(|it| ((of.kind, it.key()), it)));
        }
        let gateways = Gateways::read(client, server, watched, installation.config.ingress.as_ref()).await;
        let is_off =
            installation.deployment.is_some() && !installation.controllers.contains(&Controller::Gateway);
        let gateways = gateways.and_then(|it| match it.obstacle {
            Some(error @ ClusterError::ReadOnlyForbidden { .. }) if it.are_served || !is_off => Err(error),
            _ => Ok(it.objects),
        });
        objects.extend(
            noted(&mut unread, HTTP_ROUTE.kind, gateways)?.into_iter().map(|(id, it)| (id, it.into())),
        );
        let namespaces =
            noted(&mut unread, NAMESPACE, list(&[Api::all(client.clone())], server, "namespaces").await)?;

        let tunnels = objects.keys().filter(|(kind, _)| *kind == PARAMETERS_KIND).map(|(_, key)| key);
        let with_connector =
            tunnels.chain([&installation.lease]).map(|it| it.namespace.to_string()).collect();
        let found = list(&apis::<Deployment>(client, &with_connector), server, "deployments").await;
        let deployments = noted(&mut unread, DEPLOYMENT, found)?.iter().map(|it| json!(it)).collect();

        let mut endpoints = BTreeMap::<_, Vec<_>>::new();
        let found = list(&apis::<EndpointSlice>(client, watched), server, "endpointslices").await;
        for slice in noted(&mut unread, ENDPOINT_SLICE, found)? {
            let service = slice.labels().get("kubernetes.io/service-name").cloned().unwrap_or_default();
            endpoints
                .entry(Key::new(slice.namespace().unwrap_or_default(), service))
                .or_default()
                .push(slice);
        }

        let found =
            crate::cluster::events::current(client, server, &apis(client, watched), &installation.lease)
                .await;
        let events = noted(&mut unread, EVENT, found)?;
        Ok(Self { installation, is_sandbox, objects, namespaces, deployments, endpoints, events, unread })
    }

    /// Resolves the Ingresses and routes as the operator does. One that runs outside the cluster may have a default tunnel.
    pub(super) fn view(&self) -> RoutingView {
        let mut config = self.installation.config.clone();
        if let Some(routing) = config.ingress.as_mut().filter(|_| self.installation.deployment.is_none()) {
            routing
                .flags
                .get_or_insert(DefaultTunnel { name: String::new(), access: DefaultTunnelAccess::Unsaid });
        }
        let watched = self.objects.iter().filter(|((kind, _), _)| Watched::of(kind).is_some());
        let objects = Some(watched.map(|(id, it)| (id.clone(), it.clone())).collect());
        let world = World {
            objects: kinds::KINDS
                .iter()
                .flat_map(|kind| self.all(kind.name).map(|it| (*kind, it.clone())))
                .collect(),
            namespaces: self
                .namespaces
                .iter()
                .map(|it| (it.name_any(), namespace_labels(&it.metadata)))
                .collect(),
            complete: true,
            traffic: Some(IngressObjects { objects, ..IngressObjects::default() }),
            ..World::default()
        };
        routing_view(world, &config).unwrap_or_default()
    }

    pub(super) fn routing(&self) -> Option<&RoutingConfig> {
        self.installation.config.ingress.as_ref()
    }

    pub(super) fn get(&self, kind: &'static str, key: &Key) -> Option<&Resource> {
        self.objects.get(&(kind, key.clone()))
    }

    pub(super) fn all(&self, kind: &'static str) -> impl Iterator<Item = &Resource> {
        self.objects.range((kind, Key::default())..).take_while(move |(id, _)| id.0 == kind).map(|(_, it)| it)
    }

    /// Returns the unknown state if one of these kinds could not be listed.
    pub(super) fn unknown(&self, kinds: &[&str]) -> Option<Health> {
        let kind = kinds.iter().find(|it| self.unread.contains_key(**it))?;
        Some(State::Unknown.because(format!("cannot read the kind {kind}")))
    }

    /// The health of a resource. If it waits for another, the message is that of the root cause.
    pub(super) fn health(&self, kind: &'static str, resource: &Resource) -> Health {
        let awaited = |(kind, resource): (&str, &Resource)| {
            let references = kinds::kind(kind)?.references.iter().filter(|it| {
                resource.has_reason(it.not_ready) || it.parent && resource.has_reason(Reason::AccountNotReady)
            });
            let targets = references.flat_map(|it| it.targets(resource).map(|(_, key)| (it.kind, key)));
            let mut found = targets.filter_map(|(kind, key)| Some((kind, self.get(kind, &key)?)));
            found.find(|(_, it)| it.ready() != Some("True"))
        };
        match std::iter::successors(awaited((kind, resource)), |it| awaited(*it)).take(CAUSES_MAX).last() {
            Some((kind, it)) => {
                State::Broken.because(format!("waits for {kind} {}: {}", it.key(), own_health(it).message))
            }
            None => own_health(resource),
        }
    }

    /// kflare's current conditions on an HTTPRoute.
    pub(super) fn conditions<'r>(&self, route: &'r Resource) -> Vec<&'r Value> {
        let controller = self.routing().and_then(|it| it.sources.gateway_controller.as_deref());
        let ours = items(&route.status["parents"]).filter(|it| it["controllerName"].as_str() == controller);
        ours.flat_map(|it| items(&it["conditions"]))
            .filter(|it| it["observedGeneration"] == route.metadata.generation)
            .collect()
    }
}

pub(super) const NOT_RECONCILED: &str = "not reconciled yet; if that lasts, run `kflare check`";

pub(super) fn own_health(resource: &Resource) -> Health {
    let condition = resource.condition().unwrap_or(&Value::Null);
    match resource.ready() {
        _ if is_paused(resource) => State::Warning
            .because(format!("paused, so changes are not applied; remove annotation {}", names::PAUSED)),
        Some("True") if resource.is_deleting() => State::Warning.because("being deleted"),
        Some("True") if resource.observed_generation() == Some(resource.metadata.generation) => {
            // What Cloudflare still waits for follows the statement that the resource is in sync.
            text(&condition["message"])
                .split_once("; ")
                .map_or(Health::OK, |(_, it)| State::Warning.because(it))
        }
        Some("True") => State::Warning.because(format!("the last change is {NOT_RECONCILED}")),
        None => State::Broken.because(NOT_RECONCILED),
        Some(_) => failure(condition),
    }
}

pub(super) fn failure(condition: &Value) -> Health {
    State::Broken.because(format!("{}: {}", text(&condition["reason"]), text(&condition["message"])))
}

/// The resources of the kind `wanted` that a resource references.
pub(super) fn targets(kind: &str, resource: &Resource, wanted: &str) -> Vec<Key> {
    let references =
        kinds::kind(kind).into_iter().flat_map(|it| it.references).filter(|it| it.kind == wanted);
    references.flat_map(|it| it.targets(resource)).map(|(_, key)| key).collect()
}

pub(super) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
