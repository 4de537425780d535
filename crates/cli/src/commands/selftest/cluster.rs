//! Runs the operator on the in-memory Kubernetes API, with one resource of each kind under test.

use std::time::Duration;

use anyhow::{anyhow, bail};
use cf_api::token::Secret;
use k8s_openapi::ByteString;
use kinds::names::{SECRET_NAME, SECRET_NAMESPACE};
use kinds::table::Scope;
use kinds::{Kind, names};
use operator::queue::RequeueCause;
use operator::{Config, Operator};
use sandbox::clock::Clock;
use sandbox::kubernetes::ApiServer;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::guard::Guard;
use super::outcome::skip_reason;
use crate::manifest::admission::CRDS;

/// The longest wait for the operator. It outlasts the time for which the operator expects reads to lag.
const STEP_TIMEOUT: Duration = Duration::from_secs(90);

/// The interval between checks of a resource, which is short compared with a call to Cloudflare.
const POLL: Duration = Duration::from_millis(50);

/// A step takes two writes at most. Further retries than these would use up the calls of the other kinds.
const STEP_WRITES_MAX: usize = 4;

/// The key that an account reads by default.
const TOKEN_KEY: &str = "CF_API_TOKEN";

pub(super) struct Cluster {
    kubernetes: ApiServer,
    pub(super) operator: Operator,
    guard: Guard,
    /// The name of every resource.
    name: String,
}

impl Cluster {
    pub(super) fn start(guard: Guard, config: Config, name: String) -> anyhow::Result<Self> {
        let kubernetes = ApiServer::new(Clock::starting_at((config.clock)()), 1);
        kubernetes.keep_watches_open();
        kubernetes.forget_owners();
        let namespace =
            json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": SECRET_NAMESPACE } });
        CRDS.install_in(&kubernetes)
            .and_then(|()| kubernetes.apply(namespace))
            .map_err(|status| anyhow!(status.message))?;
        let secret = json!({
            "apiVersion": "v1", "kind": "Secret", "metadata": { "name": SECRET_NAME, "namespace": SECRET_NAMESPACE },
            "stringData": { TOKEN_KEY: String::from_utf8_lossy(guard.secret.expose()) },
        });
        kubernetes.apply(secret).map_err(|_| anyhow!("cannot store the token"))?;
        let operator =
            Operator::start(kube::Client::new(kubernetes.service(), "default"), guard.transport(), config);
        Ok(Self { kubernetes, operator, guard, name })
    }

    /// Applies the kind's resource, and waits until it is Ready. Even an unchanged spec is reconciled.
    pub(super) async fn apply(
        &self,
        kind: &Kind,
        spec: &Value,
        mut annotations: Value,
    ) -> anyhow::Result<()> {
        let calls = self.guard.calls();
        annotations[names::RECONCILE_AT] = calls.to_string().into();
        let metadata = json!({ "name": self.name, "namespace": namespace(kind), "annotations": annotations });
        let manifest = json!({ "apiVersion": names::API_VERSION, "kind": kind.name, "metadata": metadata, "spec": spec });
        self.kubernetes.apply(manifest).map_err(|status| anyhow!(status.message))?;
        self.wait(kind, |it| condition(it, names::READY)["status"] == "True" && self.guard.calls() > calls)
            .await
    }

    pub(super) async fn delete(&self, kind: &Kind) -> anyhow::Result<()> {
        self.kubernetes.delete(kind.name, namespace(kind), &self.name).map_err(|it| anyhow!(it.message))?;
        self.wait(kind, Value::is_null).await
    }

    /// Returns the credential in the Secret of the kind's resource.
    pub(super) fn issued(&self, kind: &Kind) -> Option<Secret> {
        let secret = self.kubernetes.get("Secret", namespace(kind), &self.name)?;
        let value: ByteString = serde_json::from_value(secret["data"][kind.issued?.key].clone()).ok()?;
        Secret::parse(&value.0).ok()
    }

    /// Removes a resource whatever its state, so that the operator stops retrying it.
    pub(super) async fn abandon(&self, kind: &Kind) {
        let (kubernetes, patch) = (&self.kubernetes, json!({ "metadata": { "finalizers": null } }));
        // Both fail if the resource is already gone.
        drop(kubernetes.delete(kind.name, namespace(kind), &self.name));
        drop(kubernetes.patch(kind.name, namespace(kind), &self.name, patch));
        // The operator's own timeouts end this wait.
        while self.operator.activity().running > 0 {
            sleep(POLL).await;
        }
        if kind.issued.is_some() {
            // The next such kind needs the name.
            drop(kubernetes.delete("Secret", namespace(kind), &self.name));
        }
    }

    async fn wait(&self, kind: &Kind, is_done: impl Fn(&Value) -> bool) -> anyhow::Result<()> {
        let (calls, deadline) = (self.guard.calls(), Instant::now() + STEP_TIMEOUT);
        loop {
            sleep(POLL).await;
            let (activity, is_late) = (self.operator.activity(), Instant::now() > deadline);
            let is_busy = activity.ready + activity.running > 0
                || activity.delayed.contains_key(&RequeueCause::HoldOff);
            if is_busy && !is_late {
                continue;
            }
            let resource = self.kubernetes.get(kind.name, namespace(kind), &self.name).unwrap_or_default();
            if is_done(&resource) && !is_busy {
                return Ok(());
            }
            let (ready, exchanges) = (condition(&resource, names::READY), self.guard.since(calls));
            let is_hopeless = condition(&resource, names::STALLED)["status"] == "True"
                || exchanges.iter().filter(|it| it.is_write()).count() > STEP_WRITES_MAX
                || exchanges.last().and_then(|it| skip_reason(kind, it.error.as_ref()?)).is_some()
                || self.guard.lock().refusal.is_some();
            match ready["message"].as_str().filter(|_| ready["status"] != "True") {
                _ if !is_late && !is_hopeless => {}
                Some(message) => bail!("{message}"),
                None => bail!("the operator did not finish in time"),
            }
        }
    }
}

fn namespace(kind: &Kind) -> Option<&'static str> {
    (kind.scope == Scope::Namespaced).then_some("default")
}

/// Returns a condition of the resource's current generation, or null.
fn condition<'r>(resource: &'r Value, name: &str) -> &'r Value {
    let mut all = resource["status"]["conditions"].as_array().into_iter().flatten();
    all.find(|it| it["type"] == name && it["observedGeneration"] == resource["metadata"]["generation"])
        .unwrap_or(&Value::Null)
}
