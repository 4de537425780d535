//! Builds the Pod template of a cloudflared connector.

use kinds::json::as_items;
use kinds::names::{self, connector as key};
use model::limits::{CLOUDFLARED_GRACE_SECONDS_MAX, CLOUDFLARED_START_SECONDS_MAX};
use serde_json::{Value, json};

use super::arguments::Invocation;
use super::customization::add_missing;
use super::live::container_of;
use super::managers::{is_only_ours, was_migrated};
use super::revision::{Revision, owns_container_field};
use super::settings::{ConnectorSettings, Layout};

/// The user of Cloudflare's image. Older images name it, and the kubelet can only verify that a number is not root.
const USER: u32 = 65_532;

/// The default grace period of both cloudflared and a Pod, in seconds.
const DEFAULT_GRACE_SECONDS: u64 = 30;

/// The time that the startup probe allows in the revisions before [`Revision::Current`], in seconds.
const EARLIER_START_SECONDS: u32 = 120;

/// Returns the image to run: the configured one, else the one that the connector has, else the default.
///
/// The annotation is preferred to the container, whose image a user may have edited or an admission policy rewritten.
pub(super) fn image<'a>(
    settings: &'a ConnectorSettings,
    layout: &Layout,
    live: Option<&'a Value>,
) -> &'a str {
    let kept = live.and_then(|live| {
        let recorded =
            live["metadata"]["annotations"][names::CONNECTOR_IMAGE].as_str().filter(|_| !was_migrated(live));
        recorded.or_else(|| container_of(live, layout.container)["image"].as_str())
    });
    settings.image.as_deref().or(kept).unwrap_or(key::DEFAULT_IMAGE)
}

/// Builds the template, without the token version.
pub(super) fn template(
    settings: &ConnectorSettings,
    layout: &Layout,
    live: Option<&Value>,
    revision: Revision,
) -> Value {
    let container = container(settings, layout, image(settings, layout, live));
    let mut template = json!({
        "metadata": { "labels": layout.selector, "annotations": {} },
        "spec": { "restartPolicy": "Always", "containers": [container] },
    });
    if let Some(name) = layout.template_name {
        template["metadata"]["name"] = json!(name);
    }
    for (field, probe) in probes(revision) {
        // The chart of an earlier release may have set the same probe in the customization file.
        let is_kept = live.is_some_and(|live| owns_container_field(live, layout.container, field));
        if !layout.plain || revision > Revision::Original || is_kept {
            template["spec"]["containers"][0][field] = probe;
        }
    }
    if !layout.plain || revision == Revision::Current {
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
    if let Some(annotation) = revision.annotation() {
        template["metadata"]["annotations"][names::TEMPLATE_REVISION] = json!(annotation);
    }
    let pod = &mut template["spec"];
    if revision >= Revision::Restricted {
        restrict(pod);
    }
    if revision == Revision::Current {
        isolate_from_cluster_names(pod);
        align_grace_periods(pod, &settings.extra_args);
        if settings.serves_routes {
            add_named(&mut pod["containers"][0]["env"], key::RAW_PATHS_VARIABLE, "true");
        }
    }
    if let Some(live) = live {
        yield_probes(&mut template, live, layout);
    }
    template
}

/// Drops the probes for which another client has set a different handler, because the API server rejects a probe
/// with two handlers and with it the whole apply.
fn yield_probes(template: &mut Value, live: &Value, layout: &Layout) {
    let Some(container) = template["spec"]["containers"][0].as_object_mut() else { return };
    container.retain(|field, built| {
        let is_foreign = |handler: &&str| {
            let path = ["spec", "template", "spec", "containers", layout.container, field, handler];
            container_of(live, layout.container)[field][handler].is_object()
                && built[handler].is_null()
                && !is_only_ours(live, &path)
        };
        !["exec", "grpc", "tcpSocket"].iter().any(is_foreign)
    });
}

fn container(settings: &ConnectorSettings, layout: &Layout, image: &str) -> Value {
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
            "valueFrom": { "secretKeyRef": { "name": layout.secret, "key": layout.token_key } },
        }],
    })
}

/// Returns the probes that make a Pod ready only while it is connected, and restart it after a minute without a
/// connection.
fn probes(revision: Revision) -> [(&'static str, Value); 3] {
    let probe = |period: u32, seconds: u32| {
        json!({
            "httpGet": { "path": key::READY_PATH, "port": key::METRICS_PORT },
            "periodSeconds": period,
            "failureThreshold": seconds / period,
        })
    };
    let start =
        if revision == Revision::Current { CLOUDFLARED_START_SECONDS_MAX } else { EARLIER_START_SECONDS };
    [("readinessProbe", probe(10, 30)), ("livenessProbe", probe(10, 60)), ("startupProbe", probe(2, start))]
}

/// Keeps unrelated names in the cluster and on the node from affecting cloudflared.
fn isolate_from_cluster_names(pod: &mut Value) {
    // A Service named `tunnel-proxy` would set TUNNEL_PROXY_PORT, which cloudflared reads and cannot parse.
    pod["enableServiceLinks"] = json!(false);
    // With the default of 5, a Service's full name is first tried in each search domain, where a wildcard may answer.
    add_named(&mut pod["dnsConfig"]["options"], "ndots", "2");
}

/// Derives the grace period of the Pod from that of cloudflared, or the reverse. The shorter of the two ends requests.
fn align_grace_periods(pod: &mut Value, arguments: &[String]) {
    let invocation = Invocation { arguments, env: as_items(&pod["containers"][0]["env"]) };
    // The operator does not start with an invalid value.
    let of_cloudflared = invocation.grace_seconds().unwrap_or_default();
    match (of_cloudflared, pod["terminationGracePeriodSeconds"].as_u64()) {
        (Some(seconds), None) if seconds > DEFAULT_GRACE_SECONDS => {
            pod["terminationGracePeriodSeconds"] = json!(seconds);
        }
        (None, Some(seconds)) => {
            let period = format!("{}s", seconds.min(CLOUDFLARED_GRACE_SECONDS_MAX));
            add_named(&mut pod["containers"][0]["env"], key::GRACE_PERIOD_VARIABLE, &period);
        }
        _ => {}
    }
}

/// Adds an entry to a list of names and values, unless the customization file has set that name.
fn add_named(list: &mut Value, name: &str, value: &str) {
    let mut entries = as_items(list).to_vec();
    if entries.iter().all(|entry| entry["name"] != name) {
        entries.push(json!({ "name": name, "value": value }));
    }
    *list = Value::Array(entries);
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
