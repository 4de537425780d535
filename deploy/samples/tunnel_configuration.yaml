# Generated from kinds/tunnel_configuration.toml (sha256 db7506b7c4fd78faf3bebeb8a3c91e4b94b65bdf7646c30fe0554c5a5361676e) by kindgen, do not edit.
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
