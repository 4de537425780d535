# Starts a real control plane, and `kflare run` as one of its ServiceAccounts. Source it after testing/lib/sandbox.bash.
# shellcheck shell=bash disable=SC2154 # testing/lib/sandbox.bash sets scratch, cloudflare_url and control_url.

# Seconds to wait for any one state. Most arrive within 2 and the slowest within 140, so this only ends a hang.
DEADLINE=300
# The folder for the files of the current cluster. Set it to a new one to start a further control plane.
cluster_files=$scratch

eventually() { within "$DEADLINE" "$@"; }
k() { "$KUBECTL" "$@"; }
quietly() { k "$@" >/dev/null || fail "kubectl $*"; }

passed=0
holds() {
    printf 'ok  %3d s  %s\n' "$SECONDS" "$1"
    passed=$((passed + 1))
}
field_is() { [ "$(k get "${@:3}" -o "jsonpath=$1")" = "$2" ]; } # JSONPATH VALUE OBJECT...
is_gone() {
    local names
    names=$(k get --ignore-not-found -o name "$@") && [ -z "$names" ]
}
ready() { eventually "Ready: $*" k wait --for=condition=Ready --timeout=0 "$@"; }
# Deleting these samples would wait, for the widget's key, the verified address and the active hostname.
confirm_deletion_of_samples() {
    quietly annotate turnstilewidgets,emailroutingaddresses,customhostnames --all kflare.dev/deletion-policy=delete
}

control() { curl --silent --show-error --fail --request "$1" "$control_url/$2" "${@:3}"; }
cloudflare_has() { control GET objects | grep -F -- "$1"; }
product_has() { control GET "objects/$1" | "$(.ci/tool jq)" --exit-status "any(.json | contains($2))"; } # PRODUCT JSON

# Starts a sandbox without an operator, and sets `token` to that of the sample account.
start_cloudflare() {
    start_sandbox --no-operator -o json -f deploy/samples/cloudflare_account.yaml
    token=$(k get secret -n kflare-system cloudflare-token -o go-template='{{index .data "CF_API_TOKEN" | base64decode}}')
}
# manifests FILE...: prints them as one stream, with the sandbox's token in place of the sample's.
manifests() { sed --separate -e '1i ---' -e "s/replace-with-an-API-token-of-your-account/$token/" "$@"; }

# The requests of kflare's ServiceAccount in the audit log, after its first LINES lines.
audited() { tail -n "+$((${1:-0} + 1))" "$audit" | grep -F '"username":"system:serviceaccount:kflare-system:kflare"'; }

start_control_plane() {
    local program=${CONTROL_PLANE:-}
    [ -n "$program" ] || program=$(.ci/tool control-plane)
    # The launcher ends when its standard input is closed.
    [ -p "$scratch/alive" ] || mkfifo "$scratch/alive"
    "$program" -dir "$cluster_files/kubernetes" <"$scratch/alive" >"$cluster_files/server.json" 2>>"$scratch/server.log" 3>&- &
    children+=("$!")
    exec 3>"$scratch/alive"
    eventually "the API server is ready" grep -q kubeconfig "$cluster_files/server.json"
    export KUBECONFIG=$cluster_files/kubernetes/kubeconfig
    audit=$cluster_files/kubernetes/audit.log
}

# use_account NAMESPACE NAME: operators started from now on run as this ServiceAccount, in its namespace.
use_account() {
    namespace=$1
    k create token -n "$1" "$2" --duration 24h >"$cluster_files/account-token"
    cat >"$cluster_files/account" <<CONFIG
apiVersion: v1
kind: Config
current-context: kflare
contexts: [{name: kflare, context: {cluster: test, user: kflare}}]
clusters:
- name: test
  cluster:
    server: "$(k config view -o 'jsonpath={.clusters[0].cluster.server}')"
    certificate-authority: "$cluster_files/kubernetes/certificates/apiserver.crt"
users: [{name: kflare, user: {tokenFile: "$cluster_files/account-token"}}]
CONFIG
}

# start_operator NAME [FLAG...]: sets `operator` to its process ID; it logs to NAME.log.
start_operator() {
    "$KFLARE" run --kubeconfig "$cluster_files/account" --namespace "$namespace" --cloudflare-api-url "$cloudflare_url" \
        --metrics-bind-address 0 --health-probe-bind-address 0 --log-format text "${@:2}" >"$scratch/$1.log" 2>&1 &
    operator=$!
    children+=("$operator")
}
stop_operator() {
    kill -TERM "$operator"
    ends_well "$operator" "$DEADLINE" "kflare run ends on SIGTERM"
}
leads() { grep -q ' leading ' "$scratch/$1.log"; }
