//! Tests the lifecycle of Tunnels: keeping the generated tunnel secret hidden, storing the token in a Secret, ignoring
//! deleted tunnels, and handling connections that block a delete.

use expect_test::expect;

use super::harness::{check, check_once};

#[test]
fn a_new_tunnel_is_configured_by_calls_and_its_token_goes_into_a_secret() {
    check_once(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
",
        &expect![[r#"
            stage
              PATCH Tunnel apps/edge {"metadata":{"annotations":{"kflare.dev/creating":"name=edge image=7d894fae9c280d0f until 2026-01-01T00:04:31Z"},"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-edge"}}
                Tunnel apps/edge prepare (no ownership proof needed)
            stage
              POST /accounts/000000000000000000000000000000ac/cfd_tunnel {"config_src":"cloudflare","name":"edge","tunnel_secret":"(generated)"} as kflare/token/CF_API_TOKEN
                Tunnel apps/edge create (no ownership proof needed)
            stage
              PATCH Tunnel apps/edge {"metadata":{"labels":{"kflare.dev/tunnel-id":"new1"},"uid":"uid-edge"}}
                Tunnel apps/edge claim (no ownership proof needed)
            stage
              POST Secret apps/edge {"apiVersion":"v1","data":{"TUNNEL_TOKEN":"(hidden)"},"kind":"Secret","metadata":{"annotations":{"kflare.dev/generated-for":"Tunnel/edge"},"name":"edge","namespace":"apps","ownerReferences":[{"apiVersion":"kflare.dev/v1alpha1","controller":true,"kind":"Tunnel","name":"edge","uid":"uid-edge"}]},"type":"Opaque"}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Now(User)
        "#]],
    );
}

#[test]
fn a_tunnel_that_is_in_order_writes_nothing() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
kept: {edge: {owner: uid-edge, value: tokenOfEdge1}}
",
        &expect![[r#"
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn a_token_that_changed_reaches_the_secret() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
kept: {edge: {owner: uid-edge, value: tokenBefore1}}
",
        &expect![[r#"
            stage
              PATCH Secret apps/edge {"data":{"TUNNEL_TOKEN":"(hidden)"},"metadata":{"resourceVersion":"","uid":"uid-of-secret-edge"}}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn a_secret_that_somebody_deleted_comes_back() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
",
        &expect![[r#"
            stage
              POST Secret apps/edge {"apiVersion":"v1","data":{"TUNNEL_TOKEN":"(hidden)"},"kind":"Secret","metadata":{"annotations":{"kflare.dev/generated-for":"Tunnel/edge"},"name":"edge","namespace":"apps","ownerReferences":[{"apiVersion":"kflare.dev/v1alpha1","controller":true,"kind":"Tunnel","name":"edge","uid":"uid-edge"}]},"type":"Opaque"}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn the_secret_of_another_is_left_alone_and_no_tunnel_is_made() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
kept: {edge: {value: theirs1}}
",
        &expect![[r#"
            status: Tunnel apps/edge Ready=False CredentialsSecretConflict: Secret apps/edge already exists and is not managed by this Tunnel; set spec.credentialsSecretRef to another name, or delete the Secret if nothing uses it
            next: Tunnel apps/edge Wait
        "#]],
    );
}

#[test]
fn the_secret_of_a_tunnel_that_was_made_before_counts_as_anothers() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
kept: {edge: {owner: uid-before, value: tokenOfEdge1}}
",
        &expect![[r#"
            status: Tunnel apps/edge Ready=False CredentialsSecretConflict: Secret apps/edge already exists and is not managed by this Tunnel; set spec.credentialsSecretRef to another name, or delete the Secret if nothing uses it
            next: Tunnel apps/edge Wait
        "#]],
    );
}

#[test]
fn a_secret_that_is_named_anew_moves() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}, credentialsSecretRef: {name: token}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
kept: {edge: {owner: uid-edge, value: tokenOfEdge1}}
",
        &expect![[r#"
            stage
              POST Secret apps/token {"apiVersion":"v1","data":{"TUNNEL_TOKEN":"(hidden)"},"kind":"Secret","metadata":{"annotations":{"kflare.dev/generated-for":"Tunnel/edge"},"name":"token","namespace":"apps","ownerReferences":[{"apiVersion":"kflare.dev/v1alpha1","controller":true,"kind":"Tunnel","name":"edge","uid":"uid-edge"}]},"type":"Opaque"}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            stage
              DELETE Secret apps/edge {"metadata":{"resourceVersion":"","uid":"uid-of-secret-edge"}}
                Tunnel apps/edge delete its Secret (owned by the resource with UID uid-edge)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn a_former_secret_of_another_stays() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}, credentialsSecretRef: {name: token}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
kept: {edge: {value: theirs1}}
",
        &expect![[r#"
            stage
              POST Secret apps/token {"apiVersion":"v1","data":{"TUNNEL_TOKEN":"(hidden)"},"kind":"Secret","metadata":{"annotations":{"kflare.dev/generated-for":"Tunnel/edge"},"name":"token","namespace":"apps","ownerReferences":[{"apiVersion":"kflare.dev/v1alpha1","controller":true,"kind":"Tunnel","name":"edge","uid":"uid-edge"}]},"type":"Opaque"}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn a_tunnel_is_disconnected_before_it_is_deleted() {
    check_once(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], deletionTimestamp: '2026-01-01T00:00:00Z', labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
",
        &expect![[r#"
            stage
              DELETE /accounts/000000000000000000000000000000ac/cfd_tunnel/t1/connections as kflare/token/CF_API_TOKEN
                Tunnel apps/edge prepare for deletion (status records t1)
            stage
              DELETE /accounts/000000000000000000000000000000ac/cfd_tunnel/t1 as kflare/token/CF_API_TOKEN
                Tunnel apps/edge delete (status records t1)
            stage
              PATCH Tunnel apps/edge {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-edge"}}
                Tunnel apps/edge release (no ownership proof needed)
            next: Tunnel apps/edge Forget
        "#]],
    );
}

#[test]
fn a_connector_that_is_still_attached_is_named_and_waited_for() {
    check_once(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], deletionTimestamp: '2026-01-01T00:00:00Z', labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
refuses: {'DELETE /accounts/000000000000000000000000000000ac/cfd_tunnel/t1$': 1022}
",
        &expect![[r#"
            stage
              DELETE /accounts/000000000000000000000000000000ac/cfd_tunnel/t1/connections as kflare/token/CF_API_TOKEN
                Tunnel apps/edge prepare for deletion (status records t1)
            stage
              DELETE /accounts/000000000000000000000000000000ac/cfd_tunnel/t1 as kflare/token/CF_API_TOKEN
                Tunnel apps/edge delete (status records t1)
            status: Tunnel apps/edge Ready=False APIError: cannot delete the object; a connector is still connected or only just disconnected: stop every cloudflared of this tunnel; kflare will retry: refused because of DELETE /accounts/000000000000000000000000000000ac/cfd_tunnel/t1$ (1022)
            next: Tunnel apps/edge Fault(Some(10s))
        "#]],
    );
}

#[test]
fn a_tunnel_that_cloudflare_shows_as_deleted_does_not_exist() {
    check_once(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: '2026-01-01T00:00:00Z'}
issued: tokenOfEdge1
kept: {edge: {owner: uid-edge, value: tokenOfEdge1}}
",
        &expect![[r#"
            stage
              PATCH Tunnel apps/edge {"metadata":{"annotations":{"kflare.dev/creating":"name=edge image=7d894fae9c280d0f until 2026-01-01T00:04:31Z"},"labels":{"kflare.dev/tunnel-id":null},"resourceVersion":"","uid":"uid-edge"}}
                Tunnel apps/edge prepare (no ownership proof needed)
            stage
              POST /accounts/000000000000000000000000000000ac/cfd_tunnel {"config_src":"cloudflare","name":"edge","tunnel_secret":"(generated)"} as kflare/token/CF_API_TOKEN
                Tunnel apps/edge create (no ownership proof needed)
            stage
              PATCH Tunnel apps/edge {"metadata":{"labels":{"kflare.dev/tunnel-id":"new1"},"uid":"uid-edge"}}
                Tunnel apps/edge claim (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Now(User)
        "#]],
    );
}

#[test]
fn an_adoption_takes_the_tunnel_that_lives() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
live:
- {id: t0, name: edge, config_src: cloudflare, deleted_at: '2025-01-01T00:00:00Z'}
- {id: t1, name: edge, config_src: cloudflare, deleted_at: null}
",
        &expect![[r#"
            stage
              PATCH Tunnel apps/edge {"metadata":{"annotations":{"kflare.dev/adopted":"true","kflare.dev/creating":null},"finalizers":["kflare.dev/finalizer"],"labels":{"kflare.dev/tunnel-id":"t1"},"resourceVersion":"","uid":"uid-edge"}}
                Tunnel apps/edge prepare (no ownership proof needed)
            stage
              POST Secret apps/edge {"apiVersion":"v1","data":{"TUNNEL_TOKEN":"(hidden)"},"kind":"Secret","metadata":{"annotations":{"kflare.dev/generated-for":"Tunnel/edge"},"name":"edge","namespace":"apps","ownerReferences":[{"apiVersion":"kflare.dev/v1alpha1","controller":true,"kind":"Tunnel","name":"edge","uid":"uid-edge"}]},"type":"Opaque"}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn a_tunnel_that_exists_is_named_and_none_is_made() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
live:
- {id: t0, name: edge, config_src: cloudflare, deleted_at: '2025-01-01T00:00:00Z'}
- {id: t1, name: edge, config_src: cloudflare, deleted_at: null}
",
        &expect![[r#"
            status: Tunnel apps/edge Ready=False AlreadyExists: a matching object already exists in Cloudflare (edge, ID t1), and this resource does not manage it; annotate the Tunnel with kflare.dev/adoption-policy: adopt to manage it, which overwrites it with the spec
            next: Tunnel apps/edge Resync
        "#]],
    );
}

#[test]
fn of_several_tunnels_of_one_name_the_one_that_is_named_is_adopted() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, annotations: {kflare.dev/adopt-id: t2}}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
live:
- {id: t0, name: edge, config_src: cloudflare, deleted_at: '2025-01-01T00:00:00Z'}
- {id: t1, name: edge, config_src: cloudflare, deleted_at: null}
- {id: t2, name: edge, config_src: cloudflare}
",
        &expect![[r#"
            stage
              PATCH Tunnel apps/edge {"metadata":{"annotations":{"kflare.dev/adopted":"true","kflare.dev/creating":null},"finalizers":["kflare.dev/finalizer"],"labels":{"kflare.dev/tunnel-id":"t2"},"resourceVersion":"","uid":"uid-edge"}}
                Tunnel apps/edge prepare (no ownership proof needed)
            stage
              POST Secret apps/edge {"apiVersion":"v1","data":{"TUNNEL_TOKEN":"(hidden)"},"kind":"Secret","metadata":{"annotations":{"kflare.dev/generated-for":"Tunnel/edge"},"name":"edge","namespace":"apps","ownerReferences":[{"apiVersion":"kflare.dev/v1alpha1","controller":true,"kind":"Tunnel","name":"edge","uid":"uid-edge"}]},"type":"Opaque"}
                Tunnel apps/edge write its Secret (no ownership proof needed)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn several_tunnels_of_one_name_are_told_and_none_is_taken() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
live:
- {id: t0, name: edge, config_src: cloudflare, deleted_at: '2025-01-01T00:00:00Z'}
- {id: t1, name: edge, config_src: cloudflare, deleted_at: null}
- {id: t2, name: edge, config_src: cloudflare}
",
        &expect![[r#"
            status: Tunnel apps/edge Ready=False AdoptionAmbiguous: several objects match (t1, t2); choose the one to adopt with annotation kflare.dev/adopt-id
            next: Tunnel apps/edge Resync
        "#]],
    );
}

#[test]
fn an_adopted_tunnel_that_reads_a_file_is_reported() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
  spec: {name: edge, accountRef: {name: acct}}
issued: tokenOfEdge1
live:
- {id: t1, name: edge, config_src: local, deleted_at: null}
",
        &expect![[r#"
            stage
              PATCH Tunnel apps/edge {"metadata":{"annotations":{"kflare.dev/adopted":"true","kflare.dev/creating":null},"finalizers":["kflare.dev/finalizer"],"labels":{"kflare.dev/tunnel-id":"t1"},"resourceVersion":"","uid":"uid-edge"}}
                Tunnel apps/edge prepare (no ownership proof needed)
            status: Tunnel apps/edge Ready=False TerminalError: the tunnel is configured locally (config_src is local): its connectors read a file and ignore the settings in Cloudflare; migrate it in the dashboard, or create a new tunnel
            next: Tunnel apps/edge Resync
        "#]],
    );
}

#[test]
fn a_tunnel_that_was_renamed_in_the_dashboard_is_named_back_and_none_is_made() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: other, config_src: cloudflare, status: healthy, deleted_at: null}
issued: tokenOfEdge1
kept: {edge: {owner: uid-edge, value: tokenOfEdge1}}
",
        &expect![[r#"
            stage
              PATCH /accounts/000000000000000000000000000000ac/cfd_tunnel/t1 {"name":"edge"} as kflare/token/CF_API_TOKEN
                Tunnel apps/edge update [name: "other" -> "edge"] (status records t1)
            status: Tunnel apps/edge Ready=True Synced: Tunnel is in sync with Cloudflare
            next: Tunnel apps/edge Drift
        "#]],
    );
}

#[test]
fn a_token_that_cannot_be_read_keeps_the_secret() {
    check(
        "Tunnel",
        "
objects:
- metadata: {name: edge, namespace: apps, finalizers: [kflare.dev/finalizer], labels: {kflare.dev/tunnel-id: t1}}
  spec: {name: edge, accountRef: {name: acct}}
  status: {tunnelID: t1, credentialsSecretName: edge}
live:
- {id: t1, name: edge, config_src: cloudflare, status: healthy, deleted_at: null}
kept: {edge: {owner: uid-edge, value: tokenOfEdge1}}
",
        &expect![[r#"
            status: Tunnel apps/edge Ready=False APIError: cannot read the object's token from Cloudflare: Cloudflare answered HTTP 200 without an error message; kflare tries again within five minutes
            next: Tunnel apps/edge Fault(None)
        "#]],
    );
}
