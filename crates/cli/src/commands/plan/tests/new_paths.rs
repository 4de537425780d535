//! Tests what the commands say of paths on another namespace's host, and of a restriction that is added to a served route.

use harness::world::Options;
use routing::types::HostOwnership;
use trace::State;

use super::audiences::view;
use super::clusters::{beside_serving_cluster, perform, with_options};
use super::visitors::Edit::Apply;
use super::visitors::{HOST, carry_out, ingress, plan_of, serve};
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::status::tests::{followed, read};

const CLASS: &str = "cloudflare-tunnel";

/// An Ingress of the namespace `test` with these paths on [`HOST`].
fn copy(paths: &[&str]) -> String {
    let backend = "backend: {service: {name: copy, port: {number: 80}}}";
    let paths =
        Vec::from_iter(paths.iter().map(|path| format!("{{path: {path}, pathType: Prefix, {backend}}}")));
    format!(
        "---\n{{apiVersion: v1, kind: Namespace, metadata: {{name: test}}}}\n\
         ---\n{{apiVersion: v1, kind: Service, metadata: {{name: copy, namespace: test}}, spec: {{clusterIP: 10.0.0.77, ports: [{{port: 80}}]}}}}\n\
         ---\n{{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {{name: copy, namespace: test}},\n  \
         spec: {{ingressClassName: {CLASS}, rules: [{{host: {HOST}, http: {{paths: [{}]}}}}]}}}}\n",
        paths.join(", ")
    )
}

/// Whether `kflare status` shows that a path reaches the namespace `test`.
async fn reaches_copy(world: &World, path: &str) -> bool {
    let host = followed(&read(world, world.ways().0).await, HOST, Some(path));
    assert!(host.down.is_empty(), "{host:?}");
    format!("{host:?}").contains("test/copy:80")
}

#[test]
fn a_plan_predicts_the_refusal_of_a_new_path() {
    beside_serving_cluster("", async |world| {
        serve(world, &ingress(CLASS, "web", "")).await;
        let edit = Apply(copy(&["/api"]));
        let said = text::render(&plan_of(world, &edit).await, Style::default());
        assert!(said.contains("HostNotAllowed") && !said.contains("copy.test.svc"), "{said}");
        carry_out(world, &edit).await;
        assert!(!reaches_copy(world, "/api").await);
        assert!(!checked(world).await.1.contains("annotate --overwrite"));
    });
}

#[test]
fn a_path_from_before_the_upgrade_stays_and_check_prints_its_annotation() {
    with_options("hosts=shared", "", async |runner| {
        serve(&mut runner.world, &ingress(CLASS, "web", "")).await;
        perform(runner, "advance 2s").await;
        serve(&mut runner.world, &copy(&["/api"])).await;
        let world = &mut runner.world;
        world.crash();
        world.set_host_ownership(Options::default().hosts);
        assert_eq!(world.options().hosts, HostOwnership::Routes);
        world.start();
        carry_out(world, &Apply(copy(&["/api"]))).await;
        assert!(reaches_copy(world, "/api").await);
        assert_eq!(followed(&read(world, world.ways().0).await, HOST, None).state, State::Ok);
        let (failures, said) = checked(world).await;
        let command =
            "kubectl -n default annotate --overwrite ingress shop kflare.dev/allowed-namespaces=test";
        assert!(failures == 0 && said.contains(command), "{said}");

        let edit = Apply(copy(&["/api", "/admin"]));
        let said = text::render(&plan_of(world, &edit).await, Style::default());
        assert!(
            said.contains(r#"path "/admin" of host"#) && !said.contains(r#"path "/api" of host"#),
            "{said}"
        );
        carry_out(world, &edit).await;
        assert!(reaches_copy(world, "/api").await && !reaches_copy(world, "/admin").await);

        carry_out(world, &Apply(ingress(CLASS, "web", "kflare.dev/allowed-namespaces: test"))).await;
        assert!(reaches_copy(world, "/admin").await);
        assert!(!checked(world).await.1.contains("annotate --overwrite"));
    });
}

#[test]
fn a_plan_predicts_that_an_added_restriction_closes_its_host() {
    beside_serving_cluster("", async |world| {
        serve(world, &ingress(CLASS, "web", "")).await;
        let edit =
            Apply(ingress(CLASS, "web", "nginx.ingress.kubernetes.io/auth-url: 'https://sso.example.com'"));
        let said = view(&plan_of(world, &edit).await);
        assert!(said.contains("shop.example.com goes down"), "{said}");
        // The operator has listed the Ingress again before the edit.
        world.settle().await;
        carry_out(world, &edit).await;
        let host = followed(&read(world, world.ways().0).await, HOST, None);
        assert!(host.cause().unwrap().contains("cannot enforce annotation"), "{host:?}");
    });
}

#[test]
fn the_holder_of_a_host_is_known_after_it_has_renamed_its_route() {
    with_options("hosts=namespace", "", async |runner| {
        serve(&mut runner.world, &ingress(CLASS, "web", "")).await;
        perform(runner, "advance 2s").await;
        carry_out(&mut runner.world, &Apply(copy(&["/"]))).await;
        let renamed = |service: &str| ingress(CLASS, service, "").replace("name: shop,", "name: store,");
        carry_out(&mut runner.world, &Apply(renamed("web"))).await;
        perform(runner, "delete ingress/shop\nadvance 2m").await;
        let world = &mut runner.world;
        assert!(!reaches_copy(world, "/").await);
        let findings = plan_of(world, &Apply(renamed("typo"))).await;
        let effects = Vec::from_iter(findings.visitors.view.changes.iter().map(|change| change.effect));
        assert_eq!(effects, [trace::Effect::Down]);
    });
}
