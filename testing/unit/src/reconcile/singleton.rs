//! Tests which TunnelConfiguration gets to configure a tunnel when several of them, or Ingresses, compete for it.

use expect_test::expect;

use super::harness::{check, check_once};

#[test]
fn of_two_the_oldest_decides() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: b, namespace: apps, creationTimestamp: '2025-01-01T00:00:00Z'}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
- metadata: {name: a, namespace: apps, creationTimestamp: '2025-02-01T00:00:00Z'}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/b {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-b"}}
                TunnelConfiguration apps/b prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/b create (no ownership proof needed)
            stage
              PATCH TunnelConfiguration apps/b {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-b"}}
                TunnelConfiguration apps/b claim (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=False TunnelAlreadyConfigured: TunnelConfiguration apps/b already manages this object; change or delete one of the two resources
            next: TunnelConfiguration apps/a Wait
            status: TunnelConfiguration apps/b Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/b Drift
        "#]],
    );
}

#[test]
fn whoever_holds_it_keeps_it_from_an_older_one() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, creationTimestamp: '2025-01-01T00:00:00Z'}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
- metadata: {name: b, namespace: apps, creationTimestamp: '2025-02-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: a.example.com, service: 'http://a:80'}, {service: 'http_status:404'}]}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False TunnelAlreadyConfigured: TunnelConfiguration apps/b already manages this object; change or delete one of the two resources
            next: TunnelConfiguration apps/a Wait
            status: TunnelConfiguration apps/b Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/b Drift
        "#]],
    );
}

#[test]
fn one_that_is_paused_or_going_and_never_held_it_is_in_nobodys_way() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, creationTimestamp: '2025-01-01T00:00:00Z', annotations: {kflare.dev/paused: 'true'}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
- metadata: {name: b, namespace: apps, creationTimestamp: '2025-02-01T00:00:00Z'}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/b {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-b"}}
                TunnelConfiguration apps/b prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/b create (no ownership proof needed)
            stage
              PATCH TunnelConfiguration apps/b {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-b"}}
                TunnelConfiguration apps/b claim (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=Unknown Paused: paused by annotation kflare.dev/paused: remove it to resume reconciliation
            next: TunnelConfiguration apps/a Resync
            status: TunnelConfiguration apps/b Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/b Drift
        "#]],
    );
}

#[test]
fn while_somebody_is_missing_nobody_begins() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
incomplete: true
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False APIError: waiting until all resources for this document are loaded
            next: TunnelConfiguration apps/a Fault(None)
        "#]],
    );
}

#[test]
fn a_tunnel_that_serves_ingresses_is_not_configured() {
    check(
        "TunnelConfiguration",
        &wanted("Ingresses go through this tunnel"),
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False TunnelAlreadyConfigured: Ingresses go through this tunnel; delete this resource, or reference another Tunnel
            next: TunnelConfiguration apps/a Wait
        "#]],
    );
}

#[test]
fn one_that_holds_it_keeps_it_from_ingresses() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: a.example.com, service: 'http://a:80'}, {service: 'http_status:404'}]}}
rival: Ingresses go through this tunnel
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn while_nobody_can_tell_whose_it_is_nothing_is_written() {
    check(
        "TunnelConfiguration",
        &wanted("unknown"),
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False APIError: cannot determine which resource manages the document: the Ingresses were not read yet
            next: TunnelConfiguration apps/a Fault(None)
        "#]],
    );
}

#[test]
fn before_anybody_has_looked_whose_it_is_nothing_is_written() {
    check(
        "TunnelConfiguration",
        &wanted("unread"),
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False APIError: it is not yet known which resource manages the document
            next: TunnelConfiguration apps/a Fault(None)
        "#]],
    );
}

/// One that holds nothing yet, beside somebody who may hold the tunnel.
fn wanted(rival: &str) -> String {
    format!(
        "
objects:
- metadata: {{name: a, namespace: apps}}
  spec: {{tunnelRef: {{name: edge}}, ingress: [{{hostname: a.example.com, service: 'http://a:80'}}], defaultService: 'http_status:404'}}
rival: {rival}
tunnel: {{metadata: {{name: edge, namespace: apps}}, spec: {{name: edge}}, status: {{tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{{type: Ready, status: 'True'}}]}}}}
"
    )
}

#[test]
fn one_that_never_held_it_changes_nothing_when_it_goes() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer]}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
- metadata: {name: b, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: a.example.com, service: 'http://a:80'}, {service: 'http_status:404'}]}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a release (no ownership proof needed)
            next: TunnelConfiguration apps/a Forget
            status: TunnelConfiguration apps/b Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/b Drift
        "#]],
    );
}
