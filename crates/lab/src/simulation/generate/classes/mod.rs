//! Generates scenarios in which the IngressClass of Traefik or ingress-nginx is published. Ingresses for the LAN and published
//! ones meet on a few hosts. They change who may enter, their paths and their class, while a hand-written list comes and goes,
//! and the class gets wrong annotations.

mod ingress;

use harness::random::Random;
use kinds::names::API_VERSION;
use kinds::names::gateway::{ORIGIN_SERVICE, PUBLISH_THROUGH};
use kinds::names::ingress::{BACKEND_PROTOCOL, CONTROLLER};
use serde_json::{Value, json};

use self::ingress::{APPLICATION, Class, HOSTS, INTERNAL_CLASS, Ingress, OWN_CLASS, Program, Says, pick};
use super::objects::{apply, namespace_manifest};
use super::{GeneratedWorld, Generator, Group, SLOW_EVERY};

/// The seeds from this one on are about published IngressClasses.
pub const FIRST_CLASSES_SEED: u64 = 10_000_000_000_000;

/// The most events in a scenario.
const EVENTS_MAX: usize = 12;

/// The namespace of each Ingress.
const NAMESPACES: [&str; 5] = ["default", "default", "default", "default", "team"];

/// The namespace and the name of the controller's Service.
const ORIGIN: (&str, &str) = ("proxy", "controller");

struct Cluster {
    base: Generator,
    program: Program,
    ingresses: Vec<Ingress>,
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    // The operator sees edits late after a fault, so a scenario without any is checked more strictly.
    base.groups.truncate(base.random.below(3));
    let grace = if base.random.chance(75) { " grace=30s" } else { "" };
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let world = format!("world resources=routing ingress=account{grace}{latency}");
    base.line("cf create zone example.com status=active");
    base.line(format!("apply {}", namespace_manifest(ORIGIN.0)));
    base.begin();
    let program = pick(&mut base.random, &[Program::Traefik, Program::Nginx]);
    let mut cluster = Cluster { base, program, ingresses: Vec::new() };
    cluster.begin();
    for _ in 0..3 + cluster.base.random.below(EVENTS_MAX) {
        cluster.event();
        if cluster.base.random.chance(70) {
            cluster.base.time();
        }
    }
    if cluster.base.random.chance(80) {
        cluster.base.lines.extend([cluster.class(), cluster.origin()]);
    }
    GeneratedWorld { seed, world, lines: cluster.base.lines, is_repaired: true }
}

fn ingress_class(metadata: &Value, controller: &str) -> String {
    apply("networking.k8s.io/v1", "IngressClass", metadata, &json!({ "controller": controller }))
}

fn application() -> String {
    let include = json!([{ "emailDomain": { "domain": "example.com" } }]);
    let policies = json!([{ "name": "Staff", "decision": "allow", "include": include }]);
    let spec = json!({ "accountRef": { "name": "main" }, "domain": HOSTS[2], "policies": policies });
    apply(API_VERSION, "AccessApplication", &json!({ "name": APPLICATION }), &spec)
}

/// The hand-written list, which sends whole hosts to the controller.
fn list(hosts: &[&str]) -> String {
    let metadata =
        json!({ "namespace": ORIGIN.0, "name": "list", "annotations": { BACKEND_PROTOCOL: "https" } });
    let backend = json!({ "service": { "name": ORIGIN.1, "port": { "number": 443 } } });
    let rules = Vec::from_iter(hosts.iter().map(|host| json!({ "host": host })));
    let spec = json!({ "ingressClassName": OWN_CLASS, "defaultBackend": backend, "rules": rules });
    apply("networking.k8s.io/v1", "Ingress", &metadata, &spec)
}

impl Cluster {
    const fn controller(&self) -> &'static str {
        match self.program {
            Program::Traefik => "traefik.io/ingress-controller",
            Program::Nginx => "k8s.io/ingress-nginx",
        }
    }

    /// The published class, with the right annotations.
    fn class(&self) -> String {
        let annotations =
            json!({ PUBLISH_THROUGH: OWN_CLASS, ORIGIN_SERVICE: format!("{}/{}", ORIGIN.0, ORIGIN.1) });
        ingress_class(&json!({ "name": self.program.class(), "annotations": annotations }), self.controller())
    }

    /// The controller's Service. By its label, the edge also knows it while the class does not name it.
    fn origin(&self) -> String {
        let name = if self.program == Program::Traefik { "traefik" } else { "ingress-nginx" };
        let metadata =
            json!({ "namespace": ORIGIN.0, "name": ORIGIN.1, "labels": { "app.kubernetes.io/name": name } });
        let ports = json!([{ "name": "http", "port": 80 }, { "name": "https", "port": 443 }]);
        apply("v1", "Service", &metadata, &json!({ "ports": ports }))
    }

    /// Applies the first manifests, in any order.
    fn begin(&mut self) {
        let mut lines = vec![
            ingress_class(&json!({ "name": OWN_CLASS }), CONTROLLER),
            ingress_class(&json!({ "name": INTERNAL_CLASS }), self.controller()),
            self.class(),
            self.origin(),
            application(),
        ];
        let random = &mut self.base.random;
        if random.chance(20) {
            lines.push(list(&HOSTS[..1]));
        }
        for (number, namespace) in NAMESPACES.into_iter().enumerate() {
            let ingress = Ingress::draw(random, self.program, namespace, format!("i{number}"));
            lines.push(ingress.service());
            if random.chance(70) {
                lines.push(ingress.applied());
            }
            self.ingresses.push(ingress);
        }
        while !lines.is_empty() {
            let next = self.base.random.below(lines.len());
            self.base.line(lines.swap_remove(next));
            if self.base.random.chance(12) {
                self.base.time();
            }
        }
        if self.base.random.chance(80) {
            self.base.line("advance 2m");
        }
    }

    fn event(&mut self) {
        // A crash or a fault often meets an edit.
        match self.base.random.below(8) {
            0 if self.base.has(Group::Crashes) => {
                let write = 1 + self.base.random.below(6);
                let side = pick(&mut self.base.random, &["before", "after"]);
                self.base.line(format!("crash at write {write} {side}"));
            }
            1 if self.base.has(Group::Crashes) => self.base.line("crash"),
            2 | 3 if self.base.has(Group::Faults) => self.base.fault(),
            _ => {}
        }
        let needs_start = self.base.lines.last().is_some_and(|line| line.starts_with("crash"));
        match self.base.random.below(10) {
            0 => self.edit_list(),
            1 => self.break_class(),
            _ => self.edit_ingress(),
        }
        if needs_start {
            self.base.time();
            self.base.line("start");
        }
    }

    fn edit_ingress(&mut self) {
        let random = &mut self.base.random;
        let ingress = &mut self.ingresses[random.below(NAMESPACES.len())];
        match random.below(16) {
            0..5 => ingress.draw_says(random),
            5 | 6 => ingress.draw_shape(random),
            7 => ingress.draw_host(random),
            8 => ingress.class = pick(random, &[Class::Published, Class::Internal, Class::Missing]),
            9..12 if ingress.class == Class::Kflare => ingress.class = Class::Published,
            9..12 => {
                // In kflare's class, an Ingress that says nothing is public.
                if ingress.says == Says::Nothing {
                    ingress.says = Says::Public;
                }
                ingress.class = Class::Kflare;
            }
            12 | 13 => return self.base.lines.push(ingress.deletion("ingress")),
            14 => return self.base.lines.push(ingress.deletion("service")),
            _ => self.base.lines.push(ingress.service()),
        }
        self.base.lines.push(ingress.applied());
    }

    fn edit_list(&mut self) {
        let line = match self.base.random.below(6) {
            0 | 1 => list(&HOSTS[..1]),
            2 => list(&HOSTS[1..]),
            3 => list(&["*.example.com"]),
            _ => format!("delete ingress/list -n {}", ORIGIN.0),
        };
        self.base.line(line);
    }

    /// Makes a mistake on the class, and mostly corrects it before or after the hosts are withdrawn.
    fn break_class(&mut self) {
        let class = format!("ingressclass/{}", self.program.class());
        let line = match self.base.random.below(7) {
            0 => format!("annotate {class} {PUBLISH_THROUGH}=typo"),
            1 => format!("annotate {class} {PUBLISH_THROUGH}-"),
            2 => format!("annotate {class} {ORIGIN_SERVICE}={}/typo", ORIGIN.0),
            3 => format!("annotate {class} {ORIGIN_SERVICE}={}", ORIGIN.1),
            4 => format!("annotate {class} {ORIGIN_SERVICE}-"),
            5 => format!("delete service/{} -n {}", ORIGIN.1, ORIGIN.0),
            _ => format!("delete {class}"),
        };
        self.base.line(line);
        self.base.time();
        if self.base.random.chance(30) {
            self.edit_ingress();
            self.base.time();
        }
        if self.base.random.chance(75) {
            self.base.lines.extend([self.class(), self.origin()]);
        }
    }
}

#[test]
fn the_seeds_about_classes_draw_every_edit() {
    let worlds = Vec::from_iter((FIRST_CLASSES_SEED..).take(100).map(super::draw));
    let shapes = ["use-regex", "rewrite-target", "canary", "*.example.com", "acme-challenge", "traefik.io"];
    let edits =
        ["=typo", "delete ingressclass/", "delete ingress/list", "kflare.dev/access", "crash at", "fault "];
    for text in shapes.into_iter().chain(edits) {
        assert!(worlds.iter().any(|world| world.has(text)), "{text}");
    }
}
