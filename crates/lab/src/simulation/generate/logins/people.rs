//! Generates logins whose policies have an order, `deny`, `require`, `exclude` and nested groups. One host has its
//! applications in manifests, and one in the dashboard. The simulated edge then judges what kflare says about each person.

use harness::random::Random;
use kinds::names::{self, API_VERSION};
use serde_json::{Value, json};

use super::super::GeneratedWorld;
use super::super::objects::apply;

/// Each host has an application for each of these paths.
const PATHS: [&str; 4] = ["", "/a", "/b", "/c"];
/// The groups and the reusable policies of each source.
const SHARED: usize = 3;

const ADDRESSES: [&str; 4] = ["ann@example.com", "bob@example.com", "Cy@example.org", "dan@partner.example"];
const DOMAINS: [&str; 2] = ["example.com", "example.org"];

/// Where the objects of a login are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    Manifests,
    Dashboard,
}

struct Rules<'r> {
    random: &'r mut Random,
    source: Source,
    /// In how many of 100 rules the address does not decide.
    conditions: usize,
}

pub(super) fn draw(seed: u64) -> GeneratedWorld {
    let mut random = Random::new(seed);
    let okta = json!({ "type": "okta", "config": { "client_id": "a", "client_secret": "b" } });
    let service = json!({ "clusterIP": "10.0.0.10", "ports": [{ "port": 80 }] });
    let mut lines = vec![
        "cf create zone example.com status=active".to_owned(),
        format!("cf create access-identity-provider okta {okta}"),
        ingress_class(),
        apply("v1", "Service", &json!({ "name": "web" }), &service),
    ];
    let conditions = [0, 10, 30][random.below(3)];
    for source in [Source::Manifests, Source::Dashboard] {
        let mut rules = Rules { random: &mut random, source, conditions };
        lines.extend((0..SHARED).map(|number| rules.group(number, "create")));
        lines.extend((0..SHARED).map(|number| rules.reusable_policy(number)));
        lines.extend((0..PATHS.len()).map(|number| rules.application(number)));
        lines.extend([source.ingress(), "advance 2m".to_owned()]);
        // An edit of a group changes logins whose own objects stay as they are.
        let edited = rules.random.below(SHARED);
        lines.push(rules.group(edited, "set"));
    }
    let world = "world resources=routing ingress=account".to_owned();
    GeneratedWorld { seed, world, lines, is_repaired: true }
}

pub(super) fn ingress_class() -> String {
    let spec = json!({ "controller": names::ingress::CONTROLLER });
    apply("networking.k8s.io/v1", "IngressClass", &json!({ "name": "cloudflare-tunnel" }), &spec)
}

impl Source {
    /// The first label of its host, and the start of its objects' names.
    const fn word(self) -> &'static str {
        match self {
            Self::Manifests => "git",
            Self::Dashboard => "dash",
        }
    }

    fn ingress(self) -> String {
        let backend = json!({ "service": { "name": "web", "port": { "number": 80 } } });
        let paths = PATHS.map(|path| json!({ "path": format!("/{}", path.trim_start_matches('/')), "pathType": "Prefix", "backend": backend }));
        let rules = json!([{ "host": format!("{}.example.com", self.word()), "http": { "paths": paths } }]);
        let spec = json!({ "ingressClassName": "cloudflare-tunnel", "rules": rules });
        apply("networking.k8s.io/v1", "Ingress", &json!({ "name": self.word() }), &spec)
    }
}

impl Rules<'_> {
    fn name(&self, what: &str, number: usize) -> String {
        format!("{}-{what}{number}", self.source.word())
    }

    /// Draws one rule, which may refer to one of the first `groups` groups.
    fn rule(&mut self, groups: usize) -> Value {
        let is_manifest = self.source == Source::Manifests;
        let email_domain = if is_manifest { "emailDomain" } else { "email_domain" };
        // No country is drawn: kflare warns that anybody can log in even if another rule keeps that country out.
        if self.random.chance(self.conditions) {
            return match self.random.below(3) {
                0 => json!({ "ip": { "ip": "198.51.100.0/24" } }),
                1 if !is_manifest => {
                    json!({ "okta": { "name": "admins", "identity_provider_id": "@access-identity-provider/okta" } })
                }
                _ => json!({ "ip": { "ip": "192.0.2.0/24" } }),
            };
        }
        match self.random.below(12) {
            0..4 if groups > 0 => {
                let number = self.random.below(groups);
                let name = self.name("group", number);
                match self.source {
                    Source::Manifests => json!({ "group": { "groupRef": { "name": name } } }),
                    Source::Dashboard => json!({ "group": { "id": format!("@access-group/{name}") } }),
                }
            }
            4..7 => json!({ email_domain: { "domain": DOMAINS[self.random.below(DOMAINS.len())] } }),
            7 => json!({ "everyone": {} }),
            _ => json!({ "email": { "email": ADDRESSES[self.random.below(ADDRESSES.len())] } }),
        }
    }

    fn lists(&mut self, groups: usize) -> Value {
        let mut include = Vec::from_iter((0..=self.random.below(3)).map(|_| self.rule(groups)));
        include.sort_by_key(Value::to_string);
        include.dedup();
        let mut lists = json!({ "include": include, "require": [], "exclude": [] });
        for list in ["require", "exclude"] {
            if self.random.chance(30) {
                lists[list] = json!([self.rule(groups)]);
            }
        }
        lists
    }

    fn policy(&mut self, name: &str) -> Value {
        let mut policy = self.lists(SHARED);
        policy["name"] = name.into();
        policy["decision"] = if self.random.chance(30) { "deny" } else { "allow" }.into();
        policy
    }

    /// A group refers only to those before it, so that there is no cycle.
    fn group(&mut self, number: usize, verb: &str) -> String {
        let (name, mut group) = (self.name("group", number), self.lists(number));
        group["name"] = name.as_str().into();
        match self.source {
            Source::Manifests => resource("AccessGroup", &name, group),
            Source::Dashboard => format!("cf {verb} access-group {name} {group}"),
        }
    }

    fn reusable_policy(&mut self, number: usize) -> String {
        let name = self.name("policy", number);
        let policy = self.policy(&name);
        match self.source {
            Source::Manifests => resource("AccessPolicy", &name, policy),
            Source::Dashboard => format!("cf create access-policy {name} {policy}"),
        }
    }

    fn application(&mut self, number: usize) -> String {
        let first = self.random.below(SHARED);
        // The edge does not find out whether the other policies together admit nobody, which would count as an outage.
        let owner = json!([{ "email": { "email": "owner@example.net" } }]);
        let mut policies = vec![json!({ "name": "owner", "decision": "allow", "include": owner })];
        for position in 0..=self.random.below(SHARED) {
            let reusable = self.name("policy", (first + position) % SHARED);
            policies.push(match self.source {
                _ if self.random.chance(50) => self.policy(&format!("own{position}")),
                Source::Manifests => json!({ "policyRef": { "name": reusable } }),
                Source::Dashboard => format!("@access-policy/{reusable}").into(),
            });
        }
        let domain = format!("{}.example.com{}", self.source.word(), PATHS[number]);
        match self.source {
            Source::Manifests => {
                let spec = json!({ "domain": domain, "policies": policies });
                resource("AccessApplication", &self.name("login", number), spec)
            }
            Source::Dashboard => {
                format!("cf create access-application {domain} {}", json!({ "policies": policies }))
            }
        }
    }
}

fn resource(kind: &str, name: &str, mut spec: Value) -> String {
    spec["accountRef"] = json!({ "name": "main" });
    apply(API_VERSION, kind, &json!({ "name": name }), &spec)
}
