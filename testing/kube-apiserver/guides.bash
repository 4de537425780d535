# shellcheck shell=bash
# Follows the guides for upgrading, moving, rolling back and uninstalling. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch, cloudflare_url and token.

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

check() { "$KFLARE" check --cloudflare-api-url "$cloudflare_url" --namespace old >"$scratch/check.log" 2>&1; }
# check_said PATTERN: one result of the last check matches, however its lines were wrapped.
check_said() { sed -zE 's/\n +/ /g' "$scratch/check.log" | grep -- "$1" >/dev/null; }
keep_cloudflare() { "$KFLARE" uninstall --cloudflare-api-url "$cloudflare_url" --keep-cloudflare --yes >"$scratch/uninstall.log" 2>&1; }
cloudflare_writes_are() { control GET counts | grep -E "\"writes\": $1\\b" >/dev/null || fail "expected $1 writes: $(control GET log)"; }

# Starts an operator in the namespace `old`, whose resources the next two steps move and delete.
operator_waits_for_its_crds() {
    local fields=/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties
    sed 's/kflare-system/old/' deploy/rbac/manager.yaml >"$scratch/roles.yaml"
    quietly apply --server-side -f deploy/crds -f "$scratch/roles.yaml"
    quietly patch crd queues.kflare.dev --type json --patch "[{\"op\": \"remove\", \"path\": \"$fields/deliveryDelay\"}]"
    eventually "the CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    eventually "the CRD lacks the field" lacks_field queue.spec.deliveryDelay
    use_account old kflare
    start_operator old
    eventually "the operator names what to apply" grep -q 'queues.kflare.dev lacks spec.deliveryDelay.*kflare crds' "$scratch/old.log"
    quietly apply --server-side --force-conflicts -f deploy/crds
    sed "s/replace-with-an-API-token-of-your-account/$token/" testing/kube-apiserver/moved.yaml | quietly apply -f -
    ready cloudflare -A --all
    holds "the operator waits for an outdated CRD, and goes on once it is applied"
}
lacks_field() { k explain "${1%.*}" && ! k explain "$1"; }

resources_move_with_their_policies() {
    local credentials
    credentials=$(k get -n old secret/deploy -o 'jsonpath={.data}')
    quietly create namespace moved
    k get -n old {configmap,secret}/counter -o yaml | sed 's/namespace: old/namespace: moved/' | quietly create -f -
    quietly annotate -n old d1database/orders kflare.dev/deletion-policy=retain
    quietly annotate -n old queue/jobs kflare.dev/adopted=true
    control DELETE log >/dev/null
    FROM=old TO=moved follow docs/operations.md '^## Move resources' '^## '
    # One upload for each Worker.
    cloudflare_writes_are 2
    field_is '{.data}' "$credentials" -n moved secret/deploy || fail "the service token has lost its secret"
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
    sed 's/namespace: default/namespace: old/' deploy/samples/kv_namespace.yaml | quietly create -f -
    ready -n old kvnamespace/sessions
    eventually "kflare check passes" check
    ! keep_cloudflare || fail "finalizers were removed while the operator ran"
    stop_operator
    ! check || fail "kflare check passed without an operator"
    field_is '{.status.protectedTokenSecret.namespace}' old cloudflareaccount/main || fail "the Go kflare could not read the account"
    quietly create ingress -n old web --rule 'web.example.com/=web:80'
    quietly patch -n old ingress/web --patch '{"metadata": {"finalizers": ["strrl.dev/cloudflare-tunnel-ingress-controller-controlled"]}}'
    control DELETE log >/dev/null
    quietly delete --wait=false namespace/{old,moved} cloudflareaccount/main
    keep_cloudflare || fail "kflare uninstall --keep-cloudflare"
    eventually "the namespace is deleted" is_gone namespace/old cloudflareaccount/main
    cloudflare_writes_are 0
    control DELETE objects/kv/sessions >/dev/null
    holds "kflare check finds the leader, and uninstall --keep-cloudflare releases a terminating namespace"
}
