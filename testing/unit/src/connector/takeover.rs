//! Tests the takeover of connectors created by STRRL's ingress controller: which fields kflare writes, and that no Pod
//! is replaced.
//!
//! The fixtures were recorded from that controller. Their placeholders for resource versions and UIDs are replaced with
//! concrete values.

use expect_test::expect_file;
use model::Lookup;
use routing::connector::{ConnectorSettings, Customization, LiveObjects, LiveSecret, Location, Replicas};
use serde::Deserialize;
use serde_json::Value;

use super::harness::{Cluster, flags, token};

#[derive(Deserialize)]
struct Situation {
    name: String,
    settings: Given,
    customization: String,
    deployment: Value,
    secret: Value,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Given {
    protocol: String,
    replicas: u32,
    image: String,
    pull_policy: String,
    extra_args: Vec<String>,
    owner: bool,
}

impl Situation {
    fn all() -> Vec<Self> {
        serde_json::from_str(include_str!("../../testdata/old_connectors.json")).unwrap()
    }

    fn settings(&self) -> ConnectorSettings {
        let given = &self.settings;
        let mut settings = flags();
        if let (Location::Flags { owner, .. }, false) = (&mut settings.location, given.owner) {
            *owner = None;
        }
        ConnectorSettings {
            image: Some(given.image.clone()),
            pull_policy: given.pull_policy.clone(),
            protocol: given.protocol.clone(),
            extra_args: given.extra_args.clone(),
            replicas: Replicas::Fixed(given.replicas),
            customization: Some(Customization::read(&self.customization).unwrap()),
            ..settings
        }
    }

    fn cluster(&self) -> Cluster {
        let secret = LiveSecret { object: self.secret.clone(), token: token("first").found().cloned() };
        let standing = LiveObjects {
            secret: Lookup::Found(secret),
            deployments: Lookup::Found(vec![self.deployment.clone()]),
            budget: Lookup::Unread,
        };
        Cluster { standing, version: 100 }
    }
}

#[test]
fn what_the_old_controller_left_runs_on_untouched_and_the_rest_is_written_once() {
    let mut text = String::new();
    for situation in Situation::all() {
        let mut cluster = situation.cluster();
        let template = cluster.template();
        let told = cluster.run(&situation.settings(), &token("first"));
        assert_eq!(cluster.template(), template, "{}: a Pod would be replaced", situation.name);
        let mut without_flag = situation.cluster();
        without_flag.run(&ConnectorSettings { image: None, ..situation.settings() }, &token("first"));
        assert_eq!(without_flag.template(), template, "{}: the image was not kept", situation.name);
        assert_eq!(cluster.run(&situation.settings(), &token("first")), "done\n", "{}", situation.name);
        text += &format!("{}\n{told}\n", situation.name);
    }
    expect_file!["../../testdata/old_connectors.writes.txt"].assert_eq(&text);
}

#[test]
fn a_roll_that_is_needed_anyway_adds_the_defaults_and_keeps_the_image() {
    for situation in Situation::all() {
        let mut cluster = situation.cluster();
        let before = cluster.template();
        let settings = ConnectorSettings { protocol: "quic".to_owned(), image: None, ..situation.settings() };
        cluster.run(&settings, &token("first"));
        let after = cluster.template();
        assert_eq!(after["spec"]["containers"][0]["command"][2], "quic", "{}", situation.name);
        let (container, was) = (&after["spec"]["containers"][0], &before["spec"]["containers"][0]);
        assert_eq!(container["image"], was["image"], "{}", situation.name);
        assert!(container["readinessProbe"].is_object(), "{}", situation.name);
        assert_eq!(after["spec"]["automountServiceAccountToken"], false, "{}", situation.name);
        assert_eq!(cluster.run(&settings, &token("first")), "done\n", "{}", situation.name);
    }
}

#[test]
fn a_probe_that_was_added_by_hand_gets_no_second_handler() {
    let situation = &Situation::all()[0];
    let mut cluster = situation.cluster();
    let probe = serde_json::json!({ "tcpSocket": { "port": 44483 } });
    cluster.deployment()["spec"]["template"]["spec"]["containers"][0]["livenessProbe"] = probe.clone();
    cluster.run(&situation.settings(), &token("second"));
    let container = &cluster.template()["spec"]["containers"][0];
    assert_eq!(container["livenessProbe"], probe);
    assert!(container["readinessProbe"].is_object());
}

#[test]
fn a_token_that_changed_while_nobody_looked_rolls_the_pods_once() {
    for situation in Situation::all() {
        let mut cluster = situation.cluster();
        let told = cluster.run(&situation.settings(), &token("second"));
        let order: Vec<&str> = told.lines().filter(|line| line.starts_with("apply ")).collect();
        assert_eq!(order.len(), 3, "{}: {told}", situation.name);
        assert!(order[0].starts_with("apply Deployment ") && order[1].starts_with("apply Secret "), "{told}");
        assert_ne!(cluster.token_version(), "42", "{}", situation.name);
        let version = cluster.token_version();
        assert_eq!(cluster.run(&situation.settings(), &token("second")), "done\n", "{}", situation.name);
        assert_eq!(cluster.token_version(), version);
    }
}

#[test]
fn pods_that_may_run_an_older_secret_are_rolled_once() {
    for situation in Situation::all() {
        let mut cluster = situation.cluster();
        cluster.object(routing::connector::Target::Secret)["metadata"]["resourceVersion"] = "99".into();
        let told = cluster.run(&situation.settings(), &token("first"));
        assert_eq!(told.matches("apply Deployment ").count(), 1, "{}: {told}", situation.name);
        assert_ne!(cluster.token_version(), "42", "{}", situation.name);
        assert_eq!(cluster.run(&situation.settings(), &token("first")), "done\n");
    }
}
