//! Resolves the `service` of a tunnel rule to a Kubernetes Service, an external host or cloudflared itself.
//!
//! It checks that the Service exists and has the port. The sandbox runs no Pods, so endpoints count only if someone has
//! created an EndpointSlice.
//!
//! cloudflared only dials the address. The rules for names, ports and endpoints are those of Kubernetes, for which
//! Cloudflare has no source.

use std::fmt;

use kinds::json::{items, text};
use serde_json::{Value, json};

use super::objects::Objects;

/// The third label of a Service's DNS name in any cluster domain, as in `web.app.svc.cluster.local`.
const SERVICE_LABEL: &str = "svc";

/// The top-level domains that a namespace may well be named after.
const TOP_LEVEL: [&str; 11] = ["com", "org", "net", "edu", "gov", "io", "biz", "xyz", "app", "dev", "cloud"];

/// The label that ties an EndpointSlice to its Service.
const SLICE_LABEL: &str = "kubernetes.io/service-name";

/// A Service and its port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServicePort {
    pub namespace: String,
    pub name: String,
    /// `None` if the URL has no port and its scheme has no default.
    pub(super) port: Option<u16>,
}

/// The destination of a tunnel rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Target {
    /// A Kubernetes Service.
    Service(ServicePort),
    /// A host outside the cluster.
    Outside,
    /// No fixed origin: cloudflared responds itself, or picks the destination for each request.
    Cloudflared,
}

/// The reason a request cannot reach its Service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Missing {
    /// There is no such Service.
    Service(ServicePort),
    /// The Service lacks the port. Holds the TCP ports that it does have.
    Port(ServicePort, Vec<u64>),
}

impl Target {
    /// Parses the `service` of a rule that has passed cloudflared's validation. It has the forms of cloudflared's
    /// `ingress/ingress.go`.
    pub(super) fn read(service: &str, kubernetes: &dyn Objects) -> Self {
        let Some((scheme, rest)) = service.split_once("://").filter(|_| !service.starts_with("unix")) else {
            return Self::Cloudflared;
        };
        let authority = rest.rsplit_once('@').map_or(rest, |(_, authority)| authority);
        let (host, port) = match authority.rsplit_once(':') {
            Some((host, port)) if port.is_empty() || port.bytes().all(|byte| byte.is_ascii_digit()) => {
                (host, port.parse().ok())
            }
            _ => (authority, None),
        };
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        let labels: Vec<&str> = host.split('.').collect();
        let (name, namespace) = match labels.as_slice() {
            [name, namespace, SERVICE_LABEL, ..] => (*name, *namespace),
            [name, namespace] if is_short_name(kubernetes, name, namespace) => (*name, *namespace),
            _ => return Self::Outside,
        };
        let port = port.or_else(|| port_of(scheme));
        Self::Service(ServicePort { namespace: namespace.to_owned(), name: name.to_owned(), port })
    }
}

/// Whether a name of two labels means a Service. A Pod's resolver tries the Service first, and then public DNS, where the
/// name can only exist below a top-level domain.
fn is_short_name(kubernetes: &dyn Objects, name: &str, namespace: &str) -> bool {
    kubernetes.get("Service", Some(namespace), name).is_some()
        || kubernetes.get("Namespace", None, namespace).is_some() && !TOP_LEVEL.contains(&namespace)
}

/// Returns the port that cloudflared uses when the URL has none (`ingress/origin_service.go`).
fn port_of(scheme: &str) -> Option<u16> {
    match scheme.to_ascii_lowercase().as_str() {
        "http" | "ws" => Some(80),
        "https" | "wss" => Some(443),
        "ssh" => Some(22),
        "rdp" => Some(3389),
        "smb" => Some(445),
        "tcp" => Some(7864),
        _ => None,
    }
}

impl ServicePort {
    /// Checks that the Service and its port exist. Returns a note for the user if the port cannot be checked.
    pub(super) fn look(&self, kubernetes: &dyn Objects) -> Result<Option<String>, Missing> {
        let service = kubernetes.get("Service", Some(&self.namespace), &self.name);
        let service = service.ok_or_else(|| Missing::Service(self.clone()))?;
        let spec = &service["spec"];
        if spec["type"] == "ExternalName" {
            let name = spec["externalName"].as_str().unwrap_or_default();
            return Ok(Some(format!(
                "the Service is an ExternalName for {name}, so the port cannot be checked"
            )));
        }
        if spec["clusterIP"] == "None" {
            return Ok(Some(
                "the Service is headless: requests go to this port on its Pods, even if it is not listed"
                    .to_owned(),
            ));
        }
        let is_tcp = |port: &&Value| port["protocol"].as_str().is_none_or(|protocol| protocol == "TCP");
        let ports = spec["ports"].as_array().map(Vec::as_slice).unwrap_or_default();
        let ports: Vec<u64> = ports.iter().filter(is_tcp).filter_map(|port| port["port"].as_u64()).collect();
        match self.port {
            Some(port) if !ports.contains(&u64::from(port)) => Err(Missing::Port(self.clone(), ports)),
            _ => Ok(None),
        }
    }

    /// Returns true if the Service has EndpointSlices, but none of them has a ready endpoint for this port.
    pub(super) fn lacks_endpoints(&self, kubernetes: &dyn Objects) -> bool {
        let mut slices = kubernetes.list("EndpointSlice");
        slices.retain(|slice| {
            slice["metadata"]["namespace"] == *self.namespace
                && slice["metadata"]["labels"][SLICE_LABEL] == *self.name
        });
        let service = kubernetes.get("Service", Some(&self.namespace), &self.name).unwrap_or_default();
        let ports = items(&service["spec"], "ports");
        // A slice names the port as its Service does. A headless Service need not list the port.
        let own = ports.iter().find(|port| port["port"].as_u64() == self.port.map(u64::from));
        // kube-proxy falls back to the terminating Pods that still serve.
        let is_serving = |endpoint: &Value| {
            endpoint["conditions"]["ready"] != false || endpoint["conditions"]["serving"] == true
        };
        let serves = |slice: &Value| {
            let is_own = |port: &Value| own.is_some_and(|own| text(own, "name") == text(port, "name"));
            (own.is_none() || items(slice, "ports").iter().any(is_own))
                && items(slice, "endpoints").iter().any(is_serving)
        };
        !slices.is_empty() && !slices.iter().any(serves)
    }

    pub(super) fn facts(&self) -> Value {
        json!({ "namespace": self.namespace, "name": self.name, "port": self.port })
    }
}

impl fmt::Display for ServicePort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.namespace, self.name)?;
        self.port.map_or(Ok(()), |port| write!(f, ", port {port}"))
    }
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Service(ServicePort { namespace, name, .. }) => {
                write!(f, "Service {namespace}/{name} does not exist")
            }
            Self::Port(at, ports) => {
                write!(
                    f,
                    "Service {}/{} has no TCP port {}",
                    at.namespace,
                    at.name,
                    at.port.unwrap_or_default()
                )?;
                if ports.is_empty() {
                    return Ok(());
                }
                let ports: Vec<String> = ports.iter().map(u64::to_string).collect();
                write!(f, " (it has {})", ports.join(", "))
            }
        }
    }
}
