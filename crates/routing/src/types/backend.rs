//! Resolves a port of a Service to the hostname and port that cloudflared connects to.

use std::collections::BTreeMap;

use kinds::table::Scope;
use kinds::{Key, Resource};
use model::Lookup;
use model::dns::host::is_dns_name;
use serde::Deserialize;
use serde_json::Value;

use super::restrictions::Ungranted;
use super::watched::{Role, Watched};

/// The rule `service` for a path whose backend is unavailable.
pub const UNAVAILABLE: &str = "http_status:503";
/// The rule `service` for a path of an HTTPRoute that is dropped or has no backend, as Gateway API requires.
pub const FAILED: &str = "http_status:500";

/// Services by namespace and name. A key that is absent means "not looked up", which is different from
/// [`Lookup::Missing`].
pub type Services = BTreeMap<Key, Lookup<ServiceSpec>>;

/// The kind Service.
pub const SERVICE: Watched = Watched {
    kind: "Service",
    plural: "Services",
    api_version: "v1",
    scope: Scope::Namespaced,
    role: Role::Backend,
    is_optional: false,
    prune,
};

fn prune(service: &mut Resource) {
    service.status = Value::Null;
    service.metadata.labels.clear();
    service.metadata.annotations.clear();
    service.metadata.finalizers.clear();
    if let Some(spec) = service.spec.as_object_mut() {
        spec.retain(|name, _| ["type", "clusterIP", "externalName", "ports"].contains(&&**name));
    }
}

/// The fields of a Service that kflare uses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct ServiceSpec {
    #[serde(rename = "type")]
    kind: String,
    #[serde(rename = "clusterIP")]
    cluster_ip: String,
    external_name: String,
    ports: Vec<ServicePort>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ServicePort {
    name: String,
    port: i64,
    target_port: Option<TargetPort>,
    protocol: Option<String>,
    app_protocol: Option<String>,
}

/// The port of a Service's Pods.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(untagged)]
enum TargetPort {
    Number(i64),
    Name(String),
}

impl ServiceSpec {
    /// The target of an ExternalName Service, without a trailing dot.
    fn external_name(&self) -> Option<&str> {
        let name = self.external_name.strip_suffix('.').unwrap_or(&self.external_name);
        (self.kind == "ExternalName" || (self.kind.is_empty() && !name.is_empty())).then_some(name)
    }
}

/// A reference to a port of a Service, by name or else by number.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct BackendPort {
    pub(crate) name: String,
    pub(crate) number: i64,
}

/// The reason why a path returns 503.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum Unavailable {
    /// The backend is not a Service, for example a resource backend.
    #[error("the backend is not a Service")]
    NoService,
    /// The Service does not exist.
    #[error("Service {0} does not exist")]
    ServiceMissing(Key),
    /// The Service is headless and its target port is a name, which only its Pods can resolve.
    #[error(
        "Service {service} is headless, so cloudflared connects to its Pods directly and cannot resolve the named targetPort {port:?}; set targetPort to a number, or use a Service with a cluster IP"
    )]
    NamedTargetPort {
        /// The Service.
        service: Key,
        /// The name of the target port.
        port: String,
    },
    /// The Service has no port with this name.
    #[error("Service {service} has no port named {port:?}")]
    NoPortNamed {
        /// The Service.
        service: Key,
        /// The port name.
        port: String,
    },
    /// The Service has no port with this number.
    #[error("Service {service} has no port {port}")]
    NoPort {
        /// The Service.
        service: Key,
        /// The port number.
        port: i64,
    },
    /// The port is for UDP or SCTP.
    #[error("port {port} of Service {service} is not a TCP port")]
    NotTcp {
        /// The Service.
        service: Key,
        /// The port number.
        port: i64,
    },
    /// The Service's hostname or `externalName` is not a valid DNS name.
    #[error("Service {0} does not resolve to a valid DNS name")]
    NoName(Key),
    /// Another controller would pass the requests to an ExternalName Service that its tenant has no grant for.
    #[error("{0}")]
    Ungranted(String),
}

/// Whether an ExternalName Service may be used. cloudflared can reach far more than the Service's namespace may.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Permission {
    /// Its namespace is no tenant, or it is another type of Service.
    #[default]
    NotNeeded,
    /// An account grants the tenant its target.
    Granted,
    /// None does.
    Missing,
}

/// The host and port to connect to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Origin {
    pub(crate) host: String,
    pub(crate) port: i64,
    /// Whether the port probably expects TLS.
    pub(crate) looks_like_tls: bool,
    pub(crate) app_protocol: String,
    /// Whether an account grants a tenant this host.
    pub(crate) is_granted: bool,
    /// Set if only a live rule may lead here.
    pub(crate) ungranted: Option<Ungranted>,
}

impl Origin {
    /// Whether the port expects HTTP/2 without TLS, which cloudflared cannot speak.
    pub(crate) fn is_h2c(&self) -> bool {
        self.app_protocol == "kubernetes.io/h2c"
    }
}

/// The result of resolving a backend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Resolved {
    Reached(Origin),
    /// The path returns 503.
    Unavailable(Unavailable),
    /// The Service could not be read.
    Unknown(String),
}

/// Resolves a port of the Service with this key.
pub(crate) fn resolve(
    key: Key,
    wanted: &BackendPort,
    services: &Services,
    cluster_domain: &str,
    may_reach: &dyn Fn(&str, &str) -> Permission,
) -> Resolved {
    let service = match services.get(&key) {
        Some(Lookup::Found(service)) => service,
        Some(Lookup::Missing) => return Resolved::Unavailable(Unavailable::ServiceMissing(key)),
        Some(Lookup::Unknown(why)) => return Resolved::Unknown(format!("Service {key}: {why}")),
        Some(Lookup::Unread) | None => {
            return Resolved::Unknown(format!("Service {key} has not been read yet"));
        }
    };
    let host = match service.external_name() {
        Some(name) => name.to_ascii_lowercase(),
        None => format!("{}.{}.svc.{cluster_domain}", key.name, key.namespace),
    };
    // The name says nothing about where it leads, because outside DNS can point anywhere.
    let permission = if service.external_name().is_some() {
        may_reach(&key.namespace, &host)
    } else {
        Permission::NotNeeded
    };
    match port(&key, service, wanted) {
        Err(why) => Resolved::Unavailable(why),
        Ok(_) if !is_dns_name(&host) => Resolved::Unavailable(Unavailable::NoName(key)),
        Ok((port, listed)) => {
            let app_protocol = listed.and_then(|one| one.app_protocol.clone()).unwrap_or_default();
            let looks_like_tls = match app_protocol.as_str() {
                "https" => true,
                "http" => false,
                _ => port == 443 || listed.is_some_and(|one| one.name == "https"),
            };
            let ungranted = (permission == Permission::Missing).then(|| Ungranted {
                service: key,
                target: host.clone(),
                is_foreign: false,
            });
            let is_granted = permission == Permission::Granted;
            Resolved::Reached(Origin { host, port, looks_like_tls, app_protocol, is_granted, ungranted })
        }
    }
}

/// Resolves the TCP port to connect to, and its entry in the Service. An ExternalName Service accepts any port number,
/// even one that it does not list.
fn port<'s>(
    key: &Key,
    service: &'s ServiceSpec,
    wanted: &BackendPort,
) -> Result<(i64, Option<&'s ServicePort>), Unavailable> {
    let is_named = !wanted.name.is_empty();
    let is_wanted =
        |port: &&ServicePort| if is_named { port.name == wanted.name } else { port.port == wanted.number };
    let is_tcp = |port: &ServicePort| port.protocol.as_deref().is_none_or(|protocol| protocol == "TCP");
    let ports = service.ports.iter().filter(|port| is_port(port.port));
    match ports.filter(is_wanted).min_by_key(|port| !is_tcp(port)) {
        Some(port) if !is_tcp(port) => Err(Unavailable::NotTcp { service: key.clone(), port: port.port }),
        Some(port) if service.cluster_ip == "None" => Ok((target_port(key, port)?, Some(port))),
        Some(port) => Ok((port.port, Some(port))),
        None if is_named => Err(Unavailable::NoPortNamed { service: key.clone(), port: wanted.name.clone() }),
        None if service.external_name().is_some() && is_port(wanted.number) => Ok((wanted.number, None)),
        None => Err(Unavailable::NoPort { service: key.clone(), port: wanted.number }),
    }
}

/// The name of a headless Service resolves to its Pods, so nothing maps its port to the target port.
fn target_port(key: &Key, port: &ServicePort) -> Result<i64, Unavailable> {
    match &port.target_port {
        Some(TargetPort::Number(number)) if is_port(*number) => Ok(*number),
        Some(TargetPort::Name(name)) if !name.is_empty() => {
            Err(Unavailable::NamedTargetPort { service: key.clone(), port: name.clone() })
        }
        _ => Ok(port.port),
    }
}

fn is_port(number: i64) -> bool {
    (1..=65_535).contains(&number)
}

/// The service of the catch-all rule if no Ingress has a default backend.
pub const NOT_FOUND: &str = "http_status:404";
