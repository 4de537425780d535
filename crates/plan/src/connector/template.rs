//! Builds the Pod template of a cloudflared connector.
//!
//! Any change to a template restarts the Pods. A connector that STRRL's ingress controller or an earlier kflare created
//! therefore keeps its [`Revision`] until its Pods must be replaced for another reason.

use kinds::json::as_items;
use kinds::names::{self, connector as key};
use serde_json::{Value, json};

use super::customization::{add_missing, container_fields, pod_fields};
use super::managers::{drift, is_only_ours, was_migrated};
use super::settings::{Layout, Settings};
use super::subset::is_empty;

/// The user of Cloudflare's image. Older images name it, and the kubelet can only verify that a number is not root.
const USER: u32 = 65_532;

/// The set of defaults that a template has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Revision {
    /// No security settings, and no probes for the default tunnel.
    Original,
    /// Passes Pod Security `restricted`, mounts no ServiceAccount token and has probes.
    Restricted,
}

/// Returns the image to run: the configured one, else the one that the connector has, else the default.
///
/// The annotation is preferred to the container, whose image a user may have edited or an admission policy rewritten.
pub(super) fn image<'a>(settings: &'a Settings, layout: &Layout, live: Option<&'a Value>) -> &'a str {
    let kept = live.and_then(|live| {
        let recorded =
            live["metadata"]["annotations"][names::CONNECTOR_IMAGE].as_str().filter(|_| !was_migrated(live));
        recorded.or_else(|| container_of(live, layout)["image"].as_str())
    });
    settings.image.as_deref().or(kept).unwrap_or(key::DEFAULT_IMAGE)
}

/// Returns whether applying `original`, a Deployment of [`Revision::Original`], leaves the Pods of `live` running.
/// There are none to keep if the API server rejects them all, as Pod Security does with that revision.
pub(super) fn keeps_pods(original: &Value, live: &Value, layout: &Layout) -> bool {
    const POD: [&str; 3] = ["spec", "template", "spec"];
    let is_removed = |parent: &[&str], field: &str, built: &Value, there: &Value| {
        built[field].is_null() && !is_empty(&there[field]) && is_only_ours(live, &[parent, &[field]].concat())
    };
    let (pod, live_pod) = (&original["spec"]["template"]["spec"], &live["spec"]["template"]["spec"]);
    let path = [&POD[..], &["containers", layout.container]].concat();
    let (container, live_container) = (container_of(original, layout), container_of(live, layout));
    let mut conditions = as_items(&live["status"]["conditions"]).iter();
    let is_rejected = is_empty(&live["status"]["replicas"])
        && conditions.any(|condition| condition["type"] == "ReplicaFailure" && condition["status"] == "True");
    live["spec"]["template"]["metadata"]["annotations"][names::TEMPLATE_REVISION].is_null()
        && !is_rejected
        && !drift(original, live).iter().any(|difference| difference.path.starts_with("spec.template"))
        && !pod_fields().any(|field| is_removed(&POD, field, pod, live_pod))
        && !container_fields().any(|field| is_removed(&path, field, container, live_container))
}

fn container_of<'d>(deployment: &'d Value, layout: &Layout) -> &'d Value {
    let mut containers = as_items(&deployment["spec"]["template"]["spec"]["containers"]).iter();
    containers.find(|container| container["name"] == layout.container).unwrap_or(&Value::Null)
}

/// Builds the template, without the token version.
pub(super) fn template(settings: &Settings, layout: &Layout, image: &str, revision: Revision) -> Value {
    let mut template = json!({
        "metadata": { "labels": layout.selector, "annotations": {} },
        "spec": { "restartPolicy": "Always", "containers": [container(settings, layout, image)] },
    });
    if let Some(name) = layout.template_name {
        template["metadata"]["name"] = json!(name);
    }
    if !layout.plain || revision == Revision::Restricted {
        add_probes(&mut template["spec"]["containers"][0]);
    }
    if !layout.plain {
        template["spec"]["topologySpreadConstraints"] = json!([{
            "maxSkew": 1,
            "topologyKey": "kubernetes.io/hostname",
            "whenUnsatisfiable": "ScheduleAnyway",
            "labelSelector": { "matchLabels": layout.selector },
        }]);
    }
    if let Some(customization) = &settings.customization {
        customization.write(&mut template);
    }
    if revision == Revision::Restricted {
        template["metadata"]["annotations"][names::TEMPLATE_REVISION] = json!("2");
        restrict(&mut template["spec"]);
    }
    template
}

/// Drops the probes for which another client has set a different handler, because the API server rejects a probe
/// with two handlers and with it the whole apply.
pub(super) fn yield_probes(template: &mut Value, live: &Value, layout: &Layout) {
    let Some(container) = template["spec"]["containers"][0].as_object_mut() else { return };
    container.retain(|field, built| {
        let is_foreign = |handler: &&str| {
            let path = ["spec", "template", "spec", "containers", layout.container, field, handler];
            container_of(live, layout)[field][handler].is_object()
                && built[handler].is_null()
                && !is_only_ours(live, &path)
        };
        !["exec", "grpc", "tcpSocket"].iter().any(is_foreign)
    });
}

fn container(settings: &Settings, layout: &Layout, image: &str) -> Value {
    let mut command = vec!["cloudflared", "--protocol", &settings.protocol, "--no-autoupdate", "tunnel"];
    command.extend(settings.extra_args.iter().map(String::as_str));
    let metrics = format!("0.0.0.0:{}", key::METRICS_PORT);
    command.extend(["--metrics", &metrics, "run"]);
    json!({
        "name": layout.container,
        "image": image,
        "imagePullPolicy": settings.pull_policy,
        "command": command,
        "env": [{
            "name": key::TOKEN_VARIABLE,
            "valueFrom": { "secretKeyRef": { "name": layout.secret, "key": key::TOKEN_KEY } },
        }],
    })
}

/// Makes a Pod ready only while it is connected, and restarts it after a minute without a connection.
fn add_probes(container: &mut Value) {
    let probe = |seconds: u32, failures: u32| {
        json!({
            "httpGet": { "path": key::READY_PATH, "port": key::METRICS_PORT },
            "periodSeconds": seconds,
            "failureThreshold": failures,
        })
    };
    container["readinessProbe"] = probe(10, 3);
    container["livenessProbe"] = probe(10, 6);
    container["startupProbe"] = probe(2, 60);
}

/// Adds the settings of Pod Security `restricted` that the customization file does not set.
fn restrict(pod: &mut Value) {
    pod["automountServiceAccountToken"] = json!(false);
    let contexts = [&pod["securityContext"], &pod["containers"][0]["securityContext"]];
    // The defaults would contradict these, and the API server or the kubelet would reject the Pod.
    let is_privileged = |context: &&Value| {
        let mut added = as_items(&context["capabilities"]["add"]).iter();
        context["runAsUser"] == 0
            || context["runAsNonRoot"] == false
            || context["privileged"] == true
            || added.any(|name| name == "SYS_ADMIN" || name == "CAP_SYS_ADMIN")
    };
    if contexts.iter().any(is_privileged) {
        return;
    }
    let mut defaults = json!({ "runAsNonRoot": true, "seccompProfile": { "type": "RuntimeDefault" } });
    // Setting only `runAsNonRoot` leaves the user to the image or the platform, as OpenShift requires.
    if contexts.iter().all(|context| context["runAsUser"].is_null() && context["runAsNonRoot"].is_null()) {
        defaults["runAsUser"] = json!(USER);
    }
    fill(&mut pod["securityContext"], &defaults);
    let context = &mut pod["containers"][0]["securityContext"];
    fill(context, &json!({ "allowPrivilegeEscalation": false }));
    fill(&mut context["capabilities"], &json!({ "drop": ["ALL"] }));
}

/// Adds the fields of `defaults` that `target` lacks.
pub(super) fn fill(target: &mut Value, defaults: &Value) {
    if target.is_null() {
        *target = json!({});
    }
    add_missing(target, defaults);
}
