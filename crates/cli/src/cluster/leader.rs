//! Finds a running operator by its Lease, without writing one: the Lease's namespace may be terminating.

use std::collections::BTreeMap;
use std::time::Duration;

use k8s_openapi::api::coordination::v1::Lease;
use kinds::{Key, names};
use kube::{Api, Client};
use serde_json::{Value, json};

use super::list::list;
use super::{ClusterError, timed_request};

/// The time between two reads. A leader renews its Lease every two seconds.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The number of reads after which an unchanged Lease has expired.
const POLLS_MAX: usize = 16;

/// Describes the process that keeps renewing the Lease `own` or, with `or_any`, that of any other kflare installation.
///
/// It waits for a renewal, because this machine's clock may differ from the operator's.
pub(crate) async fn running(
    client: &Client,
    server: &str,
    own: &Key,
    or_any: bool,
) -> Result<Option<String>, ClusterError> {
    let mut keys = vec![own.clone()];
    if or_any {
        keys.extend(others(client, server, own).await?);
    }
    let mut renewals = BTreeMap::new();
    for _ in 0..POLLS_MAX {
        let mut is_held = false;
        for key in &keys {
            let api = Api::<Lease>::namespaced(client.clone(), &key.namespace);
            let lease = timed_request(server, format!("Lease {key}"), api.get_opt(&key.name)).await?;
            let spec = lease.and_then(|lease| lease.spec).unwrap_or_default();
            let Some(holder) = spec.holder_identity.filter(|holder| !holder.is_empty()) else { continue };
            if *renewals.entry(key).or_insert_with(|| spec.renew_time.clone()) != spec.renew_time {
                return Ok(Some(format!("{holder} holds the Lease {key}")));
            }
            is_held = true;
        }
        if !is_held {
            break;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    Ok(None)
}

/// Reads the annotations of a Lease, which are null if it does not exist.
pub(crate) async fn annotations(client: &Client, server: &str, key: &Key) -> Result<Value, ClusterError> {
    let api = Api::<Lease>::namespaced(client.clone(), &key.namespace);
    let lease = timed_request(server, format!("Lease {key}"), api.get_opt(&key.name)).await?;
    Ok(json!(lease.and_then(|lease| lease.metadata.annotations)))
}

/// Returns the Leases of other installations, if the user may list them. The chart ends each name in kflare's API group.
async fn others(client: &Client, server: &str, own: &Key) -> Result<Vec<Key>, ClusterError> {
    let leases = match list(&[Api::<Lease>::all(client.clone())], server, "leases").await {
        Err(ClusterError::ReadOnlyForbidden { .. }) => Vec::new(),
        leases => leases?,
    };
    let keys = leases.into_iter().filter_map(|it| Some(Key::new(it.metadata.namespace?, it.metadata.name?)));
    Ok(keys.filter(|key| key != own && (key.name == own.name || key.name.ends_with(names::GROUP))).collect())
}
