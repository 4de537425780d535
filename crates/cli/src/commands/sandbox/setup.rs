//! Applies the user's manifests to a new sandbox.

use anyhow::anyhow;
use harness::world::{World, gateway};
use kinds::json::as_text;
use kinds::listing::abridged;
use operator::config::RegistryConfig;
use sandbox::cloudflare::Plan;
use sandbox::kubernetes::ApiServer;
use serde_json::json;

use super::stand_ins::StandIns;
use super::{copied, registration, unread};
use crate::manifest::left_out::UnservedRoutes;
use crate::manifest::usage::Usage;
use crate::manifest::{self, Manifest, ValidationError, skipped, validation};
use crate::output::progress::Progress;

/// The most validation errors to print. More would scroll the first one off the screen.
const ERRORS_SHOWN: usize = 10;

/// It has its own directory, so that the other samples can be applied to a cluster without Gateway API.
const GATEWAY_SAMPLE: &str = include_str!("../../../../../deploy/samples/gateway/gateway.yaml");

/// What the samples lack for each of their hosts to work. An object in it replaces the sample of the same name.
const DEMO: &str = include_str!("demo.yaml");

/// Returns the samples and, for the demo, what completes them. The stand-in CRDs are applied like a manifest, so
/// that kubectl can replace them without a conflict.
pub(super) fn samples(is_demo: bool) -> anyhow::Result<Vec<Manifest>> {
    let mut manifests = manifest::samples()?;
    if is_demo {
        manifests.extend(manifest::parse("gateway-crds.yaml", gateway::CRDS_YAML)?);
        manifests.extend(manifest::parse("gateway.yaml", GATEWAY_SAMPLE)?);
        let additions = manifest::parse("demo.yaml", DEMO)?;
        manifests.retain(|sample| additions.iter().all(|addition| addition.title() != sample.title()));
        manifests.extend(additions);
    }
    Ok(manifests)
}

/// Registers the manifests' accounts in the simulated Cloudflare and applies the manifests. Returns notes about them.
pub(super) fn load(
    world: &World,
    manifests: &mut Vec<Manifest>,
    (plan, has_operator): (Plan, bool),
    progress: &Progress,
) -> anyhow::Result<Vec<String>> {
    let ours = manifests.iter().filter(|manifest| validation::is_ours(manifest));
    let mut notes: Vec<String> = ours.flat_map(Manifest::notes).collect();
    notes.extend(unread::replace(manifests)?);
    notes.extend(copied::reset(manifests));
    // An operator that the user starts has its own flags in place of the chart's.
    let stand_ins = if has_operator { StandIns::of(manifests)? } else { StandIns::default() };
    notes.extend(stand_ins.notes());
    manifests.splice(..0, stand_ins.manifests);
    registration::register(&world.cloudflare, manifests, plan);
    for zone in &stand_ins.zones {
        world.cloudflare.activate_zone(&world.cloudflare.add_zone(&stand_ins.account, zone, plan));
    }
    registration::replace_placeholder(manifests);
    notes.extend(apply(world, manifests, progress)?);
    if has_operator {
        notes.extend(unserved_routes(manifests).notes());
    }
    assign_addresses(world);
    Ok(notes)
}

fn unserved_routes(manifests: &[Manifest]) -> UnservedRoutes {
    let (usage, mut routes) = (Usage::without_cluster(manifests), UnservedRoutes::default());
    for manifest in manifests {
        if let Some(why) = usage.unserved(manifest) {
            routes.add(manifest.title(), why);
        }
    }
    routes
}

/// Does what a load balancer's controller would, so that the records of a Service have content.
fn assign_addresses(world: &World) {
    let services = world.kubernetes.list("Service").into_iter();
    let waiting = services.filter(|it| {
        it["spec"]["type"] == "LoadBalancer" && it.pointer("/status/loadBalancer/ingress/0").is_none()
    });
    for (service, number) in waiting.zip((1..=u8::MAX).cycle()) {
        let ingress =
            json!([{ "ip": format!("198.51.100.{number}") }, { "ip": format!("2001:db8:1::{number}") }]);
        let (namespace, name) =
            (service["metadata"]["namespace"].as_str(), as_text(&service["metadata"]["name"]));
        let patch = json!({ "status": { "loadBalancer": { "ingress": ingress } } });
        // The Service has just been listed, so it exists.
        let _ = world.kubernetes.patch_status("Service", namespace, name, patch);
    }
}

/// Returns a Deployment from which the commands read the settings of the demo's operator. It runs no Pod.
pub(super) fn demo_operator(registry: &RegistryConfig) -> anyhow::Result<Vec<Manifest>> {
    let text = include_str!("demo-operator.yaml");
    let text = text.replace("$OWNER", &registry.owner).replace("$ZONE", &registry.zone);
    Ok(manifest::parse("demo-operator.yaml", &text)?)
}

/// Applies namespaces first, then the other manifests in order. Returns notes about those that are skipped. The error
/// lists the rejected manifests that kflare needs.
pub(super) fn apply(
    world: &World,
    manifests: &[Manifest],
    progress: &Progress,
) -> anyhow::Result<Vec<String>> {
    let (mut errors, mut unknown, mut notes) = (Vec::new(), Vec::new(), Vec::new());
    let usage = Usage::without_cluster(manifests);
    let (namespaces, others): (Vec<_>, Vec<_>) =
        manifests.iter().partition(|manifest| manifest.object["kind"] == "Namespace");
    for (done, manifest) in namespaces.into_iter().chain(others).enumerate() {
        progress.set_message(|| format!("applying manifests: {done} of {}", manifests.len()));
        if let Some(namespace) = manifest.object["metadata"]["namespace"].as_str() {
            create_namespace(world, namespace);
        }
        let is_unrelated = || {
            !validation::looks_like_kflare_resource(manifest)
                && validation::misspelled_builtin(manifest).is_none()
        };
        match manifest::apply::of_any_size(
            &world.kubernetes,
            manifest.object.clone(),
            ApiServer::apply_strictly,
        ) {
            Ok(_) => {}
            Err(status) if validation::is_unserved(&status) && is_unrelated() => {
                unknown.push(skipped::title(manifest))
            }
            Err(status) if !usage.needs(manifest) => {
                notes.push(skipped::rejected_note(manifest, &ValidationError::read(manifest, &status)));
            }
            Err(status) => {
                errors.extend(ValidationError::read(manifest, &status).to_string().lines().map(str::to_owned))
            }
        }
    }
    notes.extend(skipped::note(&unknown));
    if errors.is_empty() { Ok(notes) } else { Err(anyhow!(abridged(errors.iter(), ERRORS_SHOWN, "\n"))) }
}

/// Creates a missing namespace, since manifests often assume that theirs exists.
pub(super) fn create_namespace(world: &World, name: &str) {
    if world.kubernetes.get("Namespace", None, name).is_none() {
        let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } });
        // An invalid name is reported for the manifest that uses it, with its file and line.
        let _ = world.kubernetes.apply(namespace);
    }
}
