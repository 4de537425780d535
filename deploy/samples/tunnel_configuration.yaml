# Generated from kinds/tunnel_configuration.toml (sha256 a4529853deb4dd037763e26a494af4014d99d4d32b2ef5269936ef74ad763686) by kindgen, do not edit.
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
