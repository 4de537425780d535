//! The flags of the metrics endpoint, and its start over HTTP or HTTPS.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::Context;
use clap::Args;
use clap::builder::{BoolishValueParser, OsStringValueParser, TypedValueParser};
use kube::Client;
use operator::health::{self, Certificate};
use operator::state::Shared;
use tokio::net::TcpListener;

/// The flags of the metrics endpoint.
#[derive(Args, Debug)]
pub struct MetricsArguments {
    /// Address that serves /metrics, or 0 to disable it
    #[arg(
        long,
        hide_short_help = true,
        env = "METRICS_BIND_ADDRESS",
        value_name = "ADDRESS",
        default_value = ":8080"
    )]
    pub metrics_bind_address: String,

    /// Serve /metrics over HTTPS, to authorized users only
    ///
    /// A client must send the bearer token of a Kubernetes user that may get the non-resource URL /metrics. To check
    /// it, kflare needs the permissions in deploy/metrics. The probes always use plain HTTP.
    #[arg(long, hide_short_help = true, env = "METRICS_SECURE", value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub metrics_secure: bool,

    /// Directory with tls.crt and tls.key for --metrics-secure
    ///
    /// The files are reloaded when they change. Without this flag, kflare generates a self-signed certificate.
    #[arg(long, hide_short_help = true, env = "METRICS_CERT_PATH", value_name = "DIR", value_parser = OsStringValueParser::new().map(PathBuf::from))]
    pub metrics_cert_path: Option<PathBuf>,
}

impl MetricsArguments {
    /// Returns the certificate to serve, or `None` for plain HTTP.
    fn certificate(&self) -> anyhow::Result<Option<Certificate>> {
        // An empty path means unset, as in the Go kflare.
        let directory = self.metrics_cert_path.as_deref().filter(|path| !path.as_os_str().is_empty());
        match (self.metrics_secure, directory) {
            (true, Some(directory)) => Certificate::load(directory)
                .map(Some)
                .context("--metrics-cert-path must name a directory with a valid tls.crt and tls.key"),
            (true, None) => Certificate::self_signed().map(Some).context("cannot use --metrics-secure"),
            (false, Some(_)) => {
                tracing::warn!(
                    "--metrics-cert-path is ignored without --metrics-secure: metrics use plain HTTP"
                );
                Ok(None)
            }
            (false, None) => Ok(None),
        }
    }
}

/// The metrics endpoint, bound to its address but not yet serving.
pub(crate) struct MetricsEndpoint {
    listener: TcpListener,
    certificate: Option<Certificate>,
}

impl MetricsEndpoint {
    /// Binds the address and loads the certificate. Returns `None` if the endpoint is disabled.
    pub(crate) async fn open(arguments: &MetricsArguments) -> anyhow::Result<Option<Self>> {
        let listener = listen(&arguments.metrics_bind_address, "--metrics-bind-address").await?;
        let Some(listener) = listener else { return Ok(None) };
        Ok(Some(Self { listener, certificate: arguments.certificate()? }))
    }

    /// Serves the metrics until the `end` future completes.
    pub(crate) async fn serve(
        self,
        shared: Arc<Shared>,
        client: Client,
        end: impl Future<Output = ()> + Send + 'static,
    ) -> std::io::Result<()> {
        let (router, is_secure) = (health::metrics(shared), self.certificate.is_some());
        tracing::info!(address = %self.listener.local_addr()?, secure = is_secure, "serving metrics");
        let Some(certificate) = self.certificate else {
            return health::serve(self.listener, router, end).await;
        };
        health::serve_https(self.listener, certificate, health::authorized(router, client), end).await;
        Ok(())
    }
}

pub(crate) async fn listen(address: &str, flag: &str) -> anyhow::Result<Option<TcpListener>> {
    health::listen(address)
        .await
        .with_context(|| format!("{flag}: choose another address, or 0 to disable it"))
}
