//! Reads the cluster's Ingresses, IngressClasses and Services, and merges manifests of those kinds over them. The
//! result is an input to the dry run in `operator::preview`.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::names::DELETION_POLICY;
use kinds::names::ingress::{CONFIGURATION_KIND, FINALIZER, PARAMETERS_KIND};
use kinds::{Key, Kind, Resource};
use kube::Client;
use operator::Config;
use operator::cache::object::{self, Object};
use operator::ingress::{DefaultTunnelAccess, IngressConfig, Watched, names_tunnels, watched_resource};
use operator::preview::{Extent, IngressObjects};
use operator::watch::scope::{self, EVERYWHERE};
use plan::MemberId;
use plan::model::snapshot::Lookup;
use plan::predict::placeholder_id;
use plan::routing::source::ingress::class::{ClassNames, Classes, of_class};
use plan::routing::source::ingress::objects::{Ingress, IngressClass, ParseError};
use plan::routing::{Selection, select};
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
    let is = |of: &Watched| {
        manifest.object["kind"] == of.kind()
            && manifest.object["apiVersion"] == watched_resource(*of).api_version
    };
    Watched::ALL.into_iter().find(is)
}

/// Whether the manifests contain an Ingress or an IngressClass. A Service alone may have nothing to do with Ingresses.
pub(super) fn is_asked_for(manifests: &[Manifest]) -> bool {
    manifests.iter().filter_map(kind_of).any(|of| of != Watched::Service)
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
        for of in Watched::ALL {
            let resource = watched_resource(of);
            let name = match resource.group.as_str() {
                "" => resource.plural.clone(),
                group => format!("{}.{group}", resource.plural),
            };
            for object in list(&scope::ingress_apis(client, of, namespaces), server, &name).await? {
                let key = Resource::from(object.clone()).key();
                live.0.insert((of.kind(), key), object);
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
    objects: Named<Resource>,
    /// The Ingresses that a manifest affects, directly or through their class or Service, each with the location of
    /// that manifest.
    pub(super) named: BTreeMap<Key, Location>,
}

impl Overlaid {
    /// Starts from the cluster's objects.
    pub(super) fn over(Live(live): Live) -> Self {
        let objects =
            live.iter().map(|(name, object)| (name.clone(), Resource::from(object.clone()))).collect();
        Self { live, objects, named: BTreeMap::new() }
    }

    /// The cluster's current version of a manifest's object, as the API server returns it.
    pub(super) fn base(&self, of: Watched, manifest: &Manifest) -> Option<Value> {
        let object = self.live.get(&(of.kind(), key_of(manifest)))?;
        let mut whole = serde_json::to_value(object).unwrap_or_default();
        whole["apiVersion"] = json!(watched_resource(of).api_version);
        whole["kind"] = json!(of.kind());
        Some(whole)
    }

    /// Stores the result of applying a manifest, keeping the existing object's status and server-set metadata.
    pub(super) fn apply(&mut self, of: Watched, manifest: &Manifest, stored: Object, now: Timestamp) {
        let key = key_of(manifest);
        let mut resource = Resource::from(stored);
        match self.objects.get(&(of.kind(), key.clone())) {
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
                let member = MemberId { kind: of.kind(), key: key.clone() };
                resource.metadata.uid = placeholder_id(&member);
                resource.metadata.resource_version = placeholder_id(&member);
                resource.metadata.creation_timestamp = Some(now);
            }
        }
        self.name(of, &key, &manifest.location);
        self.objects.insert((of.kind(), key), resource);
    }

    /// Deletes an object, or sets its deletion timestamp if it has finalizers. Returns whether it existed.
    pub(super) fn delete(&mut self, of: Watched, key: &Key, location: &Location, now: Timestamp) -> bool {
        let name = (of.kind(), key.clone());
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
        for of in Watched::ALL {
            let within =
                self.objects.keys().filter(|(kind, key)| *kind == of.kind() && key.namespace == namespace);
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
            live.filter_map(|((kind, key), _)| Some((watched(kind)?, key.clone()))).collect::<Vec<_>>()
        {
            self.delete(of, &key, &Location::PRUNED, now);
        }
    }

    /// Records the Ingresses that a manifest affects: the Ingress itself, or those that use the class or Service.
    fn name(&mut self, of: Watched, key: &Key, location: &Location) {
        if of == Watched::Ingress {
            self.named.insert(key.clone(), location.clone());
            return;
        }
        let is_about = |ingress: &Resource| match of {
            Watched::Class => ingress.spec["ingressClassName"] == key.name,
            _ => ingress.metadata.namespace == key.namespace && names_service(&ingress.spec, &key.name),
        };
        let about = self
            .objects
            .iter()
            .filter(|((kind, _), ingress)| *kind == Watched::Ingress.kind() && is_about(ingress));
        for ((_, ingress), _) in about {
            self.named.entry(ingress.clone()).or_insert_with(|| location.clone());
        }
    }

    /// For `--no-cluster`: adds the IngressClass named by `--ingress-class` if an Ingress uses it and no manifest
    /// defines it. Returns a note if it did.
    pub(super) fn assume_class(&mut self, ingress: &IngressConfig) -> Option<String> {
        let name = &ingress.ingress_class;
        let key = (Watched::Class.kind(), Key::new("", name.clone()));
        let mut ingresses = self.objects.iter().filter(|((kind, _), _)| *kind == Watched::Ingress.kind());
        let is_named = ingresses.any(|(_, ingress)| ingress.spec["ingressClassName"] == name.as_str());
        if !is_named || self.objects.contains_key(&key) {
            return None;
        }
        let mut class =
            Resource { spec: json!({ "controller": ingress.controller_class }), ..Resource::default() };
        class.metadata.name.clone_from(name);
        self.objects.insert(key, class);
        Some(format!("IngressClass {name} is not among the manifests; assuming that kflare serves it"))
    }

    /// The Tunnel resources that IngressClasses refer to and that do not exist in Cloudflare yet.
    pub(super) fn pending_tunnels(
        &self,
        ingress: &IngressConfig,
        objects: &[(&'static Kind, Resource)],
    ) -> BTreeSet<MemberId> {
        let tunnel = |((kind, key), class): (&(&str, Key), &Resource)| {
            let class = IngressClass::read(&serde_json::to_value(class).ok()?).ok()?;
            match of_class(&key.name, &class, &ingress.controller_class) {
                Selection::Tunnel(tunnel) if *kind == Watched::Class.kind() => Some(tunnel),
                _ => None,
            }
        };
        let named: BTreeSet<Key> = self.objects.iter().filter_map(tunnel).collect();
        let is_to_come = |(kind, object): &&(&'static Kind, Resource)| {
            kind.name == PARAMETERS_KIND && named.contains(&object.key()) && kind.shown_id(object).is_none()
        };
        objects.iter().filter(is_to_come).map(|(kind, object)| MemberId::new(kind, object.key())).collect()
    }

    /// The tunnel IDs in the status addresses of Ingresses that have kflare's finalizer and are not paused.
    pub(super) fn addressed(&self) -> BTreeSet<String> {
        let tunnel = |ingress: &Resource| {
            let id = addressed_tunnel(ingress)?;
            let is_ours = ingress.metadata.finalizers.iter().any(|name| name == FINALIZER);
            (is_ours && ingress.annotation(kinds::names::PAUSED) != Some("true")).then(|| id.to_owned())
        };
        self.objects.values().filter_map(tunnel).collect()
    }

    /// The merged objects, as input for the dry run.
    pub(super) fn traffic(&self, extent: Extent) -> IngressObjects {
        let objects = self.objects.iter();
        let objects = objects.filter_map(|((kind, _), object)| Some((watched(kind)?, object.clone())));
        let replaced =
            self.named.keys().filter_map(|key| self.live.get(&(Watched::Ingress.kind(), key.clone())));
        let replaced = replaced.cloned().map(Resource::from).collect();
        IngressObjects { objects: Some(objects.collect()), replaced, extent }
    }

    /// The objects without the manifests applied, as input for a dry run that only needs to know which tunnels
    /// Ingresses use.
    pub(super) fn before(&self) -> IngressObjects {
        let objects = self.live.iter();
        let objects = objects.filter_map(|((kind, _), object)| Some((watched(kind)?, object.clone().into())));
        IngressObjects {
            objects: Some(objects.collect()),
            replaced: Vec::new(),
            extent: Extent::OwnershipOnly,
        }
    }

    /// For `kflare uninstall`: treats every Ingress with kflare's finalizer as being deleted, and drops the other
    /// Ingresses. With `keeps_records`, their CNAME records are retained.
    pub(super) fn leaving(mut self, now: Timestamp, keeps_records: bool) -> Self {
        let is_ingress = |kind: &str| kind == Watched::Ingress.kind();
        self.objects.retain(|(kind, _), object| {
            !is_ingress(kind) || object.metadata.finalizers.iter().any(|name| name == FINALIZER)
        });
        for (_, ingress) in self.objects.iter_mut().filter(|((kind, _), _)| is_ingress(kind)) {
            ingress.metadata.deletion_timestamp.get_or_insert(now);
            if keeps_records {
                ingress.metadata.annotations.insert(DELETION_POLICY.to_owned(), "retain".to_owned());
            }
        }
        self
    }

    /// Drops the Ingresses that another operator may serve: those whose class refers to a Tunnel, and those of another
    /// class that have a tunnel's address.
    pub(super) fn of_default_tunnel(mut self, config: &IngressConfig) -> Self {
        let classes = self.classes();
        let is_others = |object: &Resource| {
            let class = object.spec["ingressClassName"].as_str().and_then(|name| classes.get(name));
            match selection(object, &classes, config) {
                Ok(Selection::Tunnel(_) | Selection::NoTunnel(_)) => true,
                // No operator serves an Ingress whose class was deleted.
                Ok(Selection::Foreign) => {
                    class != Some(&Lookup::Missing) && addressed_tunnel(object).is_some()
                }
                Ok(Selection::Flags | Selection::Unknown(_)) | Err(_) => false,
            }
        };
        self.objects.retain(|(kind, _), object| *kind != Watched::Ingress.kind() || !is_others(object));
        self
    }

    /// The IngressClasses that Ingresses name.
    fn classes(&self) -> Classes {
        let class = |name: &str| match self.objects.get(&(Watched::Class.kind(), Key::new("", name))) {
            Some(class) => IngressClass::read(&json!(class))
                .map_or_else(|error| Lookup::Unknown(error.to_string()), Lookup::Found),
            None => Lookup::Missing,
        };
        let named = self.objects.values().filter_map(|object| object.spec["ingressClassName"].as_str());
        named.map(|name| (name.to_owned(), class(name))).collect()
    }

    /// A note that names the Ingresses of the default tunnel, if the plan was given none and so leaves them out.
    pub(super) fn omitted(&self, config: &IngressConfig) -> Option<String> {
        let classes = config.flags.is_none().then(|| self.classes())?;
        let ingresses = self.objects.iter().filter(|((kind, _), object)| {
            *kind == Watched::Ingress.kind() && selection(object, &classes, config) == Ok(Selection::Flags)
        });
        let names: Vec<String> = ingresses.map(|((_, key), _)| key.to_string()).collect();
        (!names.is_empty()).then(|| format!(
            "the plan leaves out the Ingresses of the default tunnel ({}); to include them, pass \
             --cloudflare-tunnel-name, with --cloudflare-account-id and CLOUDFLARE_API_TOKEN or with --cloudflare-account",
            names.join(", ")
        ))
    }

    /// Whether there is any Ingress.
    pub(super) fn has_ingresses(&self) -> bool {
        self.objects.keys().any(|(kind, _)| *kind == Watched::Ingress.kind())
    }
}

fn selection(ingress: &Resource, classes: &Classes, config: &IngressConfig) -> Result<Selection, ParseError> {
    let flags =
        ClassNames { ingress_class: &config.ingress_class, controller_class: &config.controller_class };
    Ok(select(&Ingress::read(&json!(ingress))?, classes, flags))
}

/// The ID of the tunnel in an Ingress's status address.
fn addressed_tunnel(ingress: &Resource) -> Option<&str> {
    let address = ingress.status_str("/loadBalancer/ingress/0/hostname")?;
    address.strip_suffix(kinds::names::ingress::TUNNEL_DOMAIN)?.strip_suffix('.')
}

fn watched(kind: &str) -> Option<Watched> {
    Watched::ALL.into_iter().find(|of| of.kind() == kind)
}

/// How much of the Ingress state the plan needs, or `None` if it does not depend on Ingresses.
fn need(
    question: &PlanRequest<'_>,
    inventory: Option<&Inventory>,
    ingress: &IngressConfig,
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
    let is_beneath = |kind: &&str| ["Namespace", Watched::Service.kind()].contains(kind);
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

fn names_service(spec: &Value, name: &str) -> bool {
    let rules = spec["rules"].as_array().into_iter().flatten();
    let paths = rules.flat_map(|rule| rule["http"]["paths"].as_array().into_iter().flatten());
    let mut backends = paths.map(|path| &path["backend"]).chain([&spec["defaultBackend"]]);
    backends.any(|backend| backend["service"]["name"] == name)
}
