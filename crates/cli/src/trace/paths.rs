//! Follows the requests for a host, once for each path that a rule, application or Worker route treats differently.

use kinds::Reason;
use kinds::cloudflared::PathExpression;
use kinds::names::routing::CONFIGURATION_KIND;
use plan::routing::model::{NOT_FOUND, Path, PathKind, matches_all};
use plan::routing::source::gateway::objects::HTTP_ROUTE;
use plan::routing::source::ingress::{INGRESS, INGRESS_CLASS};

use super::hosts::{Hosts, Rule, WORKER_ROUTE};
use super::report::{Access, Host, Link, State, Step, Trace};
use super::{access, clusters, edge, origin, private, warnings};

/// Requests that take the same way.
pub(super) struct Probe<'h> {
    label: String,
    /// The text that their paths start with.
    pub(super) start: String,
    pub(super) is_exact: bool,
    /// The tunnel rule that serves them.
    pub(super) rule: Option<&'h Rule>,
}

impl<'h> Probe<'h> {
    fn of_path(label: &str, is_exact: bool, rules: &[&'h Rule]) -> Self {
        let label = if ["", "/*"].contains(&label) { "/" } else { label };
        let start = label.trim_end_matches('*').to_owned();
        let rule = rules.iter().copied().find(|rule| {
            let path = rule.json["path"].as_str().filter(|it| !matches_all(Some(it)));
            path.is_none_or(|it| PathExpression::parse(it).is_ok_and(|it| it.matches(start.as_bytes())))
        });
        Self { label: label.to_owned(), start, is_exact, rule: rule.filter(|it| serves(it)) }
    }

    fn of_rule(rule: &'h Rule) -> Self {
        let path =
            Path::of_expression(rule.json["path"].as_str().filter(|it| !matches_all(Some(it))).or(Some("/")));
        let mut start = Some(path.literal_start()).filter(|it| !it.is_empty()).unwrap_or("/".to_owned());
        // `^/admin` also matches `/admins`, which an application for `/admin` does not cover.
        let rest = path.text.split_once(&start).map_or("", |it| it.1);
        let starts_with = |all: &[&str]| all.iter().any(|it| rest.starts_with(it));
        let ends_segment = starts_with(&["/", "(/|$)"]) && !starts_with(&["/?", "/*"]);
        if path.kind == PathKind::Expression && !ends_segment && !rule.is_protected {
            start.push('~');
        }
        let suffix = match path.kind {
            PathKind::Exact => " (exact)",
            PathKind::Expression => " (regex)",
            PathKind::Prefix => "",
        };
        Self { label: path.text + suffix, start, is_exact: path.kind == PathKind::Exact, rule: Some(rule) }
    }
}

/// Whether a rule does more than reject requests that no route matches.
fn serves(rule: &Rule) -> bool {
    rule.route.is_some() && rule.json["service"] != NOT_FOUND
}

/// Traces one path of a host, or all.
pub(crate) fn host(hosts: &Hosts<'_>, name: &str, path: Option<&str>) -> Host {
    let private = private::traces(hosts, name);
    let (access, mut paths) = match private.is_empty() || hosts.covering(name).any(|(_, it)| it.is_listed) {
        true => public(hosts, name, path),
        false => (Access::Private, Vec::new()),
    };
    paths.extend(private);
    let worst = |paths: &[Trace]| paths.iter().flat_map(|it| &it.links).map(|it| it.health.state).max();
    if path.is_none() && worst(&paths) != Some(State::Broken) {
        let outage = other_outage(hosts, name).filter(|_| !edge::resolve(hosts, name).is_spare);
        paths.extend(outage.map(not_served));
    }
    Host { name: name.to_owned(), state: worst(&paths).unwrap_or(State::Unchecked), access, paths }
}

/// Returns a Warning that takes down a part of the host that no rule stands for, such as a path that was skipped.
fn other_outage(hosts: &Hosts<'_>, name: &str) -> Option<Link> {
    hosts.entries.get(name)?.routes.iter().find_map(|route| {
        let current =
            hosts.reports(&route.id, name).into_iter().take_while(|it| it.0 != Reason::CloudflareSynced);
        // The links of the zone and the connector know more than these Events.
        let current =
            current.filter(|it| ![Reason::ZoneNotActive, Reason::ConnectorUnavailable].contains(&it.0));
        let mut all = hosts.notices(&route.id, name).into_iter().chain(current);
        let outage = all.find_map(|it| {
            Some(warnings::health(it, route.was_served)).filter(|it| it.state == State::Broken)
        });
        Some(Step::Route.link(&route.id, outage.filter(|_| hosts.snapshot.unread.is_empty())?))
    })
}

fn not_served(link: Link) -> Trace {
    Trace { path: "not served".to_owned(), access: Access::Unknown, links: vec![link] }
}

/// Traces the requests from the internet.
fn public(hosts: &Hosts<'_>, name: &str, path: Option<&str>) -> (Access, Vec<Trace>) {
    let (snapshot, to) = (hosts.snapshot, edge::resolve(hosts, name));
    let (applications, workers) = (access::of_host(hosts, name), edge::worker_routes(hosts, name));
    let rules = rules(hosts, name, &to);
    let others = applications
        .iter()
        .map(|it| (it.path, false))
        .chain(workers.iter().map(|it| (it.0, !it.0.ends_with('*'))));
    let probes = match path {
        Some(path) => vec![Probe::of_path(path, true, &rules)],
        None => probes(&rules, others, to.tunnel.is_none()),
    };
    let is_routed = path.is_none() && probes.iter().any(|it| it.rule.is_some());
    let unknown = snapshot.unknown(&[INGRESS.kind, INGRESS_CLASS.kind, HTTP_ROUTE.kind, CONFIGURATION_KIND]);
    let mut held = rules.iter().filter_map(|it| hosts.held.get(it.route.as_ref()?));
    let may_serve_more = super::tree::stopped_operator(snapshot).is_some()
        || unknown.is_some()
        || to.sync.is_some()
        || held.any(|it| it.state > State::Ok);
    let mut paths = Vec::new();
    for probe in &probes {
        let (access, link) = access::link(hosts, name, &applications, probe, &to);
        let worker = edge::worker(snapshot, &workers, probe, &to);
        let (has_worker, mut links) = (worker.is_some(), to.links.clone());
        links.extend(link.into_iter().chain(worker));
        let shared = links.len();
        match (&to.tunnel, probe.rule.and_then(|it| Some((it, it.route.as_ref()?)))) {
            (None, _) => links.extend(to.origin.clone()),
            (Some(_), None) if has_worker && !snapshot.unread.contains_key(WORKER_ROUTE) => {}
            (Some(_), None) if is_routed && access == Access::Protected => continue,
            // A regular expression may serve something below a bypassed path.
            (Some(_), None) if is_routed => {}
            (Some(source), rule) => {
                let tunnel = origin::tunnel(snapshot, source);
                links.push(Link { health: tunnel.health.or_worse(to.sync.clone()), ..tunnel });
                links.push(origin::connector(snapshot, source));
                links.extend(rule.into_iter().flat_map(|(rule, route)| origin::route(hosts, rule, route)));
                links.extend((rule.is_none() && unknown.is_none()).then(|| no_route(hosts, name, &rules)));
            }
        }
        links.iter_mut().skip(shared).filter(|_| to.is_spare).for_each(spare);
        links.extend(unknown.clone().map(|it| Step::Route.link("other routes", it)));
        let access = if may_serve_more && access == Access::Protected { Access::Unknown } else { access };
        paths.push(Trace { path: probe.label.clone(), access, links });
    }
    let access = if path.is_some() { public(hosts, name, None).0 } else { overall(&paths) };
    let is_served = to.origin.is_some() || probes.iter().any(|it| it.rule.is_some());
    let entry = hosts.covering(name).next().filter(|_| path.is_none() || !is_served);
    for (link, is_meant) in entry.iter().flat_map(|(_, it)| &it.unserved) {
        match paths.first_mut().filter(|_| !is_served) {
            Some(trace) => trace.links.push(link.clone()),
            None => paths.extend(is_meant.then(|| not_served(link.clone()))),
        }
    }
    if entry.is_some_and(|(_, it)| it.is_kept) {
        paths.retain(|_| is_served);
        paths.push(Trace { path: "kept".to_owned(), access: Access::Unknown, links: vec![clusters::kept()] });
    }
    (access, paths)
}

/// A fault in a pool that gets no requests takes no host down.
fn spare(link: &mut Link) {
    if link.health.state == State::Broken {
        link.health = State::Warning.because(format!("another pool serves instead: {}", link.health.message));
    }
}

fn overall(paths: &[Trace]) -> Access {
    let access = paths.iter().map(|it| it.access).reduce(|all, it| match all.max(it) {
        most if all == it || most == Access::Unknown => most,
        _ => Access::Partial,
    });
    access.unwrap_or(Access::Unknown)
}

/// The rules that requests for a host can reach, in the order of cloudflared.
fn rules<'h>(hosts: &'h Hosts<'_>, name: &str, to: &edge::Resolution) -> Vec<&'h Rule> {
    let all = hosts.matching(name).flat_map(|it| &it.rules);
    let mut rules = Vec::from_iter(all.filter(|it| Some(&it.tunnel) == to.tunnel.as_ref()));
    rules.sort_by_key(|it| it.position);
    let last = rules.iter().position(|it| matches_all(it.json["path"].as_str()));
    rules.truncate(last.map_or(rules.len(), |it| it + 1));
    rules
}

/// One probe for each rule and each of the `others`. `/` stands for the remaining paths, if they may be served.
fn probes<'h, 'p>(
    rules: &[&'h Rule],
    others: impl Iterator<Item = (&'p str, bool)>,
    serves_all: bool,
) -> Vec<Probe<'h>> {
    let mut probes = Vec::from_iter(rules.iter().filter(|it| serves(it)).map(|it| Probe::of_rule(it)));
    probes.extend(others.map(|(path, is_exact)| Probe::of_path(path, is_exact, rules)));
    if serves_all || probes.is_empty() || rules.last().is_none_or(|it| it.json["service"] != NOT_FOUND) {
        probes.push(Probe::of_path("/", false, rules));
    }
    probes.sort_by(|a, b| (&a.label, a.is_exact).cmp(&(&b.label, b.is_exact)));
    probes.dedup_by(|a, b| (&a.label, a.is_exact) == (&b.label, b.is_exact));
    probes
}

fn no_route(hosts: &Hosts<'_>, name: &str, rules: &[&Rule]) -> Link {
    let mut routes = hosts.entries.get(name).into_iter().flat_map(|it| &it.routes);
    let skipped = routes.find_map(|it| {
        let found = hosts.notices(&it.id, name).into_iter().find(|it| it.0 != Reason::BackendUnavailable)?;
        Some(format!("{}: {}", it.id, found.1))
    });
    let health = match skipped {
        Some(why) => State::Broken.because(why),
        None if hosts.aliases.is_alias(name) => {
            State::Unchecked.because("an alias for other hosts needs none")
        }
        None if rules.is_empty() => State::Warning
            .because("create a TunnelConfiguration, unless the tunnel's rules are managed elsewhere"),
        None => State::Broken.because("no route of the tunnel matches this host and path; add one"),
    };
    Step::Route.link("none", health)
}
