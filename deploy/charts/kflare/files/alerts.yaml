# The alerts of templates/prometheusrule.yaml. It replaces RELEASE with the label matchers of this release and
# WARNING_SECONDS with tokenExpiryWarning, and takes `enabled`, `for` and `severity` from metrics.prometheusRule.alerts.
#
# Where failures must persist, the range is longer than kflare's longest retry delay and shorter than the default `for`.
# A single failure therefore never fires an alert, and a failure that is retried slowly does.

- alert: KflareDown
  expr: absent(up{RELEASE} == 1)
  summary: kflare is down
  description: Prometheus cannot scrape any kflare Pod.

- alert: KflareNoLeader
  expr: count(up{RELEASE} == 1) unless count(leader_election_master_status{RELEASE} == 1)
  summary: kflare has no leader
  description: kflare is running, but no replica holds the Lease, so nothing is reconciled.

# A tunnel can have thousands of hosts, so they share one alert. KflareConnectorUnavailable reports a tunnel without a
# cloudflared Pod.
- alert: KflareHostDown
  expr: >-
    max by (host, kind, object_namespace, object_name, reason)
    (kflare_host_down{RELEASE,reason!~"ConnectorUnavailable|TunnelDown"}) > 0
    or label_replace(max by (tunnel) (kflare_tunnel_down{RELEASE}) > 0, "reason", "TunnelDown", "", "")
  summary: A host is down
  description: >-
    {{ if eq $labels.reason "TunnelDown" }}Tunnel {{ $labels.tunnel }} has no connection. Hosts that are down: {{ $value }}.
    Run kflare status.{{ else -}}
    {{ $labels.host }} of {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object_name }} is down:
    {{ $labels.reason }}. Run kflare status {{ $labels.host }}.{{ end }}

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
  expr: sum by (kind, reason) (kflare_resources{RELEASE,ready!="True",reason!="Paused"}) > 0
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
