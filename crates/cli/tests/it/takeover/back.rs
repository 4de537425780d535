//! Tests rolling back to STRRL's ingress controller, which must recognise the objects that kflare leaves as its own.
//! Its ownership rules are reimplemented here from its observed behaviour, without using kflare's constants or logic.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use harness::scenario::simulate;
use harness::world::{Options, SECRET_NAMESPACE, TUNNEL, World};
use lab::budget;
use serde_json::{Value, json};

use super::{Situation, situations};

/// The situations that the quick test builds from nothing.
const SITUATIONS_BUDGET: usize = 16;

const CONTROLLER: &str = "strrl.dev/cloudflare-tunnel-ingress-controller";
const FINALIZER: &str = "strrl.dev/cloudflare-tunnel-ingress-controller-controlled";
const CONNECTOR: &str = "controlled-cloudflared-connector";
const ANNOTATIONS: &str = "cloudflare-tunnel-ingress-controller.strrl.dev";

/// What the old controller would find, and what it would not know as its own.
#[derive(Default)]
struct Found {
    hosts: usize,
    ingresses: usize,
    strange: Vec<String>,
}

/// What stands when kflare is gone, as the old controller reads it.
struct Left<'w> {
    world: &'w World,
    template: &'w str,
    tunnel: String,
    found: Found,
}

impl Left<'_> {
    fn read(world: &World, template: &str) -> Found {
        let tunnels = world.cloudflare.tunnels().into_iter();
        let mut named = tunnels.filter(|tunnel| tunnel["name"] == TUNNEL && tunnel["deleted_at"].is_null());
        // It takes the first that has the name, and without one it makes another.
        let tunnel = named.next().and_then(|tunnel| Some(tunnel["id"].as_str()?.to_owned()));
        let mut left = Left { world, template, tunnel: tunnel.unwrap_or_default(), found: Found::default() };
        if left.tunnel.is_empty() || named.next().is_some() {
            left.found.strange.push("no one tunnel has the name".to_owned());
        }
        left.ingresses();
        left.records();
        left.rules();
        left.found
    }

    /// It serves by class or annotation, and lets go of what carries its finalizer. Another finalizer it would wait for.
    fn ingresses(&mut self) {
        for ingress in self.controlled() {
            let (metadata, name) = (&ingress["metadata"], ingress["metadata"]["name"].to_string());
            if metadata["finalizers"] != json!([FINALIZER]) {
                self.found.strange.push(format!("{name} has finalizers {}", metadata["finalizers"]));
            }
            self.found.ingresses += 1;
        }
    }

    fn controlled(&self) -> Vec<Value> {
        let class = |ingress: &Value| {
            let name = ingress["spec"]["ingressClassName"].as_str()?;
            self.world.kubernetes.get("IngressClass", None, name)
        };
        let is_controlled = |ingress: &Value| {
            ingress["metadata"]["annotations"]["kubernetes.io/ingress.class"] == "cloudflare-tunnel"
                || class(ingress).is_some_and(|class| class["spec"]["controller"] == CONTROLLER)
        };
        self.world.kubernetes.list("Ingress").into_iter().filter(is_controlled).collect()
    }

    /// Hosts whose records are its business.
    fn hosts(&self) -> Vec<String> {
        let manages = |ingress: &Value| {
            ingress["metadata"]["annotations"][format!("{ANNOTATIONS}/disable-dns-management")] != "true"
        };
        let all = self.controlled().into_iter().filter(manages);
        let rules = all.flat_map(|ingress| ingress["spec"]["rules"].as_array().cloned().unwrap_or_default());
        rules.filter_map(|rule| Some(rule["host"].as_str()?.to_lowercase())).collect()
    }

    /// A CNAME is its own when the TXT beside it has exactly its content: only then it would be deleted with its Ingress.
    fn records(&mut self) {
        let records = self.world.cloudflare.records_anywhere();
        let target = format!("{}.cfargotunnel.com", self.tunnel);
        let hosts = self.hosts();
        let is_own = |record: &Value| record["type"] == "CNAME" && record["content"] == target;
        for (zone, cname) in records.iter().filter(|(_, record)| is_own(record)) {
            let host = cname["name"].as_str().unwrap();
            if !hosts.iter().any(|named| named == host) {
                continue;
            }
            let name = format!("_ctic_managed.{host}");
            let is_mark = |record: &Value| record["type"] == "TXT" && record["name"] == name.as_str();
            let beside = records.iter().filter(|(other, record)| other == zone && is_mark(record));
            let marks: Vec<&Value> = beside.map(|(_, record)| record).collect();
            match marks.as_slice() {
                [mark] if is_own_content(mark) => self.found.hosts += 1,
                marks => self.found.strange.push(format!("{host} has marks {marks:?}")),
            }
            if cname["proxied"] != true || cname["ttl"] != 1 {
                self.found.strange.push(format!("it would change {cname}"));
            }
            marks.into_iter().chain([cname]).for_each(|record| self.comment(record));
        }
    }

    /// It would write its comment anew with each pass, so that one that differs would be a change.
    fn comment(&mut self, record: &Value) {
        let rendered = match self.template {
            "managed by cloudflare-tunnel-ingress-controller, tunnel [{{.TunnelName}}]" => {
                format!("managed by cloudflare-tunnel-ingress-controller, tunnel [{TUNNEL}]")
            }
            "{{.TunnelName}}/{{.TunnelId}}/{{.Hostname}}" => {
                format!("{TUNNEL}/{}/{}", self.tunnel, record["name"].as_str().unwrap())
            }
            // The others write none, or are no templates.
            _ => return,
        };
        if record["comment"] != rendered.as_str() {
            self.found.strange.push(format!("its comment would be {rendered:?}: {record}"));
        }
    }

    /// It reads rules as these members, and compares the whole list.
    fn rules(&mut self) {
        let Some(live) = self.world.cloudflare.tunnel_configuration(&self.tunnel) else { return };
        for rule in live["config"]["ingress"].as_array().into_iter().flatten() {
            let known = ["hostname", "path", "service", "originRequest"];
            let members = rule.as_object().unwrap();
            let is_known = |(name, value): (&String, &Value)| {
                known.contains(&name.as_str()) && (name == "originRequest" || value.is_string())
            };
            if !members.iter().all(is_known) || !rule["service"].is_string() {
                self.found.strange.push(format!("it cannot read the rule {rule}"));
            }
        }
    }

    /// Secret and Deployment are found by a label; the Pods roll when the Secret is not the version that they name.
    fn connector(world: &World) -> Vec<String> {
        let labelled = |kind: &str| -> Vec<Value> {
            let all = world.kubernetes.list(kind).into_iter();
            all.filter(|one| {
                one["metadata"]["namespace"] == SECRET_NAMESPACE
                    && one["metadata"]["labels"][CONTROLLER] == CONNECTOR
            })
            .collect()
        };
        let (secrets, deployments) = (labelled("Secret"), labelled("Deployment"));
        let ([secret], [deployment]) = (secrets.as_slice(), deployments.as_slice()) else {
            return vec![format!(
                "{} Secrets and {} Deployments have its label",
                secrets.len(),
                deployments.len()
            )];
        };
        let (template, container) =
            (&deployment["spec"]["template"], &deployment["spec"]["template"]["spec"]["containers"][0]);
        let token = secret["data"]["tunnel-token"].as_str().map(|data| STANDARD.decode(data).is_ok());
        let selector = json!({ "app": CONNECTOR, CONTROLLER: CONNECTOR });
        let facts = [
            ("Secret's name", secret["metadata"]["name"] == "controlled-cloudflared-token"),
            ("Secret's key", token == Some(true)),
            ("Deployment's name", deployment["metadata"]["name"] == CONNECTOR),
            ("selector", deployment["spec"]["selector"]["matchLabels"] == selector),
            ("labels of Pods", template["metadata"]["labels"] == selector),
            ("container", container["name"] == CONNECTOR),
            ("variable", container["env"][0]["valueFrom"]["secretKeyRef"]["key"] == "tunnel-token"),
            (
                "version of the Secret",
                template["metadata"]["annotations"]["strrl.dev/cloudflare-tunnel-token-secret-version"]
                    == secret["metadata"]["resourceVersion"],
            ),
        ];
        let strange = facts.into_iter().filter(|(_, is_so)| !is_so);
        strange.map(|(what, _)| format!("the {what} of the connector is not its own")).collect()
    }
}

/// Byte for byte, but for the quotes that Cloudflare may put around it.
fn is_own_content(record: &Value) -> bool {
    let content = record["content"].as_str().unwrap();
    let content = content.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(content);
    content.replace("\\\"", "\"") == format!(r#"{{"controller":"{CONTROLLER}","tunnel":"{TUNNEL}"}}"#)
}

async fn rest(world: &mut World) {
    world.start();
    world.advance(std::time::Duration::from_secs(180)).await;
    world.settle().await;
    world.crash();
}

/// Zones and tunnel as in the situation and nothing else: kflare makes all of it.
fn empty(situation: &Situation) -> World {
    let options = Options {
        empty: true,
        ingress: Some(situation.template.clone()),
        connector: true,
        ..Options::default()
    };
    let world = World::new(options).unwrap();
    for zone in &situation.zones {
        let id = world.cloudflare.add_zone(harness::world::ACCOUNT_ID, zone, Default::default());
        world.cloudflare.activate_zone(&id);
    }
    situation.manifests(&world, None);
    world
}

fn judge(found: Found, name: &str, sum: &mut Found) {
    sum.hosts += found.hosts;
    sum.ingresses += found.ingresses;
    sum.strange.extend(found.strange.into_iter().map(|what| format!("{name}: {what}")));
}

#[test]
fn the_old_controller_would_know_what_kflare_took_over() {
    let mut sum = Found::default();
    for situation in situations() {
        let (name, template) = (situation.name.clone(), situation.template.clone());
        let found = simulate(async move {
            let mut world = situation.world();
            rest(&mut world).await;
            Left::read(&world, &template)
        });
        judge(found.unwrap(), &name, &mut sum);
    }
    assert!(sum.strange.is_empty(), "{}", sum.strange.join("\n"));
    assert!(sum.hosts > 100 && sum.ingresses > 100, "{} hosts, {} Ingresses", sum.hosts, sum.ingresses);
}

#[test]
fn the_old_controller_would_know_what_kflare_made() {
    let mut sum = Found::default();
    let mut connectors: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for situation in budget::sample(&situations(), SITUATIONS_BUDGET) {
        let (name, template) = (situation.name.clone(), situation.template.clone());
        let found = simulate(async move {
            let mut world = empty(situation);
            rest(&mut world).await;
            (Left::read(&world, &template), Left::connector(&world))
        });
        let (found, strange) = found.unwrap();
        judge(found, &name, &mut sum);
        connectors.insert(name, strange);
    }
    assert!(sum.strange.is_empty(), "{}", sum.strange.join("\n"));
    connectors.retain(|_, strange| !strange.is_empty());
    assert!(connectors.is_empty(), "{connectors:?}");
    let least = if budget::is_lifted() { 100 } else { 10 };
    assert!(sum.hosts > least && sum.ingresses > least, "{} hosts, {} Ingresses", sum.hosts, sum.ingresses);
}
