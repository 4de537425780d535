//! The visitors' view of a plan: the hosts whose visitors, or strangers, would notice a change.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use model::{MemberId, Request};
use operator::preview::{Preview, Visitors};
use resources::predict::shown;
use serde_json::{Value, json};
use trace::{Effect, PersonChange, VisitorChange};

use super::finding::Findings;
use super::gaps::is_traced;
use super::overlay::Overlay;
use crate::preview::routing_objects::PlannedRoutes;

/// Parts of the names of the phases whose rules block or redirect requests.
const STOPPING_PHASES: [&str; 3] = ["firewall", "ratelimit", "redirect"];

/// The effects that scripts expect under `visitors.changes`.
const FIRST_EFFECTS: [Effect; 4] = [Effect::Down, Effect::Public, Effect::AdmitsMore, Effect::Withdrawn];

/// Whether a dry run has changed an object of a kind that a trace reads.
pub(super) fn is_affected(preview: &Preview, overlay: &Overlay, laid: Option<&PlannedRoutes>) -> bool {
    let writes = preview.acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
    let written = writes.flat_map(|act| &act.parts).map(|part| &part.member);
    written.chain(&overlay.edited).any(|member| is_traced(member, overlay))
        || laid.is_some_and(PlannedRoutes::has_changes)
}

/// Whether a kind is a rule that blocks or redirects requests, or a list for such rules.
fn may_stop_requests(kind: &kinds::Kind) -> bool {
    kind.list_name.is_some()
        || kind.phases().any(|phase| STOPPING_PHASES.iter().any(|part| phase.contains(part)))
}

/// The WAF and redirect rules that a plan changes. No trace follows them.
pub(super) fn unjudged_rules(findings: &Findings) -> BTreeSet<&MemberId> {
    let writes = findings.acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
    let members = writes.flat_map(|act| &act.parts).map(|part| &part.member);
    members.filter(|member| kinds::kind(member.kind).is_some_and(may_stop_requests)).collect()
}

/// How long a session can last at a host that somebody loses.
pub(super) fn longest_session(people: &[PersonChange]) -> Option<Duration> {
    people.iter().filter_map(|person| person.longest_session).max()
}

pub(super) fn json(findings: &Findings) -> Value {
    let Visitors { view, anyway, unread, .. } = &findings.visitors;
    let (mut changes, mut others, mut people) = (Vec::new(), Vec::new(), Vec::new());
    for (view, is_anyway) in [(view, false), (anyway, true)] {
        let marked = |mut value: Value| {
            if is_anyway {
                value["withoutManifests"] = json!(true);
            }
            value
        };
        for change in &view.changes {
            let list = if FIRST_EFFECTS.contains(&change.effect) { &mut changes } else { &mut others };
            list.push(marked(json!(VisitorChange {
                message: shown(&change.message).into(),
                ..change.clone()
            })));
        }
        people.extend(view.people.iter().map(person_json).map(marked));
    }
    let policy = |(member, hosts): &(MemberId, Vec<String>)| {
        let mut policy = super::json::name(member);
        policy["hosts"] = json!(hosts);
        policy
    };
    json!({
        "changes": changes,
        "otherChanges": others,
        "people": people,
        "sessionSeconds": longest_session(&view.people).max(longest_session(&anyway.people)).map(|session| session.as_secs()),
        "policies": Vec::from_iter(view.protected.iter().chain(&anyway.protected).map(policy)),
        "unjudgedHosts": view.unjudged,
        "unjudgedRules": Vec::from_iter(unjudged_rules(findings).into_iter().map(super::json::name)),
        "unread": unread,
        "failures": findings.gate_failures,
    })
}

fn person_json(person: &PersonChange) -> Value {
    let hosts = |hosts: &[Arc<str>]| Value::from_iter(hosts.iter().map(|host| shown(host).into_owned()));
    json!({
        "address": person.address,
        "change": person.direction,
        "loses": hosts(&person.loses),
        "gains": hosts(&person.gains),
        "mayGain": hosts(&person.may_gain),
        "keeps": hosts(&person.keeps),
        "mayKeep": hosts(&person.may_keep),
    })
}
