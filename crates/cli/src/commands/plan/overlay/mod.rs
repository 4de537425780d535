//! Merges manifests over a snapshot of the cluster, to get the objects that the operator would see after
//! `kubectl apply` or `kubectl delete`. The result is the input for the dry run.

mod error;
mod gateways;
mod inputs;
mod namespaces;
mod prune;
mod sources;
mod unread;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::json::as_text;
use kinds::table::Scope;
use kinds::{Key, Kind, Resource, names};
use model::placeholder::placeholder_id;
use model::{MemberId, policy};
use operator::cache::object::Object;
use operator::preview::World;
use routing::types::RoutingConfig;
use serde_json::{Value, json};

pub(super) use self::error::OverlayError;
use super::{annotations, exported, notes};
use crate::cluster::crds::OutdatedCrd;
use crate::manifest::usage::Usage;
use crate::manifest::{Admission, Location, Manifest, ValidationError, skipped, validation};
use crate::preview::inventory::Inventory;
use crate::preview::routing_objects::{self, Live, PlannedRoutes, is_edit};

/// The operation to simulate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Intent {
    /// `kubectl apply`.
    Apply,
    /// `kubectl delete`.
    Delete,
}

/// An object that kflare may need, and that the plan could not read.
#[derive(Clone, Debug)]
pub(super) struct Unread {
    /// Names the object and the reason.
    pub(super) sentence: String,
    pub(super) may_hold_data: bool,
}

/// The cluster's state after the manifests are applied or deleted.
#[derive(Debug, Default)]
pub(super) struct Overlay {
    /// The input for the dry run.
    pub(super) world: World,
    /// The kflare resources as they are in the cluster, without the manifests.
    pub(super) before: BTreeMap<MemberId, Resource>,
    /// The resources in the manifests, each with its location.
    pub(super) named: BTreeMap<MemberId, Location>,
    /// Those that differ from the cluster's, or are new or deleted.
    pub(super) edited: BTreeSet<MemberId>,
    /// The resources that use a Secret, a ConfigMap or another object that the manifests change.
    pub(super) readers: BTreeSet<MemberId>,
    /// Resources that are assumed to own the matching Cloudflare object, because there is no cluster to check.
    pub(super) assumed: BTreeSet<MemberId>,
    /// Secrets that are not among the manifests and are replaced by the token from the environment.
    pub(super) stand_ins: Vec<Key>,
    /// Whether a cluster was read.
    pub(super) has_cluster: bool,
    /// The Ingresses, IngressClasses and Services, if the plan needs them.
    pub(super) traffic: Option<PlannedRoutes>,
    /// Notes to print with the plan.
    pub(super) notes: Vec<String>,
    /// Those that fail a gate, because the manifests may change a host in a way that the plan does not show.
    pub(super) gaps: Vec<String>,
    /// What kflare needs of the manifests.
    pub(super) usage: Usage,
    /// The manifests that it may need, and that could not be read.
    pub(super) unread: Vec<Unread>,
}

/// Builds an [`Overlay`] from manifests and, optionally, a cluster snapshot.
pub(super) struct Layer<'c> {
    admission: Admission,
    cluster: Option<&'c Inventory>,
    /// The value of `--namespace`.
    namespace: Option<String>,
    /// The label selector of `--prune`.
    prune: Option<&'c Value>,
    routing: Option<&'c RoutingConfig>,
    now: Timestamp,
    overlay: Overlay,
    objects: BTreeMap<MemberId, (&'static Kind, Resource)>,
    refused: Vec<ValidationError>,
    /// The namespaces that are deleted.
    ended: BTreeSet<String>,
    /// The names of skipped objects of unrelated kinds.
    others: Vec<String>,
    /// The objects whose manifests are not merged, and that are not pruned either.
    kept: BTreeSet<(&'static str, Key)>,
    /// The used Secrets whose values the manifests do not show, each with the reason.
    unknown_secrets: BTreeMap<Key, String>,
    /// The namespaces that neither the manifests nor the cluster define.
    assumed_namespaces: BTreeSet<String>,
}

impl<'c> Layer<'c> {
    /// Starts from the cluster snapshot, or from an empty state.
    ///
    /// # Errors
    /// Returns [`OverlayError::Crds`] if kflare's CRDs cannot be loaded.
    pub(super) fn new(cluster: Option<&'c Inventory>, now: Timestamp) -> Result<Self, OverlayError> {
        let mut layer = Self {
            admission: Admission::new(now).map_err(OverlayError::Crds)?,
            cluster,
            namespace: None,
            prune: None,
            routing: None,
            // Kubernetes stores timestamps in whole seconds, and ties in age are broken by name.
            now: Timestamp::from_second(now.as_second()).unwrap_or(now),
            overlay: Overlay::default(),
            objects: BTreeMap::new(),
            refused: Vec::new(),
            ended: BTreeSet::new(),
            others: Vec::new(),
            kept: BTreeSet::new(),
            unknown_secrets: BTreeMap::new(),
            assumed_namespaces: BTreeSet::new(),
        };
        let Some(cluster) = cluster else { return Ok(layer) };
        (layer.overlay.world.complete, layer.overlay.has_cluster) = (true, true);
        layer.overlay.world.namespaces.clone_from(&cluster.namespaces);
        let note = |gap: &OutdatedCrd| {
            format!(
                "CustomResourceDefinition {gap} and is outdated; update it with `kflare crds | kubectl apply -f -`"
            )
        };
        layer.overlay.notes.extend(cluster.older.iter().map(note));
        let assumed = |error| format!("the plan assumes that the CRDs are up to date: {error}");
        layer.overlay.notes.extend(cluster.uncompared.iter().map(assumed));
        for (member, object) in &cluster.objects {
            let Some(kind) = kinds::kind(member.kind) else { continue };
            let resource = Resource::from(object.clone());
            layer.overlay.before.insert(member.clone(), resource.clone());
            layer.objects.insert(member.clone(), (kind, resource));
        }
        Ok(layer)
    }

    /// Sets the namespace for manifests that have none.
    pub(super) fn within(self, namespace: Option<&str>) -> Self {
        Self { namespace: namespace.map(str::to_owned), ..self }
    }

    /// Adds the cluster's Ingresses, IngressClasses and Services, if the plan needs them.
    pub(super) fn with_traffic(mut self, live: Option<Live>, routing: Option<&'c RoutingConfig>) -> Self {
        self.overlay.traffic = live.map(PlannedRoutes::over);
        Self { routing, ..self }
    }

    /// Applies or deletes all manifests. Without a cluster, `token` replaces the token Secrets that are not among them.
    ///
    /// # Errors
    /// Returns an [`OverlayError`]. Validation errors are collected for all manifests.
    pub(super) async fn over(
        mut self,
        manifests: Vec<Manifest>,
        intent: Intent,
        token: Option<&str>,
    ) -> Result<Overlay, OverlayError> {
        self.install_gateway_crds(&manifests).await?;
        let has_selected = self.selects_any(&manifests);
        let manifests = self.readable(manifests, intent);
        self.check_pruned_namespace(&manifests);
        let (first, rest): (Vec<_>, Vec<_>) = manifests.into_iter().partition(|m| is(m, "v1", "Namespace"));
        let mut defined: prune::Defined = first.iter().map(prune::name_of).collect();
        for manifest in first {
            self.namespace(&manifest, intent);
        }
        let mut places: BTreeMap<(String, String), Vec<Location>> = BTreeMap::new();
        let (mut inputs, mut given) = (Vec::new(), Vec::new());
        for mut manifest in rest {
            let other = skipped::title(&manifest);
            self.place(&mut manifest, intent);
            defined.insert(prune::name_of(&manifest));
            given.extend(sources::kind_of(&manifest).map(|of| (of, manifest.clone(), other.clone())));
            if intent == Intent::Apply {
                let api_version = as_text(&manifest.object["apiVersion"]).to_owned();
                places.entry((api_version, manifest.title())).or_default().push(manifest.location.clone());
            }
            if validation::looks_like_kflare_resource(&manifest) {
                match intent {
                    _ if !validation::is_ours(&manifest) => {
                        self.refused.push(ValidationError::of_kind(&manifest))
                    }
                    Intent::Apply => {
                        self.overlay.notes.extend(manifest.notes().chain(annotations::notes(&manifest)));
                        self.overlay.notes.extend(notes::too_large(&manifest));
                        self.apply(&manifest)?;
                    }
                    Intent::Delete => self.delete(&manifest),
                }
            } else if validation::misspelled_builtin(&manifest).is_some() {
                self.refused.push(ValidationError::of_kind(&manifest));
            } else if let Some(source) = inputs::source_of(&manifest) {
                inputs.push((source, manifest, other));
            } else if let Some(mut laid) = self
                .overlay
                .traffic
                .take_if(|laid| routing_objects::kind_of(&manifest).is_some_and(|of| laid.covers(of)))
            {
                self.overlay.notes.extend(manifest.notes());
                self.traffic(&mut laid, &manifest, intent)?;
                self.overlay.traffic = Some(laid);
            } else {
                self.others.push(other);
            }
        }
        self.prune(&defined, has_selected);
        self.complete_gateways();
        self.inputs(inputs, intent).await?;
        self.sources(&given, intent).await?;
        if !self.refused.is_empty() {
            return Err(OverlayError::Invalid(self.refused));
        }
        self.overlay
            .notes
            .extend(places.iter().filter_map(|((_, title), places)| notes::repeated(title, places)));
        self.unknown_secrets().await?;
        self.tokens(token)?;
        self.overlay.notes.extend(skipped::note(&self.others));
        self.overlay.world.objects = self.objects.into_values().collect();
        Ok(self.overlay)
    }

    /// Checks the manifest's `uid` and `resourceVersion` against the existing object. A different UID is an error and
    /// returns false. A different version only adds a note.
    fn fits(&mut self, manifest: &Manifest, uid: &str, version: &str) -> bool {
        let refusal = exported::uid_mismatch(manifest, uid);
        if refusal.is_none() {
            self.overlay.notes.extend(exported::outdated(manifest, version));
        }
        let fits = refusal.is_none();
        if let Some(refusal) = refusal {
            self.refuse(manifest, refusal);
        }
        fits
    }

    fn namespace(&mut self, manifest: &Manifest, intent: Intent) {
        let name = as_text(&manifest.object["metadata"]["name"]).to_owned();
        let base = self.cluster.and_then(|cluster| cluster.bases.get(&name));
        let text = |live: &Value, field: &str| as_text(&live["metadata"][field]).to_owned();
        if let Some(live) = base.filter(|_| intent == Intent::Apply)
            && !self.fits(manifest, &text(live, "uid"), &text(live, "resourceVersion"))
        {
            return;
        }
        match intent {
            Intent::Apply => match self.admission.apply(manifest, base) {
                Ok(stored) => {
                    let metadata = serde_json::from_value(stored["metadata"].clone()).unwrap_or_default();
                    let new = || placeholder_id(&MemberId { kind: "Namespace", key: Key::new("", &name) });
                    let uid = base.map_or_else(new, |live| text(live, "uid"));
                    let labels =
                        model::protective::namespace_labels(kinds::resource::Meta { uid, ..metadata });
                    if let Some(laid) = &mut self.overlay.traffic
                        && self.overlay.world.namespaces.get(&name) != Some(&labels)
                    {
                        laid.relabel(&name, &manifest.location);
                    }
                    self.overlay.world.namespaces.insert(name, labels);
                }
                Err(refusal) => self.refuse(manifest, refusal),
            },
            Intent::Delete => self.delete_namespace(&name, &manifest.location),
        }
    }

    fn delete_namespace(&mut self, name: &str, location: &Location) {
        self.ended.insert(name.to_owned());
        let within: Vec<MemberId> =
            self.objects.keys().filter(|member| member.key.namespace == name).cloned().collect();
        for member in within {
            self.end(&member, location.clone());
        }
        if let Some(laid) = &mut self.overlay.traffic {
            laid.delete_namespace(name, location, self.now);
        }
    }

    fn apply(&mut self, manifest: &Manifest) -> Result<(), OverlayError> {
        let member = member_of(manifest);
        let old = member.as_ref().and_then(|member| self.cluster?.objects.get(member));
        let base = old.map(|object| whole(&member, object));
        if base.is_none() && !self.can_create(manifest) {
            return Ok(());
        }
        if let Some(metadata) = old.map(|object| &object.metadata) {
            let text = |field: &Option<String>| field.clone().unwrap_or_default();
            if !self.fits(manifest, &text(&metadata.uid), &text(&metadata.resource_version)) {
                return Ok(());
            }
        }
        let stored = match self.admission.apply(manifest, base.as_ref()) {
            Ok(stored) => stored,
            Err(refusal) => {
                self.refused.push(refusal);
                return Ok(());
            }
        };
        let Some(member) = member else { return Ok(()) };
        let Some(kind) = kinds::kind(member.kind) else { return Ok(()) };
        let stored: Object = serde_json::from_value(stored)
            .map_err(|error| OverlayError::Unreadable(manifest.location.clone(), error))?;
        let mut resource = self.merge_into_existing(&member, Resource::from(stored));
        if self.cluster.is_none() {
            self.assume(&member, &mut resource);
        }
        if self.cluster.is_none() && !member.key.namespace.is_empty() {
            self.overlay.world.namespaces.entry(member.key.namespace.to_string()).or_default();
        }
        if self.overlay.before.get(&member).is_none_or(|before| is_edit(before, &resource)) {
            self.overlay.edited.insert(member.clone());
        }
        self.overlay.named.insert(member.clone(), manifest.location.clone());
        self.objects.insert(member, (kind, resource));
        Ok(())
    }

    /// Whether a new object can be created. Records an error if its namespace is being deleted.
    fn can_create(&mut self, manifest: &Manifest) -> bool {
        let namespace = as_text(&manifest.object["metadata"]["namespace"]);
        let is_ending = self.cluster.is_some_and(|cluster| cluster.terminating.contains(namespace));
        if is_ending {
            let complaint = format!("namespace {namespace} is being deleted and accepts no new objects");
            self.refuse(manifest, ValidationError::of(manifest, &complaint));
        }
        !is_ending
    }

    /// Copies the fields that a manifest controls onto the existing resource, or fills in the metadata of a new one.
    fn merge_into_existing(&mut self, member: &MemberId, mut applied: Resource) -> Resource {
        self.overlay.notes.extend(notes::cloudflared(member, self.overlay.before.get(member), &applied));
        match self.overlay.before.get(member) {
            Some(before) => {
                self.overlay.notes.extend(notes::no_longer_retained(member, before, &applied));
                let mut resource = before.clone();
                if resource.is_deleting() {
                    let note = "is being deleted; apply it again after the deletion has finished";
                    self.overlay.notes.push(format!("{member} {note}"));
                } else {
                    resource.metadata.finalizers = applied.metadata.finalizers;
                }
                if resource.spec != applied.spec {
                    resource.metadata.generation += 1;
                }
                resource.spec = applied.spec;
                resource.metadata.labels = applied.metadata.labels;
                resource.metadata.annotations = applied.metadata.annotations;
                resource
            }
            None => {
                applied.metadata.uid = placeholder_id(member);
                applied.metadata.resource_version = placeholder_id(member);
                applied.metadata.creation_timestamp = Some(self.now);
                applied.status = Value::Null;
                applied
            }
        }
    }

    /// Makes the resource adopt the matching Cloudflare object, because ownership is unknown without a cluster.
    fn assume(&mut self, member: &MemberId, resource: &mut Resource) {
        if policy::adoption(resource) == Ok(policy::Adoption::Never) {
            let annotations = &mut resource.metadata.annotations;
            annotations.insert(names::ADOPTION_POLICY.to_owned(), "adopt-or-create".to_owned());
            self.overlay.assumed.insert(member.clone());
        }
    }

    fn delete(&mut self, manifest: &Manifest) {
        match member_of(manifest).filter(|member| self.objects.contains_key(member)) {
            Some(member) => self.end(&member, manifest.location.clone()),
            None => self.overlay.notes.push(format!("{} is not in the cluster", manifest.title())),
        }
    }

    /// Deletes a resource, or sets its deletion timestamp if it has finalizers.
    fn end(&mut self, member: &MemberId, location: Location) {
        let Some((_, resource)) = self.objects.get_mut(member) else { return };
        if !resource.is_deleting() {
            self.overlay.edited.insert(member.clone());
        }
        if resource.metadata.finalizers.is_empty() {
            self.objects.remove(member);
        } else {
            resource.metadata.deletion_timestamp.get_or_insert(self.now);
        }
        self.overlay.named.insert(member.clone(), location);
    }

    /// Applies or deletes an object that is watched for routing.
    fn traffic(
        &mut self,
        laid: &mut PlannedRoutes,
        manifest: &Manifest,
        intent: Intent,
    ) -> Result<(), OverlayError> {
        let Some(of) = routing_objects::kind_of(manifest) else { return Ok(()) };
        if intent == Intent::Delete {
            if !laid.delete(of, &routing_objects::key_of(manifest), &manifest.location, self.now) {
                self.overlay.notes.push(format!("{} is not in the cluster", manifest.title()));
            }
            return Ok(());
        }
        let base = laid.base(of, manifest);
        if base.is_none() && !self.can_create(manifest) {
            return Ok(());
        }
        let text = |base: &Value, field: &str| as_text(&base["metadata"][field]).to_owned();
        if let Some(base) = &base
            && !self.fits(manifest, &text(base, "uid"), &text(base, "resourceVersion"))
        {
            return Ok(());
        }
        match self.admission.apply(manifest, base.as_ref()) {
            Ok(stored) => {
                let stored = serde_json::from_value(stored)
                    .map_err(|error| OverlayError::Unreadable(manifest.location.clone(), error))?;
                laid.apply(of, manifest, stored, self.now);
            }
            Err(refusal) => self.refuse(manifest, refusal),
        }
        Ok(())
    }
}

fn is(manifest: &Manifest, api_version: &str, kind: &str) -> bool {
    manifest.object["apiVersion"] == api_version && manifest.object["kind"] == kind
}

/// The ID of a manifest's resource, or `None` if its kind is not one of kflare's.
fn member_of(manifest: &Manifest) -> Option<MemberId> {
    let kind = kinds::kind(manifest.object["kind"].as_str()?)?;
    let text = |field: &str| as_text(&manifest.object["metadata"][field]);
    let namespace = if kind.scope == Scope::Cluster { "" } else { text("namespace") };
    Some(MemberId::new(kind, Key::new(namespace, text("name"))))
}

/// Serializes an object as the API server returns it, including `apiVersion` and `kind`.
fn whole(member: &Option<MemberId>, object: &Object) -> Value {
    let mut whole = serde_json::to_value(object).unwrap_or_default();
    whole["apiVersion"] = json!(names::API_VERSION);
    whole["kind"] = json!(member.as_ref().map(|member| member.kind));
    whole
}
