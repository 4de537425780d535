//! The flags that select a cluster.

use std::path::PathBuf;

use clap::Args;

use super::text::trimmed;

/// The kubeconfig and its context.
#[derive(Args, Debug, Default)]
pub struct ClusterArguments {
    /// Path to the kubeconfig file
    ///
    /// Defaults to KUBECONFIG, then ~/.kube/config, then the pod's service account.
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,

    /// Kubeconfig context to use instead of the current one
    #[arg(long, env = "KFLARE_CONTEXT", value_name = "NAME", value_parser = trimmed)]
    pub context: Option<String>,
}
