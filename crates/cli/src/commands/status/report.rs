//! The result of `kflare status`. Its serialized form is the output of `-o json`.

use std::collections::BTreeMap;
use std::fmt::Display;

use serde::Serialize;

use crate::failure::FAILED;

/// The exit code if a resource or host is broken.
const BROKEN: u8 = 2;

#[derive(Debug, Serialize)]
pub(super) struct Report {
    pub(super) version: u32,
    pub(super) time: String,
    /// The name of the kubeconfig context, or else the API server's address.
    pub(super) cluster: String,
    /// Whether the operator's Deployment was found, and which it is.
    pub(super) operator: Health,
    /// The error for each kind that could not be listed.
    pub(super) unread: BTreeMap<&'static str, String>,
    pub(super) tree: Vec<Node>,
    pub(super) hosts: Vec<Host>,
}

impl Report {
    pub(super) fn exit_code(&self) -> u8 {
        if self.tree.iter().any(Node::is_broken) || self.hosts.iter().any(|it| it.state == State::Broken) {
            return BROKEN;
        }
        if self.unread.is_empty() { 0 } else { FAILED }
    }
}

/// In ascending order of severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum State {
    /// The cluster has no information, as about a server outside it.
    Unchecked,
    Ok,
    Warning,
    /// A read failed.
    Unknown,
    Broken,
}

impl State {
    pub(super) fn because(self, message: impl Display) -> Health {
        Health { state: self, message: message.to_string() }
    }
}

/// A state, with its cause and fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(super) struct Health {
    pub(super) state: State,
    pub(super) message: String,
}

impl Health {
    pub(super) const OK: Self = Self { state: State::Ok, message: String::new() };

    /// Returns the first of the most severe.
    pub(super) fn or_worse(self, others: impl IntoIterator<Item = Self>) -> Self {
        others.into_iter().fold(self, |worst, it| if it.state > worst.state { it } else { worst })
    }
}

/// A resource, or several with the same problem, and the resources below.
#[derive(Debug, Serialize)]
pub(super) struct Node {
    pub(super) kind: &'static str,
    pub(super) names: Vec<String>,
    #[serde(flatten)]
    pub(super) health: Health,
    /// The number of healthy descendants that are not among `children`, by kind.
    pub(super) healthy: BTreeMap<&'static str, usize>,
    pub(super) children: Vec<Self>,
}

impl Node {
    fn is_broken(&self) -> bool {
        self.health.state == State::Broken || self.children.iter().any(Self::is_broken)
    }
}

#[derive(Debug, Serialize)]
pub(super) struct Host {
    pub(super) name: String,
    pub(super) state: State,
    pub(super) access: Access,
    pub(super) paths: Vec<Trace>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Access {
    Public,
    /// Some paths, hostnames or visitors need no login.
    Partial,
    Protected,
    Unknown,
}

/// The links that the requests for one path pass, in order.
#[derive(Debug, Serialize)]
pub(super) struct Trace {
    pub(super) path: String,
    pub(super) access: Access,
    pub(super) links: Vec<Link>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Link {
    pub(super) step: Step,
    pub(super) name: String,
    #[serde(flatten)]
    pub(super) health: Health,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[expect(clippy::upper_case_acronyms, reason = "the names are printed")]
pub(super) enum Step {
    Zone,
    DNS,
    /// The cluster that serves the host, if others hold it too.
    Cluster,
    Access,
    Worker,
    Tunnel,
    Connector,
    Route,
    Service,
    Origin,
}

impl Step {
    pub(super) fn link(self, name: impl Display, health: Health) -> Link {
        Link { step: self, name: name.to_string(), health }
    }
}
