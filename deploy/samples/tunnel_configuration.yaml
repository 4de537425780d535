# Generated from kinds/tunnel_configuration.toml (sha256 37cbeef9d154ed7bfdd76bb178b7b477822b80e96b3a76617fa5b017ab2d26da) by kindgen, do not edit.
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
