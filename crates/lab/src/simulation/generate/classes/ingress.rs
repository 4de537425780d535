//! Draws one Ingress of a scenario about a published class. Each has a Service of its own, so a checker can tell which one answers.

use harness::random::Random;
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::{ACCESS, LOGIN, PUBLIC};
use serde_json::{Value, json};

use super::super::objects::apply;

/// The first host is the most frequent, so that Ingresses meet. The last one has the application [`APPLICATION`].
pub(super) const HOSTS: [&str; 3] = ["h0.example.com", "h1.example.com", "h2.example.com"];
/// The host of the second namespace.
const TEAM_HOST: &str = "t0.example.com";

pub(super) const APPLICATION: &str = "staff";
pub(super) const OWN_CLASS: &str = "cloudflare-tunnel";
/// A second class of the same controller, which is never published.
pub(super) const INTERNAL_CLASS: &str = "internal";

/// Paths that lie below each other by segments, by characters, or only if case is ignored.
const PATHS: [&str; 10] =
    ["/", "/", "/", "/admin", "/admin", "/webhook", "/a", "/Admin/logs", "/api/", "/api/v1"];
const EXPRESSION: &str = "/api(/|$)(.*)";
const SOLVER_PATH: &str = "/.well-known/acme-challenge/token";

/// The controller of a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Program {
    Traefik,
    Nginx,
}

impl Program {
    /// The name of its class.
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Traefik => "traefik",
            Self::Nginx => "nginx",
        }
    }
}

/// Who an Ingress says may enter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Says {
    Nothing,
    Public,
    /// With `kflare.dev/access` on the host that has an application, and otherwise with `kflare.dev/login`.
    Staff,
    /// A login that differs from that of the other Ingresses.
    Guests,
}

/// The class of an Ingress, and how it names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    Published,
    PublishedByAnnotation,
    Kflare,
    Internal,
    Missing,
}

/// What an Ingress routes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// A path of this type.
    Path(&'static str, &'static str),
    /// An expression, with this annotation of ingress-nginx.
    Expression(&'static str),
    /// A canary of ingress-nginx for `/`.
    Canary,
    /// A prefix for every host of the domain.
    Wildcard(&'static str),
    /// A prefix without a host.
    Hostless(&'static str),
    DefaultBackend,
}

#[derive(Clone, Debug)]
pub(super) struct Ingress {
    pub(super) name: String,
    pub(super) namespace: &'static str,
    pub(super) program: Program,
    pub(super) class: Class,
    pub(super) host: &'static str,
    pub(super) shape: Shape,
    pub(super) says: Says,
}

pub(super) fn pick<T: Copy>(random: &mut Random, among: &[T]) -> T {
    among[random.below(among.len())]
}

impl Ingress {
    pub(super) fn draw(random: &mut Random, program: Program, namespace: &'static str, name: String) -> Self {
        let class = match random.below(20) {
            0..14 => Class::Published,
            14 | 15 => Class::PublishedByAnnotation,
            16 | 17 => Class::Kflare,
            18 => Class::Internal,
            _ => Class::Missing,
        };
        let (host, shape) = (HOSTS[0], Shape::DefaultBackend);
        let mut ingress = Self { name, namespace, program, class, host, shape, says: Says::Nothing };
        ingress.draw_host(random);
        ingress.draw_shape(random);
        ingress.draw_says(random);
        ingress
    }

    pub(super) fn draw_host(&mut self, random: &mut Random) {
        self.host = match self.namespace {
            _ if random.chance(55) => HOSTS[0],
            "default" => pick(random, &HOSTS[1..]),
            _ => TEAM_HOST,
        };
    }

    pub(super) fn draw_shape(&mut self, random: &mut Random) {
        let path = pick(random, &PATHS);
        self.shape = match (random.below(20), self.program) {
            (0 | 1, _) => Shape::Path(path, "Exact"),
            (2 | 3, _) => Shape::Path(path, "ImplementationSpecific"),
            (4, _) => Shape::Path(SOLVER_PATH, "ImplementationSpecific"),
            (5, _) => pick(random, &[Shape::Wildcard(path), Shape::Hostless(path), Shape::DefaultBackend]),
            (6, Program::Traefik) => Shape::Wildcard(path),
            (6 | 7, Program::Nginx) => Shape::Expression(pick(random, &["use-regex", "rewrite-target"])),
            (8, Program::Nginx) => Shape::Canary,
            _ => Shape::Path(path, "Prefix"),
        };
    }

    pub(super) fn draw_says(&mut self, random: &mut Random) {
        self.says = match random.below(20) {
            0..7 => Says::Nothing,
            7..14 => Says::Public,
            14..19 => Says::Staff,
            _ => Says::Guests,
        };
    }

    pub(super) fn service(&self) -> String {
        let metadata = json!({ "namespace": self.namespace, "name": self.name });
        apply("v1", "Service", &metadata, &json!({ "ports": [{ "port": 80 }] }))
    }

    /// The command that deletes it, or its Service.
    pub(super) fn deletion(&self, kind: &str) -> String {
        format!("delete {kind}/{} -n {}", self.name, self.namespace)
    }

    pub(super) fn applied(&self) -> String {
        let mut annotations = self.audience();
        let backend = json!({ "service": { "name": self.name, "port": { "number": 80 } } });
        let rules = |host: Option<&str>, path: &str, path_type: &str| {
            let mut rule =
                json!({ "http": { "paths": [{ "path": path, "pathType": path_type, "backend": backend }] } });
            if let Some(host) = host {
                rule["host"] = host.into();
            }
            json!({ "rules": [rule] })
        };
        let mut spec = match self.shape {
            Shape::Path(path, path_type) => rules(Some(self.host), path, path_type),
            // Other seeds are about these shapes in kflare's own class.
            _ if self.class == Class::Kflare => rules(Some(self.host), "/", "Prefix"),
            Shape::Expression(name) => {
                let value = if name == "use-regex" { "true" } else { "/$2" };
                annotations[format!("nginx.ingress.kubernetes.io/{name}")] = value.into();
                rules(Some(self.host), EXPRESSION, "ImplementationSpecific")
            }
            Shape::Canary => {
                annotations = json!({ "nginx.ingress.kubernetes.io/canary": "true" });
                rules(Some(self.host), "/", "Prefix")
            }
            Shape::Wildcard(path) => rules(Some("*.example.com"), path, "Prefix"),
            Shape::Hostless(path) => rules(None, path, "Prefix"),
            Shape::DefaultBackend => json!({ "defaultBackend": backend }),
        };
        match self.class {
            Class::Published => spec["ingressClassName"] = self.program.class().into(),
            Class::PublishedByAnnotation => annotations[LEGACY_CLASS] = self.program.class().into(),
            Class::Kflare => spec["ingressClassName"] = OWN_CLASS.into(),
            Class::Internal => spec["ingressClassName"] = INTERNAL_CLASS.into(),
            Class::Missing => {}
        }
        let metadata = json!({ "namespace": self.namespace, "name": self.name, "annotations": annotations });
        apply("networking.k8s.io/v1", "Ingress", &metadata, &spec)
    }

    fn audience(&self) -> Value {
        match self.says {
            Says::Nothing => json!({}),
            Says::Public => json!({ PUBLIC: "true" }),
            Says::Staff if self.host == HOSTS[2] => json!({ ACCESS: APPLICATION }),
            Says::Staff => json!({ LOGIN: "ann@example.com" }),
            Says::Guests => json!({ LOGIN: "@example.org" }),
        }
    }
}
