# The connector's steps in testing/kube-apiserver/run: Pod Security, admission, availability and rollouts.
# They expect the CloudflareAccount and the Zone of the samples, and no running operator.
# shellcheck shell=bash disable=SC2154 # testing/kube-apiserver/run and testing/lib/sandbox.bash set the variables.

# create_tenant NAME: a namespace that enforces Pod Security `restricted`. Sets `connector` to its future Deployment.
create_tenant() {
    tenant=$1
    connector=(-n "$tenant" "deployment/$tenant-cloudflared")
    quietly create namespace "$tenant"
    quietly label namespace "$tenant" pod-security.kubernetes.io/enforce=restricted
}

# Gives the tenant a Tunnel and an Ingress.
add_tunnel() {
    sed "s/namespace: default/namespace: $tenant/; s/name: web$/name: $tenant/; s/cloudflare-tunnel$/$tenant/; s/shop.example/$tenant.example/" \
        deploy/samples/ingress.yaml | quietly apply -f -
}

connector_field() { k get "${connector[@]}" -o "jsonpath=$1"; }
has_pod() { k get pods -n "$tenant" -o name | grep .; }
has_other_token() { [ "$(connector_field '{.metadata.annotations.kflare\.dev/token-hash}')" != "$1" ]; }

rotate_token() {
    local hash
    hash=$(connector_field '{.metadata.annotations.kflare\.dev/token-hash}')
    control PATCH "tunnels/$(k get -n "$tenant" "tunnel/$tenant" -o 'jsonpath={.status.tunnelID}')" \
        --data "{\"tunnel_secret\": \"$(head -c 32 /dev/urandom | base64)\"}" >/dev/null
    eventually "the new token reaches the Deployment" has_other_token "$hash"
}

# applies_are NUMBER WHEN: kflare has sent so many patches for the tenant's Deployment.
applies_are() {
    local count
    count=$(audited | grep -F '"verb":"patch"' | grep -cF "/deployments/$tenant-cloudflared" || true)
    [ "$count" = "$1" ] || fail "$2, kflare has applied the Deployment $count times instead of $1"
}

webhook_is_active() {
    k create deployment -n "$tenant" probe --image cloudflared --dry-run=server -o json | grep mirror.example.com
}

start_webhook() {
    local certificate=$scratch/kubernetes/certificates/apiserver
    # The API server's own certificate is valid for 127.0.0.1.
    python3 -B testing/kube-apiserver/webhook.py "$certificate".{crt,key} >"$scratch/webhook.port" 2>"$scratch/webhook.log" &
    children+=("$!")
    eventually "the webhook listens" grep . "$scratch/webhook.port"
    quietly apply -f - <<MANIFEST
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: mirror}
webhooks:
- name: mirror.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 30
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $tenant}}
  rules: [{apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE, UPDATE]}]
  clientConfig: {url: "https://127.0.0.1:$(cat "$scratch/webhook.port")", caBundle: $(base64 -w 0 "$certificate.crt")}
MANIFEST
    eventually "the webhook is active" webhook_is_active
}

connector_settles_under_admission() {
    local lines image='{.spec.template.spec.containers[?(@.name=="cloudflared")].image}' mirrored
    local flags=(--cloudflared-deployment-config "$scratch/admitted.json" --cloudflared-token-interval 1s)
    cat >"$scratch/admitted.json" <<'FILE'
{
  "resources": {"requests": {"cpu": "10m", "memory": "32Mi"}},
  "volumes": [{"name": "origin-ca", "configMap": {"name": "origin-ca", "optional": true}}],
  "volumeMounts": [{"name": "origin-ca", "mountPath": "/etc/origin-ca", "readOnly": true}]
}
FILE
    apply_policies "$(<"$scratch/admitted.json")"
    create_tenant admitted
    start_webhook
    add_tunnel
    start_operator admission "${flags[@]}"
    eventually "the disruption budget exists" k get -n "$tenant" "poddisruptionbudget/$tenant-cloudflared"
    eventually "the connector has a Pod" has_pod
    field_is '{.items[0].spec.volumes[*].name}' origin-ca -n "$tenant" pods ||
        fail "the Pod should mount the CA and no ServiceAccount token: $(k get -n "$tenant" pods -o yaml)"
    holds "a restricted namespace admits the connector's Pod, with a mounted CA and without a ServiceAccount token"

    mirrored=$(connector_field "$image")
    [[ $mirrored == mirror.example.com/cloudflare/cloudflared:* ]] || fail "the webhook did not rewrite the image $mirrored"
    applies_are 1 "after the create"
    rotate_token
    stop_operator
    applies_are 2 "after a new token"
    lines=$(wc -l <"$audit")
    start_operator admission-restarted "${flags[@]}"
    # The Secret is read last, and SIGTERM lets the reconcile finish.
    eventually "the restarted operator reads the connector" was_audited "$lines" "/secrets/$tenant-cloudflared"
    stop_operator
    applies_are 2 "after a restart"
    quietly set image "${connector[@]}" cloudflared=example.com/other:1
    start_operator admission-edited "${flags[@]}"
    eventually "the connector's image is restored" field_is "$image" "$mirrored" "${connector[@]}"
    stop_operator
    applies_are 3 "after a manual edit"
    quietly delete mutatingwebhookconfiguration/mirror
    holds "under a policy that rewrites the connector, kflare applies only for a new token or a manual edit"
}

was_warned() { # KIND TEXT
    k get events -n "$tenant" --field-selector "reason=ConnectorUnavailable,involvedObject.kind=$1" -o 'jsonpath={..message}' | grep -F "$2"
}
is_measured_as() {
    curl --silent --fail --noproxy '*' "http://$metrics_address/metrics" |
        grep -xF "kflare_connector_unavailable{connector=\"$tenant/$tenant-cloudflared\"} $1"
}

# Does the kubelets' part for the tenant's scheduled Pods: removes those that are being deleted, and reports the others
# as ready for longer than minReadySeconds.
run_pods() {
    local name node deleted ready='{"type": "Ready", "status": "True", "lastTransitionTime": "2020-01-01T00:00:00Z"}'
    k get pods -n "$tenant" -o 'jsonpath={range .items[*]}{.metadata.name},{.spec.nodeName},{.metadata.deletionTimestamp}{"\n"}{end}' |
        while IFS=, read -r name node deleted; do
            if [ -n "$deleted" ]; then
                k delete pod -n "$tenant" "$name" --force --wait=false
            elif [ -n "$node" ]; then
                k patch pod -n "$tenant" "$name" --subresource status --patch "{\"status\": {\"phase\": \"Running\", \"conditions\": [$ready]}}"
            fi
        done
}
has_rolled_out() {
    run_pods
    field_is '{.status.observedGeneration} {.status.replicas} {.status.updatedReplicas} {.status.availableReplicas}' \
        "$(connector_field '{.metadata.generation}') 4 4 4" "${connector[@]}"
}

start_four_nodes() {
    local node room='{"status": {"allocatable": {"pods": "100", "cpu": "8", "memory": "8Gi"}}}'
    for node in node-{1..4}; do
        quietly create -f - <<<"{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"metadata\": {\"name\": \"$node\"}}"
        quietly label "node/$node" "kubernetes.io/hostname=$node"
        quietly patch "node/$node" --subresource status --patch "$room"
        quietly patch "node/$node" --patch '{"spec": {"taints": null}}'
    done
    "$SCHEDULER" --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 >"$scratch/scheduler.log" 2>&1 &
    children+=("$!")
}

# Takes over two minutes, the time that kflare allows a connector to start.
connector_is_reported_and_rolls() {
    local flags=(--cloudflared-deployment-config "$scratch/crowded.json" --cloudflared-replica-count 4)
    cat >"$scratch/crowded.json" <<'FILE'
{
  "securityContext": {"runAsUser": 0},
  "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchExpressions": [{"key": "kflare.dev/tunnel", "operator": "Exists"}]}}
  ]}}
}
FILE
    apply_policies "$(<"$scratch/crowded.json")"
    create_tenant crowded
    add_tunnel
    start_operator crowded "${flags[@]}" --cloudflared-token-interval 1s --metrics-bind-address 127.0.0.1:0
    eventually "the operator serves metrics" grep -q ' serving metrics ' "$scratch/crowded.log"
    metrics_address=$(sed -n 's/.* serving metrics address=\([^ ]*\).*/\1/p' "$scratch/crowded.log")
    eventually "the Tunnel has the Warning" was_warned Tunnel "violates PodSecurity"
    eventually "the Ingress has the Warning" was_warned Ingress "violates PodSecurity"
    eventually "the metric is 1" is_measured_as 1
    holds "when Pod Security rejects the connector's Pods, the Tunnel, its Ingress and the metric say so"

    start_four_nodes
    quietly label namespace "$tenant" pod-security.kubernetes.io/enforce-
    # Any edit ends the ReplicaSet controller's backoff.
    quietly annotate -n "$tenant" replicasets --all retry=now
    eventually "four Pods are available" has_rolled_out
    eventually "the metric is 0" is_measured_as 0
    rotate_token
    eventually "the four Pods are replaced" has_rolled_out
    stop_operator
    holds "four replicas with required anti-affinity roll on four nodes"

    echo '{"strategy": {"type": "Recreate"}}' >"$scratch/crowded.json"
    start_operator recreate "${flags[@]}"
    eventually "the strategy is Recreate" field_is '{.spec.strategy}' '{"type":"Recreate"}' "${connector[@]}"
    stop_operator
    holds "the strategy can be changed to Recreate"
}
