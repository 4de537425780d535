# shellcheck shell=bash
# Prunes Namespaces after the quick start, with the chart's defaults and the real clock. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch.

PREVIEWS=10

# site NAME: a Worker with a KV namespace and a bucket.
site() {
    resource KVNamespace "$1" "accountRef: {name: main}, title: $1"
    resource R2Bucket "$1" "accountRef: {name: main}, name: $1"
    resource WorkerScript "$1" "accountRef: {name: main}, name: $1, compatibilityDate: '2025-09-01',
        script: 'export default { fetch: () => new Response() };',
        bindings: [{name: SESSIONS, kvNamespaceRef: {name: $1}}, {name: MEDIA, r2BucketRef: {name: $1}}]"
}

create_shop_namespace() {
    quietly create namespace shop
    quietly create service clusterip blog --tcp 80
}
shop_is_served() {
    ready cloudflare -A --all
    eventually "the host is behind its login" is_behind_login /
    product_has worker "{bindings: [{namespace_id: \"$(id_of kv shop)\"}, {bucket_name: \"shop\"}]}" >/dev/null ||
        fail "the Worker does not bind the stores: $(control GET objects/worker)"
}

# Cloudflare's objects with their IDs, apart from the registry's records.
object_ids() {
    control GET objects | "$(.ci/tool jq)" --raw-output '.[] | select(.key | contains("._kflare.") | not) | "\(.product) \(.key) \(.id)"' | sort
}
object_ids_are() { object_ids | diff "$1" -; } # FILE
shop_has_its_data() {
    object_ids | grep -E '^(kv|r2) ' | diff "$scratch/stores" - || fail "a store was deleted or replaced"
    product_has kv '{title: "shop", keys: 3}' >/dev/null || fail "the KV namespace has lost its keys"
    product_has r2 '{name: "shop", objects: 5}' >/dev/null || fail "the bucket has lost its objects"
}
check_names_the_kept_store() {
    kflare check >"$scratch/check.log" 2>&1 || true
    check_said "$(id_of kv shop)"
}
check_names_no_store() { ! check_names_the_kept_store; }

shop_is_installed() {
    use_namespace shop
    create_shop_namespace
    # The simulated edge looks for the Service in the sandbox's own Kubernetes.
    quietly --kubeconfig "$scratch/kubeconfig" create namespace shop
    quietly --kubeconfig "$scratch/kubeconfig" create service clusterip -n shop blog --tcp 80
    run_quick_start
    start_workloads
    widen_token "$TOKEN"
    site shop | quietly apply -f -
    shop_is_served
    control PATCH objects/kv/shop --data '{"keys": 3}' >/dev/null
    control PATCH objects/r2/shop --data '{"objects": 5}' >/dev/null
    object_ids | grep -E '^(kv|r2) ' >"$scratch/stores"
    holds "a namespace has a login, an Ingress, a Worker and two stores with data"
}

revert_is_the_whole_recovery() {
    local began=$SECONDS
    quietly delete --wait=false namespace/shop
    eventually "the namespace is deleted" is_gone namespace/shop
    has_no_record blog.example.com || fail "the prune left the host, so the revert would prove nothing"
    shop_has_its_data
    eventually "kflare check warns about the kept KV namespace" check_names_the_kept_store
    holds "the pruned namespace is deleted, and its stores are kept"

    create_shop_namespace
    follow "$QUICK_START" '^## Publish the Service' '^## '
    add_endpoint blog 80
    site shop | quietly apply -f -
    shop_is_served
    shop_has_its_data
    field_is '{..annotations.kflare\.dev/adopted}' "" kvnamespace/shop r2bucket/shop || fail "a store was adopted instead of given back"
    holds "applying the manifests again restores the host with its data, $((SECONDS - began)) s after the prune"
    eventually "kflare check no longer warns" check_names_no_store
}

preview() { # NAME
    site "$1"
    resource D1Database "$1" "accountRef: {name: main}, name: $1"
    resource Queue "$1" "accountRef: {name: main}, name: $1"
    resource AccessApplication "$1" "accountRef: {name: main}, domain: $1.example.com,
        policies: [{name: Me, decision: allow, include: [{email: {email: you@example.com}}]}]"
}

previews_leave_nothing() {
    # So many objects may have to wait for the rate limit.
    local name names DEADLINE=$((DEADLINE * 2))
    mapfile -t names < <(seq -f 'preview-%g' "$PREVIEWS")
    object_ids >"$scratch/before-previews"
    for name in "${names[@]}"; do
        quietly create namespace "$name"
        quietly create service clusterip -n "$name" web --tcp 80
        preview "$name" | quietly apply -n "$name" -f -
        quietly create ingress -n "$name" web --class cloudflare-tunnel --rule "$name.example.com/*=web:80" \
            --annotation "kflare.dev/access=$name"
    done
    ready cloudflare -A --all
    for name in "${names[@]}"; do eventually "$name has a record" has_record "$name.example.com"; done
    quietly delete --wait=false namespace "${names[@]}"
    eventually "the previews are deleted" is_gone namespace "${names[@]}"
    eventually "Cloudflare has only the earlier objects" object_ids_are "$scratch/before-previews"
    ! product_has tunnel-configuration '{config: {ingress: [{hostname: "preview-"}]}}' >/dev/null || fail "a preview still has a tunnel rule"
    shop_is_served
    holds "$PREVIEWS previews with empty stores come and go, and leave nothing"
}

prunes_lose_and_leave_nothing() {
    shop_is_installed
    revert_is_the_whole_recovery
    previews_leave_nothing
}
