//! A fake cluster for connector tests that holds the Secret, the Deployment and the PodDisruptionBudget.
//!
//! It executes steps with a simplified server-side apply. Exact merge behavior is tested against a real API server.

use kinds::Key;
use kinds::names::connector as key;
use model::Lookup;
use routing::connector::{
    Apply, ConnectorSettings, Contention, Customization, Decision, LiveObjects, LiveSecret, Location,
    Migration, Owner, Removal, Replicas, Step, Target, TokenHash, decide, remove,
};
use serde_json::{Map, Value, json};

pub(super) const UID: &str = "0b6f2c52-5f0e-4a43-9d1e-6b9f3f6d2c11";
pub(super) const IMAGE: &str = "ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1";

/// An upper bound on the number of steps in any test case.
const STEPS_MAX: usize = 8;

/// The default tunnel's settings with default flag values and an owner.
pub(super) fn flags() -> ConnectorSettings {
    let owner = Owner { name: "ctic-cloudflare-tunnel-ingress-controller".to_owned(), uid: UID.to_owned() };
    ConnectorSettings {
        location: Location::Flags { namespace: "ctic-system".to_owned(), owner: Some(Lookup::Found(owner)) },
        image: Some(IMAGE.to_owned()),
        pull_policy: "IfNotPresent".to_owned(),
        protocol: "auto".to_owned(),
        extra_args: Vec::new(),
        replicas: Replicas::Fixed(1),
        customization: None,
        serves_routes: true,
        is_lagging: None,
    }
}

/// The settings for a Tunnel's connector.
pub(super) fn of_tunnel(name: &str) -> ConnectorSettings {
    of_tunnel_with(name, "88e4dc9f-0e88-5041-8c2a-27aa63981cc2")
}

/// The settings for the connector of a Tunnel with the given Cloudflare tunnel ID.
pub(super) fn of_tunnel_with(name: &str, id: &str) -> ConnectorSettings {
    let tunnel = Key::new("apps".to_owned(), name.to_owned());
    let id = id.to_owned();
    ConnectorSettings {
        location: Location::Tunnel { tunnel, uid: UID.to_owned(), namespace: None, id },
        ..flags()
    }
}

pub(super) fn customized(text: &str) -> ConnectorSettings {
    ConnectorSettings { customization: Some(Customization::read(text).unwrap()), ..flags() }
}

pub(super) fn token(text: &str) -> Lookup<TokenHash> {
    Lookup::Found(TokenHash::of(text))
}

/// The live objects, and the `resourceVersion` counter for writes.
#[derive(Clone, Debug)]
pub(super) struct Cluster {
    pub(super) standing: LiveObjects,
    pub(super) version: u64,
}

impl Cluster {
    pub(super) fn empty() -> Self {
        let standing =
            LiveObjects { secret: Lookup::Missing, deployments: Lookup::Missing, budget: Lookup::Missing };
        Self { standing, version: 100 }
    }

    /// Returns a cluster whose connector is in sync with `settings`.
    pub(super) fn is_in_sync(settings: &ConnectorSettings) -> Self {
        let mut cluster = Self::empty();
        cluster.run(settings, &token("first"));
        cluster
    }

    /// Executes steps until none is left, and returns them as text.
    pub(super) fn run(&mut self, settings: &ConnectorSettings, token: &Lookup<TokenHash>) -> String {
        self.steps(|standing| decide(settings, token, standing, &Contention::default()))
    }

    /// Executes removal steps until none is left, and returns them as text.
    pub(super) fn run_down(&mut self, settings: &ConnectorSettings) -> String {
        self.steps(|standing| remove(&settings.location, standing, "IngressClass"))
    }

    fn steps(&mut self, decide: impl Fn(&LiveObjects) -> Decision) -> String {
        let mut told = String::new();
        for _ in 0..STEPS_MAX {
            let decision = decide(&self.standing);
            told += &decision.to_string();
            match decision {
                Decision::Done | Decision::Hold(_) => return told,
                Decision::Step(step) => self.take(&step),
            }
        }
        panic!("no end: {told}");
    }

    pub(super) fn take(&mut self, step: &Step) {
        self.version += 1;
        let version = json!(self.version.to_string());
        match step {
            Step::Migrate(Migration { target, managed_fields, resource_version, .. }) => {
                let object = self.object(*target);
                assert_eq!(object["metadata"]["resourceVersion"], resource_version.as_str());
                object["metadata"]["managedFields"] = managed_fields.clone();
                object["metadata"]["resourceVersion"] = version;
            }
            Step::Apply(Apply { target, object, token, .. }) => {
                let live = self.object(*target);
                merge(live, object, "");
                live["metadata"]["resourceVersion"] = version;
                live["metadata"]["uid"] = json!(format!("uid of the {target}"));
                if let (Target::Secret, Lookup::Found(secret)) = (target, &mut self.standing.secret) {
                    secret.token = token.clone();
                }
            }
            Step::Remove(Removal { target, uid, resource_version, .. }) => {
                let object = self.object(*target);
                assert_eq!(object["metadata"]["resourceVersion"], resource_version.as_str());
                assert_eq!(object["metadata"]["uid"], uid.as_str());
                match target {
                    Target::Secret => self.standing.secret = Lookup::Missing,
                    Target::Deployment => self.standing.deployments = Lookup::Missing,
                    Target::Budget => self.standing.budget = Lookup::Missing,
                }
            }
        }
    }

    /// Returns the object, creating it first if it does not exist.
    pub(super) fn object(&mut self, target: Target) -> &mut Value {
        let LiveObjects { secret, deployments, budget } = &mut self.standing;
        match target {
            Target::Secret => {
                if *secret == Lookup::Missing {
                    *secret = Lookup::Found(LiveSecret { object: json!({}), token: None });
                }
                let Lookup::Found(secret) = secret else { panic!("the Secret was not read") };
                &mut secret.object
            }
            Target::Deployment => {
                if *deployments == Lookup::Missing {
                    *deployments = Lookup::Found(vec![json!({})]);
                }
                let Lookup::Found(all) = deployments else { panic!("the Deployments were not read") };
                all.first_mut().unwrap()
            }
            Target::Budget => {
                if *budget == Lookup::Missing {
                    *budget = Lookup::Found(json!({}));
                }
                let Lookup::Found(budget) = budget else { panic!("the budget was not read") };
                budget
            }
        }
    }

    pub(super) fn deployment(&mut self) -> &mut Value {
        self.object(Target::Deployment)
    }

    pub(super) fn template(&mut self) -> Value {
        self.deployment()["spec"]["template"].clone()
    }

    pub(super) fn token_version(&mut self) -> Value {
        self.template()["metadata"]["annotations"][key::TOKEN_VERSION].clone()
    }
}

/// List elements are matched by name, path or UID. Other lists are replaced.
fn merge(live: &mut Value, applied: &Value, field: &str) {
    match (live, applied) {
        (Value::Object(live), Value::Object(applied)) => merge_fields(live, applied),
        (Value::Array(live), Value::Array(applied)) if KEYS.iter().any(|(list, _)| *list == field) => {
            let key = KEYS.iter().find(|(list, _)| *list == field).map_or("", |(_, key)| key);
            for element in applied {
                match live.iter_mut().find(|other| other[key] == element[key]) {
                    Some(other) => merge(other, element, ""),
                    None => live.push(element.clone()),
                }
            }
        }
        (live, applied) => *live = applied.clone(),
    }
}

const KEYS: [(&str, &str); 5] = [
    ("containers", "name"),
    ("env", "name"),
    ("ownerReferences", "uid"),
    ("volumeMounts", "mountPath"),
    ("volumes", "name"),
];

fn merge_fields(live: &mut Map<String, Value>, applied: &Map<String, Value>) {
    for (name, value) in applied {
        merge(live.entry(name.clone()).or_insert(Value::Null), value, name);
    }
}
