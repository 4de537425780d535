# shellcheck shell=bash
# Continues `guides_work_in_order` with the shell steps of the other guides, in the same cluster, and then uninstalls.
# Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch.

reason_is() { field_is '{.status.conditions[?(@.type=="Ready")].reason}' "$@"; } # REASON OBJECT...
a_record() { resource DNSRecord "$1" "zoneRef: {name: example-com}, name: $1, type: A, content: $2"; } # NAME ADDRESS

values_file_changes_the_release() {
    local mount
    widen_token "$TOKEN"
    # The steps come faster here than any reader's, and would otherwise wait for the rate limit.
    control PATCH switches --data '{"rate_limit": false}' >/dev/null
    quietly apply -f crates/sandbox/src/kubernetes/gateway-crds.yaml
    cp "$cluster_files/kubernetes/certificates/apiserver.crt" "$scratch/ca.crt"
    # The ConfigMap belongs in each namespace that runs cloudflared.
    follow docs/ingress.md '^### Verify it with a private CA' '^## ' annotate
    use_namespace kflare-system
    follow docs/ingress.md '^### Verify it with a private CA' '^## ' annotate
    use_namespace default
    save_values
    mount=$(sed -n '/^### Verify it with a private CA/,/^## /p' docs/ingress.md | grep -E '^(cloudflared:|  volume)')
    change_values "$mount"$'\ngatewayAPI: {enabled: true}\ncloudflareRateLimit: 0'
    eventually "cloudflared mounts the CA" field_is '{..volumes[?(@.name=="origin-ca")].name}' origin-ca \
        -n kflare-system deployment/controlled-cloudflared-connector
    eventually "cloudflared is available" connector_runs
    follow docs/ingress.md '^### Verify it with a private CA' '^## ' 'create configmap'
    eventually "the tunnel's rule has the CA" cloudflare_has /etc/origin-ca/ca.crt
    holds "a changed values file mounts a private CA and turns on Gateway API"
}

records_are_adopted_renamed_and_retained() {
    local id
    follow docs/dns.md '^## Adopt your domain' '^## '
    follow docs/dns.md '^## Create a zone' '^## Move a zone'
    ready dnsrecords --all
    add_record example.com legacy 192.0.2.11
    a_record legacy 192.0.2.11 | quietly apply -f -
    eventually "the record exists already" reason_is AlreadyExists dnsrecord/legacy
    follow docs/ownership.md '^## Adopt an existing object' '^## '
    follow docs/gitops.md '^## Annotations' '^## '
    eventually "the record is paused" reason_is Paused dnsrecord/www
    quietly annotate dnsrecord/www kflare.dev/paused-
    ready dnsrecord/www
    follow docs/ownership.md '^## Pause a resource' '^## '
    quietly annotate dnsrecord/www kflare.dev/paused-
    ready dnsrecord/www
    id=$(id_of record "A www.example.com")
    k get dnsrecord/www -o json | "$(.ci/tool jq)" '{apiVersion, kind, spec, metadata: {name: "website"}}' >"$scratch/record.yaml"
    follow docs/rename.md '^# ' '^## '
    # The next guide expects the first name.
    sed 's/"website"/"www"/' "$scratch/record.yaml" | quietly apply -f -
    quietly delete --wait=false dnsrecord/website
    ready dnsrecord/www
    follow docs/deletion.md '^# ' '^## '
    [ "$(id_of record "A www.example.com")" = "$id" ] || fail "the record was replaced"
    holds "a record is adopted, paused, renamed and retained"
}

publisher_follows_a_service() {
    quietly create service loadbalancer mqtt --tcp 1883
    add_endpoint mqtt 1883
    quietly patch service/mqtt --subresource status --patch '{"status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.12"}]}}}'
    # The last command fails until the host has its record. A reader would repeat it.
    eventually "kflare status finds the Service's host" steps_succeed docs/dns-publisher.md '^# ' '^## '
    eventually "the host has a record" has_record mqtt.example.com
    quietly annotate service/mqtt external-dns.kubernetes.io/hostname-
    eventually "the record is deleted" has_no_record mqtt.example.com
    holds "a DNSPublisher follows the annotation of a Service"
}

token_has_changed() { [ "$(k get -n shop secret/backups -o 'jsonpath={.data.AWS_ACCESS_KEY_ID}')" != "$1" ]; }

products_get_their_secrets() {
    local key issuer=token-that-issues-other-tokens-0000000000
    follow docs/workers.md '^## Deploy a Worker' '^## '
    PASSWORD=first-password follow docs/hyperdrive.md '^# ' '^## '
    ready hyperdrive/catalog workerroute/shop
    follow docs/hyperdrive.md '^## A database that is not public' '^## '
    follow docs/notifications.md '^## Send alerts to a webhook' '^## '
    widen_token "$issuer"
    quietly create namespace shop
    ISSUER_TOKEN=$issuer follow docs/api-tokens.md '^## Prepare the account' '^## A token for cert-manager'
    ready -n shop apitoken/backups
    key=$(k get -n shop secret/backups -o 'jsonpath={.data.AWS_ACCESS_KEY_ID}')
    follow docs/api-tokens.md '^## Rotate a token' '^## '
    eventually "the Secret has new keys" token_has_changed "$key"
    quietly patch cloudflareaccount/token-issuer --type json \
        --patch '[{"op": "add", "path": "/spec/tokenGrants/-", "value": {"namespaces": {"names": ["default"]}, "buckets": ["logs"]}}]'
    follow docs/logpush.md '^## Send a zone' '^## '
    ready cloudflare -A --all
    holds "the guides to Workers, Hyperdrive, webhooks, API tokens and Logpush work in order"
}

dashboard_change_is_undone() {
    control DELETE "zones/example.com/dns_records/$(id_of record "CNAME blog.example.com")" >/dev/null
    follow docs/troubleshooting.md '^## After a change in the dashboard' '^## '
    eventually "the host is back" is_behind_login /
    holds "a record that was deleted in the dashboard is restored on request"
}

dashboard_change_is_kept() {
    local record
    record=zones/example.com/dns_records/$(id_of record "A legacy.example.com")
    follow docs/incident.md '^## Freeze the account' '^## '
    control PATCH "$record" --data '{"content": "192.0.2.99"}' >/dev/null
    quietly annotate dnsrecord/legacy kflare.dev/reconcile-at=incident
    eventually "the revert waits" reason_is Paused dnsrecord/legacy
    follow docs/incident.md '^## Keep the edits' '^For each resource'
    grep -qF 192.0.2.99 "$scratch/steps.log" || fail "the edit has no patch"
    quietly patch dnsrecord/legacy --type merge --patch '{"spec": {"content": "192.0.2.99"}}'
    follow docs/incident.md '^## Resume' '^## '
    eventually "the record is in sync" reason_is Synced dnsrecord/legacy
    cloudflare_has 192.0.2.99 || fail "the edit was reverted"
    holds "an edit in the dashboard is frozen, kept and resumed"
}

operators_token_is_rotated() {
    local old=$TOKEN
    TOKEN=token-that-replaces-the-first-one-00000000
    widen_token "$TOKEN"
    CLOUDFLARE_API_TOKEN=$TOKEN follow docs/operations.md '^## Rotate a token' '^## '
    control PATCH tokens --data "{\"secret\": \"$old\", \"status\": \"disabled\"}" >/dev/null
    a_record rotated 192.0.2.13 | quietly apply -f -
    ready dnsrecord/rotated
    holds "the operator uses a new token without a restart"
}

plan_passes_as_job() {
    KUBECONFIG=$scratch/plan.kubeconfig CLOUDFLARE_API_TOKEN=token-that-only-reads \
        plan -f "$scratch/tunnel.yaml" --fail-on down,public >"$scratch/plan.log" 2>&1
}

pull_request_job_has_enough_rights() {
    local reads='["Account Settings Read", "Zone Read", "DNS Read", "Cloudflare Tunnel Read", "Access: Apps and Policies Read",
        "Access: Organizations, Identity Providers, and Groups Read"]'
    follow docs/read-only.md '^## Give access to the cluster' '^## '
    control POST tokens --data "{\"secret\": \"token-that-only-reads\", \"account_id\": \"$ACCOUNT_ID\", \"permissions\": $reads}" >/dev/null
    resource Tunnel public 'name: public, accountRef: {name: main}' >"$scratch/tunnel.yaml"
    eventually "the job plans a Tunnel" plan_passes_as_job
    grep -q 'so CLOUDFLARE_API_TOKEN is used' "$scratch/plan.log" || fail "the job has read the operator's Secret"
    holds "the rights and the read-only token of a pull request's job suffice to plan a Tunnel"
}

terraform_objects_are_taken_over() {
    local -x CLOUDFLARE_API_TOKEN=$TOKEN CLOUDFLARE_ACCOUNT_ID=$ACCOUNT_ID
    local file
    control POST objects/queue --data "{\"scope\": \"$ACCOUNT_ID\", \"json\": {\"queue_name\": \"terraform\"}}" >/dev/null
    follow docs/terraform.md '^# ' '^2\. '
    # The page says to remove the manifests of what the cluster already manages, which is all but the queue.
    while read -r file; do
        sed -i "\\|${file#"$scratch/cloudflare/"}|d" "$scratch/cloudflare/kustomization.yaml"
        rm "$file"
    done < <(grep -rLE '^kind: (Queue|Kustomization)$' "$scratch/cloudflare")
    follow docs/terraform.md '^2\. ' '^3\. '
    ready queue/terraform
    follow docs/terraform.md '^4\. ' '^## '
    grep -q '0 writes to Cloudflare' "$scratch/steps.log" || fail "the adoption would write"
    eventually "the queue is adopted" field_is '{.metadata.annotations.kflare\.dev/adopted}' true queue/terraform
    holds "an object of Terraform is observed and then adopted"
}

pruned_data_is_recovered() {
    local id store='accountRef: {name: main}, title: pruned'
    resource KVNamespace pruned "$store" | quietly apply -f -
    ready kvnamespace/pruned
    id=$(id_of kv pruned)
    control PATCH objects/kv/pruned --data '{"keys": 1}' >/dev/null
    quietly delete --wait=false kvnamespace/pruned
    eventually "the deletion waits" reason_is InUse kvnamespace/pruned
    follow docs/gitops.md '^## Recover from a prune' '^## '
    eventually "the resource is deleted" is_gone kvnamespace/pruned
    resource KVNamespace pruned "$store" | quietly apply -f -
    ready kvnamespace/pruned
    [ "$(id_of kv pruned)" = "$id" ] || fail "the KV namespace was replaced"
    holds "the steps after a prune keep a KV namespace"
}

login_moves_with_its_route() {
    local name
    for name in before after; do
        in_both_clusters create namespace "$name"
        in_both_clusters create service clusterip -n "$name" n8n --tcp 5678
    done
    quietly apply -n before -f deploy/recipes/n8n.yaml
    # The recipe has no resource of its own that the guide could move.
    resource AccessPolicy movers 'accountRef: {name: main}, name: Movers, decision: allow, include: [{email: {email: ann@example.com}}]' |
        quietly apply -n before -f -
    ready -n before accesspolicy/movers accessapplication/n8n.example.com{,.public}
    eventually "n8n is behind its login" is_behind_login / n8n
    FROM=before TO=after follow docs/operations.md '^## Move resources' '^## '
    ! grep -q created-for "$scratch/moved.json" || fail "the move has copied the application of an annotation"
    k get -n before ingresses -o json | "$(.ci/tool jq)" '.items[] | {apiVersion, kind, spec, metadata: (.metadata | {name, annotations})}' |
        quietly create -n after -f -
    quietly delete --wait=false namespace/before
    eventually "the old namespace is deleted" is_gone namespace/before
    eventually "the host leads to the new namespace" leads_to n8n.example.com n8n.after.svc
    eventually "its webhooks are public again" edge_answers 200 /webhook/a n8n
    eventually "n8n is behind its login" is_behind_login / n8n
    holds "a login moves to another namespace with its routes"
}

route_becomes_public_again() {
    follow docs/host-ownership.md '^## Share a host' '^## '
    follow docs/access.md '^## Make a route public again' '^## '
    eventually "the host is public" edge_answers 200 /
    holds "a route becomes public again"
}

# Stands in for another controller, with a Gateway and its two routes.
add_other_gateway() {
    local route accepted='{"type": "Accepted", "status": "True", "reason": "Accepted", "message": "",
        "lastTransitionTime": "2020-01-01T00:00:00Z"}'
    sed 's/namespace: network/namespace: default/' testing/moving-in/gateway.yaml | quietly apply -f -
    quietly patch gateway/external --subresource status --type merge --patch '{"status": {"addresses": [{"value": "192.0.2.14"}]}}'
    for route in public internal; do
        quietly patch "httproute/$route" --subresource status --type merge --patch "{\"status\": {\"parents\":
            [{\"parentRef\": {\"name\": \"external\"}, \"controllerName\": \"example.com/proxy\", \"conditions\": [$accepted]}]}}"
    done
}

gateways_are_served_and_published() {
    follow docs/gateway.md '^## Before you start' '^## '
    with_kubelet follow docs/gateway.md '^## Serve routes directly' '^### '
    eventually "the route has a record" has_record store.example.com
    add_other_gateway
    follow docs/publish-gateway.md '^# ' '^## '
    eventually "every route is published" has_record prometheus.example.com
    follow docs/publish-gateway.md '^## Publish only some routes' '^## '
    eventually "the other route is withdrawn" has_no_record prometheus.example.com
    has_record echo.example.com >/dev/null || fail "the selected route is withdrawn too"
    holds "a Gateway serves a route, and another controller's Gateway is published"
}

tunnel_is_removed() {
    quietly create ingress site --class public --rule 'site.example.com/*=blog:80'
    eventually "the host has a record" has_record site.example.com
    # A Tunnel waits for minutes after its last host, and after a restart.
    DEADLINE=$((DEADLINE * 2)) follow docs/ingress.md '^## Remove a tunnel' '^## '
    has_no_record site.example.com || fail "the host still has its record"
    ! id_of tunnel public >/dev/null || fail "Cloudflare still has the tunnel"
    eventually "its cloudflared is deleted" is_gone deployment/public-cloudflared
    holds "a tunnel is removed without an annotation"
}

everything_is_uninstalled() {
    local DEADLINE=$((DEADLINE * 2))
    # A KV namespace has keys, so this takes the page's advice for `protectData`.
    with_kubelet helm_runs upgrade kflare deploy/charts/kflare --reuse-values --set prepareUninstall=true,protectData=false
    follow_uninstall
    eventually "only the default tunnel and what was adopted or retained are left" only_objects_are "zone example.com" \
        "record A "{www,legacy}.example.com "access-identity-provider " "queue terraform" {tunnel,tunnel-configuration}" production"
    holds "the uninstall deletes what the guides have created"
}

# A page with a command that changes something must be followed by a test, or be listed here.
guides_with_steps_are_followed() {
    local page changes='(kubectl( -n [^ ]+)? (annotate|apply|create|delete|label|patch|replace|scale)|helm (install|upgrade|uninstall)) '
    # The first needs a running controller of STRRL, which `.ci/full pod` upgrades. The second starts a sandbox of its own.
    # The third needs the Prometheus Operator's CRD, so testing/monitoring/probe-schema runs its command.
    # The last two need another controller, so `.ci/full traefik` takes the same steps with a real one.
    local exempt=(migrate-from-strrl.md sandbox.md alerts.md ingress-controller.md ingress-nginx.md)
    # Its upgrade needs a release of the Go kflare, which a check of its own sets up and upgrades.
    exempt+=(migrate-from-go-kflare.md)
    for page in docs/*.md; do
        # All shell blocks of the page, without its manifests.
        steps_of "$page" '^' '^' '^(#[^\n]*\n)*apiVersion:' >"$scratch/steps" || continue
        grep -qE "$changes" "$scratch/steps" || continue
        [[ " ${exempt[*]} " == *" ${page#docs/} "* ]] || grep -qE "(follow[a-z_]*|steps_succeed) (docs/)?${page#docs/} " \
            testing/moving-in/run testing/kube-apiserver/*.bash || fail "no test follows the steps of $page: add them to ${BASH_SOURCE[0]}"
    done
    holds "each guide with steps that change something is followed"
}

later_guides_work_in_order() {
    values_file_changes_the_release
    records_are_adopted_renamed_and_retained
    publisher_follows_a_service
    products_get_their_secrets
    dashboard_change_is_undone
    dashboard_change_is_kept
    operators_token_is_rotated
    pull_request_job_has_enough_rights
    terraform_objects_are_taken_over
    pruned_data_is_recovered
    login_moves_with_its_route
    route_becomes_public_again
    gateways_are_served_and_published
    tunnel_is_removed
    everything_is_uninstalled
}
