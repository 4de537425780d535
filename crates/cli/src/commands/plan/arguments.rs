//! Command-line flags and help text of `kflare plan`.

use std::path::PathBuf;

use clap::builder::BoolishValueParser;
use clap::{Args, ValueEnum};
use serde_json::Value;
use url::Url;

use super::allowed::Allowed;
use super::gate::{EffectParser, FailOn, Gate};
use crate::flags::{
    DeletionPolicy, IngressArguments, ManifestArguments, OperatorFlags, Overrides, OwnershipArguments,
    ScopeArguments, trimmed,
};

/// Arguments of `kflare plan`.
#[derive(Args, Debug)]
#[command(operator_flags(&["adopt_identical", "deletion_guards", "protect_data"], EXAMPLES))]
#[command(override_usage = USAGE)]
pub struct PlanArguments {
    /// The flags that were given.
    #[command(flatten)]
    pub overrides: Overrides,

    /// Manifests to plan: a file, a directory, or - for standard input
    ///
    /// The manifests are merged over the cluster's resources, as `kubectl apply` would merge them.
    #[arg(long = "filename", short = 'f', env = "KFLARE_FILENAME", value_name = "PATH")]
    pub filename: Vec<PathBuf>,

    /// The flags -R and -k.
    #[command(flatten)]
    pub manifests: ManifestArguments,

    /// Also plan the deletion of objects that match --selector and are not among the manifests
    ///
    /// This shows the effect of removing a file when Argo CD or Flux prunes. It covers kflare's resources, Ingresses,
    /// IngressClasses, Gateway API objects, Services and Namespaces, in all namespaces unless you set --namespace.
    #[arg(long, env = "KFLARE_PRUNE", value_parser = BoolishValueParser::new(), conflicts_with_all = ["no_cluster", "delete"])]
    pub prune: bool,

    /// Label selector for --prune, such as app.kubernetes.io/part-of=cloudflare
    #[arg(long, short = 'l', env = "KFLARE_SELECTOR", value_name = "SELECTOR", value_parser = model::selector::parse)]
    pub selector: Option<Value>,

    /// Plan the deletion of the resources in the manifests
    #[arg(long, env = "KFLARE_DELETE", value_parser = BoolishValueParser::new(), conflicts_with = "no_cluster")]
    pub delete: bool,

    /// Plan every resource in the cluster
    ///
    /// By default, the plan covers only the resources in the manifests, those they refer to and those that depend on
    /// them. Without -f, --all shows pending changes and drift.
    #[arg(long, short = 'A', env = "KFLARE_ALL", value_parser = BoolishValueParser::new())]
    pub all: bool,

    /// Plan from the manifests alone, without a cluster
    ///
    /// The API token comes from a Secret among the manifests, or else from CLOUDFLARE_API_TOKEN. Cloudflare objects
    /// that match a manifest are assumed to belong to it. Deletions cannot be shown.
    #[arg(long, env = "KFLARE_NO_CLUSTER", value_parser = BoolishValueParser::new(), conflicts_with_all = ["kubeconfig", "context"])]
    pub no_cluster: bool,

    /// Have Cloudflare validate new and changed rules
    ///
    /// Each rule is sent with the API's dry_run parameter, so nothing is stored. A rule that Cloudflare would reject,
    /// for example for a bad expression, is shown as blocked. The API token needs permission to edit the rules.
    #[arg(long, env = "KFLARE_VALIDATE_RULES", value_parser = BoolishValueParser::new())]
    pub validate_rules: bool,

    /// Exit with 1 if the plan destroys data or unmanaged objects
    ///
    /// That is the case if it deletes a zone, database, KV namespace, bucket, queue or Durable Object class, or anything
    /// that is listed under "Lost with it", or if a bucket's lifecycle rules would delete more objects. A resource that has
    /// kflare.dev/deletion-policy: delete in the cluster passes, and so does an expiry that kflare.dev/confirm-expiry names.
    #[arg(long, env = "KFLARE_FAIL_ON_DATA_LOSS", value_parser = BoolishValueParser::new(), conflicts_with = "no_cluster")]
    pub fail_on_data_loss: bool,

    /// Exit with 1 if a host has one of these effects, separated by commas
    ///
    /// The plan also fails if it cannot judge a host that the manifests may affect. What kflare would do without them too, such
    /// as correcting drift, fails nothing.
    #[arg(
        long,
        env = "KFLARE_FAIL_ON",
        value_name = "EFFECT",
        value_delimiter = ',',
        value_parser = EffectParser,
        conflicts_with = "no_cluster"
    )]
    pub fail_on: Vec<FailOn>,

    /// Hosts or paths that may be public despite --fail-on (repeatable, or a list)
    ///
    /// Separate them with commas, spaces or line breaks. An entry such as n8n.example.com/webhook excuses only that path and
    /// those below it. A * stands for any characters within one label, as in *.preview.example.com or pr-*.example.com.
    #[arg(long, env = "KFLARE_ALLOW_PUBLIC", value_name = "HOST", value_parser = Allowed::parse, allow_hyphen_values = true)]
    pub allow_public: Vec<Allowed>,

    /// Hosts or paths that may be withdrawn despite --fail-on (repeatable, or a list)
    ///
    /// The entries are as for --allow-public.
    #[arg(long, env = "KFLARE_ALLOW_WITHDRAWN", value_name = "HOST", value_parser = Allowed::parse, allow_hyphen_values = true)]
    pub allow_withdrawn: Vec<Allowed>,

    /// Path to the kubeconfig file
    ///
    /// Defaults to KUBECONFIG, then ~/.kube/config, then the pod's service account.
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,

    /// Kubeconfig context to use instead of the current one
    #[arg(long, env = "KFLARE_CONTEXT", value_name = "NAME", value_parser = trimmed)]
    pub context: Option<String>,

    /// Namespace for manifests that do not set one
    ///
    /// Defaults to the namespace of the kubeconfig context, or `default`. As in Argo CD, a manifest that sets
    /// another namespace keeps it. --prune looks only in this namespace.
    #[arg(long, short = 'n', env = "KFLARE_NAMESPACE", value_name = "NAME", value_parser = trimmed)]
    pub namespace: Option<String>,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,

    /// The operator's default deletion policy
    ///
    /// It applies to deleted resources that have no kflare.dev/deletion-policy annotation.
    #[arg(long, value_name = "POLICY", default_value = "delete")]
    pub default_deletion_policy: DeletionPolicy,

    /// The flags for deletion guards and adoption.
    #[command(flatten)]
    pub ownership: OwnershipArguments,

    /// Show the tunnel rule and Service, or the Worker, that would serve this URL or hostname (repeatable)
    #[arg(long, env = "KFLARE_URL", value_name = "URL", value_parser = parse_url)]
    pub url: Vec<String>,

    /// Namespace of the operator
    ///
    /// Unless you set it, the other namespaces are searched too. The plan uses the settings of the operator's Deployment,
    /// except for those that you give as flags.
    #[arg(long, value_name = "NAME", default_value = "kflare-system", value_parser = trimmed)]
    pub operator_namespace: String,

    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Output,

    /// Also show the tables of rules and records, API requests and unchanged resources
    #[arg(long, short, env = "KFLARE_VERBOSE", value_parser = BoolishValueParser::new())]
    pub verbose: bool,

    /// The scope of the operator, as for `kflare run`.
    #[command(flatten)]
    pub scope: ScopeArguments,

    /// The Ingress flags, shared with `kflare run`.
    #[command(flatten)]
    pub ingress: IngressArguments,
}

/// The output format of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Output {
    /// Human-readable text
    Text,
    /// One JSON object, described in docs/reference/plan-json.md
    Json,
    /// The same object as YAML
    Yaml,
    /// A comment for a pull request
    Markdown,
}

/// Checks a URL, and completes one that has no scheme.
fn parse_url(text: &str) -> Result<String, &'static str> {
    let has_scheme = text.split_once("://").is_some_and(|(scheme, _)| !scheme.contains('/'));
    let url = match text.split_once("://").filter(|_| has_scheme) {
        Some((scheme, rest)) => format!("{}://{rest}", scheme.to_ascii_lowercase()),
        None => format!("https://{text}"),
    };
    let is_valid =
        !text.starts_with('/') && Url::parse(&url).is_ok_and(|url| matches!(url.scheme(), "http" | "https"));
    if is_valid { Ok(url) } else { Err("use a hostname or a URL such as https://app.example.com/path") }
}

/// A combination of flags that selects nothing to plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum PlanUsageError {
    #[error(
        "nothing to plan: pass manifests with -f PATH (a file, a directory, or - for standard input), or plan \
         the whole cluster with --all"
    )]
    Nothing,
    #[error("--delete requires manifests: pass the resources to delete with -f PATH")]
    DeleteWhat,
    #[error(
        "--no-cluster requires manifests: pass them with -f PATH (a file, a directory, or - for standard input)"
    )]
    NoClusterNoFiles,
    #[error("--prune requires manifests: pass everything that should remain with -f PATH or -k DIR")]
    PruneNoFiles,
    #[error(
        "--prune requires a label selector that matches only the objects from these manifests, such as \
         -l app.kubernetes.io/part-of=cloudflare"
    )]
    PruneWhat,
    #[error("--selector only selects the objects for --prune: add --prune, or remove --selector")]
    SelectorAlone,
}

impl PlanArguments {
    pub(super) fn gate(&self) -> Gate {
        Gate {
            effects: self.fail_on.iter().copied().collect(),
            public: Allowed::union(&self.allow_public),
            withdrawn: Allowed::union(&self.allow_withdrawn),
        }
    }

    /// Checks that the flags select something to plan.
    pub(super) fn check(&self) -> Result<(), PlanUsageError> {
        match self {
            Self { prune: true, selector: None | Some(Value::Null), .. } => Err(PlanUsageError::PruneWhat),
            Self { prune: false, selector: Some(_), .. } => Err(PlanUsageError::SelectorAlone),
            Self { filename, manifests, .. } if !filename.is_empty() || manifests.kustomize.is_some() => {
                Ok(())
            }
            Self { prune: true, .. } => Err(PlanUsageError::PruneNoFiles),
            Self { url, no_cluster: false, delete: false, .. } if !url.is_empty() => Ok(()),
            Self { delete: true, .. } => Err(PlanUsageError::DeleteWhat),
            Self { no_cluster: true, .. } => Err(PlanUsageError::NoClusterNoFiles),
            Self { all: true, .. } => Ok(()),
            _ => Err(PlanUsageError::Nothing),
        }
    }
}

const USAGE: &str = "kflare plan -f <PATH>... [OPTIONS]\n       kflare plan -k <DIR> [OPTIONS]\n       kflare plan --all [OPTIONS]\n       kflare plan --url <URL> [OPTIONS]";

const EXAMPLES: &str = "\
kflare plan only reads from Kubernetes and Cloudflare. It needs permission to list kflare's resources and namespaces
and to get the token Secrets. The API token needs only read permissions, except with --validate-rules.

Exit codes:
  0  No changes
  1  The plan failed, a resource is blocked, or a --fail-on flag applies
  2  There are changes, and nothing is blocked

A resource can be blocked by a conflict, an API error or a missing parent, for example. Without --all, problems
unrelated to the manifests do not affect the exit code. Paused resources are planned as if they were resumed.

Examples:
  # Preview the effect of `kubectl apply -f dns/` on Cloudflare
  kflare plan -f dns/

  # Preview the effect of `kubectl delete -f dns/`
  kflare plan --delete -f dns/

  # Write a pull request comment that includes the effect of removed files
  kflare plan -k cloudflare/ --prune -l team=platform -o markdown

  # Fail if a host goes down or away, or if strangers reach any but this one
  kflare plan -f apps/ --fail-on down,public,new-public,withdrawn \\
    --allow-public www.example.com

  # Show drift for the whole cluster
  kflare plan --all

  # Plan in a pipeline without cluster access
  CLOUDFLARE_API_TOKEN=... kflare plan --no-cluster -f dns/

  # Show the new order of rules, and fail on a bad expression
  kflare plan --validate-rules -f rules/

  # Show the tunnel rules and DNS records for an Ingress
  kflare plan -f ingress.yaml

  # Show the tunnel and Service that serve a URL
  kflare plan --url https://app.example.com/api

  # List blocked resources and the reasons, as JSON
  kflare plan -f dns/ -o json | jq '.objects[] | select(.held)'";
