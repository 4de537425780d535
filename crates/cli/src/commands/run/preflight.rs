//! Checks the cluster before the operator starts, and watches for CRDs that were missing then.

use std::time::Duration;

use k8s_openapi::api::core::v1::Namespace;
use kinds::Kind;
use kube::api::{ApiResource, GroupVersionKind, ListParams};
use kube::{Api, Client};
use operator::Config;
use operator::cache::object::Object;
use operator::watch::missing_crd::is_absent_from_discovery;

use crate::cluster::{self, ClusterError, Installed, OutdatedCrd, UPGRADE, optional};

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
        if !config.settings.skips_deletion_guards {
            warn_unless_crds_are_readable(client, server).await;
        }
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

async fn check_crds(client: &Client, server: &str, config: &Config) -> Result<Installed, ClusterError> {
    let (installed, outdated) = usable(client, server, cluster::check(client, server, config).await?).await?;
    let Installed { missing, forbidden, kinds } = &installed;
    let is_off = |name: &&str| kinds.iter().all(|kind| kind.name != *name);
    let off = kinds::KINDS.iter().map(|kind| kind.name).filter(is_off).collect::<Vec<_>>().join(", ");
    if !forbidden.is_empty() {
        tracing::warn!(
            forbidden = forbidden.iter().map(|kind| kind.plural).collect::<Vec<_>>().join(", "),
            off,
            "some kinds may not be listed or have an outdated CRD, so they are not reconciled, and deletions of their \
             parents wait; {UPGRADE}"
        );
    }
    if !missing.is_empty() {
        tracing::warn!(
            missing = missing.join(", "),
            off,
            "some CRDs are missing, so their kinds are not reconciled; unless you are uninstalling kflare, {UPGRADE}"
        );
    }
    for gap in outdated {
        tracing::warn!(
            older = %gap,
            "a CRD is older than this version of kflare, so the fields that it lacks cannot be set; {UPGRADE}"
        );
    }
    Ok(installed)
}

/// One rule grants `get` on all of kflare's CRDs, so one read tests it.
async fn warn_unless_crds_are_readable(client: &Client, server: &str) {
    let kind = GroupVersionKind::gvk("apiextensions.k8s.io", "v1", "CustomResourceDefinition");
    let api: Api<Object> = Api::all_with(client.clone(), &ApiResource::from_gvk(&kind));
    let name = optional::crd_name(kinds::KINDS[0]);
    if let Err(ClusterError::Forbidden { .. }) =
        cluster::timed_request(server, name.clone(), api.get_metadata(&name)).await
    {
        tracing::warn!(
            "kflare may not get its CRDs, so deleting a CRD deletes its objects in Cloudflare; {UPGRADE}"
        );
    }
}

/// Leaves out the optional kinds whose CRD cannot store their status. Like those that may not be listed, they may have
/// resources.
async fn usable(
    client: &Client,
    server: &str,
    mut installed: Installed,
) -> Result<(Installed, Vec<OutdatedCrd>), ClusterError> {
    let outdated = cluster::crds::outdated(client, server).await;
    for kind in kinds::KINDS.iter().filter(|kind| outdated.iter().any(|it| it.is_fatal() && it.is_of(kind))) {
        if optional::is_core(kind.name) {
            return Err(ClusterError::OutdatedCrds(outdated.clone()));
        }
        installed.kinds.retain(|other| !optional::needs(other.name, kind));
        installed.forbidden.push(kind);
    }
    Ok((installed, outdated))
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
        if let Ok(installed) = cluster::check(client, server, config).await
            && installed.kinds.len() > running.len()
            && usable(client, server, installed).await.is_ok_and(|(it, _)| it.kinds.len() > running.len())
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
    fn a_crd_that_cannot_store_its_status_turns_off_only_its_kind() {
        simulate(async {
            let world = World::new(Options::default()).unwrap();
            let crds = kinds::CRDS.iter().map(|crd| serde_json::from_str::<serde_json::Value>(crd).unwrap());
            let mut old: Vec<_> = crds.filter(|crd| crd["spec"]["names"]["kind"] == "CacheRule").collect();
            old[0]["spec"]["versions"][0]["subresources"] = serde_json::json!({});
            world.kubernetes.delete("CustomResourceDefinition", None, "cacherules.kflare.dev").unwrap();
            world.kubernetes.install_crds(&old).unwrap();
            let (client, mut config) = (world.ways().0, unscoped());
            check(&client, "http://x", "default", &mut config).await.unwrap();
            assert_eq!((config.kinds.len(), config.unlisted[0].name), (kinds::KINDS.len() - 1, "CacheRule"));
            assert!(timeout(CRD_POLL_INTERVAL * 2, kind_added(&client, "http://x", &config)).await.is_err());
        })
        .unwrap();
    }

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
