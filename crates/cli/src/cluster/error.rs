//! Errors from connecting to a cluster and from the preflight checks, each with a suggested fix where one is known.

use kube::config::KubeconfigError;
use operator::telemetry::error_chain::{ErrorChain, credentials, find_auth_error, root};

use super::crds::OutdatedCrd;
use super::preflight::REQUEST_TIMEOUT;

/// The manifest of the operator's ClusterRole.
const ROLE: &str = "deploy/rbac/manager.yaml";

/// The manifest that adds kflare's kinds to the built-in `view` role.
const VIEW_ROLE: &str = "deploy/rbac/view.yaml";

/// The advice for missing or outdated CRDs and roles. Roles come first, because the operator must be able to list
/// every installed kind.
pub(crate) const UPGRADE: &str = "install the roles and CRDs of this version, which keeps all resources: upgrade the \
    chart or, without Helm, run `kubectl apply -f deploy/rbac` and then `kflare crds | kubectl apply -f -`";

/// The prefix of `resource` in an error about a single Secret.
const SECRET: &str = "Secret ";

/// The default kubeconfig path, as shown in messages.
pub(super) const DEFAULT_KUBECONFIG: &str = "~/.kube/config";

/// The reason a cluster cannot be reached or used. Causes are stored as strings, because the libraries' error chains
/// repeat the same text at each level.
#[derive(Clone, Debug, thiserror::Error)]
pub(crate) enum ClusterError {
    #[error("cannot use the kubeconfig {path}: {cause}")]
    Kubeconfig { path: String, cause: String },
    #[error("the kubeconfig {path} has no context {context}; {}", contexts(.known))]
    Context { path: String, context: String, known: Vec<String> },
    #[error("the kubeconfig {path} has no current context; {}", contexts(.known))]
    NoContext { path: String, known: Vec<String> },
    #[error(
        "no cluster found: there is no kubeconfig at {DEFAULT_KUBECONFIG} and no in-cluster service account"
    )]
    NoCluster,
    #[error("cannot set up the client for the API server {server}: {cause}")]
    Client { server: String, cause: String },
    #[error("cannot get the credentials for the API server {server}: {cause}")]
    Credentials { server: String, cause: String },
    #[error("cannot reach the API server {server}: {cause}")]
    Unreachable { server: String, cause: String },
    #[error("the API server {server} is not trusted: {cause}")]
    Certificate { server: String, cause: String },
    #[error("the server at {server} does not look like a Kubernetes API server: {cause}")]
    NotKubernetes { server: String, cause: String },
    #[error("the API server {server} did not respond within {} s", REQUEST_TIMEOUT.as_secs())]
    Timeout { server: String },
    #[error("the API server {server} rejected the credentials (401: {said})")]
    Unauthorized { server: String, said: String },
    #[error("permission denied to read {resource} (403: {said})")]
    Forbidden { resource: String, said: String },
    /// Like `Forbidden`, but for a read-only command, so the fix suggests a read-only role.
    #[error("permission denied to read {resource} (403: {said})")]
    ReadOnlyForbidden { resource: String, said: String },
    #[error("the cluster does not serve {}", .0.join(", "))]
    MissingCrds(Vec<String>),
    #[error("the cluster serves {group} only in {served}, but this version of kflare needs {version}", group = kinds::names::GROUP, version = kinds::names::VERSION)]
    OtherVersion { served: String },
    #[error("the cluster's CRDs are older than this version of kflare: {}", outdated(.0))]
    OutdatedCrds(Vec<OutdatedCrd>),
    #[error("the namespace {0} for the leader election Lease does not exist")]
    NoSuchNamespace(String),
    #[error("the API server's list of {0} never ends: check the API server and any proxy in front of it")]
    Endless(String),
    #[error("the API server rejected the request to read {resource} ({code}: {said})")]
    Refused { resource: String, code: u16, said: String },
}

impl ClusterError {
    /// Returns the suggested fix, if there is one.
    pub(crate) fn next(&self) -> Option<String> {
        let next = match self {
            Self::Kubeconfig { .. } => "fix the file, or select another with --kubeconfig or KUBECONFIG".to_owned(),
            Self::Context { .. } => "select an existing context with --context".to_owned(),
            Self::NoContext { .. } => {
                "select one with --context or with `kubectl config use-context NAME`".to_owned()
            }
            Self::NoCluster => {
                "select a kubeconfig with --kubeconfig or KUBECONFIG; `kflare sandbox` needs no cluster".to_owned()
            }
            Self::Client { .. } => "check the certificates, credentials and proxy in the kubeconfig".to_owned(),
            Self::Credentials { .. } => {
                "check `users` in the kubeconfig, and that its `exec` command works if it has one".to_owned()
            }
            Self::Unreachable { .. } | Self::Timeout { .. } => {
                "check that it is running, that `server` in the kubeconfig is correct, and the proxy settings \
                 (HTTPS_PROXY, NO_PROXY); test the connection with `kubectl get --raw /readyz`"
                    .to_owned()
            }
            Self::Certificate { .. } => {
                "`certificate-authority-data` in the kubeconfig must be this cluster's CA; if the cluster was \
                 recreated, fetch its kubeconfig again; if `server` is an IP address, the certificate must list it"
                    .to_owned()
            }
            Self::NotKubernetes { .. } => {
                "check the scheme, host and port of `server` in the kubeconfig, and that no proxy responds \
                 instead; `kubectl get --raw /version` shows the response"
                    .to_owned()
            }
            Self::Unauthorized { .. } => "log in again to renew the credentials in the kubeconfig".to_owned(),
            Self::Forbidden { .. } => format!(
                "use other credentials, or ask an administrator to bind the ClusterRole kflare ({ROLE}) to this user"
            ),
            Self::ReadOnlyForbidden { resource, .. } if resource.starts_with(SECRET) => {
                "ask an administrator to let this user get the Secret, with a Role in its namespace".to_owned()
            }
            Self::ReadOnlyForbidden { .. } => format!(
                "use other credentials, or ask an administrator to grant this user the ClusterRole view, which \
                 {VIEW_ROLE} extends to kflare's kinds: \
                 `kubectl create clusterrolebinding NAME --clusterrole view --user USER`"
            ),
            Self::MissingCrds(_) | Self::OtherVersion { .. } | Self::OutdatedCrds(_) => UPGRADE.to_owned(),
            Self::NoSuchNamespace(name) => {
                format!("create it with `kubectl create namespace {}`, or select another with --namespace", crate::output::shell::quoted(name))
            }
            Self::Endless(_) | Self::Refused { .. } => return None,
        };
        Some(next)
    }

    /// Adapts the error for a read-only command.
    pub(crate) fn for_read_only(self) -> Self {
        match self {
            Self::Forbidden { resource, said } => Self::ReadOnlyForbidden { resource, said },
            other => other,
        }
    }

    /// Converts an error from loading a kubeconfig. `known` lists its contexts.
    pub(super) fn of_kubeconfig(path: &str, known: Vec<String>, error: &KubeconfigError) -> Self {
        let path = path.to_owned();
        let cause = match error {
            KubeconfigError::LoadContext(context) => {
                return Self::Context { path, context: context.clone(), known };
            }
            KubeconfigError::CurrentContextNotSet => return Self::NoContext { path, known },
            KubeconfigError::ReadConfig(source, _) => source.to_string(),
            KubeconfigError::Parse(source) => {
                let said = source.without_snippet().to_string();
                let said = said.lines().next().unwrap_or_default();
                format!("it is not YAML, or not a kubeconfig: {}", said)
            }
            KubeconfigError::LoadClusterOfContext(cluster) => {
                format!("the context refers to the cluster {cluster}, which the file does not define")
            }
            KubeconfigError::MissingClusterUrl => "the context's cluster has no `server`".to_owned(),
            other => other.to_string(),
        };
        Self::Kubeconfig { path, cause }
    }

    /// Converts an error from creating the client. Never quotes the proxy URL, because it may contain a password.
    pub(super) fn from_client_error(server: String, error: &kube::Error) -> Self {
        let cause = match error {
            kube::Error::Auth(source) => return Self::Credentials { server, cause: credentials(source) },
            kube::Error::ProxyProtocolUnsupported { .. } | kube::Error::ProxyProtocolDisabled { .. } => {
                "its proxy (`proxy-url` in the kubeconfig, or HTTPS_PROXY) must use http:// or https://"
                    .to_owned()
            }
            error => ErrorChain(error).to_string(),
        };
        Self::Client { server, cause }
    }

    /// Converts the error of a request that got no response, or a response that could not be parsed.
    pub(super) fn from_request_error(server: &str, error: &kube::Error) -> Self {
        let (server, cause) = (server.to_owned(), root(error));
        if let Some(source) = find_auth_error(error) {
            return Self::Credentials { server, cause: credentials(source) };
        }
        match error {
            kube::Error::SerdeError(_) | kube::Error::FromUtf8(_) => {
                Self::NotKubernetes { server, cause: ErrorChain(error).to_string() }
            }
            _ if cause.to_lowercase().contains("certificate") => Self::Certificate { server, cause },
            _ if cause.contains("corrupt message") => Self::NotKubernetes { server, cause },
            _ => Self::Unreachable { server, cause },
        }
    }
}

fn contexts(known: &[String]) -> String {
    match known {
        [] => "it defines no contexts".to_owned(),
        known => format!("available contexts: {}", known.join(", ")),
    }
}

fn outdated(outdated: &[OutdatedCrd]) -> String {
    outdated.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
}
