//! Connects to a Kubernetes cluster: selects the kubeconfig, the context and the proxy, in the same way for every
//! command.
//!
//! `preflight` and `crds` then check that the cluster has what kflare needs. `installation` finds the operator's settings,
//! and `snapshot` reads what the operator sees.

pub(super) mod crds;
pub(super) mod deployment;
mod error;
pub(super) mod events;
pub(super) mod gateways;
mod host_check;
pub(super) mod installation;
pub(super) mod leader;
pub(super) mod list;
pub(super) mod open_zones;
mod own_namespaces;
mod preflight;
mod selection;
pub(super) mod snapshot;
pub(super) mod sources;

use std::path::Path;

use http::header::{HeaderValue, USER_AGENT};
use hyper_util::client::proxy::matcher::Matcher;
use kube::config::{KubeConfigOptions, Kubeconfig, KubeconfigError};
use kube::{Client, Config};

pub(crate) use self::crds::OutdatedCrd;
use self::error::DEFAULT_KUBECONFIG;
pub(crate) use self::error::{ClusterError, UPGRADE};
pub(crate) use self::events::{Events, JUST_STARTED};
pub(crate) use self::gateways::{Gateways, RIGHTS};
pub(crate) use self::installation::{Installation, OperatorSettings, Search, Secrets, controller_names};
pub(crate) use self::own_namespaces::NAME_YOUR_NAMESPACE;
pub(super) use self::preflight::{check, check_ingresses, check_namespace, timed_request};
pub(crate) use self::snapshot::Snapshot;
use crate::flags::cluster::ClusterArguments;

/// Creates a client and returns it with the server's address in a form that is safe to print.
///
/// The client's own retries are disabled, because the operator decides which requests are safe to repeat.
pub(crate) async fn connect(
    kubeconfig: Option<&Path>,
    context: Option<&str>,
) -> Result<(Client, String), ClusterError> {
    let mut config = configuration(kubeconfig, context).await?;
    config.default_retry = false;
    config.headers.push((USER_AGENT, HeaderValue::from_static(operator::cloudflare::AGENT)));
    let server = address(&config.cluster_url);
    match Client::try_from(config) {
        Ok(client) => Ok((client, server)),
        Err(error) => Err(ClusterError::from_client_error(server, &error)),
    }
}

/// Formats the API server's address without the user name and password that a kubeconfig's `server` may contain.
fn address(server: &http::Uri) -> String {
    let (scheme, host) = (server.scheme_str().unwrap_or_default(), server.host().unwrap_or_default());
    let port = server.port().map(|port| format!(":{port}")).unwrap_or_default();
    format!("{scheme}://{host}{port}{}", server.path())
}

async fn configuration(kubeconfig: Option<&Path>, context: Option<&str>) -> Result<Config, ClusterError> {
    if let Some(path) = kubeconfig {
        return of_kubeconfig(&path.display().to_string(), Kubeconfig::read_from(path), context).await;
    }
    // If KUBECONFIG is set but unusable, fail instead of silently falling back to another cluster.
    if let Some(paths) = std::env::var_os("KUBECONFIG").filter(|paths| !paths.is_empty()) {
        return of_kubeconfig(&paths.to_string_lossy(), Kubeconfig::read(), context).await;
    }
    let found = Kubeconfig::read();
    let is_absent = matches!(found, Err(KubeconfigError::FindPath | KubeconfigError::ReadConfig(..)));
    match of_kubeconfig(DEFAULT_KUBECONFIG, found, context).await {
        // Contexts exist only in a kubeconfig, so do not fall back to the service account if one was requested.
        Err(error) if context.is_none() => match Config::incluster() {
            Ok(config) => Ok(config),
            Err(_) if is_absent => Err(ClusterError::NoCluster),
            Err(_) => Err(error),
        },
        outcome => outcome,
    }
}

async fn of_kubeconfig(
    path: &str,
    found: Result<Kubeconfig, KubeconfigError>,
    context: Option<&str>,
) -> Result<Config, ClusterError> {
    let kubeconfig = found.map_err(|error| ClusterError::of_kubeconfig(path, Vec::new(), &error))?;
    let known = kubeconfig.contexts.iter().map(|context| context.name.clone()).collect();
    let own_proxy = own_proxy(&kubeconfig, context);
    let options = KubeConfigOptions { context: context.map(str::to_owned), ..KubeConfigOptions::default() };
    let config = Config::from_custom_kubeconfig(kubeconfig, &options).await;
    let mut config = config.map_err(|error| ClusterError::of_kubeconfig(path, known, &error))?;
    if !own_proxy && is_direct(&config.cluster_url, &Matcher::from_env()) {
        config.proxy_url = None;
    }
    Ok(config)
}

/// Whether the context's cluster sets `proxy-url`, which takes precedence over the proxy environment variables.
fn own_proxy(kubeconfig: &Kubeconfig, context: Option<&str>) -> bool {
    let Some(name) = context.or(kubeconfig.current_context.as_deref()) else { return false };
    let context = kubeconfig.contexts.iter().find(|known| known.name == name);
    let Some(context) = context.and_then(|known| known.context.as_ref()) else { return false };
    let cluster = kubeconfig.clusters.iter().find(|known| known.name == context.cluster);
    let cluster = cluster.and_then(|known| known.cluster.as_ref());
    cluster.and_then(|cluster| cluster.proxy_url.as_deref()).is_some_and(|url| !url.is_empty())
}

/// Whether to connect without a proxy. As in kubectl, loopback addresses and hosts in `NO_PROXY` bypass the proxy.
fn is_direct(server: &http::Uri, environment: &Matcher) -> bool {
    let host = server.host().unwrap_or_default().trim_matches(['[', ']']);
    let is_loopback = host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback());
    is_loopback || host == "localhost" || environment.intercept(server).is_none()
}

#[cfg(test)]
mod tests;

impl ClusterArguments {
    /// Returns a client, and the server's address in a form that is safe to print.
    pub(crate) async fn connect(&self) -> Result<(Client, String), ClusterError> {
        connect(self.kubeconfig.as_deref(), self.context.as_deref()).await
    }

    /// The name of the context in use. There is none with a service account.
    pub(crate) fn context_name(&self) -> Option<String> {
        let kubeconfig = || self.kubeconfig.as_ref().map_or_else(Kubeconfig::read, Kubeconfig::read_from);
        self.context.clone().or_else(|| kubeconfig().ok()?.current_context)
    }
}
