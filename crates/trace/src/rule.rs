//! Defines a tunnel rule as the manifests declare it, and an object that has none for what it asks.

use kinds::{Key, Reason};
use model::MemberId;
use routing::index::TunnelSource;
use routing::source::DeclaredPath;

use crate::link::Link;
use crate::services::Backend;
use crate::state::Health;

/// A rule of a tunnel.
#[derive(Debug)]
pub(super) struct TracedRule {
    pub(super) tunnel: TunnelSource,
    pub(super) position: usize,
    pub(super) route: Option<MemberId>,
    /// Empty if it matches every host.
    pub(super) host: String,
    pub(super) path: Option<String>,
    /// As cloudflared gets it.
    pub(super) service: String,
    pub(super) backend: Backend,
    /// The Service to which the `backend` passes its requests, if that is another controller.
    pub(super) behind: Option<Box<Key>>,
    /// The audiences whose tokens cloudflared requires, if it requires one.
    pub(super) audiences: Option<Vec<String>>,
    /// Whether its route asks for Access.
    pub(super) is_protected: bool,
    /// Boxed, because most rules have none.
    pub(super) warnings: Option<Box<RuleWarnings>>,
}

/// What the Warnings about routes mean for the requests of one rule.
#[derive(Debug, Default)]
pub(super) struct RuleWarnings {
    /// A problem of its route, or of another route of the host, that does not stop these requests.
    pub(super) harmless: Option<Health>,
    pub(super) doubt: Option<Doubt>,
    pub(super) closed: Option<Closed>,
}

/// A suspected outage of a rule, with the advice.
#[derive(Clone, Debug)]
pub(super) enum Doubt {
    /// Its backend may speak another protocol.
    Protocol(String),
    /// Access admits some requests for its host without the token that its route requires.
    Token(String),
}

/// Why a rule answers with an error although its backend exists.
#[derive(Clone, Debug)]
pub(super) enum Closed {
    /// It waits for its login.
    ForLogin(Health),
    /// The operator reports that it does so in Cloudflare, which the manifests do not show.
    InCloudflare(Health),
    /// Its route relies on a restriction that is not in effect. It does so unless the tunnel has served its path before.
    IfNew(Health),
}

impl TracedRule {
    /// Whether it does more than reject requests that no route matches.
    pub(super) fn serves(&self) -> bool {
        self.route.is_some() && self.backend != Backend::NotFound
    }

    pub(super) fn closed(&self) -> Option<&Closed> {
        self.warnings.as_ref()?.closed.as_ref()
    }

    /// Whether it answers 503 in place of a restriction that kflare cannot enforce, as far as the cluster shows.
    pub(super) fn keeps_everyone_out(&self) -> bool {
        match (&self.backend, self.closed()) {
            (Backend::Closed(_), _) => true,
            (_, Some(Closed::InCloudflare(health))) => {
                !self.is_protected && health.outage == Some(Reason::AccessNotReady)
            }
            _ => false,
        }
    }

    pub(super) fn doubt(&self) -> Option<&Doubt> {
        self.warnings.as_ref()?.doubt.as_ref()
    }
}

/// An object that names a host, but has no rule for what it asks.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Unserved {
    /// Has the cause, and the health for the case that its requests fail.
    pub(super) link: Link,
    pub(super) asks: Asks,
}

/// What an unserved object asks for.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Asks {
    /// Nothing of kflare, because it seems meant for another controller.
    Nothing,
    /// Only that the host is served, as a rule without paths and a redirect to HTTPS do.
    Host,
    /// A host that belongs to another namespace.
    OthersHost,
    /// These paths.
    Paths(Vec<DeclaredPath>),
    /// A Worker, whose place no rule can take.
    Worker,
}

impl Asks {
    pub(super) fn for_paths(paths: Vec<DeclaredPath>) -> Self {
        if paths.is_empty() { Self::Host } else { Self::Paths(paths) }
    }
}
