//! Builds the operator's configuration from the flags of `kflare run`.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use model::ResourceSettings;
use operator::cloudflare::budgets::Budgets;
use operator::cloudflare::transport;
use operator::{Config, LeaderConfig};

use crate::flags::{EnabledControllers, RunArguments};
use crate::process::environment;

/// Stands for no time limit. A larger value could overflow when it is added to the current time.
const A_CENTURY: Duration = Duration::from_hours(100 * 365 * 24);

/// Builds the configuration for an operator whose Lease is in `namespace`.
pub(super) fn config(arguments: &RunArguments, namespace: &str) -> anyhow::Result<Config> {
    let EnabledControllers { kinds, ingress: routing } = EnabledControllers::of(arguments, namespace)?;
    let warning = match routing.as_ref().map(|routing| &routing.connector) {
        Some(Some(connector)) => connector.warning(),
        Some(None) => Some(routing::connector::unmanaged_warning()),
        None => None,
    };
    if let Some(warning) = warning {
        tracing::warn!("{warning}");
    }
    let mut config = Config { kinds, routing, ..Config::new(Arc::new(operator::clock::now)) };
    config.seed = environment::random_number();
    config.timings = config.timings.scaled(arguments.timings_factor);
    let unless_zero = |duration: Duration| Some(duration).filter(|duration| !duration.is_zero());
    config.drift_check_interval = unless_zero(arguments.drift_check_interval);
    config.host_check_interval = unless_zero(arguments.host_check_interval);
    config.lease = kinds::Key::new(namespace, arguments.scope.leader_election_id);
    config.reconcile_timeout = unless_zero(arguments.reconcile_timeout).unwrap_or(A_CENTURY);
    config.default_deletion = arguments.default_deletion_policy.into();
    config.budgets = Arc::new(Budgets::new(arguments.cloudflare_rate_limit));
    if let Some(count) = arguments.max_concurrent_reconciles {
        config.concurrency_per_kind = count.into();
        // Twice as many, so that one busy kind cannot hold up the others.
        config.concurrency = config.concurrency.max(2 * config.concurrency_per_kind);
    }
    config.settings = Arc::new(ResourceSettings {
        events_expire: true,
        has_tenants: arguments.ingress.has_host_owners(),
        trusted: arguments.ingress.trusted(namespace),
        rename_grace: arguments.rename_grace_period,
        token_check_interval: arguments.token_check_interval,
        token_expiry_warning: arguments.token_expiry_warning,
        ..arguments.ownership.settings()
    });
    for (record_type, flag, url) in [
        ("A", "--public-ipv4-url", &arguments.public_ipv4_url),
        ("AAAA", "--public-ipv6-url", &arguments.public_ipv6_url),
    ] {
        let Some(url) = url.as_ref().filter(|it| !it.is_empty()) else { continue };
        let invalid = || {
            format!(
                "invalid {flag}: use a URL without a user name, such as https://api.cloudflare.com/cdn-cgi/trace"
            )
        };
        let url = url.parse().ok().filter(|_| !url.contains('@')).with_context(invalid)?;
        config.public_address.insert(record_type, transport::fixed(&url, record_type).with_context(invalid)?);
    }
    arguments.scope.apply(&mut config, namespace);
    check_owner(arguments, &config)?;
    config.token_reload_file.clone_from(&arguments.token_reload_file);
    let host = ["POD_NAME", "HOSTNAME"]
        .iter()
        .find_map(|name| std::env::var(name).ok().filter(|host| !host.is_empty()));
    config.leader = Some(LeaderConfig {
        namespace: namespace.to_owned(),
        name: arguments.scope.leader_election_id,
        identity: format!("{}_{:016x}", host.as_deref().unwrap_or("kflare"), config.seed),
    });
    Ok(config)
}

/// Refuses the flags that need an owner ID if there is none, and warns about its absence.
fn check_owner(arguments: &RunArguments, config: &Config) -> anyhow::Result<()> {
    let registry = &arguments.scope.registry;
    if registry.owner_id.is_none() && registry.registry_zone.is_some() {
        anyhow::bail!("--registry-zone has no effect without --owner-id: set both, or neither");
    }
    if registry.owner_id.is_none() && (registry.failover || registry.cluster_priority != 0) {
        anyhow::bail!(
            "--failover and --cluster-priority have no effect without --owner-id: give each cluster the same ID"
        );
    }
    if !config.settings.observes_only && config.registry.is_none() {
        tracing::warn!(
            "this operator has no owner ID, so a rebuilt cluster does not get its objects back, and a second cluster can \
             delete them; set --owner-id and --registry-zone (chart: ownerID and registryZone)"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use operator::telemetry::log::Level;

    use super::*;
    use crate::command_line::{Cli, Command};
    use crate::flags::log_format::LogFormat;

    fn parse(flags: &str) -> anyhow::Result<Box<RunArguments>> {
        match Cli::try_parse_from(format!("kflare run {flags}").split_whitespace())?.command {
            Command::Run(arguments) => Ok(arguments),
            _ => panic!("{flags}"),
        }
    }

    fn configured(flags: &str) -> anyhow::Result<Config> {
        config(&*parse(flags)?, "kflare-system")
    }

    #[test]
    fn the_flags_of_the_go_kflare_reach_the_configuration() {
        let config = configured(
            "--leader-election-id=a.example --watch-namespaces=a,b --watch-selector=team=a --secret-namespaces=a \
             --observe-only --rename-grace-period=30s --token-check-interval=0 --token-expiry-warning=1h \
             --max-concurrent-reconciles=5 --reconcile-timeout=0 --cloudflare-rate-limit=900 --instance-id=staging",
        )
        .unwrap();
        let expected = ResourceSettings {
            instance_id: "staging".to_owned(),
            observes_only: true,
            rename_grace: Duration::from_secs(30),
            token_check_interval: Duration::ZERO,
            token_expiry_warning: Duration::from_hours(1),
            events_expire: true,
            secret_namespaces: ["a".to_owned()].into(),
            ..ResourceSettings::default()
        };
        assert_eq!(*config.settings, expected);
        assert_eq!(configured("--instance-id=").unwrap().settings.instance_id, "");
        assert!(
            ["Staging", "a.b", "a-"].iter().all(|id| configured(&format!("--instance-id={id}")).is_err())
        );
        assert_eq!((config.leader.unwrap().name, config.routing.unwrap().lease), ("a.example", "a.example"));
        assert!(config.scope.has_namespace("b") && !config.scope.has_namespace("c"));
        assert_eq!(config.scope.selector["matchExpressions"][0]["key"], "team");
        assert_eq!((config.concurrency_per_kind, config.concurrency), (5, 10));
        assert_eq!(config.reconcile_timeout, A_CENTURY);
    }

    #[test]
    fn empty_values_mean_unset() {
        let config =
            configured("--leader-election-id= --watch-namespaces= --watch-selector= --secret-namespaces=")
                .unwrap();
        assert_eq!(config.leader.unwrap().name, kinds::names::LEASE);
        assert_eq!(config.scope, Default::default());
        assert!(config.settings.secret_namespaces.is_empty());
    }

    #[test]
    fn a_bad_scope_is_refused_with_the_name_of_the_flag() {
        for flags in ["--leader-election-id=A_b", "--watch-namespaces=a,B", "--watch-selector=a:b"] {
            let error = configured(flags).err().unwrap().to_string();
            assert!(error.contains(flags.split('=').next().unwrap()), "{error}");
        }
    }

    #[test]
    fn an_owner_and_a_registry_zone_go_together() {
        let registry = configured("--owner-id=prod --registry-zone=Example.COM. --leader-election-id=a")
            .unwrap()
            .registry
            .unwrap();
        assert_eq!(
            (&*registry.owner, &*registry.zone, registry.lease),
            ("prod", "example.com", kinds::Key::new("kflare-system", "a"))
        );
        for (flags, named) in [
            ("--owner-id=prod", "--registry-zone"),
            ("--registry-zone=example.com", "--owner-id"),
            ("--owner-id=a;b --registry-zone=example.com", "--owner-id"),
        ] {
            let error = configured(flags).err().unwrap().to_string();
            assert!(error.contains(named), "{error}");
        }
    }

    #[test]
    fn development_mode_changes_only_the_defaults_of_the_log() {
        let log = |flags| parse(flags).map(|arguments| (arguments.log_level, arguments.log_format)).unwrap();
        assert_eq!(log("--zap-devel"), (Level::Debug, LogFormat::Text));
        assert_eq!(log("--zap-devel=true --zap-encoder=json"), (Level::Debug, LogFormat::Json));
        assert_eq!(log("--zap-devel=false"), (Level::Info, LogFormat::Json));
    }
}
