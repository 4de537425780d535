//! The result of `kflare status`. Its serialized form is the output of `-o json`.

use std::collections::BTreeMap;

use model::finding::Entry;
use serde::Serialize;
use trace::{Access, Health, Host, State};

use super::host_check::LastCheck;
use crate::failure::FAILED;

/// The exit code if a resource or host is broken.
const BROKEN: u8 = 2;

#[derive(Debug, Serialize)]
pub(crate) struct Report {
    pub(crate) version: u32,
    pub(crate) time: String,
    /// The name of the kubeconfig context, or else the API server's address.
    pub(crate) cluster: String,
    /// The CloudflareAccounts that ask for a freeze, each with what that means.
    #[serde(rename = "frozenAccounts", skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) frozen_accounts: BTreeMap<String, String>,
    /// Whether the operator's Deployment was found, and which it is.
    pub(crate) operator: Health,
    #[serde(rename = "hostCheck")]
    pub(crate) host_check: LastCheck,
    /// The error for each kind that could not be listed.
    pub(crate) unread: BTreeMap<&'static str, String>,
    /// The namespaces in which those kinds were read all the same.
    #[serde(rename = "ownNamespaces", skip_serializing_if = "Vec::is_empty")]
    pub(crate) own_namespaces: Vec<String>,
    /// Whether the cluster is forbidden, and no namespace of the user is known.
    #[serde(skip)]
    pub(crate) needs_namespace: bool,
    pub(crate) tree: Vec<Node>,
    pub(crate) hosts: Vec<Host>,
    /// The hosts that point at a tunnel which is not this cluster's, by its address.
    #[serde(rename = "otherTunnels")]
    pub(crate) other_tunnels: BTreeMap<String, Vec<String>>,
    /// Whether the cluster has no operator, none of the CRDs and no host.
    #[serde(skip)]
    pub(crate) lacks_kflare: bool,
}

/// Says who gets in.
pub(crate) const fn words(access: Access, entry: Entry) -> &'static str {
    match access {
        Access::Partial if matches!(entry, Entry::Anybody) => "anybody can log in",
        Access::Protected if matches!(entry, Entry::Nobody) => "closed",
        Access::Public => "public",
        Access::Partial => "partly public",
        Access::Protected => "behind Access",
        Access::Private => "private",
        Access::Unknown => "protection unknown",
    }
}

impl Report {
    pub(crate) fn exit_code(&self) -> u8 {
        match self.state() {
            State::Broken => BROKEN,
            _ if self.lacks_kflare || !self.unread.is_empty() => FAILED,
            _ => 0,
        }
    }

    /// The worst state of anything in the report.
    pub(crate) fn state(&self) -> State {
        if self.hosts_in(State::Broken) + self.resources_in(State::Broken) > 0 {
            State::Broken
        } else if self.lacks_kflare || !self.unread.is_empty() || self.hosts_in(State::Unknown) > 0 {
            State::Unknown
        } else if self.warnings() > 0 {
            State::Warning
        } else {
            State::Ok
        }
    }

    /// Sums the report up in a way that agrees with the exit code.
    pub(crate) fn verdict(&self) -> String {
        if self.lacks_kflare {
            return "Found no operator, no CRD of kflare and no host. Is this the right cluster? Choose another with \
                    --context, or install kflare with `kflare init`."
                .to_owned();
        }
        let count = |number: usize, one: &str, many: &str| match number {
            0 => None,
            1 => Some(format!("1 {one}")),
            _ => Some(format!("{number} {many}")),
        };
        let hosts = match self.hosts.len() {
            0 if self.unread.is_empty() => "No hosts found".to_owned(),
            0 => "No hosts in what could be read".to_owned(),
            all => format!("{} of {all} hosts broken", self.hosts_in(State::Broken)),
        };
        let parts = [
            Some(hosts),
            count(self.hosts_in(State::Unknown), "unknown", "unknown"),
            count(self.resources_in(State::Broken), "resource failed", "resources failed"),
            count(self.warnings(), "warning", "warnings"),
            count(self.unread.len(), "kind not read", "kinds not read"),
        ];
        Vec::from_iter(parts.into_iter().flatten()).join(", ") + "."
    }

    fn hosts_in(&self, state: State) -> usize {
        self.hosts.iter().filter(|host| host.state == state).count()
    }

    fn resources_in(&self, state: State) -> usize {
        self.tree.iter().map(|node| node.count(state)).sum()
    }

    fn warnings(&self) -> usize {
        let own = [&self.operator, &self.host_check.health]
            .into_iter()
            .filter(|health| health.state == State::Warning);
        self.hosts_in(State::Warning)
            + self.resources_in(State::Warning)
            + own.count()
            + self.frozen_accounts.len()
    }
}

/// A resource, or several with the same problem, and the resources below.
#[derive(Debug, Serialize)]
pub(crate) struct Node {
    pub(crate) kind: &'static str,
    pub(crate) names: Vec<String>,
    #[serde(flatten)]
    pub(crate) health: Health,
    /// The number of healthy descendants that are not among `children`, by kind.
    pub(crate) healthy: BTreeMap<&'static str, usize>,
    pub(crate) children: Vec<Self>,
}

impl Node {
    pub(crate) fn has_problem(&self) -> bool {
        self.health.state > State::Ok || self.children.iter().any(Self::has_problem)
    }

    /// Counts itself and its descendants, as far as they are resources without a problem.
    pub(crate) fn healthy_resources(&self) -> usize {
        let is_healthy = self.health.state == State::Ok && kinds::kind(self.kind).is_some();
        let below = self.children.iter().map(Self::healthy_resources).chain(self.healthy.values().copied());
        below.sum::<usize>() + if is_healthy { self.names.len() } else { 0 }
    }

    /// Counts itself and its descendants, as far as they are in this state.
    fn count(&self, state: State) -> usize {
        let own = if self.health.state == state { self.names.len() } else { 0 };
        own + self.children.iter().map(|child| child.count(state)).sum::<usize>()
    }
}
