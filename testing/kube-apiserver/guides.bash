# shellcheck shell=bash
# Follows the guides for upgrading, moving, rolling back and uninstalling. Sourced by .ci/kube-apiserver.
# shellcheck disable=SC2154 # The caller sets scratch, cloudflare_url and token.

# The CRDs (without descriptions), roles and samples of commit 8fb659bf, in the namespace `released`. Every later binary
# must work with them, so never regenerate them.
RELEASED=testing/kube-apiserver/released

# steps_of PAGE FIRST LAST [SKIP]: a script of the page's shell blocks and manifests between the lines that match the two
# patterns. It leaves out the blocks that match SKIP, and YAML that is no whole manifest.
steps_of() {
    sed -n "/$2/,/$3/p" "$1" | SKIP=${4:-} awk '
        !is_open && /^ *```/ { is_open = 1; language = $1; indent = index($0, "`"); text = ""; next }
        !is_open { next }
        !/^ *```$/ { text = text substr($0, indent) "\n"; next }
        { is_open = 0 }
        ENVIRON["SKIP"] != "" && text ~ ENVIRON["SKIP"] { next }
        language == "```sh" { printf "%s", text }
        language == "```yaml" && text ~ /(^|\n)apiVersion:/ { printf "kubectl apply -f - <<\047EOF\047\n%sEOF\n", text }' | grep ''
}

# yaml_of PAGE FIRST LAST: the content of the page's YAML blocks between those lines, such as chart values.
yaml_of() {
    local fence='^ *```'
    sed -n "/$2/,/$3/p" "$1" | sed -n "/${fence}yaml/,/$fence\$/{/$fence/!p}" | grep ''
}

# steps_succeed PAGE FIRST LAST [SKIP]: runs that script.
steps_succeed() {
    local jq
    jq=$(.ci/tool jq)
    steps_of "$@" >"$scratch/steps" || fail "$1 has no steps after $2"
    ! grep -q 'curl .*https://' "$scratch/steps" || fail "a step of $1 after $2 would leave the sandbox"
    # The pages' time limits are too short for a slow machine, a plan with changes exits with 2, and no terminal can confirm.
    sed -i -E -e "/^kubectl( -n [^ ]+)? wait /{s/ --timeout=[0-9a-z]+//; s/ wait / wait --timeout=${DEADLINE}s /}" \
        -e '/^kflare plan /s/[^|\]$/& || [ $? -eq 2 ]/' -e 's/^kflare uninstall.*/& --yes/' "$scratch/steps"
    PATH=$(dirname "$(command -v "$KUBECTL")"):${jq%/*}:$PATH env -C "$scratch" timeout "$DEADLINE" bash -euo pipefail steps \
        >"$scratch/steps.log" 2>&1
}
follow() { steps_succeed "$@" || fail "the steps of $1 after $2"; }

check() { "$KFLARE" check --cloudflare-api-url "$cloudflare_url" --namespace released >"$scratch/check.log" 2>&1; }
# check_said PATTERN: one result of the last check matches, however its lines were wrapped.
check_said() { sed -zE 's/\n +/ /g' "$scratch/check.log" | grep -- "$1" >/dev/null; }
edge_tunnel() { k get -n released tunnel/edge -o 'jsonpath={.status.tunnelID}'; }
keep_cloudflare() { "$KFLARE" uninstall --cloudflare-api-url "$cloudflare_url" --keep-cloudflare --yes >"$scratch/uninstall.log" 2>&1; }
cloudflare_writes_are() { control GET counts | grep -E "\"writes\": $1\\b" >/dev/null || fail "expected $1 writes: $(control GET log)"; }

released_crds_and_roles_suffice() {
    quietly apply -f "$RELEASED/crds.json" -f "$RELEASED/roles.yaml"
    eventually "the CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    use_account released released
    start_operator released
    sed "s/replace-with-an-API-token-of-your-account/$token/" "$RELEASED/resources.yaml" | quietly apply -f -
    ready cloudflare -A --all
    grep -q 'WARN.*may not get its CRDs' "$scratch/released.log" || fail "no warning names the missing permission"
    holds "every kind becomes Ready with the released CRDs and roles"
}

later_kinds_block_nothing() {
    grep -q 'WARN.*some CRDs are missing' "$scratch/released.log" || fail "no warning names the kinds that are off"
    # Otherwise the hosts are down, which fails the check.
    control POST zones/example.com/activate >/dev/null
    quietly create service externalname -n default app --external-name app.example.net --tcp 80
    control POST "tunnels/$(edge_tunnel)/connectors" --data '{}' >/dev/null
    eventually "kflare check passes" check
    plan --all >"$scratch/plan.log" 2>&1 || fail "kflare plan needs the later kinds"
    k get cloudflareaccount/main -o json | "$(.ci/tool jq)" '.metadata = {name: "second"}' | quietly create -f -
    sed 's/namespace: default/namespace: released/; s/name: main/name: second/; s/example\(.\)com/second\1org/' \
        deploy/samples/zone.yaml | quietly create -f -
    ready -n released zone/second-org
    quietly delete --wait=false -n released zone/second-org cloudflareaccount/second
    eventually "the Zone and its account are deleted" is_gone -n released zone/second-org cloudflareaccount/second
    holds "kinds without a CRD block no command and no deletion"
}

gateway_api_without_rights_blocks_nothing() {
    quietly apply -f crates/harness/src/world/gateway-crds.yaml
    eventually "the CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    eventually "the operator names the missing rights" grep -q 'may not list Gateway API' "$scratch/released.log"
    check || fail "kflare check fails without a GatewayClass"
    KUBECONFIG=$scratch/account plan --all --operator-namespace released >"$scratch/plan.log" 2>&1 || fail "kflare plan needs new rights"
    quietly create -f - <<<'{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "GatewayClass",
        "metadata": {"name": "ours"}, "spec": {"controllerName": "kflare.dev/gateway"}}'
    if check || ! check_said 'GatewayClass ours.*gatewayAPI.enabled'; then fail "kflare check does not name the missing rights"; fi
    quietly delete -f crates/harness/src/world/gateway-crds.yaml
    control DELETE "tunnels/$(edge_tunnel)/connectors" >/dev/null
    quietly delete -n default service/app
    holds "the released roles suffice in a cluster with Gateway API, until kflare has a GatewayClass"
}

resources_move_with_their_policies() {
    quietly create namespace moved
    k get -n released {configmap,secret}/counter -o yaml | sed 's/namespace: released/namespace: moved/' | quietly create -f -
    quietly annotate -n released d1database/orders kflare.dev/deletion-policy=retain
    quietly annotate -n released queue/jobs kflare.dev/adopted=true
    control DELETE log >/dev/null
    FROM=released TO=moved follow docs/operations.md '^## Move resources' '^## '
    # One upload for each Worker.
    cloudflare_writes_are 2
    # The zone has been active, so its deletion would wait.
    quietly annotate -n moved zones --all kflare.dev/deletion-policy=delete
    quietly delete --wait=false -n moved -f "$scratch/moved.json"
    eventually "the moved resources are deleted" is_gone -n moved -f "$scratch/moved.json"
    control DELETE objects/d1/orders >/dev/null || fail "the retained database was deleted"
    control DELETE objects/queue/jobs >/dev/null || fail "the adopted queue was deleted"
    [ "$(control GET objects)" = "[]" ] || fail "Cloudflare still has: $(control GET objects)"
    holds "the manual's steps move every kind, and each keeps its deletion policy"
}

uninstall_releases_a_stuck_namespace() {
    sed 's/namespace: default/namespace: released/' deploy/samples/kv_namespace.yaml | quietly create -f -
    ready -n released kvnamespace/sessions
    eventually "kflare check passes" check
    ! keep_cloudflare || fail "finalizers were removed while the operator ran"
    stop_operator
    ! check || fail "kflare check passed without an operator"
    follow docs/migrate-from-go-kflare.md '^Remove the field' '^## '
    field_is '{.status.protectedTokenSecret}' "" cloudflareaccount/main || fail "the Go kflare could not read the account"
    quietly create ingress -n released web --rule 'web.example.com/=web:80'
    quietly patch -n released ingress/web --patch '{"metadata": {"finalizers": ["strrl.dev/cloudflare-tunnel-ingress-controller-controlled"]}}'
    control DELETE log >/dev/null
    quietly delete --wait=false namespace/{released,moved} cloudflareaccount/main
    keep_cloudflare || fail "kflare uninstall --keep-cloudflare"
    eventually "the namespace is deleted" is_gone namespace/released cloudflareaccount/main
    cloudflare_writes_are 0
    control DELETE objects/kv/sessions >/dev/null
    holds "kflare check finds the leader, and uninstall --keep-cloudflare releases a terminating namespace"
}
