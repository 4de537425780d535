# Generated from kinds/tunnel_configuration.toml (sha256 a3eb3f4313c709f7d1cfe2864fa245f2d652bf193087939755aaa281d07ebb3c) by kindgen, do not edit.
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
