//! Reads the arguments and environment variables of cloudflared that other settings depend on, and finds values with
//! which it can never start.

use kinds::duration;
use kinds::names::connector::{GRACE_PERIOD_VARIABLE, RAW_PATHS_VARIABLE};
use model::limits::CLOUDFLARED_GRACE_SECONDS_MAX;
use serde_json::Value;

/// The values of `--protocol`. cloudflared reads the retired `h2mux` as `http2`.
const PROTOCOLS: [&str; 4] = ["auto", "quic", "http2", "h2mux"];

/// The flags that cloudflared accepts only after `run`, each with the variable that replaces it.
const RUN_FLAGS: [(&str, Option<&str>); 8] = [
    ("credentials-contents", None),
    ("dns-resolver-addrs", Some("TUNNEL_DNS_RESOLVER_ADDRS")),
    ("features", None),
    ("icmpv4-src", Some("TUNNEL_ICMPV4_SRC")),
    ("icmpv6-src", Some("TUNNEL_ICMPV6_SRC")),
    ("max-active-flows", Some("TUNNEL_MAX_ACTIVE_FLOWS")),
    ("token", None),
    ("token-file", None),
];

/// The spellings of true in Go.
const TRUE: [&str; 6] = ["1", "t", "T", "true", "True", "TRUE"];

const NANOSECONDS_PER_SECOND: u64 = 1_000_000_000;

/// A setting with which cloudflared would exit at once.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ArgumentError {
    /// The protocol is unknown.
    #[error("cloudflared has no protocol {0:?}; set --cloudflared-protocol to auto, quic or http2")]
    Protocol(String),
    /// The grace period is malformed or too long.
    #[error(
        "cloudflared's grace period {0:?} is invalid; set --grace-period or {GRACE_PERIOD_VARIABLE} to a duration with a \
         unit, such as 60s, of at most {CLOUDFLARED_GRACE_SECONDS_MAX}s"
    )]
    GracePeriod(String),
    /// The arguments repeat the subcommand.
    #[error("--cloudflared-extra-args: remove `run`, which kflare adds after these arguments")]
    Run,
    /// The flag belongs after `run`.
    #[error("--cloudflared-extra-args: cloudflared does not accept --{flag} before `run`; {}", replacement(*.variable))]
    RunFlag {
        /// The flag's name.
        flag: &'static str,
        /// The variable with the same effect, if users can set one.
        variable: Option<&'static str>,
    },
}

fn replacement(variable: Option<&str>) -> String {
    match variable {
        Some(variable) => format!("set the variable {variable} instead (chart: cloudflared.env)"),
        None => "remove it".to_owned(),
    }
}

/// What a cloudflared is started with.
#[derive(Clone, Copy)]
pub(super) struct Invocation<'a> {
    pub(super) arguments: &'a [String],
    /// The entries of the container's `env`.
    pub(super) env: &'a [Value],
}

/// Whether cloudflared resolves `..` in a path before it matches the rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Normalization {
    Off,
    On,
    /// It depends on cloudflared's version.
    Default,
}

impl<'a> Invocation<'a> {
    /// Fails if cloudflared would exit. `protocol` applies unless an argument overrides it.
    pub(super) fn validate(self, protocol: &str) -> Result<(), ArgumentError> {
        let protocol = self.value("protocol").or(self.value("p")).unwrap_or(protocol);
        if !PROTOCOLS.contains(&protocol) {
            return Err(ArgumentError::Protocol(protocol.to_owned()));
        }
        if let Some((flag, variable)) = RUN_FLAGS.into_iter().find(|(flag, _)| self.find(flag).is_some()) {
            return Err(ArgumentError::RunFlag { flag, variable });
        }
        // After a flag without `=`, the word may be that flag's value.
        let is_value = |position: usize| {
            let before = position.checked_sub(1).map(|before| &self.arguments[before]);
            before.is_some_and(|before| before.starts_with('-') && !before.contains('='))
        };
        if self.arguments.iter().enumerate().any(|(position, word)| word == "run" && !is_value(position)) {
            return Err(ArgumentError::Run);
        }
        self.grace_seconds().map(drop)
    }

    /// Returns the grace period in whole seconds, if one is set.
    pub(super) fn grace_seconds(self) -> Result<Option<u64>, ArgumentError> {
        let from_env = self.variable(GRACE_PERIOD_VARIABLE).and_then(|variable| variable["value"].as_str());
        // cloudflared treats an empty variable as unset.
        let from_env = from_env.filter(|text| !text.is_empty());
        let Some(text) = self.value("grace-period").or(from_env) else { return Ok(None) };
        let invalid = || ArgumentError::GracePeriod(text.to_owned());
        let nanoseconds = duration::nanoseconds(text).map_err(|_| invalid())?;
        // cloudflared treats a negative period as zero.
        let seconds = u64::try_from(nanoseconds).unwrap_or_default().div_ceil(NANOSECONDS_PER_SECOND);
        if seconds > CLOUDFLARED_GRACE_SECONDS_MAX {
            return Err(invalid());
        }
        Ok(Some(seconds))
    }

    /// A value that comes from a Secret or ConfigMap is unknown, and so counts as [`Normalization::On`].
    pub(super) fn normalization(self) -> Normalization {
        // A boolean flag takes its value only after `=`.
        let flag = self.find("disable-path-normalization").map(|(_, value)| value.unwrap_or("true"));
        let variable =
            self.variable(RAW_PATHS_VARIABLE).map(|entry| entry["value"].as_str().unwrap_or_default());
        match flag.or(variable) {
            Some(value) if TRUE.contains(&value) => Normalization::Off,
            Some(_) => Normalization::On,
            None => Normalization::Default,
        }
    }

    fn variable(self, name: &str) -> Option<&'a Value> {
        self.env.iter().rfind(|variable| variable["name"] == name)
    }

    /// Returns the value of a flag, written as `--flag=value` or `--flag value`.
    fn value(self, flag: &str) -> Option<&'a str> {
        let (position, value) = self.find(flag)?;
        Some(value.or(self.arguments.get(position + 1).map(String::as_str)).unwrap_or_default())
    }

    /// Returns the position of a flag's last use, and the text after its `=`. Go accepts one dash or two.
    fn find(self, flag: &str) -> Option<(usize, Option<&'a str>)> {
        self.arguments.iter().enumerate().rev().find_map(|(position, argument)| {
            let argument = argument.strip_prefix("--").or(argument.strip_prefix('-'))?;
            match argument.strip_prefix(flag)? {
                "" => Some((position, None)),
                rest => Some((position, Some(rest.strip_prefix('=')?))),
            }
        })
    }
}
