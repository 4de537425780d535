//! Works out from `--controllers` and the related flags which controllers `kflare run` starts.

use std::collections::BTreeSet;

use anyhow::bail;
use clap::ValueEnum;
use kinds::Kind;
use routing::connector::ConnectorConfig;
use routing::types::{DefaultTunnelAccess, RoutingConfig};

use super::run::RunArguments;

/// A value of `--controllers`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Controller {
    /// Reconciles kflare's custom resources
    Resources,
    /// Serves Ingresses through the default tunnel and, with `resources`, through Tunnels that IngressClasses name
    Ingress,
    /// Runs cloudflared for the tunnels of Ingresses and Gateways
    Connector,
    /// Serves Gateways and HTTPRoutes, once their CRDs exist and kflare may list them. Requires `ingress`
    Gateway,
    /// Runs no controller, only leader election and the probes. The chart uses it after `kflare uninstall`
    None,
}

/// The controllers that this process runs.
#[derive(Debug)]
pub struct EnabledControllers {
    /// The custom resource kinds to reconcile.
    pub kinds: &'static [&'static Kind],
    /// The configuration of the Ingress controller, if it is enabled.
    pub ingress: Option<RoutingConfig>,
}

impl EnabledControllers {
    /// Selects the controllers from the flags.
    /// Fails if no controller would have work to do, or if a controller is enabled without one that it depends on.
    pub fn of(arguments: &RunArguments, namespace: &str) -> anyhow::Result<Self> {
        let asked: BTreeSet<Controller> = arguments.controllers.iter().copied().collect();
        let runs = |controller| asked.contains(&controller);
        if runs(Controller::None) {
            if asked.len() > 1 {
                bail!("--controllers: none cannot be combined with a controller");
            }
            return Ok(Self { kinds: &[], ingress: None });
        }
        if runs(Controller::Connector) && !runs(Controller::Ingress) {
            bail!(
                "--controllers: the connector controller requires the ingress controller: use \
                 ingress,connector"
            );
        }
        if runs(Controller::Gateway) && !runs(Controller::Ingress) {
            bail!(
                "--controllers: the gateway controller requires the ingress controller: use ingress,gateway"
            );
        }
        if arguments.enable_gateway_api {
            bail!(
                "--enable-gateway-api is not supported: kflare does not serve the GatewayClass of STRRL's ingress \
                 controller, and would remove the hosts of its Gateways. Follow docs/migrate-from-strrl.md, then \
                 remove this flag and keep gateway in --controllers"
            );
        }
        let connector: Option<ConnectorConfig> = match runs(Controller::Connector) {
            true => arguments.connector.config()?,
            false => None,
        };
        let mut ingress = match runs(Controller::Ingress) {
            true => Some(arguments.ingress.config(namespace, connector)?),
            false => None,
        };
        if let Some(ingress) = &mut ingress {
            arguments.ingress.check_cluster_domain()?;
            ingress.sources.gateway_controller.take_if(|_| !runs(Controller::Gateway));
        }
        let kinds = if runs(Controller::Resources) { kinds::KINDS } else { &[] };
        let access = ingress.as_ref().and_then(|ingress| ingress.flags.as_ref()).map(|flags| &flags.access);
        match access {
            None if kinds.is_empty() => bail!(
                "--controllers: without the resources controller, Ingresses need a default tunnel: set \
                 --cloudflare-api-token, --cloudflare-account-id and --cloudflare-tunnel-name"
            ),
            Some(DefaultTunnelAccess::Account(_)) if kinds.is_empty() => bail!(
                "--cloudflare-account requires the resources controller: use --controllers resources,ingress, or \
                 set --cloudflare-api-token and --cloudflare-account-id instead"
            ),
            Some(_) | None => {}
        }
        Ok(Self { kinds, ingress })
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;
    use crate::command_line::{Cli, Command};

    const TUNNEL: &str = "--cloudflare-api-token=t0ken-of-forty-characters-0123456789abcd --cloudflare-account-id=a \
         --cloudflare-tunnel-name=edge";

    fn duties(flags: &str) -> anyhow::Result<EnabledControllers> {
        let line = format!("kflare run {flags}");
        let Command::Run(arguments) = Cli::try_parse_from(line.split_whitespace())?.command else {
            panic!("{line}")
        };
        EnabledControllers::of(&arguments, "kflare-system")
    }

    #[test]
    fn everything_runs_that_the_flags_give_work_to() {
        let all = duties(TUNNEL).unwrap();
        assert_eq!(all.kinds.len(), kinds::KINDS.len());
        assert!(all.ingress.is_some_and(|ingress| ingress.connector.is_some()));
        let own = duties("").unwrap();
        assert!(own.ingress.is_some_and(|ingress| ingress.flags.is_none()) && !own.kinds.is_empty());
        let account = duties("--cloudflare-account main --cloudflare-tunnel-name edge").unwrap();
        let flags = account.ingress.and_then(|ingress| ingress.flags).unwrap();
        assert!(matches!(flags.access, DefaultTunnelAccess::Account(name) if name == "main"));
    }

    #[test]
    fn ingresses_alone_need_no_kind_of_ours() {
        let alone = duties(&format!("--controllers ingress,connector {TUNNEL}")).unwrap();
        assert!(alone.kinds.is_empty());
        assert!(alone.ingress.unwrap().connector.is_some());
        let without = duties(&format!("--controllers ingress {TUNNEL}")).unwrap();
        assert!(without.ingress.unwrap().connector.is_none());
        let own = duties(&format!("--controllers resources {TUNNEL}")).unwrap();
        assert!(own.ingress.is_none() && !own.kinds.is_empty());
    }

    #[test]
    fn gateways_are_served_unless_the_controller_is_left_out() {
        let name = |flags| duties(flags).unwrap().ingress.unwrap().sources.gateway_controller;
        assert_eq!(name("--enable-gateway-api=false").unwrap(), "kflare.dev/gateway");
        assert_eq!(name("--gateway-controller-name kflare.dev/b").unwrap(), "kflare.dev/b");
        assert_eq!(name("--controllers resources,ingress"), None);
    }

    #[test]
    fn the_cluster_domain_may_end_in_a_dot_and_unused_flags_are_not_checked() {
        let routing = duties("--cluster-domain Cluster.local.").unwrap().ingress.unwrap();
        assert_eq!(routing.cluster_domain, "cluster.local");
        assert!(duties("--controllers resources --cluster-domain=/ --cloudflared-protocol tcp").is_ok());
        assert!(duties("--no-connector --cloudflared-protocol tcp").is_ok());
    }

    #[test]
    fn none_runs_nothing_even_with_a_default_tunnel() {
        let idle = duties(&format!("--controllers none {TUNNEL}")).unwrap();
        assert!(idle.kinds.is_empty() && idle.ingress.is_none());
    }

    #[test]
    fn what_leaves_nothing_to_do_is_refused_with_what_to_write() {
        for (flags, fix) in [
            ("--controllers ingress", "--cloudflare-tunnel-name"),
            ("--controllers resources,connector", "ingress,connector"),
            ("--controllers resources,gateway", "ingress,gateway"),
            ("--enable-gateway-api", "migrate-from-strrl.md"),
            ("--gateway-controller-name example.com/b", "write kflare.dev/"),
            ("--gateway-controller-name kflare.dev/a/b", "write kflare.dev/"),
            ("--gateway-controller-name kflare.dev/", "write kflare.dev/"),
            ("--gateway-controller-name kflare.dev/finalizer", "another finalizer"),
            ("--cluster-domain cluster..local", "like cluster.local"),
            ("--cloudflared-protocol tcp", "auto, quic or http2"),
            ("--controllers none,ingress", "cannot be combined"),
            ("--controllers dns", "resources, ingress, connector"),
            ("--cloudflare-account main", "--cloudflare-tunnel-name"),
            (
                "--cloudflare-account main --cloudflare-account-id a --cloudflare-tunnel-name edge",
                "unset --cloudflare-account-id (CLOUDFLARE_ACCOUNT_ID)",
            ),
            (
                "--controllers ingress --cloudflare-account main --cloudflare-tunnel-name edge",
                "--controllers resources,ingress",
            ),
            ("--cloudflare-account-id a --cloudflare-tunnel-name edge", "--cloudflare-api-token"),
            (
                "--cloudflare-api-token t0ken-of-forty-characters-0123456789abcd --cloudflare-tunnel-name edge",
                "account-id",
            ),
        ] {
            let error = duties(flags).unwrap_err().to_string();
            assert!(error.contains(fix), "{flags}: {error}");
        }
    }
}
