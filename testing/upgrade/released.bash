# What the upgrade tests share. Source it after testing/lib/cluster.bash, with `commit` set to a released commit.
# shellcheck shell=bash disable=SC2016,SC2154 # The variables in single quotes are those of jq. The caller sets commit and scratch.

released=$PWD/target/released
source=$scratch/source
jq=$(.ci/tool jq)

# Pins the default of the older releases, so that any write to a DNS record is a failure. testing/upgrade/run-chart tests the change of the comment.
keep_dns_comment() { export DNS_COMMENT_TEMPLATE='managed by cloudflare-tunnel-ingress-controller, tunnel [{{.TunnelName}}]'; }

build_release() {
    git archive "$commit" | tar --extract --touch --one-top-level="$source" || fail "the commit $commit is missing: run git fetch --unshallow"
    [ ! -x "$released/$commit" ] || return 0
    # Unoptimised, because it runs for less than a minute.
    sed -i '/^\[profile.dev.package\]/,/^$/d' "$source/Cargo.toml"
    env -C "$source" cargo build --quiet --locked --target-dir "$released/build" --bin kflare
    cp "$released/build/debug/kflare" "$released/$commit"
}

install_from() { # FOLDER
    quietly apply --server-side --force-conflicts -f "$1/crds" -f "$1/rbac/manager.yaml"
    eventually "the CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    kinds=$(k api-resources --api-group kflare.dev -o name | paste -sd,)
}

# The UID shows a Deployment that was recreated, and the revision a template that was changed and changed back.
pod_templates() {
    k get deployments -A -o json | "$jq" --sort-keys '.items[]
        | [(.metadata | .name, .uid, .annotations["deployment.kubernetes.io/revision"]), .spec.template]'
}

has_record() { control GET objects/record | "$jq" --exit-status --arg pattern "$1" 'any(.key | test($pattern))'; } # "TYPE NAME"
has_no_record() { control GET objects/record | "$jq" --exit-status --arg pattern "$1" 'any(.key | test($pattern)) | not'; }

reasons_are() { # yes|no: whether all resources are paused, or none
    k get "$kinds" -A -o json | "$jq" --exit-status --arg paused "$1" \
        'all(.items[].status.conditions[] | select(.type == "Ready"); (.reason == "Paused") == ($paused == "yes"))'
}

reconcile_all() {
    # The end of a pause shows that a resource has been compared with Cloudflare.
    quietly annotate "$kinds" -A --all kflare.dev/paused=true
    eventually "the resources are paused" reasons_are yes
    quietly annotate "$kinds" -A --all kflare.dev/paused-
    eventually "the resources are reconciled" reasons_are no
    ready "$kinds" -A --all
}
