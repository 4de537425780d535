//! The flags that `kflare plan` and `kflare sandbox` share with `kubectl apply`, besides `-f`.

use std::path::PathBuf;

use clap::Args;
use clap::builder::BoolishValueParser;

/// Further ways to select manifests.
#[derive(Args, Debug, Default)]
pub struct ManifestArguments {
    /// Also read the subdirectories of each directory given with -f
    #[arg(long, short = 'R', env = "KFLARE_RECURSIVE", value_parser = BoolishValueParser::new())]
    pub recursive: bool,

    /// Directory with a kustomization.yaml to build
    ///
    /// Runs `kubectl kustomize`, or `kustomize build` if kubectl is not installed. Line numbers refer to its output.
    #[arg(long, short = 'k', env = "KFLARE_KUSTOMIZE", value_name = "DIR")]
    pub kustomize: Option<PathBuf>,
}
