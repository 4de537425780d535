//! Command-line flags and help text of `kflare status`.

use std::net::IpAddr;

use anyhow::Context;
use clap::builder::BoolishValueParser;
use clap::{Args, ValueEnum};
use ipnet::IpNet;
use kinds::hooks::domain_name;

use crate::cluster::installation::OperatorArguments;
use crate::flags::cluster::ClusterArguments;
use crate::flags::{OperatorFlags, trimmed};

/// Arguments of `kflare status`.
#[derive(Args, Debug)]
#[command(operator_flags(&[], EXAMPLES))]
pub struct StatusArguments {
    /// Hostname, URL or private address to trace
    #[arg(env = "KFLARE_HOST")]
    pub host: Option<String>,

    /// List the hosts and paths behind a login that this email address can enter
    ///
    /// To see the logins that were made in the dashboard, it reads Cloudflare with CLOUDFLARE_API_TOKEN, or else with the
    /// tokens in the cluster's Secrets.
    #[arg(long, env = "KFLARE_USER", value_name = "ADDRESS")]
    pub user: Option<String>,

    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Format,

    /// Read the cluster again every few seconds, until Ctrl-C
    #[arg(long, short, env = "KFLARE_WATCH", value_parser = BoolishValueParser::new())]
    pub watch: bool,

    /// The cluster to read.
    #[command(flatten)]
    pub cluster: ClusterArguments,

    /// Base URL of the Cloudflare API, for --user
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,

    /// The operator whose resources are shown.
    #[command(flatten)]
    pub operator: OperatorArguments,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Text,
    Json,
    Yaml,
    Html,
}

const EXAMPLES: &str = "\
Without --user, reads only the cluster, and no Secret, and exits with 2 if something is broken. Exits with 1 if the host is
unknown, something could not be read, or the cluster has no kflare.

Examples:
  # list the hosts, and the resources that fail
  kflare status

  # find the first broken link on the way of a request
  kflare status https://shop.example.com/cart

  # list what a person can enter
  kflare status --user bob@example.com

  # follow a rollout
  kflare status --watch

  # write a page with a diagram of every host
  kflare status -o html > status.html";

/// The request to trace.
pub(super) struct Request {
    pub(super) host: String,
    /// The decoded path. `None` asks for all paths.
    pub(super) path: Option<String>,
}

impl Request {
    /// The error does not repeat the text, because a pasted URL can contain a password or token.
    pub(super) fn parse(text: &str) -> anyhow::Result<Self> {
        if let Ok(network) = text.trim().parse::<IpNet>() {
            return Ok(Self { host: network.trunc().to_string(), path: None });
        }
        if let Ok(address) = text.trim().parse::<IpAddr>() {
            return Ok(Self { host: address.to_string(), path: None });
        }
        let scheme = text.split_once("://").filter(|(scheme, _)| !scheme.contains(['/', '?']));
        let url = url::Url::parse(&format!("https://{}", scheme.map_or(text, |(_, rest)| rest).trim()))
            .context("HOST must be a hostname such as shop.example.com, or a URL")?;
        let form = format!("={}", url.path().replace('+', "%2B").replace('&', "%26"));
        let path = url::form_urlencoded::parse(form.as_bytes()).next().map(|(_, path)| path.into_owned());
        Ok(Self {
            host: domain_name::canonical(url.host_str().unwrap_or_default()),
            path: path.filter(|it| it != "/"),
        })
    }
}

/// Returns one email address in lower case. A mistake must not pass for somebody who has no access.
pub(super) fn address(text: &str) -> anyhow::Result<String> {
    let address = text.trim().to_lowercase();
    let is_label = |label: &str| !label.is_empty() && label.chars().all(|c| c.is_alphanumeric() || c == '-');
    let is_in_name = |c: char| !c.is_whitespace() && !c.is_control() && !",;:<>\"".contains(c);
    let problem = match address.split_once('@') {
        None => "it has no @",
        Some((_, domain)) if domain.contains('@') => "it has more than one @",
        Some(("", _)) => "it has no name before the @",
        Some((name, _)) if !name.chars().all(is_in_name) => {
            "its name has a space or a character such as < or :"
        }
        Some((_, domain)) if !domain.contains('.') || !domain.split('.').all(is_label) => {
            "it has no valid domain after the @"
        }
        Some(_) => return Ok(address),
    };
    anyhow::bail!("--user must be one email address, such as bob@example.com, but {problem}")
}
