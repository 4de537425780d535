//! Checks the cluster before the operator starts, and waits while its CRDs or roles are outdated.

use std::time::Duration;

use k8s_openapi::api::core::v1::Namespace;
use kube::api::{ApiResource, GroupVersionKind, ListParams};
use kube::{Api, Client};
use operator::Config;
use operator::cache::object::Object;

use crate::cluster::{self, ClusterError, UPGRADE, crds};

/// The interval between checks while the operator waits. An upgrade may apply a CRD just after the new Pod starts.
const POLL_INTERVAL: Duration = Duration::from_secs(10);

/// Runs the preflight checks for the enabled controllers. Problems that do not prevent a start are logged as warnings.
pub(super) async fn check(
    client: &Client,
    server: &str,
    namespace: &str,
    config: &Config,
) -> Result<(), ClusterError> {
    if !config.kinds.is_empty() {
        wait_for_crds_and_roles(client, server, config).await?;
    }
    if config.routing.is_some() {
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

async fn wait_for_crds_and_roles(client: &Client, server: &str, config: &Config) -> Result<(), ClusterError> {
    loop {
        match check_crds_and_roles(client, server, config).await {
            Err(error @ (ClusterError::OutdatedCrds(_) | ClusterError::Forbidden { .. })) => {
                tracing::error!("waiting, and reconciling nothing: {error}; {UPGRADE}");
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            result => return result,
        }
    }
}

async fn check_crds_and_roles(client: &Client, server: &str, config: &Config) -> Result<(), ClusterError> {
    let missing = cluster::check(client, server, config).await?;
    let outdated = crds::outdated(client, server).await;
    if !outdated.is_empty() {
        return Err(ClusterError::OutdatedCrds(outdated));
    }
    if !config.settings.skips_deletion_guards {
        // One rule grants `get` on all of kflare's CRDs, so one read tests it.
        let kind = GroupVersionKind::gvk("apiextensions.k8s.io", "v1", "CustomResourceDefinition");
        let api: Api<Object> = Api::all_with(client.clone(), &ApiResource::from_gvk(&kind));
        let name = crds::name(kinds::KINDS[0]);
        cluster::timed_request(server, format!("the CRD {name}"), api.get_metadata_opt(&name)).await?;
    }
    if !missing.is_empty() {
        tracing::warn!(
            missing = missing.join(", "),
            "some CRDs are missing, so their kinds count as having no resources; unless you are uninstalling kflare, {UPGRADE}"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use harness::scenario::simulate;
    use harness::world::{Options, World};
    use serde_json::Value;
    use tokio::time::timeout;

    use super::*;
    use crate::tests::{denying, unscoped};

    #[test]
    fn the_operator_waits_for_an_outdated_crd_but_not_for_a_missing_one() {
        simulate(async {
            let world = World::new(Options::default()).unwrap();
            let mut old: Value = serde_json::from_str(kinds::CRDS.last().unwrap()).unwrap();
            let name = old["metadata"]["name"].as_str().unwrap().to_owned();
            old["spec"]["versions"][0]["subresources"] = serde_json::json!({});
            world.kubernetes.delete("CustomResourceDefinition", None, &name).unwrap();
            world.kubernetes.install_crds(&[old]).unwrap();
            let (client, config) = (world.ways().0, unscoped());
            let mut checking = pin!(check(&client, "http://x", "default", &config));
            assert!(timeout(POLL_INTERVAL * 3, &mut checking).await.is_err());
            world.kubernetes.delete("CustomResourceDefinition", None, &name).unwrap();
            timeout(POLL_INTERVAL * 2, checking).await.unwrap().unwrap();
        })
        .unwrap();
    }

    #[test]
    fn the_operator_waits_for_an_outdated_role() {
        simulate(async {
            let (world, config) = (World::new(Options::default()).unwrap(), unscoped());
            let without_kind = denying(&world, |path| path.ends_with("/queues"));
            let without_crds = denying(&world, |path| path.contains("/customresourcedefinitions/"));
            for client in [without_kind, without_crds] {
                assert!(
                    timeout(POLL_INTERVAL * 3, check(&client, "http://x", "default", &config)).await.is_err()
                );
            }
        })
        .unwrap();
    }
}
