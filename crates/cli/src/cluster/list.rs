//! Lists Kubernetes objects for the commands, which read the cluster once instead of watching it.

use std::collections::BTreeSet;

use kinds::Kind;
use kube::Client;
use kube::api::{Api, ListParams};
use kube::core::ObjectList;
use operator::cache::object::{Object, watched_resource};
use operator::cache::scope;
use operator::watch::missing_crd::is_absent_from_discovery;
use routing::types::Watched;
use serde::de::DeserializeOwned;

use super::preflight::REQUEST_TIMEOUT;
use super::{ClusterError, crds, timed_request};

/// The page size for list requests, the same as client-go's.
const PAGE: u32 = 500;

/// The maximum number of pages in one list. It allows ten times as many objects as kflare is benchmarked with.
const PAGES_MAX: usize = 200;

/// Lists all objects of one resource type, page by page.
///
/// # Errors
/// Returns a [`ClusterError`] if a request fails or the list has too many pages.
pub(crate) async fn list<K>(apis: &[Api<K>], server: &str, name: &str) -> Result<Vec<K>, ClusterError>
where
    K: Clone + DeserializeOwned + std::fmt::Debug,
{
    list_where(apis, server, name, "", |_| true).await
}

/// Like [`list`], but with a field selector, and drops the unwanted objects of each page before it reads the next.
pub(crate) async fn list_where<K>(
    apis: &[Api<K>],
    server: &str,
    name: &str,
    fields: &str,
    is_wanted: impl Fn(&K) -> bool,
) -> Result<Vec<K>, ClusterError>
where
    K: Clone + DeserializeOwned + std::fmt::Debug,
{
    let mut all = Vec::new();
    'apis: for api in apis {
        let field_selector = (!fields.is_empty()).then(|| fields.to_owned());
        let mut params = ListParams { field_selector, ..ListParams::default() }.limit(PAGE);
        for _ in 0..PAGES_MAX {
            let page = timed_request(server, name.to_owned(), api.list(&params)).await;
            let page: ObjectList<K> = page.map_err(ClusterError::for_read_only)?;
            all.extend(page.items.into_iter().filter(&is_wanted));
            match page.metadata.continue_.filter(|token| !token.is_empty()) {
                Some(token) => params = params.continue_token(&token),
                None => continue 'apis,
            }
        }
        return Err(ClusterError::Endless(name.to_owned()));
    }
    Ok(all)
}

/// Lists the resources of one of kflare's kinds. Returns `None` if its CRD is not installed.
pub(crate) async fn resources(
    client: &Client,
    server: &str,
    kind: &Kind,
    namespaces: &BTreeSet<String>,
) -> Result<Option<Vec<Object>>, ClusterError> {
    match list(&scope::kind_apis(client, kind, namespaces), server, &crds::name(kind)).await {
        Ok(found) => Ok(Some(found)),
        Err(error) if lacks_crd(client, kind, &error).await => Ok(None),
        Err(error) => Err(error),
    }
}

/// Whether a list failed because the kind's CRD is not installed. The API server checks permissions first, so a 403 may hide that.
async fn lacks_crd(client: &Client, kind: &Kind, error: &ClusterError) -> bool {
    matches!(error, ClusterError::MissingCrds(_) | ClusterError::ReadOnlyForbidden { .. })
        && tokio::time::timeout(REQUEST_TIMEOUT, is_absent_from_discovery(client, kind)).await == Ok(true)
}

/// Lists the objects of a kind that the Ingress controller watches.
pub(crate) async fn watched(
    client: &Client,
    server: &str,
    of: Watched,
    namespaces: &BTreeSet<String>,
) -> Result<Vec<Object>, ClusterError> {
    let resource = watched_resource(of);
    let name = format!("{}.{}", resource.plural, resource.group);
    list(&scope::routing_apis(client, of, namespaces), server, name.trim_end_matches('.')).await
}
