//! Watches the EndpointSlices, once kflare may list them. The served Services cannot be selected, so it watches all.

use std::sync::Arc;

use k8s_openapi::api::discovery::v1::EndpointSlice;
use kube::Client;
use kube::api::ListParams;

use super::informer::{endpoint_apis, watch_endpoints};
use crate::Config;
use crate::limits::ENDPOINTS_DENIED_INTERVAL;
use crate::state::Shared;

const FORBIDDEN: &str = "the operator may not list EndpointSlices, so Pods that are not ready fire no alert; upgrade the chart \
                         with rbac.create=true, or apply this version's roles in deploy/";

/// Runs until the future is dropped.
pub(crate) async fn watch(client: Client, config: &Config, shared: Arc<Shared>) {
    let mut is_logged = false;
    while is_forbidden(&endpoint_apis(&client, &config.scope.namespaces)).await {
        if !std::mem::replace(&mut is_logged, true) {
            tracing::warn!("{FORBIDDEN}");
            shared.lock().endpoints.forget(Some(FORBIDDEN.to_owned()));
        }
        tokio::time::sleep(config.timings.pause(ENDPOINTS_DENIED_INTERVAL)).await;
    }
    watch_endpoints(client, shared, config.timings.clone(), config.seed).await;
}

async fn is_forbidden(apis: &[kube::Api<EndpointSlice>]) -> bool {
    for api in apis {
        let listed = api.list_metadata(&ListParams::default().limit(1)).await;
        if matches!(listed, Err(kube::Error::Api(status)) if status.code == 403) {
            return true;
        }
    }
    false
}
