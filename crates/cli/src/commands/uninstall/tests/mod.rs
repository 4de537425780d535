//! Tests `kflare uninstall` against the in-memory Kubernetes and Cloudflare APIs, with the operator stopped: what is
//! removed, what is kept, and that a second run finishes an interrupted one.

pub(crate) mod logins;

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use cf_api::error::TransportFailure;
use harness::world::{ACCOUNT_ID, DefaultTunnelFlags, Options, SECRET_NAME, SECRET_NAMESPACE, World};
use kinds::names::{connector, ingress as names};
use operator::Operator;
use operator::cloudflare::transport::TransportError;
use sandbox::fault::{Fault, Target};
use serde_json::{Value, json};
use tower::ServiceExt;
use tower::util::BoxCloneSyncService;

use super::*;
use crate::commands::plan::tests::unread::{FORBIDDEN, Sweep};
use crate::manifest;

const CLASS: &str = include_str!("../../../../../../scenarios/ingress/class.yaml");
const WEB: &str = include_str!("../../../../../../scenarios/ingress/web.yaml");

fn apply(world: &World, text: &str) {
    for manifest in manifest::parse("a.yaml", text).unwrap() {
        world.kubernetes.apply(manifest.object).unwrap();
    }
}

/// A world in which an operator has served an Ingress, beside a record of somebody else, and is gone.
async fn served(more: &str) -> World {
    let template = Some(names::COMMENT_TEMPLATE.to_owned());
    let options = Options { empty: true, ingress: template, connector: true, ..Options::default() };
    let mut world = World::new(options).unwrap();
    let zone = world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default());
    world.cloudflare.activate_zone(&zone);
    let foreign = json!({"type": "A", "name": "mail.example.com", "content": "192.0.2.1", "ttl": 1});
    world.cloudflare.put_record(&zone, foreign).unwrap();
    apply(&world, &format!("{CLASS}---\n{WEB}{more}"));
    world.start();
    world.settle().await;
    world.crash();
    assert_eq!(world.cloudflare.records_anywhere().len(), 3);
    assert_eq!(world.kubernetes.list("Deployment").len(), 1);
    world
}

fn route(name: &str) -> RouteKey {
    RouteKey { namespace: "default".into(), name: name.into(), kind: "Ingress" }
}

pub(super) fn uninstall(world: &World) -> Uninstall {
    let (client, cloudflare, config) = world.ways();
    Uninstall {
        client,
        server: "http://sandbox".to_owned(),
        cloudflare,
        config,
        namespace: SECRET_NAMESPACE.to_owned(),
        keeps_records: false,
        coverage: Coverage::AllTunnels,
        now: || "2026-01-01T00:00:00Z".parse().unwrap(),
    }
}

fn finalizers(world: &World) -> Value {
    world.kubernetes.get("Ingress", Some("default"), "web").unwrap()["metadata"]["finalizers"].clone()
}

fn types(world: &World) -> Vec<String> {
    let records = world.cloudflare.records_anywhere();
    records.iter().map(|(_, record)| record["type"].as_str().unwrap_or_default().to_owned()).collect()
}

/// Asserts that everything the operator created is gone, and nothing else.
fn is_gone(world: &World) {
    assert_eq!(types(world), ["A"], "the record of somebody else stays, alone");
    assert!(finalizers(world).is_null() || finalizers(world) == json!([]), "{}", finalizers(world));
    assert_eq!(world.kubernetes.list("Deployment").len(), 0);
    assert!(world.kubernetes.get("Secret", Some(SECRET_NAMESPACE), connector::SECRET).is_none());
}

#[test]
fn with_the_operator_gone_everything_that_it_made_goes_and_nothing_else() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let job = uninstall(&world);
        let found = job.look().await.unwrap();
        let text = found.described();
        for said in
            ["web.example.com", "_ctic_managed.web.example.com", "to remove: 1.", connector::DEPLOYMENT]
        {
            assert!(text.contains(said), "{said} is not in\n{text}");
        }
        assert_eq!(world.cloudflare.records_anywhere().len(), 3, "looking changes nothing");
        assert_eq!(job.carry_out().await.unwrap(), []);
        is_gone(&world);
        assert!(job.look().await.unwrap().is_empty(), "and nothing is left to do");
        world.kubernetes.delete("Ingress", Some("default"), "web").unwrap();
        assert_eq!(world.kubernetes.list("Ingress").len(), 0, "nothing holds an Ingress any more");
    })
    .unwrap();
}

#[test]
fn a_renamed_default_tunnel_is_cleaned_up() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let id = world.cloudflare.tunnels()[0]["id"].clone();
        world.cloudflare.edit_tunnel(id.as_str().unwrap(), &json!({ "name": "production" })).unwrap();
        assert_eq!(uninstall(&world).carry_out().await.unwrap(), []);
        is_gone(&world);
    })
    .unwrap();
}

#[test]
fn an_interrupted_one_is_finished_by_the_next_wherever_it_stopped() {
    for stop in 1..=2 {
        harness::scenario::simulate(async {
            let world = served("").await;
            let inner = uninstall(&world).cloudflare;
            let writes = Arc::new(AtomicUsize::new(0));
            let cut =
                BoxCloneSyncService::new(tower::service_fn(move |request: http::Request<bytes::Bytes>| {
                    let is_write = request.method() != http::Method::GET;
                    let is_cut = is_write && writes.fetch_add(1, Ordering::Relaxed) + 1 >= stop;
                    let inner = inner.clone();
                    async move {
                        if is_cut {
                            return Err(TransportError { cause: TransportFailure::Malformed, source: None });
                        }
                        inner.oneshot(request).await
                    }
                }));
            let first = Uninstall { cloudflare: cut, ..uninstall(&world) };
            first.carry_out().await.unwrap_err();
            assert!(!finalizers(&world).is_null(), "nothing is let go before all of it is gone");
            assert_eq!(uninstall(&world).carry_out().await.unwrap(), []);
            is_gone(&world);
        })
        .unwrap();
    }
}

#[test]
fn a_paused_ingress_keeps_its_rules_its_records_and_cloudflared() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let pause = json!({ "metadata": { "annotations": { kinds::names::PAUSED: "true" } } });
        world.kubernetes.patch("Ingress", Some("default"), "web", pause).unwrap();
        let stays = uninstall(&world).carry_out().await.unwrap();
        assert_eq!(stays, [route("web")]);
        assert_eq!(world.cloudflare.records_anywhere().len(), 3);
        assert_eq!(world.kubernetes.list("Deployment").len(), 1);
    })
    .unwrap();
}

#[test]
fn records_stay_where_that_is_asked_for() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let job = Uninstall { keeps_records: true, ..uninstall(&world) };
        assert_eq!(job.carry_out().await.unwrap(), []);
        let mut left = types(&world);
        left.sort();
        assert_eq!(left, ["A", "CNAME"]);
        assert!(finalizers(&world).is_null() || finalizers(&world) == json!([]));
    })
    .unwrap();
}

#[test]
fn while_another_leads_nothing_is_done() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let lease = json!({
            "apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
            "metadata": { "name": kinds::names::LEASE, "namespace": SECRET_NAMESPACE },
            "spec": { "holderIdentity": "operator", "leaseDurationSeconds": 3600,
                "renewTime": "2026-01-01T00:00:00.000000Z" },
        });
        world.kubernetes.apply(lease).unwrap();
        let said = uninstall(&world).carry_out().await.unwrap_err().to_string();
        assert!(said.contains("another process holds the Lease"), "{said}");
        let astray = Uninstall { namespace: "default".to_owned(), ..uninstall(&world) };
        let said = astray.carry_out().await.unwrap_err().to_string();
        assert!(said.contains("use --namespace kflare-system"), "{said}");
        assert_eq!(world.cloudflare.records_anywhere().len(), 3);
    })
    .unwrap();
}

#[test]
fn a_namespace_that_is_gone_is_not_taken_for_an_operator_that_leads() {
    harness::scenario::simulate(async {
        let world = served("").await;
        world.kubernetes.delete("Namespace", None, SECRET_NAMESPACE).unwrap();
        let said = uninstall(&world).carry_out().await.unwrap_err().to_string();
        assert!(said.contains("use another namespace"), "{said}");
        let elsewhere = Uninstall { namespace: "default".to_owned(), ..uninstall(&world) };
        assert_eq!(elsewhere.carry_out().await.unwrap(), []);
        is_gone(&world);
    })
    .unwrap();
}

/// Two classes with their Tunnels, and an Ingress of each.
const TUNNELS: &str = concat!(
    "{apiVersion: v1, kind: Namespace, metadata: {name: edge}}\n---\n",
    include_str!("../../../../../../scenarios/ingress/tunnels.yaml"),
    "---\n",
    include_str!("../../../../../../scenarios/ingress/classes.yaml"),
);

/// A world in which an operator has served these, and is gone.
async fn served_through_tunnels(flags: DefaultTunnelFlags) -> World {
    let template = Some(names::COMMENT_TEMPLATE.to_owned());
    let options = Options { ingress: template, connector: true, flags, ..Options::default() };
    let mut world = World::new(options).unwrap();
    let zone = world.cloudflare.add_zone(ACCOUNT_ID, "example.com", Default::default());
    world.cloudflare.activate_zone(&zone);
    let of_flags =
        if flags == DefaultTunnelFlags::None { String::new() } else { format!("{CLASS}---\n{WEB}---\n") };
    apply(&world, &format!("{of_flags}{TUNNELS}"));
    world.start();
    world.settle().await;
    tokio::time::sleep(Duration::from_secs(30)).await;
    world.crash();
    world
}

fn connectors(world: &World) -> Vec<String> {
    let kinds = ["Deployment", "PodDisruptionBudget", "Secret"];
    let objects = kinds.into_iter().flat_map(|kind| world.kubernetes.list(kind));
    let name = |object: &Value| object["metadata"]["name"].as_str().unwrap_or_default().to_owned();
    objects.map(|object| name(&object)).filter(|name| name.contains("cloudflared")).collect()
}

fn noted(world: &World) -> Vec<Value> {
    let tunnels = world.kubernetes.list("Tunnel");
    tunnels
        .iter()
        .map(|tunnel| tunnel["metadata"]["annotations"][kinds::names::TUNNEL_TAKEN].clone())
        .collect()
}

#[test]
fn what_went_through_tunnels_of_classes_goes_and_the_tunnels_stay() {
    for flags in [DefaultTunnelFlags::None, DefaultTunnelFlags::Token, DefaultTunnelFlags::Account] {
        harness::scenario::simulate(async {
            let world = served_through_tunnels(flags).await;
            let of_flags = if flags == DefaultTunnelFlags::None { 0 } else { 2 };
            assert_eq!(connectors(&world).len(), 6 + of_flags, "{flags:?}");
            assert!(noted(&world).iter().all(Value::is_string));
            let job = uninstall(&world);
            let text = job.look().await.unwrap().described();
            for said in [
                "Rules of Tunnel edge/one",
                "a.example.com",
                "Deployment edge/two-cloudflared will be deleted",
            ] {
                assert!(text.contains(said), "{said} is not in\n{text}");
            }
            assert_eq!(job.carry_out().await.unwrap(), []);
            assert_eq!((types(&world), connectors(&world)), (Vec::new(), Vec::new()), "{flags:?}");
            assert!(noted(&world).iter().all(Value::is_null));
            for ingress in world.kubernetes.list("Ingress") {
                assert!(ingress["metadata"]["finalizers"].as_array().is_none_or(Vec::is_empty), "{ingress}");
            }
            assert!(job.look().await.unwrap().is_empty(), "and nothing is left to do");
            let live = world.cloudflare.tunnels().into_iter().filter(|tunnel| tunnel["deleted_at"].is_null());
            assert_eq!(live.count(), if flags == DefaultTunnelFlags::None { 2 } else { 3 });
        })
        .unwrap();
    }
}

#[test]
fn limited_to_the_default_tunnel_it_leaves_the_tunnels_of_another_operator_alone() {
    for controller in [names::CONTROLLER, "example.com/other"] {
        harness::scenario::simulate(async {
            let world = served_through_tunnels(DefaultTunnelFlags::Token).await;
            for class in ["one", "two"] {
                let mut object = world.kubernetes.get("IngressClass", None, class).unwrap();
                world.kubernetes.delete("IngressClass", None, class).unwrap();
                object["metadata"] = json!({ "name": class });
                object["spec"]["controller"] = json!(controller);
                world.kubernetes.apply(object).unwrap();
            }
            let others = || ["a", "b"].map(|name| world.kubernetes.get("Ingress", Some("default"), name));
            let before = (others(), noted(&world));
            let job = Uninstall { coverage: Coverage::DefaultTunnel, ..uninstall(&world) };
            job.check_coverage().unwrap();
            let text = job.look().await.unwrap().described();
            assert!(text.contains("web.example.com") && !text.contains("edge/"), "{text}");
            assert_eq!(job.carry_out().await.unwrap(), []);
            assert!(finalizers(&world).as_array().is_none_or(Vec::is_empty));
            assert_eq!((others(), noted(&world)), before, "{controller}");
            assert_eq!(connectors(&world), ["one-cloudflared", "two-cloudflared"].repeat(3));
            let records = world.cloudflare.records_anywhere();
            assert_eq!(records.len(), 4);
            assert!(records.iter().all(|(_, record)| !record["name"].to_string().contains("web.")));
            assert!(job.is_unused().await.unwrap());
        })
        .unwrap();
    }
}

#[test]
fn limited_to_the_default_tunnel_it_releases_an_ingress_whose_class_is_gone() {
    harness::scenario::simulate(async {
        let world = served("").await;
        world.kubernetes.delete("IngressClass", None, "cloudflare-tunnel").unwrap();
        let job = Uninstall { coverage: Coverage::DefaultTunnel, ..uninstall(&world) };
        assert_eq!(job.carry_out().await.unwrap(), []);
        is_gone(&world);
    })
    .unwrap();
}

#[test]
fn a_finalizer_or_a_connector_alone_counts_as_use() {
    for keeps_finalizer in [true, false] {
        harness::scenario::simulate(async {
            let world = served("").await;
            if keeps_finalizer {
                world.kubernetes.delete("Deployment", Some(SECRET_NAMESPACE), connector::DEPLOYMENT).unwrap();
                world.kubernetes.delete("Secret", Some(SECRET_NAMESPACE), connector::SECRET).ok();
            } else {
                let release = json!({ "metadata": { "finalizers": null } });
                world.kubernetes.patch("Ingress", Some("default"), "web", release).unwrap();
            }
            assert!(!uninstall(&world).is_unused().await.unwrap());
        })
        .unwrap();
    }
}

#[test]
fn an_operator_that_serves_no_ingresses_deletes_the_tunnels_afterwards() {
    harness::scenario::simulate(async {
        let world = served_through_tunnels(DefaultTunnelFlags::None).await;
        assert_eq!(uninstall(&world).carry_out().await.unwrap(), []);
        for tunnel in ["one", "two"] {
            world.kubernetes.delete("Tunnel", Some("edge"), tunnel).unwrap();
        }
        let (client, cloudflare, config) = world.ways();
        let operator = Operator::start(client, cloudflare, Config { routing: None, ..config });
        tokio::time::sleep(Duration::from_secs(400)).await;
        drop(operator);
        assert_eq!(world.kubernetes.list("Tunnel").len(), 0);
    })
    .unwrap();
}

#[test]
fn a_paused_ingress_keeps_its_own_tunnel_and_no_other() {
    harness::scenario::simulate(async {
        let world = served_through_tunnels(DefaultTunnelFlags::None).await;
        let pause = json!({ "metadata": { "annotations": { kinds::names::PAUSED: "true" } } });
        world.kubernetes.patch("Ingress", Some("default"), "a", pause).unwrap();
        assert_eq!(uninstall(&world).carry_out().await.unwrap(), [route("a")]);
        assert_eq!(connectors(&world), ["one-cloudflared"; 3]);
        assert_eq!(noted(&world).iter().filter(|noted| noted.is_string()).count(), 1);
        assert_eq!(types(&world).len(), 2);
    })
    .unwrap();
}

#[test]
fn without_the_token_of_a_tunnel_nothing_is_done() {
    harness::scenario::simulate(async {
        let world = served_through_tunnels(DefaultTunnelFlags::Token).await;
        world
            .kubernetes
            .patch("Secret", Some(SECRET_NAMESPACE), SECRET_NAME, json!({ "data": null }))
            .unwrap();
        let said = uninstall(&world).carry_out().await.unwrap_err().to_string();
        assert!(said.contains("the uninstall was stopped"), "{said}");
        assert_eq!(types(&world).len(), 6);
    })
    .unwrap();
}

#[test]
fn where_nothing_says_which_tunnel_it_was_that_is_asked_for() {
    harness::scenario::simulate(async {
        let options =
            Options { ingress: Some(String::new()), flags: DefaultTunnelFlags::None, ..Options::default() };
        let world = World::new(options).unwrap();
        let Err(said) = uninstall(&world).look().await else { panic!("there is nothing to look through") };
        assert!(said.to_string().contains("--cloudflare-tunnel-name"), "{said}");
        assert!(uninstall(&world).is_unused().await.unwrap(), "so --allow-unused succeeds");
        let limited = Uninstall { coverage: Coverage::DefaultTunnel, ..uninstall(&world) };
        assert!(limited.check_coverage().unwrap_err().to_string().contains("--default-tunnel-only needs"));
    })
    .unwrap();
}

#[test]
fn the_connector_of_a_tunnel_that_no_flag_names_is_said_to_stay() {
    harness::scenario::simulate(async {
        let world = served_through_tunnels(DefaultTunnelFlags::Token).await;
        let mut job = uninstall(&world);
        job.config.routing.as_mut().unwrap().flags = None;
        let text = job.look().await.unwrap().described();
        assert!(text.contains(&format!("{} will be kept", connector::DEPLOYMENT)), "{text}");
    })
    .unwrap();
}

#[test]
fn a_misspelt_tunnel_does_nothing_and_one_that_was_deleted_is_cleaned_up_after() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let mut job = uninstall(&world);
        job.config.routing.as_mut().unwrap().flags.as_mut().unwrap().name.push('x');
        let refused = job.look().await.err().unwrap().to_string();
        assert!(refused.contains("--cloudflare-tunnel-name"), "{refused}");
        assert!(!job.is_unused().await.unwrap(), "so --allow-unused fails too");

        assert!(world.cloudflare.remove_tunnel(world.cloudflare.tunnels()[0]["id"].as_str().unwrap()));
        assert!(!uninstall(&world).look().await.unwrap().is_empty());
        assert_eq!(uninstall(&world).carry_out().await.unwrap(), []);
        is_gone(&world);
    })
    .unwrap();
}

#[test]
fn objects_of_one_kind_that_cannot_be_listed_are_not_taken_for_none() {
    harness::scenario::simulate(async {
        let world = served_through_tunnels(DefaultTunnelFlags::Token).await;
        let hidden = "tunnelconfigurations.kflare.dev";
        let client = crate::tests::denying(&world, |path| path.ends_with("/tunnelconfigurations"));
        let refused = Uninstall { client, ..uninstall(&world) }.look().await.err().unwrap().to_string();
        assert!(refused.contains(hidden), "{refused}");
    })
    .unwrap();
}

#[test]
fn a_zone_that_cannot_be_read_blocks_only_if_it_has_a_host() {
    harness::scenario::simulate(async {
        let world = served("").await;
        let forbid = |path: String, times| {
            world.cloudflare.faults().arm(
                Fault::Forbidden,
                Target { path: Some(path), ..Target::default() },
                0,
                times,
            );
        };
        forbid("dns_records".to_owned(), 1);
        let refused = uninstall(&world).look().await.err().unwrap().to_string();
        assert!(refused.contains("zone example.com"), "{refused}");
        let other = world.cloudflare.add_zone(ACCOUNT_ID, "example.org", Default::default());
        forbid(format!("{other}/dns_records"), u32::MAX);
        assert_eq!(uninstall(&world).carry_out().await.unwrap(), []);
        is_gone(&world);
    })
    .unwrap();
}

#[test]
fn an_uninstall_names_each_route_that_it_could_not_read() {
    harness::scenario::simulate(async {
        let (world, mut sweep) = (&served("").await, Sweep::default());
        // An uninstall does not depend on the version of the CRDs.
        sweep.skip("/apis/kflare.dev/v1alpha1");
        sweep.skip("/openapi/v3/apis/kflare.dev/v1alpha1");
        let look = async |job: Uninstall| anyhow::Ok(job.look().await?.described());
        sweep
            .cloudflare(world, "uninstall", FORBIDDEN, async |cloudflare| {
                look(Uninstall { cloudflare, ..uninstall(world) }).await
            })
            .await;
        sweep
            .kubernetes(world, "uninstall", async |client| {
                look(Uninstall { client, ..uninstall(world) }).await
            })
            .await;
        sweep.finish(50);
    })
    .unwrap();
}
