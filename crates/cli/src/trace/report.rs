//! The result of `kflare status`. Its serialized form is the output of `-o json`.

use std::collections::BTreeMap;

use plan::trace::{Health, Host, State};
use serde::Serialize;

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
    /// Whether the operator's Deployment was found, and which it is.
    pub(crate) operator: Health,
    #[serde(rename = "hostCheck")]
    pub(crate) host_check: LastCheck,
    /// The error for each kind that could not be listed.
    pub(crate) unread: BTreeMap<&'static str, String>,
    pub(crate) tree: Vec<Node>,
    pub(crate) hosts: Vec<Host>,
    /// The hosts that point at a tunnel which is not this cluster's, by its address.
    #[serde(rename = "otherTunnels")]
    pub(crate) other_tunnels: BTreeMap<String, Vec<String>>,
}

impl Report {
    pub(crate) fn exit_code(&self) -> u8 {
        if self.tree.iter().any(Node::is_broken) || self.hosts.iter().any(|it| it.state == State::Broken) {
            return BROKEN;
        }
        if self.unread.is_empty() { 0 } else { FAILED }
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

    fn is_broken(&self) -> bool {
        self.health.state == State::Broken || self.children.iter().any(Self::is_broken)
    }
}
