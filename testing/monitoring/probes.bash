# Runs the real blackbox exporter with the module and the Probe of deploy/probes. Sourced by testing/monitoring/run-hosts.
# The targets come from the sandbox's Ingresses, and every probe goes to the sandbox's edge on 127.0.0.1.
# shellcheck shell=bash disable=SC2154 # testing/lib/sandbox.bash sets scratch and control_url.
: "${BLACKBOX_EXPORTER:?the path of the blackbox exporter}"

to_json() { "$KUBECTL" patch --local --type merge --patch '{}' --output json --filename -; }

# Does the work of Prometheus's discovery of Ingresses.
discover() {
    { k get ingresses --output json && to_json <testing/monitoring/probe-targets.yaml; } |
        "$JQ" --slurp --from-file testing/monitoring/discovery.jq >"$scratch/targets.new"
    mv "$scratch/targets.new" "$scratch/targets.json"
}

# start_exporter: sets `probe_job` to the scrape configuration for start_prometheus.
start_exporter() {
    local address
    address=$(free_address)
    to_json <deploy/probes/blackbox.yaml |
        "$JQ" --slurp -er '.[] | select(.kind == "ConfigMap").data["blackbox.yaml"]' >"$scratch/blackbox.yaml"
    # A redirect could lead beyond 127.0.0.1.
    grep -qx ' *follow_redirects: false' "$scratch/blackbox.yaml" || fail "the module must not follow redirects"
    env -u HTTPS_PROXY -u https_proxy -u HTTP_PROXY -u http_proxy \
        "$BLACKBOX_EXPORTER" --config.file "$scratch/blackbox.yaml" --web.listen-address "$address" >"$scratch/exporter.log" 2>&1 &
    children+=("$!")
    within 60 "the exporter responds" get "http://$address/-/healthy"
    discover

    # The edits are those that the manual asks for. The added relabelings replace each URL with the edge's, for the same
    # host or for the one in the annotation `answer-as`, and drop any target that is not on 127.0.0.1.
    # shellcheck disable=SC2016,SC2034 # $edge and $1 are for jq and Prometheus. start_prometheus reads probe_job.
    probe_job=$(
        sed 's/(cloudflare-tunnel)/(web|rewritten|lost)/; s/replacement: kflare-system/replacement: ops/' deploy/probes/probe.yaml |
            to_json | "$JQ" --arg targets "$scratch/targets.json" --arg exporter "$address" --from-file testing/monitoring/scrape-config.jq |
            "$JQ" --compact-output --arg edge "$control_url/edge" '. + {scrape_interval: "2s", scrape_timeout: "2s"} | .relabel_configs += [
                {source_labels: ["__param_target"], regex: "https://(.+)", replacement: "\($edge)/$1", target_label: "__param_target"},
                {source_labels: ["__meta_kubernetes_ingress_annotation_answer_as"], regex: "(.+)", replacement: "\($edge)/$1/",
                    target_label: "__param_target"},
                {action: "keep", source_labels: ["__param_target"], regex: "http://127\\.0\\.0\\.1:[0-9]+/.*"}]'
    )
}

# answer_as INGRESS HOST: the Ingress's probes get that host's answers. kflare cannot see this, as with a wrong port.
answer_as() {
    k annotate --overwrite "ingress/$1" "answer-as=$2" >/dev/null
    discover
}

# pages_once HOST ALERT
pages_once() {
    pages "$2" "host=\"$1\""
    await "$1 has one page" "count(ALERTS{severity=\"critical\",host=\"$1\"}) == 1"
}

select_targets() {
    local urls
    step "the Probe selects the class's own URLs"
    # The host has no record, so this 404 is not Cloudflare's.
    await "an answer without cf-ray is no success" \
        'kflare_probe_http_status_code{host="probed.example.com"} == 404 and on (host) kflare_probe_success == 0'
    urls=$(get "$prometheus_url/api/v1/targets?state=active" |
        "$JQ" -c '[.data.activeTargets[].labels.instance | select(test("probed"))] | sort')
    [ "$urls" = '["https://probed.example.com/v1.0/a_b"]' ] || fail "$current_step: Prometheus probes $urls"

    await "a public host succeeds" 'kflare_probe_success{job="kflare-metrics",namespace="ops",instance="https://healthy.example.com/"} == 1'
    await "only two metrics are kept" 'count(count by (__name__) ({__name__=~".*probe_.*"})) == 2'
    await "no probe counts as a kflare Pod" 'count(up{job="kflare-metrics"}) == 1'
}

fail_probes() {
    step "a 502 and a missing login page once each, and a host that never worked does not"
    # The alert looks at one sample in five minutes to decide that a URL has worked.
    within 420 "$current_step" has_data 'last_over_time((kflare_probe_http_status_code{host="wrong-port.example.com"} == 200)[1d:5m])'
    # A host must also have been up for five minutes, and a restart of the operator can interrupt that.
    within 420 "$current_step" has_data 'min(min_over_time(kflare_host_up{host="wrong-port.example.com"}[5m])) == 1'
    await "a login is no success" 'kflare_probe_http_status_code{host="login.example.com"} == 403 and on (host) kflare_probe_success == 0'
    # These checks of the history cover the whole run.
    step_began=$began never 'alertstate="firing",host=~"(healthy|wrong-port|login).example.com"'
    answer_as wrong-port bad-gateway.example.com
    answer_as login healthy.example.com
    await "the probe gets a 502" 'kflare_probe_http_status_code{host="wrong-port.example.com"} == 502'
    pages_once wrong-port.example.com KflareProbeFailing
    pages_once login.example.com KflareLoginBypassed

    await "the host that never worked fails its probe too" 'kflare_probe_http_status_code{host="preview.example.com"} == 502'
    await "it only warns" 'ALERTS{alertname="KflareHostNeverWorked",alertstate="firing",severity="warning",host="preview.example.com"}'
    step_began=$began never 'severity="critical",host="preview.example.com"'
}
