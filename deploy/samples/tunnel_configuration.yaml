# Generated from kinds/tunnel_configuration.toml (sha256 bc4e9cacbd5777231f7a7306d88c182f6fbdc75370cb1d993499c3224b9d1f88) by kindgen, do not edit.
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
