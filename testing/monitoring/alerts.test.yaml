# Unit tests of the chart's alerts. testing/monitoring/run renders rules.yaml for the release `kflare` in the namespace `ops`, and
# runs `promtool test rules`. Each series has one sample a minute; `1x9` is ten samples of 1. outages.py tests the timing of
# the alerts for hosts and probes.
rule_files: [rules.yaml]
evaluation_interval: 1m

tests:
  - name: Down fires when the last Pod is gone, even if another release is up
    interval: 1m
    input_series:
      - series: 'up{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 1x10 0x30
      - series: 'up{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 1x20 0x20
      - series: 'up{job="kflare-metrics",namespace="other"}'
        values: 1x40
    promql_expr_test:
      - expr: ALERTS{alertname="KflareDown",alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: ALERTS{alertname="KflareDown",alertstate="firing"}
        eval_time: 24m
        exp_samples: []
      - expr: ALERTS{alertname="KflareDown",alertstate="firing"}
        eval_time: 27m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareDown",alertstate="firing",severity="critical",job="kflare-metrics",namespace="ops"}'
            value: 1
      - expr: ALERTS{alertname="KflareNoLeader",alertstate="firing"}
        eval_time: 40m
        exp_samples: []

  - name: HostDown names the object, and ignores a rollout, a change of leader and a missing connector
    interval: 1m
    input_series:
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="BackendUnavailable"}'
        values: 1x2 stale _x5 1x3 stale
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="b",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="BackendUnavailable"}'
        values: _x12 1x9
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="b",host="b.example.com",kind="Ingress",object_namespace="shop",object_name="b",reason="ConnectorUnavailable"}'
        values: 1x20
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostDown",alertstate="firing"}
        eval_time: 8m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostDown",alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareHostDown",alertstate="firing",severity="critical",job="kflare-metrics",namespace="ops",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="BackendUnavailable"}'
            value: 1

  - name: A customer's pending validation raises no alert, whether or not its host has worked
    interval: 1m
    input_series:
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="new.customer.net"}'
        values: 0x30
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="new.customer.net",kind="CustomHostname",object_namespace="shop",object_name="new",reason="PendingValidation"}'
        values: 1x30
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="old.customer.net"}'
        values: 1x4 0x25
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="old.customer.net",kind="CustomHostname",object_namespace="shop",object_name="old",reason="PendingValidation"}'
        values: _x5 1x25
    promql_expr_test:
      - expr: ALERTS{alertname=~"KflareHostDown|KflareHostNeverWorked"}
        eval_time: 25m
        exp_samples: []

  - name: HostDown fires once for each tunnel that is down, and for each host of a zone
    interval: 1m
    input_series:
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="a.example.com",kind="TunnelConfiguration",object_namespace="shop",object_name="a",reason="TunnelDown"}'
        values: 1x20
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="b.example.com",kind="Ingress",object_namespace="shop",object_name="b",reason="TunnelDown"}'
        values: 1x20
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="c.example.com",kind="DNSRecord",object_namespace="shop",object_name="c",reason="ZoneNotActive"}'
        values: 1x20
      - series: 'kflare_tunnel_down{job="kflare-metrics",namespace="ops",instance="a",tunnel="edge"}'
        values: 1x20
      # Neither a change of leader nor a new host restarts the alert.
      - series: 'kflare_tunnel_down{job="kflare-metrics",namespace="ops",instance="a",tunnel="web"}'
        values: 1x2 stale
      - series: 'kflare_tunnel_down{job="kflare-metrics",namespace="ops",instance="b",tunnel="web"}'
        values: _x3 2x17
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostDown",alertstate="firing"}
        eval_time: 4m
        exp_samples: []
    alert_rule_test:
      - alertname: KflareHostDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, reason: TunnelDown, tunnel: edge}
            exp_annotations:
              summary: A host is down
              description: "Tunnel edge has no connection. Hosts that are down: 1. Run kflare status."
              runbook_url: https://docs.example.com/alerts#kflarehostdown
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, reason: TunnelDown, tunnel: web}
            exp_annotations:
              summary: A host is down
              description: "Tunnel web has no connection. Hosts that are down: 2. Run kflare status."
              runbook_url: https://docs.example.com/alerts#kflarehostdown
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, host: c.example.com, kind: DNSRecord, object_namespace: shop, object_name: c, reason: ZoneNotActive}
            exp_annotations:
              summary: A host is down
              description: "c.example.com of DNSRecord shop/c is down: ZoneNotActive. Run kflare status c.example.com."
              runbook_url: https://docs.example.com/alerts#kflarehostdown

  - name: HostNeverWorked and HostGone name their host
    interval: 1m
    input_series:
      - series: 'kflare_hosts{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 2x2 1x10
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="old.example.com",access="public"}'
        values: 1x2 stale
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="new.example.com",access="public"}'
        values: 0x12
      - series: 'kflare_host_down{job="kflare-metrics",namespace="ops",instance="a",host="new.example.com",kind="Ingress",object_namespace="shop",object_name="new",reason="EndpointsNotReady"}'
        values: 1x12
    alert_rule_test:
      - alertname: KflareHostNeverWorked
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: kflare-metrics, namespace: ops, host: new.example.com, kind: Ingress, object_namespace: shop, object_name: new, reason: EndpointsNotReady}
            exp_annotations:
              summary: A host does not work yet
              description: "new.example.com of Ingress shop/new is down, and Prometheus has never seen it work: EndpointsNotReady. Run kflare status new.example.com."
              runbook_url: https://docs.example.com/alerts#kflarehostneverworked
      - alertname: KflareHostGone
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: info, job: kflare-metrics, namespace: ops, host: old.example.com}
            exp_annotations:
              summary: A host is no longer served
              description: "old.example.com was served until recently, and no route or resource asks for it now. If that is a mistake, restore its manifest or its ingress class."
              runbook_url: https://docs.example.com/alerts#kflarehostgone

  - name: ProbeFailing and LoginBypassed name their host and its answer
    interval: 1m
    input_series:
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="shop.example.com",access="public"}'
        values: 1x15
      - series: 'kflare_probe_http_status_code{job="kflare-metrics",namespace="ops",instance="https://shop.example.com/",host="shop.example.com"}'
        values: 200 502x14
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="slow.example.com",access="public"}'
        values: 1x15
      - series: 'kflare_probe_http_status_code{job="kflare-metrics",namespace="ops",instance="https://slow.example.com/",host="slow.example.com"}'
        values: 200 0x14
      - series: 'kflare_host_up{job="kflare-metrics",namespace="ops",instance="a",host="admin.example.com",access="protected"}'
        values: 1x15
      - series: 'kflare_probe_success{job="kflare-metrics",namespace="ops",instance="https://admin.example.com/",host="admin.example.com"}'
        values: 1x15
    alert_rule_test:
      - alertname: KflareProbeFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, host: shop.example.com}
            exp_annotations:
              summary: Requests to a host fail
              description: "Probes of shop.example.com get status 502, although kflare finds no fault. Run kflare check --visit shop.example.com."
              runbook_url: https://docs.example.com/alerts#kflareprobefailing
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, host: slow.example.com}
            exp_annotations:
              summary: Requests to a host fail
              description: "Probes of slow.example.com get no answer, although kflare finds no fault. Run kflare check --visit slow.example.com."
              runbook_url: https://docs.example.com/alerts#kflareprobefailing
      - alertname: KflareLoginBypassed
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, host: admin.example.com}
            exp_annotations:
              summary: A probe got past a host's login
              description: "admin.example.com should ask for a login, but it answers probes without one. Run kflare check --visit admin.example.com."
              runbook_url: https://docs.example.com/alerts#kflareloginbypassed

  - name: HostOpen names the application, and ignores a change of leader
    interval: 1m
    input_series:
      - series: 'kflare_host_open{job="kflare-metrics",namespace="ops",instance="a",host="admin.example.com",kind="AccessApplication",object_namespace="shop",object_name="admin",reason="AccessNotReady"}'
        values: 1x2 stale
      - series: 'kflare_host_open{job="kflare-metrics",namespace="ops",instance="b",host="admin.example.com",kind="AccessApplication",object_namespace="shop",object_name="admin",reason="AccessNotReady"}'
        values: _x3 1x9
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostOpen",alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostOpen",alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareHostOpen",alertstate="firing",severity="critical",job="kflare-metrics",namespace="ops",host="admin.example.com",kind="AccessApplication",object_namespace="shop",object_name="admin",reason="AccessNotReady"}'
            value: 1

  - name: HostOpen tells a change in Cloudflare from a login that was never applied
    interval: 1m
    input_series:
      - series: 'kflare_host_open{job="kflare-metrics",namespace="ops",instance="a",host="admin.example.com",kind="AccessApplication",object_namespace="shop",object_name="admin",reason="AccessNotReady"}'
        values: 1x9
      - series: 'kflare_host_open{job="kflare-metrics",namespace="ops",instance="a",host="wiki.example.com",kind="AccessApplication",object_namespace="shop",object_name="wiki",reason="LoginChanged"}'
        values: 1x9
    alert_rule_test:
      - alertname: KflareHostOpen
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, host: admin.example.com, kind: AccessApplication, object_namespace: shop, object_name: admin, reason: AccessNotReady}
            exp_annotations:
              summary: A host is reachable without its login
              description: "Visitors of admin.example.com do not pass the login that AccessApplication shop/admin asks for. Run kflare status admin.example.com."
              runbook_url: https://docs.example.com/alerts#kflarehostopen
          - exp_labels: {severity: critical, job: kflare-metrics, namespace: ops, host: wiki.example.com, kind: AccessApplication, object_namespace: shop, object_name: wiki, reason: LoginChanged}
            exp_annotations:
              summary: A host is reachable without its login
              description: "A change in Cloudflare has made wiki.example.com more open than AccessApplication shop/wiki asks for. Run kflare status wiki.example.com."
              runbook_url: https://docs.example.com/alerts#kflarehostopen

  - name: HostWithoutEndpoints only warns, and ignores ten minutes without Pods
    interval: 1m
    input_series:
      - series: 'kflare_host_without_endpoints{job="kflare-metrics",namespace="ops",instance="a",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="NoEndpoints"}'
        values: 1x10 stale _x8 1x20
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostWithoutEndpoints",alertstate="firing"}
        eval_time: 10m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostWithoutEndpoints",alertstate="firing"}
        eval_time: 30m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostWithoutEndpoints",alertstate="firing"}
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareHostWithoutEndpoints",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="NoEndpoints"}'
            value: 1
      - expr: ALERTS{severity="critical",alertname=~"KflareHost.*"}
        eval_time: 36m
        exp_samples: []

  # The tests start at Unix time 0. The checks stop after ten minutes, and resume after an hour.
  - name: HostCheckStale fires after 30 minutes without a check, until the next one
    interval: 1m
    input_series:
      - series: 'kflare_host_check_timestamp_seconds{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0+60x10 600x48 3600x10
      - series: 'kflare_host_check_interval_seconds{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 300x70
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostCheckStale",alertstate="firing"}
        eval_time: 39m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostCheckStale",alertstate="firing"}
        eval_time: 41m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareHostCheckStale",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1
      - expr: ALERTS{alertname="KflareHostCheckStale",alertstate="firing"}
        eval_time: 61m
        exp_samples: []

  - name: HostCheckStale allows three long intervals, and is silent while the check is off
    interval: 1m
    input_series:
      - series: 'kflare_host_check_timestamp_seconds{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0x70 stale
      - series: 'kflare_host_check_interval_seconds{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 1200x70 stale
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostCheckStale",alertstate="firing"}
        eval_time: 59m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostCheckStale",alertstate="firing"}
        eval_time: 61m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareHostCheckStale",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1
      - expr: ALERTS{alertname="KflareHostCheckStale",alertstate="firing"}
        eval_time: 72m
        exp_samples: []

  - name: HostCheckIncomplete ignores reads that fail for half an hour
    interval: 1m
    input_series:
      - series: 'kflare_host_check_unread{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 3x30 0x8 1x70
    promql_expr_test:
      - expr: ALERTS{alertname="KflareHostCheckIncomplete",alertstate="firing"}
        eval_time: 30m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostCheckIncomplete",alertstate="firing"}
        eval_time: 95m
        exp_samples: []
      - expr: ALERTS{alertname="KflareHostCheckIncomplete",alertstate="firing"}
        eval_time: 101m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareHostCheckIncomplete",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1

  - name: StandbyNotReady ignores a standby that lags for ten minutes
    interval: 1m
    input_series:
      - series: 'kflare_standby_not_ready{job="kflare-metrics",namespace="ops",instance="a",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="StandbyNotReady"}'
        values: 1x10 stale _x8 1x20
    promql_expr_test:
      - expr: ALERTS{alertname="KflareStandbyNotReady",alertstate="firing"}
        eval_time: 10m
        exp_samples: []
      - expr: ALERTS{alertname="KflareStandbyNotReady",alertstate="firing"}
        eval_time: 30m
        exp_samples: []
      - expr: ALERTS{alertname="KflareStandbyNotReady",alertstate="firing"}
        eval_time: 36m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareStandbyNotReady",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",host="shop.example.com",kind="Ingress",object_namespace="shop",object_name="web",reason="StandbyNotReady"}'
            value: 1

  - name: StandbyServing fires once after 15 minutes, and ends when the hosts have returned
    interval: 1m
    input_series:
      - series: 'kflare_hosts_on_standby{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0x4 3x19 0x5
      # A replica that is not the leader.
      - series: 'kflare_hosts_on_standby{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 0x30
    alert_rule_test:
      - alertname: KflareStandbyServing
        eval_time: 19m
        exp_alerts: []
      - alertname: KflareStandbyServing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: kflare-metrics, namespace: ops}
            exp_annotations:
              summary: A standby cluster serves hosts
              description: >-
                Hosts that this cluster serves although another cluster has a higher priority: 3. Run kflare status in that
                cluster to see what it lacks.
              runbook_url: https://docs.example.com/alerts#kflarestandbyserving
      - alertname: KflareStandbyServing
        eval_time: 25m
        exp_alerts: []

  - name: StandbyServing ignores a failover that ends after ten minutes
    interval: 1m
    input_series:
      - series: 'kflare_hosts_on_standby{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0x4 3x10 0x15
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="KflareStandbyServing",alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  - name: OriginUnhealthy ignores a healthy pool and a short failure
    interval: 1m
    input_series:
      - series: 'kflare_origin_healthy{job="kflare-metrics",namespace="ops",instance="a",kind="LoadBalancerPool",object_namespace="shop",object_name="blue"}'
        values: 1x20
      - series: 'kflare_origin_healthy{job="kflare-metrics",namespace="ops",instance="a",kind="LoadBalancerPool",object_namespace="shop",object_name="green"}'
        values: 0x3 1x5 0x10
    promql_expr_test:
      - expr: ALERTS{alertname="KflareOriginUnhealthy",alertstate="firing"}
        eval_time: 6m
        exp_samples: []
      - expr: ALERTS{alertname="KflareOriginUnhealthy",alertstate="firing"}
        eval_time: 16m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareOriginUnhealthy",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",kind="LoadBalancerPool",object_namespace="shop",object_name="green"}'
            value: 1

  - name: NoLeader ignores a failover
    interval: 1m
    input_series:
      - series: 'up{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 1x40
      - series: 'leader_election_master_status{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 1x9 stale
      - series: 'leader_election_master_status{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 0x11 1x8 0x20
    promql_expr_test:
      - expr: ALERTS{alertname="KflareNoLeader",alertstate="firing"}
        eval_time: 11m
        exp_samples: []
      - expr: ALERTS{alertname="KflareNoLeader",alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: ALERTS{alertname="KflareNoLeader",alertstate="firing"}
        eval_time: 27m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareNoLeader",alertstate="firing",severity="critical",job="kflare-metrics",namespace="ops"}'
            value: 1

  - name: ReconcileErrors fires on slow retries, but not on one burst
    interval: 1m
    input_series:
      - series: 'controller_runtime_reconcile_errors_total{job="kflare-metrics",namespace="ops",instance="a",controller="DNSRecord"}'
        values: 0+0.2x60
      - series: 'controller_runtime_reconcile_errors_total{job="kflare-metrics",namespace="ops",instance="a",controller="Zone"}'
        values: 0x9 50x50
    promql_expr_test:
      - expr: ALERTS{alertname="KflareReconcileErrors",alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: ALERTS{alertname="KflareReconcileErrors",alertstate="firing"}
        eval_time: 45m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareReconcileErrors",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",controller="DNSRecord"}'
            value: 1

  - name: WorkqueueBacklog ignores the queue of a standby
    interval: 1m
    input_series:
      - series: 'leader_election_master_status{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 1x140
      - series: 'workqueue_depth{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0x69 3x70
      - series: 'leader_election_master_status{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 0x140
      - series: 'workqueue_depth{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 9x140
    promql_expr_test:
      - expr: ALERTS{alertname="KflareWorkqueueBacklog",alertstate="firing"}
        eval_time: 69m
        exp_samples: []
      - expr: ALERTS{alertname="KflareWorkqueueBacklog",alertstate="firing"}
        eval_time: 120m
        exp_samples: []
      - expr: ALERTS{alertname="KflareWorkqueueBacklog",alertstate="firing"}
        eval_time: 135m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareWorkqueueBacklog",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1

  - name: CloudflareErrors fires on a share of failures, but not on rare ones or on 404
    interval: 1m
    input_series:
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="zone",code="error"}'
        values: 0+1x60
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="dnsrecord",code="502"}'
        values: 0+1x60
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="dnsrecord",code="200"}'
        values: 0+100x60
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="tunnel",code="404"}'
        values: 0+1x60
    promql_expr_test:
      - expr: ALERTS{alertname="KflareCloudflareErrors",alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: ALERTS{alertname="KflareCloudflareErrors",alertstate="firing"}
        eval_time: 45m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareCloudflareErrors",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",controller="zone"}'
            value: 1

  - name: TokenRejected fires on a retry every ten minutes, but not on one 403 or on the host check
    interval: 1m
    input_series:
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="hostcheck",code="403"}'
        values: 0+1x60
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="tunnelrules",code="401"}'
        values: 1x9 2x9 3x9 4x9 5x9 6x9
      - series: 'kflare_cloudflare_api_requests_total{job="kflare-metrics",namespace="ops",instance="a",controller="zone",code="403"}'
        values: 1x9 2x50
    promql_expr_test:
      - expr: ALERTS{alertname="KflareTokenRejected",alertstate="firing"}
        eval_time: 25m
        exp_samples: []
      - expr: ALERTS{alertname="KflareTokenRejected",alertstate="firing"}
        eval_time: 45m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareTokenRejected",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",controller="tunnelrules"}'
            value: 1

  - name: RateLimited fires on the first 429 and then resolves
    interval: 1m
    input_series:
      - series: 'kflare_cloudflare_api_rate_limited_total{job="kflare-metrics",namespace="ops",instance="a",account="main"}'
        values: 0x9 1x30
    promql_expr_test:
      - expr: ALERTS{alertname="KflareRateLimited",alertstate="firing"}
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertname="KflareRateLimited",alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareRateLimited",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",account="main"}'
            value: 1
      - expr: ALERTS{alertname="KflareRateLimited",alertstate="firing"}
        eval_time: 30m
        exp_samples: []

  - name: BudgetLow ignores a short burst and the reserve that retries leave
    interval: 1m
    input_series:
      - series: 'kflare_cloudflare_api_budget_remaining{job="kflare-metrics",namespace="ops",instance="a",account="main"}'
        values: 300 0x9 300x9 2x30
      - series: 'kflare_cloudflare_api_budget_remaining{job="kflare-metrics",namespace="ops",instance="a",account="retrying"}'
        values: 60x50
    promql_expr_test:
      - expr: ALERTS{alertname="KflareBudgetLow",alertstate="firing"}
        eval_time: 10m
        exp_samples: []
      - expr: ALERTS{alertname="KflareBudgetLow",alertstate="firing"}
        eval_time: 30m
        exp_samples: []
      - expr: ALERTS{alertname="KflareBudgetLow",alertstate="firing"}
        eval_time: 40m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareBudgetLow",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",account="main"}'
            value: 1

  - name: ResourcesNotReady ignores Ready and paused resources, and resolves when the series disappears
    interval: 1m
    input_series:
      - series: 'kflare_resources{job="kflare-metrics",namespace="ops",instance="a",kind="Zone",ready="False",reason="AlreadyExists"}'
        values: 2x39 stale
      - series: 'kflare_resources{job="kflare-metrics",namespace="ops",instance="a",kind="Zone",ready="True",reason="Synced"}'
        values: 5x60
      - series: 'kflare_resources{job="kflare-metrics",namespace="ops",instance="a",kind="Zone",ready="Unknown",reason="Paused"}'
        values: 1x60
    promql_expr_test:
      - expr: ALERTS{alertname="KflareResourcesNotReady",alertstate="firing"}
        eval_time: 29m
        exp_samples: []
      - expr: ALERTS{alertname="KflareResourcesNotReady",alertstate="firing"}
        eval_time: 31m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareResourcesNotReady",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",kind="Zone",reason="AlreadyExists"}'
            value: 1
      - expr: ALERTS{alertname="KflareResourcesNotReady",alertstate="firing"}
        eval_time: 41m
        exp_samples: []

  - name: ConnectorUnavailable fires for the connector that has no Pod, and resolves when it has one
    interval: 1m
    input_series:
      - series: 'kflare_connector_unavailable{job="kflare-metrics",namespace="ops",instance="a",connector="apps/web-cloudflared"}'
        values: 1x4 0x5
      - series: 'kflare_connector_unavailable{job="kflare-metrics",namespace="ops",instance="a",connector="apps/api-cloudflared"}'
        values: 0x10
    promql_expr_test:
      - expr: ALERTS{alertname="KflareConnectorUnavailable",alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareConnectorUnavailable",alertstate="firing",severity="critical",job="kflare-metrics",namespace="ops",connector="apps/web-cloudflared"}'
            value: 1
      - expr: ALERTS{alertname="KflareConnectorUnavailable",alertstate="firing"}
        eval_time: 6m
        exp_samples: []

  # The tests start at Unix time 0, so the first token has 14 days and 10 minutes left. It is replaced after 20 minutes.
  - name: TokenExpiresSoon fires in a token's last 14 days and after them, until it is replaced
    interval: 1m
    input_series:
      - series: 'kflare_account_token_expiry_timestamp_seconds{job="kflare-metrics",namespace="ops",instance="a",account="main"}'
        values: 1210200x20 9000000x20
      - series: 'kflare_account_token_expiry_timestamp_seconds{job="kflare-metrics",namespace="ops",instance="a",account="old"}'
        values: _x30 60x10
    promql_expr_test:
      - expr: ALERTS{alertname="KflareTokenExpiresSoon",alertstate="firing"}
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertname="KflareTokenExpiresSoon",alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareTokenExpiresSoon",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops",account="main"}'
            value: 1
    alert_rule_test:
      - alertname: KflareTokenExpiresSoon
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: warning, job: kflare-metrics, namespace: ops, account: old}
            exp_annotations:
              summary: An API token expires soon
              description: The token of account old has expired.
              runbook_url: https://docs.example.com/alerts#kflaretokenexpiressoon

  - name: DriftCorrected fires on the first correction, but not on a restart
    interval: 1m
    input_series:
      - series: 'kflare_drift_corrections_total{job="kflare-metrics",namespace="ops",instance="a",kind="DNSRecord"}'
        values: 0x9 1x80
      - series: 'kflare_drift_corrections_total{job="kflare-metrics",namespace="ops",instance="a",kind="Zone"}'
        values: 4x4 0x85
    promql_expr_test:
      - expr: ALERTS{alertname="KflareDriftCorrected",alertstate="firing"}
        eval_time: 9m
        exp_samples: []
      - expr: ALERTS{alertname="KflareDriftCorrected",alertstate="firing"}
        eval_time: 11m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareDriftCorrected",alertstate="firing",severity="info",job="kflare-metrics",namespace="ops",kind="DNSRecord"}'
            value: 1
      - expr: ALERTS{alertname="KflareDriftCorrected",alertstate="firing"}
        eval_time: 80m
        exp_samples: []

  - name: DriftBehind fires when the rate limit cannot sustain the interval
    interval: 1m
    input_series:
      - series: 'kflare_drift_interval_seconds{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 60x90
      - series: 'kflare_drift_interval_held_seconds{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 20x39 90x50
    promql_expr_test:
      - expr: ALERTS{alertname="KflareDriftBehind",alertstate="firing"}
        eval_time: 39m
        exp_samples: []
      - expr: ALERTS{alertname="KflareDriftBehind",alertstate="firing"}
        eval_time: 75m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareDriftBehind",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1

  - name: RegistryUnavailable fires when the leader keeps failing, whatever the standby reports
    interval: 1m
    input_series:
      - series: 'kflare_registry_failing_accounts{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0x9 1x90
      - series: 'kflare_registry_failing_accounts{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 0x100
    promql_expr_test:
      - expr: ALERTS{alertname="KflareRegistryUnavailable",alertstate="firing"}
        eval_time: 39m
        exp_samples: []
      - expr: ALERTS{alertname="KflareRegistryUnavailable",alertstate="firing"}
        eval_time: 41m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareRegistryUnavailable",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1

  - name: SeveralClusters allows an hour for a switch
    interval: 1m
    input_series:
      - series: 'kflare_registry_unexpected_clusters{job="kflare-metrics",namespace="ops",instance="a"}'
        values: 0x9 1x90
      - series: 'kflare_registry_unexpected_clusters{job="kflare-metrics",namespace="ops",instance="b"}'
        values: 0x100
    promql_expr_test:
      - expr: ALERTS{alertname="KflareSeveralClusters",alertstate="firing"}
        eval_time: 69m
        exp_samples: []
      - expr: ALERTS{alertname="KflareSeveralClusters",alertstate="firing"}
        eval_time: 71m
        exp_samples:
          - labels: 'ALERTS{alertname="KflareSeveralClusters",alertstate="firing",severity="warning",job="kflare-metrics",namespace="ops"}'
            value: 1

  - name: A resource without a status is described as such, with a link to the runbook
    interval: 1m
    input_series:
      - series: 'kflare_resources{job="kflare-metrics",namespace="ops",instance="a",kind="Tunnel",ready="Unknown"}'
        values: 3x40
    alert_rule_test:
      - alertname: KflareResourcesNotReady
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: warning, job: kflare-metrics, namespace: ops, kind: Tunnel}
            exp_annotations:
              summary: Resources are not Ready
              description: "3 of kind Tunnel: no status yet."
              runbook_url: https://docs.example.com/alerts#kflareresourcesnotready
