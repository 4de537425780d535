//! The routes that charts render for one host.

use harness::world::gateway::manifest;
use serde_json::{Value, json};

use super::DOMAIN;

/// The name of kflare's IngressClass and GatewayClass.
pub(super) const CLASS: &str = "cloudflare-tunnel";
pub(super) const GATEWAY: &str = "public";

#[derive(Clone, Copy, Debug)]
pub(super) enum Shape {
    /// One Ingress with this annotation of ingress-nginx.
    Annotated(&'static str, &'static str),
    /// One Ingress of this class, which does not exist.
    UnknownClass(&'static str),
    /// An Ingress, and a copy whose class does not exist.
    CopyInUnknownClass,
    /// An Ingress, and a canary of ingress-nginx.
    CanaryIngress,
    /// An Ingress for port 443, without `backend-protocol`.
    IngressToTls,
    /// An Ingress whose rule has no `http`, and a default backend.
    OnlyDefaultBackend,
    /// An Ingress whose rule has no `http`, and nothing else.
    OnlyHost,
    /// An Ingress, and another that only names the host.
    HostBesideIngress,
    /// An Ingress, and another that sends this path to the second Service.
    SecondIngress(&'static str),
    /// An Ingress and an HTTPRoute that ask for the same, as during a migration.
    BothKinds,
    /// An HTTPRoute on the HTTPS listener, and one on the HTTP listener that redirects to HTTPS.
    HttpsRedirect,
    /// An HTTPRoute that serves `/`, and redirects one exact path.
    PathRedirect,
    /// An HTTPRoute with two backends, of which the second has this weight.
    Weighted(u8),
    /// An HTTPRoute that sends requests with a header to the second Service.
    CanaryRule,
    /// An HTTPRoute whose only rule sets a response header.
    HeaderFilter,
    /// An HTTPRoute that serves `/`, and strips the prefix of another path.
    RewriteFilter,
    /// An HTTPRoute for port 443, without `appProtocol`.
    RouteToTls,
    /// An HTTPRoute, and another that sends this path to the second Service.
    SecondRoute(&'static str),
    /// An HTTPRoute whose Gateway does not exist.
    UnknownGateway,
}

pub(super) const SHAPES: [Shape; 28] = [
    Shape::Annotated("auth-type", "basic"),
    Shape::Annotated("whitelist-source-range", "192.0.2.0/24"),
    Shape::Annotated("server-snippet", "location /metrics { deny all; }"),
    Shape::Annotated("configuration-snippet", "more_set_headers 'X-Frame-Options: SAMEORIGIN';"),
    Shape::Annotated("rewrite-target", "/"),
    Shape::Annotated("proxy-body-size", "4G"),
    Shape::UnknownClass("nginx"),
    Shape::UnknownClass("cloudflare-tunel"),
    Shape::CopyInUnknownClass,
    Shape::CanaryIngress,
    Shape::IngressToTls,
    Shape::OnlyDefaultBackend,
    Shape::OnlyHost,
    Shape::HostBesideIngress,
    Shape::SecondIngress("/api"),
    Shape::SecondIngress("/"),
    Shape::BothKinds,
    Shape::HttpsRedirect,
    Shape::PathRedirect,
    Shape::Weighted(10),
    Shape::Weighted(0),
    Shape::CanaryRule,
    Shape::HeaderFilter,
    Shape::RewriteFilter,
    Shape::RouteToTls,
    Shape::SecondRoute("/api"),
    Shape::SecondRoute("/"),
    Shape::UnknownGateway,
];

/// An installed chart. Its name is also the first label of its host, and that of its first route and Service.
pub(super) struct Release {
    pub(super) name: &'static str,
    pub(super) shape: Shape,
}

impl Release {
    /// The name of its second route and Service.
    fn second(&self) -> String {
        format!("{}-next", self.name)
    }

    fn host(&self) -> String {
        format!("{}.{DOMAIN}", self.name)
    }

    pub(super) fn services(&self) -> Vec<Value> {
        let ports = json!([{ "name": "http", "port": 80 }, { "name": "https", "port": 443 }]);
        let service = |name: &str| {
            json!({
                "apiVersion": "v1", "kind": "Service", "metadata": { "name": name, "namespace": "default" },
                "spec": { "clusterIP": "10.0.0.10", "ports": ports },
            })
        };
        vec![service(self.name), service(&self.second())]
    }

    pub(super) fn routes(&self) -> Vec<Value> {
        let (name, second) = (self.name, &self.second());
        let plain = self.ingress(name, "/", name, 80);
        let bare = |name: &str| {
            with_spec(self.ingress(name, "/", name, 80), "rules", json!([{ "host": self.host() }]))
        };
        let root = rule("/", name, 80);
        match self.shape {
            Shape::Annotated(key, value) => vec![annotated(plain, key, value)],
            Shape::UnknownClass(class) => vec![of_class(plain, class)],
            Shape::CopyInUnknownClass => {
                vec![plain, of_class(self.ingress(second, "/", name, 80), "cloudflare-tunel")]
            }
            Shape::CanaryIngress => {
                let canary = annotated(self.ingress(second, "/", second, 80), "canary", "true");
                vec![plain, annotated(canary, "canary-weight", "10")]
            }
            Shape::IngressToTls => vec![self.ingress(name, "/", name, 443)],
            Shape::OnlyDefaultBackend => vec![with_spec(bare(name), "defaultBackend", backend(name, 80))],
            Shape::OnlyHost => vec![bare(name)],
            Shape::HostBesideIngress => vec![plain, bare(second)],
            Shape::SecondIngress(path) => vec![plain, self.ingress(second, path, second, 80)],
            Shape::BothKinds => vec![plain, self.route(name, &[root])],
            Shape::HttpsRedirect => {
                let redirect =
                    self.route(second, &[redirect(&json!({ "scheme": "https", "statusCode": 301 }))]);
                vec![on_listener(self.route(name, &[root]), "https"), on_listener(redirect, "http")]
            }
            Shape::PathRedirect => vec![self.route(name, &[path_redirect(), root])],
            Shape::Weighted(weight) => {
                let mut split = root;
                split["backendRefs"] = json!([
                    { "name": name, "port": 80, "weight": 100 - weight },
                    { "name": second, "port": 80, "weight": weight },
                ]);
                vec![self.route(name, &[split])]
            }
            Shape::CanaryRule => {
                let mut canary = rule("/", second, 80);
                canary["matches"][0]["headers"] = json!([{ "name": "canary", "value": "yes" }]);
                vec![self.route(name, &[canary, root])]
            }
            Shape::HeaderFilter => {
                let headers = json!({ "set": [{ "name": "X-Frame-Options", "value": "DENY" }] });
                let filter = json!({ "type": "ResponseHeaderModifier", "responseHeaderModifier": headers });
                vec![self.route(name, &[filtered(root, &filter)])]
            }
            Shape::RewriteFilter => {
                let path = json!({ "type": "ReplacePrefixMatch", "replacePrefixMatch": "/" });
                let filter = json!({ "type": "URLRewrite", "urlRewrite": { "path": path } });
                vec![self.route(name, &[filtered(rule("/api", second, 80), &filter), root])]
            }
            Shape::RouteToTls => vec![self.route(name, &[rule("/", name, 443)])],
            Shape::SecondRoute(path) => {
                vec![self.route(name, &[root]), self.route(second, &[rule(path, second, 80)])]
            }
            Shape::UnknownGateway => {
                vec![with_spec(self.route(name, &[root]), "parentRefs", json!([{ "name": "envoy" }]))]
            }
        }
    }

    fn ingress(&self, name: &str, path: &str, service: &str, port: u16) -> Value {
        let paths = json!([{ "path": path, "pathType": "Prefix", "backend": backend(service, port) }]);
        json!({
            "apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
            "metadata": { "name": name, "namespace": "default" },
            "spec": { "ingressClassName": CLASS, "rules": [{ "host": self.host(), "http": { "paths": paths } }] },
        })
    }

    fn route(&self, name: &str, rules: &[Value]) -> Value {
        let spec = json!({ "parentRefs": [{ "name": GATEWAY }], "hostnames": [self.host()], "rules": rules });
        manifest("HTTPRoute", "default", name, &spec)
    }
}

/// Replaces one field of an object's spec.
fn with_spec(mut object: Value, field: &str, value: Value) -> Value {
    object["spec"][field] = value;
    object
}

fn annotated(mut ingress: Value, key: &str, value: &str) -> Value {
    ingress["metadata"]["annotations"][format!("nginx.ingress.kubernetes.io/{key}")] = value.into();
    ingress
}

fn of_class(ingress: Value, class: &str) -> Value {
    with_spec(ingress, "ingressClassName", class.into())
}

fn on_listener(mut route: Value, listener: &str) -> Value {
    route["spec"]["parentRefs"][0]["sectionName"] = listener.into();
    route
}

fn backend(service: &str, port: u16) -> Value {
    json!({ "service": { "name": service, "port": { "number": port } } })
}

fn rule(prefix: &str, service: &str, port: u16) -> Value {
    json!({
        "matches": [{ "path": { "type": "PathPrefix", "value": prefix } }],
        "backendRefs": [{ "name": service, "port": port }],
    })
}

fn filtered(mut rule: Value, filter: &Value) -> Value {
    rule["filters"] = json!([filter]);
    rule
}

/// A rule that redirects every request.
fn redirect(target: &Value) -> Value {
    json!({ "filters": [{ "type": "RequestRedirect", "requestRedirect": target }] })
}

fn path_redirect() -> Value {
    let mut rule =
        redirect(&json!({ "path": { "type": "ReplaceFullPath", "replaceFullPath": "/remote.php/dav" } }));
    rule["matches"] = json!([{ "path": { "type": "Exact", "value": "/.well-known/carddav" } }]);
    rule
}
