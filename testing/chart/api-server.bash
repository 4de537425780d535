# The chart's steps in testing/kube-apiserver/run: admission, and upgrades, which use `lookup`. No Pod runs here.
# It expects the CRDs and roles that kubectl installed, and the samples.
# shellcheck shell=bash disable=SC2154 # testing/lib/sandbox.bash sets scratch.

HELM=${HELM:-$(.ci/tool helm)}
CHART=deploy/charts/kflare
VALUES=testing/chart/values
PREDECESSORS=testing/pod/predecessors
# Helm stores a release in one Secret, which must still fit when there are this many kinds.
SECRET_BYTES_MAX=1048576
KINDS_PLANNED=20

helm_does() { "$HELM" "$@" >"$scratch/helm.out" 2>&1 || fail "helm $*: $(cat "$scratch/helm.out")"; }
helm_said() { grep -qF -- "$1" "$scratch/helm.out" || fail "helm did not say \"$1\": $(cat "$scratch/helm.out")"; }
helm_refuses() { # TEXT ARGUMENT...
    if "$HELM" "${@:2}" >"$scratch/helm.out" 2>&1; then fail "helm ${*:2} succeeded"; fi
    helm_said "$1"
}

check_says() { # TEXT ARGUMENT...
    "$KFLARE" check --cloudflare-api-url "$cloudflare_url" "${@:2}" >"$scratch/check.log" 2>&1 || true
    check_said "$1"
}
# Runs the command that ends the notes of the last release.
roles_pass_the_check() {
    local words
    read -ra words < <(grep . "$scratch/helm.out" | tail -1)
    eventually "kflare check accepts the roles" check_says '^ok  *Roles' "${words[@]:2}"
}

# Pod Security only warns about a Deployment, so warnings count as errors.
dry_run() { k apply --dry-run=server --warnings-as-errors "$@" >/dev/null; }
is_admitted() { "$HELM" template edge "$CHART" --namespace restricted "$@" | dry_run -f -; }

chart_is_admitted() {
    local values
    quietly apply -f testing/chart/monitoring-crds.yaml
    eventually "the CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    quietly create namespace restricted
    quietly label namespace restricted kflare-system pod-security.kubernetes.io/{enforce,warn}=restricted
    for values in /dev/null "$VALUES"/*.yaml; do
        is_admitted --values "$values" || fail "the API server rejects the chart with $values"
    done
    is_admitted --values "$VALUES/strrl.yaml" --set upgradeFrom=strrl,prepareUninstall=true || fail "it rejects prepareUninstall"
    if is_admitted --set securityContext.allowPrivilegeEscalation=true 2>/dev/null; then fail "Pod Security is not checked"; fi
    dry_run -f deploy/install.yaml || fail "the API server rejects deploy/install.yaml"
    dry_run -k deploy/kustomize || fail "the API server rejects deploy/kustomize"
    holds "a restricted namespace admits the chart with each values file, and the plain manifests"
}

chart_takes_over_from_kubectl() {
    local bytes kinds=(deploy/crds/*.yaml)
    helm_refuses "invalid ownership metadata" install kflare "$CHART" --namespace kflare-system
    quietly patch crd/zones.kflare.dev --type merge --patch '{"spec": {"names": {"shortNames": ["outdated"]}}}'
    helm_does install kflare "$CHART" --namespace kflare-system --take-ownership --force-conflicts
    ! field_is '{.spec.names.shortNames[0]}' outdated crd/zones.kflare.dev || fail "the outdated CRD was not upgraded"
    bytes=$(k get secret -n kflare-system sh.helm.release.v1.kflare.v1 -o 'jsonpath={.data.release}' | base64 --decode | wc -c)
    [ $((bytes * KINDS_PLANNED / ${#kinds[@]})) -lt "$SECRET_BYTES_MAX" ] || fail "the release has $bytes bytes, too many to grow"
    # The binding from deploy/rbac would hide a right that the chart lacks.
    quietly delete clusterrolebinding/kflare
    roles_pass_the_check
    quietly delete clusterrolebinding/kflare-manager
    eventually "kflare check names the missing rights" check_says '^FAIL  *Roles.* may not '
    helm_does uninstall kflare --namespace kflare-system
    quietly get dnsrecord/www
    holds "the chart takes over CRDs from kubectl and keeps them on uninstall; its release has $bytes bytes"
}

strrl_release_is_upgraded() {
    local uid deployment=(-n tunnel deployment/edge-cloudflare-tunnel-ingress-controller) release=(edge "$CHART" --namespace tunnel)
    quietly delete --ignore-not-found ingressclass/cloudflare-tunnel
    helm_does install edge "$PREDECESSORS/strrl" --namespace tunnel --create-namespace --values "$VALUES/tunnel.yaml" \
        --set cloudflared.podLabels.team=edge
    quietly create deployment -n tunnel controlled-cloudflared-connector --image registry.example.com:5000/cloudflared:old
    uid=$(k get "${deployment[@]}" -o 'jsonpath={.metadata.uid}')
    helm_refuses "would delete cloudflared" upgrade "${release[@]}" --reuse-values --set upgradeFrom=none
    helm_refuses "would replace STRRL's controller" upgrade "${release[@]}" --reuse-values --set observeOnly=true
    helm_does install observer "$CHART" --namespace tunnel --values "$VALUES/tunnel.yaml" --set observeOnly=true,customResources=false
    roles_pass_the_check
    helm_does upgrade "${release[@]}" --reuse-values
    field_is '{.spec.strategy.rollingUpdate.maxSurge}' 0 "${deployment[@]}" || fail "both controllers would run at once"
    helm_does upgrade "${release[@]}" --values "$VALUES/tunnel.yaml"
    field_is '{.metadata.uid} {.spec.strategy.rollingUpdate.maxSurge} {..env[?(@.name=="CLOUDFLARED_IMAGE")].value}' \
        "$uid 1 " "${deployment[@]}" || fail "$(k get "${deployment[@]}" -o yaml)"
    helm_does upgrade "${release[@]}" --values "$VALUES/tunnel.yaml" --set cloudflared.image.tag=new
    field_is '{..env[?(@.name=="CLOUDFLARED_IMAGE")].value}' registry.example.com:5000/cloudflared:new "${deployment[@]}" ||
        fail "a tag alone should keep the running repository: $(k get "${deployment[@]}" -o yaml)"
    holds "a release of STRRL's chart admits an observer beside it, and keeps its Deployment and its cloudflared image"
}

go_release_is_upgraded() {
    local uid version deployment=(-n kflare-system deployment/kflare) release=(kflare "$CHART" --namespace kflare-system)
    helm_does install kflare "$PREDECESSORS/go-kflare" --namespace kflare-system --server-side=false
    eventually "the CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    quietly create -f - <<<'{"apiVersion": "kflare.dev/v1alpha1", "kind": "FieldExport", "metadata": {"name": "rule"}}'
    uid=$(k get "${deployment[@]}" -o 'jsonpath={.metadata.uid}')
    # The old container must also be recognized if it relies on its image's entrypoint.
    quietly patch "${deployment[@]}" --type json --patch '[{"op": "remove", "path": "/spec/template/spec/containers/0/command"},
        {"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--secret-namespaces=kflare-system"}]'
    quietly annotate crd/fieldexports.kflare.dev helm.sh/resource-policy-
    helm_refuses "would delete the CRD fieldexports.kflare.dev" upgrade "${release[@]}"
    quietly annotate crd/fieldexports.kflare.dev helm.sh/resource-policy=keep
    for version in 0.7.0-rc.1 0.10.0 1.0.0; do
        quietly label --overwrite "${deployment[@]}" "helm.sh/chart=kflare-$version"
        helm_refuses "has the chart kflare-$version" upgrade "${release[@]}"
    done
    quietly label --overwrite "${deployment[@]}" helm.sh/chart=kflare-0.6.5
    # kflare's own CRD stays after a rollback, and is no obstacle.
    quietly create -f deploy/crds/zonesettings.yaml
    quietly label crd/zonesettings.kflare.dev app.kubernetes.io/managed-by=Helm
    quietly annotate crd/zonesettings.kflare.dev kflare.dev/generated-from- meta.helm.sh/release-{name=kflare,namespace=kflare-system}
    helm_refuses "CRD zonesettings.kflare.dev has another schema" upgrade "${release[@]}"
    quietly annotate crd/zonesettings.kflare.dev kflare.dev/generated-from=kinds
    helm_does upgrade "${release[@]}"
    helm_said "does not manage these resources: FieldExport (1). They"
    field_is '{.spec.minReplicas}' 2 -n kflare-system hpa/kflare || fail "the standby may go"
    quietly get fieldexport/rule
    field_is '{.spec.names.shortNames[0]}' cfworker crd/workerscripts.kflare.dev || fail "the Go kflare's CRD was not upgraded"
    quietly get -n kflare-system horizontalpodautoscaler/kflare
    field_is '{.metadata.uid} {..containers[0].args}' "$uid [\"run\"]" "${deployment[@]}" || fail "$(k get "${deployment[@]}" -o yaml)"
    # The second upgrade no longer finds the Go kflare's container, and kflare's own version is no obstacle.
    quietly label --overwrite "${deployment[@]}" helm.sh/chart=kflare-0.7.0 --field-manager helm
    helm_does upgrade "${release[@]}"
    field_is '{.metadata.labels.rbac\.authorization\.k8s\.io/aggregate-to-edit}' true clusterrole/kflare-edit ||
        fail "the built-in edit role has lost kflare's kinds"
    holds "a release of the Go kflare keeps its Deployment, its autoscaler, its other kinds and the rights of edit"
}

may() { [ "$(k auth can-i --as "system:serviceaccount:$1" "${@:2}")" = yes ]; } # NAMESPACE:ACCOUNT VERB RESOURCE...

# Continues with the release of the previous step, whose Go kflare could use only its own namespace's Secrets.
scoped_releases_run_side_by_side() {
    local first=(kflare "$CHART" --namespace kflare-system) second=(kflare-b "$CHART" --namespace kflare-system --set 'watchNamespaces={restricted}')
    helm_refuses "already manages kflare's custom resources" install "${second[@]}"
    helm_does upgrade "${first[@]}" --set 'watchNamespaces={default},rbac.namespaced=false'
    field_is '{.spec.strategy.rollingUpdate.maxSurge} {..env[?(@.name=="SECRET_NAMESPACES")].value}' "0 kflare-system" \
        -n kflare-system deployment/kflare || fail "two Leases would be held at once, or the limit on Secrets was lost"
    roles_pass_the_check
    helm_does install "${second[@]}"
    field_is '{.metadata.annotations.meta\.helm\.sh/release-name}' kflare crd/zones.kflare.dev || fail "the CRDs changed their owner"
    eventually "the second release may watch its namespace" may kflare-system:kflare-b watch dnsrecords -n restricted
    ! may kflare-system:kflare-b get secrets -n default || fail "the second release may read Secrets outside its namespace"
    holds "two scoped releases share the CRDs, and each has its own Lease and roles"
}

# start_release NAME: runs kflare with the ServiceAccount and the scope that the chart gives to its Pod.
start_release() {
    local settings
    k get -n kflare-system "deployment/$1" -o 'jsonpath={range ..containers[0].env[*]}{.name}={.value}{"\n"}{end}' >"$scratch/$1.env"
    mapfile -t settings < <(grep -E '^(WATCH_|SECRET_NAMESPACES|LEADER_ELECTION_ID|CONTROLLERS)' "$scratch/$1.env")
    use_account kflare-system "$1"
    sed "s|$scratch/account-token|$scratch/$1.token|" "$scratch/account" >"$scratch/$1.kubeconfig"
    mv "$scratch/account-token" "$scratch/$1.token"
    env "${settings[@]}" "$KFLARE" run --kubeconfig "$scratch/$1.kubeconfig" --namespace kflare-system --log-format text \
        --cloudflare-api-url "$cloudflare_url" --metrics-bind-address 0 --health-probe-bind-address 0 >"$scratch/$1.log" 2>&1 &
    children+=("$!")
}

scoped_operators_keep_to_their_namespaces() {
    local team lines
    local -A ingresses=([a]=true [b]=false)
    for team in a b c; do
        quietly create namespace "$team"
        quietly create secret generic -n "$team" cloudflare-token --from-literal=CF_API_TOKEN="$token"
        sed -n '/^kind: CloudflareAccount/,$p' deploy/samples/cloudflare_account.yaml |
            sed "1i apiVersion: kflare.dev/v1alpha1" | sed "s/name: main/name: $team/; s/kflare-system/$team/" | quietly apply -f -
        quietly apply -n "$team" -f - <<<"{\"apiVersion\": \"kflare.dev/v1alpha1\", \"kind\": \"Tunnel\",
            \"metadata\": {\"name\": \"edge\"}, \"spec\": {\"name\": \"team-$team\", \"accountRef\": {\"name\": \"$team\"}}}"
    done
    lines=$(wc -l <"$audit")
    for team in a b; do
        helm_does install "kflare-$team$team" "$CHART" --namespace kflare-system --set "watchNamespaces={$team},serveIngresses=${ingresses[$team]}"
        roles_pass_the_check
        start_release "kflare-$team$team"
    done
    for team in a b; do
        ready -n "$team" tunnel/edge
        quietly get -n "$team" secret/edge
    done
    field_is '{..finalizers}{..conditions}' "" -n c tunnel/edge cloudflareaccount/c || fail "a resource outside both scopes was touched"
    if tail -n "+$((lines + 1))" "$audit" | grep -E '"username":"[a-z:-]*:kflare-(aa|bb)"' | grep -F '"code":403' >"$scratch/forbidden"; then
        fail "the namespaced roles forbade these requests: $(cut -c1-900 "$scratch/forbidden")"
    fi
    holds "two operators run side by side with the chart's namespaced roles"
}

# environment_file NAME: writes NAME.yaml, with the values that `kflare init` gives that environment.
environment_file() {
    cat >"$scratch/$1.yaml" <<VALUES
cloudflare: {accountId: 0123456789abcdef0123456789abcdef, tunnelName: $1, secretRef: {name: cloudflare-token}}
cloudflareAccount: {create: true, name: pinned}
ownerID: $1
registryZone: example.com
crds: {enabled: false}
ingressClass: {name: pinned}
VALUES
}
environment_is() { # OWNER TUNNEL
    field_is '{..env[?(@.name=="OWNER_ID")].value} {..env[?(@.name=="CLOUDFLARE_TUNNEL_NAME")].value}' "$*" -n pinned deployment/pinned-kflare ||
        fail "the release should have the owner ID $1 and the tunnel $2: $(k get -n pinned deployment/pinned-kflare -o yaml)"
}

pinned_release_keeps_its_environment() {
    local name upgrade=(upgrade pinned "$CHART" --namespace pinned) refusal="belong to another environment"
    for name in production staging; do environment_file "$name"; done
    helm_does install "${upgrade[@]:1}" --create-namespace -f "$scratch/staging.yaml"
    helm_refuses "$refusal" "${upgrade[@]}" --reset-then-reuse-values -f "$scratch/production.yaml"
    helm_said 'The release has: ownerID "staging", default tunnel "staging"'
    helm_said 'The values have: ownerID "production", default tunnel "production"'
    helm_refuses "$refusal" "${upgrade[@]}" -f "$scratch/production.yaml" --set fullnameOverride=other
    helm_does "${upgrade[@]}" -f "$scratch/staging.yaml"
    helm_refuses "$refusal" "${upgrade[@]}" --reuse-values --set cloudflare.tunnelName=green,clusterName=green
    # The tunnel's name stays, but the account is another.
    helm_refuses "account ffff" "${upgrade[@]}" --reuse-values --set ownerID=other,cloudflare.accountId=ffffffffffffffffffffffffffffffff
    environment_is staging staging
    [ "$(k get secrets -n pinned -l owner=helm -o name | wc -l)" = 2 ] || fail "a refused upgrade has left a revision"
    # The two steps that the error advises.
    helm_does "${upgrade[@]}" -f "$scratch/production.yaml" --set ownerID=staging
    helm_does "${upgrade[@]}" -f "$scratch/production.yaml"
    environment_is production production
    helm_refuses "$refusal" "${upgrade[@]}" --reset-then-reuse-values -f "$scratch/staging.yaml"
    # A rollback renders nothing, so it can undo both steps at once.
    helm_does rollback pinned 2 --namespace pinned
    environment_is staging staging
    helm_does uninstall pinned --namespace pinned
    quietly delete --wait=false cloudflareaccount/pinned
    holds "the chart refuses another environment's values, and allows one change at a time and a rollback"
}

chart_is_admitted
chart_takes_over_from_kubectl
pinned_release_keeps_its_environment
strrl_release_is_upgraded
go_release_is_upgraded
scoped_releases_run_side_by_side
scoped_operators_keep_to_their_namespaces
