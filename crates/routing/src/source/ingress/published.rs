//! Reads another controller's IngressClass that an administrator has published, and says which of its Ingresses are.

use std::collections::BTreeMap;

use kinds::json::as_text;
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::ingress::{BACKEND_PROTOCOL, LEGACY_CLASS};
use kinds::names::{ACCESS, LOGIN, PUBLIC};
use kinds::spelling::nearest;
use kinds::{Key, Reason, Resource};
use model::dns::host::is_dns_name;
use model::finding::Scope;
use model::protective::{letters, resembles};

use super::class::select_class;
use super::controller::{ClassName, Controller};
use super::{INGRESS_CLASS, SOURCE};
use crate::source::{Topology, access, annotations, foreign, proxy};
use crate::types::{Application, ExposureContext, Notice, Options, Origin, Selection, Severity};

/// An IngressClass of another controller that has the annotation `kflare.dev/publish-through`.
#[derive(Clone, Copy)]
pub(crate) struct PublishedClass<'t> {
    class: &'t Resource,
    topology: &'t Topology,
}

/// Whether a class seems to be that of another kflare installation. Its controller name is free, but is usually like ours.
pub(super) fn is_of_another_installation(class: &Resource, topology: &Topology) -> bool {
    let controller = as_text(&class.spec["controller"]);
    !topology.settings.is_ingress_controller(controller)
        && ["kflare", "cloudflare-tunnel"].iter().any(|name| controller.contains(name))
}

/// Whether an Ingress says who may enter. An annotation that a template has left empty does not.
pub(super) fn asks(ingress: &Resource) -> bool {
    let has_value =
        |key: &&str| ingress.metadata.annotations.get(*key).is_some_and(|value| !value.trim().is_empty());
    ingress.annotation(PUBLIC) == Some("true") || [LOGIN, ACCESS].iter().any(has_value)
}

/// Returns the Warning for an Ingress of a published class that stays unpublished, although it seems to ask.
pub(crate) fn mistyped_request(ingress: &Resource) -> Option<Notice> {
    if asks(ingress) {
        return None;
    }
    if let Some(requirement) = access::declared(ingress) {
        let why = requirement
            .err()
            .unwrap_or_else(|| format!("annotation {LOGIN} is empty; list who may enter, or remove it"));
        let text = format!("it is not published, because {why}");
        return Some(Notice::of_source(Severity::Blocking, Reason::RouteNotPublished, Scope::All, text));
    }
    let is_meant = |(key, value): &(&String, &String)| {
        let is_public = *key == PUBLIC
            || annotations::is_relevant(key)
                && resembles(&letters(key.rsplit('/').next().unwrap_or(key)), &["public"]);
        is_public && !["", "false"].contains(&value.as_str())
    };
    let (key, value) = ingress.metadata.annotations.iter().find(is_meant)?;
    let text = format!(
        "annotation {key}: {value:?} publishes nothing; replace it with {PUBLIC}: \"true\", or remove it"
    );
    Some(Notice::of_source(Severity::Blocking, Reason::RouteNotPublished, Scope::All, text))
}

impl Topology {
    /// Returns the login that a list beside a published class's controller has for a host, if it admits these people. It stands
    /// in while the host moves from the list to its own Ingress.
    pub(crate) fn login_of_list(&self, host: &str, people: u64) -> Option<(Key, &Application)> {
        PublishedClass::all(self).filter_map(PublishedClass::origin_service).find_map(|service| {
            let key = Key::new(&service.namespace, host);
            let login = self.applications.as_ref()?.get(&key)?;
            (login.check.is_ok() && login.created.as_ref()?.people == people).then_some((key, login))
        })
    }
}

impl<'t> PublishedClass<'t> {
    fn new(class: &'t Resource, topology: &'t Topology) -> Option<Self> {
        let through = topology.get(INGRESS_CLASS, Key::new("", class.annotation(PUBLISH_THROUGH)?));
        let is_for_us = !topology.settings.is_ingress_controller(as_text(&class.spec["controller"]))
            && !through.is_some_and(|through| is_of_another_installation(through, topology));
        is_for_us.then_some(Self { class, topology })
    }

    pub(crate) fn all(topology: &'t Topology) -> impl Iterator<Item = Self> {
        topology.all(INGRESS_CLASS).filter_map(|class| Self::new(class, topology))
    }

    pub(crate) fn named(name: &ClassName, topology: &'t Topology) -> Option<Self> {
        Self::new(topology.get(INGRESS_CLASS, name.key()?.clone())?, topology)
    }

    /// The class of an Ingress, unless the legacy annotation gives that to kflare.
    pub(crate) fn of(ingress: &Resource, topology: &'t Topology) -> Option<Self> {
        if ingress.annotation(LEGACY_CLASS) == Some(&topology.settings.ingress_class) {
            return None;
        }
        Self::named(&ClassName::of(ingress), topology)
    }

    /// The class of an Ingress that is published.
    pub(crate) fn publishing(ingress: &Resource, topology: &'t Topology) -> Option<Self> {
        let class = Self::of(ingress, topology)?;
        let is_canary = class.controller() == Controller::Other && foreign::is_canary(&ingress.metadata);
        (asks(ingress) && !is_canary && !ingress.is_deleting()).then_some(class)
    }

    pub(crate) fn name(self) -> &'t str {
        &self.class.metadata.name
    }

    pub(crate) fn controller(self) -> Controller {
        Controller::named(as_text(&self.class.spec["controller"]))
    }

    /// Whether its controller may serve an Ingress that names its class in this way. That depends on the controller's flags.
    pub(crate) fn may_serve(self, name: &ClassName) -> bool {
        match (name, name.key().and_then(|key| self.topology.get(INGRESS_CLASS, key.clone()))) {
            (_, Some(other)) => other.spec["controller"] == self.class.spec["controller"],
            (ClassName::None, None) => true,
            (ClassName::Field(_), None) => false,
            (ClassName::Annotation(key), None) => *key.name != *self.topology.settings.ingress_class,
        }
    }

    /// Whether one of its Ingresses still has the finalizer from a class of kflare.
    pub(super) fn has_left_kflare(self, ingress: &Resource) -> bool {
        SOURCE.is_prepared(ingress, &self.topology.settings)
    }

    /// The key of the class of kflare whose tunnel publishes it.
    pub(super) fn through(self) -> Key {
        Key::new("", self.class.annotation(PUBLISH_THROUGH).unwrap_or_default())
    }

    pub(super) fn selection(self) -> Selection {
        let (key, settings) = (self.through(), Some(&self.topology.settings));
        match self.topology.get(INGRESS_CLASS, key.clone()).map(|through| select_class(through, settings)) {
            None | Some(Selection::Foreign) => Selection::NoTunnel(format!(
                "annotation {PUBLISH_THROUGH} of IngressClass {} is {:?}, which is not an IngressClass of kflare; correct the name, or create the class",
                self.name(),
                &*key.name
            )),
            Some(selection) => selection,
        }
    }

    /// If its annotation names no class of kflare, the Tunnel of the class that is probably meant. That one still has its rules.
    pub(crate) fn meant_tunnel(self) -> Option<Key> {
        let Selection::NoTunnel(_) = self.selection() else { return None };
        let selections = self
            .topology
            .all(INGRESS_CLASS)
            .map(|class| (class.metadata.name.as_str(), select_class(class, Some(&self.topology.settings))));
        let mut own =
            BTreeMap::from_iter(selections.filter(|(_, selection)| *selection != Selection::Foreign));
        let name = nearest(&self.through().name, own.keys().copied()).or(own.keys().next().copied())?;
        match own.remove(name)? {
            Selection::Tunnel(tunnel) => Some(tunnel),
            _ => None,
        }
    }

    /// The Service of its controller, if the annotation is valid.
    pub(crate) fn origin_service(self) -> Option<Key> {
        let (namespace, name) = self.class.annotation(ORIGIN_SERVICE)?.split_once('/')?;
        (is_dns_name(namespace) && is_dns_name(name)).then(|| Key::new(namespace, name))
    }

    /// Returns where and how cloudflared reaches its controller, or what is wrong with the class.
    pub(super) fn origin(self, around: &ExposureContext<'_>) -> Result<(Origin, Options), String> {
        let subject = format_args!("IngressClass {}", self.name());
        let options = annotations::checked_options(&self.class.metadata, "https", around)
            .map_err(|error| format!("{subject}: {error}"))?;
        let port = match options.scheme.as_str() {
            "https" => (443, "https"),
            "http" => (80, "http"),
            _ => {
                return Err(format!(
                    "annotation {BACKEND_PROTOCOL} of {subject} must be \"https\" or \"http\""
                ));
            }
        };
        let fix = format_args!(
            "set its annotation {ORIGIN_SERVICE} to the namespace and name of its controller's Service, as in kube-system/traefik"
        );
        let service = self.origin_service().ok_or_else(|| format!("{subject} has no origin; {fix}"))?;
        if self.topology.scope.excludes(&service.namespace) {
            return Err(format!(
                "the origin of {subject}, Service {service}, is outside --watch-namespaces; add its namespace"
            ));
        }
        let origin = proxy::origin(&service, port, around).map_err(|why| {
            format!("{subject} has no origin on port {}: {why}; create the Service, or {fix}", port.0)
        })?;
        Ok((origin, options))
    }

    /// Says why none of its Ingresses can be published.
    pub(crate) fn problem(self, around: &ExposureContext<'_>) -> Option<String> {
        match self.selection() {
            Selection::NoTunnel(why) => Some(why),
            _ => self.origin(around).err(),
        }
    }

    /// Describes its annotations that look like kflare's, but have no effect on a class.
    pub(super) fn misplaced(self) -> impl Iterator<Item = String> {
        let keys = self.class.metadata.annotations.keys();
        keys.filter(|key| annotations::is_misplaced_on_class(key)).map(move |key| {
            format!(
                "annotation {key} has no effect on IngressClass {}; correct its name, or set it on each Ingress that needs it",
                self.name()
            )
        })
    }
}
