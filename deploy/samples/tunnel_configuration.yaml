# Generated from kinds/tunnel_configuration.toml (sha256 7f272563c3f24d88c0df7baff3a25f4eb6628aa63a6028be93bdb8315ac3b3ef) by kindgen, do not edit.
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
