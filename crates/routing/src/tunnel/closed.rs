//! Closes paths even while their route's other rules are kept.
//!
//! A revoked grant, a new filter that cloudflared cannot apply, or another controller's new route, must not wait for another mistake to be corrected.

use serde_json::Value;

use super::live::{LiveRule, RuleOfPath};
use super::order::Candidate;
use crate::types::{Exposed, FAILED, Precedence};

/// Adds a route's paths that answer 500, or are closed for another route, to the `kept` rules, for the hosts that it already has rules for.
///
/// A paused route's edits do not count. Only a live rule that it may no longer keep is closed, so that its requests do
/// not fall through to a shorter path.
pub(super) fn close(kept: &mut Vec<Candidate>, exposed: &Exposed, live: &[Value]) {
    let is_paused = exposed.is_paused();
    let closed = exposed.named().iter().filter(|path| path.service == FAILED || path.closure().is_some());
    for path in closed.filter(|path| exposed.may_keep(path.host.as_deref())) {
        let is_at_host = |rule: &Candidate| rule.route.key == exposed.route.key && rule.host == path.host;
        let is_at_path = |rule: &Candidate| is_at_host(rule) && rule.expression == path.expression;
        let is_live = || live.iter().any(|rule| LiveRule::read(rule).is_by(path));
        if (!is_paused || path.closure().is_some()) && kept.iter().any(is_at_host) {
            kept.retain(|rule| !is_at_path(rule));
            kept.push(Candidate::of(exposed, path));
        } else if !kept.iter().any(is_at_path) && is_live() {
            kept.push(Candidate { precedence: Precedence::Yielding, ..Candidate::of(exposed, path) });
        }
    }
}
