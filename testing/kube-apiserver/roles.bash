# shellcheck shell=bash
# Tries what a developer, an administrator and the operator may do after the quick start. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154,SC2016 # The caller sets scratch, and the variables in single quotes are those of jq.

OPERATOR=system:serviceaccount:kflare-system:kflare
ADOPTING=(adoption-policy=adopt take-from=staging adopt-external-dns=default adopt-hosts=www.example.com)
NEEDS_RECORDS='needs permission to create dnsrecords.kflare.dev in namespace'

# forbidden TEXT ARGUMENT...: the API server refuses the kubectl command with that text.
forbidden() {
    if k "${@:2}" >"$scratch/forbidden" 2>&1; then fail "the API server allows: kubectl ${*:2}"; fi
    grep -qF -- "$1" "$scratch/forbidden" || fail "kubectl ${*:2} fails without \"$1\": $(cat "$scratch/forbidden")"
}
tenant_is_forbidden() { forbidden "$1" --as "$TENANT" -n "$TENANT" "${@:2}"; }

# The operator's own requests in the audit log, without those that kubectl has made in its name.
requests() { audited | grep -vF '"impersonatedUser"'; }

# apply_policies JSON: the chart's admission policies, for the ServiceAccount of deploy/rbac and that customization of cloudflared.
apply_policies() {
    # The API server takes a moment to load a changed policy, and only a new one shows when it has.
    quietly delete --ignore-not-found validatingadmissionpolicy/kflare-operator
    eventually "the earlier policy is gone" operator_runs_anything
    "${HELM:-$(.ci/tool helm)}" template kflare deploy/charts/kflare --namespace kflare-system --set crds.enabled=false \
        --show-only templates/admission.yaml --set-json "cloudflared=$1" --set cloudflared.productionDefaults=false | quietly apply -f -
    eventually "the policies are enforced" policies_are_enforced
}
operator_runs_anything() { k --as "$OPERATOR" create deployment other --image other --dry-run=server; }
policies_are_enforced() { { operator_runs_anything 2>&1 || true; } | grep -F ValidatingAdmissionPolicy; }

# object KIND NAME SPEC [ANNOTATION]: prints an Ingress or an object of Gateway API. ANNOTATION is NAME=VALUE, without the prefix.
object() {
    local group=gateway.networking.k8s.io annotation=${4:+kflare.dev/${4/=/: }}
    [ "$1" != Ingress ] || group=networking.k8s.io
    printf '%s\n' --- "apiVersion: $group/v1" "kind: $1" "metadata: {name: $2${4:+, annotations: {$annotation\}}}" "spec: {$3}"
}
# spec_with KIND HOST...: the spec of an object that no controller serves.
spec_with() {
    local host rules='' listeners='' hosts=''
    for host in "${@:2}"; do
        rules+="{host: '$host'}," hosts+="'$host',"
        listeners+="{name: l${#hosts}, protocol: HTTP, port: 80, hostname: '$host'},"
    done
    case $1 in
    Ingress) echo "ingressClassName: other, rules: [$rules]" ;;
    Gateway) echo "gatewayClassName: other, listeners: [$listeners]" ;;
    HTTPRoute) echo "parentRefs: [{name: other}], hostnames: [$hosts]" ;;
    esac
}

install_for_a_developer() {
    read_table 'A developer tries to'
    quietly apply -f crates/sandbox/src/kubernetes/gateway-crds.yaml
    quietly create service clusterip blog --tcp 80
    run_quick_start
    widen_token "$TOKEN"
    control PATCH switches --data '{"rate_limit": false}' >/dev/null
    change_values $'gatewayAPI: {enabled: true}\ncloudflareRateLimit: 0'
    start_workloads
    quietly create namespace "$TENANT"
    quietly create rolebinding edit -n "$TENANT" --clusterrole edit --user "$TENANT"
    quietly create rolebinding admin -n "$TENANT" --clusterrole admin --user lead
    # The built-in roles do not cover Gateway API.
    quietly create role gateways -n "$TENANT" --verb '*' --resource gateways,httproutes
    quietly create rolebinding gateways -n "$TENANT" --role gateways --user "$TENANT"
    eventually "the developer may read kflare's kinds" k auth can-i --as "$TENANT" -n "$TENANT" list zones.kflare.dev
    as_tenant create service clusterip web --tcp 80
    eventually "the policies are enforced" policies_are_enforced
}

developer_publishes_a_service() {
    tenant_publishes_its_own_service
    row "Publish its own Service"
    {
        object Gateway own 'gatewayClassName: cloudflare-tunnel, listeners: [{name: http, protocol: HTTP, port: 80}]'
        object HTTPRoute own 'parentRefs: [{name: own}], hostnames: [route.example.com], rules: [{backendRefs: [{name: web, port: 80}]}]'
    } | as_tenant apply -f -
    eventually "the developer's HTTPRoute has a record" has_record route.example.com
    object Ingress bare 'ingressClassName: other, defaultBackend: {service: {name: web, port: {number: 80}}}' | as_tenant apply -f -
    object Ingress created 'ingressClassName: other, defaultBackend: {service: {name: web, port: {number: 80}}}' | as_tenant create -f -
    as_tenant label ingress/created edited=true
    as_tenant annotate ingress/created example.com/note=edited
    as_tenant delete ingress/bare ingress/created
    holds "an HTTPRoute is served, and an Ingress of another class passes without annotations or rules"
}

# developer_sees STATUS TEXT ARGUMENT...: kflare ends with that status and prints that text, with only the developer's rights.
developer_sees() {
    local status=0
    KUBECONFIG=$scratch/developer kflare "${@:3}" >"$scratch/developer.log" 2>&1 || status=$?
    cat "$scratch/developer.log"
    [ "$status" = "$1" ] && grep -qE -- "$2" "$scratch/developer.log" &&
        ! grep -E 'no record|no proxied record|does not exist|found no' "$scratch/developer.log"
}

developer_tests_its_hosts() {
    k config view --raw --flatten --minify -o json | "$(.ci/tool jq)" --arg name "$TENANT" '.contexts[0].context.namespace = $name' >"$scratch/inside"
    "$(.ci/tool jq)" --arg name "$TENANT" '.users[0].user.as = $name' "$scratch/inside" >"$scratch/developer"
    eventually "the Service has no endpoint" developer_sees 2 "^FAIL +Service +$TENANT/web:80: no ready endpoints" status own.example.com
    KUBECONFIG=$scratch/inside add_endpoint web 80
    eventually "status shows the route" developer_sees 1 "^ok +Route +Ingress $TENANT/own" status own.example.com
    eventually "status shows the login" developer_sees 1 '^ +Admits +carol@example.com' status private.example.com
    eventually "status lists the hosts" developer_sees 1 'own.example.com' status
    eventually "another namespace's host is unknown" developer_sees 1 '^\? +DNS' status blog.example.com
    eventually "the public host is visited" developer_sees 0 '^ok .*own.example.com/: the request gets in' check --visit own.example.com
    eventually "the login is visited" developer_sees 0 '^ok .*: Access stops strangers' check --visit private.example.com
    eventually "the HTTPRoute is visited" developer_sees 0 'route.example.com/: .*the request gets in' check --visit route.example.com
    eventually "another namespace's host gets no request" developer_sees 1 'gets no request' check --visit blog.example.com
    eventually "a plan names the missing right" developer_sees 1 'permission denied' plan --all

    k config view --raw --flatten --minify -o json | "$(.ci/tool jq)" --arg name "$TENANT" '.users[0].user.as = $name' >"$scratch/developer"
    eventually "status asks for the namespace" developer_sees 1 'name it with --namespace' status own.example.com
    eventually "the flag names the namespace" developer_sees 1 "^ok +Route +Ingress $TENANT/own" status -n "$TENANT" own.example.com
    holds "with edit in one namespace, status and check --visit work for its hosts"
}

developer_protects_a_host() {
    local annotation=kflare.dev/login
    in_sandbox create namespace "$TENANT"
    in_sandbox create service clusterip -n "$TENANT" web --tcp 80
    route private 'private.example.com/*=web:80' "$annotation=carol@example.com"
    eventually "the developer's host has a login" is_behind_login / private
    developer_tests_its_hosts
    as_tenant annotate --overwrite ingress/private "$annotation=dave@example.com"
    eventually "the login has the new list" cloudflare_lacks carol@example.com
    as_tenant annotate httproute/own "$annotation=dave@example.com"
    eventually "the developer's HTTPRoute has a login" is_behind_login / route

    route foreign 'blog.example.com/foreign*=web:80' "$annotation=mallory@example.com"
    eventually "the host of another namespace is refused" has_warning foreign HostNotAllowed
    is_gone -n "$TENANT" accessapplication/blog.example.com || fail "the developer has a login for another namespace's host"
    as_tenant delete --wait=false ingress/foreign

    as_tenant annotate ingress/private "$annotation-" kflare.dev/public=true
    eventually "the host is public" edge_answers 200 / private
    eventually "its application is deleted" is_gone -n "$TENANT" accessapplication/private.example.com
    cloudflare_lacks mallory@example.com >/dev/null || fail "the developer has changed another login"
    row "Choose who enters"
}

developer_only_reads_the_kinds() {
    local user
    for user in "$TENANT" lead; do
        k auth can-i --list --as "$user" -n "$TENANT" | grep '^[a-z0-9/]*\.kflare\.dev ' >"$scratch/rights"
        [ "$(wc -l <"$scratch/rights")" = "$(find deploy/crds -name '*.yaml' | wc -l)" ] || fail "$user cannot read every kind"
        ! grep -vF '[get list watch]' "$scratch/rights" || fail "$user can do more than read"
    done
    resource Tunnel default 'accountRef: {name: main}, name: production' 'kflare.dev/adoption-policy: adopt' |
        tenant_is_forbidden 'cannot create resource "tunnels"' create -f -
    resource AccessApplication open 'accountRef: {name: main}, domain: blog.example.com/open' |
        tenant_is_forbidden 'cannot create resource "accessapplications"' create -f -
    forbidden 'not currently held' --as lead -n "$TENANT" create rolebinding kflare --clusterrole kflare-edit --user lead
    row "Write one of kflare's kinds"
}

developer_adopts_nothing() {
    local kind annotation
    for kind in Ingress HTTPRoute Gateway; do
        object "$kind" plain "$(spec_with "$kind" a.example.com)" | as_tenant create -f -
        for annotation in "${ADOPTING[@]}"; do
            object "$kind" new "$(spec_with "$kind" a.example.com)" "$annotation" | tenant_is_forbidden "$NEEDS_RECORDS" create -f -
            tenant_is_forbidden "annotation kflare.dev/${annotation%=*} lets kflare replace" annotate "$kind/plain" "kflare.dev/$annotation"
        done
        # An administrator's annotation stays, and permits every edit that adopts nothing more.
        object "$kind" plain "$(spec_with "$kind" a.example.com b.example.com)" take-from=staging | quietly apply -n "$TENANT" -f - 2>/dev/null
        as_tenant label "$kind/plain" edited=true
        object "$kind" plain "$(spec_with "$kind" b.example.com)" take-from=staging | as_tenant apply -f -
        object "$kind" plain "$(spec_with "$kind" www.example.com)" take-from=staging |
            tenant_is_forbidden "adding a host to this $kind $NEEDS_RECORDS" apply -f -
        tenant_is_forbidden "$NEEDS_RECORDS" annotate --overwrite "$kind/plain" kflare.dev/take-from=production
    done
    tenant_is_forbidden "$NEEDS_RECORDS" annotate gateways.v1beta1.gateway.networking.k8s.io/plain kflare.dev/adoption-policy=adopt
    # Each of these would let a listener supply the hosts.
    tenant_is_forbidden "$NEEDS_RECORDS" patch httproute/plain --type merge --patch '{"spec": {"hostnames": null}}'
    tenant_is_forbidden "$NEEDS_RECORDS" patch gateway/plain --type json --patch '[{"op": "remove", "path": "/spec/listeners/0/hostname"}]'
    as_tenant patch httproute/plain --type merge --patch '{"spec": {"parentRefs": [{"name": "second"}]}}'
    quietly patch -n "$TENANT" httproute/plain --type merge --patch '{"spec": {"hostnames": ["*.example.com"]}}'
    tenant_is_forbidden "$NEEDS_RECORDS" patch httproute/plain --type merge --patch '{"spec": {"parentRefs": [{"name": "third"}]}}'
    quietly annotate -n "$TENANT" gateway/plain kflare.dev/adopt-hosts=a.example.com,b.example.com
    as_tenant annotate --overwrite gateway/plain kflare.dev/adopt-hosts=b.example.com
    tenant_is_forbidden "$NEEDS_RECORDS" annotate --overwrite gateway/plain kflare.dev/adopt-hosts=b.example.com,www.example.com
    as_tenant annotate {ingress,httproute,gateway}/plain kflare.dev/take-from-
    as_tenant delete {ingress,httproute,gateway}/plain

    add_record example.com www 192.0.2.99
    route www 'www.example.com/*=web:80'
    eventually "the record is in the way" has_warning www DNSRecordConflict
    tenant_is_forbidden "$NEEDS_RECORDS" annotate ingress/www kflare.dev/adoption-policy=adopt
    cloudflare_has 192.0.2.99 >/dev/null || fail "the developer has replaced the record"
    row "Replace a DNS record"
}

developer_gets_no_foreign_path() {
    route api 'blog.example.com/api*=web:80'
    eventually "the path is refused" has_warning api HostNotAllowed
    has_no_rule_at blog.example.com
    quietly annotate ingress/blog "kflare.dev/allowed-namespaces=$TENANT"
    eventually "the shared host has the path" leads_to blog.example.com "web.$TENANT.svc."
    as_tenant delete --wait=false ingress/api
    row "Add a path to"
}

developer_publishes_only_its_own_hosts() {
    quietly create service clusterip controller --tcp 443
    quietly apply -f - <<'MANIFEST'
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: lan, annotations: {kflare.dev/publish-through: cloudflare-tunnel, kflare.dev/origin-service: default/controller}}
spec: {controller: example.net/other}
MANIFEST
    quietly create ingress nas --class lan --rule 'nas.example.com/*=blog:80'
    as_tenant create ingress nas --class lan --rule 'nas.example.com/files*=web:80' --annotation kflare.dev/public=true
    eventually "the host is refused" has_warning nas HostNotAllowed
    [ -z "$(services_of nas.example.com)" ] || fail "the LAN's host has a rule"
    row "Publish another namespace's LAN host"
    as_tenant create ingress wiki --class lan --rule 'wiki.example.com/*=web:80' --annotation kflare.dev/public=true \
        --annotation "kflare.dev/origin-service=$TENANT/web"
    eventually "the host leads to the class's controller" leads_to wiki.example.com controller.default.svc.
    has_no_rule_at wiki.example.com
    as_tenant delete --wait=false ingress/{nas,wiki}
    row "Choose where cloudflared connects"
}

developer_breaks_no_tunnel() {
    route unmounted 'unmounted.example.com/*=web:80' kflare.dev/backend-protocol=https kflare.dev/ca-pool=/etc/none/ca.crt
    eventually "a file in no volume is refused" has_warning unmounted TransformFailed
    cloudflare_lacks /etc/none >/dev/null || fail "a rule names a missing file"
    as_tenant delete --wait=false ingress/unmounted
    row "Make cloudflared reject"
}

administrator_adopts_and_grants() {
    quietly annotate -n "$TENANT" ingress/www kflare.dev/adoption-policy=adopt
    eventually "the Ingress has the record" cloudflare_lacks 192.0.2.99
    eventually "kflare reports the address" has_address -n "$TENANT" www
    # The operator may not create DNSRecords, and must still be able to remove its finalizer.
    as_tenant delete --wait=false ingress/www
    eventually "the Ingress is deleted" is_gone -n "$TENANT" ingress/www

    add_record example.com legacy 192.0.2.98
    NAMESPACE=$TENANT GROUP=operators follow docs/install.md '^## Let others manage' '^## '
    eventually "the group may write" k auth can-i --as "$TENANT" --as-group operators -n "$TENANT" create dnsrecords.kflare.dev
    object HTTPRoute legacy 'parentRefs: [{name: own}], hostnames: [legacy.example.com], rules: [{backendRefs: [{name: web, port: 80}]}]' \
        adoption-policy=adopt | as_tenant --as-group operators apply -f -
    eventually "the HTTPRoute has the record" cloudflare_lacks 192.0.2.98
    as_tenant delete --wait=false httproute/legacy
    eventually "the HTTPRoute is deleted" is_gone -n "$TENANT" httproute/legacy
    holds "an administrator's adoption works, and so does that of a user who is bound to kflare-edit"
}

# connector_with FILTER: the default tunnel's cloudflared as a new Tunnel's, with that jq filter applied to its Pod.
connector_with() {
    k get -n kflare-system deployment/controlled-cloudflared-connector -o json | "$(.ci/tool jq)" \
        "{apiVersion, kind, spec, metadata: {name: \"new-cloudflared\", labels: {\"kflare.dev/tunnel\": \"id\"}}} | .spec.template.spec |= ($1)"
}

operator_runs_only_cloudflared() {
    local text filter as=(--as "$OPERATOR" --dry-run=server) only='only the Deployments of its cloudflared'
    local label=strrl.dev/cloudflare-tunnel-ingress-controller=controlled-cloudflared-connector
    connector_with . | quietly "${as[@]}" -n kube-system create -f -
    while IFS='|' read -r text filter; do
        connector_with "$filter" | forbidden "may not give cloudflared $text" "${as[@]}" -n kube-system create -f -
    done <<'CASES'
the ServiceAccount other|.serviceAccountName = "other"
the ServiceAccount other|.serviceAccount = "other"
a ServiceAccount token|del(.automountServiceAccountToken)
the volume hostPath /|.volumes = [{name: "a", hostPath: {path: "/"}}]
the volume secret other|.volumes = [{name: "a", secret: {secretName: "other"}}]
the volume projected serviceAccountToken|.volumes = [{name: "a", projected: {sources: [{serviceAccountToken: {path: "token"}}]}}]
the volume emptyDir|.volumes = [{name: "a"}]
the Secret other|.containers[0].envFrom = [{secretRef: {name: "other"}}]
the Secret other|.containers[0].env[0].valueFrom.secretKeyRef.name = "other"
the image busybox|.containers[0].image = "busybox:1"
the image busybox|.containers += [.containers[0] + {name: "second", image: "busybox"}]
the image busybox|.initContainers = [{name: "first", image: "busybox", securityContext: .containers[0].securityContext}]
a command other than cloudflared|.containers[0].command = ["sh"]
hostNetwork|.hostNetwork = true
hostPID|.hostPID = true
hostPort|.containers[0].ports = [{containerPort: 80, hostPort: 80}]
nodeName|.nodeName = "control-plane"
the PriorityClass|.priorityClassName = "system-node-critical"
privileged|.containers[0].securityContext += {privileged: true, allowPrivilegeEscalation: true}
allowPrivilegeEscalation|del(.containers[0].securityContext)
the capability NET_ADMIN|.containers[0].securityContext.capabilities.add = ["NET_ADMIN"]
the root user|.containers[0].securityContext += {runAsUser: 0, runAsNonRoot: false}
no seccomp profile|.containers[0].securityContext.seccompProfile = {type: "Unconfined"}
no AppArmor profile|.securityContext.appArmorProfile = {type: "Unconfined"}
the SELinux type spc_t|.securityContext.seLinuxOptions = {type: "spc_t"}
CASES
    forbidden "$only" "${as[@]}" -n kube-system create deployment other --image cloudflare/cloudflared
    forbidden "$only" "${as[@]}" -n kflare-system set image deployment/kflare manager=other
    forbidden "$only" "${as[@]}" -n kflare-system label deployment/kflare "$label"
    forbidden "$only" "${as[@]}" -n kflare-system delete deployment/kflare
    holds "the operator can run only an unprivileged cloudflared"

    # As STRRL's controller leaves it, with an administrator's additions.
    quietly create deployment -n kflare-system older-connector --image registry.example.com/tunnel:1 --replicas 0
    quietly label -n kflare-system deployment/older-connector "$label"
    quietly patch -n kflare-system deployment/older-connector --patch \
        '{"spec": {"template": {"spec": {"hostNetwork": true, "volumes": [{"name": "ca", "hostPath": {"path": "/etc/ssl"}}]}}}}'
    quietly "${as[@]}" -n kflare-system set image deployment/older-connector tunnel=registry.example.com/tunnel:2
    forbidden 'the volume hostPath /;' "${as[@]}" -n kflare-system patch deployment/older-connector --patch \
        '{"spec": {"template": {"spec": {"volumes": [{"name": "ca", "hostPath": {"path": "/"}}]}}}}'
    quietly --as "$OPERATOR" -n kflare-system delete --wait=false deployment/older-connector
    holds "what a cloudflared has already may stay"

    forbidden 'only Secrets of the type Opaque' "${as[@]}" -n kube-system create -f - <<<'{"apiVersion": "v1", "kind": "Secret",
        "metadata": {"name": "a", "annotations": {"kubernetes.io/service-account.name": "default"}}, "type": "kubernetes.io/service-account-token"}'
    quietly create secret generic typed --type example.com/token --from-literal token=a
    quietly "${as[@]}" patch secret/typed --patch '{"metadata": {"finalizers": ["kflare.dev/token-protection"]}}'
    forbidden 'only Secrets of the type Opaque' "${as[@]}" patch secret/typed --patch '{"stringData": {"token": "b"}}'
    holds "the operator writes only Opaque Secrets, and can protect a token's Secret of any type"
}

operator_writes_only_its_applications() {
    local as=(--as "$OPERATOR" --dry-run=server) only='only AccessApplications with the label'
    local edit='{"spec": {"sessionDuration": "1h"}}'
    resource AccessApplication own 'accountRef: {name: main}, domain: mine.example.com' | quietly apply -f -
    ready accessapplication/own
    resource AccessApplication new 'accountRef: {name: main}, domain: new.example.com' | forbidden "$only" "${as[@]}" create -f -
    # kubectl gets an object before it patches it, which the operator does not.
    quietly create rolebinding operator --clusterrole kflare-view --user "$OPERATOR"
    eventually "the operator may get applications" k --as "$OPERATOR" get accessapplication/own
    forbidden "$only" "${as[@]}" patch accessapplication/own --type merge --patch "$edit"
    forbidden "$only" "${as[@]}" label accessapplication/own kflare.dev/created-for=login
    forbidden "$only" "${as[@]}" delete accessapplication/own
    quietly "${as[@]}" patch accessapplication/blog.example.com --type merge --patch "$edit"
    quietly delete --wait=false accessapplication/own rolebinding/operator
    holds "the operator creates, edits and deletes only the applications of the annotation"
}

# connectors_have JSONPATH VALUE TUNNEL: both an existing cloudflared and that of a new Tunnel in `default` get the value.
connectors_have() {
    resource Tunnel "$3" "accountRef: {name: main}, name: $3, cloudflared: {managed: true}" | quietly apply -f -
    eventually "the new cloudflared has $2" field_is "$1" "$2" "deployment/$3-cloudflared"
    eventually "the default tunnel's cloudflared has $2" field_is "$1" "$2" -n kflare-system deployment/controlled-cloudflared-connector
}
was_refused() { k get events -A --field-selector reason=ConnectorConflict -o 'jsonpath={..message}' | grep -F "$1"; }

operator_follows_every_value() {
    ! requests | grep -F '"code":403' || fail "the API server has refused a request of kflare"
    quietly create serviceaccount -n kflare-system cloudflared
    resource AccessServiceToken ci 'accountRef: {name: main}, name: ci' | quietly apply -f -
    ready accessservicetoken/ci
    change_values "$(cat testing/kube-apiserver/cloudflared-values.yaml)"
    connectors_have '{..serviceAccountName}' cloudflared first
    change_values 'cloudflare: {tunnelName: renamed}'
    eventually "the interim cloudflared exists" k get -n kflare-system deployment/controlled-cloudflared-connector-interim
    eventually "the new tunnel exists" id_of tunnel renamed
    control POST "tunnels/$(id_of tunnel renamed)/connectors" --data '{}' >/dev/null
    eventually "the host has the new tunnel" blog_points_at renamed
    change_values 'cloudflared: {securityContext: {runAsUser: 0, privileged: true}}'
    connectors_have '{..securityContext.privileged}' true second
    holds "the policy admits a service token, and each cloudflared with every chart value"

    stop_operator
    echo '{"volumes": [{"name": "node", "hostPath": {"path": "/var"}}]}' >"$scratch/unlisted.json"
    start_operator unlisted --cloudflared-deployment-config "$scratch/unlisted.json"
    eventually "an Event quotes the refusal" was_refused 'may not give cloudflared the volume hostPath /var; if that is intended'
    stop_operator
    start_charts_operator
    holds "a refusal of the policy is reported in an Event"
}

login_with() { # EMAIL...
    local email include='{serviceToken: {tokenRef: {name: ci}}}' people=''
    for email in "$@"; do people+="{email: {email: $email}},"; done
    resource AccessApplication ci "accountRef: {name: main}, domain: ci.example.com,
        policies: [{name: People, decision: allow, include: [$people]}, {name: CI, decision: non_identity, include: [$include]}]" |
        quietly apply -f -
}

person_is_removed_beside_an_unreadable_token() {
    local id
    login_with ann@example.com bob@example.com
    ready accessapplication/ci
    id=$(id_of access-service-token ci)
    change_values 'rbac: {clusterWideSecrets: false}'
    eventually "the service token is not Ready" field_is '{.status.conditions[?(@.type=="Ready")].status}' False accessservicetoken/ci
    login_with ann@example.com
    eventually "the person is removed" cloudflare_lacks bob@example.com
    cloudflare_has "\"token_id\": \"$id\"" >/dev/null || fail "the login has lost its service token"
    holds "a service token outside secretNamespaces does not keep a person in a login"
}

roles_hold() {
    install_for_a_developer
    developer_publishes_a_service
    developer_protects_a_host
    developer_only_reads_the_kinds
    developer_adopts_nothing
    developer_breaks_no_tunnel
    administrator_adopts_and_grants
    operator_runs_only_cloudflared
    operator_writes_only_its_applications
    developer_gets_no_foreign_path
    developer_publishes_only_its_own_hosts
    every_row_was_tried
    operator_follows_every_value
    person_is_removed_beside_an_unreadable_token
}
