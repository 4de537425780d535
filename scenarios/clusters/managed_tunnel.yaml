apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: public}
spec: {accountRef: {name: main}, name: public, cloudflared: {managed: true}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec:
  controller: strrl.dev/cloudflare-tunnel-ingress-controller
  parameters: {apiGroup: kflare.dev, kind: Tunnel, name: public, namespace: default, scope: Namespace}
