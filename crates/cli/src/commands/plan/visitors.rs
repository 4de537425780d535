//! The visitors' view of a plan: the hosts whose visitors, or strangers, would notice a change.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use operator::preview::{Preview, Visitors};
use plan::model::{MemberId, Request, listed};
use plan::predict::shown;
use plan::trace::{Effect, Question, Unjudged, VisitorChange, VisitorsView};
use serde_json::{Value, json};

use super::finding::Findings;
use super::gaps::is_traced;
use super::overlay::Overlay;
use super::people;
use crate::output::{Style, Tone, harmless};
use crate::preview::routes::ANYWAY;
use crate::preview::routing_objects::PlannedRoutes;

/// The hosts that are named for one cause. An edit of a tunnel can have thousands, which `--verbose` and JSON list.
const HOSTS_SHOWN: usize = 10;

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
fn unjudged_rules(findings: &Findings) -> BTreeSet<&MemberId> {
    let writes = findings.acts.iter().filter(|act| matches!(act.request, Request::Cloudflare { .. }));
    let members = writes.flat_map(|act| &act.parts).map(|part| &part.member);
    members.filter(|member| kinds::kind(member.kind).is_some_and(may_stop_requests)).collect()
}

/// How the view shows an effect. The signs are those of a diff, which a pull request colours.
struct Words {
    sign: char,
    of_one: &'static str,
    of_many: &'static str,
    tone: Tone,
}

const fn words(effect: Effect) -> Words {
    let (sign, of_one, of_many, tone) = match effect {
        Effect::Down => ('!', "goes down", "go down", Tone::Bad),
        Effect::Public => ('!', "becomes public", "become public", Tone::Bad),
        Effect::NewPublic => ('!', "is new and public", "are new and public", Tone::Bad),
        Effect::AdmitsMore => ('!', "admits more people", "admit more people", Tone::Unsure),
        Effect::OtherNamespace => ('!', "reaches another namespace", "reach another namespace", Tone::Unsure),
        Effect::GetsLogin => ('~', "gets a login", "get a login", Tone::Unsure),
        Effect::Withdrawn => (' ', "is withdrawn", "are withdrawn", Tone::Faint),
        Effect::New => ('+', "is new, behind a login", "are new, behind a login", Tone::Good),
    };
    Words { sign, of_one, of_many, tone }
}

/// Says what is not known about a host.
fn question(Unjudged { question, host, message }: &Unjudged) -> String {
    match question {
        Question::Served => format!("cannot tell whether {host} is still served: {message}"),
        Question::Entry => format!("cannot tell who may enter {host}: {message}"),
    }
}

/// Renders what the manifests change, what the view cannot judge, why the gate fails, and what changes either way.
pub(super) fn text(findings: &Findings, style: Style) -> String {
    let Visitors { view, anyway, unread, skipped, .. } = &findings.visitors;
    let mut all = lines(view, &findings.visitors, style);
    let rules = Vec::from_iter(unjudged_rules(findings).into_iter().map(MemberId::to_string));
    if !rules.is_empty() {
        all.push((
            format!("? this view cannot judge WAF and redirect rules: {}", listed(&rules)),
            Tone::Plain,
        ));
    }
    all.extend(unread.iter().map(|why| (format!("? this view is incomplete: {why}"), Tone::Plain)));
    all.extend(skipped.iter().map(|skipped| (format!("  {skipped}"), Tone::Plain)));
    all.extend(findings.gate_failures.iter().map(|failure| (format!("- {failure}"), Tone::Bad)));
    let either_way = lines(anyway, &findings.visitors, style);
    if !either_way.is_empty() {
        all.push((format!("  ({ANYWAY})"), Tone::Faint));
        all.extend(either_way.into_iter().map(|(line, _)| (format!("    {line}"), Tone::Faint)));
    }
    all.iter().map(|(line, tone)| tone.paint(&harmless(&shown(line)), style.colour) + "\n").collect()
}

/// Returns one entry for each effect and cause, then the people, and the hosts that cannot be judged.
fn lines(view: &VisitorsView, visitors: &Visitors, style: Style) -> Vec<(String, Tone)> {
    let count = |all: usize| if style.verbose { all } else { all.min(HOSTS_SHOWN) };
    let host_list = |hosts: &[String]| match hosts.split_at(count(hosts.len())) {
        ([], _) => "no host".to_owned(),
        (named, []) => named.join(", "),
        (named, rest) => format!("{} and {} more", named.join(", "), rest.len()),
    };
    let mut groups: BTreeMap<(Effect, &str), Vec<&VisitorChange>> = BTreeMap::new();
    for change in &view.changes {
        groups.entry((change.effect, &change.message)).or_default().push(change);
    }
    let mut lines = Vec::new();
    let mut add = |line: String, tone: Tone| lines.push((line, tone));
    for ((effect, message), changes) in groups {
        let (Words { sign, of_one, tone, .. }, (named, rest)) =
            (words(effect), changes.split_at(count(changes.len())));
        for VisitorChange { host, path, .. } in named {
            add(format!("{sign} {host}{} {of_one}", path.as_deref().unwrap_or_default()), tone);
        }
        if !rest.is_empty() {
            add(format!("{sign} and {} more (--verbose lists them)", rest.len()), Tone::Plain);
        }
        add(format!("      {message}"), Tone::Plain);
    }
    if !view.retained.is_empty() {
        let verb = if view.retained.len() == 1 { "stays" } else { "stay" };
        add(format!("  {} {verb} published without a manifest", host_list(&view.retained)), Tone::Faint);
    }
    for (line, tone) in people::lines(&view.people, visitors, style.verbose) {
        add(line, tone);
    }
    for (policy, hosts) in &view.protected {
        add(format!("  {policy} changes, and protects {}", host_list(hosts)), Tone::Faint);
    }
    let (named, rest) = view.unjudged.split_at(count(view.unjudged.len()));
    named.iter().for_each(|host| add(format!("? {}", question(host)), Tone::Plain));
    if !rest.is_empty() {
        add(format!("? and {} more (--verbose lists them)", rest.len()), Tone::Plain);
    }
    lines
}

/// The part of the summary line. It contains no text from users.
pub(super) fn summary(findings: &Findings) -> String {
    let mut hosts: BTreeMap<Effect, BTreeSet<&str>> = BTreeMap::new();
    for change in &findings.visitors.view.changes {
        hosts.entry(change.effect).or_default().insert(&change.host);
    }
    let mut out = String::new();
    for (effect, hosts) in
        hosts.iter().filter(|(effect, _)| ![Effect::Withdrawn, Effect::New].contains(effect))
    {
        let _ = match hosts.len() {
            1 => write!(out, "; 1 host {}", words(*effect).of_one),
            count => write!(out, "; {count} hosts {}", words(*effect).of_many),
        };
    }
    out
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
        people.extend(view.people.iter().map(people::json).map(marked));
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
        "sessionSeconds": people::longest_session(&view.people).max(people::longest_session(&anyway.people)).map(|session| session.as_secs()),
        "policies": Vec::from_iter(view.protected.iter().chain(&anyway.protected).map(policy)),
        "unjudgedHosts": view.unjudged,
        "unjudgedRules": Vec::from_iter(unjudged_rules(findings).into_iter().map(super::json::name)),
        "unread": unread,
        "failures": findings.gate_failures,
    })
}
