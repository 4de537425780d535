//! Watches the kinds, and polls the public addresses, that DNSPublishers and DNSRecords use. Each starts with its first user.

use std::sync::Arc;

use bytes::Bytes;
use futures::future::{join, join_all};
use kube::Client;
use routing::publisher::public_address;
use routing::publisher::source_kinds::{KINDS, SourceKind};
use routing::publisher::sources::PUBLIC;
use tower::ServiceExt;

use super::informer::watch_source;
use crate::Config;
use crate::limits::PUBLIC_ADDRESS_INTERVAL;
use crate::state::Shared;

/// Runs until the future is dropped.
pub(crate) async fn watch(client: Client, config: Config, shared: Arc<Shared>) {
    let (client, config, shared) = (&client, &config, &shared);
    let watches = KINDS.map(|SourceKind { watched: of, .. }| async move {
        until_needed(shared, of.kind).await;
        Box::pin(watch_source(client.clone(), of, shared, &config.timings, config.seed)).await;
    });
    join(join_all(watches), join_all(PUBLIC.map(|it| poll(it, config, shared)))).await;
}

async fn until_needed(shared: &Shared, kind: &str) {
    loop {
        let used = shared.source_used.notified();
        if shared.lock().cache.sources.is_needed(kind) {
            return;
        }
        used.await;
    }
}

async fn poll(record_type: &'static str, config: &Config, shared: &Shared) {
    loop {
        until_needed(shared, record_type).await;
        let address = look_up(record_type, config).await;
        shared.lock().update_sources(|it| it.set_public(record_type, address));
        shared.notify();
        tokio::time::sleep(config.timings.pause(PUBLIC_ADDRESS_INTERVAL)).await;
        shared.lock().cache.sources.forget(record_type);
    }
}

pub(crate) async fn look_up(record_type: &str, config: &Config) -> Result<String, String> {
    let flag = match record_type {
        "A" => "--public-ipv4-url (chart: publicIPv4URL)",
        _ => "--public-ipv6-url (chart: publicIPv6URL)",
    };
    let unset = || format!("the operator has no URL to ask for the public address; set {flag}");
    let service = config.public_address.get(record_type).cloned().ok_or_else(unset)?;
    let address = match tokio::time::timeout(
        PUBLIC_ADDRESS_INTERVAL,
        service.oneshot(http::Request::new(Bytes::new())),
    )
    .await
    {
        Ok(Ok(answer)) if answer.status().is_success() => {
            public_address(&String::from_utf8_lossy(answer.body()), record_type)
        }
        Ok(Ok(answer)) => Err(format!("it answers with status {}", answer.status().as_u16())),
        Ok(Err(error)) => Err(error.to_string()),
        Err(_) => Err("it does not answer".to_owned()),
    };
    address
        .map_err(|why| format!("the lookup of the public address failed: {why}; check the operator's {flag}"))
}
