# Runs `kflare run` and a real Prometheus with the chart's alerts. Sourced by testing/monitoring/run and testing/monitoring/run-hosts.
# shellcheck shell=bash
: "${HELM:?the path of helm}" "${PROMETHEUS:?the path of prometheus}"
. testing/lib/sandbox.bash

# render TEMPLATE FIRST_LINE [ARGUMENT...]: prints the part of a rendered template after the line that matches.
render() {
    "$HELM" template kflare deploy/charts/kflare --namespace ops --show-only "templates/$1" \
        --set metrics.prometheusRule.enabled=true,metrics.grafanaDashboard.enabled=true "${@:3}" | sed "1,/$2/d"
}
rules() { render prometheusrule.yaml '^spec:' "$@"; }

free_address() { python3 -c 'import socket; s = socket.create_server(("127.0.0.1", 0)); print("%s:%d" % s.getsockname())'; }
get() { curl --silent --show-error --fail --noproxy '*' "$@"; }

# start_operator NAME ADDRESS [FLAG...]
start_operator() {
    "$KFLARE" run --kubeconfig "$KUBECONFIG" --namespace kflare-system --cloudflare-api-url "$cloudflare_url" \
        --metrics-bind-address "$2" --health-probe-bind-address 0 "${@:3}" >"$scratch/$1.log" 2>&1 &
    children+=("$!")
    within 120 "$1 serves metrics" get "http://$2/metrics"
}

# start_prometheus POD=ADDRESS...: scrapes each, with the labels that a ServiceMonitor adds. Sets prometheus_url.
# `probe_job` may hold a further scrape configuration, on one line.
start_prometheus() {
    local address target
    address=$(free_address)
    prometheus_url=http://$address
    cat >"$scratch/prometheus.yaml" <<CONFIGURATION
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [rules.yaml]
scrape_configs:
  - job_name: kflare-metrics
    static_configs:
CONFIGURATION
    for target in "$@"; do
        echo "      - {targets: ['${target#*=}'], labels: {namespace: ops, pod: ${target%=*}}}"
    done >>"$scratch/prometheus.yaml"
    if [ -n "${probe_job:-}" ]; then echo "  - $probe_job" >>"$scratch/prometheus.yaml"; fi
    "$PROMETHEUS" --config.file "$scratch/prometheus.yaml" --storage.tsdb.path "$scratch/data" \
        --web.listen-address "$address" >"$scratch/prometheus.log" 2>&1 &
    children+=("$!")
}

has_data() { get --data-urlencode "query=$1" "$prometheus_url/api/v1/query" | grep '"value"'; }
expect() { within 300 "Prometheus has data for $1" has_data "$1"; }
