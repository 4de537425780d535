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

# A tunnel can have thousands of hosts. KflareConnectorUnavailable reports one without a cloudflared Pod, and the hosts of
# the other tunnels that are down share one alert.
- alert: KflareHostDown
  expr: >-
    max by (host, kind, object_namespace, object_name, reason)
    (kflare_host_down{RELEASE,reason!~"ConnectorUnavailable|TunnelDown"}) > 0
    or max by (reason) (kflare_host_down{RELEASE,reason="TunnelDown"}) > 0
  summary: A host is down
  description: >-
    {{ if eq $labels.reason "TunnelDown" }}A tunnel has no connection, so its hosts are down. Run kflare status.{{ else -}}
    {{ $labels.host }} of {{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.object_name }} is down:
    {{ $labels.reason }}. Run kflare status {{ $labels.host }}.{{ end }}

- alert: KflareHostOpen
  expr: max by (host, kind, object_namespace, object_name, reason) (kflare_host_open{RELEASE}) > 0
  summary: A host is reachable without its login
  description: >-
    Visitors of {{ $labels.host }} do not pass the login that {{ $labels.kind }}
    {{ $labels.object_namespace }}/{{ $labels.object_name }} asks for. Run kflare status {{ $labels.host }}.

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

- alert: KflareTokenRejected
  expr: sum by (controller) (rate(kflare_cloudflare_api_requests_total{RELEASE,code=~"401|403"}[20m])) > 0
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
