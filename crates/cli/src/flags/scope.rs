//! The flags that limit an operator to a part of the cluster, so that several can run side by side.

use std::collections::BTreeSet;
use std::sync::Arc;

use clap::Args;
use clap::builder::BoolishValueParser;
use operator::Config;
use operator::cache::scope::Scope;
use serde_json::Value;

use super::registry::RegistryArguments;

const SCOPE: &str = "Scope";

/// The maximum length of a namespace name, which is a DNS-1123 label.
const LABEL_MAX: usize = 63;

/// The maximum length of a Lease name, which is a DNS-1123 subdomain.
const SUBDOMAIN_MAX: usize = 253;

pub(crate) const NAMESPACE_SYNTAX: &str = "a namespace name must have at most 63 characters from a-z, 0-9 and -, and must start and \
                                           end with a letter or digit, for example kflare-system";

/// The flags that say what an operator may read and change.
#[derive(Args, Debug)]
pub struct ScopeArguments {
    /// Only read Cloudflare and report differences
    ///
    /// Treats every resource and Ingress as if it had the annotation kflare.dev/management-policy: observe.
    #[arg(long, hide_short_help = true, help_heading = SCOPE, env = "OBSERVE_ONLY", value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "false", default_missing_value = "true", value_parser = BoolishValueParser::new())]
    pub observe_only: bool,

    /// Watch only these namespaces, comma-separated
    ///
    /// A CloudflareAccount counts as watched if its token Secret is in one of them.
    #[arg(long, hide_short_help = true, help_heading = SCOPE, env = "WATCH_NAMESPACES", value_name = "NAMES", value_delimiter = ',', value_parser = namespace)]
    pub watch_namespaces: Vec<String>,

    /// Reconcile only the custom resources that match this label selector
    ///
    /// The resources that they refer to, including the CloudflareAccount, must match too. Ingresses are selected by
    /// their class instead.
    #[arg(long, hide_short_help = true, help_heading = SCOPE, env = "WATCH_SELECTOR", value_name = "SELECTOR", value_parser = model::selector::parse)]
    pub watch_selector: Option<Value>,

    /// Use Secrets only in these namespaces, comma-separated
    ///
    /// kflare then needs no access to the Secrets of other namespaces.
    #[arg(long, hide_short_help = true, help_heading = SCOPE, env = "SECRET_NAMESPACES", value_name = "NAMES", value_delimiter = ',', value_parser = namespace)]
    pub secret_namespaces: Vec<String>,

    /// Name of the operator's leader election Lease
    ///
    /// Operators that watch different resources and share a namespace each need their own.
    #[arg(long, hide_short_help = true, help_heading = SCOPE, env = "LEADER_ELECTION_ID", value_name = "NAME", default_value = kinds::names::LEASE, value_parser = lease)]
    pub leader_election_id: &'static str,

    /// The flags of the ownership registry.
    #[command(flatten)]
    pub registry: RegistryArguments,
}

impl ScopeArguments {
    /// Copies the flags into a configuration that already has its Ingress settings. `namespace` is the operator's.
    pub fn apply(&self, config: &mut Config, namespace: &str) {
        let registry = self.registry.config(kinds::Key::new(namespace, self.leader_election_id));
        config.registry = registry.filter(|it| !it.owner.is_empty());
        let selector = self.watch_selector.clone().unwrap_or_default();
        config.scope = Scope { namespaces: set(&self.watch_namespaces), selector };
        let settings = Arc::make_mut(&mut config.settings);
        (settings.observes_only, settings.secret_namespaces) =
            (self.observe_only, set(&self.secret_namespaces));
        if let Some(ingress) = &mut config.routing {
            ingress.lease = self.leader_election_id;
        }
        let secrets = &settings.secret_namespaces;
        if !secrets.is_empty() && !secrets.iter().any(|namespace| config.scope.has_namespace(namespace)) {
            tracing::warn!(
                "--secret-namespaces lists none of --watch-namespaces, so no CloudflareAccount can be used"
            );
        }
    }
}

fn set(namespaces: &[String]) -> BTreeSet<String> {
    namespaces.iter().filter(|name| !name.is_empty()).cloned().collect()
}

fn is_label(text: &str) -> bool {
    let fits = |c: u8| c.is_ascii_lowercase() || c.is_ascii_digit() || c == b'-';
    text.bytes().all(fits) && !text.starts_with('-') && !text.ends_with('-')
}

/// Validates a namespace name. An empty value is accepted and means unset, because Helm charts often pass one.
pub(crate) fn namespace(text: &str) -> Result<String, String> {
    let text = text.trim();
    if text.len() <= LABEL_MAX && is_label(text) {
        return Ok(text.to_owned());
    }
    Err(NAMESPACE_SYNTAX.to_owned())
}

/// Validates a Lease name. It is leaked, because the process uses it until it exits.
fn lease(text: &str) -> Result<&'static str, String> {
    let text = text.trim();
    if text.is_empty() {
        return Ok(kinds::names::LEASE);
    }
    if text.len() <= SUBDOMAIN_MAX && text.split('.').all(|label| !label.is_empty() && is_label(label)) {
        return Ok(text.to_owned().leak());
    }
    Err("a Lease name must have at most 253 characters from a-z, 0-9, - and ., for example kflare-team-a"
        .to_owned())
}
