//! One step of one request, with its health.

use std::fmt::Display;

use kinds::Reason;
use model::MemberId;
use model::finding::{Finding, Impact, Scope, Step};
use serde::Serialize;

use crate::state::Health;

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
    pub(crate) object: Option<MemberId>,
    /// The name in Cloudflare of the tunnel that it belongs to.
    #[serde(skip)]
    pub(crate) tunnel: Option<String>,
    /// Set if only Cloudflare's own state shows its problem.
    #[serde(skip)]
    pub(crate) found: Option<Box<Found>>,
}

/// A problem that only Cloudflare's own state shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Found {
    pub(crate) finding: Finding,
    /// The difference.
    pub(crate) message: String,
    pub(crate) repair: Repair,
}

/// The object whose reconcile undoes a change in Cloudflare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Repair {
    None,
    /// The one that asks for the link.
    Own,
    Other(MemberId),
}

impl Link {
    pub(crate) fn new(step: Step, name: impl Display, health: Health) -> Self {
        Self { step, name: name.to_string(), health, object: None, tunnel: None, found: None }
    }

    /// The link of an object that asks for the host.
    pub(crate) fn of(step: Step, object: &MemberId, health: Health) -> Self {
        Self { object: Some(object.clone()), ..Self::new(step, object, health) }
    }

    /// Adds a change that was made in Cloudflare, and that a reconcile undoes.
    pub(crate) fn add_change(&mut self, reason: Reason, health: Health) {
        self.add_found(reason, health, Repair::Own);
    }

    /// Adds another problem that only Cloudflare's own state shows.
    pub(crate) fn add_fault(&mut self, reason: Reason, health: Health) {
        self.add_found(reason, health, Repair::None);
    }

    /// Adds either.
    pub(crate) fn add_found(&mut self, reason: Reason, health: Health, repair: Repair) {
        let impact = if health.outage.is_some() { Impact::Error } else { Impact::Waits };
        let finding = Finding { step: self.step, impact, ..Finding::new(reason, Scope::All) };
        self.found = Some(Box::new(Found { finding, message: health.message.clone(), repair }));
        self.health = health.or_worse([self.health.clone()]);
    }

    /// Returns its message after its name.
    pub(crate) fn cause(&self) -> String {
        format!("{:?} ({}): {}", self.step, self.name, self.health.message)
    }
}

/// Returns the first link of a step. If there is none, it adds one for what only Cloudflare has there.
pub(crate) fn link_at(links: &mut Vec<Link>, step: Step) -> &mut Link {
    let position = links.iter().position(|link| link.step == step).unwrap_or_else(|| {
        let position = links.iter().position(|link| link.step > step).unwrap_or(links.len());
        links.insert(position, Link::new(step, "in Cloudflare", Health::UNCHECKED));
        position
    });
    &mut links[position]
}
