//! Defines the result of a trace. Its serialized form is part of the output of `kflare status -o json`.

use kinds::Reason;
use kinds::hooks::custom_hostname::CustomerRecord;
use model::MemberId;
use model::finding::{Entry, Step};
use serde::Serialize;

pub use crate::access::Access;
use crate::end::End;
use crate::link::Link;
use crate::people::People;
use crate::site::SiteId;
use crate::state::State;

/// What a visitor who may enter gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    /// The request reaches the backend of a tunnel's rule.
    Reaches,
    /// It leaves for an address, a Worker or another cluster.
    Leaves,
    /// It ends in an error.
    Error,
    /// A fact is missing.
    Unknown,
}

/// The links that the requests for one path pass, in order.
#[derive(Clone, Debug, Serialize)]
pub struct Trace {
    /// The path, or a description of the requests.
    pub path: String,
    /// Whether they must pass Access.
    pub access: Access,
    /// Who may enter.
    pub entry: Entry,
    /// Which people may.
    #[serde(rename = "admits", serialize_with = "super::admitted::serialize")]
    pub people: People,
    /// What they get.
    pub outcome: Outcome,
    /// Their way.
    pub links: Vec<Link>,
    /// The object that asks for the path.
    #[serde(skip)]
    pub(super) asked_by: Option<MemberId>,
    /// The text that the paths of its requests start with. Empty if it stands for none.
    #[serde(skip)]
    pub(super) start: String,
    /// Whether `start` is their whole path.
    #[serde(skip)]
    pub(super) is_exact: bool,
    /// The expression of their rule, if `start` may not be a path that it matches.
    #[serde(skip)]
    pub(super) expression: Option<Box<str>>,
    #[serde(skip)]
    pub(super) end: End,
    /// Why it has its entry in Cloudflare, if that was read.
    #[serde(skip)]
    pub(super) admission: String,
    #[serde(skip)]
    pub(super) login_gap: Option<Box<LoginGap>>,
}

/// Says that strangers get at an address of its site what a path keeps behind a login.
#[derive(Clone, Debug)]
pub(super) struct LoginGap {
    pub(super) site: SiteId,
    /// The addresses and the fix.
    pub(super) message: String,
    /// The label that the path would have otherwise.
    pub(super) own_access: Access,
}

impl Trace {
    /// Whether strangers get the same at an address that Cloudflare gives to its Worker, Pages project or bucket.
    #[must_use]
    pub const fn has_login_gap(&self) -> bool {
        self.login_gap.is_some()
    }

    /// The link of the Worker that answers in place of the origin or the tunnel.
    #[must_use]
    pub fn answering_worker(&self) -> Option<&Link> {
        self.links.iter().rfind(|link| link.step == Step::Worker && self.end == End::Worker)
    }

    /// Whether the requests for its own hostname must pass Access.
    pub(super) fn own_access(&self) -> Access {
        self.login_gap.as_ref().map_or(self.access, |gap| gap.own_access)
    }

    /// Describes requests that no rule stands for.
    pub(super) fn apart(path: &str, link: Link) -> Self {
        let outcome = if link.health.outage.is_some() { Outcome::Error } else { Outcome::Unknown };
        let (access, entry, asked_by) = (Access::Unknown, Entry::Unknown, link.object.clone());
        let (start, is_exact, admission, login_gap) = Default::default();
        let (path, links) = (path.to_owned(), vec![link]);
        Self {
            path,
            access,
            entry,
            people: People::unread("a login that kflare cannot follow"),
            outcome,
            links,
            asked_by,
            start,
            is_exact,
            expression: None,
            end: End::Unknown,
            admission,
            login_gap,
        }
    }
}

/// What visitors get at one host.
#[derive(Debug, Serialize)]
pub struct Host {
    /// The hostname, or the network of a private route.
    pub name: String,
    /// The worst mark of its links.
    pub state: State,
    /// Whether its requests must pass Access.
    pub access: Access,
    /// Who may enter its most open path.
    pub entry: Entry,
    /// Its paths.
    pub paths: Vec<Trace>,
    /// For a customer's host: the DNS records that the customer must have.
    #[serde(rename = "customerRecords", skip_serializing_if = "Vec::is_empty")]
    pub customer_records: Vec<CustomerRecord>,
    /// The objects that ask for a path which ends in an error. The host is down if there is one.
    #[serde(skip)]
    pub down: Vec<Affected>,
    /// The objects that ask for a login which visitors do not pass.
    #[serde(skip)]
    pub open: Vec<Affected>,
    /// The objects whose standby could not take the host over.
    #[serde(skip)]
    pub standbys: Vec<Affected>,
    /// The mistakes that show only on the whole way, and so in no object's status.
    #[serde(skip)]
    pub advice: Vec<Affected>,
    /// Whether another cluster or pool gets the requests, so that this cluster's faults reach no visitor.
    #[serde(skip)]
    pub is_standby: bool,
    /// Whether only the routes of other controllers name it, so that kflare brings no visitor there.
    #[serde(skip)]
    pub is_unpublished: bool,
    /// Whether a request is known to reach its backend, or to leave for one.
    #[serde(skip)]
    pub is_up: bool,
}

impl Host {
    /// Describes the first link that is as bad as the host. Of a healthy host, only where it is served is worth saying.
    #[must_use]
    pub fn cause(&self) -> Option<String> {
        let cause = self.causing_link()?.cause();
        Some(self.failing_path().map(|path| format!("at {path}, {cause}")).unwrap_or(cause))
    }

    /// Returns the path that [`Self::cause`] is about, if that fails and the host has others that do not fail alike.
    #[must_use]
    pub fn failing_path(&self) -> Option<&str> {
        let cause = self.causing_link().filter(|link| link.health.state == State::Broken)?;
        let has_it = |trace: &&Trace| {
            trace.links.iter().any(|link| (link.step, &link.health) == (cause.step, &cause.health))
        };
        let path = self.paths.iter().find(has_it).map(|trace| trace.path.as_str())?;
        (path.starts_with('/') && !self.paths.iter().all(|trace| has_it(&trace))).then_some(path)
    }

    /// Returns the link that [`Self::cause`] describes.
    #[must_use]
    pub fn causing_link(&self) -> Option<&Link> {
        let is_shown = |link: &&Link| match self.state {
            State::Unchecked | State::Ok => link.step == Step::Cluster,
            state => link.health.state == state,
        };
        let links = self.paths.iter().flat_map(|trace| &trace.links).filter(is_shown);
        // A pending zone or a rate limit says less than a remark on who may enter.
        links.min_by_key(|link| self.state != State::Warning || link.step != Step::Access)
    }
}

/// A host that has a problem, with the object that asks for it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Affected {
    /// The object.
    pub object: MemberId,
    /// The hostname, or the network of a private route.
    pub host: String,
    /// The cause.
    pub reason: Reason,
    /// The cause and its fix, for people.
    pub message: String,
    /// The name of the tunnel, if that is the cause.
    pub tunnel: Option<String>,
}
