# Generated from kinds/tunnel_configuration.toml (sha256 0893556d5f90845f1048b6ff2c15de7fc88462f21053c44fd69107b51d99b52a) by kindgen, do not edit.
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
