//! Chooses the way of a host: the declared one, or that with what was just read from Cloudflare.

use crate::dns;
use crate::facts::Facts;
use crate::link::Repair;
use crate::live::{self, AccessSettings, Live};
use crate::way::Way;

/// What was just read from Cloudflare about the host.
pub(super) struct Actual<'f> {
    pub(super) live: &'f Live,
    /// The way that the manifests give it.
    pub(super) declared: Way,
    /// The name whose record its requests follow. That of a customer's host is its origin.
    pub(super) record: &'f str,
    /// Set if its record leads to another tunnel than that, as this text says.
    pub(super) moved: Option<String>,
    pub(super) repair: Repair,
    pub(super) is_unresolved: bool,
    /// `None` unless the applications are known.
    pub(super) access: Option<AccessSettings<'f>>,
}

impl Actual<'_> {
    /// Whether the name does not resolve, or is in none of the zones.
    pub(super) fn leads_nowhere(&self) -> bool {
        self.is_unresolved || !self.record.is_empty() && self.live.lacks_zone(self.record)
    }
}

pub(super) fn way<'f>(facts: &'f Facts, live: Option<&'f Live>, host: &'f str) -> (Way, Option<Actual<'f>>) {
    let customer = facts.customer(host);
    let (mut way, record) = match customer {
        Some(customer) => (customer.way_to_origin(facts, host), customer.origin()),
        None => (dns::resolve(facts, host), host),
    };
    let mut actual = live.map(|live| {
        let corrected = live::dns::correct(facts, live, record, &way);
        Actual {
            live,
            declared: std::mem::replace(&mut way, corrected.way),
            record,
            moved: corrected.moved,
            repair: corrected.repair,
            is_unresolved: corrected.is_unresolved,
            access: live.access_settings(facts, host),
        }
    });
    if let Some(customer) = customer {
        customer.enter(&mut way);
        if let Some(actual) = &mut actual {
            customer.enter(&mut actual.declared);
        }
    }
    (way, actual)
}
