# The rules of templates/prometheusrule.yaml. It takes each alert's `enabled`, `for` and `severity` from
# metrics.prometheusRule.alerts, adds the release's `job` and `namespace` to every rule, and replaces these words:
#
#   RELEASE                   the label matchers of this release
#   WARNING_SECONDS           tokenExpiryWarning
#   FOR_MS                    the alert's `for`, in milliseconds. With `measuresTime`, Prometheus does not wait for it again.
#   STEP_MS                   a twentieth of it
#   SHORT_MS, LONG_MS         1.6 and 4 times as much: 8 and 20 minutes for a `for` of 5 minutes
#   RECENT_MS                 30 minutes more than it
#
# Where failures must persist, the range is longer than kflare's longest retry delay and shorter than the default `for`.
# A single failure therefore never fires an alert, and a failure that is retried slowly does.

# Prometheus evaluates the rules in order, so the recording rules come first. They cannot be disabled.
#
# This rule reads its own last result, so it remembers a host through an outage of any length. It forgets a host that has
# had no series for two hours, which is the sum of its ranges.
- record: kflare:host_worked
  expr: >-
    max by (host) (kflare_host_up{RELEASE} == 1)
    or max by (host) (last_over_time(kflare:host_worked{RELEASE}[1h])) and on (host) last_over_time(kflare_host_up{RELEASE}[1h])

# What is down now, and pages if it stays down. A host is left out only on evidence that it has never worked, so a missing
# gauge hides no outage. A tunnel can have thousands of hosts, so they share one series. KflareConnectorUnavailable reports
# a tunnel without a cloudflared Pod. A pending validation waits for a customer, and an earlier certificate stays in use.
- record: kflare:outage
  expr: >-
    (max by (host, kind, object_namespace, object_name, reason)
    (kflare_host_down{RELEASE,reason!~"ConnectorUnavailable|PendingValidation|TunnelDown"}) > 0
    unless on (host) (kflare_host_up{RELEASE,host!=""} unless on (host) kflare:host_worked{RELEASE}))
    or label_replace(max by (tunnel) (kflare_tunnel_down{RELEASE}) > 0, "reason", "TunnelDown", "", "")

- alert: KflareDown
  expr: absent(up{RELEASE} == 1)
  summary: kflare is down
  description: Prometheus cannot scrape any kflare Pod.

- alert: KflareNoLeader
  expr: count(up{RELEASE} == 1) unless count(leader_election_master_status{RELEASE} == 1)
  summary: kflare has no leader
  description: kflare is running, but no replica holds the Lease, so nothing is reconciled.

# Prometheus's own `for` starts again after one good scrape, so it would never fire for a crash loop. This rule adds up the
# time instead, for each host or tunnel whatever the reason. Subqueries make the sum independent of the scrape interval.
#
# The first half fires for what is down now, if it was down for long enough or its alert already fires. The second half
# keeps that alert for five minutes after the last outage, which bridges a crash loop's good moments and a restart of kflare.
- alert: KflareHostDown
  measuresTime: true
  expr: >-
    (kflare:outage{RELEASE} and on (host, tunnel) (
    count_over_time(max by (host, tunnel) (kflare:outage{RELEASE})[SHORT_MSms:STEP_MSms]) * STEP_MS > FOR_MS
    or count_over_time(max by (host, tunnel) (kflare:outage{RELEASE})[LONG_MSms:STEP_MSms]) * STEP_MS > 2 * FOR_MS
    or ALERTS{RELEASE,alertname="KflareHostDown"}))
    or (last_over_time(kflare:outage{RELEASE}[5m])
    and ignoring (alertname, alertstate, severity) ALERTS{RELEASE,alertname="KflareHostDown"}
    unless on (host, tunnel) kflare:outage{RELEASE})
  summary: A host is down
  description: >-
    {{ if eq $labels.reason "TunnelDown" }}Tunnel {{ $labels.tunnel }} has no connection. Hosts that are down: {{ $value }}.
    Run kflare status.{{ else -}}
    {{ $labels.host }} of {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object_name }} is down:
    {{ $labels.reason }}. Run kflare status {{ $labels.host }}.{{ end }}

# The second half keeps the alert while kflare restarts.
- alert: KflareHostNeverWorked
  expr: >-
    max by (host, kind, object_namespace, object_name, reason)
    (kflare_host_down{RELEASE,reason!~"ConnectorUnavailable|PendingValidation|TunnelDown"}) > 0
    and on (host) (kflare_host_up{RELEASE,host!=""} unless on (host) kflare:host_worked{RELEASE})
    or (max by (host, kind, object_namespace, object_name, reason) (last_over_time(kflare_host_down{RELEASE}[5m]))
    and on (host, kind, object_namespace, object_name, reason) ALERTS{RELEASE,alertname="KflareHostNeverWorked"}
    unless on () kflare_host_up{RELEASE})
  summary: A host does not work yet
  description: >-
    {{ $labels.host }} of {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object_name }} is down, and Prometheus
    has never seen it work: {{ $labels.reason }}. Run kflare status {{ $labels.host }}.

# kflare_hosts is absent while kflare restarts. Past 20,000 hosts, a host can lose its series and still exist.
- alert: KflareHostGone
  expr: >-
    max by (host) (max_over_time(kflare_host_up{RELEASE}[RECENT_MSms])) == 1
    unless on (host) (kflare_host_up{RELEASE} or kflare_host_down{RELEASE})
    and on () kflare_hosts{RELEASE} <= 20000
  summary: A host is no longer served
  description: >-
    {{ $labels.host }} was served until recently, and no route or resource asks for it now. If that is a mistake, restore
    its manifest or its ingress class.

- alert: KflareHostOpen
  expr: max by (host, kind, object_namespace, object_name, reason) (kflare_host_open{RELEASE}) > 0
  summary: A host is reachable without its login
  description: >-
    {{ if eq $labels.reason "LoginChanged" }}A change in Cloudflare has made {{ $labels.host }} more open than{{ else -}}
    Visitors of {{ $labels.host }} do not pass the login that{{ end }} {{ $labels.kind }}
    {{ $labels.object_namespace }}/{{ $labels.object_name }} asks for. Run kflare status {{ $labels.host }}.

- alert: KflareHostWithoutEndpoints
  expr: max by (host, kind, object_namespace, object_name, reason) (kflare_host_without_endpoints{RELEASE}) > 0
  summary: A host's Service has no endpoints
  description: >-
    The Service behind {{ $labels.host }} of {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object_name }}
    has no endpoints. Unless it is scaled to zero on purpose, run kflare status {{ $labels.host }}.

# The next two alerts need the probes of deploy/probes. They leave out what kflare reports itself, and their default `for`
# gives the host check time to do so. One outage therefore pages once.
#
# Status 0 means no answer. It counts only while another URL answers, because the exporter may have lost its own egress.
# `instance` is the URL, which must have answered within the last day.
- alert: KflareProbeFailing
  expr: >-
    max by (host) ((kflare_probe_http_status_code{RELEASE} >= 500
    or kflare_probe_http_status_code{RELEASE} == 0 and on () count(kflare_probe_http_status_code{RELEASE} > 0))
    and on (instance) last_over_time((kflare_probe_http_status_code{RELEASE} > 0 < 500)[1d:5m]))
    and on (host) min by (host) (min_over_time(kflare_host_up{RELEASE}[5m])) == 1
    unless on (host) (kflare_host_down{RELEASE} or kflare_host_without_endpoints{RELEASE})
  summary: Requests to a host fail
  description: >-
    Probes of {{ $labels.host }} get {{ if gt $value 0.0 }}status {{ $value }}{{ else }}no answer{{ end }}, although kflare
    finds no fault. Run kflare check --visit {{ $labels.host }}.

- alert: KflareLoginBypassed
  expr: >-
    max by (host) (kflare_probe_success{RELEASE} == 1)
    and on (host) last_over_time(kflare_host_up{RELEASE,access="protected"}[5m])
    unless on (host) kflare_host_open{RELEASE}
  summary: A probe got past a host's login
  description: >-
    {{ $labels.host }} should ask for a login, but it answers probes without one. Run kflare check --visit {{ $labels.host }}.

- alert: KflareHostCheckStale
  expr: >-
    time() - max(kflare_host_check_timestamp_seconds{RELEASE})
    > clamp_min(3 * max(kflare_host_check_interval_seconds{RELEASE}), 30 * 60)
  summary: Hosts are not being checked
  description: >-
    No host check has succeeded for {{ $value | humanizeDuration }}, so a change in Cloudflare may fire no alert. Run kflare check.

- alert: KflareHostCheckIncomplete
  expr: max(kflare_host_check_unread{RELEASE}) > 0
  summary: The host check cannot read everything
  description: "Reads that failed in the last host check: {{ $value }}. An outage may fire no alert. Run kflare check."

- alert: KflareStandbyNotReady
  expr: max by (host, kind, object_namespace, object_name, reason) (kflare_standby_not_ready{RELEASE}) > 0
  summary: A standby could not take over a host
  description: >-
    The standby cluster or spare pool could not serve {{ $labels.host }} of {{ $labels.kind }}
    {{ $labels.object_namespace }}/{{ $labels.object_name }}. Run kflare status {{ $labels.host }}.

- alert: KflareStandbyServing
  expr: max(kflare_hosts_on_standby{RELEASE}) > 0
  summary: A standby cluster serves hosts
  description: >-
    Hosts that this cluster serves although another cluster has a higher priority: {{ $value }}. Run kflare status in that
    cluster to see what it lacks.

- alert: KflareOriginUnhealthy
  expr: min by (kind, object_namespace, object_name) (kflare_origin_healthy{RELEASE}) == 0
  summary: An origin fails Cloudflare's probes
  description: "{{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object_name }} is unhealthy. Run kflare check."

- alert: KflareReconcileErrors
  expr: sum by (controller) (rate(controller_runtime_reconcile_errors_total{RELEASE}[15m])) > 0
  summary: Reconciles keep failing
  description: "{{ $labels.controller }} reconciles keep failing and are being retried."

# A standby replica fills its queue but does not process it.
- alert: KflareWorkqueueBacklog
  expr: sum(workqueue_depth{RELEASE} and on (instance) leader_election_master_status{RELEASE} == 1) > 0
  summary: The work queue does not drain
  description: "{{ $value }} reconciles are waiting to start."

- alert: KflareCloudflareErrors
  expr: >-
    sum by (controller) (rate(kflare_cloudflare_api_requests_total{RELEASE,code=~"5..|error"}[15m]))
    / sum by (controller) (rate(kflare_cloudflare_api_requests_total{RELEASE}[15m])) > 0.05
  summary: Requests to Cloudflare keep failing
  description: "{{ $value | humanizePercentage }} of {{ $labels.controller }} requests get a 5xx status or no response."

# The host check also tries reads that a working token need not allow. KflareHostCheckIncomplete reports those.
- alert: KflareTokenRejected
  expr: sum by (controller) (rate(kflare_cloudflare_api_requests_total{RELEASE,code=~"401|403",controller!="hostcheck"}[20m])) > 0
  summary: Cloudflare rejects an API token
  description: "{{ $labels.controller }} requests keep getting status 401 or 403."

- alert: KflareTokenExpiresSoon
  expr: max by (account) (kflare_account_token_expiry_timestamp_seconds{RELEASE}) - time() < WARNING_SECONDS
  summary: An API token expires soon
  description: >-
    The token of account {{ $labels.account }}
    {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}.

- alert: KflareRateLimited
  expr: sum by (account) (increase(kflare_cloudflare_api_rate_limited_total{RELEASE}[15m])) > 0
  summary: Cloudflare rate-limited an API token
  description: "A request for account {{ $labels.account }} got status 429 in the last 15 minutes."

# A full budget is 300 requests. Retries and drift checks stop at 60, so only changes can take it below 30.
- alert: KflareBudgetLow
  expr: min by (account) (kflare_cloudflare_api_budget_remaining{RELEASE}) < 30
  summary: The API request budget is nearly used up
  description: "Account {{ $labels.account }} has {{ $value }} requests left, so changes are delayed."

- alert: KflareResourcesNotReady
  expr: sum by (kind, reason) (kflare_resources{RELEASE,ready!="True",reason!~"Paused|PendingValidation"}) > 0
  summary: Resources are not Ready
  description: '{{ $value }} of kind {{ $labels.kind }}: {{ or $labels.reason "no status yet" }}.'

- alert: KflareConnectorUnavailable
  expr: max by (connector) (kflare_connector_unavailable{RELEASE}) > 0
  summary: A tunnel has no cloudflared Pod
  description: "Deployment {{ $labels.connector }} has no available Pod, so its Ingresses and routes get no traffic."

- alert: KflareDriftCorrected
  expr: sum by (kind) (increase(kflare_drift_corrections_total{RELEASE}[1h])) > 0
  summary: kflare reverted a change made outside Kubernetes
  description: "The Cloudflare object of a {{ $labels.kind }} was restored to its spec in the last hour."

- alert: KflareDriftBehind
  expr: max(kflare_drift_interval_held_seconds{RELEASE} > (kflare_drift_interval_seconds{RELEASE} > 0))
  summary: Drift checks run less often than configured
  description: "The rate limit allows a drift check only every {{ $value | humanizeDuration }}."

- alert: KflareRegistryUnavailable
  expr: max(kflare_registry_failing_accounts{RELEASE}) > 0
  summary: The ownership registry cannot be read or written
  description: "The registry fails for {{ $value }} of the accounts, so adoptions and deletions may wait."

- alert: KflareSeveralClusters
  expr: max(kflare_registry_unexpected_clusters{RELEASE}) > 0
  summary: Another cluster has the same owner ID
  description: "Clusters with this owner ID that have the same priority, or have stopped: {{ $value }}. Run kflare clusters."
