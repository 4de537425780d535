//! Reads the cluster's Ingresses, Services and Gateway API objects, and merges manifests of those kinds over them. The
//! result is an input to the dry run in `operator::preview`.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::names::gateway::{GROUP, PUBLISH_THROUGH};
use kinds::names::routing::TUNNEL_KIND;
use kinds::{Key, Kind, Resource};
use kube::Client;
use model::placeholder::placeholder_id;
use model::{MemberId, RouteKey};
use operator::cache::object::{self, Object};
use operator::preview::{Extent, RoutingObjects};
use routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE, REFERENCE_GRANT};
use routing::source::ingress::INGRESS_CLASS;
use routing::source::{RouteSource, Topology};
use routing::types::{Objects, Role, RoutingConfig, SERVICE, Selection, Watched};
use serde_json::{Value, json};

use super::routes::label;
use crate::cluster::{ClusterError, Gateways, list};
use crate::manifest::{Location, Manifest};
use crate::output::progress::ProgressHandle;

/// The prefixes of the annotations that the tools which apply manifests keep for themselves.
const BOOKKEEPING: [&str; 4] =
    ["kubectl.kubernetes.io/", "argocd.argoproj.io/", "config.k8s.io/", "meta.helm.sh/"];

type Named<T> = BTreeMap<(&'static str, Key), T>;

/// The manifest's kind, if it is watched for routing. The two versions of Gateway API have the same fields.
pub(crate) fn kind_of(manifest: &Manifest) -> Option<Watched> {
    let (of, version) =
        (Watched::of(manifest.object["kind"].as_str()?)?, manifest.object["apiVersion"].as_str()?);
    let is_gateway_api = matches!(version.split_once('/'), Some((GROUP, "v1" | "v1beta1")));
    (version == of.api_version || of.is_optional && is_gateway_api).then_some(of)
}

/// Whether the manifests are about routing. A Service alone may have nothing to do with it.
pub(crate) fn is_asked_for(manifests: &[Manifest]) -> bool {
    manifests.iter().filter_map(kind_of).any(|of| of.role != Role::Backend)
}

/// The routes, classes and Services in the cluster.
#[derive(Debug, Default)]
pub(crate) struct Live {
    objects: Named<Object>,
    /// Whether the objects of Gateway API are among them.
    has_gateways: bool,
    /// Whether Gateways may be served although they could not be read.
    pub(crate) hides_gateways: bool,
    /// See [`Gateways::lease`].
    lease: Value,
}

impl Live {
    /// Adds the objects of Gateway API.
    pub(crate) fn with(mut self, gateways: Gateways) -> Self {
        self.objects.extend(gateways.objects);
        Self { has_gateways: true, lease: gateways.lease, ..self }
    }

    /// Whether there is any route.
    pub(crate) fn has_routes(&self) -> bool {
        self.objects.keys().any(|(kind, _)| RouteSource::of(kind).is_some())
    }

    /// Lists them in these namespaces, or in all if there are none.
    pub(crate) async fn read(
        client: &Client,
        server: &str,
        namespaces: &BTreeSet<String>,
        handle: &ProgressHandle,
    ) -> Result<Self, ClusterError> {
        let mut live = Self::default();
        for of in Watched::all().filter(|of| !of.is_optional) {
            for object in list::watched(client, server, of, namespaces).await? {
                let key = Resource::from(object.clone()).key();
                live.objects.insert((of.kind, key), object);
            }
            handle.set_message(|| {
                format!("reading the cluster: {} Ingresses, IngressClasses and Services", live.objects.len())
            });
        }
        Ok(live)
    }
}

/// The cluster's routes, classes and Services after the manifests are applied or deleted.
#[derive(Debug, Default)]
pub(crate) struct PlannedRoutes {
    live: Live,
    pub(crate) objects: Objects,
    /// The objects whose status is outdated, because they are new, or their spec or their Namespace's labels change.
    pub(crate) changed: BTreeSet<(&'static str, Key)>,
    /// The routes that a manifest affects, directly or through their class or Service, each with the location of
    /// that manifest.
    pub(crate) named: BTreeMap<RouteKey, Location>,
    /// Those whose manifest, or that of their class or Service, differs from the cluster.
    pub(crate) edited: BTreeSet<RouteKey>,
    /// The routes that reference or have referenced each Service. There may be as many Services as routes.
    service_users: BTreeMap<Key, BTreeSet<(&'static str, Key)>>,
}

impl PlannedRoutes {
    /// Starts from the cluster's objects.
    pub(crate) fn over(live: Live) -> Self {
        let objects = resources(&live.objects);
        let mut laid = Self { live, ..Self::default() };
        for (name, object) in objects {
            laid.insert(name, object);
        }
        laid
    }

    fn insert(&mut self, name: (&'static str, Key), object: Resource) {
        for service in RouteSource::of(name.0).iter().flat_map(|source| (source.references)(&object, SERVICE))
        {
            self.service_users.entry(service).or_default().insert(name.clone());
        }
        self.objects.insert(name, object);
    }

    /// Whether the manifests of a kind take part in the plan.
    pub(crate) const fn covers(&self, of: Watched) -> bool {
        !of.is_optional || self.live.has_gateways
    }

    /// Whether a route is edited, or another object is new, is deleted or gets another spec.
    pub(crate) fn has_changes(&self) -> bool {
        let is_deleted = |(name, live): (&(&'static str, Key), &Object)| {
            self.objects
                .get(name)
                .is_none_or(|object| object.is_deleting() && live.metadata.deletion_timestamp.is_none())
        };
        !self.edited.is_empty() || !self.changed.is_empty() || self.live.objects.iter().any(is_deleted)
    }

    /// The ID of the tunnel that an earlier Gateway with this key has left in Cloudflare.
    pub(crate) fn retained_tunnel(&self, gateway: &Key) -> Option<&str> {
        routing::types::recorded_tunnels::of_gateway(&self.live.lease, gateway)
    }

    /// The cluster's current version of an object.
    pub(crate) fn in_cluster(&self, of: Watched, key: &Key) -> Option<Resource> {
        self.live.objects.get(&(of.kind, key.clone())).cloned().map(Resource::from)
    }

    /// The cluster's current version of a manifest's object, as the API server returns it.
    pub(crate) fn base(&self, of: Watched, manifest: &Manifest) -> Option<Value> {
        let object = self.live.objects.get(&(of.kind, key_of(manifest)))?;
        let mut whole = serde_json::to_value(object).unwrap_or_default();
        whole["apiVersion"] = json!(of.api_version);
        whole["kind"] = json!(of.kind);
        Some(whole)
    }

    /// Stores the result of applying a manifest, keeping the existing object's status and server-set metadata.
    pub(crate) fn apply(&mut self, of: Watched, manifest: &Manifest, stored: Object, now: Timestamp) {
        let key = key_of(manifest);
        let mut resource = Resource::from(stored);
        match self.objects.get(&(of.kind, key.clone())) {
            Some(before) => {
                let metadata = before.metadata.clone();
                let finalizers = match metadata.deletion_timestamp {
                    Some(_) => metadata.finalizers.clone(),
                    None => resource.metadata.finalizers,
                };
                let (labels, annotations) = (resource.metadata.labels, resource.metadata.annotations);
                resource.metadata = kinds::resource::Meta { labels, annotations, finalizers, ..metadata };
                resource.status = before.status.clone();
            }
            None => {
                let member = MemberId { kind: of.kind, key: key.clone() };
                resource.metadata.uid = placeholder_id(&member);
                resource.metadata.resource_version = placeholder_id(&member);
                resource.metadata.creation_timestamp = Some(now);
            }
        }
        let name = (of.kind, key.clone());
        if self.objects.get(&name).is_none_or(|before| before.spec != resource.spec) {
            self.changed.insert(name.clone());
        }
        let is_edited = self.objects.get(&name).is_none_or(|before| is_edit(before, &resource));
        self.insert(name, resource);
        self.record_as_affected(of, &key, &manifest.location, is_edited);
    }

    /// Deletes an object, or sets its deletion timestamp if it has finalizers. Returns whether it existed.
    pub(crate) fn delete(&mut self, of: Watched, key: &Key, location: &Location, now: Timestamp) -> bool {
        let name = (of.kind, key.clone());
        // It may already have been deleted with its namespace.
        let Some(resource) = self.objects.get_mut(&name) else {
            return self.live.objects.contains_key(&name);
        };
        let is_edited = !resource.is_deleting();
        if resource.metadata.finalizers.is_empty() {
            self.objects.remove(&name);
        } else {
            resource.metadata.deletion_timestamp.get_or_insert(now);
        }
        self.record_as_affected(of, key, location, is_edited);
        true
    }

    /// Deletes every object in a namespace.
    pub(crate) fn delete_namespace(&mut self, namespace: &str, location: &Location, now: Timestamp) {
        for of in Watched::all() {
            let within =
                self.objects.keys().filter(|(kind, key)| *kind == of.kind && key.namespace == namespace);
            for (_, key) in within.cloned().collect::<Vec<_>>() {
                self.delete(of, &key, location, now);
            }
        }
    }

    /// Deletes the cluster's objects that a function selects by their kind, key and labels.
    pub(crate) fn prune(
        &mut self,
        is_pruned: &mut impl FnMut(&str, &Key, &BTreeMap<String, String>) -> bool,
        now: Timestamp,
    ) {
        let live = self
            .live
            .objects
            .iter()
            .filter(|((kind, key), it)| is_pruned(kind, key, &object::labels(&it.metadata)));
        for (of, key) in
            live.filter_map(|((kind, key), _)| Some((Watched::of(kind)?, key.clone()))).collect::<Vec<_>>()
        {
            self.delete(of, &key, &Location::PRUNED, now);
        }
    }

    /// Records the routes that a manifest affects: the object itself, those that depend on it, and the Gateways that
    /// publish it.
    fn record_as_affected(&mut self, of: Watched, key: &Key, location: &Location, is_edited: bool) {
        let own = RouteSource::of(of.kind).map(|source| source.key(key.clone()));
        self.named.extend(own.clone().map(|route| (route, location.clone())));
        let mut affected =
            if of.role == Role::Route { self.publishers(of, key) } else { self.users(of, key) };
        for gateway in affected.clone().iter().filter(|it| of.role == Role::Class && it.kind == GATEWAY.kind)
        {
            affected.extend(self.users(GATEWAY, &gateway.key()));
        }
        if is_edited {
            self.edited.extend(affected.iter().cloned().chain(own));
        }
        for route in affected {
            self.named.entry(route).or_insert_with(|| location.clone());
        }
    }

    /// The routes that reference an object, or that need a ReferenceGrant in its namespace.
    fn users(&self, of: Watched, key: &Key) -> Vec<RouteKey> {
        let uses = |(source, route): &(&RouteSource, &Resource)| match of.kind == REFERENCE_GRANT.kind {
            true => {
                route.metadata.namespace != key.namespace
                    && (source.references)(route, SERVICE)
                        .iter()
                        .any(|service| service.namespace == key.namespace)
            }
            false => (source.references)(route, of).contains(key),
        };
        let candidates: Vec<_> = if of.kind == SERVICE.kind {
            let names = self.service_users.get(key).into_iter().flatten();
            names.filter_map(|name| Some((RouteSource::of(name.0)?, self.objects.get(name)?))).collect()
        } else {
            all_routes(&self.objects).collect()
        };
        candidates.into_iter().filter(uses).map(|(source, route)| source.key(route.key())).collect()
    }

    /// The published Gateways that a route references, now or in the cluster.
    fn publishers(&self, of: Watched, key: &Key) -> Vec<RouteKey> {
        let (Some(source), name) = (RouteSource::of(of.kind), (of.kind, key.clone())) else {
            return Vec::new();
        };
        let before = self.in_cluster(of, key);
        let parents =
            before.iter().chain(self.objects.get(&name)).flat_map(|it| (source.references)(it, GATEWAY));
        let gateways = parents.filter_map(|key| self.objects.get(&(GATEWAY.kind, key)));
        let published = gateways.filter(|it| it.annotation(PUBLISH_THROUGH).is_some());
        published.map(|gateway| route_key(GATEWAY, gateway.key())).collect()
    }

    /// Records that the labels of a Namespace change, by which listeners may select its routes.
    pub(crate) fn relabel(&mut self, namespace: &str, location: &Location) {
        let routes =
            self.objects.keys().filter(|(kind, key)| *kind == HTTP_ROUTE.kind && key.namespace == namespace);
        for name in routes.cloned().collect::<Vec<_>>() {
            self.record_as_affected(HTTP_ROUTE, &name.1, location, true);
            self.changed.insert(name);
        }
    }

    /// Adds the published Gateways, whose records follow the filters of the DNSPublisher in this manifest.
    pub(crate) fn name_published_gateways(&mut self, location: &Location) {
        let gateways = self.objects.iter().filter(|((kind, _), _)| *kind == GATEWAY.kind);
        for ((kind, key), _) in gateways.filter(|(_, gateway)| gateway.annotation(PUBLISH_THROUGH).is_some())
        {
            let route = RouteKey { kind, namespace: key.namespace.clone(), name: key.name.clone() };
            self.named.entry(route).or_insert_with(|| location.clone());
        }
    }

    /// For `--no-cluster`: adds the IngressClass named by `--ingress-class` if an Ingress uses it and no manifest
    /// defines it. Returns a note if it did.
    pub(crate) fn assume_class(&mut self, ingress: &RoutingConfig) -> Option<String> {
        let name = &ingress.sources.ingress_class;
        let key = (INGRESS_CLASS.kind, Key::new("", name.clone()));
        let is_named = self.objects.values().any(|object| object.spec["ingressClassName"] == name.as_str());
        if !is_named || self.objects.contains_key(&key) {
            return None;
        }
        let mut class = Resource {
            spec: json!({ "controller": ingress.sources.controller_class }),
            ..Resource::default()
        };
        class.metadata.name.clone_from(name);
        self.objects.insert(key, class);
        Some(format!("IngressClass {name} is not among the manifests; assuming that kflare serves it"))
    }

    /// The Tunnel resources that classes refer to and that do not exist in Cloudflare yet.
    pub(crate) fn pending_tunnels(
        &self,
        ingress: &RoutingConfig,
        objects: &[(&'static Kind, Resource)],
    ) -> BTreeSet<MemberId> {
        let named = Topology::of(ingress, &self.objects).tunnels();
        let is_to_come = |(kind, object): &&(&'static Kind, Resource)| {
            kind.name == TUNNEL_KIND && named.contains(&object.key()) && kind.shown_id(object).is_none()
        };
        objects.iter().filter(is_to_come).map(|(kind, object)| MemberId::new(kind, object.key())).collect()
    }

    /// The merged objects, as input for the dry run.
    pub(crate) fn traffic(&self, extent: Extent) -> RoutingObjects {
        let named = self.named.keys().map(|route| (route.kind, route.key()));
        let replaced = resources(named.filter_map(|name| self.live.objects.get_key_value(&name)));
        RoutingObjects {
            objects: Some(self.objects.clone()),
            replaced,
            extent,
            hides_gateways: self.live.hides_gateways,
            holders: None,
        }
    }

    /// The objects without the manifests applied, as input for a dry run that only needs to know which tunnels
    /// routes use.
    pub(crate) fn before(&self) -> RoutingObjects {
        RoutingObjects {
            objects: Some(resources(&self.live.objects)),
            hides_gateways: self.live.hides_gateways,
            ..RoutingObjects::default()
        }
    }

    /// A note that names the routes of the default tunnel, if the plan was given none and so leaves them out.
    pub(crate) fn omitted(&self, config: &RoutingConfig) -> Option<String> {
        let topology = Topology::of(config, &self.objects);
        let omitted = all_routes(&self.objects).filter(|(source, route)| {
            config.flags.is_none()
                && (source.select)(route, &topology)
                    .iter()
                    .any(|one| one.selection == Selection::DefaultTunnel)
        });
        let names: Vec<String> = omitted.map(|(source, route)| label(&source.key(route.key()))).collect();
        (!names.is_empty()).then(|| format!(
            "the plan leaves out the Ingresses of the default tunnel ({}); to include them, pass \
             --cloudflare-tunnel-name, with --cloudflare-account-id and CLOUDFLARE_API_TOKEN or with --cloudflare-account",
            names.join(", ")
        ))
    }

    /// Whether the manifests affect a Gateway or HTTPRoute that the default tunnel serves now, although the plan was not
    /// given that tunnel. A deletion would otherwise seem to change nothing in Cloudflare.
    pub(crate) fn affects_unnamed_tunnel(&self, config: &RoutingConfig) -> bool {
        if !self.live.has_gateways || config.flags.as_ref().is_some_and(|flags| !flags.name.is_empty()) {
            return false;
        }
        let before = resources(&self.live.objects);
        let gateways = Topology::of(config, &before).gateways_through(|it| *it == Selection::DefaultTunnel);
        all_routes(&before).filter(|(source, it)| self.named.contains_key(&source.key(it.key()))).any(
            |(source, it)| {
                source.route.kind == GATEWAY.kind && gateways.contains(&it.key())
                    || !(source.references)(it, GATEWAY).is_disjoint(&gateways)
            },
        )
    }

    /// Whether there is any route.
    pub(crate) fn has_routes(&self) -> bool {
        all_routes(&self.objects).next().is_some()
    }
}

/// Whether applying a manifest changes an object. What kubectl and GitOps tools note on it does not count.
pub(crate) fn is_edit(before: &Resource, after: &Resource) -> bool {
    let settings = |resource: &Resource| {
        let mut annotations = resource.metadata.annotations.clone();
        annotations.retain(|key, _| !BOOKKEEPING.iter().any(|prefix| key.starts_with(prefix)));
        annotations
    };
    before.spec != after.spec || settings(before) != settings(after)
}

/// The objects that declare hosts, each with its source.
pub(crate) fn all_routes(objects: &Objects) -> impl Iterator<Item = (&'static RouteSource, &Resource)> {
    objects.iter().filter_map(|((kind, _), object)| Some((RouteSource::of(kind)?, object)))
}

fn resources<'l>(live: impl IntoIterator<Item = (&'l (&'static str, Key), &'l Object)>) -> Objects {
    live.into_iter().map(|(name, object)| (name.clone(), object.clone().into())).collect()
}

pub(crate) fn route_key(of: Watched, Key { namespace, name }: Key) -> RouteKey {
    RouteKey { namespace, name, kind: of.kind }
}

/// The namespace and name of a manifest's object.
pub(crate) fn key_of(manifest: &Manifest) -> Key {
    let text = |field: &str| manifest.object["metadata"][field].as_str().unwrap_or_default();
    Key::new(text("namespace"), text("name"))
}
