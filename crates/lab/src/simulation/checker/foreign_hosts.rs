//! Checks in a mixed scenario that no namespace receives or opens the host of another, and that no tenant reaches an
//! ExternalName Service. It judges what each write to Cloudflare adds, by the paths and descriptions that the generator uses.

use std::collections::BTreeSet;

use harness::checker::excuses::Excuse;
use harness::checker::history::{History, UNDER_WAY, UNHEARD, Versions, before, cluster_named_in};
use harness::checker::object::{annotation, is_going, is_ready, text};
use harness::world::World;
use kinds::names::ALLOWED_NAMESPACES;
use sandbox::cloudflare::{Change, OUT_OF_BAND, ObjectKind};
use serde_json::Value;

use crate::simulation::generate::tenants::EXTERNAL_NAME;

/// The kinds that can hold or share a host, and the place of the host in each.
const KINDS: [(&str, &str); 6] = [
    ("LoadBalancer", "/spec/name"),
    ("DNSRecord", "/spec/name"),
    ("WorkerCustomDomain", "/spec/hostname"),
    ("R2CustomDomain", "/spec/domain"),
    ("Ingress", "/spec/rules/0/host"),
    ("Service", "/metadata/annotations/external-dns.kubernetes.io~1hostname"),
];

/// Something that gives a namespace a host's requests, or its login.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Use {
    what: &'static str,
    host: String,
    namespace: String,
}

const RULE: &str = "a tunnel rule";
const EXTERNAL_RULE: &str = "a rule for an ExternalName Service";

fn uses(object: ObjectKind, json: Option<&Value>) -> BTreeSet<Use> {
    let Some(json) = json else { return BTreeSet::new() };
    let new = |what, host: &str, namespace: &str| Use {
        what,
        host: host.to_owned(),
        namespace: namespace.to_owned(),
    };
    let mut all = BTreeSet::new();
    match object {
        ObjectKind::TunnelConfiguration => {
            for rule in json["config"]["ingress"].as_array().into_iter().flatten() {
                let Some(path) = text(rule, "/path").strip_prefix("^/") else { continue };
                let namespace =
                    path.split(|letter: char| !letter.is_ascii_lowercase()).next().unwrap_or_default();
                all.insert(new(RULE, text(rule, "/hostname"), namespace));
                if text(rule, "/service").contains(EXTERNAL_NAME) {
                    all.insert(new(EXTERNAL_RULE, text(rule, "/hostname"), namespace));
                }
            }
        }
        ObjectKind::Product("load-balancer") if json["enabled"] == true => {
            all.insert(new("a load balancer", text(json, "/name"), text(json, "/description")));
        }
        ObjectKind::Product("access-application") => {
            if let [host, namespace, ..] = Vec::from_iter(text(json, "/domain").split('/'))[..] {
                all.insert(new("an application", host, namespace));
            }
        }
        _ => {}
    }
    all
}

fn namespace_of(life: &Versions) -> &str {
    text(life.last(), "/metadata/namespace")
}

/// Whether the cluster's tunnel has had a rule of this namespace for the host throughout the seconds before a change.
fn had_rule(history: &History, change: &Change, rule: &Use, seconds: i64) -> bool {
    let is_earlier = |other: &&Change| {
        other.object == ObjectKind::TunnelConfiguration
            && other.at < change.at
            && cluster_named_in(&other.who) == cluster_named_in(&change.who)
    };
    for other in history.changes.iter().filter(is_earlier).rev() {
        if !uses(other.object, other.after.as_ref()).contains(rule) {
            return false;
        }
        if other.at <= before(change.at, seconds) {
            return true;
        }
    }
    false
}

/// Returns the object of another namespace that has had the host to itself throughout the seconds before a change.
fn holder<'h>(history: &'h History, change: &Change, claim: &Use, seconds: i64) -> Option<&'h Versions> {
    let mut naming = Vec::new();
    for (kind, place) in KINDS {
        let lives = history.of_kind(kind).chain(history.others_of(kind));
        naming.extend(lives.filter(|life| {
            life.between(life.began(), change.at).any(|version| text(&version.object, place) == claim.host)
        }));
    }
    let recent = |life: &'h Versions| {
        life.between(before(change.at, UNHEARD), change.at).map(|version| &*version.object)
    };
    let is_shared = naming
        .iter()
        .any(|life| recent(life).any(|object| !annotation(object, ALLOWED_NAMESPACES).is_empty()));
    // A DNSRecord may take a host, and its namespace has the host from then on.
    let has_own = naming.iter().any(|life| {
        namespace_of(life) == claim.namespace
            && !["Ingress", "Service"].contains(&&*life.kind)
            && recent(life).any(is_ready)
    });
    if is_shared || has_own {
        return None;
    }
    let since = before(change.at, seconds);
    naming.into_iter().filter(|life| namespace_of(life) != claim.namespace && life.began() <= since).find(
        |life| {
            let rule = Use { what: RULE, host: claim.host.clone(), namespace: namespace_of(life).to_owned() };
            life.between(since, change.at).all(|version| {
                let object = &*version.object;
                let holds = match &*life.kind {
                    "Service" => false,
                    "Ingress" => had_rule(history, change, &rule, seconds),
                    _ => {
                        is_ready(object)
                            && object["spec"]["enabled"] != false
                            && object["status"]["cloudflareMetadata"]["enabled"] != false
                    }
                };
                holds && !version.is_last && !is_going(object)
            })
        },
    )
}

/// The writes that gave a namespace what is not its own.
pub(in crate::simulation) fn foreign_uses(world: &World) -> Vec<String> {
    let mut broken = Vec::new();
    for cluster in world.clusters().filter(|cluster| cluster.options().has_host_owners()) {
        let (history, trusted) = (History::of(cluster), &cluster.options().operator.settings.trusted);
        let is_own =
            |change: &&Change| change.who != OUT_OF_BAND && cluster_named_in(&change.who) == cluster.name;
        for change in history.changes.iter().filter(is_own) {
            let added =
                &uses(change.object, change.after.as_ref()) - &uses(change.object, change.before.as_ref());
            // After a fault, a cache can be behind for longer.
            let is_inexact = history.disturbances.unseen_since(change.at).is_some();
            for claim in added {
                let Use { what, host, namespace } = &claim;
                let gain = format!(
                    "namespace {namespace} got {what} at {host} in cluster {} ({})",
                    cluster.name, change.at
                );
                if *what == EXTERNAL_RULE {
                    broken.extend(trusted.is_tenant(namespace).then(|| format!("the tenant {gain}")));
                } else if let Some(holder) = holder(&history, change, &claim, UNDER_WAY)
                    && !Excuse::Race
                        .covers(is_inexact && self::holder(&history, change, &claim, UNHEARD).is_none())
                {
                    broken.push(format!("{gain}, which belongs to {}", holder.name()));
                }
            }
        }
    }
    broken
}
