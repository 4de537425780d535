//! Reads the cluster once, as far as the operator watches it.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::Namespace;
use k8s_openapi::api::discovery::v1::EndpointSlice;
use kinds::json::as_text;
use kinds::names::routing::{PUBLISHER_KIND, TUNNEL_KIND};
use kinds::{Key, Kind, Resource, names};
use kube::core::NamespaceResourceScope;
use kube::{Api, Client, ResourceExt};
use model::policy::{BEFORE_RESUMING, is_frozen_account, is_paused};
use model::resources::account_kind;
use operator::cache::object::namespace_labels;
use operator::cache::slice;
use operator::preview::{RoutingObjects, World, routing_view};
use routing::connector;
use routing::index::view::RoutingView;
use routing::publisher::Sources;
use routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use routing::source::gateway::unserved::current_conditions;
use routing::source::ingress::INGRESS;
use routing::source::{RouteSource, Topology};
use routing::types::{DefaultTunnel, DefaultTunnelAccess, Objects, RoutingConfig, Selection, Watched};
use serde_json::{Value, json};
pub(crate) use trace::{DEPLOYMENT, EVENT, is_in_sync};
use trace::{ENDPOINT_SLICE, NAMESPACE, Slice, awaited};

use super::events::Events;
use super::gateways::Gateways;
use super::installation::Installation;
use super::list::{self, list};
use super::sources::Used;
use super::{ClusterError, timed_request};
use crate::flags::controllers::Controller;

pub(crate) struct Snapshot {
    pub(crate) installation: Box<Installation>,
    /// The sandbox runs no Pods, and serves pending zones.
    pub(crate) is_sandbox: bool,
    /// kflare's resources, and the objects that routing watches.
    pub(crate) objects: Objects,
    /// The resources that the operator's scope leaves to another one.
    pub(crate) excluded: Vec<(&'static Kind, Resource)>,
    /// The kinds whose CRDs are not installed.
    pub(crate) missing: Vec<&'static Kind>,
    /// Its objects are also in `objects`.
    pub(crate) gateways: Gateways,
    namespaces: Vec<Namespace>,
    /// The Deployments of the namespaces that can have a connector.
    pub(crate) deployments: Vec<Value>,
    /// By Service.
    pub(crate) endpoints: BTreeMap<Key, Vec<Slice>>,
    pub(crate) events: Events,
    /// The objects that DNSPublishers publish.
    pub(crate) sources: Sources,
    /// The kinds that could not be listed, and so are unknown rather than empty.
    pub(crate) unread: BTreeMap<&'static str, ClusterError>,
    /// If the whole cluster is forbidden, the namespaces whose objects of those kinds are known all the same.
    pub(crate) own_namespaces: BTreeSet<String>,
}

/// Records a failed read. An unreachable server is an error, because every further list would wait for it too.
fn noted<T: Default>(
    unread: &mut BTreeMap<&'static str, ClusterError>,
    kind: &'static str,
    outcome: Result<T, ClusterError>,
) -> Result<T, ClusterError> {
    match outcome {
        Ok(_) | Err(ClusterError::Timeout { .. }) => outcome,
        Err(error) => {
            unread.insert(kind, error);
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
    /// Reads the resources, and what routing needs.
    pub(crate) async fn read(
        client: &Client,
        server: &str,
        installation: Box<Installation>,
    ) -> Result<Self, ClusterError> {
        let version = timed_request(server, "version".to_owned(), client.apiserver_version()).await;
        let is_sandbox = version.is_ok_and(|it| it.git_version.ends_with("+sandbox"));
        let (scope, mut unread, mut objects) = (&installation.config.scope, BTreeMap::new(), Objects::new());
        let (watched, mut excluded, mut missing) = (&scope.namespaces, Vec::new(), Vec::new());
        for kind in kinds::KINDS.iter().copied() {
            let found = list::resources(client, server, kind, watched).await;
            missing.extend(matches!(found, Ok(None)).then_some(kind));
            for resource in noted(&mut unread, kind.name, found)?.into_iter().flatten().map(Resource::from) {
                match scope.includes(kind, &resource) {
                    true => drop(objects.insert((kind.name, resource.key()), resource)),
                    false => excluded.push((kind, resource)),
                }
            }
        }
        for of in Watched::all().filter(|of| !of.is_optional) {
            let found = noted(&mut unread, of.kind, list::watched(client, server, of, watched).await)?;
            objects.extend(found.into_iter().map(Resource::from).map(|it| ((of.kind, it.key()), it)));
        }
        let gateways = Gateways::read(client, server, watched, installation.config.routing.as_ref()).await;
        let gateways = noted(&mut unread, GATEWAY.kind, gateways)?;
        let is_off =
            installation.deployment.is_some() && !installation.controllers.contains(&Controller::Gateway);
        match unread.get(GATEWAY.kind).or(gateways.obstacle.as_ref()) {
            None | Some(ClusterError::MissingCrds(_)) => {}
            Some(ClusterError::ReadOnlyForbidden { .. }) if is_off && !gateways.are_served => {}
            Some(error) => drop(unread.insert(HTTP_ROUTE.kind, error.clone())),
        }
        objects.extend(gateways.objects.iter().map(|(id, it)| (id.clone(), it.clone().into())));
        let namespaces =
            noted(&mut unread, NAMESPACE, list(&[Api::all(client.clone())], server, "namespaces").await)?;
        let (deployments, endpoints, events, sources) = Default::default();
        Ok(Self {
            installation,
            is_sandbox,
            objects,
            excluded,
            missing,
            gateways,
            namespaces,
            deployments,
            endpoints,
            events,
            sources,
            unread,
            own_namespaces: BTreeSet::new(),
        })
    }

    /// Also reads what shows whether routes work: connectors, endpoints, Events and published objects.
    pub(crate) async fn with_health(mut self, client: &Client, server: &str) -> Result<Self, ClusterError> {
        Box::pin(self.read_own_namespaces(client, server)).await;
        let (lease, watched) = (&self.installation.lease, &self.read_namespaces().clone());
        let tunnels = self.objects.keys().filter(|(kind, _)| *kind == TUNNEL_KIND).map(|(_, key)| key);
        let with_connector = tunnels.chain([lease]).map(|it| it.namespace.to_string()).collect();
        let found = list(&apis::<Deployment>(client, &with_connector), server, "deployments").await;
        self.deployments = noted(&mut self.unread, DEPLOYMENT, found)?.iter().map(|it| json!(it)).collect();
        let found = list(&apis::<EndpointSlice>(client, watched), server, "endpointslices").await;
        for (service, slice) in
            noted(&mut self.unread, ENDPOINT_SLICE, found)?.iter().filter_map(slice::reduced)
        {
            self.endpoints.entry(service).or_default().push(slice);
        }
        let found = Events::read(client, server, &apis(client, watched), lease).await;
        self.events = noted(&mut self.unread, EVENT, found)?;
        self.with_sources(client, server).await
    }

    /// Returns the namespaces whose Services, endpoints and Events are read. Empty means all.
    pub(crate) fn read_namespaces(&self) -> &BTreeSet<String> {
        if self.is_confined() { &self.own_namespaces } else { &self.installation.config.scope.namespaces }
    }

    /// Also reads the objects that DNSPublishers publish.
    pub(crate) async fn with_sources(mut self, client: &Client, server: &str) -> Result<Self, ClusterError> {
        let watched = self.read_namespaces();
        let publishers = kinds::kind(PUBLISHER_KIND)
            .into_iter()
            .flat_map(|kind| self.all(kind.name).map(move |it| (kind, it)));
        let found = Used::read(Some((client, server)), watched, &Vec::from_iter(publishers)).await;
        self.sources = noted(&mut self.unread, PUBLISHER_KIND, found)?.sources;
        Ok(self)
    }

    /// Returns each Ingress with the tunnel that the operator selects for it.
    pub(crate) fn ingresses(&self) -> Vec<(Selection, &Resource)> {
        let Some(routing) = self.routing() else { return Vec::new() };
        let topology = Topology::of(routing, &self.objects);
        self.all(INGRESS.kind).map(|it| (selection(it, &topology), it)).collect()
    }

    /// Returns the operator's routing. One that runs outside the cluster may have a default tunnel.
    pub(crate) fn assumed_routing(&self) -> Option<RoutingConfig> {
        let mut routing = self.routing()?.clone();
        if self.installation.deployment.is_none() {
            routing
                .flags
                .get_or_insert(DefaultTunnel { name: String::new(), access: DefaultTunnelAccess::Unsaid });
        }
        Some(routing)
    }

    /// Returns the name of the operator's Deployment, if that has no available Pod.
    pub(crate) fn stopped_operator(&self) -> Option<String> {
        let deployment = self.installation.deployment.as_ref()?;
        let available =
            deployment.status.as_ref().and_then(|status| status.available_replicas).unwrap_or_default();
        (available == 0 && !self.is_sandbox).then(|| deployment.name_any())
    }

    /// Resolves the Ingresses and routes as the operator does.
    pub(crate) fn view(&self) -> RoutingView {
        let mut config = self.installation.config.clone();
        config.routing = self.assumed_routing();
        let watched = self.objects.iter().filter(|((kind, _), _)| Watched::of(kind).is_some());
        let objects = Some(watched.map(|(id, it)| (id.clone(), it.clone())).collect());
        let holders = self.events.host_holders.clone();
        let traffic = Some(RoutingObjects { objects, holders, ..RoutingObjects::default() });
        routing_view(World { traffic, ..self.world() }, &config).unwrap_or_default()
    }

    /// Returns kflare's resources as the operator's engine takes them.
    pub(crate) fn world(&self) -> World {
        let objects =
            kinds::KINDS.iter().flat_map(|kind| self.all(kind.name).map(|object| (*kind, object.clone())));
        World {
            objects: objects.collect(),
            namespaces: self.namespace_labels(),
            complete: true,
            ..World::default()
        }
    }

    pub(crate) fn namespace_labels(&self) -> BTreeMap<String, BTreeMap<String, String>> {
        self.namespaces.iter().map(|it| (it.name_any(), namespace_labels(&it.metadata))).collect()
    }

    pub(crate) fn routing(&self) -> Option<&RoutingConfig> {
        self.installation.config.routing.as_ref()
    }

    pub(crate) fn get(&self, kind: &'static str, key: &Key) -> Option<&Resource> {
        self.objects.get(&(kind, key.clone()))
    }

    pub(crate) fn all(&self, kind: &'static str) -> impl Iterator<Item = &Resource> {
        self.objects.range((kind, Key::default())..).take_while(move |(id, _)| id.0 == kind).map(|(_, it)| it)
    }

    /// Returns the name of each CloudflareAccount that asks for a freeze, and what that means.
    pub(crate) fn frozen_accounts(&self) -> BTreeMap<String, String> {
        // An operator that serves only routes does not watch accounts, and so goes on writing.
        let controllers = &self.installation.controllers;
        if self.installation.deployment.is_some() && !controllers.contains(&Controller::Resources) {
            return BTreeMap::new();
        }
        let meaning = format!(
            "frozen by annotation {}, so all writes and deletions wait, and failover is off; {BEFORE_RESUMING}",
            names::MANAGEMENT_POLICY
        );
        let frozen = self.all(account_kind()).filter(|account| is_frozen_account(account));
        frozen.map(|account| (account.metadata.name.clone(), meaning.clone())).collect()
    }

    /// Returns the failing resource that this one waits for, if it waits for any.
    pub(crate) fn cause(&self, kind: &Kind, resource: &Resource) -> Option<(&'static str, Key)> {
        let mut all = awaited(kind, resource).into_iter().map(|id| (id.kind, id.key));
        all.find(|(kind, key)| self.get(kind, key).is_some_and(|other| !is_in_sync(other)))
    }

    /// Returns the warnings that a cloudflared Deployment does not serve the tunnel's rules as they are meant.
    pub(crate) fn connector_warnings(&self, deployment: &Value) -> Vec<String> {
        let metadata = &deployment["metadata"];
        let name = as_text(&metadata["name"]).strip_suffix(names::connector::SUFFIX);
        let tunnel =
            name.and_then(|name| self.get(TUNNEL_KIND, &Key::new(as_text(&metadata["namespace"]), name)));
        let mut warnings = Vec::new();
        // While a Tunnel is paused, the operator may not update what the Deployment records.
        if !tunnel.is_some_and(is_paused) {
            warnings.extend(connector::lag_warning(deployment));
        }
        // The default tunnel has no Tunnel, and always serves routes.
        if tunnel.is_none_or(|tunnel| tunnel.annotation(names::TUNNEL_TAKEN).is_some()) {
            warnings.extend(connector::normalization_warning(deployment));
        }
        warnings
    }

    /// kflare's current conditions on an HTTPRoute.
    pub(crate) fn conditions<'r>(&self, route: &'r Resource) -> Vec<&'r Value> {
        let controller = self.routing().and_then(|it| it.sources.gateway_controller.as_deref());
        current_conditions(route, controller)
    }
}

/// Asks the operator's own logic which tunnel serves an Ingress.
pub(crate) fn selection(ingress: &Resource, topology: &Topology) -> Selection {
    let assignment =
        RouteSource::of(INGRESS.kind).and_then(|source| (source.select)(ingress, topology).pop());
    assignment.map_or(Selection::Foreign, |it| it.selection)
}

/// The resources of the kind `wanted` that a resource references.
pub(crate) fn targets(kind: &str, resource: &Resource, wanted: &str) -> Vec<Key> {
    let references =
        kinds::kind(kind).into_iter().flat_map(|it| it.references).filter(|it| it.kind == wanted);
    references.flat_map(|it| it.targets(resource)).map(|(_, key)| key).collect()
}
