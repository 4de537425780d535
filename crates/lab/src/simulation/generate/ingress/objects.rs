//! Generates the initial manifests of an Ingress simulation: an IngressClass, Services, Ingresses, and sometimes a
//! Tunnel with a TunnelConfiguration.

use harness::random::Random;
use harness::world::TUNNEL;
use kinds::names::{self, ingress as key};
use serde_json::{Map, Value, json};

use super::{Group, Traffic};

/// Ingresses of a world.
const INGRESSES_MAX: usize = 4;
/// The class that is served, and one that is not.
pub(super) const CLASSES: [&str; 2] = ["cloudflare-tunnel", "other"];
/// Namespaces of Ingresses.
const NAMESPACES: [&str; 2] = ["default", "apps"];
/// Services of a namespace.
const SERVICES: [&str; 3] = ["web", "api", "old"];
/// The version of a Service that is headless.
const HEADLESS: usize = 2;

/// One path of a host.
#[derive(Clone, Debug)]
struct Path {
    host: String,
    path: &'static str,
    kind: &'static str,
    service: &'static str,
    port: Value,
}

/// An Ingress.
#[derive(Clone, Debug)]
pub(super) struct Ingress {
    pub(super) name: String,
    pub(super) namespace: &'static str,
    /// It names its class by the annotation of before.
    is_legacy: bool,
    paths: Vec<Path>,
    default: Option<&'static str>,
    /// The hosts whose rules are written without `http`.
    bare: Vec<String>,
    /// It is written without rules.
    is_hostless: bool,
}

impl Traffic {
    pub(super) fn generate_objects(&mut self) {
        if self.has(Group::Tunnel) && self.random.chance(25) {
            // Somebody else's tunnel of that name, which has rules or has none.
            let rules = self.random.pick(&["", FOREIGN_RULES]).copied().unwrap_or_default();
            self.block([format!("cf create tunnel edge config_src=cloudflare{rules}")]);
        }
        self.block([format!("apply {}", self.class())]);
        self.block([format!("apply {}", class(CLASSES[1], "example.net/other"))]);
        for namespace in NAMESPACES {
            for name in SERVICES {
                if name != "old" || self.random.chance(30) {
                    let version = if self.backends.chance(15) { HEADLESS } else { 0 };
                    self.block([format!("apply {}", service(namespace, name, version))]);
                }
            }
        }
        if self.is_by_class || self.has(Group::Configurations) {
            self.block([format!("apply {}", tunnel())]);
        }
        if self.has(Group::Configurations) {
            self.block([format!("apply {}", configuration(0))]);
        }
        for index in 0..1 + self.random.below(INGRESSES_MAX) {
            let namespace = self.random.pick(&NAMESPACES).copied().unwrap_or("default");
            let mut ingress = Ingress {
                name: format!("i{index}"),
                namespace,
                // That annotation names no class, and so no Tunnel.
                is_legacy: self.random.chance(20) && !self.is_by_class,
                paths: vec![],
                default: None,
                bare: vec![],
                is_hostless: false,
            };
            ingress.draw(&mut self.random, &self.domains);
            ingress.draw_default(&mut self.backends);
            self.block([format!("apply {}", ingress.manifest())]);
            self.ingresses.push(ingress);
        }
    }

    /// The class that is served.
    pub(super) fn class(&self) -> Value {
        if self.is_by_class {
            class_of_tunnel(CLASSES[0], TUNNEL)
        } else {
            class(CLASSES[0], key::CONTROLLER)
        }
    }
}

/// A class that names a Tunnel.
pub(in crate::simulation::generate) fn class_of_tunnel(name: &str, tunnel: &str) -> Value {
    let mut class = class(name, key::CONTROLLER);
    class["spec"]["parameters"] = json!({
        "apiGroup": names::GROUP, "kind": names::routing::TUNNEL_KIND, "name": tunnel, "namespace": "default",
        "scope": "Namespace",
    });
    class
}

/// The rules of somebody else, as a field of a tunnel.
pub(super) const FOREIGN_RULES: &str = " config=\"{\\\"ingress\\\":[{\\\"hostname\\\":\\\"old.example.com\\\",\\\"service\\\":\\\"http://old:80\\\"},{\\\"service\\\":\\\"http_status:404\\\"}]}\"";

impl Ingress {
    /// Hosts and paths anew. Few names, so that two Ingresses meet on one.
    pub(super) fn draw(&mut self, random: &mut Random, domains: &[&'static str]) {
        const HOSTS: [&str; 7] = ["h0", "h1", "h2", "H3", "*.h0", "a.h1", "@"];
        const PATHS: [(&str, &str); 8] = [
            ("/", "Prefix"),
            ("/", "Prefix"),
            ("/a", "Prefix"),
            ("/a/b.c", "Prefix"),
            ("/a", "Exact"),
            ("/", "Exact"),
            ("/v[0-9]+", "ImplementationSpecific"),
            ("/(", "ImplementationSpecific"),
        ];
        self.paths.clear();
        for _ in 0..1 + random.below(2) {
            let host = random.pick(&HOSTS).copied().unwrap_or("h0");
            // One domain belongs to nobody.
            let domain = if random.chance(8) {
                "example.net"
            } else {
                random.pick(domains).copied().unwrap_or("example.com")
            };
            let host = if host == "@" { domain.to_owned() } else { format!("{host}.{domain}") };
            let host = if random.chance(4) { String::new() } else { host };
            for _ in 0..1 + random.below(3) {
                let (path, kind) = random.pick(&PATHS).copied().unwrap_or(PATHS[0]);
                let service = random.pick(&SERVICES).copied().unwrap_or("web");
                let ports = [json!({ "number": 80 }), json!({ "name": "http" }), json!({ "number": 8443 })];
                let port = random.pick(&ports).cloned().unwrap_or_default();
                self.paths.push(Path { host: host.clone(), path, kind, service, port });
            }
        }
        self.default = random.chance(10).then_some("web");
    }

    /// Sometimes adds a default backend, and leaves out the paths of a host or all rules.
    pub(super) fn draw_default(&mut self, random: &mut Random) {
        if random.chance(35) {
            self.default = random.pick(&SERVICES).copied();
        }
        let hosts = self.paths.iter().map(|path| path.host.clone()).filter(|host| !host.is_empty());
        self.bare = hosts.filter(|_| random.chance(10)).collect();
        self.is_hostless = self.default.is_some() && random.chance(25);
    }

    /// `ingress/i1 -n apps`.
    pub(super) fn word(&self) -> String {
        format!("ingress/{} -n {}", self.name, self.namespace)
    }

    /// A host that it names, in lower case and without a wildcard's star.
    pub(super) fn host(&self, random: &mut Random) -> String {
        let path = random.pick(&self.paths).map(|path| path.host.to_lowercase()).unwrap_or_default();
        if path.is_empty() { "h0.example.com".to_owned() } else { path }
    }

    pub(super) fn manifest(&self) -> Value {
        let mut rules: Map<String, Value> = Map::new();
        for Path { host, path, kind, service, port } in &self.paths {
            let backend = json!({ "service": { "name": service, "port": port } });
            let entry = json!({ "path": path, "pathType": kind, "backend": backend });
            let paths = rules.entry(host.clone()).or_insert_with(|| json!([]));
            paths.as_array_mut().into_iter().for_each(|paths| paths.push(entry.clone()));
        }
        let rules: Vec<Value> = rules
            .into_iter()
            .map(|(host, paths)| match host.as_str() {
                "" => json!({ "http": { "paths": paths } }),
                _ if self.bare.contains(&host) => json!({ "host": host.to_lowercase() }),
                host => json!({ "host": host.to_lowercase(), "http": { "paths": paths } }),
            })
            .collect();
        let mut metadata = json!({ "name": self.name, "namespace": self.namespace });
        let mut spec = if self.is_hostless { json!({}) } else { json!({ "rules": rules }) };
        if self.is_legacy {
            metadata["annotations"] = json!({ key::LEGACY_CLASS: CLASSES[0] });
        } else {
            spec["ingressClassName"] = json!(CLASSES[0]);
        }
        if let Some(service) = self.default {
            spec["defaultBackend"] = json!({ "service": { "name": service, "port": { "number": 80 } } });
        }
        json!({ "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": spec })
    }
}

fn class(name: &str, controller: &str) -> Value {
    json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": { "name": name },
        "spec": { "controller": controller },
    })
}

/// A Service, in one of its versions.
pub(super) fn service(namespace: &str, name: &str, version: usize) -> Value {
    let port = |name: &str, port: u64| json!({ "name": name, "port": port });
    let spec = match version {
        0 => json!({ "clusterIP": "10.0.0.10", "ports": [port("http", 80), port("https", 8_443)] }),
        1 => json!({ "clusterIP": "10.0.0.10", "ports": [port("http", 8_080)] }),
        HEADLESS => {
            let mut port = port("http", 80);
            match name {
                "api" => port["targetPort"] = json!(8_080),
                "old" => port["targetPort"] = json!("http"),
                _ => {}
            }
            json!({ "clusterIP": "None", "ports": [port] })
        }
        _ => {
            json!({ "type": "ExternalName", "externalName": "Out.example.net", "ports": [port("http", 80)] })
        }
    };
    let metadata = json!({ "name": name, "namespace": namespace });
    json!({ "apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec })
}

/// The Tunnel that the class names, or that of the flags as a resource.
fn tunnel() -> Value {
    let policy = json!({ names::ADOPTION_POLICY: "adopt-or-create" });
    json!({
        "apiVersion": names::API_VERSION, "kind": "Tunnel",
        "metadata": { "name": TUNNEL, "namespace": "default", "annotations": policy },
        "spec": { "name": TUNNEL, "accountRef": { "name": "main" } },
    })
}

/// A TunnelConfiguration for it, in one of its versions.
pub(super) fn configuration(version: usize) -> Value {
    json!({
        "apiVersion": names::API_VERSION, "kind": "TunnelConfiguration",
        "metadata": { "name": "edge", "namespace": "default" },
        "spec": {
            "tunnelRef": { "name": "edge" },
            "ingress": [{ "hostname": "c.example.com", "service": format!("http://c{version}:80") }],
        },
    })
}

/// Any Service of any namespace.
pub(super) fn any_service(random: &mut Random) -> (&'static str, &'static str) {
    let namespace = random.pick(&NAMESPACES).copied().unwrap_or("default");
    (namespace, random.pick(&SERVICES).copied().unwrap_or("web"))
}
