//! Table-driven tests of the connector steps planned for given live objects and settings.

use expect_test::{Expect, expect, expect_file};
use model::Lookup;
use routing::connector::{
    ConnectorSettings, Contention, Decision, Hold, LiveObjects, LiveSecret, Location, Owner, Replicas, Step,
    Target, TokenHash, decide, predecessor,
};
use serde_json::{Value, json};

use super::harness::{Cluster, IMAGE, customized, flags, of_tunnel, token};

/// Starts from an in-sync connector and applies a change. The connector must be in sync again after the resulting
/// steps.
#[track_caller]
fn after(
    settings: &ConnectorSettings,
    token: &Lookup<TokenHash>,
    happens: impl FnOnce(&mut Cluster),
    expected: &Expect,
) -> Cluster {
    let mut cluster = Cluster::is_in_sync(&flags());
    happens(&mut cluster);
    let told = cluster.run(settings, token);
    expected.assert_eq(&told);
    if told.ends_with("done\n") {
        assert_eq!(cluster.run(settings, token), "done\n", "it writes again");
    }
    cluster
}

#[test]
fn nothing_stands() {
    let mut cluster = Cluster::empty();
    expect![[r#"
        create Secret ctic-system/controlled-cloudflared-token
        create Deployment ctic-system/controlled-cloudflared-connector
        done
    "#]]
    .assert_eq(&cluster.run(&flags(), &token("first")));
    assert_eq!(cluster.token_version(), "101", "the version of the Secret as it was made");
    assert_eq!(cluster.run(&flags(), &token("first")), "done\n");
}

#[test]
fn the_connector_of_a_tunnel_object() {
    let mut cluster = Cluster::empty();
    cluster.run(&of_tunnel("web"), &token("first"));
    let secret = cluster.object(Target::Secret).clone();
    let deployment = cluster.deployment().clone();
    let budget = cluster.object(Target::Budget).clone();
    let text = format!("{secret:#}\n{deployment:#}\n{budget:#}\n");
    expect_file!["../../testdata/connector_of_tunnel.txt"].assert_eq(&text);
    assert!(!deployment.to_string().contains("strrl.dev/cloudflare-tunnel-ingress-controller\""));
}

#[test]
fn a_new_token_is_in_the_secret_before_the_pods_are_rolled() {
    after(
        &flags(),
        &token("second"),
        |_| {},
        &expect![[r#"
        apply Secret ctic-system/controlled-cloudflared-token
          data.tunnel-token: "hash a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e" -> "hash 16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4"
        apply Deployment ctic-system/controlled-cloudflared-connector
          metadata.annotations.kflare.dev/token-hash: "a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e" -> "16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4"
          spec.template.metadata.annotations.strrl.dev/cloudflare-tunnel-token-secret-version: "101" -> "103"
        done
    "#]],
    );
}

#[test]
fn a_crash_between_secret_and_pods_rolls_them_afterwards() {
    let mut cluster = Cluster::is_in_sync(&flags());
    let Decision::Step(step) = decide(&flags(), &token("second"), &cluster.standing, &Contention::default())
    else {
        panic!("no step")
    };
    assert_eq!(step.target(), Target::Secret);
    cluster.take(&step);
    let before = cluster.token_version();
    expect![[r#"
        apply Deployment ctic-system/controlled-cloudflared-connector
          metadata.annotations.kflare.dev/token-hash: "a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e" -> "16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4"
          spec.template.metadata.annotations.strrl.dev/cloudflare-tunnel-token-secret-version: "101" -> "103"
        done
    "#]].assert_eq(&cluster.run(&flags(), &token("second")));
    assert_ne!(cluster.token_version(), before);
}

#[test]
fn a_touched_secret_rolls_nothing() {
    let touched = |cluster: &mut Cluster| {
        let secret = cluster.object(Target::Secret);
        secret["metadata"]["annotations"]["mine"] = json!("1");
        secret["metadata"]["resourceVersion"] = json!("777");
    };
    after(
        &flags(),
        &token("first"),
        touched,
        &expect![[r#"
        done
    "#]],
    );
}

#[test]
fn a_deleted_secret_is_made_anew_and_rolls_nothing() {
    let mut cluster = after(
        &flags(),
        &token("first"),
        |cluster| cluster.standing.secret = Lookup::Missing,
        &expect![[r#"
            create Secret ctic-system/controlled-cloudflared-token
            done
        "#]],
    );
    assert_eq!(cluster.token_version(), "101");
}

#[test]
fn a_token_that_somebody_wrote_into_the_secret_is_put_back() {
    let wrong = |cluster: &mut Cluster| {
        let Lookup::Found(secret) = &mut cluster.standing.secret else { panic!("no Secret") };
        secret.token = Some(TokenHash::of("of another tunnel"));
    };
    after(
        &flags(),
        &token("first"),
        wrong,
        &expect![[r#"
        apply Secret ctic-system/controlled-cloudflared-token
          data.tunnel-token: "hash eaa9e51c4386ea6c5a9ab4f022399fdc2d2e2ae7761d5f5eee95bce583f066ad" -> "hash a7937b64b8caa58f03721bb6bacf5c78cb235febe0e70b1b84cd99541461a08e"
        done
    "#]],
    );
}

#[test]
fn while_the_token_cannot_be_read_the_rest_still_reaches_the_pods() {
    let unknown = Lookup::Unknown("403".to_owned());
    let settings = ConnectorSettings { image: Some("example.com/cloudflared:2".to_owned()), ..flags() };
    after(
        &settings,
        &unknown,
        |_| {},
        &expect![[r#"
            apply Deployment ctic-system/controlled-cloudflared-connector
              metadata.annotations.kflare.dev/applied-hash: "c2d390ebd6f055042b3a362d0dc5e7cfa68046c7d5820f2d50154bdd602b844b" -> "4b86f1c3b1b3a46da1fc3f074ad000db8800b313f8c167145f51d1b520443978"
              metadata.annotations.kflare.dev/image: "ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1" -> "example.com/cloudflared:2"
              spec.template.spec.containers.controlled-cloudflared-connector.image: "ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1" -> "example.com/cloudflared:2"
            done
        "#]],
    );
    after(
        &flags(),
        &unknown,
        |cluster| cluster.standing.secret = Lookup::Missing,
        &expect![[r#"
            hold: cannot read the tunnel's token: 403
        "#]],
    );
    after(
        &flags(),
        &Lookup::Missing,
        |_| {},
        &expect![[r#"
            hold: cannot get the tunnel token: the tunnel no longer exists in Cloudflare
        "#]],
    );
}

#[test]
fn what_is_ours_comes_back_and_what_others_added_stays() {
    let edits = |cluster: &mut Cluster| {
        let deployment = cluster.deployment();
        deployment["spec"]["replicas"] = json!(7);
        deployment["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] = json!("25%");
        deployment["metadata"]["labels"]["mine"] = json!("1");
        deployment["metadata"]["ownerReferences"] = json!([{ "uid": "another" }]);
        let container = &mut deployment["spec"]["template"]["spec"]["containers"][0];
        container["image"] = json!("example.com/other:1");
        container["resources"] = json!({ "limits": { "memory": "1Gi" } });
        container["env"] = json!([{ "name": "EXTRA", "value": "1" }]);
    };
    let mut cluster = after(
        &flags(),
        &token("first"),
        edits,
        &expect![[r#"
            apply Deployment ctic-system/controlled-cloudflared-connector
              metadata.ownerReferences.0b6f2c52-5f0e-4a43-9d1e-6b9f3f6d2c11: nothing -> {"apiVersion":"apps/v1","kind":"Deployment","name":"ctic-cloudflare-tunnel-ingre…
              spec.replicas: 7 -> 1
              spec.strategy.rollingUpdate.maxUnavailable: "25%" -> 0
              spec.template.spec.containers.controlled-cloudflared-connector.env.TUNNEL_TOKEN: nothing -> {"name":"TUNNEL_TOKEN","valueFrom":{"secretKeyRef":{"key":"tunnel-token","name":…
              spec.template.spec.containers.controlled-cloudflared-connector.env.TUNNEL_DISABLE_PATH_NORMALIZATION: nothing -> {"name":"TUNNEL_DISABLE_PATH_NORMALIZATION","value":"true"}
              spec.template.spec.containers.controlled-cloudflared-connector.image: "example.com/other:1" -> "ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1"
            done
        "#]],
    );
    let container = cluster.template()["spec"]["containers"][0].clone();
    assert_eq!(
        (&container["env"][0]["name"], &container["env"][1]["name"]),
        (&json!("EXTRA"), &json!("TUNNEL_TOKEN"))
    );
    assert_eq!(container["resources"]["limits"]["memory"], "1Gi");
    assert_eq!(cluster.deployment()["metadata"]["labels"]["mine"], "1");
}

#[test]
fn the_old_pod_stays_until_the_new_one_has_run_for_a_while() {
    for settings in [flags(), of_tunnel("web")] {
        let mut cluster = Cluster::is_in_sync(&settings);
        let rolling = json!({ "maxSurge": 0, "maxUnavailable": 1 });
        cluster.deployment()["spec"]["strategy"]["rollingUpdate"] = rolling;
        let newer = ConnectorSettings { image: Some("example.com/cloudflared:2".to_owned()), ..settings };
        cluster.run(&newer, &token("first"));
        let spec = cluster.deployment()["spec"].clone();
        let strategy = json!({
            "type": "RollingUpdate", "rollingUpdate": { "maxSurge": "25%", "maxUnavailable": 0 },
        });
        assert_eq!((&spec["strategy"], &spec["minReadySeconds"]), (&strategy, &json!(10)));
        assert_eq!(spec["template"]["spec"]["containers"][0]["image"], "example.com/cloudflared:2");
    }
}

#[test]
fn an_image_is_run_as_it_is_written() {
    let old = "registry.example.com:5000/cloudflare-tunnel-ingress-controller";
    for image in ["registry.example.com:5000/cloudflared", "cloudflared:2026.10", old] {
        let mut cluster = Cluster::empty();
        cluster.run(&ConnectorSettings { image: Some(image.to_owned()), ..flags() }, &token("first"));
        assert_eq!(cluster.template()["spec"]["containers"][0]["image"], image);
        let found = predecessor(&[cluster.deployment().clone()]).is_some();
        assert_eq!(found, image == old, "a port is no tag: {image}");
    }
}

#[test]
fn defaults_and_other_spellings_of_the_api_server_are_no_difference() {
    let settings = customized(
        r#"{"resources":{"limits":{"cpu":"0.5","memory":"1024Mi"}},"volumes":[{"name":"a","emptyDir":{}}],"nodeSelector":{},"probes":{"liveness":{"initialDelaySeconds":0}}}"#,
    );
    let mut cluster = Cluster::is_in_sync(&settings);
    let pod = &mut cluster.deployment()["spec"]["template"]["spec"];
    pod["containers"][0]["resources"]["limits"] = json!({ "cpu": "500m", "memory": "1Gi" });
    pod["containers"][0]["livenessProbe"] = json!({ "timeoutSeconds": 1, "failureThreshold": 3 });
    pod["containers"][0]["terminationMessagePath"] = json!("/dev/termination-log");
    pod.as_object_mut().unwrap().remove("nodeSelector");
    pod["dnsPolicy"] = json!("ClusterFirst");
    assert_eq!(cluster.run(&settings, &token("first")), "done\n");
}

#[test]
fn replicas_are_left_to_an_autoscaler_once_it_has_them() {
    let settings = ConnectorSettings { replicas: Replicas::External, ..flags() };
    let scaled = |entry: Value| {
        move |cluster: &mut Cluster| {
            let deployment = cluster.deployment();
            deployment["spec"]["replicas"] = json!(5);
            deployment["metadata"]["managedFields"] = json!([entry]);
            deployment["spec"]["template"]["spec"]["containers"][0]["image"] = json!("example.com/other:1");
        }
    };
    let replicas = json!({ "f:spec": { "f:replicas": {} } });
    let of = |manager: &str, fields: &Value| json!({ "manager": manager, "operation": "Update", "subresource": "scale", "fieldsV1": fields });
    let applied = |cluster: &mut Cluster| {
        let Decision::Step(step) =
            decide(&settings, &token("first"), &cluster.standing, &Contention::default())
        else {
            panic!("no step")
        };
        let Step::Apply(apply) = *step else { panic!("{step}") };
        apply.object["spec"].get("replicas").cloned()
    };
    let mut alone = Cluster::is_in_sync(&flags());
    scaled(of("kubectl", &json!({ "f:metadata": {} })))(&mut alone);
    assert_eq!(applied(&mut alone), Some(json!(5)), "left out, the number would fall to one");
    let mut scaler = Cluster::is_in_sync(&flags());
    scaled(of("kube-controller-manager", &replicas))(&mut scaler);
    assert_eq!(applied(&mut scaler), None);
    let mut fixed = Cluster::is_in_sync(&flags());
    scaled(of("kube-controller-manager", &replicas))(&mut fixed);
    let told = fixed.run(&flags(), &token("first"));
    assert!(told.contains("spec.replicas: 5 -> 1"), "{told}");
}

#[test]
fn what_is_not_known_is_not_written() {
    let holds = |settings: &ConnectorSettings, change: fn(&mut Cluster)| {
        let mut cluster = Cluster::is_in_sync(&flags());
        change(&mut cluster);
        // Change the image, so that a write would be needed.
        let settings =
            ConnectorSettings { image: Some("example.com/cloudflared:2".to_owned()), ..settings.clone() };
        let decision = decide(&settings, &token("second"), &cluster.standing, &Contention::default());
        let Decision::Hold(hold) = &decision else { panic!("{decision}") };
        format!("{hold}{}\n", if hold.needs_user_action() { " (needs somebody)" } else { "" })
    };
    let owned = |owner: Lookup<Owner>| ConnectorSettings {
        location: Location::Flags { namespace: "ctic-system".to_owned(), owner: Some(owner) },
        ..flags()
    };
    let label = routing::connector::settings::Layout::of(&flags().location).unwrap().proof.0;
    assert_eq!(label, kinds::names::connector::CONNECTOR_LABEL);
    let told = [
        holds(&flags(), |cluster| cluster.standing.secret = Lookup::Unread),
        holds(&flags(), |cluster| cluster.standing.secret = Lookup::Unknown("403".to_owned())),
        holds(&flags(), |cluster| cluster.standing.deployments = Lookup::Unread),
        holds(&flags(), |cluster| cluster.standing.deployments = Lookup::Unknown("timeout".to_owned())),
        holds(&flags(), |cluster| cluster.object(Target::Secret)["metadata"]["labels"] = json!({})),
        holds(&flags(), |cluster| cluster.deployment()["metadata"]["labels"] = json!({ "app": "x" })),
        holds(&flags(), |cluster| {
            cluster.deployment()["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z")
        }),
        holds(&flags(), |cluster| {
            cluster.object(Target::Secret)["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z")
        }),
        holds(&flags(), |cluster| {
            cluster.deployment()["spec"]["selector"]["matchLabels"]["more"] = json!("1")
        }),
        holds(&owned(Lookup::Missing), |_| {}),
        holds(&owned(Lookup::Unread), |_| {}),
        holds(&owned(Lookup::Unknown("403".to_owned())), |_| {}),
        holds(&of_tunnel(&"a".repeat(240)), |_| {}),
    ];
    expect![[r#"
        the connector's Secret has not been read yet
        cannot read the connector's Secret: 403
        the connector's Deployment has not been read yet
        cannot read the connector's Deployment: timeout
        Secret controlled-cloudflared-token already exists and is not managed by kflare (no matching label strrl.dev/cloudflare-tunnel-ingress-controller); rename it, or delete it if nothing uses it (needs somebody)
        Deployment controlled-cloudflared-connector already exists and is not managed by kflare (no matching label strrl.dev/cloudflare-tunnel-ingress-controller); rename it, or delete it if nothing uses it (needs somebody)
        Deployment controlled-cloudflared-connector is being deleted
        Secret controlled-cloudflared-token is being deleted
        Deployment controlled-cloudflared-connector has an immutable spec.selector that does not match the connector's; delete the Deployment, which interrupts its traffic until kflare has recreated it (needs somebody)
        --controller-deployment-name does not match a Deployment in this namespace; correct or remove the flag (needs somebody)
        the controller's own Deployment has not been read yet
        cannot read the controller's own Deployment: 403
        connector name aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-cloudflared is too long; use a Tunnel name of at most 230 characters (needs somebody)
    "#]].assert_eq(&told.concat());
}

#[test]
fn a_deployment_of_another_name_with_the_label_is_the_connector() {
    let mut cluster = Cluster::is_in_sync(&flags());
    cluster.deployment()["metadata"]["name"] = json!("older-connector");
    cluster.deployment()["spec"]["replicas"] = json!(3);
    let told = cluster.run(&flags(), &token("first"));
    assert!(told.contains("apply Deployment ctic-system/older-connector\n"), "{told}");
    let Lookup::Found(all) = &mut cluster.standing.deployments else { panic!("no Deployment") };
    all.push(json!({ "metadata": { "name": "controlled-cloudflared-connector", "labels": {} } }));
    assert_eq!(cluster.run(&flags(), &token("first")), "done\n", "the one with the label counts");
}

#[test]
fn the_fields_of_the_old_controller_become_ours_before_the_first_apply() {
    let mut cluster = Cluster::is_in_sync(&flags());
    let fields = json!({ "f:spec": { "f:minReadySeconds": {}, "f:replicas": {} } });
    let old = |fields: &Value, subresource: &str| {
        json!({
            "manager": "cloudflare-tunnel-ingress-controller", "operation": "Update", "apiVersion": "apps/v1",
            "time": "2026-01-01T00:00:00Z", "subresource": subresource, "fieldsV1": fields,
        })
    };
    let ours = json!({ "manager": "kflare", "operation": "Apply", "fieldsV1": { "f:metadata": { "f:labels": {} }, "f:spec": { "f:selector": {} } } });
    let other =
        json!({ "manager": "kubectl", "operation": "Update", "fieldsV1": { "f:spec": { "f:paused": {} } } });
    cluster.deployment()["metadata"]["managedFields"] =
        json!([old(&fields, ""), other, ours, old(&json!({}), "status")]);
    assert_eq!(cluster.run(&flags(), &token("first")), "done\n", "in order, nothing is written for it alone");
    cluster.deployment()["spec"]["replicas"] = json!(3);
    expect![[r#"
        migrate Deployment ctic-system/controlled-cloudflared-connector: take over the fields set by STRRL's ingress controller
        apply Deployment ctic-system/controlled-cloudflared-connector
          spec.replicas: 3 -> 1
        done
    "#]]
    .assert_eq(&cluster.run(&flags(), &token("first")));
    expect![[r#"
        [
          {
            "fieldsV1": {
              "f:spec": {
                "f:paused": {}
              }
            },
            "manager": "kubectl",
            "operation": "Update"
          },
          {
            "apiVersion": "apps/v1",
            "fieldsV1": {},
            "manager": "cloudflare-tunnel-ingress-controller",
            "operation": "Update",
            "subresource": "status",
            "time": "2026-01-01T00:00:00Z"
          },
          {
            "apiVersion": "apps/v1",
            "fieldsType": "FieldsV1",
            "fieldsV1": {
              "f:metadata": {
                "f:labels": {}
              },
              "f:spec": {
                "f:minReadySeconds": {},
                "f:replicas": {},
                "f:selector": {}
              }
            },
            "manager": "kflare",
            "operation": "Apply",
            "time": "2026-01-01T00:00:00Z"
          }
        ]
    "#]]
    .assert_eq(&format!("{:#}\n", cluster.deployment()["metadata"]["managedFields"]));
}

#[test]
fn the_old_controller_is_known_by_its_image_or_its_command() {
    let deployment = |name: &str, image: &str, command: &str, replicas: u32, running: u32| {
        let container = json!({ "image": image, "command": [command] });
        json!({
            "metadata": { "name": name },
            "spec": { "replicas": replicas, "template": { "spec": { "containers": [container] } } },
            "status": { "replicas": running },
        })
    };
    let image = "ghcr.io/strrl/cloudflare-tunnel-ingress-controller:0.1@sha256:00";
    let own = deployment("kflare", "registry.example.com:5000/kflare:1", "kflare", 1, 1);
    let connector = deployment("connector", IMAGE, "cloudflared", 1, 1);
    let asked = |one: Value| predecessor(&[own.clone(), connector.clone(), one]).map(str::to_owned);
    assert_eq!(asked(deployment("old", image, "", 1, 1)).as_deref(), Some("old"));
    assert_eq!(
        asked(deployment("old", "x", "/bin/cloudflare-tunnel-ingress-controller", 1, 0)).as_deref(),
        Some("old")
    );
    assert_eq!(asked(deployment("old", image, "", 0, 1)).as_deref(), Some("old"), "its last Pod still runs");
    assert_eq!(asked(deployment("old", image, "", 0, 0)), None, "scaled down");
    assert_eq!(asked(deployment("docs", "x/cloudflare-tunnel-ingress-controller-docs:1", "", 1, 1)), None);
    assert_eq!(predecessor(&[json!({}), json!(null)]), None);
}

#[test]
fn no_token_is_ever_printed() {
    let secret = LiveSecret { object: json!({}), token: Some(TokenHash::of("a-token")) };
    let (secret, deployments) = (Lookup::Found(secret), Lookup::Missing);
    let standing = LiveObjects { secret, deployments, budget: Lookup::Unread };
    assert!(!format!("{standing:?}").contains("a-token"));
    let decision = decide(&flags(), &token("a-token"), &Cluster::empty().standing, &Contention::default());
    assert!(!format!("{decision:?}{decision}").contains("a-token"));
    assert!(!matches!(decision, Decision::Hold(Hold::TunnelGone)));
}
