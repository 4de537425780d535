# Generated from kinds/tunnel_configuration.toml (sha256 1211f69682a2e57eefe4efbb548023646de33f9f8ee2ba00eb3a1dd9b2153876) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata:
  name: edge
  namespace: default
spec:
  tunnelRef:
    name: edge
  ingress:
  - hostname: app.example.com
    service: http://app.default.svc:80
