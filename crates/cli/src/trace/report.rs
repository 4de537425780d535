//! The result of `kflare status`. Its serialized form is the output of `-o json`.

use std::collections::BTreeMap;
use std::fmt::Display;

use serde::Serialize;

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
    /// The error for each kind that could not be listed.
    pub(crate) unread: BTreeMap<&'static str, String>,
    pub(crate) tree: Vec<Node>,
    pub(crate) hosts: Vec<Host>,
}

impl Report {
    pub(crate) fn exit_code(&self) -> u8 {
        if self.tree.iter().any(Node::is_broken) || self.hosts.iter().any(|it| it.state == State::Broken) {
            return BROKEN;
        }
        if self.unread.is_empty() { 0 } else { FAILED }
    }
}

/// In ascending order of severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum State {
    /// The cluster has no information, as about a server outside it.
    Unchecked,
    Ok,
    Warning,
    /// A read failed.
    Unknown,
    Broken,
}

impl State {
    pub(crate) fn because(self, message: impl Display) -> Health {
        Health { state: self, message: message.to_string() }
    }
}

/// A state, with its cause and fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct Health {
    pub(crate) state: State,
    pub(crate) message: String,
}

impl Health {
    pub(crate) const OK: Self = Self { state: State::Ok, message: String::new() };

    /// Returns the first of the most severe.
    pub(crate) fn or_worse(self, others: impl IntoIterator<Item = Self>) -> Self {
        others.into_iter().fold(self, |worst, it| if it.state > worst.state { it } else { worst })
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

#[derive(Debug, Serialize)]
pub(crate) struct Host {
    pub(crate) name: String,
    pub(crate) state: State,
    pub(crate) access: Access,
    pub(crate) paths: Vec<Trace>,
}

impl Host {
    /// Describes the first link that is as bad as the host. Of a healthy host, only where it is served is worth saying.
    pub(crate) fn cause(&self) -> Option<String> {
        let is_shown = |link: &&Link| match self.state {
            State::Unchecked | State::Ok => link.step == Step::Cluster,
            state => link.health.state == state,
        };
        let Link { step, name, health } = self.paths.iter().flat_map(|it| &it.links).find(is_shown)?;
        Some(format!("{step:?} ({name}): {}", health.message))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Access {
    Public,
    /// Some paths, hostnames or visitors need no login.
    Partial,
    Protected,
    /// Only enrolled devices reach it.
    Private,
    Unknown,
}

/// The links that the requests for one path pass, in order.
#[derive(Debug, Serialize)]
pub(crate) struct Trace {
    pub(crate) path: String,
    pub(crate) access: Access,
    pub(crate) links: Vec<Link>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Link {
    pub(crate) step: Step,
    pub(crate) name: String,
    #[serde(flatten)]
    pub(crate) health: Health,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[expect(clippy::upper_case_acronyms, reason = "the names are printed")]
pub(crate) enum Step {
    Zone,
    DNS,
    /// A load balancer, which answers in place of the DNS records.
    Balancer,
    Pool,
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
    pub(crate) fn link(self, name: impl Display, health: Health) -> Link {
        Link { step: self, name: name.to_string(), health }
    }
}
