//! Tests DNSRecords that reference a Tunnel: they wait until the Tunnel is Ready, then become a proxied CNAME to it.

use expect_test::expect;

use super::harness::{check, check_once};

#[test]
fn a_record_waits_for_its_tunnel() {
    check(
        "DNSRecord",
        "
objects:
- metadata: {name: app, namespace: apps}
  spec: {zoneRef: {name: example-com}, name: app, type: CNAME, ttl: 1, tunnelRef: {name: edge}}
",
        &expect![[r#"
            status: DNSRecord apps/app Ready=False TunnelNotFound: Tunnel apps/edge does not exist: create it, or correct spec.tunnelRef; the default tunnel needs a Tunnel too, with its name in spec.name and the annotation kflare.dev/adoption-policy: adopt
            next: DNSRecord apps/app Wait
        "#]],
    );
}

#[test]
fn a_record_waits_for_a_tunnel_that_is_not_ready() {
    check(
        "DNSRecord",
        "
objects:
- metadata: {name: app, namespace: apps}
  spec: {zoneRef: {name: example-com}, name: app, type: CNAME, ttl: 1, tunnelRef: {name: edge}}
tunnel: {metadata: {name: edge, namespace: apps}, status: {tunnelID: t1, conditions: [{type: Ready, status: 'False'}]}}
",
        &expect![[r#"
            status: DNSRecord apps/app Ready=False TunnelNotReady: Tunnel apps/edge is not Ready: see its Ready condition for the cause
            next: DNSRecord apps/app Wait
        "#]],
    );
}

#[test]
fn a_tunnel_of_another_account_is_refused() {
    check(
        "DNSRecord",
        "
objects:
- metadata: {name: app, namespace: apps}
  spec: {zoneRef: {name: example-com}, name: app, type: CNAME, ttl: 1, tunnelRef: {name: edge}}
tunnel: {metadata: {name: edge, namespace: apps}, status: {tunnelID: t1, conditions: [{type: Ready, status: 'True'}]}}
tunnel_account: 000000000000000000000000000000ff
",
        &expect![[r#"
            status: DNSRecord apps/app Ready=False AccountMismatch: spec.tunnelRef references a Tunnel in CloudflareAccount other, but this resource belongs to acct: reference one in the same account
            next: DNSRecord apps/app Wait
        "#]],
    );
}

#[test]
fn a_record_that_points_at_a_tunnel_is_a_proxied_cname() {
    check(
        "DNSRecord",
        "
objects:
- metadata: {name: app, namespace: apps}
  spec: {zoneRef: {name: example-com}, name: app, type: CNAME, ttl: 1, tunnelRef: {name: edge}}
tunnel: {metadata: {name: edge, namespace: apps}, status: {tunnelID: t1, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH DNSRecord apps/app {"metadata":{"annotations":{"kflare.dev/creating":"name=app.example.com type=CNAME image=4afb57d29af4c309 until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-app"}}
                DNSRecord apps/app prepare (no ownership proof needed)
            stage
              POST /zones/0000000000000000000000000000abcd/dns_records {"content":"t1.cfargotunnel.com","name":"app.example.com","proxied":true,"ttl":1,"type":"CNAME"} as kflare/token/CF_API_TOKEN
                DNSRecord apps/app create (no ownership proof needed)
            stage
              PATCH DNSRecord apps/app {"metadata":{"annotations":{"kflare.dev/creating":null},"labels":{"kflare.dev/record-id":"new1"},"uid":"uid-app"}}
                DNSRecord apps/app claim (no ownership proof needed)
            status: DNSRecord apps/app Ready=True Synced: DNSRecord is in sync with Cloudflare
            next: DNSRecord apps/app Drift
        "#]],
    );
}

#[test]
fn a_record_follows_a_tunnel_that_was_made_anew() {
    check(
        "DNSRecord",
        "
objects:
- metadata: {name: app, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/record-id: r1}}
  spec: {zoneRef: {name: example-com}, name: app, type: CNAME, ttl: 1, tunnelRef: {name: edge}}
  status: {recordID: r1}
live:
- {id: r1, name: app.example.com, type: CNAME, content: t1.cfargotunnel.com, ttl: 1, proxied: true}
tunnel: {metadata: {name: edge, namespace: apps}, status: {tunnelID: t2, conditions: [{type: Ready, status: 'True'}]}}
",
        &expect![[r#"
            stage
              PATCH /zones/0000000000000000000000000000abcd/dns_records/r1 {"content":"t2.cfargotunnel.com"} as kflare/token/CF_API_TOKEN
                DNSRecord apps/app update [content: "t1.cfargotunnel.com" -> "t2.cfargotunnel.com"] (status records r1)
            status: DNSRecord apps/app Ready=True Synced: DNSRecord is in sync with Cloudflare
            next: DNSRecord apps/app Drift
        "#]],
    );
}

#[test]
fn a_record_goes_although_its_tunnel_is_gone() {
    check_once(
        "DNSRecord",
        "
objects:
- metadata: {name: app, namespace: apps, finalizers: [kflare.dev/finalizer], deletionTimestamp: '2026-01-01T00:00:00Z', labels: {kflare.dev/record-id: r1}}
  spec: {zoneRef: {name: example-com}, name: app, type: CNAME, ttl: 1, tunnelRef: {name: edge}}
  status: {recordID: r1}
live:
- {id: r1, name: app.example.com, type: CNAME, content: t1.cfargotunnel.com, ttl: 1, proxied: true}
",
        &expect![[r#"
            stage
              DELETE /zones/0000000000000000000000000000abcd/dns_records/r1 as kflare/token/CF_API_TOKEN
                DNSRecord apps/app delete (status records r1)
            stage
              PATCH DNSRecord apps/app {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-app"}}
                DNSRecord apps/app release (no ownership proof needed)
            next: DNSRecord apps/app Forget
        "#]],
    );
}
