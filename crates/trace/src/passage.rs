//! Defines the part of a host's way that leads through one tunnel, and one request on it.

use routing::types::forwards;

use crate::checked::CheckFinding;
use crate::live::tunnel::{LiveRules, Served};
use crate::request::{DeclaredRules, Request};
use crate::rule::Closed;
use crate::way::Through;

/// The part of the way that leads through one tunnel, or through none.
#[derive(Default)]
pub(super) struct Branch<'f> {
    pub(super) through: Option<Through>,
    pub(super) rules: DeclaredRules<'f>,
    pub(super) live_rules: Option<LiveRules<'f>>,
    /// Whether the tunnel may have other rules than the manifests', which a login does not cover.
    pub(super) may_serve_more: bool,
}

/// One request on one branch.
pub(super) struct Passage<'p, 'f> {
    pub(super) branch: &'p Branch<'f>,
    pub(super) request: &'p Request<'f>,
    pub(super) served: Served<'f>,
    pub(super) findings: Vec<CheckFinding<'f>>,
    /// Whether no rule takes it, while routes ask for other paths. It is then not missed.
    pub(super) is_unrouted: bool,
}

impl Passage<'_, '_> {
    /// Whether the request meets a rule that answers 503 in place of a restriction that kflare cannot enforce.
    pub(super) fn is_closed(&self) -> bool {
        let Some(rule) = self.request.rule else { return false };
        if self.branch.through.as_ref().is_none_or(|through| through.instead.is_some()) {
            return false;
        }
        match self.served {
            Served::Unknown => rule.keeps_everyone_out(),
            Served::Unmatched => false,
            Served::By(live) => {
                !forwards(&live.service)
                    && (rule.keeps_everyone_out() || matches!(rule.closed(), Some(Closed::IfNew(_))))
            }
        }
    }
}
