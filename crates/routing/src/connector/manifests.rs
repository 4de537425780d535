//! Builds the manifests of a cloudflared connector: its Secret, Deployment and PodDisruptionBudget.
//!
//! kflare manages exactly the fields in these manifests and leaves all others alone.

use kinds::names::{self, connector as key};
use serde_json::{Map, Value, json};

use super::customization::Customization;
use super::decide::name_of;
use super::image::has_moving_tag;
use super::live::{TokenHash, hex, is_lagging};
use super::revision::{Revision, keeps_pods, rollout};
use super::settings::{ConnectorSettings, Layout, Replicas};
use super::subset::is_empty;
use super::template::{fill, image, template};

/// How long a new Pod must be ready before an old one is terminated. Without a probe, cloudflared is ready immediately
/// but takes a few seconds to connect.
const READY_SECONDS: u32 = 10;

/// The Kubernetes default for `maxSurge`. It is set explicitly because kflare sets `maxUnavailable` to 0, and the API
/// server would reject the Deployment if another manager had also set `maxSurge` to 0.
const SURGE: &str = "25%";

/// Deployment values that depend on the live objects instead of the settings alone.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Preserved {
    /// The hash of the token that the Pods use.
    pub(super) token: TokenHash,
    /// The value of the Pod template's token version annotation.
    pub(super) version: String,
    /// The live replica count, if it must be applied again although the count is managed externally.
    pub(super) replicas: Option<u64>,
}

/// Builds the Secret, without the token.
pub(super) fn secret(layout: &Layout) -> Value {
    let mut object = json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": metadata(layout, &layout.secret, [(layout.proof.0, layout.proof.1.as_str())]),
        "type": "Opaque",
    });
    add_applied_hash(&mut object);
    object
}

/// Builds the Deployment. The Pod template gets the current defaults unless they alone would restart the live Pods.
pub(super) fn deployment(
    settings: &ConnectorSettings,
    layout: &Layout,
    live: Option<&Value>,
    carried: &Preserved,
) -> Value {
    let revision = live.map_or(Revision::Current, |live| revision(settings, layout, live, carried));
    let file_hash = settings.customization.as_ref().map(Customization::hash);
    let mut object = deployment_of(settings, layout, live, carried, revision, file_hash);
    if revision < Revision::Current
        && let Some(rollout) = live.and_then(rollout)
    {
        object["metadata"]["annotations"][names::KEPT_ROLLOUT] = json!(rollout);
    }
    if settings.is_lagging.unwrap_or(live.is_some_and(is_lagging)) {
        object["metadata"]["annotations"][names::CONFIGURATION_APPLIED] = json!("false");
    }
    object
}

/// Returns the revision of the live Pods if they can keep running, and otherwise the current one.
fn revision(settings: &ConnectorSettings, layout: &Layout, live: &Value, carried: &Preserved) -> Revision {
    let revision = Revision::of(live);
    // With a moving tag, any new Pod may get a cloudflared that normalizes paths by default.
    let is_urgent = settings.serves_routes && has_moving_tag(image(settings, layout, Some(live)));
    if revision == Revision::Current || is_urgent {
        return Revision::Current;
    }
    // A new chart can write another file for the same Pods. With the live hash, the manifest then equals the one that was
    // last applied, which shows that the remaining differences come from admission policies.
    let file_hash = live["metadata"]["annotations"][key::CUSTOMIZATION_HASH].as_str();
    let built = deployment_of(settings, layout, Some(live), carried, revision, file_hash);
    if keeps_pods(&built, live, layout.container) { revision } else { Revision::Current }
}

fn deployment_of(
    settings: &ConnectorSettings,
    layout: &Layout,
    live: Option<&Value>,
    carried: &Preserved,
    revision: Revision,
    file_hash: Option<&str>,
) -> Value {
    let name = live.and_then(name_of).unwrap_or(&layout.deployment);
    let labels = layout.selector.as_object().into_iter().flatten();
    let labels = labels.filter_map(|(name, value)| Some((name.as_str(), value.as_str()?)));
    let image = image(settings, layout, live);
    let template = template(settings, layout, live, revision);
    let mut object = json!({
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": metadata(layout, name, labels),
        "spec": {
            "minReadySeconds": READY_SECONDS,
            "selector": { "matchLabels": layout.selector },
            "strategy": strategy(settings, &template, live),
            "template": template,
        },
    });
    if let Some(hash) = file_hash {
        object["metadata"]["annotations"][key::CUSTOMIZATION_HASH] = json!(hash);
    }
    if let Replicas::Fixed(count) = settings.replicas {
        object["spec"]["replicas"] = json!(count);
    }
    add_applied_hash(&mut object);
    object["metadata"]["annotations"][names::CONNECTOR_IMAGE] = json!(image);
    object["metadata"]["annotations"][names::TOKEN_HASH] = json!(carried.token.to_string());
    object["spec"]["template"]["metadata"]["annotations"][key::TOKEN_VERSION] = json!(carried.version);
    if let Some(replicas) = carried.replicas {
        object["spec"]["replicas"] = json!(replicas);
    }
    object
}

/// Builds the PodDisruptionBudget. It allows one Pod to be evicted at a time, and unhealthy Pods at any time, so that
/// neither a single replica nor a broken Pod blocks a node drain.
pub(super) fn budget(layout: &Layout) -> Value {
    let mut object = json!({
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": metadata(layout, &layout.deployment, [(layout.proof.0, layout.proof.1.as_str())]),
        "spec": {
            "maxUnavailable": 1,
            "selector": { "matchLabels": layout.selector },
            "unhealthyPodEvictionPolicy": "AlwaysAllow",
        },
    });
    add_applied_hash(&mut object);
    object
}

fn metadata<'a>(layout: &Layout, name: &str, labels: impl IntoIterator<Item = (&'a str, &'a str)>) -> Value {
    let labels: Map<String, Value> =
        labels.into_iter().map(|(name, value)| (name.to_owned(), json!(value))).collect();
    let mut metadata =
        json!({ "name": name, "namespace": layout.namespace, "labels": labels, "annotations": {} });
    if !layout.owners.is_empty() {
        metadata["ownerReferences"] = json!(layout.owners);
    }
    metadata
}

/// Returns the rollout strategy: that of the customization file, completed with defaults.
///
/// An old Pod normally stays until its replacement is available. Under required anti-affinity the replacement may fit
/// on no node until an old Pod is gone.
fn strategy(settings: &ConnectorSettings, template: &Value, live: Option<&Value>) -> Value {
    let given = settings.customization.as_ref().and_then(Customization::strategy);
    let mut strategy = given.cloned().unwrap_or_default();
    fill(&mut strategy, &json!({ "type": "RollingUpdate" }));
    if strategy["type"] == "RollingUpdate" {
        let excludes_pods = |template: &Value| {
            let anti_affinity = &template["spec"]["affinity"]["podAntiAffinity"];
            !is_empty(&anti_affinity["requiredDuringSchedulingIgnoredDuringExecution"])
        };
        let surge = &strategy["rollingUpdate"]["maxSurge"];
        let needs_room = surge == 0
            || surge == "0%"
            || excludes_pods(template)
            || live.is_some_and(|live| excludes_pods(&live["spec"]["template"]));
        let defaults = json!({ "maxSurge": SURGE, "maxUnavailable": u8::from(needs_room) });
        fill(&mut strategy["rollingUpdate"], &defaults);
    }
    strategy
}

/// Stores a hash of the manifest in the applied-hash annotation. Call this before adding [`Preserved`] values, which
/// must not affect the hash.
fn add_applied_hash(object: &mut Value) {
    let hash = hex(object.to_string().as_bytes());
    object["metadata"]["annotations"][names::APPLIED_HASH] = json!(hash);
}
