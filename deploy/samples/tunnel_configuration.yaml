# Generated from kinds/tunnel_configuration.toml (sha256 db24dd452561310d723f0ca210b835d7897b9a0de8d7b8db5ce86defec57b78a) by kindgen, do not edit.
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
