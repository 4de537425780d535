//! Gathers all that a plan changes for each host: what its visitors get, who may enter, its rules and its records.

use std::collections::{BTreeMap, BTreeSet};

use kinds::cloudflared::LiveRule;
use kinds::listing::abridged;
use model::dns::HostOutcome;
use model::finding::Entry;
use routing::index::preview::{LiveState, TunnelRoutes};
use routing::tunnel::opened::Opened;
use serde_json::Value;
use trace::{
    BackendChange, Effect, Host, NAMED_USERS, Outcome, Question, Trace, VisitorChange, VisitorsView,
};

use super::block::{Block, Line};
use super::rules::{HostRules, LOGIN};
use super::topic::{Extent, Topic, verbs};
use super::{marked, records};
use crate::commands::plan::action::Action;
use crate::commands::plan::finding::{Finding, Findings};
use crate::output::Tone;
use crate::preview::routes::{RoutingPlan, refusal, tunnel_phrase};

/// The hosts that are named for one cause, if there is nothing else to say of them. An edit of a tunnel can have thousands.
const HOSTS_SHOWN: usize = 10;

/// More hosts than these with the same details get one entry.
const APART_MAX: usize = 3;

/// The paths that are named for one audience.
const PATHS_SHOWN: usize = 8;

/// Stands for the rules that have no host.
const ANY_HOST: &str = "any host";

/// One thing that happens to a host, or to one of its paths.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Heading {
    /// Whether it happens without the manifests too.
    is_anyway: bool,
    topic: Topic,
    why: Option<String>,
    verb: &'static str,
    place: String,
}

/// What is gathered for one host.
#[derive(Default)]
struct Changes {
    headings: Vec<Heading>,
    /// Each with whether it happens without the manifests too.
    details: Vec<(Line, bool)>,
    /// Whether its rules or its login change, so that a reviewer asks who may enter.
    needs_audience: bool,
    is_uncompared: bool,
    /// Ends its heading if visitors notice nothing.
    verb: Option<&'static str>,
}

#[derive(Default)]
struct Hosts(BTreeMap<String, Changes>);

pub(super) fn blocks(findings: &Findings, verbose: bool) -> Vec<Block> {
    let mut hosts = Hosts::default();
    hosts.add_view(&findings.visitors.view, false);
    hosts.add_view(&findings.visitors.anyway, true);
    if let Some(served) = &findings.served {
        hosts.add_rules(served);
        hosts.add_records(served);
        for opened in &served.routes.opened {
            hosts.add_opened(opened, is_followed(findings));
        }
    }
    findings.visitors.view.backends.iter().for_each(|change| hosts.add_backend(change));
    for object in &findings.objects {
        if let Some(host) = folded_login(object, findings) {
            hosts.add_login(host, object);
        }
    }
    // Hosts with the same story share its details.
    let mut stories = BTreeMap::<_, Vec<Heading>>::new();
    for (host, changes) in hosts.0 {
        let (headings, details) = changes.finish(&host, findings);
        let story = match headings.as_slice() {
            [only] => vec![Heading { place: String::new(), ..only.clone() }],
            _ => headings.clone(),
        };
        stories.entry((story, details)).or_default().extend(headings);
    }
    let mut blocks = Vec::new();
    for ((story, details), headings) in stories {
        match (story.len(), headings.len()) {
            (1, 2..) if details.is_empty() => blocks.push(block(&headings, details, verbose)),
            (1, ..=APART_MAX) => {
                blocks.extend(headings.chunks(1).map(|one| block(one, details.clone(), verbose)))
            }
            (1, _) => blocks.push(counted_block(&headings, details)),
            _ => blocks.push(block(&headings, details, verbose)),
        }
    }
    blocks.sort_by(|one, other| one.subjects.first().cmp(&other.subjects.first()));
    blocks
}

/// Returns the host of an application that kflare keeps for `kflare.dev/login`, if the lines of that host say all about it.
pub(super) fn folded_login<'f>(object: &'f Finding, findings: &Findings) -> Option<&'f str> {
    let is_implied = |action: &Action| match action {
        Action::Change(diffs) => {
            diffs.iter().all(|diff| ["policies", "destinations", "domain"].contains(&diff.field))
        }
        Action::Create(..) | Action::Delete(_) | Action::Claim(_) | Action::Metadata(_) => true,
        _ => false,
    };
    let is_plain = object.location.is_none()
        && !object.is_anyway
        && object.blocker.is_none()
        && object.paused.is_none()
        && object.losses.count() == 0
        && object.actions.iter().all(is_implied);
    if is_plain && is_followed(findings) { object.login_host.as_deref() } else { None }
}

/// Whether the plan has followed all hosts, and so knows who may enter them.
const fn is_followed(findings: &Findings) -> bool {
    findings.visitors.has_read && findings.visitors.unread.is_empty()
}

impl Hosts {
    fn of(&mut self, host: &str) -> &mut Changes {
        self.0.entry(if host.is_empty() { ANY_HOST } else { host }.to_owned()).or_default()
    }

    fn add_view(&mut self, view: &VisitorsView, is_anyway: bool) {
        for VisitorChange { effect, host, path, message, is_mail, .. } in &view.changes {
            if *is_mail {
                let (why, verb, place) = (Some(message.clone()), "gets no more mail", host.clone());
                self.of(host).headings.push(Heading { is_anyway, topic: Topic::LosesMail, why, verb, place });
                continue;
            }
            let (changes, extent) = (self.of(host), if path.is_some() { Extent::Path } else { Extent::Host });
            changes.needs_audience |= [Effect::New, Effect::GetsLogin].contains(effect);
            changes.headings.push(Heading {
                is_anyway,
                topic: Topic::Visitors(*effect, extent),
                // The line "Admits" names those users.
                why: Some(message.clone()).filter(|message| message != NAMED_USERS),
                verb: verbs(*effect).0,
                place: format!("{host}{}", path.as_deref().unwrap_or_default()),
            });
        }
        for doubt in &view.unjudged {
            let verb = match doubt.question {
                Question::Served => "may no longer be served",
                Question::Entry => "may admit other people",
            };
            let (why, place) = (Some(format!("the plan cannot tell: {}", doubt.message)), doubt.host.clone());
            self.of(&doubt.host).headings.push(Heading {
                is_anyway,
                topic: Topic::Unjudged,
                why,
                verb,
                place,
            });
        }
        for host in &view.retained {
            let (verb, place) = ("stays published without a manifest", host.clone());
            self.of(host).headings.push(Heading {
                is_anyway,
                topic: Topic::HostStays,
                why: None,
                verb,
                place,
            });
        }
    }

    fn add_rules(&mut self, served: &RoutingPlan) {
        let written = served.tunnels().filter(|tunnel| !tunnel.is_others && refusal(tunnel).is_none());
        let wanted = |tunnel: &TunnelRoutes| Vec::from_iter(tunnel.rules.iter().map(|rule| rule.to_json()));
        let tunnels: Vec<(_, String, Vec<Value>)> =
            written.map(|tunnel| (tunnel, tunnel_phrase(tunnel), wanted(tunnel))).collect();
        let mut hosts = BTreeMap::<&str, HostRules<'_>>::new();
        for (tunnel, name, wanted) in &tunnels {
            let live = match &tunnel.live {
                LiveState::Known(live) => live.as_slice(),
                LiveState::Unasked | LiveState::Unread(_) => &[],
            };
            let is_compared = matches!(tunnel.live, LiveState::Known(_));
            let mut places = BTreeSet::new();
            for (rule, planned) in wanted.iter().map(LiveRule::read).zip(&tunnel.rules) {
                if !is_compared && !planned.route().is_some_and(|route| served.is_shown(route)) {
                    continue;
                }
                if !is_compared {
                    self.of(rule.host.unwrap_or_default()).is_uncompared = true;
                }
                places.insert((rule.host, rule.path));
                hosts.entry(rule.host.unwrap_or_default()).or_default().after.push((name, rule));
            }
            // Without a cluster, a rule that the manifests lack may be that of another route.
            let known = |rule: &LiveRule<'_>| served.has_cluster || places.contains(&(rule.host, rule.path));
            for rule in live.iter().map(LiveRule::read).filter(known) {
                hosts.entry(rule.host.unwrap_or_default()).or_default().before.push((name, rule));
            }
        }
        for (host, rules) in hosts {
            let is_anyway = served.anyway.has_rules_of(if host.is_empty() { "*" } else { host });
            for line in rules.lines() {
                let changes = self.of(host);
                changes.verb = rules.verb();
                changes.needs_audience |= !host.is_empty() && !rules.after.is_empty();
                changes.details.push((line, is_anyway));
            }
        }
    }

    fn add_records(&mut self, served: &RoutingPlan) {
        for (zone, hosts) in &served.routes.zones {
            for plan in hosts {
                let is_anyway = served.anyway.records.contains(&plan.host);
                for line in records::writes(served, zone, plan) {
                    self.of(&plan.host).details.push((line, is_anyway));
                }
                if (self.0.contains_key(&plan.host) || plan.outcome == HostOutcome::Waiting)
                    && let Some(line) = records::obstacle(plan)
                {
                    self.of(&plan.host).details.push((line, false));
                }
            }
        }
    }

    /// Adds a path that loses cloudflared's check, unless its host says so already.
    fn add_opened(&mut self, Opened { url, host, route }: &Opened, is_followed: bool) {
        let changes = self.of(host);
        let is_public = |heading: &Heading| {
            matches!(heading.topic, Topic::Visitors(Effect::Public | Effect::NewPublic, _))
        };
        if changes.headings.iter().any(is_public) {
            return;
        }
        if is_followed {
            if !changes.details.iter().any(|(line, _)| line.has_label(LOGIN)) {
                changes
                    .details
                    .push((Line::labelled(LOGIN, format!("cloudflared stops checking it at {url}")), false));
            }
            return;
        }
        changes.headings.push(Heading {
            is_anyway: false,
            topic: Topic::MayOpen,
            why: Some(format!("{} serves it without Access", route.member())),
            verb: "becomes public, unless an application still covers it",
            place: url.clone(),
        });
    }

    fn add_backend(&mut self, change: &BackendChange) {
        let (host, line) = match change {
            BackendChange::Replaced { host, path, old, new } => (
                host,
                Line::labelled("Path", format!("{path} goes to Service {new}, in place of Service {old}")),
            ),
            BackendChange::Shared { host, service, protected } => {
                let text = format!("Service {service} also serves {protected}, behind a login");
                (host, Line::labelled("Note", text).in_tone(Tone::Unsure))
            }
        };
        let changes = self.of(host);
        changes.needs_audience = true;
        changes.details.push((line, false));
    }

    fn add_login(&mut self, host: &str, object: &Finding) {
        if !object.has(|action| matches!(action, Action::Create(..) | Action::Change(_) | Action::Delete(_)))
        {
            return;
        }
        let changes = self.of(host);
        changes.needs_audience = true;
        if changes.headings.is_empty() && changes.details.is_empty() {
            let changes_people = |action: &Action| matches!(action, Action::Change(diffs) if diffs.iter().any(|diff| diff.field == "policies"));
            let what = if object.has(changes_people) {
                "its list of people changes".to_owned()
            } else if object.is_changed() {
                "it covers other paths".to_owned()
            } else if object.has(|action| matches!(action, Action::Delete(_))) {
                format!("{} is deleted", object.member)
            } else {
                format!("{} is created", object.member)
            };
            changes.details.push((Line::labelled(LOGIN, what), false));
        }
    }
}

impl Changes {
    /// Returns the headings, of which there is at least one, and the details.
    fn finish(mut self, host: &str, findings: &Findings) -> (Vec<Heading>, Vec<Line>) {
        let after = if self.needs_audience { findings.visitors.host_after(host) } else { None };
        let is_public = |host: &Host| host.paths.iter().all(|trace| trace.entry == Entry::Public);
        let stays_public =
            self.headings.is_empty() && self.verb.is_none() && after.as_ref().is_some_and(is_public);
        if stays_public {
            self.verb = Some("changes, and stays public");
        }
        if self.headings.is_empty() {
            let (topic, verb) = if self.is_uncompared {
                (Topic::Uncompared, "is not compared with Cloudflare")
            } else {
                (Topic::HostChanges, self.verb.unwrap_or("changes"))
            };
            let is_anyway = self.details.iter().all(|(_, is_anyway)| *is_anyway) && !self.is_uncompared;
            self.headings.push(Heading { is_anyway, topic, why: None, verb, place: host.to_owned() });
        }
        self.headings.sort();
        let says_all = |heading: &Heading| {
            use Effect::{Down, NewPublic, Public, Withdrawn};
            matches!(heading.topic, Topic::Visitors(Down | Public | NewPublic | Withdrawn, Extent::Host))
        };
        let mut details = Vec::new();
        if !stays_public && !self.headings.iter().any(says_all) {
            let may_open = |heading: &Heading| match heading.topic {
                Topic::Visitors(effect, _) => [Effect::Public, Effect::NewPublic].contains(&effect),
                topic => topic != Topic::HostChanges,
            };
            let opens_nothing =
                is_followed(findings) && self.verb.is_none() && !self.headings.iter().any(may_open);
            details.extend(after.iter().flat_map(|host| audiences(host, opens_nothing)));
        }
        let is_all_anyway =
            self.headings[0].is_anyway && self.details.iter().all(|(_, is_anyway)| *is_anyway);
        for (mut line, is_anyway) in self.details {
            line.text = marked(line.text, is_anyway && !is_all_anyway);
            details.push(line);
        }
        (self.headings, details)
    }
}

/// Says who may enter a host afterwards, with a line for each audience. `opens_nothing` says that no path becomes public.
fn audiences(host: &Host, opens_nothing: bool) -> Vec<Line> {
    // Nobody enters where requests fail, but a new host may still lack its Service.
    let works = |trace: &&Trace| trace.outcome != Outcome::Error;
    let has_working = host.paths.iter().any(|trace| works(&trace));
    let mut paths = BTreeMap::<_, BTreeSet<&str>>::new();
    for trace in host.paths.iter().filter(|trace| !has_working || works(trace)) {
        let who = match (trace.entry, trace.people.summary()) {
            (Entry::Public, _) if opens_nothing => "anybody, without a login, as before".to_owned(),
            (Entry::Public, _) => "anybody, without a login".to_owned(),
            (Entry::Anybody, _) => "anybody who logs in".to_owned(),
            (Entry::Nobody, _) => "nobody".to_owned(),
            (_, Some(people)) => people,
            (_, None) => "the plan cannot tell whom".to_owned(),
        };
        paths.entry((trace.entry, who)).or_default().insert(&trace.path);
    }
    let is_uniform = paths.len() == 1 && paths.values().all(|paths| paths.contains("/"));
    let line = |((_, who), paths): ((Entry, String), BTreeSet<&str>)| {
        let text =
            if is_uniform { who } else { format!("at {}: {who}", abridged(paths.iter(), PATHS_SHOWN, ", ")) };
        Line::labelled("Admits", text)
    };
    paths.into_iter().map(line).collect()
}

fn block(headings: &[Heading], details: Vec<Line>, verbose: bool) -> Block {
    let mut lines = Vec::new();
    for same in headings.chunk_by(|one, next| (one.topic, &one.why) == (next.topic, &next.why)) {
        let count = if verbose || !details.is_empty() { same.len() } else { same.len().min(HOSTS_SHOWN) };
        let (sign, _) = same[0].topic.sign();
        for Heading { is_anyway, topic, verb, place, .. } in &same[..count] {
            lines.push(Line::heading(topic.sign(), marked(format!("{place} {verb}"), *is_anyway)));
        }
        if count < same.len() {
            let rest = format!("and {} more (--verbose lists them)", same.len() - count);
            lines.push(Line::heading((sign, Tone::Plain), rest));
        }
        lines.extend(same[0].why.iter().map(|why| Line::labelled("Why", why)));
    }
    lines.extend(details);
    with_subjects(headings, lines)
}

/// Says once what happens to many hosts, and names them last.
fn counted_block(headings: &[Heading], details: Vec<Line>) -> Block {
    let Heading { is_anyway, topic, why, verb, .. } = &headings[0];
    let title = format!("each of {} hosts {verb}", headings.len());
    let mut lines = vec![Line::heading(topic.sign(), marked(title, *is_anyway))];
    lines.extend(why.iter().map(|why| Line::labelled("Why", why)));
    lines.extend(details);
    let places = Vec::from_iter(headings.iter().map(|heading| heading.place.as_str()));
    lines.push(Line::labelled("Hosts", places.join(", ")));
    with_subjects(headings, lines)
}

fn with_subjects(headings: &[Heading], lines: Vec<Line>) -> Block {
    let topic = |heading: &Heading| if heading.is_anyway { Topic::Anyway } else { heading.topic };
    let subjects = Vec::from_iter(headings.iter().map(|heading| (topic(heading), heading.place.clone())));
    Block { topic: topic(&headings[0]), subjects, lines }
}
