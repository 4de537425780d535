//! Tests that an upgrade keeps cloudflared's Pods, and that their next rollout brings the current defaults.

use kinds::names::{self, connector as key};
use routing::connector::{
    ConnectorSettings, Contention, Customization, Decision, Location, Replicas, decide,
};
use serde_json::{Value, json};

use super::harness::{Cluster, flags, token};

/// The file that the chart writes with its default values.
fn chart_file() -> Customization {
    let manifests = include_str!("../../../../deploy/kustomize/operator.yaml");
    let line = manifests.lines().skip_while(|line| !line.contains("config.json: |")).nth(1).unwrap();
    Customization::read(line).unwrap()
}

fn settings() -> ConnectorSettings {
    let location = Location::Flags { namespace: "kflare-system".to_owned(), owner: None };
    ConnectorSettings { location, image: None, customization: Some(chart_file()), ..flags() }
}

/// A cluster with the Deployment that `d96b6082` wrote with its chart's defaults.
fn upgraded() -> Cluster {
    let recorded = include_str!("../../testdata/restricted_default_connector.json");
    let mut cluster = Cluster::is_in_sync(&settings());
    let hash = cluster.deployment()["metadata"]["annotations"][names::TOKEN_HASH].clone();
    *cluster.deployment() = serde_json::from_str(recorded).unwrap();
    cluster.deployment()["metadata"]["annotations"][names::TOKEN_HASH] = hash;
    cluster
}

fn container(cluster: &mut Cluster) -> &mut Value {
    &mut cluster.deployment()["spec"]["template"]["spec"]["containers"][0]
}

fn has_current_defaults(cluster: &mut Cluster) -> bool {
    let pod = &cluster.template()["spec"];
    let container = &pod["containers"][0];
    let probe = &container["startupProbe"];
    let facts = [
        container["env"][1] == json!({ "name": "TUNNEL_DISABLE_PATH_NORMALIZATION", "value": "true" }),
        probe["periodSeconds"].as_u64().unwrap() * probe["failureThreshold"].as_u64().unwrap() == 300,
        pod["dnsConfig"]["options"] == json!([{ "name": "ndots", "value": "2" }]),
        pod["enableServiceLinks"] == false,
        pod["topologySpreadConstraints"][0]["topologyKey"] == "kubernetes.io/hostname",
    ];
    assert!(facts.iter().all(|fact| *fact == facts[0]), "{facts:?}");
    facts[0]
}

#[test]
fn a_new_connector_has_the_current_defaults_with_the_charts_file() {
    assert!(has_current_defaults(&mut Cluster::is_in_sync(&settings())));
}

#[test]
fn an_upgrade_keeps_the_template_also_with_more_replicas_or_a_grace_period() {
    let with_grace = ConnectorSettings { extra_args: vec!["--grace-period=120s".to_owned()], ..settings() };
    let scaled = ConnectorSettings { replicas: Replicas::Fixed(2), ..settings() };
    for settings in [settings(), with_grace, scaled] {
        let mut cluster = upgraded();
        let command = container(&mut cluster)["command"].as_array_mut().unwrap();
        command.splice(5..5, settings.extra_args.iter().map(|argument| json!(argument)));
        let before = cluster.template();
        cluster.run(&settings, &token("first"));
        assert_eq!(cluster.template(), before);
    }
}

#[test]
fn an_upgrade_keeps_a_template_that_an_admission_policy_has_changed() {
    let mut cluster = upgraded();
    container(&mut cluster)["image"] = json!("mirror.example.com/cloudflared:2026.11.2");
    let decision = decide(&settings(), &token("first"), &cluster.standing, &Contention::default());
    let Decision::Step(step) = decision else { panic!("the file's new hash is not recorded") };
    cluster.take(&step);
    assert!(!has_current_defaults(&mut cluster));
}

#[test]
fn an_upgrade_keeps_the_probes_that_an_earlier_chart_gave_the_first_revision() {
    let mut cluster = upgraded();
    let template = &mut cluster.deployment()["spec"]["template"];
    template["metadata"]["annotations"].as_object_mut().unwrap().remove(names::TEMPLATE_REVISION);
    template["spec"].as_object_mut().unwrap().remove("automountServiceAccountToken");
    let before = cluster.template();
    cluster.run(&settings(), &token("first"));
    assert_eq!(cluster.template(), before);
}

#[test]
fn any_rollout_brings_the_current_defaults() {
    let after = |settings: ConnectorSettings, text: &str, rollout: &str| {
        let mut cluster = upgraded();
        cluster.run(&self::settings(), &token("first"));
        cluster.deployment()["metadata"]["annotations"]["deployment.kubernetes.io/revision"] = json!(rollout);
        cluster.run(&settings, &token(text));
        has_current_defaults(&mut cluster)
    };
    assert!(!after(settings(), "first", "1"));
    assert!(after(settings(), "second", "1"));
    let image = Some("cloudflare/cloudflared:2027.2.0".to_owned());
    assert!(after(ConnectorSettings { image, ..settings() }, "first", "1"));
    assert!(after(settings(), "first", "2"), "kubectl rollout restart");
}

#[test]
fn a_moving_tag_gets_the_current_defaults_at_once() {
    let mut cluster = upgraded();
    container(&mut cluster)["image"] = json!("cloudflare/cloudflared:latest");
    cluster.deployment()["metadata"]["annotations"][names::CONNECTOR_IMAGE] =
        json!("cloudflare/cloudflared:latest");
    cluster.run(&settings(), &token("first"));
    assert!(has_current_defaults(&mut cluster));
}

#[test]
fn a_tunnel_without_routes_keeps_cloudflareds_normalization() {
    let mut cluster = Cluster::is_in_sync(&ConnectorSettings { serves_routes: false, ..settings() });
    assert!(!container(&mut cluster).to_string().contains(key::RAW_PATHS_VARIABLE));
}
