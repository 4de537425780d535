# Turns a Probe for Ingresses into a Prometheus scrape configuration, as `generateProbeConfig` of the Prometheus Operator
# does. It knows only the fields that deploy/probes/probe.yaml uses. Takes $targets, the file that discovery.jq
# writes, and $exporter, an address.

def relabeling: with_entries(.key |= ({sourceLabels: "source_labels", targetLabel: "target_label"}[.] // .));

def selection:
  if .operator != "NotIn" then error("unsupported operator \(.operator)") else . end
  | {
      action: "drop",
      source_labels: ["__meta_kubernetes_ingress_label_\(.key)", "__meta_kubernetes_ingress_labelpresent_\(.key)"],
      regex: "(\(.values | join("|")));true"
    };

"probe/monitoring/\(.metadata.name)" as $job
| .spec
| .targets.ingress as $ingress
| {
    job_name: $job,
    metrics_path: "/probe",
    params: {module: [.module]},
    file_sd_configs: [{files: [$targets], refresh_interval: "2s"}],
    relabel_configs: [
      ($ingress.selector.matchExpressions[] | selection),
      {
        source_labels: ["__meta_kubernetes_ingress_scheme", "__address__", "__meta_kubernetes_ingress_path"],
        regex: "(.+);(.+);(.+)",
        replacement: "${1}://${2}${3}",
        target_label: "__param_target"
      },
      {source_labels: ["__meta_kubernetes_namespace"], target_label: "namespace"},
      {source_labels: ["__meta_kubernetes_ingress_name"], target_label: "ingress"},
      {source_labels: ["__param_target"], target_label: "instance"},
      {replacement: $exporter, target_label: "__address__"},
      ($ingress.relabelingConfigs[] | relabeling)
    ],
    metric_relabel_configs: (.metricRelabelings | map(relabeling))
  }
