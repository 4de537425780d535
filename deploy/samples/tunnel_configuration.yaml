# Generated from kinds/tunnel_configuration.toml (sha256 85031f5db97c880b1d76dceb850ff565ccf547b8f4048e08687bf14d70a75411) by kindgen, do not edit.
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
