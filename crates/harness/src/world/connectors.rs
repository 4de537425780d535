//! Simulates cloudflared in the sandbox: a tunnel is connected while a Pod with its token exists.
//!
//! The Pod itself stays Pending, because the sandbox has no nodes.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kinds::Key;
use serde_json::Value;

use super::World;

/// The number of connections that one cloudflared opens.
const CONNECTIONS: usize = 4;

/// The variable that cloudflared reads its token from.
const TOKEN_VARIABLE: &str = "TUNNEL_TOKEN";

/// The simulated cloudflared instances, keyed by Pod.
#[derive(Debug, Default)]
pub struct Connectors {
    running: BTreeMap<Key, Connector>,
}

#[derive(Debug)]
struct Connector {
    tunnel_id: String,
    id: String,
}

impl Connectors {
    /// Opens tunnel connections for new Pods and closes those of deleted Pods.
    pub fn follow(&mut self, world: &World) {
        let pods: BTreeMap<Key, Value> =
            world.kubernetes.list("Pod").into_iter().map(|pod| (key(&pod), pod)).collect();
        self.running.retain(|pod, connector| {
            let stays = pods.contains_key(pod);
            if !stays {
                // This fails if the tunnel was deleted, in which case it has no connections to close.
                let _ = world.cloudflare.set_tunnel_connections(&connector.tunnel_id, Some(&connector.id), 0);
            }
            stays
        });
        for (key, pod) in pods {
            if self.running.contains_key(&key) {
                continue;
            }
            let Some(tunnel_id) = token(world, &key, &pod).and_then(|token| tunnel_of(world, &token)) else {
                continue;
            };
            if let Ok(id) = world.cloudflare.connect_tunnel(&tunnel_id, CONNECTIONS) {
                self.running.insert(key, Connector { tunnel_id, id });
            }
        }
    }
}

fn key(object: &Value) -> Key {
    let text = |field: &str| object["metadata"][field].as_str().unwrap_or_default().to_owned();
    Key::new(text("namespace"), text("name"))
}

/// Returns the tunnel token that the Pod reads from a Secret, or `None` if it is not a cloudflared Pod.
fn token(world: &World, key: &Key, pod: &Value) -> Option<Vec<u8>> {
    let containers = pod["spec"]["containers"].as_array()?;
    let variables = containers.iter().filter_map(|container| container["env"].as_array()).flatten();
    let variable = variables.into_iter().find(|variable| variable["name"] == TOKEN_VARIABLE)?;
    let from = &variable["valueFrom"]["secretKeyRef"];
    let secret = world.kubernetes.get("Secret", Some(&key.namespace), from["name"].as_str()?)?;
    STANDARD.decode(secret["data"][from["key"].as_str()?].as_str()?).ok()
}

/// Returns the ID of the tunnel whose current token is `token`.
fn tunnel_of(world: &World, token: &[u8]) -> Option<String> {
    let tunnels = world.cloudflare.tunnels();
    let ids = tunnels.iter().filter_map(|tunnel| tunnel["id"].as_str());
    let is_its = |id: &&str| world.cloudflare.tunnel_token(id).is_some_and(|one| one.as_bytes() == token);
    ids.into_iter().find(is_its).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::world::{ACCOUNT_ID, Options};

    #[test]
    fn a_tunnel_is_connected_while_a_pod_has_its_token() {
        let world = World::new(Options { empty: true, ..Options::default() }).unwrap();
        let tunnel = world.cloudflare.put_tunnel(ACCOUNT_ID, &json!({ "name": "web" })).unwrap();
        let status = || world.cloudflare.tunnels()[0]["status"].as_str().unwrap().to_owned();
        let mut connectors = Connectors::default();
        let secret = |token: &str| {
            json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "token", "namespace": "default" },
                "data": { "token": STANDARD.encode(token) } })
        };
        let from = json!({ "secretKeyRef": { "name": "token", "key": "token" } });
        let container = json!({ "name": "cloudflared", "image": "cloudflared",
            "env": [{ "name": TOKEN_VARIABLE, "valueFrom": from }] });
        let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "one", "namespace": "default" },
            "spec": { "containers": [container] } });

        world.kubernetes.apply(secret("that of another")).unwrap();
        world.kubernetes.apply(pod).unwrap();
        connectors.follow(&world);
        assert_eq!(status(), "inactive");

        world.kubernetes.apply(secret(&world.cloudflare.tunnel_token(&tunnel).unwrap())).unwrap();
        connectors.follow(&world);
        assert_eq!(status(), "healthy");

        world.kubernetes.delete("Pod", Some("default"), "one").unwrap();
        connectors.follow(&world);
        assert_eq!(status(), "down");
    }
}
