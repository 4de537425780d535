# shellcheck shell=bash
# Checks that renaming, moving and uninstalling lose nothing. Sourced by testing/kube-apiserver/run.
# It expects a running operator, and neither resources nor Cloudflare objects.
# shellcheck disable=SC2154 # The caller sets token.

apply_named() { # KIND NAMESPACE NAME SPEC-NAME
    quietly apply -f - <<MANIFEST
apiVersion: kflare.dev/v1alpha1
kind: $1
metadata: {namespace: $2, name: $3}
spec: {name: $4, accountRef: {name: main}}
MANIFEST
}
says() { k get "${@:2}" -o 'jsonpath={.status.conditions[0].reason} {.status.conditions[0].message}' | grep -E -- "$1"; }

zone_survives_rename_and_namespace() {
    local zone path='{.status.cloudflareMetadata.zoneID}'
    apply_named Zone team shop example.net
    ready -n team zone/shop
    zone=$(k get -n team zone/shop -o "jsonpath=$path")
    apply_named Zone team prod-shop example.net
    eventually "the new Zone waits" says AlreadyExists -n team zone/prod-shop
    quietly delete --wait=false -n team zone/shop
    ready -n team zone/prod-shop
    field_is "$path" "$zone" -n team zone/prod-shop || fail "the renamed Zone has another zone"
    holds "a renamed Zone keeps its zone"
    control POST "zones/$zone/dns_records" --data '{"type": "MX", "name": "@", "content": "mx.example.org", "priority": 1}' >/dev/null
    # The steps below take less than the two minutes after which kflare would keep the zone and let the Zone go.
    quietly delete --wait=false namespace/team
    eventually "the Zone waits for the record" says 'InUse.*MX example.net' -n team zone/prod-shop
    has_record example.net >/dev/null || fail "the unmanaged record was deleted"
    quietly annotate -n team zone/prod-shop kflare.dev/deletion-policy=delete
    eventually "the Zone is deleted" is_gone -n team zone/prod-shop
    cloudflare_counts 0 example.net
    holds "a deleted namespace keeps a zone with an unmanaged record until the Zone says delete"
}

database_survives_move_and_crd() {
    local database path='{.status.cloudflareMetadata.databaseID}'
    apply_named D1Database default orders orders
    apply_named D1Database default users users
    ready d1databases --all
    database=$(k get d1database/orders -o "jsonpath=$path")
    control PATCH objects/d1/orders --data '{"tables": 1}' >/dev/null
    apply_named D1Database team orders orders
    eventually "the new resource advises retain" says 'NameConflict.*retain.*adopt' -n team d1database/orders
    quietly delete --wait=false d1database/orders
    eventually "the old resource waits" says 'InUse.*team/orders.*retain.*adopt' d1database/orders
    quietly annotate d1database/orders kflare.dev/deletion-policy=retain
    quietly annotate -n team d1database/orders kflare.dev/adoption-policy=adopt
    eventually "the new resource has the database" field_is "$path" "$database" -n team d1database/orders
    holds "a database moves to another namespace"
    control DELETE "objects/d1/$database" >/dev/null
    database=$(k get d1database/users -o "jsonpath=$path")
    quietly delete --wait=false crd/d1databases.kflare.dev
    eventually "the CRD is deleted" is_gone crd/d1databases.kflare.dev
    control DELETE "objects/d1/$database" >/dev/null || fail "the database was deleted with the CRD"
    quietly apply -f deploy/crds/d1databases.yaml
    holds "a deleted CRD keeps its databases"
}

ordinary_actions_lose_nothing() {
    sed "s/replace-with-an-API-token-of-your-account/$token/" deploy/samples/cloudflare_account.yaml | quietly apply -f -
    quietly create namespace team
    database_survives_move_and_crd
    zone_survives_rename_and_namespace
}
