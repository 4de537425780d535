# Turns Ingresses into targets for file-based discovery, with the labels that Prometheus's Kubernetes discovery gives them.
# Debian builds Prometheus without that discovery. Run it with --slurp.

def meta($prefix): (. // {}) | with_entries(.key |= "__meta_kubernetes_ingress_\($prefix)_\(gsub("[^a-zA-Z0-9_]"; "_"))");

map(
  (.items // [.])[] as $ingress
  | $ingress.spec.rules[] as $rule
  | $rule.http.paths[]
  | {
      targets: [$rule.host],
      labels: (
        {
          __meta_kubernetes_namespace: ($ingress.metadata.namespace // "default"),
          __meta_kubernetes_ingress_name: $ingress.metadata.name,
          __meta_kubernetes_ingress_class_name: ($ingress.spec.ingressClassName // ""),
          __meta_kubernetes_ingress_scheme: "http",
          __meta_kubernetes_ingress_host: $rule.host,
          __meta_kubernetes_ingress_path: .path
        }
        + ($ingress.metadata.labels | meta("label") + (meta("labelpresent") | map_values("true")))
        + ($ingress.metadata.annotations | meta("annotation"))
      )
    }
)
