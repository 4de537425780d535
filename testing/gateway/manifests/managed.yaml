# No class names this Tunnel.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: own}
spec:
  name: own
  accountRef: {name: main}
  cloudflared: {managed: true}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {name: own}
spec:
  tunnelRef: {name: own}
  ingress: [{hostname: own.example.com, service: "http://shop.default.svc:80"}]
