//! Keeps what the manifests of a changed resource say, so that its fields can be shown in their words.

use kinds::table::Parents;
use model::MemberId;
use serde_json::Value;

use super::titles::Titles;

/// The specs of a resource before and after a plan.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Specs {
    /// The one in the cluster, which is null for a new resource.
    pub(super) before: Value,
    /// The Cloudflare object that `before` asks for, in its canonical form.
    pub(super) object_before: Value,
    pub(super) after: Value,
}

impl Specs {
    pub(super) fn of(member: &MemberId, titles: Titles<'_>) -> Self {
        let mut specs = Self::default();
        if let Some(Some(after)) = titles.after.get(member) {
            specs.after = after.spec.clone();
        }
        if let (Some(kind), Some(before)) = (kinds::kind(member.kind), titles.before.get(member)) {
            let targets = titles.targets(kind, before);
            let parents: Parents<'_> = targets.iter().map(|(at, target)| (at.as_ref(), *target)).collect();
            if let Ok(body) = (kind.hooks.conversion.body)(&before.spec, &parents) {
                specs.object_before = (kind.hooks.conversion.canonical)(&body, &parents);
            }
            specs.before = before.spec.clone();
        }
        specs
    }
}
