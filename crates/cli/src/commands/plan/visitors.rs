//! The visitors' view of a plan: the hosts that go down, become public or admit more people.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use kinds::names::routing::CONFIGURATION_KIND;
use operator::preview::{Preview, Visitors};
use plan::model::{MemberId, Request};
use plan::predict::shown;
use plan::trace::{Effect, ResourceFacts, VisitorChange};
use serde_json::{Value, json};

use super::overlay::Overlay;
use crate::output::{Style, Tone, harmless};
use crate::preview::inventory::Inventory;
use crate::preview::routing_objects::Overlaid;

/// The hosts that are named for one cause. An edit of a tunnel can have thousands, which `--verbose` and JSON list.
const HOSTS_SHOWN: usize = 10;

/// Whether a dry run has written something on the way of a host.
pub(super) fn is_affected(preview: &Preview, overlay: &Overlay) -> bool {
    let is_on_way = |member: &MemberId| {
        // Routing and publishers write only what is on one.
        let Some(kind) = kinds::kind(member.kind) else { return true };
        let mut states =
            overlay.before.get(member).into_iter().chain(preview.objects.get(member).into_iter().flatten());
        states.any(|resource| {
            ResourceFacts::of(kind, &member.key, resource).is_some_and(|facts| facts.is_on_way())
        })
    };
    let writes = preview.acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
    !preview.published.is_empty() || writes.flat_map(|act| &act.parts).any(|part| is_on_way(&part.member))
}

/// Whether a Service changes that a TunnelConfiguration may name. Unlike a route's, its rules are not written again.
pub(super) fn may_lose_backend(inventory: &Inventory, laid: Option<&Overlaid>) -> bool {
    laid.is_some_and(Overlaid::changes_service)
        && inventory.objects.keys().any(|member| member.kind == CONFIGURATION_KIND)
}

const fn words(effect: Effect) -> (&'static str, &'static str, Tone) {
    match effect {
        Effect::Down => ("goes down", "go down", Tone::Bad),
        Effect::Public => ("becomes public", "become public", Tone::Bad),
        Effect::AdmitsMore => ("admits more people", "admit more people", Tone::Unsure),
        Effect::Withdrawn => ("is withdrawn", "are withdrawn", Tone::Faint),
    }
}

/// Renders one entry for each effect and cause. The signs are those of a diff, which a pull request colours.
pub(super) fn text(visitors: &Visitors, style: Style) -> String {
    let mut groups: BTreeMap<(Effect, &str), Vec<&VisitorChange>> = BTreeMap::new();
    for change in &visitors.changes {
        groups.entry((change.effect, &change.message)).or_default().push(change);
    }
    let mut out = String::new();
    for ((effect, message), changes) in groups {
        let (verb, _, tone) = words(effect);
        let sign = if effect == Effect::Withdrawn { ' ' } else { '!' };
        let count = if style.verbose { changes.len() } else { changes.len().min(HOSTS_SHOWN) };
        for VisitorChange { host, path, .. } in &changes[..count] {
            let line = format!(
                "{sign} {} {verb}",
                harmless(&format!("{host}{}", path.as_deref().unwrap_or_default()))
            );
            let _ = writeln!(out, "{}", tone.paint(&line, style.colour));
        }
        if count < changes.len() {
            let _ = writeln!(out, "{sign} and {} more (--verbose lists them)", changes.len() - count);
        }
        let _ = writeln!(out, "      {}", harmless(&shown(message)));
    }
    for why in &visitors.unread {
        let _ = writeln!(out, "? this view is incomplete: {}", harmless(&shown(why)));
    }
    if let Some(skipped) = &visitors.skipped {
        let _ = writeln!(out, "  {skipped}");
    }
    out
}

/// The part of the summary line. It contains no text from users.
pub(super) fn summary(visitors: &Visitors) -> String {
    let mut out = String::new();
    for effect in [Effect::Down, Effect::Public, Effect::AdmitsMore] {
        let changes = visitors.changes.iter().filter(|change| change.effect == effect);
        let (one, many, _) = words(effect);
        match BTreeSet::from_iter(changes.map(|change| &change.host)).len() {
            0 => {}
            1 => _ = write!(out, "; 1 host {one}"),
            count => _ = write!(out, "; {count} hosts {many}"),
        }
    }
    out
}

pub(super) fn json(visitors: &Visitors) -> Value {
    let changes = visitors
        .changes
        .iter()
        .map(|change| VisitorChange { message: shown(&change.message).into(), ..change.clone() });
    json!({ "changes": Vec::from_iter(changes), "unread": visitors.unread })
}
