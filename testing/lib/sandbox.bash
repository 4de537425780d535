# Starts, waits for and stops a private sandbox. Sourced by the suites that need one.
# Needs KFLARE (the binary) and KUBECTL; leaves no process and no file behind.
: "${KFLARE:?the path of the kflare binary}" "${KUBECTL:?the path of kubectl}"

export LC_ALL=C
scratch=$(mktemp -d)
children=()

fail() {
    for log in "$scratch"/*.log; do
        [ -e "$log" ] && { printf -- '--- last lines of %s\n' "${log##*/}"; tail -n 40 "$log"; } >&2
    done
    printf '\nFAILED: %s\n' "$1" >&2
    exit 1
}

stop_all() {
    local status=$?
    for child in "${children[@]}"; do kill -9 "$child" 2>/dev/null || true; done
    wait 2>/dev/null || true
    rm -rf "$scratch"
    return "$status"
}
trap stop_all EXIT

# ended PID: stops tracking a child that has exited, because another process may reuse its PID.
ended() {
    local left=() child
    for child in "${children[@]}"; do [ "$child" = "$1" ] || left+=("$child"); done
    children=("${left[@]}")
}

# ends_well PID SECONDS WHAT: checks that the child exits with 0 within that many seconds.
ends_well() {
    local status=0
    within "$2" "$3" gone "$1"
    wait "$1" || status=$?
    ended "$1"
    [ "$status" -eq 0 ] || fail "$3: expected exit status 0, got $status"
}
gone() { ! kill -0 "$1"; }

# within SECONDS WHAT COMMAND...: repeats the command until it succeeds.
within() {
    local limit=$1 what=$2 began=$SECONDS
    shift 2
    until "$@" >"$scratch/within.out" 2>&1; do
        [ $((SECONDS - began)) -lt "$limit" ] || {
            cat "$scratch/within.out" >&2
            fail "timed out after $limit s waiting until: $what"
        }
        # Each try may start kubectl, which takes CPU time from the process that is awaited.
        if [ $((SECONDS - began)) -lt 3 ]; then sleep 0.2; else sleep 1; fi
    done
}

# start_sandbox ARGUMENTS...: sets KUBECONFIG, cloudflare_url and control_url.
start_sandbox() {
    export KUBECONFIG=$scratch/kubeconfig
    "$KFLARE" sandbox --kubeconfig "$KUBECONFIG" "$@" >"$scratch/sandbox.log" 2>&1 &
    sandbox=$!
    children+=("$sandbox")
    # Without that file, kubectl would try its default server.
    within 120 "the sandbox writes its kubeconfig" test -s "$KUBECONFIG"
    within 120 "the sandbox responds" "$KUBECTL" get namespaces
    within 60 "the sandbox logs its Cloudflare API URL" grep -oE 'http://127\.0\.0\.1:[0-9]+/client/v4' "$scratch/sandbox.log"
    cloudflare_url=$(head -n 1 "$scratch/within.out")
    control_url=${cloudflare_url%/client/v4}/_sandbox
    curl --silent --show-error --fail --request POST "$control_url/schemas" >/dev/null ||
        fail "cannot enable API schema validation in the sandbox"
}

# Checks that kflare's requests and the sandbox's responses matched Cloudflare's API schemas. Call it last.
fits() {
    local misfits checked
    checked=$(curl --silent --show-error --fail "$control_url/schemas" | sed -n 's/^  "requests": \([0-9]*\).*/\1/p')
    [ "${checked:-0}" -gt 0 ] || fail "no request was validated against Cloudflare's API schemas"
    misfits=$(curl --silent --show-error --fail --request DELETE "$control_url/misfits") ||
        fail "cannot read the schema violations from the sandbox"
    [ "$misfits" = "[]" ] || fail "violations of Cloudflare's API schemas: $misfits"
    echo "$checked requests and their responses match Cloudflare's API schemas"
}

# The names of all records in Cloudflare, one a line, sorted.
record_names() {
    curl --silent --show-error --fail "$control_url/state" >"$scratch/state.json" || fail "cannot read the sandbox's state"
    # Keys are sorted and indented by two: records are three levels below dns_records.
    sed -n '/^  "dns_records"/,/^  []}]/p' "$scratch/state.json" | sed -n 's/^        "name": "\(.*\)",*$/\1/p' | sort
}
