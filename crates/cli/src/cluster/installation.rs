//! Finds the operator's Deployment and reads its settings, so that users need not repeat them as flags.
//!
//! The URL of the Cloudflare API is never taken from there: any user who can create a Deployment could collect tokens with it.

use std::collections::BTreeMap;
use std::sync::Arc;

use anyhow::{Context, bail};
use clap::builder::Resettable;
use clap::{Args, FromArgMatches};
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::{Container, Secret, SecretKeySelector};
use kinds::{Key, names};
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt};
use operator::Config;

use super::{ClusterError, timed_request};
use crate::flags::ingress::IngressArguments;
use crate::flags::scope::{ScopeArguments, namespace};
use crate::run::{Controller, RunArguments};

/// The labels that the chart and the plain manifests give the operator's Deployment.
const LABELS: &str = "app.kubernetes.io/part-of=kflare,app.kubernetes.io/component=controller";

const DEFAULT_NAMESPACE: &str = "kflare-system";

/// The flags that select an operator, or describe one that has no Deployment.
#[derive(Args, Debug)]
pub struct OperatorArguments {
    /// Namespace of the operator
    ///
    /// Defaults to kflare-system, or to that of the cluster's only kflare Deployment. The Deployment's own settings
    /// replace the Scope and Ingress flags.
    #[arg(long, short, env = "NAMESPACE", value_name = "NAME", value_parser = namespace)]
    pub namespace: Option<String>,

    /// The scope of the operator, as for `kflare run`.
    #[command(flatten)]
    pub scope: ScopeArguments,

    /// The Ingress flags, shared with `kflare run`.
    #[command(flatten)]
    pub ingress: IngressArguments,
}

/// Whether to resolve the variables that come from Secrets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Secrets {
    Read,
    Skip,
}

/// One operator and its settings.
pub(crate) struct Installation {
    /// `None` if the operator runs elsewhere, or if the user may not list Deployments.
    pub(crate) deployment: Option<Deployment>,
    /// The operator's Lease, which is in its namespace.
    pub(crate) lease: Key,
    /// It always has Ingress settings. A default tunnel whose token was not read is a placeholder.
    pub(crate) config: Config,
    /// The value of `--controllers`. Empty without a Deployment.
    pub(crate) controllers: Vec<Controller>,
    /// Why the default tunnel's settings could not be read or used.
    pub(crate) problems: Vec<String>,
}

impl Installation {
    /// Describes an operator without a Deployment.
    pub(crate) fn new(lease: Key, config: Config) -> Self {
        Self { deployment: None, lease, config, controllers: Vec::new(), problems: Vec::new() }
    }

    /// Fails if the cluster cannot be read, or if the flags do not say which of several operators is meant.
    pub(crate) async fn find(
        client: &Client,
        server: &str,
        arguments: &OperatorArguments,
        secrets: Secrets,
    ) -> anyhow::Result<Self> {
        let Some(deployment) = select(deployments(client, server, arguments).await?, arguments)? else {
            let namespace = arguments.namespace.as_deref().unwrap_or(DEFAULT_NAMESPACE);
            let has_tunnel = arguments.ingress.cloudflare_tunnel_name.is_some();
            return Self::of(namespace, &arguments.scope, &arguments.ingress, has_tunnel);
        };
        let namespace = deployment.namespace().unwrap_or_default();
        let (mut variables, mut problems) = (plain_variables(&deployment), Vec::new());
        let mut is_hidden = false;
        for variable in container(&deployment).into_iter().flat_map(|it| it.env.iter().flatten()) {
            let source = variable.value_from.as_ref().and_then(|it| it.secret_key_ref.as_ref());
            let Some(source) = source.filter(|_| variable.name.starts_with("CLOUDFLARE_")) else { continue };
            if secrets == Secrets::Skip {
                is_hidden |= source.optional != Some(true);
                continue;
            }
            match secret_value(client, server, &namespace, source).await {
                Ok(value) => variables.extend(value.map(|it| (variable.name.clone(), it))),
                Err(problem) => problems.push(problem),
            }
        }
        problems.dedup();
        is_hidden |= !problems.is_empty();
        let mut run = parse(&deployment, &variables)?;
        let name = run.ingress.cloudflare_tunnel_name.clone();
        let mut found = match Self::of(&namespace, &run.scope, &run.ingress, name.is_some() || is_hidden) {
            Ok(found) => found,
            Err(error) => {
                problems.extend((!is_hidden).then(|| format!("{error:#}")));
                run.ingress.cloudflare_tunnel_name = None;
                Self::of(&namespace, &run.scope, &run.ingress, true)?
            }
        };
        if let Some(tunnel) = found.config.ingress.as_mut().and_then(|it| it.flags.as_mut()) {
            tunnel.name = name.unwrap_or_default();
        }
        Ok(Self { deployment: Some(deployment), controllers: run.controllers, problems, ..found })
    }

    fn of(
        namespace: &str,
        scope: &ScopeArguments,
        ingress: &IngressArguments,
        has_default_tunnel: bool,
    ) -> anyhow::Result<Self> {
        let mut config = Config::new(Arc::new(operator::clock::now));
        config.ingress = Some(ingress.dry_run_config(namespace, has_default_tunnel)?);
        scope.apply(&mut config);
        Ok(Self::new(Key::new(namespace, scope.lease.leader_election_id), config))
    }
}

async fn deployments(
    client: &Client,
    server: &str,
    arguments: &OperatorArguments,
) -> Result<Vec<Deployment>, ClusterError> {
    let own = Api::namespaced(client.clone(), arguments.namespace.as_deref().unwrap_or(DEFAULT_NAMESPACE));
    let params = ListParams::default().labels(LABELS);
    for api in [own].into_iter().chain(arguments.namespace.is_none().then(|| Api::all(client.clone()))) {
        match timed_request(server, "deployments".to_owned(), api.list(&params)).await {
            Ok(found) if !found.items.is_empty() => return Ok(found.items),
            Ok(_) | Err(ClusterError::Forbidden { .. }) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(Vec::new())
}

/// Operators in one namespace differ in their Lease.
fn select(mut found: Vec<Deployment>, arguments: &OperatorArguments) -> anyhow::Result<Option<Deployment>> {
    let lease = |it: &Deployment| {
        parse(it, &plain_variables(it)).map_or(names::LEASE, |run| run.scope.lease.leader_election_id)
    };
    let wanted = arguments.scope.lease.leader_election_id;
    if wanted != names::LEASE || found.iter().any(|it| lease(it) == wanted) {
        found.retain(|it| lease(it) == wanted);
    }
    if found.len() > 1 {
        let flags = |it: &Deployment| {
            format!("--namespace {} --leader-election-id {}", it.namespace().unwrap_or_default(), lease(it))
        };
        let choices = Vec::from_iter(found.iter().map(flags)).join(", or ");
        bail!("the cluster has several operators: select one with {choices}");
    }
    Ok(found.pop())
}

fn container(deployment: &Deployment) -> Option<&Container> {
    let containers = &deployment.spec.as_ref()?.template.spec.as_ref()?.containers;
    containers.iter().find(|it| it.args.iter().flatten().next().is_some_and(|command| command == "run"))
}

fn plain_variables(deployment: &Deployment) -> BTreeMap<String, String> {
    let variables = container(deployment).into_iter().flat_map(|it| it.env.iter().flatten());
    variables.filter_map(|it| Some((it.name.clone(), it.value.clone()?))).collect()
}

async fn secret_value(
    client: &Client,
    server: &str,
    namespace: &str,
    SecretKeySelector { name, key, optional }: &SecretKeySelector,
) -> Result<Option<String>, String> {
    let (api, title) =
        (Api::<Secret>::namespaced(client.clone(), namespace), format!("Secret {namespace}/{name}"));
    let secret = timed_request(server, title.clone(), api.get_opt(name)).await;
    let secret = secret.map_err(|error| format!("not checked: {error}"))?;
    match secret.map(|it| it.data.unwrap_or_default().remove(key)) {
        Some(Some(value)) => Ok(Some(String::from_utf8_lossy(&value.0).into_owned())),
        _ if *optional == Some(true) => Ok(None),
        Some(None) => Err(format!("{title} has no key {key}; add it, or correct cloudflare.secretRef")),
        None => Err(format!("{title} does not exist; create it, or correct cloudflare.secretRef")),
    }
}

/// Parses the container's command line, with its variables in place of this process's.
fn parse(deployment: &Deployment, variables: &BTreeMap<String, String>) -> anyhow::Result<RunArguments> {
    let command = RunArguments::augment_args(clap::Command::new("run")).args_override_self(true);
    let command = command.mut_args(|flag| {
        let value = flag.get_env().and_then(|name| variables.get(name.to_str()?));
        match value.filter(|it| !it.trim().is_empty()) {
            Some(value) => flag.default_value(&*value.clone().leak()),
            None => flag,
        }
        .env(Resettable::Reset)
    });
    let words = container(deployment).and_then(|it| it.args.clone()).unwrap_or_default();
    let parsed = command.try_get_matches_from(words).and_then(|it| RunArguments::from_arg_matches(&it));
    let parsed = parsed.map_err(|error| {
        let text = error.to_string();
        anyhow::anyhow!("{}", text.lines().next().unwrap_or_default().trim_start_matches("error: "))
    });
    parsed.with_context(|| {
        let key = Key::new(deployment.namespace().unwrap_or_default(), deployment.name_any());
        format!("this version of kflare rejects the settings of Deployment {key}; correct them, or use its version")
    })
}
