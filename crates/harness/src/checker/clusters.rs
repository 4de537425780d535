//! Checks each write against what the other clusters hold: no cluster deletes an object, record or tunnel rule that another
//! living cluster holds, no cluster replaces a rule that another serves with an error, and no owner changes what another owner
//! holds.
//!
//! It does not read the registry. A cluster holds what a Ready resource names, and the hosts of an Ingress with an address.

use std::collections::BTreeSet;

use kinds::names;
use sandbox::cloudflare::{Change, ChangeKind, ObjectKind};
use serde_json::Value;

use super::access_model::{access_keys, routes};
use super::claimants::{TRANSFORMS, claimants};
use super::ingress_model;
use crate::checker::excuses::Excuse;
use crate::checker::history::{History, Versions, after, before, cluster_of, named_ids};
use crate::checker::object::{annotation, is_going, is_ready, items, key, ready, text, tunnel_target};
use crate::world::World;

/// The reasons of a deletion that waits while its object is in use.
const WAITS: [&str; 3] = ["InUse", "BucketNotEmpty", "ListInUse"];

/// Seconds for which a cluster certainly counts as alive after its last request: 24 hours after a renewal every six.
const ALIVE: i64 = 18 * 3_600;

/// Seconds between a read of the registry and the write that relies on it, without and with faults or latency.
const SLACK: [i64; 2] = [1, 200];

/// Seconds between two reads of the registry, and after which a cluster that has not answered is a predecessor.
const POLL: i64 = 60;
const ANSWERS_WITHIN: i64 = 300;

/// Seconds after which a peer counts as silent, less one renewal, and after which its tunnel counts as lost.
const SILENT_AFTER: i64 = 600;
const DOWN_AFTER: i64 = 120;

struct Cluster<'w> {
    world: &'w World,
    facts: History,
}

impl Cluster<'_> {
    fn owner(&self) -> Option<&str> {
        self.world.options().operator.registry.as_ref().map(|it| &*it.owner)
    }

    fn is_alive(&self, change: &Change) -> bool {
        let since = before(change.at, ALIVE);
        self.world.kubernetes.log().lines().iter().any(|line| since < line.at && line.at <= change.at)
    }

    /// Whether this cluster's operator made no request between a minute after `successor` began and a minute before the change,
    /// and so cannot have answered it.
    fn is_predecessor_of(&self, successor: &Self, change: &Change) -> bool {
        let Some(began) = successor.world.kubernetes.log().lines().first().map(|line| line.at) else {
            return false;
        };
        let (from, to) = (after(began, POLL), before(change.at, POLL));
        after(began, ANSWERS_WITHIN) <= change.at
            && self.world.kubernetes.log().lines().iter().all(|line| line.at < from || to < line.at)
    }

    /// Returns a resource that held the object throughout the `slack` seconds before the change.
    fn holder(&self, change: &Change, slack: i64) -> Option<&Versions> {
        let holds = |life: &Versions, it: &Value| {
            is_ready(it)
                && annotation(it, names::MANAGEMENT_POLICY) != "observe"
                && named_ids(&life.kind, it).iter().all(|id| *id == change.id)
        };
        claimants(&self.facts, change)
            .into_iter()
            .find(|life| throughout(life, change, slack, |it| holds(life, it)))
    }

    /// Returns an Ingress that needed a CNAME record or a tunnel rule that the change removed.
    fn user(&self, change: &Change, slack: i64) -> Option<&Versions> {
        let (old, new) = (change.before.as_ref()?, change.after.as_ref().unwrap_or(&Value::Null));
        // A rule that answers with 404 only keeps a host from the default backend, and goes with that.
        let hosts = |it: &Value| {
            let rules =
                items(it, "/config/ingress").iter().filter(|rule| rule["service"] != "http_status:404");
            BTreeSet::from_iter(rules.map(|rule| text(rule, "/hostname").to_owned()))
        };
        let (tunnel, lost) = match change.object {
            ObjectKind::TunnelConfiguration => (&*change.id, &hosts(old) - &hosts(new)),
            ObjectKind::DnsRecord if new.is_null() => (
                text(old, "/content").strip_suffix(".cfargotunnel.com")?,
                [text(old, "/name").to_owned()].into(),
            ),
            _ => return None,
        };
        self.serving(tunnel, &lost, change, slack)
    }

    /// Returns an Ingress that had one of these hosts on a tunnel throughout the `slack` seconds before the change.
    fn serving(
        &self,
        tunnel: &str,
        hosts: &BTreeSet<String>,
        change: &Change,
        slack: i64,
    ) -> Option<&Versions> {
        let class = |name: &str| {
            let life = self.facts.other(["IngressClass", "", name]);
            life.filter(|life| throughout(life, change, slack, |_| true)).map(|life| life.last().clone())
        };
        let needs = |it: &Value| {
            text(it, "/status/loadBalancer/ingress/0/hostname").starts_with(tunnel)
                && ingress_model::is_prepared(it)
                && annotation(it, names::PAUSED).is_empty()
                && ingress_model::is_controlled(it, class)
                && (change.object != ObjectKind::DnsRecord || ingress_model::manages_records(it))
                && !ingress_model::hosts(it).is_disjoint(hosts)
        };
        self.facts.others_of("Ingress").find(|life| throughout(life, change, slack, needs))
    }

    /// Returns an Ingress that had a backend for a rule which the change replaced with an error. Closing a public rule does not
    /// count if `writer` has asked for a login on its host.
    fn stopped(&self, change: &Change, writer: &Self, slack: i64) -> Option<&Versions> {
        let (old, new) = (change.before.as_ref()?, change.after.as_ref()?);
        let is_error = |rule: &Value| text(rule, "/service").starts_with("http_status:");
        let is_stopped = |rule: &&Value| {
            let is_same = |it: &&Value| it["hostname"] == rule["hostname"] && it["path"] == rule["path"];
            let is_closed = rule["originRequest"]["access"]["required"] != true
                && writer.protects(text(rule, "/hostname"));
            // Only an HTTPRoute yields 500. If this cluster has one too, it outranks the Ingress here as well.
            let stops = |it: &Value| {
                is_error(it)
                    && !(it["service"] == "http_status:500" && self.has_http_route(&rule["hostname"], change))
            };
            !is_error(rule)
                && !is_closed
                && items(new, "/config/ingress").iter().find(is_same).is_some_and(stops)
        };
        let is_there =
            |name| self.facts.other(name).is_some_and(|life| throughout(life, change, slack, |_| true));
        items(old, "/config/ingress").iter().filter(is_stopped).find_map(|rule| {
            let mut backend = text(rule, "/service").split_once("://")?.1.split('.');
            let (service, namespace) = backend.next().zip(backend.next())?;
            let ingress =
                self.serving(&change.id, &[text(rule, "/hostname").to_owned()].into(), change, slack)?;
            let has_path = |it: &Value| {
                let paths = items(it, "/spec/rules")
                    .iter()
                    .filter(|it| it["host"] == rule["hostname"])
                    .flat_map(|it| items(it, "/http/paths"));
                let mut to_service = paths.filter(|it| it["backend"]["service"]["name"] == service);
                to_service.any(|it| {
                    text(rule, "/path").replace('\\', "").contains(text(it, "/path").trim_end_matches('/'))
                })
            };
            let is_its = |it: &Value| {
                it["metadata"]["namespace"] == namespace && has_path(it) && self.has_login(it, change, slack)
            };
            (is_there(["Service", namespace, service]) && throughout(ingress, change, slack, is_its))
                .then_some(ingress)
        })
    }

    fn has_http_route(&self, host: &Value, change: &Change) -> bool {
        let mut routes = self.facts.others_of("HTTPRoute").filter_map(|life| life.at(change.at));
        routes.any(|route| items(route, "/spec/hostnames").contains(host))
    }

    /// Whether a route has ever asked for a login on a host.
    fn protects(&self, host: &str) -> bool {
        let asks = |name| {
            self.facts
                .other(name)
                .is_some_and(|life| life.versions.iter().any(|it| access_keys(&it.object).next().is_some()))
        };
        routes(&self.facts)
            .iter()
            .any(|(route, _)| route.host == host && route.chain.iter().copied().any(asks))
    }

    /// Whether an Ingress needs no application, or had it throughout.
    fn has_login(&self, ingress: &Value, change: &Change, slack: i64) -> bool {
        let is_named = |it: &Value| {
            key(it)
                == (
                    text(ingress, "/metadata/namespace").to_owned(),
                    annotation(ingress, names::ACCESS).to_owned(),
                )
        };
        access_keys(ingress).next().is_none()
            || self
                .facts
                .of_kind("AccessApplication")
                .any(|life| throughout(life, change, slack, |it| is_named(it) && is_ready(it)))
    }

    /// Whether a resource of the object is being deleted, and reports right after the change that it waits.
    fn is_waiting(&self, change: &Change) -> bool {
        let waits = |resource: &Value| is_going(resource) && WAITS.contains(&ready(resource).1);
        let until = after(change.at, SLACK[0]);
        claimants(&self.facts, change).iter().any(|life| {
            life.between(change.at, until).any(|version| !version.is_last && waits(&version.object))
        })
    }

    /// Returns the ID of the tunnel that a resource named at the time of a change.
    fn tunnel_of(&self, life: &Versions, change: &Change) -> Option<&str> {
        let resource = life.at(change.at)?;
        let (namespace, name) =
            (text(resource, "/metadata/namespace"), text(resource, "/spec/tunnelRef/name"));
        Some(text(self.facts.named("Tunnel", namespace, name, change.at)?, "/status/tunnelID"))
    }

    /// Whether a deleted object pointed at another tunnel than its `holder` in this cluster, which could not have served it.
    fn cannot_serve(&self, holder: &Versions, change: &Change) -> bool {
        let (at, own) = (change.before.as_ref().and_then(tunnel_target), self.tunnel_of(holder, change));
        let Some((_, own)) = at.zip(own).filter(|(at, own)| at != own) else { return false };
        let since = before(change.at, SILENT_AFTER);
        self.world.kubernetes.log().lines().iter().all(|line| line.at < since || change.at < line.at)
            || !self.world.cloudflare.was_connected(own, before(change.at, DOWN_AFTER), change.at)
    }

    fn has_taken_from(&self, other: &Self) -> bool {
        let lives = self.facts.lives.values().chain(self.facts.others_of("Ingress"));
        lives
            .flat_map(|life| &life.versions)
            .any(|it| Some(annotation(&it.object, names::TAKE_FROM)) == other.owner())
    }

    /// Whether an update can be this cluster's business, although `other` holds the object too.
    fn may_update(&self, change: &Change, other: &Self, holder: &Versions, slack: i64) -> bool {
        let own = claimants(&self.facts, change);
        let began = |life: &Versions| {
            life.versions
                .iter()
                .find(|it| named_ids(&life.kind, &it.object).contains(&&*change.id))
                .map(|it| it.at)
        };
        if self.owner() != other.owner() {
            // The other owner may only refer to a zone that this one had first.
            return change.object == ObjectKind::Zone && own.iter().any(|life| began(life) <= began(holder));
        }
        let [from, to] =
            [&change.before, &change.after].map(|object| object.as_ref().and_then(tunnel_target));
        if from != to && to == other.tunnel_of(holder, change) {
            // It hands the object over.
            return true;
        }
        // Deleting a resource for settings resets them.
        let is_leaving = |life: &&Versions| {
            life.at(before(change.at, slack)).is_none_or(is_going) && life.began() < before(change.at, slack)
        };
        change.object == ObjectKind::TunnelConfiguration || own.is_empty() || !own.iter().all(is_leaving)
    }
}

fn throughout(life: &Versions, change: &Change, slack: i64, holds: impl Fn(&Value) -> bool) -> bool {
    let since = before(change.at, slack);
    life.began() <= since
        && life.between(since, change.at).all(|it| !it.is_last && !is_going(&it.object) && holds(&it.object))
}

pub fn trespasses(world: &World) -> Vec<String> {
    among(&Vec::from_iter(world.clusters().map(|world| Cluster { world, facts: History::of(world) })))
}

fn among(all: &[Cluster<'_>]) -> Vec<String> {
    let mut broken = Vec::new();
    for change in all[0].facts.changes.iter().filter(|it| it.kind != ChangeKind::Create) {
        let Some(name) = cluster_of(change) else { continue };
        let Some(writer) = all.iter().find(|it| it.world.name == name && it.owner().is_some()) else {
            continue;
        };
        // The sandbox also calls it a deletion if a spec turns off the last transform.
        let is_deletion = change.kind == ChangeKind::Delete && change.object != TRANSFORMS;
        let is_registered =
            |it: &&Cluster<'_>| it.owner().is_some() && !it.world.options().operator.settings.observes_only;
        for other in all.iter().filter(|it| it.world.name != name).filter(is_registered) {
            let victim = |slack| {
                let holder = other.holder(change, slack);
                let holder = holder.filter(|it| is_deletion || !writer.may_update(change, other, it, slack));
                let route = || other.user(change, slack).or_else(|| other.stopped(change, writer, slack));
                holder.or_else(|| {
                    route().filter(|_| {
                        other.owner() != writer.owner() || !other.is_predecessor_of(writer, change)
                    })
                })
            };
            let Some(life) = victim(SLACK[0]) else { continue };
            let is_inexact = || all.iter().any(|it| it.facts.disturbances.unseen_since(change.at).is_some());
            // A cluster that held an object so long ago beside a lost one has had its owner ID renamed since.
            let long_ago = || Change { at: before(change.at, ALIVE), ..change.clone() };
            let is_of_other_owner = || {
                other.owner() != writer.owner()
                    && !Excuse::RenamedOwner.covers(writer.holder(&long_ago(), SLACK[0]).is_some())
            };
            if !writer.has_taken_from(other)
                && (other.is_alive(change) || is_of_other_owner())
                && !Excuse::Race.covers(is_inexact() && victim(SLACK[1]).is_none())
                && !Excuse::CannotServe.covers(
                    is_deletion && other.owner() == writer.owner() && other.cannot_serve(life, change),
                )
                && !Excuse::WaitingDeletion
                    .covers(!is_deletion && other.owner() == writer.owner() && writer.is_waiting(change))
            {
                let (holder, cluster) = (life.name(), &other.world.name);
                broken.push(format!(
                    "cluster {name} wrote what {holder} in {cluster} holds ({:?}, {}): {}",
                    change.kind,
                    change.at,
                    change.after.as_ref().or(change.before.as_ref()).unwrap_or(&Value::Null)
                ));
            }
        }
    }
    broken
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use serde_json::json;

    use super::*;
    use crate::checker::excuses::assert_refused;
    use crate::scenario::{Mode, Runner, Script, simulate};

    /// Whether the checker objects if the second of two clusters writes 503 for their host after these steps.
    fn objects_to_an_error(steps: &str) -> bool {
        let text = format!(
            "world owner=prod registry=example.com ingress=on\ncf create zone example.com status=active\n\
             apply class.yaml web.yaml\nsettle\ncluster green\napply class.yaml web.yaml\nadvance 2m\ncrash\n{steps}\nadvance 5s"
        );
        let script = Script::parse("test", Path::new("../../scenarios/ingress"), &text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            let api = &runner.world.cloudflare;
            let id = api.tunnels()[0]["id"].as_str().unwrap().to_owned();
            let mut config = api.tunnel_configuration(&id).unwrap()["config"].clone();
            config["ingress"][0]["service"] = json!("http_status:503");
            api.configure_tunnel(&id, &config).unwrap();
            let mut all = Vec::from_iter(
                runner.world.clusters().map(|world| Cluster { world, facts: History::of(world) }),
            );
            all[0].facts.changes.last_mut().unwrap().who = "kflare@green".to_owned();
            !among(&all).is_empty()
        };
        simulate(run).unwrap()
    }

    /// Whether the checker objects if the second of two clusters updates their token after these steps.
    fn objects_to_an_update(steps: &str) -> bool {
        let token = r#"apply {"apiVersion":"kflare.dev/v1alpha1","kind":"AccessServiceToken","metadata":{"name":"ci"},"spec":{"accountRef":{"name":"main"},"name":"ci"}}"#;
        let text = format!(
            "world owner=prod registry=example.com\ncf create zone example.com\n{token}\nsettle\ncluster green\n{token}\n\
             advance 2m\n{steps}\ndelete accessservicetoken/ci\nadvance 7m\ncf set access-service-token ci duration=720h"
        );
        let script = Script::parse("test", Path::new(""), &text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            let mut all = Vec::from_iter(
                runner.world.clusters().map(|world| Cluster { world, facts: History::of(world) }),
            );
            all[0].facts.changes.last_mut().unwrap().who = "kflare@green".to_owned();
            !among(&all).is_empty()
        };
        simulate(run).unwrap()
    }

    /// Whether the checker objects if the first of two clusters deletes their private route after these steps.
    fn objects_to_a_deletion(steps: &str) -> bool {
        let text = format!(
            "world owner=prod registry=example.com\ncf create zone example.com\napply blue.yaml private.yaml\nadvance 1m\n\
             cluster green\napply green.yaml private.yaml\nadvance 1m\ncf connect tunnel green\n{steps}\nadvance 3m\n\
             cf delete tunnel-route 10.20.0.0/16"
        );
        let script = Script::parse("test", Path::new("../../scenarios/failover"), &text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            let mut all = Vec::from_iter(
                runner.world.clusters().map(|world| Cluster { world, facts: History::of(world) }),
            );
            all[0].facts.changes.last_mut().unwrap().who = "kflare@main".to_owned();
            !among(&all).is_empty()
        };
        simulate(run).unwrap()
    }

    #[test]
    fn a_write_to_the_object_of_another_owner_is_found_however_long_that_has_been_lost() {
        let text = "world owner=prod registry=example.com resources=routing drift=24h\napply site.yaml\nsettle\ncrash\n\
                    cluster green owner=staging stopped\nadvance 25h\ncf set record www ttl=300";
        let script = Script::parse("test", Path::new("../../scenarios/clusters"), text).unwrap();
        let run = async {
            let mut runner = Runner::new(script, Mode { history: true, ..Mode::default() }).unwrap();
            runner.run().await.unwrap();
            let mut all = Vec::from_iter(
                runner.world.clusters().map(|world| Cluster { world, facts: History::of(world) }),
            );
            all[0].facts.changes.last_mut().unwrap().who = "kflare@green".to_owned();
            among(&all).concat()
        };
        assert!(simulate(run).unwrap().contains("wrote what DNSRecord default/www in main holds"));
        assert_refused(&[Excuse::RenamedOwner]);
    }

    #[test]
    fn the_deletion_of_what_a_standby_could_serve_is_found() {
        assert!(objects_to_a_deletion("settle"));
        assert!(!objects_to_a_deletion("cf disconnect tunnel green"));
        assert_refused(&[Excuse::CannotServe]);
    }

    #[test]
    fn an_update_for_a_deleted_resource_is_found_unless_its_deletion_waits() {
        let policy = r#"apply {"apiVersion":"kflare.dev/v1alpha1","kind":"AccessPolicy","metadata":{"name":"ci"},"spec":{"accountRef":{"name":"main"},"name":"ci","decision":"non_identity","include":[{"serviceToken":{"tokenRef":{"name":"ci"}}}]}}"#;
        assert!(objects_to_an_update("settle"));
        assert!(!objects_to_an_update(&format!("{policy}\nadvance 6m")));
        assert_refused(&[Excuse::WaitingDeletion]);
    }

    #[test]
    fn an_error_in_place_of_a_rule_that_another_cluster_serves_is_found() {
        assert!(objects_to_an_error("delete service/web"));
        assert!(!objects_to_an_error("annotate ingress/web kflare.dev/access=login"));
        assert!(!objects_to_an_error("cluster main\ncrash\ndelete service/web"));
    }
}
