# Requests each path of kflare's Ingresses once a minute, through blackbox.yaml. Edit the lines marked CHANGE.
# See docs/alerts.md.
apiVersion: monitoring.coreos.com/v1
kind: Probe
metadata:
  name: kflare
  labels:
    release: monitoring # CHANGE: the labels by which your Prometheus selects Probes
spec:
  prober:
    url: kflare-blackbox.monitoring.svc:9115 # CHANGE: the exporter's Service and namespace
  module: kflare
  interval: 60s
  # It must be longer than the module's timeout, which it also limits.
  scrapeTimeout: 45s
  targets:
    ingress:
      namespaceSelector: {any: true}
      # Probes keep an application awake, so an Ingress can opt out with the label `probe: "false"`.
      selector:
        matchExpressions:
          - {key: probe, operator: NotIn, values: ["false"]}
      relabelingConfigs:
        - action: keep
          sourceLabels: [__meta_kubernetes_ingress_class_name, __meta_kubernetes_ingress_annotation_kubernetes_io_ingress_class]
          separator: ";"
          regex: '(.*;)?(cloudflare-tunnel)(;.*)?' # CHANGE: your ingress classes, separated by |
        # Tenants choose the hosts, so only your own domains are probed. This also leaves out wildcards.
        - action: keep
          sourceLabels: [__meta_kubernetes_ingress_host]
          regex: '([a-z0-9-]+\.)*(example\.com)' # CHANGE: your domains, separated by |
        # A path with other characters is probably a regular expression.
        - action: keep
          sourceLabels: [__meta_kubernetes_ingress_path]
          regex: '/[A-Za-z0-9._~/-]*'
        # Prometheus would use plain HTTP for an Ingress without `tls`.
        - sourceLabels: [__meta_kubernetes_ingress_host, __meta_kubernetes_ingress_path]
          separator: ";"
          regex: '(.+);(.+)'
          replacement: https://$1$2
          targetLabel: __param_target
        - {sourceLabels: [__param_target], targetLabel: instance}
        - {sourceLabels: [__meta_kubernetes_ingress_host], targetLabel: host}
        # Without these labels, a URL that several Ingresses share is probed once.
        - {action: labeldrop, regex: namespace|ingress}
  metricRelabelings:
    # The prefix hides these metrics from generic alerts, for which a login page would be a failure.
    - {action: keep, sourceLabels: [__name__], regex: probe_success|probe_http_status_code}
    - {sourceLabels: [__name__], regex: (.+), replacement: kflare_$1, targetLabel: __name__}
    # The chart's alerts select these labels. Do not set them on the target: its `up` would then count as a kflare Pod.
    - {targetLabel: job, replacement: kflare-metrics} # CHANGE: the `job` of kflare_host_up
    - {targetLabel: namespace, replacement: kflare-system} # CHANGE: the `namespace` of kflare_host_up
