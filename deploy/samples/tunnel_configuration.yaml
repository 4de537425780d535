# Generated from kinds/tunnel_configuration.toml (sha256 6bb7010cfb6fde7627c1f8b7efb97176e23ac73081e2de936911b9f0191c7af0) by kindgen, do not edit.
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
