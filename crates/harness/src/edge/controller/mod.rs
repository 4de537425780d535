//! Simulates an ingress controller behind the tunnel: it chooses the Ingress and the Service for a request.
//!
//! A Service is a controller's if an IngressClass names it in `kflare.dev/origin-service`, or if it has the label
//! `app.kubernetes.io/name` of Traefik's or ingress-nginx's chart. The controller runs with its default settings. Its
//! middlewares, redirects and own kinds are not simulated.

mod nginx;
mod traefik;

use std::fmt;

use kinds::json::{items, text};
use kinds::names::gateway::ORIGIN_SERVICE;
use kinds::names::ingress::LEGACY_CLASS;
use serde_json::Value;

use super::objects::Objects;
use super::origin::ServicePort;

/// The label by which a chart names its program.
const NAME_LABEL: &str = "app.kubernetes.io/name";

const TRAEFIK: &str = "traefik.io/ingress-controller";
const NGINX: &str = "k8s.io/ingress-nginx";

/// How a controller matches requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Program {
    Traefik,
    Nginx,
    /// Any other is taken to match like ingress-nginx without its annotations, which follows the Ingress specification.
    Other,
}

/// An ingress controller, and the classes that it serves.
#[derive(Debug)]
pub(crate) struct Controller {
    program: Program,
    classes: Vec<String>,
}

/// A path or the default backend of an Ingress.
#[derive(Clone, Copy, Debug)]
pub struct IngressPath<'i> {
    pub ingress: &'i Value,
    /// Empty for every host.
    pub host: &'i str,
    pub path: &'i str,
    /// Empty for a default backend.
    pub path_type: &'i str,
    backend: &'i Value,
}

/// The way of a request through a controller.
#[derive(Debug)]
pub struct Passage {
    /// The controller's own Service.
    pub(crate) service: ServicePort,
    /// The namespace and name of the Ingress that it has chosen.
    pub ingress: Option<(String, String)>,
}

impl Controller {
    /// Returns the controller that a Service leads to, if it leads to one.
    pub(crate) fn behind(kubernetes: &dyn Objects, namespace: &str, name: &str) -> Option<Self> {
        let service = kubernetes.get("Service", Some(namespace), name)?;
        let (classes, address) = (kubernetes.list("IngressClass"), format!("{namespace}/{name}"));
        if let Some(class) = classes.iter().find(|class| annotation(class, ORIGIN_SERVICE) == address) {
            return Some(Self::of_class(class, &classes));
        }
        Some(Self::new(by_label(&service)?, classes.iter()))
    }

    /// Whether a Service has the label of a controller's chart.
    pub(crate) fn is_labelled(service: &Value) -> bool {
        by_label(service).is_some()
    }

    /// Returns the controller of a class. A class that names another Service belongs to a second installation.
    pub(crate) fn of_class<'c>(class: &Value, all: impl IntoIterator<Item = &'c Value>) -> Self {
        let origins = ["", annotation(class, ORIGIN_SERVICE)];
        let served = all.into_iter().filter(|other| origins.contains(&annotation(other, ORIGIN_SERVICE)));
        Self::new(text(&class["spec"], "controller"), served)
    }

    fn new<'c>(controller: &str, classes: impl Iterator<Item = &'c Value>) -> Self {
        let program = match controller {
            TRAEFIK => Program::Traefik,
            NGINX => Program::Nginx,
            _ => Program::Other,
        };
        let own = classes.filter(|class| class["spec"]["controller"] == controller);
        Self { program, classes: own.map(|class| text(&class["metadata"], "name").to_owned()).collect() }
    }

    /// Whether it serves an Ingress. Only Traefik takes one without a class (`shouldProcessIngress` in its
    /// `pkg/provider/kubernetes/ingress/kubernetes.go`).
    pub(crate) fn serves(&self, ingress: &Value) -> bool {
        let has_class = |name: &str| self.classes.iter().any(|class| class == name);
        if let Some(name) = ingress["spec"]["ingressClassName"].as_str() {
            return has_class(name);
        }
        match (self.program, annotation(ingress, LEGACY_CLASS)) {
            (Program::Traefik, "" | "traefik") | (Program::Nginx, "nginx") => true,
            (_, name) => has_class(name),
        }
    }

    /// The Ingresses that it serves, oldest first.
    pub(crate) fn ingresses(&self, kubernetes: &dyn Objects) -> Vec<Value> {
        let mut ingresses = kubernetes.list("Ingress");
        ingresses.retain(|ingress| self.serves(ingress));
        ingresses.sort_by_cached_key(|ingress| {
            ["creationTimestamp", "namespace", "name"]
                .map(|field| text(&ingress["metadata"], field).to_owned())
        });
        ingresses
    }

    /// Chooses among the result of [`Self::ingresses`]. The path is decoded, and otherwise as the visitor sent it.
    pub(crate) fn choose<'i>(
        &self,
        kubernetes: &dyn Objects,
        ingresses: &'i [Value],
        host: &str,
        path: &str,
    ) -> Option<IngressPath<'i>> {
        let path = cleaned(path);
        match self.program {
            Program::Traefik => traefik::choose(kubernetes, ingresses, host, &path),
            Program::Nginx => nginx::choose(ingresses, host, &path, nginx::Annotations::Read),
            Program::Other => nginx::choose(ingresses, host, &path, nginx::Annotations::Ignored),
        }
    }
}

impl<'i> IngressPath<'i> {
    /// The paths of an Ingress's rules.
    pub fn all(ingress: &'i Value) -> impl Iterator<Item = Self> {
        items(&ingress["spec"], "rules").iter().flat_map(move |rule| {
            items(&rule["http"], "paths").iter().map(move |entry| Self {
                ingress,
                host: text(rule, "host"),
                path: text(entry, "path"),
                path_type: text(entry, "pathType"),
                backend: &entry["backend"],
            })
        })
    }

    fn default_backend(ingress: &'i Value, host: &'i str) -> Option<Self> {
        let backend = ingress["spec"].get("defaultBackend")?;
        Some(Self { ingress, host, path: "", path_type: "", backend })
    }

    pub(crate) fn service_name(&self) -> &'i str {
        text(&self.backend["service"], "name")
    }

    /// Returns its Service, if that exists and has the port.
    pub fn service(&self, kubernetes: &dyn Objects) -> Option<ServicePort> {
        let (namespace, named) = (text(&self.ingress["metadata"], "namespace"), &self.backend["service"]);
        let service = kubernetes.get("Service", Some(namespace), text(named, "name"))?;
        let is_named = |port: &&Value| match named["port"].get("name") {
            Some(name) => port["name"] == *name,
            None => port["port"] == named["port"]["number"],
        };
        let port = items(&service["spec"], "ports").iter().find(is_named)?["port"].as_u64()?;
        Some(ServicePort {
            namespace: namespace.to_owned(),
            name: text(named, "name").to_owned(),
            port: u16::try_from(port).ok(),
        })
    }
}

impl fmt::Display for Passage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ServicePort { namespace, name, .. } = &self.service;
        write!(f, "the ingress controller {namespace}/{name}")
    }
}

fn by_label(service: &Value) -> Option<&'static str> {
    match text(&service["metadata"]["labels"], NAME_LABEL) {
        "traefik" => Some(TRAEFIK),
        "ingress-nginx" => Some(NGINX),
        _ => None,
    }
}

fn annotation<'o>(object: &'o Value, key: &str) -> &'o str {
    text(&object["metadata"]["annotations"], key)
}

/// Whether a wildcard stands for a host. It covers one label, as the Ingress specification says.
fn is_wildcard_of(pattern: &str, host: &str) -> bool {
    pattern
        .strip_prefix("*.")
        .is_some_and(|parent| host.split_once('.').is_some_and(|(_, rest)| rest == parent))
}

/// Resolves `..`, `.` and `//`, as both controllers do before they match. A final slash stays.
fn cleaned(path: &str) -> String {
    let mut segments = Vec::new();
    for segment in path.split('/') {
        match segment {
            "" | "." => {}
            ".." => drop(segments.pop()),
            _ => segments.push(segment),
        }
    }
    let end = if path.ends_with('/') && !segments.is_empty() { "/" } else { "" };
    format!("/{}{end}", segments.join("/"))
}
