# shellcheck shell=bash
# Checks `kflare plan` and `kflare export` against kubectl and a real API server. Sourced by testing/kube-apiserver/run.
# shellcheck disable=SC2154 # The caller sets scratch, cloudflare_url and token.

# plan ARGUMENTS...: fails if the plan fails or is blocked.
plan() { "$KFLARE" plan --cloudflare-api-url "$cloudflare_url" "$@" || [ $? -eq 2 ]; }
# A long location moves to a line of its own, so the lines are joined first.
without_locations() { sed '/^Note: /,$d' | tr -s ' \n' ' ' | sed -E 's/ \([^ ]+\.(yaml|yml|json)(:[0-9]+)?\)//g'; }

# The plan for the files must equal the plan for the objects that the API server makes of them.
plan_reads_what_kubectl_reads() {
    local file accepted=(-R -f testing/manifests/accepted)
    k apply --dry-run=server -o json "${accepted[@]}" >"$scratch/applied.json" || fail "kubectl rejects testing/manifests/accepted"
    plan "${accepted[@]}" | without_locations >"$scratch/ours" || fail "kflare plan rejects testing/manifests/accepted: $(cat "$scratch/ours")"
    plan -f "$scratch/applied.json" | without_locations >"$scratch/theirs" || fail "kflare plan rejects the output of kubectl"
    grep -q 'ttl: 192' "$scratch/theirs" || fail "the plan does not show the records: $(cat "$scratch/theirs")"
    diff "$scratch/theirs" "$scratch/ours" >&2 || fail "kflare plan and kubectl read testing/manifests/accepted differently"
    for file in testing/manifests/rejected/*; do
        ! k apply --dry-run=server -f "$file" >/dev/null 2>&1 || fail "kubectl accepts $file"
        ! plan -f "$file" >/dev/null 2>"$scratch/rejected" || fail "kflare plan accepts $file"
        grep -qF "$file" "$scratch/rejected" || fail "the error does not name $file: $(cat "$scratch/rejected")"
    done
    holds "kflare plan reads the same values as kubectl, and rejects the same files"
}

exported_zone_is_adopted_without_a_write() {
    local account zone text directory=$scratch/exported
    account=$(k get cloudflareaccount/main -o 'jsonpath={.spec.accountID}')
    zone=$(control POST zones --data "{\"name\": \"example.org\", \"account_id\": \"$account\"}" | grep -oE '[0-9a-f]{32}')
    for text in on 0300 2025-09-01 1:30 '<<' 'a: b #c' 'ü\u2028' 'is skipped\u0085'; do
        control POST "zones/$zone/dns_records" --data "{\"type\": \"TXT\", \"name\": \"@\", \"content\": \"x $text\", \"comment\": \"$text\"}" >/dev/null
    done
    control POST objects/rule --data "{\"scope\": \"$zone\", \"json\": {\"description\": \"no\"}}" >/dev/null
    control POST objects/worker --data "{\"scope\": \"$account\", \"json\": {\"name\": \"exported\", \"vars\": {\"Y\": \"1_000\"}}}" >/dev/null
    control POST objects/worker-route --data "{\"scope\": \"$zone\", \"json\": {\"pattern\": \"example.org/*\", \"script\": \"exported\"}}" >/dev/null
    control DELETE log >/dev/null
    CLOUDFLARE_API_TOKEN=$token "$KFLARE" export --cloudflare-api-url "$cloudflare_url" --account-id "$account" --account-ref main \
        --zone example.org -o "$directory" 2>"$scratch/summary" || fail "kflare export: $(cat "$scratch/summary")"
    PATH=$(dirname "$(command -v "$KUBECTL")"):$PATH plan -k "$directory" >"$scratch/plan" || fail "the plan is blocked: $(cat "$scratch/plan")"
    grep -q '^Plan: 11 resources to adopt\. 0 writes to Cloudflare\.' "$scratch/plan" || fail "expected 11 adoptions: $(cat "$scratch/plan")"
    quietly apply -k "$directory"
    ready cloudflare -A --all
    quietly delete -k "$directory"
    control GET counts | grep -F '"writes": 0' >/dev/null || fail "the exported resources wrote to Cloudflare: $(control GET counts)"
    control DELETE objects/worker/exported >/dev/null
    control DELETE "zones/$zone" >/dev/null
    holds "an exported zone is adopted and released without a write"
}
