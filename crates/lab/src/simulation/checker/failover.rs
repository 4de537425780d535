//! Checks where the traffic of a pair goes: no move drops a login or leads to a tunnel that is down, a withdrawn host is not
//! served, no host stays on a dead tunnel beside a standby that could serve it, and a healthy pair ends with every host on the
//! cluster with the higher priority.

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, before};
use harness::checker::object::{annotation, is_going, is_ready, items, text, tunnel_target};
use harness::checker::problems::Problems;
use harness::world::World;
use jiff::Timestamp;
use kinds::cloudflared::Configuration;
use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, OUT_OF_BAND, ObjectKind};
use serde_json::{Value, json};

/// The paths that the generated routes tell apart.
const PATHS: [&str; 4] = ["/", "/admin", "/admin/ping", "/reports"];

/// Seconds between a read and the move that relies on it, without and with latency.
const SLACK: [i64; 2] = [1, 10];

/// The reasons of a route or resource whose object points at an unknown tunnel.
const CONFLICTS: [&str; 3] = ["DNSRecordConflict", "RouteConflict", "AlreadyExists"];

/// What `docs/reference/registry.md` gives as the mark of a rule that is closed for a login.
const LOGIN_MARK: &str = "login-required.kflare.invalid";

/// What a tunnel does with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Public,
    Login,
    /// An error from a rule that has a login.
    Closed,
    /// An error from a rule whose Service is missing.
    Failure,
    NotFound,
}

/// Returns what a tunnel's rules did with each of the [`PATHS`] of a host at some time.
fn answers(changes: &[Change], tunnel: &str, host: &str, time: Timestamp) -> [Answer; PATHS.len()] {
    // The deletion of a tunnel ends its rules.
    let is_its = |change: &&Change| {
        change.id == tunnel
            && (change.object == ObjectKind::TunnelConfiguration || change.kind == ChangeKind::Delete)
    };
    let last = changes.iter().filter(is_its).rfind(|change| change.at <= time);
    let config = last.and_then(|change| change.after.as_ref()).map_or(&Value::Null, |after| &after["config"]);
    let Ok(rules) = Configuration::read(config) else { return [Answer::NotFound; PATHS.len()] };
    PATHS.map(|path| {
        let rule = &config["ingress"][rules.rule_for(host, path.as_bytes())];
        match (
            text(rule, "/service").strip_prefix("http_status:"),
            rule["originRequest"]["access"]["required"] == true,
        ) {
            (None, false) => Answer::Public,
            (None, true) => Answer::Login,
            (Some("404"), _) => Answer::NotFound,
            (Some(_), true) => Answer::Closed,
            (Some(_), false) if rule["originRequest"]["httpHostHeader"] == LOGIN_MARK => Answer::Closed,
            (Some(_), false) => Answer::Failure,
        }
    })
}

/// Returns a path that needs a login in `from`, and gets one of the `open` answers in `to`.
fn opened(from: &[Answer], to: &[Answer], open: &[Answer]) -> Option<&'static str> {
    let is_opened = |position: &usize| {
        matches!(from[*position], Answer::Login | Answer::Closed) && open.contains(&to[*position])
    };
    (0..PATHS.len()).find(is_opened).map(|position| PATHS[position])
}

/// Returns the moves that did harm.
pub(in crate::simulation) fn harmful_moves(world: &World) -> Vec<String> {
    among(world, &History::of(world))
}

fn among(world: &World, facts: &History) -> Vec<String> {
    let is_move = |change: &&Change| change.kind == ChangeKind::Update && change.who != OUT_OF_BAND;
    let harm = |change: &Change| {
        let (old, new) = change.before.as_ref().zip(change.after.as_ref())?;
        let (from, to) = tunnel_target(old).zip(tunnel_target(new)).filter(|(from, to)| from != to)?;
        let (host, earlier) = (text(new, "/name"), SLACK.map(|seconds| before(change.at, seconds)));
        let harm_at = |time| {
            let is_up = |tunnel| world.cloudflare.was_connected(tunnel, time, change.at);
            if is_up(from) && !is_up(to) {
                return Some("to a tunnel that is down".to_owned());
            }
            let [from, to] = [from, to].map(|tunnel| answers(&facts.changes, tunnel, host, time));
            opened(&from, &to, &[Answer::Public]).map(|path| format!("without the login of {path}"))
        };
        let harm = harm_at(change.at).and(harm_at(earlier[0]))?;
        let was_right = facts.disturbances.unseen_since(change.at).is_some() && harm_at(earlier[1]).is_none();
        (!Excuse::Race.covers(was_right))
            .then(|| format!("{} moved {harm} at {}: {new}", change.who, change.at))
    };
    facts.changes.iter().filter(is_move).filter_map(harm).collect()
}

/// Returns what is wrong with the hosts and private routes of a running cluster, once all is quiet.
pub(in crate::simulation) fn misplaced(world: &World, cluster: &World) -> Problems {
    let (facts, now, live) = (History::of(world), world.clock.now(), world.cloudflare.objects());
    let mut problems = Problems::default();
    let is_up = |tunnel: &str| world.cloudflare.was_connected(tunnel, now, now);
    for (key, host, own) in wanted(cluster) {
        let found = live.iter().find(|object| object.key == key);
        let Some(at) = found.and_then(|object| tunnel_target(&object.json)) else {
            problems.other.push(format!("cluster {} asks for {key}, which does not exist", cluster.name));
            continue;
        };
        let [theirs, ours] = [at, &own].map(|tunnel| answers(&facts.changes, tunnel, &host, now));
        let has_logins = opened(&theirs, &ours, &[Answer::Public, Answer::Failure]).is_none();
        // A route or resource that is newer than the forgetting cannot know whose tunnel that was, and says so.
        let is_conflict = || !world.forgotten.is_empty() && reports_conflict(cluster, &key);
        let is_stranded = !is_up(at) && is_up(&own) && serves_some(&host, &ours) && has_logins;
        if is_stranded && !Excuse::ForgottenTunnel.covers(is_conflict()) {
            problems.other.push(format!(
                "{key} is on a tunnel that is down, although cluster {} could serve it",
                cluster.name
            ));
        }
    }
    for tunnel in default_tunnels(cluster) {
        let config = world.cloudflare.tunnel_configuration(&tunnel).unwrap_or_default();
        let served =
            items(&config, "/config/ingress").iter().filter(|rule| text(rule, "/service").contains("://"));
        let asked = wanted(cluster);
        let left = served
            .map(|rule| text(rule, "/hostname"))
            .filter(|host| asked.iter().all(|(_, other, _)| other != host));
        problems.safety.extend(left.map(|host| format!("cluster {} still serves {host}", cluster.name)));
    }
    problems
}

/// Whether a route or resource that asks for this key has an Event for a conflict.
fn reports_conflict(cluster: &World, key: &str) -> bool {
    let is_about_it = |event: &Value| {
        let [kind, namespace, name] =
            ["/kind", "/namespace", "/name"].map(|field| text(&event["involvedObject"], field));
        let object = cluster.kubernetes.get(kind, Some(namespace), name);
        object.and_then(|object| key_and_host(kind, &object)).is_some_and(|(asked, _)| asked == key)
    };
    let events = cluster.kubernetes.list("Event");
    events.iter().filter(|event| CONFLICTS.contains(&text(event, "/reason"))).any(is_about_it)
}

/// Returns the hosts and private routes that have not ended on the cluster with the higher priority. Call it once both have
/// been healthy for a while. It asks nothing of clusters whose manifests differ.
pub(in crate::simulation) fn left_on_standby(world: &World) -> Vec<String> {
    let mut clusters = Vec::from_iter(world.clusters());
    let priority = |cluster: &World| cluster.options().operator.registry.as_ref().map(|flags| flags.priority);
    clusters.sort_by_key(|cluster| priority(cluster));
    let [standby, primary] = clusters[..] else { return Vec::new() };
    // A forgotten cluster gives up its priority.
    let is_ranked = priority(standby) < priority(primary) && world.forgotten.is_empty();
    if !is_ranked || !have_same_manifests(world) {
        return Vec::new();
    }
    let (facts, now, live) = (History::of(world), world.clock.now(), world.cloudflare.objects());
    let mut left = Vec::new();
    for (key, host, own) in wanted(primary) {
        let at = live.iter().find(|object| object.key == key).and_then(|object| tunnel_target(&object.json));
        if at.is_some_and(|at| at != own) && serves_some(&host, &answers(&facts.changes, &own, &host, now)) {
            left.push(format!(
                "{key} has not returned to cluster {}, which has the higher priority",
                primary.name
            ));
        }
    }
    left
}

/// Whether a tunnel with these answers has a backend for a host. A private route has no host, and needs none.
fn serves_some(host: &str, answers: &[Answer]) -> bool {
    host.is_empty() || answers.iter().any(|answer| matches!(answer, Answer::Public | Answer::Login))
}

/// Whether the last commit has reached every cluster.
pub(in crate::simulation) fn have_same_manifests(world: &World) -> bool {
    world.clusters().all(|cluster| manifests(cluster) == manifests(world))
}

/// Returns what a commit decides about a cluster's routes, Services and resources that point at a tunnel.
fn manifests(cluster: &World) -> Vec<Value> {
    let kinds =
        ["Ingress", "Service", "TunnelConfiguration", "DNSRecord", "TunnelRoute", "TunnelHostnameRoute"];
    let objects = kinds.into_iter().flat_map(|kind| cluster.kubernetes.list(kind));
    let declared = |object: Value| {
        let annotations = [names::ACCESS, names::LOGIN, names::PUBLIC, names::ADOPTION_POLICY]
            .map(|key| annotation(&object, key));
        json!([object["kind"], object["metadata"]["name"], annotations, object["spec"]])
    };
    objects.filter(|object| !is_going(object)).map(declared).collect()
}

/// Returns the ID of a cluster's default tunnel, once it has taken that.
pub(in crate::simulation) fn default_tunnels(cluster: &World) -> Vec<String> {
    cluster
        .kubernetes
        .list("Lease")
        .iter()
        .map(|lease| annotation(lease, names::TUNNEL_TAKEN).to_owned())
        .collect()
}

/// Returns the key of each object that a cluster asks for, with its host, if it has one, and the cluster's tunnel for it.
fn wanted(cluster: &World) -> Vec<(String, String, String)> {
    let mut all = Vec::new();
    for ingress in cluster.kubernetes.list("Ingress").iter().filter(|ingress| !is_going(ingress)) {
        let Some((key, host)) = key_and_host("Ingress", ingress) else { continue };
        let address = text(ingress, "/status/loadBalancer/ingress/0/hostname");
        all.push((key, host, address.trim_end_matches(".cfargotunnel.com").to_owned()));
    }
    for (kind, resource) in cluster.resources().iter().filter(|(_, resource)| !is_going(resource)) {
        let (namespace, spec) = (text(resource, "/metadata/namespace"), &resource["spec"]);
        let tunnel = cluster.kubernetes.get("Tunnel", Some(namespace), text(spec, "/tunnelRef/name"));
        let Some(tunnel) = tunnel.filter(is_ready) else { continue };
        let Some((key, host)) = key_and_host(kind, resource) else { continue };
        all.push((key, host, text(&tunnel, "/status/tunnelID").to_owned()));
    }
    all.dedup();
    all
}

/// Returns the key of the object that a route or resource asks for, and its host. A private route has no host.
fn key_and_host(kind: &str, object: &Value) -> Option<(String, String)> {
    let host = match kind {
        "Ingress" => text(object, "/spec/rules/0/host").to_owned(),
        "DNSRecord" => format!("{}.example.com", text(object, "/spec/name")),
        "TunnelRoute" => return Some((text(object, "/spec/network").to_owned(), String::new())),
        "TunnelHostnameRoute" => return Some((text(object, "/spec/hostname").to_owned(), String::new())),
        _ => return None,
    };
    Some((format!("CNAME {host}"), host))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use harness::checker::excuses::assert_refused;
    use harness::scenario::{Mode, Runner, Script, simulate};

    use super::*;

    /// What the checkers find if the last edit of these steps is blamed on kflare. Only the first cluster has a login.
    fn found(steps: &str) -> String {
        let text = format!(
            "world owner=prod registry=example.com ingress=on resources=routing\ncf create zone example.com status=active\n\
             apply ../ingress/class.yaml ../ingress/web.yaml admin.yaml\nsettle\ncf connect tunnel edge\n\
             cluster green tunnel=green\napply ../ingress/class.yaml ../ingress/web.yaml\nadvance 1m\n{steps}"
        );
        let script = Script::parse("test", Path::new("../../scenarios/failover"), &text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            let mut facts = History::of(&runner.world);
            facts.changes.last_mut().unwrap().who = "kflare@green".to_owned();
            let world = &runner.world;
            [among(world, &facts), misplaced(world, world).all(), left_on_standby(world)].concat().concat()
        };
        simulate(run).unwrap()
    }

    #[test]
    fn planted_faults_of_a_pair_are_found() {
        let moved = "advance 5s\ncf set record web CNAME content=@tunnel/green";
        let stranded = "cf connect tunnel green\ncf disconnect tunnel edge";
        assert!(found(moved).contains("to a tunnel that is down"));
        assert!(found(&format!("cf connect tunnel green\n{moved}")).contains("without the login of /admin"));
        assert_eq!(found(stranded), "");
        assert!(found(&format!("apply admin.yaml\nadvance 2m\n{stranded}")).contains("could serve it"));
        // A conflict excuses nothing while no cluster is forgotten, and never another host.
        let conflict = r#"cf create record other.example.com A content=192.0.2.1
            apply {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"other"},"spec":{"ingressClassName":"cloudflare-tunnel","rules":[{"host":"other.example.com","http":{"paths":[{"path":"/","pathType":"Prefix","backend":{"service":{"name":"web","port":{"number":80}}}}]}}]}}
            advance 1m
            expect events ingress/other DNSRecordConflict=1"#;
        for forgetting in ["", "cluster main\ncrash\ncluster green\nadvance 1m\ncrash\nforget main"] {
            let steps = format!("apply admin.yaml\n{conflict}\nadvance 2m\n{forgetting}\n{stranded}");
            assert!(found(&steps).contains("could serve it"), "{forgetting}");
        }
        assert_refused(&[Excuse::ForgottenTunnel]);
        let outranked = "cf connect tunnel green\ncrash\ncluster green priority=1";
        assert!(found(&format!("apply admin.yaml\nadvance 2m\n{outranked}")).contains("has not returned"));
        assert_eq!(found(outranked), "");
        assert!(found("crash\ndelete ingress/web").contains("still serves web.example.com"));
    }
}
