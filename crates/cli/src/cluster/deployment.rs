//! Finds the operator's Deployment, and reads the flags and variables of its container.

use std::collections::BTreeMap;

use anyhow::Context;
use clap::builder::Resettable;
use clap::parser::ValueSource;
use clap::{ArgMatches, Args, FromArgMatches};
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::{ConfigMap, Container, EnvVar, Secret};
use kinds::Key;
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt};

use super::{ClusterError, timed_request};
use crate::flags::operator_flags::variable;
use crate::flags::overrides::{Values, values};
use crate::flags::run::RunArguments;

/// The labels that the chart and the plain manifests give the operator's Deployment.
const LABELS: &str = "app.kubernetes.io/part-of=kflare,app.kubernetes.io/component=controller";

/// The start of the variables of the default tunnel.
const TUNNEL_VARIABLES: &str = "CLOUDFLARE_";

/// Which of the variables that come from Secrets to resolve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Secrets {
    Read,
    /// All but those of the default tunnel.
    SkipTunnel,
    Skip,
}

/// Lists the operators in a namespace, or in all. Returns `None` if the user may not.
pub(super) async fn list(
    client: &Client,
    server: &str,
    namespace: Option<&str>,
) -> Result<Option<Vec<Deployment>>, ClusterError> {
    let api = namespace.map_or_else(|| Api::all(client.clone()), |it| Api::namespaced(client.clone(), it));
    let params = ListParams::default().labels(LABELS);
    match timed_request(server, "deployments".to_owned(), api.list(&params)).await {
        Ok(found) => Ok(Some(found.items)),
        Err(ClusterError::Forbidden { .. }) => Ok(None),
        Err(error) => Err(error),
    }
}

pub(crate) fn key(deployment: &Deployment) -> Key {
    Key::new(deployment.namespace().unwrap_or_default(), deployment.name_any())
}

/// Returns the container's command line from `run` on. It is empty if the container runs the image's default command.
fn words(container: &Container) -> Vec<&str> {
    let all = container.command.iter().chain(&container.args).flatten().map(String::as_str);
    all.skip_while(|it| *it != "run").collect()
}

fn container(deployment: &Deployment) -> Option<&Container> {
    let containers = &deployment.spec.as_ref()?.template.spec.as_ref()?.containers;
    containers.iter().find(|it| !words(it).is_empty()).or(containers.first())
}

fn command() -> clap::Command {
    RunArguments::augment_args(clap::Command::new("run"))
}

/// The variables of the operator's container.
#[derive(Default)]
pub(super) struct Environment {
    variables: BTreeMap<String, String>,
    /// Whether a variable may be missing, because its Secret or ConfigMap was not read.
    pub(super) is_partial: bool,
    /// Why a variable of the default tunnel could not be read.
    pub(super) problems: Vec<String>,
    /// Why other variables could not be read.
    pub(super) unread: Vec<String>,
    /// The Secrets that the caller may not read, by the ID of the flag that the caller's own variable supplies instead.
    pub(super) replaced: BTreeMap<String, Key>,
}

/// Why the variables of a [`Source`] are unknown.
struct Unread {
    message: String,
    is_forbidden: bool,
}

impl From<String> for Unread {
    fn from(message: String) -> Self {
        Self { message, is_forbidden: false }
    }
}

/// A Secret or ConfigMap that supplies variables.
struct Source<'c> {
    is_secret: bool,
    name: &'c str,
    is_optional: Option<bool>,
    /// The key of a single variable. Without one, every key is a variable.
    key: Option<&'c str>,
    /// The name of that variable, or the prefix of all.
    variable: &'c str,
}

/// Returns the sources in ascending order of precedence.
fn sources(container: &Container) -> Vec<Source<'_>> {
    let (mut all, command, line) = (Vec::new(), command(), words(container).join(" "));
    let is_used = |name: &str| {
        line.contains(&format!("$({name})"))
            || command.get_arguments().any(|it| it.get_env() == Some(name.as_ref()))
    };
    for from in container.env_from.iter().flatten() {
        let secret = from.secret_ref.as_ref().map(|it| (true, &it.name, it.optional));
        let source = secret.or(from.config_map_ref.as_ref().map(|it| (false, &it.name, it.optional)));
        let variable = from.prefix.as_deref().unwrap_or_default();
        all.extend(source.map(|(is_secret, name, is_optional)| Source {
            is_secret,
            name,
            is_optional,
            key: None,
            variable,
        }));
    }
    for (variable, from) in container
        .env
        .iter()
        .flatten()
        .filter(|it| is_used(&it.name))
        .filter_map(|it| Some((&it.name, it.value_from.as_ref()?)))
    {
        let secret = from.secret_key_ref.as_ref();
        let secret = secret.map(|it| (true, &it.name, it.optional, &it.key));
        let source =
            secret.or(from.config_map_key_ref.as_ref().map(|it| (false, &it.name, it.optional, &it.key)));
        all.extend(source.map(|(is_secret, name, is_optional, key)| Source {
            is_secret,
            name,
            is_optional,
            key: Some(key),
            variable,
        }));
    }
    all
}

impl Source<'_> {
    fn is_of_tunnel(&self) -> bool {
        self.variable.starts_with(TUNNEL_VARIABLES)
    }

    async fn read(
        &self,
        client: &Client,
        server: &str,
        namespace: &str,
    ) -> Result<Vec<(String, String)>, Unread> {
        let title =
            format!("{} {namespace}/{}", if self.is_secret { "Secret" } else { "ConfigMap" }, self.name);
        let data: Result<Option<BTreeMap<_, _>>, _> = if self.is_secret {
            let api = Api::<Secret>::namespaced(client.clone(), namespace);
            let text = |(key, value): (_, k8s_openapi::ByteString)| {
                (key, String::from_utf8_lossy(&value.0).into_owned())
            };
            let found = timed_request(server, title.clone(), api.get_opt(self.name)).await;
            found.map(|it| Some(it?.data.into_iter().flatten().map(text).collect()))
        } else {
            let api = Api::<ConfigMap>::namespaced(client.clone(), namespace);
            let found = timed_request(server, title.clone(), api.get_opt(self.name)).await;
            found.map(|it| Some(it?.data.unwrap_or_default()))
        };
        let reference = if self.is_of_tunnel() { "cloudflare.secretRef" } else { "the Deployment" };
        let data = data.map_err(|error| Unread {
            message: format!("not checked: {error}"),
            is_forbidden: matches!(error, ClusterError::Forbidden { .. }),
        })?;
        match (data, self.key) {
            (Some(data), None) => {
                Ok(data.into_iter().map(|(key, value)| (format!("{}{key}", self.variable), value)).collect())
            }
            (Some(data), Some(key)) if data.contains_key(key) => {
                Ok(vec![(self.variable.to_owned(), data[key].clone())])
            }
            _ if self.is_optional == Some(true) => Ok(Vec::new()),
            (Some(_), Some(key)) => {
                Err(format!("{title} has no key {key}; add it, or correct {reference}").into())
            }
            (None, _) => Err(format!("{title} does not exist; create it, or correct {reference}").into()),
        }
    }
}

impl Environment {
    /// Has only the variables whose values are in the Deployment itself.
    pub(super) fn plain(deployment: &Deployment) -> Self {
        let variables = container(deployment).into_iter().flat_map(|it| it.env.iter().flatten());
        let value =
            |variable: &EnvVar| match variable.value_from.as_ref().and_then(|it| it.field_ref.as_ref()) {
                Some(field) if field.field_path == "metadata.namespace" => deployment.namespace(),
                _ => variable.value.clone(),
            };
        let variables = variables.filter_map(|it| Some((it.name.clone(), value(it)?))).collect();
        Self { variables, ..Self::default() }
    }

    /// Skips the variables of the `overridden` flags. A variable whose Secret is forbidden gets the value that the `caller` has
    /// for it, as in a pull request's job and in the chart's init container.
    pub(super) async fn read(
        client: &Client,
        server: &str,
        deployment: &Deployment,
        secrets: Secrets,
        (overridden, caller): (&Values, &Values),
    ) -> Self {
        let (mut found, namespace) = (Self::default(), deployment.namespace().unwrap_or_default());
        let (mut sources, command) = (container(deployment).map(sources).unwrap_or_default(), command());
        for flag in command.get_arguments().filter(|it| overridden.contains_key(it.get_id().as_str())) {
            sources.retain(|it| it.key.is_none() || flag.get_env() != Some(it.variable.as_ref()));
        }
        for source in sources {
            if source.is_secret
                && (secrets == Secrets::Skip || secrets == Secrets::SkipTunnel && source.is_of_tunnel())
            {
                found.is_partial |= source.is_optional != Some(true);
                continue;
            }
            let own = caller.iter().find(|(id, _)| source.key.is_some() && variable(id) == source.variable);
            match (source.read(client, server, &namespace).await, own) {
                (Ok(variables), _) => found.variables.extend(variables),
                (Err(Unread { is_forbidden: true, .. }), Some((id, values))) if source.is_secret => {
                    found.variables.insert(source.variable.to_owned(), values.concat());
                    found.replaced.insert(id.clone(), Key::new(&namespace, source.name));
                }
                (Err(Unread { message, is_forbidden: true }), _)
                    if source.is_secret && source.is_of_tunnel() =>
                {
                    found
                        .problems
                        .push(format!("{message}; set {} in your own environment", source.variable));
                }
                (Err(problem), _) if source.is_of_tunnel() => found.problems.push(problem.message),
                (Err(problem), _) => found.unread.push(problem.message),
            }
        }
        found.problems.dedup();
        found.is_partial |= !(found.problems.is_empty() && found.unread.is_empty());
        found.variables.extend(Self::plain(deployment).variables);
        found
    }

    /// Returns the flags of `kflare run` that the container's variables and arguments set.
    pub(super) fn flags(&self, deployment: &Deployment) -> anyhow::Result<Values> {
        let mut flags = Values::new();
        for flag in command().get_arguments() {
            let value = flag.get_env().and_then(|name| self.variables.get(name.to_str()?));
            flags.extend(
                value
                    .filter(|it| !it.trim().is_empty())
                    .map(|it| (flag.get_id().to_string(), vec![it.clone()])),
            );
        }
        let expanded = |word: &str| {
            self.variables
                .iter()
                .fold(word.to_owned(), |word, (name, value)| word.replace(&format!("$({name})"), value))
        };
        let words = container(deployment).map(words).unwrap_or_default().into_iter().map(expanded);
        let matches = matches(&flags, words).with_context(|| {
            let key = key(deployment);
            format!("this version of kflare rejects the settings of Deployment {key}; correct them, or use its version")
        })?;
        flags.extend(values(&matches, ValueSource::CommandLine));
        // Such a value refers to a variable that was not read.
        flags.retain(|_, values| !values.iter().any(|it| it.starts_with("$(")));
        Ok(flags)
    }
}

/// Parses a command line of `kflare run`, with these flags in place of this process's variables.
fn matches(flags: &Values, words: impl IntoIterator<Item = String>) -> anyhow::Result<ArgMatches> {
    let command = command().args_override_self(true).mut_args(|flag| {
        match flags.get(flag.get_id().as_str()) {
            Some(values) => flag.default_values(values.iter().map(|it| &*it.clone().leak())),
            None => flag,
        }
        .env(Resettable::Reset)
    });
    command.try_get_matches_from(words).map_err(|error| {
        let text = error.to_string();
        anyhow::anyhow!("{}", text.lines().next().unwrap_or_default().trim_start_matches("error: "))
    })
}

pub(super) fn parse(flags: &Values) -> anyhow::Result<Box<RunArguments>> {
    Ok(Box::new(RunArguments::from_arg_matches(&matches(flags, ["run".to_owned()])?)?))
}
