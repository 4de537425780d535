//! Checks the cluster before the operator starts, and watches for CRDs that were missing then.

use std::time::Duration;

use k8s_openapi::api::core::v1::Namespace;
use kinds::Kind;
use kube::api::ListParams;
use kube::{Api, Client};
use operator::Config;
use operator::watch::missing_crd::is_absent_from_discovery;

use crate::cluster::crds::OutdatedCrd;
use crate::cluster::{self, ClusterError, Installed};

/// The interval between checks for a missing CRD. An upgrade may install it just after the new Pod starts.
const CRD_POLL_INTERVAL: Duration = Duration::from_secs(10);

/// Runs the preflight checks for the enabled controllers. Problems that do not prevent a start are logged as warnings.
/// Removes the kinds that are not installed from `config`.
pub(super) async fn check(
    client: &Client,
    server: &str,
    namespace: &str,
    config: &mut Config,
) -> Result<(), ClusterError> {
    if !config.kinds.is_empty() {
        // The operator borrows the list for as long as it runs. It is leaked once, and again only if a CRD is added.
        let installed = check_crds(client, server, config).await?;
        (config.kinds, config.unlisted) = (installed.kinds.leak(), installed.forbidden);
    }
    if config.ingress.is_some() {
        cluster::check_ingresses(client, server, config).await?;
    }
    for name in config.scope.namespaces.union(&config.settings.secret_namespaces) {
        // The roles allow listing namespaces, but getting only kflare's own.
        let params = ListParams::default().fields(&format!("metadata.name={name}"));
        let api = Api::<Namespace>::all(client.clone());
        let found =
            cluster::timed_request(server, format!("namespace {name}"), api.list_metadata(&params)).await;
        if found.is_ok_and(|found| found.items.is_empty()) {
            tracing::warn!(
                namespace = name,
                "a namespace in --watch-namespaces or --secret-namespaces does not exist"
            );
        }
    }
    cluster::check_namespace(client, server, namespace).await
}

async fn check_crds(client: &Client, server: &str, config: &Config) -> Result<Installed, ClusterError> {
    let installed = cluster::check(client, server, config).await?;
    let Installed { missing, forbidden, .. } = &installed;
    if !forbidden.is_empty() {
        tracing::warn!(
            forbidden = forbidden.iter().map(|kind| kind.plural).collect::<Vec<_>>().join(", "),
            "some kinds may not be listed, so they are not reconciled, and deletions of their parents wait; \
             upgrade the chart, or apply deploy/rbac/manager.yaml"
        );
    }
    if !missing.is_empty() {
        tracing::warn!(
            missing = missing.join(", "),
            "some CRDs are missing, so their kinds are not reconciled; unless you are uninstalling kflare, upgrade the \
             chart, or apply deploy/rbac/manager.yaml and then run `kflare crds | kubectl apply -f -`"
        );
    }
    let outdated = cluster::crds::outdated(client, server).await;
    if outdated.iter().any(OutdatedCrd::is_fatal) {
        return Err(ClusterError::OutdatedCrds(outdated));
    }
    for gap in outdated {
        tracing::warn!(
            older = %gap,
            "a CRD is older than this version of kflare, so the fields that it lacks cannot be set; update it \
             with `kflare crds | kubectl apply -f -`"
        );
    }
    Ok(installed)
}

/// Completes when a kind that was left out at the start can be reconciled.
pub(super) async fn kind_added(client: &Client, server: &str, config: &Config) {
    let running = config.kinds;
    let is_left_out = |kind: &&&Kind| running.iter().all(|other| other.name != kind.name);
    let left_out: Vec<_> = kinds::KINDS.iter().filter(is_left_out).collect();
    if running.is_empty() || left_out.is_empty() {
        return std::future::pending().await;
    }
    loop {
        tokio::time::sleep(CRD_POLL_INTERVAL).await;
        // Discovery comes first, because denied lists would fill the cluster's audit log.
        let absences = left_out.iter().map(|kind| is_absent_from_discovery(client, kind));
        let absences = tokio::time::timeout(CRD_POLL_INTERVAL, futures::future::join_all(absences)).await;
        if !absences.is_ok_and(|absences| absences.contains(&false)) {
            continue;
        }
        if cluster::check(client, server, config)
            .await
            .is_ok_and(|installed| installed.kinds.len() > running.len())
        {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use harness::scenario::simulate;
    use harness::world::{Options, World};
    use tokio::time::timeout;

    use super::*;
    use crate::cluster::optional::tests::{denying_optional_kinds, uninstall_optional_kinds, unscoped};

    #[test]
    fn a_crd_that_is_installed_later_is_noticed_once_it_may_be_listed() {
        simulate(async {
            let world = World::new(Options::default()).unwrap();
            let (client, denied) = (world.ways().0, denying_optional_kinds(&world));
            uninstall_optional_kinds(&world);
            let mut running = unscoped();
            running.kinds = check_crds(&client, "http://x", &running).await.unwrap().kinds.leak();
            let is_noticed = async |client| {
                timeout(CRD_POLL_INTERVAL * 3, kind_added(client, "http://x", &running)).await.is_ok()
            };
            assert!(!is_noticed(&client).await);
            let crds: Vec<_> = kinds::CRDS.iter().map(|crd| serde_json::from_str(crd).unwrap()).collect();
            world.kubernetes.install_crds(&crds).unwrap();
            assert!(!is_noticed(&denied).await);
            assert!(is_noticed(&client).await);
        })
        .unwrap();
    }
}
