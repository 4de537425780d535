# shellcheck shell=bash
# Follows the pages that a new user starts with, each route on an empty cluster. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch, cloudflare_url and operator.

QUICK_START=docs/quick-start.md
COMMANDS_MAX=5
YAML_LINES_MAX=12

# What the pages take for granted: an active zone, and a token with exactly the permissions that the manual lists.
prepare_new_user() {
    local zone permissions
    export CLOUDFLARE_API_URL=$cloudflare_url REGISTRY=registry.example.com TOKEN=token-with-the-listed-permissions-000000
    ACCOUNT_ID=0123456789abcdef0123456789abcdef
    permissions=$(sed -En 's/, which [^|]* \|/ |/; s/^\| (Account|Zone) \| (.*) \| (Read|Edit) \|$/"\2 \3"/p' docs/install.md | paste -sd, -)
    control POST tokens --data "{\"secret\": \"$TOKEN\", \"account_id\": \"$ACCOUNT_ID\", \"permissions\": [$permissions]}" >/dev/null
    zone=$(control POST zones --data "{\"name\": \"example.com\", \"account_id\": \"$ACCOUNT_ID\"}" | grep -oE '[0-9a-f]{32}')
    control POST "zones/$zone/activate" >/dev/null
    # The simulated edge looks for the Service in the sandbox's own Kubernetes.
    quietly --kubeconfig "$scratch/kubeconfig" create service clusterip blog --tcp 80
    edge_url=$(grep -m 1 '"serving"' "$scratch/sandbox.log" | "$(.ci/tool jq)" --raw-output .edge)
    use_manuals_programs
}

# Lets `follow` find the programs and files that the manual's commands name.
use_manuals_programs() {
    HELM=${HELM:-$(.ci/tool helm)}
    mkdir "$scratch/bin"
    ln -s "$(realpath "$(command -v "$HELM")")" "$scratch/bin/helm"
    ln -s "$(realpath "$(command -v "$KFLARE")")" "$scratch/bin/kflare"
    ln -s "$(type -P true)" "$scratch/bin/docker"
    ln -s "$PWD/deploy" "$scratch/deploy"
    PATH=$scratch/bin:$PATH
}

# Variables answer the questions of `kflare init`, because there is no terminal.
follow_with_answers() { CLOUDFLARE_API_TOKEN=$TOKEN OWNER_ID=production KFLARE_IMAGE=$REGISTRY/kflare follow "$@"; }
run_quick_start() {
    with_kubelet follow_with_answers "$QUICK_START" '^# ' '^## Add a login method'
    ready accessapplication/blog.example.com
}

# with_pods_variables COMMAND...
with_pods_variables() {
    local name value secret key
    while IFS='|' read -r name secret key value; do
        [ -z "$secret" ] || value=$(k get -n kflare-system "secret/$secret" -o "jsonpath={.data.$key}" | base64 --decode)
        local -x "$name=$value"
    done < <(k get -n kflare-system deployment/kflare \
        -o 'jsonpath={range ..containers[0].env[*]}{.name}|{..secretKeyRef.name}|{..secretKeyRef.key}|{.value}{"\n"}{end}')
    "$@"
}

# Runs kflare with the ServiceAccount, variables, file and init container that the chart gives to its Pod.
start_charts_operator() { with_pods_variables start_charts_containers; }
start_charts_containers() {
    local init
    k get -n kflare-system configmap/kflare-cloudflared-config -o 'jsonpath={.data.config\.json}' >"$scratch/cloudflared.json"
    use_account kflare-system kflare
    read -ra init <<<"$(k get -n kflare-system deployment/kflare -o 'jsonpath={..initContainers[0].args[*]}')"
    if [ "${#init[@]}" -gt 0 ]; then
        KUBECONFIG=$cluster_files/account NAMESPACE=kflare-system CLOUDFLARED_DEPLOYMENT_CONFIG=$scratch/cloudflared.json \
            timeout "$DEADLINE" "$KFLARE" "${init[@]}" --cloudflare-api-url "$cloudflare_url" >"$scratch/init-container.log" 2>&1 ||
            fail "the init container: kflare ${init[*]}"
    fi
    start_operator chart --cloudflared-deployment-config "$scratch/cloudflared.json"
}

# Does a kubelet's part, without which `helm --wait` would not return: runs kflare's current Pod, and reports Pods as ready.
act_as_kubelet() {
    local pod template ready='{"type": "Ready", "status": "True", "lastTransitionTime": "2020-01-01T00:00:00Z"}'
    local names='jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {end}'
    for pod in $(k get pods -A --field-selector status.phase=Pending -o "$names"); do
        template=$(k get -n kflare-system deployment/kflare -o 'jsonpath={.spec.template}')
        if [ "$template" != "${running_template:-}" ]; then
            [ -z "${running_template:-}" ] || stop_operator
            running_template=$template
            start_charts_operator
            eventually "the operator leads" leads chart
        fi
        k patch -n "${pod%/*}" pod "${pod#*/}" --subresource status \
            --patch "{\"status\": {\"phase\": \"Running\", \"conditions\": [$ready]}}" || true
    done >/dev/null
}

# with_kubelet COMMAND...: the command bounds its own time.
with_kubelet() {
    "$@" &
    local command=$!
    children+=("$command")
    until gone "$command" 2>/dev/null; do
        act_as_kubelet
        sleep 0.5
    done
    ends_well "$command" "$DEADLINE" "$*"
}

add_endpoint() { # SERVICE PORT
    quietly create -f - <<MANIFEST
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: $1, labels: {kubernetes.io/service-name: $1}}
addressType: IPv4
ports: [{name: "$2", port: $2}]
endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}}]
MANIFEST
}

# Gives the Service an endpoint, and connects the default tunnel's cloudflared.
start_workloads() {
    local tunnel
    add_endpoint blog 80
    eventually "the Ingress has an address" has_address blog
    tunnel=$(has_address blog)
    control POST "tunnels/${tunnel%%.*}/connectors" --data '{}' >/dev/null
    eventually "cloudflared is available" connector_runs
}
connector_runs() {
    local connector=(-n kflare-system deployment/controlled-cloudflared-connector) replicas
    act_as_kubelet
    replicas=$(k get "${connector[@]}" -o 'jsonpath={.spec.replicas}') && field_is '{.status.availableReplicas}' "$replicas" "${connector[@]}"
}

edge_answers() { # STATUS PATH [NAME]
    curl --silent --noproxy '*' --header "Host: ${3:-blog}.example.com" --write-out '\nstatus %{http_code}\n' "$edge_url$2" \
        >"$scratch/edge.log"
    grep -qx "status $1" "$scratch/edge.log"
}
# Access answers 403 whatever lies behind it.
is_behind_login() { edge_answers 403 "$@" && grep -q 'behind  *200' "$scratch/edge.log"; }
# CLOUDFLARE_API_URL sends the request to the sandbox's edge.
visit_confirms_login() {
    local words
    read -ra words <<<"$(sed -n 's/^\$ kflare check/check/p' "$QUICK_START")"
    kflare "${words[@]}" >"$scratch/visit.log" 2>&1 && grep -q '^ok .*blog.example.com/: Access stops strangers' "$scratch/visit.log"
}
finds_the_operator() { kflare "$@" >"$scratch/$1.log" 2>&1 && grep -q 'kflare-system/kflare\b' "$scratch/$1.log"; }

quick_start_is_short() {
    local lines commands
    steps_of "$QUICK_START" '^# ' '^## Add a login method' >"$scratch/steps"
    lines=$(sed -n '/<<.*EOF/,/^EOF$/p' "$scratch/steps" | grep -vc EOF)
    # A line that is continued is not counted, but each command of a pipeline or a list is.
    commands=$(sed '/<<.*EOF/,/^EOF$/{/<<.*EOF/!d}' "$scratch/steps" | sed -E 's/&&|[;|]|\$\(/\n/g' | grep -c '[^\]$')
    [ "$commands" -le "$COMMANDS_MAX" ] || fail "the quick start has $commands commands, more than $COMMANDS_MAX"
    [ "$lines" -le "$YAML_LINES_MAX" ] || fail "the quick start has $lines lines of YAML, more than $YAML_LINES_MAX"
    [[ $(<"$scratch/steps") == *"$(steps_of README.md '^# ' '^The .quick start' | grep -v EOF)"* ]] || fail "the README has another Ingress"
    holds "the quick start has $commands commands and $lines lines of YAML"
}

quick_start_ends_at_a_login() {
    quietly create service clusterip blog --tcp 80
    run_quick_start
    start_workloads
    eventually "the host refuses a request without a token" is_behind_login /
    eventually "the page's visit confirms the login" visit_confirms_login
    holds "after the quick start, the host refuses a request without an Access token"
    follow "$QUICK_START" '^## Add a login method' '^## '
    product_has access-identity-provider '{"type": "onetimepin"}' >/dev/null || fail "the account has no login method"
    eventually "kflare plan --all finds the operator and no change" finds_the_operator plan --all --verbose
    # A plan that left out the default tunnel would find no change either.
    kflare plan --url https://blog.example.com/ >"$scratch/trace.log" 2>&1 || fail "kflare plan --url"
    grep -q 'behind Access' "$scratch/trace.log" || fail "kflare plan does not see the Ingress"
    eventually "kflare check finds the operator and no failure" finds_the_operator check
    eventually "kflare status finds the operator and no failure" finds_the_operator status
    holds "kflare plan --all, check and status pass without a flag"
}

# Stands in for `kubectl exec`, which `.ci/full pod` really runs.
in_pod() { with_pods_variables env KUBECONFIG="$cluster_files/account" NAMESPACE=kflare-system "$KFLARE" "$@" >"$scratch/in-pod.log" 2>&1; }

commands_work_in_the_pod() {
    local command
    for command in status 'check --visit blog.example.com' 'status --user you@example.com' 'plan --all' clusters; do
        # shellcheck disable=SC2086 # It has several words.
        eventually "kflare $command passes in the Pod" in_pod $command
        ! grep -iE 'incomplete|forbidden' "$scratch/in-pod.log" | grep -vi subjectaccessreviews || fail "kflare $command lacks a right in the Pod"
    done
    k create ingress open --class cloudflare-tunnel --rule 'open.example.com/*=blog:80' --dry-run=client -o yaml >"$scratch/open.yaml"
    in_pod plan -n default -f - <"$scratch/open.yaml" || [ "$?" -eq 2 ] || fail "kflare plan -f - in the Pod"
    grep -q 'open.example.com.*public' "$scratch/in-pod.log" || fail "kflare plan -f - in the Pod does not show the new host"
    holds "kflare status, check, plan and clusters work with the operator's role and variables"
}

init_refuses_the_running_names() {
    local init=(env CLOUDFLARE_API_TOKEN="$TOKEN" kflare init --output "$scratch/second.yaml")
    ! "${init[@]}" --owner-id production >"$scratch/init.log" 2>&1 || fail "a second environment got the first one's owner ID"
    grep -q -e --reuse "$scratch/init.log" || fail "kflare init does not name --reuse"
    "${init[@]}" --owner-id staging >"$scratch/init.log" 2>&1 || fail "kflare init for a second environment"
    holds "kflare init gives a second environment other names"
}

# The unit tests check who gets in. Here a real API server validates the files, and the page's commands run.
recipes_print_their_values() {
    local recipe
    quietly create namespace monitoring
    quietly create namespace argocd
    control POST tokens --data "{\"secret\": \"$TOKEN\", \"account_id\": \"$ACCOUNT_ID\"}" >/dev/null
    follow docs/recipes.md '^# ' '^## '
    for recipe in home-assistant immich n8n argocd; do quietly apply -f "deploy/recipes/$recipe.yaml"; done
    follow docs/dns.md '^## Adopt your domain' '^## '
    follow docs/recipes.md '^## Require a client' '^## '
    ready -n monitoring accessapplication/grafana.example.com
    ready -n argocd accessapplication/argocd.example.com
    ready accessapplication/{photos,n8n}.example.com
    ready cloudflare -A --all
    follow docs/recipes.md '^## Copy the values' '^## '
    [ "$(grep -cE '^(TEAM=|AUD=|CF-Access-Client-(Id|Secret): )[[:alnum:]]' "$scratch/steps.log")" = 4 ] || fail "a recipe's value is missing"
    holds "the recipes become Ready, and their page prints each value to copy"
}

# What docs/upgrade.md advises for a release that has no values file.
save_values() { helm get values kflare -n kflare-system -o yaml >"$scratch/kflare-values.yaml"; }
# change_values YAML: merges it into the values file, and applies that as the manual says.
change_values() {
    local chart=$scratch/merge file=$scratch/kflare-values.yaml
    # Helm does the merge, because no other program here reads YAML.
    mkdir -p "$chart/templates"
    echo '{apiVersion: v2, name: merge, version: 1.0.0}' >"$chart/Chart.yaml"
    echo '{{ toYaml .Values }}' >"$chart/templates/values.yaml"
    helm template "$chart" -f "$file" -f - <<<"$1" >"$chart/merged" || fail "cannot merge $1"
    mv "$chart/merged" "$file"
    VALUES=$file with_kubelet follow docs/upgrade.md '^## Change chart values' '^## '
}

blog_points_at() { product_has record "{\"name\": \"blog.example.com\", \"content\": \"$(id_of tunnel "$1")\"}"; } # TUNNEL

# Follows the advice with which Helm refuses the values of another environment.
environment_is_renamed_in_two_upgrades() {
    change_values 'cloudflare: {tunnelName: live}'
    eventually "the new tunnel exists" id_of tunnel live
    control POST "tunnels/$(id_of tunnel live)/connectors" --data '{}' >/dev/null
    quietly annotate ingresses -A --all kflare.dev/adoption-policy=adopt
    eventually "the host has the new tunnel" blog_points_at live
    change_values 'ownerID: live'
    eventually "the registry has the new owner" cloudflare_has 'owner=live;'
    ready cloudflare -A --all
    eventually "the host refuses a request without a token" is_behind_login /
    holds "the default tunnel and the owner ID change in two upgrades"
}

helm_runs() { helm "$@" --namespace kflare-system --wait --timeout "${DEADLINE}s" >"$scratch/helm.log" 2>&1; }

# The first install created the account as a hook. The upgrade makes it an ordinary object, and moves the token into the chart.
account_outlives_the_release() {
    local uid
    uid=$(k get cloudflareaccount/main -o 'jsonpath={.metadata.uid}')
    with_kubelet helm_runs upgrade kflare deploy/charts/kflare --reuse-values --set "cloudflare.secretRef.name=,cloudflare.apiToken=$TOKEN"
    eventually "the account protects the chart's Secret" \
        field_is '{.metadata.finalizers[0]}' kflare.dev/token-protection -n kflare-system secret/kflare-cloudflare
    stop_operator
    follow docs/upgrade.md '^### Keep everything' '^### '
    field_is '{.metadata.uid}{.metadata.deletionTimestamp}' "$uid" cloudflareaccount/main || fail "the account was deleted"
    field_is '{.metadata.name}{.metadata.deletionTimestamp}' kflare-cloudflare -n kflare-system secret/kflare-cloudflare ||
        fail "the account's Secret was deleted"
    holds "an upgrade and an uninstall keep the chart's account and its Secret"
}

guides_work_in_order() {
    control POST objects/access-identity-provider --data "{\"scope\": \"$ACCOUNT_ID\", \"json\": {\"name\": \"PIN\"}}" >/dev/null
    with_kubelet follow docs/install.md '^## Install with Helm' '^## '
    ACCOUNT_ID=$ACCOUNT_ID with_kubelet follow_with_answers docs/install.md '^## Connect your account' '^## '
    follow docs/ingress.md '^## Expose a Service' '^## '
    start_workloads
    eventually "the host is public" edge_answers 200 /
    follow docs/ingress.md '^## Set annotations' '^### '
    eventually "cloudflared uses HTTPS" cloudflare_has https://blog.default
    follow docs/access.md '^## Require a login' '^## '
    eventually "the host refuses a request without a token" is_behind_login /
    follow "$QUICK_START" '^## Add a login method' '^## '
    follow docs/access.md '^## Name a team once' '^## '
    quietly annotate --overwrite ingress/blog kflare.dev/login=staff
    eventually "the login has only the team" cloudflare_lacks you@example.com
    login_moves_to_an_own_application_and_back
    follow docs/access.md '^## Keep a webhook public' '^## '
    eventually "the webhook is public" edge_answers 200 /webhook
    follow docs/ingress.md '^## Add a tunnel' '^## '
    eventually "the second tunnel has a cloudflared" k get deployment/public-cloudflared
    ready cloudflare -A --all
    holds "the guides to installing, Ingress and Access work in order, in an account that has a one-time PIN"
    later_guides_work_in_order
}
