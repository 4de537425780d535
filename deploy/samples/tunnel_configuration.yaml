# Generated from kinds/tunnel_configuration.toml (sha256 7fa7b758b1978e5c96d057b1f4d425056021260243bda3b5fe432ba747afbafb) by kindgen, do not edit.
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
