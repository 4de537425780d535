//! Gives every command the operator's settings: those of its Deployment, unless the user's flags override them.
//!
//! The caller's variables of `kflare run`, such as `CLUSTER_DOMAIN`, override nothing. They only select an operator, describe one
//! that has no Deployment, or replace a value in a forbidden Secret, and the summary then names them.
//!
//! The URL of the Cloudflare API is never taken from there: any user who can create a Deployment could collect tokens with it.

use std::collections::BTreeSet;
use std::sync::Arc;

use anyhow::Context;
use clap::Args;
use k8s_openapi::api::apps::v1::Deployment;
use kinds::Key;
use kube::Client;
use model::message::listed;
use operator::Config;
use operator::cloudflare::budgets::Budgets;
use operator::credentials::caller::CallerToken;
use routing::types::{DefaultTunnel, DefaultTunnelAccess, RoutingConfig};

use super::ClusterError;
pub(crate) use super::deployment::Secrets;
use super::deployment::{self, Environment, key};
use super::selection::{LEASE, select, selecting_flags};
use crate::flags::operator_flags::variable;
use crate::flags::scope::namespace;
use crate::flags::{Controller, IngressArguments, Overrides, RunArguments, ScopeArguments, Values};

const DEFAULT_NAMESPACE: &str = "kflare-system";

const TUNNEL_NAME: &str = "cloudflare_tunnel_name";
const ACCOUNT: &str = "cloudflare_account";
const NAMESPACE: &str = "namespace";
const TOKEN: &str = "cloudflare_api_token";
const CREDENTIALS: [&str; 2] = [TOKEN, "cloudflare_account_id"];

/// The flags that select an operator, or describe one that has no Deployment.
#[derive(Args, Debug)]
pub struct OperatorArguments {
    /// The flags that were given.
    #[command(flatten)]
    pub overrides: Overrides,

    /// Namespace of the operator
    ///
    /// Defaults to kflare-system, or to that of the cluster's only kflare Deployment. It does not filter the output. If you have rights in only one namespace, name that one.
    #[arg(long, short, value_name = "NAME", value_parser = namespace)]
    pub namespace: Option<String>,

    /// Accepted as in kubectl; every namespace that the operator watches is always read
    #[arg(long, short = 'A', hide_short_help = true, env = "KFLARE_ALL_NAMESPACES", value_parser = clap::builder::BoolishValueParser::new())]
    pub all_namespaces: bool,

    /// The scope of the operator, as for `kflare run`.
    #[command(flatten)]
    pub scope: ScopeArguments,

    /// The Ingress flags, shared with `kflare run`.
    #[command(flatten)]
    pub ingress: IngressArguments,
}

/// Where to look for the operator.
#[derive(Clone, Copy)]
pub(crate) enum Search<'n> {
    /// In this namespace. Without one, in the default namespace and then in all.
    Nearest(Option<&'n str>),
    /// Only in this namespace and with the Lease of the flags, so that another installation is never taken for a removed one.
    Exactly(Option<&'n str>),
}

/// The flags that the operator runs with.
pub(crate) struct OperatorSettings {
    /// `None` if the operator runs elsewhere, or if the user may not list Deployments.
    pub(crate) deployment: Option<Box<Deployment>>,
    pub(crate) namespace: String,
    pub(crate) flags: Box<RunArguments>,
    /// The name, which may be empty, of a default tunnel that `flags` leave out because its settings were not all read.
    pub(crate) unread_tunnel: Option<String>,
    /// Why they could not be read or used.
    pub(crate) problems: Vec<String>,
    /// Why other settings could not be read.
    pub(crate) unread: Vec<String>,
    /// Says which operator was found, or that none was.
    pub(crate) summary: String,
    /// Whether none was found, although the cluster has one.
    pub(crate) is_elsewhere: bool,
    /// The end of the summary, if the caller's variables had an effect.
    pub(crate) variables_note: Option<String>,
    /// The IDs of the flags for which the caller's variable has the value that is in effect.
    pub(crate) as_in_variables: BTreeSet<String>,
    /// It replaces the tokens of accounts whose Secrets are forbidden.
    pub(crate) caller_token: Option<CallerToken>,
}

/// Returns the flags on the command line, together with these values of variables.
fn given(overrides: &Overrides, variables: &Values) -> Values {
    let mut all = variables.clone();
    all.extend(overrides.command_line.clone());
    // Each command has its own meaning for this flag.
    all.remove(NAMESPACE);
    all
}

/// Returns the caller's variables for the flags that `is_wanted` accepts and that the command line lacks.
fn variables(overrides: &Overrides, is_wanted: impl Fn(&str) -> bool) -> Values {
    let mut all = overrides.of_run.clone();
    // `kflare plan` has a --namespace for manifests, which does not replace the operator's.
    all.retain(|id, _| is_wanted(id) && (id == NAMESPACE || !overrides.command_line.contains_key(id)));
    // A flag beats the variables of the other way to name an account. Beside an account resource, the token is only the caller's.
    if CREDENTIALS.iter().any(|id| overrides.command_line.contains_key(*id)) {
        all.remove(ACCOUNT);
    }
    if overrides.command_line.contains_key(ACCOUNT) || all.contains_key(ACCOUNT) {
        all.retain(|id, _| !CREDENTIALS.contains(&id.as_str()));
    }
    all
}

fn variables_note(ids: impl IntoIterator<Item = String>) -> Option<String> {
    let names = Vec::from_iter(BTreeSet::from_iter(ids.into_iter().map(|id| variable(&id).to_owned())));
    (!names.is_empty()).then(|| format!("taken from your environment: {}", names.join(", ")))
}

fn caller_token(overrides: &Overrides) -> CallerToken {
    let token = overrides.command_line.get(TOKEN).or(overrides.of_run.get(TOKEN));
    CallerToken::new(token.map(|values| values.concat()).as_deref())
}

/// The operators that a search has found.
struct Candidates {
    selected: Option<Deployment>,
    /// The flags that would select each.
    known: Vec<String>,
    may_not_list_all: bool,
}

impl Candidates {
    async fn list(
        (client, server): (&Client, &str),
        (asked, is_exact): (Option<&str>, bool),
        given: &Values,
    ) -> anyhow::Result<Self> {
        let own = deployment::list(client, server, Some(asked.unwrap_or(DEFAULT_NAMESPACE))).await?;
        let (mut may_not_list_all, mut own, mut others) = (false, own.unwrap_or_default(), Vec::new());
        if own.is_empty() {
            let all = deployment::list(client, server, None).await?;
            (may_not_list_all, others) = (all.is_none(), all.unwrap_or_default());
            if asked.is_none() && !is_exact {
                own.clone_from(&others);
            }
        }
        let known = Vec::from_iter(if own.is_empty() { &others } else { &own }.iter().map(selecting_flags));
        Ok(Self { selected: select(own, given, is_exact)?, known, may_not_list_all })
    }
}

impl OperatorSettings {
    /// Takes the settings from the flags and the caller's variables alone. `namespace` is the one that a flag names.
    pub(crate) fn of_flags(
        namespace: Option<&str>,
        overrides: &Overrides,
        why: &str,
    ) -> anyhow::Result<Self> {
        // Without a tunnel's name, the credentials in the environment describe no operator.
        let has_tunnel = overrides.has(TUNNEL_NAME) || overrides.of_run.contains_key(TUNNEL_NAME);
        let mut used =
            variables(overrides, |id| id != NAMESPACE && (has_tunnel || !CREDENTIALS.contains(&id)));
        let of_variable = if namespace.is_some() { None } else { namespace_variable(overrides) };
        used.extend(of_variable.iter().map(|name| (NAMESPACE.to_owned(), vec![name.clone()])));
        let note = variables_note(used.keys().cloned());
        let flags = deployment::parse(&given(overrides, &used));
        let settings = Self {
            deployment: None,
            namespace: namespace.or(of_variable.as_deref()).unwrap_or(DEFAULT_NAMESPACE).to_owned(),
            flags: flags.with_context(|| note.clone().unwrap_or_else(|| "invalid flags".to_owned()))?,
            unread_tunnel: None,
            problems: Vec::new(),
            unread: Vec::new(),
            summary: format!("{why}, so the operator's settings come from this command's flags"),
            is_elsewhere: false,
            variables_note: None,
            as_in_variables: used.into_keys().collect(),
            caller_token: Some(caller_token(overrides)),
        };
        Ok(settings.with_note(note))
    }

    fn with_note(mut self, note: Option<String>) -> Self {
        self.summary.extend(note.iter().map(|note| format!("; {note}")));
        Self { variables_note: note, ..self }
    }

    /// Fails if the cluster cannot be read, or if the flags do not say which of several operators is meant.
    pub(crate) async fn find(
        cluster: (&Client, &str),
        search: Search<'_>,
        overrides: &Overrides,
        secrets: Secrets,
    ) -> anyhow::Result<Self> {
        let (flag, is_exact) = match search {
            Search::Nearest(namespace) => (namespace, false),
            Search::Exactly(namespace) => (namespace, true),
        };
        let mut selecting = variables(overrides, |id| id == LEASE);
        let of_variable = if flag.is_some() { None } else { namespace_variable(overrides) };
        selecting.extend(of_variable.iter().map(|name| (NAMESPACE.to_owned(), vec![name.clone()])));
        let asked = flag.or(of_variable.as_deref());
        let mut found = Candidates::list(cluster, (asked, is_exact), &given(overrides, &selecting)).await?;
        // A variable that selects no operator is meant for another program.
        if found.selected.is_none() && !selecting.is_empty() && !is_exact {
            found.selected =
                Candidates::list(cluster, (flag, false), &overrides.command_line).await?.selected;
            selecting.clear();
        }
        let Candidates { selected, known, may_not_list_all } = found;
        if let Some(deployment) = selected {
            // Without a tunnel's name, the credentials in the environment may be meant for another tool.
            let credentials =
                variables(overrides, |id| overrides.has(TUNNEL_NAME) && CREDENTIALS.contains(&id));
            let flags = given(overrides, &credentials);
            let overridden = if overrides.has(TUNNEL_NAME) { flags.clone() } else { Values::new() };
            let caller = (&overridden, &given(overrides, &overrides.of_run));
            let environment = Environment::read(cluster.0, cluster.1, &deployment, secrets, caller).await;
            // The caller's token has a note of its own.
            let replaced = environment.replaced.keys().filter(|id| *id != TOKEN).cloned();
            let note = variables_note(selecting.into_keys().chain(credentials.into_keys()).chain(replaced));
            return Ok(
                Self::of_deployment(deployment, environment, (overrides, flags), secrets)?.with_note(note)
            );
        }
        let namespace = asked.unwrap_or(DEFAULT_NAMESPACE);
        let why = match known.is_empty() {
            true if may_not_list_all => "you may not list all Deployments".to_owned(),
            true if asked.is_some() || is_exact => {
                format!("found no Deployment of kflare in namespace {namespace} or elsewhere")
            }
            true => "found no Deployment of kflare".to_owned(),
            false => format!(
                "found no matching operator in namespace {namespace} (select one with {})",
                known.join(", or ")
            ),
        };
        Ok(Self { is_elsewhere: !known.is_empty(), ..Self::of_flags(flag, overrides, &why)? })
    }

    /// `given` are the flags that replace the Deployment's.
    fn of_deployment(
        deployment: Deployment,
        environment: Environment,
        (overrides, given): (&Overrides, Values),
        secrets: Secrets,
    ) -> anyhow::Result<Self> {
        let (mut values, key, mut caller_token) =
            (environment.flags(&deployment)?, key(&deployment), caller_token(overrides));
        if let Some(secret) = environment.replaced.get(TOKEN) {
            caller_token.replace(secret);
            caller_token.has_default_tunnel = true;
        }
        let (has_account, has_credentials) =
            (given.contains_key(ACCOUNT), CREDENTIALS.iter().any(|id| given.contains_key(*id)));
        values.retain(|id, _| {
            !(has_account && CREDENTIALS.contains(&id.as_str()) || has_credentials && id == ACCOUNT)
        });
        values.extend(given);
        let same = overrides.of_run.iter().filter(|(id, value)| values.get(*id) == Some(value));
        let as_in_variables = same.map(|(id, _)| id.clone()).collect();
        let (mut flags, Environment { is_partial, mut problems, unread, .. }) =
            (deployment::parse(&values)?, environment);
        let is_unread = match flags.ingress.config("", None).map(|it| it.flags) {
            Ok(Some(_)) => {
                // The user's credentials replace those that could not be read.
                problems.retain(|_| !has_credentials && !has_account);
                false
            }
            _ if is_partial => true,
            Ok(None) => false,
            Err(_) if secrets != Secrets::Read => true,
            Err(error) if has_account || has_credentials || overrides.has(TUNNEL_NAME) => return Err(error),
            Err(error) => {
                problems.push(format!("{error:#}"));
                true
            }
        };
        let namespaces =
            Vec::from_iter(flags.scope.watch_namespaces.iter().filter(|it| !it.is_empty()).cloned());
        let mut summary = format!("the operator is Deployment {key}");
        summary.extend(
            (!namespaces.is_empty()).then(|| format!(", limited to the namespaces {}", listed(&namespaces))),
        );
        summary.extend(
            flags
                .scope
                .watch_selector
                .iter()
                .filter(|it| !it.is_null())
                .map(|_| ", limited by --watch-selector"),
        );
        Ok(Self {
            unread_tunnel: is_unread.then(|| flags.ingress.take_default_tunnel()),
            summary,
            unread,
            namespace: key.namespace.to_string(),
            deployment: Some(Box::new(deployment)),
            is_elsewhere: false,
            variables_note: None,
            as_in_variables,
            caller_token: Some(caller_token),
            flags,
            problems,
        })
    }

    /// Whether the operator is known to run without this controller.
    pub(crate) fn lacks(&self, controller: Controller) -> bool {
        !self.flags.controllers.contains(&controller)
    }

    pub(crate) fn config(&self, routing: RoutingConfig) -> Config {
        let mut config = Config::new(Arc::new(operator::clock::now));
        let has_tenants = routing.host_ownership == routing::types::HostOwnership::Namespace;
        let trusted = routing.trusted.clone();
        config.routing = Some(routing);
        config.default_deletion = self.flags.default_deletion_policy.into();
        let (lacks_connector, flags) = (self.lacks(Controller::Connector), self.flags.ownership.settings());
        config.settings =
            Arc::new(model::ResourceSettings { has_tenants, trusted, lacks_connector, ..flags });
        config.lease = Key::new(&self.namespace, self.flags.scope.leader_election_id);
        config.budgets = Arc::new(Budgets::new(self.flags.cloudflare_rate_limit));
        config.token_reload_file.clone_from(&self.flags.token_reload_file);
        config.caller_token.clone_from(&self.caller_token);
        self.flags.scope.apply(&mut config, &self.namespace);
        config
    }
}

/// Returns the controller names under which the cluster's operators serve classes.
pub(crate) async fn controller_names(
    client: &Client,
    server: &str,
) -> Result<BTreeSet<String>, ClusterError> {
    let mut names = BTreeSet::new();
    for operator in deployment::list(client, server, None).await?.unwrap_or_default() {
        let flags =
            Environment::plain(&operator).flags(&operator).and_then(|values| deployment::parse(&values));
        // An operator of another version may have flags that this one lacks.
        if let Ok(routing) = flags.and_then(|flags| flags.ingress.dry_run_config("", false)) {
            names.extend(
                routing.sources.gateway_controller.into_iter().chain([routing.sources.controller_class]),
            );
        }
    }
    Ok(names)
}

/// Returns the value of `NAMESPACE`, if it is a namespace's name and not the default anyway.
fn namespace_variable(overrides: &Overrides) -> Option<String> {
    let name = namespace(&overrides.of_run.get(NAMESPACE)?.concat()).ok()?;
    (name != DEFAULT_NAMESPACE).then_some(name)
}

/// One operator, as `kflare check` and `kflare status` see it.
pub(crate) struct Installation {
    pub(crate) deployment: Option<Box<Deployment>>,
    /// The operator's Lease, which is in its namespace.
    pub(crate) lease: Key,
    /// It always has Ingress settings. A default tunnel whose token was not read is a placeholder.
    pub(crate) config: Config,
    /// The controllers that it runs. Empty without a Deployment.
    pub(crate) controllers: Vec<Controller>,
    /// Why the default tunnel's settings could not be read or used.
    pub(crate) problems: Vec<String>,
    pub(crate) summary: String,
    pub(crate) is_elsewhere: bool,
    /// The end of the summary, if the caller's variables had an effect.
    pub(crate) variables_note: Option<String>,
}

impl Installation {
    /// Says what the caller's environment has contributed so far, for a command that prints no summary.
    pub(crate) fn notes(&self) -> impl Iterator<Item = String> {
        let of_token = self.config.caller_token.as_ref().and_then(CallerToken::note);
        self.variables_note.clone().into_iter().chain(of_token)
    }

    /// Whether the Deployment only stands for the operator that the sandbox runs itself.
    pub(crate) fn is_simulated(&self) -> bool {
        let manager = self
            .deployment
            .as_ref()
            .and_then(|it| it.metadata.labels.as_ref()?.get("app.kubernetes.io/managed-by"));
        manager.is_some_and(|it| it == "kflare-sandbox")
    }

    /// Describes an operator without a Deployment.
    pub(crate) fn new(lease: Key, config: Config) -> Box<Self> {
        let (controllers, problems, summary) = Default::default();
        Box::new(Self {
            deployment: None,
            lease,
            config,
            controllers,
            problems,
            summary,
            is_elsewhere: false,
            variables_note: None,
        })
    }

    pub(crate) async fn find(
        client: &Client,
        server: &str,
        arguments: &OperatorArguments,
        secrets: Secrets,
    ) -> anyhow::Result<Box<Self>> {
        let search = Search::Nearest(arguments.namespace.as_deref().filter(|it| !it.is_empty()));
        let found = OperatorSettings::find((client, server), search, &arguments.overrides, secrets).await?;
        Self::of(found)
    }

    /// Finds the operator for a command that has no flags to describe one.
    pub(crate) async fn in_namespace(
        client: &Client,
        server: &str,
        namespace: Option<&str>,
    ) -> anyhow::Result<Box<Self>> {
        let overrides = Overrides::of_environment();
        Self::of(
            OperatorSettings::find((client, server), Search::Nearest(namespace), &overrides, Secrets::Read)
                .await?,
        )
    }

    fn of(found: OperatorSettings) -> anyhow::Result<Box<Self>> {
        let (ingress, scope) = (&found.flags.ingress, &found.flags.scope);
        let mut routing =
            ingress.dry_run_config(&found.namespace, ingress.cloudflare_tunnel_name.is_some())?;
        let placeholder = found
            .unread_tunnel
            .clone()
            .map(|name| DefaultTunnel { name, access: DefaultTunnelAccess::Unsaid });
        routing.flags = routing.flags.or(placeholder);
        let (config, lease) = (found.config(routing), Key::new(&found.namespace, scope.leader_election_id));
        let OperatorSettings {
            deployment,
            flags,
            mut problems,
            unread,
            summary,
            is_elsewhere,
            variables_note,
            ..
        } = found;
        problems.extend(unread);
        let mut controllers = if deployment.is_some() { flags.controllers } else { Vec::new() };
        if flags.connector.no_connector {
            controllers.retain(|controller| *controller != Controller::Connector);
        }
        Ok(Box::new(Self {
            deployment,
            lease,
            config,
            controllers,
            problems,
            summary,
            is_elsewhere,
            variables_note,
        }))
    }
}
