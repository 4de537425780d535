# shellcheck shell=bash
# Follows the guides to the annotation kflare.dev/login, after the quick start. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch.

# The registry's records are left out, because they are renewed.
traces() {
    control GET objects | "$(.ci/tool jq)" --raw-output '.[] | "\(.product) \(.key)" | select(contains("._kflare.") | not)' | sort
    k get accessapplications,ingresses -A -o name
}
traces_are() { diff "$1" <(traces) && ! cloudflare_has pr-; } # FILE

# Half of the previews have a namespace of their own, and a wildcard record would get the requests of each.
guides_previews_leave_nothing() {
    local number home
    control POST zones/example.com/dns_records --data '{"type": "A", "name": "*", "content": "192.0.2.9", "proxied": true}' >/dev/null
    traces >"$scratch/traces"
    for number in {1..10}; do
        home=default
        if [ "$number" -gt 5 ]; then
            home=pr-$number
            in_both_clusters create namespace "$home"
        fi
        use_namespace "$home"
        in_both_clusters create service clusterip -n "$home" "pr-$number" --tcp 80
        PR=$number follow docs/previews.md '^# ' '^## '
    done
    use_namespace default
    for number in {1..10}; do
        eventually "preview $number has its record" has_record "pr-$number.example.com"
        eventually "preview $number has a login" is_behind_login / "pr-$number"
    done
    quietly delete --wait=false ingress/pr-{2..5} namespace/pr-{6..10}
    PR=1 follow docs/previews.md '^## Remove a preview' '^## '
    eventually "the previews' namespaces are deleted" is_gone namespace/pr-{6..10}
    eventually "the previews have left nothing" traces_are "$scratch/traces"
    control DELETE "zones/example.com/dns_records/$(id_of record 'A *.example.com')" >/dev/null
    holds "ten previews come and go, and leave nothing"
}

audience_of() { k get "accessapplication/$1" -o 'jsonpath={.status.cloudflareMetadata.aud}'; }

login_moves_to_an_own_application_and_back() {
    local tag
    tag=$(audience_of blog.example.com)
    resource AccessApplication blog 'accountRef: {name: main}, domain: blog.example.com, sessionDuration: 77m,
        policies: [{policyRef: {name: staff}}]' | quietly apply -f -
    follow docs/access.md '^## Move to an application' '^Yours takes over'
    eventually "kflare's application is deleted" is_gone accessapplication/blog.example.com
    eventually "the application is the user's" cloudflare_has 77m
    eventually "the host has the user's login" is_behind_login /
    follow docs/access.md '^Yours takes over' '^## '
    ready accessapplication/blog.example.com
    eventually "the annotation decides again" cloudflare_has you@example.com
    eventually "the host has the annotation's login" is_behind_login /
    [ "$(audience_of blog.example.com)" = "$tag" ] || fail "the login has another audience tag"
    holds "a login moves to an application of the user and back"
}

as_developer() { quietly --as developer --namespace team "$@"; }
route_with() { # NAME PATH ANNOTATION
    as_developer create ingress "$1" --class cloudflare-tunnel --rule "news.example.com$2*=news:80" --annotation "$3"
}

developer_applies_both_apps() {
    sed 's/n8n.example.com/flows.example.com/' deploy/recipes/n8n.yaml | as_developer apply -f -
    route_with news / kflare.dev/public=true
    route_with news-admin /admin kflare.dev/login=you@example.com
    eventually "n8n is behind its login" is_behind_login / flows
    eventually "its webhooks are public" edge_answers 200 /webhook/a flows
    eventually "the blog's /admin is behind its login" is_behind_login /admin news
    eventually "the rest of the blog is public" edge_answers 200 / news
    edge_answers 403 '/admin;x' news || fail "another spelling of /admin is not refused"
}

developer_needs_no_administrator() {
    in_both_clusters create namespace team
    quietly create rolebinding developer --namespace team --clusterrole edit --user developer
    in_both_clusters create service clusterip -n team n8n --tcp 5678
    in_both_clusters create service clusterip -n team news --tcp 80
    use_namespace team
    add_endpoint n8n 5678
    add_endpoint news 80
    use_namespace default
    eventually "the developer may edit routes" k --as developer --namespace team auth can-i create ingresses
    traces >"$scratch/traces"
    developer_applies_both_apps
    as_developer delete --wait=false ingresses --all
    eventually "the prune has left nothing" traces_are "$scratch/traces"
    developer_applies_both_apps
    holds "a developer with the role edit applies, prunes and restores a public webhook and a protected /admin"
    quietly delete --wait=false namespace team
    eventually "the developer's namespace is deleted" is_gone namespace/team
}
