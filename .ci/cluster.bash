# Starts a real control plane, and `kflare run` as one of its ServiceAccounts. Source it after .ci/sandbox.bash.
# shellcheck shell=bash disable=SC2154 # .ci/sandbox.bash sets scratch and cloudflare_url.

# Seconds to wait for any one state. Most arrive within 2 and the slowest within 140, so this only ends a hang.
DEADLINE=300
# The folder for the files of the current cluster. Set it to a new one to start a further control plane.
cluster_files=$scratch

eventually() { within "$DEADLINE" "$@"; }
k() { "$KUBECTL" "$@"; }
quietly() { k "$@" >/dev/null || fail "kubectl $*"; }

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
