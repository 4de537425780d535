//! Defines [`ResourceSettings`], the operator's flags that change how every resource is planned.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::trusted::TrustedNamespaces;

/// The flags that apply to every resource. A zero duration turns its feature off.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResourceSettings {
    /// Whether every resource is only observed, whatever its management policy.
    pub observes_only: bool,
    /// Whether `--deletion-guards=false` lets a deletion destroy more than the resource's own object.
    pub skips_deletion_guards: bool,
    /// Whether `--protect-data=false` lets a deletion destroy what no manifest brings back.
    pub skips_data_protection: bool,
    /// Whether an object that equals its spec is adopted without an adoption policy.
    pub adopts_identical: bool,
    /// The value of `--instance-id`, which is part of the refs of rules. Empty if it is unset.
    pub instance_id: String,
    /// Whether `--host-ownership` gives each host to one namespace. Routing has its own copy, and may be turned off.
    pub has_tenants: bool,
    /// The value of `--trusted-namespaces`. Routing has a copy of this too.
    pub trusted: TrustedNamespaces,
    /// Whether the operator runs no cloudflared, although a Tunnel may ask for one.
    pub lacks_connector: bool,
    /// How long the object of a deleted resource waits for a successor.
    pub rename_grace: Duration,
    /// The time between two checks of an account's token.
    pub token_check_interval: Duration,
    /// How long before a token expires each check warns.
    pub token_expiry_warning: Duration,
    /// Whether Events expire, as they do everywhere but in the sandbox.
    pub events_expire: bool,
    /// The only namespaces whose Secrets may be used. Empty allows all.
    pub secret_namespaces: BTreeSet<String>,
}

impl ResourceSettings {
    /// Whether kflare may read and write the Secrets of a namespace.
    #[must_use]
    pub fn allows_secrets_in(&self, namespace: &str) -> bool {
        self.secret_namespaces.is_empty() || self.secret_namespaces.contains(namespace)
    }
}
