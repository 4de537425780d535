//! Generates small scenarios in which Helm releases are installed and upgraded. Each release has a host of its own, and
//! routes in one of the shapes that real charts render. Little else goes wrong, so that a false alarm stands out.

mod shapes;

use harness::checker::object::text;
use harness::random::Random;
use harness::world::gateway::manifest;
use serde_json::{Value, json};

use self::shapes::{CLASS, GATEWAY, Release, SHAPES, Shape};
use super::weave::{Block, weave};
use super::{GeneratedWorld, Generator, Group, SLOW_EVERY};

/// The seeds from this one on are about the routes of charts.
pub const FIRST_CHARTS_SEED: u64 = 8_000_000_000_000;

const DOMAIN: &str = "example.com";
const RELEASES: [&str; 3] = ["grafana", "cloud", "argo"];
/// The faults, crashes and waits of a scenario, and the most changes to its releases.
const EVENTS: usize = 4;

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let groups = vec![Group::Crashes, Group::Faults];
    let mut base = Generator { random: Random::new(seed), groups, ..Generator::default() };
    base.draw_faults();
    base.begin();
    for _ in 0..EVENTS {
        if base.random.chance(25) { base.event() } else { base.time() }
    }
    let Generator { mut random, mut lines, .. } = base;
    let mut releases = RELEASES.map(|name| Release { name, shape: any_shape(&mut random) });
    let mut first = vec![platform()];
    first.extend(releases.iter().map(|release| applied(&[release.services(), release.routes()].concat())));
    first.sort_by_cached_key(|_| random.below(100));
    let events = (0..random.below(EVENTS)).map(|_| event(&mut random, &mut releases)).collect();
    weave(&mut random, &mut lines, first, events);
    lines.insert(0, format!("cf create zone {DOMAIN} status=active"));
    let latency = if seed % SLOW_EVERY == 1 { " latency=500ms" } else { "" };
    let world = format!("world resources=routing ingress=on gateway=on{latency}");
    GeneratedWorld { seed, world, lines, is_repaired: true }
}

fn any_shape(random: &mut Random) -> Shape {
    SHAPES[random.below(SHAPES.len())]
}

fn applied(objects: &[Value]) -> Block {
    objects.iter().map(|object| format!("apply {object}")).collect()
}

/// `ingress/grafana`.
fn word(object: &Value) -> String {
    format!("{}/{}", text(object, "/kind").to_lowercase(), text(object, "/metadata/name"))
}

/// Both classes, and a Gateway with a listener for HTTP and one for HTTPS.
fn platform() -> Block {
    let ingress_class = json!({
        "apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": { "name": CLASS },
        "spec": { "controller": kinds::names::ingress::CONTROLLER },
    });
    let controller = json!({ "controllerName": kinds::names::gateway::CONTROLLER });
    let listeners = json!([
        { "name": "http", "protocol": "HTTP", "port": 80 },
        { "name": "https", "protocol": "HTTPS", "port": 443 },
    ]);
    let gateway = json!({ "gatewayClassName": CLASS, "listeners": listeners });
    applied(&[
        ingress_class,
        manifest("GatewayClass", "", CLASS, &controller),
        manifest("Gateway", "default", GATEWAY, &gateway),
    ])
}

fn event(random: &mut Random, releases: &mut [Release]) -> Block {
    let release = &mut releases[random.below(releases.len())];
    let (routes, services) = (release.routes(), release.services());
    let mut lines = match random.below(6) {
        // A real outage must be reported beside every shape.
        0 => vec![format!("delete {}", word(&services[random.below(services.len())]))],
        1 => vec![format!("delete {}", word(&routes[random.below(routes.len())]))],
        // Helm applies the new manifests, and then deletes the objects that they no longer have.
        _ => {
            release.shape = any_shape(random);
            let upgraded = release.routes();
            let kept = Vec::from_iter(upgraded.iter().map(word));
            let pruned = routes.iter().map(word).filter(|route| !kept.contains(route));
            let mut lines = applied(&[services, upgraded].concat());
            lines.extend(pruned.map(|route| format!("delete {route}")));
            lines
        }
    };
    lines.extend(random.pick(&["settle", "advance 2s", "advance 90s"]).map(|time| (*time).to_owned()));
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hundred_seeds_draw_every_shape() {
        let worlds = Vec::from_iter((FIRST_CHARTS_SEED..).take(100).map(super::super::draw));
        for shape in SHAPES {
            let lines = applied(&Release { name: RELEASES[0], shape }.routes());
            let has_shape =
                |world: &GeneratedWorld| world.lines.windows(lines.len()).any(|window| window == lines);
            assert!(worlds.iter().any(has_shape), "{shape:?}");
        }
    }
}
