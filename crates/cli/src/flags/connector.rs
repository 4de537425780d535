//! The flags that configure the cloudflared Deployment (the connector) that kflare runs for a tunnel.
//!
//! They have the same names as in STRRL's ingress controller, so its manifests keep working.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use clap::builder::BoolishValueParser;
use routing::connector::{ConnectorConfig, Customization, Pods, Replicas};

use super::run::positive;
use crate::flags::text::trimmed;

const CONNECTOR: &str = "cloudflared";

/// The value of `--cloudflared-replica-count` that leaves the count to an autoscaler.
const EXTERNAL: &str = "external";

/// The cloudflared flags. They apply only when the Ingress controller is enabled.
#[derive(Args, Debug)]
#[command(next_help_heading = CONNECTOR)]
pub struct ConnectorArguments {
    /// Do not manage cloudflared
    ///
    /// kflare then neither creates nor changes a Deployment or Secret for cloudflared. Give your own cloudflared the
    /// variable TUNNEL_DISABLE_PATH_NORMALIZATION=true, which the rules that reject `..` in a path depend on.
    #[arg(long, env = "KFLARE_NO_CONNECTOR", value_parser = BoolishValueParser::new())]
    pub no_connector: bool,

    /// Container image of cloudflared
    ///
    /// Without this flag, an existing Deployment keeps its image, and a new one runs Cloudflare's own
    /// `cloudflare/cloudflared:2026.12.2`.
    #[arg(long, hide_short_help = true, env = "CLOUDFLARED_IMAGE", value_name = "IMAGE", value_parser = trimmed)]
    pub cloudflared_image: Option<String>,

    /// Pull policy of the cloudflared image
    #[arg(
        long,
        hide_short_help = true,
        env = "CLOUDFLARED_IMAGE_PULL_POLICY",
        value_name = "POLICY",
        default_value = "IfNotPresent"
    )]
    pub cloudflared_image_pull_policy: String,

    /// Protocol that cloudflared uses to connect to Cloudflare: auto, quic or http2
    #[arg(
        long,
        hide_short_help = true,
        env = "CLOUDFLARED_PROTOCOL",
        value_name = "PROTOCOL",
        default_value = "auto"
    )]
    pub cloudflared_protocol: String,

    /// Extra cloudflared arguments, inserted between `tunnel` and `run`
    ///
    /// Separate them with commas in the flag, or with spaces in the environment variable. For a flag that cloudflared
    /// accepts only after `run`, set its variable under `env` in --cloudflared-deployment-config.
    #[arg(
        long,
        hide_short_help = true,
        env = "CLOUDFLARED_EXTRA_ARGS",
        value_name = "ARGUMENTS",
        allow_hyphen_values = true
    )]
    pub cloudflared_extra_args: Vec<String>,

    /// Number of cloudflared Pods, or `external` to leave it to an autoscaler
    #[arg(long, hide_short_help = true, env = "CLOUDFLARED_REPLICA_COUNT", value_name = "NUMBER", default_value = "2", value_parser = replicas)]
    pub cloudflared_replica_count: Replicas,

    /// JSON file with resources, probes, volumes, the rollout strategy and other settings for cloudflared
    #[arg(long, hide_short_help = true, env = "CLOUDFLARED_DEPLOYMENT_CONFIG", value_name = "FILE")]
    pub cloudflared_deployment_config: Option<PathBuf>,

    /// Time between reads of a tunnel's token from Cloudflare
    ///
    /// A changed token triggers a rolling restart of the cloudflared Pods.
    #[arg(long, hide_short_help = true, env = "CLOUDFLARED_TOKEN_INTERVAL", value_name = "DURATION", default_value = "5m", value_parser = positive)]
    pub cloudflared_token_interval: Duration,

    /// Deployment in --namespace to name in cloudflared's ownerReferences
    ///
    /// Deleting that Deployment also deletes cloudflared. Without this flag, cloudflared keeps running.
    #[arg(long, hide_short_help = true, env = "CONTROLLER_DEPLOYMENT_NAME", value_name = "NAME", value_parser = trimmed)]
    pub controller_deployment_name: Option<String>,
}

impl ConnectorArguments {
    /// Builds the connector configuration. Returns `None` with `--no-connector`.
    /// Fails if the file in `--cloudflared-deployment-config` is unreadable or invalid, or if no cloudflared can work with
    /// these flags.
    pub fn config(&self) -> anyhow::Result<Option<ConnectorConfig>> {
        if self.no_connector {
            return Ok(None);
        }
        let file = self.cloudflared_deployment_config.as_ref().filter(|file| !file.as_os_str().is_empty());
        let customization = file.map(|file| {
            let at = || format!("--cloudflared-deployment-config: {}", file.display());
            let text = std::fs::read_to_string(file).with_context(at)?;
            Customization::read(&text).with_context(at)
        });
        let config = ConnectorConfig {
            image: self.cloudflared_image.clone().filter(|image| !image.is_empty()),
            pull_policy: self.cloudflared_image_pull_policy.clone(),
            protocol: self.cloudflared_protocol.clone(),
            extra_args: words(&self.cloudflared_extra_args),
            replicas: self.cloudflared_replica_count,
            customization: customization.transpose()?,
            owner: self.controller_deployment_name.clone().filter(|name| !name.is_empty()),
            token_interval: self.cloudflared_token_interval,
            pods: Pods::Run,
        };
        config.validate()?;
        Ok(Some(config))
    }
}

fn replicas(text: &str) -> Result<Replicas, String> {
    if text == EXTERNAL {
        return Ok(Replicas::External);
    }
    let count: Option<u32> = text.parse().ok().filter(|count| *count <= i32::MAX.unsigned_abs());
    count.map(Replicas::Fixed).ok_or_else(|| format!("expected a number of Pods, or {EXTERNAL}"))
}

/// Splits each value at whitespace if it contains any (the environment variable), and otherwise at commas (the flag).
fn words(given: &[String]) -> Vec<String> {
    let split = |text: &String| -> Vec<String> {
        let parts: Vec<&str> = match text.contains(char::is_whitespace) {
            true => text.split_whitespace().collect(),
            false => text.split(',').collect(),
        };
        parts.into_iter().filter(|part| !part.is_empty()).map(str::to_owned).collect()
    };
    given.iter().flat_map(split).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_come_with_commas_or_spaces() {
        let of = |given: &[&str]| words(&given.iter().map(ToString::to_string).collect::<Vec<_>>());
        assert_eq!(of(&["--post-quantum --loglevel  debug"]), ["--post-quantum", "--loglevel", "debug"]);
        assert_eq!(of(&["--loglevel,debug", "--post-quantum"]), ["--loglevel", "debug", "--post-quantum"]);
        assert!(of(&["", ","]).is_empty());
    }

    #[test]
    fn the_token_is_asked_for_as_often_as_the_flag_says() {
        let interval = |words: &[&str]| {
            let command = ConnectorArguments::augment_args(clap::Command::new("run").no_binary_name(true));
            let matches = command.try_get_matches_from(words).ok()?;
            let arguments: ConnectorArguments = clap::FromArgMatches::from_arg_matches(&matches).unwrap();
            arguments.config().unwrap().map(|config| config.token_interval)
        };
        assert_eq!(interval(&[]), Some(model::limits::TUNNEL_TOKEN_TTL));
        assert_eq!(interval(&["--cloudflared-token-interval=1m"]), Some(Duration::from_secs(60)));
        assert_eq!(interval(&["--cloudflared-token-interval=0"]), None);
    }

    #[test]
    fn the_help_and_the_chart_name_the_default_image() {
        let image = kinds::names::connector::DEFAULT_IMAGE;
        let help = ConnectorArguments::augment_args(clap::Command::new("run")).render_long_help();
        assert!(help.to_string().contains(image), "{help}");
        let chart = include_str!("../../../../deploy/charts/kflare/templates/_cloudflared.tpl");
        assert!(chart.contains(image), "update the image in _cloudflared.tpl");
    }

    #[test]
    fn replicas_are_a_number_or_somebody_elses() {
        assert_eq!(replicas("0"), Ok(Replicas::Fixed(0)));
        assert_eq!(replicas("external"), Ok(Replicas::External));
        for text in ["", "-1", "1.5", "4294967295", "External"] {
            assert!(replicas(text).is_err(), "{text}");
        }
    }
}
