//! Keeps the application of a route's login annotation from overriding another application, which its namespace could not edit.

use kinds::Reason;
use kinds::hooks::access_application::ForeignAddresses;
use kinds::json::text;
use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, LOGIN, is_login};

use crate::limits::POLL_INTERVAL_MIN;
use crate::model::{Hold, Member};

pub(super) fn applies(member: &Member) -> bool {
    member.kind.name == APPLICATION_KIND && is_login(&member.object)
}

/// Notes the address of another application that covers the member's host.
pub(super) fn note(member: &mut Member, addresses: &ForeignAddresses) {
    member.progress.covered_by = addresses.covering(text(&member.object.spec, "domain")).map(Box::from);
}

/// Fails if a new application would take a host from another.
pub(super) fn ensure_uncovered(member: &Member) -> Result<(), Hold> {
    let Some(address) = &member.progress.covered_by else { return Ok(()) };
    let message = format!(
        "another application already covers the host, as {address:?}; use another host, or replace annotation {LOGIN} with \
         {ACCESS} and that application's name"
    );
    Err(Hold {
        retry_after: Some(POLL_INTERVAL_MIN),
        may_clear: true,
        ..Hold::new(Reason::HostNotAllowed, message)
    })
}

/// Returns the warning for an application that is older than the wildcard above it.
pub(super) fn remark(member: &Member) -> Option<String> {
    let address = member.progress.covered_by.as_ref().filter(|address| address.contains('*'))?;
    Some(format!("this login applies to the host in place of the application for {address:?}"))
}
