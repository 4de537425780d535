//! Computes when a token expires and when it is renewed.

use jiff::{SignedDuration, Timestamp};
use model::limits::RENEWAL_SHARE;
use model::{Member, at_seconds};
use serde_json::Value;

use crate::shape::renewal::duration;

pub(super) fn time(value: &Value) -> Option<Timestamp> {
    value.as_str()?.parse().ok()
}

/// Returns `spec.duration`, the lifetime of each token.
pub(super) fn lifetime(member: &Member) -> Option<SignedDuration> {
    duration(member.object.spec_str("/duration")?)
}

/// Returns `spec.expiresOn`, after which the resource has no token.
pub(super) fn deadline(member: &Member) -> Option<Timestamp> {
    time(&member.object.spec["expiresOn"])
}

/// Returns when a token that was issued at this time expires, in the whole seconds that Cloudflare stores.
pub(super) fn expiry(member: &Member, issued: Timestamp) -> Option<Timestamp> {
    let end_of_lifetime = lifetime(member).map(|lifetime| issued + lifetime);
    let earliest = [end_of_lifetime, deadline(member)].into_iter().flatten().min()?;
    at_seconds(earliest).parse().ok()
}

/// Returns when a token that was issued at this time must be replaced. `None` if a new one would not live longer.
pub(super) fn renewal(member: &Member, issued: Timestamp) -> Option<Timestamp> {
    let lifetime = lifetime(member)?;
    let end = issued + lifetime;
    if deadline(member).is_some_and(|deadline| deadline <= end) {
        return None;
    }
    Some(end - lifetime / RENEWAL_SHARE)
}

/// Returns when a token must be replaced if it keeps the expiry that it has. `None` if a new one would not live longer.
pub(super) fn last_renewal(member: &Member, token: &Value, issued: Timestamp) -> Option<Timestamp> {
    let end =
        time(&token["expires_on"]).filter(|end| deadline(member).is_none_or(|deadline| *end < deadline))?;
    Some(end - end.duration_since(issued) / RENEWAL_SHARE)
}

/// Returns when a token was issued, by the operator's clock. It may have waited for its Secret since, so this is derived
/// from its expiry where possible.
pub(super) fn issued_at(member: &Member, token: &Value, now: Timestamp) -> Timestamp {
    match (time(&token["expires_on"]), lifetime(member)) {
        (Some(expiry), Some(lifetime)) if Some(expiry) != deadline(member) => now.min(expiry - lifetime),
        _ => now,
    }
}

/// Returns true if a token works. One that was disabled may have leaked, so it is replaced instead of enabled.
pub(super) fn is_usable(token: &Value, now: Timestamp) -> bool {
    token["status"].as_str().is_none_or(|status| status == "active")
        && time(&token["expires_on"]).is_none_or(|expiry| now < expiry)
}
