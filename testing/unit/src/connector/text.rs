//! Tests for parsing and applying the connector customization file.

use expect_test::expect;
use routing::connector::Customization;

use super::harness::{Cluster, customized, token};

#[test]
fn a_file_that_cannot_be_used_says_why() {
    let files = [
        "",
        "resources: {}",
        "[]",
        "{} {}",
        r#"{"toleration":[]}"#,
        r#"{"resources":[]}"#,
        r#"{"podLabels":{"a":1}}"#,
        r#"{"tolerations":{}}"#,
        r#"{"priorityClassName":1}"#,
        r#"{"probes":[]}"#,
        r#"{"probes":{"ready":{}}}"#,
        r#"{"probes":{"liveness":1}}"#,
        r#"{"volumes":[],"Volumes":[]}"#,
        r#"{"resources":{},"RESOURCES":null}"#,
        r#"{"env":[{"name":"A","value":1}]}"#,
        r#"{"env":[{"name":"TUNNEL_TOKEN","value":"a"}]}"#,
        r#"{"imagePullSecrets":["mirror"]}"#,
        r#"{"dnsConfig":{"options":[{"name":"ndots","value":2}]}}"#,
        r#"{"terminationGracePeriodSeconds":"60s"}"#,
    ];
    let told = files.map(|file| match Customization::read(file) {
        Ok(_) => format!("{file}: taken\n"),
        Err(why) => format!("{file}: {why}\n"),
    });
    expect![[r#"
        : the file is not valid JSON: line 1: it is empty; write a value
        resources: {}: the file is not valid JSON: line 1: column 1 has something unexpected; check the double quotes, commas and brackets
        []: the file must contain a JSON object, such as {"resources": {…}}
        {} {}: the file is not valid JSON: line 1: column 4 has something unexpected; check the double quotes, commas and brackets
        {"toleration":[]}: unknown key toleration; valid keys are resources, securityContext, podSecurityContext, podLabels, podAnnotations, nodeSelector, tolerations, affinity, topologySpreadConstraints, priorityClassName, probes, volumes, volumeMounts, strategy, env, envFrom, imagePullSecrets, terminationGracePeriodSeconds, dnsConfig, dnsPolicy, hostAliases, runtimeClassName, serviceAccountName
        {"resources":[]}: resources must be an object
        {"podLabels":{"a":1}}: podLabels must be an object with string values
        {"tolerations":{}}: tolerations must be a list
        {"priorityClassName":1}: priorityClassName must be a string
        {"probes":[]}: probes must be an object with liveness, readiness and startup
        {"probes":{"ready":{}}}: unknown key probes.ready; valid keys are resources, securityContext, podSecurityContext, podLabels, podAnnotations, nodeSelector, tolerations, affinity, topologySpreadConstraints, priorityClassName, probes, volumes, volumeMounts, strategy, env, envFrom, imagePullSecrets, terminationGracePeriodSeconds, dnsConfig, dnsPolicy, hostAliases, runtimeClassName, serviceAccountName
        {"probes":{"liveness":1}}: probes.liveness must be an object
        {"volumes":[],"Volumes":[]}: duplicate key volumes; remove one
        {"resources":{},"RESOURCES":null}: taken
        {"env":[{"name":"A","value":1}]}: env must be a list of objects that each have a different name; put quotes around a value that is a number or boolean
        {"env":[{"name":"TUNNEL_TOKEN","value":"a"}]}: env must not set TUNNEL_TOKEN, because kflare sets it to each tunnel's token
        {"imagePullSecrets":["mirror"]}: imagePullSecrets must be a list of objects that each have a different name; put quotes around a value that is a number or boolean
        {"dnsConfig":{"options":[{"name":"ndots","value":2}]}}: dnsConfig must be an object whose options each have a different name; put quotes around a value that is a number
        {"terminationGracePeriodSeconds":"60s"}: terminationGracePeriodSeconds must be a whole number of seconds
    "#]].assert_eq(&told.concat());
    let long = format!("{{\"priorityClassName\":\"{}\"}}", "a".repeat(1 << 20));
    assert!(Customization::read(&long).is_err());
}

#[test]
fn keys_are_known_by_any_capitals_and_nulls_say_nothing() {
    let text = r#"{"NodeSelector":{"a":"b"},"affinity":null,"resources":{"limits":{"cpu":null,"memory":"1Gi"}},"Probes":{"Liveness":{"periodSeconds":7},"startup":null}}"#;
    let mut cluster = Cluster::is_in_sync(&customized(text));
    let pod = &cluster.template()["spec"];
    let container = &pod["containers"][0];
    assert_eq!(pod["nodeSelector"]["a"], "b");
    assert!(pod.get("affinity").is_none() && container["startupProbe"]["periodSeconds"] == 2, "{pod}");
    assert_eq!(container["resources"], serde_json::json!({ "limits": { "memory": "1Gi" } }));
    assert_eq!(container["livenessProbe"]["periodSeconds"], 7);
}

#[test]
fn what_a_file_no_longer_says_is_taken_back() {
    let mut cluster = Cluster::is_in_sync(&customized(r#"{"priorityClassName":"high"}"#));
    let told = cluster.run(&customized("{}"), &token("first"));
    expect![[r#"
        apply Deployment ctic-system/controlled-cloudflared-connector
          metadata.annotations.kflare.dev/applied-hash: "8e81af0ecbc3ef2c30f7812a23d2ad930596fc010b8fef529f1754582f316616" -> "00b7f35e8ec639ba53b387829c02f91e903755422ba8ad993bb5f8412316ac45"
          metadata.annotations.strrl.dev/cloudflared-config-hash: "6ee69670c54e7f1963867ffd474b97f55bde7e9471ff9770550668e4717d7547" -> "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a"
        done
    "#]].assert_eq(&told);
}
