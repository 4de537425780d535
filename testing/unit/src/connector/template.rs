//! Tests for the defaults of a connector's Deployment: its image, security settings and rollout strategy.

use kinds::names::connector::DEFAULT_IMAGE;
use routing::connector::{ConnectorSettings, Target};
use serde_json::{Value, json};

use super::harness::{Cluster, IMAGE, customized, flags, of_tunnel, token};

fn image(cluster: &mut Cluster) -> Value {
    cluster.template()["spec"]["containers"][0]["image"].clone()
}

#[test]
fn a_new_connector_runs_cloudflares_image_and_is_restricted() {
    for settings in [flags(), of_tunnel("web")] {
        let mut cluster = Cluster::is_in_sync(&ConnectorSettings { image: None, ..settings });
        assert_eq!(image(&mut cluster), DEFAULT_IMAGE);
        let pod = &cluster.template()["spec"];
        assert_eq!(pod["automountServiceAccountToken"], false);
        assert_eq!(
            pod["securityContext"],
            json!({ "runAsNonRoot": true, "runAsUser": 65532, "seccompProfile": { "type": "RuntimeDefault" } })
        );
        assert_eq!(
            pod["containers"][0]["securityContext"],
            json!({ "allowPrivilegeEscalation": false, "capabilities": { "drop": ["ALL"] } })
        );
        for probe in ["livenessProbe", "readinessProbe", "startupProbe"] {
            assert_eq!(pod["containers"][0][probe]["httpGet"], json!({ "path": "/ready", "port": 44483 }));
        }
    }
}

#[test]
fn without_the_flag_the_image_is_kept_and_restored_after_an_edit() {
    let mut cluster = Cluster::is_in_sync(&flags());
    let without_flag = ConnectorSettings { image: None, ..flags() };
    assert_eq!(cluster.run(&without_flag, &token("first")), "done\n");
    let pod = &mut cluster.deployment()["spec"]["template"]["spec"];
    pod["containers"][0]["image"] = json!("example.com/other:1");
    cluster.run(&without_flag, &token("first"));
    assert_eq!(image(&mut cluster), IMAGE);
}

#[test]
fn a_removed_false_is_restored() {
    let mut cluster = Cluster::is_in_sync(&flags());
    let pod = cluster.deployment()["spec"]["template"]["spec"].as_object_mut().unwrap();
    pod.remove("automountServiceAccountToken");
    let told = cluster.run(&flags(), &token("first"));
    assert!(told.contains("automountServiceAccountToken: nothing -> false"), "{told}");
}

#[test]
fn the_connector_of_an_earlier_kflare_is_restarted_only_by_a_new_token() {
    let recorded = include_str!("../../testdata/earlier_connector_of_tunnel.json");
    let settings = ConnectorSettings { image: None, ..of_tunnel("web") };
    let mut cluster = Cluster::is_in_sync(&settings);
    *cluster.object(Target::Deployment) = serde_json::from_str(recorded).unwrap();
    let before = cluster.template();
    cluster.run(&settings, &token("first"));
    assert_eq!(cluster.template(), before);
    for (pods, is_kept) in [(1, true), (0, false)] {
        let mut rejected = cluster.clone();
        let conditions = json!([{ "type": "ReplicaFailure", "status": "True" }]);
        rejected.deployment()["status"] = json!({ "replicas": pods, "conditions": conditions });
        rejected.run(&settings, &token("first"));
        assert_eq!(rejected.template() == before, is_kept, "with {pods} Pods to lose");
    }
    assert_eq!(cluster.run(&settings, &token("second")).matches("apply Deployment").count(), 1);
    assert_eq!(cluster.template()["spec"]["securityContext"]["runAsNonRoot"], true);
    assert_eq!(image(&mut cluster), IMAGE);
}

#[test]
fn security_defaults_complete_the_file_and_never_contradict_it() {
    let contexts = |file: &str| {
        let pod = &Cluster::is_in_sync(&customized(file)).template()["spec"];
        (pod["securityContext"].clone(), pod["containers"][0]["securityContext"].clone())
    };
    let (pod, container) =
        contexts(r#"{"podSecurityContext":{"fsGroup":7},"securityContext":{"readOnlyRootFilesystem":true}}"#);
    assert_eq!((&pod["fsGroup"], &pod["runAsNonRoot"]), (&json!(7), &json!(true)));
    assert_eq!(container["readOnlyRootFilesystem"], true);
    assert_eq!(container["capabilities"]["drop"], json!(["ALL"]));
    let (pod, _) = contexts(r#"{"podSecurityContext":{"runAsNonRoot":true}}"#);
    assert!(pod.get("runAsUser").is_none(), "the platform cannot choose the user: {pod}");
    for given in [json!({ "runAsUser": 0 }), json!({ "privileged": true })] {
        assert_eq!(contexts(&json!({ "securityContext": given }).to_string()), (Value::Null, given));
    }
}

#[test]
fn a_rollout_makes_room_where_a_new_pod_cannot_start_beside_the_old_ones() {
    let strategy = |file: &Value| {
        Cluster::is_in_sync(&customized(&file.to_string())).deployment()["spec"]["strategy"].clone()
    };
    let rolling = |surge: Value, unavailable: Value| json!({ "type": "RollingUpdate", "rollingUpdate": { "maxSurge": surge, "maxUnavailable": unavailable } });
    let term = json!({ "topologyKey": "kubernetes.io/hostname" });
    let affinity = json!({ "podAntiAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": [term] } });
    let given = |bounds: Value| json!({ "rollingUpdate": bounds });
    for (file, expected) in [
        (json!({}), rolling(json!("25%"), json!(0))),
        (json!({ "affinity": affinity }), rolling(json!("25%"), json!(1))),
        (json!({ "strategy": given(json!({ "maxSurge": 0 })) }), rolling(json!(0), json!(1))),
        (
            json!({ "affinity": affinity, "strategy": given(json!({ "maxUnavailable": 0 })) }),
            rolling(json!("25%"), json!(0)),
        ),
        (json!({ "strategy": { "type": "Recreate" } }), json!({ "type": "Recreate" })),
    ] {
        assert_eq!(strategy(&file), expected, "{file}");
    }
    let mut cluster = Cluster::is_in_sync(&flags());
    cluster.deployment()["spec"]["template"]["spec"]["affinity"] = affinity;
    cluster.run(&flags(), &token("first"));
    assert_eq!(cluster.deployment()["spec"]["strategy"], rolling(json!("25%"), json!(1)), "added by hand");
}
