//! Tests the tunnel rules and notices that different Ingress paths and backends produce.

use expect_test::expect;

use super::harness::check;

#[test]
fn a_final_slash_counts_for_exact_alone() {
    check(
        "ingresses: [{name: apps/web, rules: [{host: app.example.com, paths:
          [Prefix /foo/ web-a:80, Exact /bar/ web-b:80]}]}]",
        &expect![[r#"
            app.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            app.example.com ^/bar/$ -> http://web-b.apps.svc.cluster.local:80 (apps/web)
            app.example.com ^/foo(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            *  -> http_status:404 (last)
        "#]],
    );
}

#[test]
fn characters_with_a_meaning_are_escaped_and_no_other_host_suffers() {
    check(
        "ingresses:
         - {name: apps/web, rules: [
             {host: app.example.com, paths: ['Prefix /files[v1 web-a:80', Prefix /v1.0 web-a:80, Prefix /a+b web-a:80]},
             {host: other.example.com, paths: [Prefix / web-b:80]}]}
         - {name: apps/own, rules: [{host: own.example.com, paths: [
             'ImplementationSpecific /(unclosed web-a:80', 'ImplementationSpecific /v[0-9]+/.* web-a:80',
             ImplementationSpecific - web-b:80]}]}",
        &expect![[r#"
            app.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            app.example.com ^/files\[v1(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            app.example.com ^/v1\.0(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            app.example.com ^/a\+b(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            other.example.com / -> http://web-b.apps.svc.cluster.local:80 (apps/web)
            own.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            own.example.com ^/v[0-9]+/.* -> http://web-a.apps.svc.cluster.local:80 (apps/own)
            own.example.com ^/.+ -> http_status:503 (apps/own)
            own.example.com  -> http://web-b.apps.svc.cluster.local:80 (apps/own)
            *  -> http_status:404 (last)
            apps/web Warning PathNoted: path "/files[v1" of host "app.example.com" looks like a regular expression but is matched literally; for a regular expression, use pathType ImplementationSpecific
            apps/own Warning PathRefused: path "/(unclosed" of host "own.example.com" is skipped: it is not a valid regular expression for cloudflared: a `(` is not closed; add the `)`, or write `\(`; until it is corrected, requests below "/" return 503 unless a longer path matches
        "#]],
    );
}

#[test]
fn a_star_for_every_path_is_a_slash() {
    check(
        "ingresses: [{name: apps/web, rules: [
           {host: app.example.com, paths: [Prefix /* web-a:80]},
           {host: own.example.com, paths: [ImplementationSpecific /* web-a:80]},
           {host: deep.example.com, paths: [Prefix /deep/* web-a:80]}]}]",
        &expect![[r#"
            app.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            deep.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            deep.example.com ^/deep(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            own.example.com /* -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            *  -> http_status:404 (last)
            apps/web Normal PathNoted: path "/*" of host "app.example.com" is treated as a prefix without the final "*"
            apps/web Normal PathNoted: path "/deep/*" of host "deep.example.com" is treated as a prefix without the final "*"
        "#]],
    );
}

#[test]
fn a_manifest_of_a_live_cluster_serves_all_paths() {
    check(
        "services: {console-system/console: [80]}
ingresses: [{name: console-system/dashboard-via-tunnel, rules: [
  {host: console.example.com, paths: [Prefix /* console:80]}]}]",
        &expect![[r#"
            console.example.com / -> http://console.console-system.svc.cluster.local:80 (console-system/dashboard-via-tunnel)
            *  -> http_status:404 (last)
            console-system/dashboard-via-tunnel Normal PathNoted: path "/*" of host "console.example.com" is treated as a prefix without the final "*"
        "#]],
    );
}

#[test]
fn a_tls_section_for_another_host_makes_no_rule() {
    check(
        "services: {kubernetes-dashboard/dashboard-proxy: [443]}
ingresses: [{name: kubernetes-dashboard/dashboard, tls: true, rules: [
  {host: dashboard.example.com, paths: [Prefix / dashboard-proxy:443]}]}]",
        &expect![[r#"
            dashboard.example.com / -> http://dashboard-proxy.kubernetes-dashboard.svc.cluster.local:443 (kubernetes-dashboard/dashboard)
            *  -> http_status:404 (last)
            kubernetes-dashboard/dashboard Warning PlainHTTP: port 443 of Service "dashboard-proxy" is accessed over plain HTTP; set annotation kflare.dev/backend-protocol to "https" if it expects TLS, or else to "http"
        "#]],
    );
}

#[test]
fn a_missing_service_is_its_own_paths_alone() {
    check(
        "services: {apps/missing: missing, apps/headless: {clusterIP: None, ports: [{port: 80}]}}
ingresses:
- {name: apps/web, rules: [{host: app.example.com, paths:
    [Prefix / web-a:80, Prefix /new missing:80, Prefix /headless headless:80, Prefix /bucket Bucket]}]}
- {name: apps/other, rules: [{host: other.example.com, paths: [Prefix / missing:80]}]}",
        &expect![[r#"
            app.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            app.example.com ^/headless(/|$) -> http://headless.apps.svc.cluster.local:80 (apps/web)
            app.example.com ^/bucket(/|$) -> http_status:503 (apps/web)
            app.example.com ^/new(/|$) -> http_status:503 (apps/web)
            app.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            other.example.com / -> http_status:503 (apps/other)
            *  -> http_status:404 (last)
            apps/web Warning BackendUnavailable: path "/new" of host "app.example.com" returns 503: Service apps/missing does not exist
            apps/web Warning BackendUnavailable: path "/bucket" of host "app.example.com" returns 503: the backend is not a Service
            apps/other Warning BackendUnavailable: path "/" of host "other.example.com" returns 503: Service apps/missing does not exist
        "#]],
    );
}

#[test]
fn ports_are_the_services_own() {
    check(
        "services: {apps/forge: [{name: ssh, port: 22, targetPort: 2222}]}
ingresses: [{name: apps/forge, annotations: {backend-protocol: ssh}, rules: [
  {host: a.example.com, paths: [Prefix / forge:ssh]},
  {host: b.example.com, paths: [Prefix / forge:2222]},
  {host: c.example.com, paths: [Prefix / forge:nope]}]}]",
        &expect![[r#"
            a.example.com  -> ssh://forge.apps.svc.cluster.local:22 (apps/forge)
            b.example.com  -> http_status:503 (apps/forge)
            c.example.com  -> http_status:503 (apps/forge)
            *  -> http_status:404 (last)
            apps/forge Warning BackendUnavailable: path "/" of host "b.example.com" returns 503: Service apps/forge has no port 2222
            apps/forge Warning BackendUnavailable: path "/" of host "c.example.com" returns 503: Service apps/forge has no port named "nope"
        "#]],
    );
}

#[test]
fn an_external_name_is_dialled_by_itself() {
    check(
        "services:
  apps/vault: {type: ExternalName, externalName: vault.internal.example.net.}
  apps/odd: {type: ExternalName, externalName: 'http://x/'}
ingresses: [{name: apps/vault, annotations: {backend-protocol: https}, rules: [
  {host: vault.example.com, paths: [Prefix / vault:443, Prefix /named vault:https, Prefix /odd odd:80]}]}]",
        &expect![[r#"
            vault.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            vault.example.com ^/named(/|$) -> http_status:503 (apps/vault)
            vault.example.com ^/odd(/|$) -> http_status:503 (apps/vault)
            vault.example.com / -> https://vault.internal.example.net:443 {"noTLSVerify":true} (apps/vault)
            *  -> http_status:404 (last)
            apps/vault Warning BackendUnavailable: path "/named" of host "vault.example.com" returns 503: Service apps/vault has no port named "https"
            apps/vault Warning BackendUnavailable: path "/odd" of host "vault.example.com" returns 503: Service apps/odd does not resolve to a valid DNS name
        "#]],
    );
}

#[test]
fn plain_http_to_a_port_of_tls_is_told() {
    check(
        "services: {kubernetes-dashboard/proxy: [443, {name: https, port: 8443}]}
ingresses: [{name: kubernetes-dashboard/dashboard, tls: true, rules: [
  {host: dashboard.example.com, paths: [Prefix / proxy:443, Prefix /named proxy:https]}]}]",
        &expect![[r#"
            dashboard.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            dashboard.example.com ^/named(/|$) -> http://proxy.kubernetes-dashboard.svc.cluster.local:8443 (kubernetes-dashboard/dashboard)
            dashboard.example.com / -> http://proxy.kubernetes-dashboard.svc.cluster.local:443 (kubernetes-dashboard/dashboard)
            *  -> http_status:404 (last)
            kubernetes-dashboard/dashboard Warning PlainHTTP: port 443 of Service "proxy" is accessed over plain HTTP; set annotation kflare.dev/backend-protocol to "https" if it expects TLS, or else to "http"
            kubernetes-dashboard/dashboard Warning PlainHTTP: port 8443 of Service "proxy" is accessed over plain HTTP; set annotation kflare.dev/backend-protocol to "https" if it expects TLS, or else to "http"
        "#]],
    );
}

#[test]
fn an_h2c_port_and_a_host_header_that_is_a_url_get_a_warning_and_their_rules() {
    check(
        "services: {apps/grpc: {ports: [{port: 80, appProtocol: kubernetes.io/h2c}]}}
ingresses:
- {name: apps/grpc, rules: [{host: grpc.example.com, paths: [Prefix / grpc:80]}]}
- {name: apps/url, annotations: {kflare.dev/http-host-header: 'http://inner.local/'}, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}
- {name: apps/port, annotations: {kflare.dev/http-host-header: '[::1]:8080'}, rules: [{host: b.example.com, paths: [Prefix / web-a:80]}]}",
        &expect![[r#"
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 {"httpHostHeader":"http://inner.local/"} (apps/url)
            b.example.com / -> http://web-a.apps.svc.cluster.local:80 {"httpHostHeader":"[::1]:8080"} (apps/port)
            grpc.example.com / -> http://grpc.apps.svc.cluster.local:80 (apps/grpc)
            *  -> http_status:404 (last)
            apps/grpc Warning UnsupportedProtocol: port 80 of Service "grpc" has appProtocol kubernetes.io/h2c, but cloudflared cannot speak HTTP/2 without TLS, so requests may return 502; use another port, or, if it also accepts HTTP/1.1, set annotation kflare.dev/backend-protocol to "http"
            apps/url Warning AnnotationNotEnforced: annotation kflare.dev/http-host-header is "http://inner.local/", so the origin gets an empty Host header; write only a host and, if needed, a port
        "#]],
    );
}

#[test]
fn a_rule_without_paths_or_with_an_impossible_host_is_skipped_alone() {
    check(
        "ingresses: [{name: apps/web, rules: [
  {host: empty.example.com}, {host: a.*.example.com, paths: [Prefix / web-a:80]},
  {host: 192.0.2.1, paths: [Prefix / web-a:80]}, {host: app.example.com, paths: [Prefix / web-a:80]},
  {host: app.example.com, paths: [prefix /typed web-a:80, Prefix relative web-a:80]}]}]",
        &expect![[r#"
            app.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            *  -> http_status:404 (last)
            apps/web Warning RuleSkipped: the rule for host "empty.example.com" has no paths and is skipped; add http.paths or spec.defaultBackend
            apps/web Warning RuleSkipped: the rule for host "a.*.example.com" is skipped: the host must be a DNS name, optionally prefixed with "*."
            apps/web Warning RuleSkipped: the rule for host "192.0.2.1" is skipped: the host must be a DNS name, optionally prefixed with "*."
            apps/web Warning PathRefused: path "/typed" of host "app.example.com" is skipped: its pathType is "prefix"; use Exact, Prefix or ImplementationSpecific
            apps/web Warning PathRefused: path "relative" of host "app.example.com" is skipped: it must start with "/" and must not contain "//"
        "#]],
    );
}

#[test]
fn an_expression_is_anchored_unless_the_annotation_says_anywhere() {
    check(
        "ingresses:
- {name: apps/start, rules: [{host: a.example.com, paths: [ImplementationSpecific /api web-b:80,
    ImplementationSpecific / web-a:80, 'ImplementationSpecific /a)|(/b web-a:80']}]}
- {name: apps/anywhere, annotations: {own/path-match: anywhere}, rules: [{host: b.example.com, paths: [
    ImplementationSpecific /api web-b:80, Prefix /app web-a:80]}]}
- {name: apps/typo, annotations: {own/path-match: everywhere}}",
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/api -> http://web-b.apps.svc.cluster.local:80 (apps/start)
            a.example.com ^/.+ -> http_status:503 (apps/start)
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/start)
            b.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            b.example.com /api -> http://web-b.apps.svc.cluster.local:80 (apps/anywhere)
            b.example.com ^/app(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/anywhere)
            *  -> http_status:404 (last)
            apps/start Warning PathRefused: path "/a)|(/b" of host "a.example.com" is skipped: it is not a valid regular expression for cloudflared: a `)` has no matching `(`; remove it, or write `\)`; until it is corrected, requests below "/" return 503 unless a longer path matches
            apps/typo Warning TransformFailed: invalid value "everywhere" for annotation kflare.dev/path-match, available values: "anywhere" or "start"; the existing tunnel rules are kept
        "#]],
    );
}

#[test]
fn prefixes_are_expressions_with_the_annotations_of_ingress_nginx() {
    check(
        "ingresses:
- {name: apps/regex, annotations: {nginx/use-regex: 'true'}, rules: [{host: a.example.com, paths: [
    'Prefix /?(.*) web-a:80', 'Prefix /api/?(.*) web-b:80', Exact /a.b web-c:80]}]}
- {name: apps/rewrite, annotations: {nginx/use-regex: 'true', nginx/rewrite-target: /$2}, rules: [{host: b.example.com, paths: [
    'Prefix /api(/|$)(.*) web-b:80']}]}
- {name: apps/literal, annotations: {nginx/use-regex: 'false'}, rules: [{host: c.example.com, paths: [
    'Prefix /?(.*) web-a:80', 'Exact /v[12] web-a:80', Prefix /$metadata web-a:80]}]}",
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com (?i)^/api/?(.*) -> http://web-b.apps.svc.cluster.local:80 (apps/regex)
            a.example.com ^/a\.b$ -> http://web-c.apps.svc.cluster.local:80 (apps/regex)
            a.example.com /?(.*) -> http://web-a.apps.svc.cluster.local:80 (apps/regex)
            b.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            b.example.com (?i)^/api(/|$)(.*) -> http://web-b.apps.svc.cluster.local:80 (apps/rewrite)
            c.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            c.example.com ^/\$metadata(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/literal)
            c.example.com ^/\?\(\.\*\)(/|$) -> http://web-a.apps.svc.cluster.local:80 (apps/literal)
            c.example.com ^/v\[12\]$ -> http://web-a.apps.svc.cluster.local:80 (apps/literal)
            *  -> http_status:404 (last)
            apps/rewrite Warning AnnotationNotEnforced: not enforced: rewrites; publish the IngressClass of the controller that implements them, or remove them if you can do without: nginx.ingress.kubernetes.io/rewrite-target
            apps/literal Warning PathNoted: path "/?(.*)" of host "c.example.com" looks like a regular expression but is matched literally; for a regular expression, use pathType ImplementationSpecific
            apps/literal Warning PathNoted: path "/v[12]" of host "c.example.com" looks like a regular expression but is matched literally; for a regular expression, use pathType ImplementationSpecific
        "#]],
    );
}

#[test]
fn a_headless_service_is_reached_at_its_target_port() {
    check(
        "services:
  apps/db: {clusterIP: None, ports: [{port: 80, targetPort: 80}, {name: b, port: 81, targetPort: 8081}, {port: 82},
    {port: 83, targetPort: http}]}
ingresses: [{name: apps/web, rules: [{host: a.example.com, paths: [
  Prefix /a db:80, Prefix /b db:b, Prefix /c db:82, Prefix /d db:83]}]}]",
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/a(/|$) -> http://db.apps.svc.cluster.local:80 (apps/web)
            a.example.com ^/b(/|$) -> http://db.apps.svc.cluster.local:8081 (apps/web)
            a.example.com ^/c(/|$) -> http://db.apps.svc.cluster.local:82 (apps/web)
            a.example.com ^/d(/|$) -> http_status:503 (apps/web)
            *  -> http_status:404 (last)
            apps/web Warning BackendUnavailable: path "/d" of host "a.example.com" returns 503: Service apps/db is headless, so cloudflared connects to its Pods directly and cannot resolve the named targetPort "http"; set targetPort to a number, or use a Service with a cluster IP
        "#]],
    );
}

#[test]
fn expressions_that_match_every_path_conflict_with_each_other() {
    check(
        "ingresses:
- {name: apps/older, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}
- {name: apps/younger, age: 1, rules: [{host: a.example.com, paths: [ImplementationSpecific /* web-b:80]}]}",
        &expect![[r#"
            a.example.com / -> http://web-a.apps.svc.cluster.local:80 (apps/older)
            *  -> http_status:404 (last)
            apps/younger Warning PathConflict: path "/*" of host "a.example.com" is ignored because the older Ingress apps/older already uses it
        "#]],
    );
}

#[test]
fn an_expression_that_matches_every_path_hides_no_other_and_a_udp_port_is_unavailable() {
    check(
        "services:
  apps/dns: {ports: [{port: 53, protocol: UDP}, {port: 54, protocol: UDP}, {port: 54, appProtocol: https}]}
ingresses:
- {name: apps/web, rules: [{host: a.example.com, paths: [
    'ImplementationSpecific /?(.*) web-a:80', Prefix /a dns:53, Exact /b dns:54]}]}
- {name: apps/typo, annotations: {kflare.dev/allowed-namespaces: 'a;b'}}",
        &expect![[r#"
            a.example.com ([/\\]|%2[fF]|%5[cC])(\.|%2[eE]){2}([/\\;]|%2[fF]|%5[cC]|$) -> http_status:400 (guard)
            a.example.com ^/a(/|$) -> http_status:503 (apps/web)
            a.example.com ^/b$ -> http://dns.apps.svc.cluster.local:54 (apps/web)
            a.example.com /?(.*) -> http://web-a.apps.svc.cluster.local:80 (apps/web)
            *  -> http_status:404 (last)
            apps/web Warning BackendUnavailable: path "/a" of host "a.example.com" returns 503: port 53 of Service apps/dns is not a TCP port
            apps/web Warning PlainHTTP: port 54 of Service "dns" is accessed over plain HTTP; set annotation kflare.dev/backend-protocol to "https" if it expects TLS, or else to "http"
            apps/typo Warning TransformFailed: invalid value "a;b" for annotation kflare.dev/allowed-namespaces, expect names of namespaces separated by commas, or "*"; the existing tunnel rules are kept
        "#]],
    );
}
