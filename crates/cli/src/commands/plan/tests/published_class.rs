//! Tests what the plan, its gate, `status` and `check` say about the Ingresses of another controller.

use std::time::Duration;

use model::finding::Entry;
use trace::{Effect, State};

use super::super::gate::FailOn::{self, Down, NewPublic, Public};
use super::clusters::{perform, with_options};
use super::gate::failures;
use super::visitors::Edit::{Apply, Delete};
use super::visitors::{HOST, carry_out, ingress, object, plan_of, serve};
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::status::tests::{followed, read};

pub(crate) const PUBLIC: &str = "kflare.dev/public: 'true'";
const LOGIN: &str = "kflare.dev/login: me@example.com";

/// The Ingress for `/` of the host.
pub(crate) fn shop(annotations: &str) -> String {
    ingress("traefik", "web", annotations)
}

fn admin(annotations: &str) -> String {
    ingress("traefik", "admin", annotations)
        .replace("name: shop,", "name: admin,")
        .replace("path: /,", "path: /admin,")
}

pub(super) fn list(host: &str) -> String {
    let metadata = "list, namespace: proxy, annotations: {kflare.dev/adoption-policy: adopt, kflare.dev/backend-protocol: https}";
    let backend = "{service: {name: traefik, port: {number: 443}}}";
    let spec = format!("ingressClassName: tunnel, defaultBackend: {backend}, rules: [{{host: {host}}}]");
    object("networking.k8s.io/v1", "Ingress", metadata, &spec)
}

pub(crate) fn published(service: &str) -> String {
    let annotations =
        format!("kflare.dev/publish-through: tunnel, kflare.dev/origin-service: proxy/{service}");
    let metadata = format!("traefik, annotations: {{{annotations}}}");
    object("networking.k8s.io/v1", "IngressClass", &metadata, "controller: traefik.io/ingress-controller")
}

pub(crate) fn behind_traefik(manifests: &str, test: impl AsyncFnOnce(&mut World)) {
    with_options("", "apply ../ingress_controller/base.yaml", async |runner| {
        perform(runner, "cf create record lan.example.com A content=198.41.0.4").await;
        serve(&mut runner.world, manifests).await;
        Box::pin(test(&mut runner.world)).await;
    });
}

fn failing(findings: &Findings) -> Vec<FailOn> {
    let all = [Down, Public, NewPublic].into_iter();
    all.filter(|effect| !failures(findings, &[*effect], "").is_empty()).collect()
}

fn effects(findings: &Findings) -> Vec<Effect> {
    findings.visitors.view.changes.iter().map(|change| change.effect).collect()
}

/// The state of the host, who may enter at a path, and whether the host is down.
async fn status(world: &World, path: &str) -> (State, Entry, bool) {
    let snapshot = read(world, world.ways().0).await;
    let host = followed(&snapshot, HOST, None);
    (host.state, followed(&snapshot, HOST, Some(path)).paths[0].entry, !host.down.is_empty())
}

async fn assert_check(world: &World, failure: Option<&str>) {
    let (count, text) = checked(world).await;
    let mut failed = text.lines().filter(|line| line.starts_with("FAIL"));
    assert!(failure.map_or(count == 0, |part| failed.any(|line| line.contains(part))), "{failure:?}: {text}");
}

#[test]
fn the_gate_judges_each_ingress_of_a_published_class() {
    behind_traefik(&(published("traefik") + &shop("") + &admin("")), async |world| {
        for (edit, effect, gate) in [
            (Apply(shop(LOGIN)), Effect::New, &[][..]),
            (Apply(shop(PUBLIC)), Effect::Public, &[Public]),
            (Apply(admin(PUBLIC)), Effect::NewPublic, &[NewPublic]),
            (Apply(admin("")), Effect::Withdrawn, &[]),
            (Apply(shop("")), Effect::Withdrawn, &[]),
            (Apply(shop(LOGIN)), Effect::New, &[]),
            (Apply(shop("")), Effect::Withdrawn, &[]),
            (Apply(shop(PUBLIC)), Effect::NewPublic, &[NewPublic]),
            (Delete(shop("")), Effect::Withdrawn, &[]),
            (Apply(shop(PUBLIC)), Effect::NewPublic, &[NewPublic]),
        ] {
            let findings = plan_of(world, &edit).await;
            let text = text::render(&findings, Style::default());
            assert_eq!((&effects(&findings)[..], &failing(&findings)[..]), (&[effect][..], gate), "{text}");
            assert!(!findings.is_blocked(), "{text}");
            carry_out(world, &edit).await;
        }
        assert_eq!(status(world, "/").await, (State::Ok, Entry::Public, false));
        assert_eq!(status(world, "/admin").await, (State::Ok, Entry::Nobody, false));
        assert_check(world, None).await;
    });
}

#[test]
fn the_plan_sees_the_withdrawal_of_the_only_host() {
    behind_traefik(&(published("traefik") + &shop(PUBLIC)), async |world| {
        world.kubernetes.delete("Ingress", Some("default"), "web").unwrap();
        world.advance(Duration::from_mins(5)).await;
        for edit in [Apply(shop("")), Delete(shop("")), Delete(published("traefik"))] {
            let findings = plan_of(world, &edit).await;
            let text = text::render(&findings, Style::default());
            assert!(matches!(effects(&findings)[..], [Effect::Withdrawn | Effect::Down]), "{text}");
        }
    });
}

#[test]
fn a_move_to_a_published_class_changes_nothing_for_visitors() {
    let own = ingress("tunnel", "web", PUBLIC);
    for (before, edit) in [(own, shop(PUBLIC)), (shop(PUBLIC) + &list(HOST), list("other.example.com"))] {
        behind_traefik(&(published("traefik") + &before), async |world| {
            let findings = plan_of(world, &Apply(edit)).await;
            let changes = &findings.visitors.view.changes;
            assert!(changes.iter().all(|change| change.host != HOST), "{changes:?}");
        });
    }
}

#[test]
fn a_login_behind_a_list_fails_the_plan_and_the_check() {
    behind_traefik(&(shop("") + &list(HOST)), async |world| {
        let edit = Apply(admin(LOGIN));
        let findings = plan_of(world, &edit).await;
        assert!(findings.is_blocked(), "{}", text::render(&findings, Style::default()));
        carry_out(world, &edit).await;
        assert_eq!(status(world, "/admin").await, (State::Warning, Entry::Nobody, false));
        assert_check(world, Some("shop.example.com/admin return 503")).await;

        let edit = Apply(shop(LOGIN));
        assert_eq!(failing(&plan_of(world, &edit).await), [Down]);
        carry_out(world, &edit).await;
        assert_eq!(status(world, "/").await, (State::Broken, Entry::Nobody, true));
    });
}

#[test]
fn a_login_that_nothing_publishes_fails_the_plan_and_the_check() {
    behind_traefik(&shop(""), async |world| {
        assert_check(world, None).await;
        let edit = Apply(shop(LOGIN));
        let findings = plan_of(world, &edit).await;
        assert!(findings.is_blocked(), "{}", text::render(&findings, Style::default()));
        carry_out(world, &edit).await;
        assert_check(world, Some("publish IngressClass traefik")).await;
    });
}

#[test]
fn a_mistake_on_a_class_fails_the_check_before_any_ingress_asks() {
    behind_traefik(&published("typo"), async |world| {
        assert_check(world, Some("Service proxy/typo does not exist")).await;
    });
}

#[test]
fn a_mistake_on_a_class_takes_no_host_down_and_its_correction_passes_the_gate() {
    for mistake in [published("typo"), published("traefik").replace("through: tunnel", "through: tunel")] {
        behind_traefik(&(published("traefik") + &shop(LOGIN)), async |world| {
            let edit = Apply(mistake);
            let findings = plan_of(world, &edit).await;
            assert_eq!(effects(&findings), [], "{}", text::render(&findings, Style::default()));
            carry_out(world, &edit).await;
            let (state, _, is_down) = status(world, "/").await;
            assert_eq!((state, is_down), (State::Warning, false));

            let findings = plan_of(world, &Apply(published("traefik"))).await;
            assert_eq!(failing(&findings), [], "{}", text::render(&findings, Style::default()));
        });
    }
}

#[test]
fn a_paused_ingress_that_asks_for_a_login_may_still_be_public() {
    for class in ["traefik", "tunnel"] {
        behind_traefik(&(published("traefik") + &ingress(class, "web", PUBLIC)), async |world| {
            let paused = format!("{LOGIN}, kflare.dev/paused: 'true'");
            carry_out(world, &Apply(ingress(class, "web", &paused))).await;
            let host = followed(&read(world, world.ways().0).await, HOST, None);
            assert!(format!("{host:?}").contains("may still be public"), "{host:#?}");
        });
    }
}

#[test]
fn listing_the_host_of_another_controller_is_new_and_public() {
    let restricted = shop("nginx.ingress.kubernetes.io/whitelist-source-range: 10.0.0.0/8");
    behind_traefik(&restricted.replace(HOST, "lan.example.com"), async |world| {
        assert_eq!(failing(&plan_of(world, &Apply(list("lan.example.com"))).await), [NewPublic]);
    });
}

#[test]
fn a_host_that_is_closed_for_its_restriction_is_not_called_public() {
    let restricted =
        ingress("tunnel", "web", "nginx.ingress.kubernetes.io/auth-url: 'https://sso.example.com/'");
    behind_traefik(&restricted, async |world| {
        assert_eq!(status(world, "/").await, (State::Broken, Entry::Nobody, true));
    });
}
