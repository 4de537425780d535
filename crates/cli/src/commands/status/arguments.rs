//! Command-line flags and help text of `kflare status`.

use std::net::IpAddr;

use anyhow::Context;
use clap::builder::BoolishValueParser;
use clap::{Args, ValueEnum};
use ipnet::IpNet;
use kinds::hooks::domain_name;

use crate::cluster::installation::OperatorArguments;
use crate::flags::OperatorFlags;
use crate::flags::cluster::ClusterArguments;

/// Arguments of `kflare status`.
#[derive(Args, Debug)]
#[command(operator_flags(&[], EXAMPLES))]
pub struct StatusArguments {
    /// Hostname, URL or private address to trace
    #[arg(env = "KFLARE_HOST")]
    pub host: Option<String>,

    /// Output format
    #[arg(long, short, env = "KFLARE_OUTPUT", value_name = "FORMAT", default_value = "text")]
    pub output: Format,

    /// Read the cluster again every few seconds, until Ctrl-C
    #[arg(long, short, env = "KFLARE_WATCH", value_parser = BoolishValueParser::new())]
    pub watch: bool,

    /// The cluster to read.
    #[command(flatten)]
    pub cluster: ClusterArguments,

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
Reads only the cluster, and no Secret. Exits with 2 if something is broken, and otherwise with 1 if the host is unknown,
something could not be read, or the cluster has no kflare.

Examples:
  # list the hosts, and the resources that fail
  kflare status

  # find the first broken link on the way of a request
  kflare status https://shop.example.com/cart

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
