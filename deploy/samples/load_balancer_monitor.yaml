# Generated from kinds/load_balancer_monitor.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerMonitor
metadata:
  name: app
  namespace: default
spec:
  accountRef:
    name: main
  description: app
  type: https
  host: app.example.com
  path: /healthz
