//! Tests for a Tunnel resource's connector: its PodDisruptionBudget, conflicts with existing objects, and removal.

use expect_test::expect;
use model::Lookup;
use routing::connector::{Contention, Decision, Target, decide, remove};
use serde_json::{Value, json};

use super::harness::{Cluster, flags, of_tunnel, of_tunnel_with, token};

#[test]
fn nothing_stands() {
    let mut cluster = Cluster::empty();
    expect![[r#"
        create Secret apps/web-cloudflared
        create Deployment apps/web-cloudflared
        create PodDisruptionBudget apps/web-cloudflared
        done
    "#]]
    .assert_eq(&cluster.run(&of_tunnel("web"), &token("first")));
    assert_eq!(cluster.run(&of_tunnel("web"), &token("first")), "done\n", "it writes again");
}

#[test]
fn the_tunnel_of_the_flags_gets_no_budget() {
    let mut cluster = Cluster::empty();
    cluster.standing.budget = Lookup::Unread;
    let told = cluster.run(&flags(), &token("first"));
    assert!(told.ends_with("done\n") && !told.contains("PodDisruptionBudget"), "{told}");
}

#[test]
fn an_edited_budget_comes_back() {
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    cluster.object(Target::Budget)["spec"]["maxUnavailable"] = json!(0);
    cluster.object(Target::Budget)["metadata"]["labels"]["mine"] = json!("1");
    expect![[r#"
        apply PodDisruptionBudget apps/web-cloudflared
          spec.maxUnavailable: 0 -> 1
        done
    "#]]
    .assert_eq(&cluster.run(&of_tunnel("web"), &token("first")));
    assert_eq!(cluster.object(Target::Budget)["metadata"]["labels"]["mine"], "1");
}

#[test]
fn an_object_of_the_name_without_our_label_is_never_touched() {
    let mut told = String::new();
    for target in Target::ALL {
        let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
        cluster.object(target)["metadata"]["labels"] = json!({ "app": "theirs" });
        told += &cluster.run(&of_tunnel("web"), &token("second"));
        let before = cluster.object(target).clone();
        cluster.run_down(&of_tunnel("web"));
        assert_eq!(cluster.object(target), &before, "{target}");
    }
    expect![[r#"
        hold: Secret web-cloudflared already exists and is not managed by kflare (no matching label kflare.dev/tunnel); rename it, or delete it if nothing uses it
        hold: Deployment web-cloudflared already exists and is not managed by kflare (no matching label kflare.dev/tunnel); rename it, or delete it if nothing uses it
        hold: PodDisruptionBudget web-cloudflared already exists and is not managed by kflare (no matching label kflare.dev/tunnel); rename it, or delete it if nothing uses it
    "#]]
    .assert_eq(&told);
}

#[test]
fn a_connector_that_nothing_needs_goes_the_pods_first() {
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    expect![[r#"
        delete Deployment apps/web-cloudflared: neither its Tunnel nor an IngressClass asks for it, and its label kflare.dev/tunnel is 88e4dc9f-0e88-5041-8c2a-27aa63981cc2
        delete PodDisruptionBudget apps/web-cloudflared: neither its Tunnel nor an IngressClass asks for it, and its label kflare.dev/tunnel is 88e4dc9f-0e88-5041-8c2a-27aa63981cc2
        delete Secret apps/web-cloudflared: neither its Tunnel nor an IngressClass asks for it, and its label kflare.dev/tunnel is 88e4dc9f-0e88-5041-8c2a-27aa63981cc2
        done
    "#]]
    .assert_eq(&cluster.run_down(&of_tunnel("web")));
}

#[test]
fn the_connector_of_another_tunnel_stays() {
    let another = of_tunnel_with("web", "0b6f2c52-5f0e-4a43-9d1e-000000000000");
    assert_eq!(Cluster::is_in_sync(&of_tunnel("web")).run_down(&another), "done\n");
}

#[test]
fn what_is_going_already_is_not_deleted_again() {
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    for target in Target::ALL {
        cluster.object(target)["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
    }
    assert_eq!(cluster.run_down(&of_tunnel("web")), "done\n");
}

#[test]
fn what_is_not_known_is_not_deleted() {
    let unknown = |change: fn(&mut Cluster)| {
        let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
        change(&mut cluster);
        remove(&of_tunnel("web").location, &cluster.standing, "IngressClass")
    };
    for decision in [
        unknown(|cluster| cluster.standing.secret = Lookup::Unread),
        unknown(|cluster| cluster.standing.deployments = Lookup::Unknown("403".to_owned())),
        unknown(|cluster| cluster.standing.budget = Lookup::Unknown("timeout".to_owned())),
    ] {
        assert!(matches!(decision, Decision::Hold(_)), "{decision}");
    }
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    cluster.standing.budget = Lookup::Unknown("timeout".to_owned());
    let decision = decide(&of_tunnel("web"), &token("first"), &cluster.standing, &Contention::default());
    assert!(matches!(decision, Decision::Hold(_)), "{decision}");
}

#[test]
fn without_uid_or_version_nothing_is_deleted() {
    for field in ["uid", "resourceVersion"] {
        let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
        for target in Target::ALL {
            cluster.object(target)["metadata"][field] = Value::Null;
        }
        assert_eq!(cluster.run_down(&of_tunnel("web")), "done\n", "{field}");
    }
}

#[test]
fn a_tunnel_that_was_made_anew_at_cloudflare_gets_new_pods() {
    let mut cluster = Cluster::is_in_sync(&of_tunnel("web"));
    let anew = of_tunnel_with("web", "0b6f2c52-5f0e-4a43-9d1e-000000000000");
    let mut theirs = cluster.clone();
    expect![[r#"
        delete Deployment apps/web-cloudflared: the Tunnel that manages it now uses tunnel 0b6f2c52-5f0e-4a43-9d1e-000000000000 instead of 88e4dc9f-0e88-5041-8c2a-27aa63981cc2
        delete PodDisruptionBudget apps/web-cloudflared: the Tunnel that manages it now uses tunnel 0b6f2c52-5f0e-4a43-9d1e-000000000000 instead of 88e4dc9f-0e88-5041-8c2a-27aa63981cc2
        delete Secret apps/web-cloudflared: the Tunnel that manages it now uses tunnel 0b6f2c52-5f0e-4a43-9d1e-000000000000 instead of 88e4dc9f-0e88-5041-8c2a-27aa63981cc2
        create Secret apps/web-cloudflared
        create Deployment apps/web-cloudflared
        create PodDisruptionBudget apps/web-cloudflared
        done
    "#]]
    .assert_eq(&cluster.run(&anew, &token("second")));
    for target in Target::ALL {
        theirs.object(target)["metadata"]["ownerReferences"] =
            json!([{ "uid": "another", "controller": true }]);
    }
    let told = theirs.run(&anew, &token("second"));
    assert!(told.starts_with("hold: "), "what another owns is not deleted: {told}");
}
