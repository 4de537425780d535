# A release shaped like the Go kflare's chart is upgraded in place, with the same values.
# shellcheck shell=bash disable=SC2154,SC2034 # The variables are shared with steps.bash.

set_status() { # OBJECT FIELDS
    quietly k patch "$1" --type merge --subresource status --patch "{\"status\": {$2 \"conditions\": [{\"type\": \"Ready\",
        \"status\": \"True\", \"reason\": \"Synced\", \"message\": \"\", \"lastTransitionTime\": \"2026-01-01T00:00:00Z\"}]}}"
}

# Creates resources as the Go kflare leaves them, their Cloudflare objects, and a cloudflared that the user runs.
imitate_controller() {
    local zone record tunnel api='apiVersion: kflare.dev/v1alpha1' finalizers='finalizers: [kflare.dev/finalizer]'
    zone=$(add_zone)
    tunnel=$(add_tunnel edge)
    record=$(control POST "zones/$zone/dns_records" --data '{"type": "A", "name": "www.example.com", "content": "192.0.2.1", "ttl": 1}' |
        jq --exit-status --raw-output .id)
    control POST objects/worker --data "{\"scope\": \"$ACCOUNT\", \"json\": {\"id\": \"worker\"}}" >/dev/null
    apply_samples cloudflare_account
    quietly k create -f - <<MANIFEST
$api
kind: Zone
metadata: {name: main, $finalizers, labels: {kflare.dev/zone-id: "$zone"}}
spec: {name: example.com, type: full, accountRef: {name: main}}
---
$api
kind: DNSRecord
metadata: {name: www, $finalizers, labels: {kflare.dev/record-id: "$record"}}
spec: {name: www.example.com, type: A, content: 192.0.2.1, zoneRef: {name: main}}
---
$api
kind: Tunnel
metadata: {name: edge, $finalizers, labels: {kflare.dev/tunnel-id: $tunnel}}
spec: {name: edge, accountRef: {name: main}, credentialsSecretRef: {name: edge-token}}
---
$api
kind: WorkerScript
metadata: {name: worker, $finalizers, labels: {kflare.dev/worker-name: worker}}
spec: {name: worker, accountRef: {name: main}, script: "export default { fetch() {} }"}
---
$api
kind: FieldExport
metadata: {name: rule}
MANIFEST
    set_status cloudflareaccount/main '"tokenStatus": "active",'
    set_status zone/main "\"cloudflareMetadata\": {\"zoneID\": \"$zone\"},"
    set_status dnsrecord/www "\"cloudflareMetadata\": {\"zoneID\": \"$zone\", \"recordID\": \"$record\"},"
    set_status tunnel/edge "\"cloudflareMetadata\": {\"tunnelID\": \"$tunnel\"}, \"credentialsSecretName\": \"edge-token\","
    set_status workerscript/worker '"cloudflareMetadata": {"scriptName": "worker"}, "appliedHash": "of-the-go-kflare",'
    quietly k create --field-manager manager -f - <<MANIFEST
apiVersion: v1
kind: Secret
metadata:
  name: edge-token
  ownerReferences: [{$api, kind: Tunnel, name: edge, controller: true, uid: $(field '{.metadata.uid}' tunnel/edge)}]
stringData: {TUNNEL_TOKEN: "$(tunnel_token "$tunnel")"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cloudflared}
spec:
  selector: {matchLabels: {app: cloudflared}}
  template:
    metadata: {labels: {app: cloudflared}}
    spec:
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: cloudflared
        image: localhost/pause:test
        command: [cloudflared, tunnel, --metrics, "0.0.0.0:2000", run]
        envFrom: [{secretRef: {name: edge-token}}]
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
MANIFEST
}

# The Go kflare sets no status.observedGeneration, so this shows that the Ready condition is not a leftover.
is_reconciled() {
    k get "$1" -o json | jq --exit-status \
        '.status.observedGeneration == .metadata.generation and any(.status.conditions[]; .type == "Ready" and .status == "True")'
}
cloudflare_ids() { cloudflare '[.. | objects | select(.deleted_at? == null) | .id? // empty] | unique[]'; }

cat >"$scratch/values.yaml" <<VALUES
defaultDeletionPolicy: retain
driftCheckInterval: 30m
leaderElection: true
logging: {level: info, format: json}
metrics: {enabled: true, secure: true, port: 8080}
autoscaling: {enabled: true, minReplicas: 1, maxReplicas: 3}
resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 1, memory: 512Mi}}
VALUES

create_restricted_namespace
quietly helm install "$release" testing/pod/predecessors/go-kflare --namespace "$namespace" \
    --values "$scratch/values.yaml" --server-side=false --wait --timeout "${DEADLINE}s"
imitate_controller
eventually "cloudflared is available" has_rolled_out deployment/cloudflared
cloudflared=$(pod_instances app=cloudflared)
secret=$(field '{.metadata.uid} {.data}' secret/edge-token)
ids=$(cloudflare_ids)

deploy upgrade --values "$scratch/values.yaml"
for object in cloudflareaccount/main zone/main dnsrecord/www tunnel/edge workerscript/worker; do
    eventually "kflare reconciles $object" is_reconciled "$object"
done
quietly k patch dnsrecord/www --type merge --patch '{"spec": {"content": "192.0.2.2"}}'
eventually "an edit reaches Cloudflare" cloudflare 'any(.dns_records | ..; . == "192.0.2.2")'
[ "$(cloudflare_ids)" = "$ids" ] || fail "objects were created or deleted in Cloudflare: $(control GET history)"
holds "after the upgrade, kflare manages the same zone, record, tunnel and Worker"

[ "$(pod_instances app=cloudflared)" = "$cloudflared" ] || fail "cloudflared was restarted"
field_is '{.metadata.uid} {.data}' "$secret" secret/edge-token || fail "the tunnel's Secret was replaced or changed"
quietly k get fieldexport/rule
holds "cloudflared, its Secret and the resources of other kinds are untouched"
