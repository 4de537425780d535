# With three values, the chart serves Ingresses.
# shellcheck shell=bash disable=SC2154,SC2034 # The variables are shared with steps.bash.

add_zone >/dev/null
create_restricted_namespace
deploy install --values <(ingress_values)
apply_ingress web
eventually "the Ingress is served" is_served web
holds "an Ingress gets its address, its record and its tunnel rule"

eventually "the connector is available" has_rolled_out "deployment/$CONNECTOR"
address=$(field '{.status.loadBalancer.ingress[0].hostname}' -n default ingress/web)
quietly k logs "deployment/$CONNECTOR"
grep -qF "tunnel ${address%%.*}" "$scratch/command.out" || fail "the connector has the token of another tunnel than $address"
holds "the connector is available in the restricted namespace, with the token of that tunnel"

eval "$(sed -n '/^kflare() {/,/^}/p' docs/install.md)"
# The Service has no Pods, so the host is down, and the exit code 2 must pass through kubectl.
code=0
kflare status web.example.com -o json >"$scratch/status.json" 2>"$scratch/status.err" || code=$?
jq --exit-status --argjson code "$code" '$code == 2 and .hosts[0].name == "web.example.com"' "$scratch/status.json" >/dev/null ||
    fail "kflare status exited with $code: $(cat "$scratch"/status.*)"
kubectl create ingress new --class cloudflare-tunnel --rule 'new.example.com/*=web:80' --dry-run=client -o yaml >"$scratch/new.yaml"
kflare plan -n default -f - <"$scratch/new.yaml" >"$scratch/plan.out" 2>&1 || [ "$?" -eq 2 ] || fail "kflare plan: $(cat "$scratch/plan.out")"
grep -q 'new.example.com.*public' "$scratch/plan.out" || fail "kflare plan: $(cat "$scratch/plan.out")"
unset -f kflare
holds "the manual's function runs kflare status and kflare plan in the Pod"

tokens_are_hidden "$token" "$(tunnel_token "${address%%.*}")"

uninstall
[ -z "$(record_names)" ] || fail "Cloudflare still has records: $(record_names)"
! has_rule web.example.com >/dev/null || fail "the tunnel still has the rule of the Ingress"
holds "the records and the rule are deleted in Cloudflare"
fits
