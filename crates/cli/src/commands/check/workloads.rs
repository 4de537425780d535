//! Checks that the Pods of the operator and of cloudflared run, and says why they do not.

use k8s_openapi::api::core::v1::Pod;
use kinds::json::as_text;
use kinds::{Key, names};
use kube::Api;
use kube::api::ListParams;
use routing::connector;
use serde_json::{Value, json};
use trace::DEPLOYMENT;

use super::Check;
use super::report::{Report, Verdict};
use crate::cluster::{Installation, timed_request};
use crate::flags::Controller;
use crate::output::shell::quoted;

/// The last lines of a container's output that explain its exit. kflare prints an error and then its fix.
const EXIT_LINES_SHOWN: usize = 2;

impl Check {
    pub(super) async fn operator_pods(&self, report: &mut Report) {
        let Installation { deployment, summary, is_elsewhere, .. } = self.operator();
        match deployment {
            Some(deployment) => {
                self.pods(report, "Operator", &json!(deployment), self.operator().is_simulated()).await
            }
            None => report.add(
                if *is_elsewhere { Verdict::Warning } else { Verdict::Skipped },
                "Operator",
                format!("{summary}, and its Pods and roles are not checked"),
            ),
        }
    }

    pub(super) async fn connectors(&self, report: &mut Report) {
        self.was_read(report, "cloudflared", &[DEPLOYMENT]);
        for deployment in &self.snapshot.deployments {
            let labels = &deployment["metadata"]["labels"];
            if [names::TUNNEL_LABEL, names::connector::CONNECTOR_LABEL]
                .iter()
                .any(|it| labels[it].is_string())
            {
                self.pods(report, "cloudflared", deployment, self.snapshot.is_sandbox).await;
                self.connector_settings(report, deployment);
            }
        }
        let Installation { controllers, config, .. } = self.operator();
        if controllers.contains(&Controller::Ingress)
            && !controllers.contains(&Controller::Connector)
            && !config.settings.observes_only
        {
            report.add(Verdict::Skipped, "cloudflared", connector::unmanaged_warning());
        }
    }

    fn connector_settings(&self, report: &mut Report, deployment: &Value) {
        let metadata = &deployment["metadata"];
        let key = Key::new(as_text(&metadata["namespace"]), as_text(&metadata["name"]));
        let mut warnings = self.snapshot.connector_warnings(deployment);
        warnings.extend(connector::maintenance_warnings(deployment, (self.operator().config.clock)()));
        for warning in warnings {
            report.add(Verdict::Warning, "cloudflared", format!("Deployment {key}: {warning}"));
        }
    }

    /// A simulated Pod stays Pending, and counts as soon as it exists.
    async fn pods(&self, report: &mut Report, subject: &str, object: &Value, is_simulated: bool) {
        let key = Key::new(as_text(&object["metadata"]["namespace"]), as_text(&object["metadata"]["name"]));
        let count = |name: &str| object["status"][name].as_u64().unwrap_or_default();
        let (wanted, available) =
            (&object["spec"]["replicas"], count(if is_simulated { "replicas" } else { "availableReplicas" }));
        let state = format!("Deployment {key} has {available} of {wanted} Pods available");
        // During a stuck rollout, the old Pods are all available.
        if available > 0 && (is_simulated || count("unavailableReplicas") == 0) {
            return report.add(Verdict::Passed, subject, state);
        }
        let labels = object["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
        let labels =
            Vec::from_iter(labels.map(|(name, value)| format!("{name}={}", as_text(value)))).join(",");
        let (api, params) = (
            Api::<Pod>::namespaced(self.client.clone(), &key.namespace),
            ListParams::default().labels(&labels),
        );
        let pods = timed_request(&self.server, "pods".to_owned(), api.list(&params)).await;
        let cause = (*wanted == 0).then(|| how_to_scale_up(object).to_owned());
        let cause = cause.or_else(|| condition(object, "ReplicaFailure", "True"));
        let cause = cause.or_else(|| pods.into_iter().flatten().find_map(|pod| pod_problem(&json!(pod))));
        let cause = cause.unwrap_or_else(|| {
            format!("see `kubectl -n {} describe pod -l {}`", quoted(&key.namespace), quoted(&labels))
        });
        report.add(
            if available == 0 { Verdict::Failed } else { Verdict::Warning },
            subject,
            format!("{state}; {cause}"),
        );
    }
}

/// kflare would undo a `kubectl scale` of a cloudflared, so this names the setting.
fn how_to_scale_up(deployment: &Value) -> &'static str {
    let labels = &deployment["metadata"]["labels"];
    if labels[names::TUNNEL_LABEL].is_string() || labels[names::connector::CONNECTOR_LABEL].is_string() {
        "raise the chart's cloudflared.replicaCount (--cloudflared-replica-count), or scale it up if that is external"
    } else {
        "scale it up, or raise the chart's replicaCount"
    }
}

fn condition(object: &Value, name: &str, status: &str) -> Option<String> {
    let found = object["status"]["conditions"]
        .as_array()?
        .iter()
        .find(|it| it["type"] == name && it["status"] == status)?;
    Some(format!("{}: {}", as_text(&found["reason"]), as_text(&found["message"])))
}

pub(super) fn pod_problem(pod: &Value) -> Option<String> {
    let containers = ["initContainerStatuses", "containerStatuses"].map(|it| pod["status"][it].as_array());
    let stopped =
        containers.into_iter().flatten().flatten().filter(|it| it["ready"] != true).find_map(|it| {
            let state = ["/state/terminated", "/lastState/terminated", "/state/waiting"]
                .iter()
                .find_map(|at| it.pointer(at))?;
            let lines = Vec::from_iter(as_text(&state["message"]).lines().map(str::trim));
            let last = lines[lines.len().saturating_sub(EXIT_LINES_SHOWN)..].join(" ");
            Some(format!("{}{}{last}", as_text(&state["reason"]), if last.is_empty() { "" } else { ": " }))
        });
    let cause = condition(pod, "PodScheduled", "False").or(stopped)?;
    Some(format!("Pod {}: {cause}", as_text(&pod["metadata"]["name"])))
}
