//! Compares the visitors' view of a plan with what the edge answers before and after its edit. The view must name each host whose
//! answers change, and no other.

mod behind_gateway;
mod probe;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::LocalBoxFuture;
use harness::checker::access_model::{includes, or_else};
use harness::checker::class_model::has_controller;
use harness::checker::excuses::Excuse;
use harness::checker::object::{is_ready, items, key, text};
use harness::checker::visitors::CONNECTIONS;
use harness::checker::visitors::addresses::OpenAddresses;
use harness::checker::visitors::host::{Backend, Host, UNNAMED_PATH, samples};
use harness::checker::visitors::requests::hosts;
use harness::checker::visitors::unseen::has_refusal;
use harness::edge::GivenAddress;
use harness::world::World;
use kinds::cloudflared::PathExpression;
use kinds::hooks::domain_name::is_below;
use kinds::names::routing::{APPLICATION_KIND, CONFIGURATION_KIND};
use serde_json::Value;
use trace::{Effect, VisitorChange};

use super::planned::behind_gateway::{accept_routes, services};
use super::planned::probe::{Answer, Gets, Probe};
use crate::simulation::generate::last_edit::{Edit, last_edit};

/// Long enough for a handover and for a grace period.
const APPLIED_WITHIN: Duration = Duration::from_secs(12 * 60);

/// Runs `kflare plan` for an edit, and returns its view.
pub type Planner =
    for<'a> fn(&'a World, &'a Edit) -> LocalBoxFuture<'a, anyhow::Result<operator::preview::Visitors>>;

/// Plans and makes one more edit, and returns where the view differs from the edge.
pub(in crate::simulation) async fn misjudged_edit(
    world: &mut World,
    seed: u64,
    planner: Planner,
) -> Vec<String> {
    if hosts(world).is_empty() {
        return Vec::new();
    }
    let Some(edit) = last_edit(world, seed) else { return Vec::new() };
    let tunnels = world.cloudflare.tunnels();
    let idle =
        tunnels.iter().filter(|tunnel| tunnel["status"] != "healthy").map(|tunnel| text(tunnel, "/id"));
    let connected =
        Vec::from_iter(idle.filter(|id| world.cloudflare.connect_tunnel(id, CONNECTIONS).is_ok()));
    let problems = Box::pin(judge(world, &edit, planner)).await;
    for tunnel in connected {
        // A tunnel that was deleted meanwhile has no connections left.
        let _ = world.cloudflare.set_tunnel_connections(tunnel, None, 0);
    }
    problems.iter().map(|problem| format!("the plan for `{edit}` {problem}")).collect()
}

async fn judge(world: &mut World, edit: &Edit, planner: Planner) -> Vec<String> {
    world.advance(APPLIED_WITHIN).await;
    let planned = planner(world, edit).await;
    let all = planned.iter().flat_map(|visitors| &visitors.view.changes);
    let (of_mail, changes): (Vec<_>, Vec<_>) = all.cloned().partition(|change| change.is_mail);
    let (changes, had_mail) = (&changes, names_with_mail(world));
    let (names, paths) = requests(world, edit, changes);
    let before = BTreeMap::from_iter(
        names
            .iter()
            .map(|host| (host, Vec::from_iter(paths.iter().map(|path| Answer::of(world, host, path))))),
    );
    let (named, of_others) = (hosts_with_rules(world), paths_of_others(world));
    let had_dropped_rule =
        world.kubernetes.list("Event").iter().any(|event| event["reason"] == "RuleSkipped");
    let text = |field| text(&edit.manifest, field);
    let live = world.kubernetes.get(
        text("/kind"),
        edit.manifest["metadata"]["namespace"].as_str(),
        text("/metadata/name"),
    );
    let is_moved = live.is_some_and(|live| {
        ["ingressClassName", "parentRefs"]
            .iter()
            .any(|field| live["spec"][field] != edit.manifest["spec"][field])
    });
    let outcome = match edit.is_deletion {
        true => world.kubernetes.delete(
            text("/kind"),
            edit.manifest["metadata"]["namespace"].as_str(),
            text("/metadata/name"),
        ),
        false => world.kubernetes.apply(edit.manifest.clone()).map(drop),
    };
    match (&planned, outcome) {
        (_, Err(_)) => return Vec::new(),
        (Err(error), Ok(())) => return vec![format!("fails: {error:#}")],
        (Ok(_), Ok(())) => {}
    }
    if !edit.is_deletion {
        accept_routes(world, &edit.manifest);
    }
    world.advance(APPLIED_WITHIN).await;
    let is_refused_login = is_refused_login(world, &edit.manifest);
    let context = Judged { of_others, had_dropped_rule, is_moved, is_refused_login, named, changes };
    let mut problems = context.problems(world, &paths, before);
    let (lost, said) = (
        &had_mail - &names_with_mail(world),
        BTreeSet::from_iter(of_mail.into_iter().map(|change| change.host)),
    );
    if lost != said {
        problems.push(format!("says that {said:?} lose their mail, but {lost:?} do"));
    }
    problems
}

/// The names with an MX record that accepts mail.
fn names_with_mail(world: &World) -> BTreeSet<String> {
    let records = world.cloudflare.records_anywhere().into_iter().map(|(_, record)| record);
    let of_mail = records.filter(|record| record["type"] == "MX" && record["content"] != ".");
    of_mail.map(|record| text(&record, "/name").to_owned()).collect()
}

/// Whether Cloudflare refuses an application, because its host is in none of the zones. A plan cannot tell that from a zone
/// that its token does not see.
fn is_refused_login(world: &World, manifest: &Value) -> bool {
    let ((namespace, name), host) = (key(manifest), text(manifest, "/spec/domain").split('/').next());
    let has_zone = |host| world.cloudflare.zones().iter().any(|zone| is_below(host, text(zone, "/name")));
    manifest["kind"] == APPLICATION_KIND
        && !host.is_some_and(has_zone)
        && world
            .kubernetes
            .get(APPLICATION_KIND, Some(&namespace), &name)
            .is_some_and(|live| !is_ready(&live))
}

/// What was known before an edit.
struct Judged<'j> {
    /// The result of [`paths_of_others`].
    of_others: BTreeSet<(String, String)>,
    had_dropped_rule: bool,
    /// Whether the edit gives a route to another controller.
    is_moved: bool,
    /// The result of [`is_refused_login`].
    is_refused_login: bool,
    /// The result of [`hosts_with_rules`].
    named: BTreeSet<String>,
    changes: &'j [VisitorChange],
}

impl Judged<'_> {
    fn problems(
        &self,
        world: &World,
        paths: &BTreeSet<String>,
        before: BTreeMap<&String, Vec<Answer>>,
    ) -> Vec<String> {
        let &Self { had_dropped_rule, is_moved, ref named, changes, .. } = self;
        let (asked, ever_named) = (hosts(world), named | &hosts_with_rules(world));
        let (mut problems, routes) = (Vec::new(), routes(world));
        for (host, answers) in before {
            let of_host = routes.iter().filter(|route| hosts_of(route).any(|name| name == *host));
            let declared = Vec::from_iter(of_host.flat_map(declared_paths));
            let is_host_asked = asked.iter().any(|(name, asked)| includes(name, host) && asked.is_asked());
            let probe = |(path, was): (&String, Answer)| Probe {
                is_required: asked
                    .get(host)
                    .is_some_and(|host| host.required_paths().any(|required| required == path)),
                is_host_asked,
                is_asked_as_before: declared
                    .iter()
                    .any(|(own, service)| own == path && Some(service) == was.service.as_ref()),
                is_refused: asked.get(host).is_some_and(|host| is_refused(world, host, path)),
                will: Answer::of(world, host, path),
                was_unpublished: was.is_closed && self.of_others.contains(&(host.clone(), path.clone())),
                path: path.clone(),
                was,
                had_dropped_rule,
            };
            let probes = Vec::from_iter(paths.iter().zip(answers).map(probe));
            // Closing an address of a Worker or a bucket withdraws no host.
            if is_turned_off(world, host) && probes.iter().all(|probe| probe.will.gets != Gets::Answer) {
                problems.extend(
                    changes
                        .iter()
                        .find(|change| change.host == *host)
                        .map(|change| format!("says {change:?}")),
                );
                continue;
            }
            let mut said = Vec::from_iter(changes.iter().filter(|change| change.host == *host));
            said.retain(|change| !excuses_opening(change.effect, &probes, self.is_refused_login));
            // The view names a wildcard, and not each host that the controller behind it serves.
            let is_below_wildcard = !ever_named.contains(host)
                && ever_named.iter().any(|name| name.starts_with('*') && includes(name, host));
            if said.is_empty() && is_below_wildcard && has_controller(world) {
                continue;
            }
            let problem = difference(host, &probes, &said, is_moved || !named.contains(host));
            let is_unseen =
                probes.iter().all(|probe| [probe.was.gets, probe.will.gets] == [Gets::Nothing; 2]);
            if problem.is_some() && !Excuse::TwinZone.covers(is_unseen && has_twin_zone(world, host)) {
                problems.extend(problem);
            }
        }
        problems
    }
}

/// Whether a plan may say that a host loses its login, although that stays because Cloudflare refuses the edit.
fn excuses_opening(effect: Effect, probes: &[Probe], is_refused_login: bool) -> bool {
    let is_unseen = effect == Effect::Public && !probes.iter().any(|probe| probe.shows(effect, false));
    is_unseen && Excuse::RefusedLogin.covers(is_refused_login)
}

/// Nothing says which of two zones with one name gets the requests.
fn has_twin_zone(world: &World, host: &str) -> bool {
    let zones = world.cloudflare.zones();
    let is_twin = |zone: &Value, other: &Value| {
        other["id"] != zone["id"] && other["name"] == zone["name"] && other["account"] == zone["account"]
    };
    zones
        .iter()
        .any(|zone| is_below(host, text(zone, "/name")) && zones.iter().any(|other| is_twin(zone, other)))
}

/// The hosts and paths that only Ingresses of another controller ask for, on the hosts that kflare serves.
fn paths_of_others(world: &World) -> BTreeSet<(String, String)> {
    let mut paths = BTreeSet::new();
    for (name, host) in hosts(world) {
        let of_others = host.requests().filter(|request| request.backend == Backend::OfOtherRoute);
        paths.extend(of_others.map(|request| (name.clone(), request.path.clone())));
    }
    paths
}

fn is_refused(world: &World, host: &Host, path: &str) -> bool {
    let mut asking = host.requests().filter(|request| request.is_required && request.path == path);
    asking.all(|request| has_refusal(world, &request.object))
}

fn is_turned_off(world: &World, host: &str) -> bool {
    GivenAddress::all(&world.cloudflare).iter().any(|address| address.host == host && !address.is_on)
}

/// Returns a miss or a false alarm of the view for one host.
fn difference(host: &str, probes: &[Probe], said: &[&VisitorChange], is_new_name: bool) -> Option<String> {
    let is_missed = |probe: &&Probe| {
        !probe.demands().is_empty() && !said.iter().any(|change| probe.demands().contains(&change.effect))
    };
    let is_withdrawn = |probe: &&Probe| {
        let says_so = said.iter().any(|change| change.effect == Effect::Withdrawn);
        Excuse::RefusedRoute.covers(probe.is_refused && probe.demands() == [Effect::Down] && says_so)
    };
    if let Some(probe @ Probe { path, was, will, .. }) =
        probes.iter().filter(is_missed).find(|probe| !is_withdrawn(probe) && !probe.excuses_miss())
    {
        return Some(format!(
            "lacks one of {:?} for {host}{path}: {was:?} became {will:?}, and it says {said:?}",
            probe.demands()
        ));
    }
    let false_alarm = said.iter().find(|change| {
        let is_meant = |probe: &Probe| {
            change.path.is_none()
                || change.paths.iter().any(|path| probe.path.starts_with(path.trim_end_matches('*')))
        };
        !probes.iter().any(|probe| probe.shows(change.effect, is_new_name))
            && !probes.iter().any(|probe| is_meant(probe) && probe.excuses(change.effect))
    })?;
    let path = false_alarm.path.as_deref().unwrap_or("/");
    Some(format!(
        "says {false_alarm:?}, which the edge does not show: {:?}",
        probes.iter().find(|probe| probe.path == path)
    ))
}

/// Returns the hosts and the paths to request: those of the manifests, of Cloudflare's records and of the view.
fn requests(world: &World, edit: &Edit, changes: &[VisitorChange]) -> (BTreeSet<String>, BTreeSet<String>) {
    let asked = hosts(world);
    let mut paths = BTreeSet::from_iter(["/", "/planned", UNNAMED_PATH].map(str::to_owned));
    paths.extend(asked.values().flat_map(|host| host.requests()).map(|request| request.path.clone()));
    for path in changes
        .iter()
        .flat_map(|change| change.path.iter().chain(change.paths.iter().filter(|_| has_controller(world))))
    {
        paths.extend([
            path.trim_end_matches('*').to_owned(),
            path.replace('*', "~"),
            format!("{}{UNNAMED_PATH}", path.trim_end_matches(['*', '/'])),
        ]);
    }
    let (routes, configurations) = (routes(world), world.kubernetes.list(CONFIGURATION_KIND));
    paths.extend(routes.iter().chain([&edit.manifest]).flat_map(declared_paths).map(|(path, _)| path));
    let rules = configurations.iter().flat_map(|configuration| items(configuration, "/spec/ingress"));
    paths.extend(rules.flat_map(|rule| paths_for(text(rule, "/path"), "RegularExpression")));
    let mut names = BTreeSet::from_iter(routes.iter().chain([&edit.manifest]).flat_map(hosts_of));
    names.extend(OpenAddresses::of(world).hosts().map(str::to_owned));
    names.extend(asked.into_keys().chain(changes.iter().map(|change| change.host.clone())));
    names.extend(
        world
            .cloudflare
            .records_anywhere()
            .iter()
            .filter(|(_, record)| record["proxied"] == true)
            .map(|(_, record)| text(record, "/name").to_owned()),
    );
    (names, paths)
}

fn routes(world: &World) -> Vec<Value> {
    ["Ingress", "HTTPRoute"].map(|kind| world.kubernetes.list(kind)).concat()
}

/// The paths to request for a path of a manifest, which may be a regular expression.
fn paths_for(path: &str, path_type: &str) -> Vec<String> {
    let plain = samples(path, path_type);
    if plain.is_empty() && ["ImplementationSpecific", "RegularExpression"].contains(&path_type) {
        return PathExpression::examples(&format!("^(?:{path})$"));
    }
    plain
}

/// The paths to request for an Ingress or an HTTPRoute, each with a Service that it names.
fn declared_paths(route: &Value) -> Vec<(String, (String, String))> {
    let mut all = Vec::new();
    let mut add = |path: &str, path_type: &str, service: (String, String)| {
        all.extend(paths_for(path, path_type).into_iter().map(|path| (path, service.clone())));
    };
    for rule in items(route, "/spec/rules") {
        for entry in items(rule, "/http/paths") {
            let service = (key(route).0, text(entry, "/backend/service/name").to_owned());
            add(text(entry, "/path"), text(entry, "/pathType"), service);
        }
        for service in services(route, rule) {
            for matched in or_else(items(rule, "/matches").iter(), &Value::Null) {
                let path_type = matched["path"]["type"].as_str().unwrap_or("PathPrefix");
                add(text(matched, "/path/value"), path_type, service.clone());
            }
        }
    }
    all
}

fn hosts_of(route: &Value) -> impl Iterator<Item = String> {
    let of_rules = items(route, "/spec/rules").iter().map(|rule| &rule["host"]);
    of_rules
        .chain(items(route, "/spec/hostnames"))
        .filter_map(Value::as_str)
        .filter(|host| !host.is_empty())
        .map(str::to_owned)
}

/// The hosts that the rule of any tunnel names.
fn hosts_with_rules(world: &World) -> BTreeSet<String> {
    let tunnels = world.cloudflare.tunnels();
    let configurations = Vec::from_iter(
        tunnels.iter().filter_map(|tunnel| world.cloudflare.tunnel_configuration(text(tunnel, "/id"))),
    );
    let rules = configurations.iter().flat_map(|configuration| items(configuration, "/config/ingress"));
    rules.map(|rule| text(rule, "/hostname").to_owned()).collect()
}

#[test]
fn only_an_application_that_cloudflare_refuses_excuses_a_login_that_stays() {
    assert!(excuses_opening(Effect::Public, &[], true));
    assert!(!excuses_opening(Effect::Public, &[], false) && !excuses_opening(Effect::Down, &[], true));
    harness::checker::excuses::assert_refused(&[Excuse::RefusedLogin]);
}
