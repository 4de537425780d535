//! Decides which manifests kflare needs. Only those can stop a command or fail a gate.
//!
//! It works on manifests that are invalid, unrendered or encrypted, so it uses only names and references. An object counts as
//! needed if that is so in the cluster or in a manifest, or if a name that would decide it is unknown.

use std::collections::{BTreeMap, BTreeSet};

use kinds::json::{as_text, items};
use kinds::names::gateway::{CONTROLLER_PREFIX, ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::{self, ingress};
use kinds::table::{Scope, Source};
use kinds::{Key, Kind, Resource};
use operator::cache::object::token_place;
use routing::publisher::{source_kinds, sources};
use routing::source::RouteSource;
use routing::source::gateway::objects::{GATEWAY, GATEWAY_CLASS, HTTP_ROUTE, REFERENCE_GRANT};
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::types::sources::SourceSettings;
use routing::types::{SERVICE, Watched};
use serde_json::Value;

use super::{Manifest, validation};

/// The name of the chart's IngressClass and GatewayClass.
pub(crate) const CHART_CLASS: &str = "cloudflare-tunnel";

/// The annotation of the class that an Ingress without one gets.
pub(crate) const DEFAULT_CLASS: &str = "ingressclass.kubernetes.io/is-default-class";

const NAMESPACE: &str = "Namespace";

/// What a class is to kflare, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Class {
    Foreign,
    Published,
    Own,
}

/// What kflare uses of the manifests and the cluster.
#[derive(Debug, Default)]
pub(crate) struct Usage {
    /// The namespace of the manifests that name none.
    default_namespace: String,
    objects: BTreeSet<(&'static str, Key)>,
    /// The kinds of which a DNSPublisher reads every object.
    published_kinds: BTreeSet<&'static str>,
    /// The classes, by kind and name. The default IngressClass is also listed without a name.
    classes: BTreeMap<(&'static str, String), Class>,
    /// Every Gateway, whether it is used or not.
    gateways: BTreeSet<Key>,
    /// Whether a used Gateway admits routes by the labels of their Namespace.
    pub(crate) selects_namespaces: bool,
}

impl Usage {
    /// `cluster` has kflare's resources and the routing objects, each with its kind.
    pub(crate) fn of(
        manifests: &[Manifest],
        default_namespace: &str,
        cluster: &[(&'static str, &Resource)],
        settings: &SourceSettings,
    ) -> Self {
        let mut usage = Self { default_namespace: default_namespace.to_owned(), ..Self::default() };
        let given = Vec::from_iter(manifests.iter().filter_map(|manifest| usage.read(manifest)));
        let given = given.iter().map(|(kind, object)| (*kind, object));
        let all = Vec::from_iter(given.chain(cluster.iter().copied()));
        usage.classes.insert((INGRESS_CLASS.kind, CHART_CLASS.to_owned()), Class::Own);
        usage.classes.insert((GATEWAY_CLASS.kind, CHART_CLASS.to_owned()), Class::Own);
        if !settings.ingress_class.is_empty() {
            usage.classes.insert((INGRESS_CLASS.kind, settings.ingress_class.clone()), Class::Own);
        }
        // Each kind refers to those before it.
        for of in [INGRESS_CLASS, GATEWAY_CLASS] {
            for (_, class) in all.iter().filter(|(kind, _)| *kind == of.kind) {
                usage.add_class(of, class, settings);
            }
        }
        for of in [INGRESS, GATEWAY, HTTP_ROUTE] {
            for (_, route) in all.iter().filter(|(kind, _)| *kind == of.kind) {
                usage.add_route(of, route);
            }
        }
        for (kind, resource) in all {
            if let Some(kind) = kinds::kind(kind) {
                usage.add_resource(kind, resource);
            }
        }
        usage
    }

    /// For a command that knows only the manifests.
    pub(crate) fn without_cluster(manifests: &[Manifest]) -> Self {
        Self::of(manifests, "default", &[], &SourceSettings::default())
    }

    /// Returns the kind and the content of a manifest, if kflare reads that kind. It tolerates values of any type.
    pub(crate) fn read(&self, manifest: &Manifest) -> Option<(&'static str, Resource)> {
        let (kind, key) = self.name_of(manifest)?;
        let texts = |field: &str| {
            let entries = manifest.object["metadata"][field].as_object().into_iter().flatten();
            entries.map(|(name, value)| (name.clone(), as_text(value).to_owned())).collect()
        };
        let mut resource = Resource { spec: manifest.object["spec"].clone(), ..Resource::default() };
        let metadata = &mut resource.metadata;
        (metadata.namespace, metadata.name) = (key.namespace.to_string(), key.name.to_string());
        (metadata.labels, metadata.annotations) = (texts("labels"), texts("annotations"));
        Some((kind, resource))
    }

    /// Returns the kind and the key of a manifest, if kflare reads that kind.
    pub(crate) fn name_of(&self, manifest: &Manifest) -> Option<(&'static str, Key)> {
        let (kind, scope) = read_kind(manifest)?;
        let namespace = if scope == Scope::Cluster { "" } else { self.namespace_of(manifest) };
        Some((kind, Key::new(namespace, as_text(&manifest.object["metadata"]["name"]))))
    }

    pub(crate) fn namespace_of<'m>(&'m self, manifest: &'m Manifest) -> &'m str {
        match as_text(&manifest.object["metadata"]["namespace"]) {
            "" => &self.default_namespace,
            namespace => namespace,
        }
    }

    /// Whether kflare would act on an object, or on something that refers to it.
    pub(crate) fn needs(&self, manifest: &Manifest) -> bool {
        if validation::looks_like_kflare_resource(manifest)
            || validation::misspelled_builtin(manifest).is_some()
        {
            return true;
        }
        let Some((kind, key)) = self.name_of(manifest) else { return false };
        let mut used = self.objects.iter();
        match kind {
            NAMESPACE => used.any(|(_, used)| used.namespace == key.name || !is_plain(&key.name)),
            _ if kind == REFERENCE_GRANT.kind => used.any(|(kind, _)| *kind == GATEWAY.kind),
            _ if self.is_published_in_dns(kind) || self.uses(kind, &key) => true,
            // A route is judged by its own class, and a Secret is never compared.
            _ if kind == Source::Secret.name() || RouteSource::of(kind).is_some() => false,
            _ if is_plain(&key.name) && is_plain(&key.namespace) => false,
            _ => used.any(|(used, _)| *used == kind),
        }
    }

    pub(crate) fn uses(&self, kind: &'static str, key: &Key) -> bool {
        self.objects.contains(&(kind, key.clone()))
    }

    pub(super) fn is_published_in_dns(&self, kind: &str) -> bool {
        self.published_kinds.contains(kind)
    }

    pub(super) fn has_gateway(&self, key: &Key) -> bool {
        self.gateways.contains(key)
    }

    /// Whether kflare serves or publishes a Gateway of this name in any namespace.
    pub(super) fn uses_gateway_named(&self, name: &str) -> bool {
        self.gateways.iter().any(|key| key.name == name && self.uses(GATEWAY.kind, key))
    }

    /// Returns `None` if there is no such class.
    pub(super) fn class(&self, of: Watched, name: &str) -> Option<Class> {
        self.classes.get(&(of.kind, name.to_owned())).copied()
    }

    fn add_class(&mut self, of: Watched, class: &Resource, settings: &SourceSettings) {
        let spec = &class.spec;
        let controller = spec["controller"].as_str().unwrap_or(as_text(&spec["controllerName"]));
        let is_own = controller.starts_with(CONTROLLER_PREFIX)
            || controller == ingress::CONTROLLER
            || !controller.is_empty() && settings.is_ingress_controller(controller)
            || spec["parameters"]["apiGroup"] == names::GROUP
            || !is_plain(controller);
        let found = match (is_own, mentions_kflare(class)) {
            (true, _) => Class::Own,
            (false, true) => Class::Published,
            (false, false) => Class::Foreign,
        };
        let mut known_as = vec![class.metadata.name.clone()];
        if class.annotation(DEFAULT_CLASS).is_some_and(|value| value != "false") {
            known_as.push(String::new());
        }
        for name in known_as {
            let known = self.classes.entry((of.kind, name)).or_insert(found);
            *known = found.max(*known);
        }
        if self.class(of, &class.metadata.name) != Some(Class::Foreign) {
            self.objects.insert((of.kind, class.key()));
        }
        if let Some((namespace, name)) =
            class.annotation(ORIGIN_SERVICE).and_then(|name| name.split_once('/'))
        {
            self.objects.insert((SERVICE.kind, Key::new(namespace, name)));
        }
    }

    fn add_route(&mut self, of: Watched, route: &Resource) {
        let has_used_class = |class: Watched, name: &str| {
            !is_plain(name) || self.class(class, name).is_some_and(|class| class != Class::Foreign)
        };
        let is_attached = if of.kind == INGRESS.kind {
            let names = [route.spec_str("/ingressClassName"), route.annotation(ingress::LEGACY_CLASS)];
            names
                .into_iter()
                .flatten()
                .chain([class_of(route)])
                .any(|name| has_used_class(INGRESS_CLASS, name))
        } else if of.kind == GATEWAY.kind {
            has_used_class(GATEWAY_CLASS, as_text(&route.spec["gatewayClassName"]))
                || route.annotation(PUBLISH_THROUGH).is_some()
        } else {
            // The kind and the group of a parent may be unknown too, so only its name counts.
            items(&route.spec, "parentRefs").iter().any(|parent| {
                let key = parent_key(route, parent);
                !is_plain(&key.name) || !is_plain(&key.namespace) || self.uses(GATEWAY.kind, &key)
            })
        };
        if of.kind == GATEWAY.kind {
            self.gateways.insert(route.key());
        }
        if !is_attached && !mentions_kflare(route) {
            return;
        }
        self.objects.insert((of.kind, route.key()));
        let services = RouteSource::of(of.kind).map(|source| (source.references)(route, SERVICE));
        self.objects.extend(services.into_iter().flatten().map(|key| (SERVICE.kind, key)));
        let mut listeners = items(&route.spec, "listeners").iter();
        self.selects_namespaces |=
            listeners.any(|listener| listener["allowedRoutes"]["namespaces"]["selector"].is_object());
    }

    fn add_resource(&mut self, kind: &'static Kind, resource: &Resource) {
        self.objects.insert((kind.name, resource.key()));
        for input in kind.inputs {
            self.objects.extend(input.targets(resource).map(|(_, key)| (input.source.name(), key)));
        }
        if let Some((secret, _)) = kind.secret.and_then(|reference| token_place(&reference, resource)) {
            self.objects.insert((Source::Secret.name(), secret));
        }
        for (source, key) in sources::uses(kind, resource) {
            match key {
                Some(key) => self.objects.insert((source, key)),
                None => self.published_kinds.insert(source),
            };
        }
    }
}

/// The class that an Ingress names, which is empty for the default class.
pub(super) fn class_of(route: &Resource) -> &str {
    route.spec_str("/ingressClassName").or(route.annotation(ingress::LEGACY_CLASS)).unwrap_or_default()
}

pub(super) fn parent_key(route: &Resource, parent: &Value) -> Key {
    Key::new(parent["namespace"].as_str().unwrap_or(&route.metadata.namespace), as_text(&parent["name"]))
}

/// Whether a name is neither encrypted nor left for another tool to fill in.
pub(super) fn is_plain(name: &str) -> bool {
    name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-._/".contains(letter))
}

/// Whether an annotation or a finalizer has this key because of kflare.
pub(super) fn is_key_of_kflare(key: &str) -> bool {
    key.starts_with(CONTROLLER_PREFIX) || key.starts_with(ingress::STRRL_PREFIX) || key == ingress::FINALIZER
}

fn mentions_kflare(object: &Resource) -> bool {
    object.metadata.annotations.keys().chain(&object.metadata.finalizers).any(|key| is_key_of_kflare(key))
}

fn read_kind(manifest: &Manifest) -> Option<(&'static str, Scope)> {
    let (version, kind) = (as_text(&manifest.object["apiVersion"]), as_text(&manifest.object["kind"]));
    if validation::is_ours(manifest) {
        return kinds::kind(kind).map(|kind| (kind.name, kind.scope));
    }
    match (version, kind) {
        ("v1", NAMESPACE) => Some((NAMESPACE, Scope::Cluster)),
        ("v1", "Secret") => Some((Source::Secret.name(), Scope::Namespaced)),
        ("v1", "ConfigMap") => Some((Source::ConfigMap.name(), Scope::Namespaced)),
        _ => {
            let of = Watched::of(kind).or_else(|| source_kinds::kind(kind))?;
            (group(of.api_version) == group(version)).then_some((of.kind, of.scope))
        }
    }
}

/// The API group, which is empty for the core kinds.
pub(super) fn group(api_version: &str) -> &str {
    api_version.split_once('/').map_or("", |(group, _)| group)
}
