//! Reads the cluster's Ingresses, IngressClasses and Services, and merges manifests of those kinds over them. The
//! result is an input to the dry run in `operator::preview`.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::names::DELETION_POLICY;
use kinds::names::routing::{CONFIGURATION_KIND, PARAMETERS_KIND};
use kinds::table::Scope;
use kinds::{Key, Kind, Resource};
use kube::Client;
use operator::Config;
use operator::cache::object::{self, Object};
use operator::ingress::{DefaultTunnelAccess, RoutingConfig, Watched, names_tunnels, watched_resource};
use operator::preview::{Extent, IngressObjects};
use operator::watch::scope::{self, EVERYWHERE};
use plan::predict::placeholder_id;
use plan::routing::backend::SERVICE;
use plan::routing::source::ingress::INGRESS_CLASS;
use plan::routing::source::{Objects, Role, RouteSource, Selection, SourceSettings, Topology};
use plan::{MemberId, OwnerKey};
use serde_json::{Value, json};

use super::PlanRequest;
use super::inventory::Inventory;
use crate::cluster::ClusterError;
use crate::cluster::list::list;
use crate::manifest::{Location, Manifest};
use crate::output::progress::ProgressHandle;

type Named<T> = BTreeMap<(&'static str, Key), T>;

/// The manifest's kind, if it is an Ingress, an IngressClass or a Service.
pub(super) fn kind_of(manifest: &Manifest) -> Option<Watched> {
    Watched::of(manifest.object["kind"].as_str()?)
        .filter(|of| manifest.object["apiVersion"] == of.api_version)
}

/// Whether the manifests contain an Ingress or an IngressClass. A Service alone may have nothing to do with Ingresses.
pub(super) fn is_asked_for(manifests: &[Manifest]) -> bool {
    manifests.iter().filter_map(kind_of).any(|of| of.role != Role::Backend)
}

/// The Ingresses, IngressClasses and Services in the cluster.
#[derive(Debug, Default)]
pub(super) struct Live(Named<Object>);

impl Live {
    /// Lists them in these namespaces, or in all if there are none.
    ///
    /// # Errors
    /// Returns a [`ClusterError`] if a list request fails.
    pub(super) async fn read(
        client: &Client,
        server: &str,
        namespaces: &BTreeSet<String>,
        handle: &ProgressHandle,
    ) -> Result<Self, ClusterError> {
        let mut live = Self::default();
        for of in Watched::all().filter(|of| !of.is_optional) {
            let resource = watched_resource(of);
            let name = match resource.group.as_str() {
                "" => resource.plural.clone(),
                group => format!("{}.{group}", resource.plural),
            };
            for object in list(&scope::ingress_apis(client, of, namespaces), server, &name).await? {
                let key = Resource::from(object.clone()).key();
                live.0.insert((of.kind, key), object);
            }
            handle.set_message(|| {
                format!("reading the cluster: {} Ingresses, IngressClasses and Services", live.0.len())
            });
        }
        Ok(live)
    }
}

/// The cluster's Ingresses, IngressClasses and Services after the manifests are applied or deleted.
#[derive(Debug, Default)]
pub(super) struct Overlaid {
    live: Named<Object>,
    objects: Objects,
    /// The Ingresses that a manifest affects, directly or through their class or Service, each with the location of
    /// that manifest.
    pub(super) named: BTreeMap<OwnerKey, Location>,
}

impl Overlaid {
    /// Starts from the cluster's objects.
    pub(super) fn over(Live(live): Live) -> Self {
        Self { objects: resources(&live), live, named: BTreeMap::new() }
    }

    /// The cluster's current version of a manifest's object, as the API server returns it.
    pub(super) fn base(&self, of: Watched, manifest: &Manifest) -> Option<Value> {
        let object = self.live.get(&(of.kind, key_of(manifest)))?;
        let mut whole = serde_json::to_value(object).unwrap_or_default();
        whole["apiVersion"] = json!(of.api_version);
        whole["kind"] = json!(of.kind);
        Some(whole)
    }

    /// Stores the result of applying a manifest, keeping the existing object's status and server-set metadata.
    pub(super) fn apply(&mut self, of: Watched, manifest: &Manifest, stored: Object, now: Timestamp) {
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
        self.name(of, &key, &manifest.location);
        self.objects.insert((of.kind, key), resource);
    }

    /// Deletes an object, or sets its deletion timestamp if it has finalizers. Returns whether it existed.
    pub(super) fn delete(&mut self, of: Watched, key: &Key, location: &Location, now: Timestamp) -> bool {
        let name = (of.kind, key.clone());
        // It may already have been deleted with its namespace.
        let Some(resource) = self.objects.get_mut(&name) else { return self.live.contains_key(&name) };
        if resource.metadata.finalizers.is_empty() {
            self.objects.remove(&name);
        } else {
            resource.metadata.deletion_timestamp.get_or_insert(now);
        }
        self.name(of, key, location);
        true
    }

    /// Deletes every object in a namespace.
    pub(super) fn delete_namespace(&mut self, namespace: &str, location: &Location, now: Timestamp) {
        for of in Watched::all() {
            let within =
                self.objects.keys().filter(|(kind, key)| *kind == of.kind && key.namespace == namespace);
            for (_, key) in within.cloned().collect::<Vec<_>>() {
                self.delete(of, &key, location, now);
            }
        }
    }

    /// Deletes the cluster's objects that a function selects by their kind, key and labels.
    pub(super) fn prune(
        &mut self,
        is_pruned: &mut impl FnMut(&str, &Key, &BTreeMap<String, String>) -> bool,
        now: Timestamp,
    ) {
        let live =
            self.live.iter().filter(|((kind, key), it)| is_pruned(kind, key, &object::labels(&it.metadata)));
        for (of, key) in
            live.filter_map(|((kind, key), _)| Some((Watched::of(kind)?, key.clone()))).collect::<Vec<_>>()
        {
            self.delete(of, &key, &Location::PRUNED, now);
        }
    }

    /// Records the Ingresses that a manifest affects: the Ingress itself, or those that use the class or Service.
    fn name(&mut self, of: Watched, key: &Key, location: &Location) {
        if let Some(source) = RouteSource::of(of.kind) {
            self.named.insert(source.key(key.clone()), location.clone());
            return;
        }
        // kustomize can give a namespace to a cluster-scoped object.
        let key = &Key::new(if of.scope == Scope::Cluster { "" } else { &key.namespace }, &key.name);
        for (source, owner) in owners(&self.objects) {
            if (source.references)(owner, of).contains(key) {
                self.named.entry(source.key(owner.key())).or_insert_with(|| location.clone());
            }
        }
    }

    /// For `--no-cluster`: adds the IngressClass named by `--ingress-class` if an Ingress uses it and no manifest
    /// defines it. Returns a note if it did.
    pub(super) fn assume_class(&mut self, ingress: &RoutingConfig) -> Option<String> {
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

    /// The Tunnel resources that IngressClasses refer to and that do not exist in Cloudflare yet.
    pub(super) fn pending_tunnels(
        &self,
        ingress: &RoutingConfig,
        objects: &[(&'static Kind, Resource)],
    ) -> BTreeSet<MemberId> {
        let named = Topology::of(ingress, &self.objects).tunnels();
        let is_to_come = |(kind, object): &&(&'static Kind, Resource)| {
            kind.name == PARAMETERS_KIND && named.contains(&object.key()) && kind.shown_id(object).is_none()
        };
        objects.iter().filter(is_to_come).map(|(kind, object)| MemberId::new(kind, object.key())).collect()
    }

    /// The tunnel IDs in the status addresses of Ingresses that have kflare's finalizer and are not paused.
    pub(super) fn addressed(&self) -> BTreeSet<String> {
        let active = owners(&self.objects).filter(|(source, owner)| {
            source.is_prepared(owner, &SourceSettings::default())
                && owner.annotation(kinds::names::PAUSED) != Some("true")
        });
        active.filter_map(|(source, owner)| addressed_tunnel(source, owner)).map(str::to_owned).collect()
    }

    /// The merged objects, as input for the dry run.
    pub(super) fn traffic(&self, extent: Extent) -> IngressObjects {
        let named = self.named.keys().map(|owner| (owner.kind, owner.key()));
        let replaced = resources(named.filter_map(|name| self.live.get_key_value(&name)));
        IngressObjects { objects: Some(self.objects.clone()), replaced, extent, hides_gateways: false }
    }

    /// The objects without the manifests applied, as input for a dry run that only needs to know which tunnels
    /// Ingresses use.
    pub(super) fn before(&self) -> IngressObjects {
        IngressObjects { objects: Some(resources(&self.live)), ..IngressObjects::default() }
    }

    /// For `kflare uninstall`: treats every Ingress with kflare's finalizer as being deleted, and drops the other
    /// Ingresses. With `keeps_records`, their CNAME records are retained.
    pub(super) fn leaving(mut self, now: Timestamp, keeps_records: bool) -> Self {
        self.objects.retain(|(kind, _), object| {
            let Some(source) = RouteSource::of(kind) else { return true };
            object.metadata.deletion_timestamp.get_or_insert(now);
            if keeps_records {
                object.metadata.annotations.insert(DELETION_POLICY.to_owned(), "retain".to_owned());
            }
            source.is_prepared(object, &SourceSettings::default())
        });
        self
    }

    /// Drops the Ingresses that another operator may serve: those whose class refers to a Tunnel, and those of another
    /// class that have a tunnel's address.
    pub(super) fn of_default_tunnel(mut self, config: &RoutingConfig) -> Self {
        let topology = Topology::of(config, &self.objects);
        let others = owners(&self.objects).filter(|(source, owner)| {
            (source.select)(owner, &topology).iter().any(|one| match one.selection {
                Selection::Tunnel(_) | Selection::NoTunnel(_) | Selection::Pending => true,
                Selection::Foreign => addressed_tunnel(source, owner).is_some(),
                // No operator serves an Ingress whose class was deleted.
                Selection::ClassMissing | Selection::DefaultTunnel | Selection::Unknown(_) => false,
            })
        });
        let others: BTreeSet<_> = others.map(|(source, owner)| (source.owner.kind, owner.key())).collect();
        self.objects.retain(|name, _| !others.contains(name));
        self
    }

    /// A note that names the Ingresses of the default tunnel, if the plan was given none and so leaves them out.
    pub(super) fn omitted(&self, config: &RoutingConfig) -> Option<String> {
        let topology = Topology::of(config, &self.objects);
        let omitted = owners(&self.objects).filter(|(source, owner)| {
            config.flags.is_none()
                && (source.select)(owner, &topology)
                    .iter()
                    .any(|one| one.selection == Selection::DefaultTunnel)
        });
        let names: Vec<String> = omitted.map(|(_, owner)| owner.key().to_string()).collect();
        (!names.is_empty()).then(|| format!(
            "the plan leaves out the Ingresses of the default tunnel ({}); to include them, pass \
             --cloudflare-tunnel-name, with --cloudflare-account-id and CLOUDFLARE_API_TOKEN or with --cloudflare-account",
            names.join(", ")
        ))
    }

    /// Whether there is any Ingress.
    pub(super) fn has_ingresses(&self) -> bool {
        owners(&self.objects).next().is_some()
    }
}

/// The objects that declare hosts, each with its source.
fn owners(objects: &Objects) -> impl Iterator<Item = (&'static RouteSource, &Resource)> {
    objects.iter().filter_map(|((kind, _), object)| Some((RouteSource::of(kind)?, object)))
}

fn resources<'l>(live: impl IntoIterator<Item = (&'l (&'static str, Key), &'l Object)>) -> Objects {
    live.into_iter().map(|(name, object)| (name.clone(), object.clone().into())).collect()
}

/// The ID of the tunnel in an owner's status address.
fn addressed_tunnel<'o>(source: &RouteSource, owner: &'o Resource) -> Option<&'o str> {
    (source.address)(owner)?.strip_suffix(kinds::names::routing::TUNNEL_DOMAIN)?.strip_suffix('.')
}

/// How much of the Ingress state the plan needs, or `None` if it does not depend on Ingresses.
fn need(
    question: &PlanRequest<'_>,
    inventory: Option<&Inventory>,
    ingress: &RoutingConfig,
) -> Option<Extent> {
    let named = question.manifests.iter().filter_map(|manifest| manifest.object["kind"].as_str());
    let named: BTreeSet<&str> = named.collect();
    let is_about_tunnels = |kind: &str| [PARAMETERS_KIND, CONFIGURATION_KIND].contains(&kind);
    let there = inventory.into_iter().flat_map(|inventory| inventory.objects.keys());
    let has_tunnels = there.map(|member| member.kind).chain(named.iter().copied()).any(is_about_tunnels);
    let access = ingress.flags.as_ref().map(|flags| &flags.access);
    let is_served = access.is_some_and(|access| !matches!(access, DefaultTunnelAccess::Unsaid));
    if is_asked_for(&question.manifests)
        || !question.urls.is_empty()
        || question.all && (is_served || has_tunnels)
    {
        return Some(if question.all { Extent::Everywhere } else { Extent::Hosts });
    }
    // Deleting a namespace deletes its Ingresses, and a Service may be the backend of an Ingress.
    let is_beneath = |kind: &&str| ["Namespace", SERVICE.kind].contains(kind);
    let speaks = |kind: &&str| is_about_tunnels(kind) || names_tunnels(kind) || is_beneath(kind);
    let is_used = has_tunnels
        || matches!(access, Some(DefaultTunnelAccess::Account(_)))
        || is_served && named.iter().any(is_beneath);
    (is_used && named.iter().any(speaks) || question.prune.is_some() || question.all)
        .then_some(Extent::OwnershipOnly)
}

/// The Ingress state that was read for a plan.
#[derive(Debug, Default)]
pub(super) struct IngressInputs {
    pub(super) live: Option<Live>,
    pub(super) extent: Extent,
    /// A note with the reason, if Ingresses were needed but could not be read.
    pub(super) unread: Option<String>,
    /// Ingresses could not be read, and the plan was meant to show them.
    pub(super) is_lacking: bool,
}

impl IngressInputs {
    /// Reads the Ingress state that the plan needs. If it is forbidden or not served, the rest is still planned.
    ///
    /// # Errors
    /// Returns a [`ClusterError`] for any other failure.
    pub(super) async fn read(
        question: &PlanRequest<'_>,
        inventory: Option<&Inventory>,
        config: &Config,
    ) -> Result<Self, ClusterError> {
        let need = config.ingress.as_ref().and_then(|ingress| need(question, inventory, ingress));
        let Some(extent) = need else { return Ok(Self::default()) };
        let Some(inventory) = inventory else {
            return Ok(Self { live: Some(Live::default()), extent, ..Self::default() });
        };
        match Live::read(&inventory.client, &inventory.server, &EVERYWHERE, &ProgressHandle::default()).await
        {
            Ok(live) => Ok(Self { live: Some(live), extent, ..Self::default() }),
            Err(error @ (ClusterError::ReadOnlyForbidden { .. } | ClusterError::MissingCrds(_))) => {
                let unread =
                    Some(format!("the plan excludes Ingresses and everything that depends on them: {error}"));
                let is_lacking = extent != Extent::OwnershipOnly || question.prune.is_some();
                Ok(Self { unread, is_lacking, ..Self::default() })
            }
            Err(error) => Err(error),
        }
    }
}

/// The namespace and name of a manifest's object.
pub(super) fn key_of(manifest: &Manifest) -> Key {
    let text = |field: &str| manifest.object["metadata"][field].as_str().unwrap_or_default();
    Key::new(text("namespace"), text("name"))
}
