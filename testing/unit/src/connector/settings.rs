//! Tests that a connector's settings agree with each other, and that those which can never work are refused.

use std::time::Duration;

use expect_test::expect;
use routing::connector::{ConnectorConfig, ConnectorSettings, Customization, Pods, Replicas};
use serde_json::{Value, json};

use super::harness::{Cluster, customized};

fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(str::to_owned).collect()
}

fn pod(arguments: &str, file: &Value) -> Value {
    let settings = ConnectorSettings { extra_args: words(arguments), ..customized(&file.to_string()) };
    Cluster::is_in_sync(&settings).template()["spec"].clone()
}

fn config(arguments: &str, file: &Value) -> ConnectorConfig {
    ConnectorConfig {
        image: None,
        pull_policy: "IfNotPresent".to_owned(),
        protocol: "auto".to_owned(),
        extra_args: words(arguments),
        replicas: Replicas::Fixed(1),
        customization: Some(Customization::read(&file.to_string()).unwrap()),
        owner: None,
        token_interval: Duration::from_secs(300),
        pods: Pods::Run,
    }
}

fn env(name: &str, value: &str) -> Value {
    json!({ "env": [{ "name": name, "value": value }] })
}

#[test]
fn each_grace_period_follows_the_other() {
    let pod_period = |seconds: u64| json!({ "terminationGracePeriodSeconds": seconds });
    for (arguments, file, of_pod, variable) in [
        ("", json!({}), None, None),
        ("--grace-period=120s", json!({}), Some(120), None),
        ("-grace-period 1m0.5s", json!({}), Some(61), None),
        ("--grace-period=5s", json!({}), None, None),
        ("", env("TUNNEL_GRACE_PERIOD", "1m"), Some(60), Some("1m")),
        ("", pod_period(90), Some(90), Some("90s")),
        ("", pod_period(600), Some(600), Some("180s")),
        ("--grace-period=60s", pod_period(90), Some(90), None),
    ] {
        let pod = pod(arguments, &file);
        let mut env = pod["containers"][0]["env"].as_array().unwrap().iter();
        let found = env
            .find(|entry| entry["name"] == "TUNNEL_GRACE_PERIOD")
            .and_then(|entry| entry["value"].as_str());
        assert_eq!(
            (pod["terminationGracePeriodSeconds"].as_u64(), found),
            (of_pod, variable),
            "{arguments} {file}"
        );
    }
}

#[test]
fn the_file_adds_to_kflares_variables_and_dns_options() {
    let file = json!({
        "env": [{ "name": "A", "value": "b" }],
        "dnsConfig": { "searches": ["corp.example"], "options": [{ "name": "edns0" }] },
        "imagePullSecrets": [{ "name": "mirror" }],
    });
    let spec = pod("", &file);
    let names: Vec<&Value> =
        spec["containers"][0]["env"].as_array().unwrap().iter().map(|entry| &entry["name"]).collect();
    assert_eq!(names, ["TUNNEL_TOKEN", "A", "TUNNEL_DISABLE_PATH_NORMALIZATION"]);
    let options = json!([{ "name": "edns0" }, { "name": "ndots", "value": "2" }]);
    assert_eq!(spec["dnsConfig"], json!({ "searches": ["corp.example"], "options": options }));
    assert_eq!(spec["imagePullSecrets"], file["imagePullSecrets"]);
    let own = json!({ "options": [{ "name": "ndots", "value": "5" }] });
    assert_eq!(pod("", &json!({ "dnsConfig": own }))["dnsConfig"], own);
}

#[test]
fn settings_that_can_never_work_are_refused_with_the_fix() {
    let with = |arguments: &str| config(arguments, &json!({}));
    let configs = [
        ConnectorConfig { protocol: "HTTP2".to_owned(), ..with("") },
        with("--protocol tcp"),
        ConnectorConfig { pull_policy: "always".to_owned(), ..with("") },
        ConnectorConfig { image: Some("cloudflare/cloudflared:".to_owned()), ..with("") },
        with("--grace-period=60"),
        with("--grace-period 181s"),
        with("--max-active-flows=10"),
        with("--features x"),
        with("--loglevel=debug run"),
        config("--grace-period=60s", &json!({ "terminationGracePeriodSeconds": 45 })),
    ];
    let errors = configs.map(|config| format!("{}\n", config.validate().unwrap_err()));
    expect![[r#"
        cloudflared has no protocol "HTTP2"; set --cloudflared-protocol to auto, quic or http2
        cloudflared has no protocol "tcp"; set --cloudflared-protocol to auto, quic or http2
        --cloudflared-image-pull-policy: "always" is not a pull policy; use Always, IfNotPresent or Never
        --cloudflared-image: "cloudflare/cloudflared:" is not an image name; write it like cloudflare/cloudflared:2026.12.2
        cloudflared's grace period "60" is invalid; set --grace-period or TUNNEL_GRACE_PERIOD to a duration with a unit, such as 60s, of at most 180s
        cloudflared's grace period "181s" is invalid; set --grace-period or TUNNEL_GRACE_PERIOD to a duration with a unit, such as 60s, of at most 180s
        --cloudflared-extra-args: cloudflared does not accept --max-active-flows before `run`; set the variable TUNNEL_MAX_ACTIVE_FLOWS instead (chart: cloudflared.env)
        --cloudflared-extra-args: cloudflared does not accept --features before `run`; remove it
        --cloudflared-extra-args: remove `run`, which kflare adds after these arguments
        --cloudflared-deployment-config: terminationGracePeriodSeconds is 45, but cloudflared's grace period is 60s; set only one of them, and the other follows
    "#]].assert_eq(&errors.concat());
}

#[test]
fn settings_that_work_stay_accepted() {
    let with = |arguments: &str| config(arguments, &json!({}));
    for config in [
        ConnectorConfig { protocol: "h2mux".to_owned(), pull_policy: String::new(), ..with("") },
        ConnectorConfig { protocol: "unused".to_owned(), ..with("-p http2") },
        with("--post-quantum --grace-period=3m --loglevel debug --label run"),
        config("", &env("TUNNEL_GRACE_PERIOD", "")),
    ] {
        assert_eq!((config.validate(), config.warning()), (Ok(()), None), "{config:?}");
    }
}

#[test]
fn turning_path_normalization_on_gets_a_warning() {
    let variable = |value| env("TUNNEL_DISABLE_PATH_NORMALIZATION", value);
    for (arguments, file, warns) in [
        ("--disable-path-normalization=false", json!({}), true),
        ("-disable-path-normalization=0", variable("true"), true),
        ("", variable("false"), true),
        ("--disable-path-normalization", variable("false"), false),
        ("--disable-path-normalization=false --disable-path-normalization=T", json!({}), false),
    ] {
        assert_eq!(config(arguments, &file).warning().is_some(), warns, "{arguments} {file}");
    }
}
