# shellcheck shell=bash
# A new user's first day, with the values of `kflare init`: the quick start, a recipe, a Zone and an export, and then the way back,
# which must need no annotation. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch.

use_namespace() { quietly config set-context --current --namespace "$1"; }
# The simulated edge looks for Services in the sandbox's own Kubernetes, so each command goes to both.
in_both_clusters() {
    quietly "$@"
    in_sandbox "$@"
}
in_sandbox() { quietly --kubeconfig "$scratch/kubeconfig" "$@"; }
# Gives the token every permission. Each guide names those that it adds.
widen_token() { control POST tokens --data "{\"secret\": \"$1\", \"account_id\": \"$ACCOUNT_ID\"}" >/dev/null; }
add_record() { # ZONE NAME ADDRESS
    control POST "zones/$1/dns_records" --data "{\"type\": \"A\", \"name\": \"$2\", \"content\": \"$3\"}" >/dev/null
}
id_of() { control GET "objects/$1" | "$(.ci/tool jq)" --exit-status --raw-output "map(select(.key == \"$2\"))[0].json.id"; } # PRODUCT KEY
has_no_record() { ! has_record "$1"; }
cloudflare_lacks() { ! cloudflare_has "$1"; }
# Prints the objects that are left in Cloudflare, as "PRODUCT KEY", and succeeds if they are exactly the arguments.
only_objects_are() {
    diff <(control GET objects | "$(.ci/tool jq)" --raw-output '.[] | "\(.product) \(.key)"' | sort) <(printf '%s\n' "$@" | sort)
}

apps_are_served() {
    ready cloudflare -A --all
    eventually "the blog is behind its login" is_behind_login /
    eventually "n8n is behind its login" is_behind_login / n8n
    eventually "n8n's webhooks are public" edge_answers 200 /webhook/a n8n
}

apps_and_zone_share_a_cluster() {
    in_both_clusters create namespace apps
    in_both_clusters create service clusterip -n apps blog --tcp 80
    in_both_clusters create service clusterip -n apps n8n --tcp 5678
    use_namespace apps
    run_quick_start
    start_workloads
    add_endpoint n8n 5678
    quietly apply -f deploy/recipes/n8n.yaml
    use_namespace default
    follow docs/dns.md '^## Adopt your domain' '^## '
    ready zone/example-com
    widen_token "$TOKEN"
    add_record example.com mail 192.0.2.25
    CLOUDFLARE_API_TOKEN=$TOKEN CLOUDFLARE_ACCOUNT_ID=$ACCOUNT_ID follow docs/export.md '^## From a zone' '^## ' 'create secret'
    ready dnsrecord/example-com-mail-a
    apps_are_served
    holds "the quick start, a recipe, a Zone in another namespace and an export work in one cluster"
}

removed_person_loses_access() {
    quietly annotate --overwrite -n apps ingress/n8n kflare.dev/login='you@example.com, guest@example.com'
    eventually "the guest is admitted" cloudflare_has guest@example.com
    quietly apply -n apps -f deploy/recipes/n8n.yaml
    eventually "the guest is removed" cloudflare_lacks guest@example.com
    holds "a person who is removed from an annotation loses access"
}

wrong_values_file_is_refused() {
    CLOUDFLARE_API_TOKEN=$TOKEN KFLARE_IMAGE=$REGISTRY/kflare follow docs/environments.md '^# ' '^## '
    ! VALUES=staging-values.yaml steps_succeed docs/upgrade.md '^## Change chart values' '^## ' || fail "production took staging's values"
    grep -q 'values have: ownerID "staging"' "$scratch/steps.log" || fail "the refusal does not name staging"
    holds "Helm refuses the file that kflare init writes for another environment"
}

apps_are_deleted_and_applied_again() {
    use_namespace apps
    quietly delete --wait=false -f deploy/recipes/n8n.yaml
    follow docs/quick-start.md '^## Remove the host' '^## '
    eventually "the recipe is deleted" is_gone accessapplications,ingresses
    eventually "the hosts have no record" has_no_record blog.example.com
    has_no_record n8n.example.com || fail "n8n still has its record"
    [ "$(control GET objects/access-application)" = "[]" ] || fail "Cloudflare still has a login"
    follow docs/quick-start.md '^## Publish the Service' '^## '
    quietly apply -f deploy/recipes/n8n.yaml
    apps_are_served
    holds "the quick start and the recipe are deleted and applied again"
}

follow_uninstall() {
    with_kubelet follow docs/upgrade.md '^### Delete what kflare created' '^### '
    # Its ServiceAccount is deleted, so the operator may already have lost its Lease and exited with an error.
    kill -TERM "$operator" 2>/dev/null || true
    eventually "the operator has stopped" gone "$operator"
    ended "$operator"
}

uninstall_needs_no_annotation() {
    follow_uninstall
    eventually "nothing that kflare created is left, except the default tunnel" \
        only_objects_are "zone example.com" "record A mail.example.com" {tunnel,tunnel-configuration}" production"
    field_is '{..finalizers}' "" ingresses,secrets -A || fail "a finalizer is left"
    is_gone deployments -A || fail "a Deployment is left"
    holds "the uninstall finishes without an annotation, and keeps what was adopted"
}

first_day_can_be_undone() {
    apps_and_zone_share_a_cluster
    removed_person_loses_access
    wrong_values_file_is_refused
    apps_are_deleted_and_applied_again
    developer_needs_no_administrator
    uninstall_needs_no_annotation
}
