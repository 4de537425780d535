# The Zone that docs/move-cloudflared.md asks for, and the tunnel that its export creates.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: network, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {accountRef: {name: main}, name: example.com}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: home-kflare, namespace: network}
spec: {accountRef: {name: main}, name: home-kflare, cloudflared: {managed: true}}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {name: home-kflare, namespace: network}
spec:
  tunnelRef: {name: home-kflare}
  ingress: [{hostname: echo.example.com, service: "https://ingress-nginx-controller.network.svc:443"}]
