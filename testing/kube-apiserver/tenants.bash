# shellcheck shell=bash
# Tries each row of the tenants' table in SECURITY.md, after the quick start and the one command of docs/shared-clusters.md.
# Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch.

TENANT=team

as_tenant() { quietly --as "$TENANT" -n "$TENANT" "$@"; }
# resource KIND NAME SPEC [ANNOTATIONS]: prints a manifest of one of kflare's kinds.
resource() {
    printf '%s\n' --- 'apiVersion: kflare.dev/v1alpha1' "kind: $1" "metadata: {name: $2, annotations: {${4:-}}}" "spec: {$3}"
}
# route NAME RULE [ANNOTATION...]: applies an Ingress of the tenant.
route() {
    local annotation flags=()
    for annotation in "${@:3}"; do flags+=(--annotation "$annotation"); done
    as_tenant create ingress "$1" --class cloudflare-tunnel --rule "$2" "${flags[@]}"
}
has_warning() { k get events -n "$TENANT" --field-selector "involvedObject.name=$1,reason=$2,type=Warning" -o name | grep .; } # NAME REASON
is_refused() { # OBJECT REASON
    eventually "$1 is refused with $2" field_is '{.status.conditions[?(@.type=="Ready")].reason}' "$2" -n "$TENANT" "$1"
}
# services_of HOST: the services of the host's tunnel rules.
services_of() {
    # shellcheck disable=SC2016 # $host is a variable of jq.
    control GET state | "$(.ci/tool jq)" --raw-output --arg host "$1" '.. | objects | select(.hostname? == $host and has("service")) | .service'
}
leads_to() { services_of "$1" | grep -F -- "$2"; } # HOST TEXT
has_no_rule_at() { ! leads_to "$1" ".$TENANT.svc." >/dev/null || fail "the tenant has a rule for $1"; }

read_table() { sed -n "/^| $1/,/^\$/p" SECURITY.md | tail -n +3 | grep . >"$scratch/table"; } # HEADING
every_row_was_tried() {
    local untried
    if untried=$(grep -vFf "$scratch/tried" "$scratch/table"); then fail "add a test for these rows of SECURITY.md: $untried"; fi
}
# row TEXT: the row of the table that begins with this text holds.
row() {
    grep -qF "| $1" "$scratch/table" || fail "SECURITY.md has no row: $1"
    echo "| $1" >>"$scratch/tried"
    holds "SECURITY.md: $1"
}

preview_shows_the_restricted_account() {
    steps_of docs/shared-clusters.md '^## Preview' '^Everything else' >"$scratch/preview"
    # A plan with changes exits with 2.
    env -C "$scratch" KFLARE_VERBOSE=true bash -o pipefail preview >"$scratch/preview.log" 2>&1 || [ $? -eq 2 ] || fail "the preview fails"
    grep -q 'CloudflareAccount main' "$scratch/preview.log" || fail "the preview lacks the account"
}

separate_tenants() {
    read_table 'A tenant tries to'
    quietly create service clusterip blog --tcp 80
    run_quick_start
    preview_shows_the_restricted_account
    echo 'trustedNamespaces: [default]' >>"$scratch/kflare-values.yaml"
    VALUES=kflare-values.yaml with_kubelet follow docs/shared-clusters.md '^# ' '^Every other namespace'
    quietly create namespace "$TENANT"
    quietly create rolebinding edit -n "$TENANT" --clusterrole edit --user "$TENANT"
    quietly create rolebinding kflare -n "$TENANT" --clusterrole kflare-edit --user "$TENANT"
    eventually "the tenant may write kflare's kinds" k auth can-i --as "$TENANT" -n "$TENANT" create zones.kflare.dev
    eventually "the tenant may edit its namespace" k auth can-i --as "$TENANT" -n "$TENANT" create services
    as_tenant create service clusterip web --tcp 80
    ready accessapplication/blog.example.com
}

tenant_publishes_its_own_service() {
    route own 'own.example.com/*=web:80'
    eventually "the tenant's host is served" leads_to own.example.com "web.$TENANT.svc."
    eventually "the tenant's host has a record" has_record own.example.com
    holds "the tenant publishes its own Service"
}

tenant_cannot_use_the_account() {
    local account='accountRef: {name: main}' adopt='kflare.dev/adoption-policy: adopt' tunnels
    resource Zone zone "$account, name: example.com" "$adopt" | as_tenant apply -f -
    resource KVNamespace data "$account, title: data" | as_tenant apply -f -
    is_refused zone/zone AccountNotAllowed
    is_refused kvnamespace/data AccountNotAllowed

    resource Tunnel default "$account, name: production" "$adopt" | as_tenant apply -f -
    resource Tunnel own "$account, name: own, cloudflared: {managed: true}" | as_tenant apply -f -
    is_refused tunnel/default AccountNotAllowed
    is_refused tunnel/own AccountNotAllowed
    tunnels=$(k get secrets,deployments -n "$TENANT" -o name)
    [ -z "$tunnels" ] || fail "the tenant got $tunnels"

    resource APIToken dns "$account, zones: [{name: example.com, permissions: [DNS Write]}]" | as_tenant apply -f -
    is_refused apitoken/dns AccountNotAllowed
    row "Use the CloudflareAccount"
}

tenant_gets_no_foreign_host() {
    local account='accountRef: {name: main}' zone='zoneRef: {name: example-com}' pool='{poolRef: {name: servers}}' host
    local grant="allowedReferences: [{namespaces: {names: [$TENANT]}, hostnames: ['*.example.com']}]"
    control POST tokens --data "{\"secret\": \"$TOKEN\", \"account_id\": \"$ACCOUNT_ID\"}" >/dev/null
    {
        resource Zone example-com "$account, name: example.com, $grant" 'kflare.dev/adoption-policy: adopt'
        resource LoadBalancerPool servers "$account, name: servers, checkRegions: [WEU], origins: [{name: a, address: 192.0.2.1}]"
        resource LoadBalancer shop "$zone, name: shop.example.com, defaultPools: [$pool], fallbackPool: $pool"
        resource DNSRecord mail "$zone, name: mail, type: A, content: 192.0.2.2"
    } | quietly apply -f -
    ready loadbalancer/shop dnsrecord/mail
    for host in blog shop mail; do
        route "$host" "$host.example.com/admin*=web:80"
        eventually "the tenant is refused $host.example.com" has_warning "$host" HostNotAllowed
        has_no_rule_at "$host.example.com"
    done

    for host in blog shop mail; do
        resource AccessApplication "$host" "$account, domain: $host.example.com/admin" | as_tenant apply -f -
        is_refused "accessapplication/$host" HostNotAllowed
    done
    ! cloudflare_has example.com/admin >/dev/null || fail "the tenant has an application"
    row "Put a route or a login"
}

tenant_reaches_no_foreign_service() {
    as_tenant create service externalname outside --external-name blog.default
    route outside 'outside.example.com/*=outside:80'
    eventually "the ExternalName Service is refused" has_warning outside BackendUnavailable
    [ "$(services_of outside.example.com | sort -u)" = http_status:503 ] || fail "the rules lead to $(services_of outside.example.com)"
    kflare check >"$scratch/check.log" 2>&1 || true
    check_said "Ingress $TENANT/outside.*networkGrants" || fail "kflare check does not list the route without a grant"
    row "Publish another namespace's Service"
}

tenant_replaces_no_record() {
    local zone
    zone=$(k get zone/example-com -o 'jsonpath={.status.cloudflareMetadata.zoneID}')
    control POST "zones/$zone/dns_records" --data '{"type": "A", "name": "old", "content": "192.0.2.99"}' >/dev/null
    route old 'old.example.com/*=web:80' kflare.dev/adoption-policy=adopt
    eventually "the adoption has no effect" has_warning old AnnotationNotEnforced
    eventually "the record is in the way" has_warning old DNSRecordConflict
    cloudflare_has 192.0.2.99 >/dev/null || fail "the tenant has replaced the record"
    row "Adopt a DNS record"
}

tenant_breaks_no_tunnel() {
    local https=kflare.dev/backend-protocol=https
    route unmounted 'unmounted.example.com/*=web:80' "$https" kflare.dev/ca-pool=/etc/none/ca.crt
    eventually "a file in no volume is refused" has_warning unmounted TransformFailed
    # An administrator mounts a CA, as docs/ingress.md says.
    quietly create configmap origin-ca -n kflare-system --from-literal ca.crt=certificate
    yaml_of docs/ingress.md '^Mount it with these chart values' '^Once cloudflared has restarted' >"$scratch/ca.yaml"
    with_kubelet helm_runs upgrade kflare deploy/charts/kflare --reuse-values --values "$scratch/ca.yaml"
    stop_operator
    start_charts_operator
    route typo 'typo.example.com/*=web:80' "$https" kflare.dev/ca-pool=/etc/origin-ca/ca.pem
    eventually "a file that is no key is refused" has_warning typo TransformFailed
    route verified 'verified.example.com/*=web:80' "$https" kflare.dev/ca-pool=/etc/origin-ca/ca.crt
    eventually "a file that is a key is used" cloudflare_has /etc/origin-ca/ca.crt
    if cloudflare_has ca.pem >/dev/null || cloudflare_has /etc/none >/dev/null; then
        fail "a rule names a missing file"
    fi
    quietly patch configmap origin-ca -n kflare-system --patch '{"data": {"ca.pem": "certificate"}}'
    eventually "the added key is used" cloudflare_has /etc/origin-ca/ca.pem
    holds "a missing CA file costs only the tenant's own route"
}

security_table_holds() {
    separate_tenants
    tenant_publishes_its_own_service
    tenant_cannot_use_the_account
    tenant_gets_no_foreign_host
    tenant_reaches_no_foreign_service
    tenant_replaces_no_record
    tenant_breaks_no_tunnel
    every_row_was_tried
}
