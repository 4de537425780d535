//! Defines the result of a trace. Its serialized form is part of the output of `kflare status -o json`.

use std::fmt::Display;

use kinds::Reason;
use kinds::hooks::custom_hostname::CustomerRecord;
use model::MemberId;
use model::finding::{Entry, Finding, Impact, Scope, Step};
use serde::Serialize;

pub use crate::access::Access;
use crate::end::End;
use crate::people::People;
use crate::site::SiteId;

/// The mark of a link or a host, in ascending order of severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum State {
    /// The cluster has no information, as about a server outside it.
    Unchecked,
    /// It works.
    Ok,
    /// It works, but changes wait or there is advice.
    Warning,
    /// A read failed.
    Unknown,
    /// Visitors get an error, or a resource has failed.
    Broken,
}

impl State {
    /// Adds the cause and its fix.
    pub fn because(self, message: impl Display) -> Health {
        Health { state: self, message: message.to_string(), outage: None }
    }
}

/// A state, with its cause and fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Health {
    /// The mark.
    pub state: State,
    /// The cause and its fix, for people.
    pub message: String,
    /// The reason, if visitors get an error. An application that was never created is broken, but stops no visitor.
    #[serde(skip)]
    pub(super) outage: Option<Reason>,
}

impl Health {
    /// It works, and there is nothing to say.
    pub const OK: Self = Self { state: State::Ok, message: String::new(), outage: None };

    pub(super) const UNCHECKED: Self = Self { state: State::Unchecked, message: String::new(), outage: None };

    /// Visitors get an error.
    pub(super) fn down(reason: Reason, message: impl Display) -> Self {
        Self { outage: Some(reason), ..State::Broken.because(message) }
    }

    /// Returns the first of the most severe.
    #[must_use]
    pub fn or_worse(self, others: impl IntoIterator<Item = Self>) -> Self {
        let severity = |health: &Self| (health.state, health.outage.is_some());
        others
            .into_iter()
            .fold(self, |worst, next| if severity(&next) > severity(&worst) { next } else { worst })
    }

    /// Turns a failure that reaches no visitor into a warning, after `prefix`.
    #[must_use]
    pub fn at_most_warning(self, prefix: &str) -> Self {
        if self.state == State::Broken {
            State::Warning.because(format!("{prefix}{}", self.message))
        } else {
            self
        }
    }
}

/// One step on the way of a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Link {
    /// Which step it is.
    pub step: Step,
    /// The object, such as a zone or a Service.
    pub name: String,
    /// Whether it works.
    #[serde(flatten)]
    pub health: Health,
    /// The object that asks for the host through this link, if the link is its own.
    #[serde(skip)]
    pub(super) object: Option<MemberId>,
    /// The name in Cloudflare of the tunnel that it belongs to.
    #[serde(skip)]
    pub(super) tunnel: Option<String>,
    /// Set if only Cloudflare's own state shows its problem.
    #[serde(skip)]
    pub(super) found: Option<Box<Found>>,
}

/// A problem that only Cloudflare's own state shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Found {
    pub(super) finding: Finding,
    /// The difference.
    pub(super) message: String,
    pub(super) repair: Repair,
}

/// The object whose reconcile undoes a change in Cloudflare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Repair {
    None,
    /// The one that asks for the link.
    Own,
    Other(MemberId),
}

impl Link {
    pub(super) fn new(step: Step, name: impl Display, health: Health) -> Self {
        Self { step, name: name.to_string(), health, object: None, tunnel: None, found: None }
    }

    /// The link of an object that asks for the host.
    pub(super) fn of(step: Step, object: &MemberId, health: Health) -> Self {
        Self { object: Some(object.clone()), ..Self::new(step, object, health) }
    }

    /// Adds a change that was made in Cloudflare, and that a reconcile undoes.
    pub(super) fn add_change(&mut self, reason: Reason, health: Health) {
        self.add_found(reason, health, Repair::Own);
    }

    /// Adds another problem that only Cloudflare's own state shows.
    pub(super) fn add_fault(&mut self, reason: Reason, health: Health) {
        self.add_found(reason, health, Repair::None);
    }

    /// Adds either.
    pub(super) fn add_found(&mut self, reason: Reason, health: Health, repair: Repair) {
        let impact = if health.outage.is_some() { Impact::Error } else { Impact::Waits };
        let finding = Finding { step: self.step, impact, ..Finding::new(reason, Scope::All) };
        self.found = Some(Box::new(Found { finding, message: health.message.clone(), repair }));
        self.health = health.or_worse([self.health.clone()]);
    }

    /// Returns its message after its name.
    pub(super) fn cause(&self) -> String {
        format!("{:?} ({}): {}", self.step, self.name, self.health.message)
    }
}

/// Returns the first link of a step. If there is none, it adds one for what only Cloudflare has there.
pub(super) fn link_at(links: &mut Vec<Link>, step: Step) -> &mut Link {
    let position = links.iter().position(|link| link.step == step).unwrap_or_else(|| {
        let position = links.iter().position(|link| link.step > step).unwrap_or(links.len());
        links.insert(position, Link::new(step, "in Cloudflare", Health::UNCHECKED));
        position
    });
    &mut links[position]
}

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
