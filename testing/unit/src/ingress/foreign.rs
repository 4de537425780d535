//! Tests the warnings for annotations that kflare does not implement, and that a canary displaces nothing.

use expect_test::expect;
use routing::source::ingress::INGRESS;
use routing::types::Notice;

use super::harness::{World, check};

#[test]
fn an_unknown_annotation_gets_the_nearest_known_one() {
    check(
        "ingresses: [{name: apps/web, annotations: {ssl-verify: 'true', own/pasued: 'true', own/backend-protocl: https,
  kflare.de/dns-tags: 'a:b', own/allowed-namespaces: team, example.com/paused: 'true'}}]",
        &expect![[r#"
            *  -> http_status:404 (last)
            apps/web Warning UnknownAnnotation: annotation cloudflare-tunnel-ingress-controller.strrl.dev/ssl-verify is unknown and has no effect (did you mean kflare.dev/proxy-ssl-verify?)
            apps/web Warning UnknownAnnotation: annotation kflare.de/dns-tags is unknown and has no effect (did you mean kflare.dev/dns-tags?)
            apps/web Warning UnknownAnnotation: annotation kflare.dev/backend-protocl is unknown and has no effect (did you mean kflare.dev/backend-protocol?)
            apps/web Warning UnknownAnnotation: annotation kflare.dev/pasued is unknown and has no effect (did you mean kflare.dev/paused?)
        "#]],
    );
}

#[test]
fn both_forms_of_every_annotation_of_strrl_have_the_same_effect() {
    for key in kinds::names::ingress::STRRL_ANNOTATIONS {
        let name = key.rsplit('/').next().unwrap();
        let options = |annotations: &str| {
            let yaml = format!("ingresses: [{{name: apps/web, annotations: {{{annotations}}}}}]");
            World::read(&yaml).exposed()[0].options.clone()
        };
        let https = if name == "backend-protocol" { "" } else { "backend-protocol: https," };
        let mut has_effect = false;
        for value in ["true", "false", "on", "https", "30s", "7"] {
            let (old, new) = (format!("{name}: '{value}'"), format!("own/{name}: '{value}'"));
            let expected = options(&format!("{https} {old}"));
            assert_eq!(options(&format!("{https} {new}")), expected, "{new}");
            assert_eq!(options(&format!("{https} {old}, {new}")), expected, "{new}");
            assert_eq!(options(&format!("{https} {name}: other, {new}")), None, "{new}");
            has_effect |= expected.is_some() && expected != options(https);
        }
        assert!(has_effect, "{name}");
    }
}

#[test]
fn an_invalid_annotation_is_named_as_it_was_written() {
    check(
        "ingresses:
- {name: apps/old, annotations: {http2-origin: 'true'}}
- {name: apps/new, annotations: {own/tls-timeout: soon}}
- {name: apps/mixed, annotations: {proxy-ssl-verify: 'on', own/no-tls-verify: 'false'}}
- {name: apps/both, annotations: {tls-timeout: 1s, own/tls-timeout: 2s}}",
        &expect![[r#"
            *  -> http_status:404 (last)
            apps/old Warning TransformFailed: annotation cloudflare-tunnel-ingress-controller.strrl.dev/http2-origin "true" requires annotation kflare.dev/backend-protocol "https"; the existing tunnel rules are kept
            apps/new Warning TransformFailed: invalid value "soon" for annotation kflare.dev/tls-timeout, expect a Go duration string, such as "30s"; the existing tunnel rules are kept
            apps/mixed Warning TransformFailed: annotations cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify and kflare.dev/no-tls-verify are mutually exclusive, remove one; the existing tunnel rules are kept
            apps/both Warning TransformFailed: annotations cloudflare-tunnel-ingress-controller.strrl.dev/tls-timeout and kflare.dev/tls-timeout are the same setting, but have different values; keep only kflare.dev/tls-timeout, with the value that you want; the existing tunnel rules are kept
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
            apps/nginx Warning AnnotationNotEnforced: not enforced: authentication, IP address restrictions, configuration snippets, session affinity; publish the IngressClass of the controller that implements them, or remove them if you can do without: nginx.ingress.kubernetes.io/auth-url, nginx.ingress.kubernetes.io/whitelist-source-range, nginx.ingress.kubernetes.io/server-snippet, ingress.kubernetes.io/affinity
            apps/traefik Warning AnnotationNotEnforced: not enforced: entry point restrictions, middleware; publish the IngressClass of the controller that implements them, or remove them if you can do without: traefik.ingress.kubernetes.io/router.entrypoints, traefik.ingress.kubernetes.io/router.middlewares
            apps/haproxy Warning AnnotationNotEnforced: not enforced: IP address restrictions, rewrites; publish the IngressClass of the controller that implements them, or remove them if you can do without: haproxy.org/allow-list, haproxy.org/path-rewrite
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
            apps/canary Warning AnnotationNotEnforced: not enforced: traffic splitting; publish the IngressClass of the controller that implements them, or remove them if you can do without: nginx.ingress.kubernetes.io/canary, nginx.ingress.kubernetes.io/canary-weight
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
            apps/canary Warning AnnotationNotEnforced: not enforced: traffic splitting; publish the IngressClass of the controller that implements them, or remove them if you can do without: nginx.ingress.kubernetes.io/canary
            apps/canary Warning PathConflict: this canary Ingress gets no requests for host "a.example.com" because a tunnel cannot split traffic; Ingress apps/stable serves that host
        "#]],
    );
}

#[test]
fn an_annotation_that_asks_for_more_than_cloudflare_allows_gets_the_limit() {
    check(
        "ingresses:
- {name: apps/above, annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 50000m, nginx.ingress.kubernetes.io/proxy-read-timeout: '600'}}
- {name: apps/unlimited, annotations: {nginx.ingress.kubernetes.io/proxy-body-size: '0'}}
- {name: apps/within, annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 100M, nginx.ingress.kubernetes.io/proxy-read-timeout: 2m}}",
        &expect![[r#"
            *  -> http_status:404 (last)
            apps/above Warning AnnotationNotEnforced: not enforced: the upload size (Cloudflare refuses more than 100 MB on Free and Pro), the response timeout (Cloudflare gives up after 125 s, with error 524); remove these annotations if the limits are enough: nginx.ingress.kubernetes.io/proxy-body-size, nginx.ingress.kubernetes.io/proxy-read-timeout
            apps/unlimited Warning AnnotationNotEnforced: not enforced: the upload size (Cloudflare refuses more than 100 MB on Free and Pro); remove these annotations if the limits are enough: nginx.ingress.kubernetes.io/proxy-body-size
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
        ("nginx.ingress.kubernetes.io/proxy-body-size", true),
        ("nginx.ingress.kubernetes.io/proxy-buffer-size", false),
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
