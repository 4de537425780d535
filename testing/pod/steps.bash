# The steps that the parts share. Every step waits for a state, so a slow machine only takes longer.
# shellcheck shell=bash disable=SC2154,SC2034 # The variables are shared with testing/lib/sandbox.bash and the parts.

# Seconds to wait for any one state. The slowest take about a minute, so this only ends a hang.
DEADLINE=${DEADLINE:-400}
# Pods reach the sandbox under this name, which the gateway resolves to the node.
GATEWAY=cloudflare.sandbox.test
ACCOUNT=0123456789abcdef0123456789abcdef
CHART=oci://127.0.0.1:5000/charts/kflare
CONNECTOR=controlled-cloudflared-connector

# The release under test.
release=kflare namespace=kflare-system
audit=$NODE/audit.log

holds() { printf 'ok  %3d s  %s\n' "$SECONDS" "$1"; }
eventually() { within "$DEADLINE" "$@"; }
quietly() { "$@" >"$scratch/command.out" 2>&1 || fail "$*: $(cat "$scratch/command.out")"; }
k() { kubectl --namespace "$namespace" "$@"; }
field() { k get "${@:2}" -o "jsonpath=$1"; } # JSONPATH OBJECT...
field_is() { [ "$(field "$1" "${@:3}")" = "$2" ]; } # JSONPATH VALUE OBJECT...
ready() { eventually "Ready: $*" kubectl wait --for=condition=Ready --timeout=0 "$@"; }
is_gone() {
    local names
    names=$(k get --ignore-not-found -o name "$@") && echo "$names" && [ -z "$names" ]
}
# Available is not enough: with one replica, a Deployment may have that condition without any Pod.
has_rolled_out() { k rollout status --watch=false "$@" | grep 'successfully rolled out'; }

control() { curl --silent --show-error --fail --request "$1" "$control_url/$2" "${@:3}"; }
cloudflare() { control GET state | jq --exit-status --raw-output "$@"; } # FILTER
has_record() { record_names | grep -xF -- "$1"; }
has_rule() { control GET state | grep -F "\"hostname\": \"$1\""; }
add_zone() { control POST zones --data "{\"name\": \"example.com\", \"account_id\": \"$ACCOUNT\"}" | grep -oE '[0-9a-f]{32}'; }

# call_api PATH FILTER [CURL_ARGUMENT...]: calls the account's part of the sandbox's Cloudflare API.
call_api() {
    curl --silent --show-error --fail --header @<(echo "Authorization: Bearer $token") "${@:3}" \
        "$cloudflare_url/accounts/$ACCOUNT/$1" | jq --exit-status --raw-output "$2"
}
add_tunnel() { call_api cfd_tunnel .result.id --json "{\"name\": \"$1\", \"config_src\": \"cloudflare\"}"; }
tunnel_token() { call_api "cfd_tunnel/$1/token" .result; }

describe_cluster_on_failure() {
    local status=$? pod
    [ "$status" -ne 0 ] || return 0
    kubectl get pods,deployments,ingresses -A -o wide || true
    kubectl get cloudflare -A || true
    kubectl get events -A --field-selector type=Warning,reason!=MissingClusterDNS || true
    for pod in $(k get pods -o name); do
        echo "--- last lines of $pod"
        k logs --all-containers --tail 15 "$pod" || true
    done
    return "$status"
} >&2

in_background() { # LOG COMMAND...
    "${@:2}" >"$NODE/$1.log" 2>&1 &
    # It ends with the node.
    disown
}

# Starts the sandbox and its gateway, and sets `token`.
start_cloudflare() {
    local cluster=$KUBECONFIG address
    start_sandbox --no-operator -f deploy/samples/cloudflare_account.yaml
    token=$(field '{.data.CF_API_TOKEN}' secret/cloudflare-token | base64 --decode)
    KUBECONFIG=$cluster
    address=${control_url#http://}
    quietly openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=authority -keyout "$scratch/ca.key" -out "$scratch/ca.crt"
    quietly openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$GATEWAY" -CA "$scratch/ca.crt" -CAkey "$scratch/ca.key" \
        -addext "subjectAltName=DNS:$GATEWAY" -addext basicConstraints=CA:FALSE -keyout "$scratch/tls.key" -out "$scratch/tls.crt"
    ln -s "$(command -v stand-in)" "$scratch/gateway"
    in_background gateway "$scratch/gateway" -address 10.88.0.1 -name "$GATEWAY" -sandbox "${address%/*}" \
        -certificate "$scratch/tls.crt" -key "$scratch/tls.key"
    eventually "the gateway responds" curl --silent --fail http://10.88.0.1/_sandbox/state
    api_url=http://$GATEWAY/client/v4
}

publish_chart() {
    in_background registry crane registry serve --address 127.0.0.1:5000
    eventually "the registry responds" curl --silent --fail http://127.0.0.1:5000/v2/
    quietly helm package deploy/charts/kflare --destination "$scratch"
    quietly helm push --plain-http "$scratch"/kflare-*.tgz "${CHART%/*}"
}

create_restricted_namespace() {
    quietly kubectl create namespace "$namespace"
    quietly kubectl label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted
}

# deploy install|upgrade [FLAG...]: the only value that it adds is the address of the sandbox.
deploy() {
    quietly helm "$1" "$release" "$CHART" --plain-http --namespace "$namespace" --wait --timeout "${DEADLINE}s" \
        --set "cloudflare.apiUrl=$api_url" "${@:2}"
}

# Follows the steps of docs/upgrade.md, and checks that nothing is left that would block a later deletion.
uninstall() {
    local crds left
    crds=$(kubectl get crds -o name)
    nothing_was_forbidden
    # Without custom resources, the init container may not read the token's Secret or look for a freeze. It expects both refusals.
    [ -n "$crds" ] || excuses=("get /api/v1/namespaces/$namespace/secrets/cloudflare-api" "list /apis/kflare.dev/v1alpha1/cloudflareaccounts")
    deploy upgrade --reuse-values --set prepareUninstall=true
    [ -z "$crds" ] || quietly kubectl delete cloudflare --all -A --timeout "${DEADLINE}s"
    # Helm deletes the roles while the last Pod is still running, so later requests may be forbidden.
    cp "$NODE/audit.log" "$scratch/audit"
    audit=$scratch/audit
    quietly helm uninstall "$release" --namespace "$namespace" --wait --timeout "${DEADLINE}s"
    eventually "all Pods are gone" is_gone pods,deployments -A
    eventually "the release's objects are gone" is_gone clusterroles,clusterrolebindings,ingressclasses,roles,services,secrets -A \
        --selector "app.kubernetes.io/instance=$release"
    left=$(kubectl get ingresses,ingressclasses,secrets -A -o json | jq --raw-output '.items[].metadata | select(.finalizers) | .name')
    [ -z "$left" ] || fail "these objects still have finalizers: $left"
    [ "$(kubectl get crds -o name)" = "$crds" ] || fail "the CRDs were not kept"
    quietly kubectl delete namespace "$namespace" --timeout "${DEADLINE}s"
    holds "the documented uninstall leaves no Pod and no finalizer, and keeps the CRDs"
}

# Prints the three values that serve Ingresses.
ingress_values() { printf 'cloudflare: {accountId: "%s", apiToken: "%s", tunnelName: home}\n' "$ACCOUNT" "$token"; }

apply_samples() { # NAME...
    local name text
    for name in "$@"; do
        text=$(<"deploy/samples/$name.yaml")
        quietly kubectl apply -f - <<<"${text//replace-with-an-API-token-of-your-account/$token}"
    done
}

# apply_ingress NAME: an Ingress for NAME.example.com and its Service, in the namespace default.
apply_ingress() {
    quietly kubectl create service clusterip "$1" --tcp 80
    quietly kubectl create ingress "$1" --class cloudflare-tunnel --rule "$1.example.com/*=$1:80"
}

is_served() { # NAME
    field '{.status.loadBalancer.ingress[0].hostname}' -n default "ingress/$1" | grep cfargotunnel.com &&
        has_record "$1.example.com" && has_rule "$1.example.com"
}

operator_pods() { k get pods --selector "app.kubernetes.io/instance=$release" "$@"; }

# Prints the identity and the restart count of each Pod with the label.
pod_instances() {
    field '{range .items[*]}{.metadata.uid} {.status.containerStatuses[0].restartCount} {.metadata.deletionTimestamp}{"\n"}{end}' \
        pods --selector "$1"
}

# tokens_are_hidden TOKEN...: checks every process of the node, including those in containers, the Pod specs and the logs.
tokens_are_hidden() {
    local commands=$scratch/commands secrets=$scratch/secrets file
    printf '%s\n' "$@" >"$secrets"
    for file in /proc/[0-9]*/cmdline; do
        # A process may exit meanwhile.
        tr '\0' ' ' 2>/dev/null <"$file" || true
        echo
    done >"$commands"
    grep -qE '^(\S*/)?kflare run ' "$commands" || fail "kflare is not among the processes that were checked"
    ! grep -qFf "$secrets" "$commands" || fail "a token is on a command line"
    kubectl get pods -A -o json >"$scratch/pods"
    ! grep -qFf "$secrets" "$scratch/pods" || fail "a token is in the spec of a Pod"
    ! grep -qRFf "$secrets" /var/log/pods || fail "a token is in the log of a Pod"
    holds "no token is on a command line, in a Pod's spec or in a log"
}

# The requests that the API server may refuse, as VERB PATH.
excuses=()

# Prints the forbidden requests of the audit log on standard input that have no excuse.
forbidden_requests() {
    jq --raw-output --arg user "system:serviceaccount:$namespace:" 'select(.responseStatus.code == 403 and (.user.username | startswith($user)))
        | "\(.verb) \(.requestURI | split("?")[0])" | select(IN($ARGS.positional[]) | not)' --args "${excuses[@]}"
}

nothing_was_forbidden() {
    local forbidden planted
    planted=$(jq --null-input --arg name "$namespace" '{verb: "get", requestURI: "/api/v1/namespaces/\($name)/secrets/another",
        responseStatus: {code: 403}, user: {username: "system:serviceaccount:\($name):kflare"}}')
    [ -n "$(forbidden_requests <<<"$planted")" ] || fail "the excuses hide a planted refusal"
    forbidden=$(forbidden_requests <"$audit")
    [ -z "$forbidden" ] || fail "the API server forbade these requests of kflare: $forbidden"
}
