//! Tests the warnings for annotations that kflare does not implement, and that a canary displaces nothing.

use expect_test::expect;

use super::harness::{World, check};
use crate::routing::Notice;
use crate::routing::source::ingress::INGRESS;

#[test]
fn an_unknown_annotation_gets_the_nearest_known_one() {
    check(
        "ingresses: [{name: apps/web, annotations: {ssl-verify: 'true', own/pasued: 'true', own/backend-protocol: https,
  kflare.de/dns-tags: 'a:b', own/allowed-namespaces: team, example.com/paused: 'true'}}]",
        &expect![[r#"
            *  -> http_status:404 (last)
            apps/web Warning UnknownAnnotation: annotation cloudflare-tunnel-ingress-controller.strrl.dev/ssl-verify is unknown and has no effect (did you mean cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify?)
            apps/web Warning UnknownAnnotation: annotation kflare.de/dns-tags is unknown and has no effect (did you mean kflare.dev/dns-tags?)
            apps/web Warning UnknownAnnotation: annotation kflare.dev/backend-protocol is unknown and has no effect (did you mean cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol?)
            apps/web Warning UnknownAnnotation: annotation kflare.dev/pasued is unknown and has no effect (did you mean kflare.dev/paused?)
        "#]],
    );
}

#[test]
fn restrictions_of_other_controllers_get_one_warning() {
    check(
        "ingresses:
- {name: apps/nginx, annotations: {nginx/auth-url: 'https://auth', nginx/whitelist-source-range: 10.0.0.0/8,
    ingress.kubernetes.io/affinity: cookie, nginx/server-snippet: deny all, nginx/proxy-body-size: 8m}}
- {name: apps/argo, annotations: {nginx/backend-protocol: HTTPS, nginx/force-ssl-redirect: 'true'}}
- {name: apps/traefik, annotations: {traefik.ingress.kubernetes.io/router.middlewares: auth@kubernetescrd,
    traefik.ingress.kubernetes.io/router.entrypoints: internal}}
- {name: apps/haproxy, annotations: {haproxy.org/allow-list: 10.0.0.0/8, haproxy.org/path-rewrite: /}}",
        &expect![[r#"
            *  -> http_status:404 (last)
            apps/nginx Warning AnnotationNotEnforced: not enforced: authentication, IP address restrictions, configuration snippets, session affinity; requests reach the Service directly, so route the tunnel to the ingress controller that implements these annotations, or remove them: nginx.ingress.kubernetes.io/auth-url, nginx.ingress.kubernetes.io/whitelist-source-range, nginx.ingress.kubernetes.io/server-snippet, ingress.kubernetes.io/affinity
            apps/argo Warning AnnotationNotEnforced: not enforced: the backend protocol (set cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol to "https", and http2-origin for gRPC), the redirect to HTTPS (turn on Always Use HTTPS for the zone); requests reach the Service directly, so route the tunnel to the ingress controller that implements these annotations, or remove them: nginx.ingress.kubernetes.io/backend-protocol, nginx.ingress.kubernetes.io/force-ssl-redirect
            apps/traefik Warning AnnotationNotEnforced: not enforced: entry point restrictions, middleware; requests reach the Service directly, so route the tunnel to the ingress controller that implements these annotations, or remove them: traefik.ingress.kubernetes.io/router.entrypoints, traefik.ingress.kubernetes.io/router.middlewares
            apps/haproxy Warning AnnotationNotEnforced: not enforced: IP address restrictions, rewrites; requests reach the Service directly, so route the tunnel to the ingress controller that implements these annotations, or remove them: haproxy.org/allow-list, haproxy.org/path-rewrite
        "#]],
    );
}

#[test]
fn annotations_that_tune_or_are_already_satisfied_get_no_warning() {
    let world = World::read(
        "ingresses:
- {name: apps/tuned, annotations: {nginx/proxy-body-size: 8m, nginx/proxy-read-timeout: '60', nginx/ssl-redirect: 'false',
    nginx/backend-protocol: HTTP, nginx/canary: 'false', nginx/canary-weight: '5', haproxy.org/timeout-server: 5s,
    traefik.ingress.kubernetes.io/router.entrypoints: websecure, traefik.ingress.kubernetes.io/router.tls: 'true'}}
- {name: apps/https, annotations: {nginx/backend-protocol: HTTPS, backend-protocol: https}}",
    );
    let notices: Vec<Notice> = world.exposed().iter().flat_map(|one| one.notices.clone()).collect();
    assert_eq!(notices, []);
}

#[test]
fn an_older_canary_takes_no_path_of_the_stable_ingresss_host() {
    check(
        "ingresses:
- {name: apps/canary, annotations: {nginx/canary: 'true', nginx/canary-weight: '10'}, rules: [
    {host: a.example.com, paths: [Prefix / web-b:80, Prefix /api web-b:80]}, {host: b.example.com, paths: [Prefix / web-b:80]}]}
- {name: apps/stable, age: 1, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}",
        &expect![[r#"
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/stable)
            b.example.com / -> http://web-b.apps.svc.cluster.local:80 (apps/canary)
            *  -> http_status:404 (last)
            apps/canary Warning AnnotationNotEnforced: not enforced: traffic splitting; requests reach the Service directly, so route the tunnel to the ingress controller that implements these annotations, or remove them: nginx.ingress.kubernetes.io/canary, nginx.ingress.kubernetes.io/canary-weight
            apps/canary Warning PathConflict: this canary Ingress gets no requests for host "a.example.com" because a tunnel cannot split traffic; Ingress apps/stable serves that host
        "#]],
    );
}

#[test]
fn an_older_canary_does_not_displace_a_paused_stable_ingress() {
    check(
        "live: [{hostname: a.example.com, path: /, service: 'http://web-a.apps.svc.cluster.local:80'}, {service: 'http_status:404'}]
ingresses:
- {name: apps/canary, annotations: {nginx/canary: 'true'}, rules: [{host: a.example.com, paths: [Prefix / web-b:80]}]}
- {name: apps/stable, age: 1, annotations: {own/paused: 'true'}, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}",
        &expect![[r#"
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (kept for apps/stable)
            *  -> http_status:404 (last)
            apps/canary Warning AnnotationNotEnforced: not enforced: traffic splitting; requests reach the Service directly, so route the tunnel to the ingress controller that implements these annotations, or remove them: nginx.ingress.kubernetes.io/canary
            apps/canary Warning PathConflict: this canary Ingress gets no requests for host "a.example.com" because a tunnel cannot split traffic; Ingress apps/stable serves that host
        "#]],
    );
}

#[test]
fn only_annotations_with_an_effect_are_relevant() {
    for (key, is_relevant) in [
        ("kubernetes.io/ingress.class", true),
        ("kflare.dev/anything", true),
        ("cloudflare-tunnel-ingress-controller.strrl.dev/ssl-verify", true),
        ("nginx.ingress.kubernetes.io/use-regex", true),
        ("nginx.ingress.kubernetes.io/rewrite-target", true),
        ("nginx.ingress.kubernetes.io/canary", true),
        ("nginx.ingress.kubernetes.io/proxy-body-size", false),
        ("kubectl.kubernetes.io/last-applied-configuration", false),
        ("note", false),
    ] {
        assert_eq!(is_relevant_annotation(key), is_relevant, "{key}");
    }
}

fn is_relevant_annotation(key: &str) -> bool {
    let mut ingress = kinds::Resource::default();
    ingress.metadata.annotations.insert(key.to_owned(), String::new());
    (INGRESS.prune)(&mut ingress);
    !ingress.metadata.annotations.is_empty()
}
