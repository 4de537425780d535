//! Tests the lifecycle of TunnelConfigurations. Each one manages a tunnel's ingress rules and leaves the rest of the
//! tunnel's configuration unchanged.

use expect_test::expect;

use super::harness::{check, check_once};

#[test]
fn a_tunnel_without_a_configuration_gets_one_marked_before_and_claimed_after() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a create (no ownership proof needed)
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-a"}}
                TunnelConfiguration apps/a claim (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn what_stands_beside_the_rules_stays() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{service: 'http_status:404'}], warp-routing: {enabled: true}, originRequest: {noTLSVerify: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}],"originRequest":{"noTLSVerify":true},"warp-routing":{"enabled":true}}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a create (no ownership proof needed)
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-a"}}
                TunnelConfiguration apps/a claim (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn a_configuration_that_is_in_order_is_not_written() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: a.example.com, service: 'http://a:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn a_changed_rule_is_one_write_of_the_whole_with_what_stands_beside_it() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: old.example.com, service: 'http://old:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}],"warp-routing":{"enabled":true}}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a update [ingress: [{"hostname":"old.example.com","service":"http://old:80"},{"service":"http_status:404"}] -> [{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]] (status records 11111111-1111-4111-8111-111111111111)
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn rules_of_somebody_else_are_named_and_not_written_over() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: old.example.com, service: 'http://old:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False AlreadyExists: a matching object already exists in Cloudflare (old.example.com -> http://old:80, ID 11111111-1111-4111-8111-111111111111), and this resource does not manage it; annotate the TunnelConfiguration with kflare.dev/adoption-policy: adopt to manage it, which overwrites it with the spec
            next: TunnelConfiguration apps/a Resync
        "#]],
    );
}

#[test]
fn an_adoption_replaces_the_rules_of_somebody_else_and_keeps_the_rest() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: old.example.com, service: 'http://old:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/adopted":"true","kflare.dev/creating":null},"finalizers":["kflare.dev/finalizer"],"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}],"warp-routing":{"enabled":true}}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a update [ingress: [{"hostname":"old.example.com","service":"http://old:80"},{"service":"http_status:404"}] -> [{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]] (label claims 11111111-1111-4111-8111-111111111111)
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn an_adoption_needs_rules_besides_the_last_one() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{service: 'http_status:404'}], warp-routing: {enabled: true}, originRequest: {noTLSVerify: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False NotFound: found no TunnelConfiguration to adopt that matches tunnel=11111111-1111-4111-8111-111111111111; to create it, remove annotation kflare.dev/adoption-policy
            next: TunnelConfiguration apps/a After(60s, Drift)
        "#]],
    );
}

#[test]
fn adopt_or_create_creates_where_there_are_none() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{service: 'http_status:404'}], warp-routing: {enabled: true}, originRequest: {noTLSVerify: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}],"originRequest":{"noTLSVerify":true},"warp-routing":{"enabled":true}}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a create (no ownership proof needed)
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-a"}}
                TunnelConfiguration apps/a claim (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn an_adoption_by_the_id_of_another_tunnel_takes_nothing() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, annotations: {kflare.dev/adopt-id: 22222222-2222-4222-8222-222222222222}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: old.example.com, service: 'http://old:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False AdoptionMismatch: annotation kflare.dev/adopt-id is 22222222-2222-4222-8222-222222222222, but the spec refers to 11111111-1111-4111-8111-111111111111; correct or remove the annotation
            next: TunnelConfiguration apps/a Resync
        "#]],
    );
}

#[test]
fn what_cloudflared_would_refuse_is_not_sent() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps}
  spec: {tunnelRef: {name: edge}, ingress: [{path: '(', service: 'http://a:80'}], defaultService: 'http_status:404'}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False InvalidSpec: spec.ingress[0].path: the path is not a valid regular expression for cloudflared: a `(` is not closed; add the `)`, or write `\(`; cloudflared would reject the whole configuration, so it is not written
            next: TunnelConfiguration apps/a Resync
        "#]],
    );
}

#[test]
fn a_deletion_resets_the_rules_and_keeps_what_stands_beside_them() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: a.example.com, service: 'http://a:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"service":"http_status:404"}],"warp-routing":{"enabled":true}}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a delete (status records 11111111-1111-4111-8111-111111111111)
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a release (no ownership proof needed)
            next: TunnelConfiguration apps/a Forget
        "#]],
    );
}

#[test]
fn a_deletion_of_one_that_is_reset_already_writes_nothing() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{service: 'http_status:404'}], warp-routing: {enabled: true}, originRequest: {noTLSVerify: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a release (no ownership proof needed)
            next: TunnelConfiguration apps/a Forget
        "#]],
    );
}

#[test]
fn adopted_rules_stay_when_the_resource_goes() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}, annotations: {kflare.dev/adopted: 'true'}}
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
        "#]],
    );
}

#[test]
fn adopted_rules_go_when_the_policy_says_so() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}, annotations: {kflare.dev/adopted: 'true', kflare.dev/deletion-policy: delete}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: a.example.com, service: 'http://a:80'}, {service: 'http_status:404'}]}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"service":"http_status:404"}]}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a delete (status records 11111111-1111-4111-8111-111111111111)
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a release (no ownership proof needed)
            next: TunnelConfiguration apps/a Forget
        "#]],
    );
}

#[test]
fn what_another_tunnel_had_is_not_reset_on_this_one() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 22222222-2222-4222-8222-222222222222}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 22222222-2222-4222-8222-222222222222, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
live:
- {tunnel_id: 11111111-1111-4111-8111-111111111111, version: 1, config: {ingress: [{hostname: old.example.com, service: 'http://old:80'}, {service: 'http_status:404'}], warp-routing: {enabled: true}}}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a release (no ownership proof needed)
            next: TunnelConfiguration apps/a Forget
        "#]],
    );
}

#[test]
fn a_tunnel_that_was_made_anew_is_configured_anew() {
    check(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 22222222-2222-4222-8222-222222222222}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 22222222-2222-4222-8222-222222222222, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"labels":{"kflare.dev/tunnel-configuration-id":null},"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a create (no ownership proof needed)
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-a"}}
                TunnelConfiguration apps/a claim (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
            next: TunnelConfiguration apps/a Drift
        "#]],
    );
}

#[test]
fn a_document_that_cannot_be_read_is_neither_written_nor_reset() {
    check_once(
        "TunnelConfiguration",
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
- metadata: {name: b, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-configuration-id: 11111111-1111-4111-8111-111111111111}}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
  status: {tunnelID: 11111111-1111-4111-8111-111111111111, version: 1, conditions: [{type: Ready, status: 'True', reason: Synced}]}
reads_fail: 503
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            status: TunnelConfiguration apps/a Ready=False APIError: cannot read the object 11111111-1111-4111-8111-111111111111: Cloudflare answered 503: no (10000); kflare tries again within five minutes
            next: TunnelConfiguration apps/a Fault(None)
            status: TunnelConfiguration apps/b Ready=False APIError: cannot read 11111111-1111-4111-8111-111111111111 before deleting it: Cloudflare answered 503: no (10000); kflare tries again within five minutes
            next: TunnelConfiguration apps/b Fault(None)
        "#]],
    );
}

#[test]
fn a_write_that_was_never_answered_is_found_again() {
    let world = "
objects:
- metadata: {name: a, namespace: apps}
  spec: {tunnelRef: {name: edge}, ingress: [{hostname: a.example.com, service: 'http://a:80'}], defaultService: 'http_status:404'}
tunnel: {metadata: {name: edge, namespace: apps}, spec: {name: edge}, status: {tunnelID: 11111111-1111-4111-8111-111111111111, conditions: [{type: Ready, status: 'True'}]}}
lost: [a.example.com]
";
    let mut world = check_once(
        "TunnelConfiguration",
        world,
        &expect![[r#"
            stage
              PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":"tunnel=11111111-1111-4111-8111-111111111111 image=b808719df22c600e until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-a"}}
                TunnelConfiguration apps/a prepare (no ownership proof needed)
            stage
              PUT /accounts/000000000000000000000000000000ac/cfd_tunnel/11111111-1111-4111-8111-111111111111/configurations {"config":{"ingress":[{"hostname":"a.example.com","service":"http://a:80"},{"service":"http_status:404"}]}} as kflare/token/CF_API_TOKEN
                TunnelConfiguration apps/a create (no ownership proof needed)
            status: TunnelConfiguration apps/a Ready=False APIError: cannot create the object: Cloudflare did not answer: request timed out; kflare tries again within five minutes
            next: TunnelConfiguration apps/a Fault(None)
        "#]],
    );
    world.lost.clear();
    expect![[r#"
        stage
          PATCH TunnelConfiguration apps/a {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/tunnel-configuration-id":"11111111-1111-4111-8111-111111111111"},"uid":"uid-a"}}
            TunnelConfiguration apps/a claim (no ownership proof needed)
        status: TunnelConfiguration apps/a Ready=True Synced: TunnelConfiguration is in sync with Cloudflare
        next: TunnelConfiguration apps/a Drift
    "#]].assert_eq(&world.pass(kinds::kind("TunnelConfiguration").unwrap()));
}
