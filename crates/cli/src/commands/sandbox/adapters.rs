//! Lets scenarios run `kflare plan` and `kflare status`, which the harness cannot import.

use futures::future::LocalBoxFuture;
use harness::checker::visitors::Verdicts;
use harness::scenario::ObjectName;
use harness::world::{SECRET_NAMESPACE, World};
use jiff::Timestamp;
use kinds::{Key, names};
use operator::{Config, Transport};

use crate::cluster::{Installation, Snapshot};
use crate::commands::plan::simulated;
use crate::diagnosis;
use crate::flags::controllers::Controller;

/// Runs the `plan` step of a scenario.
pub fn for_scenario(
    clients: (kube::Client, Transport, Config),
    now: Timestamp,
    object: &ObjectName,
) -> LocalBoxFuture<'_, anyhow::Result<String>> {
    let key = Key::new(object.namespace.clone(), object.name.clone());
    Box::pin(simulated::around(clients, now, &object.resource.kind, key))
}

/// Returns what `kflare status` says about the hosts of a scenario's cluster.
pub fn verdicts(cluster: &World) -> LocalBoxFuture<'_, anyhow::Result<Verdicts>> {
    Box::pin(async move {
        let (client, _, config) = cluster.ways();
        let mut installation = Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), config);
        installation.controllers.extend(cluster.options().pending.then_some(Controller::Connector));
        let mut snapshot = Snapshot::read(&client, "", installation).await?.with_health(&client, "").await?;
        // In the sandbox, a Pod counts as running. A scenario may instead say that cloudflared cannot start.
        snapshot.is_sandbox = !cluster.options().pending;
        let mut declared = diagnosis::declared(&snapshot);
        declared.surroundings.is_sandbox = true;
        Ok(Verdicts::of_facts(declared.into_facts()))
    })
}
