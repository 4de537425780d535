# Generated from kinds/load_balancer_monitor.toml (sha256 8580f2b0dabd7587aab8d0ab0dda0004482c04d388ace5a3378cb175c82c1845) by kindgen, do not edit.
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
